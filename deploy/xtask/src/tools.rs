//! Provides the tools that the checks need. The scripts in `.ci/` know which those are, and CI runs the same scripts.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result};

use crate::lane::Lane;
use crate::step;

/// The first installation downloads about a gigabyte, beside the first build.
const INSTALL_TIMEOUT: Duration = Duration::from_mins(30);

fn script(name: &str) -> Command {
    let mut command = Command::new(step::root().join(".ci").join(name));
    command.current_dir(step::root());
    command
}

/// Says which checks will be skipped because a system package is missing, and how to install those packages. `args`
/// are the arguments that `.ci/install` needs for this kind of run.
pub(crate) fn announce_missing_packages(args: &[&str]) -> Result<()> {
    let missing = step::stdout_of(script("missing-packages").args(args))?;
    if missing.is_empty() {
        return Ok(());
    }
    println!("Some checks will be skipped, because this machine lacks these system packages:");
    for (package, checks) in missing.lines().filter_map(|line| line.split_once('\t')) {
        println!("  {package}: {checks}");
    }
    println!(
        "This command installs them on Debian, with sudo:\n\n    {}\n",
        [&[".ci/install"], args].concat().join(" ")
    );
    Ok(())
}

/// Installs the tools that need no root into the cache, unless they are there.
pub(crate) fn install(lane: &Lane<'_>) -> Result<()> {
    let installed = lane.run("install the tools of the checks", &mut script("install-tools"), INSTALL_TIMEOUT);
    installed.context("no test has failed here, but the checks that need a missing tool are skipped")
}
