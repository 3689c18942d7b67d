//! A load test with a mock mail server. Thousands of on-sale alerts are queued, one mail provider hangs and another
//! defers, and a different organization's tickets must still be sent at once.

use std::sync::Arc;
use std::time::Duration;

use api::{Api, WallClock};
use booking::command::AskAlert;
use booking::{Actor, Command, Request};
use client::{RestClient, text};
use futures_util::{StreamExt, stream};
use raft::{Cluster, Dependencies, ManualClock, Options, Secret, TcpNetwork, ThreadExecutor};
use serde_json::json;
use storage::MemDisk;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::{retry_policy, set_up};
use crate::config::{self, Security};
use crate::run::send_mails;

const SECRET: &str = "a secret for tests only";
/// Noon at the venues, so that no message is held back for the night.
const NOON: &str = "2026-12-21T11:00:00Z";
const SALE_START: &str = "2026-12-21T11:25:00Z";
const ALERT_COUNT: usize = 3_000;

/// Serves one SMTP session and reports the recipient of each accepted e-mail. Hangs for `slow.example` and defers
/// `full.example`.
async fn serve_smtp(stream: TcpStream, accepted: UnboundedSender<String>) -> std::io::Result<()> {
    let mut stream = BufReader::new(stream);
    let (mut reply, mut to, mut is_text) = ("220 mail.example", String::new(), false);
    loop {
        stream.write_all(format!("{reply}\r\n").as_bytes()).await?;
        let mut line = String::new();
        while stream.read_line(&mut line).await? > 0 && is_text && line != ".\r\n" {
            line.clear();
        }
        if line.starts_with("RCPT") {
            to = line.split(['<', '>']).nth(1).unwrap_or_default().to_owned();
        }
        reply = match line.as_str() {
            "" => return Ok(()),
            line if line.starts_with("RCPT") && to.ends_with("@slow.example") => std::future::pending().await,
            line if line.starts_with("RCPT") && to.ends_with("@full.example") => "450 4.2.0 not now",
            "DATA\r\n" => "354 go on",
            ".\r\n" => {
                drop(accepted.send(to.clone()));
                "250 taken"
            }
            _ => "250 well",
        };
        is_text = reply.starts_with("354");
    }
}

/// Creates a showtime with a standing area, on sale from the given time or from now. Returns its id.
async fn create_showtime(rest: &mut RestClient, on_sale_from: Option<&str>) -> String {
    let venue = rest.post("/api/v1/venues", &json!({"name": "House", "zone": "Europe/Berlin"})).await.unwrap();
    let plan = json!({
        "name": "Hall", "size": {"width": 100, "height": 100}, "categories": [{"name": "All", "color": "#112233"}],
        "zones": [{"name": "Hall", "zone_id": "H", "rows": [],
            "areas": [{"area_id": "GA", "name": "Floor", "capacity": 50, "category": "All", "shape": "rectangle"}]}]
    });
    let plan = rest.post(&format!("/api/v1/venues/{}/plans", text(&venue, "id")), &plan).await.unwrap();
    let event = rest.post("/api/v1/events", &json!({"title": "Play", "state": "published"})).await.unwrap();
    let price = json!({"amount": 4500, "currency": "EUR"});
    let showtime = json!({
        "plan": text(&plan, "id"), "starts_at": "2099-01-01T19:00:00Z", "zone": "Europe/Berlin", "state": "on_sale",
        "on_sale_from": on_sale_from, "price_tiers": [{"id": "t1", "name": "All", "price": price, "categories": ["All"]}],
    });
    let path = format!("/api/v1/events/{}/showtimes", text(&event, "id"));
    text(&rest.post(&path, &showtime).await.unwrap(), "id")
}

async fn subscribe_to_alert(cluster: &Cluster, showtime: &str, email: String) {
    let ask = AskAlert { showtime: showtime.parse().unwrap(), email: email.into(), language: None };
    let command = Command::AskAlert(Box::new(ask));
    let request = Request { actor: Actor::Buyer, idempotency: None, command, origin: None };
    cluster.propose(None, request).await.unwrap().outcome.unwrap();
}

