//! `/api/v1/tickets/{ticket}/return`, `/api/v1/orders/{order}/returns`: returns tickets for resale, or takes them back.

use axum::extract::State as AxumState;
use booking::Added;
use booking::command::SetResale;
use booking::ids::{OrderId, OrganizationId, TicketId};
use booking::selling::orders::{Order, Ticket};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::orders::view::{OrderJson, OrderViewer};
use crate::selling::orders::{authorize_change, respond_with_order};

pub(super) fn state_name(order: &Order, ticket: &Ticket) -> Option<&'static str> {
    if let Some(resale) = &*ticket.resale {
        return Some(if resale.is_wanted_back { "wanted_back" } else { "offered" });
    }
    (!ticket.is_valid() && order.was_resold(ticket)).then_some("sold")
}

async fn set(app: &App, request: &WriteRequest, ticket: TicketId, is_returned: bool) -> Result<ApiResponse, Problem> {
    let order = app.must_find(|state| Some(state.order_of_ticket(ticket)?.id)).await?;
    let (organization, tenant) = authorize_change(app, request, order).await?;
    request.no_body()?;
    propose(app, request, tenant, SetResale { organization, ticket, is_returned, more_tickets: Added(None) }).await
}

async fn propose(
    app: &App,
    request: &WriteRequest,
    tenant: OrganizationId,
    command: SetResale,
) -> Result<ApiResponse, Problem> {
    let viewer = OrderViewer::from_organization(command.organization);
    let result = app.propose(request, tenant, command).await?;
    respond_with_order(app, request, &result, viewer, |order| ApiResponse::ok(order)).await
}

#[utoipa::path(post, path = "/api/v1/tickets/{ticket}/return", tag = "Holds and orders",
    summary = "Return a ticket for resale",
    description = "The ticket becomes void, and its place goes to the waitlist or on sale. Its price without fees is \
        refunded when one more place is sold. For staff with the scope `sell`, for buyers if the event has `resale` and \
        the price tier is sold out, and for subscribers as their season ticket's `returns_left` says.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set(&app, &request, id, true).await
}

#[utoipa::path(delete, path = "/api/v1/tickets/{ticket}/return", tag = "Holds and orders",
    summary = "Take back a returned ticket",
    description = "If somebody holds its place, the ticket's `resale` becomes `wanted_back`, and it is valid again \
        unless they buy.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<TicketId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    set(&app, &request, id, false).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReturnsBody {
    #[schema(value_type = Vec<String>, min_items = 1, max_items = 500)]
    tickets: Vec<TicketId>,
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/returns", tag = "Holds and orders",
    summary = "Return several tickets for resale",
    description = "Returns all of them or none. The buyer gets one e-mail, and the waitlist is offered the places \
        together.", request_body = ReturnsBody,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn create_several(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let ReturnsBody { tickets } = request.json()?;
    let (&ticket, more) =
        tickets.split_first().ok_or_else(|| Problem::malformed("body", "/tickets", "name at least one ticket"))?;
    // The rules find the order by the first ticket, so that must be of the order which the caller may change.
    app.must_find(|state| state.order(id)?.ticket(ticket).map(drop)).await?;
    let more_tickets = Added((!more.is_empty()).then(|| more.to_vec()));
    propose(&app, &request, tenant, SetResale { organization, ticket, is_returned: true, more_tickets }).await
}
