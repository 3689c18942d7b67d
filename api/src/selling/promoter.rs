//! A link that shows one event's figures to somebody without an account, such as its promoter. It shows nothing about
//! buyers, and changes nothing.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::{Event, Showtime, ShowtimeState};
use booking::command::SetPromoterLink;
use booking::finance::books::report::{Figures, GroupBy, ReportSpec, RowKey, Section};
use booking::finance::money::Currency;
use booking::ids::EventId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::availability::CountsJson;
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::derived::claimed_id;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

#[derive(Serialize, ToSchema)]
#[schema(as = PromoterLink)]
struct LinkJson {
    /// Null if there is none. Its token follows the `#`.
    url: Option<String>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = EventFigures)]
struct FiguresJson {
    title: String,
    organization_name: String,
    at: Time,
    /// By their start, without drafts.
    showtimes: Vec<ShowtimeFiguresJson>,
    /// One for each currency in which anything was sold.
    statements: Vec<StatementJson>,
}

/// From what buyers paid to what the tickets brought in. `takings` is `sold` less `refunded`, and `net` is `takings`
/// less `fees`, `extras` and `taxes`.
#[derive(Serialize, ToSchema)]
#[schema(as = EventStatement)]
struct StatementJson {
    /// Their `amount`s add up to `net` and `taxes`. Each date of a pass counts as a ticket, at its share of the price.
    ticket_types: Vec<TypeFiguresJson>,
    /// With the differences of exchanges.
    sold: MoneyJson,
    /// With invoices that were written off.
    refunded: MoneyJson,
    takings: MoneyJson,
    /// The house's fees. Like `extras`, they are net of refunds and include their own taxes.
    fees: MoneyJson,
    extras: MoneyJson,
    /// VAT and other taxes on the tickets.
    taxes: MoneyJson,
    net: MoneyJson,
}

#[derive(Serialize, ToSchema)]
#[schema(as = TicketTypeFigures)]
struct TypeFiguresJson {
    /// Absent for tiers that have only one price.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    name: Option<Box<str>>,
    /// Those that cost something, with those that exchanges brought and took. Refunded ones are included.
    paid: i64,
    free: i64,
    refunded: i64,
    /// Net of refunds, with taxes and without fees.
    amount: MoneyJson,
}

impl StatementJson {
    fn new((currency, Section { rows, total, .. }): (Currency, Section)) -> Self {
        let money = |amount| MoneyJson::new(amount, currency);
        let row = |(key, figures): (RowKey, Figures)| TypeFiguresJson {
            name: if let RowKey::Name(name) = key { Some(name) } else { None },
            paid: figures.tickets - figures.free + figures.exchanged_in - figures.exchanged_out,
            free: figures.free,
            refunded: figures.returned,
            amount: money(figures.ticket_takings()),
        };
        let has_tickets = |row: &TypeFiguresJson| [row.paid, row.free, row.refunded, row.amount.amount] != [0; 4];
        Self {
            ticket_types: rows.into_iter().map(row).filter(has_tickets).collect(),
            sold: money(total.sold + total.exchanged),
            refunded: money(total.refunded + total.written_off),
            takings: money(total.takings()),
            fees: money(total.fees),
            extras: money(total.extras),
            taxes: money(total.ticket_taxes),
            net: money(total.ticket_takings() - total.ticket_taxes),
        }
    }
}

#[derive(Serialize, ToSchema)]
#[schema(as = ShowtimeFigures)]
struct ShowtimeFiguresJson {
    starts_at: Time,
    zone: String,
    venue_name: String,
    cancelled: bool,
    postponed: bool,
    places: CountsJson,
    /// As in a report: sales and exchanges minus refunds and write-offs, with fees, extras and taxes.
    takings: MoneyJson,
}

#[derive(Deserialize)]
struct FiguresQuery {
    token: String,
}

fn link_response(app: &App, caller: &Caller, id: EventId) -> Result<ApiResponse, Problem> {
    let state = app.cluster.state();
    let event = state.event(id).filter(|event| caller.organization() == Some(event.organization));
    let index = *event.ok_or_else(|| Kind::NotFound.problem())?.promoter_link;
    let site = base_url(app);
    let url = index.map(|index| format!("{site}/figures#{}", app.tokens.promoter_link(id, index)));
    Ok(ApiResponse::ok(&LinkJson { url })?.at_index(state.index()))
}

