//! Changing a hold while people wait for its seats. `scenarios/hold_changes.txt` has the other rules of a change.

use booking::command::{ChangeHold, PlaceHold};
use booking::ids::{EntryId, HoldId};
use booking::selling::waitlist::EntryState;
use booking::state::invariants;
use booking::{Command, Rejection, Reply};

use super::waitlist::{PLAN, entry_state, join, offered, preferences, refund_seats, sold_out};
use crate::fixture::{Fixture, empty_hold, place_hold};

pub(crate) fn change_hold(fixture: &mut Fixture, id: HoldId, seats: &[u32]) -> Result<Reply, Rejection> {
    let showtime = fixture.state.hold(id).unwrap().showtime;
    let plan = fixture.state.showtime(showtime).unwrap().details.plan;
    let wanted = PlaceHold { seats: seats.to_vec(), ..empty_hold(id.0, showtime, plan) };
    let command = Command::ChangeHold(ChangeHold { organization: None, wanted }.into());
    let reply = fixture.apply_as(booking::Actor::Buyer, command, None).reply;
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    reply
}

#[test]
fn the_waitlist_gets_only_the_seats_that_a_change_gives_back() {
    let (mut fixture, showtime) = sold_out();
    refund_seats(&mut fixture, &[0, 1, 2]);
    fixture.must(place_hold(100, showtime, PLAN, &[0, 1, 2]));
    join(&mut fixture, 1, showtime, preferences(1));
    change_hold(&mut fixture, HoldId(100), &[2, 1, 0]).unwrap();
    assert_eq!(entry_state(&fixture, 1), EntryState::Waiting);
    change_hold(&mut fixture, HoldId(100), &[0, 1]).unwrap();
    assert_eq!(offered(&fixture, 1), [2]);
    assert_eq!(change_hold(&mut fixture, HoldId(100), &[0, 1, 2]), Err(Rejection::SeatsTaken(vec![2])));
}

#[test]
fn an_offer_can_shrink_but_not_grow_and_keeps_its_deadline() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(3));
    join(&mut fixture, 2, showtime, preferences(1));
    refund_seats(&mut fixture, &[0, 1, 2]);
    let EntryState::Offered(offer) = entry_state(&fixture, 1) else { panic!("no offer") };
    let deadline_ms = fixture.state.hold(offer).unwrap().expires_at_ms;
    fixture.now_ms += 60_000;
    change_hold(&mut fixture, offer, &[0, 1]).unwrap();
    assert_eq!((offered(&fixture, 1), offered(&fixture, 2)), (vec![0, 1], vec![2]));
    assert_eq!(fixture.state.entry(EntryId(1)).unwrap().preferences.quantity, 2);
    assert_eq!(fixture.state.hold(offer).unwrap().expires_at_ms, deadline_ms);
    refund_seats(&mut fixture, &[3]);
    assert_eq!(change_hold(&mut fixture, offer, &[0, 1, 3]), Err(Rejection::TooManyPlaces { max: 2 }));
}
