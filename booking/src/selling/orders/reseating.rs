//! Staff move tickets to other places at the same showtime, or swap them, atomically in one command. No money moves:
//! each ticket keeps its type and price. Its code stays valid, because the code does not contain the place.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalogue::blocks::{self, Block};
use crate::catalogue::plans::Plan;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, Reseat, text};
use crate::ids::{OrderId, TicketId};
use crate::selling::holds::{self, FromBlock};
use crate::selling::inventory::{Inventory, PlaceSet, PlaceState, Transition};
use crate::selling::orders::{Order, OrderStep, TicketPlace, add_step, change};
use crate::state::{Context, State};
use crate::{limits, messages};

struct Move {
    order: OrderId,
    ticket: TicketId,
    /// The serial number that owns the place in the inventory.
    serial: u64,
    from: TicketPlace,
    to: TicketPlace,
}

pub(crate) fn reseat(state: &mut State, cx: &mut Context, actor: Actor, c: &Reseat) -> Result<(), Rejection> {
    holds::expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    text::count("moves", c.moves.len(), 1, limits::RESEATS_MAX)?;
    let inventory = state.inventory(c.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
    let plan = inventory.plan().clone();
    let mut moves = resolve_moves(state, c)?;
    check_seats(inventory, &moves, |owner| {
        c.allow_blocked && state.blocks_of(c.showtime).any(|block| block.serial == owner)
    })?;
    check_areas(inventory, &moves)?;
    moves.retain(|ticket_move| ticket_move.from != ticket_move.to);
    let blocked = seats_from_blocks(state, c, &moves);

    // Free all old places before taking any new one, so that tickets can swap places.
    for ticket_move in &moves {
        state.move_places(
            cx,
            c.showtime,
            ticket_move.serial,
            ticket_move.from.seats_and_areas(),
            Transition { from: PlaceState::Sold, to: PlaceState::Free },
        );
    }
    for from in &blocked {
        blocks::remove_places(state, cx, from);
        let seats = from.seats.iter().copied();
        let places = PlaceSet { seats, areas: std::iter::empty() };
        state.move_places(cx, c.showtime, 0, places, Transition { from: PlaceState::Blocked, to: PlaceState::Free });
    }
    let mut by_order: BTreeMap<OrderId, Vec<&Move>> = BTreeMap::new();
    for ticket_move in &moves {
        state.move_places(
            cx,
            c.showtime,
            ticket_move.serial,
            ticket_move.to.seats_and_areas(),
            Transition { from: PlaceState::Free, to: PlaceState::Sold },
        );
        by_order.entry(ticket_move.order).or_default().push(ticket_move);
    }
    for (id, moves) in by_order {
        let tickets: Vec<TicketId> = moves.iter().map(|ticket_move| ticket_move.ticket).collect();
        change(state, cx, id, |order, now_ms| {
            for ticket_move in moves {
                apply_move(order, now_ms, actor, &plan, ticket_move.ticket, ticket_move.to);
            }
        });
        messages::orders::notify_reseated(state, cx, id, &tickets);
    }
    Ok(())
}

/// Looks up the order and the current place of each ticket. Each ticket must be valid, belong to this showtime and
/// appear only once.
fn resolve_moves(state: &State, c: &Reseat) -> Result<Vec<Move>, Rejection> {
    let mut seen = BTreeSet::new();
    let mut moves = Vec::with_capacity(c.moves.len());
    for (id, to) in &c.moves {
        let order = state.order_of_ticket(*id).filter(|order| order.organization == c.organization);
        let ticket = order.and_then(|order| Some((order, order.ticket(*id)?)));
        let found =
            ticket.and_then(|(order, ticket)| Some((order, ticket, order.parts.get(usize::from(ticket.part))?)));
        let found = found.filter(|(.., part)| part.showtime == c.showtime);
        let (order, ticket, part) = found.ok_or(Rejection::NotFound(Resource::Ticket))?;
        if !ticket.is_valid() {
            return Err(Conflict::TicketWithoutSeat.into());
        }
        if !seen.insert(*id) {
            return Err(Violation::DuplicateTicket.into());
        }
        moves.push(Move { order: order.id, ticket: *id, serial: part.serial, from: ticket.place, to: *to });
    }
    Ok(moves)
}

/// Checks that each target seat exists and is assigned only once. It must be free, vacated by another move, or blocked
/// while `opens_blocks` is set.
fn check_seats(inventory: &Inventory, moves: &[Move], opens_block: impl Fn(u64) -> bool) -> Result<(), Rejection> {
    let seats = |place: fn(&Move) -> TicketPlace| {
        moves.iter().filter_map(move |ticket_move| place(ticket_move).seats_and_areas().seats.next())
    };
    let vacated: BTreeSet<u32> = seats(|ticket_move| ticket_move.from).collect();
    let (mut assigned, mut taken) = (BTreeSet::new(), Vec::new());
    for seat in seats(|ticket_move| ticket_move.to) {
        let cell = inventory.seat(seat).ok_or(Rejection::NotFound(Resource::Place))?;
        if !assigned.insert(seat) {
            return Err(Violation::DuplicatePlace.into());
        }
        let is_available = match cell.state() {
            PlaceState::Free => true,
            PlaceState::Blocked => opens_block(cell.owner()),
            PlaceState::Held | PlaceState::Sold => vacated.contains(&seat),
        };
        if !is_available {
            taken.push(seat);
        }
    }
    if taken.is_empty() { Ok(()) } else { Err(Rejection::SeatsTaken(taken)) }
}

/// Checks that each target area exists and has enough room, counting the places that other moves vacate.
fn check_areas(inventory: &Inventory, moves: &[Move]) -> Result<(), Rejection> {
    let count = |place: fn(&Move) -> TicketPlace, area| {
        moves.iter().filter(|ticket_move| place(ticket_move) == TicketPlace::Area(area)).count() as u32
    };
    for ticket_move in moves {
        let TicketPlace::Area(area) = ticket_move.to else { continue };
        let free = inventory.area(area).ok_or(Rejection::NotFound(Resource::Place))?.free
            + count(|ticket_move| ticket_move.from, area);
        let wanted = count(|ticket_move| ticket_move.to, area);
        if wanted > free {
            return Err(Rejection::NotEnoughPlaces { wanted, free });
        }
    }
    Ok(())
}

/// The target seats that have to be taken out of blocks, grouped by block.
fn seats_from_blocks(state: &State, c: &Reseat, moves: &[Move]) -> Vec<FromBlock> {
    let Some(inventory) = state.inventory(c.showtime) else { return Vec::new() };
    let mut by_serial: BTreeMap<u64, Vec<u32>> = BTreeMap::new();
    for seat in moves.iter().filter_map(|ticket_move| ticket_move.to.seats_and_areas().seats.next()) {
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

/// Gives a ticket another place in its order. The inventory is the caller's concern.
pub(crate) fn apply_move(order: &mut Order, now_ms: u64, actor: Actor, plan: &Plan, id: TicketId, to: TicketPlace) {
    let Some(ticket) = order.tickets.iter_mut().find(|ticket| ticket.id == id) else { return };
    let from = std::mem::replace(&mut ticket.place, to);
    if let Some(part) = order.parts.get_mut(usize::from(ticket.part)) {
        // The old place may now go to another buyer or back on sale, so it no longer returns to its block.
        let _ = blocks::split_off(&mut part.from_block, from);
        part.places.reseat(ticket.line, from, to);
    }
    add_step(order, now_ms, actor, OrderStep::Reseated((id, label(plan, from), label(plan, to)).into()));
}

/// The name of a place as it is recorded in the order's history: the seat's label or the area's name.
fn label(plan: &Plan, place: TicketPlace) -> Box<str> {
    match place {
        TicketPlace::Seat(seat) => plan.label(seat).into(),
        TicketPlace::Area(area) => {
            plan.areas.get(usize::from(area)).map_or_else(Box::default, |area| area.name.clone())
        }
    }
}
