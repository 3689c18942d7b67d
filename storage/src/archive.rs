//! The format of an archive segment. It needs no checksum of its own, because `files` stores it under its SHA-256.
//!
//! ```text
//! magic | format u32 | raw len u32 | lz4 of records, each after its u32 length
//! ```

use crate::error::Error;
use crate::fields::{FieldReader, put_length_prefixed};

const MAGIC: &[u8] = b"USHERARC";
const FORMAT: u32 = 1;
/// A reader decodes a whole segment, so a writer stops at this size before compression.
const FULL_BYTES: usize = 1 << 20;
const RAW_BYTES_MAX: usize = 64 << 20;
const NAME: &str = "an archive segment";

#[derive(Default)]
pub struct SegmentWriter {
    raw: Vec<u8>,
}

impl SegmentWriter {
    pub fn add(&mut self, record: &[u8]) {
        put_length_prefixed(&mut self.raw, record);
    }

    pub fn is_full(&self) -> bool {
        self.raw.len() >= FULL_BYTES
    }

    pub fn finish(self) -> Vec<u8> {
        let raw_len = self.raw.len() as u32;
        [MAGIC, &FORMAT.to_le_bytes(), &raw_len.to_le_bytes(), &lz4_flex::block::compress(&self.raw)].concat()
    }
}

/// Decodes the records of a segment, in the order written.
pub fn read_segment<T>(bytes: &[u8], decode: impl Fn(&[u8]) -> Option<T>) -> Result<Vec<T>, Error> {
    let damaged = |what| Error::damaged(what, NAME, 0);
    let mut head = FieldReader(bytes);
    let (Some(MAGIC), Some(format), Some(raw_len)) = (head.bytes(MAGIC.len()), head.u32(), head.u32()) else {
        return Err(damaged("it has no head"));
    };
    if format != FORMAT {
        return Err(Error::Format { file: NAME.to_owned(), found: format, known: FORMAT });
    }
    let mut raw = vec![0; RAW_BYTES_MAX.min(raw_len as usize)];
    if lz4_flex::block::decompress_into(head.0, &mut raw).ok() != Some(raw_len as usize) {
        return Err(damaged("it cannot be decompressed"));
    }
    let (mut fields, mut records) = (FieldReader(&raw), Vec::new());
    while !fields.0.is_empty() {
        records.push(fields.length_prefixed().and_then(&decode).ok_or_else(|| damaged("a record cannot be decoded"))?);
    }
    Ok(records)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: &[u8] = b"USHERARC\x01\0\0\0\x0b\0\0\0\xb0\x02\0\0\0ab\x01\0\0\0c";

    fn read(bytes: &[u8]) -> Result<Vec<Vec<u8>>, Error> {
        read_segment(bytes, |record| Some(record.to_vec()))
    }

    #[test]
    fn the_format_is_stable() {
        let mut writer = SegmentWriter::default();
        writer.add(b"ab");
        writer.add(b"c");
        assert_eq!(writer.finish(), SAMPLE);
        assert_eq!(read(SAMPLE).unwrap(), [&b"ab"[..], b"c"]);
    }

    #[test]
    fn a_cut_or_newer_segment_is_refused() {
        assert!((0..SAMPLE.len()).all(|len| matches!(read(&SAMPLE[..len]), Err(Error::Damaged { .. }))));
        let mut newer = SAMPLE.to_vec();
        newer[MAGIC.len()] = 2;
        assert!(matches!(read(&newer), Err(Error::Format { found: 2, .. })));
    }
}
