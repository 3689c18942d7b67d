//! A ticket's *terms* say why it costs less than its list price, as rules and not as amounts. [`price`] turns them into
//! amounts for holds, reservations, sales, exchanges and all their previews.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::calculation::{BASIS_POINTS_WHOLE, Discount, split_discount};
use super::places::{Line, Unit};
use super::{Per, Prices};
use crate::ids::{HoldId, MembershipId, SchemeId, SeasonTicketId, VoucherId};
use crate::{Added, limits, rules_version};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Terms {
    /// It stays with the ticket at a showtime where it is not valid, and counts again where it is.
    pub code: Option<CodeTerms>,
    /// A free place has no fees either. The reason is in the waiver of its order or reservation, where it can be
    /// erased.
    pub is_free: bool,
    pub waives_fees: bool,
    pub cap: Option<PriceCap>,
    /// A ticket with a share has no fees and no code.
    pub share: Option<PackageShare>,
    pub member: Option<MemberTerms>,
    /// Present if its ticket type is for companions, who pay no fees.
    pub has_companion_type: Added<(), 12>,
    /// Present if its list price is nothing at a showtime with fees, which it then does not pay.
    pub has_no_price: Added<(), 13>,
}

/// What a ticket can take from a membership's allowance. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Benefit {
    /// The discount, or a hidden ticket type, which then gets no discount.
    Price,
    /// The ticket is free, and has no fees.
    Companion,
}

/// A scheme's rule as it was when the ticket was held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MemberTerms {
    pub scheme: SchemeId,
    /// `None` in the hold of somebody who is joining.
    pub membership: Option<MembershipId>,
    pub discount: Option<Discount>,
    pub waives_fees: bool,
    /// It stays with the ticket at a showtime where it cannot be used, and counts again where it can.
    pub benefit: Option<Benefit>,
    /// Whether the benefit counts at the ticket's showtime. [`price`] clears it if a promo code saves as much.
    pub is_used: bool,
    /// What [`price`] last took off for it, in minor units.
    pub amount: i64,
}

impl MemberTerms {
    pub fn used(&self) -> Option<Benefit> {
        self.benefit.filter(|_| self.is_used)
    }

    pub(crate) fn saving(&self, benefit: Benefit, price: i64) -> i64 {
        match benefit {
            Benefit::Price => self.discount.map_or(0, |discount| discount.amount_off(price)),
            Benefit::Companion => price,
        }
    }

    fn settle(&mut self, price: i64, is_hidden_type: bool, by_code: i64) {
        self.amount = match self.used() {
            Some(Benefit::Price) if is_hidden_type => 0,
            Some(Benefit::Price) if self.saving(Benefit::Price, price) <= by_code => {
                self.is_used = false;
                0
            }
            used => used.map_or(0, |benefit| self.saving(benefit, price)),
        };
    }
}

/// One date's part of a package's price. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PackageShare {
    pub season_ticket: SeasonTicketId,
    pub amount: i64,
    /// The list price that the share pays for; never less than the share.
    pub single: i64,
}

impl PackageShare {
    /// What it takes off a list price. A dearer ticket costs the difference, and a cheaper one still costs the share.
    pub(crate) fn amount_off(self, price: i64) -> i64 {
        (price.min(self.single) - self.amount).max(0)
    }
}

/// A promo code's rule as it was when the code was entered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CodeTerms {
    pub voucher: VoucherId,
    /// Names one use of the code. Its tickets share a discount per order.
    pub hold: HoldId,
    pub discount: Option<(Discount, Per)>,
    pub max_tickets: Option<u32>,
    /// What [`price`] last worked out; `None` where the code is not valid.
    pub share: Option<CodeShare>,
    /// With one price for all tickets: the part of it that exceeds this ticket's list price. The other tickets cannot
    /// become dearer, so an exchange keeps this much of the difference instead.
    pub kept: i64,
}

/// What a code takes off one list price, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CodeShare {
    pub price: i64,
    pub amount: i64,
}

/// A gift from the organization: the ticket costs no more than the one that it replaces.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PriceCap {
    pub reason: CapReason,
    /// With fees and taxes, in minor units.
    pub total: i64,
    /// Set by [`price`] if the fees alone would exceed the total.
    pub drops_fees: bool,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum CapReason {
    WaivedDifference,
    PricePromise,
}

impl Terms {
    pub(crate) fn has_fees(&self) -> bool {
        !self.is_free
            && !self.waives_fees
            && self.share.is_none()
            && self.has_companion_type.is_none()
            && self.has_no_price.is_none()
            && !self.cap.is_some_and(|cap| cap.drops_fees)
            && !self.member.is_some_and(|member| member.waives_fees || member.used() == Some(Benefit::Companion))
    }

