//! The snapshot file format: writes and reads records in compressed, checksummed blocks.
//!
//! ```text
//! "USHRSNAP" | flags u32 (1: received) | crc u32 of this line
//! len u32 | format u32, last log id 3 x u64, digest u128, extra | crc u32 of this line
//! blocks: raw len u32 | stored len u32 | crc u32 of the rest | lz4 of records, each after its u32 length
//! 0 u32 | 0 u32 | records u64 | crc u32 of everything from the second line to here
//! ```
//!
//! The flags have their own checksum, so that a receiver can set one in a file that it received as raw bytes.
//!
//! Only a backup file has format 2, in which each block is encrypted after it is compressed. Its checksums can be
//! verified without the secret.

use std::io;
use std::sync::Arc;

use super::{SnapshotHeader, Snapshots};
use crate::disk::{Disk, DiskFile};
use crate::encryption::{decrypt, encrypt};
use crate::error::Error;
use crate::fields::{FieldReader, put_length_prefixed};
use crate::log::LogId;

/// Writing a larger record fails.
pub const RECORD_BYTES_MAX: usize = 64 << 20;
const MAGIC: &[u8; 8] = b"USHRSNAP";
const FORMAT: u32 = 1;
pub(super) const ENCRYPTED_FORMAT: u32 = 2;
const PREAMBLE_BYTES: usize = 16;
/// A block is compressed and written once its records reach this size.
const BLOCK_BYTES: usize = 256 << 10;
const EXTRA_BYTES_MAX: usize = 1 << 20;
const TRAILER_BYTES: u64 = 20;
/// Bytes read at once when a whole file is checked.
const CHECK_BYTES: usize = 1 << 20;

fn preamble(received: bool) -> Vec<u8> {
    let mut bytes = MAGIC.to_vec();
    bytes.extend_from_slice(&u32::from(received).to_le_bytes());
    bytes.extend_from_slice(&crc32fast::hash(&bytes).to_le_bytes());
    bytes
}

/// An encrypted block opens only at its own place in a backup of the same state.
fn block_name(header: &SnapshotHeader, offset: u64) -> String {
    format!("{:032x}/{offset}", header.digest)
}

fn encode_header(header: &SnapshotHeader, format: u32) -> Vec<u8> {
    let mut body = format.to_le_bytes().to_vec();
    for number in [header.last.term, header.last.node, header.last.index] {
        body.extend_from_slice(&number.to_le_bytes());
    }
    body.extend_from_slice(&header.digest.to_le_bytes());
    put_length_prefixed(&mut body, &header.extra);
    let mut bytes = Vec::new();
    put_length_prefixed(&mut bytes, &body);
    bytes.extend_from_slice(&crc32fast::hash(&bytes).to_le_bytes());
    bytes
}

/// Writes a snapshot to a temporary file, which `finish` renames. If the writer is dropped before that, the file is
/// deleted.
pub struct SnapshotWriter {
    disk: Arc<dyn Disk>,
    file: Box<dyn DiskFile>,
    temp_path: String,
    path: String,
    header: SnapshotHeader,
    snapshots: Option<Snapshots>,
    secret: Option<Arc<[u8]>>,
    offset: u64,
    checksum: crc32fast::Hasher,
    block: Vec<u8>,
    records: u64,
    complete: bool,
    renamed: bool,
}

