//! The format of an archive segment. Each frame has a checksum, so that one can be read without the rest of the file.
//!
//! ```text
//! file    = magic | format u32 | offset of the entries u32 | frame of each block | frame of the entries
//! frame   = len u32 | crc32 u32 | bytes
//! block   = raw len u32 | lz4 of records, each after its u32 length
//! entries = sorted u64, see IndexEntry
//! ```

use crate::disk::DiskFile;
use crate::error::Error;
use crate::fields::{FieldReader, put_length_prefixed};
use crate::files::FILE_BYTES_MAX;

const MAGIC: &[u8] = b"USHERARC";
const FORMAT: u32 = 2;
const HEAD_BYTES: usize = 16;
const FRAME_HEAD_BYTES: usize = 8;
/// Some readers decode a whole segment, so a writer stops at this size before compression.
const FULL_BYTES: usize = 1 << 20;
/// Records with keys are read a block at a time. This is about eight orders.
const KEYED_BLOCK_BYTES: usize = 4 << 10;
const RAW_BYTES_MAX: usize = 64 << 20;
const NAME: &str = "an archive segment";

const OFFSET_BITS: u32 = 22;
pub(super) const SEGMENT_BITS: u32 = 9;
const _: () = assert!(FILE_BYTES_MAX <= 1 << OFFSET_BITS);

/// From the top: 33 bits of a key's hash, the position of a segment in its run, and the offset of a block.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct IndexEntry(pub u64);

impl IndexEntry {
    const HASH_MASK: u64 = u64::MAX << (SEGMENT_BITS + OFFSET_BITS);

    pub const fn matches(self, hash: u64) -> bool {
        (self.0 ^ hash) & Self::HASH_MASK == 0
    }

    pub const fn offset(self) -> u32 {
        (self.0 % (1 << OFFSET_BITS)) as u32
    }

    pub const fn position(self) -> u64 {
        (self.0 & !Self::HASH_MASK) >> OFFSET_BITS
    }

    #[must_use]
    pub const fn at_position(self, position: u64) -> Self {
        Self(self.0 | position << OFFSET_BITS)
    }

    pub(super) fn encode_all(entries: &[Self]) -> Vec<u8> {
        entries.iter().flat_map(|entry| entry.0.to_le_bytes()).collect()
    }

    pub(super) fn decode_all(bytes: &[u8]) -> impl Iterator<Item = Self> {
        bytes.as_chunks().0.iter().map(|entry| Self(u64::from_le_bytes(*entry)))
    }
}

#[derive(Default)]
pub struct SegmentWriter {
    frames: Vec<u8>,
    block: Vec<u8>,
    raw_bytes: usize,
    entries: Vec<IndexEntry>,
}

impl SegmentWriter {
    pub fn add(&mut self, record: &[u8], key_hashes: impl IntoIterator<Item = u64>) {
        let offset = (HEAD_BYTES + self.frames.len()) as u64;
        self.entries.extend(key_hashes.into_iter().map(|hash| IndexEntry(hash & IndexEntry::HASH_MASK | offset)));
        put_length_prefixed(&mut self.block, record);
        self.raw_bytes += record.len();
        if !self.entries.is_empty() && self.block.len() >= KEYED_BLOCK_BYTES {
            self.end_block();
        }
    }

    pub fn is_full(&self) -> bool {
        self.raw_bytes >= FULL_BYTES
    }

    fn end_block(&mut self) {
        let raw = std::mem::take(&mut self.block);
        if !raw.is_empty() {
            self.put_frame(&lz4_flex::block::compress_prepend_size(&raw));
        }
    }

    fn put_frame(&mut self, bytes: &[u8]) {
        self.frames.extend([bytes.len() as u32, crc32fast::hash(bytes)].into_iter().flat_map(u32::to_le_bytes));
        self.frames.extend_from_slice(bytes);
    }

    pub fn finish(mut self) -> Vec<u8> {
        self.end_block();
        let entries_at = (HEAD_BYTES + self.frames.len()) as u32;
        self.entries.sort_unstable();
        self.entries.dedup();
        self.put_frame(&IndexEntry::encode_all(&self.entries));
        [MAGIC, &FORMAT.to_le_bytes(), &entries_at.to_le_bytes(), &self.frames].concat()
    }
}

fn damaged(what: &'static str) -> Error {
    Error::damaged(what, NAME, 0)
}

/// Returns the offset of the entries.
fn parse_head(bytes: &[u8]) -> Result<u32, Error> {
    let mut head = FieldReader(bytes);
    match (head.bytes(MAGIC.len()), head.u32(), head.u32()) {
        (Some(MAGIC), Some(FORMAT), Some(entries_at)) => Ok(entries_at),
        (Some(MAGIC), Some(found), Some(_)) => Err(Error::Format { file: NAME.to_owned(), found, known: FORMAT }),
        _ => Err(damaged("it has no head")),
    }
}

