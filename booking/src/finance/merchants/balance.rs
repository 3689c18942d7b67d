//! The balance at the payment provider: its fees, and its payouts to the organization's bank account.
//!
//! The leader imports each account's balance transactions in consecutive periods. A period is accepted only if it
//! starts where the previous one ended, so nothing is posted twice when the leader changes.

use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Rejection, Resource};
use crate::command::{Actor, BalanceEntry, BalanceEntryKind, ImportBalance, text};
use crate::finance::bank_transfers::credits::{self, Credit, CreditState};
use crate::finance::books::ledger::{Posting, PostingId, PostingKind, post};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::merchants::AccountId;
use crate::finance::money::Money;
use crate::ids::{self, CreditId, OrganizationId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{Added, limits};

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
/// The longest time from the creation of a payout to its booking by the bank, or to its failure.
const PAYOUT_DELAY_MAX_MS: u64 = 21 * DAY_MS;

/// Money that the provider sent to the bank account.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ProviderPayout {
    /// The provider's id of the payout.
    pub reference: Box<str>,
    pub amount: Money,
    pub at_ms: u64,
    /// When the provider expects the money to reach the bank.
    pub arrives_at_ms: u64,
    /// The credit on a bank statement that is this payout.
    pub credit: Option<CreditId>,
}

impl ProviderPayout {
    /// Whether a credit is this payout. The amount and the date alone could fit a customer's transfer too, so the bank
    /// must name the provider, or staff must have said that the credit is not for tickets.
    fn is_paid_by(&self, credit: &Credit) -> bool {
        let texts = credit.payer.iter().flat_map(|payer| [&payer.name, &payer.text]);
        let names_provider = || texts.into_iter().any(|text| text.to_ascii_lowercase().contains("stripe"));
        self.credit.is_none()
            && credit.doubt().is_none()
            && credit.amount == self.amount
            && self.booking_days().contains(&credit.booked_ms())
            && (credit.state == CreditState::Ignored || (credit.state == CreditState::Unmatched && names_provider()))
    }

    /// A booking day starts at midnight UTC, which can be more than a day before a payout that is booked on it.
    fn booking_days(&self) -> Range<u64> {
        self.at_ms.saturating_sub(2 * DAY_MS)..self.at_ms.saturating_add(PAYOUT_DELAY_MAX_MS)
    }
}

/// How far an account's balance transactions have been imported.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BalanceCursor {
    pub until_ms: u64,
    /// Since when there are [`BalanceChange`] records; 0 if they go back to the first import.
    pub changes_since_ms: Added<u64, 10>,
}

/// How an account's balance changed in a quarter of an hour, according to the provider.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BalanceChange {
    pub amounts: Vec<Money>,
}

/// Keyed like a posting, by the time at which the provider created the payout.
pub(crate) type Payouts = Table<ProviderPayout, PayoutIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PayoutIndex {
    by_credit: ChunkMap<CreditId, PostingId>,
}

impl Index<ProviderPayout> for PayoutIndex {
    type Entry = (PostingId, Option<CreditId>);

    fn entry(id: PostingId, payout: &Arc<ProviderPayout>) -> Self::Entry {
        (id, payout.credit)
    }

    fn set(&mut self, &(id, credit): &Self::Entry, is_present: bool) {
        if let Some(credit) = credit {
            self.by_credit.set(credit, id, is_present);
        }
    }
}

pub(crate) fn import(state: &mut State, cx: &mut Context, c: &ImportBalance) -> Result<(), Rejection> {
    state.merchant_account(c.account).ok_or(Rejection::NotFound(Resource::Organization))?;
    text::count("entries", c.entries.len(), 0, limits::BALANCE_ENTRIES_MAX)?;
    for entry in &c.entries {
        text::between("amount", entry.amount.amount, -limits::TENDER_MAX, limits::TENDER_MAX)?;
        text::at_most("reference", &entry.reference, limits::NAME_CHARS_MAX)?;
    }
    let changes = c.changes.as_deref().unwrap_or_default();
    text::count("changes", changes.len(), 0, limits::BALANCE_ENTRIES_MAX)?;
    for (_, change) in changes {
        text::between("amount", change.amount, -limits::TENDER_MAX, limits::TENDER_MAX)?;
    }
    let is_next = state.balance_imported_until(c.account).is_none_or(|until_ms| until_ms == c.from_ms);
    if !is_next || c.until_ms <= c.from_ms {
        return Ok(());
    }
    for entry in &c.entries {
        import_entry(state, cx, c.account.organization, entry);
    }
    for &(at_ms, amount) in changes {
        let (table, key) = (&mut state.merchants.balance_changes, (c.account, at_ms));
        let mut change = table.get(&key).map_or_default(|change| BalanceChange::clone(change));
        change.amounts.push(amount);
        table.insert(&mut cx.journal, key, Arc::new(change));
    }
    let since_ms = state.merchants.cursors.get(&c.account).map_or(0, |last| last.changes_since_ms.unwrap_or(c.from_ms));
    let changes_since_ms = Added(c.changes.is_some().then_some(since_ms));
    let cursor = Arc::new(BalanceCursor { until_ms: c.until_ms, changes_since_ms });
    state.merchants.cursors.insert(&mut cx.journal, c.account, cursor);
    Ok(())
}

