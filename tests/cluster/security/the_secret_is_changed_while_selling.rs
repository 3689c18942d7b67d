//! The cluster secret is rotated node by node while sales continue. Order links and ticket codes made with the old
//! secret work on every node until the date that the operator sets. After that, only those made with the new secret
//! work.

use std::path::Path;

use serde_json::{Value, json};

use tests::faults::WallClock;
use tests::fixture::{FixtureSpec, SalesFixture, hold, sell, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key, write_private_file};
use tests::http::{Call, HttpResponse};
use tests::needs::{Need, lacks};
use tests::waiting::until;

/// Whether a ticket's order link opens, and whether the door accepts its code as genuine.
#[derive(Clone, Copy)]
struct Validity {
    opens: bool,
    admits: bool,
}

/// What the buyer has: the order's id and token, and the printed ticket code.
struct SoldTicket {
    order: String,
    token: String,
    code: String,
}

impl SoldTicket {
    /// The id of the secret that the token was made with.
    fn secret_id(&self) -> &str {
        self.token.split('_').nth(1).unwrap()
    }

    /// The first three characters of the code. They hold the version and the upper byte of the key id, which differs
    /// between the two secrets. Each node switches to the new secret independently, so a ticket's token and code may
    /// come from different secrets.
    fn code_prefix(&self) -> &str {
        self.code.strip_prefix("USHER1:").unwrap().get(..3).unwrap()
    }
}

struct Shop {
    cluster: Cluster,
    stage: SalesFixture,
    sold: Vec<SoldTicket>,
    next: usize,
}

impl Shop {
    /// Sends the request to one node, retrying until the status is below 500.
    async fn send_with_retries(&self, at: usize, call: &Call) -> HttpResponse {
        let what = format!("node {at} answers {} {}", call.method, call.path);
        until(&what, WAIT_TIMEOUT, async || self.cluster.call(at, call).await.ok().filter(|a| a.status < 500)).await
    }

