//! Hostile peers that talk to real nodes over real sockets. They use this crate's own encoders, so that their messages
//! get as far as possible. Attacks on whole processes are tested in the workspace's `tests/cluster`.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use booking::command::{Actor, Command, CreateOrganization, Idempotency, Request};
use booking::ids::OrganizationId;
use bytes::{Buf, BufMut, Bytes, BytesMut};
use futures_util::future::BoxFuture;
use openraft::raft::{AppendEntriesRequest, TransferLeaderRequest, VoteRequest};
use raft::internals::clock::ClockReading;
use raft::internals::command_result::ProposalOutcome;
use raft::internals::frame::{FRAME_BYTES_MAX, FrameReader, kind, put_frame};
use raft::internals::handshake::{self, HELLO_BYTES, Hello, NodeIds, PROTOCOL, Purpose};
use raft::internals::message::{ControlRequest, ControlResponse, put_append, put_forward};
use raft::internals::snapshot_stream::SnapshotOffer;
use raft::internals::sync::lock;
use raft::internals::tls::UNBOUND;
use raft::internals::types::{Entry, LeaderId, LogId, Payload, Vote};
use raft::internals::wire::AppendResponse;
use raft::internals::{self, codec};
use raft::network::{Listener, Network, Stream, TcpNetwork};
use raft::{Cluster, Dependencies, Options, Role, Secret, SystemClock, ThreadExecutor, Timings};
use storage::MemDisk;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::harness::{WAIT_TIMEOUT, wait_for_async};

mod connection_flood;
mod join_tokens;
mod man_in_the_middle;

const SECRET: &[u8] = b"a secret of the tests";
/// Long election timeouts. These tests blame any new term on the hostile peer, so a stall of a busy machine must not
/// cause an election.
const STABLE_TIMINGS: Timings = Timings { heartbeat_ms: 60, election_min_ms: 1_500, election_max_ms: 2_000 };

/// A TCP network that records the bytes sent on each outgoing connection, so that they can be replayed.
#[derive(Clone, Default)]
struct Recorder(Arc<Mutex<Vec<Recording>>>);

/// A connection's remote address and the bytes sent to it.
type Recording = (String, Arc<Mutex<Vec<u8>>>);

impl Network for Recorder {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Stream>> {
        Box::pin(async move {
            let stream = TcpNetwork.connect(address).await?;
            let sent = Arc::new(Mutex::new(Vec::new()));
            lock(&self.0).push((address.to_owned(), Arc::clone(&sent)));
            let (near, far) = tokio::io::duplex(1 << 16);
            let (mut from_node, mut to_node) = tokio::io::split(far);
            let (mut from_peer, mut to_peer) = tokio::io::split(stream);
            #[expect(clippy::disallowed_methods, reason = "the test's own proxy, not a task of a node")]
            tokio::spawn(async move {
                let outward = async {
                    let mut part = vec![0; 1 << 16];
                    while let Ok(n @ 1..) = from_node.read(&mut part).await {
                        lock(&sent).extend_from_slice(&part[..n]);
                        to_peer.write_all(&part[..n]).await?;
                    }
                    to_peer.shutdown().await
                };
                drop(tokio::join!(outward, tokio::io::copy(&mut from_peer, &mut to_node)));
            });
            Ok(Box::new(near) as Stream)
        })
    }
    /// Claims to be private so that nodes skip TLS and the recording is plaintext, which no real eavesdropper would
    /// get.
    fn is_private(&self) -> bool {
        true
    }
    fn listen(&self, address: SocketAddr) -> BoxFuture<'_, io::Result<Box<dyn Listener>>> {
        TcpNetwork.listen(address)
    }
}

async fn start(address: SocketAddr, network: Arc<dyn Network>) -> Cluster {
    start_with(address, network, Timings::default()).await
}

