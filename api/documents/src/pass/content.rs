//! The content of an Apple Wallet or Google Wallet pass, in the buyer's language. It shows a person's name only if
//! the event asks for one.
//!
//! Invariant: everything here that can change must be covered by the content hash in `booking::selling::wallets`, or
//! passes would not be updated when it changes.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::ids::PackageId;
use booking::limits::DAY_MS;
use booking::selling::orders::{BookingReference, Order, TicketNumber, TicketPlace};
use booking::selling::packages::SeasonTicket;
use booking::selling::wallets::{PassSubject, Serial};

use crate::format::Formatter;
use crate::showtime_view::{ShowtimeView, order_showtimes};
use crate::ticket::{DEFAULT_ACCENT, Printable};
use crate::time;

pub struct PassContent {
    pub serial: Serial,
    pub booking_reference: BookingReference,
    pub ticket_number: TicketNumber,
    pub formatter: Formatter,
    pub showtime_view: ShowtimeView,
    pub organizer: String,
    pub color: (u8, u8, u8),
    pub venue: String,
    pub address: String,
    /// Shown instead of the date if the showtime was cancelled or postponed.
    pub notice: Option<&'static str>,
    /// For the card of a season ticket, whose pass shows the next evening.
    pub package: Option<PassSeason>,
    /// `None` if the pass is void.
    pub admission: Option<PassAdmission>,
}

/// What keeps a card in view for its whole season, even if no update reaches it.
pub struct PassSeason {
    pub id: PackageId,
    pub is_pass: bool,
    pub name: String,
    /// The start of each date that takes place, in ISO 8601 with the local offset.
    pub starts: Vec<String>,
    /// Some days after the last of them. `None` while a date is postponed.
    pub ends_at: Option<String>,
}

impl PassSeason {
    fn new(state: &State, order: &Order, card: &SeasonTicket) -> Self {
        let all = state.card_dates(order, card.seat.id);
        let dates = || all.iter().filter(|date| !date.is_called_off()).map(|date| &date.details);
        let is_open_ended = all.iter().any(|date| date.details.state == ShowtimeState::Postponed);
        let last = dates().next_back().filter(|_| !is_open_ended);
        Self {
            id: card.seat.package,
            is_pass: state.is_pass(card.seat.package),
            name: state.package_name(card.seat.package).to_owned(),
            starts: dates().map(|date| time::format_local(date.starts_at_ms, &date.zone)).collect(),
            ends_at: last.map(|date| time::format_local(date.starts_at_ms + 3 * DAY_MS, &date.zone)),
        }
    }
}

/// The content that only a valid pass has.
pub struct PassAdmission {
    pub code: String,
    pub place: TicketPlace,
    /// The name of the ticket's type, with the place's note on access.
    pub kind: String,
    pub name: Option<String>,
}

impl PassContent {
    /// Collects the content of a pass. `code_of` signs a ticket's code. Returns `None` if the ticket no longer exists.
    pub fn load(
        state: &State,
        serial: Serial,
        code_of: impl FnOnce(&Order, Printable) -> Option<String>,
    ) -> Option<Self> {
        let PassSubject { order, ticket, card, admits } = state.pass_subject(serial)?;
        let showtime_view = order_showtimes(state, order)?.into_iter().nth(usize::from(ticket.part))?;
        let formatter = Formatter::for_language(order.buyer.language.as_deref());
        let (organization, venue) =
            (state.organization(order.organization)?, &state.venue(showtime_view.plan.venue)?.details);
        let admission = if admits {
            let line = ticket.line(order)?;
            let name = showtime_view.ticket_type_name(line.tier, line.ticket_type);
            let name = organization.brand.in_language(formatter.texts.language, name);
            let note = formatter.seat_note(&showtime_view, ticket.place);
            let kind = note.map_or_else(|| name.to_owned(), |note| format!("{name} ({note})"));
            let code = code_of(order, card.map_or(Printable::Ticket(ticket.id), |card| Printable::card(card)))?;
            let name = order.given_name(ticket).map(|_| order.name_on(ticket).to_owned());
            Some(PassAdmission { code, place: ticket.place, kind, name })
        } else {
            None
        };
        Some(Self {
            serial,
            booking_reference: order.booking_reference(),
            ticket_number: order.ticket_number(ticket.id),
            formatter,
            organizer: organization.name.to_string(),
            color: organization.brand.accent.map_or(DEFAULT_ACCENT, Into::into),
            venue: venue.name.to_string(),
            address: crate::venue::address(venue, "\n"),
            notice: match showtime_view.showtime.details.state {
                ShowtimeState::Cancelled => Some(formatter.texts.cancelled),
                ShowtimeState::Postponed => Some(formatter.texts.postponed),
                ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => None,
            },
            package: card.map(|card| PassSeason::new(state, order, card)),
            admission,
            showtime_view,
        })
    }

    /// The showtime's start in ISO 8601 with the local offset, or `None` if the showtime was cancelled or postponed.
    pub fn starts_at(&self) -> Option<String> {
        let details = &self.showtime_view.showtime.details;
        self.notice.is_none().then(|| time::format_local(details.starts_at_ms, &details.zone))
    }
}
