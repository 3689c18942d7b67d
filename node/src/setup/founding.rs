//! The first machine of a cluster, and running the set-up again on a member.

use std::time::Duration;

use anyhow::{anyhow, ensure};
use base64::Engine as _;
use client::{RestClient, RestError, items, text};
use serde_json::{Value, json};

use super::addresses::{self, PeerAddress};
use super::machine::Machine;
use super::owner::{self, Wanted};
use super::prompt::{Prompt, say};
use super::service::{self, Wait};
use super::{SetupArgs, local_key, questions};
use crate::config::{ConfigErrors, read_secret};

const RULES_WAIT: Duration = Duration::from_secs(30);

pub(super) async fn found(machine: &mut Machine, args: &SetupArgs, prompt: Prompt) -> anyhow::Result<Wanted> {
    if !prompt.asks_nothing() {
        say("This sets up the first machine of a new cluster. To join a cluster instead, run `usher setup` on one of \
            its nodes.\nTo restore one from its backup, see `usher setup --help`.\n");
    }
    let web = questions::web(args, &machine.config, prompt)?;
    let (name, owner) = (questions::name(args, prompt)?, questions::owner(args, prompt)?);
    let address = questions::address(args, &machine.config, None, prompt)?;
    let mut plan = machine.plan();
    plan.settings.set_web(&web);
    plan.settings.set_address(&address)?;
    plan.settings.set("payments.own_accounts", true);
    let file = machine.config.cluster.secret_file.clone();
    let secret = if file.exists() {
        read_secret("cluster.secret_file", &file).map_err(ConfigErrors::from)?
    } else {
        new_secret()?
    };
    plan.secrets.push((file, secret));
    plan.steps = vec![format!("found a cluster for {name}"), format!("invite {owner} as its owner and operator")];
    machine.apply(plan, prompt).await?;
    initialize(machine, &name).await?;
    Ok(Wanted::Person(owner))
}

fn new_secret() -> anyhow::Result<String> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).map_err(|error| anyhow::anyhow!("the system provides no random numbers: {error}"))?;
    Ok(base64::engine::general_purpose::STANDARD.encode(bytes))
}

async fn initialize(machine: &Machine, name: &str) -> anyhow::Result<()> {
    let body = json!({ "organization": name });
    local_key::with_cluster_secret(&machine.config)?.post("/api/v1/cluster/init", &body).await?;
    let mut rest = local_key::connect(machine).await?;
    // The first key has not been shown to anybody, and this machine now has one under its own name.
    local_key::revoke_all(&mut rest, |key| text(key, "name") != local_key::name(&machine.config)).await?;
    wait_for_newest_rules(&mut rest).await
}

/// A cluster starts under the rules that it had last, or the oldest, and raises them a moment later.
pub(super) async fn wait_for_newest_rules(rest: &mut RestClient) -> anyhow::Result<()> {
    let mut wait = Wait::up_to(RULES_WAIT);
    loop {
        let version = rest.get("/api/v1/cluster").await?.pointer("/this_node/rules_version").and_then(Value::as_u64);
        if version >= Some(booking::RULES_VERSION.into()) {
            return Ok(());
        }
        ensure!(wait.pause("for the cluster").await, "the cluster is not ready; run `usher setup` again");
    }
}

/// Changes only what the options ask for, and finishes an interrupted founding.
pub(super) async fn revisit(machine: &mut Machine, args: &SetupArgs, prompt: Prompt) -> anyhow::Result<Wanted> {
    if is_new_address(machine, args)? {
        Box::pin(change_address(machine, args, prompt)).await?;
    }
    let mut plan = machine.plan();
    if questions::is_web_given(args) {
        plan.settings.set_web(&questions::web(args, &machine.config, prompt)?);
        // Without its domain, a node whose plain listener is on loopback could not be reached at all.
        if !machine.config.https.domain.is_empty() && plan.settings.config()?.https.domain.is_empty() {
            let (host, _) = addresses::split(&machine.config.peer_address(), 0).map_err(anyhow::Error::msg)?;
            plan.settings.set_address(&PeerAddress { host, listen: machine.config.peers.listen })?;
        }
    }
    let is_web_changed = plan.settings != machine.settings;
    let name = args.name.as_ref().map(|_| questions::name(args, prompt)).transpose()?;
    let owner = args.owner.as_ref().map(|_| questions::owner(args, prompt)).transpose()?;
    plan.steps.extend(name.as_ref().map(|name| format!("call the organisation {name}")));
    plan.steps.extend(owner.as_ref().map(|owner| format!("invite {owner} as owner and operator")));
    machine.apply(plan, prompt).await?;
    if is_web_changed {
        say("If the cluster has other nodes, make the same change on each, one after the other. The certificate \
            for a new domain is ordered once the leader has that domain.");
    }
    service::wait_until_ready(&machine.config_file, &machine.config).await?;
    match (local_key::connect(machine).await, name) {
        (Err(error), _) if error.downcast_ref().is_some_and(has_no_organization) => {
            initialize(machine, &questions::name(args, prompt)?).await?;
        }
        (Err(error), _) => return Err(error),
        (Ok(mut rest), Some(name)) => {
            let path = owner::organization_path(&mut rest).await?;
            if text(&rest.get(&path).await?, "name") != name {
                rest.patch(&path, &json!({ "name": name })).await?;
            }
        }
        (Ok(_), None) => {}
    }
    Ok(owner.map_or(Wanted::AskIfMissing, Wanted::Person))
}

fn has_no_organization(error: &RestError) -> bool {
    error.code() == Some("not-found")
}

pub(super) fn is_new_address(machine: &Machine, args: &SetupArgs) -> anyhow::Result<bool> {
    let Some(typed) = &args.address else { return Ok(false) };
    let (host, port) = addresses::split(typed, machine.config.peers.listen.port())?;
    Ok(!format!("{host}:{port}").eq_ignore_ascii_case(&machine.config.peer_address()))
}

pub(super) fn refuse_new_address(machine: &Machine) -> anyhow::Error {
    anyhow!(
        "the other nodes know this one as {}, and that cannot be changed. Remove it from the cluster, stop it, move {} \
         away and let it join again",
        machine.config.peer_address(),
        machine.config.node.data_dir.display()
    )
}

/// The addresses of the cluster's nodes. Empty if this machine's node does not answer.
async fn member_addresses(machine: &Machine) -> Vec<String> {
    let status = async { local_key::connect(machine).await.ok()?.get("/api/v1/cluster").await.ok() };
    items(&status.await.unwrap_or_default(), "nodes").iter().map(|node| text(node, "address")).collect()
}

/// Moves the only node of a cluster, which records its new address when it starts. It may be unable to run at the old
/// one, and can then say only afterwards whether it is alone.
async fn change_address(machine: &mut Machine, args: &SetupArgs, prompt: Prompt) -> anyhow::Result<()> {
    let refusal = refuse_new_address(machine);
    if member_addresses(machine).await.len() > 1 {
        return Err(refusal);
    }
    let (former, mut plan) = (machine.plan(), machine.plan());
    plan.settings.set_address(&questions::address(args, &machine.config, None, prompt)?)?;
    machine.apply(plan, prompt).await?;
    let mut wait = Wait::up_to(RULES_WAIT);
    loop {
        let members = member_addresses(machine).await;
        if members == [machine.config.peer_address()] {
            return local_key::replace_all(machine).await.map(drop);
        } else if members.len() > 1 {
            machine.apply(former, Prompt::new(true)).await?;
            return Err(refusal);
        }
        ensure!(wait.pause("for the node").await, "the node has not recorded its new address; see its log");
    }
}
