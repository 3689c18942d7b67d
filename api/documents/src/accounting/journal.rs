//! The journal as rows of a spreadsheet. In a closed month it shows names and dates as they were at the closing.

use std::ops::Range;

use booking::finance::bank_transfers::credits::Credit;
use booking::finance::books::double_entry::{Account, EntryLine};
use booking::finance::books::ledger::{Posting, PostingId, PostingKind};
use booking::finance::books::month_report::MonthReport;
use booking::finance::books::tenders::Method;
use booking::finance::books::tills::Closing;
use booking::finance::money::Money;
use booking::ids::{OrganizationId, ShowtimeId};
use booking::{Actor, State};

use crate::spreadsheet::{Cell, Locale};
use crate::{labels, time};

/// The number by which the journal refers to a posting.
pub fn entry_number(id: PostingId) -> String {
    format!("P{}-{}-{}", id.index, id.nth.0, id.nth.1)
}

/// The event's title, and the performance's start in its own time zone.
type PerformanceName<'a> = (&'a str, String);

/// An organization's journal as of a log index.
#[derive(Clone, Copy)]
pub struct Journal<'a> {
    pub state: &'a State,
    pub organization: OrganizationId,
    pub index: u64,
    pub locale: Locale,
    pub zone: &'a str,
}

impl<'a> Journal<'a> {
    /// Programs may rely on the order of these, so new columns go at the end.
    pub fn columns(locale: Locale) -> Vec<&'static str> {
        let (texts, month) = (locale.labels(), &locale.texts.month);
        vec![
            texts.date,
            texts.ledger_entry,
            texts.entry_type,
            texts.order,
            texts.account,
            texts.description,
            texts.quantity,
            texts.currency,
            texts.debit,
            texts.credit,
            texts.tax_rate,
            texts.tax,
            texts.till,
            texts.person,
            texts.event,
            month.performance_date,
            texts.net,
            month.invoice_number,
            month.closing_number,
            month.provider_reference,
            month.corrects,
            month.correction_reason,
            texts.booking_reference,
            month.bank_text,
        ]
    }

    /// Visits a period's postings, oldest first. Each comes with a journal that has its order at hand.
    pub fn try_for_each<E>(
        &self,
        time_ms: Range<u64>,
        mut visit: impl FnMut(Journal<'_>, PostingId, &Posting) -> Result<(), E>,
    ) -> Result<(), E> {
        self.state.try_for_each_posting(self.organization, time_ms, self.index, |state, (id, posting)| {
            visit(Journal { state, ..*self }, id, posting)
        })
    }

    /// The closed month that a time falls in.
    fn closed_at(&self, at_ms: u64) -> Option<&'a MonthReport> {
        let months = self.state.closed_months(self.organization).rev().map(|month| &month.report);
        months.take_while(|report| at_ms < report.period.ends_at_ms).find(|report| report.period.starts_at_ms <= at_ms)
    }

    fn performance(&self, closed: Option<&'a MonthReport>, id: ShowtimeId) -> Option<PerformanceName<'a>> {
        if let Some((report, kept)) = closed.and_then(|report| Some((report, report.names.performances.get(&id)?))) {
            let title = report.names.events.get(&kept.event)?;
            return Some((title, time::format_wall_time(kept.starts_at_ms, &kept.zone)));
        }
        let showtime = self.state.showtime(id)?;
        let title = self.state.event(showtime.event).map_or(self.locale.labels().removed, |event| &event.details.title);
        Some((title, time::format_wall_time(showtime.details.starts_at_ms, &showtime.details.zone)))
    }

    fn person(&self, closed: Option<&'a MonthReport>, actor: Actor) -> Option<&'a str> {
        match closed {
            Some(report) => report.names.people.get(&actor).map(|name| &**name),
            None => self.state.actor_name(actor),
        }
    }

    /// The number of the invoice that a posting belongs to; for a refund, that of its credit note.
    pub(super) fn invoice_number(&self, id: PostingId, posting: &Posting) -> Option<String> {
        let end_ms = self.closed_at(id.at_ms).map_or(u64::MAX, |report| report.period.ends_at_ms);
        let order = posting.kind.order()?;
        let documents = || self.state.invoices_of(order).filter(move |document| document.issued_at_ms < end_ms);
        let note = if let PostingKind::Refund(_, refund) = posting.kind {
            let amount = self.state.order(order)?.refund_total(refund);
            documents().find(|note| note.corrects.is_some() && (note.issued_at_ms, note.total()) == (id.at_ms, -amount))
        } else {
            None
        };
        note.or_else(|| documents().filter(|document| document.corrects.is_none()).last()).map(|found| found.number())
    }

    /// The bank credit that a posting receives or returns.
    fn credit(&self, posting: &Posting) -> Option<&'a Credit> {
        let (PostingKind::CreditReceived(id) | PostingKind::CreditReturned(id)) = posting.kind else { return None };
        self.state.credit(id).map(|credit| &**credit)
    }

    /// Of the posting's order, or of the orders that its bank credit was assigned to.
    pub(super) fn booking_references(&self, posting: &Posting) -> String {
        let assigned = self.credit(posting).into_iter().flat_map(|credit| credit.orders.iter().copied());
        let orders = posting.kind.order().into_iter().chain(assigned);
        let references = orders.filter_map(|order| Some(self.state.booking_reference(order)?.to_string()));
        references.collect::<Vec<_>>().join(" ")
    }

    /// What the payer wrote on a transfer, for as long as that is kept.
    pub(super) fn bank_text(&self, posting: &Posting) -> Option<&'a str> {
        self.credit(posting)?.payer.as_ref().map(|payer| &*payer.text).filter(|text| !text.is_empty())
    }

    /// The provider's id for the payment, fee or payout behind a line.
    fn provider_reference(&self, posting: &Posting, line: &EntryLine<'_>) -> Option<String> {
        let tender = line.tender.filter(|tender| tender.method == Method::Online)?;
        if !tender.reference.is_empty() {
            return Some(tender.reference.to_string());
        }
        let order = self.state.order(posting.kind.order()?)?;
        let refunded = posting.kind.refund().and_then(|id| order.refunded_payment(order.refund(id)?));
        let paid = refunded.or_else(|| order.exchange_behind(posting.kind)?.exchange_order);
        self.state.order(paid.unwrap_or(order.id))?.online()?.intent().map(str::to_owned)
    }

    fn account_label(&self, account: Account, kind: PostingKind) -> &'static str {
        let texts = self.locale.labels();
        match account {
            Account::Method(method) => labels::method_label(method, self.locale),
            Account::Tickets => texts.tickets,
            Account::Fees => texts.fees,
            Account::Extras => texts.extras,
            Account::Memberships => texts.memberships,
            Account::Donations => texts.donations,
            Account::Levies => self.locale.texts.month.levies,
            Account::Imported => self.locale.texts.month.imported,
            Account::Rounding => texts.cash_rounding,
            Account::RefundsDue => texts.refunds_due,
            Account::Chargebacks if matches!(kind, PostingKind::Refund(..)) => self.locale.texts.month.chargebacks,
            Account::Movements
            | Account::Floats
            | Account::CashDifferences
            | Account::CardDifferences
            | Account::Chargebacks
            | Account::ProviderFees
            | Account::ProviderPayouts => labels::posting_label(self.state, kind, self.locale),
        }
    }

    /// The rows of one posting.
    pub fn rows(&self, id: PostingId, posting: &Posting) -> Vec<Vec<Cell>> {
        let (state, closed) = (self.state, self.closed_at(id.at_ms));
        let text = |text: Option<&str>| text.map_or(Cell::Empty, |text| Cell::Text(text.to_owned()));
        let money = |amount: i64| Cell::Money(Money { amount, currency: posting.currency });
        let side = |amount: i64| if amount > 0 { money(amount) } else { Cell::Empty };
        let order = posting.kind.order().and_then(|id| state.order(id));
        let till = posting.till.and_then(|till| state.till(till));
        let closing = till.and_then(|till| till.closing.as_ref()).filter(|closing| closing.index <= self.index);
        let person = self.person(closed, posting.by).filter(|_| !state.is_own_purchase(posting));
        let (at, invoice) = (time::format_wall_time(id.at_ms, self.zone), self.invoice_number(id, posting));
        let correction = posting.correction.as_ref();
        let booking_reference = self.booking_references(posting);
        let row = |line: EntryLine<'_>| {
            let performance = line.item.and_then(|item| self.performance(closed, item.showtime(order?)?));
            let name = line.item.and_then(|item| Some(&item.order_line(order?)?.name));
            let description = match (line.tender, &performance) {
                // Show a gift voucher's id, never its code, which is as good as money.
                (Some(tender), _) => tender.gift.map_or_else(|| tender.reference.to_string(), |gift| gift.to_string()),
                (None, Some((title, starts))) => {
                    format!("{title}, {starts}{}", name.map_or_default(|name| format!(": {name}")))
                }
                (None, None) => name.map_or_default(ToString::to_string),
            };
            vec![
                Cell::DateTime(at.clone()),
                Cell::Text(entry_number(id)),
                text(Some(labels::posting_label(state, posting.kind, self.locale))),
                posting.kind.order().map_or(Cell::Empty, |order| Cell::Text(order.to_string())),
                text(Some(self.account_label(line.account, posting.kind))),
                Cell::Text(description),
                line.item.filter(|item| item.quantity != 0).map_or(Cell::Empty, |item| Cell::Count(item.quantity)),
                Cell::Text(posting.currency.to_string()),
                side(line.amount),
                side(-line.amount),
                line.taxed.map_or(Cell::Empty, |sum| Cell::Rate(sum.rate)),
                line.taxed.map_or(Cell::Empty, |sum| money(sum.tax)),
                text(till.map(|till| &*till.desk)),
                text(person),
                text(performance.as_ref().map(|(title, _)| *title)),
                performance.map_or(Cell::Empty, |(_, starts)| Cell::DateTime(starts)),
                line.taxed.map_or(Cell::Empty, |sum| money(sum.gross - sum.tax)),
                text(invoice.as_deref()),
                closing.map_or(Cell::Empty, |closing| closing_number(closing)),
                text(self.provider_reference(posting, &line).as_deref()),
                correction.map_or(Cell::Empty, |correction| Cell::Text(entry_number(correction.of))),
                text(correction.map(|correction| &*correction.reason)),
                text(Some(&*booking_reference).filter(|references| !references.is_empty())),
                text(self.bank_text(posting)),
            ]
        };
        state.entry_lines(id, posting).into_iter().map(row).collect()
    }
}

pub(super) fn closing_number(closing: &Closing) -> Cell {
    if closing.series.is_some() { Cell::Text(closing.full_number()) } else { Cell::Count(closing.number.into()) }
}
