//! The log's single writer. It takes the queued operations, writes them as one batch, syncs once, and calls their
//! callbacks in order.
//!
//! Step 1 of the crash-safety argument: no callback reports success before its batch is synced. A failed write or sync
//! is final, because it is unknown what reached the disk, and a second sync may succeed without the data.

use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::thread::{Builder, JoinHandle};

use super::record::{
    ENTRY_ID_BYTES, HEAD_BYTES, LogMeta, LogSegmentHeader, Record, RecordLocation, end_batch, put_record, record_bytes,
};
use super::replay::{Replayed, replay};
use super::segments::{Segments, SparePool};
use super::{LogOptions, Operation, QueuedOperation, ReplayReport, Shared, State};
use crate::disk::Disk;
use crate::error::Error;
use crate::identity::Identity;

/// Maximum number of operations in a batch.
const BATCH_OPERATIONS_MAX: usize = 4096;
/// A batch takes no further operation once it has reached this size.
const BATCH_BYTES_MAX: usize = 4 << 20;
/// The write buffer is freed if a large batch has grown it beyond this size.
const BUFFER_BYTES_MAX: usize = 16 << 20;

/// Writes the log. Spawn it on its own thread, or step it under simulated time.
pub struct LogWriter {
    shared: Arc<Shared>,
    disk: Arc<dyn Disk>,
    identity: Identity,
    segment_bytes: u64,
    segments: Segments,
    /// The metadata of the log as written so far, for the next segment's header.
    meta: LogMeta,
    /// The offset at which the current segment's header ends; 0 if an earlier process wrote that header. Used to
    /// recognise an empty segment, which takes even an oversized batch instead of rolling again.
    start: u64,
    /// Where the next batch goes in the current segment.
    end: u64,
    /// Everything below this offset in the current segment is synced.
    durable: u64,
    buffer: Vec<u8>,
    /// The location of the last record in the buffer.
    newest: Option<RecordLocation>,
    batch_entries: Vec<WrittenEntry>,
    /// Whether a spare file for the next segment has been requested.
    spare_requested: bool,
    preallocator: Option<JoinHandle<()>>,
}

/// An entry in the current batch, and its location.
struct WrittenEntry {
    index: u64,
    serial: u64,
    location: RecordLocation,
}

/// A batch that is written but not synced. It has not been acknowledged, and any part of it may survive a power cut.
pub struct UnsyncedBatch {
    batch: Batch,
    written: io::Result<()>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BatchCounts {
    pub entries: u64,
    pub votes: u64,
    pub truncations: u64,
    /// Purges, including resets to a received snapshot.
    pub purges: u64,
}

impl UnsyncedBatch {
    /// Counts the batch's operations. The simulation uses this to choose when to cut the power.
    pub fn counts(&self) -> BatchCounts {
        let mut counts = BatchCounts::default();
        for queued in &self.batch.operations {
            match &queued.operation {
                Operation::Append(entries, _) => counts.entries += entries.len() as u64,
                Operation::Vote(_) => counts.votes += 1,
                Operation::Truncate(_) => counts.truncations += 1,
                Operation::Purge(_) | Operation::Reset(_) => counts.purges += 1,
                Operation::CaughtUp | Operation::CloseSegment | Operation::DeleteSpares => {}
            }
        }
        counts
    }
}

/// The operations that were taken from the queue together.
struct Batch {
    operations: Vec<QueuedOperation>,
    committed: Option<Vec<u8>>,
}

impl Operation {
    fn bytes(&self) -> usize {
        match self {
            Operation::Append(entries, _) => {
                entries.iter().map(|entry| record_bytes(ENTRY_ID_BYTES + entry.body.len())).sum()
            }
            Operation::Vote(vote) => record_bytes(vote.len()),
            Operation::Truncate(_) => record_bytes(size_of::<u64>() + 1),
            Operation::Purge(_) | Operation::Reset(_) => record_bytes(ENTRY_ID_BYTES),
            Operation::CaughtUp => record_bytes(0),
            Operation::CloseSegment | Operation::DeleteSpares => 0,
        }
    }
}

impl LogWriter {
    pub(super) fn open(disk: Arc<dyn Disk>, options: LogOptions) -> Result<(Arc<Shared>, Self, ReplayReport), Error> {
        let LogOptions { identity, segment_bytes, cached_bytes, on_fatal } = options;
        let replayed = replay(disk.as_ref(), identity, cached_bytes)?;
        let Replayed { index, meta, segments, end, cut_bytes, records, spares, stale_segments } = replayed;
        let mut report =
            ReplayReport { created: segments.is_empty(), torn_bytes: 0, records, segments: segments.len() as u64 };
        let files = segments.iter().map(|segment| (segment.number, Arc::clone(&segment.file))).collect();
        let durable_end = index.next_index().unwrap_or(0);
        let state = State {
            index,
            vote: meta.vote.clone(),
            committed: meta.committed.clone(),
            committed_dirty: false,
            torn_bytes: 0,
            files,
            queue: std::collections::VecDeque::new(),
            generation: 0,
            watchers: Vec::new(),
            failed: None,
            writer_waiting: false,
            waker: None,
            closed: false,
        };
        let shared = Arc::new(Shared {
            state: Mutex::new(state),
            work_available: Condvar::new(),
            durable_end: AtomicU64::new(durable_end),
            on_fatal,
        });
        let spare_pool = Arc::new(SparePool::new(segment_bytes, &spares));
        let mut writer = Self {
            shared: Arc::clone(&shared),
            segments: Segments::new(Arc::clone(&disk), segments, spare_pool),
            disk,
            identity,
            segment_bytes,
            meta,
            start: 0,
            end,
            durable: end,
            buffer: Vec::new(),
            newest: None,
            batch_entries: Vec::new(),
            spare_requested: false,
            preallocator: None,
        };
        if report.created
            && let Err(error) = writer.segments.spare_pool().preallocate(writer.disk.as_ref())
        {
            tracing::warn!(%error, "cannot preallocate the log's first file");
        }
        // Step 4 of the crash-safety argument: after a cut, the log continues in a new segment, whose header says where
        // the old one ends. So bytes that were cut off can never be mistaken for new records.
        if cut_bytes > 0 || report.created {
            writer.meta.torn_bytes += cut_bytes;
            writer.roll()?;
        }
        report.torn_bytes = writer.meta.torn_bytes;
        shared.lock().torn_bytes = writer.meta.torn_bytes;
        // Finish a purge that a crash interrupted.
        writer.segments.free(&stale_segments)?;
        writer.free(false)?;
        Ok((shared, writer, report))
    }

