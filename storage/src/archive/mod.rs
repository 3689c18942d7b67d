//! The archive on disk.
//!
//! - `segment`: the format of a segment, which lists its own keys
//! - `index`: the keys of many segments together, in sled

mod index;
mod segment;

pub use index::{ArchiveIndex, Run, run_ranges};
pub use segment::{IndexEntry, SegmentWriter, read_block, read_entries, read_segment};
