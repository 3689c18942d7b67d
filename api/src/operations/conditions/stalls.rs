//! Finds the kinds of work that wait while none gets done. It reads only the state, so it needs to know no cause.

use booking::State;
use booking::finance::tasks::Operation;
use booking::ids::{MessageId, TaskId};
use booking::integrations::webhooks::deliveries::DeliveryState;
use booking::messages::DeliveryStatus;
use booking::messages::contacts::Channel;
use composer::held_until;

use crate::app::App;
use crate::http::scan::CHUNK_LEN;
use crate::operations::metrics::figures::in_steps;

const MINUTE_MS: u64 = 60_000;
const PATIENCE_MS: u64 = 5 * MINUTE_MS;
/// Mailings wait for the mail server's hourly limit, and webhooks back off.
const LONG_PATIENCE_MS: u64 = 90 * MINUTE_MS;

/// One kind of work.
#[derive(Default, Clone, Copy)]
struct Progress {
    /// When the first thing that waits began to, and how long it may.
    waiting: Option<(u64, u64)>,
    done_at_ms: u64,
}

impl Progress {
    fn waits(&mut self, since_ms: u64, patience_ms: u64) {
        self.waiting = self.waiting.into_iter().chain([(since_ms, patience_ms)]).min_by_key(|(since, may)| since + may);
    }

    fn done(&mut self, at_ms: u64) {
        self.done_at_ms = self.done_at_ms.max(at_ms);
    }

    fn stalled_minutes(self, now_ms: u64) -> Option<u64> {
        let (since_ms, patience_ms) = self.waiting?;
        let stalled_ms = now_ms.saturating_sub(since_ms.max(self.done_at_ms));
        (stalled_ms >= patience_ms).then_some(stalled_ms / MINUTE_MS)
    }
}

/// A channel that is paused or not set up has its own condition or notice.
async fn messages(app: &App, now_ms: u64) -> [(Channel, Progress); Channel::ALL.len()] {
    let mut all = Channel::ALL.map(|channel| (channel, Progress::default()));
    in_steps(app, MessageId(0), |state, from| {
        let mut remaining = state.messages_from(from);
        for message in remaining.by_ref().take(CHUNK_LEN) {
            let Some((channel, progress)) = all.iter_mut().find(|(one, _)| *one == message.channel()) else { continue };
            let is_due = || {
                app.config.sends(state, *channel)
                    && state.pause(*channel).is_none()
                    && held_until(state, message, now_ms).is_none()
            };
            match message.delivery {
                DeliveryStatus::Sent { at_ms } | DeliveryStatus::Failed { at_ms, .. } => progress.done(at_ms),
                DeliveryStatus::Waiting if !is_due() => {}
                DeliveryStatus::Waiting if message.kind.is_bulk() => {
                    progress.waits(message.queued_at_ms, LONG_PATIENCE_MS);
                }
                DeliveryStatus::Waiting => progress.waits(message.queued_at_ms, PATIENCE_MS),
            }
        }
        remaining.next().map(|next| next.id)
    })
    .await;
    all
}

fn webhooks(state: &State) -> Progress {
    let mut progress = Progress::default();
    for webhook in state.webhooks().filter(|webhook| webhook.off.is_none()) {
        let having = |wanted| state.deliveries_to(webhook.id, wanted, None).filter_map(|id| state.delivery(id));
        if let Some(oldest) = having(DeliveryState::Waiting).next() {
            progress.waits(oldest.since_ms, LONG_PATIENCE_MS);
        }
        if let Some(attempt) = having(DeliveryState::Delivered).next_back().and_then(|last| last.attempts.last()) {
            progress.done(attempt.at_ms);
        }
    }
    progress
}

/// A capture or a refund can rightly take days, and a call that fails has its own condition.
async fn payment_calls(app: &App) -> Progress {
    let mut progress = Progress::default();
    in_steps(app, TaskId(0), |state, from| {
        let mut remaining = state.tasks(from);
        for task in remaining.by_ref().take(CHUNK_LEN).filter(|task| task.error.is_none()) {
            if matches!(task.operation, Operation::CreateIntent | Operation::Void) {
                progress.waits(task.since_ms, PATIENCE_MS);
            }
        }
        remaining.next().map(|next| next.id)
    })
    .await;
    progress
}

/// Each kind of work that has stalled, with the minutes since.
pub(super) async fn find(app: &App) -> Vec<(&'static str, u64)> {
    if !app.cluster.state().is_live() {
        return Vec::new();
    }
    let now_ms = app.now_ms();
    let name = |channel| match channel {
        Channel::Email => "e-mails",
        Channel::Sms => "text messages",
        Channel::Push => "notifications",
    };
    let mut all = messages(app, now_ms).await.map(|(channel, progress)| (name(channel), progress)).to_vec();
    all.push(("payment calls", payment_calls(app).await));
    all.push(("webhooks", webhooks(&app.cluster.state())));
    all.into_iter().filter_map(|(name, progress)| Some((name, progress.stalled_minutes(now_ms)?))).collect()
}
