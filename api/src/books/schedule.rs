//! `/api/v1/report-schedule`, and what the e-mail with a day's or a week's takings says.

use axum::extract::State as Shared;
use booking::State;
use booking::books::report::{By, Question};
use booking::books::schedule::{ReportSchedule, ScheduledReport};
use booking::command::SetReportSchedule;
use booking::money::Currency;
use jiff::ToSpan as _;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::names::Word;
use super::period::Period;
use super::{fresh_reader, reports};
use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::Reading;
use crate::reply::Reply;
use crate::spreadsheet::Locale;
use crate::{people, time};

/// The hour at which reports are sent, until the clocks change.
const HOUR: i8 = 6;
/// Rows of each table in the e-mail.
const ROWS_MAX: usize = 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ReportEvery)]
pub enum Every {
    Day,
    Week,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ReportSchedule)]
pub(crate) struct ScheduleJson {
    /// Up to 10 e-mail addresses; none turns it off.
    to: Vec<String>,
    every: Every,
    time_zone: String,
    language: String,
}

fn view(schedule: Option<&ReportSchedule>) -> ScheduleJson {
    ScheduleJson {
        to: schedule.iter().flat_map(|of| &of.to).map(ToString::to_string).collect(),
        every: if schedule.is_some_and(|of| of.days > 1) { Every::Week } else { Every::Day },
        time_zone: schedule.map_or("UTC", |of| &of.zone).to_owned(),
        language: schedule.map_or("en", |of| &of.language).to_owned(),
    }
}

/// The next morning, or the next Monday morning, in ms.
pub fn first_ms(now_ms: u64, every: Every, zone: &TimeZone) -> Option<u64> {
    let days = time::date_of(now_ms, zone).series(1.day()).take(9);
    let days = days.filter(|day| every == Every::Day || day.weekday() == Weekday::Monday);
    let mornings = days.filter_map(|day| day.at(HOUR, 0, 0, 0).to_zoned(zone.clone()).ok());
    mornings.filter_map(|at| u64::try_from(at.timestamp().as_millisecond()).ok()).find(|at_ms| *at_ms > now_ms)
}

#[utoipa::path(get, path = "/api/v1/report-schedule", tag = "Desk and books", summary = "Get who is sent reports",
    responses((status = 200, description = "The schedule", body = ScheduleJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&view(state.report_schedule(organization).map(|of| &**of)))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/report-schedule", tag = "Desk and books", summary = "Change who is sent reports",
    description = "The takings of the day or week before are sent every morning, or every Monday morning.",
    request_body = ScheduleJson, responses((status = 200, description = "The schedule", body = ScheduleJson)))]
pub(crate) async fn set(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ScheduleJson { to, every, time_zone, language } = action.json()?;
    let unknown = || Problem::malformed("body", "/time_zone", "expected a time zone such as Europe/Berlin");
    let next_ms =
        time::of_place(&time_zone).and_then(|zone| first_ms(app.now_ms(), every, &zone)).ok_or_else(unknown)?;
    let to = to.iter().enumerate().map(|(nth, typed)| people::address(&format!("/to/{nth}"), typed));
    let (zone, language, days) = (time_zone.into(), language.into(), if every == Every::Day { 1 } else { 7 });
    let schedule = ReportSchedule { to: to.collect::<Result<_, _>>()?, days, zone, language, next_ms };
    let shown = view(Some(&schedule));
    let command = SetReportSchedule { organization, schedule };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&shown)?.answered(&answer))
}

/// What the e-mail with a report says.
pub(crate) struct Summary {
    pub(crate) subject: String,
    /// Headings with their lines.
    pub(crate) tables: Vec<(String, Vec<String>)>,
    /// The query of the page that shows the same report.
    pub(crate) query: String,
}

pub(crate) fn summary(state: &State, report: &ScheduledReport) -> Option<Summary> {
    let &ScheduledReport { organization, index, due_ms, days, ref zone, ref language } = report;
    let locale = Locale::near(Some(language));
    let today = time::date_of(due_ms, &time::of_place(zone)?);
    let (from, until) =
        (today.checked_sub(i64::from(days).days()).ok()?.to_string(), today.yesterday().ok()?.to_string());
    let period = Period::of(Some(&from), Some(&until), Some(zone)).ok()?;
    let mut tables = Vec::new();
    for (by, heading) in [(By::Event, Word::Event), (By::Method, Word::Method)] {
        let time_ms = period.time_ms.clone();
        let question =
            Question { organization, index, time_ms, by, showtimes: Some(&|_| true), day_of: &|at_ms| at_ms };
        for (currency, section) in state.report(&question) {
            let line = |name: &str, amount, tickets| line(locale, name, (amount, currency), tickets);
            let rows = reports::rows(state, section.rows, by, (locale, zone));
            let lines = rows
                .iter()
                .take(ROWS_MAX)
                .map(|row| line(&row.name, row.figures.takings, row.figures.tickets - row.figures.returned));
            let total =
                line(Word::Total.of(locale), section.total.takings(), section.total.tickets - section.total.returned);
            let more = (rows.len() > ROWS_MAX).then(|| "…".to_owned());
            tables.push((heading.of(locale).to_owned(), lines.chain(more).chain([total]).collect()));
        }
    }
    let when = if from == until { from.clone() } else { format!("{from} – {until}") };
    let query = [("from", from), ("until", until), ("time_zone", zone.to_string()), ("index", index.to_string())];
    let subject = format!("{}: {when}", Word::Takings.of(locale));
    Some(Summary { subject, tables, query: serde_urlencoded::to_string(query).ok()? })
}

fn line(locale: Locale, name: &str, (amount, currency): (i64, Currency), tickets: i64) -> String {
    format!("{name}: {currency} {} ({}: {tickets})", locale.amount(amount, currency), Word::Tickets.of(locale))
}
