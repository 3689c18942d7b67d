//! The staff's side of a waitlist: demand by tier and party size, the entries as JSON or CSV, the settings, and
//! offering seats out of turn.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{OfferSeats, SetWaitlist};
use booking::ids::{EntryId, ShowtimeId};
use booking::selling::waitlist::{Entry, EntryState, WaitlistSettings};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{EntryJson, EntryStateJson, view, written_entry};
use crate::app::App;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::patch;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::selling::orders::csv::push_cell;

#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WaitlistSettings)]
pub(crate) struct SettingsJson {
    /// Whether people can join.
    open: bool,
    /// Whether automatic offers are off: returned tickets go straight to public sale.
    paused: bool,
    /// Whether new entries get a random position in line. Can only be changed while nobody is in line.
    by_lot: bool,
    /// How many minutes an offer is valid. Offers are shorter if the showtime starts soon.
    #[schema(minimum = 10, maximum = 4320)]
    offer_minutes: u32,
}

impl SettingsJson {
    pub(crate) fn from_settings(settings: &WaitlistSettings) -> Self {
        let WaitlistSettings { open, paused, by_lot, offer_ms } = *settings;
        Self { open, paused, by_lot, offer_minutes: (offer_ms / 60_000) as u32 }
    }

    fn to_settings(&self) -> WaitlistSettings {
        let Self { open, paused, by_lot, offer_minutes } = *self;
        WaitlistSettings { open, paused, by_lot, offer_ms: u64::from(offer_minutes) * 60_000 }
    }
}

/// Demand for a price tier.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TierDemand)]
struct TierDemandJson {
    id: Box<str>,
    name: Box<str>,
    /// Number of tickets wanted in this tier or in any tier.
    tickets: u32,
}

/// The number of waiting entries that want a given number of tickets.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PartyDemand)]
struct PartyDemandJson {
    quantity: u32,
    entries: u32,
}

/// A showtime's waitlist, for staff.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Waitlist)]
pub(crate) struct WaitlistJson {
    #[serde(flatten)]
    settings: SettingsJson,
    waiting: u32,
    /// Total number of tickets that the people in line want.
    tickets: u32,
    /// Number of people who got an offer.
    offers: u32,
    parties: Vec<PartyDemandJson>,
    tiers: Vec<TierDemandJson>,
}

fn waitlist(state: &State, showtime: ShowtimeId) -> Option<WaitlistJson> {
    let list = state.waitlist(showtime);
    let settings = list.map_or_else(WaitlistSettings::default, |list| list.settings);
    let tiers = &state.showtime(showtime)?.details.prices.tiers;
    let mut by_tier = vec![0; tiers.len()];
    let (mut parties, mut tickets) = (BTreeMap::<u32, u32>::new(), 0);
    for Entry { preferences, .. } in in_line(state, showtime) {
        tickets += preferences.quantity;
        *parties.entry(preferences.quantity).or_default() += 1;
        for (sum, tier) in by_tier.iter_mut().zip(tiers) {
            if preferences.tiers.is_empty() || preferences.tiers.contains(&tier.id) {
                *sum += preferences.quantity;
            }
        }
    }
    let tiers = tiers.iter().zip(by_tier);
    Some(WaitlistJson {
        settings: SettingsJson::from_settings(&settings),
        waiting: state.waiting(showtime),
        tickets,
        offers: list.map_or(0, |list| list.offers),
        parties: parties.into_iter().map(|(quantity, entries)| PartyDemandJson { quantity, entries }).collect(),
        tiers: tiers
            .map(|(tier, tickets)| TierDemandJson { id: tier.id.clone(), name: tier.name.clone(), tickets })
            .collect(),
    })
}

fn in_line(state: &State, showtime: ShowtimeId) -> impl Iterator<Item = &Entry> {
    let entries = state.entries_of(showtime, None).map(|entry| &**entry);
    entries.filter(|entry| entry.state == EntryState::Waiting)
}