    /// A ticket gets only the better of a promo code and a member's discount.
    pub(crate) fn best_amount(&self) -> i64 {
        self.code_amount().max(self.member.map_or(0, |member| member.amount))
    }

    /// The promo code, if it is valid for the ticket.
    pub fn voucher(&self) -> Option<VoucherId> {
        self.code.filter(|code| code.share.is_some()).map(|code| code.voucher)
    }

    pub(crate) fn code_amount(&self) -> i64 {
        self.code.and_then(|code| code.share).map_or(0, |share| share.amount)
    }

    pub(crate) fn kept(&self) -> i64 {
        self.code.map_or(0, |code| code.kept)
    }

    /// Whether [`price`] could have given this line.
    pub(super) fn fits(&self, line: &Line) -> bool {
        let is_sound = |discount| match discount {
            Discount::Share(basis_points) => basis_points <= BASIS_POINTS_WHOLE,
            Discount::Amount(money) | Discount::Fixed(money) => (0..=limits::AMOUNT_MAX).contains(&money.amount),
        };
        let fits = |share: CodeShare| share.price == line.price && (0..=line.discount).contains(&share.amount);
        self.code.is_none_or(|code| code.discount.is_none_or(|(rule, _)| is_sound(rule)) && code.share.is_none_or(fits))
            && self
                .member
                .is_none_or(|one| one.discount.is_none_or(is_sound) && (0..=line.discount).contains(&one.amount))
            && (0..=limits::AMOUNT_MAX).contains(&self.kept())
            && self
                .share
                .is_none_or(|share| (0..=share.single).contains(&share.amount) && share.single <= limits::AMOUNT_MAX)
            && (!self.is_free || line.unit_total() == 0)
            && self.cap.is_none_or(|cap| line.unit_total() <= cap.total)
    }
}

impl CodeTerms {
    /// The amount off a price, before a discount per order is evened out. A ticket starts from the share that it had,
    /// so that changing seats never moves money between tickets.
    fn own_amount(&self, price: i64) -> i64 {
        match (self.discount, self.share) {
            (Some(_), Some(last)) if last.price == price => last.amount,
            (None, _) | (Some((_, Per::Order)), None) => 0,
            (Some((Discount::Amount(_), Per::Order)), Some(last)) => last.amount.min(price),
            (Some((Discount::Fixed(_), Per::Order)), Some(last)) => (price - (last.price - last.amount)).max(0),
            (Some((discount, _)), _) => discount.amount_off(price),
        }
    }
}

impl Unit {
    /// With the terms that it has by its ticket type and its list price alone.
    pub(crate) fn with_own_terms(self, prices: &Prices, rules: u32) -> Self {
        let companion = prices.ticket_type(self.tier, self.ticket_type).and_then(|found| *found.companion);
        let has_fees = || !prices.fees.is_empty() || prices.tier(self.tier).is_some_and(|tier| tier.fees != 0);
        let has_no_price = self.price == 0 && rules >= rules_version::FREE_WITHOUT_FEES && has_fees();
        let terms = Terms {
            has_companion_type: Added(companion.filter(|()| rules >= rules_version::BENEFIT_CONDITIONS)),
            has_no_price: Added(has_no_price.then_some(())),
            ..Terms::default()
        };
        Self { terms, ..self }
    }

    /// With the fees and taxes of one ticket, in minor units.
    pub(crate) fn total(&self, prices: &Prices) -> i64 {
        Line::of(self, prices).unit_total()
    }

    /// One price for all tickets is for those that are paid, so it does not cover a free companion.
    pub(crate) fn leave_shared_price_if_free(&mut self) {
        let is_shared =
            matches!(self.terms.code.and_then(|code| code.discount), Some((Discount::Fixed(_), Per::Order)));
        self.covered &= !is_shared || self.terms.member.and_then(|member| member.used()) != Some(Benefit::Companion);
    }
}

/// Leaves a new discount per order to the tickets without a member's benefit, because the others would waste their
/// shares of it.
pub(crate) fn keep_order_discount_apart<'u>(units: impl IntoIterator<Item = &'u mut Unit>) {
    let covered = units.into_iter().filter(|unit| unit.covered);
    let (members, others): (Vec<_>, Vec<_>) =
        covered.partition(|unit| unit.terms.member.is_some_and(|member| member.used().is_some()));
    for unit in members {
        let is_amount =
            matches!(unit.terms.code.and_then(|code| code.discount), Some((Discount::Amount(_), Per::Order)));
        unit.covered = !is_amount || others.is_empty();
        unit.leave_shared_price_if_free();
    }
}

/// Works out the discounts of tickets from their list prices and terms. A code counts for those that are `covered`.
pub(crate) fn price(tickets: &mut [(&mut Unit, &Prices)]) {
    price_beside(tickets, &[], rules_version::FIRST_RULES_VERSION);
}

