//! Decides who may hold seats while a queue is on, and how many. One admission allows as many places as one order, so
//! sharing a queue ticket gains nothing. API clients (partners) share a percentage of all places, and staff have no
//! limit.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::Actor;
use crate::command::rejection::{Conflict, Rejection};
use crate::identity::api_keys::Scope;
use crate::ids::{HoldId, ShowtimeId};
use crate::selling::holds::{Hold, HoldState};
use crate::selling::orders::Order;
use crate::selling::queues::turnout::Stage;
use crate::selling::queues::{Line, Queue};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;
use crate::{Added, rules_version};

/// A prior for the average party size, as (people, places). It is added to the observed counts, so that the first few
/// holds do not skew the average.
const PARTY_SIZE_PRIOR: (u64, u64) = (8, 20);

/// A position in a queue, which a node has read from a verified queue ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct QueuePosition {
    pub serial: u64,
    pub line: Line,
    pub position: u32,
}

/// The places of one hold, which count against an admission or against the partners' share. Keyed by the hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Claim {
    pub serial: u64,
    /// The line, the position, and the first position of the batch that it was admitted in. `None` for a partner.
    pub admission: Option<(Line, u32, u32)>,
    pub places: u32,
    /// Whether the hold has become an order.
    pub is_ordered: bool,
    /// Like the next, the seconds since the admission.
    pub held_after_s: Added<u16, 13>,
    pub ordered_after_s: Added<u16, 13>,
}

impl Claim {
    /// `None` for a partner, and once the batch has been purged.
    fn seconds_since_admission(&self, state: &State, now_ms: u64) -> Option<u16> {
        let (line, _, first) = self.admission.filter(|_| state.follows(rules_version::QUEUE_TURNOUT))?;
        let batch = state.queues.batches.get(&(self.serial, line, first))?;
        u16::try_from(now_ms.saturating_sub(batch.at_ms) / 1_000).ok()
    }
}

/// The counters that are kept for each queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Counter {
    /// Places in holds that may still lapse.
    Held,
    Partners,
    /// The places taken by all admitted people.
    Places,
    Buyers,
    Position(Line, u32),
    Batch(Line, u32),
    /// The claims of a batch that have reached a stage.
    Reached(Stage, Line, u32),
    /// The claims that have reached a stage this many seconds after their admission.
    Delay(Stage, u16),
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ClaimIndex {
    counters: ChunkMap<(u64, Counter), u32>,
    pub(super) holds: ChunkMap<(u64, HoldId), ()>,
}

impl ClaimIndex {
    fn get(&self, serial: u64, counter: Counter) -> u32 {
        self.counters.get(&(serial, counter)).copied().unwrap_or(0)
    }
}

impl Index<Claim> for ClaimIndex {
    type Entry = (HoldId, Claim);

    fn entry(hold: HoldId, claim: &Arc<Claim>) -> Self::Entry {
        (hold, **claim)
    }

    fn set(&mut self, &(hold, claim): &Self::Entry, present: bool) {
        let Claim { serial, admission, places, is_ordered, held_after_s, ordered_after_s } = claim;
        self.holds.set((serial, hold), (), present);
        // Returns whether the counter was zero before, or is zero now.
        let mut add = |counter: Counter, count: u32| {
            let before = self.get(serial, counter);
            let after = if present { before + count } else { before.saturating_sub(count) };
            self.counters.set((serial, counter), after, after > 0);
            before == 0 || after == 0
        };
        if !is_ordered {
            add(Counter::Held, places);
        }
        if let Some((line, position, batch)) = admission {
            add(Counter::Places, places);
            add(Counter::Batch(line, batch), places);
            if add(Counter::Position(line, position), places) {
                add(Counter::Buyers, 1);
            }
            let ordered = is_ordered.then_some((Stage::Order, ordered_after_s));
            for (stage, after_s) in std::iter::once((Stage::Hold, held_after_s)).chain(ordered) {
                add(Counter::Reached(stage, line, batch), 1);
                if let Some(after_s) = *after_s {
                    add(Counter::Delay(stage, after_s), 1);
                }
            }
        } else {
            add(Counter::Partners, places);
        }
    }
}

/// The quota that a new hold will count against, and how many places are left in it.
pub(crate) struct Allowance {
    claim: Claim,
    left: u32,
}

/// Finds the caller's allowance, or rejects a caller who has to queue first. `None` if no limit applies.
pub(crate) fn allowance(
    state: &State,
    showtime: &Showtime,
    actor: Actor,
    entrance: Option<QueuePosition>,
    now_ms: u64,
) -> Result<Option<Allowance>, Rejection> {
    let Some(queue) = state.queue(showtime.id).filter(|queue| queue.settings.is_on) else { return Ok(None) };
    let (serial, counters) = (queue.serial, state.queues.claims.index());
    let allow = |admission, left| {
        let unknown = Added(None);
        let mut claim =
            Claim { serial, admission, places: 0, is_ordered: false, held_after_s: unknown, ordered_after_s: unknown };
        *claim.held_after_s = claim.seconds_since_admission(state, now_ms);
        Ok(Some(Allowance { claim, left }))
    };
    if let Some(QueuePosition { line, position, .. }) = entrance.filter(|entrance| entrance.serial == serial)
        && let Some((batch, _)) = state.active_batch(queue, line, position, now_ms)
    {
        let left = showtime
            .details
            .max_places_per_order
            .saturating_sub(counters.get(serial, Counter::Position(line, position)));
        return allow(Some((line, position, batch)), left);
    }
    match (actor, state.may(actor, showtime.organization, Scope::Sell)) {
        (Actor::Node, _) | (Actor::User(_), true) => Ok(None),
        (Actor::Key(_) | Actor::Client(_), true) => {
            let total_places = state.inventory(showtime.id).map_or(0, |inventory| inventory.plan().places());
            let share = (u64::from(total_places) * u64::from(queue.settings.partners_share) / 100) as u32;
            allow(None, share.saturating_sub(state.taken_by_partners(queue)))
        }
        _ => Err(Conflict::QueueRequired.into()),
    }
}

