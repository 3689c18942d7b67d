//! `/api/v1/tasks`: tasks for the payment provider, and what staff do about those that keep failing.

use axum::extract::State as Shared;
use booking::command::{ResolveTask, RetryTask};
use booking::ids::{OrderId, RefundId, TaskId};
use booking::tasks::{Duty, Task};
use raft::Answer;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reasons::readable;
use crate::reply::Reply;
use crate::time::Time;

/// Why a task has not succeeded yet.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TaskTrouble)]
struct TroubleJson {
    since: Time,
    why: Box<str>,
    /// Whether retrying has stopped: retry or resolve the task yourself.
    for_good: bool,
}

/// Something to be done outside the cluster, such as a refund.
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
    trouble: Option<TroubleJson>,
}

/// The outcome of a task, as found out by staff.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResolveBody {
    /// Whether it was carried out: the payment was captured or cancelled, or the refund was made.
    done: bool,
    /// A note for the order's history.
    #[serde(default)]
    #[schema(value_type = String, max_length = 500)]
    note: Box<str>,
}

fn view(task: &Task) -> TaskJson {
    let (duty, refund) = match task.duty {
        Duty::CreateIntent => ("create_intent", None),
        Duty::Capture => ("capture", None),
        Duty::Settle => ("settle", None),
        Duty::Void => ("void", None),
        Duty::Refund(id) => ("refund", Some(id)),
    };
    TaskJson {
        id: task.id,
        order: task.order,
        duty,
        refund,
        since: Time(task.since_ms),
        trouble: task.trouble.as_ref().map(|trouble| TroubleJson {
            since: Time(trouble.since_ms),
            why: readable(&trouble.why).into(),
            for_good: trouble.for_good,
        }),
    }
}

#[utoipa::path(get, path = "/api/v1/tasks", tag = "Holds and orders", summary = "List pending tasks",
    description = "Your organization's.",
    params(Sorted,
        ("state" = Option<String>, Query,
            description = "`trouble`: only tasks that fail; they are retried unless `for_good` is set")),
    responses((status = 200, description = "A page of tasks", body = Page<TaskJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let limit = query.limit()?;
    query.only(&["state", "sort"])?;
    let trouble = match query.state.as_deref() {
        None => false,
        Some("trouble") => true,
        Some(_) => return Err(Problem::malformed("query", "state", "expected trouble")),
    };
    let state = app.cluster.state();
    let tasks = query.sorted(state.tasks(TaskId(0)), |t| t.id)?;
    let seen = tasks.filter(|t| t.organization == organization && (!trouble || t.trouble.is_some()));
    Ok(Reply::ok(&page(seen, limit, |t| t.id, |t| view(t)))?.at(state.index()).hashed())
}

fn changed(answer: &Answer<Arc<Task>>) -> Result<Reply, Problem> {
    let task = answer.reply()?;
    Ok(Reply::ok(&view(task))?.answered(answer))
}

#[utoipa::path(post, path = "/api/v1/tasks/{task}/retry", tag = "Holds and orders", summary = "Retry a task now",
    description = "If the provider could not make a refund, it is requested again.",
    responses((status = 200, description = "The task", body = TaskJson)))]
pub(crate) async fn retry(Shared(app): Shared<App>, Id(id): Id<TaskId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let command = RetryTask { organization, id };
    changed(&app.propose(&action, organization, command).await?)
}

#[utoipa::path(post, path = "/api/v1/tasks/{task}/resolve", tag = "Holds and orders", summary = "Resolve a failed task",
    description = "Look up the outcome at the provider first. The order continues as if the provider had reported it.",
    request_body = ResolveBody,
    responses((status = 200, description = "The task before it was resolved", body = TaskJson)))]
pub(crate) async fn resolve(Shared(app): Shared<App>, Id(id): Id<TaskId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let body: ResolveBody = action.json()?;
    let command = ResolveTask { organization, id, done: body.done, note: body.note };
    changed(&app.propose(&action, organization, command).await?)
}
