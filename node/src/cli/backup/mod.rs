//! `usher backup`: the continuous backup. The commands in this file are REST calls. Those in `repository` and `restore`
//! read the backup themselves, and need no cluster.

mod repository;
mod restore;

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Subcommand};
use client::{NegativeResult, RestClient, text};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::Globals;
use crate::config::read_private_file;
use repository::{RepositoryArgs, VerifyArgs};
pub(crate) use repository::{parse_time, progress_printer};
use restore::RestoreArgs;
pub(crate) use restore::{BEFORE_OPENING_SALES, Restoration, RestoreOptions};

const SNAPSHOT: &str = "/api/v1/cluster/backup/snapshot";
const STATUS: &str = "/api/v1/cluster/backup/status";
const SETTINGS: &str = "/api/v1/cluster/backup/settings";
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// `snapshot` stops waiting when the backup has been failing for this long.
const FAILING_MAX: Duration = Duration::from_secs(15);
const VERSIONED_BUCKET: &str = "\n\nWARNING: this bucket keeps old versions, so what Usher deletes stays there and is \
    billed, including personal data that you have erased. Add a lifecycle rule that expires old versions, but never \
    current ones.";
const ON_A_COPY: &str =
    "This cluster is a copy: it takes no online payments, pays no refunds to cards and sends nothing.";
const STOP_THE_OLD: &str = "Switch the old machines off for good. They only stop selling by themselves if they can reach the continuous backup.";
const ON_DATA_DISK: &str = "WARNING: the backup is on the same disk as the data, so one failure can lose both. Choose a bucket or another disk.";

/// The subcommands of `usher backup`.
#[derive(Debug, Subcommand)]
pub(crate) enum BackupCommand {
    /// Have the cluster back itself up to a folder or an S3-compatible bucket, and print the recovery key.
    Setup {
        #[command(flatten)]
        target: TargetArgs,
        /// Any moment of this many days can be restored. By default as before, or 35.
        #[arg(long, value_name = "DAYS")]
        keep_days: Option<u16>,
        /// The key of a backup that is already in this place.
        #[arg(long, value_name = "FILE")]
        recovery_key_file: Option<PathBuf>,
    },
    /// Show how far behind the backup is. Fails unless it is working.
    Status,
    /// Ship a snapshot now, and wait until it is there. The present can then be restored without anything earlier.
    Snapshot,
    /// Stop backing up. What has been shipped stays where it is.
    Off,
    /// List the periods that can be restored.
    List(RepositoryArgs),
    /// Replay the backup, and check that no seat ever had two owners and that the books balance. On a node, also
    /// check that it ends where the cluster does.
    Verify(VerifyArgs),
    /// Create a one-node cluster from the backup, in an empty data folder. Its sales are closed.
    Restore(RestoreArgs),
    /// Write the cluster secret from the backup to the file that a node's configuration names.
    Secret {
        #[command(flatten)]
        repository: RepositoryArgs,
        /// The node's configuration.
        #[arg(long, value_name = "FILE")]
        config: PathBuf,
    },
    /// Confirm that a restored cluster is the real one: open its sales, and start its payments and messages. The old
    /// cluster stops selling when it sees that in the backup.
    OpenSales {
        /// This is a trial or a copy: it sells at the desk, but never moves money or sends anything, and has no backup.
        #[arg(long)]
        copy: bool,
        /// Replace the other cluster although it is running, or although it has replaced this one.
        #[arg(long, conflicts_with = "copy")]
        replace: bool,
    },
    /// Send the messages that a restore has set aside because they may have been sent already.
    SendSetAside,
}

/// Where the backup is.
#[derive(Debug, Args)]
pub(crate) struct TargetArgs {
    #[arg(help = "s3://BUCKET, s3://BUCKET/FOLDER, or the absolute path of a folder")]
    location: String,
    /// The base URL of the S3-compatible service. By default that of Amazon S3 in the region.
    #[arg(long, value_name = "URL")]
    endpoint: Option<String>,
    /// The bucket's region; by default the one in an endpoint of Amazon S3, or else us-east-1.
    #[arg(long)]
    region: Option<String>,
    /// The id of an access key for the bucket.
    #[arg(long, value_name = "ID")]
    access_key_id: Option<String>,
    /// The file with that key's secret.
    #[arg(long, value_name = "FILE", requires = "access_key_id")]
    secret_access_key_file: Option<PathBuf>,
    /// Name the bucket in the host name instead of the path, for services that need it.
    #[arg(long, requires = "access_key_id")]
    virtual_host: bool,
}

