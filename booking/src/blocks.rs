//! Blocks: places that staff take off sale, with a reason, and give back. A voucher may open one: what its bearers hold
//! leaves the block, and comes back if nobody buys it or its ticket is given back.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::moving::Renumbering;
use crate::command::{AreaQuantity, BlockPlaces, UnblockPlaces};
use crate::holds::{FromBlock, check_areas, check_seats, expire_due};
use crate::ids::{BlockId, OrganizationId, PlanId, ShowtimeId};
use crate::inventory::PlaceState;
use crate::orders::TicketPlace;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

/// Places off sale.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Block {
    /// Its id.
    pub id: BlockId,
    /// Whose showtime it is.
    pub organization: OrganizationId,
    /// Where.
    pub showtime: ShowtimeId,
    /// Names it as the owner in the cells.
    pub serial: u64,
    /// The plan that the numbers are of: the showtime's while the block stands.
    pub plan: PlanId,
    /// Seats by number.
    pub seats: Box<[u32]>,
    /// Area places.
    pub areas: Box<[AreaQuantity]>,
    /// Why.
    pub reason: Box<str>,
    /// Made at, in ms.
    pub created_at_ms: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Blocks {
    all: Table<Block, BlockIndex>,
}

owner!(Blocks { all: Block });

/// What blocks are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct BlockIndex {
    by_showtime: ChunkMap<(ShowtimeId, BlockId), ()>,
}

impl Index<Block> for BlockIndex {
    type Entry = (ShowtimeId, BlockId);

    fn entry(id: BlockId, block: &Arc<Block>) -> Self::Entry {
        (block.showtime, id)
    }

    fn set(&mut self, entry: &Self::Entry, is_there: bool) {
        self.by_showtime.set(*entry, (), is_there);
    }
}

/// Reading.
impl State {
    /// A block.
    pub fn block(&self, id: BlockId) -> Option<&Arc<Block>> {
        self.blocks.all.get(&id)
    }

    /// The blocks of a showtime, the oldest first.
    pub fn blocks_of(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Block>> {
        let range = (showtime, BlockId(0))..=(showtime, BlockId(u128::MAX));
        self.blocks.all.index().by_showtime.range(range).filter_map(|((_, id), ())| self.blocks.all.get(id))
    }
}

pub(crate) fn block(state: &mut State, cx: &mut Context, c: &BlockPlaces) -> Result<Arc<Block>, Rejection> {
    expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).filter(|s| s.organization == c.organization);
    let showtime = showtime.ok_or(Rejection::NotFound(Thing::Showtime))?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    text::at_most("reason", &c.reason, limits::NAME_CHARS_MAX)?;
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
    let inventory = state.inventory(c.showtime).ok_or(Rejection::NotFound(Thing::Showtime))?;
    check_seats(inventory, &c.seats, |_| false)?;
    check_areas(inventory, &c.areas)?;

    let block = Arc::new(Block {
        id: c.id,
        organization: c.organization,
        showtime: c.showtime,
        serial: state.next_serial(),
        plan: c.plan,
        seats: c.seats.clone().into(),
        areas: c.areas.clone().into(),
        reason: c.reason.clone(),
        created_at_ms: cx.now_ms,
    });
    move_block(state, cx, &block, (PlaceState::Free, PlaceState::Blocked));
    state.blocks.all.insert(&mut cx.journal, c.id, block.clone());
    Ok(block)
}

pub(crate) fn unblock(state: &mut State, cx: &mut Context, c: &UnblockPlaces) -> Result<Arc<Block>, Rejection> {
    let mine = |b: &&Arc<Block>| b.organization == c.organization && b.showtime == c.showtime;
    let block = state.blocks.all.get(&c.id).filter(mine).cloned().ok_or(Rejection::NotFound(Thing::Block))?;
    move_block(state, cx, &block, (PlaceState::Blocked, PlaceState::Free));
    state.blocks.all.remove(&mut cx.journal, c.id);
    Ok(block)
}

