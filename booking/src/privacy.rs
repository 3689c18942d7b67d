//! Personal data of buyers: erasing somebody, and forgetting everybody some months after their last show. Tickets, scans and sums stay,
//! so the books still agree.
//!
//! What somebody left elsewhere ends by itself: e-mails and what is over on a waitlist after 30 days. Deliberately not here: accounts,
//! which belong to their users (`accounts/users`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::{Actor, EraseBuyer, LeaveWaitlist, SetRetention};
use crate::ids::{EntryId, OrderId, OrganizationId, ShowtimeId};
use crate::orders::Order;
use crate::orders::desk::{self, Holders};
use crate::rejection::{Rejection, Thing, Violation};
use crate::reply::Erased;
use crate::rounds::timetable::Turn;
use crate::state::{Context, State};
use crate::store::table::{Stored, Table, owner};
use crate::waitlist::{Waitlist, joining};
use crate::{alerts, limits, reservations, rules_version, text};

/// A month, in ms: 30 days.
const MONTH_MS: u64 = 2_592_000_000;

/// How long an organization keeps personal data of buyers, and how far it has forgotten them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Retention {
    /// Whose.
    pub organization: OrganizationId,
    /// For so many months after the last show that an order is for; a month has 30 days.
    pub months: u8,
    /// Showtimes up to this one, by when they began (ms), have had their turn.
    pub upto: (u64, ShowtimeId),
    /// Of the next one, orders up to this one.
    pub order: OrderId,
}

impl Retention {
    fn ms(&self) -> u64 {
        u64::from(self.months) * MONTH_MS
    }
}

/// Names the retention of an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RetentionId(pub OrganizationId);

#[derive(Debug, Clone, Default)]
pub(crate) struct Privacy {
    retentions: Table<Retention>,
}

owner!(Privacy { retentions: Retention });

/// Staff say how long personal data is kept; without months, for as long as there are orders.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetRetention) -> Result<(), Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    let id = RetentionId(c.organization);
    let Some(months) = c.months else {
        state.privacy.retentions.remove(&mut cx.journal, id);
        return Ok(());
    };
    text::between("months", months, 1, limits::RETENTION_MONTHS_MAX)?;
    // From the first show on: a shorter time also holds for what is long over.
    let (upto, order) = ((0, ShowtimeId(0)), OrderId(0));
    let retention = Retention { organization: c.organization, months, upto, order };
    state.privacy.retentions.insert(&mut cx.journal, id, Arc::new(retention));
    Ok(())
}

/// Erases whoever has an address, in what an organization knows: orders, tickets that were passed on to them, answers, notes, e-mails about
/// them, places on waitlists. A bounded number of orders is looked at; the reply says where to go on.
pub(crate) fn erase(state: &mut State, cx: &mut Context, actor: Actor, c: &EraseBuyer) -> Result<Erased, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    if text::address_key(&c.email).is_none() {
        return Err(Violation::NotAnEmailAddress { member: "email".into() }.into());
    }
    let rest = state.order_ids_after(c.organization, c.after);
    let some: Vec<OrderId> = rest.take(limits::ORDERS_SEARCHED_MAX).collect();
    let mut rewritten = 0;
    for id in &some {
        let Some(order) = state.order(*id).cloned() else { continue };
        let bought = text::is_same_address(&order.buyer.email, &c.email);
        if bought || order.tickets.iter().any(|t| t.holder.as_ref().is_some_and(|holder| holder.has(&c.email))) {
            desk::blank(state, cx, actor, &order, (bought, Holders::With(&c.email)));
            rewritten += 1;
        }
        if rewritten == limits::ORDERS_REWRITTEN_MAX {
            return Ok(Erased { upto: Some(*id) });
        }
    }
    if some.len() == limits::ORDERS_SEARCHED_MAX {
        return Ok(Erased { upto: some.last().copied() });
    }
    leave_lists(state, cx, c)?;
    reservations::erase(state, cx, c.organization, &c.email);
    Ok(Erased { upto: None })
}

