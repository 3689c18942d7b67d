//! Orders that await a bank transfer: when one may be placed, and how it is paid or ended.

use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::Actor;
use crate::command::rejection::{Conflict, Rejection};
use crate::finance::bank_transfers::{credits, reminders};
use crate::finance::books::tenders::Tender;
use crate::finance::lost_sales;
use crate::finance::money::Currency;
use crate::finance::payments::PlacesAction;
use crate::finance::payments::remote::Remainder;
use crate::finance::payments::reports::set_order_state;
use crate::ids::{CreditId, OrderId, OrganizationId, ShowtimeId};
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::memberships::buying;
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::lines;
use crate::selling::orders::{Order, OrderPart, OrderState, OrderStep, Payment, add_step, answers, change, ownership};
use crate::selling::presales::EarlyHold;
use crate::state::{Context, State};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Transfer {
    /// The deadline that the buyer is given.
    pub pay_by_ms: u64,
    /// When the places are released: the payment deadline plus the account's `grace_days`.
    pub kept_until_ms: u64,
}

/// The kind of an e-mail about a transfer. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TransferMessage {
    /// Payment instructions: the account, the amount and the deadline.
    Instructions,
    /// The same instructions, as a reminder shortly before the deadline.
    DueSoon,
    /// Some money has arrived, but not enough.
    Short,
    /// The order has lapsed unpaid, or was cancelled.
    Ended,
    /// Money has arrived that the order does not need, and will be returned.
    Returning,
    /// The order had counted as paid, but its transfer was taken back.
    Outstanding,
    /// One of the order's showtimes was cancelled, and the order goes on without it.
    Reduced,
    /// Somebody else's credit had paid for the order, and staff have given it back to them.
    CreditRestored,
}

impl Order {
    /// The number in the order's payment reference; `None` unless the order is paid by transfer or on invoice.
    pub fn transfer_code(&self) -> Option<u64> {
        let is_on_invoice = matches!(&self.payment, Payment::Desk(paid) if paid.is_on_invoice())
            || self.imported_debt.is_some()
            || self.exchanges().iter().any(|exchange| exchange.paid.is_on_invoice());
        (self.transfer().is_some() || is_on_invoice).then_some(code(self.id))
    }
}

/// The number that identifies an order in a payment reference: the lowest 40 bits of its id, which are random.
pub const fn code(order: OrderId) -> u64 {
    (order.0 & 0xff_ffff_ffff) as u64
}

impl State {
    /// The deadlines that an order with these parts would get; `None` if it cannot be paid by transfer.
    pub fn transfer_deadlines(
        &self,
        organization: OrganizationId,
        currency: Currency,
        parts: &[OrderPart],
        now_ms: u64,
    ) -> Option<Transfer> {
        let account = self.offered_bank_account(organization).filter(|account| account.currency == currency)?;
        let pay_by_ms = now_ms + u64::from(account.days) * DAY_MS;
        let kept_until_ms = pay_by_ms + u64::from(account.grace_days) * DAY_MS;
        let fits = |id: ShowtimeId| {
            let showtime_parts = parts.iter().filter(|part| part.showtime == id);
            let waiting =
                self.places_awaiting_transfers(id) + showtime_parts.map(|part| part.places.count()).sum::<u32>();
            let limit_percent = u64::from(self.inventory(id)?.plan().places()) * u64::from(account.share);
            let is_in_time = kept_until_ms <= self.showtime(id)?.details.starts_at_ms;
            Some(is_in_time && u64::from(waiting) * 100 <= limit_percent && !self.is_example(id))
        };
        // The buyer could keep presale seats for days, and never pay for the membership that has opened the presale.
        let needs_joining = |part: &OrderPart| {
            let hold = self.hold(part.hold).filter(|_| self.follows(rules_version::BENEFIT_CONDITIONS));
            hold.and_then(|hold| EarlyHold::of(self, hold)).is_some_and(|early| early.needs_joining())
        };
        let is_possible = parts.iter().all(|part| fits(part.showtime) == Some(true) && !needs_joining(part));
        is_possible.then_some(Transfer { pay_by_ms, kept_until_ms })
    }
}

/// Checks that a new order may be paid by transfer, and returns its deadlines.
pub(crate) fn check(state: &State, draft: &OrderDraft<'_>, now_ms: u64) -> Result<Transfer, Rejection> {
    let OrderDraft { id, organization, buyer, total, ref parts } = *draft;
    let transfer = state
        .transfer_deadlines(organization, total.currency, parts, now_ms)
        .ok_or(Conflict::BankTransferNotOffered)?;
    // An unpaid order counts against the allowance, and this one would do so for days.
    if state.follows(rules_version::BENEFIT_CONDITIONS) && buying::takes_from_member(state, draft) {
        return Err(Conflict::MemberJoinsByTransfer.into());
    }
    let newest = state.orders_in_memory_of_address(&buyer.email).take(limits::ORDERS_SCANNED_MAX);
    let unpaid = newest.filter(|order| order.organization == organization && order.awaits_transfer());
    if unpaid.count() >= limits::TRANSFERS_PER_BUYER_MAX {
        return Err(Conflict::TooManyUnpaid.into());
    }
    if state.order_in_memory_by_transfer_code(organization, code(id)).is_some() {
        return Err(Conflict::OrderIdTaken.into());
    }
    Ok(transfer)
}

pub(crate) fn notify(state: &mut State, cx: &mut Context, id: OrderId, kind: TransferMessage) {
    messages::orders::notify_buyer(state, cx, id, MessageKind::BankTransfer(id, kind));
}

