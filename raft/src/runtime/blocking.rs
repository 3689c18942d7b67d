//! Runs blocking jobs, such as file I/O and the log writer: on threads in production, and as tasks on simulated time in
//! simulation. There is no pool, because jobs are rare; each job gets its own thread.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use storage::LogWriter;
use tokio::sync::oneshot;

pub type Job = Box<dyn FnOnce() -> JobDone + Send>;
/// Wakes whoever waits for a job. The simulation delays it, to stand for a sync that returns long after its rename.
pub type JobDone = Box<dyn FnOnce() + Send>;

/// Runs blocking jobs outside the async runtime.
pub trait BlockingExecutor: Send + Sync + 'static {
    /// Starts a job without waiting for it. `name` becomes the name of its thread.
    fn start(&self, name: &str, job: Job) -> io::Result<()>;
    /// Blocks the calling job for `time`. Long, low-priority jobs call this to leave the processor to others.
    fn pause(&self, time: Duration);
    /// Runs the log writer until the log is closed. The future resolves when the writer has stopped, to `true` if it
    /// stopped cleanly.
    fn run_log_writer(&self, writer: LogWriter) -> io::Result<BoxFuture<'static, bool>>;
}

/// Runs each job on a new operating system thread, for production.
#[derive(Debug, Clone, Copy, Default)]
pub struct ThreadExecutor;

impl BlockingExecutor for ThreadExecutor {
    fn start(&self, name: &str, job: Job) -> io::Result<()> {
        std::thread::Builder::new().name(name.to_owned()).spawn(|| job()()).map(drop)
    }

    fn pause(&self, time: Duration) {
        std::thread::sleep(time);
    }

    fn run_log_writer(&self, writer: LogWriter) -> io::Result<BoxFuture<'static, bool>> {
        let thread = writer.spawn()?;
        Ok(Box::pin(async move {
            let executor: Arc<dyn BlockingExecutor> = Arc::new(ThreadExecutor);
            run_blocking(&executor, "log-end", move || thread.join().is_ok()).await == Some(true)
        }))
    }
}

/// Runs a blocking job and returns its result, or `None` if the job panicked or no thread could be started.
pub(crate) async fn run_blocking<T: Send + 'static>(
    executor: &Arc<dyn BlockingExecutor>,
    name: &str,
    job: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    let (done, wait) = oneshot::channel();
    let job = move || -> JobDone {
        let result = job();
        // The caller may have stopped waiting.
        Box::new(move || drop(done.send(result)))
    };
    match executor.start(name, Box::new(job)) {
        Ok(()) => wait.await.ok(),
        Err(error) => {
            tracing::error!(%error, name, "cannot start a thread");
            None
        }
    }
}
