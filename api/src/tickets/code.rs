//! The content of a ticket's code, and whether it is genuine: `USHER1:` and, in base45 (RFC 9285), version, key number,
//! ticket, showtime and generation, signed with Ed25519 (RFC 8032) by one of the organization's keys. A door can check
//! it offline. `deploy/tickets.md` documents the format. Deliberately not here: drawing a code (see `qr`), and scans
//! (see `door`).

use aws_lc_rs::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};

use crate::tokens::{Derived, Tokens};

/// What codes begin with; it is signed too.
pub const PREFIX: &str = "USHER1:";
/// Version, key, ticket, showtime, generation.
const CLAIM: usize = 1 + 2 + 16 + 16 + 2;
const SIGNATURE: usize = 64;
const VERSION: u8 = 1;
/// The newest keys of an organization, whose codes doors take: more than are needed for one change a month and tickets
/// sold a year ahead.
pub(crate) const KEYS_GOOD: u16 = 16;

/// What a code claims.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Claim {
    /// What the key that signed it is named by.
    pub key: u16,
    pub ticket: TicketId,
    pub showtime: ShowtimeId,
    /// How often the ticket had been passed on.
    pub generation: u16,
}

/// A code that could be read; whether it is ours is another matter.
#[derive(Debug)]
pub struct Signed {
    pub claim: Claim,
    /// What was signed.
    pub message: Vec<u8>,
    pub signature: [u8; SIGNATURE],
}

impl Claim {
    /// What is signed.
    pub fn bytes(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(PREFIX.len() + CLAIM + SIGNATURE);
        out.extend_from_slice(PREFIX.as_bytes());
        out.push(VERSION);
        out.extend_from_slice(&self.key.to_be_bytes());
        out.extend_from_slice(&self.ticket.0.to_be_bytes());
        out.extend_from_slice(&self.showtime.0.to_be_bytes());
        out.extend_from_slice(&self.generation.to_be_bytes());
        out
    }

    fn read(bytes: &[u8; CLAIM]) -> Option<Self> {
        let (version, rest) = bytes.split_first()?;
        let (key, rest) = rest.split_first_chunk::<2>()?;
        let (ticket, rest) = rest.split_first_chunk::<16>()?;
        let (showtime, rest) = rest.split_first_chunk::<16>()?;
        let generation: [u8; 2] = rest.try_into().ok()?;
        (*version == VERSION).then_some(Self {
            key: u16::from_be_bytes(*key),
            ticket: TicketId(u128::from_be_bytes(*ticket)),
            showtime: ShowtimeId(u128::from_be_bytes(*showtime)),
            generation: u16::from_be_bytes(generation),
        })
    }
}

fn pair(from: &Derived, organization: OrganizationId, number: u16) -> Option<Ed25519KeyPair> {
    Ed25519KeyPair::from_seed_unchecked(&from.ticket_seed(organization, number)).ok()
}

fn public_key(from: &Derived, organization: OrganizationId, number: u16) -> Option<[u8; 32]> {
    pair(from, organization, number)?.public_key().as_ref().try_into().ok()
}

/// Numbers of an organization's keys whose codes doors take, the newest first.
fn good(newest: u16) -> impl Iterator<Item = u16> {
    (newest.saturating_sub(KEYS_GOOD - 1)..=newest).rev()
}

/// What a key is named by while the cluster has had other secrets, whose keys have the same numbers.
fn name(from: &Derived, number: u16) -> u16 {
    from.ticket_series() | number & (KEYS_GOOD - 1)
}

/// What an organization signs with.
pub(crate) struct Signer {
    /// What codes name the key by.
    pub(crate) name: u16,
    pair: Ed25519KeyPair,
}

impl Signer {
    /// With the organization's key by its number.
    pub(crate) fn new(tokens: &Tokens, organization: OrganizationId, number: u16) -> Option<Self> {
        let from: &Derived = tokens;
        let name = if tokens.is_first(from) { number } else { name(from, number) };
        Some(Self { name, pair: pair(from, organization, number)? })
    }

    pub(crate) fn sign(&self, message: &[u8]) -> Option<[u8; SIGNATURE]> {
        self.pair.sign(message).as_ref().try_into().ok()
    }
}

