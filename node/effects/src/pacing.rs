//! Keeps the calls to one provider account below its rate limits: one for all calls, and one for each endpoint. Calls
//! are evenly spaced, and the most urgent of those that wait goes next.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;

use crate::CallError;

/// A poll that has not had its turn after this long is given up, and repeated in a later pass.
const POLL_WAIT_MAX: Duration = Duration::from_secs(2);
/// Polls pause for this long after the provider has reported a rate limit. The pause doubles if that happens again
/// soon after it.
const POLL_PAUSE_INITIAL: Duration = Duration::from_secs(5);
const POLL_PAUSE_MAX: Duration = Duration::from_mins(1);

/// The urgency of a call, highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// A buyer has paid and waits for tickets.
    Capture,
    /// A buyer waits for the payment page.
    Checkout,
    /// Cancellations, refunds and lists.
    Other,
    /// Asking about a payment in case its webhook was lost.
    Poll,
}

impl Priority {
    /// The urgency of a `POST` to this path.
    pub fn of_post(path: &str) -> Self {
        match path {
            "/v1/checkout/sessions" | "/v1/payment_intents" => Self::Checkout,
            _ if path.ends_with("/capture") => Self::Capture,
            _ => Self::Other,
        }
    }
}

/// The calls a second that a provider allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rates {
    pub total: u32,
    pub per_endpoint: u32,
}

impl Rates {
    /// What Stripe allows in live mode, unless it has raised an account's limits.
    pub const STRIPE_LIVE: Self = Self { total: 100, per_endpoint: 25 };
    pub const STRIPE_TEST: Self = Self { total: 25, per_endpoint: 25 };

    /// A twenty-fifth less, because calls do not arrive as evenly as they are sent.
    fn with_margin(self) -> Self {
        let lower = |rate: u32| (rate - rate.div_ceil(25)).max(1);
        Self { total: lower(self.total), per_endpoint: lower(self.per_endpoint) }
    }

    /// The most orders a second, if each takes this many calls to as many endpoints.
    pub fn orders_per_second(self, calls_per_order: u32) -> u32 {
        let Self { total, per_endpoint } = self.with_margin();
        per_endpoint.min(total / calls_per_order).max(1)
    }
}

/// What a limit per endpoint counts: the method and the path, without the query and the object's id.
pub fn endpoint(method: &str, path: &str) -> String {
    let path = path.split_once('?').map_or(path, |(path, _)| path);
    let mut segments: Vec<&str> = path.trim_start_matches("/v1/").trim_start_matches("checkout/").split('/').collect();
    if let Some(id) = segments.get_mut(1) {
        *id = "{id}";
    }
    format!("{method} {}", segments.join("/"))
}

/// Decides when each call to one account may start.
pub struct Pacer {
    rates: Rates,
    total: Gate,
    endpoints: Mutex<BTreeMap<Box<str>, Arc<Gate>>>,
    /// When the latest pause of polls ends, and how long it is.
    poll_pause: Mutex<Option<(Instant, Duration)>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Pacer {
    pub fn new(limits: Rates) -> Self {
        let rates = limits.with_margin();
        Self { rates, total: Gate::new(rates.total), endpoints: Mutex::default(), poll_pause: Mutex::default() }
    }

    /// Waits until a call may start. `endpoint` must not contain ids. Only a poll can fail, with `Busy`.
    pub async fn wait(&self, endpoint: &str, priority: Priority) -> Result<(), CallError> {
        let new_gate = || Arc::new(Gate::new(self.rates.per_endpoint));
        let gate = lock(&self.endpoints).entry(endpoint.into()).or_insert_with(new_gate).clone();
        // The endpoint's limit is the tighter one, so nothing may delay a call after that gate.
        let turn = async {
            self.total.pass(priority).await;
            gate.pass(priority).await;
        };
        if priority != Priority::Poll {
            turn.await;
            return Ok(());
        }
        let busy = || CallError::Busy("polling waits for more urgent calls".to_owned());
        if lock(&self.poll_pause).is_some_and(|(until, _)| Instant::now() < until) {
            return Err(busy());
        }
        tokio::time::timeout(POLL_WAIT_MAX, turn).await.map_err(|_| busy())
    }

    /// Records that the provider has answered a call with a rate limit, for example because another program uses the
    /// same account. Returns whether this starts a pause of polls.
    pub fn rate_limited(&self) -> bool {
        let (mut pause, now) = (lock(&self.poll_pause), Instant::now());
        let length = match *pause {
            Some((until, _)) if now < until => return false,
            Some((until, length)) if now < until + POLL_PAUSE_MAX => (length * 2).min(POLL_PAUSE_MAX),
            _ => POLL_PAUSE_INITIAL,
        };
        *pause = Some((now + length, length));
        true
    }
}

/// Lets calls pass one at a time, at a fixed rate.
struct Gate {
    interval: Duration,
    queue: Mutex<GateQueue>,
}

#[derive(Default)]
struct GateQueue {
    /// By priority, then by arrival. Only the first call watches the clock; the others are woken when they are first.
    waiting: BTreeMap<(Priority, u64), Arc<Notify>>,
    arrivals: u64,
    next_at: Option<Instant>,
}

/// A call's place in a gate's queue. It is given up on drop, so a call that is aborted blocks no other.
struct QueuePlace<'a> {
    gate: &'a Gate,
    key: (Priority, u64),
}

impl Drop for QueuePlace<'_> {
    fn drop(&mut self) {
        let mut queue = lock(&self.gate.queue);
        queue.waiting.remove(&self.key);
        if let Some((_, first)) = queue.waiting.first_key_value() {
            first.notify_one();
        }
    }
}

impl Gate {
    fn new(per_second: u32) -> Self {
        Self { interval: Duration::from_secs(1) / per_second.max(1), queue: Mutex::default() }
    }

    async fn pass(&self, priority: Priority) {
        let is_first = Arc::new(Notify::new());
        let place = {
            let mut queue = lock(&self.queue);
            queue.arrivals += 1;
            let key = (priority, queue.arrivals);
            queue.waiting.insert(key, is_first.clone());
            QueuePlace { gate: self, key }
        };
        loop {
            let opens_at = {
                let (mut queue, now) = (lock(&self.queue), Instant::now());
                let next_at = queue.next_at.unwrap_or(now);
                let is_next = queue.waiting.first_key_value().is_some_and(|(key, _)| *key == place.key);
                if is_next && next_at <= now {
                    // Up to half an interval of lateness is made up, so that late timers do not lower the rate.
                    let earliest = now.checked_sub(self.interval / 2).unwrap_or(now);
                    queue.next_at = Some(next_at.max(earliest) + self.interval);
                    return;
                }
                is_next.then_some(next_at)
            };
            match opens_at {
                Some(at) => tokio::time::sleep_until(at).await,
                None => is_first.notified().await,
            }
        }
    }
}
