//! `usher backup restore` and `usher backup secret`.

use std::fs::OpenOptions;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context as _;
use backup::later::{self, Known, Later, LaterOrder};
use backup::restore::{self, Rebuilt, WaitingMessages};
use backup::{ClusterSecrets, History, OnProgress, Repository};
use booking::command::{ChangeLostSalesSearch, SearchChange};
use booking::operations::backups::lost_changes::LossCount;
use booking::{Payload as _, State};
use clap::Args;
use client::{NegativeResult, Output, table, text, timestamp};
use raft::{DetachedState, MissingFiles};
use rustix::fs::Mode;
use serde_json::{Value, json};
use storage::{Disk, Files};

use super::repository::{RepositoryArgs, parse_time, progress_printer};
use crate::cli::{offline, read_config};
use crate::config::{Config, read_secrets};

pub(crate) const BEFORE_OPENING_SALES: &str = "\
Sales are closed after the restore. Until you open them, no money moves and nothing is sent. Next:
  1. If the backup is more than three days old, confirm the date with: usher cluster time
  2. Go through the page Lost sales (/admin/lost-sales). It lists what has happened since the backup, blocks the seats
     of those sales, and says what only your colleagues can know.
  3. If this is now your real box office, open sales on the page Today, or with: usher backup open-sales
     To try selling on a trial or a copy, which never moves money or sends anything: usher backup open-sales --copy";

/// What both ways to restore the continuous backup take.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct RestoreOptions {
    /// Restore although the backup lacks files of the archive.
    #[arg(long)]
    incomplete: bool,
    /// With --to: repeat no later change, such as an erasure, because that is what you want to undo. Staff can still
    /// repeat each of them under Lost sales.
    #[arg(long, requires = "to")]
    no_repeat: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    #[command(flatten)]
    repository: RepositoryArgs,
    /// The node's configuration.
    #[arg(long, value_name = "FILE", required_unless_present = "dry_run")]
    config: Option<PathBuf>,
    /// The moment to restore, such as 2027-03-31T19:30:00+02:00. By default the last one.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    to: Option<u64>,
    /// Only show what would be restored, and the sales that would be lost.
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    options: RestoreOptions,
}

pub(super) async fn restore(args: &RestoreArgs, output: Output) -> anyhow::Result<()> {
    // Owner-only permissions: the data contains personal data.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let config = args.config.as_deref().filter(|_| !args.dry_run).map(read_config).transpose()?;
    let (repository, history) = args.repository.open_history(args.to).await?;
    let node = config.as_ref().map(|config| offline::open_empty(config).map(|disk| (config, disk))).transpose()?;
    let scratch = config.as_ref().map_or_else(std::env::temp_dir, |config| config.node.data_dir.clone());
    let restoration = Box::pin(Restoration::prepare(repository, history, args.to, args.options, &scratch)).await?;
    let (as_of, orders, changes) = (restoration.as_of(), restoration.later_orders(), restoration.later_changes());
    let (mut warnings, is_complete) = (restoration.warnings.clone(), restoration.lacking.is_none());
    let (history, index, mut cluster) = (restoration.history.id.clone(), restoration.state.index(), None);
    if let Some((config, disk)) = node {
        restoration.check_complete(&config.node.data_dir)?;
        warnings.extend(install_secrets(config, &restoration.secrets().await?)?);
        cluster = Some(format!("{:032x}", Box::pin(restoration.write_to(config, &disk, &mut warnings)).await?));
    }
    let value = json!({
        "cluster": cluster, "history": history, "index": index, "as_of": as_of, "later_orders": orders,
        "later_changes": changes, "complete": is_complete, "warnings": warnings,
    });
    output.result(&value, || {
        describe(config.as_ref(), &what_is_restored(is_complete, &as_of), caveats(&orders, &changes, &warnings))
    });
    Ok(())
}

