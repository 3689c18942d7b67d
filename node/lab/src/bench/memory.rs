//! Measures a node's memory and its start-up time from disk with a full season: 100 showtimes on the arena plan, about
//! two million seats. Memory is measured from outside, as the kernel sees it.

use std::time::Duration;

use anyhow::Context;
use client::{Output, RestClient, text};
use serde_json::json;
use tokio::time::Instant;

use super::machine::resident_bytes;
use super::setup::{self, Target};
use super::{format_fields, us, us_to_ms};
use crate::local::LocalCluster;

const SHOWTIMES: usize = 100;
const ARENA: &[u8] = include_bytes!("../../../../deploy/plans/arena.json");
const CATEGORIES: [&str; 4] = ["Lower tier", "Upper tier", "Side", "Standing"];
const TIMEOUT: Duration = Duration::from_mins(10);
/// Long enough for the nodes to write their on-disk cache of the state.
const FLUSH_WAIT: Duration = Duration::from_secs(20);

/// Fills the cluster, measures memory, and restarts a node twice: after a kill and after a clean shutdown.
pub(super) async fn run(target: &Target, cluster: &mut LocalCluster, output: Output) -> anyhow::Result<()> {
    let empty: Vec<u64> = target.pids.iter().map(|pid| resident_bytes(*pid)).collect();
    let mut rest = target.rest().await?;
    let start = Instant::now();
    let showtimes = setup::create_showtimes(&mut rest, ARENA, &CATEGORIES, SHOWTIMES).await?;
    let filled = start.elapsed();
    let first = showtimes.first().context("no showtime")?;
    let availability = rest.get(&format!("/api/v1/showtimes/{first}/availability")).await?;
    let free = availability.get("places").map_or_default(|p| text(p, "free"));
    output.print_line("waiting until the state is on disk …");
    tokio::time::sleep(FLUSH_WAIT).await;
    let full: Vec<u64> = target.pids.iter().map(|pid| resident_bytes(*pid)).collect();
    let index = rest.seen_index();
    let after_kill = restart(cluster, index, true).await?;
    let after_stop = restart(cluster, index, false).await?;
    let last = cluster.nodes.last().and_then(crate::local::LocalNode::pid).unwrap_or(0);
    let mib = |bytes: u64| bytes >> 20;
    let value = json!({
        "showtimes": SHOWTIMES,
        "places_of_each": free,
        "filling_s": us_to_ms(us(filled)) / 1_000.0,
        "resident_mib_empty": empty.iter().map(|b| mib(*b)).collect::<Vec<_>>(),
        "resident_mib_full": full.iter().map(|b| mib(*b)).collect::<Vec<_>>(),
        "resident_mib_after_start": mib(resident_bytes(last)),
        "start_ms_after_kill": us_to_ms(us(after_kill)),
        "start_ms_after_stop": us_to_ms(us(after_stop)),
    });
    output.result(&value, || format_fields(&value));
    Ok(())
}

/// Restarts the last node. Returns the time from its start until it is ready and has applied `index`.
pub(super) async fn restart(cluster: &mut LocalCluster, index: u64, kill: bool) -> anyhow::Result<Duration> {
    let node = cluster.nodes.last_mut().context("no node")?;
    if kill {
        node.kill();
    } else {
        node.terminate();
        let deadline = Instant::now() + TIMEOUT;
        while !node.has_exited() && Instant::now() < deadline {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        node.kill();
    }
    let start = Instant::now();
    node.start()?;
    node.wait_for("/readyz", TIMEOUT).await?;
    let header = index.to_string();
    let mut rest = RestClient::new(node.address(), None).with_header("x-min-log-index", &header);
    rest.get("/api/v1/events?limit=1").await?;
    Ok(start.elapsed())
}
