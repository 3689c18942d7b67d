//! A body may take as long as its size needs, but must keep arriving at a minimum rate. It may not fill the
//! node's memory, neither as text nor once it is parsed.

use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::Request;
use futures_util::{StreamExt, stream};
use serde_json::json;

use crate::support::{Fixture, Node, TestResponse, plan};

/// Previews a plan, after sending `chunks` pieces of white space of `bytes` each, one every `pause_ms`.
async fn upload(node: &Node, fixture: &Fixture, chunks: usize, bytes: usize, pause_ms: u64) -> TestResponse {
    let pieces = std::iter::repeat_n(Bytes::from(" ".repeat(bytes)), chunks).chain([plan().to_string().into()]);
    let ticks = tokio::time::interval(Duration::from_millis(pause_ms));
    let ticks = stream::unfold(ticks, async |mut ticks| Some((ticks.tick().await, ticks)));
    let body = stream::iter(pieces).zip(ticks).map(|(piece, _)| Ok::<_, std::io::Error>(piece));
    let request = Request::post(format!("/api/v1/venues/{}/plans?preview=true", fixture.venue))
        .header("authorization", format!("Bearer {}", node.key))
        .header("content-type", "application/json");
    node.send(request.body(Body::from_stream(body)).unwrap()).await
}

#[tokio::test]
async fn an_upload_is_limited_by_its_rate_and_not_by_its_duration() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    // The first upload takes longer than this and than the 300 ms that a body has to begin with.
    let node = node.reconfigured(|config| config.request_timeout = Duration::from_millis(200));
    upload(&node, &fixture, 20, 64 * 1024, 50).await.expect(200);
    upload(&node, &fixture, 1_000, 10, 50).await.problem(408, "request-timeout");
    // A fast start does not pay for a long pause.
    upload(&node, &fixture, 1, 4 << 20, 20_000).await.problem(408, "request-timeout");
}

#[tokio::test]
async fn large_uploads_share_a_limit_that_small_requests_ignore() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let node = node.reconfigured(|config| config.body_timeout = Duration::from_mins(1));
    // Four uploads of 15 MiB stay open, so that the 64 MiB have no room for a fifth.
    let mut open_uploads: Vec<_> = (0..4).map(|_| Box::pin(upload(&node, &fixture, 1, 15 << 20, 60_000))).collect();
    let refusal = async {
        let is_refused = async || (upload(&node, &fixture, 1, 5 << 20, 1).await.status == 429).then_some(());
        node.until(is_refused).await;
        node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    };
    tokio::select! {
        _ = futures_util::future::select_all(open_uploads.iter_mut()) => panic!("an open upload has ended"),
        () = refusal => {}
    }
    drop(open_uploads);
    upload(&node, &fixture, 1, 5 << 20, 1).await.expect(200);
}

#[tokio::test]
async fn json_without_a_type_is_measured_before_it_is_parsed() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let many_objects = json!({"a": vec![json!({"": 0}); 20_000]});
    let Fixture { event, showtime, .. } = &fixture;
    let change = |field: &str| {
        let mut edit = json!({"id": showtime, "patch": {}});
        edit[field] = many_objects.clone();
        json!({"showtimes": [edit]})
    };
    for (method, path, body, limit) in [
        ("POST", "showtime-changes/preview".to_owned(), change("patch"), "65536 bytes"),
        ("POST", "showtime-changes/preview".to_owned(), change("seen"), "65536 bytes"),
        ("PATCH", format!("events/{event}"), many_objects.clone(), "32768 values"),
        ("POST", format!("showtimes/{showtime}/scans/upload"), json!({"scans": [many_objects]}), "32768 values"),
    ] {
        let problem = node.staff(method, &format!("/api/v1/{path}"), &body).await.problem(400, "malformed-request");
        assert!(problem["errors"][0]["detail"].as_str().unwrap().contains(limit), "{path}: {problem}");
    }
}
