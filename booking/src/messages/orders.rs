//! Messages about orders. A buyer at the box office who gave no e-mail address gets no e-mails.

use std::sync::Arc;

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{FindOrders, SendTickets, text};
use crate::finance::refunds::find;
use crate::identity::accounts::check_email;
use crate::ids::{OrderId, OrganizationId, RefundId, TicketId};
use crate::messages::showtime::ScheduleChange;
use crate::messages::{self, MessageKind};
use crate::operations::archive::ArchiveKey;
use crate::selling::inventory::PlaceState;
use crate::selling::orders::{Order, Ticket};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Queues a message to an order's buyer. Does nothing if the order does not exist.
pub(crate) fn notify_buyer(state: &mut State, cx: &mut Context, order: OrderId, kind: MessageKind) {
    let is_acknowledged = cx.acknowledged_order == Some(order)
        && (matches!(kind, MessageKind::Refund(..) | MessageKind::RefundByGiftOrBank(..) | MessageKind::Invoice(..))
            || matches!(kind, MessageKind::Withdrawal(..) | MessageKind::SubscriptionCancelled(..)));
    if let Some(order) = state.order(order).filter(|_| !is_acknowledged).cloned() {
        messages::enqueue(state, cx, &order.buyer.email, kind);
    }
}

pub(crate) fn notify_paid(state: &mut State, cx: &mut Context, order: &Order) {
    for kind in MessageKind::for_paid_order(order) {
        notify_buyer(state, cx, order.id, kind);
    }
}

/// Notifies the new holder of a transferred ticket.
pub(crate) fn notify_transferred(state: &mut State, cx: &mut Context, order: OrderId, id: TicketId) {
    let ticket = state.order(order).and_then(|order| order.ticket(id));
    let holder = ticket.and_then(|ticket| Some((ticket.holder.clone()?, ticket.generation)));
    if let Some((holder, generation)) = holder {
        messages::enqueue(state, cx, &holder.email, MessageKind::TicketTransferred(order, id, generation));
    }
}

/// Notifies the holder that `former` had, unless they are the buyer or have been given the ticket again.
pub(crate) fn notify_taken_back(state: &mut State, cx: &mut Context, order: &Order, former: &Ticket) {
    let Some(holder) = former.holder.as_ref().filter(|_| state.follows(rules_version::LOSS_NOTICES)) else { return };
    let present = state.order(order.id).and_then(|order| order.ticket(former.id)?.holder.as_ref());
    let has_it = |email: &str| text::is_same_address(email, &holder.email);
    if !has_it(&order.buyer.email) && !present.is_some_and(|present| has_it(&present.email)) {
        messages::enqueue(state, cx, &holder.email, MessageKind::TicketTakenBack(order.id, former.id));
    }
}

/// Notifies the buyer, and the holders of transferred tickets, that staff moved their tickets. Skips a recipient for
/// whom the same message is still waiting. Later rules leave this to `selling::calls::places`.
pub(crate) fn notify_reseated(state: &mut State, cx: &mut Context, id: OrderId, moved: &[TicketId]) {
    let Some(order) = state.order(id).filter(|_| !state.follows(rules_version::CHANGE_NOTICES)).cloned() else {
        return;
    };
    let holders = order.tickets.iter().filter(|ticket| moved.contains(&ticket.id));
    let holders = holders.filter_map(|ticket| Some((&ticket.holder.as_ref()?.email, Some(ticket.id))));
    for (to, ticket) in std::iter::once((&order.buyer.email, None)).chain(holders) {
        let kind = MessageKind::Reseated(id, ticket);
        if !state.messages_of_order(id).any(|message| message.is_waiting() && message.kind == kind && message.to == *to)
        {
            messages::enqueue(state, cx, to, kind);
        }
    }
}

/// Notifies the holders of transferred tickets that a refund has voided those tickets, with one message per holder.
/// Skips the buyer, who gets the refund message, and holders who were already notified that the showtime is cancelled.
pub(crate) fn notify_voided(state: &mut State, cx: &mut Context, id: OrderId, refund: RefundId) {
    let Some(order) = state.order(id).filter(|_| state.follows(rules_version::HOLDER_TRANSFERS)).cloned() else {
        return;
    };
    let refunded =
        order.refunds.iter().find(|candidate| candidate.id == refund).map_or(&[][..], |refund| &refund.tickets);
    let mut notified: Vec<&str> = vec![&*order.buyer.email];
    for ticket in order.tickets.iter().filter(|ticket| refunded.contains(&ticket.id)) {
        let Some(to) = ticket.holder.as_ref().map(|holder| &*holder.email) else { continue };
        if !notified.iter().any(|other| text::is_same_address(other, to))
            && !was_notified_of_cancellation(state, &order, ticket, to)
        {
            messages::enqueue(state, cx, to, MessageKind::TicketsVoided(id, refund));
            notified.push(to);
        }
    }
}

