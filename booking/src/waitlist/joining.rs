//! Joining a waitlist, confirming that, changing one's wishes, leaving; and what staff set.
//! Deliberately not here: who is offered seats (`sharing`).

use std::sync::Arc;

use crate::accounts::check_email;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::change::Change;
use crate::command::{ChangeEntry, JoinWaitlist, LeaveWaitlist, SetWaitlist};
use crate::contacts::{ContactId, changing as contacts};
use crate::holds::{self, HoldState};
use crate::ids::{EntryId, HoldId, OrganizationId, ShowtimeId};
use crate::letters::{self, Letter};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::digest;
use crate::waitlist::{Entry, EntryState, Told, Waitlist, WaitlistId, WaitlistSettings, Wishes, inviting, sharing};
use crate::{limits, rules_version, text};

/// The entry, if the caller may act on it.
fn find(state: &State, id: EntryId, organization: Option<OrganizationId>) -> Result<Arc<Entry>, Rejection> {
    let entry = state.waitlists.entry(id).filter(|entry| organization.is_none_or(|o| o == entry.organization));
    entry.cloned().ok_or(Rejection::NotFound(Thing::Entry))
}

fn reply(state: &State, id: EntryId) -> Result<Arc<Entry>, Rejection> {
    find(state, id, None)
}

/// Changes an entry and says so.
pub(crate) fn change(state: &mut State, cx: &mut Context, id: EntryId, change: impl FnOnce(&mut Entry)) {
    state.waitlists.entries.update(&mut cx.journal, id, change);
    cx.changes.push(Change::EntryChanged(id));
}

/// Has an entry be in another state.
pub(crate) fn turn(state: &mut State, cx: &mut Context, id: EntryId, into: EntryState) {
    let now_ms = cx.now_ms;
    change(state, cx, id, |entry| {
        entry.state = into;
        entry.since_ms = now_ms;
        entry.remind_at_ms = None;
    });
}

/// Puts somebody on the list. Whoever is on it already gets their link again, at most every [`limits::LINK_AGAIN_MS`]: the
/// reply is the entry that they have.
pub(crate) fn join(state: &mut State, cx: &mut Context, c: &JoinWaitlist) -> Result<Arc<Entry>, Rejection> {
    holds::expire_due(state, cx, c.showtime);
    if !state.follows(rules_version::WAITLISTS) {
        return Err(Conflict::WaitlistsNeedUpgrade.into());
    }
    let showtime = state.showtime(c.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    holds::on_sale(state, &showtime, cx.now_ms)?;
    text::name("buyer.name", &c.buyer.name)?;
    check_email("buyer.email", &c.buyer.email)?;
    let wishes = checked(state, &showtime, &c.wishes, cx.now_ms)?;
    if let Some(known) = state.waitlists.of_address(c.showtime, &c.buyer.email).cloned() {
        return again(state, cx, &known);
    }
    if state.waitlists.entry(c.id).is_some() {
        return Err(Conflict::EntryIdTaken.into());
    }
    if state.waitlists.list(c.showtime).is_some_and(|list| !list.settings.open) {
        return Err(Conflict::WaitlistClosed.into());
    }
    let full = state.waitlists.waiting_count(c.showtime) as usize >= limits::WAITING_MAX;
    if full || state.waitlists.len() >= limits::ENTRIES_MAX {
        return Err(Conflict::WaitlistFull.into());
    }
    if sharing::has_seats_for(state, &showtime, &wishes, cx.now_ms) {
        return Err(Rejection::SeatsFree);
    }
    list_of(state, cx, &showtime);
    let entry = Entry {
        id: c.id,
        showtime: c.showtime,
        organization: showtime.organization,
        buyer: c.buyer.clone(),
        wishes,
        state: EntryState::Unconfirmed,
        rank: 0,
        kept_until_ms: 0,
        remind_at_ms: None,
        joined_at_ms: cx.now_ms,
        since_ms: cx.now_ms,
    };
    state.waitlists.entries.insert(&mut cx.journal, c.id, Arc::new(entry));
    cx.changes.push(Change::EntryChanged(c.id));
    let told = if c.confirmed {
        line_up(state, cx, c.id);
        Told::Joined
    } else {
        Told::Confirm
    };
    letters::write(state, cx, &c.buyer.email, Letter::Waitlist(c.id, told));
    reply(state, c.id)
}

fn again(state: &mut State, cx: &mut Context, known: &Entry) -> Result<Arc<Entry>, Rejection> {
    let told = match known.state {
        EntryState::Unconfirmed => Told::Confirm,
        EntryState::Offered(_) => Told::Offered,
        EntryState::Waiting | EntryState::Claimed(_) | EntryState::Left | EntryState::Over => Told::Joined,
    };
    let recent_ms = cx.now_ms.saturating_sub(limits::LINK_AGAIN_MS);
    let same = Letter::Waitlist(known.id, told);
    let newest = state.mails_before(None).take_while(|mail| mail.at_ms > recent_ms);
    if !newest.take(limits::LETTERS_LOOKED_AT_MAX).any(|mail| mail.letter == same) {
        // Not by text message: anybody may ask for it.
        letters::write_to(state, cx, &known.buyer.email, same);
    }
    reply(state, known.id)
}

/// Wishes that the house could meet, in one form: equal ones are searched for once.
fn checked(state: &State, showtime: &Showtime, wishes: &Wishes, now_ms: u64) -> Result<Wishes, Rejection> {
    let details = &showtime.details;
    let max = details.max_places_per_order.min(details.max_places_per_buyer.unwrap_or(u32::MAX));
    if wishes.quantity == 0 {
        return Err(Violation::NoQuantity.into());
    }
    if wishes.quantity > max {
        return Err(Rejection::TooManyPlaces { max });
    }
    text::between("accessible", wishes.accessible, 0, wishes.quantity)?;
    if wishes.until_ms.is_some_and(|until_ms| until_ms <= now_ms) {
        return Err(Violation::UntilInThePast.into());
    }
    let plan = state.plan(details.plan).ok_or(Rejection::NotFound(Thing::Plan))?;
    if wishes.tiers.iter().any(|tier| details.prices.tiers.iter().all(|of| of.id != *tier)) {
        return Err(Rejection::NotFound(Thing::Tier));
    }
    if wishes.sections.iter().any(|section| plan.sections.iter().all(|of| of.name != *section)) {
        return Err(Rejection::NotFound(Thing::Section));
    }
    if sharing::tiers_for(showtime, wishes, now_ms).iter().all(|will_do| !will_do) {
        return Err(Violation::NoSuitableTicket.into());
    }
    let sorted = |names: &[Box<str>]| {
        let mut names = names.to_vec();
        names.sort_unstable();
        names.dedup();
        names.into_boxed_slice()
    };
    let together = wishes.together && wishes.quantity > 1;
    Ok(Wishes { tiers: sorted(&wishes.tiers), sections: sorted(&wishes.sections), together, ..wishes.clone() })
}

/// The showtime's list, made if there is none.
pub(crate) fn list_of(state: &mut State, cx: &mut Context, showtime: &Showtime) {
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
        sharing: None,
        shared_at: 0,
        party: None,
        joined: 0,
        offers: 0,
        ends_at_ms,
        ended: false,
        begins_at_ms: None,
    };
    state.waitlists.lists.insert(&mut cx.journal, WaitlistId(showtime.id), Arc::new(list));
}

