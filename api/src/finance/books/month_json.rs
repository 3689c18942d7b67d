//! A month end as JSON, and the checks that come before closing it. Amounts are in minor units.

use booking::State;
use booking::finance::books::invoices::{Invoice, InvoiceId};
use booking::finance::books::items::TaxSum;
use booking::finance::books::month_report::{MonthFigures, MonthReport, RollForward};
use booking::finance::money::Currency;
use booking::ids::OrganizationId;
use booking::limits::DAY_MS;
use jiff::tz::TimeZone;
use serde::Serialize;
use utoipa::ToSchema;

use super::months::month_start_ms;
use super::tills::{FlowJson, TaxJson};
use crate::json::money::MoneyJson;
use crate::json::time::Time;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum MonthCheckKind {
    /// The month is over.
    Over,
    /// Earlier months are closed. `count` is the number of their entries that are not.
    Order,
    /// There is no example data.
    Example,
    /// `count` orders were bought in Stripe's test mode. Only if there are any.
    TestSales,
    /// `count` tills are still open.
    Tills,
    /// `count` bank credits await a decision.
    Credits,
    /// `count` payouts are on no bank statement.
    Payouts,
    /// `count` invoice numbers are missing.
    Invoices,
    /// `count` entries do not balance.
    Journal,
    /// The bank statements end `count` days before the month does. Only for organizations that use a bank account.
    Statements,
    /// There are `count` gaps between the bank statements: see `statement_gaps`. Closing needs a `gap_reason`. Only if
    /// there are any.
    StatementGaps,
    /// `count` transfers that staff recorded are on no bank statement: see `unconfirmed_transfers`.
    RecordedTransfers,
    /// In `count` currencies, the transfers received differ from the statements: see `bank.difference`.
    Bank,
    /// The last `count` days have not been read from Stripe. Only for organizations with their own account.
    ProviderRead,
    /// In `count` currencies, the balance moved differently at Stripe: see `provider.difference`. Only once all of the
    /// month has been read.
    ProviderBalance,
    /// `count` lost sales wait for a decision. Only if there are any.
    LostSales,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum MonthCheckStatus {
    Passed,
    /// The month can be closed only with `accept_warnings`.
    Warning,
    Failed,
}

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
pub(super) struct MonthCheck {
    pub(super) kind: MonthCheckKind,
    pub(super) status: MonthCheckStatus,
    count: u64,
}

impl MonthCheckKind {
    /// What to do if the check is not passed.
    pub(super) const fn advice(self) -> &'static str {
        match self {
            Self::Over => "wait until the month is over",
            Self::Order => "close the earlier months first",
            Self::Example => "remove the example data",
            Self::TestSales => "leave Stripe's test mode, which voids what was bought in it",
            Self::Tills => "close the tills that are still open",
            Self::Credits => "decide what the unmatched bank credits are for",
            Self::Payouts => "import the bank statement with the provider's payouts",
            Self::Invoices => "ask your operator why invoice numbers are missing",
            Self::Journal => "ask your operator why the journal does not balance",
            Self::Statements => "import a bank statement that reaches the month's last day",
            Self::StatementGaps => "import the missing bank statements, or give a `gap_reason`",
            Self::RecordedTransfers => {
                "import the statement with the transfers that were recorded by hand, or reverse them"
            }
            Self::Bank => "check why the transfers received differ from the bank statements",
            Self::ProviderRead => "wait until Stripe has been read to the month's last day",
            Self::ProviderBalance => "check why the balance differs from Stripe's",
            Self::LostSales => "restore or refund the lost sales",
        }
    }
}

