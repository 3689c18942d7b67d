//! What surrounds every request: ids, limits, `X-Min-Log-Index`, `Accept`, CORS, panics, problem details, conditional
//! and compressed responses, security headers, metrics, and the request's line in the log. One function instead of
//! layers: at 20,000 requests a second, each layer would be noticeable.

use std::net::IpAddr;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::FutureExt;
use tokio::time::Instant;

use crate::app::{App, BEHIND};
use crate::metrics::Class;
use crate::problem::{Kind, Problem};
use crate::queues::shortcut;
use crate::routes::Target;
use crate::unread::{self, Unread};
use crate::visit::{REQUESTS, Visit};
use crate::widget::access::Asked;
use crate::{compression, conditional, dispatch, tickets};

/// Which log index an answer reflects.
pub(crate) const LOG_INDEX: HeaderName = HeaderName::from_static("x-log-index");
/// Whether the answer is a repeat of an earlier one.
pub(crate) const REPLAYED: HeaderName = HeaderName::from_static("idempotency-replayed");
pub(crate) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
const MIN_LOG_INDEX: HeaderName = HeaderName::from_static("x-min-log-index");

/// What a browser may do with an answer that says nothing of it: show it, alone.
const POLICY: HeaderValue = HeaderValue::from_static("default-src 'none'; frame-ancestors 'none'");
/// The same of a PDF, whose reader is a page of the browser's own.
const POLICY_OF_PDF: HeaderValue = HeaderValue::from_static("frame-ancestors 'none'");
/// For two years browsers ask with TLS only.
const TLS_ONLY: HeaderValue = HeaderValue::from_static("max-age=63072000");

