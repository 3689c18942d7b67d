//! Invariants of archived orders. They read only the summaries, so a backup can be checked without its segments.

use crate::ids::OrderId;
use crate::operations::archive::{ArchiveKey, ArchivedDay, ArchivedShowtime};
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn is_archived(state: &State, id: OrderId) -> bool {
    state.order_in_memory(id).is_none() && state.may_be_archived(ArchiveKey::Order(id))
}

/// The change in the debts to buyers that archived postings record.
pub(super) fn owed(state: &State) -> i64 {
    ArchivedDay::scan(state).flat_map(|(_, day)| day.totals.values()).map(|totals| totals.balances.refunds).sum()
}

pub(super) fn check(state: &State) -> Vec<String> {
    let orphans = ArchivedShowtime::scan(state).filter(|(id, _)| state.showtime(*id).is_none());
    let mut broken: Vec<_> = orphans.map(|(id, _)| format!("{id} has archived orders, and is missing")).collect();
    let (counted, stored) = (
        ArchivedDay::scan(state).map(|(_, day)| day.orders).sum::<i64>(),
        state.archived_orders_len() + state.given_up_orders_len(),
    );
    if usize::try_from(counted) != Ok(stored) {
        broken.push(format!("the segments have {stored} orders, and their summaries {counted}"));
    }
    broken
}
