//! The address of an event's page: `/events/TITLE-evt_ID`. Only the id identifies the event, so a link keeps working
//! when the title changes.

use booking::catalogue::Event;
use booking::ids::EventId;
use search::names::{Umlauts, slug};

/// The canonical path of the event's page. A title without Latin letters or digits leaves only the id.
pub(crate) fn event_path(event: &Event) -> String {
    let details = &event.details;
    let is_turkish = details.title.contains(['ğ', 'Ğ', 'ı', 'İ', 'ş', 'Ş'])
        || details.languages.first().is_some_and(|language| language.split('-').next() == Some("tr"));
    let words = slug(&details.title, if is_turkish { Umlauts::DropDots } else { Umlauts::AddE });
    let dash = if words.is_empty() { "" } else { "-" };
    format!("/events/{words}{dash}{}", event.id)
}

/// The event that the last segment of such a path names, with or without a title before the id.
pub(crate) fn event_in_segment(segment: &str) -> Option<EventId> {
    segment.rsplit('-').next()?.parse().ok()
}
