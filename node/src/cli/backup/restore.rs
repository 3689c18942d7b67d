//! `usher backup restore` and `usher backup secret`.

use std::collections::BTreeSet;
use std::fs::OpenOptions;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context as _;
use backup::restore::{self, LaterOrder, Rebuilt, WaitingMessages};
use backup::{ClusterSecrets, History, OnProgress, Repository};
use booking::State;
use booking::command::MarkRestored;
use clap::Args;
use client::{NegativeResult, Output, table, text, timestamp};
use raft::DetachedState;
use rustix::fs::Mode;
use serde_json::{Value, json};
use storage::{Disk, Files};

use super::repository::{RepositoryArgs, parse_time, progress_printer};
use crate::cli::{offline, read_config};
use crate::config::{Config, read_secrets};

pub(crate) const BEFORE_OPENING_SALES: &str = "Sales are closed after the restore. Next:
  1. Open Lost sales in the staff pages (/admin/lost-sales). It lists what was sold after the backup, with the seats
     blocked. Restore or refund each sale there, now or later.
  2. Ask the desk about its last sales, and block the seats of those that are not listed.
     Then import the bank statements since the backup again.
  3. Open sales on the page Today, or with: usher backup open-sales
     That stops the old cluster, should it come back. For a trial or a copy, add --copy.";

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
}

pub(super) async fn restore(args: &RestoreArgs, output: Output) -> anyhow::Result<()> {
    // Owner-only permissions: the data contains personal data.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let config = args.config.as_deref().filter(|_| !args.dry_run).map(read_config).transpose()?;
    let (repository, history) = args.repository.open_history(args.to).await?;
    let node = config.as_ref().map(|config| offline::open_empty(config).map(|disk| (config, disk))).transpose()?;
    let scratch = config.as_ref().map_or_else(std::env::temp_dir, |config| config.node.data_dir.clone());
    let restoration = Box::pin(Restoration::prepare(repository, history, args.to, &scratch)).await?;
    let (as_of, orders, mut warnings) = (restoration.as_of(), restoration.later_orders(), restoration.warnings.clone());
    let (history, index, mut cluster) = (restoration.history.id.clone(), restoration.state.index(), None);
    if let Some((config, disk)) = node {
        warnings.extend(install_secrets(config, &restoration.secrets().await?)?);
        cluster = Some(format!("{:032x}", Box::pin(restoration.write_to(config, &disk, &mut warnings)).await?));
    }
    let value = json!({
        "cluster": cluster, "history": history, "index": index, "as_of": as_of, "later_orders": orders,
        "warnings": warnings,
    });
    output.result(&value, || describe(config.as_ref(), &as_of, &orders, &warnings));
    Ok(())
}

/// The data of one moment, rebuilt in memory and not written yet.
pub(crate) struct Restoration {
    repository: Repository,
    history: History,
    state: DetachedState,
    is_earlier: bool,
    /// The last moment of the history, if an earlier one is restored.
    later: Option<Rebuilt>,
    warnings: Vec<String>,
}

impl Restoration {
    /// `scratch` needs room for a snapshot.
    pub(crate) async fn prepare(
        repository: Repository,
        history: History,
        to_ms: Option<u64>,
        scratch: &Path,
    ) -> anyhow::Result<Self> {
        let progress = progress_printer();
        let Rebuilt { mut state, mut warnings } =
            restore::rebuild(&repository, &history, to_ms, scratch, &progress).await?;
        let is_earlier = to_ms.is_some_and(|to_ms| to_ms < history.until_ms);
        let later = if is_earlier {
            latest(&repository, &history, &mut state, scratch, &progress, &mut warnings).await?
        } else {
            None
        };
        Ok(Self { repository, history, state, is_earlier, later, warnings })
    }

    pub(crate) fn as_of(&self) -> String {
        timestamp(self.state.state().now_ms())
    }

    fn later_orders(&self) -> Vec<Value> {
        let Some(later) = self.later.as_ref().map(|later| later.state.state()) else { return Vec::new() };
        restore::later_orders(self.state.state(), later).iter().map(|order| order_json(later, order)).collect()
    }