impl SnapshotWriter {
    pub(super) fn create(
        disk: Arc<dyn Disk>,
        temp_path: &str,
        path: &str,
        header: SnapshotHeader,
        snapshots: Option<Snapshots>,
        secret: Option<&[u8]>,
    ) -> Result<Self, Error> {
        if header.extra.len() > EXTRA_BYTES_MAX {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "the snapshot's header is too long").into());
        }
        let file = disk.open(temp_path, true)?;
        file.set_len(0)?;
        file.write_at(0, &preamble(header.received))?;
        let head = encode_header(&header, if secret.is_some() { ENCRYPTED_FORMAT } else { FORMAT });
        let mut writer = Self {
            disk,
            file,
            temp_path: temp_path.to_owned(),
            path: path.to_owned(),
            header,
            snapshots,
            secret: secret.map(Arc::from),
            offset: PREAMBLE_BYTES as u64,
            checksum: crc32fast::Hasher::new(),
            block: Vec::new(),
            records: 0,
            complete: false,
            renamed: false,
        };
        writer.put(&head)?;
        Ok(writer)
    }

    fn put(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.file.write_at(self.offset, bytes)?;
        self.offset += bytes.len() as u64;
        self.checksum.update(bytes);
        Ok(())
    }

    /// Adds a record of at most [`RECORD_BYTES_MAX`].
    pub fn write_record(&mut self, record: &[u8]) -> Result<(), Error> {
        if record.len() > RECORD_BYTES_MAX || self.complete {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "the record is too long or too late").into());
        }
        put_length_prefixed(&mut self.block, record);
        self.records += 1;
        if self.block.len() >= BLOCK_BYTES { Ok(self.close_block()?) } else { Ok(()) }
    }

    fn close_block(&mut self) -> io::Result<()> {
        if self.block.is_empty() {
            return Ok(());
        }
        let mut stored = lz4_flex::block::compress(&self.block);
        if let Some(secret) = &self.secret {
            stored = encrypt(secret, &block_name(&self.header, self.offset), stored)?;
        }
        let mut bytes = Vec::with_capacity(stored.len() + 12);
        bytes.extend_from_slice(&(self.block.len() as u32).to_le_bytes());
        bytes.extend_from_slice(&(stored.len() as u32).to_le_bytes());
        bytes.extend_from_slice(&crc32fast::hash(&stored).to_le_bytes());
        bytes.extend_from_slice(&stored);
        self.block.clear();
        self.put(&bytes)
    }

    /// Completes and syncs the file, and renames it if `durable` confirms that the log is durable up to the snapshot's
    /// index. A received snapshot skips that check. Returns `false` if the log is not durable yet; call this method
    /// again after `Log::when_durable`.
    pub fn finish(&mut self, durable: impl Fn(u64) -> bool) -> Result<bool, Error> {
        if !self.complete {
            self.close_block()?;
            let mut trailer = vec![0; 8];
            trailer.extend_from_slice(&self.records.to_le_bytes());
            self.put(&trailer)?;
            let checksum = self.checksum.clone().finalize();
            self.put(&checksum.to_le_bytes())?;
            // Sync before renaming, so that a crash cannot leave an incomplete file under a snapshot's name.
            self.file.sync_all()?;
            self.complete = true;
        }
        // The state can be ahead of this node's durable log, because other nodes' disks can commit an entry. Such a
        // snapshot is not valid yet: after a power cut it would be beyond the end of the log.
        if !self.renamed && !self.header.received && !durable(self.header.last.index) {
            return Ok(false);
        }
        if !self.renamed {
            self.disk.rename(&self.temp_path, &self.path)?;
            self.renamed = true;
            match &self.snapshots {
                Some(snapshots) => snapshots.commit_rename(self.path.rsplit('/').next().unwrap_or(&self.path))?,
                None => self.disk.sync_folder("")?,
            }
        }
        Ok(true)
    }
}

impl Drop for SnapshotWriter {
    fn drop(&mut self) {
        if !self.renamed
            && let Err(error) = self.disk.remove(&self.temp_path)
        {
            // The next start removes the temporary file.
            tracing::debug!(%error, "an incomplete snapshot could not be deleted yet");
        }
    }
}

/// A complete snapshot. It stays readable after newer ones replace it, and clones share the open file.
#[derive(Clone)]
pub struct SnapshotReader {
    file: Arc<dyn DiskFile>,
    path: String,
    header: SnapshotHeader,
    len: u64,
    first_block: u64,
    checksum: u32,
    is_encrypted: bool,
    /// Those of which one may decrypt the file.
    secrets: Vec<Arc<[u8]>>,
}

impl std::fmt::Debug for SnapshotReader {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SnapshotReader")
            .field("path", &self.path)
            .field("last", &self.header.last)
            .finish_non_exhaustive()
    }
}

