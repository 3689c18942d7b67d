//! Who is offered seats that come back, and who is not.

use booking::command::{
    BlockPlaces, ChangeContact, ChangeEntry, ContactChange, DelayOffer, JoinWaitlist, LeaveWaitlist, OfferSeats,
    RefundOrder, ReleaseHold, SetWaitlist, UnblockPlaces,
};
use booking::contacts::ContactId;
use booking::holds::HoldState;
use booking::ids::{BlockId, EntryId, HoldId, OrderId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::inventory::PlaceState;
use booking::letters::Letter;
use booking::orders::Buyer;
use booking::plan::{Plan, attribute};
use booking::waitlist::{EntryState, Told, WaitlistSettings, Wishes};
use booking::{Added, Command, Rejection, Reply, invariants, limits};

use super::house::{AreaOf, CURTAIN_MS, House, RowOf, SHOP, place_hold, plan, sell};

pub(crate) const PLAN: PlanId = PlanId(1);
const MINUTE: u64 = 60_000;

/// Row A with ten seats in front, row B with six behind; two of these are for a wheelchair and its companion.
pub(crate) fn small() -> Plan {
    let special = [(attribute::WHEELCHAIR, vec![1]), (attribute::COMPANION, vec![2])];
    let rows = [
        RowOf { section: "stalls", label: "A", seats: 10, category: "front", gap: None, special: &[] },
        RowOf { section: "circle", label: "B", seats: 6, category: "back", gap: None, special: &special },
    ];
    plan(PLAN, (SHOP, VenueId(1)), &rows, &[])
}

/// A house in which every seat is sold: seat n by order n + 1.
pub(crate) fn sold_out() -> (House, ShowtimeId) {
    let mut house = House::new();
    let showtime = house.open(1, &small());
    for seat in 0..16 {
        let id = u128::from(seat) + 1;
        house.must(place_hold(id, showtime, PLAN, &[seat]));
        house.must(sell(id, id));
    }
    (house, showtime)
}

pub(crate) fn wishes(quantity: u32) -> Wishes {
    Wishes {
        quantity,
        tiers: [].into(),
        sections: [].into(),
        together: false,
        accessible: 0,
        highest_price: None,
        until_ms: None,
    }
}

pub(crate) fn joining(id: u128, showtime: ShowtimeId, wishes: Wishes) -> Command {
    let buyer = Buyer { name: "Ada".into(), email: format!("{id}@example.org").into(), ..Buyer::default() };
    Command::JoinWaitlist(Box::new(JoinWaitlist { id: EntryId(id), showtime, buyer, wishes, confirmed: true }))
}

pub(crate) fn join(house: &mut House, id: u128, showtime: ShowtimeId, wishes: Wishes) {
    house.must(joining(id, showtime, wishes));
}

/// Gives the seats of some orders back, each a command of its own.
pub(crate) fn give_back(house: &mut House, seats: &[u128]) {
    for seat in seats {
        house.must(Command::RefundOrder(Box::new(RefundOrder {
            id: RefundId(1_000 + *seat),
            order: OrderId(seat + 1),
            organization: Some(SHOP),
            tickets: Vec::new(),
            keeps_fees: false,
            reason: "".into(),
            gift: Added(None),
        })));
        assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    }
}

pub(crate) fn state(house: &House, id: u128) -> EntryState {
    house.state.entry(EntryId(id)).unwrap().state
}

/// The seats that somebody is offered; none if they are not.
pub(crate) fn offered(house: &House, id: u128) -> Vec<u32> {
    let EntryState::Offered(hold) = state(house, id) else { return Vec::new() };
    let hold = house.state.hold(hold).unwrap();
    assert_eq!(hold.state, HoldState::Active);
    hold.places.seats.iter().map(|seat| seat.seat).collect()
}

pub(crate) fn free(house: &House, showtime: ShowtimeId) -> u32 {
    house.state.inventory(showtime).unwrap().total().of(PlaceState::Free)
}

pub(crate) fn later(house: &mut House, ms: u64) {
    house.now_ms += ms;
    for _ in 0..20 {
        if house.must(Command::Tick).reply == Ok(Reply::Ticked { more: false }) {
            break;
        }
    }
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn the_first_in_line_is_offered_what_comes_back_and_public_sale_never_sees_it() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(1));
    join(&mut house, 2, showtime, wishes(1));
    let change = ContactChange::Phone(Some("+4915123456789".into()));
    let contact = ChangeContact { id: ContactId::Entry(EntryId(1)), organization: None, change };
    house.must(Command::ChangeContact(Box::new(contact)));
    give_back(&mut house, &[3]);
    assert_eq!((offered(&house, 1), state(&house, 2)), (vec![3], EntryState::Waiting));
    assert_eq!(free(&house, showtime), 0);
    let offer = Letter::Waitlist(EntryId(1), Told::Offered);
    let told = house.state.mails(booking::ids::MailId(0)).filter(|mail| mail.letter == offer);
    assert_eq!(told.map(|mail| &*mail.to).collect::<Vec<_>>(), ["tel:+4915123456789", "1@example.org"]);
    // Bought like any hold.
    let EntryState::Offered(hold) = state(&house, 1) else { panic!("no offer") };
    house.must(sell(100, hold.0));
    assert_eq!(state(&house, 1), EntryState::Claimed(OrderId(100)));
}

