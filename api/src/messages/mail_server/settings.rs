//! Saving a mail server, sending a test e-mail, and turning it off.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{ChangeMailServer, MailServerChange};
use booking::messages::contacts::Channel;
use booking::messages::mail_server::{MailConnection, MailOauth, MailSecurity, MailServer, MailSettings};
use booking::messages::pauses::PauseCause;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::secrets::{saved_mail_account, slot};
use super::{MailAccount, MailFailure, MailService, TestEmail};
use crate::app::{App, random_u128};
use crate::http::outcome::CommandResultExt as _;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::operations::conditions::pause_remedy;

/// As many as Microsoft 365 allows, and enough for ten e-mails a second from most servers.
const CONNECTIONS: u16 = 3;

/// `tls` from the first byte, `starttls` without a fallback, or `none`, which is only for a server on the node's
/// machine.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MailSecurity)]
enum SecurityJson {
    Tls,
    Starttls,
    None,
}

/// Signs in with OAuth (XOAUTH2, client credentials) instead of a password, as Microsoft 365 requires.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MailOauth)]
struct OauthJson {
    #[schema(max_length = 256)]
    token_url: String,
    #[schema(max_length = 256)]
    client_id: String,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MailServer)]
pub(crate) struct ServerJson {
    #[schema(max_length = 256, examples("smtp.example.org"))]
    host: String,
    #[schema(minimum = 1, maximum = 65535)]
    port: u16,
    security: SecurityJson,
    /// Empty: no sign-in.
    #[serde(default)]
    #[schema(max_length = 256)]
    user: String,
    oauth: Option<OauthJson>,
    #[schema(max_length = 256, examples("Box office <tickets@example.org>"))]
    sender: String,
    /// Empty: replies go to the sender.
    #[serde(default)]
    #[schema(max_length = 256)]
    reply_to: String,
    /// The most e-mails in any minute. 0: no limit.
    #[serde(default)]
    #[schema(maximum = 50000)]
    per_minute: u32,
    #[serde(default)]
    #[schema(maximum = 50000)]
    per_hour: u32,
    #[serde(default)]
    #[schema(maximum = 50000)]
    per_day: u32,
    /// The most connections at a time; by default 3.
    #[schema(minimum = 1, maximum = 64)]
    connections: Option<u16>,
}

impl From<MailServer> for ServerJson {
    fn from(server: MailServer) -> Self {
        let MailConnection { host, port, security, user, oauth } = server.connection;
        Self {
            host: host.into(),
            port,
            security: match security {
                MailSecurity::Tls => SecurityJson::Tls,
                MailSecurity::Starttls => SecurityJson::Starttls,
                MailSecurity::None => SecurityJson::None,
            },
            user: user.into(),
            oauth: oauth
                .map(|oauth| OauthJson { token_url: oauth.token_url.into(), client_id: oauth.client_id.into() }),
            sender: server.sender.into(),
            reply_to: server.reply_to.into(),
            per_minute: server.per_minute,
            per_hour: server.per_hour,
            per_day: server.per_day,
            connections: Some(server.connections),
        }
    }
}

