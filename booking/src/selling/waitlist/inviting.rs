//! Invites the waitlist of a sold-out showtime to an extra date, in rank order and according to each person's
//! preferences. An invitation is an entry on the extra date's own waitlist that starts with an offer: an ordinary hold
//! until a deadline that staff set, before the public sale. Each tick processes a bounded number of people.
//!
//! An invitation does not cost anybody their rank. People who buy leave the original waitlist. People for whom no seats
//! are found stay on it, and are tried again if an offer is declined in time. Seats that nobody takes are free when the
//! public sale opens.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::catalogue::plans::Plan;
use crate::command::InviteWaiting;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::ids::{EntryId, HoldId, OrderId, ShowtimeId};
use crate::limits;
use crate::messages::{self, MessageKind};
use crate::selling::holds;
use crate::selling::inventory::{Inventory, PlaceSet, PlaceState, Transition};
use crate::selling::orders::tickets::derive_id;
use crate::selling::waitlist::extra_dates::{ExtraDate, ExtraDateId, Invited, InvitedId};
use crate::selling::waitlist::{Entry, EntryState, Preferences, WaitlistMessageKind, allocation, joining};
use crate::state::{Context, State};

impl State {
    /// The latest deadline for offers at a showtime before its public sale. `None` if the sale has opened or is not
    /// scheduled.
    pub fn invites_until_ms(&self, showtime: &Showtime, now_ms: u64) -> Option<u64> {
        let Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) = holds::check_on_sale(self, showtime, now_ms) else {
            return None;
        };
        // A person who accepts at the last moment still needs time to pay.
        Some(from_ms.saturating_sub(limits::BEFORE_SALE_MS.max(showtime.details.payment_time_ms)))
    }

    /// The deadline of an offer made now at an extra date; `None` if it is too late to make one.
    fn invitation_ends_ms(&self, date: &ExtraDate, now_ms: u64) -> Option<u64> {
        let latest_ms = self.invites_until_ms(self.showtime(date.id.to)?, now_ms)?;
        Some(date.until_ms.min(latest_ms)).filter(|until_ms| *until_ms >= now_ms + limits::EXTRA_OFFER_MIN_MS)
    }
}

/// Starts inviting a waitlist to an extra date.
pub(crate) fn invite(state: &mut State, cx: &mut Context, c: &InviteWaiting) -> Result<(), Rejection> {
    let find = |id: ShowtimeId| {
        let showtime = state.showtime(id).filter(|showtime| showtime.organization == c.organization);
        showtime.cloned().ok_or(Rejection::NotFound(Resource::Showtime))
    };
    let (from, to) = (find(c.from)?, find(c.to)?);
    if from.id == to.id || from.event != to.event {
        return Err(Violation::BadExtraDate.into());
    }
    let Some(latest_ms) = state.invites_until_ms(&to, cx.now_ms) else {
        return Err(Conflict::PublicSaleOpen.into());
    };
    if c.until_ms < cx.now_ms + limits::EXTRA_OFFER_MIN_MS {
        return Err(Violation::InvitationTooShort.into());
    }
    if c.until_ms > latest_ms {
        let minutes = (to.details.on_sale_from_ms.unwrap_or(latest_ms) - latest_ms).div_ceil(60_000);
        return Err(Violation::InvitationTooLate { minutes }.into());
    }
    if state.waitlists.waiting_count(from.id) == 0 {
        return Err(Conflict::NobodyWaiting.into());
    }
    joining::ensure_list(state, cx, &to);
    let id = ExtraDateId { to: to.id, from: from.id };
    let before = state.extra_dates.date(id).map_or((0, 0), |date| (date.people, date.tickets));
    let date = ExtraDate {
        id,
        organization: c.organization,
        until_ms: c.until_ms,
        at_ms: cx.now_ms,
        next_rank: Some(0),
        people: before.0,
        tickets: before.1,
    };
    state.extra_dates.dates.insert(&mut cx.journal, id, Arc::new(date));
    Ok(())
}

/// Invites the next batch of people.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let Some(date) = state.extra_dates.next_in_progress().and_then(|id| state.extra_dates.date(id)).cloned() else {
        return;
    };
    let pass = InvitationPass::new(state, cx, &date);
    let (next, people, tickets) = pass.map_or((None, 0, 0), |mut pass| {
        let next = pass.run(state, cx);
        (next, pass.people, pass.tickets)
    });
    state.extra_dates.dates.update(&mut cx.journal, date.id, |date| {
        date.next_rank = next;
        date.people += people;
        date.tickets += tickets;
    });
}

/// The working state for one tick's invitations to an extra date.
struct InvitationPass<'a> {
    date: &'a ExtraDate,
    from: Arc<Showtime>,
    to: Arc<Showtime>,
    until_ms: u64,
    /// A copy of the inventory, from which places are taken as they are offered.
    view: Inventory,
    people: u32,
    tickets: u32,
}

