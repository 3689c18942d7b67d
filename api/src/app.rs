//! What every request is answered with: the cluster's handle, configuration, keys, caches.
//! Deliberately not here: routes (see `routes`), and what surrounds each request (see `edge`).

use std::borrow::Borrow;
use std::fmt;
use std::net::IpAddr;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Once};
use std::time::Duration;

use axum::http::HeaderMap;
use booking::contacts::Way;
use booking::ids::OrganizationId;
use booking::{Payload, ReplyType, Request, State};
use raft::{Answer, Clock, Cluster, FormerSecret, SystemClock};

use crate::accounts::attempts::Attempts;
use crate::action::Action;
use crate::audit::Guesses;
use crate::certificate::{Certificate, TlsFiles};
use crate::error::Error;
use crate::idempotency;
use crate::idempotency::Marked;
use crate::images::Sent;
use crate::issuer::access::Known;
use crate::issuer::ring::Ring;
use crate::keys::Used;
use crate::live::Hub;
use crate::metrics::{Metrics, Process};
use crate::payments::{Gateway, Payments};
use crate::peer::{Network, Peer, Shares};
use crate::plans::geometry::Geometries;
use crate::plans::labels::Oddities;
use crate::problem::{Kind, Problem};
use crate::push::Push;
use crate::queues::Lobby;
use crate::rates::{Quotas, Rates};
use crate::readers::Readers;
use crate::seats::Snapshots;
use crate::tickets::fonts::Fonts;
use crate::tokens::Tokens;
use crate::traces::Traces;
use crate::ui::Files;
use crate::wallets::google::GoogleWallet;

/// How the edge is set up.
#[derive(Debug, Clone)]
pub struct Config {
    /// Public base addresses of all nodes, such as `https://tickets.example`: CORS and the socket's Origin check.
    pub public_urls: Vec<String>,
    /// Origins of others whose pages may read what anybody may, and what they show tokens for; never by a session.
    pub allowed_origins: Vec<String>,
    /// Proxies that are believed when they say for whom they ask.
    pub trusted_proxies: Vec<Network>,
    /// The header in which they do: `forwarded`, or one that lists addresses, such as `x-forwarded-for`.
    pub proxy_header: String,
    /// The certificate that clients are shown; plain HTTP if none.
    pub tls: Option<TlsFiles>,
    /// How much is taken of whom.
    pub quotas: Quotas,
    /// The cluster's secret, at least 16 bytes: keys of all tokens derive from it; it guards `cluster/init`.
    pub secret: Vec<u8>,
    /// Secrets that it had before, the latest first.
    pub former_secrets: Vec<FormerSecret>,
    /// Where a backup is written before it is sent; as large as the data.
    pub scratch: PathBuf,
    /// Where the search index lies, a folder of its own; in memory if none.
    pub search_folder: Option<PathBuf>,
    /// Payment by a provider; at the box office only if none.
    pub payments: Option<Payments>,
    /// Stripe for organizations' own accounts; none if the operator has not turned them on.
    pub stripe: Option<Arc<dyn Gateway>>,
    /// Google Wallet; without it, no organization can set it up.
    pub google_wallet: Option<Arc<dyn GoogleWallet>>,
    /// Connections at one time; further ones wait to be accepted.
    pub connections_max: usize,
    /// Of one address; further ones are closed at once.
    pub connections_per_address: usize,
    /// Live sockets at one time; further ones are refused.
    pub sockets_max: usize,
    /// Of one address.
    pub sockets_per_address: usize,
    /// Threads that write to live sockets.
    pub live_threads: usize,
    /// Time for a request's headers to arrive, for an idle connection, and for a client to take more of an answer.
    pub header_timeout: Duration,
    /// Time for a request's body to arrive.
    pub body_timeout: Duration,
    /// Time for a request to be answered, whatever it waits for; but an operator's, who may wait for a backup.
    pub request_timeout: Duration,
    /// Time that requests in flight have when the node stops.
    pub drain_timeout: Duration,
    /// A key that signs tokens is followed by another after this.
    pub signing_key_age: Duration,
    /// Whether operators can do nothing before they have set a second factor up.
    pub operators_need_second_factor: bool,
    /// The audit log keeps what was done for so long.
    pub audit_kept: Duration,
    /// Fonts for tickets in scripts that the program has none of; none if no folder is named.
    pub ticket_fonts: Option<PathBuf>,
    /// Whether a mail server takes letters. Without one they are read here, and their links followed from here.
    pub sends_letters: bool,
    /// Whether a gateway takes text messages.
    pub sends_texts: bool,
    /// What the metrics say about the process.
    pub process: Process,
    /// How notifications are sent.
    pub push: Push,
    /// Networks that webhooks may be sent to although they are private, or without TLS.
    pub webhook_networks: Vec<Network>,
    /// One of so many requests is traced, besides those whose callers ask for it; with none, no request at all.
    pub trace_one_in: Option<u32>,
    /// What time it is for the rest of the world.
    pub clock: WallClock,
}

