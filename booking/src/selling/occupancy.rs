//! How full each showtime of an event is, and which of those to come are behind the others.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::catalogue::{Showtime, ShowtimeState};
use crate::ids::{EventId, OrderId};
use crate::limits::DAY_MS;
use crate::selling::inventory::PlaceState;
use crate::state::State;

/// A showtime is behind if it is this many thousandths emptier than the median.
const BEHIND_FROM_PERMILLE: u32 = 100;

/// Numbers of places. `sold`, `reserved`, `held`, `kept`, `blocked` and `free` add up to `capacity`.
#[derive(Debug, Clone)]
pub struct Occupancy {
    pub showtime: Arc<Showtime>,
    pub capacity: u32,
    pub sold: u32,
    /// Part of `sold`.
    pub subscribers: u32,
    /// Part of `sold`.
    pub comps: u32,
    /// Part of `sold`.
    pub last_week: u32,
    pub reserved: u32,
    /// In baskets and in unpaid orders.
    pub held: u32,
    /// For subscribers who have not answered yet.
    pub kept: u32,
    pub blocked: u32,
    pub free: u32,
    /// Whether it has yet to begin, and its sale has opened.
    pub is_selling: bool,
    /// If it is behind: the places that it lacks to reach the median.
    pub behind_by: Option<u32>,
}

impl Occupancy {
    fn sellable(&self) -> u32 {
        self.capacity - self.blocked - self.kept
    }

    /// The sold and reserved places, in thousandths of those that can be sold.
    pub fn permille(&self) -> u32 {
        ((self.sold + self.reserved) * 1_000).checked_div(self.sellable()).unwrap_or(1_000)
    }
}

#[derive(Debug, Clone)]
pub struct EventOccupancy {
    /// By start time.
    pub showtimes: Vec<Occupancy>,
    /// Of the showtimes that are selling, if there are at least two.
    pub median_permille: Option<u32>,
}

impl Showtime {
    /// Whether it counts in its event's figures.
    pub fn is_in_run(&self) -> bool {
        !matches!(self.details.state, ShowtimeState::Draft | ShowtimeState::Cancelled)
    }
}

impl State {
    /// An event's showtimes without drafts and cancelled ones, by start time.
    pub fn run_of(&self, event: EventId) -> Vec<&Arc<Showtime>> {
        let mut run: Vec<_> = self.showtimes_of(event).filter(|showtime| showtime.is_in_run()).collect();
        run.sort_by_key(|showtime| (showtime.details.starts_at_ms, showtime.id));
        run
    }

    /// Without what only the orders can tell.
    fn places_of(&self, showtime: &Arc<Showtime>, now_ms: u64) -> Occupancy {
        let (id, details) = (showtime.id, &showtime.details);
        let counts = self.inventory(id).map_or_default(|inventory| inventory.total());
        let kept = self.all_blocks_of(id).filter(|block| block.right.is_some()).map(|block| block.count()).sum();
        let reserved = self.reserved_places(id);
        Occupancy {
            showtime: showtime.clone(),
            capacity: counts.total(),
            sold: counts.get(PlaceState::Sold),
            subscribers: 0,
            comps: 0,
            last_week: 0,
            reserved,
            held: counts.get(PlaceState::Held).saturating_sub(reserved),
            kept,
            blocked: counts.get(PlaceState::Blocked).saturating_sub(kept),
            free: counts.get(PlaceState::Free),
            is_selling: details.state == ShowtimeState::OnSale
                && (details.on_sale_from_ms.unwrap_or(0)..details.starts_at_ms).contains(&now_ms),
            behind_by: None,
        }
    }

    /// It reads the event's orders, so call it on a copy of the state.
    pub fn occupancy(&self, event: EventId, now_ms: u64) -> EventOccupancy {
        let mut showtimes: Vec<_> = self.run_of(event).into_iter().map(|one| self.places_of(one, now_ms)).collect();
        let mut by_id: BTreeMap<_, _> = showtimes.iter_mut().map(|one| (one.showtime.id, one)).collect();
        self.visit_orders_of_showtimes(&by_id.keys().copied().collect(), &OrderId::ALL, |_, order| {
            for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid()) {
                let Some(one) = order.part_of(ticket).and_then(|part| by_id.get_mut(&part.showtime)) else { continue };
                let is_subscribed = order.share_of(ticket).is_some();
                one.subscribers += u32::from(is_subscribed);
                one.comps += u32::from(!is_subscribed && order.is_comp(ticket));
                one.last_week += u32::from(order.issued_at_ms(ticket) + 7 * DAY_MS > now_ms);
            }
        });
        let median_permille = median(showtimes.iter().filter(|one| one.is_selling).map(Occupancy::permille).collect());
        for one in showtimes.iter_mut().filter(|one| one.is_selling) {
            let target = median_permille.filter(|median| one.permille() + BEHIND_FROM_PERMILLE <= *median);
            one.behind_by = target.map(|median| (one.sellable() * median).div_ceil(1_000) - one.sold - one.reserved);
        }
        EventOccupancy { showtimes, median_permille }
    }
}

fn median(mut values: Vec<u32>) -> Option<u32> {
    values.sort_unstable();
    let len = Some(values.len()).filter(|len| *len >= 2)?;
    Some(values.get((len - 1) / 2)?.midpoint(*values.get(len / 2)?))
}
