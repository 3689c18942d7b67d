//! Keeps the places of a lost order off sale, in one block for each of its parts. Its buyer has paid, so holds and
//! other blocks give way.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use itertools::Itertools;

use super::{LostOrder, LostRefund, LostSale};
use crate::catalogue::blocks::{self, Block};
use crate::command::change::Change;
use crate::command::{Actor, AreaQuantity, BlockPlaces, UnblockPlaces};
use crate::finance::payments::{PaymentInput, reports};
use crate::ids::{BlockId, HoldId, ShowtimeId};
use crate::rules_version;
use crate::selling::holds::{self, FromBlock, HoldState};
use crate::selling::inventory::{Inventory, PlaceState, Transition};
use crate::selling::orders::{Order, OrderPart, TicketPlace};
use crate::state::{Context, State};

/// The start of the reason of these blocks. The booking reference follows it.
const REASON: &str = "Lost sale ";

impl Block {
    /// Somebody has paid for the places of such a block, so they are not sold, copied or released with house seats.
    pub(crate) fn is_for_lost_sale(&self) -> bool {
        self.reason.starts_with(REASON)
    }
}

/// The places of one part of a lost order that were not refunded.
struct Claim<'a> {
    order: &'a Order,
    part: &'a OrderPart,
    seats: Vec<u32>,
    areas: BTreeMap<u16, u32>,
}

impl Claim<'_> {
    fn reason(&self) -> String {
        format!("{REASON}{}", self.order.booking_reference())
    }

    /// `None` if the showtime is missing, or numbers its places by another plan.
    fn inventory<'s>(&self, state: &'s State) -> Option<&'s Inventory> {
        state.showtime(self.part.showtime).filter(|showtime| showtime.organization == self.order.organization)?;
        state
            .inventory(self.part.showtime)
            .map(|found| &**found)
            .filter(|found| found.plan().id == self.part.places.plan)
    }

    fn block<'s>(&self, state: &'s State) -> Option<&'s Arc<Block>> {
        let block = state.block(BlockId(self.part.hold.0))?;
        let is_own = (block.organization, block.showtime) == (self.order.organization, self.part.showtime);
        (is_own && *block.reason == self.reason()).then_some(block)
    }

    /// The seats, and the number of places in each area, that are not in the claim's block.
    fn unblocked(&self, state: &State) -> (Vec<u32>, BTreeMap<u16, u32>) {
        let (mut seats, mut areas) = (self.seats.clone(), self.areas.clone());
        if let Some(block) = self.block(state) {
            seats.retain(|seat| !block.seats.contains(seat));
            for blocked in &block.areas {
                areas.entry(blocked.area).and_modify(|left| *left = left.saturating_sub(blocked.quantity));
            }
        }
        areas.retain(|_, left| *left > 0);
        (seats, areas)
    }
}

impl LostSale {
    /// Whether a refund of a lost order has to wait for one of its exchanges.
    pub(super) fn follows_exchange(&self, refund: &LostRefund) -> bool {
        let sold: u32 = self.order.iter().flat_map(|lost| &lost.order.parts).map(|part| part.places.count()).sum();
        refund.contents.as_ref().is_some_and(|contents| u32::from(contents.tickets_issued) > sold)
    }

    /// The positions of the tickets that the refunds will void when the order is booked.
    pub fn refunded_tickets(&self) -> BTreeSet<u16> {
        // An order by transfer is booked as unpaid, so its refunds have to wait.
        let paid = self.order.iter().filter(|lost| lost.order.transfer().is_none());
        let count: u32 = paid.flat_map(|lost| &lost.order.parts).map(|part| part.places.count()).sum();
        let mut refunded = BTreeSet::new();
        for tickets in self.refunds.iter().filter(|refund| !self.follows_exchange(refund)).map(|refund| &refund.tickets)
        {
            if tickets.is_disjoint(&refunded) && tickets.iter().all(|nth| u32::from(*nth) < count) {
                refunded.extend(tickets);
            }
        }
        refunded
    }

