//! `GET /api/v1/payment-status`: tells a browser without the order's token how a payment ended.
//!
//! The provider sends the buyer back in whichever browser its own page was open, and what it adds to the URL is no
//! proof of payment. So an order's `return_url` can carry a signed token that shows the order's state and nothing else
//! of value.

use axum::extract::State as AxumState;
use booking::ids::OrderId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::status::OrderStatusJson;
use super::view::state_name;
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;

const PLACEHOLDER: &str = "{PAYMENT_STATUS_TOKEN}";

/// Replaces the placeholder in a `return_url` with the order's payment status token.
pub(super) fn fill_return_url(app: &App, url: &str, order: OrderId) -> Box<str> {
    url.replacen(PLACEHOLDER, &app.tokens.payment_status(order), 1).into()
}

/// Keeps the domain and the first character, so that buyers recognise their address. `None` if there is no address.
fn mask_email(address: &str) -> Option<String> {
    let (local, domain) = address.rsplit_once('@')?;
    Some(format!("{}•••@{domain}", local.chars().next()?))
}

#[derive(Debug, Deserialize)]
struct StatusQuery {
    token: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentStatus)]
pub(crate) struct StatusJson {
    /// The order's state: `pending`, `paid`, `partly_refunded`, `refunded`, `cancelled` or `failed`.
    state: &'static str,
    status: OrderStatusJson,
    /// The buyer's masked e-mail address, such as `a•••@example.com`. Absent if it was erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/payment-status", tag = "Holds and orders", summary = "Ask whether an order was paid",
    description = "For the page that buyers return to from the payment provider, in a browser without the order's \
        token. The token gives no access to the order or its tickets.",
    params(("token" = String, Query, description = "What replaced `{PAYMENT_STATUS_TOKEN}` in the order's `return_url`")),
    responses((status = 200, description = "The order's state", body = StatusJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let StatusQuery { token } = request.query()?;
    let id = app.tokens.verify_payment_status(&token).ok_or_else(|| Kind::NotFound.problem())?;
    let state = app.read(Consistency::Linearizable).await?;
    let order = state.order(id).ok_or_else(|| Kind::NotFound.problem())?;
    let status = OrderStatusJson::new(&state, order);
    state.ok(&StatusJson { state: state_name(order.state), status, email: mask_email(&order.buyer.email) })
}
