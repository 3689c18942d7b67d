//! `/api/v1/venues`: venues.

use axum::extract::State as Shared;
use booking::catalogue::{Venue, VenueDetails};
use booking::command::{CreateVenue, DeleteVenue, UpdateVenue};
use booking::ids::{OrganizationId, VenueId};
use booking::{Added, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::{Time, of_place};
use crate::{conditional, patch, visibility};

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
    fn of(d: &VenueDetails) -> Self {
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

    /// As the rules take it; `before` is its zone so far.
    fn details(self, before: Option<&str>) -> Result<VenueDetails, Problem> {
        check_zone(&self.zone, before)?;
        // Out of range saturates; the rules refuse it.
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

/// Refuses a time zone that is no place's, unless it was taken `before`.
pub(crate) fn check_zone(zone: &str, before: Option<&str>) -> Result<(), Problem> {
    if before == Some(zone) || of_place(zone).is_some() {
        return Ok(());
    }
    Err(Kind::RuleViolated.detail("zone must be an IANA time zone, such as Europe/Berlin").with("pointer", "/zone"))
}

fn view(state: &State, v: &Venue) -> VenueJson {
    VenueJson {
        id: v.id,
        organization: v.organization,
        body: VenueBody::of(&v.details),
        notes: notes::NotesJson::of(state, v.id),
        created_at: Time(v.created_at_ms),
    }
}

#[utoipa::path(post, path = "/api/v1/venues", tag = "Catalogue", summary = "Create a venue", request_body = VenueBody,
    responses((status = 201, description = "The venue", body = VenueJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let details = action.json::<VenueBody>()?.details(None)?;
    let id = app.mint(VenueId::mint);
    let command = CreateVenue { id, organization, details };
    let answer = app.propose(&action, organization, command).await?;
    let venue = answer.reply()?;
    Ok(Reply::created(&view(&app.cluster.state(), venue))?.answered(&answer).version(venue.version))
}

#[utoipa::path(get, path = "/api/v1/venues", tag = "Catalogue", summary = "List venues",
    params(Sorted,
        ("organization" = Option<String>, Query, description = "Only of this organization")),
    responses((status = 200, description = "A page of venues", body = Page<VenueJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    let of: Option<OrganizationId> = ListQuery::filter("organization", query.organization.as_ref())?;
    query.only(&["organization", "sort"])?;
    let state = app.cluster.state();
    let public = visibility::public_venues(&state);
    let seen = query.sorted(state.venues(), |v| v.id)?.filter(|v| {
        of.is_none_or(|o| v.organization == o) && (public.contains(&v.id) || reading.caller.sees(v.organization))
    });
    Ok(Reply::ok(&page(seen, limit, |v| v.id, |v| view(&state, v)))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}", tag = "Catalogue", summary = "Get a venue",
    responses((status = 200, description = "The venue", body = VenueJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<VenueId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let venue = visibility::venue(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&view(&state, venue))?.at(state.index()).version(venue.version))
}

#[utoipa::path(patch, path = "/api/v1/venues/{venue}", tag = "Catalogue", summary = "Update a venue",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones.",
    request_body = VenueBody, responses((status = 200, description = "The venue", body = VenueJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<VenueId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let mine = |s: &State| s.venue(id).filter(|v| v.organization == organization).cloned();
    let venue = app.must_find(mine).await?;
    let details = patch::merge(&action, &VenueBody::of(&venue.details))?.details(Some(&venue.details.zone))?;
    let named = conditional::expected(action.headers())?;
    let expected = named.unwrap_or(venue.version);
    let command = UpdateVenue { organization, id, expected, details };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, None).unless_named(named))?;
    let venue = answer.reply()?;
    // The notes are as new as the venue.
    let is_there = |state: &State| state.venue(id).filter(|now| now.version >= venue.version).map(|_| ());
    app.after(answer.index, is_there).await?;
    Ok(Reply::ok(&view(&app.cluster.state(), venue))?.answered(&answer).version(venue.version))
}

#[utoipa::path(delete, path = "/api/v1/venues/{venue}", tag = "Catalogue",
    summary = "Delete a venue without seating plans", responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<VenueId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = DeleteVenue { organization, id };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
