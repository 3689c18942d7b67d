//! The table of credits, and what they are found by.

use std::sync::Arc;

use crate::finance::bank_transfers::credits::{Credit, CreditState};
use crate::ids::{CreditId, OrderId, OrganizationId};
use crate::limits;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

pub(crate) type Credits = Table<Credit, CreditIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct CreditIndex {
    pub(super) listed: ChunkMap<(OrganizationId, CreditId), ()>,
    /// Credits that are unmatched, uncertain or have a remainder, and so may need attention from staff.
    pub(super) open: ChunkMap<(OrganizationId, CreditId), ()>,
    pub(super) by_order: ChunkMap<(OrderId, CreditId), ()>,
    /// Credits that staff set aside as repeated, by the orders that they name.
    pub(super) repeated: ChunkMap<(OrderId, CreditId), ()>,
    /// Settled credits that still have a payer, keyed by when the payer is to be erased, in ms.
    pub(super) by_payer_expiry: ChunkMap<(u64, CreditId), ()>,
    /// Credits that staff recorded for an order and that no statement has listed, by their amount in minor units.
    pub(super) manual: ChunkMap<(OrganizationId, i64, CreditId), ()>,
    pub(super) counts: ChunkMap<OrganizationId, u32>,
}

impl Index<Credit> for CreditIndex {
    type Entry = Arc<Credit>;

    fn entry(_: CreditId, credit: &Arc<Credit>) -> Self::Entry {
        credit.clone()
    }

    fn set(&mut self, credit: &Self::Entry, is_present: bool) {
        let key = (credit.organization, credit.id);
        self.counts.adjust_count(credit.organization, is_present);
        self.listed.set(key, (), is_present && credit.state != CreditState::Duplicate);
        let is_undecided = matches!(credit.state, CreditState::Unmatched | CreditState::Uncertain);
        self.open.set(key, (), is_present && (is_undecided || credit.remainder > 0));
        let is_manual = credit.is_manual && !credit.orders.is_empty();
        self.manual.set((credit.organization, credit.amount.amount, credit.id), (), is_present && is_manual);
        for order in credit.question().into_iter().flat_map(|question| &question.orders) {
            self.repeated.set((*order, credit.id), (), is_present && credit.state == CreditState::Repeated);
        }
        for order in &credit.orders {
            self.by_order.set((*order, credit.id), (), is_present);
        }
        let until_ms = credit.recorded_at_ms + limits::PAYER_KEPT_MS;
        self.by_payer_expiry.set(
            (until_ms, credit.id),
            (),
            is_present && credit.payer.is_some() && credit.remainder == 0,
        );
    }
}

impl State {
    /// How many credits an organization has, including duplicates. The number never decreases.
    pub fn credit_count(&self, organization: OrganizationId) -> u32 {
        self.bank.credits.index().counts.get(&organization).copied().unwrap_or(0)
    }

    /// The credits of an organization with ids before `end`, newest first. With `open`, only those that are unmatched
    /// or have a remainder.
    pub fn credits_before(
        &self,
        organization: OrganizationId,
        end: CreditId,
        open: bool,
    ) -> impl Iterator<Item = &Arc<Credit>> {
        let index = self.bank.credits.index();
        let ids =
            if open { &index.open } else { &index.listed }.range((organization, CreditId(0))..(organization, end));
        ids.rev().filter_map(|((_, id), ())| self.credit(*id))
    }

    /// The credits that were ever assigned to an order, oldest first.
    pub fn credits_of(&self, order: OrderId) -> impl Iterator<Item = &Arc<Credit>> {
        let ids = self.bank.credits.index().by_order.range((order, CreditId(0))..=(order, CreditId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.credit(*id))
    }
}
