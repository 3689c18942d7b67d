//! `PATCH /api/v1/orders/{order}`: changes to the buyer, the answers and the staff note.

use axum::extract::State as AxumState;
use booking::Added;
use booking::command::UpdateOrder;
use booking::identity::api_keys::Scope;
use booking::ids::OrderId;
use search::names::tidy;
use serde::{Deserialize, Deserializer};
use utoipa::ToSchema;

use super::answers::{AnswerBody, into_domain};
use super::view::{OrderJson, OrderViewer};
use super::{authorize_change, respond_with_order};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::people;
use crate::messages::contacts;

/// Omitted fields do not change.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BuyerChange)]
pub(crate) struct BuyerChangeBody {
    #[serde(default, deserialize_with = "patch::given")]
    #[schema(value_type = Option<String>, max_length = 200)]
    name: Option<Box<str>>,
    /// Staff only.
    #[serde(default, deserialize_with = "patch::given")]
    #[schema(value_type = Option<String>, max_length = 200)]
    email: Option<Box<str>>,
    /// Null removes the phone number. Text messages follow the number, and stop if it is removed or incomplete.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 64)]
    phone: Option<Box<str>>,
    /// BCP 47 language tag; null removes it.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 64)]
    language: Option<Box<str>>,
}

/// Omitted fields do not change.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = OrderChange)]
pub(crate) struct OrderChangeBody {
    #[serde(default, deserialize_with = "patch::given")]
    buyer: Option<BuyerChangeBody>,
    /// A note that only staff can see and change. Null removes it.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 2000)]
    note: Option<Box<str>>,
    /// Answers that you omit do not change.
    #[serde(default)]
    answers: Vec<AnswerBody>,
}

/// Deserializes a field that is present, mapping null to an empty string.
fn named<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Box<str>>, D::Error> {
    Option::<Box<str>>::deserialize(from).map(|given| Some(given.unwrap_or_default()))
}

#[utoipa::path(patch, path = "/api/v1/orders/{order}", tag = "Holds and orders", summary = "Change an order",
    description = "Staff with the scope `sell` can change the buyer and the note. Buyers can change their name, phone \
        number and language until the order is over, and their answers until the showtime starts. Changes are \
        recorded in the order's history.", request_body = OrderChangeBody,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let OrderChangeBody { buyer, note, answers } = request.json()?;
    let buyer = buyer.unwrap_or_default();
    if organization.is_none() && (buyer.email.is_some() || note.is_some()) {
        request.caller.staff(Scope::Sell)?;
    }
    let expected_version = conditional::expected_version(request.headers())?;
    let tidied = |text: Option<Box<str>>| text.map(|text| tidy(&text).into());
    let phone: Option<Box<str>> = tidied(buyer.phone);
    let sms_phone = match &phone {
        Some(phone) => Some(contacts::corrected_phone(&app, &request, id, organization, phone)?),
        None => None,
    };
    let update = UpdateOrder {
        order: id,
        organization,
        expected: expected_version,
        name: buyer.name.map(|name| people::parse_name("/buyer/name", &name)).transpose()?,
        email: buyer.email.map(|email| people::parse_optional_email("/buyer/email", &email)).transpose()?,
        phone,
        sms_phone: Added(sms_phone),
        language: tidied(buyer.language),
        note,
        answers: into_domain(answers),
    };
    let result = app.propose(&request, tenant, update).await?;
    respond_with_order(&app, &request, &result, OrderViewer::from_organization(organization), |order| {
        ApiResponse::ok(order)
    })
    .await
    .map_err(|problem| problem.conflict_unless_conditional(expected_version))
}
