//! `/api/v1/report-schedule`: who gets an e-mail with a day's or a week's takings, and when.

use axum::extract::State as AxumState;
use booking::command::SetReportSchedule;
use booking::finance::books::schedule::ReportSchedule;
use documents::time;
use jiff::ToSpan as _;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;

/// The local hour at which the first report is sent. Later reports follow at multiples of 24 hours, so their local time
/// shifts when daylight saving time starts or ends.
const SEND_HOUR: i8 = 6;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ReportEvery)]
pub enum ReportFrequency {
    Day,
    Week,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ReportSchedule)]
pub(crate) struct ScheduleJson {
    /// Up to 10 e-mail addresses; an empty list turns the reports off.
    to: Vec<String>,
    every: ReportFrequency,
    time_zone: String,
    language: String,
}

pub(crate) fn schedule_json(schedule: Option<&ReportSchedule>) -> ScheduleJson {
    ScheduleJson {
        to: schedule.iter().flat_map(|stored| &stored.to).map(ToString::to_string).collect(),
        every: if schedule.is_some_and(|stored| stored.days > 1) {
            ReportFrequency::Week
        } else {
            ReportFrequency::Day
        },
        time_zone: schedule.map_or("UTC", |stored| &stored.zone).to_owned(),
        language: schedule.map_or("en", |stored| &stored.language).to_owned(),
    }
}

/// When the first report is due: the next morning, or the next Monday morning.
pub fn first_due_ms(now_ms: u64, every: ReportFrequency, zone: &TimeZone) -> Option<u64> {
    let days = time::date_of(now_ms, zone).series(1.day()).take(9);
    let days = days.filter(|day| every == ReportFrequency::Day || day.weekday() == Weekday::Monday);
    let mornings = days.filter_map(|day| day.at(SEND_HOUR, 0, 0, 0).to_zoned_datetime(zone.clone()).ok());
    mornings.filter_map(|at| u64::try_from(at.timestamp().as_millisecond()).ok()).find(|at_ms| *at_ms > now_ms)
}

#[utoipa::path(get, path = "/api/v1/report-schedule", tag = "Desk and books", summary = "Get who is sent reports",
    responses((status = 200, description = "The schedule", body = ScheduleJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&schedule_json(state.report_schedule(organization).map(|stored| &**stored)))
}

#[utoipa::path(put, path = "/api/v1/report-schedule", tag = "Desk and books", summary = "Change who is sent reports",
    description = "The takings of the day or week before are sent every morning, or every Monday morning.",
    request_body = ScheduleJson, responses((status = 200, description = "The schedule", body = ScheduleJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let ScheduleJson { to, every, time_zone, language } = request.json()?;
    let unknown = || Problem::malformed("body", "/time_zone", "expected a time zone such as Europe/Berlin");
    let next_ms = time::real_time_zone(&time_zone)
        .and_then(|zone| first_due_ms(app.now_ms(), every, &zone))
        .ok_or_else(unknown)?;
    let to = to.iter().enumerate().map(|(nth, address)| people::parse_email(&format!("/to/{nth}"), address));
    let (zone, language, days) = (time_zone.into(), language.into(), if every == ReportFrequency::Day { 1 } else { 7 });
    let schedule = ReportSchedule { to: to.collect::<Result<_, _>>()?, days, zone, language, next_ms };
    let json = schedule_json(Some(&schedule));
    app.commit(&request, organization, SetReportSchedule { organization, schedule }).await?.ok(&json)
}
