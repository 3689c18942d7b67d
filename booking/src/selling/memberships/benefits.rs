//! Gives the tickets of a hold or an exchange a member's terms. Each benefit goes to the tickets on which it saves
//! most, so that no exchange can lead to a lower price than buying directly.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::schemes::{self, Scheme};
use super::uses::Allowances;
use crate::catalogue::Showtime;
use crate::catalogue::plans::Plan;
use crate::catalogue::prices::Prices;
use crate::catalogue::prices::companions::{Companions, Company};
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::terms::{self, Benefit, MemberTerms};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::finance::money::Currency;
use crate::ids::{CustomerId, MembershipId, OrganizationId, PlanId, SchemeId, ShowtimeId};
use crate::rules_version;
use crate::selling::holds::Hold;
use crate::selling::orders::OrderPart;
use crate::selling::orders::terms::PartDraft;
use crate::state::State;

/// The customer that a hold is for. The node that took the request has checked the customer's proof.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Beneficiary {
    pub customer: Option<CustomerId>,
    /// The hold can then be ordered only together with a membership of this scheme.
    pub joining: Option<SchemeId>,
}

impl Beneficiary {
    pub fn check(
        self,
        state: &State,
        (organization, currency): (OrganizationId, Currency),
        is_staff: bool,
    ) -> Result<(), Rejection> {
        let is_own = |id| state.customer_record(id).is_some_and(|customer| customer.organization == organization);
        if !self.customer.is_none_or(is_own) {
            return Err(Rejection::NotFound(Resource::Customer));
        }
        let price = self.joining.map(|id| schemes::find(state, organization, id)?.price_for(is_staff)).transpose()?;
        if price.is_none_or(|price| price.currency == currency) {
            Ok(())
        } else {
            Err(Violation::MixedCurrencies.into())
        }
    }

    /// The form in which a hold stores it, which adds no bytes if it says nothing.
    pub(crate) fn stored(self) -> crate::Added<Box<Self>, 11> {
        crate::Added((self != Self::default()).then(|| self.into()))
    }
}

/// What one membership gives at a showtime.
#[derive(Debug, Clone)]
pub struct Entitlement {
    pub scheme: Arc<Scheme>,
    pub terms: MemberTerms,
    /// How many more tickets can have the discount or a hidden type.
    pub tickets_left: u32,
    pub has_companion_left: bool,
    /// Only for a visit card.
    pub visits_left: Option<u32>,
}

impl Scheme {
    fn terms(&self, membership: Option<MembershipId>) -> MemberTerms {
        let (benefits, (benefit, is_used, amount)) = (&self.details.benefits, Default::default());
        let (discount, waives_fees) = (benefits.discount, benefits.waives_fees);
        MemberTerms { scheme: self.id, membership, discount, waives_fees, benefit, is_used, amount }
    }

    fn has_discount_at(&self, terms: &MemberTerms, showtime: &Showtime) -> bool {
        terms.discount.is_some_and(|one| one.currency().is_none_or(|currency| currency == showtime.details.currency))
            && !self.details.benefits.excluded_events.contains(&showtime.event)
    }
}

impl Entitlement {
    pub fn has_discount_at(&self, showtime: &Showtime) -> bool {
        self.scheme.has_discount_at(&self.terms, showtime)
    }

    fn give(&self, unit: &mut Unit, benefit: Benefit) {
        unit.terms.member = Some(MemberTerms { benefit: Some(benefit), is_used: true, ..self.terms });
    }
}

impl MemberTerms {
    /// Terms outlast their membership's period, like those of a promo code, but not its refund.
    pub(crate) fn is_kept(&self, state: &State) -> bool {
        self.membership.and_then(|id| state.membership(id)).is_some_and(|membership| !membership.is_withdrawn())
    }

    pub(crate) fn unlocks(&self, state: &State, ticket_type: &str) -> bool {
        self.benefit == Some(Benefit::Price)
            && self.is_kept(state)
            && state.scheme(self.scheme).is_some_and(|scheme| scheme.unlocks(ticket_type))
    }
}

