//! `/api/v1/cluster/operators`: users who run the cluster. The first one is appointed with an API key.

use axum::extract::State as Shared;
use booking::command::SetOperator;
use booking::ids::UserId;
use serde::Serialize;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;

/// A user who runs the cluster.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Operator)]
pub(crate) struct OperatorJson {
    #[schema(value_type = String)]
    id: UserId,
    #[schema(value_type = String)]
    name: Box<str>,
    #[schema(value_type = String)]
    email: Box<str>,
}

fn view(user: &booking::accounts::User) -> OperatorJson {
    OperatorJson { id: user.id, name: user.name.clone(), email: user.email.clone() }
}

#[utoipa::path(get, path = "/api/v1/cluster/operators", tag = "Cluster", summary = "List operators",
    responses((status = 200, description = "A page of operators", body = Page<OperatorJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<UserId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    let operators = state.operators().filter(|user| after.is_none_or(|a| user.id > a));
    Ok(Reply::ok(&page(operators, limit, |user| user.id, |user| view(user)))?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/cluster/operators/{user}", tag = "Cluster", summary = "Make a user an operator",
    responses((status = 200, description = "The operator", body = OperatorJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(id): Id<UserId>, action: Action) -> Result<Reply, Problem> {
    let answer = set(&app, id, &action, true).await?;
    let operator = app.after(answer.index, |state| state.user(id).map(|user| view(user))).await?;
    Ok(Reply::ok(&operator)?.answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/cluster/operators/{user}", tag = "Cluster", summary = "Remove an operator",
    description = "The user keeps the account. Takes effect at once.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<UserId>, action: Action) -> Result<Reply, Problem> {
    Ok(Reply::none().answered(&set(&app, id, &action, false).await?))
}

async fn set(app: &App, user: UserId, action: &Action, is_operator: bool) -> Result<raft::Answer<UserId>, Problem> {
    action.no_body()?;
    let answer = app.propose(action, None, SetOperator { user, is_operator }).await?;
    answer.accepted()?;
    Ok(answer)
}
