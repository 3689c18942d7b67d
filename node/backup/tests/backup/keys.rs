//! The recovery key, and setting up a target.

use backup::{Error, RecoveryKey, Repository};

use crate::harness::{SECRET, Site, files_in, store};

#[test]
fn a_key_can_be_typed_in_and_a_typing_mistake_is_noticed() {
    let key = RecoveryKey::generate().unwrap();
    let text = key.to_string();
    assert!(format!(" {}\n", text.to_uppercase()).parse::<RecoveryKey>().unwrap() == key);
    let digit = if text.ends_with('0') { '1' } else { '0' };
    for wrong in [format!("{}{digit}", &text[..text.len() - 1]), text[..text.len() - 7].to_owned(), String::new()] {
        assert!(matches!(wrong.parse::<RecoveryKey>(), Err(Error::MalformedKey)), "{wrong}");
    }
}

#[tokio::test]
async fn another_key_opens_nothing_and_cannot_take_a_backup_over() {
    let site = Site::new().await;
    let node = site.shipping_node().await;
    node.sell(0..3).await;
    node.wait_until_shipped().await;
    node.stop().await;
    let other = RecoveryKey::generate().unwrap();
    assert!(matches!(Repository::open(store(&site.folder()), other.clone()).await, Err(Error::WrongKey(_))));
    assert!(matches!(Repository::create(store(&site.folder()), other.clone()).await, Err(Error::WrongKey(_))));
    for file in files_in(&site.folder()) {
        let text = String::from_utf8_lossy(&std::fs::read(&file).unwrap()).into_owned();
        assert!(["lovelace", SECRET, "USHRSNAP"].iter().all(|word| !text.contains(word)), "{}", file.display());
    }

    std::fs::remove_file(site.folder().join("usher-backup.json")).unwrap();
    assert!(matches!(Repository::create(store(&site.folder()), other).await, Err(Error::WrongKey(_))));
    Repository::create(store(&site.folder()), site.key.clone()).await.unwrap();
    let history = site.repository.choose_history(None, None).await.unwrap();
    assert_eq!(site.repository.cluster_secrets(&history, u64::MAX).await.unwrap().newest, SECRET);
}

#[tokio::test]
async fn unsuitable_folders_and_newer_formats_are_refused() {
    let site = Site::new().await;
    let refusal = async |folder: &std::path::Path| {
        Repository::create(store(folder), site.key.clone()).await.err().unwrap().to_string()
    };
    assert!(refusal(&site.home.path().join("missing")).await.contains("No such file"));
    assert!(refusal(site.home.path()).await.contains("choose an empty folder"));
    std::fs::write(site.folder().join("usher-backup.json"), r#"{"format": 2}"#).unwrap();
    assert!(refusal(&site.folder()).await.contains("upgrade Usher"));
}
