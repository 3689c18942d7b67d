//! Refunds by staff that a manager should look at, because they are how money leaves a box office unnoticed. Nothing
//! marks them: they are recognised from the order and its postings, so old ones are found too.

use std::collections::BTreeSet;
use std::ops::Range;

use super::ledger::{Posting, PostingId, PostingKind};
use super::tenders::{Desk, DeskPayment, Method, TenderPurpose};
use crate::catalogue::ShowtimeState;
use crate::command::{Actor, DeskPaymentInput, RefundOrder};
use crate::finance::money::Money;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{Selection, validate};
use crate::ids::{OrderId, OrganizationId, RefundId};
use crate::selling::orders::{BookingReference, Order, Payment, Ticket};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unusual {
    /// A ticket has been used to get in.
    Admitted,
    /// A ticket's showtime has begun.
    AfterStart,
    /// An extra has been handed out.
    HandedOut,
    /// More goes out in cash, or by card, than the order has brought in that way.
    OtherMethod,
}

/// A refund, or the payout of one.
#[derive(Debug, Clone)]
pub struct UnusualRefund {
    pub at_ms: u64,
    pub by: Actor,
    pub order: OrderId,
    pub booking_reference: BookingReference,
    pub buyer: Box<str>,
    pub refund: RefundId,
    pub amount: Money,
    pub why: BTreeSet<Unusual>,
    pub reason: Box<str>,
}

/// The amount before rounding; negative if it went out.
fn by_method(payment: &DeskPayment, method: Method) -> i64 {
    let tenders = payment.tenders.iter().filter(|tender| tender.method == method);
    tenders.map(|tender| tender.amount).sum::<i64>() - if method == Method::Cash { payment.rounding } else { 0 }
}

impl State {
    fn why_unusual<'a>(
        &self,
        order: &Order,
        tickets: impl Iterator<Item = &'a Ticket>,
        lines: &[LineRefund],
        at_ms: u64,
    ) -> BTreeSet<Unusual> {
        let mut why = BTreeSet::new();
        for (ticket, showtime) in tickets.filter_map(|one| Some((one, self.showtime_of(order, one).ok()?))) {
            // A show that is abandoned is refunded to people who came.
            if matches!(showtime.details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed) {
                continue;
            }
            if ticket.admission.is_some() {
                why.insert(Unusual::Admitted);
            } else if showtime.details.starts_at_ms <= at_ms {
                why.insert(Unusual::AfterStart);
            }
        }
        let mut refunded = order.extras().filter(|(nth, ..)| lines.iter().any(|one| one.line == *nth));
        why.extend(refunded.any(|(.., extra)| extra.collected.is_some()).then_some(Unusual::HandedOut));
        why
    }

    /// What would be unusual about a refund. Empty too if it would be refused.
    pub fn unusual_in_refund(&self, c: &RefundOrder, now_ms: u64) -> BTreeSet<Unusual> {
        let checked = validate(self, now_ms, c).ok().filter(|_| c.organization.is_some());
        let Some((Selection { tickets, lines, .. }, order)) = checked.zip(self.order(c.order)) else {
            return BTreeSet::new();
        };
        self.why_unusual(order, tickets.iter(), &lines, now_ms)
    }

    /// `payout` counts against what the order's postings had brought in until `before`, with all later corrections.
    fn is_other_method(&self, order: &Order, payout: &DeskPayment, before: Option<PostingId>) -> bool {
        let taken = |method: Method| -> i64 {
            let earlier = self.postings_of(order.id).filter(|(id, _)| before.is_none_or(|before| *id < before));
            let amount = |(id, posting): (PostingId, &Posting)| match self.manual_posting(id) {
                _ if posting.correction.is_some() => 0,
                Some(manual) if manual.is_reversed => 0,
                Some(manual) => by_method(&manual.payment, method),
                None => posting.by_method(method),
            };
            earlier.map(amount).sum()
        };
        let mut at_till =
            payout.tenders.iter().map(|tender| tender.method).filter(|method| method.needs_own_register());
        // Nothing says how an imported order was paid.
        !matches!(order.payment, Payment::Imported(_))
            && at_till.any(|method| -by_method(payout, method) > taken(method).max(0))
    }

    /// `amount` is in minor units. False too if the payout would be refused.
    pub fn is_unusual_payout(&self, order: &Order, amount: i64, payment: &DeskPaymentInput, clerk: Actor) -> bool {
        let desk = Desk { organization: order.organization, clerk };
        let accepted = desk.accept(self, payment, Money { amount, ..order.total }, TenderPurpose::Payout);
        accepted.is_ok_and(|payout| self.is_other_method(order, &payout, None))
    }

    fn unusual_posting(&self, id: PostingId, posting: &Posting) -> Option<UnusualRefund> {
        let (PostingKind::Refund(order, refund) | PostingKind::Payout(order, refund)) = posting.kind else {
            return None;
        };
        let is_by_staff = !matches!(posting.by, Actor::Buyer | Actor::Node) && !self.is_own_purchase(posting);
        let order = self.order(order).filter(|_| is_by_staff && posting.correction.is_none())?;
        let refund = order.refund(refund).filter(|refund| !order.is_refund_of_lost_sale(refund))?;
        let (why, amount, reason) = if let PostingKind::Payout(..) = posting.kind {
            let payout = self.manual_posting(id).filter(|manual| !manual.is_reversed)?.payment;
            let why = self.is_other_method(order, &payout, Some(id)).then_some(Unusual::OtherMethod);
            (why.into_iter().collect(), -payout.amount(), refund.payout_reason.as_ref().unwrap_or(&refund.reason))
        } else {
            let tickets = refund.tickets.iter().filter_map(|id| order.ticket(*id)).filter(|_| refund.cause.is_none());
            let why = self.why_unusual(order, tickets, &order.refunded_lines(refund), refund.requested_at_ms);
            (why, order.refund_total(refund.id), &refund.reason)
        };
        (!why.is_empty()).then(|| UnusualRefund {
            at_ms: id.at_ms,
            by: posting.by,
            order: order.id,
            booking_reference: order.booking_reference(),
            buyer: order.buyer.name.clone(),
            refund: refund.id,
            amount: Money { amount, ..order.total },
            why,
            reason: reason.clone(),
        })
    }

    /// Newest first. It reads all postings of the period, so call it on a copy of the state.
    pub fn unusual_refunds(&self, organization: OrganizationId, time_ms: Range<u64>) -> Vec<UnusualRefund> {
        let mut found = Vec::new();
        self.visit_postings(organization, time_ms, |state, (id, posting)| {
            found.extend(state.unusual_posting(id, posting).map(|refund| (id, refund)));
        });
        found.sort_by_key(|(id, _)| std::cmp::Reverse(*id));
        found.into_iter().map(|(_, refund)| refund).collect()
    }
}
