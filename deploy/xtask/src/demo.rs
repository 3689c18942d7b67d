//! `cargo xtask demo`: builds the web UI and the program, shows how far that is, and then becomes `usher demo`.

use std::os::unix::process::CommandExt;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, bail};

use crate::lane::{Place, Run};
use crate::{programs, step, ui};

const BUILD_LIMIT: Duration = Duration::from_hours(1);

/// Builds `usher` and hands over to `usher demo` with these arguments, so that Ctrl-C reaches it alone.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let program = programs::usher();
    if !program.exists() {
        println!("The first start builds everything, in 10 to 20 minutes on two cores. Later starts take seconds.");
    }
    let run = Run::new();
    let lane = run.lane(Place::Progress);
    ui::build(&lane)?;
    // As the tests are built, not as a package is: that would take three times as long.
    let mut build = step::cargo();
    build.args(["build", "--package", "node"]);
    // Cargo only draws its progress bar into a file when told to.
    build.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "100");
    lane.run("build usher", build.env("CARGO_TERM_COLOR", "never"), BUILD_LIMIT)?;
    let error = Command::new(&program).arg("demo").args(args).exec();
    bail!("cannot start {}: {error}", program.display())
}
