//! What `/metrics` and the cluster status report about sales, rejections, failing tasks and the host.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{ReportMessage, ReportTaskError};
use booking::ids::{MessageId, TaskId};
use booking::{Command, Request};
use raft::{ManualClock, SystemClock};
use serde_json::{Value, json};
use tokio::time::{Instant, interval};

use crate::finance::payments::{Shop, provider_order_body};
use crate::messages::mailings::{sell, start_node};
use crate::support::{Fixture, Node, id, showtime};

const WALL_MS: u64 = 1_763_800_000_000;

async fn scrape(node: &Node) -> String {
    String::from_utf8(node.buyer("GET", "/metrics", &Value::Null).await.body).unwrap()
}

/// Waits until `/metrics` contains these lines. Some values are cached for half a second.
async fn wait_for_metrics(node: &Node, lines: &[&str]) {
    let (began, mut poll_interval) = (Instant::now(), interval(Duration::from_millis(50)));
    loop {
        poll_interval.tick().await;
        let page = scrape(node).await;
        let Some(missing) = lines.iter().find(|wanted| page.lines().all(|line| line != **wanted)) else { return };
        assert!(began.elapsed() < Duration::from_secs(20), "no {missing} in\n{page}");
    }
}

async fn propose(node: &Node, command: Command) {
    let request = Request::from_node(command);
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
}

#[tokio::test]
async fn holds_seats_and_rejections_are_counted() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    wait_for_metrics(&node, &["usher_ready 1", r#"usher_refusals_total{reason="seats-taken"} 0"#]).await;
    sell(&node, &fixture, &["1-1", "1-2", "1-3"], "ada").await;
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["2-1", "2-2"]})).await.expect(201);
    node.buyer("POST", &fixture.holds_path(), &json!({"places": ["2-1"]})).await.problem(409, "seats-taken");
    let lines = [
        "usher_holds_active 1",
        r#"usher_seats{state="sold"} 3"#,
        r#"usher_seats{state="held"} 2"#,
        r#"usher_seats{state="free"} 65"#,
        r#"usher_refusals_total{reason="seats-taken"} 1"#,
    ];
    wait_for_metrics(&node, &lines).await;
    let status = node.staff("GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    assert_eq!(status["figures"]["seats"], json!({"free": 65, "held": 2, "sold": 3, "blocked": 0}));
    let traffic = &status["nodes"][0]["says"]["traffic"];
    assert_eq!((&traffic["holds"], &traffic["refusals"]), (&json!(2), &json!({"seats-taken": 1})));
    assert_eq!(traffic["hold_times"].as_array().unwrap().iter().filter_map(Value::as_u64).sum::<u64>(), 3);
    node.api.drain();
    wait_for_metrics(&node, &["usher_ready 0"]).await;
}

