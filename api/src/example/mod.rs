//! `/api/v1/organizations/{organization}/example`: a small house with events, prices and orders to try everything out with, removed by
//! one request. `content`: what it consists of.

use axum::extract::State as Shared;
use booking::State;
use booking::command::RemoveExample;
use booking::ids::{EventId, OrganizationId, VenueId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::venues::check_zone;

mod content;

/// What kind of example to add.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExampleBody {
    /// Language of its texts: English, German (`de`) or Turkish (`tr`).
    #[serde(default)]
    #[schema(value_type = Option<String>, examples("de"))]
    language: Option<Box<str>>,
    /// The IANA time zone of its venue.
    #[schema(value_type = String, examples("Europe/Berlin"))]
    zone: Box<str>,
}

/// An event at the example's venue that is not part of the example.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExampleGuest)]
struct GuestJson {
    #[schema(value_type = String)]
    id: EventId,
    #[schema(value_type = String)]
    title: Box<str>,
}

/// What the example consists of.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Example)]
struct ExampleJson {
    #[schema(value_type = String)]
    venue: VenueId,
    #[schema(value_type = Vec<String>)]
    events: Vec<EventId>,
    /// The number of showtimes.
    showtimes: usize,
    /// The number of orders for them, including those placed since.
    orders: usize,
    /// The number of valid tickets.
    tickets: usize,
    /// Other events at its venue. They stay when the example is removed, and so does the venue.
    guests: Vec<GuestJson>,
    /// Whether it is being removed. This takes a moment, or until the payment provider has refunded its online payments.
    removing: bool,
}

/// The example, if the organization has one.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExampleFound)]
pub(crate) struct FoundJson {
    example: Option<ExampleJson>,
}

fn found(state: &State, organization: OrganizationId) -> FoundJson {
    let example = state.example(organization).map(|example| {
        let extent = state.extent_of(example);
        let guest = |id: EventId| Some(GuestJson { id, title: state.event(id)?.details.title.clone() });
        ExampleJson {
            venue: example.venue,
            events: example.events.to_vec(),
            showtimes: extent.showtimes,
            orders: extent.orders,
            tickets: extent.tickets,
            guests: state.guests_of(example).into_iter().filter_map(guest).collect(),
            removing: example.removing.is_some(),
        }
    });
    FoundJson { example }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/example", tag = "Organizations",
    summary = "Read the example",
    responses((status = 200, description = "The example, or null", body = FoundJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.caller.authorized()?.must_work_for(id)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&found(&state, id))?.at(state.index()))
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/example", tag = "Organizations",
    summary = "Add an example",
    description = "Adds a venue with a seating plan, three events with showtimes from today on, prices and some orders. \
        The events are unlisted, and their titles say that they are examples. An organization has one example at a time.",
    request_body = ExampleBody, responses((status = 201, description = "The example", body = FoundJson)))]
pub(crate) async fn create(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    app.must_have_room()?;
    let ExampleBody { language, zone } = action.json()?;
    check_zone(&zone, None)?;
    let example = content::example(&app, organization, language.as_deref().unwrap_or_default(), &zone)?;
    let answer = app.propose(&action, organization, example).await?;
    answer.accepted()?;
    let made = app.after(answer.index, |state| state.example(organization).map(|_| found(state, organization)));
    Ok(Reply::created(&made.await?)?.answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/example", tag = "Organizations",
    summary = "Remove the example",
    description = "Removes the example with everything that was done on it: orders, tickets, holds, waitlist entries and \
        e-mails. Online payments are refunded first. Whatever belongs to other events stays. This cannot be undone.",
    responses((status = 202, description = "The example is being removed")))]
pub(crate) async fn delete(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    action.caller.authorized()?.must_work_for(organization)?;
    action.no_body()?;
    let answer = app.propose(&action, organization, RemoveExample { organization }).await?;
    answer.accepted()?;
    Ok(Reply::accepted().answered(&answer))
}
