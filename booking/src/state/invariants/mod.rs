//! Checks all invariants of the state from scratch. This scans every record, and is meant for tests, the simulation and
//! the verification of backups.

use std::collections::BTreeMap;

use crate::catalogue::blocks::Block;
use crate::catalogue::images::Image;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::{Event, Showtime};
use crate::identity::organizations::Organization;
use crate::ids::{ImageId, ShowtimeId};
use crate::messages::mailings::timetable;
use crate::operations::archive::{ArchivedShowtime, ArchivedUses};
use crate::selling::holds::{Hold, HoldState};
use crate::selling::inventory::{Inventory, PlaceState};
use crate::selling::orders::{Order, OrderPart, Payment, TicketPlace, answers};
use crate::selling::promo_codes::{Voucher, redemption};
use crate::selling::waitlist::Waitlist;
use crate::state::State;
use crate::store::digest::Digest;
use crate::store::record::{Record, RecordKey};
use crate::store::table::Stored;

mod accounts;
mod archive;
mod audit;
mod booking_references;
mod books;
mod change_feed;
mod contacts;
mod customers;
mod exchanges;
mod extra_dates;
mod imports;
mod issuer;
mod mailings;
mod merchants;
mod messages;
mod money;
mod ownership;
mod packages;
mod queues;
mod waitlist;

pub use ownership::Ownership;

/// Returns a description of each broken invariant; empty if the state is consistent.
pub fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let owners = owners(state, &mut broken);
    for (id, inventory) in state.inventories.iter() {
        check_inventory(state, *id, inventory, owners.get(id), &mut broken);
    }
    check_indexes(state, &mut broken);
    check_images(state, &mut broken);
    check_prices(state, &mut broken);
    check_vouchers(state, &mut broken);
    broken.extend(archive::check(state));
    broken.extend(money::check(state));
    broken.extend(booking_references::check(state));
    broken.extend(books::check(state));
    broken.extend(accounts::check(state));
    broken.extend(issuer::check(state));
    broken.extend(messages::check(state));
    broken.extend(audit::check(state));
    broken.extend(waitlist::check(state));
    broken.extend(contacts::check(state));
    broken.extend(extra_dates::check(state));
    broken.extend(customers::check(state));
    broken.extend(mailings::check(state));
    broken.extend(imports::check(state));
    broken.extend(merchants::check(state));
    broken.extend(packages::check(state));
    broken.extend(queues::check(state));
    broken.extend(change_feed::check(state));
    check_certificates(state, &mut broken);
    check_digest(state, &mut broken);
    broken
}

fn check_certificates(state: &State, broken: &mut Vec<String>) {
    let all = state.certificates();
    let distinct: BTreeMap<_, _> = all.iter().map(|entry| ((&entry.domain, &entry.directory), entry)).collect();
    if distinct.len() != all.len() || all.len() > crate::limits::CERTIFICATES_MAX {
        broken.push(format!("{} certificates are stored for {} domains and authorities", all.len(), distinct.len()));
    }
}

/// The places of one showtime according to their owners: the expected cell of each seat, and the count of each area by
/// state.
#[derive(Default)]
struct Owned {
    seats: BTreeMap<u32, (PlaceState, u64)>,
    areas: BTreeMap<(u16, PlaceState), u32>,
}