/// This machine's clock: for what others reckon with, who know nothing of cluster time. That may be far from theirs for weeks.
#[derive(Clone)]
pub struct WallClock(pub Arc<dyn Clock>);

impl fmt::Debug for WallClock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("WallClock").field(&self.0.wall_ms()).finish()
    }
}

impl Config {
    /// The defaults of the operator's manual, with what has no sensible default.
    pub fn new(public_urls: Vec<String>, secret: &[u8]) -> Self {
        Self {
            public_urls,
            allowed_origins: Vec::new(),
            trusted_proxies: Vec::new(),
            proxy_header: "x-forwarded-for".to_owned(),
            tls: None,
            quotas: Quotas::default(),
            secret: secret.to_vec(),
            former_secrets: Vec::new(),
            scratch: std::env::temp_dir(),
            search_folder: None,
            payments: None,
            stripe: None,
            google_wallet: None,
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
            audit_kept: Duration::from_hours(400 * 24),
            ticket_fonts: None,
            sends_letters: false,
            sends_texts: false,
            process: Process::default(),
            push: Push::default(),
            webhook_networks: Vec::new(),
            trace_one_in: None,
            clock: WallClock(Arc::new(SystemClock)),
        }
    }
}

impl Config {
    /// Whether something takes the letters that go by a way; else they are read here.
    pub(crate) fn sends(&self, way: Way) -> bool {
        match way {
            Way::Email => self.sends_letters,
            Way::Sms => self.sends_texts,
            Way::Push => !self.push.contact.is_empty(),
        }
    }
}

/// Plans, and pictures, that wait to be read: up to 16 MiB each.
const LARGE_WAITING_MAX: usize = 6;
/// Tickets that wait to be printed: a few ms each, some KB.
const PRINTS_WAITING_MAX: usize = 200;

/// Passwords that wait to be compared: some tens of ms each, and 19 MiB once it is their turn.
const PASSWORDS_WAITING_MAX: usize = 100;

/// The insides of [`App`].
pub(crate) struct Inner {
    pub(crate) cluster: Cluster,
    pub(crate) config: Config,
    pub(crate) tokens: Tokens,
    pub(crate) metrics: Metrics,
    pub(crate) hub: Arc<Hub>,
    pub(crate) search: Arc<search::Search>,
    pub(crate) geometries: Geometries,
    pub(crate) oddities: Oddities,
    pub(crate) readers: Readers,
    pub(crate) pictures: Readers,
    pub(crate) printers: Readers,
    pub(crate) reporters: Readers,
    /// What tickets are printed in.
    pub(crate) fonts: Arc<Fonts>,
    /// Who hash and compare passwords.
    pub(crate) hashers: Readers,
    pub(crate) attempts: Attempts,
    pub(crate) rates: Rates,
    pub(crate) lobby: Lobby,
    pub(crate) traces: Traces,
    /// Connections and live sockets, by address.
    pub(crate) connections: Arc<Shares>,
    pub(crate) sockets: Arc<Shares>,
    /// What clients are shown; none for plain HTTP.
    pub(crate) certificate: Option<Certificate>,
    /// Whether it was said that a proxy is not configured.
    proxy_hint: Once,
    /// Who asks for letters with the way to orders.
    pub(crate) lookups: Attempts,
    /// Codes of gift vouchers that were tried.
    pub(crate) gift_tries: Attempts,
    /// API keys that were used.
    pub(crate) used: Used,
    /// Guessing that is to be written down.
    pub(crate) guesses: Guesses,
    /// Keys that sign tokens.
    pub(crate) ring: Ring,
    /// Access tokens that were verified.
    pub(crate) known: Known,
    pub(crate) sent: Sent,
    /// Held while a picture is converted to WebP.
    pub(crate) converting: Arc<tokio::sync::Mutex<()>>,
    /// Turns to make a test payment.
    pub(crate) trials: tokio::sync::Semaphore,
    pub(crate) snapshots: Snapshots,
    /// The built web UI.
    pub(crate) files: Files,
    /// Whether the node is about to stop: `readyz` says so.
    pub(crate) stopping: AtomicBool,
    /// Whether an operator took it out of service, until that is undone or the node starts anew.
    pub(crate) out_of_service: AtomicBool,
    /// Whether new showtimes and seating plans are refused because memory runs out.
    pub(crate) memory_full: AtomicBool,
    /// Request ids: a random start, counted up.
    next_request: AtomicU64,
    /// When the last id was minted, and which of its millisecond it was.
    last_minted: AtomicU64,
}

