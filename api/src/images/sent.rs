//! Files that were served recently, in memory, so that a poster on the front page is read from disk only once.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use bytes::Bytes;

/// Bytes kept.
pub const BYTES_MAX: usize = 32 << 20;

/// See the module. What is named by its content is never stale.
#[derive(Default)]
pub struct Sent(pub Mutex<Kept>);

#[derive(Default)]
pub struct Kept {
    files: BTreeMap<[u8; 32], (Bytes, u64)>,
    pub bytes: usize,
    /// Counts uses: the smallest is the longest ago.
    clock: u64,
}

impl Sent {
    /// A file that is kept.
    pub fn find(&self, hash: &[u8; 32]) -> Option<Bytes> {
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.clock += 1;
        let clock = kept.clock;
        let (bytes, used) = kept.files.get_mut(hash)?;
        *used = clock;
        Some(bytes.clone())
    }

    /// Keeps a file, and lets go of those that were not asked for the longest.
    pub fn keep(&self, hash: [u8; 32], bytes: &Bytes) {
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.clock += 1;
        let clock = kept.clock;
        kept.bytes += bytes.len();
        if let Some((before, _)) = kept.files.insert(hash, (bytes.clone(), clock)) {
            kept.bytes -= before.len();
        }
        while kept.bytes > BYTES_MAX {
            let Some(oldest) = kept.files.iter().min_by_key(|(_, (_, used))| *used).map(|(hash, _)| *hash) else {
                return;
            };
            if let Some((gone, _)) = kept.files.remove(&oldest) {
                kept.bytes -= gone.len();
            }
        }
    }
}
