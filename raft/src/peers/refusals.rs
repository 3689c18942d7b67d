//! Why a node refuses a peer, and what it learns when refused: that the peer is damaged, or that this node was removed.
//! The reasons travel as text, also between versions, so these words must not change. They only inform the operator;
//! nothing is decided by them.

use std::collections::BTreeMap;
use std::io;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::peers::handshake::PROTOCOL;
use crate::runtime::sync::lock;

const DAMAGED: &str = "this node's log is damaged (";
const DAMAGED_END: &str = "); it takes no part until it joins again";

/// Why this node refuses a connection or a request.
#[derive(Debug, thiserror::Error)]
pub enum Refusal {
    #[error("this node belongs to another cluster")]
    OtherCluster,
    #[error("this node has not joined a cluster yet")]
    NotJoined,
    #[error("this node has already joined")]
    AlreadyJoined,
    #[error("this node is not ready")]
    NotReady,
    #[error("this node is shutting down")]
    Stopping,
    #[error("this address now belongs to another node")]
    OtherNode,
    #[error("a node does not connect to itself")]
    Itself,
    #[error("this is not the disk that joined under this node id")]
    OtherDisk,
    #[error("the certificate is not valid for the caller's address")]
    Certificate,
    #[error("this node's program answers nothing")]
    NoHandler,
    #[error("the caller is not a member of this cluster")]
    NotAMember,
    #[error("the join token has expired")]
    TokenExpired,
    #[error("protocol {0} is not supported, only {PROTOCOL} and the one before")]
    Protocol(u16),
    #[error("{DAMAGED}{0}{DAMAGED_END}")]
    Damaged(String),
    #[error("{0}")]
    RolledBack(String),
    #[error("{0}")]
    Failed(Box<dyn std::error::Error + Send + Sync>),
}

impl Refusal {
    pub(crate) fn failed(error: impl std::error::Error + Send + Sync + 'static) -> Self {
        Self::Failed(error.into())
    }
}

#[derive(Default)]
pub(crate) struct Refusals {
    /// The peers that refused the last connection because they are damaged, and why they are.
    damaged: Mutex<BTreeMap<u64, String>>,
    /// Whether a peer has said that this node is not a member, and no leader has been heard since.
    is_disowned: AtomicBool,
}

impl Refusals {
    /// Records the result of connecting to a peer.
    pub(crate) fn record(&self, peer: u64, error: Option<&io::Error>) {
        let refusal = error.filter(|error| error.kind() == io::ErrorKind::PermissionDenied);
        let text = refusal.map_or_default(ToString::to_string);
        if text.ends_with(&Refusal::NotAMember.to_string()) {
            self.is_disowned.store(true, Ordering::Relaxed);
        }
        let mut damaged = lock(&self.damaged);
        match text.split_once(DAMAGED) {
            Some((_, why)) => damaged.insert(peer, why.trim_end_matches(DAMAGED_END).to_owned()),
            None => damaged.remove(&peer),
        };
    }

    pub(crate) fn record_leader_contact(&self) {
        self.is_disowned.store(false, Ordering::Relaxed);
    }

    pub(crate) fn damage_of(&self, peer: u64) -> Option<String> {
        lock(&self.damaged).get(&peer).cloned()
    }

    pub(crate) fn is_disowned(&self) -> bool {
        self.is_disowned.load(Ordering::Relaxed)
    }
}