#[test]
fn what_is_declined_or_lapses_goes_to_the_next_and_then_on_sale() {
    let (mut house, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut house, id, showtime, wishes(1)));
    give_back(&mut house, &[3]);
    let EntryState::Offered(hold) = state(&house, 1) else { panic!("no offer") };
    house.must(Command::ReleaseHold(ReleaseHold { id: hold, organization: None }));
    assert_eq!((state(&house, 1), offered(&house, 2)), (EntryState::Left, vec![3]));
    // A reminder comes before the end, and the end is told.
    later(&mut house, limits::OFFER_MS - MINUTE);
    later(&mut house, 2 * MINUTE);
    assert_eq!((state(&house, 2), offered(&house, 3)), (EntryState::Over, vec![3]));
    let told: Vec<Letter> = house.state.mails(booking::ids::MailId(0)).map(|mail| mail.letter.clone()).collect();
    for news in [Told::Ending, Told::Lapsed] {
        assert_eq!(told.iter().filter(|letter| **letter == Letter::Waitlist(EntryId(2), news)).count(), 1, "{told:?}");
    }
    house.must(Command::LeaveWaitlist(LeaveWaitlist { id: EntryId(3), organization: None }));
    assert_eq!((state(&house, 3), free(&house, showtime)), (EntryState::Left, 1));
}

#[test]
fn nobody_waits_for_what_is_on_sale() {
    let mut house = House::new();
    let showtime = house.open(1, &small());
    let refused = house.apply(joining(1, showtime, wishes(2)), None);
    assert_eq!(refused.reply, Err(Rejection::SeatsFree));
    house.must(place_hold(1, showtime, PLAN, &(0..10).collect::<Vec<_>>()));
    // The front is gone: somebody may wait for that.
    join(&mut house, 1, showtime, Wishes { tiers: ["front".into()].into(), ..wishes(2) });
    assert_eq!(state(&house, 1), EntryState::Waiting);
    house.must(Command::ReleaseHold(ReleaseHold { id: HoldId(1), organization: None }));
    assert_eq!((offered(&house, 1).len(), free(&house, showtime)), (2, 14));
}

#[test]
fn wishes_are_kept_to() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, Wishes { sections: ["circle".into()].into(), ..wishes(1) });
    join(&mut house, 2, showtime, Wishes { accessible: 1, ..wishes(2) });
    join(&mut house, 3, showtime, Wishes { together: true, ..wishes(2) });
    let too_cheap = Wishes { highest_price: Some(4_749), ..wishes(1) };
    assert!(matches!(house.apply(joining(4, showtime, too_cheap), None).reply, Err(Rejection::Violating(_))));
    join(&mut house, 4, showtime, Wishes { highest_price: Some(4_750), ..wishes(1) });
    // A seat in the stalls: not for the first three.
    give_back(&mut house, &[0]);
    assert_eq!(offered(&house, 4), [0]);
    // A wheelchair place with its companion's.
    give_back(&mut house, &[10, 11]);
    assert_eq!(offered(&house, 2), [10, 11]);
    give_back(&mut house, &[12]);
    assert_eq!(offered(&house, 1), [12]);
    // Two that are apart, then a neighbour.
    give_back(&mut house, &[3, 6]);
    assert_eq!((offered(&house, 3), free(&house, showtime)), (vec![], 2));
    give_back(&mut house, &[7]);
    assert_eq!((offered(&house, 3), free(&house, showtime)), (vec![6, 7], 1));
}

#[test]
fn a_party_does_not_starve_behind_single_seats() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(3));
    (2..=9).for_each(|id| join(&mut house, id, showtime, wishes(1)));
    // One by one, as people give seats back; there is always somebody who would take a single one.
    give_back(&mut house, &[0]);
    later(&mut house, 20 * MINUTE);
    give_back(&mut house, &[5]);
    assert_eq!(
        (state(&house, 1), state(&house, 2), free(&house, showtime)),
        (EntryState::Waiting, EntryState::Waiting, 0)
    );
    give_back(&mut house, &[9]);
    assert_eq!((offered(&house, 1), state(&house, 2)), (vec![0, 5, 9], EntryState::Waiting));
}

