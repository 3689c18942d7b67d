//! Follows who owns each place from one command to the next, so that a replay can check every moment of a sale. It
//! reads only the owners' own records, never the inventory by which the rules decide.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalogue::prices::places::PricedPlaces;
use crate::ids::ShowtimeId;
use crate::selling::holds::HoldState;
use crate::selling::inventory::PlaceState;
use crate::selling::orders::{Order, TicketPlace};
use crate::state::State;
use crate::store::record::{Record, RecordKey};

/// A seat, or a number of places in an area.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Claim {
    showtime: ShowtimeId,
    place: TicketPlace,
    count: u32,
}

#[derive(Debug, Default)]
pub struct Ownership {
    claims: BTreeMap<RecordKey, Vec<Claim>>,
    seats: BTreeMap<(ShowtimeId, u32), RecordKey>,
    areas: BTreeMap<(ShowtimeId, u16), u32>,
}

impl Ownership {
    /// Starts from a state. Also returns the places that already have too many owners.
    pub fn of(state: &State) -> (Self, Vec<String>) {
        let (mut ownership, mut owners) = (Self::default(), Vec::new());
        state.records(&mut |key, _| owners.extend(Some(key).filter(can_own)));
        let broken = ownership.update(state, &owners);
        (ownership, broken)
    }

    /// Takes in the records that a command has touched, and returns the places that now have too many owners.
    pub fn update(&mut self, state: &State, touched: &[RecordKey]) -> Vec<String> {
        let owners: BTreeSet<RecordKey> = touched.iter().copied().filter(can_own).collect();
        // One command can move a place from one owner to another, so all of them let go first.
        for owner in &owners {
            for claim in self.claims.remove(owner).unwrap_or_default() {
                self.release(*owner, claim);
            }
        }
        let mut broken = Vec::new();
        for owner in owners {
            let claims = state.record_in_memory(&owner).map_or_default(|record| claims(&record));
            broken.extend(claims.iter().filter_map(|claim| self.take(state, owner, *claim)));
            if !claims.is_empty() {
                self.claims.insert(owner, claims);
            }
        }
        broken
    }

    fn release(&mut self, owner: RecordKey, Claim { showtime, place, count }: Claim) {
        match place {
            TicketPlace::Seat(seat) => {
                if self.seats.get(&(showtime, seat)) == Some(&owner) {
                    self.seats.remove(&(showtime, seat));
                }
            }
            TicketPlace::Area(area) => {
                let taken = self.areas.entry((showtime, area)).or_default();
                *taken = taken.saturating_sub(count);
            }
        }
    }

    fn take(&mut self, state: &State, owner: RecordKey, Claim { showtime, place, count }: Claim) -> Option<String> {
        let plan = || Some(state.inventory(showtime)?.plan());
        let archived = state.archived_showtime(showtime);
        let archived_owner =
            |seat| archived.filter(|all| all.has_seat(seat)).map(|_| RecordKey::ArchivedShowtime(showtime));
        match place {
            TicketPlace::Seat(seat) => {
                self.seats.insert((showtime, seat), owner).or(archived_owner(seat)).map(|other| {
                    let label = plan().map_or_else(|| seat.to_string(), |plan| plan.label(seat));
                    format!("seat {label} of {showtime} has two owners, {other:?} and {owner:?}")
                })
            }
            TicketPlace::Area(area) => {
                let taken = self.areas.entry((showtime, area)).or_default();
                *taken += count;
                let archived = archived.and_then(|summary| summary.areas.counts().find(|(own, _)| **own == area));
                let taken = *taken + archived.map_or(0, |(_, count)| count);
                let capacity = plan().and_then(|plan| plan.areas.get(usize::from(area))).map_or(0, |a| a.capacity);
                (taken > capacity)
                    .then(|| format!("area {area} of {showtime} has {taken} owners for {capacity} places"))
            }
        }
    }
}

fn can_own(key: &RecordKey) -> bool {
    matches!(key, RecordKey::Hold(_) | RecordKey::Order(_) | RecordKey::Block(_) | RecordKey::Waitlist(_))
}

fn claims(record: &Record) -> Vec<Claim> {
    if let Record::Hold(hold) = record
        && hold.state == HoldState::Active
    {
        priced(hold.showtime, &hold.places)
    } else if let Record::Order(order) = record {
        of_order(order)
    } else if let Record::Block(block) = record {
        listed(block.showtime, block.seats.iter().copied(), block.areas.iter().map(|a| (a.area, a.quantity)))
    } else if let Record::Waitlist(list) = record {
        listed(list.showtime, list.seats.iter().copied(), list.areas.iter().map(|a| (a.area, a.quantity)))
    } else {
        Vec::new()
    }
}

fn of_order(order: &Order) -> Vec<Claim> {
    let Some(place_state) = order.place_state() else { return Vec::new() };
    if place_state == PlaceState::Held {
        return order.parts.iter().flat_map(|part| priced(part.showtime, &part.places)).collect();
    }
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid());
    valid
        .filter_map(|ticket| {
            Some(Claim { showtime: order.parts.get(usize::from(ticket.part))?.showtime, place: ticket.place, count: 1 })
        })
        .collect()
}

fn priced(showtime: ShowtimeId, places: &PricedPlaces) -> Vec<Claim> {
    listed(showtime, places.seats.iter().map(|s| s.seat), places.areas.iter().map(|a| (a.area, a.quantity)))
}

fn listed(
    showtime: ShowtimeId,
    seats: impl Iterator<Item = u32>,
    areas: impl Iterator<Item = (u16, u32)>,
) -> Vec<Claim> {
    let seats = seats.map(|seat| Claim { showtime, place: TicketPlace::Seat(seat), count: 1 });
    seats.chain(areas.map(|(area, count)| Claim { showtime, place: TicketPlace::Area(area), count })).collect()
}
