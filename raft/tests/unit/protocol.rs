//! Checks that the bytes which nodes send to each other, and store for openraft, equal those of the released versions,
//! so that a cluster can be upgraded node by node. The samples are openraft's values, so the conversions in `wire` are
//! pinned too.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use booking::{Rejection, Reply as Done};
use bytes::{Bytes, BytesMut};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use raft::internals::append::AppendAck;
use raft::internals::clock::ClockReading;
use raft::internals::command_result::ProposalOutcome;
use raft::internals::handshake::{Hello, NodeIds, Purpose, encode_hello};
use raft::internals::message::{Change, ControlRequest, ControlResponse, put_append, put_forward};
use raft::internals::snapshot_stream::SnapshotOffer;
use raft::internals::types::{Entry, LeaderId, LogId, Membership, Payload, Peer, StoredMembership, Types, Vote};
use raft::internals::{codec, wire};
use raft::{CommandResult, Member};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The samples below as 0.2.0 encodes them, each labelled with its fuzz target. Existing lines must never change.
const PROTOCOL_1: &str = include_str!("../../src/peers/protocol-1.txt");

const TIME: ClockReading = ClockReading { wall_ms: 1_800_000_000_000, cluster_ms: 1_800_000_000_001 };
/// As large as real node ids, whose variable-length encoding takes more than one byte.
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
    [(Some(id(7)), false), (Some(large_id()), true), (None, false)].map(|(last_log_id, is_transfer)| VoteRequest {
        vote: Vote::new(4, 9),
        last_log_id,
        leadership_transfer_from: is_transfer.then(|| Vote::new_committed(3, 1)),
    })
}

fn vote_responses() -> [VoteResponse<Types>; 2] {
    [VoteResponse::new(Vote::new(4, 9), Some(id(7)), true), VoteResponse::new(leader(), None, false)]
}

fn append_results() -> [AppendResult<Types>; 4] {
    [
        Ok(Some(id(7))),
        Ok(None),
        Err(AppendError::Conflict { log_id: id(7), hint: None }),
        Err(AppendError::HigherVote(leader())),
    ]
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
    encode_append(&AppendEntriesRequest { vote: leader(), prev_log_id: previous, entries, leader_commit: previous })
}

fn encode_append(request: &AppendEntriesRequest<Types>) -> Vec<u8> {
    let mut bytes = BytesMut::new();
    put_append(&mut bytes, request, TIME);
    bytes.to_vec()
}

fn control_requests() -> Vec<ControlRequest> {
    let vote = leader().into();
    let mut requests = vec![
        ControlRequest::Heartbeat { vote, previous: Some(id(7).into()), committed: Some(id(6).into()), time: TIME },
        ControlRequest::Heartbeat { vote, previous: None, committed: None, time: TIME },
        ControlRequest::ReadIndex,
        ControlRequest::Change(Change::Add { address: "host:7000".to_owned() }),
        ControlRequest::Change(Change::Promote { node: 5 }),
        ControlRequest::Change(Change::Remove { node: 5 }),
        ControlRequest::Change(Change::Transfer { to: Some(5) }),
        ControlRequest::Change(Change::Transfer { to: None }),
        ControlRequest::Members,
        ControlRequest::Join { cluster_id: 1 << 100 },
        ControlRequest::LastLog,
        ControlRequest::Rules,
        ControlRequest::App(vec![1, 2]),
        ControlRequest::MissingFiles { applied: 7 },
    ];
    requests.extend(vote_requests().map(|request| ControlRequest::Vote(request.into())));
    requests.extend(vote_requests().map(|request| ControlRequest::PreVote(request.into())));
    requests.extend(transfer_requests().map(|request| ControlRequest::TransferLeader(request.into())));
    requests
}

fn control_responses() -> Vec<ControlResponse> {
    let (address, public_url) = ("host:7000".to_owned(), "http://host".to_owned());
    let member = Member { id: 5, address, public_url, voter: true, matched: Some(7), lag: None };
    let mut responses = vec![
        ControlResponse::Index(7),
        ControlResponse::Changed(5),
        ControlResponse::Members(vec![member]),
        ControlResponse::Joined { node_id: 5, disk_id: 6, public_url: "http://host".to_owned(), rules_version: 1 },
        ControlResponse::LastLog(Some(id(7).into())),
        ControlResponse::LastLog(None),
        ControlResponse::Rules(1),
        ControlResponse::App(vec![1, 2]),
        ControlResponse::MissingFiles(vec![[2; 32]]),
        ControlResponse::NotLeader,
        ControlResponse::Refused("no".to_owned()),
    ];
    responses.extend(vote_responses().map(|response| ControlResponse::Vote(response.into())));
    responses.extend(append_results().map(|result| ControlResponse::Heartbeat { result: result.into(), time: TIME }));
    responses.extend(transfer_responses().map(|response| ControlResponse::Transfer(response.into())));
    responses
}

