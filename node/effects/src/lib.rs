//! The leader's side effects: runs the tasks that the rules put into the outbox, and reports their results. It is a
//! separate crate because both the node and the simulation use it.
//!
//! No task is lost or done twice. A task is in the replicated state before anything acts on it, and only a command that
//! reports its result removes it. Each call carries an idempotency key, so an interrupted leader, a deposed leader that
//! acts late, and its successor all have the same effect. Only messages and webhooks may be delivered twice; see their
//! modules. What follows from a result is decided in `booking::finance::payments`, and the wire protocols are in
//! `node`.
//!
//! - `lib`: retry policies, and the loops that run while this node is the leader
//! - `provider`: the interface to a payment provider
//! - `payees`: which provider account an order's calls go to
//! - `worker`: the worker loop for any kind of job, with back-off
//! - `scheduler`: fair scheduling and rate limits for those jobs
//! - `tasks`: retrying payment tasks and flagging them for staff
//! - `operations`: one attempt at a payment task
//! - `messages`: sending messages within quotas, pausing while a server accepts none, and holding them back at night
//! - `webhooks`: delivering change events to webhooks
//! - `passes`: updating passes in Apple Wallet and Google Wallet
//! - `reconcile`: polling payments whose webhook was lost, and cancelling orphaned intents
//! - `missed_webhooks`: finding disputes and failed refunds whose webhook was lost
//! - `account_checks`: asking whether the accounts in use can charge
//! - `lost_sales`: asking the accounts for payments and refunds that a restore has lost
//! - `pacing`: keeping one account's calls below the provider's rate limits

mod account_checks;
mod lost_sales;
mod messages;
mod missed_webhooks;
mod operations;
pub mod pacing;
mod passes;
mod payees;
pub mod provider;
mod reconcile;
mod scheduler;
mod tasks;
mod webhooks;
mod worker;

use std::sync::Arc;
use std::time::Duration;

use booking::State;
use booking::integrations::webhooks::deliveries::DeliveryId;
use booking::messages::Message;
use booking::messages::contacts::Channel;
use booking::selling::wallets::PassId;
use raft::Cluster;

pub use messages::{Quota, SendError};
pub use payees::{OpenAccountError, Payees};
pub use provider::{
    Activity, BuyerHints, CallError, Intent, IntentStatus, NewIntent, NewRefund, Provider, ProviderRefund, RefundStatus,
};
pub use webhooks::DeliveryResult;

const LIVE_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Concurrency limits, rate limits, back-off and polling intervals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// Maximum number of concurrent calls.
    pub calls_max: usize,
    /// Maximum number of concurrent calls for one organization.
    pub calls_per_organization_max: usize,
    /// Maximum number of concurrent calls to one destination, such as all addresses at one mail provider.
    pub calls_per_destination_max: usize,
    /// Minimum interval between any two calls.
    pub interval: Duration,
    /// Minimum interval between two calls for one organization.
    pub organization_interval: Duration,
    /// Minimum interval between two calls to one destination.
    pub destination_interval: Duration,
    /// Limits over longer periods. Only messages observe them.
    pub quota: Quota,
    /// Back-off after the first failure. It doubles with each further failure.
    pub backoff_initial: Duration,
    pub backoff_max: Duration,
    /// A task that has been failing for this long is listed for staff. Retries continue.
    pub flag_after: Duration,
    /// Delay before an unpaid payment or a pending refund is first polled. The delay doubles for each later poll.
    pub poll_delay_initial: Duration,
    /// Longest interval between two polls of a pending refund.
    pub poll_delay_max: Duration,
    /// A refund that is pending for this long is listed for staff: banks take ten working days at most.
    pub flag_pending_refund_after: Duration,
    /// Maximum number of payments that are polled concurrently.
    pub polls_max: usize,
    /// How often to check which payments are due for a poll.
    pub poll_check_interval: Duration,
    /// The interval between a new leader's first two scans for orphaned intents. It doubles after each scan.
    pub orphan_scan_interval: Duration,
    pub orphan_scan_interval_max: Duration,
    /// Younger intents do not count as orphaned, because their command may not have reached the log yet.
    pub orphan_age_min: Duration,
}

