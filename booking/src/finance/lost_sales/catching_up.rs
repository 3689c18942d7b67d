//! Books a listed order's refunds, disputes and payments of its invoice, as soon as the cluster has what they refer to.

use itertools::Itertools;

use super::contents::RefundContents;
use super::paid_parts::{self, PaidParts};
use super::{LostRefund, LostSale, RefundPaid};
use crate::command::change::Change;
use crate::command::{Actor, NewGift, RefundOrder, ReportDispute};
use crate::finance::books::tenders::{DeskPayment, Tender};
use crate::finance::books::{order_postings, settlement};
use crate::finance::gift_vouchers;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::merchants::disputes::{self, Dispute};
use crate::finance::refunds::charges::Returned;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund, Refund, RefundCause, Selection};
use crate::ids::{OrderId, time_of};
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, Ticket};
use crate::selling::packages::renewal::recovering;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// What becomes of a refund of which nothing has been paid. It may be the mistake that the restore was to undo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Promised {
    Wait,
    Book,
}

/// Each step takes something off the list, or prepares that.
enum Step<'a> {
    /// The books have this refund, or should stand for it with that one.
    Record(&'a LostRefund, Option<&'a Refund>),
    /// The lost refund becomes a part of its own.
    Split(&'a LostRefund, &'a Refund),
    Dispute(&'a Dispute),
    /// `None` once the books have all of them.
    InvoicePayment(Option<&'a DeskPayment>),
    Refund(Box<Refund>, Vec<Ticket>, Option<&'a NewGift>),
    Donation(Box<Refund>, Vec<Ticket>, &'a OrderLine),
}

/// Books as much of a listed order as is possible now. Returns whether there was anything.
pub(crate) fn book(state: &mut State, cx: &mut Context, id: OrderId, promised: Promised) -> bool {
    let mut is_any = false;
    while let Some((sale, order)) = state.lost_sale(id).cloned().zip(state.order_in_memory(id).cloned()) {
        let Some(step) = next_step(state, &sale, &order, promised) else { break };
        is_any = true;
        match step {
            Step::Record(lost, refund) => {
                super::change(state, cx, id, |sale| sale.refunds.retain(|other| other.id != lost.id));
                if let Some(refund) = refund {
                    paid_parts::record(state, cx, &order, refund, lost);
                }
            }
            Step::Split(lost, from) => {
                refunds::paying_back::split_off(state, cx, &order, from.id, lost.id, lost.amount);
            }
            Step::Dispute(dispute) => {
                super::change(state, cx, id, |sale| {
                    sale.disputes.iter_mut().for_each(|all| all.retain(|other| other != dispute));
                    sale.disputes.take_if(|all| all.is_empty());
                });
                let report = ReportDispute { organization: order.organization, order: id, dispute: dispute.clone() };
                // A dispute beyond the limits is refused as its webhook would be.
                disputes::report(state, cx, &report).ok();
            }
            Step::InvoicePayment(Some(paid)) => {
                settlement::record_invoice_payment(state, cx, Actor::Node, &order, paid.clone());
            }
            Step::InvoicePayment(None) => drop(super::change(state, cx, id, |sale| sale.invoice_payments.take())),
            Step::Refund(refund, tickets, gift) => {
                let refunded_at_ms = time_of(refund.id.0);
                refunds::void_and_pay_back(state, cx, Actor::Node, &order, &tickets, *refund, gift);
                // A restored order has come with its right as the old cluster had it.
                if gift.is_none() && !order.was_restored() {
                    recovering::follow_refund(state, cx, &order, refunded_at_ms);
                }
            }
            Step::Donation(refund, tickets, line) => {
                refunds::void_and_donate(state, cx, Actor::Node, id, &tickets, *refund, line.clone());
            }
        }
        order_postings::post_order(state, cx, order.paid_order(), None);
    }
    // A payout may have waited for the dispute about an exchange's payment.
    if let Some(owner) = state.order_in_memory(id).map(|paid| paid.paid_order()).filter(|owner| is_any && *owner != id)
    {
        book(state, cx, owner, Promised::Wait);
    }
    is_any
}

/// Runs after every command, because any change to an order may be what its lost refunds have waited for.
pub(crate) fn follow_changes(state: &mut State, cx: &mut Context) -> bool {
    if state.lost_sales.sales.is_empty() {
        return false;
    }
    let changed = cx.changes.iter().filter_map(|one| if let Change::OrderChanged(id) = one { Some(*id) } else { None });
    let listed: Vec<OrderId> = changed.filter(|id| state.lost_sale(*id).is_some()).sorted().dedup().collect();
    listed.into_iter().filter(|id| book(state, cx, *id, Promised::Wait)).count() > 0
}

pub(super) fn can_book(state: &State, sale: &LostSale) -> bool {
    state.order(sale.id).is_some_and(|order| next_step(state, sale, order, Promised::Book).is_some())
}

/// News of booked refunds comes first, because a chargeback would set off those that seem unpaid. New refunds come
/// last, because what they did not pay has been set off against a chargeback or an invoice.
fn next_step<'a>(state: &State, sale: &'a LostSale, order: &'a Order, promised: Promised) -> Option<Step<'a>> {
    let has_money = order.was_paid() || order.received() > 0;
    if sale.is_dismissed || sale.order.is_some() || !has_money || !state.follows(rules_version::LOST_CHANGES) {
        return None;
    }
    let news = |lost: &'a LostRefund| {
        if paid_parts::is_booked(state, order, lost) {
            return Some(Step::Record(lost, None));
        }
        if let Some(from) = paid_parts::split_from(state, order, lost) {
            return Some(Step::Split(lost, from));
        }
        let refund = paid_parts::booked_as(order, lost).or_else(|| paid_parts::repeat_of(order, lost))?;
        paid_parts::can_record(state, order, refund, lost).then_some(Step::Record(lost, Some(refund)))
    };
    (sale.refunds.iter().find_map(news))
        .or_else(|| sale.disputes().first().map(Step::Dispute))
        .or_else(|| next_invoice_payment(state, order, sale.invoice_payments.as_ref()?))
        .or_else(|| sale.refunds.iter().find_map(|lost| new_refund(state, sale, order, lost, promised)))
}

/// Payments are told apart only by their amounts, because staff may have entered one again in other words.
pub(super) fn missing_payments<'a>(all: &'a [DeskPayment], known: &[DeskPayment]) -> Vec<&'a DeskPayment> {
    let mut left: Vec<i64> = known.iter().map(DeskPayment::amount).collect();
    let mut is_known =
        |paid: &DeskPayment| left.iter().position(|amount| *amount == paid.amount()).map(|nth| left.remove(nth));
    all.iter().filter(|paid| is_known(paid).is_none()).collect()
}

