//! Writes the sled cache of the state on a background thread. The cache is never ahead of the durable log, no request
//! waits for it, and its thread uses at most a twentieth of a core. The cache is not a source of truth, and is rebuilt
//! after any error.
//!
//! Under heavy load the writer pauses, and the cache stays valid but stale. A restart then uses the newest snapshot and
//! replays more of the log. When the load drops, the cache catches up, or is rebuilt if too much has changed.
//!
//! A large state has no cache: sled would take minutes and hundreds of MB to rebuild it, and is slower to read than a
//! snapshot. While there is no cache, or it is being rebuilt, the writer asks for a snapshot in the first quiet moment
//! after many changes.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;
use std::time::Duration;

use booking::RecordKey;
use storage::{CacheMarker, Log, StateStore};
use tokio::time::Instant;

use crate::encoding::codec;
use crate::encoding::types::to_storage;
use crate::state::replica::{AppliedState, Replica};
use crate::state::snapshot::wait_durable;

/// Minimum pause between two writes.
const PAUSE_MIN: Duration = Duration::from_millis(500);
/// After a failure the pause grows up to this, because a full disk fails every attempt, and each is logged.
const PAUSE_AFTER_FAILURE_MAX: Duration = Duration::from_mins(5);
/// After a write, or one batch of a rebuild, the thread pauses for this many times as long as that work took.
const PAUSE_FACTOR: u32 = 20;
/// How often written data is made durable.
const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(15);
/// Maximum number of changed keys in one write. With more, the cache is rebuilt when the load drops. This bounds a
/// transaction's memory (measured: several kB per key in sled) and duration (measured: about 5 µs per key, so 0.1 s).
const KEYS_MAX: usize = 20_000;
/// The lowest thread priority, so that requests come first.
const NICE: i32 = 19;
/// The cache is written only while fewer keys than this change per second. A twentieth of a core could not keep up with
/// many more.
const QUIET_KEYS_PER_S: f64 = 2_000.0;
/// Records per batch when the cache is rebuilt.
const REBUILD_BATCH_RECORDS: usize = 2_000;
/// A state with this many orders and customers in memory is large.
const LARGE_FROM: usize = 100_000;
/// This many changed keys take about half a second to replay.
const SNAPSHOT_KEYS_MIN: usize = 100_000;
/// A snapshot waits until fewer keys than this have changed per second for `IDLE_MIN`.
const IDLE_KEYS_PER_S: f64 = 200.0;
const IDLE_MIN: Duration = Duration::from_secs(10);

/// The cache's progress, for status and metrics.
#[derive(Default)]
pub struct CacheProgress {
    /// The index that the cache reflects.
    pub index: AtomicU64,
    /// The cache's size on disk, as of the last checkpoint.
    pub(crate) bytes: AtomicU64,
    /// The index that a snapshot should reach, in place of the cache or for a wipe.
    pub snapshot_wanted: AtomicU64,
    /// Asks for the cache to be made anew, because sled's files keep old values. Reset once they are deleted.
    pub(crate) wipe_wanted: AtomicBool,
}

/// A handle to the writer thread. Dropping the handle makes the thread finish.
pub(crate) struct WriteBehind {
    stop: Sender<()>,
    thread: JoinHandle<()>,
}

impl WriteBehind {
    /// Starts the writer thread on an open cache.
    pub(crate) fn start(
        replica: Arc<Replica>,
        log: Log,
        store: StateStore,
        bytes_max: u64,
        progress: Arc<CacheProgress>,
    ) -> std::io::Result<Self> {
        let (stop, stopped) = channel();
        let writer = CacheWriter::new(replica, log, store, bytes_max, progress);
        let thread = std::thread::Builder::new().name("copy".to_owned()).spawn(move || writer.run(&stopped))?;
        Ok(Self { stop, thread })
    }

    /// Writes the remaining changes and makes them durable. Blocks.
    pub(crate) fn finish(self) {
        drop(self.stop);
        if self.thread.join().is_err() {
            tracing::error!("the thread for the copy of the state did not shut down cleanly");
        }
    }
}

