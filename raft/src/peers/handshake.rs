//! The handshake in which two nodes check each other's protocol version, cluster and node ids, and knowledge of the
//! cluster secret. It runs on top of TLS, and the proofs are bound to the TLS connection so that they cannot be
//! relayed.
//!
//! 1. The client sends a hello.
//! 2. The server sends a welcome with its proof, or an error message.
//! 3. The client sends its proof.
//! 4. The server accepts, or sends an error message.
//!
//! Both proofs are HMAC-SHA-256 under the cluster secret, over a role, the channel binding and the transcript so far,
//! so neither can be reflected or replayed.
//!
//! During a secret rotation, a node may know several secrets. The end of the client's nonce is a hint that identifies
//! the client's secret to a server that knows it too. Both proofs then use that secret.
//!
//! On a set-up stream, the key of a join token takes the place of the cluster secret (see `setup`).

use std::io;

use bytes::{Buf, BufMut};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

use crate::network::Stream;
use crate::options::Secret;
use crate::peers::refusals::Refusal;
use crate::peers::tls::ChannelBinding;
use crate::runtime::random;

/// The version of the peer protocol. Peers with the previous version are accepted too, for rolling upgrades.
pub const PROTOCOL: u16 = 1;
const MAGIC: [u8; 8] = *b"usherpr\n";
pub const HELLO_BYTES: usize = 8 + 2 + 1 + 16 + 8 + 16 + 8 + 32;
const WELCOME_BYTES: usize = 16 + 8 + 16 + 32 + 32;
const PROOF_BYTES: usize = 32;
/// The length of the hint at the end of the client's nonce.
const HINT_BYTES: usize = 8;
const OK: u8 = 0;
const REFUSED: u8 = 1;
const ERROR_BYTES_MAX: usize = 512;
pub(crate) const SERVER_UNPROVEN: &str =
    "the other node does not know the cluster secret, or somebody is intercepting the connection";

/// What a stream is for. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    /// Votes, heartbeats, read indexes and membership changes.
    Control,
    /// Requests that a follower forwards to the leader.
    Forward,
    /// Replication of log entries.
    Append,
    /// A snapshot for a node that is too far behind to catch up from the log.
    Snapshot,
    /// Asking a node that has no cluster to join this one.
    Join,
    /// Files that the state references.
    Files,
    /// One request from a new machine that has a join token.
    Setup,
}

impl Purpose {
    const ALL: [Self; 7] =
        [Self::Control, Self::Forward, Self::Append, Self::Snapshot, Self::Join, Self::Files, Self::Setup];

    fn code(self) -> u8 {
        match self {
            Self::Control => 1,
            Self::Forward => 2,
            Self::Append => 3,
            Self::Snapshot => 4,
            Self::Join => 5,
            Self::Files => 6,
            Self::Setup => 7,
        }
    }
}

/// The ids that a node presents to its peers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct NodeIds {
    /// 0 before the node has joined.
    pub cluster_id: u128,
    /// 0 before the node has joined.
    pub node_id: u64,
    /// 0 before the node has joined.
    pub disk_id: u128,
}

/// What the client learns about the server in a handshake.
#[derive(Debug, Clone, Copy)]
pub struct ServerInfo {
    pub ids: NodeIds,
    /// Whether the server proved that it knows the client's newest secret.
    pub knows_newest: bool,
}

/// The client's first message.
#[derive(Debug, Clone, Copy)]
pub struct Hello {
    pub protocol: u16,
    pub purpose: Purpose,
    pub from: NodeIds,
    /// The id of the node that the client wants to reach; 0 if unknown. On a set-up stream, the time at which the
    /// join token expires, in seconds since 1970.
    pub to: u64,
}

fn nonce() -> io::Result<[u8; 32]> {
    let mut bytes = [0; 32];
    random::fill(&mut bytes)?;
    Ok(bytes)
}

fn permission_denied(why: &str) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, why.to_owned())
}

fn transcript_mac(
    secret: &Secret,
    role: &[u8],
    binding: &ChannelBinding,
    transcript: &[&[u8]],
) -> io::Result<Hmac<Sha256>> {
    let mut mac = Hmac::<Sha256>::new_from_slice(secret.bytes()).map_err(io::Error::other)?;
    mac.update(role);
    mac.update(binding);
    for part in transcript {
        mac.update(part);
    }
    Ok(mac)
}

