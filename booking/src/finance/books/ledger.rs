//! The ledger: one posting for each financial event. A posting never changes; a mistake is corrected by another
//! posting. Each carries its log index, so any sum can be recalculated for an earlier index.

use std::ops::Range;
use std::sync::Arc;

use itertools::Itertools;
use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::Actor;
use crate::finance::books::daily_totals::DailyTotals;
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::books::tills;
use crate::finance::gift_vouchers::{self, gift_changes, gift_tax};
use crate::finance::money::Currency;
use crate::finance::refunds::RefundState;
use crate::ids::{CreditId, GiftId, OrderId, OrganizationId, RefundId, TillId};
use crate::limits::DAY_MS;
use crate::operations::archive::{ArchiveKey, ArchivedOrder};
use crate::selling::orders::Order;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal, Table};

/// The key of a posting. An organization's postings sort by the time of the event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PostingId {
    pub organization: OrganizationId,
    /// When the event happened. For orders older than the ledger, this is earlier than the time of posting.
    pub at_ms: u64,
    /// The Raft log index of the command that made the posting.
    pub index: u64,
    /// The command's offset in its log entry, and the posting's number within that command.
    pub nth: (u32, u32),
}

impl PostingId {
    const fn first_at(organization: OrganizationId, at_ms: u64) -> Self {
        Self { organization, at_ms, index: 0, nth: (0, 0) }
    }

    /// The ids of an organization's postings within a time range.
    pub(crate) fn within(organization: OrganizationId, time_ms: Range<u64>) -> Range<Self> {
        Self::first_at(organization, time_ms.start)..Self::first_at(organization, time_ms.end.max(time_ms.start))
    }

    const MIN: Self = Self::first_at(OrganizationId(0), 0);
    const MAX: Self = Self::first_at(OrganizationId(u128::MAX), u64::MAX);
}

/// The event that a posting records. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum PostingKind {
    /// An order was paid with the tenders. A negative one adds its value to the gift voucher that the order buys.
    Sale(OrderId),
    /// Money arrived for which no tickets were issued. It is owed to the buyer.
    Surplus(OrderId),
    /// Tickets were refunded, and their price is owed to the buyer. No money moves yet.
    Refund(OrderId, RefundId),
    /// The amount owed for a refund was paid to the buyer.
    Payout(OrderId, RefundId),
    /// The provider could not complete a payout after all, so the money is owed again.
    PayoutFailed(OrderId, RefundId),
    /// An order on invoice was paid, in whole or in part.
    InvoicePaid(OrderId),
    GiftSold(GiftId),
    /// Cash was put into a till or taken out.
    Movement,
    /// A till had more or less cash than expected when it was closed.
    Difference,
    /// All or part of a refund was credited to gift vouchers. A positive tender takes that back for a chargeback.
    Credited(OrderId, RefundId),
    /// An order bought a gift voucher and nothing else online.
    GiftOrdered(OrderId),
    /// A bank transfer arrived for an order. The money is owed to the payer until it has paid for something.
    CreditReceived(CreditId),
    /// The remainder of a bank transfer was returned to its payer.
    CreditReturned(CreditId),
    /// The payment method of an earlier posting was corrected. The tenders are the old ones negated, then the new ones.
    MethodChanged(Option<OrderId>),
    /// Cash went from the safe into a till when it was opened, or back (negative) when it was closed.
    Float,
    /// The card terminal's total differed from the till's when the till was closed.
    CardDifference,
    /// An unspent gift voucher was cancelled.
    GiftVoided(GiftId),
    /// A gift voucher's balance moved to a new code.
    GiftReplaced(GiftId),
    /// The cardholder's bank took a payment back after a lost dispute. With a tender on invoice, the customer is
    /// charged for it instead.
    Chargeback(OrderId),
    /// The payment provider deducted fees from the balance.
    ProviderFee,
    /// The payment provider sent money from the balance to the bank account.
    ProviderPayout,
    /// All or part of a refund is not paid out, because a chargeback has already returned the money. After an
    /// appeal, one that increases the debt undoes it.
    ChargebackSetOff(OrderId, RefundId),
    /// All or part of a refund reduced the order's unpaid invoice.
    SetOff(OrderId, RefundId),
    /// The order's exchange with this index. The tenders pay a higher price, and a lower one is owed to the buyer.
    Exchange(OrderId, u16),
    /// Credit that the order had spent went back to its owner, and the order owes it on invoice instead.
    CreditRestored(OrderId),
    /// One of two postings that cancel out. The first lets a transfer pay the invoice as it was on that day, and the
    /// second owes it to the payer again from the day on which a refund reduced the invoice.
    EarlyTransfer(OrderId, CreditId),
    /// Staff gave up the rest of an invoice.
    WrittenOff(OrderId),
    /// A gift voucher came from another system with its balance.
    GiftImported(GiftId),
}

