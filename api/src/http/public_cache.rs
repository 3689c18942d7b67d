//! Responses that are the same for every visitor, such as the home page.
//!
//! One is used again while nothing has been applied and the second has not ended. In a rush something is applied all
//! the time, so a response that is in high demand may also be up to 100 ms old, as it may be on a node that lags.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use axum::http::HeaderMap;
use tokio::time::Instant;

use crate::http::headers::MIN_LOG_INDEX;
use crate::http::response::ApiResponse;

const ENTRIES_MAX: usize = 128;
const BODY_BYTES_MAX: usize = 256 << 10;
/// A response is in high demand after this many requests within the second.
const HIGH_DEMAND: u32 = 50;
const STALE_MAX: Duration = Duration::from_millis(100);

/// What a response was made from. Read it before making the response.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Validity {
    pub(crate) applied: u64,
    pub(crate) search_index: u64,
    /// Of cluster time.
    pub(crate) second: u64,
}

struct Entry {
    validity: Validity,
    made_at: Instant,
    requests: u32,
    response: ApiResponse,
}

#[derive(Default)]
pub(crate) struct PublicCache(Mutex<HashMap<String, Entry>>);

impl PublicCache {
    pub(crate) fn get(&self, key: &str, validity: Validity, headers: &HeaderMap) -> Option<ApiResponse> {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let entry = entries.get_mut(key).filter(|entry| entry.validity.second == validity.second)?;
        entry.requests = entry.requests.saturating_add(1);
        let may_be_stale = entry.requests > HIGH_DEMAND && !headers.contains_key(MIN_LOG_INDEX);
        (entry.validity == validity || (may_be_stale && entry.made_at.elapsed() < STALE_MAX)).then(|| {
            entry.response.precompress();
            entry.response.clone()
        })
    }

    pub(crate) fn put(&self, key: String, validity: Validity, response: &ApiResponse) {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.retain(|_, entry| entry.validity.second == validity.second);
        let requests = entries.remove(&key).map_or(0, |old| old.requests);
        if entries.len() < ENTRIES_MAX && response.body_len() <= BODY_BYTES_MAX {
            entries.insert(key, Entry { validity, made_at: Instant::now(), requests, response: response.clone() });
        }
    }
}
