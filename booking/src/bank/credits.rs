//! Credits: money that arrived in an organization's bank account, and what it pays.
//!
//! A credit enters the books when it is assigned to an order, as money that is owed to its payer. Paying an order uses
//! some of that up, and sending the rest back ends it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::bank::transfers::{self, Told};
use crate::books::ledger::{Matter, Posting, post};
use crate::books::must_exist;
use crate::books::tenders::{Method, Tender};
use crate::command::{Actor, Booked, DecideCredit, Decision, ImportCredits, RecordCredit};
use crate::ids::{self, CreditId, OrderId, OrganizationId};
use crate::money::Money;
use crate::orders::{Order, OrderState, OrderStep, add_step, change};
use crate::refunds::find;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{holds, limits, text};

/// Who sent a credit, as the bank says.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Payer {
    pub name: Box<str>,
    pub iban: Box<str>,
    /// What the payer wrote.
    pub text: Box<str>,
}

/// What has been decided about a credit. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Standing {
    /// It names no order, and is not in the books.
    Unmatched,
    /// Staff say that it has nothing to do with tickets.
    Ignored,
    /// It is for its orders.
    Assigned,
    /// Staff have sent back what was left of it.
    Returned,
    /// Staff had recorded it by hand before it came in a file. It is kept so that the file stays known.
    Repeated,
}

/// Money that arrived.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Credit {
    /// Made of the day it was booked on and a hash of what the bank says, so the same credit always has the same id.
    pub id: CreditId,
    pub organization: OrganizationId,
    pub amount: Money,
    /// Removed some months after it is settled.
    pub payer: Option<Payer>,
    /// Recorded by staff, and not seen in a file yet.
    pub is_by_hand: bool,
    pub standing: Standing,
    /// The orders that it was assigned to, the current one last.
    pub orders: Vec<OrderId>,
    /// What has neither paid an order nor gone back, in minor units. 0 until it is assigned.
    pub rest: i64,
    pub recorded_at_ms: u64,
}

impl Credit {
    /// When the bank booked it, in ms: the start of that day in UTC, or when staff recorded it.
    pub const fn booked_ms(&self) -> u64 {
        ids::time_of(self.id.0)
    }
}

/// What became of the credits of an import.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tally {
    pub known: u32,
    pub paid: u32,
    pub short: u32,
    pub to_return: u32,
    pub unmatched: u32,
}

/// How a credit stands now, with its order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Unmatched,
    Ignored,
    /// All of it has paid for something.
    Paid,
    /// Its order waits for more.
    Short,
    /// Its rest has to go back, because its order is in this state; none if the order has been forgotten.
    ToReturn(Option<OrderState>),
    Returned,
}

pub(crate) type Credits = Table<Credit, CreditIndex>;

/// What credits are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct CreditIndex {
    listed: ChunkMap<(OrganizationId, CreditId), ()>,
    /// Those that staff may have to see to.
    open: ChunkMap<(OrganizationId, CreditId), ()>,
    by_order: ChunkMap<(OrderId, CreditId), ()>,
    /// Those whose payer is to be removed, by when, in ms.
    personal: ChunkMap<(u64, CreditId), ()>,
    counts: ChunkMap<OrganizationId, u32>,
}

impl Index<Credit> for CreditIndex {
    type Entry = Arc<Credit>;

    fn entry(_: CreditId, credit: &Arc<Credit>) -> Self::Entry {
        credit.clone()
    }

    fn set(&mut self, credit: &Self::Entry, is_there: bool) {
        let key = (credit.organization, credit.id);
        self.counts.count(credit.organization, is_there);
        self.listed.set(key, (), is_there && credit.standing != Standing::Repeated);
        self.open.set(key, (), is_there && (credit.standing == Standing::Unmatched || credit.rest > 0));
        for order in &credit.orders {
            self.by_order.set((*order, credit.id), (), is_there);
        }
        let until_ms = credit.recorded_at_ms + limits::PAYER_KEPT_MS;
        self.personal.set((until_ms, credit.id), (), is_there && credit.payer.is_some() && credit.rest == 0);
    }
}

