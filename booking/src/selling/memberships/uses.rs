//! The uses of memberships. They are not stored: the indexes of holds and of orders count the terms of their tickets,
//! so a hold that ends or a refund gives a use back without any code of its own.

use std::collections::{BTreeMap, BTreeSet};

use super::Membership;
use super::schemes::Benefits;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::prices::terms::{Benefit, MemberTerms};
use crate::command::rejection::{Conflict, Rejection};
use crate::ids::{CustomerId, MembershipId, SchemeId, ShowtimeId};
use crate::rules_version;
use crate::selling::orders::{Order, OrderPart};
use crate::state::State;
use crate::store::chunks::ChunkMap;

type UseKey = (MembershipId, ShowtimeId, Benefit);

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct UseCounts(ChunkMap<UseKey, u32>);

impl MemberTerms {
    fn key(&self, showtime: ShowtimeId) -> Option<UseKey> {
        Some((self.membership?, showtime, self.used()?))
    }
}

impl PricedPlaces {
    /// The terms of each line that has a member's, with its quantity.
    pub fn member_terms(&self) -> impl Iterator<Item = (MemberTerms, u32)> {
        self.terms.iter().flatten().zip(self.lines()).filter_map(|(terms, line)| Some((terms.member?, line.quantity)))
    }

    pub fn member_terms_of(&self, line: u16) -> Option<MemberTerms> {
        self.stored_terms(line)?.member
    }

    pub fn has_member_terms(&self) -> bool {
        self.member_terms().next().is_some()
    }
}

impl Benefits {
    pub fn allowance(&self, benefit: Benefit) -> u32 {
        match benefit {
            Benefit::Price => self.tickets_per_showtime,
            Benefit::Companion => self.has_free_companion.into(),
        }
    }
}

fn of_places(showtime: ShowtimeId, places: &PricedPlaces) -> impl Iterator<Item = (UseKey, u32)> {
    places.member_terms().filter_map(move |(terms, quantity)| Some((terms.key(showtime)?, quantity)))
}

/// The places of an order that awaits payment, or else its tickets. A returned ticket may be taken back, so it counts.
fn of_order(order: &Order) -> impl Iterator<Item = (UseKey, u32)> {
    let held = order.held_parts().flat_map(|part| of_places(part.showtime, &part.places));
    held.chain(order.tickets.iter().filter(|ticket| ticket.is_paid_for()).filter_map(|ticket| {
        let part = order.part_of(ticket)?;
        Some((part.places.member_terms_of(ticket.line)?.key(part.showtime)?, 1))
    }))
}

impl UseCounts {
    fn of(&self, id: MembershipId) -> impl Iterator<Item = (&UseKey, &u32)> {
        self.0.range((id, ShowtimeId(0), Benefit::Price)..=(id, ShowtimeId(u128::MAX), Benefit::Companion))
    }

    pub(crate) fn has_any(&self, id: MembershipId) -> bool {
        self.of(id).next().is_some()
    }

    fn count(&mut self, entries: impl Iterator<Item = (UseKey, u32)>, is_added: bool) {
        for (key, quantity) in entries {
            let old = self.0.get(&key).copied().unwrap_or(0);
            let new = if is_added { old.saturating_add(quantity) } else { old.saturating_sub(quantity) };
            self.0.set(key, new, new > 0);
        }
    }

    pub(crate) fn count_places(&mut self, showtime: ShowtimeId, places: &PricedPlaces, is_added: bool) {
        self.count(of_places(showtime, places), is_added);
    }

    pub(crate) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let has_terms = |order: &&Order| order.exchange_order.is_some() || order.has_member_terms();
        for (order, is_added) in [(before, false), (after, true)] {
            self.count(order.filter(has_terms).into_iter().flat_map(of_order), is_added);
        }
    }
}

impl Order {
    pub fn has_member_terms(&self) -> bool {
        self.parts.iter().any(|part| part.places.has_member_terms())
    }
}

/// The uses that a request would add, less those that it would give back. A customer's memberships in one scheme share
/// the allowance, so that renewing does not double it.
#[derive(Debug, Clone)]
pub(crate) struct Allowances<'a> {
    state: &'a State,
    /// The owner of a membership that has no record yet.
    customer: Option<CustomerId>,
    changes: BTreeMap<(Sharer, ShowtimeId, Benefit), i64>,
    /// The part of the changes that [`Self::abandon`] has made.
    abandoned: BTreeMap<(Sharer, ShowtimeId, Benefit), i64>,
    /// The changes by membership, because each visit card has its own tickets.
    visits: BTreeMap<(SchemeId, Option<MembershipId>), i64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Sharer {
    scheme: SchemeId,
    customer: Option<CustomerId>,
    /// Only without a customer.
    membership: Option<MembershipId>,
}

impl<'a> Allowances<'a> {
    pub(crate) const fn new(state: &'a State, customer: Option<CustomerId>) -> Self {
        Self { state, customer, changes: BTreeMap::new(), abandoned: BTreeMap::new(), visits: BTreeMap::new() }
    }

    fn sharer(&self, terms: &MemberTerms) -> Sharer {
        let record = terms.membership.and_then(|id| self.state.membership(id));
        let customer = record.map_or(self.customer, |record| record.customer);
        let customer = customer.and_then(|id| self.state.customer(id)).map(|customer| customer.id);
        Sharer { scheme: terms.scheme, customer, membership: terms.membership.filter(|_| customer.is_none()) }
    }