impl PostingKind {
    pub fn refund(self) -> Option<RefundId> {
        let (Self::Refund(_, id)
        | Self::Payout(_, id)
        | Self::PayoutFailed(_, id)
        | Self::Credited(_, id)
        | Self::SetOff(_, id)
        | Self::ChargebackSetOff(_, id)) = self
        else {
            return None;
        };
        Some(id)
    }

    pub fn order(self) -> Option<OrderId> {
        match self {
            Self::Sale(order)
            | Self::Exchange(order, _)
            | Self::Surplus(order)
            | Self::Refund(order, _)
            | Self::Payout(order, _)
            | Self::PayoutFailed(order, _)
            | Self::InvoicePaid(order)
            | Self::Credited(order, _)
            | Self::SetOff(order, _)
            | Self::GiftOrdered(order)
            | Self::CreditRestored(order)
            | Self::EarlyTransfer(order, _)
            | Self::WrittenOff(order)
            | Self::ChargebackSetOff(order, _)
            | Self::Chargeback(order) => Some(order),
            Self::MethodChanged(order) => order,
            Self::CreditReceived(_)
            | Self::CreditReturned(_)
            | Self::GiftSold(_)
            | Self::Movement
            | Self::Difference
            | Self::Float
            | Self::CardDifference
            | Self::GiftVoided(_)
            | Self::GiftReplaced(_)
            | Self::GiftImported(_)
            | Self::ProviderFee
            | Self::ProviderPayout => None,
        }
    }

    /// Whether a tender of such a posting is not a payment, but a gift voucher that is sold or whose sale is refunded.
    pub fn sells_gift(self, tender: &Tender) -> bool {
        tender.method == Method::Gift
            && (matches!(self, Self::GiftSold(_) | Self::GiftImported(_) | Self::GiftOrdered(_) | Self::Refund(..))
                || (matches!(self, Self::Sale(_)) && tender.amount < 0))
    }

    fn is_of_refund(self) -> bool {
        matches!(
            self,
            Self::Surplus(_)
                | Self::Exchange(..)
                | Self::Refund(..)
                | Self::Payout(..)
                | Self::PayoutFailed(..)
                | Self::Credited(..)
                | Self::SetOff(..)
                | Self::ChargebackSetOff(..)
        )
    }

    /// Whether the other side of the tenders is an account of this kind's own, such as the provider's fees, instead of
    /// a sale or a debt.
    pub fn has_own_account(self) -> bool {
        matches!(
            self,
            Self::Movement
                | Self::Difference
                | Self::Float
                | Self::CardDifference
                | Self::Chargeback(_)
                | Self::ChargebackSetOff(..)
                | Self::ProviderFee
                | Self::ProviderPayout
        )
    }
}

/// One entry in the ledger. All amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Posting {
    pub kind: PostingKind,
    pub by: Actor,
    /// The till whose totals include this posting.
    pub till: Option<TillId>,
    pub currency: Currency,
    /// The amounts received; negative amounts were paid out.
    pub tenders: Box<[Tender]>,
    /// The gain or loss from cash rounding. The tenders include it.
    pub rounding: i64,
    /// The increase in the debt to the buyer.
    pub owed: i64,
    pub correction: Added<Box<Correction>, 9>,
    /// On a chargeback: from here on, what the order's chargebacks leave open is taken out of its donations.
    pub reduces_donations: Added<(), 12>,
}

/// Links a posting to the earlier one that it corrects. Except for [`PostingKind::MethodChanged`], a correction is a
/// reversal: it has the kind of the original, and its amounts negated.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Correction {
    pub of: PostingId,
    pub reason: Box<str>,
}

