//! The inventory of a showtime: the state and owner of each seat, in a dense array indexed by seat number, and the
//! counts of each area. Totals per category and section are maintained incrementally. Holds, orders and blocks decide
//! when a place changes its owner.

use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::layout::Layout;
use crate::catalogue::plans::{Plan, Run, Seat};
use crate::catalogue::{OrphanRule, Showtime};
use crate::command::AreaQuantity;
use crate::ids::ShowtimeId;
use crate::store::digest::Digest;
use crate::store::loader::LoadError;
use crate::store::record::RecordKey;
use crate::store::table::Journal;

mod archived;
mod table;

pub(crate) use table::{Inventories, StoredPlaces};

/// The number of seats in one chunk (32 KiB). A chunk is stored as one record. Chunks are shared with snapshots and
/// copied on write, so a change copies only one chunk.
pub const CELLS_PER_RECORD: usize = 4_096;

/// The four states of a place. The discriminants are also used in the API's packed seat maps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[repr(u8)]
pub enum PlaceState {
    /// For sale.
    Free = 0,
    /// In a hold or an unpaid order, or set aside for a waitlist.
    Held = 1,
    /// In a paid order.
    Sold = 2,
    /// Taken off sale by staff.
    Blocked = 3,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Transition {
    pub(crate) from: PlaceState,
    pub(crate) to: PlaceState,
}

/// Places of one showtime, as an iterator over seat numbers and one over quantities in areas.
pub(crate) struct PlaceSet<S, A> {
    pub(crate) seats: S,
    pub(crate) areas: A,
}

impl PlaceState {
    const fn from_bits(bits: u64) -> Self {
        match bits & 3 {
            0 => Self::Free,
            1 => Self::Held,
            2 => Self::Sold,
            _ => Self::Blocked,
        }
    }
}

/// A seat's cell: two bits of state and the serial number of its owner (hold, order or block). A free cell is 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Cell(pub u64);

impl Cell {
    pub const fn new(state: PlaceState, owner: u64) -> Self {
        match state {
            PlaceState::Free => Self(0),
            PlaceState::Held | PlaceState::Sold | PlaceState::Blocked => Self(owner << 2 | state as u64),
        }
    }
    pub const fn state(self) -> PlaceState {
        PlaceState::from_bits(self.0)
    }
    /// The owner's serial number; 0 if the seat is free, or its order is archived.
    pub const fn owner(self) -> u64 {
        self.0 >> 2
    }
}

/// How many places are in each state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Counts([u32; 4]);

impl Counts {
    pub fn get(&self, state: PlaceState) -> u32 {
        let [free, held, sold, blocked] = self.0;
        match state {
            PlaceState::Free => free,
            PlaceState::Held => held,
            PlaceState::Sold => sold,
            PlaceState::Blocked => blocked,
        }
    }
    /// The number of places in all states.
    pub fn total(&self) -> u32 {
        self.0.iter().sum()
    }
    fn slot(&mut self, state: PlaceState) -> &mut u32 {
        let [free, held, sold, blocked] = &mut self.0;
        match state {
            PlaceState::Free => free,
            PlaceState::Held => held,
            PlaceState::Sold => sold,
            PlaceState::Blocked => blocked,
        }
    }
    fn shift(&mut self, from: PlaceState, to: PlaceState, n: u32) {
        *self.slot(from) -= n;
        *self.slot(to) += n;
    }
    pub fn add(&mut self, other: &Self) {
        for (sum, addend) in self.0.iter_mut().zip(other.0) {
            *sum += addend;
        }
    }
}

/// The places of an area by state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AreaCounts {
    pub free: u32,
    pub held: u32,
    pub sold: u32,
    pub blocked: u32,
}

