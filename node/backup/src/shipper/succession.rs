//! Notes in the repository that this cluster has taken over, and stops the cluster if another one has. Every node
//! looks, because any of them can sell, and any can be the first to come back.

use std::collections::BTreeSet;
use std::time::Duration;

use booking::Request;
use booking::command::{ChangeSuccession, SuccessionChange};
use booking::operations::backups::succession::{Successor, Takeover};
use tokio::time::{Instant, sleep, timeout};

use super::Shipper;
use crate::takeovers::TakeoverNote;
use crate::{Error, Repository, names};

/// How long sales wait for the repository after a start.
const FIRST_LOOK_MAX: Duration = Duration::from_secs(3);
/// While the cluster sells, or after a failure, it looks once in this many intervals between segments.
const SEGMENTS_PER_LOOK: u32 = 5;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

pub(super) async fn run(shipper: &Shipper) -> ! {
    let Shipper { cluster, intervals, .. } = shipper;
    // Only a node that has caught up knows where the backup is.
    while cluster.linearizable().await.is_err() {
        sleep(POLL_INTERVAL).await;
    }
    let is_replaced = || cluster.state().replaced_by().is_some();
    loop {
        let (takeover, activity, began) = (cluster.state().takeover(), cluster.last_activity_index(), Instant::now());
        let mut looking = Box::pin(look(shipper, takeover));
        let found = if let Ok(found) = timeout(FIRST_LOOK_MAX, &mut looking).await {
            found
        } else {
            cluster.set_standby(is_replaced());
            looking.await
        };
        match &found {
            Ok(Some(by)) => stop(shipper, by, takeover).await,
            Ok(None) => {}
            Err(error) => tracing::debug!(%error, "cannot look for a successor in the backup; will retry"),
        }
        loop {
            cluster.set_standby(is_replaced());
            let is_urgent = found.is_err() || (cluster.is_leader() && cluster.last_activity_index() > activity);
            let interval = if is_urgent { intervals.ship * SEGMENTS_PER_LOOK } else { intervals.check };
            if began.elapsed() >= interval || cluster.state().takeover() != takeover {
                break;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

/// Returns the cluster that has replaced this one, unless the state already says so.
async fn look(shipper: &Shipper, takeover: Option<Takeover>) -> Result<Option<Successor>, Error> {
    let cluster = &shipper.cluster;
    let Some(settings) = shipper.settings().filter(|_| cluster.state().replaced_by().is_none()) else {
        return Ok(None);
    };
    let (repository, own) = (shipper.open(&settings).await?, names::cluster(cluster.status().cluster_id));
    let notes = repository.takeovers().await?;
    let is_related =
        |note: &&TakeoverNote| note.organization.is_some_and(|id| cluster.state().organization(id).is_some());
    let newest = notes.iter().rfind(is_related).filter(|note| note.cluster != own);
    let is_noted = |takeover: &Takeover| notes.iter().any(|note| note.cluster == own && note.takeover == *takeover);
    let successor = match takeover.filter(|takeover| !is_noted(takeover)) {
        // A cluster that was lost before it could write its note must not displace the one that came after it.
        Some(takeover) => {
            let later = newest.filter(|note| (takeover.at_ms..=cluster.now_ms()).contains(&note.takeover.at_ms));
            if later.is_none() {
                write_note(shipper, &repository, &notes, takeover).await?;
            }
            later
        }
        None => newest.filter(|note| takeover.is_some() || note.replaces.contains(&own)),
    };
    Ok(successor.map(|note| Successor { since_ms: note.takeover.at_ms, nodes: note.nodes.clone() }))
}

async fn write_note(
    shipper: &Shipper,
    repository: &Repository,
    earlier: &[TakeoverNote],
    takeover: Takeover,
) -> Result<(), Error> {
    let status = shipper.cluster.status();
    let cluster = names::cluster(status.cluster_id);
    let mut replaces: BTreeSet<String> =
        repository.snapshots().await?.keys().map(|id| names::cluster_of(id).to_owned()).collect();
    // The histories of these may have been pruned.
    replaces.extend(earlier.iter().flat_map(|note| note.replaces.iter().chain([&note.cluster])).cloned());
    replaces.remove(&cluster);
    let nodes = status.members.into_iter().map(|member| member.public_url.into()).collect();
    let organization = shipper.cluster.state().organizations().map(|organization| organization.id).min();
    let number = earlier.last().map_or(1, |note| note.number + 1);
    repository.put_takeover(&TakeoverNote { number, cluster, takeover, nodes, replaces, organization }).await
}

/// Stands by at once, and closes the cluster's sales as soon as it has a majority.
async fn stop(shipper: &Shipper, by: &Successor, takeover_seen: Option<Takeover>) {
    let cluster = &shipper.cluster;
    cluster.set_standby(true);
    tracing::error!(successor = ?by.nodes, "this cluster has been replaced: sales, messages and payments stop");
    let request = Request::from_node(ChangeSuccession(SuccessionChange::Replaced { by: by.clone(), takeover_seen }));
    while cluster.propose(None, request.clone()).await.is_err() || cluster.linearizable().await.is_err() {
        sleep(POLL_INTERVAL).await;
    }
}
