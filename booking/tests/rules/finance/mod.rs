//! Payments, refunds and the books. Money and seats must agree, whatever the payment provider reports and in whatever
//! order (promise 5 in `docs/internals/architecture.md`).

mod balance;
mod bank_credits;
pub(crate) mod bank_transfers;
mod chargebacks;
mod corrections;
mod customer_credit;
mod debts;
mod delays;
mod evening;
mod exchanged_books;
mod gift_changes;
mod gift_shop;
mod invoice_details;
mod invoices;
mod late_payments;
pub(crate) mod lost_sales;
mod merchants;
mod months;
mod one_calculation;
mod payment_explorer;
mod provider_balance;
mod random;
mod receipts;
mod reconciliation;
pub(crate) mod refunds;
mod register;
mod resale;
mod takings;
mod test_sales;
mod time;
mod unusual_refunds;
mod upgrade;
mod withdrawal;
mod write_offs;
