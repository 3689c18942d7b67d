//! Redeems vouchers for holds and orders: finds them by code, applies their discount and counts their uses.
//!
//! Invariant: a voucher's `held` and `ordered` equal the number of uses by active holds and by orders.
//!
//! To reveal little to people who guess codes, a code that is unknown, belongs to another organization, is not valid
//! now or does not apply gets the same rejection (`VoucherInvalid`). Only a valid code that is used up is reported as
//! such, because its owner needs to know whether to try again.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::catalogue::blocks::Block;
use crate::catalogue::prices::calculation::Discount;
use crate::catalogue::prices::companions::Companions;
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::terms::{self, CodeTerms};
use crate::catalogue::prices::{Per, Prices};
use crate::command::rejection::{Rejection, Violation};
use crate::command::text;
use crate::finance::money::Currency;
use crate::ids::{HoldId, OrderId, OrganizationId, VoucherId};
use crate::rules_version;
use crate::selling::holds::{FromBlock, Hold};
use crate::selling::orders::terms::PartDraft;
use crate::selling::orders::{Buyer, OrderPart};
use crate::selling::presales::{self, Basis, Presale};
use crate::selling::promo_codes::{Code, Voucher, VoucherDetails, VoucherScope};
use crate::state::{Context, State};

/// A voucher that a hold or an order is about to use.
#[derive(Debug, Clone)]
pub(crate) struct Redemption {
    pub(crate) voucher: Arc<Voucher>,
    /// The block at the hold's showtime that the voucher opens.
    pub(crate) block: Option<Arc<Block>>,
    /// Whether the showtime has a presale for it. It is then accepted even where it changes nothing.
    has_presale: bool,
    /// Whether only that presale lets the buyer have any of the places.
    opens_sale: bool,
}

/// Finds the voucher with this code, if it is valid now. Does not check for remaining uses.
fn by_code(state: &State, organization: OrganizationId, code: &str, now_ms: u64) -> Result<Arc<Voucher>, Rejection> {
    let code = Code::parse(code).ok_or(Rejection::VoucherInvalid)?;
    let voucher = state.voucher_by_code(organization, &code).ok_or(Rejection::VoucherInvalid)?;
    let details = &voucher.details;
    if details.from_ms.is_some_and(|from| now_ms < from) || details.until_ms.is_some_and(|until| now_ms >= until) {
        return Err(Rejection::VoucherInvalid);
    }
    Ok(voucher.clone())
}

/// Whether the voucher's discount can be used with this currency.
fn accepts_currency(details: &VoucherDetails, currency: Currency) -> bool {
    details.discount.and_then(|(value, _)| value.currency()).is_none_or(|value| value == currency)
}

fn covers_unit(scope: &VoucherScope, prices: &Prices, unit: &Unit) -> bool {
    let (tier, ticket_type) = (prices.tier(unit.tier), prices.ticket_type(unit.tier, unit.ticket_type));
    tier.zip(ticket_type).is_some_and(|(tier, ticket_type)| scope.covers_ticket_type(&tier.id, &ticket_type.id))
}

/// The voucher with the rule that places were held under, which staff may have edited since.
fn as_held(voucher: &Voucher, places: &PricedPlaces) -> Voucher {
    let mut voucher = voucher.clone();
    if let Some(held) = places.terms.iter().flatten().find_map(|terms| terms.code) {
        let details = Arc::make_mut(&mut voucher.details);
        (details.discount, details.max_tickets) = (held.discount, held.max_tickets);
    }
    voucher
}

fn code_terms(voucher: &Voucher, hold: HoldId) -> CodeTerms {
    let VoucherDetails { discount, max_tickets, .. } = *voucher.details;
    CodeTerms { voucher: voucher.id, hold, discount, max_tickets, share: None, kept: 0 }
}

fn check_uses_left(voucher: &Voucher) -> Result<(), Rejection> {
    if voucher.uses_left() == Some(0) { Err(Rejection::VoucherUsedUp { by_buyer: false }) } else { Ok(()) }
}

impl Redemption {
    fn new(voucher: Arc<Voucher>, block: Option<Arc<Block>>, showtime: &Showtime) -> Self {
        let has_presale = presales::for_code(showtime.details.presales(), voucher.id).is_some();
        Self { voucher, block, has_presale, opens_sale: false }
    }

    pub(crate) fn on_basis(self, basis: Basis) -> Self {
        Self { opens_sale: basis == Basis::Code, ..self }
    }

