//! Tests the log without faults: append, read, vote, truncate, purge, roll over and reopen.

use std::sync::mpsc::channel;
use std::sync::{Arc, Mutex};
use std::{io, thread};

use storage::{Disk, Entry, Error, Identity, Log, LogId, MemDisk, OsDisk, ReplayReport};

use crate::rig::{IDENTITY, entries, id, ok, open, options, send_when_done, try_open};

#[test]
fn appended_entries_are_readable_at_once_and_durable_when_acknowledged() {
    let disk = MemDisk::new();
    let (log, mut writer, recovered) = open(&disk);
    assert!(recovered.created);
    assert_eq!((log.last_id(), log.first_index(), log.is_durable(0)), (None, None, false));
    let (sender, receiver) = channel();
    log.append(entries(1, 0..3), send_when_done(&sender, 1));
    log.save_vote(b"vote".to_vec(), send_when_done(&sender, 2));
    log.when_durable(2, send_when_done(&sender, 3));
    log.save_committed(b"c".to_vec());
    assert_eq!(log.read(0..10, 1 << 20).unwrap(), entries(1, 0..3));
    assert!(!log.is_durable(0));
    assert_eq!(writer.step(), 2);
    assert_eq!(receiver.try_iter().collect::<Vec<_>>(), [1, 2, 3]);
    assert!(log.is_durable(2) && !log.is_durable(3));
    drop((log, writer));
    let (log, _writer, recovered) = open(&disk);
    assert_eq!(recovered, ReplayReport { created: false, torn_bytes: 0, records: 5, segments: 1 });
    assert_eq!(log.read(0..10, 1 << 20).unwrap(), entries(1, 0..3));
    assert_eq!((log.vote(), log.committed()), (Some(b"vote".to_vec()), Some(b"c".to_vec())));
    assert!(log.is_durable(2));
}

#[test]
fn segments_roll_over_and_are_freed_by_a_purge() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    for index in 1..500 {
        log.append(entries(1, index..index + 1), ok());
        writer.step();
    }
    let before = disk.list("log").unwrap().len();
    assert!(before > 10);
    // Only the newest entry bodies are cached in memory, so most of these entries are read from the files.
    assert_eq!(log.read(1..500, u64::MAX).unwrap(), entries(1, 1..500));
    let bytes = log.bytes();
    assert_eq!(bytes, log.bytes_up_to(499));
    let purged_bytes = log.bytes_up_to(400);
    log.purge(LogId { term: 1, node: 1, index: 400 }, ok());
    writer.step();
    assert_eq!(log.bytes(), bytes - purged_bytes);
    assert!(disk.list("log").unwrap().len() < before / 2);
    assert_eq!(log.read(400..402, 10).unwrap_err().kind(), io::ErrorKind::NotFound);
    assert_eq!(log.read(401..1000, u64::MAX).unwrap(), entries(1, 401..500));
    // These appends overwrite recycled files.
    for index in 500..600 {
        log.append(entries(1, index..index + 1), ok());
        writer.step();
    }
    drop((log, writer));
    let (log, ..) = open(&disk);
    assert_eq!(log.purged().unwrap().index, 400);
    assert_eq!(log.read(401..1000, u64::MAX).unwrap(), entries(1, 401..600));
}

#[test]
fn replacement_of_truncated_entries_survives_a_reopen() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    log.append(entries(1, 1..20), ok());
    writer.step();
    log.append(entries(1, 20..30), ok());
    log.truncate_after(Some(9), ok());
    assert!(!log.is_durable(10));
    log.append(entries(2, 10..15), ok());
    assert_eq!(log.last_id().unwrap(), LogId { term: 2, node: 1, index: 14 });
    assert!(!log.is_durable(10), "what took the place of durable entries is not durable yet");
    writer.step();
    assert!(log.is_durable(14) && !log.is_durable(15));
    drop((log, writer));
    let (log, ..) = open(&disk);
    let mut expected = entries(1, 1..10);
    expected.extend(entries(2, 10..15));
    assert_eq!(log.read(1..100, u64::MAX).unwrap(), expected);
}

#[test]
fn a_received_snapshot_replaces_the_log() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    log.append(entries(1, 1..200), ok());
    writer.step();
    let upto = LogId { term: 3, node: 2, index: 1000 };
    log.reset_to(upto, ok());
    log.append(entries(3, 1001..1003), ok());
    writer.step();
    assert_eq!((log.first_index(), log.last_id().unwrap().index), (Some(1001), 1002));
    drop((log, writer));
    let (log, ..) = open(&disk);
    assert_eq!((log.purged(), log.first_index()), (Some(upto), Some(1001)));
    assert!(log.is_durable(1002));
}

#[test]
fn a_gap_is_refused() {
    let (log, mut writer, _) = open(&MemDisk::new());
    log.append(entries(1, 1..3), ok());
    let kind = Arc::new(Mutex::new(None));
    let seen = Arc::clone(&kind);
    log.append(entries(1, 4..5), Box::new(move |outcome| *seen.lock().unwrap() = Some(outcome.unwrap_err().kind())));
    assert_eq!(*kind.lock().unwrap(), Some(io::ErrorKind::InvalidInput));
    assert_eq!(log.last_id().unwrap().index, 2);
    writer.step();
}

