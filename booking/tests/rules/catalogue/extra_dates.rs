//! Inviting a waitlist to an extra date, and a venue's notes for visitors.

use std::sync::Arc;

use booking::catalogue::notes::VenueNotes;
use booking::catalogue::plans::Plan;
use booking::catalogue::{EventDetails, ShowtimeDetails};
use booking::command::{
    ChangeEntry, CreateEvent, CreateShowtime, DeleteVenue, InviteWaiting, ReleaseHold, SetVenueNotes, UpdateShowtime,
};
use booking::ids::{EntryId, EventId, HoldId, MessageId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::messages::MessageKind;
use booking::selling::waitlist::{EntryState, Preferences, WaitlistMessageKind};
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply, limits};

use crate::fixture::{
    AreaSpec, Fixture, MIDNIGHT_MS, RowSpec, SHOP, event_details, place_hold, plan, sell, showtime_details,
};
use crate::selling::waitlist::{
    PLAN, advance, entry_state, free_count, join, preferences, refund_seats, small_plan, sold_out,
};

const HOUR: u64 = 3_600_000;
const EXTRA: ShowtimeId = ShowtimeId(2);
const OPENS_MS: u64 = MIDNIGHT_MS + 100 * HOUR;
const UNTIL_MS: u64 = MIDNIGHT_MS + 48 * HOUR;

/// A plan of sixteen unrestricted seats.
fn hall() -> Plan {
    let row = |label, seats, category| RowSpec { section: "stalls", label, seats, category, gap: None, special: &[] };
    plan(PlanId(8), SHOP, VenueId(1), &[row("A", 10, "front"), row("B", 6, "back")], &[])
}

/// Adds the extra date, whose public sale has not started yet.
fn add_extra_date(fixture: &mut Fixture, plan: &Plan, change: impl FnOnce(&mut ShowtimeDetails)) {
    if fixture.state.plan(plan.id).is_none() {
        fixture.must(Command::ImportPlan(Arc::new(plan.clone())));
    }
    let mut details = ShowtimeDetails { on_sale_from_ms: Some(OPENS_MS), ..showtime_details(plan) };
    change(&mut details);
    let create = CreateShowtime { id: EXTRA, organization: SHOP, event: EventId(1), details, plan: None };
    fixture.must(Command::CreateShowtime(Box::new(create)));
}

fn invite_command(from: ShowtimeId, until_ms: u64) -> Command {
    Command::InviteWaiting(InviteWaiting { organization: SHOP, from, to: EXTRA, until_ms })
}

fn invite(fixture: &mut Fixture, from: ShowtimeId) {
    fixture.must(invite_command(from, UNTIL_MS));
    advance(fixture, 0);
}

/// The offer at the extra date for waitlist entry `id`: the entry created at that date, its hold and its seats. `None`
/// if there is no open offer.
fn invited(fixture: &Fixture, id: u128) -> Option<(EntryId, HoldId, Vec<u32>)> {
    let extra_entry = fixture.state.invited(EntryId(id)).next()?.offer_entry;
    let entry = fixture.state.entry(extra_entry).unwrap();
    assert_eq!((entry.showtime, fixture.state.invited_from(extra_entry).next()), (EXTRA, Some(EntryId(id))));
    let EntryState::Offered(hold) = entry.state else { return None };
    let mut seats: Vec<u32> = fixture.state.hold(hold).unwrap().places.seats.iter().map(|seat| seat.seat).collect();
    seats.sort_unstable();
    Some((extra_entry, hold, seats))
}

fn seats(fixture: &Fixture, id: u128) -> Vec<u32> {
    invited(fixture, id).map_or_default(|(.., seats)| seats)
}

fn count_messages(fixture: &Fixture, expected: WaitlistMessageKind) -> usize {
    let is_match = |kind: &MessageKind| matches!(kind, MessageKind::Waitlist(_, update) if *update == expected);
    fixture.state.messages_from(MessageId(0)).filter(|message| is_match(&message.kind)).count()
}

