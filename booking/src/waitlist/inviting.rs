//! Everybody who waits for a sold-out date is invited to an extra one, in the order of the line and by their wishes. An invitation is
//! an entry on the extra date's own waitlist that has an offer from the first: an ordinary hold until a time that staff set, which
//! lies before the public sale. A bounded number of people have their turn with each tick.
//!
//! Nobody loses their place in line by it. Whoever buys leaves the old line; whoever does not fit stays in it, and has another turn when
//! somebody turns their offer down while there is time. What nobody takes is free when the public sale begins.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::change::Change;
use crate::command::InviteWaiting;
use crate::ids::{EntryId, HoldId, OrderId, ShowtimeId};
use crate::inventory::{Inventory, PlaceState};
use crate::letters::{self, Letter};
use crate::orders::tickets::nth;
use crate::plan::Plan;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::waitlist::extra::{ExtraDate, ExtraDateId, Invited, InvitedId};
use crate::waitlist::{Entry, EntryState, Told, Wishes, joining, sharing};
use crate::{holds, limits};

impl State {
    /// Until when people can have offers at a showtime before its public sale begins, in ms; none if it has begun, or none is planned.
    pub fn invites_until_ms(&self, showtime: &Showtime, now_ms: u64) -> Option<u64> {
        let Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) = holds::on_sale(self, showtime, now_ms) else {
            return None;
        };
        // Whoever buys at the last moment has this long to pay.
        Some(from_ms.saturating_sub(limits::BEFORE_SALE_MS.max(showtime.details.payment_time_ms)))
    }

    /// Until when somebody's offer at an extra date stands that is made now, in ms; none if it is too late.
    fn invitation_ends_ms(&self, date: &ExtraDate, now_ms: u64) -> Option<u64> {
        let latest_ms = self.invites_until_ms(self.showtime(date.id.to)?, now_ms)?;
        Some(date.until_ms.min(latest_ms)).filter(|until_ms| *until_ms >= now_ms + limits::EXTRA_OFFER_MIN_MS)
    }
}

/// Has everybody who is in line invited.
pub(crate) fn invite(state: &mut State, cx: &mut Context, c: &InviteWaiting) -> Result<(), Rejection> {
    let find = |id: ShowtimeId| {
        let showtime = state.showtime(id).filter(|showtime| showtime.organization == c.organization);
        showtime.cloned().ok_or(Rejection::NotFound(Thing::Showtime))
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
    joining::list_of(state, cx, &to);
    let id = ExtraDateId { to: to.id, from: from.id };
    let before = state.extra_dates.date(id).map_or((0, 0), |date| (date.people, date.tickets));
    let date = ExtraDate {
        id,
        organization: c.organization,
        until_ms: c.until_ms,
        at_ms: cx.now_ms,
        next: Some(0),
        people: before.0,
        tickets: before.1,
    };
    state.extra_dates.dates.insert(&mut cx.journal, id, Arc::new(date));
    Ok(())
}

/// Invites the next in line.
pub(crate) fn go_on(state: &mut State, cx: &mut Context) {
    let Some(date) = state.extra_dates.next().and_then(|id| state.extra_dates.date(id)).cloned() else { return };
    let round = Round::new(state, cx, &date);
    let (next, people, tickets) = round.map_or((None, 0, 0), |mut round| {
        let next = round.run(state, cx);
        (next, round.people, round.tickets)
    });
    state.extra_dates.dates.update(&mut cx.journal, date.id, |date| {
        date.next = next;
        date.people += people;
        date.tickets += tickets;
    });
}

/// One tick's part of inviting people to a date.
struct Round<'a> {
    date: &'a ExtraDate,
    from: Arc<Showtime>,
    to: Arc<Showtime>,
    until_ms: u64,
    /// The house as it is, less what was offered in this round.
    view: Inventory,
    people: u32,
    tickets: u32,
}

impl<'a> Round<'a> {
    /// None if it is too late.
    fn new(state: &State, cx: &Context, date: &'a ExtraDate) -> Option<Self> {
        let until_ms = state.invitation_ends_ms(date, cx.now_ms)?;
        let (from, to) = (state.showtime(date.id.from)?.clone(), state.showtime(date.id.to)?.clone());
        let view = Inventory::clone(state.inventory(date.id.to)?);
        Some(Self { date, from, to, until_ms, view, people: 0, tickets: 0 })
    }

