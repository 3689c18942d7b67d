//! Accounts, tokens, the audit log and erasure.

pub(crate) mod accounts;
mod audit;
mod issuer;
mod privacy;
mod second_factor;
