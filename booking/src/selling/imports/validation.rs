//! Validates an import against the current state. The dry run and the import command both use this code, so they agree.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::catalogue::plans::Plan;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Rejection, Resource};
use crate::command::{ImportOrders, ImportShowtime, ImportTicket, text};
use crate::finance::money::Currency;
use crate::ids::{OrganizationId, ShowtimeId};
use crate::limits;
use crate::selling::inventory::Inventory;
use crate::selling::orders::{TicketPlace, placing};
use crate::state::State;

/// The result of validating one imported ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// The ticket can be imported.
    New,
    /// The ticket was imported before and is skipped.
    AlreadyImported,
    /// An earlier ticket in this import has the same code.
    DuplicateCode,
    /// The place is not free, or an earlier ticket in this import has it.
    PlaceTaken,
    /// The place does not exist, or has no price in this showtime.
    NoPrice,
    Cancelled,
    /// The buyer, price, currency or ticket type is invalid.
    Invalid,
}

impl Finding {
    /// Whether the import can go ahead despite this finding.
    pub fn is_acceptable(self) -> bool {
        matches!(self, Self::New | Self::AlreadyImported)
    }
}

/// A showtime that tickets are imported into, with its inventory.
struct ImportTarget<'a> {
    showtime: &'a Arc<Showtime>,
    inventory: &'a Arc<Inventory>,
}

/// The codes and places that earlier tickets in the import have taken.
#[derive(Default)]
struct SeenTickets {
    codes: BTreeSet<u128>,
    seats: BTreeSet<(ShowtimeId, u32)>,
    areas: BTreeMap<(ShowtimeId, u16), u32>,
}

impl State {
    /// Returns a finding for each ticket of an import, in order. Fails if the import as a whole is invalid.
    pub fn validate_import(&self, c: &ImportOrders) -> Result<Vec<Finding>, Rejection> {
        let count = c.orders.iter().map(|order| order.tickets.len()).sum();
        text::count("tickets", count, usize::from(c.completions.is_none()), limits::IMPORTED_TICKETS_MAX)?;
        let targets: Vec<ImportTarget> = c
            .showtimes
            .iter()
            .map(|old_showtime| self.import_target(c.organization, old_showtime))
            .collect::<Result<_, _>>()?;
        let (mut findings, mut seen) = (Vec::with_capacity(count), SeenTickets::default());
        for order in &c.orders {
            text::at_most("number", &order.number, limits::LABEL_CHARS_MAX)?;
            text::count("an order's tickets", order.tickets.len(), 1, limits::IMPORTED_PER_ORDER_MAX)?;
            let is_buyer_valid = placing::check_buyer(&order.buyer).is_ok();
            let mut currency = None;
            for ticket in &order.tickets {
                let target =
                    targets.get(usize::from(ticket.showtime)).ok_or(Rejection::NotFound(Resource::Showtime))?;
                let finding = if self.imports.all.index().by_code.contains(&(c.organization, ticket.code)) {
                    Finding::AlreadyImported
                } else {
                    target.validate_ticket(ticket, is_buyer_valid, &mut currency, &mut seen)
                };
                findings.push(finding);
            }
        }
        Ok(findings)
    }

    fn import_target(
        &self,
        organization: OrganizationId,
        old_showtime: &ImportShowtime,
    ) -> Result<ImportTarget<'_>, Rejection> {
        let showtime = self.showtime(old_showtime.showtime).filter(|showtime| showtime.organization == organization);
        let (showtime, inventory) =
            showtime.zip(self.inventory(old_showtime.showtime)).ok_or(Rejection::NotFound(Resource::Showtime))?;
        if showtime.details.plan != old_showtime.plan || showtime.prices_version != old_showtime.prices_version {
            return Err(Rejection::PlanChanged);
        }
        Ok(ImportTarget { showtime, inventory })
    }
}

impl ImportTarget<'_> {
    fn validate_ticket(
        &self,
        ticket: &ImportTicket,
        is_buyer_valid: bool,
        currency: &mut Option<Currency>,
        seen: &mut SeenTickets,
    ) -> Finding {
        let details = &self.showtime.details;
        if seen.codes.contains(&ticket.code) {
            return Finding::DuplicateCode;
        }
        if details.state == ShowtimeState::Cancelled {
            return Finding::Cancelled;
        }
        let category = self.inventory.plan().category_of(ticket.place);
        let Some((_, tier)) = category.and_then(|category| self.showtime.tier_of(category)) else {
            return Finding::NoPrice;
        };
        let is_same_currency = *currency.get_or_insert(details.currency) == details.currency;
        let has_type = tier.types.len() > usize::from(ticket.ticket_type);
        if !is_buyer_valid || !is_same_currency || !has_type || !(0..=limits::AMOUNT_MAX).contains(&ticket.price) {
            return Finding::Invalid;
        }
        let id = self.showtime.id;
        let is_free = match ticket.place {
            TicketPlace::Seat(seat) => self.inventory.is_free(seat) && seen.seats.insert((id, seat)),
            TicketPlace::Area(area) => {
                let taken = seen.areas.entry((id, area)).or_default();
                let has_room = self.inventory.area(area).is_some_and(|counts| counts.free > *taken);
                *taken += u32::from(has_room);
                has_room
            }
        };
        if !is_free {
            return Finding::PlaceTaken;
        }
        seen.codes.insert(ticket.code);
        Finding::New
    }
}

impl Plan {
    /// The index of a place's category; `None` if the place has no category or does not exist.
    pub(crate) fn category_of(&self, place: TicketPlace) -> Option<u16> {
        match place {
            TicketPlace::Seat(seat) => self.seats.get(seat as usize).map(|seat| seat.category),
            TicketPlace::Area(area) => self.areas.get(usize::from(area))?.category,
        }
    }
}
