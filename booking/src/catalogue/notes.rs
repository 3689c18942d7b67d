//! What visitors should know of a venue, whatever is on there: entrance, travel and parking, access.

use serde::{Deserialize, Serialize};

use crate::catalogue::venues;
use crate::change::Change;
use crate::command::SetVenueNotes;
use crate::ids::VenueId;
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::{limits, text};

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

/// Puts the notes in place of those before. The venue has a new version: whoever shows it shows them too.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetVenueNotes) -> Result<(), Rejection> {
    venues::find(state, c.venue, c.organization)?;
    let VenueNotes { entrance, travel, access } = &c.notes;
    for (member, value) in [("entrance", entrance), ("travel", travel), ("access", access)] {
        text::at_most(member, value, limits::VENUE_NOTE_CHARS_MAX)?;
    }
    state.catalogue.venues.update(&mut cx.journal, c.venue, |venue| {
        *venue.notes = (c.notes != VenueNotes::default()).then(|| c.notes.clone());
        venue.version = cx.at.index;
    });
    cx.changes.push(Change::VenueChanged(c.venue));
    Ok(())
}

/// Reading.
impl State {
    /// What visitors should know of a venue; none if nobody wrote anything.
    pub fn venue_notes(&self, venue: VenueId) -> Option<&VenueNotes> {
        self.venue(venue)?.notes.as_ref()
    }
}
