//! The checks of a peer's votes, log ids and times.

use raft::internals::clock::TimeNote;
use raft::internals::plausible::{INDEX_MAX, TERMS_AHEAD_MAX, TIME_MAX_MS, log_id, time, vote};
use raft::internals::wire::{LogId, Vote};

#[test]
fn only_a_callers_own_near_vote_passes() {
    let of = |term, node_id| Vote { term, node_id, committed: true };
    assert!(vote(7, 3, of(4, 7), true).is_ok());
    assert!(vote(7, 3, of(1, 7), true).is_ok(), "an old one is for openraft to answer");
    assert!(vote(7, 3, of(4, 8), true).is_err(), "another node's");
    assert!(vote(7, 3, of(4, 7), false).is_err(), "who asks for votes is not elected");
    assert!(vote(7, 3, Vote { committed: false, ..of(4, 7) }, true).is_err(), "who appends is");
    assert!(vote(7, 3, of(3 + TERMS_AHEAD_MAX, 7), true).is_ok());
    assert!(vote(7, 3, of(4 + TERMS_AHEAD_MAX, 7), true).is_err());
    assert!(vote(7, u64::MAX, of(u64::MAX, 7), true).is_ok(), "no overflow");
}

#[test]
fn absurd_ids_and_times_do_not_pass() {
    let under = Vote { term: 4, node_id: 7, committed: true };
    let id = |term, index| LogId { term, node_id: 7, index };
    assert!(log_id(None, under).is_ok() && log_id(Some(id(4, INDEX_MAX)), under).is_ok());
    assert!(log_id(Some(id(4, INDEX_MAX + 1)), under).is_err());
    assert!(log_id(Some(id(5, 1)), under).is_err());
    let note = |wall_ms, cluster_ms| TimeNote { wall_ms, cluster_ms };
    assert!(time(note(TIME_MAX_MS, TIME_MAX_MS)).is_ok());
    assert!(time(note(TIME_MAX_MS + 1, 0)).is_err() && time(note(0, u64::MAX)).is_err());
}
