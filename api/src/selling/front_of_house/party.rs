//! An order or a reservation as a line of the sheet for front of house.

use booking::State;
use booking::catalogue::prices::terms::{Benefit, Terms};
use booking::ids::{CustomerId, HoldId, OrderId};
use booking::selling::orders::{BookingReference, Buyer, Order, TicketPlace};
use booking::selling::reservations::Reservation;
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use super::pickup::PickupJson;
use crate::json::money::MoneyJson;
use crate::json::places;
use crate::json::time::Time;

const GROUP_FROM: usize = 10;

/// Counts are of this showtime only.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = FrontOfHouseParty)]
pub(super) struct PartyJson {
    pub(super) name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    /// The hold, if the places are only reserved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub(super) reservation: Option<HoldId>,
    /// When the places are released unless they are paid for.
    #[serde(skip_serializing_if = "Option::is_none")]
    held_until: Option<Time>,
    /// The label of each seat, and of each area once.
    places: Vec<String>,
    #[serde(skip)]
    pub(super) first_place: Option<TicketPlace>,
    tickets: usize,
    came: usize,
    pub(super) comps: usize,
    /// The labels of those places that are wheelchair spaces.
    wheelchair_spaces: Vec<String>,
    /// The tickets for a member's free companion.
    companions: usize,
    /// From the customer's record.
    access_needs: String,
    institution: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) pickup: Option<PickupJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<String>,
    /// Why places were given away.
    #[serde(skip_serializing_if = "String::is_empty")]
    reason: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    note: String,
    /// The price of a reservation, or what is unpaid of an order on invoice.
    #[serde(skip_serializing_if = "Option::is_none")]
    to_pay: Option<MoneyJson>,
}

impl PartyJson {
    pub(super) fn needs_access(&self) -> bool {
        !self.wheelchair_spaces.is_empty() || self.companions > 0 || !self.access_needs.is_empty()
    }

    pub(super) const fn is_group(&self) -> bool {
        self.institution || self.tickets >= GROUP_FROM
    }

    pub(super) fn is_listed(&self) -> bool {
        self.needs_access() || self.is_group() || self.comps > 0 || self.reservation.is_some() || self.pickup.is_some()
    }

    /// What staff at the doors need to know.
    fn without_details(self) -> Self {
        Self { customer: None, phone: None, reason: String::new(), note: String::new(), to_pay: None, ..self }
    }
}

fn is_companion(terms: &Terms) -> bool {
    terms.member.is_some_and(|member| member.used() == Some(Benefit::Companion))
}

pub(super) struct Parties<'a> {
    pub(super) state: &'a State,
    pub(super) view: &'a ShowtimeView,
    pub(super) shows_details: bool,
}

impl Parties<'_> {
    /// Adds what orders and reservations have in common to `own`.
    fn complete(
        &self,
        own: PartyJson,
        (buyer, customer): (&Buyer, Option<CustomerId>),
        mut places: Vec<TicketPlace>,
    ) -> Option<PartyJson> {
        places.sort_unstable();
        let (first_place, tickets) = (Some(*places.first()?), places.len());
        places.dedup();
        let customer = customer.and_then(|id| self.state.customer(id));
        let details = customer.map(|customer| &customer.details);
        let spaces = places.iter().filter(|place| self.view.plan.is_wheelchair_space(**place));
        let phone = buyer.phone.as_deref().or(details.map(|details| &*details.phone));
        let name = details.filter(|_| buyer.name.is_empty()).map_or(&buyer.name, |details| &details.name);
        let party = PartyJson {
            name: name.to_string(),
            places: places.iter().map(|place| self.view.label(*place)).collect(),
            first_place,
            tickets,
            wheelchair_spaces: spaces.map(|place| self.view.label(*place)).collect(),
            access_needs: details.map_or_default(|details| details.profile.access_needs.to_string()),
            institution: details.is_some_and(|details| details.is_institution),
            customer: customer.map(|customer| customer.id),
            phone: phone.filter(|phone| !phone.is_empty()).map(str::to_owned),
            ..own
        };
        Some(if self.shows_details { party } else { party.without_details() })
    }

    /// `None` if it has no places at the showtime.
    pub(super) fn of_order(&self, order: &Order) -> Option<PartyJson> {
        let id = self.view.showtime.id;
        let tickets = || order.valid_tickets_at(id);
        let terms = tickets().filter_map(|ticket| order.part_of(ticket)?.places.stored_terms(ticket.line));
        let unpaid = self.state.unpaid(order.organization, order.id);
        let own = PartyJson {
            order: Some(order.id),
            booking_reference: Some(order.booking_reference()),
            held_until: order.lapses_at_ms().map(Time),
            came: tickets().filter(|ticket| ticket.admission.is_some()).count(),
            comps: tickets().filter(|ticket| order.is_comp(ticket)).count(),
            companions: terms.filter(|terms| is_companion(terms)).count(),
            pickup: order.pickup.map(Into::into),
            reason: order.waiver.as_ref().map_or_default(|waiver| waiver.reason.to_string()),
            note: order.note.to_string(),
            to_pay: (unpaid > 0).then(|| MoneyJson::new(unpaid, order.total.currency)),
            ..PartyJson::default()
        };
        // Somebody whose transfer is on its way will come too.
        let awaited = order.parts.iter().filter(|part| part.showtime == id && order.awaits_transfer());
        let awaited = awaited.flat_map(|part| part.places.places_with_terms()).map(|(place, _)| place);
        self.complete(own, (&order.buyer, *order.customer), tickets().map(|one| one.place).chain(awaited).collect())
    }

    pub(super) fn of_reservation(&self, reservation: &Reservation) -> Option<PartyJson> {
        let hold = self.state.hold(reservation.hold)?;
        let all = || hold.places.places_with_terms();
        let own = PartyJson {
            reservation: Some(hold.id),
            held_until: Some(Time(hold.expires_at_ms)),
            comps: all().filter(|(_, terms)| terms.is_free).count(),
            companions: all().filter(|(_, terms)| is_companion(terms)).count(),
            reason: reservation.waiver_reason.as_deref().unwrap_or_default().to_owned(),
            note: reservation.note.to_string(),
            to_pay: Some(places::total(&hold.places)),
            ..PartyJson::default()
        };
        self.complete(own, (&reservation.buyer, *reservation.customer), all().map(|(place, _)| place).collect())
    }
}
