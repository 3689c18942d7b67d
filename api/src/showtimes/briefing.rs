//! `/api/v1/showtimes/{showtime}/briefing`: what the people at the doors need to know that day.

use axum::extract::State as Shared;
use booking::command::SetBriefing;
use booking::ids::ShowtimeId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Briefing)]
struct BriefingJson {
    /// Plain text; empty if there is no briefing.
    #[schema(max_length = 2000)]
    text: Box<str>,
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/briefing", tag = "Catalogue",
    summary = "Get the briefing for door staff",
    responses((status = 200, description = "The briefing", body = BriefingJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    let staff = reading.caller.authorized()?;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    staff.must_work_for(state.showtime(id).ok_or_else(|| Kind::NotFound.problem())?.organization)?;
    let text = state.briefing(id).unwrap_or_default().into();
    Ok(Reply::ok(&BriefingJson { text })?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/showtimes/{showtime}/briefing", tag = "Catalogue",
    summary = "Replace the briefing for door staff", request_body = BriefingJson,
    responses((status = 200, description = "The briefing", body = BriefingJson)))]
pub(crate) async fn write(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let text: Box<str> = action.json::<BriefingJson>()?.text.trim().into();
    let set = SetBriefing { organization, showtime: id, text: text.clone() };
    let answer = app.propose(&action, organization, set).await?;
    answer.accepted()?;
    Ok(Reply::ok(&BriefingJson { text })?.answered(&answer))
}
