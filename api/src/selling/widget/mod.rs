//! The API for the widget: its start-up routes for an event and for the programme, the websites that may embed it
//! (`sites`), and what their pages may read (`access`). The script itself is in `ui/src/widget`.

pub(crate) mod access;
pub(crate) mod sites;

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use axum::http::{HeaderMap, header};
use booking::State;
use booking::identity::brand::Translations;
use booking::ids::{EventId, OrganizationId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::brand::SellerJson;
use crate::catalogue::visibility;
use crate::finance::merchants::method::MethodJson;
use crate::http::caller::Caller;
use crate::http::middleware;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::selling::packages::view::{self, PassJson};

/// What the widget needs to start.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Widget)]
pub(crate) struct WidgetJson<'a> {
    /// The event's title, or for the programme the organization's name.
    title: String,
    /// The organization's colour, `#rrggbb`.
    #[serde(skip_serializing_if = "Option::is_none")]
    accent: Option<String>,
    /// The cluster's public URLs, to try when a node does not respond.
    nodes: Vec<String>,
    /// The event's organization, for links to its legal notice and terms.
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(skip_serializing_if = "Option::is_none")]
    seller: Option<SellerJson>,
    /// The organization's translations of names, by language.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<BTreeMap<String, BTreeMap<String, String>>>)]
    translations: Option<&'a BTreeMap<Box<str>, Translations>>,
    /// Whether the event's showtimes are entry slots.
    #[serde(skip_serializing_if = "Option::is_none")]
    timed_entry: Option<bool>,
    /// The event's passes that are on sale, or will be.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    passes: Vec<PassJson>,
    #[schema(required = false)]
    payment: MethodJson<'a>,
}

impl<'a> WidgetJson<'a> {
    fn new(app: &'a App, state: &'a State, id: OrganizationId) -> Result<Self, Problem> {
        let organization = state.organization(id).ok_or_else(|| Kind::NotFound.problem())?;
        Ok(Self {
            title: organization.name.to_string(),
            accent: organization.brand.accent.map(|rgb| format!("#{}", hex::encode(rgb))),
            nodes: app.config.public_urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect(),
            organization: id,
            seller: organization.seller().map(SellerJson::new),
            translations: organization.brand.translations.as_ref(),
            timed_entry: None,
            passes: Vec::new(),
            payment: MethodJson::new(app, state, id),
        })
    }
}

#[utoipa::path(get, path = "/api/v1/events/{event}/widget", tag = "Catalogue",
    summary = "Get what the widget needs to start",
    description = "For published events. Pages of any origin can read the response: it is 403 `cross-origin` unless the \
        event's organization has listed that origin among its sites.",
    responses((status = 200, description = "The widget's settings", body = WidgetJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    headers: HeaderMap,
) -> Result<ApiResponse, Problem> {
    let event = app.must_find(|state| visibility::event(state, &Caller::default(), id).cloned()).await?;
    if let Some(origin) = foreign_origin(&app, &headers) {
        require_listed(&app, event.organization, origin).await?;
    }
    let state = app.cluster.state();
    let json = WidgetJson {
        title: event.details.title.to_string(),
        timed_entry: event.details.timed_entry.map(|()| true),
        passes: view::passes(&state, &event, app.now_ms()),
        ..WidgetJson::new(&app, &state, event.organization)?
    };
    Ok(ApiResponse::ok(&json)?.at_index(state.index()).with_body_etag())
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct ProgrammeQuery {
    organization: Option<OrganizationId>,
}

#[utoipa::path(get, path = "/api/v1/widget", tag = "Catalogue", summary = "Get what the widget needs to list the programme",
    description = "As for an event. A listed site can then read `/api/v1/search` with this `organization`.",
    params(("organization" = Option<String>, Query,
        description = "By default the first that has listed the page's origin or, without one, the oldest")),
    responses((status = 200, description = "The widget's settings", body = WidgetJson)))]
pub(crate) async fn programme(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (ProgrammeQuery { organization: named }, origin) = (request.query()?, foreign_origin(&app, &request.headers));
    let found = app.find(|state| match origin {
        Some(origin) => state.organizations_on_site(origin).find(|id| named.is_none_or(|named| named == *id)),
        None => named.or_else(|| state.organizations().map(|organization| organization.id).min()),
    });
    let missing = || origin.map_or_else(|| Kind::NotFound.problem(), |_| not_listed());
    let (organization, state) = (found.await?.ok_or_else(missing)?, app.cluster.state());
    Ok(ApiResponse::ok(&WidgetJson::new(&app, &state, organization)?)?.at_index(state.index()).with_body_etag())
}

fn foreign_origin<'h>(app: &App, headers: &'h HeaderMap) -> Option<&'h str> {
    let origin = headers.get(header::ORIGIN).filter(|origin| !middleware::cors::is_trusted_origin(app, origin))?;
    Some(origin.to_str().unwrap_or_default())
}

fn not_listed() -> Problem {
    Kind::CrossOrigin.detail("the organization has not listed this site")
}

/// Fails unless the organization has listed the origin. Before failing, this node catches up with the leader, as the
/// site may have just been listed through another node.
async fn require_listed(app: &App, organization: OrganizationId, origin: &str) -> Result<(), Problem> {
    let listed = app.find(|state| access::is_listed_by(state, organization, origin).then_some(())).await?;
    listed.ok_or_else(not_listed)
}
