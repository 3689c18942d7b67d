//! Allocates returned seats to the waitlist. The command that frees seats also allocates them, so they are never on
//! public sale in between. One command serves a bounded number of people; the waitlist holds the remaining seats until
//! later commands have served the rest.
//!
//! The first person in line whose preferences can be met gets an offer, for all their seats or none. For the first
//! party that cannot be served yet, suitable seats are set aside, up to the number it needs and for at most
//! [`limits::SET_ASIDE_MS`]. Other seats go to the people behind that party. If the party needs adjacent seats, only
//! adjacent ones are set aside, because a single seat may never get a free neighbour.
//!
//! When the set-aside time ends, the seats are offered to the others, and nothing is set aside for that party for
//! another `SET_ASIDE_MS`. Seats that nobody wants go on public sale.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::catalogue::prices::PriceTier;
use crate::catalogue::prices::places::PricedPlaces;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{AreaQuantity, AreaTickets, OfferSeats, PlaceHold};
use crate::ids::{EntryId, HoldId, ShowtimeId};
use crate::messages::{self, MessageKind};
use crate::selling::inventory::{Inventory, PlaceSet, PlaceState, Transition};
use crate::selling::orders::tickets::derive_id;
use crate::selling::waitlist::joining::change;
use crate::selling::waitlist::{Entry, EntryState, Party, Preferences, Waitlist, WaitlistMessageKind};
use crate::selling::{best_available, holds};
use crate::state::{Context, State};
use crate::store::table::Stored;
use crate::{Added, limits, rules_version};

/// For each price tier, whether it matches the preferences and its default ticket type is sold in the wanted quantity.
pub(crate) fn acceptable_tiers(
    state: &State,
    showtime: &Showtime,
    preferences: &Preferences,
    now_ms: u64,
) -> Vec<bool> {
    let prices = &showtime.details.prices;
    let acceptable = |(index, tier): (u16, &PriceTier)| {
        let Some((nth, default_type)) = tier.default_type() else { return false };
        let named = preferences.tiers.is_empty() || preferences.tiers.contains(&tier.id);
        let costs = || state.ticket_total(prices, index, nth, default_type.price_at(now_ms));
        named
            && (default_type.min_per_order..=default_type.max_per_order).contains(&preferences.quantity)
            && preferences.highest_price.is_none_or(|highest| costs() <= highest)
    };
    (0_u16..).zip(&prices.tiers).map(acceptable).collect()
}

/// Whether seats on public sale match the preferences, so that there is no need to wait.
pub(crate) fn has_seats_for(state: &State, showtime: &Showtime, preferences: &Preferences, now_ms: u64) -> bool {
    let inventory = state.inventory(showtime.id);
    inventory.is_some_and(|view| find_places(state, view, showtime, preferences, now_ms).is_some())
}

/// For the invariants: finds a waiting entry that free seats match. There should be none once allocation has finished.
/// Entries with a price limit are ignored, because prices can change with time alone.
pub(crate) fn find_overlooked(state: &State, list: &Waitlist) -> Option<EntryId> {
    let showtime = state.showtime(list.showtime)?;
    let now_ms = state.meta.now_ms;
    let on_sale = holds::check_on_sale(state, showtime, now_ms).is_ok();
    if list.resume_rank.is_some()
        || list.settings.paused
        || state.are_sales_closed()
        || !on_sale
        || list.due_ms().is_some_and(|due_ms| due_ms <= now_ms)
    {
        return None;
    }
    let is_overlooked = |id: &EntryId| {
        let preferences = state.waitlists.entry(*id).map(|entry| &entry.preferences);
        preferences.is_some_and(|preferences| {
            let lasts =
                preferences.highest_price.is_none() && preferences.until_ms.is_none_or(|until_ms| until_ms > now_ms);
            lasts && has_seats_for(state, showtime, preferences, now_ms)
        })
    };
    state.waitlists.in_line(list.showtime, 0).map(|(_, id)| id).find(is_overlooked)
}

/// Places that match an entry's preferences, with their prices.
pub(crate) struct MatchedPlaces {
    pub(crate) seats: Vec<u32>,
    pub(crate) area: Option<AreaQuantity>,
    pub(crate) places: PricedPlaces,
}

