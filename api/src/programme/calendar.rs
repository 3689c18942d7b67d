//! `/api/v1/organizations/{organization}/events.ics`: an organization's showtimes as a calendar to subscribe to (RFC
//! 5545).

use axum::extract::State as Shared;
use booking::catalogue::{ShowtimeDetails, ShowtimeState, VenueDetails};
use booking::ids::OrganizationId;

use super::escape::{calendar, fold};
use super::{OnStage, Showing, base, of_organization};
use crate::app::App;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;

/// Events of a calendar: the newest; and its showtimes.
const EVENTS_MAX: usize = 500;
const SHOWTIMES_MAX: usize = 2_000;
/// How long a showtime takes that does not say: so that it is seen.
const LENGTH_MS: u64 = 7_200_000;

/// 2020 began then, in seconds.
const YEAR_2020: u64 = 1_577_836_800;
const YEAR: u64 = 31_536_000;

/// Which of its forms an entry has: calendars ignore one with a lower number than they know (RFC 5545, 3.8.7.4). In seconds, not in
/// log indexes, which a restored backup counts anew; what it took back is newer by a year than what it was.
pub fn sequence(changed_at_ms: u64, epoch: u64) -> u64 {
    let restored = epoch.saturating_sub(1).saturating_mul(YEAR);
    (changed_at_ms / 1_000).saturating_sub(YEAR_2020).saturating_add(restored).min(i32::MAX as u64)
}

/// A moment in UTC, such as `20261224T183000Z`.
pub fn moment(ms: u64) -> String {
    let text = Time(ms).to_string();
    let digits: String = text.chars().take(19).filter(|c| !matches!(c, '-' | ':')).collect();
    digits + "Z"
}

/// What a calendar says of a showtime, whoever it is told to.
pub(crate) struct Entry<'a> {
    /// The same for ever, whatever the cluster's address: a calendar knows the entry again by it.
    pub(crate) uid: String,
    pub(crate) changed_at_ms: u64,
    /// Of the state: counted up with each restored backup.
    pub(crate) epoch: u64,
    pub(crate) showtime: &'a ShowtimeDetails,
    pub(crate) venue: &'a VenueDetails,
    pub(crate) title: &'a str,
    /// Its lines; empty ones are left out.
    pub(crate) description: Vec<&'a str>,
    pub(crate) category: &'a str,
    pub(crate) is_cancelled: bool,
    pub(crate) url: String,
}

impl Entry<'_> {
    pub(crate) fn write(&self, out: &mut String) {
        let status = match self.showtime.state {
            _ if self.is_cancelled => "CANCELLED",
            ShowtimeState::Cancelled => "CANCELLED",
            ShowtimeState::Postponed => "TENTATIVE",
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => "CONFIRMED",
        };
        let joined = |texts: &[&str], between: &str| {
            texts.iter().copied().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(between)
        };
        let description = joined(&self.description, "\n");
        let location = joined(&[&self.venue.name, &self.venue.address, &self.venue.city], ", ");
        let starts_at_ms = self.showtime.starts_at_ms;
        let ends_at_ms = self.showtime.ends_at_ms.unwrap_or_else(|| starts_at_ms.saturating_add(LENGTH_MS));
        let mut line = |text: String| fold(&text, out);
        line("BEGIN:VEVENT".to_owned());
        line(format!("UID:{}", self.uid));
        line(format!("DTSTAMP:{}", moment(self.changed_at_ms)));
        line(format!("SEQUENCE:{}", sequence(self.changed_at_ms, self.epoch)));
        line(format!("DTSTART:{}", moment(starts_at_ms)));
        line(format!("DTEND:{}", moment(ends_at_ms)));
        line(format!("SUMMARY:{}", calendar(self.title)));
        if !description.is_empty() {
            line(format!("DESCRIPTION:{}", calendar(&description)));
        }
        line(format!("LOCATION:{}", calendar(&location)));
        if let Some((latitude, longitude)) = self.venue.geo {
            let degrees = |millionths: i32| f64::from(millionths) / 1_000_000.0;
            line(format!("GEO:{:.6};{:.6}", degrees(latitude), degrees(longitude)));
        }
        if !self.category.is_empty() {
            line(format!("CATEGORIES:{}", calendar(self.category)));
        }
        line(format!("STATUS:{status}"));
        line(format!("URL:{}", self.url));
        line("END:VEVENT".to_owned());
    }
}

/// A calendar with entries in it. `product` says which of our calendars it is.
pub(crate) fn whole(product: &str, name: Option<&str>, entries: impl FnOnce(&mut String)) -> String {
    let mut out = String::new();
    fold("BEGIN:VCALENDAR", &mut out);
    fold("VERSION:2.0", &mut out);
    fold(&format!("PRODID:-//Usher//{product}//EN"), &mut out);
    fold("CALSCALE:GREGORIAN", &mut out);
    if let Some(name) = name {
        fold(&format!("X-WR-CALNAME:{}", calendar(name)), &mut out);
    }
    entries(&mut out);
    fold("END:VCALENDAR", &mut out);
    out
}

fn entry<'a>(on: &'a OnStage, showing: &'a Showing, (base, epoch): (&str, u64)) -> Entry<'a> {
    let (showtime, event) = (&showing.showtime, &on.event.details);
    Entry {
        uid: format!("{}@usher", showtime.id),
        changed_at_ms: showing.changed_at_ms.max(on.event.changed_at_ms),
        epoch,
        showtime: &showtime.details,
        venue: &showing.venue.details,
        title: &event.title,
        description: vec![&event.summary, &showtime.details.reason],
        category: &event.category,
        is_cancelled: false,
        url: format!("{base}/events/{}", on.event.id),
    }
}

/// An organization's calendar.
fn calendar_of(name: &str, events: &[OnStage], of: (&str, u64)) -> String {
    let mut showings: Vec<_> = events.iter().flat_map(|on| on.showings.iter().map(move |s| (on, s))).collect();
    showings.sort_by_key(|(_, s)| std::cmp::Reverse(s.showtime.details.starts_at_ms));
    showings.truncate(SHOWTIMES_MAX);
    whole("Programme", Some(name), |out| {
        for (on, showing) in showings.iter().rev() {
            entry(on, showing, of).write(out);
        }
    })
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/events.ics", tag = "Programme",
    summary = "Get an organization's showtimes as a calendar",
    description = "Public showtimes of its listed events, in UTC. An entry keeps its UID when the showtime is moved.",
    responses((status = 200, description = "An iCalendar file", body = String, content_type = "text/calendar")))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let (name, events, index, epoch) = {
        let state = app.cluster.state();
        let (name, events) = of_organization(&state, id, EVENTS_MAX)?;
        (name, events, state.index(), state.meta().epoch)
    };
    let text = calendar_of(&name, &events, (base(&app), epoch));
    Ok(Reply::bytes("text/calendar; charset=utf-8", text.into()).at(index).shared())
}
