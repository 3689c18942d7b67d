//! Reads lost sales from a later state of the old cluster, or from what the provider has stored with a payment.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools;

use super::contents::{ExchangeContents, OrderContents, RefundContents};
use super::{LostOrder, LostRefund, LostSale, RefundPaid, SaleChange};
use crate::Added;
use crate::command::{Actor, AddLostSale, NewGift};
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::DeskPayment;
use crate::finance::gift_vouchers::Gift;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::money::Money;
use crate::finance::payments::{OnlinePayment, PaymentReference};
use crate::finance::refunds::{Refund, RefundState};
use crate::ids::{OrderId, OrganizationId, PaymentId, RefundId, RightId};
use crate::selling::exchanges::Exchange;
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::lines::{self, OrderLine};
use crate::selling::orders::{
    Buyer, Order, OrderPart, OrderState, OrderStep, Payment, TicketPlace, TicketState, placing,
};
use crate::selling::packages::renewal::RightState;
use crate::selling::packages::{SeasonSeat, SeasonTicketState};
use crate::state::State;
use crate::store::table::Stored;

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
        let is_own = |exchange: &ExchangeContents| exchange.exchange.id.0 == id.0;
        let is_sound =
            |contents: &OrderContents| contents.fits(amount) && contents.exchange.as_deref().is_none_or(is_own);
        let contents = reference.contents.0.filter(is_sound).unwrap_or_default();
        let named =
            reference.buyer.strip_suffix('>').and_then(|text| text.rsplit_once('<')).map(|(name, email)| Buyer {
                name: name.trim_ascii().into(),
                email: email.into(),
                phone: None,
                language: contents.language.clone(),
                is_by_name: contents.is_by_name,
            });
        let buyer = &named.filter(|buyer| placing::check_buyer(buyer).is_ok()).unwrap_or_default();
        let payment = contents.payment(OnlinePayment::already_captured(paid.id, paid.intent, amount.amount, at_ms));
        let total = Money { amount: amount.amount + contents.gift_amount(), ..amount };
        let mut order =
            paid_order(OrderDraft { id, organization, buyer, total, parts: contents.parts }, at_ms, payment);
        (*order.payee, order.season_seats) = (payee, contents.season_seats);
        (order.lines, order.adds_to, *order.customer) = (contents.lines, contents.adds_to, *contents.customer);
        Self { places: reference.places, exchange: contents.exchange, ..Self::new(order) }
    }

    /// An exchange that the provider knows of because it has refunded its lower price.
    pub(super) fn from_refund(organization: OrganizationId, refund: &RefundContents) -> Option<Self> {
        let contents = refund.exchange.clone()?;
        let ExchangeContents { order, exchange, retyped, .. } = contents.exchange.as_deref()?;
        let total = Money { amount: 0, currency: retyped.iter().chain(&contents.parts).next()?.places.currency };
        let is_own = (*order, exchange.id.0) == (refund.order, refund.id.0);
        (is_own && contents.gifts.is_empty() && contents.fits(total)).then_some(())?;
        let (id, at_ms, buyer) = (OrderId(exchange.id.0), exchange.at_ms, &Buyer::default());
        let draft = OrderDraft { id, organization, buyer, total, parts: contents.parts };
        Some(Self { exchange: contents.exchange, ..Self::new(paid_order(draft, at_ms, Payment::Free)) })
    }

    fn new(order: Order) -> Self {
        let (prices, places, exchange) = Default::default();
        Self { order, is_from_log: false, prices, places, desk_gift: None, exchange }
    }

    fn from_log(later: &State, order: Order, exchange: Option<Box<ExchangeContents>>) -> Self {
        let lost = Self { is_from_log: true, exchange: Added(exchange), ..Self::new(order) };
        let parts: Vec<OrderPart> = lost.priced_parts().cloned().collect();
        let prices = parts.iter().filter_map(|part| later.prices_of(part.showtime, part.places.prices)).collect();
        Self { prices, places: later.describe_places(&parts).into(), ..lost }
    }
}

fn paid_order(draft: OrderDraft<'_>, at_ms: u64, payment: Payment) -> Order {
    let mut order = Order { state: OrderState::Paid, ..draft.into_order_at(at_ms, Actor::Buyer, payment) };
    order.history.push((at_ms, Actor::Node, OrderStep::Paid));
    order
}

