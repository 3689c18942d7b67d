//! What a command costs in apply, and what the state costs in memory. `cargo bench -p booking`; `--bench apply -- waitlist` runs
//! one part.
//! Figures that the design rests on are asserted: a bench that misses one fails.

#![expect(clippy::unwrap_used, reason = "a bench may stop where it stands")]

use std::sync::Arc;
use std::time::{Duration, Instant};

use booking::books::report::{By, Question};
use booking::command::{
    AreaQuantity, BestAvailable, BlockPlaces, JoinWaitlist, PlaceHold, ReleaseHold, SendMessage, UnblockPlaces,
};
use booking::ids::{BlockId, EntryId, HoldId, PlanId, RoundId, ShowtimeId};
use booking::orders::Buyer;
use booking::rounds::{Audience, Message};
use booking::waitlist::Wishes;
use booking::{Command, Idempotency, Reply, best_available, rules_version};

use house::{House, SHOP, arena, hold_of, place_hold, sell};
use measure::measure;

#[path = "../tests/rules/house.rs"]
mod house;
mod measure;

const PLAN: PlanId = PlanId(1);
const ORDERS: u128 = 1_000_000;

fn mark(key: u128) -> Idempotency {
    // Keys are hashes: spread them as hashes are.
    Idempotency { key: key.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835), fingerprint: key, minted: false }
}

/// Seats of the `n`-th group of four.
fn four(n: u128) -> [u32; 4] {
    let first = (n as u32 % 5_000) * 4;
    [first, first + 1, first + 2, first + 3]
}

/// Resident memory of this process, in bytes.
fn resident_bytes() -> u64 {
    let statm = std::fs::read_to_string("/proc/self/statm").unwrap_or_default();
    let pages: u64 = statm.split(' ').nth(1).and_then(|n| n.parse().ok()).unwrap_or(0);
    pages * 4_096
}

/// A house with an arena and so many orders of one seat each, over as many showtimes as that takes.
fn with_orders(orders: u128) -> (House, ShowtimeId) {
    let mut house = House::new();
    let plan = arena(PLAN);
    for n in 0..orders {
        let showtime = ShowtimeId(10 + n / 20_000);
        if n % 20_000 == 0 {
            house.open(showtime.0, &plan);
        }
        house.now_ms += 1;
        house.must(place_hold(1 + n, showtime, PLAN, &[(n % 20_000) as u32]));
        house.must(sell(1 + n, 1 + n));
    }
    let showtime = house.open(5, &plan);
    (house, showtime)
}

fn commands() {
    let mut house = House::new();
    let showtime = house.open(10, &arena(PLAN));
    let mut n = 0_u128;
    measure(
        "hold 4 seats, release",
        || (),
        |()| {
            n += 1;
            house.now_ms += 1;
            house.must(place_hold(n, showtime, PLAN, &four(n)));
            house.must(Command::ReleaseHold(ReleaseHold { id: HoldId(n), organization: None }));
        },
    );
    let opened = || {
        let mut house = House::new();
        let showtime = house.open(10, &arena(PLAN));
        (house, showtime)
    };
    measure("hold 4 seats under a key, sell, 1,000 times", opened, |(house, showtime)| {
        for n in 0..1_000 {
            let held = house.apply(place_hold(n, *showtime, PLAN, &four(n)), Some(mark(2 * n)));
            let sold = house.apply(sell(n, n), Some(mark(2 * n + 1)));
            assert!(held.reply.is_ok() && sold.reply.is_ok());
        }
    });
}

fn best() {
    let mut house = House::new();
    let id = house.open(10, &arena(PLAN));
    let criteria = BestAvailable {
        quantity: 4,
        tier: None,
        section: None,
        accessible: 0,
        spread: 0,
        pick: Vec::new(),
        types: Vec::new(),
    };
    let of = house.state.showtime(id).cloned().unwrap();
    let inventory = house.state.inventory(id).cloned().unwrap();
    let pick = || best_available::pick(&inventory, &of, &criteria, &[]);
    measure("best available, 4 of 20,000 seats: pick", || (), |()| pick());
    let picked = pick();
    let mut n = 0;
    measure(
        "best available, 4 of 20,000 seats: hold the pick, release",
        || (),
        |()| {
            n += 1;
            let best = Some(BestAvailable { pick: picked.clone(), ..criteria.clone() });
            house.must(Command::PlaceHold(PlaceHold { best, ..hold_of(n, id, PLAN) }));
            house.must(Command::ReleaseHold(ReleaseHold { id: HoldId(n), organization: None }));
        },
    );
}

/// What staff do now and then, each alone in its log entry.
fn catalogue() {
    let plan = Arc::new(arena(PLAN));
    measure("import a plan of 20,000 seats", House::new, |house| house.must(Command::ImportPlan(plan.clone())));
    let mut house = House::new();
    house.must(Command::ImportPlan(plan.clone()));
    measure("create a showtime of 20,000 seats", || house.clone(), |house| house.open(10, &plan));
}

