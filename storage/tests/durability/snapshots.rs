//! Tests snapshot files: atomic writes, checksums, fallback to the older snapshot, and resumable transfers.

use std::fs::{self, File, Permissions};
use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;

use storage::{Disk, Error, Keep, MemDisk, SnapshotHeader, SnapshotReader, Snapshots, snapshots};

use crate::rig::id;

pub(crate) fn header(index: u64) -> SnapshotHeader {
    let extra = vec![7; 30];
    SnapshotHeader { last: id(3, index), digest: u128::from(index) << 70 | 5, extra, received: false }
}

fn records(index: u64) -> Vec<Vec<u8>> {
    (0..20).map(|number| vec![(number + index) as u8; (number * 37) as usize]).collect()
}

fn open(disk: &MemDisk) -> Snapshots {
    Snapshots::open(Arc::new(disk.clone())).unwrap()
}

/// Writes a snapshot whose records are derived from the header's last index.
fn write_snapshot(snapshots: &Snapshots, header: SnapshotHeader) -> Result<(), Error> {
    let index = header.last.index;
    let mut writer = snapshots.begin(header)?;
    for record in records(index) {
        writer.write_record(&record)?;
    }
    assert!(writer.finish(|_| true)?);
    Ok(())
}

fn read(reader: &SnapshotReader) -> Result<Vec<Vec<u8>>, Error> {
    let mut found = Vec::new();
    reader.for_each(|record| found.push(record.to_vec()))?;
    Ok(found)
}

fn newest_index(disk: &MemDisk) -> Option<u64> {
    let newest = open(disk).newest().unwrap()?;
    assert_eq!(read(&newest).unwrap(), records(newest.header().last.index));
    Some(newest.header().last.index)
}

#[test]
fn records_of_any_size_are_read_back_in_order() {
    let disk = MemDisk::new();
    let snapshots = open(&disk);
    let mut writer = snapshots.begin(header(9)).unwrap();
    let sizes = [0, 1, 5, 300_000, 10, 256 << 10, 2 << 20, 0];
    for size in sizes {
        writer.write_record(&vec![3; size]).unwrap();
    }
    assert!(writer.finish(|index| index == 9).unwrap());
    let reader = open(&disk).newest().unwrap().unwrap();
    assert_eq!(reader.header(), &header(9));
    assert_eq!(read(&reader).unwrap().iter().map(Vec::len).collect::<Vec<_>>(), sizes);
    assert!(reader.len() < 100_000, "compressed");
}

#[test]
fn local_snapshot_counts_only_once_the_log_is_durable_up_to_it() {
    let disk = MemDisk::new();
    let snapshots = open(&disk);
    let mut writer = snapshots.begin(header(9)).unwrap();
    writer.write_record(b"one").unwrap();
    assert!(!writer.finish(|_| false).unwrap());
    assert!(snapshots.newest().unwrap().is_none());
    assert!(writer.finish(|_| true).unwrap());
    assert_eq!(snapshots.newest().unwrap().unwrap().header().last.index, 9);
    let mut writer = snapshots.begin(header(12)).unwrap();
    assert!(!writer.finish(|_| false).unwrap());
    drop(writer);
    assert_eq!(disk.list("snapshots").unwrap().len(), 1);
}

#[test]
fn two_snapshots_are_kept_and_the_older_one_is_the_fallback() {
    let disk = MemDisk::new();
    let snapshots = open(&disk);
    for index in [10, 20, 30] {
        write_snapshot(&snapshots, header(index)).unwrap();
    }
    let names = disk.list("snapshots").unwrap();
    assert_eq!(names.len(), 2);
    let newest = format!("snapshots/{}", names[1]);
    let len = disk.contents(&newest).unwrap().len();
    for offset in 0..len {
        let disk = disk.fork();
        disk.flip_bit(&newest, offset as u64, (offset % 8) as u8);
        assert_eq!(newest_index(&disk), Some(20), "byte {offset}");
    }
    let bytes = disk.contents(&newest).unwrap();
    for end in 0..len {
        let disk = disk.fork();
        disk.set_contents(&newest, &bytes[..end]);
        assert_eq!(newest_index(&disk), Some(20), "cut at {end}");
    }
    // When the next snapshot is written, the damaged one is deleted instead of the older, intact one.
    disk.flip_bit(&newest, 100, 0);
    let snapshots = open(&disk);
    assert_eq!(snapshots.newest().unwrap().unwrap().header().last.index, 20);
    write_snapshot(&snapshots, header(40)).unwrap();
    let left: Vec<_> = disk.list("snapshots").unwrap();
    assert!(left[0].contains("0020-") && left[1].contains("0040-") && left.len() == 2, "{left:?}");
}

