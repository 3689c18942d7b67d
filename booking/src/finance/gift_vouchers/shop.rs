//! Gift vouchers online: buying one, and paying with them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, NewGift, OrderGift, SetGiftShop, text};
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::require_organization;
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::gift_vouchers;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::money::{Currency, Money};
use crate::finance::payments::remote::{GiftPurchase, RemotePayment};
use crate::finance::refunds::Refund;
use crate::ids::{GiftId, OrderId, OrganizationId, RefundId};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, OrderPart, Payment, placing};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// An organization's settings for selling gift vouchers online. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GiftShop {
    pub is_offered: bool,
    pub currency: Currency,
    /// The amounts that the shop suggests.
    pub amounts: Vec<i64>,
    pub min: i64,
    pub max: i64,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetGiftShop) -> Result<(), Rejection> {
    require_organization(state, c.organization)?;
    let GiftShop { amounts, min, max, is_offered: _, currency: _ } = &c.shop;
    text::between("min", *min, 1, limits::AMOUNT_MAX)?;
    text::between("max", *max, *min, limits::AMOUNT_MAX)?;
    text::count("amounts", amounts.len(), 0, limits::GIFT_AMOUNTS_MAX)?;
    for amount in amounts {
        text::between("amounts", *amount, *min, *max)?;
    }
    state.gift_vouchers.shops.insert(&mut cx.journal, c.organization, Arc::new(c.shop.clone()));
    Ok(())
}

/// The line for a gift voucher of `amount` minor units. Staff are not bound by the shop's settings.
pub(crate) fn line(
    state: &State,
    organization: OrganizationId,
    (purchase, amount): (&GiftPurchase, i64),
    currency: Currency,
    is_staff: bool,
) -> Result<OrderLine, Rejection> {
    let shop = state.gift_shop(organization).filter(|shop| shop.is_offered && shop.currency == currency);
    let range = if is_staff { Some((1, limits::AMOUNT_MAX)) } else { shop.map(|shop| (shop.min, shop.max)) };
    let (min, max) = range.ok_or(Conflict::GiftsNotOffered)?;
    text::between("amount", amount, min, max)?;
    text::at_most("message", &purchase.message, limits::REASON_CHARS_MAX)?;
    gift_vouchers::check_new(state, organization, &purchase.gift)?;
    Ok(OrderLine::gift_voucher(purchase.clone(), amount))
}

pub(crate) fn order(state: &mut State, cx: &mut Context, actor: Actor, c: &OrderGift) -> Result<Arc<Order>, Rejection> {
    let shop = state.gift_shop(c.organization).filter(|shop| shop.is_offered).ok_or(Conflict::GiftsNotOffered)?;
    text::between("amount", c.amount, shop.min, shop.max)?;
    text::at_most("message", &c.ordered.message, limits::REASON_CHARS_MAX)?;
    placing::check_buyer(&c.buyer)?;
    placing::check_remote(&c.buyer, &c.pay)?;
    gift_vouchers::check_new(state, c.organization, &c.ordered.gift)?;
    state.require_in_memory([ArchiveKey::Order(c.id)])?;
    if state.order(c.id).is_some() {
        return Err(Conflict::OrderIdTaken.into());
    }
    let total = Money { amount: c.amount, currency: shop.currency };
    let draft = OrderDraft { id: c.id, organization: c.organization, buyer: &c.buyer, total, parts: Box::default() };
    let rest = draft.remainder_payment(state, cx, &c.pay, total.amount)?;
    let is_line = state.follows(rules_version::ORDER_LINES);
    let lines = Added(is_line.then(|| [OrderLine::gift_voucher(c.ordered.clone(), c.amount)].into()));
    let gift_purchase = (!is_line).then(|| c.ordered.clone());
    let remote = RemotePayment { gifts: Box::default(), remainder: rest, gift_purchase };
    let account = if let Actor::User(id) = actor { Some(id) } else { None };
    let order = Order { account, lines, ..draft.into_order(cx, actor, Payment::Remote(Box::new(remote))) };
    Ok(placing::store_new(state, cx, order))
}

/// Creates the gift voucher that a paid order bought. Its balance is 0 until the order is posted to the ledger.
pub(crate) fn deliver(state: &mut State, cx: &mut Context, order: &Order) {
    if let Some((GiftPurchase { gift, .. }, (_, amount))) = order.gift_purchase().zip(order.gift_line()) {
        gift_vouchers::create(state, cx, order.organization, gift, Money { amount, ..order.total }, "");
    }
}

/// The tender that deducts `amount` from a gift voucher. A negative amount increases the balance.
pub(crate) fn tender(state: &State, id: GiftId, amount: i64) -> Tender {
    let reference = state.gift(id).map_or_default(|gift| gift.code.clone());
    Tender { method: Method::Gift, amount, reference, gift: Some(id) }
}

