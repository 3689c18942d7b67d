//! The limit on callers that have not authenticated yet.

use std::future::{pending, ready};
use std::io;

use futures_util::FutureExt;
use raft::internals::unproven::{UNPROVEN_MAX, Unproven};

#[tokio::test]
async fn newcomers_push_out_the_oldest() {
    let unproven = Unproven::default();
    let silent = || Box::pin(unproven.enter().prove(pending::<io::Result<()>>()));
    let mut callers: Vec<_> = (0..UNPROVEN_MAX).map(|_| silent()).collect();
    assert!(callers.iter_mut().all(|caller| caller.now_or_never().is_none()));
    assert!(unproven.enter().prove(ready(Ok(()))).await.is_ok(), "a full house keeps nobody out");
    assert_eq!(callers[0].as_mut().await.unwrap_err().kind(), io::ErrorKind::ResourceBusy);
    assert!(callers[1].as_mut().now_or_never().is_none(), "only one had to go");
    drop(callers);
    assert!(unproven.is_empty());
}
