//! `usher demo`: runs a cluster of node processes on this machine, with events on sale, until Ctrl-C. It uses what
//! every operator has (configuration files, `usher node` and the REST API), plus the mock payment provider and a clock
//! that starts in the past.

mod clerk;
mod content;
mod festival;
mod members;
mod monitoring;
mod posters;
mod regulars;
mod renewal;
mod sales;
mod seed;

use std::fs;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use client::{NegativeResult, Output, RestClient, StopSignals, new_idempotency_key};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::local::clock::LaggingClock;
use crate::local::{self, LocalCluster, Ports, Provider, shell_program, shell_word};
use monitoring::Monitoring;
use sales::PROMO_CODE;

/// How long ago the demo's first tickets were sold.
const HISTORY_DAYS: u64 = 28;
/// A node that joins a resumed demo first applies all its sales, which is slow in an unoptimised build.
const START_TIMEOUT: Duration = Duration::from_mins(2);
/// The time that nodes get to hand over leadership and flush their state before they are killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);
/// The offset of the peer ports from the HTTP ports.
const PEER_OFFSET: u16 = 100;
/// The offset of the payment provider's port: above all HTTP ports and below the peer ports.
const PROVIDER_OFFSET: u16 = 90;
/// The offset of the port that is suggested for Prometheus.
const PROMETHEUS_OFFSET: u16 = 91;
const TEST_CARDS_HINT: &str = "4242 4242 4242 4242 is accepted, 4000 0000 0000 0002 is declined";
const NODES_MAX: u16 = 9;
/// The file in the demo's folder that stores its state between runs.
const STATE_FILE: &str = "demo.json";

/// The arguments of `usher demo`.
#[derive(Debug, Args)]
pub struct DemoArgs {
    /// The number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=i64::from(NODES_MAX)))]
    nodes: u16,
    /// The first HTTP port. Further nodes use the following ports; connections between nodes use port + 100 and up, and
    /// the payment provider uses port + 90.
    #[arg(long, default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..=65_400))]
    port: u16,
    /// Keep the data in this folder and continue with it next time. By default it is deleted at the end.
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Start with one organisation and its staff account, but without venues, events or orders.
    #[arg(long)]
    empty: bool,
}

#[derive(Debug, Serialize, Deserialize)]
struct DemoState {
    organization: String,
    key: String,
    port: u16,
    nodes: u16,
    /// The Unix time in seconds that the content's dates are relative to.
    founded_at_s: u64,
    filled: bool,
    /// Whether the demo was created with `--empty`. It then never gets the demo's content.
    #[serde(default)]
    empty: bool,
    others: Vec<OtherOrganization>,
    /// The credentials of the staff account that owns all organizations.
    clerk: clerk::Clerk,
}

/// An organization other than the first, with its API key.
#[derive(Debug, Serialize, Deserialize)]
struct OtherOrganization {
    name: String,
    organization: String,
    key: String,
}

impl DemoState {
    fn read(folder: &Path) -> anyhow::Result<Option<Self>> {
        let file = folder.join(STATE_FILE);
        match fs::read(&file) {
            Ok(bytes) => Ok(Some(serde_json::from_slice(&bytes).with_context(|| file.display().to_string())?)),
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(e) => Err(e).with_context(|| file.display().to_string()),
        }
    }

    fn write(&self, folder: &Path) -> anyhow::Result<()> {
        local::write_private(&folder.join(STATE_FILE), &serde_json::to_string_pretty(self)?)
    }

    /// Fails unless this demo can be resumed with these arguments.
    fn check_args(&self, args: &DemoArgs) -> anyhow::Result<()> {
        if self.port != args.port || self.nodes > args.nodes {
            let (port, nodes) = (self.port, self.nodes);
            let message = format!(
                "this folder contains a demo with {nodes} nodes on port {port}: use --port {port} --nodes {nodes}"
            );
            return Err(NegativeResult(message).into());
        }
        if args.empty && !self.empty {
            let message = "this folder contains a demo with events: leave out --empty, or use another folder";
            return Err(NegativeResult(message.to_owned()).into());
        }
        Ok(())
    }
}

/// Removes the demo's temporary folder on drop. Holds `None` if `--data` was given.
struct TempDirGuard(Option<PathBuf>);

impl Drop for TempDirGuard {
    fn drop(&mut self) {
        if let Some(folder) = &self.0 {
            // Ignore errors: any leftovers are in the system's temporary folder.
            drop(fs::remove_dir_all(folder));
        }
    }
}

