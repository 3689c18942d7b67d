//! A node that has not heard of something yet does not say that it does not exist: it catches up, or says that it cannot.

use tests::harness::{Cluster, PATIENCE, Setup};
use tests::http::Call;
use tests::live::Viewer;
use tests::network::Switch;
use tests::stage::{Stage, Wanted};
use tests::waiting::until;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_showtime_is_never_said_to_be_missing() {
    let mut cluster = Cluster::start(Setup::nodes(3).on(Switch::with_proxies(3))).await;
    let mut stage = Stage::set(&mut cluster, Wanted { rows: 2, ..Wanted::default() }).await;
    cluster.settle().await;
    let behind = cluster.leader().await % 3 + 1;
    cluster.switch.as_ref().unwrap().cut(behind);
    let new = stage.add_showtime(&mut cluster).await;
    let read = |id: &str, part: &str| Call::get(&format!("/api/v1/showtimes/{id}{part}"));

    for part in ["", "/seats", "/availability"] {
        cluster.call(behind, &read(&stage.showtimes[0], part)).await.unwrap().expect(200);
        cluster.call(behind, &read(&new, part)).await.unwrap().expect(503);
    }
    // It has seen everything that is so old.
    cluster.call(behind, &read("sht_00000000000000000000000001", "")).await.unwrap().expect(404);
    assert_eq!(Viewer::turned_away(&cluster, behind, &new).await.code, Some(1013));

    cluster.switch.as_ref().unwrap().heal(behind);
    let answer = until("the node can tell", PATIENCE, async || {
        cluster.call(behind, &read(&new, "")).await.ok().filter(|answer| answer.status < 500)
    });
    answer.await.expect(200);
    cluster.call(behind, &read("sht_70000000000000000000000001", "")).await.unwrap().expect(404);
}
