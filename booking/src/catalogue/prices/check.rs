//! Validates the prices that staff enter: limits, names and categories. Each rejection names the invalid field.

use std::collections::BTreeMap;

use crate::catalogue::plans::Plan;
use crate::catalogue::prices::calculation::BASIS_POINTS_WHOLE;
use crate::catalogue::prices::{Fee, FeeAmount, PriceTier, Prices, Tax, TaxKind, TicketType};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::text;
use crate::limits;

/// Validates the prices, and returns the index of the tier that covers each category of the plan.
pub(crate) fn check(prices: &Prices, plan: &Plan) -> Result<Vec<Option<u16>>, Rejection> {
    check_fees(&prices.fees)?;
    check_taxes(&prices.taxes)?;
    text::count("price_tiers", prices.tiers.len(), 1, limits::TIERS_MAX)?;
    let quotas: BTreeMap<_, _> = prices.types_with_quota().map(|limited| (&limited.id, limited.quota)).collect();
    let mut tier_of_category = vec![None; plan.categories.len()];
    for (index, tier) in prices.tiers.iter().enumerate() {
        check_id("price_tiers.id", &tier.id)?;
        text::name("price_tiers.name", &tier.name)?;
        text::between("price_tiers.fees", tier.fees, 0, limits::AMOUNT_MAX)?;
        if prices.tiers.iter().skip(index + 1).any(|other| other.id == tier.id) {
            return Err(Violation::DuplicateTier { id: tier.id.clone() }.into());
        }
        check_ticket_types(tier)?;
        let differs = |own: &&TicketType| quotas.get(&own.id).is_some_and(|quota| *quota != own.quota);
        if let Some(ticket_type) = tier.types.iter().find(differs) {
            return Err(Violation::QuotasDiffer { id: ticket_type.id.clone() }.into());
        }
        for name in &tier.categories {
            let at = plan.categories.iter().position(|c| c.name == *name);
            let slot = at.and_then(|at| tier_of_category.get_mut(at));
            let slot = slot.ok_or_else(|| Violation::UnknownCategory { name: name.clone() })?;
            if slot.replace(index as u16).is_some() {
                return Err(Violation::CategoryInTwoTiers { name: name.clone() }.into());
            }
        }
    }
    Ok(tier_of_category)
}

fn check_id(field: &str, value: &str) -> Result<(), Rejection> {
    text::name(field, value)?;
    text::at_most(field, value, limits::LABEL_CHARS_MAX)
}

fn check_ticket_types(tier: &PriceTier) -> Result<(), Rejection> {
    text::count("price_tiers.ticket_types", tier.types.len(), 1, limits::TICKET_TYPES_MAX)?;
    // "Sold out" and the waitlist rely on every free place being on sale with the default type.
    if tier.default_type().is_none() && tier.types.iter().any(|ticket_type| !ticket_type.hidden) {
        let (is_for_companions, tier) = (!tier.types.iter().any(TicketType::is_for_everybody), tier.name.clone());
        let violation = if is_for_companions {
            Violation::OnlyCompanionTypes { tier }
        } else {
            Violation::EveryTypeHasQuota { tier }
        };
        return Err(violation.into());
    }
    if let [only] = &tier.types[..]
        && only.id.is_empty()
        && !only.hidden
    {
        return check_amounts(only, "price_tiers");
    }
    for (index, ticket_type) in tier.types.iter().enumerate() {
        check_id("price_tiers.ticket_types.id", &ticket_type.id)?;
        text::name("price_tiers.ticket_types.name", &ticket_type.name)?;
        let description_field = "price_tiers.ticket_types.description";
        text::at_most(description_field, &ticket_type.description, limits::TICKET_TYPE_TEXT_CHARS_MAX)?;
        check_amounts(ticket_type, "price_tiers.ticket_types")?;
        if tier.types.iter().skip(index + 1).any(|other| other.id == ticket_type.id) {
            return Err(Violation::DuplicateTicketType { tier: tier.id.clone(), id: ticket_type.id.clone() }.into());
        }
    }
    Ok(())
}

