//! The inventories of all showtimes, and `State::move_places`, through which places change their state.

use super::{PlaceSet, Transition};
use std::sync::Arc;

use crate::catalogue::plan_migration::PlanMigration;
use crate::catalogue::plans::Plan;
use crate::command::AreaQuantity;
use crate::command::change::Change;
use crate::finance::refunds::resale::PlaceMove;
use crate::ids::{PlanId, ShowtimeId};
use crate::selling::inventory::{AreaCounts, Cell, Inventory, PlaceState};
use crate::selling::orders::TicketPlace;
use crate::selling::waitlist::{allocation, inviting};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::loader::{LoadError, Loading};
use crate::store::table::{Journal, Owner};

#[derive(Debug, Clone, Default)]
pub(crate) struct Inventories {
    all: ChunkMap<ShowtimeId, Arc<Inventory>>,
    /// One all-free inventory for each plan in use. New showtimes start as copies of it and share its memory.
    free_by_plan: ChunkMap<PlanId, Arc<Inventory>>,
}

impl Inventories {
    pub(crate) fn get(&self, showtime: &ShowtimeId) -> Option<&Arc<Inventory>> {
        self.all.get(showtime)
    }

    pub(super) fn get_mut(&mut self, showtime: &ShowtimeId) -> Option<&mut Inventory> {
        self.all.get_mut(showtime).map(Arc::make_mut)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&ShowtimeId, &Arc<Inventory>)> {
        self.all.iter()
    }

    pub(crate) fn len(&self) -> usize {
        self.all.len()
    }

    /// An all-free inventory for a showtime on a plan, as of log index `index`.
    pub(crate) fn all_free(&mut self, showtime: ShowtimeId, plan: &Arc<Plan>, index: u64) -> Inventory {
        if let Some(cached) = self.free_by_plan.get(&plan.id) {
            return cached.all_free_for(showtime, index);
        }
        let created = Inventory::new(showtime, plan.clone(), index);
        self.free_by_plan.insert(plan.id, Arc::new(created.clone()));
        created
    }

    /// Adds the inventory of a new showtime, with all places free.
    pub(crate) fn create(&mut self, showtime: ShowtimeId, plan: &Arc<Plan>, index: u64) {
        let inventory = self.all_free(showtime, plan, index);
        self.all.insert(showtime, Arc::new(inventory));
    }

    pub(crate) fn remove(&mut self, journal: &mut Journal, showtime: ShowtimeId) {
        if let Some(inventory) = self.all.remove(&showtime) {
            inventory.remove_from_journal(journal);
        }
    }

    /// Migrates a showtime's places to another plan. `fresh` is an all-free inventory on that plan.
    pub(crate) fn change_plan(
        &mut self,
        cx: &mut Context,
        showtime: ShowtimeId,
        fresh: Inventory,
        migration: &PlanMigration,
    ) {
        if let Some(inventory) = self.get_mut(&showtime) {
            inventory.move_to(&mut cx.journal, cx.at.index, fresh, &migration.seats, &migration.areas);
        }
    }

    /// Drops the cached all-free inventory of a deleted plan.
    pub(crate) fn remove_plan(&mut self, plan: PlanId) {
        self.free_by_plan.remove(&plan);
    }

    /// Builds a showtime's inventory from its loaded records. Places without a record are free.
    pub(crate) fn finish_loading(
        &mut self,
        loading: &mut Loading,
        showtime: ShowtimeId,
        plan: &Arc<Plan>,
        archived_seats: &[u64],
    ) -> Result<(), LoadError> {
        let stored = loading.places.remove(&showtime).unwrap_or_default();
        let fresh = self.all_free(showtime, plan, 0);
        let inventory = Inventory::load(fresh, stored.cells, stored.areas, archived_seats, &mut loading.journal)?;
        self.all.insert(showtime, Arc::new(inventory));
        Ok(())
    }
}

/// The loaded records of an inventory, buffered until its plan is known.
#[derive(Debug, Default)]
pub(crate) struct StoredPlaces {
    /// Chunks of cells with their chunk numbers.
    cells: Vec<(u32, Arc<Vec<u64>>)>,
    areas: Option<Arc<Vec<AreaCounts>>>,
}

/// The records for chunks of seat cells.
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

    /// The derived counts are checked by the inventory invariants instead.
    fn agrees(&self) -> bool {
        true
    }
}

/// The records for area counts.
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

    /// The derived counts are checked by the inventory invariants instead.
    fn agrees(&self) -> bool {
        true
    }
}

impl State {
    pub fn inventory(&self, id: ShowtimeId) -> Option<&Arc<Inventory>> {
        self.inventories.get(&id)
    }

    /// Moves places of one owner from one state to another and emits the changes. The caller has checked that the
    /// places are in the state `from`. Places that become free are offered to the waitlist before the command ends.
    pub(crate) fn move_places(
        &mut self,
        cx: &mut Context,
        showtime: ShowtimeId,
        owner: u64,
        PlaceSet { seats, areas }: PlaceSet<impl Iterator<Item = u32> + Clone, impl Iterator<Item = AreaQuantity>>,
        Transition { from, to }: Transition,
    ) {
        let is_sold = to == PlaceState::Sold;
        let has_returns = (is_sold || to == PlaceState::Free) && self.has_open_returns(showtime);
        let is_vacated = from == PlaceState::Sold;
        let may_be_claimed = (to == PlaceState::Free || (is_vacated && to == PlaceState::Blocked))
            && self.lost_sales.has_claims()
            && self.follows(crate::rules_version::LOST_CHANGES);
        let claiming = |place| may_be_claimed.then(|| self.lost_sales.claiming(showtime, place)).into_iter().flatten();
        let for_resale =
            |place, count| has_returns.then_some(PlaceMove { showtime, place, count, is_sold, is_vacated });
        let Some(inventory) = self.inventories.get_mut(&showtime) else { return };
        for seat in seats.clone() {
            cx.resale_moves.extend(for_resale(TicketPlace::Seat(seat), 1));
            cx.lost_sales_to_block.extend(claiming(TicketPlace::Seat(seat)));
            inventory.set_seat(&mut cx.journal, cx.at.index, seat, Cell::new(to, owner));
        }
        let mut freed_areas = Vec::new();
        for AreaQuantity { area, quantity } in areas {
            cx.resale_moves.extend(for_resale(TicketPlace::Area(area), quantity));
            if to == PlaceState::Free {
                freed_areas.push(AreaQuantity { area, quantity });
                // While an area has free places, every lost sale has got its own.
                if inventory.area(area).is_some_and(|counts| counts.free == 0) {
                    cx.lost_sales_to_block.extend(claiming(TicketPlace::Area(area)));
                }
            }
            inventory.move_area(&mut cx.journal, cx.at.index, area, quantity, from, to);
            let free = inventory.area(area).map_or(0, |a| a.free);
            cx.changes.push(Change::AreaChanged { showtime, area, free });
        }
        let seats: Vec<_> = seats.map(|seat| (seat, to)).collect();
        if to == PlaceState::Free && self.waitlists.waiting_count(showtime) > 0 {
            allocation::places_freed(self, cx, showtime, seats.iter().map(|(seat, _)| *seat), freed_areas);
        }
        if to == PlaceState::Free {
            inviting::restart_to(self, cx, showtime);
        }
        if !seats.is_empty() {
            cx.changes.push(Change::SeatsChanged { showtime, seats });
        }
    }
}
