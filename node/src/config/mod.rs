//! A node's configuration as values: one TOML file and environment overrides, passed down, never global.
//! Deliberately not here: reading it (`read`) and what makes it wrong (`rules`). `deploy/config.toml` documents
//! every key; a test holds the two equal.

mod messages;
mod read;
mod rules;
mod secret;
mod traces;

pub(crate) use messages::{Push, Sms, Wallets, Webhooks};
pub(crate) use read::{Mistakes, load};
pub(crate) use secret::{FormerSecret, Secrets, read_private, read_secret, read_secrets};
pub(crate) use traces::Traces;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// All of a node's configuration.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Config {
    /// The process.
    pub(crate) node: Node,
    /// Clients.
    pub(crate) http: Http,
    /// Other nodes.
    pub(crate) peers: Peers,
    /// The cluster it belongs to.
    pub(crate) cluster: ClusterSection,
    /// Disk.
    pub(crate) storage: Storage,
    /// Memory.
    pub(crate) memory: Memory,
    /// Logging.
    pub(crate) log: Log,
    /// Traces for OpenTelemetry.
    pub(crate) traces: Traces,
    /// Bounds.
    pub(crate) limits: Limits,
    /// How much is taken of whom.
    pub(crate) rates: Rates,
    /// The payment provider.
    pub(crate) payments: Payments,
    /// Tokens for programs.
    pub(crate) tokens: Tokens,
    /// The mail server.
    pub(crate) mail: Mail,
    /// The gateway for text messages.
    pub(crate) sms: Sms,
    /// Notifications in browsers.
    pub(crate) push: Push,
    /// Changes pushed to other programs.
    pub(crate) webhooks: Webhooks,
    /// Apple Wallet and Google Wallet.
    pub(crate) wallets: Wallets,
    /// People, and what is kept of what they do.
    pub(crate) accounts: Accounts,
    /// What is printed.
    pub(crate) tickets: Tickets,
}

/// `[node]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Node {
    /// Everything the node keeps.
    pub(crate) data_dir: PathBuf,
    /// Threads that serve requests; 0: as many as cores, at most 4.
    pub(crate) worker_threads: usize,
    /// Whether to ask for batch scheduling.
    pub(crate) batch_scheduling: bool,
}

/// `[http]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Http {
    /// Where clients are served.
    pub(crate) listen: SocketAddr,
    /// Base URL of this node; empty: `http://` and `listen`.
    pub(crate) advertise: String,
    /// Public base URLs of the cluster; empty: this node's.
    pub(crate) public_urls: Vec<String>,
    /// Origins of others whose pages may ask.
    pub(crate) allowed_origins: Vec<String>,
    /// Addresses and networks of proxies that are believed.
    pub(crate) trusted_proxies: Vec<String>,
    /// In which header they name their clients.
    pub(crate) proxy_header: String,
    /// The certificate chain that clients are shown; empty: no TLS.
    pub(crate) tls_cert: PathBuf,
    /// Its private key.
    pub(crate) tls_key: PathBuf,
}

/// `[peers]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Peers {
    /// Where nodes are served.
    pub(crate) listen: SocketAddr,
    /// Host and port for other nodes; empty: `listen`.
    pub(crate) advertise: String,
    /// Certificates that nodes' certificates are signed with; empty: no certificates.
    pub(crate) tls_ca: PathBuf,
    /// This node's certificate chain.
    pub(crate) tls_cert: PathBuf,
    /// This node's private key.
    pub(crate) tls_key: PathBuf,
}

/// `[cluster]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ClusterSection {
    /// File with the shared secret.
    pub(crate) secret_file: PathBuf,
    /// Secrets that were shared before, the latest first.
    pub(crate) former_secrets: Vec<FormerSecret>,
    /// Peer addresses of the nodes that join without a command.
    pub(crate) nodes: Vec<String>,
    /// A leader shows itself this often.
    pub(crate) heartbeat_ms: u64,
    /// Shortest wait before an election.
    pub(crate) election_min_ms: u64,
    /// Longest wait before an election.
    pub(crate) election_max_ms: u64,
    /// A request is answered within this.
    pub(crate) request_deadline_ms: u64,
}

/// `[storage]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Storage {
    /// Bytes of log between snapshots of up to 64 MiB.
    pub(crate) snapshot_log_bytes: u64,
    /// Bytes of log kept below a snapshot.
    pub(crate) keep_log_bytes: u64,
    /// Largest size of the copy of the state.
    pub(crate) copy_bytes_max: u64,
}

/// `[memory]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Memory {
    /// What the node may use; 0: what there is.
    pub(crate) limit_bytes: u64,
    /// Warn from here on.
    pub(crate) warn_percent: u64,
    /// Refuse new showtimes from here on.
    pub(crate) refuse_percent: u64,
}

/// `[log]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Log {
    /// Level, or a filter.
    pub(crate) level: String,
    /// How lines look.
    pub(crate) format: LogFormat,
    /// Where the line of each request goes; empty: to all others.
    pub(crate) requests_file: PathBuf,
}

