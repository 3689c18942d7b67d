//! `cargo xtask test --changed[=REV]`: finds the changed files, prints the checks that `selection` chooses for them,
//! and runs those.

mod selection;

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::lane::{Lane, Run};
use crate::plan::Plan;
use crate::suite::{Filters, Suite};
use crate::{clients, step, ui};
use selection::{Check, Repository, Scenario, Selection};

/// Without a revision, changes count from the merge base with the first of these that exists.
const DEFAULT_BASES: [&str; 3] = ["origin/main", "main", "HEAD"];

/// Runs the checks for the changed files. Takes `--changed[=REV]`, and `--dry-run` to only print what would run.
pub(crate) fn test(args: &[String]) -> Result<()> {
    let (mut revision, mut dry_run) = (None, false);
    for arg in args {
        match arg.split_once('=') {
            Some(("--changed", given)) => revision = Some(given),
            None if arg == "--changed" => {}
            None if arg == "--dry-run" => dry_run = true,
            _ => bail!("--changed chooses the steps itself, and takes only --dry-run, not {arg}"),
        }
    }
    let (base, changed) = changed_files(revision)?;
    if changed.is_empty() {
        println!("Nothing has changed since {base}. --changed=REV compares with another commit.");
        return Ok(());
    }
    let run = Run::new();
    let repository = repository(&run.foreground(), &changed)?;
    let selection = selection::select(&changed, &repository);
    println!("Files changed since {base}: {}\n\n{}\n", changed.len(), describe(&selection));
    if !dry_run {
        Suite::new(&plan(&selection), Filters::Guessed)?.run()?;
    }
    println!("{}", describe_omissions(&selection, &repository));
    Ok(())
}

/// The base commit, and the files in which the working tree differs from it, including untracked and deleted ones.
fn changed_files(revision: Option<&str>) -> Result<(String, Vec<String>)> {
    let exists = |name: &&str| git(&["rev-parse", "--verify", "--quiet", name]).is_ok();
    let revision = revision.or_else(|| DEFAULT_BASES.into_iter().find(exists)).context("there is no commit")?;
    let base = git(&["merge-base", "--end-of-options", revision, "HEAD"])?;
    let tracked = git(&["diff", "--name-only", "--no-renames", "-z", base.trim(), "--"])?;
    let untracked = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    let files = tracked.split_terminator('\0').chain(untracked.split_terminator('\0'));
    Ok((format!("{base:.8} ({revision})"), files.map(str::to_owned).collect()))
}

fn git(args: &[&str]) -> Result<String> {
    step::stdout_of(Command::new("git").current_dir(step::root()).args(args))
}

fn repository(lane: &Lane<'_>, changed: &[String]) -> Result<Repository> {
    let scenario = |line: &str| {
        let (file, rest) = line.split_once('\t')?;
        let (kind, name) = rest.split_once('\t')?;
        Some(Scenario { file: format!("ui/browser/{file}"), name: name.to_owned(), is_smoke_test: kind == "smoke" })
    };
    let scenarios: Option<Vec<Scenario>> = ui::list_scenarios(lane)?.lines().map(scenario).collect();
    Ok(Repository {
        crates: crates()?,
        scenarios: scenarios.context("cannot read the list of scenarios")?,
        scripts: clients::files().collect(),
        referencing_sources: referencing_sources(changed)?,
    })
}

/// Maps each crate's folder to the folders of its dependencies in the workspace.
fn crates() -> Result<BTreeMap<String, BTreeSet<String>>> {
    // Without dev-dependencies, which may form cycles.
    let args = ["tree", "--workspace", "--edges", "no-dev", "--depth", "1", "--prefix", "depth", "--no-dedupe"];
    let tree = step::stdout_of(step::cargo().args(args))?;
    let root = format!(" ({}/", step::root().display());
    let (mut crates, mut dependent) = (BTreeMap::<String, BTreeSet<String>>::new(), String::new());
    // A line is the depth, the package and its folder: `1bank v0.1.0 (/usher/api/bank)`.
    for line in tree.lines() {
        let Some(folder) = line.split_once(&root).and_then(|(_, rest)| rest.strip_suffix(')')) else { continue };
        if line.starts_with('0') {
            folder.clone_into(&mut dependent);
            crates.entry(dependent.clone()).or_default();
        } else {
            crates.entry(dependent.clone()).or_default().insert(folder.to_owned());
        }
    }
    Ok(crates)
}

