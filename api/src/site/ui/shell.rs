//! Renders the HTML shell for a URL of the web UI. It adds that URL's title, description, picture and schema.org data,
//! and the API responses that the scripts need first. Links therefore have a preview, and the first view needs no
//! second round trip. The programme and the pages of events also get their content (see `prerender`).

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::State as AxumState;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::catalogue::{Event, Visibility};
use booking::command::rejection::Conflict;
use booking::identity::organizations::Organization;
use booking::ids::{EventId, OrganizationId, PackageId, PlanId, ShowtimeId};
use booking::messages::contacts::Channel;
use booking::selling::packages::PackageState;
use documents::escape::{in_script, markup};

use super::prerender::{self, HERO_IMAGE_SIZES, Prerendered, Renderer};
use crate::app::App;
use crate::catalogue::programme::address::{event_in_segment, event_path};
use crate::catalogue::programme::{PublicEvent, base_url, jsonld, with_coming_showtimes};
use crate::catalogue::{self, brand, events, images, search, showtimes, venues, visibility};
use crate::finance::gift_vouchers::shop;
use crate::http::problem::Problem;
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The number of events on the home page. It must match the `limit` that `ui/src` requests, or the embedded response is
/// not used.
const EVENTS_PAGE_SIZE: u32 = 24;
const SHOWTIMES_PAGE_SIZE: u32 = 100;
/// The most venues that an event's page embeds.
const VENUES_MAX: usize = 4;
/// The placeholder in the shell for the URL's title and meta tags.
const HEAD_PLACEHOLDER: &str = "<!--head-->";
const CONTENT_PLACEHOLDER: &str = "<!--content-->";
const BOOT_PLACEHOLDER: &str = "<!--boot-->";
const NOINDEX: &str = "<meta name=\"robots\" content=\"noindex\">";
const EVENT_PAGES: [&str; 2] = ["/events/", "/e/"];
const END_OF_HEAD: &str = "</head>";

#[derive(Default)]
struct PageContent {
    head: String,
    /// What the page shows until the scripts take over.
    body: String,
    /// Preload links for what the scripts will request once they run.
    preload_links: String,
    /// API URLs with their response bodies, to be embedded in the page.
    responses: Vec<(String, Bytes)>,
}

impl PageContent {
    fn set_title(&mut self, title: &str, description: &str) {
        let (title, description) = (markup(title), markup(description));
        // Writing to a `String` cannot fail.
        let _ = write!(
            self.head,
            "<title>{title}</title><meta property=\"og:title\" content=\"{title}\">\
             <meta name=\"description\" content=\"{description}\">\
             <meta property=\"og:description\" content=\"{description}\">"
        );
    }

    fn set_preview_image(&mut self, app: &App, path: &str, alt: &str) {
        let _ = write!(
            self.head,
            "<meta property=\"og:image\" content=\"{}{}\"><meta property=\"og:image:alt\" content=\"{}\">\
             <meta name=\"twitter:card\" content=\"summary_large_image\">",
            markup(base_url(app)),
            markup(path),
            markup(alt)
        );
    }

    /// Preloads the hero image, so that the browser fetches it while the scripts are still loading.
    fn preload_hero_image(&mut self, srcset: &str) {
        if !srcset.is_empty() {
            let _ = write!(
                self.preload_links,
                "<link rel=\"preload\" as=\"image\" imagesrcset=\"{srcset}\" imagesizes=\"{HERO_IMAGE_SIZES}\">"
            );
        }
    }

    fn set_body(&mut self, page: &Prerendered, language: &str) {
        self.body = format!("<div id=\"prerendered\" lang=\"{language}\">{}</div>", page.html);
        let _ = write!(self.head, "<meta name=\"usher-style\" content=\"{}\">", page.properties);
    }

    /// Redirects a browser without JavaScript to another page.
    fn redirect_without_scripts(&mut self, url: &str) {
        let url = markup(url);
        let _ = write!(self.head, "<noscript><meta http-equiv=\"refresh\" content=\"0; url={url}\"></noscript>");
    }

    /// Embeds an API response if it is successful. Otherwise embeds nothing, and the UI makes the request itself.
    fn embed_response(&mut self, url: String, response: Result<ApiResponse, Problem>) {
        if let Ok(response) = response {
            self.responses.push((url, response.into_bytes()));
        }
    }

