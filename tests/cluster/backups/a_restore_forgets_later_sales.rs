//! After a restore to an earlier moment, buyers still have the tickets, payments and invoices that the cluster has
//! forgotten. Nothing may be sold or numbered twice, and a wrong key or secret is refused.

use std::path::Path;

use serde_json::{Value, json};
use tests::backups::{self, BackupTarget};
use tests::fixture::{FixtureSpec, SalesFixture, hold, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, unique_key, write_private_file};
use tests::http::Call;
use tests::provider::Provider;
use tests::waiting::until;

const POSTER: &[u8] = include_bytes!("../../../node/lab/src/demo/posters/feuer-funk.webp");

/// A seat that was paid by card, and invoiced.
struct Sale {
    order: Value,
    token: String,
    code: String,
    invoice: Value,
}

async fn buy(cluster: &mut Cluster, stage: &SalesFixture, seat: usize, name: &str) -> Sale {
    let held =
        cluster.call(1, &hold(&stage.showtimes[0], &[&stage.places[seat]], &unique_key())).await.unwrap().expect(201);
    let body = json!({ "holds": [held["id"]], "buyer": { "name": name, "email": "buyer@example.org" },
        "payment": { "method": "mock", "token": "tok_4242424242424242" } });
    let place = Call::post("/api/v1/orders", &body).bearer(&text(&held, "token")).idempotency_key(&unique_key());
    let path = format!("/api/v1/orders/{}", text(&cluster.call(1, &place).await.unwrap().expect(201), "id"));
    let order = until("the order is paid", WAIT_TIMEOUT, async || {
        Some(cluster.call_as_staff(Call::get(&path)).await.expect(200)).filter(|order| order["state"] == "paid")
    })
    .await;
    let ticket = format!("/api/v1/tickets/{}", text(&order["tickets"][0], "id"));
    let code = text(&cluster.call_as_staff(Call::get(&ticket)).await.expect(200), "code");
    let buyer = json!({ "buyer": { "name": name, "address": "Ring 2\n10115 Berlin", "tax_id": "", "country": "DE" } });
    let invoice = cluster.call_as_staff(Call::post(&format!("{path}/invoices"), &buyer)).await.expect(201);
    Sale { order, token: text(&held, "token"), code, invoice }
}

async fn open_house(cluster: &mut Cluster) -> SalesFixture {
    let stage = SalesFixture::create(cluster, FixtureSpec { rows: 1, ..FixtureSpec::default() }).await;
    let seller =
        json!({ "name": "Theatre", "address": "Ring 1\n10115 Berlin", "tax_id": "DE123456789", "country": "DE" });
    let settings =
        json!({ "seller": seller, "prefix": "A", "footer": "", "due_days": 14, "exemption_reason": "Culture" });
    cluster.call_as_staff(Call::new("PUT", "/api/v1/invoice-settings").json(&settings)).await.expect(200);
    stage
}

fn pictures(cluster: &Cluster) -> usize {
    std::fs::read_dir(cluster.nodes[0].data.join("files")).unwrap().count()
}

/// Returns the number of its files.
async fn upload_poster(cluster: &mut Cluster) -> usize {
    let upload = Call::new("POST", "/api/v1/images").header("content-type", "image/webp").bytes(POSTER.to_vec());
    cluster.call_as_staff(upload).await.expect(201);
    pictures(cluster)
}

async fn verdict(cluster: &mut Cluster, stage: &SalesFixture, sale: &Sale) -> String {
    let scan = Call::post(&format!("/api/v1/showtimes/{}/scans", stage.showtimes[0]), &json!({ "code": sale.code }));
    text(&cluster.call_as_staff(scan).await.expect(200), "verdict")
}

