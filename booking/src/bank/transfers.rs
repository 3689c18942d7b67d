//! Orders that wait for a bank transfer: who may place one, and how it is paid or ends.

use serde::{Deserialize, Serialize};

use crate::bank::reminders;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::Actor;
use crate::ids::{OrderId, OrganizationId, ShowtimeId};
use crate::letters::{self, Letter};
use crate::limits::{self, DAY_MS};
use crate::money::Currency;
use crate::orders::draft::Draft;
use crate::orders::{Order, OrderPart, OrderState, OrderStep, Payment, add_step, change, owning};
use crate::payments::Places;
use crate::payments::remote::Rest;
use crate::payments::reports::turn;
use crate::rejection::{Conflict, Rejection};
use crate::state::{Context, State};

/// The deadlines of a transfer, in ms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Transfer {
    /// What the buyer is told.
    pub pay_by_ms: u64,
    /// When the places are released.
    pub kept_until_ms: u64,
}

/// What an e-mail about a transfer says. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Told {
    /// Where to send how much, and by when.
    Awaited,
    /// The same, because it is due soon.
    DueSoon,
    /// Some has arrived, but not enough.
    Short,
    /// The time is up, or the order was cancelled.
    Ended,
    /// Money has arrived that pays for nothing, and will be sent back.
    Returning,
}

impl Order {
    /// The number in the reference of its transfer: 40 of the random bits of its id. None unless it is paid by transfer
    /// or on invoice.
    pub fn transfer_code(&self) -> Option<u64> {
        let is_on_invoice = matches!(&self.payment, Payment::Desk(paid) if paid.is_on_invoice());
        (self.transfer().is_some() || is_on_invoice).then_some(code(self.id))
    }
}

/// The number that an order has in the reference of a transfer.
pub const fn code(order: OrderId) -> u64 {
    (order.0 & 0xff_ffff_ffff) as u64
}

impl State {
    /// The deadlines that an order for these parts would get; none if it cannot be paid by transfer.
    pub fn transfer_for(
        &self,
        of: OrganizationId,
        currency: Currency,
        parts: &[OrderPart],
        now_ms: u64,
    ) -> Option<Transfer> {
        let account = self.bank_account(of).filter(|account| account.is_offered && account.currency == currency)?;
        let pay_by_ms = now_ms + u64::from(account.days) * DAY_MS;
        let kept_until_ms = pay_by_ms + u64::from(account.grace_days) * DAY_MS;
        let fits = |id: ShowtimeId| {
            let here = parts.iter().filter(|part| part.showtime == id);
            let waiting = self.places_awaiting_transfers(id) + here.map(|part| part.places.count()).sum::<u32>();
            let room = u64::from(self.inventory(id)?.plan().places()) * u64::from(account.share);
            let is_in_time = kept_until_ms <= self.showtime(id)?.details.starts_at_ms;
            Some(is_in_time && u64::from(waiting) * 100 <= room && !self.is_example(id))
        };
        parts.iter().all(|part| fits(part.showtime) == Some(true)).then_some(Transfer { pay_by_ms, kept_until_ms })
    }
}

/// Checks that an order may wait for a transfer.
pub(crate) fn check(state: &State, draft: &Draft<'_>, now_ms: u64) -> Result<Transfer, Rejection> {
    let Draft { id, organization, buyer, total, ref parts } = *draft;
    let transfer =
        state.transfer_for(organization, total.currency, parts, now_ms).ok_or(Conflict::TransferNotOffered)?;
    let newest = state.orders_of_address(&buyer.email).take(limits::ORDERS_LOOKED_AT_MAX);
    let unpaid = newest.filter(|order| order.organization == organization && order.awaits_transfer());
    if unpaid.count() >= limits::TRANSFERS_PER_BUYER_MAX {
        return Err(Conflict::TooManyUnpaid.into());
    }
    if state.order_by_transfer_code(organization, code(id)).is_some() {
        return Err(Conflict::OrderIdTaken.into());
    }
    Ok(transfer)
}

pub(crate) fn write(state: &mut State, cx: &mut Context, id: OrderId, told: Told) {
    letters::orders::tell(state, cx, id, Letter::Transfer(id, told));
}

/// Tells the buyer how to pay, and again when it is due soon: two days before, or halfway there if that is later.
pub(crate) fn begin(state: &mut State, cx: &mut Context, id: OrderId, transfer: Transfer) {
    write(state, cx, id, Told::Awaited);
    let notice_ms = (transfer.pay_by_ms.saturating_sub(cx.now_ms) / 2).min(limits::TRANSFER_NOTICE_MS);
    reminders::set(state, cx, transfer.pay_by_ms - notice_ms, id);
}

/// Whether enough money would pay the order now.
pub(crate) fn can_be_paid(state: &State, order: &Order, now_ms: u64) -> bool {
    let comes = |part: &OrderPart| state.showtime(part.showtime).is_some_and(|of| now_ms < of.details.starts_at_ms);
    let is_late = order.state == OrderState::Failed && order.transfer().is_some();
    order.awaits_transfer() || (is_late && order.parts.iter().all(comes) && owning::can_be_taken_again(state, order))
}

/// The money is there, and [`can_be_paid`] holds.
pub(crate) fn pay(state: &mut State, cx: &mut Context, actor: Actor, order: &Order) {
    let is_late = order.state == OrderState::Failed;
    let places = if is_late { Places::TakeAndSell } else { Places::Sell };
    turn(state, cx, order, (places, OrderState::Paid), |order, now_ms| {
        if is_late && !order.parts.is_empty() {
            add_step(order, now_ms, actor, OrderStep::PlacesTakenAgain);
        }
        add_step(order, now_ms, actor, OrderStep::Paid);
    });
}

/// Ends an order that awaits a transfer, because its time is up or because it is given up.
pub(crate) fn end(state: &mut State, cx: &mut Context, actor: Actor, order: &Order, has_lapsed: bool) {
    let (after, step) = if has_lapsed {
        (OrderState::Failed, OrderStep::Lapsed)
    } else {
        (OrderState::Cancelled, OrderStep::Cancelled)
    };
    turn(state, cx, order, (Places::GiveBack, after), |order, now_ms| add_step(order, now_ms, actor, step));
    write(state, cx, order.id, Told::Ended);
}

/// A showtime was changed. Its unpaid orders end if it is cancelled, and are not kept beyond its start if it is earlier now.
pub(crate) fn follow(state: &mut State, cx: &mut Context, before: &Showtime) {
    let Some(showtime) = state.showtime(before.id).cloned() else { return };
    let is_cancelled = showtime.details.state == ShowtimeState::Cancelled;
    if !is_cancelled && showtime.details.starts_at_ms >= before.details.starts_at_ms {
        return;
    }
    let last_ms = showtime.details.starts_at_ms.max(cx.now_ms);
    let all: Vec<OrderId> = state.awaiting_transfers_at(showtime.id).collect();
    for id in all {
        let Some(order) = state.order(id).cloned() else { continue };
        if is_cancelled {
            end(state, cx, Actor::Node, &order, false);
        } else if order.transfer().is_some_and(|transfer| transfer.kept_until_ms > last_ms) {
            change(state, cx, id, |order, _| {
                if let Some(Rest::Transfer(transfer)) = order.remote_mut().map(|remote| &mut remote.rest) {
                    *transfer = Transfer { pay_by_ms: transfer.pay_by_ms.min(last_ms), kept_until_ms: last_ms };
                }
            });
            write(state, cx, id, Told::DueSoon);
        }
    }
}
