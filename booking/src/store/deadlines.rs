//! What comes to its end at a time, by that time: anywhere, and at one showtime. Part of an index; what happens then is in `holds`.

use std::sync::Arc;

use crate::ids::ShowtimeId;
use crate::store::chunks::ChunkMap;

/// When something comes to its end (ms), at which showtime, and what.
pub(crate) type Due<I> = (u64, ShowtimeId, I);

/// The deadlines of one showtime.
type AtShowtime<I> = ChunkMap<(u64, I), ()>;

/// See the module's page.
#[derive(Debug, Clone, Default)]
pub(crate) struct Deadlines<I: Ord + Copy> {
    all: ChunkMap<Due<I>, ()>,
    /// A map for each showtime that ever had one, for new deadlines belong at its end: among those of all showtimes thousands would
    /// have to make room.
    by_showtime: ChunkMap<ShowtimeId, Arc<AtShowtime<I>>>,
}

impl<I: Ord + Copy> PartialEq for Deadlines<I> {
    fn eq(&self, other: &Self) -> bool {
        self.all == other.all && self.by_showtime().eq(other.by_showtime())
    }
}

impl<I: Ord + Copy> Deadlines<I> {
    fn by_showtime(&self) -> impl Iterator<Item = (ShowtimeId, (u64, I))> {
        self.by_showtime.iter().flat_map(|(showtime, of)| of.iter().map(|(deadline, ())| (*showtime, *deadline)))
    }

    pub(crate) fn set(&mut self, (at_ms, showtime, id): Due<I>, is_there: bool) {
        self.all.set((at_ms, showtime, id), (), is_there);
        if let Some(of) = self.by_showtime.get_mut(&showtime) {
            Arc::make_mut(of).set((at_ms, id), (), is_there);
        } else if is_there {
            let mut of = AtShowtime::default();
            of.insert((at_ms, id), ());
            self.by_showtime.insert(showtime, Arc::new(of));
        }
    }

    /// Puts some in place of others, unless they are the same.
    pub(crate) fn turn(
        &mut self,
        before: impl Iterator<Item = Due<I>> + Clone,
        after: impl Iterator<Item = Due<I>> + Clone,
    ) {
        if before.clone().ne(after.clone()) {
            before.for_each(|due| self.set(due, false));
            after.for_each(|due| self.set(due, true));
        }
    }

    /// All of them, the earliest first.
    pub(crate) fn all(&self) -> &ChunkMap<Due<I>, ()> {
        &self.all
    }

    /// The earliest.
    pub(crate) fn first(&self) -> Option<Due<I>> {
        self.all.first().map(|(deadline, ())| *deadline)
    }

    /// Those of a showtime, the earliest first.
    pub(crate) fn at(&self, showtime: ShowtimeId) -> impl Iterator<Item = (u64, I)> {
        self.by_showtime.get(&showtime).into_iter().flat_map(|of| of.iter().map(|(deadline, ())| *deadline))
    }
}