/// The data of one moment, rebuilt in memory and not written yet.
pub(crate) struct Restoration {
    repository: Repository,
    history: History,
    state: DetachedState,
    options: RestoreOptions,
    is_earlier: bool,
    /// The rest of the history, if an earlier moment is restored.
    later: Option<Later>,
    /// What the archive will lack.
    lacking: Option<String>,
    warnings: Vec<String>,
}

impl Restoration {
    /// `scratch` needs room for a snapshot. If it is a data folder, its `files/` stand in for missing ones.
    pub(crate) async fn prepare(
        repository: Repository,
        history: History,
        to_ms: Option<u64>,
        options: RestoreOptions,
        scratch: &Path,
    ) -> anyhow::Result<Self> {
        let progress = progress_printer();
        let Rebuilt { mut state, mut warnings } =
            restore::rebuild(&repository, &history, to_ms, scratch, &progress).await?;
        let is_earlier = to_ms.is_some_and(|to_ms| to_ms < history.until_ms);
        let mut later = if is_earlier {
            read_later(&repository, &history, &mut state, scratch, &progress, &mut warnings).await?
        } else {
            None
        };
        later.iter_mut().filter(|_| options.no_repeat).for_each(|later| later.lost.repeat_nothing());
        let segments: Vec<_> = state.state().archive_files().hashes().collect();
        let (count, shipped) = (segments.len(), repository.files_of_all_histories().await?);
        let on_read = |read| progress(&format!("checked {read} of {count} files of the archive"));
        let missing = shipped.unreadable(segments, on_read).await?.into_iter();
        let missing = missing.filter(|hash| !storage::has_sound_file(scratch, hash)).collect();
        let lacking = offline::lacking_segments(state.state(), &missing);
        warnings.extend(lacking.clone());
        Ok(Self { repository, history, state, options, is_earlier, later, lacking, warnings })
    }

    /// Fails if the archive would be incomplete, unless that has been allowed.
    pub(crate) fn check_complete(&self, data: &Path) -> anyhow::Result<()> {
        let lacking = self.lacking.as_ref().filter(|_| !self.options.incomplete);
        lacking.map_or(Ok(()), |lacking| Err(offline::refuse_incomplete(lacking, data)))
    }

    pub(crate) fn summary(&self) -> String {
        what_is_restored(self.lacking.is_none(), &self.as_of())
    }

    fn as_of(&self) -> String {
        timestamp(self.state.state().now_ms())
    }

    fn later_orders(&self) -> Vec<Value> {
        let Some(later) = &self.later else { return Vec::new() };
        later.orders(self.state.state()).iter().map(|order| order_json(later.state.state(), order)).collect()
    }

    fn later_changes(&self) -> Vec<Value> {
        let counts = self.later.iter().flat_map(|later| later.lost.counts(self.state.state(), later.state.state()));
        let line = |(topic, LossCount { repeated, missing })| {
            let (topic, description) = api::describe_loss(topic);
            json!({ "topic": topic, "description": description, "repeated": repeated, "missing": missing })
        };
        counts.map(line).collect()
    }

    /// The warnings, and what would be lost.
    pub(crate) fn caveats(&self) -> Vec<String> {
        caveats(&self.later_orders(), &self.later_changes(), &self.warnings)
    }

    pub(crate) async fn secrets(&self) -> anyhow::Result<ClusterSecrets> {
        Ok(self.repository.cluster_secrets(&self.history, self.state.index()).await?)
    }

    /// Creates a one-node cluster with closed sales in the node's empty data folder. Returns further warnings.
    pub(crate) async fn write(self, config: &Config) -> anyhow::Result<Vec<String>> {
        let mut warnings = Vec::new();
        Box::pin(self.write_to(config, &offline::open_empty(config)?, &mut warnings)).await?;
        Ok(warnings)
    }

