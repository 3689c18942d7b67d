//! Sends messages, retrying until the server accepts them, refuses them permanently, or they expire. Non-urgent
//! messages are held back at night.
//!
//! A message is recorded as sent after the server has accepted it. If that record is lost, the next leader sends the
//! message again with the same `Message-ID`, by which mail clients recognise the duplicate. The mail server's responses
//! can contain addresses, so only the reason for a pause is logged, and that without them.
//!
//! - `error`: why a message was not sent
//! - `breaker`: pausing while the server accepts nothing
//! - `quota`: limits per minute, hour and day
//! - `throttle`: finding a mail server's limit per second

mod breaker;
mod error;
mod quota;
mod throttle;

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use booking::command::{DelayOffer, ReportMessage, ReportPause};
use booking::ids::{MessageId, OrganizationId};
use booking::messages::contacts::Channel;
use booking::messages::pauses::PauseReason;
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::waitlist::WaitlistMessageKind;
use booking::{Change, Command, Request, State};
use futures_util::StreamExt;
use raft::Cluster;
use tokio::sync::{Notify, mpsc};
use tokio::time::Instant;

use crate::scheduler::{NextStep, Turn};
use crate::worker::{JobKind, Progress, READ_BATCH_SIZE};
use crate::{CallError, HeldUntil, RetryPolicy};
use breaker::{Breaker, Epoch};
pub use error::SendError;
use error::redacted;
pub use quota::Quota;
use quota::Usage;
use throttle::Throttle;

/// How often to try again to record a pause, and to check whether it still holds up any message.
const PAUSE_CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// Connections go on sending while this many outcomes are being recorded. A new leader sends those messages again.
const UNRECORDED_MAX: usize = 32;

/// Sends one channel's messages during one term as the leader.
pub(crate) struct MessageSender<'a, S> {
    cluster: &'a Cluster,
    /// Each channel has its own scheduler, so a hanging SMS gateway does not delay e-mail.
    channel: Channel,
    send: &'a S,
    held_until: HeldUntil,
    policy: &'a RetryPolicy,
    breaker: Mutex<Breaker>,
    usage: Mutex<Usage>,
    /// Only for a mail server whose rate is not configured.
    throttle: Option<Mutex<Throttle>>,
    pause_changed: Notify,
    outcomes: mpsc::Sender<ReportMessage>,
    /// These messages still wait according to the state, but must not be sent again.
    unrecorded: Mutex<BTreeSet<MessageId>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn hash_ignoring_case(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.trim_ascii().to_ascii_lowercase().hash(&mut hasher);
    hasher.finish()
}

/// When the channel's messages of the last `period` were sent, by any leader.
fn sent_within(cluster: &Cluster, channel: Channel, period: Duration) -> Vec<Instant> {
    let (now, now_ms) = (Instant::now(), cluster.now_ms());
    let (mut sent, mut from) = (Vec::new(), Some(MessageId(0)));
    while let Some(first) = from {
        let state = cluster.state();
        let mut messages = state.messages_from(first);
        for message in messages.by_ref().take(READ_BATCH_SIZE).filter(|message| message.channel() == channel) {
            if let DeliveryStatus::Sent { at_ms } = message.delivery {
                let age = Duration::from_millis(now_ms.saturating_sub(at_ms));
                sent.extend(now.checked_sub(age).filter(|_| age < period));
            }
        }
        from = messages.next().map(|next| next.id);
    }
    sent
}

/// A hash of the address's domain, which stands for its mail provider. A collision only makes two domains share a rate
/// limit.
fn domain_hash(address: &str) -> u64 {
    hash_ignoring_case(address.rsplit_once('@').map_or(address, |(_, domain)| domain))
}

/// Whether the message is a waitlist offer, which says how long the seats are held.
fn is_offer(message: &Message) -> bool {
    matches!(message.kind, MessageKind::Waitlist(_, WaitlistMessageKind::Offered))
}