fn owners(state: &State, broken: &mut Vec<String>) -> BTreeMap<ShowtimeId, Owned> {
    let mut all: BTreeMap<ShowtimeId, Owned> = BTreeMap::new();
    let mut own = |showtime,
                   seats: &mut dyn Iterator<Item = u32>,
                   areas: &mut dyn Iterator<Item = (u16, u32)>,
                   kind: PlaceState,
                   serial| {
        let owned = all.entry(showtime).or_default();
        for seat in seats {
            if owned.seats.insert(seat, (kind, serial)).is_some() {
                broken.push(format!("seat {seat} of {showtime} has two owners"));
            }
        }
        for (area, n) in areas {
            *owned.areas.entry((area, kind)).or_default() += n;
        }
    };
    let priced = |p: &PricedPlaces| {
        let seats: Vec<u32> = p.seats.iter().map(|s| s.seat).collect();
        let areas: Vec<(u16, u32)> = p.areas.iter().map(|a| (a.area, a.quantity)).collect();
        (seats.into_iter(), areas.into_iter())
    };
    let mut plans = Vec::new();
    for (_, hold) in Hold::scan(state).filter(|(_, h)| h.state == HoldState::Active) {
        plans.push((hold.showtime, hold.places.plan));
        let (mut seats, mut areas) = priced(&hold.places);
        own(hold.showtime, &mut seats, &mut areas, PlaceState::Held, hold.serial);
    }
    for (order, part, index) in Order::scan(state)
        .filter(|(_, o)| o.place_state().is_some())
        .flat_map(|(_, o)| o.parts.iter().zip(0_u16..).map(move |(part, index)| (o, part, index)))
    {
        plans.push((part.showtime, part.places.plan));
        if order.place_state() == Some(PlaceState::Held) {
            let (mut seats, mut areas) = priced(&part.places);
            own(part.showtime, &mut seats, &mut areas, PlaceState::Held, part.serial);
            continue;
        }
        for ticket in order.tickets.iter().filter(|t| t.part == index && t.is_valid()) {
            let (seat, area) = match ticket.place {
                TicketPlace::Seat(seat) => (Some(seat), None),
                TicketPlace::Area(area) => (None, Some((area, 1))),
            };
            own(part.showtime, &mut seat.into_iter(), &mut area.into_iter(), PlaceState::Sold, part.serial);
        }
    }
    for (id, summary) in ArchivedShowtime::scan(state) {
        let mut areas = summary.areas.counts().map(|(area, count)| (*area, count));
        own(id, &mut std::iter::empty(), &mut areas, PlaceState::Sold, crate::selling::orders::NO_SERIAL);
    }
    for (_, block) in Block::scan(state) {
        plans.push((block.showtime, block.plan));
        let mut seats = block.seats.iter().copied();
        let mut areas = block.areas.iter().map(|a| (a.area, a.quantity));
        own(block.showtime, &mut seats, &mut areas, PlaceState::Blocked, block.serial);
    }
    for (_, list) in Waitlist::scan(state) {
        plans.push((list.showtime, list.plan));
        let mut seats = list.seats.iter().copied();
        let mut areas = list.areas.iter().map(|a| (a.area, a.quantity));
        own(list.showtime, &mut seats, &mut areas, PlaceState::Held, list.serial);
    }
    for (showtime, plan) in plans {
        let showtime_plan = state.showtime(showtime).map(|s| s.details.plan);
        let inventory_plan = state.inventory(showtime).map(|i| i.plan().id);
        if showtime_plan != Some(plan) || inventory_plan != Some(plan) {
            broken.push(format!("places of {showtime} are numbered by {plan}, its plan is {showtime_plan:?}"));
        }
    }
    all
}

fn check_inventory(
    state: &State,
    id: ShowtimeId,
    inventory: &Inventory,
    owned: Option<&Owned>,
    broken: &mut Vec<String>,
) {
    let empty = Owned::default();
    let (owned, archived) = (owned.unwrap_or(&empty), state.archived_showtime(id));
    for (seat, cell) in inventory.seats().enumerate() {
        let is_archived = archived.is_some_and(|summary| summary.has_seat(seat as u32));
        let claim = owned.seats.get(&(seat as u32)).copied();
        if is_archived && claim.is_some() {
            broken.push(format!("seat {seat} of {id} has two owners"));
        }
        let expected = claim.unwrap_or((if is_archived { PlaceState::Sold } else { PlaceState::Free }, 0));
        if (cell.state(), cell.owner()) != expected {
            let shown = (cell.state(), cell.owner());
            broken.push(format!("seat {seat} of {id} shows {shown:?}, its owner says {expected:?}"));
        }
    }
    for (index, (area, counts)) in inventory.plan().areas.iter().zip(inventory.areas()).enumerate() {
        let count_of = |kind| owned.areas.get(&(index as u16, kind)).copied().unwrap_or(0);
        let expected = (count_of(PlaceState::Held), count_of(PlaceState::Sold), count_of(PlaceState::Blocked));
        let sum = counts.free + counts.held + counts.sold + counts.blocked;
        if (counts.held, counts.sold, counts.blocked) != expected || sum != area.capacity {
            broken.push(format!("area {index} of {id} shows {counts:?}, its owners say {expected:?}"));
        }
    }
    let mut fresh = Inventory::load(
        Inventory::new(id, inventory.plan().clone(), 0),
        (0..inventory.chunks()).filter_map(|c| Some((c, inventory.cells_record(c)?.clone()))),
        inventory.areas_record().cloned(),
        archived.map_or(&[], |summary| &summary.seats),
        &mut crate::store::table::Journal::default(),
    );
    match &mut fresh {
        Err(error) => broken.push(error.to_string()),
        Ok(fresh) => {
            let same = fresh.total() == inventory.total()
                && fresh.by_category() == inventory.by_category()
                && fresh.by_section() == inventory.by_section()
                && fresh.has_same_free_seats(inventory);
            if !same {
                broken.push(format!("the kept counts of {id} differ from a fresh count"));
            }
        }
    }
    if inventory.total().total() != inventory.plan().places() {
        broken.push(format!("free, held, sold and blocked of {id} do not add up to its places"));
    }
}

/// Checks that every index matches the records that it is derived from.
fn check_indexes(state: &State, broken: &mut Vec<String>) {
    for kind in state.misfiled() {
        broken.push(format!("what is derived of the records of the kind {kind} does not agree with them"));
    }
    if !timetable::is_consistent(state) {
        broken.push("what is due next of organizations is not what their schedules and showtimes say".to_owned());
    }
    let with_places = Showtime::scan(state).filter(|(id, _)| state.inventory(*id).is_some()).count();
    if with_places != Showtime::scan(state).count() || with_places != state.inventories.len() {
        broken.push("showtimes without places, or places without a showtime".to_owned());
    }
}

