//! Applies the repository's log to a state. Applying blocks, so this must not run on a node's own threads.

use booking::operations::backups::lost_changes::collecting::LostLog;
use booking::{Applied, State};
use client::timestamp;
use futures_util::future::join_all;
use raft::DetachedState;

use crate::names::LogSegment;
use crate::segment::LogSegmentContent;
use crate::{Error, OnProgress, Repository};

/// Segments are small and many, so reading them one by one would mostly wait.
const SEGMENTS_AT_ONCE: usize = 16;

/// Where a replay stops: after the entry `index`, or before the first entry that is later than `at_ms`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Until {
    pub(crate) index: u64,
    pub(crate) at_ms: u64,
}

/// Why a replay has stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    Index,
    Time,
    /// The next entries were never shipped, but later ones were.
    Gap,
    End,
}

pub(crate) struct Replay<'a> {
    pub(crate) repository: &'a Repository,
    pub(crate) history: &'a str,
    /// By their last index. They overlap where two leaders shipped the same entries.
    pub(crate) segments: &'a [LogSegment],
    pub(crate) progress: OnProgress<'a>,
}

impl Replay<'_> {
    fn after(&self, index: u64) -> &[LogSegment] {
        self.segments.split_at(self.segments.partition_point(|segment| segment.last <= index)).1
    }

    /// The next segments that follow each other from an index.
    fn batch(&self, mut index: u64, until: Until) -> Vec<LogSegment> {
        let mut batch = Vec::new();
        while batch.len() < SEGMENTS_AT_ONCE
            && index < until.index
            && let Some(next) = self.after(index).iter().find(|segment| segment.first <= index + 1)
        {
            batch.push(*next);
            index = next.last;
        }
        batch
    }

    /// Advances `state`, adds its commands to `lost`, and calls `observe` after each. After an error, `state` is as far
    /// as it got.
    pub(crate) async fn run(
        &self,
        state: &mut DetachedState,
        until: Until,
        mut lost: Option<&mut LostLog>,
        mut observe: impl FnMut(&State, &Applied),
    ) -> Result<Stop, Error> {
        // After cluster time was set back, entries with a later time can come before the wanted moment.
        let earlier =
            self.segments.iter().rfind(|segment| segment.at_ms <= until.at_ms).map_or(0, |segment| segment.last);
        while state.index() < until.index {
            let index = state.index();
            let batch = self.batch(index, until);
            if batch.is_empty() {
                return match self.after(index).first() {
                    None => Ok(Stop::End),
                    Some(next) if next.chain > index => Ok(Stop::Gap),
                    Some(next) => {
                        Err(Error::Damaged(format!("log entries {} to {} are missing", index + 1, next.first - 1)))
                    }
                };
            }
            for content in join_all(batch.iter().map(|segment| self.repository.segment(self.history, *segment))).await {
                if let Some(stop) = apply(&content?, state, until, earlier, lost.as_deref_mut(), &mut observe)? {
                    return Ok(stop);
                }
            }
            (self.progress)(&format!("replayed the log up to {}", timestamp(state.state().now_ms())));
        }
        Ok(Stop::Index)
    }
}

/// The entries up to the index `earlier` are applied whatever their time.
fn apply(
    content: &LogSegmentContent,
    state: &mut DetachedState,
    until: Until,
    earlier: u64,
    mut lost: Option<&mut LostLog>,
    observe: &mut impl FnMut(&State, &Applied),
) -> Result<Option<Stop>, Error> {
    let applied = state.index();
    for entry in content.entries.iter().filter(|entry| entry.id.index > applied) {
        if entry.id.index > until.index {
            return Ok(Some(Stop::Index));
        }
        if entry.id.index > earlier
            && raft::entry_stamp_ms(entry).is_some_and(|stamp_ms| state.state().time_of_stamp(stamp_ms) > until.at_ms)
        {
            return Ok(Some(Stop::Time));
        }
        state.apply(entry, lost.as_deref_mut(), &mut *observe)?;
    }
    if content.digest.is_some_and(|digest| digest != state.state().digest()) {
        return Err(Error::Damaged(format!(
            "replaying up to entry {} does not give the cluster's data",
            state.index()
        )));
    }
    Ok(None)
}
