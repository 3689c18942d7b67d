//! `cargo xtask fuzz`: builds the targets in `tests/fuzz` for libFuzzer and runs them.
//!
//! `tests/fuzz/instrument` instruments only our own crates. Dependencies are reused from the test build.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::lane::Run;
use crate::{binaries, step};

const MINUTE: Duration = Duration::from_mins(1);

struct Options {
    targets: Vec<String>,
    /// The fuzzing time for each target.
    seconds: u64,
    /// The number of inputs for each target, or 0 for as many as time allows.
    runs: u64,
    /// Whether to regenerate the committed corpora as the smallest set of inputs with the same coverage.
    keep: bool,
}

fn parse_options(args: &[String]) -> Result<Options> {
    let mut options = Options { targets: Vec::new(), seconds: 60, runs: 0, keep: false };
    let mut args = args.iter();
    while let Some(arg) = args.next() {
        let mut number = || {
            let value = args.next().with_context(|| format!("{arg} needs a value"))?;
            value.parse::<u64>().with_context(|| format!("{arg} {value}"))
        };
        match arg.as_str() {
            "--seconds" => options.seconds = number()?,
            "--runs" => options.runs = number()?,
            "--keep" => options.keep = true,
            name if !name.starts_with('-') => options.targets.push(name.to_owned()),
            _ => bail!("fuzz takes names of targets, --seconds, --runs and --keep, not {arg}"),
        }
    }
    let all = targets()?;
    if let Some(unknown) = options.targets.iter().find(|name| !all.contains(name)) {
        bail!("there is no target {unknown}; there are: {}", all.join(" "));
    }
    if options.targets.is_empty() {
        options.targets = all;
    }
    Ok(options)
}

fn corpora() -> PathBuf {
    step::root().join("tests/fuzz/corpus")
}

/// The names of the fuzz targets, taken from the corpora. A test in `tests/fuzz` checks that every target has one.
fn targets() -> Result<Vec<String>> {
    let files = std::fs::read_dir(corpora()).context("there are no corpora")?;
    let name = |file: PathBuf| file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let mut names: Vec<String> = files.map(|file| Ok(name(file?.path()))).collect::<Result<_>>()?;
    names.sort();
    Ok(names)
}

fn empty_folder(folder: &Path) -> Result<()> {
    drop(std::fs::remove_dir_all(folder));
    Ok(std::fs::create_dir_all(folder)?)
}

/// A corpus is committed as one file with an input in hex on each line, but libFuzzer needs a file for each input.
fn unpack(corpus: &Path, folder: &Path) -> Result<()> {
    empty_folder(folder)?;
    for (number, line) in (1..).zip(std::fs::read_to_string(corpus)?.lines()) {
        let input = hex::decode(line).with_context(|| format!("{}:{number}", corpus.display()))?;
        std::fs::write(folder.join(format!("line-{number}")), input)?;
    }
    Ok(())
}

fn pack(folder: &Path, corpus: &Path) -> Result<()> {
    let mut lines = BTreeSet::new();
    for file in std::fs::read_dir(folder)? {
        lines.insert(hex::encode(std::fs::read(file?.path())?) + "\n");
    }
    Ok(std::fs::write(corpus, lines.into_iter().collect::<String>())?)
}

/// The folder for inputs found since the corpus was last regenerated.
fn found_inputs_dir(target: &str) -> PathBuf {
    step::target().join("fuzz/found").join(target)
}

fn build() -> Result<PathBuf> {
    let mut build = binaries::workspace_cargo("build");
    // Build a test too, so that dependencies get the same features as in the test build.
    build.args(["--bin", "fuzz", "--test", "tidy", "--features", "fuzz/engine"]);
    // Optimise only the crates that parse input. For the others, it would cost more build time than it saves.
    for package in ["api", "booking", "fuzz", "plan_import", "storage"] {
        build.args(["--config", &format!("profile.dev.package.{package}.opt-level=1")]);
    }
    build.env("RUSTC_WORKSPACE_WRAPPER", step::root().join("tests/fuzz/instrument"));
    Run::new().foreground().run("build the fuzz targets", &mut build, 40 * MINUTE)?;
    Ok(step::target().join("debug/fuzz"))
}

fn log_file(target: &str) -> PathBuf {
    step::target().join("fuzz").join(format!("{target}.log"))
}