/// If the snapshot were skipped, a downgraded binary would use the older snapshot and consider its log damaged.
#[test]
fn snapshot_in_a_newer_format_is_an_error_and_not_skipped() {
    let disk = MemDisk::new();
    for index in [10, 20] {
        write_snapshot(&open(&disk), header(index)).unwrap();
    }
    let newest = format!("snapshots/{}", disk.list("snapshots").unwrap()[1]);
    let mut bytes = disk.contents(&newest).unwrap();
    // After the preamble come the header's length, its format, its other fields, and a checksum of all these.
    let length = 4 + u32::from_le_bytes(bytes[16..20].try_into().unwrap()) as usize;
    assert_eq!(bytes[20..24], 1_u32.to_le_bytes());
    bytes[20..24].copy_from_slice(&2_u32.to_le_bytes());
    let checksum = crc32fast::hash(&bytes[16..16 + length]);
    bytes[16 + length..20 + length].copy_from_slice(&checksum.to_le_bytes());
    disk.set_contents(&newest, &bytes);
    let message = open(&disk).newest().err().unwrap().to_string();
    assert!(message.contains("has format 2, but this version reads only formats up to 1"), "{message}");
}

#[test]
fn power_loss_at_any_step_leaves_the_old_or_the_new_snapshot() {
    let base = MemDisk::new();
    for index in [10, 20] {
        write_snapshot(&open(&base), header(index)).unwrap();
    }
    let steps = {
        let disk = base.fork();
        let before = disk.operations();
        write_snapshot(&open(&disk), header(30)).unwrap();
        disk.operations() - before
    };
    assert!(steps > 6);
    for step in 0..=steps {
        let disk = base.fork();
        let snapshots = open(&disk);
        disk.fail_after(step, ErrorKind::Other, true);
        let written = write_snapshot(&snapshots, header(30)).is_ok();
        let keeps = [Keep::Nothing, Keep::Everything].into_iter().chain((1..20).map(Keep::Random)).map(Some);
        for keep in keeps.chain([None]) {
            let disk = disk.fork();
            // `None` only kills the process. The power is cut after the next process has seen the snapshot.
            keep.map_or_else(|| disk.kill(), |keep| disk.power_loss(keep));
            let found = newest_index(&disk);
            assert!(
                found == Some(30) || (!written && found == Some(20)),
                "step {step}, {keep:?}: {found:?}, made {written}"
            );
            disk.power_loss(Keep::Nothing);
            assert_eq!(newest_index(&disk), found, "what was found once stays");
        }
    }
}

#[test]
fn transfer_resumes_and_the_snapshot_is_marked_as_received() {
    let (sender, receiver) = (MemDisk::new(), MemDisk::new());
    write_snapshot(&open(&sender), header(50)).unwrap();
    let source = open(&sender).newest().unwrap().unwrap();
    let (snapshots, len) = (open(&receiver), source.len());
    snapshots.receive("stale-1", 5).unwrap().write_raw(0, b"abc").unwrap();
    let mut writer = snapshots.receive(&source.id(), len).unwrap();
    writer.write_raw(0, &source.read_raw(0, 100).unwrap()).unwrap();
    assert!(writer.write_raw(0, b"again").is_err() && writer.write_raw(200, b"gap").is_err());
    drop(writer);
    assert!(snapshots.newest().unwrap().is_none());
    // A new process resumes the transfer.
    let snapshots = open(&receiver);
    let mut writer = snapshots.receive(&source.id(), len).unwrap();
    assert_eq!(writer.received_bytes(), 100);
    while writer.received_bytes() < len {
        writer.write_raw(writer.received_bytes(), &source.read_raw(writer.received_bytes(), 333).unwrap()).unwrap();
    }
    let reader = writer.finish().unwrap();
    assert_eq!(reader.header(), &SnapshotHeader { received: true, ..header(50) });
    assert_eq!(read(&reader).unwrap(), records(50));
    assert_eq!(open(&receiver).newest().unwrap().unwrap().header(), reader.header());
    assert_eq!(receiver.list("snapshots").unwrap().len(), 1, "no parts are left");
    // The id is unchanged, so the snapshot can be sent on to another node.
    assert_eq!(reader.id(), source.id());
}