impl Posting {
    /// A posting that moves no money and counts in no till.
    pub(crate) fn new(kind: PostingKind, by: Actor, currency: Currency) -> Self {
        let (till, tenders, correction, reduces_donations) = Default::default();
        Self { kind, by, till, currency, tenders, rounding: 0, owed: 0, correction, reduces_donations }
    }

    pub fn is_reversal(&self) -> bool {
        self.correction.is_some() && !matches!(self.kind, PostingKind::MethodChanged(_))
    }

    /// The tenders, each with the sign with which it counts in a [`tills::Flow`]. A tender that takes back an earlier
    /// one is returned as that one with −1, so that a reversed payment does not count as money paid out.
    pub fn flows(&self) -> impl Iterator<Item = (Tender, i64)> {
        let is_method_change = matches!(self.kind, PostingKind::MethodChanged(_));
        // The old tenders come first, and the new ones have the opposite sign.
        let old_sign = self.tenders.first().map(|tender| tender.amount.signum());
        self.tenders.iter().map(move |tender| {
            let is_reversal =
                self.correction.is_some() && (!is_method_change || Some(tender.amount.signum()) == old_sign);
            if is_reversal { (tender.negated(), -1) } else { (tender.clone(), 1) }
        })
    }

    /// The amount credited to the kind's own account (negative if debited); 0 for a kind without one.
    pub fn own_account_amount(&self) -> i64 {
        if !self.kind.has_own_account() {
            return 0;
        }
        self.tenders.iter().map(|tender| tender.amount).sum::<i64>() - self.rounding - self.owed
    }

    /// The tenders without the gift voucher that is sold.
    pub fn payments(&self) -> impl Iterator<Item = &Tender> {
        self.tenders.iter().filter(|tender| !self.kind.sells_gift(tender))
    }

    /// The sum of the posting's tenders that use `method`.
    pub fn by_method(&self, method: Method) -> i64 {
        self.tenders.iter().filter(|tender| tender.method == method).map(|tender| tender.amount).sum()
    }
}

/// Every time zone's midnight is a multiple of this.
pub(crate) const QUARTER_HOUR_MS: u64 = 900_000;

pub(crate) type Ledger = Table<Posting, LedgerIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct LedgerIndex {
    /// The number of postings in each quarter of an hour.
    counts: ChunkMap<(OrganizationId, u64), u32>,
    pub(super) daily: DailyTotals,
    by_order: ChunkMap<(OrderId, PostingId), ()>,
    by_gift: ChunkMap<(GiftId, PostingId), ()>,
    by_till: ChunkMap<(TillId, PostingId), ()>,
    by_credit: ChunkMap<(CreditId, PostingId), ()>,
    /// The outstanding amounts of orders on invoice. Fully paid orders have no entry.
    unpaid: ChunkMap<(OrganizationId, OrderId), i64>,
    /// What each order's refunds still have to pay. Orders with nothing to pay have no entry.
    refunds_owed: ChunkMap<OrderId, i64>,
    /// The orders that are in both `unpaid` and `refunds_owed`.
    to_set_off: ChunkMap<OrderId, ()>,
    /// From a corrected posting to its correction.
    corrections: ChunkMap<PostingId, PostingId>,
}

impl Index<Posting> for LedgerIndex {
    type Entry = (PostingId, Arc<Posting>);

    fn entry(id: PostingId, posting: &Arc<Posting>) -> Self::Entry {
        (id, posting.clone())
    }

