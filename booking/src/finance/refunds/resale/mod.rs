//! Return for resale: the ticket becomes void and its place free, but the refund waits until one more place is sold.
//!
//! - `mod`: returning tickets, and taking them back
//! - `buying`: who may have a returned place, and at what price
//! - `settling`: repaying the sellers after each command

mod buying;
mod settling;

pub(crate) use buying::{check_not_bought_back, check_not_own, check_prices, count_by_showtime, places_of};
pub(crate) use settling::{PlaceMove, settle};

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::{Fees, find, refund_amount};
use crate::catalogue::prices::companions::{self, Step};
use crate::catalogue::{Showtime, blocks};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, SetResale, text};
use crate::ids::{HoldId, OrderId, ShowtimeId, TicketId};
use crate::messages::{self, MessageKind};
use crate::selling::holds::{self, HoldState};
use crate::selling::inventory::{Inventory, PlaceState, Transition};
use crate::selling::orders::{Order, OrderStep, Ticket, TicketPlace, TicketState, add_step, change};
use crate::selling::packages::Package;
use crate::selling::waitlist::{EntryState, joining};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::{Added, limits, rules_version};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Resale {
    /// The log index of the return.
    pub index: u64,
    /// The seller has asked for the ticket while somebody else held its place, and gets it if the place becomes free.
    pub is_wanted_back: bool,
}

type ReturnKey = (ShowtimeId, TicketPlace, bool, u64, TicketId);

/// The part of the order index with the returned tickets, in the order in which they are repaid.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Returns(ChunkMap<ReturnKey, ()>);

fn entries(order: Option<&Order>) -> impl Iterator<Item = (ReturnKey, ())> + Clone {
    order.into_iter().flat_map(|order| {
        order.tickets.iter().filter_map(|ticket| {
            let Resale { index, is_wanted_back } = *ticket.resale.as_deref()?;
            Some(((order.part_of(ticket)?.showtime, ticket.place, is_wanted_back, index, ticket.id), ()))
        })
    })
}

impl Returns {
    pub(crate) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        self.0.replace_entries(entries(before), entries(after));
    }

    fn starting_at(
        &self,
        showtime: ShowtimeId,
        place: TicketPlace,
        is_wanted_back: bool,
    ) -> impl Iterator<Item = ReturnKey> {
        let keys = self.0.range((showtime, place, is_wanted_back, 0, TicketId(0))..).map(|(key, ())| *key);
        keys.take_while(move |key| key.0 == showtime)
    }

    /// The tickets that were returned with a place. Those that are wanted back come last.
    fn with_place(
        &self,
        showtime: ShowtimeId,
        place: TicketPlace,
        only_wanted: bool,
    ) -> impl Iterator<Item = TicketId> {
        self.starting_at(showtime, place, only_wanted).take_while(move |key| key.1 == place).map(|(.., id)| id)
    }

    pub(crate) fn places_at(&self, showtime: ShowtimeId) -> impl Iterator<Item = TicketPlace> {
        self.starting_at(showtime, TicketPlace::Seat(0), false).map(|(_, place, ..)| place)
    }

    fn counts_at(&self, showtime: ShowtimeId) -> BTreeMap<TicketPlace, u32> {
        let mut counts = BTreeMap::new();
        for place in self.places_at(showtime) {
            *counts.entry(place).or_default() += 1;
        }
        counts
    }
}

fn free_count(inventory: &Inventory, place: TicketPlace) -> u32 {
    match place {
        TicketPlace::Seat(seat) => inventory.is_free(seat).into(),
        TicketPlace::Area(area) => inventory.area(area).map_or(0, |counts| counts.free),
    }
}

