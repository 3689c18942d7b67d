//! Reads lost sales from a later state of the old cluster, or from what the provider has stored with a payment.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{LostChange, LostOrder, LostRefund, LostSale, RefundPaid};
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::{Actor, AddLostSale, NewGift};
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::{DeskPayment, Method, Tender};
use crate::finance::gift_vouchers::Gift;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::money::Money;
use crate::finance::payments::remote::{GiftPurchase, Remainder, RemotePayment};
use crate::finance::payments::{OnlinePayment, PaymentReference};
use crate::finance::refunds::{Refund, RefundState};
use crate::ids::{GiftId, OrderId, OrganizationId, PaymentId};
use crate::selling::exchanges::{Exchange, ExchangeOrder};
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::{Buyer, Order, OrderPart, OrderState, OrderStep, Payment, TicketState, placing};
use crate::state::State;
use crate::store::table::Stored;
use crate::{Added, limits};

/// Everything besides its payment that is needed to book an order again. The provider stores these bytes, so they
/// contain no code that could be spent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderContents {
    pub parts: Box<[OrderPart]>,
    /// The gift vouchers that pay, each with its amount in minor units.
    pub gifts: Vec<(GiftId, i64)>,
    pub bought_gift: Option<GiftId>,
    pub language: Option<Box<str>>,
}

impl OrderContents {
    pub(crate) fn of(order: &Order) -> Self {
        Self {
            parts: order.parts.iter().map(|part| OrderPart { from_block: None, ..part.clone() }).collect(),
            gifts: order.gifts().iter().filter_map(|tender| Some((tender.gift?, tender.amount))).collect(),
            bought_gift: order.gift_purchase().map(|purchase| purchase.gift.id),
            language: order.buyer.language.clone(),
        }
    }

    /// A shorter form, for a provider that cannot store all. A promo code's terms then follow from the amounts.
    #[must_use]
    pub fn without_terms(mut self) -> Self {
        self.parts.iter_mut().for_each(|part| *part.places.terms = None);
        self
    }

    /// Whether an order with these contents could have cost `paid`. An account's owner can change what the provider has
    /// stored, so nothing in them is taken on trust.
    fn fits(&self, paid: Money) -> bool {
        if self.bought_gift.is_some() {
            return self.parts.is_empty() && self.gifts.is_empty() && paid.amount <= limits::AMOUNT_MAX;
        }
        let (mut holds, mut seats, mut gifts) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let is_sound = |part: &OrderPart| {
            holds.insert(part.hold)
                && part.places.currency == paid.currency
                && is_within_limits(&part.places)
                && part.places.seats.iter().all(|seat| seats.insert((part.showtime, seat.seat)))
        };
        (1..=limits::HOLDS_PER_ORDER_MAX).contains(&self.parts.len())
            && self.parts.iter().all(is_sound)
            && self.gifts.iter().all(|(id, amount)| gifts.insert(*id) && (1..=limits::TENDER_MAX).contains(amount))
            && self.parts.iter().map(|part| part.places.total()).sum::<i64>() - self.gift_amount() == paid.amount
    }

    fn gift_amount(&self) -> i64 {
        self.gifts.iter().map(|(_, amount)| amount).sum()
    }

    fn payment(&self, online: OnlinePayment) -> Payment {
        if self.gifts.is_empty() && self.bought_gift.is_none() {
            return Payment::Online(Box::new(online));
        }
        let tender = |&(id, amount)| Tender { method: Method::Gift, amount, reference: "".into(), gift: Some(id) };
        let purchase = |id| GiftPurchase { gift: NewGift { id, code: "".into() }, message: "".into() };
        Payment::Remote(Box::new(RemotePayment {
            gifts: self.gifts.iter().map(tender).collect(),
            remainder: Remainder::Online(online),
            gift_purchase: self.bought_gift.map(purchase),
        }))
    }
}

fn is_within_limits(places: &PricedPlaces) -> bool {
    let amounts = places.lines().flat_map(|line| [line.price, line.discount, line.fees, line.tax]);
    let mut amounts = amounts.chain(places.per_order.iter().flat_map(|per_order| [per_order.fees, per_order.tax]));
    let mut quantities = places.lines().map(|line| line.quantity).chain(places.areas.iter().map(|area| area.quantity));
    let mut lines = places.seats.iter().map(|seat| seat.line).chain(places.areas.iter().map(|area| area.line));
    !places.complimentary
        && amounts.all(|amount| (0..=limits::AMOUNT_MAX).contains(&amount))
        && quantities.all(|quantity| (1..=limits::GROUP_PLACES_MAX).contains(&quantity))
        && lines.all(|line| places.line(line).is_some())
        && places.units().count() == places.count() as usize
        && places.count() <= limits::GROUP_PLACES_MAX
}

