//! Refunds to gift vouchers. A voucher gets back what it paid. Anything more is *credit*: money of the order's
//! customer, on a voucher that names them.

use std::collections::{BTreeMap, BTreeSet};

use super::gift_changes::{GiftOrigin, GiftState};
use super::{Gift, shop};
use crate::command::{Actor, NewGift};
use crate::finance::bank_transfers::transfers::{self, TransferMessage};
use crate::finance::books::items::ItemKind;
use crate::finance::books::ledger::{Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::gift_vouchers;
use crate::finance::money::Money;
use crate::ids::{CustomerId, GiftId, OrderId, OrganizationId, RefundId};
use crate::rules_version;
use crate::selling::orders::{Order, OrderStep, add_step, change};
use crate::state::{Context, State};
use crate::store::table::Stored;

/// The credit that one refund has put on one gift voucher, in minor units.
pub(crate) struct RefundCredit {
    pub(crate) refund: RefundId,
    pub(crate) gift: GiftId,
    /// Whether or not it has been spent.
    pub(crate) standing: i64,
    /// For a chargeback.
    pub(crate) taken_back: i64,
}

/// What has passed between an order and gift vouchers.
#[derive(Default)]
pub(crate) struct GiftFlows {
    /// What each voucher has paid and not got back, in the order of their first payments.
    refundable: Vec<(GiftId, i64)>,
    /// Oldest first.
    pub(crate) credit: Vec<RefundCredit>,
}

impl GiftFlows {
    /// Follows the postings in the order in which they were made, because credit can pay for the order that made it.
    pub(crate) fn of(state: &State, order: &Order) -> Self {
        let mut flows = Self::default();
        let has_gifts = |posting: &Posting| posting.tenders.iter().any(|tender| tender.gift.is_some());
        let all = state.postings_of(order.id).filter(|_| !order.is_only_gift());
        let mut postings: Vec<_> = all.filter(|(id, one)| has_gifts(one) && !is_reversed(state, *id)).collect();
        postings.sort_by_key(|(id, _)| (id.index, id.nth));
        for (_, posting) in postings {
            for (gift, amount) in posting.payments().filter_map(|tender| Some((tender.gift?, tender.amount))) {
                flows.add(posting.kind.refund(), gift, amount);
            }
        }
        flows
    }

    fn add(&mut self, refund: Option<RefundId>, gift: GiftId, amount: i64) {
        let refundable = self.refundable.iter_mut().find(|(id, _)| *id == gift).map(|(_, amount)| amount);
        let Some(refund) = refund else {
            return match refundable {
                Some(refundable) => *refundable += amount,
                None => self.refundable.push((gift, amount)),
            };
        };
        let is_own = |credit: &RefundCredit| (credit.refund, credit.gift) == (refund, gift);
        if !self.credit.iter().any(is_own) {
            self.credit.push(RefundCredit { refund, gift, standing: 0, taken_back: 0 });
        }
        let Some(credit) = self.credit.iter_mut().find(|credit| is_own(credit)) else { return };
        let taken_back = amount.max(-credit.taken_back);
        credit.taken_back += taken_back;
        credit.standing -= amount;
        if let Some(refundable) = refundable {
            let repaid = (taken_back - amount).min(*refundable);
            *refundable -= repaid;
            credit.standing -= repaid;
        }
    }

    pub(crate) fn refundable(&self, gift: GiftId) -> i64 {
        self.refundable.iter().find(|(id, _)| *id == gift).map_or(0, |(_, amount)| *amount)
    }
}

/// Whether a posting is a reversal, or has been reversed.
fn is_reversed(state: &State, id: PostingId) -> bool {
    state.with_corrections(id).any(|(_, posting)| posting.is_reversal())
}

/// The gift vouchers that paid for an order or its exchanges, each with the amount that it has not got back.
pub(crate) fn refundable_to_gifts(state: &State, order: &Order) -> Vec<(GiftId, i64)> {
    if state.follows(rules_version::BALANCES) {
        return GiftFlows::of(state, order).refundable;
    }
    // Rules 10 left out sales at the desk, and counted credit as repayment of what it paid later.
    let tenders = order.gifts().iter().chain(order.exchanges().iter().flat_map(|exchange| &exchange.paid.tenders));
    let refundable = |paid: Tender| {
        let id = paid.gift?;
        let earlier = order.refunds.iter().flat_map(|refund| state.credit_tenders(order.id, refund.id));
        let refunded: i64 = earlier.filter(|tender| tender.gift == Some(id)).map(|tender| -tender.amount).sum();
        Some((id, if order.was_paid() { (paid.amount - refunded).max(0) } else { 0 }))
    };
    Tender::net(tenders).into_iter().filter_map(refundable).collect()
}

/// Whether a voucher is the credit of an order's customer. A merge can be a mistake, so it leaves that in doubt.
fn is_surely_own(state: &State, order: &Order, gift: &Gift) -> bool {
    *gift.customer == *order.customer && order.customer.is_some_and(|own| state.merged_into(own).next().is_none())
}

/// The end of a code, by which its owner can recognise it.
pub fn code_ending(code: &str) -> String {
    let shown = (code.chars().count() / 3).min(4);
    std::iter::once('…').chain(code.chars().skip(code.chars().count() - shown)).collect()
}

/// Whether a voucher that paid for an order may also take its credit. Rules 10 allowed anybody's.
fn may_take_credit(state: &State, order: &Order, id: GiftId) -> bool {
    let active = state.gift(id).filter(|gift| gift.state() == GiftState::Active);
    active.is_some_and(|gift| !state.follows(rules_version::NAMED_CREDIT) || is_surely_own(state, order, gift))
}

/// The parts of a refund that go to gift vouchers. Vouchers that paid for the order are refunded first, so a voucher
/// never turns into money. With `new_gift`, the rest becomes credit: on the customer's own voucher if that paid for the
/// order, or else on `new_gift`. `more_credit` always goes there, so that it is not mistaken for a repayment.
pub(crate) fn refund_tenders(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    amount: i64,
    more_credit: i64,
    new_gift: Option<&NewGift>,
) -> Vec<Tender> {
    let mut left = amount;
    let mut parts: Vec<(GiftId, i64)> = Vec::new();
    for (id, refundable) in refundable_to_gifts(state, order) {
        let part = refundable.min(left);
        parts.push((id, part));
        left -= part;
    }
    let credit = left + more_credit;
    if let Some(new) = new_gift.filter(|_| credit > 0) {
        // A refund that a restore had lost names the voucher that it went to.
        let is_own = |id: GiftId| id == new.id || (more_credit == 0 && may_take_credit(state, order, id));
        if let Some((_, part)) = parts.iter_mut().find(|(id, _)| is_own(*id)) {
            *part += credit;
        } else {
            gift_vouchers::create(state, cx, order.organization, new, Money { amount: credit, ..order.total }, "");
            set_customer(state, cx, new.id, *order.customer);
            parts.push((new.id, credit));
        }
    }
    parts.into_iter().filter(|(_, part)| *part > 0).map(|(id, part)| shop::tender(state, id, -part)).collect()
}

/// Gives a voucher back what it paid for an order. The order owes that on invoice instead.
pub(crate) fn restore(state: &mut State, cx: &mut Context, by: Actor, order: &Order, gift: GiftId, amount: i64) {
    let tenders = [shop::tender(state, gift, -amount)].into_iter().chain(Tender::only(Method::Invoice, amount));
    let posting = Posting::new(PostingKind::CreditRestored(order.id), by, order.total.currency);
    post(state, cx, order.organization, cx.now_ms, Posting { tenders: tenders.collect(), ..posting });
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, by, OrderStep::CreditRestored));
    if state.follows(rules_version::RESTORED_CREDIT_NOTICE) {
        transfers::notify(state, cx, order.id, TransferMessage::CreditRestored);
    }
}

