//! Best available: finds adjacent seats as near the focal point as possible. The search is pure. A node runs it before
//! proposing a hold, and the state machine runs it again if a picked seat has been taken in the meantime.
//!
//! The strategies, in order of preference: side by side without leaving an orphan seat (if the showtime has an orphan
//! rule), side by side regardless (`together`), split over consecutive rows (`rows`), and the nearest free seats
//! (`scattered`). A restricted view is better than sitting apart, and worse than anything else. The orphan rule for
//! seats that a buyer chooses is in `orphans`.

mod rows;
mod scattered;
mod together;

use std::ops::Range;

use itertools::Itertools as _;
use smallvec::SmallVec;

use crate::catalogue::plans::{Plan, Point, Run, Seat, attribute};
use crate::catalogue::{OrphanRule, Showtime};
use crate::command::BestAvailable;
use crate::command::rejection::{Rejection, Resource};
use crate::selling::inventory::Inventory;
use crate::selling::waitlist::Preferences;
use crate::{limits, rules_version};

/// The seats for a hold: the node's pick if all of it is still free and suitable, otherwise the best seats that are
/// free now. `excluded` are the seats that the same hold requests explicitly.
pub(crate) fn choose(
    inventory: &Inventory,
    showtime: &Showtime,
    criteria: &BestAvailable,
    excluded: &[u32],
    rules: u32,
) -> Result<Vec<u32>, Rejection> {
    let mut search = Search::new(inventory, showtime, criteria, excluded)?;
    if search.is_valid_pick(&criteria.pick) {
        return Ok(criteria.pick.clone());
    }
    search
        .with_rules(rules)
        .best()
        .ok_or_else(|| Rejection::NotEnoughPlaces { wanted: criteria.quantity, free: search.free_count() })
}

/// Whether [`choose`] would take the node's pick, and so look at no other seat.
pub(crate) fn is_pick_valid(
    inventory: &Inventory,
    showtime: &Showtime,
    criteria: &BestAvailable,
    excluded: &[u32],
) -> bool {
    Search::new(inventory, showtime, criteria, excluded).is_ok_and(|search| search.is_valid_pick(&criteria.pick))
}

/// The best seats in this node's copy of the state, for `BestAvailable::pick`. Empty if there are none.
pub fn pick(
    inventory: &Inventory,
    showtime: &Showtime,
    criteria: &BestAvailable,
    excluded: &[u32],
    rules: u32,
) -> Vec<u32> {
    Search::new(inventory, showtime, criteria, excluded)
        .ok()
        .and_then(|mut s| s.with_rules(rules).best())
        .unwrap_or_default()
}

/// Finds `quantity` adjacent seats of a tier that satisfy the orphan rule. Empty if there are none.
pub(crate) fn side_by_side(
    inventory: &Inventory,
    showtime: &Showtime,
    quantity: u32,
    tier: &str,
    rules: u32,
) -> Vec<u32> {
    let criteria = BestAvailable {
        quantity,
        tier: Some(tier.into()),
        section: None,
        accessible: 0,
        spread: 0,
        pick: Vec::new(),
        types: Vec::new(),
    };
    let search = Search::new(inventory, showtime, &criteria, &[]);
    let together = |search: &Search<'_>| search.together(showtime.details.orphan_rule);
    search.ok().and_then(|mut search| search.with_rules(rules).clear_view_first(together)).unwrap_or_default()
}

/// The best seats for a waitlist entry. `tiers` says for each price tier whether it is acceptable.
pub(crate) fn best_for_preferences(
    inventory: &Inventory,
    showtime: &Showtime,
    preferences: &Preferences,
    tiers: &[bool],
) -> Option<Vec<u32>> {
    let criteria = criteria_from_preferences(preferences);
    let mut search =
        Search::new(inventory, showtime, &criteria, &[]).ok()?.with_preferences(showtime, preferences, tiers);
    if search.count_up_to(preferences.quantity) < preferences.quantity {
        return None;
    }
    if preferences.together {
        search.together(search.rule).or_else(|| search.together(OrphanRule::Off))
    } else {
        search.best()
    }
}

/// Those of `seats` that individually match the preferences, up to the quantity wanted.
pub(crate) fn suitable(
    inventory: &Inventory,
    showtime: &Showtime,
    preferences: &Preferences,
    tiers: &[bool],
    seats: impl Iterator<Item = u32>,
) -> Vec<u32> {
    let criteria = criteria_from_preferences(preferences);
    let Ok(search) = Search::new(inventory, showtime, &criteria, &[]) else { return Vec::new() };
    let search = search.with_preferences(showtime, preferences, tiers);
    let is_acceptable = |number: &u32| search.seat(*number).is_some_and(|s| search.fits(*number, s));
    seats.filter(is_acceptable).take(preferences.quantity as usize).collect()
}

