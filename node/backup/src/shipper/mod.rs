//! What a node does for the continuous backup. While it leads, it ships the log, snapshots and pictures, each at its
//! own pace, so that a large upload does not delay the log.
//!
//! Nothing waits for the shipper, and the log is purged without regard to it. If entries are gone before they could be
//! shipped, it continues from a new snapshot.
//!
//! - `resume`: finds where the previous leader stopped
//! - `session`: shipping and pruning
//! - `files`: pictures and the archive
//! - `status`: how shipping is doing
//! - `completeness`: whether everything that a restore needs is there
//! - `self_check`: the weekly verification
//! - `succession`: saying that this cluster has taken over, and noticing that another one has
//! - `lost_sales`: reading what other clusters have sold

mod completeness;
mod files;
mod lost_sales;
mod resume;
mod self_check;
mod session;
mod status;
mod succession;

use std::path::PathBuf;
use std::time::Duration;

use booking::operations::backups::BackupSettings;
use raft::Cluster;

use crate::{ClusterSecrets, Error, RecoveryKey, Repository, Store};
use status::Job;
pub use status::{Progress, ShipperStatus};

/// The decrypted secrets of [`BackupSettings`].
pub struct Keys {
    pub recovery_key: String,
    pub secret_access_key: String,
}

#[derive(Debug, Clone, Copy)]
pub struct Intervals {
    /// Between two segments while something happens, and between two attempts after a failure.
    pub ship: Duration,
    /// Between two segments while only time passes. Every object costs money, and ticks need not be restored.
    pub ship_idle: Duration,
    /// Between two checks that the repository is still complete.
    pub check: Duration,
    pub snapshot: Duration,
    /// From setting up a target to its first verification, and from a verification that could not finish to the next.
    pub verify_first: Duration,
    pub verify: Duration,
}

impl Intervals {
    pub const DEFAULT: Self = Self {
        ship: Duration::from_secs(2),
        ship_idle: Duration::from_mins(5),
        check: Duration::from_mins(1),
        snapshot: Duration::from_hours(24),
        verify_first: Duration::from_hours(1),
        verify: Duration::from_hours(7 * 24),
    };
}

type OpenKeys = dyn Fn(&BackupSettings) -> Option<Keys> + Send + Sync;

pub struct Shipper {
    pub cluster: Cluster,
    /// Returns `None` if the settings were sealed under a cluster secret that this node lacks.
    pub open_keys: Box<OpenKeys>,
    pub secrets: ClusterSecrets,
    /// A folder with room for a snapshot.
    pub scratch: PathBuf,
    /// Whether this node has the memory for a second copy of the state, which verifying needs.
    pub can_verify: Box<dyn Fn() -> bool + Send + Sync>,
    pub intervals: Intervals,
    pub status: ShipperStatus,
}

impl Shipper {
    /// Runs until the future is dropped. The node stands by from this call until it has looked for a successor.
    pub fn run(self) -> impl Future<Output = ()> {
        self.cluster.set_standby(true);
        self.run_jobs()
    }

    async fn run_jobs(self) {
        tokio::select! {
            never = Box::pin(self.ship_while_leading()) => never,
            never = Box::pin(self_check::run(&self)) => never,
            never = Box::pin(succession::run(&self)) => never,
            never = Box::pin(lost_sales::run(&self)) => never,
            never = Box::pin(files::recover_lost_segments(&self)) => never,
        }
    }

    /// The settings, unless nothing is to be shipped. A restored cluster ships nothing until its sales are opened, so
    /// that a trial restore leaves no trace in the repository.
    fn settings(&self) -> Option<BackupSettings> {
        let state = self.cluster.state();
        state.backup().filter(|_| !state.awaits_opening()).map(|backup| backup.settings.clone())
    }

    fn store_and_key(&self, settings: &BackupSettings) -> Result<(Store, RecoveryKey), Error> {
        let sealed = || Error::Unavailable("the backup's keys need another cluster secret: set it up again".to_owned());
        let keys = (self.open_keys)(settings).ok_or_else(sealed)?;
        Ok((Store::new(&settings.target, &keys.secret_access_key)?, keys.recovery_key.parse()?))
    }