    /// Returns the new cluster's id.
    async fn write_to(self, config: &Config, disk: &Arc<dyn Disk>, warnings: &mut Vec<String>) -> anyhow::Result<u128> {
        let Self { repository, history, state, is_earlier, later, .. } = self;
        let missing =
            restore::copy_files(&repository, state.state(), &Files::open(disk.clone())?, &progress_printer()).await?;
        let pictures = MissingFiles::count(state.state(), &missing).pictures;
        let lacking = offline::lacking_segments(state.state(), &missing.into_iter().collect());
        warnings.extend(lacking.filter(|lacking| Some(lacking) != self.lacking.as_ref()));
        warnings
            .extend((pictures > 0).then(|| format!("{pictures} picture files are missing: upload the pictures again")));
        let unknown = if is_earlier { WaitingMessages::Unknown } else { WaitingMessages::Unsent };
        let waiting = later.as_ref().map_or(unknown, |later| WaitingMessages::AsIn(later.state.state()));
        let mut commands = restore::commands(state.state(), client::now_ms(), waiting);
        let read = SearchChange::HistoryRead { history: history.id.into(), index: state.index() };
        commands.push(ChangeLostSalesSearch(read).into_command());
        commands.extend(later.iter().flat_map(|later| later.commands(state.state())));
        Ok(state.restore(commands, disk, &config.peer_address(), &config.node_url())?.cluster_id)
    }
}

/// The rest of the history, to compare with. Damage there must not stop the restore of an earlier moment.
async fn read_later(
    repository: &Repository,
    history: &History,
    restored: &mut DetachedState,
    scratch: &Path,
    progress: OnProgress<'_>,
    warnings: &mut Vec<String>,
) -> anyhow::Result<Option<Later>> {
    let comparable = async {
        let mut later = later::read(repository, history, Known::Index(restored.index()), scratch, progress).await?;
        later.lost.has_gap |= !later::recall_differences(repository, &mut later.state, restored.state()).await?;
        later.lost.has_gap |= !later::recall_differences(repository, restored, later.state.state()).await?;
        Ok::<_, backup::Error>(later)
    };
    match Box::pin(comparable).await {
        Err(backup::Error::Damaged(_)) => {
            warnings.push("the later sales cannot be listed, because the rest of the backup is damaged".to_owned());
            Ok(None)
        }
        later => {
            let later = later?;
            let gap = "parts of the later backup are missing or damaged, so more may be lost than is listed";
            warnings.extend(later.lost.has_gap.then(|| gap.to_owned()));
            Ok(Some(later))
        }
    }
}

fn order_json(later: &State, &LaterOrder { order, paid, refunded, exchanges }: &LaterOrder<'_>) -> Value {
    let money = |amount| format!("{} {}", api::format_decimal(amount, order.total.currency), order.total.currency);
    json!({
        "order": order.id.to_string(), "booking_reference": order.booking_reference().to_string(),
        "organization": order.organization.to_string(),
        "placed_at": timestamp(order.placed_at_ms), "name": order.buyer.name, "email": order.buyer.email,
        "paid": money(paid), "refunded": money(refunded), "exchanges": exchanges,
        "places": later.describe_places(&order.parts),
    })
}

fn caveats(orders: &[Value], changes: &[Value], warnings: &[String]) -> Vec<String> {
    let list = |all: &[Value], head: &[&str]| {
        let cell = |one: &Value, name: &str| {
            one.get(name).and_then(Value::as_u64).map_or_else(|| text(one, name), |count| count.to_string())
        };
        table(head, &all.iter().map(|one| head.iter().map(|name| cell(one, name)).collect()).collect::<Vec<Vec<_>>>())
    };
    let mut lines: Vec<String> = warnings.iter().map(|warning| format!("WARNING: {warning}")).collect();
    if !orders.is_empty() {
        lines.push(format!(
            "\nLater sales, exchanges and refunds, which go to the list of lost sales: {}",
            orders.len()
        ));
        lines.push(list(
            orders,
            &["order", "booking_reference", "name", "email", "paid", "refunded", "exchanges", "places"],
        ));
    }
    if !changes.is_empty() {
        lines.push(
            "\nOther later changes. Usher repeats some by itself, and Lost sales lists all of them by name:".to_owned(),
        );
        lines.push(list(changes, &["description", "repeated", "missing"]));
    }
    lines
}