#[test]
fn waitlist_is_invited_in_order_and_by_preferences() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, Preferences { tiers: ["back".into()].into(), ..preferences(2) });
    join(&mut fixture, 2, showtime, Preferences { together: true, ..preferences(8) });
    join(&mut fixture, 3, showtime, preferences(7));
    join(&mut fixture, 4, showtime, preferences(1));
    add_extra_date(&mut fixture, &small_plan(), |_| {});
    invite(&mut fixture, showtime);
    let taken = [1, 2, 3, 4].map(|id| seats(&fixture, id).len());
    assert_eq!((taken, free_count(&fixture, EXTRA)), ([2, 8, 0, 1], 5), "seven seats are not left for the third");
    assert!(seats(&fixture, 1).iter().all(|seat| *seat >= 10));
    assert_eq!(count_messages(&fixture, WaitlistMessageKind::Invited), 3);
    // Everyone keeps their position on the original waitlist, and the offers last until the deadline that staff set.
    for (id, position) in [(1, 1), (2, 2), (3, 3), (4, 4)] {
        assert_eq!(fixture.state.position_in_line(fixture.state.entry(EntryId(id)).unwrap()), Some(position));
    }
    let (_, hold, _) = invited(&fixture, 1).unwrap();
    assert_eq!(fixture.state.hold(hold).unwrap().expires_at_ms, UNTIL_MS);
    let date = fixture.state.extra_dates(showtime).next().unwrap();
    assert_eq!((date.people, date.tickets, date.next_rank), (3, 11, None));
    // Seats that are returned for the original date are still offered to the invited people.
    refund_seats(&mut fixture, &[12, 13]);
    assert!(matches!(entry_state(&fixture, 1), EntryState::Offered(_)));
}

#[test]
fn only_buyers_leave_the_original_waitlist() {
    let (mut fixture, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut fixture, id, showtime, preferences(2)));
    add_extra_date(&mut fixture, &small_plan(), |_| {});
    invite(&mut fixture, showtime);
    let (extra_entry, hold, _) = invited(&fixture, 1).unwrap();
    fixture.must(sell(100, hold.0));
    assert_eq!(
        (entry_state(&fixture, 1), entry_state(&fixture, extra_entry.0)),
        (EntryState::Left, EntryState::Claimed(OrderId(100)))
    );
    let (extra_entry, hold, _) = invited(&fixture, 2).unwrap();
    fixture.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    assert_eq!(
        (entry_state(&fixture, 2), entry_state(&fixture, extra_entry.0)),
        (EntryState::Waiting, EntryState::Left)
    );
    // Unclaimed offers expire, so their seats are free when the public sale begins.
    advance(&mut fixture, 48 * HOUR);
    assert_eq!(
        (entry_state(&fixture, 3), count_messages(&fixture, WaitlistMessageKind::Lapsed), free_count(&fixture, EXTRA)),
        (EntryState::Waiting, 1, 14)
    );
    fixture.now_ms = OPENS_MS;
    let seat = (0..16).find(|seat| fixture.state.inventory(EXTRA).unwrap().is_free(*seat)).unwrap();
    fixture.must(place_hold(500, EXTRA, PLAN, &[seat]));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn declined_seats_go_to_unserved_entries_and_nobody_is_invited_twice() {
    let (mut fixture, showtime) = sold_out();
    (1..=5).for_each(|id| join(&mut fixture, id, showtime, preferences(4)));
    add_extra_date(&mut fixture, &hall(), |_| {});
    invite(&mut fixture, showtime);
    assert_eq!((seats(&fixture, 5), free_count(&fixture, EXTRA)), (vec![], 0));
    let (_, hold, given) = invited(&fixture, 2).unwrap();
    fixture.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    advance(&mut fixture, 0);
    assert_eq!(seats(&fixture, 5), given);
    // People who join later are invited only if staff send invitations again. Those who declined are not invited twice.
    let (_, hold, given) = invited(&fixture, 3).unwrap();
    advance(&mut fixture, HOUR);
    join(&mut fixture, 6, showtime, preferences(4));
    fixture.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    advance(&mut fixture, 0);
    assert_eq!((invited(&fixture, 6), free_count(&fixture, EXTRA)), (None, 4));
    invite(&mut fixture, showtime);
    assert_eq!((seats(&fixture, 6), invited(&fixture, 3)), (given, None));
    // No offers are made in the last hour before the deadline.
    let (_, hold, _) = invited(&fixture, 6).unwrap();
    fixture.now_ms = UNTIL_MS - HOUR + 1;
    join(&mut fixture, 7, showtime, preferences(1));
    fixture.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    advance(&mut fixture, 0);
    assert_eq!(free_count(&fixture, EXTRA), 4);
}

