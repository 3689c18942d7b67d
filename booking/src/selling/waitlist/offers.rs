//! What becomes of an offer when its hold ends. An offer lasts until its time: if its order ends unpaid before then,
//! the same command holds the places again, under the same id, so that its token and its links still work.

use std::sync::Arc;

use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::ids::HoldId;
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::holds::{self, Hold, HoldState};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::{Order, OrderPart, OrderState};
use crate::selling::waitlist::joining::{change, set_state};
use crate::selling::waitlist::{ClaimedOffer, Entry, EntryState, WaitlistMessageKind};
use crate::state::{Context, State};

/// Updates the entry whose offer is this hold.
pub(crate) fn hold_ended(state: &mut State, cx: &mut Context, hold: HoldId, hold_state: HoldState) {
    let Some(entry) = state.waitlists.of_hold(hold).cloned() else { return };
    match hold_state {
        HoldState::Active => {}
        HoldState::Confirmed(order) => {
            set_state(state, cx, entry.id, EntryState::Claimed(order));
            let ended = state.hold(hold).filter(|_| state.follows(rules_version::STANDING_OFFERS));
            if let Some(ends_at_ms) = ended.map(|ended| ended.expires_at_ms) {
                change(state, cx, entry.id, |entry| *entry.claimed_offer = Some(ClaimedOffer { hold, ends_at_ms }));
            }
        }
        HoldState::Released => set_state(state, cx, entry.id, EntryState::Left),
        HoldState::Expired => expire(state, cx, &entry),
    }
}

fn expire(state: &mut State, cx: &mut Context, entry: &Entry) {
    set_state(state, cx, entry.id, EntryState::Expired);
    messages::enqueue(state, cx, &entry.buyer.email, MessageKind::Waitlist(entry.id, WaitlistMessageKind::Lapsed));
}

/// Runs when an unpaid order has released its places.
pub(crate) fn order_ended(state: &mut State, cx: &mut Context, order: &Order) {
    for part in &order.parts {
        let Some((entry, offer)) = state.claim_of(order, part) else { continue };
        let entry = entry.clone();
        if state.showtime(part.showtime).is_none_or(|showtime| showtime.is_called_off()) {
            set_state(state, cx, entry.id, EntryState::Expired);
        } else if offer.ends_at_ms <= cx.now_ms || offer_again(state, cx, &entry, part, offer.ends_at_ms).is_none() {
            expire(state, cx, &entry);
        }
    }
}

/// The places keep their ticket types and list prices. A promo code and what it opened do not stay, because the order
/// has given its use back.
fn offer_again(state: &mut State, cx: &mut Context, entry: &Entry, part: &OrderPart, ends_at_ms: u64) -> Option<()> {
    let showtime = state.showtime(part.showtime).filter(|_| part.from_block.is_none())?.clone();
    let (ordered, prices) = (&part.places, state.prices_of(part.showtime, part.places.prices)?);
    let without_code = |unit: Unit| {
        if !prices.ticket_type(unit.tier, unit.ticket_type)?.hidden {
            return Some(unit);
        }
        let (ticket_type, usual) = prices.tier(unit.tier)?.default_type()?;
        Some(Unit { ticket_type, price: usual.price_at(cx.now_ms), ..unit })
    };
    let units: Vec<Unit> = ordered.units().map(without_code).collect::<Option<_>>()?;
    let places = PricedPlaces::from_units(&units, ordered.prices, &prices, ordered.currency, ordered.plan);
    let hold = holds::offer(state, cx, (part.hold, &entry.buyer.email), &showtime, &places, ends_at_ms);
    let take = Transition { from: PlaceState::Free, to: PlaceState::Held };
    holds::move_places(state, cx, showtime.id, &hold.places, hold.serial, take);
    set_state(state, cx, entry.id, EntryState::Offered(hold.id));
    let remind_at_ms = ends_at_ms - (ends_at_ms - cx.now_ms) / 4;
    change(state, cx, entry.id, |entry| entry.remind_at_ms = Some(remind_at_ms));
    Some(())
}

/// The offer that holds a part's places again, since its order has ended.
pub(crate) fn standing<'a>(state: &'a State, part: &OrderPart) -> Option<&'a Arc<Hold>> {
    let entry = state.waitlists.of_hold(part.hold).filter(|entry| entry.state == EntryState::Offered(part.hold));
    entry.and_then(|_| state.hold(part.hold)).filter(|hold| hold.from_block.is_none())
}

/// Frees the places of the offers that stand again, for their order whose payment has come late.
pub(crate) fn hand_back(state: &mut State, cx: &mut Context, order: &Order) {
    for part in &order.parts {
        let Some(hold) = standing(state, part).cloned() else { continue };
        let free = Transition { from: PlaceState::Held, to: PlaceState::Free };
        holds::move_places(state, cx, hold.showtime, &hold.places, hold.serial, free);
        holds::end(state, cx, hold.id, HoldState::Confirmed(order.id));
    }
}

impl State {
    fn claim_of(&self, order: &Order, part: &OrderPart) -> Option<(&Arc<Entry>, ClaimedOffer)> {
        let exchanged = order.exchange_order.as_ref().map(|exchange_order| exchange_order.order);
        let is_own = |id| id == order.id || Some(id) == exchanged;
        let entry = self.waitlists.of_hold(part.hold)?;
        matches!(entry.state, EntryState::Claimed(id) if is_own(id)).then_some((entry, (*entry.claimed_offer)?))
    }

    /// Until when a waitlist offer keeps the places of a part, whatever becomes of its unpaid order.
    pub fn offer_stands_until_ms(&self, order: &Order, part: &OrderPart, now_ms: u64) -> Option<u64> {
        let until_ms = match order.state {
            OrderState::Pending => self.claim_of(order, part)?.1.ends_at_ms,
            OrderState::Cancelled | OrderState::Failed => standing(self, part)?.expires_at_ms,
            OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => return None,
        };
        (now_ms < until_ms).then_some(until_ms)
    }
}