fn what_is_restored(is_complete: bool, as_of: &str) -> String {
    if is_complete {
        format!("all data as it was at {as_of}")
    } else {
        format!("the data as it was at {as_of}, but only a part of the archive")
    }
}

fn describe(config: Option<&Config>, what: &str, caveats: Vec<String>) -> String {
    let mut lines = vec![match config.map(|config| config.node.data_dir.display()) {
        Some(folder) => format!("{folder} now holds a one-node cluster, with {what}."),
        None => format!("This would restore {what}. Nothing has been changed."),
    }];
    lines.extend(caveats);
    if config.is_some() {
        lines.push(format!(
            "\nStart the node, and let the others join with empty data folders.\n\n{BEFORE_OPENING_SALES}"
        ));
    }
    lines.join("\n")
}

pub(super) async fn secret(args: &RepositoryArgs, config: &Path, output: Output) -> anyhow::Result<()> {
    let config = read_config(config)?;
    let (repository, history) = args.open_history(None).await?;
    let warnings = install_secrets(&config, &repository.cluster_secrets(&history, u64::MAX).await?)?;
    let file = config.cluster.secret_file.display().to_string();
    output.result(&json!({ "file": file, "warnings": warnings }), || {
        let warnings = warnings.iter().map(|warning| format!("WARNING: {warning}"));
        let done = format!("{file} has the cluster secret. It must belong to the user that runs the node.");
        std::iter::once(done).chain(warnings).collect::<Vec<_>>().join("\n")
    });
    Ok(())
}

/// Writes the secret's file if there is none, and refuses a configuration with another secret. Returns what is left
/// to do about former secrets.
fn install_secrets(config: &Config, backed_up: &ClusterSecrets) -> anyhow::Result<Vec<String>> {
    let file = &config.cluster.secret_file;
    let listed_files = config.cluster.former_secrets.iter().map(|former| &former.file);
    let former_files = listed_files.zip(backed_up.former.iter().map(|former| &former.secret));
    for (file, secret) in std::iter::once((file, &backed_up.newest)).chain(former_files) {
        write_if_missing(file, secret)?;
    }
    let configured = read_secrets(&config.cluster)?;
    let is_configured = |secret: &str| {
        configured.newest == secret || configured.former.iter().any(|former| former.secret.bytes() == secret.as_bytes())
    };
    if !is_configured(&backed_up.newest) {
        return Err(NegativeResult(format!(
            "{} is not the secret of this backup, so no ticket would be valid. Move that file away: the right \
             secret is in the backup, and is then written there",
            file.display()
        ))
        .into());
    }
    let needed = backed_up.former.iter().filter(|former| former.until_ms > client::now_ms());
    let unlisted = needed.filter(|former| !is_configured(&former.secret));
    let advise = |former: &backup::FormerSecret| {
        let file = file.with_extension(format!("former-{}", api::secret_id(former.secret.as_bytes())));
        write_if_missing(&file, &former.secret)?;
        Ok(format!(
            "older tickets need a former secret: add {{ file = \"{}\", until = {} }} to cluster.former_secrets on \
             every node",
            file.display(),
            timestamp(former.until_ms)
        ))
    };
    unlisted.map(advise).collect()
}

fn write_if_missing(file: &Path, secret: &str) -> anyhow::Result<()> {
    if file.exists() {
        return Ok(());
    }
    let written = OpenOptions::new().write(true).create_new(true).mode(0o600).open(file).and_then(|mut opened| {
        writeln!(opened, "{secret}")?;
        opened.sync_all()
    });
    written.with_context(|| format!("cannot write {}; run `usher backup secret` as root first", file.display()))
}
