//! `usher --version` prints the version, and the commit if the binary was built in a Git repository.

use std::path::Path;
use std::process::Command;

#[test]
fn the_version_names_a_commit_of_this_repository() {
    let output = Command::new(env!("CARGO_BIN_EXE_usher")).arg("--version").output().unwrap().stdout;
    let output = String::from_utf8(output).unwrap();
    let rest = output.trim().strip_prefix(concat!("usher ", env!("CARGO_PKG_VERSION"))).unwrap();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let has_git = Command::new("git").arg("--version").output().is_ok();
    if has_git && root.join(".git").exists() {
        let commit = rest.strip_prefix(" (commit ").and_then(|rest| rest.strip_suffix(')')).expect(&output);
        let kind = Command::new("git").current_dir(root).args(["cat-file", "-t", commit]).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&kind.stdout).trim(), "commit", "{output}");
    }
}
