//! WHAT THE LEADER DOES IN THE OUTSIDE WORLD: it carries out the tasks that the rules put into the outbox and reports what
//! came of them. Part of the process, and of its simulation, which is why it is a crate of its own.
//!
//! Why nothing is done twice and nothing is forgotten: a task is in the replicated state before anybody acts on it, and
//! leaves it only by a command that says what came of it. Each call carries a key that the provider does once, however
//! often it is made; so a leader that was cut off in the middle, a deposed one that acts late, and its successor all do
//! the same thing. Only letters and webhooks may come twice, see there. Deliberately not here: what follows from an answer
//! (`booking::payments`), how the provider and mail servers speak.
//!
//! | file | what |
//! |---|---|
//! | `lib` | while this node leads |
//! | `provider` | what a payment provider can do, and say |
//! | `payees` | which account the calls about an order go to |
//! | `outbox` `turns` | what is to be done, of any kind: attempts, back-off; whose turn it is |
//! | `tasks` `duties` | tasks at the payment provider; one of them, from call to report |
//! | `letters` | letters sent, or held back for the night |
//! | `webhooks` | changes pushed to other programs |
//! | `passes` | passes in Apple Wallet and Google Wallet kept up to date |
//! | `reconcile` | asking after payments that nobody told of, and ending intents that nobody knows |

mod duties;
mod letters;
mod outbox;
mod passes;
mod payees;
pub mod provider;
mod reconcile;
mod tasks;
mod turns;
mod webhooks;

use std::sync::Arc;
use std::time::Duration;

use booking::State;
use booking::contacts::Way;
use booking::letters::Mail;
use booking::wallets::PassId;
use booking::webhooks::deliveries::DeliveryId;
use raft::Cluster;

pub use payees::Payees;
pub use provider::{Failure, Intent, IntentStatus, NewIntent, NewRefund, Provider, RefundStatus, Refunded};
pub use webhooks::Sent;

/// How eager it is. Everything has a bound here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pace {
    /// Calls under way at one time.
    pub calls_max: usize,
    /// Of these, calls for one organization.
    pub calls_per_organization_max: usize,
    /// Of these, calls for one destination, such as all addresses of a provider.
    pub calls_per_destination_max: usize,
    /// Shortest time between two calls; of one organization; for one destination.
    pub gap: Duration,
    /// See `gap`.
    pub gap_of_organization: Duration,
    /// See `gap`.
    pub gap_to_destination: Duration,
    /// Pause after a first failure; doubles with each further one.
    pub pause_first: Duration,
    /// Longest pause.
    pub pause_last: Duration,
    /// A task that has not been done for so long is listed for staff, and tried on.
    pub trouble_after: Duration,
    /// A payment that the buyer has not made, or a refund that is on its way, is asked after at first after so long, and
    /// then each time after twice as long.
    pub ask_first: Duration,
    /// Longest time until a refund on its way is asked after again.
    pub ask_last: Duration,
    /// A refund that is on its way for so long is listed for staff: banks take ten working days at most.
    pub sent_trouble_after: Duration,
    /// Payments asked after at one time.
    pub asks_max: usize,
    /// How often it is looked which are to be asked after.
    pub ask_every: Duration,
    /// How often intents that nobody knows are looked for.
    pub strays_every: Duration,
    /// Younger intents may still be on their way into the log.
    pub strays_after: Duration,
}

impl Pace {
    /// What is right for a provider that answers within some seconds.
    pub const DEFAULT: Self = Self {
        calls_max: 256,
        calls_per_organization_max: 32,
        calls_per_destination_max: usize::MAX,
        gap: Duration::ZERO,
        gap_of_organization: Duration::ZERO,
        gap_to_destination: Duration::ZERO,
        pause_first: Duration::from_millis(200),
        pause_last: Duration::from_mins(1),
        trouble_after: Duration::from_mins(1),
        ask_first: Duration::from_secs(15),
        ask_last: Duration::from_hours(6),
        sent_trouble_after: Duration::from_hours(15 * 24),
        asks_max: 16,
        ask_every: Duration::from_secs(5),
        strays_every: Duration::from_mins(10),
        strays_after: Duration::from_mins(10),
    };
    /// What is right for a mail server, which may want a letter to come again in some minutes.
    pub const LETTERS: Self = Self {
        calls_max: 16,
        calls_per_organization_max: 8,
        calls_per_destination_max: 4,
        pause_first: Duration::from_secs(2),
        pause_last: Duration::from_mins(5),
        ..Self::DEFAULT
    };
    /// What is right for webhooks. Each has calls of its own, so one that hangs takes none from the others; the pauses are
    /// those for a server that is down.
    pub const WEBHOOKS: Self = Self {
        calls_max: 1_024,
        calls_per_organization_max: usize::MAX,
        calls_per_destination_max: 8,
        pause_first: Duration::from_secs(1),
        pause_last: Duration::from_secs(30),
        ..Self::DEFAULT
    };
    /// What is right for wallets. Each update is two calls to Google, which takes 20 a second from one issuer.
    pub const PASSES: Self = Self {
        calls_max: 64,
        calls_per_destination_max: 4,
        gap_to_destination: Duration::from_millis(125),
        pause_first: Duration::from_secs(1),
        pause_last: Duration::from_mins(10),
        ..Self::DEFAULT
    };
}

