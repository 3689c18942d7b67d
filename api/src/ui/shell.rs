//! The page at every URL of the web UI: the built page, with title, description, picture and schema.org data for that
//! URL, and the API responses that its scripts need first. So links have a preview, and the first view needs no second
//! round trip.

use std::fmt::Write as _;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::State as Shared;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Uri, header};
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::catalogue::Visibility;
use booking::contacts::Way;
use booking::ids::{EventId, OrganizationId, PlanId, ShowtimeId};
use booking::organizations::Organization;
use serde::Deserialize;

use crate::app::App;
use crate::books::shop;
use crate::problem::Problem;
use crate::programme::escape::{in_script, markup};
use crate::programme::{base, jsonld, one};
use crate::reading::{Id, Reading};
use crate::reply::Reply;
use crate::{brand, events, images, search, showtimes, venues, visibility};

/// Events of the first page, and showtimes of an event; `ui/src` asks for as many.
const EVENTS: u32 = 24;
const SHOWTIMES: u32 = 100;
/// The width in which pages show their leading picture; `ui/src` says the same of it, so that it is fetched once.
const LEADING: &str = "(min-width: 44rem) 50vw, 100vw";
/// Where the built page takes what belongs to an address.
const HEAD: &str = "<!--head-->";
const BOOT: &str = "<!--boot-->";
const END_OF_HEAD: &str = "</head>";

/// What belongs to an address.
#[derive(Default)]
struct Content {
    head: String,
    /// Links to what its program will ask for once it runs.
    next: String,
    /// Addresses of the interface, and what they answered.
    answers: Vec<(String, Bytes)>,
}

/// As much of the search's answer as tells which picture leads the first page.
#[derive(Deserialize)]
struct Found {
    items: Vec<FoundEvent>,
}

#[derive(Deserialize)]
struct FoundEvent {
    image: Option<FoundImage>,
}

#[derive(Deserialize)]
struct FoundImage {
    #[serde(default)]
    files: Vec<FoundFile>,
}

#[derive(Deserialize)]
struct FoundFile {
    url: String,
    width: u16,
}

impl Content {
    fn say(&mut self, title: &str, description: &str) {
        let (title, description) = (markup(title), markup(description));
        // Writing to a text cannot fail.
        let _ = write!(
            self.head,
            "<title>{title}</title><meta property=\"og:title\" content=\"{title}\">\
             <meta name=\"description\" content=\"{description}\">\
             <meta property=\"og:description\" content=\"{description}\">"
        );
    }

    /// What is shown of a link to the page.
    fn picture(&mut self, app: &App, path: &str, alt: &str) {
        let _ = write!(
            self.head,
            "<meta property=\"og:image\" content=\"{}{}\"><meta property=\"og:image:alt\" content=\"{}\">\
             <meta name=\"twitter:card\" content=\"summary_large_image\">",
            markup(base(app)),
            markup(path),
            markup(alt)
        );
    }

    /// Lets the browser fetch the picture that leads the page while it still reads the program that shows it.
    fn lead_with(&mut self, files: impl Iterator<Item = (String, u16)>) {
        let files: Vec<String> =
            files.map(|(url, width)| format!("{} {width}w", url.replace(".jpg", ".webp"))).collect();
        if !files.is_empty() {
            let _ = write!(
                self.next,
                "<link rel=\"preload\" as=\"image\" imagesrcset=\"{}\" imagesizes=\"{LEADING}\">",
                markup(&files.join(", "))
            );
        }
    }

    /// Sends a browser without JavaScript to another page.
    fn without_scripts(&mut self, address: &str) {
        let address = markup(address);
        let _ = write!(self.head, "<noscript><meta http-equiv=\"refresh\" content=\"0; url={address}\"></noscript>");
    }

    fn hide(&mut self) {
        self.head.push_str("<meta name=\"robots\" content=\"noindex\">");
    }

    /// Keeps an answer, unless it is a refusal: the program will meet that by itself.
    fn answer(&mut self, address: String, reply: Result<Reply, Problem>) {
        if let Ok(reply) = reply {
            self.answers.push((address, reply.into_bytes()));
        }
    }

    fn boot(&self) -> String {
        let mut json = String::from("{");
        for (n, (address, body)) in self.answers.iter().enumerate() {
            let comma = if n == 0 { "" } else { "," };
            let body = std::str::from_utf8(body).unwrap_or("null");
            let _ = write!(json, "{comma}{}:{body}", serde_json::Value::from(address.as_str()));
        }
        json.push('}');
        in_script(&json)
    }
}

/// Whose pages all are: the only organization, if the cluster has but one.
fn house(state: &State) -> Option<Arc<Organization>> {
    let mut all = state.organizations();
    all.next().cloned().filter(|_| all.next().is_none())
}

/// Whose programme is asked for, if it is one organization's.
fn asked(uri: &Uri) -> Option<OrganizationId> {
    uri.query()?.split('&').find_map(|pair| pair.strip_prefix("organization="))?.parse().ok()
}

