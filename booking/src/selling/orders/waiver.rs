//! What staff give away with an order or a reservation at the box office: some of its places, or its fees.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::places::{Unit, WithoutFees};
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::text;
use crate::ids::HoldId;
use crate::selling::orders::terms::PartDraft;
use crate::selling::orders::{Order, OrderPart, Payment, Ticket};
use crate::state::State;
use crate::{limits, rules_version};

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Waiver {
    /// Such as "Press". Buyers do not see it. For an order that is complimentary as a whole, only this is set.
    pub reason: Box<str>,
    /// This many of the dearest places cost nothing, so the teachers go free and not the pupils.
    pub free_places: u32,
    pub waives_fees: bool,
}

/// Among places that are equally dear the showtimes take turns, so a school has free teachers on each of its nights.
fn dearest_first<'d>(state: &State, drafts: &'d mut [PartDraft]) -> impl Iterator<Item = &'d mut Unit> + use<'d> {
    let step = u32::from(state.follows(rules_version::FREE_PLACES_IN_TURNS));
    let (mut turns, mut ranked) = (BTreeMap::new(), Vec::new());
    for PartDraft { part, units, .. } in drafts {
        for unit in units {
            let price = unit.price - unit.terms.best_amount();
            let turn = turns.entry((part.showtime, price)).or_insert(0);
            *turn += step;
            ranked.push(((Reverse(price), *turn), unit));
        }
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, unit)| unit)
}

impl Waiver {
    /// Gives the parts these terms in place of an earlier waiver. A free place keeps its price and has it all as a
    /// discount, for the reports.
    pub(crate) fn apply(&self, state: &State, parts: &mut [OrderPart]) -> Result<(), Rejection> {
        text::at_most("waiver.reason", &self.reason, limits::NAME_CHARS_MAX)?;
        text::between("waiver.free_places", self.free_places, 0, parts.iter().map(|part| part.places.count()).sum())?;
        if !state.follows(rules_version::TERMS) {
            return self.apply_without_terms(state, parts);
        } else if self.free_places > 0 && parts.iter().any(|part| part.places.has_shares()) {
            return Err(Violation::PackageWithFreePlaces.into());
        }
        let mut drafts = PartDraft::all(state, parts);
        for (nth, unit) in (0..).zip(dearest_first(state, &mut drafts)) {
            (unit.terms.is_free, unit.terms.waives_fees) = (nth < self.free_places, self.waives_fees);
        }
        for draft in &mut drafts {
            *draft.per_order.without_fees = self.waives_fees.then_some(WithoutFees::AllPlaces);
        }
        PartDraft::price(state, &mut drafts, &[]);
        parts.iter_mut().zip(drafts).for_each(|(part, draft)| *part = draft.part);
        Ok(())
    }

    /// What the reservations among some holds were given, together.
    pub(crate) fn of_reservations(state: &State, holds: impl IntoIterator<Item = HoldId>) -> Option<Self> {
        let each = holds.into_iter().filter_map(|id| {
            let (reason, places) = (state.reservation(id)?.waiver_reason.0.clone()?, &state.hold(id)?.places);
            let free = places.lines().zip(places.terms.iter().flatten()).filter(|(_, terms)| terms.is_free);
            Some(Self {
                reason,
                free_places: free.map(|(line, _)| line.quantity).sum(),
                waives_fees: places.count_without_fees() > 0,
            })
        });
        each.reduce(|all, one| Self {
            free_places: all.free_places + one.free_places,
            waives_fees: all.waives_fees || one.waives_fees,
            ..all
        })
    }

    /// The waiver for a group that may have become smaller than its free places.
    pub(crate) fn for_at_most(self, places: u32) -> Self {
        Self { free_places: self.free_places.min(places), ..self }
    }

    /// As rules 10 did it.
    fn apply_without_terms(&self, state: &State, parts: &mut [OrderPart]) -> Result<(), Rejection> {
        let mut units: Vec<(Vec<Unit>, bool)> =
            parts.iter().map(|part| (part.places.discounted_units().collect(), false)).collect();
        let numbered = units.iter().enumerate().flat_map(|(part, (units, _))| {
            units.iter().enumerate().map(move |(nth, unit)| (Reverse(unit.price - unit.discount), part, nth))
        });
        let mut dearest_first: Vec<_> = numbered.collect();
        dearest_first.sort_unstable();
        for (_, part, nth) in dearest_first.into_iter().take(self.free_places as usize) {
            if let Some((units, has_free_place)) = units.get_mut(part)
                && let Some(unit) = units.get_mut(nth)
            {
                (unit.discount, *has_free_place) = (unit.price, true);
            }
        }
        for (part, (units, has_free_place)) in parts.iter_mut().zip(units) {
            if has_free_place || self.waives_fees {
                let prices = state.prices_of(part.showtime, part.places.prices);
                let prices = prices.ok_or(Rejection::NotFound(Resource::Showtime))?;
                part.places = part.places.with_waiver(&units, &prices, self.waives_fees).into();
            }
        }
        Ok(())
    }
}

impl Order {
    /// Whether staff gave the ticket away.
    pub fn is_comp(&self, ticket: &Ticket) -> bool {
        if let Some(terms) = self.part_of(ticket).and_then(|part| part.places.stored_terms(ticket.line)) {
            return terms.is_free;
        }
        let has_free_places = self.waiver.as_ref().is_some_and(|waiver| waiver.free_places > 0);
        let is_free = ticket.line(self).is_some_and(|line| line.discount > 0 && line.unit_total() == 0);
        let is_first = self.exchange_of(ticket).is_none();
        (self.payment == Payment::Comp && (is_first || is_free)) || (has_free_places && is_free)
    }
}
