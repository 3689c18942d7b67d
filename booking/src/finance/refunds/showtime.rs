//! Refunds all tickets and extras of a cancelled showtime, a bounded number per tick, by ascending order id. Progress
//! is stored in the showtime's record, so a new leader can continue. The work pauses while the organization has
//! `REFUNDS_PENDING_MAX` refunds that the provider has not accepted yet.

use super::{NewRefund, choice, lines};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

use crate::catalogue::showtimes::{change_refunding, set_choice};
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, RefundShowtime, text};
use crate::finance::gift_vouchers::shop;
use crate::finance::refunds::{Fees, start_refund};
use crate::ids::{OrderId, RefundId, ShowtimeId};
use crate::operations::archive::ArchiveKey;
use crate::rules_version::SHOWTIME_CHANGES;
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{OrderState, Ticket};
use crate::state::{Context, State};
use crate::{Added, limits};

/// The progress of refunding a cancelled showtime.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RefundProgress {
    /// Whether the organization keeps the fees instead of refunding them.
    pub keeps_fees: bool,
    /// Shown on receipts.
    pub reason: Box<str>,
    /// Who started the refunds.
    pub by: Actor,
    /// The last order that has been processed.
    pub last_order: OrderId,
    /// The number of orders refunded so far.
    pub orders: u32,
    /// The number of tickets refunded so far.
    pub tickets: u32,
    pub since_ms: u64,
    /// When the last order was processed. Some of the money may still be on its way.
    pub done_at_ms: Option<u64>,
    /// Present if buyers get credit. The codes of their gift vouchers are derived from it.
    pub credit_secret: Added<u128, 10>,
}

impl RefundProgress {
    /// Starts from the first order again, mainly to catch orders that were paid at the last moment.
    pub(super) fn new(showtime: &Showtime, by: Actor, reason: &str, now_ms: u64) -> Self {
        let before = showtime.refunding.as_deref();
        Self {
            keeps_fees: false,
            reason: reason.into(),
            by,
            last_order: OrderId(0),
            orders: before.map_or(0, |r| r.orders),
            tickets: before.map_or(0, |r| r.tickets),
            since_ms: now_ms,
            done_at_ms: None,
            credit_secret: Added(None),
        }
    }
}

pub(super) fn start(state: &mut State, cx: &mut Context, showtime: ShowtimeId, progress: RefundProgress) {
    change_refunding(state, cx, showtime, |stored| *stored = Some(Box::new(progress)));
}

pub(crate) fn begin(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RefundShowtime,
) -> Result<Arc<Showtime>, Rejection> {
    text::at_most("reason", &c.reason, limits::REASON_CHARS_MAX)?;
    let showtime = state.showtime(c.showtime).filter(|s| s.organization == c.organization);
    let showtime = showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
    if showtime.details.state != ShowtimeState::Cancelled {
        return Err(Conflict::ShowtimeNotCancelled.into());
    }
    if showtime.refunding.as_ref().is_some_and(|refunding| refunding.done_at_ms.is_none()) {
        return Err(Conflict::RefundsInProgress.into());
    }
    state.require_in_memory([ArchiveKey::Showtime(c.showtime)])?;
    let progress = RefundProgress::new(showtime, actor, &c.reason, cx.now_ms);
    if showtime.choice.is_some() {
        set_choice(state, cx, c.showtime, None);
    }
    start(state, cx, c.showtime, RefundProgress { keeps_fees: c.keeps_fees, ..progress });
    state.showtime(c.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))
}

/// Whether there are orders to refund and the provider's backlog has room for them.
pub(crate) fn is_due(state: &State) -> bool {
    next_showtime(state).is_some()
}

