//! Records when each API key was last used, at most once an hour. A background task does so, so that requests do not
//! wait.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use booking::command::MarkKeysUsed;
use booking::identity::api_keys::ApiKey;
use booking::ids::KeyId;
use booking::limits;
use tokio::sync::Notify;

use crate::app::{App, idempotent_node_request};

/// Recent uses of API keys on this node, waiting to be recorded in the cluster.
#[derive(Default)]
pub(crate) struct KeyUsage {
    /// When each key's use was last noted, in ms.
    noted: Mutex<BTreeMap<KeyId, u64>>,
    wake: Notify,
}

impl KeyUsage {
    /// Notes a use of the key, unless one was recorded or noted within the last hour.
    pub(crate) fn note(&self, key: &ApiKey, now_ms: u64) {
        if !key.should_record_use(now_ms) {
            return;
        }
        let mut noted = self.noted.lock().unwrap_or_else(PoisonError::into_inner);
        let is_noted = noted.get(&key.id).is_some_and(|at_ms| at_ms.abs_diff(now_ms) < limits::KEY_USAGE_INTERVAL_MS);
        if !is_noted {
            noted.insert(key.id, now_ms);
            self.wake.notify_one();
        }
    }
}

/// The background task that records key usage in the cluster.
pub(crate) async fn record_usage(app: &App) -> ! {
    loop {
        app.http.key_usage.wake.notified().await;
        let now_ms = app.now_ms();
        let keys: Vec<KeyId> = {
            let state = app.cluster.state();
            let mut noted = app.http.key_usage.noted.lock().unwrap_or_else(PoisonError::into_inner);
            noted.retain(|_, at_ms| at_ms.abs_diff(now_ms) < limits::KEY_USAGE_INTERVAL_MS);
            let needs_recording = |id: &&KeyId| state.api_key(**id).is_some_and(|key| key.should_record_use(now_ms));
            noted.keys().filter(needs_recording).copied().collect()
        };
        if keys.is_empty() {
            continue;
        }
        let request = idempotent_node_request(MarkKeysUsed(keys));
        // After a failure, the uses are recorded along with the next key's, or within the hour.
        drop(app.cluster.propose(None, request).await);
    }
}
