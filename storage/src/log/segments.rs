//! Manages the log's segment files: naming, creating, freeing and recycling them, and preallocating spare files.
//!
//! Step 5 of the crash-safety argument: a segment gets its name only when its header is durable, records are written to
//! it only when its name is durable, and a file is reused only when the removal of its old name is durable.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};

use super::record::{HEAD_BYTES, LogSegmentHeader, Record, RecordLocation, end_batch, put_record};
use crate::disk::{Disk, DiskFile};

pub(crate) const FOLDER: &str = "log";
/// Maximum number of spare files. Further freed segments are deleted.
const SPARES_MAX: usize = 2;
/// A spare file is synced each time this many bytes have been filled, so that the log's own syncs never wait behind
/// much unsynced data.
const FILL_BYTES: usize = 1 << 20;
/// The size of each write that fills a spare file. It is small because Linux caches a file in folios as large as the
/// writes that filled the file, and ext4 walks a whole folio for every later write to it.
const FILL_WRITE_BYTES: usize = 32 << 10;

pub(crate) fn segment_path(number: u64) -> String {
    format!("{FOLDER}/{number:020}.log")
}

pub(crate) fn segment_number(name: &str) -> Option<u64> {
    name.strip_suffix(".log").filter(|digits| digits.len() == 20)?.parse().ok()
}

pub(crate) fn spare_number(name: &str) -> Option<u64> {
    name.strip_prefix("spare-")?.parse().ok()
}

fn spare_path(number: u64) -> String {
    format!("{FOLDER}/spare-{number:020}")
}

/// One file of the log.
pub(crate) struct LogSegment {
    pub(crate) number: u64,
    pub(crate) file: Arc<dyn DiskFile>,
    /// The greatest index of any entry ever written to this segment, including truncated ones.
    pub(crate) max_index: Option<u64>,
}

/// The files of the log from the oldest to the one being written.
pub(crate) struct Segments {
    disk: Arc<dyn Disk>,
    files: VecDeque<LogSegment>,
    spare_pool: Arc<SparePool>,
}

impl Segments {
    pub(crate) fn new(disk: Arc<dyn Disk>, files: VecDeque<LogSegment>, spare_pool: Arc<SparePool>) -> Self {
        Self { disk, files, spare_pool }
    }

    /// The number of the segment being written; 0 before the first.
    pub(crate) fn number(&self) -> u64 {
        self.files.back().map_or(0, |segment| segment.number)
    }

    pub(crate) fn current(&mut self) -> Option<&mut LogSegment> {
        self.files.back_mut()
    }

    pub(crate) fn spare_pool(&self) -> &Arc<SparePool> {
        &self.spare_pool
    }

    /// Starts the next segment with this header, and returns the offset after the header.
    pub(crate) fn roll(&mut self, header: LogSegmentHeader) -> io::Result<u64> {
        let number = header.segment;
        let (spare, file) = self.spare_pool.take(self.disk.as_ref())?;
        let mut bytes = Vec::new();
        let location = RecordLocation { segment: number, offset: 0 };
        put_record(&mut bytes, &Record::Header(header), location, 0);
        end_batch(&mut bytes, location);
        let end = bytes.len() as u64;
        // Add the end marker, so that a recycled file's old data is not mistaken for a torn record.
        bytes.resize(bytes.len() + HEAD_BYTES, 0);
        file.write_at(0, &bytes)?;
        // Sync the header before renaming, because a segment file without a header counts as damage.
        file.sync_all()?;
        self.disk.rename(&spare, &segment_path(number))?;
        // The name is durable before anything is written that could be acknowledged.
        self.disk.sync_folder(FOLDER)?;
        self.files.push_back(LogSegment { number, file: Arc::from(file), max_index: None });
        Ok(end)
    }

    /// Takes the oldest segments that hold only entries up to `purged`, or with `all` every segment, but never the
    /// current one. The purge record must already be durable, or the next start would find entries missing.
    pub(crate) fn take_free(&mut self, purged: Option<u64>, all: bool) -> Vec<u64> {
        let mut free = Vec::new();
        while self.files.len() > 1
            && let Some(segment) =
                self.files.pop_front_if(|segment| all || segment.max_index.is_none_or(|max| Some(max) <= purged))
        {
            free.push(segment.number);
        }
        free
    }

    /// Recycles or deletes the files of segments that are no longer read.
    pub(crate) fn free(&self, numbers: &[u64]) -> io::Result<()> {
        if numbers.is_empty() {
            return Ok(());
        }
        let mut recycled = Vec::new();
        for number in numbers {
            let path = segment_path(*number);
            match self.spare_pool.reserve_name(recycled.len()) {
                Some(spare) => {
                    self.disk.rename(&path, &spare)?;
                    recycled.push(spare);
                }
                None => self.disk.remove(&path)?,
            }
        }
        // The files may be reused only after this sync. Before it, a power cut could restore their old names.
        self.disk.sync_folder(FOLDER)?;
        for spare in recycled {
            self.spare_pool.put(spare, false);
        }
        Ok(())
    }
}

