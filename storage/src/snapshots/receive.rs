//! Writes a snapshot that a peer sends as raw bytes. The transfer can be resumed.

use std::io;
use std::sync::Arc;

use super::file::mark_received;
use super::{FOLDER, SnapshotReader, Snapshots, is_partial, name_of, path};
use crate::disk::DiskFile;
use crate::error::Error;

/// A partly received snapshot. If the writer is dropped unfinished, the transfer can be resumed by the snapshot's id,
/// even by a later process.
pub struct ReceiveWriter {
    snapshots: Snapshots,
    file: Box<dyn DiskFile>,
    partial_path: Arc<String>,
    len: u64,
    received_bytes: u64,
}

impl ReceiveWriter {
    pub(super) fn open(snapshots: Snapshots, id: &str, len: u64) -> Result<Self, Error> {
        // The id comes from a peer and becomes a file name, so validate it.
        if id.is_empty() || id.len() > 128 || !id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "not a snapshot id").into());
        }
        let name = format!("{id}.part");
        let partial_path = Arc::new(path(&name));
        let mut receiving = snapshots.lock_deletion();
        *receiving = Arc::downgrade(&partial_path);
        for other in snapshots.disk.list(FOLDER)? {
            if other != name && is_partial(&other) {
                snapshots.disk.remove(&path(&other))?;
            }
        }
        drop(receiving);
        let file = snapshots.disk.open(&partial_path, true)?;
        let mut received_bytes = file.len()?;
        if received_bytes > len {
            file.set_len(0)?;
            received_bytes = 0;
        }
        // A snapshot that does not fit would fill the disk, and the next log write would stop the node.
        if len - received_bytes > snapshots.disk.free_bytes()? {
            let message = format!("the snapshot has {len} bytes, and there is not enough space on the disk");
            return Err(io::Error::new(io::ErrorKind::StorageFull, message).into());
        }
        // If a power cut lost some of the existing bytes, the final checksum fails and the whole file is fetched again.
        Ok(Self { snapshots, file, partial_path, len, received_bytes })
    }

    /// The number of bytes received so far, which is the offset of the next write.
    pub fn received_bytes(&self) -> u64 {
        self.received_bytes
    }

    /// Appends bytes at `offset`, which must equal [`ReceiveWriter::received_bytes`].
    pub fn write_raw(&mut self, offset: u64, bytes: &[u8]) -> Result<(), Error> {
        if offset != self.received_bytes || self.received_bytes + bytes.len() as u64 > self.len {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "bytes of a snapshot out of order").into());
        }
        self.file.write_at(offset, bytes)?;
        self.received_bytes += bytes.len() as u64;
        Ok(())
    }

    /// Verifies the file, marks it as received, and durably renames it. A file that fails verification is deleted. The
    /// log must be reset to the snapshot next; after a crash in between, the next start does that.
    pub fn finish(self) -> Result<SnapshotReader, Error> {
        if self.received_bytes != self.len {
            return Err(io::Error::new(io::ErrorKind::UnexpectedEof, "bytes of the snapshot are missing").into());
        }
        let disk = &self.snapshots.disk;
        let reader = match SnapshotReader::open(disk.as_ref(), &self.partial_path, true) {
            Ok(reader) => reader,
            Err(error) => {
                disk.remove(&self.partial_path)?;
                return Err(error);
            }
        };
        mark_received(self.file.as_ref())?;
        self.file.sync_all()?;
        let name = name_of(reader.header().last);
        disk.rename(&self.partial_path, &path(&name))?;
        self.snapshots.commit_rename(&name)?;
        SnapshotReader::open(disk.as_ref(), &path(&name), false)
    }
}
