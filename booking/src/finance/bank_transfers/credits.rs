//! Credits: money that arrived in an organization's bank account, and the orders that it pays.
//!
//! A credit enters the ledger when it is assigned to an order, as a debt to its payer. Paying an order reduces that
//! debt, and returning the remainder clears it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, DecideCredit, Decision, ImportCredits, RecordCredit, StatementCredit, text};
use crate::finance::bank_transfers::early;
use crate::finance::bank_transfers::questions::{self, Question};
use crate::finance::bank_transfers::statements::{Doubt, Source};
use crate::finance::bank_transfers::transfers::{self, TransferMessage};
use crate::finance::bank_transfers::{archived, booking_day};
use crate::finance::books::ledger::{Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::books::{require_organization, write_offs};
use crate::finance::merchants::balance;
use crate::finance::money::Money;
use crate::finance::refunds::find;
use crate::ids::{self, CreditId, OrderId, OrganizationId};
use crate::selling::holds;
use crate::selling::orders::{Order, OrderState, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// The sender of a credit, according to the bank.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Payer {
    pub name: Box<str>,
    pub iban: Box<str>,
    /// The remittance text that the payer entered.
    pub text: Box<str>,
}

/// The part of a credit's status that is stored; [`CreditStatus`] is derived from it. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum CreditState {
    /// The credit matches no order and is not in the ledger.
    Unmatched,
    /// Staff marked the credit as unrelated to tickets.
    Ignored,
    /// The credit is assigned to the orders in `Credit::orders`.
    Assigned,
    /// Staff have sent the remainder back.
    Returned,
    /// A statement's credit that staff had already recorded by hand, or that another statement had listed. The record
    /// is kept so that importing the statement again changes nothing.
    Duplicate,
    /// The credit may repeat an earlier record. It is not in the ledger until staff answer its question.
    Uncertain,
    /// Staff answered that the credit repeats an earlier record.
    Repeated,
    /// Staff recorded the credit by mistake.
    Reversed,
}

/// An incoming bank transfer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Credit {
    /// Derived from the booking date and a hash of the bank's data, so the same credit always has the same id.
    pub id: CreditId,
    pub organization: OrganizationId,
    pub amount: Money,
    /// `None` if no statement has named the payer, or once the details are erased: [`limits::PAYER_KEPT_MS`] after the
    /// credit was recorded, provided that there is no remainder.
    pub payer: Option<Payer>,
    /// Whether staff recorded the credit by hand and no statement has confirmed it yet.
    pub is_manual: bool,
    pub state: CreditState,
    /// The orders that the credit has been assigned to, the current one last.
    pub orders: Vec<OrderId>,
    /// The amount that has neither paid an order nor been returned, in minor units. 0 until the credit is assigned.
    pub remainder: i64,
    pub recorded_at_ms: u64,
    pub details: Added<Box<CreditDetails>, 9>,
}

/// What is needed to recognise a credit again, and to take it back.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CreditDetails {
    pub source: Option<Source>,
    /// For a duplicate, the credit that stands for the transfer.
    pub same_as: Option<CreditId>,
    pub question: Option<Question>,
    /// Whether the credit was recorded by hand, and a statement or staff have since confirmed its amount.
    pub is_confirmed: bool,
    /// What the credit has paid for each order, in minor units.
    pub spent: Vec<(OrderId, i64)>,
    /// The parts of the amount that staff had recorded as payments. They entered the ledger with those postings.
    pub payments: Vec<(PostingId, i64)>,
    /// For a credit that the bank reversed, the amount that was in the ledger until then. The reversal has it negated.
    pub taken_back: Added<i64, 10>,
}

impl Credit {
    pub(super) fn details_mut(&mut self) -> &mut CreditDetails {
        self.details.get_or_insert_default()
    }

    /// The part of the amount that enters the ledger with this credit, in minor units.
    pub fn own_amount(&self) -> i64 {
        let payments = self.details.iter().flat_map(|details| &details.payments);
        self.amount.amount - payments.map(|(_, amount)| amount).sum::<i64>()
    }

    /// The question that staff have to answer, or have answered with "the same transfer".
    pub fn question(&self) -> Option<&Question> {
        self.details.as_ref()?.question.as_ref()
    }

