//! Gift vouchers from home: buying one, paying with some, and having a refund put onto one.
//! Deliberately not here: the vouchers themselves (`gifts`), and how the money for an order arrives (`payments`, `bank`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::books::ledger::Matter;
use crate::books::tenders::{Method, Tender};
use crate::books::{gifts, must_exist};
use crate::command::{Actor, NewGift, OrderGift, SetGiftShop};
use crate::ids::{GiftId, OrderId, OrganizationId, RefundId};
use crate::money::{Currency, Money};
use crate::orders::draft::Draft;
use crate::orders::{Order, OrderPart, Payment, placing};
use crate::payments::remote::{Ordered, Remote};
use crate::refunds::Refund;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{limits, text};

/// Which gift vouchers an organization sells online. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GiftShop {
    pub is_offered: bool,
    pub currency: Currency,
    /// Suggestions.
    pub amounts: Vec<i64>,
    pub min: i64,
    pub max: i64,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetGiftShop) -> Result<(), Rejection> {
    must_exist(state, c.organization)?;
    let GiftShop { amounts, min, max, is_offered: _, currency: _ } = &c.shop;
    text::between("min", *min, 1, limits::AMOUNT_MAX)?;
    text::between("max", *max, *min, limits::AMOUNT_MAX)?;
    text::count("amounts", amounts.len(), 0, limits::GIFT_AMOUNTS_MAX)?;
    for amount in amounts {
        text::between("amounts", *amount, *min, *max)?;
    }
    state.books.shops.insert(&mut cx.journal, c.organization, Arc::new(c.shop.clone()));
    Ok(())
}

/// Places an order for a gift voucher.
pub(crate) fn order(state: &mut State, cx: &mut Context, actor: Actor, c: &OrderGift) -> Result<Arc<Order>, Rejection> {
    let shop = state.gift_shop(c.organization).filter(|shop| shop.is_offered).ok_or(Conflict::GiftsNotOffered)?;
    text::between("amount", c.amount, shop.min, shop.max)?;
    text::at_most("message", &c.ordered.message, limits::REASON_CHARS_MAX)?;
    placing::check_buyer(&c.buyer)?;
    placing::check_remote(&c.buyer, &c.pay)?;
    gifts::check_new(state, c.organization, &c.ordered.gift)?;
    if state.order(c.id).is_some() {
        return Err(Conflict::OrderIdTaken.into());
    }
    let total = Money { amount: c.amount, currency: shop.currency };
    let draft = Draft { id: c.id, organization: c.organization, buyer: &c.buyer, total, parts: Box::default() };
    let rest = draft.rest(state, cx, &c.pay, total.amount)?;
    let remote = Remote { gifts: Box::default(), rest, buys: Some(c.ordered.clone()) };
    let account = if let Actor::User(id) = actor { Some(id) } else { None };
    let order = Order { account, ..draft.order(cx, actor, Payment::Remote(Box::new(remote))) };
    Ok(placing::keep(state, cx, order))
}

/// An order for a gift voucher has been paid: the voucher is there, and its posting will load it.
pub(crate) fn deliver(state: &mut State, cx: &mut Context, order: &Order) {
    if let Some(Ordered { gift, .. }) = order.buys() {
        gifts::create(state, cx, order.organization, gift, order.total, "");
    }
}

/// The tender that takes an amount from a voucher; a negative amount is put onto it.
pub(crate) fn tender(state: &State, id: GiftId, amount: i64) -> Tender {
    let reference = state.gift(id).map(|gift| gift.code.clone()).unwrap_or_default();
    Tender { method: Method::Gift, amount, reference, gift: Some(id) }
}

/// Whether the vouchers of an order that gave them back can still pay their parts.
pub(crate) fn can_pay_again(state: &State, order: &Order) -> bool {
    order.gifts().iter().all(|tender| tender.gift.is_some_and(|id| state.available(id) >= tender.amount))
}

