//! `simulation [key=value …]` runs seeds, each on one thread, and prints the violations found and counts of what
//! happened.
//!
//! - `run`: `sales`, which is the default, `wipes` or `operator`.
//! - `seed`: the first seed.
//! - `seeds`: the number of seeds.
//! - `seconds`: the simulated time with faults, per seed.
//! - `threads`: the number of seeds run in parallel.
//! - `trace`: a file for the full trace of the last seed.
//! - `log`: `1` or a filter such as `info,openraft=debug`, to print the nodes' own log to standard error.

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use simulation::{RunOptions, SIMULATED_MS_COUNTER, TraceReport, run, run_operator, run_wipes};
use tokio::time::Instant;

struct Arguments {
    run_name: String,
    run: fn(RunOptions) -> TraceReport,
    seed: u64,
    seeds: u64,
    seconds: u64,
    threads: u64,
    trace: Option<String>,
    log: Option<String>,
}

fn parse_arguments() -> Result<Arguments, String> {
    let mut parsed = Arguments {
        run_name: "sales".to_owned(),
        run,
        seed: 1,
        seeds: 1,
        seconds: 60,
        threads: 1,
        trace: None,
        log: None,
    };
    for argument in std::env::args().skip(1) {
        let (key, value) = argument.split_once('=').ok_or_else(|| format!("{argument}: expected key=value"))?;
        let number = || value.parse::<u64>().map_err(|error| format!("{argument}: {error}"));
        match key {
            "run" => {
                value.clone_into(&mut parsed.run_name);
                parsed.run = match value {
                    "sales" => run,
                    "wipes" => run_wipes,
                    "operator" => run_operator,
                    _ => return Err(format!("{argument}: there are sales, wipes and operator")),
                };
            }
            "seed" => parsed.seed = number()?,
            "seeds" => parsed.seeds = number()?,
            "seconds" => parsed.seconds = number()?,
            "threads" => parsed.threads = number()?,
            "trace" => parsed.trace = Some(value.to_owned()),
            "log" if value == "1" => parsed.log = Some("info,openraft=warn".to_owned()),
            "log" => parsed.log = Some(value.to_owned()),
            _ => return Err(format!("{argument}: there are run, seed, seeds, seconds, threads, trace, log")),
        }
    }
    Ok(parsed)
}

fn main() -> ExitCode {
    let arguments = match parse_arguments() {
        Ok(arguments) => arguments,
        Err(message) => {
            eprintln!("{message}");
            return ExitCode::FAILURE;
        }
    };
    if let Some(filter) = &arguments.log {
        let filter = tracing_subscriber::EnvFilter::new(filter);
        let lines = tracing_subscriber::fmt().with_env_filter(filter).without_time().with_ansi(false);
        lines.with_writer(std::io::stderr).init();
    }
    let began = Instant::now();
    let next = AtomicU64::new(arguments.seed);
    let totals = Mutex::new(Totals::default());
    std::thread::scope(|scope| {
        for _ in 0..arguments.threads {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed - arguments.seed >= arguments.seeds {
                        return;
                    }
                    let options =
                        RunOptions { seed, faults_s: arguments.seconds, keep_text: arguments.trace.is_some() };
                    let run = arguments.run;
                    let report = std::panic::catch_unwind(|| run(options));
                    let mut totals = totals.lock().unwrap_or_else(PoisonError::into_inner);
                    if let Ok(report) = report {
                        totals.add(seed, &report, &arguments);
                    } else {
                        println!("seed {seed} has panicked");
                        totals.add_failure(seed, &arguments);
                    }
                }
            });
        }
    });
    let totals = totals.into_inner().unwrap_or_else(PoisonError::into_inner);
    totals.print(began.elapsed());
    if totals.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Totals over all seeds run so far.
#[derive(Default)]
struct Totals {
    counts: BTreeMap<&'static str, u64>,
    seeds: u64,
    failed: u64,
}

impl Totals {
    fn add(&mut self, seed: u64, report: &TraceReport, arguments: &Arguments) {
        println!("seed {seed}: {} events, trace {:08x}", report.events, report.hash);
        for (kind, n) in &report.counts {
            *self.counts.entry(kind).or_default() += n;
        }
        if let (Some(file), Some(text)) = (&arguments.trace, &report.text)
            && let Err(error) = std::fs::write(file, text)
        {
            eprintln!("{file}: {error}");
        }
        self.seeds += 1;
        if !report.violations.is_empty() {
            for violation in &report.violations {
                println!("  WRONG {violation}");
            }
            self.add_failure(seed, arguments);
        }
    }

    fn add_failure(&mut self, seed: u64, Arguments { run_name, seconds, .. }: &Arguments) {
        self.failed += 1;
        println!(
            "  replay: cargo xtask simulate --run {run_name} --first {seed} --seeds 1 --seconds {seconds} --trace trace.txt"
        );
    }

    fn print(&self, took: Duration) {
        for (kind, n) in self.counts.iter().filter(|(kind, _)| **kind != SIMULATED_MS_COUNTER) {
            println!("{n:>12} {kind}");
        }
        let simulated = Duration::from_millis(self.counts.get(SIMULATED_MS_COUNTER).copied().unwrap_or(0));
        let hours = simulated.as_secs_f64() / 3_600.0;
        let minutes = took.as_secs_f64() / 60.0;
        println!(
            "{} seeds, {} wrong; {hours:.2} hours of a cluster in {minutes:.1} minutes: {:.2} hours a minute",
            self.seeds,
            self.failed,
            hours / minutes
        );
    }
}
