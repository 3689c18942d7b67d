//! Taking back what staff did with a credit. The ledger is corrected by reversing entries.
//!
//! Tickets that the money paid for stay valid, since their holders may be on their way. The order becomes owed like an
//! order on invoice: the real transfer pays it, and refunding it pays out nothing.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CorrectCredit, CreditCorrection, text};
use crate::finance::bank_transfers::credits::{self, Credit, CreditState};
use crate::finance::bank_transfers::early;
use crate::finance::bank_transfers::{archived, booking_day, questions, reminders};
use crate::finance::books::ledger::{Correction, Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::merchants::balance;
use crate::finance::refunds::RefundState;
use crate::ids::{CreditId, OrderId};
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::{Added, limits};

pub(crate) fn correct(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CorrectCredit,
) -> Result<Arc<Credit>, Rejection> {
    let credit = credits::find_credit(state, c.organization, c.credit)?;
    state.require_in_memory(archived::keys_of_credit(state, &credit))?;
    text::name("reason", &c.reason)?;
    if state.credit_correction(&credit) != Some(c.correction) {
        let is_returned = credit.state == CreditState::Returned;
        return Err(if is_returned { Conflict::CreditReturned } else { Conflict::NothingToUndo }.into());
    }
    text::count(
        "postings of a credit",
        state.postings_of_credit(c.credit).count(),
        0,
        limits::POSTINGS_PER_CREDIT_MAX,
    )?;
    match c.correction {
        CreditCorrection::Reverse => reverse(state, cx, actor, &credit, &c.reason)?,
        CreditCorrection::Unassign => match *c.reversal {
            Some(reversal) => book_reversal(state, cx, actor, &credit, reversal, &c.reason)?,
            None => take_back(state, cx, actor, &credit, CreditState::Unmatched, &c.reason, 0),
        },
        CreditCorrection::UndoReturn => undo_return(state, cx, actor, &credit, &c.reason),
        CreditCorrection::UndoIgnore => set_state(state, cx, c.credit, CreditState::Unmatched),
        CreditCorrection::UndoSame => set_state(state, cx, c.credit, CreditState::Uncertain),
    }
    balance::match_credit(state, cx, c.credit);
    credits::reply(state, c.credit)
}

fn set_state(state: &mut State, cx: &mut Context, id: CreditId, new: CreditState) {
    state.bank.credits.update(&mut cx.journal, id, |credit| credit.state = new);
}

/// Takes a credit out of the ledger on the day that the bank took it back. Neither line needs a decision afterwards.
fn book_reversal(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    credit: &Credit,
    id: CreditId,
    reason: &str,
) -> Result<(), Rejection> {
    let reversal = credits::find_credit(state, credit.organization, id)?;
    if !reversal.is_unbooked_reversal() || reversal.amount != credit.amount {
        return Err(Conflict::CounterpartChanged.into());
    }
    take_back(state, cx, actor, credit, CreditState::Ignored, reason, reversal.local_booked_ms().min(cx.now_ms));
    for (id, amount) in [(credit.id, credit.own_amount()), (id, -credit.own_amount())] {
        state.bank.credits.update(&mut cx.journal, id, |line| {
            (line.state, *line.details_mut().taken_back) = (CreditState::Ignored, Some(amount));
        });
    }
    Ok(())
}

/// Reverses a credit that staff recorded by hand.
pub(super) fn reverse(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    credit: &Credit,
    reason: &str,
) -> Result<(), Rejection> {
    if credit.state == CreditState::Returned {
        return Err(Conflict::CreditReturned.into());
    }
    take_back(state, cx, actor, credit, CreditState::Reversed, reason, 0);
    Ok(())
}

/// Posts an entry that corrects the posting `of`, or the last correction of that posting if it has any.
fn post_reversal(
    state: &mut State,
    cx: &mut Context,
    credit: &Credit,
    of: Option<PostingId>,
    at_ms: u64,
    posting: Posting,
    reason: &str,
) {
    let last = std::iter::successors(of, |id| state.correction_of(*id).map(|(next, _)| next)).last();
    let correction = Added(last.map(|of| Box::new(Correction { of, reason: reason.into() })));
    post(state, cx, credit.organization, at_ms, Posting { correction, ..posting });
}

/// A posting in which `amount` is both received by `method` and owed to the payer.
fn posting(kind: PostingKind, actor: Actor, credit: &Credit, method: Method, amount: i64) -> Posting {
    Posting { tenders: Tender::only(method, amount), owed: amount, ..Posting::new(kind, actor, credit.amount.currency) }
}

/// The last posting of a kind that was made for a credit and is not a reversal.
fn original(state: &State, id: CreditId, kind: fn(CreditId) -> PostingKind) -> Option<PostingId> {
    let postings = state.postings_of_credit(id);
    postings.filter(|(_, posting)| posting.kind == kind(id) && posting.correction.is_none()).last().map(|(id, _)| id)
}

/// Takes a credit out of the ledger and away from its orders.
fn take_back(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    credit: &Credit,
    after: CreditState,
    reason: &str,
    not_before_ms: u64,
) {
    // A credit that was split off from a record by hand entered the ledger with that record.
    let related = credit.orders.iter().flat_map(|order| state.credits_of(*order)).map(|other| other.id);
    let received =
        [credit.id].into_iter().chain(related).find_map(|id| original(state, id, PostingKind::CreditReceived));
    let spent = state.credit_spent(credit);
    let at_ms = booking_day::reversal_ms(state, credit, received, cx.now_ms).max(not_before_ms);
    early::take_back(state, cx, actor, credit, at_ms);
    let unconfirmed = credit.orders.last().filter(|_| credit.is_unconfirmed());
    if credit.state == CreditState::Assigned && credit.own_amount() > 0 {
        let kind = PostingKind::CreditReceived(credit.id);
        post_reversal(
            state,
            cx,
            credit,
            received,
            at_ms,
            posting(kind, actor, credit, Method::Transfer, -credit.own_amount()),
            reason,
        );
    }
    state.bank.credits.update(&mut cx.journal, credit.id, |credit| {
        (credit.state, credit.remainder, credit.orders) = (after, 0, Vec::new());
        let details = credit.details_mut();
        (details.spent, details.payments, details.question) = (Vec::new(), Vec::new(), None);
    });
    for (order, amount) in spent {
        let owed_again = posting(PostingKind::InvoicePaid(order), actor, credit, Method::Invoice, amount);
        post_reversal(state, cx, credit, received, at_ms, owed_again, reason);
        reminders::after_reversal(state, cx, order);
        change(state, cx, order, |order, now_ms| add_step(order, now_ms, actor, OrderStep::PaymentReversed));
    }
    for order in &credit.orders {
        credits::pay_from_credits(state, cx, actor, *order, credit.id);
    }
    if let Some(order) = unconfirmed {
        questions::notify_of_excess(state, cx, *order);
    }
}

fn undo_return(state: &mut State, cx: &mut Context, actor: Actor, credit: &Credit, reason: &str) {
    let (amount, kind) = (state.returned_amount(credit.id), PostingKind::CreditReturned(credit.id));
    let returned = original(state, credit.id, PostingKind::CreditReturned);
    post_reversal(
        state,
        cx,
        credit,
        returned,
        cx.now_ms,
        posting(kind, actor, credit, Method::Transfer, amount),
        reason,
    );
    state.bank.credits.update(&mut cx.journal, credit.id, |credit| {
        (credit.state, credit.remainder) = (CreditState::Assigned, amount);
    });
    if let Some(order) = credit.orders.last() {
        credits::pay_from_credits(state, cx, actor, *order, credit.id);
    }
}

impl State {
    /// The correction that takes back the last thing done with a credit, if there is one.
    pub fn credit_correction(&self, credit: &Credit) -> Option<CreditCorrection> {
        match credit.state {
            CreditState::Assigned | CreditState::Uncertain if credit.is_manual => Some(CreditCorrection::Reverse),
            CreditState::Assigned => Some(CreditCorrection::Unassign),
            CreditState::Returned => {
                let is_whole = (1..=credit.own_amount()).contains(&self.returned_amount(credit.id));
                is_whole.then_some(CreditCorrection::UndoReturn)
            }
            CreditState::Ignored => Some(CreditCorrection::UndoIgnore),
            CreditState::Repeated => Some(CreditCorrection::UndoSame),
            CreditState::Unmatched | CreditState::Uncertain | CreditState::Duplicate | CreditState::Reversed => None,
        }
    }

    /// How much of a credit is marked as sent back, in minor units.
    pub fn returned_amount(&self, id: CreditId) -> i64 {
        let returns =
            self.postings_of_credit(id).filter(|(_, posting)| posting.kind == PostingKind::CreditReturned(id));
        returns.map(|(_, posting)| -posting.owed).sum()
    }

    /// The postings in which bank credits paid for an order or were taken away from it, oldest first.
    fn credit_postings(&self, order: OrderId) -> impl Iterator<Item = (PostingId, &Posting)> {
        let is_payment =
            |kind| matches!(kind, PostingKind::Sale(_) | PostingKind::GiftOrdered(_) | PostingKind::InvoicePaid(_));
        self.postings_of(order).filter(move |(_, posting)| is_payment(posting.kind) && posting.owed != 0)
    }

    /// The amount that bank credits have paid for an order, in minor units.
    fn paid_from_credits(&self, order: OrderId) -> i64 {
        self.credit_postings(order).map(|(_, posting)| -posting.owed).sum()
    }

    /// What is left of each payment from bank credits after reversals, in minor units. A reversal names its credit and
    /// not the payment, so it counts against the last payment of its amount, or else against the newest ones.
    pub fn credit_payments(&self, order: OrderId) -> BTreeMap<PostingId, i64> {
        let mut payments = BTreeMap::new();
        for (id, posting) in self.credit_postings(order) {
            if posting.owed < 0 {
                payments.insert(id, -posting.owed);
            } else if let Some(same) = payments.values_mut().rfind(|amount| **amount == posting.owed) {
                *same = 0;
            } else {
                let mut left = posting.owed;
                for amount in payments.values_mut().rev() {
                    let taken = left.min(*amount);
                    (*amount, left) = (*amount - taken, left - taken);
                }
            }
        }
        payments.retain(|_, amount| *amount > 0);
        payments
    }

    /// What an assigned credit has paid for each of its orders, in minor units. Where that was not recorded, as before
    /// rules version 9, the orders count as paid in turn.
    pub fn credit_spent(&self, credit: &Credit) -> Vec<(OrderId, i64)> {
        let mut left = if credit.state == CreditState::Assigned { credit.own_amount() - credit.remainder } else { 0 };
        let mut spent: Vec<(OrderId, i64)> = credit.orders.iter().map(|order| (*order, 0)).collect();
        let recorded = |order: OrderId| {
            let parts = credit.details.iter().flat_map(|details| &details.spent);
            parts.filter(|(other, _)| *other == order).map(|(_, amount)| amount).sum::<i64>()
        };
        for is_recorded in [true, false] {
            for (order, amount) in &mut spent {
                let at_most = if is_recorded { recorded(*order) } else { i64::MAX };
                let more = (self.paid_from_credits(*order) - *amount).min(at_most).min(left).max(0);
                (*amount, left) = (*amount + more, left - more);
            }
        }
        // The ledger balances only if all of the money is accounted for.
        if let Some((_, amount)) =
            spent.iter_mut().rfind(|(order, _)| self.order(*order).is_some_and(|order| order.was_paid()))
        {
            *amount += left;
        }
        spent.retain(|(_, amount)| *amount > 0);
        spent
    }

    /// What an order would still have to pay if a credit were taken away from it, in minor units.
    pub fn owed_without(&self, order: &Order, credit: &Credit) -> i64 {
        let spent: i64 =
            self.credit_spent(credit).iter().filter(|(id, _)| *id == order.id).map(|(_, amount)| amount).sum();
        let own = if credit.orders.last() == Some(&order.id) { credit.remainder } else { 0 };
        let others = self.unused_credit_amount(order.id) - own;
        let due = order.refunds.iter().filter(|refund| refund.state == RefundState::Due);
        let due: i64 = due.map(|refund| self.refund_money_amount(order.id, refund)).sum();
        let owed = if order.awaits_transfer() { order.due().amount } else { self.unpaid(order.organization, order.id) };
        (owed + spent - due - others).max(0)
    }
}
