//! The settings of the HTTP API and their defaults. The `node` crate fills them from its configuration file.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use booking::State;
use booking::messages::contacts::Channel;
use raft::{Clock, FormerSecret, SystemClock};

use crate::finance::payments::{Gateway, Payments};
use crate::http::client_address::Network;
use crate::http::rate_limits::Quotas;
use crate::http::tls::TlsFiles;
use crate::messages::mail_server::MailService;
use crate::messages::push::PushConfig;
use crate::operations::continuous_backup::BackupService;
use crate::operations::metrics::ProcessInfo;
use crate::selling::wallets::google::GoogleWallet;
use crate::site::ui::files::EmbeddedFile;

#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent settings")]
pub struct Config {
    /// Public base URLs of all nodes, such as `https://tickets.example`. Used for CORS and the WebSocket origin check.
    pub public_urls: Vec<String>,
    /// Third-party origins whose pages may read public data and anything they hold a token for. Session cookies are
    /// never accepted from these origins.
    pub allowed_origins: Vec<String>,
    /// Proxies that are trusted to report the client's address.
    pub trusted_proxies: Vec<Network>,
    /// The header in which trusted proxies report the client's address: `forwarded`, or one with a list of addresses
    /// such as `x-forwarded-for`.
    pub proxy_header: String,
    /// The TLS certificate and key; `None` for plain HTTP.
    pub tls: Option<TlsFiles>,
    /// The public listeners with a certificate from ACME; `None` if there is no domain.
    pub https: Option<crate::HttpsConfig>,
    /// Rate limits.
    pub quotas: Quotas,
    /// The cluster secret, at least 16 bytes. All token keys are derived from it, and `cluster/init` requires it.
    pub secret: Vec<u8>,
    /// Previous cluster secrets, newest first.
    pub former_secrets: Vec<FormerSecret>,
    /// The directory where a backup is written before it is sent. Needs as much free space as the data takes.
    pub scratch_dir: PathBuf,
    /// A dedicated directory for the search index; `None` keeps the index in memory.
    pub search_folder: Option<PathBuf>,
    /// The payment provider; with `None`, payment is only possible at the box office.
    pub payments: Option<Payments>,
    /// The gateway for organizations' own Stripe accounts; `None` unless the operator has enabled them.
    pub stripe: Option<Arc<dyn Gateway>>,
    /// The client for Google Wallet; with `None`, no organization can set up Google Wallet.
    pub google_wallet: Option<Arc<dyn GoogleWallet>>,
    /// The continuous backup; `None` if this node takes no part in it.
    pub backup: Option<Arc<dyn BackupService>>,
    /// The maximum number of open connections. Further ones wait to be accepted.
    pub connections_max: usize,
    /// The maximum number of connections per IP address. Further ones are closed at once.
    pub connections_per_address: usize,
    /// The maximum number of WebSockets for live availability. Further ones are refused.
    pub sockets_max: usize,
    /// The maximum number of live WebSockets per IP address.
    pub sockets_per_address: usize,
    /// The number of threads that write to live WebSockets.
    pub live_threads: usize,
    /// The timeout for a request's headers to arrive, for an idle connection, and for a client to read more of a
    /// response.
    pub header_timeout: Duration,
    /// The time that a request's body has to arrive, in addition to what its size takes at the slowest accepted rate.
    pub body_timeout: Duration,
    /// The timeout for handling a request, apart from its upload. Reports have a longer one. Operators are exempt,
    /// because a backup can take longer.
    pub request_timeout: Duration,
    /// How long requests in flight may take to finish at shutdown.
    pub drain_timeout: Duration,
    /// The age at which a token signing key is rotated.
    pub signing_key_age: Duration,
    /// Whether operators must set up a second factor before they can do anything else.
    pub operators_need_second_factor: bool,
    /// How long audit entries are kept.
    pub audit_retention: Duration,
    /// A directory of extra fonts, for tickets in scripts that the built-in fonts do not cover.
    pub ticket_fonts: Option<PathBuf>,
    /// Whether the node's configuration names a mail server. Without that or a saved one, e-mails stay in the outbox,
    /// where they and their links can be read.
    pub sends_email: bool,
    /// Tries mail servers; `None` if this node does not use a saved one.
    pub mail: Option<Arc<dyn MailService>>,
    /// Whether an SMS gateway is configured.
    pub sends_sms: bool,
    /// Who is told of health conditions, beside the operators.
    pub alert_addresses: Vec<String>,
    /// Whether one node is the operator's choice, and so no health condition.
    pub accepts_single_node: bool,
    /// Only numbers that start with one of these can get text messages. If it is empty, all can.
    pub sms_countries: Vec<String>,
    /// Text messages to numbers that start with one of these have no link.
    pub sms_without_links_to: Vec<String>,
    /// Information about the process, for the metrics.
    pub process: ProcessInfo,
    pub push: PushConfig,
    /// Networks that webhooks may be sent to even if they are private or the URL does not use TLS.
    pub webhook_networks: Vec<Network>,
    /// Traces one in this many requests, plus those whose caller asks for a trace. `None` disables tracing altogether.
    pub trace_one_in: Option<u32>,
    pub clock: WallClock,
    pub web_ui: WebUi,
}