async fn start_with(address: SocketAddr, network: Arc<dyn Network>, timings: Timings) -> Cluster {
    let secret = Secret::new(SECRET).unwrap();
    let mut options = Options::new(address, &address.to_string(), "http://node", "/nowhere".into(), secret);
    options.timings = timings;
    options.on_fatal = Arc::new(|why| eprintln!("fatal: {why}"));
    let deps = Dependencies {
        disk: Arc::new(MemDisk::new()),
        use_cache: false,
        clock: Arc::new(SystemClock),
        network,
        executor: Arc::new(ThreadExecutor),
    };
    Cluster::start(options, deps).await.unwrap()
}

/// Finds `n` unused loopback addresses.
fn free_addresses(n: usize) -> Vec<SocketAddr> {
    let listeners: Vec<_> = (0..n).map(|_| std::net::TcpListener::bind("127.0.0.1:0").unwrap()).collect();
    listeners.iter().map(|listener| listener.local_addr().unwrap()).collect()
}

/// A cluster of voters on real sockets, with node 0 as its leader.
struct TcpCluster {
    nodes: Vec<Cluster>,
    addresses: Vec<SocketAddr>,
    recorder: Recorder,
    last_id: u128,
}

/// The consensus state that a hostile peer must not be able to change.
#[derive(Debug, PartialEq)]
struct ConsensusState {
    leader: Option<u64>,
    term: u64,
    members: usize,
    index: u64,
    digest: u128,
}

impl TcpCluster {
    async fn start(n: usize) -> Self {
        Self::with_timings(n, STABLE_TIMINGS).await
    }

    async fn with_timings(n: usize, timings: Timings) -> Self {
        let addresses = free_addresses(n);
        let recorder = Recorder::default();
        let mut nodes = Vec::new();
        for address in &addresses {
            nodes.push(start_with(*address, Arc::new(recorder.clone()), timings).await);
        }
        nodes[0].initialize().await.unwrap();
        let cluster = Self { nodes, addresses, recorder, last_id: 1 };
        for i in 1..n {
            let id = cluster.nodes[0].add_learner(&cluster.addresses[i].to_string()).await.unwrap();
            wait_for_async("a vote", async || cluster.nodes[0].promote(id).await.ok()).await;
        }
        cluster
    }

    fn node_ids(&self, i: usize) -> NodeIds {
        internals::node_ids(&self.nodes[i])
    }

    /// The ids of a node that is not a member of the cluster.
    fn non_member(&self) -> NodeIds {
        NodeIds { node_id: 666, disk_id: 666, ..self.node_ids(0) }
    }

    /// Connects to node `to` and completes the handshake as `from`, with the correct secret.
    async fn open(&self, from: NodeIds, to: usize, purpose: Purpose) -> io::Result<Stream> {
        let mut stream = TcpNetwork.connect(&self.addresses[to].to_string()).await?;
        let hello = Hello { protocol: PROTOCOL, purpose, from, to: self.node_ids(to).node_id };
        handshake::run_client(&mut stream, &[Secret::new(SECRET).unwrap()], &UNBOUND, &hello).await?;
        Ok(stream)
    }

    /// Opens a stream to node `to` under the ids of member `as_node`. The stream may displace that member's own
    /// streams, which reconnect by themselves.
    async fn impersonate(&self, as_node: usize, to: usize, purpose: Purpose) -> Stream {
        wait_for_async("a stream in a member's name", async || {
            self.open(self.node_ids(as_node), to, purpose).await.ok()
        })
        .await
    }

    /// Waits until all nodes agree and have a leader, and returns their common state.
    async fn consensus_state(&self) -> ConsensusState {
        wait_for_async("nodes that agree", async || {
            let mut all = Vec::new();
            for node in &self.nodes {
                let status = node.status();
                let (index, digest) = node.digest(None).await.unwrap().unwrap();
                let (leader, term, members) = (status.leader, status.term, status.members.len());
                all.push(ConsensusState { leader, term, members, index, digest });
            }
            let agreed = all.windows(2).all(|w| w[0] == w[1]) && all[0].leader.is_some();
            agreed.then(|| all.remove(0))
        })
        .await
    }

