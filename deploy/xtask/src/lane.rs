//! Runs steps, either alone or in parallel lanes, and prints a table of their timings. Steps that wait for real
//! processes get the CPU first, and CPU-bound steps use what is left. `suite` defines the steps.

use std::fmt::Write as _;
use std::fs::File;
use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail};

use crate::binaries::{Built, Compiler};
use crate::outcome::{self, Failure};
use crate::progress::{self, Progress};
use crate::step;
use crate::test_demo::Template;

/// A step at idle priority may have to wait for the CPU until all other checks have ended.
const IDLE_WAIT_MAX: Duration = Duration::from_hours(1);
/// The most output that is printed when a step with captured output fails. The full output is in the step's file under
/// `target/checks`.
const OUTPUT_BYTES_MAX: usize = 100_000;
/// How much of a failed step's output is repeated in the final error message.
const ERROR_TAIL_BYTES: usize = 3_000;

struct StepTiming {
    name: String,
    began_after: Duration,
    elapsed: Duration,
    /// The CPU time of the step's process and its children. When steps run in parallel, this shows a step's cost better
    /// than the elapsed time does.
    cpu_time: Duration,
    lane_kind: LaneKind,
}

/// The state shared by all lanes of a run.
pub(crate) struct Run {
    began: Instant,
    timings: Mutex<Vec<StepTiming>>,
    failures: Mutex<Vec<Failure>>,
    built: Mutex<Built>,
    compiler: Mutex<Compiler>,
    demo_template: Mutex<Option<Template>>,
}

impl Run {
    pub(crate) fn new() -> Self {
        Self {
            began: step::now(),
            timings: Mutex::default(),
            failures: Mutex::default(),
            built: Mutex::default(),
            compiler: Mutex::default(),
            demo_template: Mutex::default(),
        }
    }

    pub(crate) fn lane(&self, kind: LaneKind) -> Lane<'_> {
        Lane { shared: self, kind, step: "" }
    }

    /// The lane whose steps print their output as they run.
    pub(crate) fn foreground(&self) -> Lane<'_> {
        self.lane(LaneKind::Foreground)
    }

    pub(crate) fn failures(&self) -> MutexGuard<'_, Vec<Failure>> {
        self.failures.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A table of all steps with their timings, in order of start.
    pub(crate) fn timing_table(&self) -> String {
        let mut timings = self.timings.lock().unwrap_or_else(PoisonError::into_inner);
        timings.sort_by_key(|step| step.began_after);
        let mut table = format!("{:>7}  {:>7}  {:>7}  step\n", "from s", "took s", "CPU s");
        for step in timings.iter() {
            let suffix = if step.lane_kind == LaneKind::Foreground { "" } else { " (beside the others)" };
            let [from, elapsed, cpu_time] = [step.began_after, step.elapsed, step.cpu_time].map(|time| time.as_secs());
            let _ = writeln!(table, "{from:>7}  {elapsed:>7}  {cpu_time:>7}  {}{suffix}", step.name);
        }
        let all = self.began.elapsed().as_secs();
        let cpu_time = step::cpu_time(std::process::id()).unwrap_or_default().as_secs();
        let _ = write!(table, "{:>7}  {all:>7}  {cpu_time:>7}  all", 0);
        table
    }
}

/// A handle for running steps one after the other. Several lanes of a run can work in parallel.
#[derive(Clone, Copy)]
pub(crate) struct Lane<'a> {
    shared: &'a Run,
    kind: LaneKind,
    /// The step that failures are recorded for.
    step: &'a str,
}

/// Determines a lane's CPU priority and how its output is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LaneKind {
    /// Steps print their output as they run.
    Foreground,
    /// For steps that leave half of the CPU idle. They have normal priority, and their output is shown only if they
    /// fail.
    Parallel,
    /// Like `Parallel`, but steps get the CPU only when it would otherwise be idle.
    Idle,
    /// Steps show a line of progress, and their output only if they fail.
    Progress,
}

impl<'a> Lane<'a> {
    /// The same lane, with failures recorded for another step.
    pub(crate) fn for_step(self, step: &'a str) -> Self {
        Self { step, ..self }
    }

    /// Records the result if it is a failure. `filters` names what failed within the step; none means all of it.
    pub(crate) fn record(&self, result: Result<()>, filters: impl FnOnce() -> Vec<String>) {
        if let Err(error) = result {
            let failure = Failure { step: self.step.to_owned(), filters: filters(), error };
            self.shared.failures().push(failure);
        }
    }

    /// Runs a command whose failure is recorded and does not keep the rest of the step from running.
    pub(crate) fn check(&self, name: &str, command: &mut Command, timeout: Duration) {
        self.record(self.run(name, command, timeout), Vec::new);
    }

    /// Runs a command. Fails if the command fails or times out.
    pub(crate) fn run(&self, name: &str, command: &mut Command, timeout: Duration) -> Result<()> {
        command.env("USHER_SKIPPED", outcome::skipped_file());
        let (began, mut cpu_time) = (step::now(), Duration::ZERO);
        let result = match self.kind {
            LaneKind::Foreground => run_in_foreground(name, command, timeout, &mut cpu_time),
            LaneKind::Parallel => run_captured(name, command, timeout, &mut cpu_time),
            LaneKind::Idle => {
                run_captured(name, &mut step::at_idle_priority(command), timeout + IDLE_WAIT_MAX, &mut cpu_time)
            }
            LaneKind::Progress => run_with_progress(name, command, timeout, &mut cpu_time),
        };
        let timing = StepTiming {
            name: name.to_owned(),
            began_after: began - self.shared.began,
            elapsed: began.elapsed(),
            cpu_time,
            lane_kind: self.kind,
        };
        self.shared.timings.lock().unwrap_or_else(PoisonError::into_inner).push(timing);
        result
    }

