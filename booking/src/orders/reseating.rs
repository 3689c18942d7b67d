//! Tickets that staff move to other places of their showtime, and swap, in one command: all or none.
//! No money moves: a ticket stays what it was bought as, at what it cost. Its code stays good, for it names no place.

use std::collections::{BTreeMap, BTreeSet};

use crate::blocks::{self, Block};
use crate::command::{Actor, Reseat};
use crate::holds::{self, FromBlock};
use crate::ids::{OrderId, TicketId};
use crate::inventory::{Inventory, PlaceState};
use crate::orders::{Order, OrderStep, TicketPlace, add_step, change};
use crate::plan::Plan;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{letters, limits, text};

/// A ticket on its way.
struct Move {
    order: OrderId,
    ticket: TicketId,
    /// Names its owner in the cells.
    serial: u64,
    from: TicketPlace,
    to: TicketPlace,
}

pub(crate) fn reseat(state: &mut State, cx: &mut Context, actor: Actor, c: &Reseat) -> Result<(), Rejection> {
    holds::expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.ok_or(Rejection::NotFound(Thing::Showtime))?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    text::count("moves", c.moves.len(), 1, limits::RESEATS_MAX)?;
    let inventory = state.inventory(c.showtime).ok_or(Rejection::NotFound(Thing::Showtime))?;
    let plan = inventory.plan().clone();
    let mut moves = find(state, c)?;
    check_seats(inventory, &moves, c.opens_blocks)?;
    check_areas(inventory, &moves)?;
    moves.retain(|one| one.from != one.to);
    let blocked = blocked(state, c, &moves);

    // All leave before anybody sits down: so places are swapped.
    for one in &moves {
        state.move_places(cx, c.showtime, one.serial, one.from.apart(), (PlaceState::Sold, PlaceState::Free));
    }
    for from in &blocked {
        blocks::take_out(state, cx, from);
        let seats = from.seats.iter().copied();
        let places = (seats, std::iter::empty());
        state.move_places(cx, c.showtime, 0, places, (PlaceState::Blocked, PlaceState::Free));
    }
    let mut by_order: BTreeMap<OrderId, Vec<&Move>> = BTreeMap::new();
    for one in &moves {
        state.move_places(cx, c.showtime, one.serial, one.to.apart(), (PlaceState::Free, PlaceState::Sold));
        by_order.entry(one.order).or_default().push(one);
    }
    for (id, moves) in by_order {
        let tickets: Vec<TicketId> = moves.iter().map(|one| one.ticket).collect();
        change(state, cx, id, |order, now_ms| {
            for one in moves {
                put(order, one);
                let step = OrderStep::Reseated(one.ticket, label(&plan, one.from), label(&plan, one.to));
                add_step(order, now_ms, actor, step);
            }
        });
        letters::orders::reseated(state, cx, id, &tickets);
    }
    Ok(())
}

/// The tickets, each valid, of this showtime and named once.
fn find(state: &State, c: &Reseat) -> Result<Vec<Move>, Rejection> {
    let mut named = BTreeSet::new();
    let mut moves = Vec::with_capacity(c.moves.len());
    for (id, to) in &c.moves {
        let order = state.order_of_ticket(*id).filter(|order| order.organization == c.organization);
        let ticket = order.and_then(|order| Some((order, order.ticket(*id)?)));
        let found =
            ticket.and_then(|(order, ticket)| Some((order, ticket, order.parts.get(usize::from(ticket.part))?)));
        let found = found.filter(|(.., part)| part.showtime == c.showtime);
        let (order, ticket, part) = found.ok_or(Rejection::NotFound(Thing::Ticket))?;
        if !ticket.is_valid() {
            return Err(Conflict::TicketWithoutSeat.into());
        }
        if !named.insert(*id) {
            return Err(Violation::DuplicateTicket.into());
        }
        moves.push(Move { order: order.id, ticket: *id, serial: part.serial, from: ticket.place, to: *to });
    }
    Ok(moves)
}

/// Every seat is there, is given to one ticket, and is free, left by another ticket, or blocked and may be had.
fn check_seats(inventory: &Inventory, moves: &[Move], opens_blocks: bool) -> Result<(), Rejection> {
    let seats = |place: fn(&Move) -> TicketPlace| moves.iter().filter_map(move |one| place(one).apart().0.next());
    let left: BTreeSet<u32> = seats(|one| one.from).collect();
    let (mut given, mut taken) = (BTreeSet::new(), Vec::new());
    for seat in seats(|one| one.to) {
        let cell = inventory.seat(seat).ok_or(Rejection::NotFound(Thing::Place))?;
        if !given.insert(seat) {
            return Err(Violation::DuplicatePlace.into());
        }
        let to_be_had = match cell.state() {
            PlaceState::Free => true,
            PlaceState::Blocked => opens_blocks,
            PlaceState::Held | PlaceState::Sold => left.contains(&seat),
        };
        if !to_be_had {
            taken.push(seat);
        }
    }
    if taken.is_empty() { Ok(()) } else { Err(Rejection::SeatsTaken(taken)) }
}

/// Every area is there, and has enough places with those that are left.
fn check_areas(inventory: &Inventory, moves: &[Move]) -> Result<(), Rejection> {
    let count = |place: fn(&Move) -> TicketPlace, area| {
        moves.iter().filter(|one| place(one) == TicketPlace::Area(area)).count() as u32
    };
    for one in moves {
        let TicketPlace::Area(area) = one.to else { continue };
        let free = inventory.area(area).ok_or(Rejection::NotFound(Thing::Place))?.free + count(|one| one.from, area);
        let wanted = count(|one| one.to, area);
        if wanted > free {
            return Err(Rejection::NotEnoughPlaces { wanted, free });
        }
    }
    Ok(())
}

/// What of the new places is taken out of which block.
fn blocked(state: &State, c: &Reseat, moves: &[Move]) -> Vec<FromBlock> {
    let Some(inventory) = state.inventory(c.showtime) else { return Vec::new() };
    let mut by_serial: BTreeMap<u64, Vec<u32>> = BTreeMap::new();
    for seat in moves.iter().filter_map(|one| one.to.apart().0.next()) {
        if let Some(cell) = inventory.seat(seat).filter(|cell| cell.state() == PlaceState::Blocked) {
            by_serial.entry(cell.owner()).or_default().push(seat);
        }
    }
    if by_serial.is_empty() {
        return Vec::new();
    }
    let from = |block: &Block| {
        let seats = by_serial.get(&block.serial)?.clone().into();
        Some(FromBlock { block: block.id, serial: block.serial, seats, areas: Box::default() })
    };
    state.blocks_of(c.showtime).filter_map(|block| from(block)).collect()
}

fn put(order: &mut Order, one: &Move) {
    let Some(ticket) = order.tickets.iter_mut().find(|ticket| ticket.id == one.ticket) else { return };
    ticket.place = one.to;
    if let Some(part) = order.parts.get_mut(usize::from(ticket.part)) {
        // What staff give to somebody else, or back to the public, is no longer of the block.
        let _ = blocks::part_with(&mut part.from_block, one.from);
        part.places.reseat(ticket.line, one.from, one.to);
    }
}

/// What people call a place.
fn label(plan: &Plan, place: TicketPlace) -> Box<str> {
    match place {
        TicketPlace::Seat(seat) => plan.label(seat).into(),
        TicketPlace::Area(area) => {
            plan.areas.get(usize::from(area)).map_or_else(Box::default, |area| area.name.clone())
        }
    }
}
