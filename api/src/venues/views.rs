//! `/api/v1/venues/{venue}/views`: the view from each section of a venue, for buyers who choose seats.

use axum::extract::State as Shared;
use booking::State;
use booking::catalogue::views::View;
use booking::command::SetVenueViews;
use booking::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::images::ShownBody;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::visibility;

/// A photo of the view from a section.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = View)]
pub(crate) struct ViewJson {
    /// Name of the section in the seating plans.
    #[schema(min_length = 1, max_length = 200)]
    section: Box<str>,
    picture: ShownBody,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Views)]
pub(crate) struct ViewsJson {
    /// One for each section.
    #[schema(max_items = 300)]
    views: Vec<ViewJson>,
}

impl ViewsJson {
    fn of(state: &State, views: &[View]) -> Self {
        let view =
            |view: &View| ViewJson { section: view.section.clone(), picture: ShownBody::view(&view.image, state) };
        Self { views: views.iter().map(view).collect() }
    }
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}/views", tag = "Catalogue",
    summary = "Get the views from a venue's sections",
    responses((status = 200, description = "The views", body = ViewsJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<VenueId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    visibility::venue(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&ViewsJson::of(&state, state.venue_views(id)))?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/venues/{venue}/views", tag = "Catalogue",
    summary = "Replace the views from a venue's sections", description = "Buyers see them when they choose seats.",
    request_body = ViewsJson, responses((status = 200, description = "The views", body = ViewsJson)))]
pub(crate) async fn write(Shared(app): Shared<App>, Id(venue): Id<VenueId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let view = |view: ViewJson| View { section: view.section.trim().into(), image: view.picture.shown() };
    let views: Vec<View> = action.json::<ViewsJson>()?.views.into_iter().map(view).collect();
    let set = SetVenueViews { organization, venue, views: views.clone() };
    let answer = app.propose(&action, organization, set).await?;
    answer.accepted()?;
    Ok(Reply::ok(&ViewsJson::of(&app.cluster.state(), &views))?.answered(&answer))
}
