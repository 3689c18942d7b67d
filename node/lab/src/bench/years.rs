//! `usher bench --years`: the same measurements on an empty cluster and after years of sales.

use std::path::Path;
use std::time::Duration;

use anyhow::Context;
use client::{NegativeResult, Output, items, table, text};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::history::{self, HistorySize, Sample};
use super::load::{self, Placement, Timing};
use super::machine::{peak_resident_bytes, resident_bytes};
use super::orders::metrics;
use super::setup::Target;
use super::{LOCAL_NODES, Latency, STOP_TIMEOUT, histogram, memory, ratio, start_cluster, us};
use crate::local::clock::LaggingClock;
use crate::local::{self, LocalCluster, LocalNode, Ports};

const CONNECTIONS: usize = 64;
pub(super) const CATCH_UP_TIMEOUT: Duration = Duration::from_mins(30);
/// Longer than the pause between the leader's rounds of archiving, and than a quiet node takes for a snapshot.
const REST_INTERVAL: Duration = Duration::from_secs(30);
/// The replies to the last requests have expired by then.
const REST_MIN: Duration = Duration::from_secs(75);
/// The provider may have millions of webhooks left, and sends a few thousand a second.
const REST_TIMEOUT: Duration = Duration::from_hours(2);
const SAVED_RUN_FILE: &str = "bench.json";

