//! The dates of a package at one moment: which a buyer still gets, and on whose plan the seats are chosen.

use std::cmp::Reverse;
use std::sync::Arc;

use super::{Package, PackageState};
use crate::catalogue::{EventState, Showtime, ShowtimeState};
use crate::command::Overrides;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::ids::VenueId;
use crate::state::State;
use crate::{limits, rules_version};

/// A buyer gets and pays for only the dates that are `Included`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateStatus {
    Included,
    Past,
    Cancelled,
    Postponed,
}

#[derive(Debug)]
pub struct PackageDates<'a> {
    pub(super) state: &'a State,
    pub package: &'a Package,
    /// Earliest first.
    pub all: Vec<&'a Arc<Showtime>>,
    pub(super) now_ms: u64,
    includes_postponed: bool,
}

impl<'a> PackageDates<'a> {
    pub fn new(state: &'a State, package: &'a Package, now_ms: u64) -> Self {
        let mut all: Vec<_> = package.details.showtimes.iter().filter_map(|id| state.showtime(*id)).collect();
        all.sort_by_key(|showtime| (showtime.details.starts_at_ms, showtime.id));
        Self { state, package, all, now_ms, includes_postponed: false }
    }

    /// A renewal includes postponed dates, or its seats would go on general sale with their new day.
    pub fn for_renewal(state: &'a State, package: &'a Package, now_ms: u64) -> Self {
        Self { includes_postponed: state.follows(rules_version::KEPT_SEATS), ..Self::new(state, package, now_ms) }
    }

    pub fn status(&self, date: &Showtime) -> DateStatus {
        match date.details.state {
            ShowtimeState::Cancelled => DateStatus::Cancelled,
            ShowtimeState::Postponed if self.includes_postponed => DateStatus::Included,
            ShowtimeState::Postponed => DateStatus::Postponed,
            // A festival's day may be on sale long after its gates have opened.
            _ if self.now_ms >= date.details.starts_at_ms.max(date.sales_end_ms()) => DateStatus::Past,
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => DateStatus::Included,
        }
    }

    /// The included dates, each with its position among all.
    pub fn included(&self) -> impl Iterator<Item = (usize, &'a Arc<Showtime>)> {
        self.all.iter().copied().enumerate().filter(|(_, date)| self.status(date) == DateStatus::Included)
    }

    pub fn venue_of(&self, date: &Showtime) -> Option<VenueId> {
        Some(self.state.plan(date.details.plan)?.venue)
    }

    /// The date on whose plan seats are chosen: the first with the usual plan of the package's usual venue. `None` if
    /// no date is left.
    pub fn home(&self) -> Option<&'a Arc<Showtime>> {
        let venues: Vec<_> = self.all.iter().map(|date| self.venue_of(date)).collect();
        let rank = |&(nth, date): &(usize, &Arc<Showtime>)| {
            let same_venue = venues.iter().filter(|venue| Some(*venue) == venues.get(nth)).count();
            let same_plan = self.included().filter(|(_, other)| other.details.plan == date.details.plan).count();
            (same_venue, same_plan, Reverse(nth))
        };
        self.included().max_by_key(rank).map(|(_, date)| date)
    }

    /// Single tickets need not be on sale, but buyers must be able to see what they buy.
    pub fn check_published(&self) -> Result<(), Rejection> {
        for (_, date) in self.included() {
            let event = self.state.event(date.event).ok_or(Rejection::NotFound(Resource::Event))?;
            if event.details.state != EventState::Published || date.is_private() {
                return Err(Conflict::PackageDateUnpublished { title: event.details.title.clone() }.into());
            }
        }
        Ok(())
    }

    pub fn check_on_sale(&self, overrides: Overrides) -> Result<(), Rejection> {
        let details = &self.package.details;
        // Its last date alone would be a single ticket at the package's price.
        let is_single = self.included().count() < 2 && self.state.follows(rules_version::SEASON_CONDITIONS);
        let has_ended = is_single
            || details.state == PackageState::Closed
            || details.on_sale_until_ms.is_some_and(|end| end <= self.now_ms);
        let from_ms = details.on_sale_from_ms.filter(|from| *from > self.now_ms && !overrides.before_sale);
        if details.state == PackageState::Draft {
            Err(Rejection::NotFound(Resource::Package))
        } else if (has_ended && !overrides.after_sale)
            || self.included().next().is_none()
            || self.included().any(|(_, date)| date.pending.is_some())
            || self.check_published().is_err()
        {
            Err(Rejection::NotOnSale { from_ms: None })
        } else if from_ms.is_some() {
            Err(Rejection::NotOnSale { from_ms })
        } else {
            Ok(())
        }
    }

    /// The most season tickets in one hold: what every included date allows in one order.
    pub fn max_places_per_order(&self) -> u32 {
        let each = self.included().map(|(_, date)| date.details.max_places_per_order);
        each.fold(limits::SEASON_TICKETS_PER_HOLD_MAX, u32::min)
    }
}
