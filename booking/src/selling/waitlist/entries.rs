//! The tables of waitlists and their entries, with their indexes.

use std::ops::Bound;
use std::sync::Arc;

use crate::command::text;
use crate::ids::{EntryId, HoldId, ShowtimeId};
use crate::selling::waitlist::{Entry, EntryState, Waitlist, WaitlistId};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal, Table, owner};

#[derive(Debug, Clone, Default)]
pub(crate) struct Waitlists {
    pub(super) lists: Table<Waitlist, ListIndex>,
    pub(super) entries: Table<Entry, EntryIndex>,
}

owner!(Waitlists { lists: Waitlist, entries: Entry });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ListIndex {
    due: ChunkMap<(u64, ShowtimeId), ()>,
}

impl Index<Waitlist> for ListIndex {
    type Entry = Option<(u64, ShowtimeId)>;

    fn entry(id: WaitlistId, list: &Arc<Waitlist>) -> Self::Entry {
        Some((list.due_ms()?, id.0))
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        if let Some(entry) = *entry {
            self.due.set(entry, (), present);
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct EntryIndex {
    by_showtime: ChunkMap<(ShowtimeId, EntryId), ()>,
    /// Waiting entries by rank.
    waiting: ChunkMap<(ShowtimeId, u64), EntryId>,
    /// The number of waiting entries.
    counts: ChunkMap<ShowtimeId, u32>,
    /// Open entries by [`text::address_key`]. An address has two if it joined again before its offer stood again.
    by_address: ChunkMap<(ShowtimeId, u128, EntryId), ()>,
    /// Entries with an offer, or with an order from one, by the offer's hold.
    by_hold: ChunkMap<HoldId, EntryId>,
    due: ChunkMap<(u64, EntryId), ()>,
}

impl Index<Entry> for EntryIndex {
    type Entry = Arc<Entry>;

    fn entry(_: EntryId, entry: &Arc<Entry>) -> Arc<Entry> {
        entry.clone()
    }

    fn set(&mut self, entry: &Arc<Entry>, present: bool) {
        self.by_showtime.set((entry.showtime, entry.id), (), present);
        if let EntryState::Waiting = entry.state {
            self.waiting.set((entry.showtime, entry.rank), entry.id, present);
            self.counts.adjust_count(entry.showtime, present);
        }
        if let EntryState::Offered(hold) = entry.state {
            self.by_hold.set(hold, entry.id, present);
        }
        if let Some(offer) = *entry.claimed_offer {
            self.by_hold.set(offer.hold, entry.id, present);
        }
        if let Some(key) = text::address_key(&entry.buyer.email).filter(|_| entry.state.is_open()) {
            self.by_address.set((entry.showtime, key, entry.id), (), present);
        }
        if let Some(due_ms) = entry.due_ms() {
            self.due.set((due_ms, entry.id), (), present);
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

    pub(crate) fn change_list(
        &mut self,
        journal: &mut Journal,
        showtime: ShowtimeId,
        change: impl FnOnce(&mut Waitlist),
    ) {
        self.lists.update(journal, WaitlistId(showtime), change);
    }

    pub(crate) fn remove_showtime(&mut self, journal: &mut Journal, showtime: ShowtimeId) {
        self.lists.remove(journal, WaitlistId(showtime));
    }

    pub(crate) fn entry(&self, id: EntryId) -> Option<&Arc<Entry>> {
        self.entries.get(&id)
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// The number of waiting entries at a showtime.
    pub(crate) fn waiting_count(&self, showtime: ShowtimeId) -> u32 {
        self.entries.index().counts.get(&showtime).copied().unwrap_or(0)
    }

    /// The waiting entries with their ranks, starting at rank `from`.
    pub(crate) fn in_line(&self, showtime: ShowtimeId, from: u64) -> impl Iterator<Item = (u64, EntryId)> {
        self.entries.index().waiting.range((showtime, from)..=(showtime, u64::MAX)).map(|((_, rank), id)| (*rank, *id))
    }

    /// How many waiting entries have a lower rank.
    pub(crate) fn count_ahead(&self, showtime: ShowtimeId, rank: u64) -> usize {
        self.entries.index().waiting.range((showtime, 0)..(showtime, rank)).count()
    }

    /// The first unused rank at or after `rank`.
    pub(crate) fn free_rank(&self, showtime: ShowtimeId, mut rank: u64) -> u64 {
        while self.entries.index().waiting.contains(&(showtime, rank)) {
            rank += 1;
        }
        rank
    }

    /// The entries of a showtime after the given one, oldest first.
    pub(crate) fn of_showtime(
        &self,
        showtime: ShowtimeId,
        after: Option<EntryId>,
    ) -> impl Iterator<Item = &Arc<Entry>> {
        let from = after.map_or(Bound::Included((showtime, EntryId(0))), |after| Bound::Excluded((showtime, after)));
        let all = self.entries.index().by_showtime.range((from, Bound::Included((showtime, EntryId(u128::MAX)))));
        all.filter_map(|((_, id), ())| self.entries.get(id))
    }

    /// The open entry with this e-mail address on a showtime's waitlist.
    pub(crate) fn of_address(&self, showtime: ShowtimeId, email: &str) -> Option<&Arc<Entry>> {
        let key = text::address_key(email)?;
        let ids = (showtime, key, EntryId(0))..=(showtime, key, EntryId(u128::MAX));
        let ((.., id), ()) = self.entries.index().by_address.range(ids).next()?;
        self.entries.get(id).filter(|entry| text::is_same_address(&entry.buyer.email, email))
    }

    /// The entry that a hold was offered to.
    pub(crate) fn of_hold(&self, hold: HoldId) -> Option<&Arc<Entry>> {
        self.entries.index().by_hold.get(&hold).and_then(|id| self.entries.get(id))
    }

    /// The list with the earliest due work, and its due time in ms.
    pub(crate) fn next_list(&self) -> Option<(u64, ShowtimeId)> {
        self.lists.index().due.first().map(|(key, ())| *key)
    }

    /// The entry with the earliest due work, and its due time in ms.
    pub(crate) fn next_entry(&self) -> Option<(u64, EntryId)> {
        self.entries.index().due.first().map(|(key, ())| *key)
    }
}
