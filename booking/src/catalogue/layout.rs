//! The geometry that the seat search needs: the runs of seats by distance from the focal point, and the order of the
//! rows. Derived from the plan and never stored.

use crate::catalogue::plans::{Plan, Run, Seat, attribute};

/// The runs of a plan, indexed by distance and by row.
#[derive(Debug)]
pub(crate) struct Layout {
    /// Pairs of squared distance and run index, nearest first. The distance is from the focal point to the run's
    /// nearest seat.
    by_distance: Vec<(u64, u32)>,
    /// The rank of each run, ascending. Consecutive row objects with the same section and label form one physical row
    /// and share a rank; the next row has the next rank.
    ranks: Vec<u32>,
    /// The numbers of the wheelchair spaces and companion seats.
    pub(crate) accessible_seats: Vec<u32>,
    pub(crate) has_restricted_view: bool,
}

impl Layout {
    pub(crate) fn new(plan: &Plan) -> Self {
        let nearest = |run: &Run| {
            let seats = run.seats().filter_map(|n| plan.seats.get(n as usize));
            seats.map(|seat| seat.at.distance_squared(plan.focal_point)).min().unwrap_or(u64::MAX)
        };
        let mut by_distance: Vec<(u64, u32)> =
            (0..).zip(&plan.runs).map(|(index, run)| (nearest(run), index)).collect();
        by_distance.sort_unstable();
        let (mut rank, mut before) = (0, None);
        let ranks = plan.runs.iter().map(|run| {
            let row = plan.seats.get(run.first as usize).and_then(|seat| plan.row_of(seat));
            let row = row.map(|row| (row.section, &*row.label));
            if before.is_some_and(|before| before != row) {
                rank += 1;
            }
            before = Some(row);
            rank
        });
        let ranks = ranks.collect();
        let seats = (0_u32..).zip(&plan.seats);
        let accessible =
            seats.filter(|(_, seat)| seat.attributes & (attribute::WHEELCHAIR | attribute::COMPANION) != 0);
        let accessible_seats = accessible.map(|(number, _)| number).collect();
        Self {
            by_distance,
            ranks,
            accessible_seats,
            has_restricted_view: plan.seats.iter().any(Seat::has_restricted_view),
        }
    }

    /// The runs of adjacent seats, nearest to the focal point first, each with the squared distance of its nearest
    /// seat.
    pub(crate) fn runs_by_distance<'a>(&'a self, plan: &'a Plan) -> impl Iterator<Item = (u64, Run)> + 'a {
        self.by_distance.iter().filter_map(|(distance, run)| Some((*distance, *plan.runs.get(*run as usize)?)))
    }

    /// The position of the run's physical row; `None` if the run is not in the plan.
    pub(crate) fn rank_of(&self, plan: &Plan, run: Run) -> Option<u32> {
        let index = plan.runs.binary_search_by_key(&run.first, |run| run.first).ok()?;
        self.ranks.get(index).copied()
    }

    /// The runs in the physical row with this rank.
    pub(crate) fn runs_of_rank<'a>(&self, plan: &'a Plan, rank: u32) -> impl Iterator<Item = Run> + 'a + use<'a> {
        let from = self.ranks.partition_point(|other| *other < rank);
        let end = self.ranks.partition_point(|other| *other <= rank);
        plan.runs.get(from..end).unwrap_or_default().iter().copied()
    }
}
