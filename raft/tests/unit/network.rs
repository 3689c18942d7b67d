//! TCP keepalive between nodes.

use std::time::Duration;

use raft::internals::socket::{KEPT_AFTER, KEPT_EVERY, KEPT_TRIES, tend};
use tokio::net::{TcpListener, TcpStream};

/// What it is for is shown by the simulation, whose streams break like this (a snapshot's receiver that lost its
/// power before it said "installed" kept the sender waiting for 10 minutes).
#[tokio::test]
async fn streams_are_looked_after_at_both_ends() {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bound");
    let address = listener.local_addr().expect("an address");
    let (one, other) = tokio::join!(TcpStream::connect(address), listener.accept());
    for stream in [one.expect("connected"), other.expect("accepted").0] {
        tend(&stream).expect("the system can");
        assert!(rustix::net::sockopt::socket_keepalive(&stream).expect("known"));
        assert_eq!(rustix::net::sockopt::tcp_keepidle(&stream).expect("known"), KEPT_AFTER);
    }
    assert!(KEPT_AFTER + KEPT_EVERY * KEPT_TRIES <= Duration::from_secs(15));
}
