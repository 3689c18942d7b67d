//! One name with three addresses, in a real browser. Three nodes in network namespaces get their certificate from
//! Pebble, and `ui/browser/failover.mjs` buys tickets while the machine at the name's first address is lost.
//!
//! The test runs in namespaces of its own, so that it can have its own `/etc/hosts` and reaches nothing else.

use std::io::{BufRead, BufReader, Write};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use tests::faults::run;
use tests::fixture::{FixtureSpec, SalesFixture};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::needs::{Need, lacks};
use tests::network::Switch;
use tests::pebble::Pebble;
use tests::provider::Provider;
use tests::waiting::until;

const DOMAIN: &str = "tickets.test";
const IS_ISOLATED: &str = "USHER_FAILOVER_ISOLATED";

/// Makes node 1 the leader, which is the worst one to lose, and waits until all nodes serve HTTPS.
async fn mend(cluster: &mut Cluster, pebble: &Pebble) {
    cluster.switch.as_ref().unwrap().plug_in(1);
    cluster.node(1).wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    cluster.transfer_leadership(1).await;
    for node in &cluster.nodes {
        until("the node serves HTTPS", WAIT_TIMEOUT, async || {
            let seen = pebble.get((node.http.ip(), 443).into(), DOMAIN, &Call::get("/readyz")).await.ok()?;
            (seen.response.status == 200).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_finish_when_a_machine_is_lost() {
    if lacks(&[Need::Namespaces]) || lacks(&["ip", "node", "pebble", "pebble-challtestsrv"].map(Need::Tool)) {
        return;
    }
    if std::env::var_os(IS_ISOLATED).is_none() {
        let mut isolated = Command::new("unshare");
        isolated.args(["--mount", "--net"]).arg(std::env::current_exe().unwrap()).arg("--nocapture");
        return assert!(isolated.env(IS_ISOLATED, "1").status().unwrap().success());
    }
    run(&["ip", "link", "set", "lo", "up"]);
    assert_eq!(Switch::why_no_namespaces(), None);
    let switch = Switch::new(3);
    let nodes: Vec<SocketAddr> = (1..=3).map(|number| switch.addresses(number).http).collect();
    let hosts = tempfile::NamedTempFile::new().unwrap();
    let records: Vec<String> = nodes.iter().map(|node| format!("{} {DOMAIN}\n", node.ip())).collect();
    std::fs::write(hosts.path(), format!("127.0.0.1 localhost\n{}", records.concat())).unwrap();
    run(&["mount", "--bind", hosts.path().to_str().unwrap(), "/etc/hosts"]);

    let pebble = Pebble::start(switch.host(), (nodes[0].ip(), 80).into(), Duration::from_hours(90 * 24)).await;
    let mut provider = Provider::prepare_at(switch.host());
    provider.start(&nodes).await;
    let setup = provider.configure(pebble.configure(Setup::nodes(3).network(switch).exclusive(), DOMAIN));
    let mut cluster = Cluster::start(setup.with("http", "public_urls", Vec::<String>::new())).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec { hold_ttl_s: 600, ..FixtureSpec::default() }).await;

    let mut browser = Command::new("node");
    browser.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("../ui/browser/failover.mjs"));
    browser.args([format!("https://{DOMAIN}/s/{}", stage.showtimes[0]), nodes[0].ip().to_string()]);
    let mut browser = browser.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut replies = browser.stdin.take().unwrap();
    for line in BufReader::new(browser.stdout.take().unwrap()).lines() {
        match line.unwrap().as_str() {
            "mend" => mend(&mut cluster, &pebble).await,
            "unplug" => cluster.switch.as_ref().unwrap().unplug(1),
            "cut" => cluster.switch.as_ref().unwrap().cut(1),
            measurement => {
                println!("{measurement}");
                continue;
            }
        }
        writeln!(replies, "done").unwrap();
    }
    assert!(browser.wait().unwrap().success());
}
