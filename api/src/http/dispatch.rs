//! Dispatches a request to its handler. The middleware has already looked up the route, so rate limits, metrics,
//! authorisation and the handler all use the same row of the route table.
//!
//! This module replaces axum's router, whose second lookup and boxed services took 4 % of the CPU time of a hold
//! request.

use std::ops::RangeInclusive;
use std::pin::Pin;

use axum::body::{Body, HttpBody};
use axum::extract::Request;

use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use booking::ids;
use futures_util::TryFutureExt as _;

use crate::app::App;
use crate::http::masking::Masking;
use crate::http::permissions::Access;
use crate::http::problem::{Kind, Problem};
use crate::http::router::{Flag, Route, RouteMatch};
use crate::http::{caller, response};
use crate::json::time::Time;

/// The maximum delay between minting an id, when a request arrives, and the creation of its resource on the leader.
const CREATED_WITHIN_MS: u64 = 10_000;

/// A handler wrapped so that it runs its own extractors, which gives all handlers the same type.
pub(crate) type Handler = fn(Request, App) -> Pin<Box<dyn Future<Output = Response> + Send>>;

/// Authorises the request and calls its route's handler, or serves the web UI if no route has this path.
pub(crate) async fn dispatch_request(app: &App, target: RouteMatch, mut parts: Parts, body: Body) -> Response {
    let (is_head, is_safe) = (parts.method == Method::HEAD, parts.method.is_safe());
    let handler: Handler = match target.route {
        Some(route) => match route.access().enforce(app, &mut parts).await {
            Ok(()) => route.handler(),
            Err(problem) => return problem.into_response(),
        },
        None if target.routes.is_empty() => app.http.hooks.fallback,
        // Needs no authentication, because the response is the same for every caller.
        None => return not_allowed(target.routes),
    };
    let is_private = target.route.is_some_and(|route| is_private(app, route, &parts));
    let gap = target.has(Flag::Archive).then(|| archive_gap(app)).flatten();
    let masking = Masking::of_request(&parts);
    let retry_parts = may_not_be_applied(app, &parts).then(|| Box::new(parts.clone()));
    let mut response = run(handler, Request::from_parts(parts, body), app).await;
    if let Some(parts) = retry_parts.filter(|_| response.status() == StatusCode::NOT_FOUND) {
        match app.cluster.linearizable().await {
            Ok(_) => response = run(handler, Request::from_parts(*parts, Body::empty()), app).await,
            Err(error) if target.route.is_some() => return Problem::from(error).into_response(),
            // The web UI is served anyway: the page calls the API itself and shows any error.
            Err(_) => {}
        }
    }
    if let Some(masking) = masking {
        response = Box::pin(masking.apply(app, response)).await;
    }
    if is_private {
        response::forbid_storing(response.headers_mut());
    }
    if let Some(gap) = gap.filter(|_| response.status().is_success()) {
        response.headers_mut().insert("usher-archive-gap", gap);
    }
    // The server takes the length from the body, which the response to a HEAD request or a 304 no longer has.
    if let Some(bytes) = response.body().size_hint().exact().filter(|_| is_safe) {
        response.headers_mut().entry(header::CONTENT_LENGTH).or_insert_with(|| bytes.into());
    }
    if is_head {
        *response.body_mut() = Body::empty();
    }
    response
}

/// Whether the response may depend on who asks. The HTML of the pages never does.
fn is_private(app: &App, route: &Route, parts: &Parts) -> bool {
    !matches!(route.access(), Access::Public)
        || (parts.uri.path().starts_with("/api/") && caller::has_credentials(app, &parts.headers))
}

/// Says which orders have been given up.
fn archive_gap(app: &App) -> Option<HeaderValue> {
    let state = app.cluster.state();
    let gaps = || state.archive_gaps().filter(|gap| gap.orders > 0).map(|gap| &gap.time_ms);
    let (from, to) = (Time(*gaps().map(RangeInclusive::start).min()?), Time(*gaps().map(RangeInclusive::end).max()?));
    format!("orders={}, from=\"{from}\", to=\"{to}\"", state.given_up_orders_len()).parse().ok()
}

/// Withholds the response if it may lack archived orders.
fn run(handler: Handler, request: Request, app: &App) -> impl Future<Output = Response> {
    let is_read = request.method().is_safe();
    let problem =
        move |error: raft::Error| if is_read { error.into() } else { Kind::OutcomeUnknown.detail(error.to_string()) };
    raft::check_archive_reads(handler(request, app.clone())).unwrap_or_else(move |error| problem(error).into_response())
}

/// Whether the request reads a resource so new that this node may not have applied it yet. A 404 is then only sent
/// after the node has caught up.
fn may_not_be_applied(app: &App, parts: &Parts) -> bool {
    if !matches!(parts.method, Method::GET | Method::HEAD) {
        return false;
    }
    let minted = parts.uri.path().split(['/', '.']).filter_map(ids::time_from_text).max();
    minted.is_some_and(|minted| minted + CREATED_WITHIN_MS >= app.cluster.state().now_ms())
}

/// A 405 response that lists the methods allowed for the path.
fn not_allowed(routes: &[&Route]) -> Response {
    let methods =
        routes.iter().map(|route| if route.method == Method::GET { "GET,HEAD" } else { route.method.as_str() });
    (StatusCode::METHOD_NOT_ALLOWED, [(header::ALLOW, methods.collect::<Vec<_>>().join(","))]).into_response()
}
