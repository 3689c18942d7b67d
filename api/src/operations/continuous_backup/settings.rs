//! Setting up the continuous backup, and turning it off.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{BackupChange, ChangeBackup};
use booking::operations::backups::{BackupSettings, BackupTarget, Bucket};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{BackupKeys, BackupService, BackupTargetError, PreparedBackup, secrets};
use crate::app::App;
use crate::http::outcome::CommandResultExt as _;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

/// Five weeks, so that a mistake that is noticed at a month's end can still be undone.
const KEEP_DAYS: u16 = 35;
/// What services without regions accept.
const REGION: &str = "us-east-1";

/// Where the backup is kept.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BackupTarget)]
pub struct BackupTargetJson {
    /// `s3://BUCKET`, `s3://BUCKET/FOLDER`, or the absolute path of a folder that all nodes have mounted.
    #[schema(max_length = 256, examples("s3://theatre-backups/usher"))]
    pub location: String,
    /// The base URL of an S3-compatible service. By default that of Amazon S3 in the region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// By default the one in an endpoint of Amazon S3, or else `us-east-1`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub access_key_id: Option<String>,
    /// Whether the service wants the bucket's name in the host name instead of the path.
    #[serde(default)]
    pub virtual_host: bool,
}

/// The region in an endpoint such as `https://s3.eu-west-2.amazonaws.com`.
fn amazon_region(endpoint: &str) -> Option<&str> {
    let (_, region) = endpoint.trim().trim_end_matches('/').strip_suffix(".amazonaws.com")?.rsplit_once('.')?;
    Some(region).filter(|region| region.ends_with(|c: char| c.is_ascii_digit()) && !region.starts_with("s3"))
}

impl BackupTargetJson {
    pub(super) fn new(target: &BackupTarget) -> Self {
        let bucket = if let BackupTarget::Bucket(bucket) = target { Some(bucket) } else { None };
        Self {
            location: target.location(),
            endpoint: bucket.map(|bucket| bucket.endpoint.to_string()),
            region: bucket.map(|bucket| bucket.region.to_string()),
            access_key_id: bucket.map(|bucket| bucket.access_key_id.to_string()),
            virtual_host: bucket.is_some_and(|bucket| bucket.virtual_host),
        }
    }

    /// Fills in the defaults. Whether the values are valid shows when the target is opened.
    pub fn to_target(&self) -> Result<BackupTarget, BackupTargetError> {
        let Some(path) = self.location.trim().strip_prefix("s3://") else {
            let is_bare = self.endpoint.is_none() && self.region.is_none() && self.access_key_id.is_none();
            let folder = is_bare.then(|| BackupTarget::Folder(self.location.trim().into()));
            return folder.ok_or(BackupTargetError::NotABucket);
        };
        let (name, prefix) = path.split_once('/').unwrap_or((path, ""));
        let region =
            self.region.as_deref().or_else(|| amazon_region(self.endpoint.as_deref()?)).unwrap_or(REGION).trim();
        let endpoint = self.endpoint.clone().unwrap_or_else(|| format!("https://s3.{region}.amazonaws.com"));
        Ok(BackupTarget::Bucket(Bucket {
            endpoint: endpoint.trim().trim_end_matches('/').into(),
            region: region.into(),
            name: name.into(),
            prefix: prefix.trim_matches('/').into(),
            virtual_host: self.virtual_host,
            access_key_id: self.access_key_id.as_deref().unwrap_or_default().trim().into(),
        }))
    }
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BackupSettingsBody {
    target: BackupTargetJson,
    /// Kept if it is left out and `access_key_id` is the same as before.
    secret_access_key: Option<String>,
    /// Any moment of this many days can be restored. By default as before, or 35.
    #[schema(minimum = 1, maximum = 3650)]
    keep_days: Option<u16>,
    /// The key of a backup that is already in this place. By default the cluster keeps its key, or gets a new one.
    recovery_key: Option<String>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = BackupSetUp)]
struct SetUpJson {
    target: BackupTargetJson,
    keep_days: u16,
    /// Keep it away from the cluster's machines. Nothing can be restored without it.
    recovery_key: String,
    /// Whether the bucket keeps what is deleted as old versions, so that it needs a lifecycle rule that expires them.
    keeps_deleted_objects: bool,
    /// Whether the folder is on the same file system as the data of this node, so that both can be lost at once.
    on_data_disk: bool,
}