    /// Looks up the voucher for a hold at a showtime; `None` if no code was given.
    pub(crate) fn for_hold(
        state: &State,
        showtime: &Showtime,
        code: Option<&str>,
        now_ms: u64,
    ) -> Result<Option<Self>, Rejection> {
        let Some(code) = code else { return Ok(None) };
        let voucher = by_code(state, showtime.organization, code, now_ms)?;
        if !voucher.details.scope.covers_showtime(showtime.event, showtime.id) {
            return Err(Rejection::VoucherInvalid);
        }
        let block = voucher.details.block.and_then(|id| state.block(id));
        let block = block.filter(|b| b.showtime == showtime.id).cloned();
        Ok(Some(Self::new(voucher, block, showtime)))
    }

    /// Looks up the voucher for a hold that is being changed. Without a code the hold keeps its voucher, and
    /// with an empty code it has none. A voucher that is kept stays valid for the hold even if it has ended since.
    /// The hold's own use, and the places that it took from the block, count as available.
    pub(crate) fn for_change(
        state: &State,
        showtime: &Showtime,
        held: &PricedPlaces,
        from_block: Option<&FromBlock>,
        code: Option<&str>,
        now_ms: u64,
    ) -> Result<Option<Self>, Rejection> {
        let is_kept = |voucher: &&Arc<Voucher>| code.is_none_or(|code| voucher.code.eq_ignore_ascii_case(code));
        let mut redemption = if let Some(voucher) = held.voucher().and_then(|id| state.voucher(id)).filter(is_kept) {
            let mut voucher = as_held(voucher, held);
            Arc::make_mut(&mut voucher.details).max_uses = None;
            let block = from_block.map(|from| from.block).or(voucher.details.block).and_then(|id| state.block(id));
            let block = block.filter(|block| block.showtime == showtime.id).cloned();
            Some(Self::new(Arc::new(voucher), block, showtime))
        } else {
            Self::for_hold(state, showtime, code.filter(|code| !code.is_empty()), now_ms)?
        };
        if let Some(block) = redemption.as_mut().and_then(|redemption| redemption.block.as_mut())
            && let Some(from) = from_block.filter(|from| from.serial == block.serial && !from.areas.is_empty())
        {
            let block = Arc::make_mut(block);
            block.areas = block.areas.iter().chain(&from.areas).copied().collect();
        }
        Ok(redemption)
    }

    /// Whether the voucher unlocks a hidden ticket type.
    pub(crate) fn unlocks(&self, tier: &str, ticket_type: &str) -> bool {
        let details = &self.voucher.details;
        details.unlocks && details.scope.covers_ticket_type(tier, ticket_type)
    }

    /// Applies the discount to the units in the voucher's scope, up to its `max_tickets`. Units that require the
    /// voucher (hidden types and blocked places, which arrive with `covered` set) come first. Fails if the voucher
    /// applies to no unit, if more than `max_tickets` units require it, or if it has no uses left.
    pub(crate) fn apply_discount(
        &self,
        hold: HoldId,
        units: &mut [Unit],
        prices: &Prices,
        currency: Currency,
    ) -> Result<(), Rejection> {
        let details = &self.voucher.details;
        if !accepts_currency(details, currency) {
            return Err(Rejection::VoucherInvalid);
        }
        for unit in &mut *units {
            unit.covered |= self.opens_sale;
        }
        let required = units.iter().filter(|unit| unit.covered).count();
        let most = details.max_tickets.unwrap_or(u32::MAX);
        if required > most as usize {
            return Err(Violation::TooManyForVoucher { most }.into());
        }
        let code = Some(code_terms(&self.voucher, hold));
        let (mut first, mut then) = (Vec::new(), Vec::new());
        for unit in units {
            let is_required = std::mem::take(&mut unit.covered);
            unit.terms.code = code.filter(|_| is_required);
            match (covers_unit(&details.scope, prices, unit), is_required) {
                (true, true) => first.push((unit, prices)),
                (true, false) if details.discount.is_some() => then.push((unit, prices)),
                _ => {}
            }
        }
        let mut covered: Vec<_> = first.into_iter().chain(then).take(most as usize).collect();
        if covered.is_empty() && required == 0 && !self.has_presale {
            return Err(Rejection::VoucherInvalid);
        }
        check_uses_left(&self.voucher)?;
        for (unit, _) in &mut covered {
            (unit.terms.code, unit.covered) = (code, true);
        }
        terms::price(&mut covered);
        Ok(())
    }
}

