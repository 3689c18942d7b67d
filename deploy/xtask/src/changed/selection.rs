//! Maps changed files to checks, without any I/O. There is no table of features that could get out of date: a file's
//! crate comes from Cargo, and related tests and scenarios are found by the words in the file's path.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Words in a path that do not name a feature, in the singular.
const GENERIC_WORDS: [&str; 28] = [
    "admin",
    "api",
    "booking",
    "component",
    "dialog",
    "domain",
    "finance",
    "http",
    "identity",
    "integration",
    "json",
    "lib",
    "main",
    "mod",
    "node",
    "operation",
    "page",
    "part",
    "payload",
    "selling",
    "shared",
    "shell",
    "shop",
    "src",
    "svelte",
    "test",
    "type",
    "word",
];
/// The folder of the crate that `usher` is built from.
const PRODUCT: &str = "node";

/// What the selection knows about the repository. All paths are relative to its root.
pub(super) struct Repository {
    /// Each crate's folder, with the folders of the workspace crates that it depends on directly.
    pub(super) crates: BTreeMap<String, BTreeSet<String>>,
    pub(super) scenarios: Vec<Scenario>,
    /// The scripts of the `clients` step.
    pub(super) scripts: Vec<&'static str>,
    /// Maps a changed file to the sources that name it in a string literal, e.g. for `include_str!`.
    pub(super) referencing_sources: BTreeMap<String, Vec<String>>,
}

