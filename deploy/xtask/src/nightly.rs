//! `cargo xtask nightly`: what is random or takes too long for every change. What it finds becomes a fixed seed or a test there.
//! Deliberately not here: the hours of `faults`, `fuzz`, `simulate` and `torture`, which somebody asks for.

use std::hash::{BuildHasher as _, Hasher as _};
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::lane::{Lane, Run};
use crate::programs::{named, usher};
use crate::{clients, package, schema, step, suite, ui};

const MINUTE: Duration = Duration::from_mins(1);
/// Simulated clusters with seeds that nobody has tried, and the seconds of faults in each.
const FRESH_SEEDS: u64 = 200;
const FRESH_SECONDS: u64 = 30;
/// Real processes under all faults, for so long.
const TORTURE_SECONDS: &str = "90";

type Step = (&'static str, fn(&Lane<'_>) -> Result<()>);

const STEPS: [Step; 7] = [
    ("seeds", seeds),
    ("commands", |lane| suite::random(lane, 200)),
    ("schema", schema::at_night),
    ("stripe", clients::stripe),
    ("torture", torture),
    ("upgrade", upgrade),
    ("packages", packages),
];

/// Runs all of them, or the named ones, and says what took how long.
pub(crate) fn run(names: &[String]) -> Result<()> {
    suite::known(names, STEPS.iter().map(|(name, _)| *name))?;
    let run = Run::new();
    let wanted = STEPS.iter().filter(|(step, _)| names.is_empty() || names.iter().any(|name| name == step));
    let result = wanted.into_iter().try_for_each(|(_, step)| step(&run.front()));
    println!("\n{}", run.table());
    result
}

/// The same program that the fixed seeds run in, so that nothing else is built.
fn seeds(lane: &Lane<'_>) -> Result<()> {
    lane.programs()?;
    // The standard library's hasher is keyed by the system's randomness.
    let first = std::hash::RandomState::new().build_hasher().finish() % 1_000_000_000;
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let mut simulation = Command::new(step::target().join("debug/simulation"));
    simulation.args([format!("seed={first}"), format!("seeds={FRESH_SEEDS}")]);
    simulation.args([format!("seconds={FRESH_SECONDS}"), format!("threads={cores}")]);
    lane.run(&format!("{FRESH_SEEDS} seeds from {first} on"), &mut simulation, 60 * MINUTE)
}

fn torture(lane: &Lane<'_>) -> Result<()> {
    lane.programs()?;
    for nodes in ["3", "5"] {
        let mut torture = Command::new(step::target().join("debug/torture"));
        torture.args(["--nodes", nodes, "--seconds", TORTURE_SECONDS, "--faults", "all"]);
        lane.run(&format!("torture of {nodes} nodes"), torture.env("USHER_BIN", usher()), 15 * MINUTE)?;
    }
    Ok(())
}

/// Each package on a bare root. `USHER_STATIC` names a static program to package in place of a new one.
fn packages(lane: &Lane<'_>) -> Result<()> {
    if let Some(tool) = ["debootstrap", "buildah"].into_iter().find(|tool| step::tool(tool).is_none()) {
        anyhow::bail!("tests/deploy/packages.py needs {tool}: apt-get install {tool}");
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

/// A cluster of the released version, upgraded node by node while it sells. Needs `nginx` and `haproxy`.
fn upgrade(lane: &Lane<'_>) -> Result<()> {
    // Buyers load the new pages' scripts while some nodes do not have them yet.
    ui::build(lane)?;
    let commit = newest_release()?;
    let old = match std::env::var_os("USHER_OLD") {
        Some(old) => PathBuf::from(old),
        None => released(lane, commit)?,
    };
    for tests in named(&lane.programs()?, &[suite::UPGRADE])? {
        let name = format!("upgrade from {commit}");
        lane.run(&name, tests.command().arg("--nocapture").env("USHER_OLD", &old), 15 * MINUTE)?;
    }
    Ok(())
}

/// The commit of the version that people come from: the first in the manual's table of releases.
fn newest_release() -> Result<&'static str> {
    let mut rows = include_str!("../../upgrade.md").lines().skip_while(|line| !line.starts_with("| release |"));
    rows.find_map(|row| row.split('`').nth(1)).context("deploy/upgrade.md has no table of releases")
}

/// Builds the program of the released version from its own sources, without its web UI, unless that was done before.
fn released(lane: &Lane<'_>, commit: &str) -> Result<PathBuf> {
    let folder = step::target().join("released").join(commit);
    let (sources, built) = (folder.join("sources"), folder.join("target"));
    if !sources.exists() {
        let archive = folder.join("sources.tar");
        std::fs::create_dir_all(&sources)?;
        let mut git = Command::new("git");
        git.current_dir(step::root()).args(["archive", commit, "--output"]).arg(&archive);
        let mut tar = Command::new("tar");
        tar.arg("xf").arg(&archive).arg("-C").arg(&sources);
        let taken = lane
            .run("sources of the released version", &mut git, MINUTE)
            .and_then(|()| lane.run("unpack them", &mut tar, MINUTE));
        if taken.is_err() {
            std::fs::remove_dir_all(&sources)?;
        }
        taken.context("the released version's commit is needed, which a shallow clone lacks: git fetch --unshallow")?;
    }
    let mut cargo = step::cargo();
    cargo.current_dir(&sources).env("CARGO_TARGET_DIR", &built);
    cargo.args(["build", "--package", "node", "--config", "profile.dev.lto=\"off\""]);
    lane.run(&format!("build usher of {commit}"), &mut cargo, 60 * MINUTE)?;
    Ok(built.join("debug/usher"))
}
