//! The content of a log segment: consecutive log entries, as the log stores them. Numbers are little-endian.
//!
//! ```text
//! length u32 | lz4 of: has digest u8 | digest u128 | for each entry: term u64, node u64, index u64, length u32, body
//! ```

use bytes::{Buf as _, BufMut as _, Bytes};
use storage::{Entry, LogId};

pub(crate) struct LogSegmentContent {
    pub(crate) entries: Vec<Entry>,
    /// The digest of the leader's state after the last entry. Missing while the leader catches up on a backlog.
    pub(crate) digest: Option<u128>,
}

impl LogSegmentContent {
    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut raw = vec![u8::from(self.digest.is_some())];
        raw.put_u128_le(self.digest.unwrap_or_default());
        for Entry { id, body } in &self.entries {
            for number in [id.term, id.node, id.index] {
                raw.put_u64_le(number);
            }
            raw.put_u32_le(body.len() as u32);
            raw.put_slice(body);
        }
        lz4_flex::block::compress_prepend_size(&raw)
    }

    /// The bytes have been authenticated, so their lengths are trusted.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let mut raw = Bytes::from(lz4_flex::block::decompress_size_prepended(bytes).ok()?);
        let has_digest = raw.try_get_u8().ok()? != 0;
        let digest = has_digest.then_some(raw.try_get_u128_le().ok()?);
        let mut entries = Vec::new();
        while raw.has_remaining() {
            let mut number = || raw.try_get_u64_le().ok();
            let id = LogId { term: number()?, node: number()?, index: number()? };
            let length = raw.try_get_u32_le().ok()? as usize;
            entries.push(Entry { id, body: (length <= raw.len()).then(|| raw.split_to(length))? });
        }
        Some(Self { entries, digest })
    }
}
