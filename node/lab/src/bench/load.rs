//! The main workload. Each buyer loops on its own connection: it holds two adjacent seats, then buys or releases them.
//! Every request has an idempotency key and is retried under it, on another node if necessary, until it gets a
//! response. `verify` checks the results afterwards.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use client::{Connection, HeaderMap, HttpError, Method, RestClient, RestError, header_map};
use hdrhistogram::Histogram;
use serde::Serialize;
use tokio::sync::{RwLock, mpsc};
use tokio::time::Instant;

use super::machine::{CpuSample, CpuUse};
use super::random::Random;
use super::setup::{self, ROWS, SEATS, SEATS_PER_ROW, Target};
use super::verify::{self, CheckReport};
use super::{Latency, histogram, ratio, us};

/// Buyers move on to the next showtime once this many seats are sold: a quarter of them.
const SEATS_SOLD_PER_SHOWTIME: u64 = SEATS as u64 / 4;
/// A request without a response after this time is retried.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(6);
const RETRY_PAUSE: Duration = Duration::from_millis(10);
/// Enough showtimes are created for this hold rate, given that half of the holds become sales of two seats. A faster
/// run ends early.
const HOLDS_PER_S_MAX: u64 = 25_000;
/// In a comparison the clusters take turns of this length, because the speed of a shared machine drifts within seconds.
const TURN: Duration = Duration::from_millis(250);

/// Which nodes the connections go to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Placement {
    Spread,
    Leader,
    Follower,
}

impl Placement {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Spread => "all nodes",
            Self::Leader => "the leader",
            Self::Follower => "a follower",
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Timing {
    pub(super) warmup: Duration,
    pub(super) measured: Duration,
}

/// An acknowledged sale: the order's id, the showtime's index in the list, and its seats.
#[derive(Debug, Clone)]
pub(super) struct Sale {
    pub(super) order: String,
    pub(super) showtime: usize,
    pub(super) seats: Vec<u32>,
}

/// State shared by the buyers, which all run in one thread.
pub(super) struct Workload {
    target: Target,
    pub(super) showtimes: Vec<String>,
    sold: Cell<u64>,
    measuring: Cell<bool>,
    stopping: Cell<bool>,
    /// Buyers hold the read lock during a round, so the write lock pauses them between rounds.
    pause: RwLock<()>,
    /// Incremented at each kill of the leader. A hold that is sent and acknowledged within one generation is reported
    /// on `ack_sender`.
    pub(super) generation: Cell<u64>,
    pub(super) ack_sender: RefCell<Option<mpsc::UnboundedSender<Instant>>>,
    owners: RefCell<Vec<bool>>,
    tally: RefCell<Tally>,
}

/// The latencies, errors and sales that the buyers have recorded.
pub(super) struct Tally {
    hold: Histogram<u64>,
    order: Histogram<u64>,
    release: Histogram<u64>,
    refused: u64,
    retries: u64,
    first_error: Option<String>,
    overlaps: u64,
    lost_holds: u64,
    pub(super) sales: Vec<Sale>,
}

#[derive(Debug, Serialize)]
pub(super) struct RunResult {
    pub(super) connections: usize,
    pub(super) placement: &'static str,
    seconds: f64,
    pub(super) holds_per_s: f64,
    pub(super) refused_per_s: f64,
    pub(super) requests_per_s: f64,
    pub(super) hold: Latency,
    pub(super) order: Latency,
    pub(super) release: Latency,
    pub(super) node_cpu_s_per_1000_holds: f64,
    pub(super) client_cpu_s_per_1000_holds: f64,
    pub(super) other_cores: f64,
    pub(super) repeats: u64,
    first_error: Option<String>,
    lost_holds: u64,
    ended_early: bool,
    pub(super) checked: CheckReport,
}

impl Workload {
    /// Creates enough showtimes for a run of this length.
    pub(super) async fn prepare(target: &Target, length: Duration) -> anyhow::Result<Rc<Self>> {
        let mut rest: RestClient = target.rest().await?;
        let showtimes = (length.as_secs().max(1) * HOLDS_PER_S_MAX / SEATS_SOLD_PER_SHOWTIME + 2) as usize;
        let plan = setup::plan().to_string();
        let showtimes = setup::create_showtimes(&mut rest, plan.as_bytes(), &["All"], showtimes).await?;
        Ok(Rc::new(Self {
            target: target.clone(),
            sold: Cell::new(0),
            measuring: Cell::new(false),
            stopping: Cell::new(false),
            pause: RwLock::new(()),
            generation: Cell::new(0),
            ack_sender: RefCell::new(None),
            owners: RefCell::new(vec![false; showtimes.len() * SEATS as usize]),
            tally: RefCell::new(Tally {
                hold: histogram()?,
                order: histogram()?,
                release: histogram()?,
                refused: 0,
                retries: 0,
                first_error: None,
                overlaps: 0,
                lost_holds: 0,
                sales: Vec::new(),
            }),
            showtimes,
        }))
    }

