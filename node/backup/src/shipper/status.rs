//! How shipping is doing. A follower keeps what it last heard from the leader, so that a change of leader hides neither
//! a lag nor a failure.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use crate::Error;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Progress {
    /// Everything older than this has been shipped. After a restart of all nodes it is counted from then.
    pub behind: Duration,
    /// The cluster time of the newest snapshot.
    pub snapshot_at_ms: Option<u64>,
    /// The cluster's history in the repository, and the last log index that has been shipped to it.
    pub shipped: Option<(String, u64)>,
    /// Any damage to the repository, followed by the error of the first failing job.
    pub error: Option<String>,
    /// Whether `error` means that what has been shipped cannot be restored.
    pub is_unusable: bool,
    pub is_on_data_disk: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Job {
    Log,
    Snapshots,
    Pictures,
    Pruning,
}

#[derive(Debug, Default)]
pub(super) struct Tracked {
    is_shipping: bool,
    pub(super) saved_until: Option<Instant>,
    pub(super) is_on_data_disk: bool,
    pub(super) snapshot_at_ms: Option<u64>,
    pub(super) shipped: Option<(String, u64)>,
    /// An operator has asked for a snapshot of this cluster time or later.
    pub(super) snapshot_wanted_ms: u64,
    /// What a restore would lack. Only a check that passes clears it.
    pub(super) damage: Option<String>,
    /// Whether another leader has found it, and so only that one knows which files are damaged.
    is_damage_inherited: bool,
    errors: BTreeMap<Job, String>,
}

/// A view of a [`super::Shipper`] for other tasks.
#[derive(Debug, Clone, Default)]
pub struct ShipperStatus(Arc<Mutex<Tracked>>);

impl ShipperStatus {
    /// `None` unless this node is shipping.
    pub fn progress(&self) -> Option<Progress> {
        let tracked = self.lock();
        let mut errors: Vec<&str> = tracked.damage.iter().chain(tracked.errors.values().next()).map(|e| &**e).collect();
        errors.dedup_by(|later, first| first.contains(*later));
        Some(Progress {
            behind: tracked.saved_until.filter(|_| tracked.is_shipping)?.elapsed(),
            snapshot_at_ms: tracked.snapshot_at_ms,
            shipped: tracked.shipped.clone(),
            error: (!errors.is_empty()).then(|| errors.join("; ")),
            is_unusable: tracked.damage.is_some(),
            is_on_data_disk: tracked.is_on_data_disk,
        })
    }

    /// Keeps the leader's progress, to continue from it should this node become the leader.
    pub fn follow_leader(&self, leader: Progress) {
        let mut tracked = self.lock();
        if !tracked.is_shipping {
            tracked.saved_until = Instant::now().checked_sub(leader.behind);
            (tracked.snapshot_at_ms, tracked.shipped) = (leader.snapshot_at_ms, leader.shipped);
            tracked.damage = leader.error.clone().filter(|_| leader.is_unusable);
            tracked.is_damage_inherited = leader.is_unusable;
            tracked.errors = leader.error.into_iter().map(|error| (Job::Log, error)).collect();
        }
    }

    /// Asks for a snapshot of this cluster time or later, whenever this node leads.
    pub fn request_snapshot(&self, at_ms: u64) {
        self.lock().snapshot_wanted_ms = at_ms;
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, Tracked> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn take_inherited_damage(&self) -> bool {
        std::mem::take(&mut self.lock().is_damage_inherited)
    }

    pub(super) fn pause(&self) {
        self.lock().is_shipping = false;
    }

    pub(super) fn resume(&self) {
        let mut tracked = self.lock();
        tracked.is_shipping = true;
        tracked.saved_until.get_or_insert_with(Instant::now);
    }

    pub(super) fn reset(&self) {
        *self.lock() = Tracked::default();
    }

    /// Records how a job's last attempt ended, and logs only what is news.
    pub(super) fn record<T>(&self, job: Job, result: Result<T, Error>) -> Option<T> {
        let mut tracked = self.lock();
        match &result {
            Ok(_) if tracked.errors.remove(&job).is_some() => tracing::info!(?job, "the backup works again"),
            Ok(_) => {}
            Err(error) => {
                if matches!(error, Error::NoRepository(_) | Error::WrongKey(_)) {
                    tracked.damage = Some(error.to_string());
                }
                if tracked.errors.insert(job, error.to_string()).is_none() {
                    tracing::warn!(?job, %error, "the backup is failing; will retry");
                }
            }
        }
        result.ok()
    }
}
