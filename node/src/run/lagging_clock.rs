//! A wall clock that lags behind the machine's, so that the demo can fill its books with the sales of past weeks.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};

use raft::{Clock, SystemClock};

/// Lags by the milliseconds in a file. Once the file is gone, it shows the machine's time and never looks again.
pub(super) struct LaggingClock {
    file: PathBuf,
    lag_ms: AtomicU64,
}

impl LaggingClock {
    pub(super) fn new(file: PathBuf) -> Self {
        Self { file, lag_ms: AtomicU64::new(u64::MAX) }
    }

    /// The lag only ever shrinks, so a thread that has read an older file cannot turn the clock back.
    fn read_lag_ms(&self) -> u64 {
        let known_ms = self.lag_ms.load(Ordering::Relaxed);
        if known_ms == 0 {
            return 0;
        }
        let lag_ms = match std::fs::read_to_string(&self.file) {
            Ok(text) => text.trim().parse().unwrap_or(0),
            Err(error) if error.kind() == ErrorKind::NotFound || known_ms == u64::MAX => 0,
            Err(_) => known_ms,
        };
        self.lag_ms.fetch_min(lag_ms, Ordering::Relaxed).min(lag_ms)
    }
}

impl Clock for LaggingClock {
    fn wall_ms(&self) -> u64 {
        SystemClock.wall_ms().saturating_sub(self.read_lag_ms())
    }

    fn boot_ms(&self) -> u64 {
        SystemClock.boot_ms()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lag_follows_the_file_and_never_grows() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("lag");
        let clock = LaggingClock::new(file.clone());
        for (written, lag_ms) in [("5000", 5_000), ("2000", 2_000), ("3000", 2_000)] {
            std::fs::write(&file, written).unwrap();
            assert_eq!(clock.read_lag_ms(), lag_ms);
        }
        std::fs::remove_file(&file).unwrap();
        assert_eq!(clock.read_lag_ms(), 0);
        std::fs::write(&file, "1000").unwrap();
        assert_eq!(clock.read_lag_ms(), 0);
    }
}
