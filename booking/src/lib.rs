//! The rules of the box office: commands go in, replies and changes come out. Pure, synchronous and deterministic.
//!
//! [`State::apply`] is the only way to change the state; everything else here is a value or a query.
//!
//! This is a separate crate because every node applies the same log and must reach the same state, on any machine, at
//! any time, and in simulation. So nothing here reads a clock, generates random numbers, does I/O or iterates in an
//! order that differs between nodes. The manifest and `clippy.toml` enforce that.
//!
//! The rules are in eight groups, which have the names of the folders in `api`: `catalogue/`, `selling/`, `customers/`,
//! `finance/`, `messages/`, `identity/`, `integrations/` and `operations/`. Any group may read the whole state. The
//! head of each says which groups it may *call* to change their records, and the test `tidy` enforces that. To react to
//! what a lower group does, run after the command, as the waitlist and the ledger do in [`State::apply`].
//!
//! The rest is machinery:
//!
//! - `command/`: the command table, and what commands take and return
//! - `state/`: the state, `apply`, and the checks of its invariants
//! - `store/`: records, tables, indexes, the digest, and loading the state
//! - `time/`: the tick, which runs expiry and background work, and setting cluster time
//! - `rules_version`, `limits`, `ids`: the rules version that introduced each feature, all limits, and all ids

pub mod catalogue;
pub mod command;
pub mod customers;
pub mod finance;
pub mod identity;
pub mod ids;
pub mod integrations;
pub mod limits;
pub mod messages;
pub mod operations;
pub mod rules_version;
pub mod selling;
pub mod state;
pub mod store;
pub mod time;

pub use command::change::{Applied, Change};
pub use command::rejection::{Rejection, Resource};
pub use command::reply::{Reply, ReplyType};
pub use command::{Actor, Command, Idempotency, Payload, Proposal, Request};
pub use rules_version::{FIRST_RULES_VERSION, OLDEST_WRITABLE_RULES, RULES_VERSION};
pub use state::{Position, State};
pub use store::added::Added;
pub use store::files::FileSet;
pub use store::loader::{LoadError, Loader};
pub use store::record::{Record, RecordKey};
