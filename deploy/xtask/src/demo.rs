//! `cargo xtask demo`: builds the web UI and the binary while showing progress, then executes `usher demo`.

use std::os::unix::process::CommandExt;
use std::process::Command;

use anyhow::{Result, bail};

use crate::binaries;
use crate::lane::{LaneKind, Run};

/// Builds `usher` and replaces this process with `usher demo`, so that Ctrl-C reaches only the demo.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let binary = binaries::usher();
    if !binary.exists() {
        println!("The first start builds everything, in 10 to 20 minutes on two cores. Later starts take seconds.");
    }
    // The tests use the same build. The packages' profile would take three times as long.
    binaries::build_program(&Run::new().lane(LaneKind::Progress), "usher")?;
    let error = Command::new(&binary).arg("demo").args(args).exec();
    bail!("cannot start {}: {error}", binary.display())
}
