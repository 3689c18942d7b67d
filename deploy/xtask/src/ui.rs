//! Builds and checks the web UI if Node is installed, and runs its browser scenarios against a cluster of real
//! processes. The checks themselves are defined in `ui/package.json` and `ui/browser/`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::time::{Duration, SystemTime};

use anyhow::Result;

use crate::binaries::build_program;
use crate::lane::{self, Lane};
use crate::{outcome, step, test_demo};

/// Entries of `ui/` and `docs/` that are not inputs of the UI build, which includes the manual.
const NOT_SOURCES: [&str; 8] = [
    "ui/README.md",
    "ui/browser",
    "ui/design",
    "ui/dist",
    "ui/node_modules",
    "ui/screenshots",
    "ui/texts.d.ts",
    "docs/internals",
];
/// The timeout for a build or a check, which shares the processor with the compiler.
const STEP_LIMIT: Duration = Duration::from_mins(15);
/// The timeout for all scenarios together, which take minutes on two cores.
const BROWSER_LIMIT: Duration = Duration::from_mins(45);
/// Names of the Chromium binary on Debian and elsewhere. The headless shell comes first because it needs half the CPU
/// time.
const BROWSERS: [&str; 4] = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

fn npm(args: &[&str]) -> Command {
    let mut command = Command::new("npm");
    command.current_dir(step::root().join("ui")).args(args);
    command
}

fn npm_with_demo(lane: &Lane<'_>, args: &[&str]) -> Result<Command> {
    let mut command = npm(args);
    command.env("USHER_BIN", build_program(lane, "usher")?).env("PATH", step::path_with_tools()?);
    command.env(test_demo::TEMPLATE_VARIABLE, test_demo::template(lane)?.folder);
    Ok(command)
}

/// Runs `npm ci`, unless it has already run since the lock file last changed.
pub(crate) fn install(lane: &Lane<'_>) -> Result<()> {
    static ONE_LANE: Mutex<()> = Mutex::new(());
    let _turn = ONE_LANE.lock();
    let ui = step::root().join("ui");
    let installed = modified(&ui.join("node_modules/.package-lock.json"));
    if installed.is_some() && installed >= modified(&ui.join("package-lock.json")) {
        return Ok(());
    }
    lane.run("install what the UI needs", &mut npm(&["ci", "--no-audit", "--no-fund"]), STEP_LIMIT)
}

/// Builds the UI for `cargo build` to embed. Without Node it prints a warning, and the binary has no UI.
pub(crate) fn build(lane: &Lane<'_>) -> Result<()> {
    static ONE_LANE: Mutex<()> = Mutex::new(());
    let _turn = ONE_LANE.lock();
    if step::tool("npm").is_none() {
        println!("\n!!! Node is not installed: `usher` is built without its web UI.");
        return Ok(());
    }
    install(lane)?;
    // Skip the build if no source has changed: it would rewrite `ui/dist`, and cargo would then build `usher` again.
    let (ui, stamp) = (step::root().join("ui"), step::target().join("ui-built"));
    let manual = Some(last_change(&step::root().join("docs"))?).max(modified(&step::root().join("CHANGELOG.md")));
    if ui.join("dist/sources.txt").exists() && modified(&stamp) > Some(last_change(&ui)?).max(manual) {
        return Ok(());
    }
    // The stamp records when the build started, so that an edit during the build counts as newer.
    let pending = stamp.with_extension("pending");
    std::fs::create_dir_all(step::target())?;
    std::fs::write(&pending, "")?;
    lane.run("build the UI", &mut npm(&["run", "--silent", "build"]), STEP_LIMIT)?;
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
        if NOT_SOURCES.iter().any(|name| path == step::root().join(name)) {
            continue;
        }
        // The build puts temporary files there. A second build would empty `ui/dist` while cargo embeds it.
        if !path.ends_with(".vitepress") {
            last = last.max(path.metadata()?.modified()?);
        }
        if path.is_dir() {
            last = last.max(last_change(&path)?);
        }
    }
    Ok(last)
}

/// Runs the UI's linter and format check.
pub(crate) fn lint(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "the style of ui/");
    }
    install(lane)?;
    lane.run("lints and format of the UI", &mut npm(&["run", "--silent", "lint"]), STEP_LIMIT)
}

/// Builds the UI, runs its unit tests and checks its size budget.
pub(crate) fn check(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "ui/");
    }
    install(lane)?;
    lane.check("tests of the UI", &mut npm(&["run", "--silent", "test"]), STEP_LIMIT);
    build(lane)?;
    lane.run("sizes of the UI", &mut npm(&["run", "--silent", "budget"]), STEP_LIMIT)
}

/// Type-checks the UI, including its templates.
pub(crate) fn check_types(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "types in ui/");
    }
    install(lane)?;
    lane.run("types of the UI", &mut npm(&["run", "--silent", "check"]), STEP_LIMIT)
}

/// Returns one line per scenario: its file, `smoke` or `-`, and its name, separated by tabs.
pub(crate) fn list_scenarios(lane: &Lane<'_>) -> Result<String> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "ui/browser/").map(|()| String::new());
    }
    install(lane)?;
    step::stdout_of(&mut npm(&["run", "--silent", "scenarios", "--", "--list"]))
}

pub(crate) fn chromium() -> Option<PathBuf> {
    BROWSERS.into_iter().find_map(step::tool)
}

/// Runs the named scenarios, or all of them if `names` is empty.
pub(crate) fn run_scenarios(lane: &Lane<'_>, names: &[&str]) -> Result<()> {
    let Some(chromium) = chromium() else {
        return outcome::report_missing_tool("Chromium", "ui/browser/");
    };
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "ui/browser/");
    }
    let mut scenarios = npm_with_demo(lane, &["run", "--silent", "scenarios", "--", &names.join("|")])?;
    let failed = lane::output_file("failed scenarios");
    std::fs::write(&failed, "")?;
    scenarios.env("CHROMIUM", chromium).env("USHER_FAILED_SCENARIOS", &failed);
    lane.record(lane.run("scenarios in a browser", &mut scenarios, BROWSER_LIMIT), || {
        std::fs::read_to_string(&failed).unwrap_or_default().lines().map(str::to_owned).collect()
    });
    Ok(())
}

/// Makes one purchase in Firefox and one in `WebKit`. The script reports a browser that is missing.
pub(crate) fn buy_in_other_engines(lane: &Lane<'_>) -> Result<()> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", "Firefox and WebKit");
    }
    let mut purchases = npm_with_demo(lane, &["run", "--silent", "engines"])?;
    lane.run("purchases in Firefox and WebKit", &mut purchases, STEP_LIMIT)
}
