//! When buyers may refund their tickets themselves.

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::companions::{self, Step};
use crate::command::rejection::{Rejection, Violation};
use crate::rules_version;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RefundRule {
    /// Refunds close this long before the showtime starts.
    pub until_before_start_ms: u64,
    /// Whether the organization keeps the fees instead of refunding them.
    pub keeps_fees: bool,
}

/// What applies to the refund of one ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RefundTerms {
    pub until_ms: Option<u64>,
    pub keeps_fees: bool,
}

impl RefundTerms {
    pub const UNLIMITED: Self = Self { until_ms: None, keeps_fees: false };

    pub(crate) fn strictest(self, other: Self) -> Self {
        let until_ms = self.until_ms.into_iter().chain(other.until_ms).min();
        Self { until_ms, keeps_fees: self.keeps_fees || other.keeps_fees }
    }

    pub fn is_open(&self, now_ms: u64) -> bool {
        self.until_ms.is_none_or(|until_ms| now_ms <= until_ms)
    }
}

impl State {
    /// `None` if the buyer could never refund the ticket.
    pub fn refund_terms(&self, order: &Order, ticket: &Ticket, now_ms: u64) -> Option<RefundTerms> {
        let showtime = self.showtime_of(order, ticket).ok()?;
        if showtime.date_changed_since(order.issued_at_ms(ticket), now_ms) {
            return Some(RefundTerms::UNLIMITED);
        } else if let Some(choice) = showtime.open_choice(now_ms) {
            return Some(RefundTerms { until_ms: Some(choice.until_ms), keeps_fees: false });
        }
        let returns_fees = showtime.is_called_off() && self.follows(rules_version::CALLED_OFF_CHARGES);
        self.usual_refund_terms(order, ticket)
            .map(|usual| RefundTerms { keeps_fees: usual.keeps_fees && !returns_fees, ..usual })
    }

    /// The terms while the showtime goes ahead as planned. Those of the tickets that this one was exchanged for apply
    /// too, or an exchange would make any ticket refundable.
    pub fn usual_refund_terms(&self, order: &Order, ticket: &Ticket) -> Option<RefundTerms> {
        // Refunding the other evenings would leave one at the package's price.
        let showtime = self.showtime_of(order, ticket).ok().filter(|_| order.share_of(ticket).is_none())?;
        let RefundRule { until_before_start_ms, keeps_fees } = self.event(showtime.event)?.details.refunds?;
        let until_ms = Some(showtime.details.starts_at_ms.saturating_sub(until_before_start_ms));
        let inherited = order.exchange_of(ticket).map_or(Some(RefundTerms::UNLIMITED), |from| from.refund_terms)?;
        Some(inherited.strictest(RefundTerms { until_ms, keeps_fees }))
    }
}

/// Checks that the buyer may refund these tickets now. Returns whether the organization keeps the fees.
pub(super) fn check_buyer_refund(
    state: &State,
    now_ms: u64,
    order: &Order,
    tickets: &[Ticket],
) -> Result<bool, Rejection> {
    if tickets.iter().any(|ticket| ticket.admission.is_some()) {
        return Err(Violation::UsedTicketRefund.into());
    }
    let keeps_fees = tickets.iter().try_fold(false, |keeps_fees, ticket| {
        let terms = state.refund_terms(order, ticket, now_ms).ok_or(Violation::NotRefundable)?;
        if terms.is_open(now_ms) { Ok(keeps_fees || terms.keeps_fees) } else { Err(Violation::RefundTooLate) }
    })?;
    companions::check_step(state, order, &Vec::from_iter(tickets), Step::Refund)?;
    Ok(keeps_fees)
}
