//! Prices the new places of an exchange under the terms of the tickets that they replace, and works out the difference.

use std::collections::{BTreeMap, VecDeque};

use super::handover::Handover;
use super::old_tickets::{OldTicket, OldTickets};
use super::pairing::{self, PlaceIds};
use super::{ExchangeAmounts, ExchangeTerms, LowerPrice, without_terms};
use crate::catalogue::prices::Prices;
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::terms::{self, CapReason, PriceCap};
use crate::command::rejection::Rejection;
use crate::ids::TicketId;
use crate::rules_version;
use crate::selling::orders::OrderPart;
use crate::selling::orders::terms::PartDraft;

pub(super) struct Pricing<'a> {
    pub(super) old: &'a OldTickets<'a>,
    pub(super) terms: ExchangeTerms,
    pub(super) by_staff: bool,
    pub(super) waives_difference: bool,
    pub(super) now_ms: u64,
}

pub(super) struct Priced {
    pub(super) parts: Vec<OrderPart>,
    /// In the order in which the parts' tickets are issued.
    pub(super) replaces: Vec<Option<TicketId>>,
    pub(super) amounts: ExchangeAmounts,
}

impl Pricing<'_> {
    /// Prices the new parts. The first `retyped` of them keep the places of the first old tickets.
    pub(super) fn price(&self, parts: &[OrderPart], retyped: usize) -> Result<Priced, Rejection> {
        let OldTickets { state, order, .. } = *self.old;
        if !state.follows(rules_version::TERMS) {
            let (parts, amounts) =
                without_terms::price(state, order, &self.old.tickets, parts, self.terms, self.waives_difference);
            return Ok(Priced { replaces: self.pair(&parts, retyped), parts, amounts });
        }
        let old_ids = self.pair(parts, retyped);
        let pairs: Vec<_> = old_ids.iter().map(|id| self.old.by_id.get(&(*id)?)).collect();
        let mut drafts = PartDraft::all(state, parts);
        Handover::new(self.old, self.by_staff, self.now_ms).apply(
            &mut drafts,
            &PlaceIds::of_parts(state, parts),
            &pairs,
        )?;
        if self.waives_difference {
            self.waive_difference(&mut PartDraft::tickets(&mut drafts), &pairs);
        }
        PartDraft::price(state, &mut drafts, &self.old.other_codes);
        let (amounts, unkept) = self.amounts(&PartDraft::tickets(&mut drafts), &pairs);
        if unkept > 0 && state.follows(rules_version::BENEFIT_CONDITIONS) {
            forget_unkept(&mut drafts, &pairs, unkept);
        }

        // Places in an area are issued line by line, which may no longer be the order in which they were paired.
        let (mut old_ids, mut replaces) = (old_ids.into_iter(), Vec::new());
        for PartDraft { part, units, .. } in &mut drafts {
            let mut alike: BTreeMap<_, VecDeque<_>> = BTreeMap::new();
            for (unit, old) in units.iter().zip(&mut old_ids) {
                alike.entry((unit.place, unit.line)).or_default().push_back(old);
            }
            replaces.extend(part.places.units().map(|unit| alike.get_mut(&(unit.place, unit.line))?.pop_front()?));
            part.places = PricedPlaces::clone(&part.places).without_order_fees().into();
        }
        Ok(Priced { parts: drafts.into_iter().map(|draft| draft.part).collect(), replaces, amounts })
    }

    fn pair(&self, parts: &[OrderPart], retyped: usize) -> Vec<Option<TicketId>> {
        let (retyped, held) = parts.split_at(retyped);
        let (staying, leaving) =
            self.old.tickets.split_at(retyped.iter().map(|part| part.places.count() as usize).sum());
        let OldTickets { state, order, .. } = *self.old;
        let pair = |(old, new, by_place)| pairing::ticket_ids(pairing::pair(state, order, old, new, by_place));
        [(staying, retyped, true), (leaving, held, !state.follows(rules_version::TERMS))]
            .into_iter()
            .flat_map(pair)
            .collect()
    }

    fn old_value(&self) -> i64 {
        self.old.by_id.values().map(|old| old.value).sum()
    }

    /// Takes what the new tickets cost more in all off those that have become dearer, and off free ones first.
    fn waive_difference(&self, tickets: &mut [(&mut Unit, &Prices)], pairs: &[Option<&OldTicket<'_>>]) {
        terms::price_beside(tickets, &self.old.other_codes, self.old.state.meta().rules_version);
        let mut excess =
            tickets.iter().map(|(unit, prices)| capped_total(unit, prices)).sum::<i64>() - self.old_value();
        let are_all_free = self.old.by_id.values().all(|old| old.terms.is_free);
        let mut cheapest_first: Vec<_> = tickets.iter_mut().zip(pairs).collect();
        cheapest_first.sort_by_key(|(_, old)| old.map_or(i64::MAX, |old| old.value));
        for ((unit, prices), old) in cheapest_first {
            let cost = capped_total(unit, prices);
            let waived = (cost - old.map_or(0, |old| old.value)).min(excess);
            if waived > 0 {
                excess -= waived;
                unit.terms.is_free = waived == cost && old.map_or(are_all_free, |old| old.terms.is_free);
                unit.terms.cap =
                    Some(PriceCap { reason: CapReason::WaivedDifference, total: cost - waived, drops_fees: false });
            }
        }
    }

    /// Also returns what a promo code would keep, but goes back because its showtime was called off.
    fn amounts(&self, tickets: &[(&mut Unit, &Prices)], pairs: &[Option<&OldTicket<'_>>]) -> (ExchangeAmounts, i64) {
        let old_value = self.old_value();
        let (mut new_value, mut below_caps, mut for_codes, mut owed) = (0, 0, 0, 0);
        for ((unit, prices), old) in tickets.iter().zip(pairs) {
            let (total, capped) = (unit.total(prices), capped_total(unit, prices));
            new_value += total;
            // Rounding can leave a ticket just below its cap, and a gift never turns into money.
            below_caps += capped - total;
            for_codes += (unit.terms.kept() - old.map_or(0, |old| old.terms.kept())).max(0);
            let is_waived = |old: &&OldTicket<'_>| self.old.state.waives_exchange_charges(old.showtime, self.now_ms);
            let called_off = old.filter(|old| !self.by_staff && is_waived(old));
            owed += called_off.map_or(0, |old| (old.value - capped).max(0));
        }
        let lower = old_value - new_value - owed;
        let kept = if self.terms.lower_price == LowerPrice::Keep { lower } else { lower.min(for_codes) };
        let kept = kept.max(below_caps);
        (ExchangeAmounts { old_value, new_value, fee: self.terms.fee, kept }, (for_codes - kept).clamp(0, owed))
    }
}

/// A later exchange would otherwise count money as paid that the buyer has got back.
fn forget_unkept(drafts: &mut [PartDraft], pairs: &[Option<&OldTicket<'_>>], mut unkept: i64) {
    let mut pairs = pairs.iter();
    for PartDraft { part, prices, units, per_order } in drafts {
        for (unit, old) in units.iter_mut().zip(&mut pairs) {
            let Some(code) = &mut unit.terms.code else { continue };
            let forgotten = (code.kept - old.map_or(0, |old| old.terms.kept())).clamp(0, unkept);
            code.kept -= forgotten;
            unkept -= forgotten;
        }
        part.places = part.places.rebuilt(units, prices, *per_order).into();
    }
}

fn capped_total(unit: &Unit, prices: &Prices) -> i64 {
    unit.terms.cap.map_or_else(|| unit.total(prices), |cap| cap.total)
}
