//! The lists of subscribers and members, as their imports read them. They are in the export, and on their own pages.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::extract::State as AxumState;
use axum::http::request::Parts;
use axum::response::Response;
use booking::State;
use booking::command::ReportExport;
use booking::ids::{CustomerId, MembershipId, OrganizationId, PackageId, SchemeId};
use booking::selling::memberships::Membership;
use booking::selling::memberships::schemes::Scheme;
use booking::selling::packages::{Package, PackageDates, SeasonSeat, SeasonTicket, SeasonTicketState};
use documents::spreadsheet::{Cell, Table};
use documents::time::date_of;
use jiff::tz::TimeZone;

use super::output::Output;
use super::{Source, Written};
use crate::app::App;
use crate::finance::books::accounting::zone_of;
use crate::finance::spreadsheet::{Format, download, locale_in_query};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::identity::accounts::confirmation;
use crate::identity::audit;

const SUBSCRIBER_COLUMNS: [&str; 12] = [
    "subscription",
    "name",
    "email",
    "phone",
    "postal_address",
    "customer_number",
    "place",
    "ticket_type",
    "since",
    "paid",
    "language",
    "changed_dates",
];
const MEMBER_COLUMNS: [&str; 9] =
    ["scheme", "name", "email", "phone", "postal_address", "customer_number", "number", "valid_until", "language"];

type Row = Vec<Cell>;

/// What an import recognises a customer by: name, e-mail address, phone number, postal address and number.
pub(super) fn person(state: &State, customer: Option<CustomerId>) -> [&str; 5] {
    customer.and_then(|id| state.customer(id)).map_or_default(|customer| {
        let one = &customer.details;
        let email = one.emails.first().map_or("", |email| email);
        [&*one.name, email, &one.phone, &one.profile.postal_address, one.profile.number.as_deref().unwrap_or_default()]
    })
}

/// The name of the list, the customer's details, and the other texts before and after the row's date.
fn row(
    state: &State,
    list: &str,
    customer: Option<CustomerId>,
    (before, day, after): (&[&str], String, &[&str]),
) -> Row {
    let texts = [list].into_iter().chain(person(state, customer)).chain(before.iter().copied());
    let cell = |text: &str| Cell::Text(text.to_owned());
    texts.map(cell).chain([Cell::DateTime(day)]).chain(after.iter().copied().map(cell)).collect()
}

/// The days to come on which a season ticket no longer has its first ticket, which an import cannot know.
fn changed_dates(state: &State, record: &SeasonTicket, zone: &TimeZone, now_ms: u64) -> String {
    let Some(order) = state.order(record.order) else { return String::new() };
    let changed = order.tickets_of(record.seat.id).filter(|one| !one.is_valid() || one.holder.is_some());
    let dates = changed.filter_map(|one| state.showtime(order.part_of(one)?.showtime));
    let upcoming = dates.filter(|date| !date.is_called_off() && now_ms < date.details.starts_at_ms);
    let days: BTreeSet<_> = upcoming.map(|date| date_of(date.details.starts_at_ms, zone).to_string()).collect();
    Vec::from_iter(days).join(" ")
}

/// Whether its season tickets are good for dates to come.
pub(super) fn is_running(state: &State, package: &Package, now_ms: u64) -> bool {
    PackageDates::for_renewal(state, package, now_ms).included().next().is_some()
}

/// The season tickets, and the seats that are kept for a renewal. Once the season is over, nobody has paid for what
/// they are imported into.
fn subscriber_rows(state: &State, package: &Package, now_ms: u64) -> Vec<Row> {
    let (zone, is_running) = (zone_of(state, package.organization), is_running(state, package, now_ms));
    let line = |seat: &SeasonSeat, customer, since_ms, rest: [&str; 3]| {
        let since = date_of(since_ms, &zone).to_string();
        row(state, &package.details.name, customer, (&[&seat.label, &seat.ticket_type.1], since, &rest))
    };
    let sold = state.season_tickets_in(package.id).filter(|one| one.state == SeasonTicketState::Active).map(|one| {
        let changed = if is_running { changed_dates(state, one, &zone, now_ms) } else { String::new() };
        let (paid, language) = (if is_running { "yes" } else { "no" }, one.language.as_deref().unwrap_or_default());
        line(&one.seat, one.customer, one.since_ms, [paid, language, &changed])
    });
    let undecided = state.rights_in(package.id).filter(|right| right.state.is_undecided());
    let kept = undecided.flat_map(|right| {
        let paid = if right.is_paid_elsewhere.is_some() { "yes" } else { "no" };
        let language = right.language.as_deref().unwrap_or_default();
        right.seats.iter().map(move |seat| line(seat, right.customer, right.since_ms, [paid, language, ""]))
    });
    sold.chain(kept).collect()
}