    /// Gives people their turn; returns who is next if there were too many.
    fn run(&mut self, state: &mut State, cx: &mut Context) -> Option<u64> {
        let mut failed: BTreeSet<Wishes> = BTreeSet::new();
        let line = state.waitlists.in_line(self.from.id, self.date.next?).take(limits::ENTRIES_LOOKED_AT_MAX + 1);
        let line: Vec<(u64, EntryId)> = line.collect();
        for (nth, (rank, id)) in line.into_iter().enumerate() {
            if !self.view.has_free() || state.waitlists.len() >= limits::ENTRIES_MAX {
                return None;
            }
            let busy =
                self.people >= limits::OFFERS_PER_COMMAND_MAX || failed.len() >= limits::SEARCHES_PER_COMMAND_MAX;
            if busy || nth == limits::ENTRIES_LOOKED_AT_MAX {
                return Some(rank);
            }
            let Some(entry) = state.waitlists.entry(id).cloned() else { continue };
            if !self.has_turn(state, &entry, cx.now_ms) || self.is_there_already(state, cx, &entry) {
                continue;
            }
            let Some(wishes) = wishes_there(&entry.wishes, (&self.from, &self.to), self.view.plan()) else { continue };
            if !failed.contains(&wishes) && !self.serve(state, cx, &entry, &wishes) {
                failed.insert(wishes);
            }
        }
        None
    }

    fn has_turn(&self, state: &State, entry: &Entry, now_ms: u64) -> bool {
        has_turn(state, self.date, entry, now_ms)
    }

    /// Whoever has an entry there, by another waitlist that was invited, or from an earlier sale, keeps to that one.
    fn is_there_already(&self, state: &mut State, cx: &mut Context, entry: &Entry) -> bool {
        let Some(there) = state.waitlists.of_address(self.to.id, &entry.buyer.email).cloned() else { return false };
        let hold = if let EntryState::Offered(hold) = there.state { Some(hold) } else { None };
        self.note(state, cx, entry, (there.id, hold));
        true
    }

    fn note(&self, state: &mut State, cx: &mut Context, entry: &Entry, (there, hold): (EntryId, Option<HoldId>)) {
        let id = InvitedId { entry: entry.id, to: self.to.id };
        state.extra_dates.invited.insert(&mut cx.journal, id, Arc::new(Invited { id, there, hold }));
        cx.changes.push(Change::EntryChanged(entry.id));
    }

    /// Offers somebody seats, if there are any for them.
    fn serve(&mut self, state: &mut State, cx: &mut Context, entry: &Entry, wishes: &Wishes) -> bool {
        let found = sharing::find(&self.view, &self.to, wishes, cx.now_ms);
        let Some(sharing::Found { seats, area, places }) = found else { return false };
        let minted = nth(cx.now_ms, cx.at, cx.offers_made);
        cx.offers_made += 1;
        let hold = holds::offer(state, cx, (HoldId(minted), &self.to), places, self.until_ms);
        let places = (seats.iter().copied(), area.into_iter());
        state.move_places(cx, self.to.id, hold.serial, places, (PlaceState::Free, PlaceState::Held));
        self.view.take(&seats, area.as_slice());
        let there = Entry {
            id: EntryId(minted),
            showtime: self.to.id,
            organization: self.to.organization,
            buyer: entry.buyer.clone(),
            wishes: wishes.clone(),
            state: EntryState::Offered(hold.id),
            rank: 0,
            kept_until_ms: 0,
            remind_at_ms: Some(self.until_ms - (self.until_ms - cx.now_ms) / 4),
            joined_at_ms: cx.now_ms,
            since_ms: cx.now_ms,
        };
        state.waitlists.entries.insert(&mut cx.journal, there.id, Arc::new(there));
        cx.changes.push(Change::EntryChanged(EntryId(minted)));
        self.note(state, cx, entry, (EntryId(minted), Some(hold.id)));
        letters::write(state, cx, &entry.buyer.email, Letter::Waitlist(EntryId(minted), Told::Invited));
        self.people += 1;
        self.tickets += wishes.quantity;
        true
    }
}

/// Whether somebody in line is to be invited: they were when staff asked for it, still want seats, and had no turn yet.
fn has_turn(state: &State, date: &ExtraDate, entry: &Entry, now_ms: u64) -> bool {
    entry.since_ms <= date.at_ms
        && entry.wishes.until_ms.is_none_or(|until_ms| until_ms > now_ms)
        && !state.extra_dates.invited.contains(&InvitedId { entry: entry.id, to: date.id.to })
}

