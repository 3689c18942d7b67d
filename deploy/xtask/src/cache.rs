//! The cache that all checkouts of a user share. It has a copy of the compiled dependencies, with which a new target
//! folder starts, and the tools that `.ci/install` installs.
//!
//! The workspace's own crates never enter it. Cargo tells by modification times whether they are up to date, so in a
//! shared target folder it would take one checkout's build for another's. A dependency is identified by its version,
//! features and settings, and cargo checks those as usual.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::{Context, Result};

use crate::step;

/// The folder in which cargo keeps what it has compiled. It has a folder for each package.
const PACKAGES: &str = "build";
/// Exists while the copy is complete, and names the version of cargo that made it.
const VERSION_FILE: &str = "version";

/// `.ci/install` finds the folder in the same way.
fn folder() -> PathBuf {
    let variable = |name| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let caches = variable("XDG_CACHE_HOME").or_else(|| Some(variable("HOME")?.join(".cache")));
    caches.unwrap_or_else(step::target).join("usher")
}

pub(crate) fn tools() -> PathBuf {
    folder().join("tools/bin")
}

/// Runs a build. A new target folder is first filled from the cache, and the cache then gets the target folder's
/// dependencies. The build does not depend on either.
pub(crate) fn around<T>(build: impl FnOnce() -> T) -> T {
    match DependencyCache::of_workspace().and_then(|cache| cache.restore()) {
        Ok(true) => println!("The compiled dependencies were copied from {}.", folder().display()),
        Ok(false) => {}
        Err(error) => println!("The cache in {} cannot be used: {error:#}", folder().display()),
    }
    let result = build();
    if let Err(error) = DependencyCache::of_workspace().and_then(|cache| cache.save()) {
        println!("The cache in {} cannot be updated: {error:#}", folder().display());
    }
    result
}

struct DependencyCache {
    cached: PathBuf,
    /// The folder of the `dev` profile in the target folder.
    built: PathBuf,
    /// The names of the packages that come from a registry.
    dependencies: BTreeSet<String>,
    version: String,
}

impl DependencyCache {
    fn of_workspace() -> Result<Self> {
        Self::new(&folder(), &step::root(), &step::target())
    }

    fn new(cache: &Path, root: &Path, target: &Path) -> Result<Self> {
        Ok(Self {
            cached: cache.join("dependencies"),
            built: target.join("debug"),
            dependencies: registry_packages(&fs::read_to_string(root.join("Cargo.lock"))?),
            version: step::stdout_of(step::cargo().arg("--version"))?,
        })
    }

    /// Returns whether the cache was used.
    fn restore(&self) -> Result<bool> {
        let is_own = |package: &String| !self.dependencies.contains(package) && package != env!("CARGO_PKG_NAME");
        if entry_names(&self.built.join(PACKAGES))?.iter().any(is_own) {
            return Ok(false);
        }
        let _locks = self.lock()?;
        let is_usable = fs::read_to_string(self.cached.join(VERSION_FILE)).is_ok_and(|found| found == self.version);
        if is_usable {
            let present = self.dependency_files(&self.built)?;
            mirror((&self.cached, &self.dependency_files(&self.cached)?), (&self.built, &present))?;
        }
        Ok(is_usable)
    }

    fn save(&self) -> Result<()> {
        let _locks = self.lock()?;
        fs::write(self.cached.join(VERSION_FILE), "")?;
        let present = package_files(&self.cached, |_| true)?;
        mirror((&self.built, &self.dependency_files(&self.built)?), (&self.cached, &present))?;
        Ok(fs::write(self.cached.join(VERSION_FILE), &self.version)?)
    }

    /// Keeps cargo out of the target folder, and other checkouts out of the cache.
    fn lock(&self) -> Result<[File; 2]> {
        let lock = |folder: &Path| -> Result<File> {
            fs::create_dir_all(folder)?;
            let file = File::create(folder.join(".cargo-lock"))?;
            file.lock()?;
            Ok(file)
        };
        Ok([lock(&self.built)?, lock(&self.cached)?])
    }

    fn dependency_files(&self, profile: &Path) -> Result<Files> {
        package_files(profile, |package| self.dependencies.contains(package))
    }
}

/// The names in `Cargo.lock` that only packages with a checksum have.
fn registry_packages(lock_file: &str) -> BTreeSet<String> {
    let names = |has_checksum: bool| -> BTreeSet<String> {
        let packages = lock_file.split("[[package]]").filter(|text| text.contains("\nchecksum = ") == has_checksum);
        packages.filter_map(|text| Some(text.split_once("name = \"")?.1.split_once('"')?.0.to_owned())).collect()
    };
    &names(true) - &names(false)
}