async fn programme(app: &App, uri: &Uri, content: &mut Content) {
    let (name, poster, own, other) = {
        let state = app.cluster.state();
        let other = asked(uri).and_then(|id| state.organization(id).cloned());
        let id = other.as_ref().map(|of| of.id);
        let of = other.or_else(|| house(&state));
        let poster = of.as_ref().and_then(|of| of.brand.poster.clone());
        let own = poster.as_ref().map_or_else(Vec::new, |shown| images::widths(shown, &state));
        let poster = poster.and_then(|shown| Some((images::preview(&shown, &state)?, shown.alt)));
        (of.map_or_else(|| "Usher".into(), |of| of.name.clone()), poster, own, id)
    };
    if let Some(id) = other {
        look_of(app, id, content).await;
    }
    let description = "Theatre, concerts and more: choose your seats and get your tickets right away.";
    content.say(&format!("What’s on · {name}"), description);
    if let Some((path, alt)) = &poster {
        content.picture(app, path, alt);
    }
    let query = uri.query().filter(|q| !q.is_empty()).map_or_else(String::new, |q| format!("{q}&"));
    let address = format!("/api/v1/search?{query}limit={EVENTS}");
    let Ok(asked) = address.parse() else { return };
    content.answer(address, search::search(Shared(app.clone()), Reading::of_nobody(asked)).await);
    // The organization's own picture leads, or the first event that has one; whoever looks for something sees what was found.
    let parts = query.split('&').filter(|part| !part.is_empty());
    if parts.clone().any(|part| !part.starts_with("sort=") && !part.starts_with("organization=")) {
        return;
    }
    if !own.is_empty() {
        content.lead_with(own.into_iter());
    } else if let Some((_, found)) = content.answers.last()
        && let Ok(Found { items }) = serde_json::from_slice(found)
    {
        let first = items.into_iter().filter_map(|event| event.image).find(|image| !image.files.is_empty());
        content.lead_with(first.into_iter().flat_map(|image| image.files).map(|file| (file.url, file.width)));
    }
}

async fn event(app: &App, id: EventId, content: &mut Content) -> bool {
    let (on, picture) = {
        let state = app.cluster.state();
        let on = one(&state, id);
        let first = on.as_ref().ok().and_then(|on| on.event.details.images.first());
        let picture = first.and_then(|shown| Some((images::preview(shown, &state)?, shown.alt.clone())));
        (on, picture)
    };
    let Ok(on) = on else { return false };
    let details = &on.event.details;
    content.say(&format!("{} · {}", details.title, on.organizer), &details.summary);
    let base = base(app);
    if let Some((path, alt)) = &picture {
        content.picture(app, path, alt);
    }
    let _ = write!(
        content.head,
        "<meta property=\"og:type\" content=\"website\"><link rel=\"canonical\" href=\"{}/events/{id}\">\
         <script type=\"application/ld+json\">{}</script>",
        markup(base),
        in_script(&jsonld::graph(&on, base).to_string())
    );
    if details.visibility == Visibility::Unlisted {
        content.hide();
    }
    let address = format!("/api/v1/events/{id}");
    content.answer(address, events::read(Shared(app.clone()), Id(id), Reading::default()).await);
    look_of(app, on.event.organization, content).await;
    true
}

async fn gift_shop(app: &App, id: OrganizationId, content: &mut Content) {
    let Some(organization) = app.cluster.state().organization(id).cloned() else { return };
    content.say(&format!("Gift vouchers · {}", organization.name), "Give somebody a night out.");
    look_of(app, id, content).await;
    let reply = shop::offer(Shared(app.clone()), Id(id), Reading::default()).await;
    content.answer(format!("/api/v1/organizations/{id}/gift-shop"), reply);
}

/// How an organization looks, so that its pages look so from the first moment.
async fn look_of(app: &App, id: OrganizationId, content: &mut Content) {
    let reply = brand::read(Shared(app.clone()), Id(id), Reading::default()).await;
    content.answer(format!("/api/v1/organizations/{id}"), reply);
}

