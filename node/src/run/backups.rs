//! Connects the `backup` crate to a running node and its API.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use api::{BackupKeys, BackupProgress, BackupService, BackupTargetError, PreparedBackup, Tokens};
use backup::{ClusterSecrets, FormerSecret, Intervals, Keys, RecoveryKey, Repository, Shipper, ShipperStatus, Store};
use booking::operations::backups::BackupTarget;
use futures_util::future::BoxFuture;
use raft::Cluster;

use super::memory::{self, Level, Limit};
use crate::config::{Config, Secrets};

#[derive(Debug, Clone)]
pub(crate) struct Backups {
    status: ShipperStatus,
    data_dir: PathBuf,
}

impl Backups {
    /// `None` if this node must not write to the backup.
    pub(super) fn set_up(config: &Config) -> Option<Self> {
        config.backup.send.then(|| Self { status: ShipperStatus::default(), data_dir: config.node.data_dir.clone() })
    }

    pub(crate) fn follow_leader(&self, leader: BackupProgress) {
        let BackupProgress { behind_ms, snapshot_at_ms, shipped, error, is_unusable, is_on_data_disk, .. } = leader;
        let behind = Duration::from_millis(behind_ms);
        self.status.follow_leader(backup::Progress {
            behind,
            snapshot_at_ms,
            shipped,
            error,
            is_unusable,
            is_on_data_disk,
        });
    }

    /// The target, and the given recovery key or a new one.
    fn open(&self, target: &BackupTarget, keys: &BackupKeys) -> Result<(Store, RecoveryKey), BackupTargetError> {
        if matches!(target, BackupTarget::Folder(folder) if Path::new(&**folder).starts_with(&self.data_dir)) {
            return Err(BackupTargetError::InDataFolder);
        }
        let open = || -> Result<_, backup::Error> {
            let key =
                if keys.recovery_key.is_empty() { RecoveryKey::generate()? } else { keys.recovery_key.parse()? };
            Ok((Store::new(target, &keys.secret_access_key)?, key))
        };
        open().map_err(target_error)
    }

    pub(super) fn shipper(self, config: &Config, secrets: &Secrets, cluster: Cluster, tokens: Arc<Tokens>) -> Shipper {
        let limit = Limit::from_config(&config.memory);
        Shipper {
            cluster,
            open_keys: Box::new(move |settings| {
                let BackupKeys { recovery_key, secret_access_key } = api::backup_keys(&tokens, settings)?;
                Some(Keys { recovery_key, secret_access_key })
            }),
            secrets: cluster_secrets(secrets),
            scratch: self.data_dir,
            can_verify: Box::new(move || memory::used_bytes().is_none_or(|used| limit.level(2 * used) != Level::Full)),
            intervals: Intervals::DEFAULT,
            status: self.status,
        }
    }
}

impl BackupService for Backups {
    fn progress(&self) -> Option<BackupProgress> {
        self.status.progress().map(|progress| BackupProgress {
            has_snapshot: progress.snapshot_at_ms.is_some(),
            behind_ms: progress.behind.as_millis() as u64,
            snapshot_at_ms: progress.snapshot_at_ms,
            shipped: progress.shipped,
            error: progress.error,
            is_unusable: progress.is_unusable,
            is_on_data_disk: progress.is_on_data_disk,
        })
    }

    fn request_snapshot(&self, at_ms: u64) {
        self.status.request_snapshot(at_ms);
    }

    fn prepare(
        &self,
        target: BackupTarget,
        keys: BackupKeys,
    ) -> BoxFuture<'static, Result<PreparedBackup, BackupTargetError>> {
        let (opened, data_dir) = (self.open(&target, &keys), self.data_dir.clone());
        Box::pin(async move {
            let (store, key) = opened?;
            let repository = Box::pin(Repository::create(store, key.clone())).await.map_err(target_error)?;
            Ok(PreparedBackup {
                recovery_key: key.to_string(),
                keeps_deleted_objects: repository.keeps_deleted_objects(),
                is_on_data_disk: backup::shares_file_system(&target, &data_dir).await,
            })
        })
    }

    fn try_target(&self, target: BackupTarget, keys: BackupKeys) -> BoxFuture<'static, Result<(), BackupTargetError>> {
        let opened = self.open(&target, &keys);
        Box::pin(async move {
            let (store, key) = opened?;
            Box::pin(Repository::try_target(store, key)).await.map_err(target_error)
        })
    }
}

fn target_error(error: backup::Error) -> BackupTargetError {
    let is_taken = matches!(error, backup::Error::WrongKey(_));
    if is_taken { BackupTargetError::OtherRecoveryKey(error.into()) } else { BackupTargetError::Unusable(error.into()) }
}

/// The secrets in the form in which they are backed up, and sent to a machine that joins.
pub(crate) fn cluster_secrets(secrets: &Secrets) -> ClusterSecrets {
    let former = secrets.former.iter().map(|former| FormerSecret {
        secret: String::from_utf8_lossy(former.secret.bytes()).into_owned(),
        until_ms: former.until_ms,
    });
    ClusterSecrets { newest: secrets.newest.clone(), former: former.collect() }
}
