//! A posting as the debit and credit lines of double-entry bookkeeping. Reports, the journal and the month end are
//! sums of these.

use crate::finance::books::items::{Booking, Item, TaxSum};
use crate::finance::books::ledger::{Posting, PostingId, PostingKind};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::refunds::Refund;
use crate::rules_version;
use crate::selling::orders::{Order, Payment};
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Account {
    Method(Method),
    Tickets,
    Fees,
    Extras,
    Donations,
    Memberships,
    Rounding,
    /// Refunds still to be paid, and transfers that have not paid for anything yet.
    RefundsDue,
    Movements,
    Floats,
    CashDifferences,
    CardDifferences,
    Chargebacks,
    ProviderFees,
    ProviderPayouts,
    /// Taxes other than VAT.
    Levies,
    /// Tickets whose revenue and VAT the previous ticket system has reported.
    Imported,
}

impl Account {
    /// The account on the other side of a posting that only moves the organization's own money.
    fn opposite(kind: PostingKind) -> Option<Self> {
        let accounts = [
            (kind == PostingKind::Movement, Self::Movements),
            (kind == PostingKind::Float, Self::Floats),
            (kind == PostingKind::Difference, Self::CashDifferences),
            (kind == PostingKind::CardDifference, Self::CardDifferences),
            (kind == PostingKind::ProviderFee, Self::ProviderFees),
            (kind == PostingKind::ProviderPayout, Self::ProviderPayouts),
        ];
        accounts.into_iter().find_map(|(is_it, account)| is_it.then_some(account))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EntryLine<'a> {
    pub account: Account,
    /// In minor units: positive for a debit, negative for a credit.
    pub amount: i64,
    pub tender: Option<&'a Tender>,
    pub item: Option<Item>,
    /// What the line adds to the taxable sales. Only takings and taxed gift vouchers have this.
    pub taxed: Option<TaxSum>,
    /// The taxes other than VAT that were paid on top of the item. They have a line of their own.
    pub levy: i64,
}

impl State {
    /// Whether imported tickets and levies have accounts of their own in a posting. In a month that was closed under
    /// older rules they have none, and its journal must not change.
    fn has_separate_accounts(&self, id: PostingId) -> bool {
        let reports = self.closed_months(id.organization).rev().map(|closed| &closed.report);
        let mut since = reports.take_while(|report| id.at_ms < report.period.ends_at_ms);
        self.follows(rules_version::RECONCILIATION) && since.all(|report| report.checks.reconciliation.is_some())
    }

    /// Whether an order's tickets entered the books as an opening balance instead of a sale.
    pub(super) fn is_opening_balance(&self, order: &Order) -> bool {
        matches!(order.payment, Payment::Imported(_))
            && self.postings_of(order.id).next().is_some_and(|(id, _)| self.has_separate_accounts(id))
    }

    /// The lines of a posting. They sum to zero.
    pub fn entry_lines<'a>(&self, id: PostingId, posting: &'a Posting) -> Vec<EntryLine<'a>> {
        let plain = |account, amount| EntryLine { account, amount, tender: None, item: None, taxed: None, levy: 0 };
        let gift_taxes = self.gift_taxes(posting);
        let mut lines = Vec::new();
        for (nth, tender) in posting.tenders.iter().enumerate() {
            let line = EntryLine { tender: Some(tender), ..plain(Account::Method(tender.method), tender.amount) };
            let sums = gift_taxes.iter().filter(|(of, _)| *of == nth);
            let before = lines.len();
            lines.extend(sums.map(|(_, sum)| EntryLine { amount: -sum.gross, taxed: Some(*sum), ..line }));
            if lines.len() == before {
                lines.push(line);
            }
        }
        let is_replacement = |order: &Order, id| order.refund(id).is_some_and(Refund::is_replacement);
        let sold = if let PostingKind::Sale(order) = posting.kind {
            self.order(order)
        } else if let PostingKind::Refund(order, id) = posting.kind {
            self.order(order).filter(|order| is_replacement(order, id))
        } else {
            None
        };
        let is_imported = sold.is_some_and(|order| self.is_opening_balance(order));
        let lost_donations = self.charged_back_donations(id, posting);
        let donations = -lost_donations.iter().map(|item| item.gross).sum::<i64>();
        let items = self.posting_items(posting.kind).into_iter().chain(self.written_off_items(id, posting));
        for mut item in items.chain(lost_donations) {
            if is_imported {
                lines.push(EntryLine { item: Some(item), ..plain(Account::Imported, -item.gross) });
                continue;
            }
            let mut levy = 0;
            if item.rate != item.vat_rate && self.has_separate_accounts(id) {
                levy = item.levy;
                lines.push(plain(Account::Levies, -levy));
                item = item.without_levy();
            }
            let Booking { account, is_takings, .. } = item.kind.booking();
            let taxed = is_takings.then_some(TaxSum { rate: item.rate, gross: item.gross, tax: item.tax });
            lines.push(EntryLine { item: Some(item), taxed, levy, ..plain(account, -item.gross) });
        }
        let opposite = Account::opposite(posting.kind).map(|account| (account, posting.own_account_amount()));
        let others = [
            (Account::Rounding, posting.rounding),
            (Account::RefundsDue, posting.owed),
            (Account::Chargebacks, donations - posting.uncovered_chargeback()),
        ];
        let others = others.into_iter().chain(opposite).filter(|(_, amount)| *amount != 0);
        lines.extend(others.map(|(account, amount)| plain(account, -amount)));
        lines
    }
}
