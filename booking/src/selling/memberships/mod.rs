//! Memberships: a scheme gives a customer benefits for a period. A renewal is a further membership, which starts when
//! the one before ends and has its number.
//!
//! - `schemes`: what can be joined
//! - `mod`: the record of a membership, and starting it
//! - `periods`: when each of a customer's memberships runs
//! - `benefits`, `uses`: giving tickets a member's terms, and counting those against the allowance
//! - `buying`: the order line, and the membership that follows its order
//! - `accounting`: the period on an invoice, and what has been paid for later months
//! - `staff`: granting, importing and changing memberships
//! - `notices`: the card, the reminder, and the link that proves who somebody is

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::ids::{CustomerId, MembershipId, OrderId, OrganizationId, SchemeId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, rules_version};

pub mod accounting;
pub mod benefits;
pub mod buying;
pub mod notices;
pub mod periods;
pub mod schemes;
pub mod staff;
pub mod uses;

use periods::{Cause, Period};
use schemes::Scheme;

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum MembershipState {
    /// Its order is not paid yet.
    Pending,
    /// A gift whose period begins once somebody activates it.
    Gift,
    /// It gives its benefits during its period.
    Active,
    /// Staff have ended it at this time, which they can undo.
    Ended(u64),
    Refunded(u64),
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum MembershipOrigin {
    Order(OrderId),
    Staff,
    Import,
}

/// The next scheduled task for a membership. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum NextStep {
    Reminder,
    /// It stops keeping its customer's record.
    Release,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Membership {
    pub id: MembershipId,
    pub organization: OrganizationId,
    pub scheme: SchemeId,
    /// Look it up with `State::customer`, because it may have been merged since. `None` for a gift, and after an
    /// erasure.
    pub customer: Option<CustomerId>,
    pub origin: MembershipOrigin,
    pub state: MembershipState,
    /// The length that was bought or granted.
    pub months: u16,
    /// In house time, or in UTC without a `period`. Both are 0 until it has been started.
    pub starts_at_ms: u64,
    pub ends_at_ms: u64,
    /// On the card. Empty until it has been started.
    pub number: Box<str>,
    pub language: Option<Box<str>>,
    pub next_step: Option<NextStep>,
    pub period: Added<Period, 12>,
    /// The member has given notice for the end of this period.
    pub is_cancelled: Added<(), 12>,
    /// For a visit card: the tickets in all that were bought or granted. It starts at once, beside any earlier card.
    pub visits: Added<u32, 13>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Memberships {
    schemes: Table<Scheme, schemes::SchemeIndex>,
    all: Table<Membership, MembershipIndex>,
}

owner!(Memberships { schemes: Scheme, all: Membership });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct MembershipIndex {
    by_organization: ChunkMap<(OrganizationId, MembershipId), ()>,
    by_customer: ChunkMap<(CustomerId, MembershipId), ()>,
    by_number: ChunkMap<(u128, MembershipId), ()>,
    due: ChunkMap<(u64, MembershipId), ()>,
}

fn number_key(organization: OrganizationId, number: &str) -> u128 {
    digest::hash((organization, number.to_uppercase().replace([' ', '-'], "")))
}

impl Index<Membership> for MembershipIndex {
    type Entry = Arc<Membership>;

    fn entry(_: MembershipId, membership: &Arc<Membership>) -> Self::Entry {
        membership.clone()
    }

    fn set(&mut self, one: &Self::Entry, present: bool) {
        self.by_organization.set((one.organization, one.id), (), present);
        if let Some(customer) = one.customer {
            self.by_customer.set((customer, one.id), (), present);
        }
        if !one.number.is_empty() {
            self.by_number.set((number_key(one.organization, &one.number), one.id), (), present);
        }
        if let Some(due_ms) = one.due_ms() {
            self.due.set((due_ms, one.id), (), present);
        }
    }
}

impl Membership {
    fn new(id: MembershipId, (organization, scheme): (OrganizationId, SchemeId), origin: MembershipOrigin) -> Self {
        let (customer, months, starts_at_ms, ends_at_ms, number, language, next_step) = Default::default();
        let state = MembershipState::Pending;
        Self {
            id,
            organization,
            scheme,
            customer,
            origin,
            state,
            months,
            starts_at_ms,
            ends_at_ms,
            number,
            language,
            next_step,
            period: Added(None),
            is_cancelled: Added(None),
            visits: Added(None),
        }
    }

    /// Whether it was stopped before its time. Tickets keep their price, but an exchange no longer hands on their
    /// terms.
    pub const fn is_withdrawn(&self) -> bool {
        matches!(self.state, MembershipState::Ended(_) | MembershipState::Refunded(_))
    }

    pub(crate) const fn order(&self) -> Option<OrderId> {
        if let MembershipOrigin::Order(id) = self.origin { Some(id) } else { None }
    }

    fn reminder_ms(&self) -> u64 {
        self.ends_at_ms - limits::MEMBERSHIP_REMINDER_MS.min(self.ends_at_ms.saturating_sub(self.starts_at_ms) / 4)
    }

    fn due_ms(&self) -> Option<u64> {
        Some(match (self.next_step?, self.state) {
            (_, MembershipState::Ended(at_ms) | MembershipState::Refunded(at_ms)) => at_ms + limits::LAPSED_KEPT_MS,
            (NextStep::Reminder, _) => self.reminder_ms(),
            (NextStep::Release, _) => self.ends_at_ms + limits::LAPSED_KEPT_MS,
        })
    }

    fn unused_number(&self, state: &State) -> Box<str> {
        let unused = |attempt: u32| {
            let number = self.minted_number(attempt);
            state.memberships_numbered(self.organization, &number).next().is_none().then(|| number.into())
        };
        (0..u32::MAX).find_map(unused).unwrap_or_default()
    }

    fn minted_number(&self, attempt: u32) -> String {
        (10_000_000 + digest::hash((self.id, attempt)) % 90_000_000).to_string()
    }

    /// Gives it to a customer, from the end of what they have in the scheme.
    fn start(&mut self, state: &State, customer: CustomerId, now_ms: u64) {
        let last = state.last_membership(customer, self.scheme).filter(|last| last.id != self.id);
        let house_ms = state.house_ms(self.organization, now_ms);
        self.starts_at_ms =
            last.filter(|_| self.visits.is_none()).map_or(house_ms, |last| last.ends_at_ms.max(house_ms));
        *self.period = state.follows(rules_version::PERIODS).then(Period::default);
        self.ends_at_ms = if self.period.is_some() {
            periods::end_after_months(self.starts_at_ms, self.months)
        } else {
            periods::months_after(self.starts_at_ms, self.months.into())
        };
        self.number = last.map_or_else(|| self.unused_number(state), |last| last.number.clone());
        (self.customer, self.state, self.next_step) =
            (Some(customer), MembershipState::Active, Some(NextStep::Reminder));
    }

    fn put(self, state: &mut State, cx: &mut Context) {
        state.memberships.all.insert(&mut cx.journal, self.id, Arc::new(self));
    }

    /// Stores it, and lets the other periods of its present and its former customer follow.
    fn store(self, state: &mut State, cx: &mut Context) {
        let customer = self.customer;
        let former = state.membership(self.id).and_then(|before| before.customer).filter(|id| customer != Some(*id));
        cx.customers_left.extend(former);
        self.put(state, cx);
        for id in customer.into_iter().chain(former) {
            periods::settle(state, cx, id, Cause::Change);
        }
    }
}

/// Ends a customer's memberships and takes the customer off them, because the record is being removed or erased.
pub(crate) fn forget_customer(state: &mut State, cx: &mut Context, id: CustomerId) {
    let (own, now_ms): (Vec<_>, _) = (state.memberships_of_customer(id).map(|one| one.id).collect(), cx.now_ms);
    if !own.is_empty() {
        notices::remove_messages(state, cx, id);
    }
    for id in own {
        state.memberships.all.update(&mut cx.journal, id, |one| {
            (one.customer, one.number, one.language, one.next_step) = Default::default();
            if one.state == MembershipState::Active && now_ms < one.ends_at_ms {
                one.state = MembershipState::Ended(now_ms);
            }
        });
    }
}

impl State {
    pub fn membership(&self, id: MembershipId) -> Option<&Arc<Membership>> {
        self.memberships.all.get(&id)
    }

    fn memberships_under<'s, K: Ord + Copy>(
        &'s self,
        index: &'s ChunkMap<(K, MembershipId), ()>,
        key: K,
        from: MembershipId,
    ) -> impl Iterator<Item = &'s Arc<Membership>> {
        index.range((key, from)..=(key, MembershipId(u128::MAX))).filter_map(|((_, id), ())| self.membership(*id))
    }

    /// Oldest first, starting at `from`.
    pub fn memberships_of(
        &self,
        organization: OrganizationId,
        from: MembershipId,
    ) -> impl Iterator<Item = &Arc<Membership>> {
        self.memberships_under(&self.memberships.all.index().by_organization, organization, from)
    }

    /// Case, spaces and dashes do not matter.
    pub fn memberships_numbered(
        &self,
        organization: OrganizationId,
        number: &str,
    ) -> impl Iterator<Item = &Arc<Membership>> + use<'_> {
        self.memberships_under(
            &self.memberships.all.index().by_number,
            number_key(organization, number),
            MembershipId(0),
        )
    }

    /// With those of the records that were merged with the customer.
    pub fn memberships_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Membership>> {
        let index = &self.memberships.all.index().by_customer;
        let customer = if index.is_empty() { None } else { self.customer(id) };
        let records = customer.into_iter().flat_map(|customer| self.records_of_customer(customer.id));
        records.flat_map(move |record| self.memberships_under(index, record.id, MembershipId(0)))
    }

    pub fn running_memberships(&self, customer: CustomerId, now_ms: u64) -> impl Iterator<Item = &Arc<Membership>> {
        self.memberships_of_customer(customer).filter(move |one| self.is_running(one, now_ms))
    }

    /// The one that ends last, even if that was long ago.
    pub fn last_membership(&self, customer: CustomerId, scheme: SchemeId) -> Option<&Arc<Membership>> {
        let own = self.memberships_of_customer(customer);
        own.filter(|one| one.scheme == scheme && one.state == MembershipState::Active).max_by_key(|one| one.ends_at_ms)
    }

    pub fn is_renewed(&self, membership: &Membership) -> bool {
        let last = membership.customer.and_then(|customer| self.last_membership(customer, membership.scheme));
        last.is_some_and(|last| last.ends_at_ms > membership.ends_at_ms)
    }

    pub(crate) fn memberships_keep_customer(&self, id: CustomerId) -> bool {
        self.memberships_of_customer(id).any(|one| one.next_step.is_some())
    }
}
