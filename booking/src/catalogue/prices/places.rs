//! The places of a hold or an order part, with their prices frozen at the time of the hold.
//!
//! To keep orders small, only the amounts and the version of the prices are stored. The names and amounts of individual
//! fees and taxes are recalculated from that version (`PricedPlaces::breakdown`).

use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use crate::Added;
use crate::catalogue::prices::Prices;
use crate::catalogue::prices::calculation::{Charge, Surcharges};
use crate::catalogue::prices::terms::{PackageShare, Terms};
use crate::command::AreaQuantity;
use crate::finance::money::Currency;
use crate::ids::{MembershipId, PlanId, VoucherId};
use crate::selling::orders::TicketPlace;

/// A receipt line: tickets of one type at one price. All amounts are per ticket, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Line {
    /// Index of the tier.
    pub tier: u16,
    /// Index of the ticket type in its tier.
    pub ticket_type: u16,
    pub quantity: u32,
    /// Price before the discount.
    pub price: i64,
    /// What the terms take off the price.
    pub discount: i64,
    pub fees: i64,
    /// Taxes that are added to the price. Included taxes are not counted here.
    pub tax: i64,
}

impl Line {
    /// The line of one ticket.
    pub(super) fn of(unit: &Unit, prices: &Prices) -> Self {
        let Unit { tier, ticket_type, price, discount, .. } = *unit;
        let line = Self { tier, ticket_type, quantity: 1, price, discount, fees: 0, tax: 0 };
        let without = (!unit.terms.has_fees()).then_some(WithoutFees::AllPlaces);
        let Surcharges { fees, tax } = line.charges(prices, without, &mut |_, _| {});
        Self { fees, tax, ..line }
    }

    /// The cost of one ticket, including discount, fees and taxes.
    pub fn unit_total(&self) -> i64 {
        self.price - self.discount + self.fees + self.tax
    }

    /// Calls `each` with every fee and tax of one ticket, and returns what they add to its price.
    fn charges(&self, prices: &Prices, without: Option<WithoutFees>, each: &mut dyn FnMut(Charge, i64)) -> Surcharges {
        let price = self.price - self.discount;
        if without.is_some_and(|places| places == WithoutFees::AllPlaces || price == 0) {
            return Surcharges { fees: 0, tax: prices.taxes_on(price, |tax| tax.on_tickets, each) };
        }
        prices.tier(self.tier).map_or_default(|tier| prices.ticket_charges(tier, price, each))
    }
}

/// A seat of a hold or an order, with the line that has its price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedSeat {
    /// Seat number in the plan.
    pub seat: u32,
    /// The index of the seat's price line, for [`PricedPlaces::line`].
    pub line: u16,
}

/// A number of places in one area that share a price line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PricedArea {
    /// Index of the area in the plan.
    pub area: u16,
    pub line: u16,
    pub quantity: u32,
}

// Small fields are packed into one word for speed: the digest hashes each hold three times and each order once.
impl Hash for Line {
    fn hash<H: Hasher>(&self, to: &mut H) {
        let Self { tier, ticket_type, quantity, price, discount, fees, tax } = *self;
        to.write_u64(u64::from(tier) << 48 | u64::from(ticket_type) << 32 | u64::from(quantity));
        for amount in [price, discount, fees, tax] {
            to.write_i64(amount);
        }
    }
}

impl Hash for PricedSeat {
    fn hash<H: Hasher>(&self, to: &mut H) {
        let Self { seat, line } = *self;
        to.write_u64(u64::from(line) << 32 | u64::from(seat));
    }
}

/// Per-order fees and the voucher. Kept separately because few holds have either.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct PerOrder {
    /// Fees per order, in minor units.
    pub fees: i64,
    /// Taxes that are added to those fees, in minor units.
    pub tax: i64,
    /// Whether another part of the same order pays the fixed fees.
    pub waived: bool,
    pub voucher: Option<VoucherId>,
    /// Whether the voucher is used once for all the order's parts together, rather than for this hold.
    pub by_order: bool,
    pub without_fees: Added<WithoutFees, 10>,
    /// Present for the places of an exchange, whose order has already paid its per-order fees.
    pub of_exchange: Added<(), 10>,
}

