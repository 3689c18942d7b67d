//! Who may hold seats while a queue is on, and how many. One turn is good for as many places as one order may have, so
//! sharing a queue ticket gains nothing. Programs with an API key have a share of the house, and staff have no limit.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::Actor;
use crate::holds::HoldState;
use crate::ids::{HoldId, ShowtimeId};
use crate::keys::Scope;
use crate::orders::Order;
use crate::queues::{Line, Queue};
use crate::rejection::{Conflict, Rejection};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;

/// Until a queue has seen some holds, it assumes that this many people took this many places.
const ASSUMED: (u64, u64) = (8, 20);

/// The place in a queue that a node has read from a queue ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entrance {
    pub serial: u64,
    pub line: Line,
    pub place: u32,
}

/// Places that count against a turn or against the partners' share. Its key is their hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Claim {
    pub serial: u64,
    /// The line, the place, and the first place of its wave. None for a partner.
    pub turn: Option<(Line, u32, u32)>,
    pub places: u32,
    /// Whether an order has taken the hold over.
    pub is_ordered: bool,
}

/// What is added up for each queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sum {
    /// Places in holds that may still lapse.
    Held,
    Partners,
    /// Places of all turns, and the turns that have any.
    Places,
    Turns,
    Turn(Line, u32),
    Wave(Line, u32),
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Sums {
    sums: ChunkMap<(u64, Sum), u32>,
    pub(super) holds: ChunkMap<(u64, HoldId), ()>,
}

impl Sums {
    fn get(&self, serial: u64, sum: Sum) -> u32 {
        self.sums.get(&(serial, sum)).copied().unwrap_or(0)
    }
}

impl Index<Claim> for Sums {
    type Entry = (HoldId, Claim);

    fn entry(hold: HoldId, claim: &Arc<Claim>) -> Self::Entry {
        (hold, **claim)
    }

    fn set(&mut self, &(hold, Claim { serial, turn, places, is_ordered }): &Self::Entry, is_there: bool) {
        self.holds.set((serial, hold), (), is_there);
        // Returns whether the sum was, or has become, nothing.
        let mut add = |sum: Sum, count: u32| {
            let before = self.get(serial, sum);
            let after = if is_there { before + count } else { before.saturating_sub(count) };
            self.sums.set((serial, sum), after, after > 0);
            before == 0 || after == 0
        };
        if !is_ordered {
            add(Sum::Held, places);
        }
        if let Some((line, place, wave)) = turn {
            add(Sum::Places, places);
            add(Sum::Wave(line, wave), places);
            if add(Sum::Turn(line, place), places) {
                add(Sum::Turns, 1);
            }
        } else {
            add(Sum::Partners, places);
        }
    }
}

/// What a hold that is about to be placed will count against, and how much room is left there.
pub(crate) struct Allowance {
    claim: Claim,
    left: u32,
}

/// Refuses whoever has to queue first. None if the hold counts against nothing.
pub(crate) fn allowance(
    state: &State,
    showtime: &Showtime,
    (actor, entrance): (Actor, Option<Entrance>),
    now_ms: u64,
) -> Result<Option<Allowance>, Rejection> {
    let Some(queue) = state.queue(showtime.id).filter(|queue| queue.settings.is_on) else { return Ok(None) };
    let (serial, sums) = (queue.serial, state.queues.claims.index());
    let allow = |turn, left| Ok(Some(Allowance { claim: Claim { serial, turn, places: 0, is_ordered: false }, left }));
    if let Some(Entrance { line, place, .. }) = entrance.filter(|entrance| entrance.serial == serial)
        && let Some((wave, _)) = state.wave_of(queue, line, place, now_ms)
    {
        let left = showtime.details.max_places_per_order.saturating_sub(sums.get(serial, Sum::Turn(line, place)));
        return allow(Some((line, place, wave)), left);
    }
    match (actor, state.may(actor, showtime.organization, Scope::Sell)) {
        (Actor::Node, _) | (Actor::User(_), true) => Ok(None),
        (Actor::Key(_) | Actor::Client(_), true) => {
            let all = state.inventory(showtime.id).map_or(0, |inventory| inventory.plan().places());
            let share = (u64::from(all) * u64::from(queue.settings.partners_share) / 100) as u32;
            allow(None, share.saturating_sub(state.taken_by_partners(queue)))
        }
        _ => Err(Conflict::QueueRequired.into()),
    }
}

impl Allowance {
    /// Counts a hold, or refuses it if it does not fit.
    pub(crate) fn spend(self, state: &mut State, cx: &mut Context, hold: HoldId, places: u32) -> Result<(), Rejection> {
        if places > self.left {
            let why = if self.claim.turn.is_some() { Conflict::TurnUsedUp } else { Conflict::QueueRequired };
            return Err(why.into());
        }
        state.queues.claims.insert(&mut cx.journal, hold, Arc::new(Claim { places, ..self.claim }));
        Ok(())
    }
}

/// Unless it was ordered, a hold that has ended counts no longer.
pub(crate) fn hold_ended(state: &mut State, cx: &mut Context, hold: HoldId, how: HoldState) {
    if matches!(how, HoldState::Confirmed(_)) {
        state.queues.claims.update(&mut cx.journal, hold, |claim| claim.is_ordered = true);
    } else {
        state.queues.claims.remove(&mut cx.journal, hold);
    }
}

/// An order has ended unpaid, so its buyer may choose again.
pub(crate) fn order_ended(state: &mut State, cx: &mut Context, order: &Order) {
    for part in &order.parts {
        state.queues.claims.remove(&mut cx.journal, part.hold);
    }
}

/// Reading.
impl State {
    /// Places that were held through a queue and are not ordered yet.
    pub fn held_from_queue(&self, queue: &Queue) -> u32 {
        self.queues.claims.index().get(queue.serial, Sum::Held)
    }

    /// How much of their share programs with an API key have used.
    pub fn taken_by_partners(&self, queue: &Queue) -> u32 {
        self.queues.claims.index().get(queue.serial, Sum::Partners)
    }

    pub(super) fn taken_by_wave(&self, queue: &Queue, line: Line, first: u32) -> u32 {
        self.queues.claims.index().get(queue.serial, Sum::Wave(line, first))
    }

    /// How many places a person takes on average, in tenths.
    pub(super) fn party_tenths(&self, showtime: ShowtimeId, queue: &Queue) -> u64 {
        let sum = |sum| u64::from(self.queues.claims.index().get(queue.serial, sum));
        let most = self.showtime(showtime).map_or(1, |showtime| showtime.details.max_places_per_order);
        (10 * (sum(Sum::Places) + ASSUMED.1) / (sum(Sum::Turns) + ASSUMED.0)).min(10 * u64::from(most)).max(10)
    }
}
