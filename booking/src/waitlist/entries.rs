//! All waitlists and entries, with what they are found by.

use std::ops::Bound;
use std::sync::Arc;

use crate::ids::{EntryId, HoldId, ShowtimeId};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal, Table, owner};
use crate::text;
use crate::waitlist::{Entry, EntryState, Waitlist, WaitlistId};

/// See the module.
#[derive(Debug, Clone, Default)]
pub(crate) struct Waitlists {
    pub(super) lists: Table<Waitlist, ListIndex>,
    pub(super) entries: Table<Entry, EntryIndex>,
}

owner!(Waitlists { lists: Waitlist, entries: Entry });

/// What lists are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ListIndex {
    due: ChunkMap<(u64, ShowtimeId), ()>,
}

impl Index<Waitlist> for ListIndex {
    type Entry = Option<(u64, ShowtimeId)>;

    fn entry(id: WaitlistId, list: &Arc<Waitlist>) -> Self::Entry {
        Some((list.due_ms()?, id.0))
    }

    fn set(&mut self, entry: &Self::Entry, is_there: bool) {
        if let Some(entry) = *entry {
            self.due.set(entry, (), is_there);
        }
    }
}

/// What entries are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct EntryIndex {
    by_showtime: ChunkMap<(ShowtimeId, EntryId), ()>,
    /// Those in line, by their place in it.
    waiting: ChunkMap<(ShowtimeId, u64), EntryId>,
    /// How many are in line.
    counts: ChunkMap<ShowtimeId, u32>,
    /// Open ones by [`text::address_key`].
    by_address: ChunkMap<(ShowtimeId, u128), EntryId>,
    /// Those with an offer, by its hold.
    by_hold: ChunkMap<HoldId, EntryId>,
    due: ChunkMap<(u64, EntryId), ()>,
}

impl Index<Entry> for EntryIndex {
    type Entry = Arc<Entry>;

    fn entry(_: EntryId, entry: &Arc<Entry>) -> Arc<Entry> {
        entry.clone()
    }

    fn set(&mut self, entry: &Arc<Entry>, is_there: bool) {
        self.by_showtime.set((entry.showtime, entry.id), (), is_there);
        if let EntryState::Waiting = entry.state {
            self.waiting.set((entry.showtime, entry.rank), entry.id, is_there);
            self.counts.count(entry.showtime, is_there);
        }
        if let EntryState::Offered(hold) = entry.state {
            self.by_hold.set(hold, entry.id, is_there);
        }
        if let Some(key) = text::address_key(&entry.buyer.email).filter(|_| entry.state.is_open()) {
            self.by_address.set((entry.showtime, key), entry.id, is_there);
        }
        if let Some(due_ms) = entry.due_ms() {
            self.due.set((due_ms, entry.id), (), is_there);
        }
    }
}

impl Waitlists {
    pub(crate) fn list(&self, showtime: ShowtimeId) -> Option<&Arc<Waitlist>> {
        self.lists.get(&WaitlistId(showtime))
    }

    /// All lists, those of the newest showtimes first.
    pub(crate) fn newest_lists(&self) -> impl Iterator<Item = &Arc<Waitlist>> {
        self.lists.iter().rev().map(|(_, list)| list)
    }

    /// Changes a list, if it is there.
    pub(crate) fn change_list(
        &mut self,
        journal: &mut Journal,
        showtime: ShowtimeId,
        change: impl FnOnce(&mut Waitlist),
    ) {
        self.lists.update(journal, WaitlistId(showtime), change);
    }

    pub(crate) fn forget_showtime(&mut self, journal: &mut Journal, showtime: ShowtimeId) {
        self.lists.remove(journal, WaitlistId(showtime));
    }

    pub(crate) fn entry(&self, id: EntryId) -> Option<&Arc<Entry>> {
        self.entries.get(&id)
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// How many are in line.
    pub(crate) fn waiting_count(&self, showtime: ShowtimeId) -> u32 {
        self.entries.index().counts.get(&showtime).copied().unwrap_or(0)
    }

    /// Those in line from a place on, with their places.
    pub(crate) fn in_line(&self, showtime: ShowtimeId, from: u64) -> impl Iterator<Item = (u64, EntryId)> {
        self.entries.index().waiting.range((showtime, from)..=(showtime, u64::MAX)).map(|((_, rank), id)| (*rank, *id))
    }

    /// How many in line are before a place.
    pub(crate) fn before(&self, showtime: ShowtimeId, rank: u64) -> usize {
        self.entries.index().waiting.range((showtime, 0)..(showtime, rank)).count()
    }

    /// A place in line that nobody has, at this one or behind it.
    pub(crate) fn free_rank(&self, showtime: ShowtimeId, mut rank: u64) -> u64 {
        while self.entries.index().waiting.contains(&(showtime, rank)) {
            rank += 1;
        }
        rank
    }

    /// The entries of a showtime behind one, the oldest first.
    pub(crate) fn of_showtime(
        &self,
        showtime: ShowtimeId,
        after: Option<EntryId>,
    ) -> impl Iterator<Item = &Arc<Entry>> {
        let from = after.map_or(Bound::Included((showtime, EntryId(0))), |after| Bound::Excluded((showtime, after)));
        let all = self.entries.index().by_showtime.range((from, Bound::Included((showtime, EntryId(u128::MAX)))));
        all.filter_map(|((_, id), ())| self.entries.get(id))
    }

    /// The open entry of an address.
    pub(crate) fn of_address(&self, showtime: ShowtimeId, email: &str) -> Option<&Arc<Entry>> {
        let id = self.entries.index().by_address.get(&(showtime, text::address_key(email)?))?;
        self.entries.get(id).filter(|entry| text::is_same_address(&entry.buyer.email, email))
    }

    /// The entry that a hold is offered to.
    pub(crate) fn of_hold(&self, hold: HoldId) -> Option<&Arc<Entry>> {
        self.entries.index().by_hold.get(&hold).and_then(|id| self.entries.get(id))
    }

    /// The list that something is to be done about next, and when, in ms.
    pub(crate) fn next_list(&self) -> Option<(u64, ShowtimeId)> {
        self.lists.index().due.first().map(|(key, ())| *key)
    }

    /// The entry that something is to be done about next, and when, in ms.
    pub(crate) fn next_entry(&self) -> Option<(u64, EntryId)> {
        self.entries.index().due.first().map(|(key, ())| *key)
    }
}
