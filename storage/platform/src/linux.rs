//! The calls as Linux has them.
#![expect(unsafe_code, reason = "no crate at hand offers sched_setscheduler")]

use std::io;
use std::os::fd::BorrowedFd;
use std::path::Path;
use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

use crate::{FileSystem, Scheduling};

/// File system type numbers from Linux's `magic.h`.
const TMPFS: u64 = 0x0102_1994;
const RAMFS: u64 = 0x8584_58f6;
const NFS: u64 = 0x6969;

/// Monotonic time that keeps running while the machine is suspended.
pub fn boot_time() -> Duration {
    clock_gettime(ClockId::Boottime).try_into().unwrap_or_default()
}

/// Gives the calling thread, and those that it starts, this nice value. If the kernel refuses, they keep their
/// priority.
pub fn set_thread_niceness(nice: i32) {
    rustix::process::setpriority_process(None, nice).ok();
}

/// Gives the calling thread, and those that it starts, this policy.
pub fn set_scheduling(scheduling: Scheduling) -> io::Result<()> {
    let policy = match scheduling {
        Scheduling::Batch => libc::SCHED_BATCH,
        Scheduling::Idle => libc::SCHED_IDLE,
    };
    let parameters = libc::sched_param { sched_priority: 0 };
    // SAFETY: 0 is the calling thread; the pointer is to a whole `sched_param` that outlives the call, which only
    // reads.
    let result = unsafe { libc::sched_setscheduler(0, policy, &raw const parameters) };
    if result == 0 { Ok(()) } else { Err(io::Error::last_os_error()) }
}

/// Has the kernel close a TCP connection whose peer accepts no data for this long.
pub fn set_tcp_user_timeout(socket: BorrowedFd<'_>, timeout: Duration) -> io::Result<()> {
    let timeout_ms = u32::try_from(timeout.as_millis()).unwrap_or(u32::MAX);
    Ok(rustix::net::sockopt::set_tcp_user_timeout(socket, timeout_ms)?)
}

pub fn file_system(path: &Path) -> io::Result<FileSystem> {
    #[expect(clippy::cast_sign_loss, reason = "a bit pattern whose type differs between architectures")]
    Ok(match rustix::fs::statfs(path)?.f_type as u64 & 0xffff_ffff {
        TMPFS | RAMFS => FileSystem::Memory,
        NFS => FileSystem::Network,
        _ => FileSystem::Disk,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn threads_started_later_inherit_the_scheduling() {
        let policy = std::thread::spawn(|| {
            set_scheduling(Scheduling::Batch).unwrap();
            let status = || std::fs::read_to_string("/proc/thread-self/sched").unwrap_or_default();
            let policy_line = |text: String| text.lines().find(|l| l.starts_with("policy")).map(str::to_owned);
            (policy_line(status()), std::thread::spawn(move || policy_line(status())).join().unwrap())
        });
        let (here, child) = policy.join().unwrap();
        assert_eq!(here, child);
        assert!(here.is_none_or(|line| line.ends_with('3')), "3 is SCHED_BATCH");
    }

    #[test]
    fn niceness_is_set_for_one_thread_only() {
        let niceness = || rustix::process::getpriority_process(None).unwrap();
        let before = niceness();
        let lowered = std::thread::spawn(move || {
            set_thread_niceness(19);
            niceness()
        });
        assert_eq!((lowered.join().unwrap(), niceness()), (19, before));
    }
}