    async fn open(&self, settings: &BackupSettings) -> Result<Repository, Error> {
        let (store, key) = self.store_and_key(settings)?;
        Repository::open(store, key).await
    }

    /// Runs work that replays the repository, on a thread of its own because that blocks. `None` if the rules panicked.
    async fn replay_on_thread<T: Send + 'static>(
        &self,
        settings: &BackupSettings,
        work: impl AsyncFnOnce(Repository, PathBuf) -> Result<T, Error> + Send + 'static,
    ) -> Result<Option<T>, Error> {
        if !(self.can_verify)() {
            return Err(Error::Unavailable("this node lacks the memory for a second copy of the data".to_owned()));
        }
        let ((store, key), scratch) = (self.store_and_key(settings)?, self.scratch.clone());
        let (sender, result) = tokio::sync::oneshot::channel();
        std::thread::Builder::new().name("replay-backup".to_owned()).spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(Error::from);
            let store = store.waiting_out_failures(|line| tracing::debug!("{line}"));
            let work = Box::pin(async { work(Repository::open(store, key).await?, scratch).await });
            // The node may have stopped meanwhile.
            sender.send(runtime.and_then(|runtime| runtime.block_on(work))).ok();
        })?;
        result.await.ok().transpose()
    }

    async fn ship_while_leading(&self) -> ! {
        // Shorter than the interval between segments, so that a new setting takes effect at once.
        let pause = || tokio::time::sleep(self.intervals.ship / 8);
        loop {
            self.status.pause();
            self.cluster.wait_for_leadership(true).await;
            let Some(settings) = self.settings() else {
                self.status.reset();
                pause().await;
                continue;
            };
            self.status.resume();
            let changed = async {
                while self.settings().as_ref() == Some(&settings) {
                    pause().await;
                }
            };
            tokio::select! {
                () = self.cluster.wait_for_leadership(false) => {}
                () = changed => {
                    if self.settings().is_none_or(|new| new.target != settings.target) {
                        self.status.reset();
                    }
                }
                never = Box::pin(self.ship(&settings)) => never,
            }
        }
    }

    async fn ship(&self, settings: &BackupSettings) -> ! {
        loop {
            if let Some((repository, position)) = self.status.record(Job::Log, Box::pin(self.connect(settings)).await) {
                let is_on_data_disk = crate::shares_file_system(&settings.target, &self.scratch).await;
                self.status.lock().is_on_data_disk = is_on_data_disk;
                Box::pin(session::run(self, &repository, position, settings.keep_days)).await;
            }
            tokio::time::sleep(self.intervals.ship).await;
        }
    }

    async fn connect(&self, settings: &BackupSettings) -> Result<(Repository, resume::Position), Error> {
        let (store, key) = self.store_and_key(settings)?;
        let repository = Repository { store, key };
        self.ensure_header(&repository).await?;
        let position = resume::find(&self.cluster, &repository).await?;
        self.ensure_secrets(&repository, &position.history).await?;
        Ok((repository, position))
    }

    /// A bucket that has been emptied gets a new header. A folder does not, because it may merely not be mounted.
    async fn ensure_header(&self, repository: &Repository) -> Result<(), Error> {
        let may_write = repository.store.is_bucket() && self.cluster.state().replaced_by().is_none();
        match repository.check().await {
            Err(Error::NoRepository(_)) if may_write => repository.put_header_if_missing().await,
            checked => checked,
        }
    }

    async fn ensure_secrets(&self, repository: &Repository, history: &str) -> Result<(), Error> {
        let index = self.cluster.applied();
        let shipped = match repository.secrets(history, index).await {
            Err(Error::Damaged(_)) => None,
            shipped => shipped?,
        };
        if shipped.as_ref() != Some(&self.secrets) {
            repository.put_secrets(history, index, &self.secrets).await?;
        }
        Ok(())
    }
}
