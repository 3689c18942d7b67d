//! The waitlist commands: joining, confirming, changing preferences, leaving, and the staff settings. Offers are made
//! in `allocation`.

use std::sync::Arc;

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{ChangeEntry, JoinWaitlist, LeaveWaitlist, SetWaitlist, text};
use crate::identity::accounts::check_email;
use crate::ids::{EntryId, OrganizationId, ShowtimeId};
use crate::messages::contacts::{ContactId, updates};
use crate::messages::{self, MessageKind};
use crate::selling::holds::{self, HoldState};
use crate::selling::waitlist::{
    Entry, EntryState, Preferences, Waitlist, WaitlistId, WaitlistMessageKind, WaitlistSettings, allocation, inviting,
};
use crate::state::{Context, State};
use crate::store::digest;
use crate::{limits, rules_version};

/// Finds an entry. For staff, `organization` must be the entry's; for the entry's owner it is `None`.
fn find(state: &State, id: EntryId, organization: Option<OrganizationId>) -> Result<Arc<Entry>, Rejection> {
    let entry = state.waitlists.entry(id).filter(|entry| organization.is_none_or(|o| o == entry.organization));
    entry.cloned().ok_or(Rejection::NotFound(Resource::Entry))
}

fn reply(state: &State, id: EntryId) -> Result<Arc<Entry>, Rejection> {
    find(state, id, None)
}

/// Updates an entry and records a `Change::EntryChanged`.
pub(crate) fn change(state: &mut State, cx: &mut Context, id: EntryId, change: impl FnOnce(&mut Entry)) {
    state.waitlists.entries.update(&mut cx.journal, id, change);
    cx.changes.push(Change::EntryChanged(id));
}

/// Ends the link in an entry's e-mails, and sends the new one if the entry is open.
pub(crate) fn replace_link(state: &mut State, cx: &mut Context, id: EntryId) {
    change(state, cx, id, |entry| *entry.link_generation = Some(entry.link_generation.unwrap_or(0).saturating_add(1)));
    let Some(entry) = state.entry(id).cloned() else { return };
    let kind = match entry.state {
        EntryState::Unconfirmed => WaitlistMessageKind::Confirm,
        EntryState::Waiting => WaitlistMessageKind::Joined,
        EntryState::Offered(_) => WaitlistMessageKind::Offered,
        EntryState::Claimed(_) | EntryState::Left | EntryState::Expired => return,
    };
    messages::enqueue_to(state, cx, &entry.buyer.email, MessageKind::Waitlist(id, kind));
}

/// Moves an entry to a new state and clears its reminder.
pub(crate) fn set_state(state: &mut State, cx: &mut Context, id: EntryId, new_state: EntryState) {
    let now_ms = cx.now_ms;
    change(state, cx, id, |entry| {
        entry.state = new_state;
        entry.since_ms = now_ms;
        entry.remind_at_ms = None;
        *entry.claimed_offer = None;
    });
}