pub struct CacheWriter {
    replica: Arc<Replica>,
    log: Log,
    pub store: StateStore,
    bytes_max: u64,
    pub progress: Arc<CacheProgress>,
    keys: BTreeSet<RecordKey>,
    needs_rebuild: bool,
    /// When the last pause ended.
    working_since: Instant,
    pub drained_at: Instant,
    written: Option<storage::LogId>,
    checkpoint_at: Instant,
    pub pause_factor: u32,
    pub large_from: usize,
    is_large: bool,
    /// The keys that have changed since a snapshot was last asked for.
    unsaved: usize,
    pub busy_at: Instant,
}

impl CacheWriter {
    pub fn new(
        replica: Arc<Replica>,
        log: Log,
        store: StateStore,
        bytes_max: u64,
        progress: Arc<CacheProgress>,
    ) -> Self {
        let (replayed, needs_rebuild) = replica.count_touched(false);
        Self {
            replica,
            log,
            store,
            bytes_max,
            progress,
            keys: BTreeSet::new(),
            needs_rebuild: false,
            working_since: Instant::now(),
            drained_at: Instant::now(),
            written: None,
            pause_factor: PAUSE_FACTOR,
            large_from: LARGE_FROM,
            is_large: false,
            // A cache that is up to date may be far ahead of the last snapshot.
            unsaved: if needs_rebuild { replayed } else { SNAPSHOT_KEYS_MIN },
            busy_at: Instant::now(),
            checkpoint_at: Instant::now() + CHECKPOINT_INTERVAL,
        }
    }

    fn run(mut self, stopped: &Receiver<()>) {
        platform::set_thread_niceness(NICE);
        let mut pause = PAUSE_MIN;
        loop {
            let last = self.pause(pause, stopped);
            if let Err(error) = self.drain(stopped, last) {
                self.invalidate(&error);
                pause = (pause * 4).min(PAUSE_AFTER_FAILURE_MAX);
            } else if !self.needs_rebuild || self.is_large {
                pause = PAUSE_MIN;
            }
            if last {
                return;
            }
        }
    }

    /// Pauses in proportion to the work since the last pause, and for at least `at_least`. Returns `true` early if the
    /// thread should stop.
    fn pause(&mut self, at_least: Duration, stopped: &Receiver<()>) -> bool {
        let duration = (self.working_since.elapsed() * self.pause_factor).max(at_least);
        let stop = !matches!(stopped.recv_timeout(duration), Err(RecvTimeoutError::Timeout));
        self.working_since = Instant::now();
        stop
    }

    fn invalidate(&mut self, error: &storage::Error) {
        self.needs_rebuild = true;
        if let Err(error) = self.store.set_aside(&error.to_string()) {
            tracing::warn!(%error, "cannot set the copy of the state aside");
        }
    }

    pub fn drain(&mut self, stopped: &Receiver<()>, last: bool) -> Result<(), storage::Error> {
        if self.progress.wipe_wanted.load(Ordering::Acquire) && !last {
            self.needs_rebuild = true;
            self.store.wipe()?;
            self.progress.wipe_wanted.store(false, Ordering::Release);
        }
        let (changes, needs_rebuild) = self.replica.count_touched(self.needs_rebuild);
        self.needs_rebuild = needs_rebuild;
        let rate = self.note_changes(changes);
        if self.is_state_large() {
            return self.leave_to_snapshots();
        }
        self.is_large = false;
        // Under load, do not even clone the state: the state is copy-on-write, so while a clone exists, changes have to
        // copy the chunks that they touch.
        if rate < QUIET_KEYS_PER_S || last {
            // Rebuilding takes too long for a node that is stopping.
            self.catch_up(stopped, !last)?;
        }
        if last || Instant::now() >= self.checkpoint_at {
            self.store.checkpoint()?;
            self.checkpoint_at = Instant::now() + CHECKPOINT_INTERVAL;
            let bytes = self.store.bytes_on_disk()?;
            self.progress.bytes.store(bytes, Ordering::Relaxed);
            self.needs_rebuild |= bytes > self.bytes_max;
        }
        Ok(())
    }

