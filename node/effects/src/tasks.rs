//! Tasks at the payment provider: tried until they are done, and told to staff if they do not get done.
//! Deliberately not here: one attempt (`duties`).

use booking::command::ReportTrouble;
use booking::ids::{OrganizationId, TaskId};
use booking::tasks::Task;
use booking::{Change, Command, Request, State};
use raft::Cluster;
use tokio::time::Instant;

use crate::Pace;
use crate::duties::{self, Attempt};
use crate::outbox::{Kind, pause};
use crate::payees::Payees;
use crate::provider::Provider;
use crate::turns::Left;

/// What carries them out.
pub(crate) struct Tasks<'a, P> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) payees: &'a Payees<P>,
    pub(crate) pace: &'a Pace,
}

impl<P: Provider> Kind for Tasks<'_, P> {
    type Id = TaskId;
    type Lane = OrganizationId;
    /// All are for the provider.
    type Place = ();

    fn changed(change: &Change) -> Option<TaskId> {
        if let Change::TaskAdded(id) | Change::TaskChanged(id) | Change::TaskEnded(id) = change {
            Some(*id)
        } else {
            None
        }
    }

    fn after(state: &State, last: Option<TaskId>) -> impl Iterator<Item = TaskId> {
        state.tasks(last.map_or(TaskId(0), |last| TaskId(last.0.saturating_add(1)))).map(|task| task.id)
    }

    fn lane(&self, state: &State, id: TaskId) -> Option<(OrganizationId, ())> {
        // What cannot be done waits for staff.
        let task = state.task(id).filter(|task| task.trouble.as_ref().is_none_or(|trouble| !trouble.for_good));
        task.filter(|task| self.payees.have(state, task.order)).map(|task| (task.organization, ()))
    }

    async fn attempt(&self, id: TaskId, (since, nth): (Instant, u32)) -> Left {
        let Self { cluster, payees, pace } = self;
        // It may be done, or no longer to be done, though the news of that is still on its way here.
        let Some(task) = cluster.state().task(id).cloned() else { return Left::Nothing };
        let attempt = match payees.of(cluster, task.order) {
            Ok(provider) => duties::attempt(cluster, &*provider, &task).await,
            Err(why) => Attempt::Failed(why),
        };
        let why = match attempt {
            Attempt::Done if cluster.state().task(id).is_none() => return Left::Nothing,
            Attempt::Done => "the provider's response does not complete the task".to_owned(),
            Attempt::UnderWay => {
                let age_ms = cluster.now_ms().saturating_sub(task.since_ms);
                if task.trouble.is_none() && u128::from(age_ms) >= pace.sent_trouble_after.as_millis() {
                    tell(
                        cluster,
                        pace,
                        &task,
                        "the provider has not confirmed yet that the money arrived".to_owned(),
                        false,
                    )
                    .await;
                }
                return Left::Again(pause((pace.ask_first, pace.ask_last), id.0, nth));
            }
            Attempt::Failed(why) => why,
            Attempt::Impossible(why) => {
                tracing::warn!(task = %id, order = %task.order, duty = ?task.duty, why, "a task cannot be completed");
                tell(cluster, pace, &task, why, true).await;
                return Left::Nothing;
            }
        };
        tracing::debug!(task = %id, duty = ?task.duty, why, "a task failed; will retry");
        if task.trouble.is_none() && since.elapsed() >= pace.trouble_after {
            tracing::warn!(task = %id, order = %task.order, duty = ?task.duty, why, "a task keeps failing");
            tell(cluster, pace, &task, why, false).await;
        }
        Left::Again(pause((pace.pause_first, pace.pause_last), id.0, nth))
    }
}

async fn tell(cluster: &Cluster, pace: &Pace, task: &Task, why: String, for_good: bool) {
    let command = Command::ReportTrouble(ReportTrouble { id: task.id, why: why.into(), for_good });
    let request = Request::of_node(command);
    while let Err(error) = cluster.propose(task.organization, request.clone()).await {
        tracing::warn!(task = %task.id, %error, "cannot record yet that a task keeps failing");
        tokio::time::sleep(pace.pause_last).await;
    }
}
