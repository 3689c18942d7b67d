//! Takes back imported tickets that an imported season ticket replaces. Their price leaves the books the way it came,
//! as paid elsewhere, so nothing is owed and nobody is told.

use itertools::Itertools as _;

use super::{Fees, NewRefund, RefundCause, RefundState, new_record, void_and_pay_back};
use crate::command::rejection::{Conflict, Rejection};
use crate::ids::{OrganizationId, RefundId, TicketId};
use crate::limits;
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{Order, Payment, Ticket, change};
use crate::state::{Context, State};

impl Order {
    /// Whether a ticket is still as another system has sold it, and was paid there.
    pub fn is_replaceable(&self, ticket: &Ticket) -> bool {
        matches!(self.payment, Payment::Imported(_))
            && self.imported_debt.is_none()
            && self.season_seats().is_empty()
            && self.exchanges().is_empty()
            && self.stored_lines().is_empty()
            && self.refunds.len() < limits::REFUNDS_PER_ORDER_MAX
            && ticket.is_valid()
            && ticket.holder.is_none()
    }
}

pub(crate) fn replace(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    ids: &[TicketId],
) -> Result<(), Rejection> {
    for id in ids.iter().unique() {
        let order = state.order_of_ticket(*id);
        let order =
            order.filter(|order| order.organization == organization).cloned().ok_or(Conflict::NothingToRefund)?;
        let tickets =
            [order.ticket(*id).filter(|one| order.is_replaceable(one)).cloned().ok_or(Conflict::NothingToRefund)?];
        let id = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
        cx.refunds_created += 1;
        let refund =
            new_record(state, &order, &tickets, NewRefund { id, fees: Fees::Returned, reason: "", lines: None });
        void_and_pay_back(state, cx, cx.actor, &order, &tickets, refund, None);
        change(state, cx, order.id, |order, _| {
            for refund in order.refunds.iter_mut().filter(|refund| refund.id == id) {
                (*refund.cause, refund.state) = (Some(RefundCause::Replaced), RefundState::Done);
            }
        });
    }
    Ok(())
}
