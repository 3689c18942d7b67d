//! `usher bench`: the box office's own workload against a cluster, with a check of every acknowledged answer at the
//! end. Deliberately talks REST like any client: what it measures is what a client gets.

mod attack;
mod beside;
mod leader;
mod live;
mod load;
mod machine;
mod memory;
mod orders;
mod overload;
mod queue;
mod random;
mod stage;
mod tokens;
mod verify;

use std::fmt::Write as _;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use client::{Address, Output, Refused, StopSignals, new_key, table};
use serde_json::{Value, json};

use crate::local::{self, LocalCluster, Provider};
use load::{Placement, RunResult};
pub(crate) use random::Random;
use stage::Target;

/// Nodes of the cluster that it starts by itself.
const OWN_NODES: usize = 3;
const STARTED_WITHIN: Duration = Duration::from_mins(1);
const STOPPED_WITHIN: Duration = Duration::from_secs(10);

/// `usher bench …`
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of the command line")]
pub struct BenchArgs {
    /// The number of connections. Several numbers are measured one after the other.
    #[arg(long, value_delimiter = ',', default_value = "1,16,64,256")]
    connections: Vec<usize>,
    /// How long to measure, in seconds.
    #[arg(long, default_value_t = 8)]
    seconds: u64,
    /// How long to warm up before that, in seconds.
    #[arg(long, default_value_t = 2)]
    warmup: u64,
    /// The base URLs of a running cluster's nodes. By default, a cluster of three nodes is started.
    #[arg(long, value_delimiter = ',', requires = "pids")]
    servers: Vec<Address>,
    /// The process ids of these nodes, to measure their CPU use; 0 for nodes on other machines.
    #[arg(long, value_delimiter = ',')]
    pids: Vec<u32>,
    /// Where the started cluster keeps its data. Choose a folder on the disk you want to measure.
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Let the started nodes log every request, as nodes do by default.
    #[arg(long, conflicts_with = "servers")]
    log_requests: bool,
    /// Measure failover: kill the leader this many times under 64 connections, and time the next new hold.
    #[arg(long, value_name = "ROUNDS", conflicts_with_all = ["memory", "live", "servers"])]
    kill_leader: Option<usize>,
    /// Measure a node's memory and its start from disk with 100 showtimes on the arena plan.
    #[arg(long, conflicts_with_all = ["live", "servers"])]
    memory: bool,
    /// Measure the live feed: the time from commit to viewer with 5,000 connections to one node and 1,000 changes a
    /// second.
    #[arg(long)]
    live: bool,
    /// Measure overload: for this many seconds, send five times as many holds as the cluster accepts, without waiting
    /// for responses.
    #[arg(long, value_name = "SECONDS", conflicts_with_all = ["memory", "live", "kill_leader", "servers"])]
    overload: Option<u64>,
    /// Measure orders that are paid through the mock payment provider, and the refund of all of them.
    #[arg(long, conflicts_with_all = ["memory", "live", "kill_leader", "overload", "servers"])]
    orders: bool,
    /// Measure how much one organization's holds are slowed down by others.
    #[arg(long, value_name = "WHOM", conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders"])]
    beside: Option<beside::Crowd>,
    /// Measure the cost of access tokens.
    #[arg(long, conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside"])]
    tokens: bool,
    /// Measure a waiting room with this many people in it.
    #[arg(long, value_name = "PEOPLE", value_parser = clap::value_parser!(u32).range(5_000..=1_000_000),
        conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers"])]
    queue: Option<u32>,
    /// Let this many scripts and as many people compete for seats, with and without a queue.
    #[arg(long, value_name = "BUYERS", value_parser = clap::value_parser!(u32).range(100..=2_000),
        conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers", "queue"])]
    attack: Option<u32>,
    /// For --attack: the queue asks for proofs of work, and all of them are solved on this machine.
    #[arg(long, requires = "attack")]
    proofs: bool,
    /// The maximum number of orders in one run of --orders.
    #[arg(long, default_value_t = 10_000)]
    orders_max: u64,
    /// For --overload: the cluster's limit in changes a second.
    #[arg(long, default_value_t = 2_000)]
    writes_per_second: u64,
    /// For --overload: give the cluster no limit, which is the default for nodes. It then accepts as much as it can
    /// handle, and takes up to 2 s for it.
    #[arg(long, requires = "overload")]
    no_limit: bool,
    /// For --overload: holds to request each second.
    #[arg(long, default_value_t = 10_000)]
    offered: u64,
    /// For --live: the number of connections.
    #[arg(long, default_value_t = 5_000)]
    sockets: usize,
    /// For --live: changes a second.
    #[arg(long, default_value_t = 1_000)]
    changes: u64,
}

