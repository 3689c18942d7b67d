//! Content-addressed files, such as pictures, stored outside the log and named by their SHA-256. A file is either
//! complete and durable under its name, or absent. Replication between nodes is in `raft`.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use sha2::{Digest, Sha256};

use crate::disk::{Disk, DiskFile, read_all};
use crate::error::Error;

/// Larger files are rejected. A picture about 2,000 pixels wide takes a tenth of this size.
pub const FILE_BYTES_MAX: usize = 4 << 20;
/// Storing a file fails if less disk space than this would remain, so that there is always room for the log.
pub const FREE_BYTES_MIN: u64 = 256 << 20;

const FOLDER: &str = "files";
/// The name prefix of files that are still being written. No hexadecimal hash starts with it.
const TEMP_PREFIX: &str = "new-";

/// The SHA-256 of a file's bytes.
pub type FileHash = [u8; 32];

/// The hash under which these bytes are stored.
pub fn file_hash(bytes: &[u8]) -> FileHash {
    Sha256::digest(bytes).into()
}

pub fn file_name(hash: &FileHash) -> String {
    hex::encode(hash)
}

/// Parses a file name as a hash. Only lower case is accepted, because the store writes no other names.
fn parse(name: &str) -> Option<FileHash> {
    hex::FromHex::from_hex(name).ok().filter(|_| !name.contains(char::is_uppercase))
}

/// Reads the files of a data folder without locking it, which a running node may have done.
fn is_sound(data_dir: &Path, hash: &FileHash) -> io::Result<bool> {
    Ok(file_hash(&std::fs::read(data_dir.join(path(hash)))?) == *hash)
}

pub fn has_sound_file(data_dir: &Path, hash: &FileHash) -> bool {
    is_sound(data_dir, hash).unwrap_or(false)
}

/// Returns how many files a data folder has, and those that do not match their hash.
pub fn check_files(data_dir: &Path) -> io::Result<(usize, Vec<FileHash>)> {
    let (mut count, mut damaged) = (0, Vec::new());
    for entry in std::fs::read_dir(data_dir.join(FOLDER))? {
        let Some(hash) = entry?.file_name().to_str().and_then(parse) else { continue };
        match is_sound(data_dir, &hash) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => continue,
            Err(error) if error.kind() == io::ErrorKind::PermissionDenied => return Err(error),
            Err(_) | Ok(false) => damaged.push(hash),
            Ok(true) => {}
        }
        count += 1;
    }
    Ok((count, damaged))
}

/// The file store. Cheap to clone; every call blocks.
#[derive(Clone)]
pub struct Files {
    disk: Arc<dyn Disk>,
    /// A counter that gives concurrent writes distinct temporary names.
    next: Arc<AtomicU64>,
    /// The files that did not match their hash when they were last read.
    damaged: Arc<Mutex<BTreeSet<FileHash>>>,
}

impl Files {
    /// Creates the folder, and deletes temporary files left by a crash.
    pub fn open(disk: Arc<dyn Disk>) -> Result<Self, Error> {
        disk.create_folder(FOLDER)?;
        for leftover in disk.list(FOLDER)?.iter().filter(|name| name.starts_with(TEMP_PREFIX)) {
            disk.remove(&format!("{FOLDER}/{leftover}"))?;
        }
        Ok(Self { disk, next: Arc::default(), damaged: Arc::default() })
    }

    fn damaged(&self) -> MutexGuard<'_, BTreeSet<FileHash>> {
        self.damaged.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn list_damaged(&self) -> BTreeSet<FileHash> {
        self.damaged().clone()
    }

    /// Stores a file durably. An existing file is verified, and rewritten if it is damaged or unreadable. Fails if the
    /// file exceeds [`FILE_BYTES_MAX`] or would leave less than [`FREE_BYTES_MIN`] of disk space.
    pub fn put(&self, bytes: &[u8]) -> Result<FileHash, Error> {
        if bytes.len() > FILE_BYTES_MAX {
            return Err(io::Error::new(io::ErrorKind::FileTooLarge, "the file is too large").into());
        }
        let hash = file_hash(bytes);
        if let Ok(Some(_)) = self.get(&hash) {
            // An earlier write may have been interrupted between the rename and the folder sync.
            self.disk.sync_folder(FOLDER)?;
            return Ok(hash);
        }
        if self.disk.free_bytes()?.saturating_sub(bytes.len() as u64) < FREE_BYTES_MIN {
            return Err(io::Error::new(io::ErrorKind::StorageFull, "the disk is nearly full").into());
        }
        let temp_path = format!("{FOLDER}/{TEMP_PREFIX}{}", self.next.fetch_add(1, Ordering::Relaxed));
        let written = self.write(&temp_path, bytes).and_then(|()| self.disk.rename(&temp_path, &path(&hash)));
        if let Err(error) = written {
            // If the temporary file cannot be removed now, the next start removes it.
            self.disk.remove(&temp_path).ok();
            return Err(error.into());
        }
        self.disk.sync_folder(FOLDER)?;
        self.damaged().remove(&hash);
        Ok(hash)
    }