    fn set(&mut self, (id, posting): &Self::Entry, is_present: bool) {
        if let Some(till) = posting.till {
            self.by_till.set((till, *id), (), is_present);
        }
        self.daily.set(*id, posting, is_present);
        self.counts.adjust_count((id.organization, id.at_ms / QUARTER_HOUR_MS), is_present);
        for gift in posting.tenders.iter().filter_map(|tender| tender.gift) {
            self.by_gift.set((gift, *id), (), is_present);
        }
        if let PostingKind::CreditReceived(credit) | PostingKind::CreditReturned(credit) = posting.kind {
            self.by_credit.set((credit, *id), (), is_present);
        }
        if let Some(correction) = &*posting.correction {
            self.corrections.set(correction.of, *id, is_present);
        }
        let Some(order) = posting.kind.order() else { return };
        self.by_order.set((order, *id), (), is_present);
        let invoiced = posting.by_method(Method::Invoice);
        if invoiced != 0 {
            let key = (id.organization, order);
            let unpaid = self.unpaid.get(&key).copied().unwrap_or(0) + if is_present { invoiced } else { -invoiced };
            self.unpaid.set(key, unpaid, unpaid != 0);
        }
        let refunded = if posting.kind.is_of_refund() { posting.owed } else { 0 };
        if refunded != 0 {
            let owed =
                self.refunds_owed.get(&order).copied().unwrap_or(0) + if is_present { refunded } else { -refunded };
            self.refunds_owed.set(order, owed, owed != 0);
        }
        if invoiced != 0 || refunded != 0 {
            let sums = [self.unpaid.get(&(id.organization, order)), self.refunds_owed.get(&order)];
            let has_both = sums.into_iter().all(|sum| sum.is_some_and(|sum| *sum > 0));
            self.to_set_off.set(order, (), has_both);
        }
    }
}

/// Adds a posting and applies it to its till and gift vouchers. This is the only function that adds to the ledger.
pub(crate) fn post(state: &mut State, cx: &mut Context, organization: OrganizationId, at_ms: u64, posting: Posting) {
    // A closed month never changes, so what belongs in it counts at the start of the first open one.
    let at_ms = at_ms.max(state.closed_until_ms(organization));
    let is_set_back = cx.now_ms < state.time_set_back_from_ms();
    let at_ms = if is_set_back { at_ms.max(last_related_ms(state, &posting)) } else { at_ms };
    gift_tax::inherit_rate(state, cx, &posting);
    let id = PostingId { organization, at_ms, index: cx.at.index, nth: (cx.at.offset, cx.postings_created) };
    cx.postings_created += 1;
    tills::count(state, cx, &posting, 1);
    gift_vouchers::apply_posting(state, cx, &posting, 1);
    let posting = Arc::new(posting);
    state.books.ledger.insert(&mut cx.journal, id, posting.clone());
    gift_changes::forward_credits(state, cx, &posting);
}

/// The date of the last posting that this one builds on. After cluster time was set back that may be in the future,
/// and a refund must not be dated before its sale, nor a voucher be spent before it was paid for.
fn last_related_ms(state: &State, posting: &Posting) -> u64 {
    let of_order = posting.kind.order().and_then(|order| state.postings_of(order).last());
    let gifts = posting.tenders.iter().filter_map(|tender| Some(state.gift_entries(tender.gift?).next_back()?.id));
    let of_credit = if let PostingKind::CreditReceived(id) | PostingKind::CreditReturned(id) = posting.kind {
        state.postings_of_credit(id).last()
    } else {
        None
    };
    let related = of_order.into_iter().chain(of_credit).map(|(id, _)| id).chain(gifts);
    related.chain(posting.correction.as_ref().map(|correction| correction.of)).map(|id| id.at_ms).max().unwrap_or(0)
}

/// Removes the postings of an example or a test sale, which never involved real money. Closed tills are left unchanged.
pub(crate) fn remove_order(state: &mut State, cx: &mut Context, order: OrderId) {
    let ids: Vec<PostingId> = state.postings_of(order).map(|(id, _)| id).collect();
    for id in ids {
        let Some(posting) = state.books.ledger.remove(&mut cx.journal, id) else { continue };
        tills::count(state, cx, &posting, -1);
        gift_vouchers::apply_posting(state, cx, &posting, -1);
        gift_changes::forward_credits(state, cx, &posting);
    }
}

pub(crate) fn set_archived(
    state: &mut State,
    journal: &mut Journal,
    postings: &[(PostingId, Arc<Posting>)],
    is_archived: bool,
) {
    for (id, posting) in postings {
        if is_archived {
            state.books.ledger.remove(journal, *id);
        } else {
            state.books.ledger.insert(journal, *id, posting.clone());
        }
    }
}

