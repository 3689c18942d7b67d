//! A value that takes some work to find out, shared by all who ask for it at about the same time. However often metrics
//! are requested, that work is done at most twice a second.

use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::Instant;

const KEPT_FOR: Duration = Duration::from_millis(500);

pub(super) struct Recent<T>(Mutex<Option<(Instant, T)>>);

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self(Mutex::new(None))
    }
}

impl<T: Clone> Recent<T> {
    /// The last value if it is recent, otherwise the result of `find`.
    pub(super) async fn get(&self, find: impl Future<Output = T>) -> T {
        let mut last = self.0.lock().await;
        match &*last {
            Some((at, value)) if at.elapsed() < KEPT_FOR => value.clone(),
            _ => {
                let value = find.await;
                *last = Some((Instant::now(), value.clone()));
                value
            }
        }
    }
}
