//! This node's index for searching orders by text or state. The first search starts to build it.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::JoinHandle;

use booking::State;
use search::orders::OrderIndex;

/// A search waits for this many archived orders to be indexed, which takes about a quarter of a second.
pub(super) const BACKLOG_MAX: usize = 50_000;

#[derive(Default)]
pub struct SharedOrderIndex {
    index: Mutex<OrderIndex>,
    builder: Mutex<Option<JoinHandle<()>>>,
}

impl SharedOrderIndex {
    fn lock(&self) -> MutexGuard<'_, OrderIndex> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// `None` while it lacks more than `backlog_max` archived orders. It then catches up on a thread that inherits the
    /// caller's priority.
    pub fn get(self: &Arc<Self>, state: &State, backlog_max: usize) -> Option<MutexGuard<'_, OrderIndex>> {
        let mut guard = self.lock();
        let mut builder = self.builder.lock().unwrap_or_else(PoisonError::into_inner);
        builder.take_if(|thread| thread.is_finished());
        if builder.is_some() {
            return None;
        }
        if guard.backlog(state) <= backlog_max {
            return Some(guard);
        }
        let (shared, state, mut index) = (Arc::clone(self), state.clone(), std::mem::take(&mut *guard));
        let started = std::thread::Builder::new().name("order-index".to_owned()).spawn(move || {
            index.catch_up(&state);
            *shared.lock() = index;
        });
        match started {
            Ok(thread) => *builder = Some(thread),
            Err(error) => tracing::warn!(%error, "cannot start a thread for the index of orders"),
        }
        None
    }
}
