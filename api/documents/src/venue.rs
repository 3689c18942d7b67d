//! A venue's address and its notes for visitors, as shown on tickets and in e-mails.

use booking::State;
use booking::catalogue::VenueDetails;
use booking::ids::VenueId;

/// Countries that write the postcode after the town, as in `ui/src/lib/components/postal-address.ts`. Most others write
/// it before.
const POSTCODE_LAST: [&str; 8] = ["AU", "CA", "GB", "IE", "IN", "NZ", "US", "ZA"];

fn join(parts: [&str; 2], separator: &str) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// The street, the `separator`, and the town with its postcode.
pub fn address(venue: &VenueDetails, separator: &str) -> String {
    let mut town = [venue.postcode.as_deref().unwrap_or_default(), &venue.city];
    if POSTCODE_LAST.contains(&&*venue.country) {
        town.reverse();
    }
    join([&venue.address, &join(town, " ")], separator)
}

/// The name and the address on one line.
pub fn name_and_address(venue: &VenueDetails) -> String {
    join([&venue.name, &address(venue, ", ")], ", ")
}

/// A venue's non-empty notes, each with its heading in the given language (BCP 47).
pub fn notes_with_headings(state: &State, venue: VenueId, language: Option<&str>) -> Vec<(&'static str, String)> {
    let Some(notes) = state.venue_notes(venue) else { return Vec::new() };
    let headings = &translations::for_language(language).tickets.venue_notes;
    let notes =
        [(headings.entrance, &notes.entrance), (headings.travel, &notes.travel), (headings.access, &notes.access)];
    notes.into_iter().filter(|(_, text)| !text.is_empty()).map(|(heading, text)| (heading, text.to_string())).collect()
}
