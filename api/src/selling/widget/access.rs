//! The CORS policy for the widget. Pages of a listed site may read responses only from the routes that the widget uses,
//! only about the organizations that listed the site, and only for requests without a cookie or a key. The middleware
//! sets the headers.

use axum::extract::Request;
use axum::http::{Method, header};
use booking::State;
use booking::ids::OrganizationId;

use crate::catalogue::visibility;
use crate::http::caller::Caller;
use crate::http::middleware::cors::SiteCheck;
use crate::http::router::RouteMatch;

/// Any site may call these routes, so that the widget can explain why it does not start.
const STARTUP_ROUTES: [&str; 2] = ["/api/v1/events/{event}/widget", "/api/v1/widget"];

/// Finds the organization that owns the resource with an id. Returns `None` if there is no such resource, or it is a
/// draft.
type OwnerLookup = fn(&State, &str) -> Option<OrganizationId>;

const EVENT: OwnerLookup =
    |state, id| Some(visibility::event(state, &Caller::default(), id.parse().ok()?)?.organization);
const SHOWTIME: OwnerLookup =
    |state, id| Some(visibility::showtime(state, &Caller::default(), id.parse().ok()?)?.organization);
const VENUE: OwnerLookup = |state, id| Some(state.venue(id.parse().ok()?)?.organization);
const PLAN: OwnerLookup = |state, id| Some(state.plan(id.parse().ok()?)?.organization);
const HOLD: OwnerLookup = |state, id| Some(state.hold(id.parse().ok()?)?.organization);
const ORGANIZATION: OwnerLookup = |_, id| id.parse().ok();

/// Lists, with the parameter that limits each to one owner. The handlers refuse it a second time.
const LISTS: [(&str, &str, OwnerLookup); 2] =
    [("/api/v1/showtimes", "event=", EVENT), ("/api/v1/search", "organization=", ORGANIZATION)];

const ROUTES: [(&str, &str, OwnerLookup); 11] = [
    ("GET", "/api/v1/events/{event}/showtimes", EVENT),
    ("GET", "/api/v1/venues/{venue}", VENUE),
    ("GET", "/api/v1/plans/{plan}/geometry", PLAN),
    ("GET", "/api/v1/showtimes/{showtime}", SHOWTIME),
    ("GET", "/api/v1/showtimes/{showtime}/availability", SHOWTIME),
    ("GET", "/api/v1/showtimes/{showtime}/seats", SHOWTIME),
    ("POST", "/api/v1/showtimes/{showtime}/holds", SHOWTIME),
    ("GET", "/api/v1/holds/{hold}", HOLD),
    ("PATCH", "/api/v1/holds/{hold}", HOLD),
    ("DELETE", "/api/v1/holds/{hold}", HOLD),
    ("POST", "/api/v1/holds/{hold}/extend", HOLD),
];

pub(crate) fn is_listed_by(state: &State, organization: OrganizationId, origin: &str) -> bool {
    state.sites(organization).iter().any(|site| **site == *origin)
}

/// Whether at least one organization allows this origin to embed its widget.
pub(crate) fn is_listed(state: &State, origin: &str) -> bool {
    state.organizations_on_site(origin).next().is_some()
}

/// Returns the origin check for a request to one of the widget's routes or for its preflight, and `None` for all other
/// requests. If the resource does not exist, any listed site may read the 404.
pub(crate) fn site_check(request: &Request, route: RouteMatch) -> Option<SiteCheck> {
    let (method, headers) = (request.method(), request.headers());
    // Browsers cache responses. A response that was fetched with a cookie or a key gets no CORS headers, or a site
    // could read it from the cache by repeating the request without credentials.
    if headers.contains_key(header::COOKIE) || headers.contains_key(header::AUTHORIZATION) {
        return None;
    }
    let preflight_method = headers.get(header::ACCESS_CONTROL_REQUEST_METHOD).filter(|_| method == Method::OPTIONS);
    let method = preflight_method.map_or(method.as_str(), |method| method.to_str().unwrap_or_default());
    if method == "GET" && STARTUP_ROUTES.contains(&route.path) {
        return Some(Box::new(|_, _| true));
    }
    if let Some(&(_, parameter, owner)) = LISTS.iter().find(|(path, ..)| ("GET", *path) == (method, route.path)) {
        let id = request.uri().query()?.split('&').find_map(|pair| pair.strip_prefix(parameter))?.to_owned();
        return Some(Box::new(move |state, origin| {
            owner(state, &id).is_some_and(|id| is_listed_by(state, id, origin))
        }));
    }
    let (.., owner) = *ROUTES.iter().find(|(m, path, _)| (*m, *path) == (method, route.path))?;
    let uri = request.uri().clone();
    Some(Box::new(move |state, origin| {
        let id = uri.path().split('/').nth(4).unwrap_or_default();
        match owner(state, id) {
            Some(organization) => is_listed_by(state, organization, origin),
            // The handler decodes percent escapes, so it could find a resource that was not found here.
            None => !id.contains('%') && is_listed(state, origin),
        }
    }))
}
