//! Compares what a source has with what is booked or listed, and adds the rest to the list.

use std::collections::{BTreeMap, BTreeSet};

use super::{LostOrder, LostRefund, LostSale, catching_up, changes, deciding, paid_parts, places, rules_10};
use crate::command::rejection::Rejection;
use crate::command::{Actor, AddLostSale, PaymentEvent, ReportPayment};
use crate::finance::books::require_organization;
use crate::finance::merchants::disputes::Dispute;
use crate::finance::payments::{OnlinePayment, OnlineState, reports};
use crate::ids::OrderId;
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::Order;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

pub(crate) fn add(state: &mut State, cx: &mut Context, AddLostSale(found): &AddLostSale) -> Result<(), Rejection> {
    require_organization(state, found.organization)?;
    let exchanged = found.exchange().map(|exchange| exchange.order);
    state.require_in_memory([found.id].into_iter().chain(exchanged).map(ArchiveKey::Order))?;
    let Some(mut found) = state.unknown_part(found.clone()) else { return Ok(()) };
    if let Some(report) = found.order.as_ref().and_then(|lost| state.capture_report(&lost.order)) {
        reports::report(state, cx, Actor::Node, &report)?;
        found.order = None;
    }
    let (id, books_changes) = (found.id, state.follows(rules_version::LOST_CHANGES));
    let mut sale = match state.lost_sale(id).map(|listed| LostSale::clone(listed)) {
        Some(listed) => {
            places::unblock(state, cx, &listed);
            listed.merged_with(found, books_changes)
        }
        None => found,
    };
    if !books_changes {
        // The last of an order's refunds is kept for the tickets that remain.
        sale.refunds.truncate(limits::REFUNDS_PER_ORDER_MAX - 1);
        rules_10::take_over(state, cx, &mut sale);
    }
    deciding::book_if_refunded(state, cx, &mut sale);
    super::store(state, cx, sale);
    catching_up::book(state, cx, id, catching_up::Promised::Wait);
    Ok(())
}

fn non_empty<T>(list: Vec<T>) -> Added<Vec<T>, 11> {
    Added((!list.is_empty()).then_some(list))
}

impl LostRefund {
    /// Whether it says more about the same refund than `other` does.
    fn supersedes(&self, other: &Self) -> bool {
        self.progress() > other.progress() || (self.credit().len() > other.credit().len())
    }

    fn merged_with(self, other: Self) -> Self {
        let contents =
            if other.credit().len() > self.credit().len() { &other.contents } else { &self.contents }.clone();
        Self { contents, ..if other.progress() > self.progress() { other } else { self } }
    }
}

/// Keeps one entry for each refund, in the order of their first entries.
pub(super) fn merge_refunds(all: impl IntoIterator<Item = LostRefund>) -> Vec<LostRefund> {
    let mut merged: Vec<LostRefund> = Vec::new();
    for refund in all {
        match merged.iter_mut().find(|earlier| earlier.id == refund.id) {
            Some(earlier) => *earlier = earlier.clone().merged_with(refund),
            None => merged.push(refund),
        }
    }
    merged
}

impl LostSale {
    fn merged_with(self, found: Self, merges_refunds: bool) -> Self {
        let is_dismissed = self.is_dismissed && Self { order: None, ..found.clone() }.is_booked();
        let refunds = [self.refunds, found.refunds].concat();
        let (listed, new) = (self.disputes.0.unwrap_or_default(), found.disputes.0.unwrap_or_default());
        let is_outdated = |old: &Dispute| new.iter().any(|new| new.reference == old.reference);
        let kept: Vec<Dispute> = listed.into_iter().filter(|old| !is_outdated(old)).collect();
        Self {
            order: found.order.or(self.order),
            refunds: if merges_refunds { merge_refunds(refunds) } else { refunds },
            change: found.change.or(self.change),
            is_dismissed,
            disputes: non_empty([kept, new].concat()),
            invoice_payments: Added(found.invoice_payments.0.or(self.invoice_payments.0)),
            ..found
        }
    }
}

impl State {
    /// The commands that add whatever is new in `found`. Sales and exchanges come first and oldest first, because a
    /// place may have passed from one to the next. Payments of orders that the cluster has come after the refunds, or
    /// they would repay a returned ticket again. Sales that want such an order's seat would end it, so they are last.
    pub fn lost_sales_to_add(&self, found: impl Iterator<Item = LostSale>) -> Vec<AddLostSale> {
        let mut sales: BTreeMap<OrderId, LostSale> = BTreeMap::new();
        let found: Vec<LostSale> = found.collect();
        let ids: BTreeSet<OrderId> = found.iter().filter(|sale| sale.order.is_some()).map(|sale| sale.id).collect();
        for sale in found.into_iter().flat_map(|sale| self.by_owner(sale, &ids)) {
            let merged = match sales.remove(&sale.id) {
                Some(earlier) if earlier.organization != sale.organization => earlier,
                // An exchange from the log is fuller than the one that its refund tells of.
                Some(earlier) if earlier.order.is_some() => earlier.merged_with(LostSale { order: None, ..sale }, true),
                Some(earlier) => earlier.merged_with(sale, true),
                None => sale,
            };
            sales.insert(merged.id, merged);
        }
        let mut steps: [Vec<LostSale>; 4] = Default::default();
        let [orders, changes, payments, successors] = &mut steps;
        let mut awaited = BTreeSet::new();
        for mut sale in sales.into_values().filter_map(|sale| self.unknown_part(sale)) {
            if let Some(lost) = &sale.order {
                let parts = lost.order.parts.iter();
                let mut seats = parts.flat_map(|part| part.places.seats.iter().map(|one| (part.showtime, one.seat)));
                if self.capture_report(&lost.order).is_some() {
                    awaited.extend(seats);
                } else if seats.any(|seat| awaited.contains(&seat)) {
                    successors.push(sale);
                    continue;
                }
            }
            if let Some(lost) = sale.order.take() {
                let list = if self.capture_report(&lost.order).is_some() { &mut *payments } else { &mut *orders };
                list.push(LostSale { order: Some(lost), ..LostSale::empty(sale.organization, sale.id) });
            }
            changes.extend((!sale.is_booked()).then_some(sale));
        }
        steps.into_iter().flatten().map(AddLostSale).collect()
    }

