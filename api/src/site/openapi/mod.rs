//! The API's documentation: the OpenAPI document, its rendered page, a page for each problem code, and a plain page at
//! `/` for builds without the web UI. Each route is described next to its handler.
//!
//! `operations` and `schemas` complete what utoipa generates, and `shared` moves repeated parts into components.

use std::sync::LazyLock;

use axum::body::Bytes;
use axum::extract::State as AxumState;
use axum::http::{HeaderName, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use serde_json::{Map, Value};
use utoipa::OpenApi;
use utoipa::openapi::tag::TagBuilder;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::router::ROUTES;
use crate::site::ui::manual;

mod operations;
pub(crate) mod schemas;
pub(crate) mod shared;

const HTML: &str = "text/html; charset=utf-8";
/// The content security policy: a page may load and fetch only from this node, cannot be framed, and cannot submit
/// forms.
const SECURITY_POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; base-uri 'none'; \
    form-action 'none'; frame-ancestors 'none'";
const HOME: &str = include_str!("../pages/home.html");
const DOCS: &str = include_str!("../pages/docs.html");
const DOCS_JS: &str = include_str!("../pages/docs.js");
const STYLE: &str = include_str!("../pages/style.css");

#[derive(OpenApi)]
#[openapi(info(
    title = "Usher",
    description = "A self-hosted box office. Amounts are in minor units (cents), times in RFC 3339 and UTC, IDs are \
            strings with a prefix. \
            Send an `Idempotency-Key` with every change: if you do not know whether a request succeeded, repeat it with the \
            same key, and it is carried out once. \
            Every response has an `X-Log-Index`. Send it as `X-Min-Log-Index` to read your own writes through any node. \
            Lists have pages, oldest items first unless stated otherwise: send `next_cursor` as `cursor` to get the next page, \
            until it is null.",
    license(name = "MIT", identifier = "MIT")
))]
struct Document;

/// The groups of operations, in the order in which a programmer meets them.
const TAGS: [(&str, &str); 21] = [
    ("Catalogue", "Venues, events and their performances (showtimes), with prices and pictures."),
    ("Seating", "Seating plans, and seats that are taken off sale."),
    ("Availability", "Which places are free, once or as a live feed."),
    ("Holds and orders", "Hold places, order them and pay; then tickets, refunds and exchanges."),
    ("At the door", "Scan tickets, online and offline."),
    ("Changes and webhooks", "Follow what changes, by asking or by being called."),
    ("Programme", "What is on, for websites, calendars and search engines."),
    ("Customers", "The people who buy, and what they have agreed to."),
    ("Vouchers", "Promo codes. Gift vouchers are under Desk and books."),
    ("Packages", "Subscriptions and their renewal."),
    ("Memberships", "Schemes, their members and their benefits."),
    ("Waitlist", "Offer returned places to people who are waiting."),
    ("Queue", "Let people into a busy sale in a fair order."),
    ("Messages", "E-mails and text messages to customers."),
    ("Desk and books", "Reservations, tills, gift vouchers, bank transfers, invoices, reports and the month end."),
    ("Organization", "An organization's settings, staff, API keys, audit log and export."),
    ("Accounts", "People's own accounts and sessions."),
    ("Tokens", "OAuth and OpenID Connect."),
    ("Cluster", "Nodes, backups and the services that they share. For operators."),
    ("Operation", "Health checks and metrics of one node."),
    ("Documentation", "This document and its pages."),
];

/// The OpenAPI document, generated on first use.
pub fn openapi() -> Bytes {
    static DOCUMENT: LazyLock<Bytes> = LazyLock::new(|| Bytes::from(generate().to_string()));
    DOCUMENT.clone()
}

fn generate() -> Value {
    let mut document = Document::openapi();
    let tag = |(name, description)| TagBuilder::new().name(name).description(Some(description)).build();
    document.tags = Some(TAGS.map(tag).into());
    for route in ROUTES.iter() {
        document.merge(route.openapi());
    }
    let mut document = serde_json::to_value(document).unwrap_or_default();
    if let Some(document) = document.as_object_mut() {
        document.insert("security".to_owned(), operations::default_security());
    }
    for route in ROUTES.iter() {
        let path = document.get_mut("paths").and_then(|paths| paths.get_mut(&route.path));
        let operation = path.and_then(|path| path.get_mut(route.method.as_str().to_lowercase()));
        if let Some(operation) = operation.and_then(Value::as_object_mut) {
            operations::complete(route, operation);
        }
    }
    add_examples(&mut document);
    schemas::complete(&mut document);
    shared::deduplicate(&mut document);
    document
}

