//! The order lines that a refund returns: those that staff name, and the extras that go with its tickets.

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::{Fees, Refund};
use crate::catalogue::ShowtimeState;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{LineQuantity, text};
use crate::finance::books::items::ItemKind;
use crate::ids::ShowtimeId;
use crate::limits;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LineRefund {
    /// The position of the line in its order.
    pub line: u16,
    /// 0 if it returns what an earlier refund of the line has left out.
    pub quantity: u32,
    /// In minor units. Of a gift voucher, only what has not been spent goes back. A withdrawal from a membership
    /// leaves out what it has saved.
    pub amount: i64,
}

impl LineRefund {
    /// `None` unless the order has that many left.
    pub(crate) fn new(state: &State, order: &Order, line: u16, quantity: u32) -> Option<Self> {
        let lines = order.lines();
        let found = lines.get(usize::from(line)).filter(|_| (1..=order.left_of_line(line)).contains(&quantity))?;
        let is_gift = found.kind() == ItemKind::GiftVoucher;
        let amount = if is_gift { state.unspent_purchase(order) } else { found.price * i64::from(quantity) };
        Some(Self { line, quantity, amount })
    }

    /// Whether the order could have this refund now.
    pub(crate) fn is_possible(self, state: &State, order: &Order) -> bool {
        let is_membership = order.memberships().any(|(line, _)| line == self.line);
        if self.quantity == 0 {
            return is_membership && (1..=order.kept_of_refunded_line(self.line)).contains(&self.amount);
        }
        Self::new(state, order, self.line, self.quantity)
            .is_some_and(|whole| whole == self || (is_membership && (0..whole.amount).contains(&self.amount)))
    }

    pub(crate) fn rest_of(state: &State, order: &Order, line: u16) -> Option<Self> {
        Self::new(state, order, line, order.left_of_line(line))
    }
}

/// Everything that is left of an order's lines.
pub(crate) fn all(state: &State, order: &Order) -> Vec<LineRefund> {
    (0..order.lines().len() as u16).filter_map(|nth| LineRefund::rest_of(state, order, nth)).collect()
}

/// The unrefunded extras of an order for a showtime, collected or not.
pub(crate) fn at_showtime(state: &State, order: &Order, showtime: ShowtimeId) -> Vec<LineRefund> {
    let own = order.extras().filter(|(_, _, extra)| extra.showtime == showtime);
    let own = own.filter(|(_, _, extra)| state.other_date(order, extra, &[]).is_none());
    own.filter_map(|(nth, ..)| LineRefund::rest_of(state, order, nth)).collect()
}

/// The lines that go back with some tickets without being named: the extras for showtimes at which the order keeps no
/// ticket. One that was collected has been used, unless the showtime is cancelled.
pub(crate) fn with_tickets(state: &State, order: &Order, tickets: &[Ticket], fees: Fees) -> Vec<LineRefund> {
    let goes = |showtime: ShowtimeId, is_collected: bool| {
        let paid = || order.tickets_at(showtime).filter(|ticket| ticket.is_paid_for());
        let is_cancelled = || state.showtime(showtime).is_some_and(|one| one.details.state == ShowtimeState::Cancelled);
        paid().next().is_some()
            && paid().all(|ticket| tickets.iter().any(|other| other.id == ticket.id))
            && (!is_collected || fees == Fees::ReturnedAsCalledOff || is_cancelled())
    };
    let going = order.extras().filter(|(_, _, extra)| goes(extra.showtime, extra.collected.is_some()));
    let going = going.filter(|(_, _, extra)| state.other_date(order, extra, tickets).is_none());
    going.filter_map(|(nth, ..)| LineRefund::rest_of(state, order, nth)).collect()
}

/// Checks the lines that a refund names.
pub(super) fn named(state: &State, order: &Order, wanted: &[LineQuantity]) -> Result<Vec<LineRefund>, Rejection> {
    text::count("lines", wanted.len(), 0, limits::LINES_PER_ORDER_MAX)?;
    if !wanted.iter().map(|one| one.line).all_unique() {
        return Err(Violation::DuplicateLine.into());
    }
    let check = |&LineQuantity { line, quantity }: &LineQuantity| {
        order.lines().get(usize::from(line)).ok_or(Rejection::NotFound(Resource::OrderLine))?;
        let quantity = quantity.unwrap_or_else(|| order.left_of_line(line));
        LineRefund::new(state, order, line, quantity).ok_or_else(|| Conflict::LineAlreadyRefunded.into())
    };
    wanted.iter().map(check).collect()
}

impl Order {
    /// Before rules 11 an order for a gift voucher had nothing else, so its refund did not say what it returns.
    pub fn refunded_lines(&self, refund: &Refund) -> Vec<LineRefund> {
        if self.lines.is_none() && self.gift_purchase().is_some() && refund.has_own_posting() {
            return vec![LineRefund { line: 0, quantity: 1, amount: self.refund_total(refund.id) }];
        }
        refund.lines.as_deref().unwrap_or_default().to_vec()
    }

    /// What the refunds of a line have left out of its price, in minor units. 0 while any of it is left.
    pub(crate) fn kept_of_refunded_line(&self, nth: u16) -> i64 {
        let line = self.stored_lines().get(usize::from(nth)).filter(|_| self.was_paid() && self.left_of_line(nth) == 0);
        let refunded = self.refunds.iter().flat_map(|refund| refund.lines.iter().flatten());
        line.map_or(0, |line| line.total() - refunded.filter(|one| one.line == nth).map(|one| one.amount).sum::<i64>())
    }

    /// What a refund takes off the gift voucher that the order bought, in minor units.
    pub fn refunded_gift(&self, refund: &Refund) -> Option<i64> {
        let (nth, _) = self.gift_line()?;
        self.refunded_lines(refund).iter().find(|one| one.line == nth).map(|one| one.amount)
    }

    /// The donation that took the place of a refund's money, with the position of its line.
    pub fn donation_of(&self, refund: &Refund) -> Option<(u16, &crate::selling::orders::lines::OrderLine)> {
        (0..).zip(self.stored_lines()).find(|(_, line)| line.instead_of() == Some(refund.id))
    }
}