#[tokio::test]
async fn tickets_are_not_delayed_by_thousands_of_alerts() {
    let clock = Arc::new(ManualClock::new(api::parse_rfc3339_ms(NOON).unwrap()));
    let secret = Secret::new(SECRET.as_bytes()).unwrap();
    let listen = "127.0.0.1:0".parse().unwrap();
    let options = Options::new(listen, "127.0.0.1:1", "http://localhost", "/data".into(), secret);
    let parts = Dependencies {
        disk: Arc::new(MemDisk::new()),
        use_cache: false,
        clock: clock.clone(),
        network: Arc::new(TcpNetwork),
        executor: Arc::new(ThreadExecutor),
    };
    let cluster = Cluster::start(options, parts).await.unwrap();
    let mut config = api::Config::new(vec!["http://localhost".to_owned()], SECRET.as_bytes());
    config.clock = WallClock(clock);
    let api = Api::new(config, cluster.clone()).unwrap();

    let mut running = JoinSet::new();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let serving = api.clone();
    running.spawn(async move { drop(serving.serve(listener, std::future::pending()).await) });
    let mut anonymous = RestClient::new(address.parse().unwrap(), None).with_header("x-cluster-secret", SECRET);
    let founded = anonymous.post("/api/v1/cluster/init", &json!({"organization": "Arena"})).await.unwrap();
    let mut arena = RestClient::new(address.parse().unwrap(), Some(&text(&founded, "key")));
    let other = arena.post("/api/v1/organizations", &json!({"name": "Playhouse"})).await.unwrap();
    let mut playhouse = RestClient::new(address.parse().unwrap(), Some(&text(&other, "key")));
    while cluster.status().rules_version < booking::RULES_VERSION {
        tokio::task::yield_now().await;
    }

    let sale = create_showtime(&mut arena, Some(SALE_START)).await;
    // The recipients whose e-mails hang or are deferred subscribe first.
    let provider = |n: usize| match n {
        0..20 => "slow.example",
        20..40 => "full.example",
        _ => "example.org",
    };
    let subscriptions =
        stream::iter(0..ALERT_COUNT).map(|n| subscribe_to_alert(&cluster, &sale, format!("{n}@{}", provider(n))));
    subscriptions.buffer_unordered(256).collect::<Vec<()>>().await;
    let smtp = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mail = config::Mail {
        server: "127.0.0.1".to_owned(),
        port: smtp.local_addr().unwrap().port(),
        security: Security::None,
        sender: "Tickets <tickets@example.org>".to_owned(),
        letters_per_second: 20,
        letters_per_second_to_one_provider: 5,
        ..config::Mail::default()
    };
    let (accepted, mut recipients) = unbounded_channel();
    running.spawn(async move {
        let mut sessions = JoinSet::new();
        while let Ok((stream, _)) = smtp.accept().await {
            let accepted = accepted.clone();
            sessions.spawn(async move { drop(serve_smtp(stream, accepted).await) });
        }
    });
    let mailer = set_up(&mail).unwrap().unwrap();
    running.spawn(send_mails(cluster.clone(), api.composer(), mailer, retry_policy(&mail)));
    let mut feed = cluster.subscribe();
    while cluster.state().alert_count(sale.parse().unwrap()) > 0 {
        drop(tokio::time::timeout(Duration::from_mins(2), feed.recv()).await.unwrap());
    }

    let play = create_showtime(&mut playhouse, None).await;
    for buyer in ["ada@example.org", "bob@another.example"] {
        let floor = json!({"areas": [{"area": "GA", "quantity": 1}]});
        let hold = playhouse.post(&format!("/api/v1/showtimes/{play}/holds"), &floor).await.unwrap();
        let cash = json!({"method": "box_office", "kind": "cash"});
        let order = json!({"holds": [text(&hold, "id")], "buyer": {"name": "Ada", "email": buyer}, "payment": cash});
        let began = Instant::now();
        playhouse.post("/api/v1/orders", &order).await.unwrap();
        let arrival = async { while recipients.recv().await.is_some_and(|to| to != buyer) {} };
        tokio::time::timeout(Duration::from_secs(30), arrival).await.unwrap();
        assert!(began.elapsed() < Duration::from_secs(5), "{buyer} waited for {:?}", began.elapsed());
    }
    let waiting = cluster.state().messages_from(booking::ids::MessageId(0)).filter(|mail| mail.is_waiting()).count();
    assert!(waiting > ALERT_COUNT / 2, "{waiting} letters are still to be sent");
}
