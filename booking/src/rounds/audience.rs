//! Who has tickets for a showtime, and whom an audience takes in. What counts them before a message is sent, and what writes it,
//! both ask here.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::ids::{ShowtimeId, TicketId};
use crate::orders::{Order, OrderStep, Ticket, TicketPlace};
use crate::plan::Plan;
use crate::state::State;
use crate::text;

/// Which of those who have tickets. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Audience {
    /// All of them.
    Everybody,
    /// Those in a section, by its name.
    Section(Box<str>),
    /// Those in a price tier, by its id.
    Tier(Box<str>),
    /// Those whose ticket was not scanned yet.
    NotScanned,
}

impl Audience {
    /// Whether somebody is one of them.
    pub fn takes(&self, guest: &Guest) -> bool {
        match self {
            Self::Everybody => true,
            Self::Section(name) => guest.section == &**name,
            Self::Tier(id) => guest.tier == &**id,
            Self::NotScanned => !guest.is_scanned,
        }
    }
}

/// Whoever has a ticket, with an e-mail address: who bought it, or whom it was transferred to.
#[derive(Debug, Clone, Copy)]
pub struct Guest<'a> {
    /// The address.
    pub to: &'a str,
    /// The order that the ticket is of.
    pub order: &'a Arc<Order>,
    /// The ticket, if it was transferred to them; none: they bought it.
    pub ticket: Option<TicketId>,
    /// They have had it since, in ms.
    pub since_ms: u64,
    /// The name of its section.
    pub section: &'a str,
    /// The id of its price tier.
    pub tier: &'a str,
    /// Whether it let somebody in.
    pub is_scanned: bool,
}

/// A showtime and its plan, by which tickets are told apart.
pub(crate) struct Seating<'a> {
    showtime: &'a Showtime,
    plan: &'a Plan,
}

impl<'a> Seating<'a> {
    pub(crate) fn of(state: &'a State, showtime: ShowtimeId) -> Option<Self> {
        Some(Self { showtime: state.showtime(showtime)?, plan: state.inventory(showtime)?.plan() })
    }

    /// Those who have the tickets of an order that are good, one for each ticket.
    pub(crate) fn guests(&self, order: &'a Arc<Order>) -> impl Iterator<Item = Guest<'a>> {
        let here =
            move |part: u16| order.parts.get(usize::from(part)).is_some_and(|part| part.showtime == self.showtime.id);
        let tickets = order.tickets.iter().filter(move |ticket| ticket.is_valid() && here(ticket.part));
        tickets.map(move |ticket| self.guest(order, ticket)).filter(|guest| !guest.to.is_empty())
    }

    fn guest(&self, order: &'a Arc<Order>, ticket: &'a Ticket) -> Guest<'a> {
        let buyer = order.buyer.email.trim_ascii();
        let holder = ticket.holder.as_ref().map(|holder| holder.email.trim_ascii());
        let holder = holder.filter(|holder| !holder.is_empty() && !text::is_same_address(holder, buyer));
        let transferred = |(at_ms, _, step): &(u64, _, OrderStep)| {
            if *step == OrderStep::Transferred(ticket.id) { Some(*at_ms) } else { None }
        };
        let since_ms = holder.and_then(|_| order.history.iter().rev().find_map(transferred));
        let section = match ticket.place {
            TicketPlace::Seat(seat) => self.plan.seats.get(seat as usize).map(|seat| self.plan.section_of(seat)),
            TicketPlace::Area(area) => self.plan.areas.get(usize::from(area)).map(|area| area.section),
        };
        let section = section.and_then(|section| self.plan.sections.get(usize::from(section)));
        let tier = ticket.line(order).and_then(|line| self.showtime.details.prices.tier(line.tier));
        Guest {
            to: holder.unwrap_or(buyer),
            order,
            ticket: holder.map(|_| ticket.id),
            since_ms: since_ms.unwrap_or(order.placed_at_ms),
            section: section.map_or("", |section| &section.name),
            tier: tier.map_or("", |tier| &tier.id),
            is_scanned: ticket.admission.is_some(),
        }
    }
}

/// Reading.
impl State {
    /// Those who have tickets for a showtime, one for each ticket, in the order of their orders.
    pub fn guests(&self, showtime: ShowtimeId) -> Vec<Guest<'_>> {
        let Some(seating) = Seating::of(self, showtime) else { return Vec::new() };
        self.orders_of_showtime(showtime).flat_map(|order| seating.guests(order)).collect()
    }
}
