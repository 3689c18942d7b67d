//! Commands for the archive.

use serde::{Deserialize, Serialize};

use crate::ids::OrderId;
use crate::operations::archive::{ArchiveKey, ArchivedOrder, SegmentId, Stream};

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

/// Replaces settled orders with a segment, whose file a majority has stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchiveOrders {
    pub orders: Vec<OrderId>,
    /// The digest of the orders in the file, which must be those in memory.
    pub digest: u128,
    /// The SHA-256 of the file.
    pub file: [u8; 32],
    pub bytes: u32,
}

/// Carries archived orders back into memory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecallOrders {
    pub orders: Vec<ArchivedOrder>,
    /// What a rule has asked for.
    pub keys: Vec<ArchiveKey>,
    /// The segments up to this number have no other orders for the keys.
    pub complete_up_to: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveUpSegment {
    pub id: SegmentId,
}
