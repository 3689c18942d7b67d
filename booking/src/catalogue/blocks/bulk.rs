//! Blocks or releases the same places at several showtimes, such as the house seats of a run. Places are named by their
//! ids, because the showtimes may use different versions of a plan. A place that is taken at one showtime is skipped
//! there, and repeating a change has no effect.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::release::{self, Release};
use super::{Block, remove_places};
use crate::Added;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{AreaQuantity, ChangeBlocks, text};
use crate::ids::{BlockId, ShowtimeId};
use crate::limits;
use crate::selling::holds::{FromBlock, expire_due};
use crate::selling::inventory::{PlaceSet, PlaceState, Transition};
use crate::selling::orders::tickets::derive_id;
use crate::state::{Context, State};

/// Places by their ids, and why they are blocked.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockTemplate {
    pub reason: Box<str>,
    pub seats: BTreeSet<Box<str>>,
    /// How many places of each area are to be blocked for this reason, or to be released.
    pub areas: BTreeMap<Box<str>, u32>,
    /// For all places that are blocked for this reason; `Some(None)` keeps them blocked. By default it stays as it is.
    pub release_minutes_before: Added<Option<u32>, 11>,
}

/// What a change does at one showtime.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct BlockEffect {
    /// The places that are blocked or released.
    pub seats: Vec<u32>,
    pub areas: Vec<AreaQuantity>,
    /// The places that cannot be blocked, because they are held or sold.
    pub taken_seats: Vec<u32>,
    pub taken_areas: Vec<AreaQuantity>,
    /// How many of the seats and areas the showtime's plan does not have.
    pub missing: u32,
    /// Whether places that were blocked before get another time of release.
    pub is_retimed: bool,
    /// Whether nothing changes, because the time of release has passed.
    pub is_too_late: bool,
}

impl BlockEffect {
    pub fn changed(&self) -> u32 {
        self.seats.len() as u32 + self.areas.iter().map(|area| area.quantity).sum::<u32>()
    }
}

impl ChangeBlocks {
    pub fn check(&self, state: &State) -> Result<(), Rejection> {
        text::count("showtimes", self.showtimes.len(), 1, limits::CHANGED_SHOWTIMES_MAX)?;
        text::count("reasons", self.templates.len(), 0, limits::BULK_BLOCK_REASONS_MAX)?;
        let mut places = 0;
        for BlockTemplate { reason, seats, areas, release_minutes_before } in &self.templates {
            release::check(release_minutes_before.flatten())?;
            text::at_most("reason", reason, limits::NAME_CHARS_MAX)?;
            text::count("places", seats.len() + areas.len(), 1, limits::PLACES_PER_BLOCK_MAX)?;
            if areas.values().any(|quantity| *quantity == 0) {
                return Err(Violation::EmptyBlock.into());
            }
            places += (seats.len() + areas.len()) * self.showtimes.len();
        }
        text::count("places of all showtimes", places, 0, limits::BULK_BLOCK_PLACES_MAX)?;
        let max = limits::BLOCKS_PER_SHOWTIME_MAX;
        text::count("blocks of all showtimes", self.templates.len() * self.showtimes.len(), 0, max)?;
        if self.showtimes.iter().collect::<BTreeSet<_>>().len() < self.showtimes.len() {
            return Err(Conflict::ShowtimeListedTwice.into());
        }
        for id in &self.showtimes {
            let own = state.showtime(*id).filter(|showtime| showtime.organization == self.organization);
            own.ok_or(Rejection::NotFound(Resource::Showtime))?;
            if !self.is_release && state.blocks_of(*id).count() + self.templates.len() > max {
                return Err(Violation::TooManyBlocks { max }.into());
            }
        }
        Ok(())
    }
}

impl State {
    fn staff_blocks(&self, showtime: ShowtimeId) -> impl Iterator<Item = &Arc<Block>> {
        self.blocks_of(showtime).filter(|block| !block.is_for_lost_sale())
    }

