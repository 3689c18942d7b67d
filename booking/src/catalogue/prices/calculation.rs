//! Calculates fees, taxes and discounts. All price arithmetic is here, and uses only integers.
//!
//! Amounts are rounded half up to a minor unit in these places, and nowhere else:
//! 1. a percentage discount, per ticket or on all covered tickets together (then split into whole minor units);
//! 2. a percentage fee, on one ticket's discounted price or on the prices of all tickets in a hold;
//! 3. each tax separately, on one ticket's price, on one ticket's fees, and on a hold's per-order fees.
//!
//! Equal tickets are calculated once and multiplied, so n of them cost exactly n times as much as one. An included tax
//! is extracted from the price (`price × rate / (1 + all included rates)`) and changes no total.
//!
//! Within the bounds in `limits`, no sum exceeds 3 × 10¹⁴; `tests/rules/money.rs` tests at those bounds.

use crate::catalogue::prices::{FeeAmount, Per, PriceTier, Prices, Tax, vat};
use crate::finance::money::Money;
use crate::rules_version;
use crate::state::State;
use serde::{Deserialize, Serialize};

/// 100% in basis points.
pub const BASIS_POINTS_WHOLE: u32 = 10_000;

/// `amount × numerator / denominator`, rounded half up; for amounts that are not negative.
fn fraction(amount: i64, numerator: u32, denominator: u32) -> i64 {
    let (numerator, denominator) = (i64::from(numerator), i64::from(denominator.max(1)));
    (amount.saturating_mul(numerator).saturating_mul(2).saturating_add(denominator)) / denominator.saturating_mul(2)
}

/// A share of an amount in basis points, rounded half up.
pub fn share(amount: i64, basis_points: u32) -> i64 {
    fraction(amount, basis_points, BASIS_POINTS_WHOLE)
}

/// The tax included in a non-negative gross amount, at a rate in basis points, rounded half up.
pub fn included_tax(gross: i64, rate: u32) -> i64 {
    fraction(gross, rate, BASIS_POINTS_WHOLE.saturating_add(rate))
}

/// A price or a fee with its taxes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct TaxedAmount {
    /// The amount including added taxes, in minor units.
    pub gross: i64,
    /// The sum of all tax rates that apply, in basis points.
    pub rate: u32,
    /// The sum of all taxes, included or added, in minor units.
    pub tax: i64,
    /// The part of `rate` that is VAT.
    pub vat_rate: u32,
    /// The part of `tax` that is not VAT, in minor units.
    pub levy: i64,
}

impl Tax {
    pub(crate) const fn applies_to(&self, is_fee: bool) -> bool {
        if is_fee { self.on_fees } else { self.on_tickets }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Discount {
    /// A percentage off, in basis points.
    Share(u32),
    /// A fixed amount off. The price never drops below zero.
    Amount(Money),
    /// A fixed price, which applies only if it is lower.
    Fixed(Money),
}

impl Discount {
    pub(crate) fn check(&self) -> Result<(), crate::Rejection> {
        use crate::command::text::between;
        match self {
            Self::Share(basis_points) => between("discount.basis_points", *basis_points, 1, BASIS_POINTS_WHOLE),
            Self::Amount(money) => between("discount.amount", money.amount, 1, crate::limits::AMOUNT_MAX),
            Self::Fixed(money) => between("discount.fixed_price", money.amount, 0, crate::limits::AMOUNT_MAX),
        }
    }

    /// The discount's currency; `None` for a percentage, which works with any currency.
    pub fn currency(&self) -> Option<crate::finance::money::Currency> {
        match self {
            Self::Share(_) => None,
            Self::Amount(money) | Self::Fixed(money) => Some(money.currency),
        }
    }

    /// How much the discount takes off an amount: at least 0, and at most the whole amount.
    pub fn amount_off(&self, amount: i64) -> i64 {
        match self {
            Self::Share(basis_points) => share(amount, *basis_points).min(amount),
            Self::Amount(money) => money.amount.min(amount),
            Self::Fixed(money) => (amount - money.amount).max(0),
        }
    }
}

/// The fees and taxes that are added to one ticket, or once to a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Surcharges {
    /// All fees, in minor units.
    pub fees: i64,
    /// All taxes that are added to the price, in minor units.
    pub tax: i64,
}

impl Surcharges {
    pub const fn total(self) -> i64 {
        self.fees.saturating_add(self.tax)
    }
}

/// Identifies one fee or tax in a price breakdown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Charge {
    /// The tier's unnamed fee.
    TierFee,
    /// An index into [`Prices::fees`].
    Fee(u16),
    /// An index into [`Prices::taxes`].
    Tax(u16),
}