    /// Returns the keys that have changed per second since the last call.
    fn note_changes(&mut self, changes: usize) -> f64 {
        let elapsed_s = self.drained_at.elapsed().as_secs_f64().max(0.001);
        self.drained_at = Instant::now();
        self.unsaved = self.unsaved.saturating_add(changes);
        let rate = f64::from(u32::try_from(changes).unwrap_or(u32::MAX)) / elapsed_s;
        if rate >= IDLE_KEYS_PER_S {
            self.busy_at = Instant::now();
        }
        rate
    }

    fn is_state_large(&self) -> bool {
        let state = self.replica.read();
        state.orders_len() - state.archived_orders_len() + state.customer_records_len() >= self.large_from
    }

    fn leave_to_snapshots(&mut self) -> Result<(), storage::Error> {
        if !self.is_large {
            self.store.clear()?;
            (self.is_large, self.needs_rebuild) = (true, true);
            self.progress.index.store(0, Ordering::Relaxed);
            self.progress.bytes.store(0, Ordering::Relaxed);
        }
        self.ask_for_snapshot_if_due();
        Ok(())
    }

    fn ask_for_snapshot_if_due(&mut self) {
        if self.unsaved >= SNAPSHOT_KEYS_MIN && self.busy_at.elapsed() >= IDLE_MIN {
            self.progress.snapshot_wanted.fetch_max(self.replica.applied(), Ordering::Relaxed);
            self.unsaved = 0;
        }
    }

    fn catch_up(&mut self, stopped: &Receiver<()>, may_rebuild: bool) -> Result<(), storage::Error> {
        let (applied_state, touched) = self.replica.take_touched();
        self.keys.extend(touched.keys);
        self.needs_rebuild |= touched.needs_rebuild || self.keys.len() > KEYS_MAX;
        if self.needs_rebuild {
            self.keys.clear();
        }
        if let Some(applied) = applied_state.applied.map(to_storage)
            && if self.needs_rebuild { may_rebuild } else { self.written != Some(applied) }
        {
            wait_durable(&self.log, applied.index)?;
            let written = if self.needs_rebuild {
                self.rebuild(stopped, &applied_state, applied)
            } else {
                self.write(&applied_state, applied)
            };
            written?;
            self.written = Some(applied);
            self.progress.index.store(applied.index, Ordering::Relaxed);
        }
        Ok(())
    }

    fn write(&mut self, applied_state: &AppliedState, applied: storage::LogId) -> Result<(), storage::Error> {
        let keys = std::mem::take(&mut self.keys);
        // The meta record holds the time and counters. It changes with every entry, so it is not tracked as a touched
        // key.
        let keys = keys.iter().chain([&RecordKey::Meta]);
        let changes: Vec<_> = keys
            .map(|key| (codec::encode_key(key), applied_state.state.record(key).as_ref().map(codec::encode_value)))
            .collect();
        self.store.write(&changes, &cache_marker(applied_state, applied))
    }

    /// Rebuilds the cache, which is invalid until the last batch has been written.
    fn rebuild(
        &mut self,
        stopped: &Receiver<()>,
        applied_state: &AppliedState,
        applied: storage::LogId,
    ) -> Result<(), storage::Error> {
        self.store.clear()?;
        let mut batch = Vec::with_capacity(REBUILD_BATCH_RECORDS);
        let (mut failed, mut stop) = (None, false);
        applied_state.state.records(&mut |key, record| {
            if stop || failed.is_some() {
                return;
            }
            batch.push((codec::encode_key(&key), Some(codec::encode_value(&record))));
            if batch.len() >= REBUILD_BATCH_RECORDS {
                failed = self.store.fill(&batch).err();
                batch.clear();
                stop = self.pause(Duration::ZERO, stopped);
                // A rebuild can take minutes, and a restart meanwhile replays all of the log after the last snapshot.
                self.note_changes(self.replica.count_touched(false).0);
                self.ask_for_snapshot_if_due();
            }
        });
        if let Some(error) = failed {
            return Err(error);
        }
        if stop {
            return Ok(());
        }
        self.store.write(&batch, &cache_marker(applied_state, applied))?;
        self.needs_rebuild = false;
        Ok(())
    }
}

fn cache_marker(applied_state: &AppliedState, applied: storage::LogId) -> CacheMarker {
    CacheMarker {
        applied,
        digest: applied_state.state.digest(),
        extra: codec::encode_membership(&applied_state.membership),
    }
}
