//! `/api/v1/venues/{venue}/notes`: a venue's notes for visitors, shown on event pages, orders and tickets, and in
//! e-mails.

use axum::extract::State as Shared;
use booking::State;
use booking::catalogue::notes::VenueNotes;
use booking::command::SetVenueNotes;
use booking::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::visibility;

/// Information for visitors in plain text. All members can be empty.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = VenueNotes)]
pub(crate) struct NotesJson {
    /// Where the entrance is, and when it opens.
    #[schema(max_length = 1000)]
    entrance: Box<str>,
    /// Directions and parking.
    #[schema(max_length = 1000)]
    travel: Box<str>,
    /// Steps, lifts, wheelchair spaces, hearing loops.
    #[schema(max_length = 1000)]
    access: Box<str>,
}

impl NotesJson {
    /// Those of a venue; none if nobody wrote anything.
    pub(super) fn of(state: &State, venue: VenueId) -> Option<Self> {
        let VenueNotes { entrance, travel, access } = VenueNotes::clone(state.venue_notes(venue)?);
        Some(Self { entrance, travel, access })
    }

    fn read(&self) -> VenueNotes {
        let [entrance, travel, access] = [&self.entrance, &self.travel, &self.access].map(|text| text.trim().into());
        VenueNotes { entrance, travel, access }
    }
}

#[utoipa::path(get, path = "/api/v1/venues/{venue}/notes", tag = "Catalogue",
    summary = "Get a venue's notes for visitors", description = "They are also in the venue's `notes`.",
    responses((status = 200, description = "The notes", body = NotesJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<VenueId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    visibility::venue(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&NotesJson::of(&state, id).unwrap_or_default())?.at(state.index()).hashed())
}

#[utoipa::path(put, path = "/api/v1/venues/{venue}/notes", tag = "Catalogue",
    summary = "Replace a venue's notes for visitors",
    description = "Shown on event pages, orders and tickets, and in e-mails.", request_body = NotesJson,
    responses((status = 200, description = "The notes", body = NotesJson)))]
pub(crate) async fn write(Shared(app): Shared<App>, Id(venue): Id<VenueId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let notes = action.json::<NotesJson>()?.read();
    let VenueNotes { entrance, travel, access } = notes.clone();
    let set = SetVenueNotes { organization, venue, notes };
    let answer = app.propose(&action, organization, set).await?;
    answer.accepted()?;
    Ok(Reply::ok(&NotesJson { entrance, travel, access })?.answered(&answer))
}

/// The notes about a venue with what each is about, in a language (BCP 47).
pub(crate) fn named(state: &State, venue: VenueId, language: Option<&str>) -> Vec<(&'static str, String)> {
    let Some(notes) = state.venue_notes(venue) else { return Vec::new() };
    let names = match language.and_then(|tag| tag.split(['-', '_']).next()).map(str::to_ascii_lowercase).as_deref() {
        Some("de") => ["Eingang", "Anfahrt und Parken", "Barrierefreiheit"],
        Some("tr") => ["Giriş", "Ulaşım ve otopark", "Erişilebilirlik"],
        Some(_) | None => ["Entrance", "Travel and parking", "Access"],
    };
    let notes = names.into_iter().zip([&notes.entrance, &notes.travel, &notes.access]);
    notes.filter(|(_, text)| !text.is_empty()).map(|(name, text)| (name, text.to_string())).collect()
}
