//! How a run of checks ends: the lists of what was skipped and what failed, and the record that `--failed` repeats.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::PathBuf;

use anyhow::{Result, bail};

use crate::lane::{self, Run};
use crate::plan::Plan;

pub(crate) struct Failure {
    pub(crate) step: String,
    /// The tests that failed. Empty if the whole step must be repeated.
    pub(crate) filters: Vec<String>,
    pub(crate) error: anyhow::Error,
}

/// Tests find this file in `USHER_SKIPPED`, and append a line for whatever they leave out.
pub(crate) fn skipped_file() -> PathBuf {
    lane::output_file(&format!("skipped-{}", std::process::id()))
}

/// Reports a missing tool: as an error in CI, and otherwise in the list at the end.
pub(crate) fn report_missing_tool(tool: &str, what: &str) -> Result<()> {
    if std::env::var_os("CI").is_some() {
        bail!("{tool} is not installed, so {what} was not checked");
    }
    report_skipped(&format!("{what}, because {tool} is not installed"))
}

pub(crate) fn report_skipped(what: &str) -> Result<()> {
    let file = skipped_file();
    file.parent().map(std::fs::create_dir_all).transpose()?;
    Ok(std::fs::File::options()
        .create(true)
        .append(true)
        .open(file)?
        .write_all(format!("SKIPPED: {what}\n").as_bytes())?)
}

/// The names in the list of failures with which a Rust test program ends.
pub(crate) fn failed_tests(output: &str) -> Vec<String> {
    let list = output.rsplit_once("\nfailures:\n").map_or("", |(_, list)| list);
    list.lines().map_while(|line| line.strip_prefix("    ")).map(str::to_owned).collect()
}

fn entries(failures: &[Failure]) -> impl Iterator<Item = (&str, &str)> {
    failures.iter().flat_map(|failure| {
        let filters = failure.filters.iter().map(String::as_str).chain(failure.filters.is_empty().then_some(""));
        filters.map(|filter| (failure.step.as_str(), filter))
    })
}

/// The checks that have failed and not passed since.
pub(crate) fn load_failed() -> Plan {
    let text = std::fs::read_to_string(lane::output_file("failed")).unwrap_or_default();
    text.lines().filter_map(|line| line.split_once('\t')).collect()
}

/// The earlier failures that `plan` did not repeat, and the new ones.
pub(crate) fn still_failing(earlier: &Plan, plan: &Plan, failures: &[Failure]) -> Plan {
    earlier.entries().filter(|(step, filter)| !plan.covers(step, filter)).chain(entries(failures)).collect()
}

pub(crate) fn save_failed(failed: &Plan) -> Result<()> {
    let file = lane::output_file("failed");
    file.parent().map(std::fs::create_dir_all).transpose()?;
    let lines: Vec<String> = failed.entries().map(|(step, filter)| format!("{step}\t{filter}\n")).collect();
    Ok(std::fs::write(file, lines.concat())?)
}

/// Prints the timings, the errors and what was skipped. Fails with the list of failures, if there are any.
pub(crate) fn report(run: &Run) -> Result<()> {
    println!("\n{}\n", run.timing_table());
    let failures = run.failures();
    for Failure { step, error, .. } in failures.iter() {
        println!("--- {step}: {error:#}\n");
    }
    let skipped = std::fs::read_to_string(skipped_file()).unwrap_or_default();
    for line in skipped.lines().collect::<BTreeSet<_>>() {
        println!("{line}");
    }
    if !skipped.is_empty() {
        std::fs::remove_file(skipped_file())?;
    }
    if !failures.is_empty() {
        let failed: Plan = entries(&failures).collect();
        let lines: Vec<String> = failed.entries().map(|(step, filter)| format!("\n  {step} {filter}")).collect();
        bail!("{}", lines.concat());
    }
    println!("{}", if skipped.is_empty() { "All good." } else { "All other checks passed." });
    Ok(())
}

#[cfg(test)]
mod tests {
    use anyhow::anyhow;

    use super::*;

    #[test]
    fn failed_tests_are_read_from_the_last_list() {
        let output = "test a::b ... FAILED\n\nfailures:\n\n---- a::b stdout ----\n    indented\n\n\
                      failures:\n    a::b\n    c\n\ntest result: FAILED.";
        assert_eq!(failed_tests(output), ["a::b", "c"]);
        assert!(failed_tests("test a::b ... killed").is_empty());
    }

    #[test]
    fn failures_are_listed_and_remembered_until_they_pass() {
        let run = Run::new();
        let lane = run.foreground();
        lane.for_step("fmt").record(Err(anyhow!("unformatted")), Vec::new);
        lane.for_step("lint").record(Ok(()), Vec::new);
        lane.for_step("http").record(Err(anyhow!("two failed")), || vec!["holds::a".into(), "orders::b".into()]);
        assert_eq!(report(&run).unwrap_err().to_string(), "\n  fmt \n  http holds::a\n  http orders::b");

        let failed = still_failing(&Plan::default(), &Plan::default(), &run.failures());
        let after_holds = still_failing(&failed, &Plan::from_iter([("http", "holds")]), &[]);
        assert_eq!(after_holds, Plan::from_iter([("fmt", ""), ("http", "orders::b")]));
        assert_eq!(still_failing(&after_holds, &after_holds, &[]), Plan::default());
    }
}
