//! The money of listed refunds has already gone back. Whichever refund of the order is booked next uses it up, so it
//! is paid once even if staff or the buyer repeat what was lost.

use super::{LostRefund, RefundPaid};
use crate::command::{Actor, NewGift, RefundEvent, ReportRefund};
use crate::finance::books::ledger::{Posting, PostingKind};
use crate::finance::books::tenders::Tender;
use crate::finance::books::{chargebacks, order_postings, settlement};
use crate::finance::gift_vouchers::{self, credit, shop};
use crate::finance::money::Money;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{Refund, RefundRoute, RefundState, reports, split};
use crate::finance::tasks;
use crate::ids::{OrderId, RefundId};
use crate::selling::orders::{self, Order, OrderState};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

const FAILED: &str = "it failed after the backup that was restored";

/// The listed refunds that a new refund takes over.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PaidParts {
    pub(crate) parts: Vec<LostRefund>,
    pub(crate) credit: Vec<(NewGift, i64)>,
    /// Whether they are the parts of this very refund, which then keep their ids.
    pub(crate) are_own: bool,
}

impl LostRefund {
    /// The payment that the money comes from; `None` if staff pay it out.
    pub(crate) fn source(&self, order: &Order) -> Option<OrderId> {
        match self.paid {
            RefundPaid::Provider { .. } | RefundPaid::Failed { .. } => Some(self.payment.unwrap_or(order.id)),
            RefundPaid::Promised => *self.payment,
            RefundPaid::Desk(_) | RefundPaid::WithoutMoney(_) => None,
        }
    }

    fn credit_total(&self) -> i64 {
        self.credit().iter().map(|(_, amount)| amount).sum()
    }

    /// What the provider would have reported.
    fn report(&self, order: &Order, refund: RefundId) -> Option<ReportRefund> {
        let (reference, event) = match &self.paid {
            RefundPaid::Provider { reference, is_done } => {
                (reference.clone(), if *is_done { RefundEvent::Done } else { RefundEvent::Sent })
            }
            RefundPaid::Failed { reference } => (reference.clone(), RefundEvent::Failed { reason: FAILED.into() }),
            RefundPaid::Desk(_) | RefundPaid::WithoutMoney(_) | RefundPaid::Promised => return None,
        };
        let (organization, attempt) = (order.organization, self.attempt.unwrap_or(0));
        Some(ReportRefund { organization, order: self.source(order)?, refund, attempt, reference, event })
    }
}

impl PaidParts {
    /// The refund's own parts if it is listed itself, or else as many of the others as fit into its amount.
    pub(crate) fn select(state: &State, order: &Order, id: Option<RefundId>, amount: i64) -> Self {
        let listed = state.lost_sale(order.id).filter(|sale| !sale.is_dismissed && sale.order.is_none());
        let Some(sale) = listed.filter(|_| state.follows(rules_version::LOST_CHANGES)) else { return Self::default() };
        let open = sale.refunds.iter().filter(|lost| booked_as(order, lost).is_none());
        let (own, mut others): (Vec<_>, Vec<_>) = open.partition(|lost| Some(lost.whole()) == id);
        let is_only_credit = |lost: &LostRefund| {
            lost.contents.as_ref().is_some_and(|whole| whole.total > 0 && whole.total == lost.credit_total())
                && lost.amount == 0
        };
        others.retain(|lost| lost.is_paid() && (lost.amount > 0 || is_only_credit(lost)) && own.is_empty());
        others.sort_by_key(|lost| lost.amount != amount);
        let mut paid = Self { are_own: !own.is_empty(), ..Self::default() };
        for (gift, credit) in own.iter().map(|lost| lost.credit()).max_by_key(|all| all.len()).unwrap_or_default() {
            if (1..=amount - paid.total()).contains(credit) && can_receive(state, order, gift) {
                paid.credit.push((gift.clone(), *credit));
            }
        }
        let unpaid = state.unpaid(order.organization, order.id);
        for lost in own.into_iter().chain(others) {
            let left = amount - paid.total();
            if !paid.are_own && lost.amount == 0 {
                if lost.credit_total() > left || !lost.credit().iter().all(|(gift, _)| can_receive(state, order, gift))
                {
                    continue;
                }
                paid.credit.extend_from_slice(lost.credit());
            }
            // A refund has to reduce an unpaid invoice before anything is paid out.
            let room = lost.source(order).map_or(left - if lost.is_paid() { unpaid } else { 0 }, |payment| {
                split::unrefunded(state, order, payment) - paid.by_provider(order, payment)
            });
            if lost.amount == 0 || (1..=left.min(room)).contains(&lost.amount) {
                paid.parts.push(lost.clone());
            }
        }
        paid
    }

