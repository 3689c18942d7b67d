//! Handing out extras. Any valid ticket of an order collects the extras that go with it, each of them once.

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, CollectExtras, text};
use crate::ids::OrderId;
use crate::limits;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{OrderState, change};
use crate::state::{Context, State};

impl State {
    /// The lines that the command would mark now, as orders and positions.
    pub fn plan_collection(&self, c: &CollectExtras) -> Result<Box<[(OrderId, u16)]>, Rejection> {
        text::count("lines", c.lines.len(), 0, limits::LINES_PER_ORDER_MAX)?;
        let order = self.order_of_ticket(c.ticket).filter(|order| order.organization == c.organization);
        let (order, ticket) = order
            .and_then(|order| Some((order, order.ticket(c.ticket)?)))
            .ok_or(Rejection::NotFound(Resource::Ticket))?;
        let showtime = self.showtime_of(order, ticket)?.id;
        if !c.is_undo && (!ticket.is_valid() || c.generation.is_some_and(|generation| generation != ticket.generation))
        {
            return Err(Conflict::TicketCannotCollect.into());
        }
        let paid = self.with_additions(order).filter(|own| own.state != OrderState::Pending);
        let all = paid.flat_map(|own| {
            let left =
                own.extras().filter(|(nth, _, extra)| self.is_extra_for(extra, showtime) && own.left_of_line(*nth) > 0);
            left.map(|(nth, _, extra)| ((own.id, nth), extra.collected.is_some()))
        });
        let all: Vec<_> = all.filter(|(line, _)| c.lines.is_empty() || c.lines.contains(line)).collect();
        if all.is_empty() || all.len() < c.lines.len() {
            return Err(Conflict::NothingToCollect.into());
        }
        let open = all.iter().filter(|(_, is_collected)| *is_collected == c.is_undo);
        let open: Box<[_]> = open.map(|(line, _)| *line).collect();
        if !c.is_undo && (open.is_empty() || open.len() < c.lines.len()) {
            return Err(Conflict::AlreadyCollected.into());
        }
        Ok(open)
    }
}

pub(crate) fn collect(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CollectExtras,
) -> Result<Box<[(OrderId, u16)]>, Rejection> {
    let open = state.plan_collection(c)?;
    for &(id, nth) in &open {
        change(state, cx, id, |order, now_ms| {
            let line = order.lines.as_mut().and_then(|lines| lines.get_mut(usize::from(nth)));
            if let Some(extra) = line.and_then(OrderLine::extra_mut) {
                extra.collected = (!c.is_undo).then_some((now_ms, actor));
            }
        });
    }
    Ok(open)
}
