//! Where an order stands for its buyer. Pages and e-mails put this into words, and do not work it out again.

use crate::catalogue::ShowtimeState;
use crate::finance::payments::OnlineState;
use crate::finance::refunds::{Refund, RefundCause, RefundState};
use crate::selling::orders::{Order, OrderState, OrderStep, Ticket, ownership};
use crate::selling::packages::{SeasonSeat, SeasonTicketState};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderStatus {
    /// The provider's page is not there yet.
    Starting,
    Unpaid,
    /// The buyer can try again.
    Declined,
    Confirming,
    AwaitingTransfer,
    TimedOut,
    TransferMissed,
    /// The provider has ended the payment.
    Failed,
    /// Nothing has been paid back, because nothing was paid or staff have yet to do so.
    Cancelled,
    PartlyCancelled,
    /// All its showtimes were cancelled, and it has not been refunded.
    CalledOff,
    Booked,
    PassedOn,
    ExchangeUnpaid,
    OnResale,
    Refunded,
    PartlyRefunded,
    RefundFailed,
    Credited,
    /// To the gift vouchers that paid.
    ReturnedToVoucher,
    Donated,
    SubscriptionCancelled,
}

fn is_of_exchange(refund: &Refund) -> bool {
    matches!(*refund.cause, Some(RefundCause::Exchange(_)))
}

fn pending_status(order: &Order) -> OrderStatus {
    let Some(online) = order.online() else { return OrderStatus::AwaitingTransfer };
    if matches!(online.state(), OnlineState::Capturing | OnlineState::Captured) {
        OrderStatus::Confirming
    } else if online.declined().is_some() {
        OrderStatus::Declined
    } else if online.state() == OnlineState::Creating {
        OrderStatus::Starting
    } else {
        OrderStatus::Unpaid
    }
}

fn failed_status(order: &Order) -> OrderStatus {
    let mut steps = order.history.iter().rev().map(|(.., step)| step);
    let ending = steps.find(|step| matches!(step, OrderStep::Lapsed | OrderStep::Failed(_)));
    if order.transfer().is_some() {
        OrderStatus::TransferMissed
    } else if ending == Some(&OrderStep::Lapsed) {
        OrderStatus::TimedOut
    } else {
        OrderStatus::Failed
    }
}

impl State {
    pub fn order_status(&self, order: &Order) -> OrderStatus {
        if order.refunds.iter().any(|refund| refund.state == RefundState::Failed) {
            return OrderStatus::RefundFailed;
        }
        match order.state {
            OrderState::Pending => pending_status(order),
            OrderState::Cancelled | OrderState::Failed if ownership::all_showtimes_cancelled(self, order) => {
                OrderStatus::CalledOff
            }
            OrderState::Cancelled => OrderStatus::Cancelled,
            OrderState::Failed => failed_status(order),
            OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => self.paid_status(order),
        }
    }

    fn paid_status(&self, order: &Order) -> OrderStatus {
        let takes_place = |ticket: &&Ticket| {
            let showtime = order.part_of(ticket).and_then(|part| self.showtime(part.showtime));
            showtime.is_none_or(|showtime| showtime.details.state != ShowtimeState::Cancelled)
        };
        let valid = || order.tickets.iter().filter(|ticket| ticket.is_valid());
        let usable = || valid().filter(takes_place);
        let is_usable = usable().next().is_some();
        if self.pending_exchange_order(order.id).is_some() {
            OrderStatus::ExchangeUnpaid
        } else if is_usable && usable().all(|ticket| ticket.holder.is_some()) {
            OrderStatus::PassedOn
        } else if !is_usable && valid().next().is_some() {
            OrderStatus::CalledOff
        } else if !is_usable && order.tickets.iter().any(Ticket::is_paid_for) {
            OrderStatus::OnResale
        } else if order.state == OrderState::Paid || (is_usable && self.unpaid(order.organization, order.id) == 0) {
            OrderStatus::Booked
        } else {
            self.refunded_status(order)
        }
    }

    fn refunded_status(&self, order: &Order) -> OrderStatus {
        let refunds = || order.refunds.iter().filter(|refund| !is_of_exchange(refund));
        let of_tickets = || refunds().filter(|refund| !refund.tickets.is_empty());
        let has_ended = |seat: &SeasonSeat| {
            self.season_ticket(seat.id)
                .is_some_and(|one| one.seat.is_continuing && one.state == SeasonTicketState::Ended)
        };
        let is_not_paid_back = |refund: &Refund| {
            refund.state == RefundState::Due
                || self.refund_set_off(order.id, refund.id) != 0
                || self.refund_charged_back(order.id, refund.id) > 0
        };
        let is_whole = order.state == OrderState::Refunded;
        if self.unpaid(order.organization, order.id) > 0 {
            if is_whole { OrderStatus::Cancelled } else { OrderStatus::PartlyCancelled }
        } else if of_tickets().next().is_some() && of_tickets().all(|refund| order.donation_of(refund).is_some()) {
            OrderStatus::Donated
        } else if order.season_seats.as_deref().is_some_and(|seats| seats.iter().all(has_ended)) {
            OrderStatus::SubscriptionCancelled
        } else if refunds().any(is_not_paid_back) {
            if is_whole { OrderStatus::Cancelled } else { OrderStatus::PartlyCancelled }
        } else {
            let otherwise = if is_whole { OrderStatus::Refunded } else { OrderStatus::PartlyRefunded };
            self.credited_status(order).unwrap_or(otherwise)
        }
    }

    /// `None` unless all that came back went to gift vouchers that the buyer can spend.
    fn credited_status(&self, order: &Order) -> Option<OrderStatus> {
        let refunds = || order.refunds.iter().filter(|refund| !is_of_exchange(refund));
        let credits: Vec<_> =
            refunds().flat_map(|refund| self.refund_gift_credits(order.id, refund.id, u64::MAX)).collect();
        let gifts = || credits.iter().filter_map(|tender| tender.gift);
        let credited: i64 = credits.iter().map(|tender| -tender.amount).sum();
        let is_all = credited > 0 && credited == refunds().map(|refund| refund.amount).sum::<i64>();
        let has_paid = |gift| order.gifts().iter().any(|tender| tender.gift == Some(gift));
        let status = if gifts().all(has_paid) { OrderStatus::ReturnedToVoucher } else { OrderStatus::Credited };
        (is_all && !gifts().any(|gift| self.hides_code_from_buyer(order, gift))).then_some(status)
    }
}