/// Whether the gift vouchers of an order that ended unpaid still have enough balance to pay their shares.
pub(crate) fn can_pay_again(state: &State, order: &Order) -> bool {
    order.gifts().iter().all(|tender| tender.gift.is_some_and(|id| state.available_gift_balance(id) >= tender.amount))
}

/// Checks that an order may be refunded to a gift voucher.
pub(crate) fn check_refund_to_gift(state: &State, order: &Order, new: &NewGift) -> Result<(), Rejection> {
    // An unpaid invoice must not be turned into a voucher.
    let is_unpaid = state.unpaid(order.organization, order.id) > 0;
    if is_unpaid || order.is_only_gift() || order.parts.iter().any(|part| state.is_example(part.showtime)) {
        return Err(Violation::MethodNotAllowed.into());
    }
    gift_vouchers::check_new(state, order.organization, new)
}

impl State {
    /// An organization's gift shop settings; `None` until it has entered them.
    pub fn gift_shop(&self, organization: OrganizationId) -> Option<&Arc<GiftShop>> {
        self.gift_vouchers.shops.get(&organization)
    }

    /// The spendable amount of a gift voucher, in minor units: its balance less what unpaid orders have reserved and
    /// what is withheld. It is 0 unless the voucher is active.
    pub fn available_gift_balance(&self, gift: GiftId) -> i64 {
        let active = self.gift(gift).filter(|voucher| voucher.state() == GiftState::Active);
        active.map_or(0, |voucher| self.unreserved_gift_balance(voucher.id) - self.withheld_credit(gift))
    }

    /// Looks through replacements.
    pub(crate) fn unreserved_gift_balance(&self, gift: GiftId) -> i64 {
        let current = self.current_gift(gift);
        let unreserved = self.gift(current).map_or(0, |voucher| voucher.balance - self.reserved_gift_amount(current));
        unreserved - self.lost_gift_amount(current).min(unreserved.max(0))
    }

    /// Checks that a voucher can pay an amount, in minor units.
    pub(crate) fn check_gift_covers(&self, gift: GiftId, amount: i64) -> Result<(), Rejection> {
        if self.available_gift_balance(gift) >= amount {
            return Ok(());
        }
        Err(if self.withheld_credit(gift) > 0 { Conflict::GiftWithheld } else { Conflict::GiftBalanceTooLow }.into())
    }

    /// The share of a total that each voucher would pay, in the given order. Vouchers that are not needed are omitted.
    pub fn gift_tenders(
        &self,
        organization: OrganizationId,
        codes: &[Box<str>],
        total: Money,
        parts: &[OrderPart],
    ) -> Result<Box<[Tender]>, Rejection> {
        text::count("gift_vouchers", codes.len(), 0, limits::GIFTS_PER_ORDER_MAX)?;
        if !codes.is_empty() && parts.iter().any(|part| self.is_example(part.showtime)) {
            return Err(Violation::MethodNotAllowed.into());
        }
        let (mut tenders, mut left) = (Vec::<Tender>::new(), total.amount);
        for code in codes {
            let gift = self.gift_by_code(organization, code).filter(|gift| gift.currency == total.currency);
            let gift = gift.ok_or(Rejection::NotFound(Resource::Gift))?;
            gift.check_spendable()?;
            let id = gift.id;
            if tenders.iter().any(|tender| tender.gift == Some(id)) {
                return Err(Violation::DuplicateTender.into());
            }
            self.check_gift_covers(id, 1)?;
            let part = self.available_gift_balance(id).min(left);
            tenders.extend((part > 0).then(|| tender(self, id, part)));
            left -= part;
        }
        Ok(tenders.into())
    }

    /// What a refund has credited to each gift voucher without a payout, less what a chargeback has taken back, as of a
    /// time. The amounts are negative.
    pub fn refund_gift_credits(&self, order: OrderId, refund: RefundId, until_ms: u64) -> Vec<Tender> {
        let postings = self.postings_of(order).filter(|(id, _)| id.at_ms <= until_ms).map(|(_, posting)| posting);
        let own = postings.filter(|posting| posting.kind == PostingKind::Credited(order, refund));
        let mut sums = Tender::net(own.flat_map(|posting| &posting.tenders));
        sums.retain(|sum| sum.amount < 0);
        sums
    }

    pub(crate) fn credit_tenders(&self, order: OrderId, refund: RefundId) -> impl Iterator<Item = &Tender> {
        let postings = self
            .postings_of(order)
            .filter(move |(_, candidate)| candidate.kind == PostingKind::Credited(order, refund));
        postings.flat_map(|(_, posting)| &posting.tenders)
    }

    /// The part of a refund that is paid back as money, in minor units.
    pub fn refund_money_amount(&self, order: OrderId, refund: &Refund) -> i64 {
        let credited: i64 = self.credit_tenders(order, refund.id).map(|tender| -tender.amount).sum();
        refund.amount - credited - self.refund_set_off(order, refund.id) - self.refund_charged_back(order, refund.id)
    }
}