impl AreaCounts {
    fn slot(&mut self, state: PlaceState) -> &mut u32 {
        match state {
            PlaceState::Free => &mut self.free,
            PlaceState::Held => &mut self.held,
            PlaceState::Sold => &mut self.sold,
            PlaceState::Blocked => &mut self.blocked,
        }
    }
    fn counts(self) -> Counts {
        Counts([self.free, self.held, self.sold, self.blocked])
    }
}

/// The places of one showtime.
#[derive(Debug, Clone)]
pub struct Inventory {
    showtime: ShowtimeId,
    plan: Arc<Plan>,
    cells: Vec<Arc<Vec<u64>>>,
    areas: Arc<Vec<AreaCounts>>,
    total: Counts,
    by_category: Vec<Counts>,
    by_section: Vec<Counts>,
    /// A bit set with one bit per seat, set if the seat is free. Derived from the cells and the archived seats.
    free: Vec<u64>,
    layout: Arc<Layout>,
    /// Log index of the last change of a place.
    changed_at: u64,
}

impl Inventory {
    /// An inventory in which all places of the plan are free, as of log index `index`.
    pub(crate) fn new(showtime: ShowtimeId, plan: Arc<Plan>, index: u64) -> Self {
        let seats = plan.seats.len();
        let cells = (0..seats.div_ceil(CELLS_PER_RECORD))
            .map(|i| Arc::new(vec![0; CELLS_PER_RECORD.min(seats - i * CELLS_PER_RECORD)]))
            .collect();
        let areas = plan.areas.iter().map(|a| AreaCounts { free: a.capacity, held: 0, sold: 0, blocked: 0 }).collect();
        let layout = Arc::new(Layout::new(&plan));
        let mut inventory = Self {
            showtime,
            free: Vec::new(),
            layout,
            plan,
            cells,
            areas: Arc::new(areas),
            total: Counts::default(),
            by_category: Vec::new(),
            by_section: Vec::new(),
            changed_at: index,
        };
        inventory.recount();
        inventory
    }

    /// Copies an all-free inventory for another showtime on the same plan. The two share their cells until one of them
    /// changes.
    pub(crate) fn all_free_for(&self, showtime: ShowtimeId, index: u64) -> Self {
        Self { showtime, changed_at: index, ..self.clone() }
    }

    /// Migrates to another plan. `fresh` is this showtime's all-free inventory on that plan; `seats` and `areas` map
    /// old numbers to new ones.
    pub(crate) fn move_to(
        &mut self,
        journal: &mut Journal,
        index: u64,
        fresh: Self,
        seats: &[(u32, u32)],
        areas: &[(u16, u16)],
    ) {
        let old = std::mem::replace(self, fresh);
        self.changed_at = index;
        // Every record of the old plan is either rewritten or deleted.
        old.remove_from_journal(journal);
        journal.touched.extend((0..self.chunks()).map(|chunk| RecordKey::Cells(self.showtime, chunk)));
        for (from, to) in seats {
            let chunk = old.cells.get(*from as usize / CELLS_PER_RECORD);
            let cell = chunk.and_then(|c| c.get(*from as usize % CELLS_PER_RECORD)).copied().unwrap_or(0);
            self.set_seat(journal, index, *to, Cell(cell));
        }
        for (from, to) in areas {
            let Some(counts) = old.areas.get(usize::from(*from)) else { continue };
            let used = [
                (PlaceState::Held, counts.held),
                (PlaceState::Sold, counts.sold),
                (PlaceState::Blocked, counts.blocked),
            ];
            for (state, n) in used.into_iter().filter(|(_, n)| *n > 0) {
                self.move_area(journal, index, *to, n, PlaceState::Free, state);
            }
        }
    }