type Figures = Vec<(&'static str, f64)>;
type PathOf = fn(&Sample) -> String;

const QUERIES: [(&str, PathOf); 9] = [
    ("order", |one| format!("orders/{}", one.order)),
    ("customer", |one| format!("customers/{}", one.customer)),
    ("customer_search", |one| format!("customers?q={}", one.surname)),
    ("order_search", |one| format!("orders?sort=newest&buyer={}", one.surname)),
    ("order_search_common_name", |one| format!("orders?sort=newest&buyer=alex&cursor={}", one.order)),
    ("showtime_report", |one| format!("reports?showtime={}", one.showtime)),
    ("month_report", |one| format!("reports?from={0}-01&until={0}-28", one.month)),
    ("month_end", |one| format!("months/{}", one.month)),
    ("sales_of_a_day", |one| format!("sales?from={0}-01&until={0}-01", one.month)),
];

/// What a later run in the same folder needs to continue.
#[derive(serde::Serialize, serde::Deserialize)]
pub(super) struct SavedRun {
    pub(super) size: HistorySize,
    pub(super) ports: Vec<Ports>,
    pub(super) key: String,
    pub(super) config: String,
}

impl SavedRun {
    pub(super) fn load(folder: &Path, size: HistorySize) -> Option<Self> {
        serde_json::from_slice(&std::fs::read(folder.join(SAVED_RUN_FILE)).ok()?)
            .ok()
            .filter(|run: &Self| run.size == size)
    }

    pub(super) fn store(&self, folder: &Path) -> anyhow::Result<()> {
        local::write_private(&folder.join(SAVED_RUN_FILE), &serde_json::to_string(self)?)
    }
}

pub(super) async fn run(
    target: &mut Target,
    cluster: &mut LocalCluster,
    size: HistorySize,
    timing: Timing,
    output: Output,
) -> anyhow::Result<()> {
    history::build(target, &LaggingClock::in_folder(cluster.folder()), size, output).await?;
    output.print_line("waiting for the archive, the snapshots and late webhooks …");
    let archived = wait_until_at_rest(target).await?;
    output.print_line("timing queries …");
    let mut full = build_indexes(target).await?;
    let queries = time_queries(target, &history::samples(target, size).await?).await?;
    output.print_line("restarting and replacing a node …");
    full.extend(measure_nodes(target, cluster).await?);
    output.print_line("comparing with an empty cluster …");
    let (folder, saved) = (cluster.folder().join("empty"), SavedRun::load(cluster.folder(), size));
    // An interrupted run may have left one behind.
    drop(std::fs::remove_dir_all(&folder));
    let config = saved.context("the settings of this run are gone")?.config;
    let mut other = LocalCluster::prepare(&folder, &local::free_ports(LOCAL_NODES)?, &config)?;
    let empty = compare(target, &mut full, &mut other, timing).await;
    other.stop(STOP_TIMEOUT).await;
    let empty = empty?;
    let object = |figures: &Figures| figures.iter().copied().collect::<Value>();
    let value = json!({
        "archived_orders": archived, "settled_orders": size.settled_orders(),
        "orders": size.orders(), "showtimes": size.showtimes(), "customers": size.customers(),
        "empty": object(&empty), "with_history": object(&full),
        "queries": queries.iter().map(|(name, latency)| (*name, json!(latency))).collect::<Value>(),
    });
    output.result(&value, || {
        let row = |name: &str, one: f64, other: f64| vec![name.to_owned(), format!("{one:.2}"), format!("{other:.2}")];
        let nodes: Vec<_> = empty.iter().zip(&full).map(|(empty, full)| row(empty.0, empty.1, full.1)).collect();
        let queries: Vec<_> = queries.iter().map(|(name, took)| row(name, took.p50_ms, took.max_ms)).collect();
        let nodes = table(&["", "empty", &format!("{} orders", size.orders())], &nodes);
        let (settled, percent) = (size.settled_orders(), 100.0 * ratio(archived, size.settled_orders()));
        format!(
            "archived: {archived} of {settled} settled orders, {percent:.1} %\n\n{nodes}\n\n{}",
            table(&["query", "p50 ms", "slowest ms"], &queries)
        )
    });
    Ok(())
}

/// Years have passed in minutes, so the nodes are behind with the work that they do in quiet hours, and the provider
/// with its webhooks. Returns the number of archived orders.
async fn wait_until_at_rest(target: &Target) -> anyhow::Result<u64> {
    let (began, mut before) = (Instant::now(), Vec::new());
    loop {
        let mut progress = Vec::new();
        for node in &target.nodes {
            let page = metrics(node, &target.key).await?;
            let value = |name: &str| {
                let found = page.lines().find_map(|line| line.strip_prefix(name)?.trim().parse::<u64>().ok());
                found.with_context(|| format!("no metric {name}"))
            };
            let requests = value("usher_http_request_seconds_count{route=\"change\"}")?;
            progress.push((value("usher_archive_orders")?, value("usher_snapshot_index")?, requests));
        }
        if began.elapsed() >= REST_MIN && progress == before {
            return Ok(progress.into_iter().map(|(archived, ..)| archived).min().unwrap_or(0));
        }
        anyhow::ensure!(began.elapsed() < REST_TIMEOUT, "the nodes do not come to rest");
        before = progress;
        tokio::time::sleep(REST_INTERVAL).await;
    }
}

async fn time_queries(target: &Target, samples: &[Sample]) -> anyhow::Result<Vec<(&'static str, Latency)>> {
    let (mut rest, mut all) = (target.rest().await?, Vec::new());
    for (name, path) in QUERIES {
        let mut times = histogram()?;
        for sample in samples {
            let began = Instant::now();
            rest.get(&format!("/api/v1/{}", path(sample))).await.context(name)?;
            times.saturating_record(us(began.elapsed()));
        }
        all.push((name, Latency::from_histogram(&times)));
    }
    Ok(all)
}

fn resident_mib(pid: u32) -> f64 {
    ratio(resident_bytes(pid), 1 << 20)
}

fn largest_resident_mib(target: &Target) -> f64 {
    target.pids.iter().copied().map(resident_mib).fold(0.0, f64::max)
}

fn largest_peak_mib(target: &Target) -> f64 {
    ratio(target.pids.iter().copied().map(peak_resident_bytes).max().unwrap_or(0), 1 << 20)
}

/// The first searches make the first node build its indexes.
async fn build_indexes(target: &Target) -> anyhow::Result<Figures> {
    let (resident, mut rest, began) = (largest_resident_mib(target), target.rest().await?, Instant::now());
    rest.get("/api/v1/customers?q=nobody").await?;
    let customers_s = began.elapsed().as_secs_f64();
    // Without the index, a page ends after a few thousand orders.
    while rest.get("/api/v1/orders?sort=newest&buyer=nobody").await?.get("next_cursor").is_some_and(Value::is_string) {
        anyhow::ensure!(began.elapsed() < CATCH_UP_TIMEOUT, "the index of orders is not built");
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    let orders_s = began.elapsed().as_secs_f64() - customers_s;
    Ok(vec![("customer_index_s", customers_s), ("order_index_s", orders_s), ("resident_mib", resident)])
}

/// Returns all figures of the empty cluster, and adds those of holds to `full`.
async fn compare(
    target: &Target,
    full: &mut Figures,
    other: &mut LocalCluster,
    timing: Timing,
) -> anyhow::Result<Figures> {
    let mut other_target = start_cluster(other, None).await?;
    let mut empty = build_indexes(&other_target).await?;
    empty.extend(measure_nodes(&mut other_target, other).await?);
    let runs = load::compare([&other_target, target], CONNECTIONS, timing).await?;
    for ((figures, target), run) in [(&mut empty, &other_target), (full, target)].into_iter().zip(runs) {
        anyhow::ensure!(run.checked.is_sound(), NegativeResult("the check of the holds found violations".to_owned()));
        figures.push(("holds_per_s", run.holds_per_s));
        figures.push(("hold_p99_ms", run.hold.p99_ms));
        figures.push(("node_cpu_ms_per_1000_holds", 1_000.0 * run.node_cpu_s_per_1000_holds));
        figures.push(("orders_from_holds", ratio(run.checked.acknowledged_sales as u64, 1)));
        figures.push(("resident_mib_after_holds", largest_resident_mib(target)));
        figures.push(("peak_mib", largest_peak_mib(target)));
    }
    Ok(empty)
}

async fn measure_nodes(target: &mut Target, cluster: &mut LocalCluster) -> anyhow::Result<Figures> {
    let resident = largest_resident_mib(target);
    let mut rest = target.rest().await?;
    rest.get("/api/v1/events?limit=1").await?;
    let restart = memory::restart(cluster, rest.seen_index(), true).await?;
    let restarted = cluster.nodes.last().and_then(LocalNode::pid).map_or(0.0, resident_mib);
    let replacement = replace_last_node(target, cluster).await?;
    target.pids = cluster.nodes.iter().filter_map(LocalNode::pid).collect();
    Ok(vec![
        ("resident_mib_after_queries", resident),
        ("resident_mib_after_start", restarted),
        ("ready_s_after_kill", restart.as_secs_f64()),
        ("replacement_s", replacement.as_secs_f64()),
    ])
}

/// Returns the time from the start of an empty node until it votes and is ready, while the others keep selling.
async fn replace_last_node(target: &Target, cluster: &mut LocalCluster) -> anyhow::Result<Duration> {
    let (node, mut rest) = (cluster.nodes.last_mut().context("no node")?, target.rest().await?);
    let status = rest.get("/api/v1/cluster").await?;
    let member =
        items(&status, "nodes").iter().find(|one| text(one, "public_url").parse().ok() == Some(node.address()));
    node.kill();
    rest.delete(&format!("/api/v1/cluster/nodes/{}", text(member.context("the node is no member")?, "id"))).await?;
    std::fs::remove_dir_all(node.config.with_file_name("data"))?;
    let mut survivors = target.clone();
    survivors.nodes.pop();
    let workload = load::Workload::prepare(&survivors, Duration::from_secs(10)).await?;
    let (buyers, began) = (workload.spawn_buyers(1, Placement::Spread, 0), Instant::now());
    node.start()?;
    buyers.during(node.wait_for("/healthz", CATCH_UP_TIMEOUT)).await?;
    buyers.during(cluster.join_others(&target.key, CATCH_UP_TIMEOUT)).await?;
    buyers.during(cluster.wait_ready(CATCH_UP_TIMEOUT)).await?;
    let took = began.elapsed();
    workload.stop();
    buyers.join().await;
    anyhow::ensure!(
        workload.check().await?.is_sound(),
        NegativeResult("sales were lost during the replacement".to_owned())
    );
    Ok(took)
}
