//! `usher bench`: runs a box office workload against a cluster, then verifies every acknowledged write. It uses the
//! REST API like any other client, so it measures what a client would get.

mod attack;
mod history;
mod hoarding;
mod leader;
mod live;
mod live_socket;
mod load;
mod machine;
mod memory;
mod mix;
mod noisy_neighbour;
mod on_sale;
mod orders;
mod overload;
mod queue;
mod random;
mod setup;
mod tokens;
mod verify;
mod years;

use std::fmt::Write as _;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use client::{Address, NegativeResult, Output, StopSignals, new_idempotency_key, table};
use serde_json::{Value, json};

use crate::local::clock::LaggingClock;
use crate::local::{self, LocalCluster, Provider};
use history::HistorySize;
use load::{Placement, RunResult};
use on_sale::MailServer;
pub(crate) use random::Random;
use setup::Target;

/// The size of the cluster that the benchmark starts itself.
const LOCAL_NODES: usize = 3;
const START_TIMEOUT: Duration = Duration::from_mins(1);
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// The arguments of `usher bench`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of the command line")]
pub struct BenchArgs {
    /// The number of connections. Several numbers are measured one after the other.
    #[arg(long, value_delimiter = ',', default_value = "1,16,64,256")]
    connections: Vec<usize>,
    /// How long to measure, in seconds.
    #[arg(long, default_value_t = 8)]
    seconds: u64,
    /// How long to warm up before measuring, in seconds.
    #[arg(long, default_value_t = 2)]
    warmup: u64,
    /// The base URLs of a running cluster's nodes. By default, a cluster of three nodes is started.
    #[arg(long, value_delimiter = ',', requires = "pids")]
    servers: Vec<Address>,
    /// The process ids of the nodes in --servers, to measure their CPU use; 0 for nodes on other machines.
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
    beside: Option<noisy_neighbour::BackgroundLoad>,
    /// Measure the cost of access tokens.
    #[arg(long, conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside"])]
    tokens: bool,
    /// Measure a waiting room with this many people in it.
    #[arg(long, value_name = "PEOPLE", value_parser = clap::value_parser!(u32).range(5_000..=1_000_000),
        conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers"])]
    queue: Option<u32>,
    /// Let this many scripts and as many people compete for seats, with and without a queue. Then one
    /// script tries to keep a house off sale.
    #[arg(long, value_name = "BUYERS", value_parser = clap::value_parser!(u32).range(100..=2_000),
        conflicts_with_all = ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers", "queue"])]
    attack: Option<u32>,
    /// Sell tickets for this many years, and compare memory, start-up and holds with those of an empty cluster. A
    /// second run with the same --data continues the first.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=30), conflicts_with_all =
        ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers", "queue", "attack"])]
    years: Option<u64>,
    /// Measure a whole on-sale: people load the page, pass the queue, watch the live map, hold seats, pay by card and
    /// get their e-mail. The leader is killed halfway.
    #[arg(long, conflicts_with_all =
        ["memory", "live", "kill_leader", "overload", "orders", "beside", "tokens", "servers", "queue", "attack", "years"])]
    on_sale: bool,
    /// For --on-sale: the people who come. Each wants two seats.
    #[arg(long, default_value_t = 50_000, requires = "on_sale", value_parser = clap::value_parser!(u32).range(50..=500_000))]
    people: u32,
    /// For --on-sale: the seats, in whole rows of 100.
    #[arg(long, default_value_t = 20_000, requires = "on_sale", value_parser = clap::value_parser!(u32).range(100..=50_000))]
    seats: u32,
    /// For --on-sale: Stripe's rate limits, the default mail settings, and people who take their time or leave. It
    /// ends when nine tenths of the seats are sold.
    #[arg(long, requires = "on_sale")]
    lifelike: bool,
    /// For --years: the orders of each year. Performances and customers are in proportion.
    #[arg(long, default_value_t = 500_000, requires = "years", value_parser = clap::value_parser!(u64).range(1..=5_000_000))]
    orders_per_year: u64,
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
    /// handle, and a response may take up to 2 s.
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

impl BenchArgs {
    fn history(&self) -> Option<HistorySize> {
        self.years.map(|years| HistorySize { years, orders_per_year: self.orders_per_year })
    }

    const fn sale(&self) -> on_sale::SaleSettings {
        on_sale::SaleSettings { people: self.people, seats: self.seats, is_lifelike: self.lifelike }
    }

    const fn timing(&self) -> load::Timing {
        load::Timing { warmup: Duration::from_secs(self.warmup), measured: Duration::from_secs(self.seconds) }
    }
}

/// The cluster under test, with the processes and the folder to clean up afterwards.
struct Bench {
    target: Target,
    local_cluster: Option<LocalCluster>,
    provider: Option<Provider>,
    mail_server: Option<MailServer>,
    temp_dir: Option<PathBuf>,
}

