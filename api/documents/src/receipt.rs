//! The cost breakdown of a hold or an order. All amounts are in minor units.

use booking::State;
use booking::catalogue::prices::calculation::Charge;
use booking::catalogue::prices::calculation::included_tax;
use booking::catalogue::prices::places::PricedPlaces;
use booking::catalogue::prices::reductions::Reason;
use booking::finance::money::Currency;
use booking::selling::exchanges::Exchange;
use booking::selling::orders::lines::OrderLine;
use booking::selling::orders::{Order, OrderPart};

use crate::showtime_view::ShowtimeView;

/// The name of the unnamed fees of price tiers in the API. The pages and e-mails translate it.
pub const TIER_FEES: &str = "Fees";
pub const EXCHANGE_FEE: &str = "Exchange fee";
/// The name of a lower price that the organization has kept in an exchange.
pub const PRICE_DIFFERENCE: &str = "Price difference";

/// The name of the VAT on an order line whose rate no ticket has.
pub const VAT: &str = "VAT";

/// The part of the discount that has one reason.
#[derive(Debug)]
pub struct Reduction {
    pub reason: Reason,
    /// The text of a promo code, unless it has been deleted.
    pub code: Option<Box<str>>,
    pub amount: i64,
}

/// The sum of all fees with the same name.
#[derive(Debug)]
pub struct Fee {
    pub name: Box<str>,
    pub amount: i64,
}

/// The sum of all taxes with the same name and rate.
#[derive(Debug)]
pub struct Tax {
    pub name: Box<str>,
    /// The rate, in hundredths of a per cent.
    pub basis_points: u32,
    /// Whether prices and fees already include this tax. An included tax is not added to the total.
    pub included: bool,
    pub amount: i64,
}

/// `total` is exactly `subtotal` − `discount` + `fees` + those `taxes` that are not `included`.
#[derive(Debug)]
pub struct Receipt {
    pub currency: Currency,
    /// The sum of the prices before discounts, including those of order lines.
    pub subtotal: i64,
    pub discount: i64,
    /// They add up to `discount`.
    pub reductions: Vec<Reduction>,
    /// The number of tickets whose fees staff have waived.
    pub without_fees: i64,
    /// The unnamed fees of price tiers are listed as [`TIER_FEES`].
    pub fees: Vec<Fee>,
    pub taxes: Vec<Tax>,
    pub total: i64,
}

impl Receipt {
    pub fn for_places(view: &ShowtimeView, places: &PricedPlaces) -> Self {
        Self::for_all(places.currency, [(view, places)])
    }

