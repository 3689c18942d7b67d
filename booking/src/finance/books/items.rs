//! The line items that a posting sold or refunded. Items are not stored: they are derived from an order's lines and the
//! prices they were held at, neither of which ever changes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::Prices;
use crate::catalogue::prices::calculation::{TaxedAmount, included_tax, split_discount};
use crate::finance::books::double_entry::Account;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::Method;
use crate::finance::refunds::Refund;
use crate::finance::refunds::charges::{OrderCharge, Returned};
use crate::ids::{ShowtimeId, TicketId, VoucherId};
use crate::selling::exchanges::Exchange;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, OrderPart};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ItemKind {
    Ticket,
    Fee,
    Extra,
    Donation,
    GiftVoucher,
    Membership,
}

/// How the books treat a kind of item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Booking {
    pub account: Account,
    /// Whether it is earned when its showtime begins, rather than at once.
    pub is_deferred: bool,
    /// Takings are taxable, and are what invoices list.
    pub is_takings: bool,
}

impl ItemKind {
    pub const ALL: [Self; 6] =
        [Self::Ticket, Self::Fee, Self::Extra, Self::Donation, Self::GiftVoucher, Self::Membership];

    pub const fn booking(self) -> Booking {
        let (account, is_deferred, is_takings) = match self {
            Self::Ticket => (Account::Tickets, true, true),
            Self::Fee => (Account::Fees, false, true),
            Self::Extra => (Account::Extras, true, true),
            Self::Membership => (Account::Memberships, false, true),
            Self::Donation => (Account::Donations, false, false),
            // It is a debt, and earns nothing until it pays for something else.
            Self::GiftVoucher => (Account::Method(Method::Gift), false, false),
        };
        Booking { account, is_deferred, is_takings }
    }
}

/// Where an item is in its order, as an index.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    Part(u16),
    Line(u16),
}

/// The tickets of one price line, their fees, the per-order fees of a part, or an order line. Amounts are totals in
/// minor units, and negative in a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Item {
    pub kind: ItemKind,
    pub source: Source,
    /// The indexes of the tier and the ticket type in the part's prices; `None` for per-order fees and order lines.
    pub line: Option<(u16, u16)>,
    pub quantity: i64,
    /// The amount that the buyer pays, including all taxes.
    pub gross: i64,
    pub discount: i64,
    /// The promo code of the tickets; `None` for per-order fees.
    pub voucher: Option<VoucherId>,
    /// The combined rate of all taxes, in basis points.
    pub rate: u32,
    /// The tax included in `gross`.
    pub tax: i64,
    /// The part of `rate` that is VAT.
    pub vat_rate: u32,
    /// The part of `tax` that is not VAT.
    pub levy: i64,
}

impl Item {
    /// The number of tickets; 0 for anything else.
    pub fn tickets(&self) -> i64 {
        if self.kind == ItemKind::Ticket { self.quantity } else { 0 }
    }

    pub fn part<'a>(&self, order: &'a Order) -> Option<&'a OrderPart> {
        if let Source::Part(index) = self.source { order.parts.get(usize::from(index)) } else { None }
    }

    /// `None` for the gift voucher of an order from before rules 11, too.
    pub fn order_line<'a>(&self, order: &'a Order) -> Option<&'a OrderLine> {
        if let Source::Line(index) = self.source { order.stored_lines().get(usize::from(index)) } else { None }
    }

    /// The showtime that it was sold for.
    pub fn showtime(&self, order: &Order) -> Option<ShowtimeId> {
        self.part(order).map(|part| part.showtime).or_else(|| Some(self.order_line(order)?.extra()?.sold_for))
    }

    /// `quantity` of an order line, for `gross` in all.
    fn of_line(index: u16, line: &OrderLine, quantity: i64, gross: i64) -> Self {
        // A refund may leave out a part of the price, which keeps its tax.
        let (rate, kept) = (line.vat_rate, gross - line.price * quantity);
        let tax = included_tax(line.price, rate) * quantity + included_tax(kept, rate);
        let plain = Self::fees(0, None, quantity, TaxedAmount { rate, vat_rate: rate, ..TaxedAmount::default() });
        Self { kind: line.kind(), source: Source::Line(index), gross, tax, ..plain }
    }

    /// An item for `quantity` fees, each of the amount `each`.
    fn fees(part: u16, line: Option<(u16, u16)>, quantity: i64, each: TaxedAmount) -> Self {
        let (gross, tax) = (each.gross * quantity, each.tax * quantity);
        let (rate, vat_rate, levy) = (each.rate, each.vat_rate, each.levy * quantity);
        let (kind, source) = (ItemKind::Fee, Source::Part(part));
        Self { kind, source, line, quantity, gross, discount: 0, voucher: None, rate, tax, vat_rate, levy }
    }

    /// The item with VAT as its only tax.
    pub(super) const fn without_levy(self) -> Self {
        Self { gross: self.gross - self.levy, tax: self.tax - self.levy, rate: self.vat_rate, levy: 0, ..self }
    }
}