impl<'a, S> MessageSender<'a, S> {
    pub(crate) fn new(
        cluster: &'a Cluster,
        channel: Channel,
        send: &'a S,
        held_until: HeldUntil,
        policy: &'a RetryPolicy,
    ) -> (Self, mpsc::Receiver<ReportMessage>) {
        let inherited = cluster.state().pause(channel).map(|pause| pause.reason.clone());
        let breaker = Mutex::new(Breaker::new(policy.backoff(), inherited, Instant::now()));
        let earlier = policy.quota.longest_period().map(|period| sent_within(cluster, channel, period));
        let usage = Mutex::new(Usage::new(policy.quota, earlier.unwrap_or_default()));
        let has_unknown_rate = channel == Channel::Email && policy.interval.is_zero();
        let (outcomes, to_record) = mpsc::channel(1);
        let sender = Self {
            cluster,
            channel,
            send,
            held_until,
            policy,
            breaker,
            usage,
            throttle: has_unknown_rate.then(|| Mutex::new(Throttle::new(Instant::now()))),
            pause_changed: Notify::new(),
            outcomes,
            unrecorded: Mutex::default(),
        };
        (sender, to_record)
    }

    /// Records which messages were sent or have failed, until the future is dropped.
    pub(crate) async fn record_outcomes(&self, mut outcomes: mpsc::Receiver<ReportMessage>) {
        let record = async |outcome: ReportMessage| {
            let (id, report) = (outcome.id, Command::ReportMessage(outcome));
            while let Err(error) = self.propose(report.clone()).await {
                tracing::warn!(mail = %id, %error, "the outcome of a message has not been recorded yet");
                tokio::time::sleep(self.policy.backoff_initial).await;
            }
            lock(&self.unrecorded).remove(&id);
        };
        futures_util::stream::poll_fn(|cx| outcomes.poll_recv(cx)).for_each_concurrent(UNRECORDED_MAX, record).await;
    }

    /// Changes the breaker, and logs if that starts or ends a pause or changes its reason.
    fn update_breaker<T>(&self, update: impl FnOnce(&mut Breaker) -> T) -> T {
        let mut breaker = lock(&self.breaker);
        let before = breaker.reason().cloned();
        let result = update(&mut breaker);
        if breaker.reason() != before.as_ref() {
            let way = self.channel.name();
            if let Some(PauseReason { cause, reply }) = breaker.reason() {
                tracing::warn!(way, cause = cause.name(), reply = &**reply, "sending is paused; messages are kept");
            } else {
                tracing::info!(way, "sending is no longer paused");
            }
            self.pause_changed.notify_one();
        }
        result
    }

    /// Keeps the pause in the state equal to the breaker's, until the future is dropped.
    pub(crate) async fn record_pauses(&self) {
        let is_waiting = |message: &Arc<Message>| message.is_waiting() && message.channel() == self.channel;
        loop {
            // With no message left to probe with, a pause would be shown for ever.
            let is_paused = lock(&self.breaker).reason().is_some();
            if is_paused && !self.cluster.state().messages_before(None).any(is_waiting) {
                self.update_breaker(Breaker::reset);
            }
            let reason = lock(&self.breaker).reason().cloned();
            let is_recorded = self.cluster.state().pause(self.channel).map(|pause| &pause.reason) == reason.as_ref();
            if !is_recorded {
                let report = Command::ReportPause(ReportPause { channel: self.channel, reason });
                if let Err(error) = self.propose(report).await {
                    tracing::debug!(%error, "a pause in sending has not been recorded yet");
                }
            }
            // Either outcome is a reason to look again.
            let _ = tokio::time::timeout(PAUSE_CHECK_INTERVAL, self.pause_changed.notified()).await;
        }
    }

