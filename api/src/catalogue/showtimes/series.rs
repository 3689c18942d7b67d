//! `/api/v1/events/{event}/showtimes/series`: creates up to 500 showtimes from a recurrence rule, all or none.
//!
//! Times are wall-clock times in the showtimes' zone, so 20:00 stays 20:00 when the clocks change. A time that the
//! clocks skip is moved later by the length of the gap, or left out if it is a slot or the series has that later
//! time too. For a time that occurs twice the first is used. The response lists all of these.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::catalogue::Showtime;
use booking::command::{CreateShowtimes, ShowtimeTimes};
use booking::ids::{EventId, OrganizationId, ShowtimeId, VenueId};
use booking::{State, limits};
use documents::time::{format_local, timestamp};
use jiff::civil::{Date, DateTime, Time as WallTime, Weekday};
use jiff::tz::{AmbiguousOffset, TimeZone};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::ShowtimeBody;
use crate::app::{App, random_u128};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::{WriteRequest, parse_value};
use crate::json::time::Time;

/// The most days that a rule may span: three years.
const DAYS_MAX: i32 = 1_096;
/// The most times of day in a rule.
const TIMES_MAX: usize = 24;
const EXPLICIT_DATES_MAX: usize = 500;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = Weekday)]
pub(crate) enum WeekdayJson {
    Mon,
    Tue,
    Wed,
    Thu,
    Fri,
    Sat,
    Sun,
}

impl WeekdayJson {
    fn weekday(self) -> Weekday {
        match self {
            Self::Mon => Weekday::Monday,
            Self::Tue => Weekday::Tuesday,
            Self::Wed => Weekday::Wednesday,
            Self::Thu => Weekday::Thursday,
            Self::Fri => Weekday::Friday,
            Self::Sat => Weekday::Saturday,
            Self::Sun => Weekday::Sunday,
        }
    }
}

