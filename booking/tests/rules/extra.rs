//! Everybody who waits is invited to an extra date, and what visitors should know of a venue.

use std::sync::Arc;

use booking::catalogue::notes::VenueNotes;
use booking::catalogue::{EventDetails, ShowtimeDetails};
use booking::command::{
    ChangeEntry, CreateEvent, CreateShowtime, DeleteVenue, InviteWaiting, ReleaseHold, SetVenueNotes, UpdateShowtime,
};
use booking::ids::{EntryId, EventId, HoldId, MailId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::letters::Letter;
use booking::plan::Plan;
use booking::waitlist::{EntryState, Told, Wishes};
use booking::{Added, Command, Rejection, Reply, invariants, limits};

use super::house::{AreaOf, House, MIDNIGHT_MS, RowOf, SHOP, event_details, place_hold, plan, sell, showtime_details};
use super::waitlist::{PLAN, free, give_back, join, later, small, sold_out, state, wishes};

const HOUR: u64 = 3_600_000;
const EXTRA: ShowtimeId = ShowtimeId(2);
const OPENS_MS: u64 = MIDNIGHT_MS + 100 * HOUR;
const UNTIL_MS: u64 = MIDNIGHT_MS + 48 * HOUR;

/// Sixteen seats that anybody may have.
fn hall() -> Plan {
    let row = |label, seats, category| RowOf { section: "stalls", label, seats, category, gap: None, special: &[] };
    plan(PlanId(8), (SHOP, VenueId(1)), &[row("A", 10, "front"), row("B", 6, "back")], &[])
}

/// Adds a date whose public sale is to begin.
fn add(house: &mut House, plan: &Plan, change: impl FnOnce(&mut ShowtimeDetails)) {
    if house.state.plan(plan.id).is_none() {
        house.must(Command::ImportPlan(Arc::new(plan.clone())));
    }
    let mut details = ShowtimeDetails { on_sale_from_ms: Some(OPENS_MS), ..showtime_details(plan) };
    change(&mut details);
    let create = CreateShowtime { id: EXTRA, organization: SHOP, event: EventId(1), details, plan: None };
    house.must(Command::CreateShowtime(Box::new(create)));
}

fn asks(from: ShowtimeId, until_ms: u64) -> Command {
    Command::InviteWaiting(InviteWaiting { organization: SHOP, from, to: EXTRA, until_ms })
}

fn invite(house: &mut House, from: ShowtimeId) {
    house.must(asks(from, UNTIL_MS));
    later(house, 0);
}

/// The entry at the extra date that somebody in line was given, with its hold and seats.
fn invited(house: &House, id: u128) -> Option<(EntryId, HoldId, Vec<u32>)> {
    let there = house.state.invited(EntryId(id)).next()?.there;
    let entry = house.state.entry(there).unwrap();
    assert_eq!((entry.showtime, house.state.invited_from(there).next()), (EXTRA, Some(EntryId(id))));
    let EntryState::Offered(hold) = entry.state else { return None };
    let mut seats: Vec<u32> = house.state.hold(hold).unwrap().places.seats.iter().map(|seat| seat.seat).collect();
    seats.sort_unstable();
    Some((there, hold, seats))
}

fn seats(house: &House, id: u128) -> Vec<u32> {
    invited(house, id).map(|(.., seats)| seats).unwrap_or_default()
}

fn told(house: &House, news: Told) -> usize {
    let of = |letter: &Letter| matches!(letter, Letter::Waitlist(_, told) if *told == news);
    house.state.mails(MailId(0)).filter(|mail| of(&mail.letter)).count()
}

#[test]
fn everybody_in_line_is_invited_in_order_and_by_their_wishes() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, Wishes { tiers: ["back".into()].into(), ..wishes(2) });
    join(&mut house, 2, showtime, Wishes { together: true, ..wishes(8) });
    join(&mut house, 3, showtime, wishes(7));
    join(&mut house, 4, showtime, wishes(1));
    add(&mut house, &small(), |_| {});
    invite(&mut house, showtime);
    let taken = [1, 2, 3, 4].map(|id| seats(&house, id).len());
    assert_eq!((taken, free(&house, EXTRA)), ([2, 8, 0, 1], 5), "seven seats are not left for the third");
    assert!(seats(&house, 1).iter().all(|seat| *seat >= 10));
    assert_eq!(told(&house, Told::Invited), 3);
    // All keep their places, and the offers stand until staff said.
    for (id, place) in [(1, 1), (2, 2), (3, 3), (4, 4)] {
        assert_eq!(house.state.place_in_line(house.state.entry(EntryId(id)).unwrap()), Some(place));
    }
    let (_, hold, _) = invited(&house, 1).unwrap();
    assert_eq!(house.state.hold(hold).unwrap().expires_at_ms, UNTIL_MS);
    let date = house.state.extra_dates(showtime).next().unwrap();
    assert_eq!((date.people, date.tickets, date.next), (3, 11, None));
    // A seat that comes back at the old date is still theirs.
    give_back(&mut house, &[12, 13]);
    assert!(matches!(state(&house, 1), EntryState::Offered(_)));
}