impl SnapshotReader {
    pub(super) fn open(disk: &dyn Disk, path: &str, check: bool) -> Result<Self, Error> {
        Self::open_up_to(disk, path, check, FORMAT)
    }

    pub(super) fn open_up_to(disk: &dyn Disk, path: &str, check: bool, format_max: u32) -> Result<Self, Error> {
        let file: Arc<dyn DiskFile> = Arc::from(disk.read(path)?);
        let damaged = |what, offset| Error::damaged(what, path, offset);
        let len = file.len()?;
        if len < PREAMBLE_BYTES as u64 + TRAILER_BYTES {
            return Err(damaged("the file is too short", 0));
        }
        let mut start = [0; PREAMBLE_BYTES + 4];
        file.read_exact_at(0, &mut start)?;
        let mut fields = FieldReader(&start);
        let preamble_read = fields.bytes(PREAMBLE_BYTES).unwrap_or_default();
        let received = preamble_read == preamble(true);
        if !received && preamble_read != preamble(false) {
            return Err(damaged("the file is not a snapshot", 0));
        }
        let head_bytes = fields.u32().unwrap_or(0) as usize + 8;
        let first_block = (PREAMBLE_BYTES + head_bytes) as u64;
        if head_bytes > EXTRA_BYTES_MAX + 128 || first_block + TRAILER_BYTES > len {
            return Err(damaged("the header's length is wrong", PREAMBLE_BYTES as u64));
        }
        let mut head = vec![0; head_bytes];
        file.read_exact_at(PREAMBLE_BYTES as u64, &mut head)?;
        let (header, format) = read_header(&head, received, path, format_max)?;
        let mut checksum = [0; 4];
        file.read_exact_at(len - 4, &mut checksum)?;
        let checksum = u32::from_le_bytes(checksum);
        let (path, is_encrypted) = (path.to_owned(), format == ENCRYPTED_FORMAT);
        let reader = Self { file, path, header, len, first_block, checksum, is_encrypted, secrets: Vec::new() };
        if check {
            reader.check()?;
        }
        Ok(reader)
    }

    fn damaged(&self, what: &'static str, offset: u64) -> Error {
        Error::damaged(what, &self.path, offset)
    }

    /// Reads the whole file and verifies its checksum.
    fn check(&self) -> Result<(), Error> {
        let mut hasher = crc32fast::Hasher::new();
        let mut buffer = vec![0; CHECK_BYTES];
        let mut offset = PREAMBLE_BYTES as u64;
        let end = self.len - 4;
        while offset < end {
            let part = (end - offset).min(CHECK_BYTES as u64) as usize;
            let part = buffer.get_mut(..part).unwrap_or_default();
            self.file.read_exact_at(offset, part)?;
            hasher.update(part);
            offset += part.len() as u64;
        }
        if hasher.finalize() == self.checksum { Ok(()) } else { Err(self.damaged("the checksum is wrong", end)) }
    }

    pub fn is_encrypted(&self) -> bool {
        self.is_encrypted
    }

    /// Reading an encrypted file fails with [`Error::Encrypted`] unless one of these secrets is the right one.
    #[must_use]
    pub fn with_secrets(self, secrets: &[&[u8]]) -> Self {
        Self { secrets: secrets.iter().copied().map(Arc::from).collect(), ..self }
    }

    fn decrypt_block(&self, offset: u64, stored: &[u8]) -> Result<Vec<u8>, Error> {
        let name = block_name(&self.header, offset);
        let decrypted =
            self.secrets.iter().find_map(|secret| Some(decrypt(secret, &name, &mut stored.to_vec())?.to_vec()));
        decrypted.ok_or_else(|| Error::Encrypted { file: self.path.clone() })
    }

    pub fn header(&self) -> &SnapshotHeader {
        &self.header
    }

    /// An id that is unique to this exact file, for resuming a transfer.
    pub fn id(&self) -> String {
        let LogId { term, node, index } = self.header.last;
        format!("{index}-{term}-{node}-{:08x}", self.checksum)
    }

    pub fn len(&self) -> u64 {
        self.len
    }

