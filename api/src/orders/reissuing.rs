//! `POST /api/v1/orders/{order}/reissue`: new codes for tickets that were lost.

use axum::extract::State as Shared;
use booking::command::ReissueTickets;
use booking::ids::{OrderId, TicketId};
use serde::Deserialize;
use utoipa::ToSchema;

use super::changed;
use super::view::{For, OrderJson};
use crate::action::Action;
use crate::app::App;
use crate::problem::Problem;
use crate::reading::Id;
use crate::reply::Reply;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReissueBody {
    /// By default all valid ones.
    #[serde(default)]
    #[schema(value_type = Vec<String>)]
    tickets: Vec<TicketId>,
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/reissue", tag = "Desk and books", summary = "Give tickets new codes",
    description = "Their old codes no longer admit anybody.", request_body = ReissueBody,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(order): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ReissueBody { tickets } = action.json()?;
    let command = ReissueTickets { organization, order, tickets };
    let answer = app.propose(&action, organization, command).await?;
    changed(&app, &action, &answer, For::Staff, |order| Reply::ok(order)).await
}