fn start(binary: &Path, target: &str, args: &[String]) -> Result<Child> {
    let seeds = step::target().join("fuzz/seeds").join(target);
    let crashes = step::target().join("fuzz/crashes");
    std::fs::create_dir_all(&crashes)?;
    std::fs::create_dir_all(found_inputs_dir(target))?;
    let log = std::fs::File::create(log_file(target))?;
    let mut command = Command::new(binary);
    command
        .env("USHER_FUZZ_TARGET", target)
        .env("USHER_FUZZ_SEEDS", &seeds)
        .args(["-timeout=20", "-rss_limit_mb=3072", "-print_final_stats=1"])
        .arg(format!("-dict={}", step::root().join("tests/fuzz/words.dict").display()))
        .arg(format!("-artifact_prefix={}/{target}-", crashes.display()))
        .args(args)
        .stdin(Stdio::null())
        .stdout(log.try_clone()?)
        .stderr(log);
    command.spawn().with_context(|| format!("cannot start {target}"))
}

/// Runs the targets, as many at a time as there are cores. Fails if any of them fails.
fn run_all(options: &Options, args: impl Fn(&str) -> Vec<String>, timeout: Duration) -> Result<()> {
    let binary = build()?;
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let mut failed = Vec::new();
    for batch in options.targets.chunks(cores) {
        let started: Vec<Child> =
            batch.iter().map(|target| start(&binary, target, &args(target))).collect::<Result<_>>()?;
        for (target, mut child) in batch.iter().zip(started) {
            let succeeded = step::wait(&mut child, timeout)?.is_some_and(|status| status.success());
            let log = std::fs::read_to_string(log_file(target)).unwrap_or_default();
            println!("{target:12} {}", summary(&log));
            if !succeeded {
                let tail: Vec<&str> = log.lines().rev().take(40).collect();
                tail.iter().rev().for_each(|line| println!("    {line}"));
                failed.push(target.as_str());
            }
        }
    }
    if failed.is_empty() {
        return Ok(());
    }
    bail!("promises were broken by inputs that lie in {}/fuzz/crashes: {}", step::target().display(), failed.join(" "))
}

/// The last progress line in libFuzzer's log.
fn summary(log: &str) -> &str {
    let is_progress = |line: &&str| line.starts_with('#') && line.contains("cov:") || line.starts_with("MERGE-OUTER: ");
    log.lines().rev().find(is_progress).unwrap_or("nothing was told")
}

/// Fuzzes the targets, starting from the committed corpora, the inputs found in earlier runs, and fresh seeds.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let options = parse_options(args)?;
    let corpus = |target: &str| corpora().join(target).with_extension("txt");
    let unpacked = |target: &str| step::target().join("fuzz/corpus").join(target);
    for target in &options.targets {
        unpack(&corpus(target), &unpacked(target))?;
    }
    let folders = |target: &str| {
        let seeds = step::target().join("fuzz/seeds").join(target);
        [found_inputs_dir(target), unpacked(target), seeds].map(|folder| folder.display().to_string())
    };
    let fuzz = |target: &str| {
        let mut args = vec![format!("-max_total_time={}", options.seconds)];
        if options.runs > 0 {
            args.push(format!("-runs={}", options.runs));
        }
        args.extend(folders(target));
        args
    };
    run_all(&options, fuzz, Duration::from_secs(options.seconds) + 10 * MINUTE)?;
    if !options.keep {
        return Ok(());
    }
    for target in &options.targets {
        let minimized = step::target().join("fuzz/kept").join(target);
        empty_folder(&minimized)?;
        let merge = |target: &str| {
            // Minimise by the edges covered and ignore hit counts, which leaves about a tenth as many files.
            let mut args =
                vec!["-set_cover_merge=1".to_owned(), "-use_counters=0".to_owned(), minimized.display().to_string()];
            args.extend(folders(target));
            args
        };
        let single_target = Options { targets: vec![target.clone()], keep: true, seconds: options.seconds, runs: 0 };
        run_all(&single_target, merge, 30 * MINUTE)?;
        pack(&minimized, &corpus(target))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_corpus_is_packed_as_it_was_unpacked() {
        let scratch = tempfile::tempdir().unwrap();
        let (corpus, folder) = (scratch.path().join("corpus.txt"), scratch.path().join("inputs"));
        std::fs::write(&corpus, "ff0a\n\n00\n").unwrap();
        unpack(&corpus, &folder).unwrap();
        assert_eq!(std::fs::read(folder.join("line-1")).unwrap(), [0xff, 0x0a]);
        pack(&folder, &corpus).unwrap();
        assert_eq!(std::fs::read_to_string(corpus).unwrap(), "\n00\nff0a\n");
    }
}
