//! Measures best-available seat selection for parties of 1 to 10 while an arena of 20,000 seats sells out, and asserts
//! time limits. The arena is sold out twice: with the seats that the search picks, and with random seats, which
//! fragments the free seats far more than real buyers do.

#![expect(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "benchmarks read the clock and print their results"
)]
#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "benchmarks may panic")]

use std::hint::black_box;
use std::time::{Duration, Instant};

use booking::catalogue::OrphanRule;
use booking::command::{BestAvailable, UpdateShowtime};
use booking::ids::{KeyId, PlanId, ShowtimeId};
use booking::selling::best_available;
use booking::state::invariants;
use booking::{Actor, Command};
use seeded::Rng;

use fixture::{Fixture, SHOP, arena, place_hold, sell};

#[path = "../tests/rules/fixture.rs"]
#[expect(dead_code, reason = "the tests need more of it")]
mod fixture;

const PLAN: PlanId = PlanId(1);
const SEATS: u32 = 20_000;
/// When seats are sold at random, the search is timed for one in this many parties.
const MEASURED_EVERY: u128 = 8;
const MEDIAN_MAX: Duration = Duration::from_micros(20);
const P99_MAX: Duration = Duration::from_micros(200);

/// A fixture with one showtime that forbids orphan seats.
fn strict_showtime() -> (Fixture, ShowtimeId) {
    let mut fixture = Fixture::new();
    let id = fixture.open(10, &arena(PLAN));
    let showtime = fixture.state.showtime(id).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    details.orphan_rule = OrphanRule::Strict;
    fixture.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id, expected, details }.into()));
    (fixture, id)
}

/// Sells out the arena. Returns the duration of each pick in ten groups, by the share of seats sold at that point (0 to
/// 10 %, 10 to 20 %, and so on).
fn sell_out(at_random: bool) -> Vec<Vec<Duration>> {
    let (mut fixture, id) = strict_showtime();
    let mut rng = Rng(7);
    let mut times = vec![Vec::new(); 10];
    let mut sold = 0;
    for n in 1.. {
        let quantity = 1 + rng.below_u32(10);
        let spread = rng.below_u32(1_000);
        let criteria = BestAvailable {
            quantity,
            tier: None,
            section: None,
            accessible: 0,
            spread,
            pick: Vec::new(),
            types: Vec::new(),
        };
        let seats = {
            let (inventory, showtime) = (fixture.state.inventory(id).unwrap(), fixture.state.showtime(id).unwrap());
            if !at_random || n % MEASURED_EVERY == 0 {
                let began = Instant::now();
                let picked = black_box(best_available::pick(
                    inventory,
                    showtime,
                    black_box(&criteria),
                    &[],
                    booking::RULES_VERSION,
                ));
                times[(sold * 10 / SEATS).min(9) as usize].push(began.elapsed());
                if at_random { Vec::new() } else { picked }
            } else {
                (0..quantity).map(|_| rng.below_u32(SEATS)).filter(|seat| inventory.is_free(*seat)).collect()
            }
        };
        let mut seats = seats;
        seats.sort_unstable();
        seats.dedup();
        if !seats.is_empty() {
            sold += seats.len() as u32;
            // Staff are exempt from the orphan seat rule.
            let held = fixture.apply_as(Actor::Key(KeyId(1)), place_hold(n, id, PLAN, &seats), None);
            assert!(held.reply.is_ok());
            fixture.must(sell(n, n));
        } else if !at_random && quantity == 1 || sold > SEATS - 20 {
            break;
        }
        fixture.now_ms += 1;
    }
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    times
}

fn main() {
    for (name, at_random) in [("best available", false), ("seats at random", true)] {
        let mut all = Vec::new();
        for (tenth, mut times) in sell_out(at_random).into_iter().enumerate() {
            times.sort_unstable();
            let at = |percent: usize| times.get(times.len() * percent / 100).copied().unwrap_or_default();
            println!(
                "{name}, {:>3} % gone: {:>5} picks, median {:?}, p99 {:?}, worst {:?}",
                tenth * 10,
                times.len(),
                at(50),
                at(99),
                times.last().copied().unwrap_or_default()
            );
            all.append(&mut times);
        }
        all.sort_unstable();
        let at = |percent: usize| all.get(all.len() * percent / 100).copied().unwrap_or_default();
        println!("{name}, all: {} picks, median {:?}, p99 {:?}", all.len(), at(50), at(99));
        assert!(at(50) <= MEDIAN_MAX && at(99) <= P99_MAX, "slower than promised");
    }
}
