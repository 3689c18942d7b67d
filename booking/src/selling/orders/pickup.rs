//! Tickets that have been sold, usually by phone, and wait at the box office until their buyer comes.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Order, OrderStep, Ticket, add_step, change};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, SetPickup};
use crate::finance::refunds::find;
use crate::state::{Context, State};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Pickup {
    Waiting,
    Collected,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, actor: Actor, c: &SetPickup) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    if *order.pickup == c.pickup {
        return Ok(order);
    } else if c.pickup.is_some() && !order.tickets.iter().any(Ticket::is_valid) {
        return Err(Conflict::NoTicketsToPickUp.into());
    }
    change(state, cx, c.order, |order, now_ms| {
        *order.pickup = c.pickup;
        add_step(order, now_ms, actor, OrderStep::PickupChanged(c.pickup));
    });
    find(state, c.order, None)
}
