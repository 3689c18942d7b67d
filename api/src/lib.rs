//! HTTP AND WEBSOCKET: the interface of every node. Requests become commands, answers become JSON, changes become
//! frames. Deliberately not here: any rule (`booking`), consensus (`raft`), the process (`node`).
//!
//! | file | what |
//! |---|---|
//! | `routes` `dispatch` | the route table; from a route to its handler |
//! | `app` `serve` `edge` | what requests share; connections; what surrounds each request |
//! | `certificate` `peer` `rates` `visit` | TLS; where a request comes from; how much is taken of whom; what is noted of a request |
//! | `action` `reading` `outcome` `reply` `unread` | requests that change something; requests that read; what a command came to; responses; unread bodies |
//! | `problem` `reasons` `mismatch` | errors, and the words of their reasons |
//! | `caller` `rights` `tokens` `sealing` `visibility` | who calls; what a route asks of its caller; bearer secrets; stored secrets; who sees what |
//! | `idempotency` `conditional` `compression` `patch` `lists` `looking` | once-only marks; ETags; packed answers; merge patches; pages, and what is looked for |
//! | `time` `money` `prices` `places` `hex` | values as JSON |
//! | `names` `people` | names as people type them, put as the rules know them; people's own names, and addresses that letters reach |
//! | `issuer/` | an OpenID provider for programs: clients, codes, tokens, signing keys |
//! | `images/` `readers` | pictures; the threads that read what is large |
//! | `venues` `plans/` `events` `showtimes` (with folders) `blocks` | the catalogue and seating |
//! | `example/` | a small house to try everything out with |
//! | `programme/` | what is on, for others: schema.org, calendars, feeds, pages |
//! | `availability` `seats` `live/` | counts, snapshots, the live feed |
//! | `changes/` `webhooks/` | the change feed for other programs, and where it is pushed |
//! | `search/` | finding events |
//! | `holds` `orders/` `tickets/` `vouchers` `waitlist/` `reservations` | selling |
//! | `wallets/` | tickets in Apple Wallet and Google Wallet |
//! | `queues/` | the waiting room, and proofs of work |
//! | `books/` | tills, gift vouchers, invoices, reports |
//! | `transfers/` | the bank account, bank statements, and the credits in them |
//! | `spreadsheet` `printing` | tables as CSV and Excel files; pages of a PDF |
//! | `door/` | tickets scanned, online and late, and passed on |
//! | `moving/` | tickets that were sold in another ticket system |
//! | `payments` `tasks` | what the payment provider says; what is to be done in the outside world |
//! | `merchants/` | organizations' own Stripe accounts, and disputes |
//! | `accounts/` | users, sessions, members |
//! | `letters/` | what people are told by mail |
//! | `contacts/` `push/` | how else they are reached; notifications of browsers |
//! | `keys` `organizations` `brand` `cluster` `backup` `operation` `metrics` | running it |
//! | `traces/` | sampled requests as spans, for OpenTelemetry |
//! | `audit` `privacy` | who did what; erasing buyers' personal data |
//! | `ui/` | the web UI: its files, and what its pages carry |
//! | `widget/` | the sites that may embed the widget, and what their pages may read |
//! | `docs` `error` | the OpenAPI document and the pages; why the edge cannot be served |
//! | `fuzz` | requests, sockets, plans and tokens, for `tests/fuzz` |
//! | `internals` | what the unit tests in `tests/http/unit` call |

mod accounts;
mod action;
mod app;
mod audit;
mod availability;
mod backup;
mod blocks;
mod books;
mod brand;
mod caller;
mod certificate;
mod changes;
mod cluster;
mod compression;
mod conditional;
mod contacts;
mod dispatch;
mod docs;
mod door;
mod edge;
mod error;
mod events;
mod example;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
mod hex;
mod holds;
mod idempotency;
mod images;
#[doc(hidden)]
pub mod internals;
mod issuer;
mod keys;
mod letters;
mod lists;
mod live;
mod looking;
mod merchants;
mod metrics;
mod mismatch;
mod money;
mod moving;
mod names;
mod operation;
mod orders;
mod organizations;
mod outcome;
mod patch;
pub mod payments;
mod peer;
mod people;
mod places;
mod plans;
mod prices;
mod printing;
mod privacy;
mod problem;
mod programme;
mod push;
mod queues;
mod rates;
mod readers;
mod reading;
mod reasons;
mod reply;
mod reservations;
mod rights;
mod routes;
mod sealing;
mod search;
mod seats;
mod serve;
mod showtimes;
mod spreadsheet;
mod tasks;
mod tickets;
mod time;
mod tokens;
mod traces;
mod transfers;
mod ui;
mod unread;
mod venues;
mod visibility;
mod visit;
mod vouchers;
mod waitlist;
mod wallets;
mod webhooks;
mod widget;

use std::sync::atomic::Ordering;

use axum::body::Body;
use axum::http::{Request, Response};
use tokio::net::TcpListener;

