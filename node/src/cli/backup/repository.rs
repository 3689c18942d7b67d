//! Opening a backup from the command line, and the commands that only read it: `list` and `verify`.

use std::io::Write as _;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use backup::{Depth, History, Period, Report, Repository, Store};
use clap::Args;
use client::{NegativeResult, Output, table, text, timestamp};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{SNAPSHOT, STATUS, TargetArgs};
use crate::cli::Globals;
use crate::config::read_private_file;
use crate::input_error::InputError;

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);
const CLUSTER_TIMEOUT: Duration = Duration::from_secs(10);

/// A backup, and the key that opens it.
#[derive(Debug, Args)]
pub(crate) struct RepositoryArgs {
    #[command(flatten)]
    target: TargetArgs,
    /// The file with the key that `usher backup setup` printed.
    #[arg(long, value_name = "FILE")]
    recovery_key_file: PathBuf,
    /// One of the histories that `usher backup list` shows. By default the one that was being written at the time.
    #[arg(long, value_name = "ID")]
    history: Option<String>,
}

impl RepositoryArgs {
    async fn open(&self) -> anyhow::Result<Repository> {
        let key = read_private_file("--recovery-key-file", &self.recovery_key_file).map_err(anyhow::Error::msg)?;
        let target = self.target.target().to_target()?;
        let store = Store::new(&target, &self.target.secret_access_key()?.unwrap_or_default())?;
        Ok(Repository::open(store.waiting_out_failures(progress_printer()), key.parse()?).await?)
    }

    pub(super) async fn open_history(&self, at_ms: Option<u64>) -> anyhow::Result<(Repository, History)> {
        let repository = self.open().await?;
        let history = repository.choose_history(self.history.as_deref(), at_ms).await?;
        Ok((repository, history))
    }
}

#[derive(Debug, Args)]
pub(crate) struct VerifyArgs {
    #[command(flatten)]
    repository: RepositoryArgs,
    /// The start of the period to check, such as that of an on-sale. By default the oldest moment in the backup.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    from: Option<u64>,
    /// The end of the period; by default the newest moment.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    to: Option<u64>,
}

pub(crate) fn parse_time(text: &str) -> Result<u64, InputError> {
    api::parse_rfc3339_ms(text).ok_or(InputError::Expected("a time with its zone, such as 2027-03-31T19:30:00+02:00"))
}

/// Prints a line about long work to standard error every few seconds.
pub(crate) fn progress_printer() -> impl Fn(&str) + Send + Sync {
    let printed_at = Mutex::new(Instant::now());
    move |line| {
        let mut printed_at = printed_at.lock().unwrap_or_else(PoisonError::into_inner);
        if printed_at.elapsed() >= PROGRESS_INTERVAL {
            *printed_at = Instant::now();
            writeln!(std::io::stderr(), "{line}").ok();
        }
    }
}

pub(super) async fn list(args: &RepositoryArgs, output: Output) -> anyhow::Result<()> {
    let mut histories = args.open().await?.histories().await?;
    histories.retain(|history| args.history.as_ref().is_none_or(|named| *named == history.id));
    let rows: Vec<[String; 3]> = histories
        .into_iter()
        .map(|history| [history.id, timestamp(history.from_ms), timestamp(history.until_ms)])
        .collect();
    let value: Value = rows.iter().map(|[id, from, to]| json!({ "history": id, "from": from, "to": to })).collect();
    output
        .result(&value, || table(&["history", "from", "to"], &rows.iter().map(|row| row.to_vec()).collect::<Vec<_>>()));
    Ok(())
}

/// What the cluster says about its backup, if one answers.
async fn cluster_status(globals: &Globals) -> Option<Value> {
    globals.key.as_ref()?;
    let mut rest = globals.rest().with_retry_window(Duration::ZERO);
    tokio::time::timeout(CLUSTER_TIMEOUT, rest.get(STATUS)).await.ok()?.ok()
}

/// Objects that are missing from the end of the log leave no gap, so only the cluster knows of them.
fn missing_end(report: &Report, cluster: &Value) -> Option<String> {
    let number = |name| cluster.get(name).and_then(Value::as_u64).unwrap_or(0);
    let (last, shipped, behind_s) = (report.last_index, number("shipped_index"), number("behind_seconds"));
    if last < shipped {
        let advice = "If this is an older copy, check it with --to";
        return Some(format!("it ends at log entry {last}, but the cluster has shipped up to {shipped}. {advice}"));
    }
    (behind_s * 1_000 > api::BACKUP_BEHIND_MAX_MS).then(|| format!("it is {behind_s} s behind the cluster"))
}

