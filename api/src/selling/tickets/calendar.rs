//! `/api/v1/orders/{order}/calendar.ics`: an order's showtimes as a calendar (RFC 5545). An entry keeps its UID when
//! the showtime is rescheduled.

use axum::extract::State as AxumState;
use booking::ids::OrderId;
use documents::calendar::{has_valid_tickets, order_calendar};

use super::ShowtimeQuery;
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::selling::orders;

#[utoipa::path(get, path = "/api/v1/orders/{order}/calendar.ics", tag = "Holds and orders",
    summary = "Get an order's dates as a calendar",
    params(("showtime" = Option<String>, Query,
        description = "Only this showtime, and those that the order has no tickets for any more")),
    responses((status = 200, description = "An iCalendar file", body = String, content_type = "text/calendar")))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: ShowtimeQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (order, mut views, index) = orders::find(&app, &request.caller, |state| state.order(id).cloned())?;
    query.check(&order)?;
    // The entry of a date that was exchanged away removes it from the buyer's calendar.
    views.retain(|view| query.selects(view.showtime.id) || !has_valid_tickets(&order, view.showtime.id));
    let text =
        order_calendar(&app.cluster.state(), &order, &views, base_url(&app)).ok_or_else(|| Kind::Internal.problem())?;
    Ok(ApiResponse::bytes("text/calendar; charset=utf-8", text.into()).at_index(index).with_body_etag())
}
