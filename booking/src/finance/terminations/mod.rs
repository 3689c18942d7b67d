//! Terminations: notices that somebody withdraws from a contract (Article 11a of Directive 2011/83/EU) or cancels it
//! (section 312k of the German Civil Code). Anybody can send one, and it counts from the moment it arrives. It is
//! carried out if its order is beyond doubt and the buyer has proved who they are. The rest wait for staff.
//!
//! - `mod`: the record, and what happens to it
//! - `effect`: which order is meant, and what carrying it out would do
//! - `membership`: withdrawing from a membership

mod effect;
mod membership;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ChangeTermination, DeclareTermination, TerminationChange, text};
use crate::finance::books::require_organization;
use crate::finance::refunds;
use crate::identity::accounts::check_email;
use crate::ids::{OrderId, OrganizationId, TerminationId};
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::selling::orders::{Buyer, placing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
pub use effect::{Effect, Obstacle};
pub use membership::SetOff;

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Contract {
    Membership,
    Subscription,
    GiftVoucher,
}

/// When a cancelled contract is to end. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Ending {
    /// With the season, or with the membership's period.
    Term,
    Now,
    /// The day, as its midnight in UTC.
    Day(u64),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Declaration {
    pub sender: Buyer,
    pub contract: Contract,
    /// A booking reference, a membership number, or whatever else the sender knows. It may be empty.
    pub reference: Box<str>,
    /// `None` for a withdrawal.
    pub cancels_at: Option<Ending>,
    /// Makes a cancellation an extraordinary one.
    pub reason: Box<str>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TerminationState {
    Open,
    CarriedOut(Effect),
    /// Staff have dealt with it in another way.
    Closed,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Termination {
    pub id: TerminationId,
    pub organization: OrganizationId,
    pub declaration: Declaration,
    pub received_at_ms: u64,
    /// The order that is meant beyond doubt.
    pub order: Option<OrderId>,
    /// Whether the sender has proved that the order is theirs.
    pub is_proved: bool,
    /// The orders whose savings have been set off.
    pub discounted_orders: Vec<OrderId>,
    pub state: TerminationState,
    /// When it reached that state.
    pub since_ms: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Terminations {
    all: Table<Termination, TerminationIndex>,
}

owner!(Terminations { all: Termination });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct TerminationIndex {
    by_organization: ChunkMap<(OrganizationId, TerminationId), ()>,
    by_expiry: ChunkMap<(u64, TerminationId), ()>,
    open: ChunkMap<(OrganizationId, TerminationId), ()>,
}

impl Index<Termination> for TerminationIndex {
    type Entry = (OrganizationId, TerminationId, Option<u64>);

    fn entry(id: TerminationId, one: &Arc<Termination>) -> Self::Entry {
        let is_open = one.state == TerminationState::Open;
        (one.organization, id, (!is_open).then(|| one.since_ms.saturating_add(limits::TERMINATION_KEPT_MS)))
    }

    fn set(&mut self, &(organization, id, until_ms): &Self::Entry, is_present: bool) {
        self.by_organization.set((organization, id), (), is_present);
        match until_ms {
            Some(until_ms) => self.by_expiry.set((until_ms, id), (), is_present),
            None => self.open.set((organization, id), (), is_present),
        }
    }
}

impl Declaration {
    fn check(&self) -> Result<(), Rejection> {
        text::name("name", &self.sender.name)?;
        check_email("email", &self.sender.email)?;
        placing::check_buyer(&self.sender)?;
        text::at_most("reference", &self.reference, limits::NAME_CHARS_MAX)?;
        text::at_most("reason", &self.reason, limits::REASON_CHARS_MAX)
    }
}

impl Termination {
    pub fn new(c: &DeclareTermination, now_ms: u64) -> Self {
        Self {
            id: c.id,
            organization: c.organization,
            declaration: c.declaration.clone(),
            received_at_ms: c.received_at_ms.unwrap_or(now_ms),
            order: c.order,
            is_proved: c.refund.is_some(),
            discounted_orders: Vec::new(),
            state: TerminationState::Open,
            since_ms: now_ms,
        }
    }

    fn store(self, state: &mut State, cx: &mut Context, new: TerminationState) {
        let (to, about) = (self.declaration.sender.email.clone(), (self.organization, self.id));
        let is_carried_out = |state| matches!(state, TerminationState::CarriedOut(_));
        let is_news = state.termination(self.id).is_none_or(|old| is_carried_out(new) && !is_carried_out(old.state));
        let stored = Self { state: new, since_ms: cx.now_ms, ..self };
        state.terminations.all.insert(&mut cx.journal, stored.id, Arc::new(stored));
        if is_news {
            messages::enqueue(state, cx, &to, MessageKind::Termination(about.into()));
        }
    }
}

fn check_room(state: &State, c: &DeclareTermination, now_ms: u64) -> Result<(), Rejection> {
    let is_same_senders = |one: &&Arc<Termination>| {
        now_ms < one.received_at_ms.saturating_add(DAY_MS)
            && text::is_same_address(&one.declaration.sender.email, &c.declaration.sender.email)
    };
    let all = || state.terminations_of(c.organization);
    let has_room = all().count() < limits::TERMINATIONS_MAX
        && all().filter(is_same_senders).count() < limits::TERMINATIONS_PER_DAY_MAX;
    if has_room { Ok(()) } else { Err(Conflict::TooManyTerminations.into()) }
}

pub(crate) fn declare(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    c: &DeclareTermination,
) -> Result<TerminationId, Rejection> {
    require_organization(state, c.organization)?;
    c.declaration.check()?;
    if state.termination(c.id).is_some() {
        return Ok(c.id);
    }
    check_room(state, c, cx.now_ms)?;
    let mut termination = Termination::new(c, cx.now_ms);
    let effect = c.refund.map(|refund| effect::carry_out(state, cx, by, &mut termination, refund)).transpose()?;
    termination.store(state, cx, effect.flatten().map_or(TerminationState::Open, TerminationState::CarriedOut));
    Ok(c.id)
}

pub(crate) fn change(state: &mut State, cx: &mut Context, by: Actor, c: &ChangeTermination) -> Result<(), Rejection> {
    let found = state.termination(c.id).filter(|one| c.organization.is_none_or(|own| own == one.organization));
    let mut termination = Termination::clone(found.ok_or(Rejection::NotFound(Resource::Termination))?);
    let new = match (c.change, termination.state) {
        (TerminationChange::CarryOut(refund), TerminationState::Open) => {
            let effect = effect::carry_out(state, cx, by, &mut termination, refund)?;
            TerminationState::CarriedOut(effect.ok_or(Conflict::TerminationNeedsStaff)?)
        }
        (TerminationChange::Close, TerminationState::Open) => TerminationState::Closed,
        (TerminationChange::Reopen, TerminationState::Closed) => TerminationState::Open,
        (TerminationChange::Match(order), TerminationState::Open) => {
            refunds::find(state, order, Some(termination.organization))?;
            termination.is_proved &= termination.order.replace(order) == Some(order);
            TerminationState::Open
        }
        (TerminationChange::RefundSetOff { refund, is_all }, TerminationState::CarriedOut(mut effect)) => {
            let amount = membership::refund_set_off(state, cx, by, &termination, refund, is_all)?;
            (effect.refund.amount, effect.set_off) = (effect.refund.amount + amount, effect.set_off - amount);
            TerminationState::CarriedOut(effect)
        }
        // The reply shows the state that it already has.
        _ => return Ok(()),
    };
    termination.store(state, cx, new);
    Ok(())
}

pub(crate) fn erase(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    is_theirs: impl Fn(&Buyer) -> bool,
) {
    let theirs = state.terminations_of(organization).filter(|one| is_theirs(&one.declaration.sender));
    for id in theirs.map(|one| one.id).collect::<Vec<_>>() {
        state.terminations.all.remove(&mut cx.journal, id);
    }
}

pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.terminations.all.index().by_expiry.first().map(|((until_ms, _), ())| *until_ms)
}

/// Removes the oldest termination that is no longer kept.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let oldest = state.terminations.all.index().by_expiry.first().map(|(key, ())| *key);
    if let Some((_, id)) = oldest.filter(|(until_ms, _)| *until_ms <= cx.now_ms) {
        state.terminations.all.remove(&mut cx.journal, id);
    }
}

impl State {
    pub fn termination(&self, id: TerminationId) -> Option<&Arc<Termination>> {
        self.terminations.all.get(&id)
    }

    pub(crate) fn open_cancellations_of_subscriptions(
        &self,
        organization: OrganizationId,
    ) -> impl Iterator<Item = &Arc<Termination>> {
        let range = (organization, TerminationId(0))..=(organization, TerminationId(u128::MAX));
        let open = self.terminations.all.index().open.range(range).filter_map(|((_, id), ())| self.termination(*id));
        open.filter(|one| one.declaration.contract == Contract::Subscription && one.declaration.cancels_at.is_some())
    }

    /// Oldest first.
    pub fn terminations_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Termination>> {
        let range = (organization, TerminationId(0))..=(organization, TerminationId(u128::MAX));
        self.terminations.all.index().by_organization.range(range).filter_map(|((_, id), ())| self.termination(*id))
    }
}