#[test]
fn a_wipe_deletes_an_abandoned_transfer_but_not_one_that_is_under_way() {
    let (sender, receiver) = (MemDisk::new(), MemDisk::new());
    write_snapshot(&open(&sender), header(50)).unwrap();
    let (source, snapshots) = (open(&sender).newest().unwrap().unwrap(), open(&receiver));
    snapshots.receive("abandoned-1", 5).unwrap().write_raw(0, b"abc").unwrap();
    snapshots.remove_before(10).unwrap();
    assert_eq!(receiver.list("snapshots").unwrap(), [""; 0]);

    let mut writer = snapshots.receive(&source.id(), source.len()).unwrap();
    writer.write_raw(0, &source.read_raw(0, usize::MAX).unwrap()).unwrap();
    snapshots.remove_before(10).unwrap();
    assert_eq!(read(&writer.finish().unwrap()).unwrap(), records(50));
}

#[test]
fn corrupt_transfer_is_rejected_and_restarted() {
    let (sender, receiver) = (MemDisk::new(), MemDisk::new());
    write_snapshot(&open(&sender), header(50)).unwrap();
    let source = open(&sender).newest().unwrap().unwrap();
    let snapshots = open(&receiver);
    let mut bytes = source.read_raw(0, usize::MAX).unwrap();
    bytes[200] ^= 1;
    let mut writer = snapshots.receive(&source.id(), source.len()).unwrap();
    writer.write_raw(0, &bytes).unwrap();
    assert!(matches!(writer.finish(), Err(Error::Damaged { .. })));
    assert!(snapshots.newest().unwrap().is_none());
    assert_eq!(snapshots.receive(&source.id(), source.len()).unwrap().received_bytes(), 0);
    assert!(snapshots.receive("../node", 5).is_err());
}

#[test]
fn backup_can_be_written_to_any_path() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("backup.usher");
    let mut writer = snapshots::create_file(&path, header(7), None).unwrap();
    for record in records(7) {
        writer.write_record(&record).unwrap();
    }
    assert!(!path.exists());
    assert!(writer.finish(|_| true).unwrap());
    let reader = snapshots::open_file(&path).unwrap();
    assert_eq!((reader.header(), read(&reader).unwrap()), (&header(7), records(7)));
    let mut bytes = fs::read(&path).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 4;
    fs::write(&path, bytes).unwrap();
    assert!(matches!(snapshots::open_file(&path), Err(Error::Damaged { .. })));
}

#[test]
fn an_encrypted_backup_is_verified_without_its_secret_and_read_only_with_it() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("backup.usher");
    let all = [b"Ada Quillfeather".to_vec(), vec![1; 300_000], vec![2; 300_000]];
    let mut writer = snapshots::create_file(&path, header(7), Some(b"right")).unwrap();
    for record in &all {
        writer.write_record(record).unwrap();
    }
    assert!(writer.finish(|_| true).unwrap());
    let bytes = fs::read(&path).unwrap();
    assert!(!String::from_utf8_lossy(&bytes).contains("Quill") && bytes.len() < 10_000, "{} bytes", bytes.len());

    let reader = snapshots::open_file(&path).unwrap();
    assert_eq!((reader.header(), reader.is_encrypted()), (&header(7), true));
    assert!(matches!(read(&reader), Err(Error::Encrypted { .. })));
    assert!(matches!(read(&reader.clone().with_secrets(&[b"wrong"])), Err(Error::Encrypted { .. })));
    assert_eq!(read(&reader.with_secrets(&[b"wrong", b"right"])).unwrap(), all);

    let mut received = open(&MemDisk::new()).receive("7-3", bytes.len() as u64).unwrap();
    received.write_raw(0, &bytes).unwrap();
    assert!(matches!(received.finish(), Err(Error::Format { .. })), "a node could not start from it");
}

/// The manual tells operators to store a backup with mode 400. Root can write to any file, so the reading thread drops
/// its capabilities.
#[test]
fn read_only_backup_can_be_opened() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("usher.backup");
    let mut writer = snapshots::create_file(&path, header(9), None).unwrap();
    for record in records(9) {
        writer.write_record(&record).unwrap();
    }
    assert!(writer.finish(|_| true).unwrap());
    fs::set_permissions(&path, Permissions::from_mode(0o400)).unwrap();
    let reading = std::thread::spawn(move || {
        #[cfg(target_os = "linux")]
        {
            use rustix::thread::{CapabilitySet, CapabilitySets, capabilities, set_capabilities};
            let rights = capabilities(None).unwrap();
            set_capabilities(None, CapabilitySets { effective: CapabilitySet::empty(), ..rights }).unwrap();
        }
        assert_eq!(File::options().write(true).open(&path).unwrap_err().kind(), ErrorKind::PermissionDenied);
        read(&snapshots::open_file(&path).unwrap()).unwrap()
    });
    assert_eq!(reading.join().unwrap(), records(9));
}
