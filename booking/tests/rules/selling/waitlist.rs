//! Waitlists: who is offered seats that become free, and who is not.

use booking::catalogue::plans::{Plan, attribute};
use booking::command::rejection::Conflict;
use booking::command::{
    BlockPlaces, ChangeContact, ChangeEntry, ContactChange, DelayOffer, ExtendHold, JoinWaitlist, LeaveWaitlist,
    OfferSeats, RefundOrder, ReleaseHold, SetWaitlist, UnblockPlaces, UpdateShowtime,
};
use booking::ids::{BlockId, EntryId, HoldId, OrderId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::messages::MessageKind;
use booking::messages::contacts::ContactId;
use booking::selling::holds::HoldState;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::Buyer;
use booking::selling::waitlist::{EntryState, Preferences, WaitlistMessageKind, WaitlistSettings};
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply, limits, rules_version};

use crate::fixture::{AreaSpec, Fixture, RowSpec, SHOP, SHOW_START_MS, place_hold, plan, sell};

pub(crate) const PLAN: PlanId = PlanId(1);
const MINUTE: u64 = 60_000;

/// A front row A with ten seats, and a back row B with six, including a wheelchair place and its companion seat.
pub(crate) fn small_plan() -> Plan {
    let special = [(attribute::WHEELCHAIR, vec![1]), (attribute::COMPANION, vec![2])];
    let rows = [
        RowSpec { section: "stalls", label: "A", seats: 10, category: "front", gap: None, special: &[] },
        RowSpec { section: "circle", label: "B", seats: 6, category: "back", gap: None, special: &special },
    ];
    plan(PLAN, SHOP, VenueId(1), &rows, &[])
}

/// A showtime with every seat sold. Seat `n` belongs to order `n + 1`.
pub(crate) fn sold_out() -> (Fixture, ShowtimeId) {
    sold_out_under(booking::RULES_VERSION)
}

fn sold_out_under(rules: u32) -> (Fixture, ShowtimeId) {
    let mut fixture = Fixture::with_rules(rules);
    let showtime = fixture.open(1, &small_plan());
    for seat in 0..16 {
        let id = u128::from(seat) + 1;
        fixture.must(place_hold(id, showtime, PLAN, &[seat]));
        fixture.must(sell(id, id));
    }
    (fixture, showtime)
}

pub(crate) fn preferences(quantity: u32) -> Preferences {
    Preferences {
        quantity,
        tiers: [].into(),
        sections: [].into(),
        together: false,
        accessible: 0,
        highest_price: None,
        until_ms: None,
    }
}

pub(crate) fn join_command(id: u128, showtime: ShowtimeId, wanted: Preferences) -> Command {
    let buyer = Buyer { name: "Ada".into(), email: format!("{id}@example.org").into(), ..Buyer::default() };
    Command::JoinWaitlist(Box::new(JoinWaitlist {
        id: EntryId(id),
        showtime,
        buyer,
        preferences: wanted,
        confirmed: true,
    }))
}

pub(crate) fn join(fixture: &mut Fixture, id: u128, showtime: ShowtimeId, wanted: Preferences) {
    fixture.must(join_command(id, showtime, wanted));
}

/// Refunds the given seats of a `sold_out` fixture, with one command for each seat.
pub(crate) fn refund_seats(fixture: &mut Fixture, seats: &[u128]) {
    for seat in seats {
        fixture.must(Command::RefundOrder(Box::new(RefundOrder {
            id: RefundId(1_000 + *seat),
            order: OrderId(seat + 1),
            organization: Some(SHOP),
            tickets: Vec::new(),
            keeps_fees: false,
            reason: "".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        })));
        assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    }
}

pub(crate) fn entry_state(fixture: &Fixture, id: u128) -> EntryState {
    fixture.state.entry(EntryId(id)).unwrap().state
}

/// The seats offered to an entry; empty if it has no offer.
pub(crate) fn offered(fixture: &Fixture, id: u128) -> Vec<u32> {
    let EntryState::Offered(hold) = entry_state(fixture, id) else { return Vec::new() };
    let hold = fixture.state.hold(hold).unwrap();
    assert_eq!(hold.state, HoldState::Active);
    hold.places.seats.iter().map(|seat| seat.seat).collect()
}

