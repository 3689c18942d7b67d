//! The widget's side of the API: `/api/v1/events/{event}/widget`, which it asks first; the websites that may embed it
//! (`sites`); and what their pages may read (`access`). Deliberately not here: the script itself (see `ui/src/widget`).

pub(crate) mod access;
pub(crate) mod sites;

use axum::extract::State as Shared;
use axum::http::{HeaderMap, header};
use booking::ids::{EventId, OrganizationId};
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::caller::Caller;
use crate::hex::hex;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::{edge, visibility};

/// What the widget needs to start.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Widget)]
pub(crate) struct WidgetJson {
    /// The event's title.
    title: String,
    /// The organization's colour, `#rrggbb`.
    #[serde(skip_serializing_if = "Option::is_none")]
    accent: Option<String>,
    /// The cluster's public URLs, to try when a node does not answer.
    nodes: Vec<String>,
}

#[utoipa::path(get, path = "/api/v1/events/{event}/widget", tag = "Catalogue",
    summary = "Get what the widget needs to start",
    description = "For published events. Pages of any origin can read the response: it is 403 `cross-origin` unless the \
        event's organization has listed that origin among its sites.",
    responses((status = 200, description = "The widget's settings", body = WidgetJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<EventId>, headers: HeaderMap) -> Result<Reply, Problem> {
    let event = app.must_find(|state| visibility::event(state, &Caller::default(), id).cloned()).await?;
    if let Some(origin) = headers.get(header::ORIGIN).filter(|origin| !edge::may_read(&app, origin)) {
        must_list(&app, event.organization, origin.to_str().unwrap_or_default()).await?;
    }
    let state = app.cluster.state();
    let accent = state.organization(event.organization).and_then(|organization| organization.brand.accent);
    let json = WidgetJson {
        title: event.details.title.to_string(),
        accent: accent.map(|rgb| format!("#{}", hex(&rgb))),
        nodes: app.config.public_urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect(),
    };
    Ok(Reply::ok(&json)?.at(state.index()).hashed())
}

/// The site may have been listed a moment ago, through another node.
async fn must_list(app: &App, organization: OrganizationId, origin: &str) -> Result<(), Problem> {
    let listed = app.find(|state| access::lists(state, organization, origin).then_some(())).await?;
    listed.ok_or_else(|| Kind::CrossOrigin.detail("the event's organization has not listed this site"))
}
