//! Buyers' personal data: erasing one buyer on request, and anonymizing all orders some months after their last
//! showtime, once nothing is owed either way. Tickets, scans and amounts stay, so the ledger still balances.
//!
//! Messages and finished waitlist entries also expire by themselves after 30 days. Accounts are deleted by their users
//! (see `accounts`).

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::idempotency::IdempotencyRecord;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::reply::{Erased, Reply};
use crate::command::{Actor, EraseBuyer, LeaveWaitlist, SetRetention, text};
use crate::customers::erasure;
use crate::finance::books::balance::Debts;
use crate::finance::{lost_sales, terminations};
use crate::identity::accounts::known_devices;
use crate::ids::{CustomerId, EntryId, OrderId, OrganizationId, ShowtimeId};
use crate::messages::contacts::{self, ContactId};
use crate::messages::mailings::timetable::ShowtimeStart;
use crate::messages::owners::{self, Setting};
use crate::messages::{self, sale_alerts};
use crate::operations::archive::ArchiveKey;
use crate::operations::backups::lost_changes;
use crate::selling::door::Holder;
use crate::selling::orders::editing::{self, EraseHolders};
use crate::selling::orders::{Buyer, Order, OrderStep};
use crate::selling::reservations::{self, Reservation};
use crate::selling::waitlist::{Entry, Waitlist, joining};
use crate::state::{Context, State};
use crate::store::table::{Stored, Table, owner};
use crate::{Added, limits, rules_version};

/// 30 days.
const MONTH_MS: u64 = 2_592_000_000;

/// How long an organization keeps buyers' personal data, and how far anonymization has progressed.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Retention {
    pub organization: OrganizationId,
    /// Counted from the last showtime in an order, in months of 30 days.
    pub months: u8,
    /// The start time in ms and the id of the last showtime that has been fully processed.
    pub last_showtime: (u64, ShowtimeId),
    /// The last processed order of the showtime that follows `last_showtime`; 0 if none has been processed.
    pub last_order: OrderId,
    pub waiting: Added<WaitingOrders, 13>,
}

/// The orders that are due to be anonymized, but for which money is still owed either way.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct WaitingOrders {
    pub orders: BTreeSet<OrderId>,
    pub checked_at_ms: u64,
}

impl Retention {
    fn period_ms(&self) -> u64 {
        u64::from(self.months) * MONTH_MS
    }

    fn is_waiting(&self, order: OrderId) -> bool {
        self.waiting.as_ref().is_some_and(|waiting| waiting.orders.contains(&order))
    }