    pub fn open_question(&self) -> Option<&Question> {
        self.question().filter(|_| self.state == CreditState::Uncertain)
    }

    /// Whether staff recorded the credit, even if a statement has confirmed it since.
    pub fn was_recorded_by_hand(&self) -> bool {
        self.is_manual || self.details.as_ref().is_some_and(|details| details.is_confirmed)
    }

    /// Whether staff typed the amount and nobody has checked it.
    pub fn is_unconfirmed(&self) -> bool {
        self.is_manual && self.details.as_ref().is_none_or(|details| !details.is_confirmed)
    }

    /// The start of the bank's booking day in UTC, or, for a credit recorded by hand, the time of recording.
    pub const fn booked_ms(&self) -> u64 {
        ids::time_of(self.id.0)
    }
}

/// How many credits of a statement import had each outcome.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CreditImportTotals {
    pub known: u32,
    pub paid: u32,
    pub short: u32,
    pub to_return: u32,
    pub unmatched: u32,
}

/// The status of a credit, derived from its stored state and its current order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CreditStatus {
    Unmatched,
    Ignored,
    /// The whole amount has been used to pay orders.
    Paid,
    /// The order is underpaid and still awaits the rest.
    Short,
    /// The remainder has to be returned, because the order is in this state; `None` if the order no longer exists.
    ToReturn(Option<OrderState>),
    Returned,
    Uncertain,
    Repeated,
    Reversed,
}

/// Imports the credits of a bank statement. Credits that are already known are skipped.
pub(crate) fn import(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ImportCredits,
) -> Result<CreditImportTotals, Rejection> {
    check_import(state, c.organization, c.credits.iter())?;
    state.require_in_memory(c.credits.iter().flat_map(|one| archived::keys_of_listing(state, c.organization, one)))?;
    let mut new = Vec::new();
    for imported in &c.credits {
        if !state.bank.credits.contains(&imported.id) {
            let orders = store(state, cx, c.organization, imported);
            new.extend(import_one(state, cx, actor, imported.id, &orders).then_some(imported.id));
        }
    }
    let mut totals =
        CreditImportTotals { known: (c.credits.len() - new.len()) as u32, ..CreditImportTotals::default() };
    for credit in new.iter().filter_map(|id| state.credit(*id)) {
        *match state.credit_status(credit) {
            CreditStatus::Unmatched | CreditStatus::Ignored | CreditStatus::Uncertain => &mut totals.unmatched,
            CreditStatus::Repeated | CreditStatus::Reversed => &mut totals.known,
            CreditStatus::Paid => &mut totals.paid,
            CreditStatus::Short => &mut totals.short,
            CreditStatus::ToReturn(_) | CreditStatus::Returned => &mut totals.to_return,
        } += 1;
    }
    Ok(totals)
}

pub(super) fn check_import<'a>(
    state: &State,
    organization: OrganizationId,
    credits: impl ExactSizeIterator<Item = &'a StatementCredit>,
) -> Result<(), Rejection> {
    text::count("credits", credits.len(), 1, limits::CREDITS_PER_IMPORT_MAX)?;
    check_quota(state, organization, credits.len())?;
    for StatementCredit { amount, payer, codes, id: _ } in credits {
        text::between("amount", amount.amount, 1, limits::TENDER_MAX)?;
        text::count("references", codes.len(), 0, limits::ORDERS_PER_CREDIT_MAX)?;
        for value in [&payer.name, &payer.iban, &payer.text] {
            text::at_most("payer", value, limits::REASON_CHARS_MAX)?;
        }
    }
    Ok(())
}

fn check_quota(state: &State, organization: OrganizationId, additional: usize) -> Result<(), Rejection> {
    require_organization(state, organization)?;
    if state.credit_count(organization) as usize + additional > limits::CREDITS_MAX {
        return Err(text::too_many("bank credits", limits::CREDITS_MAX));
    }
    Ok(())
}

fn unmatched(id: CreditId, organization: OrganizationId, amount: Money, recorded_at_ms: u64) -> Credit {
    let (credit_state, orders) = (CreditState::Unmatched, Vec::new());
    Credit {
        id,
        organization,
        amount,
        payer: None,
        is_manual: false,
        state: credit_state,
        orders,
        remainder: 0,
        recorded_at_ms,
        details: Added(None),
    }
}

