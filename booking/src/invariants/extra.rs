//! Extra dates: nobody who was in line is passed over while there are seats for them, and nobody has their turn twice.
//! An example is its organization's.

use crate::example::Example;
use crate::ids::OrganizationId;
use crate::state::State;
use crate::store::table::Stored;
use crate::waitlist::extra::{ExtraDate, Invited};
use crate::waitlist::inviting;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, date) in ExtraDate::scan(state) {
        if let Some(entry) = inviting::forgotten(state, date) {
            broken.push(format!("{entry} was not invited to {} beside free seats that it could have", id.to));
        }
    }
    for (id, invited) in Invited::scan(state) {
        if state.waitlists.entry(id.entry).is_none() {
            broken.push(format!("{} was invited to {} and is on no waitlist", id.entry, id.to));
        }
        let there = state.waitlists.entry(invited.there);
        if there.is_some_and(|there| there.showtime != id.to) {
            broken.push(format!("{} was invited to {} and has an offer elsewhere", id.entry, id.to));
        }
    }
    for (id, example) in Example::scan(state) {
        let is_mine = |of: &OrganizationId| *of == id.0;
        let events = example.events.iter().filter_map(|event| state.event(*event)).map(|event| &event.organization);
        let venue = state.venue(example.venue).map(|venue| &venue.organization);
        if example.organization != id.0 || !events.chain(venue).all(is_mine) {
            broken.push(format!("the example of {} is made of what others have", id.0));
        }
    }
    broken
}
