//! Disputes: a cardholder asks their bank to reverse a payment. A lost dispute is posted as a chargeback; tickets stay
//! valid until staff void them. The most recent report about a dispute wins, even if reports are repeated or arrive out
//! of order.
//!
//! A refund that staff make at the provider also takes a payment back and leaves the tickets valid, so it is recorded
//! as a lost dispute.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ReportDispute, RetryTask, WriteOffChargeback, text};
use crate::finance::books::{chargebacks, write_offs};
use crate::finance::money::Money;
use crate::finance::refunds::{self, Refund, RefundState};
use crate::finance::tasks;
use crate::ids::{OrderId, OrganizationId};
use crate::selling::orders::{self, Order, OrderStep};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// The `reason` of a refund that was made at the provider.
pub const DASHBOARD_REFUND: &str = "dashboard_refund";

/// The status of a dispute. The variants are in chronological order. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DisputeState {
    NeedsResponse,
    UnderReview,
    /// The dispute ended without a chargeback.
    Closed,
    Lost,
    Won,
}

impl DisputeState {
    pub const fn is_open(self) -> bool {
        matches!(self, Self::NeedsResponse | Self::UnderReview)
    }
}

/// A dispute as the provider saw it at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Dispute {
    /// The provider's id of the dispute.
    pub reference: Box<str>,
    pub state: DisputeState,
    pub amount: Money,
    /// The provider's code for the cardholder's reason.
    pub reason: Box<str>,
    pub opened_at_ms: u64,
    /// The deadline for evidence, in ms.
    pub respond_by_ms: Option<u64>,
    /// When the provider reported this state, by the provider's clock.
    pub as_of_ms: u64,
}

impl Dispute {
    pub fn is_dashboard_refund(&self) -> bool {
        *self.reason == *DASHBOARD_REFUND
    }

    /// A sort key for reports. Provider timestamps are in seconds, so two reports can tie; the more advanced state then
    /// counts as newer.
    fn recency(&self) -> impl Ord {
        (self.as_of_ms, self.state, self.respond_by_ms, self.amount.amount, &self.reason)
    }

    /// Whether this report says anything that these disputes do not, and is not outdated by them.
    pub fn is_news_to(&self, known: &[Self]) -> bool {
        let mut same = known.iter().filter(|known| known.reference == self.reference);
        same.all(|known| {
            known.recency() < self.recency() && *known != Self { as_of_ms: known.as_of_ms, ..self.clone() }
        })
    }
}

/// The disputes about one payment.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disputes {
    /// Sorted by their references.
    pub all: Vec<Dispute>,
    /// Present if staff have given up getting the chargeback back.
    pub written_off: Added<(), 11>,
}

impl State {
    pub fn disputes_of(&self, organization: OrganizationId, order: OrderId) -> &[Dispute] {
        self.merchants.disputes.get(&(organization, order)).map_or(&[], |disputes| &disputes.all)
    }

    /// Whether a report is of a refund that the books have already: staff have settled a failed refund with it, or it
    /// was booked after a restore.
    pub fn is_booked_as_refund(&self, c: &ReportDispute) -> bool {
        let is_same = |refund: &Refund| match &refund.reference {
            Some(reference) => *reference == c.dispute.reference,
            None => refund.state == RefundState::Done && refund.amount == c.dispute.amount.amount,
        };
        let was_paid_online = |order: &Order, refund: &Refund| {
            order.refunded_payment(refund) == Some(c.order) && self.refund_money_amount(order.id, refund) > 0
        };
        c.dispute.is_dashboard_refund()
            && self.disputes_of(c.organization, c.order).iter().all(|known| known.reference != c.dispute.reference)
            && self.paid_order(c.order).is_some_and(|order| {
                order.refunds.iter().any(|refund| is_same(refund) && was_paid_online(order, refund))
            })
    }

    pub(crate) fn has_disputes(&self, organization: OrganizationId) -> bool {
        self.disputed_orders(organization, OrderId(0)).next().is_some()
    }

    pub(crate) fn is_written_off(&self, paid: &Order) -> bool {
        self.merchants.disputes.get(&(paid.organization, paid.id)).is_some_and(|found| found.written_off.is_some())
    }

    /// An organization's orders that have disputes, starting at `from`, oldest first.
    pub fn disputed_orders(
        &self,
        organization: OrganizationId,
        from: OrderId,
    ) -> impl Iterator<Item = (OrderId, &[Dispute])> {
        let orders = self.merchants.disputes.range((organization, from)..=(organization, OrderId(u128::MAX)));
        orders.map(|((_, order), disputes)| (*order, disputes.all.as_slice()))
    }
}

pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportDispute) -> Result<(), Rejection> {
    let order = state.order(c.order).filter(|order| order.organization == c.organization);
    let order = order.cloned().ok_or(Rejection::NotFound(Resource::Order))?;
    order.online().ok_or(Rejection::NotFound(Resource::Payment))?;
    text::name("dispute", &c.dispute.reference)?;
    text::at_most("reason", &c.dispute.reason, limits::NAME_CHARS_MAX)?;
    if state.follows(rules_version::DASHBOARD_REFUNDS) && state.is_booked_as_refund(c) {
        return Ok(());
    }
    let mut disputes = state.disputes_of(c.organization, c.order).to_vec();
    match disputes.iter_mut().find(|existing| existing.reference == c.dispute.reference) {
        Some(existing) if existing.recency() >= c.dispute.recency() => return Ok(()),
        Some(existing) => *existing = c.dispute.clone(),
        None => disputes.push(c.dispute.clone()),
    }
    text::count("disputes", disputes.len(), 1, limits::DISPUTES_PER_ORDER_MAX)?;
    disputes.sort_by(|one, other| one.reference.cmp(&other.reference));
    let lost_before = chargebacks::lost_amount(state, &order);
    let was_open = chargebacks::disputed_amount(state, &order) > 0;
    let disputes = Disputes { all: disputes, written_off: Added(state.is_written_off(&order).then_some(())) };
    state.merchants.disputes.insert(&mut cx.journal, (c.organization, c.order), Arc::new(disputes));
    let newly_lost = chargebacks::lost_amount(state, &order) - lost_before;
    if newly_lost != 0 {
        set_written_off(state, cx, order.paid_order(), false);
    }
    chargebacks::post_chargeback(state, cx, &order, newly_lost, &c.dispute.reference);
    chargebacks::settle(state, cx, order.paid_order());
    if was_open && state.follows(rules_version::REFUNDS_AFTER_DISPUTES) {
        retry_refused_refunds(state, cx, &order);
    }
    // Staff see disputes as part of the order, so the order gets a new version.
    orders::change(state, cx, order.paid_order(), |_, _| {});
    Ok(())
}

/// The provider refuses to refund a payment while it is disputed, so a dispute that is won lets those refunds go out.
fn retry_refused_refunds(state: &mut State, cx: &mut Context, paid: &Order) {
    let is_won = chargebacks::disputed_amount(state, paid) == 0 && chargebacks::lost_amount(state, paid) == 0;
    let Some(order) = state.order(paid.paid_order()).filter(|_| is_won).cloned() else { return };
    let is_refused = |one: &&Refund| one.state == RefundState::Failed && order.refunded_payment(one) == Some(paid.id);
    for id in order.refunds.iter().filter(is_refused).filter_map(|refund| refund.task) {
        // A refund that has no attempts left stays listed for staff.
        tasks::retry(state, cx, &RetryTask { id, organization: order.organization }).ok();
    }
}

fn set_written_off(state: &mut State, cx: &mut Context, id: OrderId, is_written_off: bool) {
    let payments = state.order(id).into_iter().flat_map(|order| state.provider_payments(order));
    let differing = payments.filter(|paid| state.is_written_off(paid.order) != is_written_off);
    for key in differing.map(|paid| (paid.order.organization, paid.order.id)).collect::<Vec<_>>() {
        state.merchants.disputes.update(&mut cx.journal, key, |one| *one.written_off = is_written_off.then_some(()));
    }
}

/// Writes off what the buyer owes, or undoes that. The books already count a chargeback as a loss, so only the rest of
/// an invoice is posted.
pub(crate) fn write_off(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &WriteOffChargeback,
) -> Result<Arc<Order>, Rejection> {
    let order = refunds::find(state, c.order, Some(c.organization))?;
    let balance = state.balance(&order);
    let unpaid = if state.follows(rules_version::WRITE_OFFS) { state.writable_off(&order) } else { 0 };
    if c.is_written_off && balance.open_chargeback + unpaid == 0 {
        return Err(Conflict::NothingToWriteOff.into());
    }
    if !c.is_written_off {
        write_offs::reverse(state, cx, actor, &order);
    } else if unpaid > 0 {
        let earlier = state.postings_of(c.order).filter(|(_, posting)| posting.correction.is_some()).count();
        text::count("corrections", earlier + 1, 1, limits::CORRECTIONS_MAX)?;
        write_offs::write_off(state, cx, actor, &order, unpaid);
    }
    if balance.is_written_off != c.is_written_off && (balance.open_chargeback > 0 || !c.is_written_off) {
        set_written_off(state, cx, c.order, c.is_written_off);
        let step = OrderStep::WrittenOff(c.is_written_off);
        orders::change(state, cx, c.order, |order, now_ms| orders::add_step(order, now_ms, actor, step));
    }
    refunds::find(state, c.order, None)
}
