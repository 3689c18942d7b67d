//! Letters about orders. Who bought at the box office without an address gets none.

use std::sync::Arc;

use crate::accounts::check_email;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::{FindOrders, SendTickets};
use crate::ids::{OrderId, RefundId, TicketId};
use crate::inventory::PlaceState;
use crate::letters::showtime::Turn;
use crate::letters::{self, Letter};
use crate::orders::{Order, Ticket};
use crate::refunds::find;
use crate::rejection::{Conflict, Rejection};
use crate::state::{Context, State};
use crate::{limits, rules_version, text};

/// Writes to whoever bought.
pub(crate) fn tell(state: &mut State, cx: &mut Context, order: OrderId, letter: Letter) {
    if let Some(to) = state.order(order).map(|order| order.buyer.email.clone()) {
        letters::write(state, cx, &to, letter);
    }
}

/// Tells whom a ticket was passed on to.
pub(crate) fn passed_on(state: &mut State, cx: &mut Context, order: OrderId, id: TicketId) {
    let ticket = state.order(order).and_then(|order| order.ticket(id));
    let holder = ticket.and_then(|ticket| Some((ticket.holder.clone()?, ticket.generation)));
    if let Some((holder, generation)) = holder {
        letters::write(state, cx, &holder.email, Letter::PassedOn(order, id, generation));
    }
}

/// Tells who has tickets that staff moved: the buyer, and whoever one was passed on to; each once, however often they are moved
/// before the letter goes out.
pub(crate) fn reseated(state: &mut State, cx: &mut Context, id: OrderId, moved: &[TicketId]) {
    let Some(order) = state.order(id).cloned() else { return };
    let holders = order.tickets.iter().filter(|ticket| moved.contains(&ticket.id));
    let holders = holders.filter_map(|ticket| Some((&ticket.holder.as_ref()?.email, Some(ticket.id))));
    for (to, ticket) in std::iter::once((&order.buyer.email, None)).chain(holders) {
        let letter = Letter::Reseated(id, ticket);
        if !state.mails_of(id).any(|mail| mail.waits() && mail.letter == letter && mail.to == *to) {
            letters::write(state, cx, to, letter);
        }
    }
}

/// Tells whoever tickets were transferred to that a refund made them void; each once. Not the buyer, who hears of the refund, nor
/// whoever was told that the showtime is cancelled.
pub(crate) fn void(state: &mut State, cx: &mut Context, id: OrderId, refund: RefundId) {
    let Some(order) = state.order(id).filter(|_| state.follows(rules_version::HOLDER_TRANSFERS)).cloned() else {
        return;
    };
    let refunded = order.refunds.iter().find(|one| one.id == refund).map_or(&[][..], |refund| &refund.tickets);
    let mut told: Vec<&str> = vec![&*order.buyer.email];
    for ticket in order.tickets.iter().filter(|ticket| refunded.contains(&ticket.id)) {
        let Some(to) = ticket.holder.as_ref().map(|holder| &*holder.email) else { continue };
        if !told.iter().any(|known| text::is_same_address(known, to)) && !knows_of_cancelling(state, &order, ticket, to)
        {
            letters::write(state, cx, to, Letter::Void(id, refund));
            told.push(to);
        }
    }
}

/// Whether whoever a ticket was transferred to was told that its showtime is cancelled.
fn knows_of_cancelling(state: &State, order: &Order, ticket: &Ticket, holder: &str) -> bool {
    let Some(showtime) = order.parts.get(usize::from(ticket.part)).map(|part| part.showtime) else { return false };
    let is_cancelled = |of: &Arc<Showtime>| of.details.state == ShowtimeState::Cancelled;
    let tells = |letter: &Letter| {
        matches!(letter, Letter::Showtime(news)
            if news.showtime == showtime && news.turn == Turn::Cancelled && news.ticket.is_some())
    };
    state.showtime(showtime).is_some_and(is_cancelled)
        && state.mails_of(order.id).any(|mail| tells(&mail.letter) && text::is_same_address(&mail.to, holder))
}

/// Staff have the tickets of an order sent anew, to the address that it has now.
pub(crate) fn send(state: &mut State, cx: &mut Context, c: &SendTickets) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    if order.owns() != Some(PlaceState::Sold) {
        return Err(Conflict::NoValidTickets.into());
    }
    if order.buyer.email.trim_ascii().is_empty() {
        return Err(Conflict::NoEmailAddress.into());
    }
    let same = Letter::bought(&order);
    let waits = |state: &State| state.mails_of(c.order).any(|mail| mail.waits() && mail.letter == same);
    if waits(state) {
        return Err(Conflict::TicketsBeingSent.into());
    }
    tell(state, cx, c.order, same);
    Ok(order)
}

/// Sends whoever reads an address the way to what was bought with it. The answer is the same whether there is anything.
pub(crate) fn ask(state: &mut State, cx: &mut Context, c: &FindOrders) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    let newest = state.coming_orders(&c.email).next().map(|order| (order.id, order.buyer.email.clone()));
    if let Some((order, to)) = newest {
        let since_ms = cx.now_ms.saturating_sub(limits::ORDERS_ASKED_MS);
        let newer = state.mails_of(order).rev().take_while(|mail| mail.at_ms > since_ms);
        if newer.filter(|mail| mail.letter == Letter::Orders(order)).count() < limits::ORDERS_ASKED_MAX {
            letters::write(state, cx, &to, Letter::Orders(order));
        }
    }
    Ok(())
}

impl State {
    /// Of the newest orders with an address those with tickets for what is not over, the newest first.
    pub fn coming_orders<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let over_ms = self.now_ms().saturating_sub(limits::OVER_AFTER_MS);
        let comes = move |order: &Order| {
            let showtimes = order.parts.iter().filter_map(|part| self.showtime(part.showtime));
            showtimes.map(|showtime| showtime.details.starts_at_ms).any(|starts_at_ms| starts_at_ms > over_ms)
        };
        let newest = self.orders_of_address(email).take(limits::ORDERS_LOOKED_AT_MAX);
        let valid = newest.filter(move |order| order.owns() == Some(PlaceState::Sold) && comes(order));
        valid.take(limits::ORDERS_FOUND_MAX)
    }
}
