//! A flood of connections that never complete the handshake must not lock out a node's peers.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use raft::internals;
use raft::internals::handshake::{self, Hello, PROTOCOL, Purpose};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::{Interval, MissedTickBehavior};

use super::{TcpCluster, assert_closes};
use crate::harness::wait_for;

/// An interval that paces the load and does not burst after the machine has stalled.
fn every(ms: u64) -> Interval {
    let mut ticks = tokio::time::interval(Duration::from_millis(ms));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}

/// Opens a few hundred connections a second, for ever. Most stay silent, and every third sends part of a hello.
async fn flood(address: SocketAddr, hello: &[u8]) {
    let (mut waiting, mut interval) = (VecDeque::new(), every(3));
    for n in 0..usize::MAX {
        let mut stream = TcpStream::connect(address).await.unwrap();
        if n.is_multiple_of(3) {
            // The node may already have evicted the connection.
            drop(stream.write_all(&hello[..n % hello.len()]).await);
        }
        waiting.push_back(stream);
        if waiting.len() > 300 {
            waiting.pop_front();
        }
        interval.tick().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn silent_connection_flood_does_not_lock_out_peers() {
    let mut cluster = TcpCluster::start(3).await;
    cluster.assert_writable().await;
    let before = cluster.consensus_state().await;
    let hello = Hello { protocol: PROTOCOL, purpose: Purpose::Control, from: cluster.non_member(), to: 1 };
    let hello = handshake::encode_hello(&hello, &[1; 32]);
    let address = cluster.addresses[0];
    let working = async {
        wait_for("a crowd", || (cluster.nodes[0].metrics().callers_refused > 300).then_some(())).await;
        for _ in 0..3 {
            cluster.assert_writable().await;
            // Break all streams between the nodes, so that they must reconnect during the flood.
            for node in &cluster.nodes {
                internals::drop_inbound_streams(node);
            }
            cluster.assert_writable().await;
        }
    };
    tokio::select! {
        () = flood(address, &hello) => {}
        () = working => {}
    }
    // Silent connections and those that trickle bytes both time out.
    let mut slow = TcpStream::connect(address).await.unwrap();
    let mut silent = TcpStream::connect(address).await.unwrap();
    let trickle = async {
        let mut interval = every(100);
        for byte in &hello {
            if slow.write_all(&[*byte]).await.is_err() {
                break;
            }
            interval.tick().await;
        }
    };
    tokio::join!(trickle, assert_closes(&mut silent, 0));
    assert_closes(&mut slow, 0).await;
    let after = cluster.consensus_state().await;
    assert_eq!(after.members, before.members);
    cluster.assert_writable().await;
    cluster.shutdown().await;
}
