//! This node's copy of the state, with read access, waiting for an index, recent digests, and the keys that the sled
//! cache still has to write.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Deref;
use std::sync::atomic::{AtomicI64, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, RwLock, RwLockReadGuard};
use std::time::Duration;

use booking::operations::archive::ArchiveStore;
use booking::rules_version::DATE_MISMATCH;
use booking::{Change, Position, Proposal, RecordKey, Request, State};
use tokio::sync::oneshot;

use crate::encoding::types::{LogId, Outcome, Outcomes, StoredMembership};
use crate::error::Error;
use crate::runtime::sync::{lock, read, write};
use crate::state::feed::Feed;
use crate::state::touched::TouchedKeys;

/// The state's digest is recorded at every log index that is a multiple of this.
const DIGEST_INTERVAL: u64 = 1_024;
/// How many recent digests are kept.
const DIGESTS_KEPT: usize = 256;

/// The state at an applied index.
#[derive(Clone, Default)]
pub(crate) struct AppliedState {
    pub(crate) state: State,
    pub(crate) applied: Option<LogId>,
    pub(crate) membership: StoredMembership,
}

impl AppliedState {
    pub(crate) fn index(&self) -> u64 {
        self.applied.map_or(0, |id| id.index)
    }
}

/// Read access to the state at one applied index. Keep it briefly and never across an await. Never take two on one
/// thread: the second would wait for a pending writer, which waits for the first.
pub struct StateGuard<'a> {
    current: RwLockReadGuard<'a, AppliedState>,
    _reader: Reader,
}

/// In debug builds, panics if a thread takes a second read guard. Such a bug would otherwise deadlock the whole node
/// only occasionally.
struct Reader(#[cfg(debug_assertions)] usize);

#[cfg(debug_assertions)]
thread_local! {
    /// The addresses of the states that this thread is reading. Tests run several nodes on one thread.
    static READ_HERE: std::cell::RefCell<Vec<usize>> = const { std::cell::RefCell::new(Vec::new()) };
}

#[cfg(debug_assertions)]
impl Reader {
    fn new(lock: &RwLock<AppliedState>) -> Self {
        let at = std::ptr::from_ref(lock).addr();
        READ_HERE.with_borrow_mut(|read| {
            assert!(!read.contains(&at), "this thread is already reading the state: drop that first");
            read.push(at);
        });
        Self(at)
    }
}

#[cfg(debug_assertions)]
impl Drop for Reader {
    fn drop(&mut self) {
        READ_HERE.with_borrow_mut(|read| read.retain(|at| *at != self.0));
    }
}

#[cfg(not(debug_assertions))]
impl Reader {
    fn new(_: &RwLock<AppliedState>) -> Self {
        Self()
    }
}

impl StateGuard<'_> {
    /// The applied index that the state reflects; 0 before the first entry.
    pub fn index(&self) -> u64 {
        self.current.index()
    }
}

impl Deref for StateGuard<'_> {
    type Target = State;
    fn deref(&self) -> &State {
        &self.current.state
    }
}

pub struct Replica {
    current: RwLock<AppliedState>,
    applied: AtomicU64,
    /// The index of the last entry with a request other than a tick.
    last_activity_index: AtomicU64,
    waiting: AtomicUsize,
    waiters: Mutex<BTreeMap<(u64, u64), oneshot::Sender<()>>>,
    next_waiter: AtomicU64,
    digests: Mutex<VecDeque<(u64, u128)>>,
    touched: Mutex<TouchedKeys>,
    /// Whether touched keys are tracked for the sled cache.
    track_touched: bool,
    /// A copy of the state's offset between stamps and cluster time, which can be read without the lock.
    pub(crate) time_offset_ms: Arc<AtomicI64>,
    /// Likewise, whether the state says that the clocks deny the date; `None` under rules that cannot say so.
    pub(crate) has_date_mismatch: Mutex<Option<bool>>,
    pub(crate) feed: Feed,
    pub(crate) entries: AtomicU64,
    pub(crate) requests: AtomicU64,
}

/// What the requests of one entry have done.
struct AppliedEntry {
    outcomes: Vec<Outcome>,
    changes: Vec<Change>,
    touched: Vec<RecordKey>,
    touched_all: bool,
}

