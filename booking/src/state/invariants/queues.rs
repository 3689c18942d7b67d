//! Invariants of queues: numbers have no gaps, nobody is admitted before the lottery, and every claim on an allowance
//! matches an active hold or has become an order.

use std::collections::BTreeSet;

use crate::selling::holds::HoldState;
use crate::selling::queues::{AdmissionBatch, Arrivals, Claim, Line, Retired};
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();

    for (id, queue) in state.queues() {
        if state.showtime(id).is_none() {
            broken.push(format!("{id} has a queue and is not there"));
        }
        let arrivals = Arrivals::scan(state).filter(|((serial, _), _)| *serial == queue.serial);
        let numbers: Vec<_> = arrivals.flat_map(|(_, arrivals)| &arrivals.0).map(|person| person.number).collect();
        for line in Line::ALL {
            let progress = queue.line(line);
            let mut given: Vec<u32> =
                numbers.iter().filter(|other| other.line == line).map(|other| other.nth).collect();
            given.sort_unstable();
            // The lowest numbers may already have been purged.
            let first = (progress.joined + 1).saturating_sub(given.len() as u32);
            if !given.into_iter().eq(first..=progress.joined) {
                broken.push(format!("the {} numbers of {id} have a gap or repeat", line.name()));
            }
            let admissible = if queue.is_drawn(line) { progress.joined } else { 0 };
            if progress.admitted > admissible || progress.drawn > admissible {
                broken.push(format!("{id} has drawn or admitted people who are not there: {progress:?}"));
            }
            let batches =
                AdmissionBatch::scan(state).filter(|((serial, other, _), _)| (*serial, *other) == (queue.serial, line));
            let mut next = None;
            for ((.., first), batch) in batches {
                if next.replace(batch.last + 1).is_some_and(|next| next != first) || batch.last > progress.admitted {
                    broken.push(format!("the admission batches of {id} skip somebody, or admit somebody twice"));
                }
            }
        }
    }
    let current = state.queues().map(|(_, queue)| queue.serial);
    let known: BTreeSet<u64> = current.chain(Retired::scan(state).map(|(serial, _)| serial)).collect();
    let mut used = (Arrivals::scan(state).map(|((serial, _), _)| serial))
        .chain(AdmissionBatch::scan(state).map(|((serial, ..), _)| serial))
        .chain(Claim::scan(state).map(|(_, claim)| claim.serial));
    if used.any(|serial| !known.contains(&serial)) {
        broken.push("some people belong to no queue and will never be forgotten".to_owned());
    }
    for (id, claim) in Claim::scan(state).filter(|(_, claim)| !claim.is_ordered) {
        if state.hold(id).is_none_or(|hold| hold.state != HoldState::Active || hold.places.count() != claim.places) {
            broken.push(format!("{id} counts against a turn, but does not hold those places"));
        }
    }
    broken
}