fn next_invoice_payment<'a>(state: &State, order: &Order, all: &'a [DeskPayment]) -> Option<Step<'a>> {
    let next = missing_payments(all, &state.invoice_payments_at_desk(order.id)).into_iter().next();
    let is_covered =
        |tender: &Tender| tender.gift.is_none_or(|gift| state.available_gift_balance(gift) >= tender.amount);
    // A refund may have been set off against the chargeback only because its repayment was not known. That is undone.
    let balance = state.balance(order);
    let room = if balance.unpaid > 0 { balance.unpaid } else { balance.charged_back - balance.repaid };
    let fits = |paid: &DeskPayment| (1..=room).contains(&paid.amount()) && paid.tenders.iter().all(is_covered);
    next.is_none_or(fits).then_some(Step::InvoicePayment(next))
}

/// The refund that `lost` is a part of, if it can be booked with all its listed parts.
fn new_refund<'a>(
    state: &State,
    sale: &'a LostSale,
    order: &Order,
    lost: &'a LostRefund,
    promised: Promised,
) -> Option<Step<'a>> {
    let parts: Vec<_> = sale.refunds.iter().filter(|other| other.whole() == lost.whole()).collect();
    // The amount of a later refund that was paid may rest on this one.
    let mut from_here = sale.refunds.iter().skip_while(|other| other.id != lost.id);
    let is_wanted = promised == Promised::Book || from_here.any(|other| !sale.is_only_promised(other));
    let is_possible =
        order.refund_known_as(lost.whole()).is_none() && order.refunds.len() < limits::REFUNDS_PER_ORDER_MAX;
    let is_in_turn = |contents: &RefundContents| {
        contents.exchange.is_none() && !state.awaits_exchange(order.id, contents.tickets_issued)
    };
    (is_wanted && is_possible && lost.contents.as_deref().is_none_or(is_in_turn)).then_some(())?;
    let contents = lost.contents.as_deref().filter(|contents| !contents.tickets.is_empty() || contents.lines.is_some());
    let (refund, tickets) = if let Some(contents) = contents {
        as_it_was(state, order, contents)?
    } else {
        let command = command_for(state, order, lost)?;
        let Selection { tickets, lines, .. } = refunds::validate(state, state.now_ms(), &command).ok()?;
        let fees = Fees::kept_if(command.keeps_fees);
        let new = NewRefund { id: lost.whole(), fees, reason: "", lines: Some(&lines) };
        (refunds::new_record(state, order, &tickets, new), tickets)
    };
    if let Some(line) = contents.and_then(|contents| contents.donation.as_ref()) {
        let is_sound = line.instead_of() == Some(refund.id) && line.is_within_limits() && lost.amount == 0;
        return is_sound.then(|| Step::Donation(refund.into(), tickets, line));
    }
    let paid = PaidParts::select(state, order, Some(refund.id), refund.amount);
    let gift = if let RefundPaid::WithoutMoney(gift) = &lost.paid { gift.as_ref() } else { None };
    (paid.parts.len() == parts.len() && paid.credit.len() >= lost.credit().len())
        .then(|| Step::Refund(refund.into(), tickets, gift.filter(|gift| can_credit(state, order, gift))))
}

