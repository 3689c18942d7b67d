//! The drill: three machines are set up with `usher setup` and a domain, sell and back up to a bucket, lose their
//! leader, and then all lose power. `usher setup` restores three other machines from the bucket and the recovery key
//! alone. The old ones come back, and staff work through the lost sales. `USHER_FAULTS=long` makes it longer.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::PermissionsExt;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::{Value, json};
use tests::backups::{self, BackupTarget};
use tests::fixture::{FixtureSpec, SalesFixture, hold, hold_area, sell, text};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, free_port, unique_key};
use tests::http::{Call, Client};
use tests::machines;
use tests::needs::{Need, lacks};
use tests::pebble::Pebble;
use tests::process::Node;
use tests::provider::Provider;
use tests::waiting::{load_duration, never, until};
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval};

const DOMAIN: &str = "tickets.test";
const LOSS_MAX: Duration = Duration::from_secs(10);
/// Two sellers at each node make up to 150 orders a second.
const SALE_INTERVAL: Duration = Duration::from_millis(40);

/// The orders that were acknowledged, and when.
type Sales = Arc<Mutex<Vec<(String, Instant)>>>;

async fn sell_one(client: &mut Client, stage: &SalesFixture, key: &str) -> Option<String> {
    let held = client.send(&hold_area(&stage.showtimes[0], &stage.area, 1, &unique_key())).await.ok()?;
    let held = (held.status == 201).then(|| held.json())?;
    let sold = client.send(&sell(&[&text(&held, "id")], key, &text(&held, "token"), &unique_key())).await.ok()?;
    (sold.status == 201).then(|| text(&sold.json(), "id"))
}

async fn keep_selling(node: SocketAddr, stage: Arc<SalesFixture>, key: String, sales: Sales) {
    let (mut client, mut ticks) = (Client::new(node), interval(SALE_INTERVAL));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        if let Some(order) = sell_one(&mut client, &stage, &key).await {
            sales.lock().unwrap().push((order, Instant::now()));
        }
    }
}

/// Returns the order once it is paid.
async fn buy_by_card(client: &mut Client, stage: &SalesFixture, seat: usize) -> Option<String> {
    let held = client.send(&hold(&stage.showtimes[0], &[&stage.places[seat]], &unique_key())).await.ok()?;
    let held = (held.status == 201).then(|| held.json())?;
    let body = json!({ "holds": [held["id"]], "buyer": { "name": "Ada", "email": "ada@example.org" },
        "payment": { "method": "mock", "token": "tok_4242424242424242" } });
    let token = text(&held, "token");
    let placed =
        client.send(&Call::post("/api/v1/orders", &body).bearer(&token).idempotency_key(&unique_key())).await.ok()?;
    let id = (placed.status == 201).then(|| text(&placed.json(), "id"))?;
    let read = Call::get(&format!("/api/v1/orders/{id}")).bearer(&token);
    // The compiler cannot prove that `until` is `Send`, which a spawned task needs.
    let (began, mut ticks) = (Instant::now(), interval(SALE_INTERVAL));
    while !client.send(&read).await.is_ok_and(|order| order.json()["state"] == "paid") {
        assert!(began.elapsed() < WAIT_TIMEOUT, "{id} was not paid");
        ticks.tick().await;
    }
    Some(id)
}

/// Leaves the first row for the time after the restore.
async fn keep_buying(node: SocketAddr, stage: Arc<SalesFixture>, sales: Sales) {
    let (mut client, mut ticks) = (Client::new(node), interval(5 * SALE_INTERVAL));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    for seat in 50..stage.places.len() {
        ticks.tick().await;
        if let Some(order) = buy_by_card(&mut client, &stage, seat).await {
            sales.lock().unwrap().push((order, Instant::now()));
        }
    }
}