    /// Runs the writer on a thread named `log`, which ends when the last handle is dropped. A second thread
    /// preallocates spare files. Fails if a thread cannot be started.
    pub fn spawn(mut self) -> io::Result<JoinHandle<()>> {
        let (spares, disk) = (Arc::clone(self.segments.spare_pool()), Arc::clone(&self.disk));
        self.preallocator =
            Some(Builder::new().name("log-spare".to_owned()).spawn(move || spares.run_preallocator(disk.as_ref()))?);
        Builder::new().name("log".to_owned()).spawn(move || {
            while self.wait() {
                self.step();
            }
            self.step();
        })
    }

    /// Waits until there is work. Returns `false` when the last handle is gone and nothing is queued.
    fn wait(&self) -> bool {
        let mut state = self.shared.lock();
        loop {
            if !state.queue.is_empty() {
                return true;
            }
            if state.closed {
                return false;
            }
            state.writer_waiting = true;
            state = self.shared.work_available.wait(state).unwrap_or_else(PoisonError::into_inner);
            state.writer_waiting = false;
        }
    }

    /// Polls for work, for a writer that runs as a task instead of a thread. Returns `true` when there is work, and
    /// `false` when the last handle is gone and nothing is queued.
    pub fn poll_work(&mut self, cx: &mut Context<'_>) -> Poll<bool> {
        let mut state = self.shared.lock();
        if !state.queue.is_empty() || state.closed {
            return Poll::Ready(!state.queue.is_empty());
        }
        state.writer_waiting = true;
        state.waker = Some(cx.waker().clone());
        Poll::Pending
    }

    /// Writes and syncs at most one batch, and returns the number of operations in it.
    pub fn step(&mut self) -> usize {
        self.write_next().map_or(0, |unsynced| self.sync(unsynced))
    }

    /// The first half of [`Self::step`]: takes a batch and writes it, but does not sync it.
    pub fn write_next(&mut self) -> Option<UnsyncedBatch> {
        let batch = self.take_batch();
        if batch.operations.is_empty() && batch.committed.is_none() {
            return None;
        }
        let written = self.write(&batch);
        Some(UnsyncedBatch { batch, written })
    }

    /// The second half of [`Self::step`]: syncs the batch, calls its callbacks, and returns their number.
    pub fn sync(&mut self, unsynced: UnsyncedBatch) -> usize {
        let UnsyncedBatch { batch, written } = unsynced;
        let mut synced = written.and_then(|()| self.sync_written());
        if batch.operations.iter().any(|queued| matches!(queued.operation, Operation::DeleteSpares)) {
            synced = synced.and_then(|()| self.delete_spares());
        }
        match synced {
            Ok(()) => self.complete_batch(batch),
            Err(error) => self.fail(&error, batch.operations),
        }
    }

