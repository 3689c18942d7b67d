//! When this node synced and applied its latest log entries, and when a request was proposed: what traces are made of.
//! Nothing about traces travels with a request. Whoever traced one asks the nodes afterwards for the times of its entry.
//! Until it is switched on, it costs one atomic load for each entry.

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::sync::{Mutex, OnceLock};

use tokio::time::Instant;

use crate::sync::lock;

/// Entries that are remembered: several seconds of the busiest log.
const KEPT: u64 = 16_384;
/// Proposals of one request that are remembered. Nearly all make one.
const PROPOSED_MAX: usize = 8;

/// When something began and ended.
pub type Stretch = (Instant, Instant);

/// What this node did with one entry.
#[derive(Debug, Clone, Copy, Default)]
pub struct EntryTimes {
    index: u64,
    /// From handing it to the log until it was on the disk.
    pub sync: Option<Stretch>,
    /// Applying it.
    pub apply: Option<Stretch>,
}

/// See the module.
#[derive(Default)]
pub(crate) struct Timeline(OnceLock<Mutex<Vec<EntryTimes>>>);

impl Timeline {
    pub(crate) fn switch_on(&self) {
        self.0.get_or_init(|| Mutex::new(vec![EntryTimes::default(); KEPT as usize]));
    }

    /// The time, if anybody wants it.
    pub(crate) fn now(&self) -> Option<Instant> {
        self.0.get().map(|_| Instant::now())
    }

    fn note(&self, indexes: RangeInclusive<u64>, with: impl Fn(&mut EntryTimes)) {
        let Some(mut entries) = self.0.get().map(lock) else { return };
        for index in indexes {
            if let Some(times) = entries.get_mut((index % KEPT) as usize) {
                if times.index != index {
                    *times = EntryTimes { index, ..EntryTimes::default() };
                }
                with(times);
            }
        }
    }

    pub(crate) fn synced(&self, indexes: RangeInclusive<u64>, began: Instant) {
        let stretch = self.now().map(|ended| (began, ended));
        self.note(indexes, |times| times.sync = stretch);
    }

    pub(crate) fn applied(&self, index: u64, began: Option<Instant>) {
        let stretch = began.zip(self.now());
        self.note(index..=index, |times| times.apply = stretch);
    }

    pub(crate) fn of(&self, index: u64) -> Option<EntryTimes> {
        lock(self.0.get()?).get((index % KEPT) as usize).filter(|times| times.index == index).copied()
    }
}

/// One call of [`crate::Cluster::propose`].
#[derive(Debug, Clone, Copy)]
pub struct Proposed {
    /// From the call until it returned.
    pub took: Stretch,
    /// The index of its entry; none if it failed.
    pub index: Option<u64>,
    /// The leader, as this node saw it at the end.
    pub leader: Option<u64>,
}

tokio::task_local! {
    static PROPOSED: RefCell<Vec<Proposed>>;
}

/// Runs a future, and tells what it proposed. The timeline must be on.
pub async fn with_proposals<T>(future: impl Future<Output = T>) -> (T, Vec<Proposed>) {
    PROPOSED.scope(RefCell::default(), async { (future.await, PROPOSED.with(RefCell::take)) }).await
}

/// Notes a proposal, if it was made within [`with_proposals`].
pub(crate) fn note_proposal(proposed: impl FnOnce() -> Proposed) {
    let note = |all: &RefCell<Vec<Proposed>>| {
        let mut all = all.borrow_mut();
        if all.len() < PROPOSED_MAX {
            all.push(proposed());
        }
    };
    PROPOSED.try_with(note).ok();
}
