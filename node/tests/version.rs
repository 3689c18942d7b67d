//! `usher --version` names the version, and the commit if the program was built in a repository.

use std::path::Path;
use std::process::Command;

#[test]
fn the_version_names_a_commit_of_this_repository() {
    let said = Command::new(env!("CARGO_BIN_EXE_usher")).arg("--version").output().unwrap().stdout;
    let said = String::from_utf8(said).unwrap();
    let rest = said.trim().strip_prefix(concat!("usher ", env!("CARGO_PKG_VERSION"))).unwrap();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    if root.join(".git").exists() {
        let commit = rest.strip_prefix(" (commit ").and_then(|rest| rest.strip_suffix(')')).expect(&said);
        let kind = Command::new("git").current_dir(root).args(["cat-file", "-t", commit]).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&kind.stdout).trim(), "commit", "{said}");
    }
}