impl Allowance {
    /// Counts a hold against the allowance, or rejects the hold if it has more places than are left.
    pub(crate) fn spend(self, state: &mut State, cx: &mut Context, hold: HoldId, places: u32) -> Result<(), Rejection> {
        if places > self.left {
            let why =
                if self.claim.admission.is_some() { Conflict::QueueAllowanceExceeded } else { Conflict::QueueRequired };
            return Err(why.into());
        }
        state.queues.claims.insert(&mut cx.journal, hold, Arc::new(Claim { places, ..self.claim }));
        Ok(())
    }
}

/// Counts a changed hold with its new number of places, or rejects the change if that exceeds the allowance. A hold
/// from an admission keeps it after the turn has ended. Any other hold needs an allowance only in order to grow.
pub(crate) fn hold_changed(
    state: &mut State,
    cx: &mut Context,
    showtime: &Showtime,
    actor: Actor,
    entrance: Option<QueuePosition>,
    hold: &Hold,
    places: u32,
) -> Result<(), Rejection> {
    let claim = state.queues.claims.get(&hold.id).map(|claim| **claim);
    let available = if places <= hold.places.count() {
        None
    } else if let Some(claim @ Claim { serial, admission: Some((line, position, _)), .. }) = claim {
        let taken = state.queues.claims.index().get(serial, Counter::Position(line, position));
        Some(Allowance { claim, left: showtime.details.max_places_per_order.saturating_sub(taken) })
    } else {
        allowance(state, showtime, actor, entrance, cx.now_ms)?
    };
    if let Some(Allowance { claim: new, left }) = available {
        let own = claim.filter(|old| (old.serial, old.admission) == (new.serial, new.admission));
        return Allowance { claim: new, left: left + own.map_or(0, |old| old.places) }
            .spend(state, cx, hold.id, places);
    }
    state.queues.claims.update(&mut cx.journal, hold.id, |claim| claim.places = places);
    Ok(())
}

/// Returns the places of an ended hold to the allowance, unless the hold became an order.
pub(crate) fn hold_ended(state: &mut State, cx: &mut Context, hold: HoldId, hold_state: HoldState) {
    if matches!(hold_state, HoldState::Confirmed(_)) {
        let after_s = state.queues.claims.get(&hold).and_then(|claim| claim.seconds_since_admission(state, cx.now_ms));
        state.queues.claims.update(&mut cx.journal, hold, |claim| {
            claim.is_ordered = true;
            *claim.ordered_after_s = after_s;
        });
    } else {
        state.queues.claims.remove(&mut cx.journal, hold);
    }
}

/// Returns the places of an order that ended unpaid to the allowance, so that the buyer can choose again.
pub(crate) fn order_ended(state: &mut State, cx: &mut Context, order: &Order) {
    for part in &order.parts {
        state.queues.claims.remove(&mut cx.journal, part.hold);
    }
}

impl State {
    /// The number of places that were held through a queue and are not ordered yet.
    pub fn held_from_queue(&self, queue: &Queue) -> u32 {
        self.queues.claims.index().get(queue.serial, Counter::Held)
    }

    /// How many places API clients have taken from their share.
    pub fn taken_by_partners(&self, queue: &Queue) -> u32 {
        self.queues.claims.index().get(queue.serial, Counter::Partners)
    }

    pub(super) fn taken_by_batch(&self, queue: &Queue, line: Line, first: u32) -> u32 {
        self.queues.claims.index().get(queue.serial, Counter::Batch(line, first))
    }

    pub(super) fn reached_by_batch(&self, queue: &Queue, stage: Stage, line: Line, first: u32) -> u32 {
        self.queues.claims.index().get(queue.serial, Counter::Reached(stage, line, first))
    }

    /// How many claims have reached a stage after each number of seconds, quickest first.
    pub(super) fn delays(&self, queue: &Queue, stage: Stage) -> impl Iterator<Item = (u64, u32)> {
        let key = |after_s| (queue.serial, Counter::Delay(stage, after_s));
        self.queues.claims.index().counters.range(key(0)..=key(u16::MAX)).filter_map(|((_, counter), count)| {
            let Counter::Delay(_, after_s) = counter else { return None };
            Some((u64::from(*after_s), *count))
        })
    }

    /// The average number of places that one person takes, in tenths.
    pub(super) fn party_size_tenths(&self, showtime: ShowtimeId, queue: &Queue) -> u64 {
        let sum = |sum| u64::from(self.queues.claims.index().get(queue.serial, sum));
        let max_places = self.showtime(showtime).map_or(1, |showtime| showtime.details.max_places_per_order);
        (10 * (sum(Counter::Places) + PARTY_SIZE_PRIOR.1) / (sum(Counter::Buyers) + PARTY_SIZE_PRIOR.0))
            .min(10 * u64::from(max_places))
            .max(10)
    }
}