/// Checks that the buyer of an order may have a refund as a gift voucher.
pub(crate) fn check_wish(state: &State, order: &Order, new: &NewGift) -> Result<(), Rejection> {
    // What was never paid cannot become a voucher.
    let is_unpaid = state.unpaid(order.organization, order.id) > 0;
    if is_unpaid || order.buys().is_some() || order.parts.iter().any(|part| state.is_example(part.showtime)) {
        return Err(Violation::MethodNotAllowed.into());
    }
    gifts::check_new(state, order.organization, new)
}

/// What of a refund goes to gift vouchers. Those that paid get their part back first, so a voucher never turns into
/// money. If the buyer wishes, the rest goes to a voucher as well: the first that paid, or a new one.
pub(crate) fn credits(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    amount: i64,
    wish: Option<&NewGift>,
) -> Vec<Tender> {
    let mut left = amount;
    let mut parts: Vec<(GiftId, i64)> = Vec::new();
    for (id, paid) in order.gifts().iter().filter_map(|tender| Some((tender.gift?, tender.amount))) {
        let earlier = order.refunds.iter().flat_map(|refund| state.credited(order.id, refund.id));
        let back: i64 = earlier.filter(|tender| tender.gift == Some(id)).map(|tender| -tender.amount).sum();
        let part = if order.was_paid() { (paid - back).clamp(0, left) } else { 0 };
        parts.push((id, part));
        left -= part;
    }
    match (wish.filter(|_| left > 0), parts.first_mut()) {
        (Some(_), Some((_, first))) => *first += left,
        (Some(new), None) => {
            gifts::create(state, cx, order.organization, new, Money { amount: left, ..order.total }, "");
            parts.push((new.id, left));
        }
        (None, _) => {}
    }
    parts.into_iter().filter(|(_, part)| *part > 0).map(|(id, part)| tender(state, id, -part)).collect()
}

/// Reading.
impl State {
    /// Which gift vouchers an organization sells online; none before it has said.
    pub fn gift_shop(&self, organization: OrganizationId) -> Option<&Arc<GiftShop>> {
        self.books.shops.get(&organization)
    }

    /// What can be spent of a gift voucher: its balance, less what unpaid orders are waiting to use. In minor units.
    pub fn available(&self, gift: GiftId) -> i64 {
        self.gift(gift).map_or(0, |of| of.balance - self.reserved(gift))
    }

    /// What each of these vouchers would pay of a total, in turn. Those that are not needed are left out.
    pub fn gifts_for(
        &self,
        organization: OrganizationId,
        codes: &[Box<str>],
        (total, parts): (Money, &[OrderPart]),
    ) -> Result<Box<[Tender]>, Rejection> {
        text::count("gift_vouchers", codes.len(), 0, limits::GIFTS_PER_ORDER_MAX)?;
        if !codes.is_empty() && parts.iter().any(|part| self.is_example(part.showtime)) {
            return Err(Violation::MethodNotAllowed.into());
        }
        let (mut tenders, mut left) = (Vec::<Tender>::new(), total.amount);
        for code in codes {
            let gift = self.gift_by_code(organization, code).filter(|gift| gift.currency == total.currency);
            let id = gift.ok_or(Rejection::NotFound(Thing::Gift))?.id;
            if tenders.iter().any(|tender| tender.gift == Some(id)) {
                return Err(Violation::DuplicateTender.into());
            }
            if self.available(id) <= 0 {
                return Err(Conflict::GiftBalanceTooLow.into());
            }
            let part = self.available(id).min(left);
            tenders.extend((part > 0).then(|| tender(self, id, part)));
            left -= part;
        }
        Ok(tenders.into())
    }

    /// What of a refund went to gift vouchers when it was made; the amounts are negative.
    pub fn credited(&self, order: OrderId, refund: RefundId) -> impl Iterator<Item = &Tender> {
        let postings = self.postings_of(order).filter(move |(_, of)| of.matter == Matter::Credited(order, refund));
        postings.flat_map(|(_, posting)| &posting.tenders)
    }

    /// What of a refund goes back as money, in minor units.
    pub fn in_money(&self, order: OrderId, refund: &Refund) -> i64 {
        refund.amount + self.credited(order, refund.id).map(|tender| tender.amount).sum::<i64>()
    }
}
