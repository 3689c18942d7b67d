//! After a restore, the leader reads what other clusters add to the repository, and lists their sales as lost. An old
//! cluster that comes back ships the entries that it had no time for, and whatever it sold before it stopped.

use std::path::PathBuf;

use booking::command::{ChangeLostSalesSearch, SearchChange};
use booking::finance::lost_sales::search::{LostSalesSearch, Source};
use booking::operations::backups::BackupSettings;
use booking::{Command, Request};
use tokio::time::{Instant, sleep};

use super::Shipper;
use crate::later::{self, Known};
use crate::replay::Until;
use crate::{Error, History, names};

pub(super) async fn run(shipper: &Shipper) -> ! {
    let Shipper { cluster, intervals, .. } = shipper;
    let mut due_at = Instant::now();
    loop {
        sleep(intervals.ship / 4).await;
        cluster.wait_for_leadership(true).await;
        cluster.wait_for_standby(false).await;
        let Some(search) = cluster.state().lost_sales_search().cloned() else { continue };
        let Some(backup) = cluster.state().backup().cloned() else { continue };
        let last = search.checks.get(&Source::Backup);
        if last.is_some() && Instant::now() < due_at {
            continue;
        }
        let at_ms = cluster.now_ms();
        let found = Box::pin(read_histories(shipper, &backup.settings, &search)).await;
        due_at = Instant::now() + intervals.check;
        // Only news is recorded, so that an idle cluster stays idle.
        let is_news = last.is_none_or(|last| last.problem.is_some() != found.is_err()) || matches!(found, Ok(true));
        let result = found.map(|_| at_ms).map_err(|error| error.to_string().into());
        let checked = SearchChange::Checked { requested_at_ms: search.requested_at_ms, source: Source::Backup, result };
        if is_news && let Err(error) = record(shipper, checked).await {
            tracing::debug!(%error, "cannot record the search for lost sales; will retry");
        }
    }
}

async fn record(shipper: &Shipper, change: SearchChange) -> Result<(), Error> {
    shipper.cluster.propose(None, Request::from_node(ChangeLostSalesSearch(change))).await?;
    Ok(())
}

/// Returns whether any history had grown.
async fn read_histories(shipper: &Shipper, settings: &BackupSettings, search: &LostSalesSearch) -> Result<bool, Error> {
    let cluster = &shipper.cluster;
    let (repository, own) = (shipper.open(settings).await?, names::cluster(cluster.status().cluster_id));
    let mut has_grown = false;
    for (id, snapshots) in repository.snapshots().await?.into_iter().filter(|(id, _)| names::cluster_of(id) != own) {
        let (Some(newest), read) = (snapshots.last(), search.histories.get(&*id).copied().unwrap_or(0)) else {
            continue;
        };
        let tip = repository.log_segments_after(&id, newest.index.max(read)).await?.pop();
        let (index, until_ms) = tip.map_or((newest.index, newest.at_ms), |tip| (tip.last, tip.at_ms));
        if index <= read {
            continue;
        }
        record_if_running(shipper, until_ms).await?;
        if until_ms >= search.since_ms {
            let history = History { id: id.clone(), from_ms: 0, until_ms, snapshots };
            let known = if read > 0 { Known::Index(read) } else { Known::TimeMs(search.since_ms) };
            let (commands, reached) = find_losses(shipper, settings, history, known).await?;
            // The history may have grown during the replay, which must be known before its sales are listed.
            record_if_running(shipper, reached.at_ms).await?;
            for command in commands {
                cluster.propose(None, Request::from_node(command)).await?;
            }
            // The rest is damaged, and is not tried again.
            if reached.index < index {
                record(shipper, SearchChange::HistoryRead { history: id.into(), index }).await?;
            }
        } else {
            record(shipper, SearchChange::HistoryRead { history: id.into(), index }).await?;
        }
        has_grown = true;
    }
    Ok(has_grown)
}

/// Records that another cluster runs, if its last entry is later than the restore.
async fn record_if_running(shipper: &Shipper, last_entry_ms: u64) -> Result<(), Error> {
    let restored_at_ms = shipper.cluster.state().last_restore().map_or(0, |restore| restore.restored_at_ms);
    let is_known = shipper.cluster.state().lost_sales_search().is_some_and(|search| search.has_seen_other_cluster);
    if last_entry_ms > restored_at_ms && !is_known {
        record(shipper, SearchChange::OtherClusterSeen).await?;
    }
    Ok(())
}

/// Also returns how far the replay came.
async fn find_losses(
    shipper: &Shipper,
    settings: &BackupSettings,
    history: History,
    known: Known,
) -> Result<(Vec<Command>, Until), Error> {
    let own = shipper.cluster.detach();
    let work = async move |repository, scratch: PathBuf| {
        let mut later = Box::pin(later::read(&repository, &history, known, &scratch, &|_| {})).await?;
        let reached = Until { index: later.state.index(), at_ms: later.state.state().now_ms() };
        later.lost.has_gap |= !Box::pin(later::recall_differences(&repository, &mut later.state, own.state())).await?;
        Ok((raft::check_archive_reads_sync(|| later.commands(own.state()))?, reached))
    };
    let failed = || Error::Damaged("the rules failed while they replayed it".to_owned());
    shipper.replay_on_thread(settings, work).await?.ok_or_else(failed)
}
