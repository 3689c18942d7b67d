//! A waitlist as staff see it: who wants how many of what, the entries, also as CSV; pausing it, and offering somebody
//! seats out of turn.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use axum::extract::State as Shared;
use booking::State;
use booking::command::{OfferSeats, SetWaitlist};
use booking::ids::{EntryId, ShowtimeId};
use booking::waitlist::{Entry, EntryState, WaitlistSettings};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{EntryJson, StateJson, answered, view};
use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, page};
use crate::orders::csv::cell;
use crate::outcome::Outcome;
use crate::patch;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WaitlistSettings)]
pub(crate) struct SettingsJson {
    /// Whether people can join.
    open: bool,
    /// Whether automatic offers are off: returned tickets go straight to public sale.
    paused: bool,
    /// Whether new entries get a random place in line. Can only be changed while nobody is in line.
    by_lot: bool,
    /// How long an offer is valid, unless the showtime starts soon.
    #[schema(minimum = 10, maximum = 4320)]
    offer_minutes: u32,
}

impl SettingsJson {
    fn of(settings: &WaitlistSettings) -> Self {
        let WaitlistSettings { open, paused, by_lot, offer_ms } = *settings;
        Self { open, paused, by_lot, offer_minutes: (offer_ms / 60_000) as u32 }
    }

    fn read(&self) -> WaitlistSettings {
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

/// People in line by number of tickets.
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
    /// Number of tickets they want in total.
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
    for Entry { wishes, .. } in in_line(state, showtime) {
        tickets += wishes.quantity;
        *parties.entry(wishes.quantity).or_default() += 1;
        for (sum, tier) in by_tier.iter_mut().zip(tiers) {
            if wishes.tiers.is_empty() || wishes.tiers.contains(&tier.id) {
                *sum += wishes.quantity;
            }
        }
    }
    let tiers = tiers.iter().zip(by_tier);
    Some(WaitlistJson {
        settings: SettingsJson::of(&settings),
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

/// 404 unless the showtime is the organization's of whoever reads.
pub(super) fn must_be_ours(state: &State, reading: &Reading, id: ShowtimeId) -> Result<(), Problem> {
    let organization = reading.caller.authorized()?.organization;
    let ours = state.showtime(id).is_some_and(|showtime| showtime.organization == organization);
    if ours { Ok(()) } else { Err(Kind::NotFound.problem()) }
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist", summary = "Get a waitlist",
    description = "Its settings, and how many people want which tickets.",
    responses((status = 200, description = "The waitlist", body = WaitlistJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    must_be_ours(&state, &reading, id)?;
    let list = waitlist(&state, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&list)?.at(state.index()).hashed())
}

#[utoipa::path(patch, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist",
    summary = "Update a waitlist's settings", description = "JSON merge patch.", request_body = SettingsJson,
    responses((status = 200, description = "The waitlist", body = WaitlistJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let now = app.must_find(|state| {
        state.showtime(id).filter(|showtime| showtime.organization == organization)?;
        Some(state.waitlist(id).map_or_else(WaitlistSettings::default, |list| list.settings))
    });
    let body: SettingsJson = patch::merge(&action, &SettingsJson::of(&now.await?))?;
    let set = SetWaitlist { organization, showtime: id, settings: body.read() };
    let answer = app.propose(&action, organization, set).await?;
    answer.reply()?;
    Ok(Reply::ok(&app.after(answer.index, |state| waitlist(state, id)).await?)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist/entries", tag = "Waitlist",
    summary = "List the entries of a waitlist",
    description = "Oldest first. Entries are kept for 30 days after they end.",
    responses((status = 200, description = "A page of waitlist entries", body = Page<EntryJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<EntryId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    must_be_ours(&state, &reading, id)?;
    let entries = state.entries_of(id, after);
    Ok(Reply::ok(&page(entries, limit, |entry| entry.id, |entry| view(&app, &state, entry, true)))?.at(state.index()))
}

const COLUMNS: &str =
    "entry,state,position,joined_at,name,email,phone,language,quantity,together,accessible,tiers,sections\r\n";

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/waitlist.csv", tag = "Waitlist",
    summary = "Export a waitlist as CSV",
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(
    Shared(app): Shared<App>,
    Id(id): Id<ShowtimeId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    must_be_ours(&state, &reading, id)?;
    let mut in_line: Vec<&Entry> = in_line(&state, id).collect();
    in_line.sort_unstable_by_key(|entry| entry.rank);
    let places: BTreeMap<EntryId, usize> = in_line.iter().map(|entry| entry.id).zip(1..).collect();
    // The mark that spreadsheets know UTF-8 by.
    let mut table = format!("\u{feff}{COLUMNS}");
    for entry in state.entries_of(id, None) {
        let (buyer, wishes) = (&entry.buyer, &entry.wishes);
        let state = serde_json::to_value(StateJson::of(entry.state)).ok();
        let mut line = format!("{},{},", entry.id, state.as_ref().and_then(|s| s.as_str()).unwrap_or_default());
        let _ = write!(
            line,
            "{},{}",
            places.get(&entry.id).map_or_else(String::new, usize::to_string),
            Time(entry.joined_at_ms)
        );
        for text in [
            &*buyer.name,
            &buyer.email,
            buyer.phone.as_deref().unwrap_or_default(),
            buyer.language.as_deref().unwrap_or_default(),
        ] {
            line.push(',');
            cell(&mut line, text);
        }
        let _ = write!(line, ",{},{},{}", wishes.quantity, wishes.together, wishes.accessible);
        for names in [&wishes.tiers, &wishes.sections] {
            line.push(',');
            cell(&mut line, &names.join(", "));
        }
        table += &line;
        table.push_str("\r\n");
    }
    Ok(Reply::bytes("text/csv; charset=utf-8", table.into()).at(state.index()))
}

#[utoipa::path(post, path = "/api/v1/waitlist/{entry}/offer", tag = "Waitlist", summary = "Offer tickets out of turn",
    description = "From free or reserved seats. 409 if none of them match the entry.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn offer(Shared(app): Shared<App>, Id(entry): Id<EntryId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = OfferSeats { organization, entry };
    let answer = app.propose(&action, organization, command).await?;
    Ok(Reply::ok(&answered(&app, &answer, entry, true).await?)?.answered(&answer))
}
