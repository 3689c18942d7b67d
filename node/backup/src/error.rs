//! Why the repository cannot be read or written. The texts are shown to operators.

use std::io;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The folder or the bucket cannot be reached, or refuses.
    #[error("{0}")]
    Target(String),
    #[error("there is no backup in {0}: check the path, and that a shared folder is mounted on every node")]
    NoRepository(String),
    #[error("this is not a recovery key, or it has a typing mistake")]
    MalformedKey,
    #[error("the backup in {0} was made with another recovery key")]
    WrongKey(String),
    #[error("the backup is in format {0}, which this version cannot read: upgrade Usher")]
    NewerFormat(u32),
    /// An object is missing, was changed, or cannot be replayed.
    #[error("the backup is damaged: {0}")]
    Damaged(String),
    /// The backup does not have what was asked for, or the request is ambiguous.
    #[error("{0}")]
    Unavailable(String),
    /// A failure on this machine.
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Cluster(#[from] raft::Error),
}