/// Finds the best places that match the preferences. Tiers without a minimum quantity can be mixed; the others are
/// searched one at a time.
pub(crate) fn find_places(
    state: &State,
    view: &Inventory,
    showtime: &Showtime,
    preferences: &Preferences,
    now_ms: u64,
) -> Option<MatchedPlaces> {
    let tiers = acceptable_tiers(state, showtime, preferences, now_ms);
    let has_no_minimum =
        |tier: &PriceTier| tier.default_type().is_some_and(|(_, default_type)| default_type.min_per_order <= 1);
    let showtime_tiers = &showtime.details.prices.tiers;
    let mixed =
        tiers.iter().zip(showtime_tiers).map(|(acceptable, tier)| *acceptable && has_no_minimum(tier)).collect();
    let alone = tiers
        .iter()
        .zip(showtime_tiers)
        .enumerate()
        .filter(|(_, (acceptable, tier))| **acceptable && !has_no_minimum(tier));
    let alone = alone.map(|(at, _)| (0..tiers.len()).map(|tier| tier == at).collect());
    std::iter::once(mixed)
        .chain(alone)
        .find_map(|tiers: Vec<bool>| find_in_tiers(view, showtime, preferences, &tiers, now_ms))
}

/// Finds matching places in the given tiers: seats if possible, otherwise places in an area.
fn find_in_tiers(
    view: &Inventory,
    showtime: &Showtime,
    preferences: &Preferences,
    tiers: &[bool],
    now_ms: u64,
) -> Option<MatchedPlaces> {
    let seats = best_available::best_for_preferences(view, showtime, preferences, tiers);
    let area = || {
        let areas =
            if preferences.accessible == 0 { acceptable_areas(view, showtime, preferences, tiers) } else { Vec::new() };
        let area = areas.into_iter().find(|area| area.quantity >= preferences.quantity)?.area;
        Some(AreaQuantity { area, quantity: preferences.quantity })
    };
    let area = if seats.is_none() { Some(area()?) } else { None };
    let seats = seats.unwrap_or_default();
    let areas = area.iter().map(|wanted_area| AreaTickets {
        area: wanted_area.area,
        quantity: wanted_area.quantity,
        ticket_type: None,
    });
    let wanted = PlaceHold {
        id: HoldId::default(),
        showtime: showtime.id,
        plan: showtime.details.plan,
        seats: seats.clone(),
        best: None,
        areas: areas.collect(),
        types: Vec::new(),
        voucher: None,
        access: Added(None),
        replaces: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    };
    let places = holds::price_offer(view, showtime, &wanted, now_ms).ok()?;
    Some(MatchedPlaces { seats, area, places })
}

/// The areas that match the preferences and have free places, each with the number of those places.
fn acceptable_areas(
    view: &Inventory,
    showtime: &Showtime,
    preferences: &Preferences,
    tiers: &[bool],
) -> Vec<AreaQuantity> {
    let plan = view.plan();
    let all = (0_u16..).zip(plan.areas.iter().zip(view.areas()));
    let acceptable = all.filter(|(_, (area, counts))| {
        let tier = area.category.and_then(|category| showtime.tier_of(category));
        let in_section =
            || plan.sections.get(usize::from(area.section)).is_some_and(|s| preferences.sections.contains(&s.name));
        counts.free > 0
            && tier.is_some_and(|(tier, _)| tiers.get(usize::from(tier)).copied().unwrap_or(false))
            && (preferences.sections.is_empty() || in_section())
    });
    acceptable.map(|(area, (_, counts))| AreaQuantity { area, quantity: counts.free }).collect()
}

#[derive(Debug, Clone, Default)]
pub(crate) struct FreedPlaces {
    seats: BTreeSet<u32>,
    areas: BTreeMap<u16, u32>,
}

/// Schedules an allocation for the end of this command, starting at rank `from`.
pub(crate) fn schedule(state: &mut State, cx: &mut Context, showtime: ShowtimeId, from: u64) {
    let keeps_opening = state.follows(rules_version::OPENING_ALLOCATION);
    let returns_set_aside = state.follows(rules_version::RETURNED_SET_ASIDE);
    state.waitlists.change_list(&mut cx.journal, showtime, |list| {
        // This pass takes the place of the one that is due when sales open, so it must cover the whole line too.
        let is_opening = keeps_opening && list.begins_at_ms.is_some();
        // A new pass may set fewer seats aside than the last, and those behind the party have not seen them yet.
        let may_free_seats = returns_set_aside && list.party.is_some() && list.resume_rank.is_none();
        let from = if is_opening || may_free_seats { 0 } else { from };
        list.resume_rank = Some(list.resume_rank.map_or(from, |next| next.min(from)));
    });
    cx.to_allocate.entry(showtime).or_default();
}

