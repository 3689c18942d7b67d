//! This node's copy of the state: readers, waiters for an index, digests, keys that the copy in sled still lacks.
//! Not how entries get here (`machine`), nor what they mean (`booking`).

use std::collections::{BTreeMap, VecDeque};
use std::ops::Deref;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Mutex, RwLock, RwLockReadGuard};
use std::time::Duration;

use booking::{Change, Position, Proposal, Request, State};
use tokio::sync::oneshot;

use crate::error::Error;
use crate::feed::Feed;
use crate::sync::{lock, read, write};
use crate::touched::Touched;
use crate::types::{LogId, Outcome, Outcomes, StoredMembership};

/// Every so many-th index a digest is remembered.
const DIGEST_EVERY: u64 = 1_024;
/// So many of them.
const DIGESTS_KEPT: usize = 256;

/// The state at an applied index.
#[derive(Clone, Default)]
pub(crate) struct Held {
    pub(crate) state: State,
    pub(crate) applied: Option<LogId>,
    pub(crate) membership: StoredMembership,
}

impl Held {
    pub(crate) fn index(&self) -> u64 {
        self.applied.map_or(0, |id| id.index)
    }
}

/// The state at one applied index, for reading: short, never across an await, and never two at a time in one thread: the
/// second waits for whoever wants to write, who waits for the first.
pub struct StateGuard<'a> {
    held: RwLockReadGuard<'a, Held>,
    _reader: Reader,
}

/// Somebody who reads a state. Where assertions are checked, the second one in a thread ends it: else it would stand still only
/// now and then, and take the whole node with it.
struct Reader(#[cfg(debug_assertions)] usize);

#[cfg(debug_assertions)]
thread_local! {
    /// Addresses of the states that this thread reads: tests have several nodes in one.
    static READ_HERE: std::cell::RefCell<Vec<usize>> = const { std::cell::RefCell::new(Vec::new()) };
}

#[cfg(debug_assertions)]
impl Reader {
    fn of(lock: &RwLock<Held>) -> Self {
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
    fn of(_: &RwLock<Held>) -> Self {
        Self()
    }
}

impl StateGuard<'_> {
    /// The applied index that the state reflects; 0 before the first entry.
    pub fn index(&self) -> u64 {
        self.held.index()
    }
}

impl Deref for StateGuard<'_> {
    type Target = State;
    fn deref(&self) -> &State {
        &self.held.state
    }
}

/// See the module.
pub struct Replica {
    held: RwLock<Held>,
    applied: AtomicU64,
    /// Index of the last entry in which somebody asked for something: in all others only time passed.
    news: AtomicU64,
    waiting: AtomicUsize,
    waiters: Mutex<BTreeMap<(u64, u64), oneshot::Sender<()>>>,
    next_waiter: AtomicU64,
    digests: Mutex<VecDeque<(u64, u128)>>,
    touched: Mutex<Touched>,
    /// Whether anybody takes touched keys.
    copied: bool,
    pub(crate) feed: Feed,
    pub(crate) entries: AtomicU64,
    pub(crate) requests: AtomicU64,
}

impl Replica {
    pub fn new(copied: bool) -> Self {
        Self {
            held: RwLock::default(),
            applied: AtomicU64::new(0),
            news: AtomicU64::new(0),
            waiting: AtomicUsize::new(0),
            waiters: Mutex::default(),
            next_waiter: AtomicU64::new(0),
            digests: Mutex::default(),
            touched: Mutex::default(),
            copied,
            feed: Feed::new(),
            entries: AtomicU64::new(0),
            requests: AtomicU64::new(0),
        }
    }

