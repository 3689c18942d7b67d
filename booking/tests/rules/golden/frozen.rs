//! Compares the pinned bytes with what today's program writes, and reads them with today's types. The lines of a
//! release never change.

use std::collections::{BTreeMap, BTreeSet};

use booking::audit::Action;
use booking::legacy::commands::Twin;
use booking::rejection::{AnswerFault, Conflict, PlanDefect, Violation};
use booking::{Command, Record, RecordKey, Rejection, Reply, Request, Thing};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{decode, encode, from_hex, variant};

/// The lines that each release added, with the FNV-1a hash of its file. To freeze a release, rename `unreleased.txt`,
/// add a row here and raise `RELEASED_RULES`.
const RELEASED: [(&str, &str, u64); 2] = [
    ("0.1.0.txt", include_str!("0.1.0.txt"), 0x74c7_ddbc_ff29_3fd6),
    ("0.2.0.txt", include_str!("0.2.0.txt"), 0x6ac0_d042_bfb5_1e81),
];
/// The rules version of the last release.
const RELEASED_RULES: u32 = 8;
const UNRELEASED: &str = include_str!("unreleased.txt");

const WHAT_TO_DO: &str = "Data in the old form is in use, and released nodes read and write it. Take the change back.
A new field must have the type `Added<T, N>`, where N is a rules version that has not been released.";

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

/// Compares today's lines with all that were pinned. `BOOKING_BLESS=1` writes `unreleased.txt` anew.
#[expect(clippy::disallowed_methods, reason = "writing the file is the developer's tool, not the rules'")]
pub(super) fn compare(today: &str) {
    let released = RELEASED.map(|(_, text, _)| text);
    let new = added(&released, today).unwrap_or_else(|wrong| panic!("{wrong}"));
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
        format!(
            "# Pinned since the last release. BOOKING_BLESS=1 writes this file.
{}
",
            new.join(
                "
"
            )
        ),
    )
    .unwrap();
}

fn bytes(line: &str) -> Vec<u8> {
    from_hex(line.split(' ').nth(1).unwrap())
}

fn layout(bytes: &[u8]) -> u32 {
    if let [0xff, low, high, ..] = *bytes { u16::from_le_bytes([low, high]).into() } else { 0 }
}

/// Reads a line's bytes as what its name says.
fn open(line: &str) {
    let ((kind, of), bytes) = (name(line).split_once("::").unwrap(), bytes(line));
    match kind {
        "Command" if variant(&decode::<Command>(&bytes).unwrap()) != of => {
            let twin = Twin::from_command(decode(&bytes).unwrap()).unwrap();
            assert_eq!((variant(&twin), encode(&twin)), (of.to_owned(), bytes), "{WHAT_TO_DO}");
        }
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
    let value: T = decode(bytes).unwrap_or_else(|error| panic!("{of} cannot be read: {error}\n{WHAT_TO_DO}"));
    assert_eq!(variant(&value), of, "it is read as something else\n{WHAT_TO_DO}");
    assert_eq!(encode(&value), bytes, "{of} loses something when it is read\n{WHAT_TO_DO}");
}

#[test]
fn what_released_versions_wrote_is_read() {
    for (file, text, frozen) in RELEASED {
        let hash = text
            .bytes()
            .fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
        assert_eq!(
            hash, frozen,
            "{file} was edited: it is what a released version writes
{WHAT_TO_DO}"
        );
        lines(text).for_each(open);
    }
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
        assert!(wrong.contains(told) && wrong.contains("Added<T, N>"), "{wrong}");
    }
}