pub(crate) fn free_count(fixture: &Fixture, showtime: ShowtimeId) -> u32 {
    fixture.state.inventory(showtime).unwrap().total().get(PlaceState::Free)
}

pub(crate) fn advance(fixture: &mut Fixture, ms: u64) {
    fixture.now_ms += ms;
    for _ in 0..20 {
        if fixture.must(Command::Tick).reply == Ok(Reply::Ticked { more: false }) {
            break;
        }
    }
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn freed_seat_is_offered_to_the_first_entry_without_going_on_sale() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(1));
    join(&mut fixture, 2, showtime, preferences(1));
    let change = ContactChange::Phone(Some("+4915123456789".into()));
    let contact = ChangeContact { id: ContactId::Entry(EntryId(1)), organization: None, change };
    fixture.must(Command::ChangeContact(Box::new(contact)));
    refund_seats(&mut fixture, &[3]);
    assert_eq!((offered(&fixture, 1), entry_state(&fixture, 2)), (vec![3], EntryState::Waiting));
    assert_eq!(free_count(&fixture, showtime), 0);
    let offer = MessageKind::Waitlist(EntryId(1), WaitlistMessageKind::Offered);
    let messages = fixture.state.messages_from(booking::ids::MessageId(0)).filter(|message| message.kind == offer);
    assert_eq!(messages.map(|message| &*message.to).collect::<Vec<_>>(), ["tel:+4915123456789", "1@example.org"]);
    // An offer is bought like any other hold.
    let EntryState::Offered(hold) = entry_state(&fixture, 1) else { panic!("no offer") };
    fixture.must(sell(100, hold.0));
    assert_eq!(entry_state(&fixture, 1), EntryState::Claimed(OrderId(100)));
}

#[test]
fn declined_or_expired_offer_goes_to_the_next_entry_and_then_on_sale() {
    let (mut fixture, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut fixture, id, showtime, preferences(1)));
    refund_seats(&mut fixture, &[3]);
    let EntryState::Offered(hold) = entry_state(&fixture, 1) else { panic!("no offer") };
    fixture.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    assert_eq!((entry_state(&fixture, 1), offered(&fixture, 2)), (EntryState::Left, vec![3]));
    // The entry gets one reminder before the offer expires, and one message when it does.
    advance(&mut fixture, limits::OFFER_MS - MINUTE);
    advance(&mut fixture, 2 * MINUTE);
    assert_eq!((entry_state(&fixture, 2), offered(&fixture, 3)), (EntryState::Expired, vec![3]));
    let messages: Vec<MessageKind> =
        fixture.state.messages_from(booking::ids::MessageId(0)).map(|message| message.kind.clone()).collect();
    for update in [WaitlistMessageKind::Ending, WaitlistMessageKind::Lapsed] {
        assert_eq!(
            messages.iter().filter(|kind| **kind == MessageKind::Waitlist(EntryId(2), update)).count(),
            1,
            "{messages:?}"
        );
    }
    fixture.must(Command::LeaveWaitlist(LeaveWaitlist { id: EntryId(3), organization: None }));
    assert_eq!((entry_state(&fixture, 3), free_count(&fixture, showtime)), (EntryState::Left, 1));
}

#[test]
fn joining_is_rejected_while_matching_seats_are_on_sale() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(1, &small_plan());
    let rejected = fixture.apply(join_command(1, showtime, preferences(2)), None);
    assert_eq!(rejected.reply, Err(Rejection::SeatsFree));
    fixture.must(place_hold(1, showtime, PLAN, &(0..10).collect::<Vec<_>>()));
    // The front tier is all taken, so a buyer may wait for it.
    join(&mut fixture, 1, showtime, Preferences { tiers: ["front".into()].into(), ..preferences(2) });
    assert_eq!(entry_state(&fixture, 1), EntryState::Waiting);
    fixture.must(Command::ReleaseHold(ReleaseHold { id: HoldId(1), organization: None }));
    assert_eq!((offered(&fixture, 1).len(), free_count(&fixture, showtime)), (2, 14));
}

