//! The durable log, which every acknowledgement waits for. It stores one gapless sequence of opaque entries, the vote
//! and the commit position, and is written by one thread.
//!
//! [`Log`] is the handle that consensus uses. Changes are visible to readers at once, and are durable when their
//! callback is called. [`LogWriter`] does the writing, on its own thread or step by step in simulation.

mod index;
mod record;
mod replay;
mod segments;
mod writer;

/// Internals that only `crate::fuzz` needs.
#[cfg(feature = "fuzz")]
pub(crate) mod fuzz {
    pub(crate) use super::record::{
        HEAD_BYTES, RecordHead, RecordLocation, checksummed_record, put_record, read_record,
    };
}

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::task::Waker;

use bytes::Bytes;

use crate::disk::{Disk, DiskFile};
use crate::error::Error;
use crate::identity::Identity;
use index::Index;
use record::RecordLocation;
pub use writer::{BatchCounts, LogWriter, UnsyncedBatch};

/// The id of an entry: the term and the node id of the leader that created the entry, and the entry's index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct LogId {
    pub term: u64,
    pub node: u64,
    pub index: u64,
}

/// An entry; its body is opaque here.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    pub id: LogId,
    /// At most 1 GiB.
    pub body: Bytes,
}

/// Called when an operation is durable or has failed. The writer calls these in the order of the operations. A callback
/// must not block, because the next batch waits for it.
pub type DoneCallback = Box<dyn FnOnce(io::Result<()>) + Send>;

pub struct LogOptions {
    /// The owner of the log. Files with another identity are rejected.
    pub identity: Identity,
    /// The size of a segment file. A larger batch extends its file.
    pub segment_bytes: u64,
    /// The most bytes of entry bodies to keep in memory. Older entries are read from disk.
    pub cached_bytes: u64,
    /// Called once when a write or sync fails, before any other callback. Nothing is retried, and no later operation
    /// succeeds. In production this ends the process.
    pub on_fatal: Box<dyn Fn(&io::Error) + Send + Sync>,
}

impl LogOptions {
    /// Defaults to segments of 64 MiB, and 8 MiB of entries in memory, which is a few seconds at full load. A follower
    /// that is further behind is served from disk.
    pub fn new(identity: Identity, on_fatal: Box<dyn Fn(&io::Error) + Send + Sync>) -> Self {
        Self { identity, segment_bytes: 64 << 20, cached_bytes: 8 << 20, on_fatal }
    }
}

/// What was found when the log was opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ReplayReport {
    /// Whether there was no log, so that an empty one was created.
    pub created: bool,
    /// Bytes cut from the tail by this or an earlier start since the last [`Log::mark_caught_up`]. Unless this is 0,
    /// the node must not campaign, because a disk that loses synced writes may have acknowledged those bytes.
    pub torn_bytes: u64,
    /// The number of records replayed.
    pub records: u64,
    /// The number of segment files found.
    pub segments: u64,
}

/// A handle to the log; clones share it. When the last one is dropped the writer finishes what is queued and ends.
#[derive(Clone)]
pub struct Log {
    shared: Arc<Shared>,
    _open: Arc<CloseOnDrop>,
}

/// Closes the log when the last [`Log`] is dropped.
struct CloseOnDrop(Arc<Shared>);

impl Drop for CloseOnDrop {
    fn drop(&mut self) {
        let waker = {
            let mut state = self.0.lock();
            state.closed = true;
            state.waker.take()
        };
        self.0.work_available.notify_all();
        if let Some(waker) = waker {
            waker.wake();
        }
    }
}

/// The state shared by the handles and the writer.
struct Shared {
    state: Mutex<State>,
    work_available: Condvar,
    /// One more than the last durable index; 0 if there is none. Written while `state` is locked, but read without that
    /// lock.
    durable_end: AtomicU64,
    on_fatal: Box<dyn Fn(&io::Error) + Send + Sync>,
}

