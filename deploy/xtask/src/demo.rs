//! `cargo xtask demo`: builds the web UI and the binary while showing progress, then executes `usher demo`.
//! `cargo xtask build` stops before that.

use std::os::unix::process::CommandExt;
use std::process::Command;

use anyhow::{Result, bail, ensure};

use crate::lane::{LaneKind, Run};
use crate::{binaries, step};

/// The oldest version of Node that builds the UI.
const NODE_MIN: u32 = 26;

/// Builds the UI and `usher`.
pub(crate) fn build() -> Result<()> {
    let missing = missing_tools(|program| step::stdout_of(Command::new(program).arg("--version")).ok());
    ensure!(missing.is_empty(), "Usher cannot be built without:\n  {}", missing.join("\n  "));
    // The tests use the same build. The packages' profile would take three times as long.
    binaries::build_program(&Run::new().lane(LaneKind::Progress), "usher").map(drop)
}

/// Builds `usher` and replaces this process with `usher demo`, so that Ctrl-C reaches only the demo.
pub(crate) fn run(args: &[String]) -> Result<()> {
    let binary = binaries::usher();
    if !binary.exists() {
        println!("The first start builds everything, in up to half an hour on two cores. Later starts take seconds.");
    }
    build()?;
    let error = Command::new(&binary).arg("demo").args(args).exec();
    bail!("cannot start {}: {error}", binary.display())
}

/// What the build needs and the machine lacks. `version_of` asks a program for its version. Node is optional:
/// without it, the build warns and leaves out the pages.
fn missing_tools(version_of: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let mut missing = Vec::new();
    if std::env::var_os("CC").is_none() && version_of("cc").is_none() {
        missing.push("a C compiler (on Debian and Ubuntu: apt install build-essential)".to_owned());
    }
    if version_of("make").or_else(|| version_of("gmake")).is_none() {
        missing.push("make (on Debian and Ubuntu: apt install build-essential)".to_owned());
    }
    if let Some(node) = version_of("node") {
        let major = node.trim_start_matches('v').split('.').next().and_then(|major| major.parse().ok());
        if major < Some(NODE_MIN) {
            missing.push(format!("Node {NODE_MIN} or later, instead of {} (https://nodejs.org)", node.trim()));
        } else if version_of("npm").is_none() {
            missing.push("npm, which belongs to Node (on Debian and Ubuntu: apt install npm)".to_owned());
        }
    }
    missing
}

#[cfg(test)]
mod tests {
    use super::*;

    fn missing_with(programs: &[&str], version: &str) -> Vec<String> {
        let missing = missing_tools(|program| programs.contains(&program).then(|| version.to_owned()));
        missing.iter().map(|line| line.split(" (").next().unwrap().to_owned()).collect()
    }

    #[test]
    fn every_missing_tool_is_named() {
        assert_eq!(missing_with(&["cc", "make", "node", "npm"], "v26.0.0\n"), [""; 0]);
        assert_eq!(missing_with(&["cc", "make"], ""), [""; 0]);
        assert_eq!(missing_with(&["cc", "node", "npm"], "v24.9.0\n"), ["make", "Node 26 or later, instead of v24.9.0"]);
        assert_eq!(missing_with(&["cc", "make", "node"], "v27.1.0\n"), ["npm, which belongs to Node"]);
    }
}
