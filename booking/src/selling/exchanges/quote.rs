//! Checks a request for an exchange and prices it. The preview and the command both use this, and it changes nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use itertools::Itertools as _;

use super::pairing::PlaceIds;
use super::pricing::{Priced, Pricing};
use super::{Exchange, ExchangeTerms, LowerPrice, OldTickets};
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::{companions, quotas};
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, ExchangeTickets, Pay, StaffTerms, text};
use crate::finance::books::tenders::DeskPayment;
use crate::finance::gift_vouchers::shop;
use crate::finance::refunds::resale;
use crate::finance::refunds::split::RefundSplit;
use crate::finance::refunds::{self, RefundTerms};
use crate::ids::{HoldId, ShowtimeId, TicketId};
use crate::operations::archive::ArchiveKey;
use crate::selling::extras::following::FollowingExtra;
use crate::selling::holders;
use crate::selling::orders::{Order, OrderPart, Ticket, TicketPlace, placing};
use crate::selling::presales;
use crate::selling::promo_codes::redemption;
use crate::state::State;
use crate::{limits, rules_version};

#[derive(Debug, Clone)]
pub struct ExchangeQuote {
    pub order: Arc<Order>,
    /// Still without its payment.
    pub exchange: Exchange,
    /// Where a negative difference goes.
    pub returned: RefundSplit,
    /// The new parts for places that the order already owns.
    pub(super) retyped: Vec<OrderPart>,
    /// The new parts that come from holds.
    pub(super) held: Vec<OrderPart>,
    pub(super) is_credit: bool,
}

impl ExchangeQuote {
    pub fn new_parts(&self) -> impl Iterator<Item = &OrderPart> {
        self.retyped.iter().chain(&self.held)
    }

    /// What would become of the extras that go with the old tickets.
    pub fn following_extras(&self, state: &State) -> Vec<FollowingExtra> {
        let (order, old) = (&self.order, &self.exchange.tickets);
        let new = || self.new_parts().flat_map(|part| part.places.units().map(|_| part.showtime));
        state.following_extras(order, |from| {
            let is_from = |id: &TicketId| order.tickets_at(from).any(|ticket| ticket.id == *id);
            let stays = order.tickets_at(from).any(|ticket| ticket.is_paid_for() && !old.contains(&ticket.id));
            let paired = new().zip(&self.exchange.replaces).find(|(_, old)| old.as_ref().is_some_and(is_from));
            (!stays && new().all(|to| to != from)).then(|| paired.map(|(to, _)| to).or_else(|| new().next()))
        })
    }
}

/// The strictest terms of all tickets, with what staff have decided instead.
pub(super) fn terms(
    state: &State,
    order: &Order,
    old: &[Ticket],
    staff: Option<StaffTerms>,
    now_ms: u64,
) -> Result<ExchangeTerms, Rejection> {
    let mut terms = ExchangeTerms { is_choice: true, ..ExchangeTerms::UNLIMITED };
    let mut fees = BTreeMap::new();
    for ticket in old {
        let own = state.exchange_terms(order, ticket, staff.is_some(), now_ms)?;
        terms = terms.strictest(own);
        fees.entry(order.season_ticket_of(ticket)).and_modify(|fee| *fee = own.fee.max(*fee)).or_insert(own.fee);
    }
    if state.follows(rules_version::SEASON_TERMS) {
        // Each season ticket has its own allowance, and so its own fee.
        terms.fee = fees.values().sum();
    }
    let Some(StaffTerms { fee, lower_price, .. }) = staff else {
        // One exchange of all evenings would use only one of the allowance.
        let are_single = terms.is_choice || old.iter().filter_map(|one| order.season_ticket_of(one)).all_unique();
        return if are_single { Ok(terms) } else { Err(Violation::OneEveningAtATime.into()) };
    };
    text::between("fee", fee, 0, limits::AMOUNT_MAX)?;
    Ok(ExchangeTerms { fee, lower_price, ..terms })
}

