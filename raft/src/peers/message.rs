//! The messages between nodes. Enums are append-only, so that the previous protocol version can still decode the
//! variants that it knows. The replication and snapshot streams define further frames in their own modules.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use openraft::raft::AppendEntriesRequest;
use serde::{Deserialize, Serialize};

use crate::command_result::ProposalOutcome;
use crate::encoding::codec::{self, DecodeError};
use crate::encoding::types::{Entry, Types};
use crate::encoding::wire::{
    AppendResponse, LogId, TransferRequest, TransferResponse, Vote, VoteRequest, VoteResponse,
};
use crate::peers::frame::{Outbox, kind};
use crate::status::Member;
use crate::time::clock::ClockReading;

/// A request on a control stream.
#[derive(Debug, Serialize, Deserialize)]
pub enum ControlRequest {
    Vote(VoteRequest),
    PreVote(VoteRequest),
    /// An append without entries. It uses the control stream so that it never waits behind log entries.
    Heartbeat {
        vote: Vote,
        previous: Option<LogId>,
        committed: Option<LogId>,
        time: ClockReading,
    },
    /// Asks for the index that a linearizable read must wait for.
    ReadIndex,
    TransferLeader(TransferRequest),
    /// Asks the leader to change the membership.
    Change(Change),
    /// Asks for the members with their replication progress, as the receiver knows it.
    Members,
    /// Asks a node that has no cluster to join the cluster with this id.
    Join {
        cluster_id: u128,
    },
    /// Asks for the id of the node's last log entry.
    LastLog,
    /// Asks for the newest rules version that the node supports.
    Rules,
    /// An application-level query, opaque to this crate.
    App(Vec<u8>),
    /// Asks which files the node lacks once it has applied this index. Only sent if there are any.
    MissingFiles {
        applied: u64,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// Adds the node at an address as a learner.
    Add {
        address: String,
    },
    Promote {
        node: u64,
    },
    Remove {
        node: u64,
    },
    /// Transfers leadership to a voter, by default the most up-to-date one.
    Transfer {
        to: Option<u64>,
    },
}

/// A response on a control stream.
#[derive(Debug, Serialize, Deserialize)]
pub enum ControlResponse {
    Vote(VoteResponse),
    Heartbeat {
        result: AppendResponse,
        time: ClockReading,
    },
    Index(u64),
    Transfer(TransferResponse),
    /// The change was made. Carries the id of the affected node.
    Changed(u64),
    Members(Vec<Member>),
    Joined {
        node_id: u64,
        disk_id: u128,
        public_url: String,
        /// The newest rules version that the node supports.
        rules_version: u32,
    },
    LastLog(Option<LogId>),
    /// The newest rules version that the node supports.
    Rules(u32),
    /// The result of the application's handler, opaque to this crate.
    App(Vec<u8>),
    NotLeader,
    /// The request failed with this error message.
    Refused(String),
    MissingFiles(Vec<storage::FileHash>),
}

/// Queues the response to a forwarded request.
pub(crate) fn push_outcome(outbox: &Outbox, id: u64, outcome: &ProposalOutcome) {
    // If the stream is closed, the peer concludes by itself that the outcome is unknown.
    outbox.push(kind::RESPONSE, |frame| {
        frame.put_u64_le(id);
        codec::put(frame, outcome);
    });
}

/// Encodes a request for a forward stream: the tenant key, then the request's bytes.
pub fn put_forward(frame: &mut BytesMut, tenant: u128, request: &[u8]) {
    frame.put_u128_le(tenant);
    frame.put_slice(request);
}

/// The inverse of [`put_forward`].
pub fn get_forward(mut body: Bytes) -> Result<(u128, Bytes), DecodeError> {
    const MALFORMED: DecodeError = DecodeError::Malformed("forwarded request");
    let tenant = body.try_get_u128_le().map_err(|_| MALFORMED)?;
    if body.len() > codec::REQUEST_BYTES_MAX {
        return Err(MALFORMED);
    }
    Ok((tenant, body))
}

#[derive(Serialize, Deserialize)]
struct AppendHeader {
    vote: Vote,
    previous: Option<LogId>,
    committed: Option<LogId>,
    time: ClockReading,
}

/// Encodes an append request into a frame. Entry bodies are copied without re-encoding.
pub fn put_append(frame: &mut BytesMut, request: &AppendEntriesRequest<Types>, time: ClockReading) {
    let header = AppendHeader {
        vote: request.vote.into(),
        previous: request.prev_log_id.map(Into::into),
        committed: request.leader_commit.map(Into::into),
        time,
    };
    let header = codec::encode(&header);
    frame.put_u32_le(header.len() as u32);
    frame.put_slice(&header);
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

/// The inverse of [`put_append`]. Entry bodies share the frame's memory.
pub fn get_append(mut body: Bytes) -> Result<(AppendEntriesRequest<Types>, ClockReading), DecodeError> {
    const MALFORMED: DecodeError = DecodeError::Malformed("append");
    let take = |body: &mut Bytes| -> Result<Bytes, DecodeError> {
        let length = body.try_get_u32_le().map_err(|_| MALFORMED)? as usize;
        if length > body.len() { Err(MALFORMED) } else { Ok(body.split_to(length)) }
    };
    let header: AppendHeader = codec::decode(&take(&mut body)?)?;
    let count = body.try_get_u32_le().map_err(|_| MALFORMED)? as usize;
    let mut entries = Vec::with_capacity(count.min(body.len() / 28));
    let mut next = header.previous.map_or(Some(0), |id| id.index.checked_add(1));
    let mut term_min = header.previous.map_or(0, |id| id.term);
    for _ in 0..count {
        let term = body.try_get_u64_le().map_err(|_| MALFORMED)?;
        let node = body.try_get_u64_le().map_err(|_| MALFORMED)?;
        let index = body.try_get_u64_le().map_err(|_| MALFORMED)?;
        // openraft assumes that entries are consecutive, so check it here.
        if next != Some(index) || term < term_min || term > header.vote.term {
            return Err(DecodeError::Malformed("entries that do not follow one another"));
        }
        (next, term_min) = (index.checked_add(1), term);
        let payload = codec::payload(&take(&mut body)?)?;
        let log_id = crate::encoding::types::from_storage(storage::LogId { term, node, index });
        entries.push(Entry { log_id, payload });
    }
    if !body.is_empty() {
        return Err(MALFORMED);
    }
    let request = AppendEntriesRequest {
        vote: header.vote.into(),
        prev_log_id: header.previous.map(Into::into),
        leader_commit: header.committed.map(Into::into),
        entries,
    };
    Ok((request, header.time))
}