/// Gives the main requests a body that can be sent. Viewers would otherwise show every optional field, empty.
fn add_examples(document: &mut Value) {
    let examples: Map<String, Value> = serde_json::from_str(include_str!("examples.json")).unwrap_or_default();
    for (request, example) in examples {
        let (method, path) = request.split_once(' ').unwrap_or_default();
        let operation = document.get_mut("paths").and_then(|paths| paths.get_mut(path)?.get_mut(method));
        let body = operation.and_then(|operation| operation.pointer_mut("/requestBody/content/application~1json"));
        if let Some(Value::Object(body)) = body {
            body.insert("example".to_owned(), example);
        }
    }
}

/// An HTML page with its `Content-Security-Policy` header.
type Page = ([(HeaderName, HeaderValue); 1], ApiResponse);

fn html(text: String) -> Page {
    let policy = (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(SECURITY_POLICY));
    ([policy], ApiResponse::bytes(HTML, text.into()).with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/openapi.json", tag = "Documentation", summary = "Get this document",
    responses((status = 200, description = "An OpenAPI 3.1 document", body = Object)))]
pub(crate) async fn document() -> ApiResponse {
    ApiResponse::bytes("application/json", openapi()).with_body_etag()
}

#[utoipa::path(get, path = "/docs", tag = "Documentation", summary = "Read the API documentation",
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html")))]
pub(crate) async fn page() -> Page {
    let (_, page) = html(DOCS.to_owned());
    ([(header::CONTENT_SECURITY_POLICY, manual::CSP)], page)
}

#[utoipa::path(get, path = "/docs.js", tag = "Documentation", summary = "Get the script of the documentation page",
    responses((status = 200, description = "A script", body = String, content_type = "text/javascript")))]
pub(crate) async fn script() -> ApiResponse {
    ApiResponse::bytes("text/javascript; charset=utf-8", Bytes::from_static(DOCS_JS.as_bytes())).with_body_etag()
}

#[utoipa::path(get, path = "/style.css", tag = "Documentation", summary = "Get the style sheet of plain pages",
    responses((status = 200, description = "A style sheet", body = String, content_type = "text/css")))]
pub(crate) async fn style() -> ApiResponse {
    ApiResponse::bytes("text/css; charset=utf-8", Bytes::from_static(STYLE.as_bytes())).with_body_etag()
}

#[utoipa::path(get, path = "/", tag = "Documentation", summary = "Open the home page",
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html")))]
pub(crate) async fn home(AxumState(app): AxumState<App>, request: axum::extract::Request) -> Response {
    let (parts, _) = request.into_parts();
    match crate::site::ui::home(&app, &parts).await {
        Some(page) => page,
        None => html(HOME.to_owned()).into_response(),
    }
}

#[utoipa::path(get, path = "/problems/{code}", tag = "Documentation", summary = "Read what a problem code means",
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html")))]
pub(crate) async fn problem(Id(code): Id<String>) -> Result<Page, Problem> {
    let row = Kind::ALL.iter().map(|k| k.row()).find(|row| row.code == code).ok_or_else(|| Kind::NotFound.problem())?;
    // No escaping is needed: these texts are constants of this crate and contain no HTML.
    Ok(html(format!(
        "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" \
         content=\"width=device-width\"><title>{title}</title><link rel=\"stylesheet\" href=\"/style.css\">\
         <main><p><a href=\"/\">Usher</a></p><h1>{title}</h1><p><code>{code}</code> · status {status}</p>\
         <p>{meaning}</p><p><b>What to do.</b> {remedy}</p></main></html>",
        title = row.title,
        code = row.code,
        status = row.status,
        meaning = row.meaning,
        remedy = row.remedy,
    )))
}
