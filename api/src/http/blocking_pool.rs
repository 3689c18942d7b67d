//! A bounded pool of threads for blocking work, such as parsing seating plans and pictures, and printing tickets.
//! Processing a 16 MiB file takes long enough to delay other requests, so it is kept off the threads that serve
//! requests. Only a few jobs run at a time, so that they cannot starve buyers' requests of CPU.

use std::sync::Arc;

use tokio::sync::{Semaphore, oneshot};

use crate::http::problem::{Kind, Problem};

/// The number of jobs that one pool runs at a time.
pub const CONCURRENCY: usize = 2;

/// The nice value of pool threads. A pool thread that competes with a busy request thread gets about a tenth of a core.
const NICE_VALUE: i32 = 10;

/// Limits how many blocking jobs of one kind run, and how many wait.
pub struct BlockingPool {
    /// The kind of job, in the plural, for the error message when the pool is full. It also names the threads.
    job_kind: &'static str,
    /// A job holds one of these while it is waiting or running.
    queue_permits: Arc<Semaphore>,
    /// A job holds one of these while it is running.
    run_permits: Arc<Semaphore>,
}

impl BlockingPool {
    /// Creates a pool in which up to `waiting_max` jobs may wait. Further jobs are rejected.
    pub fn new(job_kind: &'static str, waiting_max: usize) -> Self {
        let semaphore = |n| Arc::new(Semaphore::new(n));
        Self { job_kind, queue_permits: semaphore(CONCURRENCY + waiting_max), run_permits: semaphore(CONCURRENCY) }
    }

    /// Runs a job on its own thread once a permit is free. Fails with a rate-limit problem if too many jobs are
    /// waiting or no thread can be started. If the future is dropped, the job goes on but reads no more of the archive.
    pub async fn run<T: Send + 'static>(&self, job: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        let (sender, receiver) = oneshot::channel();
        let waiting = Arc::new(());
        let caller = Arc::downgrade(&waiting);
        self.start(Box::new(move || drop(sender.send(raft::check_archive_reads_for(caller, job))))).await?;
        Ok(receiver.await.map_err(|_| Kind::Internal.problem())??)
    }

    /// Separate from `run`, so that it is not compiled for each job.
    async fn start(&self, job: Box<dyn FnOnce() + Send>) -> Result<(), Problem> {
        let queue_permit = self.queue_permits.clone().try_acquire_owned().map_err(|_| self.busy())?;
        let run_permit = self.run_permits.clone().acquire_owned().await.map_err(|_| Kind::Internal.problem())?;
        let run = move || {
            platform::set_thread_niceness(NICE_VALUE);
            job();
            // The permits count threads, so release them only now, even if the caller has already gone away.
            drop((run_permit, queue_permit));
        };
        std::thread::Builder::new().name(self.job_kind.to_owned()).spawn(run).map_err(|error| {
            tracing::error!(%error, jobs = self.job_kind, "cannot start a thread");
            self.busy()
        })?;
        Ok(())
    }

    fn busy(&self) -> Problem {
        Kind::RateLimited.detail(format!("this node is busy with other {}: try again in a moment", self.job_kind))
    }
}