    /// Removes all places from the digest and marks their records as touched, for an inventory that is being dropped.
    pub(crate) fn remove_from_journal(&self, journal: &mut Journal) {
        for (seat, cell) in (0_u32..).zip(self.stored_cells()).filter(|(_, cell)| cell.0 != 0) {
            journal.digest.remove((self.showtime, seat, cell.0));
        }
        for (number, (counts, area)) in (0_u16..).zip(self.areas.iter().zip(&self.plan.areas)) {
            if counts.free != area.capacity {
                journal.digest.remove((self.showtime, number, *counts));
            }
        }
        journal.touched.extend((0..self.chunks()).map(|chunk| RecordKey::Cells(self.showtime, chunk)));
        journal.touched.push(RecordKey::Areas(self.showtime));
    }

    /// Applies stored records to an all-free inventory. The places of a missing record are all free.
    pub(crate) fn load(
        mut inventory: Self,
        cells: impl IntoIterator<Item = (u32, Arc<Vec<u64>>)>,
        areas: Option<Arc<Vec<AreaCounts>>>,
        archived_seats: &[u64],
        journal: &mut Journal,
    ) -> Result<Self, LoadError> {
        let showtime = inventory.showtime;
        let mut any = areas.is_some() || !archived_seats.is_empty();
        inventory.free.iter_mut().zip(archived_seats).for_each(|(free, archived)| *free &= !archived);
        for (chunk, stored) in cells {
            any = true;
            let slot = inventory.cells.get_mut(chunk as usize).filter(|c| c.len() == stored.len());
            *slot.ok_or(LoadError::SeatsMismatch(showtime))? = stored;
        }
        if let Some(stored) = areas {
            let fits = stored.len() == inventory.areas.len()
                && stored.iter().zip(&inventory.plan.areas).all(|(s, a)| s.counts().total() == a.capacity);
            if !fits {
                return Err(LoadError::AreasMismatch(showtime));
            }
            inventory.areas = stored;
            inventory.digest_areas(&mut journal.digest);
        }
        if any {
            for (seat, cell) in inventory.stored_cells().enumerate() {
                if cell.0 != 0 {
                    journal.digest.add((showtime, seat as u32, cell.0));
                }
            }
            inventory.recount();
        }
        Ok(inventory)
    }

    /// Recalculates the totals and the free bit set from the cells and areas. Used after creating and after loading.
    fn recount(&mut self) {
        let mut total = Counts::default();
        let mut by_category = vec![Counts::default(); self.plan.categories.len()];
        let mut by_section = vec![Counts::default(); self.plan.sections.len()];
        let mut add_counts = |category: Option<u16>, section: u16, counts: Counts| {
            total.add(&counts);
            if let Some(c) = category.and_then(|c| by_category.get_mut(usize::from(c))) {
                c.add(&counts);
            }
            if let Some(s) = by_section.get_mut(usize::from(section)) {
                s.add(&counts);
            }
        };
        let mut free = vec![0_u64; self.plan.seats.len().div_ceil(64)];
        let mut cells = self.seats().enumerate();
        // A start counts every seat of every past showtime, so the sums are updated once for each row.
        for run in self.plan.seats.chunk_by(|a, b| (a.row, a.category) == (b.row, b.category)) {
            let mut counts = Counts::default();
            for (number, cell) in cells.by_ref().take(run.len()) {
                *counts.slot(cell.state()) += 1;
                if let (PlaceState::Free, Some(word)) = (cell.state(), free.get_mut(number / 64)) {
                    *word |= 1 << (number % 64);
                }
            }
            if let Some(seat) = run.first() {
                add_counts(Some(seat.category), self.plan.section_of(seat), counts);
            }
        }
        drop(cells);
        for (area, counts) in self.plan.areas.iter().zip(self.areas.iter()) {
            add_counts(area.category, area.section, counts.counts());
        }
        self.free = free;
        self.total = total;
        self.by_category = by_category;
        self.by_section = by_section;
    }

    /// The plan that the seat numbers refer to.
    pub fn plan(&self) -> &Arc<Plan> {
        &self.plan
    }