    pub fn read(&self) -> StateGuard<'_> {
        let reader = Reader::of(&self.held);
        StateGuard { held: read(&self.held), _reader: reader }
    }

    /// A cheap copy of all of it.
    pub(crate) fn held(&self) -> Held {
        self.read().held.clone()
    }

    pub(crate) fn applied(&self) -> u64 {
        self.applied.load(Ordering::Acquire)
    }

    /// See the field.
    pub(crate) fn news(&self) -> u64 {
        self.news.load(Ordering::Relaxed)
    }

    /// Applies the requests of one entry.
    pub fn apply(&self, id: LogId, at_ms: u64, requests: Vec<Request>) -> Outcomes {
        let mut list = Vec::with_capacity(requests.len());
        let mut changes: Vec<Change> = Vec::with_capacity(3 * requests.len());
        let count = requests.len() as u64;
        if requests.iter().any(|request| !request.command.is_time()) {
            self.news.store(id.index, Ordering::Relaxed);
        }
        {
            let mut held = write(&self.held);
            // Under the same lock: whoever copies the state gets the keys that belong to it.
            let mut touched = self.copied.then(|| lock(&self.touched));
            for (offset, request) in (0_u32..).zip(requests) {
                let position = Position { index: id.index, offset };
                let applied = held.state.apply(position, &Proposal { at_ms, request });
                list.push(Outcome { replayed: applied.replayed, reply: applied.reply });
                changes.extend(applied.changes);
                if let Some(touched) = &mut touched {
                    touched.note(&applied.touched);
                    if applied.touched_all {
                        touched.give_up();
                    }
                }
            }
            held.applied = Some(id);
            self.remember(&held);
        }
        self.entries.fetch_add(1, Ordering::Relaxed);
        self.requests.fetch_add(count, Ordering::Relaxed);
        self.feed.push(id.index, changes);
        self.reached(id.index);
        Outcomes { at_ms, list }
    }

    /// Takes note of an entry without requests.
    pub(crate) fn pass(&self, id: LogId, membership: Option<StoredMembership>) {
        {
            let mut held = write(&self.held);
            held.applied = Some(id);
            if let Some(membership) = membership {
                held.membership = membership;
            }
            self.remember(&held);
        }
        self.feed.push(id.index, Vec::new());
        self.reached(id.index);
    }

    /// Puts another state in place: at start, or from a received snapshot. `copied`: it came from the copy in sled.
    pub(crate) fn replace(&self, new: Held, copied: bool) {
        let index = new.index();
        {
            let mut held = write(&self.held);
            *held = new;
            *lock(&self.touched) = Touched { all: !copied, ..Touched::default() };
        }
        lock(&self.digests).clear();
        // Whether anything in it is new is not known.
        self.news.store(index, Ordering::Relaxed);
        self.feed.jump();
        self.reached(index);
    }

    fn remember(&self, held: &Held) {
        let index = held.index();
        if index.is_multiple_of(DIGEST_EVERY) {
            let mut digests = lock(&self.digests);
            if digests.len() == DIGESTS_KEPT {
                digests.pop_front();
            }
            digests.push_back((index, held.state.digest()));
        }
    }

    fn reached(&self, index: u64) {
        self.applied.store(index, Ordering::SeqCst);
        if self.waiting.load(Ordering::SeqCst) > 0 {
            let mut waiters = lock(&self.waiters);
            let later = waiters.split_off(&(index + 1, 0));
            let due = std::mem::replace(&mut *waiters, later);
            self.waiting.store(waiters.len(), Ordering::SeqCst);
            drop(waiters);
            for waiter in due.into_values() {
                // Whoever gave up waiting is gone.
                waiter.send(()).ok();
            }
        }
    }

    /// Waits until an index is applied here.
    pub(crate) async fn wait(&self, index: u64, within: Duration) -> Result<(), Error> {
        // Boxed, so that callers' futures have no room for a wait that is seldom needed.
        if self.applied() >= index { Ok(()) } else { Box::pin(self.register_and_wait(index, within)).await }
    }

    async fn register_and_wait(&self, index: u64, within: Duration) -> Result<(), Error> {
        let (sender, reached) = oneshot::channel();
        let key = (index, self.next_waiter.fetch_add(1, Ordering::Relaxed));
        {
            let mut waiters = lock(&self.waiters);
            waiters.insert(key, sender);
            self.waiting.store(waiters.len(), Ordering::SeqCst);
        }
        // Applied between the first look and the registration: `reached` may have missed us.
        if self.applied.load(Ordering::SeqCst) >= index {
            lock(&self.waiters).remove(&key);
            return Ok(());
        }
        if let Ok(Ok(())) = tokio::time::timeout(within, reached).await {
            return Ok(());
        }
        lock(&self.waiters).remove(&key);
        if self.applied() >= index { Ok(()) } else { Err(Error::Behind) }
    }

    /// Digest at an index: the applied one, or a remembered one.
    pub(crate) fn digest(&self, index: Option<u64>) -> Option<(u64, u128)> {
        let held = read(&self.held);
        let applied = held.index();
        match index {
            None => Some((applied, held.state.digest())),
            Some(index) if index == applied => Some((applied, held.state.digest())),
            Some(index) => lock(&self.digests).iter().find(|(at, _)| *at == index).copied(),
        }
    }

    /// How many changes there were since the last call, and whether everything has to be copied. `give_up`: it has to.
    pub fn count_touched(&self, give_up: bool) -> (usize, bool) {
        let mut touched = lock(&self.touched);
        if give_up {
            touched.give_up();
        }
        (std::mem::take(&mut touched.count), touched.all)
    }

    /// A cheap copy of the state, and the keys touched since the last one.
    pub(crate) fn take_touched(&self) -> (Held, Touched) {
        let held = read(&self.held);
        let touched = std::mem::take(&mut *lock(&self.touched));
        (held.clone(), touched)
    }
}