/// Makes an allocation due for every waitlist that people are waiting on. The next ticks run them, one at a time.
pub(crate) fn resume_all(state: &mut State, cx: &mut Context) {
    let showtimes: Vec<ShowtimeId> = Waitlist::scan(state).map(|(_, list)| list.showtime).collect();
    for showtime in showtimes {
        if state.waiting(showtime) > 0 {
            state.waitlists.change_list(&mut cx.journal, showtime, |list| list.resume_rank = Some(0));
        }
    }
}

/// Records freed places, and schedules their allocation.
pub(crate) fn places_freed(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    seats: impl Iterator<Item = u32>,
    areas: Vec<AreaQuantity>,
) {
    schedule(state, cx, showtime, 0);
    let freed = cx.to_allocate.entry(showtime).or_default();
    freed.seats.extend(seats);
    for returned in areas {
        *freed.areas.entry(returned.area).or_default() += returned.quantity;
    }
}

/// Offers all free places to the waitlist before the public sees them, after prices or the plan have changed. If very
/// many places are free, they are not withheld from public sale.
pub(crate) fn reallocate(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let Some(inventory) = state.inventory(showtime) else { return };
    let (mut seats, mut areas) = (Vec::new(), Vec::new());
    if inventory.total().get(PlaceState::Free) as usize <= limits::PLACES_PER_BLOCK_MAX {
        seats.extend(inventory.free_seats());
        let some = (0_u16..).zip(inventory.areas()).filter(|(_, counts)| counts.free > 0);
        areas.extend(some.map(|(area, counts)| AreaQuantity { area, quantity: counts.free }));
    }
    places_freed(state, cx, showtime, seats.into_iter(), areas);
}

fn area_map(areas: &[AreaQuantity]) -> BTreeMap<u16, u32> {
    areas.iter().map(|entry| (entry.area, entry.quantity)).collect()
}

fn area_list(areas: &BTreeMap<u16, u32>) -> Box<[AreaQuantity]> {
    let some = areas.iter().filter(|(_, quantity)| **quantity > 0);
    some.map(|(area, quantity)| AreaQuantity { area: *area, quantity: *quantity }).collect()
}

/// Runs the allocations that this command has scheduled.
pub(crate) fn run_scheduled(state: &mut State, cx: &mut Context) {
    // Allocation frees no places, so nothing is added to the map during the loop.
    for (showtime, freed) in std::mem::take(&mut cx.to_allocate) {
        if let Some(list) = state.waitlists.list(showtime).cloned()
            && let Some(from) = list.resume_rank
            && let Some(mut pass) = AllocationPass::new(state, cx, list, freed)
        {
            // If a party's set-aside time has ended, its seats are offered to the whole line again.
            let from = if pass.list.party.is_some_and(|party| party.until_ms <= cx.now_ms) { 0 } else { from };
            // Search the line only once per Raft log entry, because a log entry can batch many commands that free
            // seats.
            let next = match (pass.can_offer, pass.list.allocated_at_index == cx.at.index) {
                (false, _) => None,
                (true, true) => Some(from),
                (true, false) => pass.run(state, cx, from),
            };
            pass.finish(state, cx, next);
        }
    }
}

/// Offers seats to one entry out of turn, at the request of staff.
pub(crate) fn offer(state: &mut State, cx: &mut Context, c: &OfferSeats) -> Result<Arc<Entry>, Rejection> {
    let entry = state.waitlists.entry(c.entry).filter(|entry| entry.organization == c.organization);
    let entry = entry.cloned().ok_or(Rejection::NotFound(Resource::Entry))?;
    if entry.state != EntryState::Waiting {
        return Err(Conflict::OfferNeedsWaitingEntry.into());
    }
    let list = state.waitlists.list(entry.showtime).cloned().ok_or(Rejection::NotFound(Resource::Entry))?;
    let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    holds::check_on_sale(state, &showtime, cx.now_ms)?;
    let next = list.resume_rank;
    let mut pass =
        AllocationPass::new(state, cx, list, FreedPlaces::default()).ok_or(Rejection::NotFound(Resource::Showtime))?;
    if !pass.try_offer(state, cx, &entry) {
        return Err(Rejection::NotEnoughPlaces { wanted: entry.preferences.quantity, free: 0 });
    }
    pass.finish(state, cx, Some(next.unwrap_or(0)));
    schedule(state, cx, entry.showtime, 0);
    let entry = state.waitlists.entry(c.entry).cloned().ok_or(Rejection::NotFound(Resource::Entry))?;
    Ok(entry)
}