    /// Tells the throttle about an attempt. A deferral that the rate explains is no reason for a pause.
    fn adapt_rate(&self, began_at: Instant, sent: Result<(), SendError>) -> Result<(), SendError> {
        let Some(mut throttle) = self.throttle.as_ref().map(lock) else { return sent };
        match sent {
            Ok(()) => {
                throttle.accepted(began_at);
                Ok(())
            }
            Err(error) if error.may_be_deferral() && throttle.deferred(began_at, Instant::now()) => {
                Err(CallError::Transient(error.into_text()).into())
            }
            Err(error) => Err(error),
        }
    }

    /// Tells the breaker and the quota about an attempt, and returns what it means for the message.
    fn judge(&self, began: Epoch, message: &Message, sent: Result<(), SendError>) -> Result<(), CallError> {
        let now = Instant::now();
        match sent {
            Ok(()) => {
                lock(&self.usage).record(now);
                self.update_breaker(|breaker| breaker.accepted(began, message.id));
                Ok(())
            }
            Err(SendError::Message(error)) => {
                lock(&self.breaker).attempt_ended(began, now);
                Err(error)
            }
            Err(SendError::Blocked(cause, reply)) => {
                self.update_breaker(|breaker| breaker.blocked(began, redacted(cause, &reply, &message.to), now));
                Err(CallError::Transient(reply))
            }
            Err(SendError::Unclear { cause, reply, is_permanent }) => {
                let (refused, reason) =
                    ((message.id, hash_ignoring_case(&message.to)), redacted(cause, &reply, &message.to));
                let is_about_message = self.update_breaker(|breaker| breaker.refused(began, refused, reason, now));
                Err(if is_about_message && is_permanent {
                    CallError::Refused(reply)
                } else {
                    CallError::Transient(reply)
                })
            }
        }
    }

    /// The cluster time (ms) until which the message is held back for the night, and the remaining delay. `None` if it
    /// may be sent now.
    fn night_delay(&self, state: &State, message: &Message) -> Option<(u64, Duration)> {
        let now_ms = self.cluster.now_ms();
        let until_ms = (self.held_until)(state, message, now_ms).filter(|until_ms| *until_ms > now_ms)?;
        Some((until_ms, Duration::from_millis(until_ms - now_ms)))
    }

    async fn propose(&self, command: Command) -> Result<(), raft::Error> {
        let request = Request::from_node(command);
        self.cluster.propose(None, request).await.map(drop)
    }

    /// Returns the delay if the message is held back until the morning. An offer is only held back if its booking
    /// deadline can be postponed too.
    async fn hold_back(&self, message: &Message) -> Option<Duration> {
        let (until_ms, rest) = self.night_delay(&self.cluster.state(), message)?;
        if let (true, MessageKind::Waitlist(entry, _)) = (is_offer(message), &message.kind) {
            let delay = DelayOffer { entry: *entry, notified_at_ms: until_ms };
            self.propose(Command::DelayOffer(delay)).await.ok()?;
        }
        Some(rest)
    }
}

