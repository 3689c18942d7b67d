//! Serves the web UI's files and pages. Every page URL gets the same HTML shell, with its own title and description and
//! the first API responses that its scripts would request. These URLs are not in the route table, because the OpenAPI
//! document covers only the API. The UI itself is in the repository's `ui/` folder.

pub(crate) mod event_page;
pub(crate) mod files;
mod manifest;
pub(crate) mod manual;
mod prerender;
mod robots;
mod shell;

use axum::extract::{Request, State as AxumState};
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::response::Response;

pub(crate) use files::Files;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::selling::queues::plain;

/// Pages whose path is a single fixed segment.
const STATIC_PAGES: [&str; 16] = [
    "join",
    "member",
    "donate",
    "subscriptions",
    "account",
    "basket",
    "find",
    "withdraw",
    "renew",
    "help",
    "accessibility",
    "terms",
    "privacy",
    "legal",
    "figures",
    "consent",
];
/// Pages whose path is `/{segment}/{id}`: the segment, and the prefix that the id must have.
const RESOURCE_PAGES: [(&str, &str); 11] = [
    ("e", "evt_"),
    ("s", "sht_"),
    ("q", "sht_"),
    ("c", "hld_"),
    ("o", "ord_"),
    ("t", "tkt_"),
    ("w", "sht_"),
    ("w", "wle_"),
    ("gift", "org_"),
    ("subscriptions", "pkg_"),
    // The second segment is an unsubscribe token rather than an id.
    ("unsubscribe", "uns_"),
];
/// The first path segment of the staff pages. The UI's own router knows which of them exist.
const STAFF_SEGMENT: &str = "admin";

/// Whether the UI has a page at this path. Some mail filters encode a link's `#` as `%23`, which the page corrects.
pub fn is_page(path: &str) -> bool {
    let path = path.split_once("%23").map_or(path, |(path, _)| path);
    let mut parts = path.strip_prefix('/').unwrap_or(path).split('/');
    match (parts.next().unwrap_or_default(), parts.next(), parts.next()) {
        ("", None, _) | (STAFF_SEGMENT, ..) => true,
        (name, None, _) => STATIC_PAGES.contains(&name),
        (segment, Some(id), None) => RESOURCE_PAGES.iter().any(|(l, prefix)| *l == segment && id.starts_with(prefix)),
        ("subscriptions", Some(id), Some("seats")) => id.starts_with("pkg_") && parts.next().is_none(),
        _ => false,
    }
}

/// Whether `Accept` names HTML, as a browser's navigation does, rather than only a wildcard.
fn wants_html(headers: &HeaderMap) -> bool {
    let values = headers.get_all(header::ACCEPT).iter().filter_map(|v| v.to_str().ok());
    values.flat_map(|v| v.split(',')).any(|range| range.trim().starts_with("text/html"))
}

/// The fallback for requests that match no route: serves the UI's files and pages, or else 404.
pub(crate) async fn fallback(AxumState(app): AxumState<App>, request: Request) -> Result<Response, Problem> {
    let not_found = || Kind::NotFound.detail("there is nothing at this address");
    let is_form = request.method() == Method::POST;
    if let Some(id) =
        plain::showtime_in_path(request.uri().path()).filter(|_| is_form || request.method() == Method::GET)
    {
        return Box::pin(plain::respond(&app, id, request)).await;
    }
    let (parts, _) = request.into_parts();
    let path = parts.uri.path();
    if !matches!(parts.method, Method::GET | Method::HEAD) || path.starts_with("/api/") {
        return Err(not_found());
    }
    if path == manifest::PATH {
        return Ok(manifest::respond(&app));
    }
    if path == robots::PATH {
        return Ok(robots::respond(&app));
    }
    let files = &app.site.files;
    if let Some(file) = manual::respond(files, path, &parts.headers).or_else(|| files.serve(path, &parts.headers)) {
        return Ok(file);
    }
    // A request for a script under an outdated name must not get HTML.
    if path.starts_with("/assets/") || !(is_page(path) || wants_html(&parts.headers)) {
        return Err(not_found());
    }
    let is_known_page = is_page(path);
    let mut page = shell::page(&app, &parts, is_known_page).await.ok_or_else(not_found)?;
    if !is_known_page {
        *page.status_mut() = StatusCode::NOT_FOUND;
    }
    Ok(page)
}

/// The home page, if the UI was built.
pub(crate) async fn home(app: &App, request: &axum::http::request::Parts) -> Option<Response> {
    shell::page(app, request, true).await
}
