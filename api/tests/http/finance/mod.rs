//! Tests of `api/src/finance`, through the router.

pub(crate) mod bank_credits;
pub(crate) mod bank_doubts;
pub(crate) mod bank_statements;
mod bank_verdicts;
pub(crate) mod books;
pub(crate) mod corrections;
pub(crate) mod desk_money;
pub(crate) mod export_layouts;
pub(crate) mod merchants;
pub(crate) mod months;
pub(crate) mod payments;
pub(crate) mod repayments;
mod terminations;
pub(crate) mod transfers;