    pub(crate) fn credited(&self) -> i64 {
        self.credit.iter().map(|(_, amount)| amount).sum()
    }

    pub fn total(&self) -> i64 {
        self.credited() + self.parts.iter().map(|lost| lost.amount).sum::<i64>()
    }

    pub(crate) fn by_provider(&self, order: &Order, payment: OrderId) -> i64 {
        self.parts.iter().filter(|lost| lost.source(order) == Some(payment)).map(|lost| lost.amount).sum()
    }

    pub(crate) fn credit_tenders(&self, state: &mut State, cx: &mut Context, order: &Order) -> Vec<Tender> {
        self.credit.iter().map(|(gift, amount)| credit_tender(state, cx, order, gift, *amount)).collect()
    }

    /// Records how the parts were paid, once their refund is stored, and takes them off the list.
    pub(crate) fn record(&self, state: &mut State, cx: &mut Context, id: OrderId) {
        // A report by the provider sets unpaid refunds off against a chargeback, so payouts have to come before it.
        let mut parts: Vec<_> = self.parts.iter().collect();
        parts.sort_by_key(|lost| (!lost.is_paid(), !matches!(lost.paid, RefundPaid::Desk(_))));
        for lost in parts {
            // A refund as credit gets no part of its own, so the new refund stores its id to prevent reuse.
            if !self.are_own && lost.amount == 0 {
                orders::change(state, cx, id, |order, _| {
                    if let Some(new) = order.refunds.last_mut() {
                        new.stand_for(lost.id);
                    }
                });
            }
            order_postings::post_order(state, cx, id, None);
            let Some(order) = state.order(id).cloned() else { return };
            let news = booked_as(&order, lost).filter(|refund| has_news(state, &order, refund, lost));
            if news.is_none_or(|refund| can_record(state, &order, refund, lost)) {
                super::change(state, cx, id, |sale| sale.refunds.retain(|other| other.id != lost.id));
                if let Some(refund) = news {
                    record(state, cx, &order, refund, lost);
                }
            }
        }
    }
}

fn can_receive(state: &State, order: &Order, gift: &NewGift) -> bool {
    match state.gift(gift.id) {
        Some(known) => (known.organization, known.currency) == (order.organization, order.total.currency),
        None => gift_vouchers::check_new(state, order.organization, gift).is_ok(),
    }
}

/// Issues the voucher unless it exists.
fn credit_tender(state: &mut State, cx: &mut Context, order: &Order, gift: &NewGift, amount: i64) -> Tender {
    if state.gift(gift.id).is_none() {
        gift_vouchers::create(state, cx, order.organization, gift, Money { amount, ..order.total }, "");
        credit::set_customer(state, cx, gift.id, *order.customer);
    }
    shop::tender(state, gift.id, -amount)
}

fn voucher_of(tender: &Tender) -> Option<NewGift> {
    Some(NewGift { id: tender.gift?, code: tender.reference.clone() })
}

/// The refund in the books that stands for a lost one.
pub(super) fn booked_as<'a>(order: &'a Order, lost: &LostRefund) -> Option<&'a Refund> {
    order.refund_known_as(lost.id)
}