    fn boot_json(&self) -> String {
        let mut json = String::from("{");
        for (n, (url, body)) in self.responses.iter().enumerate() {
            let comma = if n == 0 { "" } else { "," };
            let body = std::str::from_utf8(body).unwrap_or("null");
            let _ = write!(json, "{comma}{}:{body}", serde_json::Value::from(url.as_str()));
        }
        json.push('}');
        in_script(&json)
    }
}

/// The cluster's organization, if it has exactly one. All pages then use its branding.
pub(super) fn sole_organization(state: &State) -> Option<Arc<Organization>> {
    let mut all = state.organizations();
    all.next().cloned().filter(|_| all.next().is_none())
}

/// The `organization` query parameter, if it is a valid id.
fn requested_organization(uri: &Uri) -> Option<OrganizationId> {
    uri.query()?.split('&').find_map(|pair| pair.strip_prefix("organization="))?.parse().ok()
}

/// Search engines, adverts and newsletters add parameters to links, which the search would refuse.
fn search_parameters(uri: &Uri) -> Vec<&str> {
    let is_known =
        |part: &&str| part.split_once('=').is_some_and(|(name, _)| ::search::Query::PARAMETERS.contains(&name));
    uri.query().unwrap_or_default().split('&').filter(is_known).collect()
}

async fn add_programme(app: &App, request: &Parts, content: &mut PageContent) {
    let uri = &request.uri;
    let requested = requested_organization(uri).and_then(|id| app.cluster.state().organization(id).cloned());
    let mut canonical = format!("{}/", base_url(app));
    if let Some(organization) = &requested {
        add_branding(app, organization.id, content).await;
        let _ = write!(canonical, "?organization={}", organization.id);
    }
    let organization = requested.or_else(|| sole_organization(&app.cluster.state()));
    let renderer = Renderer::new(app, &request.headers);
    let name = organization.as_ref().map_or("Usher", |organization| &*organization.name);
    content.set_title(&format!("{} · {name}", renderer.texts.title), renderer.texts.description);
    content.head.push_str(&canonical_tags(&canonical));
    let parts = search_parameters(uri);
    let is_filtered = parts.iter().any(|part| !part.starts_with("sort=") && !part.starts_with("organization="));
    let separator = if parts.is_empty() { "" } else { "&" };
    let url = format!("/api/v1/search?{}{separator}limit={EVENTS_PAGE_SIZE}", parts.join("&"));
    let Ok(api_uri) = url.parse() else { return };
    let search_request = ReadRequest::anonymous(api_uri);
    let Ok((results, _)) = search::run(app, &search_request).await else { return };
    content.embed_response(url, ApiResponse::ok(&results));
    let state = app.cluster.state();
    let page = renderer.programme(&state, organization.as_deref(), &results.items, is_filtered);
    content.set_body(&page, renderer.language());
    let poster = organization.as_ref().and_then(|organization| organization.brand.poster.as_ref());
    let Some(image) =
        poster.or_else(|| prerender::lead_event(&state, &results.items, renderer.language()).map(|(_, image)| image))
    else {
        return;
    };
    if let Some(path) = images::preview_url(image, &state) {
        content.set_preview_image(app, &path, &image.alt);
    }
    if !is_filtered {
        content.preload_hero_image(&prerender::srcset(&state, image));
    }
}

fn canonical_tags(url: &str) -> String {
    let url = markup(url);
    format!(
        "<meta property=\"og:type\" content=\"website\"><meta property=\"og:url\" content=\"{url}\">\
         <link rel=\"canonical\" href=\"{url}\">"
    )
}

/// What search engines are told on every page about an event: its canonical address, and whether to list it.
pub(super) fn event_metadata(event: &Event, base: &str) -> String {
    let is_unlisted = event.details.visibility == Visibility::Unlisted;
    canonical_tags(&format!("{base}{}", event_path(event))) + if is_unlisted { NOINDEX } else { "" }
}

/// The schema.org data, which only the event's own page has.
pub(super) fn structured_data(public_event: &PublicEvent, base: &str) -> String {
    let graph = in_script(&jsonld::page_graph(public_event, base).to_string());
    format!("<script type=\"application/ld+json\">{graph}</script>")
}

