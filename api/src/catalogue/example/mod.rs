//! `/api/v1/organizations/{organization}/example`: a small venue with events, prices and orders for trying everything
//! out. One request adds the example and another removes it. Its data is in `content`.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::RemoveExample;
use booking::ids::{EventId, OrganizationId, VenueId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::venues::check_zone;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

mod content;

/// What kind of example to add.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExampleBody {
    /// Language of the example's texts: English, German (`de`) or Turkish (`tr`).
    #[serde(default)]
    #[schema(value_type = Option<String>, examples("de"))]
    language: Option<Box<str>>,
    /// The IANA time zone of the example's venue.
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
    showtimes: usize,
    /// The number of orders for the example's showtimes, including those placed after the example was added.
    orders: usize,
    /// The number of valid tickets.
    tickets: usize,
    /// Other events at the example's venue. They stay when the example is removed, and so does the venue.
    guests: Vec<GuestJson>,
    /// Whether the example is being removed. Removal takes a moment, and waits until the payment provider has refunded
    /// any online payments.
    removing: bool,
}

/// The example, if the organization has one.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExampleFound)]
pub(crate) struct ExampleResponse {
    example: Option<ExampleJson>,
}

fn example_response(state: &State, organization: OrganizationId) -> ExampleResponse {
    let example = state.example(organization).map(|example| {
        let counts = state.example_counts(example);
        let guest = |id: EventId| Some(GuestJson { id, title: state.event(id)?.details.title.clone() });
        ExampleJson {
            venue: example.venue,
            events: example.events.to_vec(),
            showtimes: counts.showtimes,
            orders: counts.orders,
            tickets: counts.tickets,
            guests: state.other_events_in_example_venue(example).into_iter().filter_map(guest).collect(),
            removing: example.removal.is_some(),
        }
    });
    ExampleResponse { example }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/example", tag = "Organization",
    summary = "Read the example",
    responses((status = 200, description = "The example, or null", body = ExampleResponse)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(id)?;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&example_response(&state, id))
}

#[utoipa::path(post, path = "/api/v1/organizations/{organization}/example", tag = "Organization",
    summary = "Add an example",
    description = "Adds a venue with a seating plan, three events with showtimes from today on, prices and some orders. \
        The events are unlisted, and their titles say that they are examples. An organization has one example at a time.",
    request_body = ExampleBody, responses((status = 201, description = "The example", body = ExampleResponse)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    app.must_have_memory()?;
    let ExampleBody { language, zone } = request.json()?;
    check_zone(&zone, None)?;
    let example = content::example_command(&app, organization, language.as_deref().unwrap_or_default(), &zone)?;
    let written = app.write(&request, organization, example).await?;
    let created =
        app.find_written(|state| state.example(organization).map(|_| example_response(state, organization)))?;
    written.created(&created)
}

#[utoipa::path(delete, path = "/api/v1/organizations/{organization}/example", tag = "Organization",
    summary = "Remove the example",
    description = "Removes the example with everything that was done on it: orders, tickets, holds, waitlist entries and \
        e-mails. Online payments are refunded first. Whatever belongs to other events stays. This cannot be undone.",
    responses((status = 202, description = "The example is being removed")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.caller.authorized()?.must_work_for(organization)?;
    request.no_body()?;
    Ok(app.commit(&request, organization, RemoveExample { organization }).await?.accepted())
}