    fn take_batch(&self) -> Batch {
        let mut state = self.shared.lock();
        if state.failed.is_some() {
            return Batch { operations: Vec::new(), committed: None };
        }
        let mut bytes = 0;
        let mut operations = Vec::with_capacity(state.queue.len().min(BATCH_OPERATIONS_MAX));
        while bytes < BATCH_BYTES_MAX && operations.len() < BATCH_OPERATIONS_MAX {
            let Some(queued) = state.queue.pop_front() else { break };
            bytes += queued.operation.bytes();
            operations.push(queued);
        }
        // Normally the commit position is written only along with other operations. When the log closes, it is written
        // even on its own, which speeds up the next start.
        let may_write_committed = !operations.is_empty() || state.closed;
        let committed = if may_write_committed && std::mem::take(&mut state.committed_dirty) {
            state.committed.clone()
        } else {
            None
        };
        Batch { operations, committed }
    }

    /// Writes a batch. A batch never spans two segments.
    fn write(&mut self, batch: &Batch) -> io::Result<()> {
        let bytes: usize = batch.operations.iter().map(|queued| queued.operation.bytes()).sum::<usize>()
            + batch.committed.as_ref().map_or(0, |committed| record_bytes(committed.len()))
            + HEAD_BYTES;
        if batch.operations.iter().any(|queued| matches!(queued.operation, Operation::CloseSegment)) {
            self.close_segment()?;
        } else if self.end + bytes as u64 > self.segment_bytes && self.end > self.start {
            self.roll()?;
        }
        self.encode(batch);
        let Some(segment) = self.segments.current() else {
            return Err(io::Error::other("the log has no segment"));
        };
        segment.max_index =
            segment.max_index.max(self.batch_entries.iter().map(|written_entry| written_entry.index).max());
        segment.file.write_at(self.end, &self.buffer)
    }

    /// Makes the batch in the buffer durable.
    fn sync_written(&mut self) -> io::Result<()> {
        let Some(segment) = self.segments.current() else {
            return Err(io::Error::other("the log has no segment"));
        };
        segment.file.sync_data()?;
        // The next batch overwrites the end marker.
        self.end += (self.buffer.len() - HEAD_BYTES) as u64;
        self.durable = self.end;
        if !self.spare_requested && self.end > self.segment_bytes / 2 {
            self.spare_requested = true;
            self.segments.spare_pool().request_spare();
        }
        if self.buffer.capacity() > BUFFER_BYTES_MAX {
            self.buffer = Vec::new();
        }
        Ok(())
    }

    fn encode(&mut self, batch: &Batch) {
        self.buffer.clear();
        self.batch_entries.clear();
        for queued in &batch.operations {
            match &queued.operation {
                Operation::Append(entries, first_serial) => {
                    for (entry, serial) in entries.iter().zip(*first_serial..) {
                        let location = self.put(&Record::Entry(entry.id, &entry.body));
                        self.batch_entries.push(WrittenEntry { index: entry.id.index, serial, location });
                    }
                }
                Operation::Vote(vote) => {
                    self.put(&Record::Vote(vote));
                    self.meta.vote = Some(vote.clone());
                }
                Operation::Truncate(keep) => {
                    self.put(&Record::Truncate(*keep));
                }
                Operation::Purge(upto) => {
                    self.put(&Record::Purge(*upto));
                    self.meta.purged = Some(*upto);
                }
                Operation::Reset(upto) => {
                    self.put(&Record::Reset(*upto));
                    self.meta.purged = Some(*upto);
                }
                Operation::CaughtUp => {
                    self.put(&Record::CaughtUp);
                    self.meta.torn_bytes = 0;
                }
                Operation::CloseSegment | Operation::DeleteSpares => {}
            }
            self.meta.last = queued.last;
        }
        if let Some(committed) = &batch.committed {
            self.put(&Record::Committed(committed));
            self.meta.committed = Some(committed.clone());
        }
        if let Some(location) = self.newest.take()
            && let Some(record) = self.buffer.get_mut((location.offset - self.end) as usize..)
        {
            end_batch(record, location);
        }
        self.buffer.resize(self.buffer.len() + HEAD_BYTES, 0);
    }

    fn put(&mut self, record: &Record<'_>) -> RecordLocation {
        let location = RecordLocation { segment: self.segments.number(), offset: self.end + self.buffer.len() as u64 };
        put_record(&mut self.buffer, record, location, self.durable);
        self.newest = Some(location);
        location
    }

    /// Starts the next segment. The current one needs no sync, because every batch in it was synced.
    fn roll(&mut self) -> io::Result<()> {
        let header = LogSegmentHeader {
            identity: self.identity,
            segment: self.segments.number() + 1,
            previous_end: self.end,
            meta: self.meta.clone(),
        };
        self.end = self.segments.roll(header)?;
        self.durable = self.end;
        self.start = self.end;
        self.spare_requested = false;
        if let Some(segment) = self.segments.current() {
            self.shared.lock().files.insert(segment.number, Arc::clone(&segment.file));
        }
        Ok(())
    }