    pub(crate) fn demo_template(&self) -> MutexGuard<'_, Option<Template>> {
        self.shared.demo_template.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn built(&self) -> MutexGuard<'_, Built> {
        self.shared.built.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn compiler(&self) -> MutexGuard<'_, Compiler> {
        self.shared.compiler.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Waits for a step's process and keeps `cpu_time` up to date. Returns `None` if the process was killed after
/// `timeout`.
fn watch(
    mut child: Child,
    timeout: Duration,
    cpu_time: &mut Duration,
    mut on_poll: impl FnMut() -> std::io::Result<()>,
) -> Result<Option<ExitStatus>> {
    let pid = child.id();
    step::wait_polling(&mut child, timeout, || {
        *cpu_time = step::cpu_time(pid).unwrap_or(*cpu_time);
        on_poll()
    })
}

fn run_in_foreground(name: &str, command: &mut Command, timeout: Duration, cpu_time: &mut Duration) -> Result<()> {
    println!("\n=== {name}");
    let began = step::now();
    // On a terminal, let cargo write directly, so that it can show colours and progress. The output of tests is always
    // kept, because it names those that failed.
    if std::io::stdout().is_terminal() && command.get_program() == step::cargo().get_program() {
        check_exit(name, watch(start(command)?, timeout, cpu_time, || Ok(()))?, began)?;
    } else {
        let (file, output) = create_output_file(name)?;
        let child = start(command.stdout(output.try_clone()?).stderr(output))?;
        let mut reader = File::open(&file)?;
        let mut forward = || std::io::copy(&mut reader, &mut std::io::stdout()).map(drop);
        let status = watch(child, timeout, cpu_time, &mut forward)?;
        forward()?;
        check_exit(name, status, began).map_err(|error| with_output_tail(&error, &file))?;
    }
    println!("=== {name}: good, {} s", began.elapsed().as_secs());
    Ok(())
}

/// Runs a step with its output redirected to a file, which is printed only on failure.
fn run_captured(name: &str, command: &mut Command, timeout: Duration, cpu_time: &mut Duration) -> Result<()> {
    let (file, output) = create_output_file(name)?;
    let began = step::now();
    let child = start(command.stdout(output.try_clone()?).stderr(output))?;
    let result = check_exit(name, watch(child, timeout, cpu_time, || Ok(()))?, began);
    if result.is_ok() {
        println!("=== {name}: good, {} s beside the others", began.elapsed().as_secs());
    } else {
        println!("\n=== {name}, which ran beside the others, said:\n{}", read_tail(&file, OUTPUT_BYTES_MAX));
    }
    result.map_err(|error| with_output_tail(&error, &file))
}

fn run_with_progress(name: &str, command: &mut Command, timeout: Duration, cpu_time: &mut Duration) -> Result<()> {
    let (file, output) = create_output_file(name)?;
    let (began, mut progress) = (step::now(), Progress::new(name));
    // Cargo writes its progress bar to a file only if forced to.
    command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "100");
    command.env("CARGO_TERM_COLOR", "never");
    let child = start(command.stdout(output.try_clone()?).stderr(output))?;
    let status =
        watch(child, timeout, cpu_time, || progress.update(began.elapsed(), || read_tail(&file, OUTPUT_BYTES_MAX)))?;
    let result = check_exit(name, status, began);
    progress.finish(began.elapsed(), result.is_ok());
    result.map_err(|error| {
        println!("\n{}", progress::without_progress(&read_tail(&file, usize::MAX)));
        anyhow!("{error:#}. Its output is in {}", file.display())
    })
}

/// Appends the end of a step's output to its error, which is printed below the timing table. The original output may
/// have scrolled away or been cut from the log.
fn with_output_tail(error: &anyhow::Error, output_file: &Path) -> anyhow::Error {
    anyhow!("{error:#}. It said last:\n{}", read_tail(output_file, ERROR_TAIL_BYTES))
}

fn start(command: &mut Command) -> Result<Child> {
    command.spawn().with_context(|| format!("cannot start {}", command.get_program().display()))
}

/// The file under `target/checks` that captures a command's output.
pub(crate) fn output_file(name: &str) -> PathBuf {
    step::target().join(format!("checks/{}.txt", name.replace([' ', '/'], "-")))
}

fn create_output_file(name: &str) -> Result<(PathBuf, File)> {
    std::fs::create_dir_all(step::target().join("checks"))?;
    let file = output_file(name);
    let output = File::create(&file).with_context(|| file.display().to_string())?;
    Ok((file, output))
}

/// The last `bytes` bytes of a file, or all of it if it is shorter.
fn read_tail(file: &Path, bytes: usize) -> String {
    let content = std::fs::read(file).unwrap_or_default();
    let last = content.get(content.len().saturating_sub(bytes)..).unwrap_or_default();
    String::from_utf8_lossy(last).into_owned()
}

fn check_exit(name: &str, status: Option<ExitStatus>, began: Instant) -> Result<()> {
    let elapsed = began.elapsed().as_secs();
    match status {
        Some(status) if status.success() => Ok(()),
        Some(status) => bail!("{name} ended with {status} after {elapsed} s"),
        None => bail!("{name} was not done after {elapsed} s"),
    }
}
