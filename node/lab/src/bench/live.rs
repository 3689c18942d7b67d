//! Measures the time from a commit to a live socket, with many sockets on one node watching a showtime that changes
//! constantly.
//!
//! The commit time is not visible from outside, so latency is reported both from the buyer's request and from the
//! buyer's response; the true value lies between.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

use anyhow::{Context, bail};
use client::{Address, Connection, Method, NegativeResult, Output, header_map, new_idempotency_key};
use serde_json::json;
use tokio::time::Instant;

use super::live_socket::{Frame, LiveSocket};
use super::machine::CpuSample;
use super::setup::{self, SEATS_PER_ROW, Target};
use super::{Latency, format_fields, histogram, us};

/// Seats that one request changes.
const SEATS_PER_CHANGE: u64 = 2;
/// How many sockets are opened at a time.
const OPEN_BATCH_SIZE: usize = 50;
const TIMEOUT: Duration = Duration::from_mins(1);
const WARMUP: Duration = Duration::from_secs(3);
/// The benchmark fails if the 99th percentile of the time from response to socket exceeds this.
const GOAL_MS: f64 = 250.0;

/// State shared by the sockets and the buyers, which all run in one thread.
#[derive(Default)]
struct Observations {
    subscribed: Cell<usize>,
    frames: Cell<u64>,
    resyncs: Cell<u64>,
    lost: Cell<u64>,
    measuring: Cell<bool>,
    /// The request and response times of each change, by log index. One log entry can hold several changes.
    changes: RefCell<BTreeMap<u64, Vec<(Instant, Instant)>>>,
    /// For every frame on every socket: the log indexes in its `from` and `to` fields, and its arrival time.
    arrivals: RefCell<Vec<(u64, u64, Instant)>>,
}

/// Opens the sockets, makes the changes, and matches frames to changes.
pub(super) async fn run(
    target: &Target,
    sockets: usize,
    changes_per_s: u64,
    seconds: u64,
    output: Output,
) -> anyhow::Result<()> {
    let mut rest = target.rest().await?;
    let plan = setup::plan().to_string();
    let showtime =
        setup::create_showtimes(&mut rest, plan.as_bytes(), &["All"], 1).await?.pop().context("no showtime")?;
    let node = target.nodes.get(target.leader().await?).context("no node")?.clone();
    let observations = Rc::new(Observations::default());
    let local = tokio::task::LocalSet::new();
    let used = local
        .run_until(async {
            open_all(&observations, &node, &showtime, sockets).await?;
            output.print_line(format!("{sockets} connections watch {showtime} on {node}"));
            let generator =
                ChangeGenerator { target: target.clone(), showtime: showtime.clone(), per_s: changes_per_s };
            for buyer in 0..generator.buyers() {
                tokio::task::spawn_local(generator.clone().run_buyer(Rc::clone(&observations), buyer));
            }
            tokio::time::sleep(WARMUP).await;
            let before = CpuSample::take(&target.pids);
            observations.measuring.set(true);
            tokio::time::sleep(Duration::from_secs(seconds)).await;
            observations.measuring.set(false);
            let used = before.until(CpuSample::take(&target.pids));
            // Wait for the last frames to arrive.
            tokio::time::sleep(Duration::from_secs(1)).await;
            anyhow::Ok(used)
        })
        .await?;
    let (from_response, from_request, changes) = match_latencies(&observations)?;
    #[expect(clippy::cast_precision_loss, reason = "only for display")]
    let per_s = |n: u64| n as f64 / seconds as f64;
    let value = json!({
        "sockets": sockets,
        "changes_per_s": per_s(changes * SEATS_PER_CHANGE),
        "frames_per_s": per_s(observations.frames.get()),
        "from_answer_to_socket": from_response,
        "from_request_to_socket": from_request,
        "resyncs": observations.resyncs.get(),
        "lost_sockets": observations.lost.get(),
        "node_cpu_cores": used.nodes / per_s(seconds * seconds),
        "client_cpu_cores": used.client / per_s(seconds * seconds),
    });
    output.result(&value, || format_fields(&value));
    if from_response.p99_ms > GOAL_MS || observations.lost.get() > 0 {
        return Err(NegativeResult("slower than the goal of 250 ms, or connections were lost".to_owned()).into());
    }
    Ok(())
}

