//! Writes and reads the files of the archive. `booking::archive` decides what goes into them, and `files` replicates
//! them.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::archive::{ArchiveSegment, Stream, StreamRecord};
use booking::command::ArchiveRecords;
use booking::{Payload, Record, RecordKey, Request};
use storage::archive::{SegmentWriter, read_segment};

use crate::blocking::run_blocking;
use crate::cluster::Cluster;
use crate::codec;
use crate::error::Error;
use crate::node::Node;
use crate::peers::{ControlRequest, ControlResponse};

/// A backlog, as after an upgrade, leaves this much time to sales after each segment.
const PAUSE: Duration = Duration::from_millis(20);
/// A promotion waits this long for the learner to copy the archive, which is enough for a small one.
const COPY_TIMEOUT: Duration = Duration::from_secs(8);
const COPY_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The background task that archives what is due while this node is the leader.
pub(crate) async fn run(node: Arc<Node>) {
    let mut leadership = node.leadership.subscribe();
    loop {
        tokio::time::sleep(node.options.archive_every).await;
        let me = node.own_ids().node_id;
        if leadership.wait_for(|now| now.leader == Some(me)).await.is_err() {
            return;
        }
        match archive_due(&node).await {
            Ok(()) => {}
            Err(Error::Stopped) => return,
            Err(error) => tracing::warn!(%error, "cannot archive old records; will retry"),
        }
    }
}

async fn archive_due(node: &Arc<Node>) -> Result<(), Error> {
    let streams: Vec<Stream> = node.replica.read().streams().collect();
    for stream in streams {
        while node.is_leader() && archive_next(node, stream).await? {
            tokio::time::sleep(PAUSE).await;
        }
    }
    Ok(())
}

/// Returns whether a segment was added.
async fn archive_next(node: &Arc<Node>, stream: Stream) -> Result<bool, Error> {
    let due = node.replica.read().records_to_archive(stream, node.options.archive);
    if due.is_empty() {
        return Ok(false);
    }
    let encoded = run_blocking(&node.deps.executor, "archive-write", move || encode(stream, due)).await;
    let (bytes, command) = encoded.ok_or_else(no_thread)?;
    node.store_file(bytes.into()).await?;
    Ok(node.propose(None, &Request::from_node(command.into_command())).await?.outcome.is_ok())
}

/// Encodes as many of the records as fit into a segment.
fn encode(stream: Stream, mut records: Vec<StreamRecord>) -> (Vec<u8>, ArchiveRecords) {
    let (mut writer, mut buffer) = (SegmentWriter::default(), Vec::new());
    let last = records.iter().position(|one| {
        writer.add(codec::encode_record(&mut buffer, &one.key, &one.record));
        writer.is_full()
    });
    records.truncate(last.map_or(usize::MAX, |last| last + 1));
    let bytes = writer.finish();
    let command = ArchiveRecords::new(stream, &records, storage::file_hash(&bytes), bytes.len() as u32);
    (bytes, command)
}

fn no_thread() -> Error {
    Error::Io("cannot start a thread for the archive".to_owned())
}

impl Node {
    /// How many segments this node's disk lacks.
    pub(crate) async fn count_missing_segments(self: &Arc<Self>) -> Result<u64, Error> {
        let referenced = self.replica.read().archive_files().clone();
        let local = self.local_files().await?;
        Ok(referenced.hashes().filter(|hash| !local.contains(hash)).count() as u64)
    }

    /// Whether a learner has copied the archive. Otherwise, replacing the nodes one by one could lose its last copy.
    pub(crate) async fn has_copied_archive(self: &Arc<Self>, learner: u64) -> Result<bool, Error> {
        let applied = self.replica.read().index();
        if self.replica.read().archive_bytes() == 0 {
            return Ok(true);
        }
        let (link, request) = (self.control_link(learner), ControlRequest::MissingSegments { applied });
        // A segment that is lost everywhere must not keep the cluster from growing.
        let lost = || self.counters.segments_missing.load(Ordering::Relaxed);
        let has_all = |response| matches!(response, ControlResponse::MissingSegments(missing) if missing <= lost());
        let copied = async {
            while !link.call(self, &request).await.is_ok_and(has_all) {
                tokio::time::sleep(COPY_POLL_INTERVAL).await;
            }
        };
        Ok(tokio::time::timeout(COPY_TIMEOUT, copied).await.is_ok())
    }
}

impl Cluster {
    /// On the leader, archives what is due without waiting for the next round.
    pub async fn archive_now(&self) -> Result<(), Error> {
        archive_due(self.node()).await
    }

    /// The records of an archive segment, oldest first. A missing or damaged file is fetched from another node.
    pub async fn read_segment(&self, segment: &ArchiveSegment) -> Result<Vec<(RecordKey, Record)>, Error> {
        let node = self.node();
        let bytes = node.read_file(segment.file).await?.ok_or(Error::SegmentMissing)?;
        let decode = move || read_segment(&bytes, |record| codec::decode_record(record).ok());
        let decoded = run_blocking(&node.deps.executor, "archive-read", decode).await.ok_or_else(no_thread)?;
        decoded.map_err(|error| Error::Io(error.to_string()))
    }
}
