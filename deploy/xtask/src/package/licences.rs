//! Generates the list of all third-party components in the binary, with their licence texts. `deny.toml` decides which
//! licences are allowed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::{Architecture, entries, output};
use crate::step;

/// The npm packages whose code ships in the web UI. The others only build and test it.
const UI_PACKAGES: [&str; 7] =
    ["altcha-lib", "esm-env", "fflate", "openapi-fetch", "papaparse", "svelte", "zxing-wasm"];
/// Those whose code ships in the manual's site.
const MANUAL_PACKAGES: [&str; 9] = [
    "@vueuse/core",
    "@vueuse/integrations",
    "@vueuse/shared",
    "focus-trap",
    "mark.js",
    "minisearch",
    "tabbable",
    "vitepress",
    "vue",
];
/// The prefixes of licence files' names, in lower case.
const LICENCE_FILE_PREFIXES: [&str; 6] = ["copying", "copyright", "licence", "license", "notice", "unlicense"];

struct Component {
    name: String,
    licence: String,
    texts: Vec<PathBuf>,
}

/// The complete list for a binary of this architecture: one line per component, then each distinct licence text once.
pub(super) fn list(architecture: Architecture) -> Result<String> {
    let components: Vec<Component> =
        [system(&architecture.glibc())?, crates(&architecture.target())?, ui()?].into_iter().flatten().collect();
    let mut list = String::from("Usher is under the MIT licence. It contains the following work of others.\n\n");
    let mut texts: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for Component { name, licence, texts: files } in &components {
        writeln!(list, "{name}: {licence}")?;
        for file in files {
            let text = fs::read(file).with_context(|| file.display().to_string())?;
            texts.entry(String::from_utf8_lossy(&text).trim().to_owned()).or_default().insert(name);
        }
    }
    for (text, names) in texts {
        let names: Vec<&str> = names.into_iter().collect();
        writeln!(list, "\n{}\nOf {}\n\n{text}", "=".repeat(80), names.join(", "))?;
    }
    Ok(list)
}

/// The components that neither Cargo nor npm lists. `libc` is the Debian package of the C library.
fn system(libc: &str) -> Result<Vec<Component>> {
    let component = |name: &str, licence: &str, texts: &[PathBuf]| Component {
        name: name.to_owned(),
        licence: licence.to_owned(),
        texts: texts.to_vec(),
    };
    let glibc = output(Command::new("dpkg-query").args(["--show", "--showformat=${Version}\n", libc]))?;
    let glibc = format!("GNU C Library {}", glibc.lines().next().unwrap_or_default());
    let glibc_texts =
        [&format!("/usr/share/doc/{libc}/copyright"), "/usr/share/common-licenses/LGPL-2.1"].map(PathBuf::from);
    Ok(vec![
        component(&glibc, "LGPL-2.1-or-later", &glibc_texts),
        component("Rust standard library", "MIT OR Apache-2.0", &["/usr/share/common-licenses/Apache-2.0".into()]),
        component("Noto fonts", "OFL-1.1", &[step::root().join("api/documents/fonts/OFL.txt")]),
        component(
            "Unicode CLDR country names",
            "Unicode-3.0",
            &[step::root().join("booking/src/finance/books/countries-licence.txt")],
        ),
        component("Bricolage Grotesque font", "OFL-1.1", &[step::root().join("ui/src/lib/styles/fonts/OFL.txt")]),
        component(
            "Scalar, with the libraries in its bundle",
            "MIT, Apache-2.0, ISC and BSD",
            &[step::root().join("ui/build/api-viewer-licences.txt")],
        ),
        // Compiled into the WebAssembly file of zxing-wasm.
        component("ZXing-C++", "Apache-2.0", &["/usr/share/common-licenses/Apache-2.0".into()]),
    ])
}