/// Runs the demo until Ctrl-C or SIGTERM.
pub async fn run(args: DemoArgs, output: Output) -> anyhow::Result<()> {
    let ports: Vec<Ports> =
        (0..args.nodes).map(|i| Ports { http: args.port + i, peer: args.port + PEER_OFFSET + i }).collect();
    local::check_ports(&ports)?;
    local::check_port(args.port + PROVIDER_OFFSET)?;
    let temp_dir = TempDirGuard(
        args.data.is_none().then(|| std::env::temp_dir().join(format!("usher-demo-{}", new_idempotency_key()))),
    );
    if let TempDirGuard(Some(folder)) = &temp_dir {
        fs::DirBuilder::new().mode(0o700).create(folder)?;
    }
    let folder = args.data.as_ref().or(temp_dir.0.as_ref()).context("a folder")?;
    let folder = std::path::absolute(folder)?;
    let saved = DemoState::read(&folder)?;
    saved.as_ref().map_or(Ok(()), |m| m.check_args(&args))?;
    let mut provider = Provider::prepare(&folder, args.port + PROVIDER_OFFSET)?;
    // Allow loopback addresses, so that webhooks can be tried with a server on this machine.
    let settings =
        provider.payment_settings().to_toml()? + "\n[webhooks]\nallowed_networks = [\"127.0.0.0/8\", \"::1\"]\n";
    let mut cluster = LocalCluster::prepare(&folder, &ports, &settings)?;
    let addresses: Vec<_> = cluster.nodes.iter().map(local::LocalNode::address).collect();
    let monitoring = Monitoring::write(&folder, &addresses, args.port + PROMETHEUS_OFFSET)?;
    let mut signals = StopSignals::listen(false)?;
    let set_up = tokio::select! {
        done = set_up(&mut cluster, &mut provider, saved, &args, output) => done,
        _ = signals.recv() => Err(NegativeResult("stopped before the demo was ready".to_owned()).into()),
    };
    let result = match set_up {
        Ok(saved) => {
            print_summary(&cluster, &provider, &saved, &monitoring, output);
            report_exits(&mut cluster, &mut provider, output, signals).await;
            output.print_line("stopping …");
            Ok(())
        }
        Err(error) => Err(error),
    };
    cluster.stop(STOP_TIMEOUT).await;
    // Stop the provider last, so that it responds to the nodes until they have stopped.
    provider.stop(STOP_TIMEOUT).await;
    result
}

async fn set_up(
    cluster: &mut LocalCluster,
    provider: &mut Provider,
    saved: Option<DemoState>,
    args: &DemoArgs,
    output: Output,
) -> anyhow::Result<DemoState> {
    output.print_line(format!("starting the cluster in {} …", cluster.folder().display()));
    provider.start(&node_urls(cluster), START_TIMEOUT).await?;
    let clock = LaggingClock::in_folder(cluster.folder());
    if saved.is_none() && !args.empty {
        clock.rewind(HISTORY_DAYS)?;
    }
    for node in &mut cluster.nodes {
        node.clock_lag_file = clock.lag_file();
    }
    cluster.start(START_TIMEOUT).await?;
    let mut saved = if let Some(saved) = saved {
        saved
    } else {
        let initialized = cluster.init(&content::first_organization()?).await.context("cluster init")?;
        let (organization, key) = (initialized.organization, initialized.key);
        let founded_at_s = client::now_ms() / 1_000;
        let saved = DemoState {
            organization,
            key,
            port: args.port,
            nodes: 1,
            founded_at_s,
            filled: false,
            empty: args.empty,
            others: Vec::new(),
            clerk: clerk::Clerk::generate(),
        };
        saved.write(cluster.folder())?;
        saved
    };
    cluster.join_others(&saved.key, START_TIMEOUT).await.context("joining the nodes")?;
    saved.nodes = args.nodes;
    if !saved.filled {
        let first = cluster.nodes.first().context("no node")?;
        if !saved.empty {
            output.print_line("adding venues, events and orders …");
            let filled = seed::seed(&first.address(), &saved.key, saved.founded_at_s, &clock).await;
            saved.others = filled.context("demo content")?;
        }
        saved.clerk.create_account(&first.address(), &saved).await.context("the demo's clerk")?;
        saved.filled = true;
    } else if let Some(first) = cluster.nodes.first() {
        let mut operator = RestClient::new(first.address(), Some(&saved.key));
        clock.confirm_leap(&mut operator).await.context("confirming the date")?;
    }
    saved.write(cluster.folder())?;
    cluster.wait_ready(START_TIMEOUT).await?;
    Ok(saved)
}

fn node_urls(cluster: &LocalCluster) -> Vec<String> {
    cluster.nodes.iter().map(|node| node.address().to_string()).collect()
}