fn run(state: &mut State, id: LogId, at_ms: u64, requests: Vec<Request>) -> AppliedEntry {
    let mut entry = AppliedEntry {
        outcomes: Vec::with_capacity(requests.len()),
        changes: Vec::with_capacity(3 * requests.len()),
        touched: Vec::with_capacity(8 * requests.len()),
        touched_all: false,
    };
    let (mut changes, mut touched) = (Vec::new(), Vec::new());
    for (offset, request) in (0_u32..).zip(requests) {
        let position = Position { index: id.index, offset };
        let applied = state.apply_reusing(position, &Proposal { at_ms, request }, changes, touched);
        (changes, touched) = (applied.changes, applied.touched);
        entry.outcomes.push(Outcome { replayed: applied.replayed, reply: applied.reply });
        entry.changes.append(&mut changes);
        entry.touched.append(&mut touched);
        entry.touched_all |= applied.touched_all;
    }
    entry
}

impl Replica {
    pub fn new(track_touched: bool) -> Self {
        Self {
            current: RwLock::default(),
            applied: AtomicU64::new(0),
            last_activity_index: AtomicU64::new(0),
            waiting: AtomicUsize::new(0),
            waiters: Mutex::default(),
            next_waiter: AtomicU64::new(0),
            digests: Mutex::default(),
            touched: Mutex::default(),
            track_touched,
            time_offset_ms: Arc::default(),
            has_date_mismatch: Mutex::default(),
            feed: Feed::new(),
            entries: AtomicU64::new(0),
            requests: AtomicU64::new(0),
        }
    }

