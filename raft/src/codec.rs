//! The bytes of everything that leaves memory: log entries, records, messages between nodes.
//! The only file that names bincode. Not the framing of streams (see `peers::frame`) nor files' own formats (`storage`).
//!
//! Every stored value starts with a version byte, the format that `deploy/upgrade.md` tells operators of. Enums are
//! append-only. Decoding is bounded by what was received, so a bad length cannot allocate more than that.

use bincode::Options as _;
use booking::legacy::commands::twin_request;
use booking::store::added::{self, UnknownLayout};
use booking::{FIRST_RULES_VERSION, Record, RecordKey, Request};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::types::{Batch, LogId, Payload, StoredMembership, Vote};
use crate::wire;

/// Most bytes of one request.
pub(crate) const REQUEST_BYTES_MAX: usize = 8 << 20;
/// The format of log entries, and of records without added fields.
pub const VERSION: u8 = 1;
/// The format of records with added fields (see `booking::store::added`). It makes a program that knows only format 1
/// ask for an upgrade instead of reporting damage.
pub const VERSION_WITH_FIELDS: u8 = 2;
const BLANK: u8 = 0;
const NORMAL: u8 = 1;
const MEMBERSHIP: u8 = 2;
/// Room for a hold or its answer, so that encoding one allocates once.
const USUAL_BYTES: usize = 256;
/// Version, kind, time, number of requests.
const BATCH_HEAD: usize = 1 + 1 + 8 + 4;

/// Bytes that cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unreadable {
    /// Damaged, or of a kind that only a newer program knows.
    Malformed(&'static str),
    /// Written in another version of the bytes than this program reads.
    Version { what: &'static str, found: u8 },
    /// Has fields that only a newer program knows.
    Layout(UnknownLayout),
}

impl std::fmt::Display for Unreadable {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Malformed(what) => write!(f, "malformed bytes: {what}"),
            Self::Layout(unknown) => write!(f, "a value cannot be read because {unknown}: upgrade this node"),
            Self::Version { what, found } if *found > VERSION_WITH_FIELDS => write!(
                f,
                "a {what} is in format {found}, but this program reads formats up to {VERSION_WITH_FIELDS}: upgrade \
                 this node to a version that reads format {found}"
            ),
            Self::Version { what, found } => {
                write!(f, "a {what} is in format {found}, which has never existed; expected format {VERSION}")
            }
        }
    }
}

impl std::error::Error for Unreadable {}

impl From<Unreadable> for std::io::Error {
    fn from(unreadable: Unreadable) -> Self {
        Self::new(std::io::ErrorKind::InvalidData, unreadable)
    }
}

/// What follows the version byte.
fn versioned<'a>(what: &'static str, bytes: &'a [u8]) -> Result<&'a [u8], Unreadable> {
    match bytes.split_first() {
        Some((&(VERSION | VERSION_WITH_FIELDS), rest)) => Ok(rest),
        Some((&found, _)) => Err(Unreadable::Version { what, found }),
        None => Err(Unreadable::Malformed(what)),
    }
}

fn options() -> impl bincode::Options {
    bincode::DefaultOptions::new().with_varint_encoding().reject_trailing_bytes()
}

/// Keys sort as their values do: fixed width, big end first.
fn key_options() -> impl bincode::Options {
    bincode::DefaultOptions::new().with_fixint_encoding().with_big_endian().reject_trailing_bytes()
}

/// Appends a value, and returns the rules version that its added fields need (0 if it has none).
fn write<T: Serialize>(buffer: &mut Vec<u8>, value: &T) -> u32 {
    // Writing into memory fails only for types that serde cannot count; ours are derived.
    added::encode(buffer, |buffer| drop(options().serialize_into(buffer, value)))
}

/// Plain bytes of a value.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    write(&mut bytes, value);
    bytes
}

/// The same at the end of a buffer.
pub fn put<T: Serialize>(buffer: &mut BytesMut, value: &T) {
    buffer.put_slice(&encode(value));
}

/// A value from its plain bytes.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Unreadable> {
    added::decode(bytes, |body| options().with_limit(body.len() as u64).deserialize(body))
        .map_err(Unreadable::Layout)?
        .map_err(|_| Unreadable::Malformed(std::any::type_name::<T>()))
}

/// Bytes of a request that every node can read under the rules in force; `None` if it needs newer rules. Looking up
/// the rules takes a lock, so `rules_version` is called only for requests that the first rules did not have.
pub fn encode_request_under(request: &Request, rules_version: impl FnOnce() -> u32) -> Option<Bytes> {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    let needed = write(&mut bytes, request).max(request.command.since());
    let in_force = if needed > FIRST_RULES_VERSION { rules_version() } else { FIRST_RULES_VERSION };
    if needed <= in_force {
        return Some(bytes.into());
    }
    let twin = twin_request(request)?;
    bytes.clear();
    (write(&mut bytes, &twin).max(twin.command.since()) <= in_force).then(|| bytes.into())
}

/// Bytes of a request under the newest rules.
pub fn encode_request(request: &Request) -> Bytes {
    encode(request).into()
}

