//! Encodes, signs and verifies ticket codes. A code is `USHER1:` followed by the base45 (RFC 9285) encoding of the
//! version, key id, ticket, showtime and generation, signed with Ed25519 (RFC 8032) by one of the organization's keys.
//! A card has the same format, with its season ticket and package. A door can verify either offline.
//! `docs/api/tickets-and-scanning.md` documents the format.

use std::sync::Arc;

use aws_lc_rs::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use booking::ids::{OrganizationId, PackageId, SeasonTicketId, ShowtimeId, TicketId};

use crate::http::tokens::{DerivedKeys, Tokens};

/// The prefix of every code. The signature covers it too.
pub const PREFIX: &str = "USHER1:";
/// The encoded length of the version, key id, ticket, showtime and generation.
const CLAIMS_LEN: usize = 1 + 2 + 16 + 16 + 2;
const SIGNATURE_LEN: usize = 64;
const TICKET_VERSION: u8 = 1;
const CARD_VERSION: u8 = 2;
/// How many of an organization's newest keys are accepted at the door. This is more than enough for monthly rotation
/// with tickets sold a year ahead.
pub(crate) const ACCEPTED_KEYS: u16 = 16;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    Ticket(TicketId, ShowtimeId),
    Card(SeasonTicketId, PackageId),
}

/// The signed content of a ticket code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CodeClaims {
    /// The id of the signing key.
    pub key: u16,
    pub subject: Subject,
    /// How many times the ticket had been transferred or reissued, or the card replaced, when the code was made.
    pub generation: u16,
}

/// A parsed code whose signature has not been verified yet.
#[derive(Debug)]
pub struct SignedCode {
    pub claims: CodeClaims,
    /// The bytes that the signature covers.
    pub message: Vec<u8>,
    pub signature: [u8; SIGNATURE_LEN],
}

impl CodeClaims {
    /// The bytes to sign, including the prefix.
    pub fn bytes(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(PREFIX.len() + CLAIMS_LEN + SIGNATURE_LEN);
        out.extend_from_slice(PREFIX.as_bytes());
        let (version, id, scope) = match self.subject {
            Subject::Ticket(ticket, showtime) => (TICKET_VERSION, ticket.0, showtime.0),
            Subject::Card(season_ticket, package) => (CARD_VERSION, season_ticket.0, package.0),
        };
        out.push(version);
        out.extend_from_slice(&self.key.to_be_bytes());
        out.extend_from_slice(&id.to_be_bytes());
        out.extend_from_slice(&scope.to_be_bytes());
        out.extend_from_slice(&self.generation.to_be_bytes());
        out
    }

    fn parse(bytes: &[u8; CLAIMS_LEN]) -> Option<Self> {
        let (version, rest) = bytes.split_first()?;
        let (key, rest) = rest.split_first_chunk::<2>()?;
        let (id, rest) = rest.split_first_chunk::<16>()?;
        let (scope, rest) = rest.split_first_chunk::<16>()?;
        let generation: [u8; 2] = rest.try_into().ok()?;
        let (id, scope) = (u128::from_be_bytes(*id), u128::from_be_bytes(*scope));
        let subject = match *version {
            TICKET_VERSION => Subject::Ticket(TicketId(id), ShowtimeId(scope)),
            CARD_VERSION => Subject::Card(SeasonTicketId(id), PackageId(scope)),
            _ => return None,
        };
        Some(Self { key: u16::from_be_bytes(*key), subject, generation: u16::from_be_bytes(generation) })
    }
}

fn public_key(derived_keys: &DerivedKeys, organization: OrganizationId, number: u16) -> Option<[u8; 32]> {
    derived_keys.ticket_pair(organization, number)?.public_key().as_ref().try_into().ok()
}

/// The numbers of the organization's keys that are still accepted, newest first.
fn accepted_numbers(newest: u16) -> impl Iterator<Item = u16> {
    (newest.saturating_sub(ACCEPTED_KEYS - 1)..=newest).rev()
}

/// A key's id once the cluster has had more than one secret. The key's number alone is then ambiguous, because each
/// secret derives its own key for every number.
fn key_id(derived_keys: &DerivedKeys, number: u16) -> u16 {
    derived_keys.ticket_series() | number & (ACCEPTED_KEYS - 1)
}

