//! `/events/{event}`: an event's page at its canonical address. A binary without the web UI serves the same content as
//! a plain page.

use std::sync::Arc;

use axum::extract::{Request, State as AxumState};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use booking::catalogue::Event;
use documents::escape::markup;

use super::prerender::Renderer;
use super::{shell, wants_html};
use crate::app::App;
use crate::catalogue::programme::address::{event_in_segment, event_path};
use crate::catalogue::programme::{base_url, with_coming_showtimes};
use crate::catalogue::visibility;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;

/// The content security policy of the plain page: no scripts, and styles and images only from this origin.
const PLAIN_CSP: &str = "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; \
    form-action 'none'; frame-ancestors 'none'";

/// Browsers must not remember the redirect, or a title that is changed back would send them round in a circle.
fn redirect(path: &str, query: Option<&str>) -> Result<Response, Problem> {
    let location = query.map_or_else(|| path.to_owned(), |query| format!("{path}?{query}"));
    let location = HeaderValue::try_from(location).map_err(|_| Kind::NotFound.problem())?;
    let headers = [(header::LOCATION, location), (header::CACHE_CONTROL, HeaderValue::from_static("no-cache"))];
    Ok((StatusCode::MOVED_PERMANENTLY, headers).into_response())
}

fn plain_page(app: &App, event: &Arc<Event>, headers: &HeaderMap) -> Response {
    let state = app.cluster.state();
    let public_event = with_coming_showtimes(app, &state, event);
    let renderer = Renderer::new(app, headers);
    let html = format!(
        "<!doctype html><html lang=\"{}\"><meta charset=\"utf-8\"><meta name=\"viewport\" \
         content=\"width=device-width\"><title>{}</title><meta name=\"description\" content=\"{}\">{}\
         <link rel=\"stylesheet\" href=\"/style.css\">{}</html>",
        renderer.language(),
        markup(&public_event.event.details.title),
        markup(event.details.summary_in(renderer.language())),
        shell::event_metadata(event, base_url(app)) + &shell::structured_data(&public_event, base_url(app)),
        renderer.event(&state, &public_event).html,
    );
    let mut response = ApiResponse::bytes("text/html; charset=utf-8", html.into()).with_body_etag().into_response();
    response.headers_mut().append(header::VARY, HeaderValue::from_static("accept-language"));
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(PLAIN_CSP));
    response
}

#[utoipa::path(get, path = "/events/{event}", tag = "Programme", summary = "Open an event's page",
    description = "For public events, with schema.org data. The event's `path` is the canonical address, which has the \
        title before the ID. The ID alone works too.",
    responses((status = 200, description = "An HTML page", body = String, content_type = "text/html"),
        (status = 301, description = "The title in the address is out of date"),
        (status = 404, description = "There is no such public event. Browsers get a page, and others a problem",
            content((String = "text/html"), (Object = "application/problem+json")))))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: Request) -> Result<Response, Problem> {
    let (parts, _) = request.into_parts();
    let path = parts.uri.path();
    let segment = path.rsplit('/').next().unwrap_or_default();
    let event = event_in_segment(segment).and_then(|id| app.cluster.state().event(id).cloned());
    let Some(event) = event.filter(|event| visibility::event_is_public(event)) else {
        let page = if wants_html(&parts.headers) { Box::pin(shell::page(&app, &parts, false)).await } else { None };
        return page.ok_or_else(|| Kind::NotFound.problem());
    };
    let canonical = event_path(&event);
    if segment.contains('-') && path != canonical {
        return redirect(&canonical, parts.uri.query());
    }
    match Box::pin(shell::page(&app, &parts, true)).await {
        Some(page) => Ok(page),
        None => Ok(plain_page(&app, &event, &parts.headers)),
    }
}