#[test]
fn a_free_ticket_is_within_any_price_limit_although_its_tier_has_a_fee() {
    let (mut fixture, showtime) = sold_out();
    let mut details = fixture.state.showtime(showtime).unwrap().details.clone();
    let mut prices = (*details.prices).clone();
    prices.tiers.iter_mut().flat_map(|tier| &mut tier.types).for_each(|kind| kind.price = 0);
    details.prices = prices.into();
    let expected = fixture.state.showtime(showtime).unwrap().version;
    fixture
        .must(Command::UpdateShowtime(UpdateShowtime { id: showtime, organization: SHOP, expected, details }.into()));
    join(&mut fixture, 1, showtime, Preferences { highest_price: Some(0), ..preferences(1) });
    refund_seats(&mut fixture, &[0]);
    assert_eq!(offered(&fixture, 1), [0]);
}

#[test]
fn offers_match_preferences() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, Preferences { sections: ["circle".into()].into(), ..preferences(1) });
    join(&mut fixture, 2, showtime, Preferences { accessible: 1, ..preferences(2) });
    join(&mut fixture, 3, showtime, Preferences { together: true, ..preferences(2) });
    let too_cheap = Preferences { highest_price: Some(4_749), ..preferences(1) };
    assert!(matches!(fixture.apply(join_command(4, showtime, too_cheap), None).reply, Err(Rejection::Violating(_))));
    join(&mut fixture, 4, showtime, Preferences { highest_price: Some(4_750), ..preferences(1) });
    // A single seat in the stalls suits none of the first three entries.
    refund_seats(&mut fixture, &[0]);
    assert_eq!(offered(&fixture, 4), [0]);
    // A wheelchair place and its companion seat.
    refund_seats(&mut fixture, &[10, 11]);
    assert_eq!(offered(&fixture, 2), [10, 11]);
    refund_seats(&mut fixture, &[12]);
    assert_eq!(offered(&fixture, 1), [12]);
    // Two seats that are apart, and then a neighbour of one of them.
    refund_seats(&mut fixture, &[3, 6]);
    assert_eq!((offered(&fixture, 3), free_count(&fixture, showtime)), (vec![], 2));
    refund_seats(&mut fixture, &[7]);
    assert_eq!((offered(&fixture, 3), free_count(&fixture, showtime)), (vec![6, 7], 1));
}

#[test]
fn a_party_does_not_starve_behind_single_seats() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(3));
    (2..=9).for_each(|id| join(&mut fixture, id, showtime, preferences(1)));
    // Seats become free one by one, while other entries are waiting for single seats.
    refund_seats(&mut fixture, &[0]);
    advance(&mut fixture, 20 * MINUTE);
    refund_seats(&mut fixture, &[5]);
    assert_eq!(
        (entry_state(&fixture, 1), entry_state(&fixture, 2), free_count(&fixture, showtime)),
        (EntryState::Waiting, EntryState::Waiting, 0)
    );
    refund_seats(&mut fixture, &[9]);
    assert_eq!((offered(&fixture, 1), entry_state(&fixture, 2)), (vec![0, 5, 9], EntryState::Waiting));
}

