//! Tests the encoding, signing and verification of ticket codes, also while the cluster's secret is rotated.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api::WallClock;
use api::internals::http::tokens::Tokens;
use api::internals::selling::tickets::code::{CodeClaims, PREFIX, Subject, encode, parse, public_keys};
use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use raft::ManualClock;

const ORGANIZATION: OrganizationId = OrganizationId(1);

fn tokens() -> Tokens {
    Tokens::new(b"sixteen bytes or more")
}

fn claim(key: u16) -> CodeClaims {
    CodeClaims { key, subject: Subject::Ticket(TicketId(0x1234_5678_9abc), ShowtimeId(0xdef0)), generation: 2 }
}

/// A QR code's alphanumeric mode has the same characters (RFC 9285).
const BASE45_ALPHABET: &[u8; 45] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

#[test]
fn a_code_has_one_spelling() {
    let text = encode(&tokens(), ORGANIZATION, &claim(0)).unwrap();
    let start = &text[..text.len() - 2];
    let endings = BASE45_ALPHABET.iter().flat_map(|first| BASE45_ALPHABET.map(|second| [*first, second]));
    let parsed = endings.filter_map(|ending| parse(&format!("{start}{}", str::from_utf8(&ending).unwrap())));
    assert_eq!(parsed.count(), 256, "one ending for each value of the last byte");
}

#[test]
fn code_carries_its_claim_and_a_verifiable_signature() {
    let text = encode(&tokens(), ORGANIZATION, &claim(3)).unwrap();
    assert_eq!(text.len(), PREFIX.len() + 152);
    assert!(text.bytes().all(|byte| BASE45_ALPHABET.contains(&byte)), "a code of few squares: {text}");
    let read = parse(&format!(" {text}\n")).unwrap();
    assert_eq!(read.claims, claim(3));
    assert!(read.is_signed_by(&tokens(), ORGANIZATION, 3) && read.is_signed_by(&tokens(), ORGANIZATION, 18));
    assert!(!read.is_signed_by(&tokens(), ORGANIZATION, 2), "a key that is not made yet");
    assert!(!read.is_signed_by(&tokens(), ORGANIZATION, 19), "a key that is too old");
    assert!(!read.is_signed_by(&tokens(), OrganizationId(2), 3));
    assert!(!read.is_signed_by(&Tokens::new(b"another secret of a cluster"), ORGANIZATION, 3));
}

/// Verifies a code as an offline scanner does, by looking up its key id in the list of public keys.
fn door_accepts(tokens: &Tokens, newest: u16, text: &str) -> bool {
    let (read, keys) = (parse(text).unwrap(), public_keys(tokens, ORGANIZATION, newest));
    let names: std::collections::BTreeMap<_, _> = keys.iter().copied().collect();
    assert_eq!(names.len(), keys.len(), "each name is of one key");
    names
        .get(&read.claims.key)
        .is_some_and(|key| UnparsedPublicKey::new(&ED25519, key).verify(&read.message, &read.signature).is_ok())
}

#[test]
fn doors_accept_codes_of_every_valid_secret() {
    let (until_ms, secrets) = (1_000, [&b"the first secret"[..], b"the second secret"]);
    let wall = Arc::new(ManualClock::new(until_ms - 1));
    let secret = raft::Secret::new(secrets[0]).unwrap();
    let former = raft::FormerSecret { secret, until_ms };
    let shared = Arc::new(AtomicBool::new(false));
    let clock = WallClock(Arc::<ManualClock>::clone(&wall));
    let between = Tokens::with_former_secrets(secrets[1], &[former], shared.clone(), clock);
    let [before, after] = secrets.map(Tokens::new);
    let old = encode(&before, ORGANIZATION, &claim(3)).unwrap();
    assert_eq!(encode(&between, ORGANIZATION, &claim(3)).unwrap(), old, "until all nodes know the new secret");
    shared.store(true, Ordering::Relaxed);
    let new = encode(&between, ORGANIZATION, &claim(3)).unwrap();
    assert_ne!(new, old);
    let newest = parse(&new).unwrap().claims.key;
    assert_eq!(public_keys(&between, ORGANIZATION, 3)[0].0, newest, "the first key of the list signs");
    for (tokens, accepts_old, accepts_new) in [(&before, true, false), (&between, true, true), (&after, false, true)] {
        for (text, accepts) in [(&old, accepts_old), (&new, accepts_new)] {
            assert_eq!(parse(text).unwrap().is_signed_by(tokens, ORGANIZATION, 3), accepts);
            assert_eq!(door_accepts(tokens, 3, text), accepts);
            assert_eq!(door_accepts(tokens, 18, text), accepts);
            assert!(
                !door_accepts(tokens, 19, text) && !parse(text).unwrap().is_signed_by(tokens, ORGANIZATION, 19),
                "too old"
            );
        }
    }
    wall.advance(1);
    assert!(!parse(&old).unwrap().is_signed_by(&between, ORGANIZATION, 3) && !door_accepts(&between, 3, &old));
    assert!(parse(&new).unwrap().is_signed_by(&between, ORGANIZATION, 3) && door_accepts(&between, 3, &new));
    // Once the old secret has expired, two nodes accept each other's new codes even if only one of them still has that
    // secret configured.
    for (signer, verifier) in [(&between, &after), (&after, &between)] {
        assert!(door_accepts(verifier, 3, &encode(signer, ORGANIZATION, &claim(3)).unwrap()));
    }
}

#[test]
fn tampered_and_malformed_codes_are_rejected() {
    let text = encode(&tokens(), ORGANIZATION, &claim(0)).unwrap();
    let bytes = base45::decode(text.strip_prefix(PREFIX).unwrap()).unwrap();
    for at in 0..bytes.len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        let text = format!("{PREFIX}{}", base45::encode(&changed));
        assert!(parse(&text).is_none_or(|read| !read.is_signed_by(&tokens(), ORGANIZATION, 0)), "byte {at}");
    }
    for bad in ["", "USHER1:", "https://example.org", &text[..text.len() - 3], &format!("{text}000"), &text[7..]] {
        assert!(parse(bad).is_none(), "{bad}");
    }
}
