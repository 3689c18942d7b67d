//! Runs blocking work as tasks on simulated time. A job waits for a random duration and then runs in one step. The log
//! writer writes, waits for the simulated disk, and syncs. The process may exit at any of these points.

use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::future::BoxFuture;
use raft::{BlockingExecutor, Job};
use seeded::Rng;
use storage::{BatchCounts, LogWriter};
use tokio::sync::oneshot;

use crate::crash_points::CrashPoint;
use crate::machines::{LastBatch, ProcessContext};

/// The duration of a sync on a healthy disk: the minimum, and the range of the random addition.
const SYNC_US: (u64, u64) = (500, 3_500);
/// One in this many jobs or syncs is slow.
const SLOW_ONE_IN: u64 = 30;
/// A slow job or sync takes up to this many times as long as usual.
const SLOW_FACTOR_MAX: u64 = 25;
/// The crash point after an acknowledged vote is reached within this time.
const AFTER_VOTE_MAX_MS: u64 = 5;

/// The simulated `BlockingExecutor` of one process.
pub(crate) struct SimWork {
    pub(crate) context: ProcessContext,
    pub(crate) rng: Arc<Mutex<Rng>>,
    /// The most that a slow disk adds to each job or sync.
    pub(crate) disk_delay_ms: Arc<AtomicU64>,
    /// An extra delay for each sync of the log.
    pub(crate) log_delay_ms: Arc<AtomicU64>,
    /// The most that the sync of a stored file's folder takes. The file has its name meanwhile.
    pub(crate) file_sync_ms: u64,
    pub(crate) last_batch: Arc<Mutex<LastBatch>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl SimWork {
    fn random_duration(rng: &Mutex<Rng>, disk_delay_ms: &AtomicU64) -> Duration {
        let mut rng = lock(rng);
        let (min_us, range_us) = SYNC_US;
        let factor = if rng.one_in(SLOW_ONE_IN) { 1 + rng.below(SLOW_FACTOR_MAX) } else { 1 };
        let usual_us = (min_us + rng.below(range_us)) * factor;
        let disk_delay_ms = disk_delay_ms.load(Ordering::Relaxed);
        Duration::from_micros(usual_us + if disk_delay_ms == 0 { 0 } else { rng.below(disk_delay_ms) * 1_000 })
    }

    fn count(context: &ProcessContext, contents: BatchCounts) {
        let BatchCounts { entries, votes, truncations, purges } = contents;
        context.trace.count("syncs");
        for (kind, n) in
            [("log entries", entries), ("votes", votes), ("truncations", truncations), ("purge marks", purges)]
        {
            context.trace.add(kind, n);
        }
    }
}

impl BlockingExecutor for SimWork {
    fn start(&self, name: &str, job: Job) -> io::Result<()> {
        match name {
            "snapshot-make" => self.context.trace.count("snapshots made"),
            "snapshot-load" => self.context.trace.count("snapshots installed"),
            "wipe" => self.context.trace.count("wipes"),
            "file-remove" => self.context.trace.count("deletions of files"),
            _ => {}
        }
        let duration = Self::random_duration(&self.rng, &self.disk_delay_ms);
        let sync_ms = (name == "file-put" && self.file_sync_ms > 0).then(|| lock(&self.rng).below(self.file_sync_ms));
        let (context, name) = (self.context.clone(), name.to_owned());
        self.context.process.tasks.spawn(async move {
            tokio::time::sleep(duration).await;
            context.trace.note(format_args!("n{} does {name}", context.machine));
            let done = job();
            if let Some(ms) = sync_ms {
                tokio::time::sleep(Duration::from_millis(ms)).await;
            }
            done();
        });
        Ok(())
    }

    /// Does nothing: a job runs without interruption and takes no simulated time, so pausing it would not let other
    /// work run.
    fn pause(&self, _: Duration) {}

    fn run_log_writer(&self, mut writer: LogWriter) -> io::Result<BoxFuture<'static, bool>> {
        let (done, ended) = oneshot::channel();
        let (rng, disk_delay_ms) = (Arc::clone(&self.rng), Arc::clone(&self.disk_delay_ms));
        let (context, last_batch, log_delay_ms) =
            (self.context.clone(), Arc::clone(&self.last_batch), Arc::clone(&self.log_delay_ms));
        self.context.process.tasks.spawn(async move {
            while std::future::poll_fn(|cx| writer.poll_work(cx)).await {
                let Some(unsynced) = writer.write_next() else { continue };
                let contents = unsynced.counts();
                let log_delay = Duration::from_millis(log_delay_ms.load(Ordering::Relaxed));
                let duration = Self::random_duration(&rng, &disk_delay_ms) + log_delay;
                {
                    let mut last_batch = lock(&last_batch);
                    (last_batch.unsynced, last_batch.contents) = (true, contents);
                }
                tokio::time::sleep(duration / 2).await;
                CrashPoint::for_unsynced(contents).for_each(|point| context.reached(point));
                tokio::time::sleep(duration / 2).await;
                let acknowledged = writer.sync(unsynced);
                if context.process.has_exited() {
                    return;
                }
                lock(&last_batch).unsynced = false;
                context.trace.note(format_args!("n{} synced {acknowledged}", context.machine));
                Self::count(&context, contents);
                if contents.votes > 0 {
                    let wait = Duration::from_millis(lock(&rng).below(AFTER_VOTE_MAX_MS));
                    let acknowledged = context.clone();
                    context.process.tasks.spawn(async move {
                        tokio::time::sleep(wait).await;
                        acknowledged.reached(CrashPoint::VoteAcknowledged);
                    });
                }
            }
            writer.step();
            // The receiver is gone unless the node is waiting to shut down.
            done.send(()).ok();
        });
        Ok(Box::pin(async move { ended.await.is_ok() }))
    }
}
