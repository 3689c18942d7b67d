//! `/api/v1/events/{event}/showtimes/series`: the showtimes of a run from a rule, up to 500 at once, all or none.
//!
//! Times are wall times in the showtimes' zone: what is at 20:00 stays at 20:00 when clocks change. A time that clocks jump
//! over is taken as much later as they jump; a time that there is twice is the first of the two. Both are named.

use std::collections::BTreeSet;

use axum::extract::State as Shared;
use booking::command::{CreateShowtimes, ShowtimeTimes};
use booking::ids::{EventId, ShowtimeId};
use booking::limits;
use jiff::civil::{Date, DateTime, Time as WallTime, Weekday};
use jiff::tz::{AmbiguousOffset, TimeZone};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::ShowtimeBody;
use crate::action::{Action, of_value};
use crate::app::{App, draw};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::time::{Time, local};

/// Days from a rule's first to its last: three years.
const DAYS_MAX: i32 = 1_096;
/// Times of day, and named dates.
const TIMES_MAX: usize = 24;
const NAMED_MAX: usize = 500;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = Weekday)]
pub(crate) enum Day {
    Mon,
    Tue,
    Wed,
    Thu,
    Fri,
    Sat,
    Sun,
}

impl Day {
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
pub(crate) struct Rule {
    #[schema(examples("2026-12-01"))]
    from: String,
    /// Last day (inclusive).
    until: String,
    /// By default every day.
    #[serde(default)]
    weekdays: Vec<Day>,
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
    rule: Option<Rule>,
    /// Additional showtimes in local time.
    #[serde(default)]
    #[schema(examples(json!(["2026-12-31T22:00"])))]
    extra: Vec<String>,
    #[serde(default)]
    #[schema(minimum = 1, maximum = 10080)]
    duration_minutes: Option<u32>,
    /// When sales end, in minutes before the start; by default at the start.
    #[serde(default)]
    #[schema(maximum = 100_000)]
    sales_end_minutes_before: Option<u32>,
}

/// The query of a series.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SeriesQuery {
    #[serde(default)]
    preview: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SeriesShowtime)]
pub(crate) struct OneJson {
    /// Absent in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    id: Option<ShowtimeId>,
    starts_at: Time,
    /// Local time with UTC offset.
    local_starts_at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    ends_at: Option<Time>,
}

/// A local time that does not exist or occurs twice because clocks change.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AdjustedTime)]
pub(crate) struct AdjustedJson {
    /// As the rule gives it.
    wall_time: String,
    /// `skipped` (the clocks jump over it) or `repeated` (it occurs twice, and this is the first).
    why: &'static str,
    local_starts_at: String,
}

