//! Totals over all organizations. They are counted from the state in chunks, so that writes do not wait for the count.
//! Counting is quick: orders are never iterated, and the outbox has a size limit.

use booking::State;
use booking::ids::{MessageId, ShowtimeId, TaskId};
use booking::messages::{DeliveryStatus, Message};
use booking::selling::inventory::PlaceState;
use composer::held_until;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::scan::CHUNK_LEN;
use crate::json::time::Time;
use crate::messages::pauses::{self, PauseJson};

/// Totals over all organizations, up to half a second old.
#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = ClusterFigures)]
pub(crate) struct Figures {
    at: Time,
    /// Holds that are active, including reservations.
    pub(super) holds: u64,
    orders: u64,
    pub(super) seats: SeatFigures,
    pub(super) queues: QueueFigures,
    pub(super) payments: PaymentFigures,
    pub(super) letters: MessageFigures,
}

/// Numbers of seats and of places in areas by state, over all showtimes including past ones.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = SeatFigures)]
pub(super) struct SeatFigures {
    pub(super) free: u64,
    pub(super) held: u64,
    pub(super) sold: u64,
    pub(super) blocked: u64,
}

/// Totals over the queues that people can currently join.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = QueueFigures)]
pub(super) struct QueueFigures {
    pub(super) open: u64,
    /// People who have not been admitted yet.
    pub(super) waiting: u64,
    /// People who have been admitted and may buy now.
    pub(super) inside: u64,
}

/// Open tasks for the payment provider, and what stops payments and refunds.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = PaymentFigures)]
pub(super) struct PaymentFigures {
    pub(super) pending: u64,
    /// Failed, and still being retried.
    pub(super) failing: u64,
    /// No longer retried: staff must decide.
    pub(super) stuck: u64,
    /// Refunds that the provider holds back until the account's balance covers them.
    pub(super) refunds_awaiting_balance: u64,
    /// Payments that the provider has refused to start, since it last started one for the same organization.
    pub(super) refusals: u64,
    /// Organizations whose account cannot charge.
    pub(super) cannot_charge: u64,
}

/// E-mails, text messages and notifications that have not been sent.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = LetterFigures)]
pub(super) struct MessageFigures {
    pub(super) waiting: u64,
    /// No longer retried. They are kept for 30 days. Those that were no longer relevant do not count.
    pub(super) failed: u64,
    /// The longest wait among urgent messages, such as tickets. Messages for a channel that is not configured do not
    /// count.
    pub(super) delay_seconds: u64,
    /// The channels on which no messages go out for now.
    pub(super) pauses: Vec<PauseJson>,
}

impl Figures {
    pub(super) async fn count(app: &App) -> Self {
        let now_ms = app.now_ms();
        let (orders, queues) = {
            let state = app.cluster.state();
            (state.orders_len() as u64, QueueFigures::count(&state, now_ms))
        };
        let (seats, holds) = SeatFigures::count(app).await;
        let (payments, messages) = (PaymentFigures::count(app).await, MessageFigures::count(app, now_ms).await);
        Self { at: Time(now_ms), holds, orders, seats, queues, payments, letters: messages }
    }
}

/// Calls `step` with the state until it returns no key to continue from. Yields to other tasks between steps.
pub(crate) async fn in_steps<K>(app: &App, mut from: K, mut step: impl FnMut(&State, K) -> Option<K>) {
    loop {
        let Some(next) = step(&app.cluster.state(), from) else { return };
        from = next;
        tokio::task::yield_now().await;
    }
}

impl SeatFigures {
    /// Counts the seats and the active holds.
    async fn count(app: &App) -> (Self, u64) {
        let (mut seats, mut holds) = (Self::default(), 0);
        in_steps(app, (0, ShowtimeId(0)), |state, from| {
            let mut showtimes = state.showtimes_by_start(None, from, u64::MAX);
            for showtime in showtimes.by_ref().take(CHUNK_LEN) {
                let Some(inventory) = state.inventory(showtime.id) else { continue };
                let count_in = |place| u64::from(inventory.total().get(place));
                seats.free += count_in(PlaceState::Free);
                seats.held += count_in(PlaceState::Held);
                seats.sold += count_in(PlaceState::Sold);
                seats.blocked += count_in(PlaceState::Blocked);
                if count_in(PlaceState::Held) > 0 {
                    holds += state.active_holds(showtime.id).count() as u64;
                }
            }
            showtimes.next().map(|next| (next.details.starts_at_ms, next.id))
        })
        .await;
        (seats, holds)
    }
}

impl QueueFigures {
    fn count(state: &State, now_ms: u64) -> Self {
        let mut queues = Self::default();
        for (_, queue) in state
            .queues()
            .filter(|(id, _)| state.line_phase(*id, booking::selling::queues::Line::Members, now_ms).is_joinable())
        {
            queues.open += 1;
            queues.waiting += u64::from(queue.waiting());
            queues.inside += u64::from(state.people_inside(queue, now_ms));
        }
        queues
    }
}

impl PaymentFigures {
    async fn count(app: &App) -> Self {
        let mut payments = Self::default();
        for (_, merchant) in app.cluster.state().merchants_with_alerts() {
            payments.refusals += merchant.refusals.as_ref().map_or(0, |refusals| u64::from(refusals.count));
            payments.cannot_charge += u64::from(merchant.account_problem.is_some());
        }
        in_steps(app, TaskId(0), |state, from| {
            let mut tasks = state.tasks(from);
            for task in tasks.by_ref().take(CHUNK_LEN) {
                payments.refunds_awaiting_balance += u64::from(task.lacks_balance_since_ms().is_some());
                match &task.error {
                    None => payments.pending += 1,
                    Some(error) if error.is_permanent => payments.stuck += 1,
                    Some(_) => payments.failing += 1,
                }
            }
            tasks.next().map(|next| next.id)
        })
        .await;
        payments
    }
}

pub(crate) async fn failing_payment_tasks(app: &App) -> u64 {
    PaymentFigures::count(app).await.failing
}

impl MessageFigures {
    async fn count(app: &App, now_ms: u64) -> Self {
        let mut messages = Self { pauses: pauses::current(app, &app.cluster.state()), ..Self::default() };
        in_steps(app, MessageId(0), |state, from| {
            let mut remaining = state.messages_from(from);
            for message in remaining.by_ref().take(CHUNK_LEN) {
                match &message.delivery {
                    DeliveryStatus::Sent { .. } => {}
                    DeliveryStatus::Failed { reason, .. } => {
                        messages.failed += u64::from(**reason != *booking::messages::NO_LONGER_RELEVANT);
                    }
                    DeliveryStatus::Waiting => {
                        messages.waiting += 1;
                        let waited = now_ms.saturating_sub(message.queued_at_ms) / 1_000;
                        if waited > messages.delay_seconds && is_urgent(app, state, message, now_ms) {
                            messages.delay_seconds = waited;
                        }
                    }
                }
            }
            remaining.next().map(|next| next.id)
        })
        .await;
        messages
    }
}

/// Whether a message should go out at once: its channel is configured, it is not bulk mail, and it is not deferred by
/// quiet hours.
fn is_urgent(app: &App, state: &State, message: &Message, now_ms: u64) -> bool {
    !message.kind.is_bulk()
        && app.config.sends(state, message.channel())
        && held_until(state, message, now_ms).is_none()
}