#[test]
fn who_buys_leaves_the_old_line_and_nobody_else() {
    let (mut house, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut house, id, showtime, wishes(2)));
    add(&mut house, &small(), |_| {});
    invite(&mut house, showtime);
    let (there, hold, _) = invited(&house, 1).unwrap();
    house.must(sell(100, hold.0));
    assert_eq!((state(&house, 1), state(&house, there.0)), (EntryState::Left, EntryState::Claimed(OrderId(100))));
    let (there, hold, _) = invited(&house, 2).unwrap();
    house.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    assert_eq!((state(&house, 2), state(&house, there.0)), (EntryState::Waiting, EntryState::Left));
    // Nobody took the rest: it is free when the public sale begins.
    later(&mut house, 48 * HOUR);
    assert_eq!((state(&house, 3), told(&house, Told::Lapsed), free(&house, EXTRA)), (EntryState::Waiting, 1, 14));
    house.now_ms = OPENS_MS;
    let seat = (0..16).find(|seat| house.state.inventory(EXTRA).unwrap().is_free(*seat)).unwrap();
    house.must(place_hold(500, EXTRA, PLAN, &[seat]));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn what_somebody_turns_down_goes_to_whoever_found_nothing_and_nobody_is_asked_twice() {
    let (mut house, showtime) = sold_out();
    (1..=5).for_each(|id| join(&mut house, id, showtime, wishes(4)));
    add(&mut house, &hall(), |_| {});
    invite(&mut house, showtime);
    assert_eq!((seats(&house, 5), free(&house, EXTRA)), (vec![], 0));
    let (_, hold, given) = invited(&house, 2).unwrap();
    house.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    later(&mut house, 0);
    assert_eq!(seats(&house, 5), given);
    // Who came later was not invited, unless staff ask for it again; the others have had their turn.
    let (_, hold, given) = invited(&house, 3).unwrap();
    later(&mut house, HOUR);
    join(&mut house, 6, showtime, wishes(4));
    house.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    later(&mut house, 0);
    assert_eq!((invited(&house, 6), free(&house, EXTRA)), (None, 4));
    invite(&mut house, showtime);
    assert_eq!((seats(&house, 6), invited(&house, 3)), (given, None));
    // With less than an hour to go nobody is asked any more.
    let (_, hold, _) = invited(&house, 6).unwrap();
    house.now_ms = UNTIL_MS - HOUR + 1;
    join(&mut house, 7, showtime, wishes(1));
    house.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    later(&mut house, 0);
    assert_eq!(free(&house, EXTRA), 4);
}