/// The checks of a month. Those of a closed month are as they were when it was closed.
pub(super) fn checks(
    state: &State,
    organization: OrganizationId,
    report: &MonthReport,
    now_ms: u64,
) -> Vec<MonthCheck> {
    use MonthCheckKind as Kind;
    use MonthCheckStatus::{Failed, Passed, Warning};
    let (period, found) = (&report.period, &report.checks);
    let is_open = state.closed_month(organization, period.month).is_none();
    let check = |kind, count: u64, status| MonthCheck { kind, status: if count == 0 { Passed } else { status }, count };
    // The first closing may take all earlier months with it, so that years of history need not be closed one by one.
    let order = match state.last_closed_month(organization).map(|last| last.report.period.month.next()) {
        Some(next) if is_open && next != period.month => {
            MonthCheck { kind: Kind::Order, status: Failed, count: found.earlier_entries }
        }
        _ => check(Kind::Order, found.earlier_entries, Warning),
    };
    let payouts = report.sections.values().flat_map(|figures| &figures.payouts);
    let numbers = found.invoice_range.map_or(0, |(first, last)| last - first + 1);
    let own = [
        check(Kind::Over, (is_open && now_ms < period.ends_at_ms).into(), Failed),
        order,
        check(Kind::Example, (is_open && state.example(organization).is_some()).into(), Failed),
        check(Kind::Tills, found.open_tills.into(), Failed),
        check(Kind::Credits, found.undecided_credits.into(), Failed),
        check(Kind::Payouts, payouts.filter(|payout| payout.received_at_ms.is_none()).count() as u64, Warning),
        check(Kind::Invoices, numbers.saturating_sub(found.invoices).into(), Failed),
        check(Kind::Journal, found.unbalanced.into(), Failed),
    ];
    let test_sales = found.test_sales.map(|count| check(Kind::TestSales, count.into(), Failed));
    let compared = comparisons(report).into_iter().map(|(kind, count)| check(kind, count, Warning));
    own.into_iter().chain(test_sales).chain(compared).collect()
}

/// The comparisons with the bank and the provider that were made, each with its count.
fn comparisons(report: &MonthReport) -> Vec<(MonthCheckKind, u64)> {
    use MonthCheckKind as Kind;
    let (period, mut counts) = (&report.period, Vec::new());
    let Some(found) = &*report.checks.reconciliation else { return counts };
    let differing = |amounts: &[i64]| amounts.iter().filter(|amount| **amount != 0).count() as u64;
    if found.uses_bank {
        let [start_ms, end_ms] = [period.month, period.month.next()].map(|month| month_start_ms(month, &TimeZone::UTC));
        let covered_ms = report.checks.statement_until_ms.map_or(0, |day_ms| day_ms + DAY_MS).max(start_ms);
        let differences: Vec<i64> = report.sections.values().filter_map(MonthFigures::bank_difference).collect();
        counts.push((Kind::Statements, end_ms.saturating_sub(covered_ms).div_ceil(DAY_MS)));
        counts.extend(report.checks.statement_gaps.as_ref().map(|gaps| (Kind::StatementGaps, gaps.len() as u64)));
        counts.push((Kind::RecordedTransfers, found.unconfirmed_count.into()));
        counts.push((Kind::Bank, differing(&differences)));
    }
    if let Some(until_ms) = found.provider_until_ms {
        let unread_ms = period.ends_at_ms.saturating_sub(until_ms.max(period.starts_at_ms));
        counts.push((Kind::ProviderRead, unread_ms.div_ceil(DAY_MS)));
    }
    let differences: Vec<i64> = report.sections.values().filter_map(provider_difference).collect();
    if !differences.is_empty() {
        counts.push((Kind::ProviderBalance, differing(&differences)));
    }
    counts.extend((found.lost_sales > 0).then_some((Kind::LostSales, found.lost_sales.into())));
    counts
}

fn provider_difference(figures: &MonthFigures) -> Option<i64> {
    figures.details.and_then(|details| details.provider_difference)
}

/// The transfers received, beside the bank's statements.
#[derive(Debug, Serialize, ToSchema)]
struct MonthBank {
    /// The transfers for orders that the bank booked in the month.
    on_statements: i64,
    /// The transfers that staff recorded and that no statement has shown.
    unconfirmed: i64,
    /// The transfers received, minus the other two amounts.
    difference: i64,
}

/// A transfer that staff recorded and that no statement has shown.
#[derive(Debug, Serialize, ToSchema)]
struct MonthTransfer {
    order: String,
    booking_reference: Option<String>,
    amount: MoneyJson,
}

/// Days for which a bank statement may be missing, by their start in UTC.
#[derive(Debug, Serialize, ToSchema)]
struct MonthStatementGap {
    first_day: Time,
    last_day: Time,
}

/// `opening` + `added` − `released` = `closing`.
#[derive(Debug, Serialize, ToSchema)]
struct MonthBalance {
    opening: i64,
    added: i64,
    released: i64,
    closing: i64,
}

