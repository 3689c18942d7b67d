//! A few fixed seeds that run for every change. `cargo xtask nightly` tries new seeds, and `cargo xtask simulate` runs
//! many.

use simulation::{ClockFault, RunOptions, run, run_cold_start, run_extended, run_operator, run_wipes};

/// The simulated seconds with faults, per seed.
const FAULTS_S: u64 = 20;
/// Seeds that once found bugs, run with a longer fault phase. For example, a leader lost during a membership change
/// left a joint membership that the next change broke, and a node that lost power at the end of a snapshot got no log
/// for ten minutes.
const REGRESSION_SEEDS: [u64; 5] = [8, 57, 93, 139, 263];
const REGRESSION_FAULTS_S: u64 = 30;

fn run_options(seed: u64, faults_s: u64) -> RunOptions {
    RunOptions { seed, faults_s, keep_text: false }
}

#[test]
fn the_same_seed_gives_the_same_trace_byte_for_byte() {
    for seed in [21, 22] {
        let options = RunOptions { keep_text: true, ..run_options(seed, 8) };
        let (first, second) = (run(options), run(options));
        let (a, b) = (first.text.as_deref().unwrap(), second.text.as_deref().unwrap());
        let first_difference = a.lines().zip(b.lines()).position(|(a, b)| a != b);
        assert_eq!(first_difference, None, "seed {seed}");
        assert!(first == second && first.events > 1_000, "seed {seed}: {} events", first.events);
    }
}

#[test]
fn another_seed_gives_another_trace() {
    assert_ne!(run(run_options(31, 1)).hash, run(run_options(32, 1)).hash);
}

/// Asserts that no seed finds a violation, under faults or during recovery, and that the seeds together sold more than
/// 50 orders.
fn assert_promises_hold(seeds: impl IntoIterator<Item = u64>, faults_s: u64) {
    let mut sold = 0;
    for seed in seeds {
        let report = run(run_options(seed, faults_s));
        let replay = format!("cargo xtask simulate --first {seed} --seeds 1 --seconds {faults_s}");
        assert!(report.violations.is_empty(), "{:#?}\n{replay}", report.violations);
        sold += report.counts.get("orders answered").copied().unwrap_or(0);
    }
    assert!(sold > 50, "faults must not be all there is: {sold} orders");
}

#[test]
fn promises_hold_under_faults() {
    assert_promises_hold(1..7, FAULTS_S);
}

#[test]
fn regression_seeds_pass() {
    assert_promises_hold(REGRESSION_SEEDS, REGRESSION_FAULTS_S);
}

/// These once failed through mistakes of the simulation itself. A seed takes another course whenever the product's
/// timing changes, so the tests in `run.rs` set both situations up directly.
#[test]
fn seeds_with_false_alarms_pass() {
    assert_promises_hold([1_000_409, 1_000_898], 60);
}

#[test]
fn queues_hold_changes_and_the_books_hold_under_faults() {
    let mut missing = vec![
        "people drawn",
        "people late for the draw",
        "holds in a turn",
        "holds out of turn refused",
        "holds changed",
        "changes of holds refused",
        "races won by a package",
        "races lost by a package",
        "packages sold",
        "memberships ordered",
        "lines refunded",
        "tills closed",
        "postings corrected",
        "gift vouchers changed",
        "credits corrected",
        "gift vouchers spent",
        "transfers paid",
        "customers merged",
        "merges undone",
        "archive files damaged",
        "archived orders changed",
        "leader changes",
    ];
    // Some of these are rare, so further seeds run until each has happened.
    for seed in 41..53 {
        let report = run_extended(run_options(seed, FAULTS_S));
        assert!(report.violations.is_empty(), "seed {seed}: {:#?}", report.violations);
        missing.retain(|name| report.counts.get(*name).is_none_or(|count| *count == 0));
        if seed >= 44 && missing.is_empty() {
            return;
        }
    }
    panic!("never happened: {missing:?}");
}

#[test]
fn every_named_file_stays_on_a_majority_while_the_nodes_wipe() {
    for seed in 1..=4 {
        let report = run_wipes(run_options(seed, FAULTS_S));
        assert!(report.violations.is_empty(), "seed {seed}: {:#?}", report.violations);
        for name in ["pictures added", "archived orders changed", "wipes", "deletions of files"] {
            assert!(report.counts.get(name).is_some_and(|count| *count > 0), "seed {seed}: no {name}");
        }
    }
}

#[test]
fn no_command_of_an_operator_stops_sales() {
    let mut missing =
        vec!["commands carried out", "fatal removals refused", "followers of a leader without a majority"];
    for seed in 1..=12 {
        let report = run_operator(run_options(seed, 0));
        let replay = format!("cargo xtask simulate --run operator --first {seed} --seeds 1");
        assert!(report.violations.is_empty(), "{:#?}\n{replay}", report.violations);
        missing.retain(|name| report.counts.get(*name).is_none_or(|count| *count == 0));
    }
    assert!(missing.is_empty(), "never happened: {missing:?}");
}

#[test]
fn cluster_time_survives_a_cold_start_with_wrong_clocks() {
    use ClockFault::{AllAhead, DeadBattery, MajorityAhead, Stopped, Summer};
    for (fault, seeds) in
        [(Stopped, 1..3), (DeadBattery, 1..4), (MajorityAhead, 1..2), (AllAhead, 2..3), (Summer, 3..4)]
    {
        for seed in seeds {
            let report = run_cold_start(seed, fault);
            assert!(report.violations.is_empty(), "{fault:?}, seed {seed}: {:#?}", report.violations);
        }
    }
}
