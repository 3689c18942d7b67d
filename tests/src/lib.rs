//! Support code for the black-box cluster tests, and the torture test.
//!
//! - `harness`: a cluster of real processes.
//! - `process`: one node process.
//! - `machines`: running `usher setup` on fresh machines.
//! - `needs`: skips a test that the machine cannot run.
//! - `network`, `faults`: fault injection.
//! - `provider`: the mock payment provider, a separate process.
//! - `mail_server`: a mail server and its OAuth token endpoint.
//! - `pebble`: a real ACME certificate authority.
//! - `proxy`: a real reverse proxy, configured as in the manual.
//! - `http`, `live`, `packed`: clients for HTTP, the live feed and the binary formats.
//! - `fixture`: a venue, an event and showtimes on sale.
//! - `released`: data stored by released versions.
//! - `buyers`, `payers`: load generators for holds and box-office sales, and for online payments.
//! - `random`: seeded random numbers.
//! - `history`: the recorded requests and responses.
//! - `checker`: checks that a history is linearizable.
//! - `readback`: checks that every node agrees with a history.
//! - `backups`: a folder or an S3 server for the continuous backup.
//! - `waiting`: waits for a condition, with a deadline.
//! - `torture`: many simultaneous faults, for minutes.

#![expect(clippy::return_self_not_must_use, clippy::new_without_default, reason = "no other project uses this crate")]

pub mod backups;
pub mod buyers;
pub mod checker;
pub mod faults;
pub mod fixture;
pub mod harness;
pub mod history;
pub mod http;
pub mod live;
pub mod machines;
pub mod mail_server;
pub mod needs;
pub mod network;
pub mod packed;
pub mod payers;
pub mod pebble;
pub mod process;
pub mod provider;
pub mod proxy;
pub mod random;
pub mod readback;
pub mod released;
pub mod torture;
pub mod waiting;

/// Adds a line to the list with which `cargo xtask test` ends, because the output of a passing test is not shown.
pub fn report_skipped(what: &str) {
    use std::io::Write as _;

    let line = format!("SKIPPED: {what}\n");
    match std::env::var_os("USHER_SKIPPED") {
        Some(file) => std::fs::File::options().create(true).append(true).open(file).unwrap().write_all(line.as_bytes()),
        None => std::io::stderr().write_all(line.as_bytes()),
    }
    .unwrap();
}
