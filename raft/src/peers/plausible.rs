//! Rejects messages that no honest peer would send, before they reach openraft, which trusts its input. A single vote
//! in another node's name would create an unelected leader, an absurd term could never be exceeded again, and an absurd
//! time would expire every hold.

use std::io;

use openraft::raft::AppendEntriesRequest;

use crate::encoding::types::{self, Types};
use crate::encoding::wire::{LogId, Vote};
use crate::node::Node;
use crate::peers::frame::protocol_error;
use crate::peers::message::ControlRequest;
use crate::time::clock::ClockReading;

/// A vote whose term is further ahead of this node's is rejected. At one election per second, a cluster would need half
/// a year to get that far ahead.
pub const TERMS_AHEAD_MAX: u64 = 1 << 24;
/// The largest plausible index. At 1,000,000 entries per second, reaching it takes 2,000 years.
pub const INDEX_MAX: u64 = 1 << 56;
/// A later clock reading is rejected. This is the end of the year 9999, in ms since 1970.
pub const TIME_MAX_MS: u64 = booking::limits::TIME_MAX_MS;

/// Checks that a vote is the caller's own, is committed exactly if `elected` is set, and is not absurdly far ahead of
/// this node's `term`.
pub fn vote(caller: u64, term: u64, vote: Vote, elected: bool) -> io::Result<()> {
    if vote.node_id != caller {
        return Err(protocol_error("a vote in the name of another node"));
    }
    if vote.committed != elected {
        return Err(protocol_error("a vote of another kind"));
    }
    if vote.term > term.saturating_add(TERMS_AHEAD_MAX) {
        return Err(protocol_error("a term that no cluster reaches"));
    }
    Ok(())
}

/// Checks that a log id's index is plausible, and that its term is not later than that of the vote `under`.
pub fn log_id(id: Option<LogId>, under: Vote) -> io::Result<()> {
    match id {
        Some(id) if id.index > INDEX_MAX => Err(protocol_error("an index that no log reaches")),
        Some(id) if id.term > under.term => Err(protocol_error("an entry of a later term than the vote's")),
        _ => Ok(()),
    }
}

/// Checks that neither of a peer's clock readings exceeds `TIME_MAX_MS`.
pub fn time(reading: ClockReading) -> io::Result<()> {
    if reading.wall_ms > TIME_MAX_MS || reading.cluster_ms > TIME_MAX_MS {
        return Err(protocol_error("a time beyond the year 9999"));
    }
    Ok(())
}

/// This node's term; 0 before it has one.
fn term(node: &Node) -> u64 {
    node.vote().map_or(0, |vote| vote.leader_id.term)
}

/// Checks the vote, log ids and clock readings in a control request, if it has any.
pub(crate) fn control_request(node: &Node, caller: u64, message: &ControlRequest) -> io::Result<()> {
    match message {
        ControlRequest::Vote(request) | ControlRequest::PreVote(request) => {
            vote(caller, term(node), request.vote, false)?;
            log_id(request.last_log_id, request.vote)
        }
        ControlRequest::Heartbeat { vote: leader_vote, previous, committed, time: reading } => {
            vote(caller, term(node), *leader_vote, true)?;
            log_id(*previous, *leader_vote)?;
            log_id(*committed, *leader_vote)?;
            time(*reading)
        }
        ControlRequest::TransferLeader(request) => {
            vote(caller, term(node), request.from_leader, true)?;
            log_id(request.last_log_id, request.from_leader)
        }
        ControlRequest::ReadIndex
        | ControlRequest::Change(_)
        | ControlRequest::Members
        | ControlRequest::Join { .. }
        | ControlRequest::LastLog
        | ControlRequest::Rules
        | ControlRequest::MissingFiles { .. }
        | ControlRequest::App(_) => Ok(()),
    }
}

/// Checks an append request. Decoding has already checked that its entries are consecutive.
pub(crate) fn append(
    node: &Node,
    caller: u64,
    request: &AppendEntriesRequest<Types>,
    reading: ClockReading,
) -> io::Result<()> {
    let under = request.vote.into();
    vote(caller, term(node), under, true)?;
    log_id(request.prev_log_id.map(Into::into), under)?;
    // Safety depends on this check even among honest nodes. A node of Usher 0.4.0 can send its old vote and an
    // uncommitted entry with the commit index that the same node reached as the leader of a later term.
    log_id(request.leader_commit.map(Into::into), under)?;
    log_id(request.entries.last().map(|entry| entry.log_id.into()), under)?;
    time(reading)
}

/// Checks that the vote in a snapshot offer is the caller's own, as an elected leader.
pub(crate) fn offer(node: &Node, caller: u64, leader_vote: Vote) -> io::Result<()> {
    vote(caller, term(node), leader_vote, true)
}

/// Checks the last log id of a received snapshot. If that id contradicted committed entries, openraft would stop the
/// node.
pub(crate) fn snapshot(node: &Node, last: types::LogId, under: Vote) -> io::Result<()> {
    log_id(Some(last.into()), under)?;
    let committed = node.committed();
    if committed.is_some_and(|committed| last > committed && last.index <= committed.index) {
        return Err(protocol_error("a snapshot that contradicts what is committed"));
    }
    Ok(())
}
