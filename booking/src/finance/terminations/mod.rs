//! Terminations: notices that somebody withdraws from a contract (Article 11a of Directive 2011/83/EU) or cancels it
//! (section 312k of the German Civil Code). Anybody can send one, and it counts from the moment it arrives. It is
//! carried out if its contract is beyond doubt and the sender has proved who they are. The rest wait for staff.
//!
//! - `mod`: the record, and what happens to it
//! - `effect`: which order is meant, and what carrying it out would do
//! - `membership`: withdrawing from a membership

mod effect;
mod membership;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ChangeTermination, DeclareTermination, TerminationChange, text};
use crate::finance::books::require_organization;
use crate::finance::refunds;
use crate::identity::accounts::check_email;
use crate::ids::{MembershipId, OrderId, OrganizationId, RefundId, TerminationId};
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::selling::orders::{Buyer, placing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, rules_version};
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
    /// The membership that is meant, if its member has no order for it.
    pub membership: Added<MembershipId, 13>,
    /// The refund that its acknowledgement reports, instead of an e-mail of its own. There may have been none.
    pub refund: Added<RefundId, 13>,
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
    by_sender: ChunkMap<(OrganizationId, u128, TerminationId), ()>,
    /// By the id of the order or the membership.
    by_contract: ChunkMap<(u128, TerminationId), ()>,
    /// How many open ones have no proof, by whether they match a contract.
    unproved: BTreeMap<(OrganizationId, bool), usize>,
}

impl Index<Termination> for TerminationIndex {
    type Entry = Arc<Termination>;

    fn entry(_: TerminationId, one: &Arc<Termination>) -> Self::Entry {
        one.clone()
    }

    fn set(&mut self, one: &Self::Entry, is_present: bool) {
        let Termination { id, organization, .. } = **one;
        self.by_organization.set((organization, id), (), is_present);
        if let Some(sender) = text::address_key(&one.declaration.sender.email) {
            self.by_sender.set((organization, sender, id), (), is_present);
        }
        if let Some(contract) = one.contract_key() {
            self.by_contract.set((contract, id), (), is_present);
        }
        if one.state != TerminationState::Open {
            self.by_expiry.set((one.since_ms.saturating_add(limits::TERMINATION_KEPT_MS), id), (), is_present);
        } else if !one.is_proved {
            let count = self.unproved.entry((organization, one.is_matched())).or_default();
            *count = if is_present { *count + 1 } else { count.saturating_sub(1) };
            self.unproved.retain(|_, count| *count > 0);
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
            membership: c.membership,
            refund: Added(None),
        }
    }

    /// The command that brings this notice back after a restore.
    pub(crate) fn restoring(&self) -> DeclareTermination {
        DeclareTermination {
            id: self.id,
            organization: self.organization,
            declaration: self.declaration.clone(),
            order: self.order,
            refund: None,
            received_at_ms: None,
            membership: self.membership,
            expected_refund: Added(None),
            restored: Added(Some(self.clone().into())),
        }
    }

    fn contract_key(&self) -> Option<u128> {
        self.order.map(|id| id.0).or(self.membership.map(|id| id.0))
    }