fn criteria_from_preferences(preferences: &Preferences) -> BestAvailable {
    BestAvailable {
        quantity: preferences.quantity,
        tier: None,
        section: None,
        accessible: preferences.accessible,
        spread: 0,
        pick: Vec::new(),
        types: Vec::new(),
    }
}

/// Whether the seats are all adjacent, and how many rows they span.
pub fn quality(plan: &Plan, seats: &[u32]) -> (bool, usize) {
    let mut sorted = SmallVec::<u32, 8>::from(seats);
    sorted.sort_unstable();
    let in_line = sorted.windows(2).all(|pair| matches!(pair, [a, b] if a + 1 == *b));
    let one_run = sorted
        .first()
        .zip(sorted.last())
        .is_some_and(|(a, b)| plan.run_of(*a).is_some_and(|run| run.seats().contains(b)));
    let rows = sorted.iter().filter_map(|n| plan.seats.get(*n as usize)).map(|seat| seat.row).dedup();
    (in_line && one_run, rows.count())
}

/// A range of adjacent seats, with their mean squared distance from the target point.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Window {
    mean_distance: u64,
    first: u32,
}

impl Window {
    const fn seats(self, quantity: u32) -> Range<u32> {
        self.first..self.first + quantity
    }
}

/// How a search treats seats with a restricted view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RestrictedView {
    Equal,
    Last,
    Never,
}

struct Search<'a> {
    inventory: &'a Inventory,
    criteria: &'a BestAvailable,
    excluded: &'a [u32],
    rule: OrphanRule,
    /// For each category of the plan, whether its seats are eligible.
    categories: Vec<bool>,
    /// For each section of the plan, whether its seats are eligible. Empty means all.
    sections: Vec<bool>,
    /// Whether wheelchair and companion seats are reserved for buyers who ask for them, even if nothing else is left.
    strict: bool,
    restricted_view: RestrictedView,
}

impl<'a> Search<'a> {
    fn new(
        inventory: &'a Inventory,
        showtime: &'a Showtime,
        criteria: &'a BestAvailable,
        excluded: &'a [u32],
    ) -> Result<Self, Rejection> {
        let tier = match &criteria.tier {
            None => None,
            Some(id) => {
                let at = showtime.details.prices.tiers.iter().position(|t| t.id == *id);
                Some(at.ok_or(Rejection::NotFound(Resource::Tier))? as u16)
            }
        };
        let plan = inventory.plan();
        if criteria.section.is_some_and(|s| usize::from(s) >= plan.sections.len()) {
            return Err(Rejection::NotFound(Resource::Section));
        }
        let is_eligible = |category| {
            showtime.tier_of(category).is_some_and(|(t, price_tier)| {
                let has_types =
                    criteria.types.iter().all(|wanted| price_tier.type_by_id(&wanted.ticket_type).is_some());
                has_types && tier.is_none_or(|wanted| wanted == t)
            })
        };
        let categories = (0..plan.categories.len() as u16).map(is_eligible).collect();
        let rule = if inventory.orphan_rule_applies(showtime) { showtime.details.orphan_rule } else { OrphanRule::Off };
        Ok(Self {
            inventory,
            criteria,
            excluded,
            rule,
            categories,
            sections: Vec::new(),
            strict: false,
            restricted_view: RestrictedView::Equal,
        })
    }

    fn with_rules(&mut self, rules: u32) -> &mut Self {
        if rules >= rules_version::CLEAR_VIEW && self.inventory.has_restricted_view() {
            self.restricted_view = RestrictedView::Last;
        }
        self
    }

    fn clear_view_first(&mut self, find: impl Fn(&Self) -> Option<Vec<u32>>) -> Option<Vec<u32>> {
        if self.restricted_view != RestrictedView::Last {
            return find(self);
        }
        self.restricted_view = RestrictedView::Never;
        let found = find(self);
        self.restricted_view = RestrictedView::Last;
        found.or_else(|| find(self))
    }

    /// Restricts the search to the tiers and sections that match the preferences.
    fn with_preferences(mut self, showtime: &Showtime, preferences: &Preferences, tiers: &[bool]) -> Self {
        let is_acceptable = |category| {
            showtime.tier_of(category).is_some_and(|(tier, _)| tiers.get(usize::from(tier)).copied().unwrap_or(false))
        };
        self.strict = true;
        for (category, is_eligible) in (0_u16..).zip(&mut self.categories) {
            *is_eligible &= is_acceptable(category);
        }
        if !preferences.sections.is_empty() {
            self.sections = self.plan().sections.iter().map(|s| preferences.sections.contains(&s.name)).collect();
        }
        self
    }