/// The places for which staff have charged no fees. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum WithoutFees {
    FreePlaces,
    /// The per-order fees are not charged either.
    AllPlaces,
}

/// The places of a hold or an order part, at the prices that the buyer was shown when holding them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PricedPlaces {
    /// The first line. It is stored inline because most holds have only one.
    pub first: Line,
    /// The remaining lines.
    pub more: Box<[Line]>,
    pub seats: Box<[PricedSeat]>,
    pub areas: Box<[PricedArea]>,
    /// The version of the showtime's prices that the lines come from.
    pub prices: u32,
    /// Currency of all amounts.
    pub currency: Currency,
    /// The plan that the place numbers refer to. While the places are held or sold, this is the showtime's plan.
    pub plan: PlanId,
    /// Whether the tickets were given away, in which case all amounts are 0.
    pub complimentary: bool,
    pub per_order: Option<Box<PerOrder>>,
    /// For each line. Empty if no line has any, or if the places were priced under rules 10 or earlier.
    pub terms: Added<Box<[Terms]>, 11>,
}

/// A single place with its price, before places are grouped into lines.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Unit {
    pub(crate) place: TicketPlace,
    /// Index of the line that the place came from; 0 if there are no lines yet.
    pub(crate) line: u16,
    pub(crate) tier: u16,
    pub(crate) ticket_type: u16,
    pub(crate) price: i64,
    /// Whether the voucher applies to this place.
    pub(crate) covered: bool,
    pub(crate) discount: i64,
    pub(crate) terms: Terms,
}

impl Unit {
    pub(crate) fn new(place: TicketPlace, tier: u16, ticket_type: u16, price: i64) -> Self {
        Self { place, line: 0, tier, ticket_type, price, covered: false, discount: 0, terms: Terms::default() }
    }
}

impl PricedPlaces {
    /// Groups units with the same type, price and terms into lines.
    pub(crate) fn from_units(units: &[Unit], number: u32, prices: &Prices, currency: Currency, plan: PlanId) -> Self {
        let mut builder = PricedPlacesBuilder::with_capacity(units.len());
        for unit in units {
            builder.push(unit, prices);
        }
        builder.build(number, prices, currency, plan)
    }

    /// Recalculates the per-order fees, and takes the other fields from `per_order`.
    pub(crate) fn set_per_order(&mut self, prices: &Prices, per_order: PerOrder) {
        let is_waived = *per_order.without_fees == Some(WithoutFees::AllPlaces) || self.is_without_order_fees();
        let Surcharges { fees, tax } = if is_waived {
            Surcharges::default()
        } else {
            prices.order_surcharges(self.subtotal() - self.discount(), self.count(), per_order.waived)
        };
        let per_order = PerOrder { fees, tax, ..per_order };
        self.per_order = (per_order != PerOrder::default()).then(|| Box::new(per_order));
    }

    pub(crate) fn per_order(&self) -> PerOrder {
        self.per_order.as_deref().copied().unwrap_or_default()
    }

    /// Rebuilds the places from units that have been priced again, and gives each unit its new line.
    pub(crate) fn rebuilt(&self, units: &mut [Unit], prices: &Prices, per_order: PerOrder) -> Self {
        let mut builder = PricedPlacesBuilder::with_capacity(units.len());
        for unit in units {
            unit.line = builder.push(unit, prices);
        }
        let mut places = builder.build(self.prices, prices, self.currency, self.plan);
        places.set_per_order(prices, per_order);
        places
    }

