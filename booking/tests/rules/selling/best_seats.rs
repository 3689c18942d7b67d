//! Compares the best-available search with a brute-force search.

use std::collections::BTreeSet;

use booking::catalogue::OrphanRule;
use booking::command::{BestAvailable, UpdateShowtime};
use booking::ids::{PlanId, ShowtimeId, VenueId};
use booking::selling::best_available;
use booking::selling::inventory::Inventory;
use booking::{Actor, Command, limits};

use crate::fixture::{Fixture, KEY, RowSpec, SHOP, place_hold, plan};

const PLAN: PlanId = PlanId(1);

fn criteria(quantity: u32, spread: u32) -> BestAvailable {
    BestAvailable { quantity, tier: None, section: None, accessible: 0, spread, pick: Vec::new(), types: Vec::new() }
}

/// The free seats that would have no free neighbour in their run once `taken` are taken.
fn orphan_seats(inventory: &Inventory, taken: &[u32]) -> BTreeSet<u32> {
    let free = |seat: &u32| inventory.is_free(*seat) && !taken.contains(seat);
    let orphans_in_run = |run: &booking::catalogue::plans::Run| -> Vec<u32> {
        let has_free_neighbour =
            |seat: u32| [seat.wrapping_sub(1), seat + 1].into_iter().any(|n| run.seats().contains(&n) && free(&n));
        run.seats().filter(|seat| free(seat) && !has_free_neighbour(*seat)).collect()
    };
    inventory.plan().runs.iter().flat_map(orphans_in_run).collect()
}

/// The adjacent free seats with the smallest sum of squared distances to the focal point; the first wins a tie. Unless
/// `allow_orphans` is set, only choices that create no new orphan seat count.
fn brute_force(inventory: &Inventory, quantity: u32, allow_orphans: bool) -> Option<Vec<u32>> {
    let plan = inventory.plan();
    let windows = plan.runs.iter().flat_map(|run| run.first..(run.first + run.len + 1).saturating_sub(quantity));
    let before = orphan_seats(inventory, &[]);
    let fits = windows.filter(|first| {
        let seats: Vec<u32> = (*first..first + quantity).collect();
        let one_run = plan.run_of(*first) == plan.run_of(first + quantity - 1);
        let free = one_run && seats.iter().all(|seat| inventory.is_free(*seat));
        free && (allow_orphans || orphan_seats(inventory, &seats).is_subset(&before))
    });
    let distance = |seat: u32| plan.seats[seat as usize].at.distance_squared(plan.focal_point) / u64::from(quantity);
    let best = fits.min_by_key(|first| ((*first..first + quantity).map(distance).sum::<u64>(), *first));
    best.map(|first| (first..first + quantity).collect())
}

/// A fixture with a showtime whose rows differ in length, some with a gap.
fn setup(rows: usize) -> (Fixture, ShowtimeId) {
    let labels: Vec<String> = (0..rows).map(|n| format!("R{n}")).collect();
    let row = |(n, label)| {
        let (seats, gap) = (6 + n as u32 * 7 % 9, (n % 3 == 0).then_some(4));
        RowSpec { section: "hall", label, seats, category: "seat", gap, special: &[] }
    };
    let rows: Vec<RowSpec> = labels.iter().map(String::as_str).enumerate().map(row).collect();
    let plan = plan(PLAN, SHOP, VenueId(1), &rows, &[]);
    let mut fixture = Fixture::new();
    let id = fixture.open(10, &plan);
    (fixture, id)
}

#[test]
fn best_available_matches_brute_force() {
    for rule in [OrphanRule::Off, OrphanRule::Strict] {
        let (mut fixture, id) = setup(14);
        let showtime = fixture.state.showtime(id).unwrap();
        let (expected, mut details) = (showtime.version, showtime.details.clone());
        (details.orphan_rule, details.orphan_rule_until_percent) = (rule, 100);
        fixture.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id, expected, details }.into()));
        let seats = fixture.state.inventory(id).unwrap().plan().seats.len() as u64;
        let (mut rng, mut together, mut apart) = (seeded::Rng(7), 0, 0);
        for n in 0..400 {
            let seat = rng.below(seats) as u32;
            if fixture.state.inventory(id).unwrap().is_free(seat) {
                let held = fixture.apply_as(Actor::Key(KEY), place_hold(n, id, PLAN, &[seat]), None);
                assert!(held.reply.is_ok(), "staff may leave single seats over");
            }
            let (inventory, showtime) = (fixture.state.inventory(id).unwrap(), fixture.state.showtime(id).unwrap());
            for quantity in 1..=5 {
                let picked =
                    best_available::pick(inventory, showtime, &criteria(quantity, 0), &[], booking::RULES_VERSION);
                let (side_by_side, rows) = best_available::quality(inventory.plan(), &picked);
                let without_orphans =
                    (rule != OrphanRule::Off).then(|| brute_force(inventory, quantity, false)).flatten();
                if let Some(expected) = without_orphans.or_else(|| brute_force(inventory, quantity, true)) {
                    assert_eq!(picked, expected, "{rule:?}: {quantity} after {n}");
                    assert!(side_by_side && rows == 1);
                    together += 1;
                } else if !picked.is_empty() {
                    assert_eq!(picked.len(), quantity as usize);
                    assert!(picked.iter().all(|seat| inventory.is_free(*seat)));
                    assert!(!side_by_side, "{quantity} after {n}: {picked:?}");
                    apart += 1;
                }
            }
        }
        assert!(together > 300 && apart > 10, "{together} {apart}");
    }
}

#[test]
fn simultaneous_buyers_get_disjoint_seats() {
    let (fixture, id) = setup(60);
    let (inventory, showtime) = (fixture.state.inventory(id).unwrap(), fixture.state.showtime(id).unwrap());
    for quantity in 1..=4 {
        let pick = |spread| {
            best_available::pick(inventory, showtime, &criteria(quantity, spread), &[], booking::RULES_VERSION)
        };
        let picks: BTreeSet<Vec<u32>> = (1..=16).map(pick).collect();
        let seats: BTreeSet<u32> = picks.iter().flatten().copied().collect();
        assert_eq!(seats.len(), picks.len() * quantity as usize, "two choices share a seat: {picks:?}");
        assert!(picks.len() >= 5, "{quantity}: {picks:?}");
        assert!(picks.contains(&pick(0)), "the very best is one of them");
    }
    assert!(
        best_available::pick(
            inventory,
            showtime,
            &criteria(limits::GROUP_PLACES_MAX + 1, 0),
            &[],
            booking::RULES_VERSION
        )
        .is_empty()
    );
}
