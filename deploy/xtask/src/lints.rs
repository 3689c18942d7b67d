//! The checks of Rust sources, Python scripts and workflows that run no tests.

use std::time::Duration;

use anyhow::Result;

use crate::binaries::TestTarget;
use crate::lane::Lane;
use crate::outcome::{report_missing_tool, report_skipped};
use crate::{cache, step};

const MINUTE: Duration = Duration::from_mins(1);

/// rustup has a program for each of these commands even if it is not installed, so only running the command tells.
fn has_cargo_command(name: &str) -> bool {
    step::stdout_of(step::cargo().args([name, "--version"])).is_ok()
}

pub(crate) fn fmt(lane: &Lane<'_>) -> Result<()> {
    if !has_cargo_command("fmt") {
        return report_missing_tool("rustfmt", "the format of the Rust sources");
    }
    lane.run("format", step::cargo().args(["fmt", "--all", "--", "--check"]), MINUTE)
}

pub(crate) fn python(lane: &Lane<'_>) -> Result<()> {
    let Some(ruff) = step::tool("ruff") else { return report_missing_tool("ruff", "the Python scripts") };
    let mut command = std::process::Command::new(ruff);
    command.current_dir(step::root()).args(["check", "--quiet", "--no-cache", "--config", "tests/ruff.toml"]);
    lane.run("lints of Python", &mut command, MINUTE)
}

pub(crate) fn workflows(lane: &Lane<'_>) -> Result<()> {
    let Some(actionlint) = step::tool("actionlint") else { return report_missing_tool("actionlint", ".github/") };
    let mut command = std::process::Command::new(actionlint);
    // By itself, actionlint finds the files only in a Git checkout.
    for entry in std::fs::read_dir(step::root().join(".github/workflows"))? {
        command.arg(entry?.path());
    }
    lane.run("lints of the workflows", command.current_dir(step::root()), MINUTE)
}

pub(crate) fn clippy(lane: &Lane<'_>) -> Result<()> {
    if !has_cargo_command("clippy") {
        return report_missing_tool("clippy", "the lints of the Rust sources");
    }
    let lint = |name: &str, targets: &[&str]| {
        let mut command = step::cargo();
        command
            .args(["clippy", "--quiet", "--workspace", "--keep-going"])
            .args(targets)
            .args(["--", "--deny", "warnings"]);
        cache::around(|| lane.check(name, &mut command, 30 * MINUTE));
    };
    // Not `--all-targets`, which checks every library a second time as a benchmark, even with `test = false`.
    lint("lints", &["--lib", "--bins", "--tests", "--examples", "--bench", "*"]);
    // Cargo ignores these names if `--tests` is also given.
    let targets = TestTarget::all()?;
    let named = targets.iter().filter(|target| !target.is_default).flat_map(|target| ["--test", &target.name]);
    lint("lints of tests that are asked for by name", &named.collect::<Vec<_>>());
    Ok(())
}

fn cargo_deny(args: &[&str]) -> Option<std::process::Command> {
    let mut command = std::process::Command::new(step::tool("cargo-deny")?);
    command.current_dir(step::root()).args(["--log-level", "error"]).args(args);
    Some(command)
}

/// Checks licences, sources, and which crate may use which package.
pub(crate) fn deny(lane: &Lane<'_>) -> Result<()> {
    let Some(mut check) = cargo_deny(&["check", "--hide-inclusion-graph", "bans", "licenses", "sources"]) else {
        return report_missing_tool("cargo-deny", "deny.toml");
    };
    lane.run("licences and sources of the libraries", &mut check, 5 * MINUTE)
}

/// Checks the libraries for security advisories. This runs at night, because advisories need the network and appear
/// independently of the code. The download is a step of its own, so that no finding can pass for a failed download.
pub(crate) fn advisories(lane: &Lane<'_>) -> Result<()> {
    let check = cargo_deny(&["check", "--hide-inclusion-graph", "advisories"]);
    let Some((mut download, mut check)) = cargo_deny(&["fetch", "db"]).zip(check) else {
        return report_missing_tool("cargo-deny", "security advisories");
    };
    if lane.run("download the security advisories", &mut download, 5 * MINUTE).is_err() {
        return report_skipped("security advisories, because they could not be downloaded");
    }
    lane.run("security advisories", &mut check, 5 * MINUTE)
}