/// When there is nothing to wait for any more, in ms.
fn ends_at_ms(showtime: &Showtime) -> u64 {
    match showtime.details.state {
        ShowtimeState::Cancelled => 0,
        // Its date is to come.
        ShowtimeState::Postponed => u64::MAX,
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => showtime.sales_end_ms(),
    }
}

/// Gives an entry its place in line: the last, or one by lot.
fn line_up(state: &mut State, cx: &mut Context, id: EntryId) {
    let Some(showtime) = state.waitlists.entry(id).map(|entry| entry.showtime) else { return };
    let last = state.next_serial();
    let by_lot = state.waitlists.list(showtime).is_some_and(|list| list.settings.by_lot);
    let rank = if by_lot { digest::hash((id, cx.at.index)) as u64 >> 1 } else { last };
    let rank = state.waitlists.free_rank(showtime, rank);
    change(state, cx, id, |entry| entry.rank = rank);
    turn(state, cx, id, EntryState::Waiting);
    state.waitlists.change_list(&mut cx.journal, showtime, |list| list.joined += 1);
    sharing::stir(state, cx, showtime, rank);
}

/// Whoever reads the address has said that they want to wait.
pub(crate) fn confirm(state: &mut State, cx: &mut Context, id: EntryId) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, id, None)?;
    if entry.state == EntryState::Unconfirmed {
        let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
        holds::on_sale(state, &showtime, cx.now_ms)?;
        line_up(state, cx, id);
    }
    reply(state, id)
}

/// Somebody in line wants something else. They keep their place.
pub(crate) fn wish(state: &mut State, cx: &mut Context, c: &ChangeEntry) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, c.id, None)?;
    if !matches!(entry.state, EntryState::Unconfirmed | EntryState::Waiting) {
        return Err(Conflict::EntryNotWaiting.into());
    }
    let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    let wishes = checked(state, &showtime, &c.wishes, cx.now_ms)?;
    change(state, cx, c.id, |entry| entry.wishes = wishes);
    if entry.state == EntryState::Waiting {
        sharing::stir(state, cx, entry.showtime, 0);
        inviting::look_again_from(state, cx, entry.showtime);
    }
    reply(state, c.id)
}