impl State {
    pub fn posting(&self, id: PostingId) -> Option<&Posting> {
        let archived = || Some(self.archived_with_posting(id)?.postings().find(|(own, _)| *own == id)?.1);
        self.posting_in_memory(id).or_else(archived)
    }

    pub(crate) fn posting_in_memory(&self, id: PostingId) -> Option<&Posting> {
        self.books.ledger.get(&id).map(|posting| &**posting)
    }

    /// The posting that corrects this one, if any.
    pub fn correction_of(&self, id: PostingId) -> Option<(PostingId, &Posting)> {
        if !self.books.ledger.contains(&id) {
            let corrects = |posting: &Posting| posting.correction.as_ref().is_some_and(|link| link.of == id);
            return self.archived_with_posting(id)?.postings().find(|(_, posting)| corrects(posting));
        }
        let correction = *self.books.ledger.index().corrections.get(&id)?;
        Some((correction, self.posting(correction)?))
    }

    /// An organization's postings within a time range, as of a log index, oldest first. It keeps their archived orders
    /// in memory, which [`Self::visit_postings`] and [`Self::try_for_each_posting`] avoid.
    pub fn postings(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
        index: u64,
    ) -> impl Iterator<Item = (PostingId, &Posting)> {
        let all = self.scan_steps(organization, time_ms).flat_map(move |step| {
            let orders = self.archived(ArchiveKey::PostingDay(organization, step.start / DAY_MS));
            let archived = orders.iter().flat_map(|one| one.postings()).filter(|(id, _)| step.contains(&id.at_ms));
            let archived = archived.sorted_by_key(|(id, _)| *id);
            archived.merge_by(self.postings_in_memory(organization, step), |one, other| one.0 < other.0)
        });
        all.filter(move |(id, _)| id.index <= index)
    }

    /// Visits the same postings as [`Self::postings`] in the same order, but keeps only about a day's archived orders.
    /// Each comes with a state that has its order at hand.
    pub fn try_for_each_posting<E>(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
        index: u64,
        mut visit: impl FnMut(&Self, (PostingId, &Posting)) -> Result<(), E>,
    ) -> Result<(), E> {
        let mut copy = self.clone();
        for step in self.scan_steps(organization, time_ms) {
            copy.postings(organization, step, index).try_for_each(|posting| visit(&copy, posting))?;
            copy.trim_archive_cache();
        }
        Ok(())
    }

    /// Visits an organization's postings within a time range, in any order. Each comes with a state that has its order
    /// at hand.
    pub(super) fn visit_postings(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
        mut visit: impl FnMut(&Self, (PostingId, &Posting)),
    ) {
        self.postings_in_memory(organization, time_ms.clone()).for_each(|posting| visit(self, posting));
        let days = self.archived_days(organization, time_ms.start, time_ms.end.saturating_sub(1));
        self.visit_archived(days.map(|(day, _)| ArchiveKey::PostingDay(organization, day)), |state, one| {
            let own = one.postings().filter(|(id, _)| id.organization == organization && time_ms.contains(&id.at_ms));
            own.for_each(|posting| visit(state, posting));
        });
    }

    /// Includes all postings that belong to no order.
    pub(crate) fn postings_in_memory(
        &self,
        organization: OrganizationId,
        time_ms: Range<u64>,
    ) -> impl Iterator<Item = (PostingId, &Posting)> {
        self.books.ledger.range(PostingId::within(organization, time_ms)).map(|(id, posting)| (*id, &**posting))
    }

    /// The number of an organization's postings between two midnights.
    pub(crate) fn count_postings(&self, organization: OrganizationId, time_ms: Range<u64>) -> u64 {
        let [first, end] = [time_ms.start, time_ms.end.max(time_ms.start)].map(|at_ms| at_ms / QUARTER_HOUR_MS);
        let counts = self.books.ledger.index().counts.range((organization, first)..(organization, end));
        let days = self.archived_days(organization, time_ms.start, time_ms.end);
        let archived = days.flat_map(|(_, day)| day.postings.counts()).filter(|(nth, _)| (first..end).contains(*nth));
        counts.map(|(_, count)| *count).chain(archived.map(|(_, count)| count)).map(u64::from).sum()
    }