    /// A showtime's blocks, one for each reason, with the places that have been held or sold from them.
    pub fn block_templates(&self, showtime: ShowtimeId) -> Vec<BlockTemplate> {
        let Some(plan) = self.inventory(showtime).map(|inventory| inventory.plan()) else { return Vec::new() };
        let orders = self.orders_of_showtime(showtime).filter(|order| order.place_state().is_some());
        let parts = orders.flat_map(|order| &order.parts).filter(|part| part.showtime == showtime);
        let held = self.active_holds(showtime).filter_map(|id| self.hold(id)?.from_block.as_deref());
        let taken = parts.filter_map(|part| part.from_block.as_deref()).chain(held);
        let taken = taken.filter_map(|from| Some((&self.block(from.block)?.reason, &from.seats, &from.areas)));
        let blocked = self.staff_blocks(showtime).map(|block| (&block.reason, &block.seats, &block.areas));
        let mut templates = BTreeMap::<&str, BlockTemplate>::new();
        for (reason, seats, areas) in blocked.chain(taken) {
            let empty = || BlockTemplate { reason: reason.clone(), ..BlockTemplate::default() };
            let template = templates.entry(reason).or_insert_with(empty);
            template.seats.extend(seats.iter().filter_map(|seat| Some(plan.seats.get(*seat as usize)?.id.clone())));
            for places in areas {
                if let Some(area) = plan.areas.get(usize::from(places.area)) {
                    *template.areas.entry(area.id.clone()).or_default() += places.quantity;
                }
            }
        }
        for (block, release) in self.staff_blocks(showtime).filter_map(|block| Some((block, (*block.release)?))) {
            let template = templates.entry(&block.reason);
            template.and_modify(|template| *template.release_minutes_before = Some(Some(release.minutes_before)));
        }
        templates.into_values().filter(|template| template.seats.len() + template.areas.len() > 0).collect()
    }

    /// Only places that are blocked for the template's reason are released.
    pub fn block_effect(&self, showtime: ShowtimeId, template: &BlockTemplate, is_release: bool) -> BlockEffect {
        let mut effect = BlockEffect::default();
        let Some(inventory) = self.inventory(showtime) else { return effect };
        let own = self.staff_blocks(showtime).filter(|block| block.reason == template.reason);
        let own: BTreeMap<u64, _> = own.map(|block| (block.serial, block)).collect();
        if let Some(minutes) = template.release_minutes_before.filter(|_| !is_release) {
            let release = self.showtime(showtime).zip(minutes).map(|(showtime, at)| Release::new(showtime, at));
            if release.is_some_and(|release| release.is_due(self.now_ms())) {
                return BlockEffect { is_too_late: true, ..effect };
            }
            effect.is_retimed = own.values().any(|block| *block.release != release);
        }
        for id in &template.seats {
            let Some((seat, cell)) = inventory.plan().seat_number(id).and_then(|n| Some((n, inventory.seat(n)?)))
            else {
                effect.missing += 1;
                continue;
            };
            let is_blocked = cell.state() == PlaceState::Blocked;
            if is_release {
                effect.seats.extend((is_blocked && own.contains_key(&cell.owner())).then_some(seat));
            } else if inventory.is_free(seat) {
                effect.seats.push(seat);
            } else if !is_blocked {
                effect.taken_seats.push(seat);
            }
        }
        effect.seats.sort_unstable();
        effect.taken_seats.sort_unstable();
        for (id, wanted) in &template.areas {
            let Some(area) = inventory.plan().area_index(id) else {
                effect.missing += 1;
                continue;
            };
            let blocked: u32 = own.values().map(|block| block.places_in(area)).sum();
            let places = |quantity: u32| (quantity > 0).then_some(AreaQuantity { area, quantity });
            if is_release {
                effect.areas.extend(places(blocked.min(*wanted)));
            } else {
                let (more, free) = (wanted.saturating_sub(blocked), inventory.area(area).map_or(0, |all| all.free));
                effect.areas.extend(places(more.min(free)));
                effect.taken_areas.extend(places(more.saturating_sub(free)));
            }
        }
        effect
    }
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeBlocks) -> Result<(), Rejection> {
    c.check(state)?;
    let pairs = c.showtimes.iter().flat_map(|showtime| c.templates.iter().map(|template| (*showtime, template)));
    for (nth, (showtime, template)) in pairs.enumerate() {
        expire_due(state, cx, showtime);
        let effect = state.block_effect(showtime, template, c.is_release);
        if c.is_release {
            release(state, cx, showtime, &template.reason, effect);
            continue;
        } else if effect.changed() > 0 {
            let id = BlockId(derive_id(cx.now_ms, cx.at, nth));
            add(state, cx, showtime, id, &template.reason, &effect);
        }
        if let Some(minutes) = template.release_minutes_before.filter(|_| !effect.is_too_late) {
            set_release(state, cx, showtime, &template.reason, minutes);
        }
    }
    Ok(())
}