#[test]
fn nothing_is_kept_for_a_party_for_ever() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(3));
    join(&mut house, 2, showtime, wishes(1));
    join(&mut house, 3, showtime, wishes(1));
    give_back(&mut house, &[0]);
    later(&mut house, limits::PARTY_KEPT_MS);
    assert_eq!((state(&house, 1), offered(&house, 2)), (EntryState::Waiting, vec![0]));
    // For as long again singles go first, then it is the party's turn again.
    give_back(&mut house, &[1]);
    assert_eq!(offered(&house, 3), [1]);
    for (order, id) in [(100, 2), (101, 3)] {
        let EntryState::Offered(hold) = state(&house, id) else { panic!("no offer") };
        house.must(sell(order, hold.0));
    }
    later(&mut house, limits::PARTY_KEPT_MS);
    join(&mut house, 4, showtime, wishes(1));
    give_back(&mut house, &[2]);
    assert_eq!((state(&house, 4), free(&house, showtime)), (EntryState::Waiting, 0));
    // Just before the show nothing is kept for anybody.
    house.now_ms = CURTAIN_MS - limits::PARTY_KEPT_MS;
    later(&mut house, 0);
    assert_eq!(offered(&house, 4), [2]);
}

#[test]
fn whoever_is_not_confirmed_is_not_offered_anything() {
    let (mut house, showtime) = sold_out();
    let Command::JoinWaitlist(mut asked) = joining(1, showtime, wishes(1)) else { unreachable!() };
    asked.confirmed = false;
    house.must(Command::JoinWaitlist(asked.clone()));
    join(&mut house, 2, showtime, wishes(1));
    give_back(&mut house, &[0]);
    assert_eq!((state(&house, 1), offered(&house, 2)), (EntryState::Unconfirmed, vec![0]));
    // The same address again: the same entry.
    asked.id = EntryId(7);
    let reply = house.must(Command::JoinWaitlist(asked)).reply;
    assert!(matches!(reply, Ok(Reply::Entry(entry)) if entry.id == EntryId(1)));
    house.must(Command::ConfirmEntry(EntryId(1)));
    give_back(&mut house, &[1]);
    assert_eq!(offered(&house, 1), [1]);
}

#[test]
fn a_block_that_is_lifted_goes_to_those_who_wait() {
    let mut house = House::new();
    let showtime = house.open(1, &small());
    let (id, organization) = (BlockId(1), SHOP);
    let block = BlockPlaces {
        id,
        organization,
        showtime,
        plan: PLAN,
        seats: (0..16).collect(),
        areas: Vec::new(),
        reason: "".into(),
    };
    house.must(Command::BlockPlaces(block));
    (1..=5).for_each(|id| join(&mut house, id, showtime, wishes(2)));
    house.must(Command::UnblockPlaces(UnblockPlaces { organization, showtime, id }));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    assert!((1..=5).all(|id| offered(&house, id).len() == 2));
    assert_eq!(free(&house, showtime), 6);
}

#[test]
fn staff_pause_offer_and_let_the_lot_decide() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(1));
    join(&mut house, 2, showtime, wishes(1));
    let set = |settings| Command::SetWaitlist(SetWaitlist { organization: SHOP, showtime, settings });
    house.must(set(WaitlistSettings { paused: true, ..WaitlistSettings::default() }));
    give_back(&mut house, &[0]);
    assert_eq!((state(&house, 1), free(&house, showtime)), (EntryState::Waiting, 1));
    house.must(Command::OfferSeats(OfferSeats { organization: SHOP, entry: EntryId(2) }));
    assert_eq!((state(&house, 1), offered(&house, 2)), (EntryState::Waiting, vec![0]));
    let by_lot = WaitlistSettings { by_lot: true, ..WaitlistSettings::default() };
    assert!(matches!(house.apply(set(by_lot), None).reply, Err(Rejection::Conflicting(_))));
    house.must(set(WaitlistSettings::default()));
    give_back(&mut house, &[1]);
    assert_eq!(offered(&house, 1), [1]);
    house.must(set(by_lot));
    (10..30).for_each(|id| join(&mut house, id, showtime, wishes(1)));
    let mut line: Vec<(u32, u128)> = Vec::new();
    for id in 10..30 {
        line.push((house.state.place_in_line(house.state.entry(EntryId(id)).unwrap()).unwrap(), id));
    }
    line.sort_unstable();
    assert!(!line.is_sorted_by_key(|(_, id)| *id), "nobody was passed by anybody: {line:?}");
    // A closed list takes nobody.
    house.must(set(WaitlistSettings { open: false, ..by_lot }));
    assert!(matches!(house.apply(joining(40, showtime, wishes(1)), None).reply, Err(Rejection::Conflicting(_))));
}

