//! Books a lost exchange as it was made, whatever the prices and the rules are by now.

use std::collections::BTreeMap;

use super::contents::ExchangeContents;
use super::deciding::{self, Obstacle};
use super::{LostOrder, LostSale, finding};
use crate::catalogue::prices::places::Line;
use crate::command::Actor;
use crate::finance::books::tenders::{DeskPayment, Method, Tender};
use crate::finance::gift_vouchers::shop;
use crate::ids::{RefundId, TicketId};
use crate::selling::exchanges::completing::{self, NewParts};
use crate::selling::exchanges::{Exchange, ExchangeOrder, exchange_order};
use crate::selling::orders::{
    self, Order, OrderPart, OrderStep, Payment, Ticket, add_step, booking_reference, editing,
};
use crate::state::{Context, State};
use crate::{Added, limits};

/// The exchange with the tickets that the order has now, and the parts of those that only change their type. `None` if
/// they are not the tickets that were exchanged.
fn adapt(order: &Order, lost: &LostOrder, contents: &ExchangeContents) -> Option<(Exchange, Vec<OrderPart>)> {
    let old = order.tickets_by_origin(&contents.tickets)?;
    let value: i64 = old.iter().filter_map(|ticket| ticket.line(order)).map(Line::unit_total).sum();
    (old.iter().all(|ticket| ticket.is_paid_for()) && value == contents.exchange.amounts.old_value).then_some(())?;
    let by_origin: BTreeMap<u16, &Ticket> = contents.tickets.iter().copied().zip(old.iter().copied()).collect();
    let replaced: Vec<Option<&Ticket>> = contents.replaces.iter().map(|one| by_origin.get(&(*one)?).copied()).collect();
    let (mut retyped, mut staying) = (contents.retyped.to_vec(), replaced.iter());
    for part in &mut retyped {
        let mut serial = None;
        for unit in part.places.units() {
            let ticket = (*staying.next()?).filter(|ticket| ticket.is_valid() && ticket.place == unit.place)?;
            let own = order.part_of(ticket).filter(|own| own.showtime == part.showtime)?;
            (*serial.get_or_insert(own.serial) == own.serial).then_some(())?;
        }
        part.serial = serial?;
    }
    let has_party = !old.is_empty() || order.tickets.iter().any(Ticket::is_valid);
    let is_possible = has_party
        && order.tickets.len() + replaced.len() <= limits::TICKETS_PER_ORDER_MAX
        && order.total.currency == lost.order.total.currency
        && order.refund_known_as(RefundId(lost.order.id.0)).is_none();
    let first_part = order.parts.len() as u16;
    let exchange = Exchange {
        by: Actor::Node,
        tickets: old.iter().map(|ticket| ticket.id).collect(),
        parts: first_part..first_part + lost.priced_parts().count() as u16,
        first_ticket: order.tickets.len() as u16,
        replaces: replaced.iter().map(|old| -> Option<TicketId> { Some((*old)?.id) }).collect(),
        exchange_order: lost.order.online().map(|_| lost.order.id),
        ..contents.exchange.clone()
    };
    is_possible.then_some((exchange, retyped))
}

/// What the exchanged order puts in the way.
pub(super) fn obstacle(state: &State, lost: &LostOrder) -> Option<Obstacle> {
    let contents = lost.exchange.as_deref()?;
    let order = state.order(contents.order).filter(|order| order.organization == lost.order.organization);
    let Some(order) = order.filter(|order| order.was_paid()) else { return Some(Obstacle::OrderMissing) };
    let mut earlier = state.lost_exchanges_of(order.id).map(|(first_ticket, _)| first_ticket);
    let is_busy = exchange_order::replaceable(state, order.id).is_err();
    if is_busy || earlier.any(|first_ticket| first_ticket < contents.exchange.first_ticket) {
        Some(Obstacle::EarlierExchange)
    } else {
        adapt(order, lost, contents).is_none().then_some(Obstacle::Exchange)
    }
}

/// The tenders that paid the difference.
fn difference(state: &State, paid: &Order) -> DeskPayment {
    if let Payment::Desk(paid) = &paid.payment {
        let own =
            |tender: &Tender| tender.gift.map_or_else(|| tender.clone(), |id| shop::tender(state, id, tender.amount));
        return DeskPayment { tenders: paid.tenders.iter().map(own).collect(), rounding: paid.rounding };
    }
    let by_card = Tender::only(Method::Online, paid.online().map_or(0, |_| paid.due().amount));
    DeskPayment { tenders: [&*by_card, paid.gifts()].concat().into(), rounding: 0 }
}

/// The caller has checked that there is no obstacle.
pub(super) fn restore(state: &mut State, cx: &mut Context, actor: Actor, lost: &LostOrder, sale: &mut LostSale) {
    let Some(contents) = lost.exchange.as_deref() else { return };
    if let Ok(Some(unpaid)) = exchange_order::replaceable(state, contents.order) {
        exchange_order::abandon(state, cx, actor, unpaid);
    }
    let Some(order) = state.order(contents.order).cloned() else { return };
    let Some((exchange, mut retyped)) = adapt(&order, lost, contents) else { return };
    let mut paid = deciding::adapt(state, cx, lost);
    for (nth, part) in (paid.parts.len()..).zip(&mut retyped) {
        deciding::adapt_prices(state, cx, lost, nth, part);
    }
    deciding::hold_places(state, cx, &mut paid.parts);
    let (held, exchange) = (std::mem::take(&mut paid.parts), Exchange { paid: difference(state, &paid), ..exchange });
    if exchange.exchange_order.is_some() {
        let (reference, retyped, exchange) = (order.booking_reference(), retyped.clone().into(), exchange.clone());
        let link = ExchangeOrder { order: order.id, reference, exchange, retyped, fingerprint: 0 };
        let (buyer, exchange_order) = (editing::anonymous_buyer(&paid.buyer), Added(Some(link.into())));
        deciding::insert(state, cx, actor, Order { buyer, exchange_order, ..paid });
        move_refunds(state, cx, sale, &order);
    }
    // If the order has been given other ids meanwhile, the old ones could repeat a ticket number.
    let ends = order.tickets.last().zip(contents.issued.first());
    let fits = ends.is_some_and(|(last, next)| booking_reference::ids_to_skip(last.id, next.id) == 0);
    let new = NewParts { retyped: &retyped, held: &held, issued: if fits { &contents.issued } else { &[] } };
    completing::complete(state, cx, &order, &exchange, new, None);
    orders::change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, actor, OrderStep::ExchangeRestored));
}

/// Refunds from the provider's dashboard are listed with the payment until it is known to belong to the order.
fn move_refunds(state: &mut State, cx: &mut Context, from: &mut LostSale, order: &Order) {
    let listed = state.lost_sale(order.id).map(|sale| LostSale::clone(sale));
    let mut to = listed.unwrap_or_else(|| LostSale::empty(order.organization, order.id));
    for mut refund in std::mem::take(&mut from.refunds) {
        (*refund.payment, to.is_dismissed) = (Some(from.id), false);
        to.refunds.push(refund);
    }
    to.refunds = finding::merge_refunds(to.refunds);
    super::store(state, cx, to);
}
