//! Refunds: tickets are given back and money with them; places are free again at once, the money follows.
//! Deliberately not here: calls to the provider (`effects`); what the buyer reads of it (see `letters`).
//!
//! | file | what |
//! |---|---|
//! | `mod` | what a refund is, and what goes back with it |
//! | `reports` | what the provider and staff say of one |
//! | `showtime` | all refunds of a cancelled showtime |
//!
//! What one ticket is worth is what its line says. Fees per order are paid once, so they go back once: with the last
//! ticket, if fees go back at all.

pub(crate) mod reports;
pub mod showtime;

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::books::{following, shop};
use crate::command::{Actor, CancelOrder, NewGift, RefundOrder};
use crate::ids::{OrderId, OrganizationId, RefundId, TaskId, TicketId};
use crate::inventory::PlaceState;
use crate::letters::{self, Letter};
use crate::orders::tickets::nth;
use crate::orders::{Order, OrderPart, OrderState, OrderStep, Ticket, TicketState, add_step, change, owning};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::tasks::{self, Duty};
use crate::{Added, blocks, holds, limits, rules_version, text};

/// The life of a refund. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RefundState {
    /// The provider is asked to give the money back.
    Pending,
    /// The provider does so.
    Sent,
    /// The money arrived.
    Done,
    /// The provider could not: staff must see to it.
    Failed,
    /// The order was not paid through the provider: staff still have to hand the money over.
    Due,
}

/// Money that goes back.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Refund {
    /// Its id: the provider knows it by it, too.
    pub id: RefundId,
    /// Where it is.
    pub state: RefundState,
    /// How much, in minor units of the order's currency.
    pub amount: i64,
    /// Tickets that were given back; none if money came that no tickets were issued for.
    pub tickets: Box<[TicketId]>,
    /// Whether fees stay with the organization.
    pub keeps_fees: bool,
    /// Why, for receipts.
    pub reason: Box<str>,
    /// The provider's name for it; none while it has not told one, and after it failed.
    pub reference: Option<Box<str>>,
    /// The provider's names for what no longer matters: attempts that failed, and a second one that staff were told of.
    /// Late news of these is old news.
    pub over: Vec<Box<str>>,
    /// How often it was asked for anew, after the provider had failed.
    pub attempt: u16,
    /// What is being done about it.
    pub task: Option<TaskId>,
    /// Asked for at, in ms.
    pub asked_at_ms: u64,
}

/// When buyers may give tickets back by themselves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RefundRule {
    /// Until so long before the showtime begins, in ms.
    pub until_before_start_ms: u64,
    /// Whether fees stay with the organization.
    pub keeps_fees: bool,
}

/// The order, if the caller may act on it: staff of its organization, or whoever bears its token.
pub(crate) fn find(state: &State, id: OrderId, organization: Option<OrganizationId>) -> Result<Arc<Order>, Rejection> {
    let order = state.order(id).filter(|o| organization.is_none_or(|mine| mine == o.organization));
    order.cloned().ok_or(Rejection::NotFound(Thing::Order))
}

/// `wish`: the buyer wants all of it as a gift voucher, which gets this id and code if it has to be a new one.
pub(crate) fn refund(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RefundOrder,
) -> Result<Arc<Order>, Rejection> {
    let wish = c.gift.as_ref();
    let order = find(state, c.order, c.organization)?;
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let (order, tickets, keeps_fees) = asked(state, cx.now_ms, c)?;
    if let Some(new) = wish {
        shop::check_wish(state, &order, new)?;
    }
    carry_out(state, cx, actor, (&order, &tickets), (c.id, keeps_fees, &c.reason), wish);
    find(state, c.order, c.organization)
}

/// What a refund would give back, if it may be: the order, its tickets, and whether fees stay.
fn asked(state: &State, now_ms: u64, c: &RefundOrder) -> Result<(Arc<Order>, Vec<Ticket>, bool), Rejection> {
    text::at_most("reason", &c.reason, limits::REASON_CHARS_MAX)?;
    let order = find(state, c.order, c.organization)?;
    if order.owns() != Some(PlaceState::Sold) {
        return Err(Conflict::NothingToRefund.into());
    }
    if order.refunds.len() >= limits::REFUNDS_PER_ORDER_MAX {
        return Err(Conflict::TooManyRefunds.into());
    }
    let tickets = tickets(&order, &c.tickets)?;
    let mut keeps_fees = c.keeps_fees && order.buys().is_none();
    if let Some(ordered) = order.buys() {
        // It may have been given away, so the buyer cannot take it back alone.
        c.organization.ok_or(Violation::NotRefundable)?;
        if state.available(ordered.gift.id) < order.total.amount {
            return Err(Conflict::GiftInUse.into());
        }
    }
    if c.organization.is_none() {
        keeps_fees = rule_for_buyer(state, now_ms, &order, &tickets)?;
    }
    if order.refunds.iter().any(|refund| refund.id == c.id) {
        return Err(Conflict::RefundIdTaken.into());
    }
    Ok((order, tickets, keeps_fees))
}

