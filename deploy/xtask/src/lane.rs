//! Running steps, alone or in lanes side by side: what waits for real processes has the processor first, and what only computes
//! takes what it leaves. Also the table of what took how long. Deliberately not here: which steps there are (`suite`).

use std::fmt::Write as _;
use std::fs::File;
use std::io::IsTerminal as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, bail};

use crate::programs::Program;
use crate::progress::{self, Progress};
use crate::step;

/// The most that is shown of a step behind that failed; all of it is in its file.
const SHOWN_BYTES: usize = 100_000;
/// What is said again of a failed step, at the very end.
const SAID_AGAIN_BYTES: usize = 3_000;

/// A step that has ended.
struct Done {
    name: String,
    began_after: Duration,
    took: Duration,
    /// Its processor time. Beside other steps, this says more about its cost than how long it took.
    busy: Duration,
    place: Place,
}

/// What all lanes of a run share.
pub(crate) struct Run {
    began: Instant,
    done: Mutex<Vec<Done>>,
    /// The first failure: steps that have not begun by then are left out.
    failure: Mutex<Option<anyhow::Error>>,
    /// The programs that were built for it, once they are.
    programs: Mutex<Option<Vec<Program>>>,
}

impl Run {
    pub(crate) fn new() -> Self {
        Self { began: step::now(), done: Mutex::default(), failure: Mutex::default(), programs: Mutex::default() }
    }

    /// Where steps run one after the other.
    pub(crate) fn lane(&self, place: Place) -> Lane<'_> {
        Lane { of: self, place }
    }

    /// The lane that speaks.
    pub(crate) fn front(&self) -> Lane<'_> {
        self.lane(Place::Front)
    }

    /// A lane has failed: the others end after the step that they are at. What is told in the end is the first failure, and not that
    /// others were left out because of it.
    pub(crate) fn give_up(&self, error: anyhow::Error) -> anyhow::Error {
        self.failure().get_or_insert(error);
        anyhow!("a step failed")
    }

    /// The first failure, once there was one.
    pub(crate) fn failure(&self) -> MutexGuard<'_, Option<anyhow::Error>> {
        self.failure.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Every step with its time, in the order in which they began.
    pub(crate) fn table(&self) -> String {
        let mut done = self.done.lock().unwrap_or_else(PoisonError::into_inner);
        done.sort_by_key(|step| step.began_after);
        let mut table = format!("{:>7}  {:>7}  {:>7}  step\n", "from s", "took s", "CPU s");
        for step in done.iter() {
            let beside = if step.place == Place::Front { "" } else { " (beside the others)" };
            let [from, took, busy] = [step.began_after, step.took, step.busy].map(|time| time.as_secs());
            let _ = writeln!(table, "{from:>7}  {took:>7}  {busy:>7}  {}{beside}", step.name);
        }
        let all = self.began.elapsed().as_secs();
        let busy = step::processor_time(std::process::id()).unwrap_or_default().as_secs();
        let _ = write!(table, "{:>7}  {all:>7}  {busy:>7}  all", 0);
        table
    }
}

/// One of the lanes that steps run in.
#[derive(Clone, Copy)]
pub(crate) struct Lane<'a> {
    of: &'a Run,
    place: Place,
}

/// Which lane it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Place {
    /// Steps say what they do as they do it.
    Front,
    /// Like the one in front, for steps that leave half of the processor idle, but what they say is shown once one has failed.
    Beside,
    /// The same, and steps get the processor only when nobody else wants it.
    Behind,
    /// Steps show a line of progress, and their output only if they fail.
    Progress,
}

impl Lane<'_> {
    /// Runs it to its end, at most so long; fails if it does, or if the other lane has failed.
    pub(crate) fn run(&self, name: &str, command: &mut Command, limit: Duration) -> Result<()> {
        if self.of.failure().is_some() {
            bail!("{name} was left out, since another step failed");
        }
        let (began, mut busy) = (step::now(), Duration::ZERO);
        let result = match self.place {
            Place::Front => aloud(name, command, limit, &mut busy),
            Place::Beside => quietly(name, command, limit, &mut busy),
            Place::Behind => quietly(name, &mut step::when_idle(command), limit, &mut busy),
            Place::Progress => with_progress(name, command, limit, &mut busy),
        };
        let done = Done {
            name: name.to_owned(),
            began_after: began - self.of.began,
            took: began.elapsed(),
            busy,
            place: self.place,
        };
        self.of.done.lock().unwrap_or_else(PoisonError::into_inner).push(done);
        result
    }

    /// The test programs, which are built when somebody asks for the first time.
    pub(crate) fn programs(&self) -> Result<Vec<Program>> {
        let mut programs = self.of.programs.lock().unwrap_or_else(PoisonError::into_inner);
        if programs.is_none() {
            *programs = Some(crate::programs::build(self)?);
        }
        programs.clone().context("no programs were built")
    }
}

