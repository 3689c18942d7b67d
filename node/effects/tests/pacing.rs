//! The pacer against a model of Stripe's rate limits, in simulated time. The calls are those that the Stripe client
//! makes for an order; `tests/clients/stripe_rush.py` runs the same sale with real processes.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use effects::pacing::{Pacer, Priority, Rates};
use futures_util::FutureExt;
use futures_util::future::join_all;
use tokio::time::{Instant, advance, sleep, timeout};

const SECOND: Duration = Duration::from_secs(1);

/// An account that counts the calls beyond its limits within any second.
struct Account {
    pacer: Pacer,
    total_limit: usize,
    last_second: RefCell<BTreeMap<&'static str, VecDeque<Instant>>>,
    over_the_limit: Cell<u32>,
}

impl Account {
    fn new(rates: Rates, total_limit: usize) -> Self {
        Self { pacer: Pacer::new(rates), total_limit, last_second: RefCell::default(), over_the_limit: Cell::new(0) }
    }

    async fn call(&self, endpoint: &'static str, priority: Priority, takes_ms: u64) {
        if self.pacer.wait(endpoint, priority).await.is_err() {
            return;
        }
        for (name, limit) in [(endpoint, 25), ("all", self.total_limit)] {
            let mut last_second = self.last_second.borrow_mut();
            let calls = last_second.entry(name).or_default();
            calls.retain(|at| at.elapsed() < SECOND);
            calls.push_back(Instant::now());
            self.over_the_limit.set(self.over_the_limit.get() + u32::from(calls.len() > limit));
        }
        sleep(Duration::from_millis(takes_ms)).await;
    }

    /// Places the nth order of a sale, pays 40 to 100 s later, and returns the time from paying to the capture.
    async fn buy(&self, nth: u32, orders_per_second: u32) -> Duration {
        sleep(SECOND * nth / orders_per_second).await;
        self.call("create", Priority::Checkout, 400).await;
        let mixed = u64::from(nth).pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        let polls = async {
            for delay_s in [15, 15, 30, 60] {
                sleep(SECOND * delay_s).await;
                self.call("read", Priority::Poll, 200).await;
            }
        };
        drop(timeout(Duration::from_millis(40_000 + mixed % 60_000), polls).await);
        let paid_at = Instant::now();
        self.call("read", Priority::Capture, 200).await;
        self.call("capture", Priority::Capture, 800).await;
        paid_at.elapsed()
    }
}

#[tokio::test(start_paused = true)]
async fn at_22_orders_a_second_99_percent_are_captured_within_5_s() {
    let account = Account::new(Rates::STRIPE_LIVE, 100);
    let mut waits = join_all((0..4_000).map(|nth| account.buy(nth, 22))).await;
    waits.sort_unstable();
    let (median, p99) = (waits[waits.len() / 2], waits[waits.len() * 99 / 100]);
    println!("from paying to the capture: median {median:?}, p99 {p99:?}");
    assert!(p99 < 5 * SECOND, "{p99:?}");
    assert_eq!(account.over_the_limit.get(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_capture_overtakes_a_backlog_in_test_mode() {
    let account = Account::new(Rates::STRIPE_TEST, 25);
    let backlog = (0..200).map(|nth| account.call(["create", "refund"][nth % 2], Priority::Checkout, 0));
    let capture = async {
        sleep(SECOND).await;
        let paid_at = Instant::now();
        account.call("capture", Priority::Capture, 0).await;
        paid_at.elapsed()
    };
    let (_, waited) = tokio::join!(join_all(backlog), capture);
    assert!(waited < SECOND / 20, "{waited:?}");
    assert_eq!(account.over_the_limit.get(), 0);
}

#[tokio::test(start_paused = true)]
async fn an_aborted_call_blocks_no_other() {
    let pacer = Pacer::new(Rates::STRIPE_LIVE);
    pacer.wait("read", Priority::Other).await.unwrap();
    let aborted = timeout(Duration::from_millis(1), pacer.wait("read", Priority::Capture));
    let (aborted, behind) = tokio::join!(aborted, timeout(SECOND, pacer.wait("read", Priority::Other)));
    assert_eq!((aborted.is_err(), behind), (true, Ok(Ok(()))));
}

#[tokio::test(start_paused = true)]
async fn only_polls_pause_after_a_rate_limit_and_for_longer_each_time() {
    let pacer = Pacer::new(Rates::STRIPE_LIVE);
    let may_start = |priority| pacer.wait("read", priority).now_or_never() == Some(Ok(()));
    for pause_s in [5, 10, 20, 40, 60, 60] {
        assert_eq!((pacer.rate_limited(), pacer.rate_limited()), (true, false));
        advance(SECOND * (pause_s - 1)).await;
        assert_eq!((may_start(Priority::Poll), may_start(Priority::Capture)), (false, true));
        advance(SECOND).await;
        assert!(may_start(Priority::Poll));
    }
}

#[test]
fn the_ceiling_of_orders_follows_the_tighter_limit() {
    let raised = [Rates { total: 500, per_endpoint: 100 }, Rates { total: 150, per_endpoint: 100 }];
    assert_eq!([Rates::STRIPE_LIVE, Rates::STRIPE_TEST].map(|rates| rates.orders_per_second(3)), [24, 8]);
    assert_eq!(raised.map(|rates| rates.orders_per_second(3)), [96, 48]);
}