/// The voucher with this code, if it has one of a package's presales. It takes nothing off the package's price.
pub(crate) fn for_presale(
    state: &State,
    organization: OrganizationId,
    presales: &[Presale],
    code: &str,
    now_ms: u64,
) -> Result<VoucherId, Rejection> {
    let voucher = by_code(state, organization, code, now_ms).ok();
    let voucher = voucher.filter(|found| presales::for_code(presales, found.id).is_some());
    let voucher = voucher.ok_or(Violation::PackageWithVoucher)?;
    check_uses_left(&voucher).map(|()| voucher.id)
}

/// Applies the vouchers that concern the order as a whole. The order's own voucher goes to the parts whose holds had no
/// voucher, unless one of the holds already used the same voucher.
pub(crate) fn for_order(
    state: &State,
    code: Option<&str>,
    organization: OrganizationId,
    holds: &[Arc<Hold>],
    now_ms: u64,
    parts: &mut [OrderPart],
) -> Result<(), Rejection> {
    if state.follows(rules_version::ORDER_DISCOUNTS) {
        give_order_discounts_once(state, parts);
    }
    let Some(code) = code else { return Ok(()) };
    let voucher = by_code(state, organization, code, now_ms)?;
    if holds.iter().any(|hold| hold.places.voucher() == Some(voucher.id)) {
        return Ok(());
    }
    if parts.iter().all(|part| part.places.has_shares()) {
        return Err(Violation::PackageWithVoucher.into());
    }
    let details = &voucher.details;
    let is_eligible = |part: &OrderPart| can_take(state, details, part);
    let in_currency = holds.iter().all(|hold| accepts_currency(details, hold.places.currency));
    // The holds were priced without the code, which may make a companion's paid ticket free.
    let may_free =
        matches!(details.discount, Some((_, Per::Ticket))) && state.follows(rules_version::BENEFIT_CONDITIONS);
    let before = may_free.then(|| Companions::default().with_parts(state, parts));
    if details.discount.is_none() || !in_currency || !discount_together(state, &voucher, true, parts, is_eligible) {
        return Err(Rejection::VoucherInvalid);
    }
    if let Some(before) = before {
        Companions::default().with_parts(state, parts).check(state, &before)?;
    }
    check_uses_left(&voucher)
}

/// Each hold was priced alone, so several of them may each have a discount that is meant for the whole order.
fn give_order_discounts_once(state: &State, parts: &mut [OrderPart]) {
    let vouchers: BTreeSet<VoucherId> = parts.iter().filter_map(|part| part.places.voucher()).collect();
    for voucher in vouchers.into_iter().filter_map(|id| state.voucher(id)) {
        let Some(first) = parts.iter().find(|part| part.places.voucher() == Some(voucher.id)) else { continue };
        let voucher = as_held(voucher, &first.places);
        let details = &voucher.details;
        let has_it = |part: &OrderPart| {
            part.places.voucher() == Some(voucher.id)
                && accepts_currency(details, part.places.currency)
                && !part.places.has_shares()
        };
        let is_amount_off_order = matches!(details.discount, Some((Discount::Amount(_), Per::Order)));
        if is_amount_off_order && parts.iter().filter(|part| has_it(part)).count() > 1 {
            // One discount is one use, but each hold that may have got restricted places stays a use of its own.
            let has_presale = |part: &OrderPart| {
                state
                    .showtime(part.showtime)
                    .is_some_and(|one| presales::for_code(one.details.presales(), voucher.id).is_some())
            };
            let by_order = !details.unlocks && details.block.is_none() && !parts.iter().any(has_presale);
            discount_together(state, &voucher, by_order, parts, has_it);
        }
    }
}

/// Applies one discount to the eligible parts together, in place of any that they had. Returns `false`, and changes
/// nothing, if it covers none of their places.
fn discount_together(
    state: &State,
    voucher: &Voucher,
    by_order: bool,
    parts: &mut [OrderPart],
    is_eligible: impl Fn(&OrderPart) -> bool,
) -> bool {
    let mut drafts = PartDraft::all(state, parts);
    drafts.retain(|draft| is_eligible(&draft.part));
    let code = drafts.first().map(|first| code_terms(voucher, first.part.hold));
    let (most, mut count) = (voucher.details.max_tickets.unwrap_or(u32::MAX), 0);
    for (unit, prices) in PartDraft::tickets(&mut drafts) {
        unit.covered = count < most && covers_unit(&voucher.details.scope, prices, unit);
        unit.terms.code = code.filter(|_| unit.covered);
        count += u32::from(unit.covered);
    }
    if count == 0 {
        return false;
    }
    drafts.retain(|draft| draft.per_order.voucher.is_some() || draft.units.iter().any(|unit| unit.covered));
    if state.follows(rules_version::BENEFIT_CONDITIONS) {
        terms::keep_order_discount_apart(drafts.iter_mut().flat_map(|draft| &mut draft.units));
    }
    for draft in &mut drafts {
        (draft.per_order.voucher, draft.per_order.by_order) = (Some(voucher.id), by_order);
    }
    PartDraft::price(state, &mut drafts, &[]);
    for draft in drafts {
        parts.iter_mut().filter(|part| part.hold == draft.part.hold).for_each(|part| part.clone_from(&draft.part));
    }
    true
}

