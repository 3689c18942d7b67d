//! A refund that a buyer or staff ask for: what it may return, and where its money may go.

use std::sync::Arc;

use super::charges::OrderCharge;
use super::lines::{self, LineRefund};
use super::split::RefundSplit;
use super::{Fees, NewRefund, amount_with_lines, find, new_record, paid_for_tickets, reduces_invoice, rule};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{Actor, CancelOrder, RefundOrder, text};
use crate::finance::books::order_postings;
use crate::finance::donations;
use crate::finance::gift_vouchers::shop;
use crate::finance::lost_sales::paid_parts::PaidParts;
use crate::finance::lost_sales::rules_10 as lost_refunds;
use crate::messages::MessageKind;
use crate::selling::holds;
use crate::selling::orders::lines::OrderLine;
use crate::selling::orders::{Order, OrderState, Ticket};
use crate::selling::packages::renewal::recovering;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// A refund that has been checked.
pub(crate) struct Selection {
    pub(super) order: Arc<Order>,
    pub(crate) tickets: Vec<Ticket>,
    pub(crate) lines: Vec<LineRefund>,
    fees: Fees,
    /// In minor units.
    amount: i64,
    donation: Option<OrderLine>,
}

/// Refunds tickets and lines. If the command has a `gift`, the buyer wants the whole amount as a gift voucher, and
/// `gift` supplies the id and code in case a new voucher has to be issued.
pub(crate) fn refund(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RefundOrder,
) -> Result<Arc<Order>, Rejection> {
    let order = refund_less(state, cx, actor, c, &[])?;
    if c.organization.is_some() && c.gift.is_none() && c.donate_to.is_none() {
        recovering::follow_refund(state, cx, &order, cx.now_ms);
    }
    Ok(order)
}

/// As [`refund`], but keeps some of the amount for new charges.
pub(crate) fn refund_less(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &RefundOrder,
    charges: &[(OrderCharge, i64)],
) -> Result<Arc<Order>, Rejection> {
    let as_gift = c.gift.as_ref();
    let order = find(state, c.order, c.organization)?;
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let Selection { order, tickets, lines, fees, amount, donation } = validate(state, cx.now_ms, c)?;
    if let Some(new) = as_gift {
        shop::check_refund_to_gift(state, &order, new)?;
    }
    let new = NewRefund { id: c.id, fees, reason: &c.reason, lines: Some(&lines) };
    if let Some(donation) = donation {
        let refund = new_record(state, &order, &tickets, new);
        super::void_and_donate(state, cx, actor, order.id, &tickets, refund, donation);
        super::notify(state, cx, order.id, c.id, MessageKind::RefundByGiftOrBank(order.id, c.id));
    } else if let Some(id) = lost_refunds::listed_with_amount(state, &order, amount).filter(|_| charges.is_empty()) {
        super::record_refund(state, cx, actor, &order, &tickets, NewRefund { id, ..new }, None);
        lost_refunds::settle(state, cx, order.id, id);
    } else {
        let mut refund = new_record(state, &order, &tickets, new);
        for &(charge, kept) in charges {
            refund.amount -= kept;
            refund.returned.get_or_insert_default().charges.insert(charge, -kept);
        }
        let kind = super::void_and_pay_back(state, cx, actor, &order, &tickets, refund, as_gift);
        super::notify(state, cx, order.id, c.id, kind);
    }
    if reduces_invoice(state, &order) {
        // Post now instead of after the command, so that the reply shows the refund as set off.
        order_postings::post_order(state, cx, order.id, Some(actor));
    }
    find(state, c.order, c.organization)
}

