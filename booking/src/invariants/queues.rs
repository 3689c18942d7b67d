//! Queues: numbers have no gaps, nobody is admitted before the draw, and claims are those of real holds.

use std::collections::BTreeSet;

use crate::holds::HoldState;
use crate::queues::{Arrivals, Claim, Line, Retired, Wave};
use crate::store::table::Stored;

use crate::state::State;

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
            let mut given: Vec<u32> = numbers.iter().filter(|of| of.line == line).map(|of| of.nth).collect();
            given.sort_unstable();
            // The first ones may have been forgotten.
            let first = (progress.joined + 1).saturating_sub(given.len() as u32);
            if !given.into_iter().eq(first..=progress.joined) {
                broken.push(format!("the {} numbers of {id} have a gap or repeat", line.name()));
            }
            let most = if queue.drawn_at_ms.is_some() { progress.joined } else { 0 };
            if progress.admitted > most || progress.drawn > most {
                broken.push(format!("{id} has drawn or admitted people who are not there: {progress:?}"));
            }
            let waves = Wave::scan(state).filter(|((serial, of, _), _)| (*serial, *of) == (queue.serial, line));
            let mut next = None;
            for ((.., first), wave) in waves {
                if next.replace(wave.last + 1).is_some_and(|next| next != first) || wave.last > progress.admitted {
                    broken.push(format!("the waves of {id} skip somebody, or admit somebody twice"));
                }
            }
        }
    }
    let current = state.queues().map(|(_, queue)| queue.serial);
    let known: BTreeSet<u64> = current.chain(Retired::scan(state).map(|(serial, _)| serial)).collect();
    let mut used = (Arrivals::scan(state).map(|((serial, _), _)| serial))
        .chain(Wave::scan(state).map(|((serial, ..), _)| serial))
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
