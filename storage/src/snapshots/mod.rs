//! Snapshot files, which allow the log to be purged. Backups use the same format. The records in them are opaque here.
//!
//! Step 6 of the crash-safety argument: a file gets a snapshot's name only when the file is complete and durable and,
//! for a snapshot that this node made itself, when the log is durable up to the snapshot's index. So a snapshot beyond
//! the end of the log was either received just before a crash, or proves that the log lost its tail.

mod file;
mod receive;

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

pub use file::{RECORD_BYTES_MAX, SnapshotReader, SnapshotWriter};
pub use receive::ReceiveWriter;

use crate::disk::{Disk, OsDisk};
use crate::error::Error;
use crate::log::LogId;

const FOLDER: &str = "snapshots";
/// How many snapshots are kept: the newest, and one to fall back to.
const SNAPSHOTS_KEPT: usize = 2;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SnapshotHeader {
    /// The last entry that the snapshot includes.
    pub last: LogId,
    /// The digest of the state, which the caller compares after loading the records.
    pub digest: u128,
    /// Opaque data of the caller, such as the membership. At most 1 MiB.
    pub extra: Vec<u8>,
    /// Whether the snapshot came from a peer or is a backup. The log may then end before the snapshot's last entry.
    pub received: bool,
}

/// The folder of snapshots; clones share it.
#[derive(Clone)]
pub struct Snapshots {
    disk: Arc<dyn Disk>,
    verified: Arc<Mutex<VerifiedFiles>>,
    /// Held while files are listed and deleted. Has the path of the partial file that is being received, which is kept.
    deletion: Arc<Mutex<Weak<String>>>,
}

/// The results of verifying files, so that this process verifies each only once.
#[derive(Default)]
struct VerifiedFiles {
    good: BTreeSet<String>,
    bad: BTreeSet<String>,
}

impl Snapshots {
    /// Opens the folder and deletes temporary files.
    pub fn open(disk: Arc<dyn Disk>) -> Result<Self, Error> {
        disk.create_folder(FOLDER)?;
        // A killed process may have left a snapshot's name unsynced. That name must not vanish after the log has been
        // purged up to the snapshot.
        disk.sync_folder(FOLDER)?;
        for name in disk.list(FOLDER)? {
            if is_temporary(&name) {
                disk.remove(&path(&name))?;
            }
        }
        Ok(Self { disk, verified: Arc::default(), deletion: Arc::default() })
    }

    fn verified(&self) -> MutexGuard<'_, VerifiedFiles> {
        self.verified.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn lock_deletion(&self) -> MutexGuard<'_, Weak<String>> {
        self.deletion.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts writing a snapshot. The snapshot is valid once [`SnapshotWriter::finish`] has returned `true`.
    pub fn begin(&self, header: SnapshotHeader) -> Result<SnapshotWriter, Error> {
        let name = name_of(header.last);
        let temp_name = format!("{name}.tmp");
        SnapshotWriter::create(
            Arc::clone(&self.disk),
            &path(&temp_name),
            &path(&name),
            header,
            Some(self.clone()),
            None,
        )
    }

    /// The newest intact snapshot. Damaged ones are skipped with a warning, and `start` decides from the log's purge
    /// position whether an older one is still usable. A snapshot in a newer format is an error; skipping it would make
    /// the node report its log as damaged.
    pub fn newest(&self) -> Result<Option<SnapshotReader>, Error> {
        for name in self.names()? {
            let checked = {
                let verified = self.verified();
                if verified.bad.contains(&name) {
                    continue;
                }
                verified.good.contains(&name)
            };
            match SnapshotReader::open(self.disk.as_ref(), &path(&name), !checked) {
                Ok(reader) => {
                    self.verified().good.insert(name);
                    return Ok(Some(reader));
                }
                // The file may have been deleted meanwhile in favour of a newer one.
                Err(Error::Io(error)) if error.kind() == io::ErrorKind::NotFound => {}
                Err(error @ (Error::Io(_) | Error::Format { .. })) => return Err(error),
                Err(error) => {
                    tracing::warn!(%error, "ignoring a snapshot");
                    self.verified().bad.insert(name);
                }
            }
        }
        Ok(None)
    }

