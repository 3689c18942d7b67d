//! `cargo xtask test` and `cargo xtask faults`: which checks there are, in which order, and how long each may take.
//! A check whose tool is not installed is skipped loudly; under `CI` it fails. Deliberately not here: what is random or long
//! (`nightly`).

use std::time::Duration;

use anyhow::{Result, anyhow, bail};

use crate::lane::{Lane, Place, Run};
use crate::programs::{NAMED_TESTS, Program, named};
use crate::{clients, schema, step, ui};

const MINUTE: Duration = Duration::from_mins(1);

/// A named check.
pub(crate) struct Step {
    pub(crate) name: &'static str,
    pub(crate) run: fn(&Lane<'_>) -> Result<()>,
}

const fn step(name: &'static str, run: fn(&Lane<'_>) -> Result<()>) -> Step {
    Step { name, run }
}

/// What is over in a minute and fails most often: before anything is built.
pub(crate) const QUICK: &[Step] =
    &[step("fmt", fmt), step("deny", deny), step("python", python), step("lint", ui::lint), step("ui", ui::check)];
/// What waits for clocks and networks half of the time, so that two go side by side. But for those with real clusters, which measure
/// how long sales are interrupted.
const ROUNDS: [[&[Step]; 2]; 3] = [
    [&[step("unit", unit)], &[step("raft", raft)]],
    [&[step("cluster", cluster), step("pods", clients::pods)], &[]],
    [&[step("browser", ui::browser)], &[step("schema", schema::check), step("clients", clients::check)]],
];
/// What only computes: it takes what the rounds leave of the processor. Last comes what keeps all cores busy to its end.
pub(crate) const COMPUTING: &[Step] = &[step("clippy", clippy), step("types", ui::types), step("rules", rules)];

fn steps() -> impl Iterator<Item = &'static Step> {
    QUICK.iter().chain(ROUNDS.into_iter().flatten().flatten()).chain(COMPUTING)
}

/// Test programs that look at no clock: they are the step `rules`.
const RULES: [&str; 4] = ["rules", "replay", "seeds", DEFECTS];
/// The test program that builds the simulation again with planted mistakes.
pub(crate) const DEFECTS: &str = "defects";
/// The step `raft`: they wait for elections most of the time. What is in none of these lists is the step `unit`.
const RAFT: [&str; 1] = ["cluster"];
/// The test program that is the step `cluster`.
pub(crate) const CLUSTER: &str = "processes";
/// The one that needs a released program besides, and runs at night.
pub(crate) const UPGRADE: &str = "upgrade";

/// Runs all steps, or the named ones; stops at the first that fails, and ends with a table of all.
pub(crate) fn test(names: &[String]) -> Result<()> {
    known(names, steps().map(|step| step.name))?;
    let run = Run::new();
    let result = if names.is_empty() {
        all(&run).map_err(|error| run.failure().take().unwrap_or(error))
    } else {
        let mut wanted = steps().filter(|step| names.iter().any(|name| name == step.name));
        wanted.try_for_each(|step| (step.run)(&run.front()))
    };
    println!("\n{}", run.table());
    result?;
    println!("\nAll good.");
    Ok(())
}

/// Fails if somebody asks for a step that there is not.
pub(crate) fn known(asked: &[String], steps: impl Iterator<Item = &'static str>) -> Result<()> {
    let steps: Vec<&str> = steps.collect();
    match asked.iter().find(|name| !steps.contains(&name.as_str())) {
        Some(unknown) => bail!("there is no step {unknown}; there are: {}", steps.join(" ")),
        None => Ok(()),
    }
}

/// Every step.
fn all(run: &Run) -> Result<()> {
    let each = |steps: &[Step], place: Place| {
        steps.iter().try_for_each(|step| (step.run)(&run.lane(place))).map_err(|error| run.give_up(error))
    };
    each(QUICK, Place::Front)?;
    // All lanes need it.
    run.front().programs()?;
    side_by_side(
        || {
            ROUNDS.iter().try_for_each(|[front, beside]| {
                side_by_side(|| each(front, Place::Front), || each(beside, Place::Beside))
            })
        },
        || each(COMPUTING, Place::Behind),
    )
}

/// Both at the same time; fails as the first does, else as the second.
pub(crate) fn side_by_side(one: impl FnOnce() -> Result<()>, other: impl FnOnce() -> Result<()> + Send) -> Result<()> {
    std::thread::scope(|scope| {
        let other = scope.spawn(other);
        let one = one();
        one.and(other.join().unwrap_or_else(|_| Err(anyhow!("a lane broke off"))))
    })
}

/// Says that a tool is missing: an error where everything must run.
pub(crate) fn missing(tool: &str, what: &str) -> Result<()> {
    if std::env::var_os("CI").is_some() {
        bail!("{tool} is not installed, so {what} was not checked; .ci/run installs it");
    }
    println!("\n!!! {tool} is not installed: {what} was NOT checked. .ci/run installs it into target/tools.");
    Ok(())
}

