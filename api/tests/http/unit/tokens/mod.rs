//! Unit tests of `tokens`.

mod derived;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api::WallClock;
use api::internals::tokens::derived::Derived;
use api::internals::tokens::{Tokens, secret_hash};
use booking::ids::{EntryId, GrantId, HoldId, KeyId, LinkId, SessionId, TicketId};
use raft::{FormerSecret, ManualClock, Secret};

const UNTIL_MS: u64 = 1_800_000_000_000;

struct Node {
    tokens: Tokens,
    shared: Arc<AtomicBool>,
    clock: Arc<ManualClock>,
}

/// A node that was given the second secret, while others may have the first only.
fn node() -> Node {
    let (shared, clock) = (Arc::new(AtomicBool::new(false)), Arc::new(ManualClock::new(UNTIL_MS - 1)));
    let former = FormerSecret { secret: Secret::new(b"the first secret").unwrap(), until_ms: UNTIL_MS };
    let wall = WallClock(Arc::<ManualClock>::clone(&clock));
    let tokens = Tokens::of(b"the second secret", &[former], shared.clone(), wall);
    Node { tokens, shared, clock }
}

#[test]
fn new_things_are_made_with_a_new_secret_once_all_know_it() {
    let (first, second) = (Tokens::new(b"the first secret"), Tokens::new(b"the second secret"));
    let Node { tokens, shared, .. } = node();
    assert_eq!(tokens.hold(HoldId(7)), first.hold(HoldId(7)));
    assert!(tokens.read_session(&second.session(SessionId(7))).is_some(), "made by a node that knows it of all");
    shared.store(true, Ordering::Relaxed);
    assert_eq!(tokens.hold(HoldId(7)), second.hold(HoldId(7)));
    assert_eq!(tokens.request(b"a password"), first.request(b"a password"), "known again by every node");
}

#[test]
fn what_was_made_before_is_good_until_the_date() {
    let first = Tokens::new(b"the first secret");
    let Node { tokens, shared, clock } = node();
    shared.store(true, Ordering::Relaxed);
    let (hold, ticket) = (first.hold(HoldId(7)), first.ticket(TicketId(7), 1));
    let shown = tokens.read_hold(&hold).unwrap();
    let passed_on = tokens.read_ticket(&ticket).unwrap();
    let (session, link, code) = (first.session(SessionId(7)), first.link(LinkId(7)), first.code(GrantId(7)));
    let entry = first.entry(EntryId(7), true);
    let (refresh, challenge) = (first.refresh(GrantId(7), 3), first.challenge(9, 8, None));
    let good = || {
        [
            tokens.read_hold(&hold).is_some(),
            tokens.opens(&[shown], HoldId(7)),
            tokens.read_ticket(&ticket).is_some(),
            tokens.opens_ticket(&[passed_on], TicketId(7), 1),
            tokens.read_session(&session) == Some(SessionId(7)),
            tokens.read_link(&link) == Some(LinkId(7)),
            tokens.read_entry(&entry) == Some((EntryId(7), true)),
            tokens.read_code(&code) == Some(GrantId(7)),
            tokens.read_refresh(&refresh) == Some((GrantId(7), 3)),
            tokens.read_challenge(&challenge, None) == Some(9),
        ]
    };
    assert_eq!(good(), [true; 10]);
    assert!(!tokens.opens(&[shown], HoldId(8)));
    clock.pass(1);
    assert_eq!(good(), [false; 10]);
}

#[test]
fn the_date_counts_although_a_node_is_missing() {
    let Node { tokens, clock, .. } = node();
    clock.pass(1);
    assert_eq!(tokens.hold(HoldId(7)), Tokens::new(b"the second secret").hold(HoldId(7)));
}

#[test]
fn api_keys_end_with_the_secret_that_they_were_made_with() {
    let Node { tokens, clock, .. } = node();
    let derive = |derived: &Derived| derived.api_key(KeyId(7));
    let [old, new, other] = [&b"the first secret"[..], b"the second secret", b"of a backup's cluster"]
        .map(|secret| Tokens::new(secret).api_key(KeyId(7)));
    let again = |text: &str| tokens.again(&secret_hash(text), derive).map(|again| (again.text, again.until_ms));
    assert_eq!(again(&old), Some((old.clone(), Some(UNTIL_MS))));
    assert_eq!(again(&new), Some((new.clone(), None)));
    assert_eq!(again(&other), None);
    let ended = || [&old, &new, &other].map(|text| tokens.has_ended(&secret_hash(text), derive));
    assert_eq!(ended(), [false; 3]);
    clock.pass(1);
    assert_eq!(ended(), [true, false, false]);
}