/// Tells the cluster if its own backup, and not a copy, cannot restore the present. Returns a line about that.
async fn report_damage(globals: &Globals, report: &Report, cluster: Option<&Value>, location: &str) -> &'static str {
    let target = cluster.and_then(|status| status.pointer("/target/location")?.as_str());
    let is_own = target.is_some_and(|target| target.trim_end_matches('/') == location.trim_end_matches('/'));
    let Some(problem) = report.problems.last().filter(|_| is_own && report.sound_from_ms.is_none()) else { return "" };
    match globals.rest().post(SNAPSHOT, &json!({ "problem": problem })).await {
        Ok(_) => "\nThe cluster has been told, and is doing that now.",
        Err(_) => "\nThe cluster has not taken the request for that snapshot: see `usher backup status`.",
    }
}

pub(super) async fn verify(args: &VerifyArgs, globals: &Globals) -> anyhow::Result<()> {
    let period = Period { from_ms: args.from.unwrap_or(0), to_ms: args.to.unwrap_or(u64::MAX) };
    if period.from_ms > period.to_ms {
        return Err(NegativeResult("--from is later than --to".to_owned()).into());
    }
    // The cluster is asked first, because it goes on shipping.
    let cluster = if args.to.is_none() { cluster_status(globals).await } else { None };
    let (repository, history) = args.repository.open_history(args.to).await?;
    if args.from.is_some_and(|from_ms| from_ms < history.from_ms || from_ms > history.until_ms) {
        let (from, to) = (timestamp(history.from_ms), timestamp(history.until_ms));
        return Err(NegativeResult(format!("--from is outside this history, which is from {from} to {to}")).into());
    }
    let (scratch, progress) = (std::env::temp_dir(), progress_printer());
    let mut report =
        Box::pin(backup::verify(&repository, &history, period, Depth::Everything, &scratch, &progress)).await?;
    let cluster = cluster.filter(|cluster| text(cluster, "history") == history.id);
    let repair = report_damage(globals, &report, cluster.as_ref(), repository.location()).await;
    let end = match cluster.as_ref().map(|cluster| missing_end(&report, cluster)) {
        Some(Some(problem)) => {
            report.add_problem(problem);
            ""
        }
        Some(None) => "\nIt ends where the cluster does.",
        None if args.to.is_some() => "",
        None => {
            "\nNot checked: whether its end is missing. To compare it with the cluster, run this as root on a node."
        }
    };
    let gaps: Value =
        report.gaps.iter().map(|(from, to)| json!({ "from": timestamp(*from), "to": timestamp(*to) })).collect();
    let value = json!({
        "history": history.id, "from": timestamp(report.from_ms), "to": timestamp(report.to_ms), "gaps": gaps,
        "snapshots": report.snapshots, "commands": report.commands, "orders_paid": report.orders_paid,
        "problems": report.problems, "compared_with_cluster": cluster.is_some(),
    });
    let others = if repository.histories().await?.len() > 1 {
        "\nThe backup also has other histories, such as the time before a restore: see `usher backup list` and --history."
    } else {
        ""
    };
    globals.output().result(&value, || describe(&report) + end + repair + others);
    if report.problems.is_empty() { Ok(()) } else { Err(NegativeResult("the backup is not sound".to_owned()).into()) }
}

fn describe(report: &Report) -> String {
    let Report { from_ms, to_ms, snapshots, commands, orders_paid, gaps, problems, .. } = report;
    let (from, to) = (timestamp(*from_ms), timestamp(*to_ms));
    let mut lines = vec![format!(
        "Replayed {from} to {to}. Snapshots checked: {snapshots}. Commands in that time: {commands}, of which orders \
         paid: {orders_paid}."
    )];
    lines.extend(gaps.iter().map(|(from, to)| {
        format!("Not checked: {} to {}, when the backup was interrupted.", timestamp(*from), timestamp(*to))
    }));
    lines.extend(problems.iter().map(|problem| format!("PROBLEM: {problem}")));
    lines.push(match report.sound_from_ms {
        _ if problems.is_empty() => "No seat ever had two owners, and the books balance.".to_owned(),
        Some(at_ms) => format!("Everything from {0} on is sound. To check only that: --from {0}", timestamp(at_ms)),
        None => {
            "If the cluster is running, `usher backup snapshot` ships what is damaged again. Then verify once more."
                .to_owned()
        }
    });
    lines.join("\n")
}
