//! Encodes and decodes log entries, records and messages between nodes. This is the only file that uses bincode. Stream
//! framing is in `peers::frame`, and file formats are in `storage`.
//!
//! Every stored value starts with a version byte, which `docs/operating/upgrade.md` calls the format. Enums are
//! append-only. Decoding is limited to the size of the input, so a corrupt length cannot cause a larger allocation.

use std::cell::Cell;

use bincode::Options as _;
use booking::store::added::{self, UnknownLayout};
use booking::{Record, RecordKey, Request};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::encoding::types::{Batch, LogId, Payload, StoredMembership, Vote};
use crate::encoding::wire;

/// Maximum size of an encoded request.
pub(crate) const REQUEST_BYTES_MAX: usize = 8 << 20;
/// The format of log entries, and of records without added fields.
pub const VERSION: u8 = 1;
/// The format of records with added fields (see `booking::store::added`). With this version byte, a binary that knows
/// only format 1 asks for an upgrade instead of reporting damage.
pub const VERSION_WITH_FIELDS: u8 = 2;
const BLANK: u8 = 0;
const NORMAL: u8 = 1;
const MEMBERSHIP: u8 = 2;
/// Enough bytes for a typical request, such as a hold, or its result, so that encoding one allocates only once.
const INITIAL_CAPACITY: usize = 256;
/// A thread keeps a buffer of at most this size for its next message.
const SCRATCH_BYTES_MAX: usize = 16 * 1024;
/// The size of a batch's header: version (1 byte), kind (1), time (8) and number of requests (4).
const BATCH_HEADER_BYTES: usize = 1 + 1 + 8 + 4;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DecodeError {
    /// Damaged, or a variant that only a newer binary knows.
    Malformed(&'static str),
    /// Written in a format that this binary does not read.
    Version { what: &'static str, found: u8 },
    /// Has fields that only a newer binary knows.
    Layout(UnknownLayout),
}

impl std::fmt::Display for DecodeError {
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

impl std::error::Error for DecodeError {}

impl From<DecodeError> for std::io::Error {
    fn from(error: DecodeError) -> Self {
        Self::new(std::io::ErrorKind::InvalidData, error)
    }
}

/// Checks the version byte and returns the rest.
fn strip_version<'a>(what: &'static str, bytes: &'a [u8]) -> Result<&'a [u8], DecodeError> {
    match bytes.split_first() {
        Some((&(VERSION | VERSION_WITH_FIELDS), rest)) => Ok(rest),
        Some((&found, _)) => Err(DecodeError::Version { what, found }),
        None => Err(DecodeError::Malformed(what)),
    }
}

fn options() -> impl bincode::Options {
    bincode::DefaultOptions::new().with_varint_encoding().reject_trailing_bytes()
}

/// Fixed-width big-endian integers, so that encoded keys sort like their values.
fn key_options() -> impl bincode::Options {
    bincode::DefaultOptions::new().with_fixint_encoding().with_big_endian().reject_trailing_bytes()
}

/// Appends a value, and returns the rules version that its added fields need (0 if it has none).
fn write<T: Serialize>(buffer: &mut Vec<u8>, value: &T) -> u32 {
    // Writing to memory fails only for sequences of unknown length, which our derived types do not have.
    // `serialize_into` would compile a second serialiser for every type, to check a size limit that is not set.
    added::encode(buffer, |buffer| drop(value.serialize(&mut bincode::Serializer::new(buffer, options()))))
}

/// Encodes a value without a version byte.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(INITIAL_CAPACITY);
    write(&mut bytes, value);
    bytes
}

/// Appends the result of [`encode`] to a buffer.
pub fn put<T: Serialize>(buffer: &mut BytesMut, value: &T) {
    thread_local! {
        static SCRATCH: Cell<Vec<u8>> = const { Cell::new(Vec::new()) };
    }
    let mut bytes = SCRATCH.take();
    write(&mut bytes, value);
    buffer.put_slice(&bytes);
    if bytes.capacity() <= SCRATCH_BYTES_MAX {
        bytes.clear();
        SCRATCH.set(bytes);
    }
}

/// Decodes a value without a version byte.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, DecodeError> {
    added::decode(bytes, |body| options().with_limit(body.len() as u64).deserialize(body))
        .map_err(DecodeError::Layout)?
        .map_err(|_| DecodeError::Malformed(std::any::type_name::<T>()))
}

/// Encodes a request. Returns `None` if it needs newer rules than those in force, because some nodes could not read it.
pub fn encode_request_under(request: &Request, rules_version: u32) -> Option<Bytes> {
    let mut bytes = Vec::with_capacity(INITIAL_CAPACITY);
    let needed = write(&mut bytes, request).max(request.command.since());
    (needed <= rules_version).then(|| bytes.into())
}

/// Encodes a request without checking whether the cluster's rules version supports it.
pub fn encode_request(request: &Request) -> Bytes {
    encode(request).into()
}

/// Packs encoded requests with their time into the body of one entry.
pub fn pack<'a>(at_ms: u64, requests: impl ExactSizeIterator<Item = &'a Bytes> + Clone) -> Batch {
    let size = requests.clone().fold(BATCH_HEADER_BYTES, |size, r| size + 4 + r.len());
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

/// Decodes the time and the requests of an entry.
pub fn unpack(batch: &Batch) -> Result<(u64, Vec<Request>), DecodeError> {
    const MALFORMED: DecodeError = DecodeError::Malformed("log entry");
    let mut body = strip_version("log entry", &batch.0)?;
    if batch.0.len() < BATCH_HEADER_BYTES || body.get_u8() != NORMAL {
        return Err(MALFORMED);
    }
    let at_ms = body.get_u64_le();
    let count = body.get_u32_le() as usize;
    let mut requests = Vec::with_capacity(count.min(body.len() / 4));
    for _ in 0..count {
        let length = body.try_get_u32_le().map_err(|_| MALFORMED)? as usize;
        let (request, rest) = body.split_at_checked(length).ok_or(MALFORMED)?;
        requests.push(decode(request)?);
        body = rest;
    }
    if body.is_empty() { Ok((at_ms, requests)) } else { Err(MALFORMED) }
}

/// The time of an entry with requests, without decoding them.
pub(crate) fn batch_time_ms(body: &[u8]) -> Option<u64> {
    strip_version("log entry", body).ok()?.strip_prefix(&[NORMAL])?.try_get_u64_le().ok()
}

/// Encodes a payload as the body of a log entry.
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

/// Decodes the body of a log entry.
pub fn payload(body: &Bytes) -> Result<Payload, DecodeError> {
    match strip_version("log entry", body)? {
        [BLANK] => Ok(Payload::Blank),
        [NORMAL, ..] => Ok(Payload::Normal(Batch(body.clone()))),
        [MEMBERSHIP, membership @ ..] => Ok(Payload::Membership(decode::<wire::Membership>(membership)?.try_into()?)),
        _ => Err(DecodeError::Malformed("log entry")),
    }
}

/// Encodes a vote, for the log and for the end of a snapshot transfer.
pub fn encode_vote(vote: Vote) -> Vec<u8> {
    encode(&wire::Vote::from(vote))
}

pub fn decode_vote(bytes: &[u8]) -> Result<Vote, DecodeError> {
    decode::<wire::Vote>(bytes).map(Into::into)
}

/// Encodes the id of the last committed entry, for the log.
pub fn encode_committed(committed: Option<LogId>) -> Vec<u8> {
    encode(&committed.map(wire::LogId::from))
}

pub fn decode_committed(bytes: &[u8]) -> Result<Option<LogId>, DecodeError> {
    Ok(decode::<Option<wire::LogId>>(bytes)?.map(Into::into))
}

/// Encodes the membership, for a snapshot's header and the sled cache.
pub fn encode_membership(membership: &StoredMembership) -> Vec<u8> {
    encode(&wire::StoredMembership::from(membership))
}

pub fn decode_membership(bytes: &[u8]) -> Result<StoredMembership, DecodeError> {
    decode::<wire::StoredMembership>(bytes)?.try_into()
}

/// Encodes a record's key for the sled cache.
pub fn encode_key(key: &RecordKey) -> Vec<u8> {
    key_options().serialize(key).unwrap_or_default()
}

/// Encodes a record's value for the sled cache.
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

/// Decodes a record from the sled cache.
pub fn decode_pair(key: &[u8], value: &[u8]) -> Result<(RecordKey, Record), DecodeError> {
    let key = key_options()
        .with_limit(key.len() as u64)
        .deserialize(key)
        .map_err(|_| DecodeError::Malformed("record key"))?;
    Ok((key, decode(strip_version("record", value)?)?))
}

/// Encodes a record for a snapshot: key length, key, value. Clears and reuses `buffer`, because a snapshot has millions
/// of records.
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

/// Decodes a record from a snapshot.
pub fn decode_record(bytes: &[u8]) -> Result<(RecordKey, Record), DecodeError> {
    let (length, rest) = bytes.split_first().ok_or(DecodeError::Malformed("record"))?;
    let (key, value) = rest.split_at_checked(usize::from(*length)).ok_or(DecodeError::Malformed("record"))?;
    decode_pair(key, value)
}
