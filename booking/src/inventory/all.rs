//! The places of all showtimes. Deliberately not here: what one of them is (`inventory`).

use std::sync::Arc;

use crate::catalogue::moving::Moving;
use crate::change::Change;
use crate::command::AreaQuantity;
use crate::ids::{PlanId, ShowtimeId};
use crate::inventory::{AreaCounts, Cell, Inventory, PlaceState};
use crate::plan::Plan;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::loader::Loading;
use crate::store::table::{Journal, Owner};
use crate::waitlist::{inviting, sharing};

/// See the module's page.
#[derive(Debug, Clone, Default)]
pub(crate) struct Inventories {
    all: ChunkMap<ShowtimeId, Arc<Inventory>>,
    /// The places of each plan that something takes place on, all free: what showtimes begin with, and share.
    free: ChunkMap<PlanId, Arc<Inventory>>,
}

impl Inventories {
    pub(crate) fn get(&self, showtime: &ShowtimeId) -> Option<&Arc<Inventory>> {
        self.all.get(showtime)
    }

    fn get_mut(&mut self, showtime: &ShowtimeId) -> Option<&mut Inventory> {
        self.all.get_mut(showtime).map(Arc::make_mut)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&ShowtimeId, &Arc<Inventory>)> {
        self.all.iter()
    }

    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    /// The places of a showtime on a plan, all free, as of a log index.
    pub(crate) fn all_free(&mut self, showtime: ShowtimeId, plan: &Arc<Plan>, index: u64) -> Inventory {
        if let Some(kept) = self.free.get(&plan.id) {
            return kept.all_free_for(showtime, index);
        }
        let made = Inventory::new(showtime, plan.clone(), index);
        self.free.insert(plan.id, Arc::new(made.clone()));
        made
    }

    /// A showtime is new: all its places are free.
    pub(crate) fn open(&mut self, showtime: ShowtimeId, plan: &Arc<Plan>, index: u64) {
        let inventory = self.all_free(showtime, plan, index);
        self.all.insert(showtime, Arc::new(inventory));
    }

    /// A showtime is gone, and with it whatever anybody had there.
    pub(crate) fn close(&mut self, journal: &mut Journal, showtime: ShowtimeId) {
        if let Some(inventory) = self.all.remove(&showtime) {
            inventory.take_out(journal);
        }
    }

    /// Moves a showtime's places to another plan. `fresh` has that plan's places, all free.
    pub(crate) fn change_plan(&mut self, cx: &mut Context, showtime: ShowtimeId, fresh: Inventory, moving: &Moving) {
        if let Some(inventory) = self.get_mut(&showtime) {
            inventory.move_to(&mut cx.journal, cx.at.index, fresh, &moving.seats, &moving.areas);
        }
    }

    /// A plan is gone.
    pub(crate) fn forget_plan(&mut self, plan: PlanId) {
        self.free.remove(&plan);
    }

    /// Takes in what is stored of a showtime's places; what is not stored is free.
    pub(crate) fn finish(
        &mut self,
        loading: &mut Loading,
        showtime: ShowtimeId,
        plan: &Arc<Plan>,
    ) -> Result<(), String> {
        let stored = loading.places.remove(&showtime).unwrap_or_default();
        let fresh = self.all_free(showtime, plan, 0);
        let inventory = Inventory::load(fresh, stored.cells, stored.areas, &mut loading.journal)?;
        self.all.insert(showtime, Arc::new(inventory));
        Ok(())
    }
}

/// Places that are stored, until the plan that they are of is known.
#[derive(Debug, Default)]
pub(crate) struct StoredPlaces {
    /// Chunks of cells with their numbers.
    cells: Vec<(u32, Arc<Vec<u64>>)>,
    areas: Option<Arc<Vec<AreaCounts>>>,
}

/// Stretches of seats.
impl Owner<Vec<u64>> for Inventories {
    fn find(&self, (showtime, chunk): (ShowtimeId, u32)) -> Option<&Arc<Vec<u64>>> {
        self.get(&showtime)?.cells_record(chunk)
    }

    fn scan(&self) -> impl Iterator<Item = ((ShowtimeId, u32), &Arc<Vec<u64>>)> {
        self.iter().flat_map(|(id, inventory)| {
            (0..inventory.chunks()).filter_map(|chunk| Some(((*id, chunk), inventory.cells_record(chunk)?)))
        })
    }

    fn load(&mut self, loading: &mut Loading, (showtime, chunk): (ShowtimeId, u32), cells: Arc<Vec<u64>>) {
        loading.places.entry(showtime).or_default().cells.push((chunk, cells));
    }

    /// What is counted is checked with the places themselves.
    fn agrees(&self) -> bool {
        true
    }
}

/// Counts of areas.
impl Owner<Vec<AreaCounts>> for Inventories {
    fn find(&self, showtime: ShowtimeId) -> Option<&Arc<Vec<AreaCounts>>> {
        self.get(&showtime)?.areas_record()
    }

    fn scan(&self) -> impl Iterator<Item = (ShowtimeId, &Arc<Vec<AreaCounts>>)> {
        self.iter().filter_map(|(id, inventory)| Some((*id, inventory.areas_record()?)))
    }

    fn load(&mut self, loading: &mut Loading, showtime: ShowtimeId, areas: Arc<Vec<AreaCounts>>) {
        loading.places.entry(showtime).or_default().areas = Some(areas);
    }

    /// See above.
    fn agrees(&self) -> bool {
        true
    }
}

impl State {
    /// The places of a showtime.
    pub fn inventory(&self, id: ShowtimeId) -> Option<&Arc<Inventory>> {
        self.inventories.get(&id)
    }

    /// Moves places of one owner from one state to another and reports the change. The caller has checked that they
    /// are in the first state. Places that become free are offered to the waitlist before the command ends.
    pub(crate) fn move_places(
        &mut self,
        cx: &mut Context,
        showtime: ShowtimeId,
        owner: u64,
        (seats, areas): (impl Iterator<Item = u32> + Clone, impl Iterator<Item = AreaQuantity>),
        (from, to): (PlaceState, PlaceState),
    ) {
        let Some(inventory) = self.inventories.get_mut(&showtime) else { return };
        for seat in seats.clone() {
            inventory.set_seat(&mut cx.journal, cx.at.index, seat, Cell::new(to, owner));
        }
        let mut came_back = Vec::new();
        for AreaQuantity { area, quantity } in areas {
            if to == PlaceState::Free {
                came_back.push(AreaQuantity { area, quantity });
            }
            inventory.move_area(&mut cx.journal, cx.at.index, (area, quantity), from, to);
            let free = inventory.area(area).map_or(0, |a| a.free);
            cx.changes.push(Change::AreaChanged { showtime, area, free });
        }
        let seats: Vec<_> = seats.map(|seat| (seat, to)).collect();
        if to == PlaceState::Free && self.waitlists.waiting_count(showtime) > 0 {
            sharing::came_back(self, cx, showtime, (seats.iter().map(|(seat, _)| *seat), came_back));
        }
        if to == PlaceState::Free {
            inviting::look_again_to(self, cx, showtime);
        }
        if !seats.is_empty() {
            cx.changes.push(Change::SeatsChanged { showtime, seats });
        }
    }
}
