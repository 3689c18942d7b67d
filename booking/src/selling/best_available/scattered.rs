//! The fallback when no seats are adjacent: the nearest free seats, wherever they are. Companions sit as near the
//! wheelchair seats as possible.

use super::{RestrictedView, Search};
use crate::catalogue::plans::{Point, Run, attribute};

/// The sort key of a free seat: penalty, squared distance, seat number.
type SortKey = (u8, u64, u32);

impl Search<'_> {
    /// Picks the requested number of wheelchair seats, and other seats for the rest of the party.
    pub(super) fn scattered(&self) -> Option<Vec<u32>> {
        let accessible = self.criteria.accessible as usize;
        let quantity = self.criteria.quantity as usize;
        let mut seats = self.nearest(self.focal_point(), accessible, true);
        let around = seats.first().and_then(|n| self.seat(*n)).map_or_else(|| self.focal_point(), |seat| seat.at);
        seats.extend(self.nearest(around, quantity - accessible, false));
        seats.sort_unstable();
        (seats.len() == quantity).then_some(seats)
    }

    /// The `n` seats nearest to a point: only wheelchair seats if `wheelchairs` is set, otherwise only other seats.
    fn nearest(&self, around: Point, n: usize, wheelchairs: bool) -> Vec<u32> {
        if n == 0 {
            return Vec::new();
        }
        let all = Run { first: 0, len: self.plan().seats.len() as u32 };
        let ranked = |number: u32| -> Option<SortKey> {
            let seat = self
                .seat(number)
                .filter(|seat| self.fits(number, seat) && seat.is_wheelchair_space() == wheelchairs)?;
            let companion = seat.attributes & attribute::COMPANION != 0;
            // Companion seats rank first if the party includes a wheelchair user, and last otherwise.
            let is_restricted = self.restricted_view == RestrictedView::Last && seat.has_restricted_view();
            let penalty = 2 * u8::from(companion != (self.criteria.accessible > 0)) + u8::from(is_restricted);
            Some((penalty, seat.at.distance_squared(around), number))
        };
        let mut fitting: Vec<SortKey> = self.inventory.free_stretches(all).flatten().filter_map(ranked).collect();
        if fitting.len() > n {
            fitting.select_nth_unstable(n - 1);
            fitting.truncate(n);
        }
        fitting.sort_unstable();
        fitting.into_iter().map(|(.., number)| number).collect()
    }
}
