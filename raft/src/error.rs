//! Errors of the consensus layer. A rejection by the rules is not one of them: it is a `booking::Rejection` in the
//! command's result.

use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Error {
    /// No leader was found within the deadline, and nothing was logged. Retry with the same idempotency key.
    NoLeader,
    /// The request may or may not have been applied. Retry with the same idempotency key.
    Unknown,
    /// This node did not apply the requested log index before the timeout.
    Behind,
    /// Too many requests are arriving or queued. Nothing was logged.
    Busy {
        /// The leader's limit in requests per second; 0 if a full queue was the cause.
        writes_per_s: u64,
    },
    /// The node is stopping or has stopped.
    Stopped,
    /// The request exceeds what one log entry may hold.
    TooLarge,
    /// Not all nodes support this request yet, because the cluster is being upgraded. Nothing was logged.
    UpgradeInProgress,
    /// The result recorded under the request's idempotency key belongs to another kind of command.
    UnexpectedReply,
    /// The node belongs to no cluster yet: initialize it, or let a cluster add it.
    NotJoined,
    /// The node belongs to a cluster already.
    AlreadyJoined,
    /// A file was stored by fewer than a majority of the voters.
    TooFewStored {
        /// The number of voters that stored the file.
        stored: usize,
        voters: usize,
        /// The error from one of the nodes that failed.
        why: String,
    },
    /// This node has no intact copy of an archive segment, or has not indexed it yet.
    SegmentMissing,
    /// The log on this disk has lost durable data. The node stays out of the cluster until its data folder is emptied
    /// and it is added again.
    Damaged(String),
    /// A membership change was refused.
    Membership(String),
    Options(String),
    /// A disk or network operation failed, for example at start-up.
    Io(String),
}

/// Whether an error message says that a disk or a quota is full. Errors pass through openraft and sled only as text.
pub fn is_disk_full(message: &str) -> bool {
    use rustix::io::Errno;
    [Errno::NOSPC, Errno::DQUOT].iter().any(|errno| message.contains(&format!("(os error {})", errno.raw_os_error())))
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLeader => f.write_str("no leader was found in time; nothing was done"),
            Self::Unknown => f.write_str("the outcome is unknown; repeat the request with the same key"),
            Self::Behind => f.write_str("this node did not reach the index in time"),
            Self::Busy { .. } => f.write_str("too many requests at once; nothing was done"),
            Self::Stopped => f.write_str("the node is shutting down"),
            Self::UpgradeInProgress => {
                f.write_str("not all nodes run a version that supports this request yet; nothing was done")
            }
            Self::UnexpectedReply => f.write_str("the recorded answer belongs to another kind of command"),
            Self::TooLarge => f.write_str("the request is too large for one log entry"),
            Self::NotJoined => f.write_str("the node has not joined a cluster"),
            Self::AlreadyJoined => f.write_str("the node already belongs to a cluster"),
            Self::TooFewStored { stored: kept, voters, why } => {
                write!(f, "only {kept} of {voters} nodes could store the file: {why}")
            }
            Self::SegmentMissing => f.write_str("a part of the archive cannot be read on this node at the moment"),
            Self::Damaged(why) => write!(f, "the log is damaged: {why}; empty the data folder and add the node again"),
            Self::Membership(why) => write!(f, "membership: {why}"),
            Self::Options(why) => write!(f, "options: {why}"),
            Self::Io(why) => f.write_str(why),
        }
    }
}

impl std::error::Error for Error {}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        Self::Io(error.to_string())
    }
}
