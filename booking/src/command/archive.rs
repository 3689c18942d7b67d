//! Commands for the archive.

use serde::{Deserialize, Serialize};

use crate::archive::Stream;

/// Replaces the oldest records of a stream with a segment, whose file a majority has stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchiveRecords {
    pub stream: Stream,
    pub count: u32,
    /// The digest of the records in the file, which must be those in memory.
    pub digest: u128,
    /// The SHA-256 of the file.
    pub file: [u8; 32],
    pub bytes: u32,
}
