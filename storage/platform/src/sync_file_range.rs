//! Overrides `sync_file_range` for the whole executable with a function that always fails with ENOSYS, so that callers
//! fall back to a real fsync.
//!
//! sled treats `sync_file_range` as a sync and reuses parts of its file that never reached the disk: in tests, power
//! cuts on ext4 left its folder unreadable or silently empty in most cases. With ENOSYS, sled calls `File::sync_all`
//! after each write of its log, and its folder survived every power cut.
#![expect(unsafe_code, reason = "defining a C symbol and setting errno cannot be done without it")]

use std::io;

use libc::{c_int, c_uint, off64_t};

/// Returns `-1` with ENOSYS, like a kernel without this call.
#[unsafe(no_mangle)]
extern "C" fn sync_file_range(_fd: c_int, _offset: off64_t, _bytes: off64_t, _flags: c_uint) -> c_int {
    // SAFETY: `__errno_location` returns a valid pointer to this thread's errno for as long as the thread lives.
    unsafe {
        *libc::__errno_location() = libc::ENOSYS;
    }
    -1
}

/// Whether calls to `sync_file_range` really reach the override. Checked before sled is opened.
pub fn is_sync_file_range_disabled() -> bool {
    // SAFETY: no memory is passed; file descriptor -1 is never open, so the real call would fail with EBADF.
    let result = unsafe { libc::sync_file_range(-1, 0, 0, 0) };
    result == -1 && io::Error::last_os_error().raw_os_error() == Some(libc::ENOSYS)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_executables_own_symbol_is_called() {
        assert!(super::is_sync_file_range_disabled());
    }
}