fn retyped_unit(
    state: &State,
    showtime: &Showtime,
    place: TicketPlace,
    type_id: &str,
    by_staff: bool,
    now_ms: u64,
) -> Option<Unit> {
    let (tier, price_tier) = showtime.tier_of(state.plan(showtime.details.plan)?.category_of(place)?)?;
    let (ticket_type, found) = price_tier.type_by_id(type_id).filter(|(_, found)| by_staff || !found.hidden)?;
    let unit = Unit::new(place, tier, ticket_type, found.price_at(now_ms));
    Some(unit.with_own_terms(&showtime.details.prices, state.meta().rules_version))
}

/// The parts for tickets that only change their type. Each has the serial number of the part that it comes from, so the
/// places never leave the order.
fn retyped_parts(
    state: &State,
    order: &Order,
    tickets: &[Ticket],
    types: &[(TicketId, Box<str>)],
    c: &ExchangeTickets,
    now_ms: u64,
) -> Result<Vec<OrderPart>, Rejection> {
    let mut by_part: BTreeMap<u16, (&Arc<Showtime>, Vec<Unit>)> = BTreeMap::new();
    for (ticket, (_, type_id)) in tickets.iter().zip(types) {
        let showtime = state.showtime_of(order, ticket)?;
        if showtime.details.state == ShowtimeState::Cancelled {
            return Err(Conflict::ShowtimeCancelled.into());
        } else if PlaceIds::of_ticket(state, order, ticket).ticket_type == *type_id {
            return Err(Violation::SameTicketType.into());
        }
        let unit = retyped_unit(state, showtime, ticket.place, type_id, c.staff.is_some(), now_ms);
        let (_, units) = by_part.entry(ticket.part).or_insert((showtime, Vec::new()));
        units.push(unit.ok_or(Rejection::NotFound(Resource::TicketType))?);
    }
    let mut parts: Vec<OrderPart> = Vec::new();
    for (index, (showtime, units)) in by_part {
        let details = &showtime.details;
        let places =
            PricedPlaces::from_units(&units, showtime.prices_version, &details.prices, details.currency, details.plan);
        let serial = order.parts.get(usize::from(index)).map_or(0, |part| part.serial);
        let hold = HoldId(c.id.0 ^ u128::from(index));
        parts.push(OrderPart { hold, showtime: showtime.id, serial, places: places.into(), from_block: None });
        if !state.follows(rules_version::RESULT_LIMITS) {
            let together = parts.iter().filter(|part| part.showtime == showtime.id).map(|part| &*part.places);
            quotas::check(state, showtime, &together.collect::<Vec<_>>(), None)?;
        }
    }
    Ok(parts)
}

fn held_parts(state: &State, order: &Order, c: &ExchangeTickets, is_needed: bool) -> Result<Vec<OrderPart>, Rejection> {
    if c.holds.len() > limits::HOLDS_PER_ORDER_MAX || (is_needed && c.holds.is_empty()) {
        return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
    }
    let holds = placing::check_holds(state, &c.holds, Some(order.organization))?;
    holds.iter().try_for_each(|hold| hold.check_usable_for(Some(order.id)).and_then(|()| hold.check_single()))?;
    holds.iter().try_for_each(|hold| hold.check_without_lines())?;
    placing::check_showtimes(state, &holds, c.staff.is_some_and(|staff| staff.beyond_limit))?;
    if c.staff.is_none() {
        holds.iter().try_for_each(|hold| presales::check_still_subscribed(state, hold))?;
        holders::check_order(state, &holds, || *order.customer)?;
    }
    // No real money was taken for example data, so it must not buy real tickets.
    let is_example = order.parts.iter().any(|part| state.is_example(part.showtime));
    if holds.iter().any(|hold| hold.places.currency != order.total.currency) {
        return Err(Violation::MixedCurrencies.into());
    } else if holds.iter().any(|hold| state.is_example(hold.showtime) != is_example) {
        return Err(Violation::ExchangeTarget.into());
    }
    let mut parts: Vec<OrderPart> = holds.iter().map(|hold| placing::part_from_hold(hold)).collect();
    redemption::for_order(state, None, order.organization, &holds, state.now_ms(), &mut parts)?;
    if !state.follows(rules_version::TERMS) {
        redemption::check_buyer(state, &redemption::uses(&parts), &order.buyer, None)?;
    }
    Ok(parts)
}