/// The public keys of codes that are good, by name; first the one that signs. Each name is of one key: those of the first
/// secret that is good have their numbers, too.
pub fn public_keys(tokens: &Tokens, organization: OrganizationId, newest: u16) -> Vec<(u16, [u8; 32])> {
    let signs = Signer::new(tokens, organization, newest).map(|signer| signer.name);
    let (mut all, mut first) = (Vec::new(), Vec::new());
    for from in tokens.good() {
        let keys = good(newest).filter_map(|number| Some((number, public_key(from, organization, number)?)));
        first = keys.collect();
        all.extend(first.iter().map(|(number, key)| (name(from, *number), *key)));
    }
    first.extend(all);
    first.sort_by_key(|(name, _)| Some(*name) != signs);
    first
}

/// A ticket's code, signed with the organization's key whose number the claim has.
pub fn write(tokens: &Tokens, organization: OrganizationId, claim: &Claim) -> Option<String> {
    let signer = Signer::new(tokens, organization, claim.key)?;
    let mut bytes = Claim { key: signer.name, ..*claim }.bytes();
    let signature = signer.sign(&bytes)?;
    bytes.extend_from_slice(&signature);
    let mut text = PREFIX.to_owned();
    base45(bytes.get(PREFIX.len()..)?, &mut text);
    Some(text)
}

/// Reads a code; none if it cannot be one.
pub fn read(text: &str) -> Option<Signed> {
    let bytes = from_base45(text.trim().strip_prefix(PREFIX)?)?;
    let (claim, signature) = bytes.split_first_chunk::<CLAIM>()?;
    let claim = Claim::read(claim)?;
    Some(Signed { claim, message: claim.bytes(), signature: signature.try_into().ok()? })
}

impl Signed {
    /// The keys that it may be signed with: one of each secret, as a rule.
    fn keys<'a>(&self, tokens: &'a Tokens, newest: u16) -> impl Iterator<Item = (&'a Derived, u16)> {
        let claimed = self.claim.key;
        let all = tokens.good().flat_map(move |from| good(newest).map(move |number| (from, number)));
        all.filter(move |(from, number)| [*number, name(from, *number)].contains(&claimed))
    }

    /// Whether the key that it names is among the newest of an organization.
    pub(crate) fn names_key(&self, tokens: &Tokens, newest: u16) -> bool {
        self.keys(tokens, newest).next().is_some()
    }

    /// Whether the organization signed it with one of its newest keys.
    pub fn is_of(&self, tokens: &Tokens, organization: OrganizationId, newest: u16) -> bool {
        self.keys(tokens, newest)
            .filter_map(|(from, number)| public_key(from, organization, number))
            .any(|key| UnparsedPublicKey::new(&ED25519, key).verify(&self.message, &self.signature).is_ok())
    }
}

/// The letters of RFC 9285: those of a QR code's alphanumeric mode.
pub const LETTERS: &[u8; 45] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

pub fn base45(bytes: &[u8], out: &mut String) {
    for pair in bytes.chunks(2) {
        let (mut value, letters) = match *pair {
            [high, low] => (u32::from(high) << 8 | u32::from(low), 3),
            [one] => (u32::from(one), 2),
            _ => continue,
        };
        for _ in 0..letters {
            out.extend(LETTERS.get(value as usize % 45).map(|letter| char::from(*letter)));
            value /= 45;
        }
    }
}

/// None for other letters, for lengths that nothing has, and for values that no bytes have.
pub fn from_base45(text: &str) -> Option<Vec<u8>> {
    if text.len() > (CLAIM + SIGNATURE).div_ceil(2) * 3 {
        return None;
    }
    let mut out = Vec::with_capacity(text.len() * 2 / 3);
    for letters in text.as_bytes().chunks(3) {
        let mut value = 0_u32;
        for letter in letters.iter().rev() {
            let digit = LETTERS.iter().position(|known| known == letter)?;
            value = value * 45 + u32::try_from(digit).ok()?;
        }
        match letters.len() {
            3 => out.extend_from_slice(&u16::try_from(value).ok()?.to_be_bytes()),
            2 => out.push(u8::try_from(value).ok()?),
            _ => return None,
        }
    }
    Some(out)
}
