//! A buyer's withdrawal from the online purchase of a gift voucher (Articles 9 and 11a of Directive 2011/83/EU).
//! Tickets for a date are exempt from that right.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancelOrder, SendWithdrawalLinks, WithdrawOrder};
use crate::finance::payments;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund};
use crate::identity::accounts::check_email;
use crate::ids::{GiftId, RefundId};
use crate::limits::{self, DAY_MS};
use crate::messages::{self, MessageKind};
use crate::selling::orders::{Order, OrderState, OrderStep, add_step, change};
use crate::state::{Context, State};

/// The rules know no time zones. Counting from the day that it is at UTC+3 until midnight UTC gives buyers anywhere in
/// Europe at least their full period.
const EASTERNMOST_OFFSET_MS: u64 = 3 * 3_600_000;

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum WithdrawalMessage {
    /// Links to the withdrawal page, for all of the recipient's open orders with the organization.
    Links,
    /// The acknowledgement of receipt.
    Received,
}

/// Whether the buyer of a gift voucher can withdraw now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WithdrawalStatus {
    /// The amount that would be refunded, in minor units; 0 for an unpaid order.
    Open {
        refund: i64,
    },
    Withdrawn {
        at_ms: u64,
    },
    /// The order was cancelled, failed or was refunded by staff.
    Closed,
    Expired,
    /// The payment is being captured, which takes moments.
    BeingPaid,
    /// An unpaid order has reserved part of the balance.
    Reserved,
    Spent,
}

/// The end of the period for a voucher that was delivered at the given time. The day of delivery does not count, and a
/// period that would end on a weekend ends on Monday.
fn period_end_ms(delivered_at_ms: u64) -> u64 {
    let last_day = delivered_at_ms.saturating_add(EASTERNMOST_OFFSET_MS) / DAY_MS + limits::WITHDRAWAL_DAYS;
    // Day 0 was a Thursday, so 2 is a Saturday and 3 a Sunday.
    let days_to_monday = match last_day % 7 {
        2 => 2,
        3 => 1,
        _ => 0,
    };
    (last_day + days_to_monday + 1).saturating_mul(DAY_MS)
}

impl Order {
    fn time_of_step(&self, wanted: &OrderStep) -> Option<u64> {
        self.history.iter().find(|(.., step)| step == wanted).map(|(at_ms, ..)| *at_ms)
    }

    /// A sale at the desk is no distance contract. An unpaid basket is cancelled as a whole instead.
    fn withdrawable_gift(&self) -> Option<GiftId> {
        let has_right = !self.payment.is_at_desk() && (self.is_only_gift() || self.was_paid());
        self.gift_purchase().filter(|_| has_right).map(|purchase| purchase.gift.id)
    }

    /// The state of the order as far as its gift voucher is concerned.
    fn gift_state(&self) -> OrderState {
        let is_left = self.gift_line().is_some_and(|(nth, _)| self.left_of_line(nth) > 0);
        if self.state == OrderState::PartlyRefunded && is_left { OrderState::Paid } else { self.state }
    }

    pub fn withdrawn_at_ms(&self) -> Option<u64> {
        self.time_of_step(&OrderStep::Withdrawn)
    }

    /// The midnight UTC at which the right of withdrawal ends. `None` without that right, and until the voucher is
    /// delivered.
    pub fn withdrawal_ends_at_ms(&self) -> Option<u64> {
        self.withdrawable_gift().and_then(|_| self.withdrawal_period_end_ms())
    }

    /// The same, whether or not the order has anything that can be withdrawn from.
    pub(crate) fn withdrawal_period_end_ms(&self) -> Option<u64> {
        self.time_of_step(&OrderStep::Paid).map(period_end_ms)
    }
}

impl State {
    /// `None` if the order has no gift voucher that could ever be withdrawn from.
    pub fn withdrawal_status(&self, order: &Order, now_ms: u64) -> Option<WithdrawalStatus> {
        let gift = self.current_gift(order.withdrawable_gift()?);
        if let Some(at_ms) = order.withdrawn_at_ms() {
            return Some(WithdrawalStatus::Withdrawn { at_ms });
        }
        let is_late = order.withdrawal_ends_at_ms().is_some_and(|end_ms| now_ms >= end_ms);
        Some(match order.gift_state() {
            OrderState::Pending if order.lapses_at_ms().is_none() => WithdrawalStatus::BeingPaid,
            OrderState::Pending => WithdrawalStatus::Open { refund: 0 },
            OrderState::Paid if is_late => WithdrawalStatus::Expired,
            OrderState::Paid if self.reserved_gift_amount(gift) > 0 => WithdrawalStatus::Reserved,
            OrderState::Paid => match self.unspent_purchase(order) {
                0 => WithdrawalStatus::Spent,
                refund => WithdrawalStatus::Open { refund },
            },
            OrderState::PartlyRefunded | OrderState::Refunded | OrderState::Cancelled | OrderState::Failed => {
                WithdrawalStatus::Closed
            }
        })
    }