/// Sends the payment instructions and schedules a reminder: two days before the deadline, or halfway to it if that is
/// later.
pub(crate) fn begin(state: &mut State, cx: &mut Context, id: OrderId, transfer: Transfer) {
    notify(state, cx, id, TransferMessage::Instructions);
    let lead_time_ms = (transfer.pay_by_ms.saturating_sub(cx.now_ms) / 2).min(limits::TRANSFER_REMINDER_MS);
    reminders::schedule(state, cx, transfer.pay_by_ms - lead_time_ms, id);
}

/// Whether the order can be paid now: it awaits a transfer, or it has lapsed but its places are still free and its
/// showtimes have not begun.
pub(crate) fn can_be_paid(state: &State, order: &Order, now_ms: u64) -> bool {
    let is_upcoming =
        |part: &OrderPart| state.showtime(part.showtime).is_some_and(|showtime| now_ms < showtime.details.starts_at_ms);
    let is_late = order.state == OrderState::Failed && order.transfer().is_some();
    order.awaits_transfer()
        || (is_late && order.parts.iter().all(is_upcoming) && ownership::can_retake_places(state, order))
}

/// Marks the order as paid. The caller has checked the amount and [`can_be_paid`].
pub(crate) fn pay(state: &mut State, cx: &mut Context, actor: Actor, order: &Order) {
    let is_late = order.state == OrderState::Failed;
    let places = if is_late { PlacesAction::RetakeAndSell } else { PlacesAction::Sell };
    set_order_state(state, cx, order, places, OrderState::Paid, |order, now_ms| {
        if is_late && !order.parts.is_empty() {
            add_step(order, now_ms, actor, OrderStep::PlacesRetaken);
        }
        add_step(order, now_ms, actor, OrderStep::Paid);
    });
    lost_sales::changes::settle(state, cx, order.id);
}

/// Ends an order that awaits a transfer, because it has lapsed or was cancelled.
pub(crate) fn end(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, has_lapsed: bool) {
    let (after, step) = if has_lapsed {
        (OrderState::Failed, OrderStep::Lapsed)
    } else {
        (OrderState::Cancelled, OrderStep::Cancelled)
    };
    set_order_state(state, cx, order, PlacesAction::Release, after, |order, now_ms| {
        add_step(order, now_ms, actor, step);
    });
    notify(state, cx, order.id, TransferMessage::Ended);
}

/// Takes the places and extras at a cancelled showtime off an order that has others.
fn reduce(state: &mut State, cx: &mut Context, order: &Order, showtime: ShowtimeId) {
    let (gone, kept): (Vec<_>, Vec<_>) = order.parts.iter().cloned().partition(|part| part.showtime == showtime);
    ownership::release_some(state, cx, order, &gone, &kept);
    let questions = answers::without_showtime(state, order, showtime);
    change(state, cx, order.id, |order, now_ms| {
        let others: Vec<_> =
            order.stored_lines().iter().filter(|one| one.showtime() != Some(showtime)).cloned().collect();
        let mut left = kept.iter().map(|part| part.places.total()).sum::<i64>() + lines::total(&others);
        order.lines = lines::stored(others);
        (order.total.amount, order.parts, order.questions) = (left, kept.into(), questions);
        if let Some(remote) = order.remote_mut() {
            let share = |tender: &Tender| {
                let amount = tender.amount.min(left);
                left -= amount;
                (amount > 0).then(|| Tender { amount, ..tender.clone() })
            };
            remote.gifts = remote.gifts.iter().filter_map(share).collect();
        }
        for part in gone {
            add_step(order, now_ms, Actor::Node, OrderStep::Reduced(part.hold));
        }
    });
    notify(state, cx, order.id, TransferMessage::Reduced);
    // Gift vouchers, or a transfer that was too small, may be enough now.
    credits::pay_from_credits(state, cx, Actor::Node, order.id, CreditId::default());
}

/// Takes a showtime that was cancelled off the orders that await a transfer, and ends those that have no other. If the
/// showtime was moved earlier, caps their deadlines at the new start.
pub(crate) fn on_showtime_changed(state: &mut State, cx: &mut Context, before: &Showtime) {
    let Some(showtime) = state.showtime(before.id).cloned() else { return };
    let is_cancelled = showtime.details.state == ShowtimeState::Cancelled;
    if !is_cancelled && showtime.details.starts_at_ms >= before.details.starts_at_ms {
        return;
    }
    let last_ms = showtime.details.starts_at_ms.max(cx.now_ms);
    let all: Vec<OrderId> = state.awaiting_transfers_at(showtime.id).collect();
    for id in all {
        let Some(order) = state.order(id).cloned() else { continue };
        if is_cancelled && order.showtimes().len() > 1 && state.follows(rules_version::REDUCED_ORDERS) {
            reduce(state, cx, &order, showtime.id);
        } else if is_cancelled {
            end(state, cx, Actor::Node, &order, false);
        } else if order.transfer().is_some_and(|transfer| transfer.kept_until_ms > last_ms) {
            change(state, cx, id, |order, _| {
                if let Some(Remainder::Transfer(transfer)) = order.remote_mut().map(|remote| &mut remote.remainder) {
                    *transfer = Transfer { pay_by_ms: transfer.pay_by_ms.min(last_ms), kept_until_ms: last_ms };
                }
            });
            notify(state, cx, id, TransferMessage::DueSoon);
        }
    }
}