impl<S, F> JobKind for MessageSender<'_, S>
where
    S: Fn(Arc<Message>) -> F + Sync,
    F: Future<Output = Result<(), SendError>> + Send,
{
    type Id = MessageId;
    /// Non-urgent messages have their own queue, so that tickets do not wait behind ten thousand reminders.
    type Tenant = (Option<OrganizationId>, bool);
    type Destination = u64;

    fn changed(change: &Change) -> Option<MessageId> {
        if let Change::MessageQueued(id) | Change::MessageChanged(id) = change { Some(*id) } else { None }
    }

    fn ids_after(state: &State, last: Option<MessageId>) -> impl Iterator<Item = MessageId> {
        state
            .messages_from(last.map_or(MessageId(0), |last| MessageId(last.0.saturating_add(1))))
            .map(|message| message.id)
    }

    fn scheduling_keys(&self, state: &State, id: MessageId) -> Option<(Self::Tenant, u64)> {
        let message = state.message(id).filter(|message| message.is_waiting() && message.channel() == self.channel)?;
        Some(((message.organization, message.kind.is_bulk()), domain_hash(&message.to)))
    }

    /// A message that is held back for the night is scheduled straight for the morning, which saves thousands of
    /// useless attempts. A waitlist offer is attempted at once, because the attempt postpones its booking deadline.
    fn initial_delay(&self, state: &State, id: MessageId) -> Duration {
        let message = state.message(id).filter(|message| !is_offer(message));
        message.and_then(|message| self.night_delay(state, message)).map_or(Duration::ZERO, |(_, delay)| delay)
    }

    /// Bulk messages leave one connection free, so that tickets need not wait for a slow one to end.
    fn turn(&self, (_, is_bulk): Self::Tenant, running: usize, now: Instant) -> Option<Turn> {
        if is_bulk && running > 0 && running + 1 >= self.policy.calls_max {
            return None;
        }
        let allowed_at = lock(&self.usage).next_allowed(is_bulk, running, now)?;
        let throttled_until = self.throttle.as_ref().map(|throttle| lock(throttle).next_at());
        let held_until = throttled_until.max(lock(&self.breaker).next_probe_at());
        Some(Turn { not_before: allowed_at.max(held_until.unwrap_or(now)), is_bulk })
    }

    fn attempt_started(&self, now: Instant) {
        lock(&self.breaker).attempt_started(now);
        if let Some(throttle) = &self.throttle {
            lock(throttle).attempt_started(now);
        }
    }

    async fn attempt(&self, id: MessageId, progress: Progress) -> NextStep {
        let began = lock(&self.breaker).epoch();
        let skip = |next_step| {
            lock(&self.breaker).attempt_ended(began, Instant::now());
            next_step
        };
        if lock(&self.unrecorded).contains(&id) {
            return skip(NextStep::Retry(self.policy.backoff_initial));
        }
        let message = self.cluster.state().message(id).filter(|message| message.is_waiting()).cloned();
        let Some(message) = message else { return skip(NextStep::Done) };
        let is_late = self.cluster.state().is_message_late(&message, self.cluster.now_ms());
        let is_current = !is_late || message.kind.is_current(&self.cluster.state(), self.cluster.now_ms());
        if is_current && let Some(delay) = self.hold_back(&message).await {
            return skip(NextStep::Retry(delay));
        }
        // Drop a message that is stale on its first attempt, for example because no mail server was configured until
        // now.
        let sent = if !is_current && progress.attempt == 1 {
            Err(CallError::Refused("it could not be sent in time".to_owned()).into())
        } else {
            self.adapt_rate(progress.began_at, (self.send)(Arc::clone(&message)).await)
        };
        let judged = self.judge(began, &message, sent);
        // A late message that only its own recipient's server defers must fail, so that staff ring or post instead.
        let may_wait = !is_late || (is_current && lock(&self.breaker).reason().is_some());
        let failed = match judged {
            Ok(()) => None,
            Err(failure @ (CallError::Transient(_) | CallError::Busy(_))) if may_wait => {
                tracing::debug!(mail = %id, attempt = progress.attempt, "a message could not be sent; will retry");
                let delay = self.policy.backoff().delay(id.0, progress.attempt);
                return if let CallError::Busy(_) = failure {
                    NextStep::RetryBusy(delay)
                } else {
                    NextStep::Retry(delay)
                };
            }
            Err(CallError::Transient(why) | CallError::Busy(why) | CallError::Refused(why)) => {
                tracing::warn!(mail = %id, "a message cannot be sent: `usher mails --failed` says why");
                Some(why.into())
            }
        };
        // The receiver lives as long as this attempt.
        if let Ok(room) = self.outcomes.reserve().await {
            lock(&self.unrecorded).insert(id);
            room.send(ReportMessage { id, error: failed });
        }
        NextStep::Done
    }
}
