//! The settings of the cluster's continuous backup, with its keys sealed under the cluster secret, and the result of
//! its last verification. The `backup` crate does the shipping. `restore`, `succession`, `lost_changes` and
//! `finance::lost_sales` have the rules for a cluster that was restored.

pub mod lost_changes;
pub mod restore;
pub mod succession;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::Rejection;
use crate::command::{BackupChange, ChangeBackup, text};
use crate::finance::merchants::Sealed;
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{Action, AuditLog};
use crate::limits;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};

/// Where the repository is. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum BackupTarget {
    /// The absolute path of a folder that all nodes have mounted.
    Folder(Box<str>),
    Bucket(Bucket),
}

/// An S3-compatible bucket.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Bucket {
    /// The service's base URL.
    pub endpoint: Box<str>,
    pub region: Box<str>,
    pub name: Box<str>,
    /// The folder in the bucket, without slashes at its ends; may be empty.
    pub prefix: Box<str>,
    /// Whether the bucket is named in the host name instead of the path.
    pub virtual_host: bool,
    pub access_key_id: Box<str>,
}

impl BackupTarget {
    /// The folder's path, or the bucket as an `s3://` URL.
    pub fn location(&self) -> String {
        match self {
            Self::Folder(path) => path.to_string(),
            Self::Bucket(bucket) => format!("s3://{}/{}", bucket.name, bucket.prefix).trim_end_matches('/').to_owned(),
        }
    }

    fn texts(&self) -> Vec<&str> {
        match self {
            Self::Folder(path) => vec![path],
            Self::Bucket(Bucket { endpoint, region, name, prefix, access_key_id, virtual_host: _ }) => {
                vec![endpoint, region, name, prefix, access_key_id]
            }
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BackupSettings {
    pub target: BackupTarget,
    /// The recovery key and the bucket's secret access key.
    pub secrets: Sealed,
    /// Any moment of this many days can be restored.
    pub keep_days: u16,
}

impl BackupSettings {
    pub fn check(&self) -> Result<(), Rejection> {
        for part in self.target.texts() {
            text::at_most("target", part, limits::BACKUP_TEXT_CHARS_MAX)?;
        }
        text::count("bytes of keys", self.secrets.0.len(), 1, limits::BACKUP_SECRETS_BYTES_MAX)?;
        text::between("keep_days", self.keep_days, 1, limits::BACKUP_KEEP_DAYS_MAX)
    }
}

/// The result of the cluster's own check of its backup.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Verification {
    pub at_ms: u64,
    /// The first thing that is wrong; `None` if the backup is sound.
    pub problem: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Backup {
    pub settings: BackupSettings,
    /// When this target was set up, or the cluster restored. Nothing of this cluster in it is older.
    pub since_ms: u64,
    pub verification: Option<Verification>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Backups {
    backup: Table<Backup>,
    restore: Table<restore::Restore>,
    succession: Table<succession::Succession>,
    lost_changes: lost_changes::LostChanges,
}

owner!(Backups {
    backup: Backup,
    restore: restore::Restore,
    succession: succession::Succession,
    lost_changes: lost_changes::LostChange
});

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeBackup) -> Result<(), Rejection> {
    let table = &mut state.backups.backup;
    match &c.0 {
        BackupChange::Set(settings) => {
            settings.check()?;
            let same = table.get(&()).filter(|old| old.settings.target == settings.target);
            let (since_ms, verification) =
                same.map_or((cx.now_ms, None), |same| (same.since_ms, same.verification.clone()));
            table.insert(&mut cx.journal, (), Arc::new(Backup { settings: settings.clone(), since_ms, verification }));
        }
        BackupChange::TurnOff => {
            table.remove(&mut cx.journal, ());
        }
        BackupChange::Reseal { old, new } => {
            if table.get(&()).is_some_and(|backup| backup.settings.secrets == *old) {
                table.update(&mut cx.journal, (), |backup| backup.settings.secrets = new.clone());
            }
        }
        BackupChange::Verified(Verification { at_ms, problem }) => {
            // A verification that began before the target was changed says nothing about the new one.
            if table.get(&()).is_some_and(|backup| backup.since_ms <= *at_ms) {
                let problem = problem.as_ref().map(|text| text.chars().take(limits::REASON_CHARS_MAX).collect());
                let verification = Verification { at_ms: *at_ms, problem };
                table.update(&mut cx.journal, (), |backup| backup.verification = Some(verification));
            }
        }
    }
    Ok(())
}

/// After cluster time was set back, the next verification must not wait for a date that now lies in the future.
pub(crate) fn rewind(state: &mut State, cx: &mut Context) {
    let now_ms = cx.now_ms;
    state.backups.backup.update(&mut cx.journal, (), |backup| {
        backup.since_ms = backup.since_ms.min(now_ms);
        if let Some(last) = &mut backup.verification {
            last.at_ms = last.at_ms.min(now_ms);
        }
    });
}

pub(crate) fn audit(c: &ChangeBackup) -> Option<Draft> {
    match &c.0 {
        BackupChange::Set(settings) => {
            Some(entry(AuditLog::Cluster, Action::BackupSetUp, "").named(&settings.target.location()))
        }
        BackupChange::TurnOff => Some(entry(AuditLog::Cluster, Action::BackupTurnedOff, "")),
        BackupChange::Reseal { .. } | BackupChange::Verified(_) => None,
    }
}

impl State {
    /// The continuous backup; `None` unless it is set up.
    pub fn backup(&self) -> Option<&Arc<Backup>> {
        self.backups.backup.get(&())
    }
}