/// The first showtime whose organization can start more refunds, and how many it can start.
fn next_showtime(state: &State) -> Option<(ShowtimeId, usize)> {
    let room = |id: ShowtimeId| {
        // Only valid tickets are told of the cancellation, so that comes first.
        let is_told = |showtime: &&Arc<Showtime>| showtime.notifying.is_none() || !state.follows(SHOWTIME_CHANGES);
        let showtime = state.showtime(id).filter(is_told)?;
        showtime.refunding.as_ref().filter(|progress| !state.is_paused_by_restore(progress.since_ms))?;
        let organization = showtime.organization;
        // Throttled per organization. Refunds that the provider has accepted do not count.
        let room = limits::REFUNDS_PENDING_MAX.saturating_sub(state.refunds_pending(organization) as usize);
        (room > 0).then_some((id, room))
    };
    state.showtimes_being_refunded().find_map(room)
}

/// If an order is paid after the refund run of its cancelled showtime has passed its id, moves the run back so that the
/// order is refunded too.
pub(crate) fn rewind_for_late_payment(
    state: &mut State,
    cx: &mut Context,
    order: OrderId,
    showtimes: impl Iterator<Item = ShowtimeId>,
) {
    for id in showtimes {
        let found = state.showtime(id);
        if found.is_none_or(|showtime| showtime.refunding.as_ref().is_none_or(|r| r.last_order < order)) {
            continue;
        }
        change_refunding(state, cx, id, |stored| {
            if let Some(stored) = stored {
                stored.last_order = OrderId(order.0.saturating_sub(1));
                stored.done_at_ms = None;
            }
        });
    }
}

/// Refunds the next batch of orders.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let Some((id, room)) = next_showtime(state) else { return };
    let Some(refunding) = state.showtime(id).and_then(|s| s.refunding.clone()) else { return };
    let limit = room.min(limits::REFUNDED_PER_TICK_MAX);
    let rest = OrderId(refunding.last_order.0.saturating_add(1))..=OrderId(u128::MAX);
    let next: Vec<OrderId> = state.orders_of_showtime_within(id, rest).map(|order| order.id).take(limit + 1).collect();
    let (mut last_order, mut orders, mut tickets) = (refunding.last_order, 0, 0);
    for order in next.iter().take(limit) {
        let refunded = refund_order(state, cx, id, *order, &refunding);
        last_order = *order;
        orders += u32::from(refunded > 0);
        tickets += refunded;
        if tickets as usize >= limits::TICKETS_REFUNDED_PER_TICK_MAX {
            break;
        }
    }
    let done = next.last().is_none_or(|last| *last == last_order);
    let now_ms = cx.now_ms;
    change_refunding(state, cx, id, |stored| {
        if let Some(stored) = stored {
            stored.last_order = last_order;
            stored.orders += orders;
            stored.tickets += tickets;
            stored.done_at_ms = done.then_some(now_ms);
        }
    });
}

/// Refunds an order's tickets and extras for the showtime, and returns how many tickets there were.
fn refund_order(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    id: OrderId,
    progress: &RefundProgress,
) -> u32 {
    let paid = state.order(id).filter(|order| matches!(order.state, OrderState::Paid | OrderState::PartlyRefunded));
    let Some(order) = paid.cloned() else { return 0 };
    let is_refundable = |ticket: &&Ticket| {
        let part = order.parts.get(usize::from(ticket.part));
        ticket.is_paid_for() && part.is_some_and(|part| part.showtime == showtime)
    };
    let tickets: Vec<Ticket> = order.tickets.iter().filter(is_refundable).cloned().collect();
    let extras = lines::at_showtime(state, &order, showtime);
    // The limit of refunds per order is not checked here: each of its showtimes adds at most one more.
    if tickets.is_empty() && extras.is_empty() {
        return 0;
    }
    let refund = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
    cx.refunds_created += 1;
    // A buyer without an address would never learn the code, so their money waits at the box office instead.
    let credit = progress.credit_secret.filter(|_| !order.buyer.email.is_empty());
    let credit = credit.map(|secret| choice::credit_voucher(secret, refund));
    let credit = credit.filter(|gift| shop::check_refund_to_gift(state, &order, gift).is_ok());
    start_refund(
        state,
        cx,
        progress.by,
        &order,
        &tickets,
        NewRefund {
            id: refund,
            fees: Fees::kept_if(progress.keeps_fees),
            reason: &progress.reason,
            lines: Some(&extras),
        },
        credit.as_ref(),
    );
    tickets.len() as u32
}