/// Adds a person to a waitlist. If the e-mail address already has an open entry, returns that entry and resends its
/// link, at most once per [`limits::LINK_RESEND_INTERVAL_MS`].
pub(crate) fn join(state: &mut State, cx: &mut Context, c: &JoinWaitlist) -> Result<Arc<Entry>, Rejection> {
    holds::expire_due(state, cx, c.showtime);
    if !state.follows(rules_version::WAITLISTS) {
        return Err(Conflict::WaitlistsNeedUpgrade.into());
    }
    let showtime = state.showtime(c.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    holds::check_on_sale(state, &showtime, cx.now_ms)?;
    text::name("buyer.name", &c.buyer.name)?;
    check_email("buyer.email", &c.buyer.email)?;
    let preferences = validate_preferences(state, &showtime, &c.preferences, cx.now_ms)?;
    if let Some(existing) = state.waitlists.of_address(c.showtime, &c.buyer.email).cloned() {
        return resend_link(state, cx, &existing);
    }
    if state.waitlists.entry(c.id).is_some() {
        return Err(Conflict::EntryIdTaken.into());
    }
    if !state.is_waitlist_open(&showtime, cx.now_ms) {
        return Err(Conflict::WaitlistClosed.into());
    }
    let full = state.waitlists.waiting_count(c.showtime) as usize >= limits::WAITING_MAX;
    if full || state.waitlists.len() >= limits::ENTRIES_MAX {
        return Err(Conflict::WaitlistFull.into());
    }
    // After a restore, seats seem free until the sales that were lost have been listed.
    if cx.original_ms.is_none() && allocation::has_seats_for(state, &showtime, &preferences, cx.now_ms) {
        return Err(Rejection::SeatsFree);
    }
    ensure_list(state, cx, &showtime);
    let entry = Entry {
        id: c.id,
        showtime: c.showtime,
        organization: showtime.organization,
        buyer: c.buyer.clone(),
        preferences,
        state: EntryState::Unconfirmed,
        rank: 0,
        set_aside_until_ms: 0,
        remind_at_ms: None,
        joined_at_ms: cx.now_ms,
        since_ms: cx.now_ms,
        link_generation: crate::Added(None),
        claimed_offer: crate::Added(None),
    };
    state.waitlists.entries.insert(&mut cx.journal, c.id, Arc::new(entry));
    cx.changes.push(Change::EntryChanged(c.id));
    let kind = if c.confirmed {
        assign_rank(state, cx, c.id);
        WaitlistMessageKind::Joined
    } else {
        WaitlistMessageKind::Confirm
    };
    messages::enqueue(state, cx, &c.buyer.email, MessageKind::Waitlist(c.id, kind));
    reply(state, c.id)
}

fn resend_link(state: &mut State, cx: &mut Context, existing: &Entry) -> Result<Arc<Entry>, Rejection> {
    let kind = match existing.state {
        EntryState::Unconfirmed => WaitlistMessageKind::Confirm,
        EntryState::Offered(_) => WaitlistMessageKind::Offered,
        EntryState::Waiting | EntryState::Claimed(_) | EntryState::Left | EntryState::Expired => {
            WaitlistMessageKind::Joined
        }
    };
    let recent_ms = cx.now_ms.saturating_sub(limits::LINK_RESEND_INTERVAL_MS);
    let message_kind = MessageKind::Waitlist(existing.id, kind);
    let newest = state.messages_before(None).take_while(|message| message.created_at_ms > recent_ms);
    if !newest.take(limits::MESSAGES_SCANNED_MAX).any(|message| message.kind == message_kind) {
        // Only by e-mail, not by text message, because anybody can trigger this.
        messages::enqueue_to(state, cx, &existing.buyer.email, message_kind);
    }
    reply(state, existing.id)
}

/// Checks that the showtime could satisfy the preferences, and normalizes them so that equal preferences need only one
/// search.
fn validate_preferences(
    state: &State,
    showtime: &Showtime,
    preferences: &Preferences,
    now_ms: u64,
) -> Result<Preferences, Rejection> {
    let details = &showtime.details;
    let max = details.max_places_per_order.min(details.max_places_per_buyer.unwrap_or(u32::MAX));
    if preferences.quantity == 0 {
        return Err(Violation::NoQuantity.into());
    }
    if preferences.quantity > max {
        return Err(Rejection::TooManyPlaces { max });
    }
    text::between("accessible", preferences.accessible, 0, preferences.quantity)?;
    if preferences.until_ms.is_some_and(|until_ms| until_ms <= now_ms) {
        return Err(Violation::UntilInThePast.into());
    }
    let plan = state.plan(details.plan).ok_or(Rejection::NotFound(Resource::Plan))?;
    if preferences.tiers.iter().any(|tier| details.prices.tiers.iter().all(|candidate| candidate.id != *tier)) {
        return Err(Rejection::NotFound(Resource::Tier));
    }
    if preferences.sections.iter().any(|section| plan.sections.iter().all(|candidate| candidate.name != *section)) {
        return Err(Rejection::NotFound(Resource::Section));
    }
    if allocation::acceptable_tiers(state, showtime, preferences, now_ms).iter().all(|is_acceptable| !is_acceptable) {
        return Err(Violation::NoSuitableTicket.into());
    }
    let sorted = |names: &[Box<str>]| {
        let mut names = names.to_vec();
        names.sort_unstable();
        names.dedup();
        names.into_boxed_slice()
    };
    let together = preferences.together && preferences.quantity > 1;
    Ok(Preferences {
        tiers: sorted(&preferences.tiers),
        sections: sorted(&preferences.sections),
        together,
        ..preferences.clone()
    })
}

/// Creates the showtime's waitlist. If the waitlist exists, updates its end time and clears `ended` instead.
pub(crate) fn ensure_list(state: &mut State, cx: &mut Context, showtime: &Showtime) {
    let ends_at_ms = ends_at_ms(showtime);
    if state.waitlists.list(showtime.id).is_some() {
        state.waitlists.change_list(&mut cx.journal, showtime.id, |list| {
            (list.ends_at_ms, list.ended) = (ends_at_ms, false);
        });
        return;
    }
    let list = Waitlist {
        showtime: showtime.id,
        organization: showtime.organization,
        settings: WaitlistSettings::default(),
        serial: state.next_serial(),
        plan: showtime.details.plan,
        seats: Box::default(),
        areas: Box::default(),
        resume_rank: None,
        allocated_at_index: 0,
        party: None,
        joined: 0,
        offers: 0,
        ends_at_ms,
        ended: false,
        begins_at_ms: None,
    };
    state.waitlists.lists.insert(&mut cx.journal, WaitlistId(showtime.id), Arc::new(list));
}

/// When the waitlist ends, because tickets can no longer be bought.
fn ends_at_ms(showtime: &Showtime) -> u64 {
    match showtime.details.state {
        ShowtimeState::Cancelled => 0,
        // The new date is not known yet.
        ShowtimeState::Postponed => u64::MAX,
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => showtime.sales_end_ms(),
    }
}

/// Gives an entry its rank: at the end of the line, or a random one if the waitlist is by lot.
fn assign_rank(state: &mut State, cx: &mut Context, id: EntryId) {
    let Some(showtime) = state.waitlists.entry(id).map(|entry| entry.showtime) else { return };
    let last = state.next_serial();
    let by_lot = state.waitlists.list(showtime).is_some_and(|list| list.settings.by_lot);
    let rank = if by_lot { digest::hash((id, cx.at.index)) as u64 >> 1 } else { last };
    let rank = state.waitlists.free_rank(showtime, rank);
    change(state, cx, id, |entry| entry.rank = rank);
    set_state(state, cx, id, EntryState::Waiting);
    state.waitlists.change_list(&mut cx.journal, showtime, |list| list.joined += 1);
    allocation::schedule(state, cx, showtime, rank);
}

/// Confirms the e-mail address of an entry, which puts the entry in line.
pub(crate) fn confirm(state: &mut State, cx: &mut Context, id: EntryId) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, id, None)?;
    if entry.state == EntryState::Unconfirmed {
        let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
        holds::check_on_sale(state, &showtime, cx.now_ms)?;
        assign_rank(state, cx, id);
    }
    reply(state, id)
}

