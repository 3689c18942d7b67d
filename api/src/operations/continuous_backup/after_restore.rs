//! What an operator decides after a restore.

use axum::extract::State as AxumState;
use booking::command::{ChangeSuccession, OpenSales, SendSetAside, SuccessionChange};
use serde::Deserialize;

use crate::app::App;
use crate::http::outcome::CommandResultExt as _;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Role {
    Successor,
    Copy,
}

#[derive(Debug, Deserialize)]
struct OpenQuery {
    r#as: Option<Role>,
}

#[utoipa::path(post, path = "/api/v1/cluster/backup/open-sales", tag = "Cluster", summary = "Open sales after a restore",
    description = "Confirms that this is the real cluster. Payments and messages start, and the continuous backup \
        resumes and tells the old cluster to stop selling. 409 if sales are open, or the date must be confirmed first.",
    params(("as" = Option<String>, Query, description = "A `copy` sells, but has no backup, and never moves money or \
        sends anything. `successor` takes over even from a cluster that is running, or that has replaced this one")),
    responses((status = 204, description = "Sales are open")))]
pub(crate) async fn open_sales(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    // A trial has `backup.send` turned off, and must not take over if somebody turns it on later.
    let takes_over = app.config.backup.is_some();
    let change = match request.query::<OpenQuery>()?.r#as {
        Some(Role::Successor) => Some(SuccessionChange::TakeOver { is_confirmed: true }),
        Some(Role::Copy) => Some(SuccessionChange::OpenAsCopy),
        None => takes_over.then_some(SuccessionChange::TakeOver { is_confirmed: false }),
    };
    let result = match change {
        Some(change) => app.propose(&request, None, ChangeSuccession(change)).await?,
        None => app.propose(&request, None, OpenSales).await?,
    };
    result.accepted()?;
    Ok(ApiResponse::no_content().with_result(&result))
}

#[utoipa::path(post, path = "/api/v1/cluster/backup/send-set-aside", tag = "Cluster",
    summary = "Send the messages that a restore has set aside",
    description = "Queues up to 2,000 of them. Repeat it until the status has no `messages_set_aside`.",
    responses((status = 204, description = "Queued")))]
pub(crate) async fn send_set_aside(
    AxumState(app): AxumState<App>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    Ok(app.commit(&request, None, SendSetAside).await?.no_content())
}
