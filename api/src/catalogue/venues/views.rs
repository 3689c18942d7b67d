//! `/api/v1/venues/{venue}/views`: a photo of the view from each section of a venue, for buyers who choose seats.

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::views::SectionView;
use booking::command::SetVenueViews;
use booking::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::images::EventImageBody;
use crate::catalogue::visibility;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

/// A photo of the view from a section.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = View)]
pub(crate) struct ViewJson {
    /// Name of the section in the seating plans.
    #[schema(min_length = 1, max_length = 200)]
    section: Box<str>,
    picture: EventImageBody,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Views)]
pub(crate) struct ViewsJson {
    /// At most one for each section.
    #[schema(max_items = 300)]
    views: Vec<ViewJson>,
}

impl ViewsJson {
    pub(crate) fn new(state: &State, views: &[SectionView]) -> Self {
        let view = |view: &SectionView| ViewJson {
            section: view.section.clone(),
            picture: EventImageBody::with_details(&view.image, state),
        };
        Self { views: views.iter().map(view).collect() }
    }
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}/views", tag = "Catalogue",
    summary = "Get the views from a venue's sections",
    responses((status = 200, description = "The views", body = ViewsJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<VenueId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    visibility::venue(&state, &request.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&ViewsJson::new(&state, state.venue_views(id)))?.with_body_etag())
}

#[utoipa::path(put, path = "/api/v1/venues/{venue}/views", tag = "Catalogue",
    summary = "Replace the views from a venue's sections", description = "Buyers see them when they choose seats.",
    request_body = ViewsJson, responses((status = 200, description = "The views", body = ViewsJson)))]
pub(crate) async fn write(
    AxumState(app): AxumState<App>,
    Id(venue): Id<VenueId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let view =
        |view: ViewJson| SectionView { section: view.section.trim().into(), image: view.picture.into_event_image() };
    let views: Vec<SectionView> = request.json::<ViewsJson>()?.views.into_iter().map(view).collect();
    let command = SetVenueViews { organization, venue, views: views.clone() };
    app.write(&request, organization, command).await?.ok(&ViewsJson::new(&app.cluster.state(), &views))
}