/// All seats of an arena held two by two, and all of it due at once: what a long outage leaves behind.
fn expiry() {
    let mut house = House::new();
    let showtime = house.open(10, &arena(PLAN));
    for n in 0..10_000_u32 {
        house.must(place_hold(u128::from(n), showtime, PLAN, &[2 * n, 2 * n + 1]));
    }
    house.now_ms += 400_000;
    measure("tick that expires 1,000 holds", || house.clone(), |house| house.must(Command::Tick));
    measure(
        "hold in a showtime with 10,000 holds due",
        || house.clone(),
        |house| {
            house.must(place_hold(99_999, showtime, PLAN, &[7]));
        },
    );
}

/// 10,000 people wait for an arena that is sold out, and staff lift a block of 5,000 seats.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "a bench says its figures")]
fn waitlist() {
    const PEOPLE: u128 = 10_000;
    let mut house = House::new();
    let showtime = house.open(10, &arena(PLAN));
    let floor = vec![AreaQuantity { area: 0, quantity: 6_000 }];
    let seats = (0..20_000).step_by(5_000).map(|first| ((first..first + 5_000).collect(), Vec::new()));
    for (id, (seats, areas)) in (1..).zip(seats.chain([(Vec::new(), floor)])) {
        let (id, organization, reason) = (BlockId(id), SHOP, "sold elsewhere".into());
        house.must(Command::BlockPlaces(BlockPlaces { id, organization, showtime, plan: PLAN, seats, areas, reason }));
    }
    for n in 0..PEOPLE {
        let wishes = Wishes {
            quantity: 1 + (n % 4) as u32,
            tiers: [].into(),
            sections: [].into(),
            together: n % 3 == 0,
            accessible: 0,
            highest_price: (n % 5 == 0).then_some(10_000),
            until_ms: None,
        };
        let buyer = Buyer { name: "Ada".into(), email: format!("{n}@example.org").into(), ..Buyer::default() };
        let join = JoinWaitlist { id: EntryId(n + 1), showtime, buyer, wishes, confirmed: true };
        house.must(Command::JoinWaitlist(Box::new(join)));
    }
    let unblock = UnblockPlaces { organization: SHOP, showtime, id: BlockId(4) };
    let (mut next, mut times) = (Command::UnblockPlaces(unblock), Vec::new());
    loop {
        let began = Instant::now();
        let applied = house.must(next);
        times.push(began.elapsed());
        if applied.reply == Ok(Reply::Ticked { more: false }) {
            break;
        }
        next = Command::Tick;
    }
    let offers = house.state.waitlist(showtime).map_or(0, |list| list.offers);
    let (sum, worst) = (times.iter().sum::<Duration>(), times.iter().max().copied().unwrap_or_default());
    println!(
        "5,000 seats to 10,000 people who wait: {offers} offers, {} commands, {sum:?}, worst {worst:?}",
        times.len()
    );
    assert!(offers > 1_900 && sum < Duration::from_secs(1), "people wait too long for their offers");
}

/// Staff write to everybody in an arena that is sold out, one buyer for each seat.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "a bench says its figures")]
fn message() {
    const PEOPLE: u32 = 20_000;
    let mut house = House::new();
    let showtime = house.open(10, &arena(PLAN));
    for n in 0..PEOPLE {
        let id = u128::from(n) + 1;
        house.must(place_hold(id, showtime, PLAN, &[n]));
        let Command::PlaceOrder(mut order) = sell(id, id) else { continue };
        order.buyer.email = format!("{n}@example.org").into();
        house.must(Command::PlaceOrder(order));
    }
    let text = "The doors open half an hour later today.\n\n".repeat(20).into();
    let message = Message { subject: "Doors".into(), text, audience: Audience::Everybody, people: PEOPLE };
    let send = SendMessage { id: RoundId(1), organization: SHOP, showtime, message };
    let (mut next, mut times) = (Command::SendMessage(Box::new(send)), Vec::new());
    loop {
        let began = Instant::now();
        house.must(next);
        times.push(began.elapsed());
        if house.state.next_due_ms().is_none_or(|due_ms| due_ms > house.now_ms) {
            break;
        }
        next = Command::Tick;
    }
    let written = house.state.round(RoundId(1)).map_or(0, |round| round.written);
    let (sum, worst) = (times.iter().sum::<Duration>(), times.iter().max().copied().unwrap_or_default());
    println!("a message to {written} buyers: {} commands, {sum:?}, worst {worst:?}", times.len());
    assert!(written == PEOPLE && sum < Duration::from_secs(1), "a message to a full house costs too much");
}

