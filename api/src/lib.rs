//! The HTTP and WebSocket API that every node serves. Requests become commands, replies become JSON, and changes become
//! frames of the live feed. The rules are in `booking`, consensus is in `raft`, and the process is in `node`.
//!
//! Two folders are the foundation, and import no feature:
//!
//! - `http`: the server, middleware, authentication, rate limits, extractors, responses and problems.
//! - `json`: times, amounts, prices, places and people as JSON.
//!
//! The feature folders hold the handlers, and may use each other:
//!
//! - `catalogue`: venues, seating plans, events, showtimes, pictures, the programme and search.
//! - `selling`: availability, queues, holds, orders, waitlists, tickets, wallets and the door.
//! - `customers`: finding, merging and importing customers, and their consent to marketing.
//! - `finance`: payments, refunds, bank transfers, tills, invoices and reports.
//! - `messages`: the outbox, the template editor, announcements and unsubscribing.
//! - `identity`: organizations, accounts, API keys, the OpenID provider, the audit log and privacy.
//! - `integrations`: the change feed and webhooks.
//! - `export`: all of an organization's data in one ZIP file.
//! - `operations`: cluster status, backups, health checks, metrics and traces.
//! - `site`: the web UI and the OpenAPI document.
//!
//! `routes` is the route table, `app` the shared state, and `config` the configuration. `fuzz` and `internals` expose
//! private items to tests.
//!
//! Work that needs no HTTP is in library crates next to `src/`: `composer` (e-mails, SMS and push texts), `documents`
//! (PDFs, spreadsheets, passes), `translations` (all texts, one file per language), `plan_import`, `bank` and
//! `pictures`.

mod app;
mod catalogue;
mod config;
mod customers;
mod export;
mod finance;
#[cfg(feature = "fuzz")]
#[doc(hidden)]
pub mod fuzz;
mod http;
mod identity;
mod integrations;
#[doc(hidden)]
pub mod internals;
mod json;
mod messages;
mod operations;
mod routes;
mod selling;
mod site;

use std::sync::atomic::Ordering;

use axum::body::Body;
use axum::http::{Request, Response};
use tokio::net::TcpListener;

pub use config::{Config, WallClock, WebUi};
pub use documents::money::format_decimal;
pub use documents::time::parse_rfc3339_ms;
pub use finance::merchants::secrets::stripe_keys;
pub use http::blocking_pool::BlockingPool;
pub use http::client_address::{InvalidNetwork, Network};
pub use http::error::Error;
pub use http::problem::Kind as ProblemKind;
pub use http::rate_limits::{Quota, Quotas};
pub use http::request_context::REQUEST_LOG_TARGET;
pub use http::tls::{TlsFiles, certificate_identity, certificate_validity_s, certificates_expire_at_s};
pub use http::tokens::{Tokens, secret_id, secrets_clash};
pub use integrations::webhooks::WebhookTarget;
pub use integrations::webhooks::deliveries::{WebhookBuildError, WebhookBuilder, WebhookRequest};
pub use integrations::webhooks::target::TargetError;
pub use json::people::normalize_email;
pub use messages::contacts::phone::is_in_countries;
pub use messages::editor::report_broken_template;
pub use messages::mail_server::secrets::saved_mail_account;
pub use messages::mail_server::{MailAccount, MailFailure, MailService, TestEmail};
pub use messages::push::{Endpoint, Notification, PushConfig, build_notification, remove_push_subscription};
pub use operations::certificate::HttpsConfig;
pub use operations::certificate::listeners::bind_public;
pub use operations::certificate::store::{AccountCredentials, CertificateStore, StoredCertificate};
pub use operations::conditions::kinds::{ConditionKind, Description, Topic};
pub use operations::conditions::observation::Observation;
pub use operations::conditions::source::HealthSource;
pub use operations::conditions::{Condition, ConditionKey, pause_remedy};
pub use operations::continuous_backup::loss_report::describe_loss;
pub use operations::continuous_backup::secrets::{backup_keys, is_secret_of};
pub use operations::continuous_backup::settings::BackupTargetJson;
pub use operations::continuous_backup::status::BEHIND_MAX_MS as BACKUP_BEHIND_MAX_MS;
pub use operations::continuous_backup::{BackupKeys, BackupProgress, BackupService, BackupTargetError, PreparedBackup};
pub use operations::metrics::ProcessInfo;
pub use operations::spans::{Attribute, Span, SpanSource};
pub use selling::queues::draw::{positions as queue_positions, seed_hash};
pub use selling::wallets::apple::ApplePush;
pub use selling::wallets::credentials::CredentialsError;
pub use selling::wallets::google::{GoogleAccount, GooglePass, GoogleWallet};
pub use selling::wallets::{PassUpdate, PassUpdateError, prepare_pass_update};
pub use site::ui::files::EmbeddedFile;

