//! Bookkeeping: each organization's ledger, and the operations at the desk that post to it.
//!
//! - `ledger`, `daily_totals`: postings, which never change; their sums for opening balances.
//! - `order_postings`: the postings that follow from a change to an order, and the backfill of older orders.
//! - `tenders`: payment methods and cash rounding.
//! - `settlement`: paying out refunds and taking payments for invoices at the desk.
//! - `balance`: what was paid for an order, what went back, and what either side owes.
//! - `unusual_refunds`: refunds and payouts that a manager should look at.
//! - `set_offs`: setting refunds off against unpaid invoices.
//! - `write_offs`: giving up the rest of an invoice.
//! - `corrections`, `posting_ids`: reversing what staff recorded by hand, and changing its payment method.
//! - `tills`: a clerk's session at a desk, and its closing.
//! - `chargebacks`: payments lost in disputes.
//! - `register`: the desk of an organization that takes payments at another cash register.
//! - `receipts`: receipts, derived from the ledger.
//! - `invoices`, `invoice_lines`, `invoice_details`, `countries`: invoices and credit notes; what makes them valid.
//! - `items`, `report`: the line items of a posting; sums of postings.
//! - `schedule`: reports by e-mail.
//! - `double_entry`: a posting as debits and credits.
//! - `accounting`, `month_report`, `months`: the accountant's settings; a month's figures; closing it.
//! - `reconciliation`: comparing a month with the bank and the payment provider.
//!
//! The books always balance: money received − money paid out = takings + cash rounding + refunds still to be paid + the
//! balance of gift vouchers − unpaid invoices.

pub mod accounting;
pub mod balance;
pub(crate) mod chargebacks;
pub mod corrections;
pub mod countries;
pub mod daily_totals;
pub mod double_entry;
pub mod invoice_details;
mod invoice_lines;
pub mod invoices;
pub mod items;
pub mod ledger;
pub mod month_report;
pub mod months;
pub(crate) mod order_postings;
mod posting_ids;
pub mod receipts;
pub mod reconciliation;
pub(crate) mod register;
pub mod report;
pub mod schedule;
pub(crate) mod set_offs;
pub(crate) mod settlement;
pub mod tenders;
pub mod tills;
pub mod unusual_refunds;
pub(crate) mod write_offs;

pub use order_postings::LedgerBackfill;

use crate::command::rejection::{Rejection, Resource};
use crate::ids::OrganizationId;
use crate::state::State;
use crate::store::table::{Table, owner};

#[derive(Debug, Clone, Default)]
pub(crate) struct Books {
    ledger: ledger::Ledger,
    backfill: Table<LedgerBackfill>,
    accounting: Table<accounting::AccountingSettings>,
    months: Table<months::ClosedMonth>,
    tills: tills::Tills,
    invoices: invoices::Invoices,
    invoicing: Table<invoices::InvoiceSettings>,
    schedules: Table<schedule::ReportSchedule>,
}

owner!(Books {
    ledger: ledger::Posting,
    backfill: LedgerBackfill,
    accounting: accounting::AccountingSettings,
    months: months::ClosedMonth,
    tills: tills::Till,
    invoices: invoices::Invoice,
    invoicing: invoices::InvoiceSettings,
    schedules: schedule::ReportSchedule
});

pub(crate) fn require_organization(state: &State, organization: OrganizationId) -> Result<(), Rejection> {
    if state.organization(organization).is_some() { Ok(()) } else { Err(Rejection::NotFound(Resource::Organization)) }
}
