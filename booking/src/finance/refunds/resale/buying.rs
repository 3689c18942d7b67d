//! Who may have a returned place, and at what price. In an area, a sale takes the places of the earliest returns.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::find_ticket;
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::rejection::{Conflict, Rejection};
use crate::ids::{CustomerId, ShowtimeId};
use crate::rules_version;
use crate::selling::orders::{Order, OrderPart, Ticket, TicketPlace};
use crate::state::State;

/// A returned ticket, with the price that its place would be sold for, in minor units without fees.
struct Taken {
    showtime: ShowtimeId,
    seller: Arc<Order>,
    ticket: Ticket,
    price: i64,
}

fn taken_returns<'a>(state: &State, parts: impl IntoIterator<Item = (ShowtimeId, &'a PricedPlaces)>) -> Vec<Taken> {
    let mut prices: BTreeMap<(ShowtimeId, TicketPlace), Vec<i64>> = BTreeMap::new();
    let has_returns = |id| state.has_open_returns(id) && state.follows(rules_version::NET_RESALE);
    for (showtime, places) in parts.into_iter().filter(|(id, _)| has_returns(*id)) {
        for unit in places.discounted_units() {
            prices.entry((showtime, unit.place)).or_default().push(unit.price - unit.discount);
        }
    }
    let mut taken = Vec::new();
    for ((showtime, place), mut prices) in prices {
        prices.sort_by_key(|price| Reverse(*price));
        let returns = state.returns().with_place(showtime, place, false).filter_map(|id| find_ticket(state, id));
        taken.extend(returns.zip(prices).map(|((seller, ticket), price)| Taken { showtime, seller, ticket, price }));
    }
    taken
}

pub(crate) fn places_of(parts: &[OrderPart]) -> impl Iterator<Item = (ShowtimeId, &PricedPlaces)> {
    parts.iter().map(|part| (part.showtime, &*part.places))
}

/// The least that a returned ticket's place may be sold for; `None` if its event allows any price. The full price is
/// always enough, or a place whose price has been lowered could never be sold.
pub(super) fn lowest_price(state: &State, seller: &Order, ticket: &Ticket) -> Option<i64> {
    let showtime = state.showtime_of(seller, ticket).ok()?;
    (*state.event(showtime.event)?.details.resale_same_price)?;
    let (index, tier) = showtime.tier_of(state.plan(showtime.details.plan)?.category_of(ticket.place)?)?;
    let full =
        tier.default_type().map_or(i64::MAX, |(_, found)| state.price_now(showtime, index, found, state.now_ms()));
    ticket.line(seller).map(|line| full.min(line.price - line.discount))
}

pub(crate) fn check_prices<'a>(
    state: &State,
    parts: impl IntoIterator<Item = (ShowtimeId, &'a PricedPlaces)>,
) -> Result<(), Rejection> {
    let is_too_cheap = |one: &Taken| lowest_price(state, &one.seller, &one.ticket).is_some_and(|low| one.price < low);
    if taken_returns(state, parts).iter().any(is_too_cheap) { Err(Conflict::ResalePrice.into()) } else { Ok(()) }
}

/// How many returned places some parts would take at each showtime.
pub(crate) fn count_by_showtime(state: &State, parts: &[OrderPart]) -> BTreeMap<ShowtimeId, usize> {
    let mut counts = BTreeMap::new();
    for taken in taken_returns(state, places_of(parts)) {
        *counts.entry(taken.showtime).or_default() += 1;
    }
    counts
}

impl Taken {
    fn is_sold_by(&self, state: &State, customer: Option<CustomerId>) -> bool {
        let current = |id: Option<CustomerId>| Some(state.customer(id?)?.id);
        current(customer).is_some_and(|id| current(*self.seller.customer) == Some(id))
    }
}

fn refuse_own(state: &State, parts: &[OrderPart], is_refused: impl Fn(&Taken) -> bool) -> Result<(), Rejection> {
    if taken_returns(state, places_of(parts)).iter().any(is_refused) { Err(Conflict::OwnReturn.into()) } else { Ok(()) }
}

/// Checks that a new order takes no return of its own customer where that would gain them something: an evening is
/// repaid at another price than it sells for, and credit would come back as money.
pub(crate) fn check_not_bought_back(
    state: &State,
    customer: CustomerId,
    parts: &[OrderPart],
    spends_credit: bool,
) -> Result<(), Rejection> {
    let gains = |one: &Taken| spends_credit || one.seller.share_of(&one.ticket).is_some();
    refuse_own(state, parts, |one| one.is_sold_by(state, Some(customer)) && gains(one))
}

/// Checks that an exchange repays no return of the same customer. That would refund the ticket that they give up at
/// another showtime, although nobody has bought anything.
pub(crate) fn check_not_own(state: &State, order: &Order, old: &[Ticket], new: &[OrderPart]) -> Result<(), Rejection> {
    let is_own = |one: &Taken| one.seller.id == order.id || one.is_sold_by(state, *order.customer);
    let grows = |showtime: ShowtimeId| {
        let given = old.iter().filter(|ticket| order.part_of(ticket).is_some_and(|part| part.showtime == showtime));
        let taken: u32 = new.iter().filter(|part| part.showtime == showtime).map(|part| part.places.count()).sum();
        taken as usize > given.count()
    };
    refuse_own(state, new, |one| is_own(one) && grows(one.showtime))
}