pub(super) struct Scenario {
    pub(super) file: String,
    pub(super) name: String,
    /// A smoke test runs after every change to the product.
    pub(super) is_smoke_test: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Check {
    /// A whole step of `cargo xtask test`.
    Step(&'static str),
    /// The tests of a step whose names contain `filter`.
    Tests {
        step: &'static str,
        filter: String,
    },
    /// The tests of the crate in this folder.
    Crate(String),
    /// The tests of the crate in this folder whose names contain the word.
    Matching {
        folder: String,
        word: String,
    },
    Script(&'static str),
    Scenario(String),
}

#[derive(Debug, Default)]
pub(super) struct Selection {
    /// Each check, with the changed files that it was chosen for.
    pub(super) checks: BTreeMap<Check, BTreeSet<String>>,
    /// Changed files that no test was found for. They may still be linted.
    pub(super) unmapped: Vec<String>,
}

pub(super) fn select(changed: &[String], repository: &Repository) -> Selection {
    let mut selection = Selection::default();
    for file in changed {
        let sources = repository.referencing_sources.get(file).into_iter().flatten();
        let tests: Vec<Check> = sources.chain([file]).flat_map(|source| repository.tests_for(source)).collect();
        // Markdown pages need only the layout test (`tidy`), so they do not count as unmapped.
        if tests.is_empty() && extension(file) != "md" {
            selection.unmapped.push(file.clone());
        }
        let layout = Check::Step("tidy");
        for check in lints_for(file).iter().copied().map(Check::Step).chain([layout]).chain(tests) {
            selection.checks.entry(check).or_default().insert(file.clone());
        }
    }
    selection
}

fn lints_for(file: &str) -> &'static [&'static str] {
    match (file.rsplit('/').next().unwrap_or(file), extension(file)) {
        ("Cargo.toml" | "Cargo.lock", _) => &["deny", "clippy"],
        ("deny.toml", _) => &["deny"],
        ("clippy.toml" | "rustfmt.toml", _) | (_, "rs") => &["fmt", "clippy"],
        ("ruff.toml", _) | (_, "py") => &["python"],
        _ if file.starts_with(".github/") => &["workflows"],
        (_, "md") if file.starts_with("ui/") => &["lint"],
        _ if file.starts_with("ui/browser/") => &["lint"],
        _ if file.starts_with("ui/") => &["lint", "types"],
        _ => &[],
    }
}

impl Repository {
    fn tests_for(&self, file: &str) -> Vec<Check> {
        if let Some(script) = self.scripts.iter().find(|script| **script == file) {
            return vec![Check::Script(script)];
        }
        if let Some(module) = file.strip_prefix("tests/cluster/").and_then(|name| name.strip_suffix(".rs")) {
            let filter = format!("{}::", stem(module));
            // These files change whenever a test module is added, which must not select all the cluster tests.
            let lists_modules = matches!(stem(module), "main" | "mod");
            return if lists_modules { Vec::new() } else { vec![Check::Tests { step: "cluster", filter }] };
        }
        match file {
            "tests/deploy/pods.py" => vec![Check::Step("pods")],
            _ if file.starts_with("tests/simulation/tests/defects/") => {
                vec![Check::Step("defects")]
            }
            // The UI's build makes the manual, and fails on a dead link.
            _ if file.starts_with("docs/") && !file.starts_with("docs/internals/") => vec![Check::Step("ui")],
            _ if extension(file) == "md" && !file.contains("/src/") => Vec::new(),
            _ if file.starts_with("ui/browser/") => self.scenarios_where(|scenario| scenario.file == file),
            _ if file.starts_with("ui/") => [vec![Check::Step("ui")], self.related_scenarios(file)].concat(),
            _ => self.crate_of(file).map_or_default(|folder| self.tests_for_crate(folder, file)),
        }
    }

    /// The folder of the innermost crate that contains a file.
    fn crate_of(&self, file: &str) -> Option<&str> {
        let enclosing = self.crates.keys().filter(|folder| Path::new(file).starts_with(folder));
        let folder = enclosing.max_by_key(|folder| folder.len())?;
        // The other subfolders of `tests/` hold scripts, data and long runs, which that crate's own tests never touch.
        let is_foreign = folder == "tests" && !file.starts_with("tests/src/") && file.matches('/').count() > 1;
        (!is_foreign).then_some(folder)
    }

    fn tests_for_crate(&self, folder: &str, file: &str) -> Vec<Check> {
        let mut checks = vec![Check::Crate(folder.to_owned())];
        if ["tests", "benches"].iter().any(|inner| Path::new(file).starts_with(Path::new(folder).join(inner))) {
            return checks;
        }
        let wanted = feature_words(file);
        for dependent in self.crates.keys().filter(|other| self.depends_on(other, folder)) {
            checks.extend(wanted.iter().map(|word| Check::Matching { folder: dependent.clone(), word: word.clone() }));
        }
        if folder == PRODUCT || self.depends_on(PRODUCT, folder) {
            let scripts = self.scripts.iter().filter(|script| words(stem(script)).any(|word| wanted.contains(&word)));
            checks.extend(scripts.copied().map(Check::Script));
            checks.extend(self.related_scenarios(file));
        }
        checks
    }

    /// Whether `dependent` depends on the crate in `folder`, directly or transitively.
    fn depends_on(&self, dependent: &str, folder: &str) -> bool {
        let mut direct = self.crates.get(dependent).into_iter().flatten();
        direct.any(|dependency| dependency == folder || self.depends_on(dependency, folder))
    }

    fn related_scenarios(&self, file: &str) -> Vec<Check> {
        let wanted = feature_words(file);
        self.scenarios_where(|scenario| {
            let mut named = words(stem(&scenario.file)).chain(words(&scenario.name));
            scenario.is_smoke_test || named.any(|word| wanted.contains(&word))
        })
    }

    fn scenarios_where(&self, wanted: impl Fn(&Scenario) -> bool) -> Vec<Check> {
        self.scenarios.iter().filter(|scenario| wanted(scenario)).map(|s| Check::Scenario(s.name.clone())).collect()
    }
}

fn extension(file: &str) -> &str {
    Path::new(file).extension().and_then(|extension| extension.to_str()).unwrap_or_default()
}

fn stem(file: &str) -> &str {
    Path::new(file).file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
}

/// The words in a file's path that may name a feature. Folder names count too, so a feature can be a file or a folder
/// at any depth.
fn feature_words(file: &str) -> BTreeSet<String> {
    // Tests call promo codes by the API's name.
    let path = file.strip_suffix(extension(file)).unwrap_or(file).replace('-', "_").replace("promo_codes", "vouchers");
    words(&path).filter(|word| word.len() > 2 && !GENERIC_WORDS.contains(&word.as_str())).collect()
}

/// Splits a sentence, a path or a name in camel case into lower-case words without a plural "s".
fn words(text: &str) -> impl Iterator<Item = String> {
    let mut spaced = String::new();
    for character in text.chars() {
        if character.is_uppercase() {
            spaced.push(' ');
        }
        spaced.push(if character.is_alphabetic() { character.to_ascii_lowercase() } else { ' ' });
    }
    let singular = |word: &str| word.strip_suffix('s').unwrap_or(word).to_owned();
    spaced.split_whitespace().map(singular).collect::<Vec<_>>().into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SMOKE_TEST: &str = "a ticket is bought";
    const VOUCHER: &str = "a voucher changes the price";
    const WEBHOOK: &str = "a delivery is sent again";

    fn repository() -> Repository {
        let crates: [(&str, &[&str]); 7] = [
            ("booking", &[]),
            ("raft", &["booking"]),
            ("api", &["api/bank", "raft"]),
            ("api/bank", &[]),
            ("node", &["api"]),
            ("tests", &[]),
            ("tests/simulation", &["raft"]),
        ];
        let scenarios = [("buying", SMOKE_TEST), ("buying", VOUCHER), ("webhooks", WEBHOOK)];
        let scenario = |(file, name): (&str, &str)| Scenario {
            file: format!("ui/browser/{file}.mjs"),
            name: name.to_owned(),
            is_smoke_test: name == SMOKE_TEST,
        };
        let owned = |folders: &[&str]| folders.iter().map(|folder| (*folder).to_owned()).collect();
        Repository {
            crates: crates.map(|(folder, dependencies)| (folder.to_owned(), owned(dependencies))).into(),
            scenarios: scenarios.map(scenario).into(),
            scripts: vec!["tests/clients/webhooks.py", "tests/clients/books.py"],
            referencing_sources: [("deploy/kubernetes.yml".to_owned(), vec!["tests/deploy/pods.py".to_owned()])].into(),
        }
    }

    /// The checks for one file, without the layout test that every file gets. Panics if the file is unmapped.
    fn checks(file: &str) -> Vec<Check> {
        let mut selection = select(&[file.to_owned()], &repository());
        assert!(selection.unmapped.is_empty(), "{file} is unmapped");
        assert!(selection.checks.remove(&Check::Step("tidy")).is_some());
        selection.checks.into_keys().collect()
    }

    fn scenario(name: &str) -> Check {
        Check::Scenario(name.to_owned())
    }

    #[test]
    fn a_rule_selects_its_crate_and_the_tests_and_scenarios_named_after_it() {
        let matching = |folder: &str| Check::Matching { folder: folder.to_owned(), word: "voucher".to_owned() };
        let expected = [
            Check::Step("clippy"),
            Check::Step("fmt"),
            Check::Crate("booking".to_owned()),
            matching("api"),
            matching("node"),
            matching("raft"),
            matching("tests/simulation"),
            scenario(SMOKE_TEST),
            scenario(VOUCHER),
        ];
        assert_eq!(checks("booking/src/selling/promo_codes/mod.rs"), expected);
    }

    #[test]
    fn a_feature_is_found_as_a_file_or_a_folder_at_any_depth() {
        for file in ["api/src/webhooks.rs", "api/src/webhooks/retry.rs", "api/src/outbound/webhook_client.rs"] {
            let checks = checks(file);
            assert!(checks.contains(&scenario(WEBHOOK)) && !checks.contains(&scenario(VOUCHER)), "{file}");
            assert!(checks.contains(&Check::Script("tests/clients/webhooks.py")), "{file}");
            assert!(!checks.contains(&Check::Script("tests/clients/books.py")), "{file}");
        }
    }

    #[test]
    fn a_nested_crate_owns_its_files() {
        let checks = checks("api/bank/src/iban.rs");
        assert!(checks.contains(&Check::Crate("api/bank".to_owned())));
        assert!(!checks.contains(&Check::Crate("api".to_owned())));
    }

    #[test]
    fn a_component_selects_the_ui_checks_and_no_rust_lints() {
        let steps = ["lint", "types", "ui"].map(Check::Step);
        let expected = [&steps[..], &[scenario(SMOKE_TEST), scenario(VOUCHER)]].concat();
        assert_eq!(checks("ui/src/admin/VoucherForm.svelte"), expected);
    }

    #[test]
    fn a_changed_test_selects_nothing_outside_its_crate_or_file() {
        let rust = |check| vec![Check::Step("clippy"), Check::Step("fmt"), check];
        assert_eq!(checks("api/tests/http/selling/promo_codes.rs"), rust(Check::Crate("api".to_owned())));
        let one_module = Check::Tests { step: "cluster", filter: "membership::".to_owned() };
        assert_eq!(checks("tests/cluster/operations/membership.rs"), rust(one_module));
        assert_eq!(checks("ui/browser/webhooks.mjs"), [Check::Step("lint"), scenario(WEBHOOK)]);
        assert_eq!(checks("tests/clients/books.py"), [Check::Step("python"), Check::Script("tests/clients/books.py")]);
    }

    #[test]
    fn a_file_outside_the_crates_selects_the_tests_that_reference_it() {
        assert_eq!(checks("deploy/kubernetes.yml"), [Check::Step("pods")]);
        assert_eq!(checks("docs/glossary.md"), [Check::Step("ui")]);
        assert_eq!(checks("docs/internals/archive.md"), []);
    }

    #[test]
    fn files_without_a_test_are_reported() {
        let files = [
            "Cargo.lock",
            "apiary/src/lib.rs",
            "deploy/usher.service",
            "tests/clients/demo.py",
            "tests/cluster/main.rs",
            "tests/upgrade/proxy.rs",
            "ui/browser/visitor.mjs",
        ];
        assert_eq!(select(&files.map(str::to_owned), &repository()).unmapped, files);
    }
}