#[test]
fn a_long_line_is_invited_bit_by_bit() {
    let (mut house, showtime) = sold_out();
    (1..=100).for_each(|id| join(&mut house, id, showtime, wishes(1)));
    let rows = [RowOf { section: "stalls", label: "A", seats: 90, category: "front", gap: None, special: &[] }];
    add(&mut house, &plan(PlanId(9), (SHOP, VenueId(1)), &rows, &[]), |_| {});
    house.must(asks(showtime, UNTIL_MS));
    assert_eq!(house.state.next_due_ms(), Some(house.now_ms));
    let mut ticks = 0;
    while house.must(Command::Tick).reply == Ok(Reply::Ticked { more: true }) {
        ticks += 1;
        let people = house.state.extra_dates(showtime).next().unwrap().people;
        assert!(people <= ticks * limits::OFFERS_PER_COMMAND_MAX, "{people} after {ticks}");
    }
    assert!(ticks >= 2);
    let served = (1..=100).filter(|id| invited(&house, *id).is_some()).count();
    assert_eq!((served, seats(&house, 90).len(), seats(&house, 91).len()), (90, 1, 0));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn wishes_go_by_names_where_the_other_house_is_another() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, Wishes { tiers: ["back".into()].into(), ..wishes(1) });
    join(&mut house, 2, showtime, Wishes { sections: ["circle".into()].into(), ..wishes(1) });
    join(&mut house, 3, showtime, Wishes { highest_price: Some(4_750), ..wishes(1) });
    join(&mut house, 4, showtime, wishes(6));
    let rows = [RowOf { section: "stalls", label: "A", seats: 6, category: "front", gap: None, special: &[] }];
    let floor = [AreaOf { id: "floor", category: "cheap", capacity: 9 }];
    let hall = plan(PlanId(9), (SHOP, VenueId(1)), &rows, &floor);
    add(&mut house, &hall, |details| {
        // What is called "back" there has another id, and the id means something else.
        let prices = Arc::make_mut(&mut details.prices);
        prices.tiers[0].id = "back".into();
        prices.tiers[1].name = "back".into();
        details.max_places_per_order = 5;
    });
    invite(&mut house, showtime);
    let (_, hold, _) = invited(&house, 1).unwrap();
    assert_eq!(house.state.hold(hold).unwrap().places.areas.len(), 1);
    assert_eq!((invited(&house, 2), seats(&house, 3).len(), invited(&house, 4)), (None, 1, None));
    // Whoever wants something else by now has another turn.
    house.must(Command::ChangeEntry(Box::new(ChangeEntry { id: EntryId(2), wishes: wishes(1) })));
    later(&mut house, 0);
    assert_eq!(seats(&house, 2).len(), 1);
}