/// The refund with the amount that it had then, which may have depended on a cancellation that was lost too. `None` if
/// the order's tickets and charges do not explain that amount.
fn as_it_was(state: &State, order: &Order, contents: &RefundContents) -> Option<(Refund, Vec<Ticket>)> {
    let tickets: Vec<Ticket> = order.tickets_by_origin(&contents.tickets)?.into_iter().cloned().collect();
    tickets.iter().all(Ticket::is_paid_for).then_some(())?;
    let returned = contents.returned.as_ref().and_then(|(charges, with_fees)| {
        let ticket_fees = order.tickets_by_origin(with_fees)?.into_iter().map(|ticket| ticket.id).collect();
        Some(Returned { charges: charges.clone(), ticket_fees })
    });
    let lines = contents.lines.as_deref().unwrap_or_default();
    // Other lost orders may have spent the voucher, and been refunded to it, before it was voided.
    let is_reserved = |one: &LineRefund| {
        let gift = order.gift_purchase().filter(|_| order.gift_line().is_some_and(|(own, _)| own == one.line));
        gift.is_some_and(|purchase| state.unreserved_gift_balance(purchase.gift.id) < one.amount)
    };
    (lines.iter().all(|one| one.is_possible(state, order) && !is_reserved(one))
        && lines.iter().map(|one| one.line).all_unique())
    .then_some(())?;
    let new = NewRefund { id: contents.id, fees: Fees::kept_if(contents.keeps_fees), reason: "", lines: Some(lines) };
    let amount = contents.donation.as_ref().map_or(contents.total, |line| line.price);
    let refund = refunds::with_amount(state, order, &tickets, new, returned, amount)?;
    Some((Refund { cause: Added(contents.is_resale.then_some(RefundCause::Resale)), ..refund }, tickets))
}

/// Without its tickets, a refund can only be recognised as that of the whole order.
pub(super) fn command_for(state: &State, order: &Order, lost: &LostRefund) -> Option<RefundOrder> {
    let tickets = lost.tickets.iter().map(|nth| Some(order.tickets.get(usize::from(*nth))?.id));
    let command = RefundOrder {
        id: lost.id,
        order: order.id,
        organization: Some(order.organization),
        tickets: tickets.collect::<Option<_>>()?,
        keeps_fees: lost.keeps_fees,
        reason: "".into(),
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    };
    let amount = state.preview_refund(&command).ok()?;
    (!lost.tickets.is_empty() || amount == lost.contents.as_ref().map_or(lost.amount, |contents| contents.total))
        .then_some(command)
}

pub(super) fn can_credit(state: &State, order: &Order, gift: &NewGift) -> bool {
    let has_paid = order.gifts().iter().any(|tender| tender.gift == Some(gift.id));
    let is_active = state.gift(gift.id).is_some_and(|gift| gift.state() == GiftState::Active);
    (has_paid && is_active) || gift_vouchers::check_new(state, order.organization, gift).is_ok()
}

impl LostSale {
    /// Whether nothing has been tried yet to pay the refund that `lost` is a part of.
    pub fn is_only_promised(&self, lost: &LostRefund) -> bool {
        let mut parts = self.refunds.iter().filter(|other| other.whole() == lost.whole());
        parts.all(|part| part.paid == RefundPaid::Promised && part.credit().is_empty())
    }
}
