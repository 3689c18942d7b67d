//! Proposes how staff pay a refund out: the way that its tickets were paid, and then the way that the rest of the order
//! was. An order is one sale and the tickets that were added later, and each of these purchases has its own payments.

use std::collections::BTreeMap;

use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::gift_vouchers::gift_tax::pro_rata;
use crate::finance::refunds::{Refund, RefundCause};
use crate::ids::{ExchangeId, TicketId};
use crate::selling::exchanges::Exchange;
use crate::selling::orders::Order;
use crate::state::State;

/// Gift vouchers and the provider are repaid before anything is paid out. Cash comes last.
const METHODS: [Method; 3] = [Method::Card, Method::Transfer, Method::Cash];

/// The exchange that added tickets, or `None` for the sale.
type Purchase = Option<ExchangeId>;

impl Order {
    fn purchase_of_exchange(&self, exchange: Option<&Exchange>) -> Purchase {
        let before = |exchange: &&Exchange| self.exchange_of(self.ticket(*exchange.tickets.first()?)?);
        let first = std::iter::successors(exchange, before).last()?;
        first.tickets.is_empty().then_some(first.id)
    }

    /// Divides an amount among the purchases of these tickets, by their prices.
    fn shares(&self, tickets: &[TicketId], amount: i64) -> BTreeMap<Purchase, i64> {
        let mut shares: BTreeMap<Purchase, i64> = BTreeMap::new();
        for ticket in tickets.iter().filter_map(|id| self.ticket(*id)) {
            let price = ticket.line(self).map_or(0, |line| line.price);
            *shares.entry(self.purchase_of_exchange(self.exchange_of(ticket))).or_default() += price;
        }
        let total = shares.values().sum();
        let mut before = 0;
        for share in shares.values_mut() {
            let until = before + *share;
            *share = pro_rata(amount, until, total) - pro_rata(amount, before, total);
            before = until;
        }
        shares
    }

    /// The tickets whose money a refund gives back.
    pub fn refunded_tickets<'a>(&'a self, refund: &'a Refund) -> &'a [TicketId] {
        let whole = self.refund(self.whole_refund(refund.id)).unwrap_or(refund);
        let Some(RefundCause::Exchange(nth)) = *whole.cause else { return &whole.tickets };
        self.exchanges().get(usize::from(nth)).map_or(&[], |exchange| &exchange.tickets)
    }
}

/// What has been paid and not paid out again, by purchase and method.
#[derive(Default)]
struct Received(BTreeMap<(Purchase, Method), i64>);

impl Received {
    /// Takes up to `amount` that these methods have paid, first from each purchase its share. Returns it by method.
    fn take(&mut self, methods: &[Method], shares: BTreeMap<Purchase, i64>, amount: i64) -> BTreeMap<Method, i64> {
        let mut taken: BTreeMap<Method, i64> = BTreeMap::new();
        let mut rest = amount;
        let steps = shares.into_iter().map(|(purchase, share)| (Some(purchase), share)).chain([(None, amount)]);
        for (only, mut share) in steps {
            for method in methods {
                for ((purchase, paid_by), left) in &mut self.0 {
                    let fits = paid_by == method && only.is_none_or(|only| only == *purchase);
                    let part = if fits { rest.min(share).min(*left).max(0) } else { 0 };
                    *taken.entry(*method).or_default() += part;
                    *left -= part;
                    share -= part;
                    rest -= part;
                }
            }
        }
        taken
    }
}

impl State {
    fn received(&self, order: &Order) -> Received {
        let mut payments = self.payments_of(order);
        let for_invoice = payments.split_off(payments.len() - self.later_tenders(order.id).len());
        let invoiced = payments.iter().find(|one| one.tender.method == Method::Invoice).and_then(|one| one.exchange);
        let later = for_invoice.into_iter().map(|one| (invoiced, one.tender));
        let mut received = Received::default();
        for (exchange, tender) in payments.into_iter().map(|one| (one.exchange, one.tender)).chain(later) {
            *received.0.entry((order.purchase_of_exchange(exchange), tender.method)).or_default() += tender.amount;
        }
        for manual in self.manual_postings_of(order.id).filter(|manual| !manual.is_reversed) {
            let PostingKind::Payout(_, refund) = manual.original.kind else { continue };
            let tickets = order.refund(refund).map_or(&[][..], |refund| order.refunded_tickets(refund));
            for tender in &manual.payment.tenders {
                received.take(&[tender.method], order.shares(tickets, -tender.amount), -tender.amount);
            }
        }
        received
    }

    /// How `amount`, in minor units, would usually be paid out for these tickets.
    pub fn usual_payout(&self, order: &Order, tickets: &[TicketId], amount: i64) -> Vec<Tender> {
        let mut parts = self.received(order).take(&METHODS, order.shares(tickets, amount), amount);
        let rest = amount - parts.values().sum::<i64>();
        *parts.entry(Method::Cash).or_default() += rest;
        METHODS.into_iter().flat_map(|method| Tender::only(method, parts.get(&method).copied().unwrap_or(0))).collect()
    }
}
