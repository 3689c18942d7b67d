//! The indexer: a low-priority thread that takes queued changes, reads those records from the state, and commits them.
//! It commits at most four times per second, because every commit syncs. Nothing waits for it: applying a log entry
//! only queues ids, and searches use the last generation.
//!
//! At start-up, the event table is built from the state, and each document's text hash is compared with its event's.
//! Documents that differ are rewritten, and those of deleted events are removed. So it does not matter what the index
//! missed, or whether it is ahead of the state after a backup was restored.
//!
//! After damage, a deleted folder or a change of format, a new index is built next to the old one. The old one serves
//! searches for as long as it can, and is replaced when the new one is complete.

use std::collections::{BTreeSet, HashMap};
use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::ids::{EventId, VenueId};

use crate::analyzer::Analyzer;
use crate::availability::SaleLayouts;
use crate::event_table::{EventRecords, EventTable};
use crate::folder;
use crate::queue::{PendingChanges, Wakeup};
use crate::search::{Generation, Shared};
use crate::text_index::{CommitPayload, IndexError, TextIndex};

/// Shortest time between two commits.
const COMMIT_INTERVAL_MIN: Duration = Duration::from_millis(250);
/// How often an idle indexer checks that its folder still exists.
const IDLE_TIMEOUT: Duration = Duration::from_secs(1);
/// The delay before retrying after a failed rebuild or a panic.
const RETRY_DELAY: Duration = Duration::from_secs(10);
/// Events read per lock of the state.
const BATCH: usize = 64;
/// Documents written to a new index before the queue is checked again.
const REBUILD_BATCH: u32 = 500;
/// Lower priority than ordinary threads, so that sales come first.
const NICENESS: i32 = 10;

/// A new index that is being built.
struct Rebuild {
    text: TextIndex,
    /// Documents with lower numbers have been written.
    next_number: u32,
    /// Documents that changed during the rebuild, and are written again at its end.
    dirty: BTreeSet<u32>,
}

pub(crate) struct Indexer {
    shared: Arc<Shared>,
    folder: Option<PathBuf>,
    analyzer: Analyzer,
    layouts: SaleLayouts,
    table: EventTable,
    numbers: HashMap<EventId, u32>,
    /// The document numbers of the events at each venue.
    events_by_venue: HashMap<VenueId, BTreeSet<u32>>,
    /// The text hash of each indexed document.
    text_hashes: HashMap<u32, u64>,
    text: Option<TextIndex>,
    /// Whether `text` is updated with changes.
    writable: bool,
    /// Whether `text` has changes that are not committed yet.
    uncommitted: bool,
    rebuild: Option<Rebuild>,
    index: u64,
}

impl Indexer {
    fn new(shared: Arc<Shared>, folder: Option<PathBuf>) -> Self {
        Self {
            shared,
            folder,
            analyzer: Analyzer::new(),
            layouts: SaleLayouts::default(),
            table: EventTable::default(),
            numbers: HashMap::new(),
            events_by_venue: HashMap::new(),
            text_hashes: HashMap::new(),
            text: None,
            writable: true,
            uncommitted: false,
            rebuild: None,
            index: 0,
        }
    }

    /// Maintains the index until it is stopped. Restarts after a panic, because search must never take down a node.
    pub(crate) fn run(shared: &Arc<Shared>, folder: Option<&Path>) {
        let run_once = || Self::new(shared.clone(), folder.map(Path::to_owned)).run_loop();
        while std::panic::catch_unwind(AssertUnwindSafe(run_once)).is_err() {
            tracing::error!("the thread that maintains the search index panicked and starts again");
            shared.queue.pause(RETRY_DELAY);
        }
    }

    fn run_loop(mut self) {
        // tantivy's threads are spawned from this one and inherit its priority.
        platform::set_thread_niceness(NICENESS);
        self.open();
        loop {
            let timeout = if self.rebuild.is_some() { Duration::ZERO } else { IDLE_TIMEOUT };
            let changed = match self.shared.queue.take(timeout) {
                Wakeup::Stop => return,
                Wakeup::Changed(changed) => Some(changed),
                Wakeup::Idle => None,
            };
            let mut wrote = changed.is_some();
            if let Some(changed) = changed {
                self.apply_changes(changed);
            } else if self.text.as_ref().is_some_and(TextIndex::is_folder_missing) && self.writable {
                self.stop_writing(&IndexError::Invalid("its folder is gone".to_owned()));
            }
            if self.rebuild.is_some() {
                wrote |= self.rebuild_step();
            } else if self.text.is_none() || !self.writable {
                self.begin_rebuild();
            }
            if wrote {
                self.publish();
                self.shared.queue.pause(COMMIT_INTERVAL_MIN);
            }
        }
    }