fn check_amounts(ticket_type: &TicketType, path: &str) -> Result<(), Rejection> {
    text::between(&format!("{path}.price"), ticket_type.price, 0, limits::AMOUNT_MAX)?;
    text::between(&format!("{path}.min_per_order"), ticket_type.min_per_order, 1, limits::PLACES_PER_ORDER_MAX)?;
    let (min, max) = (ticket_type.min_per_order, limits::PLACES_PER_ORDER_MAX);
    text::between(&format!("{path}.max_per_order"), ticket_type.max_per_order, min, max)?;
    text::between(&format!("{path}.quota"), ticket_type.quota.unwrap_or(0), 0, limits::PLAN_PLACES_MAX)?;
    let early = format!("{path}.early_prices");
    text::count(&early, ticket_type.early.len(), 0, limits::EARLY_PRICES_MAX)?;
    for price in &ticket_type.early {
        text::between(&format!("{early}.price"), price.price, 0, limits::AMOUNT_MAX)?;
    }
    let dated = ticket_type.early.iter().filter(|early| early.tickets.is_none());
    if !dated.is_sorted_by(|a, b| a.until_ms < b.until_ms) {
        return Err(Violation::EarlyPricesOutOfOrder { early: early.into() }.into());
    }
    for (step, tickets) in ticket_type.steps() {
        text::between(&format!("{early}.tickets"), tickets, 1, limits::PLAN_PLACES_MAX)?;
        // A step's tickets are recognized by their price.
        if step.price >= ticket_type.price || ticket_type.early.iter().filter(|one| one.price == step.price).count() > 1
        {
            return Err(Violation::StepPrice.into());
        }
    }
    Ok(())
}

pub(crate) fn check_fees(fees: &[Fee]) -> Result<(), Rejection> {
    text::count("fees", fees.len(), 0, limits::FEES_MAX)?;
    for (index, fee) in fees.iter().enumerate() {
        check_id("fees.name", &fee.name)?;
        match fee.amount {
            FeeAmount::Absolute(amount) => text::between("fees.amount", amount, 0, limits::AMOUNT_MAX)?,
            FeeAmount::Share(basis_points) => text::between("fees.basis_points", basis_points, 0, BASIS_POINTS_WHOLE)?,
        }
        if fees.iter().skip(index + 1).any(|other| other.name == fee.name) {
            return Err(Violation::DuplicateFee { name: fee.name.clone() }.into());
        }
    }
    Ok(())
}

pub(crate) fn check_taxes(taxes: &[Tax]) -> Result<(), Rejection> {
    text::count("taxes", taxes.len(), 0, limits::TAXES_MAX)?;
    for (index, tax) in taxes.iter().enumerate() {
        check_id("taxes.name", &tax.name)?;
        text::between("taxes.basis_points", tax.rate, 0, BASIS_POINTS_WHOLE)?;
        if !tax.on_tickets && !tax.on_fees {
            return Err(Violation::TaxWithoutBase { name: tax.name.clone() }.into());
        }
        if taxes.iter().skip(index + 1).any(|other| other.name == tax.name) {
            return Err(Violation::DuplicateTax { name: tax.name.clone() }.into());
        }
    }
    for (what, on) in [("tickets", (|t: &Tax| t.on_tickets) as fn(&Tax) -> bool), ("fees", |t: &Tax| t.on_fees)] {
        if taxes.iter().filter(|t| on(t) && *t.kind == Some(TaxKind::Vat)).count() > 1 {
            return Err(Violation::DuplicateVat { what: what.into() }.into());
        }
        // Jurisdictions differ on the base of an added tax when the price already includes another tax, so included and
        // added taxes cannot be mixed.
        let mut included = taxes.iter().filter(|t| on(t)).map(|t| t.included);
        if let Some(first) = included.next()
            && included.any(|other| other != first)
        {
            return Err(Violation::MixedTaxes { what: what.into() }.into());
        }
    }
    Ok(())
}

/// Checks that existing tiers keep their ids and positions once places have been held, because tickets, counts and
/// vouchers refer to the tiers. Prices can change, and new tiers can be appended.
pub(crate) fn check_tiers_kept(old: &Prices, new: &Prices) -> Result<(), Rejection> {
    let kept = old.tiers.len() <= new.tiers.len() && old.tiers.iter().zip(&new.tiers).all(|(a, b)| a.id == b.id);
    if kept {
        return Ok(());
    }
    Err(Conflict::TiersInUse.into())
}
