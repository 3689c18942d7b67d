//! Example data is created atomically, and removed together with everything that was done with it. Real data is not
//! touched.

use std::sync::Arc;

use booking::catalogue::plans::Plan;
use booking::command::{
    CreateEvent, CreateShowtime, CreateShowtimes, CreateVenue, DeleteShowtime, ExampleEvent, ExampleSale, MakeExample,
    Pay, PaymentEvent, PlaceOrder, RefundEvent, RemoveExample, ReportPayment, ReportRefund, ShowtimeTimes,
};
use booking::ids::{EventId, HoldId, OrderId, OrganizationId, PaymentId, PlanId, ShowtimeId, VenueId};
use booking::limits::{EXAMPLE_POLL_INTERVAL_MS, EXAMPLE_REMOVED_PER_TICK_MAX};
use booking::selling::orders::Buyer;
use booking::state::invariants;
use booking::{Actor, Added, Command, Loader, Rejection};

use crate::fixture::{
    Fixture, KEY, RowSpec, SHOP, SHOW_START_MS, empty_hold, event_details, place_hold, plain_order, plan,
    showtime_details, venue_details,
};

const VENUE: VenueId = VenueId(50);
const PLAN: PlanId = PlanId(50);
const EVENT: EventId = EventId(50);
const SHOW: ShowtimeId = ShowtimeId(50);
/// A real showtime that is not part of the example.
const OWN: ShowtimeId = ShowtimeId(10);

fn hall() -> Plan {
    let row = RowSpec { section: "Hall", label: "A", seats: 300, category: "All", gap: None, special: &[] };
    plan(PLAN, SHOP, VENUE, &[row], &[])
}

fn order(id: u128, holds: &[u128], email: &str) -> PlaceOrder {
    let buyer = Buyer { name: "Ada".into(), email: email.into(), ..Buyer::default() };
    PlaceOrder {
        organization: Some(SHOP),
        ..plain_order(OrderId(id), holds.iter().map(|hold| HoldId(*hold)).collect(), buyer, Pay::Cash)
    }
}

/// An example with two showtimes and `sales` orders for the first.
fn example(sales: u32) -> MakeExample {
    let plan = hall();
    let times = [SHOW, ShowtimeId(51)].map(|id| ShowtimeTimes {
        id,
        starts_at_ms: SHOW_START_MS,
        ends_at_ms: None,
        on_sale_from_ms: None,
        on_sale_until_ms: None,
    });
    let details = showtime_details(&plan);
    let organization = SHOP;
    let showtimes = CreateShowtimes { organization, event: EVENT, details, plan: None, times: times.into() };
    let sale = |n: u32| {
        let mut hold = empty_hold(u128::from(500 + n), SHOW, PLAN);
        hold.seats = vec![n];
        ExampleSale { hold, order: order(u128::from(500 + n), &[u128::from(500 + n)], "") }
    };
    MakeExample {
        organization,
        venue: CreateVenue { id: VENUE, organization, details: venue_details() },
        plan: Arc::new(plan),
        events: vec![ExampleEvent {
            event: CreateEvent { id: EVENT, organization, details: event_details(), intervals: Added(None) },
            showtimes,
        }],
        sales: (0..sales).map(sale).collect(),
    }
}

/// A fixture with a real showtime and order, plus the example.
fn with_example(sales: u32) -> Fixture {
    let mut fixture = Fixture::new();
    let row = RowSpec { section: "Hall", label: "A", seats: 6, category: "All", gap: None, special: &[] };
    fixture.open(OWN.0, &plan(PlanId(1), SHOP, VenueId(1), &[row], &[]));
    fixture.must(place_hold(1, OWN, PlanId(1), &[0, 1]));
    fixture.must(Command::PlaceOrder(Box::new(order(1, &[1], "own@x.org"))));
    let created = fixture.apply_as(Actor::Key(KEY), Command::MakeExample(Box::new(example(sales))), None);
    assert!(created.reply.is_ok(), "{:?}", created.reply);
    assert_invariants(&fixture);
    fixture
}

