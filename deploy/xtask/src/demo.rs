//! `cargo xtask demo`: builds the web UI and the program, says how far it is, and becomes it.

use std::os::unix::process::CommandExt;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, bail};

use crate::lane::Run;
use crate::{programs, step, ui};

const BUILD_LIMIT: Duration = Duration::from_hours(1);

/// Builds `usher` and hands over to `usher demo` with these arguments, so that Ctrl-C reaches it alone.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let program = programs::usher();
    if !program.exists() {
        println!(
            "The first start builds everything: the web UI (1 of 2, half a minute), then the program (2 of 2, about 15 minutes \
             on two slow cores, for some 400 crates). Later starts take seconds."
        );
    }
    let run = Run::new();
    ui::build(&run.front())?;
    // As the tests are built, not as a package is: that would take three times as long.
    run.front().run("build usher", step::cargo().args(["build", "--package", "node"]), BUILD_LIMIT)?;
    let error = Command::new(&program).arg("demo").args(args).exec();
    bail!("cannot start {}: {error}", program.display())
}
