//! Implements openraft's log storage on top of `storage::Log`.

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;

use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{LogState, RaftLogReader};
use storage::Log;
use tokio::sync::oneshot;
use tokio::time::Instant;

use crate::encoding::codec;
use crate::encoding::types::{Entry, LogId, Types, Vote, from_storage, to_storage};
use crate::requests::timeline::Timeline;
use crate::runtime::histogram::Histogram;

/// The most bytes of entries to read for one append request. A follower that is catching up has about 64 requests in
/// flight, which makes about 64 MiB in total.
const READ_BYTES: u64 = 1 << 20;

#[derive(Clone)]
pub(crate) struct LogStore {
    log: Log,
    sync_us: Arc<Histogram>,
    timeline: Arc<Timeline>,
}

impl LogStore {
    pub(crate) fn new(log: Log, sync_us: Arc<Histogram>, timeline: Arc<Timeline>) -> Self {
        Self { log, sync_us, timeline }
    }

    fn entries(&self, range: std::ops::Range<u64>, max_bytes: u64) -> io::Result<Vec<Entry>> {
        let wanted = !range.is_empty() && range.end != u64::MAX;
        let stored = self.log.read(range, max_bytes)?;
        // After a write failure, entries that were appended may be missing from the log. Report the failure, so that
        // the caller does not mistake an empty result for the end of the log.
        if wanted && stored.is_empty() {
            self.log.failure().map_or(Ok(()), Err)?;
        }
        let mut entries = Vec::with_capacity(stored.len());
        for entry in stored {
            entries.push(Entry { log_id: from_storage(entry.id), payload: codec::payload(&entry.body)? });
        }
        Ok(entries)
    }
}

/// Starts a log operation and waits until it is durable.
pub(crate) async fn durable(start: impl FnOnce(storage::DoneCallback)) -> io::Result<()> {
    let (sender, done) = oneshot::channel();
    start(Box::new(move |result| drop(sender.send(result))));
    done.await.unwrap_or_else(|_| Err(io::Error::other("the log has stopped")))
}

impl RaftLogReader<Types> for LogStore {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + Send>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry>, io::Error> {
        let start = match range.start_bound() {
            Bound::Included(index) => *index,
            Bound::Excluded(index) => index + 1,
            Bound::Unbounded => 0,
        };
        let end = match range.end_bound() {
            Bound::Included(index) => index + 1,
            Bound::Excluded(index) => *index,
            Bound::Unbounded => u64::MAX,
        };
        let first = self.log.first_index().unwrap_or(end);
        self.entries(start.max(first)..end, u64::MAX)
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        match self.log.vote() {
            Some(bytes) => Ok(Some(codec::decode_vote(&bytes)?)),
            None => Ok(None),
        }
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> Result<Vec<Entry>, io::Error> {
        match self.entries(start..end, READ_BYTES) {
            // The entries were purged after openraft chose the range. openraft treats an empty result as a heartbeat,
            // but an error as fatal.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
            read => read,
        }
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> Result<LogState<Types>, io::Error> {
        Ok(LogState {
            last_purged_log_id: self.log.purged().map(from_storage),
            last_log_id: self.log.last_id().map(from_storage),
        })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let bytes = codec::encode_vote(*vote);
        durable(|done| self.log.save_vote(bytes, done)).await
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        // openraft's core awaits this method at every apply, so it must not wait for the disk. The value is saved with
        // the next write.
        self.log.save_committed(codec::encode_committed(committed));
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        let Some(bytes) = self.log.committed() else { return Ok(None) };
        let committed = codec::decode_committed(&bytes)?;
        // After a crash between two batches, the saved id may be beyond the end of the log. Clamp it, or openraft would
        // not start.
        let last = self.log.last_id().map(from_storage);
        Ok(if committed.map(|id| id.index) > last.map(|id| id.index) { last } else { committed })
    }

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<Types>) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + Send,
        I::IntoIter: Send,
    {
        let entries: Vec<_> = entries
            .into_iter()
            .map(|entry| storage::Entry { id: to_storage(entry.log_id()), body: codec::entry_body(&entry.payload) })
            .collect();
        let indexes = entries.first().zip(entries.last()).map(|(first, last)| first.id.index..=last.id.index);
        let (began, sync_us, timeline) = (Instant::now(), Arc::clone(&self.sync_us), Arc::clone(&self.timeline));
        let done = move |result: io::Result<()>| {
            if let Some(indexes) = indexes {
                timeline.record_sync(indexes, began);
            }
            sync_us.add(u64::try_from(began.elapsed().as_micros()).unwrap_or(u64::MAX));
            callback.io_completed(result);
        };
        self.log.append(entries, Box::new(done));
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Result<(), io::Error> {
        durable(|done| self.log.truncate_after(last.map(|id| id.index), done)).await
    }

    async fn purge(&mut self, upto: LogId) -> Result<(), io::Error> {
        let beyond = self.log.last_id().is_none_or(|last| last.index < upto.index);
        let upto = to_storage(upto);
        // Purging beyond the end means that a received snapshot has replaced the whole log.
        durable(|done| if beyond { self.log.reset_to(upto, done) } else { self.log.purge(upto, done) }).await
    }
}
