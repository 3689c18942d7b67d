//! Measures the time to apply commands and the memory that the state takes. Run `cargo bench -p booking`, or add
//! `--bench apply -- waitlist` for one part.
//!
//! The figures that the design depends on are asserted, so the benchmark fails if it misses one.

#![expect(clippy::unwrap_used, reason = "benchmarks may panic")]

use std::sync::Arc;
use std::time::{Duration, Instant};

use booking::command::{
    AreaQuantity, BestAvailable, BlockPlaces, JoinWaitlist, PlaceHold, ReleaseHold, SendAnnouncement, UnblockPlaces,
};
use booking::finance::books::report::{GroupBy, ReportSpec};
use booking::ids::{BlockId, EntryId, HoldId, MailingId, PlanId, ShowtimeId};
use booking::messages::mailings::{Announcement, Audience};
use booking::selling::best_available;
use booking::selling::orders::Buyer;
use booking::selling::waitlist::Preferences;
use booking::{Command, Idempotency, Reply, rules_version};

use fixture::{Fixture, SHOP, arena, empty_hold, place_hold, sell};
use measure::measure;

#[path = "../tests/rules/fixture.rs"]
#[expect(dead_code, reason = "the tests need more of it")]
mod fixture;
mod measure;

const PLAN: PlanId = PlanId(1);
const ORDERS: u128 = 1_000_000;

fn idempotency_key(key: u128) -> Idempotency {
    // Real keys are hashes, so scatter these in the same way.
    Idempotency { key: key.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835), fingerprint: key, minted: false }
}

/// Seats of the `n`-th group of four.
fn four_seats(n: u128) -> [u32; 4] {
    let first = (n as u32 % 5_000) * 4;
    [first, first + 1, first + 2, first + 3]
}

/// Resident memory of this process, in bytes.
fn resident_bytes() -> u64 {
    let statm = std::fs::read_to_string("/proc/self/statm").unwrap_or_default();
    let pages: u64 = statm.split(' ').nth(1).and_then(|n| n.parse().ok()).unwrap_or(0);
    pages * 4_096
}

/// A fixture with `orders` single-seat orders, spread over as many arena showtimes as needed. Also returns an extra
/// showtime without orders.
fn with_orders(orders: u128) -> (Fixture, ShowtimeId) {
    let mut fixture = Fixture::new();
    let plan = arena(PLAN);
    for n in 0..orders {
        let showtime = ShowtimeId(10 + n / 20_000);
        if n % 20_000 == 0 {
            fixture.open(showtime.0, &plan);
        }
        fixture.now_ms += 1;
        fixture.must(place_hold(1 + n, showtime, PLAN, &[(n % 20_000) as u32]));
        fixture.must(sell(1 + n, 1 + n));
    }
    let showtime = fixture.open(5, &plan);
    (fixture, showtime)
}

fn commands() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    let mut n = 0_u128;
    measure(
        "hold 4 seats, release",
        || (),
        |()| {
            n += 1;
            fixture.now_ms += 1;
            fixture.must(place_hold(n, showtime, PLAN, &four_seats(n)));
            fixture.must(Command::ReleaseHold(ReleaseHold { id: HoldId(n), organization: None }));
        },
    );
    let opened = || {
        let mut fixture = Fixture::new();
        let showtime = fixture.open(10, &arena(PLAN));
        (fixture, showtime)
    };
    measure("hold 4 seats under a key, sell, 1,000 times", opened, |(fixture, showtime)| {
        for n in 0..1_000 {
            let held = fixture.apply(place_hold(n, *showtime, PLAN, &four_seats(n)), Some(idempotency_key(2 * n)));
            let sold = fixture.apply(sell(n, n), Some(idempotency_key(2 * n + 1)));
            assert!(held.reply.is_ok() && sold.reply.is_ok());
        }
    });
}