async fn set_link(app: &App, request: &WriteRequest, event: EventId, is_on: bool) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let written = app.write(request, organization, SetPromoterLink { organization, event, is_on }).await?;
    let response = if is_on { link_response(app, &request.caller, event)? } else { ApiResponse::no_content() };
    Ok(written.respond(response))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/promoter-link", tag = "Desk and books",
    summary = "Get the link to an event's figures", responses((status = 200, description = "The link", body = LinkJson)))]
pub(crate) async fn read_link(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    link_response(&app, &request.caller, id)
}

#[utoipa::path(put, path = "/api/v1/events/{event}/promoter-link", tag = "Desk and books",
    summary = "Create a link to an event's figures", description = "If there is one already, it stays the same.",
    responses((status = 200, description = "The link", body = LinkJson)))]
pub(crate) async fn create_link(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set_link(&app, &request, id, true).await
}

#[utoipa::path(delete, path = "/api/v1/events/{event}/promoter-link", tag = "Desk and books",
    summary = "Revoke the link to an event's figures", responses((status = 204, description = "Revoked")))]
pub(crate) async fn revoke_link(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set_link(&app, &request, id, false).await
}

fn event_of<'a>(app: &App, state: &'a State, token: &str) -> Option<&'a Event> {
    let event = state.event(claimed_id(token, EventId::PREFIX)?)?;
    let index = (*event.promoter_link)?;
    app.tokens.is_genuine(token, |keys| keys.promoter_link(event.id, index)).then_some(event)
}

fn showtime_figures(
    state: &State,
    showtime: &Showtime,
    report: &BTreeMap<Currency, Section>,
) -> Option<ShowtimeFiguresJson> {
    let details = (!showtime.is_private()).then_some(&showtime.details)?;
    let counts = state.inventory(showtime.id).map_or_default(|inventory| inventory.total());
    let figures = report.get(&details.currency).and_then(|section| section.rows.get(&RowKey::Showtime(showtime.id)));
    Some(ShowtimeFiguresJson {
        starts_at: Time(details.starts_at_ms),
        zone: details.zone.to_string(),
        venue_name: state.venue(state.plan(details.plan)?.venue)?.details.name.to_string(),
        cancelled: details.state == ShowtimeState::Cancelled,
        postponed: details.state == ShowtimeState::Postponed,
        places: CountsJson::new(&counts),
        takings: MoneyJson::new(figures.map_or(0, Figures::takings), details.currency),
    })
}

fn report(state: &State, event: &Event, group_by: GroupBy) -> BTreeMap<Currency, Section> {
    state.report(&ReportSpec {
        organization: event.organization,
        index: u64::MAX,
        time_ms: 0..u64::MAX,
        group_by,
        showtimes: Some(&|id| state.showtime(id).is_some_and(|showtime| showtime.event == event.id)),
        start_of_day: &|at_ms| at_ms,
    })
}

fn event_figures(state: &State, event: &Event) -> (Vec<ShowtimeFiguresJson>, Vec<StatementJson>) {
    let statements = report(state, event, GroupBy::TicketType).into_iter().map(StatementJson::new).collect();
    let report = report(state, event, GroupBy::Showtime);
    let showtimes = state.showtimes_of(event.id).filter_map(|showtime| showtime_figures(state, showtime, &report));
    let mut showtimes: Vec<_> = showtimes.collect();
    showtimes.sort_by_key(|showtime| showtime.starts_at.0);
    (showtimes, statements)
}

#[utoipa::path(get, path = "/api/v1/event-figures", tag = "Desk and books", summary = "Get an event's figures by its link",
    params(("token" = String, Query, description = "What follows the `#` in the link")),
    responses((status = 200, description = "The figures", body = FiguresJson)))]
pub(crate) async fn figures(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let FiguresQuery { token } = request.query()?;
    app.read(Consistency::Linearizable).await?;
    let gone = || Kind::NotFound.detail("the link has been revoked, or was not copied completely");
    let (at, index) = (Time(app.now_ms()), app.cluster.applied());
    let state = Box::new(State::clone(&app.cluster.state()));
    let event = event_of(&app, &state, &token).ok_or_else(gone)?.clone();
    let organization_name = state.organization(event.organization).ok_or_else(gone)?.name.to_string();
    let title = event.details.title.to_string();
    let (showtimes, statements) = app.finance.report_pool.run(move || event_figures(&state, &event)).await?;
    Ok(ApiResponse::ok(&FiguresJson { title, organization_name, at, showtimes, statements })?.at_index(index))
}
