//! `usher bench --years`: the same measurements on an empty cluster and after years of sales.

use std::time::Duration;

use anyhow::Context;
use client::{NegativeResult, Output, items, table, text};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::history::{self, HistorySize, Sample};
use super::load::{self, Placement, Timing};
use super::machine::resident_bytes;
use super::orders::metrics;
use super::setup::Target;
use super::{Latency, histogram, memory, ratio, us};
use crate::local::clock::LaggingClock;
use crate::local::{LocalCluster, LocalNode};

const CONNECTIONS: usize = 64;
const CATCH_UP_TIMEOUT: Duration = Duration::from_mins(30);
/// Longer than the pause between the leader's rounds of archiving.
const REST_INTERVAL: Duration = Duration::from_secs(8);
/// The replies to the last requests have expired by then.
const REST_MIN: Duration = Duration::from_secs(75);
const COPY_LAG_MAX: u64 = 20;
const SAMPLES_MAX: usize = 30;

type Figures = Vec<(&'static str, f64)>;
type PathOf = fn(&Sample) -> String;

const QUERIES: [(&str, PathOf); 7] = [
    ("order", |one| format!("orders/{}", one.order)),
    ("customer", |one| format!("customers/{}", one.customer)),
    ("customer_search", |one| format!("customers?q={}", one.surname)),
    ("showtime_report", |one| format!("reports?showtime={}", one.showtime)),
    ("month_report", |one| format!("reports?from={0}-01&until={0}-28", one.month)),
    ("month_end", |one| format!("months/{}", one.month)),
    ("sales_of_a_day", |one| format!("sales?from={0}-01&until={0}-01", one.month)),
];

pub(super) async fn run(
    target: &mut Target,
    cluster: &mut LocalCluster,
    size: HistorySize,
    timing: Timing,
    output: Output,
) -> anyhow::Result<()> {
    output.print_line("measuring the empty cluster …");
    let empty = measure(target, cluster, timing).await?;
    let samples = history::build(target, &LaggingClock::in_folder(cluster.folder()), size, output).await?;
    output.print_line("waiting for the archive and the copies of the state …");
    let archived = wait_until_at_rest(target).await?;
    output.print_line("measuring with the history …");
    let queries = time_queries(target, &samples).await?;
    let full = measure(target, cluster, timing).await?;
    let object = |figures: &Figures| figures.iter().copied().collect::<Value>();
    let value = json!({
        "archived_orders": archived,
        "orders": size.orders(), "showtimes": size.showtimes(), "customers": size.customers(),
        "empty": object(&empty), "with_history": object(&full),
        "queries": queries.iter().map(|(name, latency)| (*name, json!(latency))).collect::<Value>(),
    });
    output.result(&value, || {
        let row = |name: &str, one: f64, other: f64| vec![name.to_owned(), format!("{one:.2}"), format!("{other:.2}")];
        let nodes: Vec<_> = empty.iter().zip(&full).map(|(empty, full)| row(empty.0, empty.1, full.1)).collect();
        let queries: Vec<_> = queries.iter().map(|(name, took)| row(name, took.p50_ms, took.max_ms)).collect();
        let nodes = table(&["", "empty", &format!("{} orders, {archived} archived", size.orders())], &nodes);
        format!("{nodes}\n\n{}", table(&["query", "p50 ms", "slowest ms"], &queries))
    });
    Ok(())
}

/// Years have passed in minutes, so the nodes are behind with the work that they do in quiet hours. Returns the number
/// of archived orders.
async fn wait_until_at_rest(target: &Target) -> anyhow::Result<u64> {
    let (began, mut before) = (Instant::now(), Vec::new());
    loop {
        let (mut archived, mut is_busy) = (Vec::new(), began.elapsed() < REST_MIN);
        for node in &target.nodes {
            let page = metrics(node).await?;
            let value = |name: &str| {
                let found = page.lines().find_map(|line| line.strip_prefix(name)?.trim().parse::<u64>().ok());
                found.with_context(|| format!("no metric {name}"))
            };
            archived.push(value("usher_archive_orders")?);
            is_busy |= value("usher_copied_index")? + COPY_LAG_MAX < value("usher_log_applied_index")?;
        }
        if !is_busy && archived == before {
            return Ok(archived.into_iter().min().unwrap_or(0));
        }
        anyhow::ensure!(began.elapsed() < CATCH_UP_TIMEOUT, "the nodes do not come to rest");
        before = archived;
        tokio::time::sleep(REST_INTERVAL).await;
    }
}

async fn time_queries(target: &Target, samples: &[Sample]) -> anyhow::Result<Vec<(&'static str, Latency)>> {
    let (mut rest, mut all) = (target.rest().await?, Vec::new());
    for (name, path) in QUERIES {
        let mut times = histogram()?;
        for sample in samples.iter().step_by(samples.len().div_ceil(SAMPLES_MAX)) {
            let began = Instant::now();
            rest.get(&format!("/api/v1/{}", path(sample))).await.context(name)?;
            times.saturating_record(us(began.elapsed()));
        }
        all.push((name, Latency::from_histogram(&times)));
    }
    Ok(all)
}

async fn measure(target: &mut Target, cluster: &mut LocalCluster, timing: Timing) -> anyhow::Result<Figures> {
    let mib = |pid: &u32| ratio(resident_bytes(*pid), 1 << 20);
    let resident = target.pids.iter().map(mib).fold(0.0, f64::max);
    let mut rest = target.rest().await?;
    rest.get("/api/v1/events?limit=1").await?;
    let restart = memory::restart(cluster, rest.seen_index(), true).await?;
    let restarted = cluster.nodes.last().and_then(LocalNode::pid).as_ref().map_or(0.0, mib);
    let replacement = replace_last_node(target, cluster).await?;
    target.pids = cluster.nodes.iter().filter_map(LocalNode::pid).collect();
    let holds = load::run(target, CONNECTIONS, Placement::Spread, timing).await?;
    anyhow::ensure!(holds.checked.is_sound(), NegativeResult("the check of the holds found violations".to_owned()));
    Ok(vec![
        ("resident_mib", resident),
        ("resident_mib_after_start", restarted),
        ("ready_s_after_kill", restart.as_secs_f64()),
        ("replacement_s", replacement.as_secs_f64()),
        ("holds_per_s", holds.holds_per_s),
        ("hold_p99_ms", holds.hold.p99_ms),
        ("node_cpu_s_per_1000_holds", holds.node_cpu_s_per_1000_holds),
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
