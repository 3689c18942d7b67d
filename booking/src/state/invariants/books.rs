//! Invariants of the books: the ledger agrees with orders, gift vouchers, tills and invoices, and every reservation has
//! an active hold.

use std::collections::BTreeMap;

use crate::catalogue::prices::calculation::share;
use crate::finance::bank_transfers::credits::Credit;
use crate::finance::books::invoices::Invoice;
use crate::finance::books::items::ItemKind;
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::finance::books::months::ClosedMonth;
use crate::finance::books::tenders::Method;
use crate::finance::books::tills::Till;
use crate::finance::gift_vouchers::Gift;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::identity::organizations::Organization;
use crate::ids::{OrderId, OrganizationId, TillId};
use crate::selling::holds::HoldState;
use crate::selling::orders::{Order, Ticket};
use crate::selling::reservations::Reservation;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let mut cash: BTreeMap<TillId, i64> = BTreeMap::new();
    for (id, posting) in Posting::scan(state) {
        if !balances(state, id, posting) {
            broken.push(format!("a posting does not balance: {id:?} {posting:?}"));
        }
        if let Some(till) =
            posting.till.filter(|_| !matches!(posting.kind, PostingKind::Difference | PostingKind::Float))
        {
            *cash.entry(till).or_default() += posting.by_method(Method::Cash);
        }
    }
    for (id, order) in Order::scan(state).filter(|_| state.ledger_complete_since().is_some()) {
        if order.voided_test.is_some() {
            if state.postings_of(id).next().is_some() || order.tickets.iter().any(Ticket::is_valid) {
                broken.push(format!("the test sale {id} has postings or valid tickets"));
            }
            continue;
        }
        if order.paid_order() == id && !is_posted(state, order) {
            broken.push(format!("the ledger does not say what {id} says: {order:?}"));
        }
        if order.paid_order() == id && !adds_up(state, order) {
            broken.push(format!("the balance of {id} does not add up: {:?}", state.balance(order)));
        }
    }
    for (id, till) in Till::scan(state).filter(|(_, till)| till.closing.is_none()) {
        if state.uses_other_register(till.organization) {
            broken.push(format!("{id} is open, but its organization has no tills"));
        }
        if till.expected_cash() != till.float + cash.get(&id).copied().unwrap_or(0) {
            broken.push(format!("the cash of {id} is not that of its postings"));
        }
    }
    let is_settled = |id: &OrderId| state.order(*id).is_none_or(|order| state.owed_to_buyer(order) == 0);
    for id in state.orders_to_set_off().filter(is_settled) {
        broken.push(format!("{id} waits for a set-off, but has no refund to pay out"));
    }
    for (id, posting) in Posting::scan(state) {
        let of = posting.correction.as_ref().map(|correction| correction.of);
        if of.is_some_and(|of| state.posting(of).is_none() || state.correction_of(of).map(|(id, _)| id) != Some(id)) {
            broken.push(format!("{id} corrects a posting that is missing, or that was corrected twice"));
        }
    }
    broken.extend(check_gifts(state));
    // Every debt in the ledger is either an open refund or the remainder of a bank credit.
    let owed = Posting::scan(state).map(|(_, posting)| posting.owed).sum::<i64>() + super::archive::owed(state);
    let remainders: i64 = Credit::scan(state).map(|(_, credit)| credit.remainder).sum();
    let refunds: i64 = Order::scan(state).map(|(_, order)| state.owed_to_buyer(order)).sum();
    if state.ledger_complete_since().is_some() && owed != remainders + refunds {
        broken.push(format!("the ledger owes {owed}, credits have {remainders} left, and refunds {refunds}"));
    }
    for (id, _) in Organization::scan(state).filter(|(id, _)| !is_numbered_without_gaps(state, *id)) {
        broken.push(format!("the closings or invoices of {id} have a gap in their numbers"));
    }
    for (id, invoice) in Invoice::scan(state).filter(|(_, invoice)| invoice.details.is_some()) {
        if !has_consistent_vat(invoice) {
            broken.push(format!("the VAT of {id:?} does not follow from its lines: {invoice:?}"));
        }
    }
    for ((organization, month), closed) in ClosedMonth::scan(state) {
        if state.count_postings(organization, closed.report.period.time_ms()) != closed.report.checks.entries {
            broken.push(format!("the postings of {month} have changed since {organization} closed it"));
        }
    }
    for (id, _) in Reservation::scan(state) {
        if state.hold(id).is_none_or(|hold| hold.state != HoldState::Active) {
            broken.push(format!("{id} is reserved and not active"));
        }
    }
    broken
}