/// Fails with 404 unless the showtime belongs to the caller's organization.
pub(super) fn require_own_showtime(state: &State, request: &ReadRequest, id: ShowtimeId) -> Result<(), Problem> {
    let organization = request.caller.authorized()?.organization;
    let is_owner = state.showtime(id).is_some_and(|showtime| showtime.organization == organization);
    if is_owner { Ok(()) } else { Err(Kind::NotFound.problem()) }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist", summary = "Get a waitlist",
    description = "Its settings, and how many people want which tickets.",
    responses((status = 200, description = "The waitlist", body = WaitlistJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    require_own_showtime(&state, &request, id)?;
    let list = waitlist(&state, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&list)?.with_body_etag())
}

#[utoipa::path(patch, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist",
    summary = "Update a waitlist's settings", description = "JSON merge patch.", request_body = SettingsJson,
    responses((status = 200, description = "The waitlist", body = WaitlistJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let current = app.must_find(|state| {
        state.showtime(id).filter(|showtime| showtime.organization == organization)?;
        Some(state.waitlist(id).map_or_else(WaitlistSettings::default, |list| list.settings))
    });
    let body: SettingsJson = patch::merge(&request, &SettingsJson::from_settings(&current.await?))?;
    let command = SetWaitlist { organization, showtime: id, settings: body.to_settings() };
    let written = app.write(&request, organization, command).await?;
    written.ok(&app.find_written(|state| waitlist(state, id))?)
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist/entries", tag = "Waitlist",
    summary = "List the entries of a waitlist",
    description = "Oldest first. Entries are kept for 30 days after they end.",
    responses((status = 200, description = "A page of waitlist entries", body = Page<EntryJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<EntryId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    require_own_showtime(&state, &request, id)?;
    let entries = state.entries_of(id, after);
    state.ok(&page(entries, limit, |entry| entry.id, |entry| view(&app, &state, entry, true)))
}

const COLUMNS: &str =
    "entry,state,position,joined_at,name,email,phone,language,quantity,together,accessible,tiers,sections\r\n";

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist.csv", tag = "Waitlist",
    summary = "Export a waitlist as CSV",
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    require_own_showtime(&state, &request, id)?;
    let mut in_line: Vec<&Entry> = in_line(&state, id).collect();
    in_line.sort_unstable_by_key(|entry| entry.rank);
    let positions: BTreeMap<EntryId, usize> = in_line.iter().map(|entry| entry.id).zip(1..).collect();
    // Start with a byte order mark, so that spreadsheets recognise UTF-8.
    let mut table = format!("\u{feff}{COLUMNS}");
    for entry in state.entries_of(id, None) {
        let (buyer, preferences) = (&entry.buyer, &entry.preferences);
        let state = serde_json::to_value(EntryStateJson::new(&state, entry)).ok();
        let mut line = format!("{},{},", entry.id, state.as_ref().and_then(|s| s.as_str()).unwrap_or_default());
        let _ = write!(
            line,
            "{},{}",
            positions.get(&entry.id).map_or_else(String::new, usize::to_string),
            Time(entry.joined_at_ms)
        );
        for text in [
            &*buyer.name,
            &buyer.email,
            buyer.phone.as_deref().unwrap_or_default(),
            buyer.language.as_deref().unwrap_or_default(),
        ] {
            line.push(',');
            push_cell(&mut line, text);
        }
        let _ = write!(line, ",{},{},{}", preferences.quantity, preferences.together, preferences.accessible);
        for names in [&preferences.tiers, &preferences.sections] {
            line.push(',');
            push_cell(&mut line, &names.join(", "));
        }
        table += &line;
        table.push_str("\r\n");
    }
    Ok(ApiResponse::bytes("text/csv; charset=utf-8", table.into()).at_index(state.index()))
}

#[utoipa::path(post, path = "/api/v1/waitlist/{entry}/offer", tag = "Waitlist", summary = "Offer tickets out of turn",
    description = "From free or reserved seats. 409 if none of them match the entry.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn offer(
    AxumState(app): AxumState<App>,
    Id(entry): Id<EntryId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let written = app.write(&request, organization, OfferSeats { organization, entry }).await?;
    written.ok(&written_entry(&app, entry, true)?)
}