/// The cluster that is measured, and what ends with it.
struct Bench {
    target: Target,
    own: Option<LocalCluster>,
    provider: Option<Provider>,
    passing: Option<PathBuf>,
}

/// Runs what the arguments ask for and prints a table, or JSON.
/// `key` is for a cluster that runs already.
pub async fn run(args: BenchArgs, key: Option<String>, output: Output) -> anyhow::Result<()> {
    client::raise_open_files();
    let mut bench = Bench::start(&args, key).await?;
    let mut signals = StopSignals::listen(false)?;
    let done = tokio::select! {
        done = bench.measure(&args, output) => done,
        _ = signals.next() => Err(Refused("stopped".to_owned()).into()),
    };
    bench.end().await;
    done
}

impl Bench {
    async fn start(args: &BenchArgs, key: Option<String>) -> anyhow::Result<Self> {
        if !args.servers.is_empty() {
            let key = key.context("--servers needs --key")?;
            let pids = args.pids.iter().copied().filter(|pid| *pid > 0).collect();
            return Ok(Self {
                target: Target { nodes: args.servers.clone(), pids, key },
                own: None,
                provider: None,
                passing: None,
            });
        }
        let kept = args.data.as_ref().map(std::path::absolute).transpose()?;
        let passing = kept.is_none().then(|| std::env::temp_dir().join(format!("usher-bench-{}", new_key())));
        let folder = kept.or_else(|| passing.clone()).context("a folder")?;
        if folder.join("cluster.secret").exists() {
            return Err(Refused(format!("{} is not empty", folder.display())).into());
        }
        let ports = local::free_ports(OWN_NODES)?;
        let limit = if args.overload.is_some() && !args.no_limit { args.writes_per_second } else { 0 };
        let level = if args.log_requests { "info" } else { "warn" };
        let mut config = format!("[log]\nlevel = \"{level}\"\n[limits]\nwrites_per_second = {limit}\n");
        if args.attack.is_some() {
            // Its buyers say which address they stand for.
            config.push_str("[http]\ntrusted_proxies = [\"127.0.0.1\"]\n");
        }
        if args.beside.is_some() || args.queue.is_some() {
            // The nodes do as they would on machines of their own: whoever is asked displaces whoever hashes.
            config.push_str("[node]\nbatch_scheduling = false\n");
        }
        if args.beside == Some(beside::Crowd::Rush) {
            let _ = write!(config, "[rates]\norganization = [{}, 1]\n", beside::TAKEN_PER_S);
        }
        let mut provider = None;
        if args.orders {
            let port = local::free_ports(1)?.first().context("a port")?.http;
            let prepared = Provider::prepare(&folder, port)?;
            config.push_str(&prepared.for_nodes().section()?);
            provider = Some(prepared);
        }
        let mut own = LocalCluster::prepare(&folder, &ports, &config)?;
        own.start(STARTED_WITHIN).await?;
        let key = own.found("Bench").await?.key;
        own.join_others(&key, STARTED_WITHIN).await?;
        own.wait_ready(STARTED_WITHIN).await?;
        let nodes: Vec<Address> = own.nodes.iter().map(local::LocalNode::address).collect();
        if let Some(provider) = &mut provider {
            let urls: Vec<String> = nodes.iter().map(ToString::to_string).collect();
            provider.start(&urls, STARTED_WITHIN).await?;
        }
        let pids = own.nodes.iter().filter_map(local::LocalNode::pid).collect();
        Ok(Self { target: Target { nodes, pids, key }, own: Some(own), provider, passing })
    }

    async fn end(&mut self) {
        if let Some(own) = &mut self.own {
            own.stop(STOPPED_WITHIN).await;
        }
        if let Some(provider) = &mut self.provider {
            provider.stop(STOPPED_WITHIN).await;
        }
        if let Some(folder) = self.passing.take() {
            // What cannot be removed lies in the system's temporary folder.
            drop(std::fs::remove_dir_all(folder));
        }
    }

    async fn measure(&mut self, args: &BenchArgs, output: Output) -> anyhow::Result<()> {
        if args.live {
            return live::run(&self.target, args.sockets, args.changes, args.seconds, output).await;
        }
        if let (Some(rounds), Some(own)) = (args.kill_leader, &mut self.own) {
            return leader::run(&self.target, own, rounds, output).await;
        }
        if let Some(seconds) = args.overload {
            let load = overload::Load {
                limit_per_s: args.writes_per_second,
                limited: !args.no_limit,
                offered_per_s: args.offered,
                length: Duration::from_secs(seconds),
            };
            return overload::run(&self.target, load, output).await;
        }
        if let Some(people) = args.queue {
            return queue::run(&self.target, people as usize, output).await;
        }
        if let Some(buyers) = args.attack {
            return attack::run(&self.target, buyers, args.proofs, output).await;
        }
        if args.tokens {
            return tokens::run(&self.target, output).await;
        }
        if let Some(crowd) = args.beside {
            return beside::run(&self.target, crowd, output).await;
        }
        if let Some(provider) = &self.provider {
            let length = Duration::from_secs(args.seconds);
            let plan = orders::Plan { connections: &args.connections, length, orders_max: args.orders_max };
            return orders::run(&self.target, provider, plan, output).await;
        }
        if let (true, Some(own)) = (args.memory, &mut self.own) {
            return memory::run(&self.target, own, output).await;
        }
        self.throughput(args, output).await
    }

