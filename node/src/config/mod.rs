//! A node's configuration: one TOML file with environment overrides. It is passed down as a value, never global. `read`
//! parses it and `validation` checks it. `deploy/config.toml` documents every key, and a test keeps that file in step
//! with these types.

mod alerts;
mod backup;
pub(crate) mod https;
mod message_validation;
mod messages;
mod read;
mod secret;
mod traces;
mod validation;

pub(crate) use message_validation::{SAFE_URL_RULE, is_safe_url};
pub(crate) use messages::{Push, Sms, Wallets, Webhooks};
pub(crate) use read::{ConfigErrors, load, parse};
pub(crate) use secret::{FormerSecret, SecretError, Secrets, read_private_file, read_secret, read_secrets};
pub(crate) use traces::Traces;
pub(crate) use validation::{check, is_base_url};

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Config {
    pub(crate) node: Node,
    pub(crate) http: Http,
    pub(crate) https: https::Https,
    pub(crate) peers: Peers,
    pub(crate) cluster: ClusterSection,
    pub(crate) storage: Storage,
    pub(crate) backup: backup::Backup,
    pub(crate) memory: Memory,
    pub(crate) log: Log,
    pub(crate) traces: Traces,
    pub(crate) limits: Limits,
    pub(crate) rates: Rates,
    pub(crate) payments: Payments,
    pub(crate) tokens: Tokens,
    pub(crate) mail: Mail,
    pub(crate) alerts: alerts::Alerts,
    pub(crate) sms: Sms,
    pub(crate) push: Push,
    pub(crate) webhooks: Webhooks,
    pub(crate) wallets: Wallets,
    pub(crate) accounts: Accounts,
    pub(crate) tickets: Tickets,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Node {
    /// The folder for everything that the node stores.
    pub(crate) data_dir: PathBuf,
    /// Threads that serve requests. 0: one per core, up to 4.
    pub(crate) worker_threads: usize,
    /// Whether to use the kernel's `SCHED_BATCH` policy.
    pub(crate) batch_scheduling: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Http {
    /// The address for the REST API, the live feed and the web UI.
    pub(crate) listen: SocketAddr,
    /// The base URL of this node. Empty: derived from `listen`.
    pub(crate) advertise: String,
    /// The public base URLs of the cluster. Empty: that of `https.domain`, or else this node's URL.
    pub(crate) public_urls: Vec<String>,
    /// Other origins whose pages may call the API (CORS).
    pub(crate) allowed_origins: Vec<String>,
    /// Addresses and networks of reverse proxies that are trusted to name the client's address.
    pub(crate) trusted_proxies: Vec<String>,
    /// The header in which trusted proxies name the client.
    pub(crate) proxy_header: String,
    /// The certificate chain presented to clients. Empty: no TLS.
    pub(crate) tls_cert: PathBuf,
    /// The private key for `tls_cert`.
    pub(crate) tls_key: PathBuf,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Peers {
    /// The address for connections from other nodes.
    pub(crate) listen: SocketAddr,
    /// The host and port at which other nodes reach this one. Empty: `listen`.
    pub(crate) advertise: String,
    /// The certificate authority that signs the nodes' certificates. Empty: nodes use no certificates.
    pub(crate) tls_ca: PathBuf,
    /// This node's certificate chain.
    pub(crate) tls_cert: PathBuf,
    /// This node's private key.
    pub(crate) tls_key: PathBuf,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct ClusterSection {
    /// The file with the secret that all nodes share.
    pub(crate) secret_file: PathBuf,
    /// Earlier cluster secrets, newest first.
    pub(crate) former_secrets: Vec<FormerSecret>,
    /// Peer addresses of the nodes that join automatically.
    pub(crate) nodes: Vec<String>,
    /// The interval between the leader's heartbeats.
    pub(crate) heartbeat_ms: u64,
    pub(crate) election_min_ms: u64,
    pub(crate) election_max_ms: u64,
    /// The time limit for a request, including retries within the cluster.
    pub(crate) request_deadline_ms: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Storage {
    /// Bytes of log between two snapshots. Once a snapshot is larger than 64 MiB, the distance grows in proportion to
    /// its size.
    pub(crate) snapshot_log_bytes: u64,
    /// Bytes of log to keep before the latest snapshot.
    pub(crate) keep_log_bytes: u64,
    /// The on-disk cache of the state is rebuilt when it grows larger than this.
    pub(crate) copy_bytes_max: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Memory {
    /// The memory that the node may use. 0: the cgroup's limit, or all of the machine's memory.
    pub(crate) limit_bytes: u64,
    /// A warning is logged once this share of the memory limit is in use.
    pub(crate) warn_percent: u64,
    /// New showtimes, seating plans, pictures and vouchers are refused once this share of the memory limit is in use.
    pub(crate) refuse_percent: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Log {
    /// A level, or a filter such as `info,raft=debug`.
    pub(crate) level: String,
    pub(crate) format: LogFormat,
    /// A separate file for the request log. Empty: requests are logged with everything else.
    pub(crate) requests_file: PathBuf,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum LogFormat {
    Text,
    Json,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Limits {
    /// Open HTTP connections in total, including live sockets.
    pub(crate) connections_max: usize,
    /// Open HTTP connections per client address.
    pub(crate) connections_per_address: usize,
    /// Open live sockets in total.
    pub(crate) live_sockets_max: usize,
    /// Open live sockets per client address.
    pub(crate) live_sockets_per_address: usize,
    /// The write rate limit for the whole cluster. 0: no limit.
    pub(crate) writes_per_second: u64,
    /// How long a stopping node waits for requests in flight.
    pub(crate) drain_seconds: u64,
}

/// The `[rates]` section. Each limit is `[requests, seconds]`: a burst of that many requests, refilled evenly over that
/// time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Rates {
    /// All requests from one IP address.
    pub(crate) address: [u32; 2],
    /// New holds from one IP address.
    pub(crate) holds: [u32; 2],
    /// Reads of holds, orders and tickets from one IP address.
    pub(crate) look_ups: [u32; 2],
    /// Sign-ins from one IP address.
    pub(crate) sign_ins: [u32; 2],
    /// E-mails to third parties that one IP address can trigger without paying.
    pub(crate) letters: [u32; 2],
    /// All requests of one user, API key or client.
    pub(crate) caller: [u32; 2],
    /// One organization's holds, and all requests of its staff and clients.
    pub(crate) organization: [u32; 2],
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Payments {
    pub(crate) provider: ProviderKind,
    /// The provider's base URL. Empty: Stripe's own URL for Stripe; otherwise orders can only be paid at the box
    /// office.
    pub(crate) provider_url: String,
    /// The provider's name in an order's `payment.method`.
    pub(crate) method: String,
    /// The file with the provider's API key.
    pub(crate) provider_key_file: PathBuf,
    /// The file with the secret that signs the provider's webhooks.
    pub(crate) webhook_secret_file: PathBuf,
    /// The provider's minimum amount in each currency, such as `0.50 EUR`.
    pub(crate) least_amount: Vec<String>,
    /// The provider's rate limits for one account. 0: Stripe's usual one, or none for a generic provider.
    pub(crate) calls_per_second: u32,
    pub(crate) calls_per_second_to_one_endpoint: u32,
    /// Whether organizations can set up Stripe accounts of their own.
    pub(crate) own_accounts: bool,
    /// The base URL of Stripe's API. Used for organizations' own accounts, and for the cluster's account if
    /// `provider_url` is empty.
    pub(crate) stripe_url: String,
}

/// The API that a payment provider offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ProviderKind {
    /// The API of the mock payment provider.
    Generic,
    Stripe,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Tokens {
    /// Days after which the key that signs tokens is rotated.
    pub(crate) signing_key_days: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Mail {
    /// Whether this node sends e-mails at all.
    pub(crate) send: bool,
    /// The mail server's host. Empty: the one that an operator has saved is used, if any.
    pub(crate) server: String,
    pub(crate) port: u16,
    pub(crate) security: Security,
    /// An additional certificate authority to trust.
    pub(crate) tls_ca: PathBuf,
    /// The SMTP user name. Empty: no authentication.
    pub(crate) user: String,
    /// The file with the SMTP password.
    pub(crate) password_file: PathBuf,
    /// The OAuth token endpoint. Empty: the password is used.
    pub(crate) oauth_token_url: String,
    pub(crate) oauth_client_id: String,
    /// The file with the OAuth client's secret.
    pub(crate) oauth_secret_file: PathBuf,
    pub(crate) oauth_scope: String,
    /// The `From` address.
    pub(crate) sender: String,
    /// The `Reply-To` address. Empty: replies go to the sender.
    pub(crate) reply_to: String,
    /// The rate limit for the whole cluster.
    pub(crate) letters_per_second: u32,
    /// The rate limit per recipient domain. 0: no separate limit.
    pub(crate) letters_per_second_to_one_provider: u32,
    /// The rate limit per organization. 0: no separate limit.
    pub(crate) letters_per_second_of_one_organization: u32,
    /// The most e-mails in any minute, hour or day. 0: no limit.
    pub(crate) letters_per_minute: u32,
    pub(crate) letters_per_hour: u32,
    pub(crate) letters_per_day: u32,
    /// The most connections to the server at a time.
    pub(crate) connections: usize,
}

/// How a connection to the mail server is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Security {
    /// Implicit TLS, from the first byte.
    Tls,
    /// STARTTLS. It is required: there is no fallback to plain text.
    Starttls,
    /// Unencrypted. Only allowed for a server on this machine.
    None,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Accounts {
    /// Whether operators must set up a second factor before they can do anything else.
    pub(crate) operators_need_second_factor: bool,
    /// How many days audit entries are kept.
    pub(crate) audit_days: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Tickets {
    /// A folder with additional fonts for printed tickets. Empty: only the built-in fonts.
    pub(crate) fonts_dir: PathBuf,
}

const fn loopback(port: u16) -> SocketAddr {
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

impl Mail {
    /// Whether the node sends through a server that is named here.
    pub(crate) fn has_server(&self) -> bool {
        self.send && !self.server.is_empty()
    }
}

impl Default for Mail {
    fn default() -> Self {
        Self {
            send: true,
            server: String::new(),
            port: 465,
            security: Security::Tls,
            tls_ca: PathBuf::new(),
            user: String::new(),
            password_file: PathBuf::new(),
            oauth_token_url: String::new(),
            oauth_client_id: String::new(),
            oauth_secret_file: PathBuf::new(),
            oauth_scope: "https://outlook.office365.com/.default".to_owned(),
            sender: String::new(),
            reply_to: String::new(),
            letters_per_second: 0,
            letters_per_second_to_one_provider: 0,
            letters_per_second_of_one_organization: 0,
            letters_per_minute: 0,
            letters_per_hour: 0,
            letters_per_day: 0,
            connections: 16,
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
            listen: loopback(8080),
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
            listen: loopback(8180),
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
            letters: pair(quotas.messages),
            caller: pair(quotas.caller),
            organization: pair(quotas.organization),
        }
    }
}

impl Rates {
    /// All rate limits turned off.
    #[cfg(test)]
    pub(crate) const OFF: Self = {
        let off = [0, 1];
        Self { address: off, holds: off, look_ups: off, sign_ins: off, letters: off, caller: off, organization: off }
    };

    /// Converts to the type that the middleware uses.
    pub(crate) fn quotas(&self) -> api::Quotas {
        let quota = |[requests, within_s]: [u32; 2]| api::Quota { requests, within_s };
        api::Quotas {
            address: quota(self.address),
            holds: quota(self.holds),
            look_ups: quota(self.look_ups),
            sign_ins: quota(self.sign_ins),
            messages: quota(self.letters),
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
            calls_per_second: 0,
            calls_per_second_to_one_endpoint: 0,
            own_accounts: false,
            stripe_url: crate::payments::stripe::API_URL.to_owned(),
        }
    }
}

impl Config {
    /// The base URL at which clients reach this node, without a trailing slash.
    pub(crate) fn node_url(&self) -> String {
        if self.http.advertise.is_empty() {
            format!("{}://{}", if self.tls().is_some() { "https" } else { "http" }, self.http.listen)
        } else {
            self.http.advertise.trim_end_matches('/').to_owned()
        }
    }

    /// The certificate and key files, if this node serves HTTPS.
    pub(crate) fn tls(&self) -> Option<api::TlsFiles> {
        let files = api::TlsFiles { cert: self.http.tls_cert.clone(), key: self.http.tls_key.clone() };
        (!files.cert.as_os_str().is_empty()).then_some(files)
    }

    /// The certificates for connections between nodes, if any are configured.
    pub(crate) fn peer_tls(&self) -> Option<raft::TlsFiles> {
        let Peers { tls_ca, tls_cert, tls_key, .. } = &self.peers;
        let files = raft::TlsFiles { ca: tls_ca.clone(), cert: tls_cert.clone(), key: tls_key.clone() };
        (!tls_ca.as_os_str().is_empty()).then_some(files)
    }

    /// Public base URLs of the cluster; at least one.
    pub(crate) fn public_urls(&self) -> Vec<String> {
        if self.http.public_urls.is_empty() {
            vec![self.https.url().unwrap_or_else(|| self.node_url())]
        } else {
            self.http.public_urls.iter().map(|u| u.trim_end_matches('/').to_owned()).collect()
        }
    }

    /// The first public base URL of the cluster.
    pub(crate) fn home_url(&self) -> String {
        self.public_urls().into_iter().next().unwrap_or_default()
    }

    /// The host and port at which other nodes reach this one.
    pub(crate) fn peer_address(&self) -> String {
        if self.peers.advertise.is_empty() { self.peers.listen.to_string() } else { self.peers.advertise.clone() }
    }

    pub(crate) fn worker_threads(&self) -> usize {
        match self.node.worker_threads {
            0 => std::thread::available_parallelism().map_or(2, |n| n.get().min(4)),
            n => n,
        }
    }
}
