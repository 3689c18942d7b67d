//! An example is made all at once and removed as a whole, with whatever was done with it, and nothing else.

use std::sync::Arc;

use booking::command::{
    CreateEvent, CreateShowtime, CreateShowtimes, CreateVenue, DeleteShowtime, ExampleEvent, ExampleSale, Fact,
    MakeExample, Pay, PlaceOrder, RefundFact, RemoveExample, ReportPayment, ReportRefund, ShowtimeTimes,
};
use booking::ids::{EventId, HoldId, OrderId, OrganizationId, PaymentId, PlanId, ShowtimeId, VenueId};
use booking::limits::{EXAMPLE_LOOKED_AT_EACH_MS, EXAMPLE_REMOVED_PER_TICK_MAX};
use booking::orders::Buyer;
use booking::plan::Plan;
use booking::{Actor, Added, Command, Loader, Rejection, invariants};

use super::house::{
    CURTAIN_MS, House, KEY, RowOf, SHOP, event_details, hold_of, place_hold, plan, showtime_details, venue_details,
};

const VENUE: VenueId = VenueId(50);
const PLAN: PlanId = PlanId(50);
const EVENT: EventId = EventId(50);
const SHOW: ShowtimeId = ShowtimeId(50);
/// A date of the house's own.
const OWN: ShowtimeId = ShowtimeId(10);

fn hall() -> Plan {
    let row = RowOf { section: "Hall", label: "A", seats: 300, category: "All", gap: None, special: &[] };
    plan(PLAN, (SHOP, VENUE), &[row], &[])
}

fn order(id: u128, holds: &[u128], email: &str) -> PlaceOrder {
    let buyer = Buyer { name: "Ada".into(), email: email.into(), ..Buyer::default() };
    PlaceOrder {
        id: OrderId(id),
        organization: Some(SHOP),
        holds: holds.iter().map(|hold| HoldId(*hold)).collect(),
        buyer,
        pay: Pay::Cash,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
    }
}