    /// The postings of an order, oldest first.
    pub fn postings_of(&self, order: OrderId) -> impl Iterator<Item = (PostingId, &Posting)> {
        let is_elsewhere = self.archived_orders_len() > 0 && self.order_in_memory(order).is_none();
        let archived = is_elsewhere.then(|| self.archived_order(order)).flatten().filter(|one| one.order.id == order);
        let in_memory = self.postings_in_memory_of(order).map(|(id, posting)| (id, &**posting));
        in_memory.chain(archived.into_iter().flat_map(ArchivedOrder::postings))
    }

    pub(crate) fn postings_in_memory_of(&self, order: OrderId) -> impl Iterator<Item = (PostingId, &Arc<Posting>)> {
        let ids = self.books.ledger.index().by_order.range((order, PostingId::MIN)..=(order, PostingId::MAX));
        ids.filter_map(|((_, id), ())| Some((*id, self.books.ledger.get(id)?)))
    }

    /// The postings of a till, newest first; with `end`, only those before it.
    pub fn postings_of_till(
        &self,
        till: TillId,
        end: Option<PostingId>,
    ) -> impl Iterator<Item = (PostingId, &Posting)> {
        let end = end.unwrap_or(PostingId::MAX);
        let ids = self.books.ledger.index().by_till.range((till, PostingId::MIN)..(till, end)).rev();
        let in_memory = ids.filter_map(|((_, id), ())| Some((*id, &**self.books.ledger.get(id)?)));
        let archived = self.archived(ArchiveKey::Till(till)).iter().flat_map(|one| one.postings());
        let archived = archived.filter(|(id, posting)| posting.till == Some(till) && *id < end);
        in_memory.merge_by(archived.sorted_by_key(|(id, _)| *id).rev(), |one, other| one.0 > other.0)
    }

    /// The postings in which a bank credit arrived or was returned, and their reversals, oldest first.
    pub fn postings_of_credit(&self, credit: CreditId) -> impl Iterator<Item = (PostingId, &Posting)> {
        let ids = self.books.ledger.index().by_credit.range((credit, PostingId::MIN)..=(credit, PostingId::MAX));
        ids.filter_map(|((_, id), ())| Some((*id, &**self.books.ledger.get(id)?)))
    }

    /// The postings that changed the balance of a gift voucher, oldest first.
    pub fn postings_of_gift(&self, gift: GiftId) -> impl DoubleEndedIterator<Item = (PostingId, &Posting)> {
        self.gift_entries(gift).filter_map(|entry| {
            let of_order = || self.postings_of(entry.kind.order()?).find(|(id, _)| *id == entry.id);
            self.posting_in_memory(entry.id).map(|posting| (entry.id, posting)).or_else(of_order)
        })
    }

    /// Includes all that belong to no order.
    pub fn postings_in_memory_of_gift(&self, gift: GiftId) -> impl Iterator<Item = (PostingId, &Posting)> {
        let ids = self.books.ledger.index().by_gift.range((gift, PostingId::MIN)..=(gift, PostingId::MAX));
        ids.filter_map(|((_, id), ())| Some((*id, &**self.books.ledger.get(id)?)))
    }

    /// The outstanding amount of an order on invoice, in minor units.
    pub fn unpaid(&self, organization: OrganizationId, order: OrderId) -> i64 {
        self.books.ledger.index().unpaid.get(&(organization, order)).copied().unwrap_or(0)
    }

    /// The orders that have both an unpaid invoice and a refund to pay out.
    pub(crate) fn orders_to_set_off(&self) -> impl Iterator<Item = OrderId> {
        // After an exchange, the refund may be one that the provider is making.
        let has_due = |order: &Arc<Order>| order.refunds.iter().any(|refund| refund.state == RefundState::Due);
        let ids = self.books.ledger.index().to_set_off.range(..).map(|(id, ())| *id);
        ids.filter(move |id| self.order(*id).is_some_and(has_due))
    }

    /// The orders on invoice that are not fully paid, starting at id `from`, oldest first.
    pub fn unpaid_orders(&self, organization: OrganizationId, from: OrderId) -> impl Iterator<Item = OrderId> {
        let ids = (organization, from)..=(organization, OrderId(u128::MAX));
        self.books.ledger.index().unpaid.range(ids).map(|((_, id), _)| *id)
    }
}
