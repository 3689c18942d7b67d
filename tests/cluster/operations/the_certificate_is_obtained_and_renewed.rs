//! HTTPS without a proxy, against Pebble: a cluster is set up machine by machine, gets one certificate for all nodes,
//! and renews it after it has lost its leader.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use tests::fixture::text;
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT, free_port};
use tests::http::{Call, call};
use tests::needs::{Need, lacks};
use tests::pebble::Pebble;
use tests::waiting::until;

/// For the nodes it leads to node 1, without a query that leaves this machine. Pebble asks its own DNS server.
const DOMAIN: &str = "localhost";
const LIFETIME: Duration = Duration::from_secs(24);

/// Every node has a loopback address of its own, with the same two ports.
struct Site {
    pebble: Pebble,
    https_port: u16,
    redirect_port: u16,
}

fn host(number: usize) -> Ipv4Addr {
    Ipv4Addr::new(127, 0, 0, number as u8)
}

impl Site {
    /// The challenges go to node 3.
    async fn start() -> Self {
        let (https_port, redirect_port) = (free_port(), free_port());
        let pebble = Pebble::start(Ipv4Addr::LOCALHOST, (host(3), redirect_port).into(), LIFETIME).await;
        Self { pebble, https_port, redirect_port }
    }

    fn https(&self, number: usize) -> SocketAddr {
        (host(number), self.https_port).into()
    }

    fn http(&self, number: usize) -> SocketAddr {
        (host(number), self.redirect_port).into()
    }

    fn add_listeners(&self, config: &Path) {
        let number = config.parent().unwrap().to_str().unwrap().rsplit('-').next().unwrap().parse().unwrap();
        let mut table: toml::Table = std::fs::read_to_string(config).unwrap().parse().unwrap();
        let https = table["https"].as_table_mut().unwrap();
        https.insert("listen".to_owned(), self.https(number).to_string().into());
        https.insert("redirect_listen".to_owned(), self.http(number).to_string().into());
        std::fs::write(config, table.to_string()).unwrap();
    }

    /// Waits until these nodes serve the same valid certificate, which is not `old`.
    async fn common_certificate(&self, nodes: &[usize], old: &[u8]) -> Vec<u8> {
        until("the nodes serve one new certificate", WAIT_TIMEOUT, async || {
            let mut served = Vec::new();
            for number in nodes {
                let seen = self.pebble.get(self.https(*number), DOMAIN, &Call::get("/healthz")).await.ok()?;
                served.push(seen.certificate.to_vec());
            }
            served.dedup();
            served.pop().filter(|only| served.is_empty() && only != old)
        })
        .await
    }

    async fn status_over_https(&self, number: usize, request: &Call) -> u16 {
        self.pebble.get(self.https(number), DOMAIN, request).await.unwrap().response.status
    }
}

async fn status(cluster: &Cluster, number: usize) -> Value {
    cluster.call(number, &Call::get("/api/v1/cluster/certificate").bearer(&cluster.key)).await.unwrap().expect(200)
}

async fn the_failure_is_explained(site: &Site, cluster: &Cluster) {
    let failing = until("an order fails", WAIT_TIMEOUT, async || {
        Some(status(cluster, 2).await).filter(|status| status["state"] == "failing")
    })
    .await;
    assert!(
        text(&failing, "error").ends_with("(connection)") && text(&failing, "remedy").contains("port 80"),
        "{failing}"
    );
    let page = call(site.http(2), &Call::get("/events")).await.unwrap();
    assert!(page.status == 503 && String::from_utf8_lossy(&page.body).contains("last attempt"), "{}", page.summary());
    assert!(tokio::net::TcpStream::connect(site.https(2)).await.is_err(), "browsers try the next address");
    let config = cluster.nodes[0].config.to_str().unwrap();
    until("the doctor gives the reason", WAIT_TIMEOUT, async || {
        let report = String::from_utf8(cluster.cli(1, &["doctor", "--config", config]).await.stdout).unwrap();
        (report.contains("(connection)") && report.contains("no certificate for localhost")).then_some(())
    })
    .await;
    assert!(cluster.nodes[0].log_text().contains("cannot obtain a certificate"));
}

async fn the_public_ports_keep_private_things_private(site: &Site, cluster: &Cluster) {
    let redirect = call(site.http(2), &Call::get("/metrics?a=b")).await.unwrap();
    let location = format!("https://localhost:{}/metrics?a=b", site.https_port);
    assert_eq!((redirect.status, redirect.header("location")), (308, Some(&*location)));
    assert_eq!(call(site.http(2), &Call::get("/.well-known/acme-challenge/a.b")).await.unwrap().status, 404);
    assert_eq!(site.status_over_https(2, &Call::get("/metrics")).await, 404);
    let with_secret = Call::get("/api/v1/events").header("x-cluster-secret", "anything");
    assert_eq!(site.status_over_https(2, &with_secret).await, 403);
    assert!(cluster.metric(2, "usher_certificate_expiry_timestamp_seconds{certificate=\"https\"}").await > 0.0);

    // On the main port this address is a trusted proxy, whose clients each have a limit of their own.
    let mut statuses = Vec::new();
    for client in 1..=4 {
        let forwarded = Call::get("/api/v1/events").header("x-forwarded-for", format!("192.0.2.{client}"));
        statuses.push((cluster.call(3, &forwarded).await.unwrap().status, site.status_over_https(3, &forwarded).await));
    }
    assert_eq!(statuses, [(200, 200), (200, 200), (200, 200), (200, 429)]);
}

