//! Reads the terms of places and tickets, and prices parts again after their terms have changed.
//!
//! Rules 10 and earlier stored only amounts. Their terms are worked out here from those amounts, which never change.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{Order, OrderPart};
use crate::catalogue::prices::calculation::{BASIS_POINTS_WHOLE, Discount};
use crate::catalogue::prices::places::{Line, PerOrder, Unit, WithoutFees};
use crate::catalogue::prices::reductions::Reason;
use crate::catalogue::prices::terms::{self, CodeShare, CodeTerms, Terms};
use crate::catalogue::prices::{Per, Prices};
use crate::ids::TicketId;
use crate::rules_version;
use crate::state::State;

/// A part as single places, whose terms can be changed.
pub(crate) struct PartDraft {
    pub(crate) part: OrderPart,
    pub(crate) prices: Arc<Prices>,
    pub(crate) units: Vec<Unit>,
    pub(crate) per_order: PerOrder,
}

impl PartDraft {
    pub(crate) fn all(state: &State, parts: &[OrderPart]) -> Vec<Self> {
        let draft = |part: &OrderPart| {
            let lines = of_lines(state, part, parts);
            let with_terms = |unit: Unit| {
                let terms = lines.get(usize::from(unit.line)).copied().unwrap_or_default();
                Unit { terms, covered: terms.voucher().is_some(), ..unit }
            };
            Self {
                part: part.clone(),
                prices: state.prices_of(part.showtime, part.places.prices).unwrap_or_default(),
                units: part.places.units().map(with_terms).collect(),
                per_order: part.places.per_order(),
            }
        };
        parts.iter().map(draft).collect()
    }

    pub(crate) fn tickets(drafts: &mut [Self]) -> Vec<(&mut Unit, &Prices)> {
        drafts.iter_mut().flat_map(|draft| draft.units.iter_mut().zip(std::iter::repeat(&*draft.prices))).collect()
    }

    /// Prices the drafts together, and rebuilds their parts.
    pub(crate) fn price(state: &State, drafts: &mut [Self], others: &[CodeTerms]) {
        terms::price_beside(&mut Self::tickets(drafts), others, state.meta().rules_version);
        for Self { part, prices, units, per_order } in drafts {
            if !state.follows(rules_version::TERMS) {
                forget(units);
            }
            part.places = part.places.rebuilt(units, prices, *per_order).into();
        }
    }
}

/// Leaves only the amounts, for rules that store no terms.
pub(crate) fn forget(units: &mut [Unit]) {
    for unit in units {
        unit.terms = Terms::default();
    }
}

/// The terms of each line of one of `parts`.
fn of_lines(state: &State, part: &OrderPart, parts: &[OrderPart]) -> Vec<Terms> {
    let places = &part.places;
    if let Some(terms) = &*places.terms {
        return terms.to_vec();
    }
    let read = |line: &Line| {
        let is_free = places.complimentary || places.reason_without_terms(line) == Reason::FreePlace;
        let code = if is_free { None } else { code_from_amounts(state, part, parts, line) };
        Terms { code, is_free, waives_fees: places.without_fees() == Some(WithoutFees::AllPlaces), ..Terms::default() }
    };
    places.lines().map(read).collect()
}

/// The code's present rule if that explains the discount. Otherwise the code has been edited, and the ticket keeps the
/// percentage that it got.
fn code_from_amounts(state: &State, part: &OrderPart, parts: &[OrderPart], line: &Line) -> Option<CodeTerms> {
    let voucher = state.voucher(part.places.voucher()?).filter(|found| line.discount > 0 || found.details.unlocks)?;
    let is_shared = |one: &OrderPart| one.places.voucher() == Some(voucher.id) && one.places.per_order().by_order;
    let of_use = || parts.iter().filter(|other| other.hold == part.hold || (is_shared(part) && is_shared(other)));
    let sum = |amount: fn(&Line) -> i64| -> i64 {
        let lines = of_use().flat_map(|one| one.places.lines()).filter(|line| line.discount > 0);
        lines.map(|line| amount(line) * i64::from(line.quantity)).sum()
    };
    let explains = |(discount, per): &(Discount, Per)| match per {
        _ if discount.currency().is_some_and(|currency| currency != part.places.currency) => false,
        Per::Ticket => discount.amount_off(line.price) == line.discount,
        Per::Order => line.discount > 0 && discount.amount_off(sum(|line| line.price)) == sum(|line| line.discount),
    };
    let basis_points = u32::try_from(line.discount * i64::from(BASIS_POINTS_WHOLE) / line.price.max(1)).ok()?;
    Some(CodeTerms {
        voucher: voucher.id,
        hold: of_use().next()?.hold,
        discount: voucher.details.discount.filter(explains).or(Some((Discount::Share(basis_points), Per::Ticket))),
        max_tickets: voucher.details.max_tickets,
        share: Some(CodeShare { price: line.price, amount: line.discount }),
        kept: 0,
    })
}

/// What an exchange under rules 10 has left of the old ticket's terms. Any further discount counts as a gift.
fn carried_by_amounts(old: Terms, own: Terms, line: &Line) -> Terms {
    let carry = |code: CodeTerms| {
        let most = match code.discount {
            Some((Discount::Amount(_), Per::Order)) => old.code_amount(),
            rule => rule.map_or(0, |(discount, _)| discount.amount_off(line.price)),
        };
        let share = CodeShare { price: line.price, amount: line.discount.min(most) };
        CodeTerms { share: (line.discount > 0).then_some(share), ..code }
    };
    Terms {
        code: old.code.filter(|code| own.code.is_none_or(|own| own.voucher == code.voucher)).map(carry).or(own.code),
        is_free: old.is_free && line.discount > 0 && line.unit_total() == 0,
        waives_fees: old.waives_fees && line.fees == 0,
        ..Terms::default()
    }
}

/// The terms of all tickets of an order, void ones included.
pub(crate) fn of_tickets(state: &State, order: &Order) -> BTreeMap<TicketId, Terms> {
    let lines: Vec<_> = order.parts.iter().map(|part| of_lines(state, part, &order.parts)).collect();
    let own = order
        .tickets
        .iter()
        .filter_map(|ticket| Some((ticket.id, *lines.get(usize::from(ticket.part))?.get(usize::from(ticket.line))?)));
    let mut all: BTreeMap<_, _> = own.collect();
    for (ticket, old) in order.exchanges().iter().flat_map(|one| one.new_tickets(order).zip(&one.replaces)) {
        if order.part_of(ticket).is_some_and(|part| part.places.terms.is_none())
            && let Some((old, line)) = old.and_then(|id| all.get(&id).copied()).zip(ticket.line(order))
        {
            all.entry(ticket.id).and_modify(|own| *own = carried_by_amounts(old, *own, line));
        }
    }
    all
}