async fn open_all(
    observations: &Rc<Observations>,
    node: &Address,
    showtime: &str,
    sockets: usize,
) -> anyhow::Result<()> {
    let until = Instant::now() + TIMEOUT;
    for first in (0..sockets).step_by(OPEN_BATCH_SIZE) {
        for _ in first..sockets.min(first + OPEN_BATCH_SIZE) {
            let (observations, node, showtime) = (Rc::clone(observations), node.clone(), showtime.to_owned());
            tokio::task::spawn_local(async move {
                if run_viewer(&observations, &node, &showtime).await.is_err() {
                    observations.lost.set(observations.lost.get() + 1);
                }
            });
        }
        while observations.subscribed.get() < sockets.min(first + OPEN_BATCH_SIZE) {
            if Instant::now() > until || observations.lost.get() > 0 {
                bail!("only {} of {sockets} connections could be opened", observations.subscribed.get());
            }
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    }
    Ok(())
}

/// Runs one viewer: subscribes and records when frames arrive.
async fn run_viewer(observations: &Observations, node: &Address, showtime: &str) -> anyhow::Result<()> {
    let mut socket = LiveSocket::subscribe(node, showtime).await?;
    loop {
        match socket.next().await? {
            Frame::Subscribed => observations.subscribed.set(observations.subscribed.get() + 1),
            Frame::Resync => observations.resyncs.set(observations.resyncs.get() + 1),
            Frame::Changes { from, to } => {
                observations.frames.set(observations.frames.get() + u64::from(observations.measuring.get()));
                observations.arrivals.borrow_mut().push((from, to, Instant::now()));
            }
        }
    }
}

/// Generates seat changes at a given rate.
#[derive(Clone)]
struct ChangeGenerator {
    target: Target,
    showtime: String,
    per_s: u64,
}

impl ChangeGenerator {
    /// Requests per second of each buyer. Each request changes two seats.
    const REQUESTS_PER_BUYER_PER_S: u64 = 25;

    fn buyers(&self) -> u64 {
        (self.per_s / SEATS_PER_CHANGE).div_ceil(Self::REQUESTS_PER_BUYER_PER_S).max(1)
    }

    /// Runs one buyer, which alternately holds and releases two seats in its own row at a steady rate.
    async fn run_buyer(self, observations: Rc<Observations>, buyer: u64) {
        let nodes = self.target.nodes.len() as u64;
        let Some(node) = self.target.nodes.get((buyer % nodes) as usize).cloned() else { return };
        let mut connection = Connection::new(node);
        let seat = buyer as u32 * SEATS_PER_ROW;
        // Stagger the buyers across the interval, so that they do not all act at once.
        let beat = Duration::from_millis(1_000 / Self::REQUESTS_PER_BUYER_PER_S);
        let first = Instant::now() + beat * buyer as u32 / self.buyers() as u32;
        let mut beat = tokio::time::interval_at(first, beat);
        beat.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        let mut held: Option<(String, String)> = None;
        let holds = format!("/api/v1/showtimes/{}/holds", self.showtime);
        let body = format!(r#"{{"places":["{}","{}"]}}"#, setup::place_id(seat), setup::place_id(seat + 1));
        loop {
            beat.tick().await;
            let key = new_idempotency_key();
            let token = held.as_ref().map(|(_, token)| ("x-hold-token", token.as_str()));
            let headers = header_map([("idempotency-key", key.as_str())].into_iter().chain(token));
            let Ok(headers) = headers else { continue };
            let sent_at = Instant::now();
            let response = match &held {
                None => connection.call(Method::POST, &holds, &headers, body.as_bytes(), TIMEOUT).await,
                Some((id, _)) => {
                    connection.call(Method::DELETE, &format!("/api/v1/holds/{id}"), &headers, b"", TIMEOUT).await
                }
            };
            let Ok(response) = response else { continue };
            if !(200..300).contains(&response.status) {
                continue;
            }
            let index = response.header("x-log-index").and_then(|i| i.parse().ok()).unwrap_or(0);
            if observations.measuring.get() {
                observations.changes.borrow_mut().entry(index).or_default().push((sent_at, Instant::now()));
            }
            held = match held {
                None => serde_json::from_slice::<serde_json::Value>(response.body)
                    .ok()
                    .map(|v| (client::text(&v, "id"), client::text(&v, "token"))),
                Some(_) => None,
            };
        }
    }
}

/// Matches each frame to the changes that it delivered. Returns the latencies from the response and from the request,
/// and the number of changes.
fn match_latencies(observations: &Observations) -> anyhow::Result<(Latency, Latency, u64)> {
    let (mut from_response, mut from_request) = (histogram()?, histogram()?);
    let changes = observations.changes.borrow();
    for (from, to, at) in observations.arrivals.borrow().iter() {
        for (sent_at, responded_at) in changes.range(from + 1..=*to).flat_map(|(_, times)| times) {
            from_response.saturating_record(us(at.saturating_duration_since(*responded_at)).max(1));
            from_request.saturating_record(us(at.saturating_duration_since(*sent_at)).max(1));
        }
    }
    if from_response.is_empty() {
        bail!("no change reached any connection");
    }
    let made = changes.values().map(Vec::len).sum::<usize>() as u64;
    Ok((Latency::from_histogram(&from_response), Latency::from_histogram(&from_request), made))
}
