//! Enforces the layout in docs/internals/architecture.md and the source conventions that clippy and rustfmt cannot
//! check: which crate may import which, which crate owns which package, and what a file must and must not contain.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

mod groups;
#[path = "../simulation/tests/defects/patching.rs"]
mod patching;

/// The workspace's crates, each with the workspace crates that it may import.
const CRATES: [(&str, &[&str]); 26] = [
    ("booking", &["containers"]),
    ("booking/containers", &[]),
    ("storage", &[]),
    ("storage/platform", &[]),
    ("raft", &["booking", "platform", "storage"]),
    ("search", &["booking", "platform"]),
    (
        "api",
        &[
            "bank",
            "booking",
            "charset",
            "composer",
            "documents",
            "pictures",
            "plan_import",
            "platform",
            "raft",
            "search",
            "translations",
        ],
    ),
    // The libraries under `api` know nothing of HTTP or consensus: none may import `api` or `raft`, or use axum.
    ("api/bank", &["charset"]),
    ("api/charset", &[]),
    ("api/composer", &["bank", "booking", "documents", "translations"]),
    ("api/documents", &["bank", "booking", "pictures", "translations"]),
    ("api/pictures", &[]),
    ("api/plan_import", &["booking", "charset", "search"]),
    ("api/translations", &[]),
    (
        "node",
        &["api", "backup", "booking", "client", "composer", "effects", "lab", "pages", "platform", "raft", "storage"],
    ),
    ("node/backup", &["booking", "client", "raft", "storage"]),
    ("node/client", &[]),
    ("node/pages", &[]),
    ("node/effects", &["booking", "raft"]),
    // Black-box tests use only the public interface.
    ("tests", &["seeded"]),
    ("tests/contract", &[]),
    ("tests/seeded", &[]),
    ("tests/fuzz", &["api", "bank", "booking", "client", "effects", "raft", "search", "storage"]),
    // The lab talks to a cluster only as a client.
    ("node/lab", &["client", "platform"]),
    ("tests/simulation", &["booking", "effects", "raft", "seeded", "storage"]),
    ("deploy/xtask", &[]),
];

/// Restricted packages, each with the crates that may use it.
const OWNED: [(&str, &[&str]); 10] = [
    ("sled", &["storage"]),
    ("openraft", &["raft"]),
    ("openraft-rt-tokio", &["raft"]),
    ("bincode", &["raft"]),
    ("tantivy", &["search"]),
    ("axum", &["api"]),
    ("utoipa", &["api", "api/plan_import"]),
    ("minijinja", &["api/composer"]),
    // The fuzz crate includes sources of `node`.
    ("lettre", &["node", "tests/fuzz"]),
    // The command line and the black-box tests use this package as a WebSocket client.
    ("tokio-tungstenite", &["api", "node", "tests"]),
];
/// Restricted packages that another crate may use in its tests only.
const OWNED_IN_TESTS: [(&str, &str); 1] = [("bincode", "booking")];
/// Workspace crates that another crate may import in its tests only. The API is tested on a cluster with an in-memory
/// disk, with the pages, and against its description. `node` names what gives libraries their features in all tests.
const WORKSPACE_IMPORTS_IN_TESTS: [(&str, &str); 4] =
    [("storage", "api"), ("pages", "api"), ("contract", "api"), ("contract", "node")];

/// Packages that only a single file may use.
const CONFINED: [(&str, &str); 1] = [("bincode", "raft/src/encoding/codec.rs")];

/// The folders of `api/src` that every feature builds on.
const API_FOUNDATION: [&str; 2] = ["http", "json"];
const API_FEATURES: [&str; 10] = [
    "catalogue",
    "customers",
    "export",
    "finance",
    "identity",
    "integrations",
    "messages",
    "operations",
    "selling",
    "site",
];
/// The only files allowed directly in `api/src`. They wire the feature folders together.
const API_WIRING: [&str; 6] = ["app.rs", "config.rs", "fuzz.rs", "internals.rs", "lib.rs", "routes.rs"];