/// What every request is answered with; cheap to clone.
///
/// The trait object halves the time to type-check this crate. Without it, the compiler proves again for every handler
/// that each field, down to openraft's types, is `Send` and `Sync`.
#[derive(Clone)]
pub(crate) struct App(Arc<dyn Borrow<Inner> + Send + Sync>);

impl Deref for App {
    type Target = Inner;
    fn deref(&self) -> &Inner {
        (*self.0).borrow()
    }
}

impl App {
    pub(crate) fn new(config: Config, cluster: Cluster) -> Result<Self, Error> {
        if config.secret.len() < 16 {
            return Err(Error::Secret);
        }
        let certificate = config.tls.clone().map(Certificate::read).transpose()?;
        let (former, shared) = (&config.former_secrets, cluster.secret_is_shared());
        let tokens = Tokens::of(&config.secret, former, shared, config.clock.clone());
        let hub = Hub::new(&cluster, config.sockets_max, config.live_threads).map_err(Error::Threads)?;
        let search = crate::search::start(&cluster, &hub, config.search_folder.clone()).map_err(Error::Threads)?;
        if config.trace_one_in.is_some() {
            cluster.keep_timeline();
        }
        let start = draw() as u64;
        let app = Self(Arc::new(Inner {
            tokens,
            metrics: Metrics::new(),
            hub,
            search,
            geometries: Geometries::default(),
            oddities: Oddities::default(),
            readers: Readers::of("seating plans", LARGE_WAITING_MAX),
            pictures: Readers::of("pictures", LARGE_WAITING_MAX),
            printers: Readers::of("tickets to print", PRINTS_WAITING_MAX),
            reporters: Readers::of("reports", PRINTS_WAITING_MAX),
            fonts: Arc::new(Fonts::of(config.ticket_fonts.as_deref())),
            hashers: Readers::of("passwords", PASSWORDS_WAITING_MAX),
            attempts: Attempts::default(),
            rates: Rates::new(&config.quotas),
            lobby: Lobby::default(),
            traces: Traces::default(),
            connections: Shares::of(config.connections_per_address),
            sockets: Shares::of(config.sockets_per_address),
            certificate,
            proxy_hint: Once::new(),
            lookups: Attempts::default(),
            gift_tries: Attempts::default(),
            used: Used::default(),
            guesses: Guesses::default(),
            ring: Ring::default(),
            known: Known::default(),
            sent: Sent::default(),
            converting: Arc::default(),
            trials: tokio::sync::Semaphore::new(crate::merchants::trial::AT_ONCE_MAX),
            snapshots: Snapshots::default(),
            files: Files::default(),
            stopping: AtomicBool::new(false),
            out_of_service: AtomicBool::new(false),
            memory_full: AtomicBool::new(false),
            next_request: AtomicU64::new(start),
            last_minted: AtomicU64::new(0),
            cluster,
            config,
        }));
        // The cluster must not keep alive what keeps it alive.
        let around = Arc::downgrade(&app.0);
        app.cluster.answer_programs(move |question| {
            around.upgrade().map_or_else(Vec::new, |inner| crate::cluster::answer(&Self(inner), question))
        });
        Ok(app)
    }

    /// An id for a request, unlike any other with high probability, on any node.
    pub(crate) fn request_id(&self) -> u64 {
        self.next_request.fetch_add(1, Ordering::Relaxed)
    }

    /// An id for something new. The ids of one node ascend within a millisecond too, so lists keep the order of creation.
    pub(crate) fn mint<Id>(&self, of: fn(u64, u128) -> Id) -> Id {
        let now = self.now_ms() << NTH_BITS;
        let next = |last: u64| now.max(last + 1);
        let last = self.last_minted.fetch_update(Ordering::Relaxed, Ordering::Relaxed, |last| Some(next(last)));
        let minted = next(last.unwrap_or_else(|last| last));
        let nth = u128::from(minted & ((1 << NTH_BITS) - 1));
        of(minted >> NTH_BITS, (nth << 64) | (draw() >> 64))
    }