impl RetryPolicy {
    /// For a payment provider that responds within a few seconds. If it takes 300 ms, one organization can make 1,700
    /// calls a second, and an order takes two.
    pub const DEFAULT: Self = Self {
        calls_max: 1_024,
        calls_per_organization_max: 512,
        calls_per_destination_max: usize::MAX,
        interval: Duration::ZERO,
        organization_interval: Duration::ZERO,
        destination_interval: Duration::ZERO,
        quota: Quota::UNLIMITED,
        backoff_initial: Duration::from_millis(200),
        backoff_max: Duration::from_mins(1),
        flag_after: Duration::from_mins(1),
        poll_delay_initial: Duration::from_secs(15),
        poll_delay_max: Duration::from_hours(6),
        flag_pending_refund_after: Duration::from_hours(15 * 24),
        polls_max: 16,
        poll_check_interval: Duration::from_secs(5),
        orphan_scan_interval: Duration::from_mins(10),
        orphan_scan_interval_max: Duration::from_mins(10),
        orphan_age_min: Duration::from_mins(10),
    };
    /// For a mail server, which may defer a message for some minutes.
    pub const MESSAGES: Self = Self {
        calls_max: 16,
        calls_per_organization_max: 8,
        calls_per_destination_max: 4,
        backoff_initial: Duration::from_secs(2),
        backoff_max: Duration::from_mins(5),
        ..Self::DEFAULT
    };
    /// For webhooks. The concurrency limit is per webhook, so one that hangs does not block the others. The back-off
    /// here pauses a whole webhook whose server is down; each delivery also has its own, longer back-off.
    pub const WEBHOOKS: Self = Self {
        calls_per_organization_max: usize::MAX,
        calls_per_destination_max: 8,
        backoff_initial: Duration::from_secs(1),
        backoff_max: Duration::from_secs(30),
        ..Self::DEFAULT
    };
    /// For wallets. Each update takes two calls to Google, which accepts 20 calls a second from one issuer, so updates
    /// are limited to 8 a second.
    pub const PASSES: Self = Self {
        calls_max: 64,
        calls_per_organization_max: 32,
        calls_per_destination_max: 4,
        destination_interval: Duration::from_millis(125),
        backoff_initial: Duration::from_secs(1),
        backoff_max: Duration::from_mins(10),
        ..Self::DEFAULT
    };

    /// For a provider whose client paces its calls. Each of the four kinds of task may have enough calls waiting or
    /// running to keep up with the limit while the provider takes 2.5 s. Scans become rare, because Stripe allows an
    /// idle account only 10,000 reads a month.
    pub fn paced(rates: pacing::Rates) -> Self {
        let calls = (rates.per_endpoint as usize * 5).div_ceil(2);
        Self {
            calls_max: Self::DEFAULT.calls_max.max(4 * calls),
            calls_per_organization_max: 4 * calls,
            calls_per_destination_max: calls,
            orphan_scan_interval_max: Duration::from_hours(1),
            ..Self::DEFAULT
        }
    }
}

/// Runs payment tasks at the cluster's provider whenever this node is the leader, until the future is dropped.
pub async fn run<P: Provider>(cluster: Cluster, provider: Arc<P>, policy: RetryPolicy) {
    run_for(cluster, Payees::Cluster(provider), policy).await;
}

/// Like `run`, for the given provider accounts.
pub async fn run_for<P: Provider>(cluster: Cluster, payees: Payees<P>, policy: RetryPolicy) {
    let payees = &payees;
    let tasks = tasks::PaymentWorker { cluster: &cluster, payees, policy: &policy };
    loop {
        wait_to_lead(&cluster, &policy).await;
        let lead = async {
            tokio::join!(
                worker::run_jobs(&cluster, &tasks, &policy),
                reconcile::poll_payments(&cluster, payees, &policy),
                reconcile::cancel_orphaned_intents(&cluster, payees, &policy),
                account_checks::check_accounts(&cluster, payees),
                Box::pin(missed_webhooks::catch_up(&cluster, payees)),
                Box::pin(lost_sales::search_accounts(&cluster, payees)),
            )
        };
        tokio::select! {
            biased;
            () = wait_to_stop(&cluster) => {}
            _ = lead => {}
        }
    }
}

