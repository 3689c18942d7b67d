//! Verifies the backup every week, and records the result in the state. Followers go first, because verifying takes a
//! processor and a second copy of the state.

use std::path::{Path, PathBuf};
use std::time::Duration;

use booking::Request;
use booking::command::{BackupChange, ChangeBackup};
use booking::operations::backups::{BackupSettings, Verification};

use super::{Shipper, resume};
use crate::{Depth, Error, Period, Repository, names, verify};

/// After a verification that found a problem, the next one comes this many times sooner: after a day.
const SOONER_AFTER_PROBLEM: u32 = 7;

pub(super) async fn run(shipper: &Shipper) -> ! {
    loop {
        tokio::time::sleep(shipper.intervals.check).await;
        let Some((settings, from_ms)) = shipper.settings().zip(due_period_start(shipper)) else { continue };
        if let Err(error) = verify_and_record(shipper, &settings, from_ms).await {
            tracing::warn!(%error, "cannot verify the backup; will retry");
            tokio::time::sleep(shipper.intervals.verify_first).await;
        }
    }
}

/// If it is this node's turn, the time from which to verify.
fn due_period_start(shipper: &Shipper) -> Option<u64> {
    let (status, intervals) = (shipper.cluster.status(), shipper.intervals);
    let backup = shipper.cluster.state().backup().cloned()?;
    let (last_ms, wait) = match &backup.verification {
        None => (backup.since_ms, intervals.verify_first),
        Some(last) if last.problem.is_some() => (last.at_ms, intervals.verify / SOONER_AFTER_PROBLEM),
        Some(last) => (last.at_ms, intervals.verify),
    };
    let leader = status.leader?;
    let mut order: Vec<u64> = status.members.iter().map(|member| member.id).collect();
    order.sort_by_key(|id| (*id == leader, *id));
    let turn = order.iter().position(|id| *id == status.id)? as u32;
    let elapsed = Duration::from_millis(shipper.cluster.now_ms().abs_diff(last_ms));
    (elapsed >= wait + intervals.verify_first * turn).then_some(last_ms)
}

async fn verify_and_record(shipper: &Shipper, settings: &BackupSettings, from_ms: u64) -> Result<(), Error> {
    let at_ms = shipper.cluster.now_ms();
    let mut problem = verify_on_thread(shipper, settings, from_ms).await?;
    if problem.is_some() {
        // The leader may have pruned what was being read.
        problem = verify_on_thread(shipper, settings, from_ms).await?;
    }
    if let Some(problem) = &problem {
        tracing::error!(problem, "the verification of the backup has found a problem");
    } else {
        tracing::info!("verified the backup");
    }
    let verification = Verification { at_ms, problem: problem.map(Into::into) };
    shipper.cluster.propose(None, Request::from_node(ChangeBackup(BackupChange::Verified(verification)))).await?;
    Ok(())
}

async fn verify_on_thread(shipper: &Shipper, settings: &BackupSettings, from_ms: u64) -> Result<Option<String>, Error> {
    let cluster_id = shipper.cluster.status().cluster_id;
    let work = async move |repository, scratch: PathBuf| first_problem(repository, cluster_id, from_ms, &scratch).await;
    let problem = shipper.replay_on_thread(settings, work).await?;
    Ok(problem.unwrap_or_else(|| Some("the rules failed while they replayed the backup".to_owned())))
}

async fn first_problem(
    repository: Repository,
    cluster_id: u128,
    from_ms: u64,
    scratch: &Path,
) -> Result<Option<String>, Error> {
    let own = names::history(cluster_id, resume::newest_branch(&repository, cluster_id).await?);
    let Some(history) = repository.histories().await?.into_iter().find(|history| history.id == own) else {
        return Ok(Some("the backup has no snapshot of this cluster".to_owned()));
    };
    let period = Period { from_ms, to_ms: u64::MAX };
    let report = Box::pin(verify(&repository, &history, period, Depth::Routine, scratch, &|_| {})).await?;
    Ok(report.problems.into_iter().next())
}