impl<'a> InvitationPass<'a> {
    /// Returns `None` if it is too late to make offers.
    fn new(state: &State, cx: &Context, date: &'a ExtraDate) -> Option<Self> {
        let until_ms = state.invitation_ends_ms(date, cx.now_ms)?;
        let (from, to) = (state.showtime(date.id.from)?.clone(), state.showtime(date.id.to)?.clone());
        let view = Inventory::clone(state.inventory(date.id.to)?);
        Some(Self { date, from, to, until_ms, view, people: 0, tickets: 0 })
    }

    /// Makes offers along the waitlist. Returns the rank at which to continue if a per-command limit was reached.
    fn run(&mut self, state: &mut State, cx: &mut Context) -> Option<u64> {
        let mut failed: BTreeSet<Preferences> = BTreeSet::new();
        let line = state.waitlists.in_line(self.from.id, self.date.next_rank?).take(limits::ENTRIES_SCANNED_MAX + 1);
        let line: Vec<(u64, EntryId)> = line.collect();
        for (nth, (rank, id)) in line.into_iter().enumerate() {
            if !self.view.has_free() || state.waitlists.len() >= limits::ENTRIES_MAX {
                return None;
            }
            let is_at_limit =
                self.people >= limits::OFFERS_PER_COMMAND_MAX || failed.len() >= limits::SEARCHES_PER_COMMAND_MAX;
            if is_at_limit || nth == limits::ENTRIES_SCANNED_MAX {
                return Some(rank);
            }
            let Some(entry) = state.waitlists.entry(id).cloned() else { continue };
            if !self.is_eligible(state, &entry, cx.now_ms) || self.reuse_existing_entry(state, cx, &entry) {
                continue;
            }
            let Some(preferences) = map_preferences(&entry.preferences, &self.from, &self.to, self.view.plan()) else {
                continue;
            };
            if !failed.contains(&preferences) && !self.try_offer(state, cx, &entry, &preferences) {
                failed.insert(preferences);
            }
        }
        None
    }

    fn is_eligible(&self, state: &State, entry: &Entry, now_ms: u64) -> bool {
        is_eligible(state, self.date, entry, now_ms)
    }

    /// If the person already has an entry at the extra date, from another invited waitlist or an earlier sale, records
    /// that entry as the invitation and returns true.
    fn reuse_existing_entry(&self, state: &mut State, cx: &mut Context, entry: &Entry) -> bool {
        let Some(existing) = state.waitlists.of_address(self.to.id, &entry.buyer.email).cloned() else { return false };
        let hold = if let EntryState::Offered(hold) = existing.state { Some(hold) } else { None };
        self.record_invitation(state, cx, entry, existing.id, hold);
        true
    }

    fn record_invitation(
        &self,
        state: &mut State,
        cx: &mut Context,
        entry: &Entry,
        offer_entry: EntryId,
        hold: Option<HoldId>,
    ) {
        let id = InvitedId { entry: entry.id, to: self.to.id };
        state.extra_dates.invited.insert(&mut cx.journal, id, Arc::new(Invited { id, offer_entry, hold }));
        cx.changes.push(Change::EntryChanged(entry.id));
    }

    /// Offers seats to one person. Returns false if none match.
    fn try_offer(&mut self, state: &mut State, cx: &mut Context, entry: &Entry, preferences: &Preferences) -> bool {
        let found = allocation::find_places(state, &self.view, &self.to, preferences, cx.now_ms);
        let Some(allocation::MatchedPlaces { seats, area, places }) = found else { return false };
        let new_id = derive_id(cx.now_ms, cx.at, cx.offers_created);
        cx.offers_created += 1;
        let hold = holds::offer(state, cx, (HoldId(new_id), &entry.buyer.email), &self.to, &places, self.until_ms);
        let places = PlaceSet { seats: seats.iter().copied(), areas: area.into_iter() };
        state.move_places(
            cx,
            self.to.id,
            hold.serial,
            places,
            Transition { from: PlaceState::Free, to: PlaceState::Held },
        );
        self.view.mark_taken(&seats, area.as_slice());
        let offer_entry = Entry {
            id: EntryId(new_id),
            showtime: self.to.id,
            organization: self.to.organization,
            buyer: entry.buyer.clone(),
            preferences: preferences.clone(),
            state: EntryState::Offered(hold.id),
            rank: 0,
            set_aside_until_ms: 0,
            link_generation: crate::Added(None),
            claimed_offer: crate::Added(None),
            remind_at_ms: Some(self.until_ms - (self.until_ms - cx.now_ms) / 4),
            joined_at_ms: cx.now_ms,
            since_ms: cx.now_ms,
        };
        state.waitlists.entries.insert(&mut cx.journal, offer_entry.id, Arc::new(offer_entry));
        cx.changes.push(Change::EntryChanged(EntryId(new_id)));
        self.record_invitation(state, cx, entry, EntryId(new_id), Some(hold.id));
        messages::enqueue(
            state,
            cx,
            &entry.buyer.email,
            MessageKind::Waitlist(EntryId(new_id), WaitlistMessageKind::Invited),
        );
        self.people += 1;
        self.tickets += preferences.quantity;
        true
    }
}

