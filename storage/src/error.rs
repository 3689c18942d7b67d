//! The errors of the storage layer.

use std::io;

/// Why stored bytes could not be opened, read or written.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("I/O error: {0}")]
    Io(#[from] io::Error),
    /// Durable data has been lost or changed. The node must not vote, and has to join the cluster again with an empty
    /// data folder.
    #[error("{file} is damaged at byte {offset}: {what}")]
    Damaged {
        what: &'static str,
        /// The file, relative to the data folder.
        file: String,
        offset: u64,
    },
    /// The files belong to another cluster, node or disk.
    #[error("{file} belongs to another cluster, node or disk")]
    Foreign {
        /// The file, relative to the data folder.
        file: String,
    },
    /// The files were written in a format that this version does not know.
    #[error("{file} has format {found}, but this version reads only formats up to {known}")]
    Format {
        /// The file, relative to the data folder.
        file: String,
        found: u32,
        /// The newest format that this version reads.
        known: u32,
    },
    #[error("{file} is encrypted with another secret")]
    Encrypted { file: String },
    /// The sled cache cannot be used.
    #[error("the copy of the state failed: {0}")]
    State(String),
}

impl Error {
    pub(crate) fn damaged(what: &'static str, file: &str, offset: u64) -> Self {
        Self::Damaged { what, file: file.to_owned(), offset }
    }
}