#[test]
fn long_waitlist_is_invited_in_batches() {
    let (mut fixture, showtime) = sold_out();
    (1..=100).for_each(|id| join(&mut fixture, id, showtime, preferences(1)));
    let rows = [RowSpec { section: "stalls", label: "A", seats: 90, category: "front", gap: None, special: &[] }];
    add_extra_date(&mut fixture, &plan(PlanId(9), SHOP, VenueId(1), &rows, &[]), |_| {});
    fixture.must(invite_command(showtime, UNTIL_MS));
    assert_eq!(fixture.state.next_due_ms(), Some(fixture.now_ms));
    let mut ticks = 0;
    while fixture.must(Command::Tick).reply == Ok(Reply::Ticked { more: true }) {
        ticks += 1;
        let people = fixture.state.extra_dates(showtime).next().unwrap().people;
        assert!(people <= ticks * limits::OFFERS_PER_COMMAND_MAX, "{people} after {ticks}");
    }
    assert!(ticks >= 2);
    let served = (1..=100).filter(|id| invited(&fixture, *id).is_some()).count();
    assert_eq!((served, seats(&fixture, 90).len(), seats(&fixture, 91).len()), (90, 1, 0));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn preferences_are_matched_by_name_on_a_different_plan() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, Preferences { tiers: ["back".into()].into(), ..preferences(1) });
    join(&mut fixture, 2, showtime, Preferences { sections: ["circle".into()].into(), ..preferences(1) });
    join(&mut fixture, 3, showtime, Preferences { highest_price: Some(4_750), ..preferences(1) });
    join(&mut fixture, 4, showtime, preferences(6));
    let rows = [RowSpec { section: "stalls", label: "A", seats: 6, category: "front", gap: None, special: &[] }];
    let floor = [AreaSpec { id: "floor", category: "cheap", capacity: 9 }];
    let hall = plan(PlanId(9), SHOP, VenueId(1), &rows, &floor);
    add_extra_date(&mut fixture, &hall, |details| {
        // In this showtime the tier named "back" has a different id, and the id "back" belongs to another tier.
        let prices = Arc::make_mut(&mut details.prices);
        prices.tiers[0].id = "back".into();
        prices.tiers[1].name = "back".into();
        details.max_places_per_order = 5;
    });
    invite(&mut fixture, showtime);
    let (_, hold, _) = invited(&fixture, 1).unwrap();
    assert_eq!(fixture.state.hold(hold).unwrap().places.areas.len(), 1);
    assert_eq!((invited(&fixture, 2), seats(&fixture, 3).len(), invited(&fixture, 4)), (None, 1, None));
    // An entry whose preferences change is considered again.
    fixture.must(Command::ChangeEntry(Box::new(ChangeEntry { id: EntryId(2), preferences: preferences(1) })));
    advance(&mut fixture, 0);
    assert_eq!(seats(&fixture, 2).len(), 1);
}