    /// Checks that a write succeeds through each node.
    async fn assert_writable(&mut self) {
        for through in 0..self.nodes.len() {
            self.last_id += 1;
            let create = CreateOrganization { id: OrganizationId(self.last_id), name: "House".into() };
            let command = Command::CreateOrganization(create);
            // The idempotency key lets the request be retried if its stream breaks.
            let idempotency = Some(Idempotency { key: self.last_id, fingerprint: 1, minted: false });
            let request = Request { actor: Actor::Node, idempotency, command, origin: None };
            self.nodes[through].propose(OrganizationId(1), request).await.unwrap().outcome.unwrap();
        }
    }

    /// Checks that the consensus state is the same as `before`, and that writes still succeed.
    async fn assert_unchanged_since(&mut self, before: &ConsensusState) {
        let after = self.consensus_state().await;
        assert_eq!((after.leader, after.term, after.members), (before.leader, before.term, before.members));
        assert_eq!((after.index, after.digest), (before.index, before.digest));
        self.assert_writable().await;
        assert!(self.nodes.iter().all(|node| matches!(node.status().role, Role::Leader | Role::Follower)));
    }

    async fn shutdown(self) {
        for node in self.nodes {
            node.shutdown().await;
        }
    }
}

/// Checks that the remote end closes the stream after sending at most `allowed` bytes.
async fn assert_closes(stream: &mut (impl AsyncReadExt + Unpin), allowed: usize) {
    let mut received = Vec::new();
    let closed = timeout(WAIT_TIMEOUT, stream.read_to_end(&mut received)).await;
    assert!(closed.is_ok(), "the stream stays open");
    assert!(received.len() <= allowed, "{} bytes were said: {:?}", received.len(), String::from_utf8_lossy(&received));
}

fn request_frames(requests: &[ControlRequest]) -> BytesMut {
    let mut frames = BytesMut::new();
    for (number, request) in (0_u64..).zip(requests) {
        put_frame(&mut frames, kind::REQUEST, |frame| {
            frame.put_u64_le(number);
            codec::put(frame, request);
        });
    }
    frames
}

fn now() -> ClockReading {
    ClockReading { wall_ms: 1_800_000_000_000, cluster_ms: 1_800_000_000_000 }
}

fn id(term: u64, node_id: u64, index: u64) -> LogId {
    LogId::new(LeaderId { term, node_id }, index)
}

