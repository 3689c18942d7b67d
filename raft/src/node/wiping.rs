//! Removes what is no longer in the state from the data folder, so that erased personal data leaves the disk.
//!
//! Old values stay in the log, in recycled log files, in the older snapshot and in sled's files. In a small house none
//! of them would be replaced for years. So every `PERIOD_MS` the node sets a *mark*, which is a new log segment and a
//! snapshot, and deletes everything from before the previous mark. The period in between leaves other nodes and the
//! backup the entries that they still need. The node does this whether or not anybody was erased, which also covers
//! retention periods and whatever expires by itself.

use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use openraft::async_runtime::watch::WatchReceiver as _;
use storage::{Disk, Log};
use tokio::time::{Duration, Instant};

use crate::encoding::types::Raft;
use crate::error::Error;
use crate::node::maintenance::LogAge;
use crate::node::start::disk_error;
use crate::node::{Core, Node};
use crate::runtime::blocking::run_blocking;
use crate::state::log_store::durable;
use crate::unused_files;

/// Nothing in the data folder is much older than twice this, in cluster time.
const PERIOD_MS: u64 = 36 * 3_600_000;
const MARK_FILE: &str = "wiped";
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// A node that was stopped for long deletes up to the new mark, after giving the others and the backup this long.
const OVERDUE_GRACE: Duration = Duration::from_secs(3);
/// After this, a step is given up and the wipe begins again.
const STEP_TIMEOUT: Duration = Duration::from_mins(30);
/// Where time is set forward again and again, as in a benchmark, a node pauses this many times as long as a wipe took.
const PAUSE_FACTOR: u32 = 4;
const RETRY_DELAY: Duration = Duration::from_mins(1);

#[derive(Debug, Clone, Copy)]
struct Mark {
    /// A snapshot has this log index, and later entries are in later segments.
    index: u64,
    at_ms: u64,
}

impl Mark {
    /// `None` if there is none, or if a power cut has torn it.
    fn load(disk: &dyn Disk) -> Option<Self> {
        let text = String::from_utf8(storage::read_all(disk.read(MARK_FILE).ok()?.as_ref()).ok()?).ok()?;
        let (index, at_ms) = text.strip_suffix('\n')?.split_once(' ')?;
        Some(Self { index: index.parse().ok()?, at_ms: at_ms.parse().ok()? })
    }

    fn store(self, disk: &dyn Disk) -> io::Result<()> {
        let file = disk.open(MARK_FILE, true)?;
        file.write_at(0, format!("{:020} {:020}\n", self.index, self.at_ms).as_bytes())?;
        file.sync_all()?;
        disk.sync_folder("")
    }
}

pub(crate) async fn run(node: Arc<Node>, raft: Raft) {
    let (mut last, mut marked) = (None, Instant::now());
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        let Some(log) = node.core.get().and_then(Core::log) else { return };
        let now_ms = node.replica.read().now_ms();
        last = last.or_else(|| Mark::load(node.deps.disk.as_ref())).or_else(|| {
            let at_ms = LogAge::default().since_ms(&log, None).filter(|_| now_ms > 0)?;
            Some(Mark { index: 0, at_ms: at_ms.min(now_ms) })
        });
        // The log must be free to close while this task waits.
        drop(log);
        // The difference also counts if the time has been set back.
        let Some(previous) = last.filter(|last| now_ms.abs_diff(last.at_ms) >= PERIOD_MS) else { continue };
        // A node that is behind may not know of an erasure yet, and expired replies may still have names.
        if node.linearizable().await.is_err() || node.replica.read().has_purge_backlog() {
            continue;
        }
        let began = Instant::now();
        match wipe(&node, &raft, previous, marked).await {
            Ok(mark) => {
                (last, marked) = (Some(mark), began);
                tokio::time::sleep(began.elapsed().saturating_sub(OVERDUE_GRACE) * PAUSE_FACTOR).await;
            }
            Err(Error::Stopped) => return,
            Err(error) => {
                tracing::warn!(%error, "cannot remove old data from the data folder; will retry");
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    }
}

fn log_of(node: &Node) -> Result<Log, Error> {
    node.core()?.log().ok_or(Error::Stopped)
}

async fn wait_until(step: &str, mut is_done: impl FnMut() -> Result<bool, Error>) -> Result<(), Error> {
    let deadline = Instant::now() + STEP_TIMEOUT;
    while !is_done()? {
        if Instant::now() >= deadline {
            return Err(Error::Io(format!("{step} takes too long")));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

async fn set_mark(node: &Node, raft: &Raft) -> Result<Mark, Error> {
    let (log, at_ms) = (log_of(node)?, node.replica.read().now_ms());
    durable(move |done| log.close_segment(done)).await?;
    let end = log_of(node)?.last_id().map_or(0, |last| last.index);
    node.replica.wait(end, STEP_TIMEOUT).await?;
    let snapshot = || raft.metrics().borrow_watched().snapshot.map(|id| id.index).filter(|index| *index >= end);
    node.counters.cache.snapshot_wanted.fetch_max(end, Ordering::Relaxed);
    wait_until("a snapshot", || Ok(snapshot().is_some())).await?;
    Ok(Mark { index: snapshot().unwrap_or(end), at_ms })
}

/// Sets a new mark, and deletes what is older than the `previous` one, which was set at `marked` or before the start.
async fn wipe(node: &Arc<Node>, raft: &Raft, previous: Mark, marked: Instant) -> Result<Mark, Error> {
    let began = Instant::now();
    let mark = set_mark(node, raft).await?;
    let (upto, unused_since) = if mark.at_ms >= previous.at_ms.saturating_add(2 * PERIOD_MS) {
        tokio::time::sleep(OVERDUE_GRACE).await;
        (mark.index, began)
    } else {
        (previous.index.min(mark.index), marked)
    };
    if upto > 0 {
        raft.trigger().purge_log(upto).await.map_err(|_| Error::Stopped)?;
        let is_purged = || Ok(log_of(node)?.purged().is_some_and(|purged| purged.index >= upto));
        wait_until("purging the log", is_purged).await?;
    }
    let log = log_of(node)?;
    durable(move |done| log.delete_spares(done)).await?;
    unused_files::remove_replaced_segments(node, unused_since).await?;
    if node.deps.use_cache {
        let wanted = &node.counters.cache.wipe_wanted;
        wanted.store(true, Ordering::Release);
        wait_until("emptying the copy of the state", || Ok(!wanted.load(Ordering::Acquire))).await?;
    }
    let (snapshots, disk) = (node.core()?.snapshots.clone(), Arc::clone(&node.deps.disk));
    let finished = run_blocking(&node.deps.executor, "wipe", move || {
        snapshots.remove_before(upto).map_err(|error| disk_error(&error))?;
        Ok::<_, Error>(mark.store(disk.as_ref())?)
    });
    finished.await.ok_or(Error::Stopped)??;
    tracing::info!(upto, "removed old data from the data folder");
    Ok(mark)
}