#[test]
fn person_on_two_waitlists_gets_one_offer() {
    let (mut fixture, showtime) = sold_out();
    let other = fixture.open(3, &small_plan());
    fixture.must(place_hold(300, other, PLAN, &(0..10).collect::<Vec<_>>()));
    fixture.must(place_hold(301, other, PLAN, &(10..16).collect::<Vec<_>>()));
    let Command::JoinWaitlist(mut again) = crate::selling::waitlist::join_command(1, other, preferences(2)) else {
        unreachable!()
    };
    join(&mut fixture, 1, showtime, preferences(2));
    again.id = EntryId(2);
    fixture.must(Command::JoinWaitlist(again));
    add_extra_date(&mut fixture, &small_plan(), |_| {});
    invite(&mut fixture, showtime);
    invite(&mut fixture, other);
    let extra_entry = fixture.state.invited(EntryId(2)).next().unwrap().offer_entry;
    assert_eq!((extra_entry, free_count(&fixture, EXTRA)), (invited(&fixture, 1).unwrap().0, 14));
    let EntryState::Offered(hold) = entry_state(&fixture, extra_entry.0) else { panic!("no offer") };
    fixture.must(sell(100, hold.0));
    assert_eq!([1, 2].map(|id| entry_state(&fixture, id)), [EntryState::Left; 2]);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn invitations_need_a_valid_showtime_and_deadline() {
    let (mut fixture, showtime) = sold_out();
    add_extra_date(&mut fixture, &small_plan(), |_| {});
    let rejection_of = |fixture: &mut Fixture, command: Command| fixture.apply(command, None).reply.unwrap_err();
    assert!(
        matches!(rejection_of(&mut fixture, invite_command(showtime, UNTIL_MS)), Rejection::Conflicting(_)),
        "nobody waits"
    );
    join(&mut fixture, 1, showtime, preferences(1));
    for until_ms in [MIDNIGHT_MS + HOUR - 1, OPENS_MS - HOUR + 1] {
        assert!(matches!(rejection_of(&mut fixture, invite_command(showtime, until_ms)), Rejection::Violating(_)));
    }
    assert!(matches!(rejection_of(&mut fixture, invite_command(EXTRA, UNTIL_MS)), Rejection::Violating(_)));
    let invite_to = |organization, to| {
        Command::InviteWaiting(InviteWaiting { organization, from: showtime, to, until_ms: UNTIL_MS })
    };
    assert!(matches!(rejection_of(&mut fixture, invite_to(OrganizationId(7), EXTRA)), Rejection::NotFound(_)));
    assert!(matches!(rejection_of(&mut fixture, invite_to(SHOP, ShowtimeId(9))), Rejection::NotFound(_)));
    let event = CreateEvent {
        id: EventId(2),
        organization: SHOP,
        details: EventDetails { title: "Other".into(), ..event_details() },
        intervals: Added(None),
    };
    fixture.must(Command::CreateEvent(event));
    let details = ShowtimeDetails { on_sale_from_ms: Some(OPENS_MS), ..showtime_details(&small_plan()) };
    let create = CreateShowtime { id: ShowtimeId(5), organization: SHOP, event: EventId(2), details, plan: None };
    fixture.must(Command::CreateShowtime(Box::new(create)));
    assert!(matches!(rejection_of(&mut fixture, invite_to(SHOP, ShowtimeId(5))), Rejection::Violating(_)));
    // If the public sale starts early, it is too late for invitations and no seats are held.
    fixture.must(invite_command(showtime, UNTIL_MS));
    let now = fixture.state.showtime(EXTRA).unwrap().clone();
    let details = ShowtimeDetails { on_sale_from_ms: None, ..now.details.clone() };
    let update = UpdateShowtime { organization: SHOP, id: EXTRA, expected: now.version, details };
    fixture.must(Command::UpdateShowtime(Box::new(update)));
    advance(&mut fixture, 0);
    assert_eq!((invited(&fixture, 1), free_count(&fixture, EXTRA)), (None, 16));
    assert!(matches!(rejection_of(&mut fixture, invite_command(showtime, UNTIL_MS)), Rejection::Conflicting(_)));
}

#[test]
fn a_venue_has_notes_for_its_visitors() {
    let mut fixture = Fixture::new();
    let set = |organization, venue, notes| {
        Command::SetVenueNotes(Box::new(SetVenueNotes { organization, venue: VenueId(venue), notes }))
    };
    let notes = VenueNotes { entrance: "Side door".into(), travel: "Tram 5".into(), access: "".into() };
    let version = fixture.state.venue(VenueId(1)).unwrap().version;
    fixture.must(set(SHOP, 1, notes.clone()));
    assert_eq!(fixture.state.venue_notes(VenueId(1)), Some(&notes));
    assert!(fixture.state.venue(VenueId(1)).unwrap().version > version);
    let long = VenueNotes { access: "x".repeat(1_001).into(), ..notes.clone() };
    assert!(matches!(fixture.apply(set(SHOP, 1, long), None).reply, Err(Rejection::Violating(_))));
    for (organization, venue) in [(OrganizationId(2), 1), (SHOP, 2)] {
        assert!(matches!(
            fixture.apply(set(organization, venue, notes.clone()), None).reply,
            Err(Rejection::NotFound(_))
        ));
    }
    fixture.must(set(SHOP, 1, VenueNotes::default()));
    assert_eq!(fixture.state.venue_notes(VenueId(1)), None);
    fixture.must(set(SHOP, 1, notes));
    fixture.must(Command::DeleteVenue(DeleteVenue { organization: SHOP, id: VenueId(1) }));
    assert_eq!(fixture.state.venue_notes(VenueId(1)), None);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}
