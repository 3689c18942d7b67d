//! A backup in one file: an encrypted snapshot whose records are followed by the archive and the pictures.

use std::io;
use std::path::Path;
use std::sync::Arc;

use booking::State;
use storage::{Disk, FREE_BYTES_MIN, FileHash, Files, SnapshotReader};

use crate::cluster::Cluster;
use crate::error::Error;
use crate::options::Secret;
use crate::runtime::blocking::run_blocking;
use crate::state::replica::AppliedState;
use crate::state::snapshot::{self, FILE_MARKER, io_error};

/// How many of the files that a state references are lacking.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MissingFiles {
    pub segments: usize,
    pub pictures: usize,
}

impl MissingFiles {
    pub fn count(state: &State, missing: &[FileHash]) -> Self {
        let segments = missing.iter().filter(|hash| state.archive_files().contains(hash)).count();
        Self { segments, pictures: missing.len() - segments }
    }
}

/// Writes a backup, and returns the files that it lacks because `files` does. Blocks.
pub(crate) fn write(state: &AppliedState, files: &Files, file: &Path, secret: &Secret) -> io::Result<Vec<FileHash>> {
    let (mut writer, mut missing) = (snapshot::begin_backup(state, file, Some(secret), || {})?, Vec::new());
    for hash in state.state.files() {
        match files.get(&hash) {
            Ok(Some(bytes)) => writer.write_record(&[FILE_MARKER, &bytes].concat()).map_err(io_error)?,
            Ok(None) | Err(_) => missing.push(hash),
        }
    }
    snapshot::finish_backup(writer).map(|()| missing)
}

/// Stores the archive and the pictures of a backup on a disk. Blocks.
pub fn unpack_files(backup: &SnapshotReader, disk: &Arc<dyn Disk>) -> io::Result<()> {
    let (files, mut stored) = (Files::open(Arc::clone(disk)).map_err(io_error)?, Ok(()));
    let read = backup.for_each(|bytes| {
        if let (Ok(()), Some(file)) = (&stored, bytes.strip_prefix(FILE_MARKER)) {
            stored = files.put(file).map(drop);
        }
    });
    read.and(stored).map_err(io_error)
}

/// A backup is written beside the log, and its files must not take the log's room.
fn check_room(state: &State, disk: &dyn Disk) -> io::Result<()> {
    let pictures = state.images().flat_map(|image| image.files.iter().chain(image.transparent.iter()));
    let bytes = state.archive_bytes() + pictures.map(|file| u64::from(file.bytes)).sum::<u64>();
    let fits = bytes == 0 || disk.free_bytes()? >= bytes + FREE_BYTES_MIN;
    if fits { Ok(()) } else { Err(rustix::io::Errno::NOSPC.into()) }
}

impl Cluster {
    /// Writes a backup of the state at the applied index, encrypted with this node's newest secret. Returns that index,
    /// and what no node has sent. The file gets its final name only when it is complete.
    pub async fn backup(&self, file: &Path) -> Result<(u64, MissingFiles), Error> {
        let node = self.node();
        let _kept = node.file_uses.keep_all().await;
        let (applied_state, files) = (node.replica.current(), node.files()?);
        check_room(&applied_state.state, node.deps.disk.as_ref())?;
        let attempt = async || {
            let (state, files) = (applied_state.clone(), files.clone());
            let (file, secret) = (file.to_owned(), node.options.secret.clone());
            let written = run_blocking(&node.deps.executor, "backup", move || write(&state, &files, &file, &secret));
            let no_thread = || Error::Io("cannot start a thread for the backup".to_owned());
            Ok::<_, Error>(written.await.ok_or_else(no_thread)??)
        };
        let (mut missing, mut is_any_repaired) = (attempt().await?, false);
        for hash in &missing {
            // Reading repairs this node's copy.
            is_any_repaired |= matches!(node.read_file(*hash).await, Ok(Some(_)));
        }
        if is_any_repaired {
            std::fs::remove_file(file)?;
            missing = attempt().await?;
        }
        if !missing.is_empty() {
            // A cluster that has lost a file needs its backups all the more.
            tracing::warn!(count = missing.len(), "the backup lacks files that no node has sent");
        }
        Ok((applied_state.index(), MissingFiles::count(&applied_state.state, &missing)))
    }
}
