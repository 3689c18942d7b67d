//! The state outside a running cluster.
//!
//! - `backup_file`: an encrypted snapshot with the archive and the pictures
//! - `detached`: a copy of the state for writing, replaying and restoring backups
//! - `recovery`: turns one node's data into a backup after the majority is lost

pub(crate) mod backup_file;
pub(crate) mod detached;
pub(crate) mod recovery;
