//! `/api/v1/venues`: creating, listing, updating and deleting venues.

use axum::extract::State as AxumState;
use booking::catalogue::{Venue, VenueDetails};
use booking::command::{CreateVenue, DeleteVenue, UpdateVenue};
use booking::ids::{OrganizationId, VenueId};
use booking::{Added, State};
use documents::time::real_time_zone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::booked::{Booked, BookingHeader};
use crate::catalogue::visibility;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::time::Time;

pub(crate) mod notes;
pub(crate) mod views;

/// Coordinates in degrees.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Geo {
    #[schema(minimum = -90, maximum = 90)]
    latitude: f64,
    #[schema(minimum = -180, maximum = 180)]
    longitude: f64,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct VenueBody {
    #[schema(min_length = 1, max_length = 200)]
    name: Box<str>,
    /// Street and number.
    #[serde(default)]
    address: Box<str>,
    #[serde(default)]
    city: Box<str>,
    /// Postal or ZIP code. Absent if there is none; an empty text clears it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 64)]
    postcode: Option<Box<str>>,
    /// ISO 3166 code, such as `AT`, or empty.
    #[serde(default)]
    country: Box<str>,
    /// IANA time zone.
    #[schema(examples("Europe/Berlin"))]
    zone: Box<str>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    geo: Option<Geo>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Venue)]
pub(crate) struct VenueJson {
    #[schema(value_type = String)]
    id: VenueId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(flatten)]
    body: VenueBody,
    /// Information for visitors; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    notes: Option<notes::NotesJson>,
    created_at: Time,
}

const MILLION: f64 = 1_000_000.0;

impl VenueBody {
    fn from_details(d: &VenueDetails) -> Self {
        Self {
            name: d.name.clone(),
            address: d.address.clone(),
            city: d.city.clone(),
            postcode: d.postcode.0.clone(),
            country: d.country.clone(),
            zone: d.zone.clone(),
            geo: d.geo.map(|(latitude, longitude)| Geo {
                latitude: f64::from(latitude) / MILLION,
                longitude: f64::from(longitude) / MILLION,
            }),
        }
    }

    /// Converts to the domain type. `current_zone` is the venue's time zone before an update.
    fn into_details(self, current_zone: Option<&str>) -> Result<VenueDetails, Problem> {
        check_zone(&self.zone, current_zone)?;
        // The cast saturates for values out of range, which validation in `booking` then rejects.
        let millionths = |degrees: f64| (degrees * MILLION).round() as i32;
        Ok(VenueDetails {
            name: self.name,
            address: self.address,
            city: self.city,
            postcode: Added(self.postcode.as_deref().map(str::trim).filter(|text| !text.is_empty()).map(Box::from)),
            country: self.country,
            zone: self.zone,
            geo: self.geo.map(|g| (millionths(g.latitude), millionths(g.longitude))),
        })
    }
}

/// Rejects a time zone that is not that of a real place, unless it is unchanged from `current_zone`.
pub(crate) fn check_zone(zone: &str, current_zone: Option<&str>) -> Result<(), Problem> {
    if current_zone == Some(zone) || real_time_zone(zone).is_some() {
        return Ok(());
    }
    Err(Kind::RuleViolated
        .detail("zone must be an IANA time zone, such as Europe/Berlin")
        .with_reason("bad-time-zone")
        .with("pointer", "/zone"))
}

pub(crate) fn view(state: &State, v: &Venue) -> VenueJson {
    VenueJson {
        id: v.id,
        organization: v.organization,
        body: VenueBody::from_details(&v.details),
        notes: notes::NotesJson::for_venue(state, v.id),
        created_at: Time(v.created_at_ms),
    }
}

#[utoipa::path(post, path = "/api/v1/venues", tag = "Catalogue", summary = "Create a venue", request_body = VenueBody,
    responses((status = 201, description = "The venue", body = VenueJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let details = request.json::<VenueBody>()?.into_details(None)?;
    let id = app.mint(VenueId::mint);
    let written = app.commit(&request, organization, CreateVenue { id, organization, details }).await?;
    let venue = &written.reply;
    Ok(written.created(&view(&app.cluster.state(), venue))?.version(venue.version))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    organization: Option<OrganizationId>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/venues", tag = "Catalogue", summary = "List venues",
    params(SortParam,
        ("organization" = Option<String>, Query, description = "Only of this organization")),
    responses((status = 200, description = "A page of venues", body = Page<VenueJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, ListFilter { organization: organization_filter, sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let public = visibility::public_venues(&state);
    let visible = query.sorted(sort, state.venues(), |v| v.id)?.filter(|v| {
        organization_filter.is_none_or(|o| v.organization == o)
            && (public.contains(&v.id) || request.caller.can_see_unpublished(v.organization))
    });
    Ok(state.ok(&page(visible, limit, |v| v.id, |v| view(&state, v)))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}", tag = "Catalogue", summary = "Get a venue",
    params(BookingHeader), responses((status = 200, description = "The venue", body = VenueJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<VenueId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let booked = || state.venue(id).filter(|_| Booked::new(&app, &state, &request).has_venue(&state, id));
    let venue = visibility::venue(&state, &request.caller, id).or_else(booked);
    let venue = venue.ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&view(&state, venue))?.version(venue.version))
}

#[utoipa::path(patch, path = "/api/v1/venues/{venue}", tag = "Catalogue", summary = "Update a venue",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones.",
    request_body = VenueBody, responses((status = 200, description = "The venue", body = VenueJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<VenueId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let find_owned = |s: &State| s.venue(id).filter(|v| v.organization == organization).cloned();
    let venue = app.must_find(find_owned).await?;
    let details =
        patch::merge(&request, &VenueBody::from_details(&venue.details))?.into_details(Some(&venue.details.zone))?;
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(venue.version);
    let written = app.write(&request, organization, UpdateVenue { organization, id, expected, details }).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let venue = &written.reply;
    Ok(written.ok(&view(&app.cluster.state(), venue))?.version(venue.version))
}

#[utoipa::path(delete, path = "/api/v1/venues/{venue}", tag = "Catalogue",
    summary = "Delete a venue without seating plans", responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<VenueId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, DeleteVenue { organization, id }).await?.no_content())
}