    fn is_matched(&self) -> bool {
        self.contract_key().is_some()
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

/// Strangers can use up only the room for notices without proof, so they never keep a proved sender out.
fn has_room(state: &State, new: &Termination) -> bool {
    let is_recent = |one: &&Arc<Termination>| new.since_ms < one.received_at_ms.saturating_add(DAY_MS);
    let from_sender = state.terminations_from(new.organization, &new.declaration.sender.email).filter(is_recent);
    if !state.follows(rules_version::WHOLE_NOTICES) {
        return state.terminations_of(new.organization).count() < limits::TERMINATIONS_MAX
            && from_sender.count() < limits::TERMINATIONS_PER_DAY_MAX;
    } else if new.is_proved {
        let same = new.contract_key().into_iter().flat_map(|key| state.terminations_about(key)).filter(is_recent);
        return same.filter(|one| one.is_proved).count() < limits::TERMINATIONS_PER_DAY_MAX;
    }
    let open = state.terminations.all.index().unproved.get(&(new.organization, new.is_matched()));
    open.is_none_or(|open| *open < limits::TERMINATIONS_MAX)
        && from_sender.filter(|one| !one.is_proved).count() < limits::TERMINATIONS_PER_DAY_MAX
}

/// Stores a notice that a restore has lost, without writing to its sender again. The search for lost sales finds its
/// refund, so only what a cancellation does without money is repeated.
fn restore(state: &mut State, cx: &mut Context, by: Actor, lost: &Termination) -> Result<(), Rejection> {
    let is_carried_out = |one: &Termination| matches!(one.state, TerminationState::CarriedOut(_));
    let was_carried_out = state.termination(lost.id).is_some_and(|one| is_carried_out(one));
    if was_carried_out && !is_carried_out(lost) {
        return Ok(());
    } else if is_carried_out(lost) && !was_carried_out && lost.declaration.cancels_at.is_some() {
        lost.order.map(|id| refunds::find(state, id, None)).transpose()?;
        let mut for_term = lost.clone();
        for_term.declaration.cancels_at = Some(Ending::Term);
        // A contract that has ended already is refused, and needs nothing.
        let _ = effect::carry_out(state, cx, by, &mut for_term, RefundId(lost.id.0), Some(0))?;
    }
    state.terminations.all.insert(&mut cx.journal, lost.id, Arc::new(lost.clone()));
    Ok(())
}

pub(crate) fn declare(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    c: &DeclareTermination,
) -> Result<TerminationId, Rejection> {
    require_organization(state, c.organization)?;
    c.declaration.check()?;
    if let Some(lost) = c.restored.as_deref() {
        return restore(state, cx, by, lost).map(|()| c.id);
    } else if state.termination(c.id).is_some() {
        return Ok(c.id);
    }
    let mut termination = Termination::new(c, cx.now_ms);
    if !has_room(state, &termination) {
        return Err(Conflict::TooManyTerminations.into());
    }
    let carry_out = |refund| effect::carry_out(state, cx, by, &mut termination, refund, *c.expected_refund);
    let effect = c.refund.map(carry_out).transpose()?.map(Result::ok);
    termination.store(state, cx, effect.flatten().map_or(TerminationState::Open, TerminationState::CarriedOut));
    Ok(c.id)
}

pub(crate) fn change(state: &mut State, cx: &mut Context, by: Actor, c: &ChangeTermination) -> Result<(), Rejection> {
    let found = state.termination(c.id).filter(|one| c.organization.is_none_or(|own| own == one.organization));
    let mut termination = Termination::clone(found.ok_or(Rejection::NotFound(Resource::Termination))?);
    let new = match (c.change, termination.state) {
        (TerminationChange::CarryOut(refund), TerminationState::Open) => {
            let effect = effect::carry_out(state, cx, by, &mut termination, refund, *c.expected_refund)??;
            termination.is_proved |= c.organization.is_none() && state.follows(rules_version::WHOLE_NOTICES);
            TerminationState::CarriedOut(effect)
        }
        (TerminationChange::DiscardUnmatched, _) => {
            for one in state.unmatched_terminations(termination.organization, c.id).cloned().collect::<Vec<_>>() {
                Termination::clone(&one).store(state, cx, TerminationState::Closed);
            }
            return Ok(());
        }
        (TerminationChange::Close, TerminationState::Open) => TerminationState::Closed,
        (TerminationChange::Reopen, TerminationState::Closed) => TerminationState::Open,
        (TerminationChange::Match(order), TerminationState::Open) => {
            refunds::find(state, order, Some(termination.organization))?;
            termination.is_proved &= termination.order.replace(order) == Some(order);
            *termination.membership = None;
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

    fn terminations_about(&self, contract: u128) -> impl Iterator<Item = &Arc<Termination>> {
        let range = (contract, TerminationId(0))..=(contract, TerminationId(u128::MAX));
        self.terminations.all.index().by_contract.range(range).filter_map(|((_, id), ())| self.termination(*id))
    }

    pub fn terminations_of_order(&self, order: OrderId) -> impl Iterator<Item = &Arc<Termination>> {
        self.terminations_about(order.0).filter(move |one| one.order == Some(order))
    }

    pub(crate) fn terminations_from(
        &self,
        organization: OrganizationId,
        email: &str,
    ) -> impl Iterator<Item = &Arc<Termination>> + use<'_> {
        let sender = text::address_key(email).unwrap_or_default();
        let range = (organization, sender, TerminationId(0))..=(organization, sender, TerminationId(u128::MAX));
        self.terminations.all.index().by_sender.range(range).filter_map(|((.., id), ())| self.termination(*id))
    }

    /// The open ones up to `last` that match no contract.
    pub fn unmatched_terminations(
        &self,
        organization: OrganizationId,
        last: TerminationId,
    ) -> impl Iterator<Item = &Arc<Termination>> {
        let earlier = self.terminations_of(organization).take_while(move |one| one.id <= last);
        earlier.filter(|one| one.state == TerminationState::Open && !one.is_matched())
    }

    /// Oldest first.
    pub fn terminations_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Termination>> {
        let range = (organization, TerminationId(0))..=(organization, TerminationId(u128::MAX));
        self.terminations.all.index().by_organization.range(range).filter_map(|((_, id), ())| self.termination(*id))
    }
}