#[test]
fn seats_are_set_aside_for_a_party_for_a_limited_time() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(3));
    join(&mut fixture, 2, showtime, preferences(1));
    join(&mut fixture, 3, showtime, preferences(1));
    refund_seats(&mut fixture, &[0]);
    advance(&mut fixture, limits::SET_ASIDE_MS);
    assert_eq!((entry_state(&fixture, 1), offered(&fixture, 2)), (EntryState::Waiting, vec![0]));
    // For the next `SET_ASIDE_MS`, freed seats go to the entries for single seats. After that, seats are set aside for
    // the party again.
    refund_seats(&mut fixture, &[1]);
    assert_eq!(offered(&fixture, 3), [1]);
    for (order, id) in [(100, 2), (101, 3)] {
        let EntryState::Offered(hold) = entry_state(&fixture, id) else { panic!("no offer") };
        fixture.must(sell(order, hold.0));
    }
    advance(&mut fixture, limits::SET_ASIDE_MS);
    join(&mut fixture, 4, showtime, preferences(1));
    refund_seats(&mut fixture, &[2]);
    assert_eq!((entry_state(&fixture, 4), free_count(&fixture, showtime)), (EntryState::Waiting, 0));
    // Shortly before the show, no seats are set aside.
    fixture.now_ms = SHOW_START_MS - limits::SET_ASIDE_MS;
    advance(&mut fixture, 0);
    assert_eq!(offered(&fixture, 4), [2]);
}

/// The line is searched only once for each log entry, so a second command in it leaves the allocation to the next tick.
#[test]
fn a_party_keeps_its_seats_while_an_allocation_is_postponed() {
    type Interruption = fn(&mut Fixture, ShowtimeId);
    let interruptions: [(&str, Interruption); 3] = [
        ("somebody joins", |fixture, showtime| join(fixture, 4, showtime, preferences(1))),
        ("a seat is returned", |fixture, _| refund_seats(fixture, &[2])),
        ("staff make an offer", |fixture, _| {
            fixture.must(Command::OfferSeats(OfferSeats { organization: SHOP, entry: EntryId(3) }));
        }),
    ];
    for (what, interrupt) in interruptions {
        for (rules, is_kept) in [(rules_version::KEPT_SET_ASIDE, true), (rules_version::KEPT_SET_ASIDE - 1, false)] {
            let (mut fixture, showtime) = sold_out_under(rules);
            for (id, quantity) in [(1, 4), (2, 1), (3, 1)] {
                join(&mut fixture, id, showtime, preferences(quantity));
            }
            refund_seats(&mut fixture, &[0, 1]);
            (fixture.index, fixture.now_ms) = (fixture.index - 1, fixture.now_ms + 1);
            interrupt(&mut fixture, showtime);
            fixture.must(Command::Tick);
            assert_eq!(fixture.state.waitlist(showtime).unwrap().party.is_some(), is_kept, "{what}, rules {rules}");
            if is_kept {
                assert_eq!((offered(&fixture, 2), free_count(&fixture, showtime)), (vec![], 0), "{what}");
                refund_seats(&mut fixture, &[3, 4, 5]);
                assert_eq!(offered(&fixture, 1).len(), 4, "{what}");
            }
        }
    }
}

#[test]
fn unconfirmed_entry_gets_no_offer() {
    let (mut fixture, showtime) = sold_out();
    let Command::JoinWaitlist(mut request) = join_command(1, showtime, preferences(1)) else { unreachable!() };
    request.confirmed = false;
    fixture.must(Command::JoinWaitlist(request.clone()));
    join(&mut fixture, 2, showtime, preferences(1));
    refund_seats(&mut fixture, &[0]);
    assert_eq!((entry_state(&fixture, 1), offered(&fixture, 2)), (EntryState::Unconfirmed, vec![0]));
    // Joining again with the same address returns the same entry.
    request.id = EntryId(7);
    let reply = fixture.must(Command::JoinWaitlist(request)).reply;
    assert!(matches!(reply, Ok(Reply::Entry(entry)) if entry.id == EntryId(1)));
    fixture.must(Command::ConfirmEntry(EntryId(1)));
    refund_seats(&mut fixture, &[1]);
    assert_eq!(offered(&fixture, 1), [1]);
}

#[test]
fn unblocked_seats_are_offered_to_the_waitlist() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(1, &small_plan());
    let (id, organization) = (BlockId(1), SHOP);
    let block = BlockPlaces {
        id,
        organization,
        showtime,
        plan: PLAN,
        seats: (0..16).collect(),
        areas: Vec::new(),
        reason: "".into(),
        release_minutes_before: Added(None),
    };
    fixture.must(Command::BlockPlaces(block));
    (1..=5).for_each(|id| join(&mut fixture, id, showtime, preferences(2)));
    fixture.must(Command::UnblockPlaces(UnblockPlaces { organization, showtime, id }));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    assert!((1..=5).all(|id| offered(&fixture, id).len() == 2));
    assert_eq!(free_count(&fixture, showtime), 6);
}