/// Changes an entry's preferences. The entry keeps its rank.
pub(crate) fn change_preferences(
    state: &mut State,
    cx: &mut Context,
    c: &ChangeEntry,
) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, c.id, None)?;
    if !matches!(entry.state, EntryState::Unconfirmed | EntryState::Waiting) {
        return Err(Conflict::EntryNotWaiting.into());
    }
    let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    let preferences = validate_preferences(state, &showtime, &c.preferences, cx.now_ms)?;
    change(state, cx, c.id, |entry| entry.preferences = preferences);
    if entry.state == EntryState::Waiting {
        allocation::schedule(state, cx, entry.showtime, 0);
        inviting::restart_from(state, cx, entry.showtime);
    }
    reply(state, c.id)
}

/// Leaves the waitlist, or declines an offer.
pub(crate) fn leave(state: &mut State, cx: &mut Context, c: &LeaveWaitlist) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, c.id, c.organization)?;
    match entry.state {
        EntryState::Offered(hold) => {
            holds::end(state, cx, hold, HoldState::Released);
            cx.changes.push(Change::HoldReleased(hold));
        }
        EntryState::Unconfirmed | EntryState::Waiting => {
            set_state(state, cx, c.id, EntryState::Left);
            // Seats may have been set aside for this person.
            allocation::schedule(state, cx, entry.showtime, 0);
        }
        EntryState::Claimed(_) | EntryState::Left | EntryState::Expired => {}
    }
    reply(state, c.id)
}