impl State {
    /// What somebody can have at a showtime, one entry for each scheme. The holds that they are `replacing` keep their
    /// terms, and give their uses back.
    pub fn entitlements(
        &self,
        showtime: &Showtime,
        who: Beneficiary,
        replacing: &[&Hold],
        now_ms: u64,
    ) -> Vec<Entitlement> {
        if who == Beneficiary::default() {
            return Vec::new();
        }
        let mut allowances = Allowances::new(self, who.customer);
        for hold in replacing {
            allowances.give_back(hold.showtime, &hold.places);
        }
        let own = replacing.iter().filter(|hold| hold.beneficiary().customer == who.customer);
        let kept = own.flat_map(|hold| hold.places.member_terms()).map(|(terms, _)| terms);
        let kept =
            kept.filter(|one| one.is_kept(self) || (one.membership.is_none() && who.joining == Some(one.scheme)));
        let running = who.customer.into_iter().flat_map(|id| self.running_memberships(id, now_ms));
        let running = running.sorted_by_key(|one| one.visits.map(|_| one.ends_at_ms));
        let current = running.map(|one| (one.scheme, Some(one.id))).chain(who.joining.map(|scheme| (scheme, None)));
        let current = current.filter_map(|(scheme, membership)| Some(self.scheme(scheme)?.terms(membership)));
        let entitlement = |terms: MemberTerms| {
            let visits_left = allowances.visits_left(&terms).map(|left| u32::try_from(left).unwrap_or(0));
            let waives_fees = terms.waives_fees && visits_left != Some(0);
            let terms = MemberTerms { benefit: None, is_used: false, amount: 0, waives_fees, ..terms };
            let left = |benefit| u32::try_from(allowances.left(&terms, showtime.id, benefit)).unwrap_or(0);
            Some(Entitlement {
                scheme: self.scheme(terms.scheme)?.clone(),
                terms,
                tickets_left: left(Benefit::Price),
                has_companion_left: left(Benefit::Companion) > 0 && visits_left != Some(0),
                visits_left,
            })
        };
        // A card that is used up makes way for the next one.
        let all =
            kept.chain(current).sorted_by_key(|terms| allowances.visits_left(terms).is_some_and(|left| left <= 0));
        all.unique_by(|terms| terms.scheme).filter_map(entitlement).collect()
    }
}

/// The inputs for applying membership benefits to the tickets of a hold.
pub(crate) struct Granting<'a> {
    pub(crate) rules: u32,
    pub(crate) showtime: &'a Showtime,
    pub(crate) plan: &'a Plan,
    pub(crate) prices: &'a Prices,
    pub(crate) entitlements: &'a [Entitlement],
    /// Whether the buyer could have a ticket's hidden type without a membership.
    pub(crate) is_open: &'a dyn Fn(&Unit) -> bool,
}

impl Granting<'_> {
    /// The dearest of the tickets that can be a companion's.
    fn companion<'u>(&self, units: &'u mut [Unit]) -> Option<&'u mut Unit> {
        let count = units.len();
        let room: i32 = units.iter().map(|unit| Company::of(unit, self.prices).room()).sum();
        let is_possible = |unit: &Unit| {
            if self.rules < rules_version::BENEFIT_CONDITIONS {
                return count > 1;
            }
            let own = Company::of(unit, self.prices);
            own != Company::Free && room - own.room() > 0 && !self.plan.is_wheelchair_space(unit.place)
        };
        let possible = units.iter_mut().filter(|unit| unit.terms.member.is_none() && is_possible(unit));
        possible.min_by_key(|unit| Reverse(unit.price - unit.terms.code_amount()))
    }

    /// Gives terms to tickets whose promo code has been priced. They have to be priced again afterwards.
    pub(crate) fn apply(&self, units: &mut [Unit]) -> Result<(), Rejection> {
        let mut all = self.entitlements.to_vec();
        let hidden = |unit: &Unit| self.prices.ticket_type(unit.tier, unit.ticket_type).filter(|found| found.hidden);
        for unit in units.iter_mut() {
            let Some(ticket_type) = hidden(unit) else { continue };
            match all.iter_mut().find(|one| one.tickets_left > 0 && one.scheme.unlocks(&ticket_type.id)) {
                Some(one) => {
                    one.tickets_left -= 1;
                    one.give(unit, Benefit::Price);
                }
                None if (self.is_open)(unit) => {}
                None => return Err(Conflict::AllowanceUsed.into()),
            }
        }
        if let Some(one) = all.iter().find(|one| one.has_companion_left)
            && let Some(unit) = self.companion(units)
        {
            one.give(unit, Benefit::Companion);
        }
        let mut savings = Vec::new();
        for (nth, one) in all.iter().enumerate().filter(|(_, one)| one.has_discount_at(self.showtime)) {
            let saving = |unit: &Unit| one.terms.saving(Benefit::Price, unit.price) - unit.terms.code_amount();
            let ordinary = units.iter().enumerate().filter(|(_, unit)| hidden(unit).is_none() && saving(unit) > 0);
            savings.extend(ordinary.map(|(position, unit)| (Reverse(saving(unit)), position, nth)));
        }
        savings.sort_unstable();
        for (_, position, nth) in savings {
            if let Some(unit) = units.get_mut(position).filter(|unit| unit.terms.member.is_none())
                && let Some(one) = all.get_mut(nth).filter(|one| one.tickets_left > 0)
            {
                one.tickets_left -= 1;
                one.give(unit, Benefit::Price);
            }
        }
        if let Some(one) = all.iter().find(|one| one.terms.waives_fees) {
            for unit in &mut *units {
                unit.terms.member.get_or_insert(one.terms).waives_fees = true;
            }
        }
        if self.rules >= rules_version::BENEFIT_CONDITIONS {
            terms::keep_order_discount_apart(units);
        }
        Ok(())
    }
}

