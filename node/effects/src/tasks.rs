//! Retries payment tasks until they are done, and flags those that keep failing for staff.

use booking::command::ReportTaskError;
use booking::finance::tasks::{Operation, Task};
use booking::ids::{OrganizationId, TaskId};
use booking::{Change, Command, Request, State};
use raft::Cluster;

use crate::RetryPolicy;
use crate::operations::{self, AttemptOutcome};
use crate::payees::Payees;
use crate::provider::Provider;
use crate::scheduler::NextStep;
use crate::worker::{Backoff, JobKind, Progress};

pub(crate) struct PaymentWorker<'a, P> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) payees: &'a Payees<P>,
    pub(crate) policy: &'a RetryPolicy,
}

/// Each kind of task has its own concurrency limit, so that a capture never waits behind tasks of another kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TaskKind {
    Capture,
    Create,
    Cancel,
    Refund,
}

impl From<Operation> for TaskKind {
    fn from(operation: Operation) -> Self {
        match operation {
            Operation::Capture => Self::Capture,
            Operation::CreateIntent => Self::Create,
            Operation::Settle | Operation::Void => Self::Cancel,
            Operation::Refund(_) => Self::Refund,
        }
    }
}

impl<P: Provider> JobKind for PaymentWorker<'_, P> {
    type Id = TaskId;
    type Tenant = OrganizationId;
    type Destination = (OrganizationId, TaskKind);

    fn changed(change: &Change) -> Option<TaskId> {
        if let Change::TaskAdded(id) | Change::TaskChanged(id) | Change::TaskEnded(id) = change {
            Some(*id)
        } else {
            None
        }
    }

    fn ids_after(state: &State, last: Option<TaskId>) -> impl Iterator<Item = TaskId> {
        state.tasks(last.map_or(TaskId(0), |last| TaskId(last.0.saturating_add(1)))).map(|task| task.id)
    }

    fn scheduling_keys(&self, state: &State, id: TaskId) -> Option<(OrganizationId, Self::Destination)> {
        // A task that has failed permanently waits for staff.
        let task = state.task(id).filter(|task| task.error.as_ref().is_none_or(|error| !error.is_permanent));
        let task = task.filter(|task| self.payees.handles(state, task.order))?;
        Some((task.organization, (task.organization, task.operation.into())))
    }

    async fn attempt(&self, id: TaskId, progress: Progress) -> NextStep {
        let Progress { first_due: since, attempt: attempt_number, .. } = progress;
        let Self { cluster, payees, policy } = self;
        // The task may already have ended, with the change still on its way through the feed.
        let Some(task) = cluster.state().task(id).cloned() else { return NextStep::Done };
        let attempt = match payees.provider_for(cluster, task.order) {
            Ok(provider) => operations::attempt(cluster, &*provider, &task).await,
            Err(error) => AttemptOutcome::Failed(error.to_string()),
        };
        let why = match attempt {
            AttemptOutcome::Done if cluster.state().task(id).is_none() => return NextStep::Done,
            AttemptOutcome::Done => "the provider's response does not complete the task".to_owned(),
            AttemptOutcome::Pending => {
                let age_ms = cluster.now_ms().saturating_sub(task.since_ms);
                // A refund that waits for the balance is already shown to staff, with its remedy.
                let is_shown = task.error.is_some() || task.awaits_balance_since_ms.is_some();
                if !is_shown && u128::from(age_ms) >= policy.flag_pending_refund_after.as_millis() {
                    flag_for_staff(
                        cluster,
                        policy,
                        &task,
                        "the provider has not confirmed yet that the money arrived".to_owned(),
                        false,
                    )
                    .await;
                }
                let polling = Backoff { initial: policy.poll_delay_initial, max: policy.poll_delay_max };
                return NextStep::Retry(polling.delay(id.0, attempt_number));
            }
            AttemptOutcome::Failed(why) => why,
            AttemptOutcome::Impossible(why) => {
                tracing::warn!(task = %id, order = %task.order, duty = ?task.operation, why, "a task cannot be completed");
                flag_for_staff(cluster, policy, &task, why, true).await;
                return NextStep::Done;
            }
        };
        tracing::debug!(task = %id, duty = ?task.operation, why, "a task failed; will retry");
        if task.error.is_none() && since.elapsed() >= policy.flag_after {
            tracing::warn!(task = %id, order = %task.order, duty = ?task.operation, why, "a task keeps failing");
            flag_for_staff(cluster, policy, &task, why, false).await;
        }
        NextStep::Retry(policy.backoff().delay(id.0, attempt_number))
    }
}

async fn flag_for_staff(cluster: &Cluster, policy: &RetryPolicy, task: &Task, why: String, permanent: bool) {
    let command =
        Command::ReportTaskError(ReportTaskError { id: task.id, reason: why.into(), is_permanent: permanent });
    let request = Request::from_node(command);
    while let Err(error) = cluster.propose(task.organization, request.clone()).await {
        tracing::warn!(task = %task.id, %error, "cannot record yet that a task keeps failing");
        tokio::time::sleep(policy.backoff_max).await;
    }
}
