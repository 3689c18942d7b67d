//! The site's icons and its web app manifest. Before iOS 26, an iPhone offers notifications only to a site that has a
//! manifest and was added to the home screen.

use axum::response::{IntoResponse, Response};
use booking::State;
use serde_json::json;

use super::shell::sole_organization;
use crate::app::App;
use crate::catalogue::images;
use crate::http::response::ApiResponse;

pub(super) const PATH: &str = "/manifest.webmanifest";

/// The icons of the cluster's only organization, if it has a picture for them.
fn own_icons(state: &State) -> Option<[String; 3]> {
    images::icon_urls(&sole_organization(state)?.brand, state)
}

/// The links from a page's head to the icons and the manifest.
pub(super) fn links(state: &State) -> String {
    let own = own_icons(state);
    let (tab, media_type, iphone) = match &own {
        Some([tab, iphone, _]) => (tab.as_str(), "image/png", iphone.as_str()),
        None => ("/favicon.svg", "image/svg+xml", "/apple-touch-icon.png"),
    };
    format!(
        "<link rel=\"icon\" href=\"{tab}\" type=\"{media_type}\"><link rel=\"apple-touch-icon\" href=\"{iphone}\">\
         <link rel=\"manifest\" href=\"{PATH}\">"
    )
}

/// The manifest has no `start_url`, so the icon opens the page from which it was added. That matters because an app on
/// the home screen does not share the browser's storage, and so finds an order only by the token in that page's URL.
pub(super) fn respond(app: &App) -> Response {
    let state = app.cluster.state();
    let organization = sole_organization(&state);
    // A launcher may cut the corners off a maskable icon, for which only Usher's own leaves room.
    let (icon, purpose) =
        own_icons(&state).map_or(("/icon-512.png".to_owned(), "any maskable"), |[.., own]| (own, "any"));
    let manifest = json!({
        "name": organization.as_ref().map_or("Tickets", |organization| &*organization.name),
        "display": "standalone",
        "scope": "/",
        "icons": [{ "src": icon, "sizes": "512x512", "type": "image/png", "purpose": purpose }],
    });
    ApiResponse::bytes("application/manifest+json", manifest.to_string().into()).with_body_etag().into_response()
}
