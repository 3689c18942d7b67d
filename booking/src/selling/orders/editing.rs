//! Edits to an order after it was placed: the buyer's details, answers and the staff note. Also anonymizes orders and
//! links them to accounts.

use std::sync::Arc;

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, UpdateOrder, text};
use crate::customers::{CustomerDetails, linking};
use crate::finance::bank_transfers::credits;
use crate::finance::refunds::find;
use crate::identity::accounts::User;
use crate::ids::{CustomerId, OrderId};
use crate::messages::{self, contacts};
use crate::selling::door::Holder;
use crate::selling::orders::{Buyer, Order, OrderStep, add_step, answers, change, link, placing};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Applies the changes in the command, and records each in the order's history.
pub(crate) fn update(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &UpdateOrder,
) -> Result<Arc<Order>, Rejection> {
    let before = find(state, c.order, c.organization).map_err(|_| Rejection::NotFound(Resource::Order))?;
    let by_buyer = c.organization.is_none();
    if by_buyer && (c.email.is_some() || c.note.is_some()) {
        return Err(Violation::ChangeNeedsStaff.into());
    }
    if by_buyer && before.place_state().is_none() {
        return Err(Conflict::OrderClosed.into());
    }
    if let Some(version) = c.expected.filter(|version| *version != before.version).map(|_| before.version) {
        return Err(Rejection::VersionConflict { version });
    }
    let mut after = edited(&before, c);
    after.questions = answers::correct(state, &before, &c.answers, by_buyer, cx.now_ms)?;
    placing::check_buyer(&after.buyer)?;
    text::at_most("note", &after.note, limits::NOTE_CHARS_MAX)?;
    let is_filled = |what: &str| !what.trim().is_empty();
    if (is_filled(&before.buyer.name) && !is_filled(&after.buyer.name))
        || (is_filled(&before.buyer.email) && !is_filled(&after.buyer.email))
    {
        return Err(Violation::BuyerRemoved.into());
    }
    let steps = [
        (before.buyer != after.buyer, OrderStep::BuyerChanged),
        (before.questions != after.questions, OrderStep::AnswersChanged),
        (before.note != after.note, OrderStep::NoteChanged),
    ];
    let steps: Vec<OrderStep> = steps.into_iter().filter(|(changed, _)| *changed).map(|(_, step)| step).collect();
    if steps.is_empty() {
        return Ok(before);
    }
    // Leave half of the history for payment and refund steps.
    if before.history.len() + steps.len() > limits::ORDER_STEPS_MAX / 2 {
        return Err(Conflict::TooManyChanges.into());
    }
    if let Some(phone) = c.sms_phone.as_deref().filter(|_| before.buyer.phone != after.buyer.phone) {
        contacts::updates::redirect(state, cx, contacts::ContactId::Order(c.order), phone)?;
    }
    if before.buyer != after.buyer {
        *after.customer = linking::relink(state, cx, &before, &after.buyer);
    }
    rewrite(state, cx, after, |order, now_ms| {
        for step in steps {
            add_step(order, now_ms, actor, step);
        }
    });
    find(state, c.order, c.organization)
}

/// Gives an order another customer, other contact details, or both.
pub(crate) fn reassign(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: OrderId,
    customer: Option<CustomerId>,
    buyer: Option<Buyer>,
) {
    let Some(before) = state.order(id).cloned() else { return };
    let mut after = Order { buyer: buyer.unwrap_or_else(|| before.buyer.clone()), ..Order::clone(&before) };
    *after.customer = customer.or(*before.customer);
    after.account.take_if(|_| after.buyer.email != before.buyer.email);
    if after.buyer.phone != before.buyer.phone {
        // The other person had asked for the text messages.
        contacts::updates::remove(state, cx, contacts::ContactId::Order(id));
    }
    rewrite(state, cx, after, |order, now_ms| add_step(order, now_ms, actor, OrderStep::BuyerChanged));
}

/// Copies the buyer, customer, account, note and answers from `after` to the stored order.
fn rewrite(state: &mut State, cx: &mut Context, after: Order, add_steps: impl FnOnce(&mut Order, u64)) {
    let Some(before) = state.order(after.id).cloned() else { return };
    cx.customers_left.extend(*before.customer);
    change(state, cx, after.id, |order, now_ms| {
        order.customer = after.customer;
        (order.buyer, order.account, order.note, order.questions) =
            (after.buyer, after.account, after.note, after.questions);
        add_steps(order, now_ms);
    });
    link::follow_address(state, cx, &before);
}

/// Whether an order with a user's address is that of somebody else in their household.
fn is_housemates(state: &State, order: &Order, user: &User) -> bool {
    let customer = order.customer.and_then(|id| state.customer(id));
    customer.is_some_and(|customer| customer.details.has_email(&user.email) && !customer.details.has_name(&user.name))
        && state.is_shared_address(order.organization, &user.email)
}