/// Takes in the credits of a bank statement. Those that are known change nothing.
pub(crate) fn import(state: &mut State, cx: &mut Context, actor: Actor, c: &ImportCredits) -> Result<Tally, Rejection> {
    text::count("credits", c.credits.len(), 1, limits::CREDITS_PER_IMPORT_MAX)?;
    must_have_room(state, c.organization, c.credits.len())?;
    for Booked { amount, payer, codes, id: _ } in &c.credits {
        text::between("amount", amount.amount, 1, limits::TENDER_MAX)?;
        text::count("references", codes.len(), 0, limits::ORDERS_PER_CREDIT_MAX)?;
        for said in [&payer.name, &payer.iban, &payer.text] {
            text::at_most("payer", said, limits::REASON_CHARS_MAX)?;
        }
    }
    let mut new = Vec::new();
    for booked in &c.credits {
        if !state.bank.credits.contains(&booked.id) && take_in(state, cx, actor, c.organization, booked) {
            new.push(booked.id);
        }
    }
    let mut tally = Tally { known: (c.credits.len() - new.len()) as u32, ..Tally::default() };
    for credit in new.iter().filter_map(|id| state.credit(*id)) {
        *match state.status_of(credit) {
            Status::Unmatched | Status::Ignored => &mut tally.unmatched,
            Status::Paid => &mut tally.paid,
            Status::Short => &mut tally.short,
            Status::ToReturn(_) | Status::Returned => &mut tally.to_return,
        } += 1;
    }
    Ok(tally)
}

fn must_have_room(state: &State, organization: OrganizationId, more: usize) -> Result<(), Rejection> {
    must_exist(state, organization)?;
    let count = state.bank.credits.index().counts.get(&organization).copied().unwrap_or(0);
    if count as usize + more > limits::CREDITS_MAX {
        return Err(text::too_many("bank credits", limits::CREDITS_MAX));
    }
    Ok(())
}

fn unmatched(id: CreditId, organization: OrganizationId, amount: Money, recorded_at_ms: u64) -> Credit {
    let (standing, orders) = (Standing::Unmatched, Vec::new());
    Credit { id, organization, amount, payer: None, is_by_hand: false, standing, orders, rest: 0, recorded_at_ms }
}

/// Keeps a credit and pays the orders that it names, in turn. False if staff had recorded it by hand.
fn take_in(state: &mut State, cx: &mut Context, actor: Actor, organization: OrganizationId, booked: &Booked) -> bool {
    let named = booked.codes.iter().filter_map(|code| state.order_by_transfer_code(organization, *code));
    let named = named.filter(|order| order.total.currency == booked.amount.currency);
    let orders: Vec<OrderId> = named.map(|order| order.id).collect();
    let (credit, payer) = (unmatched(booked.id, organization, booked.amount, cx.now_ms), Some(booked.payer.clone()));
    state.bank.credits.insert(&mut cx.journal, booked.id, Arc::new(Credit { payer, ..credit }));
    if confirm(state, cx, booked.id, &orders).is_some() {
        return false;
    }
    for order in orders {
        assign(state, cx, actor, booked.id, order);
        if state.credit(booked.id).is_none_or(|credit| !matches!(state.status_of(credit), Status::ToReturn(_))) {
            break;
        }
    }
    tell_of_rest(state, cx, booked.id);
    true
}

/// Sets a statement's credit against what staff recorded by hand for these orders, so that no money counts twice.
///
/// If all of it was known, returns the credit that stands for it. Otherwise only its new part is left of it.
fn confirm(state: &mut State, cx: &mut Context, id: CreditId, orders: &[OrderId]) -> Option<CreditId> {
    let listed = state.credit(id)?.clone();
    // Another amount can only be part of a transfer that had been booked when staff looked.
    let may_be = |known: &&Arc<Credit>| {
        known.is_by_hand && (known.amount == listed.amount || listed.booked_ms() <= known.recorded_at_ms)
    };
    let recorded = orders.iter().flat_map(|order| state.credits_of(*order)).filter(may_be);
    let mut recorded: Vec<Arc<Credit>> = recorded.cloned().collect();
    recorded.sort_by_key(|known| (known.amount != listed.amount, known.id));
    recorded.dedup_by_key(|known| known.id);
    let (credits, mut left) = (&mut state.bank.credits, listed.amount.amount);
    for known in recorded {
        if known.amount.amount > left {
            // Staff recorded several transfers as one. This one takes its part, and the others may still come.
            let others = known.amount.amount - left;
            let rest = (known.rest - others).max(0);
            credits.update(&mut cx.journal, known.id, |of| (of.amount.amount, of.rest) = (others, of.rest - rest));
            credits.update(&mut cx.journal, id, |of| {
                (of.amount.amount, of.rest) = (left, rest);
                (of.standing, of.orders) = (known.standing, known.orders.clone());
            });
            return Some(id);
        }
        credits.update(&mut cx.journal, known.id, |of| (of.is_by_hand, of.payer) = (false, listed.payer.clone()));
        left -= known.amount.amount;
        if left == 0 {
            credits.update(&mut cx.journal, id, |of| (of.standing, of.payer) = (Standing::Repeated, None));
            return Some(known.id);
        }
    }
    if left != listed.amount.amount {
        credits.update(&mut cx.journal, id, |of| of.amount.amount = left);
    }
    None
}