/// Whether an entry should be invited: it was waiting when staff sent the invitation, still wants seats, and has not
/// been invited yet.
fn is_eligible(state: &State, date: &ExtraDate, entry: &Entry, now_ms: u64) -> bool {
    entry.since_ms <= date.at_ms
        && entry.preferences.until_ms.is_none_or(|until_ms| until_ms > now_ms)
        && !state.extra_dates.invited.contains(&InvitedId { entry: entry.id, to: date.id.to })
}

/// Maps preferences to another showtime, matching tiers and sections by name. `None` if no tier or section matches, if
/// the quantity exceeds that showtime's limit, or if a price limit is in another currency. The expiry is dropped,
/// because it was about the original date.
fn map_preferences(preferences: &Preferences, from: &Showtime, to: &Showtime, plan: &Plan) -> Option<Preferences> {
    let (source, target) = (&from.details, &to.details);
    let max = target.max_places_per_order.min(target.max_places_per_buyer.unwrap_or(u32::MAX));
    if preferences.quantity > max || (preferences.highest_price.is_some() && source.currency != target.currency) {
        return None;
    }
    let tier = |id: &str| {
        let name = &source.prices.tiers.iter().find(|tier| *tier.id == *id)?.name;
        target.prices.tiers.iter().find(|tier| tier.name == *name).map(|tier| tier.id.clone())
    };
    let known = |name: &str| plan.sections.iter().any(|section| *section.name == *name);
    let mut tiers: Vec<Box<str>> = preferences.tiers.iter().filter_map(|id| tier(id)).collect();
    tiers.sort_unstable();
    let sections: Box<[Box<str>]> = preferences.sections.iter().filter(|name| known(name)).cloned().collect();
    let lost =
        tiers.is_empty() != preferences.tiers.is_empty() || sections.is_empty() != preferences.sections.is_empty();
    (!lost).then(|| Preferences { tiers: tiers.into(), sections, until_ms: None, ..preferences.clone() })
}

/// Restarts the invitations from the first rank, because freed seats or changed prices or preferences may now give a
/// match.
fn restart(state: &mut State, cx: &mut Context, ids: Vec<ExtraDateId>) {
    for id in ids {
        let date = state.extra_dates.date(id).filter(|date| date.next_rank != Some(0)).cloned();
        if date.is_some_and(|date| state.invitation_ends_ms(&date, cx.now_ms).is_some()) {
            state.extra_dates.dates.update(&mut cx.journal, id, |date| date.next_rank = Some(0));
        }
    }
}

/// Restarts the invitations to the extra date `to`, from the first rank.
pub(crate) fn restart_to(state: &mut State, cx: &mut Context, to: ShowtimeId) {
    let ids = state.extra_dates.to_showtime(to).collect();
    restart(state, cx, ids);
}

/// Restarts the invitations of the waitlist of `from` to its extra dates, from the first rank.
pub(crate) fn restart_from(state: &mut State, cx: &mut Context, from: ShowtimeId) {
    let ids = state.extra_dates.with_source(from).collect();
    restart(state, cx, ids);
}

/// Takes people off their original waitlist once they have paid for the seats offered at an extra date.
pub(crate) fn order_paid(state: &mut State, cx: &mut Context, order: OrderId) {
    let Some(order) = state.order(order).cloned() else { return };
    let invited: Vec<InvitedId> = order.parts.iter().flat_map(|part| state.extra_dates.of_hold(part.hold)).collect();
    for id in invited {
        let entry = state.waitlists.entry(id.entry).filter(|entry| entry.state == EntryState::Waiting);
        if let Some(showtime) = entry.map(|entry| entry.showtime) {
            joining::set_state(state, cx, id.entry, EntryState::Left);
            // Seats may have been set aside for this person.
            allocation::schedule(state, cx, showtime, 0);
        }
    }
}

/// For the invariants: finds an entry that was not invited although free seats match it. There should be none once the
/// whole waitlist has been processed. Entries with a price limit are ignored, because prices can change with time
/// alone.
pub(crate) fn find_overlooked(state: &State, date: &ExtraDate) -> Option<EntryId> {
    let now_ms = state.meta.now_ms;
    let (from, to) = (state.showtime(date.id.from)?, state.showtime(date.id.to)?);
    let view = state.inventory(date.id.to)?;
    if date.next_rank.is_some() || state.invitation_ends_ms(date, now_ms).is_none() {
        return None;
    }
    let is_overlooked = |id: &EntryId| {
        // A person who joined in the same millisecond may have joined after the waitlist was processed.
        let entry = state.waitlists.entry(*id).filter(|entry| entry.since_ms < date.at_ms);
        entry
            .filter(|entry| entry.preferences.highest_price.is_none() && is_eligible(state, date, entry, now_ms))
            .is_some_and(|entry| {
                let preferences = map_preferences(&entry.preferences, from, to, view.plan());
                preferences
                    .is_some_and(|preferences| allocation::find_places(state, view, to, &preferences, now_ms).is_some())
            })
    };
    state.waitlists.in_line(date.id.from, 0).map(|(_, id)| id).find(is_overlooked)
}
