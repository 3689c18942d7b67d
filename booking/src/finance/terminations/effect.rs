//! Which order a notice means, and what carrying it out does. The preview and the command share one plan.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::{Contract, Declaration, Ending, Termination, membership};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancelSubscription, text};
use crate::customers::CustomerDetails;
use crate::finance::gift_vouchers::withdrawal::{self, WithdrawalStatus};
use crate::finance::money::{Currency, Money};
use crate::finance::refunds;
use crate::ids::{MembershipId, OrganizationId, PackageId, RefundId};
use crate::operations::archive::ArchiveKey;
use crate::selling::memberships::periods::Phase;
use crate::selling::memberships::{Membership, MembershipState, notices};
use crate::selling::orders::Order;
use crate::selling::packages::renewal::RightState;
use crate::selling::packages::{SeasonTicket, SeasonTicketState, cancelling};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// What ends, when, and what is repaid. The preview, the page, the e-mail and the letter all put this into words.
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
    /// The part of `refund` that is only taken off an unpaid invoice, in minor units.
    pub off_invoice: Added<i64, 13>,
    /// The next season of a subscription, if it has been ordered already. That order stands.
    pub renewed_as: Added<PackageId, 13>,
}

impl Effect {
    pub const fn new(refund: Money, set_off: i64) -> Self {
        Self {
            refund,
            set_off,
            last_day_ms: None,
            stays_member: false,
            off_invoice: Added(None),
            renewed_as: Added(None),
        }
    }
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
    /// Under older rules, a subscription for one season stayed as it was.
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

    /// Of the members with the sender's address, the only one who fits the number, or else the name. A cancellation
    /// can so be about a membership that was granted, given or imported.
    pub fn membership_meant_by(&self, organization: OrganizationId, notice: &Declaration) -> Option<MembershipId> {
        let is_cancellation = notice.contract == Contract::Membership && notice.cancels_at.is_some();
        let numbered: Vec<_> = self.memberships_numbered(organization, &notice.reference).map(|one| one.id).collect();
        let named = self.customers_by_email(organization, &notice.sender.email).flat_map(|member| {
            let has_name = notice.reference.is_empty() && member.details.has_name(&notice.sender.name);
            let numbered = &numbered;
            self.memberships_of_customer(member.id).filter(move |one| has_name || numbered.contains(&one.id))
        });
        let last = named.filter(|one| {
            one.state == MembershipState::Active
                && self.phase(one, self.now_ms()) != Phase::Lapsed
                && !self.is_renewed(one)
        });
        let only = last.exactly_one().ok().map(|one| one.id);
        only.filter(|_| is_cancellation && self.follows(rules_version::WHOLE_NOTICES))
    }

    /// The member's last period in the scheme runs to its end.
    fn plan_lapse(&self, one: &Membership, nothing: Money) -> Result<(Effect, Step), Obstacle> {
        let last = one.customer.and_then(|id| self.last_membership(id, one.scheme)).ok_or(Obstacle::NeedsDecision)?;
        let last_day_ms = last.days_ms().map(|[_, last_ms]| last_ms);
        Ok((Effect { last_day_ms, ..Effect::new(nothing, 0) }, Step::LetLapse(last.id)))
    }

    fn plan_without_order(&self, notice: &Termination) -> Result<(Effect, Step), Obstacle> {
        let one = notice.membership.and_then(|id| self.membership(id));
        let one = one.filter(|one| one.organization == notice.organization).ok_or(Obstacle::Unmatched)?;
        // Nothing is refunded, so a scheme without a price can have any currency.
        let price = self.scheme(one.scheme).and_then(|scheme| scheme.details.price);
        let currency = price.map_or(Currency::EUR, |price| price.currency);
        if one.state != MembershipState::Active {
            return Err(Obstacle::Over);
        } else if notice.declaration.cancels_at != Some(Ending::Term) || !notice.declaration.reason.is_empty() {
            return Err(Obstacle::NeedsDecision);
        }
        self.plan_lapse(one, Money { amount: 0, currency })
    }