/// Places that are kept back for a party until enough of them have been returned.
struct SetAside {
    party: Party,
    seats: BTreeSet<u32>,
    areas: BTreeMap<u16, u32>,
}

/// The working state for one command's allocation.
struct AllocationPass {
    list: Arc<Waitlist>,
    showtime: Arc<Showtime>,
    /// Whether offers can be made: the showtime is on sale and the waitlist is not paused.
    can_offer: bool,
    /// A copy of the inventory in which the waitlist's own places are free.
    view: Inventory,
    /// The places that the waitlist holds and has not offered yet.
    held: FreedPlaces,
    /// The places that this command freed and that are still free.
    freed: FreedPlaces,
    set_aside: Option<SetAside>,
    offers: u32,
}

impl AllocationPass {
    fn new(state: &State, cx: &Context, list: Arc<Waitlist>, mut freed: FreedPlaces) -> Option<Self> {
        let showtime = state.showtime(list.showtime)?.clone();
        let inventory = state.inventory(list.showtime)?;
        // The command may already have given some of the freed places to somebody else.
        freed.seats.retain(|seat| inventory.is_free(*seat));
        for (area, quantity) in &mut freed.areas {
            *quantity = (*quantity).min(inventory.area(*area).map_or(0, |counts| counts.free));
        }
        let view = inventory.with_free(&list.seats, &list.areas);
        let can_offer = !list.settings.paused
            && !state.are_sales_closed()
            && holds::check_on_sale(state, &showtime, cx.now_ms).is_ok();
        let held = FreedPlaces { seats: list.seats.iter().copied().collect(), areas: area_map(&list.areas) };
        Some(Self { list, showtime, can_offer, view, held, freed, set_aside: None, offers: 0 })
    }

    /// Makes offers along the line, starting at rank `from`. Returns the rank at which to continue if a per-command
    /// limit was reached.
    fn run(&mut self, state: &mut State, cx: &mut Context, from: u64) -> Option<u64> {
        self.renew_set_aside(state, cx, from);
        let mut failed: BTreeSet<Preferences> = BTreeSet::new();
        let line = state.waitlists.in_line(self.showtime.id, from).take(limits::ENTRIES_SCANNED_MAX + 1);
        let line: Vec<(u64, EntryId)> = line.collect();
        for (nth, (rank, id)) in line.into_iter().enumerate() {
            if !self.view.has_free() {
                return None;
            }
            let is_at_limit =
                self.offers >= limits::OFFERS_PER_COMMAND_MAX || failed.len() >= limits::SEARCHES_PER_COMMAND_MAX;
            if is_at_limit || nth == limits::ENTRIES_SCANNED_MAX {
                return Some(rank);
            }
            let Some(entry) = state.waitlists.entry(id).cloned() else { continue };
            if entry.preferences.until_ms.is_some_and(|until_ms| until_ms <= cx.now_ms) {
                super::joining::set_state(state, cx, id, EntryState::Expired);
                continue;
            }
            if !failed.contains(&entry.preferences) && !self.try_offer(state, cx, &entry) {
                self.set_aside_for(state, cx, &entry);
                failed.insert(entry.preferences.clone());
            }
        }
        None
    }

