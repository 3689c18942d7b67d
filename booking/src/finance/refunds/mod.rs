//! Refunds. The tickets are voided and their places freed immediately; the money follows.
//!
//! - `mod`: the refund record, and starting a refund
//! - `request`: checking what a buyer or staff ask for
//! - `amounts`, `lines`: what it returns
//! - `rule`: what buyers may do themselves
//! - `reports`: updates from the provider and from staff
//! - `split`, `paying_back`: which of an order's payments get the money, and sending it there
//! - `showtime`, `choice`: refunding all orders of a showtime that is called off; letting its buyers choose first
//! - `replacing`: taking back imported tickets that a season ticket replaces
//! - `resale`: refunds that wait until the place is sold again
//!
//! A ticket is refunded at the amount in its price line. For what the order has paid beside that, see `charges`.

mod amounts;
pub mod charges;
pub mod choice;
pub mod lines;
pub(crate) mod paying_back;
pub(crate) mod replacing;
pub(crate) mod reports;
mod request;
pub mod resale;
mod rule;
pub mod showtime;
pub mod split;

pub(crate) use amounts::{Fees, amount_with_lines, new_record, refund_amount, with_amount};
pub(crate) use request::{Selection, cancel, refund, refund_less, validate};
pub use rule::{RefundRule, RefundTerms};

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::blocks;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, NewGift};
use crate::finance::books::ledger::PostingKind;
use crate::finance::refunds::charges::Returned;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::paying_back::pay_back;
use crate::finance::tasks::{self, Operation};
use crate::ids::{OrderId, OrganizationId, RefundId, TaskId, TicketId};
use crate::messages::{self, MessageKind};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{
    NO_SERIAL, Order, OrderPart, OrderState, OrderStep, Ticket, TicketState, add_step, change, ownership,
};
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// The state of a refund. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RefundState {
    /// The provider is being asked to make the refund.
    Pending,
    /// The provider has accepted the refund.
    Sent,
    /// The buyer has received the money.
    Done,
    /// The provider could not make the refund, so staff must resolve it.
    Failed,
    /// The provider does not make this refund: staff still have to hand the money over.
    Due,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Refund {
    /// Also sent to the provider, to identify the refund.
    pub id: RefundId,
    pub state: RefundState,
    /// In minor units of the order's currency. After an appeal, some of it can move to a new part.
    pub amount: i64,
    /// The refunded tickets. Empty for a payment that never led to tickets, an exchange, or a part of another refund.
    pub tickets: Box<[TicketId]>,
    /// Whether the organization keeps the fees instead of refunding them.
    pub keeps_fees: bool,
    /// Shown on receipts.
    pub reason: Box<str>,
    /// The provider's id of the refund. `None` until the provider has sent one, and after a failure.
    pub reference: Option<Box<str>>,
    /// Provider ids of failed attempts, and of duplicates that staff were alerted to. Later reports about these are
    /// ignored. Also the id of a lost refund that this one repeats.
    pub superseded_references: Vec<Box<str>>,
    /// How often the refund was retried after a failure.
    pub attempt: u16,
    /// The task that is working on the refund.
    pub task: Option<TaskId>,
    pub requested_at_ms: u64,
    pub cause: Added<RefundCause, 10>,
    /// Empty if the money goes back the way that the order was first paid.
    pub route: Added<RefundRoute, 10>,
    /// Empty unless the order has lines, or this or an earlier refund has returned charges for a showtime that was
    /// called off.
    pub returned: Added<Box<Returned>, 11>,
    /// Use [`Order::refunded_lines`] to read them.
    pub lines: Added<Box<[LineRefund]>, 11>,
    /// Why staff paid it out as they did. Buyers do not see it.
    pub payout_reason: Added<Box<str>, 11>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RefundCause {
    /// The lower price of the order's exchange with this index.
    Exchange(u16),
    /// The part of that refund which goes to another payment.
    PartOf(RefundId),
    Resale,
    /// The tickets were imported, and then turned out to be evenings of an imported subscriber. No money moves.
    Replaced,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RefundRoute {
    Desk,
    ExchangeOrder(OrderId),
}

impl Refund {
    pub(crate) fn new(id: RefundId, amount: i64, now_ms: u64) -> Self {
        Self {
            id,
            state: RefundState::Done,
            amount,
            tickets: Box::default(),
            keeps_fees: false,
            reason: Box::default(),
            reference: None,
            superseded_references: Vec::new(),
            attempt: 0,
            task: None,
            requested_at_ms: now_ms,
            cause: Added(None),
            route: Added(None),
            returned: Added(None),
            lines: Added(None),
            payout_reason: Added(None),
        }
    }

    /// Notes that this refund has the money of one that a restore has lost.
    pub(crate) fn stand_for(&mut self, lost: RefundId) {
        self.superseded_references.push(lost.to_string().into());
    }

    pub fn part_of(&self) -> Option<RefundId> {
        if let Some(RefundCause::PartOf(id)) = *self.cause { Some(id) } else { None }
    }

    /// The debt of the others is posted with their exchange, or with the refund that they are a part of.
    pub(crate) fn has_own_posting(&self) -> bool {
        matches!(*self.cause, None | Some(RefundCause::Resale | RefundCause::Replaced))
    }

    pub fn is_replacement(&self) -> bool {
        *self.cause == Some(RefundCause::Replaced)
    }
}

impl Order {
    /// Why a ticket is void, unless it was refunded.
    pub fn void_reason(&self, ticket: &Ticket) -> Option<Conflict> {
        let returned = ticket.resale.as_ref().map(|_| Conflict::TicketReturned);
        returned.or_else(|| self.was_exchanged(ticket).then_some(Conflict::TicketExchanged))
    }

    pub fn refund(&self, id: RefundId) -> Option<&Refund> {
        self.refunds.iter().find(|refund| refund.id == id)
    }

    /// The refund with this id, or the one that stands for a lost refund with it.
    pub fn refund_known_as(&self, id: RefundId) -> Option<&Refund> {
        self.refund(id).or_else(|| {
            let lost = id.to_string();
            self.refunds.iter().find(|refund| refund.superseded_references.iter().any(|other| **other == *lost))
        })
    }

    /// A refund, and then its parts that go to other payments.
    pub fn refund_parts(&self, id: RefundId) -> impl Iterator<Item = &Refund> {
        self.refunds.iter().filter(move |refund| refund.id == id || refund.part_of() == Some(id))
    }

    /// The refund that this one is a part of, or else itself.
    pub fn whole_refund(&self, id: RefundId) -> RefundId {
        self.refund(id).and_then(Refund::part_of).unwrap_or(id)
    }

    /// The amount of a refund with its parts, in minor units.
    pub fn refund_total(&self, id: RefundId) -> i64 {
        self.refund_parts(id).map(|part| part.amount).sum()
    }

    pub(crate) fn newest_refund(&self) -> Option<&Refund> {
        self.refunds.iter().rfind(|refund| refund.part_of().is_none())
    }

    /// The posting whose items a refund pays back.
    pub(crate) fn posting_behind(&self, id: RefundId) -> PostingKind {
        match self.refund(id).and_then(|refund| *refund.cause) {
            Some(RefundCause::Exchange(nth)) => PostingKind::Exchange(self.id, nth),
            Some(RefundCause::PartOf(whole)) => self.posting_behind(whole),
            Some(RefundCause::Resale | RefundCause::Replaced) | None => PostingKind::Refund(self.id, id),
        }
    }
}

/// Finds an order. For staff, `organization` must be the order's. For a buyer, pass `None`: `api` has already checked
/// the buyer's token.
pub(crate) fn find(state: &State, id: OrderId, organization: Option<OrganizationId>) -> Result<Arc<Order>, Rejection> {
    let order = state.order(id).filter(|o| organization.is_none_or(|own| own == o.organization));
    order.cloned().ok_or(Rejection::NotFound(Resource::Order))
}

/// Whether a refund of this order is set off against its unpaid invoice.
fn reduces_invoice(state: &State, order: &Order) -> bool {
    state.follows(rules_version::CORRECTIONS) && state.unpaid(order.organization, order.id) > 0
}

/// Looks up tickets by id. The tickets must be valid and distinct. An empty list selects all valid tickets.
pub(crate) fn tickets(order: &Order, ids: &[TicketId]) -> Result<Vec<Ticket>, Rejection> {
    select(order, ids, Ticket::is_valid)
}

/// As [`tickets`], but also with those that wait to be sold again.
pub(crate) fn paid_for_tickets(order: &Order, ids: &[TicketId]) -> Result<Vec<Ticket>, Rejection> {
    select(order, ids, Ticket::is_paid_for)
}

fn select(order: &Order, ids: &[TicketId], is_eligible: fn(&Ticket) -> bool) -> Result<Vec<Ticket>, Rejection> {
    if ids.is_empty() {
        return Ok(order.tickets.iter().filter(|t| is_eligible(t)).cloned().collect());
    }
    let mut seen = BTreeSet::new();
    let mut found = Vec::with_capacity(ids.len().min(order.tickets.len()));
    for id in ids {
        let ticket = order.ticket(*id).ok_or(Rejection::NotFound(Resource::Ticket))?;
        if !is_eligible(ticket) {
            return Err(order.void_reason(ticket).unwrap_or(Conflict::AlreadyRefunded).into());
        }
        if !seen.insert(*id) {
            return Err(Violation::DuplicateTicket.into());
        }
        found.push(ticket.clone());
    }
    Ok(found)
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct NewRefund<'a> {
    pub(crate) id: RefundId,
    pub(crate) fees: Fees,
    pub(crate) reason: &'a str,
    /// `None` for the extras that go with the tickets.
    pub(crate) lines: Option<&'a [LineRefund]>,
}

pub(crate) fn start_refund(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    tickets: &[Ticket],
    new: NewRefund<'_>,
    as_gift: Option<&NewGift>,
) {
    let kind = record_refund(state, cx, actor, order, tickets, new, as_gift);
    notify(state, cx, order.id, new.id, kind);
}

/// Tells the buyer of a refund, and the holders of its tickets.
fn notify(state: &mut State, cx: &mut Context, order: OrderId, refund: RefundId, kind: MessageKind) {
    messages::orders::notify_buyer(state, cx, order, kind);
    messages::orders::notify_voided(state, cx, order, refund);
}

/// Starts a refund without telling anybody. Returns the message that would tell the buyer.
pub(crate) fn record_refund(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    tickets: &[Ticket],
    new: NewRefund<'_>,
    as_gift: Option<&NewGift>,
) -> MessageKind {
    let refund = new_record(state, order, tickets, new);
    void_and_pay_back(state, cx, actor, order, tickets, refund, as_gift)
}

/// Voids what a refund returns, and adds a donation of its amount in place of paying it back.
pub(crate) fn void_and_donate(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: OrderId,
    tickets: &[Ticket],
    refund: Refund,
    donation: OrderLine,
) {
    change(state, cx, id, |order, _| order.lines.get_or_insert_default().push(donation));
    if let Some(order) = state.order(id).cloned() {
        void_and_pay_back(state, cx, actor, &order, tickets, Refund { amount: 0, ..refund }, None);
    }
}

pub(crate) fn void_and_pay_back(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    tickets: &[Ticket],
    refund: Refund,
    as_gift: Option<&NewGift>,
) -> MessageKind {
    let (id, amount) = (refund.id, refund.amount);
    let mut parts = order.parts.clone();
    for ticket in tickets.iter().filter(|ticket| ticket.is_valid()) {
        release_place(state, cx, &mut parts, ticket);
    }
    if amounts::are_last(order, tickets) {
        ownership::release_voucher_uses(state, cx, order);
    }
    let (returned, is_donated) = (order.refunded_lines(&refund), order.donation_of(&refund).is_some());
    let goes_back = |nth| returned.iter().find(|one| one.line == nth).map_or(0, |one| one.quantity);
    let is_full_refund = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).count() == tickets.len()
        && (0..order.lines().len() as u16).all(|nth| order.left_of_line(nth) <= goes_back(nth));
    let is_plain = returned.is_empty() && !is_donated && order.transfer().is_none() && order.exchanges().is_empty();
    let is_plain = is_plain && !(amount > 0 && reduces_invoice(state, order));
    let split = pay_back(state, cx, actor, order, refund, as_gift, |order, refund| {
        for ticket in order.tickets.iter_mut().filter(|t| refund.tickets.contains(&t.id)) {
            (ticket.state, *ticket.resale) = (TicketState::Void, None);
        }
        order.parts = parts;
        order.state = if is_full_refund { OrderState::Refunded } else { OrderState::PartlyRefunded };
    });
    if is_plain && split.to_gifts == 0 && split.charged_back == 0 {
        MessageKind::Refund(order.id, id)
    } else {
        MessageKind::RefundByGiftOrBank(order.id, id)
    }
}

/// Frees the place of a ticket, or puts it back into the block that it came from.
pub(crate) fn release_place(state: &mut State, cx: &mut Context, parts: &mut [OrderPart], ticket: &Ticket) {
    let Some(part) = parts.get_mut(usize::from(ticket.part)).filter(|part| part.serial != NO_SERIAL) else { return };
    if let Some(from) = blocks::split_off(&mut part.from_block, ticket.place) {
        blocks::return_places(state, cx, part.showtime, &from, PlaceState::Sold);
    } else {
        let transition = Transition { from: PlaceState::Sold, to: PlaceState::Free };
        state.move_places(cx, part.showtime, part.serial, ticket.place.seats_and_areas(), transition);
    }
}

/// Refunds the whole of a payment for which no tickets could be issued, and e-mails the buyer. `reason` is worded for
/// staff.
pub(crate) fn refund_unfulfilled(state: &mut State, cx: &mut Context, actor: Actor, id: OrderId, reason: &str) {
    let Some(order) = state.order(id).cloned() else { return };
    let amount = order.received() - order.refunded_amount();
    if amount <= 0 {
        return;
    }
    let refund = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
    cx.refunds_created += 1;
    if order.exchanges().is_empty() {
        request_without_tickets(
            state,
            cx,
            actor,
            &order,
            NewRefund { id: refund, fees: Fees::Returned, reason, lines: None },
            amount,
        );
    } else {
        let rest = Refund { reason: reason.into(), ..Refund::new(refund, amount, cx.now_ms) };
        pay_back(state, cx, actor, &order, rest, None, |_, _| {});
    }
    messages::orders::notify_buyer(state, cx, id, MessageKind::Refund(id, refund));
}

pub(crate) fn request_without_tickets(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    NewRefund { id: refund, reason, .. }: NewRefund<'_>,
    amount: i64,
) {
    let task = tasks::add(state, cx, order.organization, order.id, Operation::Refund(refund));
    change(state, cx, order.id, |order, now_ms| {
        order.refunds.push(Refund {
            state: RefundState::Pending,
            reason: reason.into(),
            task: Some(task),
            ..Refund::new(refund, amount, now_ms)
        });
        add_step(order, now_ms, actor, OrderStep::Refunding(refund));
    });
}
