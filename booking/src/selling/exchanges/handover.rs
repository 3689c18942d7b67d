//! Gives each new place of an exchange the terms of the ticket that it replaces, as far as their conditions still hold.

use std::collections::BTreeMap;

use super::old_tickets::{OldTicket, OldTickets, valid_voucher};
use super::pairing::PlaceIds;
use crate::catalogue::prices::companions::Companions;
use crate::catalogue::prices::places::Unit;
use crate::catalogue::prices::terms::{Benefit, CapReason, CodeTerms, MemberTerms, PackageShare, PriceCap, Terms};
use crate::catalogue::prices::{Prices, TicketType};
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::ids::{ShowtimeId, VoucherId};
use crate::rules_version;
use crate::selling::memberships::benefits::{self, Using};
use crate::selling::memberships::uses::Allowances;
use crate::selling::orders::terms::PartDraft;
use crate::selling::presales::EarlyHold;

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

pub(super) struct Handover<'a> {
    old: &'a OldTickets<'a>,
    by_staff: bool,
    now_ms: u64,
    codes: UsedCodes,
    /// Further places join the group, whose fees may have been waived.
    group_has_no_fees: bool,
    /// The promo code that tickets get when they are only added.
    group_code: Option<CodeTerms>,
}

impl<'a> Handover<'a> {
    pub(super) fn new(old: &'a OldTickets<'a>, by_staff: bool, now_ms: u64) -> Self {
        let group = old.group_terms();
        let group_has_no_fees = group.iter().all(|terms| terms.waives_fees);
        let group_code = group.iter().find_map(|terms| terms.code).filter(|_| old.tickets.is_empty());
        Self { old, by_staff, now_ms, codes: UsedCodes::new(old), group_has_no_fees, group_code }
    }

    /// `new` and `pairs` have an entry for each unit of the drafts.
    pub(super) fn apply(
        mut self,
        drafts: &mut [PartDraft],
        new: &[PlaceIds],
        pairs: &[Option<&OldTicket<'_>>],
    ) -> Result<(), Rejection> {
        let OldTickets { state, order, .. } = *self.old;
        let mut places = new.iter().zip(pairs.iter().copied());
        // A later part's refusal must not come before an earlier one's, because the reply is stored.
        let open_types: Vec<_> = drafts.iter_mut().map(|draft| self.hand_on(draft, &mut places)).collect();
        let staying = Companions::of_order(state, order).without(state, order, self.old.tickets.iter());
        let mut using = Using::new(state, self.allowances(drafts), &staying, drafts);
        for (draft, are_open) in drafts.iter_mut().zip(open_types) {
            let are_open = are_open?;
            if draft.units.iter().any(|unit| unit.terms.member.is_some()) {
                using.apply(draft, self.keeps_ticket(draft.part.showtime));
            }
            let mut units = draft.units.iter().zip(are_open);
            if !units.all(|(unit, is_open)| is_open || used_benefit(&unit.terms) == Some(Benefit::Price)) {
                return Err(Rejection::NotFound(Resource::TicketType));
            }
        }
        if state.follows(rules_version::BENEFIT_CONDITIONS) {
            for ((unit, prices), old) in PartDraft::tickets(drafts).into_iter().zip(pairs) {
                unit.leave_shared_price_if_free();
                old.inspect(|old| leave_ended_benefit_out_of_promise(unit, prices, old));
            }
        }
        Ok(())
    }

    /// Returns for each unit whether it may have its ticket type without a member's benefit.
    fn hand_on<'p>(
        &mut self,
        draft: &mut PartDraft,
        places: &mut impl Iterator<Item = (&'p PlaceIds, Option<&'p OldTicket<'p>>)>,
    ) -> Result<Vec<bool>, Rejection> {
        let state = self.old.state;
        let needs_right_to_type = self.needs_right_to_type(draft);
        let needs_code = self.needs_code(draft);
        let mut are_open = Vec::with_capacity(draft.units.len());
        for (unit, (new, old)) in draft.units.iter_mut().zip(places) {
            old.inspect(|old| keep_step(unit, &draft.prices, old, new));
            let entered = unit.terms.code.filter(|_| needs_code);
            unit.terms = self.terms(unit, old, new)?;
            if let Some(code) = entered.filter(|code| unit.terms.code.is_none_or(|has| has.voucher != code.voucher)) {
                return Err(Violation::TooManyForVoucher { most: code.max_tickets.unwrap_or(0) }.into());
            }
            unit.covered = valid_voucher(state, unit.terms.code, new).is_some();
            are_open.push(!needs_right_to_type || self.may_have_type(unit, &draft.prices, old, new));
        }
        if state.follows(rules_version::BENEFIT_CONDITIONS) {
            benefits::move_companion_off_space(state, draft);
        }
        // A code that the order has already is not used again, unless it opens a block: that always counts as a use.
        let opens_block = draft.part.from_block.is_some();
        draft.per_order.voucher.take_if(|id| self.codes.0.contains_key(id) && !opens_block);
        Ok(are_open)
    }

    /// Whether the buyer could hold the places only because their code has a presale.
    fn needs_code(&self, draft: &PartDraft) -> bool {
        let state = self.old.state;
        let hold =
            state.hold(draft.part.hold).filter(|_| !self.by_staff && state.follows(rules_version::PRESALE_LIMITS));
        hold.and_then(|hold| EarlyHold::of(state, hold)).is_some_and(|early| early.needs_code())
    }

    /// An evening costs its share even in a cheaper seat, unless the organization has called its date off.
    fn share(&self, old: &OldTicket<'_>, price: i64) -> Option<PackageShare> {
        let share = old.terms.share?;
        let is_called_off = old.showtime.is_called_off() && self.old.state.follows(rules_version::SEASON_CONDITIONS);
        Some(if is_called_off && price < share.amount {
            PackageShare { amount: price, single: price, ..share }
        } else {
            share
        })
    }

    /// The terms of a place, given those that it was held with.
    fn terms(&mut self, unit: &Unit, old: Option<&OldTicket<'_>>, new: &PlaceIds) -> Result<Terms, Rejection> {
        let own = unit.terms;
        let share = old.and_then(|old| self.share(old, unit.price));
        if share.is_some() && own.code.is_some() {
            return Err(Violation::PackageWithVoucher.into());
        }
        let joined = valid_voucher(self.old.state, self.group_code, new).and(self.group_code);
        let code = self.codes.choose(old.and_then(|old| old.terms.code), own.code.or(joined));
        let stays_free =
            |old: &OldTicket<'_>| old.terms.is_free && (old.ids.event, &old.ids.tier) == (new.event, &new.tier);
        let member = old.and_then(|old| old.terms.member).filter(|member| member.is_kept(self.old.state));
        Ok(Terms {
            code,
            is_free: own.is_free || old.is_some_and(stays_free),
            waives_fees: own.waives_fees || old.map_or(self.group_has_no_fees, |old| old.terms.waives_fees),
            cap: old.filter(|old| keeps_code(old, code)).and_then(|old| self.promised_price(old, new)),
            share,
            member: member.or(own.member).filter(|_| share.is_none()),
            has_companion_type: own.has_companion_type,
            has_no_price: own.has_no_price,
        })
    }

    /// Only staff can have held a hidden type without a code, a membership or an old ticket.
    fn needs_right_to_type(&self, draft: &PartDraft) -> bool {
        let is_for_exchange = self.old.state.hold(draft.part.hold).is_some_and(|hold| hold.replaces.is_some());
        !self.by_staff && (draft.per_order.voucher.is_some() || draft.part.places.has_member_terms() || is_for_exchange)
    }

    fn may_have_type(&self, unit: &Unit, prices: &Prices, old: Option<&OldTicket<'_>>, new: &PlaceIds) -> bool {
        let (state, code) = (self.old.state, unit.terms.code);
        // A type that came with a membership needs room in its allowance again.
        let had_it_as_member = |old: &OldTicket<'_>| {
            state.follows(rules_version::BENEFIT_CONDITIONS) && used_benefit(&old.terms) == Some(Benefit::Price)
        };
        prices.ticket_type(unit.tier, unit.ticket_type).is_some_and(|found| !found.hidden)
            || valid_voucher(state, code, new).is_some_and(|voucher| voucher.details.unlocks)
            || old.is_some_and(|old| keeps_code(old, code) && !had_it_as_member(old) && old.keeps_type(state, new))
    }