impl State {
    /// How much a refund would give back if it were asked for now, in minor units; or why it would be refused.
    pub fn refund_worth(&self, c: &RefundOrder) -> Result<i64, Rejection> {
        let (order, tickets, keeps_fees) = asked(self, self.now_ms(), c)?;
        Ok(worth(self, &order, &tickets, keeps_fees))
    }
}

/// A paid order is given up: all of it goes back, fees too unless its buyer asks and the rule keeps them.
pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelOrder,
) -> Result<Arc<Order>, Rejection> {
    let (id, tickets, keeps_fees) = (c.refund, Vec::new(), false);
    let refund_order = RefundOrder {
        id,
        order: c.order,
        organization: c.organization,
        tickets,
        keeps_fees,
        reason: c.reason.clone(),
        gift: Added(None),
    };
    refund(state, cx, actor, &refund_order)
}

/// The tickets that are named, each valid and named once; all that are valid if none is named.
pub(crate) fn tickets(order: &Order, named: &[TicketId]) -> Result<Vec<Ticket>, Rejection> {
    if named.is_empty() {
        return Ok(order.tickets.iter().filter(|t| t.is_valid()).cloned().collect());
    }
    let mut seen = BTreeSet::new();
    let mut found = Vec::with_capacity(named.len().min(order.tickets.len()));
    for id in named {
        let ticket = order.ticket(*id).ok_or(Rejection::NotFound(Thing::Ticket))?;
        if !ticket.is_valid() {
            return Err(Conflict::AlreadyRefunded.into());
        }
        if !seen.insert(*id) {
            return Err(Violation::DuplicateTicket.into());
        }
        found.push(ticket.clone());
    }
    Ok(found)
}

/// Whether the buyer may give these tickets back now; returns whether fees stay.
fn rule_for_buyer(state: &State, now_ms: u64, order: &Order, tickets: &[Ticket]) -> Result<bool, Rejection> {
    let mut keeps_fees = false;
    if tickets.iter().any(|ticket| ticket.admission.is_some()) {
        return Err(Violation::UsedTicketRefund.into());
    }
    for ticket in tickets {
        let part = order.parts.get(usize::from(ticket.part));
        let showtime = part.and_then(|p| state.showtime(p.showtime)).ok_or(Rejection::NotFound(Thing::Showtime))?;
        if showtime.is_another_date(order.placed_at_ms, now_ms) {
            continue;
        }
        let rule = state.event(showtime.event).and_then(|e| e.details.refunds);
        let rule = rule.ok_or(Violation::NotRefundable)?;
        if now_ms.saturating_add(rule.until_before_start_ms) > showtime.details.starts_at_ms {
            return Err(Violation::RefundTooLate.into());
        }
        keeps_fees |= rule.keeps_fees;
    }
    Ok(keeps_fees)
}

/// What tickets are worth, in minor units.
fn worth(state: &State, order: &Order, tickets: &[Ticket], keeps_fees: bool) -> i64 {
    let mut sum = order.buys().map_or(0, |_| order.total.amount);
    for ticket in tickets {
        let Some((part, line)) = order.parts.get(usize::from(ticket.part)).zip(ticket.line(order)) else { continue };
        let each = if keeps_fees {
            let prices = state.prices_of(part.showtime, part.places.prices);
            prices.map_or(0, |prices| prices.without_fees(line.price - line.discount))
        } else {
            line.each()
        };
        sum = sum.saturating_add(if part.places.complimentary { 0 } else { each });
    }
    let valid = order.tickets.iter().filter(|t| t.is_valid()).count();
    if valid == tickets.len() && !keeps_fees {
        sum += order.parts.iter().map(|part| part.places.besides_total()).sum::<i64>();
    }
    // However the parts were reckoned, never more than is left.
    sum.min(order.received() - order.given_back())
}