/// Staff have seen a transfer in the account.
pub(crate) fn record(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RecordCredit,
) -> Result<Arc<Credit>, Rejection> {
    let order = payable(state, c.organization, c.order)?;
    text::between("amount", c.amount, 1, limits::TENDER_MAX)?;
    must_have_room(state, c.organization, 1)?;
    if state.bank.credits.contains(&c.id) {
        return Err(Conflict::CreditSettled.into());
    }
    let credit = unmatched(c.id, c.organization, Money { amount: c.amount, ..order.total }, cx.now_ms);
    state.bank.credits.insert(&mut cx.journal, c.id, Arc::new(Credit { is_by_hand: true, ..credit }));
    assign(state, cx, actor, c.id, c.order);
    tell_of_rest(state, cx, c.id);
    reply(state, c.id)
}

/// An order that transfers can be for.
fn payable(state: &State, organization: OrganizationId, id: OrderId) -> Result<Arc<Order>, Rejection> {
    let order = find(state, id, Some(organization))?;
    order.transfer_code().map(|_| order).ok_or_else(|| Conflict::OrderAwaitsNoTransfer.into())
}

/// Staff say what a credit is for, or that its rest has gone back.
pub(crate) fn decide(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &DecideCredit,
) -> Result<Arc<Credit>, Rejection> {
    let credit = state.credit(c.credit).filter(|credit| credit.organization == c.organization).cloned();
    let credit = credit.ok_or(Rejection::NotFound(Thing::Credit))?;
    let is_unassigned = matches!(credit.standing, Standing::Unmatched | Standing::Ignored);
    match c.decision {
        Decision::Assign(id) if is_unassigned || credit.rest > 0 => {
            let order = payable(state, c.organization, id)?;
            if order.total.currency != credit.amount.currency {
                return Err(Conflict::OrderAwaitsNoTransfer.into());
            }
            text::count("orders of a credit", credit.orders.len() + 1, 1, 2 * limits::ORDERS_PER_CREDIT_MAX)?;
            if is_unassigned && let Some(known) = confirm(state, cx, c.credit, &[id]) {
                return reply(state, known);
            }
            assign(state, cx, actor, c.credit, id);
            tell_of_rest(state, cx, c.credit);
        }
        Decision::Ignore if is_unassigned => {
            state.bank.credits.update(&mut cx.journal, c.credit, |credit| credit.standing = Standing::Ignored);
        }
        Decision::Returned if credit.rest > 0 => {
            book(state, cx, actor, &credit, Matter::CreditReturned(c.credit), -credit.rest);
            state.bank.credits.update(&mut cx.journal, c.credit, |of| (of.standing, of.rest) = (Standing::Returned, 0));
        }
        Decision::Assign(_) | Decision::Ignore | Decision::Returned => return Err(Conflict::CreditSettled.into()),
    }
    reply(state, c.credit)
}

fn reply(state: &State, id: CreditId) -> Result<Arc<Credit>, Rejection> {
    state.credit(id).cloned().ok_or(Rejection::NotFound(Thing::Credit))
}

/// Posts money that came from a payer or went back.
fn book(state: &mut State, cx: &mut Context, actor: Actor, credit: &Credit, matter: Matter, amount: i64) {
    let posting = Posting::of(matter, actor, credit.amount.currency);
    let posting = Posting { tenders: Tender::only(Method::Transfer, amount), owed: amount, ..posting };
    post(state, cx, credit.organization, cx.now_ms, posting);
}

/// Puts a credit, or its rest, towards an order, and pays that if there is enough now.
fn assign(state: &mut State, cx: &mut Context, actor: Actor, id: CreditId, to: OrderId) {
    let (Some(credit), Some(order)) = (state.credit(id).cloned(), state.order(to).cloned()) else { return };
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let is_new = credit.standing != Standing::Assigned;
    if is_new {
        book(state, cx, actor, &credit, Matter::CreditReceived(id), credit.amount.amount);
    }
    state.bank.credits.update(&mut cx.journal, id, |credit| {
        credit.orders.retain(|order| *order != to);
        credit.orders.push(to);
        if is_new {
            (credit.standing, credit.rest) = (Standing::Assigned, credit.amount.amount);
        }
    });
    let Some(order) = state.order(to).cloned() else { return };
    let there = state.unused_for(to);
    if transfers::can_be_paid(state, &order, cx.now_ms) && there >= order.due().amount {
        use_up(state, cx, (to, id), order.due().amount);
        transfers::pay(state, cx, actor, &order);
    } else if state.still_to_pay(&order) > 0 {
        let amount = there.min(state.still_to_pay(&order));
        use_up(state, cx, (to, id), amount);
        pay_invoice(state, cx, actor, &order, amount);
    } else {
        // Its page says what has arrived.
        change(state, cx, to, |_, _| {});
    }
}