/// Days and times of regular showtimes.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SeriesRule)]
pub(crate) struct RecurrenceRule {
    #[schema(examples("2026-12-01"))]
    from: String,
    /// Last day (inclusive).
    until: String,
    /// By default every day.
    #[serde(default)]
    weekdays: Vec<WeekdayJson>,
    /// Local times on each day.
    #[schema(examples(json!(["15:00", "19:30"])))]
    times: Vec<String>,
    /// Days (`2026-12-24`) or single showtimes (`2026-12-26T15:00`) to leave out.
    #[serde(default)]
    except: Vec<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesBody {
    /// What the showtimes have in common: the body of a showtime without `starts_at`, `ends_at` and `on_sale_until`.
    #[schema(value_type = Object)]
    showtime: Map<String, Value>,
    #[serde(default)]
    rule: Option<RecurrenceRule>,
    /// Additional showtimes in local time.
    #[serde(default)]
    #[schema(examples(json!(["2026-12-31T22:00"])))]
    extra: Vec<String>,
    #[serde(default)]
    #[schema(minimum = 1, maximum = 10080)]
    duration_minutes: Option<u32>,
    /// When sales end, in minutes before the start, or after it if negative, but not after the end; by default at
    /// the start.
    #[serde(default)]
    #[schema(minimum = -44_640, maximum = 100_000)]
    sales_end_minutes_before: Option<i32>,
    /// Also create showtimes at times when the event has one at this venue already, such as in a second hall. Without
    /// this, they are refused with the reason `showtime-exists`.
    #[serde(default)]
    allow_duplicates: bool,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SeriesQuery {
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeriesShowtime)]
pub(crate) struct SeriesShowtimeJson {
    /// Absent in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    id: Option<ShowtimeId>,
    starts_at: Time,
    /// The start in local time, with its UTC offset.
    local_starts_at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    ends_at: Option<Time>,
}

/// A local time that does not exist or occurs twice because clocks change.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AdjustedTime)]
pub(crate) struct AdjustedTimeJson {
    /// The local time that was requested.
    wall_time: String,
    /// `skipped` (the clocks jump over the time, so it is moved), `left_out` (they jump over it, and nothing is
    /// created) or `repeated` (the time occurs twice, and the first is used).
    why: &'static str,
    local_starts_at: String,
}

/// The showtimes in chronological order.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Series)]
pub(crate) struct SeriesJson {
    zone: String,
    showtimes: Vec<SeriesShowtimeJson>,
    adjusted: Vec<AdjustedTimeJson>,
    /// Exceptions that did not match any showtime, perhaps because of a typo.
    unused_exceptions: Vec<String>,
    /// Warnings about price tier categories that were matched to the plan's although they were spelled differently;
    /// absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

fn malformed_body(pointer: &str, detail: &str) -> Problem {
    Problem::malformed("body", pointer, detail)
}

fn parse_date(text: &str, pointer: &str) -> Result<Date, Problem> {
    let has_exact_format = text.len() == 10;
    text.parse()
        .ok()
        .filter(|_| has_exact_format)
        .ok_or_else(|| malformed_body(pointer, "expected a day such as 2026-12-24"))
}

fn parse_time(text: &str, pointer: &str) -> Result<WallTime, Problem> {
    let has_exact_format = text.len() == 5;
    text.parse()
        .ok()
        .filter(|_| has_exact_format)
        .ok_or_else(|| malformed_body(pointer, "expected a time of day such as 19:30"))
}

pub fn parse_date_time(text: &str, pointer: &str) -> Result<DateTime, Problem> {
    let has_exact_format = text.len() == 16 && text.as_bytes().get(10) == Some(&b'T');
    text.parse()
        .ok()
        .filter(|_| has_exact_format)
        .ok_or_else(|| malformed_body(pointer, "expected a local time such as 2026-12-24T19:30"))
}

/// Expands the rule and the extra dates into wall-clock times. Also returns the exceptions that matched nothing.
pub fn wall_times(body: &SeriesBody) -> Result<(BTreeSet<DateTime>, Vec<String>), Problem> {
    let mut all = BTreeSet::new();
    let mut unused = Vec::new();
    if body.extra.len() > EXPLICIT_DATES_MAX {
        return Err(malformed_body("/extra", "at most 500 times"));
    }
    if let Some(rule) = &body.rule {
        let (from, until) = (parse_date(&rule.from, "/rule/from")?, parse_date(&rule.until, "/rule/until")?);
        if until < from || from.until(until).map_or(i32::MAX, |span| span.get_days()) >= DAYS_MAX {
            return Err(malformed_body("/rule/until", "expected a day between `from` and three years later"));
        }
        if rule.times.is_empty() || rule.times.len() > TIMES_MAX || rule.except.len() > EXPLICIT_DATES_MAX {
            return Err(malformed_body("/rule/times", "expected 1 to 24 times of day, and at most 500 exceptions"));
        }
        let times = rule.times.iter().enumerate().map(|(i, t)| parse_time(t, &format!("/rule/times/{i}")));
        let times = times.collect::<Result<Vec<_>, _>>()?;
        let days = from.series(jiff::Span::new().days(1)).take_while(|day| *day <= until);
        for day in days.filter(|d| rule.weekdays.is_empty() || rule.weekdays.iter().any(|w| w.weekday() == d.weekday()))
        {
            all.extend(times.iter().map(|t| day.to_datetime(*t)));
        }
        for (i, text) in rule.except.iter().enumerate() {
            let pointer = format!("/rule/except/{i}");
            let before = all.len();
            if text.contains('T') {
                all.remove(&parse_date_time(text, &pointer)?);
            } else {
                let day = parse_date(text, &pointer)?;
                all.retain(|at| at.date() != day);
            }
            if all.len() == before {
                unused.push(text.clone());
            }
        }
    }
    for (i, text) in body.extra.iter().enumerate() {
        all.insert(parse_date_time(text, &format!("/extra/{i}"))?);
    }
    if all.is_empty() {
        return Err(Kind::RuleViolated.detail("the rule produces no showtimes").with_reason("empty-series"));
    }
    if all.len() > limits::SERIES_MAX {
        let detail = format!(
            "the rule produces {} showtimes, but at most {} can be created at once",
            all.len(),
            limits::SERIES_MAX
        );
        return Err(Kind::RuleViolated.detail(detail));
    }
    Ok((all, unused))
}

/// Converts a wall-clock time to Unix ms. Also returns `skipped` or `repeated` if a clock change affects it.
pub fn resolve_wall_time(at: DateTime, zone: &TimeZone) -> Result<(u64, Option<&'static str>), Problem> {
    let ambiguous = zone.to_ambiguous_zoned_datetime(at);
    let adjustment = match ambiguous.offset() {
        AmbiguousOffset::Unambiguous { .. } => None,
        AmbiguousOffset::Gap { .. } => Some("skipped"),
        AmbiguousOffset::Fold { .. } => Some("repeated"),
    };
    let ms = ambiguous.compatible().ok().and_then(|zoned| u64::try_from(zoned.timestamp().as_millisecond()).ok());
    ms.map(|ms| (ms, adjustment)).ok_or_else(|| malformed_body("", "expected times from 1970 to 9999"))
}

/// The starts in Unix ms, and the times that a change of the clocks affects.
fn resolve_starts(
    local_times: &BTreeSet<DateTime>,
    zone: &str,
    are_slots: bool,
) -> Result<(Vec<u64>, Vec<AdjustedTimeJson>), Problem> {
    let time_zone = TimeZone::get(zone).map_err(|_| Kind::Internal.problem())?;
    let (mut starts, mut adjusted) = (Vec::new(), Vec::new());
    for wall in local_times {
        let (at_ms, adjustment) = resolve_wall_time(*wall, &time_zone)?;
        let moved_to = time_zone.to_datetime(timestamp(at_ms));
        let is_left_out = moved_to != *wall && (are_slots || local_times.contains(&moved_to));
        if let Some(why) = if is_left_out { Some("left_out") } else { adjustment } {
            let wall_time = wall.strftime("%Y-%m-%dT%H:%M").to_string();
            adjusted.push(AdjustedTimeJson { wall_time, why, local_starts_at: format_local(at_ms, zone) });
        }
        starts.extend((!is_left_out).then_some(at_ms));
    }
    // A time that was moved may have overtaken the next one.
    starts.sort_unstable();
    Ok((starts, adjusted))
}

/// A showtime whose seats one of these would sell a second time.
fn duplicate_of<'s>(
    state: &'s State,
    organization: OrganizationId,
    event: EventId,
    venue: Option<VenueId>,
    times: &[ShowtimeTimes],
) -> Option<&'s Arc<Showtime>> {
    let starts: BTreeSet<u64> = times.iter().map(|one| one.starts_at_ms).collect();
    state.showtimes_of(event).find(|one| {
        let is_same = starts.contains(&one.details.starts_at_ms) && super::venue(state, one) == venue;
        is_same && one.organization == organization && !one.is_called_off()
    })
}