/// Erases the personal data in a user's newest orders, at most `ORDERS_REWRITTEN_MAX` of them, and returns whether that
/// was all. Called when the user deletes their account.
pub(crate) fn erase_user(state: &mut State, cx: &mut Context, actor: Actor, user: &User) -> bool {
    let all = state.orders_of_user(user).map(|order| (order.clone(), is_housemates(state, order, user)));
    let left = all.filter(|(order, is_kept)| !is_kept || order.account == Some(user.id));
    let batch: Vec<_> = left.take(limits::ORDERS_REWRITTEN_MAX + 1).collect();
    for (before, is_kept) in batch.iter().take(limits::ORDERS_REWRITTEN_MAX) {
        if *is_kept {
            rewrite(state, cx, Order { account: None, ..Order::clone(before) }, |_, _| {});
        } else {
            erase_personal_data(state, cx, actor, before, true, EraseHolders::Keep);
        }
    }
    batch.len() <= limits::ORDERS_REWRITTEN_MAX
}

pub(crate) fn anonymous_buyer(buyer: &Buyer) -> Buyer {
    Buyer { language: buyer.language.clone(), ..Buyer::default() }
}

/// Removes the buyer's personal data from an order.
pub(crate) fn anonymize(order: &mut Order) {
    if let Some(ordered) = order.gift_purchase_mut() {
        ordered.message = Box::default();
    }
    order.copy_gift_messages(None);
    if let Some(online) = order.online_mut() {
        *online.reference = None;
    }
    (order.buyer, order.account, *order.customer) = (anonymous_buyer(&order.buyer), None, None);
    (order.note, order.questions) = (Box::default(), Box::default());
    if let Some(waiver) = &mut *order.waiver {
        waiver.reason = Box::default();
    }
}

/// Which holders of transferred tickets are erased from an order.
#[derive(Debug, Clone, Copy)]
pub(crate) enum EraseHolders<'a> {
    Keep,
    /// Only holders with this e-mail address.
    WithAddress(&'a str),
    /// Only this customer, at one of the addresses that they share.
    Person(&'a CustomerDetails, &'a str),
    All,
}

/// Erases personal data from an order: that of the selected ticket holders and, if `erase_buyer` is set, that of the
/// buyer, including messages, answers and the staff note. The tickets stay valid and their links keep working.
pub(crate) fn erase_personal_data(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    before: &Order,
    erase_buyer: bool,
    holders: EraseHolders<'_>,
) {
    let mut after = before.clone();
    if erase_buyer {
        messages::erase(state, cx, before);
        credits::erase(state, cx, before.id);
        anonymize(&mut after);
    }
    if matches!(holders, EraseHolders::All) && state.follows(rules_version::OUTBOX_ERASURE) {
        messages::erase_all_of_order(state, cx, before.id);
    }
    for holder in after.tickets.iter_mut().filter_map(|ticket| ticket.holder.as_mut()) {
        let is_selected = match holders {
            EraseHolders::Keep => false,
            EraseHolders::WithAddress(email) => holder.has_email(email),
            EraseHolders::Person(person, email) => holder.has_email(email) && person.has_name(&holder.name),
            EraseHolders::All => true,
        };
        if is_selected {
            **holder = Holder { name: Box::default(), email: Box::default() };
        }
    }
    if after == *before {
        return;
    }
    let (tickets, payment, lines) = (after.tickets.clone(), after.payment.clone(), after.lines.clone());
    let waiver = if state.follows(rules_version::ERASED_COPIES) { &after.waiver } else { &before.waiver }.clone();
    rewrite(state, cx, after, |order, now_ms| {
        (order.tickets, order.payment, order.waiver, order.lines) = (tickets, payment, waiver, lines);
        add_step(order, now_ms, actor, OrderStep::BuyerErased);
    });
}

/// Links guest orders with the user's e-mail address to the account, so that they stay with the user when the address
/// changes. Links at most `ORDERS_REWRITTEN_MAX` orders, and returns false if more may remain.
pub(crate) fn link_to_account(state: &mut State, cx: &mut Context, user: &User) -> bool {
    let guests = state.orders_of_address(&user.email).filter(|order| order.account.is_none());
    let batch: Vec<Arc<Order>> = guests.take(limits::ORDERS_REWRITTEN_MAX).cloned().collect();
    for before in &batch {
        let after = Order { account: Some(user.id), ..(**before).clone() };
        rewrite(state, cx, after, |_, _| {});
    }
    batch.len() < limits::ORDERS_REWRITTEN_MAX
}

fn edited(order: &Order, c: &UpdateOrder) -> Order {
    let mut after = order.clone();
    // A different e-mail address means a different buyer, so the order is unlinked from the account.
    if c.email.as_ref().is_some_and(|new| !text::is_same_address(new, &order.buyer.email)) {
        after.account = None;
    }
    let buyer = &mut after.buyer;
    for (field, new) in [(&mut buyer.name, &c.name), (&mut buyer.email, &c.email), (&mut after.note, &c.note)] {
        if let Some(new) = new {
            field.clone_from(new);
        }
    }
    for (field, new) in [(&mut buyer.phone, &c.phone), (&mut buyer.language, &c.language)] {
        if let Some(new) = new {
            *field = Some(new.clone()).filter(|new| !new.is_empty());
        }
    }
    after
}
