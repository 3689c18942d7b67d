//! Correcting what staff recorded by hand: reversing a payment, payout, float or cash movement, and changing the
//! payment method. The original posting stays; each correction is a new posting that names the one before it.

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, ChangeMethod, DeskPaymentInput, ReversePosting, TenderInput, text};
use crate::finance::books::ledger::{Correction, Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Desk, DeskPayment, Method, Tender, TenderPurpose};
use crate::finance::books::tills::{Movement, Till};
use crate::finance::gift_vouchers::credit::GiftFlows;
use crate::finance::money::Money;
use crate::finance::refunds::RefundState;
use crate::ids::{OrderId, TillId};
use crate::selling::orders::{OrderStep, Payment, add_step, change};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// A payment, payout or cash movement that staff recorded by hand, as it stands after its corrections.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ManualPosting {
    pub id: PostingId,
    pub original: Posting,
    /// The tenders that staff entered, with all changes of method applied.
    pub payment: DeskPayment,
    /// The changes of method and, if there is one, the reversal; oldest first.
    pub corrections: Vec<PostingId>,
    pub is_reversed: bool,
}

impl ManualPosting {
    /// Applies the next correction.
    fn apply(&mut self, id: PostingId, correction: &Posting) {
        self.corrections.push(id);
        if !matches!(correction.kind, PostingKind::MethodChanged(_)) {
            self.is_reversed = true;
            return;
        }
        let new = correction.tenders.iter().skip(self.changeable().count());
        let gifts = self.payment.tenders.iter().filter(|tender| tender.method == Method::Gift);
        self.payment.tenders = gifts.chain(new).cloned().collect();
        self.payment.rounding += correction.rounding;
    }

    /// The tenders that a change of method replaces. A gift voucher's share stays, because the voucher may have been
    /// used or replaced since.
    fn changeable(&self) -> impl Iterator<Item = &Tender> {
        self.payment.tenders.iter().filter(|tender| tender.method != Method::Gift)
    }

    /// The amount whose payment method can be changed, before cash rounding. It is positive for payouts too.
    pub fn changeable_amount(&self) -> i64 {
        (self.changeable().map(|tender| tender.amount).sum::<i64>() - self.payment.rounding).abs()
    }