/// The page at an address; `found` if there may be something. None if the UI was not built.
pub(super) async fn page(app: &App, request: &Parts, found: bool) -> Option<Response> {
    let built = app.files.shell()?;
    let uri = &request.uri;
    let mut content = Content::default();
    let path = uri.path();
    let mut known = found;
    if path == "/" {
        programme(app, uri, &mut content).await;
    } else if let Some(id) = path.strip_prefix("/e/") {
        known = match id.parse() {
            Ok(id) => of_event(app, id, &mut content).await,
            Err(_) => false,
        };
    } else if let Some(id) = queued_at(app, path) {
        // The plan is not preloaded: most who come here have to wait, and many will never see it.
        of_showtime(app, id, &mut content).await;
        let query = uri.query().map(|query| format!("?{query}")).unwrap_or_default();
        content.without_scripts(&format!("/q/{id}/plain{query}"));
    } else if let Some(id) = path.strip_prefix("/s/").and_then(|id| id.parse::<ShowtimeId>().ok()) {
        if let Some(plan) = of_showtime(app, id, &mut content).await {
            // The largest that the map waits for.
            let _ = write!(
                content.next,
                "<link rel=\"preload\" as=\"fetch\" crossorigin href=\"/api/v1/plans/{plan}/geometry\">"
            );
        }
    } else if let Some(id) = ["/w/", "/q/"].iter().find_map(|page| path.strip_prefix(page)?.parse().ok()) {
        of_showtime(app, id, &mut content).await;
    } else if let Some(id) = path.strip_prefix("/gift/").and_then(|id| id.parse().ok()) {
        gift_shop(app, id, &mut content).await;
    }
    if content.head.is_empty() {
        content.say("Usher", "Tickets");
        // Orders and holds are somebody's; what is not there needs no finding.
        content.hide();
    }
    let only = house(&app.cluster.state()).map(|of| of.id);
    if let Some(id) = only {
        // Once: an event's page may have brought it.
        if !content.answers.iter().any(|(address, _)| address.starts_with("/api/v1/organizations/")) {
            look_of(app, id, &mut content).await;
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
    // How else people can be told: the page offers it.
    if app.offers(Way::Sms) {
        content.head.push_str("<meta name=\"usher-sms\" content=\"yes\">");
    }
    if let Some(signer) = app.tokens.push().filter(|_| app.offers(Way::Push)) {
        let _ = write!(content.head, "<meta name=\"usher-push\" content=\"{}\">", signer.public());
    }
    // Behind the styles and the program, which all waits for: browsers fetch a few files at a time.
    let next = app.files.links(path, &request.headers) + &content.next + END_OF_HEAD;
    let html =
        built.replacen(END_OF_HEAD, &next, 1).replacen(HEAD, &content.head, 1).replacen(BOOT, &content.boot(), 1);
    let mut response = Reply::bytes("text/html; charset=utf-8", html.into()).hashed().into_response();
    response.headers_mut().append(header::VARY, HeaderValue::from_static("accept-language"));
    if !known {
        *response.status_mut() = axum::http::StatusCode::NOT_FOUND;
    }
    if let Ok(policy) = HeaderValue::try_from(policy(app, path.starts_with("/admin"))) {
        response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    Some(response)
}

/// The showtime whose seats or queue a page is about, if it has a queue.
fn queued_at(app: &App, path: &str) -> Option<ShowtimeId> {
    let id = ["/s/", "/q/"].iter().find_map(|page| path.strip_prefix(page)?.parse().ok())?;
    let state = app.cluster.state();
    let is_public = state.showtime(id).is_some_and(|showtime| visibility::showtime_is_public(&state, showtime));
    (is_public && state.has_queue(id)).then_some(id)
}

async fn of_event(app: &App, id: EventId, content: &mut Content) -> bool {
    if !event(app, id, content).await {
        return false;
    }
    let widths = {
        let state = app.cluster.state();
        if state.showtimes_of(id).any(|showtime| state.has_queue(showtime.id)) {
            content.without_scripts(&format!("/events/{id}"));
        }
        let first = state.event(id).and_then(|event| event.details.images.first());
        first.map_or_else(Vec::new, |shown| images::widths(shown, &state))
    };
    content.lead_with(widths.into_iter());
    let address = format!("/api/v1/events/{id}/showtimes?limit={SHOWTIMES}");
    let Ok(asked) = address.parse() else { return true };
    let reply = showtimes::list(Shared(app.clone()), Id(id), Reading::of_nobody(asked)).await;
    content.answer(address, reply);
    let venues: Vec<_> = {
        let state = app.cluster.state();
        let of = |s: &Arc<booking::catalogue::Showtime>| state.plan(s.details.plan).map(|p| p.venue);
        let mut all: Vec<_> = state.showtimes_of(id).filter_map(of).collect();
        all.sort_unstable();
        all.dedup();
        all.truncate(4);
        all
    };
    for venue in venues {
        let reply = venues::read(Shared(app.clone()), Id(venue), Reading::default()).await;
        content.answer(format!("/api/v1/venues/{venue}"), reply);
    }
    true
}

/// What a page about a showtime asks for first. Answers its plan, if it can be seen.
async fn of_showtime(app: &App, id: ShowtimeId, content: &mut Content) -> Option<PlanId> {
    let reply = showtimes::read(Shared(app.clone()), Id(id), Reading::default()).await;
    if reply.is_err() {
        return None;
    }
    content.answer(format!("/api/v1/showtimes/{id}"), reply);
    let (showtime, venue) = {
        let state = app.cluster.state();
        let showtime = state.showtime(id).cloned();
        let venue = showtime.as_ref().and_then(|s| state.plan(s.details.plan)).map(|p| p.venue);
        (showtime, venue)
    };
    let mut plan = None;
    if let Some(showtime) = showtime
        && event(app, showtime.event, content).await
    {
        plan = Some(showtime.details.plan);
    }
    if let Some(venue) = venue {
        let reply = venues::read(Shared(app.clone()), Id(venue), Reading::default()).await;
        content.answer(format!("/api/v1/venues/{venue}"), reply);
    }
    plan
}

/// A page runs what this node serves, asks the cluster's nodes and nobody else, and is in nobody's frame. Only those for staff
/// run `WebAssembly`, the door's reader of codes, and have frames, with e-mails in them.
fn policy(app: &App, for_staff: bool) -> String {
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