/// Whether the holder of a transferred ticket has been notified that its showtime is cancelled.
fn was_notified_of_cancellation(state: &State, order: &Order, ticket: &Ticket, holder: &str) -> bool {
    let Some(showtime) = order.parts.get(usize::from(ticket.part)).map(|part| part.showtime) else { return false };
    let is_cancelled = |current: &Arc<Showtime>| current.details.state == ShowtimeState::Cancelled;
    let is_cancellation = |kind: &MessageKind| {
        matches!(kind, MessageKind::Showtime(update)
            if update.showtime == showtime && update.kind == ScheduleChange::Cancelled && update.ticket.is_some())
    };
    state.showtime(showtime).is_some_and(is_cancelled)
        && state
            .messages_of_order(order.id)
            .any(|message| is_cancellation(&message.kind) && text::is_same_address(&message.to, holder))
}

/// Sends an order's tickets again, to the buyer's current address.
pub(crate) fn resend_tickets(state: &mut State, cx: &mut Context, c: &SendTickets) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    if order.place_state() != Some(PlaceState::Sold) {
        return Err(Conflict::NoValidTickets.into());
    }
    if order.buyer.email.trim_ascii().is_empty() {
        return Err(Conflict::NoEmailAddress.into());
    }
    let kinds = MessageKind::for_paid_order(&order);
    let is_queued = |state: &State| {
        state.messages_of_order(c.order).any(|message| message.is_waiting() && kinds.contains(&message.kind))
    };
    if is_queued(state) {
        return Err(Conflict::TicketsBeingSent.into());
    }
    notify_paid(state, cx, &order);
    Ok(order)
}

/// The newest order of an address with an organization at which that address has credit.
fn order_with_credit<'a>(state: &'a State, email: &'a str) -> Result<Option<&'a Arc<Order>>, Rejection> {
    let has_credit = |id: &OrganizationId| {
        state.credit_of_address(*id, email).into_iter().filter_map(|id| state.gift(id)).any(|gift| gift.balance > 0)
    };
    let Some(organization) = state.organizations().map(|organization| organization.id).find(has_credit) else {
        return Ok(None);
    };
    let newest = state.orders_in_memory_of_address(email).find(|order| order.organization == organization);
    if newest.is_none() {
        // Credit outlasts the order that it came from, which may be in the archive by now.
        state.require_in_memory(text::address_key(email).map(ArchiveKey::Buyer))?;
    }
    Ok(newest)
}

/// E-mails links to the upcoming orders that were placed with the given address, and its credit. The reply does not
/// reveal whether there is any.
pub(crate) fn send_order_links(state: &mut State, cx: &mut Context, c: &FindOrders) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    let mut newest = state.upcoming_orders(&c.email).next();
    if newest.is_none() && state.follows(rules_version::CREDIT_LOOKUPS) {
        newest = order_with_credit(state, &c.email)?;
    }
    if let Some((order, to)) = newest.map(|order| (order.id, order.buyer.email.clone())) {
        let since_ms = cx.now_ms.saturating_sub(limits::ORDER_LOOKUP_WINDOW_MS);
        let newer = state.messages_of_order(order).rev().take_while(|message| message.created_at_ms > since_ms);
        if newer.filter(|message| message.kind == MessageKind::OrderLinks(order)).count() < limits::ORDER_LOOKUPS_MAX {
            messages::enqueue(state, cx, &to, MessageKind::OrderLinks(order));
        }
    }
    Ok(())
}

impl State {
    /// The orders of an e-mail address with valid tickets for a showtime that is not over, newest first. Only a bounded
    /// number of the newest orders is searched.
    pub fn upcoming_orders<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let over_ms = self.now_ms().saturating_sub(limits::SHOWTIME_OVER_AFTER_MS);
        let is_upcoming = move |order: &Order| {
            let showtimes = order.parts.iter().filter_map(|part| self.showtime(part.showtime));
            showtimes.map(|showtime| showtime.details.starts_at_ms).any(|starts_at_ms| starts_at_ms > over_ms)
        };
        let newest = self.orders_in_memory_of_address(email).take(limits::ORDERS_SCANNED_MAX);
        let valid = newest.filter(move |order| order.place_state() == Some(PlaceState::Sold) && is_upcoming(order));
        valid.take(limits::ORDER_LOOKUP_RESULTS_MAX)
    }
}
