//! Commands that work on the data folder of a stopped node: `cluster restore` and `cluster recover`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context;
use backup::restore::WaitingMessages;
use booking::operations::archive::describe_segments;
use booking::{Command, State};
use clap::Args;
use client::{NegativeResult, timestamp};
use raft::{DetachedState, FileHash, MissingFiles, Secret};
use rustix::fs::Mode;
use serde_json::json;
use storage::{Disk, Files, Identity, OsDisk, SnapshotReader};

use super::Globals;
use super::backup::BEFORE_OPENING_SALES;
use crate::config::{Config, Secrets, read_secrets};

pub(super) const KEEP_THE_SECRET: &str = "The file is encrypted with the cluster secret, and cannot be restored without \
    it. Keep a copy of cluster.secret away from these machines, and not with the file.";

/// Opens and locks the data folder. Fails if a running node holds the lock.
fn open(config: &Config) -> anyhow::Result<(&Path, Arc<dyn Disk>)> {
    let data = config.node.data_dir.as_path();
    let disk = OsDisk::open(data).with_context(|| format!("node.data_dir = {}", data.display()))?;
    Ok((data, Arc::new(disk)))
}

/// Like `open`, but fails at once if the folder belongs to a cluster.
pub(super) fn open_empty(config: &Config) -> anyhow::Result<Arc<dyn Disk>> {
    let (data, disk) = open(config).context("a restore needs a stopped node with an empty data folder")?;
    if Identity::load(disk.as_ref())?.is_some() {
        anyhow::bail!(
            "node.data_dir = {}: the node already belongs to a cluster, so nothing has been changed. To restore here, \
             move that folder away",
            data.display()
        );
    }
    Ok(disk)
}

/// The arguments of `usher cluster restore`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "these are flags")]
pub(crate) struct RestoreArgs {
    /// The backup file.
    #[arg(long, value_name = "FILE")]
    from: PathBuf,
    /// The node's configuration.
    #[arg(long, value_name = "FILE")]
    config: PathBuf,
    /// Has no effect, because every restore starts with sales closed.
    #[arg(long = "closed", hide = true)]
    _closed: bool,
    /// Send the messages that waited in the backup. Use this if the cluster stopped when the backup was taken.
    #[arg(long)]
    send_waiting: bool,
    /// Restore a file that is not encrypted, although its cluster secret is lost. No ticket, API key or session of it
    /// will work.
    #[arg(long)]
    other_secret: bool,
    /// Restore although files of the archive are missing.
    #[arg(long)]
    incomplete: bool,
}

fn all_secrets(secrets: &Secrets) -> Vec<&[u8]> {
    let former = secrets.former.iter().map(|former| former.secret.bytes());
    std::iter::once(secrets.newest.as_bytes()).chain(former).collect()
}

/// Opens and verifies a backup file. Fails if it is encrypted with a secret that the configuration lacks.
fn open_backup(file: &Path, config: &Config) -> anyhow::Result<SnapshotReader> {
    let backup = storage::snapshots::open_file(file).with_context(|| file.display().to_string())?;
    if !backup.is_encrypted() {
        return Ok(backup);
    }
    // The advice for a missing secret is to make a new one, which could never open the file.
    if !config.cluster.secret_file.exists() {
        return Err(NegativeResult(format!(
            "the backup is encrypted with its cluster's secret. Put the old cluster's secret into {}",
            config.cluster.secret_file.display()
        ))
        .into());
    }
    let secrets = read_secrets(&config.cluster)?;
    let backup = backup.with_secrets(&all_secrets(&secrets));
    if let Err(storage::Error::Encrypted { .. }) = backup.for_each(|_| {}) {
        return Err(NegativeResult(format!(
            "{} is not the secret of this backup, which is encrypted with it. Put the secret there that the cluster \
             had when the backup was made: without it, the file cannot be restored",
            config.cluster.secret_file.display()
        ))
        .into());
    }
    Ok(backup)
}

/// Fails if the state shows that it was used with another cluster secret. A secret that is not in place yet is not
/// checked.
fn check_secret(config: &Config, state: &State) -> anyhow::Result<()> {
    let Ok(secrets) = read_secrets(&config.cluster) else { return Ok(()) };
    if api::is_secret_of(state, &all_secrets(&secrets)) != Some(false) {
        return Ok(());
    }
    Err(NegativeResult(format!(
        "{} is not the secret of this backup, so no ticket or API key would be valid. Put the right one there, or \
         use --other-secret if it is lost",
        config.cluster.secret_file.display()
    ))
    .into())
}