    fn next_check_ms(&self) -> Option<u64> {
        self.waiting.as_ref().map(|waiting| waiting.checked_at_ms + limits::DAY_MS)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RetentionId(pub OrganizationId);

#[derive(Debug, Clone, Default)]
pub(crate) struct Privacy {
    retentions: Table<Retention>,
}

owner!(Privacy { retentions: Retention });

/// Sets how long personal data is kept. If `months` is `None`, the data is kept as long as the orders.
pub(crate) fn set(state: &mut State, cx: &mut Context, actor: Actor, c: &SetRetention) -> Result<(), Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::between("months", c.months.unwrap_or(1), 1, limits::RETENTION_MONTHS_MAX)?;
    if state.retention_months(c.organization) != c.months {
        owners::tell_of(state, cx, c.organization, actor, Setting::RetentionMonths(c.months));
    }
    let id = RetentionId(c.organization);
    let Some(months) = c.months else {
        state.privacy.retentions.remove(&mut cx.journal, id);
        return Ok(());
    };
    // Restart from the earliest showtime, so that a shorter period also applies to old showtimes.
    let retention = Retention {
        organization: c.organization,
        months,
        last_showtime: (0, ShowtimeId(0)),
        last_order: OrderId(0),
        waiting: Added(None),
    };
    state.privacy.retentions.insert(&mut cx.journal, id, Arc::new(retention));
    Ok(())
}

/// Erases an e-mail address from an organization's data: orders, transferred tickets, answers, notes, messages,
/// waitlist entries and reservations. One command searches a bounded number of orders, and the reply says where to
/// continue.
pub(crate) fn erase(state: &mut State, cx: &mut Context, actor: Actor, c: &EraseBuyer) -> Result<Erased, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    let Some(address) = text::address_key(&c.email) else {
        return Err(Violation::NotAnEmailAddress { member: "email".into() }.into());
    };
    if state.is_shared_address(c.organization, &c.email) {
        return Err(Conflict::SharedAddress.into());
    }
    let of_customer = erasure::archive_keys(state, c.organization, &c.email);
    state
        .require_in_memory([ArchiveKey::Buyer(address), ArchiveKey::Holder(address)].into_iter().chain(of_customer))?;
    let rest = state.order_ids_after(c.organization, c.after);
    let batch: Vec<OrderId> = rest.take(limits::ORDERS_SEARCHED_MAX).collect();
    let mut rewritten = 0;
    for id in &batch {
        let Some(order) = state.order(*id).cloned() else { continue };
        let bought = text::is_same_address(&order.buyer.email, &c.email);
        if bought || order.tickets.iter().any(|t| t.holder.as_ref().is_some_and(|holder| holder.has_email(&c.email))) {
            editing::erase_personal_data(state, cx, actor, &order, bought, EraseHolders::WithAddress(&c.email));
            rewritten += 1;
        }
        if rewritten == limits::ORDERS_REWRITTEN_MAX {
            return Ok(Erased { upto: Some(*id) });
        }
    }
    if batch.len() == limits::ORDERS_SEARCHED_MAX {
        return Ok(Erased { upto: batch.last().copied() });
    }
    if !erasure::erase_address(state, cx, actor, c.organization, (&c.email, "")) {
        return Ok(Erased { upto: Some(batch.last().copied().unwrap_or(c.after)) });
    }
    if state.follows(rules_version::OUTBOX_ERASURE) {
        erase_entries(state, cx, c.organization, &c.email, |buyer| text::is_same_address(&buyer.email, &c.email))?;
    }
    leave_lists(state, cx, c)?;
    known_devices::forget_for(state, cx, c.organization, &c.email);
    lost_sales::erase(state, cx, c.organization, &c.email);
    reservations::erase(state, cx, c.organization, &c.email);
    Ok(Erased { upto: None })
}

/// Erases a person from all their waitlist entries, including finished ones. Removes their notices of termination, and
/// every message to `email`.
pub(crate) fn erase_entries(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    email: &str,
    is_theirs: impl Fn(&Buyer) -> bool,
) -> Result<(), Rejection> {
    let entries: Vec<EntryId> = Entry::scan(state)
        .filter(|(_, entry)| entry.organization == organization && is_theirs(&entry.buyer))
        .map(|(_, entry)| entry.id)
        .collect();
    for id in &entries {
        leave_anonymously(state, cx, organization, *id)?;
        contacts::updates::remove(state, cx, ContactId::Entry(*id));
    }
    lost_changes::erase(state, cx, |change, person| {
        change.organization == Some(organization) && person.contact.as_ref().is_some_and(&is_theirs)
    });
    terminations::erase(state, cx, organization, is_theirs);
    messages::erase_address(state, cx, organization, email, &entries);
    Ok(())
}

fn leave_anonymously(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    id: EntryId,
) -> Result<(), Rejection> {
    joining::leave(state, cx, &LeaveWaitlist { id, organization: Some(organization) })?;
    joining::change(state, cx, id, |entry| entry.buyer = editing::anonymous_buyer(&entry.buyer));
    Ok(())
}

/// Removes the erased buyer from the organization's waitlists and on-sale alerts.
fn leave_lists(state: &mut State, cx: &mut Context, c: &EraseBuyer) -> Result<(), Rejection> {
    let is_in_organization =
        |showtime: &ShowtimeId| state.showtime(*showtime).is_some_and(|s| s.organization == c.organization);
    let lists = Waitlist::scan(state).map(|(id, _)| id.0).filter(is_in_organization);
    let entries: Vec<EntryId> =
        lists.filter_map(|showtime| state.waitlists.of_address(showtime, &c.email)).map(|entry| entry.id).collect();
    for id in entries {
        leave_anonymously(state, cx, c.organization, id)?;
    }
    sale_alerts::remove_for_address(state, cx, &c.email, Some(c.organization));
    Ok(())
}