    /// The cell of a seat; `None` if the plan has no such seat.
    pub fn seat(&self, seat: u32) -> Option<Cell> {
        let chunk = self.cells.get(seat as usize / CELLS_PER_RECORD)?;
        chunk.get(seat as usize % CELLS_PER_RECORD).map(|cell| self.or_archived(seat as usize, Cell(*cell)))
    }

    /// Whether the seat exists in the plan and is free.
    pub fn is_free(&self, seat: u32) -> bool {
        self.seat(seat).is_some_and(|c| c.state() == PlaceState::Free)
    }

    /// The numbers of the free seats, ascending.
    pub(crate) fn free_seats(&self) -> impl Iterator<Item = u32> {
        self.free_stretches(Run { first: 0, len: self.plan.seats.len() as u32 }).flatten()
    }

    /// Whether any seat or area place is free.
    pub(crate) fn has_free(&self) -> bool {
        self.free.iter().any(|word| *word != 0) || self.areas.iter().any(|counts| counts.free > 0)
    }

    /// A scratch copy in which the given places are also free, for choosing seats. Its totals are not updated, so it
    /// must not be stored.
    pub(crate) fn with_free(&self, seats: &[u32], areas: &[AreaQuantity]) -> Self {
        let mut view = self.clone();
        view.set_scratch_cells(seats, Cell::default());
        for wanted in areas {
            if let Some(counts) = Arc::make_mut(&mut view.areas).get_mut(usize::from(wanted.area)) {
                counts.free += wanted.quantity;
            }
        }
        view
    }

    /// Marks places as taken in a scratch copy made by `with_free`.
    pub(crate) fn mark_taken(&mut self, seats: &[u32], areas: &[AreaQuantity]) {
        self.set_scratch_cells(seats, Cell::new(PlaceState::Held, 0));
        for wanted in areas {
            if let Some(counts) = Arc::make_mut(&mut self.areas).get_mut(usize::from(wanted.area)) {
                counts.free = counts.free.saturating_sub(wanted.quantity);
            }
        }
    }

    pub(crate) fn set_scratch_cells(&mut self, seats: &[u32], cell: Cell) {
        for seat in seats {
            let chunk = self.cells.get_mut(*seat as usize / CELLS_PER_RECORD);
            if let Some(slot) = chunk.and_then(|c| Arc::make_mut(c).get_mut(*seat as usize % CELLS_PER_RECORD)) {
                *slot = cell.0;
            }
            if let Some(word) = self.free.get_mut(*seat as usize / 64) {
                let bit = 1 << (seat % 64);
                if cell.state() == PlaceState::Free { *word |= bit } else { *word &= !bit }
            }
        }
    }

    /// The bit set of free seats, 64 seats per word, for callers that scan all of them.
    pub fn free_words(&self) -> &[u64] {
        &self.free
    }

    /// The cells of all seats in plan order.
    pub fn seats(&self) -> impl Iterator<Item = Cell> {
        self.stored_cells().enumerate().map(|(seat, cell)| self.or_archived(seat, cell))
    }

    fn stored_cells(&self) -> impl Iterator<Item = Cell> {
        self.cells.iter().flat_map(|chunk| chunk.iter().map(|c| Cell(*c)))
    }

    pub fn area(&self, area: u16) -> Option<AreaCounts> {
        self.areas.get(usize::from(area)).copied()
    }

    /// The places of all areas by state, in plan order.
    pub fn areas(&self) -> &[AreaCounts] {
        &self.areas
    }

    pub fn total(&self) -> Counts {
        self.total
    }

    /// The counts for each category, indexed like the plan's categories.
    pub fn by_category(&self) -> &[Counts] {
        &self.by_category
    }

    /// Whether the category has a free place that is neither a wheelchair space nor a companion seat.
    pub fn has_free_general_place(&self, category: u16) -> bool {
        let free = self.by_category.get(usize::from(category)).map_or(0, |counts| counts.get(PlaceState::Free));
        free as usize > self.layout.accessible_seats.len() || (free > 0 && self.free_general_places(category) > 0)
    }

