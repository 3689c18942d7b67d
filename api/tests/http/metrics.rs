//! What `/metrics` and the cluster's status say about sales, refusals, trouble and the machine.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{ReportLetter, ReportTrouble};
use booking::ids::{MailId, TaskId};
use booking::{Command, Request};
use raft::{ManualClock, SystemClock};
use serde_json::{Value, json};
use tokio::time::{Instant, interval};

use crate::messages::{node, sell};
use crate::payments::{Shop, by_provider};
use crate::support::{House, Node, id, showtime};

const WALL_MS: u64 = 1_763_800_000_000;

async fn page(node: &Node) -> String {
    String::from_utf8(node.buyer("GET", "/metrics", &Value::Null).await.body).unwrap()
}

/// Waits until the page has these lines: some figures are kept for half a second.
async fn shows(node: &Node, lines: &[&str]) {
    let (began, mut again) = (Instant::now(), interval(Duration::from_millis(50)));
    loop {
        again.tick().await;
        let page = page(node).await;
        let Some(missing) = lines.iter().find(|wanted| page.lines().all(|line| line != **wanted)) else { return };
        assert!(began.elapsed() < Duration::from_secs(20), "no {missing} in\n{page}");
    }
}

async fn report(node: &Node, command: Command) {
    let request = Request::of_node(command);
    node.cluster.propose(None, request).await.unwrap().outcome.unwrap();
}