/// Stores a statement's credit as unmatched, and returns the orders that it references.
pub(super) fn store(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    imported: &StatementCredit,
) -> Vec<OrderId> {
    let referenced = imported.codes.iter().filter_map(|code| state.order_by_transfer_code(organization, *code));
    let referenced = referenced.filter(|order| order.total.currency == imported.amount.currency);
    let orders: Vec<OrderId> = referenced.map(|order| order.id).collect();
    let (credit, payer) =
        (unmatched(imported.id, organization, imported.amount, cx.now_ms), Some(imported.payer.clone()));
    state.bank.credits.insert(&mut cx.journal, imported.id, Arc::new(Credit { payer, ..credit }));
    orders
}

/// Books a credit that no earlier statement has listed. Returns `false` if staff had already recorded the transfer by
/// hand.
pub(super) fn import_one(state: &mut State, cx: &mut Context, actor: Actor, id: CreditId, orders: &[OrderId]) -> bool {
    if state.follows(rules_version::CORRECTIONS) {
        let booked = questions::book_or_ask(state, cx, actor, id, orders);
        balance::match_credit(state, cx, id);
        return booked == id;
    }
    let is_new = reconcile(state, cx, id, orders).is_none();
    if is_new {
        pay_orders(state, cx, actor, id, orders);
    }
    is_new
}

/// Pays orders with a credit, one after another.
pub(super) fn pay_orders(state: &mut State, cx: &mut Context, actor: Actor, id: CreditId, orders: &[OrderId]) {
    for order in orders {
        assign(state, cx, actor, id, *order);
        let is_used_up = |credit: &Arc<Credit>| {
            credit.state == CreditState::Assigned && !matches!(state.credit_status(credit), CreditStatus::ToReturn(_))
        };
        if state.credit(id).is_none_or(is_used_up) {
            break;
        }
    }
    notify_of_remainder(state, cx, id);
}

/// Reconciles a statement's credit with those that staff recorded by hand for these orders, as rules before
/// version 9 do. Later rules choose the records in `questions`.
fn reconcile(state: &mut State, cx: &mut Context, id: CreditId, orders: &[OrderId]) -> Option<CreditId> {
    let listed = state.credit(id)?.clone();
    // If the amounts differ, the manual record can include this transfer only if the bank booked the transfer before
    // staff made the record.
    let could_match = |manual: &&Arc<Credit>| {
        manual.is_manual && (manual.amount == listed.amount || listed.booked_ms() <= manual.recorded_at_ms)
    };
    let recorded = orders.iter().flat_map(|order| state.credits_of(*order)).filter(could_match);
    let mut recorded: Vec<Arc<Credit>> = recorded.cloned().collect();
    recorded.sort_by_key(|manual| (manual.amount != listed.amount, manual.id));
    recorded.dedup_by_key(|manual| manual.id);
    absorb(state, cx, id, recorded)
}

/// Confirms records by hand with a statement's credit, so that no money counts twice.
///
/// If the whole amount was already recorded, returns the credit that represents it. Otherwise reduces the statement's
/// credit to the part that is new.
pub(super) fn absorb(
    state: &mut State,
    cx: &mut Context,
    id: CreditId,
    recorded: Vec<Arc<Credit>>,
) -> Option<CreditId> {
    let (listed, has_details) = (state.credit(id)?.clone(), state.follows(rules_version::CORRECTIONS));
    let (credits, mut left) = (&mut state.bank.credits, listed.amount.amount);
    for manual in recorded {
        if manual.amount.amount > left {
            // Staff recorded several transfers as one. Split this one off; the others may still be imported.
            let others = manual.amount.amount - left;
            let remainder = (manual.remainder - others).max(0);
            credits.update(&mut cx.journal, manual.id, |credit| {
                (credit.amount.amount, credit.remainder) = (others, credit.remainder - remainder);
            });
            credits.update(&mut cx.journal, id, |credit| {
                (credit.amount.amount, credit.remainder) = (left, remainder);
                (credit.state, credit.orders) = (manual.state, manual.orders.clone());
            });
            return Some(id);
        }
        credits.update(&mut cx.journal, manual.id, |credit| {
            (credit.is_manual, credit.payer) = (false, listed.payer.clone());
            if has_details {
                credit.details_mut().is_confirmed = true;
            }
        });
        left -= manual.amount.amount;
        if left == 0 {
            credits.update(&mut cx.journal, id, |credit| {
                (credit.state, credit.payer) = (CreditState::Duplicate, None);
                if has_details {
                    credit.details_mut().same_as = Some(manual.id);
                }
            });
            return Some(manual.id);
        }
    }
    if left != listed.amount.amount {
        credits.update(&mut cx.journal, id, |credit| credit.amount.amount = left);
    }
    None
}