/// A refund of the same tickets that staff have made again, and not paid out yet.
pub(super) fn repeat_of<'a>(order: &'a Order, lost: &LostRefund) -> Option<&'a Refund> {
    let is_repeat = |refund: &&Refund| refund.state == RefundState::Due && order.positions_of(refund) == lost.tickets;
    order.refunds.iter().find(is_repeat).filter(|_| matches!(lost.paid, RefundPaid::Desk(_)))
}

/// Whether the books have all that a lost refund says.
pub(super) fn is_booked(state: &State, order: &Order, lost: &LostRefund) -> bool {
    if let Some(refund) = booked_as(order, lost) {
        return !state.follows(rules_version::LOST_CHANGES) || !has_news(state, order, refund, lost);
    }
    let Some(contents) = lost.contents.as_ref().filter(|_| lost.amount == 0 || !lost.is_paid()) else { return false };
    // Nothing has been paid for it, so it is of no interest once its tickets have been refunded in another way.
    let tickets = order.tickets_by_origin(&contents.tickets).unwrap_or_default();
    // A line that the order lacks may be a donation that an earlier lost refund adds.
    let is_refunded = |one: &LineRefund| {
        order.was_paid()
            && usize::from(one.line) < order.stored_lines().len()
            && order.left_of_line(one.line) < one.quantity
    };
    let has_ended = order.place_state().is_none() && order.state != OrderState::PartlyRefunded;
    let is_kept = contents.lines.iter().flatten().any(|one| one.quantity == 0 && one.is_possible(state, order));
    let has_gone = (has_ended && !is_kept && (order.was_paid() || order.received() > 0))
        || contents.lines.iter().flatten().any(is_refunded)
        || tickets.iter().any(|ticket| !ticket.is_paid_for());
    order.refund(contents.id).is_some() || (has_gone && contents.credit.is_empty())
}

fn has_news(state: &State, order: &Order, refund: &Refund, lost: &LostRefund) -> bool {
    match lost.report(order, refund.id) {
        Some(report) if order.refunded_payment(refund) != Some(report.order) => lost.is_paid(),
        // A chargeback has covered it since.
        Some(_) if !lost.is_paid() && state.refund_money_amount(order.id, refund) == 0 => false,
        Some(report) => report.attempt > refund.attempt || !reports::is_redundant(state, &report),
        None => {
            let mut by_hand = state.manual_postings_of(order.id).filter(|manual| !manual.is_reversed);
            matches!(lost.paid, RefundPaid::Desk(_))
                && !by_hand.any(|manual| manual.original.kind == PostingKind::Payout(order.id, refund.id))
        }
    }
}

/// Whether the lost refund has paid what the booked one owes.
pub(super) fn can_record(state: &State, order: &Order, refund: &Refund, lost: &LostRefund) -> bool {
    let due = state.refund_money_amount(order.id, refund);
    // The old cluster may have set off a different amount against a chargeback. `record` corrects that.
    let is_other_share = refund.id == lost.id
        && state.disputes_of_order(order).next().is_some()
        && (1..=due + state.refund_charged_back(order.id, refund.id)).contains(&lost.amount);
    let RefundPaid::Desk(paid) = &lost.paid else {
        let is_same_way = lost.source(order) == order.refunded_payment(refund);
        if !lost.is_paid() {
            return is_same_way && due > 0;
        }
        // An appeal may have sent it another way.
        let can_reroute = (matches!(refund.state, RefundState::Due | RefundState::Failed) || due == 0)
            && lost.source(order).is_some_and(|payment| split::unrefunded(state, order, payment) >= lost.amount);
        let is_unpaid = due == 0 || !matches!(refund.state, RefundState::Sent | RefundState::Done);
        return (is_same_way || can_reroute) && ((due > 0 && due == lost.amount) || (is_other_share && is_unpaid));
    };
    let is_usable = |tender: &Tender| {
        tender.method.is_money() || voucher_of(tender).is_some_and(|gift| can_receive(state, order, &gift))
    };
    // The provider's refund may have failed after it was done, but a later attempt is this cluster's own.
    let has_failed_since = refund.reference.is_some() && Some(refund.attempt) <= *lost.attempt;
    paid.amount() == -lost.amount
        && (due == lost.amount || is_other_share)
        && paid.tenders.iter().all(is_usable)
        && (refund.state != RefundState::Done || has_failed_since || due == 0)
}

