//! `/api/v1/showtimes/{showtime}/waitlist/invitations`: invites everybody on a waitlist to an extra date. An invitation
//! creates a second waitlist entry for that date; this file also builds the JSON that links the two entries to each
//! other.

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::Showtime;
use booking::command::InviteWaiting;
use booking::ids::{EntryId, ShowtimeId};
use booking::selling::inventory::PlaceState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::EntryStateJson;
use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// A related entry: an offer for an extra date, or the original entry that keeps its place in line.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WaitlistRelated)]
pub(super) struct RelatedJson {
    #[schema(value_type = String)]
    entry: EntryId,
    /// The entry's token; not shown to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    state: EntryStateJson,
}

/// Converts the entries related to a waitlist entry to JSON. Tokens are left out for staff.
pub(super) fn related(
    app: &App,
    state: &State,
    entries: impl Iterator<Item = EntryId>,
    for_staff: bool,
) -> Vec<RelatedJson> {
    let to_json = |id| {
        let entry = state.entry(id)?;
        Some(RelatedJson {
            entry: id,
            token: (!for_staff).then(|| app.tokens.entry(id)),
            showtime: entry.showtime,
            starts_at: Time(state.showtime(entry.showtime)?.details.starts_at_ms),
            state: EntryStateJson::new(state, entry),
        })
    };
    entries.filter_map(to_json).collect()
}

/// Another showtime of the event that people on the waitlist can be, or have been, invited to.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExtraDate)]
pub(crate) struct ExtraDateJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    /// IANA time zone.
    zone: Box<str>,
    /// When public sale starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    on_sale_from: Option<Time>,
    /// Latest possible deadline for offers. Absent if it is too late for invitations.
    #[serde(skip_serializing_if = "Option::is_none")]
    latest: Option<Time>,
    free: u32,
    /// When the offers expire. Absent if nobody was invited.
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
    /// The number of people who got an offer.
    people: u32,
    /// The number of tickets that were offered.
    tickets: u32,
    /// Whether invitations are being sent now.
    inviting: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExtraDates)]
pub(crate) struct ExtraDatesJson {
    items: Vec<ExtraDateJson>,
}

fn view(state: &State, from: ShowtimeId, to: &Showtime, now_ms: u64) -> Option<ExtraDateJson> {
    let date = state.extra_dates(from).find(|date| date.id.to == to.id);
    let earliest_ms = now_ms + booking::limits::EXTRA_OFFER_MIN_MS;
    let latest_ms = state.invites_until_ms(to, now_ms).filter(|latest_ms| *latest_ms >= earliest_ms);
    (date.is_some() || latest_ms.is_some()).then(|| ExtraDateJson {
        showtime: to.id,
        starts_at: Time(to.details.starts_at_ms),
        zone: to.details.zone.clone(),
        on_sale_from: to.details.on_sale_from_ms.map(Time),
        latest: latest_ms.map(Time),
        free: state.inventory(to.id).map_or(0, |inventory| inventory.total().get(PlaceState::Free)),
        until: date.map(|date| Time(date.until_ms)),
        people: date.map_or(0, |date| date.people),
        tickets: date.map_or(0, |date| date.tickets),
        inviting: date.is_some_and(|date| date.next_rank.is_some()),
    })
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist/invitations", tag = "Waitlist",
    summary = "List extra dates for a waitlist",
    description = "Other showtimes of the event that are not on public sale yet, and those that people on the \
        waitlist were invited to.", responses((status = 200, description = "The dates", body = ExtraDatesJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    super::staff::require_own_showtime(&state, &request, id)?;
    let event = state.showtime(id).map(|showtime| showtime.event).ok_or_else(|| Kind::NotFound.problem())?;
    let now_ms = app.now_ms().max(state.now_ms());
    let others = state.showtimes_of(event).filter(|showtime| showtime.id != id);
    let items = others.filter_map(|showtime| view(&state, id, showtime, now_ms)).collect();
    Ok(state.ok(&ExtraDatesJson { items })?.with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = InviteWaiting)]
pub(crate) struct InviteBody {
    /// The extra date: another showtime of the event that is not on public sale yet.
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    /// When the offers expire: in an hour at the earliest, and an hour before public sale at the latest.
    until: Time,
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/waitlist/invitations", tag = "Waitlist",
    summary = "Invite a waitlist to an extra date",
    description = "Offers people the tickets they want, in the order of the line, until none are left. They keep \
        their place in line until they buy. Nobody is invited to the same date twice.", request_body = InviteBody,
    responses((status = 201, description = "The date; invitations are being sent", body = ExtraDateJson)))]
pub(crate) async fn invite(
    AxumState(app): AxumState<App>,
    Id(from): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let InviteBody { showtime: to, until } = request.json()?;
    let command = InviteWaiting { organization, from, to, until_ms: until.0 };
    let written = app.write(&request, organization, command).await?;
    let now_ms = app.now_ms();
    let invited = |state: &State| {
        state.extra_dates(from).find(|date| date.id.to == to)?;
        view(state, from, state.showtime(to)?, now_ms)
    };
    written.created(&app.find_written(invited)?)
}
