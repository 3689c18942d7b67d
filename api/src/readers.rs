//! Threads that read large files, such as seating plans and pictures, and that print tickets. A file of 16 MiB takes
//! long enough to delay others, so it is not read on the threads that serve requests. Only a few are read at a time, so
//! that they cannot take the machine away from buyers. Deliberately not here: what is read (see `plans/import` and
//! `images/pictures`).

use std::sync::Arc;

use tokio::sync::{Semaphore, oneshot};

use crate::problem::{Kind, Problem};

/// Things of a kind that are read at one time on this node.
pub const AT_A_TIME: usize = 2;

/// Such threads leave the cores to those that serve: beside a busy one, one of them gets a tenth of a core.
const NICER: i32 = 10;

/// Turns to read things of a kind.
pub struct Readers {
    /// What is read, for whoever is refused.
    what: &'static str,
    /// Whoever waits or reads has a place.
    places: Arc<Semaphore>,
    /// Whoever reads has a turn.
    turns: Arc<Semaphore>,
}

impl Readers {
    /// Turns to read these; so many may wait for theirs, further ones are refused.
    pub fn of(what: &'static str, waiting_max: usize) -> Self {
        let of = |n| Arc::new(Semaphore::new(n));
        Self { what, places: of(AT_A_TIME + waiting_max), turns: of(AT_A_TIME) }
    }

    /// Reads on a thread of its own, once it is its turn; refuses if too many wait already.
    pub async fn read<T: Send + 'static>(&self, read: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        let place = self.places.clone().try_acquire_owned().map_err(|_| {
            let busy = format!("this node is busy with other {}: try again in a moment", self.what);
            Kind::RateLimited.detail(busy)
        })?;
        let turn = self.turns.clone().acquire_owned().await.map_err(|_| Kind::Internal.problem())?;
        let (done, wait) = oneshot::channel();
        let run = move || {
            // Linux has this of a thread, not of its process. Without it all works the same, only less evenly.
            let _ = rustix::process::nice(NICER);
            drop(done.send(read()));
            // Only now, and also if the caller has gone away meanwhile: it is the thread that is counted.
            drop((turn, place));
        };
        std::thread::Builder::new().name("reader".to_owned()).spawn(run).map_err(|error| {
            tracing::error!(%error, "cannot start a reader thread");
            Kind::Internal.problem()
        })?;
        wait.await.map_err(|_| Kind::Internal.problem())
    }
}
