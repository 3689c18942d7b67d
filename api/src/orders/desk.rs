//! `PATCH /api/v1/orders/{order}`: changes to the buyer, the answers and the staff note.

use axum::extract::State as Shared;
use booking::command::UpdateOrder;
use booking::ids::OrderId;
use booking::keys::Scope;
use search::names::tidy;
use serde::{Deserialize, Deserializer};
use utoipa::ToSchema;

use super::answers::{AnswerBody, given};
use super::view::{For, OrderJson};
use super::{acting, changed};
use crate::action::Action;
use crate::app::App;
use crate::problem::Problem;
use crate::reading::Id;
use crate::reply::Reply;
use crate::{conditional, patch, people};

/// Omitted members do not change.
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
    /// Null removes it.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 64)]
    phone: Option<Box<str>>,
    /// BCP 47 language tag; null removes it.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 64)]
    language: Option<Box<str>>,
}

/// Omitted members do not change.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = OrderChange)]
pub(crate) struct OrderChangeBody {
    #[serde(default, deserialize_with = "patch::given")]
    buyer: Option<BuyerChangeBody>,
    /// Staff only; buyers never see it. Null removes it.
    #[serde(default, deserialize_with = "named")]
    #[schema(value_type = Option<String>, max_length = 2000)]
    note: Option<Box<str>>,
    /// Answers that you omit do not change.
    #[serde(default)]
    answers: Vec<AnswerBody>,
}

/// A member that is there: null is empty text.
fn named<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Box<str>>, D::Error> {
    Option::<Box<str>>::deserialize(from).map(|given| Some(given.unwrap_or_default()))
}

#[utoipa::path(patch, path = "/api/v1/orders/{order}", tag = "Holds and orders", summary = "Change an order",
    description = "Staff with the scope `sell` can change the buyer and the note. Buyers can change their name, phone \
        number and language until the order is over, and their answers until the showtime starts. Changes are \
        recorded in the order's history.", request_body = OrderChangeBody,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, lane) = acting(&app, &action, id).await?;
    let OrderChangeBody { buyer, note, answers } = action.json()?;
    let buyer = buyer.unwrap_or_default();
    if organization.is_none() && (buyer.email.is_some() || note.is_some()) {
        action.caller.staff(Scope::Sell)?;
    }
    let named = conditional::expected(action.headers())?;
    let tidied = |text: Option<Box<str>>| text.map(|text| tidy(&text).into());
    let update = UpdateOrder {
        order: id,
        organization,
        expected: named,
        name: buyer.name.map(|name| people::name("/buyer/name", &name)).transpose()?,
        email: buyer.email.map(|email| people::address_if_any("/buyer/email", &email)).transpose()?,
        phone: tidied(buyer.phone),
        language: tidied(buyer.language),
        note,
        answers: given(answers),
    };
    let answer = app.propose(&action, lane, update).await?;
    changed(&app, &action, &answer, For::acting(organization), |order| Reply::ok(order))
        .await
        .map_err(|problem| problem.unless_named(named))
}