/// Adds what all pages about an event have in common. `query` is the one with which the page's scripts read the event.
/// Returns the event if it is public.
async fn add_event(
    app: &App,
    id: EventId,
    query: &str,
    language: &str,
    content: &mut PageContent,
) -> Option<Arc<Event>> {
    let (event, organizer, picture) = {
        let state = app.cluster.state();
        let event = state.event(id).filter(|event| visibility::event_is_public(event))?.clone();
        let first = event.details.images.first();
        let picture = first.and_then(|image| Some((images::preview_url(image, &state)?, image.alt.clone())));
        let organizer = state.organization(event.organization)?.name.clone();
        (event, organizer, picture)
    };
    content.set_title(&format!("{} · {organizer}", event.details.title), event.details.summary_in(language));
    if let Some((path, alt)) = &picture {
        content.set_preview_image(app, path, alt);
    }
    content.head.push_str(&event_metadata(&event, base_url(app)));
    let url = format!("/api/v1/events/{id}{query}");
    let response = events::read(AxumState(app.clone()), Id(id), ReadRequest::anonymous(url.parse().ok()?)).await;
    content.embed_response(url, response);
    add_branding(app, event.organization, content).await;
    Some(event)
}

async fn add_gift_shop(app: &App, id: OrganizationId, content: &mut PageContent) {
    let Some(organization) = app.cluster.state().organization(id).cloned() else { return };
    content.set_title(&format!("Gift vouchers · {}", organization.name), "Give somebody a night out.");
    add_branding(app, id, content).await;
    let response = shop::offer(AxumState(app.clone()), Id(id), ReadRequest::default()).await;
    content.embed_response(format!("/api/v1/organizations/{id}/gift-shop"), response);
}

async fn add_package(app: &App, id: PackageId, content: &mut PageContent) {
    let package = app.cluster.state().package(id).cloned();
    let Some(package) = package.filter(|package| package.details.state != PackageState::Draft) else { return };
    let is_pass = package.details.is_pass.is_some();
    let summary = if is_pass { "One pass for several dates." } else { "The same seat for a whole season." };
    content.set_title(&package.details.name, summary);
    add_branding(app, package.organization, content).await;
}

/// Embeds an organization's branding, so that it applies from the first paint.
async fn add_branding(app: &App, id: OrganizationId, content: &mut PageContent) {
    let response = brand::read(AxumState(app.clone()), Id(id), ReadRequest::default()).await;
    content.embed_response(format!("/api/v1/organizations/{id}"), response);
}

