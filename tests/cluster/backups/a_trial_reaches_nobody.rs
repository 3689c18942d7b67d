//! A cluster that is restored with the real one's configuration moves no money and sends nothing, until an operator
//! confirms that it is the real one. A copy never does.

use std::time::Duration;

use serde_json::{Value, json};
use tests::backups;
use tests::fixture::{FixtureSpec, SalesFixture, hold, sell, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key};
use tests::http::Call;
use tests::mail_server::MailServer;
use tests::provider::Provider;
use tests::waiting::{never, until};
use tokio::net::TcpListener;

/// Longer than the workers take to start, and than an alert is delayed here.
const SILENCE: Duration = Duration::from_secs(3);

struct Outside {
    provider: Provider,
    mail: MailServer,
    /// Accepts nothing until it is asked whether somebody has connected.
    webhook: TcpListener,
}

impl Outside {
    async fn is_webhook_called(&self) -> bool {
        tokio::time::timeout(Duration::from_millis(10), self.webhook.accept()).await.is_ok()
    }

    async fn assert_nobody_is_reached(&self, cluster: &Cluster) {
        never(SILENCE, async || {
            let emails: Vec<String> = self.mail.state().accepted.iter().map(|email| email.text.clone()).collect();
            (!emails.is_empty() || self.is_webhook_called().await).then(|| format!("a webhook, or {emails:?}"))
        })
        .await;
        assert_eq!(self.provider.compare(cluster).await["refunded"], 0);
    }
}

async fn order_by_card(cluster: &Cluster, stage: &SalesFixture, seat: usize) -> tests::http::HttpResponse {
    let held = cluster.call(1, &hold(&stage.showtimes[0], &[&stage.places[seat]], &unique_key())).await.unwrap();
    let held = held.expect(201);
    let body = json!({ "holds": [held["id"]], "buyer": { "name": "Ada", "email": "ada@example.org" },
        "payment": { "method": "mock", "token": "tok_4242424242424242" } });
    let place = Call::post("/api/v1/orders", &body).bearer(&text(&held, "token")).idempotency_key(&unique_key());
    cluster.call(1, &place).await.unwrap()
}

/// Restores the file in place of the cluster, and refunds the order there, with a webhook that wants to hear of it.
async fn restore_and_refund(cluster: &mut Cluster, outside: &Outside, file: &str, order: &str) {
    cluster.node(1).kill();
    std::fs::remove_dir_all(&cluster.node(1).data).unwrap();
    outside.mail.state().accepted.clear();
    let config = cluster.node(1).config.to_str().unwrap().to_owned();
    cluster.cli_ok(1, &["cluster", "restore", "--from", file, "--config", &config]).await;
    cluster.restart(1).await;
    let url = format!("http://{}/", outside.webhook.local_addr().unwrap());
    cluster
        .call_as_staff(Call::post("/api/v1/webhooks", &json!({ "url": url, "types": ["order.refunded"] })))
        .await
        .expect(201);
    cluster.call_as_staff(Call::post(&format!("{order}/refunds"), &json!({}))).await.expect(201);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn until_it_is_confirmed_as_the_real_cluster() {
    let (mut provider, mail) = (Provider::prepare(), MailServer::start().await);
    let setup = mail.configure(provider.configure(Setup::nodes(1)));
    let setup = setup.with("webhooks", "allowed_networks", vec!["127.0.0.0/8"]);
    let setup = setup.with("alerts", "to", vec!["operator@example.org"]).with("alerts", "delay_s", 1);
    let mut cluster = Cluster::start(setup).await;
    provider.start(&[cluster.node(1).http]).await;
    let outside = Outside { provider, mail, webhook: TcpListener::bind("127.0.0.1:0").await.unwrap() };
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { rows: 1, ..FixtureSpec::default() }).await;
    let buy = async |cluster: &mut Cluster, seat| {
        let path = format!("/api/v1/orders/{}", text(&order_by_card(cluster, &stage, seat).await.expect(201), "id"));
        let is_paid = |order: &Value| order["state"] == "paid";
        let paid = async || Some(cluster.call_as_staff(Call::get(&path)).await.expect(200)).filter(is_paid);
        until("the order is paid", WAIT_TIMEOUT, paid).await;
        path
    };
    let order = buy(&mut cluster, 0).await;
    let file = cluster.folder().join("file.backup").to_str().unwrap().to_owned();
    cluster.cli_ok(1, &["cluster", "backup", &file]).await;
    buy(&mut cluster, 10).await;

    restore_and_refund(&mut cluster, &outside, &file, &order).await;
    assert_eq!(backups::lost_sales(&mut cluster).await.len(), 1, "the provider is read");
    outside.assert_nobody_is_reached(&cluster).await;
    let account = json!({ "offered": true, "holder": "House", "iban": "DE89370400440532013000", "bic": "",
        "currency": "EUR", "days": 7, "grace_days": 3, "share": 25 });
    cluster.call_as_staff(Call::new("PUT", "/api/v1/bank-account").json(&account)).await.expect(200);
    let house = cluster.call_as_staff(Call::get("/api/v1/organizations")).await.expect(200)["items"][0].take();
    let ways = Call::get(&format!("/api/v1/organizations/{}/payment-method", text(&house, "id")));
    assert_eq!(cluster.call(1, &ways).await.unwrap().expect(200)["transfer"], true);
    cluster.cli_ok(1, &["backup", "open-sales", "--copy"]).await;
    assert_eq!(cluster.call(1, &ways).await.unwrap().expect(200)["transfer"], false);
    assert_eq!(backups::status(&mut cluster).await["restore"]["copy"], true);
    assert_eq!(order_by_card(&cluster, &stage, 20).await.status, 422);
    let held = cluster.call_as_staff(hold(&stage.showtimes[0], &[&stage.places[30]], &unique_key())).await.expect(201);
    let at_desk = sell(&[&text(&held, "id")], &cluster.key, &text(&held, "token"), &unique_key());
    cluster.call(1, &at_desk).await.unwrap().expect(201);
    cluster.node(1).kill();
    cluster.restart(1).await;
    outside.assert_nobody_is_reached(&cluster).await;

    restore_and_refund(&mut cluster, &outside, &file, &order).await;
    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    let is_refunded = async || (outside.provider.compare(&cluster).await["refunded"] != 0).then_some(());
    until("the refund is paid", WAIT_TIMEOUT, is_refunded).await;
    until("the webhook is called", WAIT_TIMEOUT, async || outside.is_webhook_called().await.then_some(())).await;
    for to in ["ada@example.org", "operator@example.org"] {
        let has_email = async || outside.mail.state().accepted.iter().any(|email| email.to == to).then_some(());
        until(&format!("{to} gets an e-mail"), WAIT_TIMEOUT, has_email).await;
    }
}
