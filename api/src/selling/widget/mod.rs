//! The API for the widget: its start-up route `/api/v1/events/{event}/widget`, the websites that may embed it
//! (`sites`), and what their pages may read (`access`). The script itself is in `ui/src/widget`.

pub(crate) mod access;
pub(crate) mod sites;

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use axum::http::{HeaderMap, header};
use booking::identity::brand::Translations;
use booking::ids::{EventId, OrganizationId};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::brand::SellerJson;
use crate::catalogue::visibility;
use crate::finance::merchants::method::MethodJson;
use crate::http::caller::Caller;
use crate::http::middleware;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;

/// What the widget needs to start.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Widget)]
pub(crate) struct WidgetJson<'a> {
    /// The event's title.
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
    #[schema(required = false)]
    payment: MethodJson<'a>,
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
    if let Some(origin) =
        headers.get(header::ORIGIN).filter(|origin| !middleware::cors::is_trusted_origin(&app, origin))
    {
        require_listed(&app, event.organization, origin.to_str().unwrap_or_default()).await?;
    }
    let state = app.cluster.state();
    let organization = state.organization(event.organization);
    let accent = organization.and_then(|organization| organization.brand.accent);
    let json = WidgetJson {
        title: event.details.title.to_string(),
        accent: accent.map(|rgb| format!("#{}", hex::encode(rgb))),
        nodes: app.config.public_urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect(),
        organization: event.organization,
        seller: organization.and_then(|organization| organization.seller()).map(SellerJson::new),
        translations: organization.and_then(|organization| organization.brand.translations.as_ref()),
        timed_entry: event.details.timed_entry.map(|()| true),
        payment: MethodJson::new(&app, &state, event.organization),
    };
    Ok(ApiResponse::ok(&json)?.at_index(state.index()).with_body_etag())
}

/// Fails unless the organization has listed the origin. Before failing, this node catches up with the leader, as the
/// site may have just been listed through another node.
async fn require_listed(app: &App, organization: OrganizationId, origin: &str) -> Result<(), Problem> {
    let listed = app.find(|state| access::is_listed_by(state, organization, origin).then_some(())).await?;
    listed.ok_or_else(|| Kind::CrossOrigin.detail("the event's organization has not listed this site"))
}
