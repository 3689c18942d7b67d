//! What a pass shows, on either platform, in the buyer's language. It names no person.
//! Invariant: whatever can change here is part of the stamp in `booking::wallets`, or passes would not follow it.

use booking::catalogue::ShowtimeState;
use booking::orders::TicketPlace;
use booking::wallets::Serial;

use crate::app::App;
use crate::orders::view::houses;
use crate::places::House;
use crate::tickets::words::Words;
use crate::tickets::{self, CURTAIN};
use crate::time;

pub(super) struct Face {
    pub(super) serial: Serial,
    pub(super) words: &'static Words,
    pub(super) house: House,
    pub(super) organizer: String,
    pub(super) color: (u8, u8, u8),
    pub(super) venue: String,
    pub(super) address: String,
    /// Why there is no date, if it was cancelled or postponed.
    pub(super) notice: Option<&'static str>,
    /// None if the pass is void.
    pub(super) admits: Option<Admits>,
}

/// What only a valid pass has.
pub(super) struct Admits {
    pub(super) code: String,
    pub(super) place: TicketPlace,
    /// Its tier and ticket type.
    pub(super) kind: String,
}

impl Face {
    /// None if the ticket is gone.
    pub(super) fn of(app: &App, serial: Serial) -> Option<Self> {
        let state = app.cluster.state();
        let order = state.order_of_ticket(serial.ticket)?;
        let ticket = order.ticket(serial.ticket)?;
        let house = houses(&state, order)?.into_iter().nth(usize::from(ticket.part))?;
        let words = Words::of(order.buyer.language.as_deref());
        let (organization, venue) = (state.organization(order.organization)?, &state.venue(house.plan.venue)?.details);
        let admits = if serial.admits(ticket) {
            let line = ticket.line(order)?;
            let kind = house.kind_of_ticket(line.tier, line.ticket_type);
            Some(Admits { code: tickets::code_of(app, &state, order, ticket)?, place: ticket.place, kind })
        } else {
            None
        };
        let address: Vec<&str> = [&*venue.address, &*venue.city].into_iter().filter(|text| !text.is_empty()).collect();
        Some(Self {
            serial,
            words,
            organizer: organization.name.to_string(),
            color: organization.brand.accent.map_or(CURTAIN, Into::into),
            venue: venue.name.to_string(),
            address: address.join("\n"),
            notice: match house.showtime.details.state {
                ShowtimeState::Cancelled => Some(words.cancelled),
                ShowtimeState::Postponed => Some(words.postponed),
                ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => None,
            },
            admits,
            house,
        })
    }

    /// The start in ISO 8601 with the venue's offset; none if it was cancelled or postponed.
    pub(super) fn starts_at(&self) -> Option<String> {
        let details = &self.house.showtime.details;
        self.notice.is_none().then(|| time::local(details.starts_at_ms, &details.zone))
    }
}
