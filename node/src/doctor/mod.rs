//! `usher doctor`: checks a node's configuration and its machine, and suggests a remedy for each problem. It changes
//! nothing except for a temporary test file and a Stripe session that it expires again, and works whether or not the
//! node is running.

mod certificates;
mod disk;
mod health;
mod https;
mod messages;
mod network;
mod payments;
mod secrets;
mod time;

use std::path::PathBuf;

use clap::Args;
use client::NegativeResult;
use rustix::process::{Resource, getrlimit};
use serde::Serialize;
use serde_json::json;

use crate::cli::Globals;
use crate::config::{self, Config, ConfigErrors};
use crate::setup;

/// An allowance for open files other than connections.
const OTHER_FILES: u64 = 500;

/// The arguments of `usher doctor`.
#[derive(Debug, Args)]
pub(crate) struct DoctorArgs {
    /// The node's configuration.
    #[arg(long, value_name = "FILE", env = setup::CONFIG_VARIABLE, default_value = setup::DEFAULT_CONFIG)]
    config: PathBuf,
    /// Check only this machine, and call no other node or service. systemd does this before each start.
    #[arg(long)]
    local: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Level {
    Ok,
    /// The node runs, but something should be improved.
    Warning,
    /// The node cannot start, or may lose data.
    Error,
}

/// The result of one check.
#[derive(Debug, Serialize)]
struct Finding {
    check: &'static str,
    level: Level,
    seen: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
}

impl Finding {
    fn ok(check: &'static str, seen: impl Into<String>) -> Self {
        Self { check, level: Level::Ok, seen: seen.into(), remedy: None }
    }

    fn warning(check: &'static str, seen: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { check, level: Level::Warning, seen: seen.into(), remedy: Some(remedy.into()) }
    }

    fn error(check: &'static str, seen: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { check, level: Level::Error, seen: seen.into(), remedy: Some(remedy.into()) }
    }
}

/// Runs all checks and prints their findings. Fails if any of them is an error.
pub(crate) async fn run(args: DoctorArgs, globals: &Globals) -> anyhow::Result<()> {
    let mut findings = Vec::new();
    match config::load(&args.config, std::env::vars()) {
        Err(ConfigErrors(errors)) => {
            let remedy = "correct the file; deploy/config.toml explains every setting";
            findings.extend(errors.into_iter().map(|m| Finding::error("configuration", m, remedy)));
        }
        Ok(config) => {
            findings.push(Finding::ok("configuration", args.config.display().to_string()));
            findings.extend(secrets::examine(&config, args.local).await);
            findings.extend(examine_machine(&config).await);
            if !args.local {
                findings.extend(disk::examine_files(&config.node.data_dir));
                findings.extend(Box::pin(examine_cluster(&config)).await);
            }
        }
    }
    let errors = findings.iter().filter(|f| f.level == Level::Error).count();
    let value = json!({"findings": findings, "errors": errors});
    globals.output().result(&value, || findings.iter().map(format_finding).collect());
    if errors == 0 { Ok(()) } else { Err(NegativeResult(format!("{errors} problem(s) must be fixed")).into()) }
}

/// Checks only what does not depend on a running cluster. Returns the text of the warnings and errors, and whether
/// there is an error.
pub(crate) async fn check_machine(config: &Config) -> (String, bool) {
    let mut findings = examine_machine(config).await;
    findings.extend(messages::examine(config, None).await);
    findings.extend(payments::examine(config).await);
    let problems = findings.iter().filter(|finding| finding.level != Level::Ok);
    (problems.map(format_finding).collect(), findings.iter().any(|finding| finding.level == Level::Error))
}

fn format_finding(finding: &Finding) -> String {
    let level = match finding.level {
        Level::Ok => "ok     ",
        Level::Warning => "WARNING",
        Level::Error => "ERROR  ",
    };
    let remedy = finding.remedy.as_ref().map_or_else(String::new, |r| format!("        fix: {r}\n"));
    format!("{level} {}: {}\n{remedy}", finding.check, finding.seen)
}

async fn examine_machine(config: &Config) -> Vec<Finding> {
    let mut findings = certificates::examine(config);
    findings.push(sync_file_range_check());
    findings.extend(disk::examine(&config.node.data_dir));
    findings.push(open_files(config));
    findings.extend(network::ports(config).await);
    findings
}

async fn examine_cluster(config: &Config) -> Vec<Finding> {
    let ((mut findings, report), others, time, payments) = tokio::join!(
        health::examine(config),
        network::other_nodes(config),
        time::examine(config),
        payments::examine(config)
    );
    if !config.backup.send {
        let seen = "backup.send is off: nothing is backed up while this node leads";
        findings.push(Finding::warning("backup", seen, "set it to true, unless this is a copy of a cluster"));
    }
    if let Some(report) = report.as_ref().filter(|_| !config.https.domain.is_empty()) {
        findings.extend(https::examine(&config.https, report.https_expires_at_ms).await);
    }
    let messages = messages::examine(config, report.as_ref()).await;
    findings.extend(others.into_iter().chain(time).chain(messages).chain(payments));
    findings
}

fn sync_file_range_check() -> Finding {
    if platform::is_sync_file_range_disabled() {
        Finding::ok("sync_file_range", "disabled, so that the copy of the state is really synced")
    } else {
        Finding::error(
            "sync_file_range",
            "the system's own sync_file_range is used",
            "run the executable as built, without LD_PRELOAD",
        )
    }
}

fn open_files(config: &Config) -> Finding {
    let needed = config.limits.connections_max as u64 + OTHER_FILES;
    match getrlimit(Resource::Nofile).maximum {
        Some(allowed) if allowed < needed => Finding::warning(
            "open files",
            format!("{allowed} allowed, up to {needed} needed"),
            format!("raise LimitNOFILE (systemd) or ulimit -n to {needed}, or lower limits.connections_max"),
        ),
        allowed => {
            let allowed = allowed.map_or_else(|| "any number".to_owned(), |n| n.to_string());
            Finding::ok("open files", format!("{allowed} allowed, up to {needed} needed"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_are_printed_with_their_remedy() {
        let finding = Finding::error("x", "seen", "do this");
        assert_eq!(format_finding(&finding), "ERROR   x: seen\n        fix: do this\n");
        assert_eq!(format_finding(&Finding::ok("x", "seen")), "ok      x: seen\n");
    }
}
