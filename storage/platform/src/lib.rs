//! The system calls that only Linux has. `linux` makes them and says what they are for. `portable` has the same
//! functions for other Unix systems such as macOS, where Usher can be tried but is not tested.

#[cfg(target_os = "linux")]
mod linux;
#[cfg(not(target_os = "linux"))]
mod portable;
#[cfg(target_os = "linux")]
mod sync_file_range;

#[cfg(target_os = "linux")]
pub use linux::*;
#[cfg(not(target_os = "linux"))]
pub use portable::*;
#[cfg(target_os = "linux")]
pub use sync_file_range::is_sync_file_range_disabled;

/// A scheduling policy of sched(7).
#[derive(Debug, Clone, Copy)]
pub enum Scheduling {
    /// The thread keeps its priority and its share of the processor, but does not preempt others when it wakes.
    Batch,
    /// The thread runs only when no other is runnable.
    Idle,
}

/// Where a file system keeps its data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileSystem {
    Disk,
    Memory,
    Network,
}