    pub(crate) fn free_wheelchair_spaces(&self) -> usize {
        let is_space = |seat: u32| self.plan.seats.get(seat as usize).is_some_and(Seat::is_wheelchair_space);
        self.layout.accessible_seats.iter().filter(|seat| is_space(**seat) && self.is_free(**seat)).count()
    }

    pub(crate) fn free_general_places(&self, category: u16) -> u32 {
        let free = self.by_category.get(usize::from(category)).map_or(0, |counts| counts.get(PlaceState::Free));
        let is_free_here = |seat: u32| {
            self.plan.seats.get(seat as usize).is_some_and(|s| s.category == category) && self.is_free(seat)
        };
        free.saturating_sub(self.layout.accessible_seats.iter().filter(|seat| is_free_here(**seat)).count() as u32)
    }

    /// The counts for each section, indexed like the plan's sections.
    pub fn by_section(&self) -> &[Counts] {
        &self.by_section
    }

    /// The runs of adjacent seats, nearest to the focal point first, each with the squared distance of its nearest
    /// seat.
    pub(crate) fn runs_by_distance(&self) -> impl Iterator<Item = (u64, Run)> {
        self.layout.runs_by_distance(&self.plan)
    }

    pub(crate) fn has_restricted_view(&self) -> bool {
        self.layout.has_restricted_view
    }

    /// The position of a run's physical row among the plan's rows. Adjacent rows have consecutive ranks.
    pub(crate) fn rank_of(&self, run: Run) -> Option<u32> {
        self.layout.rank_of(&self.plan, run)
    }

    pub(crate) fn runs_of_rank(&self, rank: u32) -> impl Iterator<Item = Run> {
        self.layout.runs_of_rank(&self.plan, rank)
    }

    /// The maximal ranges of free seats within a run, ascending.
    pub(crate) fn free_stretches(&self, run: Run) -> impl Iterator<Item = Range<u32>> {
        let mut at = run.first;
        std::iter::from_fn(move || {
            let start = self.find_seat(at, run.first + run.len, true);
            let end = self.find_seat(start, run.first + run.len, false);
            at = end;
            (start < end).then_some(start..end)
        })
    }

    /// The first seat in `at..end` that is free (or taken, if `free` is false); `end` if there is none.
    fn find_seat(&self, at: u32, end: u32, free: bool) -> u32 {
        let mut at = at;
        while at < end {
            let word = self.free.get(at as usize / 64).copied().unwrap_or(0);
            let found = if free { word } else { !word } >> (at % 64);
            if found != 0 {
                return end.min(at + found.trailing_zeros());
            }
            at = (at / 64 + 1) * 64;
        }
        end
    }

    pub(crate) fn has_same_free_seats(&self, other: &Self) -> bool {
        self.free == other.free
    }

    /// Whether the orphan rule applies now: the showtime has one, and the share of places held or sold is still below
    /// its threshold.
    pub(crate) fn orphan_rule_applies(&self, showtime: &Showtime) -> bool {
        let details = &showtime.details;
        let count_of = |state| u64::from(self.total.get(state));
        let taken = count_of(PlaceState::Held) + count_of(PlaceState::Sold);
        let for_sale = taken + count_of(PlaceState::Free);
        details.orphan_rule != OrphanRule::Off && taken * 100 < for_sale * u64::from(details.orphan_rule_until_percent)
    }

    /// Log index of the last change of a place since this node started; 0 if there was none.
    pub fn changed_at(&self) -> u64 {
        self.changed_at
    }