/// How lines of the log look.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum LogFormat {
    /// For people.
    Text,
    /// For programs.
    Json,
}

/// `[limits]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Limits {
    /// Open HTTP connections.
    pub(crate) connections_max: usize,
    /// Of one address.
    pub(crate) connections_per_address: usize,
    /// Open live sockets.
    pub(crate) live_sockets_max: usize,
    /// Of one address.
    pub(crate) live_sockets_per_address: usize,
    /// Changes a second that the cluster takes; 0: as many as come.
    pub(crate) writes_per_second: u64,
    /// Seconds a stopping node waits for requests in flight.
    pub(crate) drain_seconds: u64,
}

/// `[rates]`: so many requests at once, which come back within so many seconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Rates {
    /// Of one address.
    pub(crate) address: [u32; 2],
    /// Holds from one address.
    pub(crate) holds: [u32; 2],
    /// Holds, orders and tickets read from one address.
    pub(crate) look_ups: [u32; 2],
    /// Sign-ins from one address.
    pub(crate) sign_ins: [u32; 2],
    /// Letters to others from one address that nobody pays for.
    pub(crate) letters: [u32; 2],
    /// Of one user, API key or program.
    pub(crate) caller: [u32; 2],
    /// Of one organization.
    pub(crate) organization: [u32; 2],
}

/// `[payments]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Payments {
    /// Which interface the provider has.
    pub(crate) provider: ProviderKind,
    /// Base URL of the provider; empty: Stripe's own, or else paid at the box office only.
    pub(crate) provider_url: String,
    /// What orders name it by.
    pub(crate) method: String,
    /// File with the key that it gave us.
    pub(crate) provider_key_file: PathBuf,
    /// File with the secret that its calls are signed with.
    pub(crate) webhook_secret_file: PathBuf,
    /// The least that it takes, such as `0.50 EUR`: one for each currency.
    pub(crate) least_amount: Vec<String>,
    /// Whether organizations can set up Stripe accounts of their own.
    pub(crate) own_accounts: bool,
    /// Base URL of Stripe's API.
    pub(crate) stripe_url: String,
}

/// The interface of a payment provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ProviderKind {
    /// That of the mock payment company.
    Generic,
    /// Stripe's.
    Stripe,
}

/// `[tokens]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Tokens {
    /// Days after which the key that signs tokens is followed by another.
    pub(crate) signing_key_days: u64,
}

/// `[mail]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Mail {
    /// Host of the mail server; empty: letters are read in the letter box.
    pub(crate) server: String,
    /// Its port.
    pub(crate) port: u16,
    /// How the connection is encrypted.
    pub(crate) security: Security,
    /// Certificate to trust besides the public ones.
    pub(crate) tls_ca: PathBuf,
    /// The account there; empty: none is needed.
    pub(crate) user: String,
    /// File with its password.
    pub(crate) password_file: PathBuf,
    /// Whom letters are from.
    pub(crate) sender: String,
    /// Where answers go; empty: to the sender.
    pub(crate) reply_to: String,
    /// Letters that are sent in a second.
    pub(crate) letters_per_second: u32,
    /// The same to addresses of one domain; 0: as many as of all.
    pub(crate) letters_per_second_to_one_provider: u32,
    /// The same of one organization; 0: as many as of all.
    pub(crate) letters_per_second_of_one_organization: u32,
}

/// How a connection to the mail server is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Security {
    /// From the first byte.
    Tls,
    /// After a first word in clear; never without.
    Starttls,
    /// Not at all: to this machine only.
    None,
}

/// `[accounts]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Accounts {
    /// Whether operators can do nothing before they have set a second factor up.
    pub(crate) operators_need_second_factor: bool,
    /// Days for which the audit log keeps what was done.
    pub(crate) audit_days: u64,
}

/// `[tickets]`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Tickets {
    /// Folder with fonts of further scripts; empty: none.
    pub(crate) fonts_dir: PathBuf,
}

const fn local(port: u16) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), port)
}

impl Default for Node {
    fn default() -> Self {
        Self { data_dir: "/var/lib/usher".into(), worker_threads: 0, batch_scheduling: false }
    }
}

impl Default for Tokens {
    fn default() -> Self {
        Self { signing_key_days: 90 }
    }
}

impl Default for Mail {
    fn default() -> Self {
        Self {
            server: String::new(),
            port: 465,
            security: Security::Tls,
            tls_ca: PathBuf::new(),
            user: String::new(),
            password_file: PathBuf::new(),
            sender: String::new(),
            reply_to: String::new(),
            letters_per_second: 10,
            letters_per_second_to_one_provider: 5,
            letters_per_second_of_one_organization: 0,
        }
    }
}

impl Default for Accounts {
    fn default() -> Self {
        Self { operators_need_second_factor: false, audit_days: 400 }
    }
}