/// Apply while a snapshot (a clone) of a million orders is alive: each stays under a millisecond.
#[expect(clippy::disallowed_methods, reason = "a bench reads the clock")]
#[expect(clippy::print_stdout, reason = "a bench says its figures")]
fn under_a_snapshot() {
    let (mut house, showtime) = with_orders(ORDERS);
    let _ = house.must(Command::Tick);
    measure("clone of a state with 1,000,000 orders", || (), |()| house.state.clone());
    let mut n = ORDERS + 1;
    let mut times = Vec::new();
    for _ in 0..20 {
        let snapshot = house.state.clone();
        for _ in 0..250 {
            n += 1;
            house.now_ms += 1;
            let (hold, order) = (place_hold(n, showtime, PLAN, &four(n)), sell(n, n));
            for (command, key) in [(hold, 2 * n), (order, 2 * n + 1)] {
                let began = Instant::now();
                let applied = house.apply(command, Some(mark(key)));
                times.push(began.elapsed());
                assert!(applied.reply.is_ok(), "{:?}", applied.reply);
            }
        }
        drop(snapshot);
    }
    times.sort_unstable();
    let at = |share: usize| times.get(times.len() * share / 1_000).copied().unwrap_or_default();
    let worst = times.last().copied().unwrap_or_default();
    println!(
        "apply under a snapshot of 1,000,000 orders: p50 {:?}, p99 {:?}, p99.9 {:?}, worst {worst:?}",
        at(500),
        at(990),
        at(999)
    );
    assert!(at(999) < Duration::from_millis(1), "apply is held up by a snapshot");
}

#[expect(clippy::print_stdout, reason = "a bench says its figures")]
fn memory() {
    let mut house = House::new();
    let plan = arena(PLAN);
    house.must(Command::ImportPlan(Arc::new(plan.clone())));
    let empty = resident_bytes();
    for n in 0..100 {
        house.open(10 + n, &plan);
    }
    let opened = resident_bytes() - empty;
    println!("memory: 100 showtimes of 20,000 seats and 6,000 standing places: {} KiB each", opened / 102_400);
    let before = resident_bytes();
    let orders = 200_000_u64;
    for n in 0..orders {
        let (id, showtime) = (u128::from(n) + 1, ShowtimeId(10 + u128::from(n / 10_000)));
        house.now_ms += 10;
        let seat = (n % 10_000) as u32 * 2;
        house.must(place_hold(id, showtime, PLAN, &[seat, seat + 1]));
        house.must(sell(id, id));
    }
    // Ended holds are remembered for a while: let them go, so that orders alone are counted.
    house.now_ms += 400_000;
    for _ in 0..orders / 32 {
        house.must(Command::Tick);
    }
    println!("memory: an order of 2 seats {} bytes", (resident_bytes() - before) / orders);
    let before = resident_bytes();
    for n in 0..orders {
        let (id, showtime) = (u128::from(n) + 10_000_000, ShowtimeId(50 + u128::from(n / 10_000)));
        let seat = (n % 10_000) as u32 * 2;
        let applied = house.apply(place_hold(id, showtime, PLAN, &[seat, seat + 1]), Some(mark(id)));
        assert!(applied.reply.is_ok());
    }
    println!("memory: a hold of 2 seats with its recorded answer {} bytes", (resident_bytes() - before) / orders);
}

/// What the change feed adds to an order of two seats: the same sales under the rules before it and with it, in turns.
#[expect(clippy::disallowed_methods, clippy::print_stdout, reason = "a bench reads the clock and says its figures")]
fn feed() {
    let plan = arena(PLAN);
    let mut sides = [rules_version::CHANGE_FEED - 1, rules_version::CHANGE_FEED]
        .map(|rules| (House::new_under(rules), Duration::ZERO, 0));
    for showtime in 0..20 {
        for (house, took, bytes) in &mut sides {
            let showtime = house.open(10 + showtime, &plan);
            let (began, before) = (Instant::now(), resident_bytes());
            for n in 0..10_000 {
                let id = showtime.0 * 10_000 + u128::from(n);
                house.now_ms += 100;
                house.must(place_hold(id, showtime, PLAN, &[2 * n, 2 * n + 1]));
                house.must(sell(id, id));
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

/// A report of all time takes as long as there are postings, and no longer.
fn books() {
    for orders in [ORDERS / 10, ORDERS] {
        let (house, _) = with_orders(orders);
        let (index, day_of) = (house.index, |at_ms| at_ms);
        let question = Question {
            organization: SHOP,
            index,
            time_ms: 0..u64::MAX,
            by: By::Showtime,
            showtimes: None,
            day_of: &day_of,
        };
        measure(&format!("a report of {orders} orders"), || (), |()| house.state.report(&question));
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
        ("message", message),
        ("books", books),
        ("snapshot", under_a_snapshot),
    ];
    let named: Vec<String> = std::env::args().skip(1).filter(|word| !word.starts_with('-')).collect();
    for (_, run) in all.iter().filter(|(name, _)| named.is_empty() || named.iter().any(|one| one == name)) {
        run();
    }
}