pub(crate) fn validate(state: &State, now_ms: u64, c: &RefundOrder) -> Result<Selection, Rejection> {
    text::at_most("reason", &c.reason, limits::REASON_CHARS_MAX)?;
    let order = find(state, c.order, c.organization)?;
    if !matches!(order.state, OrderState::Paid | OrderState::PartlyRefunded) || order.exchange_order.is_some() {
        return Err(Conflict::NothingToRefund.into());
    }
    if order.refunds.len() >= limits::REFUNDS_PER_ORDER_MAX {
        return Err(Conflict::TooManyRefunds.into());
    }
    let names_only_lines = c.lines.is_some() && c.tickets.is_empty();
    let tickets = if names_only_lines { Vec::new() } else { paid_for_tickets(&order, &c.tickets)? };
    let mut lines = match c.lines.as_deref() {
        Some(wanted) => lines::named(state, &order, wanted)?,
        None if order.parts.is_empty() => lines::all(state, &order),
        None => Vec::new(),
    };
    if tickets.is_empty() && lines.is_empty() {
        return Err(Conflict::NothingToRefund.into());
    } else if !lines.is_empty() {
        // A gift voucher may have been given to somebody else, and extras and donations have no refund rule.
        c.organization.ok_or(Violation::NotRefundable)?;
        check_lines(state, &order, &lines, c)?;
    }
    let mut fees = Fees::kept_if(c.keeps_fees && !tickets.is_empty());
    if c.organization.is_none() {
        fees =
            if rule::check_buyer_refund(state, now_ms, &order, &tickets)? { Fees::KeptByRule } else { Fees::Returned };
    }
    if order.refunds.iter().any(|refund| refund.id == c.id) {
        return Err(Conflict::RefundIdTaken.into());
    } else if c.gift.is_some() && c.donate_to.is_some() {
        return Err(Violation::DonationAndCredit.into());
    }
    let implied = lines::with_tickets(state, &order, &tickets, fees);
    lines.retain(|named| implied.iter().all(|other| other.line != named.line));
    lines.extend(implied);
    let amount = amount_with_lines(state, &order, &tickets, fees, &lines);
    let donation =
        c.donate_to.map(|fund| donations::instead_of_refund(state, &order, fund, c.id, amount)).transpose()?;
    Ok(Selection { order, tickets, lines, fees, amount, donation })
}

fn check_lines(state: &State, order: &Order, lines: &[LineRefund], c: &RefundOrder) -> Result<(), Rejection> {
    let is_named = |nth: u16| lines.iter().any(|one| one.line == nth);
    if let Some((purchase, (_, price))) = order.gift_purchase().zip(order.gift_line().filter(|(nth, _)| is_named(*nth)))
    {
        let gift = state.gift(state.current_gift(purchase.gift.id));
        let unreserved = gift.map_or(0, |gift| gift.balance - state.reserved_gift_amount(gift.id));
        // The balance of a partly spent voucher is not refunded as money, but it can be set off against a chargeback.
        let is_charged_back = state.follows(rules_version::BALANCES)
            && unreserved == state.unspent_purchase(order)
            && (1..=state.open_chargeback(order.id)).contains(&unreserved);
        if unreserved < price && !is_charged_back {
            return Err(Conflict::GiftInUse.into());
        }
    }
    let mut named = (0..).zip(order.stored_lines()).filter(|(nth, _)| is_named(*nth));
    let is_converted = c.donate_to.is_some() || (c.gift.is_some() && !order.is_only_gift());
    if is_converted && named.any(|(_, line)| !line.kind().booking().is_takings) {
        return Err(Violation::LineNotConvertible.into());
    }
    Ok(())
}

impl State {
    /// The amount that a refund would return or donate now, in minor units, or why it would be rejected.
    pub fn preview_refund(&self, c: &RefundOrder) -> Result<i64, Rejection> {
        validate(self, self.now_ms(), c).map(|selection| selection.amount)
    }

    /// As [`Self::preview_refund`], with the lines that are in the amount.
    pub fn preview_refund_lines(&self, c: &RefundOrder) -> Result<(i64, Vec<LineRefund>), Rejection> {
        validate(self, self.now_ms(), c).map(|selection| (selection.amount, selection.lines))
    }

    /// Where the money of a refund would go now.
    pub fn preview_refund_split(&self, c: &RefundOrder) -> Result<RefundSplit, Rejection> {
        let Selection { order, amount, donation, lines, .. } = validate(self, self.now_ms(), c)?;
        let is_credit = c.gift.as_ref().is_some_and(|new| shop::check_refund_to_gift(self, &order, new).is_ok());
        if donation.is_some() {
            return Ok(RefundSplit::default());
        }
        let already_paid = PaidParts::select(self, &order, None, amount);
        Ok(RefundSplit::after(self, &order, amount, &lines, is_credit, already_paid))
    }
}

/// Cancels a paid order by refunding all of its tickets. Fees are refunded too, unless the buyer cancels and the refund
/// rule keeps them.
pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelOrder,
) -> Result<Arc<Order>, Rejection> {
    refund(state, cx, actor, &c.as_refund())
}

impl CancelOrder {
    /// What it does to an order that has been paid.
    pub fn as_refund(&self) -> RefundOrder {
        RefundOrder {
            id: self.refund,
            order: self.order,
            organization: self.organization,
            tickets: Vec::new(),
            keeps_fees: false,
            reason: self.reason.clone(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        }
    }
}