fn check_gifts(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, gift) in Gift::scan(state) {
        let spent: i64 = state.gift_entries(id).map(|entry| entry.spent).sum();
        if gift.balance != -spent {
            broken.push(format!("the balance of {id} is not that of its postings"));
        }
        if matches!(gift.state(), GiftState::Voided | GiftState::Replaced) && gift.balance > 0 {
            broken.push(format!("money is stranded on {id}, whose code no longer works"));
        }
        if gift.replaced_by().is_some_and(|new| state.gift(new).and_then(|new| new.replaces()) != Some(id)) {
            broken.push(format!("the replacement of {id} does not name it"));
        }
        if gift.customer.is_some_and(|customer| state.customer_record(customer).is_none()) {
            broken.push(format!("{id} is the credit of an unknown customer"));
        }
        if state.reserved_gift_amount(id) > gift.balance.max(0) {
            broken.push(format!("unpaid orders wait for more of {id} than is left on it"));
        }
    }
    broken
}

/// Whether a posting's debits equal its credits.
fn balances(state: &State, id: PostingId, posting: &Posting) -> bool {
    let has_order = posting.kind.order().is_none_or(|order| state.order(order).is_some());
    has_order && state.entry_lines(id, posting).iter().map(|line| line.amount).sum::<i64>() == 0
}

fn adds_up(state: &State, order: &Order) -> bool {
    let balance = state.balance(order);
    balance.total_paid() - balance.went_back() - balance.rounding
        == order.received() - order.refunded_amount() + balance.owed_to_buyer
            - balance.owed_by_buyer()
            - balance.not_owed()
}

fn is_posted(state: &State, order: &Order) -> bool {
    let postings = || state.postings_of(order.id).map(|(_, posting)| posting);
    let items = || postings().flat_map(|posting| state.posting_items(posting.kind));
    // Paying by transfer reduces a debt that was posted with the credit, not with this order.
    let by_transfer = order.transfer().filter(|_| order.was_paid()).map_or(0, |_| order.due().amount);
    let owed =
        postings().filter(|posting| posting.kind != PostingKind::InvoicePaid(order.id)).map(|posting| posting.owed);
    let in_money: i64 = order.refunds.iter().map(|refund| state.refund_money_amount(order.id, refund)).sum();
    let valid = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).count();
    let invoiced: i64 = state.invoices_of(order.id).map(|invoice| invoice.total()).sum();
    let kept = order.received() - order.refunded_amount();
    let restored = postings().filter(|posting| posting.kind == PostingKind::CreditRestored(order.id));
    let restored: i64 = restored.map(|posting| posting.by_method(Method::Invoice)).sum();
    items().map(|item| item.gross).sum::<i64>() == kept - order.kept_for(ItemKind::GiftVoucher)
        && usize::try_from(items().map(|item| item.tickets()).sum::<i64>()) == Ok(valid)
        && owed.sum::<i64>() + by_transfer == state.owed_to_buyer(order)
        && (order.gifts().is_empty()
            || !order.was_paid()
            || in_money <= order.due().amount + order.total.amount - order.first_total() + restored)
        && state.unpaid(order.organization, order.id) >= 0
        && (state.invoices_of(order.id).next().is_none()
            || invoiced == state.missing_for_invoice(order).map_or(order.kept_takings(), |_| 0))
}

/// Whether the lines add up to the net total, and each rate's VAT is its share of the net amount. A credit note may be
/// a minor unit off, so that all of them together take back what was charged.
fn has_consistent_vat(invoice: &Invoice) -> bool {
    let tolerance = i64::from(invoice.corrects.is_some());
    let nets = || invoice.taxes.iter().map(|sum| (sum, sum.gross - sum.tax));
    invoice.line_nets().iter().sum::<i64>() == nets().map(|(_, net)| net).sum::<i64>()
        && nets().all(|(sum, net)| (sum.tax.abs() - share(net.abs(), sum.rate)).abs() <= tolerance)
}

fn is_numbered_without_gaps(state: &State, organization: OrganizationId) -> bool {
    let closings = || state.closed_tills(organization, u32::MAX).filter_map(|till| Some(till.closing.as_ref()?.number));
    let invoices = || state.invoices_before(organization, u32::MAX).map(|invoice| invoice.id.sequence);
    closings().eq((1..=closings().count() as u32).rev()) && invoices().eq((1..=invoices().count() as u32).rev())
}