/// The files of the web UI. Without any, only plain pages are served.
#[derive(Clone, Copy, Default)]
pub struct WebUi(pub &'static [EmbeddedFile]);

impl fmt::Debug for WebUi {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "WebUi({} files)", self.0.len())
    }
}

/// This machine's clock, for times that external systems compare with their own. Cluster time is unsuitable for those,
/// because it can differ considerably from the real time for weeks.
#[derive(Clone)]
pub struct WallClock(pub Arc<dyn Clock>);

impl fmt::Debug for WallClock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("WallClock").field(&self.0.wall_ms()).finish()
    }
}

impl Config {
    /// The defaults from the operator's manual. The arguments are the settings that have no sensible default.
    pub fn new(public_urls: Vec<String>, secret: &[u8]) -> Self {
        Self {
            public_urls,
            allowed_origins: Vec::new(),
            trusted_proxies: Vec::new(),
            proxy_header: "x-forwarded-for".to_owned(),
            tls: None,
            https: None,
            quotas: Quotas::default(),
            secret: secret.to_vec(),
            former_secrets: Vec::new(),
            scratch_dir: std::env::temp_dir(),
            search_folder: None,
            payments: None,
            stripe: None,
            google_wallet: None,
            backup: None,
            connections_max: 16_384,
            connections_per_address: 2_000,
            sockets_max: 12_000,
            sockets_per_address: 1_000,
            live_threads: 1,
            header_timeout: Duration::from_mins(1),
            body_timeout: Duration::from_secs(10),
            request_timeout: Duration::from_mins(1),
            drain_timeout: Duration::from_secs(10),
            signing_key_age: Duration::from_hours(90 * 24),
            operators_need_second_factor: false,
            audit_retention: Duration::from_hours(400 * 24),
            ticket_fonts: None,
            sends_email: false,
            mail: None,
            sends_sms: false,
            alert_addresses: Vec::new(),
            accepts_single_node: false,
            sms_countries: Vec::new(),
            sms_without_links_to: Vec::new(),
            process: ProcessInfo::default(),
            push: PushConfig::default(),
            webhook_networks: Vec::new(),
            trace_one_in: None,
            clock: WallClock(Arc::new(SystemClock)),
            web_ui: WebUi::default(),
        }
    }

    /// Whether messages on this channel are delivered. Otherwise they stay in the outbox.
    pub(crate) fn sends(&self, state: &State, channel: Channel) -> bool {
        match channel {
            _ if state.is_copy() => false,
            Channel::Email => self.sends_email || self.mail.is_some() && state.mail_settings().is_some(),
            Channel::Sms => self.sends_sms,
            Channel::Push => !self.push.contact.is_empty(),
        }
    }
}