fn print_summary(
    cluster: &LocalCluster,
    provider: &Provider,
    saved: &DemoState,
    monitoring: &Monitoring,
    output: Output,
) {
    let url = |n: &local::LocalNode| n.address().to_string();
    let nodes: Vec<Value> = cluster
        .nodes
        .iter()
        .map(|n| json!({"node": n.number, "url": url(n), "pid": n.pid(), "log": n.log_file(), "config": n.config}))
        .collect();
    let key = &saved.key;
    let value = json!({
        "ready": true, "organization": saved.organization, "key": key, "folder": cluster.folder(), "nodes": nodes,
        "others": saved.others, "payments": provider.to_json(), "clerk": saved.clerk, "monitoring": monitoring,
    });
    output.result(&value, || {
        let pid = |pid: Option<u32>| pid.map_or_else(String::new, |pid| pid.to_string());
        let first = cluster.nodes.first().map_or_default(url);
        let usher = format!("{} --key {key} --server {first}", shell_program());
        let mut lines = vec![String::new()];
        lines.extend(cluster.nodes.iter().map(|n| format!("node {}   {}   pid {}", n.number, url(n), pid(n.pid()))));
        let payments = provider.payment_settings().provider_url;
        lines.push(format!("payments {payments}   pid {}   test cards: {TEST_CARDS_HINT}", pid(provider.pid())));
        lines.extend((!saved.empty).then(|| format!("promo    {PROMO_CODE} takes 10% off")));
        lines.push(format!("staff    {first}/admin   {}, password {}", saved.clerk.email, saved.clerk.password));
        lines.push(format!("API key  {key}"));
        lines.extend(saved.others.iter().map(|other| format!("         {}   {}", other.key, other.name)));
        lines.extend([
            format!("folder   {}\n", cluster.folder().display()),
            format!("Browse:  {first}/   {first}/manual/   {first}/docs"),
            format!("Try:     {usher} cluster status"),
        ]);
        let has_spare = cluster.nodes.len() > 2;
        lines.extend(has_spare.then(|| "         kill -9 one of the pids: the other nodes keep selling".to_owned()));
        lines.extend([
            format!("Watch:   {usher} top"),
            format!("         {}", monitoring.command()),
            format!("         for Grafana: GF_PATHS_PROVISIONING={}\n", shell_word(monitoring.folder.join("grafana"))),
            "Ready. Press Ctrl-C to stop.".to_owned(),
        ]);
        lines.join("\n")
    });
}

/// Reports processes that exit, until a stop signal arrives.
async fn report_exits(cluster: &mut LocalCluster, provider: &mut Provider, output: Output, mut signals: StopSignals) {
    let mut poll = tokio::time::interval(Duration::from_millis(500));
    loop {
        tokio::select! {
            _ = signals.recv() => return,
            _ = poll.tick() => {}
        }
        for node in &mut cluster.nodes {
            if node.is_running() && node.has_exited() {
                output.print_line(format!(
                    "node {} has stopped; restart it with: {} node --config {}",
                    node.number,
                    shell_program(),
                    shell_word(&node.config)
                ));
            }
        }
        if provider.is_running() && provider.has_exited() {
            let command = provider.command(&node_urls(cluster));
            output.print_line(format!("the payment provider has stopped; restart it with: {command}"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_of_another_demo_is_refused_with_the_arguments_to_use() {
        let saved = DemoState {
            organization: String::new(),
            key: String::new(),
            port: 9000,
            nodes: 3,
            founded_at_s: 0,
            filled: true,
            empty: false,
            others: Vec::new(),
            clerk: clerk::Clerk::generate(),
        };
        let args = |port, nodes| DemoArgs { nodes, port, data: None, empty: false };
        assert!(saved.check_args(&args(9000, 3)).is_ok());
        assert!(saved.check_args(&args(9000, 5)).is_ok(), "it may grow");
        for other in [args(8080, 3), args(9000, 1)] {
            assert!(saved.check_args(&other).unwrap_err().to_string().contains("--port 9000 --nodes 3"));
        }
        let empty = DemoArgs { empty: true, ..args(9000, 3) };
        assert!(saved.check_args(&empty).unwrap_err().to_string().contains("leave out --empty"));
    }

    #[test]
    fn the_state_file_is_readable_only_by_its_owner() {
        use std::os::unix::fs::PermissionsExt;
        let folder = tempfile::tempdir().unwrap();
        let saved = DemoState {
            organization: "o".into(),
            key: "k".into(),
            port: 1,
            nodes: 1,
            founded_at_s: 0,
            filled: false,
            empty: false,
            others: Vec::new(),
            clerk: clerk::Clerk::generate(),
        };
        saved.write(folder.path()).unwrap();
        assert_eq!(fs::metadata(folder.path().join(STATE_FILE)).unwrap().permissions().mode() & 0o777, 0o600);
        assert_eq!(DemoState::read(folder.path()).unwrap().unwrap().key, "k");
    }
}