    fn closed_till<'a>(&self, state: &'a State) -> Option<&'a Till> {
        self.original.till.and_then(|id| state.till(id)).map(|till| &**till).filter(|till| till.closing.is_some())
    }

    /// The original's till, while it is open.
    pub fn open_till(&self, state: &State) -> Option<TillId> {
        self.original.till.filter(|_| self.closed_till(state).is_none())
    }

    pub fn check_reversible(&self, state: &State) -> Result<(), Rejection> {
        if matches!(self.original.kind, PostingKind::Sale(_) | PostingKind::Exchange(..) | PostingKind::GiftSold(_)) {
            return Err(Conflict::SaleNotReversible.into());
        }
        if self.is_reversed {
            return Err(Conflict::PostingReversed.into());
        }
        self.check_unlisted(state)?;
        if self.has_gone_back_to_gift(state) {
            return Err(Conflict::GiftAlreadyRepaid.into());
        }
        let is_spent =
            |tender: &Tender| tender.gift.is_some_and(|id| state.available_gift_balance(id) < -tender.amount);
        if self.payment.tenders.iter().any(is_spent) { Err(Conflict::GiftInUse.into()) } else { Ok(()) }
    }

    /// Whether a gift voucher made this payment, and has had it back since.
    fn has_gone_back_to_gift(&self, state: &State) -> bool {
        let order = self.original.kind.order().filter(|_| state.follows(rules_version::BALANCES));
        order.and_then(|id| state.order(id)).is_some_and(|order| {
            let flows = GiftFlows::of(state, order);
            self.payment.tenders.iter().any(|tender| tender.gift.is_some_and(|id| flows.refundable(id) < tender.amount))
        })
    }

    pub fn check_method_changeable(&self, state: &State) -> Result<(), Rejection> {
        if self.is_reversed {
            return Err(Conflict::PostingReversed.into());
        }
        if matches!(self.original.kind, PostingKind::Movement | PostingKind::Float) || self.changeable_amount() == 0 {
            return Err(Conflict::MethodNotChangeable.into());
        }
        self.check_unlisted(state)?;
        if self.closed_till(state).is_some() {
            return Err(Conflict::TillClosed.into());
        }
        let is_on_invoice = self.changeable().all(|tender| tender.method == Method::Invoice);
        let unpaid = self.original.kind.order().map_or(0, |order| state.unpaid(self.id.organization, order));
        if is_on_invoice && unpaid < self.changeable_amount() { Err(Conflict::InvoiceSettled.into()) } else { Ok(()) }
    }

    /// A bank credit that repeats this payment has no posting of its own, so a correction would lose its money.
    fn check_unlisted(&self, state: &State) -> Result<(), Rejection> {
        let is_listed = self.original.kind.order().is_some_and(|order| state.listed_amount(order, self.id) > 0);
        if is_listed { Err(Conflict::PaymentOnStatement.into()) } else { Ok(()) }
    }

    /// Validates new tenders as if they were entered at the original's till.
    fn accept(
        &self,
        state: &State,
        input: &DeskPaymentInput,
        amount: i64,
        purpose: TenderPurpose,
    ) -> Result<DeskPayment, Rejection> {
        let till = self.original.till.and_then(|id| state.till(id));
        let clerk = till.filter(|till| till.closing.is_none()).map_or(Actor::Node, |till| till.clerk);
        let input =
            DeskPaymentInput { cash_step: till.map_or(input.cash_step, |till| till.cash_step), ..input.clone() };
        let desk = Desk { organization: self.id.organization, clerk };
        desk.accept(state, &input, Money { amount, currency: self.original.currency }, purpose)
    }

    /// An empty posting that corrects this one.
    fn correction(&self, state: &State, kind: PostingKind, by: Actor, reason: &str) -> Posting {
        let of = self.corrections.last().copied().unwrap_or(self.id);
        let correction = Added(Some(Box::new(Correction { of, reason: reason.into() })));
        Posting { till: self.open_till(state), correction, ..Posting::new(kind, by, self.original.currency) }
    }
}

/// Looks up the posting that a command corrects, and checks what all corrections have in common.
fn find(state: &State, id: PostingId, reason: &str) -> Result<ManualPosting, Rejection> {
    state.posting(id).ok_or(Rejection::NotFound(Resource::Posting))?;
    let manual = state.manual_posting(id).ok_or(Conflict::NotRecordedByHand)?;
    text::name("reason", reason)?;
    let of_order = manual.original.kind.order().into_iter().flat_map(|order| state.postings_of(order));
    let earlier = of_order.filter(|(_, posting)| posting.correction.is_some()).count().max(manual.corrections.len());
    text::count("corrections", earlier + 1, 1, limits::CORRECTIONS_MAX)?;
    Ok(manual)
}