fn entry_names(folder: &Path) -> Result<Vec<String>> {
    if !folder.exists() {
        return Ok(Vec::new());
    }
    fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

/// Relative paths, with each file's size and modification time.
type Files = BTreeMap<PathBuf, (u64, SystemTime)>;

fn package_files(profile: &Path, is_wanted: impl Fn(&str) -> bool) -> Result<Files> {
    let packages = entry_names(&profile.join(PACKAGES))?.into_iter().filter(|package| is_wanted(package));
    let mut pending: Vec<PathBuf> = packages.map(|package| Path::new(PACKAGES).join(package)).collect();
    let mut files = Files::new();
    while let Some(path) = pending.pop() {
        let metadata = fs::symlink_metadata(profile.join(&path))?;
        if metadata.is_dir() {
            pending.extend(entry_names(&profile.join(&path))?.iter().map(|name| path.join(name)));
        } else if let Some(file) = fs::metadata(profile.join(&path)).ok().filter(fs::Metadata::is_file) {
            files.insert(path, (file.len(), file.modified()?));
        }
    }
    Ok(files)
}

/// Makes the files in `to` equal to those in `from`. Units from two builds are never mixed, because a library fits only
/// the very libraries that it was compiled against.
fn mirror((from, wanted): (&Path, &Files), (to, present): (&Path, &Files)) -> Result<()> {
    for (path, _) in present.iter().filter(|(path, file)| wanted.get(*path) != Some(file)) {
        fs::remove_file(to.join(path))?;
    }
    // A unit's fingerprint is copied last, so that after an interruption cargo does not take the unit for finished.
    for (path, (_, modified)) in wanted.iter().rev().filter(|(path, file)| present.get(*path) != Some(file)) {
        let copy = to.join(path);
        copy.parent().map(fs::create_dir_all).transpose()?;
        fs::copy(from.join(path), &copy).with_context(|| copy.display().to_string())?;
        File::open(copy)?.set_modified(*modified)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A checkout of a program that prints a number, with the help of a dependency that this workspace has too.
    fn checkout(folder: &Path, number: u8) -> (PathBuf, DependencyCache) {
        let root = folder.join(number.to_string());
        fs::create_dir_all(root.join("src")).unwrap();
        let manifest = "package = { name = 'own', edition = '2024' }\ndependencies.itoa = '1'\n[workspace]";
        fs::write(root.join("Cargo.toml"), manifest).unwrap();
        let main = format!("fn main() {{ print!(\"{{}}\", itoa::Buffer::new().format({number})) }}");
        fs::write(root.join("src/main.rs"), main).unwrap();
        fs::copy(step::root().join("Cargo.lock"), root.join("Cargo.lock")).unwrap();
        let cache = DependencyCache::new(folder, &root, &root.join("target")).unwrap();
        (root, cache)
    }

    /// What the program prints, and whether its dependency had to be compiled.
    fn run(root: &Path) -> (String, bool) {
        let arguments = ["run", "--offline", "--color", "never", "--target-dir", "target"];
        let output = step::cargo().current_dir(root).args(arguments).output().unwrap();
        let log = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.success(), "{log}");
        (String::from_utf8(output.stdout).unwrap(), log.contains("Compiling itoa"))
    }

    #[test]
    fn a_second_checkout_compiles_only_its_own_crates() {
        let folder = tempfile::tempdir().unwrap();
        // The second checkout's sources are older than the first one's build.
        let [(first, first_cache), (second, second_cache)] = [1, 2].map(|number| checkout(folder.path(), number));
        assert!(!first_cache.restore().unwrap());
        assert_eq!(run(&first), ("1".to_owned(), true));
        first_cache.save().unwrap();
        fs::remove_dir_all(first).unwrap();

        let other_cargo = DependencyCache { version: "cargo 2".to_owned(), ..checkout(folder.path(), 3).1 };
        assert!(!other_cargo.restore().unwrap());
        assert!(second_cache.restore().unwrap());
        assert_eq!(run(&second), ("2".to_owned(), false));
        assert!(!second_cache.restore().unwrap(), "a target folder in use is left alone");
    }

    #[test]
    fn a_name_that_an_own_crate_shares_with_a_dependency_is_not_cached() {
        let package = |name: &str, more: &str| format!("[[package]]\nname = \"{name}\"\n{more}\n");
        let packages = [package("raft", ""), package("raft", "checksum = \"1\""), package("sled", "checksum = \"2\"")];
        assert_eq!(registry_packages(&packages.concat()), BTreeSet::from(["sled".to_owned()]));
    }
}
