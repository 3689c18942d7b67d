//! Invariants of orders: the money received and refunded agrees with the tickets, the payment's state and the outbox.

use crate::finance::books::items::ItemKind;
use crate::finance::payments::OnlineState;
use crate::finance::refunds::RefundState;
use crate::finance::tasks::{Operation, Task};
use crate::selling::door::scans_are_consistent;
use crate::selling::orders::{Order, OrderState, TicketState, lines};
use crate::state::State;
use crate::store::table::Stored;

/// Returns a description of each broken invariant.
pub(crate) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, order) in Order::scan(state) {
        let mut wrong: Vec<&str> = Vec::new();
        wrong.extend(check_tickets(state, order));
        wrong.extend(check_sums(state, order).filter(|_| order.exchange_order.is_none()));
        wrong.extend(super::exchanges::fault(state, order));
        wrong.extend(check_payment_state(order));
        wrong.extend(check_tasks(state, order));
        broken.extend(wrong.into_iter().map(|problem| format!("{id}: {problem}: {order:?}")));
    }
    let wanted: usize = Order::scan(state).map(|(_, order)| tasks_of(order).count()).sum();
    if wanted != Task::scan(state).count() {
        broken.push(format!("orders ask for {wanted} tasks, the outbox has {}", Task::scan(state).count()));
    }
    broken
}

fn check_tickets(state: &State, order: &Order) -> Option<&'static str> {
    let places: u32 = order.parts.iter().map(|p| p.places.count()).sum();
    let issued = order.tickets.len();
    let valid = order.tickets.iter().filter(|t| t.is_paid_for()).count();
    let exchanged: usize = order.exchanges().iter().map(|exchange| exchange.tickets.len()).sum();
    let refunded: usize = order.refunds.iter().map(|refund| refund.tickets.len()).sum();
    let lines: usize = order.stored_lines().iter().map(|line| line.quantity as usize).sum();
    let returned = order.refunds.iter().flat_map(|refund| refund.lines.iter().flatten());
    let lines_back: usize = returned.map(|one| one.quantity as usize).sum();
    let has_lines = lines_back < lines;
    let count_matches = match order.state {
        OrderState::Pending | OrderState::Cancelled | OrderState::Failed => issued == 0,
        OrderState::Paid => issued == places as usize && refunded + lines_back == 0,
        OrderState::PartlyRefunded => {
            issued == places as usize && (valid > 0 || has_lines) && refunded + lines_back > 0
        }
        OrderState::Refunded => issued == places as usize && valid == 0 && lines_back == lines,
    };
    let void = |t: &crate::selling::orders::Ticket| {
        let lists = order.refunds.iter().map(|r| &r.tickets).chain(order.exchanges().iter().map(|e| &e.tickets));
        lists.filter(|list| list.contains(&t.id)).count() + usize::from(t.resale.is_some())
            == usize::from(t.state == TicketState::Void)
    };
    if !count_matches || issued - valid != refunded + exchanged || !order.tickets.iter().all(void) {
        return Some("its tickets are not those of its places, or not those that were given back");
    }
    let found = order.tickets.iter().all(|t| state.order_of_ticket(t.id).is_some_and(|owner| owner.id == order.id));
    if !order.tickets.iter().all(scans_are_consistent) {
        return Some("what is kept of a ticket's scans does not agree");
    }
    (!found).then_some("a ticket is not found by its id")
}