    /// Starts or resumes receiving the peer's snapshot `id` (see [`SnapshotReader::id`]) of `len` bytes. Deletes the
    /// partial files of other snapshots.
    pub fn receive(&self, id: &str, len: u64) -> Result<ReceiveWriter, Error> {
        ReceiveWriter::open(self.clone(), id, len)
    }

    /// Deletes the snapshots that end before a log index, and what is left of interrupted transfers. The caller has an
    /// intact snapshot that reaches that index.
    pub fn remove_before(&self, index: u64) -> Result<(), Error> {
        let first_kept = name_of(LogId { index, ..LogId::default() });
        let receiving = self.lock_deletion();
        let is_abandoned = |name: &str| is_partial(name) && receiving.upgrade().is_none_or(|open| *open != path(name));
        for name in self.disk.list(FOLDER)? {
            if is_abandoned(&name) || (is_snapshot(&name) && name < first_kept) {
                self.disk.remove(&path(&name))?;
                let mut verified = self.verified();
                verified.good.remove(&name);
                verified.bad.remove(&name);
            }
        }
        Ok(self.disk.sync_folder(FOLDER)?)
    }

    /// The names of the complete snapshots, newest first.
    fn names(&self) -> Result<Vec<String>, Error> {
        let mut names = self.disk.list(FOLDER)?;
        names.retain(|name| is_snapshot(name));
        names.sort_by(|a, b| b.cmp(a));
        Ok(names)
    }

    /// Called after a complete, durable file has been renamed to `name`. Syncs the folder and deletes older snapshots.
    fn commit_rename(&self, name: &str) -> Result<(), Error> {
        // The log may be purged up to the snapshot only after this sync.
        self.disk.sync_folder(FOLDER)?;
        {
            let mut verified = self.verified();
            verified.bad.remove(name);
            verified.good.insert(name.to_owned());
        }
        let _deletion = self.lock_deletion();
        let mut kept = 0;
        for old in self.names()? {
            let bad = self.verified().bad.contains(&old);
            if old == name || (!bad && kept < SNAPSHOTS_KEPT) {
                kept += 1;
            } else {
                self.disk.remove(&path(&old))?;
                let mut verified = self.verified();
                verified.good.remove(&old);
                verified.bad.remove(&old);
            }
        }
        Ok(())
    }
}

fn path(name: &str) -> String {
    format!("{FOLDER}/{name}")
}

/// Names sort by index first, then by term.
fn name_of(last: LogId) -> String {
    format!("{:020}-{:020}-{:020}.snap", last.index, last.term, last.node)
}

fn is_snapshot(name: &str) -> bool {
    Path::new(name).extension().is_some_and(|extension| extension == "snap")
}

fn is_temporary(name: &str) -> bool {
    Path::new(name).extension().is_some_and(|extension| extension == "tmp")
}

fn is_partial(name: &str) -> bool {
    Path::new(name).extension().is_some_and(|extension| extension == "part")
}

/// Splits an operating system path into its folder and its file name.
fn split_path(path: &Path) -> Result<(OsDisk, String), Error> {
    let name = path.file_name().and_then(|name| name.to_str());
    let name = name.ok_or_else(|| io::Error::new(io::ErrorKind::InvalidInput, "the path names no file"))?;
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    Ok((OsDisk::unlocked(folder), name.to_owned()))
}

/// Opens and verifies a snapshot file at any path, such as a backup.
pub fn open_file(path: &Path) -> Result<SnapshotReader, Error> {
    let (disk, name) = split_path(path)?;
    SnapshotReader::open_up_to(&disk, &name, true, file::ENCRYPTED_FORMAT)
}

/// Starts writing a snapshot file at any path, such as a backup. The file appears under its name once it is finished.
/// With a secret, it is encrypted.
pub fn create_file(path: &Path, header: SnapshotHeader, secret: Option<&[u8]>) -> Result<SnapshotWriter, Error> {
    let (disk, name) = split_path(path)?;
    SnapshotWriter::create(Arc::new(disk), &format!("{name}.tmp"), &name, header, None, secret)
}
