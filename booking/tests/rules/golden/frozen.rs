//! What was pinned before: compared with what today's program writes, and read by today's types. Lines that were written
//! once stay as they are; new ones are added behind them. Not the samples (`golden`).

use std::collections::{BTreeMap, BTreeSet};

use booking::audit::Action;
use booking::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::{Command, Record, RecordKey, Rejection, Reply, Request, Thing};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::variant;

/// What the released version `f0b5a46` writes, format 1: data of this form is in use, and nothing writes this file.
const FORMAT_1: &str = include_str!("format-1.txt");
/// FNV-1a of it.
const FORMAT_1_HASH: u64 = 0x74c7_ddbc_ff29_3fd6;
/// What was pinned since.
const SINCE: &str = include_str!("since.txt");

const WHAT_TO_DO: &str = "Data in the old form is in use, and nodes of the released version read and write it. Take the change back; or, if it must be:
  1. keep the old types as the decoder of the old bytes, and let these lines be read by it;
  2. give the new form a version byte of its own (raft/src/codec.rs), and pin its bytes as new lines;
  3. go on writing the old form until the rules version that brings the new one is in force (booking::RULES_VERSION).
A line of since.txt that no released version has written yet may be deleted by hand, and pinned anew.";

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with('#'))
}

fn name(line: &str) -> &str {
    line.split(' ').next().unwrap_or_default()
}

/// Lines of today that were not pinned yet; or what is wrong, if one that was is not among them.
fn added<'a>(pinned: &[&str], today: &'a str) -> Result<Vec<&'a str>, String> {
    let pinned: BTreeSet<&str> = pinned.iter().copied().flat_map(lines).collect();
    let now: BTreeSet<&str> = lines(today).collect();
    let new: Vec<&str> = lines(today).filter(|line| !pinned.contains(line)).collect();
    let instead: BTreeMap<&str, &str> = new.iter().map(|line| (name(line), *line)).collect();
    let wrong: Vec<String> = pinned
        .difference(&now)
        .map(|old| match instead.get(name(old)) {
            Some(new) => format!("the bytes of {} have changed:\n  from {old}\n  to   {new}", name(old)),
            None => format!("{} was pinned and has no sample any more:\n  {old}", name(old)),
        })
        .collect();
    if wrong.is_empty() { Ok(new) } else { Err(format!("{}\n{WHAT_TO_DO}", wrong.join("\n"))) }
}

/// Compares today's lines with all that were pinned. `BOOKING_BLESS=1` adds what is new.
#[expect(clippy::disallowed_methods, reason = "adding to the file is the developer's tool, not the rules'")]
pub(super) fn compare(today: &str) {
    let new = added(&[FORMAT_1, SINCE], today).unwrap_or_else(|wrong| panic!("{wrong}"));
    if new.is_empty() {
        return;
    }
    let more = new.join("\n");
    assert!(std::env::var_os("BOOKING_BLESS").is_some(), "not pinned yet, BOOKING_BLESS=1 adds them:\n{more}");
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rules/golden/since.txt");
    std::fs::write(path, format!("{SINCE}{more}\n")).unwrap();
}

/// Reads a line's bytes as what its name says.
fn open(line: &str) {
    let (name, hex) = (name(line), line.split(' ').nth(1).unwrap());
    let (kind, of) = name.split_once("::").unwrap();
    let digits = hex.as_bytes().chunks(2).map(|pair| str::from_utf8(pair).unwrap());
    let bytes: Vec<u8> = digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect();
    match kind {
        "Command" => read::<Command>(of, &bytes),
        "Rejection" => read::<Rejection>(of, &bytes),
        "Conflict" => read::<Conflict>(of, &bytes),
        "Violation" => read::<Violation>(of, &bytes),
        "AnswerFault" => read::<AnswerFault>(of, &bytes),
        "PlanDefect" => read::<PlanDefect>(of, &bytes),
        "Thing" => read::<Thing>(of, &bytes),
        "Reply" => read::<Reply>(of, &bytes),
        "RecordKey" => read::<RecordKey>(of, &bytes),
        "Record" => read::<Record>(of, &bytes),
        "Request" => read::<Request>(of, &bytes),
        "Action" => read::<Action>(of, &bytes),
        other => panic!("nothing reads a {other}"),
    }
}

fn read<T: Serialize + DeserializeOwned + std::fmt::Debug>(of: &str, bytes: &[u8]) {
    let value: T =
        bincode::deserialize(bytes).unwrap_or_else(|error| panic!("{of} cannot be read: {error}\n{WHAT_TO_DO}"));
    assert_eq!(variant(&value), of, "it is read as something else\n{WHAT_TO_DO}");
    assert_eq!(bincode::serialize(&value).unwrap(), bytes, "{of} loses something when it is read\n{WHAT_TO_DO}");
}

#[test]
fn what_the_released_version_wrote_is_read() {
    let hash = FORMAT_1
        .bytes()
        .fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
    assert_eq!(hash, FORMAT_1_HASH, "format-1.txt was edited: it is what a released version writes\n{WHAT_TO_DO}");
    lines(FORMAT_1).for_each(open);
    lines(SINCE).for_each(open);
}

#[test]
fn lines_are_added_and_never_changed() {
    let pinned = ["Thing::A 00\nThing::B 01\n", "# since\nThing::C 02\n"];
    assert_eq!(added(&pinned, "Thing::A 00\nThing::B 01\nThing::C 02\n"), Ok(vec![]));
    // Samples may stand in any order, and one variant may have several.
    assert_eq!(added(&pinned, "Thing::C 02\nThing::A 00\nThing::A 09\nThing::B 01\n"), Ok(vec!["Thing::A 09"]));
    for (today, told) in [
        ("Thing::A 00\nThing::B 0100\nThing::C 02\n", "the bytes of Thing::B have changed"),
        ("Thing::A 00\nThing::B 01\nThing::C 03\n", "the bytes of Thing::C have changed"),
        ("Thing::A 00\nThing::C 02\nThing::D 03\n", "Thing::B was pinned and has no sample any more"),
    ] {
        let wrong = added(&pinned, today).unwrap_err();
        assert!(wrong.contains(told) && wrong.contains("version byte"), "{wrong}");
    }
}
