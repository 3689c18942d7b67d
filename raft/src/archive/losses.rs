//! Segments that no node has: finding them, and saving what is left of them before they are given up.

use std::collections::BTreeSet;
use std::sync::Arc;

use booking::State;
use booking::command::RecallOrders;
use booking::operations::archive::{ArchiveSegment, Stream};
use storage::FileHash;

use crate::cluster::Cluster;
use crate::error::Error;
use crate::files::{Fetched, FileCheck};
use crate::runtime::sync::lock;

/// The orders in the sound blocks of a damaged file.
fn readable_orders(state: &State, segment: &ArchiveSegment) -> Option<RecallOrders> {
    let store = state.archive_store().filter(|_| segment.id.stream == Stream::Orders)?;
    let blocks = store.blocks(segment).ok()?.into_iter().filter_map(|offset| store.read(segment, offset).ok());
    Some(RecallOrders::of_segment(segment, blocks.flatten().collect())).filter(|recall| !recall.orders.is_empty())
}

impl Cluster {
    /// The segments of which every node has said that it has no sound copy, when this one last asked.
    pub fn lost_segments(&self) -> Vec<Arc<ArchiveSegment>> {
        let lost = lock(&self.node().lost_files).clone();
        if lost.is_empty() {
            return Vec::new();
        }
        self.state().archive_segments().filter(|segment| lost.contains(&segment.file)).cloned().collect()
    }

    pub fn set_files_not_in_backup(&self, files: BTreeSet<FileHash>) {
        *lock(&self.node().files_not_in_backup) = files;
    }

    /// Whether there is a continuous backup, and this node has not seen that it lacks the file.
    pub fn may_be_in_backup(&self, file: &FileHash) -> bool {
        self.state().backup().is_some() && !lock(&self.node().files_not_in_backup).contains(file)
    }

    /// Makes this node read all its files now, and returns the number of the check that will have done so.
    pub fn check_files(&self) -> u64 {
        let mut check = lock(&self.node().file_check);
        check.wanted = check.begun + 1;
        self.node().file_check_wanted.notify_one();
        check.wanted
    }

    pub fn file_check(&self) -> FileCheck {
        *lock(&self.node().file_check)
    }

    /// Asks all nodes again. If the segment is still lost, recalls the orders that can be read in this node's damaged
    /// copy, and returns true.
    pub async fn prepare_to_give_up(&self, segment: &Arc<ArchiveSegment>) -> Result<bool, Error> {
        let node = self.node();
        if matches!(node.read_local_file(segment.file).await, Ok(Some(_)))
            || !matches!(node.fetch(segment.file).await, Fetched::Nowhere)
        {
            return Ok(false);
        }
        let segment = segment.clone();
        if let Some(recall) = node.on_copy(move |state| readable_orders(state, &segment)).await? {
            node.commit(recall).await?;
        }
        Ok(true)
    }
}
