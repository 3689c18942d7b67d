//! `/sitemap.xml`: the pages of all listed events, for search engines.

use std::fmt::Write as _;

use axum::extract::State as AxumState;
use documents::escape::markup;

use super::address::event_path;
use super::base_url;
use crate::app::App;
use crate::catalogue::visibility;
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// The most URLs that the sitemap protocol allows in one file.
const EVENTS_MAX: usize = 50_000;

#[utoipa::path(get, path = "/sitemap.xml", tag = "Programme", summary = "Get the sitemap of all listed events",
    responses((status = 200, description = "A sitemap", body = String, content_type = "application/xml")))]
pub(crate) async fn read(AxumState(app): AxumState<App>) -> ApiResponse {
    let base = markup(base_url(&app));
    let mut out = String::from(
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n",
    );
    let (listed, index) = {
        let state = app.cluster.state();
        let listed = state.events().rev().filter(|e| visibility::event_is_listed(e)).take(EVENTS_MAX);
        (listed.cloned().collect::<Vec<_>>(), state.index())
    };
    for event in listed {
        let (path, changed_at) = (event_path(&event), Time(event.changed_at_ms));
        // Writing to a `String` cannot fail.
        let _ = writeln!(out, "<url><loc>{base}{path}</loc><lastmod>{changed_at}</lastmod></url>");
    }
    out.push_str("</urlset>\n");
    ApiResponse::bytes("application/xml; charset=utf-8", out.into()).at_index(index).cache_publicly()
}