    pub fn read(&self) -> StateGuard<'_> {
        let reader = Reader::new(&self.current);
        StateGuard { current: read(&self.current), _reader: reader }
    }

    /// A cheap clone of the current applied state.
    pub(crate) fn current(&self) -> AppliedState {
        self.read().current.clone()
    }

    pub(crate) fn applied(&self) -> u64 {
        self.applied.load(Ordering::Acquire)
    }

    pub(crate) fn last_activity_index(&self) -> u64 {
        self.last_activity_index.load(Ordering::Relaxed)
    }

    /// Applies the requests of one entry.
    pub fn apply(&self, id: LogId, at_ms: u64, requests: Vec<Request>) -> Outcomes {
        self.note_activity(id, &requests);
        self.publish(id, at_ms, |state| run(state, id, at_ms, requests))
    }

    /// Like [`Self::apply`], but on a copy, so that readers keep the old state meanwhile. Blocks.
    pub fn apply_on_copy(&self, id: LogId, at_ms: u64, requests: Vec<Request>) -> Outcomes {
        self.note_activity(id, &requests);
        let mut copy = State::clone(&self.read());
        let results = run(&mut copy, id, at_ms, requests);
        self.publish(id, at_ms, |state| {
            // The old state is dropped after the lock.
            std::mem::swap(state, &mut copy);
            results
        })
    }

    fn note_activity(&self, id: LogId, requests: &[Request]) {
        if requests.iter().any(|request| !request.command.is_tick()) {
            self.last_activity_index.store(id.index, Ordering::Relaxed);
        }
    }

    fn publish(&self, id: LogId, at_ms: u64, change: impl FnOnce(&mut State) -> AppliedEntry) -> Outcomes {
        let mut current = write(&self.current);
        let AppliedEntry { outcomes: list, changes, touched: keys, touched_all } = change(&mut current.state);
        if self.track_touched {
            // Locked together with the state, so that the cache writer gets a state and keys that match.
            let mut touched = lock(&self.touched);
            touched.record(&keys);
            if touched_all {
                touched.require_rebuild();
            }
        }
        current.applied = Some(id);
        self.copy_time(&current.state);
        self.record_digest(&current);
        drop(current);
        self.entries.fetch_add(1, Ordering::Relaxed);
        self.requests.fetch_add(list.len() as u64, Ordering::Relaxed);
        self.feed.push(id.index, changes);
        self.notify_applied(id.index);
        Outcomes { at_ms: at_ms.saturating_add_signed(self.time_offset_ms.load(Ordering::Acquire)), list }
    }

    fn copy_time(&self, state: &State) {
        self.time_offset_ms.store(state.time_offset_ms(), Ordering::Release);
        *lock(&self.has_date_mismatch) = state.follows(DATE_MISMATCH).then(|| state.has_date_mismatch());
    }

    /// Applies an entry that has no requests.
    pub(crate) fn apply_empty(&self, id: LogId, membership: Option<StoredMembership>) {
        {
            let mut current = write(&self.current);
            current.applied = Some(id);
            if let Some(membership) = membership {
                current.membership = membership;
            }
            self.record_digest(&current);
        }
        self.feed.push(id.index, Vec::new());
        self.notify_applied(id.index);
    }

    /// Replaces the state, at start-up or with a received snapshot. `from_cache` says whether it was loaded from the
    /// sled cache.
    pub(crate) fn replace(&self, mut new: AppliedState, from_cache: bool) {
        let index = new.index();
        {
            let mut current = write(&self.current);
            new.state.set_archive_store(current.state.archive_store());
            *current = new;
            self.copy_time(&current.state);
            *lock(&self.touched) = TouchedKeys { needs_rebuild: !from_cache, ..TouchedKeys::default() };
        }
        lock(&self.digests).clear();
        // Assume that the new state has activity that no snapshot covers yet.
        self.last_activity_index.store(index, Ordering::Relaxed);
        self.feed.signal_gap();
        self.notify_applied(index);
    }

    pub(crate) fn set_archive_store(&self, store: Arc<dyn ArchiveStore>) {
        write(&self.current).state.set_archive_store(Some(store));
    }

    pub(crate) fn trim_archive_cache(&self) {
        let is_full = self.read().is_archive_cache_full();
        if is_full {
            write(&self.current).state.trim_archive_cache();
        }
    }

    fn record_digest(&self, current: &AppliedState) {
        let index = current.index();
        if index.is_multiple_of(DIGEST_INTERVAL) {
            let mut digests = lock(&self.digests);
            if digests.len() == DIGESTS_KEPT {
                digests.pop_front();
            }
            digests.push_back((index, current.state.digest()));
        }
    }

    fn notify_applied(&self, index: u64) {
        self.applied.store(index, Ordering::SeqCst);
        if self.waiting.load(Ordering::SeqCst) > 0 {
            let mut waiters = lock(&self.waiters);
            let later = waiters.split_off(&(index + 1, 0));
            let due = std::mem::replace(&mut *waiters, later);
            self.waiting.store(waiters.len(), Ordering::SeqCst);
            drop(waiters);
            for waiter in due.into_values() {
                // The caller may have stopped waiting.
                waiter.send(()).ok();
            }
        }
    }

    /// Waits until an index is applied here.
    pub(crate) async fn wait(&self, index: u64, timeout: Duration) -> Result<(), Error> {
        // Boxed, so that a rarely needed wait does not enlarge the callers' futures.
        if self.applied() >= index { Ok(()) } else { Box::pin(self.register_and_wait(index, timeout)).await }
    }

    async fn register_and_wait(&self, index: u64, timeout: Duration) -> Result<(), Error> {
        let (sender, reached) = oneshot::channel();
        let key = (index, self.next_waiter.fetch_add(1, Ordering::Relaxed));
        {
            let mut waiters = lock(&self.waiters);
            waiters.insert(key, sender);
            self.waiting.store(waiters.len(), Ordering::SeqCst);
        }
        // The index may have been applied between the first check and the registration, in which case nothing would
        // wake this waiter.
        if self.applied.load(Ordering::SeqCst) >= index {
            lock(&self.waiters).remove(&key);
            return Ok(());
        }
        if let Ok(Ok(())) = tokio::time::timeout(timeout, reached).await {
            return Ok(());
        }
        lock(&self.waiters).remove(&key);
        if self.applied() >= index { Ok(()) } else { Err(Error::Behind) }
    }

    /// The state's digest at `index` (by default the applied index), paired with that index. `None` for an index that
    /// is neither the applied one nor among the recorded digests.
    pub(crate) fn digest(&self, index: Option<u64>) -> Option<(u64, u128)> {
        let current = read(&self.current);
        let applied = current.index();
        match index {
            None => Some((applied, current.state.digest())),
            Some(index) if index == applied => Some((applied, current.state.digest())),
            Some(index) => lock(&self.digests).iter().find(|(at, _)| *at == index).copied(),
        }
    }

    /// Returns the number of changes since the last call, and whether the sled cache must be rebuilt. `force_rebuild`
    /// marks the cache for rebuilding first.
    pub fn count_touched(&self, force_rebuild: bool) -> (usize, bool) {
        let mut touched = lock(&self.touched);
        if force_rebuild {
            touched.require_rebuild();
        }
        (std::mem::take(&mut touched.count), touched.needs_rebuild)
    }

    /// A cheap clone of the state, and the keys touched since the last call.
    pub(crate) fn take_touched(&self) -> (AppliedState, TouchedKeys) {
        let current = read(&self.current);
        let touched = std::mem::take(&mut *lock(&self.touched));
        (current.clone(), touched)
    }
}
