//! The functions of `linux` for other Unix systems.

use std::io;
use std::os::fd::BorrowedFd;
use std::path::Path;
use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

use crate::{FileSystem, Scheduling};

fn unsupported() -> io::Error {
    io::Error::new(io::ErrorKind::Unsupported, "this works only on Linux")
}

/// On macOS, this clock too keeps running while the machine sleeps.
pub fn boot_time() -> Duration {
    clock_gettime(ClockId::Monotonic).try_into().unwrap_or_default()
}

/// Does nothing, because POSIX would change the priority of the whole process.
pub fn set_thread_niceness(_nice: i32) {}

pub fn set_scheduling(_scheduling: Scheduling) -> io::Result<()> {
    Err(unsupported())
}

/// Does nothing, so a peer that stops reading keeps its connection.
pub fn set_tcp_user_timeout(_socket: BorrowedFd<'_>, _timeout: Duration) -> io::Result<()> {
    Ok(())
}

pub fn file_system(_path: &Path) -> io::Result<FileSystem> {
    Err(unsupported())
}

/// There is no such call here, so sled makes a real sync by itself.
pub fn is_sync_file_range_disabled() -> bool {
    true
}