fn best() {
    let mut fixture = Fixture::new();
    let id = fixture.open(10, &arena(PLAN));
    let criteria = BestAvailable {
        quantity: 4,
        tier: None,
        section: None,
        accessible: 0,
        spread: 0,
        pick: Vec::new(),
        types: Vec::new(),
    };
    let showtime = fixture.state.showtime(id).cloned().unwrap();
    let inventory = fixture.state.inventory(id).cloned().unwrap();
    let pick = || best_available::pick(&inventory, &showtime, &criteria, &[], booking::RULES_VERSION);
    measure("best available, 4 of 20,000 seats: pick", || (), |()| pick());
    let picked = pick();
    let mut n = 0;
    measure(
        "best available, 4 of 20,000 seats: hold the pick, release",
        || (),
        |()| {
            n += 1;
            let best = Some(BestAvailable { pick: picked.clone(), ..criteria.clone() });
            fixture.must(Command::PlaceHold(PlaceHold { best, ..empty_hold(n, id, PLAN) }));
            fixture.must(Command::ReleaseHold(ReleaseHold { id: HoldId(n), organization: None }));
        },
    );
}

/// Infrequent staff commands, each of which has a log entry to itself.
fn catalogue() {
    let plan = Arc::new(arena(PLAN));
    measure("import a plan of 20,000 seats", Fixture::new, |fixture| fixture.must(Command::ImportPlan(plan.clone())));
    let mut fixture = Fixture::new();
    fixture.must(Command::ImportPlan(plan.clone()));
    measure("create a showtime of 20,000 seats", || fixture.clone(), |fixture| fixture.open(10, &plan));
}

/// Every seat of an arena is held in pairs and all holds are due at once, as after a long outage.
fn expiry() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    for n in 0..10_000_u32 {
        fixture.must(place_hold(u128::from(n), showtime, PLAN, &[2 * n, 2 * n + 1]));
    }
    fixture.now_ms += 400_000;
    measure("tick that expires 1,000 holds", || fixture.clone(), |fixture| fixture.must(Command::Tick));
    measure(
        "hold in a showtime with 10,000 holds due",
        || fixture.clone(),
        |fixture| {
            fixture.must(place_hold(99_999, showtime, PLAN, &[7]));
        },
    );
}

/// Staff release a block of 5,000 seats while 10,000 people are on the waitlist of a sold-out arena.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "benchmarks print their results")]
fn waitlist() {
    const PEOPLE: u128 = 10_000;
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    let floor = vec![AreaQuantity { area: 0, quantity: 6_000 }];
    let seats = (0..20_000).step_by(5_000).map(|first| ((first..first + 5_000).collect(), Vec::new()));
    for (id, (seats, areas)) in (1..).zip(seats.chain([(Vec::new(), floor)])) {
        let (id, organization, reason) = (BlockId(id), SHOP, "sold elsewhere".into());
        fixture.must(Command::BlockPlaces(BlockPlaces {
            release_minutes_before: booking::Added(None),
            id,
            organization,
            showtime,
            plan: PLAN,
            seats,
            areas,
            reason,
        }));
    }
    for n in 0..PEOPLE {
        let preferences = Preferences {
            quantity: 1 + (n % 4) as u32,
            tiers: [].into(),
            sections: [].into(),
            together: n % 3 == 0,
            accessible: 0,
            highest_price: (n % 5 == 0).then_some(10_000),
            until_ms: None,
        };
        let buyer = Buyer { name: "Ada".into(), email: format!("{n}@example.org").into(), ..Buyer::default() };
        let join = JoinWaitlist { id: EntryId(n + 1), showtime, buyer, preferences, confirmed: true };
        fixture.must(Command::JoinWaitlist(Box::new(join)));
    }
    let unblock = UnblockPlaces { organization: SHOP, showtime, id: BlockId(4) };
    let (mut next, mut times) = (Command::UnblockPlaces(unblock), Vec::new());
    loop {
        let began = Instant::now();
        let applied = fixture.must(next);
        times.push(began.elapsed());
        if applied.reply == Ok(Reply::Ticked { more: false }) {
            break;
        }
        next = Command::Tick;
    }
    let offers = fixture.state.waitlist(showtime).map_or(0, |list| list.offers);
    let (sum, worst) = (times.iter().sum::<Duration>(), times.iter().max().copied().unwrap_or_default());
    println!(
        "5,000 seats to 10,000 people who wait: {offers} offers, {} commands, {sum:?}, worst {worst:?}",
        times.len()
    );
    assert!(offers > 1_900 && sum < Duration::from_secs(1), "people wait too long for their offers");
}

