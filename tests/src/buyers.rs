//! A load generator: buyers hold places, then sell, extend, release or keep them, and read the results. Each write has
//! its own idempotency key, is retried on any node until it gets a response, and is recorded in the history. The load
//! is closed-loop because it looks for wrong responses and does not measure speed.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use seeded::Rng;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::fixture::{SalesFixture, hold, hold_area, release, sell, text};
use crate::harness::{Cluster, WAIT_TIMEOUT, unique_key};
use crate::history::{
    Consistency, Direction, History, HoldState, Invocation, Observation, Op, Outcome, RecordedShowtime,
};
use crate::http::{Call, Client, HttpResponse};

/// How long a write is retried before its outcome is recorded as unknown.
const RETRY_FOR: Duration = Duration::from_secs(25);
/// How long `send_with_retries` retries before it panics. No fault in these tests lasts this long.
const RETRY_DEADLINE: Duration = Duration::from_secs(90);
/// The timeout of one attempt. It is longer than a node takes to report an unknown outcome.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(8);

/// A kept hold is polled for this long before and after its deadline.
const EXPIRY_WINDOW: Duration = Duration::from_millis(500);

/// Only this many of the newest tickets are scanned. With more scans the checker's search would not finish.
const SCANNED_TICKETS_MAX: usize = 6;

/// When the first attempt of a call began, and when its last attempt was sent.
#[derive(Clone, Copy)]
struct CallTimes {
    began: Instant,
    sent: Instant,
}

/// How buyers behave. Chances are in per cent.
#[derive(Debug, Clone)]
pub struct Workload {
    /// The number of adjacent seats in a hold; the maximum if `map_percent` is not zero.
    pub seats: usize,
    /// The chance of holding 1 to 3 standing places instead of seats.
    pub area_percent: usize,
    /// The chance of extending a hold first.
    pub extend_percent: usize,
    /// The chance that a hold is sold. A hold that is neither sold nor kept is released.
    pub sell_percent: usize,
    pub keep_percent: usize,
    /// The chance of reading the hold or its order afterwards.
    pub read_percent: usize,
    /// The chance of reading the seat map or the area. Use it only with small plans.
    pub map_percent: usize,
    /// The chance of scanning a recently bought ticket in or out, possibly at the same time as other buyers.
    pub scan_percent: usize,
    /// The longest pause before a visit, which is one round of a buyer's loop: a purchase attempt, a read or a scan.
    pub pause_max: Duration,
    /// The timeout of one attempt, after which the write is retried on another node.
    pub attempt_timeout: Duration,
    /// How long a write is retried before its outcome is recorded as unknown.
    pub retry_for: Duration,
}

impl Default for Workload {
    /// Holds of two adjacent seats, without pauses.
    fn default() -> Self {
        Self {
            seats: 2,
            area_percent: 0,
            extend_percent: 0,
            sell_percent: 50,
            keep_percent: 0,
            read_percent: 25,
            map_percent: 0,
            scan_percent: 0,
            pause_max: Duration::ZERO,
            attempt_timeout: ATTEMPT_TIMEOUT,
            retry_for: RETRY_FOR,
        }
    }
}

/// A running group of buyers.
pub struct Buyers {
    pub history: Arc<History>,
    on_sale: watch::Sender<Arc<Vec<OnSale>>>,
    stop: Arc<AtomicBool>,
    tasks: JoinSet<()>,
}

/// A showtime that the buyers choose from, with the parts of its plan that they need to request places.
#[derive(Debug, Clone)]
pub struct OnSale {
    pub showtime: RecordedShowtime,
    pub seats_per_row: usize,
    /// The id of the showtime's standing area.
    pub area: String,
}

/// Sends a request to each node in turn until the status is neither 5xx nor 429. Panics after `RETRY_DEADLINE`.
pub async fn send_with_retries(nodes: Vec<SocketAddr>, first: usize, call: Call) -> HttpResponse {
    let mut clients: Vec<Client> = nodes.into_iter().map(Client::new).collect();
    let (mut node_index, until) = (first % clients.len(), Instant::now() + RETRY_DEADLINE);
    let mut pause = tokio::time::interval(Duration::from_millis(20));
    loop {
        if let Ok(response) = clients[node_index].send(&call).await
            && response.status < 500
            && response.status != 429
        {
            return response;
        }
        assert!(Instant::now() < until, "{} {} is never answered", call.method, call.path);
        node_index = (node_index + 1) % clients.len();
        pause.tick().await;
    }
}