    /// The warnings, and the sales that would be lost.
    pub(crate) fn caveats(&self) -> Vec<String> {
        caveats(&self.later_orders(), &self.warnings)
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
        let files = Files::open(disk.clone())?;
        let missing = restore::copy_files(&repository, &history, state.state(), &files, &progress_printer()).await?;
        let stored: BTreeSet<_> = files.list()?.into_iter().collect();
        let segments = state.state().archive_files().hashes().filter(|hash| !stored.contains(hash)).count();
        warnings.extend(offline::missing_segments_warning(segments));
        let pictures = missing.saturating_sub(segments);
        warnings
            .extend((pictures > 0).then(|| format!("{pictures} picture files are missing: upload the pictures again")));
        let unknown = if is_earlier { WaitingMessages::Unknown } else { WaitingMessages::Unsent };
        let waiting = later.as_ref().map_or(unknown, |later| WaitingMessages::AsIn(later.state.state()));
        let mark = MarkRestored { restored_at_ms: client::now_ms(), close_sales: true };
        let mut commands = restore::commands(state.state(), mark, waiting);
        commands.extend(restore::lost_sales(
            state.state(),
            &history,
            later.as_ref().map_or(&state, |later| &later.state),
        ));
        Ok(state.restore(commands, disk, &config.peer_address(), &config.node_url())?.cluster_id)
    }
}

/// The last moment of the history, to compare with. Damage there must not stop the restore of an earlier one.
async fn latest(
    repository: &Repository,
    history: &History,
    restored: &mut DetachedState,
    scratch: &Path,
    progress: OnProgress<'_>,
    warnings: &mut Vec<String>,
) -> anyhow::Result<Option<Rebuilt>> {
    let comparable = async {
        let mut later = restore::rebuild(repository, history, None, scratch, progress).await?;
        restore::recall_differences(repository, history, &mut later.state, restored.state()).await?;
        restore::recall_differences(repository, history, restored, later.state.state()).await?;
        Ok(later)
    };
    match Box::pin(comparable).await {
        Err(backup::Error::Damaged(_)) => {
            warnings.push("the later sales cannot be listed, because the rest of the backup is damaged".to_owned());
            Ok(None)
        }
        rebuilt => Ok(Some(rebuilt?)),
    }
}

fn order_json(later: &State, LaterOrder { order, is_sale_lost, refunded }: &LaterOrder<'_>) -> Value {
    let money = |amount| format!("{} {}", api::format_decimal(amount, order.total.currency), order.total.currency);
    json!({
        "order": order.id.to_string(), "booking_reference": order.booking_reference().to_string(),
        "organization": order.organization.to_string(),
        "placed_at": timestamp(order.placed_at_ms), "name": order.buyer.name, "email": order.buyer.email,
        "paid": money(if *is_sale_lost { order.received() } else { 0 }), "refunded": money(*refunded),
        "places": later.describe_places(&order.parts),
    })
}

fn caveats(orders: &[Value], warnings: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = warnings.iter().map(|warning| format!("WARNING: {warning}")).collect();
    if !orders.is_empty() {
        let head = ["order", "booking_reference", "name", "email", "paid", "refunded", "places"];
        let rows: Vec<Vec<String>> = orders.iter().map(|order| head.map(|name| text(order, name)).to_vec()).collect();
        lines.push(format!("\nLater sales and refunds, which go to the list of lost sales: {}", orders.len()));
        lines.push(table(&head, &rows));
    }
    lines
}

fn describe(config: Option<&Config>, as_of: &str, orders: &[Value], warnings: &[String]) -> String {
    let mut lines = vec![match config.map(|config| config.node.data_dir.display()) {
        Some(folder) => format!("{folder} now holds a one-node cluster, with all data as it was at {as_of}."),
        None => format!("This would restore all data as it was at {as_of}. Nothing has been changed."),
    }];
    lines.extend(caveats(orders, warnings));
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
