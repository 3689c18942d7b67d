//! The card of a season ticket: one page for all evenings.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::ids::VenueId;
use booking::selling::orders::{Order, Ticket};
use booking::selling::packages::SeasonSeat;

use super::PrintedTicket;
use crate::blocks::{Block, DateRow};
use crate::format::Formatter;
use crate::showtime_view::ShowtimeView;

impl Formatter {
    /// A season ticket's own place, as on the venue's signs.
    pub fn format_season_seat(self, order: &Order, views: &[ShowtimeView], seat: &SeasonSeat) -> String {
        let own = order.tickets_of(seat.id).find_map(|ticket| {
            let view = views.get(usize::from(ticket.part)).filter(|view| seat.is_at(&view.plan, ticket.place))?;
            Some(self.format_place(view, ticket.place))
        });
        own.unwrap_or_else(|| seat.label.to_string())
    }

    /// One date of a package. It names a venue that is not the usual one, and whatever else is `unusual`.
    pub(crate) fn format_evening(
        self,
        state: &State,
        view: &ShowtimeView,
        usual: VenueId,
        unusual: Option<String>,
    ) -> DateRow {
        let details = &view.showtime.details;
        let (at_ms, zone) = (details.starts_at_ms, &details.zone);
        let when = if details.state == ShowtimeState::Postponed {
            self.texts.card.no_date.to_owned()
        } else {
            format!("{}, {}", self.format_showtime_short_days(details), Self::format_clock(at_ms, zone))
        };
        let venue = state.venue(view.plan.venue).filter(|venue| venue.id != usual);
        let notice = (details.state == ShowtimeState::Cancelled).then(|| self.texts.cancelled.to_owned());
        let parts = [Some(view.title().to_owned()), venue.map(|venue| venue.details.name.to_string()), unusual, notice];
        DateRow { when, what: parts.into_iter().flatten().collect::<Vec<_>>().join(" · ") }
    }

    /// A row for each showtime at which the season tickets have valid tickets, earliest first. It names the places
    /// that are not their own.
    pub fn format_evenings(
        self,
        state: &State,
        order: &Order,
        views: &[ShowtimeView],
        seats: &[&SeasonSeat],
    ) -> Vec<DateRow> {
        let seat_of = |ticket: &Ticket| seats.iter().find(|seat| Some(seat.id) == order.season_ticket_of(ticket));
        let valid = order.tickets.iter().filter(|ticket| ticket.is_valid());
        let mut all: Vec<_> =
            valid.filter_map(|one| Some((views.get(usize::from(one.part))?, one, *seat_of(one)?))).collect();
        all.sort_by_key(|(view, ..)| (view.showtime.details.starts_at_ms, view.showtime.id));
        let line = |together: &[(&ShowtimeView, &Ticket, &SeasonSeat)]| {
            let (view, _, seat) = together.first()?;
            let has_others = together.iter().any(|(view, ticket, seat)| !seat.is_at(&view.plan, ticket.place));
            let places =
                has_others.then(|| self.format_places(view, together.iter().map(|(_, one, _)| one.place)).join("; "));
            let is_passed_on = together.iter().all(|(_, ticket, _)| ticket.holder.is_some());
            let unusual = is_passed_on.then(|| self.texts.card.passed_on.to_owned()).or(places);
            Some(self.format_evening(state, view, seat.venue, unusual))
        };
        all.chunk_by(|a, b| a.0.showtime.id == b.0.showtime.id).filter_map(line).collect()
    }
}

impl PrintedTicket {
    pub(super) fn card(
        state: &State,
        order: &Order,
        views: &[ShowtimeView],
        seat: &SeasonSeat,
        page_url: &str,
    ) -> Option<Self> {
        let language = order.buyer.language.as_deref().unwrap_or("en");
        let formatter = Formatter::for_language(Some(language));
        let (texts, organization) = (formatter.texts, state.organization(order.organization)?);
        let venue = &state.venue(seat.venue)?.details;
        let evenings = formatter.format_evenings(state, order, views, &[seat]).into_iter().map(Block::Date);
        let is_pass = state.is_pass(seat.package);
        // A pass's tier is that of the day tickets, and is often named so.
        let tier = if is_pass { state.package_name(seat.package) } else { &seat.tier.1 };
        let kind = if seat.ticket_type.1.is_empty() { tier } else { &seat.ticket_type.1 };
        let fields = [
            (texts.ticket, organization.brand.in_language(texts.language, kind).to_owned()),
            (texts.holder, state.named_on_pass(order, seat).unwrap_or(&order.buyer.name).to_owned()),
            (texts.booking_reference, order.booking_reference().to_string()),
        ];
        let fields = fields.into_iter().filter(|(_, value)| !value.is_empty());
        Some(Self {
            organizer: organization.name.to_string(),
            heading: if is_pass { texts.card.pass_heading } else { texts.card.heading },
            title: state.package(seat.package).map_or_default(|package| state.package_title(package)),
            date_time: if is_pass { texts.card.pass_every_date } else { texts.card.every_date }.to_owned(),
            venue: venue.name.to_string(),
            address: crate::venue::address(venue, ", "),
            warning: String::new(),
            place: (
                if seat.is_area { texts.area } else { texts.seat },
                formatter.format_season_seat(order, views, seat),
            ),
            fields: fields.map(|(name, value)| (name.to_owned(), value)).collect(),
            terms: vec![texts.card.terms.to_owned()],
            notes: Vec::new(),
            dates: [Block::Heading(texts.card.dates.to_owned())].into_iter().chain(evenings).collect(),
            transliteration_note: texts.transliteration_note.replace("{}", page_url),
            color: organization.brand.accent.map(Into::into),
            language: language.to_owned(),
        })
    }
}
