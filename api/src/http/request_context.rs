//! The context of a request: the client's address, the matched route and, once authenticated, the caller. The
//! middleware creates the context, authentication adds the caller, and the request's log line is written from the
//! context.
//!
//! The log line contains no free text from the caller: no URL or query string, no name and no token.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use axum::http::request::Parts;
use axum::http::{HeaderMap, Method};
use booking::command::Actor;
use booking::ids::OrganizationId;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::client_address::ClientAddress;
use crate::http::headers::{REQUEST_ID, SHORT_TEXT_BYTES_MAX, ShortText, short_text};
use crate::http::problem::Problem;
use crate::http::rate_limits::RateLimitStatus;
use crate::http::router::RouteMatch;

/// The `tracing` target of the request log, so that it can be filtered (`requests=off`) or written to its own file.
pub const REQUEST_LOG_TARGET: &str = "requests";

/// Per-request data for rate limits and the request log.
pub(crate) struct RequestContext {
    /// `None` in tests that use no connection.
    pub(crate) client: Option<ClientAddress>,
    pub(crate) route_match: RouteMatch,
    /// The request id, as used in the response, the log and the audit log.
    pub(crate) id: ShortText,
    caller: OnceLock<CallerInfo>,
}

struct CallerInfo {
    actor: Actor,
    organization: Option<OrganizationId>,
    rate_limit: Option<RateLimitStatus>,
}

impl RequestContext {
    /// Creates the context. `connected` is the other end of the connection.
    pub(crate) fn new(
        app: &App,
        connected: Option<ClientAddress>,
        headers: &HeaderMap,
        target: RouteMatch,
    ) -> Arc<Self> {
        if let Some(client) = connected {
            app.http.warn_if_untrusted_proxy(&app.config, client, headers);
        }
        let client = connected.map(|client| client.resolve_forwarded(&app.config, headers));
        Arc::new(Self { client, route_match: target, id: request_id(app, headers), caller: OnceLock::new() })
    }

    /// The context in a request's extensions.
    pub(crate) fn from_parts(parts: &Parts) -> Option<&Arc<Self>> {
        parts.extensions.get()
    }

    /// Counts the request against its IP address. Fails with 429 if the address is over its limit.
    pub(crate) fn check_address_limit(&self, app: &App) -> Result<(), Problem> {
        self.client.map_or(Ok(()), |client| app.http.rate_limiter.check_address(client, self.route_match.class()))
    }

    /// Records the caller and applies the caller's rate limits.
    pub(crate) fn record_caller(&self, app: &App, caller: &Caller) -> Result<(), Problem> {
        let (actor, organization) = (caller.actor(), caller.organization());
        let limit_result = app.http.rate_limiter.check_caller(actor, organization);
        let status = limit_result.as_ref().copied().unwrap_or_default();
        // If this is called twice for one request, the caller is the same, so the first value can stay.
        drop(self.caller.set(CallerInfo { actor, organization, rate_limit: status }));
        limit_result?;
        match self.client {
            Some(client) if !caller.is_staff() => app.http.rate_limiter.check_buyer(client, self.route_match.class()),
            Some(_) | None => Ok(()),
        }
    }

    /// The caller's rate limit status, once less than half of the quota remains.
    pub(crate) fn rate_limit_status(&self) -> Option<&RateLimitStatus> {
        self.caller.get()?.rate_limit.as_ref()
    }

    pub(crate) fn log(&self, method: &Method, status: u16, bytes: u64, elapsed: Duration) {
        if !tracing::enabled!(target: REQUEST_LOG_TARGET, tracing::Level::INFO) {
            return;
        }
        let caller_info = self.caller.get();
        let caller = match caller_info.map(|caller_info| caller_info.actor) {
            Some(Actor::Key(id)) => short_text(id),
            Some(Actor::User(id)) => short_text(id),
            Some(Actor::Client(id)) => short_text(id),
            Some(Actor::Buyer | Actor::Node) | None => short_text("-"),
        };
        let organization = caller_info.and_then(|caller_info| caller_info.organization);
        let organization = organization.map_or_else(|| short_text("-"), short_text);
        tracing::info!(
            target: REQUEST_LOG_TARGET,
            %method, route = self.route_match.path, status, bytes, us = elapsed.as_micros(), request_id = &*self.id,
            caller = &*caller, organization = &*organization
        );
    }
}

/// The caller's request id if it is well-formed, or else a new one.
fn request_id(app: &App, headers: &HeaderMap) -> ShortText {
    let supplied = headers.get(REQUEST_ID).and_then(|v| v.to_str().ok());
    let is_well_formed = |id: &&str| {
        (8..=SHORT_TEXT_BYTES_MAX).contains(&id.len())
            && id.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_'))
    };
    supplied
        .filter(is_well_formed)
        .map_or_else(|| short_text(format_args!("{:016x}", app.http.request_id())), short_text)
}
