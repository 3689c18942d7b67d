//! `cargo xtask nightly`: the checks that are random or too slow to run for every change. A failure found here should
//! become a fixed seed or a test in the regular suite. The hours-long runs of `faults`, `fuzz`, `simulate` and
//! `torture` are started only by hand.

use std::hash::{BuildHasher as _, Hasher as _};
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::binaries::{build_program, named_test_command};
use crate::lane::{Lane, Run};
use crate::{clients, lints, outcome, package, schema, step, suite, tools, ui};

const MINUTE: Duration = Duration::from_mins(1);
/// For each kind of run, how many consecutive seeds are simulated, starting from a random one.
const FRESH_SEEDS: [(&str, u64); 3] = [("sales", 200), ("wipes", 40), ("operator", 100)];
const FRESH_SECONDS: u64 = 30;
/// How long real processes run under all faults.
const TORTURE_SECONDS: &str = "90";

type Step = (&'static str, fn(&Lane<'_>) -> Result<()>);

const STEPS: [Step; 16] = [
    ("advisories", lints::advisories),
    ("seeds", seeds),
    ("defects", |lane| lane.run("defects", &mut named_test_command(lane, suite::DEFECTS)?, 60 * MINUTE)),
    ("browser", |lane| ui::run_scenarios(lane, &["--nightly"])),
    ("commands", |lane| random_commands(lane, 200)),
    ("loopholes", loopholes),
    ("schema", schema::check_nightly),
    ("bodies", clients::largest_bodies),
    ("stripe", clients::stripe),
    ("torture", torture),
    ("years", years),
    ("drill", drill),
    ("upgrade", upgrade),
    ("proxies", proxies),
    ("failover", failover),
    ("packages", packages),
];

/// Runs all steps, or the named ones, and prints their timings.
pub(crate) fn run(names: &[String]) -> Result<()> {
    suite::check_step_names(names.iter().map(String::as_str), STEPS.iter().map(|(name, _)| *name))?;
    tools::announce_missing_packages(&["--nightly"])?;
    let run = Run::new();
    let installing = run.foreground().for_step("tools");
    installing.record(tools::install(&installing), Vec::new);
    let selected = STEPS.iter().filter(|(step, _)| names.is_empty() || names.iter().any(|name| name == step));
    for (name, step) in selected {
        let lane = run.foreground().for_step(name);
        lane.record(step(&lane), Vec::new);
    }
    outcome::report(&run)
}

/// `cargo xtask faults`: many seeds of random commands, then the cluster tests with ten times longer periods of load
/// and faults.
pub(crate) fn faults(args: &[String]) -> Result<()> {
    anyhow::ensure!(args.is_empty(), "faults takes no arguments");
    let run = Run::new();
    let lane = run.foreground().for_step("faults");
    lane.record(random_commands(&lane, 500), Vec::new);
    let mut long = named_test_command(&lane, suite::CLUSTER)?;
    lane.check("faults", long.arg("--nocapture").env("USHER_FAULTS", "long"), 90 * MINUTE);
    outcome::report(&run)
}

fn random_commands(lane: &Lane<'_>, seeds: u32) -> Result<()> {
    let mut random = named_test_command(lane, "rules")?;
    random.arg("random").env("BOOKING_SEEDS", seeds.to_string());
    lane.run(&format!("{seeds} seeds of random commands"), &mut random, 30 * MINUTE)
}

/// Searches one step deeper than the checks do.
fn loopholes(lane: &Lane<'_>) -> Result<()> {
    let mut search = named_test_command(lane, "loopholes")?;
    lane.run("loopholes", search.arg("--nocapture").env("LOOPHOLE_STEPS", "1"), 60 * MINUTE)
}

/// Simulates random seeds.
fn seeds(lane: &Lane<'_>) -> Result<()> {
    // The standard library's hasher is randomly keyed, so it can serve as a source of random numbers.
    let first = std::hash::RandomState::new().build_hasher().finish() % 1_000_000_000;
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    for (run, seeds) in FRESH_SEEDS {
        let mut simulation = Command::new(build_program(lane, "simulation")?);
        simulation.args([format!("run={run}"), format!("seed={first}"), format!("seeds={seeds}")]);
        simulation.args([format!("seconds={FRESH_SECONDS}"), format!("threads={cores}")]);
        lane.run(&format!("{seeds} seeds of {run} from {first} on"), &mut simulation, 60 * MINUTE)?;
    }
    Ok(())
}

fn torture(lane: &Lane<'_>) -> Result<()> {
    if let Some(tool) = ["faketime", "strace"].into_iter().find(|tool| step::tool(tool).is_none()) {
        return outcome::report_missing_tool(tool, "the torture");
    }
    for nodes in ["3", "5"] {
        let mut torture = Command::new(build_program(lane, "torture")?);
        torture.args(["--nodes", nodes, "--seconds", TORTURE_SECONDS, "--faults", "all"]);
        lane.run(
            &format!("torture of {nodes} nodes"),
            torture.env("USHER_BIN", build_program(lane, "usher")?),
            15 * MINUTE,
        )?;
    }
    Ok(())
}

