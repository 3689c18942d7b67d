//! Blocking, replacing and voiding gift vouchers. A voucher keeps a history of these steps, and its state follows from
//! the last one.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, ChangeGift, DeskPaymentInput, GiftChange, NewGift, text};
use crate::finance::books::ledger::{Correction, Posting, PostingId, PostingKind, post};
use crate::finance::books::register;
use crate::finance::books::tenders::{Desk, Method, Tender, TenderPurpose};
use crate::finance::gift_vouchers::{self, Gift, shop};
use crate::finance::lost_sales;
use crate::finance::money::Money;
use crate::ids::{GiftId, OrderId};
use crate::operations::archive::ArchiveKey;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// An entry in a gift voucher's history.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GiftStep {
    pub at_ms: u64,
    pub by: Actor,
    pub action: GiftAction,
    pub reason: Box<str>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum GiftAction {
    Blocked,
    Unblocked,
    Voided,
    ReplacedBy(GiftId),
    /// The first step of a voucher that was issued in place of another.
    Replaces(GiftId),
    /// A refund was credited to a voided voucher.
    Reopened,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GiftState {
    Active,
    Blocked,
    Voided,
    Replaced,
}

/// How a gift voucher, or the first one that it replaces, was issued.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GiftOrigin {
    /// Sold at the desk or imported, in this posting.
    Desk(PostingId),
    Online(OrderId),
    Refund(OrderId),
}

impl Gift {
    pub fn steps(&self) -> &[GiftStep] {
        self.history.as_deref().unwrap_or_default()
    }

    pub fn state(&self) -> GiftState {
        match self.steps().last().map(|step| step.action) {
            Some(GiftAction::Blocked) => GiftState::Blocked,
            Some(GiftAction::Voided) => GiftState::Voided,
            Some(GiftAction::ReplacedBy(_)) => GiftState::Replaced,
            Some(GiftAction::Unblocked | GiftAction::Replaces(_) | GiftAction::Reopened) | None => GiftState::Active,
        }
    }

    pub fn replaced_by(&self) -> Option<GiftId> {
        if let GiftAction::ReplacedBy(id) = self.steps().last()?.action { Some(id) } else { None }
    }

    pub fn replaces(&self) -> Option<GiftId> {
        if let GiftAction::Replaces(id) = self.steps().first()?.action { Some(id) } else { None }
    }

    pub(crate) fn check_spendable(&self) -> Result<(), Rejection> {
        if self.state() == GiftState::Blocked { Err(Conflict::GiftBlocked.into()) } else { self.check_not_ended() }
    }

    fn check_not_ended(&self) -> Result<(), Rejection> {
        match self.state() {
            GiftState::Active | GiftState::Blocked => Ok(()),
            GiftState::Voided => Err(Conflict::GiftVoided.into()),
            GiftState::Replaced => Err(Conflict::GiftReplaced.into()),
        }
    }
}

/// Returns the voucher or, after a replacement, the new one.
pub(crate) fn change(state: &mut State, cx: &mut Context, by: Actor, c: &ChangeGift) -> Result<Arc<Gift>, Rejection> {
    let gift = state.gift(c.gift).filter(|gift| gift.organization == c.organization).cloned();
    let gift = gift.ok_or(Rejection::NotFound(Resource::Gift))?;
    if c.change == GiftChange::Unblock {
        text::at_most("reason", &c.reason, limits::NAME_CHARS_MAX)?;
    } else {
        text::name("reason", &c.reason)?;
    }
    gift.check_not_ended()?;
    let action = match &c.change {
        GiftChange::Block => {
            gift.check_spendable()?;
            text::count("changes to a gift voucher", gift.steps().len() + 1, 1, limits::GIFT_STEPS_MAX)?;
            GiftAction::Blocked
        }
        GiftChange::Unblock if gift.state() == GiftState::Blocked => GiftAction::Unblocked,
        GiftChange::Unblock => return Err(Conflict::GiftNotBlocked.into()),
        GiftChange::Replace(new) => {
            replace(state, cx, by, &gift, new)?;
            add_step(state, cx, new.id, by, GiftAction::Replaces(gift.id), &c.reason);
            GiftAction::ReplacedBy(new.id)
        }
        GiftChange::VoidAndPayOut(payment) => {
            pay_out(state, cx, by, &gift, payment)?;
            GiftAction::Voided
        }
        GiftChange::VoidSale => {
            reverse_sale(state, cx, by, &gift, &c.reason)?;
            GiftAction::Voided
        }
    };
    add_step(state, cx, gift.id, by, action, &c.reason);
    state.gift(state.current_gift(gift.id)).cloned().ok_or(Rejection::NotFound(Resource::Gift))
}

