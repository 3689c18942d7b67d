//! `/api/v1/months/{month}`: a month's figures, closing it, and its download. An open month is calculated on the
//! blocking pool from a copy of the state.

use std::sync::Arc;

use axum::extract::State as AxumState;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::command::CloseMonth;
use booking::finance::books::month_report::MonthReport;
use booking::finance::books::months::{Month, MonthPeriod};
use booking::ids::OrganizationId;
use documents::accounting::journal::Journal;
use documents::accounting::month::MonthArchive;
use documents::time;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::Deserialize;
use utoipa::ToSchema;

use super::accounting::settings_of;
use super::authorize_read;
use super::month_json::{self, MonthCheckKind, MonthCheckStatus, MonthJson};
use super::period::ledger_at;
use crate::app::App;
use crate::finance::spreadsheet::locale_in_query;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = MonthClosing)]
pub(crate) struct CloseBody {
    /// Close the month even if checks have the status `warning`.
    accept_warnings: bool,
    /// The month's `entries` as you saw them. The closing is refused if there are more by now.
    entries: Option<u64>,
    /// Why bank statements are missing. It is needed if the month has `statement_gaps`, and is kept with it.
    #[schema(max_length = 500)]
    gap_reason: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct DownloadQuery {
    language: Option<String>,
    consistency: Option<Consistency>,
}

pub(super) fn month_start_ms(month: Month, zone: &TimeZone) -> u64 {
    let first = Date::new(month.year().try_into().unwrap_or(0), month.number().try_into().unwrap_or(1), 1);
    first.map_or(0, |first| time::day_start_ms(first, zone))
}

/// The bounds of a month that is not closed. It meets the closed months even if the time zone has been changed.
fn period(state: &State, organization: OrganizationId, month: Month) -> MonthPeriod {
    let zone = settings_of(state, organization).zone;
    let time_zone = time::real_time_zone(&zone).unwrap_or(TimeZone::UTC);
    let start_ms = |month| month_start_ms(month, &time_zone);
    let closed = |month| state.closed_month(organization, month).map(|closed| &closed.report.period);
    let starts_at_ms = closed(Month(month.0 - 1)).map_or_else(|| start_ms(month), |before| before.ends_at_ms);
    let ends_at_ms = closed(month.next()).map_or_else(|| start_ms(month.next()), |after| after.starts_at_ms);
    MonthPeriod { month, zone, starts_at_ms, ends_at_ms }
}

fn report(state: &State, organization: OrganizationId, month: Month) -> MonthReport {
    match state.closed_month(organization, month) {
        Some(closed) => closed.report.clone(),
        None => state.month_report(organization, period(state, organization, month)),
    }
}

/// A copy of the state, its log index, and the month's report from it.
async fn calculate(
    app: &App,
    organization: OrganizationId,
    month: Month,
) -> Result<Box<(State, u64, MonthReport)>, Problem> {
    let (state, index) = ledger_at(app, None).map(|(state, index)| (Box::new(state), index))?;
    let job = move || {
        let report = report(&state, organization, month);
        Box::new((*state, index, report))
    };
    app.finance.report_pool.run(job).await
}

async fn respond(app: &App, organization: OrganizationId, month: Month) -> Result<ApiResponse, Problem> {
    let (state, index, report) = *calculate(app, organization, month).await?;
    Ok(ApiResponse::ok(&MonthJson::new(&state, organization, &report, app.now_ms()))?.at_index(index))
}

#[utoipa::path(get, path = "/api/v1/months/{month}", tag = "Desk and books", summary = "Get a month end",
    description = "The figures and checks of a month such as `2026-12`. Those of a closed month never change.",
    responses((status = 200, description = "The month", body = MonthJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(month): Id<Month>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_read(&app, &request).await?;
    respond(&app, organization, month).await
}

#[utoipa::path(post, path = "/api/v1/months/{month}/close", tag = "Desk and books", summary = "Close a month",
    description = "This cannot be undone. It is refused while a check fails. Closing a closed month changes nothing.",
    request_body = CloseBody, responses((status = 200, description = "The closed month", body = MonthJson)))]