    /// Spawns the buyers. They run until `stop` is called.
    pub(super) fn spawn_buyers(self: &Rc<Self>, connections: usize, placement: Placement, leader: usize) -> Buyers {
        let local = tokio::task::LocalSet::new();
        let nodes = self.target.nodes.len();
        for i in 0..connections {
            let node_index = match placement {
                Placement::Spread => i % nodes,
                Placement::Leader => leader,
                Placement::Follower => (leader + 1) % nodes,
            };
            let buyer = Buyer::new(Rc::clone(self), i, node_index);
            local.spawn_local(buyer.shop());
        }
        Buyers { tasks: local, connections, placement }
    }

    pub(super) fn stop(&self) {
        self.stopping.set(true);
    }

    /// The numbers of retried requests, and of holds that were lost although they were acknowledged.
    pub(super) fn error_counts(&self) -> (u64, u64) {
        let tally = self.tally.borrow();
        (tally.retries, tally.lost_holds)
    }

    /// Compares everything that was acknowledged with the cluster's state.
    pub(super) async fn check(&self) -> anyhow::Result<CheckReport> {
        let (sales, overlaps) = {
            let tally = self.tally.borrow();
            (tally.sales.clone(), tally.overlaps)
        };
        let mut rest = self.target.rest().await?;
        verify::check(&mut rest, &self.showtimes, &sales, overlaps).await
    }
}

pub(super) struct Buyers {
    tasks: tokio::task::LocalSet,
    connections: usize,
    placement: Placement,
}

impl Buyers {
    /// Runs `work` while driving the buyers.
    pub(super) async fn during<T>(&self, work: impl Future<Output = T>) -> T {
        self.tasks.run_until(work).await
    }

