//! What visitors should know of a venue, whatever is on there: entrance, travel and parking, access. In a record of its own.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::venues;
use crate::change::{Change, Reply};
use crate::command::SetVenueNotes;
use crate::ids::VenueId;
use crate::limits;
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::text;

/// What visitors should know of a venue; each may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VenueNotes {
    /// Where one goes in, and from when.
    pub entrance: Box<str>,
    /// How one gets there, and where one parks.
    pub travel: Box<str>,
    /// Steps, lifts, wheelchair spaces, hearing loops.
    pub access: Box<str>,
}

/// Names the notes about a venue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct VenueNotesId(pub VenueId);

/// Puts the notes in place of those before. The venue has a new version: whoever shows it shows them too.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetVenueNotes) -> Result<Reply, Rejection> {
    venues::find(state, c.venue, c.organization)?;
    let VenueNotes { entrance, travel, access } = &c.notes;
    for (member, value) in [("entrance", entrance), ("travel", travel), ("access", access)] {
        text::at_most(member, value, limits::VENUE_NOTE_CHARS_MAX)?;
    }
    if c.notes == VenueNotes::default() {
        state.catalogue.venue_notes.remove(&mut cx.journal, VenueNotesId(c.venue));
    } else {
        state.catalogue.venue_notes.insert(&mut cx.journal, VenueNotesId(c.venue), Arc::new(c.notes.clone()));
    }
    state.catalogue.venues.update(&mut cx.journal, c.venue, |venue| venue.version = cx.at.index);
    cx.changes.push(Change::VenueChanged(c.venue));
    Ok(Reply::Done)
}

/// Reading.
impl State {
    /// What visitors should know of a venue; none if nobody wrote anything.
    pub fn venue_notes(&self, venue: VenueId) -> Option<&Arc<VenueNotes>> {
        self.catalogue.venue_notes.get(&VenueNotesId(venue))
    }
}
