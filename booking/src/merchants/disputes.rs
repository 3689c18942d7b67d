//! Disputes: a cardholder asks the bank to take a payment back. They are only recorded for staff; tickets and the ledger
//! stay as they are. Of all reports about one dispute the latest counts, in whatever order and however often they arrive.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::ReportDispute;
use crate::ids::{OrderId, OrganizationId};
use crate::money::Money;
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, orders, text};

/// How far a dispute has got, in the order in which that happens. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DisputeState {
    NeedsResponse,
    UnderReview,
    /// It ended without a chargeback.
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
    /// The provider's id of it.
    pub reference: Box<str>,
    pub state: DisputeState,
    pub amount: Money,
    /// The provider's code for the cardholder's reason.
    pub reason: Box<str>,
    pub opened_at_ms: u64,
    /// The deadline for evidence, in ms.
    pub respond_by_ms: Option<u64>,
    /// That moment by the provider's clock, in ms.
    pub as_of_ms: u64,
}

impl Dispute {
    /// Providers count in seconds, so two reports may have the same time: then the one that got further is the later.
    fn recency(&self) -> impl Ord {
        (self.as_of_ms, self.state, self.respond_by_ms, self.amount.amount, &self.reason)
    }
}

/// The disputes of one order, sorted by their references.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Disputes(pub Vec<Dispute>);

/// Reading.
impl State {
    pub fn disputes_of(&self, organization: OrganizationId, order: OrderId) -> &[Dispute] {
        self.merchants.disputes.get(&(organization, order)).map_or(&[], |disputes| &disputes.0)
    }

    /// An organization's orders that have disputes, from one on, oldest first.
    pub fn disputed_orders(
        &self,
        organization: OrganizationId,
        from: OrderId,
    ) -> impl Iterator<Item = (OrderId, &[Dispute])> {
        let orders = self.merchants.disputes.range((organization, from)..=(organization, OrderId(u128::MAX)));
        orders.map(|((_, order), disputes)| (*order, disputes.0.as_slice()))
    }
}

pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportDispute) -> Result<(), Rejection> {
    let order = state.order(c.order).filter(|order| order.organization == c.organization);
    order.ok_or(Rejection::NotFound(Thing::Order))?.online().ok_or(Rejection::NotFound(Thing::Payment))?;
    text::name("dispute", &c.dispute.reference)?;
    text::at_most("reason", &c.dispute.reason, limits::NAME_CHARS_MAX)?;
    let mut all = state.disputes_of(c.organization, c.order).to_vec();
    match all.iter_mut().find(|known| known.reference == c.dispute.reference) {
        Some(known) if known.recency() >= c.dispute.recency() => return Ok(()),
        Some(known) => *known = c.dispute.clone(),
        None => all.push(c.dispute.clone()),
    }
    text::count("disputes", all.len(), 1, limits::DISPUTES_PER_ORDER_MAX)?;
    all.sort_by(|one, other| one.reference.cmp(&other.reference));
    state.merchants.disputes.insert(&mut cx.journal, (c.organization, c.order), Arc::new(Disputes(all)));
    // Staff see disputes as part of the order, so it gets a new version.
    orders::change(state, cx, c.order, |_, _| {});
    Ok(())
}