impl Prices {
    /// Calls `each` with every fee and tax of one ticket at a discounted price, and returns what they add to the price.
    pub fn ticket_charges(&self, tier: &PriceTier, price: i64, each: &mut dyn FnMut(Charge, i64)) -> Surcharges {
        let mut surcharges = Surcharges { fees: tier.fees, tax: 0 };
        if tier.fees != 0 {
            each(Charge::TierFee, tier.fees);
        }
        if self.fees.is_empty() && self.taxes.is_empty() {
            return surcharges;
        }
        for (fee, amount) in self.fees_per(Per::Ticket, price, false) {
            each(Charge::Fee(fee), amount);
            surcharges.fees = surcharges.fees.saturating_add(amount);
        }
        let fees = surcharges.fees;
        surcharges.tax = self.taxes_on(price, |tax| tax.on_tickets, each).saturating_add(self.taxes_on(
            fees,
            |tax| tax.on_fees,
            each,
        ));
        surcharges
    }

    /// Calls `each` with every per-order fee and its taxes, and returns what they add to the hold. `prices` is the sum
    /// of the discounted ticket prices. `waived` means that another hold of the same order pays the fixed fees.
    pub fn order_charges(&self, prices: i64, waived: bool, each: &mut dyn FnMut(Charge, i64)) -> Surcharges {
        let mut surcharges = Surcharges::default();
        for (fee, amount) in self.fees_per(Per::Order, prices, waived) {
            each(Charge::Fee(fee), amount);
            surcharges.fees = surcharges.fees.saturating_add(amount);
        }
        surcharges.tax = self.taxes_on(surcharges.fees, |tax| tax.on_fees, each);
        surcharges
    }

    /// The cost of a ticket at a discounted price, with added taxes but without fees, in minor units.
    pub fn without_fees(&self, price: i64) -> i64 {
        price.saturating_add(self.taxes_on(price, |tax| tax.on_tickets, &mut |_, _| {}))
    }

    /// Calculates the taxes on a ticket's discounted price or, if `is_fee` is set, on its fees.
    pub fn taxed(&self, amount: i64, is_fee: bool) -> TaxedAmount {
        let (applies, vat) = (|tax: &Tax| tax.applies_to(is_fee), self.vat(is_fee));
        let (mut tax, mut levy) = (0_i64, 0_i64);
        let on_top = self.taxes_on(amount, applies, &mut |charge, due| {
            tax = tax.saturating_add(due);
            if vat.is_none_or(|(index, _)| charge != Charge::Tax(index)) {
                levy = levy.saturating_add(due);
            }
        });
        let rate = self.taxes.iter().filter(|tax| applies(tax)).map(|tax| tax.rate).sum();
        TaxedAmount {
            gross: amount.saturating_add(on_top),
            rate,
            tax,
            vat_rate: vat.map_or(0, |(_, vat)| vat.rate),
            levy,
        }
    }

    /// Calls `each` with the taxes in an amount that includes them all, even those that are added to prices.
    pub fn taxes_within(&self, gross: i64, is_fee: bool, each: &mut dyn FnMut(&Tax, i64)) -> TaxedAmount {
        let (taxes, vat) = (|| self.taxes.iter().filter(|tax| tax.applies_to(is_fee)), self.vat(is_fee));
        let (rate, vat_rate) = (taxes().map(|tax| tax.rate).sum(), vat.map_or(0, |(_, vat)| vat.rate));
        let due = |own_rate| fraction(gross, own_rate, BASIS_POINTS_WHOLE.saturating_add(rate));
        taxes().for_each(|tax| each(tax, due(tax.rate)));
        let tax: i64 = taxes().map(|tax| due(tax.rate)).sum();
        TaxedAmount { gross, rate, tax, vat_rate, levy: tax.saturating_sub(due(vat_rate)) }
    }

