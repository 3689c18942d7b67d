//! Collects the content of a printed ticket from the state. The layout is in `pdf`.

mod card;
mod pdf;

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::finance::money::Money;
use booking::ids::{SeasonTicketId, TicketId};
use booking::selling::orders::{Order, Ticket, TicketPlace};
use booking::selling::packages::SeasonTicket;
use translations::fill;

use crate::blocks::Block;
use crate::format::Formatter;
use crate::pdf_page::Rgb;
use crate::showtime_view::ShowtimeView;
pub use pdf::{DEFAULT_ACCENT, render};

/// Something of an order that has a code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Printable {
    Ticket(TicketId),
    /// With its generation.
    Card(SeasonTicketId, u16),
}

impl Printable {
    pub const fn card(of: &SeasonTicket) -> Self {
        Self::Card(of.seat.id, of.card_generation)
    }

    /// Collects its content. `page_url` gives the URL of a ticket's page, or with `None` that of the order's.
    pub fn page(
        self,
        state: &State,
        order: &Order,
        views: &[ShowtimeView],
        page_url: impl Fn(Option<&Ticket>) -> String,
    ) -> Option<PrintedTicket> {
        match self {
            Self::Ticket(id) => {
                let ticket = order.ticket(id)?;
                PrintedTicket::build(
                    state,
                    order,
                    views.get(usize::from(ticket.part))?,
                    ticket,
                    &page_url(Some(ticket)),
                )
            }
            Self::Card(id, _) => PrintedTicket::card(state, order, views, order.season_seat(id)?, &page_url(None)),
        }
    }
}

fn warning(formatter: Formatter, view: &ShowtimeView) -> &'static str {
    match view.showtime.details.state {
        ShowtimeState::Cancelled => formatter.texts.cancelled,
        ShowtimeState::Postponed => formatter.texts.postponed,
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => "",
    }
}

pub struct PrintedTicket {
    organizer: String,
    /// The word "Ticket" in the buyer's language.
    heading: &'static str,
    title: String,
    date_time: String,
    /// The venue's name.
    venue: String,
    address: String,
    /// A prominent warning, such as that the showtime is cancelled. May be empty.
    warning: String,
    /// The label ("Seat" or "Area") and the description of the place.
    place: (&'static str, String),
    /// Labels and values: ticket type, price, entrance, holder, booking reference and ticket number.
    fields: Vec<(String, String)>,
    terms: Vec<String>,
    /// The event's note on access and the venue's notes, each with its heading. They are printed only if there is room.
    notes: Vec<(&'static str, String)>,
    /// Only a card has them, instead of notes.
    dates: Vec<Block>,
    /// A sentence with the URL that shows the original spelling. It is printed only if the fonts lack a character.
    transliteration_note: String,
    /// The organizer's accent colour, or `None` for the default.
    color: Option<Rgb>,
    /// A BCP 47 language tag.
    language: String,
}

impl PrintedTicket {
    /// Collects the content for a ticket, given the URL of its page. Returns `None` if the event, venue or organization
    /// is missing from the state. The code is passed to [`render`], because making it is too slow for the state's lock.
    pub fn build(
        state: &State,
        order: &Order,
        showtime_view: &ShowtimeView,
        ticket: &Ticket,
        page_url: &str,
    ) -> Option<Self> {
        let language = order.buyer.language.as_deref().unwrap_or("en");
        let formatter = Formatter::for_language(Some(language));
        let texts = formatter.texts;
        let (details, line) = (&showtime_view.showtime.details, ticket.line(order)?);
        let event = &state.event(showtime_view.showtime.event)?.details;
        let venue = &state.venue(showtime_view.plan.venue)?.details;
        let format_time = |ms: u64| formatter.format_time_in_zone(ms, &details.zone);
        let place = match ticket.place {
            TicketPlace::Seat(_) => texts.seat,
            TicketPlace::Area(_) => texts.area,
        };
        let organization = state.organization(order.organization)?;
        let kind =
            organization.brand.in_language(texts.language, showtime_view.ticket_type_name(line.tier, line.ticket_type));
        let money = |amount| formatter.format_money(Money { amount, ..order.total });
        let price = if line.discount > 0 {
            fill(texts.discounted_price, &[("price", &money(line.unit_total())), ("discount", &money(line.discount))])
        } else {
            money(line.unit_total())
        };
        let fields = [
            (texts.ticket, kind.to_owned()),
            (texts.price, price),
            (texts.entrance, showtime_view.entrance(ticket.place).unwrap_or_default()),
            (texts.holder, order.name_on(ticket).to_owned()),
            (texts.booking_reference, order.booking_reference().to_string()),
            (texts.ticket_number, order.ticket_number(ticket.id).to_string()),
        ];
        let mut terms = vec![texts.admission_terms.to_owned(), texts.transfer_terms.to_owned()];
        terms.push(match state.usual_refund_terms(order, ticket).and_then(|terms| terms.until_ms) {
            Some(until_ms) => texts.refund_until.replace("{}", &format_time(until_ms)),
            None => texts.no_refund.to_owned(),
        });
        terms.extend(event.age_limit.map(|years| texts.minimum_age.replace("{}", &years.to_string())));
        let mut notes = crate::venue::notes_with_headings(state, showtime_view.plan.venue, Some(language));
        if !event.accessibility.is_empty() {
            notes.insert(0, (texts.event_access, event.accessibility.to_string()));
        }
        Some(Self {
            organizer: organization.name.to_string(),
            heading: texts.ticket,
            title: event.title.to_string(),
            date_time: formatter.format_showtime(details),
            venue: venue.name.to_string(),
            address: crate::venue::address(venue, ", "),
            warning: warning(formatter, showtime_view).to_owned(),
            place: (place, formatter.format_place(showtime_view, ticket.place)),
            color: organization.brand.accent.map(Into::into),
            fields: fields
                .into_iter()
                .filter(|(_, value)| !value.is_empty())
                .map(|(name, value)| (name.to_owned(), value))
                .collect(),
            terms,
            notes,
            dates: Vec::new(),
            transliteration_note: texts.transliteration_note.replace("{}", page_url),
            language: language.to_owned(),
        })
    }
}