#[test]
fn staff_can_pause_offer_out_of_turn_and_enable_a_lottery() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(1));
    join(&mut fixture, 2, showtime, preferences(1));
    let set = |settings| Command::SetWaitlist(SetWaitlist { organization: SHOP, showtime, settings });
    fixture.must(set(WaitlistSettings { paused: true, ..WaitlistSettings::default() }));
    refund_seats(&mut fixture, &[0]);
    assert_eq!((entry_state(&fixture, 1), free_count(&fixture, showtime)), (EntryState::Waiting, 1));
    fixture.must(Command::OfferSeats(OfferSeats { organization: SHOP, entry: EntryId(2) }));
    assert_eq!((entry_state(&fixture, 1), offered(&fixture, 2)), (EntryState::Waiting, vec![0]));
    let by_lot = WaitlistSettings { by_lot: true, ..WaitlistSettings::default() };
    assert!(matches!(fixture.apply(set(by_lot), None).reply, Err(Rejection::Conflicting(_))));
    fixture.must(set(WaitlistSettings::default()));
    refund_seats(&mut fixture, &[1]);
    assert_eq!(offered(&fixture, 1), [1]);
    fixture.must(set(by_lot));
    (10..30).for_each(|id| join(&mut fixture, id, showtime, preferences(1)));
    let mut line: Vec<(u32, u128)> = Vec::new();
    for id in 10..30 {
        line.push((fixture.state.position_in_line(fixture.state.entry(EntryId(id)).unwrap()).unwrap(), id));
    }
    line.sort_unstable();
    assert!(!line.is_sorted_by_key(|(_, id)| *id), "nobody was passed by anybody: {line:?}");
    // A closed waitlist cannot be joined.
    fixture.must(set(WaitlistSettings { open: false, ..by_lot }));
    assert!(matches!(
        fixture.apply(join_command(40, showtime, preferences(1)), None).reply,
        Err(Rejection::Conflicting(_))
    ));
}

#[test]
fn changing_preferences_keeps_the_position() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, Preferences { tiers: ["back".into()].into(), ..preferences(1) });
    join(&mut fixture, 2, showtime, preferences(1));
    fixture.must(Command::ChangeEntry(Box::new(ChangeEntry { id: EntryId(1), preferences: preferences(1) })));
    refund_seats(&mut fixture, &[0]);
    assert_eq!((offered(&fixture, 1), entry_state(&fixture, 2)), (vec![0], EntryState::Waiting));
}

#[test]
fn waitlist_ends_with_the_sale_and_informs_later_chance_estimates() {
    let (mut fixture, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut fixture, id, showtime, preferences(1)));
    refund_seats(&mut fixture, &[0, 1]);
    fixture.now_ms = SHOW_START_MS;
    advance(&mut fixture, 1);
    assert_eq!(entry_state(&fixture, 3), EntryState::Expired);
    let chance = |position| fixture.state.offer_chance(SHOP, position).map(|chance| (chance.enough, chance.shows));
    assert_eq!((chance(2), chance(3)), (Some((1, 1)), Some((0, 1))));
}

#[test]
fn standing_places_are_offered_too() {
    let mut fixture = Fixture::new();
    let areas = [AreaSpec { id: "floor", category: "standing", capacity: 8 }];
    let showtime = fixture.open(1, &plan(PLAN, SHOP, VenueId(1), &[], &areas));
    let areas = vec![booking::command::AreaTickets { area: 0, quantity: 8, ticket_type: None }];
    let all = booking::command::PlaceHold { areas, ..crate::fixture::empty_hold(1, showtime, PLAN) };
    fixture.must(Command::PlaceHold(all));
    (1..=3).for_each(|id| join(&mut fixture, id, showtime, preferences(3)));
    fixture.must(Command::ReleaseHold(ReleaseHold { id: HoldId(1), organization: None }));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    // Two parties get offers, and the remaining places are set aside for the third.
    let states = [1, 2, 3].map(|id| matches!(entry_state(&fixture, id), EntryState::Offered(_)));
    assert_eq!((states, free_count(&fixture, showtime)), ([true, true, false], 0));
    advance(&mut fixture, limits::SET_ASIDE_MS);
    assert_eq!(free_count(&fixture, showtime), 2);
}

