//! When an order last changed. Its history and its scans usually say so; only the other cases need a record.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::ids::OrderId;
use crate::orders::Order;
use crate::state::{Context, State};

/// An order's last change left no time in the order itself.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Updated {
    /// The order's version after it.
    pub version: u64,
    pub at_ms: u64,
}

fn latest_ms(order: &Order) -> u64 {
    let scans = order.tickets.iter().flat_map(|ticket| &ticket.scans).map(|scan| scan.recorded_at_ms);
    order.history.last().map(|(at_ms, ..)| *at_ms).into_iter().chain(scans).fold(order.placed_at_ms, u64::max)
}

/// An order has just changed, or is gone.
pub(super) fn note(state: &mut State, cx: &mut Context, id: OrderId) {
    match state.order(id).filter(|order| latest_ms(order) < cx.now_ms).map(|order| order.version) {
        Some(version) => {
            state.notices.updated.insert(&mut cx.journal, id, Arc::new(Updated { version, at_ms: cx.now_ms }));
        }
        None => drop(state.notices.updated.remove(&mut cx.journal, id)),
    }
}

/// Reading.
impl State {
    /// When this version of an order came about, in ms.
    pub fn updated_at_ms(&self, order: &Order) -> u64 {
        let noted = self.notices.updated.get(&order.id).filter(|updated| updated.version == order.version);
        noted.map_or_else(|| latest_ms(order), |updated| updated.at_ms)
    }
}