/// A small run of `usher bench --years`, which reads archived orders and replaces a node during sales.
fn years(lane: &Lane<'_>) -> Result<()> {
    let mut bench = Command::new(build_program(lane, "usher")?);
    bench.args(["bench", "--years", "1", "--orders-per-year", "5000", "--seconds", "1", "--warmup", "1"]);
    lane.run("a year of sales", &mut bench, 30 * MINUTE)
}

/// Destroys a cluster under load with its disks, restores it from a bucket, and prints what was lost.
fn drill(lane: &Lane<'_>) -> Result<()> {
    let mut drill = named_test_command(lane, suite::CLUSTER)?;
    drill.args(["all_disks_are_lost", "--nocapture"]).env("USHER_FAULTS", "long");
    lane.run("restore from a bucket", &mut drill, 15 * MINUTE)
}

/// Installs each package on a bare root file system. If `USHER_STATIC` names a static binary, that binary is packaged
/// and none is built.
fn packages(lane: &Lane<'_>) -> Result<()> {
    if let Some(tool) = ["debootstrap", "buildah", "python3"].into_iter().find(|tool| step::tool(tool).is_none()) {
        return outcome::report_missing_tool(tool, "the packages");
    }
    let source = match std::env::var_os("USHER_STATIC") {
        Some(file) => package::Source::File(file.into()),
        None => package::Source::native()?,
    };
    let folder = package::build(lane, source)?;
    let mut install = Command::new(step::tool("python3").context("python3 is not installed")?);
    install.current_dir(step::root()).arg("tests/deploy/packages.py").arg(folder);
    lane.run("install the packages", &mut install, 20 * MINUTE)
}

/// Upgrades a cluster from the released version, node by node, while it sells tickets. Needs `nginx` and `haproxy`.
fn upgrade(lane: &Lane<'_>) -> Result<()> {
    let commit = newest_release()?;
    let old = match std::env::var_os("USHER_OLD") {
        Some(old) => PathBuf::from(old),
        None if step::tool("git").is_none() => return outcome::report_missing_tool("git", "the upgrade"),
        None => build_release(lane, commit)?,
    };
    let name = format!("upgrade from {commit}");
    lane.run(&name, named_test_command(lane, "upgrade")?.arg("--nocapture").env("USHER_OLD", &old), 15 * MINUTE)
}

/// Drops a machine's packets behind each of the manual's proxy recipes. Needs root, `nginx`, `haproxy` and `caddy`.
fn proxies(lane: &Lane<'_>) -> Result<()> {
    lane.run("power cuts behind a proxy", named_test_command(lane, "proxies")?.arg("--nocapture"), 15 * MINUTE)
}

/// Loses a machine while a browser buys tickets at one name with three addresses. Needs root, Chromium and Pebble.
fn failover(lane: &Lane<'_>) -> Result<()> {
    let Some(chromium) = ui::chromium() else { return outcome::report_missing_tool("Chromium", "tests/failover/") };
    let mut test = named_test_command(lane, "failover")?;
    lane.run("power cuts without a proxy", test.arg("--nocapture").env("CHROMIUM", chromium), 15 * MINUTE)
}

/// The commit of the latest release: the first row in the table of releases in `docs/operating/upgrade.md`.
fn newest_release() -> Result<&'static str> {
    let mut rows =
        include_str!("../../../docs/operating/upgrade.md").lines().skip_while(|line| !line.starts_with("| release |"));
    rows.find_map(|row| row.split('`').nth(1)).context("docs/operating/upgrade.md has no table of releases")
}

/// Builds the released version's binary from its own sources, without its web UI, unless it is already built.
fn build_release(lane: &Lane<'_>, commit: &str) -> Result<PathBuf> {
    let folder = step::target().join("released").join(commit);
    let (sources, target_dir) = (folder.join("sources"), folder.join("target"));
    if !sources.exists() {
        let archive = folder.join("sources.tar");
        std::fs::create_dir_all(&sources)?;
        let mut git = Command::new("git");
        git.current_dir(step::root()).args(["archive", commit, "--output"]).arg(&archive);
        let mut tar = Command::new("tar");
        tar.arg("xf").arg(&archive).arg("-C").arg(&sources);
        let extracted = lane
            .run("sources of the released version", &mut git, MINUTE)
            .and_then(|()| lane.run("unpack them", &mut tar, MINUTE));
        if extracted.is_err() {
            std::fs::remove_dir_all(&sources)?;
        }
        extracted
            .context("the released version's commit is needed, which a shallow clone lacks: git fetch --unshallow")?;
    }
    let mut cargo = step::cargo();
    cargo.current_dir(&sources).env("CARGO_TARGET_DIR", &target_dir);
    cargo.args(["build", "--package", "node", "--config", "profile.dev.lto=\"off\""]);
    lane.run(&format!("build usher of {commit}"), &mut cargo, 60 * MINUTE)?;
    Ok(target_dir.join("debug/usher"))
}
