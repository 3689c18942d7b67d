//! The bytes that nodes send to each other and store for openraft are those of the released versions, so that a cluster
//! can be upgraded node by node. The samples are openraft's values, so the conversions of `wire` are pinned too.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{Debug, Write};

use booking::{Rejection, Reply as Done};
use bytes::{Bytes, BytesMut};
use openraft::raft::{
    AppendEntriesRequest, StreamAppendError, StreamAppendResult, TransferLeaderError, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use raft::internals::answer::Ended;
use raft::internals::append::Appended;
use raft::internals::clock::TimeNote;
use raft::internals::handshake::{Hello, Party, Purpose, encode_hello};
use raft::internals::message::{Ask, Change, Reply, put_append, put_forward};
use raft::internals::snapshot_stream::Offer;
use raft::internals::types::{Entry, LeaderId, LogId, Membership, Payload, Peer, StoredMembership, Types, Vote};
use raft::internals::{codec, wire};
use raft::{Answer, Member};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// What the encoders of 0.2.0 make of the samples below, by fuzz target. A line never changes.
const PROTOCOL_1: &str = include_str!("../../src/peers/protocol-1.txt");

const TIME: TimeNote = TimeNote { wall_ms: 1_800_000_000_000, cluster_ms: 1_800_000_000_001 };
/// As large as real node ids, which take more than one byte.
const LARGE_NODE_ID: u64 = (1 << 53) - 1;

fn id(index: u64) -> LogId {
    LogId::new(LeaderId { term: 3, node_id: 9 }, index)
}

fn large_id() -> LogId {
    LogId::new(LeaderId { term: 300, node_id: LARGE_NODE_ID }, 70_000)
}

fn leader() -> Vote {
    Vote::new_committed(3, 9)
}

fn votes() -> [Vote; 2] {
    [Vote::new(4, 9), Vote::new_committed(300, LARGE_NODE_ID)]
}

fn committed() -> [Option<LogId>; 3] {
    [None, Some(id(7)), Some(large_id())]
}

fn vote_requests() -> [VoteRequest<Types>; 3] {
    [(Some(id(7)), false), (Some(large_id()), true), (None, false)].map(|(last_log_id, leadership_transfer)| {
        VoteRequest { vote: Vote::new(4, 9), last_log_id, leadership_transfer }
    })
}

fn vote_responses() -> [VoteResponse<Types>; 2] {
    [VoteResponse::new(Vote::new(4, 9), Some(id(7)), true), VoteResponse::new(leader(), None, false)]
}

fn append_results() -> [StreamAppendResult<Types>; 4] {
    [Ok(Some(id(7))), Ok(None), Err(StreamAppendError::Conflict(id(7))), Err(StreamAppendError::HigherVote(leader()))]
}

fn transfer_requests() -> [TransferLeaderRequest<Types>; 2] {
    [TransferLeaderRequest::new(leader(), 5, Some(id(7))), TransferLeaderRequest::new(leader(), LARGE_NODE_ID, None)]
}

fn transfer_responses() -> [TransferLeaderResponse<Types>; 3] {
    [
        Ok(()),
        Err(TransferLeaderError::VoteChanged { expected: leader(), actual: Vote::new(4, 5) }),
        Err(TransferLeaderError::LogNotFlushed { expected: Some(id(7)), actual: None }),
    ]
}

fn peer(disk_id: u128) -> Peer {
    Peer { address: "host:7000".to_owned(), public_url: "http://host".to_owned(), disk_id }
}

fn one_voter() -> Membership {
    Membership::new(vec![[5].into()], BTreeMap::from([(5, peer(6))])).unwrap()
}

fn joint_with_a_learner() -> Membership {
    let nodes = BTreeMap::from([(5, peer(6)), (8, peer(7)), (9, peer(8)), (LARGE_NODE_ID, peer(u128::MAX))]);
    Membership::new(vec![[5, 9].into(), [5, LARGE_NODE_ID].into()], nodes).unwrap()
}

fn stored_memberships() -> [StoredMembership; 3] {
    [
        StoredMembership::default(),
        StoredMembership::new(Some(id(7)), one_voter()),
        StoredMembership::new(Some(large_id()), joint_with_a_learner()),
    ]
}

fn batch() -> Payload {
    Payload::Normal(codec::pack(TIME.cluster_ms, [Bytes::from_static(&[1, 0, 0])].iter()))
}

fn append(first: u64, entries: Vec<Payload>) -> Vec<u8> {
    let entries = (first..).zip(entries).map(|(index, payload)| Entry { log_id: id(index), payload }).collect();
    let previous = first.checked_sub(1).map(id);
    put(&AppendEntriesRequest { vote: leader(), prev_log_id: previous, entries, leader_commit: previous })
}

fn put(request: &AppendEntriesRequest<Types>) -> Vec<u8> {
    let mut bytes = BytesMut::new();
    put_append(&mut bytes, request, TIME);
    bytes.to_vec()
}

fn asks() -> Vec<Ask> {
    let vote = leader().into();
    let mut asks = vec![
        Ask::Heartbeat { vote, previous: Some(id(7).into()), committed: Some(id(6).into()), time: TIME },
        Ask::Heartbeat { vote, previous: None, committed: None, time: TIME },
        Ask::ReadIndex,
        Ask::Change(Change::Add { address: "host:7000".to_owned() }),
        Ask::Change(Change::Promote { node: 5 }),
        Ask::Change(Change::Remove { node: 5 }),
        Ask::Change(Change::Transfer { to: Some(5) }),
        Ask::Change(Change::Transfer { to: None }),
        Ask::Members,
        Ask::Join { cluster_id: 1 << 100 },
        Ask::LastLog,
        Ask::Rules,
        Ask::Program(vec![1, 2]),
    ];
    asks.extend(vote_requests().map(|request| Ask::Vote(request.into())));
    asks.extend(vote_requests().map(|request| Ask::PreVote(request.into())));
    asks.extend(transfer_requests().map(|request| Ask::TransferLeader(request.into())));
    asks
}

fn replies() -> Vec<Reply> {
    let (address, public_url) = ("host:7000".to_owned(), "http://host".to_owned());
    let member = Member { id: 5, address, public_url, voter: true, matched: Some(7), lag: None };
    let mut replies = vec![
        Reply::Index(7),
        Reply::Changed(5),
        Reply::Members(vec![member]),
        Reply::Joined { node_id: 5, disk_id: 6, public_url: "http://host".to_owned(), rules_version: 1 },
        Reply::LastLog(Some(id(7).into())),
        Reply::LastLog(None),
        Reply::Rules(1),
        Reply::Program(vec![1, 2]),
        Reply::NotLeader,
        Reply::Refused("no".to_owned()),
    ];
    replies.extend(vote_responses().map(|response| Reply::Vote(response.into())));
    replies.extend(append_results().map(|result| Reply::Heartbeat { result: result.into(), time: TIME }));
    replies.extend(transfer_responses().map(|response| Reply::Transfer(response.into())));
    replies
}

/// Each begins with the byte by which the fuzz target chooses a decoder.
fn messages() -> Vec<Vec<u8>> {
    let answer = |outcome| Answer { index: 7, term: 3, at_ms: TIME.cluster_ms, replayed: false, outcome };
    let mut all: Vec<(u8, Vec<u8>)> = asks().iter().map(|ask| (0, codec::encode(ask))).collect();
    all.extend(replies().iter().map(|reply| (1, codec::encode(reply))));
    for ended in [
        Ended::Answered(answer(Ok(Done::Done))),
        Ended::Answered(answer(Err(Rejection::PlanChanged))),
        Ended::NotLogged,
        Ended::Unknown,
        Ended::Busy,
        Ended::Full,
    ] {
        all.push((2, codec::encode(&ended)));
    }
    all.extend(append_results().map(|result| (3, codec::encode(&Appended { result: result.into(), time: TIME }))));
    let offer = Offer { vote: leader().into(), id: "7-3-9-0badcafe".to_owned(), bytes: 1 << 30 };
    all.push((4, codec::encode(&offer)));
    all.extend(stored_memberships().map(|membership| (5, codec::encode_membership(&membership))));
    all.extend(votes().map(|vote| (6, codec::encode_vote(vote))));
    let mut forward = BytesMut::new();
    put_forward(&mut forward, 77, &[1, 0, 0]);
    all.push((7, forward.to_vec()));
    all.into_iter().map(|(kind, bytes)| [&[kind][..], &bytes].concat()).collect()
}

/// Every sample, as a line of the pinned file.
fn lines() -> BTreeSet<String> {
    let from = Party { cluster_id: 1, node_id: 2, disk_id: 3 };
    let mut all = Vec::new();
    for purpose in
        [Purpose::Control, Purpose::Forward, Purpose::Append, Purpose::Snapshot, Purpose::Join, Purpose::Files]
    {
        all.push(("handshake", encode_hello(&Hello { protocol: 1, purpose, from, to: 4 }, &[7; 32])));
    }
    // An answerer's words: accepted, and refused.
    all.push(("handshake", [&[0, 1, 0][..], &[5; 104]].concat()));
    all.push(("handshake", [&[1, 1, 0, 2, 0][..], b"no"].concat()));
    all.extend(messages().into_iter().map(|bytes| ("messages", bytes)));
    all.push(("appends", append(0, vec![Payload::Blank])));
    all.push(("appends", append(7, vec![Payload::Blank, batch(), Payload::Membership(one_voter()), batch()])));
    all.push(("appends", append(8, Vec::new())));
    let (prev_log_id, leader_commit) = (Some(id(7)), Some(id(6)));
    all.push((
        "appends",
        put(&AppendEntriesRequest { vote: leader(), prev_log_id, entries: Vec::new(), leader_commit }),
    ));
    for payload in
        [Payload::Blank, batch(), Payload::Membership(one_voter()), Payload::Membership(joint_with_a_learner())]
    {
        all.push(("entries", codec::entry_body(&payload).to_vec()));
    }
    all.extend(committed().map(|id| ("committed", codec::encode_committed(id))));
    let line = |(target, bytes): (&str, Vec<u8>)| {
        bytes.iter().fold(format!("{target} "), |mut line, byte| {
            let _ = write!(line, "{byte:02x}");
            line
        })
    };
    all.into_iter().map(line).collect()
}

#[test]
fn nodes_of_a_released_version_understand_every_message() {
    let (today, pinned) = (lines(), PROTOCOL_1.lines().map(str::to_owned).collect::<BTreeSet<_>>());
    let changed: Vec<_> = pinned.difference(&today).collect();
    assert!(
        changed.is_empty(),
        "released nodes send and read these, and this program does not write them any more. Take the change back, or \
         give the new form a protocol of its own (peers/handshake.rs) and speak the old one with them: {changed:#?}"
    );
    let new: Vec<_> = today.difference(&pinned).collect();
    assert!(new.is_empty(), "not pinned yet, add to peers/protocol-1.txt: {new:#?}");
}

fn round_trip<Wire, T>(samples: impl IntoIterator<Item = T>)
where
    Wire: From<T> + Into<T> + Serialize + DeserializeOwned,
    T: Clone + PartialEq + Debug,
{
    for sample in samples {
        let bytes = codec::encode(&Wire::from(sample.clone()));
        assert_eq!(codec::decode::<Wire>(&bytes).map(Into::into), Ok(sample));
    }
}

#[test]
fn pinned_messages_decode_to_the_same_values() {
    round_trip::<wire::VoteRequest, _>(vote_requests());
    round_trip::<wire::VoteResponse, _>(vote_responses());
    round_trip::<wire::AppendResponse, _>(append_results());
    round_trip::<wire::TransferRequest, _>(transfer_requests());
    round_trip::<wire::TransferResponse, _>(transfer_responses());
}

#[test]
fn pinned_stored_bytes_decode_to_the_same_values() {
    for vote in votes() {
        assert_eq!(codec::decode_vote(&codec::encode_vote(vote)), Ok(vote));
    }
    for id in committed() {
        assert_eq!(codec::decode_committed(&codec::encode_committed(id)), Ok(id));
    }
    for stored in stored_memberships() {
        let entry = codec::entry_body(&Payload::Membership(stored.membership().clone()));
        assert!(matches!(codec::payload(&entry), Ok(Payload::Membership(read)) if read == *stored.membership()));
        assert_eq!(codec::decode_membership(&codec::encode_membership(&stored)), Ok(stored));
    }
}

#[test]
fn an_impossible_membership_is_malformed() {
    // No log id, one set of voters, its length and ids, no nodes.
    let (no_voters, voter_without_address) = (&[0, 1, 0, 0][..], &[0, 1, 1, 5, 0][..]);
    for bytes in [no_voters, voter_without_address] {
        assert_eq!(codec::decode_membership(bytes), Err(codec::Unreadable::Malformed("membership")));
    }
}