pub(crate) async fn close(
    AxumState(app): AxumState<App>,
    Id(month): Id<Month>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let CloseBody { accept_warnings, entries, gap_reason } = request.json()?;
    app.read(Consistency::Linearizable).await?;
    let calculated = calculate(&app, organization, month).await?;
    if calculated.0.closed_month(organization, month).is_some() {
        return respond(&app, organization, month).await;
    }
    let checks = month_json::checks(&calculated.0, organization, &calculated.2, app.now_ms());
    let mut report = calculated.2;
    let has_gaps = report.checks.statement_gaps.is_some();
    *report.checks.gap_reason = Some(gap_reason.trim()).filter(|text| has_gaps && !text.is_empty()).map(Into::into);
    let is_accepted =
        |kind| if kind == MonthCheckKind::StatementGaps { report.checks.gap_reason.is_some() } else { accept_warnings };
    let obstacles = checks.iter().filter(|check| {
        check.status == MonthCheckStatus::Failed
            || (check.status == MonthCheckStatus::Warning && !is_accepted(check.kind))
    });
    let advice: Vec<&str> = obstacles.map(|check| check.kind.advice()).collect();
    if !advice.is_empty() {
        let detail = format!("{month} cannot be closed yet: {}", advice.join("; "));
        return Err(Kind::Conflict.detail(detail).with_reason("month-not-ready"));
    }
    if entries.is_some_and(|seen| seen != report.checks.entries) {
        let detail = "something has been posted in this month since: check its figures and close it again";
        return Err(Kind::Conflict.detail(detail).with_reason("month-changed"));
    }
    let result = app.propose(&request, organization, CloseMonth { organization, report }).await?;
    result.accepted()?;
    app.read(Consistency::Linearizable).await?;
    Ok(respond(&app, organization, month).await?.with_result(&result))
}

#[utoipa::path(get, path = "/api/v1/months/{month}/download", tag = "Desk and books", summary = "Download a month",
    description = "A ZIP file with the summary, the journal as CSV, Excel and DATEV, the invoices and the till closings. \
        For an open month, the names of the files end in `draft`. The DATEV file needs the adviser and client numbers.",
    params(("language" = Option<String>, Query, description = "`en`, `de`, `fr` or `tr`")),
    responses((status = 200, description = "The file", content((String = "application/zip")))))]
pub(crate) async fn download(
    AxumState(app): AxumState<App>,
    Id(month): Id<Month>,
    request: ReadRequest,
) -> Result<Response, Problem> {
    let (organization, query) = (request.caller.authorized()?.organization, request.query::<DownloadQuery>()?);
    let locale = locale_in_query(query.language.as_deref())?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let calculated = calculate(&app, organization, month).await?;
    let (fonts, now_ms) = (Arc::clone(&app.selling.fonts), app.now_ms());
    let write = move || {
        let (state, index, report) = &*calculated;
        let closed_at_ms = state.closed_month(organization, month).map(|closed| closed.closed_at_ms);
        let name = if closed_at_ms.is_some() { month.to_string() } else { format!("{month}-draft") };
        let archive = MonthArchive {
            journal: Journal { state, organization, index: *index, locale, zone: &report.period.zone },
            report,
            datev: &settings_of(state, organization).datev,
            fonts: &fonts,
            name: &name,
            created_at_ms: closed_at_ms.unwrap_or(now_ms),
        };
        let bytes = archive.write().map_err(|error| {
            tracing::error!(%error, "cannot write a month's download");
            Kind::Internal.problem()
        })?;
        let disposition = [(header::CONTENT_DISPOSITION, format!("attachment; filename=\"month-end-{name}.zip\""))];
        Ok((disposition, ApiResponse::bytes("application/zip", bytes.into())).into_response())
    };
    app.finance.report_pool.run(write).await?
}
