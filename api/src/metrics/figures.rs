//! The box office in a few numbers, over all organizations. They are counted from the state a few things at a time, so
//! that no change has to wait for the count. Orders are never walked; letters are bounded by `MAILS_MAX`.

use booking::State;
use booking::ids::{MailId, ShowtimeId, TaskId};
use booking::inventory::PlaceState;
use booking::letters::{Delivery, Mail};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::letters::held_until;
use crate::looking::AT_ONCE_MAX;
use crate::time::Time;

/// Totals over all organizations, up to half a second old.
#[derive(Debug, Clone, Serialize, ToSchema)]
#[schema(as = ClusterFigures)]
pub(crate) struct Figures {
    at: Time,
    /// Holds that are active, including reservations.
    pub(super) holds: u64,
    orders: u64,
    pub(super) seats: Seats,
    pub(super) queues: Queues,
    pub(super) payments: Payments,
    pub(super) letters: Letters,
}

/// Seats and places in areas, of past showtimes too.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = SeatFigures)]
pub(super) struct Seats {
    pub(super) free: u64,
    pub(super) held: u64,
    pub(super) sold: u64,
    pub(super) blocked: u64,
}

/// The queues that take people.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = QueueFigures)]
pub(super) struct Queues {
    pub(super) open: u64,
    /// People who have not been admitted yet.
    pub(super) waiting: u64,
    /// People whose turn it is.
    pub(super) inside: u64,
}

/// Open tasks for the payment provider.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = PaymentFigures)]
pub(super) struct Payments {
    pub(super) pending: u64,
    /// In trouble, and still being retried.
    pub(super) failing: u64,
    /// No longer retried: staff must decide.
    pub(super) stuck: u64,
}

/// E-mails, text messages and notifications that have not been sent.
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
#[schema(as = LetterFigures)]
pub(super) struct Letters {
    pub(super) waiting: u64,
    /// No longer retried. They are kept for 30 days.
    pub(super) failed: u64,
    /// The longest wait among those that somebody expects now, such as tickets. 0 if nothing is set up to send them.
    pub(super) delay_seconds: u64,
}

impl Figures {
    pub(super) async fn count(app: &App) -> Self {
        let now_ms = app.now_ms();
        let (orders, queues) = {
            let state = app.cluster.state();
            (state.orders_len() as u64, Queues::count(&state, now_ms))
        };
        let (seats, holds) = Seats::count(app).await;
        let (payments, letters) = (Payments::count(app).await, Letters::count(app, now_ms).await);
        Self { at: Time(now_ms), holds, orders, seats, queues, payments, letters }
    }
}

/// Calls `step` with the state until it no longer returns a key to go on from. Other work runs between the steps.
async fn in_steps<K>(app: &App, mut from: K, mut step: impl FnMut(&State, K) -> Option<K>) {
    loop {
        let Some(next) = step(&app.cluster.state(), from) else { return };
        from = next;
        tokio::task::yield_now().await;
    }
}

impl Seats {
    /// The seats, and the active holds.
    async fn count(app: &App) -> (Self, u64) {
        let (mut seats, mut holds) = (Self::default(), 0);
        in_steps(app, (0, ShowtimeId(0)), |state, from| {
            let mut showtimes = state.showtimes_by_start(None, from, u64::MAX);
            for showtime in showtimes.by_ref().take(AT_ONCE_MAX) {
                let Some(inventory) = state.inventory(showtime.id) else { continue };
                let of = |place| u64::from(inventory.total().of(place));
                seats.free += of(PlaceState::Free);
                seats.held += of(PlaceState::Held);
                seats.sold += of(PlaceState::Sold);
                seats.blocked += of(PlaceState::Blocked);
                if of(PlaceState::Held) > 0 {
                    holds += state.active_holds(showtime.id).count() as u64;
                }
            }
            showtimes.next().map(|next| (next.details.starts_at_ms, next.id))
        })
        .await;
        (seats, holds)
    }
}

impl Queues {
    fn count(state: &State, now_ms: u64) -> Self {
        let mut queues = Self::default();
        for (_, queue) in state.queues().filter(|(id, _)| state.queue_phase(*id, now_ms).takes_people()) {
            queues.open += 1;
            queues.waiting += u64::from(queue.waiting());
            queues.inside += u64::from(state.people_inside(queue, now_ms));
        }
        queues
    }
}

impl Payments {
    async fn count(app: &App) -> Self {
        let mut payments = Self::default();
        in_steps(app, TaskId(0), |state, from| {
            let mut tasks = state.tasks(from);
            for task in tasks.by_ref().take(AT_ONCE_MAX) {
                match &task.trouble {
                    None => payments.pending += 1,
                    Some(trouble) if trouble.for_good => payments.stuck += 1,
                    Some(_) => payments.failing += 1,
                }
            }
            tasks.next().map(|next| next.id)
        })
        .await;
        payments
    }
}

impl Letters {
    async fn count(app: &App, now_ms: u64) -> Self {
        let mut letters = Self::default();
        in_steps(app, MailId(0), |state, from| {
            let mut mails = state.mails(from);
            for mail in mails.by_ref().take(AT_ONCE_MAX) {
                match mail.delivery {
                    Delivery::Sent { .. } => {}
                    Delivery::Failed { .. } => letters.failed += 1,
                    Delivery::Waiting => {
                        letters.waiting += 1;
                        let waited = now_ms.saturating_sub(mail.since_ms) / 1_000;
                        if waited > letters.delay_seconds && is_expected(app, state, mail, now_ms) {
                            letters.delay_seconds = waited;
                        }
                    }
                }
            }
            mails.next().map(|next| next.id)
        })
        .await;
        letters
    }
}

/// Whether a letter should go out at once: it can be sent, is not one of a bulk, and is not held back for the night.
fn is_expected(app: &App, state: &State, mail: &Mail, now_ms: u64) -> bool {
    !mail.letter.can_wait() && app.config.sends(mail.way()) && held_until(state, mail, now_ms).is_none()
}