struct State {
    index: Index,
    vote: Option<Vec<u8>>,
    committed: Option<Vec<u8>>,
    /// Whether `committed` has changed since it was written. The next batch includes it.
    committed_dirty: bool,
    torn_bytes: u64,
    files: BTreeMap<u64, Arc<dyn DiskFile>>,
    queue: VecDeque<QueuedOperation>,
    /// Incremented by each truncation or reset, so that an older batch does not mark the replacement entries as
    /// durable.
    generation: u64,
    watchers: Vec<(u64, DoneCallback)>,
    failed: Option<(io::ErrorKind, String)>,
    writer_waiting: bool,
    /// Wakes the writer if it runs as a task instead of a thread.
    waker: Option<Waker>,
    closed: bool,
}

/// An operation that waits for the writer.
struct QueuedOperation {
    operation: Operation,
    done: DoneCallback,
    generation: u64,
    /// The log's last id once the operation is done.
    last: Option<LogId>,
}

enum Operation {
    /// Entries and the serial number of the first.
    Append(Vec<Entry>, u64),
    Vote(Vec<u8>),
    Truncate(Option<u64>),
    Purge(LogId),
    Reset(LogId),
    CaughtUp,
    CloseSegment,
    DeleteSpares,
}

impl State {
    fn failure(&self) -> Option<io::Error> {
        self.failed.as_ref().map(|(kind, message)| io::Error::new(*kind, message.clone()))
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Log {
    /// Opens the log, replays it and repairs a torn tail. Creates an empty log if there is none.
    ///
    /// Later operations are written only once the returned writer is spawned or stepped.
    pub fn open(disk: Arc<dyn Disk>, options: LogOptions) -> Result<(Self, LogWriter, ReplayReport), Error> {
        let (shared, writer, report) = LogWriter::open(disk, options)?;
        let log = Self { _open: Arc::new(CloseOnDrop(Arc::clone(&shared))), shared };
        Ok((log, writer, report))
    }

    /// Runs `change` on the in-memory state, and queues the resulting operation. Fails through `done` if the log has
    /// failed.
    fn queue(&self, done: DoneCallback, change: impl FnOnce(&mut State, &Shared) -> io::Result<Operation>) {
        let mut state = self.shared.lock();
        let failed = match state.failure() {
            Some(failure) => failure,
            None => match change(&mut state, &self.shared) {
                Ok(operation) => {
                    let (generation, last) = (state.generation, state.index.last_id());
                    state.queue.push_back(QueuedOperation { operation, done, generation, last });
                    if state.writer_waiting {
                        state.writer_waiting = false;
                        match state.waker.take() {
                            Some(waker) => waker.wake(),
                            None => self.shared.work_available.notify_one(),
                        }
                    }
                    return;
                }
                Err(error) => error,
            },
        };
        drop(state);
        done(Err(failed));
    }

    /// Appends entries. They are readable when this returns, and durable when `done` is called. They must be
    /// consecutive and follow the log's last entry; otherwise nothing is appended and `done` gets `InvalidInput`.
    pub fn append(&self, entries: Vec<Entry>, done: DoneCallback) {
        self.queue(done, |state, _| {
            let mut next = state.index.next_index();
            for entry in &entries {
                if next.is_some_and(|next| next != entry.id.index) || entry.body.len() > 1 << 30 {
                    return Err(io::Error::new(io::ErrorKind::InvalidInput, "an entry is out of order or too large"));
                }
                next = Some(entry.id.index + 1);
            }
            let mut first_serial = None;
            for entry in &entries {
                let serial = state.index.push(entry, None);
                first_serial.get_or_insert(serial);
            }
            Ok(Operation::Append(entries, first_serial.unwrap_or_default()))
        });
    }

    /// Saves a vote. The caller must not act on the vote until `done` reports success.
    pub fn save_vote(&self, vote: Vec<u8>, done: DoneCallback) {
        self.queue(done, |state, _| {
            state.vote = Some(vote.clone());
            Ok(Operation::Vote(vote))
        });
    }

    /// Saves the commit position. The position is written with the next batch, and never causes a write or sync of its
    /// own.
    pub fn save_committed(&self, committed: Vec<u8>) {
        let mut state = self.shared.lock();
        state.committed = Some(committed);
        state.committed_dirty = true;
    }

    /// Removes all entries above `last`, or all entries for `None`.
    pub fn truncate_after(&self, last: Option<u64>, done: DoneCallback) {
        self.queue(done, |state, shared| {
            state.index.truncate(last);
            state.lower_durable_end(shared);
            Ok(Operation::Truncate(last))
        });
    }

    /// Drops the entries up to `upto`, which a durable snapshot must cover, and frees the segments that hold nothing
    /// else. If `upto` is beyond the end, the next entry must follow `upto`.
    pub fn purge(&self, upto: LogId, done: DoneCallback) {
        self.queue(done, |state, _| {
            state.index.purge(upto);
            Ok(Operation::Purge(state.index.purged().unwrap_or(upto)))
        });
    }

    /// Drops all entries, because a received snapshot replaces the log. The log continues after `upto`.
    pub fn reset_to(&self, upto: LogId, done: DoneCallback) {
        self.queue(done, |state, shared| {
            state.index.reset(upto);
            // The durable index rises to `upto` only once the reset record is durable.
            state.generation += 1;
            let durable = shared.durable_end.load(Ordering::Acquire).min(upto.index + 1);
            shared.durable_end.store(durable, Ordering::Release);
            Ok(Operation::Reset(upto))
        });
    }

    /// Records durably that a leader has caught this node up, which resets `torn_bytes`.
    pub fn mark_caught_up(&self, done: DoneCallback) {
        self.queue(done, |state, _| {
            state.torn_bytes = 0;
            Ok(Operation::CaughtUp)
        });
    }

    /// Continues in a new segment, so that the entries so far can be purged together with their files. Neither segment
    /// keeps anything that its file had before it was recycled.
    pub fn close_segment(&self, done: DoneCallback) {
        self.queue(done, |_, _| Ok(Operation::CloseSegment));
    }

    /// Deletes the files that were freed for recycling, because they still have their entries.
    pub fn delete_spares(&self, done: DoneCallback) {
        self.queue(done, |_, _| Ok(Operation::DeleteSpares));
    }

    /// The error that stopped the log, if any. After a failure, appended entries may be missing from the end.
    pub fn failure(&self) -> Option<io::Error> {
        self.shared.lock().failure()
    }

    /// Reads the entries in `range`, stopping early at the end of the log or once `max_bytes` is reached. The first
    /// entry is read whatever its size. Fails with `NotFound` for purged entries, and with `InvalidData` for damaged
    /// ones.
    pub fn read(&self, range: Range<u64>, max_bytes: u64) -> io::Result<Vec<Entry>> {
        enum EntrySource {
            Cached(Entry),
            OnDisk(LogId, RecordLocation, usize, Arc<dyn DiskFile>),
        }
        let mut found = Vec::new();
        {
            let state = self.shared.lock();
            let is_purged = state.index.purged().is_some_and(|purged| range.start <= purged.index);
            if is_purged && !range.is_empty() {
                return Err(io::Error::new(io::ErrorKind::NotFound, "the entries have been purged"));
            }
            let mut bytes = 0;
            for index in range {
                let Some(slot) = state.index.get(index) else { break };
                if !found.is_empty() && bytes >= max_bytes {
                    break;
                }
                let missing = || io::Error::other("an entry has neither body nor place");
                found.push(if let Some(body) = &slot.body {
                    EntrySource::Cached(Entry { id: slot.id, body: body.clone() })
                } else {
                    let location = slot.location.ok_or_else(missing)?;
                    let file = state.files.get(&location.segment).ok_or_else(missing)?;
                    EntrySource::OnDisk(slot.id, location, slot.record_bytes(), Arc::clone(file))
                });
                bytes += slot.record_bytes() as u64;
            }
        }
        // Read files without the lock, so that a slow follower does not hold up the writer.
        let mut buffer = Vec::new();
        let mut entries = Vec::with_capacity(found.len());
        for found in found {
            entries.push(match found {
                EntrySource::Cached(entry) => entry,
                EntrySource::OnDisk(id, location, len, file) => {
                    buffer.resize(len, 0);
                    let read = file.read_exact_at(location.offset, &mut buffer);
                    match record::read_entry(&buffer, location).filter(|entry| read.is_ok() && entry.id == id) {
                        Some(entry) => entry,
                        None => return Err(self.read_error(id, read)),
                    }
                }
            });
        }
        Ok(entries)
    }

    /// The error for an unreadable entry, which is either damaged or was purged meanwhile and its file recycled.
    fn read_error(&self, id: LogId, read: io::Result<()>) -> io::Error {
        if self.shared.lock().index.purged().is_some_and(|purged| purged.index >= id.index) {
            return io::Error::new(io::ErrorKind::NotFound, "the entries have been purged");
        }
        match read {
            Err(error) => error,
            Ok(()) => io::Error::new(io::ErrorKind::InvalidData, format!("entry {} is damaged", id.index)),
        }
    }

    /// The index of the first entry that can be read; `None` if there is none.
    pub fn first_index(&self) -> Option<u64> {
        self.shared.lock().index.first_index()
    }

    /// The id of the last entry, durable or not, or of the last purged entry if the log is empty.
    pub fn last_id(&self) -> Option<LogId> {
        self.shared.lock().index.last_id()
    }

    /// The id of the last purged entry.
    pub fn purged(&self) -> Option<LogId> {
        self.shared.lock().index.purged()
    }

    /// The most recently saved vote.
    pub fn vote(&self) -> Option<Vec<u8>> {
        self.shared.lock().vote.clone()
    }

    /// The most recently saved commit position.
    pub fn committed(&self) -> Option<Vec<u8>> {
        self.shared.lock().committed.clone()
    }

    /// Bytes cut from the tail since the node was last caught up. See [`ReplayReport::torn_bytes`].
    pub fn torn_bytes(&self) -> u64 {
        self.shared.lock().torn_bytes
    }

    /// The last durable index. Also 0 if nothing is durable; [`Log::is_durable`] can tell the difference.
    pub fn durable_index(&self) -> u64 {
        self.shared.durable_end.load(Ordering::Acquire).saturating_sub(1)
    }

    /// Whether the log is durable up to an index. Snapshots and the sled cache must not get ahead of this.
    pub fn is_durable(&self, index: u64) -> bool {
        self.shared.durable_end.load(Ordering::Acquire) > index
    }

    /// Calls `done` as soon as the log is durable up to an index, which may be at once.
    pub fn when_durable(&self, index: u64, done: DoneCallback) {
        let mut state = self.shared.lock();
        let outcome = match state.failure() {
            Some(failure) => Err(failure),
            None if self.is_durable(index) => Ok(()),
            None => return state.watchers.push((index, done)),
        };
        drop(state);
        done(outcome);
    }

    /// The total size of the entries that have not been purged.
    pub fn bytes(&self) -> u64 {
        self.shared.lock().index.bytes()
    }

    /// The total size of the unpurged entries up to and including `index`.
    pub fn bytes_up_to(&self, index: u64) -> u64 {
        self.shared.lock().index.bytes_up_to(index)
    }
}

impl State {
    /// Lowers the durable index after a truncation. Replacement entries are not durable until their own batch is.
    fn lower_durable_end(&mut self, shared: &Shared) {
        self.generation += 1;
        let end = self.index.next_index().unwrap_or(0);
        let durable = shared.durable_end.load(Ordering::Acquire).min(end);
        shared.durable_end.store(durable, Ordering::Release);
    }
}
