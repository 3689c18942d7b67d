//! TLS between nodes without certificates.

use std::io;

use raft::internals::tls::{Binding, Tls, UNBOUND};
use raft::network::Stream;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

async fn meet(caller: &Tls, answerer: &Tls) -> io::Result<((Stream, Binding), (Stream, Binding))> {
    let (near, far) = tokio::io::duplex(1 << 16);
    let connecting = caller.connect(Box::new(near), "some_host:7000");
    let (caller, answerer) = tokio::join!(connecting, answerer.accept(Box::new(far)));
    let (stream, binding, certificate) = answerer?;
    assert!(certificate.is_none());
    Ok((caller?, (stream, binding)))
}

#[tokio::test]
async fn each_connection_has_a_binding_that_both_ends_know() {
    let (one, other) = (Tls::new(None).unwrap(), Tls::new(None).unwrap());
    let ((mut near, first), (mut far, same)) = meet(&one, &other).await.unwrap();
    assert_eq!(first, same);
    let ((_, second), (_, same)) = meet(&one, &other).await.unwrap();
    assert_eq!(second, same);
    assert!(first != second && first != UNBOUND);
    near.write_all(b"said").await.unwrap();
    near.shutdown().await.unwrap();
    let mut heard = Vec::new();
    far.read_to_end(&mut heard).await.unwrap();
    assert_eq!(heard, b"said");
}
