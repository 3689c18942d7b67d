//! The options and dependencies that a node is started with. The `node` crate reads them from files and the
//! environment.

use std::fmt;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use booking::operations::archive::ArchivePolicy;
use storage::Disk;

use crate::error::Error;
use crate::network::Network;
use crate::runtime::blocking::BlockingExecutor;
use crate::time::clock::Clock;

/// Minimum length of a cluster secret.
pub const SECRET_BYTES_MIN: usize = 16;

/// The secret that every node of the cluster shares; never printed.
#[derive(Clone)]
pub struct Secret(Arc<[u8]>);

impl Secret {
    /// Fails if there are fewer than [`SECRET_BYTES_MIN`] bytes.
    pub fn new(bytes: &[u8]) -> Result<Self, Error> {
        if bytes.len() < SECRET_BYTES_MIN {
            return Err(Error::Options(format!("the cluster secret must have at least {SECRET_BYTES_MIN} bytes")));
        }
        Ok(Self(bytes.into()))
    }

    /// The secret's bytes. Use them only as the key of a keyed hash.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(…)")
    }
}

/// A previous secret of the cluster, still accepted during a rotation.
#[derive(Debug, Clone)]
pub struct FormerSecret {
    pub secret: Secret,
    /// Values derived from the secret are valid until this wall-clock time, in ms since 1970.
    pub until_ms: u64,
}

/// PEM files with which a node proves which host it runs on.
#[derive(Debug, Clone)]
pub struct TlsFiles {
    /// The certificates of the CA that signs the nodes' certificates.
    pub ca: PathBuf,
    /// This node's certificate chain; it must name the host of `advertise`.
    pub cert: PathBuf,
    /// This node's private key.
    pub key: PathBuf,
}

#[derive(Debug, Clone, Copy)]
pub struct Timings {
    /// The interval between the leader's heartbeats.
    pub heartbeat_ms: u64,
    /// Shortest wait before campaigning, in ms.
    pub election_min_ms: u64,
    /// Longest wait before campaigning, and the leader's lease, in ms.
    pub election_max_ms: u64,
}

impl Timings {
    /// A node that has been silent for longer counts as gone: twice the longest election timeout.
    pub(crate) const fn silence_max_ms(&self) -> u64 {
        2 * self.election_max_ms
    }
}

impl Default for Timings {
    fn default() -> Self {
        Self { heartbeat_ms: 60, election_min_ms: 250, election_max_ms: 500 }
    }
}

/// Called once when the node cannot continue, such as after a failed sync or a broken invariant. Ends the process in
/// production.
pub type OnFatal = Arc<dyn Fn(&str) + Send + Sync>;

#[derive(Clone)]
pub struct Options {
    /// Where to listen for peers.
    pub listen: SocketAddr,
    /// The host and port at which peers reach this node.
    pub advertise: String,
    /// The URL at which clients reach this node.
    pub public_url: String,
    /// The data folder, which also contains the sled cache.
    pub data: PathBuf,
    pub secret: Secret,
    /// Previous secrets, the latest first.
    pub former_secrets: Vec<FormerSecret>,
    /// Certificates for connections between nodes. Without them, only the secret authenticates peers.
    pub tls: Option<TlsFiles>,
    pub timings: Timings,
    /// A snapshot is taken after this many bytes of log, or proportionally more once snapshots exceed 64 MiB.
    pub snapshot_log_bytes: u64,
    /// A snapshot is also taken once the oldest entry since the last snapshot has this age, unless all those entries
    /// are ticks.
    pub snapshot_every: Duration,
    pub archive: ArchivePolicy,
    /// How often the leader looks for records to archive.
    pub archive_every: Duration,
    /// How often the node reads all its pictures and archive segments, to find damage while other copies are good.
    pub scrub_every: Duration,
    /// How long a file that the state does not reference is kept after its last use.
    pub unused_file_grace: Duration,
    /// Bytes of log kept below a snapshot, for followers that have fallen behind.
    pub keep_log_bytes: u64,
    /// The size in bytes at which the log starts a new segment file.
    pub log_file_bytes: u64,
    /// The deadline for a request, including retries.
    pub request_deadline: Duration,
    /// How long requests wait for a leader; an ordinary election is over by then. After being leaderless for longer,
    /// this node rejects requests at once, so that clients can try another node.
    pub leaderless_max: Duration,
    /// Requests per second that this node accepts as leader; 0 means unlimited. Excess requests fail at once with
    /// [`Error::Busy`]; those that continue an existing hold or order are rejected last. Use the same value on all
    /// nodes.
    pub writes_per_s: u64,
    /// The sled cache is rebuilt when its folder grows beyond this size.
    pub cache_bytes_max: u64,
    /// Whether this node may campaign although its log's tail was cut off, and acknowledged entries may be missing. For
    /// an operator who knows that the unresponsive voters are lost for good.
    pub trust_cut_tail: bool,
    /// The newest rules version that this binary supports. Differs from [`booking::RULES_VERSION`] only in tests that
    /// simulate other releases.
    pub rules_version: u32,
    pub on_fatal: OnFatal,
}

impl Options {
    /// Creates options with the defaults from the operator's manual. The arguments are the options without a sensible
    /// default.
    pub fn new(listen: SocketAddr, advertise: &str, public_url: &str, data: PathBuf, secret: Secret) -> Self {
        Self {
            listen,
            advertise: advertise.to_owned(),
            public_url: public_url.to_owned(),
            data,
            secret,
            former_secrets: Vec::new(),
            tls: None,
            timings: Timings::default(),
            snapshot_log_bytes: 64 << 20,
            snapshot_every: Duration::from_hours(24),
            archive: ArchivePolicy::default(),
            archive_every: Duration::from_secs(5),
            scrub_every: Duration::from_hours(6),
            unused_file_grace: Duration::from_hours(1),
            keep_log_bytes: 64 << 20,
            log_file_bytes: 64 << 20,
            request_deadline: Duration::from_secs(5),
            leaderless_max: Duration::from_secs(2),
            writes_per_s: 0,
            cache_bytes_max: 2 << 30,
            trust_cut_tail: false,
            rules_version: booking::RULES_VERSION,
            on_fatal: Arc::new(|why| {
                tracing::error!(why, "the node must stop");
                std::process::abort();
            }),
        }
    }

    /// Checks the options, and reports all problems at once.
    pub(crate) fn validate(&self) -> Result<(), Error> {
        let t = self.timings;
        let mut problems = Vec::new();
        if t.election_min_ms >= t.election_max_ms {
            problems.push("election_min_ms must be less than election_max_ms".to_owned());
        }
        if t.heartbeat_ms == 0 || t.heartbeat_ms * 3 > t.election_min_ms {
            problems.push("heartbeat_ms must be more than 0 and at most a third of election_min_ms".to_owned());
        }
        if self.advertise.rsplit_once(':').is_none_or(|(host, port)| host.is_empty() || port.parse::<u16>().is_err()) {
            problems.push(format!("advertise must be host:port, not {:?}", self.advertise));
        }
        if problems.is_empty() { Ok(()) } else { Err(Error::Options(problems.join("; "))) }
    }
}

/// The node's interfaces to the outside world, each with one implementation for production and one for tests.
#[derive(Clone)]
pub struct Dependencies {
    /// The disk that holds the log, snapshot and identity files.
    pub disk: Arc<dyn Disk>,
    /// Whether to keep a sled cache of the state in the data folder.
    pub use_cache: bool,
    pub clock: Arc<dyn Clock>,
    /// Byte streams to and from peers.
    pub network: Arc<dyn Network>,
    pub executor: Arc<dyn BlockingExecutor>,
}
