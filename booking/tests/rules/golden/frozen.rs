//! Compares the pinned lines (each a sample's label and its bytes in hex) with what the current code writes, and
//! decodes them with the current types. The lines of a release never change.

use std::collections::{BTreeMap, BTreeSet};

use booking::command::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::identity::audit::Action;
use booking::integrations::change_feed::Object;
use booking::messages::MessageKind;
use booking::operations::archive::ArchiveKey;
use booking::selling::reservations::ReservationMessageKind;
use booking::store::legacy::commands::LegacyCommand;
use booking::{Command, Record, RecordKey, Rejection, Reply, Request, Resource};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::pinned::{decode, encode, from_hex, variant};
use super::renamed::with_current_label;

/// For each release: the name of the file with the lines that it added, the file's text, and its FNV-1a hash. To freeze
/// a release, rename `unreleased.txt`, add a row here and raise `RELEASED_RULES`.
const RELEASED: [(&str, &str, u64); 5] = [
    ("0.1.0.txt", include_str!("0.1.0.txt"), 0x74c7_ddbc_ff29_3fd6),
    ("0.2.0.txt", include_str!("0.2.0.txt"), 0x6ac0_d042_bfb5_1e81),
    ("0.3.0.txt", include_str!("0.3.0.txt"), 0xea0b_fc2f_aaed_e84b),
    ("0.4.0.txt", include_str!("0.4.0.txt"), 0x6fab_4a5f_032a_345a),
    ("0.5.0.txt", include_str!("0.5.0.txt"), 0x6357_55f4_a689_5fbe),
];
/// The rules version of the last release. New commands and added fields must require a higher one.
const RELEASED_RULES: u32 = 11;
const UNRELEASED: &str = include_str!("unreleased.txt");

const WHAT_TO_DO: &str = "Data in the old form is in use, and released nodes read and write it. Take the change back.
A new field must have the type `Added<T, N>`, where N is a rules version that has not been released.";

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with('#'))
}

fn name(line: &str) -> &str {
    line.split(' ').next().unwrap_or_default()
}

/// The current lines that are not pinned yet. Returns an error if a pinned line has changed or is missing.
fn added_lines<'a>(pinned: &[&str], current: &'a str) -> Result<Vec<&'a str>, String> {
    let pinned: BTreeSet<&str> = pinned.iter().copied().flat_map(lines).collect();
    let now: BTreeSet<&str> = lines(current).collect();
    let new: Vec<&str> = lines(current).filter(|line| !pinned.contains(line)).collect();
    let instead: BTreeMap<&str, &str> = new.iter().map(|line| (name(line), *line)).collect();
    let errors: Vec<String> = pinned
        .difference(&now)
        .map(|old| match instead.get(name(old)) {
            Some(new) => format!("the bytes of {} have changed:\n  from {old}\n  to   {new}", name(old)),
            None => format!("{} was pinned and has no sample any more:\n  {old}", name(old)),
        })
        .collect();
    if errors.is_empty() { Ok(new) } else { Err(format!("{}\n{WHAT_TO_DO}", errors.join("\n"))) }
}

/// Compares the current lines with all pinned ones. `BOOKING_BLESS=1` rewrites `unreleased.txt`.
#[expect(clippy::disallowed_methods, reason = "writing the file is the developer's tool, not the rules'")]
pub(super) fn compare(current: &str) {
    let relabelled = RELEASED.map(|(_, text, _)| lines(text).map(with_current_label).collect::<Vec<_>>().join("\n"));
    let released = relabelled.each_ref().map(String::as_str);
    let new = added_lines(&released, current).unwrap_or_else(|error| panic!("{error}"));
    for line in &new {
        let layout = layout(&bytes(line));
        assert!(
            layout == 0 || layout > RELEASED_RULES,
            "{} has a new field of the released rules {layout}",
            name(line)
        );
        if name(line).starts_with("Command::")
            && !released.into_iter().flat_map(lines).any(|old| name(old) == name(line))
        {
            let since = decode::<Command>(&bytes(line)).unwrap().since();
            assert!(since > RELEASED_RULES, "{} is new, so its `since` must be above {RELEASED_RULES}", name(line));
        }
    }
    let (pinned, now): (BTreeSet<&str>, BTreeSet<&str>) = (lines(UNRELEASED).collect(), new.iter().copied().collect());
    if pinned == now {
        return;
    }
    let changed: BTreeSet<&str> = pinned.symmetric_difference(&now).map(|line| name(line)).collect();
    let is_blessed = std::env::var_os("BOOKING_BLESS").is_some();
    assert!(is_blessed, "unreleased samples are new or have changed; BOOKING_BLESS=1 pins them: {changed:?}");
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rules/golden/unreleased.txt");
    std::fs::write(
        path,
        format!("# Pinned since the last release. BOOKING_BLESS=1 writes this file.\n{}\n", new.join("\n")),
    )
    .unwrap();
}

fn bytes(line: &str) -> Vec<u8> {
    from_hex(line.split(' ').nth(1).unwrap())
}

