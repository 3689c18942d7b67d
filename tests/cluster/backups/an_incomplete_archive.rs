//! A backup that lacks the files of the archive is restored only on request, and the house can then give them up.

use serde_json::Value;
use tests::harness::{Cluster, Setup, WAIT_TIMEOUT};
use tests::http::Call;
use tests::needs::lacks;
use tests::process::Node;
use tests::released::ReleaseFixture;
use tests::waiting::until;

async fn is_archive_lost(cluster: &mut Cluster) -> bool {
    let health = cluster.call_as_staff(Call::get("/api/v1/cluster/health")).await.expect(200);
    health["conditions"].as_array().unwrap().iter().any(|condition| condition["kind"] == "archive_lost")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn is_refused_then_reported_and_given_up() {
    if lacks(&ReleaseFixture::NEEDS) {
        return;
    }
    let released = ReleaseFixture::open(&ReleaseFixture::commits()[0]);
    std::fs::remove_dir_all(released.file("archive/pictures")).unwrap();
    let restore = |node: &Node| {
        let refused = released.restore_command(node).output().unwrap();
        let error = String::from_utf8_lossy(&refused.stderr);
        assert!(!refused.status.success() && error.contains("orders") && error.contains("--incomplete"), "{error}");
        let restored = released.restore_command(node).args(["--incomplete", "--json"]).output().unwrap();
        assert_eq!(serde_json::from_slice::<Value>(&restored.stdout).unwrap()["complete"], false);
    };
    let mut cluster =
        Cluster::start_from_data(released.configure(Setup::nodes(1), 1), &released.operator_key, restore).await;
    cluster.cli_ok(1, &["backup", "open-sales"]).await;
    until("the loss is reported", WAIT_TIMEOUT, async || is_archive_lost(&mut cluster).await.then_some(())).await;

    // Nothing can be given up while the backup may have it, and this node does not look there.
    cluster.cli_ok(1, &["backup", "off"]).await;
    let status = cluster.cli_ok(1, &["cluster", "archive", "--give-up"]).await;
    assert!(status["given_up"].as_array().unwrap().iter().any(|gap| gap["orders"].as_u64() > Some(0)), "{status}");
    until("the report ends", WAIT_TIMEOUT, async || (!is_archive_lost(&mut cluster).await).then_some(())).await;
    let orders = Call::get("/api/v1/orders?sort=oldest").bearer(&released.key);
    assert!(cluster.call(1, &orders).await.unwrap().expect(200)["items"][0]["id"].is_string());
}
