//! What stays in memory of the archived postings of a gift voucher. It can be spent for years, and the rules need to
//! know where its money came from without reading the archive.

use std::collections::BTreeSet;
use std::sync::Arc;

use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::keys::ArchivedOrder;
use super::summaries::{edit, set_in_sorted};
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::ids::{GiftId, OrderId, OrganizationId};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal};

/// What one posting did to one gift voucher.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct GiftEntry {
    pub id: PostingId,
    pub kind: PostingKind,
    /// In minor units; negative if it added to the balance.
    pub spent: i64,
}

impl GiftEntry {
    fn new(gift: GiftId, id: PostingId, posting: &Posting) -> Self {
        let own = posting.tenders.iter().filter(|tender| tender.gift == Some(gift));
        Self { id, kind: posting.kind, spent: own.map(|tender| tender.amount).sum() }
    }
}

type Purchase = (OrganizationId, u64, OrderId);

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedGift {
    /// Oldest first.
    pub entries: Vec<GiftEntry>,
    /// The order that bought it, with the time at which it was placed, until its buyer has been erased.
    pub purchase: Option<Purchase>,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PurchaseIndex(ChunkMap<Purchase, GiftId>);

impl Index<ArchivedGift> for PurchaseIndex {
    type Entry = Option<(Purchase, GiftId)>;

    fn entry(id: GiftId, summary: &Arc<ArchivedGift>) -> Self::Entry {
        summary.purchase.map(|purchase| (purchase, id))
    }

    fn set(&mut self, entry: &Self::Entry, is_present: bool) {
        if let Some((purchase, id)) = entry {
            self.0.set(*purchase, *id, is_present);
        }
    }
}

/// Adds an order to the summaries of its gift vouchers, or takes it out.
pub(super) fn set(state: &mut State, journal: &mut Journal, archived: &ArchivedOrder, is_present: bool) {
    for (id, posting) in archived.postings() {
        for gift in posting.tenders.iter().filter_map(|tender| tender.gift).collect::<BTreeSet<_>>() {
            let entry = GiftEntry::new(gift, id, posting);
            edit(&mut state.archive.gifts, journal, gift, |all| set_in_sorted(&mut all.entries, entry, is_present));
        }
    }
    let order = &archived.order;
    if let Some(purchase) = order.gift_purchase().filter(|_| order.is_undated() && !order.buyer.email.is_empty()) {
        let named = is_present.then_some((order.organization, order.placed_at_ms, order.id));
        edit(&mut state.archive.gifts, journal, purchase.gift.id, |summary| summary.purchase = named);
    }
}

/// Stops waiting for the purchase of a gift voucher that has been given up.
pub(super) fn forget_purchase(state: &mut State, journal: &mut Journal, order: OrderId) {
    let found = state.archive.gifts.index().0.iter().find(|((.., id), _)| *id == order).map(|(_, gift)| *gift);
    if let Some(gift) = found {
        edit(&mut state.archive.gifts, journal, gift, |summary| summary.purchase = None);
    }
}

impl State {
    /// The changes to a gift voucher's balance, oldest first. It never reads the archive.
    pub fn gift_entries(&self, gift: GiftId) -> std::vec::IntoIter<GiftEntry> {
        let in_memory = self.postings_in_memory_of_gift(gift).map(|(id, posting)| GiftEntry::new(gift, id, posting));
        let archived = self.archive.gifts.get(&gift).into_iter().flat_map(|summary| &summary.entries);
        in_memory.merge(archived.copied()).collect_vec().into_iter()
    }

    /// An organization's archived purchases of gift vouchers that have personal data, oldest first, each with its time.
    pub(crate) fn archived_gift_orders(&self, organization: OrganizationId) -> impl Iterator<Item = (u64, OrderId)> {
        let keys = (organization, 0, OrderId(0))..=(organization, u64::MAX, OrderId(u128::MAX));
        self.archive.gifts.index().0.range(keys).map(|((_, placed_at_ms, id), _)| (*placed_at_ms, *id))
    }
}
