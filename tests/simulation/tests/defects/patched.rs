//! Builds the simulation again, against copies of `raft` and `storage` that contain every defect in `patches/`. The
//! copies are in a workspace in the target folder, with symlinks to everything else. Crates that do not depend on the
//! copies are not rebuilt.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::patching;

/// The crates that are copied and patched.
const COPIED: [&str; 2] = ["raft", "storage"];
/// The version of the copies, by which cargo distinguishes them from the originals.
const VERSION: &str = "\nversion = \"0.0.0-defects\"\n";
const INHERITED: &str = "\nversion.workspace = true\n";

pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap()
}

/// The path of the patched simulation binary, built on first use. It enables the defect that `USHER_DEFECT` names.
pub(crate) fn simulation() -> &'static Path {
    static BUILT: OnceLock<PathBuf> = OnceLock::new();
    BUILT.get_or_init(build)
}

fn build() -> PathBuf {
    let root = root();
    let target = Path::new(env!("CARGO_BIN_EXE_simulation")).ancestors().nth(2).unwrap();
    let (workspace, out) = (target.join("defects/workspace"), target.join("defects/built"));
    std::fs::create_dir_all(&workspace).unwrap();
    for entry in std::fs::read_dir(root).unwrap() {
        let (name, original) = (entry.as_ref().unwrap().file_name(), entry.unwrap().path());
        let is_hidden = name.to_str().unwrap().starts_with('.');
        if original.is_dir() && !is_hidden && original != target && !COPIED.iter().any(|copied| name == *copied) {
            link(&original, &workspace.join(name));
        }
    }
    let mut copies = BTreeMap::new();
    for file in ["Cargo.toml", "Cargo.lock"] {
        copies.insert(PathBuf::from(file), std::fs::read_to_string(root.join(file)).unwrap());
    }
    for krate in COPIED {
        let manifest = std::fs::read_to_string(root.join(krate).join("Cargo.toml")).unwrap();
        assert!(manifest.contains(INHERITED), "{krate} has a version of its own");
        copies.insert(Path::new(krate).join("Cargo.toml"), manifest.replace(INHERITED, VERSION));
        read_all(root, &Path::new(krate).join("src"), &mut copies);
        std::fs::create_dir_all(workspace.join(krate)).unwrap();
        let inside = std::fs::read_dir(root.join(krate)).unwrap().map(|entry| entry.unwrap().path());
        for nested in inside.filter(|folder| folder.join("Cargo.toml").exists()) {
            link(&nested, &workspace.join(nested.strip_prefix(root).unwrap()));
        }
    }
    let failures = patching::apply(&patching::patches(root), &mut copies);
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    copies.insert("storage/src/defect.rs".into(), include_str!("defect.rs").to_owned());
    copies.get_mut(Path::new("storage/src/lib.rs")).unwrap().push_str("\npub mod defect;\n");
    for (file, text) in copies {
        write_if_changed(&workspace.join(file), &text);
    }
    // Build the way `xtask` builds all tests, so that dependencies are shared, but put the output in a separate folder.
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["test", "--workspace", "--test", "seeds", "--no-run", "--offline"]).current_dir(&workspace);
    cargo.env("CARGO_BUILD_BUILD_DIR", target).env("CARGO_TARGET_DIR", &out);
    let built = cargo.output().unwrap();
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    out.join("debug/simulation")
}

fn link(original: &Path, link: &Path) {
    // The link may be left from an earlier run, even of another checkout.
    if std::fs::read_link(link).is_ok_and(|current| current == original) {
        return;
    }
    std::fs::remove_file(link).ok();
    std::os::unix::fs::symlink(original, link).unwrap();
}

/// Writes a file only if its contents differ, because cargo rebuilds by modification time.
fn write_if_changed(file: &Path, text: &str) {
    if std::fs::read_to_string(file).is_ok_and(|current| current == text) {
        return;
    }
    std::fs::create_dir_all(file.parent().unwrap()).unwrap();
    std::fs::write(file, text).unwrap();
}

/// Reads all files under a folder, keyed by their paths relative to `root`.
fn read_all(root: &Path, folder: &Path, into: &mut BTreeMap<PathBuf, String>) {
    for entry in std::fs::read_dir(root.join(folder)).unwrap() {
        let entry = entry.unwrap();
        let path = folder.join(entry.file_name());
        if entry.path().is_dir() {
            read_all(root, &path, into);
        } else {
            into.insert(path, std::fs::read_to_string(entry.path()).unwrap());
        }
    }
}