/// Reverses a payment for an invoice, a payout or a cash movement. If the command has the payment that was really made,
/// that is recorded in the same step, before any refund is set off against the invoice.
pub(crate) fn reverse(state: &mut State, cx: &mut Context, actor: Actor, c: &ReversePosting) -> Result<(), Rejection> {
    let manual = find(state, c.posting, &c.reason)?;
    manual.check_reversible(state)?;
    let (organization, kind) = (c.posting.organization, manual.original.kind);
    let replacement = c.replacement.as_ref().map(|input| replacement(state, actor, &manual, input)).transpose()?;
    let settled = manual.original.tenders.iter().filter(|tender| !is_entered(kind, tender));
    let reversal = Posting {
        tenders: manual.payment.tenders.iter().chain(settled).map(Tender::negated).collect(),
        rounding: -manual.payment.rounding,
        owed: -manual.original.owed,
        ..manual.correction(state, kind, actor, &c.reason)
    };
    let postings: Vec<Posting> =
        [reversal].into_iter().chain(replacement.filter(|new| !new.tenders.is_empty())).collect();
    let cash: i64 = postings.iter().map(|posting| posting.by_method(Method::Cash)).sum();
    let at_ms = reversal_ms(state, &manual, &postings, cx.now_ms);
    let differences = manual.closed_till(state).map(|till| differences(till, actor, &postings, &c.reason));
    for posting in postings.into_iter().chain(differences.into_iter().flatten()) {
        post(state, cx, organization, at_ms, posting);
    }
    if let PostingKind::Payout(order, id) = kind {
        change(state, cx, order, |order, now_ms| {
            if let Some(refund) = order.refunds.iter_mut().find(|refund| refund.id == id) {
                refund.state = RefundState::Due;
            }
            add_step(order, now_ms, actor, OrderStep::PayoutReversed(id));
        });
    } else if let PostingKind::InvoicePaid(order) = kind {
        change(state, cx, order, |order, now_ms| {
            add_step(order, now_ms, actor, OrderStep::PaymentReversed);
            if c.replacement.is_some() {
                add_step(order, now_ms, actor, OrderStep::InvoicePaid);
            }
        });
    } else if let Some(till) = manual.open_till(state).filter(|_| kind == PostingKind::Float) {
        state.books.tills.update(&mut cx.journal, till, |till| till.float += cash);
    } else if let Some(till) = manual.open_till(state) {
        let movement = Movement { at_ms: cx.now_ms, amount: -manual.payment.amount(), reason: c.reason.clone() };
        state.books.tills.update(&mut cx.journal, till, |till| till.movements.push(movement));
    }
    Ok(())
}

/// A mistyped transfer is corrected in its own month, so that this month agrees with the bank.
fn reversal_ms(state: &State, manual: &ManualPosting, postings: &[Posting], now_ms: u64) -> u64 {
    let mut tenders = postings.iter().flat_map(|posting| &posting.tenders);
    let is_transfer = matches!(manual.original.kind, PostingKind::InvoicePaid(_))
        && tenders.all(|tender| matches!(tender.method, Method::Transfer | Method::Invoice));
    if is_transfer && state.follows(rules_version::RECONCILIATION) {
        manual.corrections.last().unwrap_or(&manual.id).at_ms
    } else {
        now_ms
    }
}

/// The posting for the float that a till really began with. `input` has that whole float as its only tender.
fn right_float(
    state: &State,
    by: Actor,
    manual: &ManualPosting,
    input: &DeskPaymentInput,
) -> Result<Posting, Rejection> {
    let [TenderInput { method: Method::Cash, amount: Some(float), .. }] = *input.tenders else {
        return Err(Violation::MethodNotAllowed.into());
    };
    text::between("float", float, 0, limits::TENDER_MAX)?;
    let till = manual.original.till.and_then(|id| state.till(id)).ok_or(Rejection::NotFound(Resource::Till))?;
    let left_in_drawer = till.float - manual.payment.amount();
    let tenders = Tender::only(Method::Cash, float - left_in_drawer);
    Ok(Posting { till: manual.open_till(state), tenders, ..Posting::new(PostingKind::Float, by, till.currency) })
}

/// The posting for the payment that was really made instead of a reversed one.
fn replacement(
    state: &State,
    by: Actor,
    manual: &ManualPosting,
    input: &DeskPaymentInput,
) -> Result<Posting, Rejection> {
    let Posting { kind, currency, .. } = manual.original;
    if kind == PostingKind::Float {
        return right_float(state, by, manual, input);
    }
    let PostingKind::InvoicePaid(order) = kind else { return Err(Violation::ReplacementNotAllowed.into()) };
    let due = state.unpaid(manual.id.organization, order) + manual.payment.amount();
    let paid = manual.accept(state, input, due, TenderPurpose::Invoice)?;
    let settled = Tender::only(Method::Invoice, -paid.amount());
    let posting =
        paid.into_posting(settled, Posting { till: manual.open_till(state), ..Posting::new(kind, by, currency) });
    check_cash_in_till(state, by, manual, &posting)?;
    Ok(posting)
}

