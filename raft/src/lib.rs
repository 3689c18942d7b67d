//! Raft consensus around the booking rules: every node applies the same log of requests to its copy of the state.
//!
//! Other crates only need [`Cluster`]. The meaning of requests is in `booking`, and the disk formats are in `storage`.
//!
//! - `cluster`, `options`, `status`, `error`, `command_result`: the public interface
//! - `start`, `node`, `maintenance`: start-up, a node's shared state, and its background tasks
//! - `rollback`: detects a data folder that was rolled back to an earlier state
//! - `recovery`: turns one node's data into a backup after the majority is lost
//! - `detached`: a copy of the state outside a node, for writing, replaying and restoring backups
//! - `routing`, `overload`, `proposer`: routing a request to the leader, load shedding, and batching
//! - `failover`: an early election when the leader's process has ended
//! - `reads`: linearizable reads
//! - `state_machine`, `replica`, `feed`: applying entries, the applied state, and broadcasting its changes
//! - `files`: replication of the files that the state references
//! - `archive`: moving old records into such files, and reading them
//! - `backup_file`: a snapshot together with the archive
//! - `loading`: building the state from stored records
//! - `log_store`, `snapshot`: openraft's storage interfaces on top of `storage`
//! - `write_behind`, `touched`: the sled cache of the state, and the keys that it still has to write
//! - `peers`, `network`: the protocol between nodes, and its transport
//! - `membership`: adding, promoting and removing nodes
//! - `clock`, `timekeeper`, `rules`: cluster time, comparing it with the wall clocks, and raising the rules version
//! - `codec`, `wire`, `types`: encoding, our serialised forms of openraft's types, and openraft's type configuration
//! - `runtime`, `blocking`, `random`: async tasks, blocking jobs on threads, and random bytes
//! - `watched`, `sync`, `histogram`: a watch channel, locks, and a histogram of durations
//! - `timeline`: when entries were synced and applied, for traces
//! - `fuzz`, `internals`: the decoders for `tests/fuzz`, and private items for `raft/tests`
//!
//! All tests are in `raft/tests`. A `#[cfg(test)]` module in `src` would never run.

mod archive;
mod backup_file;
mod blocking;
mod clock;
mod cluster;
mod codec;
mod command_result;
mod detached;
mod error;
mod failover;
mod feed;
mod files;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
mod histogram;
#[doc(hidden)]
pub mod internals;
mod loading;
mod log_store;
mod maintenance;
mod membership;
pub mod network;
mod node;
mod options;
mod overload;
mod peers;
mod proposer;
mod random;
mod reads;
mod recovery;
mod replica;
mod rollback;
mod routing;
mod rules;
mod runtime;
mod snapshot;
mod start;
mod state_machine;
mod status;
mod sync;
mod timekeeper;
mod timeline;
mod touched;
mod types;
mod watched;
mod wire;
mod write_behind;

pub use archive::checked::{check_archive_reads, check_archive_reads_for, check_archive_reads_sync};
pub use archive::orders::decode_orders;
pub use backup_file::{count_missing_segments, unpack_archive};
pub use blocking::{BlockingExecutor, Job, ThreadExecutor};
pub use clock::{Clock, ManualClock, SystemClock, clock_offset_ms};
pub use cluster::{Cluster, recover, restore};
pub use codec::{DecodeError, decode, encode};
pub use command_result::CommandResult;
pub use detached::{DetachedState, entry_stamp_ms};
pub use error::{Error, is_disk_full};
pub use feed::{FeedItem, FeedReceiver, Lagged};
pub use network::{Network, TcpNetwork};
pub use options::{Dependencies, FormerSecret, OnFatal, Options, SECRET_BYTES_MIN, Secret, Timings, TlsFiles};
pub use peers::setup::{JOIN_TOKEN_LIFETIME, JoinError, JoinToken, SetupRequest};
pub use random::seed_thread;
pub use recovery::RecoveryReport;
pub use replica::StateGuard;
pub use runtime::Tasks;
pub use start::Restored;
pub use status::{Member, Metrics, Role, Status};
pub use storage::{FILE_BYTES_MAX, FileHash};
pub use timekeeper::{CLOCK_SKEW_MAX_MS, TIME_ERROR_MAX_MS, TimeCondition};
pub use timeline::{EntryTimes, ProposalTiming, TimeSpan, with_proposals};