/// Staff send an announcement to a sold-out arena with one buyer per seat.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "benchmarks print their results")]
fn announcement() {
    const PEOPLE: u32 = 20_000;
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    for n in 0..PEOPLE {
        let id = u128::from(n) + 1;
        fixture.must(place_hold(id, showtime, PLAN, &[n]));
        let Command::PlaceOrder(mut order) = sell(id, id) else { continue };
        order.buyer.email = format!("{n}@example.org").into();
        fixture.must(Command::PlaceOrder(order));
    }
    let text = "The doors open half an hour later today.\n\n".repeat(20).into();
    let announcement = Announcement {
        subject: "Doors".into(),
        text,
        audience: Audience::Everybody,
        recipient_count: PEOPLE,
        further_showtimes: booking::Added(None),
    };
    let send = SendAnnouncement { id: MailingId(1), organization: SHOP, showtime, announcement };
    let (mut next, mut times) = (Command::SendAnnouncement(Box::new(send)), Vec::new());
    loop {
        let began = Instant::now();
        fixture.must(next);
        times.push(began.elapsed());
        if fixture.state.next_due_ms().is_none_or(|due_ms| due_ms > fixture.now_ms) {
            break;
        }
        next = Command::Tick;
    }
    let written = fixture.state.mailing(MailingId(1)).map_or(0, |mailing| mailing.written);
    let (sum, worst) = (times.iter().sum::<Duration>(), times.iter().max().copied().unwrap_or_default());
    println!("a message to {written} buyers: {} commands, {sum:?}, worst {worst:?}", times.len());
    assert!(written == PEOPLE && sum < Duration::from_secs(1), "a message to a full house costs too much");
}

/// Applies commands while a snapshot (a clone) of a million orders is alive. The p99.9 must stay under a millisecond.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "benchmarks print their results")]
fn under_a_snapshot() {
    let (mut fixture, showtime) = with_orders(ORDERS);
    let _ = fixture.must(Command::Tick);
    measure("clone of a state with 1,000,000 orders", || (), |()| fixture.state.clone());
    let mut n = ORDERS + 1;
    let mut times = Vec::new();
    for _ in 0..20 {
        let snapshot = fixture.state.clone();
        for _ in 0..250 {
            n += 1;
            fixture.now_ms += 1;
            let (hold, order) = (place_hold(n, showtime, PLAN, &four_seats(n)), sell(n, n));
            for (command, key) in [(hold, 2 * n), (order, 2 * n + 1)] {
                let began = Instant::now();
                let applied = fixture.apply(command, Some(idempotency_key(key)));
                times.push(began.elapsed());
                assert!(applied.reply.is_ok(), "{:?}", applied.reply);
            }
        }
        drop(snapshot);
    }
    times.sort_unstable();
    let at = |per_mille: usize| times.get(times.len() * per_mille / 1_000).copied().unwrap_or_default();
    let worst = times.last().copied().unwrap_or_default();
    println!(
        "apply under a snapshot of 1,000,000 orders: p50 {:?}, p99 {:?}, p99.9 {:?}, worst {worst:?}",
        at(500),
        at(990),
        at(999)
    );
    assert!(at(999) < Duration::from_millis(1), "apply is held up by a snapshot");
}

