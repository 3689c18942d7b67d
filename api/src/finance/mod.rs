//! Money: card payments and their tasks, organizations' Stripe accounts (`merchants`), bank transfers, refunds, gift
//! vouchers, funds, lost sales, and the books with tills, invoices and reports.

pub(crate) mod bank_transfers;
pub(crate) mod books;
pub(crate) mod funds;
pub(crate) mod gift_vouchers;
pub(crate) mod lost_sales;
pub(crate) mod merchants;
pub mod payments;
pub(crate) mod refunds;
pub(crate) mod spreadsheet;
pub(crate) mod tasks;
pub(crate) mod terminations;

use tokio::sync::Semaphore;

use crate::http::blocking_pool::BlockingPool;
use crate::http::rate_limits::attempts::AttemptLimiter;

const REPORT_QUEUE_MAX: usize = 200;

pub(crate) struct FinanceState {
    pub(crate) report_pool: BlockingPool,
    /// Throttles guessing of gift voucher codes.
    gift_attempts: AttemptLimiter,
    /// Limits the number of concurrent test payments.
    test_payment_permits: Semaphore,
}

impl FinanceState {
    pub(crate) fn new() -> Self {
        Self {
            report_pool: BlockingPool::new("reports", REPORT_QUEUE_MAX),
            gift_attempts: AttemptLimiter::default(),
            test_payment_permits: Semaphore::new(merchants::test_payment::CONCURRENT_MAX),
        }
    }
}