fn parse_frame<'a>(fields: &mut FieldReader<'a>) -> Result<&'a [u8], Error> {
    let (len, crc) = (fields.u32(), fields.u32());
    let bytes = len.and_then(|len| fields.bytes(len as usize)).filter(|bytes| Some(crc32fast::hash(bytes)) == crc);
    bytes.ok_or_else(|| damaged("a checksum is wrong"))
}

fn parse_block<T>(fields: &mut FieldReader<'_>, decode: impl Fn(&[u8]) -> Option<T>) -> Result<Vec<T>, Error> {
    let mut block = FieldReader(parse_frame(fields)?);
    let raw_len = block.u32().ok_or_else(|| damaged("a block is empty"))? as usize;
    let mut raw = vec![0; RAW_BYTES_MAX.min(raw_len)];
    if lz4_flex::block::decompress_into(block.0, &mut raw).ok() != Some(raw_len) {
        return Err(damaged("it cannot be decompressed"));
    }
    let (mut fields, mut records) = (FieldReader(&raw), Vec::new());
    while !fields.0.is_empty() {
        records.push(fields.length_prefixed().and_then(&decode).ok_or_else(|| damaged("a record cannot be decoded"))?);
    }
    Ok(records)
}

/// Decodes all records of a segment, in the order written.
pub fn read_segment<T>(bytes: &[u8], decode: impl Fn(&[u8]) -> Option<T>) -> Result<Vec<T>, Error> {
    let blocks = bytes.get(HEAD_BYTES..parse_head(bytes)? as usize).ok_or_else(|| damaged("it is cut off"))?;
    let (mut fields, mut records) = (FieldReader(blocks), Vec::new());
    while !fields.0.is_empty() {
        records.extend(parse_block(&mut fields, &decode)?);
    }
    Ok(records)
}

fn read_frame(file: &dyn DiskFile, offset: u32) -> Result<Vec<u8>, Error> {
    let mut len = [0; 4];
    file.read_exact_at(offset.into(), &mut len)?;
    let mut frame = vec![0; FRAME_HEAD_BYTES + FILE_BYTES_MAX.min(u32::from_le_bytes(len) as usize)];
    file.read_exact_at(offset.into(), &mut frame)?;
    Ok(frame)
}

pub fn read_block<T>(file: &dyn DiskFile, offset: u32, decode: impl Fn(&[u8]) -> Option<T>) -> Result<Vec<T>, Error> {
    parse_block(&mut FieldReader(&read_frame(file, offset)?), decode)
}

pub fn read_entries(file: &dyn DiskFile) -> Result<Vec<IndexEntry>, Error> {
    let mut head = [0; HEAD_BYTES];
    file.read_exact_at(0, &mut head)?;
    let offset = parse_head(&head)?;
    let frame = read_frame(file, offset)?;
    // The head has no checksum, and zeros would pass as an empty frame.
    if u64::from(offset) + frame.len() as u64 != file.len()? {
        return Err(damaged("its entries are not at its end"));
    }
    Ok(IndexEntry::decode_all(parse_frame(&mut FieldReader(&frame))?).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Disk, MemDisk};

    const SAMPLE: &str = "55534845524152430200000028000000100000009f70c41b0b000000b00200000061620100000063\
        080000001e0656261000008078563412";
    const KEY: u64 = 0x1234_5678_9abc_def0;

    fn find(bytes: &[u8], hash: u64) -> Result<Vec<Vec<u8>>, Error> {
        let file = MemDisk::new().open("segment", true)?;
        file.write_at(0, bytes)?;
        let entries = read_entries(&*file)?.into_iter().filter(|entry| entry.matches(hash));
        let blocks = entries.map(|entry| read_block(&*file, entry.offset(), |record| Some(record.to_vec())));
        Ok(blocks.collect::<Result<Vec<_>, _>>()?.concat())
    }

    #[test]
    fn the_format_is_stable() {
        let mut writer = SegmentWriter::default();
        writer.add(b"ab", [KEY]);
        writer.add(b"c", []);
        let bytes = writer.finish();
        assert_eq!(hex::encode(&bytes), SAMPLE);
        assert_eq!(read_segment(&bytes, |record| Some(record.to_vec())).unwrap(), [&b"ab"[..], b"c"]);
    }

    #[test]
    fn a_key_leads_only_to_its_block() {
        let mut writer = SegmentWriter::default();
        (0..10).for_each(|nth| writer.add(&[nth; KEYED_BLOCK_BYTES], [u64::from(nth) << 56]));
        assert_eq!(find(&writer.finish(), 7 << 56).unwrap(), [[7; KEYED_BLOCK_BYTES]]);
    }

    #[test]
    fn every_cut_and_every_flipped_bit_is_noticed() {
        let sound = hex::decode(SAMPLE).unwrap();
        assert_eq!(find(&sound, KEY).unwrap().len(), 2);
        assert!((0..sound.len()).all(|len| find(&sound[..len], KEY).is_err()));
        for bit in 0..8 * sound.len() {
            let mut bytes = sound.clone();
            bytes[bit / 8] ^= 1 << (bit % 8);
            assert!(find(&bytes, KEY).is_err(), "bit {bit}");
        }
    }
}