    /// How much the total drops, including taxes, if another part pays the fixed per-order fees.
    pub(crate) fn waivable(&self, prices: &Prices) -> i64 {
        let order = |waived| prices.order_surcharges(self.subtotal() - self.discount(), self.count(), waived).total();
        if self.has_order_fees() { order(false) - order(true) } else { 0 }
    }

    /// Removes the fixed per-order fees, because another part pays them.
    pub(crate) fn waive(&mut self, prices: &Prices) {
        let per_order = self.per_order();
        self.set_per_order(prices, PerOrder { waived: true, ..per_order });
    }

    /// Makes the places complimentary by setting all amounts to 0.
    pub(crate) fn make_complimentary(&mut self) {
        for line in std::iter::once(&mut self.first).chain(&mut self.more) {
            (line.price, line.discount, line.fees, line.tax) = (0, 0, 0, 0);
        }
        if let Some(per_order) = &mut self.per_order {
            (per_order.fees, per_order.tax) = (0, 0);
        }
        self.complimentary = true;
        if !self.has_shares() {
            *self.terms = None;
        }
        // The shares stay, because they name the season tickets.
        for terms in self.terms.iter_mut().flatten() {
            let share = terms.share.map(|share| PackageShare { amount: 0, single: 0, ..share });
            *terms = Terms { is_free: true, share, ..Terms::default() };
        }
    }

    /// Rebuilds the places from units of which staff have made some free. Only for rules 10.
    pub(crate) fn with_waiver(&self, units: &[Unit], prices: &Prices, waives_fees: bool) -> Self {
        let mut places = Self::from_units(units, self.prices, prices, self.currency, self.plan);
        let without_fees = if waives_fees { WithoutFees::AllPlaces } else { WithoutFees::FreePlaces };
        let per_order = self.per_order();
        places.set_per_order(prices, PerOrder { without_fees: Added(Some(without_fees)), ..per_order });
        for line in std::iter::once(&mut places.first).chain(&mut places.more) {
            Surcharges { fees: line.fees, tax: line.tax } = line.charges(prices, Some(without_fees), &mut |_, _| {});
        }
        places
    }

    /// Rebuilds the places without per-order fees. With `frees_fees`, those that cost nothing have no fees at all.
    /// Only for rules 10.
    pub(crate) fn for_exchange(&self, units: &[Unit], prices: &Prices, frees_fees: bool) -> Self {
        let places = if frees_fees {
            self.with_waiver(units, prices, false)
        } else {
            Self {
                per_order: self.per_order.clone(),
                ..Self::from_units(units, self.prices, prices, self.currency, self.plan)
            }
        };
        places.without_order_fees()
    }

    /// The places with only some tickets of each line, for a breakdown of their cost.
    #[must_use]
    pub fn with_quantities(&self, quantity_of_line: impl Fn(u16) -> u32) -> Self {
        let mut places = self.clone();
        for (index, line) in (0..).zip(std::iter::once(&mut places.first).chain(&mut places.more)) {
            line.quantity = quantity_of_line(index);
        }
        places.without_order_fees()
    }

    pub(crate) fn without_order_fees(mut self) -> Self {
        let per_order = self.per_order.get_or_insert_default();
        (per_order.fees, per_order.tax, *per_order.of_exchange) = (0, 0, Some(()));
        self
    }

    pub(crate) fn is_of_exchange(&self) -> bool {
        self.per_order().of_exchange.is_some()
    }

    /// Whether any of the places is an evening of a package.
    pub fn has_shares(&self) -> bool {
        self.terms.iter().flatten().any(|terms| terms.share.is_some())
    }

    /// Each place that is an evening of a package, with its share and its line.
    pub fn shares(&self) -> impl Iterator<Item = (TicketPlace, PackageShare, &Line)> {
        self.units().filter_map(|unit| Some((unit.place, self.stored_terms(unit.line)?.share?, self.line(unit.line)?)))
    }