    /// Always `false`, because a snapshot has at least a header.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Reads `len` raw bytes from `offset`, for sending to a peer. Returns fewer at the end of the file.
    pub fn read_raw(&self, offset: u64, len: usize) -> io::Result<Vec<u8>> {
        let len = self.len.saturating_sub(offset).min(len as u64);
        let mut bytes = vec![0; len as usize];
        self.file.read_exact_at(offset, &mut bytes)?;
        Ok(bytes)
    }

    /// Calls `visit` with each record, in the order written. After an error, discard the records visited so far.
    pub fn for_each(&self, mut visit: impl FnMut(&[u8])) -> Result<(), Error> {
        let mut offset = self.first_block;
        let mut records = 0;
        let (mut stored, mut raw) = (Vec::new(), Vec::new());
        loop {
            let mut head = [0; 12];
            self.read_part(offset, &mut head)?;
            let mut fields = FieldReader(&head);
            let (Some(raw_len), Some(stored_len), Some(checksum)) = (fields.u32(), fields.u32(), fields.u32()) else {
                return Err(self.damaged("a block has no head", offset));
            };
            if raw_len == 0 {
                break;
            }
            let block = offset;
            offset += 12;
            if raw_len as usize > RECORD_BYTES_MAX + BLOCK_BYTES + 8 || u64::from(stored_len) > self.len {
                return Err(self.damaged("a block is too long", block));
            }
            stored.resize(stored_len as usize, 0);
            raw.resize(raw_len as usize, 0);
            self.read_part(offset, &mut stored)?;
            let is_intact = crc32fast::hash(&stored) == checksum;
            if is_intact && self.is_encrypted {
                stored = self.decrypt_block(block, &stored)?;
            }
            if !is_intact || lz4_flex::block::decompress_into(&stored, &mut raw).ok() != Some(raw.len()) {
                return Err(self.damaged("a block is damaged", block));
            }
            let mut fields = FieldReader(&raw);
            while !fields.0.is_empty() {
                visit(
                    fields.length_prefixed().ok_or_else(|| self.damaged("a record is longer than its block", block))?,
                );
                records += 1;
            }
            offset += u64::from(stored_len);
        }
        let mut trailer = [0; TRAILER_BYTES as usize];
        self.read_part(offset, &mut trailer)?;
        let mut fields = FieldReader(&trailer);
        let complete = fields.u64() == Some(0)
            && fields.u64() == Some(records)
            && fields.u32() == Some(self.checksum)
            && offset + TRAILER_BYTES == self.len;
        if complete { Ok(()) } else { Err(self.damaged("records are missing", offset)) }
    }

    fn read_part(&self, offset: u64, part: &mut [u8]) -> Result<(), Error> {
        if offset + part.len() as u64 > self.len {
            return Err(self.damaged("the file ends too early", offset));
        }
        Ok(self.file.read_exact_at(offset, part)?)
    }
}

/// Sets the `received` flag in a snapshot file that came from a peer. The caller syncs the file.
pub(super) fn mark_received(file: &dyn DiskFile) -> io::Result<()> {
    file.write_at(0, &preamble(true))
}

/// Returns the header and the file's format.
fn read_header(head: &[u8], received: bool, path: &str, format_max: u32) -> Result<(SnapshotHeader, u32), Error> {
    let damaged = || Error::damaged("the header is damaged", path, PREAMBLE_BYTES as u64);
    let (checked, checksum) = head.split_last_chunk::<4>().ok_or_else(damaged)?;
    if crc32fast::hash(checked) != u32::from_le_bytes(*checksum) {
        return Err(damaged());
    }
    let mut fields = FieldReader(FieldReader(checked).length_prefixed().ok_or_else(damaged)?);
    let format = fields.u32().ok_or_else(damaged)?;
    if !(FORMAT..=format_max).contains(&format) {
        return Err(Error::Format { file: path.to_owned(), found: format, known: format_max });
    }
    let mut read = || {
        let last = LogId { term: fields.u64()?, node: fields.u64()?, index: fields.u64()? };
        Some(SnapshotHeader { last, digest: fields.u128()?, extra: fields.length_prefixed()?.to_vec(), received })
    };
    Ok((read().ok_or_else(damaged)?, format))
}