fn how_paid(later: &State, order: &Order, refund: &Refund, amount: i64) -> RefundPaid {
    let mut by_hand = later.manual_postings_of(order.id).filter(|manual| !manual.is_reversed);
    let payout = by_hand.find(|manual| manual.original.kind == PostingKind::Payout(order.id, refund.id));
    match (refund.state, payout) {
        (RefundState::Pending | RefundState::Due, _) => RefundPaid::Promised,
        (RefundState::Failed, _) => RefundPaid::Failed { reference: refund.superseded_references.last().cloned() },
        (RefundState::Sent | RefundState::Done, Some(payout)) => RefundPaid::Desk(payout.payment),
        (RefundState::Sent | RefundState::Done, None) if amount == 0 => RefundPaid::WithoutMoney(None),
        (RefundState::Sent | RefundState::Done, None) => {
            RefundPaid::Provider { reference: refund.reference.clone(), is_done: refund.state == RefundState::Done }
        }
    }
}

/// What a refund has put on each gift voucher, including what a chargeback has taken back since.
fn credit_of(later: &State, order: &Order, id: RefundId) -> Vec<(NewGift, i64)> {
    let mut sums = BTreeMap::new();
    for tender in order.refund_parts(id).flat_map(|part| later.credit_tenders(order.id, part.id)) {
        let (_, standing, most) = sums.entry(tender.gift).or_insert((&tender.reference, 0, 0));
        *standing -= tender.amount;
        *most = i64::max(*most, *standing);
    }
    sums.into_iter().filter_map(|(id, (code, _, most))| Some((NewGift { id: id?, code: code.clone() }, most))).collect()
}

fn lost_refund(later: &State, order: &Order, refund: &Refund) -> LostRefund {
    let (amount, contents) = (later.refund_money_amount(order.id, refund), later.refund_contents(order, refund));
    LostRefund {
        id: refund.id,
        amount,
        tickets: order.positions_of(refund),
        keeps_fees: refund.keeps_fees,
        paid: how_paid(later, order, refund, amount),
        payment: Added(order.refunded_payment(refund)),
        attempt: Added(Some(refund.attempt)),
        contents: Added(Some(RefundContents { credit: credit_of(later, order, contents.id), ..contents }.into())),
    }
}

fn lost_disputes(later: &State, organization: OrganizationId, id: OrderId) -> LostSale {
    let disputes = Added(Some(later.disputes_of(organization, id).to_vec()));
    LostSale { disputes, ..LostSale::empty(organization, id) }
}

/// An order as it was sold, with what `later` knows of its buyer.
fn sold_order(later: &State, order: &Order) -> Order {
    let mut sold = order.as_sold();
    let mut season_tickets = order.season_seats().iter().filter_map(|seat| later.season_ticket(seat.id));
    if !season_tickets.all(|one| one.state == SeasonTicketState::Ended) {
        return sold;
    }
    // The same step stands for the erasure of a ticket's holder, which ends nothing.
    let erased = order.history.iter().find(|(.., step)| *step == OrderStep::BuyerErased && order.customer.is_none());
    sold.history = sold.history.iter().chain(erased).cloned().collect();
    // A renewal that was undone must not decide its right again.
    let is_own =
        |id: &RightId| later.seat_right(*id).is_none_or(|right| right.state == RightState::Cancelled(order.id));
    if let Some(seats) = sold.season_seats.as_mut() {
        *seats = seats.iter().map(|seat| SeasonSeat { right: seat.right.filter(is_own), ..seat.clone() }).collect();
    }
    sold
}

fn lost_order(state: &State, later: &State, order: &Order) -> LostSale {
    let is_lost = !state.order(order.id).is_some_and(|known| known.was_paid());
    LostSale {
        order: is_lost.then(|| LostOrder::from_log(later, sold_order(later, order), None).into()),
        // Importing the subscribers again replaces the tickets again.
        refunds: order
            .refunds
            .iter()
            .filter(|one| !one.is_replacement())
            .map(|one| lost_refund(later, order, one))
            .collect(),
        change: (order.was_paid() && order.transfer().is_some()).then_some(SaleChange::TransferPaid),
        invoice_payments: Added(Some(later.invoice_payments_at_desk(order.id))),
        ..lost_disputes(later, order.organization, order.id)
    }
}

/// An exchange is listed under its own id, with an order that has its new places and the payment of its difference.
fn lost_exchange(later: &State, order: &Order, exchange: &Exchange) -> LostSale {
    let (id, organization) = (OrderId(exchange.id.0), order.organization);
    let paid = exchange.exchange_order.and_then(|id| later.order(id));
    let by_hand = (!exchange.paid.tenders.is_empty()).then(|| Payment::Desk(exchange.paid.clone().into()));
    let payment = paid.map(|paid| paid.payment.clone()).or(by_hand).unwrap_or(Payment::Free);
    let OrderContents { parts, exchange: Added(mut contents), .. } = OrderContents::of_exchange(order, exchange);
    if let Some(contents) = &mut contents {
        contents.issued = exchange.new_tickets(order).cloned().collect();
    }
    let total = Money { amount: exchange.paid.amount(), ..order.total };
    let mut lost =
        paid_order(OrderDraft { id, organization, buyer: &order.buyer, total, parts }, exchange.at_ms, payment);
    *lost.payee = paid.and_then(|paid| *paid.payee);
    LostSale {
        order: Some(LostOrder::from_log(later, lost, contents).into()),
        ..lost_disputes(later, organization, id)
    }
}

