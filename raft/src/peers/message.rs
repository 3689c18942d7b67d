//! What nodes say to each other. Append-only: the previous protocol version must understand what it knows.
//! Not the log and snapshot streams, which have frames of their own (`append`, `snapshot`).

use bytes::{Buf, BufMut, Bytes, BytesMut};
use openraft::raft::AppendEntriesRequest;
use serde::{Deserialize, Serialize};

use crate::answer::Ended;
use crate::clock::TimeNote;
use crate::codec::{self, Unreadable};
use crate::peers::frame::{Outbox, kind};
use crate::status::Member;
use crate::types::{Entry, Types};
use crate::wire::{AppendResponse, LogId, TransferRequest, TransferResponse, Vote, VoteRequest, VoteResponse};

/// A question on a control stream.
#[derive(Debug, Serialize, Deserialize)]
pub enum Ask {
    Vote(VoteRequest),
    PreVote(VoteRequest),
    /// An append without entries, apart from the log's stream so that it never waits behind it.
    Heartbeat {
        vote: Vote,
        previous: Option<LogId>,
        committed: Option<LogId>,
        time: TimeNote,
    },
    /// Which index must a read wait for?
    ReadIndex,
    TransferLeader(TransferRequest),
    /// For the leader: a change of membership.
    Change(Change),
    /// For the leader: the members, with how far each has come.
    Members,
    /// For a node without a cluster.
    Join {
        cluster_id: u128,
    },
    /// Where does this node's log end?
    LastLog,
    /// Up to which version does this program know the rules?
    Rules,
    /// What the program around a node asks the one around another: not read here.
    Program(Vec<u8>),
}

/// A change of membership.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// Contacts an address and adds who answers, without a vote.
    Add { address: String },
    /// Gives a node a vote.
    Promote { node: u64 },
    /// Takes a node out.
    Remove { node: u64 },
    /// Hands leadership over.
    Transfer { to: Option<u64> },
}

/// An answer on a control stream.
#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    Vote(VoteResponse),
    Heartbeat {
        result: AppendResponse,
        time: TimeNote,
    },
    Index(u64),
    Transfer(TransferResponse),
    /// The change was made; the node it was about.
    Changed(u64),
    Members(Vec<Member>),
    Joined {
        node_id: u64,
        disk_id: u128,
        public_url: String,
        /// The newest rules version that the program knows.
        rules_version: u32,
    },
    LastLog(Option<LogId>),
    /// The newest rules version that the program knows.
    Rules(u32),
    /// See [`Ask::Program`].
    Program(Vec<u8>),
    /// Not the leader.
    NotLeader,
    /// In words.
    Refused(String),
}

/// Queues the answer to a request that a peer sent on.
pub(crate) fn push_answer(outbox: &Outbox, id: u64, ended: &Ended) {
    // A closed stream: the peer finds out by itself that the outcome is unknown.
    outbox.push(kind::ANSWER, |frame| {
        frame.put_u64_le(id);
        codec::put(frame, ended);
    });
}

/// A request on a forward stream: lane, the request's bytes.
pub fn put_forward(frame: &mut BytesMut, lane: u128, request: &[u8]) {
    frame.put_u128_le(lane);
    frame.put_slice(request);
}

/// See [`put_forward`].
pub fn get_forward(mut body: Bytes) -> Result<(u128, Bytes), Unreadable> {
    const WHAT: Unreadable = Unreadable::Malformed("forwarded request");
    let lane = body.try_get_u128_le().map_err(|_| WHAT)?;
    if body.len() > codec::REQUEST_BYTES_MAX {
        return Err(WHAT);
    }
    Ok((lane, body))
}

#[derive(Serialize, Deserialize)]
struct AppendHead {
    vote: Vote,
    previous: Option<LogId>,
    committed: Option<LogId>,
    time: TimeNote,
}

/// Appends to a frame what asks for entries to be appended; their bodies are taken as they are.
pub fn put_append(frame: &mut BytesMut, request: &AppendEntriesRequest<Types>, time: TimeNote) {
    let head = AppendHead {
        vote: request.vote.into(),
        previous: request.prev_log_id.map(Into::into),
        committed: request.leader_commit.map(Into::into),
        time,
    };
    let head = codec::encode(&head);
    frame.put_u32_le(head.len() as u32);
    frame.put_slice(&head);
    frame.put_u32_le(request.entries.len() as u32);
    for entry in &request.entries {
        let body = codec::entry_body(&entry.payload);
        frame.put_u64_le(entry.log_id.leader_id.term);
        frame.put_u64_le(entry.log_id.leader_id.node_id);
        frame.put_u64_le(entry.log_id.index);
        frame.put_u32_le(body.len() as u32);
        frame.put_slice(&body);
    }
}

/// See [`put_append`]; bodies share the frame's memory.
pub fn get_append(mut body: Bytes) -> Result<(AppendEntriesRequest<Types>, TimeNote), Unreadable> {
    const WHAT: Unreadable = Unreadable::Malformed("append");
    let take = |body: &mut Bytes| -> Result<Bytes, Unreadable> {
        let length = body.try_get_u32_le().map_err(|_| WHAT)? as usize;
        if length > body.len() { Err(WHAT) } else { Ok(body.split_to(length)) }
    };
    let head: AppendHead = codec::decode(&take(&mut body)?)?;
    let count = body.try_get_u32_le().map_err(|_| WHAT)? as usize;
    let mut entries = Vec::with_capacity(count.min(body.len() / 28));
    let mut next = head.previous.map_or(Some(0), |id| id.index.checked_add(1));
    let mut term_min = head.previous.map_or(0, |id| id.term);
    for _ in 0..count {
        let term = body.try_get_u64_le().map_err(|_| WHAT)?;
        let node = body.try_get_u64_le().map_err(|_| WHAT)?;
        let index = body.try_get_u64_le().map_err(|_| WHAT)?;
        // One follows the other; openraft takes that for granted.
        if next != Some(index) || term < term_min || term > head.vote.term {
            return Err(Unreadable::Malformed("entries that do not follow one another"));
        }
        (next, term_min) = (index.checked_add(1), term);
        let payload = codec::payload(&take(&mut body)?)?;
        let log_id = crate::types::from_storage(storage::LogId { term, node, index });
        entries.push(Entry { log_id, payload });
    }
    if !body.is_empty() {
        return Err(WHAT);
    }
    let request = AppendEntriesRequest {
        vote: head.vote.into(),
        prev_log_id: head.previous.map(Into::into),
        leader_commit: head.committed.map(Into::into),
        entries,
    };
    Ok((request, head.time))
}
