//! Idempotency keys: turns `Idempotency-Key`, the caller, method, path and body into the hashes that the rules compare.
//! JSON is hashed in a normal form, so that whitespace and the order of fields do not matter. The `booking` crate
//! records the results.

use std::borrow::Cow;

use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue};
use booking::command::{Actor, Idempotency, ScanTicket};
use booking::selling::door::Direction;
use sha2::{Digest, Sha256};

use crate::app::random_u128;
use crate::http::normal_json::normal_form;
use crate::http::problem::Problem;
use crate::http::write_request::BODY_BYTES_MAX;

const KEY_CHARS_MAX: usize = 255;
/// The minimum length of a key that is its request's only credential.
const ANONYMOUS_KEY_CHARS_MIN: usize = 16;
const KEY_HEADER: &str = "idempotency-key";

fn truncated_digest(hash: Sha256) -> u128 {
    let hash: [u8; 32] = hash.finalize().into();
    hash.iter().take(16).fold(0, |value, byte| value << 8 | u128::from(*byte))
}

/// Hashes several parts, each prefixed with its length so that their boundaries are unambiguous.
pub(crate) fn hash_parts(parts: &[&[u8]]) -> u128 {
    hash_each(parts.iter().copied())
}

fn hash_each<'a>(parts: impl Iterator<Item = &'a [u8]>) -> u128 {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_le_bytes());
        hash.update(part);
    }
    truncated_digest(hash)
}

/// Derives a request's idempotency key and fingerprint. Without an `Idempotency-Key` header the node mints a key, which
/// only covers its own retries.
///
/// The fingerprint covers no headers, not even `If-Match`. A client that lost the response to an update, reads the new
/// version and resends the update with the same key must get the lost response, not 422. A failed precondition is
/// therefore recorded like any other rejection: trying again with a new version is a new request and needs a new key.
pub(crate) fn for_request(
    parts: &Parts,
    body: &[u8],
    actor: Actor,
    is_anonymous: bool,
) -> Result<Idempotency, Problem> {
    let (headers, method, path) = (&parts.headers, &parts.method, parts.uri.path());
    let Some(value) = headers.get(KEY_HEADER) else { return Ok(minted()) };
    let malformed = |detail: &str| Problem::malformed("header", "Idempotency-Key", detail);
    let key = value.as_bytes();
    if key.is_empty() || key.len() > KEY_CHARS_MAX || !key.iter().all(u8::is_ascii_graphic) {
        return Err(malformed("expected 1 to 255 visible characters"));
    }
    if is_anonymous && key.len() < ANONYMOUS_KEY_CHARS_MIN {
        return Err(malformed("without a token, the key must have at least 16 characters: use a UUID"));
    }
    let caller = actor_bytes(actor);
    let method = method.as_str().as_bytes();
    let tokens = if actor == Actor::Buyer { tokens_hash(headers) } else { 0 };
    Ok(Idempotency {
        key: hash_parts(&[&caller, &tokens.to_be_bytes(), method, path.as_bytes(), key]),
        fingerprint: hash_parts(&[method, path.as_bytes(), body]),
        minted: false,
    })
}

/// The form in which a body is fingerprinted.
pub(crate) fn comparable_body<'a>(headers: &HeaderMap, body: &'a [u8]) -> Cow<'a, [u8]> {
    // Large bodies, such as seating plans, must not be parsed on a thread that serves requests.
    let is_small = (1..=BODY_BYTES_MAX).contains(&body.len());
    let normal = (is_small && headers.contains_key(KEY_HEADER)).then(|| normal_form(body)).flatten();
    normal.map_or(Cow::Borrowed(body), Cow::Owned)
}

/// A random idempotency key for a request that has none. It only covers the node's own retries.
pub(crate) fn minted() -> Idempotency {
    let key = random_u128();
    Idempotency { key, fingerprint: key, minted: true }
}

/// A hash of the tokens exactly as sent, which distinguishes buyers who choose the same key.
fn tokens_hash(headers: &HeaderMap) -> u128 {
    let names = ["authorization", "x-hold-token"];
    hash_each(names.iter().flat_map(|name| headers.get_all(*name)).map(HeaderValue::as_bytes))
}

fn actor_bytes(actor: Actor) -> [u8; 16] {
    match actor {
        Actor::Key(id) => id.0.to_be_bytes(),
        Actor::User(id) => id.0.to_be_bytes(),
        Actor::Client(id) => id.0.to_be_bytes(),
        Actor::Node | Actor::Buyer => [0; 16],
    }
}

/// The idempotency key of one uploaded scan, derived from the id that the scanning device gave the scan.
pub(crate) fn for_scan(actor: Actor, id: &str, scan: &ScanTicket) -> Result<Idempotency, Problem> {
    let is_invalid =
        !(ANONYMOUS_KEY_CHARS_MIN..=KEY_CHARS_MAX).contains(&id.len()) || !id.bytes().all(|b| b.is_ascii_graphic());
    if is_invalid {
        return Err(Problem::malformed("body", "/scans/id", "expected 16 to 255 visible characters, such as a UUID"));
    }
    let ScanTicket { organization: _, showtime, ticket, generation, direction, gate, at_ms } = scan;
    // The hash of this text is stored and compared across versions, so the text must never change.
    let direction = match direction {
        Direction::In => "In",
        Direction::Out => "Out",
    };
    let time = at_ms.map_or_else(|| "None".to_owned(), |ms| format!("Some({ms})"));
    let content = format!("{ticket} {generation} {direction} {time} {gate}");
    Ok(Idempotency {
        key: hash_parts(&[b"scan", &actor_bytes(actor), &showtime.0.to_be_bytes(), id.as_bytes()]),
        fingerprint: hash_parts(&[content.as_bytes()]),
        minted: false,
    })
}