/// Spare segment files, preallocated by a background thread if there is one.
///
/// Their contents do not matter, because a segment's header and end marker are written before it is used. They are
/// still filled with zeros, because a sync is faster when the blocks are already allocated (two writes instead of three
/// on ext4).
pub(crate) struct SparePool {
    spares: Mutex<Spares>,
    requested: Condvar,
    segment_bytes: u64,
}

struct Spares {
    /// Each name, and whether the file is known to be blank.
    ready: Vec<(String, bool)>,
    next: u64,
    wanted: bool,
    closed: bool,
}

impl SparePool {
    pub(crate) fn new(segment_bytes: u64, found: &[u64]) -> Self {
        let spares = Spares {
            ready: found.iter().map(|number| (spare_path(*number), false)).collect(),
            next: found.iter().max().map_or(1, |last| last + 1),
            wanted: false,
            closed: false,
        };
        Self { spares: Mutex::new(spares), requested: Condvar::new(), segment_bytes }
    }

    fn lock(&self) -> MutexGuard<'_, Spares> {
        self.spares.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A name for a new spare file, or `None` if the pool is full. `pending` counts names that are reserved but not in
    /// the pool yet.
    fn reserve_name(&self, pending: usize) -> Option<String> {
        let mut spares = self.lock();
        if spares.ready.len() + pending >= SPARES_MAX {
            return None;
        }
        spares.next += 1;
        Some(spare_path(spares.next - 1))
    }

    fn put(&self, spare: String, is_blank: bool) {
        self.lock().ready.push((spare, is_blank));
    }

    /// Deletes the spare files that may still have entries.
    pub(crate) fn delete_recycled(&self, disk: &dyn Disk) -> io::Result<()> {
        let recycled: Vec<_> = self.lock().ready.extract_if(.., |(_, is_blank)| !*is_blank).collect();
        recycled.iter().try_for_each(|(name, _)| disk.remove(name))?;
        disk.sync_folder(FOLDER)
    }

    /// Takes a spare file of full length from the pool, or creates one if the pool is empty.
    fn take(&self, disk: &dyn Disk) -> io::Result<(String, Box<dyn DiskFile>)> {
        let (name, create) = {
            let mut spares = self.lock();
            if let Some((name, _)) = spares.ready.pop() {
                (name, false)
            } else {
                spares.next += 1;
                (spare_path(spares.next - 1), true)
            }
        };
        let file = disk.open(&name, create)?;
        if file.len()? != self.segment_bytes {
            file.set_len(self.segment_bytes)?;
        }
        Ok((name, file))
    }

    /// Creates a spare on the calling thread if the pool is empty.
    pub(crate) fn preallocate(&self, disk: &dyn Disk) -> io::Result<()> {
        let spare = {
            let mut spares = self.lock();
            if !spares.ready.is_empty() {
                return Ok(());
            }
            spares.next += 1;
            spare_path(spares.next - 1)
        };
        self.fill(disk, &spare)?;
        self.put(spare, true);
        Ok(())
    }

    /// Asks the background thread for a spare if the pool is empty.
    pub(crate) fn request_spare(&self) {
        let mut spares = self.lock();
        spares.wanted = spares.ready.is_empty();
        if spares.wanted {
            self.requested.notify_all();
        }
    }

    /// Stops the background thread.
    pub(crate) fn close(&self) {
        self.lock().closed = true;
        self.requested.notify_all();
    }

    /// The background thread's loop: creates spares on request until the pool is closed.
    pub(crate) fn run_preallocator(&self, disk: &dyn Disk) {
        loop {
            let spare = {
                let mut spares = self.lock();
                while !spares.wanted && !spares.closed {
                    spares = self.requested.wait(spares).unwrap_or_else(PoisonError::into_inner);
                }
                if spares.closed {
                    return;
                }
                spares.wanted = false;
                spares.next += 1;
                spare_path(spares.next - 1)
            };
            match self.fill(disk, &spare) {
                Ok(()) => self.put(spare, true),
                // Not fatal: the writer creates a file itself when it needs one, and fails then if it cannot.
                Err(error) => tracing::warn!(%error, "cannot create a spare file for the log"),
            }
        }
    }

    fn fill(&self, disk: &dyn Disk, path: &str) -> io::Result<()> {
        let file = disk.open(path, true)?;
        let zeros = vec![0; FILL_WRITE_BYTES];
        let mut offset = 0;
        while offset < self.segment_bytes && !self.lock().closed {
            let len = (self.segment_bytes - offset).min(zeros.len() as u64);
            file.write_at(offset, zeros.get(..len as usize).unwrap_or_default())?;
            offset += len;
            if offset.is_multiple_of(FILL_BYTES as u64) || offset == self.segment_bytes {
                file.sync_data()?;
            }
        }
        file.sync_all()
    }
}
