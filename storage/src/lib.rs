//! Durable storage: the log, the sled cache of the state, snapshot files, and the disk's identity.
//!
//! This crate knows nothing about tickets, openraft or async runtimes. Entries, votes and records are opaque bytes,
//! completion is signalled by callbacks, and blocking calls run on the caller's threads.
//!
//! - `log`: the durable log, with its records, segments, writer and replay at start-up
//! - `snapshots`: writing, reading and receiving snapshot files
//! - `state`: the sled cache of the state, which is fully verified when it is opened
//! - `files`: content-addressed files outside the log
//! - `archive`: the format of the files that hold archived records
//! - `encryption`: encrypting backups
//! - `start`: checks at start-up that the log, the snapshot and the cache agree
//! - `identity`: which node and cluster a disk belongs to
//! - `disk`, `memory_disk`: the file operations that we need, real and simulated
//! - `fields`, `error`: binary field helpers, and errors
//! - `fuzz`: the decoders, for `tests/fuzz`
//!
//! The crash-safety argument follows. Each step is explained where it is enforced.
//!
//! 1. A batch is one write and one fdatasync, and is acknowledged only after both (`log/writer.rs`).
//! 2. A record is valid only in the segment and at the offset that it was written for, so neither old data in a
//!    recycled file nor a body that looks like a record is mistaken for the log (`log/record.rs`).
//! 3. Every record stores the offset that was durable when it was written. A bad record below such an offset is
//!    damage. Any other is the torn tail of a batch that was never acknowledged (`log/replay.rs`).
//! 4. Data read at start-up is synced before it is used, and a tail that was cut off never returns (`log/replay.rs`).
//! 5. A segment gets its name only when its header is durable, and is freed only when a durable purge record covers
//!    all of its entries (`log/segments.rs`, `log/writer.rs`).
//! 6. A snapshot gets its name only when it is complete, durable and, if it is our own, covered by the durable log
//!    (`snapshots`).
//! 7. The sled cache only speeds up starting, and is moved aside if there is any doubt about it (`state`).
//! 8. Start-up compares the log, the snapshot and the cache with one another (`start.rs`).

pub mod archive;
pub mod disk;
pub mod encryption;
mod error;
mod fields;
mod files;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
pub mod identity;
pub mod log;
mod memory_disk;
pub mod snapshots;
pub mod start;
pub mod state;

pub use disk::{Disk, DiskFile, OsDisk, read_all};
pub use error::Error;
pub use files::{FILE_BYTES_MAX, FREE_BYTES_MIN, FileHash, Files, check_files, file_hash, file_name, has_sound_file};
pub use identity::Identity;
pub use log::{BatchCounts, DoneCallback, Entry, Log, LogId, LogOptions, LogWriter, ReplayReport, UnsyncedBatch};
pub use memory_disk::{Keep, MemDisk};
pub use snapshots::{ReceiveWriter, SnapshotHeader, SnapshotReader, SnapshotWriter, Snapshots};
pub use state::{CacheMarker, OpenedStore, StateStore};
