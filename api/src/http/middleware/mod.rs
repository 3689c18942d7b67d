//! The middleware around every request. [`handle_request`] lists its steps in order. They are plain functions rather
//! than tower layers, because at 20,000 requests a second each boxed layer would be noticeable.

pub(crate) mod cors;
mod security_headers;

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::FutureExt;
use tokio::time::Instant;

use crate::app::App;
use crate::http::client_address::ClientAddress;
use crate::http::headers::{LOG_INDEX, REQUEST_ID, log_index, min_index};
use crate::http::metrics::Class;
use crate::http::problem::{Kind, Problem};
use crate::http::request_body::upload_time;
use crate::http::request_context::RequestContext;
use crate::http::router::{Flag, RouteMatch};
use crate::http::unread_body::{self, UnreadBody};
use crate::http::{compression, conditional, dispatch};
use cors::Cors;

/// Handles one request from start to finish. `remote` is the other end of the connection, if there is one.
pub(crate) async fn handle_request(app: &App, request: Request, remote: Option<ClientAddress>) -> Response {
    let started = Instant::now();
    let route = RouteMatch::resolve(request.method(), request.uri().path());
    let context = RequestContext::new(app, remote, request.headers(), route);
    let method = request.method().clone();
    let cors = Cors::from_request(app, &request, route);
    let cached_tags = if_none_match(&request);
    let accepts_gzip = compression::accepts_encoding(request.headers(), "gzip");
    let timeout = request_timeout(app, route, &request);
    let (request, unread_body) = track_body(request);

    let mut response =
        with_timeout_and_panic_guard(app, &context, timeout, check_then_dispatch(app, request, &context, &cors)).await;

    render_problem(app, &context, &mut response);
    let is_cached = is_cached(&cached_tags, &response);
    compression::compress(&mut response, accepts_gzip, is_cached).await;
    if is_cached {
        make_not_modified(&mut response);
    }
    add_index_and_request_id(app, &context, response.headers_mut());
    security_headers::add(&app.config, response.headers_mut());
    cors.add_headers(app, response.headers_mut());
    add_rate_limit_headers(&context, &mut response);
    drain_or_close(unread_body, &mut response).await;
    record_metrics_and_log(app, &context, &method, &response, started.elapsed());
    response
}

/// Runs the checks before a handler, then the handler.
async fn check_then_dispatch(app: &App, request: Request, context: &Arc<RequestContext>, cors: &Cors) -> Response {
    let (mut parts, body) = request.into_parts();
    match check_request(app, &parts, context, cors).await {
        Ok(None) => {}
        Ok(Some(response)) => return response,
        Err(problem) => return problem.into_response(),
    }
    parts.extensions.insert(context.clone());
    dispatch::dispatch_request(app, context.route_match, parts, body).await
}

/// Checks limits, preflights, `Accept` and the minimum log index. Returns a response if the request needs no handler.
async fn check_request(
    app: &App,
    parts: &Parts,
    context: &RequestContext,
    cors: &Cors,
) -> Result<Option<Response>, Problem> {
    let route = context.route_match;
    context.check_address_limit(app)?;
    shed_load(app, route, parts)?;
    if let Some(response) = cors.preflight_response(app) {
        return Ok(Some(response));
    }
    if !parts.uri.path().starts_with("/api/") {
        return Ok(None);
    }
    check_accept(route, &parts.headers)?;
    wait_for_min_log_index(app, &parts.headers).await?;
    Ok(route.polls_queue().then(|| (app.http.hooks.queue_fast_path)(app, parts)).flatten())
}

/// Rejects a request for a hold before its body is read if the cluster is overloaded, as at the peak of an on-sale.
fn shed_load(app: &App, route: RouteMatch, parts: &Parts) -> Result<(), Problem> {
    if route.class() == Class::PlaceHold && parts.uri.path().ends_with("/holds") {
        app.cluster.check_capacity()?;
    }
    Ok(())
}

/// Only checks that some media type is acceptable; the handler chooses among them.
fn check_accept(route: RouteMatch, headers: &HeaderMap) -> Result<(), Problem> {
    if route.is_acceptable(headers) { Ok(()) } else { Err(Kind::NotAcceptable.problem()) }
}

async fn wait_for_min_log_index(app: &App, headers: &HeaderMap) -> Result<(), Problem> {
    if let Some(index) = min_index(headers)?
        && index > app.cluster.applied()
    {
        app.catch_up(index).await?;
    }
    Ok(())
}

/// The `If-None-Match` headers of a read, copied because the handler consumes the request.
fn if_none_match(request: &Request) -> HeaderMap {
    let is_read = matches!(*request.method(), Method::GET | Method::HEAD);
    let tags = is_read.then(|| request.headers().get_all(header::IF_NONE_MATCH).iter().cloned());
    tags.into_iter().flatten().map(|tag| (header::IF_NONE_MATCH, tag)).collect()
}

