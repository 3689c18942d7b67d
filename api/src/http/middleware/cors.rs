//! CORS: which origins may read a response, the response to a preflight, and the headers that say so.

use axum::extract::Request;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use booking::State;

use crate::app::App;
use crate::http::router::RouteMatch;

/// Decides whether the site at an origin may read the response to one request of the widget.
pub(crate) type SiteCheck = Box<dyn Fn(&State, &str) -> bool + Send + Sync>;

/// A request's origin, and what is needed to decide whether that origin may read the response.
pub(super) struct Cors {
    origin: Option<HeaderValue>,
    is_trusted: bool,
    is_preflight: bool,
    /// Set if an untrusted origin asks for one of the widget's routes.
    site_check: Option<SiteCheck>,
}

impl Cors {
    pub(super) fn from_request(app: &App, request: &Request, route: RouteMatch) -> Self {
        let origin = request.headers().get(header::ORIGIN).cloned();
        let is_trusted = origin.as_ref().is_some_and(|origin| is_trusted_origin(app, origin));
        let is_preflight = request.method() == Method::OPTIONS
            && request.headers().contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
        let site_check =
            if origin.is_some() && !is_trusted { (app.http.hooks.widget_site_check)(request, route) } else { None };
        Self { origin, is_trusted, is_preflight, site_check }
    }

    /// The kind of the origin, if it may read the response. Not cached, because the node may have applied the requested
    /// resource since the last call.
    fn allowed_origin(&self, app: &App) -> Option<CorsOrigin> {
        let Some(check) = &self.site_check else { return self.is_trusted.then_some(CorsOrigin::Trusted) };
        check(&app.cluster.state(), self.origin.as_ref()?.to_str().ok()?).then_some(CorsOrigin::WidgetSite)
    }

    /// The response, if the request is a preflight from an allowed origin.
    pub(super) fn preflight_response(&self, app: &App) -> Option<Response> {
        self.is_preflight.then(|| self.allowed_origin(app)).flatten().map(CorsOrigin::preflight)
    }

    pub(super) fn add_headers(&self, app: &App, headers: &mut HeaderMap) {
        let origin = self.origin.as_ref().filter(|_| self.allowed_origin(app).is_some());
        // The CORS headers depend on `Origin`, so caches must not reuse a response across origins, including one to a
        // request without `Origin`.
        if origin.is_some() || !app.config.public_urls.is_empty() || !app.config.allowed_origins.is_empty() {
            headers.append(header::VARY, HeaderValue::from_static("origin"));
        }
        // Credentials are never allowed: a cross-origin page can use its own tokens, but not the session cookie.
        if let Some(origin) = origin {
            headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
            headers.insert(
            header::ACCESS_CONTROL_EXPOSE_HEADERS,
            HeaderValue::from_static(
                "date, etag, retry-after, ratelimit, ratelimit-policy, x-log-index, x-request-id, idempotency-replayed, \
                usher-archive-gap",
            ),
        );
        }
    }
}

/// Whether an origin is one of the cluster's public URLs.
pub(crate) fn is_own_origin(app: &App, origin: &HeaderValue) -> bool {
    is_among(&app.config.public_urls, origin)
}

/// Whether an origin is one of the configured third-party origins.
pub(crate) fn is_allowed_origin(app: &App, origin: &HeaderValue) -> bool {
    is_among(&app.config.allowed_origins, origin)
}

/// Whether an origin's pages may use the whole API.
pub(crate) fn is_trusted_origin(app: &App, origin: &HeaderValue) -> bool {
    is_own_origin(app, origin) || is_allowed_origin(app, origin)
}

fn is_among(urls: &[String], origin: &HeaderValue) -> bool {
    urls.iter().any(|url| url.trim_end_matches('/').as_bytes().eq_ignore_ascii_case(origin.as_bytes()))
}

/// The kind of origin that may read a response through CORS.
#[derive(Clone, Copy)]
enum CorsOrigin {
    /// Another node, or an origin in the configuration.
    Trusted,
    /// A site that embeds the widget.
    WidgetSite,
}

impl CorsOrigin {
    fn preflight(self) -> Response {
        let (methods, names) = match self {
            Self::Trusted => (
                "GET, POST, PATCH, PUT, DELETE",
                "authorization, content-type, idempotency-key, if-match, if-none-match, x-altcha, x-hold-token, \
                 x-booking, x-confirmation, x-member-token, x-min-log-index, x-organization, x-queue-ticket, traceparent, \
                 tracestate",
            ),
            Self::WidgetSite => {
                ("GET, POST, PATCH, DELETE", "content-type, idempotency-key, x-altcha, x-hold-token, x-min-log-index")
            }
        };
        let mut response = StatusCode::NO_CONTENT.into_response();
        let headers = response.headers_mut();
        headers.insert(header::ACCESS_CONTROL_ALLOW_METHODS, HeaderValue::from_static(methods));
        headers.insert(header::ACCESS_CONTROL_ALLOW_HEADERS, HeaderValue::from_static(names));
        headers.insert(header::ACCESS_CONTROL_MAX_AGE, HeaderValue::from_static("600"));
        response
    }
}