/// Power returns while the bucket hangs, so the old cluster sells a seat that the new one has sold, and another one.
/// Returns those orders once it has stopped.
async fn bring_back(old: &mut Cluster, site: &Site, target: &BackupTarget, stage: &SalesFixture) -> Vec<String> {
    let is_away = target.set_paused(true);
    for node in &mut old.nodes {
        // The new machines have the same addresses here, and use these ports.
        let moved = |config: String, port| config.replace(&format!(":{port}"), &format!(":{}", free_port()));
        let config = std::fs::read_to_string(&node.config).unwrap();
        std::fs::write(&node.config, [site.https_port, site.redirect_port].into_iter().fold(config, moved)).unwrap();
        node.start();
    }
    old.settle().await;
    let (mut client, mut orders) = (Client::new(old.node(1).http), Vec::new());
    for seat in [0, 10].into_iter().filter(|_| is_away) {
        orders.push(
            until("the old cluster sells", WAIT_TIMEOUT, async || buy_by_card(&mut client, stage, seat).await).await,
        );
    }
    target.set_paused(false);
    until("the operator is told", 2 * WAIT_TIMEOUT, async || {
        let health = old.call_as_staff(Call::get("/api/v1/cluster/health")).await.expect(200);
        health["conditions"].as_array()?.iter().any(|found| found["kind"] == "cluster_replaced").then_some(())
    })
    .await;
    assert_eq!(buy_by_card(&mut client, stage, 20).await, None);
    backups::wait_until_shipped(old).await;
    old.nodes.iter_mut().for_each(Node::kill);
    orders
}

/// Restores every lost sale whose seats are still there, and refunds the others.
async fn empty_the_list(cluster: &mut Cluster, provider: &Provider) {
    until("the list is empty and the provider's ledger equals the books", 4 * WAIT_TIMEOUT, async || {
        let lost = backups::lost_sales(cluster).await;
        for sale in &lost {
            backups::decide(cluster, sale, if sale["obstacle"].is_null() { "restore" } else { "refund" }).await;
        }
        (lost.is_empty() && provider.compare(cluster).await["differences"] == json!([])).then_some(())
    })
    .await;
}

/// Lets the sale run, and returns the furthest that the backup was behind, in seconds.
async fn watch_backup(cluster: &mut Cluster, span: Duration) -> u64 {
    let mut worst_s = 0;
    never(span, async || {
        let status = backups::status(cluster).await;
        worst_s = worst_s.max(status["behind_seconds"].as_u64().unwrap_or(0));
        (worst_s > LOSS_MAX.as_secs()).then(|| status.to_string())
    })
    .await;
    worst_s
}

async fn orders(cluster: &mut Cluster) -> BTreeMap<String, Value> {
    let (mut all, mut cursor) = (BTreeMap::new(), String::new());
    loop {
        let page = cluster.call_as_staff(Call::get(&format!("/api/v1/orders?limit=100{cursor}"))).await.expect(200);
        all.extend(page["items"].as_array().unwrap().iter().map(|order| (text(order, "id"), order.clone())));
        let Some(next) = page["next_cursor"].as_str() else { return all };
        cursor = format!("&cursor={next}");
    }
}

/// The bucket hangs until shipping fails. Sales go on meanwhile, and the backup catches up afterwards.
async fn survive_a_hanging_bucket(cluster: &mut Cluster, target: &BackupTarget, sales: &Sales) {
    if target.set_paused(true) {
        let since = Instant::now();
        backups::wait_for_condition(cluster, "failing").await;
        let meanwhile: Vec<Instant> =
            sales.lock().unwrap().iter().map(|(_, at)| *at).filter(|at| *at > since).collect();
        let moments: Vec<Instant> = std::iter::once(since).chain(meanwhile).chain([Instant::now()]).collect();
        let longest_pause = moments.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap();
        assert!(longest_pause < Duration::from_secs(4), "sales waited for the bucket for {longest_pause:?}");
        target.set_paused(false);
        backups::wait_until_shipped(cluster).await;
    }
}

/// The domain, which leads to all three machines, its certificate authority, and the payment provider.
struct Site {
    pebble: Pebble,
    https_port: u16,
    redirect_port: u16,
    provider: Provider,
}