async fn refusal(cluster: &Cluster, arguments: &[&str]) -> String {
    let output = cluster.cli(1, arguments).await;
    assert_eq!(output.status.code(), Some(1), "usher {arguments:?}");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

async fn doctor_on_backup(cluster: &Cluster, config: &str) -> String {
    let report: Value = serde_json::from_slice(&cluster.cli(1, &["doctor", "--config", config]).await.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter().filter(|finding| finding["check"] == "backup");
    findings.map(|finding| text(finding, "seen")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn from_the_continuous_backup() {
    let (target, mut provider) = (BackupTarget::folder(), Provider::prepare());
    let mut cluster = Cluster::start(provider.configure(Setup::nodes(1))).await;
    provider.start(&[cluster.node(1).http]).await;
    let (stage, config) = (open_house(&mut cluster).await, cluster.node(1).config.to_str().unwrap().to_owned());
    assert!(doctor_on_backup(&cluster, &config).await.contains("no continuous backup"));
    let picture_files = upload_poster(&mut cluster).await;
    let key_file = target.set_up(&mut cluster).await;
    let kept = buy(&mut cluster, &stage, 0, "Ada").await;
    backups::wait_until_shipped(&mut cluster).await;
    let moment = text(&cluster.cli_ok(1, &target.command("list", &["--recovery-key-file", &key_file])).await[0], "to");
    let lost = buy(&mut cluster, &stage, 10, "Grace").await;
    backups::wait_until_shipped(&mut cluster).await;
    let seen = doctor_on_backup(&cluster, &config).await;
    assert!(seen.contains("s behind") && seen.contains("same disk"), "{seen}");
    backups::destroy(&mut cluster);

    let (wrong_key, secret) = (target.file("wrong-key"), cluster.folder().join("cluster.secret"));
    write_private_file(Path::new(&wrong_key), &format!("{}66687aad", "0".repeat(64)));
    let restore =
        |key_file| target.command("restore", &["--recovery-key-file", key_file, "--config", &config, "--to", &moment]);
    assert!(refusal(&cluster, &restore(&wrong_key)).await.contains("another recovery key"));
    write_private_file(&secret, "a-secret-that-was-made-for-the-new-machine");
    assert!(refusal(&cluster, &restore(&key_file)).await.contains("is not the secret of this backup"));
    std::fs::remove_file(secret).unwrap();
    let preview = cluster.cli_ok(1, &[&restore(&key_file)[..], &["--dry-run"]].concat()).await;
    let restored = cluster.cli_ok(1, &restore(&key_file)).await;
    assert_eq!((&preview["later_orders"], &preview["cluster"]), (&restored["later_orders"], &Value::Null));
    let seat = text(&lost.order["tickets"][0], "label");
    let [later] = &restored["later_orders"].as_array().unwrap()[..] else { panic!("{restored}") };
    assert!(later["name"] == "Grace" && text(later, "places").ends_with(&seat), "{later}");
    assert_eq!(pictures(&cluster), picture_files);
    assert!(refusal(&cluster, &restore(&key_file)).await.contains("already"));

    cluster.restart(1).await;
    assert!(doctor_on_backup(&cluster, &config).await.contains("Sales are closed"));
    let health = cluster.call_as_staff(Call::get("/api/v1/cluster/health")).await.expect(200);
    assert_eq!(health["conditions"][0]["kind"], "sales_closed");
    let compared = provider.compare(&cluster).await;
    let [payment] = &compared["differences"].as_array().unwrap()[..] else { panic!("{compared}") };
    assert!(payment["buyer"] == "Grace <buyer@example.org>" && text(payment, "places").ends_with(&seat), "{payment}");
    assert_eq!(verdict(&mut cluster, &stage, &kept).await, "admitted");
    assert_eq!(verdict(&mut cluster, &stage, &lost).await, "issued_after_backup");
    backups::decide(&mut cluster, &lost.order, "restore").await;
    assert_eq!(verdict(&mut cluster, &stage, &lost).await, "admitted");

    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    let next = buy(&mut cluster, &stage, 20, "Edith").await;
    assert_eq!([&kept.invoice["number"], &lost.invoice["number"]], ["A00001", "A00002"]);
    let series = text(&backups::wait_for_condition(&mut cluster, "ok").await["restore"], "invoice_series");
    assert_eq!(text(&next.invoice, "number"), format!("A-{series}-00002"));
    assert_eq!(verdict(&mut cluster, &stage, &next).await, "admitted");

    cluster.cli_ok(1, &["backup", "off"]).await;
    assert!(refusal(&cluster, &target.command("setup", &[])).await.contains("another recovery key"));
    cluster.cli_ok(1, &target.command("setup", &["--recovery-key-file", &key_file])).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn from_a_backup_file() {
    let mut provider = Provider::prepare();
    let mut cluster = Cluster::start(provider.configure(Setup::nodes(1))).await;
    provider.start(&[cluster.node(1).http]).await;
    let (stage, config) = (open_house(&mut cluster).await, cluster.node(1).config.to_str().unwrap().to_owned());
    let refunded = buy(&mut cluster, &stage, 0, "Ada").await;
    let picture_files = upload_poster(&mut cluster).await;
    let (file, secret) = (cluster.folder().join("file.backup"), cluster.folder().join("cluster.secret"));
    assert_eq!(cluster.cli_ok(1, &["cluster", "backup", file.to_str().unwrap()]).await["encrypted"], true);
    assert!(!String::from_utf8_lossy(&std::fs::read(&file).unwrap()).contains("buyer@"));
    let lost = buy(&mut cluster, &stage, 10, "Grace").await;
    let [refunded_path, lost_path] =
        [&refunded, &lost].map(|sale| format!("/api/v1/orders/{}", text(&sale.order, "id")));
    cluster.call_as_staff(Call::post(&format!("{refunded_path}/refunds"), &json!({}))).await.expect(201);
    until("the refund is paid", WAIT_TIMEOUT, async || {
        (provider.compare(&cluster).await["refunded"] != 0).then_some(())
    })
    .await;
    let right_secret = std::fs::read_to_string(&secret).unwrap();
    backups::destroy(&mut cluster);

    let restore = ["cluster", "restore", "--from", file.to_str().unwrap(), "--config", &config];
    write_private_file(&secret, "a-secret-that-was-made-for-the-new-machine");
    for more in [&[][..], &["--other-secret"]] {
        assert!(refusal(&cluster, &[&restore, more].concat()).await.contains("is not the secret of this backup"));
    }
    write_private_file(&secret, &right_secret);
    let restored = cluster.cli_ok(1, &restore).await;
    assert_eq!(restored["messages_set_aside"], 2, "the tickets and the invoice");
    assert_eq!((&restored["missing_files"], pictures(&cluster)), (&json!(0), picture_files));
    cluster.restart(1).await;
    let lost_seat = hold(&stage.showtimes[0], &[&stage.places[10]], &unique_key());
    assert_eq!(cluster.call(1, &lost_seat).await.unwrap().expect(409)["reason"], "sales-closed");
    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    assert_eq!(verdict(&mut cluster, &stage, &lost).await, "issued_after_backup");
    assert_ne!(buy(&mut cluster, &stage, 20, "Edith").await.invoice["number"], lost.invoice["number"]);
    assert_eq!(cluster.cli_ok(1, &["backup", "send-set-aside"]).await["queued"], 2);
    assert_eq!(backups::status(&mut cluster).await["restore"]["messages_set_aside"], 0);

    let [listed] = &backups::lost_sales(&mut cluster).await[..] else { panic!("one sale was lost") };
    let seat = &lost.order["tickets"][0]["label"];
    assert_eq!(
        json!([listed["name"], listed["blocked"], listed["showtimes"][0]["places"]]),
        json!(["Grace", true, [seat]])
    );
    let as_buyer = Call::get(&lost_path).bearer(&lost.token);
    assert_eq!(cluster.call(1, &as_buyer).await.unwrap().expect(404)["reason"], "lost-sale");
    let ticket = Call::get(&format!("/api/v1/tickets/{}", text(&lost.order["tickets"][0], "id"))).bearer(&lost.token);
    assert_eq!(cluster.call(1, &ticket).await.unwrap().expect(404)["reason"], "after-backup");
    backups::decide(&mut cluster, listed, "restore").await;
    assert_eq!(cluster.call(1, &as_buyer).await.unwrap().expect(200)["tickets"][0]["label"], *seat);
    assert_eq!(cluster.call_as_staff(Call::get(&refunded_path)).await.expect(200)["state"], "refunded");
    assert_eq!(provider.compare(&cluster).await["differences"], json!([]));
}

async fn conditions(cluster: &mut Cluster) -> Vec<String> {
    let health = cluster.call_as_staff(Call::get("/api/v1/cluster/health")).await.expect(200);
    health["conditions"].as_array().unwrap().iter().map(|condition| text(condition, "kind")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_one_machine_without_repeating_a_mistaken_erasure() {
    let (target, mut provider) = (BackupTarget::folder(), Provider::prepare());
    let mut cluster =
        Cluster::start(provider.configure(Setup::nodes(1).with("alerts", "accept_single_node", true))).await;
    provider.start(&[cluster.node(1).http]).await;
    let (stage, config) = (open_house(&mut cluster).await, cluster.node(1).config.to_str().unwrap().to_owned());
    let key_file = target.set_up(&mut cluster).await;
    let found = conditions(&mut cluster).await;
    assert!(found.contains(&"backup_on_data_disk".into()) && !found.contains(&"single_node".into()), "{found:?}");
    let kept = buy(&mut cluster, &stage, 0, "Ada").await.order;
    backups::wait_until_shipped(&mut cluster).await;
    let moment = text(&cluster.cli_ok(1, &target.command("list", &["--recovery-key-file", &key_file])).await[0], "to");
    let mut post = async |path: &str, body: Value| cluster.call_as_staff(Call::post(path, &body)).await;
    post("/api/v1/customers", json!({ "name": "Grace", "emails": ["grace@example.org"] })).await.expect(201);
    let erasures = format!("/api/v1/organizations/{}/erasures", text(&kept, "organization"));
    post(&erasures, json!({ "email": "buyer@example.org" })).await.expect(200);
    let roof = post("/api/v1/funds", json!({ "name": "Roof" })).await.expect(201);
    let donation = json!({ "holds": [], "buyer": { "name": "Edith", "email": "edith@example.org" },
        "donations": [{ "fund": roof["id"], "amount": 2_500 }],
        "payment": { "method": "box_office", "kind": "cash" } });
    post("/api/v1/orders", donation).await.expect(201);
    backups::wait_until_shipped(&mut cluster).await;
    backups::destroy(&mut cluster);

    let options = ["--recovery-key-file", &key_file, "--config", &config, "--to", &moment, "--no-repeat"];
    let restored = cluster.cli_ok(1, &target.command("restore", &options)).await;
    assert!(restored["later_changes"].as_array().unwrap().iter().all(|line| line["repeated"] == 0), "{restored}");
    cluster.restart(1).await;
    let [sale] = &backups::lost_sales(&mut cluster).await[..] else { panic!("one sale was lost") };
    assert_eq!(json!([sale["lines"][0]["name"], sale["blocked"], sale["places_text"]]), json!(["Roof", true, null]));
    assert_eq!(backups::status(&mut cluster).await["lost_sales_unblocked"], 0, "a donation has no seats");
    let search = cluster.call_as_staff(Call::get("/api/v1/lost-sales-search")).await.expect(200);
    assert!(!search["checklist"].as_array().unwrap().contains(&json!("memberships")), "{search}");

    let listed = cluster.call_as_staff(Call::get("/api/v1/lost-changes?sort=oldest")).await.expect(200);
    let (created, erased) = (&listed["items"][0], &listed["items"][1]);
    assert_eq!(json!([created["action"], created["people"][0]["name"]]), json!(["customer_created", "Grace"]));
    assert!(erased["can_repeat"] == true && !listed.to_string().contains("Ada"), "{listed}");
    let order = Call::get(&format!("/api/v1/orders/{}", text(&kept, "id")));
    assert_eq!(cluster.call_as_staff(order.clone()).await.expect(200)["buyer"]["name"], "Ada");
    for (change, decision) in [(created, "done"), (erased, "repeat")] {
        let path = format!("/api/v1/lost-changes/{}/decision", text(change, "id"));
        assert_eq!(cluster.call_as_staff(Call::post(&path, &json!({ "decision": decision }))).await.status, 204);
    }
    assert_eq!(cluster.call_as_staff(order).await.expect(200)["buyer"]["name"], "");
    let search = cluster.call_as_staff(Call::get("/api/v1/lost-sales-search")).await.expect(200);
    assert_eq!(json!([search["changes"]["done"], search["changes"]["repeated"]]), json!([1, 1]));
}