    /// Moves each refund to the order that it belongs to, because the provider knows only the payment. It stays with
    /// the payment if that order is neither booked, nor listed, nor among those that were `found`.
    fn by_owner(&self, mut sale: LostSale, found: &BTreeSet<OrderId>) -> Vec<LostSale> {
        let (organization, mut all) = (sale.organization, Vec::new());
        for refund in std::mem::take(&mut sale.refunds) {
            let paid = refund.payment.and_then(|id| self.order(id));
            let booked = paid.map(|paid| paid.exchange_order.as_ref().map_or(paid.id, |exchange| exchange.order));
            let is_known =
                |id: &OrderId| found.contains(id) || self.lost_sale(*id).is_some() || self.order(*id).is_some();
            let id =
                booked.or(refund.contents.as_ref().map(|contents| contents.order).filter(is_known)).unwrap_or(sale.id);
            if let Some(lost) = refund.contents.as_ref().and_then(|one| LostOrder::from_refund(organization, one)) {
                let empty = LostSale::empty(organization, lost.order.id);
                all.push(LostSale { order: Some(lost.into()), ..empty });
            }
            all.push(LostSale { refunds: vec![refund], ..LostSale::empty(organization, id) });
        }
        all.insert(0, sale);
        all
    }

    /// The part of a sale that is neither booked nor listed.
    fn unknown_part(&self, mut sale: LostSale) -> Option<LostSale> {
        let (known, listed) = (self.order(sale.id), self.lost_sale(sale.id));
        let owner = known.map(|order| order.organization).or(listed.map(|listed| listed.organization));
        self.organization(sale.organization).filter(|_| owner.is_none_or(|owner| owner == sale.organization))?;
        let listed_order = listed.and_then(|listed| listed.order.as_ref());
        sale.order = sale.order.filter(|lost| {
            // Rules 10 listed an exchange without what is needed to restore it.
            let is_fuller = listed_order.is_none_or(|listed| {
                (lost.is_from_log && !listed.is_from_log) || (lost.exchange.is_some() && listed.exchange.is_none())
            });
            (is_fuller && self.lacks(lost)) || self.capture_report(&lost.order).is_some()
        });
        let is_listed = |refund: &LostRefund| {
            let mut all = listed.into_iter().flat_map(|listed| &listed.refunds);
            all.any(|other| {
                other.id == refund.id && !(self.follows(rules_version::LOST_CHANGES) && refund.supersedes(other))
            })
        };
        let order = self.paid_order(sale.id);
        sale.refunds.retain(|refund| {
            !is_listed(refund) && !order.is_some_and(|order| paid_parts::is_booked(self, order, refund))
        });
        let has_order = sale.order.is_some() || listed_order.is_some();
        sale.change = sale.change.filter(|change| {
            listed.is_none_or(|listed| listed.change != sale.change)
                && (has_order || changes::is_missing(self, &sale, *change))
        });
        let earlier = [self.disputes_of(sale.organization, sale.id), listed.map_or(&[], |listed| listed.disputes())];
        let is_new = |dispute: &Dispute| earlier.iter().all(|earlier| dispute.is_news_to(earlier));
        sale.disputes = non_empty(sale.disputes.take().into_iter().flatten().filter(is_new).collect());
        if sale.invoice_payments.is_some() {
            let booked = self.invoice_payments_at_desk(sale.id);
            let known = listed.and_then(|listed| listed.invoice_payments.as_ref()).into_iter().chain([&booked]);
            sale.invoice_payments
                .take_if(|all| known.into_iter().any(|known| catching_up::missing_payments(all, known).is_empty()));
        }
        (sale.order.is_some() || sale.change.is_some() || (owner.is_some() && !sale.is_booked())).then_some(sale)
    }

    /// Whether the cluster does not have a sale, or has given up on its payment.
    pub(super) fn lacks(&self, lost: &LostOrder) -> bool {
        if let Some(gift) = &lost.desk_gift {
            return self.gift(gift.id).is_none();
        }
        let exchanged = lost.exchange.as_ref().and_then(|exchange| self.order(exchange.order));
        exchanged.is_none_or(|order| order.exchanges().iter().all(|booked| booked.id.0 != lost.order.id.0))
            && self
                .order(lost.order.id)
                .is_none_or(|known| known.online().map(OnlinePayment::state) == Some(OnlineState::Voided))
    }

    /// The report that completes an order whose payment was under way when the backup ended.
    fn capture_report(&self, paid: &Order) -> Option<ReportPayment> {
        let (known, online) = (self.order(paid.id)?.online()?, paid.online()?);
        let is_open = !matches!(known.state(), OnlineState::Captured | OnlineState::Voided);
        (is_open && known.intent().is_none_or(|intent| Some(intent) == online.intent())).then(|| ReportPayment {
            organization: paid.organization,
            order: paid.id,
            intent: online.intent().map(Box::from),
            event: PaymentEvent::Captured { amount: paid.due() },
        })
    }
}