fn heartbeat(vote: Vote, previous: Option<LogId>, time: ClockReading) -> ControlRequest {
    let previous = previous.map(Into::into);
    ControlRequest::Heartbeat { vote: vote.into(), previous, committed: previous, time }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn non_member_with_the_secret_is_refused_without_disturbing_the_cluster() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let refused = cluster.nodes[0].metrics().callers_refused;
    for to in 0..3 {
        for purpose in [Purpose::Control, Purpose::Forward, Purpose::Append, Purpose::Snapshot, Purpose::Files] {
            let error = cluster.open(cluster.non_member(), to, purpose).await.err().expect("a stranger came in");
            assert!(error.to_string().contains("not a member"), "{error}");
        }
        // Impostors: a member's id with another disk, the node's own ids, and a node of another cluster.
        let me = cluster.node_ids(to);
        let other = cluster.node_ids((to + 1) % 3);
        for (from, why) in [
            (NodeIds { disk_id: 1, ..other }, "disk"),
            (me, "connect to itself"),
            (NodeIds { cluster_id: 1, ..other }, "another cluster"),
        ] {
            let error = cluster.open(from, to, Purpose::Control).await.err().expect("an impostor came in");
            assert!(error.to_string().contains(why), "{error}");
        }
        // A wrong secret, and then unknown protocol versions.
        let mut stream = TcpNetwork.connect(&cluster.addresses[to].to_string()).await.unwrap();
        let hello = Hello { protocol: PROTOCOL, purpose: Purpose::Control, from: other, to: me.node_id };
        let wrong = [Secret::new(b"quite another secret").unwrap()];
        assert!(
            handshake::run_client(&mut stream, &wrong, &UNBOUND, &hello)
                .await
                .unwrap_err()
                .to_string()
                .contains("secret")
        );
        for protocol in [2, 77, u16::MAX] {
            let mut stream = TcpNetwork.connect(&cluster.addresses[to].to_string()).await.unwrap();
            let sent = handshake::encode_hello(&Hello { protocol, ..hello }, &[7; 32]);
            stream.write_all(&sent).await.unwrap();
            assert_closes(&mut stream, 200).await;
        }
    }
    wait_for_async("refusals that are counted", async || {
        (cluster.nodes[0].metrics().callers_refused >= refused + 10).then_some(())
    })
    .await;
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removed_node_is_refused_despite_its_secret_and_disk() {
    // Use the default timings, so that the removed node has time to campaign.
    let mut cluster = TcpCluster::with_timings(3, Timings::default()).await;
    cluster.assert_writable().await;
    let removed = cluster.node_ids(2);
    cluster.nodes[0].remove(removed.node_id).await.unwrap();
    for to in 0..2 {
        for purpose in [Purpose::Control, Purpose::Forward, Purpose::Append, Purpose::Snapshot] {
            let refused = wait_for_async("a refusal", async || cluster.open(removed, to, purpose).await.err()).await;
            assert!(refused.to_string().contains("not a member"), "{refused}");
        }
        // The streams that the removed node already had open are closed too.
        let is_gone = async || (!internals::has_inbound_stream(&cluster.nodes[to], removed.node_id)).then_some(());
        wait_for_async("the end of its streams", is_gone).await;
    }
    let removed_node = cluster.nodes.pop().unwrap();
    let before = cluster.consensus_state().await;
    let request = Request::from_node(Command::Tick);
    assert!(removed_node.propose(OrganizationId(1), request).await.is_err(), "a node that was removed still sells");
    cluster.assert_unchanged_since(&before).await;
    removed_node.shutdown().await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replayed_session_is_refused() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let recorded: Vec<(String, Vec<u8>)> =
        lock(&cluster.recorder.0).iter().map(|(to, sent)| (to.clone(), lock(sent).clone())).collect();
    assert!(recorded.iter().any(|(_, sent)| sent.len() > 1_000), "sessions with frames were recorded");
    for (_, sent) in recorded.iter().filter(|(_, sent)| sent.len() >= HELLO_BYTES) {
        // Replay the session to its original recipient and to the other nodes.
        for address in &cluster.addresses {
            let mut stream = TcpStream::connect(address).await.unwrap();
            let (hello, rest) = sent.split_at(HELLO_BYTES);
            stream.write_all(hello).await.unwrap();
            let mut welcome = [0; 107];
            // The node rejects the hello or asks for a proof. The recorded proof is useless, because the node's nonce
            // is new.
            if stream.read_exact(&mut welcome).await.is_ok() {
                drop(stream.write_all(rest).await);
            }
            assert_closes(&mut stream, 200).await;
        }
    }
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn forged_and_implausible_control_requests_close_the_stream() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let (leader, me, other) = (cluster.node_ids(0).node_id, cluster.node_ids(1).node_id, cluster.node_ids(2).node_id);
    let (term, index) = (before.term, before.index);
    let last = Some(id(term, leader, index));
    let absurd = term + (1 << 40);
    let vote_request = |vote, last_log_id, is_transfer: bool| {
        VoteRequest { vote, last_log_id, leadership_transfer_from: is_transfer.then_some(vote) }.into()
    };
    let requests = [
        // If accepted, this first request would make the receiver a leader without an election.
        heartbeat(Vote::new_committed(term + 1, me), last, now()),
        heartbeat(Vote::new_committed(term + 1, leader), last, now()),
        ControlRequest::Vote(vote_request(Vote::new(term + 1, leader), last, true)),
        ControlRequest::Vote(vote_request(Vote::new_committed(term + 1, other), last, true)),
        ControlRequest::Vote(vote_request(Vote::new(absurd, other), last, true)),
        ControlRequest::Vote(vote_request(Vote::new(u64::MAX, other), last, true)),
        ControlRequest::Vote(vote_request(Vote::new(term + 1, other), Some(id(term, leader, u64::MAX)), true)),
        ControlRequest::Vote(vote_request(Vote::new(term + 1, other), Some(id(u64::MAX, leader, index)), true)),
        ControlRequest::PreVote(vote_request(Vote::new(absurd, other), last, false)),
        heartbeat(Vote::new(term, other), last, now()),
        heartbeat(Vote::new_committed(u64::MAX, other), last, now()),
        heartbeat(Vote::new_committed(term, other), Some(id(term, leader, u64::MAX)), now()),
        heartbeat(Vote::new_committed(term, other), last, ClockReading { cluster_ms: u64::MAX, ..now() }),
        ControlRequest::TransferLeader(TransferLeaderRequest::new(Vote::new_committed(term, leader), me, last).into()),
        ControlRequest::Join { cluster_id: 9 },
    ];
    for request in &requests {
        // Pose as node 2 towards node 1, which is a follower.
        let mut stream = cluster.impersonate(2, 1, Purpose::Control).await;
        stream.write_all(&request_frames(std::slice::from_ref(request))).await.unwrap();
        assert_closes(&mut stream, 0).await;
    }
    // A heartbeat from an old leader gets a response, but its clock reading is ignored.
    let time = cluster.nodes[1].now_ms();
    let mut stream = cluster.impersonate(2, 1, Purpose::Control).await;
    let old =
        heartbeat(Vote::new_committed(0, other), None, ClockReading { wall_ms: 0, cluster_ms: time + 86_400_000 });
    stream.write_all(&request_frames(&[old])).await.unwrap();
    let (kind, mut body) = FrameReader::new(stream, FRAME_BYTES_MAX).next().await.unwrap().unwrap();
    assert_eq!((kind, body.get_u64_le()), (kind::RESPONSE, 0));
    let Ok(ControlResponse::Heartbeat { result: AppendResponse::Rejected(_), .. }) =
        codec::decode::<ControlResponse>(&body)
    else {
        panic!("an old leader was obeyed");
    };
    assert!(cluster.nodes[1].now_ms() < time + 3_600_000, "a deposed leader set the clock");
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn malformed_frames_only_close_the_stream() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let framed = |kind: u8, body: &[u8]| {
        let mut frame = BytesMut::new();
        put_frame(&mut frame, kind, |buffer| buffer.put_slice(body));
        frame.to_vec()
    };
    let giant = |length: u32| [&length.to_le_bytes()[..], &[kind::REQUEST, 1, 2, 3]].concat();
    let bad = [
        giant(0),
        giant(u32::MAX),
        giant((64 << 20) + 1),
        framed(77, b"of no kind"),
        framed(kind::RESPONSE, &[0; 20]),
        framed(kind::REQUEST, b"short"),
        framed(kind::REQUEST, &[0xff; 40]),
        framed(kind::APPEND, &[0xff; 40]),
        framed(kind::SNAPSHOT_OFFER, &[0xff; 40]),
        framed(kind::SNAPSHOT_BYTES, &[1; 4_000]),
        framed(kind::REQUEST, &vec![0; 100_000]),
        framed(kind::FILE_GET, b"no hash"),
        framed(kind::FILE_PUT, &vec![7; storage::FILE_BYTES_MAX + 1_000]),
    ];
    for purpose in [Purpose::Control, Purpose::Forward, Purpose::Append, Purpose::Snapshot] {
        for bytes in &bad {
            // A forward stream responds to an unreadable request and stays open, so an invalid frame is sent after it.
            let mut stream = cluster.impersonate(2, 1, purpose).await;
            // The remote end may close before a long frame is completely written.
            drop(stream.write_all(bytes).await);
            drop(stream.write_all(&giant(u32::MAX)).await);
            assert_closes(&mut stream, 64).await;
        }
        // A truncated frame only ends the stream.
        let mut stream = cluster.impersonate(2, 1, purpose).await;
        stream.write_all(&[200, 0, 0, 0, kind::REQUEST, 1]).await.unwrap();
        stream.shutdown().await.unwrap();
        assert_closes(&mut stream, 0).await;
    }
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn undecodable_request_does_not_reach_the_log() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let mut stream = cluster.impersonate(2, 0, Purpose::Forward).await;
    let newer: [&[u8]; 3] = [&[0, 0, 250], &[], &[1, 0, 0, 0, 0]];
    for (number, request) in (0_u64..).zip(newer) {
        let mut frame = BytesMut::new();
        put_frame(&mut frame, kind::REQUEST, |buffer| {
            buffer.put_u64_le(number);
            put_forward(buffer, 7, request);
        });
        stream.write_all(&frame).await.unwrap();
    }
    let mut responses = FrameReader::new(stream, FRAME_BYTES_MAX);
    for _ in newer {
        let (_, mut body) = responses.next().await.unwrap().unwrap();
        body.advance(8);
        assert_eq!(codec::decode::<ProposalOutcome>(&body), Ok(ProposalOutcome::NotLogged));
    }
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn implausible_appends_close_the_stream() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let (leader, other) = (cluster.node_ids(0).node_id, cluster.node_ids(2).node_id);
    let (term, index) = (before.term, before.index);
    let entry = |term, index| Entry { log_id: id(term, leader, index), payload: Payload::Blank };
    let last = Some(id(term, leader, index));
    let request = |vote, prev_log_id, entries| AppendEntriesRequest { vote, prev_log_id, entries, leader_commit: None };
    let own_vote = Vote::new_committed(term, other);
    let bad = [
        request(Vote::new_committed(term, leader), last, vec![entry(term, index + 1)]),
        request(Vote::new(term, other), last, vec![entry(term, index + 1)]),
        request(own_vote, last, vec![entry(term, index + 2)]),
        request(own_vote, last, vec![entry(term, index + 1), entry(term, index + 1)]),
        request(own_vote, last, vec![entry(term + 1, index + 1)]),
        request(own_vote, last, vec![entry(term - 1, index + 1)]),
        request(own_vote, Some(id(term, leader, u64::MAX)), vec![entry(term, 0)]),
        request(own_vote, Some(id(term, leader, u64::MAX - 1)), vec![entry(term, u64::MAX)]),
        request(Vote::new_committed(u64::MAX, other), last, Vec::new()),
    ];
    for append in bad {
        let mut frame = BytesMut::new();
        put_frame(&mut frame, kind::APPEND, |buffer| put_append(buffer, &append, now()));
        let mut stream = cluster.impersonate(2, 1, Purpose::Append).await;
        stream.write_all(&frame).await.unwrap();
        assert_closes(&mut stream, 0).await;
    }
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

/// openraft's replication task can pair its old vote and entries with the commit index of a later term, if its thread
/// stalls while the node is deposed and elected again. A follower that accepted such an append would apply an
/// uncommitted entry.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_append_with_a_commit_index_of_a_later_term_is_refused() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let (sender, term, index) = (cluster.node_ids(2).node_id, before.term + 1, before.index + 1);
    let append = AppendEntriesRequest {
        vote: Vote::new_committed(term, sender),
        prev_log_id: Some(id(before.term, cluster.node_ids(0).node_id, before.index)),
        entries: vec![Entry { log_id: id(term, sender, index), payload: Payload::Blank }],
        leader_commit: Some(id(term + 2, sender, index + 1)),
    };
    let mut frame = BytesMut::new();
    put_frame(&mut frame, kind::APPEND, |buffer| put_append(buffer, &append, now()));
    let mut stream = cluster.impersonate(2, 1, Purpose::Append).await;
    stream.write_all(&frame).await.unwrap();
    assert_closes(&mut stream, 0).await;
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}

/// Offers a snapshot to node 1 and sends `file` as its contents. Returns the bytes received in response.
async fn send_snapshot(cluster: &TcpCluster, offer: &SnapshotOffer, file: &[u8]) -> Vec<u8> {
    let mut stream = cluster.impersonate(2, 1, Purpose::Snapshot).await;
    let mut frames = BytesMut::new();
    put_frame(&mut frames, kind::SNAPSHOT_OFFER, |buffer| codec::put(buffer, offer));
    for part in file.chunks(1_000) {
        put_frame(&mut frames, kind::SNAPSHOT_BYTES, |buffer| buffer.put_slice(part));
    }
    stream.write_all(&frames).await.unwrap();
    stream.shutdown().await.unwrap();
    let mut received = Vec::new();
    timeout(WAIT_TIMEOUT, stream.read_to_end(&mut received)).await.expect("the stream ends").unwrap();
    received
}

/// Whether any of the frames says that the snapshot is installed.
fn is_installed(received: Vec<u8>) -> bool {
    let mut rest = Bytes::from(received);
    while rest.len() > 4 {
        let length = rest.get_u32_le() as usize;
        if rest[0] == kind::SNAPSHOT_DONE {
            return true;
        }
        rest.advance(length);
    }
    false
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invalid_snapshots_are_refused() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let other = cluster.node_ids(2).node_id;
    // A valid snapshot file of the cluster's own state.
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("backup");
    cluster.nodes[1].detach().write(&file).unwrap();
    let snapshot = std::fs::read(&file).unwrap();
    let leader = Vote::new_committed(before.term, cluster.node_ids(0).node_id);
    let own_vote = Vote::new_committed(before.term, other);
    let make_offer = |vote: Vote, id: &str, bytes| SnapshotOffer { vote: vote.into(), id: id.to_owned(), bytes };
    let mut damaged = snapshot.clone();
    damaged[snapshot.len() / 2] ^= 1;
    let len = snapshot.len() as u64;
    for (offered, bytes) in [
        (make_offer(leader, "9-1-1-00000001", len), &snapshot[..]),
        (make_offer(Vote::new_committed(u64::MAX, other), "9-1-1-00000002", len), &snapshot[..]),
        (make_offer(own_vote, "../../node.id", len), &snapshot[..]),
        (make_offer(own_vote, "", len), &snapshot[..]),
        (make_offer(own_vote, "9-1-1-00000003", 1 << 63), &snapshot[..]),
        (make_offer(own_vote, "9-1-1-00000004", u64::MAX), &snapshot[..]),
        (make_offer(own_vote, "9-1-1-00000005", 0), &[][..]),
        (make_offer(own_vote, "9-1-1-00000006", len), &damaged[..]),
        (make_offer(own_vote, "9-1-1-00000007", len), &snapshot[..snapshot.len() - 9]),
        (make_offer(own_vote, "9-1-1-00000008", len - 5), &snapshot[..]),
    ] {
        let received = send_snapshot(&cluster, &offered, bytes).await;
        // If an offer's vote is no higher than the receiver's, the receiver may send `SNAPSHOT_DONE` with its own vote
        // without installing anything.
        assert!(!is_installed(received) || Vote::from(offered.vote) == own_vote, "{}", offered.id);
    }
    cluster.assert_unchanged_since(&before).await;
    cluster.shutdown().await;
}
