//! What visitors need to know: times, the way to the venue, and what they can do if they cannot come.

use booking::catalogue::VenueDetails;
use booking::catalogue::notes::VenueNotes;
use booking::ids::VenueId;
use booking::selling::orders::Ticket;
use documents::format::Formatter;
use documents::showtime_view::ShowtimeView;
use translations::fill;

use super::OrderContext;
use super::tickets::is_buyers;
use crate::templates::TemplateValue;

/// A heading with a few lines of text.
#[derive(Debug)]
pub(crate) struct Section {
    pub(crate) heading: &'static str,
    pub(crate) lines: Vec<String>,
    /// A label and a URL.
    pub(crate) link: Option<(&'static str, String)>,
}

/// Where a venue is on `openstreetmap.org`: by its coordinates, or else by its address.
fn directions_url(venue: &VenueDetails) -> Option<String> {
    let degrees = |millionths: i32| f64::from(millionths) / 1_000_000.0;
    let place = if let Some((latitude, longitude)) = venue.geo {
        format!("?mlat={}&mlon={}&zoom=17", degrees(latitude), degrees(longitude))
    } else {
        let street = if venue.address.is_empty() { &venue.name } else { &venue.address };
        let query = (!venue.city.is_empty()).then(|| format!("{street}, {}", venue.city))?;
        format!("search?{}", serde_urlencoded::to_string([("query", query)]).ok()?)
    };
    Some(format!("https://www.openstreetmap.org/{place}"))
}

impl OrderContext<'_> {
    /// The venue's notes as template variables. Missing notes are empty.
    pub(super) fn venue_note_variables(&self, view: Option<&ShowtimeView>) -> [(&'static str, TemplateValue); 3] {
        let notes = view.and_then(|view| self.state.venue_notes(view.plan.venue));
        let note = |field: fn(&VenueNotes) -> &str| TemplateValue::from(notes.map_or("", |notes| field(notes)));
        [
            ("entrance", note(|notes| &notes.entrance)),
            ("travel", note(|notes| &notes.travel)),
            ("access", note(|notes| &notes.access)),
        ]
    }

    /// Each showtime that has selected tickets, with the first of them.
    fn showtimes_with(&self, is_selected: impl Fn(&Ticket) -> bool) -> Vec<(&ShowtimeView, &Ticket)> {
        let mut found: Vec<(&ShowtimeView, &Ticket)> = Vec::new();
        for ticket in self.order.tickets.iter().filter(|ticket| is_selected(ticket)) {
            let view = self.showtimes.get(usize::from(ticket.part));
            let new = view.filter(|view| found.iter().all(|(known, _)| known.showtime.id != view.showtime.id));
            found.extend(new.map(|view| (view, ticket)));
        }
        found
    }

    /// The local time at which doors open, as `HH:MM`. Empty if the organization has not set how long before the start
    /// doors open, and for a slot.
    pub(super) fn doors_open(&self, view: &ShowtimeView) -> String {
        let minutes = self.state.mailing_settings(self.order.organization).doors_minutes;
        if minutes == 0 || view.is_timed_entry() {
            return String::new();
        }
        let details = &view.showtime.details;
        Formatter::format_clock(details.starts_at_ms.saturating_sub(u64::from(minutes) * 60_000), &details.zone)
    }

    /// The times of the selected tickets' showtimes, their notes on access, and the way to each of their venues.
    pub(super) fn visit_sections(&self, is_selected: impl Fn(&Ticket) -> bool) -> Vec<Section> {
        let showtimes = self.showtimes_with(is_selected);
        let times = showtimes.iter().filter_map(|(view, _)| self.line_about(view, showtimes.len(), self.times(view)));
        let times = Section { heading: self.texts.visit.on_the_day, lines: times.collect(), link: None };
        let access = showtimes.iter().filter_map(|(view, _)| {
            let note = self.state.event(view.showtime.event)?.details.accessibility.to_string();
            self.line_about(view, showtimes.len(), note)
        });
        let access = Section { heading: self.formatter.texts.event_access, lines: access.collect(), link: None };
        let mut sections: Vec<Section> = [times, access].into_iter().filter(|one| !one.lines.is_empty()).collect();
        let mut venues: Vec<VenueId> = Vec::new();
        for (view, _) in &showtimes {
            if !venues.contains(&view.plan.venue) {
                venues.push(view.plan.venue);
                sections.extend(self.directions(view));
            }
        }
        sections
    }

    /// A line about one of `count` showtimes, which names it if there are several. `None` if `text` is empty.
    fn line_about(&self, view: &ShowtimeView, count: usize, text: String) -> Option<String> {
        (!text.is_empty()).then(|| if count > 1 { format!("{}: {text}", self.showtime_name(view)) } else { text })
    }

    fn times(&self, view: &ShowtimeView) -> String {
        let (details, texts) = (&view.showtime.details, &self.texts.visit);
        let doors = Some(self.doors_open(view)).filter(|time| !time.is_empty());
        let doors = doors.map(|time| fill(texts.doors, &[("time", &time)]));
        let ends = if view.is_timed_entry() { texts.slot_ends } else { texts.ends };
        let last_day = documents::time::runs_until_ms(details).map(|ms| self.formatter.format_day(ms, &details.zone));
        let (ends, day) = last_day.map_or((ends, String::new()), |day| (texts.ends_on_day, day));
        let time = details.ends_at_ms.map(|ms| Formatter::format_clock(ms, &details.zone));
        let end = time.map(|time| fill(ends, &[("day", &day), ("time", &time)]));
        let age = self.state.event(view.showtime.event).and_then(|event| event.details.age_limit);
        let age = age.map(|years| self.formatter.texts.minimum_age.replace("{}", &years.to_string()));
        [doors, end, age].into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    pub(super) fn directions(&self, view: &ShowtimeView) -> Option<Section> {
        let venue = &self.state.venue(view.plan.venue)?.details;
        let notes = documents::venue::notes_with_headings(self.state, view.plan.venue, Some(self.texts.language));
        let notes = notes.into_iter().map(|(heading, text)| format!("{heading}: {text}"));
        Some(Section {
            heading: self.texts.visit.getting_here,
            lines: std::iter::once(self.venue(view)).chain(notes).collect(),
            link: directions_url(venue).map(|url| (self.texts.visit.directions, url)),
        })
    }

    /// Tells the buyer the refund rule of the selected tickets, as the order's page applies it.
    pub(super) fn refund_section(&self, is_selected: impl Fn(&Ticket) -> bool) -> Option<Section> {
        let showtimes = self.showtimes_with(|t| t.is_valid() && t.admission.is_none() && is_selected(t));
        let rules = showtimes.iter().filter(|_| self.order.total.amount > 0);
        let rules =
            rules.filter_map(|(view, ticket)| self.line_about(view, showtimes.len(), self.refund_rule(view, ticket)));
        let can_transfer = self.order.tickets.iter().any(|t| is_buyers(t) && t.admission.is_none() && is_selected(t));
        let exchanges = showtimes
            .iter()
            .filter_map(|(view, ticket)| self.line_about(view, showtimes.len(), self.exchange_rule(view, ticket)?));
        let lines: Vec<String> =
            exchanges.chain(rules).chain(can_transfer.then(|| self.texts.visit.transfer.to_owned())).collect();
        (!lines.is_empty()).then_some(Section { heading: self.texts.visit.cannot_come, lines, link: None })
    }

    fn refund_rule(&self, view: &ShowtimeView, ticket: &Ticket) -> String {
        let texts = &self.texts.visit;
        let now_ms = self.state.now_ms();
        let Some(terms) = self.state.refund_terms(&self.order, ticket, now_ms) else {
            return if view.is_timed_entry() { texts.slot_no_refund } else { texts.no_refund }.to_owned();
        };
        let Some(until_ms) = terms.until_ms else { return texts.refund_after_change.to_owned() };
        let until = self.format_time(view, until_ms);
        let text = match (terms.is_open(now_ms), terms.keeps_fees) {
            (true, false) => texts.refund_until,
            (true, true) => texts.refund_without_fees_until,
            (false, _) => texts.refunds_closed,
        };
        fill(text, &[("until", &until)])
    }
}
