//! Samples of records with `Added` fields. Each such field needs a sample in which it is filled.

use std::sync::Arc;

use booking::catalogue::{Event, Showtime, Venue, VenueDetails};
use booking::images::Image;
use booking::orders::Order;
use booking::{Added, Record};

use super::extra::{notes, views};
use super::images::LOOK;
use super::{event, image, order, showtime, venue};

pub(super) fn records() -> Vec<Record> {
    let details = VenueDetails { postcode: Added(Some("p".into())), ..venue().details };
    vec![
        Record::Venue(Arc::new(Venue { details, ..venue() })),
        Record::Venue(Arc::new(Venue { notes: Added(Some(notes())), views: Added(Some(views())), ..venue() })),
        Record::Event(Arc::new(Event { intervals: Added(Some(1)), ..event() })),
        Record::Showtime(Arc::new(Showtime { briefing: Added(Some("b".into())), ..showtime() })),
        Record::Image(Arc::new(Image { look: Added(Some(LOOK)), ..image() })),
        Record::Order(Arc::new(Order { payee: Added(Some(1)), updated_at_ms: Added(Some(2)), ..order() })),
    ]
}

/// Fails if the sources declare an added field that none of the samples fills. `samples` is their `Debug` output.
pub(super) fn assert_every_field_is_filled(samples: &str) {
    let mut declared = 0;
    for (file, source) in crate::sources::all() {
        let fields = source.lines().filter_map(|line| line.trim().strip_prefix("pub ")?.split_once(": Added<"));
        for (field, _) in fields {
            assert!(samples.contains(&format!(" {field}: Added(Some(")), "`{field}` in {file} needs a golden sample");
            declared += 1;
        }
    }
    assert!(declared > 0, "no added field was found in the sources");
}
