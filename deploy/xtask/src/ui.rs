//! The web UI: built by Node where that is, checked, and tried in a browser on a cluster of real processes.
//! Deliberately not here: what is checked (see `ui/package.json` and `ui/browser/`).

use std::path::Path;
use std::process::Command;
use std::time::{Duration, SystemTime};

use anyhow::Result;

use crate::lane::Lane;
use crate::programs::{named, usher};
use crate::{step, suite};

/// What the build of the UI does not read.
const NOT_SOURCES: [&str; 6] = ["README.md", "browser", "design", "dist", "node_modules", "screenshots"];
const BUILD_LIMIT: Duration = Duration::from_mins(5);
const CHECK_LIMIT: Duration = Duration::from_mins(5);
/// All scenarios on one demo take minutes on two cores.
const BROWSER_LIMIT: Duration = Duration::from_mins(30);
/// What Debian and others call it; the one without windows takes half of the processor.
const BROWSERS: [&str; 4] = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

fn npm(args: &[&str]) -> Command {
    let mut command = Command::new("npm");
    command.current_dir(step::root().join("ui")).args(args);
    command
}

/// Installs what the lock file names, unless that was done since it changed last.
pub(crate) fn install(lane: &Lane<'_>) -> Result<()> {
    let ui = step::root().join("ui");
    let installed = modified(&ui.join("node_modules/.package-lock.json"));
    if installed.is_some() && installed >= modified(&ui.join("package-lock.json")) {
        return Ok(());
    }
    lane.run("install what the UI needs", &mut npm(&["ci", "--no-audit", "--no-fund"]), BUILD_LIMIT)
}

/// Builds the UI for `cargo build` to embed; without Node the program goes without, and says so.
pub(crate) fn build(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        println!("\n!!! Node is not installed: `usher` is built without its web UI.");
        return Ok(());
    }
    install(lane)?;
    // A needless build would rewrite `ui/dist`, and cargo would then compile `api` and all that depends on it again.
    let (ui, stamp) = (step::root().join("ui"), step::target().join("ui-built"));
    if ui.join("dist/sources.txt").exists() && modified(&stamp) > Some(last_change(&ui)?) {
        return Ok(());
    }
    // The stamp has the time at which the build began, so that an edit during the build counts as newer.
    let pending = stamp.with_extension("pending");
    std::fs::create_dir_all(step::target())?;
    std::fs::write(&pending, "")?;
    lane.run("build the UI", &mut npm(&["run", "--silent", "build"]), BUILD_LIMIT)?;
    Ok(std::fs::rename(pending, stamp)?)
}

fn modified(file: &Path) -> Option<SystemTime> {
    file.metadata().and_then(|metadata| metadata.modified()).ok()
}

/// When a source in this folder was last changed. The times of subfolders count too, because they reveal deletions.
fn last_change(folder: &Path) -> Result<SystemTime> {
    let mut last = SystemTime::UNIX_EPOCH;
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        if NOT_SOURCES.iter().any(|name| path == step::root().join("ui").join(name)) {
            continue;
        }
        last = last.max(path.metadata()?.modified()?);
        if path.is_dir() {
            last = last.max(last_change(&path)?);
        }
    }
    Ok(last)
}

/// Its linter and its formatter.
pub(crate) fn lint(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return suite::missing("Node", "the style of ui/");
    }
    install(lane)?;
    lane.run("lints and format of the UI", &mut npm(&["run", "--silent", "lint"]), CHECK_LIMIT)
}

/// Built, its logic, its sizes.
pub(crate) fn check(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return suite::missing("Node", "ui/");
    }
    build(lane)?;
    lane.run("tests of the UI", &mut npm(&["run", "--silent", "test"]), CHECK_LIMIT)?;
    lane.run("sizes of the UI", &mut npm(&["run", "--silent", "budget"]), CHECK_LIMIT)?;
    Ok(())
}

/// Its types, in templates too.
pub(crate) fn types(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return suite::missing("Node", "types in ui/");
    }
    install(lane)?;
    // Beside others it has to wait.
    lane.run("types of the UI", &mut npm(&["run", "--silent", "check"]), 4 * CHECK_LIMIT)
}

/// That the program holds what was built.
pub(crate) fn embedded(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return suite::missing("Node", "the UI within the program");
    }
    for program in named(&lane.programs()?, &["http"])? {
        let mut tests = program.command();
        tests.arg("unit::ui::").env("USHER_UI", "required");
        lane.run("the UI within the program", &mut tests, CHECK_LIMIT)?;
    }
    Ok(())
}

/// Visitors with real browsers on a demo of three nodes.
pub(crate) fn browser(lane: &Lane<'_>) -> Result<()> {
    run_scenarios(lane, &[])
}

/// A line for each scenario: its file, `smoke` or `-`, and its name, separated by tabs.
pub(crate) fn list_scenarios(lane: &Lane<'_>) -> Result<String> {
    if step::tool("npm").is_none() {
        return suite::missing("Node", "ui/browser/").map(|()| String::new());
    }
    install(lane)?;
    step::stdout_of(&mut npm(&["run", "--silent", "scenarios", "--", "--list"]))
}

/// The scenarios with these names; all of them if there is none.
pub(crate) fn run_scenarios(lane: &Lane<'_>, names: &[&str]) -> Result<()> {
    let Some(chromium) = BROWSERS.iter().find_map(|name| step::tool(name)) else {
        return suite::missing("Chromium", "ui/browser/");
    };
    if step::tool("npm").is_none() {
        return suite::missing("Node", "ui/browser/");
    }
    build(lane)?;
    lane.programs()?;
    let mut scenarios = npm(&["run", "--silent", "scenarios", "--", &names.join("|")]);
    scenarios.env("CHROMIUM", chromium).env("USHER_BIN", usher());
    lane.run("scenarios in a browser", &mut scenarios, BROWSER_LIMIT)
}
