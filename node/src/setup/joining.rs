//! `usher setup --join`: fetches the secret and the settings from a member, starts the node and has the cluster add it.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail, ensure};
use raft::{JoinError, JoinToken, Member, TlsFiles};
use serde::de::DeserializeOwned;
use tokio::net::TcpStream;

use super::addresses::{self, PeerAddress};
use super::admission::{JoinRequest, Overview, SharedSettings};
use super::founding::{is_new_address, refuse_new_address};
use super::machine::{Machine, Plan};
use super::prompt::{Prompt, say};
use super::service::{LONG_WAIT, Wait};
use super::settings::Settings;
use super::{SetupArgs, questions};
use crate::config::Config;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
const NEW_LINE: &str = "`usher setup` on any node of the cluster prints a new join line";

/// The other node's reason, in its own words.
#[derive(Debug, serde::Deserialize, thiserror::Error)]
#[error("{0}")]
struct Refused(String);

/// The member through which this machine joins.
struct Sponsor {
    address: String,
    token: JoinToken,
    tls: Option<TlsFiles>,
}

impl Sponsor {
    /// The inner error is the member's refusal.
    async fn ask<T: DeserializeOwned>(&self, request: &JoinRequest) -> anyhow::Result<Result<T, Refused>> {
        let (address, request) = (&self.address, serde_json::to_vec(request)?);
        match Box::pin(self.token.call(address, self.tls.as_ref(), &request)).await {
            Ok(response) => serde_json::from_slice(&response).context("the other node runs another version of Usher"),
            Err(JoinError::Unreachable(error)) => Err(unreachable_node(address, &error)),
            Err(JoinError::Other(error)) => {
                bail!("{address}: {error}. Is that the address in the join line?")
            }
            Err(error @ (JoinError::Mistyped | JoinError::Expired | JoinError::Foreign)) => {
                bail!("{error}; {NEW_LINE}")
            }
        }
    }

    async fn get<T: DeserializeOwned>(&self, request: &JoinRequest) -> anyhow::Result<T> {
        self.ask(request).await?.map_err(|why| anyhow!("{} refuses: {why}", self.address))
    }
}

fn unreachable_node(address: &str, error: &std::io::Error) -> anyhow::Error {
    anyhow!(
        "this machine cannot reach {address} ({error}). Check the address, that the node there is running, and that \
         its firewall lets this machine use that TCP port"
    )
}

pub(super) async fn join(
    machine: &mut Machine,
    member: &str,
    token: &str,
    args: &SetupArgs,
    prompt: Prompt,
) -> anyhow::Result<()> {
    let token = token.parse().map_err(|error| anyhow!("{error}: copy the whole line again; {NEW_LINE}"))?;
    let (host, port) =
        addresses::split(member, Config::default().peers.listen.port()).map_err(|why| anyhow!("--join: {why}"))?;
    let sponsor = Sponsor { address: format!("{host}:{port}"), token, tls: machine.config.peer_tls() };
    let overview: Overview = sponsor.get(&JoinRequest::Overview).await?;
    let known = machine.identity.and_then(|own| overview.members.iter().find(|member| member.id == own.node_id));
    let mut plan = if let Some(identity) = machine.identity {
        ensure!(
            format!("{:032x}", identity.cluster_id) == overview.cluster,
            "{} holds the data of another cluster, so nothing was changed. If you are sure that it is not needed, stop \
             the node, move that folder away and run this command again",
            machine.config.node.data_dir.display()
        );
        if is_new_address(machine, args)? {
            return Err(refuse_new_address(machine));
        }
        machine.plan()
    } else {
        let address = questions::address(args, &machine.config, Some(&sponsor.address), prompt)?;
        check_fit(&address, &overview).await?;
        plan_new_node(machine, &address, sponsor.get(&JoinRequest::Settings).await?)?
    };
    if !known.is_some_and(|member| member.voter) {
        plan.steps.push(format!("join the cluster of {}, and copy all its data", sponsor.address));
    }
    machine.apply(plan, prompt).await?;
    let node = match known {
        Some(member) => member.id,
        None => add(&sponsor, &machine.config).await?,
    };
    let mut wait = Wait::up_to(LONG_WAIT);
    while let Err(Refused(why)) = sponsor.ask::<()>(&JoinRequest::Promote { node }).await? {
        ensure!(
            wait.pause(&format!("for a vote ({why})")).await,
            "this node has no vote yet ({why}); run this command again"
        );
    }
    Ok(())
}

/// Fails if a node at this address could not work with the others.
async fn check_fit(address: &PeerAddress, overview: &Overview) -> anyhow::Result<()> {
    ensure!(
        !overview.members.iter().any(|member| member.address.eq_ignore_ascii_case(&address.to_string())),
        "the cluster already has a node at {address}. If this machine replaces it, first run `usher cluster remove \
         {address}` on another node"
    );
    let is_elsewhere = |member: &Member| member.address.parse::<SocketAddr>().is_ok_and(|at| !at.ip().is_loopback());
    ensure!(
        !address.listen.ip().is_loopback() || !overview.members.iter().any(is_elsewhere),
        "other machines cannot reach {address}: give this machine's address in their network with --address"
    );
    if let Some(leader) = overview.members.iter().find(|member| member.id == overview.leader) {
        let connected = tokio::time::timeout(CONNECT_TIMEOUT, TcpStream::connect(&leader.address)).await;
        let connected = connected.unwrap_or_else(|_| Err(std::io::ErrorKind::TimedOut.into()));
        connected.map_err(|error| unreachable_node(&leader.address, &error))?;
    }
    Ok(())
}

fn plan_new_node(machine: &Machine, address: &PeerAddress, shared: SharedSettings) -> anyhow::Result<Plan> {
    let SharedSettings { secrets, settings, mut files, warnings } = shared;
    let mut settings = Settings::parse(&settings)
        .context("the cluster runs a newer version of Usher: install that on this machine")?;
    let mut plan = machine.plan();
    for (name, _) in settings.files() {
        let file = machine.file(name.trim_end_matches("_file"));
        settings.set_path(&name, &file);
        plan.secrets.push((file, files.remove(&name).with_context(|| format!("the other node sent no {name}"))?));
    }
    plan.settings.adopt(&settings);
    plan.settings.set_address(address)?;
    plan.secrets.extend(plan.settings.set_secrets(&secrets)?);
    for warning in warnings {
        say(format!("WARNING: {warning}"));
    }
    Ok(plan)
}

async fn add(sponsor: &Sponsor, config: &Config) -> anyhow::Result<u64> {
    let (address, port) = (config.peer_address(), config.peers.listen.port());
    say("Joining the cluster.");
    sponsor.ask(&JoinRequest::Add { address: address.clone() }).await?.map_err(|Refused(why)| {
        // The leader names the address if it could not talk to the node there.
        if why.contains(&format!("{address}: ")) {
            anyhow!(
                "the cluster cannot reach this machine ({why}). Let the other nodes use TCP port {port} in this \
                 machine's firewall, or give another --address, and run this command again"
            )
        } else {
            anyhow!("the cluster has not added this machine: {why}")
        }
    })
}
