//! New codes and numbers for tickets that were lost or stolen. The old ones stop working, as a code does when
//! its ticket is transferred. Printing a ticket again with its old code changes no state, so there is no command
//! for that.

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, ReissueTickets};
use crate::finance::refunds::{self, find};
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{limits, messages, rules_version};
use std::sync::Arc;

pub(crate) fn reissue(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ReissueTickets,
) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    let tickets = refunds::tickets(&order, &c.tickets)?;
    if tickets.is_empty() {
        return Err(Conflict::NoValidTickets.into());
    }
    if tickets.iter().any(|ticket| ticket.generation >= limits::TRANSFERS_PER_TICKET_MAX) {
        return Err(Conflict::TooManyReissues.into());
    }
    let renumbers = state.follows(rules_version::ATTENDEES);
    change(state, cx, c.order, |order, now_ms| {
        for old in &tickets {
            if let Some(ticket) = order.tickets.iter_mut().find(|ticket| ticket.id == old.id) {
                ticket.generation += 1;
            }
            if renumbers {
                order.renumber(old.id);
            }
            add_step(order, now_ms, actor, OrderStep::Reissued(old.id));
        }
    });
    cx.changes.extend(order.parts.iter().map(|part| Change::AttendanceChanged(part.showtime)));
    // The link of a transferred ticket stops working along with the old code, so the holder is sent a new link.
    for ticket in &tickets {
        messages::orders::notify_transferred(state, cx, c.order, ticket.id);
    }
    find(state, c.order, None)
}