    pub fn for_all<'a>(
        currency: Currency,
        all: impl IntoIterator<Item = (&'a ShowtimeView, &'a PricedPlaces)>,
    ) -> Self {
        let mut receipt = Self::empty(currency);
        for (view, places) in all {
            receipt.add(view, places);
        }
        receipt
    }

    /// `views` must have one entry for each part of the order, in the same order.
    pub fn for_order(order: &Order, views: &[ShowtimeView]) -> Self {
        let mut receipt = Self::empty(order.total.currency);
        for (part, view) in order.parts.iter().zip(views) {
            receipt.add(view, &part.places);
        }
        for exchange in order.exchanges() {
            receipt.add_exchange(order, views, exchange);
        }
        // The receipt of an order from the gift voucher shop has always been empty.
        if order.is_only_gift() && !order.payment.is_at_desk() {
            receipt
        } else {
            receipt.with_lines(order.stored_lines())
        }
    }

    #[must_use]
    pub fn with_lines(mut self, lines: &[OrderLine]) -> Self {
        for line in lines.iter().filter(|line| line.instead_of().is_none()) {
            self.subtotal += line.total();
            self.total += line.total();
            if line.vat_rate > 0 {
                let same = self.taxes.iter().find(|tax| tax.included && tax.basis_points == line.vat_rate);
                let name: Box<str> = same.map_or(VAT, |tax| &tax.name).into();
                self.add_tax(
                    &name,
                    line.vat_rate,
                    true,
                    included_tax(line.price, line.vat_rate) * i64::from(line.quantity),
                );
            }
        }
        self
    }

    pub fn for_parts<'a>(
        state: &State,
        currency: Currency,
        parts: impl IntoIterator<Item = &'a OrderPart>,
    ) -> Option<Self> {
        let mut receipt = Self::empty(currency);
        for part in parts {
            receipt.add(&ShowtimeView::for_places(state, part.showtime, &part.places)?, &part.places);
        }
        Some(receipt)
    }

    fn empty(currency: Currency) -> Self {
        Self {
            currency,
            subtotal: 0,
            discount: 0,
            reductions: Vec::new(),
            without_fees: 0,
            fees: Vec::new(),
            taxes: Vec::new(),
            total: 0,
        }
    }

    /// Adds places of one showtime. Fees with the same name, and taxes with the same name and rate, are merged into one
    /// line.
    fn add(&mut self, view: &ShowtimeView, places: &PricedPlaces) {
        self.add_signed(view, places, 1);
        self.add_reductions(view, places.reductions(), 1);
    }

    /// Takes off the old tickets of an exchange, and adds its charges.
    fn add_exchange(&mut self, order: &Order, views: &[ShowtimeView], exchange: &Exchange) {
        let old: Vec<_> = order.tickets.iter().filter(|ticket| exchange.tickets.contains(&ticket.id)).collect();
        for (index, (part, view)) in (0..).zip(order.parts.iter().zip(views)) {
            let count = |line| old.iter().filter(|ticket| (ticket.part, ticket.line) == (index, line)).count() as u32;
            self.add_signed(view, &part.places.with_quantities(count), -1);
            self.add_reductions(view, part.places.reductions_for(count), -1);
        }
        let Some(view) = views.get(usize::from(exchange.parts.start)) else { return };
        for (name, gross) in [(EXCHANGE_FEE, exchange.amounts.fee), (PRICE_DIFFERENCE, exchange.amounts.kept)] {
            let mut added = 0;
            view.prices.taxes_within(gross, name == EXCHANGE_FEE, &mut |tax, amount| {
                self.add_tax(&tax.name, tax.rate, tax.included, amount);
                added += if tax.included { 0 } else { amount };
            });
            self.add_fee(name, gross - added);
            self.total += gross;
        }
        self.reductions.retain(|reduction| reduction.amount != 0);
        self.fees.retain(|fee| fee.amount != 0);
        self.taxes.retain(|tax| tax.amount != 0);
    }

    fn add_signed(&mut self, view: &ShowtimeView, places: &PricedPlaces, sign: i64) {
        self.subtotal += sign * places.subtotal();
        self.discount += sign * places.discount();
        self.total += sign * places.total();
        self.without_fees += sign * i64::from(places.count_without_fees());
        for (charge, amount) in places.breakdown(&view.prices) {
            let amount = sign * amount;
            match charge {
                Charge::TierFee => self.add_fee(TIER_FEES, amount),
                Charge::Fee(fee) => {
                    let name = view.prices.fees.get(usize::from(fee)).map_or("", |fee| &fee.name);
                    self.add_fee(name, amount);
                }
                Charge::Tax(tax) => {
                    if let Some(tax) = view.prices.taxes.get(usize::from(tax)) {
                        self.add_tax(&tax.name, tax.rate, tax.included, amount);
                    }
                }
            }
        }
    }

    fn add_reductions(&mut self, view: &ShowtimeView, reductions: impl Iterator<Item = (Reason, i64)>, sign: i64) {
        for (reason, amount) in reductions {
            if let Some(same) = self.reductions.iter_mut().find(|reduction| reduction.reason == reason) {
                same.amount += sign * amount;
            } else {
                let code = if let Reason::Code(voucher) = reason { view.code(voucher).map(Box::from) } else { None };
                self.reductions.push(Reduction { reason, code, amount: sign * amount });
            }
        }
    }

    fn add_fee(&mut self, name: &str, amount: i64) {
        match self.fees.iter_mut().find(|fee| *fee.name == *name) {
            Some(fee) => fee.amount += amount,
            None => self.fees.push(Fee { name: name.into(), amount }),
        }
    }

    fn add_tax(&mut self, name: &str, basis_points: u32, included: bool, amount: i64) {
        let is_same = |tax: &&mut Tax| (&*tax.name, tax.basis_points, tax.included) == (name, basis_points, included);
        match self.taxes.iter_mut().find(is_same) {
            Some(tax) => tax.amount += amount,
            None => self.taxes.push(Tax { name: name.into(), basis_points, included, amount }),
        }
    }
}