fn layout(bytes: &[u8]) -> u32 {
    if let [0xff, low, high, ..] = *bytes { u16::from_le_bytes([low, high]).into() } else { 0 }
}

/// Asserts that a line's bytes decode to the type and variant that it names, and encode back unchanged.
fn assert_line_decodes(line: &str) {
    let ((kind, variant_name), bytes) = (name(line).split_once("::").unwrap(), bytes(line));
    match kind {
        "Command" if variant(&decode::<Command>(&bytes).unwrap()) != variant_name => {
            let twin = LegacyCommand::from_command(decode(&bytes).unwrap()).unwrap();
            assert_eq!((variant(&twin), encode(&twin)), (variant_name.to_owned(), bytes), "{WHAT_TO_DO}");
        }
        "Command" => assert_round_trip::<Command>(variant_name, &bytes),
        "Rejection" => assert_round_trip::<Rejection>(variant_name, &bytes),
        "Conflict" => assert_round_trip::<Conflict>(variant_name, &bytes),
        "Violation" => assert_round_trip::<Violation>(variant_name, &bytes),
        "AnswerFault" => assert_round_trip::<AnswerFault>(variant_name, &bytes),
        "PlanDefect" => assert_round_trip::<PlanDefect>(variant_name, &bytes),
        "Resource" => assert_round_trip::<Resource>(variant_name, &bytes),
        "Reply" => assert_round_trip::<Reply>(variant_name, &bytes),
        "RecordKey" => assert_round_trip::<RecordKey>(variant_name, &bytes),
        "Record" => assert_round_trip::<Record>(variant_name, &bytes),
        "Request" => assert_round_trip::<Request>(variant_name, &bytes),
        "Action" => assert_round_trip::<Action>(variant_name, &bytes),
        "ReservationMessageKind" => assert_round_trip::<ReservationMessageKind>(variant_name, &bytes),
        "ArchiveKey" => assert_round_trip::<ArchiveKey>(variant_name, &bytes),
        "MessageKind" => assert_round_trip::<MessageKind>(variant_name, &bytes),
        "Object" => assert_round_trip::<Object>(variant_name, &bytes),
        other => panic!("nothing reads a {other}"),
    }
}

fn assert_round_trip<T: Serialize + DeserializeOwned + std::fmt::Debug>(variant_name: &str, bytes: &[u8]) {
    let value: T = decode(bytes).unwrap_or_else(|error| panic!("{variant_name} cannot be read: {error}\n{WHAT_TO_DO}"));
    assert_eq!(variant(&value), variant_name, "it is read as something else\n{WHAT_TO_DO}");
    assert_eq!(encode(&value), bytes, "{variant_name} loses something when it is read\n{WHAT_TO_DO}");
}

#[test]
fn released_bytes_still_decode() {
    for (file, text, frozen) in RELEASED {
        let hash = text
            .bytes()
            .fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
        assert_eq!(hash, frozen, "{file} was edited: it is what a released version writes\n{WHAT_TO_DO}");
        for line in lines(text) {
            assert_line_decodes(&with_current_label(line));
        }
    }
}

/// The API derives its `reason` codes from these names, so a renamed variant must keep its released name.
#[test]
fn released_reasons_keep_their_names() {
    let mut checked = 0;
    for line in RELEASED.into_iter().flat_map(|(_, text, _)| lines(text)) {
        let ((kind, released_name), bytes) = (name(line).split_once("::").unwrap(), bytes(line));
        let current_name = match kind {
            "Conflict" => decode::<Conflict>(&bytes).unwrap().name(),
            "Violation" => decode::<Violation>(&bytes).unwrap().name(),
            "AnswerFault" => decode::<AnswerFault>(&bytes).unwrap().name(),
            "PlanDefect" => decode::<PlanDefect>(&bytes).unwrap().name(),
            _ => continue,
        };
        assert_eq!(current_name, released_name, "add `as \"{released_name}\"` to the renamed row");
        checked += 1;
    }
    assert!(checked > 0, "no reason was found in the released files");
}

#[test]
fn lines_are_added_and_never_changed() {
    let pinned = ["Kind::A 00\nKind::B 01\n", "# since\nKind::C 02\n"];
    assert_eq!(added_lines(&pinned, "Kind::A 00\nKind::B 01\nKind::C 02\n"), Ok(vec![]));
    // Samples may be in any order, and one variant may have several.
    assert_eq!(added_lines(&pinned, "Kind::C 02\nKind::A 00\nKind::A 09\nKind::B 01\n"), Ok(vec!["Kind::A 09"]));
    for (current, expected) in [
        ("Kind::A 00\nKind::B 0100\nKind::C 02\n", "the bytes of Kind::B have changed"),
        ("Kind::A 00\nKind::B 01\nKind::C 03\n", "the bytes of Kind::C have changed"),
        ("Kind::A 00\nKind::C 02\nKind::D 03\n", "Kind::B was pinned and has no sample any more"),
    ] {
        let error = added_lines(&pinned, current).unwrap_err();
        assert!(error.contains(expected) && error.contains("Added<T, N>"), "{error}");
    }
}