#[test]
fn whoever_waits_for_two_dates_has_one_offer() {
    let (mut house, showtime) = sold_out();
    let other = house.open(3, &small());
    house.must(place_hold(300, other, PLAN, &(0..10).collect::<Vec<_>>()));
    house.must(place_hold(301, other, PLAN, &(10..16).collect::<Vec<_>>()));
    let Command::JoinWaitlist(mut again) = super::waitlist::joining(1, other, wishes(2)) else { unreachable!() };
    join(&mut house, 1, showtime, wishes(2));
    again.id = EntryId(2);
    house.must(Command::JoinWaitlist(again));
    add(&mut house, &small(), |_| {});
    invite(&mut house, showtime);
    invite(&mut house, other);
    let there = house.state.invited(EntryId(2)).next().unwrap().there;
    assert_eq!((there, free(&house, EXTRA)), (invited(&house, 1).unwrap().0, 14));
    let EntryState::Offered(hold) = state(&house, there.0) else { panic!("no offer") };
    house.must(sell(100, hold.0));
    assert_eq!([1, 2].map(|id| state(&house, id)), [EntryState::Left; 2]);
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn people_are_invited_only_where_and_while_that_makes_sense() {
    let (mut house, showtime) = sold_out();
    add(&mut house, &small(), |_| {});
    let refused = |house: &mut House, command: Command| house.apply(command, None).reply.unwrap_err();
    assert!(matches!(refused(&mut house, asks(showtime, UNTIL_MS)), Rejection::Conflicting(_)), "nobody waits");
    join(&mut house, 1, showtime, wishes(1));
    for until_ms in [MIDNIGHT_MS + HOUR - 1, OPENS_MS - HOUR + 1] {
        assert!(matches!(refused(&mut house, asks(showtime, until_ms)), Rejection::Violating(_)));
    }
    assert!(matches!(refused(&mut house, asks(EXTRA, UNTIL_MS)), Rejection::Violating(_)));
    let of = |organization, to| {
        Command::InviteWaiting(InviteWaiting { organization, from: showtime, to, until_ms: UNTIL_MS })
    };
    assert!(matches!(refused(&mut house, of(OrganizationId(7), EXTRA)), Rejection::NotFound(_)));
    assert!(matches!(refused(&mut house, of(SHOP, ShowtimeId(9))), Rejection::NotFound(_)));
    let event = CreateEvent {
        id: EventId(2),
        organization: SHOP,
        details: EventDetails { title: "Other".into(), ..event_details() },
        intervals: Added(None),
    };
    house.must(Command::CreateEvent(event));
    let details = ShowtimeDetails { on_sale_from_ms: Some(OPENS_MS), ..showtime_details(&small()) };
    let create = CreateShowtime { id: ShowtimeId(5), organization: SHOP, event: EventId(2), details, plan: None };
    house.must(Command::CreateShowtime(Box::new(create)));
    assert!(matches!(refused(&mut house, of(SHOP, ShowtimeId(5))), Rejection::Violating(_)));
    // The public sale begins sooner than planned: it is too late for invitations, and nothing is held for anybody.
    house.must(asks(showtime, UNTIL_MS));
    let now = house.state.showtime(EXTRA).unwrap().clone();
    let details = ShowtimeDetails { on_sale_from_ms: None, ..now.details.clone() };
    let update = UpdateShowtime { organization: SHOP, id: EXTRA, expected: now.version, details };
    house.must(Command::UpdateShowtime(Box::new(update)));
    later(&mut house, 0);
    assert_eq!((invited(&house, 1), free(&house, EXTRA)), (None, 16));
    assert!(matches!(refused(&mut house, asks(showtime, UNTIL_MS)), Rejection::Conflicting(_)));
}

#[test]
fn a_venue_has_notes_for_its_visitors() {
    let mut house = House::new();
    let set = |organization, venue, notes| {
        Command::SetVenueNotes(Box::new(SetVenueNotes { organization, venue: VenueId(venue), notes }))
    };
    let notes = VenueNotes { entrance: "Side door".into(), travel: "Tram 5".into(), access: "".into() };
    let version = house.state.venue(VenueId(1)).unwrap().version;
    house.must(set(SHOP, 1, notes.clone()));
    assert_eq!(house.state.venue_notes(VenueId(1)), Some(&notes));
    assert!(house.state.venue(VenueId(1)).unwrap().version > version);
    let long = VenueNotes { access: "x".repeat(1_001).into(), ..notes.clone() };
    assert!(matches!(house.apply(set(SHOP, 1, long), None).reply, Err(Rejection::Violating(_))));
    for (organization, venue) in [(OrganizationId(2), 1), (SHOP, 2)] {
        assert!(matches!(
            house.apply(set(organization, venue, notes.clone()), None).reply,
            Err(Rejection::NotFound(_))
        ));
    }
    house.must(set(SHOP, 1, VenueNotes::default()));
    assert_eq!(house.state.venue_notes(VenueId(1)), None);
    house.must(set(SHOP, 1, notes));
    house.must(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) }));
    assert_eq!(house.state.venue_notes(VenueId(1)), None);
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}
