//! How two nodes make sure of each other: versions, cluster, node ids, and that both know the secret.
//! Not encryption: that is TLS below it, whose connection the proofs name, so that nobody can pass them on to another.
//!
//! hello (caller) → welcome with proof, or a refusal in words → proof (caller) → accepted, or a refusal in words.
//! Both proofs are HMAC-SHA-256 over the connection's binding and everything said before, keyed with the cluster secret
//! and a role, so neither can be reflected or replayed.
//!
//! While the cluster gets a new secret, a node may know several. The end of the caller's nonce tells whoever knows it which one
//! the caller has, so that the answerer proves that one; the caller's proof is of the same.

use std::io;

use bytes::{Buf, BufMut};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

use crate::network::Stream;
use crate::options::Secret;
use crate::peers::tls::Binding;
use crate::random;

/// The peer protocol that this version speaks; it accepts the one before as well.
pub const PROTOCOL: u16 = 1;
const MAGIC: [u8; 8] = *b"usherpr\n";
pub const HELLO_BYTES: usize = 8 + 2 + 1 + 16 + 8 + 16 + 8 + 32;
const WELCOME_BYTES: usize = 16 + 8 + 16 + 32 + 32;
const PROOF_BYTES: usize = 32;
/// Last bytes of the caller's nonce.
const HINT_BYTES: usize = 8;
const OK: u8 = 0;
const REFUSED: u8 = 1;
const REFUSAL_BYTES_MAX: usize = 512;

/// What a stream is for. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    /// Votes, heartbeats, read indexes, administration.
    Control,
    /// Requests for the leader.
    Forward,
    /// The log.
    Append,
    /// A snapshot.
    Snapshot,
    /// Asking a node without a cluster to join.
    Join,
    /// Files that the state names.
    Files,
}

impl Purpose {
    const ALL: [Self; 6] = [Self::Control, Self::Forward, Self::Append, Self::Snapshot, Self::Join, Self::Files];

    fn code(self) -> u8 {
        match self {
            Self::Control => 1,
            Self::Forward => 2,
            Self::Append => 3,
            Self::Snapshot => 4,
            Self::Join => 5,
            Self::Files => 6,
        }
    }
}

/// Who a node is, towards its peers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Party {
    /// 0 before it joined.
    pub cluster_id: u128,
    /// 0 before it joined.
    pub node_id: u64,
    /// 0 before it joined.
    pub disk_id: u128,
}

/// Who answered.
#[derive(Debug, Clone, Copy)]
pub struct Met {
    pub party: Party,
    /// Whether it proved that it knows the caller's newest secret.
    pub knows_newest: bool,
}

/// What a caller says first.
#[derive(Debug, Clone, Copy)]
pub struct Hello {
    pub protocol: u16,
    pub purpose: Purpose,
    pub from: Party,
    /// The node it means to reach; 0 if it does not know.
    pub to: u64,
}

fn nonce() -> io::Result<[u8; 32]> {
    let mut bytes = [0; 32];
    random::fill(&mut bytes)?;
    Ok(bytes)
}

fn refused(why: &str) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, why.to_owned())
}

fn keyed(secret: &Secret, role: &[u8], binding: &Binding, said: &[&[u8]]) -> io::Result<Hmac<Sha256>> {
    let mut mac = Hmac::<Sha256>::new_from_slice(secret.bytes()).map_err(io::Error::other)?;
    mac.update(role);
    mac.update(binding);
    for part in said {
        mac.update(part);
    }
    Ok(mac)
}

/// What tells those who know the secret that the caller has it, too, and to all others is as random as the rest of the nonce.
fn hint(secret: &Secret, binding: &Binding, said: &[u8]) -> io::Result<[u8; HINT_BYTES]> {
    let before = said.get(..HELLO_BYTES - HINT_BYTES).unwrap_or_default();
    let hash = keyed(secret, b"usher hint", binding, &[before])?.finalize().into_bytes();
    Ok(hash.first_chunk().copied().unwrap_or_default())
}

/// The secret that a caller has, of those that are accepted. A program that gives no hint has the one that was in use before.
pub fn meant<'a>(secrets: &'a [Secret], binding: &Binding, said: &[u8; HELLO_BYTES]) -> io::Result<&'a Secret> {
    for secret in secrets {
        if said.ends_with(&hint(secret, binding, said)?) {
            return Ok(secret);
        }
    }
    secrets.get(1).or(secrets.first()).ok_or_else(|| io::Error::other("this node has no secret"))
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
    let from = Party { cluster_id: rest.get_u128_le(), node_id: rest.get_u64_le(), disk_id: rest.get_u128_le() };
    let to = rest.get_u64_le();
    let purpose = Purpose::ALL.into_iter().find(|p| p.code() == code)?;
    Some(Hello { protocol, purpose, from, to })
}