/// A payment that the provider has captured for an order.
#[derive(Debug, Clone)]
pub struct CapturedPayment {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub id: PaymentId,
    pub intent: Box<str>,
    pub amount: Money,
    pub created_at_ms: u64,
    pub reference: PaymentReference,
}

impl LostOrder {
    /// `payee` is the number of the organization's own account that has the payment.
    pub fn from_payment(paid: CapturedPayment, payee: Option<u8>) -> Self {
        let CapturedPayment { organization, order: id, amount, created_at_ms: at_ms, reference, .. } = paid;
        let contents = reference.contents.0.filter(|contents| contents.fits(amount)).unwrap_or_default();
        let named =
            reference.buyer.strip_suffix('>').and_then(|text| text.rsplit_once('<')).map(|(name, email)| Buyer {
                name: name.trim_ascii().into(),
                email: email.into(),
                phone: None,
                language: contents.language.clone(),
            });
        let buyer = &named.filter(|buyer| placing::check_buyer(buyer).is_ok()).unwrap_or_default();
        let payment = contents.payment(OnlinePayment::already_captured(paid.id, paid.intent, amount.amount, at_ms));
        let total = Money { amount: amount.amount + contents.gift_amount(), ..amount };
        let mut order =
            paid_order(OrderDraft { id, organization, buyer, total, parts: contents.parts }, at_ms, payment);
        *order.payee = payee;
        Self { order, is_from_log: false, prices: Vec::new(), places: reference.places, desk_gift: None }
    }

    fn from_log(later: &State, order: &Order) -> Self {
        let prices = order.parts.iter().filter_map(|part| later.prices_of(part.showtime, part.places.prices)).collect();
        let mut order = Order { refunds: Vec::new(), ..order.before_exchanges() };
        let kept = order.history.iter().filter(|(.., step)| matches!(step, OrderStep::Placed | OrderStep::Paid));
        order.history = kept.cloned().collect();
        order.tickets.iter_mut().for_each(|ticket| (ticket.state, *ticket.resale) = (TicketState::Valid, None));
        if order.was_paid() {
            order.state = OrderState::Paid;
        }
        Self { places: later.describe_places(&order.parts).into(), order, is_from_log: true, prices, desk_gift: None }
    }
}

fn paid_order(draft: OrderDraft<'_>, at_ms: u64, payment: Payment) -> Order {
    let mut order = Order { state: OrderState::Paid, ..draft.into_order_at(at_ms, Actor::Buyer, payment) };
    order.history.push((at_ms, Actor::Node, OrderStep::Paid));
    order
}

/// `None` unless the refund has been paid. One that was only promised is undone by the restore.
fn paid_refund(later: &State, order: &Order, refund: &Refund) -> Option<LostRefund> {
    matches!(refund.state, RefundState::Sent | RefundState::Done).then_some(())?;
    let amount = later.refund_money_amount(order.id, refund);
    let paid = if amount == 0 {
        let credit = later.credit_tenders(order.id, refund.id).last();
        RefundPaid::WithoutMoney(
            credit.and_then(|tender| Some(NewGift { id: tender.gift?, code: tender.reference.clone() })),
        )
    } else if order.refunded_payment(refund).is_some() {
        RefundPaid::Provider { reference: refund.reference.clone(), is_done: refund.state == RefundState::Done }
    } else {
        let postings = later.postings_of(order.id).map(|(_, posting)| posting);
        let payout = postings.filter(|posting| posting.kind == PostingKind::Payout(order.id, refund.id)).last()?;
        RefundPaid::Desk(DeskPayment { tenders: payout.tenders.clone(), rounding: payout.rounding })
    };
    Some(LostRefund { id: refund.id, amount, tickets: order.positions_of(refund), keeps_fees: refund.keeps_fees, paid })
}

/// An exchange is listed as an exchange order with its new tickets, which keeps their places off sale.
fn lost_exchange(later: &State, order: &Order, exchange: &Exchange) -> LostSale {
    let (id, organization, first) = (OrderId(exchange.id.0), order.organization, exchange.parts.start);
    let paid = exchange.exchange_order.and_then(|id| later.order(id));
    let payment = paid.map_or_else(|| Payment::Desk(exchange.paid.clone().into()), |paid| paid.payment.clone());
    let parts: Box<[_]> = order.parts.iter().skip(first.into()).take(exchange.parts.len()).cloned().collect();
    let (places, total) =
        (later.describe_places(&parts).into(), Money { amount: exchange.paid.amount(), ..order.total });
    let mut lost =
        paid_order(OrderDraft { id, organization, buyer: &order.buyer, total, parts }, exchange.at_ms, payment);
    let (reference, exchange) = (order.booking_reference(), exchange.clone());
    *lost.exchange_order =
        Some(ExchangeOrder { order: order.id, reference, exchange, retyped: Box::default(), fingerprint: 0 }.into());
    *lost.payee = paid.and_then(|paid| *paid.payee);
    let lost = LostOrder { order: lost, is_from_log: true, prices: Vec::new(), places, desk_gift: None };
    LostSale { order: Some(lost.into()), ..LostSale::empty(organization, id) }
}