    /// Offers seats to one entry. Returns false if none match.
    fn try_offer(&mut self, state: &mut State, cx: &mut Context, entry: &Entry) -> bool {
        let found = find_places(state, &self.view, &self.showtime, &entry.preferences, cx.now_ms);
        let Some(MatchedPlaces { seats, area, places }) = found else { return false };
        let ends_at_ms = self.offer_ends_ms(cx.now_ms);
        let id = HoldId(derive_id(cx.now_ms, cx.at, cx.offers_created));
        cx.offers_created += 1;
        let hold = holds::offer(state, cx, (id, &entry.buyer.email), &self.showtime, &places, ends_at_ms);
        // Area places that the waitlist owns are already held, so only the rest have to be taken.
        let free = area.map(|wanted| AreaQuantity {
            quantity: wanted.quantity - take_area_places(&mut self.held.areas, wanted),
            ..wanted
        });
        let free = free.filter(|wanted| wanted.quantity > 0);
        free.map(|wanted| take_area_places(&mut self.freed.areas, wanted));
        let places = PlaceSet { seats: seats.iter().copied(), areas: free.into_iter() };
        state.move_places(
            cx,
            self.showtime.id,
            hold.serial,
            places,
            Transition { from: PlaceState::Free, to: PlaceState::Held },
        );
        self.view.mark_taken(&seats, area.as_slice());
        for seat in seats {
            self.held.seats.remove(&seat);
            self.freed.seats.remove(&seat);
        }
        self.offers += 1;
        let remind_at_ms = ends_at_ms - (ends_at_ms - cx.now_ms) / 4;
        let now_ms = cx.now_ms;
        change(state, cx, entry.id, |entry| {
            entry.state = EntryState::Offered(hold.id);
            entry.since_ms = now_ms;
            entry.remind_at_ms = Some(remind_at_ms);
        });
        messages::enqueue(state, cx, &entry.buyer.email, MessageKind::Waitlist(entry.id, WaitlistMessageKind::Offered));
        true
    }

    /// The deadline of a new offer: the configured duration, but at most half of the time left for sales, unless that
    /// is below the minimum.
    fn offer_ends_ms(&self, now_ms: u64) -> u64 {
        let left_ms = self.showtime.sales_end_ms().saturating_sub(now_ms);
        let duration_ms = self.list.settings.offer_ms.min((left_ms / 2).max(limits::OFFER_MIN_MS));
        now_ms + duration_ms.min(left_ms)
    }

    /// Sets seats aside again for the current party if its rank is before `from`, because this pass will not reach it.
    fn renew_set_aside(&mut self, state: &mut State, cx: &mut Context, from: u64) {
        let party = self.list.party.and_then(|party| state.waitlists.entry(party.entry)).cloned();
        if let Some(party) = party.filter(|entry| entry.state == EntryState::Waiting && entry.rank < from) {
            self.set_aside_for(state, cx, &party);
        }
    }

    /// Until when seats may be set aside for an entry; `None` if that is not allowed now.
    fn set_aside_deadline_ms(&self, entry: &Entry, now_ms: u64) -> Option<u64> {
        if let Some(party) = self.list.party.filter(|party| party.entry == entry.id && party.until_ms > now_ms) {
            return Some(party.until_ms);
        }
        let has_cooled_down =
            entry.set_aside_until_ms == 0 || now_ms >= entry.set_aside_until_ms + limits::SET_ASIDE_MS;
        let is_early = self.showtime.sales_end_ms() > now_ms + 2 * limits::SET_ASIDE_MS;
        (has_cooled_down && is_early).then_some(now_ms + limits::SET_ASIDE_MS)
    }

    /// Sets aside the returned places that a party could use, unless places are already set aside for another party.
    fn set_aside_for(&mut self, state: &mut State, cx: &mut Context, entry: &Entry) {
        let preferences = &entry.preferences;
        if self.set_aside.is_some() || preferences.quantity < 2 || preferences.accessible > 0 {
            return;
        }
        let Some(until_ms) = self.set_aside_deadline_ms(entry, cx.now_ms) else { return };
        let tiers = acceptable_tiers(state, &self.showtime, preferences, cx.now_ms);
        let returned: BTreeSet<u32> = self.held.seats.union(&self.freed.seats).copied().collect();
        let seats: BTreeSet<u32> = if preferences.together {
            let side_by_side = |quantity| {
                let fewer = Preferences { quantity, ..preferences.clone() };
                best_available::best_for_preferences(&self.view, &self.showtime, &fewer, &tiers)
            };
            let longest_run = (2..preferences.quantity.min(returned.len() as u32 + 1))
                .rev()
                .find_map(side_by_side)
                .unwrap_or_default();
            longest_run.into_iter().filter(|seat| returned.contains(seat)).collect()
        } else {
            best_available::suitable(&self.view, &self.showtime, preferences, &tiers, returned.into_iter())
                .into_iter()
                .collect()
        };
        let mut missing = preferences.quantity - (seats.len() as u32).min(preferences.quantity);
        let mut areas = BTreeMap::new();
        for candidate in acceptable_areas(&self.view, &self.showtime, preferences, &tiers) {
            let in_area = |places: &FreedPlaces| places.areas.get(&candidate.area).copied().unwrap_or(0);
            let quantity = (in_area(&self.held) + in_area(&self.freed)).min(missing);
            if quantity > 0 {
                areas.insert(candidate.area, quantity);
                missing -= quantity;
            }
        }
        if seats.is_empty() && areas.is_empty() {
            return;
        }
        let all: Vec<u32> = seats.iter().copied().collect();
        self.view.mark_taken(&all, &area_list(&areas));
        if entry.set_aside_until_ms != until_ms {
            change(state, cx, entry.id, |entry| entry.set_aside_until_ms = until_ms);
        }
        self.set_aside = Some(SetAside { party: Party { entry: entry.id, until_ms }, seats, areas });
    }