/// Maps each changed file to the sources that contain a string literal ending in its path.
fn referencing_sources(changed: &[String]) -> Result<BTreeMap<String, Vec<String>>> {
    let mut readers = BTreeMap::<String, Vec<String>>::new();
    // Skip this crate and the layout test (`tidy`), which name many files without testing what they do.
    let sources = git(&["ls-files", "-z", "--", "*.rs", "*.py", ":!deploy/xtask", ":!tests/tidy"])?;
    for source in sources.split_terminator('\0') {
        // A deleted source file is treated as empty.
        let text = std::fs::read_to_string(step::root().join(source)).unwrap_or_default();
        // Skip files in the root folder: a bare name such as `Cargo.toml` could mean a file in any folder.
        for file in changed.iter().filter(|file| file.contains('/') && text.contains(&format!("{file}\""))) {
            readers.entry(file.clone()).or_default().push(source.to_owned());
        }
    }
    Ok(readers)
}

/// Lists the checks, one per line, grouped by the files that caused them.
fn describe(selection: &Selection) -> String {
    let mut by_cause = BTreeMap::<String, Vec<String>>::new();
    for (check, files) in &selection.checks {
        let what = match check {
            Check::Step(name) => format!("step {name}"),
            Check::Tests { step, filter } => format!("tests {step} {filter}"),
            Check::Crate(folder) => format!("tests of {folder}"),
            Check::Matching { folder, word } => format!("tests of {folder} with \"{word}\" in their names"),
            Check::Script(file) => format!("script {file}"),
            Check::Scenario(name) => format!("scenario: {name}"),
        };
        let first = files.first().map_or("", String::as_str);
        let cause = if files.len() > 1 { format!("{first} and {} more", files.len() - 1) } else { first.to_owned() };
        by_cause.entry(cause).or_default().push(what.trim_end().to_owned());
    }
    let groups = by_cause.iter().map(|(cause, checks)| format!("Because of {cause}:\n  {}", checks.join("\n  ")));
    groups.collect::<Vec<_>>().join("\n")
}

fn describe_omissions(selection: &Selection, repository: &Repository) -> String {
    let is_omitted = |check: Check| !selection.checks.contains_key(&check);
    let crates = repository.crates.keys().filter(|folder| is_omitted(Check::Crate((*folder).clone()))).count();
    let scripts = repository.scripts.iter().filter(|script| is_omitted(Check::Script(script))).count();
    let scenarios = repository.scenarios.iter().filter(|s| is_omitted(Check::Scenario(s.name.clone()))).count();
    let pods = if is_omitted(Check::Step("pods")) { ", pods" } else { "" };
    let left = format!(
        "Left to `cargo xtask test`: the other tests of {crates} crates, {scripts} client scripts, \
         {scenarios} browser scenarios,\nthe planted mistakes, and the steps cluster{pods}, engines and schema."
    );
    if selection.unmapped.is_empty() {
        return left;
    }
    let files = selection.unmapped.join("\n  ");
    format!(
        "{left}\n\n!!! No test was selected for these files. Run `cargo xtask test`, or try them yourself:\n  {files}"
    )
}

fn plan(selection: &Selection) -> Plan {
    let entries = selection.checks.keys().map(|check| match check {
        Check::Step(name) => (*name, ""),
        Check::Tests { step, filter } => (*step, filter.as_str()),
        Check::Crate(folder) => (folder.as_str(), ""),
        Check::Matching { folder, word } => (folder.as_str(), word.as_str()),
        Check::Script(file) => ("clients", *file),
        Check::Scenario(name) => ("browser", name.as_str()),
    });
    entries.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crates_and_their_dependencies_are_read_from_cargo() {
        let crates = crates().unwrap();
        assert!(crates["api"].contains("api/bank") && crates["node"].contains("api"), "{crates:?}");
        assert!(crates["storage"].is_empty(), "{crates:?}");
    }
}
