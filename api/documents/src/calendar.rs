//! Writes iCalendar files (RFC 5545). An order's calendar is built here; an organization's programme reuses [`Entry`].

use booking::State;
use booking::catalogue::{ShowtimeDetails, ShowtimeState, VenueDetails};
use booking::ids::ShowtimeId;
use booking::selling::orders::Order;
use icalendar::{Calendar, Component, Event, EventLike, Property};

use crate::format::Formatter;
use crate::showtime_view::ShowtimeView;
use crate::time::timestamp;
use crate::venue;

/// The duration given to a showtime without an end time, so that it is visible in a calendar.
const DEFAULT_DURATION_MS: u64 = 7_200_000;

/// The start of 2020, in Unix seconds.
const YEAR_2020_START_S: u64 = 1_577_836_800;
const YEAR_S: u64 = 31_536_000;

/// The `SEQUENCE` (revision number) of an entry. Calendar apps ignore an entry with a lower number than the one they
/// have (RFC 5545, 3.8.7.4).
///
/// The number counts seconds rather than log indexes, which restart when a backup is restored. Each restore adds a
/// year, so that a restored entry supersedes the version that was rolled back.
fn sequence(changed_at_ms: u64, epoch: u64) -> u64 {
    let restored = epoch.saturating_sub(1).saturating_mul(YEAR_S);
    (changed_at_ms / 1_000).saturating_sub(YEAR_2020_START_S).saturating_add(restored).min(i32::MAX as u64)
}

/// Formats a time as an iCalendar UTC timestamp, such as `20261224T183000Z`.
fn utc_timestamp(ms: u64) -> String {
    timestamp(ms).strftime("%Y%m%dT%H%M%SZ").to_string()
}

/// iCalendar cannot escape control characters other than line breaks.
fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() && !matches!(c, '\t' | '\r' | '\n'), "")
}

/// The `VEVENT` for a showtime, used by both the programme's and the ticket holders' calendars.
pub struct Entry<'a> {
    /// Calendar apps identify the entry by its UID, so the UID must never change, even if the cluster's URL does.
    pub uid: String,
    pub changed_at_ms: u64,
    /// The state's epoch, which increases with each restored backup.
    pub epoch: u64,
    pub showtime: &'a ShowtimeDetails,
    pub venue: &'a VenueDetails,
    pub title: &'a str,
    /// The lines of the description. Empty ones are left out.
    pub description: Vec<String>,
    pub category: &'a str,
    pub is_cancelled: bool,
    pub url: String,
}

impl Entry<'_> {
    fn to_event(&self) -> Event {
        let status = match self.showtime.state {
            _ if self.is_cancelled => "CANCELLED",
            ShowtimeState::Cancelled => "CANCELLED",
            ShowtimeState::Postponed => "TENTATIVE",
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => "CONFIRMED",
        };
        let description: Vec<&str> =
            self.description.iter().map(String::as_str).filter(|line| !line.is_empty()).collect();
        let description = description.join("\n");
        let location = venue::name_and_address(self.venue);
        let starts_at_ms = self.showtime.starts_at_ms;
        let ends_at_ms = self.showtime.ends_at_ms.unwrap_or_else(|| starts_at_ms.saturating_add(DEFAULT_DURATION_MS));
        let mut event = Event::new();
        event
            .uid(&self.uid)
            .add_property("DTSTAMP", utc_timestamp(self.changed_at_ms))
            .sequence(sequence(self.changed_at_ms, self.epoch) as u32)
            .add_property("DTSTART", utc_timestamp(starts_at_ms))
            .add_property("DTEND", utc_timestamp(ends_at_ms))
            .summary(&printable(self.title))
            .add_property("LOCATION", printable(&location))
            .add_property("STATUS", status)
            .url(&self.url);
        if !description.is_empty() {
            event.description(&printable(&description));
        }
        if let Some((latitude, longitude)) = self.venue.geo {
            let degrees = |millionths: i32| f64::from(millionths) / 1_000_000.0;
            event.add_property("GEO", format!("{:.6};{:.6}", degrees(latitude), degrees(longitude)));
        }
        if !self.category.is_empty() {
            event.categories([printable(self.category)]);
        }
        event
    }
}

