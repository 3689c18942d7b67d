//! Money: taking it, giving it back and accounting for it.
//!
//! - `money`: amounts and currencies
//! - `payments/`, `refunds/`, `tasks`: payments, refunds, and the outbox of calls to the provider
//! - `merchants/`: organizations' own Stripe accounts, and disputes
//! - `bank_transfers/`: orders that await a bank transfer, and the credits that pay them
//! - `donations`: funds, and what is given to them
//! - `terminations/`: notices of withdrawal and cancellation
//! - `gift_vouchers/`: selling, spending and changing gift vouchers
//! - `books/`: the ledger, tills, invoices, reports and the month end
//! - `lost_sales/`: sales that a restored cluster has forgotten
//!
//! May call: `catalogue`, `identity`, `messages`, `selling`. Exceptions:
//!
//! - `gift_vouchers` → `customers`: imported credit creates its owner, or neither is created.

pub mod bank_transfers;
pub mod books;
pub mod donations;
pub mod gift_vouchers;
pub mod lost_sales;
pub mod merchants;
pub mod money;
pub mod payments;
pub mod refunds;
pub mod tasks;
pub mod terminations;