    /// Says once that somebody close by seems to be a proxy: all who come through it would be bounded as one.
    pub(crate) fn hint_at_proxy(&self, peer: Peer, headers: &HeaderMap) {
        let is_close = match peer.address {
            IpAddr::V4(v4) => v4.is_private(),
            IpAddr::V6(v6) => v6.is_unique_local(),
        };
        if is_close && !peer.is_proxy && headers.contains_key(self.config.proxy_header.as_str()) {
            self.proxy_hint.call_once(|| {
                let header = &self.config.proxy_header;
                tracing::warn!(address = %peer.address, header, "this address seems to be a proxy: add it to \
                    http.trusted_proxies");
            });
        }
    }

    /// Whether no more work should come to this node.
    pub(crate) fn is_draining(&self) -> bool {
        self.stopping.load(Ordering::Relaxed) || self.out_of_service.load(Ordering::Relaxed)
    }

    /// Whether people can choose to be told by a way. Where nothing at all is sent, as in a demo, all can be tried.
    pub(crate) fn offers(&self, way: Way) -> bool {
        let can = self.config.sends(way) || !self.config.sends_letters;
        can && self.cluster.state().takes_contacts()
    }

    /// Refuses what makes the state grow for good while the node's memory is nearly full; sales go on.
    pub(crate) fn must_have_room(&self) -> Result<(), Problem> {
        if self.memory_full.load(Ordering::Relaxed) {
            let full = "the node's memory is nearly full, so it accepts no further showtimes or seating plans";
            return Err(Kind::Conflict.detail(full));
        }
        Ok(())
    }

    /// Has a command carried out. `lane` is the organization whose turn it takes.
    pub(crate) fn propose<C: Payload>(
        &self,
        action: &Action,
        lane: impl Into<Option<OrganizationId>>,
        command: C,
    ) -> impl Future<Output = Result<Answer<C::Reply>, Problem>> {
        // Outside the future, which would otherwise keep room for the command until the answer comes.
        let marked = action.marked(self, command, |body| action.mark_of(body));
        self.propose_marked(marked, lane.into())
    }

    /// Separate from `propose`, so that it is compiled once for each type of reply and not for each command.
    async fn propose_marked<R: ReplyType>(
        &self,
        marked: Result<Marked<R>, Problem>,
        lane: Option<OrganizationId>,
    ) -> Result<Answer<R>, Problem> {
        marked?.propose(self, lane).await
    }

    /// Looks something up; if this node does not know it, makes sure that it is not just behind and looks again.
    /// The caller may have made the thing a moment ago through another node.
    pub(crate) async fn find<T>(&self, look: impl Fn(&State) -> Option<T>) -> Result<Option<T>, Problem> {
        if let Some(found) = look(&self.cluster.state()) {
            return Ok(Some(found));
        }
        self.cluster.linearizable().await?;
        Ok(look(&self.cluster.state()))
    }

    /// As [`App::find`]; 404 if it is not there.
    pub(crate) async fn must_find<T>(&self, look: impl Fn(&State) -> Option<T>) -> Result<T, Problem> {
        self.find(look).await?.ok_or_else(|| Kind::NotFound.problem())
    }

    /// Looks something up that an answer names; a follower may have to catch up with that answer first.
    pub(crate) async fn after<T>(&self, index: u64, look: impl Fn(&State) -> Option<T>) -> Result<T, Problem> {
        if let Some(found) = look(&self.cluster.state()) {
            return Ok(found);
        }
        self.cluster.wait_applied(index, BEHIND).await?;
        look(&self.cluster.state()).ok_or_else(|| Kind::Internal.problem())
    }

    /// Cluster time as this node knows it, in ms: for all that the rules decide about.
    pub(crate) fn now_ms(&self) -> u64 {
        self.cluster.now_ms()
    }

    /// What the clocks of others show, in ms: for codes of their devices, and for times that their programs compare.
    pub(crate) fn wall_ms(&self) -> u64 {
        self.config.clock.0.wall_ms()
    }
}

/// The bits of an id that count what one node made in a millisecond. 64 random bits follow.
const NTH_BITS: u32 = 16;

/// How long a node that is behind may take to catch up before a request is refused.
pub(crate) const BEHIND: Duration = Duration::from_secs(2);

/// 128 random bits that nobody can guess. From a generator of this thread, which the operating system seeds,
/// and not from the system each time: that call was made for every request.
pub(crate) fn draw() -> u128 {
    rand::random()
}

/// A request from the node itself. It takes effect once, however often it is forwarded.
pub(crate) fn own_request<C>(command: C) -> Request<C> {
    Request { idempotency: Some(idempotency::minted()), ..Request::of_node(command) }
}
