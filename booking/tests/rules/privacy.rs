//! Buyers are erased when they ask for it, and forgotten some months after their last show; what was sold stays.

use booking::command::{EraseBuyer, PlaceOrder, SetRetention};
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::limits::ORDERS_REWRITTEN_MAX;
use booking::orders::{Buyer, OrderStep};
use booking::{Command, Loader, Rejection, Reply, State, invariants};

use super::house::{CURTAIN_MS, House, SHOP};
use super::rounds::{at, buy, open, transfer};

const MONTH: u64 = 30 * 86_400_000;

fn erase(house: &mut House, organization: OrganizationId, email: &str, after: OrderId) -> Option<OrderId> {
    let erase = Command::EraseBuyer(EraseBuyer { organization, email: email.into(), after });
    let Ok(Reply::Erased { upto }) = house.must(erase).reply else { panic!("nothing was erased") };
    upto
}

/// Who bought, and who has a ticket that was passed on.
fn known(state: &State, order: u128) -> (&str, Vec<&str>) {
    let order = state.order(OrderId(order)).unwrap();
    let holders = order.tickets.iter().filter_map(|ticket| ticket.holder.as_ref()).map(|holder| &*holder.email);
    (&order.buyer.email, holders.collect())
}

fn keep(house: &mut House, months: Option<u8>) {
    house.must(Command::SetRetention(SetRetention { organization: SHOP, months }));
}

#[test]
fn whoever_is_erased_is_nowhere_and_their_tickets_stay() {
    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0, 1], "ada@x.org");
    buy(&mut house, 2, showtime, &[2, 3], "cy@x.org");
    transfer(&mut house, 1, 1, "ben@x.org");
    transfer(&mut house, 2, 0, "Ada@X.org");
    transfer(&mut house, 2, 1, "dan@x.org");
    let before = house.state.order(OrderId(1)).unwrap().clone();
    assert_eq!(erase(&mut house, SHOP, " ADA@x.org", OrderId(0)), None);
    assert_eq!(known(&house.state, 1), ("", vec!["ben@x.org"]));
    assert_eq!(known(&house.state, 2), ("cy@x.org", vec!["", "dan@x.org"]));
    assert_eq!(house.state.orders_of_address("ada@x.org").count(), 0);
    let after = house.state.order(OrderId(1)).unwrap();
    assert_eq!((after.total, after.state, after.received()), (before.total, before.state, before.received()));
    assert!(after.tickets.iter().all(booking::orders::Ticket::is_valid));
    assert_eq!(after.history.last().unwrap().2, OrderStep::BuyerErased);
    assert_eq!(house.state.mails_of(OrderId(1)).filter(|mail| &*mail.to == "ada@x.org").count(), 0);
    // Again there is nothing to do, and nothing is told twice.
    let version = after.version;
    erase(&mut house, SHOP, "ada@x.org", OrderId(0));
    assert_eq!(house.state.order(OrderId(1)).unwrap().version, version);
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

#[test]
fn erasing_is_for_the_organization_that_is_asked_and_for_an_address() {
    let (mut house, showtime) = open(2);
    buy(&mut house, 1, showtime, &[0], "");
    let ask = |organization, email: &str| {
        Command::EraseBuyer(EraseBuyer { organization, email: email.into(), after: OrderId(0) })
    };
    assert!(matches!(house.apply(ask(SHOP, " "), None).reply, Err(Rejection::Violating(_))));
    assert!(matches!(house.apply(ask(OrganizationId(9), "a@b.cd"), None).reply, Err(Rejection::NotFound(_))));
}

#[test]
fn many_orders_are_gone_through_bit_by_bit() {
    let orders = ORDERS_REWRITTEN_MAX as u128 + 3;
    let (mut house, showtime) = open(orders as u32);
    for id in 1..=orders {
        buy(&mut house, id, showtime, &[id as u32 - 1], "ada@x.org");
    }
    let upto = erase(&mut house, SHOP, "ada@x.org", OrderId(0));
    assert_eq!(upto, Some(OrderId(ORDERS_REWRITTEN_MAX as u128)));
    assert_eq!(house.state.orders_of_address("ada@x.org").count(), 3);
    assert_eq!(erase(&mut house, SHOP, "ada@x.org", upto.unwrap()), None);
    assert_eq!(house.state.orders_of_address("ada@x.org").count(), 0);
}

#[test]
fn buyers_are_forgotten_some_months_after_their_last_show() {
    let (mut house, first) = open(10);
    let mut later = house.state.showtime(first).unwrap().details.clone();
    later.starts_at_ms += MONTH;
    later.ends_at_ms = None;
    let event = house.state.showtime(first).unwrap().event;
    let second = ShowtimeId(2);
    let create = booking::command::CreateShowtime { id: second, organization: SHOP, event, details: later, plan: None };
    house.must(Command::CreateShowtime(create.into()));
    buy(&mut house, 1, first, &[0], "ada@x.org");
    buy(&mut house, 2, second, &[0], "ben@x.org");
    // One order for both shows.
    house.must(super::house::place_hold(31, first, booking::ids::PlanId(1), &[4]));
    house.must(super::house::place_hold(32, second, booking::ids::PlanId(1), &[4]));
    house.must(Command::PlaceOrder(Box::new(PlaceOrder {
        id: OrderId(3),
        organization: Some(SHOP),
        holds: vec![booking::ids::HoldId(31), booking::ids::HoldId(32)],
        buyer: Buyer { email: "cy@x.org".into(), ..Buyer::default() },
        pay: booking::command::Pay::Cash,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
    })));
    let who = |house: &House| [1, 2, 3].map(|id| known(&house.state, id).0.to_owned());
    assert!(matches!(
        house.apply(Command::SetRetention(SetRetention { organization: SHOP, months: Some(0) }), None).reply,
        Err(Rejection::Violating(_))
    ));
    keep(&mut house, Some(2));
    assert_eq!(house.state.retention_months(SHOP), Some(2));
    at(&mut house, CURTAIN_MS + 2 * MONTH - 1);
    assert_eq!(who(&house), ["ada@x.org", "ben@x.org", "cy@x.org"]);
    at(&mut house, CURTAIN_MS + 2 * MONTH);
    assert_eq!(who(&house), ["", "ben@x.org", "cy@x.org"]);
    // A state that is loaded goes on where it was.
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    house.state = loader.finish().unwrap();
    at(&mut house, CURTAIN_MS + 3 * MONTH);
    assert_eq!(who(&house), ["", "", ""]);
    keep(&mut house, None);
    assert_eq!((house.state.retention_months(SHOP), house.state.next_due_ms()), (None, None));
}
