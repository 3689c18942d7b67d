//! `/robots.txt`: names the sitemap, and keeps search engines away from the pages of one buyer and from those of staff.

use std::fmt::Write as _;

use axum::response::{IntoResponse, Response};

use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::response::ApiResponse;

pub(super) const PATH: &str = "/robots.txt";

/// The API is not among them, because a search engine that runs the pages' scripts needs it.
const PRIVATE_PREFIXES: [&str; 14] = [
    "/admin",
    "/manual",
    "/docs",
    "/account",
    "/basket",
    "/find",
    "/withdraw",
    "/renew",
    "/unsubscribe/",
    "/c/",
    "/o/",
    "/t/",
    "/q/",
    "/w/",
];

pub(super) fn respond(app: &App) -> Response {
    let mut text = String::from("User-agent: *\n");
    for prefix in PRIVATE_PREFIXES {
        // Writing to a `String` cannot fail.
        let _ = writeln!(text, "Disallow: {prefix}");
    }
    let _ = writeln!(text, "\nSitemap: {}/sitemap.xml", base_url(app));
    ApiResponse::bytes("text/plain; charset=utf-8", text.into()).cache_publicly().into_response()
}