/// Whether the organization has no places of its own left in the tier. Wheelchair and companion seats do not count.
fn is_sold_out(state: &State, showtime: &Showtime, place: TicketPlace) -> bool {
    let Some(inventory) = state.inventory(showtime.id) else { return false };
    let tier_of = |place| Some(showtime.tier_of(inventory.plan().category_of(place)?)?.0);
    let Some(tier) = tier_of(place) else { return false };
    let categories = (0..).zip(&showtime.tier_of_category).filter(|(_, of)| **of == Some(tier));
    let free: u32 = categories.map(|(category, _)| inventory.free_general_places(category)).sum();
    let returned =
        state.returns().counts_at(showtime.id).into_iter().filter(|(place, _)| tier_of(*place) == Some(tier));
    free <= returned.map(|(place, count)| count.min(free_count(inventory, place))).sum()
}

/// A subscriber could not choose the date, so they need not wait until it is on sale or sold out.
fn check_subscriber(
    state: &State,
    order: &Order,
    ticket: &Ticket,
    package: &Package,
    showtime: &Showtime,
    now_ms: u64,
) -> Result<(), Rejection> {
    // With the package's own weights, a share can exceed what its seat would be sold for.
    let single = ticket.line(order).and_then(|line| {
        let prices = state.prices_of(showtime.id, order.part_of(ticket)?.places.prices)?;
        let dearest = prices.tier(line.tier)?.types.iter().map(|found| found.price).max()?;
        Some((line.price - line.discount, dearest))
    });
    let is_too_dear = state.follows(rules_version::REAL_RESALES) && single.is_some_and(|(paid, most)| paid > most);
    if !package.details.allows_resale || is_too_dear {
        Err(Violation::ResaleNotOffered.into())
    } else if showtime.is_called_off() || now_ms >= showtime.sales_end_ms() {
        Err(Conflict::ResaleClosed.into())
    } else {
        check_returns_left(order, [ticket])
    }
}

fn check_returns_left<'t>(order: &Order, tickets: impl IntoIterator<Item = &'t Ticket>) -> Result<(), Rejection> {
    let season_tickets = tickets.into_iter().filter(|one| one.is_valid()).filter_map(|one| order.season_ticket_of(one));
    let is_too_many = season_tickets.sorted().dedup_with_count().any(|(count, id)| count > order.returns_left(id));
    if is_too_many { Err(Violation::TooManyReturns.into()) } else { Ok(()) }
}

impl State {
    /// Whether a sale at the showtime may have to repay somebody. Long after it, the returns may be in the archive.
    pub(crate) fn has_open_returns(&self, showtime: ShowtimeId) -> bool {
        self.returns().places_at(showtime).next().is_some() && !self.have_returns_lapsed(showtime)
    }

    pub(crate) fn have_returns_lapsed(&self, showtime: ShowtimeId) -> bool {
        let cutoff_ms = self.now_ms().saturating_sub(limits::RETURN_LAPSES_MS);
        self.follows(rules_version::ARCHIVED_GIFTS)
            && self.showtime(showtime).is_some_and(|one| one.was_over_at(cutoff_ms))
    }

    /// What the seller of a valid ticket would be repaid, in minor units, or why it cannot be returned.
    pub fn resale_amount(&self, order: &Order, ticket: &Ticket, by_staff: bool, now_ms: u64) -> Result<i64, Rejection> {
        let showtime = self.showtime_of(order, ticket)?;
        if ticket.admission.is_some() {
            Err(Conflict::TicketUsed.into())
        } else if ticket.holder.is_some() && !by_staff {
            Err(Conflict::TicketTransferred.into())
        } else if let Some(package) = self.package_of(order, ticket).filter(|_| !by_staff) {
            check_subscriber(self, order, ticket, package, showtime, now_ms)
                .map(|()| refund_amount(self, order, std::slice::from_ref(ticket), Fees::Kept))
        } else if !by_staff && self.event(showtime.event).is_none_or(|event| event.details.resale.is_none()) {
            Err(Violation::ResaleNotOffered.into())
        } else if showtime.is_called_off() || (!by_staff && holds::check_on_sale(self, showtime, now_ms).is_err()) {
            Err(Conflict::ResaleClosed.into())
        } else if !by_staff && !is_sold_out(self, showtime, ticket.place) {
            Err(Conflict::NotSoldOut.into())
        } else {
            Ok(refund_amount(self, order, std::slice::from_ref(ticket), Fees::Kept))
        }
    }
}

