//! `Search`, the public handle. It queues changes for the indexer, serves searches from the newest generation, and
//! reports metrics.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::thread::JoinHandle;

use booking::Change;
use booking::ids::OrganizationId;
use tantivy::Searcher;

use crate::analyzer::Analyzer;
use crate::availability::{AvailabilityCache, ReadState};
use crate::cache::{Cache, DEPENDENCIES_MAX, Validity};
use crate::event_table::EventTable;
use crate::find::{ResultPage, SearchContext, Viewer};
use crate::indexer::Indexer;
use crate::query::{Query, SuggestQuery};
use crate::queue::Queue;
use crate::suggest::{self, Suggestion};
use crate::text_index::SchemaFields;

const MINUTE_MS: u64 = 60_000;

/// An immutable view for searches: the documents and the event table as of one commit.
#[derive(Default)]
pub(crate) struct Generation {
    pub(crate) number: u64,
    pub(crate) index: u64,
    /// Whether the text index is being updated from the feed. False for an index with an old format or a failed write,
    /// which is only searched.
    pub(crate) current: bool,
    pub(crate) text: Option<(Searcher, SchemaFields)>,
    pub(crate) table: EventTable,
}

/// The state shared by the indexer and searches.
pub(crate) struct Shared {
    pub(crate) read_state: ReadState,
    pub(crate) queue: Queue,
    live: RwLock<Arc<Generation>>,
    availability: AvailabilityCache,
    results: Cache<(Query, Option<OrganizationId>), ResultPage>,
    suggestions: Cache<SuggestQuery, Vec<Suggestion>>,
    pub(crate) resyncs: AtomicU64,
    pub(crate) rebuilds: AtomicU64,
    pub(crate) bytes: AtomicU64,
}

impl Shared {
    pub(crate) fn live(&self) -> Arc<Generation> {
        self.live.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn publish(&self, mut generation: Generation) {
        let mut live = self.live.write().unwrap_or_else(PoisonError::into_inner);
        generation.number = live.number + 1;
        *live = Arc::new(generation);
    }

    /// Whether at least one full resync with the state has been done.
    pub(crate) fn has_resynced(&self) -> bool {
        self.resyncs.load(Ordering::Relaxed) > 0
    }

    /// Clears all caches, which are invalid once the state has been replaced.
    pub(crate) fn clear_caches(&self) {
        self.availability.clear();
        self.results.clear();
        self.suggestions.clear();
    }
}

/// The index is still being built. Searches without text work sooner, as soon as the events have been read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("this node is still building its search index")]
pub struct NotReady;

/// The search index's counters and gauges, for monitoring.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Metrics {
    /// Log index that searches reflect.
    pub index: u64,
    /// How many log entries the index is behind the feed.
    pub lag: u64,
    /// The number of indexed events.
    pub documents: u64,
    /// Records waiting to be reindexed.
    pub queue: u64,
    /// Bytes of the index on disk.
    pub bytes: u64,
    /// The number of full resyncs with the state since start-up.
    pub resyncs: u64,
    /// The number of completed index rebuilds since start-up.
    pub rebuilds: u64,
    /// Whether text search is available.
    pub ready: bool,
    pub cache_hits: u64,
    pub cache_misses: u64,
    /// The number of cached result pages and suggestion lists.
    pub cache_entries: u64,
    /// The approximate size of the caches.
    pub cache_bytes: u64,
}

/// A node's search index. Dropping it stops the indexer thread and waits for that thread to end.
pub struct Search {
    shared: Arc<Shared>,
    indexer: Mutex<Option<JoinHandle<()>>>,
}

impl Drop for Search {
    fn drop(&mut self) {
        self.shared.queue.stop();
        let indexer = self.indexer.lock().unwrap_or_else(PoisonError::into_inner).take();
        if indexer.is_some_and(|indexer| indexer.join().is_err()) {
            tracing::error!("the thread that maintains the search index panicked");
        }
    }
}

impl Search {
    /// Opens the index in its own folder, or in memory for `None`, and starts the indexer. `read_state` gives brief
    /// access to the state. An unusable index is rebuilt, so this fails only if the thread cannot be started.
    ///
    /// Subscribe to the feed first, then call this, then pass the changes on. Earlier changes are read from the state.
    pub fn start(folder: Option<PathBuf>, read_state: ReadState) -> std::io::Result<Self> {
        let shared = Arc::new(Shared {
            read_state,
            queue: Queue::default(),
            live: RwLock::new(Arc::new(Generation::default())),
            availability: AvailabilityCache::default(),
            results: Cache::default(),
            suggestions: Cache::default(),
            resyncs: AtomicU64::new(0),
            rebuilds: AtomicU64::new(0),
            bytes: AtomicU64::new(0),
        });
        let run_indexer = {
            let shared = shared.clone();
            move || Indexer::run(&shared, folder.as_deref())
        };
        let indexer = std::thread::Builder::new().name("search".to_owned()).spawn(run_indexer)?;
        Ok(Self { shared, indexer: Mutex::new(Some(indexer)) })
    }