/// Answers a request that came from the other end of a connection, if there is one.
pub(crate) async fn answer(app: &App, request: Request, from: Option<IpAddr>) -> Response {
    let started = Instant::now();
    let target = Target::of(request.method(), request.uri().path());
    let class = target.class();
    let visit = Visit::from(app, from, request.headers(), target);
    let id = &*visit.id;
    let reads = matches!(*request.method(), Method::GET | Method::HEAD);
    let tags = reads.then(|| request.headers().get_all(header::IF_NONE_MATCH).iter().cloned());
    let tags: HeaderMap = tags.into_iter().flatten().map(|tag| (header::IF_NONE_MATCH, tag)).collect();
    let origin = request.headers().get(header::ORIGIN).cloned();
    let is_known = origin.as_ref().is_some_and(|origin| may_read(app, origin));
    let of_site = origin.as_ref().filter(|_| !is_known).and_then(|origin| {
        Some((Asked::of(request.method(), request.uri(), request.headers(), target)?, origin.to_str().ok()?))
    });
    let reader = || match &of_site {
        Some((asked, origin)) => asked.is_open(&app.cluster.state(), origin).then_some(Reader::Site),
        None => is_known.then_some(Reader::Known),
    };
    let is_preflight =
        request.method() == Method::OPTIONS && request.headers().contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
    let preflight = is_preflight.then(reader).flatten();
    let takes_gzip = compression::takes(request.headers(), "gzip");
    let logged = tracing::enabled!(target: REQUESTS, tracing::Level::INFO).then(|| request.method().clone());

    let (request, unread) = lent(request);
    let within = if class == Class::Cluster { Duration::MAX } else { app.config.request_timeout };
    let handled = tokio::time::timeout(within, handle(app, request, &visit, preflight));
    let handled = AssertUnwindSafe(handled).catch_unwind().await;
    let handled = handled.map(|in_time| in_time.unwrap_or_else(|_| Kind::OutcomeUnknown.problem().into_response()));
    let mut response = handled.unwrap_or_else(|_| {
        app.metrics.panics.fetch_add(1, Ordering::Relaxed);
        tracing::error!(request_id = id, "a request handler panicked");
        Kind::Internal.problem().into_response()
    });
    let mut has_it = false;
    if let Some(problem) = problem_of(&mut response) {
        app.metrics.refusal(problem.kind());
        let allow = response.headers_mut().remove(header::ALLOW);
        response = problem.write(id);
        if let Some(allow) = allow {
            response.headers_mut().insert(header::ALLOW, allow);
        }
    } else if !tags.is_empty() && response.status() == StatusCode::OK {
        let etag = response.headers().get(header::ETAG).and_then(|etag| etag.to_str().ok());
        has_it = etag.is_some_and(|etag| conditional::has(&tags, etag));
    }
    compression::pack(&mut response, takes_gzip, has_it).await;
    if has_it {
        not_modified(&mut response);
    }
    // Decided now: the node may have caught up with what the request is about.
    finish(app, &mut response, id, origin.as_ref().filter(|_| reader().is_some()));
    if let Some(standing) = visit.standing().filter(|_| response.status() != StatusCode::TOO_MANY_REQUESTS) {
        standing.tell(response.headers_mut());
    }
    if !unread.throw_away().await {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    let took = started.elapsed();
    app.metrics.request(class, response.status().as_u16(), took);
    if let Some(method) = logged.filter(|_| !(target.polls_queue() && response.status().is_success())) {
        let bytes = response.body().size_hint().lower();
        visit.log(&method, (response.status().as_u16(), bytes), took.as_micros());
    }
    response
}

/// The request with a body that tells what was left of it.
fn lent(request: Request) -> (Request, Unread) {
    let (parts, body) = request.into_parts();
    let (body, unread) = unread::lend(body);
    (Request::from_parts(parts, body), unread)
}

async fn handle(app: &App, request: Request, visit: &Arc<Visit>, preflight: Option<Reader>) -> Response {
    let (mut parts, body) = request.into_parts();
    match before(app, &parts, visit, preflight).await {
        Ok(None) => {}
        Ok(Some(response)) => return response,
        Err(problem) => return problem.into_response(),
    }
    parts.extensions.insert(visit.clone());
    dispatch::answer(app, visit.target, parts, body).await
}

/// What is settled before its route runs.
async fn before(
    app: &App,
    parts: &Parts,
    visit: &Visit,
    preflight: Option<Reader>,
) -> Result<Option<Response>, Problem> {
    visit.arrives(app)?;
    let (headers, path) = (&parts.headers, parts.uri.path());
    // Of most of what comes in the worst minute of an on-sale, nothing more needs to be known.
    if visit.target.class() == Class::PlaceHold && path.ends_with("/holds") {
        app.cluster.has_room()?;
    }
    if let Some(reader) = preflight {
        return Ok(Some(reader.preflight()));
    }
    if !path.starts_with("/api/") {
        return Ok(None);
    }
    // Which of several forms it is, is settled by its route.
    if !visit.target.accepted(headers) {
        return Err(Kind::NotAcceptable.problem());
    }
    if let Some(index) = min_index(headers)?
        && index > app.cluster.applied()
    {
        app.cluster.wait_applied(index, BEHIND).await?;
    }
    Ok(visit.target.polls_queue().then(|| shortcut::answer(app, parts)).flatten())
}

/// The index that `X-Min-Log-Index` asks for.
pub(crate) fn min_index(headers: &HeaderMap) -> Result<Option<u64>, Problem> {
    let Some(value) = headers.get(MIN_LOG_INDEX) else { return Ok(None) };
    let index = value.to_str().ok().and_then(|v| v.parse().ok());
    index.map(Some).ok_or_else(|| Problem::malformed("header", "X-Min-Log-Index", "expected a log index"))
}

/// The problem that the answer stands for, if any: one of ours, or a method that its path does not take.
fn problem_of(response: &mut Response) -> Option<Problem> {
    if let Some(problem) = response.extensions_mut().remove::<Problem>() {
        return Some(problem);
    }
    (response.status() == StatusCode::METHOD_NOT_ALLOWED).then(|| Kind::MethodNotAllowed.problem())
}

/// What the reader has is not sent again; the other headers are those of the answer itself (RFC 9110 section 15.4.5).
fn not_modified(response: &mut Response) {
    *response.status_mut() = StatusCode::NOT_MODIFIED;
    *response.body_mut() = Body::empty();
    response.headers_mut().remove(header::CONTENT_TYPE);
    response.headers_mut().remove(header::CONTENT_ENCODING);
}

/// `origin` is that of a page which may read the answer.
fn finish(app: &App, response: &mut Response, id: &str, origin: Option<&HeaderValue>) {
    let headers = response.headers_mut();
    if !headers.contains_key(LOG_INDEX) {
        headers.insert(LOG_INDEX, app.cluster.applied().into());
    }
    if let Ok(id) = HeaderValue::from_str(id) {
        headers.insert(REQUEST_ID, id);
    }
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    // Where a visitor comes from is nobody's business: an address may carry what only its owner should know.
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    if !headers.contains_key(header::CONTENT_SECURITY_POLICY) {
        let is_pdf = headers.get(header::CONTENT_TYPE).is_some_and(|form| form == tickets::PDF);
        headers.insert(header::CONTENT_SECURITY_POLICY, if is_pdf { POLICY_OF_PDF } else { POLICY });
    }
    if !app.config.public_urls.is_empty() && app.config.public_urls.iter().all(|url| url.starts_with("https://")) {
        headers.insert(header::STRICT_TRANSPORT_SECURITY, TLS_ONLY);
    }
    // Whoever keeps an answer must not give it to the page of another origin, nor to one of ours what nobody's page asked for.
    if origin.is_some() || !app.config.public_urls.is_empty() || !app.config.allowed_origins.is_empty() {
        headers.append(header::VARY, HeaderValue::from_static("origin"));
    }
    // Never with credentials: a page of another origin has the tokens that it shows, and no session.
    if let Some(origin) = origin {
        headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
        headers.insert(
            header::ACCESS_CONTROL_EXPOSE_HEADERS,
            HeaderValue::from_static(
                "date, etag, retry-after, ratelimit, ratelimit-policy, x-log-index, x-request-id, idempotency-replayed",
            ),
        );
    }
}

/// Whether an origin is one of the cluster's public addresses.
pub(crate) fn is_ours(app: &App, origin: &HeaderValue) -> bool {
    is_among(&app.config.public_urls, origin)
}

/// Whether an origin is another one whose pages may ask.
pub(crate) fn is_allowed(app: &App, origin: &HeaderValue) -> bool {
    is_among(&app.config.allowed_origins, origin)
}

/// Whether an origin's pages may use the whole API.
pub(crate) fn may_read(app: &App, origin: &HeaderValue) -> bool {
    is_ours(app, origin) || is_allowed(app, origin)
}

fn is_among(urls: &[String], origin: &HeaderValue) -> bool {
    urls.iter().any(|url| url.trim_end_matches('/').as_bytes().eq_ignore_ascii_case(origin.as_bytes()))
}

/// A page of another origin that may read an answer.
#[derive(Clone, Copy)]
enum Reader {
    /// Of another node, or of an origin in the configuration.
    Known,
    /// Of a site that embeds the widget.
    Site,
}

impl Reader {
    fn preflight(self) -> Response {
        let (methods, names) = match self {
            Self::Known => (
                "GET, POST, PATCH, PUT, DELETE",
                "authorization, content-type, idempotency-key, if-match, if-none-match, x-altcha, x-hold-token, \
                 x-min-log-index, x-organization, x-queue-ticket, traceparent, tracestate",
            ),
            Self::Site => {
                ("GET, POST, DELETE", "content-type, idempotency-key, x-altcha, x-hold-token, x-min-log-index")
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