/// A recorded reply without the personal data that its record has lost since; `None` if it has none.
fn erased_reply(state: &State, reply: &Reply) -> Option<Reply> {
    let erased = if let Reply::Order(order) = reply {
        let current = state.order_in_memory(order.id)?;
        current.history.iter().rfind(|(.., step)| *step == OrderStep::BuyerErased)?;
        let mut order = Order::clone(order);
        if current.buyer == editing::anonymous_buyer(&current.buyer) {
            editing::anonymize(&mut order);
        }
        for (ticket, current) in order.tickets.iter_mut().zip(&current.tickets) {
            if ticket.holder.is_some() && ticket.holder != current.holder {
                ticket.holder = Some(Holder { name: Box::default(), email: Box::default() }.into());
            }
        }
        Reply::Order(Arc::new(order))
    } else if let Reply::Entry(entry) = reply {
        state.entry(entry.id).filter(|current| current.buyer.email.is_empty())?;
        Reply::Entry(Arc::new(Entry { buyer: editing::anonymous_buyer(&entry.buyer), ..Entry::clone(entry) }))
    } else if let Reply::Reservation(reservation, hold) = reply {
        // The name is deleted whenever a reservation ends.
        state.reservation(reservation.hold).is_none().then_some(())?;
        let mut reservation = Reservation::clone(reservation);
        (reservation.buyer, reservation.note) = (editing::anonymous_buyer(&reservation.buyer), Box::default());
        *reservation.waiver_reason = None;
        Reply::Reservation(Arc::new(reservation), hold.clone())
    } else {
        return None;
    };
    (erased != *reply).then_some(erased)
}

/// Runs after an erasure, so that repeating an earlier request does not show the person again.
pub(crate) fn erase_replies(state: &mut State, cx: &mut Context) {
    if !state.follows(rules_version::ERASED_COPIES) {
        return;
    }
    let all = IdempotencyRecord::scan(state);
    let mut erased: Vec<_> =
        all.filter_map(|(key, record)| Some((key, erased_reply(state, record.reply.as_ref().ok()?)?))).collect();
    erased.sort_unstable_by_key(|(key, _)| *key);
    for (key, reply) in erased {
        state.idempotency_records.set_reply(&mut cx.journal, key, reply);
    }
}

/// The organization's next showtime to anonymize, with the time in ms at which that is due.
fn next_showtime(state: &State, retention: &Retention) -> Option<(u64, ShowtimeStart)> {
    let start = state.next_start(retention.organization, retention.last_showtime)?;
    // The leader recalls archived orders when they are due.
    (!state.may_be_archived(ArchiveKey::Showtime(start.1)))
        .then(|| (start.0.saturating_add(retention.period_ms()), start))
}

/// Whether the showtime's orders are waiting to be anonymized.
pub(crate) fn is_due(state: &State, showtime: &Showtime) -> bool {
    let start = (showtime.details.starts_at_ms, showtime.id);
    state.privacy.retentions.get(&RetentionId(showtime.organization)).is_some_and(|retention| {
        start > retention.last_showtime && start.0.saturating_add(retention.period_ms()) <= state.now_ms()
    })
}

/// The first few showtimes of each organization whose orders are waiting to be anonymized.
pub(crate) fn next_due(state: &State) -> impl Iterator<Item = ShowtimeId> {
    state.privacy.retentions.iter().flat_map(move |(_, retention)| {
        let next = move |start: &ShowtimeStart| state.next_start(retention.organization, *start);
        let mut orders = 0;
        std::iter::successors(next(&retention.last_showtime), next).map(|(_, id)| id).take_while(move |id| {
            let has_room = orders < limits::RECALLED_FOR_RETENTION_MAX;
            orders += state.count_orders(*id).max(1);
            has_room && state.showtime(*id).is_some_and(|showtime| is_due(state, showtime))
        })
    })
}