/// The totals for one tax rate, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TaxSum {
    /// In basis points.
    pub rate: u32,
    pub gross: i64,
    pub tax: i64,
}

impl TaxSum {
    /// Adds amounts to the sum for their rate. `sums` stays sorted by rate, and sums that reach zero are removed.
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
    fn tickets(&mut self, index: u16, quantity: i64, with_fees: bool) {
        let Some(order_line) = self.part.places.line(index) else { return };
        let voucher = self.part.places.voucher_of_line(index);
        let line = Some((order_line.tier, order_line.ticket_type));
        let each = self.prices.taxed(order_line.price - order_line.discount, false);
        let ticket = Item::fees(self.index, line, quantity, each);
        self.items.push(Item { kind: ItemKind::Ticket, discount: order_line.discount * quantity, voucher, ..ticket });
        if with_fees && order_line.fees != 0 {
            let fees = Item::fees(self.index, line, quantity, self.prices.taxed(order_line.fees, true));
            self.items.push(Item { voucher, ..fees });
        }
    }

    /// The fee of an exchange, and a lower price that was kept, count with its first new part.
    fn exchange_charges(&mut self, exchange: &Exchange, sign: i64) {
        for (amount, is_fee) in [(exchange.amounts.fee, true), (exchange.amounts.kept, false)] {
            if amount != 0 && self.index == exchange.parts.start {
                let each = self.prices.taxes_within(amount, is_fee, &mut |_, _| {});
                self.items.push(Item::fees(self.index, None, sign, each));
            }
        }
    }

    fn all_tickets(&mut self) {
        for (index, line) in (0..).zip(self.part.places.lines()) {
            self.tickets(index, line.quantity.into(), true);
        }
    }

    fn fees_per_order(&mut self, sign: i64) {
        if let Some(per_order) = self.part.places.per_order.as_ref().filter(|per_order| per_order.fees != 0) {
            self.items.push(Item::fees(self.index, None, sign, self.prices.taxed(per_order.fees, true)));
        }
    }
}

impl State {
    /// The items that a posting's tenders pay for. A gift voucher is not among them, because it is a tender itself.
    pub fn posting_items(&self, kind: PostingKind) -> Vec<Item> {
        let mut items = self.all_items(kind);
        items.retain(|item| !matches!(item.kind.booking().account, Account::Method(_)));
        items
    }

    /// The items of a sale, an exchange or a refund. Other postings have none.
    pub fn all_items(&self, kind: PostingKind) -> Vec<Item> {
        let Some(order) = kind.order().and_then(|id| self.order(id)) else { return Vec::new() };
        if let PostingKind::Refund(_, id) = kind {
            let refund = order.refund(id).filter(|refund| refund.has_own_posting());
            return refund.map_or_default(|refund| self.refund_items(order, refund));
        }
        let mut items = Vec::new();
        if let PostingKind::Sale(_) | PostingKind::GiftOrdered(_) = kind {
            self.collect_items(order, &mut items, |collector| {
                if usize::from(collector.index) < order.first_parts().len() {
                    collector.all_tickets();
                    collector.fees_per_order(1);
                }
            });
            let lines = order.lines();
            let sold = (0..).zip(&*lines).filter(|(_, line)| line.instead_of().is_none());
            items.extend(sold.map(|(index, line)| Item::of_line(index, line, line.quantity.into(), line.total())));
        } else if let Some(exchange) = order.exchange_behind(kind) {
            items = self.void_items(order, &exchange.tickets, true);
            self.collect_items(order, &mut items, |collector| {
                if exchange.parts.contains(&collector.index) {
                    collector.all_tickets();
                    collector.exchange_charges(exchange, 1);
                }
            });
        }
        items
    }