    /// The place of each ticket that was not refunded, with the index of its part.
    pub fn places(&self) -> Vec<(u16, TicketPlace)> {
        let Some(order) = self.order.as_ref().map(|lost| &lost.order) else { return Vec::new() };
        let all: Vec<(u16, TicketPlace)> = if order.tickets.is_empty() {
            (0..)
                .zip(&order.parts)
                .flat_map(|(nth, part)| part.places.units().map(move |unit| (nth, unit.place)))
                .collect()
        } else {
            order.tickets.iter().map(|ticket| (ticket.part, ticket.place)).collect()
        };
        let refunded = self.refunded_tickets();
        (0..).zip(all).filter(|(nth, _)| !refunded.contains(nth)).map(|(_, place)| place).collect()
    }

    fn claims(&self) -> Vec<Claim<'_>> {
        let Some(order) = self.order.as_ref().map(|lost| &lost.order) else { return Vec::new() };
        let claim = |part| Claim { order, part, seats: Vec::new(), areas: BTreeMap::new() };
        let mut claims: Vec<Claim<'_>> = order.parts.iter().map(claim).collect();
        for (part, place) in self.places() {
            let Some(claim) = claims.get_mut(usize::from(part)) else { continue };
            match place {
                TicketPlace::Seat(seat) => claim.seats.push(seat),
                TicketPlace::Area(area) => *claim.areas.entry(area).or_default() += 1,
            }
        }
        claims
    }
}

/// Blocks as many of the sale's places as it can get.
pub(super) fn block(state: &mut State, cx: &mut Context, sale: &LostSale) {
    for claim in sale.claims() {
        let OrderPart { hold, showtime, .. } = *claim.part;
        if claim.inventory(state).is_none() {
            continue;
        }
        holds::expire_due(state, cx, showtime);
        release_hold(state, cx, showtime, hold);
        for seat in &claim.seats {
            end_holding(state, cx, showtime, *seat);
            take_from_block(state, cx, showtime, *seat);
        }
        let Some(inventory) = claim.inventory(state) else { continue };
        let seats = claim.seats.iter().copied().filter(|seat| inventory.is_free(*seat)).collect();
        let areas = claim.areas.iter().filter_map(|(&area, &wanted)| {
            Some(AreaQuantity { area, quantity: wanted.min(inventory.area(area)?.free) })
                .filter(|free| free.quantity > 0)
        });
        let (id, plan, reason) = (BlockId(hold.0), claim.part.places.plan, claim.reason().into());
        let block = BlockPlaces {
            id,
            organization: sale.organization,
            showtime,
            plan,
            seats,
            areas: areas.collect(),
            reason,
            release_minutes_before: crate::Added(None),
        };
        // This fails if no place is free. The list shows which places are not blocked.
        blocks::block(state, cx, &block).ok();
    }
}

/// Blocks the places that the command has vacated, if a lost sale wants them. It runs before anybody else can get them.
pub(crate) fn block_vacated(state: &mut State, cx: &mut Context) {
    for id in std::mem::take(&mut cx.lost_sales_to_block) {
        if let Some(sale) =
            state.lost_sale(id).filter(|sale| !sale.is_dismissed && !state.are_lost_places_blocked(sale))
        {
            let sale = sale.clone();
            unblock(state, cx, &sale);
            block(state, cx, &sale);
        }
    }
    cx.lost_sales_to_block.clear();
}

pub(super) fn unblock(state: &mut State, cx: &mut Context, sale: &LostSale) {
    for claim in sale.claims() {
        if let Some(&Block { id, organization, showtime, .. }) = claim.block(state).map(|block| &**block) {
            blocks::unblock(state, cx, &UnblockPlaces { organization, showtime, id }).ok();
        }
    }
}

fn release_hold(state: &mut State, cx: &mut Context, showtime: ShowtimeId, id: HoldId) {
    if state.hold(id).is_some_and(|hold| hold.showtime == showtime && hold.state == HoldState::Active) {
        holds::end(state, cx, id, HoldState::Released);
        cx.changes.push(Change::HoldReleased(id));
    }
}