    async fn throughput(&mut self, args: &BenchArgs, output: Output) -> anyhow::Result<()> {
        let mut results: Vec<RunResult> = Vec::new();
        for &connections in &args.connections {
            let placements: &[Placement] =
                if connections == 1 { &[Placement::Leader, Placement::Follower] } else { &[Placement::Spread] };
            for &placement in placements {
                let timing = load::Timing {
                    warmup: Duration::from_secs(args.warmup),
                    measured: Duration::from_secs(args.seconds),
                };
                let result = load::run(&self.target, connections, placement, timing).await?;
                output.say(format!(
                    "{connections} connections, {}: {:.0} holds/s",
                    placement.name(),
                    result.holds_per_s
                ));
                results.push(result);
            }
        }
        let sound = results.iter().all(|r| r.checked.is_sound());
        let value = json!({"runs": results, "sound": sound});
        output.result(&value, || show(&results));
        if sound { Ok(()) } else { Err(Refused("the final check found violations".to_owned()).into()) }
    }
}

fn show(results: &[RunResult]) -> String {
    let head = [
        "connections",
        "to",
        "holds/s",
        "refused/s",
        "requests/s",
        "hold p50 ms",
        "p99 ms",
        "order p50 ms",
        "p99 ms",
        "release p99 ms",
        "node CPU s/1000",
        "client CPU s/1000",
        "other cores",
        "repeats",
        "check",
    ];
    let rows: Vec<Vec<String>> = results
        .iter()
        .map(|r| {
            vec![
                r.connections.to_string(),
                r.placement.to_owned(),
                format!("{:.0}", r.holds_per_s),
                format!("{:.0}", r.refused_per_s),
                format!("{:.0}", r.requests_per_s),
                format!("{:.2}", r.hold.p50_ms),
                format!("{:.2}", r.hold.p99_ms),
                format!("{:.2}", r.order.p50_ms),
                format!("{:.2}", r.order.p99_ms),
                format!("{:.2}", r.release.p99_ms),
                format!("{:.3}", r.node_cpu_s_per_1000_holds),
                format!("{:.3}", r.client_cpu_s_per_1000_holds),
                format!("{:.2}", r.other_cores),
                r.repeats.to_string(),
                if r.checked.is_sound() { "sound".to_owned() } else { format!("VIOLATED {}", json!(r.checked)) },
            ]
        })
        .collect();
    table(&head, &rows)
}

/// Milliseconds at some quantiles, from samples in µs.
#[derive(Debug, Clone, Copy, Default, serde::Serialize)]
pub(crate) struct Latency {
    count: u64,
    p50_ms: f64,
    p90_ms: f64,
    p99_ms: f64,
    p999_ms: f64,
    max_ms: f64,
}

impl Latency {
    fn of(histogram: &hdrhistogram::Histogram<u64>) -> Self {
        let at = |q: f64| us_to_ms(histogram.value_at_quantile(q));
        Self {
            count: histogram.len(),
            p50_ms: at(0.5),
            p90_ms: at(0.9),
            p99_ms: at(0.99),
            p999_ms: at(0.999),
            max_ms: us_to_ms(histogram.max()),
        }
    }
}

/// A histogram of µs up to two minutes.
fn histogram() -> anyhow::Result<hdrhistogram::Histogram<u64>> {
    Ok(hdrhistogram::Histogram::new_with_bounds(1, 120_000_000, 3)?)
}

fn us_to_ms(us: u64) -> f64 {
    ratio(us, 1_000)
}

#[expect(clippy::cast_precision_loss, reason = "for showing")]
fn ratio(a: u64, b: u64) -> f64 {
    if b == 0 { 0.0 } else { a as f64 / b as f64 }
}

/// Microseconds of a duration.
fn us(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

/// Facts as `name  value` lines.
fn facts(value: &Value) -> String {
    let facts = value.as_object().into_iter().flatten();
    facts.map(|(name, value)| format!("{name:<32} {value}")).collect::<Vec<_>>().join("\n")
}