/// The same wishes at another date: price tiers and sections go by their names there. None if there is nothing of the kind, or not
/// so many tickets for one buyer. Until when they want to hear of the old date says nothing about the new one.
fn wishes_there(wishes: &Wishes, (from, to): (&Showtime, &Showtime), plan: &Plan) -> Option<Wishes> {
    let (here, there) = (&from.details, &to.details);
    let max = there.max_places_per_order.min(there.max_places_per_buyer.unwrap_or(u32::MAX));
    if wishes.quantity > max || (wishes.highest_price.is_some() && here.currency != there.currency) {
        return None;
    }
    let tier = |id: &str| {
        let name = &here.prices.tiers.iter().find(|tier| *tier.id == *id)?.name;
        there.prices.tiers.iter().find(|tier| tier.name == *name).map(|tier| tier.id.clone())
    };
    let known = |name: &str| plan.sections.iter().any(|section| *section.name == *name);
    let mut tiers: Vec<Box<str>> = wishes.tiers.iter().filter_map(|id| tier(id)).collect();
    tiers.sort_unstable();
    let sections: Box<[Box<str>]> = wishes.sections.iter().filter(|name| known(name)).cloned().collect();
    let lost = tiers.is_empty() != wishes.tiers.is_empty() || sections.is_empty() != wishes.sections.is_empty();
    (!lost).then(|| Wishes { tiers: tiers.into(), sections, until_ms: None, ..wishes.clone() })
}

/// There may be seats for people who found none: some are free again, or prices and wishes are others.
fn look_again(state: &mut State, cx: &mut Context, ids: Vec<ExtraDateId>) {
    for id in ids {
        let date = state.extra_dates.date(id).filter(|date| date.next != Some(0)).cloned();
        if date.is_some_and(|date| state.invitation_ends_ms(&date, cx.now_ms).is_some()) {
            state.extra_dates.dates.update(&mut cx.journal, id, |date| date.next = Some(0));
        }
    }
}

/// Looks again at a date that people are invited to.
pub(crate) fn look_again_to(state: &mut State, cx: &mut Context, to: ShowtimeId) {
    let ids = state.extra_dates.to(to).collect();
    look_again(state, cx, ids);
}

/// Looks again at what those want who wait for a showtime.
pub(crate) fn look_again_from(state: &mut State, cx: &mut Context, from: ShowtimeId) {
    let ids = state.extra_dates.from(from).collect();
    look_again(state, cx, ids);
}

/// An order is paid: whoever was invited to what it is for need not wait for the old date any longer.
pub(crate) fn bought(state: &mut State, cx: &mut Context, order: OrderId) {
    let Some(order) = state.order(order).cloned() else { return };
    let invited: Vec<InvitedId> = order.parts.iter().flat_map(|part| state.extra_dates.of_hold(part.hold)).collect();
    for id in invited {
        let entry = state.waitlists.entry(id.entry).filter(|entry| entry.state == EntryState::Waiting);
        if let Some(showtime) = entry.map(|entry| entry.showtime) {
            joining::turn(state, cx, id.entry, EntryState::Left);
            // Seats may have been kept back for them.
            sharing::stir(state, cx, showtime, 0);
        }
    }
}

/// Somebody who could have what is free at an extra date, once all had their turn: there is nobody. Prices that change with time alone
/// are not looked at.
pub(crate) fn forgotten(state: &State, date: &ExtraDate) -> Option<EntryId> {
    let now_ms = state.meta.now_ms;
    let (from, to) = (state.showtime(date.id.from)?, state.showtime(date.id.to)?);
    let view = state.inventory(date.id.to)?;
    if date.next.is_some() || state.invitation_ends_ms(date, now_ms).is_none() {
        return None;
    }
    let could = |id: &EntryId| {
        // Whoever came in the same millisecond may have come after the last who had their turn.
        let entry = state.waitlists.entry(*id).filter(|entry| entry.since_ms < date.at_ms);
        entry.filter(|entry| entry.wishes.highest_price.is_none() && has_turn(state, date, entry, now_ms)).is_some_and(
            |entry| {
                let wishes = wishes_there(&entry.wishes, (from, to), view.plan());
                wishes.is_some_and(|wishes| sharing::find(view, to, &wishes, now_ms).is_some())
            },
        )
    };
    state.waitlists.in_line(date.id.from, 0).map(|(_, id)| id).find(could)
}