/// Type names that are forbidden, because each has had several different meanings in this code.
const VAGUE_TYPE_NAMES: [&str; 4] = ["Asked", "Found", "Standing", "Told"];
const COMMENT_COLUMNS_MAX: usize = 120;
const LINES_MAX: usize = 600;
/// The one file that is exempt from `LINES_MAX`. It has a row for every command, and splitting it would spread one list
/// over several files.
const COMMAND_TABLE: &str = "booking/src/command/table.rs";
/// The one file with a string as an error. It is a report inside a released command, whose bytes cannot change.
const STORED_STRING_ERROR: &str = "booking/src/command/payloads/backups.rs";
const FORBIDDEN_FILE_NAMES: [&str; 5] = ["utils", "util", "helpers", "common", "manager"];

/// The paths where tests may sleep, and why. All other tests wait for a condition, using the helpers in these paths.
const MAY_SLEEP: [(&str, &str); 6] = [
    ("tests/simulation/", "time is simulated"),
    ("node/effects/tests/", "time is simulated"),
    ("tests/src/", "buyers pause between visits"),
    ("raft/tests/cluster/harness.rs", "polls nodes in this process until a deadline"),
    ("node/backup/tests/backup/harness.rs", "polls nodes in this process until a deadline"),
    ("raft/tests/cluster/chaos.rs", "faults are injected at seeded random times"),
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_owned()
}

/// Every file of the project, as a path relative to the root.
fn files() -> Vec<String> {
    let mut found = Vec::new();
    let mut folders = vec![root()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_str().unwrap().to_owned();
            let hidden = name.starts_with('.') && ![".ci", ".cargo", ".config", ".gitignore"].contains(&name.as_str());
            if hidden || ["target", "node_modules", "data"].contains(&name.as_str()) {
                continue;
            }
            if path.is_dir() {
                folders.push(path);
            } else {
                found.push(path.strip_prefix(root()).unwrap().to_str().unwrap().to_owned());
            }
        }
    }
    found.sort();
    found
}

fn sources() -> Vec<(String, String)> {
    let rust = files().into_iter().filter(|path| has_extension(path, &["rs"]));
    rust.map(|path| (path.clone(), std::fs::read_to_string(root().join(path)).unwrap())).collect()
}

fn has_extension(path: &str, extensions: &[&str]) -> bool {
    Path::new(path).extension().is_some_and(|e| extensions.iter().any(|wanted| e == *wanted))
}

fn manifest(krate: &str) -> toml::Table {
    std::fs::read_to_string(root().join(krate).join("Cargo.toml")).unwrap().parse().unwrap()
}

fn dependency_names(manifest: &toml::Table, section: &str) -> BTreeSet<String> {
    manifest.get(section).and_then(toml::Value::as_table).map_or_default(|t| t.keys().cloned().collect())
}

/// Fails with all violations at once.
fn assert_no_violations(violations: &[String]) {
    assert!(violations.is_empty(), "\n{}\n", violations.join("\n"));
}

/// The test code of a source file: all of it in a `tests/` folder, otherwise everything from the first `#[cfg(test)]`
/// module on.
fn test_part<'a>(path: &str, text: &'a str) -> &'a str {
    if path.starts_with("tests/") || path.contains("/tests/") {
        return text;
    }
    text.find("#[cfg(test)]\nmod ").map_or("", |at| &text[at..])
}

/// The package name of the crate in `folder`, which is the folder's last component.
fn package_name(folder: &str) -> &str {
    folder.rsplit('/').next().unwrap()
}

/// The dependencies in a crate's manifest that the layout forbids.
fn forbidden_imports(krate: &str, manifest: &toml::Table) -> Vec<String> {
    let (_, allowed) = CRATES.iter().find(|(folder, _)| *folder == krate).unwrap();
    let mut violations = Vec::new();
    for section in ["dependencies", "dev-dependencies", "build-dependencies"] {
        for name in dependency_names(manifest, section) {
            let ours = CRATES.iter().any(|(folder, _)| package_name(folder) == name);
            let for_tests = section == "dev-dependencies"
                && (name == "seeded" || WORKSPACE_IMPORTS_IN_TESTS.contains(&(name.as_str(), krate)));
            if ours && !allowed.contains(&name.as_str()) && !for_tests {
                violations.push(format!("{krate} may not import {name}"));
            }
            let owners = OWNED.iter().find(|(package, _)| *package == name).map(|(_, owners)| *owners);
            let in_tests = section == "dev-dependencies" && OWNED_IN_TESTS.contains(&(name.as_str(), krate));
            if owners.is_some_and(|owners| !owners.contains(&krate)) && !in_tests {
                violations.push(format!("{krate} may not use {name}: it belongs to {:?}", owners.unwrap()));
            }
        }
    }
    violations
}

