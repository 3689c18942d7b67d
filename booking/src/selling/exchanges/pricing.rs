//! Gives each new place of an exchange the terms of the ticket that it replaces, and works out the difference.

use std::collections::{BTreeMap, VecDeque};

use super::old_tickets::{OldTicket, OldTickets, valid_voucher};
use super::pairing::{self, PlaceIds};
use super::{ExchangeAmounts, ExchangeTerms, LowerPrice, without_terms};
use crate::catalogue::prices::Prices;
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::terms::{self, Benefit, CapReason, CodeTerms, PriceCap, Terms};
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::ids::{ShowtimeId, TicketId, VoucherId};
use crate::rules_version;
use crate::selling::memberships::benefits;
use crate::selling::memberships::uses::Allowances;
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

/// The codes that an order has, each with the number of its tickets.
struct UsedCodes(BTreeMap<VoucherId, (CodeTerms, u32)>);

impl UsedCodes {
    fn new(old: &OldTickets<'_>) -> Self {
        let mut used = BTreeMap::new();
        for code in old.by_id.values().filter_map(|old| old.terms.code).chain(old.other_codes.iter().copied()) {
            used.entry(code.voucher).or_insert((CodeTerms { share: None, kept: 0, ..code }, 0)).1 += 1;
        }
        Self(used)
    }

    /// A code that was entered for a new place replaces the ticket's own. One that the order already has is no second
    /// use: the ticket joins the first, if that has room.
    fn choose(&mut self, own: Option<CodeTerms>, entered: Option<CodeTerms>) -> Option<CodeTerms> {
        let Some(entered) = entered.filter(|new| own.is_none_or(|own| own.voucher != new.voucher)) else { return own };
        let Some((first, count)) = self.0.get_mut(&entered.voucher) else { return Some(entered) };
        *count += 1;
        if first.max_tickets.is_none_or(|max| *count <= max) { Some(*first) } else { own }
    }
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
        self.hand_on_terms(&mut drafts, PlaceIds::of_parts(state, parts).iter().zip(pairs.iter().copied()))?;
        if self.waives_difference {
            self.waive_difference(&mut PartDraft::tickets(&mut drafts), &pairs);
        }
        PartDraft::price(state, &mut drafts, &self.old.other_codes);
        let amounts = self.amounts(&PartDraft::tickets(&mut drafts), &pairs);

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

    fn hand_on_terms<'p>(
        &self,
        drafts: &mut [PartDraft],
        mut pairs: impl Iterator<Item = (&'p PlaceIds, Option<&'p OldTicket<'p>>)>,
    ) -> Result<(), Rejection> {
        let (state, mut codes) = (self.old.state, UsedCodes::new(self.old));
        // Further places join the group, whose fees may have been waived.
        let group_has_no_fees = self.old.by_id.values().all(|old| old.terms.waives_fees);
        let mut allowances = self.allowances(drafts);
        for draft in drafts {
            let PartDraft { part, prices, units, per_order } = &mut *draft;
            // Only staff can have held a hidden type without a code, a membership or an old ticket.
            let needs_right_to_type = !self.by_staff
                && (per_order.voucher.is_some()
                    || part.places.has_member_terms()
                    || state.hold(part.hold).is_some_and(|hold| hold.replaces.is_some()));
            let mut are_open = Vec::with_capacity(units.len());
            for (unit, (new, old)) in units.iter_mut().zip(&mut pairs) {
                let share = old.and_then(|old| old.terms.share);
                if share.is_some() && unit.terms.code.is_some() {
                    return Err(Violation::PackageWithVoucher.into());
                }
                let code = codes.choose(old.and_then(|old| old.terms.code), unit.terms.code);
                // A ticket that gives its code up also gives up the price and the type that the code has got it.
                let with_same_code = old.filter(|old| old.terms.code.is_none() || old.terms.code == code);
                let stays_free =
                    |old: &OldTicket<'_>| old.terms.is_free && (old.ids.event, &old.ids.tier) == (new.event, &new.tier);
                unit.terms = Terms {
                    code,
                    is_free: unit.terms.is_free || old.is_some_and(stays_free),
                    waives_fees: unit.terms.waives_fees || old.map_or(group_has_no_fees, |old| old.terms.waives_fees),
                    cap: with_same_code.and_then(|old| self.promised_price(old, new)),
                    share,
                    member: old
                        .and_then(|old| old.terms.member)
                        .filter(|one| one.is_kept(state))
                        .or(unit.terms.member)
                        .filter(|_| share.is_none()),
                };
                let voucher = valid_voucher(state, code, new);
                unit.covered = voucher.is_some();
                let may_have_type = prices.ticket_type(unit.tier, unit.ticket_type).is_some_and(|found| !found.hidden)
                    || voucher.is_some_and(|voucher| voucher.details.unlocks)
                    || with_same_code.is_some_and(|old| old.keeps_type(state, new));
                are_open.push(may_have_type || !needs_right_to_type);
            }
            // Opening a block again is a further use.
            per_order.voucher.take_if(|id| codes.0.contains_key(id) && part.from_block.is_none());
            if draft.units.iter().any(|unit| unit.terms.member.is_some()) {
                benefits::use_in_exchange(state, &mut allowances, draft, self.keeps_company(draft.part.showtime));
            }
            let as_member = |unit: &Unit| unit.terms.member.is_some_and(|one| one.used() == Some(Benefit::Price));
            if !draft.units.iter().zip(are_open).all(|(unit, is_open)| is_open || as_member(unit)) {
                return Err(Rejection::NotFound(Resource::TicketType));
            }
        }
        Ok(())
    }

