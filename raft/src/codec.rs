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

use crate::types::{Batch, Payload};

/// Most bytes of one request.
pub(crate) const REQUEST_BYTES_MAX: usize = 8 << 20;
/// The format of log entries, and of records without added fields.
const VERSION: u8 = 1;
/// The format of records with added fields (see `booking::store::added`). It makes a program that knows only format 1
/// ask for an upgrade instead of reporting damage.
const VERSION_WITH_FIELDS: u8 = 2;
const BLANK: u8 = 0;
const NORMAL: u8 = 1;
const MEMBERSHIP: u8 = 2;
/// Room for a hold or its answer, so that encoding one allocates once.
const USUAL_BYTES: usize = 256;
/// Version, kind, time, number of requests.
const BATCH_HEAD: usize = 1 + 1 + 8 + 4;

/// Bytes that cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Unreadable {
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
pub(crate) fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    write(&mut bytes, value);
    bytes
}

/// The same at the end of a buffer.
pub(crate) fn put<T: Serialize>(buffer: &mut BytesMut, value: &T) {
    buffer.put_slice(&encode(value));
}

/// A value from its plain bytes.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Unreadable> {
    added::decode(bytes, |body| options().with_limit(body.len() as u64).deserialize(body))
        .map_err(Unreadable::Layout)?
        .map_err(|_| Unreadable::Malformed(std::any::type_name::<T>()))
}