impl Default for Http {
    fn default() -> Self {
        Self {
            listen: local(8080),
            advertise: String::new(),
            public_urls: Vec::new(),
            allowed_origins: Vec::new(),
            trusted_proxies: ["127.0.0.0/8", "::1"].map(str::to_owned).to_vec(),
            proxy_header: "x-forwarded-for".to_owned(),
            tls_cert: PathBuf::new(),
            tls_key: PathBuf::new(),
        }
    }
}

impl Default for Peers {
    fn default() -> Self {
        Self {
            listen: local(8180),
            advertise: String::new(),
            tls_ca: PathBuf::new(),
            tls_cert: PathBuf::new(),
            tls_key: PathBuf::new(),
        }
    }
}

impl Default for ClusterSection {
    fn default() -> Self {
        Self {
            secret_file: "/etc/usher/cluster.secret".into(),
            former_secrets: Vec::new(),
            nodes: Vec::new(),
            heartbeat_ms: 60,
            election_min_ms: 250,
            election_max_ms: 500,
            request_deadline_ms: 5_000,
        }
    }
}

impl Default for Storage {
    fn default() -> Self {
        Self { snapshot_log_bytes: 64 << 20, keep_log_bytes: 64 << 20, copy_bytes_max: 2 << 30 }
    }
}

impl Default for Memory {
    fn default() -> Self {
        Self { limit_bytes: 0, warn_percent: 70, refuse_percent: 90 }
    }
}

impl Default for Log {
    fn default() -> Self {
        Self { level: "info".to_owned(), format: LogFormat::Text, requests_file: PathBuf::new() }
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            connections_max: 20_000,
            connections_per_address: 2_000,
            live_sockets_max: 10_000,
            live_sockets_per_address: 1_000,
            writes_per_second: 0,
            drain_seconds: 10,
        }
    }
}

impl Default for Rates {
    fn default() -> Self {
        let quotas = api::Quotas::default();
        let pair = |quota: api::Quota| [quota.requests, quota.within_s];
        Self {
            address: pair(quotas.address),
            holds: pair(quotas.holds),
            look_ups: pair(quotas.look_ups),
            sign_ins: pair(quotas.sign_ins),
            letters: pair(quotas.letters),
            caller: pair(quotas.caller),
            organization: pair(quotas.organization),
        }
    }
}

impl Rates {
    /// None of them.
    #[cfg(test)]
    pub(crate) const OFF: Self = {
        let off = [0, 1];
        Self { address: off, holds: off, look_ups: off, sign_ins: off, letters: off, caller: off, organization: off }
    };

    /// As the edge takes them.
    pub(crate) fn quotas(&self) -> api::Quotas {
        let quota = |[requests, within_s]: [u32; 2]| api::Quota { requests, within_s };
        api::Quotas {
            address: quota(self.address),
            holds: quota(self.holds),
            look_ups: quota(self.look_ups),
            sign_ins: quota(self.sign_ins),
            letters: quota(self.letters),
            caller: quota(self.caller),
            organization: quota(self.organization),
        }
    }
}

impl Default for Payments {
    fn default() -> Self {
        Self {
            provider: ProviderKind::Generic,
            provider_url: String::new(),
            method: "mock".to_owned(),
            provider_key_file: PathBuf::new(),
            webhook_secret_file: PathBuf::new(),
            least_amount: Vec::new(),
            own_accounts: false,
            stripe_url: crate::payments::stripe::API_URL.to_owned(),
        }
    }
}

impl Config {
    /// Base URL under which clients reach this node, without a slash at the end.
    pub(crate) fn node_url(&self) -> String {
        if self.http.advertise.is_empty() {
            format!("{}://{}", if self.tls().is_some() { "https" } else { "http" }, self.http.listen)
        } else {
            self.http.advertise.trim_end_matches('/').to_owned()
        }
    }

    /// The files of the certificate that clients are shown, if this node speaks TLS with them.
    pub(crate) fn tls(&self) -> Option<api::TlsFiles> {
        let files = api::TlsFiles { cert: self.http.tls_cert.clone(), key: self.http.tls_key.clone() };
        (!files.cert.as_os_str().is_empty()).then_some(files)
    }

    /// Public base URLs of the cluster; at least one.
    pub(crate) fn public_urls(&self) -> Vec<String> {
        if self.http.public_urls.is_empty() {
            vec![self.node_url()]
        } else {
            self.http.public_urls.iter().map(|u| u.trim_end_matches('/').to_owned()).collect()
        }
    }

    /// The first public base URL of the cluster.
    pub(crate) fn home_url(&self) -> String {
        self.public_urls().into_iter().next().unwrap_or_default()
    }

    /// Host and port under which other nodes reach this one.
    pub(crate) fn peer_address(&self) -> String {
        if self.peers.advertise.is_empty() { self.peers.listen.to_string() } else { self.peers.advertise.clone() }
    }

    /// Threads that serve requests.
    pub(crate) fn worker_threads(&self) -> usize {
        match self.node.worker_threads {
            0 => std::thread::available_parallelism().map_or(2, |n| n.get().min(4)),
            n => n,
        }
    }
}