impl From<ServerJson> for MailServer {
    fn from(json: ServerJson) -> Self {
        let connection = MailConnection {
            host: json.host.trim().into(),
            port: json.port,
            security: match json.security {
                SecurityJson::Tls => MailSecurity::Tls,
                SecurityJson::Starttls => MailSecurity::Starttls,
                SecurityJson::None => MailSecurity::None,
            },
            user: json.user.trim().into(),
            oauth: json.oauth.map(|oauth| MailOauth {
                token_url: oauth.token_url.trim().into(),
                client_id: oauth.client_id.trim().into(),
            }),
        };
        Self {
            connection,
            sender: json.sender.trim().into(),
            reply_to: json.reply_to.trim().into(),
            per_minute: json.per_minute,
            per_hour: json.per_hour,
            per_day: json.per_day,
            connections: json.connections.unwrap_or(CONNECTIONS),
        }
    }
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MailSettingsBody {
    server: ServerJson,
    /// The password, or the OAuth client's secret. If it is left out, the saved one is used, but only with the same
    /// host, port, security, user and OAuth client.
    secret: Option<String>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MailTestBody {
    /// Who gets the test e-mail.
    to: String,
    /// By default the server in use.
    server: Option<ServerJson>,
    /// As when saving.
    secret: Option<String>,
}

fn invalid(pointer: &str, why: impl Into<String>) -> Problem {
    Kind::RuleViolated.detail(why.into()).with("pointer", pointer)
}

fn problem(failure: MailFailure) -> Problem {
    let (cause, remedy, reply) = match failure {
        MailFailure::Invalid(pointer, why) => return invalid(pointer, why),
        MailFailure::Failed(cause, reply) => (cause.name(), pause_remedy(Channel::Email, cause), reply),
        MailFailure::Recipient(reply) => ("recipient", "Check the recipient's address, or try another.", reply),
    };
    Kind::Conflict.detail(reply).with("cause", cause).with("remedy", remedy)
}

fn service(app: &App) -> Result<Arc<dyn MailService>, Problem> {
    app.config.mail.clone().ok_or_else(|| Kind::Conflict.detail("mail.send is off on this node"))
}

/// The secret to use with `server`. The saved one goes nowhere but where it was entered for.
fn choose_secret(app: &App, server: &MailServer, entered: Option<&str>) -> Result<String, Problem> {
    let entered = entered.map(str::trim).filter(|secret| !secret.is_empty());
    if server.connection.user.is_empty() {
        let has_sign_in = entered.is_some() || server.connection.oauth.is_some();
        return if has_sign_in { Err(invalid("/server/user", "enter the user too")) } else { Ok(String::new()) };
    }
    let saved = saved_mail_account(&app.tokens, &app.cluster.state());
    let kept = saved.filter(|saved| saved.server.connection == server.connection).and_then(|saved| saved.secret);
    let why = "enter the password or client secret: a saved one is only used with the same server and user";
    entered.map(str::to_owned).or(kept).ok_or_else(|| invalid("/secret", why))
}

/// Checks the limits. Returns the values as they are tried, and as they are saved.
fn prepare(app: &App, server: ServerJson, secret: Option<&str>) -> Result<(MailAccount, MailSettings), Problem> {
    let server = MailServer::from(server);
    let secret = choose_secret(app, &server, secret)?;
    let settings = MailSettings { server: server.clone(), secret: slot().seal(&app.tokens, &secret)? };
    settings.check().map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok((MailAccount { server, secret: Some(secret) }, settings))
}

/// In English, like the alerts.
fn test_email(app: &App, to: &str) -> TestEmail {
    let site = app.config.public_urls.first().map_or("", String::as_str);
    let text = format!("This is a test from your box office at {site}. The mail server works.\n");
    let email = composer::Email::plain("", "Test e-mail from Usher".to_owned(), text);
    TestEmail { id: format!("test_{:032x}", random_u128()), to: to.trim().to_owned(), email }
}

#[utoipa::path(put, path = "/api/v1/cluster/mail/settings", tag = "Cluster", summary = "Set the mail server",
    description = "The node first signs in and names the sender. If that is refused, nothing is saved, and 409 is as \
        for the test. Otherwise all nodes use the server within a second, also for the e-mails that are waiting. 409 \
        too if the node's configuration names a mail server.",
    request_body = MailSettingsBody, responses((status = 204, description = "Saved")))]
pub(crate) async fn replace(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: MailSettingsBody = request.json()?;
    let service = service(&app)?;
    if app.config.sends_email {
        return Err(Kind::Conflict.detail("mail.server in the node's configuration would win: remove it first"));
    }
    app.cluster.linearizable().await?;
    let (account, settings) = prepare(&app, body.server, body.secret.as_deref())?;
    match service.try_server(Some(account), None).await {
        // Limits are most likely to be set while the server complains about them.
        Ok(()) | Err(MailFailure::Failed(PauseCause::Quota, _)) => {}
        Err(failure) => return Err(problem(failure)),
    }
    let command = ChangeMailServer(MailServerChange::Set(settings));
    let result = app.propose_secret(&request, None, command).await?;
    result.accepted()?;
    Ok(ApiResponse::no_content().with_result(&result))
}

#[utoipa::path(post, path = "/api/v1/cluster/mail/test", tag = "Cluster", summary = "Send a test e-mail",
    description = "Saves nothing, and takes up to 25 s. If it fails with 409, `detail` has the server's reply, `remedy` \
        says what to do, and `cause` is `recipient` or that of a sending pause.",
    request_body = MailTestBody, responses((status = 204, description = "The server has accepted it")))]
pub(crate) async fn send_test(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: MailTestBody = request.json()?;
    let service = service(&app)?;
    // Best effort: the mail server is needed without a majority too.
    app.cluster.linearizable().await.ok();
    let account = match body.server {
        Some(server) => Some(prepare(&app, server, body.secret.as_deref())?.0),
        None if body.secret.is_some() => return Err(invalid("/server", "name the server that the secret is for")),
        None if app.config.sends_email => None,
        None => {
            let saved = saved_mail_account(&app.tokens, &app.cluster.state());
            Some(saved.ok_or_else(|| Kind::Conflict.detail("no mail server is set up"))?)
        }
    };
    service.try_server(account, Some(test_email(&app, &body.to))).await.map_err(problem)?;
    Ok(ApiResponse::no_content())
}

#[utoipa::path(delete, path = "/api/v1/cluster/mail/settings", tag = "Cluster", summary = "Remove the saved mail server",
    description = "E-mails then wait in the outbox, and no alerts are sent, unless the configuration names a server.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    Ok(app.commit(&request, None, ChangeMailServer(MailServerChange::TurnOff)).await?.no_content())
}
