//! The handshake between two nodes.

use std::io;

use raft::Secret;
use raft::internals::handshake::{
    HELLO_BYTES, Hello, Met, PROTOCOL, Party, Purpose, answer, call, encode_hello, meant, spoken,
};
use raft::internals::tls::{Binding, UNBOUND};
use raft::network::Stream;
use tokio::io::AsyncWriteExt;

/// Those that a node accepts.
type Secrets<'a> = &'a [&'a [u8]];

fn hello(protocol: u16) -> Hello {
    Hello { protocol, purpose: Purpose::Control, from: Party { cluster_id: 1, node_id: 2, disk_id: 3 }, to: 4 }
}

async fn meet(protocol: u16, caller: &[u8], answerer: &[u8]) -> (io::Result<Met>, io::Result<Hello>) {
    meet_through(protocol, (&[caller], UNBOUND), (&[answerer], UNBOUND)).await
}

async fn meet_through(
    protocol: u16,
    (caller, near_binding): (Secrets<'_>, Binding),
    (answerer, far_binding): (Secrets<'_>, Binding),
) -> (io::Result<Met>, io::Result<Hello>) {
    let (near, far) = tokio::io::duplex(1 << 16);
    let (mut near, mut far): (Stream, Stream) = (Box::new(near), Box::new(far));
    let [caller, answerer] =
        [caller, answerer].map(|all| all.iter().map(|s| Secret::new(s).unwrap()).collect::<Vec<_>>());
    let me = Party { cluster_id: 1, node_id: 4, disk_id: 5 };
    let hello = hello(protocol);
    let calling = async {
        let result = call(&mut near, &caller, &near_binding, &hello).await;
        drop(near);
        result
    };
    let answering = async {
        let result = answer(&mut far, &answerer, &far_binding, me, |_| Ok(())).await;
        drop(far);
        result
    };
    tokio::join!(calling, answering)
}

#[tokio::test]
async fn those_who_know_the_secret_meet() {
    let (called, answered) = meet(PROTOCOL, b"sixteen bytes ok", b"sixteen bytes ok").await;
    assert_eq!(called.unwrap().party.node_id, 4);
    assert_eq!(answered.unwrap().from.node_id, 2);
}

#[tokio::test]
async fn a_wrong_secret_is_seen_on_both_sides() {
    let (called, answered) = meet(PROTOCOL, b"sixteen bytes ok", b"other sixteen by").await;
    assert!(called.unwrap_err().to_string().contains("secret"));
    assert!(answered.is_err());
}

#[tokio::test]
async fn proofs_of_one_connection_are_worth_nothing_on_another() {
    let secrets: Secrets = &[b"sixteen bytes ok"];
    let (called, answered) = meet_through(PROTOCOL, (secrets, [1; 32]), (secrets, [2; 32])).await;
    assert!(called.unwrap_err().to_string().contains("intercepting the connection"));
    assert!(answered.is_err());
}

#[tokio::test]
async fn nodes_meet_while_they_get_a_new_secret_one_by_one() {
    let (old, new): (&[u8], &[u8]) = (b"the secret before", b"the secret to come");
    let (before, between, after): (Secrets, Secrets, Secrets) = (&[old], &[new, old], &[new]);
    for (caller, answerer, knows_newest) in [
        (before, between, true),
        (between, before, false),
        (between, between, true),
        (between, after, true),
        (after, between, true),
    ] {
        let (called, answered) = meet_through(PROTOCOL, (caller, UNBOUND), (answerer, UNBOUND)).await;
        assert_eq!(called.unwrap().knows_newest, knows_newest);
        assert_eq!(answered.unwrap().from.node_id, 2);
    }
    for (caller, answerer) in [(before, after), (after, before)] {
        let (called, answered) = meet_through(PROTOCOL, (caller, UNBOUND), (answerer, UNBOUND)).await;
        assert!(called.unwrap_err().to_string().contains("secret") && answered.is_err());
    }
}

/// As programs of the released version call: their whole nonce is random.
#[tokio::test]
async fn a_caller_without_a_hint_is_answered_with_the_secret_before() {
    let secrets = [b"the secret to come", b"the secret before!"].map(|s| Secret::new(s).unwrap());
    let said = encode_hello(&hello(PROTOCOL), &[7; 32]);
    let found = meant(&secrets, &UNBOUND, said.first_chunk().unwrap()).unwrap();
    assert_eq!(found.bytes(), secrets[1].bytes());
    assert_eq!(meant(&secrets[..1], &UNBOUND, said.first_chunk().unwrap()).unwrap().bytes(), secrets[0].bytes());
}

#[tokio::test]
async fn another_protocol_is_refused_in_words() {
    let (called, answered) = meet(PROTOCOL + 1, b"sixteen bytes ok", b"sixteen bytes ok").await;
    assert!(called.unwrap_err().to_string().contains("protocol 2 is not supported"));
    assert!(answered.is_err());
    assert!(spoken(PROTOCOL) && spoken(PROTOCOL - 1) && !spoken(PROTOCOL + 1) && !spoken(u16::MAX));
}

#[tokio::test]
async fn noise_is_refused() {
    let (mut near, far) = tokio::io::duplex(1 << 10);
    let mut far: Stream = Box::new(far);
    near.write_all(&[b'x'; HELLO_BYTES]).await.unwrap();
    let secret = Secret::new(b"sixteen bytes ok").unwrap();
    assert!(answer(&mut far, &[secret], &UNBOUND, Party::default(), |_| Ok(())).await.is_err());
}