pub(crate) fn carry_out(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    (order, tickets): (&Order, &[Ticket]),
    (id, keeps_fees, reason): (RefundId, bool, &str),
    wish: Option<&NewGift>,
) {
    let amount = worth(state, order, tickets, keeps_fees);
    let credits = shop::credits(state, cx, order, amount, wish);
    let in_money = amount + credits.iter().map(|tender| tender.amount).sum::<i64>();
    if !credits.is_empty() {
        // An order from before the ledger has to be in it first.
        following::order(state, cx, order.id, None);
    }
    let mut parts = order.parts.clone();
    for ticket in tickets {
        free(state, cx, &mut parts, ticket);
    }
    let all = order.tickets.iter().filter(|t| t.is_valid()).count() == tickets.len();
    if all {
        owning::give_uses_back(state, cx, order);
    }
    let by_provider = order.online().is_some() && in_money > 0;
    let task = by_provider.then(|| tasks::add(state, cx, (order.organization, order.id), Duty::Refund(id)));
    let first = match in_money {
        _ if by_provider => RefundState::Pending,
        1.. if state.follows(rules_version::BOOKS) => RefundState::Due,
        _ => RefundState::Done,
    };
    let refund = Refund {
        id,
        state: first,
        amount,
        tickets: tickets.iter().map(|t| t.id).collect(),
        keeps_fees,
        reason: reason.into(),
        reference: None,
        over: Vec::new(),
        attempt: 0,
        task,
        asked_at_ms: cx.now_ms,
    };
    change(state, cx, order.id, |order, now_ms| {
        for ticket in order.tickets.iter_mut().filter(|t| refund.tickets.contains(&t.id)) {
            ticket.state = TicketState::Void;
        }
        order.parts = parts;
        order.state = if all { OrderState::Refunded } else { OrderState::PartlyRefunded };
        order.refunds.push(refund);
        add_step(order, now_ms, actor, OrderStep::Refunding(id));
        if first == RefundState::Done {
            add_step(order, now_ms, actor, OrderStep::Refunded(id));
        }
    });
    let is_plain = credits.is_empty() && order.buys().is_none() && order.transfer().is_none();
    if !credits.is_empty() {
        following::credit(state, cx, actor, order.id, credits);
    }
    let letter = if is_plain { Letter::Refund(order.id, id) } else { Letter::Repaid(order.id, id) };
    letters::orders::tell(state, cx, order.id, letter);
    letters::orders::void(state, cx, order.id, id);
}

/// Frees the place of a ticket, or puts it back into the block that it came from.
pub(crate) fn free(state: &mut State, cx: &mut Context, parts: &mut [OrderPart], ticket: &Ticket) {
    let Some(part) = parts.get_mut(usize::from(ticket.part)) else { return };
    if let Some(from) = blocks::part_with(&mut part.from_block, ticket.place) {
        blocks::give_back(state, cx, part.showtime, &from, PlaceState::Sold);
    } else {
        let moved = (PlaceState::Sold, PlaceState::Free);
        state.move_places(cx, part.showtime, part.serial, ticket.place.apart(), moved);
    }
}

/// Money came that no tickets could be had for: all of it goes back. The reason is for staff; buyers are told by their letter.
pub(crate) fn all_back(state: &mut State, cx: &mut Context, actor: Actor, id: OrderId, reason: &str) {
    let Some(order) = state.order(id).cloned() else { return };
    let amount = order.received() - order.given_back();
    if amount <= 0 {
        return;
    }
    let refund = RefundId(nth(cx.now_ms, cx.at, cx.refunds_made));
    cx.refunds_made += 1;
    let task = tasks::add(state, cx, (order.organization, id), Duty::Refund(refund));
    change(state, cx, id, |order, now_ms| {
        order.refunds.push(Refund {
            id: refund,
            state: RefundState::Pending,
            amount,
            tickets: Box::default(),
            keeps_fees: false,
            reason: reason.into(),
            reference: None,
            over: Vec::new(),
            attempt: 0,
            task: Some(task),
            asked_at_ms: now_ms,
        });
        add_step(order, now_ms, actor, OrderStep::Refunding(refund));
    });
    letters::orders::tell(state, cx, id, Letter::Refund(id, refund));
}
