//! Finds the row of the route table for a request's method and path.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use axum::http::{HeaderMap, Method};
use percent_encoding::percent_decode_str;
use utoipa::openapi::path::{HttpMethod, Operation};
use utoipa::openapi::{OpenApi as Document, RefOr, Response};

use crate::http::dispatch::Handler;
use crate::http::metrics::Class;
use crate::http::permissions::Access;
use crate::http::read_request::accepts;
use crate::routes::ROWS;

/// One row of the route table.
pub(crate) struct Row {
    /// It builds every schema that the handler uses, which is too slow for a node's start.
    pub(crate) openapi: fn() -> Document,
    pub(crate) methods: fn() -> Vec<HttpMethod>,
    pub(crate) path: fn() -> String,
    pub(crate) operation: fn() -> Operation,
    pub(crate) access: Access,
    pub(crate) class: Class,
    pub(crate) flags: &'static [Flag],
    pub(crate) handler: Handler,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Flag {
    /// The response may lack orders that were lost from the archive, and then says so in a header.
    Archive,
    /// It may read years of orders, or every customer, at a lower priority than sales, and so gets more time.
    Slow,
}

/// A row of the route table, combined with the method, path and media types from its handler's `utoipa::path`
/// attribute.
pub struct Route {
    row: &'static Row,
    pub method: Method,
    pub path: String,
    /// `Accept` must allow one of these media types. Empty if the route never responds with JSON, in which case
    /// `Accept` is ignored.
    media_types: Vec<String>,
}

/// [`ROUTES`] skips a row whose handler describes no operation. A test detects that by comparing with this count.
pub const ROW_COUNT: usize = ROWS.len();

/// All routes, in the order of the table.
pub static ROUTES: LazyLock<Vec<Route>> = LazyLock::new(|| ROWS.iter().filter_map(Route::from_row).collect());

/// The routes at each path.
static PATHS: LazyLock<matchit::Router<Vec<&'static Route>>> = LazyLock::new(|| {
    let mut by_path: BTreeMap<&str, Vec<&'static Route>> = BTreeMap::new();
    for route in ROUTES.iter() {
        by_path.entry(&route.path).or_default().push(route);
    }
    let mut paths = matchit::Router::new();
    for (path, routes) in by_path {
        // A path that conflicts with another is left out. A test detects that.
        drop(paths.insert(path, routes));
    }
    paths
});

/// Builds the path lookup at start-up, so that the first request is not delayed by it.
pub(crate) fn prepare() {
    LazyLock::force(&PATHS);
}

/// The percent-decoded parameters in a request path. `None` if no route matches, or a parameter is not UTF-8.
pub fn parameters(request_path: &str) -> Option<Vec<Cow<'_, str>>> {
    let matched = PATHS.at(request_path).ok()?;
    matched.params.iter().map(|(_, value)| percent_decode_str(value).decode_utf8().ok()).collect()
}

impl Route {
    fn from_row(row: &'static Row) -> Option<Self> {
        let method = (row.methods)().iter().find_map(method)?;
        Some(Self { row, method, path: (row.path)(), media_types: media_types((row.operation)()) })
    }

    pub(crate) fn handler(&self) -> Handler {
        self.row.handler
    }

    pub(crate) fn access(&self) -> Access {
        self.row.access
    }

    /// The route's class for rate limits and metrics.
    pub(crate) fn class(&self) -> Class {
        self.row.class
    }

    /// An OpenAPI document for just this route, from its handler's attribute.
    pub(crate) fn openapi(&self) -> Document {
        (self.row.openapi)()
    }
}

fn method(described: &HttpMethod) -> Option<Method> {
    match described {
        HttpMethod::Get => Some(Method::GET),
        HttpMethod::Post => Some(Method::POST),
        HttpMethod::Put => Some(Method::PUT),
        HttpMethod::Patch => Some(Method::PATCH),
        HttpMethod::Delete => Some(Method::DELETE),
        HttpMethod::Options | HttpMethod::Head | HttpMethod::Trace => None,
    }
}

/// Calculates [`Route::media_types`]. A non-empty list always includes JSON, because a client that accepts JSON can at
/// least read problems and responses without a body.
fn media_types(operation: Operation) -> Vec<String> {
    const JSON: &str = "application/json";
    let responses = operation.responses.responses.into_iter().filter(|(status, _)| status.starts_with('2'));
    let content_types = |response| match response {
        RefOr::T(Response { content, .. }) => content.into_keys().collect(),
        RefOr::Ref(_) => Vec::new(),
    };
    let responses: Vec<Vec<String>> = responses.map(|(_, response)| content_types(response)).collect();
    if responses
        .iter()
        .all(|content_types| !content_types.is_empty() && !content_types.iter().any(|media_type| media_type == JSON))
    {
        return Vec::new();
    }
    let others = responses.into_iter().flatten().filter(|media_type| media_type != JSON);
    std::iter::once(JSON.to_owned()).chain(others).collect()
}

/// The result of routing a request.
#[derive(Clone, Copy)]
pub struct RouteMatch {
    /// The path pattern from the table, or `-` for static files, web UI pages and unknown paths.
    pub path: &'static str,
    /// All routes at that path.
    pub(crate) routes: &'static [&'static Route],
    /// The route for the request's method, if there is one.
    pub route: Option<&'static Route>,
}

impl RouteMatch {
    pub fn resolve(method: &Method, request_path: &str) -> Self {
        let routes = PATHS.at(request_path).map_or(&[][..], |matched| matched.value);
        let method = if method == Method::HEAD { &Method::GET } else { method };
        Self {
            path: routes.first().map_or("-", |route| &route.path),
            routes,
            // A path has at most four methods, so a linear search is enough.
            route: routes.iter().copied().find(|route| route.method == method),
        }
    }

    /// The request's class for rate limits and metrics.
    pub fn class(self) -> Class {
        self.route.map_or(Class::Other, Route::class)
    }

    pub(crate) fn has(self, flag: Flag) -> bool {
        self.route.is_some_and(|route| route.row.flags.contains(&flag))
    }

    /// Whether the request polls a queue's status. That happens thousands of times a second, so it has a fast path and
    /// is logged only if it fails.
    pub(crate) fn polls_queue(self) -> bool {
        self.route.is_some_and(|route| route.class() == Class::Queue && route.method == Method::GET)
    }

    /// Whether `Accept` allows a media type that the route can respond with.
    pub fn is_acceptable(self, headers: &HeaderMap) -> bool {
        let content_types = self.route.map(|route| &route.media_types);
        content_types.is_some_and(Vec::is_empty)
            || accepts(headers, "application/json")
            || content_types.into_iter().flatten().any(|media_type| accepts(headers, media_type))
    }
}