/// Waits for a step as [`step::wait_doing`] does, and keeps track of its processor time.
fn watch(
    mut child: Child,
    limit: Duration,
    busy: &mut Duration,
    mut meanwhile: impl FnMut() -> std::io::Result<()>,
) -> Result<Option<ExitStatus>> {
    let pid = child.id();
    step::wait_doing(&mut child, limit, || {
        *busy = step::processor_time(pid).unwrap_or(*busy);
        meanwhile()
    })
}

fn aloud(name: &str, command: &mut Command, limit: Duration, busy: &mut Duration) -> Result<()> {
    println!("\n=== {name}");
    let began = step::now();
    // At a terminal programs show their colours and how far they are, and whoever looks can scroll.
    if std::io::stdout().is_terminal() {
        ended(name, watch(start(command)?, limit, busy, || Ok(()))?, began)?;
    } else {
        let (file, output) = output_of(name)?;
        let child = start(command.stdout(output.try_clone()?).stderr(output))?;
        let mut said = File::open(&file)?;
        let mut pass_on = || std::io::copy(&mut said, &mut std::io::stdout()).map(drop);
        let status = watch(child, limit, busy, &mut pass_on)?;
        pass_on()?;
        ended(name, status, began).map_err(|error| with_last_words(&error, &file))?;
    }
    println!("=== {name}: good, {} s", began.elapsed().as_secs());
    Ok(())
}

/// With its output in a file.
fn quietly(name: &str, command: &mut Command, limit: Duration, busy: &mut Duration) -> Result<()> {
    let (file, output) = output_of(name)?;
    let began = step::now();
    let child = start(command.stdout(output.try_clone()?).stderr(output))?;
    let result = ended(name, watch(child, limit, busy, || Ok(()))?, began);
    if result.is_ok() {
        println!("=== {name}: good, {} s beside the others", began.elapsed().as_secs());
    } else {
        println!("\n=== {name}, which ran beside the others, said:\n{}", last_of(&file, SHOWN_BYTES));
    }
    result.map_err(|error| with_last_words(&error, &file))
}

fn with_progress(name: &str, command: &mut Command, limit: Duration, busy: &mut Duration) -> Result<()> {
    let (file, output) = output_of(name)?;
    let (began, mut progress) = (step::now(), Progress::new(name));
    let child = start(command.stdout(output.try_clone()?).stderr(output))?;
    let status = watch(child, limit, busy, || progress.update(began.elapsed(), || last_of(&file, SHOWN_BYTES)))?;
    let result = ended(name, status, began);
    progress.finish(began.elapsed(), result.is_ok());
    result.map_err(|error| {
        println!("\n{}", progress::without_progress(&last_of(&file, usize::MAX)));
        anyhow!("{error:#}. Its output is in {}", file.display())
    })
}

/// What a step said last is said again below the table: the lines above it may be out of sight, or cut out.
fn with_last_words(error: &anyhow::Error, said: &Path) -> anyhow::Error {
    anyhow!("{error:#}. It said last:\n{}", last_of(said, SAID_AGAIN_BYTES))
}

fn start(command: &mut Command) -> Result<Child> {
    command.spawn().with_context(|| format!("cannot start {}", command.get_program().display()))
}

/// Where a step's output is kept.
fn output_of(name: &str) -> Result<(PathBuf, File)> {
    let folder = step::target().join("checks");
    std::fs::create_dir_all(&folder)?;
    let file = folder.join(format!("{}.txt", name.replace([' ', '/'], "-")));
    let output = File::create(&file).with_context(|| file.display().to_string())?;
    Ok((file, output))
}

/// The end of a file, at most so much.
fn last_of(file: &Path, bytes: usize) -> String {
    let said = std::fs::read(file).unwrap_or_default();
    let last = said.get(said.len().saturating_sub(bytes)..).unwrap_or_default();
    String::from_utf8_lossy(last).into_owned()
}

fn ended(name: &str, status: Option<ExitStatus>, began: Instant) -> Result<()> {
    let took = began.elapsed().as_secs();
    match status {
        Some(status) if status.success() => Ok(()),
        Some(status) => bail!("{name} ended with {status} after {took} s"),
        None => bail!("{name} was not done after {took} s"),
    }
}
