//! Replication of the files that the state refers to. A majority stores a file before the upload returns, the other
//! nodes fetch it soon after, and a lost copy is fetched again.

use std::sync::Arc;
use std::time::Duration;

use booking::catalogue::images::ImageFile;
use booking::command::{Actor, AddImage, Command, Idempotency, Request};
use booking::ids::{ImageId, OrganizationId};
use bytes::Bytes;
use raft::{Error, FILE_BYTES_MAX, FileHash, MissingFiles, Role};
use storage::{Disk, MemDisk};

use crate::harness::{Harness, address, restore, wait_for};

const SHOP: u128 = 1;

/// 40,000 bytes of file content, different for each `n`.
fn poster(n: u8) -> Bytes {
    (0..40_000_u32).map(|at| (at % 251) as u8 ^ n).collect::<Vec<u8>>().into()
}

pub(crate) fn path(hash: &FileHash) -> String {
    format!("files/{}", hex::encode(hash))
}

fn has_file(disk: &MemDisk, hash: &FileHash) -> bool {
    disk.contents(&path(hash)).is_some_and(|bytes| storage::file_hash(&bytes) == *hash)
}

/// Stores a file through node `through` and adds an image that refers to it. Waits until all running members have
/// applied the command.
async fn add_image(h: &Harness, through: usize, n: u8) -> FileHash {
    let hash = h.node(through).store_file(poster(n)).await.unwrap();
    let organization = OrganizationId(SHOP);
    let files = vec![ImageFile { hash, width: 320, height: 200, bytes: 40_000 }];
    let image =
        AddImage { id: ImageId(u128::from(n)), organization, files, color: [0; 3], transparent: booking::Added(None) };
    let request = Request {
        actor: Actor::Node,
        idempotency: Some(Idempotency { key: 100 + u128::from(n), fingerprint: 0, minted: false }),
        command: Command::AddImage(image),
        origin: None,
    };
    let result = h.node(through).propose(OrganizationId(SHOP), request).await.unwrap();
    result.outcome.unwrap();
    for (_, node) in h.running().filter(|(_, node)| node.status().role != Role::Unjoined) {
        node.wait_applied(result.index, Duration::from_secs(20)).await.unwrap();
    }
    hash
}

