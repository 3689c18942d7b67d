//! The search for lost sales: since when they may exist, and how far each source has been read.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{ChangeLostSalesSearch, SearchChange};
use crate::finance::merchants::AccountId;
use crate::operations::backups::lost_changes::LossReport;
use crate::selling::packages::renewal::restoring;
use crate::state::{Context, State};
use crate::{Added, limits};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Source {
    /// The histories of other clusters in the continuous backup.
    Backup,
    /// An organization's own account, or else the cluster's.
    Provider(Option<AccountId>),
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SourceCheck {
    /// When the last complete reading began.
    pub read_at_ms: Option<u64>,
    /// Why the last attempt failed.
    pub problem: Option<Box<str>>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LostSalesSearch {
    /// No older sale is missing.
    pub since_ms: u64,
    /// The time of the restore, or when staff last asked for another search.
    pub requested_at_ms: u64,
    /// A source that is missing here has not been tried since then.
    pub checks: BTreeMap<Source, SourceCheck>,
    /// The log index up to which each history has been read.
    pub histories: BTreeMap<Box<str>, u64>,
    /// Whether another cluster has written to the backup since the restore.
    pub has_seen_other_cluster: bool,
    /// Empty until another cluster's log has been read beyond the backup.
    pub report: Added<LossReport, 11>,
}

pub(crate) fn begin(state: &mut State, cx: &mut Context, since_ms: u64, requested_at_ms: u64) {
    // An earlier search that has not finished must not be forgotten.
    let is_unfinished = |search: &&Arc<LostSalesSearch>| {
        search.checks.is_empty() || search.checks.values().any(|check| check.read_at_ms.is_none())
    };
    let since_ms = state.lost_sales_search().filter(is_unfinished).map_or(since_ms, |old| old.since_ms.min(since_ms));
    let search = LostSalesSearch { since_ms, requested_at_ms, ..LostSalesSearch::default() };
    state.lost_sales.search.insert(&mut cx.journal, (), Arc::new(search));
    restoring::pause_all(state, cx);
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeLostSalesSearch) -> Result<(), Rejection> {
    let now_ms = cx.now_ms;
    let changed = state.lost_sales.search.update(&mut cx.journal, (), |search| match &c.0 {
        SearchChange::Restart => (search.requested_at_ms, search.checks) = (now_ms, BTreeMap::new()),
        // A reading that began before staff asked for another one does not answer that request.
        SearchChange::Checked { requested_at_ms, .. } if *requested_at_ms != search.requested_at_ms => {}
        SearchChange::Checked { source, result, .. } => {
            let check = search.checks.entry(*source).or_default();
            check.read_at_ms = result.as_ref().ok().copied().or(check.read_at_ms);
            check.problem = result.as_ref().err().map(|why| why.chars().take(limits::REASON_CHARS_MAX).collect());
        }
        SearchChange::HistoryRead { history, index } => {
            search.histories.insert(history.clone(), *index);
        }
        SearchChange::HistoryCounted { history, index, counts, has_gap } => {
            // A deposed leader may have read the same entries.
            if search.histories.get(history).is_none_or(|read| read < index) {
                search.histories.insert(history.clone(), *index);
                search.report.get_or_insert_default().add(counts, *has_gap);
            }
        }
        SearchChange::OtherClusterSeen => search.has_seen_other_cluster = true,
    });
    changed.ok_or_else(|| Conflict::NotRestored.into())
}

pub(crate) fn change_report(state: &mut State, cx: &mut Context, edit: impl FnOnce(&mut LossReport)) {
    state.lost_sales.search.update(&mut cx.journal, (), |search| edit(search.report.get_or_insert_default()));
}

impl State {
    /// `None` unless the cluster was restored, or has taken over from another.
    pub fn lost_sales_search(&self) -> Option<&Arc<LostSalesSearch>> {
        self.lost_sales.search.get(&())
    }
}
