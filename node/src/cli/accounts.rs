//! `usher member` and `usher mails`: REST calls that manage an organization's members, and list or retry messages.

use anyhow::Context;
use clap::{Args, Subcommand};
use client::{RestClient, items, table, text};
use serde_json::{Value, json};

use super::{Globals, catalogue};

/// The subcommands of `usher member`.
#[derive(Debug, Subcommand)]
pub(crate) enum MemberCommand {
    /// List the organization's members.
    List,
    /// Invite somebody to become a member. The first owner of a cluster without operators also becomes its operator.
    Invite {
        /// The e-mail address to invite.
        email: String,
        /// Their role: `scanner`, `box_office`, `accountant`, `staff` or `owner`.
        #[arg(long)]
        role: String,
        /// Also make them an operator.
        #[arg(long)]
        operator: bool,
        /// Do not make the first owner an operator.
        #[arg(long, conflicts_with = "operator")]
        no_operator: bool,
    },
    /// Change a member's role.
    Role {
        /// The member's user id.
        user: String,
        /// The new role: `scanner`, `box_office`, `accountant`, `staff` or `owner`.
        role: String,
    },
    /// Remove a member.
    Remove {
        /// The member's user id.
        user: String,
    },
}

/// The id of the organization that the API key belongs to.
pub(super) async fn own_organization(rest: &mut RestClient) -> anyhow::Result<String> {
    let organizations = rest.list("/api/v1/organizations").await?;
    // A cluster key sees all organizations, but only the keys of its own.
    if organizations.len() > 1
        && let Ok(keys) = rest.get("/api/v1/keys?limit=1").await
        && let Some(key) = items(&keys, "items").first()
    {
        return Ok(text(key, "organization"));
    }
    organizations
        .first()
        .map(|organization| text(organization, "id"))
        .context("this key does not belong to an organization")
}

/// Whether an owner who is invited now is the first, in a cluster of one organization and no operators, and the API key
/// may make them an operator. With several organizations, the owner may be a customer of whoever runs the cluster.
async fn needs_operator(rest: &mut RestClient, members: &str, invitations: &str) -> anyhow::Result<bool> {
    let operators = match rest.list("/api/v1/cluster/operators").await {
        Err(failure) if failure.code() == Some("role-required") => return Ok(false),
        operators => operators?,
    };
    if !operators.is_empty() || rest.list("/api/v1/organizations").await?.len() > 1 {
        return Ok(false);
    }
    let people = [rest.list(members).await?, rest.list(invitations).await?].concat();
    Ok(people.iter().all(|person| text(person, "role") != "owner"))
}

fn describe_invitation(invitation: &Value) -> String {
    let flag = |name: &str| invitation.get(name).and_then(Value::as_bool);
    let operator = if flag("operator") == Some(true) { " and operator of the cluster" } else { "" };
    let delivery = match flag("by_email") {
        Some(true) => "; the e-mail with the link is on its way",
        Some(false) => "; no mail server is set up, so the link is in `usher mails`",
        None => "",
    };
    format!("invited {} as {}{operator}{delivery}", text(invitation, "email"), text(invitation, "role"))
}

pub(super) async fn member(command: MemberCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    let organization = own_organization(&mut rest).await?;
    let members = format!("/api/v1/organizations/{organization}/members");
    match command {
        MemberCommand::List => {
            let items = rest.list(&members).await?;
            let head = ["id", "name", "email", "role"];
            let rows: Vec<_> = items.iter().map(|member| catalogue::cells(member, &head)).collect();
            output.result(&Value::Array(items), || table(&head, &rows));
        }
        MemberCommand::Invite { email, role, operator, no_operator } => {
            let path = format!("/api/v1/organizations/{organization}/invitations");
            let is_operator =
                operator || (!no_operator && role == "owner" && needs_operator(&mut rest, &members, &path).await?);
            let body = json!({ "email": email, "role": role, "operator": is_operator });
            let sent = rest.post(&path, &body).await?;
            output.result(&sent, || describe_invitation(&sent));
        }
        MemberCommand::Role { user, role } => {
            let changed = rest.patch(&format!("{members}/{user}"), &json!({ "role": role })).await?;
            output.result(&changed, || format!("{user} is now {role}"));
        }
        MemberCommand::Remove { user } => {
            rest.delete(&format!("{members}/{user}")).await?;
            output.result(&Value::Null, || format!("removed {user}"));
        }
    }
    Ok(())
}

/// The arguments of `usher mails`.
#[derive(Debug, Args)]
pub(crate) struct MailsArgs {
    /// Show only the messages that could not be sent, and why.
    #[arg(long)]
    failed: bool,
    /// Retry the messages that could not be sent.
    #[arg(long)]
    retry: bool,
}

pub(super) async fn mails(args: &MailsArgs, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    let path = if args.failed || args.retry { "/api/v1/mails?state=failed" } else { "/api/v1/mails" };
    let mails = rest.list(path).await?;
    if args.retry {
        for mail in &mails {
            rest.post_empty(&format!("/api/v1/mails/{}/retry", text(mail, "id"))).await?;
        }
        let sent = format!("retrying {} message(s)", mails.len());
        output.result(&Value::Array(mails), || sent);
        return Ok(());
    }
    let format_message = |mail: &Value| {
        let [at, to, state, why, subject, body] =
            ["at", "to", "state", "why", "subject", "text"].map(|member| text(mail, member));
        let why = if why.is_empty() { why } else { format!(": {why}") };
        let to = match &*text(mail, "way") {
            "sms" => format!("{} (text message)", to.trim_start_matches("tel:")),
            "push" => "a browser (notification)".to_owned(),
            _ => to,
        };
        let is_outdated = subject.is_empty() && body.is_empty();
        let content = if is_outdated {
            "(out of date, so it will not be sent)".to_owned()
        } else {
            format!("{subject}\n\n{body}")
        };
        format!("{at}  {to}  {state}{why}\n{content}\n")
    };
    let all: Vec<String> = mails.iter().map(format_message).collect();
    output.result(&Value::Array(mails), || all.join("\n"));
    Ok(())
}
