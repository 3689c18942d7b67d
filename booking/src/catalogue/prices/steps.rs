//! Steps: early prices with a limited number of tickets. Each ticket gets the cheapest price that is open, so one hold
//! can span two steps. The tickets are counted like those of a quota, so one that expires or is refunded returns to its
//! step.

use itertools::Itertools as _;

use super::places::{PricedPlaces, Unit};
use super::quotas::{self, TypeKey};
use super::{EarlyPrice, Prices, TicketType};
use crate::catalogue::Showtime;
use crate::ids::ShowtimeId;
use crate::state::State;

impl TicketType {
    /// The early prices that have a number of tickets, each with that number.
    pub fn steps(&self) -> impl Iterator<Item = (&EarlyPrice, u32)> {
        self.early.iter().filter_map(|early| Some((early, (*early.tickets)?)))
    }

    /// Whether a ticket that was sold as `old` for `price` counts for one of this type's steps. It also does if staff
    /// have corrected that step's price since.
    fn counts_for(&self, step: &EarlyPrice, old: &Self, price: i64) -> bool {
        let is_corrected = self.early.iter().all(|one| one.price != price)
            && self.early.len() == old.early.len()
            && self.early.iter().zip(&old.early).any(|(new, old)| new == step && old.price == price);
        (old.id == self.id || old.id.is_empty()) && (price == step.price || is_corrected)
    }
}

impl Prices {
    pub fn has_steps(&self) -> bool {
        self.tiers.iter().flat_map(|tier| &tier.types).any(|ticket_type| ticket_type.steps().next().is_some())
    }
}

/// A list price of a ticket type, and what ends it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OpenPrice {
    /// In minor units.
    pub price: i64,
    pub until_ms: Option<u64>,
    pub tickets_left: Option<u32>,
}

impl OpenPrice {
    fn new(early: &EarlyPrice, tickets_left: Option<u32>) -> Self {
        Self { price: early.price, until_ms: Some(early.until_ms).filter(|ms| *ms < u64::MAX), tickets_left }
    }
}

impl State {
    fn step_count(&self, (tier, of): (u16, &TicketType), step: &EarlyPrice, counts: &[(TypeKey, u32)]) -> u32 {
        let counts_here = |&&((showtime, version, own_tier, index, price), _): &&(TypeKey, u32)| {
            let prices = self.prices_of(showtime, version).filter(|_| own_tier == tier);
            prices.is_some_and(|all| all.ticket_type(tier, index).is_some_and(|old| of.counts_for(step, old, price)))
        };
        counts.iter().filter(counts_here).map(|(_, count)| count).sum()
    }

    /// What is left of a step once the places that are `returned` no longer count.
    fn step_left(
        &self,
        showtime: ShowtimeId,
        kind: (u16, &TicketType),
        step: &EarlyPrice,
        returned: Option<&PricedPlaces>,
    ) -> u32 {
        let taken: Vec<_> = self.held_by_type().at(showtime).chain(self.ordered_by_type().at(showtime)).collect();
        let returned: Vec<_> = returned.into_iter().flat_map(|places| quotas::of_places(showtime, places)).collect();
        let used = self.step_count(kind, step, &taken).saturating_sub(self.step_count(kind, step, &returned));
        // The archive does not count by price, and has only showtimes that were over long ago.
        let tickets = step.tickets.filter(|_| self.archived_showtime(showtime).is_none());
        tickets.unwrap_or(0).saturating_sub(used)
    }

    /// The prices that the next tickets of a type get, in their order. The last has no limit on its tickets.
    pub fn open_prices(&self, showtime: &Showtime, tier: u16, of: &TicketType, now_ms: u64) -> Vec<OpenPrice> {
        let regular = OpenPrice { price: of.price, until_ms: None, tickets_left: None };
        let last = of.dated_price_at(now_ms).map_or(regular, |early| OpenPrice::new(early, None));
        let steps = of.steps().filter(|(step, _)| now_ms < step.until_ms && step.price < last.price);
        let steps =
            steps.map(|(step, _)| OpenPrice::new(step, Some(self.step_left(showtime.id, (tier, of), step, None))));
        let mut all: Vec<_> = steps.filter(|step| step.tickets_left != Some(0)).chain([last]).collect();
        all.sort_by_key(|one| one.price);
        all
    }

