//! What is changed about an order after it was placed: who buys, what they answered, and what staff note of it.
//! Deliberately not here: what happens to its money and places (see `payments`, `refunds`).

use std::sync::Arc;

use crate::accounts::User;
use crate::admission::Holder;
use crate::bank::credits;
use crate::command::{Actor, UpdateOrder};
use crate::orders::{Buyer, Order, OrderStep, add_step, answers, change, placing};
use crate::refunds::find;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{letters, limits, text};

/// Changes what it names, and tells each in the order's history.
pub(crate) fn update(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &UpdateOrder,
) -> Result<Arc<Order>, Rejection> {
    let before = find(state, c.order, c.organization).map_err(|_| Rejection::NotFound(Thing::Order))?;
    let by_buyer = c.organization.is_none();
    if by_buyer && (c.email.is_some() || c.note.is_some()) {
        return Err(Violation::ChangeNeedsStaff.into());
    }
    if by_buyer && before.owns().is_none() {
        return Err(Conflict::OrderClosed.into());
    }
    if let Some(version) = c.expected.filter(|version| *version != before.version).map(|_| before.version) {
        return Err(Rejection::VersionConflict { version });
    }
    let mut after = edited(&before, c);
    after.asked = answers::correct(state, &before, &c.answers, (by_buyer, cx.now_ms))?;
    placing::check_buyer(&after.buyer)?;
    text::at_most("note", &after.note, limits::NOTE_CHARS_MAX)?;
    let had = |what: &str| !what.trim().is_empty();
    if (had(&before.buyer.name) && !had(&after.buyer.name)) || (had(&before.buyer.email) && !had(&after.buyer.email)) {
        return Err(Violation::BuyerRemoved.into());
    }
    let steps = [
        (before.buyer != after.buyer, OrderStep::BuyerChanged),
        (before.asked != after.asked, OrderStep::AnswersChanged),
        (before.note != after.note, OrderStep::NoteChanged),
    ];
    let steps: Vec<OrderStep> = steps.into_iter().filter(|(is, _)| *is).map(|(_, step)| step).collect();
    if steps.is_empty() {
        return Ok(before);
    }
    // So that whatever happens to its money still has room to be told.
    if before.history.len() + steps.len() > limits::ORDER_STEPS_MAX / 2 {
        return Err(Conflict::TooManyChanges.into());
    }
    rewrite(state, cx, after, |order, now_ms| {
        for step in steps {
            add_step(order, now_ms, actor, step);
        }
    });
    find(state, c.order, c.organization)
}

/// Puts who buys, with answers and note, in place of what it was.
fn rewrite(state: &mut State, cx: &mut Context, after: Order, told: impl FnOnce(&mut Order, u64)) {
    change(state, cx, after.id, |order, now_ms| {
        (order.buyer, order.account, order.note, order.asked) = (after.buyer, after.account, after.note, after.asked);
        told(order, now_ms);
    });
}

/// Whoever leaves for good takes along what is personal in what was bought with the account or its address, the newest first,
/// so many at once.
pub(crate) fn erase(state: &mut State, cx: &mut Context, actor: Actor, user: &User) {
    let some: Vec<Arc<Order>> = state.orders_of_user(user).take(limits::ORDERS_REWRITTEN_MAX).cloned().collect();
    for before in some {
        blank(state, cx, actor, &before, (true, Holders::Stay));
    }
}

/// Somebody without anything personal.
pub(crate) fn nobody(buyer: &Buyer) -> Buyer {
    Buyer { language: buyer.language.clone(), ..Buyer::default() }
}

/// Removes what an order says about its buyer.
pub(crate) fn anonymize(order: &mut Order) {
    if let Some(ordered) = order.remote_mut().and_then(|remote| remote.buys.as_mut()) {
        ordered.message = Box::default();
    }
    (order.buyer, order.account) = (nobody(&order.buyer), None);
    (order.note, order.asked) = (Box::default(), Box::default());
}

/// Whose data is taken out of an order, of those to whom tickets of it were passed on.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Holders<'a> {
    /// Nobody's.
    Stay,
    /// Whoever has this address.
    With(&'a str),
    /// Everybody's.
    Go,
}

/// Takes what is personal out of an order: of its buyer, if they are meant, with e-mails to them, answers and the note of staff; and of
/// those who have tickets of it. The tickets stay good: their links open them as before.
pub(crate) fn blank(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    before: &Order,
    (buyer, holders): (bool, Holders<'_>),
) {
    let mut after = before.clone();
    if buyer {
        letters::erase(state, cx, before);
        credits::erase(state, cx, before.id);
        anonymize(&mut after);
    }
    for holder in after.tickets.iter_mut().filter_map(|ticket| ticket.holder.as_mut()) {
        let is_meant = match holders {
            Holders::Stay => false,
            Holders::With(email) => holder.has(email),
            Holders::Go => true,
        };
        if is_meant {
            **holder = Holder { name: Box::default(), email: Box::default() };
        }
    }
    if after == *before {
        return;
    }
    let (tickets, payment) = (after.tickets.clone(), after.payment.clone());
    rewrite(state, cx, after, |order, now_ms| {
        (order.tickets, order.payment) = (tickets, payment);
        add_step(order, now_ms, actor, OrderStep::BuyerErased);
    });
}

/// Makes what a guest bought with a user's address the account's, so many orders at once, and tells whether that was all: they stay
/// the user's when the address changes.
pub(crate) fn claim(state: &mut State, cx: &mut Context, user: &User) -> bool {
    let guests = state.orders_of_address(&user.email).filter(|order| order.account.is_none());
    let some: Vec<Arc<Order>> = guests.take(limits::ORDERS_REWRITTEN_MAX).cloned().collect();
    for before in &some {
        let after = Order { account: Some(user.id), ..(**before).clone() };
        rewrite(state, cx, after, |_, _| {});
    }
    some.len() < limits::ORDERS_REWRITTEN_MAX
}

fn edited(order: &Order, c: &UpdateOrder) -> Order {
    let mut after = order.clone();
    // Whoever has another address is another buyer.
    if c.email.as_ref().is_some_and(|new| !text::is_same_address(new, &order.buyer.email)) {
        after.account = None;
    }
    let buyer = &mut after.buyer;
    for (member, new) in [(&mut buyer.name, &c.name), (&mut buyer.email, &c.email), (&mut after.note, &c.note)] {
        if let Some(new) = new {
            member.clone_from(new);
        }
    }
    for (member, new) in [(&mut buyer.phone, &c.phone), (&mut buyer.language, &c.language)] {
        if let Some(new) = new {
            *member = Some(new.clone()).filter(|new| !new.is_empty());
        }
    }
    after
}