    fn open(&mut self) {
        let opened = self.folder.as_deref().and_then(folder::open);
        if let Some((text, _, documents, outdated)) = opened {
            for document in documents {
                self.numbers.insert(document.event, document.number);
                self.text_hashes.insert(document.number, document.text_hash);
            }
            self.text = Some(text);
            self.writable = !outdated;
        }
        let numbers: Vec<u32> = self.numbers.values().copied().collect();
        for number in numbers {
            self.table.set(number, None);
        }
        self.shared.queue.request_resync();
        if self.text.is_none() || !self.writable {
            self.begin_rebuild();
        }
    }

    /// Updates the event table and the documents for the changed records.
    fn apply_changes(&mut self, changed: PendingChanges) {
        let mut events: BTreeSet<EventId> = changed.events;
        if changed.full_resync {
            self.shared.clear_caches();
            let mut applied_index = 0;
            (self.shared.read_state)(&mut |index, state| {
                applied_index = index;
                events = state.events().map(|event| event.id).collect();
            });
            self.index = applied_index;
            self.shared.resyncs.fetch_add(1, Ordering::Relaxed);
            // Include the known events, so that those that were deleted from the state are removed.
            events.extend(self.numbers.keys());
        } else {
            self.index = self.index.max(changed.index);
        }
        (self.shared.read_state)(&mut |_, state| {
            events.extend(changed.showtimes.iter().filter_map(|id| state.showtime(*id)).map(|s| s.event));
        });
        for number in changed.venues.iter().filter_map(|id| self.events_by_venue.get(id)).flatten() {
            events.extend(self.table.get(*number).map(|entry| entry.event.id));
        }
        let events: Vec<EventId> = events.into_iter().collect();
        for batch in events.chunks(BATCH) {
            let mut records = Vec::with_capacity(batch.len());
            (self.shared.read_state)(&mut |_, state| {
                records = batch.iter().map(|id| EventRecords::from_state(state, *id)).collect();
            });
            for (id, records) in batch.iter().zip(records) {
                self.update(*id, records);
            }
        }
    }

    /// Updates one event, or removes it if `records` is `None`.
    fn update(&mut self, id: EventId, records: Option<EventRecords>) {
        let number = match self.numbers.get(&id) {
            Some(number) => *number,
            None if records.is_none() => return,
            None => self.table.rows.next_number(),
        };
        let entry = records
            .map(|records| Arc::new(self.table.build_entry(&mut self.analyzer, &mut self.layouts, number, records)));
        for (indexed, is_added) in [(self.table.get(number), false), (entry.as_ref(), true)] {
            for indexed in indexed.into_iter().flat_map(|entry| &entry.showtimes) {
                let venue_events = self.events_by_venue.entry(indexed.venue.id).or_default();
                if is_added {
                    venue_events.insert(number)
                } else {
                    venue_events.remove(&number)
                };
            }
        }
        let text_hash = entry.as_ref().map(|entry| entry.stamp);
        self.table.set(number, entry.clone());
        if entry.is_some() {
            self.numbers.insert(id, number);
        } else {
            self.numbers.remove(&id);
        }
        if self.text_hashes.get(&number).copied() == text_hash {
            return;
        }
        match text_hash {
            Some(text_hash) => drop(self.text_hashes.insert(number, text_hash)),
            None => drop(self.text_hashes.remove(&number)),
        }
        if let Some(rebuild) = &mut self.rebuild {
            rebuild.dirty.insert(number);
        }
        if !self.writable {
            return;
        }
        let Some(text) = &mut self.text else { return };
        self.uncommitted = true;
        let written = if let Some(entry) = &entry {
            text.put(&mut self.analyzer, entry)
        } else {
            text.remove(number);
            Ok(())
        };
        if let Err(error) = written {
            self.stop_writing(&error);
        }
    }