impl TargetArgs {
    fn target(&self) -> api::BackupTargetJson {
        api::BackupTargetJson {
            location: self.location.clone(),
            endpoint: self.endpoint.clone(),
            region: self.region.clone(),
            access_key_id: self.access_key_id.clone(),
            virtual_host: self.virtual_host,
        }
    }

    fn secret_access_key(&self) -> anyhow::Result<Option<String>> {
        read_optional("--secret-access-key-file", self.secret_access_key_file.as_ref())
    }
}

fn read_optional(option: &'static str, file: Option<&PathBuf>) -> anyhow::Result<Option<String>> {
    file.map(|file| read_private_file(option, file)).transpose().map_err(anyhow::Error::msg)
}

pub(super) async fn run(command: BackupCommand, globals: &Globals) -> anyhow::Result<()> {
    let (mut rest, output) = (globals.rest(), globals.output());
    match command {
        BackupCommand::Setup { target, keep_days, recovery_key_file } => {
            let body = json!({
                "target": target.target(), "keep_days": keep_days, "secret_access_key": target.secret_access_key()?,
                "recovery_key": read_optional("--recovery-key-file", recovery_key_file.as_ref())?,
            });
            let saved = rest.put(SETTINGS, &body).await?;
            let is_versioned = saved.get("keeps_deleted_objects") == Some(&Value::Bool(true));
            let on_data_disk = disk_warning(&saved).map_or_default(|warning| format!("\n\n{warning}"));
            let warning = if is_versioned { VERSIONED_BUCKET } else { &on_data_disk };
            output.result(&saved, || {
                format!(
                    "The cluster now backs itself up to {}, and keeps {} days. The recovery key is\n\n    {}\n\nKeep \
                     it away from these machines, with a note of where the backup is and how to reach it. Nothing can \
                     be restored without it, and whoever has it and the backup has all your data.{warning}",
                    target.location,
                    text(&saved, "keep_days"),
                    text(&saved, "recovery_key")
                )
            });
        }
        BackupCommand::Status => {
            let status = rest.get(STATUS).await?;
            output.result(&status, || describe(&status));
            let has_problem = status.pointer("/verification/problem").is_some_and(Value::is_string);
            if !has_problem && text(&status, "condition") == "paused" {
                return Err(NegativeResult("the backup goes on once sales are opened".to_owned()).into());
            }
            if has_problem || status.pointer("/replaced/since").is_some() || text(&status, "condition") != "ok" {
                return Err(NegativeResult("the backup is not in order".to_owned()).into());
            }
        }
        BackupCommand::Snapshot => {
            let at = Box::pin(snapshot(&mut rest)).await?;
            output.result(&json!({ "snapshot_at": at }), || format!("The snapshot of {at} is in the backup."));
        }
        BackupCommand::Off => {
            rest.delete(SETTINGS).await?;
            let undo = "To continue it, run `usher backup setup` with --recovery-key-file.";
            output.result(&json!({ "condition": "off" }), || format!("The backup is off. {undo}"));
        }
        BackupCommand::OpenSales { copy, replace } => {
            let query = [(copy, "?as=copy"), (replace, "?as=successor")].into_iter().find(|(is_set, _)| *is_set);
            let path = format!("/api/v1/cluster/backup/open-sales{}", query.map_or("", |(_, query)| query));
            rest.post_empty(&path).await?;
            // Sales are open by now, so a status that cannot be read is no failure.
            let warning = rest.get(STATUS).await.ok().and_then(|status| unblocked_warning(&status));
            output.result(&json!({ "sales_closed": false, "warning": warning }), || {
                let lines = ["Sales are open.", if copy { ON_A_COPY } else { STOP_THE_OLD }].into_iter();
                lines.chain(warning.as_deref()).collect::<Vec<_>>().join("\n")
            });
        }
        BackupCommand::SendSetAside => {
            let count = set_aside(&rest.get(STATUS).await?);
            for _ in 0..count.div_ceil(booking::limits::SET_ASIDE_SENT_MAX as u64) {
                rest.post_empty("/api/v1/cluster/backup/send-set-aside").await?;
            }
            output.result(&json!({ "queued": count }), || format!("{count} messages are queued."));
        }
        BackupCommand::List(args) => Box::pin(repository::list(&args, output)).await?,
        BackupCommand::Verify(args) => Box::pin(repository::verify(&args, globals)).await?,
        BackupCommand::Restore(args) => Box::pin(restore::restore(&args, output)).await?,
        BackupCommand::Secret { repository, config } => Box::pin(restore::secret(&repository, &config, output)).await?,
    }
    Ok(())
}

