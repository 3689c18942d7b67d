//! `/api/v1/packages/{package}/subscriber-imports`. The staff pages read the CSV or Excel file, and send its rows as
//! JSON.

use std::collections::BTreeMap;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::catalogue::plans::Plan;
use booking::command::{ImportSubscribers, Payload as _};
use booking::customers::CustomerDetails;
use booking::customers::importing::RowOutcome;
use booking::ids::{CustomerId, PackageId};
use booking::selling::orders::TicketPlace;
use booking::selling::packages::SeasonTicketState;
use booking::selling::packages::renewal::{self, ImportedSubscriber};
use booking::{Added, Reply, State, limits};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::rollover::OutcomeJson;
use super::{WORK_AWAITED, await_work_for, home_plan, on_copy, own_package, refused};
use crate::app::App;
use crate::customers::import::{PREVIEWED_MAX, RowJson};
use crate::customers::view::DetailsJson;
use crate::http::idempotency;
use crate::http::outcome::Written;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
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
    /// which are booked at its prices as imported tickets are. Their old cards do not work.
    #[serde(default)]
    paid: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SubscriberImportResult)]
struct ResultJson {
    /// In the order of the request.
    rows: Vec<RowJson>,
    /// The seats of subscribers who have paid whose season tickets are still to come.
    issuing: usize,
    /// Those that could not be given season tickets. Importing again tries once more.
    not_issued: usize,
    #[serde(flatten)]
    outcome: OutcomeJson,
}

fn has_seat(state: &State, customer: CustomerId, package: PackageId) -> bool {
    let rights = state.rights_of_customer(customer).filter(|right| right.package == package);
    let mut season_tickets = state.season_tickets_of_customer(customer).filter(|one| one.seat.package == package);
    rights.filter(|right| right.state.is_undecided()).any(|right| !right.seats.is_empty())
        || season_tickets.any(|one| one.state == SeasonTicketState::Active)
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
            is_by_name: Added(None),
            is_paid: Added(self.paid.and_then(|paid| paid.then_some(()))),
        })
    }
}

/// The rows that can be read, and for each row of the request its refusal if it cannot.
fn parse_all(
    (bodies, households): (Vec<RowBody>, bool),
    plan: &Plan,
    now_ms: u64,
) -> (Vec<ImportedSubscriber>, Vec<Option<RowJson>>) {
    let (index, mut rows, mut refusals, mut in_area) = (SeatIndex::new(plan), Vec::new(), Vec::new(), BTreeMap::new());
    for parsed in bodies.into_iter().map(|body| body.parse(plan, &index, now_ms)) {
        refusals.push(parsed.as_ref().err().map(RowJson::refused));
        let Ok(mut row) = parsed else { continue };
        *row.is_by_name = households.then_some(());
        if let TicketPlace::Area(area) = row.place {
            let CustomerDetails { name, emails, phone, .. } = &row.details;
            let count = in_area.entry((area, name.clone(), emails.clone(), phone.clone())).or_insert(0);
            (row.repeat, *count) = (*count, *count + 1);
        }
        rows.push(row);
    }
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
    let ImportBody { mut subscribers, preview, more, households, paid } = request.json()?;
    for row in &mut subscribers {
        row.paid.get_or_insert(paid);
    }
    let max = if preview { PREVIEWED_MAX } else { limits::IMPORTED_CUSTOMERS_MAX };
    if !(1..=max).contains(&subscribers.len()) {
        return Err(Problem::malformed("body", "/subscribers", &format!("expected 1 to {max} rows")));
    }
    let (own, now_ms) = (own_package(&app, organization, package).await?, app.now_ms());
    let home = home_plan(&app.cluster.state(), &own, now_ms)?;
    let plan = home.id;
    let (rows, refusals) =
        app.finance.report_pool.run(move || parse_all((subscribers, households), &home, now_ms)).await?;
    let batch = |rows: &[_], is_last| ImportSubscribers { organization, package, plan, rows: rows.to_vec(), is_last };
    let batches = rows.chunks(limits::IMPORTED_SUBSCRIBERS_MAX).map(|rows| batch(rows, false));
    let batches: Vec<_> = batches.chain((!more).then(|| batch(&[], true))).collect();
    let (before, mut outcomes) = (app.cluster.detach(), Vec::<RowOutcome>::new());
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
        let mut outcomes = outcomes.iter().map(|outcome| {
            let mut row = RowJson::new(outcome, preview);
            row.added =
                matches!(outcome, RowOutcome::Created(id) if has_seat(before.state(), *id, package)).then_some(true);
            row
        });
        let rows = refusals.into_iter().filter_map(|refusal| refusal.or_else(|| outcomes.next())).collect();
        let seats = seats_without_tickets(copy, package);
        let (issuing, not_issued) = if more || copy.is_renewal_busy(package) { (seats, 0) } else { (0, seats) };
        Ok(ResultJson { rows, issuing, not_issued, outcome: OutcomeJson::new(copy, package, true, at.1)? })
    });
    ApiResponse::ok(&result.await?)
}
