//! Writes snapshots and backups from a cheap clone of the state, and loads them again. The file format is in
//! `storage::snapshots`, and the transfer is in `peers::snapshot_stream`.

use std::io;
use std::path::Path;
use std::sync::{Arc, mpsc};
use std::time::Duration;

use storage::{Log, SnapshotHeader, SnapshotReader, SnapshotWriter, Snapshots};
use tokio::sync::oneshot;

use crate::encoding::codec;
use crate::encoding::types::{Snapshot, SnapshotMeta, from_storage, to_storage};
use crate::options::Secret;
use crate::runtime::blocking::{BlockingExecutor, run_blocking};
use crate::state::loading::load_state;
use crate::state::replica::AppliedState;

/// Precedes a picture or an archive segment in a backup. A record begins with the length of its key, which is never 0.
pub(crate) const FILE_MARKER: &[u8] = &[0];

/// A complete snapshot file.
#[derive(Clone)]
pub(crate) struct SnapshotFile(pub(crate) Arc<SnapshotReader>);

pub(crate) fn io_error(error: impl std::fmt::Display) -> io::Error {
    io::Error::other(error.to_string())
}

/// Converts a snapshot's header to openraft's metadata.
pub(crate) fn meta(header: &SnapshotHeader) -> io::Result<SnapshotMeta> {
    let last_membership = codec::decode_membership(&header.extra)?;
    Ok(SnapshotMeta { last_log_id: Some(from_storage(header.last)), last_membership })
}

pub(crate) fn to_openraft(reader: SnapshotReader) -> io::Result<Snapshot> {
    Ok(Snapshot { meta: meta(reader.header())?, snapshot: SnapshotFile(Arc::new(reader)) })
}

fn header(applied_state: &AppliedState, received: bool) -> io::Result<SnapshotHeader> {
    let last = applied_state.applied.ok_or_else(|| io_error("there is nothing to create a snapshot of"))?;
    let extra = codec::encode_membership(&applied_state.membership);
    Ok(SnapshotHeader { last: to_storage(last), digest: applied_state.state.digest(), extra, received })
}

/// Writing pauses for `PAUSE` each time it has written this many bytes, which takes less than a millisecond. A snapshot
/// is not urgent, and all nodes take theirs at about the same time, so writing one must not slow down sales.
const BURST_BYTES: usize = 64 << 10;
pub(crate) const PAUSE: Duration = Duration::from_millis(1);

fn write_records(applied_state: &AppliedState, writer: &mut SnapshotWriter, mut pause: impl FnMut()) -> io::Result<()> {
    let (mut failed, mut burst_bytes, mut buffer) = (None, 0, Vec::new());
    applied_state.state.records_by_age(&mut |key, record| {
        if failed.is_none() {
            let bytes = codec::encode_record(&mut buffer, &key, &record);
            failed = writer.write_record(bytes).err();
            burst_bytes += bytes.len();
            if burst_bytes >= BURST_BYTES {
                burst_bytes = 0;
                pause();
            }
        }
    });
    failed.map_or(Ok(()), |error| Err(io_error(error)))
}

/// Waits on this thread until the log is durable up to an index.
pub(crate) fn wait_durable(log: &Log, index: u64) -> io::Result<()> {
    let (sender, durable) = mpsc::channel();
    log.when_durable(
        index,
        Box::new(move |result| {
            // Sending cannot fail, because the receiver below waits until this callback runs or is dropped.
            sender.send(result).ok();
        }),
    );
    durable.recv().unwrap_or_else(|_| Err(io_error("the log has stopped")))
}

/// Writes a snapshot on a separate thread. The file gets its final name only once the log is durable up to the
/// snapshot's index.
pub(crate) async fn build(
    executor: &Arc<dyn BlockingExecutor>,
    snapshots: &Snapshots,
    log: &Log,
    applied_state: AppliedState,
) -> io::Result<Snapshot> {
    let no_thread = || io_error("cannot start a thread");
    let index = applied_state.index();
    let header = header(&applied_state, false)?;
    let meta = meta(&header)?;
    let (store, pacing) = (snapshots.clone(), Arc::clone(executor));
    let written = run_blocking(executor, "snapshot-make", move || {
        let mut writer = store.begin(header).map_err(io_error)?;
        write_records(&applied_state, &mut writer, || pacing.pause(PAUSE)).map(|()| writer)
    });
    let mut writer = written.await.ok_or_else(no_thread)??;
    let newest = loop {
        let (snapshots, durable) = (snapshots.clone(), log.clone());
        let finished = run_blocking(executor, "snapshot-name", move || {
            let finished = writer.finish(|index| durable.is_durable(index)).map_err(io_error)?;
            let newest = if finished { snapshots.newest().map_err(io_error)? } else { None };
            io::Result::Ok((writer, finished, newest))
        });
        let (unfinished_writer, finished, newest) = finished.await.ok_or_else(no_thread)??;
        if finished {
            break newest;
        }
        writer = unfinished_writer;
        let (sender, durable) = oneshot::channel();
        log.when_durable(index, Box::new(move |result| drop(sender.send(result))));
        durable.await.unwrap_or_else(|_| Err(io_error("the log has stopped")))?;
    };
    let built = to_openraft(newest.ok_or_else(|| io_error("the new snapshot has disappeared"))?)?;
    if built.meta.last_log_id < meta.last_log_id {
        return Err(io_error("cannot read the new snapshot"));
    }
    Ok(built)
}

/// Loads a snapshot and verifies its digest. Blocks.
pub(crate) fn load(reader: &SnapshotReader) -> io::Result<AppliedState> {
    let applied_state = load_records(reader)?;
    if applied_state.state.digest() == reader.header().digest {
        Ok(applied_state)
    } else {
        Err(io_error("the state that was read back has a different digest from the one that was written"))
    }
}

fn load_records(reader: &SnapshotReader) -> io::Result<AppliedState> {
    let state = load_state(|load| {
        reader.for_each(|bytes| {
            if !bytes.starts_with(FILE_MARKER) {
                load(codec::decode_record(bytes));
            }
        })
    })?;
    let meta = meta(reader.header())?;
    Ok(AppliedState { state, applied: meta.last_log_id, membership: meta.last_membership })
}

/// Writes the records of a backup to a file. Blocks.
pub(crate) fn begin_backup(
    applied_state: &AppliedState,
    file: &Path,
    secret: Option<&Secret>,
    pause: impl FnMut(),
) -> io::Result<SnapshotWriter> {
    let header = header(applied_state, true)?;
    let mut writer = storage::snapshots::create_file(file, header, secret.map(Secret::bytes)).map_err(io_error)?;
    write_records(applied_state, &mut writer, pause).map(|()| writer)
}

pub(crate) fn finish_backup(mut writer: SnapshotWriter) -> io::Result<()> {
    // Applied entries are committed, so a backup need not wait for the log.
    let finished = writer.finish(|_| true).map_err(io_error)?;
    if finished { Ok(()) } else { Err(io_error("cannot finish the backup")) }
}

/// Writes the snapshot that a restored node starts from. Blocks.
pub(crate) fn write_restored(snapshots: &Snapshots, applied_state: &AppliedState) -> io::Result<()> {
    let mut writer = snapshots.begin(header(applied_state, true)?).map_err(io_error)?;
    write_records(applied_state, &mut writer, || {})?;
    let finished = writer.finish(|_| true).map_err(io_error)?;
    if finished { Ok(()) } else { Err(io_error("cannot finish the snapshot")) }
}
