//! `/api/v1/cluster/operators`: users who run the cluster. The first operator is appointed by a caller with an API key.

use axum::extract::State as AxumState;
use booking::command::SetOperator;
use booking::ids::UserId;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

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

fn operator_json(user: &booking::identity::accounts::User) -> OperatorJson {
    OperatorJson { id: user.id, name: user.name.clone(), email: user.email.clone() }
}

#[utoipa::path(get, path = "/api/v1/cluster/operators", tag = "Cluster", summary = "List operators",
    responses((status = 200, description = "A page of operators", body = Page<OperatorJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<UserId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let operators = state.operators().filter(|user| after.is_none_or(|a| user.id > a));
    Ok(state.ok(&page(operators, limit, |user| user.id, |user| operator_json(user)))?.with_body_etag())
}

#[utoipa::path(put, path = "/api/v1/cluster/operators/{user}", tag = "Cluster", summary = "Make a user an operator",
    responses((status = 200, description = "The operator", body = OperatorJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<UserId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let result = set_operator(&app, id, &request, true).await?;
    let operator = app.find_after(result.index, |state| state.user(id).map(|user| operator_json(user))).await?;
    Ok(ApiResponse::ok(&operator)?.with_result(&result))
}

#[utoipa::path(delete, path = "/api/v1/cluster/operators/{user}", tag = "Cluster", summary = "Remove an operator",
    description = "The user keeps the account. Takes effect at once.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<UserId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    Ok(ApiResponse::no_content().with_result(&set_operator(&app, id, &request, false).await?))
}

async fn set_operator(
    app: &App,
    user: UserId,
    request: &WriteRequest,
    is_operator: bool,
) -> Result<raft::CommandResult<UserId>, Problem> {
    request.no_body()?;
    let result = app.propose(request, None, SetOperator { user, is_operator }).await?;
    result.accepted()?;
    Ok(result)
}
