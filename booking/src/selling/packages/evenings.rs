//! The evenings of a season ticket. Each is a ticket of its order, which names the season ticket in its terms and hands
//! that on in an exchange.

use std::sync::Arc;

use super::{Package, SeasonSeat};
use crate::catalogue::Showtime;
use crate::catalogue::prices::terms::PackageShare;
use crate::finance::refunds::RefundCause;
use crate::ids::{SeasonTicketId, ShowtimeId};
use crate::limits;
use crate::selling::exchanges::Exchange;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;

#[derive(Debug, Clone, Copy)]
pub struct Evening<'a> {
    /// The ticket that was sold with the package.
    pub first: &'a Ticket,
    /// The same, or the last that it was exchanged for.
    pub current: &'a Ticket,
}

impl Ticket {
    /// Whether a card may stand for it. A ticket that was passed on admits only its new holder.
    pub fn is_with_subscriber(&self) -> bool {
        self.is_valid() && self.holder.is_none()
    }
}

impl Showtime {
    /// Until when a card shows it as the next evening.
    pub fn shown_until_ms(&self) -> u64 {
        self.details.ends_at_ms.unwrap_or(self.details.starts_at_ms.saturating_add(limits::EVENING_MS))
    }
}

impl Order {
    pub fn season_seats(&self) -> &[SeasonSeat] {
        self.season_seats.as_deref().unwrap_or_default()
    }

    pub fn share_of(&self, ticket: &Ticket) -> Option<PackageShare> {
        self.part_of(ticket)?.places.stored_terms(ticket.line)?.share
    }

    pub fn season_ticket_of(&self, ticket: &Ticket) -> Option<SeasonTicketId> {
        Some(self.share_of(ticket)?.season_ticket)
    }

    pub fn season_seat(&self, id: SeasonTicketId) -> Option<&SeasonSeat> {
        self.season_seats().iter().find(|seat| seat.id == id)
    }

    /// What a season ticket was sold for, in minor units.
    pub fn price_of(&self, id: SeasonTicketId) -> i64 {
        let shares = self.first_parts().iter().flat_map(|part| part.places.shares());
        shares.filter(|(_, share, _)| share.season_ticket == id).map(|(.., line)| line.unit_total()).sum()
    }

    /// All tickets that a season ticket has had, oldest first.
    pub fn tickets_of(&self, id: SeasonTicketId) -> impl Iterator<Item = &Ticket> {
        self.tickets.iter().filter(move |ticket| self.season_ticket_of(ticket) == Some(id))
    }

    pub fn evenings(&self, id: SeasonTicketId) -> impl Iterator<Item = Evening<'_>> {
        let sold = self.tickets_of(id).filter(|ticket| self.exchange_of(ticket).is_none());
        sold.map(|first| {
            let current = if first.is_valid() { first } else { self.current_ticket(first.id).unwrap_or(first) };
            Evening { first, current }
        })
    }

    /// Whether the ticket was returned, and somebody else has bought its place.
    pub fn was_resold(&self, ticket: &Ticket) -> bool {
        let mut resales = self.refunds.iter().filter(|refund| *refund.cause == Some(RefundCause::Resale));
        resales.any(|refund| refund.tickets.contains(&ticket.id))
    }

    /// The exchanges that count against the allowance of a season ticket, or with `None` against that of the order's
    /// other tickets.
    pub fn exchanges_used(&self, id: Option<SeasonTicketId>) -> usize {
        let concerns = |exchange: &&Exchange| {
            let mut old = exchange.tickets.iter().filter_map(|ticket| self.ticket(*ticket));
            self.season_seats.is_none() || old.any(|ticket| self.season_ticket_of(ticket) == id)
        };
        self.exchanges().iter().filter(|exchange| exchange.counts_for_rule).filter(concerns).count()
    }

    /// How many more evenings the subscriber can return. They keep more than half, or the package would be a way to buy
    /// single evenings at its price.
    pub fn returns_left(&self, id: SeasonTicketId) -> usize {
        let (mut kept, mut returned) = (0_usize, 0);
        for Evening { current, .. } in self.evenings(id) {
            kept += usize::from(current.is_valid());
            returned += usize::from(current.resale.is_some() || self.was_resold(current));
        }
        ((kept + returned).saturating_sub(1) / 2).saturating_sub(returned)
    }

    /// The ticket that a card stands for at a showtime: one that admits, or else the last that the season ticket had
    /// there.
    pub fn card_ticket_at(&self, id: SeasonTicketId, showtime: ShowtimeId) -> Option<&Ticket> {
        let here = || self.tickets_at(showtime).filter(|ticket| self.season_ticket_of(ticket) == Some(id));
        here().find(|ticket| ticket.is_with_subscriber()).or_else(|| here().last())
    }
}

impl State {
    /// The name that the buyer has given for a pass.
    pub fn named_on_pass<'o>(&self, order: &'o Order, seat: &SeasonSeat) -> Option<&'o str> {
        order.tickets_of(seat.id).filter(|_| self.is_pass(seat.package)).find_map(|ticket| order.given_name(ticket))
    }

    /// The package that a ticket was sold in.
    pub fn package_of(&self, order: &Order, ticket: &Ticket) -> Option<&Arc<Package>> {
        self.package(order.season_seat(order.season_ticket_of(ticket)?)?.package)
    }

    /// The showtimes at which a card admits, earliest first.
    pub fn card_dates(&self, order: &Order, id: SeasonTicketId) -> Vec<&Arc<Showtime>> {
        let own = order.tickets_of(id).filter(|ticket| ticket.is_with_subscriber());
        let mut dates: Vec<_> = own.filter_map(|ticket| self.showtime(order.part_of(ticket)?.showtime)).collect();
        dates.sort_by_key(|date| date.details.starts_at_ms);
        dates
    }

    /// The ticket that a card shows: the next that it admits with, or else the latest. `None` if it admits with none.
    pub fn next_card_ticket<'o>(&self, order: &'o Order, id: SeasonTicketId, now_ms: u64) -> Option<&'o Ticket> {
        let own = order.tickets_of(id).filter(|ticket| ticket.is_with_subscriber());
        let ranked = own.filter_map(|ticket| {
            let showtime = self.showtime_of(order, ticket).ok()?;
            let distance_ms = showtime.details.starts_at_ms.abs_diff(now_ms);
            Some(((showtime.shown_until_ms() <= now_ms, showtime.is_called_off(), distance_ms), ticket))
        });
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, ticket)| ticket)
    }
}