fn disk_warning(backup: &Value) -> Option<String> {
    (backup.get("on_data_disk") == Some(&Value::Bool(true))).then(|| ON_DATA_DISK.to_owned())
}

fn unblocked_warning(status: &Value) -> Option<String> {
    let count = status.get("lost_sales_unblocked")?.as_u64().filter(|count| *count > 0)?;
    Some(format!(
        "WARNING: lost sales whose seats are NOT blocked: {count}. Block them yourself; see /admin/lost-sales"
    ))
}

/// Returns the snapshot's time once it has been shipped.
async fn snapshot(rest: &mut RestClient) -> anyhow::Result<String> {
    let time = |value: &Value, name| api::parse_rfc3339_ms(&text(value, name));
    let requested_ms = time(&rest.post_empty(SNAPSHOT).await?, "requested_at");
    let (began, mut worked_at, progress) = (Instant::now(), Instant::now(), progress_printer());
    loop {
        let status = rest.get(STATUS).await?;
        if time(&status, "snapshot_at") >= requested_ms {
            return Ok(text(&status, "snapshot_at"));
        }
        if ["ok", "behind", "starting"].contains(&&*text(&status, "condition")) {
            worked_at = Instant::now();
        } else if worked_at.elapsed() > FAILING_MAX {
            return Err(NegativeResult(format!("the snapshot has not been shipped yet\n{}", describe(&status))).into());
        }
        progress(&format!("waiting for the leader to ship the snapshot: {} s", began.elapsed().as_secs()));
        sleep(POLL_INTERVAL).await;
    }
}

fn set_aside(status: &Value) -> u64 {
    status.pointer("/restore/messages_set_aside").and_then(Value::as_u64).unwrap_or(0)
}

fn describe(status: &Value) -> String {
    let field = |pointer: &str| status.pointer(pointer).and_then(Value::as_str);
    let behind = text(status, "behind_seconds");
    let condition = match field("/condition").unwrap_or_default() {
        "off" => "off: set it up with `usher backup setup`".to_owned(),
        "paused" => "paused until sales are opened".to_owned(),
        "ok" if field("/verification/problem").is_some() => {
            format!("at most {behind} s behind, but DAMAGE was found; it is verified again a day later")
        }
        "ok" => format!("ok, at most {behind} s behind"),
        "starting" => "starting: the first snapshot is on its way".to_owned(),
        "behind" => format!("{behind} s behind"),
        "failing" if behind.is_empty() => format!("FAILING, and cannot be restored: {}", text(status, "error")),
        "failing" => format!("FAILING, {behind} s behind: {}", text(status, "error")),
        _ => "unknown: the leader does not answer, or has backup.send turned off".to_owned(),
    };
    let mut lines = vec![format!("backup: {condition}")];
    lines.extend(
        field("/target/location").map(|at| format!("target: {at}, keeping {} days", text(status, "keep_days"))),
    );
    lines.extend(disk_warning(status));
    lines.extend(field("/snapshot_at").map(|at| format!("newest snapshot: {at}")));
    lines.extend(field("/verification/at").map(|at| match field("/verification/problem") {
        Some(problem) => format!("verified: {at}, with a PROBLEM: {problem}"),
        None => format!("verified: {at}"),
    }));
    if let Some((at, as_of)) = field("/restore/at").zip(field("/restore/as_of")) {
        let series = field("/restore/invoice_series").unwrap_or_default();
        lines.push(format!("restored: {at}, as it was at {as_of}; invoice series {series}"));
    }
    if status.pointer("/restore/sales_closed") == Some(&Value::Bool(true)) {
        lines.push("SALES ARE CLOSED, and payments and messages wait: run `usher backup open-sales`".to_owned());
    }
    if status.pointer("/restore/copy") == Some(&Value::Bool(true)) {
        lines.push(ON_A_COPY.to_owned());
    }
    lines.extend(field("/replaced/since").map(|since| {
        format!("REPLACED at {since} by a cluster that was restored from this backup: sales, messages and payments have stopped")
    }));
    let lost = status.get("lost_sales").and_then(Value::as_u64).filter(|count| *count > 0);
    lines.extend(lost.map(|count| format!("lost sales that wait for a decision: {count}; see /admin/lost-sales")));
    lines.extend(unblocked_warning(status));
    if set_aside(status) > 0 {
        lines.push(format!("{} messages are set aside: `usher backup send-set-aside` sends them", set_aside(status)));
    }
    lines.join("\n")
}