/// An organization's signing key.
pub(crate) struct Signer {
    /// The key id that is written into codes.
    pub(crate) key_id: u16,
    pair: Arc<Ed25519KeyPair>,
}

impl Signer {
    /// Derives the organization's key with the given number.
    pub(crate) fn new(tokens: &Tokens, organization: OrganizationId, number: u16) -> Option<Self> {
        let derived_keys: &DerivedKeys = tokens;
        let id = if tokens.is_oldest(derived_keys) { number } else { key_id(derived_keys, number) };
        Some(Self { key_id: id, pair: derived_keys.ticket_pair(organization, number)? })
    }

    pub(crate) fn sign(&self, message: &[u8]) -> Option<[u8; SIGNATURE_LEN]> {
        self.pair.sign(message).as_ref().try_into().ok()
    }
}

/// The ids and public keys of all accepted keys, starting with the current signing key. Each id names exactly one key.
/// The keys of the oldest valid cluster secret are listed a second time with their plain numbers as ids, because codes
/// that were signed before a rotation of the secret contain those.
pub fn public_keys(tokens: &Tokens, organization: OrganizationId, newest: u16) -> Vec<(u16, [u8; 32])> {
    let signing_key_id = Signer::new(tokens, organization, newest).map(|signer| signer.key_id);
    let (mut all, mut first) = (Vec::new(), Vec::new());
    for derived_keys in tokens.valid_keys() {
        let keys = accepted_numbers(newest)
            .filter_map(|number| Some((number, public_key(derived_keys, organization, number)?)));
        first = keys.collect();
        all.extend(first.iter().map(|(number, key)| (key_id(derived_keys, *number), *key)));
    }
    first.extend(all);
    first.sort_by_key(|(id, _)| Some(*id) != signing_key_id);
    first
}

/// Encodes a ticket code, signed with the organization's key number `claims.key`.
pub fn encode(tokens: &Tokens, organization: OrganizationId, claims: &CodeClaims) -> Option<String> {
    let signer = Signer::new(tokens, organization, claims.key)?;
    let mut bytes = CodeClaims { key: signer.key_id, ..*claims }.bytes();
    let signature = signer.sign(&bytes)?;
    bytes.extend_from_slice(&signature);
    let mut text = PREFIX.to_owned();
    text += &base45::encode(bytes.get(PREFIX.len()..)?);
    Some(text)
}

/// Parses a code without verifying it. Returns `None` if it is malformed.
pub fn parse(text: &str) -> Option<SignedCode> {
    let encoded = text.trim().strip_prefix(PREFIX)?;
    // The decoder accepts a last pair that is out of range, which would give one code several spellings.
    let bytes = base45::decode(encoded).ok().filter(|bytes| base45::encode(bytes) == encoded)?;
    let (claims, signature) = bytes.split_first_chunk::<CLAIMS_LEN>()?;
    let claims = CodeClaims::parse(claims)?;
    Some(SignedCode { claims, message: claims.bytes(), signature: signature.try_into().ok()? })
}

impl SignedCode {
    /// The keys that match the code's key id, normally one for each cluster secret.
    fn candidate_keys<'a>(&self, tokens: &'a Tokens, newest: u16) -> impl Iterator<Item = (&'a DerivedKeys, u16)> {
        let claimed = self.claims.key;
        let all = tokens
            .valid_keys()
            .flat_map(move |derived_keys| accepted_numbers(newest).map(move |number| (derived_keys, number)));
        all.filter(move |(derived_keys, number)| [*number, key_id(derived_keys, *number)].contains(&claimed))
    }

    /// Whether the code's key id belongs to one of the organization's accepted keys.
    pub(crate) fn has_accepted_key_id(&self, tokens: &Tokens, newest: u16) -> bool {
        self.candidate_keys(tokens, newest).next().is_some()
    }

    /// Whether the code was signed with one of the organization's accepted keys.
    pub fn is_signed_by(&self, tokens: &Tokens, organization: OrganizationId, newest: u16) -> bool {
        self.candidate_keys(tokens, newest)
            .filter_map(|(derived_keys, number)| public_key(derived_keys, organization, number))
            .any(|key| UnparsedPublicKey::new(&ED25519, key).verify(&self.message, &self.signature).is_ok())
    }
}