/// Two dates, with so many orders for the first.
fn example(sales: u32) -> MakeExample {
    let plan = hall();
    let times = [SHOW, ShowtimeId(51)].map(|id| ShowtimeTimes {
        id,
        starts_at_ms: CURTAIN_MS,
        ends_at_ms: None,
        on_sale_from_ms: None,
        on_sale_until_ms: None,
    });
    let details = showtime_details(&plan);
    let organization = SHOP;
    let showtimes = CreateShowtimes { organization, event: EVENT, details, plan: None, times: times.into() };
    let sale = |n: u32| {
        let mut hold = hold_of(u128::from(500 + n), SHOW, PLAN);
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

/// A house of its own with somebody who bought, and the example beside it.
fn filled(sales: u32) -> House {
    let mut house = House::new();
    let row = RowOf { section: "Hall", label: "A", seats: 6, category: "All", gap: None, special: &[] };
    house.open(OWN.0, &plan(PlanId(1), (SHOP, VenueId(1)), &[row], &[]));
    house.must(place_hold(1, OWN, PlanId(1), &[0, 1]));
    house.must(Command::PlaceOrder(Box::new(order(1, &[1], "own@x.org"))));
    let made = house.apply_of(Actor::Key(KEY), Command::MakeExample(Box::new(example(sales))), None);
    assert!(made.reply.is_ok(), "{:?}", made.reply);
    is_sound(&house);
    house
}

fn is_sound(house: &House) {
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    assert_eq!(loader.finish().unwrap().digest(), house.state.digest());
}

fn remove(house: &mut House) {
    house.must(Command::RemoveExample(RemoveExample { organization: SHOP }));
}

/// Ticks as often as it is due at this moment; returns how often that was.
fn tick(house: &mut House) -> usize {
    let mut ticks = 0;
    while house.state.next_due_ms().is_some_and(|due_ms| due_ms <= house.now_ms) && ticks < 50 {
        house.must(Command::Tick);
        ticks += 1;
    }
    ticks
}

fn is_gone(house: &House) -> bool {
    let state = &house.state;
    state.example(SHOP).is_none()
        && state.venue(VENUE).is_none()
        && state.plan(PLAN).is_none()
        && state.event(EVENT).is_none()
        && state.showtime(SHOW).is_none()
}

#[test]
fn it_is_made_as_a_whole_or_not_at_all() {
    let house = filled(3);
    let extent = house.state.extent_of(house.state.example(SHOP).unwrap());
    assert_eq!((extent.events, extent.showtimes, extent.orders, extent.tickets), (1, 2, 3, 3));
    assert_eq!(house.state.mails(booking::ids::MailId(0)).count(), 1, "its buyers have no address");

    // The last sale is of a seat that the first has.
    let mut house = House::new();
    let before = house.state.digest();
    let mut wrong = example(3);
    wrong.sales[2].hold.seats = vec![0];
    let now = house.state.now_ms();
    let refused = house.apply_of(Actor::Key(KEY), Command::MakeExample(Box::new(wrong)), None);
    assert!(matches!(refused.reply, Err(Rejection::SeatsTaken(_))) && refused.changes.is_empty());
    assert_eq!((house.state.digest(), house.state.now_ms()), (before, now));
    is_sound(&house);
    let mut foreign = example(0);
    foreign.venue.organization = OrganizationId(9);
    assert!(house.apply(Command::MakeExample(Box::new(foreign)), None).reply.is_err());
}

#[test]
fn one_command_removes_all_that_was_done_with_it_and_nothing_else() {
    let sales = EXAMPLE_REMOVED_PER_TICK_MAX as u32 + 20;
    let mut house = filled(sales);
    let again = house.apply(Command::MakeExample(Box::new(example(0))), None);
    assert!(matches!(again.reply, Err(Rejection::Conflicting(_))), "there is one at a time");
    // Somebody tries it out: buys, gets an e-mail, and is about to buy more.
    house.must(place_hold(2, SHOW, PLAN, &[200, 201]));
    house.must(Command::PlaceOrder(Box::new(order(2, &[2], "ada@x.org"))));
    house.must(place_hold(3, ShowtimeId(51), PLAN, &[7]));
    assert_eq!(house.state.mails(booking::ids::MailId(0)).count(), 2);
    let own = house.state.order(OrderId(1)).cloned();
    remove(&mut house);
    let late = house.apply(place_hold(4, SHOW, PLAN, &[290]), None);
    assert!(matches!(late.reply, Err(Rejection::NotOnSale { .. })), "{late:?}");
    is_sound(&house);
    assert!(house.state.example(SHOP).unwrap().removing.is_some());
    let mut ticks = 0;
    while !is_gone(&house) {
        house.must(Command::Tick);
        is_sound(&house);
        ticks += 1;
        assert!(ticks < 10, "it does not end");
    }
    assert!(ticks > 1, "it goes on bit by bit");
    assert_eq!((house.state.orders_len(), house.state.order(OrderId(1)).cloned()), (1, own));
    assert_eq!(house.state.mails(booking::ids::MailId(0)).count(), 1);
    tick(&mut house);
    assert_eq!(house.state.deeds(SHOP).filter(|deed| deed.action.name() == "example_removed").count(), 1);
    let nothing = house.apply(Command::RemoveExample(RemoveExample { organization: SHOP }), None);
    assert!(matches!(nothing.reply, Err(Rejection::Conflicting(_))));
    // There can be another.
    house.must(Command::MakeExample(Box::new(example(0))));
}

#[test]
fn what_belongs_to_something_else_stays() {
    let mut house = filled(2);
    // An own event in the example's venue, and an order for both kinds of dates.
    let details = showtime_details(&hall());
    let guest = CreateShowtime { id: ShowtimeId(60), organization: SHOP, event: EventId(1), details, plan: None };
    house.must(Command::CreateShowtime(Box::new(guest)));
    assert_eq!(house.state.guests_of(house.state.example(SHOP).unwrap()), [EventId(1)]);
    house.must(place_hold(2, ShowtimeId(51), PLAN, &[3]));
    house.must(place_hold(3, OWN, PlanId(1), &[3]));
    house.must(Command::PlaceOrder(Box::new(order(2, &[2, 3], "ada@x.org"))));
    remove(&mut house);
    for _ in 0..5 {
        house.must(Command::Tick);
    }
    is_sound(&house);
    let state = &house.state;
    assert!(state.example(SHOP).is_none() && state.showtime(SHOW).is_none() && state.order(OrderId(500)).is_none());
    assert!(state.venue(VENUE).is_some() && state.plan(PLAN).is_some() && state.showtime(ShowtimeId(60)).is_some());
    assert!(state.order(OrderId(2)).is_some() && state.showtime(ShowtimeId(51)).is_some());
}

#[test]
fn one_of_its_dates_can_be_removed_with_its_orders() {
    let mut house = filled(5);
    house.must(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW }));
    is_sound(&house);
    assert_eq!(house.state.orders_len(), 1);
    let own = house.apply(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: OWN }), None);
    assert!(matches!(own.reply, Err(Rejection::Conflicting(_))));

    let mut house = filled(EXAMPLE_REMOVED_PER_TICK_MAX as u32);
    let many = house.apply(Command::DeleteShowtime(DeleteShowtime { organization: SHOP, id: SHOW }), None);
    assert!(matches!(many.reply, Err(Rejection::Conflicting(_))), "{many:?}");
    is_sound(&house);
}

#[test]
fn what_was_paid_online_is_given_back_before_its_order_is_forgotten() {
    let mut house = filled(2);
    let pay = |id| Pay::Online { id: PaymentId(id), return_url: None, token: None };
    for id in [2, 3] {
        house.must(place_hold(id, SHOW, PLAN, &[id as u32 + 100]));
        let online = PlaceOrder { organization: None, pay: pay(id), ..order(id, &[id], "ada@x.org") };
        house.must(Command::PlaceOrder(Box::new(online)));
    }
    let report = |id, fact| {
        let intent = Some(format!("pi_{id}").into());
        Command::ReportPayment(Box::new(ReportPayment { organization: SHOP, order: OrderId(id), intent, fact }))
    };
    let amount = house.state.order(OrderId(2)).unwrap().total;
    house.must(report(2, Fact::Captured { amount }));
    remove(&mut house);
    assert!(tick(&mut house) < 5, "it waits, and does not ask all the time");
    is_sound(&house);
    let paid = house.state.order(OrderId(2)).unwrap().clone();
    assert_eq!((house.state.orders_len(), paid.refunds.len(), paid.refunds[0].amount), (3, 1, amount.amount));
    house.must(report(3, Fact::Cancelled { why: "".into() }));
    let refund = ReportRefund {
        organization: SHOP,
        order: OrderId(2),
        refund: paid.refunds[0].id,
        attempt: 0,
        reference: Some("re_1".into()),
        fact: RefundFact::Done,
    };
    house.must(Command::ReportRefund(Box::new(refund)));
    house.now_ms += EXAMPLE_LOOKED_AT_EACH_MS;
    tick(&mut house);
    assert!(is_gone(&house) && house.state.orders_len() == 1);
    is_sound(&house);
}