fn assert_invariants(fixture: &Fixture) {
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().digest(), fixture.state.digest());
}

fn remove(fixture: &mut Fixture) {
    fixture.must(Command::RemoveExample(RemoveExample { organization: SHOP }));
}

/// Ticks while something is due, at most 50 times, and returns the number of ticks.
fn tick(fixture: &mut Fixture) -> usize {
    let mut ticks = 0;
    while fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= fixture.now_ms) && ticks < 50 {
        fixture.must(Command::Tick);
        ticks += 1;
    }
    ticks
}

fn is_gone(fixture: &Fixture) -> bool {
    let state = &fixture.state;
    state.example(SHOP).is_none()
        && state.venue(VENUE).is_none()
        && state.plan(PLAN).is_none()
        && state.event(EVENT).is_none()
        && state.showtime(SHOW).is_none()
}

#[test]
fn example_is_created_atomically() {
    let fixture = with_example(3);
    let extent = fixture.state.example_counts(fixture.state.example(SHOP).unwrap());
    assert_eq!((extent.events, extent.showtimes, extent.orders, extent.tickets), (1, 2, 3, 3));
    assert_eq!(fixture.state.messages_from(booking::ids::MessageId(0)).count(), 1, "its buyers have no address");

    // Creation fails as a whole when the last sale asks for the same seat as the first.
    let mut fixture = Fixture::new();
    let before = fixture.state.digest();
    let mut wrong = example(3);
    wrong.sales[2].hold.seats = vec![0];
    let now = fixture.state.now_ms();
    let rejected = fixture.apply_as(Actor::Key(KEY), Command::MakeExample(Box::new(wrong)), None);
    assert!(matches!(rejected.reply, Err(Rejection::SeatsTaken(_))) && rejected.changes.is_empty());
    assert_eq!((fixture.state.digest(), fixture.state.now_ms()), (before, now));
    assert_invariants(&fixture);
    let mut foreign = example(0);
    foreign.venue.organization = OrganizationId(9);
    assert!(fixture.apply(Command::MakeExample(Box::new(foreign)), None).reply.is_err());
}

#[test]
fn one_command_removes_the_example_and_its_orders_only() {
    let sales = EXAMPLE_REMOVED_PER_TICK_MAX as u32 + 20;
    let mut fixture = with_example(sales);
    let again = fixture.apply(Command::MakeExample(Box::new(example(0))), None);
    assert!(matches!(again.reply, Err(Rejection::Conflicting(_))), "there is one at a time");
    // A user tries the example: buys tickets, gets an e-mail, and holds another seat.
    fixture.must(place_hold(2, SHOW, PLAN, &[200, 201]));
    fixture.must(Command::PlaceOrder(Box::new(order(2, &[2], "ada@x.org"))));
    fixture.must(place_hold(3, ShowtimeId(51), PLAN, &[7]));
    assert_eq!(fixture.state.messages_from(booking::ids::MessageId(0)).count(), 2);
    let own = fixture.state.order(OrderId(1)).cloned();
    remove(&mut fixture);
    let late = fixture.apply(place_hold(4, SHOW, PLAN, &[290]), None);
    assert!(matches!(late.reply, Err(Rejection::NotOnSale { .. })), "{late:?}");
    assert_invariants(&fixture);
    assert!(fixture.state.example(SHOP).unwrap().removal.is_some());
    let mut ticks = 0;
    while !is_gone(&fixture) {
        fixture.must(Command::Tick);
        assert_invariants(&fixture);
        ticks += 1;
        assert!(ticks < 10, "it does not end");
    }
    assert!(ticks > 1, "it goes on bit by bit");
    assert_eq!((fixture.state.orders_len(), fixture.state.order(OrderId(1)).cloned()), (1, own));
    assert_eq!(fixture.state.messages_from(booking::ids::MessageId(0)).count(), 1);
    tick(&mut fixture);
    assert_eq!(fixture.state.audit_entries(SHOP).filter(|entry| entry.action.name() == "example_removed").count(), 1);
    let nothing = fixture.apply(Command::RemoveExample(RemoveExample { organization: SHOP }), None);
    assert!(matches!(nothing.reply, Err(Rejection::Conflicting(_))));
    // A new example can be created afterwards.
    fixture.must(Command::MakeExample(Box::new(example(0))));
}