fn desk_gift(later: &State, gift: &Gift) -> Option<Box<LostOrder>> {
    let (_, sold) =
        later.postings_of_gift(gift.id).find(|(_, posting)| posting.kind == PostingKind::GiftSold(gift.id))?;
    let tenders = sold.tenders.iter().filter(|tender| tender.gift.is_none()).cloned().collect();
    let payment = Payment::Desk(Box::new(DeskPayment { tenders, rounding: sold.rounding }));
    let (id, organization) = (OrderId(gift.id.0), gift.organization);
    let total = Money { amount: gift.amount, currency: gift.currency };
    let draft = OrderDraft { id, organization, buyer: &Buyer::default(), total, parts: Box::default() };
    let order = Order { note: gift.note.clone(), ..paid_order(draft, gift.issued_at_ms, payment) };
    let desk_gift = Some(NewGift { id: gift.id, code: gift.code.clone() });
    Some(Box::new(LostOrder { order, is_from_log: true, prices: Vec::new(), places: "".into(), desk_gift }))
}

/// A gift voucher's sale at the desk and its last change, as far as `state` lacks them.
fn lost_gift(state: &State, later: &State, gift: &Gift) -> LostSale {
    let known = state.gift(gift.id);
    let is_new = gift.steps().last().is_some_and(|step| known.is_none_or(|known| !known.steps().contains(step)));
    let change = match gift.state() {
        GiftState::Active => None,
        GiftState::Blocked => Some(LostChange::GiftBlocked),
        GiftState::Replaced => Some(LostChange::GiftReplaced),
        GiftState::Voided => Some(LostChange::GiftVoided),
    };
    let order = (known.is_none() && gift.state() != GiftState::Voided).then(|| desk_gift(later, gift)).flatten();
    LostSale { order, change: change.filter(|_| is_new), ..LostSale::empty(gift.organization, OrderId(gift.id.0)) }
}

impl Order {
    fn before_exchanges(&self) -> Self {
        let Some(first) = self.exchanges().first() else { return self.clone() };
        let mut order = Self { parts: self.first_parts().into(), exchanges: Added(None), ..self.clone() };
        order.total.amount = self.first_total();
        order.tickets = self.tickets.iter().take(first.first_ticket.into()).cloned().collect();
        order.questions.iter_mut().for_each(|asked| asked.answers.retain(|nth, _| *nth < first.first_ticket));
        order
    }

    /// The positions of a refund's tickets. Unlike their ids, these stay the same if the order is booked again.
    pub fn positions_of(&self, refund: &Refund) -> BTreeSet<u16> {
        (0..).zip(&self.tickets).filter(|(_, ticket)| refund.tickets.contains(&ticket.id)).map(|(nth, _)| nth).collect()
    }
}

impl State {
    /// The commands that add the sales and refunds which only `later` has. Scans all orders, so call it on a copy.
    pub fn lost_sales_in(&self, later: &Self) -> Vec<AddLostSale> {
        let is_sale = |order: &Order| {
            (order.was_paid() || order.awaits_transfer())
                && !matches!(order.payment, Payment::Imported(_))
                && !order.parts.iter().any(|part| later.is_example(part.showtime))
        };
        let orders = Order::scan(later).filter(|(_, order)| is_sale(order)).map(|(id, order)| {
            let is_booked = self.order(id).is_some_and(|known| known.was_paid());
            LostSale {
                id,
                organization: order.organization,
                order: (!is_booked).then(|| Box::new(LostOrder::from_log(later, order))),
                refunds: order.refunds.iter().filter_map(|refund| paid_refund(later, order, refund)).collect(),
                change: (order.was_paid() && order.transfer().is_some()).then_some(LostChange::TransferPaid),
                is_dismissed: false,
            }
        });
        let exchanges = Order::scan(later).flat_map(|(id, order)| {
            let known = self.order(id).map_or(&[][..], |known| known.exchanges());
            let lost = order.exchanges().iter().filter(move |one| known.iter().all(|other| other.id != one.id));
            lost.map(|exchange| lost_exchange(later, order, exchange))
        });
        self.lost_sales_to_add(
            orders.chain(exchanges).chain(Gift::scan(later).map(|(_, gift)| lost_gift(self, later, gift))),
        )
    }
}