/// Packs encoded requests with their time into the body of one entry.
pub fn pack<'a>(at_ms: u64, requests: impl ExactSizeIterator<Item = &'a Bytes> + Clone) -> Batch {
    let size = requests.clone().fold(BATCH_HEAD, |size, r| size + 4 + r.len());
    let mut body = BytesMut::with_capacity(size);
    body.put_u8(VERSION);
    body.put_u8(NORMAL);
    body.put_u64_le(at_ms);
    body.put_u32_le(requests.len() as u32);
    for request in requests {
        body.put_u32_le(request.len() as u32);
        body.put_slice(request);
    }
    Batch(body.freeze())
}

/// Time and requests of an entry.
pub fn unpack(batch: &Batch) -> Result<(u64, Vec<Request>), Unreadable> {
    const WHAT: Unreadable = Unreadable::Malformed("log entry");
    let mut body = versioned("log entry", &batch.0)?;
    if batch.0.len() < BATCH_HEAD || body.get_u8() != NORMAL {
        return Err(WHAT);
    }
    let at_ms = body.get_u64_le();
    let count = body.get_u32_le() as usize;
    let mut requests = Vec::with_capacity(count.min(body.len() / 4));
    for _ in 0..count {
        let length = body.try_get_u32_le().map_err(|_| WHAT)? as usize;
        let (request, rest) = body.split_at_checked(length).ok_or(WHAT)?;
        requests.push(decode(request)?);
        body = rest;
    }
    if body.is_empty() { Ok((at_ms, requests)) } else { Err(WHAT) }
}

/// The body under which the log keeps a payload.
pub fn entry_body(payload: &Payload) -> Bytes {
    match payload {
        Payload::Blank => Bytes::from_static(&[VERSION, BLANK]),
        Payload::Normal(batch) => batch.0.clone(),
        Payload::Membership(membership) => {
            let mut body = vec![VERSION, MEMBERSHIP];
            body.extend_from_slice(&encode(&wire::Membership::from(membership)));
            body.into()
        }
    }
}

/// The payload of a log entry's body.
pub fn payload(body: &Bytes) -> Result<Payload, Unreadable> {
    match versioned("log entry", body)? {
        [BLANK] => Ok(Payload::Blank),
        [NORMAL, ..] => Ok(Payload::Normal(Batch(body.clone()))),
        [MEMBERSHIP, membership @ ..] => Ok(Payload::Membership(decode::<wire::Membership>(membership)?.try_into()?)),
        _ => Err(Unreadable::Malformed("log entry")),
    }
}

/// A vote as the log stores it, and as the end of a snapshot transfer carries it.
pub fn encode_vote(vote: Vote) -> Vec<u8> {
    encode(&wire::Vote::from(vote))
}

/// See [`encode_vote`].
pub fn decode_vote(bytes: &[u8]) -> Result<Vote, Unreadable> {
    decode::<wire::Vote>(bytes).map(Into::into)
}

/// The last committed entry as the log stores it.
pub fn encode_committed(committed: Option<LogId>) -> Vec<u8> {
    encode(&committed.map(wire::LogId::from))
}

/// See [`encode_committed`].
pub fn decode_committed(bytes: &[u8]) -> Result<Option<LogId>, Unreadable> {
    Ok(decode::<Option<wire::LogId>>(bytes)?.map(Into::into))
}

/// The membership as a snapshot's header and the copy in sled store it.
pub fn encode_membership(membership: &StoredMembership) -> Vec<u8> {
    encode(&wire::StoredMembership::from(membership))
}

/// See [`encode_membership`].
pub fn decode_membership(bytes: &[u8]) -> Result<StoredMembership, Unreadable> {
    decode::<wire::StoredMembership>(bytes)?.try_into()
}

/// A record's name as the copy in sled keeps it.
pub fn encode_key(key: &RecordKey) -> Vec<u8> {
    key_options().serialize(key).unwrap_or_default()
}

/// A record's value as the copy in sled keeps it.
pub fn encode_value(record: &Record) -> Vec<u8> {
    let mut value = Vec::new();
    put_value(&mut value, record);
    value
}

fn put_value(buffer: &mut Vec<u8>, record: &Record) {
    let version_at = buffer.len();
    buffer.push(VERSION);
    if write(buffer, record) > 0
        && let Some(version) = buffer.get_mut(version_at)
    {
        *version = VERSION_WITH_FIELDS;
    }
}

/// A record from the copy in sled.
pub fn decode_pair(key: &[u8], value: &[u8]) -> Result<(RecordKey, Record), Unreadable> {
    let key =
        key_options().with_limit(key.len() as u64).deserialize(key).map_err(|_| Unreadable::Malformed("record key"))?;
    Ok((key, decode(versioned("record", value)?)?))
}

/// A record as a snapshot keeps it: length of the key, key, value. It replaces what the buffer had, because a snapshot has
/// millions of records.
pub fn encode_record<'a>(buffer: &'a mut Vec<u8>, key: &RecordKey, record: &Record) -> &'a [u8] {
    buffer.clear();
    buffer.push(0);
    drop(key_options().serialize_into(&mut *buffer, key));
    if let [length, key @ ..] = buffer.as_mut_slice() {
        *length = key.len() as u8;
    }
    put_value(buffer, record);
    buffer
}

/// A record from a snapshot.
pub fn decode_record(bytes: &[u8]) -> Result<(RecordKey, Record), Unreadable> {
    let (length, rest) = bytes.split_first().ok_or(Unreadable::Malformed("record"))?;
    let (key, value) = rest.split_at_checked(usize::from(*length)).ok_or(Unreadable::Malformed("record"))?;
    decode_pair(key, value)
}
