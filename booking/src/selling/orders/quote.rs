//! Prices some holds and lines as one order. The preview and the order take the same steps, so they cannot disagree.

use std::sync::Arc;

use super::lines::{self, OrderLine};
use super::new_lines::{self, SoldBy};
use super::{Buyer, OrderPart, Waiver, placing};
use crate::command::NewLines;
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::finance::money::Money;
use crate::finance::refunds::resale;
use crate::ids::{CustomerId, HoldId, OrganizationId};
use crate::selling::holds::Hold;
use crate::selling::memberships::buying;
use crate::selling::promo_codes::redemption;
use crate::state::State;
use crate::{limits, rules_version};

#[derive(Debug, Clone)]
pub struct Quote {
    pub organization: OrganizationId,
    pub total: Money,
    pub parts: Box<[OrderPart]>,
    pub waiver: Option<Waiver>,
    pub lines: Vec<OrderLine>,
}

/// The steps, in their order.
impl Quote {
    pub(crate) const fn new(SoldBy { organization, currency }: SoldBy, parts: Box<[OrderPart]>) -> Self {
        Self { organization, total: Money { amount: 0, currency }, parts, waiver: None, lines: Vec::new() }
    }

    /// Takes the prices of the holds, and applies the promo codes that concern the whole order.
    pub(super) fn of_holds(
        state: &State,
        seller: SoldBy,
        holds: &[Arc<Hold>],
        voucher: Option<&str>,
    ) -> Result<Self, Rejection> {
        let mut parts: Box<[OrderPart]> = holds.iter().map(|hold| placing::part_from_hold(hold)).collect();
        redemption::for_order(state, voucher, seller.organization, holds, state.now_ms(), &mut parts)?;
        Ok(Self::new(seller, parts))
    }

    /// Applies the waiver, and charges fixed fees once. Without a waiver, reservations keep theirs.
    pub(crate) fn waive(&mut self, state: &State, waiver: Option<&Waiver>) -> Result<(), Rejection> {
        let parts = &mut self.parts;
        // A waiver can bring back the fees of a reservation, so it must come first. Rules 10 had it last.
        let is_waiver_first = state.follows(rules_version::TERMS);
        if !is_waiver_first {
            charge_order_fees_once(state, parts);
        }
        waiver.map_or(Ok(()), |waiver| waiver.apply(state, parts))?;
        if is_waiver_first {
            charge_order_fees_once(state, parts);
        }
        self.waiver = waiver.cloned().or_else(|| Waiver::of_reservations(state, parts.iter().map(|part| part.hold)));
        Ok(())
    }

    /// `buyer` is missing in a preview, and comes with the customer that staff have named.
    pub(super) fn add_lines(
        &mut self,
        state: &State,
        holds: &[Arc<Hold>],
        wanted: &NewLines,
        staff: Option<OrganizationId>,
        buyer: Option<(&Buyer, Option<CustomerId>)>,
    ) -> Result<(), Rejection> {
        let seller = SoldBy { organization: self.organization, currency: self.total.currency };
        self.lines = new_lines::price(state, holds, wanted, staff, seller)?;
        let buyer = buyer.map(|(buyer, customer)| (self.organization, buyer, customer));
        buying::join(state, (holds, &self.lines), buyer, &mut self.parts)
    }

    pub(super) fn give_away(&mut self) {
        for part in &mut self.parts {
            part.places.make_complimentary();
        }
        for line in &mut self.lines {
            line.price = 0;
        }
    }

    /// Adds up the total, unless a returned place would be sold too cheaply.
    pub(crate) fn finish(mut self, state: &State) -> Result<Self, Rejection> {
        resale::check_prices(state, resale::places_of(&self.parts))?;
        self.total.amount = self.parts.iter().map(|part| part.places.total()).sum::<i64>() + lines::total(&self.lines);
        Ok(self)
    }
}

/// Charges fixed per-order fees only once, on the part where they are highest. An order therefore never costs more than
/// the sum of its holds.
fn charge_order_fees_once(state: &State, parts: &mut [OrderPart]) {
    if parts.len() < 2 {
        return;
    }
    let prices = |part: &OrderPart| state.prices_of(part.showtime, part.places.prices);
    let fees: Vec<i64> =
        parts.iter().map(|p| prices(p).map_or(0, |part_prices| p.places.waivable(&part_prices))).collect();
    let highest = fees.iter().copied().max().unwrap_or(0);
    let payer = fees.iter().position(|fee| *fee == highest);
    for (nth, (part, fee)) in parts.iter_mut().zip(fees).enumerate() {
        if fee > 0
            && Some(nth) != payer
            && let Some(part_prices) = prices(part)
        {
            part.places.waive(&part_prices);
        }
    }
}

impl State {
    /// What an order of some holds would cost now, or why its holds or voucher would be rejected.
    pub fn quote(
        &self,
        holds: &[HoldId],
        staff: Option<OrganizationId>,
        voucher: Option<&str>,
        waiver: Option<&Waiver>,
    ) -> Result<Quote, Rejection> {
        holds.first().ok_or(Rejection::NotFound(Resource::Hold))?;
        self.quote_with_lines(holds, &NewLines::default(), staff, voucher, waiver)
    }

    pub fn quote_with_lines(
        &self,
        holds: &[HoldId],
        wanted: &NewLines,
        staff: Option<OrganizationId>,
        voucher: Option<&str>,
        waiver: Option<&Waiver>,
    ) -> Result<Quote, Rejection> {
        if holds.len() > limits::HOLDS_PER_ORDER_MAX {
            return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
        }
        let holds = placing::check_sale_holds(self, &self.with_package_dates(holds), staff)?;
        let mut quote = Quote::of_holds(self, new_lines::seller(self, &holds, wanted, staff)?, &holds, voucher)?;
        quote.waive(self, waiver)?;
        quote.add_lines(self, &holds, wanted, staff, None)?;
        quote.finish(self)
    }
}