    /// The VAT on tickets or on fees, with its index.
    pub(crate) fn vat(&self, is_fee: bool) -> Option<(u16, &Tax)> {
        vat::find(&self.taxes, is_fee)
    }

    /// The cost of one ticket of a type at a price, including per-ticket fees and taxes, in minor units.
    pub fn ticket_total(&self, tier: u16, ticket_type: u16, price: i64) -> i64 {
        if self.ticket_type(tier, ticket_type).is_some_and(|found| found.companion.is_some()) {
            return self.without_fees(price);
        }
        let surcharges =
            self.tier(tier).map_or_else(Surcharges::default, |tier| self.ticket_charges(tier, price, &mut |_, _| {}));
        price.saturating_add(surcharges.total())
    }

    /// The per-order fees and their taxes for a hold; zero if it has no tickets.
    pub fn order_surcharges(&self, prices: i64, tickets: u32, waived: bool) -> Surcharges {
        if tickets == 0 || self.fees.is_empty() {
            return Surcharges::default();
        }
        self.order_charges(prices, waived, &mut |_, _| {})
    }

    fn fees_per(&self, per: Per, prices: i64, waived: bool) -> impl Iterator<Item = (u16, i64)> {
        let matching = (0_u16..).zip(&self.fees).filter(move |(_, fee)| fee.per == per);
        matching.filter_map(move |(index, fee)| match fee.amount {
            FeeAmount::Absolute(_) if waived => None,
            FeeAmount::Absolute(amount) => Some((index, amount)),
            FeeAmount::Share(basis_points) => Some((index, share(prices, basis_points))),
        })
    }

    /// Calls `each` with every tax on an amount, and returns the sum of those that are added to it.
    pub(super) fn taxes_on(&self, amount: i64, on: impl Fn(&Tax) -> bool, each: &mut dyn FnMut(Charge, i64)) -> i64 {
        let taxes = || (0_u16..).zip(&self.taxes).filter(|(_, tax)| on(tax));
        let included_rate: u32 = taxes().filter(|(_, tax)| tax.included).map(|(_, tax)| tax.rate).sum();
        let mut on_top = 0_i64;
        for (index, tax) in taxes() {
            let base = if tax.included { BASIS_POINTS_WHOLE.saturating_add(included_rate) } else { BASIS_POINTS_WHOLE };
            let due = fraction(amount, tax.rate, base);
            each(Charge::Tax(index), due);
            if !tax.included {
                on_top = on_top.saturating_add(due);
            }
        }
        on_top
    }
}

impl State {
    /// As [`Prices::ticket_total`], but a ticket whose list price is nothing has no fees.
    pub fn ticket_total(&self, prices: &Prices, tier: u16, ticket_type: u16, price: i64) -> i64 {
        let is_free = price == 0 && self.follows(rules_version::FREE_WITHOUT_FEES);
        if is_free { 0 } else { prices.ticket_total(tier, ticket_type, price) }
    }
}

/// Splits a discount among prices, in proportion and in whole minor units. The shares add up to the discount, and none
/// exceeds its price.
pub(crate) fn split_discount(discount: i64, prices: &[i64]) -> Vec<i64> {
    let total: i64 = prices.iter().sum();
    let (mut running_total, mut allocated) = (0_i64, 0_i64);
    let each = prices.iter().map(|price| {
        running_total = running_total.saturating_add(*price);
        // Uses 128 bits: each factor can be a hundred times the highest price, so the product could overflow 64 bits.
        let upto = i128::from(discount) * i128::from(running_total) / i128::from(total.max(1));
        let upto = i64::try_from(upto).unwrap_or(allocated);
        let portion = upto.saturating_sub(allocated);
        allocated = upto;
        portion
    });
    each.collect()
}