/// Checks the places that have not been checked against the quotas as an ordinary hold.
fn check_quotas(old: &OldTickets<'_>, holds: &[HoldId], parts: &[OrderPart]) -> Result<(), Rejection> {
    let mut by_showtime: BTreeMap<ShowtimeId, [Vec<&PricedPlaces>; 2]> = BTreeMap::new();
    for part in parts {
        // The id of a part that only changes types is made up, and must not be taken for that of an old hold.
        let hold = old.state.hold(part.hold).filter(|_| holds.contains(&part.hold));
        if hold.is_none_or(|hold| hold.replaces.is_some()) {
            let [wanted, counted] = by_showtime.entry(part.showtime).or_default();
            wanted.push(&part.places);
            counted.extend(hold.map(|_| &*part.places));
        }
    }
    for (showtime, [wanted, counted]) in by_showtime {
        let showtime = old.state.showtime(showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
        quotas::check_exchange(old.state, showtime, &wanted, &counted, (old.order, &old.tickets))?;
    }
    Ok(())
}

/// Checks the limits for one order, in all and for each ticket type, wherever the order grows.
fn check_order_limits(state: &State, order: &Order, old: &[PlaceIds], new: &[PlaceIds]) -> Result<(), Rejection> {
    let paid_for = order.tickets.iter().filter(|ticket| ticket.is_paid_for());
    let before: Vec<_> = paid_for.map(|ticket| PlaceIds::of_ticket(state, order, ticket)).collect();
    for id in new.iter().map(|ids| ids.showtime).collect::<BTreeSet<_>>() {
        let details = &state.showtime(id).ok_or(Rejection::NotFound(Resource::Showtime))?.details;
        let grown_to = |ticket_type: Option<&str>| {
            let counts = |ids: &&PlaceIds| ids.showtime == id && ticket_type.is_none_or(|one| one == &*ids.ticket_type);
            let [had, given, taken] = [&before, old, new].map(|all| all.iter().filter(counts).count() as u32);
            if taken > given { had + taken - given } else { 0 }
        };
        if grown_to(None) > details.max_places_per_order {
            return Err(Rejection::TooManyPlaces { max: details.max_places_per_order });
        }
        let kinds = before.iter().chain(new).filter(|ids| ids.showtime == id).map(PlaceIds::kind);
        let mut counted = BTreeSet::new();
        quotas::check_shared_maximum(kinds.filter_map(|(_, tier, ticket_type)| {
            let (_, found) = details.prices.tiers.iter().find(|one| *one.id == *tier)?.type_by_id(ticket_type)?;
            Some((found, if counted.insert(ticket_type) { grown_to(Some(ticket_type)) } else { 0 }))
        }))?;
    }
    Ok(())
}

fn check_buyer_limits(state: &State, order: &Order, old: &[PlaceIds], new: &[PlaceIds]) -> Result<(), Rejection> {
    for showtime in new.iter().map(|ids| ids.showtime).collect::<BTreeSet<_>>() {
        let Some(max) = state.showtime(showtime).and_then(|found| found.details.max_places_per_buyer) else { continue };
        let [given, taken] = [old, new].map(|all| all.iter().filter(|ids| ids.showtime == showtime).count() as u32);
        state.require_in_memory([ArchiveKey::Showtime(showtime)])?;
        let has =
            state.places_of_buyer(showtime, &order.buyer.email, order.account, Some(order.id)).saturating_sub(given);
        if taken > given && has + taken > max {
            return Err(Rejection::TooManyForBuyer { showtime, max, has });
        }
    }
    Ok(())
}

/// Checks the quantities of the new ticket types in the whole order, as it is going to be.
fn check_type_limits(state: &State, order: &Order, old: &[Ticket], new: &[PlaceIds]) -> Result<(), Rejection> {
    let key = |ids: &PlaceIds| (ids.showtime, ids.tier.clone(), ids.ticket_type.clone());
    let mut counts: BTreeMap<(ShowtimeId, Box<str>, Box<str>), u32> = BTreeMap::new();
    for ids in new {
        *counts.entry(key(ids)).or_default() += 1;
    }
    for ticket in order.tickets.iter().filter(|t| t.is_valid() && old.iter().all(|old| old.id != t.id)) {
        counts.entry(key(&PlaceIds::of_ticket(state, order, ticket))).and_modify(|count| *count += 1);
    }
    for ((showtime, tier, id), wanted) in counts {
        let tiers = state.showtime(showtime).into_iter().flat_map(|found| &found.details.prices.tiers);
        let Some((_, found)) = tiers.filter(|t| t.id == tier).find_map(|t| t.type_by_id(&id)) else { continue };
        let (min, max) = (found.min_per_order, found.max_per_order);
        if !(min..=max).contains(&wanted) {
            return Err(Violation::TicketTypeQuantity { id, min, max, wanted }.into());
        }
    }
    Ok(())
}

fn check_targets(
    state: &State,
    order: &Order,
    old: &[Ticket],
    parts: &[OrderPart],
    terms: ExchangeTerms,
    staff: Option<StaffTerms>,
) -> Result<(), Rejection> {
    let new = PlaceIds::of_parts(state, parts);
    text::count("new tickets", new.len(), 1, limits::GROUP_PLACES_MAX as usize)?;
    text::count("tickets in an order", order.tickets.len() + new.len(), 1, limits::TICKETS_PER_ORDER_MAX)?;
    let given: Vec<PlaceIds> = old.iter().map(|ticket| PlaceIds::of_ticket(state, order, ticket)).collect();
    if staff.is_none() {
        let [from, to] = [&given, &new].map(|all| {
            let mut events: Vec<_> = all.iter().map(|ids| ids.event).collect();
            events.sort_unstable();
            events
        });
        // Fewer new tickets would be a refund that the refund rule may not allow.
        if from.len() != to.len() {
            return Err(Violation::ExchangeCount.into());
        } else if from != to && !terms.allows_any_event {
            return Err(Violation::ExchangeTarget.into());
        }
        check_type_limits(state, order, old, &new)?;
        if !state.follows(rules_version::BENEFIT_CONDITIONS) {
            companions::check_exchange(state, order, old, parts)?;
        }
        if state.follows(rules_version::RESULT_LIMITS) {
            check_order_limits(state, order, &given, &new)?;
        }
    }
    if staff.is_some_and(|staff| staff.beyond_limit) { Ok(()) } else { check_buyer_limits(state, order, &given, &new) }
}

/// Only the box office can add tickets without taking any back.
fn old_tickets<'a>(
    state: &'a State,
    order: &'a Order,
    c: &ExchangeTickets,
    ids: &[TicketId],
) -> Result<OldTickets<'a>, Rejection> {
    let is_at_desk = c.staff.is_some() && (c.pay.is_at_desk() || c.pay == Pay::Free);
    if ids.is_empty() && is_at_desk && state.follows(rules_version::ADDED_TICKETS) {
        return OldTickets::none(state, order);
    }
    OldTickets::new(state, order, ids)
}