/// Creates a one-node cluster from a backup, in an empty data folder.
pub(super) fn restore(args: &RestoreArgs, globals: &Globals) -> anyhow::Result<()> {
    // Owner-only permissions: the data contains personal data.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let config = super::read_config(&args.config)?;
    let (data, disk) = (config.node.data_dir.display(), open_empty(&config)?);
    let file = open_backup(&args.from, &config)?;
    let backup = DetachedState::read(&file).with_context(|| args.from.display().to_string())?;
    if !args.other_secret {
        check_secret(&config, backup.state())?;
    }
    raft::unpack_files(&file, &disk)?;
    let files = Files::open(disk.clone())?;
    let missing: BTreeSet<_> = backup.state().files().filter(|hash| !matches!(files.get(hash), Ok(Some(_)))).collect();
    let (missing_files, lacking) = (missing.len(), lacking_segments(backup.state(), &missing));
    let segments_missing = backup.state().archive_files().hashes().filter(|hash| missing.contains(hash)).count();
    if let Some(lacking) = lacking.as_ref().filter(|_| !args.incomplete) {
        return Err(refuse_incomplete(lacking, config.node.data_dir.as_path()));
    }
    let waiting = if args.send_waiting { WaitingMessages::Unsent } else { WaitingMessages::Unknown };
    let commands = backup::restore::commands(backup.state(), client::now_ms(), waiting);
    let set_aside = commands.iter().filter(|command| matches!(command, Command::ReportMessage(_))).count();
    let raft::Restored { cluster_id, index, epoch } =
        backup.restore(commands, &disk, &config.peer_address(), &config.node_url())?;
    let cluster = format!("{cluster_id:032x}");
    let value = json!({
        "cluster": cluster, "index": index, "epoch": epoch, "sales_closed": true,
        "messages_set_aside": set_aside, "missing_files": missing_files, "segments_missing": segments_missing,
    });
    globals.output().result(&value, || {
        let what = if lacking.is_some() { "the" } else { "all" };
        let mut lines = vec![format!(
            "{data} now holds a one-node cluster, {cluster}, with {what} data up to index {index} (epoch {epoch}).\nStart \
             the node, then let the others join with empty data folders."
        )];
        lines.extend(lacking.map(|warning| format!("WARNING: {warning}")));
        if missing_files > 0 {
            lines.push(format!("Missing files: {missing_files}. Copy the old files/ folder into {data}."));
        }
        if set_aside > 0 {
            lines.push(format!(
                "{set_aside} waiting messages are set aside, because they may have been sent since. To send them: \
                 usher backup send-set-aside"
            ));
        }
        lines.push(format!("\n{BEFORE_OPENING_SALES}"));
        lines.join("\n")
    });
    Ok(())
}

/// Says what a restore would lack without these files.
pub(super) fn lacking_segments(state: &State, missing: &BTreeSet<FileHash>) -> Option<String> {
    let segments = state.archive_segments().filter(|segment| missing.contains(&segment.file));
    describe_segments(segments, timestamp).map(|what| format!("The backup lacks {what}."))
}

pub(super) fn refuse_incomplete(lacking: &str, data: &Path) -> anyhow::Error {
    NegativeResult(format!(
        "{lacking} Nothing has been restored. If you have the files/ folder of an old node or another backup, copy it \
         into {}. To restore without them, add --incomplete: sales do not need them, and they can be added later",
        data.display()
    ))
    .into()
}

pub(super) fn missing_files_warnings(missing: MissingFiles) -> impl Iterator<Item = String> {
    let kinds = [(missing.segments, "the archive, which may have old orders"), (missing.pictures, "pictures")];
    let lacking = kinds.into_iter().filter(|(count, _)| *count > 0);
    lacking.map(|(count, what)| format!("WARNING: the backup lacks {count} files of {what}."))
}

/// Writes a node's data to a backup, and prints what may be missing from it.
pub(super) fn recover(file: &Path, config: &Path, with_unconfirmed: bool, globals: &Globals) -> anyhow::Result<()> {
    let name = file.display();
    if file.exists() {
        return Err(NegativeResult(format!("{name} already exists")).into());
    }
    // Owner-only permissions: the backup contains personal data.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let config = super::read_config(config)?;
    if !config.node.data_dir.is_dir() {
        return Err(NegativeResult(format!(
            "node.data_dir = {}: there is no such folder",
            config.node.data_dir.display()
        ))
        .into());
    }
    let secret = Secret::new(read_secrets(&config.cluster)?.newest.as_bytes())?;
    let (data, disk) = open(&config)?;
    let raft::RecoveryReport { index, at_ms, unconfirmed, damaged, missing } =
        raft::recover(&disk, Some(data), file, &secret, with_unconfirmed)
            .with_context(|| data.display().to_string())?;
    let at = timestamp(at_ms);
    let value = json!({
        "file": name.to_string(), "index": index, "at": at, "unconfirmed": unconfirmed,
        "with_unconfirmed": with_unconfirmed, "damaged": damaged, "segments_missing": missing.segments,
        "pictures_missing": missing.pictures,
    });
    globals.output().result(&value, || {
        let mut lines = vec![format!("{name}: all data up to index {index}, as it was at {at}")];
        if let Some(why) = damaged {
            lines.push(format!(
                "The log cannot be read ({why}), so this is the newest copy of the data that the node \
                keeps beside it."
            ));
        }
        lines.extend(missing_files_warnings(missing));
        lines.push(KEEP_THE_SECRET.to_owned());
        if unconfirmed > 0 && with_unconfirmed {
            lines.push(format!(
                "It includes the last {unconfirmed} entries, which were synced here although the node never learned \
                 whether a majority had them. Some of their requests may never have been answered."
            ));
        } else if unconfirmed > 0 {
            lines.push(format!(
                "It leaves out {unconfirmed} more entries, which were synced here although the node never learned \
                 whether a majority had them. Their buyers may have been answered: use --with-unconfirmed to include \
                 them."
            ));
        }
        lines.push(
            "Anything that the other nodes decided without this one is LOST. If another node is left, recover it too \
             and use the file with the higher index. Then compare with your payment provider before you sell."
                .to_owned(),
        );
        lines.push(format!(
            "To create a new cluster in an empty data folder: usher cluster restore --from {name} --send-waiting --config …"
        ));
        lines.join("\n")
    });
    Ok(())
}