    /// Waits until all buyers have stopped.
    pub(super) async fn join(self) {
        self.tasks.await;
    }
}

/// Runs the workload once.
pub(super) async fn run(
    target: &Target,
    connections: usize,
    placement: Placement,
    timing: Timing,
) -> anyhow::Result<RunResult> {
    let leader = target.leader().await?;
    let workload = Workload::prepare(target, timing.warmup + timing.measured).await?;
    let buyers = workload.spawn_buyers(connections, placement, leader);
    let (seconds, used) = buyers
        .during(async {
            tokio::time::sleep(timing.warmup).await;
            let (before, start) = (CpuSample::take(&target.pids), Instant::now());
            workload.measuring.set(true);
            while start.elapsed() < timing.measured && !workload.stopping.get() {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            workload.measuring.set(false);
            let seconds = start.elapsed().as_secs_f64();
            (seconds, before.until(CpuSample::take(&target.pids)))
        })
        .await;
    finish(&workload, buyers, seconds, used).await
}

/// Runs the workload on two clusters in turns, each for the whole `timing`. A cluster's CPU includes what it uses
/// during the other's turns, so that work in the background counts.
pub(super) async fn compare(
    targets: [&Target; 2],
    connections: usize,
    timing: Timing,
) -> anyhow::Result<[RunResult; 2]> {
    let length = timing.warmup + timing.measured;
    let workloads = [Workload::prepare(targets[0], length).await?, Workload::prepare(targets[1], length).await?];
    let buyers = workloads.each_ref().map(|workload| workload.spawn_buyers(connections, Placement::Spread, 0));
    let take_turns = async |length: Duration| {
        let mut took = [Duration::ZERO; 2];
        for _ in 0..length.as_millis() / TURN.as_millis() {
            for ((workload, buyers), took) in workloads.iter().zip(&buyers).zip(&mut took) {
                let began = Instant::now();
                buyers.during(tokio::time::sleep(TURN)).await;
                // The buyers stay between two rounds until they are driven again.
                drop(buyers.during(workload.pause.write()).await);
                *took += began.elapsed();
            }
        }
        took.map(|took| took.as_secs_f64())
    };
    let set_measuring = |is_on| workloads.iter().for_each(|workload| workload.measuring.set(is_on));
    let sample = || targets.map(|target| CpuSample::take(&target.pids));
    take_turns(timing.warmup).await;
    set_measuring(true);
    let (before, seconds, after) = (sample(), take_turns(timing.measured).await, sample());
    set_measuring(false);
    let [first, second] = buyers;
    Ok([
        finish(&workloads[0], first, seconds[0], before[0].until(after[0])).await?,
        finish(&workloads[1], second, seconds[1], before[1].until(after[1])).await?,
    ])
}

/// Stops the buyers, and checks what they were told.
async fn finish(workload: &Workload, buyers: Buyers, seconds: f64, used: CpuUse) -> anyhow::Result<RunResult> {
    let Buyers { connections, placement, .. } = buyers;
    let ended_early = workload.stopping.get();
    workload.stop();
    buyers.join().await;
    let checked = workload.check().await?;
    let tally = workload.tally.borrow();
    let holds = tally.hold.len();
    let requests = holds + tally.refused + tally.order.len() + tally.release.len();
    let per_s = |n: u64| ratio(n, 1) / seconds;
    let per_1000 = |cpu_s: f64| if holds == 0 { 0.0 } else { cpu_s * 1_000.0 / ratio(holds, 1) };
    Ok(RunResult {
        connections,
        placement: placement.name(),
        seconds,
        holds_per_s: per_s(holds),
        refused_per_s: per_s(tally.refused),
        requests_per_s: per_s(requests),
        hold: Latency::from_histogram(&tally.hold),
        order: Latency::from_histogram(&tally.order),
        release: Latency::from_histogram(&tally.release),
        node_cpu_s_per_1000_holds: per_1000(used.nodes),
        client_cpu_s_per_1000_holds: per_1000(used.client),
        other_cores: used.other / seconds,
        repeats: tally.retries,
        first_error: tally.first_error.clone(),
        lost_holds: tally.lost_holds,
        ended_early,
        checked,
    })
}

pub(super) struct Buyer {
    workload: Rc<Workload>,
    /// One connection for each node. Usually only the one in use is open.
    connections: Vec<Connection>,
    node_index: usize,
    random: Random,
    key: String,
    sequence: u64,
    authorization: String,
}

/// A response with its latency.
pub(super) struct TimedResponse {
    pub(super) status: u16,
    pub(super) body: Vec<u8>,
    took: Duration,
}

/// Two neighbouring seats of the showtime that is on sale.
pub(super) struct Choice {
    showtime: usize,
    id: String,
    seat: u32,
}

impl Choice {
    fn path(&self) -> String {
        format!("/api/v1/showtimes/{}/holds", self.id)
    }

    fn body(&self) -> String {
        format!(r#"{{"places":["{}","{}"]}}"#, setup::place_id(self.seat), setup::place_id(self.seat + 1))
    }

    fn places(&self) -> [usize; 2] {
        let first = self.showtime * SEATS as usize + self.seat as usize;
        [first, first + 1]
    }
}

impl Buyer {
    /// `node_index` is the node that the buyer tries first.
    pub(super) fn new(workload: Rc<Workload>, number: usize, node_index: usize) -> Self {
        let connections = workload.target.nodes.iter().cloned().map(Connection::new).collect();
        let authorization = format!("Bearer {}", workload.target.key);
        let random = Random::new(number as u64 + 1);
        Self {
            workload,
            connections,
            node_index,
            random,
            key: client::new_idempotency_key(),
            sequence: 0,
            authorization,
        }
    }

    async fn shop(mut self) {
        let workload = Rc::clone(&self.workload);
        while !workload.stopping.get() {
            let _unpaused = workload.pause.read().await;
            self.round().await;
        }
    }

    /// Picks random seats to try next, or `None` once all showtimes are used up.
    pub(super) fn choose(&mut self) -> Option<Choice> {
        let showtime = (self.workload.sold.get() / SEATS_SOLD_PER_SHOWTIME) as usize;
        let id = self.workload.showtimes.get(showtime).cloned()?;
        let seat = self.random.below(ROWS) * SEATS_PER_ROW + self.random.below(SEATS_PER_ROW - 1);
        Some(Choice { showtime, id, seat })
    }

    /// Builds a header map from `headers`, and adds a new idempotency key.
    fn next_headers(&mut self, headers: &[(&str, &str)]) -> Result<HeaderMap, HttpError> {
        self.sequence += 1;
        let key = format!("{}-{}", self.key, self.sequence);
        Ok(header_map(headers.iter().copied().chain([("idempotency-key", key.as_str())]))?)
    }

    /// Requests a hold once, without retries. Returns `Err` only if there was no response.
    pub(super) async fn try_hold(&mut self, choice: &Choice) -> Result<TimedResponse, RestError> {
        let headers = self.next_headers(&[])?;
        let Some(connection) = self.connections.get_mut(self.node_index) else {
            unreachable!("`at` is a node's place")
        };
        let start = Instant::now();
        let (path, body) = (choice.path(), choice.body());
        match connection.call(Method::POST, &path, &headers, body.as_bytes(), RESPONSE_TIMEOUT).await {
            Ok(r) => Ok(TimedResponse { status: r.status, body: r.body.to_vec(), took: start.elapsed() }),
            Err(error) => Err(RestError::from(error)),
        }
    }

    async fn round(&mut self) {
        let Some(choice) = self.choose() else { return self.workload.stop() };
        let generation = self.workload.generation.get();
        let response = self.send_with_retries(Method::POST, &choice.path(), &[], choice.body().as_bytes()).await;
        let measuring = self.workload.measuring.get();
        if response.status != 201 {
            let mut tally = self.workload.tally.borrow_mut();
            if response.status != 409 && tally.first_error.is_none() {
                tally.first_error =
                    Some(format!("hold: {} {}", response.status, String::from_utf8_lossy(&response.body)));
            }
            tally.refused += u64::from(measuring);
            return;
        }
        if generation == self.workload.generation.get()
            && let Some(ack_sender) = self.workload.ack_sender.borrow().as_ref()
        {
            // Ignore a dropped receiver, which means that no kill is being timed.
            let _ = ack_sender.send(Instant::now());
        }
        self.finish(&choice, &response).await;
    }

    /// Buys or releases a hold, with equal probability.
    pub(super) async fn finish(&mut self, choice: &Choice, response: &TimedResponse) {
        let places = choice.places();
        self.record_hold(places, self.workload.measuring.get(), response.took);
        let (hold, token) = (quoted(&response.body, b"\"hld_"), quoted(&response.body, b"\"uht_"));
        if self.random.below(2) == 0 {
            self.buy(&hold, choice.showtime, choice.seat, places).await;
        } else {
            self.release(&hold, &token, places).await;
        }
    }

    fn record_hold(&self, places: [usize; 2], measuring: bool, took: Duration) {
        let (mut owners, mut tally) = (self.workload.owners.borrow_mut(), self.workload.tally.borrow_mut());
        if measuring {
            tally.hold.saturating_record(us(took));
        }
        for owned in
            places.into_iter().filter_map(|p| owners.get_mut(p).map(|o| std::mem::replace(o, true))).collect::<Vec<_>>()
        {
            tally.overlaps += u64::from(owned);
        }
    }

    fn clear_ownership(&self, places: [usize; 2]) {
        let mut owners = self.workload.owners.borrow_mut();
        for place in places {
            if let Some(owned) = owners.get_mut(place) {
                *owned = false;
            }
        }
    }

    async fn buy(&mut self, hold: &str, showtime: usize, seat: u32, places: [usize; 2]) {
        let body = format!(
            r#"{{"holds":["{hold}"],"buyer":{{"name":"Bench","email":"bench@example.com"}},"payment":{{"method":"box_office","kind":"cash"}}}}"#
        );
        let authorization = self.authorization.clone();
        let response = self
            .send_with_retries(Method::POST, "/api/v1/orders", &[("authorization", &authorization)], body.as_bytes())
            .await;
        let measuring = self.workload.measuring.get();
        if response.status == 201 {
            self.workload.sold.set(self.workload.sold.get() + 2);
            let mut tally = self.workload.tally.borrow_mut();
            tally.sales.push(Sale { order: quoted(&response.body, b"\"ord_"), showtime, seats: vec![seat, seat + 1] });
            if measuring {
                tally.order.saturating_record(us(response.took));
            }
        } else {
            self.record_lost_hold("order", &response, places);
        }
    }

    async fn release(&mut self, hold: &str, token: &str, places: [usize; 2]) {
        // Clear ownership first: another buyer may get the seats before this response arrives.
        self.clear_ownership(places);
        let response = self
            .send_with_retries(Method::DELETE, &format!("/api/v1/holds/{hold}"), &[("x-hold-token", token)], b"")
            .await;
        if !(200..300).contains(&response.status) {
            self.record_lost_hold("release", &response, places);
        } else if self.workload.measuring.get() {
            self.workload.tally.borrow_mut().release.saturating_record(us(response.took));
        }
    }

    fn record_lost_hold(&self, what: &str, response: &TimedResponse, places: [usize; 2]) {
        self.clear_ownership(places);
        let mut tally = self.workload.tally.borrow_mut();
        tally.lost_holds += 1;
        let error_text = format!("{what}: {} {}", response.status, String::from_utf8_lossy(&response.body));
        tally.first_error.get_or_insert(error_text);
    }

    /// Retries a request under one idempotency key until it gets a final response. The latency covers all attempts.
    async fn send_with_retries(
        &mut self,
        method: Method,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> TimedResponse {
        let headers = match self.next_headers(headers) {
            Ok(headers) => headers,
            // Status 0 stands for a request that was not sent. Callers count it as a failure.
            Err(error) => {
                return TimedResponse { status: 0, body: error.to_string().into_bytes(), took: Duration::ZERO };
            }
        };
        let start = Instant::now();
        loop {
            let Some(connection) = self.connections.get_mut(self.node_index) else {
                unreachable!("`at` is a node's place")
            };
            let error_text = match connection.call(method.clone(), path, &headers, body, RESPONSE_TIMEOUT).await {
                Ok(r) if !matches!(r.status, 429 | 503 | 504) => {
                    return TimedResponse { status: r.status, body: r.body.to_vec(), took: start.elapsed() };
                }
                Ok(r) => format!("{} {}", r.status, String::from_utf8_lossy(r.body)),
                Err(error) => RestError::from(error).to_string(),
            };
            {
                let mut tally = self.workload.tally.borrow_mut();
                tally.retries += 1;
                tally.first_error.get_or_insert(error_text);
            }
            self.node_index = (self.node_index + 1) % self.connections.len();
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }
}

/// Finds the JSON string that starts with `begin` (which includes the opening quote), without parsing the rest.
fn quoted(body: &[u8], begin: &[u8]) -> String {
    let from = body.windows(begin.len()).position(|w| w == begin).map(|at| at + 1);
    let rest = from.and_then(|at| body.get(at..)).unwrap_or_default();
    let end = rest.iter().position(|c| *c == b'"').unwrap_or(0);
    String::from_utf8_lossy(rest.get(..end).unwrap_or_default()).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_found_without_parsing() {
        let body = br#"{"places":[{"id":"r1s1"}],"id":"hld_7","token":"uht_x_y"}"#;
        assert_eq!((quoted(body, b"\"hld_"), quoted(body, b"\"uht_")), ("hld_7".into(), "uht_x_y".into()));
        assert_eq!(quoted(b"{}", b"\"hld_"), "");
    }
}