    fn has_order_fees(&self) -> bool {
        self.without_fees() != Some(WithoutFees::AllPlaces) && !self.is_without_order_fees()
    }

    fn is_without_order_fees(&self) -> bool {
        self.is_free_or_package() || self.member_terms().any(|(terms, _)| terms.waives_fees)
    }

    fn is_free_or_package(&self) -> bool {
        let has_no_prices = self.terms.as_ref().is_some_and(|all| all.iter().all(|one| one.has_no_price.is_some()));
        has_no_prices || self.has_shares()
    }

    /// Whether the places would have per-order fees but for a membership.
    pub(crate) fn has_order_fees_waived_by(&self, membership: MembershipId) -> bool {
        let is_by_staff = self.without_fees() == Some(WithoutFees::AllPlaces);
        self.member_terms().any(|(terms, _)| terms.waives_fees && terms.membership == Some(membership))
            && !(is_by_staff || self.is_of_exchange() || self.is_free_or_package())
    }

    pub fn stored_terms(&self, line: u16) -> Option<&Terms> {
        self.terms.as_ref()?.get(usize::from(line))
    }

    fn without_fees_on(&self, line: u16) -> Option<WithoutFees> {
        self.stored_terms(line)
            .map_or(self.without_fees(), |terms| (!terms.has_fees()).then_some(WithoutFees::AllPlaces))
    }

    pub(crate) fn without_fees(&self) -> Option<WithoutFees> {
        *self.per_order.as_ref()?.without_fees
    }

    pub(crate) fn discounted_units(&self) -> impl Iterator<Item = Unit> {
        self.units().map(|unit| Unit { discount: self.line(unit.line).map_or(0, |line| line.discount), ..unit })
    }

    /// Replaces one place of a line with another, without changing any price.
    pub(crate) fn reseat(&mut self, line: u16, from: TicketPlace, to: TicketPlace) {
        let (mut seats, mut areas) = (self.seats.to_vec(), self.areas.to_vec());
        match from {
            TicketPlace::Seat(seat) => {
                if let Some(at) = seats.iter().position(|priced| *priced == PricedSeat { seat, line }) {
                    seats.remove(at);
                }
            }
            TicketPlace::Area(area) => {
                if let Some(priced) = areas.iter_mut().find(|priced| (priced.area, priced.line) == (area, line)) {
                    priced.quantity -= 1;
                }
                areas.retain(|priced| priced.quantity > 0);
            }
        }
        match to {
            TicketPlace::Seat(seat) => seats.push(PricedSeat { seat, line }),
            TicketPlace::Area(area) => match areas.iter_mut().find(|priced| (priced.area, priced.line) == (area, line))
            {
                Some(priced) => priced.quantity += 1,
                None => areas.push(PricedArea { area, line, quantity: 1 }),
            },
        }
        (self.seats, self.areas) = (seats.into(), areas.into());
    }

    /// The places as individual units, without discounts and terms.
    pub(crate) fn units(&self) -> impl Iterator<Item = Unit> {
        let unit = |place, line: u16| {
            self.line(line)
                .map(|priced| Unit { line, ..Unit::new(place, priced.tier, priced.ticket_type, priced.price) })
        };
        let seats = self.seats.iter().filter_map(move |s| unit(TicketPlace::Seat(s.seat), s.line));
        let areas = self.areas.iter().flat_map(move |a| {
            let unit = unit(TicketPlace::Area(a.area), a.line);
            std::iter::repeat_n(unit, a.quantity as usize).flatten()
        });
        seats.chain(areas)
    }

    pub fn places_with_terms(&self) -> impl Iterator<Item = (TicketPlace, Terms)> {
        self.units().map(|unit| (unit.place, unit.terms))
    }

    pub fn lines(&self) -> impl Iterator<Item = &Line> {
        std::iter::once(&self.first).chain(&self.more)
    }

