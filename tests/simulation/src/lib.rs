//! A deterministic simulation of a whole cluster in one thread, with simulated time, network and disks. The same seed
//! gives the same trace, byte for byte. It runs the product's own `booking`, `raft`, `storage` and `effects`; the
//! simulated parts are injected through `raft::Dependencies` and `raft::seed_thread`.
//!
//! - `run`: the phases of a run: set-up, faults, recovery and final checks.
//! - `machines`, `process`: the machines and their node processes, which can crash at any moment.
//! - `network`, `disk`, `work`, `clock`: the simulated network, disk, blocking work and clocks.
//! - `faults`: random faults.
//! - `scenarios`: scripted sequences of faults.
//! - `cold_start`: scripted runs in which all machines start with wrong clocks.
//! - `wipes`: runs in which days pass in seconds, so that files are stored and deleted at once.
//! - `operator`: runs in which an operator picks the wrong node while others are down.
//! - `crash_points`: power cuts between two steps of a node.
//! - `members`: leader transfers and membership changes.
//! - `buyers`, `fixture`: the main workload, and the catalogue that it buys from.
//! - `staff`: blocks, scans, transfers and cancelled showtimes.
//! - `cashier`: a till, gift vouchers and bank transfers.
//! - `queue`: the queue for an on-sale.
//! - `subscribers`: a package that races single sales for its seats.
//! - `friends`: memberships and donations.
//! - `waitlist`: people who wait for released seats.
//! - `accounts`: sessions and OAuth grants.
//! - `credentials`: second factors, passkeys and API keys.
//! - `archive`, `archived_orders`: damage to the files of the archive, and changes to the orders in them.
//! - `provider`: the payment provider, which is outside the cluster, and its ledger.
//! - `oracle`, `time`, `viewer`: the checks of results and states, of cluster time, and of feeds.
//! - `trace`: the record of what happened.
//!
//! `tests/defects/` injects deliberate bugs to show that the simulation finds them.
//!
//! The simulation does not cover HTTP, TLS, real files or the sled cache. sled has threads of its own, so it is tested
//! in `raft` and by the cluster tests.

#![expect(clippy::wildcard_enum_match_arm, reason = "only some changes matter to the simulation")]

mod accounts;
mod archive;
mod archived_orders;
mod buyers;
mod cashier;
mod clock;
mod cold_start;
mod crash_points;
mod credentials;
mod disk;
mod faults;
mod fixture;
mod friends;
mod machines;
mod members;
mod network;
mod operator;
mod oracle;
mod process;
mod provider;
mod queue;
mod run;
mod scenarios;
mod staff;
mod subscribers;
mod time;
mod trace;
mod viewer;
mod waitlist;
mod wipes;
mod work;

pub use cold_start::{ClockFault, run_cold_start};
pub use operator::run_operator;
pub use run::{RunOptions, run, run_extended};
pub use trace::{SIMULATED_MS_COUNTER, TraceReport};
pub use wipes::run_wipes;
