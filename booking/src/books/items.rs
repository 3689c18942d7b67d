//! What a posting sold or took back, item by item. Items are not stored: they follow from an order's lines and the prices
//! these were held at, and neither ever changes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::books::ledger::Matter;
use crate::orders::{Order, OrderPart};
use crate::prices::Prices;
use crate::prices::places::Line;
use crate::prices::reckoning::Taxed;
use crate::refunds::Refund;
use crate::state::State;

/// Tickets of one line, their fees, or the fees of a part. Amounts are sums in minor units, and negative in a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Item {
    /// The index of the order's part.
    pub part: u16,
    /// The indexes of tier and ticket type in that part's prices; none for fees per order.
    pub line: Option<(u16, u16)>,
    pub is_fee: bool,
    pub quantity: i64,
    /// What the buyer pays, with all taxes.
    pub gross: i64,
    /// What a voucher took off.
    pub discount: i64,
    /// The rates of all taxes on it together, in basis points.
    pub rate: u32,
    /// The tax in `gross`.
    pub tax: i64,
}

impl Item {
    /// How many tickets it stands for.
    pub fn tickets(&self) -> i64 {
        if self.is_fee { 0 } else { self.quantity }
    }

    /// Fees; `each` is what one of them costs.
    fn fees(part: u16, line: Option<(u16, u16)>, quantity: i64, each: Taxed) -> Self {
        let (gross, tax) = (each.gross * quantity, each.tax * quantity);
        Self { part, line, is_fee: true, quantity, gross, discount: 0, rate: each.rate, tax }
    }
}

/// What was charged at one tax rate, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TaxSum {
    /// In basis points.
    pub rate: u32,
    pub gross: i64,
    pub tax: i64,
}

impl TaxSum {
    /// Adds amounts to the sum of their rate. Sums stay in the order of their rates, and empty ones go.
    pub(crate) fn add(sums: &mut Vec<Self>, rate: u32, gross: i64, tax: i64) {
        let at = sums.partition_point(|sum| sum.rate < rate);
        match sums.get_mut(at).filter(|sum| sum.rate == rate) {
            Some(sum) => (sum.gross, sum.tax) = (sum.gross.saturating_add(gross), sum.tax.saturating_add(tax)),
            None => sums.insert(at, Self { rate, gross, tax }),
        }
        sums.retain(|sum| (sum.gross, sum.tax) != (0, 0));
    }
}

/// Collects the items of one part of an order.
struct Collector<'a> {
    index: u16,
    part: &'a OrderPart,
    prices: &'a Prices,
    items: &'a mut Vec<Item>,
}

impl Collector<'_> {
    fn tickets(&mut self, of: &Line, quantity: i64, with_fees: bool) {
        let line = Some((of.tier, of.ticket_type));
        let each = self.prices.taxed(of.price - of.discount, false);
        let ticket = Item::fees(self.index, line, quantity, each);
        self.items.push(Item { is_fee: false, discount: of.discount * quantity, ..ticket });
        if with_fees && of.fees != 0 {
            self.items.push(Item::fees(self.index, line, quantity, self.prices.taxed(of.fees, true)));
        }
    }

    fn fees_per_order(&mut self, sign: i64) {
        if let Some(besides) = self.part.places.besides.as_ref().filter(|besides| besides.fees != 0) {
            self.items.push(Item::fees(self.index, None, sign, self.prices.taxed(besides.fees, true)));
        }
    }
}

impl State {
    /// The items of a sale or a refund. Other postings have none.
    pub fn items(&self, matter: Matter) -> Vec<Item> {
        let Some(order) = matter.order().and_then(|id| self.order(id)).filter(|order| order.buys().is_none()) else {
            return Vec::new();
        };
        if let Matter::Refund(_, id) = matter {
            let refund = order.refunds.iter().find(|refund| refund.id == id);
            return refund.map(|refund| self.refunded(order, refund)).unwrap_or_default();
        }
        let mut items = Vec::new();
        if let Matter::Sale(_) = matter {
            self.collect(order, &mut items, |to| {
                to.part.places.lines().for_each(|line| to.tickets(line, line.quantity.into(), true));
                to.fees_per_order(1);
            });
        }
        items
    }

    fn collect(&self, order: &Order, items: &mut Vec<Item>, mut each: impl FnMut(&mut Collector<'_>)) {
        for (index, part) in (0_u16..).zip(&order.parts) {
            let prices = self.prices_of(part.showtime, part.places.prices).unwrap_or_default();
            each(&mut Collector { index, part, prices: &prices, items });
        }
    }

    fn refunded(&self, order: &Order, refund: &Refund) -> Vec<Item> {
        let mut counts: BTreeMap<(u16, u16), i64> = BTreeMap::new();
        for ticket in order.tickets.iter().filter(|ticket| refund.tickets.contains(&ticket.id)) {
            *counts.entry((ticket.part, ticket.line)).or_default() -= 1;
        }
        let mut items = Vec::new();
        self.collect(order, &mut items, |to| {
            for (&(_, line), &count) in counts.range((to.index, 0)..=(to.index, u16::MAX)) {
                if let Some(line) = to.part.places.line(line) {
                    to.tickets(line, count, !refund.keeps_fees);
                }
            }
        });
        let rest = |items: &[Item]| refund.amount + items.iter().map(|item| item.gross).sum::<i64>();
        // Fees per order go back with the last ticket.
        if rest(&items) != 0 && !refund.tickets.is_empty() {
            self.collect(order, &mut items, |to| to.fees_per_order(-1));
        }
        // Fees that were kept at first, and go back when an example is removed.
        if rest(&items) != 0 {
            items.push(Item::fees(0, None, -1, Taxed { gross: rest(&items), rate: 0, tax: 0 }));
        }
        items
    }
}