fn access_key_id(target: &BackupTarget) -> Option<&str> {
    if let BackupTarget::Bucket(bucket) = target { Some(&bucket.access_key_id) } else { None }
}

impl From<BackupTargetError> for Problem {
    fn from(error: BackupTargetError) -> Self {
        Kind::RuleViolated.detail(error.to_string()).with("pointer", "/target")
    }
}

/// The request's settings, with what it leaves out taken from the current ones.
async fn read_settings(
    app: &App,
    request: &WriteRequest,
) -> Result<(Arc<dyn BackupService>, BackupSettings, BackupKeys), Problem> {
    let body: BackupSettingsBody = request.json()?;
    let target = body.target.to_target()?;
    let service = app.config.backup.clone().ok_or_else(|| Kind::Conflict.detail("backup.send is off on this node"))?;
    app.cluster.linearizable().await?;
    let current = app.cluster.state().backup().map(|backup| backup.settings.clone());
    let kept = current.as_ref().and_then(|current| secrets::backup_keys(&app.tokens, current)).unwrap_or_default();
    let is_same_access = current.as_ref().is_some_and(|old| access_key_id(&old.target) == access_key_id(&target));
    let secret_access_key = body.secret_access_key.or(is_same_access.then_some(kept.secret_access_key));
    let keys = BackupKeys {
        recovery_key: body.recovery_key.unwrap_or(kept.recovery_key),
        secret_access_key: secret_access_key.unwrap_or_default().trim().to_owned(),
    };
    let keep_days = body.keep_days.or(current.map(|current| current.keep_days)).unwrap_or(KEEP_DAYS);
    let settings = BackupSettings { target, secrets: secrets::seal(&app.tokens, &keys)?, keep_days };
    settings.check().map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok((service, settings, keys))
}

#[utoipa::path(post, path = "/api/v1/cluster/backup/test", tag = "Cluster", summary = "Try a place for the backup",
    description = "The node writes, reads, lists and deletes an object there, as it does for setting up. Nothing is saved.",
    request_body = BackupSettingsBody, responses((status = 204, description = "The place can be used")))]
pub(crate) async fn try_target(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let (service, settings, keys) = read_settings(&app, &request).await?;
    service.try_target(settings.target, keys).await?;
    Ok(ApiResponse::no_content())
}

#[utoipa::path(put, path = "/api/v1/cluster/backup/settings", tag = "Cluster", summary = "Set up the continuous backup",
    description = "The node first writes, reads, lists and deletes an object there. If that fails, nothing is saved \
        and `detail` says why. The backup contains the cluster secret, encrypted under the recovery key.",
    request_body = BackupSettingsBody,
    responses((status = 200, description = "The settings, with the recovery key", body = SetUpJson)))]
pub(crate) async fn replace(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let (service, mut settings, mut keys) = read_settings(&app, &request).await?;
    let keep_days = settings.keep_days;
    let PreparedBackup { recovery_key, keeps_deleted_objects, is_on_data_disk: on_data_disk } =
        service.prepare(settings.target.clone(), keys.clone()).await?;
    keys.recovery_key.clone_from(&recovery_key);
    settings.secrets = secrets::seal(&app.tokens, &keys)?;
    let json = SetUpJson {
        target: BackupTargetJson::new(&settings.target),
        keep_days,
        recovery_key,
        keeps_deleted_objects,
        on_data_disk,
    };
    let result = app.propose_secret(&request, None, ChangeBackup(BackupChange::Set(settings))).await?;
    result.accepted()?;
    Ok(ApiResponse::ok(&json)?.with_result(&result))
}

#[utoipa::path(delete, path = "/api/v1/cluster/backup/settings", tag = "Cluster",
    summary = "Turn the continuous backup off",
    description = "What has been shipped stays where it is, and is no longer pruned. The cluster forgets the recovery key.",
    responses((status = 204, description = "Turned off")))]
pub(crate) async fn delete(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    Ok(app.commit(&request, None, ChangeBackup(BackupChange::TurnOff)).await?.no_content())
}
