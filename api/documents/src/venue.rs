//! A venue's notes for visitors, as shown on tickets and in e-mails.

use booking::State;
use booking::ids::VenueId;

/// A venue's non-empty notes, each with its heading in the given language (BCP 47).
pub fn with_headings(state: &State, venue: VenueId, language: Option<&str>) -> Vec<(&'static str, String)> {
    let Some(notes) = state.venue_notes(venue) else { return Vec::new() };
    let headings = &translations::for_language(language).tickets.venue_notes;
    let notes =
        [(headings.entrance, &notes.entrance), (headings.travel, &notes.travel), (headings.access, &notes.access)];
    notes.into_iter().filter(|(_, text)| !text.is_empty()).map(|(heading, text)| (heading, text.to_string())).collect()
}