impl From<RollForward> for MonthBalance {
    fn from(balance: RollForward) -> Self {
        Self { opening: balance.opening, added: balance.added, released: balance.released, closing: balance.closing() }
    }
}

#[derive(Debug, Serialize, ToSchema)]
struct MonthPayout {
    reference: String,
    amount: i64,
    at: Time,
    /// The start of the bank's booking day in UTC; `null` if the payout is on no statement.
    received_at: Option<Time>,
}

/// The balance at the payment provider. `chargebacks`, `fees` and `paid_out` are negative.
#[derive(Debug, Serialize, ToSchema)]
struct MonthProvider {
    opening: i64,
    chargebacks: i64,
    fees: i64,
    paid_out: i64,
    closing: i64,
    payouts: Vec<MonthPayout>,
    /// How much more the balance grew here than at Stripe. It is missing unless they were compared.
    #[serde(skip_serializing_if = "Option::is_none")]
    difference: Option<i64>,
}

#[derive(Debug, Serialize, ToSchema)]
struct MonthSection {
    #[schema(value_type = String)]
    currency: Currency,
    /// Sales and exchanges minus refunds and write-offs, with tax, as in a report.
    takings: i64,
    /// Money received minus money paid back or charged back, with tax and without donations.
    net_receipts: i64,
    /// Without tax: tickets and extras for the performances that have begun, fees and memberships.
    earned: i64,
    tax: i64,
    methods: Vec<FlowJson>,
    /// Sales minus refunds, by tax rate.
    tickets: Vec<TaxJson>,
    fees: Vec<TaxJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extras: Vec<TaxJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    memberships: Vec<TaxJson>,
    /// Without tax: the part of all memberships sold so far that is for days after this month. `earned` has counted it
    /// in the month of the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    prepaid_memberships: Option<i64>,
    /// Less those refunded or charged back; absent if there were none.
    #[serde(skip_serializing_if = "Option::is_none")]
    donations: Option<i64>,
    /// Gift vouchers that are taxed when sold: those sold minus those spent.
    taxed_gift_vouchers: Vec<TaxJson>,
    /// Without tax.
    deferred_revenue: MonthBalance,
    gift_vouchers: MonthBalance,
    refunds_due: MonthBalance,
    unpaid_invoices: MonthBalance,
    rounding: i64,
    movements: i64,
    floats: i64,
    cash_differences: i64,
    card_differences: i64,
    till_closings: u32,
    /// How many of the closings have the card terminal's total.
    terminal_totals: u32,
    /// How many cash payments were made without a till.
    cash_without_till: u32,
    provider: MonthProvider,
    /// This and the next two are missing in months that version 0.3 closed. Their `net_receipts` include chargebacks.
    #[serde(skip_serializing_if = "Option::is_none")]
    bank: Option<MonthBank>,
    /// Taxes other than VAT.
    #[serde(skip_serializing_if = "Option::is_none")]
    levies: Option<i64>,
    /// The price of tickets that were imported from another system. It counts only in `takings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    imported: Option<i64>,
}

