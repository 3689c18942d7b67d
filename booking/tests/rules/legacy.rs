//! Logs that Usher 0.2.0 applied, with the digest that it had after each entry. They create, change and remove every
//! kind of side record, and contain every twin command.

use std::collections::{BTreeMap, BTreeSet};

use booking::legacy::commands::twin_request;
use booking::rules_version::ADDED_FIELDS;
use booking::{Applied, Command, Loader, Position, Proposal, Record, RecordKey, Request, State, invariants};

use crate::added_fields::{decode, encode};
use crate::golden::from_hex;

/// Logs are separated by blank lines. Each line has an entry's index, offset and time, its request, and the digest.
const LOGS: &str = include_str!("golden/0.2.0-logs.txt");

/// A node with the copy on disk that it keeps from the touched keys.
#[derive(Default)]
struct Node {
    state: State,
    copy: BTreeMap<RecordKey, Vec<u8>>,
}

impl Node {
    fn apply(&mut self, at: Position, proposal: &Proposal) -> Applied {
        let applied = self.state.apply(at, proposal);
        if applied.touched_all {
            self.copy.clear();
            self.state.records(&mut |key, record| drop(self.copy.insert(key, encode(&record).0)));
        }
        for key in &applied.touched {
            match self.state.record(key) {
                Some(record) => self.copy.insert(*key, encode(&record).0),
                None => self.copy.remove(key),
            };
        }
        applied
    }

    /// Loads the copy in reverse, so that side records come before their owners.
    fn restart(&mut self) {
        let mut loader = Loader::new();
        self.copy.iter().rev().for_each(|(key, bytes)| loader.put(*key, decode(bytes)).unwrap());
        let restarted = loader.finish().unwrap();
        assert_eq!(restarted.digest(), self.state.digest());
        assert_eq!(invariants::check(&restarted), Vec::<String>::new());
        self.state = restarted;
    }

    fn side_records(&self) -> Vec<(RecordKey, Record)> {
        let all = self.copy.iter().map(|(key, bytes)| (*key, decode(bytes)));
        all.filter(|(key, record)| is_in_its_owner(&self.state, *key, record).is_some()).collect()
    }
}

/// Whether the owner's field has what a side record says; `None` if it is no side record.
fn is_in_its_owner(state: &State, key: RecordKey, record: &Record) -> Option<bool> {
    Some(match (key, record) {
        (RecordKey::VenueNotes(id), Record::VenueNotes(notes)) => state.venue_notes(id) == Some(&notes.0),
        (RecordKey::VenueViews(id), Record::VenueViews(views)) => state.venue_views(id) == views.0,
        (RecordKey::Briefing(id), Record::Briefing(text)) => state.briefing(id) == Some(&text.0),
        (RecordKey::ImageLook(id), Record::ImageLook(look)) => state.image_look(id) == Some(&look.0),
        (RecordKey::Payee(id), Record::Payee(payee)) => state.payee(id) == Some(payee.0),
        (RecordKey::Intervals(id), Record::Intervals(count)) => *state.event(id).unwrap().intervals == Some(count.0),
        (RecordKey::Updated(id), Record::Updated(time)) => state.updated_at_ms(state.order(id).unwrap()) == time.at_ms,
        _ => return None,
    })
}

fn variant(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}").split('(').next().unwrap().to_owned()
}

/// Applies each log, and calls `after_entry` with the node, the entry's position and its request.
fn replay(mut after_entry: impl FnMut(&mut Node, Position, &Request)) {
    for log in LOGS.split("\n\n") {
        let mut node = Node::default();
        for line in log.lines() {
            let [index, offset, at_ms, request, digest] = line.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            let at = Position { index: index.parse().unwrap(), offset: offset.parse().unwrap() };
            let proposal = Proposal { at_ms: at_ms.parse().unwrap(), request: decode(&from_hex(request)) };
            let written = twin_request(&proposal.request).map_or_else(|| encode(&proposal.request), |old| encode(&old));
            assert_eq!(written, (from_hex(request), 0), "0.2.0 could not read the request of {line}");
            let applied = node.apply(at, &proposal);
            assert_eq!(format!("{:032x}", node.state.digest()), digest, "after {line}");
            assert_eq!(encode(&applied.reply).1, 0, "0.2.0 could not read the reply to {line}");
            after_entry(&mut node, at, &proposal.request);
        }
    }
}

#[test]
fn under_the_old_rules_digests_and_stored_forms_are_those_of_0_2_0() {
    let mut twins = BTreeSet::new();
    replay(|node, _, request| {
        twins.extend(twin_request(request).map(|old| variant(&old.command)));
        node.state.records(&mut |key, record| assert_eq!(encode(&record), (node.copy[&key].clone(), 0), "{key:?}"));
        node.restart();
    });
    assert_eq!(twins.len(), 5, "{twins:?}");
}

#[test]
fn side_records_become_fields_when_the_rules_rise() {
    let mut kinds = BTreeSet::new();
    replay(|old, at, _| {
        let mut node = Node { state: old.state.clone(), copy: old.copy.clone() };
        let raise = |to| Proposal { at_ms: 0, request: Request::of_node(Command::RaiseRulesVersion(to)) };
        // Any command first clears away what has expired; the migration must not be blamed for that.
        node.apply(Position { index: at.index + 1, offset: 0 }, &raise(0));
        let sides = node.side_records();
        node.apply(Position { index: at.index + 2, offset: 0 }, &raise(ADDED_FIELDS));
        node.restart();
        assert_eq!(node.side_records(), []);
        for (key, record) in sides {
            assert_eq!(is_in_its_owner(&node.state, key, &record), Some(true), "{key:?}");
            kinds.insert(variant(&key));
        }
    });
    assert_eq!(kinds.len(), 7, "{kinds:?}");
}

#[test]
fn a_side_record_without_its_owner_is_refused() {
    let mut loader = Loader::new();
    let intervals = Record::Intervals(booking::legacy::records::Intervals(1).into());
    loader.put(RecordKey::Intervals(booking::ids::EventId(1)), intervals).unwrap();
    assert!(loader.finish().unwrap_err().ends_with("which is missing"));
}
