//! One process's view of its machine's disk. Once the process has exited, none of its operations reach the disk. This
//! layer adds crash points between operations, and failing reads. The effects of power cuts, failed writes and a full
//! disk are simulated by `storage::MemDisk`.

use std::io;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use storage::{BatchCounts, Disk, DiskFile, MemDisk};

use crate::crash_points::CrashPoint;
use crate::machines::{LastBatch, ProcessContext};

/// A `MemDisk` with crash points and failing reads.
pub(crate) struct SimDisk {
    pub(crate) disk: MemDisk,
    pub(crate) context: ProcessContext,
    /// The number of upcoming reads that will fail.
    pub(crate) failing_reads: Arc<AtomicU64>,
    pub(crate) last_batch: Arc<Mutex<LastBatch>>,
}

impl SimDisk {
    fn disk_if_alive(&self) -> io::Result<&MemDisk> {
        if self.context.process.has_exited() { Err(io::Error::other("the process is gone")) } else { Ok(&self.disk) }
    }
}

fn is_snapshot(path: &str) -> bool {
    Path::new(path).extension().is_some_and(|extension| extension == "snap")
}

impl Disk for SimDisk {
    fn open(&self, path: &str, create: bool) -> io::Result<Box<dyn DiskFile>> {
        let file = self.disk_if_alive()?.open(path, create)?;
        let last_batch = path.starts_with("log/").then(|| Arc::clone(&self.last_batch));
        let is_temporary_snapshot = path.starts_with("snapshots/") && !is_snapshot(path);
        let failing_reads = Arc::clone(&self.failing_reads);
        Ok(Box::new(SimFile { file, context: self.context.clone(), last_batch, is_temporary_snapshot, failing_reads }))
    }
    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        if is_snapshot(to) {
            self.context.reached(CrashPoint::SnapshotBeforeRename);
        }
        self.disk_if_alive()?.rename(from, to)?;
        if is_snapshot(to) {
            self.context.reached(CrashPoint::SnapshotRenamed);
        } else {
            self.context.reached(CrashPoint::SegmentRenamed);
        }
        Ok(())
    }
    fn remove(&self, path: &str) -> io::Result<()> {
        self.disk_if_alive()?.remove(path)
    }
    fn list(&self, folder: &str) -> io::Result<Vec<String>> {
        self.disk_if_alive()?.list(folder)
    }
    fn create_folder(&self, folder: &str) -> io::Result<()> {
        self.disk_if_alive()?.create_folder(folder)
    }
    fn sync_folder(&self, folder: &str) -> io::Result<()> {
        self.disk_if_alive()?.sync_folder(folder)?;
        if folder == "snapshots" {
            self.context.reached(CrashPoint::SnapshotUnused);
        }
        Ok(())
    }
    fn free_bytes(&self) -> io::Result<u64> {
        self.disk_if_alive()?.free_bytes()
    }
}

/// An open file. Writes need not check that the process is alive, because both a power cut and a kill invalidate all
/// open files of a `MemDisk`.
struct SimFile {
    file: Box<dyn DiskFile>,
    context: ProcessContext,
    /// Set if this is a log file.
    last_batch: Option<Arc<Mutex<LastBatch>>>,
    /// Whether this is a temporary snapshot file that has not been renamed yet.
    is_temporary_snapshot: bool,
    failing_reads: Arc<AtomicU64>,
}

impl DiskFile for SimFile {
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let left = self.failing_reads.load(Ordering::Relaxed);
        if left > 0 {
            self.failing_reads.store(left - 1, Ordering::Relaxed);
            self.context.trace.count("reads failed");
            return Err(io::Error::other("the disk cannot read this"));
        }
        self.file.read_at(offset, buffer)
    }
    fn write_at(&self, offset: u64, bytes: &[u8]) -> io::Result<()> {
        self.file.write_at(offset, bytes)?;
        if let Some(last_batch) = &self.last_batch {
            // Recovery writes to the log too, such as a segment's header. The log writer fills in its batches.
            let mut last_batch = last_batch.lock().unwrap_or_else(PoisonError::into_inner);
            (last_batch.offset, last_batch.contents) = (offset, BatchCounts::default());
        }
        Ok(())
    }
    fn sync_data(&self) -> io::Result<()> {
        self.file.sync_data()?;
        if self.last_batch.is_some() {
            self.context.reached(CrashPoint::SyncUnacknowledged);
        }
        Ok(())
    }
    fn sync_all(&self) -> io::Result<()> {
        if self.is_temporary_snapshot {
            self.context.reached(CrashPoint::SnapshotUnsynced);
        }
        self.file.sync_all()
    }
    fn len(&self) -> io::Result<u64> {
        self.file.len()
    }
    fn set_len(&self, bytes: u64) -> io::Result<()> {
        self.file.set_len(bytes)
    }
}