fn next_client_number() -> u64 {
    static CLIENTS: AtomicU64 = AtomicU64::new(1);
    CLIENTS.fetch_add(1, Ordering::Relaxed)
}

struct Buyer {
    number: u64,
    clients: Vec<Client>,
    rng: Rng,
    node_index: usize,
    workload: Workload,
    staff_key: String,
    history: Arc<History>,
    /// The highest log index in any response to this buyer.
    highest_index: u64,
    /// Holds that are kept until they expire: the deadline by the buyer's clock, the hold id and the hold's token.
    kept_holds: Vec<(Instant, String, String)>,
    /// The ticket and showtime ids of recent purchases, shared by all buyers, oldest first.
    tickets: Arc<Mutex<Vec<(String, String)>>>,
}

impl Buyer {
    /// Sends a write and records it, retrying on a random node after each failure. Returns `None` if the outcome stays
    /// unknown.
    async fn write(&mut self, call: &Call, invocation: Invocation) -> Option<(Observation, Value)> {
        let began = Instant::now();
        let mut pause = tokio::time::interval(Duration::from_millis(20));
        while began.elapsed() < self.workload.retry_for {
            let sent = Instant::now();
            match self.clients[self.node_index].send(call).await {
                Ok(response) if response.status < 500 && response.status != 429 => {
                    return Some(self.record_response(invocation, CallTimes { began, sent }, &response));
                }
                Ok(response) => assert_unavailable(call, &response),
                Err(_) => {}
            }
            self.node_index = self.rng.index(self.clients.len());
            pause.tick().await;
        }
        self.record(invocation, CallTimes { began, sent: began }, None, Outcome::Unknown);
        // The operation may still take effect later, so the history must treat this buyer's next operations as those of
        // a new client.
        self.number = next_client_number();
        None
    }

    /// Sends a read once, to a random node. A read that fails is not recorded, because it cannot be wrong.
    async fn read(&mut self, call: &Call, invocation: Invocation) {
        let node = self.rng.index(self.clients.len());
        let sent = Instant::now();
        match self.clients[node].send(call).await {
            Ok(response) if response.status < 500 && response.status != 429 => {
                self.node_index = node;
                self.record_response(invocation, CallTimes { began: sent, sent }, &response);
            }
            Ok(response) => assert_unavailable(call, &response),
            Err(_) => {}
        }
    }

    fn record_response(
        &mut self,
        invocation: Invocation,
        times: CallTimes,
        response: &HttpResponse,
    ) -> (Observation, Value) {
        let returned = Instant::now();
        let (body, index) = (response.json(), response.index());
        let observation = parse_response(&invocation, response, &body);
        self.highest_index = self.highest_index.max(index);
        let outcome = Outcome::Answered { index, replayed: response.replayed(), told: observation.clone() };
        self.record(invocation, times, Some(returned), outcome);
        (observation, body)
    }

    fn record(
        &self,
        invocation: Invocation,
        CallTimes { began, sent }: CallTimes,
        returned: Option<Instant>,
        outcome: Outcome,
    ) {
        let us = |moment| self.history.elapsed_us(moment);
        let (asked_us, sent_us, returned_us) = (us(began), us(sent), returned.map(us));
        let (client, node) = (self.number, self.node_index + 1);
        self.history.add(Op { client, node, asked_us, sent_us, returned_us, asked: invocation, outcome });
    }

    fn random_consistency(&mut self) -> Consistency {
        if self.rng.percent(70) { Consistency::Linearizable } else { Consistency::AtLeast(self.highest_index) }
    }

    fn read_request(&self, path: &str, consistency: Consistency) -> Call {
        let staff = &self.staff_key;
        match consistency {
            Consistency::Linearizable => Call::get(&format!("{path}?consistency=linearizable")).bearer(staff),
            Consistency::AtLeast(index) => {
                Call::get(&format!("{path}?consistency=local")).bearer(staff).header("x-min-log-index", index)
            }
        }
    }

    async fn read_hold_or_order(&mut self, hold: String, order: Option<String>) {
        let consistency = self.random_consistency();
        match order {
            Some(order) if self.rng.percent(50) => {
                let call = self.read_request(&format!("/api/v1/orders/{order}"), consistency);
                self.read(&call, Invocation::ReadOrder { order, fresh: consistency }).await;
            }
            _ => {
                let call = self.read_request(&format!("/api/v1/holds/{hold}"), consistency);
                self.read(&call, Invocation::ReadHold { hold, fresh: consistency }).await;
            }
        }
    }

