//! `PUT /api/v1/orders/{order}/pickup`: leaves an order's tickets at the box office, and hands them over.

use axum::extract::State as AxumState;
use booking::command::SetPickup;
use booking::ids::OrderId;
use booking::selling::orders::pickup::Pickup;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::orders::respond_with_order;
use crate::selling::orders::view::{OrderJson, OrderViewer};

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Pickup)]
pub(crate) enum PickupJson {
    Waiting,
    Collected,
}

impl From<Pickup> for PickupJson {
    fn from(pickup: Pickup) -> Self {
        match pickup {
            Pickup::Waiting => Self::Waiting,
            Pickup::Collected => Self::Collected,
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PickupBody {
    /// Null if the tickets are not at the box office after all.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    pickup: Option<PickupJson>,
}

#[utoipa::path(put, path = "/api/v1/orders/{order}/pickup", tag = "Desk and books",
    summary = "Leave tickets at the box office, or hand them over",
    description = "The order is then on the sheet for front of house of each of its showtimes.",
    request_body = PickupBody, responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn set(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let pickup = request.json::<PickupBody>()?.pickup.map(|json| match json {
        PickupJson::Waiting => Pickup::Waiting,
        PickupJson::Collected => Pickup::Collected,
    });
    let result = app.propose(&request, organization, SetPickup { organization, order, pickup }).await?;
    respond_with_order(&app, &request, &result, OrderViewer::Staff, |order| ApiResponse::ok(order)).await
}
