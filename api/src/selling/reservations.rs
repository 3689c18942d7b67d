//! `/api/v1/reservations`: holds that are kept under a buyer's name. A reservation is collected by creating an order
//! from its hold, and cancelled by releasing the hold.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::Reserve;
use booking::command::reply::Reserved;
use booking::ids::{CustomerId, HoldId, ShowtimeId};
use booking::selling::holds::Hold;
use booking::selling::orders::{Quote, Waiver};
use booking::selling::reservations::{Reservation, ReservationEnd};
use booking::{Added, State};
use documents::showtime_view::ShowtimeView;
use search::names::{NameQuery, tidy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::customers::household;
use crate::finance::books::authorize_list;
use crate::http::pagination::Page;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::scan::{ScanBounds, ScanPage, scan_page};
use crate::http::write_request::WriteRequest;
use crate::json::people::{self, BuyerJson, IfNameDiffers};
use crate::json::places::{self, ReceiptJson};
use crate::json::time::Time;
use crate::selling::holds::{self, HoldJson};
use crate::selling::orders::waiver::WaiverJson;

/// How many minutes before the show a reservation expires by default.
const DEFAULT_MINUTES_BEFORE: u32 = 60;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReservationBody {
    #[schema(value_type = String)]
    hold: HoldId,
    name: String,
    /// Where to send a confirmation and a reminder.
    #[serde(default)]
    email: String,
    phone: Option<String>,
    language: Option<String>,
    #[serde(default)]
    note: String,
    until: Option<Time>,
    /// Instead of `until`: minutes before the show; 60 by default.
    minutes_before: Option<u32>,
    /// By default, the customer is found or created by the e-mail address, or else by name and phone number.
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Without it, a reservation under another name joins that customer and changes nothing on their record.
    if_name_differs: Option<IfNameDiffers>,
    /// Further holds of the same sale. Each becomes a reservation with these details.
    #[schema(value_type = Vec<String>, max_items = 19)]
    #[serde(default)]
    more_holds: Vec<HoldId>,
    /// For all the holds together. By default a reservation keeps its waiver; `{}` removes it.
    waiver: Option<WaiverJson>,
    /// The hold of a reservation that moves to `hold`. It is released, and hands on its voucher and its waiver.
    #[schema(value_type = Option<String>)]
    moves: Option<HoldId>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReservationPreview)]
pub(crate) struct PreviewJson {
    /// For all the holds as one order.
    receipt: ReceiptJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    waiver: Option<WaiverJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Reservation)]
pub(crate) struct ReservationJson<'a> {
    hold: HoldJson<'a>,
    name: &'a str,
    email: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<&'a str>,
    note: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    minutes_before: Option<u32>,
    title: &'a str,
    starts_at: Time,
    zone: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    by: Option<&'a str>,
    made_at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// The part of a waiver that is in this hold's total.
    #[serde(skip_serializing_if = "Option::is_none")]
    waiver: Option<WaiverJson>,
    /// The holds of the other reservations of the same sale.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schema(value_type = Vec<String>)]
    together: &'a [HoldId],
}

/// A reservation with the related records needed to build its JSON.
pub(crate) struct ReservationView {
    reservation: Arc<Reservation>,
    hold: Arc<Hold>,
    showtime_view: ShowtimeView,
    by: Option<String>,
    waiver: Option<Waiver>,
    together: Vec<HoldId>,
}

impl ReservationView {
    pub(crate) fn load(state: &State, reservation: &Arc<Reservation>, hold: &Arc<Hold>) -> Option<Self> {
        let showtime_view = ShowtimeView::for_places(state, hold.showtime, &hold.places)?;
        let by = state.actor_name(reservation.by).map(str::to_owned);
        let (waiver, together) = (state.waiver_of_reservation(hold.id), state.reserved_with(reservation).collect());
        Some(Self { reservation: reservation.clone(), hold: hold.clone(), showtime_view, by, waiver, together })
    }

    pub(crate) fn to_json(&self) -> ReservationJson<'_> {
        let Reservation { buyer, note, until, created_at_ms: made_at_ms, .. } = &*self.reservation;
        let details = &self.showtime_view.showtime.details;
        ReservationJson {
            hold: holds::hold_json(&self.showtime_view, &self.hold, None, None),
            name: &buyer.name,
            email: &buyer.email,
            phone: buyer.phone.as_deref(),
            language: buyer.language.as_deref(),
            note,
            minutes_before: if let ReservationEnd::BeforeStart(minutes) = until { Some(*minutes) } else { None },
            title: self.showtime_view.title(),
            starts_at: Time(details.starts_at_ms),
            zone: &details.zone,
            by: self.by.as_deref(),
            made_at: Time(*made_at_ms),
            customer: *self.reservation.customer,
            waiver: self.waiver.as_ref().map(WaiverJson::new),
            together: &self.together,
        }
    }
}

