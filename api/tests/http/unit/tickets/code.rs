//! Unit tests of `tickets::code`.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api::WallClock;
use api::internals::tickets::code::{Claim, LETTERS, PREFIX, base45, from_base45, public_keys, read, write};
use api::internals::tokens::Tokens;
use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use booking::ids::{OrganizationId, ShowtimeId, TicketId};
use raft::ManualClock;

const SHOP: OrganizationId = OrganizationId(1);

fn tokens() -> Tokens {
    Tokens::new(b"sixteen bytes or more")
}

fn claim(key: u16) -> Claim {
    Claim { key, ticket: TicketId(0x1234_5678_9abc), showtime: ShowtimeId(0xdef0), generation: 2 }
}

/// The examples of RFC 9285, section 4.
#[test]
fn base45_as_in_the_standard() {
    for (bytes, text) in [(&b"AB"[..], "BB8"), (b"Hello!!", "%69 VD92EX0"), (b"base-45", "UJCLQE7W581"), (b"", "")] {
        let mut out = String::new();
        base45(bytes, &mut out);
        assert_eq!((out.as_str(), from_base45(text).unwrap().as_slice()), (text, bytes));
    }
    assert_eq!(from_base45("QED8WEX0").unwrap(), b"ietf!");
    for bad in ["A", "GGW", "::", "ab8", "BB8A"] {
        assert_eq!(from_base45(bad), None, "{bad}");
    }
}

#[test]
fn a_code_says_what_it_claims_and_who_signed_it() {
    let text = write(&tokens(), SHOP, &claim(3)).unwrap();
    assert_eq!(text.len(), PREFIX.len() + 152);
    assert!(text.bytes().all(|letter| LETTERS.contains(&letter)), "a code of few squares: {text}");
    let read = read(&format!(" {text}\n")).unwrap();
    assert_eq!(read.claim, claim(3));
    assert!(read.is_of(&tokens(), SHOP, 3) && read.is_of(&tokens(), SHOP, 18));
    assert!(!read.is_of(&tokens(), SHOP, 2), "a key that is not made yet");
    assert!(!read.is_of(&tokens(), SHOP, 19), "a key that is too old");
    assert!(!read.is_of(&tokens(), OrganizationId(2), 3));
    assert!(!read.is_of(&Tokens::new(b"another secret of a cluster"), SHOP, 3));
}

/// As a door does without a network: by the name of the key alone.
fn door_takes(tokens: &Tokens, newest: u16, text: &str) -> bool {
    let (read, keys) = (read(text).unwrap(), public_keys(tokens, SHOP, newest));
    let names: std::collections::BTreeMap<_, _> = keys.iter().copied().collect();
    assert_eq!(names.len(), keys.len(), "each name is of one key");
    names
        .get(&read.claim.key)
        .is_some_and(|key| UnparsedPublicKey::new(&ED25519, key).verify(&read.message, &read.signature).is_ok())
}

#[test]
fn doors_take_codes_of_every_secret_that_is_good() {
    let (until_ms, secrets) = (1_000, [&b"the first secret"[..], b"the second secret"]);
    let wall = Arc::new(ManualClock::new(until_ms - 1));
    let secret = raft::Secret::new(secrets[0]).unwrap();
    let former = raft::FormerSecret { secret, until_ms };
    let shared = Arc::new(AtomicBool::new(false));
    let clock = WallClock(Arc::<ManualClock>::clone(&wall));
    let between = Tokens::of(secrets[1], &[former], shared.clone(), clock);
    let [before, after] = secrets.map(Tokens::new);
    let old = write(&before, SHOP, &claim(3)).unwrap();
    assert_eq!(write(&between, SHOP, &claim(3)).unwrap(), old, "until all nodes know the new secret");
    shared.store(true, Ordering::Relaxed);
    let new = write(&between, SHOP, &claim(3)).unwrap();
    assert_ne!(new, old);
    let newest = read(&new).unwrap().claim.key;
    assert_eq!(public_keys(&between, SHOP, 3)[0].0, newest, "the first key of the list signs");
    for (tokens, takes_old, takes_new) in [(&before, true, false), (&between, true, true), (&after, false, true)] {
        for (text, takes) in [(&old, takes_old), (&new, takes_new)] {
            assert_eq!(read(text).unwrap().is_of(tokens, SHOP, 3), takes);
            assert_eq!(door_takes(tokens, 3, text), takes);
            assert_eq!(door_takes(tokens, 18, text), takes);
            assert!(!door_takes(tokens, 19, text) && !read(text).unwrap().is_of(tokens, SHOP, 19), "too old");
        }
    }
    wall.pass(1);
    assert!(!read(&old).unwrap().is_of(&between, SHOP, 3) && !door_takes(&between, 3, &old));
    assert!(read(&new).unwrap().is_of(&between, SHOP, 3) && door_takes(&between, 3, &new));
    // Whatever this node writes from now on, the list of one that no longer has the old secret in its configuration knows, too.
    for (writes, reads) in [(&between, &after), (&after, &between)] {
        assert!(door_takes(reads, 3, &write(writes, SHOP, &claim(3)).unwrap()));
    }
}

#[test]
fn what_was_changed_is_not_ours_and_what_is_no_code_cannot_be_read() {
    let text = write(&tokens(), SHOP, &claim(0)).unwrap();
    let bytes = from_base45(text.strip_prefix(PREFIX).unwrap()).unwrap();
    for at in 0..bytes.len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        let mut text = PREFIX.to_owned();
        base45(&changed, &mut text);
        assert!(read(&text).is_none_or(|read| !read.is_of(&tokens(), SHOP, 0)), "byte {at}");
    }
    for bad in ["", "USHER1:", "https://example.org", &text[..text.len() - 3], &format!("{text}000"), &text[7..]] {
        assert!(read(bad).is_none(), "{bad}");
    }
}
