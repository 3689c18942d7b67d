//! Tests of the booking rules. They use only `State::apply`, without a log, disks or a network.
//!
//! The folders with the names of the sources' groups test those groups. `laws`, `random` and `scenario` cross them, and
//! `golden`, `legacy` and `released_logs` guard what released versions have stored.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests may panic")]

mod added_fields;
mod bounds;
mod box_office;
mod catalogue;
mod customers;
mod finance;
mod fixture;
mod golden;
mod identity;
mod integrations;
mod laws;
mod legacy;
mod messages;
mod operations;
mod random;
#[expect(dead_code, reason = "only the copy in the sources of a release is called")]
mod recorder;
mod released_logs;
mod scenario;
mod selling;
mod sources;
mod time;
mod unit;
