//! The files that records reference by their SHA-256: pictures and archive segments.

use crate::state::State;
use crate::store::chunks::ChunkMap;

/// Part of a table's index.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct FileSet {
    /// The number of records that reference each file.
    references: ChunkMap<[u8; 32], u32>,
    digest: u128,
}

impl FileSet {
    pub(crate) fn set(&mut self, hash: &[u8; 32], is_present: bool) {
        let was_referenced = self.contains(hash);
        self.references.adjust_count(*hash, is_present);
        if was_referenced != self.contains(hash) {
            // A SHA-256 is already uniformly distributed, so its first 16 bytes suffice.
            self.digest ^= hash.first_chunk().map_or(0, |bytes| u128::from_le_bytes(*bytes));
        }
    }

    pub fn contains(&self, hash: &[u8; 32]) -> bool {
        self.references.contains(hash)
    }

    pub fn hashes(&self) -> impl Iterator<Item = [u8; 32]> {
        self.references.iter().map(|(hash, _)| *hash)
    }

    /// For detecting cheaply that the set has changed.
    pub fn digest(&self) -> u128 {
        self.digest
    }
}

impl State {
    pub fn references_file(&self, hash: &[u8; 32]) -> bool {
        self.archive_files().contains(hash) || self.image_files().contains(hash)
    }

    /// The files that every node must have.
    pub fn files(&self) -> impl Iterator<Item = [u8; 32]> {
        self.archive_files().hashes().chain(self.image_files().hashes())
    }

    /// For detecting cheaply that [`State::files`] have changed.
    pub fn files_digest(&self) -> u128 {
        self.archive_files().digest() ^ self.image_files().digest()
    }
}