pub(crate) fn add_step(state: &mut State, cx: &mut Context, id: GiftId, by: Actor, action: GiftAction, reason: &str) {
    let step = GiftStep { at_ms: cx.now_ms, by, action, reason: reason.into() };
    state.gift_vouchers.gifts.update(&mut cx.journal, id, |gift| gift.history.get_or_insert_default().push(step));
    if matches!(action, GiftAction::Voided | GiftAction::ReplacedBy(_)) {
        lost_sales::changes::settle(state, cx, OrderId(id.0));
    }
}

fn replace(state: &mut State, cx: &mut Context, by: Actor, old: &Gift, new: &NewGift) -> Result<(), Rejection> {
    state.check_unreserved(old)?;
    text::count("replacements", state.gift_lineage(old.id).count(), 1, limits::GIFT_REPLACEMENTS_MAX)?;
    gift_vouchers::check_new(state, old.organization, new)?;
    gift_vouchers::create(
        state,
        cx,
        old.organization,
        new,
        Money { amount: old.balance, currency: old.currency },
        &old.note,
    );
    gift_vouchers::credit::set_customer(state, cx, new.id, *old.customer);
    move_balance(state, cx, by, old, new.id);
    Ok(())
}

fn move_balance(state: &mut State, cx: &mut Context, by: Actor, from: &Gift, to: GiftId) {
    if from.balance != 0 {
        let tenders = [shop::tender(state, from.id, from.balance), shop::tender(state, to, -from.balance)].into();
        let posting = Posting { tenders, ..Posting::new(PostingKind::GiftReplaced(from.id), by, from.currency) };
        post(state, cx, from.organization, cx.now_ms, posting);
    }
}

fn pay_out(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    gift: &Gift,
    payment: &DeskPaymentInput,
) -> Result<(), Rejection> {
    state.check_gift_voidable(gift)?;
    if payment.tenders.iter().any(|tender| !tender.method.is_money()) {
        return Err(Violation::MethodNotAllowed.into());
    }
    let desk = Desk { organization: gift.organization, clerk: by };
    let balance = Money { amount: gift.balance, currency: gift.currency };
    let paid = desk.accept(state, payment, balance, TenderPurpose::Payout)?;
    let posting = Posting::new(PostingKind::GiftVoided(gift.id), by, gift.currency);
    let posting = Posting { till: desk.till(state, gift.currency), ..posting };
    let emptied = shop::tender(state, gift.id, gift.balance);
    post(state, cx, gift.organization, cx.now_ms, paid.into_posting(Some(emptied), posting));
    Ok(())
}

fn reverse_sale(state: &mut State, cx: &mut Context, by: Actor, gift: &Gift, reason: &str) -> Result<(), Rejection> {
    let reversal = state.gift_sale_reversal(gift, by, reason)?;
    let (cash, till) = (reversal.by_method(Method::Cash), reversal.till.and_then(|id| state.till(id)));
    if cash < 0 && till.is_some_and(|till| till.expected_cash() + cash < 0) {
        return Err(Conflict::NotEnoughCash.into());
    }
    post(state, cx, gift.organization, cx.now_ms, reversal);
    Ok(())
}

/// Keeps money from being stranded on a code that no longer works: a replaced voucher passes it on, and a voided one
/// is reopened. The posting itself still names the old code, so that whoever paid with a stolen voucher never learns
/// the new one from their refund.
pub(crate) fn forward_credits(state: &mut State, cx: &mut Context, posting: &Posting) {
    for id in posting.tenders.iter().filter_map(|tender| tender.gift) {
        let Some(gift) = state.gift(id).cloned() else { continue };
        match gift.state() {
            GiftState::Replaced => {
                let current = state.current_gift(id);
                move_balance(state, cx, Actor::Node, &gift, current);
            }
            GiftState::Voided if gift.balance > 0 => add_step(state, cx, id, Actor::Node, GiftAction::Reopened, ""),
            GiftState::Active | GiftState::Blocked | GiftState::Voided => {}
        }
    }
}

/// Marks a voucher as voided if refunding the order that bought it has emptied it.
pub(crate) fn purchase_refunded(state: &mut State, cx: &mut Context, id: GiftId, by: Actor, reason: &str) {
    if state.follows(rules_version::CORRECTIONS) && state.gift(id).is_some_and(|gift| gift.balance == 0) {
        add_step(state, cx, id, by, GiftAction::Voided, reason);
    }
}

