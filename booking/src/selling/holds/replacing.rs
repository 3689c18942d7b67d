//! Puts a new hold in the place of an unpaid order. The order's places, codes and allowances are available to the hold,
//! and nobody else can take them in between.

use std::sync::Arc;

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, CancelOrder, ReplaceOrder};
use crate::finance::payments::reports;
use crate::ids::RefundId;
use crate::selling::holds::{self, Hold};
use crate::selling::orders::OrderState;
use crate::state::{Context, State};

pub(crate) fn replace(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ReplaceOrder,
) -> Result<Arc<Hold>, Rejection> {
    let showtime = c.hold.showtime;
    let order = state.order(c.order).filter(|order| order.parts.iter().any(|part| part.showtime == showtime));
    match order.ok_or(Rejection::NotFound(Resource::Order))?.state {
        OrderState::Pending => {}
        OrderState::Cancelled | OrderState::Failed => return holds::place(state, cx, actor, &c.hold),
        OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => {
            return Err(Conflict::OrderAlreadyPaid.into());
        }
    }
    let cancel = CancelOrder { order: c.order, organization: None, refund: RefundId::default(), reason: "".into() };
    let before = (state.clone(), cx.clone());
    // Those who wait come first for the order's places, or a buyer could keep them by replacing one order after
    // another.
    let placed = if state.waiting(showtime) > 0 {
        holds::place(state, cx, actor, &c.hold)
            .and_then(|hold| reports::cancel(state, cx, actor, &cancel).map(|_| hold))
    } else {
        reports::cancel(state, cx, actor, &cancel).and_then(|_| holds::place(state, cx, actor, &c.hold))
    };
    if placed.is_err() {
        (*state, *cx) = before;
    }
    placed
}
