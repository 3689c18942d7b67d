//! `/api/v1/packages/{package}/holds`, and what the JSON of such a hold has beside that of an ordinary one.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::HoldPackage;
use booking::ids::{EventId, PackageId, SeasonTicketId, ShowtimeId};
use booking::selling::holds::Hold;
use booking::selling::inventory::Inventory;
use booking::selling::orders::TicketPlace;
use booking::selling::packages::{DateFault, DateRefusal, PackageDates, PackageSeats, SeasonSeat};
use booking::{Rejection, State};
use documents::format::Formatter;
use documents::receipt::Receipt;
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use super::season_tickets::SeatJson;
use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::places::ReceiptJson;
use crate::json::time::Time;
use crate::selling::holds::{self, HoldBody, HoldJson, PLAN_CHANGES_MAX};
use crate::selling::queues::gate::HoldPermission;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HeldSeasonSeat)]
struct HeldSeatJson {
    #[schema(value_type = String)]
    season_ticket: SeasonTicketId,
    #[serde(flatten)]
    seat: SeatJson,
    /// For all dates of the hold.
    price: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HeldDatePlace)]
struct PlaceJson {
    #[schema(value_type = String)]
    season_ticket: SeasonTicketId,
    label: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
    /// Whether it stands in for the season ticket's own place.
    substitute: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HeldDate)]
struct DateJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    title: String,
    starts_at: Time,
    zone: String,
    venue_name: String,
    /// This date's share of the hold's total.
    total: MoneyJson,
    places: Vec<PlaceJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = HeldPackage)]
pub(crate) struct HeldPackageJson {
    #[schema(value_type = String)]
    id: PackageId,
    name: String,
    /// `true` if the package is a pass; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pass: Option<bool>,
    seats: Vec<HeldSeatJson>,
    /// Earliest first.
    dates: Vec<DateJson>,
}

/// All dates of a package's hold.
pub(crate) struct HeldPackage {
    pub(crate) json: HeldPackageJson,
    pub(crate) receipt: ReceiptJson,
    pub(crate) total: MoneyJson,
}

fn date(state: &State, hold: &Hold, view: &ShowtimeView, seats: &[SeasonSeat]) -> DateJson {
    let place = |(place, id): (TicketPlace, SeasonTicketId)| PlaceJson {
        season_ticket: id,
        label: view.label(place),
        attributes: view.attribute_names(place),
        substitute: !seats.iter().any(|seat| seat.id == id && seat.is_at(&view.plan, place)),
    };
    let mut places: Vec<_> = hold.places.shares().map(|(at, share, _)| place((at, share.season_ticket))).collect();
    places.sort_by_key(|place| seats.iter().position(|seat| seat.id == place.season_ticket));
    DateJson {
        showtime: hold.showtime,
        event: view.showtime.event,
        title: view.title().to_owned(),
        starts_at: Time(view.showtime.details.starts_at_ms),
        zone: view.showtime.details.zone.to_string(),
        venue_name: state.venue(view.plan.venue).map_or_default(|venue| venue.details.name.to_string()),
        total: MoneyJson::new(hold.places.total(), hold.places.currency),
        places,
    }
}

impl HeldPackage {
    /// `None` for an ordinary hold, and for one that ended so long ago that its other dates are gone.
    pub(crate) fn of(state: &State, hold: &Hold) -> Option<Self> {
        let link = hold.package.as_deref()?;
        let all: Vec<&Arc<Hold>> = link.holds().map(|id| state.hold(id)).collect::<Option<_>>()?;
        let seats = &all.first()?.package.as_deref()?.seats;
        let view = |one: &&Arc<Hold>| ShowtimeView::for_places(state, one.showtime, &one.places);
        let views: Vec<_> = all.iter().map(view).collect::<Option<_>>()?;
        let money = |amount| MoneyJson::new(amount, hold.places.currency);
        let seat = |seat: &SeasonSeat| {
            let own =
                all.iter().flat_map(|one| one.places.shares()).filter(|(_, share, _)| share.season_ticket == seat.id);
            let price = money(own.map(|(.., line)| line.unit_total()).sum());
            HeldSeatJson { season_ticket: seat.id, seat: SeatJson::new(seat), price }
        };
        let json = HeldPackageJson {
            id: link.package,
            name: state.package_name(link.package).to_owned(),
            pass: state.is_pass(link.package).then_some(true),
            seats: seats.iter().map(seat).collect(),
            dates: all.iter().zip(&views).map(|(one, view)| date(state, one, view, seats)).collect(),
        };
        let receipt = Receipt::for_all(hold.places.currency, views.iter().zip(all.iter().map(|one| &*one.places)));
        Some(Self {
            json,
            total: money(receipt.total),
            receipt: ReceiptJson::from(receipt).of_packages(state, [link.package]),
        })
    }
}

