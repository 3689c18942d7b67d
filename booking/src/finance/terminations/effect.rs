//! Which order a notice means, and what carrying it out does. The preview and the command share one plan.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::{Contract, Declaration, Ending, Termination, membership};
use crate::command::rejection::Rejection;
use crate::command::{Actor, CancelSubscription};
use crate::customers::CustomerDetails;
use crate::finance::gift_vouchers::withdrawal::{self, WithdrawalStatus};
use crate::finance::money::Money;
use crate::finance::refunds;
use crate::ids::{MembershipId, OrganizationId, RefundId};
use crate::limits;
use crate::operations::archive::ArchiveKey;
use crate::selling::memberships::{MembershipState, notices};
use crate::selling::orders::Order;
use crate::selling::packages::{SeasonTicket, SeasonTicketState, cancelling};
use crate::state::{Context, State};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Effect {
    /// 0 for an unpaid order, and for a contract that runs to its end.
    pub refund: Money,
    /// How much smaller the refund is because of savings on tickets that stay, in minor units.
    pub set_off: i64,
    /// The last day of a membership that runs to its end, as its midnight in UTC.
    pub last_day_ms: Option<u64>,
    /// Whether another period takes the place of one that is withdrawn from.
    pub stays_member: bool,
}

/// Why staff have to deal with a notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    /// No order is meant beyond doubt.
    Unmatched,
    /// It has been refunded, ended or cancelled already.
    Over,
    /// Tickets for a date, and what was bought at the desk, cannot be withdrawn from.
    NoRight,
    Late,
    /// It has been spent or given away, or has benefits that cannot be set off.
    Used,
    /// Seats are held, or not paid yet, at the member's price.
    Held,
    /// The contract does not provide for it, as with an extraordinary cancellation.
    NeedsDecision,
}

enum Step {
    WithdrawGift,
    RefundMembership(membership::Withdrawal),
    LetLapse(MembershipId),
    Cancel(CancelSubscription),
    /// The subscription ends with its season anyway.
    Nothing,
}

/// Narrows the candidates down, unless none would be left.
fn prefer<T>(candidates: &mut Vec<T>, is_likely: impl Fn(&T) -> bool) {
    if candidates.iter().any(&is_likely) {
        candidates.retain(is_likely);
    }
}

impl State {
    fn active_season_ticket(&self, order: &Order) -> Option<&Arc<SeasonTicket>> {
        let mut own = order.season_seats().iter().filter_map(|seat| self.season_ticket(seat.id));
        own.find(|one| one.state == SeasonTicketState::Active)
    }

    /// One that was cancelled for the end of its season, and has dates left to give up.
    fn cancelled_season_ticket(&self, order: &Order, refund: RefundId) -> Option<&Arc<SeasonTicket>> {
        let mut own = order.season_seats().iter().filter_map(|seat| self.season_ticket(seat.id));
        own.find(|one| {
            let cancel = CancelSubscription { season_ticket: one.seat.id, organization: None, refund: Some(refund) };
            self.plan_cancellation(&cancel, self.now_ms()).is_ok()
        })
    }

    /// Of the orders with the sender's address, the only one that fits the reference, or else the name.
    pub fn order_meant_by(&self, organization: OrganizationId, notice: &Declaration) -> Option<Arc<Order>> {
        let numbered: Vec<_> = self.memberships_numbered(organization, &notice.reference).map(|one| one.id).collect();
        let named = CustomerDetails { name: notice.sender.name.clone(), ..CustomerDetails::default() };
        let is_named = |order: &Order| {
            if notice.reference.is_empty() {
                return named.has_name(&order.buyer.name);
            }
            notice.reference.parse() == Ok(order.booking_reference())
                || order.memberships().any(|(_, sold)| numbered.contains(&sold.id))
        };
        let has_contract = |order: &Order| match notice.contract {
            Contract::Membership => self.live_memberships(order).next().is_some(),
            Contract::Subscription => self.active_season_ticket(order).is_some(),
            Contract::GiftVoucher => order.gift_line().is_some_and(|(line, _)| order.left_of_line(line) > 0),
        };
        let own = self.orders_in_memory_of_address(&notice.sender.email).take(limits::ORDERS_SCANNED_MAX);
        let mut found: Vec<_> =
            own.filter(|one| one.organization == organization && has_contract(one) && is_named(one)).collect();
        if notice.cancels_at.is_none() {
            prefer(&mut found, |order| order.withdrawal_period_end_ms().is_none_or(|end_ms| self.now_ms() < end_ms));
        } else if notice.contract == Contract::Membership {
            prefer(&mut found, |order| {
                self.live_memberships(order)
                    .any(|(_, one)| one.state == MembershipState::Active && !self.is_renewed(one))
            });
        } else {
            let is_ahead = |id| self.showtime(id).is_some_and(|one| one.details.starts_at_ms > self.now_ms());
            prefer(&mut found, |order| order.each_showtime().any(is_ahead));
        }
        found.into_iter().exactly_one().ok().cloned()
    }