#[expect(clippy::print_stdout, reason = "benchmarks print their results")]
fn memory() {
    let mut fixture = Fixture::new();
    let plan = arena(PLAN);
    fixture.must(Command::ImportPlan(Arc::new(plan.clone())));
    let empty = resident_bytes();
    for n in 0..100 {
        fixture.open(10 + n, &plan);
    }
    let opened = resident_bytes() - empty;
    println!("memory: 100 showtimes of 20,000 seats and 6,000 standing places: {} KiB each", opened / 102_400);
    let before = resident_bytes();
    let orders = 200_000_u64;
    for n in 0..orders {
        let (id, showtime) = (u128::from(n) + 1, ShowtimeId(10 + u128::from(n / 10_000)));
        fixture.now_ms += 10;
        let seat = (n % 10_000) as u32 * 2;
        fixture.must(place_hold(id, showtime, PLAN, &[seat, seat + 1]));
        fixture.must(sell(id, id));
    }
    // Ended holds are kept for a while. Let them be purged, so that only the orders are measured.
    fixture.now_ms += 400_000;
    for _ in 0..orders / 32 {
        fixture.must(Command::Tick);
    }
    println!("memory: an order of 2 seats {} bytes", (resident_bytes() - before) / orders);
    let before = resident_bytes();
    for n in 0..orders {
        let (id, showtime) = (u128::from(n) + 10_000_000, ShowtimeId(50 + u128::from(n / 10_000)));
        let seat = (n % 10_000) as u32 * 2;
        let applied = fixture.apply(place_hold(id, showtime, PLAN, &[seat, seat + 1]), Some(idempotency_key(id)));
        assert!(applied.reply.is_ok());
    }
    println!("memory: a hold of 2 seats with its recorded answer {} bytes", (resident_bytes() - before) / orders);
}

/// Measures the time and memory that the change feed adds to a two-seat order, by running the same sales alternately
/// under the rules versions without and with the feed.
#[expect(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "benchmarks read the clock and print their results"
)]
fn feed() {
    let plan = arena(PLAN);
    let mut sides = [rules_version::CHANGE_FEED - 1, rules_version::CHANGE_FEED]
        .map(|rules| (Fixture::with_rules(rules), Duration::ZERO, 0));
    for showtime in 0..20 {
        for (fixture, took, bytes) in &mut sides {
            let showtime = fixture.open(10 + showtime, &plan);
            let (began, before) = (Instant::now(), resident_bytes());
            for n in 0..10_000 {
                let id = showtime.0 * 10_000 + u128::from(n);
                fixture.now_ms += 100;
                fixture.must(place_hold(id, showtime, PLAN, &[2 * n, 2 * n + 1]));
                fixture.must(sell(id, id));
            }
            *took += began.elapsed();
            *bytes += resident_bytes() - before;
        }
        if [1, 19].contains(&showtime) {
            let orders = (showtime as u32 + 1) * 10_000;
            for ((_, took, bytes), name) in sides.iter().zip(["without", "with"]) {
                println!(
                    "{orders} orders {name} the feed: {:?} and {} bytes each",
                    *took / orders,
                    bytes / u64::from(orders)
                );
            }
        }
    }
}

/// A report over all time should take time linear in the number of postings.
fn books() {
    for orders in [ORDERS / 10, ORDERS] {
        let (fixture, _) = with_orders(orders);
        let (index, day_of) = (fixture.index, |at_ms| at_ms);
        let query = ReportSpec {
            organization: SHOP,
            index,
            time_ms: 0..u64::MAX,
            group_by: GroupBy::Showtime,
            showtimes: None,
            start_of_day: &day_of,
        };
        measure(&format!("a report of {orders} orders"), || (), |()| fixture.state.report(&query));
    }
}

fn main() {
    let all: [(&str, fn()); 10] = [
        ("memory", memory),
        ("feed", feed),
        ("commands", commands),
        ("best", best),
        ("catalogue", catalogue),
        ("expiry", expiry),
        ("waitlist", waitlist),
        ("message", announcement),
        ("books", books),
        ("snapshot", under_a_snapshot),
    ];
    let selected: Vec<String> = std::env::args().skip(1).filter(|word| !word.starts_with('-')).collect();
    for (_, run) in all.iter().filter(|(name, _)| selected.is_empty() || selected.iter().any(|one| one == name)) {
        run();
    }
}