/// Parses the showtimes' common fields as strictly as a showtime's body. They must not include times, which the series
/// sets.
fn parse_common_fields(fields: &Map<String, Value>) -> Result<ShowtimeBody, Problem> {
    if let Some(name) = ["starts_at", "ends_at", "on_sale_until"].iter().find(|name| fields.contains_key(**name)) {
        return Err(malformed_body(
            &format!("/showtime/{name}"),
            "the series sets the times: use rule, extra and the minutes instead",
        ));
    }
    let mut fields = fields.clone();
    fields.insert("starts_at".to_owned(), "1970-01-01T00:00:00Z".into());
    parse_value(fields.into()).map_err(|(pointer, detail)| malformed_body(&format!("/showtime{pointer}"), &detail))
}

fn check_minutes(body: &SeriesBody) -> Result<(), Problem> {
    if body.duration_minutes.is_some_and(|m| !(1..=10_080).contains(&m)) {
        return Err(malformed_body("/duration_minutes", "expected 1 to 10080"));
    }
    if body.sales_end_minutes_before.is_some_and(|m| !(-44_640..=100_000).contains(&m)) {
        return Err(malformed_body("/sales_end_minutes_before", "expected -44640 to 100000"));
    }
    Ok(())
}

#[utoipa::path(post, path = "/api/v1/events/{event}/showtimes/series", tag = "Catalogue",
    summary = "Create a series of showtimes",
    description = "Creates up to 500 showtimes from a rule, from single dates, or both: all or none. Times are local \
        to the showtimes' `zone` (by default the venue's), so 20:00 stays 20:00 when the clocks change. A time that \
        the clocks skip is moved forward, or left out with timed entry or if the series has the later time too. Of a \
        time that occurs twice the first is taken. `adjusted` lists all of these.",
    params(("preview" = Option<bool>, Query, description = "Return the result without creating anything")),
    request_body = SeriesBody,
    responses((status = 201, description = "The showtimes", body = SeriesJson),
        (status = 200, description = "With `preview=true`: what would be created", body = SeriesJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let query: SeriesQuery = request.query()?;
    let body: SeriesBody = request.untyped_json()?;
    let shared = parse_common_fields(&body.showtime)?;
    let resolved = shared.resolve_plan(&app, organization).await.map_err(|problem| match problem.field("pointer") {
        Some(Value::String(pointer)) => {
            let pointer = format!("/showtime{pointer}");
            problem.with("pointer", pointer)
        }
        _ => problem,
    })?;
    let mut details = shared.into_new(&app.cluster.state(), organization, &resolved)?;
    let warnings = resolved.match_categories(&mut details);
    let (local_times, unused_exceptions) = wall_times(&body)?;
    check_minutes(&body)?;
    // The ids ascend in the order of `times`, so the sorted ids in the command's reply can be matched to `times` by
    // position.
    let id_base = (random_u128() << 16) & ((1 << 80) - 1);
    let has_slots = app.find(|state| state.event(event).map(|found| found.details.timed_entry.is_some())).await?;
    let (starts, adjusted) = resolve_starts(&local_times, &details.zone, has_slots == Some(true))?;
    let longest = body.duration_minutes.map_or(i64::MAX, i64::from);
    let sales_end_minutes = body.sales_end_minutes_before.map(|before| longest.min(-i64::from(before)));
    let with_times = |(nth, starts_at_ms): (u128, u64)| ShowtimeTimes {
        id: ShowtimeId::mint(app.now_ms(), id_base | nth),
        starts_at_ms,
        ends_at_ms: body.duration_minutes.map(|m| starts_at_ms + u64::from(m) * 60_000),
        on_sale_from_ms: details.on_sale_from_ms,
        on_sale_until_ms: sales_end_minutes.map(|m| starts_at_ms.saturating_add_signed(m * 60_000)),
    };
    let times: Vec<ShowtimeTimes> = (0..).zip(starts).map(with_times).collect();
    let to_json = |ids: Option<&[ShowtimeId]>| SeriesJson {
        zone: details.zone.to_string(),
        showtimes: times
            .iter()
            .enumerate()
            .map(|(n, t)| SeriesShowtimeJson {
                id: ids.and_then(|ids| ids.get(n)).copied(),
                starts_at: Time(t.starts_at_ms),
                local_starts_at: format_local(t.starts_at_ms, &details.zone),
                ends_at: t.ends_at_ms.map(Time),
            })
            .collect(),
        adjusted,
        unused_exceptions,
        warnings,
    };
    if query.preview {
        let find_owned = |s: &State| s.event(event).filter(|e| e.organization == organization).map(|_| ());
        app.must_find(find_owned).await?;
        if let Some(plan) = &resolved.to_create {
            app.must_find(|s| s.venue(plan.venue).filter(|v| v.organization == organization).map(|_| ())).await?;
        } else {
            app.must_find(|s| s.plan(resolved.plan).filter(|p| p.organization == organization).map(|_| ())).await?;
        }
        return ApiResponse::ok(&to_json(None));
    }
    if !body.allow_duplicates {
        let venue = resolved.content.as_ref().map(|plan| plan.venue);
        app.cluster.linearizable().await?;
        let state = app.cluster.state();
        let existing = duplicate_of(&state, organization, event, venue, &times);
        // A retry would find the showtimes that it has created itself.
        if let Some(existing) = existing.filter(|_| !request.is_retry(&state)) {
            let at = format_local(existing.details.starts_at_ms, &existing.details.zone);
            let detail = format!("the event has a showtime at {at} at this venue already");
            return Err(Kind::Conflict.detail(detail).with_reason("showtime-exists"));
        }
    }
    let command = CreateShowtimes {
        organization,
        event,
        details: details.clone(),
        times: times.clone(),
        plan: resolved.to_create,
    };
    let written = app.commit(&request, organization, command).await?;
    written.created(&to_json(Some(&written.reply)))
}
