//! Staff write to everybody with tickets while the leader dies: whoever leads next goes on, leaves nobody out and writes to nobody
//! twice.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use tests::harness::{Cluster, PATIENCE, Setup};
use tests::http::Call;
use tests::stage::{Stage, Wanted, text};
use tests::waiting::until;

/// More than a leader writes to at a time.
const PEOPLE: usize = 250;
const MESSAGES: usize = 2;

/// How many e-mails with a subject each address has.
async fn written(cluster: &mut Cluster, subject: &str) -> BTreeMap<String, usize> {
    let (mut found, mut cursor) = (BTreeMap::new(), String::new());
    loop {
        let page = cluster.staff(Call::get(&format!("/api/v1/mails?limit=100{cursor}"))).await.expect(200);
        for mail in page["items"].as_array().unwrap().iter().filter(|mail| mail["subject"] == subject) {
            *found.entry(text(mail, "to")).or_default() += 1;
        }
        let Some(next) = page["next_cursor"].as_str() else { return found };
        cursor = format!("&cursor={next}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_message_goes_on_under_the_next_leader() {
    let mut cluster = Cluster::start(Setup::nodes(3)).await;
    let stage = Stage::set(&mut cluster, Wanted { rows: 10, ..Wanted::default() }).await;
    let showtime = &stage.showtimes[0];
    for (n, place) in stage.places.iter().take(PEOPLE).enumerate() {
        let holds = format!("/api/v1/showtimes/{showtime}/holds");
        let hold = cluster.staff(Call::post(&holds, &json!({ "places": [place] }))).await.expect(201);
        let buyer = json!({ "name": "Ada", "email": format!("{n}@example.org") });
        let order =
            json!({ "holds": [hold["id"]], "buyer": buyer, "payment": { "method": "box_office", "kind": "cash" } });
        cluster.staff(Call::post("/api/v1/orders", &order)).await.expect(201);
    }
    let path = format!("/api/v1/showtimes/{showtime}/messages");
    for nth in 1..=MESSAGES {
        let leader = cluster.leader().await;
        let subject = format!("Message {nth}");
        let sent = cluster.staff(Call::post(&path, &json!({ "subject": subject, "text": "We open late." }))).await;
        assert_eq!(sent.expect(201)["people"], PEOPLE);
        cluster.node(leader).kill();
        until("everybody is written to", PATIENCE, async || {
            // A node that lags would show the previous message, which has been sent, as the newest.
            let list = cluster.staff(Call::get(&format!("{path}?consistency=linearizable"))).await.expect(200);
            let newest: &Value = list["items"].as_array()?.last()?;
            (newest["state"] == "sent" && newest["sent"] == PEOPLE).then_some(())
        })
        .await;
        let written = written(&mut cluster, &subject).await;
        assert_eq!((written.len(), written.values().sum::<usize>()), (PEOPLE, PEOPLE));
        cluster.restart(leader).await;
    }
    cluster.settle().await;
}
