//! `cargo xtask simulate`: runs the simulation in `tests/simulation` with many seeds, on all cores.

use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::lane::Run;
use crate::step;

const BUILD_TIMEOUT: Duration = Duration::from_hours(1);
/// The timeout for all seeds together.
const RUN_TIMEOUT: Duration = Duration::from_hours(24);

struct Options {
    /// The kind of run, which the simulation checks.
    run: String,
    first_seed: u64,
    seeds: u64,
    /// The simulated time with faults, for each seed.
    seconds: u64,
    trace: Option<String>,
}

fn parse_options(args: &[String]) -> Result<Options> {
    let mut options = Options { run: "sales".to_owned(), first_seed: 1, seeds: 100, seconds: 60, trace: None };
    let mut args = args.iter();
    while let Some(name) = args.next() {
        let value = args.next().with_context(|| format!("{name} needs a value"))?;
        let number = || value.parse::<u64>().with_context(|| format!("{name} {value}"));
        match name.as_str() {
            "--run" => options.run.clone_from(value),
            "--first" => options.first_seed = number()?,
            "--seeds" => options.seeds = number()?,
            "--minutes" => options.seconds = number()? * 60,
            "--seconds" => options.seconds = number()?,
            "--trace" => options.trace = Some(value.clone()),
            _ => bail!("simulate takes --run, --first, --seeds, --minutes, --seconds and --trace, not {name}"),
        }
    }
    Ok(options)
}

/// Builds the simulation and runs the seeds, one per core at a time. Fails if any seed finds a violation.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let options = parse_options(args)?;
    let build = ["build", "--profile", "checked", "--package", "simulation"];
    Run::new().foreground().run("build the simulation", step::cargo().args(build), BUILD_TIMEOUT)?;
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let mut command = Command::new(step::target().join("checked/simulation"));
    command.args([format!("seed={}", options.first_seed), format!("seeds={}", options.seeds)]);
    command.args([format!("seconds={}", options.seconds), format!("threads={cores}")]);
    command.arg(format!("run={}", options.run));
    if let Some(trace) = &options.trace {
        command.args([format!("trace={trace}"), "log=1".to_owned()]);
    }
    let mut child = command.stdin(Stdio::null()).spawn().context("cannot start the simulation")?;
    if !step::wait(&mut child, RUN_TIMEOUT)?.is_some_and(|status| status.success()) {
        bail!("something was wrong: see WRONG above, and the command that replays it");
    }
    Ok(())
}
