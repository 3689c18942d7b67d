//! This node's index for searching orders by text. The first search starts to build it.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use booking::State;
use search::orders::OrderIndex;

/// A search waits for this many archived orders to be indexed, which takes about a quarter of a second.
const BACKLOG_MAX: usize = 50_000;

#[derive(Default)]
pub(crate) struct SharedOrderIndex {
    index: Mutex<OrderIndex>,
    is_building: AtomicBool,
}

impl SharedOrderIndex {
    fn lock(&self) -> MutexGuard<'_, OrderIndex> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// `None` while it is far behind the state. It then catches up on a thread that inherits the caller's priority.
    pub(super) fn get(self: &Arc<Self>, state: &State) -> Option<MutexGuard<'_, OrderIndex>> {
        let mut guard = self.lock();
        if self.is_building.load(Ordering::Relaxed) {
            return None;
        }
        if guard.backlog(state) <= BACKLOG_MAX {
            return Some(guard);
        }
        let (shared, state, mut index) = (Arc::clone(self), state.clone(), std::mem::take(&mut *guard));
        let started = std::thread::Builder::new().name("order-index".to_owned()).spawn(move || {
            index.catch_up(&state);
            *shared.lock() = index;
            shared.is_building.store(false, Ordering::Relaxed);
        });
        match started {
            Ok(_) => self.is_building.store(true, Ordering::Relaxed),
            Err(error) => tracing::warn!(%error, "cannot start a thread for the index of orders"),
        }
        None
    }
}
