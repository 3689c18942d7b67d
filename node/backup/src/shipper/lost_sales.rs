//! After a restore, the leader reads what other clusters add to the repository, and lists their sales as lost. An old
//! cluster that comes back ships the entries that it had no time for, and whatever it sold before it stopped.

use std::convert::Infallible;
use std::path::PathBuf;

use booking::backups::BackupSettings;
use booking::backups::lost_sales::search::{LostSalesSearch, Source};
use booking::command::{ChangeLostSalesSearch, SearchChange};
use booking::{Command, Payload, Request};
use tokio::time::{Instant, sleep};

use super::Shipper;
use crate::{Error, History, Repository, names, restore};

pub(super) async fn run(shipper: &Shipper) -> Infallible {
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
        let newest = (newest.index, newest.at_ms);
        let (index, until_ms) = read_tip(shipper, &repository, &id, newest, read).await?;
        if index <= read {
            continue;
        }
        if until_ms >= search.since_ms {
            let history = History { id: id.clone(), from_ms: 0, until_ms, snapshots };
            let sales = find_sales(shipper, settings, history).await?;
            // The history may have grown during the replay, which must be known before its sales are listed.
            read_tip(shipper, &repository, &id, newest, index).await?;
            for command in sales {
                cluster.propose_untyped(None, &Request::from_node(command)).await?;
            }
        }
        record(shipper, SearchChange::HistoryRead { history: id.into(), index }).await?;
        has_grown = true;
    }
    Ok(has_grown)
}

/// The index and time of a history's last entry after `read`, or else those of its snapshot. Records if its cluster has
/// run since the restore.
async fn read_tip(
    shipper: &Shipper,
    repository: &Repository,
    history: &str,
    snapshot: (u64, u64),
    read: u64,
) -> Result<(u64, u64), Error> {
    let tip = repository.segments_after(history, snapshot.0.max(read)).await?.pop();
    let (index, at_ms) = tip.map_or(snapshot, |tip| (tip.last, tip.at_ms));
    let restored_at_ms = shipper.cluster.state().last_restore().map_or(0, |restore| restore.restored_at_ms);
    let is_known = shipper.cluster.state().lost_sales_search().is_some_and(|search| search.has_seen_other_cluster);
    if index > read && at_ms > restored_at_ms && !is_known {
        record(shipper, SearchChange::OtherClusterSeen).await?;
    }
    Ok((index, at_ms))
}

async fn find_sales(shipper: &Shipper, settings: &BackupSettings, history: History) -> Result<Vec<Command>, Error> {
    let own = shipper.cluster.detach();
    let work = async move |repository, scratch: PathBuf| {
        let mut later = Box::pin(restore::rebuild(&repository, &history, None, &scratch, &|_| {})).await?;
        Box::pin(restore::recall_differences(&repository, &history, &mut later.state, own.state())).await?;
        Ok(raft::check_archive_reads_sync(|| own.state().lost_sales_in(later.state.state()))?)
    };
    let failed = || Error::Damaged("the rules failed while they replayed it".to_owned());
    let sales = shipper.replay_on_thread(settings, work).await?.ok_or_else(failed)?;
    Ok(sales.into_iter().map(Payload::into_command).collect())
}