/// The encoded sample messages, each prefixed with the byte by which the fuzz target selects a decoder.
fn messages() -> Vec<Vec<u8>> {
    let answer = |outcome| CommandResult { index: 7, term: 3, at_ms: TIME.cluster_ms, replayed: false, outcome };
    let mut all: Vec<(u8, Vec<u8>)> = control_requests().iter().map(|request| (0, codec::encode(request))).collect();
    all.extend(control_responses().iter().map(|response| (1, codec::encode(response))));
    for proposal_outcome in [
        ProposalOutcome::Applied(answer(Ok(Done::Done))),
        ProposalOutcome::Applied(answer(Err(Rejection::PlanChanged))),
        ProposalOutcome::NotLogged,
        ProposalOutcome::Unknown,
        ProposalOutcome::Busy,
        ProposalOutcome::RateLimited,
    ] {
        all.push((2, codec::encode(&proposal_outcome)));
    }
    all.extend(append_results().map(|result| (3, codec::encode(&AppendAck { result: result.into(), time: TIME }))));
    let offer = SnapshotOffer { vote: leader().into(), id: "7-3-9-0badcafe".to_owned(), bytes: 1 << 30 };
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
    let from = NodeIds { cluster_id: 1, node_id: 2, disk_id: 3 };
    let mut all = Vec::new();
    for purpose in
        [Purpose::Control, Purpose::Forward, Purpose::Append, Purpose::Snapshot, Purpose::Join, Purpose::Files]
    {
        all.push(("handshake", encode_hello(&Hello { protocol: 1, purpose, from, to: 4 }, &[7; 32])));
    }
    // The server's handshake responses: accepted and refused.
    all.push(("handshake", [&[0, 1, 0][..], &[5; 104]].concat()));
    all.push(("handshake", [&[1, 1, 0, 2, 0][..], b"no"].concat()));
    all.extend(messages().into_iter().map(|bytes| ("messages", bytes)));
    all.push(("appends", append(0, vec![Payload::Blank])));
    all.push(("appends", append(7, vec![Payload::Blank, batch(), Payload::Membership(one_voter()), batch()])));
    all.push(("appends", append(8, Vec::new())));
    let (prev_log_id, leader_commit) = (Some(id(7)), Some(id(6)));
    all.push((
        "appends",
        encode_append(&AppendEntriesRequest { vote: leader(), prev_log_id, entries: Vec::new(), leader_commit }),
    ));
    for payload in
        [Payload::Blank, batch(), Payload::Membership(one_voter()), Payload::Membership(joint_with_a_learner())]
    {
        all.push(("entries", codec::entry_body(&payload).to_vec()));
    }
    all.extend(committed().map(|id| ("committed", codec::encode_committed(id))));
    let line = |(target, bytes): (&str, Vec<u8>)| format!("{target} {}", hex::encode(bytes));
    all.into_iter().map(line).collect()
}

#[test]
fn nodes_of_a_released_version_understand_every_message() {
    let (current, pinned) = (lines(), PROTOCOL_1.lines().map(str::to_owned).collect::<BTreeSet<_>>());
    let changed: Vec<_> = pinned.difference(&current).collect();
    assert!(
        changed.is_empty(),
        "released nodes send and read these, and this program does not write them any more. Take the change back, or \
         give the new form a protocol of its own (peers/handshake.rs) and speak the old one with them: {changed:#?}"
    );
    let new: Vec<_> = current.difference(&pinned).collect();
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
    // The bytes are: no log id, one set of voters, the set's length and ids, no nodes.
    let (no_voters, voter_without_address) = (&[0, 1, 0, 0][..], &[0, 1, 1, 5, 0][..]);
    for bytes in [no_voters, voter_without_address] {
        assert_eq!(codec::decode_membership(bytes), Err(codec::DecodeError::Malformed("membership")));
    }
}

#[test]
fn a_transfer_ends_only_the_lease_of_the_term_before() {
    for request in vote_requests() {
        let received: wire::VoteRequest =
            codec::decode(&codec::encode(&wire::VoteRequest::from(request.clone()))).unwrap();
        assert_eq!(received.for_voter(Some(Vote::new_committed(3, 1))), request);
        for own_vote in [None, Some(Vote::new_committed(2, 1)), Some(Vote::new_committed(4, 1))] {
            assert_eq!(received.for_voter(own_vote), VoteRequest::new(request.vote, request.last_log_id));
        }
    }
}
