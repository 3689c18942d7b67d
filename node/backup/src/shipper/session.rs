//! Ships to one repository for as long as this node leads.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use booking::command::{BackupChange, ChangeBackup};
use booking::operations::archive::describe_segments;
use booking::operations::backups::Verification;
use booking::{FileSet, Request, State};
use raft::FileHash;
use tokio::time::{Instant, sleep, sleep_until};

use super::resume::Position;
use super::{Job, Shipper, completeness, files};
use crate::names::{LogSegment, Snapshot};
use crate::segment::LogSegmentContent;
use crate::{Error, Repository, blocking, prune};

const SEGMENT_BYTES: u64 = 4 << 20;
/// A snapshot is taken early once this much log, and four times the last snapshot's size, has been shipped since.
/// That bounds the time that a restore spends replaying.
const LOG_BYTES_BETWEEN_SNAPSHOTS: u64 = 256 << 20;
/// A bucket lists this many names for the price of one request.
const NAMES_PER_PAGE: usize = 1_000;

struct Session<'a> {
    shipper: &'a Shipper,
    repository: &'a Repository,
    history: String,
    chain: Mutex<Chain>,
    /// The digest of the archive's files when they were last shipped. Locked meanwhile, so that none is sent twice.
    archive_shipped: tokio::sync::Mutex<Option<u128>>,
    /// The same for the pictures. Pruning locks it too, because it may delete a picture that is just being used again.
    pictures_shipped: tokio::sync::Mutex<Option<u128>>,
    /// The files of which the repository has a damaged copy, until a sound one has been read back.
    damaged: Mutex<BTreeSet<FileHash>>,
}

/// What the jobs tell each other.
struct Chain {
    start: u64,
    shipped: u64,
    snapshot: Option<Snapshot>,
    snapshot_bytes: u64,
    log_bytes_since: u64,
}

impl Chain {
    fn has_snapshot(&self) -> bool {
        self.snapshot.is_some_and(|snapshot| snapshot.index >= self.start)
    }
}

pub(super) async fn run(shipper: &Shipper, repository: &Repository, position: Position, keep_days: u16) -> ! {
    let Position { history, shipped, chain: start, snapshot } = position;
    let chain = Mutex::new(Chain { start, shipped, snapshot, snapshot_bytes: 0, log_bytes_since: 0 });
    let session = Session {
        shipper,
        repository,
        history,
        chain,
        archive_shipped: None.into(),
        pictures_shipped: None.into(),
        damaged: Mutex::default(),
    };
    tokio::select! {
        never = Box::pin(session.ship_log(shipped)) => never,
        never = Box::pin(session.ship_snapshots()) => never,
        never = Box::pin(session.ship_pictures()) => never,
        never = Box::pin(session.prune_after_snapshots(keep_days)) => never,
    }
}