    /// The list price of the next ticket of a type, in minor units.
    pub fn price_now(&self, showtime: &Showtime, tier: u16, of: &TicketType, now_ms: u64) -> i64 {
        if of.steps().next().is_none() {
            return of.price_at(now_ms);
        }
        self.open_prices(showtime, tier, of, now_ms).first().map_or(of.price, |open| open.price)
    }

    /// What an order for only the next ticket of each of a tier's types costs, with all fees and taxes, in minor units.
    pub fn costs_now<'a>(
        &self,
        showtime: &'a Showtime,
        tier: u16,
        now_ms: u64,
    ) -> impl Iterator<Item = (&'a TicketType, i64)> {
        let prices = &showtime.details.prices;
        let types = (0_u16..).zip(prices.tier(tier).into_iter().flat_map(|tier| &tier.types));
        types.map(move |(nth, of)| {
            (of, prices.ticket_cost(tier, nth, self.price_now(showtime, tier, of, now_ms), false))
        })
    }

    /// The lowest and highest cost among a tier's types for everybody, if it has any.
    pub fn cost_range(&self, showtime: &Showtime, tier: u16, now_ms: u64) -> Option<(i64, i64)> {
        let for_everybody = self.costs_now(showtime, tier, now_ms).filter(|(of, _)| of.is_for_everybody());
        for_everybody.map(|(_, cost)| cost).minmax().into_option()
    }

    /// The lowest cost among a showtime's types for everybody, if everybody can book it.
    pub fn lowest_cost(&self, showtime: &Showtime, now_ms: u64) -> Option<i64> {
        let ranges = showtime.public_tiers().filter_map(|tier| self.cost_range(showtime, tier, now_ms));
        ranges.map(|(lowest, _)| lowest).min()
    }
}

#[derive(Debug, Clone)]
struct Step {
    tier: u16,
    ticket_type: u16,
    price: i64,
    is_open: bool,
    left: u32,
}

/// What is left of a showtime's steps for one hold, cheapest first.
#[derive(Debug, Clone, Default)]
pub(crate) struct Steps(Vec<Step>);

impl Steps {
    /// The hold replaces the places that are `returned`.
    pub(crate) fn new(
        state: &State,
        showtime: ShowtimeId,
        prices: &Prices,
        returned: Option<&PricedPlaces>,
        now_ms: u64,
    ) -> Self {
        let mut all = Vec::new();
        for (tier, price_tier) in (0..).zip(&prices.tiers) {
            for (ticket_type, of) in (0..).zip(&price_tier.types) {
                all.extend(of.steps().map(|(step, _)| Step {
                    tier,
                    ticket_type,
                    price: step.price,
                    is_open: now_ms < step.until_ms,
                    left: state.step_left(showtime, (tier, of), step, returned),
                }));
            }
        }
        all.sort_by_key(|step| step.price);
        Self(all)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Lowers the prices of tickets that have no terms yet. One that has kept a step's price has the first claim to it.
    pub(crate) fn apply(mut self, units: &mut [Unit], prices: &Prices, rules: u32) {
        for unit in units.iter_mut().sorted_by_key(|unit| unit.price) {
            let fits = |step: &&mut Step| {
                let is_better = step.is_open && step.left > 0 && step.price < unit.price;
                (step.tier, step.ticket_type) == (unit.tier, unit.ticket_type)
                    && (is_better || step.price == unit.price)
            };
            if let Some(step) = self.0.iter_mut().find(fits) {
                step.left = step.left.saturating_sub(1);
                *unit = Unit { price: step.price, ..*unit }.with_own_terms(prices, rules);
            }
        }
    }
}

/// Whether the steps have room for places that keep their prices, instead of those that are `returned`.
pub(crate) fn have_room(
    state: &State,
    showtime: &Showtime,
    wanted: &[&PricedPlaces],
    returned: Option<&PricedPlaces>,
) -> bool {
    let wanted: Vec<_> = wanted.iter().flat_map(|places| quotas::of_places(showtime.id, places)).collect();
    let mut kinds =
        (0..).zip(&showtime.details.prices.tiers).flat_map(|(n, tier)| tier.types.iter().map(move |of| (n, of)));
    kinds.all(|kind| {
        let mut steps = kind.1.steps();
        steps.all(|(step, _)| {
            state.step_count(kind, step, &wanted) <= state.step_left(showtime.id, kind, step, returned)
        })
    })
}
