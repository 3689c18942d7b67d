//! Deliveries to webhooks: when each is tried, and when again. Every attempt is recorded, so a new leader keeps the
//! back-off. One whose record was lost is sent twice, under the same `webhook-id`.
//! Deliberately not here: which are due and when they are given up (`booking::webhooks`), and HTTP (`node`).

use std::time::Duration;

use booking::command::ReportDelivery;
use booking::ids::{OrganizationId, WebhookId};
use booking::webhooks::deliveries::{DeliveryId, DeliveryState, Outcome};
use booking::{Change, Command, Request, State};
use raft::Cluster;
use tokio::time::Instant;

use crate::Pace;
use crate::outbox::{Kind, pause};
use crate::turns::Left;

/// The pause after a delivery's first failure, which doubles with each further one, and the longest.
const BACK_OFF: (Duration, Duration) = (Duration::from_secs(5), Duration::from_hours(4));

/// What came of a request to a webhook.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sent {
    /// Its status, or why there was none.
    pub outcome: Outcome,
    /// How long its server asks us to wait.
    pub retry_after: Option<Duration>,
}

/// What sends them.
pub(crate) struct Webhooks<'a, S> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) send: &'a S,
    pub(crate) pace: &'a Pace,
}

impl<S, F> Kind for Webhooks<'_, S>
where
    S: Fn(DeliveryId) -> F + Sync,
    F: Future<Output = Sent> + Send,
{
    type Id = DeliveryId;
    type Lane = OrganizationId;
    /// With the time when staff last changed it, so that a repaired webhook does not have to sit out its pause.
    type Place = (WebhookId, u64);

    fn changed(change: &Change) -> Option<DeliveryId> {
        if let Change::DeliveryDue(id) = change { Some(*id) } else { None }
    }

    fn affected(cluster: &Cluster, change: &Change) -> Vec<DeliveryId> {
        let Change::WebhookChanged(id) = change else { return Vec::new() };
        cluster.state().deliveries_to(*id, DeliveryState::Waiting, None).collect()
    }

    fn after(state: &State, last: Option<DeliveryId>) -> impl Iterator<Item = DeliveryId> {
        state.deliveries_after(last)
    }

    fn lane(&self, state: &State, id: DeliveryId) -> Option<(Self::Lane, Self::Place)> {
        state.due_delivery(id).map(|(webhook, _)| (webhook.organization, (webhook.id, webhook.changed_at_ms)))
    }

    fn rests(&self, state: &State, id: DeliveryId) -> Duration {
        let Some((webhook, delivery)) = state.due_delivery(id) else { return Duration::ZERO };
        let last = delivery.attempts.last().filter(|last| delivery.tries > 0 && last.at_ms > webhook.changed_at_ms);
        last.map_or(Duration::ZERO, |last| {
            let since = Duration::from_millis(self.cluster.now_ms().saturating_sub(last.at_ms));
            pause(BACK_OFF, id.notice.0, delivery.tries).saturating_sub(since)
        })
    }

    async fn attempt(&self, id: DeliveryId, _: (Instant, u32)) -> Left {
        let due =
            self.cluster.state().due_delivery(id).map(|(webhook, delivery)| (webhook.organization, delivery.tries));
        let Some((organization, tries)) = due else { return Left::Nothing };
        let began = Instant::now();
        let Sent { outcome, retry_after } = (self.send)(id).await;
        // Any other failure may be about this one change, and must not hold up the rest.
        let is_struggling = matches!(outcome, Outcome::Error(_) | Outcome::Status(429 | 502..=504));
        let command =
            Command::ReportDelivery(ReportDelivery { id, took_ms: began.elapsed().as_millis() as u32, outcome });
        let request = Request::of_node(command);
        while let Err(error) = self.cluster.propose(organization, request.clone()).await {
            tracing::debug!(webhook = %id.webhook, %error, "the outcome of a delivery has not been recorded yet");
            tokio::time::sleep(self.pace.pause_first).await;
        }
        if self.cluster.state().due_delivery(id).is_none() {
            return Left::Nothing;
        }
        let rest = pause(BACK_OFF, id.notice.0, tries + 1).max(retry_after.unwrap_or_default().min(BACK_OFF.1));
        if is_struggling { Left::Refused(rest) } else { Left::Again(rest) }
    }
}