    /// The old tickets, the holds and an unpaid exchange that this one replaces give their uses back.
    fn allowances(&self, drafts: &[PartDraft]) -> Allowances<'_> {
        let OldTickets { state, order, .. } = *self.old;
        let mut allowances = Allowances::new(state, None);
        for old in self.old.by_id.values() {
            old.terms.member.inspect(|terms| allowances.add(terms, old.ids.showtime, -1));
        }
        let unpaid = state.pending_exchange_order(order.id).into_iter().flat_map(|unpaid| unpaid.held_parts());
        for part in drafts.iter().map(|draft| &draft.part).chain(unpaid) {
            allowances.give_back(part.showtime, &part.places);
        }
        allowances
    }

    /// Whether a ticket for the showtime stays in the order.
    fn keeps_company(&self, showtime: ShowtimeId) -> bool {
        self.old.order.valid_tickets_at(showtime).any(|ticket| !self.old.by_id.contains_key(&ticket.id))
    }

    /// The same tier and type never cost more at the same showtime, or in a choice.
    fn promised_price(&self, old: &OldTicket<'_>, new: &PlaceIds) -> Option<PriceCap> {
        let is_promised = old.ids.showtime == new.showtime || old.showtime.open_choice(self.now_ms).is_some();
        let reason = old.terms.cap.map_or(CapReason::PricePromise, |cap| cap.reason);
        (is_promised && old.ids.kind() == new.kind()).then_some(PriceCap {
            reason,
            total: old.value,
            drops_fees: false,
        })
    }

    fn old_value(&self) -> i64 {
        self.old.by_id.values().map(|old| old.value).sum()
    }

    /// Takes what the new tickets cost more in all off those that have become dearer, and off free ones first.
    fn waive_difference(&self, tickets: &mut [(&mut Unit, &Prices)], pairs: &[Option<&OldTicket<'_>>]) {
        terms::price(tickets, &self.old.other_codes);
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

    fn amounts(&self, tickets: &[(&mut Unit, &Prices)], pairs: &[Option<&OldTicket<'_>>]) -> ExchangeAmounts {
        let old_value = self.old_value();
        let (mut new_value, mut below_caps, mut for_codes, mut owed) = (0, 0, 0, 0);
        for ((unit, prices), old) in tickets.iter().zip(pairs) {
            let (total, capped) = (unit.total(prices), capped_total(unit, prices));
            new_value += total;
            // Rounding can leave a ticket just below its cap, and a gift never turns into money.
            below_caps += capped - total;
            for_codes += (unit.terms.kept() - old.map_or(0, |old| old.terms.kept())).max(0);
            let called_off = old.filter(|old| !self.by_staff && old.showtime.waives_exchange_charges(self.now_ms));
            owed += called_off.map_or(0, |old| (old.value - capped).max(0));
        }
        let lower = old_value - new_value - owed;
        let kept = if self.terms.lower_price == LowerPrice::Keep { lower } else { lower.min(for_codes) };
        ExchangeAmounts { old_value, new_value, fee: self.terms.fee, kept: kept.max(below_caps) }
    }
}

fn capped_total(unit: &Unit, prices: &Prices) -> i64 {
    unit.terms.cap.map_or_else(|| unit.total(prices), |cap| cap.total)
}
