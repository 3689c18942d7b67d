//! `/api/v1/cluster/backup/…`: the continuous backup's status and settings, and what an operator does after a restore.
//! `node` ships the backup, and implements [`BackupService`] for these routes.

pub(crate) mod after_restore;
pub(crate) mod loss_report;
pub(crate) mod lost_changes;
pub(crate) mod secrets;
pub(crate) mod settings;
pub(crate) mod snapshot;
pub(crate) mod status;

use std::fmt;

use booking::operations::backups::BackupTarget;
use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};

/// The decrypted secrets of a backup. Has no `Debug`, so that they cannot end up in a log.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct BackupKeys {
    pub recovery_key: String,
    /// Empty for a folder.
    pub secret_access_key: String,
}

/// How the leader's shipping is doing. Nodes send it to each other as JSON.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupProgress {
    pub has_snapshot: bool,
    /// Everything that is older can be restored.
    pub behind_ms: u64,
    pub snapshot_at_ms: Option<u64>,
    /// The cluster's history in the repository, and the last log index that has been shipped to it.
    pub shipped: Option<(String, u64)>,
    pub error: Option<String>,
    /// Whether `error` means that what has been shipped cannot be restored.
    pub is_unusable: bool,
    /// Whether the backup's folder is on the file system of the leader's data.
    pub is_on_data_disk: bool,
}

pub struct PreparedBackup {
    /// A new one if none was given.
    pub recovery_key: String,
    pub keeps_deleted_objects: bool,
    pub is_on_data_disk: bool,
}

/// Why a place cannot hold the backup.
#[derive(Debug, thiserror::Error)]
pub enum BackupTargetError {
    #[error("an endpoint, a region and an access key are only for an s3:// location")]
    NotABucket,
    #[error("a backup in the data folder would be lost with it: choose another place")]
    InDataFolder,
    #[error("{0}: give that key, or choose another place")]
    OtherRecoveryKey(axum::BoxError),
    #[error("{0}")]
    Unusable(axum::BoxError),
}

pub trait BackupService: fmt::Debug + Send + Sync {
    /// `None` unless this node is shipping. Must not block.
    fn progress(&self) -> Option<BackupProgress>;

    /// Asks for a snapshot of this cluster time or later, whenever this node leads. Must not block.
    fn request_snapshot(&self, at_ms: u64);

    /// Opens or creates the repository, and tries writing to it.
    fn prepare(
        &self,
        target: BackupTarget,
        keys: BackupKeys,
    ) -> BoxFuture<'static, Result<PreparedBackup, BackupTargetError>>;

    /// Fails where `prepare` would, but creates no repository.
    fn try_target(&self, target: BackupTarget, keys: BackupKeys) -> BoxFuture<'static, Result<(), BackupTargetError>>;
}