    fn close_segment(&mut self) -> io::Result<()> {
        let (closed, end) = (self.segments.current().map(|segment| Arc::clone(&segment.file)), self.end);
        self.segments.spare_pool().delete_recycled(self.disk.as_ref())?;
        self.roll()?;
        // The new segment's header says where this one ends, so nothing after that is read again.
        closed.map_or(Ok(()), |file| file.set_len(end).and_then(|()| file.sync_all()))
    }

    /// Also frees what a purge in the same batch has left, and asks for a blank spare.
    fn delete_spares(&mut self) -> io::Result<()> {
        self.free(false)?;
        self.segments.spare_pool().delete_recycled(self.disk.as_ref())?;
        self.segments.spare_pool().request_spare();
        Ok(())
    }

    /// Completes a durable batch: records its entries' locations, calls its callbacks, and frees purged segments.
    /// Returns the number of operations.
    fn complete_batch(&mut self, batch: Batch) -> usize {
        let mut frees = false;
        let mut resets = false;
        let mut ready = Vec::new();
        {
            let mut state = self.shared.lock();
            for written_entry in self.batch_entries.drain(..) {
                state.index.set_location(written_entry.index, written_entry.serial, written_entry.location);
            }
            state.index.evict();
            for queued in &batch.operations {
                frees |= matches!(queued.operation, Operation::Purge(_) | Operation::Reset(_));
                resets |= matches!(queued.operation, Operation::Reset(_));
                // An operation from an older generation may describe entries that have been truncated since.
                if queued.generation == state.generation {
                    let end = queued.last.map_or(0, |last| last.index + 1);
                    self.shared.durable_end.store(end, Ordering::Release);
                }
            }
            let end = self.shared.durable_end.load(Ordering::Acquire);
            if !state.watchers.is_empty() {
                let (due, waiting) =
                    std::mem::take(&mut state.watchers).into_iter().partition(|(index, _)| *index < end);
                ready = due;
                state.watchers = waiting;
            }
        }
        let completed = batch.operations.len();
        for queued in batch.operations {
            (queued.done)(Ok(()));
        }
        for (_, done) in ready {
            done(Ok(()));
        }
        if frees && let Err(error) = self.free(resets) {
            self.fail(&error, Vec::new());
        }
        completed
    }

    /// Frees the segments that the durable purge record covers or, with `all`, every segment but the current one.
    fn free(&mut self, all: bool) -> io::Result<()> {
        let free = self.segments.take_free(self.meta.purged.map(|purged| purged.index), all);
        {
            let mut state = self.shared.lock();
            for number in &free {
                state.files.remove(number);
            }
        }
        self.segments.free(&free)
    }

    /// Stops the log after an I/O error. All pending and later operations fail, and nothing is retried.
    fn fail(&mut self, error: &io::Error, batch: Vec<QueuedOperation>) -> usize {
        tracing::error!(%error, "cannot write the log; this node stops");
        let (queue, watchers) = {
            let mut state = self.shared.lock();
            state.failed = Some((error.kind(), format!("the log failed: {error}")));
            (std::mem::take(&mut state.queue), std::mem::take(&mut state.watchers))
        };
        // Call `on_fatal` first, so that a process that exits in it has not run any completion callback.
        (self.shared.on_fatal)(error);
        let completed = batch.len() + queue.len();
        let waiting = batch.into_iter().chain(queue).map(|queued| queued.done);
        for done in waiting.chain(watchers.into_iter().map(|(_, done)| done)) {
            done(Err(io::Error::new(error.kind(), format!("the log failed: {error}"))));
        }
        completed
    }
}

impl Drop for LogWriter {
    /// Fails all pending operations, because nothing will write them.
    fn drop(&mut self) {
        if std::thread::panicking() && self.shared.lock().failed.is_none() {
            // A callback has panicked. A node that can no longer write its log must stop.
            (self.shared.on_fatal)(&io::Error::new(io::ErrorKind::BrokenPipe, "the log writer panicked"));
        }
        self.segments.spare_pool().close();
        if let Some(preallocator) = self.preallocator.take() {
            // The thread has no result, and a panic in it does not matter here.
            drop(preallocator.join());
        }
        let (queue, watchers) = {
            let mut state = self.shared.lock();
            state.failed.get_or_insert((io::ErrorKind::BrokenPipe, "the log writer has stopped".to_owned()));
            (std::mem::take(&mut state.queue), std::mem::take(&mut state.watchers))
        };
        let waiting = queue.into_iter().map(|queued| queued.done);
        for done in waiting.chain(watchers.into_iter().map(|(_, done)| done)) {
            done(Err(io::Error::new(io::ErrorKind::BrokenPipe, "the log writer has stopped")));
        }
    }
}
