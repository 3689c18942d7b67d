//! Giving up a segment whose file is lost for good, so that everything which would have to read it works again.
//!
//! The summaries keep its orders, so seats stay sold and balances stay right. Nothing says which summaries those are.
//! That turns out when a recall has found all orders of a key, and its summary still has some.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{ArchiveKey, ArchiveSegment, SegmentId, Stream, gifts, orders};
use crate::command::GiveUpSegment;
use crate::command::rejection::{Conflict, Rejection};
use crate::customers::activity;
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{Action, AuditLog};
use crate::state::{Context, State};
use crate::store::table::Journal;

/// What a lost segment had.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchiveGap {
    pub id: SegmentId,
    /// The offset of the first record.
    pub first: u128,
    /// When its orders were placed and their tickets issued, or its records written.
    pub time_ms: RangeInclusive<u64>,
    pub orders: u32,
}

impl ArchiveSegment {
    pub fn as_gap(&self) -> ArchiveGap {
        ArchiveGap { id: self.id, first: self.first, time_ms: self.time_ms.clone(), orders: self.orders }
    }
}

/// Says what some segments have, such as `2 files of the archive, with 150 orders from … to …`. `None` without any.
pub fn describe_segments<'a, T: Display>(
    segments: impl Iterator<Item = &'a Arc<ArchiveSegment>>,
    format_time: impl Fn(u64) -> T,
) -> Option<String> {
    let (orders, others): (Vec<_>, Vec<_>) = segments.partition(|segment| segment.id.stream == Stream::Orders);
    let count = |count: usize, what: &str| format!("{count} {what}{}", if count == 1 { "" } else { "s" });
    let describe = |what: String, segments: &[&Arc<ArchiveSegment>]| {
        let from = format_time(segments.iter().map(|segment| *segment.time_ms.start()).min()?);
        Some(format!("{what} from {from} to {}", format_time(segments.iter().map(|one| *one.time_ms.end()).max()?)))
    };
    let of_orders = describe(count(orders.iter().map(|segment| segment.orders as usize).sum(), "order"), &orders);
    let contents = [of_orders, describe("audit entries or change events".to_owned(), &others)];
    let contents = contents.into_iter().flatten().reduce(|one, other| format!("{one}, and {other}"))?;
    Some(format!("{} of the archive, with {contents}", count(orders.len() + others.len(), "file")))
}

pub(crate) fn give_up(state: &mut State, cx: &mut Context, c: &GiveUpSegment) -> Result<(), Rejection> {
    let segment = state.archive.segments.remove(&mut cx.journal, c.id).ok_or(Conflict::SegmentOutdated)?;
    state.archive.gaps.insert(&mut cx.journal, c.id, Arc::new(segment.as_gap()));
    if c.id.stream == Stream::Orders {
        orders::update_progress(state, &mut cx.journal, |progress| {
            progress.segments_removed += 1;
            progress.recalled_keys.clear();
        });
    }
    Ok(())
}

pub(crate) fn audit(state: &State, c: &GiveUpSegment) -> Option<Draft> {
    let segment = state.archive.segments.get(&c.id)?;
    Some(entry(AuditLog::Cluster, Action::ArchiveGivenUp, "").with_count(segment.orders as usize))
}

/// Notes that whatever the key's summary still has is lost, because all its other orders have been recalled.
pub(super) fn note_lost(state: &mut State, journal: &mut Journal, key: ArchiveKey) {
    if let ArchiveKey::Showtime(id) = key {
        state.archive.showtimes.update(journal, id, |summary| *summary.given_up = Some(summary.orders));
    } else if let ArchiveKey::Customer(id) = key {
        activity::forget_archived_visits(state, journal, id);
    } else if let ArchiveKey::Order(id) = key {
        gifts::forget_purchase(state, journal, id);
    }
}

impl State {
    pub fn archive_gaps(&self) -> impl Iterator<Item = &Arc<ArchiveGap>> {
        self.archive.gaps.iter().map(|(_, gap)| gap)
    }

    /// The number of orders in the segments that have been given up.
    pub fn given_up_orders_len(&self) -> usize {
        self.archive_gaps().map(|gap| gap.orders as usize).sum()
    }
}
