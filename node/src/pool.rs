//! Idle connections to other servers, kept for a while so that the next request need not open one.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// By what they may be used for, the one that became idle last at the end.
type Idle<K, C> = BTreeMap<K, Vec<(Instant, C)>>;

pub(crate) struct Pool<K, C> {
    idle_max: Duration,
    idle: Mutex<Idle<K, C>>,
}

impl<K: Ord, C> Pool<K, C> {
    pub(crate) fn new(idle_max: Duration) -> Self {
        Self { idle_max, idle: Mutex::default() }
    }

    fn idle(&self) -> MutexGuard<'_, Idle<K, C>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The server may have closed it meanwhile.
    pub(crate) fn take(&self, key: &K) -> Option<C> {
        let (since, connection) = self.idle().get_mut(key)?.pop()?;
        (since.elapsed() < self.idle_max).then_some(connection)
    }

    pub(crate) fn put(&self, key: K, connection: C) {
        self.idle().entry(key).or_default().push((Instant::now(), connection));
    }

    /// Closes those that have been idle for too long. Never ends.
    pub(crate) async fn close_idle(&self) {
        loop {
            tokio::time::sleep(self.idle_max).await;
            self.idle().retain(|_, idle| {
                idle.retain(|(since, _)| since.elapsed() < self.idle_max);
                !idle.is_empty()
            });
        }
    }
}
