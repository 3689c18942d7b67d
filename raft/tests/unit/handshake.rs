//! The handshake between two nodes: proof of the shared secret, channel binding, secret rotation and protocol versions.

use std::io;

use raft::Secret;
use raft::internals::handshake::{
    HELLO_BYTES, Hello, NodeIds, PROTOCOL, Purpose, ServerInfo, is_supported, run_client, run_server,
};
use raft::internals::tls::{ChannelBinding, UNBOUND};
use raft::network::Stream;
use tokio::io::AsyncWriteExt;

/// The secrets that a node accepts, newest first.
type Secrets<'a> = &'a [&'a [u8]];

fn hello(protocol: u16) -> Hello {
    Hello { protocol, purpose: Purpose::Control, from: NodeIds { cluster_id: 1, node_id: 2, disk_id: 3 }, to: 4 }
}

async fn run_handshake(protocol: u16, client: &[u8], server: &[u8]) -> (io::Result<ServerInfo>, io::Result<Hello>) {
    run_handshake_with(protocol, (&[client], UNBOUND), (&[server], UNBOUND)).await
}

async fn run_handshake_with(
    protocol: u16,
    (client, near_binding): (Secrets<'_>, ChannelBinding),
    (server, far_binding): (Secrets<'_>, ChannelBinding),
) -> (io::Result<ServerInfo>, io::Result<Hello>) {
    let (near, far) = tokio::io::duplex(1 << 16);
    let (mut near, mut far): (Stream, Stream) = (Box::new(near), Box::new(far));
    let [client, server] = [client, server].map(|all| all.iter().map(|s| Secret::new(s).unwrap()).collect::<Vec<_>>());
    let me = NodeIds { cluster_id: 1, node_id: 4, disk_id: 5 };
    let hello = hello(protocol);
    let client_side = async {
        let result = run_client(&mut near, &client, &near_binding, &hello).await;
        drop(near);
        result
    };
    let server_side = async {
        let result = run_server(&mut far, &server, &far_binding, me, |_| Ok(())).await;
        drop(far);
        result
    };
    tokio::join!(client_side, server_side)
}

#[tokio::test]
async fn handshake_succeeds_with_the_same_secret() {
    let (client_result, server_result) = run_handshake(PROTOCOL, b"sixteen bytes ok", b"sixteen bytes ok").await;
    assert_eq!(client_result.unwrap().ids.node_id, 4);
    assert_eq!(server_result.unwrap().from.node_id, 2);
}

#[tokio::test]
async fn wrong_secret_fails_on_both_sides() {
    let (client_result, server_result) = run_handshake(PROTOCOL, b"sixteen bytes ok", b"other sixteen by").await;
    assert!(client_result.unwrap_err().to_string().contains("secret"));
    assert!(server_result.is_err());
}

#[tokio::test]
async fn proofs_are_bound_to_their_connection() {
    let secrets: Secrets = &[b"sixteen bytes ok"];
    let (client_result, server_result) = run_handshake_with(PROTOCOL, (secrets, [1; 32]), (secrets, [2; 32])).await;
    assert!(client_result.unwrap_err().to_string().contains("intercepting the connection"));
    assert!(server_result.is_err());
}

#[tokio::test]
async fn handshake_succeeds_during_secret_rotation() {
    let (old, new): (&[u8], &[u8]) = (b"the secret before", b"the secret to come");
    let (before, between, after): (Secrets, Secrets, Secrets) = (&[old], &[new, old], &[new]);
    for (client, server, knows_newest) in [
        (before, between, true),
        (between, before, false),
        (between, between, true),
        (between, after, true),
        (after, between, true),
    ] {
        let (client_result, server_result) = run_handshake_with(PROTOCOL, (client, UNBOUND), (server, UNBOUND)).await;
        assert_eq!(client_result.unwrap().knows_newest, knows_newest);
        assert_eq!(server_result.unwrap().from.node_id, 2);
    }
    for (client, server) in [(before, after), (after, before)] {
        let (client_result, server_result) = run_handshake_with(PROTOCOL, (client, UNBOUND), (server, UNBOUND)).await;
        assert!(client_result.unwrap_err().to_string().contains("secret") && server_result.is_err());
    }
}

#[tokio::test]
async fn unsupported_protocol_is_refused_with_a_reason() {
    let (client_result, server_result) = run_handshake(PROTOCOL + 1, b"sixteen bytes ok", b"sixteen bytes ok").await;
    assert!(client_result.unwrap_err().to_string().contains("protocol 2 is not supported"));
    assert!(server_result.is_err());
    assert!(
        is_supported(PROTOCOL) && is_supported(PROTOCOL - 1) && !is_supported(PROTOCOL + 1) && !is_supported(u16::MAX)
    );
}

#[tokio::test]
async fn garbage_is_refused() {
    let (mut near, far) = tokio::io::duplex(1 << 10);
    let mut far: Stream = Box::new(far);
    near.write_all(&[b'x'; HELLO_BYTES]).await.unwrap();
    let secret = Secret::new(b"sixteen bytes ok").unwrap();
    assert!(run_server(&mut far, &[secret], &UNBOUND, NodeIds::default(), |_| Ok(())).await.is_err());
}
