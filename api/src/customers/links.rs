//! Staff replace the links that were e-mailed, for example because one was forwarded by mistake.

use axum::extract::State as AxumState;
use booking::command::{LinksOf, ReplaceLinks};
use booking::ids::{CustomerId, OrderId, RightId};

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

async fn replace(app: &App, request: &WriteRequest, of: LinksOf) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    let organization = request.caller.authorized()?.organization;
    Ok(app.write(request, organization, ReplaceLinks { organization, of }).await?.no_content())
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/link", tag = "Holds and orders", summary = "Replace an order's link",
    description = "Ends all its tokens, also those of its holds. The buyer is e-mailed the new link if the order has \
        tickets to come or awaits a bank transfer. The codes of its tickets stay valid.",
    responses((status = 204, description = "Replaced")))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    replace(&app, &request, LinksOf::Order(id)).await
}

#[utoipa::path(post, path = "/api/v1/seat-rights/{right}/code", tag = "Packages", summary = "Replace a right's code",
    description = "Also ends the code on a printed letter. A subscriber who has yet to answer is e-mailed the new one.",
    responses((status = 204, description = "Replaced")))]
pub(crate) async fn of_right(
    AxumState(app): AxumState<App>,
    Id(id): Id<RightId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    replace(&app, &request, LinksOf::SeatRight(id)).await
}

#[utoipa::path(post, path = "/api/v1/customers/{customer}/links", tag = "Customers",
    summary = "Replace all of a customer's links",
    description = "Those of their orders that are not archived, seat rights, memberships and waitlist entries, and of \
        tickets that were transferred to them. Their known devices are signed out.",
    responses((status = 204, description = "Replaced")))]
pub(crate) async fn of_customer(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let id = super::find(&app, &request.caller, id).await?.id;
    replace(&app, &request, LinksOf::Customer(id)).await
}
