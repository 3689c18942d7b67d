//! Snapshots of the state: made from a cheap copy on a thread of their own, read back into a state. Not the file format
//! (`storage::snapshots`), nor how they travel (`peers::snapshot_stream`).

use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc;
use std::time::Duration;

use booking::Loader;
use storage::{Log, SnapshotHeader, SnapshotReader, SnapshotWriter, Snapshots};
use tokio::sync::oneshot;

use crate::codec;
use crate::replica::Held;
use crate::types::{Snapshot, SnapshotMeta, from_storage, to_storage};
use crate::work::{Work, on_thread};

/// A whole snapshot's file.
#[derive(Clone)]
pub(crate) struct SnapshotFile(pub(crate) Arc<SnapshotReader>);

pub(crate) fn other(error: impl std::fmt::Display) -> io::Error {
    io::Error::other(error.to_string())
}

/// What openraft wants to know of a snapshot.
pub(crate) fn meta(header: &SnapshotHeader) -> io::Result<SnapshotMeta> {
    let last_membership = codec::decode_membership(&header.extra)?;
    Ok(SnapshotMeta { last_log_id: Some(from_storage(header.last)), last_membership })
}

/// A snapshot as openraft takes it.
pub(crate) fn offered(reader: SnapshotReader) -> io::Result<Snapshot> {
    Ok(Snapshot { meta: meta(reader.header())?, snapshot: SnapshotFile(Arc::new(reader)) })
}

fn header(held: &Held, received: bool) -> io::Result<SnapshotHeader> {
    let last = held.applied.ok_or_else(|| other("there is nothing to create a snapshot of"))?;
    let extra = codec::encode_membership(&held.membership);
    Ok(SnapshotHeader { last: to_storage(last), digest: held.state.digest(), extra, received })
}

/// Bytes of records that are written at a stretch, less than a millisecond's work; and the pause after them. A snapshot is
/// in no hurry, and all nodes come to make theirs at about the same time: whoever buys meanwhile must not wait for it.
const STRETCH_BYTES: usize = 64 << 10;
const PAUSE: Duration = Duration::from_millis(1);

fn write_records(held: &Held, writer: &mut SnapshotWriter, mut pause: impl FnMut()) -> io::Result<()> {
    let (mut failed, mut stretch, mut buffer) = (None, 0, Vec::new());
    held.state.records_by_age(&mut |key, record| {
        if failed.is_none() {
            let bytes = codec::encode_record(&mut buffer, &key, &record);
            failed = writer.write_record(bytes).err();
            stretch += bytes.len();
            if stretch >= STRETCH_BYTES {
                stretch = 0;
                pause();
            }
        }
    });
    failed.map_or(Ok(()), |error| Err(other(error)))
}

/// Waits on this thread until the log is durable up to an index.
pub(crate) fn wait_durable(log: &Log, index: u64) -> io::Result<()> {
    let (sender, durable) = mpsc::channel();
    log.when_durable(
        index,
        Box::new(move |result| {
            // The waiter waits as long as the log lives.
            sender.send(result).ok();
        }),
    );
    durable.recv().unwrap_or_else(|_| Err(other("the log has stopped")))
}

/// Makes a snapshot; it counts once the log is durable up to it.
pub(crate) async fn make(work: &Arc<dyn Work>, snapshots: &Snapshots, log: &Log, held: Held) -> io::Result<Snapshot> {
    let gone = || other("cannot start a thread");
    let index = held.index();
    let header = header(&held, false)?;
    let meta = meta(&header)?;
    let (begun, pacing) = (snapshots.clone(), Arc::clone(work));
    let written = on_thread(work, "snapshot-make", move || {
        let mut writer = begun.begin(header).map_err(other)?;
        write_records(&held, &mut writer, || pacing.pause(PAUSE)).map(|()| writer)
    });
    let mut writer = written.await.ok_or_else(gone)??;
    let newest = loop {
        let (snapshots, durable) = (snapshots.clone(), log.clone());
        let named = on_thread(work, "snapshot-name", move || {
            let named = writer.finish(|index| durable.is_durable(index)).map_err(other)?;
            let newest = if named { snapshots.newest().map_err(other)? } else { None };
            io::Result::Ok((writer, named, newest))
        });
        let (again, named, newest) = named.await.ok_or_else(gone)??;
        if named {
            break newest;
        }
        writer = again;
        let (sender, durable) = oneshot::channel();
        log.when_durable(index, Box::new(move |result| drop(sender.send(result))));
        durable.await.unwrap_or_else(|_| Err(other("the log has stopped")))?;
    };
    let made = offered(newest.ok_or_else(|| other("the new snapshot has disappeared"))?)?;
    if made.meta.last_log_id < meta.last_log_id {
        return Err(other("cannot read the new snapshot"));
    }
    Ok(made)
}

/// Reads a snapshot into a state and compares its digest. Blocks.
pub(crate) fn load(reader: &SnapshotReader) -> io::Result<Held> {
    let held = load_with(reader, |_| {})?;
    if held.state.digest() == reader.header().digest {
        Ok(held)
    } else {
        Err(other("the state that was read back has a different digest from the one that was written"))
    }
}

fn load_with(reader: &SnapshotReader, adjust: impl FnOnce(&mut Loader)) -> io::Result<Held> {
    let mut loader = Loader::new();
    let mut wrong = None;
    reader
        .for_each(|bytes| {
            if wrong.is_none() {
                wrong = match codec::decode_record(bytes) {
                    Ok((key, record)) => loader.put(key, record).err(),
                    Err(unreadable) => Some(unreadable.to_string()),
                };
            }
        })
        .map_err(other)?;
    if let Some(wrong) = wrong {
        return Err(other(wrong));
    }
    adjust(&mut loader);
    let state = loader.finish().map_err(other)?;
    let meta = meta(reader.header())?;
    Ok(Held { state, applied: meta.last_log_id, membership: meta.last_membership })
}

/// Reads a backup into a state of a new epoch.
pub(crate) fn load_backup(file: &Path) -> io::Result<Held> {
    let reader = storage::snapshots::open_file(file).map_err(other)?;
    // Once as it was written, to compare its digest: the epoch is part of that.
    load(&reader)?;
    load_with(&reader, Loader::new_epoch)
}

/// Writes a backup to a file. Blocks.
pub(crate) fn write_backup(held: &Held, file: &Path) -> io::Result<()> {
    let mut writer = storage::snapshots::create_file(file, header(held, true)?).map_err(other)?;
    write_records(held, &mut writer, || {})?;
    // What is applied is committed: a backup waits for no log.
    let finished = writer.finish(|_| true).map_err(other)?;
    if finished { Ok(()) } else { Err(other("cannot finish the backup")) }
}

/// Writes the snapshot that a restored node starts from. Blocks.
pub(crate) fn write_restored(snapshots: &Snapshots, held: &Held) -> io::Result<()> {
    let mut writer = snapshots.begin(header(held, true)?).map_err(other)?;
    write_records(held, &mut writer, || {})?;
    let finished = writer.finish(|_| true).map_err(other)?;
    if finished { Ok(()) } else { Err(other("cannot finish the snapshot")) }
}