async fn command(app: &App, request: &WriteRequest) -> Result<Reserve, Problem> {
    let organization = request.caller.authorized()?.organization;
    let ReservationBody {
        hold,
        name,
        email,
        phone,
        language,
        note,
        until,
        minutes_before,
        customer,
        if_name_differs,
        more_holds,
        waiver,
        moves,
    } = request.json()?;
    let until = match (until, minutes_before) {
        (Some(_), Some(_)) => {
            return Err(Problem::malformed("body", "/until", "give until or minutes_before, not both"));
        }
        (Some(until), None) => ReservationEnd::Time(until.0),
        (None, minutes) => ReservationEnd::BeforeStart(minutes.unwrap_or(DEFAULT_MINUTES_BEFORE)),
    };
    let (phone, language) = (phone.map(Into::into), language.map(Into::into));
    let mut buyer =
        people::parse_buyer(&BuyerJson { name: name.into(), email: email.into(), phone, language, if_name_differs })?;
    if let Some(answer) = if_name_differs.filter(|_| customer.is_none()) {
        let state = app.read(Consistency::Linearizable).await?;
        if ![hold].into_iter().chain(moves).any(|id| state.is_reserved_for(id, &buyer)) {
            household::settle_who_is_meant(&state, &request.caller, organization, &mut buyer, Some(answer))?;
        }
    }
    Ok(Reserve {
        organization,
        hold,
        buyer,
        note: tidy(&note).into(),
        until,
        customer: Added(customer),
        more_holds: Added((!more_holds.is_empty()).then_some(more_holds)),
        waiver: Added(waiver.map(WaiverJson::into_waiver)),
        moves: Added(moves),
    })
}

#[utoipa::path(post, path = "/api/v1/reservations/preview", tag = "Desk and books", summary = "Calculate a reservation",
    description = "Changes nothing. Refused if the reservation would be.",
    request_body = ReservationBody, responses((status = 200, description = "What it would cost", body = PreviewJson)))]
pub(crate) async fn preview(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let (reserve, now_ms) = (command(&app, &request).await?, app.now_ms());
    let state = app.read(Consistency::Linearizable).await?;
    let Quote { total, parts, waiver, .. } =
        state.quote_reservation(&reserve, now_ms).map_err(|rejection| Problem::rejected(&rejection, None))?;
    let receipt = places::receipt_of_parts(&state, total.currency, &parts)?;
    state.ok(&PreviewJson { receipt, waiver: waiver.as_ref().map(WaiverJson::new) })
}

#[utoipa::path(post, path = "/api/v1/reservations", tag = "Desk and books", summary = "Keep a hold under a name",
    description = "Repeat it for the same hold to change the reservation. Order the hold to collect it; release it to cancel.",
    request_body = ReservationBody, responses((status = 201, description = "The reservation", body = ReservationJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let reserve = command(&app, &request).await?;
    let written = app.write(&request, reserve.organization, reserve).await?;
    let Reserved { reservation, hold } = &written.reply;
    let view = app.find_written(|state| ReservationView::load(state, reservation, hold))?;
    written.created(&view.to_json())
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    showtime: Option<ShowtimeId>,
    buyer: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/reservations", tag = "Desk and books", summary = "List reservations",
    params(("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("buyer" = Option<String>, Query, description = "Part of the name, e-mail address or phone number")),
    responses((status = 200, description = "A page of reservations", body = Page<ReservationJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { showtime, buyer }) = authorize_list(&app, &request).await?;
    let buyer_filter = buyer.as_deref().map(NameQuery::new);
    let next_batch = |state: &State, after: Option<HoldId>, limit: usize| {
        let from = after.map_or(HoldId(0), |after| HoldId(after.0.saturating_add(1)));
        let keyed = |reservation: &Arc<Reservation>| (reservation.hold, reservation.clone());
        match showtime {
            Some(showtime) => state.reservations_at(showtime, from).take(limit).map(keyed).collect(),
            None => state.reservations_of(organization, from).take(limit).map(keyed).collect(),
        }
    };
    let matches_filters = |reservation: &Arc<Reservation>| {
        let texts = [
            &*reservation.buyer.name,
            &reservation.buyer.email,
            reservation.buyer.phone.as_deref().unwrap_or_default(),
        ];
        reservation.organization == organization
            && buyer_filter.as_ref().is_none_or(|part| texts.iter().any(|text| part.matches(text)))
    };
    let bounds =
        ScanBounds { after: query.after()?, limit: query.limit()?, scan_max: booking::limits::RESERVATIONS_MAX + 1 };
    let ScanPage { items: reservations, next, index } = scan_page(&app, bounds, next_batch, matches_filters).await;
    let views: Vec<ReservationView> = {
        let state = app.cluster.state();
        reservations
            .iter()
            .filter_map(|reservation| ReservationView::load(&state, reservation, state.hold(reservation.hold)?))
            .collect()
    };
    let page = Page {
        items: views.iter().map(ReservationView::to_json).collect(),
        next_cursor: next.map(|id| id.to_string()),
    };
    Ok(ApiResponse::ok(&page)?.at_index(index))
}