    /// The old tickets, the holds and an unpaid exchange that this one replaces give their uses back.
    fn allowances(&self, drafts: &[PartDraft]) -> Allowances<'a> {
        let OldTickets { state, order, .. } = *self.old;
        let mut allowances = Allowances::new(state, None);
        for old in self.old.by_id.values() {
            old.terms.member.inspect(|terms| allowances.add(terms, old.ids.showtime, -1));
        }
        for PartDraft { part, .. } in drafts {
            allowances.give_back(part.showtime, &part.places);
        }
        for part in state.pending_exchange_order(order.id).into_iter().flat_map(|unpaid| unpaid.held_parts()) {
            allowances.abandon(part.showtime, &part.places);
        }
        allowances
    }

    /// Whether a ticket for the showtime stays in the order.
    fn keeps_ticket(&self, showtime: ShowtimeId) -> bool {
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
}

/// A ticket that only changes its place stays in its step. With a promised price instead, the step could be sold again.
fn keep_step(unit: &mut Unit, prices: &Prices, old: &OldTicket<'_>, new: &PlaceIds) {
    let mut steps = prices.ticket_type(unit.tier, unit.ticket_type).into_iter().flat_map(TicketType::steps);
    if old.price < unit.price
        && steps.any(|(step, _)| step.price == old.price)
        && old.ids.kind() == new.kind()
        && old.ids.showtime == new.showtime
    {
        unit.price = old.price;
        unit.terms.has_no_price = old.terms.has_no_price;
    }
}

/// A ticket that gives its code up also gives up the price and the type that the code has got it.
fn keeps_code(old: &OldTicket<'_>, code: Option<CodeTerms>) -> bool {
    old.terms.code.is_none() || old.terms.code == code
}

fn used_benefit(terms: &Terms) -> Option<Benefit> {
    terms.member.as_ref().and_then(MemberTerms::used)
}

/// Raises a promised price by what the old ticket has saved through a membership that no longer saves it.
fn leave_ended_benefit_out_of_promise(unit: &mut Unit, prices: &Prices, old: &OldTicket<'_>) {
    if old.terms.is_free || old.terms.member.is_none() {
        return;
    }
    let has_ended = used_benefit(&unit.terms) != used_benefit(&old.terms);
    let had =
        Unit { price: old.price, discount: old.terms.best_amount(), terms: Terms { cap: None, ..old.terms }, ..*unit };
    let discount = if has_ended { old.terms.code_amount() } else { had.discount };
    let has = Unit { discount, terms: Terms { member: unit.terms.member, ..had.terms }, ..had };
    if let Some(cap) = &mut unit.terms.cap {
        cap.total += (has.total(prices) - had.total(prices)).max(0);
    }
}