impl Session<'_> {
    fn chain(&self) -> MutexGuard<'_, Chain> {
        self.chain.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn ship_log(&self, mut shipped: u64) -> ! {
        let Shipper { cluster, intervals, status, .. } = self.shipper;
        let mut shipped_at = Instant::now();
        loop {
            let began = Instant::now();
            // The successor replays whatever a replaced cluster ships, which is not worth it for ticks.
            let has_idled = began >= shipped_at + intervals.ship_idle && cluster.state().replaced_by().is_none();
            // A log that ends before a snapshot looks interrupted.
            let snapshot = self.chain().snapshot;
            let needed = cluster.last_activity_index().max(snapshot.map_or(0, |snapshot| snapshot.index));
            let is_due = needed > shipped || has_idled;
            let mut is_complete = true;
            if is_due {
                is_complete = status.record(Job::Log, self.ship_new_entries(&mut shipped).await).is_some();
                shipped_at = if is_complete { began } else { shipped_at };
            }
            {
                let (mut chain, mut tracked) = (self.chain(), status.lock());
                chain.shipped = shipped;
                tracked.snapshot_at_ms = snapshot.map(|snapshot| snapshot.at_ms);
                tracked.shipped = chain.has_snapshot().then(|| (self.history.clone(), shipped));
                if is_complete && chain.has_snapshot() {
                    tracked.saved_until = Some(began);
                }
            }
            sleep_until(began + intervals.ship).await;
        }
    }

    /// Ships everything that has been applied by now.
    async fn ship_new_entries(&self, shipped: &mut u64) -> Result<(), Error> {
        let (applied, digest, now_ms, offset_ms, archive) = {
            let state = self.shipper.cluster.state();
            (state.index(), state.digest(), state.now_ms(), state.time_offset_ms(), state.archive_files().clone())
        };
        self.ship_archive(&archive).await?;
        while *shipped < applied {
            let (cluster, first) = (self.shipper.cluster.clone(), *shipped + 1);
            let entries = blocking::run(move || cluster.read_applied(first, applied, SEGMENT_BYTES)).await??;
            let Some((last, entries)) = entries.and_then(|entries| Some((entries.last()?.id.index, entries))) else {
                tracing::info!(first, "the log was purged before it was shipped: the backup continues from a snapshot");
                (*shipped, self.chain().start) = (applied, applied);
                break;
            };
            let stamp_ms = entries.iter().rev().find_map(raft::entry_stamp_ms);
            let at_ms = stamp_ms.map_or(now_ms, |stamp_ms| stamp_ms.saturating_add_signed(offset_ms));
            let bytes: usize = entries.iter().map(|entry| entry.body.len()).sum();
            let segment = LogSegment { last, first, chain: self.chain().start, at_ms };
            let content = LogSegmentContent { entries, digest: (last == applied).then_some(digest) };
            self.repository.put_log_segment(&self.history, segment, content).await?;
            self.chain().log_bytes_since += bytes as u64;
            *shipped = last;
        }
        Ok(())
    }

    /// Whether a verification has found a problem since the newest snapshot, or an operator has asked for another.
    fn is_doubted(&self) -> bool {
        let (state, newest) = (self.shipper.cluster.state(), self.chain().snapshot);
        let verification = state.backup().and_then(|backup| backup.verification.as_ref());
        newest.is_some_and(|newest| {
            verification.is_some_and(|last| last.problem.is_some() && last.at_ms > newest.at_ms)
                || (newest.at_ms + 1..=state.now_ms()).contains(&self.shipper.status.lock().snapshot_wanted_ms)
        })
    }

    fn is_snapshot_due(&self) -> bool {
        let is_doubted = self.is_doubted();
        let state = self.shipper.cluster.state();
        let chain = self.chain();
        let Some(newest) = chain.snapshot.filter(|_| chain.has_snapshot()) else { return true };
        let is_old = u128::from(state.now_ms().abs_diff(newest.at_ms)) >= self.shipper.intervals.snapshot.as_millis();
        let is_far = chain.log_bytes_since > LOG_BYTES_BETWEEN_SNAPSHOTS.max(4 * chain.snapshot_bytes);
        let is_set_back = newest.at_ms > state.now_ms();
        state.index() > newest.index && (is_doubted || is_old || is_far || is_set_back)
    }

    async fn ship_snapshots(&self) -> ! {
        let Shipper { intervals, status, .. } = self.shipper;
        let mut check_at = Instant::now();
        loop {
            if self.is_snapshot_due() || Instant::now() >= check_at {
                // Checked first, so that no snapshot is written for a target that is away.
                let header = Box::pin(self.shipper.ensure_header(self.repository)).await;
                check_at = Instant::now();
                if header.is_err() {
                    status.record(Job::Snapshots, header);
                } else if let Some(names) = status.record(Job::Snapshots, Box::pin(self.keep_whole()).await) {
                    // Longer listings come more rarely, so that a busy day costs no more requests than a quiet one.
                    check_at += intervals.check * (1 + names / NAMES_PER_PAGE) as u32;
                } else if self.is_snapshot_due() || status.lock().damage.is_some() {
                    // A snapshot is too large to be tried every few seconds.
                    sleep(intervals.check).await;
                }
            }
            sleep(intervals.ship).await;
        }
    }

    /// Replaces whatever a restore of the present would lack. Returns the number of names that it has listed for that.
    async fn keep_whole(&self) -> Result<usize, Error> {
        let Shipper { cluster, status, .. } = self.shipper;
        if cluster.state().replaced_by().is_some() {
            return self.keep_restorable().await.inspect(|_| status.lock().damage = None);
        }
        // The files come first, so that the next leader still has its doubts if this one fails in between.
        let reads_all = self.is_doubted() || status.take_inherited_damage();
        let (files, lacking) = Box::pin(self.repair_files(reads_all)).await?;
        let segments = self.keep_restorable().await?;
        status.lock().damage = lacking;
        Ok(files + segments)
    }

    /// Ships the damaged and the missing files again. Returns how many there are in all, and what is still lacking.
    async fn repair_files(&self, reads_all: bool) -> Result<(usize, Option<String>), Error> {
        let Shipper { cluster, status, .. } = self.shipper;
        let damaged = || self.damaged.lock().unwrap_or_else(PoisonError::into_inner);
        let state = State::clone(&cluster.state());
        self.ship_archive(state.archive_files()).await?;
        let shipped = self.repository.files_of(&self.history).await?;
        // A former leader may still have been pruning when the pictures were shipped.
        if state.image_files().hashes().any(|hash| shipped.names(&hash).is_empty())
            && let Ok(mut pictures_shipped) = self.pictures_shipped.try_lock()
        {
            *pictures_shipped = None;
        }
        let found = files::find_damaged(self.repository, &shipped, &state, reads_all).await?;
        damaged().extend(found);
        let is_lacking = |hash: &FileHash| shipped.names(hash).is_empty() || damaged().contains(hash);
        let describe = |lacks: &dyn Fn(&FileHash) -> bool| {
            let segments = state.archive_segments().filter(|segment| lacks(&segment.file));
            describe_segments(segments, client::timestamp).map(|what| format!("it lacks {what}"))
        };
        if let Some(why) = describe(&is_lacking).filter(|_| self.chain().has_snapshot()) {
            tracing::error!(why, "the backup cannot be restored whole; shipping those files again");
            status.lock().damage = Some(why);
        }
        let mut left = BTreeSet::new();
        // A picture that is merely missing may be on its way.
        let is_wanted = |hash: &FileHash| state.archive_files().contains(hash) || !shipped.names(hash).is_empty();
        for hash in state.files().filter(|hash| is_lacking(hash) && is_wanted(hash)).collect::<Vec<_>>() {
            if !files::ship_again(cluster, self.repository, &self.history, &shipped, hash).await? {
                left.insert(hash);
            }
        }
        damaged().retain(|hash| left.contains(hash));
        let is_in_use = |hash: &FileHash| left.contains(hash) && cluster.state().references_file(hash);
        Ok((shipped.len(), describe(&is_in_use).map(|why| format!("{why}, which no node has sent"))))
    }

    /// Ships a snapshot if one is due or objects are missing. Returns the number of segments since the newest snapshot.
    async fn keep_restorable(&self) -> Result<usize, Error> {
        let Shipper { cluster, status, .. } = self.shipper;
        let (newest, shipped) = {
            let chain = self.chain();
            (chain.snapshot.filter(|_| chain.has_snapshot()), chain.shipped)
        };
        // The successor of a replaced cluster prunes that cluster's history on purpose.
        let is_replaced = cluster.state().replaced_by().is_some();
        let checked = match newest.filter(|_| !is_replaced) {
            Some(snapshot) => {
                self.shipper.ensure_secrets(self.repository, &self.history).await?;
                completeness::check(self.repository, &self.history, snapshot, shipped).await
            }
            None => Ok(0),
        };
        match checked {
            Ok(_) if self.is_snapshot_due() => self.ship_snapshot().await.map(|_| 0),
            Err(Error::Damaged(why)) => {
                tracing::error!(why, "the backup cannot be restored; shipping a new snapshot");
                status.lock().damage = Some(why.clone());
                let at_ms = self.ship_snapshot().await?.at_ms;
                let problem = format!("{why}, so a new snapshot was shipped; times before it may not be restorable");
                let verification = Verification { at_ms, problem: Some(problem.into()) };
                cluster.propose(None, Request::from_node(ChangeBackup(BackupChange::Verified(verification)))).await?;
                Ok(0)
            }
            checked => checked,
        }
    }

    async fn ship_snapshot(&self) -> Result<Snapshot, Error> {
        let (state, log_bytes) = (self.shipper.cluster.detach(), self.chain().log_bytes_since);
        self.ship_archive(state.state().archive_files()).await?;
        let (snapshot, bytes) =
            Box::pin(self.repository.put_snapshot(&self.history, state, &self.shipper.scratch)).await?;
        tracing::info!(index = snapshot.index, bytes, "shipped a snapshot to the backup");
        let mut chain = self.chain();
        (chain.snapshot, chain.snapshot_bytes) = (Some(snapshot), bytes);
        chain.log_bytes_since -= log_bytes;
        Ok(snapshot)
    }

    /// Comes before the log entries and snapshots that reference the files, so that every moment can be restored whole.
    /// The files are those of the state that is shipped, because the live one may have replaced a segment since.
    async fn ship_archive(&self, files: &FileSet) -> Result<(), Error> {
        let mut shipped = self.archive_shipped.lock().await;
        if *shipped != Some(files.digest()) && *files != FileSet::default() {
            Box::pin(files::ship_missing(&self.shipper.cluster, self.repository, &self.history, files)).await?;
            *shipped = Some(files.digest());
        }
        Ok(())
    }

    async fn ship_pictures(&self) -> ! {
        let Shipper { cluster, intervals, status, .. } = self.shipper;
        loop {
            {
                let mut shipped = self.pictures_shipped.lock().await;
                let files = cluster.state().image_files().clone();
                let shipping = files::ship_missing(cluster, self.repository, &self.history, &files);
                if *shipped != Some(files.digest()) && status.record(Job::Pictures, shipping.await).is_some() {
                    *shipped = Some(files.digest());
                }
            }
            sleep(intervals.ship).await;
        }
    }

    async fn prune_after_snapshots(&self, keep_days: u16) -> ! {
        let Shipper { cluster, intervals, status, .. } = self.shipper;
        let mut pruned_for = None;
        loop {
            sleep(intervals.check).await;
            let snapshot = self.chain().snapshot;
            if snapshot != pruned_for && cluster.state().replaced_by().is_none() {
                let mut pictures_shipped = self.pictures_shipped.lock().await;
                *pictures_shipped = None;
                let in_use: Vec<_> = cluster.state().files().collect();
                let now_ms = cluster.now_ms().min(client::now_ms());
                let pruned = prune(self.repository, &self.history, keep_days, now_ms, &in_use).await;
                pruned_for = status.record(Job::Pruning, pruned).and(snapshot);
            }
        }
    }
}