/// Gives the code of a reservation that moves to its new places, where it is valid and they have no other.
pub(crate) fn carry_over(state: &State, old: &PricedPlaces, parts: &mut [OrderPart]) {
    let Some(voucher) = old.voucher().and_then(|id| state.voucher(id)) else { return };
    let voucher = as_held(voucher, old);
    discount_together(state, &voucher, false, parts, |part| {
        can_take(state, &voucher.details, part) && accepts_currency(&voucher.details, part.places.currency)
    });
}

fn can_take(state: &State, details: &VoucherDetails, part: &OrderPart) -> bool {
    let showtime = state.showtime(part.showtime);
    showtime.is_some_and(|s| details.scope.covers_showtime(s.event, s.id))
        && part.places.voucher().is_none()
        && !part.places.has_shares()
}

/// The vouchers that an order uses, one for each use.
pub(crate) fn uses(parts: &[OrderPart]) -> Vec<VoucherId> {
    let per_order = parts.iter().filter_map(|part| part.places.per_order.as_deref());
    let (mut uses, mut order_vouchers) = (Vec::new(), BTreeSet::new());
    for (voucher, by_order) in per_order.filter_map(|b| Some((b.voucher?, b.by_order))) {
        if by_order {
            order_vouchers.insert(voucher);
        } else {
            uses.push(voucher);
        }
    }
    uses.extend(order_vouchers);
    uses
}

/// Whether a lapsed order can get back the uses that it has returned.
pub(crate) fn can_use_again(state: &State, parts: &[OrderPart], buyer: &Buyer) -> bool {
    let uses = uses(parts);
    if !state.follows(rules_version::LATE_VOUCHER_LIMITS) {
        return uses.iter().all(|id| state.voucher(*id).is_some());
    }
    let has_enough = |id: &VoucherId| {
        let wanted = uses.iter().filter(|other| *other == id).count();
        state.voucher(*id).is_some_and(|voucher| voucher.uses_left().is_none_or(|left| wanted <= left as usize))
    };
    uses.iter().all(has_enough) && check_buyer(state, &uses, buyer, None).is_ok()
}

/// Checks each voucher's limit of uses per buyer. A new exchange of the order `exchanged` replaces one that awaits
/// payment.
pub(crate) fn check_buyer(
    state: &State,
    uses: &[VoucherId],
    buyer: &Buyer,
    exchanged: Option<OrderId>,
) -> Result<(), Rejection> {
    for id in uses {
        let Some(max) = state.vouchers.all.get(id).and_then(|v| v.details.max_uses_per_buyer) else { continue };
        let Some(key) = text::address_key(&buyer.email) else {
            return Err(Violation::VoucherNeedsEmail.into());
        };
        let before = state.voucher_uses_of_buyer(*id, key);
        let keys = [key];
        let pending =
            state.unpaid_exchanges_of_buyer(&keys, exchanged).flat_map(|(_, unpaid)| self::uses(&unpaid.parts));
        let now = pending.chain(uses.iter().copied()).filter(|other| other == id).count();
        if before as usize + now > max as usize {
            return Err(Rejection::VoucherUsedUp { by_buyer: true });
        }
    }
    Ok(())
}

impl State {
    /// The voucher with this code and the block that it opens, if it is valid at the showtime and has uses left.
    pub fn voucher_at(
        &self,
        showtime: &Showtime,
        code: &str,
        now_ms: u64,
    ) -> Result<(Arc<Voucher>, Option<Arc<Block>>), Rejection> {
        let redemption = Redemption::for_hold(self, showtime, Some(code), now_ms)?.ok_or(Rejection::VoucherInvalid)?;
        check_uses_left(&redemption.voucher)?;
        Ok((redemption.voucher, redemption.block))
    }

    /// Updates a voucher's usage counters, if the voucher still exists.
    pub(crate) fn count_use(&mut self, cx: &mut Context, id: VoucherId, change: impl FnOnce(&mut Voucher)) {
        self.vouchers.all.update(&mut cx.journal, id, change);
    }
}