    fn payload(&self) -> CommitPayload {
        let mut epoch = 0;
        (self.shared.read_state)(&mut |_, state| epoch = state.meta().epoch);
        CommitPayload { index: self.index, epoch }
    }

    /// Commits pending writes, and publishes a new generation to searches.
    fn publish(&mut self) {
        if self.writable && std::mem::take(&mut self.uncommitted) {
            let payload = self.payload();
            if let Some(text) = &mut self.text
                && let Err(error) = text.commit(payload)
            {
                self.stop_writing(&error);
            }
        }
        // A text index that is not being updated keeps reporting the log index of the previous generation.
        let current = self.writable && self.text.is_some();
        let index = if current { self.index } else { self.shared.live().index };
        self.shared.publish(Generation {
            number: 0,
            index,
            current,
            text: self.text.as_ref().map(|text| (text.searcher(), text.fields)),
            table: self.table.clone(),
        });
        self.shared.queue.mark_published();
        let bytes = self.text.as_ref().map_or(0, TextIndex::bytes);
        self.shared.bytes.store(bytes, Ordering::Relaxed);
    }

    /// Stops writing to the index after an error. The index still serves searches until a rebuild replaces it.
    fn stop_writing(&mut self, error: &IndexError) {
        tracing::error!(%error, "cannot write the search index; it is rebuilt");
        self.writable = false;
        self.rebuild = None;
    }

    fn begin_rebuild(&mut self) {
        if let Some(folder) = &self.folder {
            // Delete the leftovers of earlier attempts.
            folder::keep_only(folder, self.text.as_ref().and_then(|text| text.folder.as_deref()));
        }
        let path = self.folder.as_deref().map(folder::next_path);
        match TextIndex::create(path.as_deref()) {
            Ok(text) => self.rebuild = Some(Rebuild { text, next_number: 0, dirty: BTreeSet::new() }),
            Err(error) => {
                tracing::error!(%error, "cannot create a search index; will retry");
                self.shared.queue.pause(RETRY_DELAY);
            }
        }
    }

    /// Writes the next batch of the new index. Returns `true` if it is complete and has replaced the old one.
    fn rebuild_step(&mut self) -> bool {
        let Some(mut rebuild) = self.rebuild.take() else { return false };
        let until = rebuild.next_number.saturating_add(REBUILD_BATCH).min(self.table.rows.next_number());
        let mut written = Ok(());
        for number in rebuild.next_number..until {
            if let Some(entry) = self.table.get(number) {
                written = written.and_then(|()| rebuild.text.put(&mut self.analyzer, entry));
                self.text_hashes.insert(number, entry.stamp);
            }
        }
        rebuild.next_number = until;
        let complete = until == self.table.rows.next_number()
            && self.shared.queue.backlog().is_empty
            && self.shared.has_resynced();
        if complete {
            for number in std::mem::take(&mut rebuild.dirty) {
                match self.table.get(number) {
                    Some(entry) => written = written.and_then(|()| rebuild.text.put(&mut self.analyzer, entry)),
                    None => rebuild.text.remove(number),
                }
            }
            let payload = self.payload();
            written = written.and_then(|()| rebuild.text.commit(payload));
        }
        if let Err(error) = written {
            tracing::error!(%error, "cannot create a search index; will retry");
            // Delete the partial index, because the disk may be full.
            if let Some(folder) = rebuild.text.folder.clone() {
                drop(rebuild);
                folder::remove(&folder);
            }
            self.shared.queue.pause(RETRY_DELAY);
            return false;
        }
        if !complete {
            self.rebuild = Some(rebuild);
            return false;
        }
        if let Some(folder) = &self.folder {
            folder::keep_only(folder, rebuild.text.folder.as_deref());
        }
        // Switch only now; the old index served searches during the rebuild.
        self.text = Some(rebuild.text);
        (self.writable, self.uncommitted) = (true, false);
        self.shared.rebuilds.fetch_add(1, Ordering::Relaxed);
        tracing::info!(events = self.table.len(), index = self.index, "rebuilt the search index");
        true
    }
}
