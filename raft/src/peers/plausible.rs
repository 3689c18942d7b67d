//! What no honest peer says, refused before consensus hears of it. openraft trusts whoever speaks to it: one vote in
//! another node's name makes that node a leader that nobody elected, one absurd term can never be exceeded again, and
//! one absurd time ends every hold. Not who may speak at all (`handshake`, `server`), nor the rules of Raft (openraft).

use std::io;

use openraft::raft::AppendEntriesRequest;

use crate::clock::TimeNote;
use crate::node::Node;
use crate::peers::frame::broken;
use crate::peers::message::Ask;
use crate::types::{self, Types};
use crate::wire::{LogId, Vote};

/// A vote is at most so many terms ahead: as many elections, one each second, take half a year.
pub const TERMS_AHEAD_MAX: u64 = 1 << 24;
/// No log is longer: at 1,000,000 entries a second it takes 2,000 years.
pub const INDEX_MAX: u64 = 1 << 56;
/// No clock is beyond the year 9999, in ms.
pub const TIME_MAX_MS: u64 = 253_402_300_799_999;

/// Whether a vote is the caller's own, of the expected kind, and not absurdly far ahead of this node's `term`.
pub fn vote(caller: u64, term: u64, vote: Vote, elected: bool) -> io::Result<()> {
    if vote.node_id != caller {
        return Err(broken("a vote in the name of another node"));
    }
    if vote.committed != elected {
        return Err(broken("a vote of another kind"));
    }
    if vote.term > term.saturating_add(TERMS_AHEAD_MAX) {
        return Err(broken("a term that no cluster reaches"));
    }
    Ok(())
}

/// Whether a log id can exist under a vote.
pub fn log_id(id: Option<LogId>, under: Vote) -> io::Result<()> {
    match id {
        Some(id) if id.index > INDEX_MAX => Err(broken("an index that no log reaches")),
        Some(id) if id.term > under.term => Err(broken("an entry of a later term than the vote's")),
        _ => Ok(()),
    }
}

/// Whether a peer's clocks can show this.
pub fn time(note: TimeNote) -> io::Result<()> {
    if note.wall_ms > TIME_MAX_MS || note.cluster_ms > TIME_MAX_MS {
        return Err(broken("a time beyond the year 9999"));
    }
    Ok(())
}

/// This node's term; 0 before it has one.
fn term(node: &Node) -> u64 {
    node.vote().map_or(0, |vote| vote.leader_id.term)
}

/// A question of consensus.
pub(crate) fn ask(node: &Node, caller: u64, ask: &Ask) -> io::Result<()> {
    match ask {
        Ask::Vote(request) | Ask::PreVote(request) => {
            vote(caller, term(node), request.vote, false)?;
            log_id(request.last_log_id, request.vote)
        }
        Ask::Heartbeat { vote: of, previous, committed, time: shown } => {
            vote(caller, term(node), *of, true)?;
            log_id(*previous, *of)?;
            log_id(*committed, *of)?;
            time(*shown)
        }
        Ask::TransferLeader(request) => {
            vote(caller, term(node), request.from_leader, true)?;
            log_id(request.last_log_id, request.from_leader)
        }
        Ask::ReadIndex
        | Ask::Change(_)
        | Ask::Members
        | Ask::Join { .. }
        | Ask::LastLog
        | Ask::Rules
        | Ask::Program(_) => Ok(()),
    }
}

/// A request to append. That its entries follow one another was seen when it was read (`message`).
pub(crate) fn append(
    node: &Node,
    caller: u64,
    request: &AppendEntriesRequest<Types>,
    shown: TimeNote,
) -> io::Result<()> {
    let under = request.vote.into();
    vote(caller, term(node), under, true)?;
    log_id(request.prev_log_id.map(Into::into), under)?;
    // Safety depends on this check even among honest nodes. Before 0.10.2, openraft's replication task can send its old
    // vote and an uncommitted entry with the commit index that the same node reached as the leader of a later term.
    log_id(request.leader_commit.map(Into::into), under)?;
    log_id(request.entries.last().map(|entry| entry.log_id.into()), under)?;
    time(shown)
}

/// An offer of a snapshot.
pub(crate) fn offer(node: &Node, caller: u64, of: Vote) -> io::Result<()> {
    vote(caller, term(node), of, true)
}

/// The end of a snapshot that came in: openraft ends the node over one that contradicts what is committed.
pub(crate) fn snapshot(node: &Node, last: types::LogId, under: Vote) -> io::Result<()> {
    log_id(Some(last.into()), under)?;
    let committed = node.committed();
    if committed.is_some_and(|committed| last > committed && last.index <= committed.index) {
        return Err(broken("a snapshot that contradicts what is committed"));
    }
    Ok(())
}
