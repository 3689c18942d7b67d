//! The tickets that an exchange gives up, with what each can hand on to its replacement.

use std::collections::BTreeMap;

use super::pairing::PlaceIds;
use crate::catalogue::Showtime;
use crate::catalogue::prices::places::Line;
use crate::catalogue::prices::terms::{CodeTerms, Terms};
use crate::catalogue::prices::{PriceTier, TicketType};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::text;
use crate::finance::refunds;
use crate::ids::TicketId;
use crate::limits;
use crate::selling::orders::{Order, Ticket, terms};
use crate::selling::promo_codes::Voucher;
use crate::state::State;

#[derive(Debug)]
pub(crate) struct OldTickets<'a> {
    pub(super) state: &'a State,
    pub(crate) order: &'a Order,
    pub(crate) tickets: Vec<Ticket>,
    pub(super) by_id: BTreeMap<TicketId, OldTicket<'a>>,
    /// The codes of the order's other tickets. A refunded ticket has had its share of a code, so it counts.
    pub(super) other_codes: Vec<CodeTerms>,
}

#[derive(Debug)]
pub(super) struct OldTicket<'a> {
    pub(super) ids: PlaceIds,
    pub(super) showtime: &'a Showtime,
    pub(super) terms: Terms,
    /// Its list price, in minor units.
    pub(super) price: i64,
    /// What was paid for it, in minor units.
    pub(super) value: i64,
}

/// The voucher of a code, if it is valid for a place. Its dates and its uses were checked when it was entered.
pub(super) fn valid_voucher<'a>(state: &'a State, code: Option<CodeTerms>, place: &PlaceIds) -> Option<&'a Voucher> {
    let voucher = state.voucher(code?.voucher)?;
    let scope = &voucher.details.scope;
    (scope.covers_showtime(place.event, place.showtime) && scope.covers_ticket_type(&place.tier, &place.ticket_type))
        .then_some(voucher)
}

impl OldTicket<'_> {
    /// As [`Self::keeps_type`], or as a member, for whom the exchange then checks the allowance.
    pub(super) fn may_have_type(&self, state: &State, new: &PlaceIds) -> bool {
        self.keeps_type(state, new) || self.terms.member.is_some_and(|member| member.unlocks(state, &new.ticket_type))
    }

    /// Whether its buyer may have this place although the ticket type is hidden.
    pub(super) fn keeps_type(&self, state: &State, new: &PlaceIds) -> bool {
        valid_voucher(state, self.terms.code, new).is_some_and(|voucher| voucher.details.unlocks)
            || (self.ids.kind() == new.kind() && (self.ids.showtime == new.showtime || self.showtime.is_called_off()))
    }
}

impl<'a> OldTickets<'a> {
    pub(crate) fn new(state: &'a State, order: &'a Order, ids: &[TicketId]) -> Result<Self, Rejection> {
        text::count("tickets", ids.len(), 1, limits::GROUP_PLACES_MAX as usize)?;
        Self::of(state, order, refunds::tickets(order, ids)?)
    }

    /// For tickets that are only added.
    pub(super) fn none(state: &'a State, order: &'a Order) -> Result<Self, Rejection> {
        if !order.tickets.iter().any(Ticket::is_valid) {
            return Err(Conflict::NoValidTicket.into());
        }
        Self::of(state, order, Vec::new())
    }

    /// The terms of the group that further places join: the old tickets, or else all valid ones.
    pub(super) fn group_terms(&self) -> Vec<Terms> {
        if !self.tickets.is_empty() {
            return self.by_id.values().map(|old| old.terms).collect();
        }
        let mut terms = terms::of_tickets(self.state, self.order);
        self.order.tickets.iter().filter(|one| one.is_valid()).filter_map(|one| terms.remove(&one.id)).collect()
    }

    fn of(state: &'a State, order: &'a Order, tickets: Vec<Ticket>) -> Result<Self, Rejection> {
        let mut terms = terms::of_tickets(state, order);
        let mut by_id = BTreeMap::new();
        for ticket in &tickets {
            let old = OldTicket {
                ids: PlaceIds::of_ticket(state, order, ticket),
                showtime: state.showtime_of(order, ticket)?,
                terms: terms.remove(&ticket.id).unwrap_or_default(),
                price: ticket.line(order).map_or(0, |line| line.price),
                value: ticket.line(order).map_or(0, Line::unit_total),
            };
            by_id.insert(ticket.id, old);
        }
        for exchanged in order.exchanges().iter().flat_map(|exchange| &exchange.tickets) {
            terms.remove(exchanged);
        }
        Ok(Self { state, order, tickets, by_id, other_codes: terms.values().filter_map(|terms| terms.code).collect() })
    }

    /// Whether any of the tickets may become this hidden type. The exchange checks it for each.
    pub(crate) fn keep_type(&self, showtime: &Showtime, tier: &PriceTier, ticket_type: &TicketType) -> bool {
        let new = PlaceIds::of_type(showtime, tier, ticket_type);
        self.by_id.values().any(|old| old.may_have_type(self.state, &new))
    }
}