/// The unpaid refund from which an appeal had split the lost one off.
pub(super) fn split_from<'a>(state: &State, order: &'a Order, lost: &LostRefund) -> Option<&'a Refund> {
    let is_new_part = lost.is_paid() && lost.amount > 0 && booked_as(order, lost).is_none();
    let has_room = |part: &&Refund| {
        matches!(part.state, RefundState::Due | RefundState::Failed)
            && state.refund_money_amount(order.id, part) > lost.amount
    };
    order
        .refund_parts(lost.whole())
        .find(has_room)
        .filter(|_| is_new_part && order.refunds.len() < limits::REFUNDS_PER_ORDER_MAX)
}

/// The caller has checked [`can_record`].
pub(super) fn record(state: &mut State, cx: &mut Context, order: &Order, refund: &Refund, lost: &LostRefund) {
    let (attempt, due) = (lost.attempt.unwrap_or(0), state.refund_money_amount(order.id, refund));
    // At the end of the command, the order's set-offs are brought into line with its chargebacks.
    let is_other_share = lost.is_paid() && due != lost.amount;
    if is_other_share {
        chargebacks::set_off(state, cx, Actor::Node, order, refund.id, due - lost.amount);
    }
    let is_changed = |payment: &OrderId| is_other_share || Some(*payment) != order.refunded_payment(refund);
    if let Some(payment) = lost.source(order).filter(|payment| lost.is_paid() && is_changed(payment)) {
        let route = Added((payment != order.id).then_some(RefundRoute::ExchangeOrder(payment)));
        orders::change(state, cx, order.id, |order, _| {
            order.refunds.iter_mut().filter(|own| own.id == refund.id).for_each(|own| own.route = route);
        });
        reports::skip_to_attempt(state, cx, order, &Refund { route, ..refund.clone() }, attempt);
    } else if attempt > refund.attempt && order.refunded_payment(refund).is_some() {
        reports::skip_to_attempt(state, cx, order, refund, attempt);
    } else if matches!(lost.paid, RefundPaid::Desk(_)) && refund.state == RefundState::Done {
        reports::skip_to_attempt(state, cx, order, refund, refund.attempt);
    }
    if let Some(report) = lost.report(order, refund.id) {
        let reported = reports::report(state, cx, Actor::Node, &report);
        debug_assert!(reported.is_ok(), "the refund and its payment have been checked: {reported:?}");
    } else if let RefundPaid::Desk(paid) = &lost.paid {
        for (gift, amount) in paid.tenders.iter().filter_map(|tender| Some((voucher_of(tender)?, -tender.amount))) {
            credit_tender(state, cx, order, &gift, amount);
        }
        if let Some(task) = state.order(order.id).and_then(|order| order.refund(refund.id)?.task) {
            tasks::end(state, cx, task);
        }
        let posting = Posting::new(PostingKind::Payout(order.id, refund.id), Actor::Node, order.total.currency);
        let posting = paid.clone().into_posting(None, Posting { owed: paid.amount(), ..posting });
        settlement::record_payout(state, cx, order, refund.id, posting);
        if booked_as(order, lost).is_none() {
            orders::change(state, cx, order.id, |order, _| {
                order.refunds.iter_mut().filter(|own| own.id == refund.id).for_each(|own| own.stand_for(lost.id));
            });
        }
    }
}