fn fmt(lane: &Lane<'_>) -> Result<()> {
    lane.run("format", step::cargo().args(["fmt", "--all", "--", "--check"]), MINUTE)
}

fn python(lane: &Lane<'_>) -> Result<()> {
    let Some(ruff) = step::tool("ruff") else { return missing("ruff", "the Python scripts") };
    let mut command = std::process::Command::new(ruff);
    command.current_dir(step::root()).args(["check", "--quiet", "--no-cache", "--config", "tests/ruff.toml"]);
    lane.run("lints of Python", &mut command, MINUTE)
}

fn clippy(lane: &Lane<'_>) -> Result<()> {
    let lint = |name: &str, targets: &[&str]| {
        let mut command = step::cargo();
        command.args(["clippy", "--quiet", "--workspace"]).args(targets).args(["--", "--deny", "warnings"]);
        // At idle priority this may have to wait for the processor until all other checks have ended.
        lane.run(name, &mut command, 75 * MINUTE)
    };
    // Not `--all-targets`, which checks every library a second time as a benchmark, even with `test = false`.
    lint("lints", &["--lib", "--bins", "--tests", "--examples", "--bench", "*"])?;
    lint("lints of tests that are asked for by name", NAMED_TESTS)
}

/// Licences, sources, and who may use which package. Advisories need the network and change by themselves: they warn.
fn deny(lane: &Lane<'_>) -> Result<()> {
    let Some(deny) = step::tool("cargo-deny") else { return missing("cargo-deny", "deny.toml") };
    let run = |checks: &[&str]| {
        let mut command = std::process::Command::new(&deny);
        command
            .current_dir(step::root())
            .args(["--log-level", "error", "check", "--hide-inclusion-graph"])
            .args(checks);
        lane.run(&format!("cargo-deny {}", checks.join(" ")), &mut command, 5 * MINUTE)
    };
    run(&["bans", "licenses", "sources"])?;
    if let Err(error) = run(&["advisories"]) {
        println!("!!! advisories: {error:#} (a warning: the list is fetched, and grows, without us)");
    }
    Ok(())
}

/// The crates' own tests, but for those that are steps of their own.
fn unit(lane: &Lane<'_>) -> Result<()> {
    ui::embedded(lane)?;
    let programs = lane.programs()?;
    let elsewhere = |name: &str| RULES.contains(&name) || RAFT.contains(&name) || [CLUSTER, UPGRADE].contains(&name);
    let others = programs.iter().filter(|program| !elsewhere(&program.name));
    others.into_iter().try_for_each(|program| tests_of(lane, program, 10 * MINUTE))
}

/// What follows from rules and seeds alone: random commands, simulated clusters, each planted mistake, the inputs that fuzzing
/// kept.
fn rules(lane: &Lane<'_>) -> Result<()> {
    named(&lane.programs()?, &RULES)?.iter().try_for_each(|program| tests_of(lane, program, 30 * MINUTE))
}

/// Consensus between nodes of one process.
fn raft(lane: &Lane<'_>) -> Result<()> {
    named(&lane.programs()?, &RAFT)?.iter().try_for_each(|program| tests_of(lane, program, 15 * MINUTE))
}

fn tests_of(lane: &Lane<'_>, program: &Program, limit: Duration) -> Result<()> {
    lane.run(&program.title(), &mut program.command(), limit)
}

/// Real processes.
fn cluster(lane: &Lane<'_>) -> Result<()> {
    named(&lane.programs()?, &[CLUSTER])?
        .iter()
        .try_for_each(|tests| lane.run("cluster", &mut tests.command(), 20 * MINUTE))
}

/// The same tests, each stretch of load and faults ten times longer, and many seeds of random commands.
pub(crate) fn faults(args: &[String]) -> Result<()> {
    if !args.is_empty() {
        bail!("faults takes no arguments");
    }
    let run = Run::new();
    let lane = run.front();
    random(&lane, 500)?;
    for tests in named(&lane.programs()?, &[CLUSTER])? {
        let mut long = tests.command();
        lane.run("faults", long.arg("--nocapture").env("USHER_FAULTS", "long"), 90 * MINUTE)?;
    }
    Ok(())
}

/// So many seeds of random commands.
pub(crate) fn random(lane: &Lane<'_>, seeds: u32) -> Result<()> {
    for tests in named(&lane.programs()?, &["rules"])? {
        let mut random = tests.command();
        random.arg("random").env("BOOKING_SEEDS", seeds.to_string());
        lane.run(&format!("{seeds} seeds of random commands"), &mut random, 30 * MINUTE)?;
    }
    Ok(())
}