#[tokio::test]
async fn holds_seats_and_refusals_are_counted() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    shows(&node, &["usher_ready 1", r#"usher_refusals_total{reason="seats-taken"} 0"#]).await;
    sell(&node, &house, &["1-1", "1-2", "1-3"], "ada").await;
    node.buyer("POST", &house.holds(), &json!({"places": ["2-1", "2-2"]})).await.expect(201);
    node.buyer("POST", &house.holds(), &json!({"places": ["2-1"]})).await.problem(409, "seats-taken");
    let lines = [
        "usher_holds_active 1",
        r#"usher_seats{state="sold"} 3"#,
        r#"usher_seats{state="held"} 2"#,
        r#"usher_seats{state="free"} 65"#,
        r#"usher_refusals_total{reason="seats-taken"} 1"#,
    ];
    shows(&node, &lines).await;
    let status = node.staff("GET", "/api/v1/cluster", &Value::Null).await.expect(200);
    assert_eq!(status["figures"]["seats"], json!({"free": 65, "held": 2, "sold": 3, "blocked": 0}));
    let traffic = &status["nodes"][0]["says"]["traffic"];
    assert_eq!((&traffic["holds"], &traffic["refusals"]), (&json!(2), &json!({"seats-taken": 1})));
    assert_eq!(traffic["hold_times"].as_array().unwrap().iter().filter_map(Value::as_u64).sum::<u64>(), 3);
    node.api.drain();
    shows(&node, &["usher_ready 0"]).await;
}

#[tokio::test]
async fn more_showtimes_than_one_step_takes_are_each_counted_once() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let path = format!("/api/v1/events/{}/showtimes", house.event);
    for nth in 1..260 {
        let mut body = showtime(&house.plan);
        body["starts_at"] = format!("{}-01-01T19:00:00Z", 2099 + nth / 3).into();
        node.staff("POST", &path, &body).await.expect(201);
    }
    shows(&node, &[r#"usher_seats{state="free"} 18200"#]).await;
}

#[tokio::test]
async fn people_in_open_queues_are_counted() {
    let node = Node::start().await;
    let house = House::build(&node).await;
    let queue = format!("/api/v1/showtimes/{}/queue", house.showtime);
    let settings = format!("{queue}/settings");
    node.staff("PUT", &settings, &json!({"enabled": true, "paused": true, "proof": "off"})).await.expect(200);
    let visitor = json!({"visitor": "a visitor's secret 1"});
    assert!(node.buyer("POST", &format!("{queue}/tickets"), &visitor).await.status.is_success());
    shows(&node, &["usher_queues_open 1", r#"usher_queue_people{state="waiting"} 1"#]).await;
    node.staff("PUT", &settings, &json!({"enabled": false})).await.expect(200);
    shows(&node, &["usher_queues_open 0", r#"usher_queue_people{state="waiting"} 0"#]).await;
}

#[tokio::test]
async fn payments_in_trouble_are_counted() {
    let Shop { node, house } = Shop::open(Arc::new(SystemClock)).await;
    let hold = node.buyer("POST", &house.holds(), &json!({"places": ["1-1"]})).await.expect(201);
    node.with(hold["token"].as_str().unwrap(), "POST", "/api/v1/orders", &by_provider(&hold)).await.expect(201);
    shows(&node, &[r#"usher_payment_tasks{state="pending"} 1"#]).await;
    let tasks = node.staff("GET", "/api/v1/tasks", &Value::Null).await.expect(200);
    let task: TaskId = id(&tasks["items"][0]).parse().unwrap();
    let trouble = |for_good| Command::ReportTrouble(ReportTrouble { id: task, why: "no answer".into(), for_good });
    report(&node, trouble(false)).await;
    shows(&node, &[r#"usher_payment_tasks{state="pending"} 0"#, r#"usher_payment_tasks{state="failing"} 1"#]).await;
    report(&node, trouble(true)).await;
    shows(&node, &[r#"usher_payment_tasks{state="failing"} 0"#, r#"usher_payment_tasks{state="stuck"} 1"#]).await;
}

#[tokio::test]
async fn letters_are_late_only_where_something_should_have_sent_them() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = node(clock.clone(), true).await;
    let house = House::build(&node).await;
    sell(&node, &house, &["1-1"], "ada").await;
    clock.pass(60_000);
    sell(&node, &house, &["1-2"], "ben").await;
    clock.pass(30_000);
    shows(&node, &[r#"usher_letters{state="waiting"} 2"#, "usher_letters_delay_seconds 90"]).await;
    let without_mail_server = node.beside(|_| ());
    shows(&without_mail_server, &[r#"usher_letters{state="waiting"} 2"#, "usher_letters_delay_seconds 0"]).await;
    let id = node.cluster.state().mails(MailId(0)).next().unwrap().id;
    report(&node, Command::ReportLetter(ReportLetter { id, failed: Some("no such user".into()) })).await;
    shows(&node, &[r#"usher_letters{state="failed"} 1"#, "usher_letters_delay_seconds 30"]).await;
}

#[tokio::test]
async fn the_clock_is_compared_with_cluster_time() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = Node::start_at(clock.clone()).await;
    clock.jump(WALL_MS - 2_500);
    shows(&node, &["usher_clock_offset_seconds -2.500000"]).await;
    clock.jump(WALL_MS + 40);
    shows(&node, &["usher_clock_offset_seconds 0.040000"]).await;
}

#[tokio::test]
async fn build_disk_and_the_certificate_in_use_are_shown() {
    let folder = tempfile::tempdir().unwrap();
    let files = api::TlsFiles { cert: folder.path().join("cert.pem"), key: folder.path().join("key.pem") };
    let key = rcgen::KeyPair::generate().unwrap();
    let until = |year, is_ca| {
        let mut params = rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap();
        (params.not_after, params.is_ca) = (rcgen::date_time_ymd(year, 1, 1), is_ca);
        params.self_signed(&key).unwrap().pem()
    };
    std::fs::write(&files.key, key.serialize_pem()).unwrap();
    std::fs::write(&files.cert, until(2020, rcgen::IsCa::NoCa)).unwrap();
    let node = Node::start_changed(Arc::new(SystemClock), |config| {
        config.tls = Some(files.clone());
        config.process.version = Some("1.2 \"x\"".to_owned());
        config.process.data_folder = Some(folder.path().to_owned());
    })
    .await;
    let _serving = node.serve().await;
    // The task that watches the files notes their age when it first runs.
    tokio::task::yield_now().await;
    let expiry = |at_s: u64| format!("usher_certificate_expiry_timestamp_seconds{{certificate=\"http\"}} {at_s}");
    shows(&node, &[r#"usher_build_info{version="1.2 \"x\""} 1"#, &expiry(1_577_836_800)]).await;
    // Renewed, with an authority in its chain that expires first.
    let authority = until(2040, rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained));
    std::fs::write(&files.cert, until(2050, rcgen::IsCa::NoCa) + &authority).unwrap();
    shows(&node, &[&expiry(2_208_988_800)]).await;
    assert_eq!(api::certificates_expire_at_s(&files.cert), Some(2_208_988_800));

    let page = page(&node).await;
    let bytes = |name: &str| page.lines().find_map(|line| line.strip_prefix(name)).unwrap().parse::<u64>().unwrap();
    assert!((1..bytes("usher_disk_size_bytes ")).contains(&bytes("usher_disk_free_bytes ")), "{page}");
}
