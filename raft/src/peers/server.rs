//! The server side of peer streams: authenticates callers and handles their requests.

use std::collections::VecDeque;
use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use booking::Request;
use bytes::{Buf, BufMut};
use openraft::raft::AppendEntriesRequest;
use tokio::time::Instant;

use crate::command_result::ProposalOutcome;
use crate::encoding::codec;
use crate::error::Error;
use crate::network::{Listener, Stream};
use crate::node::{Node, increment};
use crate::peers::frame::{CONTROL_FRAME_BYTES_MAX, FrameReader, Outbox, kind, protocol_error};
use crate::peers::handshake::{self, Hello, Purpose};
use crate::peers::message::{ControlRequest, ControlResponse, get_forward};
use crate::peers::refusals::Refusal;
use crate::peers::tls::{self, CallerCertificate, UNBOUND};
use crate::peers::unproven::PendingHandshakes;
use crate::peers::{append, file_stream, plausible, setup, snapshot_stream};
use crate::requests::overload::AdmissionClass;
use crate::requests::proposer::{QueuedRequest, ReplyTo};
use crate::runtime::sync::lock;

/// A control stream with more pending requests than this is closed. A real peer sends about 20 per second, and gives up
/// after 2 s of silence.
const PENDING_REQUESTS_MAX: usize = 1_024;
/// Maximum frame size on a forward stream: the request, plus room for the kind, id and tenant key.
const FORWARD_BYTES_MAX: usize = codec::REQUEST_BYTES_MAX + 64;
/// Maximum number of streams from callers that this node does not know as members. Such callers are admitted because
/// this node may have missed their addition. Above the limit, their streams are closed.
const NON_MEMBER_STREAMS_MAX: usize = 64;
/// Minimum interval between log lines about rejected connections.
const LOG_INTERVAL: Duration = Duration::from_secs(1);
/// Minimum interval between identical log lines, because a removed node keeps reconnecting.
const LOG_REPEAT_INTERVAL: Duration = Duration::from_hours(1);
/// How many distinct log messages are remembered in order to suppress repeats.
const RECENT_MESSAGES_MAX: usize = 16;

