//! A profile-guided build: the program is built with counters, run under its own benchmarks, and built again with what
//! they counted. Only the crates that a sale passes through take part, with the generic code that they use. Search,
//! pictures and PDF are optimised as usual, because the benchmarks would make them look unimportant.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use super::{entries, output, write};
use crate::lane::Lane;
use crate::step;

/// Cargo's names for them. All depend on one of the first two.
const CRATES: [&str; 6] = ["booking", "storage", "raft", "effects", "api", "usher"];
/// Arguments of `usher bench`.
const TRAINING: [&str; 3] = [
    "--connections 1,64 --seconds 6",
    "--orders --connections 16 --seconds 3 --orders-max 1000",
    "--live --sockets 500 --seconds 3",
];
const TRAINING_LIMIT: Duration = Duration::from_mins(10);

/// An `llvm-profdata` of the compiler's LLVM version. Another would refuse the counts, but only after a long build.
pub(super) fn profdata() -> Option<PathBuf> {
    let rustc = |argument| output(Command::new("rustc").current_dir(step::root()).arg(argument)).ok();
    let wanted = llvm_version(&rustc("-vV")?)?;
    let of_rustup = Path::new(rustc("--print=target-libdir")?.trim()).with_file_name("bin").join("llvm-profdata");
    let fits = |file: &PathBuf| {
        let said = Command::new(file).arg("--version").output();
        said.is_ok_and(|said| llvm_version(&String::from_utf8_lossy(&said.stdout)) == Some(wanted))
    };
    let found = [Some(of_rustup), step::tool(&format!("llvm-profdata-{wanted}")), step::tool("llvm-profdata")];
    found.into_iter().flatten().find(fits)
}

/// The major version of LLVM in what a tool says about itself.
fn llvm_version(said: &str) -> Option<u32> {
    said.split_once("LLVM version")?.1.trim_start_matches([':', ' ']).split('.').next()?.parse().ok()
}

/// `build` runs the given cargo as a step with the given name, and returns the program.
pub(super) fn build(
    lane: &Lane<'_>,
    profdata: &Path,
    build: impl Fn(&str, Command) -> Result<PathBuf>,
) -> Result<PathBuf> {
    let folder = std::path::absolute(step::target().join("guided"))?;
    let counts = folder.join("counts");
    // Thin LTO links sooner, and the counters are in place before it begins.
    let counting = r#"-Cprofile-generate="$here/counts" $([ "$CARGO_CRATE_NAME" = usher ] && echo -Clto=thin)"#;
    let program = build("build usher with counters", cargo_with(&folder, counting)?)?;
    if counts.exists() {
        fs::remove_dir_all(&counts)?;
    }
    for arguments in TRAINING {
        let mut bench = Command::new(&program);
        bench.args(["bench", "--log-requests"]).args(arguments.split(' '));
        lane.run(&format!("usher bench {arguments}"), &mut bench, TRAINING_LIMIT)?;
    }
    // Sparse: a function that never ran is left out, and so is not taken for one that may be slow.
    let mut merge = Command::new(profdata);
    output(merge.args(["merge", "--sparse", "--output"]).arg(folder.join("profile")).args(entries(&counts)?))?;
    build("build usher with the profile", cargo_with(&folder, r#"-Cprofile-use="$here/profile""#)?)
}

/// A cargo that compiles [`CRATES`] with more flags. `RUSTFLAGS` would apply to all crates, and build them all twice.
fn cargo_with(folder: &Path, flags: &str) -> Result<Command> {
    let wrapper = folder.join("rustc");
    let script = format!(
        "#!/bin/sh\nhere=$(dirname \"$0\")\ncase $CARGO_CRATE_NAME in {}) exec \"$@\" {flags};; esac\nexec \"$@\"\n",
        CRATES.join("|")
    );
    // Cargo does not notice that the script has changed.
    if fs::read_to_string(&wrapper).ok().as_ref() != Some(&script) {
        output(step::cargo().args(["clean", "--quiet", "--profile", "dist", "-p", CRATES[0], "-p", CRATES[1]]))?;
        write(&wrapper, script)?;
        fs::set_permissions(&wrapper, fs::Permissions::from_mode(0o755))?;
    }
    let mut cargo = step::cargo();
    cargo.env("RUSTC_WORKSPACE_WRAPPER", wrapper);
    Ok(cargo)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_of_llvm_is_read_from_the_compiler_and_from_its_tools() {
        assert_eq!(llvm_version("release: 1.95.0\nLLVM version: 22.1.2\n"), Some(22));
        assert_eq!(llvm_version("LLVM (http://llvm.org/):\n  LLVM version 21.1.8\n  Optimized build.\n"), Some(21));
        assert_eq!(llvm_version("USAGE: llvm-profdata <merge|show|overlap> [args...]\n"), None);
    }
}