/// Records a transfer that staff have seen in the bank account, and applies it to its order.
pub(crate) fn record(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RecordCredit,
) -> Result<Arc<Credit>, Rejection> {
    let order = payable(state, c.organization, c.order)?;
    text::between("amount", c.amount, 1, limits::TENDER_MAX)?;
    check_quota(state, c.organization, 1)?;
    if state.bank.credits.contains(&c.id) {
        return Err(Conflict::CreditSettled.into());
    }
    let credit = unmatched(c.id, c.organization, Money { amount: c.amount, ..order.total }, cx.now_ms);
    state.bank.credits.insert(&mut cx.journal, c.id, Arc::new(Credit { is_manual: true, ..credit }));
    let earlier = questions::earlier_record(state, &order, c.amount, cx.now_ms);
    match earlier.filter(|_| state.follows(rules_version::CORRECTIONS)) {
        Some(other) => questions::ask(state, cx, c.id, Question { other, orders: vec![c.order] }),
        None => pay_orders(state, cx, actor, c.id, &[c.order]),
    }
    reply(state, c.id)
}

/// Looks up an order, and rejects it unless it can be paid by transfer.
fn payable(state: &State, organization: OrganizationId, id: OrderId) -> Result<Arc<Order>, Rejection> {
    let order = find(state, id, Some(organization))?;
    order.transfer_code().map(|_| order).ok_or_else(|| Conflict::OrderAwaitsNoTransfer.into())
}

/// Applies a decision by staff: assigns a credit to an order, ignores it, or marks its remainder as returned.
pub(crate) fn decide(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &DecideCredit,
) -> Result<Arc<Credit>, Rejection> {
    let credit = find_credit(state, c.organization, c.credit)?;
    state.require_in_memory(archived::keys_of_credit(state, &credit))?;
    if credit.state == CreditState::Uncertain {
        return Err(Conflict::CreditUncertain.into());
    }
    let is_unassigned = matches!(credit.state, CreditState::Unmatched | CreditState::Ignored);
    match c.decision {
        Decision::Assign(_) if credit.doubt() == Some(Doubt::Reversal) => return Err(Conflict::CreditIsReversal.into()),
        Decision::Assign(id) if is_unassigned || credit.remainder > 0 => {
            let is_refund = credit.doubt() == Some(Doubt::Returned);
            let sold = find(state, id, Some(c.organization)).ok().filter(|order| is_refund && order.was_paid());
            let order = sold.map_or_else(|| payable(state, c.organization, id), Ok)?;
            if order.total.currency != credit.amount.currency {
                return Err(Conflict::OrderAwaitsNoTransfer.into());
            }
            text::count("orders of a credit", credit.orders.len() + 1, 1, 2 * limits::ORDERS_PER_CREDIT_MAX)?;
            if is_unassigned && state.follows(rules_version::CORRECTIONS) {
                let booked = questions::book_or_ask(state, cx, actor, c.credit, &[id]);
                return reply(state, booked);
            }
            if is_unassigned && let Some(existing) = reconcile(state, cx, c.credit, &[id]) {
                return reply(state, existing);
            }
            assign(state, cx, actor, c.credit, id);
            notify_of_remainder(state, cx, c.credit);
        }
        Decision::Ignore if is_unassigned => {
            state.bank.credits.update(&mut cx.journal, c.credit, |credit| credit.state = CreditState::Ignored);
        }
        Decision::Returned if credit.remainder > 0 => {
            post_credit(state, cx, actor, &credit, PostingKind::CreditReturned(c.credit), -credit.remainder);
            state.bank.credits.update(&mut cx.journal, c.credit, |stored| {
                (stored.state, stored.remainder) = (CreditState::Returned, 0);
            });
        }
        Decision::Assign(_) | Decision::Ignore | Decision::Returned => return Err(Conflict::CreditSettled.into()),
    }
    balance::match_credit(state, cx, c.credit);
    reply(state, c.credit)
}