/// Refuses a correction by which a clerk would take or pay out cash that no till has counted.
fn check_cash_in_till(state: &State, by: Actor, manual: &ManualPosting, correction: &Posting) -> Result<(), Rejection> {
    let is_cash = |tender: &Tender| tender.method == Method::Cash;
    let becomes_cash = correction.tenders.iter().any(is_cash) && !manual.payment.tenders.iter().any(is_cash);
    if becomes_cash && manual.original.till.is_none() && state.requires_till(manual.id.organization, by) {
        return Err(Conflict::SaleWithoutTill.into());
    }
    Ok(())
}

/// The postings that keep a closed till's count true. Its cash was counted and its terminal read, so a correction moves
/// no money: it explains a difference that the closing found, or reveals one.
fn differences(till: &Till, by: Actor, postings: &[Posting], reason: &str) -> Vec<Posting> {
    let has_terminal = till.closing.as_ref().is_some_and(|closing| closing.terminal.is_some());
    let cards = has_terminal.then_some((Method::Card, PostingKind::CardDifference));
    let counted = [(Method::Cash, PostingKind::Difference)].into_iter().chain(cards);
    let difference = |(method, kind)| {
        let amount = -postings.iter().map(|posting| posting.by_method(method)).sum::<i64>();
        let tenders = [Tender { method, amount, reference: reason.into(), gift: None }].into();
        (amount != 0).then(|| Posting { tenders, ..Posting::new(kind, by, till.currency) })
    };
    counted.filter_map(difference).collect()
}

/// Replaces the tenders of a payment or payout with others for the same amount.
pub(crate) fn change_method(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ChangeMethod,
) -> Result<(), Rejection> {
    let mut manual = find(state, c.posting, &c.reason)?;
    manual.check_method_changeable(state)?;
    let (organization, kind) = (c.posting.organization, manual.original.kind);
    let paid = new_tenders(state, &manual, &c.payment)?;
    let posting = Posting {
        tenders: manual.changeable().map(Tender::negated).chain(paid.tenders).collect(),
        rounding: paid.rounding - manual.payment.rounding,
        ..manual.correction(state, PostingKind::MethodChanged(kind.order()), actor, &c.reason)
    };
    if kind.order().is_some_and(|order| state.unpaid(organization, order) + posting.by_method(Method::Invoice) < 0) {
        return Err(Conflict::InvoiceSettled.into());
    }
    check_cash_in_till(state, actor, &manual, &posting)?;
    manual.apply(c.posting, &posting);
    post(state, cx, organization, cx.now_ms, posting);
    if let Some(order) = kind.order() {
        change(state, cx, order, |order, now_ms| {
            if matches!(kind, PostingKind::Sale(_)) {
                order.payment = Payment::Desk(Box::new(manual.payment));
            } else if let PostingKind::Exchange(_, nth) = kind
                && let Some(exchange) = order.exchanges.as_mut().and_then(|all| all.get_mut(usize::from(nth)))
            {
                exchange.paid = manual.payment;
            }
            add_step(order, now_ms, actor, OrderStep::MethodChanged);
        });
    }
    Ok(())
}

/// Validates the tenders of a change of method.
fn new_tenders(state: &State, manual: &ManualPosting, input: &DeskPaymentInput) -> Result<DeskPayment, Rejection> {
    let kind = manual.original.kind;
    let purpose = if matches!(kind, PostingKind::Sale(_) | PostingKind::Exchange(..)) {
        TenderPurpose::Sale
    } else if matches!(kind, PostingKind::InvoicePaid(_)) {
        TenderPurpose::Invoice
    } else if matches!(kind, PostingKind::GiftSold(_)) {
        TenderPurpose::Gift
    } else {
        TenderPurpose::Payout
    };
    // To pay a refund out to a gift voucher instead, staff reverse the payout and make it again.
    if purpose == TenderPurpose::Payout && input.tenders.iter().any(|tender| !tender.method.is_money()) {
        return Err(Violation::MethodNotAllowed.into());
    }
    let due = manual.changeable_amount();
    let paid = manual.accept(state, input, due, purpose)?;
    let order = if let PostingKind::Sale(id) = manual.original.kind { state.order(id) } else { None };
    let mut sold = order.into_iter().flat_map(|order| order.stored_lines()).filter(|line| line.instead_of().is_none());
    if paid.is_on_invoice() && sold.any(|line| !line.kind().booking().is_takings) {
        return Err(Violation::LineNeedsPayment.into());
    }
    let owner = kind.order().and_then(|id| state.order(id));
    let is_nameless = owner.is_some_and(|order| order.buyer.name.trim().is_empty());
    if paid.is_on_invoice() && is_nameless && state.follows(rules_version::REQUIRED_TILLS) {
        return Err(Violation::InvoiceNeedsName.into());
    }
    if paid.amount().abs() != due {
        return Err(Violation::TendersDiffer { sum: paid.amount().abs(), due }.into());
    }
    if manual.changeable().eq(paid.tenders.iter()) { Err(Violation::SameTenders.into()) } else { Ok(paid) }
}