pub(crate) fn set_customer(state: &mut State, cx: &mut Context, id: GiftId, customer: Option<CustomerId>) {
    if state.follows(rules_version::NAMED_CREDIT) && state.gift(id).is_some_and(|gift| *gift.customer != customer) {
        state.gift_vouchers.gifts.update(&mut cx.journal, id, |gift| *gift.customer = customer);
    }
}

/// Moves the credit that an order has issued along with the order, which had no customer or the wrong one.
pub(crate) fn follow_order(state: &mut State, cx: &mut Context, id: OrderId, before: Option<CustomerId>) {
    let Some(order) = state.order_in_memory(id).filter(|order| order.customer.is_some()).cloned() else { return };
    let issued = state.issued_credit(&order).into_iter().flat_map(|id| state.with_replacements(id));
    for gift in issued.filter(|gift| *gift.customer == before).map(|gift| gift.id).collect::<Vec<_>>() {
        set_customer(state, cx, gift, *order.customer);
    }
}

/// The credit of a record that is removed stays valid for whoever has its code.
pub(crate) fn forget_customer(state: &mut State, cx: &mut Context, id: CustomerId) {
    for gift in state.credit_of_record(id) {
        set_customer(state, cx, gift, None);
    }
}

/// Names the customers of the credit that older rules have issued.
pub(crate) fn name_customers(state: &mut State, cx: &mut Context) {
    let named = Gift::scan(state).filter_map(|(id, _)| {
        let GiftOrigin::Refund(order) = state.gift_origin(id)? else { return None };
        Some((id, (*state.order_in_memory(order)?.customer)?))
    });
    for (id, customer) in named.collect::<Vec<_>>() {
        set_customer(state, cx, id, Some(customer));
    }
}