/// Accepts streams until the node stops.
pub(crate) async fn serve(node: Arc<Node>, mut listener: Box<dyn Listener>) {
    let handshakes = PendingHandshakes::default();
    let rejection_log = Arc::new(Mutex::new(RejectionLog::default()));
    loop {
        match listener.accept().await {
            Ok((stream, from)) => {
                let (slot, rejection_log) = (handshakes.enter(), Arc::clone(&rejection_log));
                let tasks = node.tasks.clone();
                let node = Arc::clone(&node);
                tasks.spawn(async move {
                    match slot.run(authenticate(&node, stream)).await {
                        Ok((stream, hello)) => start_serving(&node, stream, hello, from),
                        Err(error) => {
                            increment(&node.counters.callers_refused);
                            lock(&rejection_log).log(&error, &from);
                        }
                    }
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                // Most likely out of file descriptors, so wait for other connections to close.
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        }
    }
}

/// Logs rejected connections with a rate limit, because anyone who can connect could otherwise fill the disk.
#[derive(Default)]
pub struct RejectionLog {
    last: Option<Instant>,
    recent: VecDeque<(String, Instant)>,
    /// Rejections that were not logged since the last line.
    suppressed: u64,
}

impl RejectionLog {
    fn log(&mut self, error: &io::Error, from: &str) {
        // A node that restarts, or gives up waiting, hangs up in the middle of a handshake.
        if tls::is_hang_up(error) {
            tracing::debug!(%error, from, "a caller hung up");
        } else if self.should_log(error.to_string(), Instant::now()) {
            let others = std::mem::take(&mut self.suppressed);
            tracing::warn!(%error, from, others, "refused a connection");
        } else {
            self.suppressed += 1;
        }
    }

    pub fn should_log(&mut self, message: String, now: Instant) -> bool {
        self.recent.retain(|(_, at)| now - *at < LOG_REPEAT_INTERVAL);
        if self.last.is_some_and(|last| now - last < LOG_INTERVAL)
            || self.recent.iter().any(|(logged, _)| *logged == message)
        {
            return false;
        }
        self.last = Some(now);
        self.recent.push_back((message, now));
        if self.recent.len() > RECENT_MESSAGES_MAX {
            self.recent.pop_front();
        }
        true
    }
}

/// Spawns the task that serves an authenticated caller's stream, and registers it in `Node::inbound`.
fn start_serving(node: &Arc<Node>, stream: Stream, hello: Hello, from: String) {
    let (peer, purpose) = (hello.from.node_id, hello.purpose);
    let task = {
        let node = Arc::clone(node);
        async move {
            if let Err(error) = serve_stream(&node, stream, hello, &from).await {
                if error.kind() == io::ErrorKind::InvalidData {
                    tracing::warn!(%error, from, peer, "the stream from a node was interrupted");
                } else if purpose == Purpose::Snapshot && error.kind() == io::ErrorKind::Other {
                    // This is a problem with this node's disk, not the network. The node stays behind until an operator
                    // acts.
                    tracing::warn!(%error, peer, "cannot accept a snapshot");
                } else {
                    tracing::debug!(%error, from, "the stream from a node ended");
                }
            }
        }
    };
    // The caller is no peer: the ids in its hello mean nothing, and must not close the stream of another machine.
    if purpose == Purpose::Setup {
        node.tasks.spawn(task);
        return;
    }
    let task = node.tasks.scoped(task);
    let mut inbound = lock(&node.inbound);
    // A peer has one stream per purpose. Inserting the new task closes the peer's older stream, which may be dead
    // without this node having noticed.
    inbound.insert((peer, purpose), task);
    let is_non_member = |id: u64| id != peer && node.peer(id).is_none();
    if inbound.len() > NON_MEMBER_STREAMS_MAX
        && inbound.keys().filter(|(id, _)| is_non_member(*id)).count() > NON_MEMBER_STREAMS_MAX
    {
        inbound.retain(|(id, _), _| !is_non_member(*id));
    }
}

async fn authenticate(node: &Arc<Node>, stream: Stream) -> io::Result<(Stream, Hello)> {
    let (mut stream, binding, certificate) = match &node.tls {
        Some(tls) => tls.accept(stream).await?,
        None => (stream, UNBOUND, None),
    };
    let admit = |hello: &Hello| {
        if let Some(why) = node.damaged.get() {
            return Err(Refusal::Damaged(why.clone()));
        }
        if hello.purpose == Purpose::Setup {
            return setup::admit(node, hello).map(|secret| vec![secret]);
        }
        admit(node, hello, certificate.as_ref()).map(|()| node.secrets.accepted())
    };
    let hello = handshake::run_server_with(&mut stream, &binding, node.own_ids(), admit).await?;
    Ok((stream, hello))
}

fn admit(node: &Node, hello: &Hello, certificate: Option<&CallerCertificate>) -> Result<(), Refusal> {
    let me = node.own_ids();
    if hello.purpose == Purpose::Join {
        return if me.cluster_id == 0 || me.cluster_id == hello.from.cluster_id {
            Ok(())
        } else {
            Err(Refusal::OtherCluster)
        };
    }
    if me.cluster_id == 0 {
        return Err(Refusal::NotJoined);
    }
    if me.cluster_id != hello.from.cluster_id {
        return Err(Refusal::OtherCluster);
    }
    if hello.to != me.node_id {
        return Err(Refusal::OtherNode);
    }
    if hello.from.node_id == me.node_id {
        return Err(Refusal::Itself);
    }
    if let Some(peer) = node.peer(hello.from.node_id) {
        if peer.disk_id != hello.from.disk_id {
            return Err(Refusal::OtherDisk);
        }
        if certificate.is_some_and(|c| !c.is_valid_for(&peer.address)) {
            return Err(Refusal::Certificate);
        }
    } else if node.knows_current_membership() {
        return Err(Refusal::NotAMember);
    }
    Ok(())
}

async fn serve_stream(node: &Arc<Node>, stream: Stream, hello: Hello, from: &str) -> io::Result<()> {
    let caller = hello.from.node_id;
    match hello.purpose {
        Purpose::Join | Purpose::Control => serve_control(node, stream, caller, hello.purpose == Purpose::Join).await,
        Purpose::Forward => serve_forward(node, stream).await,
        Purpose::Append => {
            node.wait_for_rollback_check().await.map_err(not_participating)?;
            let core = node.core.get().ok_or_else(|| protocol_error("this node is not ready"))?;
            let served = append::serve(node, core.raft.clone(), caller, stream).await;
            node.tasks.spawn(crate::node::failover::check_leader(Arc::clone(node), caller));
            served
        }
        Purpose::Snapshot => {
            node.wait_for_rollback_check().await.map_err(not_participating)?;
            snapshot_stream::receive(node, caller, stream).await
        }
        Purpose::Files => file_stream::serve(node, stream).await,
        Purpose::Setup => setup::serve(node, stream, from.to_owned()).await,
    }
}

fn not_participating(why: Refusal) -> io::Error {
    io::Error::new(io::ErrorKind::NotConnected, why)
}

/// Serves control requests concurrently, responding in the order in which they finish.
async fn serve_control(node: &Arc<Node>, stream: Stream, caller: u64, joining: bool) -> io::Result<()> {
    let (reader, writer) = tokio::io::split(stream);
    let outbox = Arc::new(Outbox::default());
    let _writing = spawn_writer(node, &outbox, writer);
    let mut frames = FrameReader::new(reader, CONTROL_FRAME_BYTES_MAX);
    let pending = Arc::new(AtomicUsize::new(0));
    while let Some((kind, mut body)) = frames.next().await? {
        if kind != kind::REQUEST || body.len() < 8 {
            return Err(protocol_error("a question was expected"));
        }
        let id = body.get_u64_le();
        let message: ControlRequest = codec::decode(&body)?;
        if joining != matches!(message, ControlRequest::Join { .. }) {
            return Err(protocol_error("this question does not belong on this stream"));
        }
        plausible::control_request(node, caller, &message)?;
        if pending.fetch_add(1, Ordering::Relaxed) >= PENDING_REQUESTS_MAX {
            return Err(protocol_error("too many questions at once"));
        }
        let (tasks, node, outbox) = (node.tasks.clone(), Arc::clone(node), Arc::clone(&outbox));
        let pending = Arc::clone(&pending);
        tasks.spawn(async move {
            let reply =
                handle_request(&node, message).await.unwrap_or_else(|why| ControlResponse::Refused(why.to_string()));
            outbox.push(kind::RESPONSE, |frame| {
                frame.put_u64_le(id);
                codec::put(frame, &reply);
            });
            pending.fetch_sub(1, Ordering::Relaxed);
        });
    }
    Ok(())
}

fn spawn_writer(
    node: &Arc<Node>,
    outbox: &Arc<Outbox>,
    writer: impl tokio::io::AsyncWrite + Unpin + Send + 'static,
) -> crate::runtime::ScopedTask {
    let outbox = Arc::clone(outbox);
    node.tasks.scoped(async move {
        drop(outbox.write_to(writer).await);
        outbox.close();
    })
}

/// Serves requests that followers forward. All requests that are already buffered are queued before proposing, so that
/// they can share a log entry.
async fn serve_forward(node: &Arc<Node>, stream: Stream) -> io::Result<()> {
    let (reader, writer) = tokio::io::split(stream);
    let outbox = Arc::new(Outbox::default());
    let _writing = spawn_writer(node, &outbox, writer);
    let mut frames = FrameReader::new(reader, FORWARD_BYTES_MAX);
    while let Some(mut frame) = frames.next().await? {
        // A leader that hears no majority must not log requests, because their outcome would stay unknown.
        let can_commit = node.leader_seems_alive();
        loop {
            let (kind, mut body) = frame;
            if kind != kind::REQUEST || body.len() < 8 {
                return Err(protocol_error("a request was expected"));
            }
            let id = body.get_u64_le();
            let (tenant, bytes) = get_forward(body)?;
            let reply = ReplyTo::Peer(Arc::clone(&outbox), id);
            // Every node must be able to apply a logged request, so decode it here instead of trusting the peer.
            match codec::decode::<Request>(&bytes) {
                Ok(_) if !can_commit => reply.send(ProposalOutcome::NotLogged),
                Ok(request) => {
                    let (weight, class) = (request.command.weight(), AdmissionClass::from_request(&request));
                    node.proposer.push(QueuedRequest { tenant, weight, class, bytes, reply });
                }
                Err(error) => {
                    tracing::warn!(%error, "a node forwarded a request that this program does not understand");
                    reply.send(ProposalOutcome::NotLogged);
                }
            }
            match frames.next_buffered()? {
                Some(next) => frame = next,
                None => break,
            }
        }
        node.proposer.pump().await;
    }
    Ok(())
}

async fn handle_request(node: &Arc<Node>, message: ControlRequest) -> Result<ControlResponse, Refusal> {
    if let ControlRequest::Join { cluster_id } = message {
        let identity = node.join(cluster_id).await.map_err(Refusal::failed)?;
        let public_url = node.options.public_url.clone();
        let rules_version = node.options.rules_version;
        return Ok(ControlResponse::Joined {
            node_id: identity.node_id,
            disk_id: identity.disk_id,
            public_url,
            rules_version,
        });
    }
    let raft = &node.core.get().ok_or(Refusal::NotReady)?.raft;
    match message {
        ControlRequest::Vote(request) => {
            node.wait_for_rollback_check().await?;
            raft.vote(request.for_voter(node.vote()))
                .await
                .map(|response| ControlResponse::Vote(response.into()))
                .map_err(Refusal::failed)
        }
        ControlRequest::PreVote(request) => {
            node.wait_for_rollback_check().await?;
            raft.pre_vote(request.for_voter(node.vote()))
                .await
                .map(|response| ControlResponse::Vote(response.into()))
                .map_err(Refusal::failed)
        }
        ControlRequest::Heartbeat { vote, previous, committed, time } => {
            node.wait_for_rollback_check().await?;
            let (vote, previous, committed) = (vote.into(), previous.map(Into::into), committed.map(Into::into));
            node.record_leader_contact(&vote, time);
            let request =
                AppendEntriesRequest { vote, prev_log_id: previous, entries: Vec::new(), leader_commit: committed };
            let result = raft.append_entries(request).await.map_err(Refusal::failed)?;
            if let (Ok(_), Some(committed)) = (&result, committed) {
                node.rollback_check.record_progress(vote.leader_id.node_id, committed.index);
            }
            Ok(ControlResponse::Heartbeat { result: result.into(), time: node.time.reading() })
        }
        ControlRequest::ReadIndex => match node.read_index_as_leader().await {
            Ok(index) => Ok(ControlResponse::Index(index)),
            Err(_) => Ok(ControlResponse::NotLeader),
        },
        ControlRequest::TransferLeader(request) => {
            node.wait_for_rollback_check().await?;
            let response = raft.handle_transfer_leader(request.into()).await.map_err(Refusal::failed)?;
            Ok(ControlResponse::Transfer(response.into()))
        }
        ControlRequest::Change(change) => match node.change_as_leader(change).await {
            Ok(Some(id)) => Ok(ControlResponse::Changed(id)),
            Err(Error::Membership(why)) => Ok(ControlResponse::Refused(why)),
            // After any other error the change may have been made, so the caller has to ask again.
            Ok(None) | Err(_) => Ok(ControlResponse::NotLeader),
        },
        ControlRequest::Members => Ok(ControlResponse::Members(node.members_with_committed_progress())),
        ControlRequest::LastLog => Ok(ControlResponse::LastLog(node.last_log().map(Into::into))),
        ControlRequest::Rules => Ok(ControlResponse::Rules(node.options.rules_version)),
        ControlRequest::MissingFiles { applied } => {
            let wait = raft.wait(Some(Duration::from_secs(1)));
            wait.applied_index_at_least(Some(applied), "counting segments").await.map_err(Refusal::failed)?;
            node.missing_files().await.map(ControlResponse::MissingFiles).map_err(Refusal::failed)
        }
        ControlRequest::App(query) => {
            let handler = node.app_handler.get().ok_or(Refusal::NoHandler)?;
            Ok(ControlResponse::App(handler(&query)))
        }
        ControlRequest::Join { .. } => Err(Refusal::AlreadyJoined),
    }
}