/// Takes a credit that is a payout of the payment provider off the list that staff have to decide about.
pub(crate) fn mark_as_payout(state: &mut State, cx: &mut Context, id: CreditId) {
    state.bank.credits.update(&mut cx.journal, id, |credit| credit.state = CreditState::Ignored);
}

pub(super) fn find_credit(state: &State, organization: OrganizationId, id: CreditId) -> Result<Arc<Credit>, Rejection> {
    let credit = state.credit(id).filter(|credit| credit.organization == organization);
    credit.cloned().ok_or(Rejection::NotFound(Resource::Credit))
}

pub(super) fn reply(state: &State, id: CreditId) -> Result<Arc<Credit>, Rejection> {
    state.credit(id).cloned().ok_or(Rejection::NotFound(Resource::Credit))
}

/// Posts money that was received from a payer or returned.
fn post_credit(state: &mut State, cx: &mut Context, actor: Actor, credit: &Credit, kind: PostingKind, amount: i64) {
    let posting = Posting::new(kind, actor, credit.amount.currency);
    let posting = Posting { tenders: Tender::only(Method::Transfer, amount), owed: amount, ..posting };
    let at_ms = if amount > 0 { booking_day::arrival_ms(state, credit, cx.now_ms) } else { cx.now_ms };
    post(state, cx, credit.organization, at_ms, posting);
}

/// Assigns a credit, or its remainder, to an order, and pays the order if there is now enough.
fn assign(state: &mut State, cx: &mut Context, actor: Actor, id: CreditId, to: OrderId) {
    let (Some(credit), Some(order)) = (state.credit(id).cloned(), state.order(to).cloned()) else { return };
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let is_new = credit.state != CreditState::Assigned;
    if is_new && credit.own_amount() > 0 {
        post_credit(state, cx, actor, &credit, PostingKind::CreditReceived(id), credit.own_amount());
    }
    state.bank.credits.update(&mut cx.journal, id, |credit| {
        credit.orders.retain(|order| *order != to);
        credit.orders.push(to);
        if is_new {
            (credit.state, credit.remainder) = (CreditState::Assigned, credit.own_amount());
        }
    });
    pay_from_credits(state, cx, actor, to, id);
    if is_new {
        early::book(state, cx, actor, id, to);
    }
}

/// Pays an order from the remainders of its credits, if they are enough. The credit `id` is used last.
pub(super) fn pay_from_credits(state: &mut State, cx: &mut Context, actor: Actor, to: OrderId, id: CreditId) {
    let Some(order) = state.order(to).cloned() else { return };
    let available = state.unused_credit_amount(to);
    if available > 0 {
        write_offs::reverse(state, cx, actor, &order);
    }
    if transfers::can_be_paid(state, &order, cx.now_ms) && available >= order.due().amount {
        deduct(state, cx, to, id, order.due().amount);
        transfers::pay(state, cx, actor, &order);
    } else if available > 0 && state.still_to_pay(&order) > 0 {
        let amount = available.min(state.still_to_pay(&order));
        let at_ms = booking_day::invoice_payment_ms(state, to, cx.now_ms);
        deduct(state, cx, to, id, amount);
        pay_invoice(state, cx, actor, &order, amount, at_ms);
    } else {
        // An empty change still updates the order, which is needed because the order's page shows the amount received.
        change(state, cx, to, |_, _| {});
    }
}

/// Deducts an amount from an order's credits. The credit `newest` is used last, so that it keeps any excess.
fn deduct(state: &mut State, cx: &mut Context, order: OrderId, newest: CreditId, mut amount: i64) {
    let mut credits: Vec<CreditId> = state.unused_credits(order).map(|credit| credit.id).collect();
    credits.sort_by_key(|id| *id == newest);
    let has_details = state.follows(rules_version::CORRECTIONS);
    for id in credits {
        state.bank.credits.update(&mut cx.journal, id, |credit| {
            let taken = credit.remainder.min(amount);
            (credit.remainder, amount) = (credit.remainder - taken, amount - taken);
            if has_details && taken > 0 {
                credit.details_mut().spent.push((order, taken));
            }
        });
    }
}