/// Waits until the file is on the disks of all running nodes.
pub(crate) async fn wait_until_replicated(h: &Harness, hash: &FileHash) {
    wait_for("the file on every disk", || h.running().all(|(i, _)| has_file(&h.disks[i], hash)).then_some(())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn upload_reaches_a_majority_and_a_returning_node_fetches_it() {
    let mut h = Harness::cluster(3).await;
    h.make_organization(0, SHOP).await.unwrap();
    h.wait_until_settled().await;
    wait_until_replicated(&h, &add_image(&h, 1, 1).await).await;
    h.stop(2).await;
    let hash = add_image(&h, 1, 2).await;
    assert!(has_file(&h.disks[0], &hash) && has_file(&h.disks[1], &hash), "two of three is a majority: both");
    h.start(2).await;
    wait_until_replicated(&h, &hash).await;
    // A node that has lost the file fetches it again.
    h.disks[2].remove(&path(&hash)).unwrap();
    h.stop(2).await;
    h.start(2).await;
    wait_until_replicated(&h, &hash).await;
    assert_eq!(h.node(2).file(hash).await.unwrap(), Some(poster(2)));
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn joining_node_fetches_all_files() {
    let h = Harness::unjoined(2, |_| {}).await;
    h.node(0).initialize().await.unwrap();
    h.make_organization(0, SHOP).await.unwrap();
    let mut hashes = Vec::new();
    for n in 1..=5 {
        hashes.push(add_image(&h, 0, n).await);
    }
    h.join(1).await;
    for hash in &hashes {
        wait_until_replicated(&h, hash).await;
    }
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn upload_fails_without_a_majority() {
    let mut h = Harness::cluster(3).await;
    h.make_organization(0, SHOP).await.unwrap();
    h.wait_until_settled().await;
    h.stop(1).await;
    h.stop(2).await;
    let error = h.node(0).store_file(poster(1)).await.unwrap_err();
    assert!(matches!(&error, Error::TooFewStored { stored: 1, voters: 3, .. }), "{error}");
    assert!(error.to_string().contains("only 1 of 3 nodes"), "{error}");
    h.start(1).await;
    h.start(2).await;
    wait_until_replicated(&h, &add_image(&h, 0, 1).await).await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn damaged_file_is_refetched_and_unreferenced_file_is_not_served() {
    let h = Harness::cluster(3).await;
    h.make_organization(0, SHOP).await.unwrap();
    h.wait_until_settled().await;
    let hash = add_image(&h, 0, 1).await;
    wait_until_replicated(&h, &hash).await;
    assert!(h.disks[1].flip_bit(&path(&hash), 5, 1));
    assert_eq!(h.node(1).file(hash).await.unwrap(), Some(poster(1)));
    assert!(has_file(&h.disks[1], &hash));
    let unreferenced = h.node(1).store_file(poster(9)).await.unwrap();
    assert_eq!(h.node(1).file(unreferenced).await.unwrap(), None);
    let large = Bytes::from(vec![0; FILE_BYTES_MAX + 1]);
    assert!(matches!(h.node(1).store_file(large).await, Err(Error::TooLarge)));
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn full_disk_on_a_minority_does_not_block_uploads() {
    let h = Harness::cluster(3).await;
    h.make_organization(0, SHOP).await.unwrap();
    h.wait_until_settled().await;
    h.disks[2].set_capacity(Some(storage::FREE_BYTES_MIN));
    let hash = add_image(&h, 2, 1).await;
    assert!(!has_file(&h.disks[2], &hash), "what is left belongs to the log");
    assert_eq!(h.node(2).file(hash).await.unwrap(), Some(poster(1)), "served all the same");
    h.disks[2].set_capacity(None);
    wait_until_replicated(&h, &hash).await;
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn requests_are_served_during_file_transfers() {
    let h = Harness::cluster(3).await;
    h.make_organization(0, SHOP).await.unwrap();
    h.wait_until_settled().await;
    let sending = async {
        for n in 0..20_u32 {
            let large: Vec<u8> = n.to_le_bytes().into_iter().cycle().take(FILE_BYTES_MAX).collect();
            h.node(1).store_file(large.into()).await.unwrap();
        }
    };
    let proposing = async {
        for n in 2..100 {
            h.make_organization(1, n).await.unwrap();
        }
    };
    tokio::join!(sending, proposing);
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_gets_no_vote_until_it_has_the_pictures() {
    let h = Harness::unjoined(2, |_| {}).await;
    h.node(0).initialize().await.unwrap();
    h.make_organization(0, SHOP).await.unwrap();
    let hash = add_image(&h, 0, 1).await;
    h.disks[1].set_capacity(Some(storage::FREE_BYTES_MIN));
    let id = h.node(0).add_learner(&address(1).to_string()).await.unwrap();
    h.node(1).wait_applied(h.node(0).applied(), Duration::from_secs(20)).await.unwrap();
    assert!(h.node(0).promote(id).await.unwrap_err().to_string().contains("copying files"));
    h.disks[1].set_capacity(None);
    wait_until_replicated(&h, &hash).await;
    h.node(0).promote(id).await.unwrap();
    h.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_has_the_pictures_counts_a_lost_one_and_leaves_room_for_the_log() {
    let (h, folder) = (Harness::unjoined(1, |_| {}).await, tempfile::tempdir().unwrap());
    h.node(0).initialize().await.unwrap();
    h.make_organization(0, SHOP).await.unwrap();
    let (kept, lost) = (add_image(&h, 0, 1).await, add_image(&h, 0, 2).await);
    h.disks[0].remove(&path(&lost)).unwrap();
    let file = folder.path().join("backup");
    let (_, missing) = Box::pin(h.node(0).backup(&file)).await.unwrap();
    assert_eq!(missing, MissingFiles { segments: 0, pictures: 1 });
    let disk = MemDisk::new();
    restore(&(Arc::new(disk.clone()) as _), &file).unwrap();
    assert!(has_file(&disk, &kept));

    h.disks[0].set_capacity(Some(storage::FREE_BYTES_MIN));
    let refused = Box::pin(h.node(0).backup(&folder.path().join("another"))).await.unwrap_err();
    assert!(raft::is_disk_full(&refused.to_string()), "{refused}");
    h.shutdown().await;
}
