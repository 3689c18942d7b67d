//! Traces of requests, for OpenTelemetry. A request that is sampled leaves a few times behind; `spans` later turns them
//! into a trace across all nodes. Deliberately not here: the wire format, and sending it (`node`).

pub(crate) mod parent;
pub(crate) mod spans;

use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

use axum::extract::Request;
use axum::http::Method;
use axum::response::Response;
use raft::{Proposed, Stretch};
use tokio::time::Instant;

use crate::app::{App, draw};
use crate::edge;
use crate::routes::Target;
use parent::Parent;

/// Requests that wait to be exported, which happens every second. Anybody can ask for a trace, so more are not traced.
const WAITING_MAX: usize = 500;

/// A request that was traced. Like its line in the log, it has nothing that its caller wrote, apart from ids.
struct Traced {
    trace: u128,
    parent: Option<u64>,
    method: Method,
    route: &'static str,
    status: u16,
    request_id: String,
    took: Stretch,
    proposed: Vec<Proposed>,
}

/// The traced requests that have not been exported yet.
#[derive(Default)]
pub(crate) struct Traces(Mutex<Vec<Traced>>);

impl Traces {
    fn waiting(&self) -> MutexGuard<'_, Vec<Traced>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The trace that a request is part of and its parent there, if it is to be traced. A caller's decision is followed.
fn sample(app: &App, request: &Request) -> Option<(u128, Option<u64>)> {
    let one_in = app.config.trace_one_in?;
    let sampled = match Parent::of(request.headers()) {
        Some(parent) => parent.is_sampled.then_some((parent.trace, Some(parent.span))),
        None => (one_in != 0 && rand::random_ratio(1, one_in)).then(|| (draw(), None)),
    };
    sampled.filter(|_| app.traces.waiting().len() < WAITING_MAX)
}

/// [`edge::answer`], traced if the request is sampled.
pub(crate) async fn answer(app: &App, request: Request, from: Option<IpAddr>) -> Response {
    let Some((trace, parent)) = sample(app, &request) else { return edge::answer(app, request, from).await };
    let (began, method) = (Instant::now(), request.method().clone());
    let route = Target::of(&method, request.uri().path()).path;
    let (response, proposed) = raft::with_proposals(Box::pin(edge::answer(app, request, from))).await;
    let request_id =
        response.headers().get(edge::REQUEST_ID).and_then(|id| id.to_str().ok()).unwrap_or_default().to_owned();
    let (status, took) = (response.status().as_u16(), (began, Instant::now()));
    app.traces.waiting().push(Traced { trace, parent, method, route, status, request_id, took, proposed });
    response
}