/// Runs the selected benchmark and prints a table, or JSON. `key` is the API key of an already running cluster.
pub async fn run(args: BenchArgs, key: Option<String>, output: Output) -> anyhow::Result<()> {
    client::raise_open_files();
    if args.on_sale {
        args.sale().check()?;
    }
    let mut bench = Bench::start(&args, key).await?;
    let mut signals = StopSignals::listen(false)?;
    // A crowd is thousands of futures in one task. Tokio's budget would let only 128 of them proceed at a time, and
    // wake all the others again, which takes quadratic time.
    let result = tokio::select! {
        result = tokio::task::unconstrained(bench.measure(&args, output)) => result,
        _ = signals.recv() => Err(NegativeResult("stopped".to_owned()).into()),
    };
    bench.shut_down().await;
    result
}

/// `key` is that of an earlier run. Without one, the cluster is initialized.
async fn start_cluster(cluster: &mut LocalCluster, key: Option<String>) -> anyhow::Result<Target> {
    cluster.start(START_TIMEOUT).await?;
    // In a resumed run, a node that joins may have to copy years of sales.
    let join_timeout = if key.is_some() { years::CATCH_UP_TIMEOUT } else { START_TIMEOUT };
    let key = if let Some(key) = key { key } else { cluster.init("Bench").await?.key };
    cluster.join_others(&key, join_timeout).await?;
    cluster.wait_ready(START_TIMEOUT).await?;
    let nodes = cluster.nodes.iter().map(local::LocalNode::address).collect();
    Ok(Target { nodes, pids: cluster.nodes.iter().filter_map(local::LocalNode::pid).collect(), key })
}

impl Bench {
    async fn start(args: &BenchArgs, key: Option<String>) -> anyhow::Result<Self> {
        if !args.servers.is_empty() {
            let key = key.context("--servers needs --key")?;
            let pids = args.pids.iter().copied().filter(|pid| *pid > 0).collect();
            return Ok(Self {
                target: Target { nodes: args.servers.clone(), pids, key },
                local_cluster: None,
                provider: None,
                mail_server: None,
                temp_dir: None,
            });
        }
        let data_dir = args.data.as_ref().map(std::path::absolute).transpose()?;
        let temp_dir =
            data_dir.is_none().then(|| std::env::temp_dir().join(format!("usher-bench-{}", new_idempotency_key())));
        let folder = data_dir.or_else(|| temp_dir.clone()).context("a folder")?;
        let earlier = args.history().and_then(|size| years::SavedRun::load(&folder, size));
        if earlier.is_none() && folder.join("cluster.secret").exists() {
            return Err(NegativeResult(format!("{} is not empty", folder.display())).into());
        }
        let ports = earlier.as_ref().map_or_else(|| local::free_ports(LOCAL_NODES), |run| Ok(run.ports.clone()))?;
        let limit = if args.overload.is_some() && !args.no_limit { args.writes_per_second } else { 0 };
        let level = if args.log_requests { "info" } else { "warn" };
        let mut config = format!("[log]\nlevel = \"{level}\"\n[limits]\nwrites_per_second = {limit}\n");
        let mail_server = if args.on_sale { Some(MailServer::start().await?) } else { None };
        if let Some(mail_server) = &mail_server {
            // The whole crowd comes from one address.
            config.push_str("connections_per_address = 20000\nlive_sockets_per_address = 10000\n");
            config.push_str(&mail_server.settings(args.lifelike));
        }
        if args.attack.is_some() {
            // The simulated buyers send their IP addresses in a proxy header.
            config.push_str("[http]\ntrusted_proxies = [\"127.0.0.1\"]\n");
        }
        if args.beside.is_some() || args.queue.is_some() {
            // Schedule the nodes as if each had its own machine: a thread that handles a request preempts one that is
            // hashing.
            config.push_str("[node]\nbatch_scheduling = false\n");
        }
        if args.beside == Some(noisy_neighbour::BackgroundLoad::Rush) {
            let _ = write!(config, "[rates]\norganization = [{}, 1]\n", noisy_neighbour::ORGANIZATION_LIMIT_PER_S);
        }
        let mut provider = None;
        if args.orders || args.on_sale || args.history().is_some() {
            let port = local::free_ports(1)?.first().context("a port")?.http;
            let prepared = Provider::prepare(&folder, port)?;
            config.push_str(&prepared.payment_settings().to_toml()?);
            if args.lifelike {
                config.push_str("calls_per_second = 100\ncalls_per_second_to_one_endpoint = 25\n");
            }
            provider = Some(prepared);
        }
        let mut local_cluster = LocalCluster::prepare(&folder, &ports, &config)?;
        if let Some(size) = args.history() {
            let clock = LaggingClock::in_folder(&folder);
            if earlier.is_none() {
                clock.rewind(size.days())?;
            }
            local_cluster.nodes.iter_mut().for_each(|node| node.clock_lag_file = clock.lag_file());
        }
        let target = start_cluster(&mut local_cluster, earlier.map(|run| run.key)).await?;
        if let Some(size) = args.history() {
            years::SavedRun { size, ports, key: target.key.clone(), config }.store(&folder)?;
        }
        if let Some(provider) = &mut provider {
            let urls: Vec<String> = target.nodes.iter().map(ToString::to_string).collect();
            provider.start(&urls, START_TIMEOUT).await?;
        }
        Ok(Self { target, local_cluster: Some(local_cluster), provider, mail_server, temp_dir })
    }

