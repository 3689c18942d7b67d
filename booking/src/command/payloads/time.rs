//! The payloads of the commands about cluster time.

use serde::{Deserialize, Serialize};

/// See [`Command::SetTime`](crate::command::Command::SetTime).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTime {
    /// How far to move the time; negative sets it back.
    pub by_ms: i64,
    /// How often the time had been set when `by_ms` was measured, so that one error is never corrected twice.
    pub changes_seen: u32,
}

/// Whether every clock that the leader knows is more than [`DATE_MISMATCH_MS`](crate::limits::DATE_MISMATCH_MS) from
/// cluster time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportDateMismatch(pub bool);