#[test]
fn writer_thread_writes_real_files_and_ends_with_the_last_handle() {
    let folder = tempfile::tempdir().unwrap();
    let disk: Arc<dyn Disk> = Arc::new(OsDisk::open(folder.path()).unwrap());
    assert_eq!(OsDisk::open(folder.path()).unwrap_err().kind(), io::ErrorKind::ResourceBusy);
    let (log, writer, _) = Log::open(Arc::clone(&disk), options(64 << 10, 1000)).unwrap();
    let thread = writer.spawn().unwrap();
    let (sender, receiver) = channel();
    let appender = {
        let log = log.clone();
        thread::spawn(move || {
            for index in 1..=2000 {
                log.append(entries(1, index..index + 1), send_when_done(&sender, index));
            }
        })
    };
    for index in 1..=2000 {
        assert_eq!(receiver.recv().unwrap(), index);
    }
    appender.join().unwrap();
    log.save_committed(b"the last".to_vec());
    drop(log);
    thread.join().unwrap();
    let (log, ..) = Log::open(disk, options(64 << 10, 1000)).unwrap();
    assert_eq!(log.read(1..3000, u64::MAX).unwrap(), entries(1, 1..2001));
    assert_eq!(log.committed(), Some(b"the last".to_vec()));
}

#[test]
fn another_nodes_log_is_refused() {
    let disk = MemDisk::new();
    drop(open(&disk));
    let mut foreign_options = options(4096, 1000);
    foreign_options.identity = Identity { disk_id: 4, ..IDENTITY };
    assert!(matches!(Log::open(Arc::new(disk.clone()), foreign_options), Err(Error::Foreign { .. })));
    assert!(try_open(&disk, 4096).is_ok());
}

#[test]
fn identity_round_trips_and_corruption_is_detected() {
    let disk = MemDisk::new();
    assert_eq!(Identity::load(&disk).unwrap(), None);
    IDENTITY.store(&disk).unwrap();
    assert_eq!(Identity::load(&disk).unwrap(), Some(IDENTITY));
    let len = disk.contents("node.id").unwrap().len() as u64;
    for offset in 0..len {
        let damaged = disk.fork();
        damaged.flip_bit("node.id", offset, (offset % 8) as u8);
        let found = Identity::load(&damaged);
        assert!(matches!(found, Err(Error::Damaged { .. }) | Ok(Some(IDENTITY))), "byte {offset}: {found:?}");
    }
}

#[test]
fn oversized_batch_extends_the_segment() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    for first in [1, 201, 401] {
        log.append(entries(1, first..first + 200), ok());
        writer.step();
    }
    drop((log, writer));
    let (log, ..) = open(&disk);
    assert_eq!(log.read(1..1000, u64::MAX).unwrap(), entries(1, 1..601));
}

#[test]
fn replacement_entries_are_durable_only_after_their_own_batch() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    let large = |index| Entry { id: id(1, index), body: vec![1; 3 << 20].into() };
    // These entries exceed one batch, so the truncation arrives while they are being written.
    log.append(vec![large(1), large(2), large(3)], ok());
    log.truncate_after(Some(1), ok());
    log.append(entries(2, 2..4), ok());
    assert_eq!(writer.step(), 1);
    assert!(!log.is_durable(2), "what is on the disk at 2 is another entry");
    assert_eq!(log.read(2..4, u64::MAX).unwrap(), entries(2, 2..4));
    assert_eq!(writer.step(), 2);
    assert!(log.is_durable(3));
    // The first entry was too large to stay in memory, so it is read from the file.
    assert_eq!(log.read(1..4, 1).unwrap(), [large(1)]);
}

#[test]
fn closed_and_purged_entries_are_in_no_file_even_after_recycling() {
    let disk = MemDisk::new();
    let (log, mut writer, _) = open(&disk);
    let append = |writer: &mut storage::LogWriter, indexes: std::ops::Range<u64>, text: &str| {
        for index in indexes {
            log.append(vec![Entry { id: id(1, index), body: text.repeat(20).into() }], ok());
            writer.step();
        }
    };
    let is_on_disk = |text: &str| {
        let read = |name: &String| storage::read_all(disk.read(&format!("log/{name}")).unwrap().as_ref()).unwrap();
        disk.list("log").unwrap().iter().any(|name| String::from_utf8_lossy(&read(name)).contains(text))
    };
    append(&mut writer, 0..60, "erased");
    log.purge(id(1, 59), ok());
    append(&mut writer, 60..85, "newer");
    log.close_segment(ok());
    append(&mut writer, 85..86, "newest");
    assert!(is_on_disk("newer"));
    log.purge(id(1, 84), ok());
    log.delete_spares(ok());
    while writer.step() > 0 {}
    assert_eq!(["erased", "newer", "newest"].map(is_on_disk), [false, false, true]);
    drop((log, writer));
    disk.power_loss(storage::Keep::Nothing);
    assert_eq!(open(&disk).0.read(85..86, u64::MAX).unwrap()[0].body, "newest".repeat(20));
}
