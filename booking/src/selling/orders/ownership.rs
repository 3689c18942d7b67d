//! Changes the inventory state of an order's places during its payment: selling, releasing and retaking them.
//!
//! Invariant: an order's places are in the state that [`Order::place_state`] returns, under the serial numbers of its
//! parts.

use std::collections::BTreeMap;

use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::prices::{quotas, steps};
use crate::catalogue::{ShowtimeState, blocks};
use crate::finance::gift_vouchers::shop;
use crate::ids::ShowtimeId;
use crate::rules_version;
use crate::selling::extras::stock;
use crate::selling::holds::{move_places, unblocked_places};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::memberships::uses;
use crate::selling::orders::Order;
use crate::selling::orders::OrderPart;
use crate::selling::packages::renewal::recovering;
use crate::selling::promo_codes::redemption;
use crate::selling::waitlist::offers;
use crate::state::{Context, State};

/// Frees the places, or puts them back into the block that they came from.
pub(crate) fn release_places(state: &mut State, cx: &mut Context, order: &Order) {
    release_some(state, cx, order, &order.parts, &[]);
}

/// Releases the parts of an unpaid order that are `gone`, and the uses of vouchers that those `kept` do not need.
pub(crate) fn release_some(state: &mut State, cx: &mut Context, order: &Order, gone: &[OrderPart], kept: &[OrderPart]) {
    for part in gone {
        let from_block = part.from_block.as_deref();
        let places = unblocked_places(&part.places, from_block);
        state.move_places(
            cx,
            part.showtime,
            part.serial,
            places,
            Transition { from: PlaceState::Held, to: PlaceState::Free },
        );
        if let Some(from) = from_block {
            blocks::return_places(state, cx, part.showtime, from, PlaceState::Held);
        }
    }
    release_voucher_uses(state, cx, order);
    for voucher in redemption::uses(kept) {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
}

/// Gives back the voucher uses that the order took, so that other buyers can redeem the vouchers.
pub(crate) fn release_voucher_uses(state: &mut State, cx: &mut Context, order: &Order) {
    for voucher in redemption::uses(&order.parts) {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_sub(1));
    }
}

/// Marks the places as sold. `serials` has the parts' new serial numbers if the places were retaken.
pub(crate) fn sell(state: &mut State, cx: &mut Context, order: &Order, serials: Option<&[u64]>) {
    for (nth, part) in order.parts.iter().enumerate() {
        let serial = serials.and_then(|serials| serials.get(nth)).copied().unwrap_or(part.serial);
        move_places(
            state,
            cx,
            part.showtime,
            &part.places,
            serial,
            Transition { from: PlaceState::Held, to: PlaceState::Sold },
        );
    }
}

/// Whether a lapsed order can get its places back. They must all be free, within limits, on the same plan and at
/// showtimes that still take place; its vouchers and memberships must have uses left; its extras must be in stock; and
/// its gift vouchers must still cover their part.
pub(crate) fn can_retake_places(state: &State, order: &Order) -> bool {
    // The buyer has been told that the old tickets of a lapsed exchange stay.
    if order.exchange_order.is_some()
        || !redemption::can_use_again(state, &order.parts, &order.buyer)
        || !shop::can_pay_again(state, order)
        || !stock::is_available(state, order)
        || !uses::can_use_again(state, order)
    {
        return false;
    }
    let mut areas: BTreeMap<(ShowtimeId, u16), u32> = BTreeMap::new();
    for part in &order.parts {
        let (Some(showtime), Some(inventory)) = (state.showtime(part.showtime), state.inventory(part.showtime)) else {
            return false;
        };
        let (own_seats, own_areas) = recovering::kept_for(state, order, showtime.id);
        let is_renewal = !own_seats.is_empty() || !own_areas.is_empty();
        let offered = offers::standing(state, part).map(|hold| &*hold.places);
        let (own_seats, own_areas) = offered.map_or((own_seats, own_areas), |places| {
            (places.seats.iter().map(|priced| priced.seat).collect(), places.area_quantities().into())
        });
        let inventory = inventory.with_free(&own_seats, &own_areas);
        let takes_place = matches!(showtime.details.state, ShowtimeState::OnSale | ShowtimeState::Closed)
            || (is_renewal && showtime.details.state == ShowtimeState::Postponed);
        let same_plan = inventory.plan().id == part.places.plan;
        if !takes_place || !same_plan || !part.places.seats.iter().all(|s| inventory.is_free(s.seat)) {
            return false;
        }
        let together = order.parts.iter().filter(|other| other.showtime == part.showtime).map(|other| &*other.places);
        let wanted: Vec<_> = together.clone().collect();
        if quotas::check(state, showtime, &wanted, offered).is_err()
            || !steps::have_room(state, showtime, &wanted, offered)
        {
            return false;
        }
        let own: u32 = together.map(PricedPlaces::count).sum();
        // An order that exceeds the limit by itself was placed by staff, who may do that.
        let limit = showtime
            .details
            .max_places_per_buyer
            .filter(|max| own <= *max && state.follows(rules_version::RESULT_LIMITS));
        if limit
            .is_some_and(|max| state.places_of_buyer(showtime.id, &order.buyer.email, order.account, None) + own > max)
        {
            return false;
        }
        for wanted in part.places.area_quantities() {
            let sum = areas.entry((part.showtime, wanted.area)).or_default();
            *sum += wanted.quantity;
            if inventory.area(wanted.area).is_none_or(|area| area.free < *sum) {
                return false;
            }
        }
    }
    true
}

/// Whether all showtimes of the order were cancelled.
pub(crate) fn all_showtimes_cancelled(state: &State, order: &Order) -> bool {
    let mut showtimes = order.parts.iter().filter_map(|part| state.showtime(part.showtime));
    !order.parts.is_empty() && showtimes.all(|showtime| showtime.details.state == ShowtimeState::Cancelled)
}

/// Holds the places again, without a deadline. Returns the new serial numbers of the parts.
pub(crate) fn retake_places(state: &mut State, cx: &mut Context, order: &Order) -> Vec<u64> {
    recovering::release_for(state, cx, order);
    offers::hand_back(state, cx, order);
    let mut serials = Vec::with_capacity(order.parts.len());
    for part in &order.parts {
        let serial = state.next_serial();
        move_places(
            state,
            cx,
            part.showtime,
            &part.places,
            serial,
            Transition { from: PlaceState::Free, to: PlaceState::Held },
        );
        serials.push(serial);
    }
    for voucher in redemption::uses(&order.parts) {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
    serials
}

impl Order {
    /// The parts that an order which awaits payment is going to have.
    pub(crate) fn held_parts(&self) -> impl Iterator<Item = &OrderPart> {
        let retyped = self.exchange_order.iter().flat_map(|exchange_order| &exchange_order.retyped);
        self.parts.iter().chain(retyped).filter(|_| self.place_state() == Some(PlaceState::Held))
    }
}