/// Whether staff entered a tender. The others are the opposite side: the invoice that was paid, or the voucher sold.
fn is_entered(kind: PostingKind, tender: &Tender) -> bool {
    !kind.sells_gift(tender) && !matches!((kind, tender.method), (PostingKind::InvoicePaid(_), Method::Invoice))
}

impl State {
    /// A posting with its corrections; `None` unless staff recorded it by hand and it is not a correction itself.
    pub fn manual_posting(&self, id: PostingId) -> Option<ManualPosting> {
        let original = Posting::clone(self.posting(id).filter(|posting| self.is_manual(id, posting))?);
        let tenders = original.tenders.iter().filter(|tender| is_entered(original.kind, tender)).cloned().collect();
        let payment = DeskPayment { tenders, rounding: original.rounding };
        let mut manual = ManualPosting { id, original, payment, corrections: Vec::new(), is_reversed: false };
        let mut last = id;
        while let Some((next, correction)) = self.correction_of(last) {
            manual.apply(next, correction);
            last = next;
        }
        Some(manual)
    }

    fn is_manual(&self, id: PostingId, posting: &Posting) -> bool {
        let is_external = |tender: &Tender| !tender.method.is_manual();
        if posting.correction.is_some() || posting.tenders.is_empty() || posting.tenders.iter().any(is_external) {
            return false;
        }
        if let PostingKind::Sale(order) = posting.kind {
            return self.order(order).is_some_and(|order| order.payment.is_at_desk());
        }
        if let PostingKind::Exchange(order, _) = posting.kind {
            return self
                .order(order)
                .and_then(|order| order.exchange_behind(posting.kind))
                .is_some_and(|one| one.is_at_desk);
        }
        if posting.kind == PostingKind::Float {
            // What goes back to the safe at the closing follows from the count.
            let is_opening = |till: &Till| till.closing.as_ref().is_none_or(|closing| closing.index != id.index);
            let till = posting.till.and_then(|id| self.till(id));
            return self.follows(rules_version::FLOAT_CORRECTIONS) && till.is_some_and(|till| is_opening(till));
        }
        // A payment that reduces a debt was made from a bank credit, and is corrected there.
        matches!(posting.kind, PostingKind::Payout(..) | PostingKind::GiftSold(_) | PostingKind::Movement)
            || (matches!(posting.kind, PostingKind::InvoicePaid(_)) && posting.owed == 0)
    }

    /// The payments and payouts of an order that staff recorded by hand, oldest first.
    pub fn manual_postings_of(&self, order: OrderId) -> impl Iterator<Item = ManualPosting> {
        self.postings_of(order).filter_map(|(id, _)| self.manual_posting(id))
    }

    /// The cash movements of a till, oldest first.
    pub fn manual_movements(&self, till: &Till) -> Vec<ManualPosting> {
        let mut times_ms: Vec<u64> = till.movements.iter().map(|movement| movement.at_ms).collect();
        times_ms.dedup();
        let postings =
            times_ms.into_iter().flat_map(|at_ms| self.postings_in_memory(till.organization, at_ms..at_ms + 1));
        let own =
            postings.filter(|(_, posting)| posting.kind == PostingKind::Movement && posting.till == Some(till.id));
        own.filter_map(|(id, _)| self.manual_posting(id)).collect()
    }
}