    /// What is left of the gift voucher that an order bought, in minor units. Refunds of other orders can raise the
    /// balance above the price, but that part never turns into money.
    pub(crate) fn unspent_purchase(&self, order: &Order) -> i64 {
        let gift = order.gift_purchase().and_then(|purchase| self.gift(self.current_gift(purchase.gift.id)));
        gift.zip(order.gift_line()).map_or(0, |(gift, (_, price))| gift.balance.min(price).max(0))
    }

    /// The gift voucher orders of an e-mail address that are still in their withdrawal period, newest first.
    pub fn orders_in_withdrawal_period<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let now_ms = self.now_ms();
        let newest = self.orders_in_memory_of_address(email).take(limits::ORDERS_SCANNED_MAX);
        let live = newest.filter(|order| matches!(order.gift_state(), OrderState::Pending | OrderState::Paid));
        let gifts = live.filter(|order| order.withdrawable_gift().is_some());
        let open = gifts.filter(move |order| order.withdrawal_ends_at_ms().is_none_or(|end_ms| now_ms < end_ms));
        open.take(limits::ORDER_LOOKUP_RESULTS_MAX)
    }
}

/// Records and acknowledges the withdrawal. Cancels an unpaid order; refunds what is left of a paid one, which voids
/// the voucher. Withdrawing again changes nothing.
pub(crate) fn withdraw(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &WithdrawOrder,
) -> Result<Arc<Order>, Rejection> {
    let order = refunds::find(state, c.order, c.organization)?;
    match state.withdrawal_status(&order, cx.now_ms).ok_or(Conflict::NoRightOfWithdrawal)? {
        WithdrawalStatus::Open { .. } => {}
        WithdrawalStatus::Withdrawn { .. } => return Ok(order),
        WithdrawalStatus::Closed => return Err(Conflict::NothingToWithdraw.into()),
        WithdrawalStatus::Expired => return Err(Conflict::WithdrawalTooLate.into()),
        WithdrawalStatus::BeingPaid => return Err(Conflict::OrderBeingPaid.into()),
        WithdrawalStatus::Reserved => return Err(Conflict::GiftReserved.into()),
        WithdrawalStatus::Spent => return Err(Conflict::GiftInUse.into()),
    }
    end_order(state, cx, actor, &order, c.refund, Some(MessageKind::Withdrawal(order.id, WithdrawalMessage::Received)))
}

/// Carries out a withdrawal that is open.
pub(crate) fn end_order(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    refund: RefundId,
    acknowledgement: Option<MessageKind>,
) -> Result<Arc<Order>, Rejection> {
    change(state, cx, order.id, |order, now_ms| add_step(order, now_ms, actor, OrderStep::Withdrawn));
    if let Some(kind) = acknowledgement {
        messages::orders::notify_buyer(state, cx, order.id, kind);
    }
    if order.state == OrderState::Pending {
        let cancel = CancelOrder { order: order.id, organization: None, refund, reason: Box::default() };
        return payments::reports::cancel(state, cx, actor, &cancel);
    }
    let gift = order.gift_line().and_then(|(nth, _)| LineRefund::rest_of(state, order, nth));
    let refund = NewRefund { id: refund, fees: Fees::Returned, reason: "", lines: Some(gift.as_slice()) };
    refunds::start_refund(state, cx, actor, order, &[], refund, None);
    refunds::find(state, order.id, None)
}

/// Sends one e-mail for each organization from which the address can still withdraw. The reply does not reveal whether
/// there is any.
pub(crate) fn send_links(state: &mut State, cx: &mut Context, c: &SendWithdrawalLinks) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    let mut newest = BTreeMap::new();
    for order in state.orders_in_withdrawal_period(&c.email) {
        newest.entry(order.organization).or_insert(order.id);
    }
    let since_ms = cx.now_ms.saturating_sub(limits::ORDER_LOOKUP_WINDOW_MS);
    for order in newest.into_values() {
        let kind = MessageKind::Withdrawal(order, WithdrawalMessage::Links);
        let recent = state.messages_of_order(order).rev().take_while(|message| message.created_at_ms > since_ms);
        if recent.filter(|message| message.kind == kind).count() < limits::ORDER_LOOKUPS_MAX {
            messages::orders::notify_buyer(state, cx, order, kind);
        }
    }
    Ok(())
}
