//! The orphan rule: if a showtime enables it, a hold must not leave an isolated free seat when the party could sit
//! elsewhere. The rule does not apply to staff, and is suspended once most seats are taken.

use crate::catalogue::plans::Run;
use crate::catalogue::{OrphanRule, Showtime};
use crate::command::rejection::Rejection;
use crate::selling::best_available;
use crate::selling::inventory::Inventory;

/// Rejects the seats if taking them creates a new orphan seat and there is an alternative that does not: the same
/// number of adjacent seats in the same run, or anywhere in the same price tier.
pub(crate) fn check(inventory: &Inventory, showtime: &Showtime, seats: &[u32], rules: u32) -> Result<(), Rejection> {
    let rule = showtime.details.orphan_rule;
    if !inventory.orphan_rule_applies(showtime) || leaves_no_orphan(inventory, rule, seats) {
        return Ok(());
    }
    let mut sorted = seats.to_vec();
    sorted.sort_unstable();
    let shifted = suggest_shift(inventory, rule, &sorted);
    let suggestion = if shifted.is_empty() { suggest_elsewhere(inventory, showtime, &sorted, rules) } else { shifted };
    if suggestion.is_empty() { Ok(()) } else { Err(Rejection::OrphanSeat { suggestion }) }
}

/// Finds the same number of adjacent seats in the same price tier that leave no orphan. Empty if there are none.
fn suggest_elsewhere(inventory: &Inventory, showtime: &Showtime, sorted: &[u32], rules: u32) -> Vec<u32> {
    let seat = sorted.first().and_then(|first| inventory.plan().seats.get(*first as usize));
    let Some((_, tier)) = seat.and_then(|seat| showtime.tier_of(seat.category)) else { return Vec::new() };
    best_available::side_by_side(inventory, showtime, sorted.len() as u32, &tier.id, rules)
}

/// Whether taking the seats creates no new orphan seat.
pub(crate) fn leaves_no_orphan(inventory: &Inventory, rule: OrphanRule, seats: &[u32]) -> bool {
    if rule == OrphanRule::Off {
        return true;
    }
    let mut sorted = seats.to_vec();
    sorted.sort_unstable();
    sorted.iter().all(|seat| !makes_orphan_beside(inventory, rule, &sorted, *seat))
}

/// The furthest that a suggestion is shifted from the requested seats, in seats. Bounds the work done for one
/// rejection.
const SUGGESTION_DISTANCE_MAX: u32 = 64;

fn makes_orphan_beside(inventory: &Inventory, rule: OrphanRule, taken: &[u32], seat: u32) -> bool {
    let Some(run) = inventory.plan().run_of(seat) else { return false };
    let beside = [seat.checked_sub(1), seat.checked_add(1)];
    beside.into_iter().flatten().any(|neighbour| {
        free_after(inventory, run, taken, neighbour)
            && is_single(inventory, run, rule, taken, neighbour)
            && !is_single(inventory, run, rule, &[], neighbour)
    })
}

fn free_after(inventory: &Inventory, run: Run, taken: &[u32], seat: u32) -> bool {
    run.seats().contains(&seat) && inventory.is_free(seat) && taken.binary_search(&seat).is_err()
}

/// Whether a free seat has no free neighbour. With `AisleOk`, a seat at either end of a run never counts as single.
fn is_single(inventory: &Inventory, run: Run, rule: OrphanRule, taken: &[u32], seat: u32) -> bool {
    let at_end = seat == run.first || seat + 1 == run.first + run.len;
    if at_end && rule == OrphanRule::AisleOk {
        return false;
    }
    let beside = [seat.checked_sub(1), seat.checked_add(1)];
    !beside.into_iter().flatten().any(|n| free_after(inventory, run, taken, n))
}

/// The nearest shift of the seats within their run that leaves no orphan. Empty if there is none, or if the seats are
/// not adjacent.
fn suggest_shift(inventory: &Inventory, rule: OrphanRule, sorted: &[u32]) -> Vec<u32> {
    let (Some(&first), n) = (sorted.first(), sorted.len() as u32) else { return Vec::new() };
    let together = sorted.iter().zip(first..).all(|(a, b)| *a == b);
    let Some(run) = inventory.plan().run_of(first).filter(|r| together && r.len >= n) else { return Vec::new() };
    let from = run.first.max(first.saturating_sub(SUGGESTION_DISTANCE_MAX));
    let upto = (run.first + run.len - n).min(first.saturating_add(SUGGESTION_DISTANCE_MAX));
    let mut starts: Vec<u32> = (from..=upto).collect();
    starts.sort_by_key(|start| start.abs_diff(first));
    let fits = |start: &u32| {
        let seats: Vec<u32> = (*start..*start + n).collect();
        seats.iter().all(|s| inventory.is_free(*s))
            && seats.iter().all(|s| !makes_orphan_beside(inventory, rule, &seats, *s))
    };
    starts.into_iter().find(fits).map_or_else(Vec::new, |start| (start..start + n).collect())
}
