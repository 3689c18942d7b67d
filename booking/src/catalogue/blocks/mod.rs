//! Blocks: places that staff take off sale, with a reason. A voucher can unlock a block, and staff can sell from one.
//! Such places leave the block, and return to it if the hold ends without a sale or the ticket is refunded. `bulk`
//! blocks and releases places for several showtimes, and `release` releases a block at a set time.

pub mod bulk;
pub mod release;

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::catalogue::plan_migration::Renumbering;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{AreaQuantity, BlockPlaces, PlaceHold, UnblockPlaces, text};
use crate::ids::{BlockId, OrganizationId, PlanId, RightId, ShowtimeId};
use crate::limits;
use crate::selling::holds::{FromBlock, check_areas, check_seats, expire_due};
use crate::selling::inventory::{PlaceSet, PlaceState, Transition};
use crate::selling::orders::TicketPlace;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use release::Release;

/// A set of places that are off sale.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Block {
    pub id: BlockId,
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// Identifies the block as the owner in inventory cells.
    pub serial: u64,
    /// The plan that the seat and area numbers refer to; always the showtime's current plan.
    pub plan: PlanId,
    /// Seat numbers in the plan.
    pub seats: Box<[u32]>,
    pub areas: Box<[AreaQuantity]>,
    pub reason: Box<str>,
    pub created_at_ms: u64,
    /// The right whose places it keeps. Staff neither see nor change such a block.
    pub right: Added<RightId, 11>,
    pub release: Added<Release, 11>,
}

impl Block {
    pub fn count(&self) -> u32 {
        self.seats.len() as u32 + self.areas.iter().map(|entry| entry.quantity).sum::<u32>()
    }

    pub(crate) fn places_in(&self, area: u16) -> u32 {
        self.areas.iter().filter(|entry| entry.area == area).map(|entry| entry.quantity).sum()
    }