    pub(crate) fn add(&mut self, terms: &MemberTerms, showtime: ShowtimeId, quantity: i64) {
        if let Some(benefit) = terms.used() {
            *self.changes.entry((self.sharer(terms), showtime, benefit)).or_default() += quantity;
        }
        if terms.used() == Some(Benefit::Price) {
            *self.visits.entry((terms.scheme, terms.membership)).or_default() += quantity;
        }
    }

    /// Takes off what the indexes count for some places.
    pub(crate) fn give_back(&mut self, showtime: ShowtimeId, places: &PricedPlaces) {
        for (terms, quantity) in places.member_terms().filter(|(terms, _)| terms.membership.is_some()) {
            self.add(&terms, showtime, -i64::from(quantity));
        }
    }

    /// Takes off the places of an unpaid exchange. No new use can replace one of theirs, because that may itself have
    /// replaced the use of a ticket which now stays.
    pub(crate) fn abandon(&mut self, showtime: ShowtimeId, places: &PricedPlaces) {
        let mut own = Self::new(self.state, self.customer);
        own.give_back(showtime, places);
        for (key, change) in own.visits {
            *self.visits.entry(key).or_default() += change;
        }
        for (key, change) in own.changes {
            *self.changes.entry(key).or_default() += change;
            if self.state.follows(rules_version::BENEFIT_CONDITIONS) {
                *self.abandoned.entry(key).or_default() += change;
            }
        }
    }

    /// `None` unless the terms are those of a visit card. One that is being bought has no record yet.
    pub(crate) fn visits_left(&self, terms: &MemberTerms) -> Option<i64> {
        let left = match terms.membership.and_then(|id| self.state.membership(id)) {
            Some(card) => i64::from((*card.visits)?) - i64::from(self.state.visits_used(card.id)),
            None => (*self.state.scheme(terms.scheme)?.details.benefits.tickets_in_all)?.into(),
        };
        Some(left - self.visits.get(&(terms.scheme, terms.membership)).unwrap_or(&0))
    }

    /// Negative if the allowance is exceeded.
    pub(crate) fn left(&self, terms: &MemberTerms, showtime: ShowtimeId, benefit: Benefit) -> i64 {
        let (state, sharer) = (self.state, self.sharer(terms));
        let own = sharer.customer.into_iter().flat_map(|id| state.memberships_of_customer(id));
        let sharing = own.filter(|one| one.scheme == terms.scheme);
        let ids: BTreeSet<_> = sharing.map(|one| one.id).chain(terms.membership).collect();
        let counts =
            ids.into_iter().flat_map(|id| state.use_counts().map(|counts| counts.0.get(&(id, showtime, benefit))));
        let allowance = state.scheme(terms.scheme).map_or(0, |scheme| scheme.details.benefits.allowance(benefit));
        let here = i64::from(allowance)
            - counts.flatten().map(|count| i64::from(*count)).sum::<i64>()
            - self.changes.get(&(sharer, showtime, benefit)).unwrap_or(&0);
        self.visits_left(terms).filter(|_| benefit == Benefit::Price).map_or(here, |in_all| here.min(in_all))
    }

    /// A use that replaces another is possible even if the allowance has been lowered since.
    pub(crate) fn may_use(&self, terms: &MemberTerms, showtime: ShowtimeId, benefit: Benefit) -> bool {
        let key = (self.sharer(terms), showtime, benefit);
        self.changes.get(&key).unwrap_or(&0) < self.abandoned.get(&key).unwrap_or(&0)
            || self.left(terms, showtime, benefit) > 0
    }

    /// Adds the uses of parts that the indexes do not count, and fails if any exceeds its allowance.
    pub(crate) fn take(mut self, parts: &[OrderPart], is_new: impl Fn(&MemberTerms) -> bool) -> Result<(), Rejection> {
        for part in parts {
            for (terms, quantity) in part.places.member_terms().filter(|(terms, _)| is_new(terms)) {
                self.add(&terms, part.showtime, quantity.into());
                if terms.used().is_some_and(|benefit| self.left(&terms, part.showtime, benefit) < 0) {
                    return Err(Conflict::AllowanceUsed.into());
                }
            }
        }
        Ok(())
    }
}

/// Whether a lapsed order can get back the uses that it has returned.
pub(crate) fn can_use_again(state: &State, order: &Order) -> bool {
    Allowances::new(state, *order.customer).take(&order.parts, |_| true).is_ok()
}

impl State {
    fn use_counts(&self) -> [&UseCounts; 2] {
        [self.held_uses(), self.ordered_uses()]
    }

    fn visits_used(&self, id: MembershipId) -> u32 {
        let uses = self.use_counts().into_iter().flat_map(|counts| counts.of(id));
        uses.filter(|((.., benefit), _)| *benefit == Benefit::Price).map(|(_, count)| count).sum()
    }

    /// What is neither held nor sold of a visit card; `None` for any other membership.
    pub fn visits_left(&self, card: &Membership) -> Option<u32> {
        Some(card.visits.0?.saturating_sub(self.visits_used(card.id)))
    }

    /// Whether a ticket takes a visit of a card that could still be used, so that its order must stay in memory.
    pub(crate) fn counts_visits(&self, terms: &MemberTerms) -> bool {
        let card = terms.membership.and_then(|id| self.membership(id));
        card.is_some_and(|card| card.visits.is_some() && card.next_step.is_some())
    }

    /// How many tickets have a membership's benefits at each showtime. Archived orders do not count.
    pub fn uses_of_membership(&self, id: MembershipId) -> BTreeMap<ShowtimeId, u32> {
        let mut uses = BTreeMap::new();
        for ((_, showtime, _), count) in self.use_counts().into_iter().flat_map(|counts| counts.of(id)) {
            *uses.entry(*showtime).or_default() += count;
        }
        uses
    }
}