fn pay_invoice(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, amount: i64, at_ms: u64) {
    let posting = Posting::new(PostingKind::InvoicePaid(order.id), actor, order.total.currency);
    let posting = Posting { tenders: Tender::only(Method::Invoice, -amount), owed: -amount, ..posting };
    post(state, cx, order.organization, at_ms, posting);
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, actor, OrderStep::InvoicePaid));
}

/// Notifies the buyer if a credit was too small, or if part of it will be returned.
fn notify_of_remainder(state: &mut State, cx: &mut Context, id: CreditId) {
    let Some((credit, order)) = state.credit(id).and_then(|credit| Some((credit, *credit.orders.last()?))) else {
        return;
    };
    match state.credit_status(credit) {
        CreditStatus::Short => transfers::notify(state, cx, order, TransferMessage::Short),
        CreditStatus::ToReturn(_) if !state.has_unconfirmed_credit(order) => {
            transfers::notify(state, cx, order, TransferMessage::Returning);
        }
        CreditStatus::ToReturn(_)
        | CreditStatus::Unmatched
        | CreditStatus::Ignored
        | CreditStatus::Paid
        | CreditStatus::Returned
        | CreditStatus::Uncertain
        | CreditStatus::Repeated
        | CreditStatus::Reversed => {}
    }
}

/// When the next payer's details are due to be erased.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.bank.credits.index().by_payer_expiry.first().map(|((at_ms, _), ())| *at_ms)
}

/// Erases payers' details whose retention period is over, a bounded number per call.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.bank.credits.index().by_payer_expiry.range(..=(cx.now_ms, CreditId(u128::MAX)));
    let due: Vec<CreditId> = due.take(limits::ANONYMIZED_PER_TICK_MAX).map(|((_, id), ())| *id).collect();
    for id in due {
        state.bank.credits.update(&mut cx.journal, id, |credit| credit.payer = None);
    }
}

/// Erases the payers of an order whose buyer is being erased, except where money still has to be returned.
pub(crate) fn erase(state: &mut State, cx: &mut Context, order: OrderId) {
    let settled = state.credits_of(order).filter(|credit| credit.remainder == 0 && credit.payer.is_some());
    let repeated = state.bank.credits.index().repeated.range((order, CreditId(0))..=(order, CreditId(u128::MAX)));
    for id in settled.map(|credit| credit.id).chain(repeated.map(|((_, id), ())| *id)).collect::<Vec<_>>() {
        state.bank.credits.update(&mut cx.journal, id, |credit| credit.payer = None);
    }
}

impl State {
    pub fn credit(&self, id: CreditId) -> Option<&Arc<Credit>> {
        self.bank.credits.get(&id)
    }

    pub(super) fn unused_credits(&self, order: OrderId) -> impl Iterator<Item = &Arc<Credit>> {
        self.credits_of(order).filter(move |credit| credit.remainder > 0 && credit.orders.last() == Some(&order))
    }

    /// The amount received for an order that has not paid for anything, in minor units: an underpayment, or money to be
    /// returned.
    pub fn unused_credit_amount(&self, order: OrderId) -> i64 {
        self.unused_credits(order).map(|credit| credit.remainder).sum()
    }

    pub fn credit_status(&self, credit: &Credit) -> CreditStatus {
        let order = credit.orders.last().filter(|_| credit.remainder != 0).and_then(|id| self.order(*id));
        match credit.state {
            CreditState::Unmatched => CreditStatus::Unmatched,
            CreditState::Ignored | CreditState::Duplicate => CreditStatus::Ignored,
            CreditState::Returned => CreditStatus::Returned,
            CreditState::Uncertain => CreditStatus::Uncertain,
            CreditState::Repeated => CreditStatus::Repeated,
            CreditState::Reversed => CreditStatus::Reversed,
            CreditState::Assigned if credit.remainder == 0 => CreditStatus::Paid,
            CreditState::Assigned if order.is_some_and(|order| order.awaits_transfer()) => CreditStatus::Short,
            CreditState::Assigned => CreditStatus::ToReturn(order.map(|order| order.state)),
        }
    }
}