/// Builds a `VCALENDAR` of these entries. `product` names the kind of calendar in `PRODID`.
pub fn build_calendar<'a>(product: &str, name: Option<&str>, entries: impl IntoIterator<Item = Entry<'a>>) -> String {
    let mut calendar = Calendar::empty();
    calendar
        .append_property(Property::new("VERSION", "2.0"))
        .append_property(Property::new("PRODID", format!("-//Usher//{product}//EN")))
        .append_property(Property::new("CALSCALE", "GREGORIAN"));
    if let Some(name) = name {
        calendar.name(&printable(name));
    }
    calendar.extend(entries.into_iter().map(|entry| entry.to_event()));
    calendar.to_string()
}

/// The entry for one of the order's showtimes. `None` if the showtime's event or venue is missing.
fn order_entry<'a>(state: &'a State, order: &Order, view: &'a ShowtimeView, base: &str) -> Option<Entry<'a>> {
    let showtime = &view.showtime;
    let event = state.event(showtime.event)?;
    let is_here = |ticket| order.part_of(ticket).is_some_and(|part| part.showtime == showtime.id);
    let valid_tickets = order.tickets.iter().filter(|ticket| ticket.is_valid() && is_here(*ticket));
    let formatter = Formatter::for_language(order.buyer.language.as_deref());
    let places = formatter.format_places(view, valid_tickets.map(|ticket| ticket.place));
    let reference = format!("{}: {}", formatter.texts.booking_reference, order.booking_reference());
    let venue = state.venue(view.plan.venue)?;
    let history_times = order.history.iter().map(|(at_ms, ..)| *at_ms);
    let changes = [showtime.changed_at_ms, event.changed_at_ms].into_iter().chain(state.venue_changed_at_ms(venue.id));
    Some(Entry {
        uid: format!("{}.{}@usher", order.id, showtime.id),
        changed_at_ms: history_times.chain(changes).max().unwrap_or_default(),
        epoch: state.meta().epoch,
        showtime: &showtime.details,
        venue: &venue.details,
        title: &event.details.title,
        description: places.iter().cloned().chain([reference, showtime.details.reason.to_string()]).collect(),
        category: "",
        // The buyer has no valid tickets left for this showtime, so the entry is cancelled whatever the showtime's
        // state.
        is_cancelled: places.is_empty(),
        url: format!("{base}/o/{}", order.id),
    })
}

pub fn has_valid_tickets(order: &Order, showtime: ShowtimeId) -> bool {
    let mut valid = order.tickets.iter().filter(|ticket| ticket.is_valid());
    valid.any(|ticket| order.part_of(ticket).is_some_and(|part| part.showtime == showtime))
}

/// The calendar with these showtimes of an order. Returns `None` if an event or a venue is missing from the state.
pub fn order_calendar(state: &State, order: &Order, views: &[ShowtimeView], base: &str) -> Option<String> {
    // Several parts may be for one showtime, and entries with the same UID would replace each other.
    let mut listed = std::collections::BTreeSet::new();
    let mut views: Vec<_> = views.iter().filter(|view| listed.insert(view.showtime.id)).collect();
    // Some calendars open only the first entry, which must not be a cancelled one.
    views.sort_by_key(|view| !has_valid_tickets(order, view.showtime.id));
    let entries: Option<Vec<_>> = views.into_iter().map(|view| order_entry(state, order, view, base)).collect();
    Some(build_calendar("Tickets", None, entries?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_have_no_separators() {
        assert_eq!(utc_timestamp(1_798_135_199_999), "20261224T175959Z");
    }

    #[test]
    fn text_is_escaped_and_folded_between_characters() {
        let long = "ä€𝄞x".repeat(40);
        let text = build_calendar("Test", Some(&format!("a;b,c\\d\r\ne\nf\u{7}{long}")), []);
        assert!(text.ends_with("\r\n") && text.split("\r\n").all(|line| line.len() <= 75));
        assert!(text.replace("\r\n ", "").contains(&format!("X-WR-CALNAME:a\\;b\\,c\\\\d\\ne\\nf{long}\r\n")));
    }

    #[test]
    fn sequences_rise_after_a_backup_was_restored() {
        let day = 86_400_000;
        let [created, lost] = [1_798_135_199_999, 1_798_135_199_999 + 30 * day];
        assert!(sequence(created, 1) < sequence(lost, 1));
        assert!(sequence(created, 2) > sequence(lost, 1), "what the backup took back");
        assert!(
            sequence(lost + day, 1) > sequence(lost, 1),
            "a change after it, though the same backup was restored twice"
        );
        // iCalendar integers are signed 32-bit values.
        assert!(sequence(created + 20 * 365 * day, 20) < sequence(u64::MAX, u64::MAX));
        assert_eq!(sequence(u64::MAX, u64::MAX), 2_147_483_647);
    }
}