impl MonthSection {
    fn new(currency: Currency, figures: &MonthFigures) -> Self {
        let taxes = |sums: &[TaxSum]| sums.iter().map(Into::into).collect();
        let payouts = figures.payouts.iter().map(|payout| MonthPayout {
            reference: payout.reference.to_string(),
            amount: payout.amount,
            at: Time(payout.at_ms),
            received_at: payout.received_at_ms.map(Time),
        });
        Self {
            currency,
            takings: figures.takings(),
            net_receipts: figures.net_receipts(),
            earned: figures.earned(),
            tax: figures.tax(),
            methods: figures.flows.iter().map(Into::into).collect(),
            tickets: taxes(&figures.tickets),
            fees: taxes(&figures.fees),
            extras: taxes(figures.extras()),
            memberships: taxes(figures.memberships()),
            prepaid_memberships: *figures.prepaid_memberships,
            donations: *figures.donations,
            taxed_gift_vouchers: taxes(&figures.taxed_gifts),
            deferred_revenue: figures.deferred.into(),
            gift_vouchers: figures.gifts.into(),
            refunds_due: figures.refunds.into(),
            unpaid_invoices: figures.receivables.into(),
            rounding: figures.rounding,
            movements: figures.movements,
            floats: figures.floats,
            cash_differences: figures.cash_differences,
            card_differences: figures.card_differences,
            till_closings: figures.till_closings,
            terminal_totals: figures.terminal_totals,
            cash_without_till: figures.cash_without_till,
            provider: MonthProvider {
                opening: figures.provider_opening,
                chargebacks: figures.chargebacks,
                fees: figures.provider_fees,
                paid_out: figures.provider_payouts,
                closing: figures.provider_closing(),
                payouts: payouts.collect(),
                difference: provider_difference(figures),
            },
            bank: figures.details.zip(figures.bank_difference()).map(|(details, difference)| MonthBank {
                on_statements: details.on_statements,
                unconfirmed: details.unconfirmed,
                difference,
            }),
            levies: figures.details.map(|details| details.levies),
            imported: figures.details.map(|details| details.imported),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Month)]
pub(crate) struct MonthJson {
    /// Such as `2026-12`.
    month: String,
    time_zone: String,
    starts_at: Time,
    /// The start of the next month.
    ends_at: Time,
    /// `null` while the month is open.
    closed_at: Option<Time>,
    closed_by: Option<String>,
    /// For an open month, the month that can be closed next; `null` if none has been closed.
    next_to_close: Option<String>,
    entries: u64,
    /// How many of the entries correct another one.
    corrections: u32,
    first_invoice: Option<String>,
    last_invoice: Option<String>,
    /// The start in UTC of the last day that the imported bank statements reach.
    statement_until: Option<Time>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    statement_gaps: Vec<MonthStatementGap>,
    /// Why the month was closed in spite of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    gap_reason: Option<String>,
    /// How far Stripe has been read. It is missing if it never has been.
    #[serde(skip_serializing_if = "Option::is_none")]
    provider_until: Option<Time>,
    /// The first 100.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unconfirmed_transfers: Vec<MonthTransfer>,
    checks: Vec<MonthCheck>,
    /// One for each currency.
    sections: Vec<MonthSection>,
}

impl MonthJson {
    pub(crate) fn new(state: &State, organization: OrganizationId, report: &MonthReport, now_ms: u64) -> Self {
        let (period, found) = (&report.period, &report.checks);
        let closed = state.closed_month(organization, period.month);
        let last = state.last_closed_month(organization).filter(|_| closed.is_none());
        let number = |sequence| state.invoice(InvoiceId { organization, sequence }).map(|found| Invoice::number(found));
        let compared = found.reconciliation.0.clone().unwrap_or_default();
        let unconfirmed = compared.unconfirmed.iter().map(|&(order, amount)| MonthTransfer {
            order: order.to_string(),
            booking_reference: state.booking_reference(order).map(|reference| reference.to_string()),
            amount: amount.into(),
        });
        let gaps = found.statement_gaps.iter().flatten();
        let gaps =
            gaps.map(|gap| MonthStatementGap { first_day: Time(gap.first_day_ms), last_day: Time(gap.last_day_ms) });
        Self {
            statement_gaps: gaps.collect(),
            gap_reason: found.gap_reason.as_deref().map(Into::into),
            month: period.month.to_string(),
            time_zone: period.zone.to_string(),
            starts_at: Time(period.starts_at_ms),
            ends_at: Time(period.ends_at_ms),
            closed_at: closed.map(|closed| Time(closed.closed_at_ms)),
            closed_by: closed.map(|closed| closed.by.to_string()),
            next_to_close: last.map(|last| last.report.period.month.next().to_string()),
            entries: found.entries,
            corrections: found.corrections,
            first_invoice: found.invoice_range.and_then(|(first, _)| number(first)),
            last_invoice: found.invoice_range.and_then(|(_, last)| number(last)),
            statement_until: found.statement_until_ms.map(Time),
            provider_until: compared.provider_until_ms.filter(|until_ms| *until_ms > 0).map(Time),
            unconfirmed_transfers: unconfirmed.collect(),
            checks: checks(state, organization, report, now_ms),
            sections: report.sections.iter().map(|(currency, sums)| MonthSection::new(*currency, sums)).collect(),
        }
    }
}
