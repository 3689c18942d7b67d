//! Hands a request to its handler. `edge` has already found its route in the table, so the route that limits and metrics
//! see is the one that checks the caller and answers.

use std::pin::Pin;

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::handler::Handler as _;
use axum::http::request::Parts;
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use booking::ids;

use crate::app::App;
use crate::problem::Problem;
use crate::routes::{Route, Target};
use crate::ui;

/// An id is minted when a request arrives, and its thing is created when the leader has it: at most so much later.
const CREATED_WITHIN_MS: u64 = 10_000;

/// A handler, whatever it extracts from the request.
pub(crate) type Handler = fn(Request, App) -> Pin<Box<dyn Future<Output = Response> + Send>>;

/// The response of the request's route; of the web UI if there is none at its path.
pub(crate) async fn answer(app: &App, target: Target, mut parts: Parts, body: Body) -> Response {
    let is_head = parts.method == Method::HEAD;
    let handler: Handler = match target.route {
        Some(route) => match route.needs().admit(app, &mut parts).await {
            Ok(()) => route.handler(),
            Err(problem) => return problem.into_response(),
        },
        None if target.routes.is_empty() => |request, app| ui::answer.call(request, app),
        // Before anybody asks who calls: it is the same for everybody.
        None => return not_allowed(target.routes),
    };
    let again = may_be_unknown_here(app, &parts).then(|| Box::new(parts.clone()));
    let mut response = handler(Request::from_parts(parts, body), app.clone()).await;
    if let Some(parts) = again.filter(|_| response.status() == StatusCode::NOT_FOUND) {
        match app.cluster.linearizable().await {
            Ok(_) => response = handler(Request::from_parts(*parts, Body::empty()), app.clone()).await,
            Err(error) if target.route.is_some() => return Problem::from(error).into_response(),
            // A page of the web UI asks the API itself, and explains what it is told.
            Err(_) => {}
        }
    }
    if let Some(bytes) = response.body().size_hint().exact() {
        response.headers_mut().entry(header::CONTENT_LENGTH).or_insert_with(|| bytes.into());
    }
    if is_head {
        *response.body_mut() = Body::empty();
    }
    response
}

/// Whether the request reads something so new that this node may not have heard of it. Its 404 is then only sent once the
/// node has caught up.
fn may_be_unknown_here(app: &App, parts: &Parts) -> bool {
    if !matches!(parts.method, Method::GET | Method::HEAD) {
        return false;
    }
    let minted = parts.uri.path().split(['/', '.']).filter_map(ids::time_in).max();
    minted.is_some_and(|minted| minted + CREATED_WITHIN_MS >= app.cluster.state().now_ms())
}

/// 405, with the methods that the path does take.
fn not_allowed(routes: &[&Route]) -> Response {
    let methods =
        routes.iter().map(|route| if route.method == Method::GET { "GET,HEAD" } else { route.method.as_str() });
    (StatusCode::METHOD_NOT_ALLOWED, [(header::ALLOW, methods.collect::<Vec<_>>().join(","))]).into_response()
}