/// Bytes of a request that every node can read under the rules in force; `None` if it needs newer rules. Looking up
/// the rules takes a lock, so `rules_version` is called only for requests that the first rules did not have.
pub(crate) fn encode_request_under(request: &Request, rules_version: impl FnOnce() -> u32) -> Option<Bytes> {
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
pub(crate) fn encode_request(request: &Request) -> Bytes {
    encode(request).into()
}

/// Packs encoded requests with their time into the body of one entry.
pub(crate) fn pack<'a>(at_ms: u64, requests: impl ExactSizeIterator<Item = &'a Bytes> + Clone) -> Batch {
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
pub(crate) fn unpack(batch: &Batch) -> Result<(u64, Vec<Request>), Unreadable> {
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
pub(crate) fn entry_body(payload: &Payload) -> Bytes {
    match payload {
        Payload::Blank => Bytes::from_static(&[VERSION, BLANK]),
        Payload::Normal(batch) => batch.0.clone(),
        Payload::Membership(membership) => {
            let mut body = vec![VERSION, MEMBERSHIP];
            body.extend_from_slice(&encode(membership));
            body.into()
        }
    }
}

/// The payload of a log entry's body.
pub(crate) fn payload(body: &Bytes) -> Result<Payload, Unreadable> {
    match versioned("log entry", body)? {
        [BLANK] => Ok(Payload::Blank),
        [NORMAL, ..] => Ok(Payload::Normal(Batch(body.clone()))),
        [MEMBERSHIP, membership @ ..] => Ok(Payload::Membership(decode(membership)?)),
        _ => Err(Unreadable::Malformed("log entry")),
    }
}

/// A record's name as the copy in sled keeps it.
pub(crate) fn encode_key(key: &RecordKey) -> Vec<u8> {
    key_options().serialize(key).unwrap_or_default()
}

/// A record's value as the copy in sled keeps it.
pub(crate) fn encode_value(record: &Record) -> Vec<u8> {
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
pub(crate) fn decode_pair(key: &[u8], value: &[u8]) -> Result<(RecordKey, Record), Unreadable> {
    let key =
        key_options().with_limit(key.len() as u64).deserialize(key).map_err(|_| Unreadable::Malformed("record key"))?;
    Ok((key, decode(versioned("record", value)?)?))
}

/// A record as a snapshot keeps it: length of the key, key, value. It replaces what the buffer had, because a snapshot has
/// millions of records.
pub(crate) fn encode_record<'a>(buffer: &'a mut Vec<u8>, key: &RecordKey, record: &Record) -> &'a [u8] {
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
pub(crate) fn decode_record(bytes: &[u8]) -> Result<(RecordKey, Record), Unreadable> {
    let (length, rest) = bytes.split_first().ok_or(Unreadable::Malformed("record"))?;
    let (key, value) = rest.split_at_checked(usize::from(*length)).ok_or(Unreadable::Malformed("record"))?;
    decode_pair(key, value)
}

#[cfg(test)]
mod tests {
    use super::*;
    use booking::command::CreateOrganization;
    use booking::ids::OrganizationId;
    use booking::{Actor, Command, Idempotency};

    fn request() -> Request {
        Request {
            actor: Actor::Buyer,
            idempotency: Some(Idempotency { key: 7, fingerprint: 300, minted: true }),
            command: Command::CreateOrganization(CreateOrganization { id: OrganizationId(1), name: "Hall".into() }),
            origin: None,
        }
    }

    #[test]
    fn the_bytes_of_an_entry_stay_as_they_are() {
        let batch = pack(0x0102, [encode_request(&request())].iter());
        let golden: &[u8] = &[
            1, 1, 2, 1, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 15, 0, 0, 0, // version, kind, time, count, length
            1, 1, 7, 251, 44, 1, 1, // buyer, marked: key, fingerprint, minted
            2, 1, 4, b'H', b'a', b'l', b'l', 0, // the command, and from nowhere
        ];
        assert_eq!(&batch.0[..], golden);
        assert_eq!(unpack(&batch), Ok((0x0102, vec![request()])));
    }

    #[test]
    fn no_cut_or_flipped_byte_of_an_entry_passes_unseen_or_panics() {
        let batch = pack(5, [encode_request(&request()), encode_request(&request())].iter());
        for end in 0..batch.0.len() {
            assert!(unpack(&Batch(batch.0.slice(..end))).is_err(), "{end}");
        }
        for at in 0..batch.0.len() {
            let mut bytes = batch.0.to_vec();
            bytes[at] ^= 0xff;
            // Bytes are guarded by the log's checksums; here it must only not panic nor allocate wildly.
            drop(unpack(&Batch(bytes.into())));
        }
    }

    /// A node that was not upgraded, or went back, meets what a newer one wrote.
    #[test]
    fn bytes_of_another_version_are_refused_with_the_version_that_they_need() {
        let newer = |mut bytes: Vec<u8>, at: usize, version: u8| {
            assert_eq!(bytes[at], VERSION, "the version byte is there");
            bytes[at] = version;
            bytes
        };
        let (key, record) = (RecordKey::Meta, booking::State::default().record(&RecordKey::Meta).unwrap());
        let batch = pack(5, [encode_request(&request())].iter()).0.to_vec();
        let value_at = 1 + encode_key(&key).len();
        for version in [0, VERSION_WITH_FIELDS + 1, u8::MAX] {
            let refusals = [
                payload(&newer(batch.clone(), 0, version).into()).err(),
                payload(&newer(entry_body(&Payload::Blank).to_vec(), 0, version).into()).err(),
                unpack(&Batch(newer(batch.clone(), 0, version).into())).err(),
                decode_pair(&encode_key(&key), &newer(encode_value(&record), 0, version)).err(),
                decode_record(&newer(encode_record(&mut Vec::new(), &key, &record).to_vec(), value_at, version)).err(),
            ];
            for refusal in refusals {
                let told = refusal.unwrap().to_string();
                assert!(told.contains(&format!("in format {version}")), "{told}");
                assert_eq!(told.contains("upgrade this node"), version > VERSION, "{told}");
            }
        }
    }

    #[test]
    fn keys_sort_as_they_do_in_memory() {
        let mut keys = [
            RecordKey::Organization(OrganizationId(u128::MAX)),
            RecordKey::Organization(OrganizationId(256)),
            RecordKey::Organization(OrganizationId(2)),
            RecordKey::Meta,
        ];
        keys.sort();
        let mut bytes: Vec<_> = keys.iter().map(encode_key).collect();
        let sorted = bytes.clone();
        bytes.sort();
        assert_eq!(bytes, sorted);
    }

    #[test]
    fn records_come_back() {
        let mut state = booking::State::default();
        let proposal = booking::Proposal { at_ms: 9, request: request() };
        state.apply(booking::Position { index: 1, offset: 0 }, &proposal);
        let mut loader = booking::Loader::new();
        state.records(&mut |key, record| {
            let (key, record) = decode_record(encode_record(&mut Vec::new(), &key, &record)).unwrap();
            loader.put(key, record).unwrap();
        });
        assert_eq!(loader.finish().unwrap().digest(), state.digest());
    }
}
