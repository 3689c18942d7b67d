//! CONSENSUS around the rules: every node applies the same log of requests to its copy of the state.
//!
//! [`Cluster`] is all that the rest of the program needs. Deliberately not here: what requests mean (`booking`), bytes
//! on disk (`storage`), HTTP (`api`).
//!
//! | file | what |
//! |---|---|
//! | `cluster` `options` `status` `error` `answer` | the interface |
//! | `start` `node` `duties` | how a node starts; its parts; what it does by itself |
//! | `put_back` | folders that were put back to an earlier state |
//! | `salvage` | one node's data as a backup, where the others are lost |
//! | `propose` `admission` `proposer` | a request's way to the leader; how many it takes; packing them |
//! | `reads` | linearizable reads |
//! | `machine` `replica` `feed` | applying; the state and who reads it; what changed |
//! | `files` | files that the state names, on every node |
//! | `log_store` `snapshot` | openraft's storage over ours |
//! | `write_behind` `touched` | the copy in sled; what it still lacks |
//! | `peers/` `network` | what nodes say to each other, and over what |
//! | `membership` | joining, voting, leaving |
//! | `clock` `rules` | clocks and cluster time; raising the rules version |
//! | `codec` `wire` `types` | bytes; our own forms of openraft's types, as sent and stored; openraft's types |
//! | `runtime` `work` `random` | tasks; what blocks, on threads; random bytes |
//! | `watched` `sync` `histogram` | values that others wait for; locks; durations |
//! | `timeline` | when entries were synced and applied, for traces |
//! | `fuzz` `internals` | the decoders, for `tests/fuzz`; private items, for `raft/tests` |
//!
//! All tests are in `raft/tests`. A `#[cfg(test)]` module in `src` would never run.

mod admission;
mod answer;
mod clock;
mod cluster;
mod codec;
mod duties;
mod error;
mod feed;
mod files;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
mod histogram;
#[doc(hidden)]
pub mod internals;
mod log_store;
mod machine;
mod membership;
pub mod network;
mod node;
mod options;
mod peers;
mod propose;
mod proposer;
mod put_back;
mod random;
mod reads;
mod replica;
mod rules;
mod runtime;
mod salvage;
mod snapshot;
mod start;
mod status;
mod sync;
mod timeline;
mod touched;
mod types;
mod watched;
mod wire;
mod work;
mod write_behind;

pub use answer::Answer;
pub use clock::{Clock, ManualClock, SystemClock};
pub use cluster::{Cluster, recover, restore};
pub use error::Error;
pub use feed::{FeedItem, FeedReceiver, Lagged};
pub use network::{Network, TcpNetwork};
pub use options::{FormerSecret, OnFatal, Options, Parts, SECRET_BYTES_MIN, Secret, Timings, TlsFiles};
pub use random::seed_thread;
pub use replica::StateGuard;
pub use runtime::Tasks;
pub use salvage::Salvaged;
pub use start::Restored;
pub use status::{Member, Metrics, Role, Status};
pub use storage::{FILE_BYTES_MAX, FileHash};
pub use timeline::{EntryTimes, Proposed, Stretch, with_proposals};
pub use work::{Job, Threads, Work};