#[test]
fn whoever_wants_something_else_keeps_their_place() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, Wishes { tiers: ["back".into()].into(), ..wishes(1) });
    join(&mut house, 2, showtime, wishes(1));
    house.must(Command::ChangeEntry(Box::new(ChangeEntry { id: EntryId(1), wishes: wishes(1) })));
    give_back(&mut house, &[0]);
    assert_eq!((offered(&house, 1), state(&house, 2)), (vec![0], EntryState::Waiting));
}

#[test]
fn a_list_ends_with_the_sale_and_tells_the_next_how_it_went() {
    let (mut house, showtime) = sold_out();
    (1..=3).for_each(|id| join(&mut house, id, showtime, wishes(1)));
    give_back(&mut house, &[0, 1]);
    house.now_ms = CURTAIN_MS;
    later(&mut house, 1);
    assert_eq!(state(&house, 3), EntryState::Over);
    let chance = |place| house.state.chance(SHOP, place).map(|chance| (chance.enough, chance.shows));
    assert_eq!((chance(2), chance(3)), (Some((1, 1)), Some((0, 1))));
}

#[test]
fn standing_places_are_shared_out_too() {
    let mut house = House::new();
    let areas = [AreaOf { id: "floor", category: "standing", capacity: 8 }];
    let showtime = house.open(1, &plan(PLAN, (SHOP, VenueId(1)), &[], &areas));
    let areas = vec![booking::command::AreaTickets { area: 0, quantity: 8, ticket_type: None }];
    let all = booking::command::PlaceHold { areas, ..super::house::hold_of(1, showtime, PLAN) };
    house.must(Command::PlaceHold(all));
    (1..=3).for_each(|id| join(&mut house, id, showtime, wishes(3)));
    house.must(Command::ReleaseHold(ReleaseHold { id: HoldId(1), organization: None }));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    // Two parties have theirs, and the rest is kept for the third.
    let states = [1, 2, 3].map(|id| matches!(state(&house, id), EntryState::Offered(_)));
    assert_eq!((states, free(&house, showtime)), ([true, true, false], 0));
    later(&mut house, limits::PARTY_KEPT_MS);
    assert_eq!(free(&house, showtime), 2);
}

/// Until when somebody can book what they are offered, and when they are reminded of it, in ms.
fn ends(house: &House, id: u128) -> (u64, u64) {
    let entry = house.state.entry(EntryId(id)).unwrap();
    let EntryState::Offered(hold) = entry.state else { panic!("no offer") };
    (house.state.hold(hold).unwrap().expires_at_ms, entry.remind_at_ms.unwrap())
}

#[test]
fn an_offer_whose_email_waits_for_the_morning_lasts_as_long_from_then_on() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(1));
    give_back(&mut house, &[0]);
    let offered_at_ms = house.now_ms;
    let morning_ms = offered_at_ms + 9 * 60 * MINUTE;
    let delay = |told_at_ms| Command::DelayOffer(DelayOffer { entry: EntryId(1), told_at_ms });
    assert_eq!(ends(&house, 1).0, offered_at_ms + limits::OFFER_MS);
    // A second leader says it again, later.
    for _ in 0..2 {
        house.must(delay(morning_ms));
        assert_eq!(ends(&house, 1), (morning_ms + limits::OFFER_MS, morning_ms + limits::OFFER_MS / 4 * 3));
        later(&mut house, MINUTE);
    }
    house.now_ms = morning_ms + limits::OFFER_MS - 1;
    later(&mut house, 0);
    assert_eq!(offered(&house, 1), [0]);
    // Whatever a leader says, seats do not stay away for days.
    house.must(delay(u64::MAX));
    assert_eq!(ends(&house, 1).0, offered_at_ms + limits::QUIET_MAX_MS + limits::OFFER_MS);
    later(&mut house, limits::QUIET_MAX_MS);
    assert_eq!(state(&house, 1), EntryState::Over);
    // What is over stays so.
    house.must(delay(house.now_ms + 60 * MINUTE));
    assert_eq!((state(&house, 1), free(&house, showtime)), (EntryState::Over, 1));
}

#[test]
fn no_offer_is_delayed_beyond_the_end_of_sales() {
    let (mut house, showtime) = sold_out();
    join(&mut house, 1, showtime, wishes(1));
    house.now_ms = CURTAIN_MS - 10 * 60 * MINUTE;
    give_back(&mut house, &[0]);
    house.must(Command::DelayOffer(DelayOffer { entry: EntryId(1), told_at_ms: CURTAIN_MS - 60 * MINUTE }));
    assert_eq!(ends(&house, 1).0, CURTAIN_MS);
}
