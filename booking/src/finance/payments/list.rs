//! The payments of an order as one list. They are stored in four places: the order's own payment, its exchanges, their
//! exchange orders, and the ledger.

use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::merchants::disputes::Dispute;
use crate::finance::payments::OnlinePayment;
use crate::ids::OrderId;
use crate::selling::exchanges::Exchange;
use crate::selling::orders::{Order, Payment};
use crate::state::State;

#[derive(Debug, Clone)]
pub struct OrderPayment<'a> {
    /// Negative if it takes an earlier payment back. One on invoice is a promise, and its payments follow in the list.
    pub tender: Tender,
    /// The exchange whose difference it paid.
    pub exchange: Option<&'a Exchange>,
    pub provider: Option<ProviderPayment<'a>>,
}

#[derive(Debug, Clone, Copy)]
pub struct ProviderPayment<'a> {
    /// The order by which the provider knows the payment. For an exchange, that is its exchange order.
    pub order: &'a Order,
    pub online: &'a OnlinePayment,
}

impl<'a> ProviderPayment<'a> {
    fn of(order: &'a Order) -> Option<Self> {
        Some(Self { order, online: order.online()? })
    }
}

fn first_tenders(order: &Order) -> Box<[Tender]> {
    let captured = Tender::only(Method::Online, order.online().map_or(0, OnlinePayment::captured));
    match &order.payment {
        _ if !order.was_paid() => captured,
        Payment::Cash => Tender::only(Method::Cash, order.first_total()),
        Payment::Imported(_) => order.imported_tenders(),
        Payment::Desk(paid) => paid.tenders.clone(),
        Payment::Comp | Payment::Free | Payment::Online(_) | Payment::Remote(_) => {
            let transferred = Tender::only(Method::Transfer, order.transfer().map_or(0, |_| order.due().amount));
            [&*captured, &transferred, order.gifts()].concat().into()
        }
    }
}

impl State {
    /// What has been paid for an order: at the sale, for its exchanges, and then for its invoice.
    pub fn payments_of<'a>(&'a self, order: &'a Order) -> Vec<OrderPayment<'a>> {
        let payment = |tender: Tender, exchange, paid: Option<&'a Order>| {
            let provider = paid.filter(|_| tender.method == Method::Online).and_then(ProviderPayment::of);
            OrderPayment { tender, exchange, provider }
        };
        let mut all: Vec<_> = first_tenders(order).into_iter().map(|one| payment(one, None, Some(order))).collect();
        for exchange in order.exchanges() {
            let paid = exchange.exchange_order.and_then(|id| Some(&**self.order(id)?));
            all.extend(exchange.paid.tenders.iter().map(|tender| payment(tender.clone(), Some(exchange), paid)));
        }
        all.extend(self.later_tenders(order.id).into_iter().map(|tender| payment(tender, None, None)));
        all
    }

    pub(super) fn later_tenders(&self, order: OrderId) -> Vec<Tender> {
        let mut tenders = Vec::new();
        for (id, posting) in self.postings_of(order) {
            if posting.kind == PostingKind::CreditRestored(order) {
                tenders.extend_from_slice(&posting.tenders);
            } else if posting.kind == PostingKind::InvoicePaid(order) {
                // A transfer was posted when it arrived, so paying with it only uses up what was owed to its payer.
                tenders.extend(Tender::only(Method::Transfer, -posting.owed));
                let by_hand = self.manual_posting(id).filter(|manual| !manual.is_reversed);
                tenders.extend(by_hand.into_iter().flat_map(|manual| manual.payment.tenders));
            }
        }
        tenders
    }

    /// The order's payments through the provider, including its first while that is not captured.
    pub fn provider_payments<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = ProviderPayment<'a>> {
        let later = order.exchanges().iter().filter_map(|exchange| Some(&**self.order(exchange.exchange_order?)?));
        [order].into_iter().chain(later).filter_map(ProviderPayment::of)
    }

    /// The disputes about any of an order's payments.
    pub fn disputes_of_order<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = &'a Dispute> {
        self.provider_payments(order).flat_map(|paid| self.disputes_of(order.organization, paid.order.id))
    }

    /// How much the provider has refunded of one of an order's payments, in minor units.
    pub fn refunded_by_provider(&self, order: &Order, paid: OrderId) -> i64 {
        let is_own = |kind: PostingKind| {
            kind.refund().and_then(|id| order.refund(id)).is_some_and(|one| order.refunded_payment(one) == Some(paid))
        };
        let payouts = self.postings_of(order.id).filter(|(_, posting)| is_own(posting.kind));
        payouts.map(|(_, posting)| -posting.by_method(Method::Online)).sum()
    }
}
