//! All showtimes, with what they are found and counted by. Deliberately not here: their rules (`showtimes`) and places (`inventory`).

use std::ops::Bound;
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::ids::{EventId, OrganizationId, ShowtimeId};
use crate::rounds::timetable::Turn;
use crate::state::State;
use crate::store::census::Census;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

/// All showtimes.
pub(crate) type Showtimes = Table<Showtime, ShowtimeIndex>;

/// What showtimes are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ShowtimeIndex {
    pub(crate) census: Census,
    by_event: ChunkMap<(EventId, ShowtimeId), ()>,
    /// By organization, and without one; then by start, in ms.
    by_start: ChunkMap<(Option<OrganizationId>, u64, ShowtimeId), ()>,
    /// Those whose tickets are being given back.
    refunding: ChunkMap<ShowtimeId, ()>,
    /// Those whose buyers are being told of a change.
    telling: ChunkMap<ShowtimeId, ()>,
}

/// What of a showtime the index goes by.
#[derive(PartialEq)]
pub(crate) struct ShowtimeEntry {
    id: ShowtimeId,
    organization: OrganizationId,
    event: EventId,
    starts_at_ms: u64,
    is_refunding: bool,
    is_telling: bool,
}

impl Index<Showtime> for ShowtimeIndex {
    type Entry = ShowtimeEntry;

    fn entry(id: ShowtimeId, showtime: &Arc<Showtime>) -> ShowtimeEntry {
        ShowtimeEntry {
            id,
            organization: showtime.organization,
            event: showtime.event,
            starts_at_ms: showtime.details.starts_at_ms,
            is_refunding: showtime.refunding.as_ref().is_some_and(|refunding| refunding.done_at_ms.is_none()),
            is_telling: showtime.telling.is_some(),
        }
    }

    fn set(&mut self, of: &ShowtimeEntry, is_there: bool) {
        self.census.count(of.organization, is_there);
        self.by_event.set((of.event, of.id), (), is_there);
        for organization in [None, Some(of.organization)] {
            self.by_start.set((organization, of.starts_at_ms, of.id), (), is_there);
        }
        self.refunding.set(of.id, (), is_there && of.is_refunding);
        self.telling.set(of.id, (), is_there && of.is_telling);
    }
}

/// Reading.
impl State {
    /// A showtime.
    pub fn showtime(&self, id: ShowtimeId) -> Option<&Arc<Showtime>> {
        self.catalogue.showtimes.get(&id)
    }

    /// All showtimes, the oldest first.
    pub fn showtimes(&self) -> impl DoubleEndedIterator<Item = &Arc<Showtime>> {
        self.catalogue.showtimes.iter().map(|(_, s)| s)
    }

    /// The showtimes of an event, the oldest first.
    pub fn showtimes_of(&self, event: EventId) -> impl DoubleEndedIterator<Item = &Arc<Showtime>> {
        let range = (event, ShowtimeId(0))..=(event, ShowtimeId(u128::MAX));
        self.catalogue
            .showtimes
            .index()
            .by_event
            .range(range)
            .filter_map(|((_, id), ())| self.catalogue.showtimes.get(id))
    }

    /// Showtimes by their start, then by id: of one organization or of all, from a start (ms) and id on, up to another start,
    /// which is not within.
    pub fn showtimes_by_start(
        &self,
        of: Option<OrganizationId>,
        (from_ms, from): (u64, ShowtimeId),
        until_ms: u64,
    ) -> impl Iterator<Item = &Arc<Showtime>> {
        let range = (of, from_ms, from)..(of, until_ms, ShowtimeId(0));
        self.catalogue
            .showtimes
            .index()
            .by_start
            .range(range)
            .filter_map(|((.., id), ())| self.catalogue.showtimes.get(id))
    }

    /// The first showtime of an organization that begins after another.
    pub(crate) fn next_start(&self, organization: OrganizationId, (after_ms, after): Turn) -> Option<Turn> {
        let of = Some(organization);
        let rest = (Bound::Excluded((of, after_ms, after)), Bound::Included((of, u64::MAX, ShowtimeId(u128::MAX))));
        self.catalogue
            .showtimes
            .index()
            .by_start
            .range(rest)
            .next()
            .map(|((_, starts_at_ms, id), ())| (*starts_at_ms, *id))
    }

    /// Showtimes whose tickets are being given back.
    pub(crate) fn showtimes_being_refunded(&self) -> impl Iterator<Item = ShowtimeId> {
        self.catalogue.showtimes.index().refunding.iter().map(|(id, ())| *id)
    }

    /// The first showtime whose buyers are being told of a change.
    pub(crate) fn next_showtime_to_tell(&self) -> Option<ShowtimeId> {
        self.catalogue.showtimes.index().telling.first().map(|(id, ())| *id)
    }
}
