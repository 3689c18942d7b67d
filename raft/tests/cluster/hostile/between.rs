//! Somebody on the way between two nodes.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use raft::Secret;
use raft::internals::handshake::{self, Hello, PROTOCOL, Party, Purpose};
use raft::internals::tls::{Tls, UNBOUND};
use raft::network::{Network, Stream, TcpNetwork};
use tokio::net::{TcpListener, TcpStream};

use super::{SECRET, free, start};

/// Takes connections and hands on to a node what is said on them, encrypted for each side.
async fn stand_between(ear: TcpListener, node: SocketAddr) -> io::Result<()> {
    let tls = Tls::new(None).unwrap();
    loop {
        let (mut near, _, _) = tls.accept(Box::new(ear.accept().await?.0)).await?;
        let (mut far, _) = tls.connect(Box::new(TcpStream::connect(node).await?), "").await?;
        drop(tokio::io::copy_bidirectional(&mut near, &mut far).await);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_stands_between_two_nodes_is_found_out() {
    let addresses = free(2);
    let (first, second) =
        tokio::join!(start(addresses[0], Arc::new(TcpNetwork)), start(addresses[1], Arc::new(TcpNetwork)));
    first.initialize().await.unwrap();
    let ear = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let between = ear.local_addr().unwrap().to_string();
    tokio::select! {
        ended = stand_between(ear, addresses[1]) => panic!("{ended:?}"),
        refused = first.add_learner(&between) => {
            let why = refused.unwrap_err().to_string();
            assert!(why.contains("intercepting the connection"), "{why}");
        }
    }
    // What is no TLS at all is not taken either, and says so.
    let mut plain: Stream = TcpNetwork.connect(&addresses[0].to_string()).await.unwrap();
    let hello = Hello { protocol: PROTOCOL, purpose: Purpose::Join, from: Party::default(), to: 0 };
    assert!(handshake::call(&mut plain, &[Secret::new(SECRET).unwrap()], &UNBOUND, &hello).await.is_err());
    first.add_learner(&addresses[1].to_string()).await.unwrap();
    first.shutdown().await;
    second.shutdown().await;
}
