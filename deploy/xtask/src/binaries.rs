//! Builds the programs that the checks run: only those that are asked for, and always with the features of the whole
//! workspace, so that no library is compiled twice.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::lane::Lane;
use crate::{cache, step, ui};

const BUILD_TIMEOUT: Duration = Duration::from_hours(1);
/// `--lib` cannot name a library, so unit tests are selected by package. This package has no library, and selecting it
/// too gives all dependencies the features that they have in the whole workspace.
const FEATURES_PACKAGE: &str = "node";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TargetKind {
    Lib,
    Bin,
    Test,
}

/// A target of the workspace that has tests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TestTarget {
    pub(crate) name: String,
    /// The package's folder, relative to the root.
    pub(crate) folder: String,
    /// Whether a plain `cargo test` runs it.
    pub(crate) is_default: bool,
    package: String,
    kind: TargetKind,
    /// The root source file, which identifies the target.
    source: PathBuf,
}

impl TestTarget {
    pub(crate) fn all() -> Result<Vec<Self>> {
        let metadata = step::stdout_of(step::cargo().args(["metadata", "--no-deps", "--format-version", "1"]))?;
        let metadata: Value = serde_json::from_str(&metadata)?;
        let packages = items(&metadata, "packages");
        Ok(packages.flat_map(|package| items(package, "targets").filter_map(|it| Self::parse(package, it))).collect())
    }

    fn parse(package: &Value, target: &Value) -> Option<Self> {
        let is_default = target["test"] == true;
        let kind = match items(target, "kind").next()?.as_str()? {
            "lib" if is_default => TargetKind::Lib,
            "bin" if is_default => TargetKind::Bin,
            "test" => TargetKind::Test,
            _ => return None,
        };
        let folder = Path::new(package["manifest_path"].as_str()?).parent()?.strip_prefix(step::root()).ok()?;
        Some(Self {
            name: target["name"].as_str()?.to_owned(),
            folder: folder.to_str()?.to_owned(),
            is_default,
            package: package["name"].as_str()?.to_owned(),
            kind,
            source: target["src_path"].as_str()?.into(),
        })
    }

    pub(crate) fn title(&self) -> String {
        match self.kind {
            TargetKind::Lib => format!("unit tests of {}", self.folder),
            TargetKind::Bin | TargetKind::Test => format!("tests {} of {}", self.name, self.folder),
        }
    }

    fn starts_nodes(&self) -> bool {
        self.package == "tests" && !self.is_default
    }

    /// Whether the sources suggest a test that the filter matches. Only the built program knows for certain.
    pub(crate) fn may_match(&self, filter: &str) -> bool {
        let is_folder = self.source.ends_with("main.rs") || self.source.ends_with("lib.rs");
        let sources = self.source.parent().filter(|_| is_folder).unwrap_or(&self.source);
        names_a_test(sources, filter.rsplit(':').find(|part| !part.is_empty()).unwrap_or_default())
    }
}

fn items<'a>(object: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    object[name].as_array().into_iter().flatten()
}

/// Whether a file or folder has a test whose name, or the name of whose module, contains the word.
fn names_a_test(path: &Path, word: &str) -> bool {
    if let Ok(entries) = std::fs::read_dir(path) {
        return entries.flatten().any(|entry| {
            let is_module_match = entry.file_name().to_string_lossy().contains(word);
            names_a_test(&entry.path(), if is_module_match { "" } else { word })
        });
    }
    let text = std::fs::read_to_string(path).unwrap_or_default();
    let tests = text.find("#[test]").into_iter().chain(text.find("#[tokio::test")).min();
    let mut lines = tests.and_then(|at| text.get(at..)).unwrap_or_default().lines();
    lines.any(|line| line.split_once("fn ").is_some_and(|(_, name)| name.contains(word)))
}

/// What a run has built so far.
#[derive(Default)]
pub(crate) struct Built {
    /// The executable for each test target's source.
    tests: BTreeMap<PathBuf, PathBuf>,
    programs: BTreeSet<String>,
}

/// One lane builds at a time. It is apart from [`Built`], so that the others can run what has been built meanwhile.
#[derive(Default)]
pub(crate) struct Compiler {
    /// Keeps every later step from compiling up to the same error again.
    has_failed: bool,
}

impl Compiler {
    fn compile(&mut self, lane: &Lane<'_>, name: &str, cargo: &mut Command, embeds_ui: bool) -> Result<()> {
        ensure!(!self.has_failed, "it was not run, because the build had failed");
        self.has_failed = true;
        if embeds_ui {
            ui::build(lane)?;
        }
        cache::around(|| lane.run(name, cargo, BUILD_TIMEOUT))?;
        self.has_failed = false;
        Ok(())
    }
}

/// The path of the `usher` binary that the tests run.
pub(crate) fn usher() -> PathBuf {
    step::target().join("debug/usher")
}

/// A cargo command for the whole workspace. With only some packages selected, cargo would resolve different features
/// for their dependencies and rebuild them all.
pub(crate) fn workspace_cargo(command: &str) -> Command {
    let mut cargo = step::cargo();
    cargo.args([command, "--workspace"]);
    cargo
}