    async fn shut_down(&mut self) {
        if let Some(local_cluster) = &mut self.local_cluster {
            local_cluster.stop(STOP_TIMEOUT).await;
        }
        if let Some(provider) = &mut self.provider {
            provider.stop(STOP_TIMEOUT).await;
        }
        if let Some(folder) = self.temp_dir.take() {
            // Ignore errors: any leftovers are in the system's temporary folder.
            drop(std::fs::remove_dir_all(folder));
        }
    }

    async fn measure(&mut self, args: &BenchArgs, output: Output) -> anyhow::Result<()> {
        if let (Some(cluster), Some(provider), Some(mail_server)) =
            (&mut self.local_cluster, &self.provider, &self.mail_server)
        {
            let house = on_sale::House { target: &self.target, cluster, provider, mail_server };
            return Box::pin(on_sale::run(house, args.sale(), output)).await;
        }
        if args.live {
            return live::run(&self.target, args.sockets, args.changes, args.seconds, output).await;
        }
        if let (Some(rounds), Some(local_cluster)) = (args.kill_leader, &mut self.local_cluster) {
            return leader::run(&self.target, local_cluster, rounds, output).await;
        }
        if let (Some(size), Some(local_cluster)) = (args.history(), &mut self.local_cluster) {
            return Box::pin(years::run(&mut self.target, local_cluster, size, args.timing(), output)).await;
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
            return noisy_neighbour::run(&self.target, crowd, output).await;
        }
        if let Some(provider) = &self.provider {
            let length = Duration::from_secs(args.seconds);
            let plan = orders::RunSettings { connections: &args.connections, length, orders_max: args.orders_max };
            return orders::run(&self.target, provider, plan, output).await;
        }
        if let (true, Some(local_cluster)) = (args.memory, &mut self.local_cluster) {
            return memory::run(&self.target, local_cluster, output).await;
        }
        self.throughput(args, output).await
    }

    async fn throughput(&mut self, args: &BenchArgs, output: Output) -> anyhow::Result<()> {
        let mut results: Vec<RunResult> = Vec::new();
        for &connections in &args.connections {
            let placements: &[Placement] =
                if connections == 1 { &[Placement::Leader, Placement::Follower] } else { &[Placement::Spread] };
            for &placement in placements {
                let result = load::run(&self.target, connections, placement, args.timing()).await?;
                output.print_line(format!(
                    "{connections} connections, {}: {:.0} holds/s",
                    placement.name(),
                    result.holds_per_s
                ));
                results.push(result);
            }
        }
        let sound = results.iter().all(|r| r.checked.is_sound());
        let value = json!({"runs": results, "sound": sound});
        output.result(&value, || format_results(&results));
        if sound { Ok(()) } else { Err(NegativeResult("the final check found violations".to_owned()).into()) }
    }
}

fn format_results(results: &[RunResult]) -> String {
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

/// Latency quantiles in milliseconds, calculated from samples in µs.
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
    fn from_histogram(histogram: &hdrhistogram::Histogram<u64>) -> Self {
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

/// Creates a histogram for values in µs, up to two minutes.
fn histogram() -> anyhow::Result<hdrhistogram::Histogram<u64>> {
    Ok(hdrhistogram::Histogram::new_with_bounds(1, 120_000_000, 3)?)
}

fn us_to_ms(us: u64) -> f64 {
    ratio(us, 1_000)
}

#[expect(clippy::cast_precision_loss, reason = "only for display")]
fn ratio(a: u64, b: u64) -> f64 {
    if b == 0 { 0.0 } else { a as f64 / b as f64 }
}

/// Converts a duration to microseconds, saturating.
fn us(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

/// Formats a JSON object as `name  value` lines.
fn format_fields(value: &Value) -> String {
    let fields = value.as_object().into_iter().flatten();
    fields.map(|(name, value)| format!("{name:<32} {value}")).collect::<Vec<_>>().join("\n")
}
