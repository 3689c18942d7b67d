//! `/api/v1/organizations/{organization}/events.atom`: an organization's events as an Atom feed (RFC 4287), newest
//! first.

use std::fmt::Write as _;

use axum::extract::State as AxumState;
use booking::ids::OrganizationId;
use documents::escape::markup;
use documents::time::format_local;

use super::{PublicEvent, base_url, listed_events};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// The most entries in a feed.
const EVENTS_MAX: usize = 100;
/// The most showtimes listed in an entry.
const SHOWTIMES_MAX: usize = 10;

fn write_entry(listing: &PublicEvent, base: &str, out: &mut String) {
    let details = &listing.event.details;
    let page = markup(&format!("{base}{}", listing.path));
    let mut content = details.summary.to_string();
    for showing in listing.showtimes.iter().take(SHOWTIMES_MAX) {
        let times = &showing.showtime.details;
        let when = format_local(times.starts_at_ms, &times.zone);
        // Writing to a `String` cannot fail.
        let _ = write!(content, "\n{} {}", when.replace('T', " "), showing.venue.details.name);
    }
    let _ = write!(
        out,
        "<entry><id>urn:usher:{id}</id><title>{title}</title><link href=\"{page}\"/><published>{published}</published>\
         <updated>{updated}</updated><content type=\"text\">{content}</content>",
        id = listing.event.id,
        title = markup(&details.title),
        published = Time(listing.event.created_at_ms),
        updated = Time(listing.changed_at_ms()),
        content = markup(content.trim()),
    );
    if !details.category.is_empty() {
        let _ = write!(out, "<category term=\"{}\"/>", markup(&details.category));
    }
    out.push_str("</entry>\n");
}

fn feed(id: OrganizationId, name: &str, events: &[PublicEvent], base: &str) -> String {
    let name = markup(name);
    let updated = Time(events.iter().map(PublicEvent::changed_at_ms).max().unwrap_or(0));
    let self_url = markup(&format!("{base}/api/v1/organizations/{id}/events.atom"));
    let mut out = format!(
        "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<feed xmlns=\"http://www.w3.org/2005/Atom\">\
         <id>urn:usher:{id}</id><title>{name}</title><author><name>{name}</name></author><updated>{updated}</updated>\
         <link rel=\"self\" href=\"{self_url}\"/>\n"
    );
    for listing in events {
        write_entry(listing, base, &mut out);
    }
    out.push_str("</feed>\n");
    out
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/events.atom", tag = "Programme",
    summary = "Get an organization's events as a feed", description = "Up to a hundred listed events, newest first.",
    responses((status = 200, description = "An Atom feed", body = String, content_type = "application/atom+xml")))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (name, events, index) = {
        let state = app.read(request.consistency(Consistency::Local)?).await?;
        let (name, events) = listed_events(&app, &state, id, EVENTS_MAX)?;
        (name, events, state.index())
    };
    let text = feed(id, &name, &events, base_url(&app));
    Ok(ApiResponse::bytes("application/atom+xml; charset=utf-8", text.into()).at_index(index).cache_publicly())
}