    /// Gives a seat to an owner, or frees it.
    pub(crate) fn set_seat(&mut self, journal: &mut Journal, index: u64, seat: u32, new: Cell) {
        let old = self.replace_cell(journal, seat, new);
        let (Some(old), Some(in_plan)) = (old, self.plan.seats.get(seat as usize)) else { return };
        if let Some(word) = self.free.get_mut(seat as usize / 64) {
            let bit = 1 << (seat % 64);
            if new.state() == PlaceState::Free { *word |= bit } else { *word &= !bit }
        }
        let section = self.plan.section_of(in_plan);
        self.shift(Some(in_plan.category), section, old.state(), new.state(), 1);
        self.changed_at = index;
    }

    /// Changes only what is stored, and returns the old cell.
    fn replace_cell(&mut self, journal: &mut Journal, seat: u32, new: Cell) -> Option<Cell> {
        let chunk_index = seat as usize / CELLS_PER_RECORD;
        let slot = Arc::make_mut(self.cells.get_mut(chunk_index)?).get_mut(seat as usize % CELLS_PER_RECORD)?;
        let old = Cell(std::mem::replace(slot, new.0));
        if old.0 != 0 {
            journal.digest.remove((self.showtime, seat, old.0));
        }
        if new.0 != 0 {
            journal.digest.add((self.showtime, seat, new.0));
        }
        let key = RecordKey::Cells(self.showtime, chunk_index as u32);
        if journal.touched.last() != Some(&key) {
            journal.touched.push(key);
        }
        Some(old)
    }

    /// Moves places of an area from one state to another. The caller has checked that enough are in the first state.
    pub(crate) fn move_area(
        &mut self,
        journal: &mut Journal,
        index: u64,
        area: u16,
        n: u32,
        from: PlaceState,
        to: PlaceState,
    ) {
        let Some(in_plan) = self.plan.areas.get(usize::from(area)) else { return };
        let (category, section, capacity) = (in_plan.category, in_plan.section, in_plan.capacity);
        let Some(counts) = Arc::make_mut(&mut self.areas).get_mut(usize::from(area)) else { return };
        // An area whose places are all free is left out of the digest, like a free seat.
        if counts.free != capacity {
            journal.digest.remove((self.showtime, area, *counts));
        }
        *counts.slot(from) -= n;
        *counts.slot(to) += n;
        if counts.free != capacity {
            journal.digest.add((self.showtime, area, *counts));
        }
        let key = RecordKey::Areas(self.showtime);
        if journal.touched.last() != Some(&key) {
            journal.touched.push(key);
        }
        self.shift(category, section, from, to, n);
        self.changed_at = index;
    }

    /// Adds each area that is not entirely free to a digest. Areas are hashed individually, so that a change rehashes
    /// only the changed area.
    pub(crate) fn digest_areas(&self, digest: &mut Digest) {
        for (number, (counts, area)) in (0_u16..).zip(self.areas.iter().zip(&self.plan.areas)) {
            if counts.free != area.capacity {
                digest.add((self.showtime, number, *counts));
            }
        }
    }

    fn shift(&mut self, category: Option<u16>, section: u16, from: PlaceState, to: PlaceState, n: u32) {
        self.total.shift(from, to, n);
        if let Some(counts) = category.and_then(|c| self.by_category.get_mut(usize::from(c))) {
            counts.shift(from, to, n);
        }
        if let Some(counts) = self.by_section.get_mut(usize::from(section)) {
            counts.shift(from, to, n);
        }
    }

    /// The record for one chunk of cells; `None` if all its seats are free or archived.
    pub(crate) fn cells_record(&self, chunk: u32) -> Option<&Arc<Vec<u64>>> {
        self.cells.get(chunk as usize).filter(|c| c.iter().any(|cell| *cell != 0))
    }

    pub(crate) fn chunks(&self) -> u32 {
        self.cells.len() as u32
    }

    /// The record for the area counts; `None` if all area places are free.
    pub(crate) fn areas_record(&self) -> Option<&Arc<Vec<AreaCounts>>> {
        let fresh = self.plan.areas.iter().zip(self.areas.iter()).all(|(a, c)| a.capacity == c.free);
        (!fresh).then_some(&self.areas)
    }
}
