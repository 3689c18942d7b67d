//! Continuous backup. The leader ships snapshots, the log and pictures to an encrypted *repository* in a folder or an
//! S3-compatible bucket, from which a cluster can be restored to any moment with one recovery key.
//!
//! Writers need no lock. Only committed entries are shipped, so two leaders write the same facts, and every cluster
//! has a *history* of its own in the repository, so a restored cluster never writes to the one that it came from. A
//! cluster whose disks were all rolled back begins a new history too.
//!
//! - `store`: objects in a folder or a bucket
//! - `key`: the recovery key, and encryption
//! - `names`, `segment`, `repository`: the names of the objects, the format of the log in them, and reading and writing
//! - `shipper`: what the leader does, and the weekly verification
//! - `prune`: deleting what is no longer needed
//! - `histories`, `replay`: choosing a history, and replaying its log
//! - `files`: reading pictures and the archive
//! - `later`: what a history has after the moment that was restored
//! - `takeovers`: which cluster has replaced which
//! - `restore`, `verify`: the commands of those names
//! - `blocking`, `error`: work on other threads, and errors

mod blocking;
mod error;
mod files;
mod histories;
mod key;
pub mod later;
mod names;
mod prune;
mod replay;
mod repository;
pub mod restore;
mod segment;
mod shipper;
mod store;
mod takeovers;
mod verify;

pub use error::Error;
pub use files::FileReader;
pub use histories::History;
pub use key::RecoveryKey;
pub use prune::prune;
pub use repository::{ClusterSecrets, FormerSecret, Repository};
pub use shipper::{Intervals, Keys, Progress, Shipper, ShipperStatus};
pub use store::{Store, shares_file_system};
pub use verify::{Depth, Period, Report, verify};

/// Receives a line about the progress of long work.
pub type OnProgress<'a> = &'a (dyn Fn(&str) + Sync);