    async fn read_availability(&mut self, showtime: String) {
        let consistency = self.random_consistency();
        if self.rng.percent(50) {
            let call = self.read_request(&format!("/api/v1/showtimes/{showtime}/seats"), consistency);
            self.read(&call, Invocation::ReadMap { showtime, fresh: consistency }).await;
        } else {
            let call = self.read_request(&format!("/api/v1/showtimes/{showtime}/availability"), consistency);
            self.read(&call, Invocation::ReadArea { showtime, fresh: consistency }).await;
        }
    }

    /// Requests a hold, and returns its id and token if it succeeds.
    async fn hold(&mut self, sale: &OnSale) -> Option<(String, String)> {
        let showtime = sale.showtime.showtime.clone();
        let (call, invocation) = if self.rng.percent(self.workload.area_percent) {
            let area = 1 + self.rng.index(3) as u32;
            (
                hold_area(&showtime, &sale.area, area, &unique_key()),
                Invocation::Hold { showtime, places: Vec::new(), area },
            )
        } else {
            let seats = 1 + self.rng.index(self.workload.seats);
            let seats = if self.workload.map_percent == 0 { self.workload.seats } else { seats };
            let mut first = self.rng.index(sale.showtime.places.len());
            first -= (first % sale.seats_per_row + seats).saturating_sub(sale.seats_per_row);
            let places = sale.showtime.places[first..first + seats].to_vec();
            let named: Vec<&str> = places.iter().map(String::as_str).collect();
            (hold(&showtime, &named, &unique_key()), Invocation::Hold { showtime, places, area: 0 })
        };
        match self.write(&call, invocation).await? {
            (Observation::Held { hold, .. }, body) => Some((hold, text(&body, "token"))),
            _ => None,
        }
    }

    /// Sleeps for a random time of up to `longest`.
    async fn pause(&mut self, longest: Duration) {
        if !longest.is_zero() {
            let ms = self.rng.index(longest.as_millis() as usize) as u64;
            tokio::time::sleep(Duration::from_millis(ms)).await;
        }
    }

    /// Polls a kept hold around its deadline and sometimes tries to buy it at the last moment, to check that an expired
    /// hold stays expired.
    async fn poll_around_expiry(&mut self, until: Instant, hold: String, token: String) {
        while Instant::now() < until + EXPIRY_WINDOW {
            self.pause(EXPIRY_WINDOW / 10).await;
            self.read_hold_or_order(hold.clone(), None).await;
            if self.rng.percent(4) {
                let call = sell(&[&hold], &self.staff_key, &token, &unique_key());
                self.write(&call, Invocation::Sell { hold: hold.clone() }).await;
                return self.read_hold_or_order(hold, None).await;
            }
        }
    }

    /// Adds an order's tickets to those that may be scanned.
    fn remember_tickets(&self, order: &Value) {
        let mut tickets = self.tickets.lock().unwrap();
        let bought = order["tickets"].as_array().map_or_default(Vec::as_slice);
        tickets.extend(bought.iter().map(|ticket| (text(ticket, "id"), text(ticket, "showtime"))));
        let surplus = tickets.len().saturating_sub(SCANNED_TICKETS_MAX);
        tickets.drain(..surplus);
    }

    /// Scans a ticket at a uniquely named gate. Other buyers may scan the same ticket concurrently.
    async fn scan(&mut self) {
        let (ticket, showtime) = {
            let tickets = self.tickets.lock().unwrap();
            if tickets.is_empty() {
                return;
            }
            self.rng.choose(&tickets)
        };
        let (direction, gate) = (if self.rng.percent(60) { Direction::In } else { Direction::Out }, unique_key());
        let body =
            json!({ "ticket": ticket, "gate": gate, "way": if direction == Direction::In { "in" } else { "out" } });
        let path = format!("/api/v1/showtimes/{showtime}/scans");
        let call = Call::post(&path, &body).bearer(&self.staff_key).idempotency_key(&unique_key());
        self.write(&call, Invocation::Scan { ticket, gate, way: direction }).await;
    }