/// Checks that each image's reference count matches its references, and that exactly the unused images are scheduled
/// for purging.
fn check_images(state: &State, broken: &mut Vec<String>) {
    let mut uses: BTreeMap<ImageId, u32> = BTreeMap::new();
    let brands = Organization::scan(state).flat_map(|(_, organization)| organization.brand.images());
    let views = state.venues().flat_map(|venue| venue.views.iter().flatten()).map(|view| &view.image);
    for reference in Event::scan(state).flat_map(|(_, e)| &e.details.images).chain(brands).chain(views) {
        *uses.entry(reference.image).or_default() += 1;
    }
    for (id, image) in Image::scan(state) {
        let counted = uses.remove(&id).unwrap_or(0);
        if image.uses != counted || image.unused_since_ms.is_some() != (counted == 0) {
            broken.push(format!("{id} is shown {counted} times, and says {}", image.uses));
        }
    }
    if let Some((id, _)) = uses.first_key_value() {
        broken.push(format!("{id} is shown and not there"));
    }
}

/// Checks that the lines of every hold and order match a stored version of the prices, and that answers fit their
/// questions.
fn check_prices(state: &State, broken: &mut Vec<String>) {
    let agrees = |showtime, places: &PricedPlaces| {
        state.prices_of(showtime, places.prices).is_some_and(|prices| places.is_consistent(&prices))
    };
    // An ended hold can briefly outlive its deleted showtime.
    let is_checkable = |hold: &Hold| hold.state == HoldState::Active || state.showtime(hold.showtime).is_some();
    for (id, hold) in Hold::scan(state).filter(|(_, hold)| is_checkable(hold) && !agrees(hold.showtime, &hold.places)) {
        broken.push(format!("the lines of {id} are not what its prices say: {:?}", hold.places));
    }
    for (id, order) in Order::scan(state) {
        let comp = order.payment == Payment::Comp;
        let is_correct = |part: &OrderPart| agrees(part.showtime, &part.places);
        if !order.parts.iter().all(is_correct)
            || order.first_parts().iter().any(|part| part.places.complimentary != comp)
        {
            broken.push(format!("the lines of {id} are not what its prices say: {:?}", order.parts));
        }
        if !answers::are_valid(order) {
            broken.push(format!("{id} has answers that its questions do not take: {:?}", order.questions));
        }
    }
}

/// Checks that each voucher's counters equal the numbers of active holds and of orders that use the voucher.
fn check_vouchers(state: &State, broken: &mut Vec<String>) {
    let (mut held, mut ordered) = (BTreeMap::<_, u32>::new(), BTreeMap::<_, u32>::new());
    for (_, hold) in Hold::scan(state).filter(|(_, h)| h.state == HoldState::Active) {
        if let Some(voucher) = hold.places.voucher() {
            *held.entry(voucher).or_default() += 1;
        }
    }
    let owning = Order::scan(state).filter(|(_, order)| order.place_state().is_some());
    for voucher in owning.flat_map(|(_, order)| redemption::uses(&order.parts)) {
        *ordered.entry(voucher).or_default() += 1;
    }
    for ((voucher, buyer), _) in ArchivedUses::scan(state) {
        *ordered.entry(voucher).or_default() += state.archived_voucher_uses(voucher, buyer);
    }
    for (id, voucher) in Voucher::scan(state) {
        let used = (held.remove(&id).unwrap_or(0), ordered.remove(&id).unwrap_or(0));
        if used != (voucher.held, voucher.ordered) {
            broken.push(format!("{id} says {} held, {} ordered; it is {used:?}", voucher.held, voucher.ordered));
        }
    }
    if !held.is_empty() || !ordered.is_empty() {
        broken.push(format!("holds or orders use vouchers that are not there: {held:?} {ordered:?}"));
    }
}

/// Checks that the incrementally maintained digest equals one calculated from scratch.
fn check_digest(state: &State, broken: &mut Vec<String>) {
    let mut digest = Digest::default();
    state.records(&mut |key, record| match (key, &record) {
        (RecordKey::Meta, _) => {}
        // Seats and areas are hashed individually, so that changing one place does not rehash the whole record.
        (RecordKey::Cells(id, chunk), Record::Cells(cells)) => {
            let first = chunk * crate::selling::inventory::CELLS_PER_RECORD as u32;
            for (seat, cell) in (first..).zip(cells.iter()).filter(|(_, cell)| **cell != 0) {
                digest.add((id, seat, *cell));
            }
        }
        (RecordKey::Areas(id), _) => {
            if let Some(inventory) = state.inventory(id) {
                inventory.digest_areas(&mut digest);
            }
        }
        _ => record.add_to(&mut digest, key),
    });
    if digest != state.stored_digest() {
        broken.push("the kept digest differs from one made from scratch".to_owned());
    }
}
