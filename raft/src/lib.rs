//! Raft consensus around the booking rules: every node applies the same log of requests to its copy of the state.
//!
//! Other crates only need [`Cluster`]. The meaning of requests is in `booking`, and the disk formats are in `storage`.
//!
//! - `cluster`, `options`, `status`, `error`, `command_result`: the public interface
//! - `node/`: a node's shared state, start-up, background tasks and membership
//! - `requests/`: how writes and linearizable reads reach the leader
//! - `state/`: the log, applying it, snapshots and the sled cache
//! - `files`, `unused_files`: replicating the files that the state references, and deleting the others
//! - `archive/`: moving old records into such files
//! - `backup/`: the state outside a running cluster
//! - `peers/`, `network/`, `encoding/`: the protocol between nodes, its transport and its bytes
//! - `time/`: cluster time
//! - `runtime/`: tasks, threads, locks and randomness
//! - `fuzz`, `internals`: the decoders for `tests/fuzz`, and private items for `raft/tests`
//!
//! All tests are in `raft/tests`. A `#[cfg(test)]` module in `src` would never run.

mod archive;
mod backup;
mod cluster;
mod command_result;
mod encoding;
mod error;
mod files;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
#[doc(hidden)]
pub mod internals;
pub mod network;
mod node;
mod options;
mod peers;
mod requests;
mod runtime;
mod state;
mod status;
mod time;
mod unused_files;

pub use archive::checked::{check_archive_reads, check_archive_reads_for, check_archive_reads_sync};
pub use archive::orders::decode_orders;
pub use backup::backup_file::{MissingFiles, unpack_files};
pub use backup::detached::{DetachedState, entry_stamp_ms};
pub use backup::recovery::{RecoveryReport, recover};
pub use cluster::Cluster;
pub use command_result::CommandResult;
pub use encoding::codec::{DecodeError, decode, encode};
pub use error::{Error, is_disk_full};
pub use files::FileCheck;
pub use network::{Network, TcpNetwork};
pub use node::start::Restored;
pub use options::{Dependencies, FormerSecret, OnFatal, Options, SECRET_BYTES_MIN, Secret, Timings, TlsFiles};
pub use peers::setup::{JOIN_TOKEN_LIFETIME, JoinError, JoinToken, SetupRequest};
pub use requests::timeline::{EntryTimes, ProposalTiming, TimeSpan, with_proposals};
pub use runtime::Tasks;
pub use runtime::blocking::{BlockingExecutor, Job, JobDone, ThreadExecutor};
pub use runtime::random::seed_thread;
pub use state::feed::{FeedItem, FeedReceiver, Lagged};
pub use state::replica::StateGuard;
pub use status::{Member, Metrics, Role, Status};
pub use storage::{FILE_BYTES_MAX, FileHash};
pub use time::clock::{Clock, ManualClock, SystemClock, clock_offset_ms};
pub use time::timekeeper::{CLOCK_SKEW_MAX_MS, TIME_ERROR_MAX_MS, TimeCondition};
