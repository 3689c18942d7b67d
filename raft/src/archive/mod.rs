//! Writes and reads the files of the archive. `booking::operations::archive` decides what goes into them, and `files`
//! replicates them.
//!
//! - `mod`: the leader's task, audit entries and change events
//! - `orders`: archiving and recalling orders
//! - `store`: reading them, and the index
//! - `losses`: segments that no node has
//! - `checked`: refusing the results of queries that could not read them

pub(crate) mod checked;
mod losses;
pub(crate) mod orders;
pub(crate) mod store;

use std::sync::Arc;
use std::time::Duration;

use booking::command::ArchiveRecords;
use booking::operations::archive::{ArchiveSegment, Stream, StreamRecord};
use booking::{Record, RecordKey};
use bytes::Bytes;
use storage::FileHash;
use storage::archive::{SegmentWriter, read_segment};

use crate::cluster::Cluster;
use crate::encoding::codec;
use crate::error::Error;
use crate::node::Node;
use crate::peers::{ControlRequest, ControlResponse};
use crate::runtime::blocking::run_blocking;

/// A backlog, as after an upgrade, leaves this much time to sales after each segment.
const PAUSE: Duration = Duration::from_millis(20);
/// A promotion waits this long for the learner to copy the files, which is enough for a small house.
const COPY_TIMEOUT: Duration = Duration::from_secs(8);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(1);
const MISSING_LISTED_MAX: usize = 100;
const COPY_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Each has its own task, so that a backlog of one does not hold up the other.
#[derive(Clone, Copy)]
pub(crate) enum ArchiveJob {
    Streams,
    Orders,
}

/// The background task that archives what is due while this node is the leader.
pub(crate) async fn run(node: Arc<Node>, job: ArchiveJob) {
    let (mut leadership, mut searched_at_ms) = (node.leadership.subscribe(), None);
    loop {
        tokio::time::sleep(node.options.archive_every).await;
        let me = node.own_ids().node_id;
        if leadership.wait_for(|now| now.leader == Some(me)).await.is_err() {
            return;
        }
        let result = match job {
            ArchiveJob::Streams => archive_streams(&node).await,
            ArchiveJob::Orders => move_orders(&node, &mut searched_at_ms).await,
        };
        match result {
            Ok(()) => {}
            Err(Error::Stopped) => return,
            Err(error) => tracing::warn!(%error, "cannot archive old records; will retry"),
        }
    }
}

async fn archive_streams(node: &Arc<Node>) -> Result<(), Error> {
    let streams: Vec<Stream> = node.replica.read().streams().collect();
    for stream in streams {
        while node.is_leader() && archive_next(node, stream).await? {
            tokio::time::sleep(PAUSE).await;
        }
    }
    Ok(())
}

/// `searched_at_ms` is when orders to archive were last looked for, which costs too much for every round.
async fn move_orders(node: &Arc<Node>, searched_at_ms: &mut Option<u64>) -> Result<(), Error> {
    let recalled = node.recall_due().await;
    let now_ms = node.replica.read().now_ms();
    searched_at_ms
        .take_if(|at_ms| matches!(recalled, Ok(true)) || now_ms.abs_diff(*at_ms) >= node.options.archive.age_ms);
    if searched_at_ms.is_none() {
        node.archive_orders().await?;
        *searched_at_ms = Some(now_ms);
    }
    recalled.map(drop)
}

/// Returns whether a segment was added.
async fn archive_next(node: &Arc<Node>, stream: Stream) -> Result<bool, Error> {
    let due = node.replica.read().records_to_archive(stream, node.options.archive);
    if due.is_empty() {
        return Ok(false);
    }
    let encoded = run_blocking(&node.deps.executor, "archive-write", move || encode(stream, due)).await;
    let (bytes, command) = encoded.ok_or_else(no_thread)?;
    node.store_segment(bytes).await?;
    node.commit(command).await
}

/// Encodes as many of the records as fit into a segment.
fn encode(stream: Stream, mut records: Vec<StreamRecord>) -> (Vec<u8>, ArchiveRecords) {
    let (mut writer, mut buffer) = (SegmentWriter::default(), Vec::new());
    let last = records.iter().position(|one| {
        writer.add(codec::encode_record(&mut buffer, &one.key, &one.record), []);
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
    /// Stores a segment on a majority, and returns it as it is read back from a disk.
    async fn store_segment(self: &Arc<Self>, bytes: Vec<u8>) -> Result<Bytes, Error> {
        let hash = self.store_file(bytes.into()).await?;
        self.read_file(hash).await?.ok_or(Error::SegmentMissing)
    }

    /// The first of the segments and pictures that this node's disk lacks.
    pub(crate) async fn missing_files(self: &Arc<Self>) -> Result<Vec<FileHash>, Error> {
        let referenced: Vec<FileHash> = self.replica.read().files().collect();
        let local = self.local_files().await?;
        Ok(referenced.into_iter().filter(|hash| !local.contains(hash)).take(MISSING_LISTED_MAX).collect())
    }

    /// Whether a learner has copied all files. Otherwise, replacing the nodes one by one could lose a last copy.
    pub(crate) async fn has_copied_files(self: &Arc<Self>, learner: u64) -> Result<bool, Error> {
        let applied = self.replica.read().index();
        if self.replica.read().files().next().is_none() {
            return Ok(true);
        }
        let (link, request) = (self.control_link(learner), ControlRequest::MissingFiles { applied });
        // A file that is lost everywhere must not keep the cluster from growing.
        let mut lost = self.missing_files().await?;
        let me = self.own_ids().node_id;
        for member in self.members().into_iter().filter(|member| ![me, learner].contains(&member.id)) {
            if !lost.is_empty()
                && let Ok(Ok(ControlResponse::MissingFiles(theirs))) =
                    tokio::time::timeout(RESPONSE_TIMEOUT, self.control_link(member.id).call(self, &request)).await
            {
                lost.retain(|hash| theirs.contains(hash));
            }
        }
        let is_lost = |hash| lost.contains(&hash);
        let has_all = |response| matches!(response, ControlResponse::MissingFiles(missing) if missing.iter().copied().all(is_lost));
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
        archive_streams(self.node()).await?;
        move_orders(self.node(), &mut None).await
    }

    /// The audit entries or change events of a segment, oldest first. A missing or damaged file is fetched from another
    /// node.
    pub async fn read_segment(&self, segment: &ArchiveSegment) -> Result<Vec<(RecordKey, Record)>, Error> {
        let node = self.node();
        let bytes = node.read_file(segment.file).await?.ok_or(Error::SegmentMissing)?;
        let decode = move || read_segment(&bytes, |record| codec::decode_record(record).ok());
        let decoded = run_blocking(&node.deps.executor, "archive-read", decode).await.ok_or_else(no_thread)?;
        decoded.map_err(|error| Error::Io(error.to_string()))
    }
}
