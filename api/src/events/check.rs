//! `/api/v1/events/{event}/check`: what an event lacks before it can be published. Publishing it fails with the same
//! list. Deliberately not here: the checks themselves (see `booking::catalogue::completeness`).

use axum::extract::State as Shared;
use booking::catalogue::completeness::{Gap, gaps};
use booking::ids::EventId;
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Gap)]
pub(crate) struct GapJson {
    /// One of `title`, `summary`, `description`, `image`, `image-alt`, `category`, `languages`, `accessibility`,
    /// `showtimes`, `on-sale`, `over`, `prices`, `unpriced`, `sales-ended`, `address`.
    code: &'static str,
    /// Whether it prevents publication; otherwise it is advice.
    blocks: bool,
    detail: String,
    /// The showtime, venue, image or category concerned.
    #[serde(skip_serializing_if = "Option::is_none")]
    of: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = EventCheck)]
pub(crate) struct CheckJson {
    publishable: bool,
    /// Problems that prevent publication come first.
    missing: Vec<GapJson>,
}

fn view(gap: &Gap) -> GapJson {
    let (code, of, detail): (_, Option<String>, String) = match gap {
        Gap::Title => ("title", None, "a title".into()),
        Gap::Summary => ("summary", None, "a one-sentence summary for lists".into()),
        Gap::Description => ("description", None, "a description".into()),
        Gap::Image => ("image", None, "a picture".into()),
        Gap::ImageAlt(n) => (
            "image-alt",
            Some(format!("/images/{n}")),
            "a description of the picture for people who cannot see it".into(),
        ),
        Gap::Category => ("category", None, "a category, such as theatre".into()),
        Gap::Languages => ("languages", None, "the languages of the performance".into()),
        Gap::Accessibility => ("accessibility", None, "accessibility information".into()),
        Gap::Showtimes => ("showtimes", None, "a showtime: the event will be listed, but nothing is on sale".into()),
        Gap::OnSale => ("on-sale", None, "a showtime that is on sale".into()),
        Gap::Over => ("over", None, "a showtime that is not over or cancelled".into()),
        Gap::Prices(id) => ("prices", Some(id.to_string()), "prices for a showtime that is on sale".into()),
        Gap::Unpriced(id, category) => (
            "unpriced",
            Some(id.to_string()),
            format!("a price for the category {category}: its seats are not on sale"),
        ),
        Gap::SalesEnded(id) => {
            ("sales-ended", Some(id.to_string()), "a later end of sales: they have already closed".into())
        }
        Gap::Address(id) => ("address", Some(id.to_string()), "the venue's address and city".into()),
    };
    GapJson { code, blocks: gap.blocks(), detail, of }
}

/// As a member of a problem.
pub(crate) fn show(gap: &Gap) -> Value {
    serde_json::to_value(view(gap)).unwrap_or_else(|_| json!({}))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/check", tag = "Catalogue",
    summary = "Check whether an event can be published",
    description = "Lists what is missing, starting with what prevents publication. The rest is advice.",
    responses((status = 200, description = "The result", body = CheckJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<EventId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let organization = reading.caller.authorized()?.organization;
    let state = app.cluster.state();
    let event = state.event(id).filter(|e| e.organization == organization);
    let event = event.ok_or_else(|| Kind::NotFound.problem())?;
    let missing: Vec<GapJson> = gaps(&state, id, &event.details, app.now_ms()).iter().map(view).collect();
    let check = CheckJson { publishable: missing.iter().all(|gap| !gap.blocks), missing };
    Ok(Reply::ok(&check)?.at(state.index()).hashed())
}