/// As [`price`], beside the codes of the order's other tickets. Those keep their amounts, and count towards a discount
/// per order.
pub(crate) fn price_beside(tickets: &mut [(&mut Unit, &Prices)], others: &[CodeTerms], rules: u32) {
    let mut uses = BTreeMap::new();
    for (unit, _) in tickets.iter_mut() {
        let Some(code) = &mut unit.terms.code else { continue };
        let had_share = code.share.is_some();
        code.share = unit.covered.then_some(CodeShare { price: unit.price, amount: code.own_amount(unit.price) });
        if let (Some((discount, Per::Order)), Some(share)) = (code.discount, &mut code.share) {
            let empty = (discount, Vec::new(), Vec::new(), false);
            let (_, shares, kept, is_repriced) = uses.entry((code.voucher, code.hold)).or_insert(empty);
            *is_repriced |= had_share;
            kept.push(&mut code.kept);
            shares.push((share, unit.terms.cap.is_some()));
        }
    }
    for (key, (discount, mut shares, mut kept, is_repriced)) in uses {
        let others = others.iter().filter(|code| (code.voucher, code.hold) == key);
        let paid_beside: i64 = others.clone().map(|code| code.kept).chain(kept.iter().map(|own| **own)).sum();
        let staying = others.clone().filter(|code| code.share.is_some()).count();
        let all = others.filter_map(|code| code.share).chain(shares.iter().map(|(share, _)| **share));
        let (list, given) = all.fold((0, 0), |(list, given), share| (list + share.price, given + share.amount));
        // A ticket that stays may have paid all of one price, and each exchange could lower another's part further.
        // Refunding the first must not leave the others for nothing.
        let is_shared = matches!(discount, Discount::Fixed(_))
            && (staying > 0 || is_repriced)
            && rules >= rules_version::BENEFIT_CONDITIONS;
        let for_all = if is_shared { list - discount.amount_off(list) } else { 0 };
        let equal_part = for_all / i64::try_from(staying + shares.len()).unwrap_or(i64::MAX);
        let least =
            |price| split_discount(for_all, &[price, list - price]).first().map_or(0, |own| equal_part.min(*own));
        let missing = even_out(&mut shares, discount.amount_off(list) + paid_beside - given, least);
        if let (Discount::Fixed(_), Some(first)) = (discount, kept.first_mut()) {
            **first -= missing.min(0);
        }
    }
    for (unit, prices) in tickets {
        unit.price = unit.price.max(unit.terms.share.map_or(0, |share| share.amount));
        let by_code = unit.terms.code_amount();
        if let Some(member) = &mut unit.terms.member {
            let is_hidden = prices.ticket_type(unit.tier, unit.ticket_type).is_some_and(|found| found.hidden);
            member.settle(unit.price, is_hidden, by_code);
        }
        let off = unit.terms.share.map_or(unit.terms.best_amount(), |share| share.amount_off(unit.price));
        unit.discount = if unit.terms.is_free { unit.price } else { off };
        apply_cap(unit, prices);
    }
}

/// Adds what is missing of a discount per order to the shares, or takes an excess off. Tickets with a cap are the last
/// to lose anything, because the cap would give it back. No list price is brought below its `least`. Returns what did
/// not fit.
fn even_out(shares: &mut [(&mut CodeShare, bool)], mut missing: i64, least: impl Fn(i64) -> i64) -> i64 {
    for spares_capped in [true, false] {
        let room = |(share, has_cap): &(&mut CodeShare, bool)| match missing {
            1.. => (share.price - share.amount - least(share.price)).max(0),
            _ if *has_cap && spares_capped => 0,
            _ => share.amount,
        };
        let rooms: Vec<i64> = shares.iter().map(room).collect();
        let moved = missing.abs().min(rooms.iter().sum());
        for ((share, _), part) in shares.iter_mut().zip(split_discount(moved, &rooms)) {
            share.amount += missing.signum() * part;
        }
        missing -= missing.signum() * moved;
    }
    missing
}

/// Gives the smallest discount that keeps the cap, or drops a cap that is not needed. The discount is searched for,
/// because fees and taxes are rounded.
fn apply_cap(unit: &mut Unit, prices: &Prices) {
    let Some(cap) = unit.terms.cap.take().filter(|cap| unit.total(prices) > cap.total) else { return };
    let drops_fees = Unit { discount: unit.price, ..*unit }.total(prices) > cap.total;
    unit.terms.cap = Some(PriceCap { drops_fees, ..cap });
    let (mut too_little, mut enough) = (unit.discount - 1, unit.price);
    while enough - too_little > 1 {
        unit.discount = i64::midpoint(too_little, enough);
        if unit.total(prices) <= cap.total {
            enough = unit.discount;
        } else {
            too_little = unit.discount;
        }
    }
    unit.discount = enough;
}