fn owner(state: &State, showtime: ShowtimeId, seat: u32, wanted: PlaceState) -> Option<u64> {
    let cell = state.inventory(showtime)?.seat(seat)?;
    (cell.state() == wanted).then_some(cell.owner())
}

/// Ends the hold or the unpaid card order that has a seat. Reservations and orders by transfer are promises to other
/// customers, so staff decide about those.
fn end_holding(state: &mut State, cx: &mut Context, showtime: ShowtimeId, seat: u32) {
    let Some(serial) = owner(state, showtime, seat, PlaceState::Held) else { return };
    let hold = state.active_holds(showtime).find(|id| state.hold(*id).is_some_and(|hold| hold.serial == serial));
    if let Some(id) = hold.filter(|id| state.reservation(*id).is_none()) {
        return release_hold(state, cx, showtime, id);
    }
    let has_seat = |order: &Arc<Order>| order.parts.iter().any(|part| part.serial == serial);
    let unpaid =
        state.payment_deadlines().for_showtime(showtime).find(|(_, id)| state.order(*id).is_some_and(has_seat));
    if let Some((_, id)) = unpaid {
        reports::apply_input(state, cx, Actor::Node, id, PaymentInput::Abandoned, None);
    }
}

/// Frees a seat that staff had blocked, and released after the backup.
fn take_from_block(state: &mut State, cx: &mut Context, showtime: ShowtimeId, seat: u32) {
    let Some(serial) = owner(state, showtime, seat, PlaceState::Blocked) else { return };
    let found = state.all_blocks_of(showtime).find(|block| block.serial == serial && !block.reason.starts_with(REASON));
    let Some(block) = found.map(|block| block.id) else { return };
    blocks::remove_places(state, cx, &FromBlock { block, serial, seats: [seat].into(), areas: Box::default() });
    let transition = Transition { from: PlaceState::Blocked, to: PlaceState::Free };
    state.move_places(cx, showtime, serial, TicketPlace::Seat(seat).seats_and_areas(), transition);
}

impl State {
    /// Whether a lost sale has places that cannot be blocked, and so are on sale unless staff block them.
    pub fn has_unknown_places(&self, sale: &LostSale) -> bool {
        let has_other_plan =
            |claim: &Claim<'_>| self.showtime(claim.part.showtime).is_some() && claim.inventory(self).is_none();
        sale.order.as_deref().is_some_and(LostOrder::is_unknown) || sale.claims().iter().any(has_other_plan)
    }

    pub fn are_lost_places_blocked(&self, sale: &LostSale) -> bool {
        sale.claims().iter().all(|claim| claim.unblocked(self) == Default::default())
    }

    /// The sale's places that are neither free nor blocked for it. An area is named once.
    pub fn lost_places_taken(&self, sale: &LostSale) -> Vec<(ShowtimeId, TicketPlace)> {
        let (mut taken, mut wanted) = (Vec::new(), BTreeMap::<_, u32>::new());
        // A ticket can have moved onto the seat of another whose refund cannot be booked.
        let mut seen = BTreeSet::new();
        let checks_repeats = self.follows(rules_version::LOST_SEATS_ONCE);
        for claim in sale.claims() {
            let (Some(inventory), showtime) = (claim.inventory(self), claim.part.showtime) else { continue };
            let (seats, areas) = claim.unblocked(self);
            let repeated = claim.seats.iter().copied().filter(|seat| checks_repeats && !seen.insert((showtime, *seat)));
            let seats = seats.into_iter().filter(|seat| !inventory.is_free(*seat)).chain(repeated).unique();
            taken.extend(seats.map(|seat| (showtime, TicketPlace::Seat(seat))));
            for (area, quantity) in areas {
                *wanted.entry((showtime, area)).or_default() += quantity;
            }
        }
        let free = |showtime, area| self.inventory(showtime)?.area(area).map(|counts| counts.free);
        wanted.retain(|&(showtime, area), quantity| free(showtime, area) < Some(*quantity));
        taken.extend(wanted.into_keys().map(|(showtime, area)| (showtime, TicketPlace::Area(area))));
        taken
    }
}