/// The orders in memory that have refunded to a voucher, or to one that it replaces or is replaced by. An order whose
/// credit a chargeback may take back is not archived.
pub(crate) fn crediting_orders(state: &State, id: GiftId) -> BTreeSet<OrderId> {
    let lineage = state.gift_lineage(state.current_gift(id));
    let postings = lineage.flat_map(|gift| state.postings_in_memory_of_gift(gift.id));
    postings.filter_map(|(_, posting)| posting.kind.refund().and(posting.kind.order())).collect()
}

impl State {
    /// The gift vouchers that were issued for an order's refunds.
    pub fn issued_credit(&self, order: &Order) -> BTreeSet<GiftId> {
        if order.refunds.is_empty() {
            return BTreeSet::new();
        }
        let used =
            self.postings_of(order.id).flat_map(|(_, posting)| &posting.tenders).filter_map(|tender| tender.gift);
        used.filter(|gift| matches!(self.gift_origin(*gift), Some(GiftOrigin::Refund(of)) if of == order.id)).collect()
    }

    fn with_replacements(&self, id: GiftId) -> impl Iterator<Item = &Gift> {
        std::iter::successors(self.gift(id), |gift| self.gift(gift.replaced_by()?)).map(|gift| &**gift)
    }

    /// The gift vouchers that name a record, including empty and replaced ones.
    pub fn credit_of_record(&self, id: CustomerId) -> BTreeSet<GiftId> {
        if !self.follows(rules_version::NAMED_CREDIT) {
            let issued = self.orders_of_record(id).flat_map(|order| self.issued_credit(order));
            return issued.flat_map(|gift| self.with_replacements(gift)).map(|gift| gift.id).collect();
        }
        let named = self.gift_vouchers.gifts.index().by_customer.range((id, GiftId(0))..=(id, GiftId(u128::MAX)));
        named.map(|((_, gift), ())| *gift).collect()
    }

    /// The credit of the records that brought an e-mail address, so that a mistaken merge cannot give anybody's money
    /// away. An institution has none, because its addresses belong to different people.
    pub fn credit_of_address(&self, organization: OrganizationId, email: &str) -> BTreeSet<GiftId> {
        let customers = self.customers_by_email(organization, email);
        let records = customers.filter_map(|customer| self.record_of_address(customer.id, email));
        records.filter(|record| !record.details.is_institution).flat_map(|one| self.credit_of_record(one.id)).collect()
    }

    /// Includes that of merged records.
    pub fn credit_of_customer(&self, id: CustomerId) -> BTreeSet<GiftId> {
        self.records_of_customer(id).into_iter().flat_map(|record| self.credit_of_record(record.id)).collect()
    }

    /// The credit from an order that its bank may still return too, or the voucher that it bought, by the voucher that
    /// has it now. Some of it may have been spent.
    pub fn credit_at_risk(&self, order: &Order) -> BTreeMap<GiftId, i64> {
        let mut at_risk = BTreeMap::new();
        if self.follows(rules_version::BALANCES) && self.disputes_of_order(order).next().is_some() {
            let mut left = self.balance(order).at_risk();
            let value = if order.is_only_gift() { left } else { order.kept_for(ItemKind::GiftVoucher).min(left) };
            at_risk.extend(order.gift_purchase().map(|purchase| (self.current_gift(purchase.gift.id), value)));
            for credit in GiftFlows::of(self, order).credit.into_iter().rev() {
                let amount = credit.standing.min(left).max(0);
                *at_risk.entry(self.current_gift(credit.gift)).or_default() += amount;
                left -= amount;
            }
        }
        at_risk
    }

    /// Whether a voucher that has paid for an order may be somebody else's credit, whose code the buyer never had:
    /// staff can spend a customer's credit without it, and two customers may have been merged by mistake.
    pub fn hides_code_from_buyer(&self, order: &Order, id: GiftId) -> bool {
        let online = order.exchanges().iter().filter(|exchange| !exchange.is_at_desk);
        let mut typed = order.gifts().iter().chain(online.flat_map(|exchange| &exchange.paid.tenders));
        self.gift(id).is_some_and(|gift| gift.customer.is_some() && !is_surely_own(self, order, gift))
            && !typed.any(|tender| tender.gift == Some(id))
            && !self.issued_credit(order).contains(&id)
    }

    /// The part of a voucher's balance that cannot be spent because of a dispute, in minor units.
    pub fn withheld_credit(&self, id: GiftId) -> i64 {
        let Some(gift) = self.gift(id).filter(|gift| self.has_disputes(gift.organization)) else { return 0 };
        let bought = if let Some(GiftOrigin::Online(order)) = self.gift_origin(id) { Some(order) } else { None };
        let mut orders = crediting_orders(self, id);
        orders.extend(bought.filter(|order| !self.disputes_of(gift.organization, *order).is_empty()));
        let orders = orders.into_iter().filter_map(|order| self.order_in_memory(order));
        let at_risk: i64 = orders.filter_map(|order| self.credit_at_risk(order).remove(&id)).sum();
        at_risk.min(self.unreserved_gift_balance(id)).max(0)
    }
}
