//! Disaster recovery, beyond promise 2: two of three disks are lost. A new cluster is founded from the third node's
//! data, and has every sale up to that node's last contact with the others.

use std::fs::{Permissions, set_permissions};
use std::os::unix::fs::PermissionsExt;

use tests::buyers::Buyers;
use tests::fixture::{FixtureSpec, SalesFixture};
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::process::Node;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_is_recovered_from_one_node() {
    let mut cluster = Cluster::start(Setup::nodes(3).spare(2)).await;
    let stage = SalesFixture::create(&mut cluster, FixtureSpec::default()).await;
    let mut buyers = Buyers::start(&cluster, &stage, 8);
    buyers.wait_for_holds(100, WAIT_TIMEOUT).await;
    let history = buyers.stop().await;
    let index = cluster.settle().await;
    let survivor = cluster.leader().await % 3 + 1;
    cluster.nodes.iter_mut().for_each(Node::kill);
    for lost in (1..=3).filter(|number| *number != survivor) {
        std::fs::remove_dir_all(&cluster.node(lost).data).unwrap();
    }

    let config = cluster.node(survivor).config.to_str().unwrap().to_owned();
    let at = |name: &str| cluster.folder().join(name).to_str().unwrap().to_owned();
    let (certain, all) = (at("certain.backup"), at("all.backup"));
    let output = cluster.cli_ok(survivor, &["cluster", "recover", &certain, "--config", &config]).await;
    println!("{output}");
    let (known, unconfirmed) = (output["index"].as_u64().unwrap(), output["unconfirmed"].as_u64().unwrap());
    assert!(known + unconfirmed >= index && known > 0, "the state was at {index}");
    let output =
        cluster.cli_ok(survivor, &["cluster", "recover", &all, "--config", &config, "--with-unconfirmed"]).await;
    assert_eq!(output["index"], known + unconfirmed, "{output}");
    let again = cluster.cli(survivor, &["cluster", "recover", &all, "--config", &config]).await;
    assert!(!again.status.success(), "a backup is not overwritten");
    assert_eq!(std::fs::metadata(&all).unwrap().permissions().mode() & 0o77, 0, "buyers' names are in it");

    // The manual recommends mode 400 for backups, so restoring must work from a read-only file.
    set_permissions(&all, Permissions::from_mode(0o400)).unwrap();
    let config = cluster.node(4).config.to_str().unwrap().to_owned();
    cluster.cli_ok(4, &["cluster", "restore", "--from", &all, "--config", &config, "--closed"]).await;
    cluster.restart(4).await;
    cluster.cli_ok(4, &["backup", "open-sales"]).await;
    cluster.node(5).start();
    cluster.node(5).wait_for_ok("/healthz", WAIT_TIMEOUT).await;
    cluster.join(4, 5).await;
    cluster.node(5).wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    history.check(&mut cluster).await;
}
