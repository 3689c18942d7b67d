//! Builds everything that the checks run, in one go and always the same way, and finds the test programs among it.
//! Deliberately not here: which of them run when (`suite`).

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::lane::Lane;
use crate::step;
use crate::suite::{CLUSTER, UPGRADE};

const BUILD_LIMIT: Duration = Duration::from_mins(40);
/// Selects the test programs with `test = false`. Cargo ignores these arguments beside `--tests`.
pub(crate) const NAMED_TESTS: &[&str] = &["--test", CLUSTER, "--test", UPGRADE];
/// Not `--lib`, which would compile a library a second time for unit tests even if it says `test = false`.
const BUILDS: [(&str, &[&str]); 2] =
    [("build all tests", &["--tests"]), ("build tests that are asked for by name", NAMED_TESTS)];

/// A built test program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Program {
    /// The crate's or the test's name.
    pub(crate) name: String,
    pub(crate) file: PathBuf,
    /// Of its package: where cargo would start it.
    pub(crate) folder: PathBuf,
}

impl Program {
    /// The name of the step that runs it.
    pub(crate) fn title(&self) -> String {
        let package = self.folder.strip_prefix(step::root()).unwrap_or(&self.folder);
        format!("tests {} of {}", self.name, package.display())
    }

    /// Runs its tests, with what cargo would tell it.
    pub(crate) fn command(&self) -> Command {
        let mut command = Command::new(&self.file);
        command.current_dir(&self.folder).env("CARGO_MANIFEST_DIR", &self.folder);
        command.env("USHER_BIN", usher());
        command
    }
}

/// The program as the tests run it.
pub(crate) fn usher() -> PathBuf {
    step::target().join("debug/usher")
}

/// A command of cargo for all packages. Always for all of them, whatever is built: for some alone cargo would choose other
/// features of their dependencies, and build all of those anew.
pub(crate) fn together(command: &str) -> Command {
    let mut cargo = step::cargo();
    cargo.args([command, "--workspace"]);
    cargo
}

/// Builds all test programs, and `usher` with them.
pub(crate) fn build(lane: &Lane<'_>) -> Result<Vec<Program>> {
    let mut found = Vec::new();
    for (name, targets) in BUILDS {
        let tests = || {
            let mut tests = together("test");
            tests.args(targets).arg("--no-run");
            tests
        };
        lane.run(name, tests().arg("--timings"), BUILD_LIMIT)?;
        // Asked again, now that nothing is left to build, cargo names them at once.
        let list = step::stdout_of(tests().args(["--quiet", "--message-format", "json"]))?;
        let before = found.len();
        found.extend(list.lines().filter_map(program));
        if found.len() == before {
            bail!("cargo named no test program in the step \"{name}\"");
        }
    }
    Ok(found)
}

/// What a line of cargo's JSON says of a test program; nothing if it is about something else.
fn program(line: &str) -> Option<Program> {
    // Programs that are not tests are named too. This is the last member of what it says about the profile.
    let file = member(line, "executable").filter(|_| line.contains("\"test\":true}"))?;
    let folder = Path::new(&member(line, "manifest_path")?).parent()?.to_owned();
    let stem = Path::new(&file).file_name()?.to_str()?;
    Some(Program { name: stem.rsplit_once('-')?.0.to_owned(), file: file.into(), folder })
}

/// A member of a JSON object whose value is a plain text: cargo writes paths without escapes unless they have quotes.
fn member(line: &str, name: &str) -> Option<String> {
    let (_, rest) = line.split_once(&format!("\"{name}\":\""))?;
    Some(rest.split_once('"')?.0.to_owned())
}

/// The programs with these names; fails if one is missing.
pub(crate) fn named(programs: &[Program], names: &[&str]) -> Result<Vec<Program>> {
    let find = |name: &&str| {
        let of_name: Vec<&Program> = programs.iter().filter(|program| program.name == *name).collect();
        if of_name.is_empty() { None } else { Some(of_name) }
    };
    let found: Result<Vec<_>> =
        names.iter().map(|name| find(name).with_context(|| format!("no program {name}"))).collect();
    Ok(found?.into_iter().flatten().cloned().collect())
}
