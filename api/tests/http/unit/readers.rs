//! Unit tests of `readers`.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, mpsc};

use api::internals::problem::Kind;
use api::internals::readers::{AT_A_TIME, Readers};
use axum::http::header;
use futures_util::FutureExt;

const WAITING_MAX: usize = 6;

#[tokio::test]
async fn two_are_read_at_a_time_a_few_wait_and_further_ones_are_refused() {
    let readers = Arc::new(Readers::of("plans", WAITING_MAX));
    let (say, begun) = mpsc::channel::<()>();
    let (go, wait) = mpsc::channel::<()>();
    let wait = Arc::new(Mutex::new(wait));
    let (now, most) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicUsize::new(0)));
    let read = || {
        let (readers, say, wait) = (readers.clone(), say.clone(), wait.clone());
        let (now, most) = (now.clone(), most.clone());
        async move {
            let read = move || {
                most.fetch_max(now.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                say.send(()).unwrap();
                wait.lock().unwrap().recv().unwrap();
                now.fetch_sub(1, Ordering::SeqCst);
            };
            readers.read(read).await
        }
    };
    let mut under_way: Vec<_> = (0..AT_A_TIME + WAITING_MAX).map(|_| Box::pin(read())).collect();
    for each in &mut under_way {
        assert!(each.now_or_never().is_none());
    }
    for _ in 0..AT_A_TIME {
        begun.recv().unwrap();
    }
    let refused = read().await.unwrap_err();
    assert_eq!(refused.kind(), Kind::RateLimited);
    let answer = refused.write("request");
    assert_eq!((answer.status().as_u16(), &answer.headers()[header::RETRY_AFTER]), (429, &"1".parse().unwrap()));

    // Those who go away while they wait leave their places to others.
    under_way.truncate(AT_A_TIME + 1);
    under_way.push(Box::pin(read()));
    for _ in &under_way {
        go.send(()).unwrap();
    }
    for each in futures_util::future::join_all(under_way).await {
        each.unwrap();
    }
    assert_eq!(most.load(Ordering::SeqCst), AT_A_TIME);
}