    fn write(&self, path: &str, bytes: &[u8]) -> io::Result<()> {
        let file = self.disk.open(path, true)?;
        file.write_at(0, bytes)?;
        file.sync_all()
    }

    /// Reads a file, or returns `None` if it is missing. A file that does not match its hash counts as missing. It
    /// stays until it is replaced, because it may be the only copy of what is still readable in it.
    pub fn get(&self, hash: &FileHash) -> Result<Option<Vec<u8>>, Error> {
        let file = match self.disk.read(&path(hash)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            file => file?,
        };
        let bytes = if file.len()? > FILE_BYTES_MAX as u64 { Vec::new() } else { read_all(file.as_ref())? };
        if file_hash(&bytes) == *hash {
            self.damaged().remove(hash);
            return Ok(Some(bytes));
        }
        if self.damaged().insert(*hash) {
            tracing::warn!(
                file = file_name(hash),
                "a file is damaged; it is replaced as soon as another node sends it"
            );
        }
        Ok(None)
    }

    /// Opens a file without verifying it, to read parts that have checksums of their own.
    pub fn open_unverified(&self, hash: &FileHash) -> Result<Box<dyn DiskFile>, Error> {
        Ok(self.disk.read(&path(hash))?)
    }

    /// The hashes of all stored files, except those known to be damaged.
    pub fn list(&self) -> Result<Vec<FileHash>, Error> {
        Ok(self
            .disk
            .list(FOLDER)?
            .iter()
            .filter_map(|name| parse(name))
            .filter(|hash| !self.damaged().contains(hash))
            .collect())
    }

    /// Removes a file if it exists. The removal is not synced; a file that reappears after a crash is removed again
    /// later.
    pub fn remove(&self, hash: &FileHash) -> Result<(), Error> {
        self.damaged().remove(hash);
        match self.disk.remove(&path(hash)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error.into()),
            _ => Ok(()),
        }
    }
}

fn path(hash: &FileHash) -> String {
    format!("{FOLDER}/{}", file_name(hash))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::memory_disk::{Keep, MemDisk};

    fn open(disk: &MemDisk) -> Files {
        Files::open(Arc::new(disk.clone())).unwrap()
    }

    #[test]
    fn a_file_is_read_back_by_its_hash_and_listed() {
        let disk = MemDisk::new();
        let files = open(&disk);
        let hash = files.put(b"a poster").unwrap();
        assert_eq!(files.put(b"a poster").unwrap(), hash, "twice is once");
        assert_eq!(files.get(&hash).unwrap().as_deref(), Some(&b"a poster"[..]));
        assert_eq!(files.get(&file_hash(b"another")).unwrap(), None);
        assert_eq!(open(&disk).list().unwrap(), [hash]);
        files.remove(&hash).unwrap();
        files.remove(&hash).unwrap();
        assert_eq!(files.list().unwrap(), Vec::<FileHash>::new());
    }

    #[test]
    fn damaged_file_counts_as_missing_and_can_be_stored_again() {
        let disk = MemDisk::new();
        let files = open(&disk);
        let hash = files.put(b"a poster").unwrap();
        assert!(disk.flip_bit(&path(&hash), 3, 1));
        assert_eq!(files.get(&hash).unwrap(), None);
        assert_eq!(files.list().unwrap(), Vec::<FileHash>::new());
        assert!(disk.contents(&path(&hash)).is_some(), "the only copy is kept");
        files.put(b"a poster").unwrap();
        assert_eq!(files.list().unwrap(), [hash]);
        assert_eq!(files.get(&hash).unwrap().as_deref(), Some(&b"a poster"[..]));
    }

    #[test]
    fn stored_file_survives_a_power_cut_and_partial_file_is_removed() {
        let disk = MemDisk::new();
        let files = open(&disk);
        let hash = files.put(b"a poster").unwrap();
        files.write(&format!("{FOLDER}/{TEMP_PREFIX}7"), b"half").unwrap();
        disk.power_loss(Keep::Nothing);
        let files = open(&disk);
        assert_eq!(files.get(&hash).unwrap().as_deref(), Some(&b"a poster"[..]));
        assert_eq!(disk.list(FOLDER).unwrap(), [file_name(&hash)], "nothing unfinished is left");
    }

    #[test]
    fn file_is_complete_or_absent_after_a_failure_at_any_step() {
        let hash = file_hash(b"a poster");
        for keep in [Keep::Nothing, Keep::Everything] {
            for at in 0..12 {
                let disk = MemDisk::new();
                let files = open(&disk);
                disk.fail_after(at, io::ErrorKind::Other, true);
                let put = files.put(b"a poster");
                disk.heal();
                disk.power_loss(keep);
                let found = open(&disk).get(&hash).unwrap();
                assert!(found.as_deref().is_none_or(|bytes| bytes == b"a poster"), "step {at}");
                assert!(put.is_err() || found.is_some(), "answered, and lost: step {at}");
            }
        }
    }

    #[test]
    fn oversized_file_is_rejected() {
        let files = open(&MemDisk::new());
        assert!(files.put(&vec![0; FILE_BYTES_MAX + 1]).is_err());
        files.put(&vec![0; FILE_BYTES_MAX]).unwrap();
    }
}