    fn plan_gift(&self, order: &Order, received_at_ms: u64) -> Result<i64, Obstacle> {
        match self.withdrawal_status(order, received_at_ms).ok_or(Obstacle::NoRight)? {
            WithdrawalStatus::Open { refund } => Ok(refund),
            WithdrawalStatus::Withdrawn { .. } | WithdrawalStatus::Closed => Err(Obstacle::Over),
            WithdrawalStatus::Expired => Err(Obstacle::Late),
            WithdrawalStatus::Reserved | WithdrawalStatus::Spent => Err(Obstacle::Used),
            WithdrawalStatus::BeingPaid => Err(Obstacle::NeedsDecision),
        }
    }

    fn plan_termination(&self, notice: &Termination, refund: RefundId) -> Result<(Effect, Step), Obstacle> {
        let order = notice.order.and_then(|id| self.order(id)).filter(|one| one.organization == notice.organization);
        let (order, declaration) = (order.ok_or(Obstacle::Unmatched)?, &notice.declaration);
        let effect = |amount, set_off| Effect {
            refund: Money { amount, ..order.total },
            set_off,
            last_day_ms: None,
            stays_member: false,
        };
        match (declaration.contract, declaration.cancels_at) {
            (_, Some(_)) if !declaration.reason.is_empty() => Err(Obstacle::NeedsDecision),
            (Contract::GiftVoucher, None) => {
                Ok((effect(self.plan_gift(order, notice.received_at_ms)?, 0), Step::WithdrawGift))
            }
            (Contract::Membership, None) => {
                let plan = self.plan_membership_withdrawal(order, notice.received_at_ms)?;
                let effect = Effect { stays_member: plan.stays_member, ..effect(plan.line.amount, plan.set_off) };
                Ok((effect, Step::RefundMembership(plan)))
            }
            (Contract::Subscription, None) => Err(Obstacle::NoRight),
            (Contract::Membership, Some(Ending::Term)) => {
                let (_, one) = self.only_membership(order)?;
                let is_buyers = order.memberships().any(|(_, sold)| sold.id == one.id && !sold.is_gift);
                let last = one.customer.filter(|_| is_buyers).and_then(|id| self.last_membership(id, one.scheme));
                let last = last.ok_or(Obstacle::NeedsDecision)?;
                let last_day_ms = last.days_ms().map(|[_, last_ms]| last_ms);
                Ok((Effect { last_day_ms, ..effect(0, 0) }, Step::LetLapse(last.id)))
            }
            (Contract::Subscription, Some(ending @ (Ending::Term | Ending::Now))) => {
                let cancelled = || self.cancelled_season_ticket(order, refund).filter(|_| ending == Ending::Now);
                let seat = &self.active_season_ticket(order).or_else(cancelled).ok_or(Obstacle::Over)?.seat;
                if !seat.is_continuing && ending == Ending::Term {
                    return Ok((effect(0, 0), Step::Nothing));
                }
                let refund = (ending == Ending::Now).then_some(refund);
                let cancel = CancelSubscription { season_ticket: seat.id, organization: None, refund };
                let plan = self.plan_cancellation(&cancel, self.now_ms()).ok();
                let figures = plan.and_then(|plan| Some((plan.split(self).ok()?.total(), plan.ended_saving())));
                let (amount, set_off) = figures.ok_or(Obstacle::NeedsDecision)?;
                Ok((effect(amount, set_off), Step::Cancel(cancel)))
            }
            (Contract::Membership | Contract::Subscription | Contract::GiftVoucher, Some(_)) => {
                Err(Obstacle::NeedsDecision)
            }
        }
    }

    /// What carrying out a notice would do now.
    pub fn termination_effect(&self, notice: &Termination) -> Result<Effect, Obstacle> {
        self.plan_termination(notice, RefundId(notice.id.0)).map(|(effect, _)| effect)
    }
}

/// Returns `None`, and changes nothing, if staff have to deal with the notice.
pub(super) fn carry_out(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    notice: &mut Termination,
    refund: RefundId,
) -> Result<Option<Effect>, Rejection> {
    let Some(id) = notice.order else { return Ok(None) };
    let Declaration { contract, cancels_at, .. } = notice.declaration;
    let reads_later_orders = contract == Contract::Membership && cancels_at.is_none();
    let later = reads_later_orders.then(|| membership::later_orders(notice.organization, id));
    state.require_in_memory([ArchiveKey::Order(id)].into_iter().chain(later.into_iter().flatten()))?;
    let Ok((effect, step)) = state.plan_termination(notice, refund) else { return Ok(None) };
    let order = refunds::find(state, id, None)?;
    match step {
        Step::WithdrawGift => drop(withdrawal::end_order(state, cx, by, &order, refund, None)?),
        Step::RefundMembership(plan) => {
            membership::refund_line(state, cx, by, &order, refund, plan.line);
            notice.discounted_orders = plan.discounted_orders;
        }
        Step::LetLapse(membership) => notices::cancel(state, cx, membership),
        Step::Cancel(cancel) => cancelling::cancel(state, cx, by, &cancel)?,
        Step::Nothing => {}
    }
    Ok(Some(effect))
}