/// Changes the settings of a waitlist, creating it if necessary. `by_lot` cannot be changed while people are waiting.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetWaitlist) -> Result<Arc<Waitlist>, Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    let (min, max) = (limits::OFFER_MIN_MS / 60_000, limits::OFFER_MAX_MS / 60_000);
    text::between("offer_minutes", c.settings.offer_ms / 60_000, min, max)?;
    let by_lot = state.waitlists.list(c.showtime).is_some_and(|list| list.settings.by_lot);
    if c.settings.by_lot != by_lot && state.waitlists.waiting_count(c.showtime) > 0 {
        return Err(Conflict::PeopleWaiting.into());
    }
    ensure_list(state, cx, &showtime);
    state.waitlists.change_list(&mut cx.journal, c.showtime, |list| list.settings = c.settings);
    allocation::schedule(state, cx, c.showtime, 0);
    state.waitlists.list(c.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))
}

/// Updates a showtime's waitlist after its prices, plan or date have changed.
pub(crate) fn showtime_changed(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let Some(showtime) = state.showtime(id).cloned() else { return };
    if state.waitlists.list(id).is_some() {
        inviting::restart_to(state, cx, id);
        inviting::restart_from(state, cx, id);
        allocation::reallocate(state, cx, id);
        let ends_at_ms = ends_at_ms(&showtime);
        state.waitlists.change_list(&mut cx.journal, id, |list| {
            list.ended &= list.ends_at_ms == ends_at_ms;
            list.ends_at_ms = ends_at_ms;
        });
    }
}

/// Removes an entry, which must not have an offer.
pub(crate) fn remove_entry(state: &mut State, cx: &mut Context, id: EntryId) {
    state.waitlists.entries.remove(&mut cx.journal, id);
    updates::remove(state, cx, ContactId::Entry(id));
    state.extra_dates.remove_entry(&mut cx.journal, id);
    cx.changes.push(Change::EntryChanged(id));
}

/// Sends due reminders, purges expired entries and advances one due list. Returns whether more work is due.
pub(crate) fn tick(state: &mut State, cx: &mut Context) -> bool {
    let now_ms = cx.now_ms;
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let Some((_, id)) = state.waitlists.next_entry().filter(|(due_ms, _)| *due_ms <= now_ms) else { break };
        let Some(entry) = state.waitlists.entry(id).cloned() else { break };
        if let EntryState::Offered(_) = entry.state {
            messages::enqueue(state, cx, &entry.buyer.email, MessageKind::Waitlist(id, WaitlistMessageKind::Ending));
            change(state, cx, id, |entry| entry.remind_at_ms = None);
        } else {
            remove_entry(state, cx, id);
        }
    }
    if let Some((_, id)) = state.waitlists.next_list().filter(|(due_ms, _)| *due_ms <= now_ms) {
        advance_list(state, cx, id);
    }
    let lists = state.waitlists.next_list().is_some_and(|(due_ms, _)| due_ms <= now_ms);
    lists || state.waitlists.next_entry().is_some_and(|(due_ms, _)| due_ms <= now_ms)
}

fn advance_list(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let Some(list) = state.waitlists.list(id).cloned() else { return };
    if list.resume_rank.is_some() || list.party.is_some() || list.begins_at_ms.is_some() {
        // A party's set-aside time has ended, sales are opening, or an allocation is unfinished.
        return allocation::schedule(state, cx, id, list.resume_rank.unwrap_or(0));
    }
    let rest: Vec<EntryId> =
        state.waitlists.in_line(id, 0).map(|(_, entry)| entry).take(limits::PURGED_PER_PROPOSAL_MAX).collect();
    if rest.is_empty() {
        state.waitlists.change_list(&mut cx.journal, id, |list| list.ended = true);
    }
    for entry in rest {
        set_state(state, cx, entry, EntryState::Expired);
    }
}
