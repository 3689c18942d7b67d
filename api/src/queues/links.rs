//! `/api/v1/showtimes/{showtime}/queue/links`: joining by a link in an e-mail, for people whose device cannot do a proof of
//! work or whose network has reached its limit.

use axum::extract::State as Shared;
use booking::command::AskQueueLink;
use booking::ids::ShowtimeId;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{public, tickets};
use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::people;
use crate::problem::Problem;
use crate::programme::base;
use crate::reading::Id;
use crate::reply::Reply;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AskQueueLink)]
pub(crate) struct LinkBody {
    #[schema(format = "email", max_length = 200)]
    pub(super) email: String,
    /// BCP 47.
    #[schema(max_length = 100)]
    pub(super) language: Option<String>,
}

/// The link for an address. Its pass is in the query, so that it works without JavaScript.
pub(crate) fn link(app: &App, showtime: ShowtimeId, email: &str) -> String {
    format!("{}/q/{showtime}?pass={}", base(app), tickets::pass(app, showtime, email))
}

pub(super) async fn send(app: &App, action: &Action, id: ShowtimeId, body: LinkBody) -> Result<Reply, Problem> {
    let email = people::address("/email", &body.email)?;
    let (showtime, _) = app.must_find(|state| public(state, id)).await?;
    app.lookups.admit(&email, action.peer())?;
    action.sends_letter(app)?;
    let ask = AskQueueLink { showtime: id, email, language: body.language.map(Into::into) };
    let answer = app.propose(action, showtime.organization, ask).await?;
    answer.accepted()?;
    Ok(Reply::accepted().answered(&answer))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/queue/links", tag = "Queue",
    summary = "Request a link to join without a proof of work", request_body = LinkBody,
    responses((status = 202, description = "An e-mail will be sent")))]
pub(crate) async fn ask(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    send(&app, &action, id, action.json()?).await
}