pub use app::{Config, WallClock};
pub use certificate::{TlsFiles, certificate_objection, certificates_expire_at_s};
pub use error::Error;
pub use letters::{LOGO_ID, QR_ID, Written, held_until};
pub use metrics::Process;
pub use peer::Network;
pub use push::{Endpoint, Notification, Push};
pub use queues::draw::{places as drawn_places, seed_hash};
pub use rates::{Quota, Quotas};
pub use time::moment_ms;
pub use tokens::{secret_name, secrets_clash};
pub use traces::spans::{Attribute, Span};
pub use visit::REQUESTS;
pub use wallets::PassUpdate;
pub use wallets::apple::ApplePush;
pub use wallets::google::{GoogleAccount, GooglePass, GoogleWallet};
pub use webhooks::Target;
pub use webhooks::deliveries::Parcel;

use app::App;

/// The interface of a node.
#[derive(Clone)]
pub struct Api {
    app: App,
}

impl Api {
    /// Sets the interface up over a cluster. Fails if the secret is too short.
    pub fn new(config: Config, cluster: raft::Cluster) -> Result<Self, Error> {
        let app = App::new(config, cluster)?;
        routes::prepare();
        Ok(Self { app })
    }

    /// Serves until `shutdown` is done; then no connection is taken, sockets close with a hint to reconnect, and
    /// requests in flight have [`Config::drain_timeout`] to end. Fails if the listening socket does.
    pub async fn serve(&self, listener: TcpListener, shutdown: impl Future<Output = ()>) -> Result<(), Error> {
        tokio::select! {
            served = serve::serve(self.app.clone(), listener, shutdown) => served,
            never = issuer::ring::keep(&self.app) => match never {},
            never = Box::pin(sealing::keep(&self.app)) => match never {},
            never = Box::pin(queues::pacing::keep(&self.app)) => match never {},
            never = certificate::keep(&self.app) => match never {},
            never = keys::tell_used(&self.app) => match never {},
            never = audit::forget_old(&self.app) => match never {},
            never = audit::tell_guesses(&self.app) => match never {},
            never = Box::pin(images::looks::catch_up(&self.app)) => match never {},
        }
    }

    /// Has `readyz` answer 503 from now on, so that load balancers turn away before the node stops.
    pub fn drain(&self) {
        self.app.stopping.store(true, Ordering::Relaxed);
    }

    /// Whether `readyz` answers 200.
    pub fn is_ready(&self) -> bool {
        operation::why_not_ready(&self.app, &self.app.cluster.status()).is_empty()
    }

    /// Whether new showtimes and seating plans are refused because memory runs out.
    pub fn refuse_growth(&self, refuse: bool) {
        self.app.memory_full.store(refuse, Ordering::Relaxed);
    }

    /// A letter in words, as it is to be sent now; none if what it is about is over.
    pub fn letter(&self, mail: &booking::letters::Mail) -> Option<Written> {
        letters::write(&self.app, mail)
    }

    /// The bytes of a picture; none if no node that can be reached has them.
    pub async fn picture(&self, file: [u8; 32]) -> Option<bytes::Bytes> {
        images::bytes(&self.app, file).await.ok()
    }

    /// A letter as a text message to be sent now; none if what it is about is over.
    pub fn text_message(&self, mail: &booking::letters::Mail) -> Option<String> {
        letters::text_message(&self.app, mail)
    }

    /// A letter as a notification to be sent now; none if what it is about is over, or the browser takes none any more.
    pub fn notification(&self, mail: &booking::letters::Mail) -> Option<Notification> {
        push::write(&self.app, mail)
    }

    /// The key that browsers subscribe with.
    pub fn push_key(&self) -> Option<String> {
        self.app.tokens.push().map(|signer| signer.public().to_owned())
    }

    /// Forgets the browser that a letter goes to, because its push service knows it no longer.
    pub async fn forget_browser(&self, mail: &booking::letters::Mail) {
        push::gone(&self.app, mail).await;
    }

    /// The keys of an organization's Stripe account; none if this node cannot decrypt them.
    pub fn stripe_keys(&self, account: booking::merchants::AccountId) -> Option<payments::Keys> {
        merchants::sealing::keys(&self.app, account)
    }

    /// A delivery to a webhook, as it is to be sent now; or why it cannot be.
    pub fn parcel(&self, id: booking::webhooks::deliveries::DeliveryId) -> Result<Parcel, &'static str> {
        webhooks::deliveries::parcel(&self.app, id)
    }

    /// What brings a pass up to date now; or why nothing can.
    pub fn pass_update(&self, id: booking::wallets::PassId) -> Result<PassUpdate, &'static str> {
        wallets::update(&self.app, id)
    }

    /// The spans of the requests that were traced since the last call.
    pub async fn spans(&self) -> Vec<Span> {
        traces::spans::take(&self.app).await
    }

    /// Live sockets open now.
    pub fn sockets(&self) -> usize {
        self.app.hub.sockets()
    }

    /// Answers one request without a connection, for tests.
    pub async fn answer(&self, request: Request<Body>) -> Response<Body> {
        traces::answer(&self.app, request, None).await
    }
}

/// Serves the interface until `shutdown` is done. See [`Api::serve`].
pub async fn serve(
    config: Config,
    cluster: raft::Cluster,
    listener: TcpListener,
    shutdown: impl Future<Output = ()>,
) -> Result<(), Error> {
    Api::new(config, cluster)?.serve(listener, shutdown).await
}