fn set_release(state: &mut State, cx: &mut Context, id: ShowtimeId, reason: &str, minutes_before: Option<u32>) {
    let release = state.showtime(id).zip(minutes_before).map(|(showtime, minutes)| Release::new(showtime, minutes));
    let changed = state.staff_blocks(id).filter(|block| *block.reason == *reason && *block.release != release);
    for block in changed.map(|block| block.id).collect::<Vec<_>>() {
        state.blocks.all.update(&mut cx.journal, block, |block| *block.release = release);
    }
}

/// Extends a block with the same reason if there is one, because a hold takes places from only one block.
fn add(state: &mut State, cx: &mut Context, showtime: ShowtimeId, id: BlockId, reason: &str, effect: &BlockEffect) {
    let Some((organization, plan)) = state.showtime(showtime).map(|s| (s.organization, s.details.plan)) else { return };
    let has_room = |block: &Block| block.seats.len() + effect.seats.len() <= limits::PLACES_PER_BLOCK_MAX;
    let existing = state.staff_blocks(showtime).find(|block| *block.reason == *reason && has_room(block)).cloned();
    let (id, serial) = existing.as_ref().map_or_else(|| (id, state.next_serial()), |block| (block.id, block.serial));
    if existing.is_none() {
        let (seats, areas, reason) = (Box::default(), Box::default(), reason.into());
        let (created_at_ms, right, release) = (cx.now_ms, Added(None), Added(None));
        let block =
            Block { id, organization, showtime, serial, plan, seats, areas, reason, created_at_ms, right, release };
        state.blocks.all.insert(&mut cx.journal, id, Arc::new(block));
    }
    state.blocks.all.update(&mut cx.journal, id, |block| block.add_places(&effect.seats, &effect.areas));
    let places = PlaceSet { seats: effect.seats.iter().copied(), areas: effect.areas.iter().copied() };
    state.move_places(cx, showtime, serial, places, Transition { from: PlaceState::Free, to: PlaceState::Blocked });
}

fn release(state: &mut State, cx: &mut Context, showtime: ShowtimeId, reason: &str, mut effect: BlockEffect) {
    let blocks: Vec<_> = state.staff_blocks(showtime).filter(|block| *block.reason == *reason).cloned().collect();
    for block in blocks {
        let seats = block.seats.iter().copied().filter(|seat| effect.seats.binary_search(seat).is_ok()).collect();
        let areas = effect.areas.iter_mut().filter_map(|rest| {
            let quantity = rest.quantity.min(block.places_in(rest.area));
            rest.quantity -= quantity;
            (quantity > 0).then_some(AreaQuantity { area: rest.area, quantity })
        });
        let from = FromBlock { block: block.id, serial: block.serial, seats, areas: areas.collect() };
        if from.seats.is_empty() && from.areas.is_empty() {
            continue;
        }
        remove_places(state, cx, &from);
        let places = PlaceSet { seats: from.seats.iter().copied(), areas: from.areas.iter().copied() };
        let transition = Transition { from: PlaceState::Blocked, to: PlaceState::Free };
        state.move_places(cx, showtime, block.serial, places, transition);
        if state.block(block.id).is_some_and(|left| left.seats.is_empty() && left.areas.is_empty()) {
            state.blocks.all.remove(&mut cx.journal, block.id);
        }
    }
}