fn find_ticket(state: &State, id: TicketId) -> Option<(Arc<Order>, Ticket)> {
    let order = state.order_of_ticket(id)?;
    Some((order.clone(), order.ticket(id)?.clone()))
}

fn set_resale(order: &mut Order, id: TicketId, resale: Option<Resale>) {
    if let Some(ticket) = order.tickets.iter_mut().find(|ticket| ticket.id == id) {
        ticket.state = if resale.is_some() { TicketState::Void } else { TicketState::Valid };
        *ticket.resale = resale.map(Box::new);
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, actor: Actor, c: &SetResale) -> Result<Arc<Order>, Rejection> {
    let found = find_ticket(state, c.ticket).filter(|(order, _)| find(state, order.id, c.organization).is_ok());
    let (order, _) = found.ok_or(Rejection::NotFound(Resource::Ticket))?;
    let ids = [&[c.ticket], c.more_tickets.as_deref().unwrap_or_default()].concat();
    text::count("tickets", ids.len(), 1, limits::GROUP_PLACES_MAX as usize)?;
    if !ids.iter().all_unique() {
        return Err(Violation::DuplicateTicket.into());
    }
    let tickets: Option<Vec<&Ticket>> = ids.iter().map(|id| order.ticket(*id)).collect();
    let tickets = tickets.ok_or(Rejection::NotFound(Resource::Ticket))?;
    for ticket in &tickets {
        let showtime = state.showtime_of(&order, ticket)?.id;
        holds::expire_due(state, cx, showtime);
    }
    for ticket in tickets.iter().filter(|ticket| ticket.resale.is_none()) {
        if !c.is_returned {
            return Err(Conflict::NotReturned.into());
        } else if !ticket.is_valid() {
            return Err(order.void_reason(ticket).unwrap_or(Conflict::TicketRefunded).into());
        }
        state.resale_amount(&order, ticket, c.organization.is_some(), cx.now_ms)?;
        // Paying for that exchange would repay this return, although nobody else has bought anything.
        let pending = state.pending_exchange_order(order.id).filter(|_| state.follows(rules_version::NET_RESALE));
        if pending.is_some_and(|paid| order.part_of(ticket).is_some_and(|part| paid.places_at(part.showtime) > 0)) {
            return Err(Conflict::OrderBeingPaid.into());
        }
    }
    let is_by_buyer = c.organization.is_none() && actor != Actor::Node;
    if is_by_buyer && c.is_returned {
        check_returns_left(&order, tickets.iter().copied())?;
        companions::check_step(state, &order, &tickets, Step::Return)?;
    } else if is_by_buyer {
        let is_free = |ticket: &Ticket| is_place_free(state, &order, ticket);
        companions::check_step(state, &order, &tickets, Step::TakeBack { is_free: &is_free })?;
    }
    for ticket in tickets {
        let Some(resale) = ticket.resale.as_deref().copied() else {
            give_back(state, cx, actor, &order, ticket);
            continue;
        };
        if c.is_returned || !take_back(state, cx, actor, &order, ticket) {
            let resale = Resale { is_wanted_back: !c.is_returned, ..resale };
            change(state, cx, order.id, |order, _| set_resale(order, ticket.id, Some(resale)));
        }
    }
    find(state, order.id, None)
}

fn move_place(state: &mut State, cx: &mut Context, order: &Order, ticket: &Ticket, transition: Transition) {
    if let Some(part) = order.part_of(ticket) {
        state.move_places(cx, part.showtime, part.serial, ticket.place.seats_and_areas(), transition);
    }
}

fn give_back(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, ticket: &Ticket) {
    move_place(state, cx, order, ticket, Transition { from: PlaceState::Sold, to: PlaceState::Free });
    let resale = Resale { index: cx.at.index, is_wanted_back: false };
    change(state, cx, order.id, |order, now_ms| {
        if let Some(part) = order.parts.get_mut(usize::from(ticket.part)) {
            // Nobody could buy the place if it went back into its block.
            let _ = blocks::split_off(&mut part.from_block, ticket.place);
        }
        set_resale(order, ticket.id, Some(resale));
        add_step(order, now_ms, actor, OrderStep::Returned(ticket.id));
    });
    notify_once(state, cx, order.id, MessageKind::Resale(order.id));
}

fn notify_once(state: &mut State, cx: &mut Context, order: OrderId, kind: MessageKind) {
    if !state.messages_of_order(order).any(|message| message.is_waiting() && message.kind == kind) {
        messages::orders::notify_buyer(state, cx, order, kind);
    }
}

fn is_place_free(state: &State, order: &Order, ticket: &Ticket) -> bool {
    let inventory = order.part_of(ticket).and_then(|part| state.inventory(part.showtime));
    inventory.is_some_and(|inventory| free_count(inventory, ticket.place) > 0)
}

/// Returns false if the place is not free.
fn take_back(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, ticket: &Ticket) -> bool {
    if !is_place_free(state, order, ticket) {
        return false;
    }
    // This is no sale, so it must not repay another seller in the same area.
    let moves = cx.resale_moves.len();
    move_place(state, cx, order, ticket, Transition { from: PlaceState::Free, to: PlaceState::Sold });
    cx.resale_moves.truncate(moves);
    change(state, cx, order.id, |order, now_ms| {
        set_resale(order, ticket.id, None);
        add_step(order, now_ms, actor, OrderStep::TakenBack(ticket.id));
    });
    // The buyer's last e-mail says that the ticket admits nobody. If the showtime is called off, another says more.
    if state.follows(rules_version::NET_RESALE)
        && state.showtime_of(order, ticket).is_ok_and(|one| !one.is_called_off())
    {
        notify_once(state, cx, order.id, MessageKind::Tickets(order.id));
    }
    true
}

/// Gives a showtime's returned tickets back to their sellers, who then have the same choice as everybody else.
pub(crate) fn end_all(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    if state.follows(rules_version::NET_RESALE) {
        end_holds_on_returns(state, cx, showtime);
    }
    let returns = state.returns().starting_at(showtime, TicketPlace::Seat(0), false);
    for ticket in returns.map(|(.., id)| id).collect::<Vec<_>>() {
        let take_back = SetResale { organization: None, ticket, is_returned: false, more_tickets: Added(None) };
        let taken = set(state, cx, Actor::Node, &take_back);
        debug_assert!(taken.is_ok(), "the ticket is among the returns");
    }
}

/// Nobody can order these holds while the showtime is called off. Whoever had one as an offer waits again.
fn end_holds_on_returns(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let returned: BTreeSet<TicketPlace> = state.returns().places_at(showtime).collect();
    let has_returned = |id: &HoldId| {
        state.hold(*id).is_some_and(|hold| hold.places.units().any(|unit| returned.contains(&unit.place)))
    };
    let unreserved = state.active_holds(showtime).filter(|id| !returned.is_empty() && state.reservation(*id).is_none());
    for hold in unreserved.filter(has_returned).collect::<Vec<_>>() {
        let offered_to = state.waitlists.of_hold(hold).map(|entry| entry.id);
        holds::end(state, cx, hold, HoldState::Released);
        cx.changes.push(Change::HoldReleased(hold));
        if let Some(entry) = offered_to {
            joining::set_state(state, cx, entry, EntryState::Waiting);
        }
    }
}
