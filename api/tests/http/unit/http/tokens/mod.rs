//! Tests which tokens are issued and accepted while the cluster's secret is rotated.

mod derived;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api::WallClock;
use api::internals::http::tokens::derived::DerivedKeys;
use api::internals::http::tokens::{Tokens, secret_hash};
use booking::ids::{EntryId, GrantId, HoldId, KeyId, LinkId, SessionId, TicketId};
use raft::{FormerSecret, ManualClock, Secret};

const UNTIL_MS: u64 = 1_800_000_000_000;

struct Node {
    tokens: Tokens,
    shared: Arc<AtomicBool>,
    clock: Arc<ManualClock>,
}

/// A node in the middle of a secret rotation: it has the second secret, while others may have only the first.
fn node() -> Node {
    let (shared, clock) = (Arc::new(AtomicBool::new(false)), Arc::new(ManualClock::new(UNTIL_MS - 1)));
    let former = FormerSecret { secret: Secret::new(b"the first secret").unwrap(), until_ms: UNTIL_MS };
    let wall = WallClock(Arc::<ManualClock>::clone(&clock));
    let tokens = Tokens::with_former_secrets(b"the second secret", &[former], shared.clone(), wall);
    Node { tokens, shared, clock }
}

#[test]
fn new_secret_is_used_once_all_nodes_have_it() {
    let (first, second) = (Tokens::new(b"the first secret"), Tokens::new(b"the second secret"));
    let Node { tokens, shared, .. } = node();
    assert_eq!(tokens.hold(HoldId(7)), first.hold(HoldId(7)));
    assert!(tokens.verify_session(&second.session(SessionId(7))).is_some(), "made by a node that knows it of all");
    shared.store(true, Ordering::Relaxed);
    assert_eq!(tokens.hold(HoldId(7)), second.hold(HoldId(7)));
    assert_eq!(tokens.hash_request(b"a password"), first.hash_request(b"a password"), "known again by every node");
}

#[test]
fn old_tokens_are_valid_until_the_former_secret_expires() {
    let first = Tokens::new(b"the first secret");
    let Node { tokens, shared, clock } = node();
    shared.store(true, Ordering::Relaxed);
    let (hold, ticket) = (first.hold(HoldId(7)), first.ticket(TicketId(7), 1));
    let hold_token = tokens.parse_hold_token(&hold).unwrap();
    let ticket_token = tokens.parse_ticket_token(&ticket).unwrap();
    let (session, link, code) = (first.session(SessionId(7)), first.link(LinkId(7)), first.code(GrantId(7)));
    let entry = first.mailed_entry(EntryId(7), None);
    let (refresh, challenge) = (first.refresh(GrantId(7), 3), first.challenge(9, 8, None));
    let validity = || {
        [
            tokens.parse_hold_token(&hold).is_some(),
            tokens.has_hold_token(&[hold_token], HoldId(7)),
            tokens.parse_ticket_token(&ticket).is_some(),
            tokens.has_ticket_token(&[ticket_token], TicketId(7), 1),
            tokens.verify_session(&session) == Some(SessionId(7)),
            tokens.verify_link(&link) == Some(LinkId(7)),
            tokens.verify_entry(&entry, |_| None) == Some((EntryId(7), true)),
            tokens.verify_code(&code) == Some(GrantId(7)),
            tokens.verify_refresh(&refresh) == Some((GrantId(7), 3)),
            tokens.verify_challenge(&challenge, None) == Some(9),
        ]
    };
    assert_eq!(validity(), [true; 10]);
    assert!(!tokens.has_hold_token(&[hold_token], HoldId(8)));
    clock.advance(1);
    assert_eq!(validity(), [false; 10]);
}

#[test]
fn former_secret_expires_even_if_a_node_lacks_the_new_one() {
    let Node { tokens, clock, .. } = node();
    clock.advance(1);
    assert_eq!(tokens.hold(HoldId(7)), Tokens::new(b"the second secret").hold(HoldId(7)));
}

#[test]
fn api_keys_expire_with_their_secret() {
    let Node { tokens, clock, .. } = node();
    let derive = |derived: &DerivedKeys| derived.api_key(KeyId(7));
    let [old, new, other] = [&b"the first secret"[..], b"the second secret", b"of a backup's cluster"]
        .map(|secret| Tokens::new(secret).api_key(KeyId(7)));
    let again = |text: &str| tokens.rederive(&secret_hash(text), derive).map(|again| (again.text, again.until_ms));
    assert_eq!(again(&old), Some((old.clone(), Some(UNTIL_MS))));
    assert_eq!(again(&new), Some((new.clone(), None)));
    assert_eq!(again(&other), None);
    let ended = || [&old, &new, &other].map(|text| tokens.has_expired(&secret_hash(text), derive));
    assert_eq!(ended(), [false, false, true]);
    clock.advance(1);
    assert_eq!(ended(), [true, false, true]);
}