/// Moves the cursors back with cluster time, so that the fees and payouts in between are imported.
pub(crate) fn rewind(state: &mut State, cx: &mut Context) {
    // Providers count in whole seconds.
    let now_ms = cx.now_ms - cx.now_ms % 1_000;
    state.merchants.cursors.edit_all(&mut cx.journal, |cursor| cursor.until_ms = cursor.until_ms.min(now_ms));
}

fn import_entry(state: &mut State, cx: &mut Context, organization: OrganizationId, entry: &BalanceEntry) {
    let BalanceEntry { kind, reference, amount, at_ms } = entry;
    let at_ms = cx.now_ms.min(*at_ms);
    let posted_at_ms = at_ms.max(state.closed_until_ms(organization));
    let id =
        PostingId { organization, at_ms: posted_at_ms, index: cx.at.index, nth: (cx.at.offset, cx.postings_created) };
    let posting_kind =
        if *kind == BalanceEntryKind::Fee { PostingKind::ProviderFee } else { PostingKind::ProviderPayout };
    let tenders =
        [Tender { method: Method::Online, amount: amount.amount, reference: reference.clone(), gift: None }].into();
    post(
        state,
        cx,
        organization,
        at_ms,
        Posting { tenders, ..Posting::new(posting_kind, Actor::Node, amount.currency) },
    );
    match *kind {
        // A payout that adds to the balance is a debit of the bank account, which statements do not import.
        BalanceEntryKind::Payout { arrives_at_ms } if amount.amount < 0 => {
            let amount = Money { amount: -amount.amount, ..*amount };
            let payout = ProviderPayout { reference: reference.clone(), amount, at_ms, arrives_at_ms, credit: None };
            let days = payout.booking_days();
            let later = state.credits_before(organization, CreditId(ids::compose(days.end, 0)), false);
            let candidates = later.take_while(|credit| credit.booked_ms() >= days.start);
            let credit = candidates
                .filter(|credit| payout.is_paid_by(credit) && state.payout_of_credit(credit.id).is_none())
                .last();
            let credit = credit.map(|credit| credit.id);
            state.merchants.payouts.insert(&mut cx.journal, id, Arc::new(ProviderPayout { credit, ..payout }));
            if let Some(credit) = credit {
                credits::mark_as_payout(state, cx, credit);
            }
        }
        BalanceEntryKind::PayoutFailed => {
            let recent = PostingId::within(organization, at_ms.saturating_sub(PAYOUT_DELAY_MAX_MS)..posted_at_ms + 1);
            let failed = state.merchants.payouts.range(recent).find(|(_, payout)| payout.reference == *reference);
            if let Some(id) = failed.map(|(id, _)| *id) {
                state.merchants.payouts.remove(&mut cx.journal, id);
            }
        }
        BalanceEntryKind::Fee | BalanceEntryKind::Payout { .. } => {}
    }
}

/// Links a bank credit with the oldest payout that it can be, if any. A credit that has been assigned to an order loses
/// its link.
pub(crate) fn match_credit(state: &mut State, cx: &mut Context, id: CreditId) {
    let Some(credit) = state.credit(id).cloned() else { return };
    if let Some(&payout) = state.merchants.payouts.index().by_credit.get(&id) {
        if credit.state != CreditState::Ignored {
            state.merchants.payouts.update(&mut cx.journal, payout, |payout| payout.credit = None);
        }
        return;
    }
    let created_ms = credit.booked_ms().saturating_sub(PAYOUT_DELAY_MAX_MS)..credit.booked_ms() + 2 * DAY_MS + 1;
    let ids = PostingId::within(credit.organization, created_ms);
    let found = state.merchants.payouts.range(ids).find(|(_, payout)| payout.is_paid_by(&credit)).map(|(id, _)| *id);
    if let Some(payout) = found {
        state.merchants.payouts.update(&mut cx.journal, payout, |payout| payout.credit = Some(id));
        credits::mark_as_payout(state, cx, id);
    }
}

impl State {
    /// An organization's payouts that were created within a time range, oldest first. Failed payouts are left out.
    pub fn provider_payouts(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
    ) -> impl Iterator<Item = &ProviderPayout> {
        self.merchants.payouts.range(PostingId::within(organization, time_ms)).map(|(_, payout)| &**payout)
    }

    /// How an account's balance changed within a time range, according to the provider; `None` unless all of that
    /// range has been imported.
    pub fn balance_changes(&self, account: AccountId, time_ms: Range<u64>) -> Option<impl Iterator<Item = Money>> {
        let cursor = self.merchants.cursors.get(&account)?;
        let is_covered = (*cursor.changes_since_ms)? <= time_ms.start && time_ms.end <= cursor.until_ms;
        let changes = self.merchants.balance_changes.range((account, time_ms.start)..(account, time_ms.end));
        is_covered.then(|| changes.flat_map(|(_, change)| change.amounts.iter().copied()))
    }

    pub fn payout_of_credit(&self, credit: CreditId) -> Option<&Arc<ProviderPayout>> {
        self.merchants.payouts.get(self.merchants.payouts.index().by_credit.get(&credit)?)
    }

    /// The time before which an account's fees and payouts are in the ledger; `None` until its first import.
    pub fn balance_imported_until(&self, account: AccountId) -> Option<u64> {
        self.merchants.cursors.get(&account).map(|cursor| cursor.until_ms)
    }
}