    pub(crate) fn add_places(&mut self, seats: &[u32], added: &[AreaQuantity]) {
        self.seats = self.seats.iter().chain(seats).copied().collect();
        let mut areas = self.areas.to_vec();
        for more in added {
            match areas.iter_mut().find(|entry| entry.area == more.area) {
                Some(entry) => entry.quantity += more.quantity,
                None => areas.push(*more),
            }
        }
        self.areas = areas.into();
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Blocks {
    all: Table<Block, BlockIndex>,
}

owner!(Blocks { all: Block });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct BlockIndex {
    by_showtime: ChunkMap<(ShowtimeId, BlockId), ()>,
    of_rights: ChunkMap<(ShowtimeId, BlockId), ()>,
    releases: ChunkMap<(u64, BlockId), ()>,
}

impl Index<Block> for BlockIndex {
    type Entry = ((ShowtimeId, BlockId), bool, Option<u64>);

    fn entry(id: BlockId, block: &Arc<Block>) -> Self::Entry {
        ((block.showtime, id), block.right.is_some(), block.release.and_then(|release| release.at_ms))
    }

    fn set(&mut self, (key, is_of_right, release_ms): &Self::Entry, is_present: bool) {
        if let Some(at_ms) = release_ms {
            self.releases.set((*at_ms, key.1), (), is_present);
        }
        if *is_of_right { &mut self.of_rights } else { &mut self.by_showtime }.set(*key, (), is_present);
    }
}

/// Moves the note that a place came from a block to another part of its order.
pub(crate) fn hand_over(from: &mut Option<Box<FromBlock>>, to: &mut Option<Box<FromBlock>>, place: TicketPlace) {
    let Some(one) = split_off(from, place) else { return };
    let all = to.get_or_insert_with(|| FromBlock { seats: Box::default(), areas: Box::default(), ..one }.into());
    all.seats = [&*all.seats, &one.seats].concat().into();
    match all.areas.iter_mut().find(|known| TicketPlace::Area(known.area) == place) {
        Some(known) => known.quantity += 1,
        None => all.areas = [&*all.areas, &one.areas].concat().into(),
    }
}

impl State {
    pub fn block(&self, id: BlockId) -> Option<&Arc<Block>> {
        self.blocks.all.get(&id)
    }

    /// With the blocks of rights.
    pub(crate) fn all_blocks_of(&self, showtime: ShowtimeId) -> impl Iterator<Item = &Arc<Block>> {
        let range = (showtime, BlockId(0))..=(showtime, BlockId(u128::MAX));
        let of_rights = self.blocks.all.index().of_rights.range(range).filter_map(|((_, id), ())| self.block(*id));
        self.blocks_of(showtime).chain(of_rights)
    }

    /// The blocks of a showtime, oldest first.
    pub fn blocks_of(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Block>> {
        let range = (showtime, BlockId(0))..=(showtime, BlockId(u128::MAX));
        self.blocks.all.index().by_showtime.range(range).filter_map(|((_, id), ())| self.blocks.all.get(id))
    }
}

pub(crate) fn block(state: &mut State, cx: &mut Context, c: &BlockPlaces) -> Result<Arc<Block>, Rejection> {
    expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).filter(|s| s.organization == c.organization);
    let showtime = showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    text::at_most("reason", &c.reason, limits::NAME_CHARS_MAX)?;
    release::check(*c.release_minutes_before)?;
    let release = c.release_minutes_before.map(|minutes| Release::new(showtime, minutes));
    if release.is_some_and(|release| release.is_due(cx.now_ms)) {
        return Err(Violation::ReleasePassed.into());
    }
    if c.seats.is_empty() && c.areas.is_empty() || c.areas.iter().any(|a| a.quantity == 0) {
        return Err(Violation::EmptyBlock.into());
    }
    if c.seats.len().saturating_add(c.areas.len()) > limits::PLACES_PER_BLOCK_MAX {
        return Err(Rejection::TooManyPlaces { max: limits::PLACES_PER_BLOCK_MAX as u32 });
    }
    if state.blocks.all.contains(&c.id) {
        return Err(Conflict::BlockIdTaken.into());
    }
    if state.blocks_of(c.showtime).count() >= limits::BLOCKS_PER_SHOWTIME_MAX {
        return Err(Violation::TooManyBlocks { max: limits::BLOCKS_PER_SHOWTIME_MAX }.into());
    }
    let inventory = state.inventory(c.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
    check_seats(inventory, &c.seats, |_| false)?;
    check_areas(inventory, &c.areas)?;

    let block = Block {
        id: c.id,
        organization: c.organization,
        showtime: c.showtime,
        serial: state.next_serial(),
        plan: c.plan,
        seats: c.seats.clone().into(),
        areas: c.areas.clone().into(),
        reason: c.reason.clone(),
        created_at_ms: cx.now_ms,
        right: Added(None),
        release: Added(release),
    };
    Ok(insert(state, cx, block))
}

/// Its places must be free.
pub(crate) fn insert(state: &mut State, cx: &mut Context, block: Block) -> Arc<Block> {
    let block = Arc::new(block);
    move_block(state, cx, &block, Transition { from: PlaceState::Free, to: PlaceState::Blocked });
    state.blocks.all.insert(&mut cx.journal, block.id, block.clone());
    block
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, id: BlockId) {
    if let Some(block) = state.block(id).cloned() {
        move_block(state, cx, &block, Transition { from: PlaceState::Blocked, to: PlaceState::Free });
        state.blocks.all.remove(&mut cx.journal, id);
    }
}

pub(crate) fn unblock(state: &mut State, cx: &mut Context, c: &UnblockPlaces) -> Result<Arc<Block>, Rejection> {
    let is_own = |b: &&Arc<Block>| b.organization == c.organization && b.showtime == c.showtime && b.right.is_none();
    let block = state.blocks.all.get(&c.id).filter(is_own).cloned().ok_or(Rejection::NotFound(Resource::Block))?;
    remove(state, cx, c.id);
    Ok(block)
}

fn move_block(state: &mut State, cx: &mut Context, block: &Block, transition: Transition) {
    let places = PlaceSet { seats: block.seats.iter().copied(), areas: block.areas.iter().copied() };
    state.move_places(cx, block.showtime, block.serial, places, transition);
}

/// Moves places out of their block into a hold.
pub(crate) fn move_to_hold(state: &mut State, cx: &mut Context, showtime: ShowtimeId, from: &FromBlock, owner: u64) {
    remove_places(state, cx, from);
    let places = PlaceSet { seats: from.seats.iter().copied(), areas: from.areas.iter().copied() };
    state.move_places(cx, showtime, owner, places, Transition { from: PlaceState::Blocked, to: PlaceState::Held });
}

/// If a ticket's place came from a block, removes the place from `from` and returns it as a `FromBlock` of its own.
/// Places in an area are interchangeable, so those from the block are split off first.
pub(crate) fn split_off(from: &mut Option<Box<FromBlock>>, place: TicketPlace) -> Option<FromBlock> {
    let all = from.as_deref_mut()?;
    let mut one = FromBlock { seats: Box::default(), areas: Box::default(), ..all.clone() };
    match place {
        TicketPlace::Seat(seat) => {
            all.seats.contains(&seat).then_some(())?;
            all.seats = all.seats.iter().copied().filter(|entry| *entry != seat).collect();
            one.seats = [seat].into();
        }
        TicketPlace::Area(area) => {
            all.areas.iter_mut().find(|entry| entry.area == area)?.quantity -= 1;
            all.areas = all.areas.iter().copied().filter(|entry| entry.quantity > 0).collect();
            one.areas = [AreaQuantity { area, quantity: 1 }].into();
        }
    }
    if all.seats.is_empty() && all.areas.is_empty() {
        *from = None;
    }
    Some(one)
}

/// Removes places from their block's record. The caller updates the inventory.
pub(crate) fn remove_places(state: &mut State, cx: &mut Context, from: &FromBlock) {
    let removed: BTreeSet<u32> = from.seats.iter().copied().collect();
    state.blocks.all.update(&mut cx.journal, from.block, |block| {
        block.seats = block.seats.iter().copied().filter(|seat| !removed.contains(seat)).collect();
        let left = block.areas.iter().filter_map(|entry| {
            let held = from.areas.iter().find(|a| a.area == entry.area).map_or(0, |a| a.quantity);
            let quantity = entry.quantity.saturating_sub(held);
            (quantity > 0).then_some(AreaQuantity { area: entry.area, quantity })
        });
        block.areas = left.collect();
    });
}

/// Returns held or sold places to the block that they came from, or frees them if the block has been removed in the
/// meantime.
pub(crate) fn return_places(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    from: &FromBlock,
    previous: PlaceState,
) {
    let block_exists = state.blocks.all.get(&from.block).is_some_and(|b| b.serial == from.serial);
    let (owner, to) = if block_exists { (from.serial, PlaceState::Blocked) } else { (0, PlaceState::Free) };
    let places = PlaceSet { seats: from.seats.iter().copied(), areas: from.areas.iter().copied() };
    state.move_places(cx, showtime, owner, places, Transition { from: previous, to });
    if !block_exists {
        return;
    }
    state.blocks.all.update(&mut cx.journal, from.block, |block| block.add_places(&from.seats, &from.areas));
}

/// The block that staff mean to sell from: that of the first blocked seat, or else the oldest in a wanted area.
pub(crate) fn to_sell_from(state: &State, showtime: ShowtimeId, wanted: &PlaceHold) -> Option<Arc<Block>> {
    let inventory = state.inventory(showtime)?;
    let mut cells = wanted.seats.iter().filter_map(|seat| inventory.seat(*seat));
    let cell = cells.find(|cell| cell.state() == PlaceState::Blocked);
    let is_meant = |block: &&Arc<Block>| match cell {
        Some(cell) => block.serial == cell.owner(),
        None => wanted.areas.iter().any(|tickets| block.places_in(tickets.area) > 0),
    };
    state.blocks_of(showtime).filter(|block| !block.is_for_lost_sale()).find(is_meant).cloned()
}

/// Translates the place numbers in a showtime's blocks to a new plan.
pub(crate) fn renumber(state: &mut State, cx: &mut Context, showtime: ShowtimeId, to: &Renumbering<'_>) {
    let blocks: Vec<BlockId> = state.all_blocks_of(showtime).map(|block| block.id).collect();
    for id in blocks {
        state.blocks.all.update(&mut cx.journal, id, |block| {
            block.plan = to.plan();
            to.seats_and_areas(&mut block.seats, &mut block.areas);
        });
    }
}

pub(crate) fn on_showtime_deleted(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let blocks: Vec<BlockId> = state.all_blocks_of(showtime).map(|block| block.id).collect();
    for id in blocks {
        state.blocks.all.remove(&mut cx.journal, id);
    }
}
