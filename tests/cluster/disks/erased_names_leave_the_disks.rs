//! An erased name is in no file of any node within seven days, however little the house sells.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use lz4_flex::block::{decompress, decompress_size_prepended};
use serde_json::{Value, json};

use tests::faults::WallClock;
use tests::fixture::{FixtureSpec, SalesFixture, hold, text};
use tests::harness::{Cluster, Setup, unique_key};
use tests::http::Call;
use tests::needs::{Need, lacks};
use tests::waiting::until;

use crate::consistency::a_cold_start_with_wrong_clocks::{cold_start, set_time};

const DAY_S: i64 = 86_400;
/// 2031-06-01, a month after the fixture's performance.
const SETTLED_S: i64 = 1_938_038_400;
const WAIT: Duration = Duration::from_mins(2);

/// The records of an archive segment or a snapshot, which are compressed. Other files stay as they are.
fn decompressed(file: Vec<u8>) -> Vec<u8> {
    let number = |at: usize| u32::from_le_bytes(file[at..at + 4].try_into().unwrap()) as usize;
    let mut all = Vec::new();
    if file.starts_with(b"USHERARC") {
        let mut at = 16;
        while at < number(12) {
            all.extend(decompress_size_prepended(&file[at + 8..at + 8 + number(at)]).unwrap());
            at += 8 + number(at);
        }
    } else if file.starts_with(b"USHRSNAP") {
        let mut at = 24 + number(16);
        while number(at) > 0 {
            all.extend(decompress(&file[at + 12..at + 12 + number(at + 4)], number(at)).unwrap());
            at += 12 + number(at + 4);
        }
    } else {
        return file;
    }
    all
}

fn files_with(folder: &Path, word: &str) -> Vec<PathBuf> {
    let search = |path: PathBuf| {
        if path.is_dir() {
            return files_with(&path, word);
        }
        let bytes = fs::read(&path).unwrap_or_default();
        let is_unfinished = path.extension().is_some_and(|extension| extension == "tmp" || extension == "part");
        let bytes = if is_unfinished { bytes } else { decompressed(bytes) };
        Vec::from_iter(String::from_utf8_lossy(&bytes).contains(word).then_some(path))
    };
    fs::read_dir(folder).into_iter().flatten().flatten().flat_map(|entry| search(entry.path())).collect()
}

/// The top folders in which any node has a word.
fn folders_with(cluster: &Cluster, word: &str) -> BTreeSet<String> {
    let of_node = |data: &Path| {
        let top =
            |file: PathBuf| file.strip_prefix(data).unwrap().iter().next().unwrap().to_string_lossy().into_owned();
        files_with(data, word).into_iter().map(top).collect::<Vec<_>>()
    };
    cluster.nodes.iter().flat_map(|node| of_node(&node.data)).collect()
}

fn wipes(cluster: &Cluster) -> Vec<usize> {
    cluster.nodes.iter().map(|node| node.log_text().matches("removed old data from the data folder").count()).collect()
}

async fn await_wipes(cluster: &Cluster, before: &[usize]) {
    let have_all_wiped = async || wipes(cluster).iter().zip(before).all(|(now, before)| now > before).then_some(());
    until("every node has removed old data", WAIT, have_all_wiped).await;
}

/// Returns the request that erases the buyer.
async fn sell(cluster: &mut Cluster, showtime: &str, place: &str, buyer: Value) -> Call {
    let held = cluster.call_as_staff(hold(showtime, &[place], &unique_key())).await.expect(201);
    let payment = json!({ "method": "box_office", "kind": "cash" });
    let sale =
        Call::post("/api/v1/orders", &json!({ "holds": [text(&held, "id")], "buyer": buyer, "payment": payment }));
    let order = cluster.call_as_staff(sale.idempotency_key(&unique_key())).await.expect(201);
    let path = format!("/api/v1/organizations/{}/erasures", text(&order, "organization"));
    Call::post(&path, &json!({ "customer": order["customer"] }))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn from_the_log_the_state_the_snapshots_and_the_archive() {
    if lacks(&[Need::Tool("faketime")]) {
        return;
    }
    let clocks: Vec<WallClock> = (0..3).map(|_| WallClock::new()).collect();
    let mut setup = Setup::nodes(3);
    for (node, clock) in (1..).zip(&clocks) {
        setup = clock.environment().into_iter().fold(setup, |setup, (name, value)| setup.env(node, name, value));
    }
    let mut cluster = Cluster::start(setup).await;
    let stage =
        SalesFixture::create(&mut cluster, FixtureSpec { rows: 1, seats_per_row: 10, ..FixtureSpec::default() }).await;
    // Without a mail server, an e-mail that waits would keep its order out of the archive.
    let caller = |name: &str| json!({ "name": name, "phone": "01632 960204" });
    let (show, places) = (&stage.showtimes[0], &stage.places);
    sell(&mut cluster, show, &places[0], caller("bystander")).await;
    let erase_archived = sell(&mut cluster, show, &places[1], caller("quillfeather")).await;
    let buyer = json!({ "name": "thistlewood", "email": "thistlewood@example.org" });
    let erase_recent = sell(&mut cluster, show, &places[2], buyer).await;

    // A house that was closed for long catches up at once, although the sale's reply is still recorded.
    cluster.call_as_staff(erase_recent).await.expect(200);
    assert!(folders_with(&cluster, "thistlewood").contains("log"));
    let now_s = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs().cast_signed();
    let ahead_s = SETTLED_S - now_s;
    for clock in &clocks {
        clock.jump(ahead_s);
    }
    set_time(&cluster).await;
    await_wipes(&cluster, &[0; 3]).await;
    assert_eq!(folders_with(&cluster, "thistlewood"), BTreeSet::new());

    let is_everywhere = async || {
        let folders = folders_with(&cluster, "quillfeather");
        ["files", "snapshots", "state"].iter().all(|folder| folders.contains(*folder)).then_some(())
    };
    until("the order is archived", WAIT, is_everywhere).await;
    cluster.call_as_staff(erase_archived).await.expect(200);
    // These days last only seconds, so the leader must first have recalled the rest of the segment.
    let is_recalled = async || folders_with(&cluster, "bystander").contains("log").then_some(());
    until("the segment is rewritten", WAIT, is_recalled).await;
    cluster.settle().await;
    for day in [2, 4, 6] {
        let before = wipes(&cluster);
        cold_start(&mut cluster, &clocks, [ahead_s + day * DAY_S; 3]).await;
        await_wipes(&cluster, &before).await;
    }
    assert_eq!(folders_with(&cluster, "quillfeather"), BTreeSet::new());

    // Nothing else was lost.
    cold_start(&mut cluster, &clocks, [ahead_s + 6 * DAY_S + 60; 3]).await;
    let orders = cluster.call_as_staff(Call::get("/api/v1/orders?sort=oldest")).await.expect(200);
    assert_eq!([0, 1, 2].map(|nth| text(&orders["items"][nth]["buyer"], "name")), ["bystander", "", ""]);
    let file = cluster.folder().join("export.zip");
    let exported = cluster.cli_ok(2, &["export", file.to_str().unwrap()]).await;
    assert_eq!(exported["bytes"], fs::metadata(&file).unwrap().len());
    assert!(!cluster.cli(2, &["export", file.to_str().unwrap()]).await.status.success());
}
