//! Many who connect and say nothing.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use raft::internals;
use raft::internals::handshake::{self, Hello, PROTOCOL, Purpose};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::{Interval, MissedTickBehavior};

use super::{Rig, closes};
use crate::harness::until;

/// Paces a load, without bursts after a stall of the machine.
fn every(ms: u64) -> Interval {
    let mut ticks = tokio::time::interval(Duration::from_millis(ms));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}

/// Opens connections for ever, a few hundred a second, and says nothing on most of them, a part of a hello on some.
async fn crowd(address: SocketAddr, hello: &[u8]) {
    let (mut waiting, mut pace) = (VecDeque::new(), every(3));
    for n in 0_usize.. {
        let mut stream = TcpStream::connect(address).await.unwrap();
        if n.is_multiple_of(3) {
            // It may have been pushed out already.
            drop(stream.write_all(&hello[..n % hello.len()]).await);
        }
        waiting.push_back(stream);
        if waiting.len() > 300 {
            waiting.pop_front();
        }
        pace.tick().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn crowds_that_say_nothing_keep_no_peer_out() {
    let mut rig = Rig::start(3).await;
    rig.sells().await;
    let before = rig.standing().await;
    let hello = Hello { protocol: PROTOCOL, purpose: Purpose::Control, from: rig.stranger(), to: 1 };
    let hello = handshake::encode_hello(&hello, &[1; 32]);
    let address = rig.addresses[0];
    let working = async {
        until("a crowd", || (rig.nodes[0].metrics().callers_refused > 300).then_some(())).await;
        for _ in 0..3 {
            rig.sells().await;
            // All streams between the nodes break, and come again.
            for node in &rig.nodes {
                internals::drop_inbound_streams(node);
            }
            rig.sells().await;
        }
    };
    tokio::select! {
        () = crowd(address, &hello) => {}
        () = working => {}
    }
    // Nobody stays for long who says nothing, or a byte now and then.
    let mut slow = TcpStream::connect(address).await.unwrap();
    let mut silent = TcpStream::connect(address).await.unwrap();
    let trickle = async {
        let mut pace = every(100);
        for byte in &hello {
            if slow.write_all(&[*byte]).await.is_err() {
                break;
            }
            pace.tick().await;
        }
    };
    tokio::join!(trickle, closes(&mut silent, 0));
    closes(&mut slow, 0).await;
    let after = rig.standing().await;
    assert_eq!(after.members, before.members);
    rig.sells().await;
    rig.end().await;
}