/// Builds a program such as `usher`, and returns its path.
pub(crate) fn build_program(lane: &Lane<'_>, name: &str) -> Result<PathBuf> {
    if !lane.built().programs.contains(name) {
        lane.compiler().compile(
            lane,
            &format!("build {name}"),
            workspace_cargo("build").args(["--bin", name]),
            name == "usher",
        )?;
        lane.built().programs.insert(name.to_owned());
    }
    Ok(step::target().join("debug").join(name))
}

/// Builds the targets that this run has not built yet, with these further arguments for cargo.
pub(crate) fn build_tests(lane: &Lane<'_>, targets: &[&TestTarget], args: &[&str]) -> Result<()> {
    let is_built = |target: &TestTarget| lane.built().tests.contains_key(&target.source);
    if targets.iter().all(|target| is_built(target)) {
        return Ok(());
    }
    let mut compiler = lane.compiler();
    let (mut named, mut packages, mut embeds_ui) = (Vec::new(), Vec::new(), false);
    for target in targets.iter().filter(|target| !is_built(target)) {
        embeds_ui |= ["api", "node", "pages"].contains(&target.package.as_str());
        match target.kind {
            TargetKind::Lib => packages.extend(["--package", &target.package]),
            TargetKind::Bin => named.extend(["--bin", &target.name]),
            TargetKind::Test => named.extend(["--test", &target.name]),
        }
    }
    let builds: [(&str, &[&str], Vec<&str>); 2] = [
        ("build the tests", &["--workspace"], named),
        ("build the unit tests", &["--lib", "--package", FEATURES_PACKAGE], packages),
    ];
    for (name, scope, selection) in builds.into_iter().filter(|(.., selection)| !selection.is_empty()) {
        let mut cargo = step::cargo();
        cargo.args(["test", "--no-run"]).args(scope).args(&selection).args(args);
        let mut list = step::cargo();
        list.args(cargo.get_args()).args(["--quiet", "--message-format", "json"]);
        compiler.compile(lane, name, cargo.arg("--timings"), embeds_ui)?;
        // Nothing is left to build, so cargo lists the executables immediately.
        let artifacts = step::stdout_of(&mut list)?;
        lane.built().tests.extend(artifacts.lines().filter_map(parse_artifact));
    }
    Ok(())
}

/// The source and the executable in a line of cargo's JSON output. Returns `None` unless it describes a test binary.
fn parse_artifact(line: &str) -> Option<(PathBuf, PathBuf)> {
    let artifact: Value = serde_json::from_str(line).ok()?;
    let path = |pointer: &str| artifact.pointer(pointer)?.as_str().map(PathBuf::from);
    let is_test = artifact.pointer("/profile/test")?.as_bool()?;
    path("/target/src_path").zip(path("/executable")).filter(|_| is_test)
}

/// Builds a target, and returns a command that runs it with the working directory and environment that cargo would set.
pub(crate) fn test_command(lane: &Lane<'_>, target: &TestTarget) -> Result<Command> {
    build_tests(lane, &[target], &[])?;
    let program = lane.built().tests.get(&target.source).context("cargo built no such test")?.clone();
    let mut command = if target.starts_nodes() {
        build_program(lane, "usher")?;
        let mut command = step::with_namespaces(&program);
        command.env("PATH", step::path_with_tools()?);
        let rclone = std::env::var_os("USHER_RCLONE").map_or_else(|| cache::tools().join("rclone"), PathBuf::from);
        command.envs(rclone.exists().then_some(("USHER_RCLONE", rclone)));
        command
    } else {
        Command::new(program)
    };
    let folder = step::root().join(&target.folder);
    command.current_dir(&folder).env("CARGO_MANIFEST_DIR", &folder).env("USHER_BIN", usher());
    // With Node installed, a program without its pages is a failure.
    command.envs(step::tool("npm").map(|_| ("USHER_UI", "required")));
    Ok(command)
}

/// Like [`test_command`], for the integration test with this name.
pub(crate) fn named_test_command(lane: &Lane<'_>, name: &str) -> Result<Command> {
    let target = TestTarget::all()?.into_iter().find(|target| target.name == name);
    test_command(lane, &target.with_context(|| format!("there is no test program {name}"))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each package that is compiled for the selection, with its features.
    fn features(selection: &[&str]) -> BTreeSet<String> {
        let mut tree = step::cargo();
        tree.args(["tree", "--prefix", "none", "--format", "{p} {f}"]).args(selection);
        step::stdout_of(&mut tree).unwrap().lines().map(|line| line.replace(" (*)", "")).collect()
    }

    #[test]
    fn the_demo_and_all_tests_share_their_libraries() {
        let tests = features(&["--workspace", "--edges", "normal,dev"]);
        let demo = features(&["--workspace", "--edges", "normal"]);
        let unit_tests = features(&["--package", FEATURES_PACKAGE, "--edges", "normal,dev"]);
        let built_twice: Vec<_> = demo.union(&unit_tests).filter(|package| !tests.contains(*package)).collect();
        assert!(tests.len() > 100 && built_twice.is_empty(), "{built_twice:#?}");
    }

    #[test]
    fn a_filter_selects_only_targets_with_such_a_test() {
        let targets = TestTarget::all().unwrap();
        let matching = |filter: &str| -> Vec<String> {
            targets.iter().filter(|target| target.may_match(filter)).map(TestTarget::title).collect()
        };
        assert_eq!(matching("names::tests::key_is_idempotent"), ["unit tests of search"]);
        assert_eq!(matching("released_data_opens::"), ["tests processes of tests"]);
    }
}