    /// The line with this index: 0 is `first`, and higher indexes are in `more`.
    pub fn line(&self, index: u16) -> Option<&Line> {
        index.checked_sub(1).map_or(Some(&self.first), |further| self.more.get(usize::from(further)))
    }

    pub fn voucher(&self) -> Option<VoucherId> {
        self.per_order.as_ref().and_then(|b| b.voucher)
    }

    /// The sum of all prices before discounts, in minor units.
    pub fn subtotal(&self) -> i64 {
        self.sum(|line| line.price)
    }

    /// The sum of all discounts, in minor units.
    pub fn discount(&self) -> i64 {
        self.sum(|line| line.discount)
    }

    /// The total cost, including discounts, fees and taxes, in minor units.
    pub fn total(&self) -> i64 {
        self.sum(Line::unit_total) + self.order_fees_total()
    }

    /// Fees per order with the taxes on them, in minor units.
    pub fn order_fees_total(&self) -> i64 {
        self.per_order.as_ref().map_or(0, |b| b.fees + b.tax)
    }

    fn sum(&self, amount: impl Fn(&Line) -> i64) -> i64 {
        self.lines().map(|line| amount(line) * i64::from(line.quantity)).sum()
    }

    /// The number of places in each area.
    pub(crate) fn area_quantities(&self) -> Vec<AreaQuantity> {
        let mut sums: Vec<AreaQuantity> = Vec::with_capacity(self.areas.len());
        for priced in &self.areas {
            match sums.iter_mut().find(|sum| sum.area == priced.area) {
                Some(sum) => sum.quantity += priced.quantity,
                None => sums.push(AreaQuantity { area: priced.area, quantity: priced.quantity }),
            }
        }
        sums
    }

    /// The number of tickets of one type.
    pub(crate) fn count_of(&self, tier: u16, ticket_type: u16) -> u32 {
        let lines = self.lines().filter(|l| (l.tier, l.ticket_type) == (tier, ticket_type));
        lines.map(|line| line.quantity).sum()
    }

    /// The number of places.
    pub fn count(&self) -> u32 {
        self.lines().map(|line| line.quantity).sum()
    }

    /// The total of each fee and tax in minor units, in the order in which `prices` lists them. Taxes that are included
    /// in the prices are listed too.
    pub fn breakdown(&self, prices: &Prices) -> SmallVec<(Charge, i64), 4> {
        let mut parts = SmallVec::<(Charge, i64), 4>::new();
        if self.complimentary {
            return parts;
        }
        let mut add = |part: Charge, amount: i64| match parts.iter_mut().find(|(existing, _)| *existing == part) {
            Some((_, sum)) => *sum += amount,
            None => parts.push((part, amount)),
        };
        for (index, line) in (0..).zip(self.lines()) {
            let quantity = i64::from(line.quantity);
            line.charges(prices, self.without_fees_on(index), &mut |part, amount| add(part, amount * quantity));
        }
        if self.has_order_fees() && !self.is_of_exchange() {
            let waived = self.per_order.as_ref().is_some_and(|b| b.waived);
            prices.order_charges(self.subtotal() - self.discount(), waived, &mut add);
        }
        parts.sort_unstable_by_key(|(part, _)| *part);
        parts
    }

    /// Whether the lines, places and prices are consistent. Used by the invariants.
    pub(crate) fn is_consistent(&self, prices: &Prices) -> bool {
        let counted = |index: usize| {
            let seats = self.seats.iter().filter(|s| usize::from(s.line) == index).count();
            let areas = self.areas.iter().filter(|a| usize::from(a.line) == index).map(|a| a.quantity as usize);
            seats + areas.sum::<usize>()
        };
        let is_correct = |index: u16, line: &Line| match prices.tier(line.tier) {
            _ if self.complimentary => line.unit_total() == 0 && line.price == 0,
            Some(_) => {
                let extra = line.charges(prices, self.without_fees_on(index), &mut |_, _| {});
                (extra.fees, extra.tax) == (line.fees, line.tax)
                    && (0..=line.price).contains(&line.discount)
                    && self.stored_terms(index).map_or(self.terms.is_none(), |terms| terms.fits(line))
                    && prices.ticket_type(line.tier, line.ticket_type).is_some()
            }
            None => false,
        };
        let parts: i64 =
            self.breakdown(prices).iter().filter(|(part, _)| prices.is_on_top(*part)).map(|(_, sum)| sum).sum();
        self.lines().enumerate().all(|(i, line)| counted(i) == line.quantity as usize && is_correct(i as u16, line))
            && self.subtotal() - self.discount() + parts == self.total()
    }
}