/// Gives the benefits of a reservation that moves to its new places, unless those were held for somebody.
pub(crate) fn carry_over(state: &State, old: &Hold, new: &Hold, parts: &mut [OrderPart]) -> Result<(), Rejection> {
    let showtime = state.showtime(new.showtime).filter(|_| old.beneficiary.is_some());
    let Some(showtime) = showtime.filter(|_| new.beneficiary.is_none() || new.beneficiary == old.beneficiary) else {
        return Ok(());
    };
    let entitlements = state.entitlements(showtime, old.beneficiary(), &[old, new], state.now_ms());
    let (mut drafts, rules) = (PartDraft::all(state, parts), state.meta().rules_version);
    for PartDraft { part, prices, units, .. } in &mut drafts {
        let plan = state.plan(part.places.plan).ok_or(Rejection::NotFound(Resource::Plan))?;
        for unit in &mut *units {
            unit.terms.member = None;
        }
        Granting { rules, showtime, plan, prices, entitlements: &entitlements, is_open: &|_| true }.apply(units)?;
    }
    PartDraft::price(state, &mut drafts, &[]);
    parts.iter_mut().zip(drafts).for_each(|(part, draft)| *part = draft.part);
    Ok(())
}

fn has_companion_terms(unit: &Unit) -> bool {
    unit.terms.member.is_some_and(|one| one.benefit == Some(Benefit::Companion))
}

/// Decides which of an exchange's new tickets can use the benefit that they have been handed. One that cannot keeps it
/// for a later exchange.
pub(crate) struct Using<'a> {
    state: &'a State,
    allowances: Allowances<'a>,
    /// For each showtime, how many further companions the order is going to make possible.
    room: BTreeMap<ShowtimeId, i32>,
}

impl<'a> Using<'a> {
    /// `staying` are the tickets that the order keeps.
    pub(crate) fn new(state: &'a State, allowances: Allowances<'a>, staying: &Companions, new: &[PartDraft]) -> Self {
        let mut room = BTreeMap::new();
        for PartDraft { part, prices, units, .. } in new {
            let others = units.iter().filter(|unit| !has_companion_terms(unit));
            *room.entry(part.showtime).or_insert_with(|| staying.room_at(part.showtime)) +=
                others.map(|unit| Company::of(unit, prices).room()).sum::<i32>();
        }
        Self { state, allowances, room }
    }

    /// Rules 11 ask only whether the order `keeps_ticket` for the showtime, or gets another one in the same part.
    pub(crate) fn apply(&mut self, draft: &mut PartDraft, keeps_ticket: bool) {
        let state = self.state;
        let Some(showtime) = state.showtime(draft.part.showtime) else { return };
        let has_other_ticket = keeps_ticket || !draft.units.iter().all(has_companion_terms);
        let (prices, plan) = (&draft.prices, draft.part.places.plan);
        let hidden = |unit: &Unit| prices.ticket_type(unit.tier, unit.ticket_type).filter(|found| found.hidden);
        let room = self.room.entry(showtime.id).or_default();
        for unit in draft.units.iter_mut().sorted_by_key(|unit| (hidden(unit).is_none(), Reverse(unit.price))) {
            let (hidden_type, company) = (hidden(unit), Company::of(unit, prices));
            let has_company = if state.follows(rules_version::BENEFIT_CONDITIONS) {
                *room > 0 && !is_on_space(state, plan, unit)
            } else {
                has_other_ticket
            };
            let Some(terms) = &mut unit.terms.member else { continue };
            let applies = |benefit| match (benefit, hidden_type) {
                (Benefit::Companion, _) => has_company,
                (Benefit::Price, Some(found)) => terms.unlocks(state, &found.id),
                (Benefit::Price, None) => {
                    state.scheme(terms.scheme).is_some_and(|one| one.has_discount_at(terms, showtime))
                }
            };
            terms.is_used =
                terms.benefit.is_some_and(|one| applies(one) && self.allowances.may_use(terms, showtime.id, one));
            self.allowances.add(terms, showtime.id, 1);
            if terms.benefit == Some(Benefit::Companion) {
                *room += if terms.is_used { -1 } else { company.room() };
            }
        }
    }
}

fn is_on_space(state: &State, plan: PlanId, unit: &Unit) -> bool {
    state.plan(plan).is_some_and(|plan| plan.is_wheelchair_space(unit.place))
}

/// If an exchange has paired a companion's ticket with a wheelchair space, gives its terms to the seat beside it.
pub(crate) fn move_companion_off_space(state: &State, draft: &mut PartDraft) {
    let plan = draft.part.places.plan;
    let (spaces, seats): (Vec<_>, Vec<_>) = draft.units.iter_mut().partition(|unit| is_on_space(state, plan, unit));
    let misplaced = spaces.into_iter().filter(|unit| has_companion_terms(unit));
    for (space, seat) in misplaced.zip(seats.into_iter().filter(|unit| !has_companion_terms(unit))) {
        std::mem::swap(&mut space.terms.member, &mut seat.terms.member);
    }
}

/// Names the new membership in the terms of places that were held while joining.
pub(super) fn name_membership(places: &mut PricedPlaces, scheme: SchemeId, id: MembershipId) {
    for terms in places.terms.iter_mut().flatten().filter_map(|terms| terms.member.as_mut()) {
        terms.membership = terms.membership.or((terms.scheme == scheme).then_some(id));
    }
}