/// The crates that are linked into the binary, including the C libraries that some of them bundle.
fn crates(target: &str) -> Result<Vec<Component>> {
    let metadata = ["metadata", "--locked", "--format-version=1", "--filter-platform", target];
    let metadata = output(step::cargo().args(metadata))?;
    let manifests = metadata.split("\"manifest_path\":\"").skip(1).filter_map(|rest| rest.split('"').next());
    let folders: Vec<&Path> = manifests.filter_map(|manifest| Path::new(manifest).parent()).collect();
    let mut tree = step::cargo();
    tree.args(["tree", "--locked", "--package=node", "--edges=normal,no-proc-macro", "--target", target]);
    let tree = output(tree.args(["--prefix=none", "--format={p}|{l}|"]))?;
    let linked: BTreeMap<&str, &str> =
        tree.lines().map(|line| line.split('|')).filter_map(|mut cells| cells.next().zip(cells.next())).collect();
    // `cargo tree` prints workspace crates with their folder in parentheses.
    let third_party = linked.into_iter().filter(|(name, _)| !name.ends_with(')'));
    let component = |(name, licence): (&str, &str)| {
        let folder = folders.iter().find(|folder| folder.ends_with(name.replace(" v", "-")));
        let texts = licence_files(folder.with_context(|| format!("the sources of {name} were not found"))?)?;
        Ok(Component { name: name.to_owned(), licence: licence.to_owned(), texts })
    };
    third_party.map(component).collect()
}

fn ui() -> Result<Vec<Component>> {
    let component = |name: &str| {
        let folder = step::root().join("ui/node_modules").join(name);
        let texts = licence_files(&folder).context("run `npm ci` in ui/")?;
        ensure!(!texts.is_empty(), "{name} comes without a licence");
        let about = "const { name, version, license } = require('./package.json'); `${name} v${version}|${license}`";
        let about = output(Command::new("node").current_dir(&folder).args(["--input-type=commonjs", "-p", about]))?;
        let (name, licence) = about.trim().split_once('|').context("node printed something else")?;
        Ok(Component { name: name.to_owned(), licence: licence.to_owned(), texts })
    };
    UI_PACKAGES.into_iter().chain(MANUAL_PACKAGES).map(component).collect()
}

/// Lists the files in a folder, recursively.
fn files_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for path in entries(folder)? {
        if path.is_dir() {
            found.extend(files_in(&path)?);
        } else {
            found.push(path);
        }
    }
    Ok(found)
}

fn licence_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let is_licence = |file: &PathBuf| {
        let name = file.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        LICENCE_FILE_PREFIXES.iter().any(|start| name.starts_with(start))
            && file.extension().is_none_or(|kind| kind != "rs")
    };
    Ok(files_in(folder)?.into_iter().filter(is_licence).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_package_is_installed_with_the_ui() {
        let lock = fs::read_to_string(step::root().join("ui/package-lock.json")).unwrap();
        for name in UI_PACKAGES.into_iter().chain(MANUAL_PACKAGES) {
            assert!(lock.contains(&format!("\"node_modules/{name}\"")), "{name}");
        }
    }

    #[test]
    fn every_package_that_the_ui_imports_is_listed() {
        let ui = step::root().join("ui");
        let manifest = fs::read_to_string(ui.join("package.json")).unwrap();
        let packages = manifest.split_once("ependencies\"").unwrap().1.lines().skip(1);
        let files = files_in(&ui.join("src")).unwrap();
        let shipped = files.iter().filter(|file| !file.to_string_lossy().contains(".test."));
        let sources: String = shipped.filter_map(|file| fs::read_to_string(file).ok()).collect();
        let is_imported = |name: &&str| {
            let forms = [format!("from '{name}'"), format!("from '{name}/"), format!("import('{name}")];
            forms.iter().any(|form| sources.contains(form))
        };
        let imported: Vec<&str> = packages.filter_map(|line| line.split('"').nth(1)).filter(is_imported).collect();
        assert!(imported.contains(&"svelte") && imported.iter().all(|name| UI_PACKAGES.contains(name)), "{imported:?}");
    }
}