pub use finance::payments;

use app::App;
use http::server::Port;

/// A node's HTTP and WebSocket API.
#[derive(Clone)]
pub struct Api {
    app: App,
}

impl Api {
    /// Creates the API for a cluster. Fails if the secret is too short.
    pub fn new(config: Config, cluster: raft::Cluster) -> Result<Self, Error> {
        let app = App::new(config, cluster)?;
        http::router::prepare();
        Ok(Self { app })
    }

    /// Serves until `shutdown` completes. It then stops accepting connections, closes WebSockets with a hint to
    /// reconnect, and gives requests in flight [`Config::drain_timeout`] to finish. Fails if a listening socket
    /// fails.
    pub async fn serve(&self, listener: TcpListener, shutdown: impl Future<Output = ()>) -> Result<(), Error> {
        let (stop_public, public_stopping) = tokio::sync::watch::channel(false);
        let shutdown = async {
            shutdown.await;
            stop_public.send_replace(true);
            self.drain();
            self.app.selling.hub.close();
        };
        let main = http::server::serve(self.app.clone(), listener, Port::Main, shutdown, || self.sockets());
        let public = Box::pin(operations::certificate::listeners::serve(&self.app, public_stopping));
        tokio::select! {
            served = futures_util::future::try_join(main, public) => served.map(drop),
            never = operations::certificate::store::follow(&self.app) => never,
            never = identity::openid::keyring::rotate_when_due(&self.app) => never,
            never = Box::pin(operations::resealing::run(&self.app)) => never,
            never = Box::pin(selling::queues::pacing::run(&self.app)) => never,
            never = Box::pin(selling::memberships::house_time::run(&self.app)) => never,
            never = http::tls::watch_files(&self.app) => never,
            never = http::key_usage::record_usage(&self.app) => never,
            never = identity::audit::purge_expired(&self.app) => never,
            never = identity::audit::propose_deferred(&self.app) => never,
            never = Box::pin(catalogue::images::palette::backfill(&self.app)) => never,
        }
    }

    /// Makes `readyz` return 503 from now on, so that load balancers stop routing here before the node stops.
    pub fn drain(&self) {
        self.app.operations.stopping.store(true, Ordering::Relaxed);
    }

    /// The keys derived from the cluster secret. The node's background tasks use them to sign links and decrypt stored
    /// secrets.
    pub fn tokens(&self) -> std::sync::Arc<Tokens> {
        self.app.tokens.clone()
    }

    /// The composer with which the node's background tasks write messages.
    pub fn composer(&self) -> composer::Composer {
        self.app.messages.composer.clone()
    }

    /// Whether `readyz` returns 200.
    pub fn is_ready(&self) -> bool {
        operations::health::why_not_ready(&self.app, &self.app.cluster.status()).is_empty()
    }

    /// Sets whether new showtimes, seating plans, pictures and vouchers are rejected because memory is running out.
    pub fn refuse_growth(&self, refuse: bool) {
        self.app.operations.memory_full.store(refuse, Ordering::Relaxed);
    }

    /// Sets whether the port for HTTPS is closed, so that browsers use another node.
    pub fn refuse_visitors(&self, refuse: bool) {
        self.app.operations.refuses_visitors.store(refuse, Ordering::Relaxed);
    }

    /// Whether this node has a certificate from ACME.
    pub fn has_certificate(&self) -> bool {
        self.app.http.acme_certificate.validity().is_some()
    }

    /// Where the node keeps the certificates that it orders. `None` if there is no domain.
    pub fn certificate_store(&self) -> Option<CertificateStore> {
        Some(CertificateStore { app: self.app.clone(), https: self.app.config.https.clone()? })
    }

    /// The source of observations for the node's alerts.
    pub fn health_source(&self) -> HealthSource {
        HealthSource(self.app.clone())
    }

    /// The source of spans for the node's trace exporter.
    pub fn span_source(&self) -> SpanSource {
        SpanSource(self.app.clone())
    }

    /// The builder of requests for the node's webhook sender.
    pub fn webhook_builder(&self) -> WebhookBuilder {
        WebhookBuilder(self.app.clone())
    }

    /// The number of open live-feed WebSockets.
    pub fn sockets(&self) -> usize {
        self.app.selling.hub.sockets()
    }

    /// Handles one request without a connection, for tests.
    pub async fn handle(&self, request: Request<Body>) -> Response<Body> {
        http::traces::handle(&self.app, request, None).await
    }
}

/// Serves the API until `shutdown` completes. See [`Api::serve`].
pub async fn serve(
    config: Config,
    cluster: raft::Cluster,
    listener: TcpListener,
    shutdown: impl Future<Output = ()>,
) -> Result<(), Error> {
    Api::new(config, cluster)?.serve(listener, shutdown).await
}