fn move_block(state: &mut State, cx: &mut Context, block: &Block, moved: (PlaceState, PlaceState)) {
    let places = (block.seats.iter().copied(), block.areas.iter().copied());
    state.move_places(cx, block.showtime, block.serial, places, moved);
}

/// Moves places out of their block into a hold.
pub(crate) fn open(state: &mut State, cx: &mut Context, showtime: ShowtimeId, from: &FromBlock, owner: u64) {
    take_out(state, cx, from);
    let places = (from.seats.iter().copied(), from.areas.iter().copied());
    state.move_places(cx, showtime, owner, places, (PlaceState::Blocked, PlaceState::Held));
}

/// Takes the place of one ticket out of what came from a block, if it is part of that. Places of an area are all alike: those of the
/// block go back first.
pub(crate) fn part_with(from: &mut Option<Box<FromBlock>>, place: TicketPlace) -> Option<FromBlock> {
    let all = from.as_deref_mut()?;
    let mut one = FromBlock { seats: Box::default(), areas: Box::default(), ..all.clone() };
    match place {
        TicketPlace::Seat(seat) => {
            all.seats.contains(&seat).then_some(())?;
            all.seats = all.seats.iter().copied().filter(|of| *of != seat).collect();
            one.seats = [seat].into();
        }
        TicketPlace::Area(area) => {
            all.areas.iter_mut().find(|of| of.area == area)?.quantity -= 1;
            all.areas = all.areas.iter().copied().filter(|of| of.quantity > 0).collect();
            one.areas = [AreaQuantity { area, quantity: 1 }].into();
        }
    }
    if all.seats.is_empty() && all.areas.is_empty() {
        *from = None;
    }
    Some(one)
}

/// Has places be none of their block's any more; the caller moves them.
pub(crate) fn take_out(state: &mut State, cx: &mut Context, from: &FromBlock) {
    state.blocks.all.update(&mut cx.journal, from.block, |block| {
        block.seats = block.seats.iter().copied().filter(|seat| !from.seats.contains(seat)).collect();
        let left = block.areas.iter().filter_map(|of| {
            let held = from.areas.iter().find(|a| a.area == of.area).map_or(0, |a| a.quantity);
            let quantity = of.quantity.saturating_sub(held);
            (quantity > 0).then_some(AreaQuantity { area: of.area, quantity })
        });
        block.areas = left.collect();
    });
}

/// Moves places that somebody had back into the block that they came from; if staff have given that back meanwhile, they are free.
pub(crate) fn give_back(state: &mut State, cx: &mut Context, showtime: ShowtimeId, from: &FromBlock, were: PlaceState) {
    let known = state.blocks.all.get(&from.block).is_some_and(|b| b.serial == from.serial);
    let (owner, to) = if known { (from.serial, PlaceState::Blocked) } else { (0, PlaceState::Free) };
    let places = (from.seats.iter().copied(), from.areas.iter().copied());
    state.move_places(cx, showtime, owner, places, (were, to));
    if !known {
        return;
    }
    state.blocks.all.update(&mut cx.journal, from.block, |block| {
        block.seats = block.seats.iter().chain(&from.seats).copied().collect();
        let mut areas = block.areas.to_vec();
        for back in &from.areas {
            match areas.iter_mut().find(|of| of.area == back.area) {
                Some(of) => of.quantity += back.quantity,
                None => areas.push(*back),
            }
        }
        block.areas = areas.into();
    });
}

/// Gives the places of a showtime's blocks their numbers on another plan.
pub(crate) fn renumber(state: &mut State, cx: &mut Context, showtime: ShowtimeId, to: &Renumbering<'_>) {
    let blocks: Vec<BlockId> = state.blocks_of(showtime).map(|block| block.id).collect();
    for id in blocks {
        state.blocks.all.update(&mut cx.journal, id, |block| {
            block.plan = to.plan();
            to.plain(&mut block.seats, &mut block.areas);
        });
    }
}

pub(crate) fn showtime_deleted(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let blocks: Vec<BlockId> = state.blocks_of(showtime).map(|block| block.id).collect();
    for id in blocks {
        state.blocks.all.remove(&mut cx.journal, id);
    }
}