/// Somebody does not want to wait any more, or declines an offer.
pub(crate) fn leave(state: &mut State, cx: &mut Context, c: &LeaveWaitlist) -> Result<Arc<Entry>, Rejection> {
    let entry = find(state, c.id, c.organization)?;
    match entry.state {
        EntryState::Offered(hold) => {
            holds::end(state, cx, hold, HoldState::Released);
            cx.changes.push(Change::HoldReleased(hold));
        }
        EntryState::Unconfirmed | EntryState::Waiting => {
            turn(state, cx, c.id, EntryState::Left);
            // Seats may have been kept back for them.
            sharing::stir(state, cx, entry.showtime, 0);
        }
        EntryState::Claimed(_) | EntryState::Left | EntryState::Over => {}
    }
    reply(state, c.id)
}

/// The hold of an offer has ended.
pub(crate) fn offer_ended(state: &mut State, cx: &mut Context, hold: HoldId, how: HoldState) {
    let Some(entry) = state.waitlists.of_hold(hold).cloned() else { return };
    let into = match how {
        HoldState::Active => return,
        HoldState::Confirmed(order) => EntryState::Claimed(order),
        HoldState::Released => EntryState::Left,
        HoldState::Expired => EntryState::Over,
    };
    turn(state, cx, entry.id, into);
    if how == HoldState::Expired {
        letters::write(state, cx, &entry.buyer.email, Letter::Waitlist(entry.id, Told::Lapsed));
    }
}

/// Staff say how the list works.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetWaitlist) -> Result<Arc<Waitlist>, Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    let (min, max) = (limits::OFFER_MIN_MS / 60_000, limits::OFFER_MAX_MS / 60_000);
    text::between("offer_minutes", c.settings.offer_ms / 60_000, min, max)?;
    let by_lot = state.waitlists.list(c.showtime).is_some_and(|list| list.settings.by_lot);
    if c.settings.by_lot != by_lot && state.waitlists.waiting_count(c.showtime) > 0 {
        return Err(Conflict::PeopleWaiting.into());
    }
    list_of(state, cx, &showtime);
    state.waitlists.change_list(&mut cx.journal, c.showtime, |list| list.settings = c.settings);
    sharing::stir(state, cx, c.showtime, 0);
    state.waitlists.list(c.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))
}

/// A showtime has changed: its prices, its plan, its date.
pub(crate) fn follow(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let Some(showtime) = state.showtime(id).cloned() else { return };
    if state.waitlists.list(id).is_some() {
        inviting::look_again_to(state, cx, id);
        inviting::look_again_from(state, cx, id);
        sharing::look_again(state, cx, id);
        let ends_at_ms = ends_at_ms(&showtime);
        state.waitlists.change_list(&mut cx.journal, id, |list| {
            list.ended &= list.ends_at_ms == ends_at_ms;
            list.ends_at_ms = ends_at_ms;
        });
    }
}

/// Takes an entry out that has no offer.
pub(crate) fn forget(state: &mut State, cx: &mut Context, id: EntryId) {
    state.waitlists.entries.remove(&mut cx.journal, id);
    contacts::forget(state, cx, ContactId::Entry(id));
    state.extra_dates.forget(&mut cx.journal, id);
    cx.changes.push(Change::EntryChanged(id));
}

/// Does what is due, a bounded number of things; says whether more is.
pub(crate) fn tick(state: &mut State, cx: &mut Context) -> bool {
    let now_ms = cx.now_ms;
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let Some((_, id)) = state.waitlists.next_entry().filter(|(due_ms, _)| *due_ms <= now_ms) else { break };
        let Some(entry) = state.waitlists.entry(id).cloned() else { break };
        if let EntryState::Offered(_) = entry.state {
            letters::write(state, cx, &entry.buyer.email, Letter::Waitlist(id, Told::Ending));
            change(state, cx, id, |entry| entry.remind_at_ms = None);
        } else {
            forget(state, cx, id);
        }
    }
    if let Some((_, id)) = state.waitlists.next_list().filter(|(due_ms, _)| *due_ms <= now_ms) {
        list_due(state, cx, id);
    }
    let lists = state.waitlists.next_list().is_some_and(|(due_ms, _)| due_ms <= now_ms);
    lists || state.waitlists.next_entry().is_some_and(|(due_ms, _)| due_ms <= now_ms)
}

fn list_due(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let Some(list) = state.waitlists.list(id).cloned() else { return };
    if list.sharing.is_some() || list.party.is_some() || list.begins_at_ms.is_some() {
        // The party's time is over, sales begin, or some have not had their turn yet.
        return sharing::stir(state, cx, id, list.sharing.unwrap_or(0));
    }
    let rest: Vec<EntryId> =
        state.waitlists.in_line(id, 0).map(|(_, entry)| entry).take(limits::CLEARED_PER_PROPOSAL_MAX).collect();
    if rest.is_empty() {
        state.waitlists.change_list(&mut cx.journal, id, |list| list.ended = true);
    }
    for entry in rest {
        turn(state, cx, entry, EntryState::Over);
    }
}