/// Wraps the request body, so that whatever the handler leaves unread can be drained afterwards.
fn track_body(request: Request) -> (Request, UnreadBody) {
    let (parts, body) = request.into_parts();
    let (body, unread_body) = unread_body::track(body);
    (Request::from_parts(parts, body), unread_body)
}

const REPORT_TIMEOUT: Duration = Duration::from_mins(10);

/// How long a request may take, including the upload of its body.
fn request_timeout(app: &App, route: RouteMatch, request: &Request) -> Duration {
    // Operators may wait for a backup, however long it takes.
    if route.class() == Class::Cluster {
        return Duration::MAX;
    }
    if route.has(Flag::Slow) {
        return REPORT_TIMEOUT;
    }
    app.config.request_timeout + upload_time(request.body().size_hint().upper().unwrap_or(u64::MAX))
}

/// Turns a timeout into a 504 and a panic into a 500. Not an `async fn`, whose future would keep a second copy of the
/// large `handling` future.
fn with_timeout_and_panic_guard(
    app: &App,
    context: &RequestContext,
    timeout: Duration,
    handling: impl Future<Output = Response>,
) -> impl Future<Output = Response> {
    AssertUnwindSafe(tokio::time::timeout(timeout, handling)).catch_unwind().map(|result| match result {
        Ok(Ok(response)) => response,
        Ok(Err(_)) => Kind::OutcomeUnknown.problem().into_response(),
        Err(_) => {
            app.metrics.panics.fetch_add(1, Ordering::Relaxed);
            tracing::error!(request_id = &*context.id, "a request handler panicked");
            Kind::Internal.problem().into_response()
        }
    })
}

/// Writes the body of a problem: one that a handler returned, or a 405 from the dispatcher.
fn render_problem(app: &App, context: &RequestContext, response: &mut Response) {
    let not_allowed = (response.status() == StatusCode::METHOD_NOT_ALLOWED).then(|| Kind::MethodNotAllowed.problem());
    let Some(problem) = response.extensions_mut().remove::<Problem>().or(not_allowed) else { return };
    app.metrics.record_problem(problem.kind());
    if problem.kind() == Kind::Internal {
        let route = context.route_match.path;
        tracing::error!(request_id = &*context.id, route, origin = %problem.origin(), "a request ended in an internal error");
    }
    let allow = response.headers_mut().remove(header::ALLOW);
    *response = problem.render(&context.id);
    if let Some(allow) = allow {
        response.headers_mut().insert(header::ALLOW, allow);
    }
}

/// Whether the client already has this version of the response.
fn is_cached(cached_tags: &HeaderMap, response: &Response) -> bool {
    if cached_tags.is_empty() || response.status() != StatusCode::OK {
        return false;
    }
    let etag = response.headers().get(header::ETAG).and_then(|etag| etag.to_str().ok());
    etag.is_some_and(|etag| conditional::is_cached(cached_tags, etag))
}

/// Turns a response into a 304 without a body, keeping its other headers (RFC 9110 section 15.4.5).
fn make_not_modified(response: &mut Response) {
    *response.status_mut() = StatusCode::NOT_MODIFIED;
    *response.body_mut() = Body::empty();
    response.headers_mut().remove(header::CONTENT_TYPE);
    response.headers_mut().remove(header::CONTENT_ENCODING);
}

fn add_index_and_request_id(app: &App, context: &RequestContext, headers: &mut HeaderMap) {
    if !headers.contains_key(LOG_INDEX) {
        headers.insert(LOG_INDEX, log_index(app.cluster.applied()));
    }
    if let Ok(id) = HeaderValue::from_str(&context.id) {
        headers.insert(REQUEST_ID, id);
    }
}

/// Skips a 429, which already has the headers of the limit that was exceeded.
fn add_rate_limit_headers(context: &RequestContext, response: &mut Response) {
    if let Some(status) = context.rate_limit_status().filter(|_| response.status() != StatusCode::TOO_MANY_REQUESTS) {
        status.add_headers(response.headers_mut());
    }
}

/// A connection can only be reused once the request's body has been read to its end.
async fn drain_or_close(unread_body: UnreadBody, response: &mut Response) {
    if !unread_body.drain().await {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
}

fn record_metrics_and_log(
    app: &App,
    context: &RequestContext,
    method: &Method,
    response: &Response,
    elapsed: Duration,
) {
    let (route, status) = (context.route_match, response.status());
    app.metrics.record_request(route.class(), status.as_u16(), elapsed);
    if !(route.polls_queue() && status.is_success()) {
        context.log(method, status.as_u16(), response.body().size_hint().lower(), elapsed);
    }
}