#[test]
fn records_that_real_data_depends_on_are_kept() {
    let mut fixture = with_example(2);
    // A real event in the example's venue, and an order that spans a real and an example showtime.
    let details = showtime_details(&hall());
    let guest = CreateShowtime { id: ShowtimeId(60), organization: SHOP, event: EventId(1), details, plan: None };
    fixture.must(Command::CreateShowtime(Box::new(guest)));
    assert_eq!(fixture.state.other_events_in_example_venue(fixture.state.example(SHOP).unwrap()), [EventId(1)]);
    fixture.must(place_hold(2, ShowtimeId(51), PLAN, &[3]));
    fixture.must(place_hold(3, OWN, PlanId(1), &[3]));
    fixture.must(Command::PlaceOrder(Box::new(order(2, &[2, 3], "ada@x.org"))));
    remove(&mut fixture);
    for _ in 0..5 {
        fixture.must(Command::Tick);
    }
    assert_invariants(&fixture);
    let state = &fixture.state;
    assert!(state.example(SHOP).is_none() && state.showtime(SHOW).is_none() && state.order(OrderId(500)).is_none());
    assert!(state.venue(VENUE).is_some() && state.plan(PLAN).is_some() && state.showtime(ShowtimeId(60)).is_some());
    assert!(state.order(OrderId(2)).is_some() && state.showtime(ShowtimeId(51)).is_some());
}

#[test]
fn example_showtime_can_be_deleted_with_its_orders() {
    let mut fixture = with_example(5);
    fixture.must(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW }));
    assert_invariants(&fixture);
    assert_eq!(fixture.state.orders_len(), 1);
    let own = fixture.apply(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: OWN }), None);
    assert!(matches!(own.reply, Err(Rejection::Conflicting(_))));

    let mut fixture = with_example(EXAMPLE_REMOVED_PER_TICK_MAX as u32);
    let many = fixture.apply(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW }), None);
    assert!(matches!(many.reply, Err(Rejection::Conflicting(_))), "{many:?}");
    assert_invariants(&fixture);
}

#[test]
fn online_payments_are_refunded_before_their_orders_are_removed() {
    let mut fixture = with_example(2);
    let pay = |id| Pay::Online { id: PaymentId(id), return_url: None, token: None };
    for id in [2, 3] {
        fixture.must(place_hold(id, SHOW, PLAN, &[id as u32 + 100]));
        let online = PlaceOrder { organization: None, pay: pay(id), ..order(id, &[id], "ada@x.org") };
        fixture.must(Command::PlaceOrder(Box::new(online)));
    }
    let report = |id, fact| {
        let intent = Some(format!("pi_{id}").into());
        Command::ReportPayment(Box::new(ReportPayment { organization: SHOP, order: OrderId(id), intent, event: fact }))
    };
    let amount = fixture.state.order(OrderId(2)).unwrap().total;
    fixture.must(report(2, PaymentEvent::Captured { amount }));
    remove(&mut fixture);
    assert!(tick(&mut fixture) < 5, "it waits, and does not ask all the time");
    assert_invariants(&fixture);
    let paid = fixture.state.order(OrderId(2)).unwrap().clone();
    assert_eq!((fixture.state.orders_len(), paid.refunds.len(), paid.refunds[0].amount), (3, 1, amount.amount));
    fixture.must(report(3, PaymentEvent::Cancelled { reason: "".into() }));
    let refund = ReportRefund {
        organization: SHOP,
        order: OrderId(2),
        refund: paid.refunds[0].id,
        attempt: 0,
        reference: Some("re_1".into()),
        event: RefundEvent::Done,
    };
    fixture.must(Command::ReportRefund(Box::new(refund)));
    fixture.now_ms += EXAMPLE_POLL_INTERVAL_MS;
    tick(&mut fixture);
    assert!(is_gone(&fixture) && fixture.state.orders_len() == 1);
    assert_invariants(&fixture);
}
