//! Extra dates that everybody on a waitlist is invited to, and who has had their turn, with what they are found by.
//! Deliberately not here: who is invited, and what becomes of it (`inviting`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::ids::{EntryId, HoldId, OrganizationId, ShowtimeId};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal, Table, owner};

/// Names an extra date for those who wait for another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ExtraDateId {
    /// The extra date.
    pub to: ShowtimeId,
    /// Whose waitlist is invited.
    pub from: ShowtimeId,
}

/// Everybody on a waitlist is offered seats at an extra date, before its public sale begins.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExtraDate {
    /// Which date, and whose waitlist.
    pub id: ExtraDateId,
    /// Whose showtimes they are.
    pub organization: OrganizationId,
    /// The offers stand until then, in ms.
    pub until_ms: u64,
    /// Whoever was in line at this time is invited, in ms.
    pub at_ms: u64,
    /// They are being invited: whoever has this place in line is next. None: everybody had their turn.
    pub next: Option<u64>,
    /// How many were offered seats.
    pub people: u32,
    /// How many seats.
    pub tickets: u32,
}

/// Names somebody's turn at an extra date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct InvitedId {
    /// Their entry on the waitlist that was invited.
    pub entry: EntryId,
    /// The extra date.
    pub to: ShowtimeId,
}

/// Somebody in line was offered seats at an extra date: once, whatever became of it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Invited {
    /// Who, and where to.
    pub id: InvitedId,
    /// Their entry on the extra date's own waitlist, which has the offer.
    pub there: EntryId,
    /// What was held for them; none if they were in line there already.
    pub hold: Option<HoldId>,
}

/// See the module.
#[derive(Debug, Clone, Default)]
pub(crate) struct ExtraDates {
    pub(super) dates: Table<ExtraDate, DateIndex>,
    pub(super) invited: Table<Invited, InvitedIndex>,
}

owner!(ExtraDates { dates: ExtraDate, invited: Invited });

/// What extra dates are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct DateIndex {
    by_from: ChunkMap<(ShowtimeId, ShowtimeId), ()>,
    /// Those at which somebody is next.
    going_on: ChunkMap<ExtraDateId, ()>,
}

impl Index<ExtraDate> for DateIndex {
    type Entry = (ExtraDateId, bool);

    fn entry(id: ExtraDateId, date: &Arc<ExtraDate>) -> Self::Entry {
        (id, date.next.is_some())
    }

    fn set(&mut self, &(id, goes_on): &Self::Entry, is_there: bool) {
        self.by_from.set((id.from, id.to), (), is_there);
        self.going_on.set(id, (), is_there && goes_on);
    }
}

/// What turns are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct InvitedIndex {
    by_there: ChunkMap<(EntryId, InvitedId), ()>,
    by_hold: ChunkMap<(HoldId, InvitedId), ()>,
}

impl Index<Invited> for InvitedIndex {
    type Entry = (EntryId, Option<HoldId>, InvitedId);

    fn entry(id: InvitedId, invited: &Arc<Invited>) -> Self::Entry {
        (invited.there, invited.hold, id)
    }

    fn set(&mut self, &(there, hold, id): &Self::Entry, is_there: bool) {
        self.by_there.set((there, id), (), is_there);
        if let Some(hold) = hold {
            self.by_hold.set((hold, id), (), is_there);
        }
    }
}

const FIRST: InvitedId = InvitedId { entry: EntryId(0), to: ShowtimeId(0) };
const LAST: InvitedId = InvitedId { entry: EntryId(u128::MAX), to: ShowtimeId(u128::MAX) };

impl ExtraDates {
    pub(crate) fn date(&self, id: ExtraDateId) -> Option<&Arc<ExtraDate>> {
        self.dates.get(&id)
    }

    /// Whose waitlists are invited to a showtime.
    pub(crate) fn to(&self, to: ShowtimeId) -> impl Iterator<Item = ExtraDateId> {
        let range = ExtraDateId { to, from: ShowtimeId(0) }..=ExtraDateId { to, from: ShowtimeId(u128::MAX) };
        self.dates.range(range).map(|(id, _)| *id)
    }

    /// Where those are invited to who wait for a showtime.
    pub(crate) fn from(&self, from: ShowtimeId) -> impl Iterator<Item = ExtraDateId> {
        let range = (from, ShowtimeId(0))..=(from, ShowtimeId(u128::MAX));
        self.dates.index().by_from.range(range).map(|((from, to), ())| ExtraDateId { to: *to, from: *from })
    }

    /// The next at which people are to be invited.
    pub(crate) fn next(&self) -> Option<ExtraDateId> {
        self.dates.index().going_on.first().map(|(id, ())| *id)
    }

    /// The extra dates of somebody in line.
    pub(crate) fn of_entry(&self, entry: EntryId) -> impl Iterator<Item = &Arc<Invited>> {
        let range = InvitedId { entry, ..FIRST }..=InvitedId { entry, ..LAST };
        self.invited.range(range).map(|(_, invited)| invited)
    }

    /// What an entry on an extra date's waitlist came from.
    pub(crate) fn of_there(&self, there: EntryId) -> impl Iterator<Item = &Arc<Invited>> {
        let range = self.invited.index().by_there.range((there, FIRST)..=(there, LAST));
        range.filter_map(|((_, id), ())| self.invited.get(id))
    }

    /// Who was offered what a hold keeps.
    pub(crate) fn of_hold(&self, hold: HoldId) -> impl Iterator<Item = InvitedId> {
        self.invited.index().by_hold.range((hold, FIRST)..=(hold, LAST)).map(|((_, id), ())| *id)
    }

    /// An entry is forgotten, and with it where it was invited to.
    pub(crate) fn forget(&mut self, journal: &mut Journal, entry: EntryId) {
        let theirs: Vec<InvitedId> = self.of_entry(entry).map(|invited| invited.id).collect();
        for id in theirs {
            self.invited.remove(journal, id);
        }
    }

    /// A showtime is gone, and with it that people are invited to it, or from its waitlist.
    pub(crate) fn forget_showtime(&mut self, journal: &mut Journal, showtime: ShowtimeId) {
        let ids: Vec<ExtraDateId> = self.to(showtime).chain(self.from(showtime)).collect();
        for id in ids {
            self.dates.remove(journal, id);
        }
    }
}

/// Reading.
impl State {
    /// Extra dates that those who wait for a showtime are invited to.
    pub fn extra_dates(&self, from: ShowtimeId) -> impl Iterator<Item = &Arc<ExtraDate>> {
        self.extra_dates.from(from).filter_map(|id| self.extra_dates.date(id))
    }

    /// The extra dates that somebody in line was invited to.
    pub fn invited(&self, entry: EntryId) -> impl Iterator<Item = &Arc<Invited>> {
        self.extra_dates.of_entry(entry)
    }

    /// The entries that somebody with an offer at an extra date keeps meanwhile.
    pub fn invited_from(&self, there: EntryId) -> impl Iterator<Item = EntryId> {
        self.extra_dates.of_there(there).map(|invited| invited.id.entry)
    }
}