impl State {
    /// The voucher that holds this one's balance now: its latest replacement, or else itself.
    pub fn current_gift(&self, id: GiftId) -> GiftId {
        std::iter::successors(Some(id), |id| self.gift(*id)?.replaced_by()).last().unwrap_or(id)
    }

    /// A voucher and all that it replaces, newest first.
    pub(super) fn gift_lineage(&self, id: GiftId) -> impl Iterator<Item = &Arc<Gift>> {
        std::iter::successors(self.gift(id), |gift| self.gift(gift.replaces()?))
    }

    pub fn gift_origin(&self, id: GiftId) -> Option<GiftOrigin> {
        let first = self.gift_entries(self.gift_lineage(id).last()?.id).next()?;
        Some(match first.kind.order() {
            None => GiftOrigin::Desk(first.id),
            Some(order) if matches!(first.kind, PostingKind::GiftOrdered(_) | PostingKind::Sale(_)) => {
                GiftOrigin::Online(order)
            }
            Some(order) => GiftOrigin::Refund(order),
        })
    }

    /// An unpaid order charges the voucher that it names, so that voucher has to keep its balance until then.
    fn check_unreserved(&self, gift: &Gift) -> Result<(), Rejection> {
        if self.reserved_gift_amount(gift.id) > 0 { Err(Conflict::GiftReserved.into()) } else { Ok(()) }
    }

    /// Checks that a voucher can be voided at the desk: all of its first value is still there.
    pub fn check_gift_voidable(&self, gift: &Gift) -> Result<(), Rejection> {
        gift.check_not_ended()?;
        self.check_unreserved(gift)?;
        if self.withheld_credit(gift.id) > 0 {
            return Err(Conflict::GiftWithheld.into());
        }
        if self.gift_lineage(gift.id).last().is_none_or(|first| gift.balance < first.amount) {
            return Err(Conflict::GiftInUse.into());
        }
        // Paying it out by hand would leave a payment that can still be refunded or disputed.
        if let Some(GiftOrigin::Online(order)) = self.gift_origin(gift.id) {
            self.require_in_memory([ArchiveKey::Order(order)])?;
            if self.order(order).is_some_and(|order| order.refunds.iter().all(|one| order.refunded_gift(one).is_none()))
            {
                return Err(Conflict::GiftBoughtOnline.into());
            }
        }
        Ok(())
    }

    /// The posting that would take back a voucher's sale at the desk, as it was paid after any changes of method. It
    /// counts in the sale's till while that is open, and otherwise in the till of `by`.
    pub fn gift_sale_reversal(&self, gift: &Gift, by: Actor, reason: &str) -> Result<Posting, Rejection> {
        self.check_gift_voidable(gift)?;
        let Some(GiftOrigin::Desk(id)) = self.gift_origin(gift.id) else {
            return Err(Conflict::GiftSaleNotReversible.into());
        };
        let postings: Vec<_> = self.with_corrections(id).collect();
        let (Some((_, sale)), Some((last, _))) = (postings.first(), postings.last()) else {
            return Err(Conflict::GiftSaleNotReversible.into());
        };
        let net = Tender::net(postings.iter().flat_map(|(_, posting)| &posting.tenders));
        let (paid, loaded): (Vec<_>, Vec<_>) = net.into_iter().partition(|tender| tender.method.is_money());
        if loaded.iter().map(|tender| -tender.amount).sum::<i64>() != gift.balance {
            return Err(Conflict::GiftSaleNotReversible.into());
        }
        if paid.iter().any(|tender| tender.method.needs_own_register()) {
            register::require_own_register(self, gift.organization)?;
        }
        let returned = paid.iter().map(Tender::negated);
        let is_imported = matches!(sale.kind, PostingKind::GiftImported(_));
        let open_till = sale.till.filter(|id| self.till(*id).is_some_and(|till| till.closing.is_none()));
        let desk = Desk { organization: gift.organization, clerk: by };
        Ok(Posting {
            till: open_till.or_else(|| desk.till(self, gift.currency)).filter(|_| !is_imported),
            tenders: returned.chain([shop::tender(self, gift.id, gift.balance)]).collect(),
            rounding: -postings.iter().map(|(_, posting)| posting.rounding).sum::<i64>(),
            correction: Added(Some(Box::new(Correction { of: *last, reason: reason.into() }))),
            ..Posting::new(sale.kind, by, gift.currency)
        })
    }

    /// A posting, followed by the postings that correct it, oldest first.
    pub fn with_corrections(&self, id: PostingId) -> impl Iterator<Item = (PostingId, &Posting)> {
        std::iter::successors(self.posting(id).map(|posting| (id, posting)), |(id, _)| self.correction_of(*id))
    }
}