/// A short MAC that identifies the client's secret to nodes that know that secret. To anyone else, the MAC looks as
/// random as the rest of the nonce.
fn hint(secret: &Secret, binding: &ChannelBinding, transcript: &[u8]) -> io::Result<[u8; HINT_BYTES]> {
    let before = transcript.get(..HELLO_BYTES - HINT_BYTES).unwrap_or_default();
    let hash = transcript_mac(secret, b"usher hint", binding, &[before])?.finalize().into_bytes();
    Ok(hash.first_chunk().copied().unwrap_or_default())
}

/// Selects the accepted secret that matches the client's hint. If none matches, the newest is returned, with which
/// the client's proof then fails.
fn select_secret<'a>(
    secrets: &'a [Secret],
    binding: &ChannelBinding,
    transcript: &[u8; HELLO_BYTES],
) -> io::Result<&'a Secret> {
    for secret in secrets {
        if transcript.ends_with(&hint(secret, binding, transcript)?) {
            return Ok(secret);
        }
    }
    secrets.first().ok_or_else(|| io::Error::other("this node has no secret"))
}

pub fn encode_hello(hello: &Hello, nonce: &[u8; 32]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(HELLO_BYTES);
    bytes.put_slice(&MAGIC);
    bytes.put_u16_le(hello.protocol);
    bytes.put_u8(hello.purpose.code());
    bytes.put_u128_le(hello.from.cluster_id);
    bytes.put_u64_le(hello.from.node_id);
    bytes.put_u128_le(hello.from.disk_id);
    bytes.put_u64_le(hello.to);
    bytes.put_slice(nonce);
    bytes
}

fn decode_hello(bytes: &[u8; HELLO_BYTES]) -> Option<Hello> {
    let mut rest = bytes.strip_prefix(&MAGIC)?;
    let protocol = rest.get_u16_le();
    let code = rest.get_u8();
    let from = NodeIds { cluster_id: rest.get_u128_le(), node_id: rest.get_u64_le(), disk_id: rest.get_u128_le() };
    let to = rest.get_u64_le();
    let purpose = Purpose::ALL.into_iter().find(|p| p.code() == code)?;
    Some(Hello { protocol, purpose, from, to })
}

async fn send_error(io: &mut (impl AsyncWrite + Unpin), why: &str) -> io::Result<()> {
    let text = why.as_bytes().get(..why.len().min(ERROR_BYTES_MAX)).unwrap_or_default();
    let mut bytes = vec![REFUSED];
    bytes.put_u16_le(PROTOCOL);
    bytes.put_u16_le(text.len() as u16);
    bytes.put_slice(text);
    io.write_all(&bytes).await?;
    io.flush().await
}

async fn read_verdict(io: &mut (impl AsyncRead + Unpin)) -> io::Result<u16> {
    let mut head = [0; 3];
    io.read_exact(&mut head).await?;
    let [status, a, b] = head;
    let protocol = u16::from_le_bytes([a, b]);
    if status == OK {
        return Ok(protocol);
    }
    if status != REFUSED {
        return Err(permission_denied("the other end does not respond like an Usher node"));
    }
    let length = usize::from(io.read_u16_le().await?).min(ERROR_BYTES_MAX);
    let mut text = vec![0; length];
    io.read_exact(&mut text).await?;
    Err(permission_denied(&format!("the other node refused: {}", String::from_utf8_lossy(&text))))
}