/// The times at which an entry's offer expires and its reminder is due, in Unix milliseconds.
fn offer_deadlines(fixture: &Fixture, id: u128) -> (u64, u64) {
    let entry = fixture.state.entry(EntryId(id)).unwrap();
    let EntryState::Offered(hold) = entry.state else { panic!("no offer") };
    (fixture.state.hold(hold).unwrap().expires_at_ms, entry.remind_at_ms.unwrap())
}

#[test]
fn offer_delayed_by_quiet_hours_lasts_its_full_time_afterwards() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(1));
    refund_seats(&mut fixture, &[0]);
    let offered_at_ms = fixture.now_ms;
    let morning_ms = offered_at_ms + 9 * 60 * MINUTE;
    let delay = |told_at_ms| Command::DelayOffer(DelayOffer { entry: EntryId(1), notified_at_ms: told_at_ms });
    assert_eq!(offer_deadlines(&fixture, 1).0, offered_at_ms + limits::OFFER_MS);
    // A new leader may repeat the command later, without further effect.
    for _ in 0..2 {
        fixture.must(delay(morning_ms));
        assert_eq!(
            offer_deadlines(&fixture, 1),
            (morning_ms + limits::OFFER_MS, morning_ms + limits::OFFER_MS / 4 * 3)
        );
        advance(&mut fixture, MINUTE);
    }
    fixture.now_ms = morning_ms + limits::OFFER_MS - 1;
    advance(&mut fixture, 0);
    assert_eq!(offered(&fixture, 1), [0]);
    // The delay is capped, so that seats cannot be withheld for days.
    fixture.must(delay(u64::MAX));
    assert_eq!(offer_deadlines(&fixture, 1).0, offered_at_ms + limits::QUIET_MAX_MS + limits::OFFER_MS);
    advance(&mut fixture, limits::QUIET_MAX_MS);
    assert_eq!(entry_state(&fixture, 1), EntryState::Expired);
    // Delaying an expired offer does not revive it.
    fixture.must(delay(fixture.now_ms + 60 * MINUTE));
    assert_eq!((entry_state(&fixture, 1), free_count(&fixture, showtime)), (EntryState::Expired, 1));
}

#[test]
fn no_offer_is_delayed_beyond_the_end_of_sales() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(1));
    fixture.now_ms = SHOW_START_MS - 10 * 60 * MINUTE;
    refund_seats(&mut fixture, &[0]);
    fixture.must(Command::DelayOffer(DelayOffer { entry: EntryId(1), notified_at_ms: SHOW_START_MS - 60 * MINUTE }));
    assert_eq!(offer_deadlines(&fixture, 1).0, SHOW_START_MS);
}

#[test]
fn a_hold_is_extended_only_once_while_somebody_is_on_the_waitlist() {
    let mut fixture = Fixture::new();
    let id = fixture.open(1, &small_plan());
    let showtime = fixture.state.showtime(id).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    details.max_extensions = 10;
    fixture.must(Command::UpdateShowtime(UpdateShowtime { organization: SHOP, id, expected, details }.into()));
    fixture.must(place_hold(1, id, PLAN, &[4]));
    join(&mut fixture, 1, id, Preferences { together: true, ..preferences(6) });
    let mut extend = || {
        fixture.now_ms += 240_000;
        fixture.apply(Command::ExtendHold(ExtendHold { id: HoldId(1), organization: None }), None).reply.map(drop)
    };
    assert_eq!([extend(), extend()], [Ok(()), Err(Conflict::OthersWaiting.into())]);
}