    fn plan_subscription(&self, order: &Order, refund: Option<RefundId>) -> Result<(Effect, Step), Obstacle> {
        let cancelled = || self.cancelled_season_ticket(order, refund?);
        let record = self.active_season_ticket(order).or_else(cancelled).ok_or(Obstacle::Over)?;
        let is_whole = self.follows(rules_version::WHOLE_NOTICES);
        if !record.seat.is_continuing && refund.is_none() && !is_whole {
            return Ok((Effect::new(Money { amount: 0, ..order.total }, 0), Step::Nothing));
        }
        let cancel = CancelSubscription { season_ticket: record.seat.id, organization: None, refund };
        let plan = self.plan_cancellation(&cancel, self.now_ms()).map_err(|_| Obstacle::NeedsDecision)?;
        let split = plan.split(self).map_err(|_| Obstacle::NeedsDecision)?;
        let mut effect = Effect::new(Money { amount: split.total(), ..order.total }, plan.ended_saving());
        if is_whole {
            let mut next = self.rights_after(record);
            let renewed = next.find(|next| matches!(next.state, RightState::Ordered(_) | RightState::Kept(_)));
            *effect.renewed_as = renewed.map(|next| next.package);
            *effect.off_invoice = Some(split.set_off).filter(|amount| *amount > 0);
        }
        Ok((effect, Step::Cancel(cancel)))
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
        let Some(order) = order else { return self.plan_without_order(notice) };
        let declaration = &notice.declaration;
        let effect = |amount, set_off| Effect::new(Money { amount, ..order.total }, set_off);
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
                let own = is_buyers.then_some(one).ok_or(Obstacle::NeedsDecision)?;
                self.plan_lapse(own, Money { amount: 0, ..order.total })
            }
            (Contract::Subscription, Some(Ending::Term)) => self.plan_subscription(order, None),
            (Contract::Subscription, Some(Ending::Now)) => self.plan_subscription(order, Some(refund)),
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

/// The inner error says why nothing has changed: staff have to deal with the notice, or its refund is not the one that
/// was shown.
pub(super) fn carry_out(
    state: &mut State,
    cx: &mut Context,
    by: Actor,
    notice: &mut Termination,
    refund: RefundId,
    expected_refund: Option<i64>,
) -> Result<Result<Effect, Conflict>, Rejection> {
    if let Some(id) = notice.order {
        let Declaration { contract, cancels_at, .. } = notice.declaration;
        let reads_later_orders = contract == Contract::Membership && cancels_at.is_none();
        let later = reads_later_orders.then(|| membership::later_orders(notice.organization, id));
        state.require_in_memory([ArchiveKey::Order(id)].into_iter().chain(later.into_iter().flatten()))?;
    }
    let Ok((effect, step)) = state.plan_termination(notice, refund) else {
        return Ok(Err(Conflict::TerminationNeedsStaff));
    };
    if expected_refund.is_some_and(|expected| expected != effect.refund.amount) {
        return Ok(Err(Conflict::RefundChanged));
    }
    let order = notice.order.map(|id| refunds::find(state, id, None)).transpose()?;
    let is_buyer =
        order.as_ref().is_some_and(|one| text::is_same_address(&one.buyer.email, &notice.declaration.sender.email));
    if is_buyer && state.follows(rules_version::WHOLE_NOTICES) {
        cx.acknowledged_order = notice.order;
        *notice.refund = Some(refund);
    }
    match (step, order) {
        (Step::WithdrawGift, Some(order)) => drop(withdrawal::end_order(state, cx, by, &order, refund, None)?),
        (Step::RefundMembership(plan), Some(order)) => {
            membership::refund_line(state, cx, by, &order, refund, plan.line);
            notice.discounted_orders = plan.discounted_orders;
        }
        (Step::LetLapse(membership), _) => notices::set_cancelled(state, cx, membership, true),
        (Step::Cancel(cancel), _) => cancelling::cancel(state, cx, by, &cancel)?,
        (Step::WithdrawGift | Step::RefundMembership(_) | Step::Nothing, _) => {}
    }
    Ok(Ok(effect))
}
