//! What staff do to memberships without an order: granting, importing and changing them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::notices::{self, MemberNews};
use super::periods::months_after;
use super::schemes::{self, Scheme};
use super::{Membership, MembershipOrigin, MembershipState, NextStep};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{ChangeMembership, GrantMembership, ImportMembers, MembershipChange, text};
use crate::customers::importing::{self, ImportedCustomer, RowOutcome};
use crate::customers::{CustomerDetails, linking};
use crate::identity::audit::Action;
use crate::ids::{CustomerId, MembershipId};
use crate::limits::{self, DAY_MS};
use crate::selling::orders::tickets::derive_id;
use crate::state::{Context, State};
use crate::{Added, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedMember {
    pub details: CustomerDetails,
    /// Empty for a new one.
    pub number: Box<str>,
    /// It may lie in the past.
    pub ends_at_ms: u64,
    pub language: Option<Box<str>>,
    /// As in [`ImportedCustomer`].
    pub is_by_name: Added<(), 12>,
}

fn check_end(starts_at_ms: u64, ends_at_ms: u64) -> Result<(), Rejection> {
    let is_sound =
        starts_at_ms < ends_at_ms && ends_at_ms <= months_after(starts_at_ms, limits::MEMBERSHIP_MONTHS_MAX.into());
    if is_sound { Ok(()) } else { Err(Violation::MembershipEnd.into()) }
}

fn unstarted(
    id: MembershipId,
    scheme: &Scheme,
    origin: MembershipOrigin,
    language: Option<&str>,
) -> Result<Membership, Rejection> {
    text::at_most("language", language.unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let (months, language) = (scheme.details.months, language.map(Box::from));
    let visits = scheme.details.benefits.tickets_in_all;
    Ok(Membership { months, language, visits, ..Membership::new(id, (scheme.organization, scheme.id), origin) })
}

pub(crate) fn grant(state: &mut State, cx: &mut Context, c: &GrantMembership) -> Result<MembershipId, Rejection> {
    let scheme = schemes::find(state, c.organization, c.scheme)?;
    linking::check_named(state, Some(c.organization), Some(c.customer))?;
    if state.membership(c.id).is_some() {
        return Err(Conflict::MembershipIdTaken.into());
    }
    let mut membership = unstarted(c.id, scheme, MembershipOrigin::Staff, c.language.as_deref())?;
    membership.start(state, c.customer, cx.now_ms);
    if let Some(ends_at_ms) = c.ends_at_ms {
        check_end(membership.starts_at_ms, ends_at_ms)?;
        membership.end_at(ends_at_ms);
    }
    notices::notify(state, cx, &membership, "", MemberNews::Card);
    membership.store(state, cx);
    Ok(c.id)
}

pub(crate) fn audit_action(change: MembershipChange) -> Action {
    if change == MembershipChange::End { Action::MembershipEnded } else { Action::MembershipChanged }
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeMembership) -> Result<(), Rejection> {
    use MembershipState::{Active, Ended, Gift};
    let found = state.membership(c.id).filter(|found| found.organization == c.organization);
    let mut membership = Membership::clone(found.ok_or(Rejection::NotFound(Resource::Membership))?);
    match (c.change, membership.state) {
        (MembershipChange::End, Active | Gift) => membership.state = Ended(cx.now_ms),
        (MembershipChange::Reinstate, Ended(_)) if membership.customer.is_some() => membership.state = Active,
        (MembershipChange::Reinstate, Ended(_)) if membership.ends_at_ms == 0 => membership.state = Gift,
        (MembershipChange::End, Ended(_)) | (MembershipChange::Reinstate, Active | Gift) => return Ok(()),
        (MembershipChange::EndAt(ends_at_ms), Active) if membership.customer.is_some() => {
            check_end(membership.starts_at_ms, ends_at_ms)?;
            membership.end_at(ends_at_ms);
            let is_ahead = cx.now_ms < membership.reminder_ms();
            membership.next_step = Some(if is_ahead { NextStep::Reminder } else { NextStep::Release });
        }
        (MembershipChange::GiveTo(customer), Gift) => {
            linking::check_named(state, Some(c.organization), Some(customer))?;
            membership.start(state, customer, cx.decided_ms());
            notices::notify(state, cx, &membership, "", MemberNews::Card);
        }
        (MembershipChange::GiveTo(customer), Active) if membership.customer.is_some() => {
            linking::check_named(state, Some(c.organization), Some(customer))?;
            let before = membership.clone();
            // The old card must not find the new member.
            membership.start(state, customer, cx.now_ms);
            membership = Membership { customer: Some(customer), number: membership.number, ..before };
            if let Some(period) = membership.period.as_mut() {
                period.start_before_merge_ms = None;
            }
        }
        (MembershipChange::SetCancelled(is_cancelled), Active) => {
            let last = membership.customer.and_then(|id| state.last_membership(id, membership.scheme));
            notices::set_cancelled(state, cx, last.ok_or(Conflict::MembershipNotActive)?.id, is_cancelled);
            return Ok(());
        }
        (MembershipChange::SendCard, Active) => {
            let member = membership.customer.and_then(|id| state.customer(id));
            member.filter(|member| !member.details.emails.is_empty()).ok_or(Conflict::NoEmailAddress)?;
            notices::notify(state, cx, &membership, "", MemberNews::Card);
            return Ok(());
        }
        _ => return Err(Conflict::MembershipNotActive.into()),
    }
    membership.store(state, cx);
    Ok(())
}

/// Gives a member their own number, if an earlier import had none for them. Returns whether it has.
fn replace_minted_number(
    state: &mut State,
    cx: &mut Context,
    customer: CustomerId,
    last: &Membership,
    number: &str,
) -> bool {
    let periods: Vec<_> =
        state.memberships_of_customer(customer).filter(|one| one.number == last.number).cloned().collect();
    let is_minted =
        |one: &Arc<Membership>| one.origin == MembershipOrigin::Import && one.minted_number(0) == *last.number;
    if !state.follows(rules_version::MOVING_IN) || !periods.iter().any(is_minted) {
        return false;
    }
    for one in periods {
        Membership { number: number.into(), ..Membership::clone(&one) }.put(state, cx);
    }
    true
}

/// Sends nothing, and no reminder that would be due at once. A file can be imported twice.
fn import_row(
    state: &mut State,
    cx: &mut Context,
    scheme: &Scheme,
    nth: usize,
    row: &ImportedMember,
) -> Result<RowOutcome, Rejection> {
    text::at_most("number", &row.number, limits::LABEL_CHARS_MAX)?;
    let house_ms = state.house_ms(scheme.organization, cx.now_ms);
    check_end(house_ms.min(row.ends_at_ms.saturating_sub(1)), row.ends_at_ms)?;
    let id = MembershipId(derive_id(cx.now_ms, cx.at, nth));
    let mut membership = unstarted(id, scheme, MembershipOrigin::Import, row.language.as_deref())?;
    let person = ImportedCustomer::of_row(&row.details, row.is_by_name);
    let recognised = if row.number.is_empty() {
        importing::recognise(state, scheme.organization, &person)
    } else {
        let holders = state.memberships_numbered(scheme.organization, &row.number).filter_map(|one| one.customer);
        importing::recognise_holder(state, scheme.organization, &person, holders)
    };
    let known = recognised.known;
    let mut numbered = state.memberships_numbered(scheme.organization, &row.number).peekable();
    let is_number_new = !row.number.is_empty() && numbered.peek().is_none();
    if numbered.any(|other| other.customer.and_then(|id| state.customer(id)).map(|found| found.id) != known) {
        return Err(Conflict::MemberNumberTaken.into());
    }
    drop(numbered);
    // Staff have ended this very period since an earlier import.
    let is_ended =
        |one: &Arc<Membership>| one.scheme == scheme.id && one.is_withdrawn() && row.ends_at_ms <= one.ends_at_ms;
    if let Some(id) =
        known.filter(|id| state.follows(rules_version::MOVING_IN) && state.memberships_of_customer(*id).any(is_ended))
    {
        return Ok(RowOutcome::Unchanged(id));
    }
    let last = known.and_then(|id| state.last_membership(id, scheme.id)).cloned();
    if let Some((customer, last)) = known.zip(last.as_ref()) {
        // A customer cannot have two cards.
        if is_number_new && !replace_minted_number(state, cx, customer, last, &row.number) {
            return Err(Conflict::OtherMemberNumber { number: last.number.clone() }.into());
        } else if row.ends_at_ms <= last.ends_at_ms && is_number_new {
            return Ok(RowOutcome::Completed(customer));
        } else if row.ends_at_ms <= last.ends_at_ms {
            return importing::complete_holder(state, cx, &person, customer);
        }
    }
    let (customer, outcome) = importing::complete(state, cx, scheme.organization, &person, recognised)?;
    // The record that brought the address gets the membership, and so takes it along if a merge is undone.
    let record = row.details.emails.first().and_then(|email| Some(state.record_of_address(customer, email)?.id));
    membership.start(state, record.unwrap_or(customer), cx.now_ms);
    let usual_start_ms = months_after(row.ends_at_ms, -i32::from(scheme.details.months)).min(house_ms);
    membership.starts_at_ms =
        last.as_ref().map_or(0, |last| last.ends_at_ms).max(usual_start_ms).min(row.ends_at_ms.saturating_sub(DAY_MS));
    membership.end_at(row.ends_at_ms);
    if !row.number.is_empty() {
        membership.number.clone_from(&row.number);
    }
    if membership.reminder_ms() <= cx.now_ms {
        membership.next_step = Some(NextStep::Release);
    }
    membership.store(state, cx);
    Ok(if last.is_some() { RowOutcome::Completed(customer) } else { outcome.created(customer) })
}

pub(crate) fn import(state: &mut State, cx: &mut Context, c: &ImportMembers) -> Result<Box<[RowOutcome]>, Rejection> {
    text::count("members", c.rows.len(), 0, limits::IMPORTED_MEMBERS_MAX)?;
    let scheme = schemes::find(state, c.organization, c.scheme)?.clone();
    let import = |(nth, row)| import_row(state, cx, &scheme, nth, row).unwrap_or_else(RowOutcome::Refused);
    Ok(c.rows.iter().enumerate().map(import).collect())
}
