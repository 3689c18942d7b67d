//! What the pages of a listed site may read: the answers of the routes that the widget uses, about the organizations
//! that listed the site, to requests without a cookie or a key. Deliberately not here: the headers (see `edge`).

use axum::http::{HeaderMap, Method, Uri, header};
use booking::State;
use booking::ids::OrganizationId;

use crate::caller::Caller;
use crate::routes::Target;
use crate::visibility;

/// Any site may ask this, so that the widget can say why it does not start.
const FIRST: &str = "/api/v1/events/{event}/widget";

/// Finds the organization that owns the thing with an id; none if there is no such thing, or if it is a draft.
type Owner = fn(&State, &str) -> Option<OrganizationId>;

const EVENT: Owner = |state, id| Some(visibility::event(state, &Caller::default(), id.parse().ok()?)?.organization);
const SHOWTIME: Owner =
    |state, id| Some(visibility::showtime(state, &Caller::default(), id.parse().ok()?)?.organization);
const VENUE: Owner = |state, id| Some(state.venue(id.parse().ok()?)?.organization);
const PLAN: Owner = |state, id| Some(state.plan(id.parse().ok()?)?.organization);
const HOLD: Owner = |state, id| Some(state.hold(id.parse().ok()?)?.organization);

const ROUTES: [(&str, &str, Owner); 10] = [
    ("GET", "/api/v1/events/{event}/showtimes", EVENT),
    ("GET", "/api/v1/venues/{venue}", VENUE),
    ("GET", "/api/v1/plans/{plan}/geometry", PLAN),
    ("GET", "/api/v1/showtimes/{showtime}", SHOWTIME),
    ("GET", "/api/v1/showtimes/{showtime}/availability", SHOWTIME),
    ("GET", "/api/v1/showtimes/{showtime}/seats", SHOWTIME),
    ("POST", "/api/v1/showtimes/{showtime}/holds", SHOWTIME),
    ("GET", "/api/v1/holds/{hold}", HOLD),
    ("DELETE", "/api/v1/holds/{hold}", HOLD),
    ("POST", "/api/v1/holds/{hold}/extend", HOLD),
];

/// Whether an organization has listed a site.
pub(crate) fn lists(state: &State, organization: OrganizationId, origin: &str) -> bool {
    state.sites(organization).iter().any(|site| **site == *origin)
}

/// Whether any organization has.
pub(crate) fn is_listed(state: &State, origin: &str) -> bool {
    state.organizations_on_site(origin).next().is_some()
}

/// A request that the widget might make, or the preflight of one.
pub(crate) struct Asked {
    /// None for [`FIRST`].
    owner: Option<Owner>,
    uri: Uri,
}

impl Asked {
    /// None for all other requests.
    pub(crate) fn of(method: &Method, uri: &Uri, headers: &HeaderMap, target: Target) -> Option<Self> {
        // Browsers cache answers: one that a session got must not be readable by asking again without it.
        if headers.contains_key(header::COOKIE) || headers.contains_key(header::AUTHORIZATION) {
            return None;
        }
        let announced = headers.get(header::ACCESS_CONTROL_REQUEST_METHOD).filter(|_| method == Method::OPTIONS);
        let method = announced.map_or(method.as_str(), |method| method.to_str().unwrap_or_default());
        let owner = if (method, target.path) == ("GET", FIRST) {
            None
        } else {
            Some(ROUTES.iter().find(|(m, path, _)| (*m, *path) == (method, target.path))?.2)
        };
        Some(Self { owner, uri: uri.clone() })
    }

    /// Whether a site's pages may read the answer. Any listed site may learn that a thing does not exist.
    pub(crate) fn is_open(&self, state: &State, origin: &str) -> bool {
        let Some(owner) = self.owner else { return true };
        let id = self.uri.path().split('/').nth(4).unwrap_or_default();
        match owner(state, id) {
            Some(organization) => lists(state, organization, origin),
            // A route decodes escapes, and would find what was not found here.
            None => !id.contains('%') && is_listed(state, origin),
        }
    }
}