    /// Queues the changes of an applied log entry. Cheap, and never waits for the indexer.
    pub fn record_changes(&self, index: u64, changes: &[Change]) {
        self.shared.queue.record(index, changes);
    }

    /// Requests a full resync, because changes were missed or the state was replaced.
    pub fn request_resync(&self) {
        // Clear the caches now. The resync clears them again, because a search may be in progress.
        self.shared.clear_caches();
        self.shared.queue.request_resync();
    }

    /// The log index up to which searches reflect all changes.
    pub fn index(&self) -> u64 {
        // Read the backlog first: if all queued work has been published, a generation that is read afterwards includes
        // every change up to `backlog.index`.
        let backlog = self.shared.queue.backlog();
        let live = self.shared.live();
        if backlog.is_done && live.current { live.index.max(backlog.index) } else { live.index }
    }

    /// Whether the events have been read since start-up. Until then, every search fails with [`NotReady`].
    pub fn has_started(&self) -> bool {
        self.shared.live().number > 0
    }

    /// Runs a search, and also returns the log index that the results reflect. `staff_of` is the organization whose
    /// unpublished events the caller may see, and `now_ms` is cluster time.
    pub fn find(
        &self,
        query: &Query,
        staff_of: Option<OrganizationId>,
        now_ms: u64,
    ) -> Result<(Arc<ResultPage>, u64), NotReady> {
        if !self.has_started() {
            return Err(NotReady);
        }
        let index = self.index();
        let generation = self.shared.live();
        let minute_ms = now_ms - now_ms % MINUTE_MS;
        let validity = Validity { generation: generation.number, minute_ms };
        let key = (query.clone(), staff_of);
        let unchanged = |dependencies: &[_]| AvailabilityCache::are_unchanged(&self.shared.read_state, dependencies);
        if let Some(found) = self.shared.results.get(&key, validity, unchanged) {
            // A valid cached result equals a fresh one, so it reflects the current index.
            return Ok((found, index));
        }
        let table = &generation.table;
        let terms = crate::matching::query_terms(&mut Analyzer::new(), &query.text);
        let context = SearchContext {
            query,
            viewer: Viewer { staff_of, now_ms: minute_ms },
            lexicon: &table.lexicon,
            rows: &table.rows,
            read_state: &self.shared.read_state,
            availability: &self.shared.availability,
        };
        let (found, dependencies) = if terms.is_empty() {
            context.build_results(table.rows.iter().map(|entry| (entry, 0.0)), &terms, DEPENDENCIES_MAX)
        } else {
            let (searcher, fields) = generation.text.as_ref().ok_or(NotReady)?;
            let (matches, partial) = crate::matching::find_matches(searcher, fields, &terms).map_err(|error| {
                tracing::error!(%error, "a search failed");
                NotReady
            })?;
            let entries = matches.into_iter().filter_map(|(number, score)| Some((table.rows.get(number)?, score)));
            let (mut found, dependencies) = context.build_results(entries, &terms, DEPENDENCIES_MAX);
            found.partial = partial;
            (found, dependencies)
        };
        let found = Arc::new(found);
        if let Some(dependencies) = dependencies {
            let size_bytes = found.size_bytes();
            self.shared.results.put(key, validity, found.clone(), dependencies, size_bytes);
        }
        Ok((found, index))
    }

    /// Suggests publicly visible titles, venues, cities and categories.
    pub fn suggest(&self, query: &SuggestQuery, now_ms: u64) -> Result<Arc<Vec<Suggestion>>, NotReady> {
        let generation = self.shared.live();
        let validity = Validity { generation: generation.number, minute_ms: now_ms - now_ms % MINUTE_MS };
        if let Some(found) = self.shared.suggestions.get(query, validity, |_| true) {
            return Ok(found);
        }
        let (searcher, fields) = generation.text.as_ref().ok_or(NotReady)?;
        let found = suggest::suggest(searcher, fields, &generation.table, query, validity.minute_ms);
        let found = Arc::new(found.map_err(|error| {
            tracing::error!(%error, "cannot find suggestions");
            NotReady
        })?);
        let size_bytes = found.iter().map(|s| s.text.len() + 80).sum();
        self.shared.suggestions.put(query.clone(), validity, found.clone(), Vec::new(), size_bytes);
        Ok(found)
    }

    pub fn metrics(&self) -> Metrics {
        let backlog = self.shared.queue.backlog();
        let live = self.shared.live();
        let get = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        let ([hits, misses, entries, bytes], suggestion_counts) =
            (self.shared.results.counts(), self.shared.suggestions.counts());
        let index = self.index();
        Metrics {
            index,
            lag: backlog.index.saturating_sub(index),
            documents: live.table.len() as u64,
            queue: backlog.queued_ids as u64,
            bytes: get(&self.shared.bytes),
            resyncs: get(&self.shared.resyncs),
            rebuilds: get(&self.shared.rebuilds),
            ready: live.text.is_some(),
            cache_hits: hits + suggestion_counts[0],
            cache_misses: misses + suggestion_counts[1],
            cache_entries: entries + suggestion_counts[2],
            cache_bytes: bytes + suggestion_counts[3],
        }
    }
}