    async fn visit(&mut self, on_sale: &[OnSale], stop: &AtomicBool) {
        self.pause(self.workload.pause_max).await;
        self.node_index = self.rng.index(self.clients.len());
        if let Some(nth) = self.kept_holds.iter().position(|(until, ..)| Instant::now() + EXPIRY_WINDOW > *until) {
            let (until, hold, token) = self.kept_holds.swap_remove(nth);
            return self.poll_around_expiry(until, hold, token).await;
        }
        let sale = &on_sale[self.rng.index(on_sale.len())];
        if self.rng.percent(self.workload.map_percent) {
            return self.read_availability(sale.showtime.showtime.clone()).await;
        }
        if self.rng.percent(self.workload.scan_percent) {
            return self.scan().await;
        }
        let Some((hold, token)) = self.hold(sale).await else { return };
        let mut since = Instant::now();
        if stop.load(Ordering::SeqCst) {
            return;
        }
        if self.rng.percent(self.workload.extend_percent) {
            let path = format!("/api/v1/holds/{hold}/extend");
            let call = Call::new("POST", &path).bearer(&token).idempotency_key(&unique_key());
            self.write(&call, Invocation::Extend { hold: hold.clone() }).await;
            since = Instant::now();
        }
        let mut order = None;
        let what_next = self.rng.index(100);
        if what_next < self.workload.sell_percent {
            let call = sell(&[&hold], &self.staff_key, &token, &unique_key());
            let sold = self.write(&call, Invocation::Sell { hold: hold.clone() }).await;
            if let Some((Observation::Sold { order: id, .. }, body)) = sold {
                self.remember_tickets(&body);
                order = Some(id);
            }
        } else if what_next >= self.workload.sell_percent + self.workload.keep_percent {
            let call = release(&hold, &token, &unique_key());
            self.write(&call, Invocation::Release { hold: hold.clone() }).await;
        } else {
            self.kept_holds.push((since + Duration::from_millis(sale.showtime.hold_ttl_ms), hold.clone(), token));
        }
        if self.rng.percent(self.workload.read_percent) {
            self.read_hold_or_order(hold, order).await;
        }
    }
}

/// Asserts that a failed request has one of the statuses for overload or unavailability.
fn assert_unavailable(call: &Call, response: &HttpResponse) {
    assert!(matches!(response.status, 429 | 503 | 504), "{} {}: {}", call.method, call.path, response.summary());
}

/// Converts a response to the form that the history records.
fn parse_response(invocation: &Invocation, response: &HttpResponse, body: &Value) -> Observation {
    if response.status / 100 != 2 {
        let named = body["seats"].as_array().map_or_default(Vec::as_slice);
        let taken = named.iter().map(|seat| text(seat, "id")).collect();
        let free = body["free"].as_u64().map(|free| free as u32);
        return Observation::Refused { status: response.status, code: response.code(), taken, free };
    }
    let hold_state = || match text(body, "state").as_str() {
        "active" => HoldState::Active,
        "expired" => HoldState::Expired,
        "released" => HoldState::Released,
        "confirmed" => HoldState::Confirmed,
        other => panic!("a hold is {other}: {body}"),
    };
    let ms = |name: &str| parse_timestamp_ms(&text(body, name));
    match invocation {
        Invocation::Hold { .. } => {
            Observation::Held { hold: text(body, "id"), now_ms: ms("now"), until_ms: ms("expires_at") }
        }
        Invocation::Extend { .. } => Observation::Extended { until_ms: ms("expires_at") },
        Invocation::Release { .. } => Observation::Released { life: hold_state() },
        Invocation::Sell { .. } => Observation::Sold { order: text(body, "id"), now_ms: ms("placed_at") },
        Invocation::Scan { .. } => {
            let gate = body["gate"].as_str().map(str::to_owned);
            Observation::Scanned { verdict: text(body, "verdict"), gate }
        }
        Invocation::ReadHold { .. } => Observation::Hold { life: hold_state(), until_ms: ms("expires_at") },
        Invocation::ReadOrder { .. } => Observation::Order,
        Invocation::ReadMap { .. } => Observation::Map { states: text(body, "states") },
        Invocation::ReadArea { .. } => Observation::Area { free: body["areas"][0]["free"].as_u64().unwrap() as u32 },
    }
}

/// Parses an API timestamp such as `2026-01-31T18:00:00.123Z` into ms since 1970.
fn parse_timestamp_ms(text: &str) -> u64 {
    let time: toml::value::Datetime = text.parse().unwrap_or_else(|e| panic!("{text}: {e}"));
    let (Some(date), Some(time)) = (time.date, time.time) else { panic!("{text} is no moment") };
    // Days since 1970 of a Gregorian date, counting years from March.
    let (year, month) = (u64::from(date.year), u64::from(date.month));
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + u64::from(date.day) - 719_469;
    let seconds = u64::from(time.hour) * 3_600 + u64::from(time.minute) * 60 + u64::from(time.second.unwrap_or(0));
    (days * 86_400 + seconds) * 1_000 + u64::from(time.nanosecond.unwrap_or(0)) / 1_000_000
}