/// A ticket that could have been refunded because its showtime was called off passes on no limit.
fn inherited_refund_terms(state: &State, order: &Order, old: &[Ticket], now_ms: u64) -> Option<RefundTerms> {
    let is_called_off = |showtime: &Arc<Showtime>| showtime.is_called_off();
    let mut binding = old.iter().filter(|ticket| !state.showtime_of(order, ticket).is_ok_and(is_called_off));
    binding.try_fold(RefundTerms::UNLIMITED, |all, t| Some(all.strictest(state.refund_terms(order, t, now_ms)?)))
}

impl State {
    /// What an exchange would come to, or why it would be refused. Its payment is not checked.
    pub fn quote_exchange(&self, c: &ExchangeTickets, by: Actor, now_ms: u64) -> Result<ExchangeQuote, Rejection> {
        let order = refunds::find(self, c.order, c.staff.map(|staff| staff.organization))?;
        // Repeating an exchange that is still listed as lost would charge the buyer twice.
        if self.lost_exchanges_of(order.id).next().is_some() {
            return Err(Conflict::LostExchange.into());
        }
        let mut types = c.ticket_types.clone();
        if self.follows(rules_version::TERMS) {
            // Places in an area are issued by part and type, and each must meet its own old ticket.
            let in_area = |id| order.ticket(id).filter(|ticket| matches!(ticket.place, TicketPlace::Area(_)));
            types.sort_by_cached_key(|(id, new)| Some((in_area(*id)?.part, new.clone())));
        }
        let to_retype = || types.iter().map(|(ticket, _)| *ticket);
        let listed: BTreeSet<TicketId> = to_retype().collect();
        let ids: Vec<_> = to_retype().chain(c.tickets.iter().copied().filter(|id| !listed.contains(id))).collect();
        let given = old_tickets(self, &order, c, &ids)?;
        let old = &given.tickets;
        let terms = terms(self, &order, old, c.staff, now_ms)?;
        let (staying, leaving) = old.split_at(c.ticket_types.len());

        let mut parts = retyped_parts(self, &order, staying, &types, c, now_ms)?;
        let retyped_count = parts.len();
        parts.extend(held_parts(self, &order, c, !leaving.is_empty())?);
        check_targets(self, &order, old, &parts, terms, c.staff)?;
        if self.follows(rules_version::RESULT_LIMITS) {
            check_quotas(&given, &c.holds, &parts)?;
        }
        let waives_difference = c.staff.is_some_and(|staff| staff.waives_difference || c.pay == Pay::Comp);
        let pricing = Pricing { old: &given, terms, by_staff: c.staff.is_some(), waives_difference, now_ms };
        let Priced { parts: mut retyped, replaces, amounts } = pricing.price(&parts, retyped_count)?;
        // Only the priced parts say which tickets are free.
        if c.staff.is_none() && self.follows(rules_version::BENEFIT_CONDITIONS) {
            companions::check_exchange(self, &order, old, &retyped)?;
        }
        redemption::check_buyer(self, &redemption::uses(&retyped), &order.buyer, Some(order.id))?;
        if c.expected_difference.is_some_and(|expected| expected != amounts.difference()) {
            return Err(Conflict::DifferenceChanged.into());
        }
        let held = retyped.split_off(retyped_count);
        resale::check_prices(self, resale::places_of(&held))?;
        resale::check_not_own(self, &order, leaving, &held)?;

        let exchange = Exchange {
            id: c.id,
            at_ms: now_ms,
            by,
            is_at_desk: c.staff.is_some(),
            counts_for_rule: c.staff.is_none() && !terms.is_choice,
            tickets: ids.into(),
            parts: order.parts.len() as u16..(order.parts.len() + parts.len()) as u16,
            first_ticket: order.tickets.len() as u16,
            replaces: replaces.into(),
            amounts,
            paid: DeskPayment::default(),
            exchange_order: None,
            refund_terms: inherited_refund_terms(self, &order, old, now_ms),
        };
        // An unpaid invoice cannot become credit, so it is reduced instead.
        let is_credit =
            terms.lower_price == LowerPrice::Credit && shop::check_refund_to_gift(self, &order, &c.gift).is_ok();
        let returned = RefundSplit::new(self, &order, (-amounts.difference()).max(0), is_credit);
        Ok(ExchangeQuote { order: order.clone(), exchange, returned, retyped, held, is_credit })
    }
}
