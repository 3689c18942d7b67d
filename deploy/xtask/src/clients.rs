//! Runs the Python scripts in `tests/clients`, which test Usher against third-party libraries. `tools` installs
//! those libraries.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Result, ensure};

use crate::binaries::build_program;
use crate::lane::Lane;
use crate::{outcome, step, test_demo, ui};

/// The longest script is the one that sends the largest bodies.
const SCRIPT_TIMEOUT: Duration = Duration::from_mins(15);

/// A script and the libraries that it imports. If they are not installed, the script is reported as a missing tool
/// instead of being run.
struct Script {
    file: &'static str,
    imports: &'static str,
}

/// The scripts that need only Python and its libraries.
const SCRIPTS: [Script; 17] = [
    Script { file: "tests/clients/api_examples.py", imports: "aiohttp, standardwebhooks" },
    Script { file: "tests/clients/books.py", imports: "openpyxl, pypdf" },
    Script { file: "tests/clients/changes.py", imports: "aiosmtpd, cryptography, standardwebhooks" },
    Script { file: "tests/clients/draw.py", imports: "altcha" },
    Script { file: "tests/clients/invoices.py", imports: "facturx, lxml, pypdf, pypdfium2, saxonche" },
    Script { file: "tests/clients/traces.py", imports: "aiosmtpd, cryptography, opentelemetry.proto" },
    Script { file: "tests/clients/webhooks.py", imports: "standardwebhooks" },
    Script {
        file: "tests/clients/tickets.py",
        imports: "cryptography, icalendar, jwt, PIL, pypdf, pypdfium2, resvg_py, zxingcpp",
    },
    Script {
        file: "tests/clients/wallets.py",
        imports: "aiosmtpd, cryptography, edutap.wallet_apple, googleapiclient, h2, jwt, PIL",
    },
    Script { file: "tests/clients/oidc.py", imports: "authlib, jwt, requests" },
    Script { file: "tests/clients/letters.py", imports: "aiosmtpd, cryptography, icalendar" },
    Script { file: "tests/clients/messages.py", imports: "aiosmtpd, cryptography" },
    Script { file: "tests/clients/top.py", imports: "termios" },
    Script { file: "tests/clients/empty_demo.py", imports: "json" },
    Script { file: "tests/clients/demo_commands.py", imports: "json" },
    Script { file: "tests/clients/manual.py", imports: "json" },
    Script { file: "tests/clients/stripe_refund.py", imports: "stripe" },
];

/// Tests generated API clients. The TypeScript generator is one of the UI's npm packages.
const GENERATED: Script = Script { file: "tests/clients/generated.py", imports: "mypy, openapi_python_client" };
/// Tests the metrics, alerts and dashboard with Prometheus.
const MONITORING: Script = Script { file: "tests/clients/monitoring.py", imports: "json" };

/// The scripts of the `clients` step.
pub(crate) fn files() -> impl Iterator<Item = &'static str> {
    SCRIPTS.into_iter().chain([GENERATED, MONITORING]).map(|script| script.file)
}

/// Runs the scripts whose paths contain one of the filters, or all of them.
pub(crate) fn check(lane: &Lane<'_>, filters: &[&str]) -> Result<()> {
    let is_chosen = |file: &&str| filters.is_empty() || filters.iter().any(|filter| file.contains(filter));
    let files: Vec<&str> = files().filter(is_chosen).collect();
    ensure!(!files.is_empty(), "no script has {} in its name", filters.join(" or "));
    let record = |script: &Script, result| lane.record(result, || vec![script.file.to_owned()]);
    let template = test_demo::template(lane)?.folder;
    for script in SCRIPTS.iter().filter(|script| files.contains(&script.file)) {
        record(script, run(lane, script, Some(&template)));
    }
    if files.contains(&GENERATED.file) {
        record(&GENERATED, generated(lane, &template));
    }
    if files.contains(&MONITORING.file) {
        record(&MONITORING, monitoring(lane, &template));
    }
    Ok(())
}

fn generated(lane: &Lane<'_>, template: &Path) -> Result<()> {
    if step::tool("npm").is_none() {
        return outcome::report_missing_tool("Node", GENERATED.file);
    }
    ui::install(lane)?;
    run(lane, &GENERATED, Some(template))
}

fn monitoring(lane: &Lane<'_>, template: &Path) -> Result<()> {
    let Some(tools) = step::tool("promtool").zip(step::tool("prometheus")) else {
        return outcome::report_missing_tool("Prometheus", MONITORING.file);
    };
    run_with(lane, &MONITORING, &<[PathBuf; 2]>::from(tools), Some(template))
}

/// Tests payments against a Stripe stand-in. The stand-in fails calls at random, so this test runs only nightly.
pub(crate) fn stripe(lane: &Lane<'_>) -> Result<()> {
    run(lane, &Script { file: "tests/clients/stripe_faults.py", imports: "stripe" }, None)?;
    run(lane, &Script { file: "tests/clients/stripe_payments.py", imports: "localstripe, stripe" }, None)
}

/// Sends the largest body of every route to a node that has 2 GiB of memory.
pub(crate) fn largest_bodies(lane: &Lane<'_>) -> Result<()> {
    let template = test_demo::template(lane)?.folder;
    run(lane, &Script { file: "tests/clients/largest_bodies.py", imports: "json" }, Some(&template))
}

/// Validates the Kubernetes manifest against the Kubernetes schemas, and runs its pods as local processes.
pub(crate) fn pods(lane: &Lane<'_>) -> Result<()> {
    run(lane, &Script { file: "tests/deploy/pods.py", imports: "kubernetes_validate, yaml" }, None)
}

fn run(lane: &Lane<'_>, script: &Script, template: Option<&Path>) -> Result<()> {
    run_with(lane, script, &[], template)
}

/// Runs a script with the paths of `usher` and of `tools` as its arguments.
fn run_with(lane: &Lane<'_>, script: &Script, tools: &[PathBuf], template: Option<&Path>) -> Result<()> {
    let Some(python) = step::tool("python3") else { return outcome::report_missing_tool("Python", script.file) };
    let import = format!("import {}", script.imports);
    let import_status = Command::new(&python).args(["-c", &import]).stderr(Stdio::null()).status()?;
    if !import_status.success() {
        return outcome::report_missing_tool(script.imports, script.file);
    }
    let mut command = Command::new(python);
    command.current_dir(step::root()).arg(script.file).arg(build_program(lane, "usher")?).args(tools);
    command.envs(template.map(|folder| (test_demo::TEMPLATE_VARIABLE, folder)));
    lane.run(script.file, &mut command, SCRIPT_TIMEOUT)
}