pub(crate) fn is_gift_order_due(state: &State, order: &Order) -> bool {
    let retention = state.privacy.retentions.get(&RetentionId(order.organization));
    !order.buyer.email.is_empty()
        && retention.is_some_and(|retention| order.placed_at_ms.saturating_add(retention.period_ms()) <= state.now_ms())
}

/// The archived orders for gift vouchers that are waiting to be anonymized.
pub(crate) fn archived_gift_orders_due(state: &State) -> impl Iterator<Item = OrderId> {
    state.privacy.retentions.iter().flat_map(move |(_, retention)| {
        let is_due =
            move |(placed_at_ms, _): &(u64, _)| placed_at_ms.saturating_add(retention.period_ms()) <= state.now_ms();
        state.archived_gift_orders(retention.organization).take_while(is_due).map(|(_, id)| id)
    })
}

/// The next order for a gift voucher or a donation to anonymize, with the time in ms at which that is due. Such an
/// order has no showtime, so the retention period starts when the order was placed.
fn next_gift_order(state: &State) -> Option<(u64, OrderId)> {
    let first = |retention: &Retention| {
        let (placed_at_ms, id) =
            state.gift_orders(retention.organization).find(|(_, id)| !retention.is_waiting(*id))?;
        Some((placed_at_ms.saturating_add(retention.period_ms()), id))
    };
    state.privacy.retentions.iter().filter_map(|(_, retention)| first(retention)).min()
}

/// The next customer that nobody has changed for the retention period, with the time in ms at which that is so.
fn next_customer(state: &State) -> Option<(u64, CustomerId)> {
    let first = |retention: &Retention| {
        let (at_ms, id) = state.longest_unmaintained(retention.organization)?;
        Some((at_ms.saturating_add(retention.period_ms()), id))
    };
    state.privacy.retentions.iter().filter_map(|(_, retention)| first(retention)).min()
}

/// When the next orders are due to be anonymized.
pub(crate) fn next_due_ms(state: &State) -> Option<u64> {
    let showtimes_due = state.privacy.retentions.iter().filter_map(|(_, retention)| next_showtime(state, retention));
    showtimes_due
        .map(|(due_ms, _)| due_ms)
        .chain(next_gift_order(state).map(|(due_ms, _)| due_ms))
        .chain(next_customer(state).map(|(due_ms, _)| due_ms))
        .chain(state.privacy.retentions.iter().filter_map(|(_, retention)| retention.next_check_ms()))
        .min()
}

/// Anonymizes orders whose retention period has ended, at most `ANONYMIZED_PER_TICK_MAX` per call.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    if !state.follows(rules_version::MESSAGES) {
        return;
    }
    let mut budget = limits::ANONYMIZED_PER_TICK_MAX;
    while budget > 0
        && let Some((_, id)) = next_gift_order(state).filter(|(due_ms, _)| *due_ms <= cx.now_ms)
        && let Some(order) = state.order(id).cloned()
    {
        anonymize_or_wait(state, cx, &order);
        budget -= 1;
    }
    check_waiting(state, cx);
    while budget > 0
        && let Some((_, id)) = next_customer(state).filter(|(due_ms, _)| *due_ms <= cx.now_ms)
    {
        erasure::clear_maintenance(state, cx, id);
        budget -= 1;
    }
    while budget > 0 {
        let due =
            state.privacy.retentions.iter().filter_map(|(id, retention)| {
                next_showtime(state, retention).map(|(due_ms, start)| (due_ms, *id, start))
            });
        let Some((_, id, start)) = due.min().filter(|(due_ms, ..)| *due_ms <= cx.now_ms) else { return };
        budget = budget.saturating_sub(anonymize_showtime(state, cx, id, start, budget).max(1));
    }
}

fn has_debts(state: &State, order: &Order) -> bool {
    state.follows(rules_version::ERASURE_AWAITS_MONEY) && state.debts(order) != Debts::default()
}

fn anonymize_or_wait(state: &mut State, cx: &mut Context, order: &Order) {
    if !has_debts(state, order) {
        return editing::erase_personal_data(state, cx, Actor::Node, order, true, EraseHolders::All);
    }
    let none = WaitingOrders { orders: BTreeSet::new(), checked_at_ms: cx.now_ms };
    state.privacy.retentions.update(&mut cx.journal, RetentionId(order.organization), |retention| {
        retention.waiting.get_or_insert(none).orders.insert(order.id);
    });
}