#[tokio::test]
async fn every_status_is_counted_under_its_own_number() {
    let node = Node::start().await;
    let lookup = json!({"email": "ada@example.org"});
    node.buyer("POST", "/api/v1/sign-in-links", &lookup).await.expect(202);
    wait_for_metrics(&node, &[r#"usher_http_requests_total{route="sign_in",status="202"} 1"#]).await;
}

#[tokio::test]
async fn histograms_have_their_buckets_before_the_first_request() {
    let node = Node::start().await;
    let lines = [
        "# TYPE usher_http_panics_total counter",
        r#"usher_http_request_seconds_bucket{route="place_hold",le="0.0005"} 0"#,
        r#"usher_http_request_seconds_bucket{route="place_hold",le="5"} 0"#,
        r#"usher_http_request_seconds_bucket{route="place_hold",le="+Inf"} 0"#,
        r#"usher_http_request_seconds_count{route="place_hold"} 0"#,
    ];
    wait_for_metrics(&node, &lines).await;
    assert!(scrape(&node).await.contains(r#"usher_log_sync_seconds_bucket{le="0.0001"} "#));
}

#[tokio::test]
async fn showtimes_spanning_several_batches_are_each_counted_once() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes", fixture.event);
    for nth in 1..260 {
        let mut body = showtime(&fixture.plan);
        body["starts_at"] = format!("{}-01-01T19:00:00Z", 2099 + nth / 3).into();
        node.staff("POST", &path, &body).await.expect(201);
    }
    wait_for_metrics(&node, &[r#"usher_seats{state="free"} 18200"#]).await;
}

#[tokio::test]
async fn people_in_open_queues_are_counted() {
    let node = Node::start().await;
    let fixture = Fixture::build(&node).await;
    let queue = format!("/api/v1/showtimes/{}/queue", fixture.showtime);
    let settings = format!("{queue}/settings");
    node.staff("PUT", &settings, &json!({"enabled": true, "paused": true, "proof": "off"})).await.expect(200);
    let visitor = json!({"visitor": "a visitor's secret 1"});
    assert!(node.buyer("POST", &format!("{queue}/tickets"), &visitor).await.status.is_success());
    wait_for_metrics(&node, &["usher_queues_open 1", r#"usher_queue_people{state="waiting"} 1"#]).await;
    node.staff("PUT", &settings, &json!({"enabled": false})).await.expect(200);
    wait_for_metrics(&node, &["usher_queues_open 0", r#"usher_queue_people{state="waiting"} 0"#]).await;
}

#[tokio::test]
async fn failing_and_stuck_payment_tasks_are_counted() {
    let Shop { node, fixture } = Shop::start(Arc::new(SystemClock)).await;
    let hold = node.buyer("POST", &fixture.holds_path(), &json!({"places": ["1-1"]})).await.expect(201);
    node.with_token(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &provider_order_body(&hold))
        .await
        .expect(201);
    wait_for_metrics(&node, &[r#"usher_payment_tasks{state="pending"} 1"#]).await;
    let tasks = node.staff("GET", "/api/v1/tasks", &Value::Null).await.expect(200);
    let task: TaskId = id(&tasks["items"][0]).parse().unwrap();
    let task_error = |for_good| {
        Command::ReportTaskError(ReportTaskError { id: task, reason: "no answer".into(), is_permanent: for_good })
    };
    propose(&node, task_error(false)).await;
    wait_for_metrics(
        &node,
        &[r#"usher_payment_tasks{state="pending"} 0"#, r#"usher_payment_tasks{state="failing"} 1"#],
    )
    .await;
    propose(&node, task_error(true)).await;
    wait_for_metrics(&node, &[r#"usher_payment_tasks{state="failing"} 0"#, r#"usher_payment_tasks{state="stuck"} 1"#])
        .await;
}

#[tokio::test]
async fn message_delay_is_reported_only_with_a_mail_server() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = start_node(clock.clone(), true).await;
    let fixture = Fixture::build(&node).await;
    sell(&node, &fixture, &["1-1"], "ada").await;
    clock.advance(60_000);
    sell(&node, &fixture, &["1-2"], "ben").await;
    clock.advance(30_000);
    wait_for_metrics(&node, &[r#"usher_letters{state="waiting"} 2"#, "usher_letters_delay_seconds 90"]).await;
    let without_mail_server = node.reconfigured(|_| ());
    wait_for_metrics(&without_mail_server, &[r#"usher_letters{state="waiting"} 2"#, "usher_letters_delay_seconds 0"])
        .await;
    let id = node.cluster.state().messages_from(MessageId(0)).next().unwrap().id;
    propose(&node, Command::ReportMessage(ReportMessage { id, error: Some("no such user".into()) })).await;
    wait_for_metrics(&node, &[r#"usher_letters{state="failed"} 1"#, "usher_letters_delay_seconds 30"]).await;
}

#[tokio::test]
async fn the_clock_is_compared_with_cluster_time() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = Node::start_at(clock.clone()).await;
    clock.set_wall_ms(WALL_MS - 2_500);
    wait_for_metrics(&node, &["usher_clock_offset_seconds -2.5"]).await;
    clock.set_wall_ms(WALL_MS + 40);
    wait_for_metrics(&node, &["usher_clock_offset_seconds 0.04"]).await;
}

#[tokio::test]
async fn build_disk_and_the_certificate_in_use_are_shown() {
    let folder = tempfile::tempdir().unwrap();
    let files = api::TlsFiles { cert: folder.path().join("cert.pem"), key: folder.path().join("key.pem") };
    let key = rcgen::KeyPair::generate().unwrap();
    let certificate_until = |year, is_ca| {
        let mut params = rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap();
        (params.not_after, params.is_ca) = (rcgen::date_time_ymd(year, 1, 1), is_ca);
        params.self_signed(&key).unwrap().pem()
    };
    std::fs::write(&files.key, key.serialize_pem()).unwrap();
    std::fs::write(&files.cert, certificate_until(2020, rcgen::IsCa::NoCa)).unwrap();
    let node = Node::start_with_config(Arc::new(SystemClock), |config| {
        config.tls = Some(files.clone());
        config.process.version = Some("1.2 \"x\"".to_owned());
        config.process.data_folder = Some(folder.path().to_owned());
    })
    .await;
    let _serving = node.serve().await;
    // Lets the file watcher run once, so that it records the files' modification times.
    tokio::task::yield_now().await;
    let expiry = |at_s: u64| format!("usher_certificate_expiry_timestamp_seconds{{certificate=\"http\"}} {at_s}");
    wait_for_metrics(&node, &[r#"usher_build_info{version="1.2 \"x\""} 1"#, &expiry(1_577_836_800)]).await;
    // Renew the certificate, with a CA in its chain that expires earlier. The metric must show the CA's expiry.
    let authority = certificate_until(2040, rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained));
    std::fs::write(&files.cert, certificate_until(2050, rcgen::IsCa::NoCa) + &authority).unwrap();
    wait_for_metrics(&node, &[&expiry(2_208_988_800)]).await;
    assert_eq!(api::certificates_expire_at_s(&files.cert), Some(2_208_988_800));

    let page = scrape(&node).await;
    let bytes = |name: &str| page.lines().find_map(|line| line.strip_prefix(name)).unwrap().parse::<u64>().unwrap();
    assert!((1..bytes("usher_disk_size_bytes ")).contains(&bytes("usher_disk_free_bytes ")), "{page}");
}

#[tokio::test]
async fn a_request_through_a_proxy_needs_an_operators_key() {
    let node = Node::start().await;
    let reader = node.staff("POST", "/api/v1/keys", &json!({"name": "Reports", "scopes": ["read"]})).await.expect(201);
    let forwarded = ("x-forwarded-for", "192.0.2.7");
    node.request("GET", "/metrics", &[forwarded], &Value::Null).await.problem(401, "token-missing");
    for (key, status) in [(reader["secret"].as_str().unwrap(), 403), (&node.key, 200)] {
        let bearer = format!("Bearer {key}");
        let headers = [forwarded, ("authorization", &bearer)];
        assert_eq!(node.request("GET", "/metrics", &headers, &Value::Null).await.status, status);
    }
}