fn desk_gift(later: &State, gift: &Gift) -> Option<Box<LostOrder>> {
    let (_, sold) = later
        .postings_in_memory_of_gift(gift.id)
        .find(|(_, posting)| posting.kind == PostingKind::GiftSold(gift.id))?;
    let tenders = sold.tenders.iter().filter(|tender| tender.gift.is_none()).cloned().collect();
    let payment = Payment::Desk(Box::new(DeskPayment { tenders, rounding: sold.rounding }));
    let (id, organization) = (OrderId(gift.id.0), gift.organization);
    let total = Money { amount: gift.amount, currency: gift.currency };
    let draft = OrderDraft { id, organization, buyer: &Buyer::default(), total, parts: Box::default() };
    let order = Order { note: gift.note.clone(), ..paid_order(draft, gift.issued_at_ms, payment) };
    let desk_gift = Some(NewGift { id: gift.id, code: gift.code.clone() });
    Some(Box::new(LostOrder { desk_gift, ..LostOrder::from_log(later, order, None) }))
}

/// A gift voucher's sale at the desk and its last change, as far as `state` lacks them.
fn lost_gift(state: &State, later: &State, gift: &Gift) -> LostSale {
    let known = state.gift(gift.id);
    let is_new = gift.steps().last().is_some_and(|step| known.is_none_or(|known| !known.steps().contains(step)));
    let change = match gift.state() {
        GiftState::Active => None,
        GiftState::Blocked => Some(SaleChange::GiftBlocked),
        GiftState::Replaced => Some(SaleChange::GiftReplaced),
        GiftState::Voided => Some(SaleChange::GiftVoided),
    };
    let order = (known.is_none() && gift.state() != GiftState::Voided).then(|| desk_gift(later, gift)).flatten();
    LostSale { order, change: change.filter(|_| is_new), ..LostSale::empty(gift.organization, OrderId(gift.id.0)) }
}

impl Order {
    /// The order before any exchange or refund, with its tickets where they are now.
    fn as_sold(&self) -> Self {
        let mut order = Self { refunds: Vec::new(), ..self.before_exchanges() };
        let kept = order.history.iter().filter(|(.., step)| matches!(step, OrderStep::Placed | OrderStep::Paid));
        order.history = kept.cloned().collect();
        order.lines = lines::stored(self.stored_lines().iter().filter_map(OrderLine::as_sold).collect());
        order.tickets.iter_mut().for_each(|ticket| (ticket.state, *ticket.resale) = (TicketState::Valid, None));
        // A ticket may have moved to a seat that another has given up, and the order cannot have a seat twice.
        let seats = order.tickets.iter().filter(|ticket| matches!(ticket.place, TicketPlace::Seat(_)));
        if !seats.map(|ticket| (order.part_of(ticket).map(|part| part.showtime), ticket.place)).all_unique() {
            let places: Vec<_> =
                order.parts.iter().flat_map(|part| part.places.units()).map(|unit| unit.place).collect();
            order.tickets.iter_mut().zip(places).for_each(|(ticket, place)| ticket.place = place);
        }
        if order.was_paid() {
            order.state = OrderState::Paid;
        }
        order
    }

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
    /// The commands that add whatever only `later` has. Scans all orders, so call it on a copy.
    pub fn lost_sales_in(&self, later: &Self) -> Vec<AddLostSale> {
        let has_changed = |order: &&Order| {
            let known = self.order(order.id);
            (order.was_paid() || order.awaits_transfer())
                && order.exchange_order.is_none()
                && (known.is_some() || !matches!(order.payment, Payment::Imported(_)))
                && !order.parts.iter().any(|part| later.is_example(part.showtime))
                && known.is_none_or(|known| **known != **order)
        };
        let orders = Order::scan(later).map(|(_, order)| -> &Order { order }).filter(has_changed).flat_map(|order| {
            let exchanges = order.exchanges().iter().map(|exchange| lost_exchange(later, order, exchange));
            exchanges.chain([lost_order(self, later, order)])
        });
        self.lost_sales_to_add(orders.chain(Gift::scan(later).map(|(_, gift)| lost_gift(self, later, gift))))
    }
}
