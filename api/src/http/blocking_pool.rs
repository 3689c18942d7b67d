//! A bounded pool of threads for blocking work, such as parsing seating plans and pictures, and printing tickets.
//! Processing a 16 MiB file takes long enough to delay other requests, so it is kept off the threads that serve
//! requests. Only a few jobs run at a time, so that they cannot starve buyers' requests of CPU.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, PoisonError, mpsc};

use tokio::sync::{Semaphore, oneshot};

use crate::http::problem::{Kind, Problem};

/// The number of jobs that one pool runs at a time.
pub const CONCURRENCY: usize = 2;

/// A pool thread that competes with a busy request thread gets about a tenth of a core.
const USUAL_NICENESS: i32 = 10;
/// It gets about a seventieth.
const LOWEST_PRIORITY_NICENESS: i32 = 19;

type Job = Box<dyn FnOnce() + Send>;

/// Limits how many blocking jobs of one kind run, and how many wait.
pub struct BlockingPool {
    /// The kind of job, in the plural, for the error message when the pool is full. It also names the threads.
    job_kind: &'static str,
    /// A job holds one of these while it is waiting or running.
    queue_permits: Arc<Semaphore>,
    /// A job holds one of these while it is running.
    run_permits: Arc<Semaphore>,
    niceness: i32,
    /// Threads end with the pool. A new one for each job would finish a short job before its priority had any effect.
    jobs: mpsc::Sender<Job>,
    job_receiver: Arc<Mutex<mpsc::Receiver<Job>>>,
    threads: Mutex<usize>,
}

impl BlockingPool {
    /// Creates a pool in which up to `waiting_max` jobs may wait. Further jobs are rejected.
    pub fn new(job_kind: &'static str, waiting_max: usize) -> Self {
        let semaphore = |n| Arc::new(Semaphore::new(n));
        let (jobs, job_receiver) = mpsc::channel();
        Self {
            job_kind,
            queue_permits: semaphore(CONCURRENCY + waiting_max),
            run_permits: semaphore(CONCURRENCY),
            niceness: USUAL_NICENESS,
            jobs,
            job_receiver: Arc::new(Mutex::new(job_receiver)),
            threads: Mutex::new(0),
        }
    }

    /// For jobs that no request waits for.
    #[must_use]
    pub fn with_lowest_priority(self) -> Self {
        Self { niceness: LOWEST_PRIORITY_NICENESS, ..self }
    }

    /// Runs a job on one of the threads once a permit is free. Fails with a rate-limit problem if too many jobs are
    /// waiting or no thread can be started. If the future is dropped, the job goes on but reads no more of the archive.
    pub async fn run<T: Send + 'static>(&self, job: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        let (sender, receiver) = oneshot::channel();
        let waiting = Arc::new(());
        let caller = Arc::downgrade(&waiting);
        self.start(Box::new(move || drop(sender.send(raft::check_archive_reads_for(caller, job))))).await?;
        Ok(receiver.await.map_err(|_| Kind::Internal.problem())??)
    }

    /// Separate from `run`, so that it is not compiled for each job.
    async fn start(&self, job: Job) -> Result<(), Problem> {
        let queue_permit = self.queue_permits.clone().try_acquire_owned().map_err(|_| self.busy())?;
        let run_permit = self.run_permits.clone().acquire_owned().await.map_err(|_| Kind::Internal.problem())?;
        self.ensure_threads().map_err(|error| {
            tracing::error!(%error, jobs = self.job_kind, "cannot start a thread");
            self.busy()
        })?;
        let run = move || {
            job();
            // The permits count threads, so release them only now, even if the caller has already gone away.
            drop((run_permit, queue_permit));
        };
        self.jobs.send(Box::new(run)).map_err(|_| Kind::Internal.problem())
    }

    /// Starts threads until there is one for each job that has a run permit.
    fn ensure_threads(&self) -> std::io::Result<()> {
        let mut threads = self.threads.lock().unwrap_or_else(PoisonError::into_inner);
        while *threads < CONCURRENCY - self.run_permits.available_permits() {
            let (receiver, niceness) = (self.job_receiver.clone(), self.niceness);
            let next_job = move || receiver.lock().unwrap_or_else(PoisonError::into_inner).recv().ok();
            std::thread::Builder::new().name(self.job_kind.to_owned()).spawn(move || {
                platform::set_thread_niceness(niceness);
                // The caller of a job that panics learns of it from its closed channel.
                std::iter::from_fn(next_job).for_each(|job| drop(catch_unwind(AssertUnwindSafe(job))));
            })?;
            *threads += 1;
        }
        Ok(())
    }

    fn busy(&self) -> Problem {
        Kind::RateLimited.detail(format!("this node is busy with other {}: try again in a moment", self.job_kind))
    }
}
