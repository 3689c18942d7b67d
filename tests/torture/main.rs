//! The `torture` binary: injects faults into a cluster of real processes for minutes, or checks a saved history. The
//! logic is in the library, where the cluster tests use it for a short run.

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use tests::torture::{FaultKind, TortureOptions, check_file, run};

const USAGE: &str = "\
torture [--minutes N | --seconds N] [--nodes 3|5] [--faults all|NAME,…] [--seed N] [--history FILE] [--network namespaces|proxies]
    runs a cluster of real processes (USHER_BIN, or `usher` beside this program) under faults, and judges the answers
torture judge FILE
    judges a history again that a run has kept
";

fn parse_plan(args: &[String]) -> Result<TortureOptions, String> {
    let lazyfs = std::env::var_os("USHER_LAZYFS").map(Into::into);
    let span = Duration::from_mins(1);
    let mut plan = TortureOptions {
        nodes: 3,
        faults: FaultKind::ALL.into(),
        duration: span,
        proxies: false,
        lazyfs,
        history: None,
    };
    let mut by_name = false;
    let mut args = args.iter();
    while let Some(name) = args.next() {
        let value = args.next().ok_or_else(|| format!("{name} needs a value"))?;
        let number = || value.parse::<u64>().map_err(|e| format!("{name} {value}: {e}"));
        match name.as_str() {
            "--minutes" => plan.duration = Duration::from_mins(number()?),
            "--seconds" => plan.duration = Duration::from_secs(number()?),
            "--nodes" => plan.nodes = number()? as usize,
            "--faults" => {
                by_name = value != "all";
                plan.faults = FaultKind::parse_list(value)?;
            }
            "--seed" => tests::random::set_seed(number()?),
            "--network" if matches!(value.as_str(), "namespaces" | "proxies") => plan.proxies = value == "proxies",
            "--history" => plan.history = Some(value.into()),
            _ => return Err(format!("there is no option {name}")),
        }
    }
    if !matches!(plan.nodes, 3 | 5) {
        return Err("a cluster has 3 or 5 nodes here".to_owned());
    }
    plan.retain_supported(by_name)
}

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    if let [command, file] = args.as_slice()
        && command == "judge"
    {
        return if check_file(Path::new(file)) { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    let plan = match parse_plan(&args) {
        Ok(plan) => plan,
        Err(why) => {
            eprintln!("{why}\n\n{USAGE}\nfaults:");
            for kind in FaultKind::ALL {
                eprintln!("    {:14} {}", kind.name(), kind.description());
            }
            return ExitCode::from(2);
        }
    };
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
    match runtime {
        Ok(runtime) => runtime.block_on(run(plan)),
        Err(error) => {
            eprintln!("no runtime: {error}");
            return ExitCode::FAILURE;
        }
    }
    ExitCode::SUCCESS
}