/// Returns the cluster time (ms) until which a message is held back for the night, or `None` to send it at once. The
/// last argument is the current time.
pub type HeldUntil = fn(&State, &Message, u64) -> Option<u64>;

/// Sends the messages of one channel whenever this node is the leader, until the future is dropped. `send` hands one
/// message to the mail server or gateway, and must enforce its own timeout.
pub async fn send_messages<S, F>(
    cluster: Cluster,
    channel: Channel,
    send: S,
    held_until: HeldUntil,
    policy: RetryPolicy,
) where
    S: Fn(Arc<Message>) -> F + Send + Sync,
    F: Future<Output = Result<(), SendError>> + Send,
{
    loop {
        wait_to_lead(&cluster, &policy).await;
        // Each term starts from the state, because other leaders may have sent messages since this node's last one.
        let (sender, outcomes) = messages::MessageSender::new(&cluster, channel, &send, held_until, &policy);
        tokio::select! {
            biased;
            () = wait_to_stop(&cluster) => {}
            () = worker::run_jobs(&cluster, &sender, &policy) => {}
            () = sender.record_pauses() => {}
            () = sender.record_outcomes(outcomes) => {}
        }
    }
}

/// Sends webhook deliveries whenever this node is the leader, until the future is dropped. `send` makes one request,
/// and must enforce its own timeout.
pub async fn send_webhooks<S, F>(cluster: Cluster, send: S, policy: RetryPolicy)
where
    S: Fn(DeliveryId) -> F + Send + Sync,
    F: Future<Output = DeliveryResult> + Send,
{
    work_while_leading(&cluster, &webhooks::WebhookSender { cluster: &cluster, send: &send, policy: &policy }, &policy)
        .await;
}

/// Keeps passes up to date whenever this node is the leader, until the future is dropped. `notify` notifies the wallet
/// about one pass, and must enforce its own timeout. [`CallError::Refused`] means that the pass is gone permanently.
pub async fn update_passes<S, F>(cluster: Cluster, notify: S, policy: RetryPolicy)
where
    S: Fn(PassId) -> F + Send + Sync,
    F: Future<Output = Result<(), CallError>> + Send,
{
    work_while_leading(&cluster, &passes::PassUpdater { cluster: &cluster, notify: &notify, policy: &policy }, &policy)
        .await;
}

async fn work_while_leading(cluster: &Cluster, kind: &impl worker::JobKind, policy: &RetryPolicy) {
    loop {
        wait_to_lead(cluster, policy).await;
        tokio::select! {
            biased;
            () = wait_to_stop(cluster) => {}
            () = worker::run_jobs(cluster, kind, policy) => {}
        }
    }
}

/// Waits until this node is the leader and has applied everything that earlier leaders committed, so that finished jobs
/// are not run again.
async fn wait_to_lead(cluster: &Cluster, policy: &RetryPolicy) {
    loop {
        cluster.wait_for_standby(false).await;
        cluster.wait_for_leadership(true).await;
        if cluster.linearizable().await.is_ok() && cluster.state().replaced_by().is_none() {
            return;
        }
        tokio::time::sleep(policy.backoff_initial).await;
    }
}

/// Waits until the cluster may move money and send. Until then, it only reads from the payment provider.
async fn wait_until_live(cluster: &Cluster) {
    while !cluster.state().is_live() {
        tokio::time::sleep(LIVE_POLL_INTERVAL).await;
    }
}

async fn wait_to_stop(cluster: &Cluster) {
    tokio::select! {
        biased;
        () = cluster.wait_for_leadership(false) => {}
        () = cluster.wait_for_standby(true) => {}
    }
}
