//! `/api/v1/packages/{package}/subscriber-imports`. The staff pages read the CSV or Excel file, and send its rows as
//! JSON.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::catalogue::plans::Plan;
use booking::command::{ImportSubscribers, Payload as _};
use booking::customers::CustomerDetails;
use booking::customers::importing::RowOutcome;
use booking::ids::PackageId;
use booking::selling::orders::TicketPlace;
use booking::selling::packages::renewal::{self, ImportedSubscriber, RightState};
use booking::{Added, Reply, State, limits};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::import_notes::{Notes, NotesJson};
use super::rollover::OutcomeJson;
use super::{WORK_AWAITED, await_work_for, home_plan, on_copy, own_package, refused};
use crate::app::App;
use crate::customers::import::RowJson;
use crate::customers::view::DetailsJson;
use crate::http::idempotency;
use crate::http::outcome::Written;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::rows::{self, ROWS_MAX};
use crate::http::write_request::LargeWriteRequest;
use crate::json::money::MoneyJson;
use crate::selling::imports::seats::SeatIndex;

/// How long the last batch waits for the season tickets of those who have paid.
const ISSUING_AWAITED: Duration = Duration::from_secs(20);

/// One seat. The rows of one customer make a party.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportedSubscriber)]
struct RowBody {
    details: DetailsJson,
    /// The seat's ID or full label, or the name of an area.
    #[serde(default)]
    place: String,
    #[serde(default)]
    section: String,
    #[serde(default)]
    row: String,
    #[serde(default)]
    seat: String,
    /// Its name or ID. By default the tier's usual type.
    #[serde(default)]
    ticket_type: String,
    /// Since when they have subscribed: `2009`, `2009/10` or `2009-09-01`. By default today.
    #[serde(default)]
    since: String,
    /// A BCP 47 language tag.
    language: Option<String>,
    /// Overrides the request's `paid`.
    paid: Option<bool>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SubscriberImport)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent options of a request")]
pub(crate) struct ImportBody {
    /// Up to 500, or 20,000 for a preview.
    #[serde(deserialize_with = "rows::deserialize")]
    subscribers: Vec<RowBody>,
    #[serde(default)]
    preview: bool,
    /// Set it on every batch but the last, so that no substitute takes the seat of a later row.
    #[serde(default)]
    more: bool,
    /// Whether somebody of another name at a known e-mail address is a further person in that household.
    #[serde(default)]
    households: bool,
    /// Whether they have paid for this package in another system. They then get season tickets for its remaining dates,
    /// which are booked at its prices as imported tickets are. Their old cards do not work. Imported tickets for
    /// their seats are replaced if they have their name or e-mail address.
    #[serde(default)]
    paid: bool,
    /// Whether imported tickets without a buyer are replaced too.
    #[serde(default)]
    replace_unnamed: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SubscriberImportRow)]
struct NotedRowJson {
    #[serde(flatten)]
    row: RowJson,
    #[serde(flatten)]
    notes: NotesJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SubscriberImportResult)]
struct ResultJson {
    /// In the order of the request.
    rows: Vec<NotedRowJson>,
    /// The price of the season tickets that were issued during this request.
    booked: MoneyJson,
    /// The seats of subscribers who have paid whose season tickets are still to come.
    issuing: usize,
    /// Those that could not be given season tickets. Importing again tries once more.
    not_issued: usize,
    #[serde(flatten)]
    outcome: OutcomeJson,
}

/// What the package's kept rights were booked at.
fn booked(state: &State, package: PackageId) -> i64 {
    state.rights_in(package).filter(|right| matches!(right.state, RightState::Kept(_))).map(|right| right.quoted).sum()
}

fn seats_without_tickets(state: &State, package: PackageId) -> usize {
    state.rights_in(package).filter(|right| right.is_paid_elsewhere.is_some()).map(|right| right.seats.len()).sum()
}

/// Noon in UTC, which is the same day nearly everywhere. Days before 1970 count as its first.
fn parse_since(text: &str, now_ms: u64) -> Option<u64> {
    let of_year = || {
        let (year, next) = text.split_once(['/', '-', '–']).unwrap_or((text, ""));
        let year: i16 = year.trim().parse().ok()?;
        let is_season =
            next.is_empty() || next.trim().parse().is_ok_and(|next: i16| next == year + 1 || next == (year + 1) % 100);
        Date::new(year, 1, 1).ok().filter(|_| is_season)
    };
    let date = text.parse::<Date>().ok().or_else(of_year).filter(|date| date.year() >= 1900)?;
    let ms = date.at(12, 0, 0, 0).in_tz("UTC").ok()?.timestamp().as_millisecond();
    Some(u64::try_from(ms).unwrap_or(0)).filter(|ms| *ms <= now_ms + limits::DAY_MS)
}

impl RowBody {
    fn parse(self, plan: &Plan, index: &SeatIndex, now_ms: u64) -> Result<ImportedSubscriber, Problem> {
        let wrong = |reason, detail: &'static str| Kind::RuleViolated.detail(detail).with_reason(reason);
        let place = index.find(plan, [&self.place, &self.section, &self.row, &self.seat]);
        let since = Some(self.since.trim()).filter(|text| !text.is_empty()).map(|text| parse_since(text, now_ms));
        Ok(ImportedSubscriber {
            details: self.details.into_details(&CustomerDetails::default())?,
            place: place.ok_or_else(|| wrong("place", "the seating plan has no such seat"))?,
            repeat: 0,
            ticket_type: self.ticket_type.into(),
            since_ms: since
                .map(|ms| ms.ok_or_else(|| wrong("since", "expected a year or a date in the past")))
                .transpose()?,
            language: self.language.as_deref().map(str::trim).filter(|tag| !tag.is_empty()).map(Box::from),
            replaces: Added(None),
            is_by_name: Added(None),
            is_paid: Added(self.paid.and_then(|paid| paid.then_some(()))),
        })
    }
}

