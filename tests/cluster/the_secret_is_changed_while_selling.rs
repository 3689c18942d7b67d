//! The cluster gets a new secret node by node, and sells all the while. Whatever was sold opens at every node, and at the door,
//! until the date that the operator sets; afterwards only what was made with the new secret does.

use std::path::Path;

use serde_json::{Value, json};

use tests::faults::WallClock;
use tests::harness::{Cluster, PATIENCE, Setup, draw_key, private_file};
use tests::http::{Answer, Call};
use tests::stage::{Stage, Wanted, hold, sell, text};
use tests::waiting::until;

/// As a buyer has it: the link to the order, and the ticket as it was printed.
struct Sold {
    order: String,
    token: String,
    code: String,
}

impl Sold {
    /// What its token says of the secret that it was made with.
    fn secret(&self) -> &str {
        self.token.split('_').nth(1).unwrap()
    }

    /// The same for its code: the first three letters hold the version and the upper byte of the key's name, which differs
    /// between the two secrets. Each node switches by itself, so a token and its code may be of different secrets.
    fn series(&self) -> &str {
        self.code.strip_prefix("USHER1:").unwrap().get(..3).unwrap()
    }
}

struct Shop {
    cluster: Cluster,
    stage: Stage,
    sold: Vec<Sold>,
    next: usize,
}

impl Shop {
    /// One request, repeated at one node until it is answered by something other than 5xx.
    async fn ask(&self, at: usize, call: &Call) -> Answer {
        let what = format!("node {at} answers {} {}", call.method, call.path);
        until(&what, PATIENCE, async || self.cluster.call(at, call).await.ok().filter(|a| a.status < 500)).await
    }

    /// Sells a seat through one node, has another show the ticket, and looks at it everywhere.
    async fn sell(&mut self, among: &[usize]) {
        let (nth, at) = (self.next, |nth: usize| among[nth % among.len()]);
        self.next += 1;
        let held = hold(&self.stage.showtimes[0], &[&self.stage.places[nth]], &draw_key());
        let held = self.ask(at(nth), &held).await.expect(201);
        let token = text(&held, "token");
        let order = sell(&[&text(&held, "id")], &self.cluster.key, &token, &draw_key());
        let order = self.ask(at(nth + 1), &order).await.expect(201);
        let ticket = Call::get(&format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"))).bearer(&token);
        let code = text(&self.ask(at(nth + 2), &ticket).await.expect(200), "code");
        self.sold.push(Sold { order: text(&order, "id"), token, code });
        self.is_good(self.sold.last().unwrap(), among, (true, true)).await;
    }

    /// Whether the order's link opens it, and the door takes the code, at each of these nodes.
    async fn is_good(&self, sold: &Sold, among: &[usize], (opens, admits): (bool, bool)) {
        for &at in among {
            let link = Call::get(&format!("/api/v1/orders/{}", sold.order)).bearer(&sold.token);
            let opened = self.ask(at, &link).await;
            assert_eq!(opened.status, if opens { 200 } else { 401 }, "node {at}: {}", opened.told());
            let scan = Call::post(
                &format!("/api/v1/showtimes/{}/scans", self.stage.showtimes[0]),
                &json!({ "code": sold.code, "gate": "north" }),
            );
            let scanned = self.ask(at, &scan.bearer(&self.cluster.key).once(&draw_key())).await;
            let verdict = text(&scanned.expect(200), "verdict");
            assert_eq!(verdict != "forged", admits, "node {at}: {verdict}");
        }
    }

    /// What `usher doctor` says of secrets for the first node.
    async fn doctor(&mut self) -> Vec<Value> {
        let config = self.cluster.node(1).config.clone();
        let out = self.cluster.cli(1, &["doctor", "--config", config.to_str().unwrap()]).await;
        let told: Value = serde_json::from_slice(&out.stdout).unwrap();
        let findings = told["findings"].as_array().unwrap().iter();
        findings.filter(|finding| finding["check"] == "cluster secret").cloned().collect()
    }
}

/// What the manual says to write.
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
    let clock = WallClock::new();
    let setup = (1..=3).fold(Setup::nodes(3), |setup, node| {
        clock.environment().into_iter().fold(setup, |setup, (name, value)| setup.env(node, name, value))
    });
    let mut cluster = Cluster::start(setup).await;
    let stage = Stage::set(&mut cluster, Wanted::default()).await;
    let mut shop = Shop { cluster, stage, sold: Vec::new(), next: 0 };
    let all = [1, 2, 3];
    for _ in all {
        shop.sell(&all).await;
    }
    let old_secret = shop.sold[0].secret().to_owned();
    let old_series = shop.sold[0].series().to_owned();
    let are_new = |sold: &Sold| (sold.secret() != old_secret, sold.series() != old_series);

    let old = shop.cluster.folder().join("cluster.secret");
    let new = shop.cluster.folder().join("cluster.secret.new");
    private_file(&new, "another-secret-that-only-tests-share");
    for number in all {
        configure(&shop.cluster.node(number).config.clone(), &new, old.to_str().unwrap());
        let others: Vec<usize> = all.into_iter().filter(|other| *other != number).collect();
        shop.cluster.node(number).ask_to_stop();
        while shop.cluster.node(number).is_running() {
            shop.sell(&others).await;
        }
        assert!(shop.cluster.node(number).has_ended().unwrap().success());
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
            let told = shop.doctor().await;
            assert!(told.iter().any(|finding| finding["level"] == "warning"), "{told:#?}");
        }
    }
    // Each node finds out by itself that all know it.
    for node in all {
        until("the new secret is in use", PATIENCE, async || {
            shop.sell(&[node]).await;
            (shop.sold.last()?.secret() != old_secret).then_some(())
        })
        .await;
    }
    for _ in all {
        shop.sell(&all).await;
    }
    assert!(shop.sold.iter().rev().take(3).all(|sold| are_new(sold) == (true, true)));
    for sold in &shop.sold {
        shop.is_good(sold, &all, (true, true)).await;
    }
    let told = shop.doctor().await;
    assert!(told.iter().all(|finding| finding["level"] == "ok"), "{told:#?}");

    // The operator's own API key ends with the secret, too, and says so.
    let keys = shop.cluster.staff(Call::get("/api/v1/keys")).await.expect(200);
    assert_eq!(text(&keys["items"][0], "expires_at"), "2100-01-01T00:00:00.000Z", "{keys}");
    let wanted = json!({ "name": "next", "scopes": ["read", "catalogue", "sell", "keys", "cluster", "scan"] });
    let made = shop.cluster.staff(Call::post("/api/v1/keys", &wanted)).await.expect(201);
    let first_key = std::mem::replace(&mut shop.cluster.key, text(&made, "secret"));

    clock.jump(80 * 366 * 86_400);
    for sold in &shop.sold {
        shop.is_good(sold, &all, are_new(sold)).await;
    }
    let refused = shop.ask(1, &Call::get("/api/v1/keys").bearer(&first_key)).await;
    assert_eq!(refused.status, 401, "{}", refused.told());
    shop.sell(&all).await;
    shop.cluster.settle().await;
}
