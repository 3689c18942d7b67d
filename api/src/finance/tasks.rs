//! `/api/v1/tasks`: pending operations at the payment provider, and staff actions for those that keep failing.

use axum::extract::State as AxumState;
use booking::command::{ResolveTask, RetryTask};
use booking::finance::tasks::{Operation, Task};
use booking::ids::{OrderId, RefundId, TaskId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::reasons::readable;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// Why a task has not succeeded yet.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TaskTrouble)]
struct TaskErrorJson {
    since: Time,
    why: Box<str>,
    /// Whether retrying has stopped: retry or resolve the task yourself.
    for_good: bool,
}

/// An operation to be carried out at the payment provider, such as a refund.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Task)]
struct TaskJson {
    #[schema(value_type = String)]
    id: TaskId,
    #[schema(value_type = String)]
    order: OrderId,
    /// `create_intent`, `capture`, `settle` (check for a payment before cancelling), `void` or `refund`.
    duty: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    refund: Option<RefundId>,
    since: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    trouble: Option<TaskErrorJson>,
}

/// The outcome of a task, as determined by staff.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResolveBody {
    /// Whether the operation was carried out: the payment was captured or cancelled, or the refund was made.
    done: bool,
    /// A note for the order's history.
    #[serde(default)]
    #[schema(value_type = String, max_length = 500)]
    note: Box<str>,
}

fn view(task: &Task) -> TaskJson {
    let (operation, refund) = match task.operation {
        Operation::CreateIntent => ("create_intent", None),
        Operation::Capture => ("capture", None),
        Operation::Settle => ("settle", None),
        Operation::Void => ("void", None),
        Operation::Refund(id) => ("refund", Some(id)),
    };
    TaskJson {
        id: task.id,
        order: task.order,
        duty: operation,
        refund,
        since: Time(task.since_ms),
        trouble: task.error.as_ref().map(|error| TaskErrorJson {
            since: Time(error.since_ms),
            why: readable(&error.reason).into(),
            for_good: error.is_permanent,
        }),
    }
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/tasks", tag = "Holds and orders", summary = "List pending tasks",
    description = "Your organization's.",
    params(SortParam,
        ("state" = Option<String>, Query,
            description = "`trouble`: only tasks that fail; they are retried unless `for_good` is set")),
    responses((status = 200, description = "A page of tasks", body = Page<TaskJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, ListFilter { state: wanted_state, sort }) = request.list()?;
    let limit = query.limit()?;
    let only_failing = match wanted_state.as_deref() {
        None => false,
        Some("trouble") => true,
        Some(_) => return Err(Problem::malformed("query", "state", "expected trouble")),
    };
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let tasks = query.sorted(sort, state.tasks(TaskId(0)), |t| t.id)?;
    let visible = tasks.filter(|t| t.organization == organization && (!only_failing || t.error.is_some()));
    Ok(state.ok(&page(visible, limit, |t| t.id, |t| view(t)))?.with_body_etag())
}

#[utoipa::path(post, path = "/api/v1/tasks/{task}/retry", tag = "Holds and orders", summary = "Retry a task now",
    description = "If the provider could not make a refund, it is requested again.",
    responses((status = 200, description = "The task", body = TaskJson)))]
pub(crate) async fn retry(
    AxumState(app): AxumState<App>,
    Id(id): Id<TaskId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let written = app.commit(&request, organization, RetryTask { organization, id }).await?;
    written.ok(&view(&written.reply))
}

#[utoipa::path(post, path = "/api/v1/tasks/{task}/resolve", tag = "Holds and orders", summary = "Resolve a failed task",
    description = "Look up the outcome at the provider first. The order continues as if the provider had reported it.",
    request_body = ResolveBody,
    responses((status = 200, description = "The task before it was resolved", body = TaskJson)))]
pub(crate) async fn resolve(
    AxumState(app): AxumState<App>,
    Id(id): Id<TaskId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: ResolveBody = request.json()?;
    let command = ResolveTask { organization, id, done: body.done, note: body.note };
    let written = app.commit(&request, organization, command).await?;
    written.ok(&view(&written.reply))
}
