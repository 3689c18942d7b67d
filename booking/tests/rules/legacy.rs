//! Replays logs that Usher 0.2.0 applied, and compares the digest after each entry with the one that 0.2.0 had. The
//! logs contain every command that has a legacy form. They also create, change and remove every kind of side record (a
//! separate record for a value that is now a field of its owner).

use std::collections::{BTreeMap, BTreeSet};

use booking::rules_version::ADDED_FIELDS;
use booking::state::invariants;
use booking::{Applied, Command, Loader, Position, Proposal, Record, RecordKey, Request, State};

use crate::added_fields::{decode, encode};
use crate::released_logs::LogLine;

/// Logs are separated by blank lines.
const LOGS: &str = include_str!("golden/0.2.0-logs.txt");

/// A state and its on-disk cache, which is updated from the keys that each command touched.
#[derive(Default)]
struct Node {
    state: State,
    cache: BTreeMap<RecordKey, Vec<u8>>,
}

impl Node {
    fn apply(&mut self, at: Position, proposal: &Proposal) -> Applied {
        let applied = self.state.apply(at, proposal);
        if applied.touched_all {
            self.cache.clear();
            self.state.records(&mut |key, record| drop(self.cache.insert(key, encode(&record).0)));
        }
        for key in &applied.touched {
            match self.state.record(key) {
                Some(record) => self.cache.insert(*key, encode(&record).0),
                None => self.cache.remove(key),
            };
        }
        applied
    }

    /// Reloads the state from the cache in reverse key order, so that side records come before their owners.
    fn restart(&mut self) {
        let mut loader = Loader::new();
        self.cache.iter().rev().for_each(|(key, bytes)| loader.put(*key, decode(bytes)).unwrap());
        let restarted = loader.finish().unwrap();
        assert_eq!(restarted.digest(), self.state.digest());
        assert_eq!(invariants::check(&restarted), Vec::<String>::new());
        self.state = restarted;
    }

    fn side_records(&self) -> Vec<(RecordKey, Record)> {
        let all = self.cache.iter().map(|(key, bytes)| (*key, decode(bytes)));
        all.filter(|(key, record)| matches_owner_field(&self.state, *key, record).is_some()).collect()
    }
}

/// Whether the owner's field has the same value as the side record, or `None` if `record` is not a side record.
fn matches_owner_field(state: &State, key: RecordKey, record: &Record) -> Option<bool> {
    Some(match (key, record) {
        (RecordKey::VenueNotes(id), Record::VenueNotes(notes)) => state.venue_notes(id) == Some(&notes.0),
        (RecordKey::VenueViews(id), Record::VenueViews(views)) => state.venue_views(id) == views.0,
        (RecordKey::Briefing(id), Record::Briefing(text)) => state.briefing(id) == Some(&text.0),
        (RecordKey::ImageLook(id), Record::ImageLook(look)) => state.image_style(id) == Some(&look.0),
        (RecordKey::Payee(id), Record::Payee(payee)) => state.payee(id) == Some(payee.0),
        (RecordKey::Intervals(id), Record::Intervals(count)) => *state.event(id).unwrap().intervals == Some(count.0),
        (RecordKey::Updated(id), Record::Updated(time)) => state.updated_at_ms(state.order(id).unwrap()) == time.at_ms,
        _ => return None,
    })
}

fn variant(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}").split('(').next().unwrap().to_owned()
}

/// Applies each log, checking the digest against those of 0.2.0. Calls `after_entry` with the node
/// and the entry's position.
fn replay(mut after_entry: impl FnMut(&mut Node, Position)) {
    for log in LOGS.split("\n\n") {
        let mut node = Node::default();
        for line in log.lines() {
            let recorded = LogLine::parse(line);
            let (at, proposal) = (recorded.at, &recorded.proposal);
            node.apply(at, proposal);
            assert!(recorded.has_digest_of(&node.state), "after {line}");
            after_entry(&mut node, at);
        }
    }
}

#[test]
fn digests_match_0_2_0_under_the_old_rules() {
    replay(|node, _| {
        node.state.records(&mut |key, record| assert_eq!(encode(&record), (node.cache[&key].clone(), 0), "{key:?}"));
        node.restart();
    });
}

#[test]
fn side_records_become_fields_when_the_rules_version_is_raised() {
    let mut kinds = BTreeSet::new();
    replay(|old, at| {
        let mut node = Node { state: old.state.clone(), cache: old.cache.clone() };
        let raise = |to| Proposal { at_ms: 0, request: Request::from_node(Command::RaiseRulesVersion(to)) };
        // Every command first purges expired records. Do that now, so that it is not mistaken for an effect of the
        // migration.
        node.apply(Position { index: at.index + 1, offset: 0 }, &raise(0));
        let sides = node.side_records();
        node.apply(Position { index: at.index + 2, offset: 0 }, &raise(ADDED_FIELDS));
        node.restart();
        assert_eq!(node.side_records(), []);
        for (key, record) in sides {
            assert_eq!(matches_owner_field(&node.state, key, &record), Some(true), "{key:?}");
            kinds.insert(variant(&key));
        }
    });
    assert_eq!(kinds.len(), 7, "{kinds:?}");
}

#[test]
fn side_record_without_its_owner_fails_to_load() {
    let mut loader = Loader::new();
    let intervals = Record::Intervals(booking::store::legacy::records::Intervals(1).into());
    loader.put(RecordKey::Intervals(booking::ids::EventId(1)), intervals).unwrap();
    assert!(matches!(loader.finish(), Err(booking::LoadError::OwnerMissing { .. })));
}