/// Runs the client side. `secrets` are the accepted secrets, newest first.
pub async fn run_client(
    io: &mut Stream,
    secrets: &[Secret],
    binding: &ChannelBinding,
    hello: &Hello,
) -> io::Result<ServerInfo> {
    let mut transcript = encode_hello(hello, &nonce()?);
    if let (Some(newest), Some(at)) = (secrets.first(), transcript.len().checked_sub(HINT_BYTES)) {
        let hint = hint(newest, binding, &transcript)?;
        transcript.truncate(at);
        transcript.put_slice(&hint);
    }
    io.write_all(&transcript).await?;
    io.flush().await?;
    let protocol = read_verdict(io).await?;
    if !is_supported(protocol) {
        return Err(permission_denied(&format!("the other node uses protocol {protocol}, this one uses {PROTOCOL}")));
    }
    let mut welcome = [0; WELCOME_BYTES];
    io.read_exact(&mut welcome).await?;
    let (welcome_fields, proof) = welcome.split_at(WELCOME_BYTES - PROOF_BYTES);
    let mut proven = None;
    for (nth, secret) in secrets.iter().enumerate() {
        // `verify_slice` compares in constant time.
        if transcript_mac(secret, b"usher answerer", binding, &[&transcript, welcome_fields])?
            .verify_slice(proof)
            .is_ok()
        {
            proven = Some((nth, secret));
            break;
        }
    }
    let (nth, secret) = proven.ok_or_else(|| permission_denied(SERVER_UNPROVEN))?;
    let client_proof =
        transcript_mac(secret, b"usher caller", binding, &[&transcript, &welcome])?.finalize().into_bytes();
    io.write_all(&client_proof).await?;
    io.flush().await?;
    read_verdict(io).await?;
    let mut welcome_fields = welcome_fields;
    let ids = NodeIds {
        cluster_id: welcome_fields.get_u128_le(),
        node_id: welcome_fields.get_u64_le(),
        disk_id: welcome_fields.get_u128_le(),
    };
    Ok(ServerInfo { ids, knows_newest: nth == 0 })
}

/// Whether `protocol` is the current peer protocol version or the one before.
pub fn is_supported(protocol: u16) -> bool {
    protocol == PROTOCOL || protocol.checked_add(1) == Some(PROTOCOL)
}

/// Runs the server side, and returns the client's hello once the client is authenticated. `secrets` are the accepted
/// secrets, newest first. `admit` decides whether the client may connect. It runs before the client's proof is checked,
/// so its error message must not reveal anything secret.
pub async fn run_server(
    io: &mut Stream,
    secrets: &[Secret],
    binding: &ChannelBinding,
    me: NodeIds,
    admit: impl FnOnce(&Hello) -> Result<(), Refusal>,
) -> io::Result<Hello> {
    run_server_with(io, binding, me, |hello| admit(hello).map(|()| secrets.to_vec())).await
}

/// Like [`run_server`], but `admit` also chooses the accepted secrets.
pub(crate) async fn run_server_with(
    io: &mut Stream,
    binding: &ChannelBinding,
    me: NodeIds,
    admit: impl FnOnce(&Hello) -> Result<Vec<Secret>, Refusal>,
) -> io::Result<Hello> {
    let mut transcript = [0; HELLO_BYTES];
    io.read_exact(&mut transcript).await?;
    let hello = decode_hello(&transcript).ok_or_else(|| permission_denied("not an Usher node"))?;
    let verdict = if is_supported(hello.protocol) { admit(&hello) } else { Err(Refusal::Protocol(hello.protocol)) };
    let secrets = match verdict.map_err(|refusal| refusal.to_string()) {
        Ok(secrets) => secrets,
        Err(why) => {
            send_error(io, &why).await?;
            return Err(permission_denied(&why));
        }
    };
    let secret = select_secret(&secrets, binding, &transcript)?;
    // Anybody can ask for a set-up stream, and the cluster's id is half of what a thief of the secret needs.
    let me = if hello.purpose == Purpose::Setup { NodeIds::default() } else { me };
    let mut welcome = Vec::with_capacity(3 + WELCOME_BYTES);
    welcome.put_u128_le(me.cluster_id);
    welcome.put_u64_le(me.node_id);
    welcome.put_u128_le(me.disk_id);
    welcome.put_slice(&nonce()?);
    let proof = transcript_mac(secret, b"usher answerer", binding, &[&transcript, &welcome])?.finalize().into_bytes();
    welcome.put_slice(&proof);
    let mut bytes = vec![OK];
    bytes.put_u16_le(PROTOCOL);
    bytes.put_slice(&welcome);
    io.write_all(&bytes).await?;
    io.flush().await?;
    let mut proof = [0; PROOF_BYTES];
    io.read_exact(&mut proof).await?;
    if transcript_mac(secret, b"usher caller", binding, &[&transcript, &welcome])?.verify_slice(&proof).is_err() {
        let why = "the caller does not know the cluster secret, or somebody is intercepting the connection";
        send_error(io, why).await?;
        return Err(permission_denied(why));
    }
    let mut bytes = vec![OK];
    bytes.put_u16_le(PROTOCOL);
    io.write_all(&bytes).await?;
    io.flush().await?;
    Ok(hello)
}