    fn plan(&self) -> &'a Plan {
        self.inventory.plan()
    }

    fn seat(&self, number: u32) -> Option<&'a Seat> {
        self.plan().seats.get(number as usize)
    }

    /// Whether a free seat matches the criteria. Wheelchair and companion seats are only ruled out here in a strict
    /// search.
    fn fits(&self, number: u32, seat: &Seat) -> bool {
        self.categories.get(usize::from(seat.category)).copied().unwrap_or(false)
            && !self.excluded.contains(&number)
            && self.criteria.section.is_none_or(|s| s == self.plan().section_of(seat))
            && !(self.restricted_view == RestrictedView::Never && seat.has_restricted_view())
            && !(self.strict && self.is_reserved_for_access(seat))
            && (self.sections.is_empty() || self.sections.get(usize::from(self.plan().section_of(seat))) == Some(&true))
    }

    /// Whether this is a wheelchair or companion seat and the request asks for none.
    fn is_reserved_for_access(&self, seat: &Seat) -> bool {
        self.criteria.accessible == 0 && seat.attributes & (attribute::WHEELCHAIR | attribute::COMPANION) != 0
    }

    /// Whether the picked seats are the right number, all free and all suitable. The orphan rule is not checked again,
    /// because the proposing node applied it when picking.
    fn is_valid_pick(&self, picked: &[u32]) -> bool {
        if picked.len() != self.criteria.quantity as usize {
            return false;
        }
        let wheelchairs = picked.iter().filter_map(|n| self.seat(*n)).filter(|s| s.is_wheelchair_space()).count();
        let has_duplicates = picked.iter().enumerate().any(|(i, n)| picked.iter().skip(i + 1).any(|m| m == n));
        let fits = |n: &u32| self.inventory.is_free(*n) && self.seat(*n).is_some_and(|s| self.fits(*n, s));
        wheelchairs == self.criteria.accessible as usize && !has_duplicates && picked.iter().all(fits)
    }

    /// The number of free seats that match the criteria, adjacent or not.
    fn free_count(&self) -> u32 {
        self.count_up_to(u32::MAX)
    }

    /// Counts the free seats that match the criteria, stopping at `limit`.
    fn count_up_to(&self, limit: u32) -> u32 {
        let free = self.inventory.free_seats();
        let fitting = free.filter(|n| self.seat(*n).is_some_and(|s| self.fits(*n, s)));
        fitting.take(limit as usize).count() as u32
    }

    fn distance(&self, seat: &Seat) -> u64 {
        seat.at.distance_squared(self.focal_point())
    }

    fn focal_point(&self) -> Point {
        self.plan().focal_point
    }

    /// Tries the strategies in the order that the module describes. Ties go to the lower seat number.
    fn best(&mut self) -> Option<Vec<u32>> {
        let bounds = 1..=limits::GROUP_PLACES_MAX;
        // A node calls this before proposing the hold, so the quantities have not been validated yet.
        if !bounds.contains(&self.criteria.quantity) || self.criteria.accessible > self.criteria.quantity {
            return None;
        }
        let together = |search: &Self| {
            let without_orphans = if search.rule == OrphanRule::Off { None } else { search.together(search.rule) };
            without_orphans.or_else(|| search.together(OrphanRule::Off))
        };
        self.clear_view_first(together).or_else(|| self.clear_view_first(Self::over_rows)).or_else(|| self.scattered())
    }

    /// Calls `found` with each stretch of adjacent seats in a run that are free and eligible.
    fn stretches(&self, run: Run, mut found: impl FnMut(Range<u32>)) {
        for free in self.inventory.free_stretches(run) {
            let mut first = free.start;
            for number in free.clone() {
                if !self.seat(number).is_some_and(|seat| self.fits(number, seat) && !self.is_reserved_for_access(seat))
                {
                    if first < number {
                        found(first..number);
                    }
                    first = number + 1;
                }
            }
            if first < free.end {
                found(first..free.end);
            }
        }
    }

    /// Slides a window of `quantity` seats over a stretch, and calls `found` for each window that has the requested
    /// number of wheelchair seats.
    fn windows(&self, stretch: Range<u32>, quantity: u32, mut found: impl FnMut(Window)) {
        if stretch.len() < quantity as usize {
            return;
        }
        let measure = |number: u32| {
            let seat = self.seat(number);
            let mean_distance = seat.map_or(0, |seat| self.distance(seat) / u64::from(quantity));
            (mean_distance, u32::from(seat.is_some_and(Seat::is_wheelchair_space)))
        };
        let (mut mean_distance, mut wheelchairs) = (0, 0);
        for number in stretch.clone() {
            let (added, wheelchair) = measure(number);
            (mean_distance, wheelchairs) = (mean_distance + added, wheelchairs + wheelchair);
            let Some(first) = (number + 1).checked_sub(quantity).filter(|first| *first >= stretch.start) else {
                continue;
            };
            if wheelchairs == self.criteria.accessible {
                found(Window { mean_distance, first });
            }
            let (removed, wheelchair) = measure(first);
            (mean_distance, wheelchairs) = (mean_distance - removed, wheelchairs - wheelchair);
        }
    }
}
