//! `/api/v1/account/orders`: the orders of an account or a proved address, and the tickets passed on to it.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::identity::accounts::User;
use booking::ids::{OrderId, ShowtimeId, TicketId};
use booking::selling::orders::Order;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{NoFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;
use crate::selling::orders::view::{OrderJson, OrderViewer, view};

#[utoipa::path(get, path = "/api/v1/account/orders", tag = "Accounts", summary = "List your orders",
    description = "Orders with this account or its e-mail address, of all organizations, newest first. You can manage \
        them as if you had their tokens.",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let signed_in = request.caller.must_have_proved()?;
    let (query, NoFilter {}) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (limit, after) = (query.limit()?, query.after::<OrderId>()?);
    let (orders, index) = orders_page(&app, &signed_in.user, after, limit + 1)?;
    let next_cursor = orders.get(limit).and(limit.checked_sub(1)).and_then(|last| orders.get(last));
    let next_cursor = next_cursor.map(|(_, order)| order.id.to_string());
    let on_page = orders.iter().take(limit);
    let items = on_page.map(|(showtimes, order)| view(&app, order, showtimes, OrderViewer::Buyer)).collect();
    Ok(ApiResponse::ok(&Page { items, next_cursor })?.at_index(index).with_body_etag())
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReceivedTicket)]
struct ReceivedJson {
    #[schema(value_type = String)]
    ticket: TicketId,
    /// Opens the ticket, like that in its e-mail.
    token: String,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    title: String,
    starts_at: Time,
    zone: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReceivedTickets)]
struct AllReceivedJson {
    items: Vec<ReceivedJson>,
}

#[utoipa::path(get, path = "/api/v1/account/received-tickets", tag = "Accounts",
    summary = "List the tickets that were transferred to you", description = "The valid ones, without archived ones.",
    responses((status = 200, description = "The tickets", body = AllReceivedJson)))]
pub(crate) async fn received(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let email = &request.caller.must_have_proved()?.user.email;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let valid = state.tickets_transferred_to(email).filter(|(_, ticket)| ticket.is_valid());
    let items = valid.filter_map(|(order, ticket)| {
        let showtime = state.showtime_of(order, ticket).ok()?;
        Some(ReceivedJson {
            ticket: ticket.id,
            token: app.tokens.ticket(ticket.id, ticket.generation),
            showtime: showtime.id,
            title: state.event(showtime.event)?.details.title.to_string(),
            starts_at: Time(showtime.details.starts_at_ms),
            zone: showtime.details.zone.to_string(),
        })
    });
    state.ok(&AllReceivedJson { items: items.collect() })
}

/// An order with the showtime view of each of its parts.
type OrderWithShowtimes = (Vec<ShowtimeView>, Arc<Order>);

/// Up to `limit` of the user's orders after the cursor, newest first, and the log index at which they were read.
pub(super) fn orders_page(
    app: &App,
    user: &User,
    after: Option<OrderId>,
    limit: usize,
) -> Result<(Vec<OrderWithShowtimes>, u64), Problem> {
    let copy = app.cluster.detach();
    let state = copy.state();
    let own_orders = state.orders_of_user(user).filter(|order| after.is_none_or(|a| order.id < a));
    let with_showtimes = own_orders.take(limit).map(|order| Some((order_showtimes(state, order)?, order.clone())));
    let orders = with_showtimes.collect::<Option<Vec<_>>>().ok_or_else(|| Kind::Internal.problem())?;
    Ok((orders, copy.index()))
}