impl Buyers {
    /// Starts `count` concurrent buyers that use all nodes.
    pub fn start(cluster: &Cluster, fixture: &SalesFixture, count: usize) -> Self {
        let nodes: Vec<SocketAddr> = cluster.nodes.iter().map(|n| n.http).collect();
        Self::start_at(&nodes, &cluster.key, fixture, count)
    }

    /// Like `start`, but uses only the given nodes.
    pub fn start_at(nodes: &[SocketAddr], key: &str, fixture: &SalesFixture, count: usize) -> Self {
        Self::start_with(nodes, key, fixture, count, &Workload::default())
    }

    /// Like `start_at`, with a custom workload.
    pub fn start_with(
        nodes: &[SocketAddr],
        key: &str,
        fixture: &SalesFixture,
        count: usize,
        workload: &Workload,
    ) -> Self {
        let (history, stop) = (Arc::new(History::default()), Arc::new(AtomicBool::new(false)));
        let (on_sale, _) = watch::channel(Arc::default());
        let tickets = Arc::default();
        let mut buyers = Self { history, on_sale, stop, tasks: JoinSet::new() };
        for showtime in &fixture.showtimes {
            buyers.add_showtime(fixture.on_sale(showtime));
        }
        for number in 0..count {
            let clients = nodes.iter().map(|address| Client::within(*address, workload.attempt_timeout)).collect();
            let mut buyer = Buyer {
                number: next_client_number(),
                clients,
                rng: crate::random::rng(number as u64 + 1),
                node_index: 0,
                workload: workload.clone(),
                staff_key: key.to_owned(),
                history: buyers.history.clone(),
                highest_index: 0,
                kept_holds: Vec::new(),
                tickets: Arc::clone(&tickets),
            };
            let (stop, on_sale) = (buyers.stop.clone(), buyers.on_sale.subscribe());
            buyers.tasks.spawn(async move {
                while !stop.load(Ordering::SeqCst) {
                    let current = on_sale.borrow().clone();
                    buyer.visit(&current, &stop).await;
                }
            });
        }
        buyers
    }

    pub fn add_showtime(&mut self, sale: OnSale) {
        self.history.add_showtime(sale.showtime.clone());
        self.on_sale.send_modify(|current| Arc::make_mut(current).push(sale));
    }

    /// Limits the buyers to the `newest` most recently added showtimes.
    pub fn keep_newest(&mut self, newest: usize) {
        self.on_sale.send_modify(|current| {
            let surplus = current.len().saturating_sub(newest);
            Arc::make_mut(current).drain(..surplus);
        });
    }

    /// Waits until `more` further holds have been acknowledged.
    pub async fn wait_for_holds(&mut self, more: usize, within: Duration) {
        let goal = self.history.holds() + more;
        let what = format!("{more} more holds are acknowledged");
        crate::waiting::until(&what, within, async || {
            self.assert_no_failures();
            (self.history.holds() >= goal).then_some(())
        })
        .await;
    }

    /// Lets the buyers run for `span`.
    pub async fn run_for(&mut self, span: Duration) {
        let end = Instant::now() + span;
        crate::waiting::until("time passes", span + WAIT_TIMEOUT, async || {
            self.assert_no_failures();
            (Instant::now() >= end).then_some(())
        })
        .await;
    }

    /// Panics if a buyer's task has panicked.
    pub fn assert_no_failures(&mut self) {
        while let Some(result) = self.tasks.try_join_next() {
            result.expect("a buyer met what must not happen");
        }
    }

    /// Lets each buyer finish its current visit, and returns the history.
    pub async fn stop(mut self) -> Arc<History> {
        self.stop.store(true, Ordering::SeqCst);
        while let Some(result) = self.tasks.join_next().await {
            result.expect("a buyer met what must not happen");
        }
        println!("{}", self.history.recorded().summary());
        self.history
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_timestamps_are_parsed() {
        assert_eq!(parse_timestamp_ms("1970-01-01T00:00:00Z"), 0);
        assert_eq!(parse_timestamp_ms("2000-02-29T23:59:59.999Z"), 951_868_799_999);
        assert_eq!(parse_timestamp_ms("2026-11-22T18:39:57.120Z"), 1_795_372_797_120);
    }
}