/// One row for each member or former member, with the end of their last period.
fn member_rows(state: &State, scheme: &Scheme) -> Vec<Row> {
    let is_last = |one: &&Arc<Membership>| {
        one.customer.and_then(|id| state.last_membership(id, scheme.id)).is_some_and(|last| last.id == one.id)
    };
    let line = |one: &Arc<Membership>| {
        let [_, last_ms] = one.days_ms()?;
        let (last_day, language) = (date_of(last_ms, &TimeZone::UTC).to_string(), one.language.as_deref());
        Some(row(
            state,
            &scheme.details.name,
            one.customer,
            (&[&one.number], last_day, &[language.unwrap_or_default()]),
        ))
    };
    state.memberships_of(scheme.organization, MembershipId(0)).filter(is_last).filter_map(line).collect()
}

/// Leaves out the past seasons that have been rolled over, whose subscribers are in the next.
pub(super) fn subscribers(source: &Source, output: &mut Output, name: &str) -> Written {
    let (state, all) = (&source.state, || source.state.packages_of(source.organization));
    let followed: BTreeSet<_> = all().filter_map(|package| state.renewal(package.id)?.follows).collect();
    let current = all().filter(|package| !followed.contains(&package.id) || is_running(state, package, source.now_ms));
    output.table(name, &SUBSCRIBER_COLUMNS)?;
    source.each(current, |state, package| {
        subscriber_rows(state, package, source.now_ms).iter().try_for_each(|row| output.row(row))
    })
}

pub(super) fn members(source: &Source, output: &mut Output, name: &str) -> Written {
    output.table(name, &MEMBER_COLUMNS)?;
    let mut rows = source.state.schemes_of(source.organization).flat_map(|scheme| member_rows(&source.state, scheme));
    rows.try_for_each(|row| output.row(&row))
}

/// `rows` returns `None` if the organization has no such list.
async fn respond(
    app: &App,
    (request, parts): (&ReadRequest, &Parts),
    (name, columns): (&str, &[&'static str]),
    rows: impl FnOnce(&State, OrganizationId, u64) -> Option<Vec<Row>> + Send + 'static,
) -> Result<Response, Problem> {
    let organization = request.caller.authorized()?.organization;
    confirmation::require(app, &request.caller, &request.headers)?;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let (copy, now_ms) = (app.cluster.detach(), app.now_ms());
    let rows = app.finance.report_pool.run(move || rows(copy.state(), organization, now_ms)).await?;
    let rows = rows.ok_or_else(|| Kind::NotFound.problem())?;
    let export = ReportExport { organization, is_whole: false, customers: rows.len() as u32 };
    audit::record_export(app, &request.caller, parts, export).await?;
    download(&Table { locale: locale_in_query(None)?, columns: columns.into(), rows }, name, Format::Csv)
}

#[utoipa::path(get, path = "/api/v1/packages/{package}/subscribers.csv", tag = "Packages", summary = "Download a package's subscribers",
    description = "One line for each season ticket, and for each seat that is kept for a renewal. Recorded in the audit \
        log. A browser has to confirm the password first.",
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn download_subscribers(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    parts: Parts,
    request: ReadRequest,
) -> Result<Response, Problem> {
    let rows = move |state: &State, own, now_ms| {
        Some(subscriber_rows(state, state.package(id).filter(|package| package.organization == own)?, now_ms))
    };
    respond(&app, (&request, &parts), ("subscribers", &SUBSCRIBER_COLUMNS), rows).await
}

#[utoipa::path(get, path = "/api/v1/membership-schemes/{scheme}/members.csv", tag = "Memberships", summary = "Download a scheme's members",
    description = "One line for each member, with the last day of their last period. Recorded in the audit log. A \
        browser has to confirm the password first.",
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn download_members(
    AxumState(app): AxumState<App>,
    Id(id): Id<SchemeId>,
    parts: Parts,
    request: ReadRequest,
) -> Result<Response, Problem> {
    let rows =
        move |state: &State, own, _| Some(member_rows(state, state.scheme(id).filter(|one| one.organization == own)?));
    respond(&app, (&request, &parts), ("members", &MEMBER_COLUMNS), rows).await
}
