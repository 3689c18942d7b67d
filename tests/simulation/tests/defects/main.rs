//! Shows that the simulation's checks can fail. Each defect in `patches/` is injected into a copy of the product's
//! code, and must be found within a limited number of seeds.

use std::process::{Command, Stdio};
use std::time::Duration;

mod patched;
mod patching;

/// The simulated seconds with faults, per seed.
const FAULTS_S: u64 = 12;

/// The fewest seeds tried for each defect. The rarest defect shows in one seed out of ten, so after about one code
/// change in five hundred, all of these seeds would miss it by chance.
const SEEDS_MIN: u64 = 60;

/// The limit for one seed, which normally takes a second or two. A defect may keep a node busy for ever without
/// simulated time passing (such as a leader whose snapshot is too short for a follower that needs it), so a seed that
/// exceeds the limit counts as having found the defect. The limit is CPU time, because the machine may be busy with
/// other work.
const CPU_TIME_MAX: Duration = Duration::from_mins(1);

/// Runs one seed in a separate process, so that it can be killed. Returns the first violation, if any.
fn run_seed(run: &str, defect: &str, seed: u64) -> Option<String> {
    let mut child = Command::new(patched::simulation())
        .args([format!("run={run}"), format!("seed={seed}"), format!("seconds={FAULTS_S}")])
        .env("USHER_DEFECT", defect)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let mut out = child.stdout.take().unwrap();
    let reader = std::thread::spawn(move || std::io::read_to_string(&mut out).unwrap());
    while child.try_wait().unwrap().is_none() {
        if cpu_time(child.id()) > CPU_TIME_MAX {
            child.kill().unwrap();
            child.wait().unwrap();
            return Some("the run does not terminate".to_owned());
        }
        std::thread::sleep(Duration::from_millis(10));
    }
    let output = reader.join().unwrap();
    assert!(output.contains("1 seeds, "), "{defect}, seed {seed}: {output}");
    output.lines().find_map(|line| line.trim().strip_prefix("WRONG ").map(str::to_owned))
}

/// The CPU time that a process has used so far, or zero if it no longer exists.
fn cpu_time(pid: u32) -> Duration {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
    // Fields 3 and up follow the name in brackets. User and system time are fields 14 and 15, in hundredths of a
    // second.
    let fields = stat.rsplit_once(')').map_or("", |(_, rest)| rest).split_whitespace();
    Duration::from_millis(fields.skip(11).take(2).map(|ticks| ticks.parse::<u64>().unwrap() * 10).sum())
}

/// Tries the seed that found the defect last time, then seeds from 1 up to a limit. Panics if no seed finds the defect.
/// Any change to the simulation or the product can change which seeds find it.
fn find_defect(run: &str, defect: &str, known_seed: u64) -> String {
    let seed_limit = (3 * known_seed).max(SEEDS_MIN);
    let first = std::iter::once(known_seed)
        .chain(1..=seed_limit)
        .find_map(|seed| run_seed(run, defect, seed).map(|violation| (seed, violation)));
    let Some((seed, violation)) = first else { panic!("{defect} was not found in {seed_limit} seeds") };
    format!("{defect}: found by seed {seed} (used to be {known_seed}): {violation}")
}

/// Shows that violations come from the defects and not from the patched copy itself. In that copy, upgraded nodes
/// behave differently from old ones, so rolling upgrades are tested too.
#[test]
fn no_violations_without_a_defect() {
    for seed in 1..=12 {
        for run in ["sales", "wipes"] {
            assert_eq!(run_seed(run, "", seed), None, "{run}, seed {seed}");
        }
    }
}

macro_rules! found {
    ($($run:literal { $($name:ident: $defect:literal by $seed:literal,)* })*) => {
        $($(
            #[test]
            fn $name() {
                println!("{}", find_defect($run, $defect, $seed));
            }
        )*)*

        #[test]
        fn every_patch_has_a_test() {
            let tested = std::collections::BTreeSet::from([$($($defect,)*)*]);
            let patches = patching::patches(patched::root());
            assert!(patches.keys().eq(&tested), "a test for each patch, and a patch for each test");
        }
    };
}

found! {
    "sales" {
        finds_reply_before_commit: "reply_before_commit" by 1,
        finds_acknowledgement_before_sync: "append_unsynced" by 5,
        finds_skipped_sync: "sync_skipped" by 1,
        finds_vote_acknowledged_before_sync: "vote_unsynced" by 153,
        finds_vote_lost_on_restart: "vote_not_restored" by 1,
        finds_accepted_corrupt_record: "corrupt_record_accepted" by 4,
        finds_snapshot_ahead_of_log: "snapshot_ahead" by 25,
        finds_snapshot_missing_an_entry: "snapshot_short" by 1,
        finds_log_purged_beyond_snapshot: "purged_too_far" by 1,
        finds_trusted_wall_clock: "clock_trusted" by 18,
        finds_read_from_deposed_leader: "read_unconfirmed" by 2,
        finds_local_read_served_as_linearizable: "read_local" by 1,
        finds_unrecorded_idempotency_key: "key_not_recorded" by 1,
        finds_gap_in_feed: "feed_gap" by 1,
        finds_campaign_after_torn_tail: "torn_campaigns" by 4,
        finds_removed_node_still_counted: "removed_counts" by 1,
        finds_cancelled_payment_treated_as_paid: "cancelled_paid" by 1,
        finds_reused_refresh_token: "token_reused" by 1,
        finds_rules_applied_too_soon: "rules_too_soon" by 9,
    }
    "wipes" {
        finds_wipe_of_file_being_stored: "wiped_while_stored" by 1,
        finds_deletion_of_file_stored_again: "deleted_while_stored_again" by 2,
    }
}