/// Takes an amount from the credits of an order. What is left over stays with the one that has just come.
fn use_up(state: &mut State, cx: &mut Context, (order, newest): (OrderId, CreditId), mut amount: i64) {
    let mut credits: Vec<CreditId> = state.unused_credits(order).map(|credit| credit.id).collect();
    credits.sort_by_key(|id| *id == newest);
    for id in credits {
        state.bank.credits.update(&mut cx.journal, id, |credit| {
            let taken = credit.rest.min(amount);
            (credit.rest, amount) = (credit.rest - taken, amount - taken);
        });
    }
}

fn pay_invoice(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, amount: i64) {
    let posting = Posting::of(Matter::InvoicePaid(order.id), actor, order.total.currency);
    let posting = Posting { tenders: Tender::only(Method::Invoice, -amount), owed: -amount, ..posting };
    post(state, cx, order.organization, cx.now_ms, posting);
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, actor, OrderStep::InvoicePaid));
}

/// Tells the buyer if a credit was too little, or if some of it will be sent back.
fn tell_of_rest(state: &mut State, cx: &mut Context, id: CreditId) {
    let Some((credit, order)) = state.credit(id).and_then(|credit| Some((credit, *credit.orders.last()?))) else {
        return;
    };
    match state.status_of(credit) {
        Status::Short => transfers::write(state, cx, order, Told::Short),
        Status::ToReturn(_) => transfers::write(state, cx, order, Told::Returning),
        Status::Unmatched | Status::Ignored | Status::Paid | Status::Returned => {}
    }
}

/// When the next payer is to be removed, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.bank.credits.index().personal.first().map(|((at_ms, _), ())| *at_ms)
}

/// Removes payers whose time is over, a bounded number at a time.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.bank.credits.index().personal.range(..=(cx.now_ms, CreditId(u128::MAX)));
    let due: Vec<CreditId> = due.take(limits::FORGOTTEN_PER_TICK_MAX).map(|((_, id), ())| *id).collect();
    for id in due {
        state.bank.credits.update(&mut cx.journal, id, |credit| credit.payer = None);
    }
}

/// A buyer is erased, and with them whoever paid, unless money still has to go back.
pub(crate) fn erase(state: &mut State, cx: &mut Context, order: OrderId) {
    let settled = state.credits_of(order).filter(|credit| credit.rest == 0 && credit.payer.is_some());
    for id in settled.map(|credit| credit.id).collect::<Vec<_>>() {
        state.bank.credits.update(&mut cx.journal, id, |credit| credit.payer = None);
    }
}

/// Reading.
impl State {
    /// A credit.
    pub fn credit(&self, id: CreditId) -> Option<&Arc<Credit>> {
        self.bank.credits.get(&id)
    }

    /// The credits of an organization before one, newest first; all, or those that are not settled.
    pub fn credits_before(&self, of: OrganizationId, end: CreditId, open: bool) -> impl Iterator<Item = &Arc<Credit>> {
        let index = self.bank.credits.index();
        let ids = if open { &index.open } else { &index.listed }.range((of, CreditId(0))..(of, end));
        ids.rev().filter_map(|((_, id), ())| self.credit(*id))
    }

    /// The credits that were ever assigned to an order, oldest first.
    pub fn credits_of(&self, order: OrderId) -> impl Iterator<Item = &Arc<Credit>> {
        let ids = self.bank.credits.index().by_order.range((order, CreditId(0))..=(order, CreditId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.credit(*id))
    }

    fn unused_credits(&self, order: OrderId) -> impl Iterator<Item = &Arc<Credit>> {
        self.credits_of(order).filter(move |credit| credit.rest > 0 && credit.orders.last() == Some(&order))
    }

    /// What has arrived for an order and has paid nothing, in minor units: too little so far, or to be sent back.
    pub fn unused_for(&self, order: OrderId) -> i64 {
        self.unused_credits(order).map(|credit| credit.rest).sum()
    }

    /// How a credit stands.
    pub fn status_of(&self, credit: &Credit) -> Status {
        let order = credit.orders.last().and_then(|id| self.order(*id));
        match credit.standing {
            Standing::Unmatched => Status::Unmatched,
            Standing::Ignored | Standing::Repeated => Status::Ignored,
            Standing::Returned => Status::Returned,
            Standing::Assigned if credit.rest == 0 => Status::Paid,
            Standing::Assigned if order.is_some_and(|order| order.awaits_transfer()) => Status::Short,
            Standing::Assigned => Status::ToReturn(order.map(|order| order.state)),
        }
    }
}