/// Carries out the tasks at the cluster's provider whenever this node leads, until it is dropped.
pub async fn run<P: Provider>(cluster: Cluster, provider: Arc<P>, pace: Pace) {
    run_for(cluster, Payees::Cluster(provider), pace).await;
}

/// The same for any accounts.
pub async fn run_for<P: Provider>(cluster: Cluster, payees: Payees<P>, pace: Pace) {
    let payees = &payees;
    let tasks = tasks::Tasks { cluster: &cluster, payees, pace: &pace };
    loop {
        wait_to_lead(&cluster, &pace).await;
        let lead = async {
            tokio::join!(
                outbox::work(&cluster, &tasks, &pace),
                reconcile::ask_after(&cluster, payees, &pace),
                reconcile::end_strays(&cluster, payees, &pace),
            )
        };
        tokio::select! {
            biased;
            () = cluster.wait_until_leads(false) => {}
            _ = lead => {}
        }
    }
}

/// Until when a letter waits for the morning, in ms of cluster time, as things are now; none if it goes at once.
pub type HeldUntil = fn(&State, &Mail, u64) -> Option<u64>;

/// Sends the letters that go by one way whenever this node leads, until it is dropped. `send` hands one to the mail server, or to
/// whatever else takes it, within a time of its own.
pub async fn send_letters<S, F>(cluster: Cluster, (way, send): (Way, S), held_until: HeldUntil, pace: Pace)
where
    S: Fn(Arc<Mail>) -> F + Send + Sync,
    F: Future<Output = Result<(), Failure>> + Send,
{
    let letters = letters::Letters { cluster: &cluster, way, send: &send, held_until, pace: &pace };
    work_while_leading(&cluster, &letters, &pace).await;
}

/// Sends deliveries to webhooks whenever this node leads, until it is dropped. `send` makes one request, within a time of its own.
pub async fn send_webhooks<S, F>(cluster: Cluster, send: S, pace: Pace)
where
    S: Fn(DeliveryId) -> F + Send + Sync,
    F: Future<Output = Sent> + Send,
{
    work_while_leading(&cluster, &webhooks::Webhooks { cluster: &cluster, send: &send, pace: &pace }, &pace).await;
}

/// Keeps passes up to date whenever this node leads, until it is dropped. `tell` tells the wallet of one, within a time of its
/// own; [`Failure::Refused`] means that the pass is gone for good.
pub async fn update_passes<S, F>(cluster: Cluster, tell: S, pace: Pace)
where
    S: Fn(PassId) -> F + Send + Sync,
    F: Future<Output = Result<(), Failure>> + Send,
{
    work_while_leading(&cluster, &passes::Passes { cluster: &cluster, tell: &tell, pace: &pace }, &pace).await;
}

async fn work_while_leading(cluster: &Cluster, kind: &impl outbox::Kind, pace: &Pace) {
    loop {
        wait_to_lead(cluster, pace).await;
        tokio::select! {
            biased;
            () = cluster.wait_until_leads(false) => {}
            () = outbox::work(cluster, kind, pace) => {}
        }
    }
}

/// Waits until this node leads, and knows what whoever led before has reported.
async fn wait_to_lead(cluster: &Cluster, pace: &Pace) {
    loop {
        cluster.wait_until_leads(true).await;
        if cluster.linearizable().await.is_ok() {
            return;
        }
        tokio::time::sleep(pace.pause_first).await;
    }
}