async fn refuse(io: &mut (impl AsyncWrite + Unpin), why: &str) -> io::Result<()> {
    let text = why.as_bytes().get(..why.len().min(REFUSAL_BYTES_MAX)).unwrap_or_default();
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
        return Err(refused("the other end does not respond like an Usher node"));
    }
    let length = usize::from(io.read_u16_le().await?).min(REFUSAL_BYTES_MAX);
    let mut text = vec![0; length];
    io.read_exact(&mut text).await?;
    Err(refused(&format!("the other node refused: {}", String::from_utf8_lossy(&text))))
}

/// The caller's side, with the secrets that it accepts, the newest first. Returns who answered.
pub async fn call(io: &mut Stream, secrets: &[Secret], binding: &Binding, hello: &Hello) -> io::Result<Met> {
    let mut said = encode_hello(hello, &nonce()?);
    if let (Some(newest), Some(at)) = (secrets.first(), said.len().checked_sub(HINT_BYTES)) {
        let hint = hint(newest, binding, &said)?;
        said.truncate(at);
        said.put_slice(&hint);
    }
    io.write_all(&said).await?;
    io.flush().await?;
    let protocol = read_verdict(io).await?;
    if !spoken(protocol) {
        return Err(refused(&format!("the other node uses protocol {protocol}, this one uses {PROTOCOL}")));
    }
    let mut welcome = [0; WELCOME_BYTES];
    io.read_exact(&mut welcome).await?;
    let (open, proof) = welcome.split_at(WELCOME_BYTES - PROOF_BYTES);
    let mut proven = None;
    for (nth, secret) in secrets.iter().enumerate() {
        // `verify_slice` takes the same time whatever differs.
        if keyed(secret, b"usher answerer", binding, &[&said, open])?.verify_slice(proof).is_ok() {
            proven = Some((nth, secret));
            break;
        }
    }
    let (nth, secret) = proven.ok_or_else(|| {
        refused("the other node does not know the cluster secret, or somebody is intercepting the connection")
    })?;
    let mine = keyed(secret, b"usher caller", binding, &[&said, &welcome])?.finalize().into_bytes();
    io.write_all(&mine).await?;
    io.flush().await?;
    read_verdict(io).await?;
    let mut open = open;
    let party = Party { cluster_id: open.get_u128_le(), node_id: open.get_u64_le(), disk_id: open.get_u128_le() };
    Ok(Met { party, knows_newest: nth == 0 })
}

/// Whether this version can talk to one that speaks `protocol`.
pub fn spoken(protocol: u16) -> bool {
    protocol == PROTOCOL || protocol.checked_add(1) == Some(PROTOCOL)
}

/// The answerer's side, with the secrets that it accepts, the newest first. `admit` says whether the caller may come in, or
/// why not; it is asked before the caller's proof, so its words must tell nothing secret. Returns what the caller said, once
/// proven.
pub async fn answer(
    io: &mut Stream,
    secrets: &[Secret],
    binding: &Binding,
    me: Party,
    admit: impl FnOnce(&Hello) -> Result<(), String>,
) -> io::Result<Hello> {
    let mut said = [0; HELLO_BYTES];
    io.read_exact(&mut said).await?;
    let hello = decode_hello(&said).ok_or_else(|| refused("not an Usher node"))?;
    let verdict = if spoken(hello.protocol) {
        admit(&hello)
    } else {
        Err(format!("protocol {} is not supported, only {PROTOCOL} and the one before", hello.protocol))
    };
    if let Err(why) = verdict {
        refuse(io, &why).await?;
        return Err(refused(&why));
    }
    let secret = meant(secrets, binding, &said)?;
    let mut welcome = Vec::with_capacity(3 + WELCOME_BYTES);
    welcome.put_u128_le(me.cluster_id);
    welcome.put_u64_le(me.node_id);
    welcome.put_u128_le(me.disk_id);
    welcome.put_slice(&nonce()?);
    let proof = keyed(secret, b"usher answerer", binding, &[&said, &welcome])?.finalize().into_bytes();
    welcome.put_slice(&proof);
    let mut bytes = vec![OK];
    bytes.put_u16_le(PROTOCOL);
    bytes.put_slice(&welcome);
    io.write_all(&bytes).await?;
    io.flush().await?;
    let mut proof = [0; PROOF_BYTES];
    io.read_exact(&mut proof).await?;
    if keyed(secret, b"usher caller", binding, &[&said, &welcome])?.verify_slice(&proof).is_err() {
        let why = "the caller does not know the cluster secret, or somebody is intercepting the connection";
        refuse(io, why).await?;
        return Err(refused(why));
    }
    let mut bytes = vec![OK];
    bytes.put_u16_le(PROTOCOL);
    io.write_all(&bytes).await?;
    io.flush().await?;
    Ok(hello)
}
