//! Tests the blocking pool's limits on running and waiting jobs.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, mpsc};

use api::BlockingPool;
use api::internals::http::blocking_pool::CONCURRENCY;
use api::internals::http::problem::Kind;
use axum::http::header;
use futures_util::FutureExt;

const WAITING_MAX: usize = 6;

#[tokio::test]
async fn two_jobs_run_a_few_wait_and_the_rest_are_rejected() {
    let pool = Arc::new(BlockingPool::new("plans", WAITING_MAX));
    let (started_tx, started_rx) = mpsc::channel::<()>();
    let (finish_tx, finish_rx) = mpsc::channel::<()>();
    let finish_rx = Arc::new(Mutex::new(finish_rx));
    let (running, peak) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicUsize::new(0)));
    let job = || {
        let (pool, started_tx, finish_rx) = (pool.clone(), started_tx.clone(), finish_rx.clone());
        let (running, peak) = (running.clone(), peak.clone());
        async move {
            let job = move || {
                peak.fetch_max(running.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                started_tx.send(()).unwrap();
                finish_rx.lock().unwrap().recv().unwrap();
                running.fetch_sub(1, Ordering::SeqCst);
            };
            pool.run(job).await
        }
    };
    let mut in_flight: Vec<_> = (0..CONCURRENCY + WAITING_MAX).map(|_| Box::pin(job())).collect();
    for each in &mut in_flight {
        assert!(each.now_or_never().is_none());
    }
    for _ in 0..CONCURRENCY {
        started_rx.recv().unwrap();
    }
    let problem = job().await.unwrap_err();
    assert_eq!(problem.kind(), Kind::RateLimited);
    let response = problem.render("request");
    assert_eq!((response.status().as_u16(), &response.headers()[header::RETRY_AFTER]), (429, &"1".parse().unwrap()));

    // Callers that are cancelled while waiting release their queue permits.
    in_flight.truncate(CONCURRENCY + 1);
    in_flight.push(Box::pin(job()));
    for _ in &in_flight {
        finish_tx.send(()).unwrap();
    }
    for each in futures_util::future::join_all(in_flight).await {
        each.unwrap();
    }
    assert_eq!(peak.load(Ordering::SeqCst), CONCURRENCY);
}

#[tokio::test]
async fn threads_are_used_again_even_after_a_panic() {
    let pool = BlockingPool::new("plans", WAITING_MAX);
    let mut threads = std::collections::HashSet::new();
    for _ in 0..10 {
        assert_eq!(pool.run::<()>(|| panic!("a bug")).await.unwrap_err().kind(), Kind::Internal);
        threads.insert(pool.run(|| std::thread::current().id()).await.unwrap());
    }
    assert!(threads.len() <= CONCURRENCY);
}