/// The sources in a crate's `src` with tests that cargo never builds, because the manifest says `[lib] test = false`.
fn skipped_unit_tests(krate: &str, manifest: &toml::Table, sources: &[(String, String)]) -> Vec<String> {
    if manifest.get("lib").and_then(|lib| lib.get("test")).and_then(toml::Value::as_bool) != Some(false) {
        return Vec::new();
    }
    let is_test = |line: &str| ["#[test]", "#[tokio::test"].iter().any(|start| line.trim_start().starts_with(start));
    sources
        .iter()
        .filter(|(path, text)| path.starts_with(&format!("{krate}/src/")) && text.lines().any(is_test))
        .map(|(path, _)| format!("{path} has a test that never runs: move it to {krate}/tests/"))
        .collect()
}

#[test]
fn crates_import_only_what_the_layout_allows() {
    let workspace: BTreeSet<String> = manifest("")["workspace"]["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member.as_str().unwrap().to_owned())
        .collect();
    assert_eq!(workspace, CRATES.iter().map(|(name, _)| (*name).to_owned()).collect(), "members of the workspace");
    let violations: Vec<String> =
        CRATES.iter().flat_map(|(krate, _)| forbidden_imports(krate, &manifest(krate))).collect();
    let booking_dependencies: Vec<String> =
        dependency_names(&manifest("booking"), "dependencies").into_iter().collect();
    assert_eq!(
        booking_dependencies,
        ["containers", "elsa", "itertools", "jiff", "serde", "sha2", "smallvec", "thiserror"],
        "the rules need nothing else"
    );
    assert_no_violations(&violations);
}

#[test]
fn the_import_rule_reports_violations() {
    let check = |krate: &str, manifest: &str| forbidden_imports(krate, &manifest.parse().unwrap());
    assert_eq!(check("api", "dependencies = { bank = {}, lab = {} }"), ["api may not import lab"]);
    assert_eq!(check("api/bank", "build-dependencies = { booking = {} }"), ["api/bank may not import booking"]);
    assert_eq!(check("api/composer", "dependencies = { raft = {} }"), ["api/composer may not import raft"]);
    assert_eq!(check("api/documents", "dependencies = { axum = {} }").len(), 1);
    assert_eq!(check("api", "dependencies = { storage = {} }"), ["api may not import storage"]);
    assert_eq!(check("api", "dev-dependencies = { storage = {} }"), [""; 0]);
    assert_eq!(check("api", "dependencies = { sled = {} }"), [r#"api may not use sled: it belongs to ["storage"]"#]);
}

#[test]
fn no_unit_test_is_silently_skipped() {
    let sources = sources();
    let skipped = CRATES.iter().flat_map(|(krate, _)| skipped_unit_tests(krate, &manifest(krate), &sources));
    assert_no_violations(&skipped.collect::<Vec<_>>());
}

#[test]
fn the_rule_against_skipped_tests_reports_violations() {
    let sources = [
        ("api/src/a.rs", "    #[test]"),
        ("api/src/b.rs", "#[tokio::test(start_paused = true)]"),
        ("api/src/c.rs", "// No #[test] here."),
        ("api/tests/d.rs", "#[test]"),
        ("api/bank/src/e.rs", "#[test]"),
    ];
    let sources = sources.map(|(path, text)| (path.to_owned(), text.to_owned()));
    let check = |manifest: &str| skipped_unit_tests("api", &manifest.parse().unwrap(), &sources);
    let expected =
        ["a", "b"].map(|name| format!("api/src/{name}.rs has a test that never runs: move it to api/tests/"));
    assert_eq!(check("lib.test = false"), expected);
    assert_eq!(check("lib.doctest = false"), [""; 0]);
}

#[test]
fn restricted_packages_are_used_only_by_their_owners() {
    let mut violations = Vec::new();
    for (path, text) in sources().iter().filter(|(path, _)| !path.starts_with("tests/peerbench/")) {
        let code = |line: &&str| !line.trim_start().starts_with("//");
        for (package, owners) in OWNED {
            let word = format!("{}::", package.replace('-', "_"));
            let named = text.lines().filter(code).any(|line| {
                line.match_indices(&word)
                    .any(|(at, _)| !line[..at].ends_with(|c: char| c.is_alphanumeric() || "_\"".contains(c)))
            });
            let in_owner_crate = owners.iter().any(|owner| path.starts_with(&format!("{owner}/")));
            let confined =
                CONFINED.iter().find(|(confined, _)| *confined == package).is_none_or(|(_, file)| path == file);
            let is_test =
                OWNED_IN_TESTS.iter().any(|(p, krate)| *p == package && path.starts_with(&format!("{krate}/tests/")));
            if named && !(in_owner_crate && confined) && !is_test {
                violations.push(format!("{path} names {package}"));
            }
        }
    }
    assert_no_violations(&violations);
}

#[test]
fn the_list_of_owners_is_the_same_in_deny_toml() {
    let deny: toml::Table = std::fs::read_to_string(root().join("deny.toml")).unwrap().parse().unwrap();
    let banned = deny["bans"]["deny"].as_array().unwrap();
    let wrappers: BTreeMap<&str, Vec<&str>> = banned
        .iter()
        .map(|entry| {
            let list = entry["wrappers"].as_array().unwrap().iter().map(|w| w.as_str().unwrap()).collect();
            (entry["crate"].as_str().unwrap(), list)
        })
        .collect();
    let ours: Vec<&str> = CRATES.iter().map(|(folder, _)| package_name(folder)).collect();
    for (package, owners) in OWNED {
        let named: BTreeSet<&str> = wrappers[package].iter().copied().filter(|name| ours.contains(name)).collect();
        let in_tests = OWNED_IN_TESTS.iter().filter(|(p, _)| *p == package).map(|(_, krate)| *krate);
        assert_eq!(named, owners.iter().copied().map(package_name).chain(in_tests).collect(), "deny.toml on {package}");
    }
}

#[test]
fn every_source_has_a_module_comment_and_is_short() {
    let mut violations = Vec::new();
    for (path, text) in sources() {
        if !text.starts_with("//!") {
            violations.push(format!("{path} does not begin with //! and what it is"));
        }
        let lines = text.lines().count();
        if lines > LINES_MAX && path != COMMAND_TABLE {
            violations.push(format!("{path} has {lines} lines, more than {LINES_MAX}: make it a folder"));
        }
        let stem = Path::new(&path).with_extension("");
        if stem.iter().any(|part| FORBIDDEN_FILE_NAMES.iter().any(|forbidden| part == *forbidden)) {
            violations.push(format!("{path} has a name that says nothing"));
        }
    }
    assert_no_violations(&violations);
}

#[test]
fn no_debug_leftovers_ignored_tests_sleeps_or_unexplained_lint_exceptions() {
    // The strings are split so that this file does not match them.
    let forbidden = [
        concat!("to", "do!("),
        concat!("unimple", "mented!("),
        concat!("db", "g!("),
        concat!("#[ign", "ore"),
        concat!("#[should_", "panic"),
        concat!("#[al", "low("),
        concat!("#![al", "low("),
    ];
    let sleeps = [concat!("thread::", "sleep("), concat!("time::", "sleep("), concat!(" sle", "ep(")];
    let mut violations = Vec::new();
    for (path, text) in sources() {
        for word in forbidden.iter().filter(|word| text.contains(**word)) {
            violations.push(format!("{path} contains {word}"));
        }
        let may_sleep =
            MAY_SLEEP.iter().any(|(prefix, _)| path.starts_with(prefix)) || path.starts_with("tests/peerbench/");
        let tests = test_part(&path, &text);
        for word in sleeps.iter().filter(|word| !may_sleep && tests.contains(**word)) {
            violations.push(format!("{path} sleeps in a test ({word}): wait for a condition with a deadline"));
        }
        let attributes = text.split(concat!("[exp", "ect(")).skip(1);
        for expectation in attributes.filter_map(|rest| rest.split_once(")]").map(|(inside, _)| inside)) {
            if !expectation.contains("reason") {
                violations.push(format!("{path} expects {} without a reason", expectation.trim()));
            }
        }
    }
    assert_no_violations(&violations);
}

#[test]
fn code_maps_list_every_crate_and_module() {
    let architecture = std::fs::read_to_string(root().join("docs/internals/architecture.md")).unwrap();
    let mut violations = Vec::new();
    for (krate, _) in CRATES {
        let top = krate.split('/').next().unwrap();
        if !architecture.contains(&format!("    {top}/ ")) {
            violations.push(format!("the code map of docs/internals/architecture.md does not name {top}/"));
        }
        let source = root().join(krate).join("src");
        let main = ["lib.rs", "main.rs"].into_iter().find(|file| source.join(file).exists()).unwrap();
        let text = std::fs::read_to_string(source.join(main)).unwrap();
        let map: String = text.lines().take_while(|line| line.starts_with("//!")).collect::<Vec<_>>().join("\n");
        let modules = text.lines().filter_map(|line| {
            let line = line.strip_prefix("pub ").unwrap_or(line);
            line.strip_prefix("mod ")?.strip_suffix(';')
        });
        let modules: Vec<&str> = modules.collect();
        // A crate with at most five modules needs no map.
        for module in modules.iter().filter(|_| modules.len() > 5) {
            if !map.contains(&format!("`{module}`")) && !map.contains(&format!("`{module}/`")) {
                violations.push(format!("the map at the top of {krate}/src/{main} does not name {module}"));
            }
        }
    }
    assert_no_violations(&violations);
}

#[test]
fn files_mentioned_in_documents_exist() {
    let crates: Vec<&str> = CRATES.iter().map(|(name, _)| *name).chain(["deploy"]).collect();
    let mut violations = Vec::new();
    for document in files().iter().filter(|path| has_extension(path, &["md"])) {
        let text = std::fs::read_to_string(root().join(document)).unwrap();
        for word in text.split(|c: char| c.is_whitespace() || "`()[],;".contains(c)) {
            let path = word.trim_end_matches(['.', ':', '/']);
            let ours = crates.iter().any(|krate| path.starts_with(&format!("{krate}/")));
            let is_file = has_extension(path, &["rs", "toml", "json", "sh", "md", "yml"]);
            if ours && is_file && !path.contains(['*', '<', '{']) && !root().join(path).exists() {
                violations.push(format!("{document} names {path}, which is not there"));
            }
        }
    }
    assert_no_violations(&violations);
}

/// The violations of the layout of `api/src` in one file.
fn api_layout_violations(path: &str, text: &str) -> Vec<String> {
    let Some(entry) = path.strip_prefix("api/src/").and_then(|rest| rest.split('/').next()) else { return Vec::new() };
    if API_FEATURES.contains(&entry) || API_WIRING.contains(&entry) {
        return Vec::new();
    }
    if !API_FOUNDATION.contains(&entry) {
        return vec![format!("{path} belongs in one of the folders of api/src")];
    }
    let code: String = text.lines().filter(|line| !line.trim_start().starts_with("//")).map(str::trim).collect();
    let groups = || code.split("crate::{").skip(1).filter_map(|rest| rest.split(';').next());
    let is_used = |feature: &&&str| {
        // A feature can be used by its path, in a grouped import, or through its state in `App`.
        ["crate::", "super::", "app."].iter().any(|prefix| code.contains(&format!("{prefix}{feature}")))
            || groups().flat_map(|group| group.split(',')).any(|import| import.trim().starts_with(**feature))
    };
    API_FEATURES.iter().filter(is_used).map(|feature| format!("{path} may not use {feature}: add a hook")).collect()
}

#[test]
fn http_and_json_use_no_feature() {
    let violations: Vec<String> = sources().iter().flat_map(|(path, text)| api_layout_violations(path, text)).collect();
    assert_no_violations(&violations);
}

#[test]
fn the_layout_rule_for_api_reports_violations() {
    for text in ["use crate::selling::holds;", "use crate::{app, selling::live};", "app\n    .selling.hub.close();"] {
        assert_eq!(
            api_layout_violations("api/src/http/a.rs", text),
            ["api/src/http/a.rs may not use selling: add a hook"]
        );
        assert_eq!(api_layout_violations("api/src/finance/a.rs", text), [""; 0]);
    }
    assert_eq!(api_layout_violations("api/src/json/a.rs", "// See `crate::selling`.\nuse crate::http;"), [""; 0]);
    assert_eq!(api_layout_violations("api/src/a.rs", ""), ["api/src/a.rs belongs in one of the folders of api/src"]);
}

#[test]
fn comments_are_wrapped_and_types_have_specific_names() {
    let mut violations = Vec::new();
    for (path, text) in sources() {
        for (number, line) in (1..).zip(text.lines()) {
            if line.trim_start().starts_with("//") && line.chars().count() > COMMENT_COLUMNS_MAX {
                violations.push(format!("{path}:{number}: wrap the comment at {COMMENT_COLUMNS_MAX} columns"));
            }
            let words: Vec<&str> = line.split([' ', '<', '(', ';']).collect();
            for pair in words.windows(2) {
                if let ["struct" | "enum" | "type", name] = pair
                    && VAGUE_TYPE_NAMES.contains(name)
                {
                    violations.push(format!("{path}:{number}: give {name} a more specific name"));
                }
            }
        }
    }
    assert_no_violations(&violations);
}

/// Whether the code names a result whose error is a bare string.
fn has_string_error(code: &str) -> bool {
    const STRINGS: [&str; 4] = ["String", "&str", "&'static str", "Box<str>"];
    let error_type = |arguments: &str| {
        let mut depth = 0;
        let mut inside = String::new();
        for character in arguments.chars() {
            depth += i32::from("<(".contains(character)) - i32::from(">)".contains(character));
            if depth < 0 {
                break;
            }
            inside.push(if character == ',' && depth == 0 { '|' } else { character });
        }
        inside.split('|').nth(1).unwrap_or_default().trim().to_owned()
    };
    code.match_indices("Result<").any(|(at, name)| STRINGS.contains(&&*error_type(&code[at + name.len()..])))
        || STRINGS
            .iter()
            .any(|string| ["Err", "Error"].iter().any(|name| code.contains(&format!(" {name} = {string};"))))
}

#[test]
fn errors_have_types() {
    for wrong in ["Result<(A, B), String>", "io::Result<Result<(), &'static str>>", "type Err = String;"] {
        assert!(has_string_error(wrong), "{wrong}");
    }
    assert!(!has_string_error("Result<BTreeMap<String, String>>, Result<String, Error>"));
    let mut sources = sources();
    sources.retain(|(path, text)| {
        path != STORED_STRING_ERROR && has_string_error(text.strip_suffix(test_part(path, text)).unwrap())
    });
    assert_no_violations(&sources.iter().map(|(path, _)| format!("{path}: give its error a type")).collect::<Vec<_>>());
}

#[test]
fn the_patches_of_the_seeded_bugs_fit() {
    let mut files = sources().into_iter().map(|(path, text)| (path.into(), text)).collect();
    assert_no_violations(&patching::apply(&patching::patches(&root()), &mut files));
}

#[test]
fn a_patch_fits_only_whole_lines_that_occur_once() {
    let patches = [("bug".to_owned(), "A bug.\n\n--- a.rs\n@@\n-right\n+wrong\n".to_owned())].into();
    let check = |file: &str, text: &str| patching::apply(&patches, &mut [(file.into(), text.to_owned())].into()).len();
    assert_eq!(check("a.rs", "\nright\n"), 0);
    assert_eq!([check("b.rs", "\nright\n"), check("a.rs", "\nbright\n"), check("a.rs", "\nright\n\nright\n")], [1; 3]);
}

/// The API's description has one list of schemas, in which the later of two with one name replaces the earlier.
#[test]
fn no_two_schemas_are_given_one_name() {
    let (mut names, mut violations) = (BTreeSet::new(), Vec::new());
    for (path, text) in sources().iter().filter(|(path, _)| path.starts_with("api/")) {
        for rest in text.split("#[schema(as = ").skip(1) {
            let name: String = rest.chars().take_while(char::is_ascii_alphanumeric).collect();
            if !names.insert(name.clone()) {
                violations.push(format!("{path}: another schema is called {name}"));
            }
        }
    }
    assert_no_violations(&violations);
}