/// Names the date and the places that are in the way.
fn refused(state: &State, home: &ShowtimeView, refusal: &DateRefusal) -> Option<Problem> {
    let date = ShowtimeView::current(state, refusal.showtime)?;
    let (starts_at_ms, zone) = (date.showtime.details.starts_at_ms, &date.showtime.details.zone);
    let when = format!("{} on {}", date.title(), Formatter::for_language(None).format_time_in_zone(starts_at_ms, zone));
    let places = refusal.places.iter().map(|place| home.label(*place)).collect::<Vec<_>>().join(", ");
    let problem = Problem::rejected(&Rejection::PackageDate(refusal.clone().into()), Some(&home.plan));
    let detail = match refusal.fault {
        DateFault::Taken => format!("not available for {when}: {places}"),
        DateFault::TooFew(free) => format!("{places} has only {free} places left for {when}"),
        DateFault::NoSubstitute => format!("not in use for {when}, and no substitute is left: {places}"),
    };
    Some(
        problem.with_detail(detail).with("starts_at", Time(starts_at_ms).to_string()).with("event_title", date.title()),
    )
}

/// The home date at the package's prices, and with `wants_best` the seats that are free on every date.
fn home(
    state: &State,
    id: PackageId,
    wants_best: bool,
    now_ms: u64,
) -> Result<(ShowtimeView, Option<Arc<Inventory>>), Rejection> {
    let not_on_sale = || Rejection::NotOnSale { from_ms: None };
    let dates = PackageDates::new(state, state.package(id).ok_or_else(not_on_sale)?, now_ms);
    let seats = PackageSeats::new(&dates).ok_or_else(not_on_sale)?;
    let mut view = ShowtimeView::current(state, seats.home.id).ok_or_else(not_on_sale)?;
    view.showtime = Arc::new(dates.as_showtime(seats.home, &dates.prices()?));
    Ok((view, wants_best.then(|| Arc::new(seats.inventory(0..seats.plan().seats.len() as u32)))))
}

/// The response for a new hold of a package, which this node's state must already have.
pub(crate) fn created(app: &App, hold: &Hold) -> Result<ApiResponse, Problem> {
    let view = app.find_written(|state| ShowtimeView::for_places(state, hold.showtime, &hold.places))?;
    let json = holds::hold_json(&view, hold, Some(hold.placed_at_ms), Some(app.tokens.hold(hold.id)));
    ApiResponse::created(&json.with_package(app, hold))
}

#[utoipa::path(post, path = "/api/v1/packages/{package}/holds", tag = "Packages", summary = "Hold seats for all dates",
    description = "All dates or none, on the plan of the package's `home`. The result is one hold, which is read, \
        extended, released and ordered like any other, but cannot be changed or reserved. Its `package` shows any \
        substitute seats. If one date is in the way, the 409 has its `showtime`. Except at the desk, it gets the \
        reason `package-queued` while one of the showtimes has an active queue. A voucher gets `package-with-voucher`, \
        unless it only opens a presale.",
    request_body = HoldBody,
    responses((status = 201, description = "The hold", body = HoldJson)))]
pub(crate) async fn place(
    AxumState(app): AxumState<App>,
    Id(package): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: HoldBody = request.json()?;
    let organization =
        app.must_find(|state| Some(super::visible(state, &request.caller, package)?.organization)).await?;
    if request.caller.organization() != Some(organization) {
        app.http.rate_limiter.check_organization(organization)?;
    }
    for _ in 0..PLAN_CHANGES_MAX {
        let found = if body.wants_best() {
            let own = app.clone();
            app.selling
                .package_pool
                .run(move || home(own.cluster.detach().state(), package, true, own.now_ms()))
                .await?
        } else {
            home(&app.cluster.state(), package, false, app.now_ms())
        };
        let (home, inventory) = found.map_err(|rejection| Problem::rejected(&rejection, None))?;
        let wanted = holds::hold_command(&app, &request, &home, &body, inventory, HoldPermission::Open)?;
        let presales = app.cluster.state().package(package).map_or_default(|one| one.details.presales.clone());
        let wanted = body.with_beneficiary(wanted, &app, &request, (organization, &presales), None)?;
        let result = app.propose(&request, organization, HoldPackage { package, wanted }).await?;
        if let Err(Rejection::PlanChanged) = &result.outcome {
            app.catch_up(result.index).await?;
            continue;
        }
        result.accepted_or(|rejection| {
            let refusal = if let Rejection::PackageDate(refusal) = rejection { Some(refusal) } else { None };
            let named = refusal.and_then(|refusal| refused(&app.cluster.state(), &home, refusal));
            named.unwrap_or_else(|| Problem::rejected(rejection, Some(&home.plan)))
        })?;
        let hold = result.reply()?;
        app.catch_up(result.index).await?;
        return Ok(created(&app, hold)?.with_result(&result));
    }
    Err(Problem::rejected(&Rejection::PlanChanged, None))
}