    /// Holds a seat, orders it and fetches the ticket, each through the next node of `among`. Then checks the sale on
    /// all of them.
    async fn sell(&mut self, among: &[usize]) {
        let (nth, at) = (self.next, |nth: usize| among[nth % among.len()]);
        self.next += 1;
        let held = hold(&self.stage.showtimes[0], &[&self.stage.places[nth]], &unique_key());
        let held = self.send_with_retries(at(nth), &held).await.expect(201);
        let token = text(&held, "token");
        let order = sell(&[&text(&held, "id")], &self.cluster.key, &token, &unique_key());
        let order = self.send_with_retries(at(nth + 1), &order).await.expect(201);
        let ticket = Call::get(&format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"))).bearer(&token);
        let code = text(&self.send_with_retries(at(nth + 2), &ticket).await.expect(200), "code");
        self.sold.push(SoldTicket { order: text(&order, "id"), token, code });
        self.assert_validity(self.sold.last().unwrap(), among, Validity { opens: true, admits: true }).await;
    }

    /// Asserts on each node that the order link and the ticket code are as valid as expected.
    async fn assert_validity(&self, sold: &SoldTicket, among: &[usize], Validity { opens, admits }: Validity) {
        for &at in among {
            let link = Call::get(&format!("/api/v1/orders/{}", sold.order)).bearer(&sold.token);
            let opened = self.send_with_retries(at, &link).await;
            assert_eq!(opened.status, if opens { 200 } else { 401 }, "node {at}: {}", opened.summary());
            let scan = Call::post(
                &format!("/api/v1/showtimes/{}/scans", self.stage.showtimes[0]),
                &json!({ "code": sold.code, "gate": "north" }),
            );
            let scanned =
                self.send_with_retries(at, &scan.bearer(&self.cluster.key).idempotency_key(&unique_key())).await;
            let verdict = text(&scanned.expect(200), "verdict");
            assert_eq!(verdict != "forged", admits, "node {at}: {verdict}");
        }
    }

    /// The findings of `usher doctor` about the cluster secret, on node 1.
    async fn doctor(&mut self) -> Vec<Value> {
        let config = self.cluster.node(1).config.clone();
        let out = self.cluster.cli(1, &["doctor", "--config", config.to_str().unwrap()]).await;
        let report: Value = serde_json::from_slice(&out.stdout).unwrap();
        let findings = report["findings"].as_array().unwrap().iter();
        findings.filter(|finding| finding["check"] == "cluster secret").cloned().collect()
    }
}

/// Configures the new secret and lists the old one as a former secret, as the manual describes.
fn configure(config: &Path, new: &Path, old: &str) {
    let mut table: toml::Table = std::fs::read_to_string(config).unwrap().parse().unwrap();
    let cluster = table["cluster"].as_table_mut().unwrap();
    cluster.insert("secret_file".to_owned(), new.to_str().unwrap().into());
    let former: toml::Table = format!("former_secrets = [{{ file = {old:?}, until = 2099-12-31 }}]").parse().unwrap();
    cluster.extend(former);
    std::fs::write(config, table.to_string()).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_by_node_until_the_date_has_passed() {
    if lacks(&[Need::Tool("faketime")]) {
        return;
    }
    let clocks = [(); 3].map(|()| WallClock::new());
    let setup = (1..).zip(&clocks).fold(Setup::nodes(3), |setup, (node, clock)| {
        clock.environment().into_iter().fold(setup, |setup, (name, value)| setup.env(node, name, value))
    });
    let mut cluster = Cluster::start(setup).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let mut shop = Shop { cluster, stage, sold: Vec::new(), next: 0 };
    let all = [1, 2, 3];
    for _ in all {
        shop.sell(&all).await;
    }
    let old_secret = shop.sold[0].secret_id().to_owned();
    let old_code_prefix = shop.sold[0].code_prefix().to_owned();
    let are_new = |sold: &SoldTicket| (sold.secret_id() != old_secret, sold.code_prefix() != old_code_prefix);

    let old = shop.cluster.folder().join("cluster.secret");
    let new = shop.cluster.folder().join("cluster.secret.new");
    write_private_file(&new, "another-secret-that-only-tests-share");
    for number in all {
        configure(&shop.cluster.node(number).config.clone(), &new, old.to_str().unwrap());
        let others: Vec<usize> = all.into_iter().filter(|other| *other != number).collect();
        shop.cluster.node(number).terminate();
        while shop.cluster.node(number).is_running() {
            shop.sell(&others).await;
        }
        assert!(shop.cluster.node(number).exit_status().unwrap().success());
        shop.sell(&others).await;
        shop.cluster.restart(number).await;
        for _ in all {
            shop.sell(&all).await;
        }
        if number < 3 {
            assert!(
                shop.sold.iter().all(|sold| are_new(sold) == (false, false)),
                "one node does not know the new one yet"
            );
            let findings = shop.doctor().await;
            assert!(findings.iter().any(|finding| finding["level"] == "warning"), "{findings:#?}");
        }
    }
    // Each node detects by itself that all nodes have the new secret.
    for node in all {
        until("the new secret is in use", WAIT_TIMEOUT, async || {
            shop.sell(&[node]).await;
            (shop.sold.last()?.secret_id() != old_secret).then_some(())
        })
        .await;
    }
    for _ in all {
        shop.sell(&all).await;
    }
    assert!(shop.sold.iter().rev().take(3).all(|sold| are_new(sold) == (true, true)));
    for sold in &shop.sold {
        shop.assert_validity(sold, &all, Validity { opens: true, admits: true }).await;
    }
    let findings = shop.doctor().await;
    assert!(findings.iter().all(|finding| finding["level"] == "ok"), "{findings:#?}");

    // The operator's API key expires with the old secret, and its `expires_at` shows that date.
    let keys = shop.cluster.call_as_staff(Call::get("/api/v1/keys")).await.expect(200);
    assert_eq!(text(&keys["items"][0], "expires_at"), "2100-01-01T00:00:00.000Z", "{keys}");
    let key_request = json!({ "name": "next", "scopes": ["read", "catalogue", "sell", "keys", "cluster", "scan"] });
    let created = shop.cluster.call_as_staff(Call::post("/api/v1/keys", &key_request)).await.expect(201);
    let first_key = std::mem::replace(&mut shop.cluster.key, text(&created, "secret"));

    for clock in &clocks {
        clock.jump(80 * 366 * 86_400);
    }
    for sold in &shop.sold {
        let (opens, admits) = are_new(sold);
        shop.assert_validity(sold, &all, Validity { opens, admits }).await;
    }
    let refused = shop.send_with_retries(1, &Call::get("/api/v1/keys").bearer(&first_key)).await;
    assert_eq!(refused.status, 401, "{}", refused.summary());
    // Nothing is sold until one clock agrees with cluster time again.
    clocks[2].jump(0);
    let held = || hold(&shop.stage.showtimes[0], &[shop.stage.places.last().unwrap()], &unique_key());
    let sells = async || (shop.send_with_retries(1, &held()).await.status == 201).then_some(());
    until("the leader has heard that clock", WAIT_TIMEOUT, sells).await;
    shop.sell(&[1, 2]).await;
    shop.cluster.settle().await;
}
