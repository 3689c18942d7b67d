//! A showtime is at another time, or not at all: everybody with a ticket is told, a bounded number with each tick, in the
//! order of their orders. How far that is stands in the showtime's record, so whoever leads goes on from there. News
//! that come meanwhile take the place of those before: nobody is told what is no longer so.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::catalogue::showtimes::set_telling;
use crate::catalogue::{Showtime, ShowtimeDetails, ShowtimeState};
use crate::ids::{OrderId, ShowtimeId, TicketId};
use crate::letters::{self, Letter};
use crate::limits;
use crate::state::{Context, State};

/// What became of a showtime. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Turn {
    /// It takes place at another time; before it was to begin then, in ms.
    Moved(u64),
    /// It takes place at a time that is not known yet.
    Postponed,
    /// It does not take place.
    Cancelled,
}

/// News for one who has tickets.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct News {
    /// Of which showtime.
    pub showtime: ShowtimeId,
    /// The order with the tickets.
    pub order: OrderId,
    /// The ticket of somebody whom it was passed on to; none: it is for the buyer.
    pub ticket: Option<TicketId>,
    /// What became of it.
    pub turn: Turn,
}

/// How far a showtime's buyers have been told.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Telling {
    /// What.
    pub turn: Turn,
    /// Orders up to this one have had their turn.
    pub upto: OrderId,
}

/// What a change of a showtime means for whoever has tickets; none if nothing that matters to them.
pub(crate) fn turn(before: &Showtime, after: &ShowtimeDetails, now_ms: u64) -> Option<Turn> {
    use ShowtimeState::{Cancelled, Closed, Draft, OnSale, Postponed};
    let (was, from_ms) = (before.details.state, before.details.starts_at_ms);
    match after.state {
        Cancelled => (was != Cancelled).then_some(Turn::Cancelled),
        Postponed => (was != Postponed).then_some(Turn::Postponed),
        // A date that is put right afterwards is no news.
        Draft | OnSale | Closed => {
            let moved = was == Postponed || from_ms != after.starts_at_ms;
            (moved && after.starts_at_ms.max(from_ms) > now_ms).then_some(Turn::Moved(from_ms))
        }
    }
}

/// Has everybody with a ticket told.
pub(crate) fn begin(state: &mut State, cx: &mut Context, id: ShowtimeId, turn: Turn) {
    if state.orders_of_showtime(id).next().is_some() {
        set_telling(state, cx, id, Some(Telling { turn, upto: OrderId(0) }));
    }
}

/// Writes the next letters.
pub(crate) fn go_on(state: &mut State, cx: &mut Context) {
    let Some(id) = state.next_showtime_to_tell() else { return };
    let Some(telling) = state.showtime(id).and_then(|showtime| showtime.telling.clone()) else {
        return;
    };
    let rest = OrderId(telling.upto.0.saturating_add(1))..=OrderId(u128::MAX);
    let (mut news, mut upto, mut looked_at) = (Vec::new(), telling.upto, 0);
    let mut orders = state.orders_of_showtime_within(id, rest);
    while news.len() < limits::TOLD_PER_TICK_MAX && looked_at < limits::TOLD_PER_TICK_MAX {
        let Some(order) = orders.next() else { break };
        (upto, looked_at) = (order.id, looked_at + 1);
        let here = |part: u16| order.parts.get(usize::from(part)).is_some_and(|part| part.showtime == id);
        let mut told = BTreeSet::new();
        for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid() && here(ticket.part)) {
            let holder = ticket.holder.as_ref().map(|holder| (&holder.email, Some(ticket.id)));
            for (to, ticket) in [Some((&order.buyer.email, None)), holder].into_iter().flatten() {
                if told.insert(to.trim_ascii().to_ascii_lowercase()) {
                    news.push((to.clone(), News { showtime: id, order: order.id, ticket, turn: telling.turn }));
                }
            }
        }
    }
    let done = orders.next().is_none();
    drop(orders);
    for (to, news) in news {
        letters::write(state, cx, &to, Letter::Showtime(Box::new(news)));
    }
    set_telling(state, cx, id, (!done).then_some(Telling { turn: telling.turn, upto }));
}
