//! `GET /api/v1/events/{event}/pace`: an event's sales by days before its opening, beside those of earlier events. The
//! figures are those of the report by day, added up.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::Showtime;
use booking::finance::books::report::{GroupBy, ReportSpec, RowKey};
use booking::finance::money::Currency;
use booking::ids::{EventId, ShowtimeId};
use documents::time::date_of;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::is_own;
use crate::app::App;
use crate::finance::books::period::{Period, ledger_at};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::{Time, zone_in_query};

const COMPARED_MAX: usize = 5;
const COMPARED_BY_DEFAULT: usize = 3;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct PaceQuery {
    compare: Option<String>,
    consistency: Option<Consistency>,
}

/// The totals at the end of a day. Refunds and exchanges count on the day that they were made.
#[derive(Debug, Clone, Copy, Default, Serialize, ToSchema)]
#[schema(as = PacePoint)]
struct PointJson {
    /// Calendar days in the zone of the opening; negative after it.
    days_before: i32,
    tickets: i64,
    /// In minor units, as in reports.
    takings: i64,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaceCurve)]
struct CurveJson {
    #[schema(value_type = String)]
    event: EventId,
    title: String,
    /// The start of its first showtime.
    opens_at: Time,
    zone: String,
    /// The currency of the first showtime. Sales in other currencies are not in `takings`.
    #[schema(value_type = String)]
    currency: Currency,
    showtimes: usize,
    /// The places of all its showtimes.
    capacity: u64,
    /// Today, in days before the opening.
    today: i32,
    /// The last showtime, in days before the opening.
    closes: i32,
    /// The days with sales or refunds, earliest first.
    points: Vec<PointJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Pace)]
struct PaceJson {
    /// Null for an event without showtimes.
    own: Option<CurveJson>,
    /// Those without showtimes are left out.
    others: Vec<CurveJson>,
}

fn curve(state: &State, event: EventId, index: u64, now_ms: u64) -> Option<CurveJson> {
    let run = state.run_of(event);
    let (opening, ids) = (run.first()?, run.iter().map(|showtime| showtime.id).collect::<BTreeSet<_>>());
    let (details, zone) = (&opening.details, zone_in_query(&opening.details.zone).ok()?);
    let period = Period::parse(None, None, &details.zone).ok()?;
    let days_before = |at_ms| (date_of(details.starts_at_ms, &zone) - date_of(at_ms, &zone)).get_days();
    let sections = state.report(&ReportSpec {
        organization: opening.organization,
        index,
        time_ms: period.time_ms.clone(),
        group_by: GroupBy::Day,
        showtimes: Some(&|id| ids.contains(&id)),
        start_of_day: &|at_ms| period.day_start_ms(at_ms),
    });
    let mut days: BTreeMap<u64, (i64, i64)> = BTreeMap::new();
    for (currency, section) in &sections {
        for (key, figures) in &section.rows {
            let RowKey::Day(day_ms) = key else { continue };
            let (tickets, takings) = days.entry(*day_ms).or_default();
            *tickets += figures.tickets - figures.returned + figures.exchanged_in - figures.exchanged_out;
            *takings += if *currency == details.currency { figures.takings() } else { 0 };
        }
    }
    let points = days.into_iter().scan(PointJson::default(), |sum, (day_ms, (tickets, takings))| {
        let (tickets, takings) = (sum.tickets + tickets, sum.takings + takings);
        *sum = PointJson { days_before: days_before(day_ms), tickets, takings };
        Some(*sum)
    });
    Some(CurveJson {
        event,
        title: state.event(event)?.details.title.to_string(),
        opens_at: Time(details.starts_at_ms),
        zone: details.zone.to_string(),
        currency: details.currency,
        showtimes: run.len(),
        capacity: ids.iter().filter_map(|id| state.inventory(*id)).map(|one| u64::from(one.total().total())).sum(),
        today: days_before(now_ms),
        closes: days_before(run.last()?.details.starts_at_ms),
        points: points.collect(),
    })
}

/// The events that opened before this one and sold tickets. Those that have opened come first, since only they have a
/// whole curve, then those on the same plan, then the latest.
fn earlier_events(state: &State, event: EventId, now_ms: u64) -> Vec<EventId> {
    let Some(own) = state.run_of(event).into_iter().next() else { return Vec::new() };
    let earlier = state.showtimes_by_start(Some(own.organization), (0, ShowtimeId(0)), own.details.starts_at_ms);
    let mut openings: BTreeMap<EventId, (&Showtime, bool)> = BTreeMap::new();
    for showtime in earlier.filter(|showtime| showtime.is_in_run() && showtime.event != event) {
        let (_, has_sold) = openings.entry(showtime.event).or_insert((showtime, false));
        *has_sold = *has_sold || state.attendance(showtime.id).tickets > 0;
    }
    let mut sold: Vec<_> = openings.into_values().filter(|(_, has_sold)| *has_sold).map(|(one, _)| one).collect();
    sold.sort_by_key(|one| {
        let starts_at_ms = one.details.starts_at_ms;
        Reverse((starts_at_ms <= now_ms, one.details.plan == own.details.plan, starts_at_ms))
    });
    sold.into_iter().take(COMPARED_BY_DEFAULT).map(|opening| opening.event).collect()
}

fn parse_events(list: &str) -> Result<Vec<EventId>, Problem> {
    let wrong = || Problem::malformed("query", "compare", &format!("expected up to {COMPARED_MAX} IDs of events"));
    let ids = list.split(',').filter(|id| !id.is_empty()).take(COMPARED_MAX + 1).map(str::parse);
    ids.collect::<Result<Vec<_>, _>>().ok().filter(|ids| ids.len() <= COMPARED_MAX).ok_or_else(wrong)
}

#[utoipa::path(get, path = "/api/v1/events/{event}/pace", tag = "Desk and books",
    summary = "Compare an event's sales with earlier ones, by days before the opening",
    params(("compare" = Option<String>, Query, description = "Up to five events, separated by commas. By default three \
        that opened before this one, preferably on the same plan")),
    responses((status = 200, description = "The curves", body = PaceJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, query) = (request.caller.authorized()?.organization, request.query::<PaceQuery>()?);
    let asked = query.compare.as_deref().map(parse_events).transpose()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (now_ms, (state, index)) = (app.now_ms(), ledger_at(&app, None)?);
    if !asked.iter().flatten().chain([&event]).all(|id| is_own(&state, organization, *id)) {
        return Err(Kind::NotFound.problem());
    }
    let calculate = move || {
        let others = asked.unwrap_or_else(|| earlier_events(&state, event, now_ms));
        let curve = |event| curve(&state, event, index, now_ms);
        PaceJson { own: curve(event), others: others.into_iter().filter_map(curve).collect() }
    };
    let pace = Box::pin(app.finance.report_pool.run(calculate)).await?;
    Ok(ApiResponse::ok(&pace)?.at_index(index).with_body_etag())
}
