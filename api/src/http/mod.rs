//! The HTTP layer: what every request passes through, whatever its route. It imports no feature folder; the few things
//! that it needs from features are [`Hooks`].
//!
//! A request passes `server` (with `tls`), `traces`, `middleware`, `router` and `dispatch`, in that order.
//!
//! - Who calls: `caller`, `cookies`, `tokens`, `key_usage`, `permissions`, `client_address`, `rate_limits`.
//! - What handlers extract: `read_request`, `write_request`, `request_context`, `idempotency`, `patch`, `pagination`,
//!   `rows`.
//! - Limits on what a request costs in memory: `request_body`, `json_limits`.
//! - What they return: `response`, `problem`, `outcome`, `masking`, `reasons`, `serde_errors`, `headers`.
//! - Steps of the middleware: `compression`, `conditional`, `unread_body`, `metrics`.
//! - Tools for handlers: `blocking_pool`, `public_cache`, `scan`, `ids`, `secrets`.
//! - `error`: why the server cannot start or go on.

pub(crate) mod blocking_pool;
pub(crate) mod caller;
pub(crate) mod client_address;
pub(crate) mod compression;
pub(crate) mod conditional;
pub(crate) mod cookies;
pub(crate) mod dispatch;
pub(crate) mod error;
pub(crate) mod headers;
pub(crate) mod idempotency;
pub(crate) mod ids;
mod json_limits;
pub(crate) mod key_usage;
mod masking;
pub(crate) mod metrics;
pub(crate) mod middleware;
pub(crate) mod normal_json;
pub(crate) mod outcome;
pub(crate) mod pagination;
pub(crate) mod patch;
pub(crate) mod permissions;
pub(crate) mod problem;
pub(crate) mod public_cache;
pub(crate) mod rate_limits;
pub(crate) mod read_request;
pub(crate) mod reasons;
mod request_body;
pub(crate) mod request_context;
pub(crate) mod response;
pub(crate) mod router;
pub(crate) mod rows;
pub(crate) mod scan;
pub(crate) mod secrets;
pub(crate) mod serde_errors;
pub(crate) mod server;
pub(crate) mod tls;
pub(crate) mod tokens;
pub(crate) mod traces;
pub(crate) mod unread_body;
pub(crate) mod write_request;

use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Once};

use axum::extract::Request;
use axum::http::HeaderMap;
use axum::http::request::Parts;
use axum::response::Response;

use crate::app::App;
use crate::config::Config;
use caller::AccessToken;
use client_address::{AddressLimiter, ClientAddress};
use dispatch::Handler;
use error::Error;
use ids::IdMinter;
use key_usage::KeyUsage;
use middleware::cors::SiteCheck;
use problem::Problem;
use rate_limits::RateLimiter;
use rate_limits::attempts::AttemptLimiter;
use request_body::BodyMemory;
use router::RouteMatch;
use tls::{AcmeCertificate, Certificate};
use traces::Traces;

/// Functions from the feature folders, passed in so that the HTTP layer need not import those folders.
pub(crate) struct Hooks {
    /// Handles paths that are not in the route table.
    pub(crate) fallback: Handler,
    /// Responds to a poll for a queue position without the handler, if it can.
    pub(crate) queue_fast_path: fn(&App, &Parts) -> Option<Response>,
    /// Returns a check of the origin if the request is one that the widget makes.
    pub(crate) widget_site_check: fn(&Request, RouteMatch) -> Option<SiteCheck>,
    /// Verifies an access token's signature and expiry.
    pub(crate) verify_access_token: fn(&App, &str) -> Result<AccessToken, Problem>,
}

pub(crate) struct HttpState {
    hooks: Hooks,
    pub(crate) rate_limiter: RateLimiter,
    /// Throttles requests for e-mails with links to orders or accounts.
    pub(crate) email_attempts: AttemptLimiter,
    /// Open connections per IP address.
    connections: Arc<AddressLimiter>,
    body_memory: BodyMemory,
    /// `None` for plain HTTP.
    pub(crate) certificate: Option<Certificate>,
    pub(crate) acme_certificate: AcmeCertificate,
    pub(crate) traces: Traces,
    pub(crate) ids: IdMinter,
    key_usage: KeyUsage,
    /// Starts at a random value, so that the ids of different nodes are unlikely to collide.
    next_request_id: AtomicU64,
    proxy_hint: Once,
}

impl HttpState {
    pub(crate) fn new(config: &Config, hooks: Hooks) -> Result<Self, Error> {
        Ok(Self {
            hooks,
            rate_limiter: RateLimiter::new(&config.quotas),
            email_attempts: AttemptLimiter::default(),
            connections: AddressLimiter::new(config.connections_per_address),
            body_memory: BodyMemory::default(),
            certificate: config.tls.clone().map(Certificate::read).transpose()?,
            acme_certificate: AcmeCertificate::default(),
            traces: Traces::default(),
            ids: IdMinter::default(),
            key_usage: KeyUsage::default(),
            next_request_id: AtomicU64::new(rand::random()),
            proxy_hint: Once::new(),
        })
    }

    /// A request id that is unique across all nodes with high probability.
    fn request_id(&self) -> u64 {
        self.next_request_id.fetch_add(1, Ordering::Relaxed)
    }

    /// Warns once if a private address looks like an unconfigured proxy, since all clients behind it would share one
    /// rate limit.
    fn warn_if_untrusted_proxy(&self, config: &Config, client: ClientAddress, headers: &HeaderMap) {
        let is_private = match client.address {
            IpAddr::V4(v4) => v4.is_private(),
            IpAddr::V6(v6) => v6.is_unique_local(),
        };
        if is_private && !client.is_proxy && headers.contains_key(config.proxy_header.as_str()) {
            self.proxy_hint.call_once(|| {
                let header = &config.proxy_header;
                tracing::warn!(address = %client.address, header, "this address seems to be a proxy: add it to \
                    http.trusted_proxies");
            });
        }
    }
}