    /// When sales open, if that is in the future. The allocation is repeated then.
    fn begins_at_ms(&self, now_ms: u64) -> Option<u64> {
        self.showtime.details.on_sale_from_ms.filter(|from_ms| !self.can_offer && *from_ms > now_ms)
    }

    /// Stores the result. If the allocation is unfinished, the waitlist holds all remaining places. Otherwise it holds
    /// only those that are set aside, and the rest go on public sale.
    fn finish(mut self, state: &mut State, cx: &mut Context, next: Option<u64>) {
        let set_aside = self.set_aside.take();
        // An unfinished pass may not have reached the party. Once its time is up it is dropped, or the allocation would
        // start from the front again and again.
        let is_postponed = next.is_some() && state.follows(rules_version::KEPT_SET_ASIDE);
        let unreached = self.list.party.filter(|party| is_postponed && party.until_ms > cx.now_ms);
        let party = set_aside.as_ref().map(|set_aside| set_aside.party).or(unreached);
        let begins_at_ms = self.begins_at_ms(cx.now_ms);
        let stays =
            |seat: &u32| next.is_some() || set_aside.as_ref().is_some_and(|set_aside| set_aside.seats.contains(seat));
        let (mut seats, freed): (BTreeSet<u32>, BTreeSet<u32>) = self.held.seats.iter().copied().partition(stays);
        let taken: Vec<u32> = self.freed.seats.iter().copied().filter(stays).collect();
        seats.extend(&taken);
        let (mut areas, mut freed_areas, mut taken_areas) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let all: BTreeSet<u16> = self.held.areas.keys().chain(self.freed.areas.keys()).copied().collect();
        for area in all {
            let count_in = |places: &FreedPlaces| places.areas.get(&area).copied().unwrap_or(0);
            let (held_count, freed_count) = (count_in(&self.held), count_in(&self.freed));
            let set_aside = set_aside.as_ref().and_then(|set_aside| set_aside.areas.get(&area)).copied().unwrap_or(0);
            let stay = if next.is_some() { held_count + freed_count } else { set_aside.min(held_count + freed_count) };
            areas.insert(area, stay);
            freed_areas.insert(area, held_count.saturating_sub(stay));
            taken_areas.insert(area, stay.saturating_sub(held_count));
        }
        let (id, serial, at) = (self.showtime.id, self.list.serial, cx.at.index);
        let (freed_areas, taken_areas) = (area_list(&freed_areas), area_list(&taken_areas));
        if !taken.is_empty() || !taken_areas.is_empty() {
            let places = PlaceSet { seats: taken.into_iter(), areas: taken_areas.into_iter() };
            state.move_places(cx, id, serial, places, Transition { from: PlaceState::Free, to: PlaceState::Held });
        }
        if !freed.is_empty() || !freed_areas.is_empty() {
            let places = PlaceSet { seats: freed.iter().copied(), areas: freed_areas.into_iter() };
            state.move_places(cx, id, 0, places, Transition { from: PlaceState::Held, to: PlaceState::Free });
        }
        state.waitlists.change_list(&mut cx.journal, id, |list| {
            (list.seats, list.areas) = (seats.into_iter().collect(), area_list(&areas));
            (list.resume_rank, list.party) = (next, party);
            list.allocated_at_index = at;
            list.offers += self.offers;
            list.begins_at_ms = begins_at_ms;
        });
    }
}

/// Subtracts up to the wanted number of places from an area's count, and returns how many were subtracted.
fn take_area_places(areas: &mut BTreeMap<u16, u32>, wanted: AreaQuantity) -> u32 {
    let left = areas.entry(wanted.area).or_default();
    let taken = wanted.quantity.min(*left);
    *left -= taken;
    taken
}