impl Prices {
    /// Whether a fee or tax is added to the price, rather than included in it.
    pub fn is_on_top(&self, part: Charge) -> bool {
        match part {
            Charge::TierFee | Charge::Fee(_) => true,
            Charge::Tax(tax) => self.taxes.get(usize::from(tax)).is_some_and(|tax| !tax.included),
        }
    }
}

/// Builds [`PricedPlaces`] one unit at a time, grouping units with the same type, price and terms into lines.
pub(crate) struct PricedPlacesBuilder {
    first: Option<Line>,
    more: Vec<Line>,
    /// Ends with the last line that has any, so that an ordinary hold allocates nothing.
    terms: Vec<Terms>,
    seats: Vec<PricedSeat>,
    areas: Vec<PricedArea>,
}

impl PricedPlacesBuilder {
    pub(crate) fn with_capacity(count: usize) -> Self {
        Self { first: None, more: Vec::new(), terms: Vec::new(), seats: Vec::with_capacity(count), areas: Vec::new() }
    }

    /// Returns the index of the unit's line.
    pub(crate) fn push(&mut self, unit: &Unit, prices: &Prices) -> u16 {
        let line = self.line_of(unit, prices);
        match unit.place {
            TicketPlace::Seat(seat) => self.seats.push(PricedSeat { seat, line }),
            TicketPlace::Area(area) => match self.areas.iter_mut().find(|a| a.area == area && a.line == line) {
                Some(existing) => existing.quantity += 1,
                None => self.areas.push(PricedArea { area, line, quantity: 1 }),
            },
        }
        line
    }

    fn line_of(&mut self, unit: &Unit, prices: &Prices) -> u16 {
        let key = |l: &Line| (l.tier, l.ticket_type, l.price, l.discount);
        let unit_key = (unit.tier, unit.ticket_type, unit.price, unit.discount);
        for (index, line) in (0_u16..).zip(self.first.iter_mut().chain(&mut self.more)) {
            if key(line) == unit_key && self.terms.get(usize::from(index)).copied().unwrap_or_default() == unit.terms {
                line.quantity += 1;
                return index;
            }
        }
        match self.first {
            None => self.first = Some(Line::of(unit, prices)),
            Some(_) => self.more.push(Line::of(unit, prices)),
        }
        if unit.terms != Terms::default() {
            self.terms.resize(self.more.len(), Terms::default());
            self.terms.push(unit.terms);
        }
        self.more.len() as u16
    }

    /// Finishes the places and adds the per-order fees.
    pub(crate) fn build(mut self, number: u32, prices: &Prices, currency: Currency, plan: PlanId) -> PricedPlaces {
        let terms = Added((!self.terms.is_empty()).then(|| {
            self.terms.resize(self.more.len() + 1, Terms::default());
            self.terms.into()
        }));
        let (first, more) = (self.first.unwrap_or_default(), self.more.into());
        let (seats, areas) = (self.seats.into(), self.areas.into());
        let mut places = PricedPlaces {
            first,
            more,
            seats,
            areas,
            prices: number,
            currency,
            plan,
            complimentary: false,
            per_order: None,
            terms,
        };
        if !prices.fees.is_empty() {
            places.set_per_order(prices, PerOrder::default());
        }
        places
    }
}