impl Site {
    async fn start(cluster: &mut Cluster, spare: &mut Cluster) -> Self {
        let (https_port, redirect_port) = (free_port(), free_port());
        let challenges_to = (cluster.node(1).peer.ip(), redirect_port).into();
        let pebble = Pebble::start(Ipv4Addr::LOCALHOST, challenges_to, Duration::from_hours(90 * 24)).await;
        let hosts: Vec<String> = cluster.nodes.iter().map(|node| format!("{} {DOMAIN}", node.peer.ip())).collect();
        machines::write_hosts(cluster.folder(), &hosts.join("\n"));
        let mounts = format!(
            "for file in hosts nsswitch.conf; do mount --bind '{}'/$file /etc/$file; done",
            cluster.folder().display()
        );
        for node in cluster.nodes.iter_mut().chain(&mut spare.nodes) {
            node.command_prefix = machines::with_mounts(&mounts);
            node.http.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        let mut provider = Provider::prepare();
        provider.start(&[spare.node(1).http]).await;
        Self { pebble, https_port, redirect_port, provider }
    }

    /// Wipes all machines. Then runs `usher setup` with these arguments on the first, and its join line on the others.
    async fn set_up(&self, cluster: &mut Cluster, old_key: Option<&str>, arguments: &[&str]) {
        let Self { pebble, https_port, redirect_port, provider } = self;
        let (directory, ca) = (&pebble.directory, pebble.ca_file.display());
        // The other machines get these when they join.
        let shared = format!(
            "acme_directory = '{directory}'\nacme_ca = '{ca}'\n[rates]\naddress = [0, 1]\nholds = [0, 1]\ncaller = [0, 1]\n"
        ) + &provider.config_section();
        for node in &mut cluster.nodes {
            let (ip, more) = (node.peer.ip(), if node.number == 1 { shared.as_str() } else { "" });
            let https =
                format!("[https]\nlisten = '{ip}:{https_port}'\nredirect_listen = '{ip}:{redirect_port}'\n{more}");
            machines::reinstall(node, &https);
        }
        // A machine that is used again under another address still has its key, which the backup knows.
        if let Some(key) = old_key {
            let file = machines::file(cluster.node(1), "api.key");
            std::fs::write(&file, key).unwrap();
            std::fs::set_permissions(file, PermissionsExt::from_mode(0o600)).unwrap();
        }
        let first =
            machines::set_up(cluster.node(1), &[arguments, &["--domain", DOMAIN, "--json"]].concat()).await.json();
        assert_eq!(first["certificate"]["state"], "valid", "{first}");
        let list = Call::get("/api/v1/keys").bearer(&machines::key(cluster.node(1)));
        let keys = cluster.node(1).call(&list).await.unwrap().expect(200);
        assert_eq!(keys.to_string().matches("command line on").count(), 1, "no lost machine keeps its key: {keys}");
        for number in [2, 3] {
            machines::join(cluster.node(number), &first).await.says("The certificate is valid");
        }
        cluster.key = machines::key(cluster.node(1));
        for node in &cluster.nodes {
            let (address, ready) = ((node.peer.ip(), *https_port).into(), Call::get("/healthz"));
            until("a node serves HTTPS", WAIT_TIMEOUT, async || pebble.get(address, DOMAIN, &ready).await.ok()).await;
        }
        assert_eq!(pebble.issued(), 1, "the certificate is in the backup");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_cluster_is_restored_from_its_bucket() {
    if lacks(&[Need::Namespaces, Need::Tool("pebble"), Need::Tool("pebble-challtestsrv")]) {
        return;
    }
    let target = BackupTarget::bucket().await;
    let mut cluster = machines::fresh(Setup::nodes(3).exclusive()).await;
    let mut spare = machines::fresh(Setup::nodes(3).secondary()).await;
    let site = Site::start(&mut cluster, &mut spare).await;
    site.set_up(&mut cluster, None, &["--name", "City Theatre", "--owner", "ada@example.org"]).await;
    let spec = FixtureSpec { rows: 20, capacity: 50_000, ..FixtureSpec::default() };
    let stage = Arc::new(SalesFixture::create(&mut cluster, spec).await);
    let key_file = target.set_up(&mut cluster).await;
    let (sales, mut sellers) = (Sales::default(), JoinSet::new());
    for node in cluster.nodes.iter().chain(&cluster.nodes) {
        sellers.spawn(keep_selling(node.http, stage.clone(), cluster.key.clone(), sales.clone()));
    }
    sellers.spawn(keep_buying(cluster.node(2).http, stage.clone(), sales.clone()));
    survive_a_hanging_bucket(&mut cluster, &target, &sales).await;
    let mut worst_s = watch_backup(&mut cluster, load_duration(3)).await;
    let leader = cluster.leader().await;
    cluster.node(leader).kill();
    cluster.leader().await;
    cluster.restart(leader).await;
    worst_s = worst_s.max(watch_backup(&mut cluster, load_duration(1).max(LOSS_MAX)).await);

    // Killing waits for each process in turn, and the others would go on selling meanwhile.
    cluster.nodes.iter_mut().for_each(Node::pause);
    let destroyed_at = Instant::now();
    cluster.nodes.iter_mut().for_each(Node::kill);
    sellers.shutdown().await;
    let (mut old, mut cluster) = (cluster, spare);
    let mut restore = vec!["--recovery-key-file", &key_file, "--restore"];
    restore.extend(target.arguments.iter().map(String::as_str));
    site.set_up(&mut cluster, Some(&old.key), &restore).await;
    let mut client = Client::new(cluster.node(2).http);
    let refused =
        cluster.call(1, &hold_area(&stage.showtimes[0], &stage.area, 1, &unique_key())).await.unwrap().expect(409);
    assert_eq!((&refused["code"], &refused["reason"]), (&"not-on-sale".into(), &"sales-closed".into()));
    machines::run(cluster.node(3), &["backup", "open-sales"], "").await.says("Sales are open");
    until("a ticket is sold", WAIT_TIMEOUT, async || sell_one(&mut client, &stage, &cluster.key).await).await;
    let back_after = destroyed_at.elapsed();

    let (restored, sales) = (orders(&mut cluster).await, std::mem::take(&mut *sales.lock().unwrap()));
    let missing: Vec<Instant> = sales.iter().filter(|(id, _)| !restored.contains_key(id)).map(|(_, at)| *at).collect();
    let loss = missing.iter().min().map_or(Duration::ZERO, |first| destroyed_at - *first);
    println!(
        "drill: {} of {} orders lost, those of the last {loss:.1?}; the backup was at most {worst_s} s behind; tickets \
         on sale on three nodes after {back_after:.1?}",
        missing.len(),
        sales.len()
    );
    assert!(loss <= LOSS_MAX && sales.len() > missing.len());
    machines::set_up(cluster.node(1), &restore).await.refuses("so nothing was restored");

    let resold = buy_by_card(&mut client, &stage, 0).await.unwrap();
    backups::wait_until_shipped(&mut cluster).await;
    let meanwhile = bring_back(&mut old, &site, &target, &stage).await;
    empty_the_list(&mut cluster, &site.provider).await;
    let (all, mut seats) = (orders(&mut cluster).await, BTreeSet::new());
    for id in sales.iter().map(|(id, _)| id).chain(&meanwhile).chain([&resold]) {
        assert_eq!(all[id]["state"], if meanwhile.first() == Some(id) { "refunded" } else { "paid" }, "{}", all[id]);
    }
    for order in all.values().filter(|order| order["state"] == "paid" && order["payments"][0]["id"].is_string()) {
        assert!(seats.insert(text(&order["tickets"][0], "label")), "a seat has two owners: {order}");
    }
    verify_histories(&mut cluster, &target, &key_file, sales.len()).await;
}

async fn verify_histories(cluster: &mut Cluster, target: &BackupTarget, key_file: &str, sales: usize) {
    backups::wait_until_shipped(cluster).await;
    let newest = cluster.cli_ok(1, &target.command("verify", &["--recovery-key-file", key_file])).await;
    let histories = cluster.cli_ok(1, &target.command("list", &["--recovery-key-file", key_file])).await;
    let first = text(histories.as_array().unwrap().iter().min_by_key(|one| text(one, "from")).unwrap(), "history");
    let old =
        cluster.cli_ok(1, &target.command("verify", &["--recovery-key-file", key_file, "--history", &first])).await;
    assert_ne!(newest["history"], old["history"]);
    assert_eq!(json!([newest["gaps"], old["gaps"]]), json!([[], []]));
    assert!(old["orders_paid"].as_u64().unwrap() >= sales as u64, "not all {sales} sales were replayed: {old}");
}
