//! Which orders belong in the archive, and which have to come back without a command asking for them.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::ArchivePolicy;
use super::keys::ArchiveKey;
use crate::catalogue::Showtime;
use crate::finance::books::ledger::{Posting, PostingId};
use crate::finance::refunds::RefundState;
use crate::identity::privacy;
use crate::ids::{OrderId, ShowtimeId, TicketId};
use crate::selling::orders::{Order, OrderState, Ticket, booking_reference};
use crate::state::State;
use crate::store::table::Stored;
use crate::{limits, rules_version};

impl State {
    /// Whether only a command that names the order can still concern it. Ticks never read the archive.
    pub(super) fn is_settled(&self, order: &Order) -> bool {
        let is_ticket_settled = |ticket: &Ticket| {
            let may_be_repaid = order.part_of(ticket).is_some_and(|part| self.has_open_returns(part.showtime));
            (ticket.resale.is_none() || !may_be_repaid) && self.passes_of_ticket(ticket.id).next().is_none()
        };
        let is_gift_settled = || {
            let can_withdraw = order.withdrawal_ends_at_ms().is_some_and(|end_ms| self.now_ms() < end_ms);
            // Only the summary of a gift voucher remembers that an archived order is still to be anonymized.
            let is_remembered = order.gift_purchase().is_some() || order.buyer.email.is_empty();
            self.follows(rules_version::ARCHIVED_GIFTS)
                && !can_withdraw
                && is_remembered
                && !privacy::is_gift_order_due(self, order)
        };
        self.is_money_settled(order)
            && (!order.is_undated() || is_gift_settled())
            && order.each_showtime().all(|id| self.showtime(id).is_some_and(|one| !self.has_job(one)))
            // Stock and allowances count only orders in memory, and an addition follows the order that it adds to.
            && order.parts.iter().all(|part| !part.places.has_member_terms() || self.is_over_for_staff(part.showtime))
            && order.parts.iter().flat_map(|part| part.places.member_terms()).all(|(terms, _)| !self.counts_visits(&terms))
            && order.extras().flat_map(|(.., one)| self.sharing_stock(one.id, one.showtime)).all(|id| self.is_over_for_staff(id))
            && self.additions_of(order.id).next().is_none()
            && order.tickets.iter().all(is_ticket_settled)
            && order.season_seats().iter().all(|seat| self.passes_of_ticket(TicketId(seat.id.0)).next().is_none())
            && self.messages_of_order(order.id).all(|message| !message.is_waiting())
            && self.lost_sale(order.id).is_none()
            && !self.awaits_voiding(order)
            && !privacy::is_waiting(self, order)
            && self.lost_exchanges_of(order.id).next().is_none()
            && !self.is_upgrading_orders()
    }

    fn is_upgrading_orders(&self) -> bool {
        !self.follows(rules_version::ARCHIVE)
            || self.ledger_complete_since().is_none()
            || self.is_linking_customers()
            || booking_reference::next_duplicate(self).is_some()
    }

    fn is_money_settled(&self, order: &Order) -> bool {
        let is_own = |other: Option<&Posting>| other.is_none_or(|other| other.kind.order() == Some(order.id));
        let archives_gifts = self.follows(rules_version::ARCHIVED_GIFTS);
        let is_exchange_settled =
            |paid: &Arc<Order>| archives_gifts && paid.state == OrderState::Paid && self.lost_sale(paid.id).is_none();
        let is_posting_settled = |(id, posting): (PostingId, &Posting)| {
            (archives_gifts || posting.tenders.iter().all(|tender| tender.gift.is_none()))
                && posting.till.is_none_or(|till| self.till(till).is_some_and(|till| till.closing.is_some()))
                && is_own(posting.correction.as_ref().and_then(|correction| self.posting(correction.of)))
                && is_own(self.correction_of(id).map(|(_, correction)| correction))
        };
        order.was_paid()
            && order.exchange_order.is_none()
            && self.postings_of(order.id).all(is_posting_settled)
            && self.exchange_orders_of(order.id).all(is_exchange_settled)
            && order.online().is_none_or(|online| online.task().is_none())
            && order.refunds.iter().all(|refund| refund.state == RefundState::Done && refund.task.is_none())
            && self.unpaid(order.organization, order.id) == 0
            && self.credits_of(order.id).all(|credit| credit.remainder == 0 && credit.orders == [order.id])
            && self.disputes_of_order(order).all(|dispute| !dispute.state.is_open())
            && self.credit_at_risk(order).values().all(|amount| *amount == 0)
    }

    /// Whether ticks are going through the showtime's orders, or are about to.
    fn has_job(&self, showtime: &Showtime) -> bool {
        showtime.notifying.is_some()
            || showtime.pending.is_some()
            || showtime.choice.is_some()
            || showtime.refunding.as_ref().is_some_and(|refunding| refunding.done_at_ms.is_none())
            || self.mailings_of(showtime.id).any(|mailing| mailing.is_in_progress())
            || self.is_example(showtime.id)
            || privacy::is_due(self, showtime)
    }

    pub fn is_due_for_archive(&self, id: OrderId, policy: ArchivePolicy) -> bool {
        let cutoff_ms = self.now_ms().saturating_sub(policy.order_age_ms);
        self.order_in_memory(id).is_some_and(|order| {
            order.each_showtime().all(|id| self.showtime(id).is_some_and(|one| one.was_over_at(cutoff_ms)))
                && self.postings_of(id).all(|(id, _)| id.at_ms <= cutoff_ms)
                && !order.is_misdated()
                && self.is_settled(order)
        })
    }

    /// The orders for the next segments, with those of a showtime together. Reads all orders in memory,
    /// so call it on a copy.
    pub fn orders_to_archive(&self, policy: ArchivePolicy) -> Vec<Vec<OrderId>> {
        let cutoff_ms = self.now_ms().saturating_sub(policy.order_age_ms);
        let is_due = |id| self.is_due_for_archive(id, policy);
        let past = self.showtimes_by_start(None, (0, ShowtimeId(0)), cutoff_ms + 1);
        let gift_orders = Order::scan(self).filter(|(_, order)| order.is_undated()).map(|(id, _)| id);
        let ids = past.flat_map(|one| self.order_ids_in_memory(one.id, OrderId::ALL)).chain(gift_orders);
        let mut seen = BTreeSet::new();
        let due: Vec<_> = ids.filter(|id| is_due(*id) && seen.insert(*id)).collect();
        // Each span has at most one segment that is not full.
        let last_ms = self.order_archive().map_or(0, |progress| progress.archived_at_ms);
        let is_time = self.now_ms().abs_diff(last_ms) >= policy.span_ms;
        let full = policy.records_max.min(limits::SEGMENT_ORDERS_MAX);
        due.chunks(full).filter(|ids| is_time || ids.len() == full).map(<[_]>::to_vec).collect()
    }

    /// The orders that are to be anonymized, and those whose showtimes lie ahead again because the time was set back.
    pub fn keys_to_recall(&self) -> Vec<ArchiveKey> {
        let archived_until_ms = if self.archived_orders_len() == 0 { 0 } else { self.time_set_back_from_ms() };
        let ahead = self.showtimes_by_start(None, (self.now_ms(), ShowtimeId(0)), archived_until_ms.max(self.now_ms()));
        let keys = ahead.map(|showtime| showtime.id).chain(privacy::next_due(self)).map(ArchiveKey::Showtime);
        let keys = keys.chain(privacy::archived_gift_orders_due(self).map(ArchiveKey::Order));
        keys.filter(|key| self.may_be_archived(*key)).take(limits::RECALLED_KEYS_MAX).collect()
    }
}