/// The rows to propose, and for each row of the request its refusal if it is not among them.
fn parse_all(
    (bodies, households): (Vec<RowBody>, bool),
    (plan, notes): (&Plan, &Notes<'_>),
    now_ms: u64,
) -> (Vec<ImportedSubscriber>, Vec<Option<NotedRowJson>>) {
    let (index, mut rows, mut in_area) = (SeatIndex::new(plan), Vec::new(), BTreeMap::new());
    let refusal = |body: RowBody| {
        let mut row = match body.parse(plan, &index, now_ms) {
            Ok(row) => row,
            Err(problem) => return Some(NotedRowJson { row: RowJson::refused(&problem), notes: NotesJson::default() }),
        };
        let Some(tickets) = notes.to_replace(&row) else {
            let problem = Kind::Conflict.detail("the subscriber has a single ticket for this seat");
            return Some(NotedRowJson {
                row: RowJson::refused(&problem.with_reason("own-ticket")),
                notes: notes.of(&row, None),
            });
        };
        *row.replaces = Some(tickets).filter(|tickets| !tickets.is_empty());
        *row.is_by_name = households.then_some(());
        if let TicketPlace::Area(area) = row.place {
            let CustomerDetails { name, emails, phone, .. } = &row.details;
            let count = in_area.entry((area, name.clone(), emails.clone(), phone.clone())).or_insert(0);
            (row.repeat, *count) = (*count, *count + 1);
        }
        rows.push(row);
        None
    };
    let refusals = bodies.into_iter().map(refusal).collect();
    (rows, refusals)
}

#[utoipa::path(post, path = "/api/v1/packages/{package}/subscriber-imports", tag = "Packages", summary = "Import subscribers",
    description = "Gives subscribers from another system their seat rights in the package, or with `paid` their season tickets. \
        Customers are recognised as in their own import. A refused row does not stop the others, and a file can be \
        imported twice.", request_body = ImportBody,
    responses((status = 200, description = "The result of each row, and the outcome", body = ResultJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(package): Id<PackageId>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let ImportBody { mut subscribers, preview, more, households, paid, replace_unnamed } = request.json()?;
    for row in &mut subscribers {
        row.paid.get_or_insert(paid);
    }
    let max = if preview { ROWS_MAX } else { limits::IMPORTED_CUSTOMERS_MAX };
    if !(1..=max).contains(&subscribers.len()) {
        return Err(Problem::malformed("body", "/subscribers", &format!("expected 1 to {max} rows")));
    }
    let (own, now_ms) = (own_package(&app, organization, package).await?, app.now_ms());
    let home = home_plan(&app.cluster.state(), &own, now_ms)?;
    let (plan, before) = (home.id, Arc::new((app.cluster.detach(), own, home)));
    let shared = Arc::clone(&before);
    let parsed = app.finance.report_pool.run(move || {
        let (before, own, home) = &*shared;
        parse_all(
            (subscribers, households),
            (home, &Notes::new(before.state(), own, home, replace_unnamed, now_ms)),
            now_ms,
        )
    });
    let (rows, refusals) = parsed.await?;
    let batch = |rows: &[_], is_last| ImportSubscribers { organization, package, plan, rows: rows.to_vec(), is_last };
    let batches = rows.chunks(limits::IMPORTED_SUBSCRIBERS_MAX).map(|rows| batch(rows, false));
    let batches: Vec<_> = batches.chain((!more).then(|| batch(&[], true))).collect();
    let mut outcomes: Vec<RowOutcome> = Vec::new();
    if !preview {
        // A row that is sent again changes nothing, so the batches need no key of the caller's.
        for batch in batches.iter().cloned() {
            let result =
                app.cluster.propose(organization, request.command_request(idempotency::minted(), batch)).await?;
            let written = Written::new(result)?;
            app.catch_up(written.index).await?;
            outcomes.extend(written.reply);
        }
        let is_issuing = seats_without_tickets(&app.cluster.state(), package) > 0;
        await_work_for(&app, package, if is_issuing { ISSUING_AWAITED } else { WORK_AWAITED }).await;
    }
    let result = on_copy(&app, move |copy, at| {
        let commands = batches.into_iter().map(ImportSubscribers::into_command);
        for reply in if preview { renewal::preview(copy, at, package, commands) } else { Vec::new() } {
            if let Reply::ImportedCustomers(batch) = reply.map_err(|rejection| refused(&rejection))? {
                outcomes.extend(batch);
            }
        }
        let (before, own, home) = &*before;
        let notes = Notes::new(before.state(), own, home, replace_unnamed, now_ms);
        let json =
            |(outcome, row)| NotedRowJson { row: RowJson::new(outcome, preview), notes: notes.of(row, Some(outcome)) };
        let mut outcomes = outcomes.iter().zip(&rows).map(json);
        let mut without = State::clone(before.state());
        if preview {
            // The preview has also finished the work of any import that was still running.
            renewal::preview(&mut without, at, package, []);
        }
        let booked = MoneyJson::new((booked(copy, package) - booked(&without, package)).max(0), own.details.currency);
        let rows = refusals.into_iter().filter_map(|refusal| refusal.or_else(|| outcomes.next())).collect();
        let seats = seats_without_tickets(copy, package);
        let (issuing, not_issued) = if more || copy.is_renewal_busy(package) { (seats, 0) } else { (0, seats) };
        Ok(ResultJson { rows, booked, issuing, not_issued, outcome: OutcomeJson::new(copy, package, true, at.1)? })
    });
    ApiResponse::ok(&result.await?)
}