async fn a_drained_node_leaves_its_visitors_to_the_others(site: &Site, cluster: &mut Cluster) {
    let path = format!("/api/v1/cluster/nodes/{}/draining", cluster.node_id(2, 2).await.unwrap());
    for draining in [true, false] {
        cluster.call_as_staff(Call::new("PUT", &path).json(&json!({ "draining": draining }))).await.expect(200);
        until("the port follows the node's readiness", WAIT_TIMEOUT, async || {
            (tokio::net::TcpStream::connect(site.https(2)).await.is_err() == draining).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn once_for_the_cluster_and_again_by_the_next_leader() {
    if lacks(&[Need::Tool("pebble"), Need::Tool("pebble-challtestsrv")]) {
        return;
    }
    let site = Site::start().await;
    let add_listeners = |config: &Path| site.add_listeners(config);
    let setup = site.pebble.configure(Setup::nodes(2).spare(1).slow_elections(), DOMAIN).edit_config(&add_listeners);
    let setup = setup.with("https", "acme_email", "it@example.org").with("alerts", "delay_s", 1);
    let mut cluster = Cluster::start(setup.with("rates", "address", vec![3, 3_600])).await;
    the_failure_is_explained(&site, &cluster).await;

    // The next attempt by the clock is a minute or more away.
    cluster.node(3).start();
    cluster.node(3).wait_for_ok("/healthz", WAIT_TIMEOUT).await;
    cluster.join(1, 3).await;
    let first = site.common_certificate(&[1, 2, 3], &[]).await;
    assert_eq!((cluster.leader().await, site.pebble.issued()), (1, 1), "a follower has answered the challenge");
    assert_eq!(status(&cluster, 3).await["state"], "valid");
    the_public_ports_keep_private_things_private(&site, &cluster).await;
    a_drained_node_leaves_its_visitors_to_the_others(&site, &mut cluster).await;

    cluster.node(1).kill();
    site.common_certificate(&[2, 3], &first).await;
    assert_eq!(site.pebble.issued(), 2);
    let health = cluster.call_as_staff(Call::get("/api/v1/cluster/health")).await.expect(200);
    assert!(!health["conditions"].to_string().contains("certificate"), "a short lifetime is no alarm: {health}");
    cluster.settle().await;
}

/// Restarts the only node with a changed configuration.
async fn restart_with(cluster: &mut Cluster, edit: impl FnOnce(&mut toml::Table)) {
    cluster.node(1).kill();
    let config = &cluster.nodes[0].config;
    let mut table: toml::Table = std::fs::read_to_string(config).unwrap().parse().unwrap();
    edit(&mut table);
    std::fs::write(config, table.to_string()).unwrap();
    cluster.restart(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn it_outlasts_the_cluster_secret_and_another_authority_orders_anew() {
    if lacks(&[Need::Tool("pebble"), Need::Tool("pebble-challtestsrv")]) {
        return;
    }
    let (https_port, redirect_port) = (free_port(), free_port());
    let start = async || Pebble::start(host(1), (host(1), redirect_port).into(), Duration::from_hours(90 * 24)).await;
    let site = Site { pebble: start().await, https_port, redirect_port };
    let add_listeners = |config: &Path| site.add_listeners(config);
    let mut cluster = Cluster::start(site.pebble.configure(Setup::nodes(1), DOMAIN).edit_config(&add_listeners)).await;
    let first = site.common_certificate(&[1], &[]).await;

    let new_secret = cluster.folder().join("new.secret");
    tests::harness::write_private_file(&new_secret, "another-secret-that-only-tests-share");
    restart_with(&mut cluster, |table| {
        let section = table["cluster"].as_table_mut().unwrap();
        let old = section.insert("secret_file".to_owned(), new_secret.to_str().unwrap().into()).unwrap();
        let former: toml::Table = format!("former_secrets = [{{ file = {old}, until = 2999-01-01 }}]").parse().unwrap();
        section.extend(former);
    })
    .await;
    // A node loads the certificate again when its key has been sealed anew.
    until("the key is sealed under the new secret", WAIT_TIMEOUT, async || {
        let log = cluster.nodes[0].log_text();
        (log.matches("use the cluster's newest certificate").count() >= 3).then_some(())
    })
    .await;
    restart_with(&mut cluster, |table| drop(table["cluster"].as_table_mut().unwrap().remove("former_secrets"))).await;
    assert_eq!((site.common_certificate(&[1], &[]).await, site.pebble.issued()), (first.clone(), 1));

    let other = Site { pebble: start().await, https_port, redirect_port };
    restart_with(&mut cluster, |table| {
        table["https"]["acme_directory"] = other.pebble.directory.as_str().into();
        table["https"]["acme_ca"] = other.pebble.ca_file.to_str().unwrap().into();
    })
    .await;
    other.common_certificate(&[1], &first).await;
}