/// Whoever is erased waits for nothing.
fn leave_lists(state: &mut State, cx: &mut Context, c: &EraseBuyer) -> Result<(), Rejection> {
    let here = |showtime: &ShowtimeId| state.showtime(*showtime).is_some_and(|s| s.organization == c.organization);
    let lists = Waitlist::scan(state).map(|(id, _)| id.0).filter(here);
    let entries: Vec<EntryId> =
        lists.filter_map(|showtime| state.waitlists.of_address(showtime, &c.email)).map(|entry| entry.id).collect();
    for id in entries {
        joining::leave(state, cx, &LeaveWaitlist { id, organization: Some(c.organization) })?;
        joining::change(state, cx, id, |entry| entry.buyer = desk::nobody(&entry.buyer));
    }
    alerts::forget(state, cx, &c.email, Some(c.organization));
    Ok(())
}

/// Which showtime of an organization has its turn next, and when, in ms.
fn next(state: &State, retention: &Retention) -> Option<(u64, Turn)> {
    let turn = state.next_start(retention.organization, retention.upto)?;
    Some((turn.0.saturating_add(retention.ms()), turn))
}

/// The order for a gift voucher that has its turn next, and when, in ms. It has no show, so its own age counts.
fn next_gift(state: &State) -> Option<(u64, OrderId)> {
    let first = |retention: &Retention| {
        let (placed_at_ms, id) = state.oldest_gift_order(retention.organization)?;
        Some((placed_at_ms.saturating_add(retention.ms()), id))
    };
    state.privacy.retentions.iter().filter_map(|(_, retention)| first(retention)).min()
}

/// When buyers are to be forgotten next, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    let of_shows = state.privacy.retentions.iter().filter_map(|(_, retention)| next(state, retention));
    of_shows.map(|(due_ms, _)| due_ms).chain(next_gift(state).map(|(due_ms, _)| due_ms)).min()
}

/// Forgets buyers whose time is over, a bounded number at a time.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    if !state.follows(rules_version::MESSAGES) {
        return;
    }
    let mut left = limits::FORGOTTEN_PER_TICK_MAX;
    while left > 0
        && let Some((_, id)) = next_gift(state).filter(|(due_ms, _)| *due_ms <= cx.now_ms)
        && let Some(order) = state.order(id).cloned()
    {
        desk::blank(state, cx, Actor::Node, &order, (true, Holders::Go));
        left -= 1;
    }
    while left > 0 {
        let due = state
            .privacy
            .retentions
            .iter()
            .filter_map(|(id, of)| next(state, of).map(|(due_ms, turn)| (due_ms, *id, turn)));
        let Some((_, id, turn)) = due.min().filter(|(due_ms, ..)| *due_ms <= cx.now_ms) else { return };
        left = left.saturating_sub(forget(state, cx, id, turn, left).max(1));
    }
}

/// Goes on with a showtime; answers how many orders were looked at.
fn forget(state: &mut State, cx: &mut Context, id: RetentionId, turn: Turn, most: usize) -> usize {
    let Some(retention) = state.privacy.retentions.get(&id).cloned() else { return 0 };
    let from = OrderId(retention.order.0.saturating_add(1));
    let some: Vec<Arc<Order>> =
        state.orders_of_showtime_within(turn.1, from..=OrderId(u128::MAX)).take(most).cloned().collect();
    let over_ms = cx.now_ms.saturating_sub(retention.ms());
    for order in &some {
        let showtimes = order.parts.iter().filter_map(|part| state.showtime(part.showtime));
        // An order for several shows waits for the last one.
        if showtimes.map(|showtime| showtime.details.starts_at_ms).max().is_some_and(|last| last <= over_ms) {
            desk::blank(state, cx, Actor::Node, order, (true, Holders::Go));
        }
    }
    let is_last = some.len() < most;
    state.privacy.retentions.update(&mut cx.journal, id, |of| match some.last() {
        Some(order) if !is_last => of.order = order.id,
        Some(_) | None => (of.upto, of.order) = (turn, OrderId(0)),
    });
    some.len()
}

/// Reading.
impl State {
    /// For how many months after a show an organization keeps personal data of buyers; none: as long as there are orders.
    pub fn retention_months(&self, organization: OrganizationId) -> Option<u8> {
        self.privacy.retentions.get(&RetentionId(organization)).map(|of| of.months)
    }
}
