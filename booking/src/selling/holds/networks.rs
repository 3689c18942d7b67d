//! Keeps one script from holding a showtime off sale. Nothing is limited while more places are on sale than in baskets.
//! Beyond that, one network gets at most half of what is left, and has to wait if it keeps letting places go.
//!
//! Many people can share a network, so paying for places frees its share at once, and excuses those who gave up.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Hold, HoldState};
use crate::catalogue::Showtime;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Access, PlaceHold};
use crate::ids::{HoldId, ShowtimeId};
use crate::limits;
use crate::selling::inventory::PlaceState;
use crate::selling::orders::OrderState;
use crate::state::{Context, State};

/// A keyed hash of a visitor's IPv4 address or IPv6 site.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Network(pub u32);

impl PlaceHold {
    pub(crate) fn network(&self) -> Option<Network> {
        if let Some(Access::Visitor(network)) = self.access.as_deref() { Some(*network) } else { None }
    }
}

/// What has become of a network's recent holds at one showtime.
#[derive(Default)]
struct Usage {
    /// The places in baskets and unpaid orders.
    unpaid_places: u32,
    /// The holds that are active, or in an order that stands.
    kept: u32,
    abandoned: u32,
    last_abandoned_ms: u64,
}

impl Usage {
    fn of<'a>(state: &State, holds: impl Iterator<Item = &'a Arc<Hold>>) -> Self {
        let mut usage = Self::default();
        for hold in holds {
            let order = if let HoldState::Confirmed(id) = hold.state { state.order_in_memory(id) } else { None };
            let abandoned_ms = match order {
                Some(order) if order.was_paid() || order.state == OrderState::Pending => None,
                Some(order) => Some(state.updated_at_ms(order)),
                None => hold.ended_at_ms,
            };
            if let Some(at_ms) = abandoned_ms {
                usage.abandoned += 1;
                usage.last_abandoned_ms = usage.last_abandoned_ms.max(at_ms);
            } else {
                usage.kept += 1;
                usage.unpaid_places +=
                    if order.is_some_and(|order| order.was_paid()) { 0 } else { hold.places.count() };
            }
        }
        usage
    }
}

fn newest_holds(state: &State, showtime: ShowtimeId, network: Network) -> impl Iterator<Item = &Arc<Hold>> {
    let all = (showtime, network, HoldId(0))..=(showtime, network, HoldId(u128::MAX));
    let ids = state.holds.all.index().by_network.range(all).rev().take(limits::NETWORK_HOLDS_COUNTED_MAX);
    ids.filter_map(|((.., id), ())| state.hold(*id))
}

/// Checks that a network may hold `added` more places.
pub(crate) fn check(
    state: &State,
    showtime: &Showtime,
    network: Option<Network>,
    added: u32,
    now_ms: u64,
) -> Result<(), Rejection> {
    let Some(network) = network.filter(|_| added > 0) else { return Ok(()) };
    let left = state.free_for_sale(showtime.id).saturating_sub(added);
    let held = state.inventory(showtime.id).map_or(0, |inventory| inventory.total().get(PlaceState::Held));
    if held + added <= left {
        return Ok(());
    }
    let usage = Usage::of(state, newest_holds(state, showtime.id, network));
    let has_its_share = usage.unpaid_places > 0 && usage.unpaid_places + added > left.max(limits::NETWORK_PLACES_MIN);
    let must_wait = usage.abandoned > limits::NETWORK_ABANDONED_MAX + 2 * usage.kept
        && now_ms < usage.last_abandoned_ms + showtime.details.hold_ttl_ms;
    if has_its_share || must_wait { Err(Conflict::NetworkLimit.into()) } else { Ok(()) }
}

/// Counts every date of a package's hold for the network, if there is one.
pub(crate) fn set(state: &mut State, cx: &mut Context, hold: &Hold, network: Option<Network>) {
    for id in hold.other_dates().chain([hold.id]).filter(|_| network.is_some()) {
        state.holds.all.update(&mut cx.journal, id, |hold| *hold.network = network);
    }
}