/// Renders the page for a request, or returns `None` if the UI was not built. `is_known_page` says whether the path
/// matches a page of the UI.
pub(super) async fn page(app: &App, request: &Parts, is_known_page: bool) -> Option<Response> {
    let (shell, path, headers) = (app.site.files.shell()?, request.uri.path(), &request.headers);
    let preloads = app.site.files.preload_links(path, headers);
    let is_programme = path == "/" || EVENT_PAGES.iter().any(|page| path.starts_with(page));
    // The preloads and the language are all that depends on the request's headers.
    let key = (is_programme && is_known_page).then(|| {
        [path, &search_parameters(&request.uri).join("&"), Renderer::new(app, headers).language(), &preloads].join(" ")
    });
    let make = async { Ok::<_, !>(Box::pin(render(app, request, shell, preloads, is_known_page)).await) };
    let Ok(page) = catalogue::cached(app, key, headers, make).await;
    let mut response = page.into_response();
    response.headers_mut().append(header::VARY, HeaderValue::from_static("accept-language"));
    if let Ok(policy) = HeaderValue::try_from(content_security_policy(app, path.starts_with("/admin"))) {
        response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    Some(response)
}

async fn render(app: &App, request: &Parts, shell: &str, preloads: String, is_known_page: bool) -> ApiResponse {
    let uri = &request.uri;
    let mut content = PageContent::default();
    let (path, language) = (uri.path(), Renderer::new(app, &request.headers).language());
    let mut exists = is_known_page;
    if path == "/" {
        add_programme(app, request, &mut content).await;
    } else if let Some(segment) = EVENT_PAGES.iter().find_map(|page| path.strip_prefix(page)) {
        exists = match event_in_segment(segment) {
            Some(id) => add_event_page(app, id, &request.headers, &mut content).await,
            None => false,
        };
    } else if let Some(id) = showtime_with_queue(app, path) {
        // The seating plan is not preloaded, because most visitors have to queue and many never reach the seat map.
        add_showtime_page(app, id, language, &mut content).await;
        let query = uri.query().map_or_default(|query| format!("?{query}"));
        content.redirect_without_scripts(&format!("/q/{id}/plain{query}"));
    } else if let Some(id) = path.strip_prefix("/s/").and_then(|id| id.parse::<ShowtimeId>().ok()) {
        if let Some(plan) = add_showtime_page(app, id, language, &mut content).await {
            // The geometry is the largest download that the seat map waits for.
            let _ = write!(
                content.preload_links,
                "<link rel=\"preload\" as=\"fetch\" crossorigin href=\"/api/v1/plans/{plan}/geometry\">"
            );
        }
    } else if let Some(id) = ["/w/", "/q/"].iter().find_map(|page| path.strip_prefix(page)?.parse().ok()) {
        add_showtime_page(app, id, language, &mut content).await;
    } else if let Some(id) = path.strip_prefix("/gift/").and_then(|id| id.parse().ok()) {
        add_gift_shop(app, id, &mut content).await;
    } else if path == "/subscriptions" {
        content.set_title("Subscriptions", "The same seat for a whole season.");
    } else if let Some(id) = path.strip_prefix("/subscriptions/").and_then(|rest| rest.split('/').next()?.parse().ok())
    {
        add_package(app, id, &mut content).await;
    }
    if content.head.is_empty() {
        content.set_title("Usher", "Tickets");
        // Keep private pages, such as orders and holds, and missing pages out of search engines.
        content.head.push_str(NOINDEX);
    }
    let sole_id = sole_organization(&app.cluster.state()).map(|organization| organization.id);
    if let Some(id) = sole_id {
        // An event's page may have embedded the branding already.
        if !content.responses.iter().any(|(url, _)| url.starts_with("/api/v1/organizations/")) {
            add_branding(app, id, &mut content).await;
        }
        let _ = write!(content.head, "<meta name=\"usher-house\" content=\"{id}\">");
    }
    let (nodes, method) = (app.config.public_urls.join(" "), app.payment_method());
    let _ = write!(
        content.head,
        "<meta name=\"usher-nodes\" content=\"{}\"><meta name=\"usher-payment\" content=\"{}\">",
        markup(&nodes),
        markup(method)
    );
    content.head.push_str(&super::manifest::links(&app.cluster.state()));
    if let Some(why) = app.cluster.state().why_sales_are_closed() {
        let reason = if why == Conflict::DateMismatch { "date" } else { "restore" };
        let _ = write!(content.head, "<meta name=\"usher-closed\" content=\"{reason}\">");
    }
    if app.cluster.state().is_copy() {
        content.head.push_str("<meta name=\"usher-copy\" content=\"yes\">");
    }
    if !app.config.sends(&app.cluster.state(), Channel::Email) {
        content.head.push_str("<meta name=\"usher-no-mail\" content=\"yes\">");
    }
    // Tell the page whether it can offer SMS and push notifications besides e-mail.
    if app.offers_channel(Channel::Sms) {
        content.head.push_str("<meta name=\"usher-sms\" content=\"yes\">");
    }
    if let Some(signer) = app.tokens.push().filter(|_| app.offers_channel(Channel::Push)) {
        let _ = write!(content.head, "<meta name=\"usher-push\" content=\"{}\">", signer.public());
    }
    // Preloads go after the styles and the main script, which everything waits for, because browsers fetch only a few
    // files at a time.
    let preloads = preloads + &content.preload_links + END_OF_HEAD;
    let html = shell
        .replacen(END_OF_HEAD, &preloads, 1)
        .replacen(BOOT_PLACEHOLDER, &content.boot_json(), 1)
        .replacen(CONTENT_PLACEHOLDER, &content.body, 1)
        .replacen(HEAD_PLACEHOLDER, &content.head, 1);
    let status = if exists { StatusCode::OK } else { StatusCode::NOT_FOUND };
    ApiResponse::bytes("text/html; charset=utf-8", html.into()).with_body_etag().with_status(status)
}

/// The showtime of a seat or queue page, if it is public and has a queue.
fn showtime_with_queue(app: &App, path: &str) -> Option<ShowtimeId> {
    let id = ["/s/", "/q/"].iter().find_map(|page| path.strip_prefix(page)?.parse().ok())?;
    let state = app.cluster.state();
    let is_public = state.showtime(id).is_some_and(|showtime| visibility::showtime_is_public(&state, showtime));
    (is_public && state.has_queue(id)).then_some(id)
}

async fn add_event_page(app: &App, id: EventId, headers: &HeaderMap, content: &mut PageContent) -> bool {
    let renderer = Renderer::new(app, headers);
    let Some(event) = add_event(app, id, "?html=true", renderer.language(), content).await else { return false };
    let venues: BTreeSet<_> = {
        let state = app.cluster.state();
        let public_event = with_coming_showtimes(app, &state, &event);
        content.head.push_str(&structured_data(&public_event, base_url(app)));
        content.set_body(&renderer.event(&state, &public_event), renderer.language());
        if let Some(poster) = event.details.images.first() {
            content.preload_hero_image(&prerender::srcset(&state, poster));
        }
        public_event.showtimes.iter().map(|showing| showing.venue.id).collect()
    };
    // The scripts read slots by day.
    let url = format!("/api/v1/events/{id}/showtimes?limit={SHOWTIMES_PAGE_SIZE}");
    if let Some(api_uri) = url.parse().ok().filter(|_| event.details.timed_entry.is_none()) {
        let response = showtimes::list(AxumState(app.clone()), Id(id), ReadRequest::anonymous(api_uri)).await;
        content.embed_response(url, response);
    }
    for venue in venues.into_iter().take(VENUES_MAX) {
        let response = venues::read(AxumState(app.clone()), Id(venue), ReadRequest::default()).await;
        content.embed_response(format!("/api/v1/venues/{venue}"), response);
    }
    true
}

/// Embeds the responses that a showtime's page needs first. Returns the id of its plan if the showtime is public.
async fn add_showtime_page(app: &App, id: ShowtimeId, language: &str, content: &mut PageContent) -> Option<PlanId> {
    let response = showtimes::read(AxumState(app.clone()), Id(id), ReadRequest::default()).await;
    if response.is_err() {
        return None;
    }
    content.embed_response(format!("/api/v1/showtimes/{id}"), response);
    let (showtime, venue) = {
        let state = app.cluster.state();
        let showtime = state.showtime(id).cloned();
        let venue = showtime.as_ref().and_then(|s| state.plan(s.details.plan)).map(|p| p.venue);
        (showtime, venue)
    };
    let mut plan = None;
    if let Some(showtime) = showtime
        && add_event(app, showtime.event, "", language, content).await.is_some()
    {
        plan = Some(showtime.details.plan);
    }
    if let Some(venue) = venue {
        let response = venues::read(AxumState(app.clone()), Id(venue), ReadRequest::default()).await;
        content.embed_response(format!("/api/v1/venues/{venue}"), response);
    }
    plan
}

/// The content security policy: scripts only from this origin, connections only to the cluster's nodes, and no framing.
/// Only staff pages may use `WebAssembly`, for the door's code scanner, and frames, for e-mail previews.
fn content_security_policy(app: &App, for_staff: bool) -> String {
    let wasm = if for_staff { " 'wasm-unsafe-eval'" } else { "" };
    let frame = if for_staff { "frame-src 'self'; " } else { "" };
    let mut connect = String::from("'self'");
    for url in &app.config.public_urls {
        let url = url.trim_end_matches('/');
        let socket = url.replacen("http", "ws", 1);
        let _ = write!(connect, " {url} {socket}");
    }
    format!(
        "default-src 'none'; script-src 'self'{wasm}; style-src 'self'; img-src 'self' data: blob:; font-src 'self'; \
         manifest-src 'self'; worker-src 'self'; connect-src {connect}; {frame}base-uri 'none'; form-action 'self'; \
         frame-ancestors 'none'"
    )
}