    fn collect_items(&self, order: &Order, items: &mut Vec<Item>, mut each: impl FnMut(&mut Collector<'_>)) {
        for (index, part) in (0_u16..).zip(&order.parts) {
            let prices = self.prices_of(part.showtime, part.places.prices).unwrap_or_default();
            each(&mut Collector { index, part, prices: &prices, items });
        }
    }

    pub(super) fn void_items(&self, order: &Order, tickets: &[TicketId], with_fees: bool) -> Vec<Item> {
        let mut counts: BTreeMap<(u16, u16), i64> = BTreeMap::new();
        for ticket in order.tickets.iter().filter(|ticket| tickets.contains(&ticket.id)) {
            *counts.entry((ticket.part, ticket.line)).or_default() -= 1;
        }
        let mut items = Vec::new();
        self.collect_items(order, &mut items, |collector| {
            for (&(_, line), &count) in counts.range((collector.index, 0)..=(collector.index, u16::MAX)) {
                collector.tickets(line, count, with_fees);
            }
        });
        items
    }

    /// The part of a charge that a refund returns. The taxes of all its parts add up to those of the whole.
    fn returned_item(&self, order: &Order, refund: &Refund, charge: OrderCharge, gross: i64) -> Option<Item> {
        let exchange = |nth: u16| order.exchanges().get(usize::from(nth));
        let index = match charge {
            OrderCharge::OrderFees(part) => part,
            OrderCharge::ExchangeFee(nth) | OrderCharge::KeptDifference(nth) => exchange(nth)?.parts.start,
            OrderCharge::EndedSaving(nth) => order.tickets.get(usize::from(nth))?.part,
        };
        let part = order.parts.get(usize::from(index))?;
        let prices = self.prices_of(part.showtime, part.places.prices)?;
        let whole = match charge {
            OrderCharge::OrderFees(_) => prices.taxed(part.places.per_order().fees, true),
            OrderCharge::ExchangeFee(nth) => prices.taxes_within(exchange(nth)?.amounts.fee, true, &mut |_, _| {}),
            OrderCharge::KeptDifference(nth) => prices.taxes_within(exchange(nth)?.amounts.kept, false, &mut |_, _| {}),
            OrderCharge::EndedSaving(_) => {
                let (_, amount) = order.charges().find(|(one, _)| *one == charge)?;
                prices.taxes_within(amount, false, &mut |_, _| {})
            }
        };
        if charge.is_charged_with(gross) {
            return Some(Item::fees(index, None, 1, whole));
        }
        let before = order.returned_of(charge, order.refunds.iter().position(|other| other.id == refund.id)?);
        let share = |tax| split_discount(tax, &[before, gross, whole.gross - before - gross]).get(1).copied();
        let (vat, levy) = (share(whole.tax - whole.levy)?, share(whole.levy)?);
        Some(Item::fees(index, None, -1, TaxedAmount { gross, tax: vat + levy, levy, ..whole }))
    }

    fn refund_items(&self, order: &Order, refund: &Refund) -> Vec<Item> {
        let (mut items, total) =
            (self.void_items(order, &refund.tickets, !refund.keeps_fees), order.refund_total(refund.id));
        if let Some(Returned { charges, ticket_fees }) = refund.returned.as_deref() {
            items.extend(
                self.void_items(order, ticket_fees, true).into_iter().filter(|item| item.kind == ItemKind::Fee),
            );
            items.extend(
                charges.iter().filter_map(|(charge, gross)| self.returned_item(order, refund, *charge, *gross)),
            );
        }
        let lines = order.lines();
        items.extend(order.refunded_lines(refund).into_iter().filter_map(|one| {
            // An invoice has no lines without a quantity.
            let quantity = -i64::from(one.quantity.max(1));
            Some(Item::of_line(one.line, lines.get(usize::from(one.line))?, quantity, -one.amount))
        }));
        items.extend(order.donation_of(refund).map(|(index, line)| Item::of_line(index, line, 1, line.price)));
        let unexplained = |items: &[Item]| total + items.iter().map(|item| item.gross).sum::<i64>();
        // Per-order fees are refunded with the last ticket.
        if unexplained(&items) != 0 && !refund.tickets.is_empty() && refund.returned.is_none() {
            self.collect_items(order, &mut items, |collector| {
                collector.fees_per_order(-1);
                order.exchanges().iter().for_each(|exchange| collector.exchange_charges(exchange, -1));
            });
        }
        // Any amount left over is fees that an earlier refund kept. Such fees are refunded when example data is
        // removed.
        if unexplained(&items) != 0 {
            items.push(Item::fees(0, None, -1, TaxedAmount { gross: unexplained(&items), ..TaxedAmount::default() }));
        }
        items
    }
}
