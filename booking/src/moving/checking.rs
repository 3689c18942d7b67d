//! What of an import fits the state as it is. The dry run and the command that takes it in both ask here, so they agree.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::{ImportOrders, OldShowtime, OldTicket};
use crate::ids::{OrganizationId, ShowtimeId};
use crate::inventory::Inventory;
use crate::money::Currency;
use crate::orders::{TicketPlace, placing};
use crate::plan::Plan;
use crate::rejection::{Rejection, Thing};
use crate::state::State;
use crate::{limits, text};

/// What is found of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// It can be taken in.
    New,
    /// It was taken in before: nothing happens.
    Known,
    /// Another one before it has the same code.
    CodeTwice,
    /// Its place is not free, or another one before it has it.
    Taken,
    /// Its place has no price here, or is not there.
    NoPrice,
    /// Its showtime was cancelled.
    Cancelled,
    /// Its buyer, or what was paid, breaks a rule.
    Wrong,
}

impl Finding {
    /// Whether it stands in nobody's way.
    pub fn fits(self) -> bool {
        matches!(self, Self::New | Self::Known)
    }
}

/// A showtime with its places.
struct At<'a> {
    showtime: &'a Arc<Showtime>,
    inventory: &'a Arc<Inventory>,
}

/// What the tickets before have taken.
#[derive(Default)]
struct Before {
    codes: BTreeSet<u128>,
    seats: BTreeSet<(ShowtimeId, u32)>,
    areas: BTreeMap<(ShowtimeId, u16), u32>,
}

impl State {
    /// What is found of each ticket of an import, one after the other; or why none of it can be looked at.
    pub fn look_through(&self, c: &ImportOrders) -> Result<Vec<Finding>, Rejection> {
        let count = c.orders.iter().map(|order| order.tickets.len()).sum();
        text::count("tickets", count, 1, limits::IMPORTED_TICKETS_MAX)?;
        let houses: Vec<At> = c.showtimes.iter().map(|of| self.at(c.organization, of)).collect::<Result<_, _>>()?;
        let (mut findings, mut before) = (Vec::with_capacity(count), Before::default());
        for order in &c.orders {
            text::at_most("number", &order.number, limits::LABEL_CHARS_MAX)?;
            text::count("an order's tickets", order.tickets.len(), 1, limits::IMPORTED_PER_ORDER_MAX)?;
            let buyer = placing::check_buyer(&order.buyer).is_ok();
            let mut currency = None;
            for ticket in &order.tickets {
                let at = houses.get(usize::from(ticket.showtime)).ok_or(Rejection::NotFound(Thing::Showtime))?;
                let finding = if self.ticket_of_old_code(c.organization, ticket.code).is_some() {
                    Finding::Known
                } else {
                    at.look_at(ticket, (buyer, &mut currency), &mut before)
                };
                findings.push(finding);
            }
        }
        Ok(findings)
    }

    fn at(&self, organization: OrganizationId, of: &OldShowtime) -> Result<At<'_>, Rejection> {
        let showtime = self.showtime(of.showtime).filter(|showtime| showtime.organization == organization);
        let (showtime, inventory) =
            showtime.zip(self.inventory(of.showtime)).ok_or(Rejection::NotFound(Thing::Showtime))?;
        if showtime.details.plan != of.plan || showtime.prices != of.prices {
            return Err(Rejection::PlanChanged);
        }
        Ok(At { showtime, inventory })
    }
}

impl At<'_> {
    fn look_at(
        &self,
        ticket: &OldTicket,
        (buyer, currency): (bool, &mut Option<Currency>),
        before: &mut Before,
    ) -> Finding {
        let details = &self.showtime.details;
        if before.codes.contains(&ticket.code) {
            return Finding::CodeTwice;
        }
        if details.state == ShowtimeState::Cancelled {
            return Finding::Cancelled;
        }
        let category = self.inventory.plan().category_of(ticket.place);
        let Some((_, tier)) = category.and_then(|category| self.showtime.tier_of(category)) else {
            return Finding::NoPrice;
        };
        let is_one = *currency.get_or_insert(details.currency) == details.currency;
        let has_type = tier.types.len() > usize::from(ticket.ticket_type);
        if !buyer || !is_one || !has_type || !(0..=limits::AMOUNT_MAX).contains(&ticket.price) {
            return Finding::Wrong;
        }
        let id = self.showtime.id;
        let is_free = match ticket.place {
            TicketPlace::Seat(seat) => self.inventory.is_free(seat) && before.seats.insert((id, seat)),
            TicketPlace::Area(area) => {
                let taken = before.areas.entry((id, area)).or_default();
                let has_room = self.inventory.area(area).is_some_and(|counts| counts.free > *taken);
                *taken += u32::from(has_room);
                has_room
            }
        };
        if !is_free {
            return Finding::Taken;
        }
        before.codes.insert(ticket.code);
        Finding::New
    }
}

impl Plan {
    /// The category of a place, by its index; none if it has none, or is not there.
    pub(crate) fn category_of(&self, place: TicketPlace) -> Option<u16> {
        match place {
            TicketPlace::Seat(seat) => self.seats.get(seat as usize).map(|seat| seat.category),
            TicketPlace::Area(area) => self.areas.get(usize::from(area))?.category,
        }
    }
}
