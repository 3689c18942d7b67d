//! Replays the commands that the tests of a release applied, random ones among them, and compares the digest after each
//! with the one that the release had. A rule that changes without a new rules version fails here.

use std::collections::BTreeSet;

use booking::{Position, Proposal, State};
use flate2::read::GzDecoder;

use crate::added_fields::{decode, encode};
use crate::golden::from_hex;

/// A line of a recorded log: the entry's index, offset and time, its request in hex, and the digest after it.
pub(crate) struct LogLine<'a> {
    pub(crate) at: Position,
    pub(crate) proposal: Proposal,
    pub(crate) request_bytes: Vec<u8>,
    /// The digest in hex, or its first digits.
    digest: &'a str,
}

impl<'a> LogLine<'a> {
    pub(crate) fn parse(line: &'a str) -> Self {
        let [index, offset, at_ms, request, digest] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let at = Position { index: index.parse().unwrap(), offset: offset.parse().unwrap() };
        let request_bytes = from_hex(request);
        let proposal = Proposal { at_ms: at_ms.parse().unwrap(), request: decode(&request_bytes) };
        Self { at, proposal, request_bytes, digest }
    }

    pub(crate) fn has_digest_of(&self, state: &State) -> bool {
        format!("{:032x}", state.digest()).starts_with(self.digest)
    }
}

fn replay(compressed: &[u8], rules: u32) {
    let logs = std::io::read_to_string(GzDecoder::new(compressed)).unwrap();
    let (mut accepted, mut kinds, mut differences) = (0, BTreeSet::new(), Vec::new());
    for log in logs.split("\n# ").skip(1) {
        let ((test, lines), mut state) = (log.split_once('\n').unwrap(), State::default());
        for line in lines.lines().map(LogLine::parse) {
            let (applied, command) = (state.apply(line.at, &line.proposal), &line.proposal.request.command);
            assert_eq!(encode(&line.proposal.request).0, line.request_bytes, "{test}: {command:?}");
            assert!(encode(&applied.reply).1 <= rules, "{test}: the release could not read the reply to {command:?}");
            if !line.has_digest_of(&state) {
                differences.push(format!("{test}, index {}: {command:?}", line.at.index));
                break;
            }
            if applied.reply.is_ok() && state.follows(rules) {
                accepted += 1;
                kinds.insert(format!("{:?}", std::mem::discriminant(command)));
            }
        }
    }
    assert!(
        differences.is_empty(),
        "these commands no longer do what they did; the new behaviour needs `state.follows`:\n{}",
        differences.join("\n")
    );
    assert!(accepted > 15_000 && kinds.len() > 140, "too little was replayed: {accepted} of {} kinds", kinds.len());
}

#[test]
fn rules_9_give_the_digests_of_0_3_0() {
    replay(include_bytes!("../../../tests/released/fced4e26/commands.txt.gz"), 9);
}

#[test]
fn rules_10_give_the_digests_of_0_4_0() {
    replay(include_bytes!("../../../tests/released/cece8745/commands.txt.gz"), 10);
}

#[test]
fn rules_11_give_the_digests_of_0_5_0() {
    replay(include_bytes!("../../../tests/released/1e59bf3f/commands.txt.gz"), 11);
}

#[test]
fn rules_12_give_the_digests_of_0_6_0() {
    replay(include_bytes!("../../../tests/released/fe45ef17/commands.txt.gz"), 12);
}

#[test]
fn rules_13_give_the_digests_of_0_7_0() {
    replay(include_bytes!("../../../tests/released/9ec0d69f/commands.txt.gz"), 13);
}
