//! `/api/v1/showtimes/{showtime}/guest-list`: who has been given tickets, and why.

use axum::extract::State as AxumState;
use booking::State;
use booking::ids::{OrderId, ShowtimeId};
use booking::selling::orders::{BookingReference, Order, Ticket};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use super::authorize_door;
use crate::app::App;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Guest)]
pub(crate) struct GuestJson<'a> {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    name: &'a str,
    reason: &'a str,
    /// The label of each free place.
    places: Vec<String>,
    /// How many of these tickets have been admitted.
    came: usize,
}

fn comps(order: &Order, showtime: ShowtimeId) -> impl Iterator<Item = &Ticket> {
    let is_here =
        move |ticket: &Ticket| order.parts.get(usize::from(ticket.part)).is_some_and(|p| p.showtime == showtime);
    order.tickets.iter().filter(move |ticket| ticket.is_valid() && is_here(ticket) && order.is_comp(ticket))
}

fn guest<'a>(state: &State, order: &'a Order, showtime: ShowtimeId) -> GuestJson<'a> {
    let view = ShowtimeView::current(state, showtime);
    GuestJson {
        order: order.id,
        booking_reference: order.booking_reference(),
        name: &order.buyer.name,
        reason: order.waiver.as_ref().map_or("", |waiver| &waiver.reason),
        places: comps(order, showtime).filter_map(|ticket| Some(view.as_ref()?.label(ticket.place))).collect(),
        came: comps(order, showtime).filter(|ticket| ticket.admission.is_some()).count(),
    }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/guest-list", tag = "At the door",
    summary = "List the orders with complimentary tickets", params(SortParam),
    responses((status = 200, description = "A page of guests", body = Page<GuestJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (query, SortParam { sort }) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    authorize_door(&app, &request.caller, id).await?;
    let state = app.cluster.state();
    let orders = query.sorted(sort, state.orders_of_showtime(id), |order| order.id)?;
    let orders = orders.filter(|order| comps(order, id).next().is_some());
    let guests = page(orders, query.limit()?, |order| order.id, |order| guest(&state, order, id));
    Ok(ApiResponse::ok(&guests)?.at_index(state.index()).with_body_etag())
}
