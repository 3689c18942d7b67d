//! A whole cluster in one thread, on simulated time, network and disks, from one seed: the same seed gives the same
//! trace, byte for byte. It runs the product's own `booking`, `raft`, `storage` and `effects`; what differs is behind the seams of
//! `raft::Parts` and `raft::seed_thread`.
//!
//! | file | what |
//! |---|---|
//! | `run` | the phases of a run: set up, faults, all well again, the reckoning |
//! | `machines` `life` | machines, their nodes, and how these end at any moment |
//! | `network` `disk` `work` `clock` | the simulated side of each seam |
//! | `faults` `scenarios` `trap` | what breaks at random; in an order that matters; between two steps of a node |
//! | `members` | who leads and who belongs to the cluster |
//! | `buyers` `house` | the workload, and what it sells |
//! | `desk` | staff at work on what was sold |
//! | `cashier` `crowd` | a till, gift vouchers and bank transfers; the queue of an on-sale |
//! | `line` | people who wait for seats that come back |
//! | `people` | accounts, and programs that act for them |
//! | `proofs` | second factors, passkeys and API keys |
//! | `bank` | the payment provider, which is no part of the cluster, and its ledger |
//! | `oracle` `time` `viewer` | what must be true of answers and states, of time, of feeds |
//! | `trace` `draw` | what happened; random numbers |
//!
//! Mistakes made on purpose show that all this finds such things: `tests/defects/`.
//!
//! Deliberately not here: the copy in sled (it has threads of its own; it is tested by `raft` and from outside), HTTP,
//! TLS, the operating system's files.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::wildcard_enum_match_arm,
    reason = "a simulation may stop where it stands, and looks at some of the changes only"
)]

mod bank;
mod buyers;
mod cashier;
mod clock;
mod crowd;
mod desk;
mod disk;
mod draw;
mod faults;
mod house;
mod life;
mod line;
mod machines;
mod members;
mod network;
mod oracle;
mod people;
mod proofs;
mod run;
mod scenarios;
mod time;
mod trace;
mod trap;
mod viewer;
mod work;

pub use run::{Plan, run, run_busier};
pub use trace::{SIMULATED, Traced};
