//! What the programme says about tickets: whether there are any left, and the lowest price that everybody can get.
//! This is read from the counts that the inventory keeps for each category, so it is cheap enough for every request.

use booking::State;
use booking::catalogue::Showtime;
use booking::selling::inventory::PlaceState;
use serde::Serialize;
use utoipa::ToSchema;

use super::sale::Sale;
use crate::app::App;
use crate::json::money::MoneyJson;
use crate::json::public_price;

/// Fewer than one place in this many counts as the last tickets.
const FEW_IS_ONE_IN: u32 = 10;
/// The most showtimes with tickets that are compared for an event's lowest price.
const SHOWTIMES_COMPARED_MAX: usize = 100;

/// `available`, `few` (less than a tenth of the places is left) or `sold_out`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TicketsStatus)]
pub(crate) enum TicketsStatus {
    Available,
    Few,
    SoldOut,
}

/// The tickets that the public can still get. `sale` says whether sales are open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = TicketsLeft)]
pub(crate) struct TicketsLeft {
    pub(crate) status: TicketsStatus,
    /// How many places are left. Only for a showtime whose status is `few`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<u32>,
    /// The lowest price that is open to everybody now, including fees, among the places that are left. Wheelchair
    /// spaces and companion seats do not count. See `suggested` in `prices`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) price_from: Option<MoneyJson>,
}

/// The lowest price that is open to everybody, whether or not such places are left.
pub(crate) fn lowest_price(state: &State, showtime: &Showtime, now_ms: u64) -> Option<i64> {
    showtime.public_tiers().filter_map(|tier| Some(public_price::cheapest(state, showtime, tier, now_ms)?.1)).min()
}

impl TicketsLeft {
    const SOLD_OUT: Self = Self { status: TicketsStatus::SoldOut, count: None, price_from: None };

    pub(crate) fn of_showtime(state: &State, showtime: &Showtime, now_ms: u64) -> Self {
        let Some(inventory) = state.inventory(showtime.id) else { return Self::SOLD_OUT };
        // Places that need a code count only in a presale, where all of them do.
        let is_presale = showtime.details.prices.tiers.iter().all(|tier| tier.default_type().is_none());
        let (mut free, mut all, mut lowest) = (0_u32, 0_u32, None::<i64>);
        for ((category, tier), counts) in (0_u16..).zip(&showtime.tier_of_category).zip(inventory.by_category()) {
            let Some(tier) = *tier else { continue };
            let price = public_price::cheapest(state, showtime, tier, now_ms).map(|(_, price)| price);
            if price.is_none() && !is_presale {
                continue;
            }
            free += counts.get(PlaceState::Free);
            all += counts.total() - counts.get(PlaceState::Blocked);
            if let Some(price) = price
                && lowest.is_none_or(|lowest| price < lowest)
                && inventory.has_free_general_place(category)
            {
                lowest = Some(price);
            }
        }
        if free == 0 {
            return Self::SOLD_OUT;
        }
        let lowest = lowest.filter(|_| showtime.details.only_for.is_none());
        let is_few = free.saturating_mul(FEW_IS_ONE_IN) < all;
        Self {
            status: if is_few { TicketsStatus::Few } else { TicketsStatus::Available },
            count: is_few.then_some(free),
            price_from: lowest.map(|amount| MoneyJson::new(amount, showtime.details.currency)),
        }
    }

    pub(crate) fn is_sold_out(self) -> bool {
        self.status == TicketsStatus::SoldOut
    }

    /// The part of a showtime's `ETag` that covers this. `None` while plenty is left at the lowest price.
    pub(crate) fn etag_variant(self, state: &State, showtime: &Showtime, now_ms: u64) -> Option<String> {
        let price = self.price_from.map(|price| price.amount);
        let is_usual = self.status == TicketsStatus::Available && price == lowest_price(state, showtime, now_ms);
        let left = if self.is_sold_out() { Some(0) } else { self.count };
        let left = left.map_or_default(|left| left.to_string());
        (!is_usual).then(|| format!("l{left}f{}", price.unwrap_or(-1)))
    }
}

/// The showtime to advertise for an event, and the tickets left over all its dates.
pub(crate) struct EventTickets<'a> {
    pub(crate) next: Option<&'a Showtime>,
    /// `None` if no showtime is or will be on sale.
    pub(crate) left: Option<TicketsLeft>,
}

impl<'a> EventTickets<'a> {
    /// `showtimes` must be sorted by their start.
    pub(crate) fn new(app: &App, state: &State, showtimes: impl Iterator<Item = &'a Showtime>, now_ms: u64) -> Self {
        let mut best: Option<((u8, bool), &'a Showtime)> = None;
        let mut left: Option<TicketsLeft> = None;
        let mut compared = 0;
        for showtime in showtimes {
            let tickets = TicketsLeft::of_showtime(state, showtime, now_ms);
            let sale = Sale::public(app, state, showtime, tickets, now_ms);
            let rank = sale.advertising_rank(tickets);
            if best.is_none_or(|(best_rank, _)| rank < best_rank) {
                best = Some((rank, showtime));
            }
            if !sale.status.has_sale() {
                continue;
            }
            let left = left.get_or_insert(TicketsLeft::SOLD_OUT);
            if tickets.is_sold_out() {
                continue;
            }
            if left.status != TicketsStatus::Available {
                left.status = tickets.status;
            }
            if let Some(price) = tickets.price_from
                && left.price_from.is_none_or(|low| low.currency == price.currency && price.amount < low.amount)
            {
                left.price_from = Some(price);
            }
            compared += 1;
            if compared == SHOWTIMES_COMPARED_MAX {
                break;
            }
        }
        Self { next: best.map(|(_, showtime)| showtime), left }
    }
}