/// The showtimes in chronological order.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Series)]
pub(crate) struct SeriesJson {
    zone: String,
    showtimes: Vec<OneJson>,
    adjusted: Vec<AdjustedJson>,
    /// Exceptions that did not match any showtime, perhaps because of a typo.
    unused_exceptions: Vec<String>,
    /// Categories that were matched to the plan's although they were spelled differently; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

fn wrong(pointer: &str, detail: &str) -> Problem {
    Problem::malformed("body", pointer, detail)
}

fn date(text: &str, pointer: &str) -> Result<Date, Problem> {
    let plain = text.len() == 10;
    text.parse().ok().filter(|_| plain).ok_or_else(|| wrong(pointer, "expected a day such as 2026-12-24"))
}

fn time(text: &str, pointer: &str) -> Result<WallTime, Problem> {
    let plain = text.len() == 5;
    text.parse().ok().filter(|_| plain).ok_or_else(|| wrong(pointer, "expected a time of day such as 19:30"))
}

pub fn date_time(text: &str, pointer: &str) -> Result<DateTime, Problem> {
    let plain = text.len() == 16 && text.as_bytes().get(10) == Some(&b'T');
    text.parse().ok().filter(|_| plain).ok_or_else(|| wrong(pointer, "expected a local time such as 2026-12-24T19:30"))
}

/// Wall times by the rule, without exceptions; and the exceptions that left nothing out.
pub fn wall_times(body: &SeriesBody) -> Result<(BTreeSet<DateTime>, Vec<String>), Problem> {
    let mut all = BTreeSet::new();
    let mut unused = Vec::new();
    if body.extra.len() > NAMED_MAX {
        return Err(wrong("/extra", "at most 500 times"));
    }
    if let Some(rule) = &body.rule {
        let (from, until) = (date(&rule.from, "/rule/from")?, date(&rule.until, "/rule/until")?);
        if until < from || from.until(until).map_or(i32::MAX, |span| span.get_days()) >= DAYS_MAX {
            return Err(wrong("/rule/until", "expected a day between `from` and three years later"));
        }
        if rule.times.is_empty() || rule.times.len() > TIMES_MAX || rule.except.len() > NAMED_MAX {
            return Err(wrong("/rule/times", "expected 1 to 24 times of day, and at most 500 exceptions"));
        }
        let times = rule.times.iter().enumerate().map(|(i, t)| time(t, &format!("/rule/times/{i}")));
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
                all.remove(&date_time(text, &pointer)?);
            } else {
                let day = date(text, &pointer)?;
                all.retain(|at| at.date() != day);
            }
            if all.len() == before {
                unused.push(text.clone());
            }
        }
    }
    for (i, text) in body.extra.iter().enumerate() {
        all.insert(date_time(text, &format!("/extra/{i}"))?);
    }
    if all.is_empty() {
        return Err(Kind::RuleViolated.detail("the rule produces no showtimes"));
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

/// The moment of a wall time in ms, and whether there is none or two of it.
pub fn moment(at: DateTime, zone: &TimeZone) -> Result<(u64, Option<&'static str>), Problem> {
    let ambiguous = zone.to_ambiguous_zoned(at);
    let odd = match ambiguous.offset() {
        AmbiguousOffset::Unambiguous { .. } => None,
        AmbiguousOffset::Gap { .. } => Some("skipped"),
        AmbiguousOffset::Fold { .. } => Some("repeated"),
    };
    let ms = ambiguous.compatible().ok().and_then(|zoned| u64::try_from(zoned.timestamp().as_millisecond()).ok());
    ms.map(|ms| (ms, odd)).ok_or_else(|| wrong("", "expected times from 1970 to 9999"))
}

/// The common part, read as strictly as a showtime's body. Its own times are those of the series.
fn common(members: &Map<String, Value>) -> Result<ShowtimeBody, Problem> {
    if let Some(name) = ["starts_at", "ends_at", "on_sale_until"].iter().find(|name| members.contains_key(**name)) {
        return Err(wrong(
            &format!("/showtime/{name}"),
            "the series sets the times: use rule, extra and the minutes instead",
        ));
    }
    let mut members = members.clone();
    members.insert("starts_at".to_owned(), "1970-01-01T00:00:00Z".into());
    of_value(members.into()).map_err(|(pointer, detail)| wrong(&format!("/showtime{pointer}"), &detail))
}

#[utoipa::path(post, path = "/api/v1/events/{event}/showtimes/series", tag = "Catalogue",
    summary = "Create a series of showtimes",
    description = "Creates up to 500 showtimes from a rule, from single dates, or both: all or none. Times are local \
        to the showtimes' `zone` (by default the venue's), so 20:00 stays 20:00 when the clocks change. A time that \
        the clocks skip is moved forward, and of a time that occurs twice the first is taken; `adjusted` lists both.",
    params(("preview" = Option<bool>, Query, description = "Return the result without creating anything")),
    request_body = SeriesBody,
    responses((status = 201, description = "The showtimes", body = SeriesJson),
        (status = 200, description = "With `preview=true`: what would be created", body = SeriesJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(event): Id<EventId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.must_have_room()?;
    let query: SeriesQuery = action.query()?;
    let body: SeriesBody = action.json()?;
    let shared = common(&body.showtime)?;
    let stage = shared.stage(&app, organization).await.map_err(|problem| match problem.member("pointer") {
        Some(Value::String(pointer)) => {
            let pointer = format!("/showtime{pointer}");
            problem.with("pointer", pointer)
        }
        _ => problem,
    })?;
    let mut details = shared.details(stage.plan, stage.zone.as_deref())?;
    let warnings = stage.settle(&mut details);
    let (walls, unused_exceptions) = wall_times(&body)?;
    if body.duration_minutes.is_some_and(|m| !(1..=10_080).contains(&m)) {
        return Err(wrong("/duration_minutes", "expected 1 to 10080"));
    }
    if body.sales_end_minutes_before.is_some_and(|m| m > 100_000) {
        return Err(wrong("/sales_end_minutes_before", "expected at most 100000"));
    }
    let of_zone = TimeZone::get(&details.zone).map_err(|_| Kind::Internal.problem())?;
    // Ids that ascend with the times: the answer needs no more than ids.
    let first = (draw() << 16) & ((1 << 80) - 1);
    let (mut times, mut adjusted) = (Vec::new(), Vec::new());
    for (nth, wall) in (0_u128..).zip(&walls) {
        let (starts_at_ms, odd) = moment(*wall, &of_zone)?;
        if let Some(why) = odd {
            let wall_time = wall.strftime("%Y-%m-%dT%H:%M").to_string();
            adjusted.push(AdjustedJson { wall_time, why, local_starts_at: local(starts_at_ms, &details.zone) });
        }
        times.push(ShowtimeTimes {
            id: ShowtimeId::mint(app.now_ms(), first | nth),
            starts_at_ms,
            ends_at_ms: body.duration_minutes.map(|m| starts_at_ms + u64::from(m) * 60_000),
            on_sale_from_ms: details.on_sale_from_ms,
            on_sale_until_ms: body.sales_end_minutes_before.map(|m| starts_at_ms.saturating_sub(u64::from(m) * 60_000)),
        });
    }
    let told = |ids: Option<&[ShowtimeId]>| SeriesJson {
        zone: details.zone.to_string(),
        showtimes: times
            .iter()
            .enumerate()
            .map(|(n, t)| OneJson {
                id: ids.and_then(|ids| ids.get(n)).copied(),
                starts_at: Time(t.starts_at_ms),
                local_starts_at: local(t.starts_at_ms, &details.zone),
                ends_at: t.ends_at_ms.map(Time),
            })
            .collect(),
        adjusted,
        unused_exceptions,
        warnings,
    };
    if query.preview {
        let mine = |s: &booking::State| s.event(event).filter(|e| e.organization == organization).map(|_| ());
        app.must_find(mine).await?;
        if let Some(plan) = &stage.made {
            app.must_find(|s| s.venue(plan.venue).filter(|v| v.organization == organization).map(|_| ())).await?;
        } else {
            app.must_find(|s| s.plan(stage.plan).filter(|p| p.organization == organization).map(|_| ())).await?;
        }
        return Reply::ok(&told(None));
    }
    let command =
        CreateShowtimes { organization, event, details: details.clone(), times: times.clone(), plan: stage.made };
    let answer = app.propose(&action, organization, command).await?;
    let ids = answer.reply()?;
    Ok(Reply::created(&told(Some(ids)))?.answered(&answer))
}