fn check_sums(state: &State, order: &Order) -> Option<&'static str> {
    let first = order.first_parts().iter().map(|p| p.places.total());
    let total = order.total.amount;
    let returned: i64 = order.exchanges().iter().map(|exchange| -exchange.amounts.difference().min(0)).sum();
    if first.sum::<i64>() + lines::total(&order.lines()) != order.first_total() {
        return Some("its total is not the sum of its parts");
    }
    let (received, refunded) = (order.received(), order.refunded_amount());
    let agree = match order.state {
        OrderState::Pending => received == 0 && refunded == 0,
        OrderState::Paid => received == total && refunded == returned,
        OrderState::PartlyRefunded | OrderState::Refunded => {
            let all_fees_back = order.refunds.iter().all(|refund| !refund.keeps_fees);
            // After a withdrawal or a chargeback, the part of a gift voucher that was spent is not refunded. Nor
            // is what a membership has saved.
            let is_disputed = order.gift_purchase().is_some() && state.disputes_of_order(order).next().is_some();
            let may_be_spent = is_disputed || order.withdrawn_at_ms().is_some();
            let is_kept = may_be_spent || order.kept_for(ItemKind::Membership) > 0;
            let all = order.state == OrderState::Refunded && all_fees_back && !is_kept;
            received == total && refunded <= total && (!all || refunded == total)
        }
        // Any money received for an order that was never completed is refunded.
        OrderState::Cancelled | OrderState::Failed => received == refunded,
    };
    // The money that has not been refunded covers the valid tickets; any excess is retained fees.
    let left: i64 =
        order.tickets.iter().filter(|t| t.is_paid_for()).filter_map(|t| Some(t.line(order)?.unit_total())).sum();
    let of_lines: i64 = ItemKind::ALL.into_iter().map(|kind| order.kept_for(kind)).sum();
    let is_covered = received - refunded >= left + of_lines;
    (!agree || !is_covered).then_some("what came in and what went back do not agree with its places")
}

fn check_payment_state(order: &Order) -> Option<&'static str> {
    use OnlineState::{Awaiting, Captured, Capturing, Creating, Lapsing, Voided, Voiding};
    let online = order.online()?;
    let agree = match (online.state(), order.state) {
        (Creating | Awaiting | Capturing, state) => state == OrderState::Pending,
        (Lapsing, state) => state == OrderState::Failed,
        (Voiding | Voided, state) => matches!(state, OrderState::Failed | OrderState::Cancelled),
        (Captured, state) => {
            state != OrderState::Pending && (!order.was_paid() || online.captured() == order.due().amount)
        }
    };
    (!agree || (online.captured() != 0) != (online.state() == Captured)).then_some("it and its payment do not agree")
}

/// The tasks that an order refers to, each with the operation that it should have.
fn tasks_of(order: &Order) -> impl Iterator<Item = (crate::ids::TaskId, Operation)> {
    let payment = order.online().and_then(|online| {
        let operation = match online.state() {
            OnlineState::Creating => Operation::CreateIntent,
            OnlineState::Capturing => Operation::Capture,
            OnlineState::Lapsing => Operation::Settle,
            OnlineState::Voiding => Operation::Void,
            OnlineState::Awaiting | OnlineState::Captured | OnlineState::Voided => return None,
        };
        Some((online.task().unwrap_or_default(), operation))
    });
    let refunds = order.refunds.iter().filter_map(|refund| Some((refund.task?, Operation::Refund(refund.id))));
    payment.into_iter().chain(refunds)
}

fn check_tasks(state: &State, order: &Order) -> Option<&'static str> {
    let tasks_exist = tasks_of(order).all(|(id, operation)| {
        let refund = order.refunds.iter().find(|refund| refund.task == Some(id));
        let paid = refund.and_then(|refund| order.refunded_payment(refund)).unwrap_or(order.id);
        state.task(id).is_some_and(|t| (t.order, t.organization, t.operation) == (paid, order.organization, operation))
    });
    let payment_task_matches = order.online().is_none_or(|o| {
        let needs_task = !matches!(o.state(), OnlineState::Awaiting | OnlineState::Captured | OnlineState::Voided);
        o.task().is_some() == needs_task
    });
    let refunds = order.refunds.iter().all(|r| match r.state {
        RefundState::Pending | RefundState::Sent => r.task.is_some(),
        // A completed refund keeps a task only if it was paid twice, which staff have to resolve.
        RefundState::Done => r.task.is_none_or(|id| {
            state.task(id).is_some_and(|task| task.error.as_ref().is_some_and(|error| error.is_permanent))
        }),
        RefundState::Failed => true,
        // A refund that failed at the provider is due at the desk once its payout there has been reversed.
        RefundState::Due if order.refunded_payment(r).is_some() => {
            state.manual_postings_of(order.id).any(|paid| paid.is_reversed)
        }
        RefundState::Due => r.task.is_none() && r.amount > 0,
    });
    (!tasks_exist || !payment_task_matches || !refunds).then_some("the outbox does not have what it asks for")
}
