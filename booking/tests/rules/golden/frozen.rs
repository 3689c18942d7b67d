//! The frozen bytes of the releases must decode with the current types, and encode as they were.

use std::collections::BTreeSet;

use booking::{Command, RULES_VERSION};

use super::kinds;
use super::kinds::variant;
use super::renamed::with_current_label;
use super::tracer::trace;
use super::{RELEASED_RULES, WHAT_TO_DO, from_hex};

/// For each release: the name of the file with the lines that it added, the file's text, and its FNV-1a hash.
const RELEASED: [(&str, &str, u64); 7] = [
    ("0.1.0.txt", include_str!("0.1.0.txt"), 0x74c7_ddbc_ff29_3fd6),
    ("0.2.0.txt", include_str!("0.2.0.txt"), 0x6ac0_d042_bfb5_1e81),
    ("0.3.0.txt", include_str!("0.3.0.txt"), 0xea0b_fc2f_aaed_e84b),
    ("0.4.0.txt", include_str!("0.4.0.txt"), 0x6fab_4a5f_032a_345a),
    ("0.5.0.txt", include_str!("0.5.0.txt"), 0x6357_55f4_a689_5fbe),
    ("0.6.0.txt", include_str!("0.6.0.txt"), 0x290f_a77d_53c0_9f48),
    ("0.7.0.txt", include_str!("0.7.0.txt"), 0xa767_0e4a_2cbd_29fb),
];

/// These are read as another command, and never written. The module `legacy` replays logs that have them.
const LEGACY_COMMANDS: [(&str, &str); 5] = [
    ("Command::CreateEventWithIntervals", "CreateEvent"),
    ("Command::UpdateEventWithIntervals", "UpdateEvent"),
    ("Command::PlaceStaffHold", "PlaceHold"),
    ("Command::RefundToGift", "RefundOrder"),
    ("Command::PlaceQueuedHold", "PlaceHold"),
];

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with('#'))
}

fn released_lines() -> impl Iterator<Item = &'static str> {
    RELEASED.into_iter().flat_map(|(_, text, _)| lines(text))
}

/// A line's `Kind::Variant`.
fn label(line: &str) -> &str {
    line.split(' ').next().unwrap_or_default()
}

fn bytes(line: &str) -> Vec<u8> {
    from_hex(line.split(' ').nth(1).unwrap())
}

fn released_labels() -> BTreeSet<String> {
    released_lines().map(|line| label(&with_current_label(line)).to_owned()).collect()
}

/// A line for each variant that no release has frozen.
pub(super) fn new_lines() -> Vec<String> {
    let (mut labels, mut lines) = (released_labels(), Vec::new());
    for kind in kinds::all() {
        for sample in (kind.trace)(RELEASED_RULES).samples {
            let line = format!("{}::{}", kind.name, (kind.rewrite)(&sample).unwrap());
            if labels.insert(label(&line).to_owned()) {
                lines.push(line);
            }
        }
    }
    lines
}

#[test]
fn released_bytes_still_decode() {
    let kinds = kinds::all();
    for (file, text, frozen) in RELEASED {
        let hash = text
            .bytes()
            .fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
        assert_eq!(hash, frozen, "{file} was edited: it is what a released version writes\n{WHAT_TO_DO}");
        for line in lines(text).map(with_current_label) {
            let (name, released) = line.split_once("::").unwrap();
            let kind = kinds.iter().find(|kind| kind.name == name).unwrap_or_else(|| panic!("nothing reads a {name}"));
            let current = (kind.rewrite)(&bytes(&line)).unwrap_or_else(|error| error.to_string());
            if let Some((_, successor)) = LEGACY_COMMANDS.iter().find(|(legacy, _)| *legacy == label(&line)) {
                assert_eq!(label(&current), *successor, "{line} of {file}");
                continue;
            }
            assert_eq!(current, released, "a {name} of {file} has changed\n{WHAT_TO_DO}");
        }
    }
}

#[test]
fn a_new_command_waits_for_new_rules() {
    let (released, samples) = (released_labels(), trace::<Command>(RULES_VERSION).samples);
    let traced: BTreeSet<String> = samples.iter().map(|command| variant(command)).collect();
    assert_eq!(traced, Command::NAMES.iter().map(|name| (*name).to_owned()).collect());
    for command in samples.iter().filter(|command| !released.contains(&format!("Command::{}", variant(command)))) {
        assert!(command.since() > RELEASED_RULES, "{command:?} is new, so its `since` must be above {RELEASED_RULES}");
    }
}
