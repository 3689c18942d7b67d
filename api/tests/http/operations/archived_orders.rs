//! Staff do not notice that an order has been archived.

use std::sync::Arc;
use std::time::Duration;

use api::BlockingPool;
use api::internals::selling::orders::index::SharedOrderIndex;
use booking::Request;
use booking::command::ReportMessage;
use booking::ids::MessageId;
use booking::limits::DAY_MS;
use raft::ManualClock;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::finance::months::{download, enter_datev_numbers};
use crate::finance::payments::{mock_provider, send_webhook};
use crate::support::{Fixture, Node, TestResponse, id, showtime};

async fn get(node: &Node, path: &str) -> TestResponse {
    node.staff("GET", &format!("/api/v1/{path}"), &Value::Null).await
}

async fn post(node: &Node, path: &str, body: Value) -> TestResponse {
    node.staff("POST", &format!("/api/v1/{path}"), &body).await
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Six orders from January and February for a showtime in February, and one for 2099. It is May now.
async fn past_season() -> (Node, Arc<ManualClock>, String, Vec<Value>) {
    let clock = Arc::new(ManualClock::new(1_800_000_000_000));
    let node = Node::start_with_payments(clock.clone(), Some(mock_provider())).await;
    let fixture = Fixture::build(&node).await;
    let mut past = showtime(&fixture.plan);
    past["starts_at"] = json!("2027-02-20T19:00:00Z");
    let past = id(&post(&node, &format!("events/{}/showtimes", fixture.event), past).await.expect(201));
    let mut orders = Vec::new();
    for nth in 0..7 {
        let (showtime, name) = (if nth == 3 { &fixture.showtime } else { &past }, ["ada", "ben"][nth % 2]);
        orders.push(sell(&node, showtime, &[1, 2].map(|row| format!("{row}-{}", nth + 1)), name, name).await);
        clock.advance(nth as u64 % 2 * 9 * DAY_MS + 1);
    }
    post(&node, &format!("showtimes/{past}/scans"), json!({"ticket": orders[0]["tickets"][0]["id"]})).await.expect(200);
    clock.advance(90 * DAY_MS);
    send_messages(&node).await;
    (node, clock, past, orders)
}

async fn send_messages(node: &Node) {
    let messages: Vec<_> = node.cluster.state().messages_from(MessageId(0)).map(|message| message.id).collect();
    for id in messages {
        node.cluster.propose(None, Request::from_node(ReportMessage { id, error: None })).await.unwrap();
    }
}

async fn sell(node: &Node, showtime: &str, places: &[String], name: &str, email: &str) -> Value {
    let hold = post(node, &format!("showtimes/{showtime}/holds"), json!({"places": places})).await.expect(201);
    let order = json!({
        "holds": [id(&hold)], "buyer": {"name": name, "email": format!("{email}@example.org")},
        "payment": {"method": "box_office", "kind": "cash"},
    });
    post(node, "orders", order).await.expect(201)
}

async fn archive(node: &Node) {
    node.cluster.archive_now().await.unwrap();
    assert_eq!(node.cluster.state().archived_orders_len(), 6);
}

#[tokio::test]
async fn every_answer_stays_the_same() {
    let (node, _, past, orders) = past_season().await;
    let (order, index) = (&orders[0], node.cluster.applied());
    let third_sale = node.cluster.state().order(id(&orders[2]).parse().unwrap()).unwrap().version;
    let mut paths = vec![
        format!("orders?booking_reference={}", text(&order["booking_reference"])),
        format!("orders?showtime={past}&place=1-2"),
        format!("orders?limit=2&cursor={}", id(&orders[1])),
        format!("customers/{}", text(&order["customer"])),
        format!("tickets/{}/scans", id(&order["tickets"][0])),
        format!("reports?by=day&index={index}"),
        format!("reports?showtime={past}&index={index}"),
        format!("reports?index={third_sale}"),
        format!("ledger?index={index}"),
    ];
    paths.extend(["", "/payments", "/receipts", "/invoices"].map(|rest| format!("orders/{}{rest}", id(order))));
    paths
        .extend(["attendance", "guest-list", "front-of-house", "calls"].map(|rest| format!("showtimes/{past}/{rest}")));
    let lists = "orders?sort=newest orders?buyer=ben orders.csv tickets.csv customers?visits=1 customer-export \
        sales?from=2027-01-01&until=2027-03-01 months/2027-01 months/2027-02 months/2027-03";
    paths.extend(lists.split(' ').map(str::to_owned));
    let read = async |path: &str| {
        let response = get(&node, path).await;
        let body = String::from_utf8_lossy(&response.body);
        assert_eq!(response.status, 200, "{path}: {body}");
        let without_index = |mut json: Value| {
            json["index"].take();
            json
        };
        serde_json::from_str(&body).map_or_else(|_| json!(body), without_index)
    };
    let mut before = Vec::new();
    for path in &paths {
        before.push(read(path).await);
    }
    archive(&node).await;
    for (path, before) in paths.iter().zip(before) {
        assert_eq!(read(path).await, before, "{path}");
    }
}

#[tokio::test]
async fn a_months_download_stays_the_same() {
    let (node, ..) = past_season().await;
    enter_datev_numbers(&node).await;
    let before = download(&node, "2027-01", "en").await;
    let journal_and_datev = before.iter().filter(|(name, _)| name.starts_with("journal") || name.starts_with("EXTF"));
    let reference =
        before.values().find_map(|text| text.lines().find(|line| line.contains("ord_"))?.rsplit(',').nth(1));
    let reference = reference.filter(|reference| reference.contains('-')).unwrap();
    assert_eq!(journal_and_datev.filter(|(_, text)| text.contains(reference)).count(), 2, "{before:?}");
    archive(&node).await;
    assert_eq!(download(&node, "2027-01", "en").await, before);
}

#[tokio::test]
async fn a_late_refund_brings_only_its_order_back() {
    let (node, _, _, orders) = past_season().await;
    archive(&node).await;
    let refunded =
        post(&node, &format!("orders/{}/refunds", id(&orders[1])), json!({"reason": "Ill"})).await.expect(201);
    assert_eq!((text(&refunded["state"]), node.cluster.state().archived_orders_len()), ("refunded", 5));
    assert_eq!(booking::state::invariants::check(&node.cluster.state()), [""; 0]);
}

#[tokio::test]
async fn erasure_reaches_the_files() {
    let (node, clock, _, orders) = past_season().await;
    let stored = async || {
        archive(&node).await;
        let files: Vec<_> = node.cluster.state().order_segments(0..u64::MAX).map(|segment| segment.file).collect();
        let read = |file| node.disk.contents(&format!("files/{}", hex::encode(file))).unwrap();
        format!("{:?}", files.iter().map(|file| raft::decode_orders(&read(file))).collect::<Vec<_>>())
    };
    assert!(stored().await.contains("ada@example.org"));
    clock.advance(DAY_MS);
    let erasures = format!("organizations/{}/erasures", text(&orders[0]["organization"]));
    assert_eq!(post(&node, &erasures, json!({"email": "ada@example.org"})).await.expect(200)["orders"], 4);
    let stored = stored().await;
    assert!(stored.contains("ben@example.org") && !stored.contains("ada@example.org"));
}

#[tokio::test]
async fn a_lost_file_gives_errors_instead_of_wrong_answers_and_current_orders_still_work() {
    let (node, _, _, orders) = past_season().await;
    archive(&node).await;
    let file = format!("files/{}", hex::encode(node.cluster.state().order_segment(1).unwrap().file));
    let (sound, order) = (node.disk.contents(&file).unwrap(), format!("orders/{}", id(&orders[0])));
    storage::Disk::remove(&node.disk, &file).unwrap();
    for path in [&*order, "orders", "orders?buyer=ada", "reports", "months/2027-01", "ledger?format=xlsx"] {
        get(&node, path).await.problem(503, "node-behind");
    }
    assert!(post(&node, &format!("{order}/refunds"), json!({})).await.status.is_server_error());
    send_webhook(&node, &orders[0], "captured").await.problem(503, "node-behind");
    post(&node, &format!("orders/{}/refunds", id(&orders[3])), json!({})).await.expect(201);
    node.cluster.store_file(sound.into()).await.unwrap();
    assert_eq!(get(&node, &order).await.expect(200)["state"], "paid");
}

#[tokio::test]
async fn a_file_that_is_lost_for_good_is_named_and_can_be_given_up() {
    let (node, _, _, orders) = past_season().await;
    archive(&node).await;
    let hash = node.cluster.state().order_segment(1).unwrap().file;
    let file = hex::encode(hash);
    let operate =
        async |method, path: &str, body: Value| node.staff(method, &format!("/api/v1/cluster/{path}"), &body).await;
    operate("POST", "archive/give-up", json!({"file": file})).await.problem(409, "conflict");
    storage::Disk::remove(&node.disk, &format!("files/{file}")).unwrap();
    assert_eq!(node.cluster.file(hash).await.unwrap(), None);
    let lost = &operate("GET", "archive", Value::Null).await.expect(200)["lost"][0];
    assert_eq!((text(&lost["file"]), &lost["orders"], &text(&lost["from"])[..10]), (&*file, &json!(6), "2027-01-15"));

    operate("POST", "archive/give-up", json!({"file": file})).await.expect(204);
    assert_eq!(operate("GET", "audit", Value::Null).await.expect(200)["items"][0]["action"], "archive_given_up");
    assert_eq!(get(&node, "archive-gaps").await.expect(200)["items"][0]["orders"], 6);
    let page = get(&node, "orders").await;
    assert_eq!(page.expect(200)["items"].as_array().unwrap().iter().map(id).collect::<Vec<_>>(), [id(&orders[3])]);
    assert!(!page.header("usher-archive-gap").is_empty());
    for path in ["orders?buyer=ada", "orders.csv", "reports", "months/2027-01", "ledger?format=xlsx", "customer-export"]
    {
        assert_eq!(get(&node, path).await.status, 200, "{path}");
    }
    assert_eq!(get(&node, &format!("orders/{}", id(&orders[0]))).await.status, 404);
    let erasures = format!("organizations/{}/erasures", text(&orders[0]["organization"]));
    post(&node, &erasures, json!({"email": "ada@example.org"})).await.expect(200);
}

/// Follows the cursors of short pages in both directions, and compares the result with the export.
async fn search(node: &Node, query: &str) -> Vec<String> {
    let mut found = [Vec::new(), Vec::new()];
    for (sort, found) in ["oldest", "newest"].iter().zip(&mut found) {
        let mut cursor = Some(String::new());
        while let Some(after) = cursor {
            let page = get(node, &format!("orders?{query}&sort={sort}&limit=4{after}")).await.expect(200);
            found.extend(page["items"].as_array().unwrap().iter().map(id));
            cursor = page["next_cursor"].as_str().map(|next| format!("&cursor={next}"));
        }
    }
    let [oldest_first, newest_first] = found;
    assert!(oldest_first.iter().eq(newest_first.iter().rev()), "{query}");
    let csv = get(node, &format!("orders.csv?{query}")).await;
    let lines = std::str::from_utf8(&csv.body).unwrap().lines().skip(1);
    assert_eq!(lines.map(|line| line.split(',').next().unwrap()).collect::<Vec<_>>(), oldest_first, "{query}");
    oldest_first
}

#[tokio::test]
async fn a_search_by_text_merges_segments_with_memory_and_follows_changes() {
    let clock = Arc::new(ManualClock::new(1_800_000_000_000));
    let node = Node::start_at(clock.clone()).await;
    let fixture = Fixture::build(&node).await;
    let (mut showtimes, mut orders) = (vec![fixture.showtime.clone()], Vec::new());
    for starts_at in ["2027-01-20T19:00:00Z", "2027-03-20T19:00:00Z"] {
        let mut past = showtime(&fixture.plan);
        past["starts_at"] = json!(starts_at);
        showtimes.push(id(&post(&node, &format!("events/{}/showtimes", fixture.event), past).await.expect(201)));
    }
    for nth in 0..42 {
        let (name, email) = [("Jörg Müller", "jm"), ("Ann Miller", "ann")][nth % 2];
        let place = format!("{}-{}", nth / 21 + 1, nth / 3 % 7 + 1);
        orders.push(id(&sell(&node, &showtimes[nth % 3], &[place], name, email).await));
        clock.advance(1_000);
    }
    let every_other = |first| orders.iter().skip(first).step_by(2).cloned().collect::<Vec<_>>();
    for (days, archived) in [(0, 0), (50, 14), (50, 28)] {
        clock.advance(days * DAY_MS);
        node.cluster.propose_untyped(None, &Request::from_node(booking::Command::Tick)).await.unwrap();
        send_messages(&node).await;
        node.cluster.archive_now().await.unwrap();
        assert_eq!(node.cluster.state().archived_orders_len(), archived);
        assert_eq!(search(&node, "buyer=ller").await, orders);
        assert_eq!(search(&node, "buyer=mueller+jorg").await, every_other(0));
        assert_eq!(search(&node, "email=ANN@example.org").await, every_other(1));
        assert_eq!(search(&node, "buyer=ann+muller").await, [""; 0]);
    }
    for (nth, order) in orders[..3].iter().enumerate() {
        node.staff("PATCH", &format!("/api/v1/orders/{order}"), &json!({"note": "Aisle seat"})).await.expect(200);
        assert_eq!(search(&node, "note=aisle").await, orders[..=nth]);
    }
    assert_eq!(search(&node, "buyer=ller").await, orders);
}

#[tokio::test]
async fn a_long_backlog_is_indexed_in_the_background() {
    let (node, ..) = past_season().await;
    archive(&node).await;
    let (index, state) = (Arc::<SharedOrderIndex>::default(), node.cluster.state().clone());
    let backlog = |max| index.get(&state, max).map(|index| index.backlog(&state));
    assert_eq!(backlog(6), Some(6), "a short one is left to the search");
    assert_eq!(backlog(5), None);
    let began = Instant::now();
    while backlog(6).is_none() {
        assert!(began.elapsed() < Duration::from_mins(1), "the index is not built");
        tokio::task::yield_now().await;
    }
    assert_eq!(backlog(6), Some(0));
}

#[tokio::test]
async fn searches_and_exports_by_name_or_state_read_only_files_with_a_match() {
    let (node, _, _, orders) = past_season().await;
    archive(&node).await;
    assert_eq!(search(&node, "state=refunded").await, [""; 0]);
    let file = format!("files/{}", hex::encode(node.cluster.state().order_segment(1).unwrap().file));
    storage::Disk::remove(&node.disk, &file).unwrap();
    post(&node, &format!("orders/{}/refunds", id(&orders[3])), json!({})).await.expect(201);
    for query in ["state=refunded", "state=refunded&buyer=ben"] {
        assert_eq!(search(&node, query).await, [id(&orders[3])]);
    }
    assert_eq!(search(&node, "state=refunded&buyer=ada").await, [""; 0]);
    assert_eq!(get(&node, "orders.csv?buyer=nobody").await.status, 200);
}

#[tokio::test]
async fn a_job_reads_no_more_of_the_archive_once_its_caller_has_gone() {
    let (node, _, _, orders) = past_season().await;
    archive(&node).await;
    let (state, order) = (Box::new(node.cluster.state().clone()), id(&orders[0]).parse().unwrap());
    let (resume, paused) = std::sync::mpsc::channel();
    let (report, mut is_found) = tokio::sync::mpsc::unbounded_channel();
    let job = move || {
        report.send(state.clone().order(order).is_some()).unwrap();
        paused.recv().unwrap();
        report.send(state.order(order).is_some()).unwrap();
    };
    let pool = BlockingPool::new("reports", 0);
    tokio::select! {
        _ = pool.run(job) => panic!("the job has not paused"),
        first = is_found.recv() => assert_eq!(first, Some(true)),
    }
    resume.send(()).unwrap();
    assert_eq!(is_found.recv().await, Some(false));
}
