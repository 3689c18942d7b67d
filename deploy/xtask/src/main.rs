//! The project's build and test commands: `cargo xtask demo`, `test`, `nightly`, `faults`, `fuzz`, `simulate`,
//! `torture` and `package`. `test` and `nightly` install the tools that need no root; `.ci/install` installs the rest.
//!
//! - `demo`, `fuzz`, `nightly`, `package`, `simulate`, `torture`: the commands with these names.
//! - `suite`, `plan`, `outcome`: the steps of `test`; which of them to run; what was skipped and what failed.
//! - `tools`: installs the tools of the checks, and names the system packages that are missing.
//! - `lints`: checks Rust sources, Python scripts and workflows.
//! - `changed`: selects only the checks for changed files.
//! - `schema`: tests the API against its OpenAPI document.
//! - `clients`: tests with third-party libraries.
//! - `ui`: builds and checks the web UI.
//! - `binaries`: builds the test binaries.
//! - `cache`: shares compiled dependencies between checkouts.
//! - `test_demo`: seeds the demo that checks run against.
//! - `lane`: runs steps in parallel and times them.
//! - `step`: finds tools and runs processes with a timeout.
//! - `progress`: shows the progress of a build.

#![expect(clippy::print_stdout, clippy::print_stderr, reason = "a command-line tool prints to the terminal")]

mod binaries;
mod cache;
mod changed;
mod clients;
mod demo;
mod fuzz;
mod lane;
mod lints;
mod nightly;
mod outcome;
mod package;
mod plan;
mod progress;
mod schema;
mod simulate;
mod step;
mod suite;
mod test_demo;
mod tools;
mod torture;
mod ui;

use std::process::ExitCode;

const USAGE: &str = "\
cargo xtask demo [ARGS…]   build the UI and `usher`, and start a local cluster with demo content; ARGS go to `usher demo`
cargo xtask build          only build them
cargo xtask test [STEP…]   all but the nightly checks, or: tools fmt deny python workflows lint ui tidy http unit raft
                           cluster pods browser engines schema clients clippy types rules corpus simulation
                           (docs/internals/testing.md says what each one checks)
cargo xtask test STEP WORD… build and run only that step's tests with one of the words in their names, such as
                           `rules voucher`, `http holds` or `browser basket`; STEP may be a crate's folder
cargo xtask test --failed  only what has failed and not passed since
cargo xtask test --changed only the checks for files that differ from main; --changed=REV: from that commit;
                           --dry-run: print the selection without running it
cargo xtask nightly [STEP…] what is random or takes long, or only: advisories seeds defects browser commands schema
                           bodies stripe torture years upgrade drill proxies failover packages
cargo xtask package        a Debian package, an archive and an image definition in target/package;
                           --arch amd64|arm64: for that processor; --program FILE: of a static program that is already built
cargo xtask faults         the long fault runs: ten times longer, and many random seeds; up to two hours
cargo xtask fuzz [TARGET…] --seconds N --runs N --keep: every decoder under libFuzzer; --keep makes the corpora anew
cargo xtask simulate       --seeds N --minutes M: a cluster in one thread on simulated time, for each of many seeds;
                           --run wipes: with files that are stored and deleted, instead of sales;
                           --run operator: with an operator who picks the wrong node while others are down
cargo xtask torture        --minutes N --nodes 3|5 --faults all|NAME,… --seed N: real processes under many faults at once;
                           torture judge FILE: judges a history that it kept
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let rest = args.get(1..).unwrap_or_default();
    let result = match args.first().map(String::as_str) {
        Some("demo") => demo::run(rest),
        Some("build") if rest.is_empty() => demo::build(),
        Some("test") if rest.iter().any(|arg| arg.starts_with("--changed")) => changed::test(rest),
        Some("test") => suite::test(rest),
        Some("nightly") => nightly::run(rest),
        Some("package") => package::run(rest),
        Some("faults") => nightly::faults(rest),
        Some("fuzz") => fuzz::run(rest),
        Some("simulate") => simulate::run(rest),
        Some("torture") => torture::run(rest),
        _ => {
            eprint!("{USAGE}");
            return ExitCode::from(2);
        }
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nFAILED: {error:#}");
            ExitCode::FAILURE
        }
    }
}