/// Anonymizes those of one organization's waiting orders that have been settled since the day before.
fn check_waiting(state: &mut State, cx: &mut Context) {
    let is_due = |retention: &Retention| retention.next_check_ms().is_some_and(|due_ms| due_ms <= cx.now_ms);
    let due = state.privacy.retentions.iter().find(|(_, retention)| is_due(retention));
    let Some((id, Some(mut waiting))) = due.map(|(id, retention)| (*id, retention.waiting.0.clone())) else { return };
    let is_settled = |id: &&OrderId| state.order(**id).is_none_or(|order| !has_debts(state, order));
    let settled = waiting.orders.iter().filter(is_settled).take(limits::ANONYMIZED_PER_TICK_MAX);
    let settled: Vec<OrderId> = settled.copied().collect();
    if settled.len() < limits::ANONYMIZED_PER_TICK_MAX {
        waiting.checked_at_ms = cx.now_ms;
    }
    for id in settled {
        waiting.orders.remove(&id);
        if let Some(order) = state.order(id).cloned() {
            anonymize_or_wait(state, cx, &order);
        }
    }
    let waiting = Some(waiting).filter(|waiting| !waiting.orders.is_empty());
    state.privacy.retentions.update(&mut cx.journal, id, |retention| *retention.waiting = waiting);
}

/// Whether an order stays in memory to be anonymized once its money is settled.
pub(crate) fn is_waiting(state: &State, order: &Order) -> bool {
    state.privacy.retentions.get(&RetentionId(order.organization)).is_some_and(|one| one.is_waiting(order.id))
}

/// Anonymizes the next orders of a showtime, at most `limit`. Returns how many orders were examined.
fn anonymize_showtime(
    state: &mut State,
    cx: &mut Context,
    id: RetentionId,
    start: ShowtimeStart,
    limit: usize,
) -> usize {
    let Some(retention) = state.privacy.retentions.get(&id).cloned() else { return 0 };
    let from = OrderId(retention.last_order.0.saturating_add(1));
    let batch: Vec<Arc<Order>> =
        state.orders_of_showtime_within(start.1, from..=OrderId(u128::MAX)).take(limit).cloned().collect();
    let cutoff_ms = cx.now_ms.saturating_sub(retention.period_ms());
    for order in &batch {
        let showtimes = order.each_showtime().filter_map(|id| state.showtime(id));
        // An order for several showtimes is kept until the retention period of the last one has ended.
        if showtimes.map(|showtime| showtime.details.starts_at_ms).max().is_some_and(|last| last <= cutoff_ms) {
            anonymize_or_wait(state, cx, order);
        }
    }
    let is_last = batch.len() < limit;
    state.privacy.retentions.update(&mut cx.journal, id, |stored| match batch.last() {
        Some(order) if !is_last => stored.last_order = order.id,
        Some(_) | None => (stored.last_showtime, stored.last_order) = (start, OrderId(0)),
    });
    batch.len()
}

/// Moves the cursors back with cluster time, so that new orders for the shows in between are anonymized in their turn.
pub(crate) fn rewind(state: &mut State, cx: &mut Context) {
    let now_ms = cx.now_ms;
    state.privacy.retentions.edit_all(&mut cx.journal, |retention| {
        if let Some(waiting) = retention.waiting.as_mut() {
            waiting.checked_at_ms = waiting.checked_at_ms.min(now_ms);
        }
        let cutoff = (now_ms.saturating_sub(retention.period_ms()), ShowtimeId(0));
        if retention.last_showtime > cutoff {
            (retention.last_showtime, retention.last_order) = (cutoff, OrderId(0));
        }
    });
}

impl State {
    /// For how many months after a showtime an organization keeps buyers' personal data; `None` if there is no limit.
    pub fn retention_months(&self, organization: OrganizationId) -> Option<u8> {
        self.privacy.retentions.get(&RetentionId(organization)).map(|retention| retention.months)
    }
}
