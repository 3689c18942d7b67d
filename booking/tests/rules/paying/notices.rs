//! The change feed: what it says, what it keeps, and for how long.

use booking::admission::{Holder, Way};
use booking::command::{EraseBuyer, Fact, ScanTicket, TransferTicket};
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::limits::{DAY_MS, NOTICE_KEPT_MS};
use booking::notices::{Kind, Object, Point};
use booking::orders::{Order, OrderState};
use booking::{Command, State, invariants, rules_version};

use super::super::house::SHOP;
use super::refunds::Till;

fn now(till: &Till) -> Point {
    Point::end_of(till.house.index)
}

fn kinds(till: &Till, after: Point) -> Vec<&'static str> {
    till.house.state.notices(SHOP, after).map(|(_, notice)| notice.kind.name()).collect()
}

fn orders(state: &State) -> Vec<Order> {
    let objects = state.notices(SHOP, Point::default()).map(|(_, notice)| &notice.object);
    objects
        .filter_map(|one| if let Object::Order(order) = one { Some(state.personalized_order(order)) } else { None })
        .collect()
}

#[test]
fn the_life_of_an_order_is_told_in_order_with_the_order_as_it_was() {
    let mut till = Till::new();
    assert_eq!(kinds(&till, Point::default()), ["event.created", "showtime.created", "showtime.created"]);
    let start = now(&till);
    let id = till.paid(&[(1, &[0, 1])]);
    assert_eq!(kinds(&till, start), ["order.placed", "order.paid", "ticket.issued", "ticket.issued"]);
    let (paid, ticket) = (now(&till), till.get(id).tickets[0].id);
    for _ in 0..3 {
        let (showtime, gate) = (ShowtimeId(1), "north".into());
        let scan = ScanTicket { organization: SHOP, showtime, ticket, generation: 0, way: Way::In, gate, at_ms: None };
        till.house.must(Command::ScanTicket(scan));
    }
    assert_eq!(kinds(&till, paid), ["scan.recorded"; 3], "also one that equals the one before");
    let scanned = now(&till);
    till.refund(id, Some(SHOP), &[1], false).unwrap();
    assert_eq!(kinds(&till, scanned), ["order.refunded", "ticket.voided", "refund.created"]);
    let states: Vec<_> = orders(&till.house.state).iter().map(|order| order.state).collect();
    assert_eq!(states, [OrderState::Pending, OrderState::Paid, OrderState::PartlyRefunded]);
    assert_eq!(till.house.state.notices(OrganizationId(9), Point::default()).count(), 0);
}

#[test]
fn erasing_a_buyer_reaches_every_earlier_change() {
    let mut till = Till::new();
    let id = till.paid(&[(1, &[0])]);
    let ticket = till.get(id).tickets[0].id;
    for email in ["ben@example.org", "cy@example.org"] {
        let holder = Holder { name: "Somebody".into(), email: email.into() };
        till.house.must(Command::TransferTicket(TransferTicket { ticket, organization: None, holder }.into()));
    }
    let shown = format!("{:?}", orders(&till.house.state));
    assert!(shown.contains("ada@") && shown.contains("cy@") && !shown.contains("ben@"), "{shown}");
    for email in ["ada@example.org", "cy@example.org"] {
        till.house.must(Command::EraseBuyer(EraseBuyer { organization: SHOP, email: email.into(), after: OrderId(0) }));
    }
    let stored: Vec<_> = till.house.state.notices(SHOP, Point::default()).collect();
    let shown = format!("{:?} {stored:?}", orders(&till.house.state));
    assert!(!shown.contains("@example.org") && !shown.contains("Ada"), "{shown}");
}

#[test]
fn changes_are_kept_for_a_month_and_the_horizon_says_what_is_gone() {
    let mut till = Till::new();
    till.paid(&[(1, &[0])]);
    let (last, _) = till.house.state.notices(SHOP, Point::default()).last().unwrap();
    till.house.now_ms += 30 * DAY_MS;
    till.house.must(Command::Tick);
    assert_eq!((kinds(&till, Point::default()).len(), till.house.state.horizon(SHOP)), (6, Point::default()));
    till.house.now_ms = last.at_ms() + NOTICE_KEPT_MS;
    till.house.must(Command::Tick);
    assert_eq!((kinds(&till, Point::default()).len(), till.house.state.horizon(SHOP)), (0, last.point()));
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
}

#[test]
fn the_feed_of_an_upgraded_cluster_starts_at_the_upgrade() {
    let mut till = Till::new_under(rules_version::CHANGE_FEED - 1);
    let id = till.paid(&[(1, &[0])]);
    assert!(kinds(&till, Point::default()).is_empty(), "older nodes keep no feed");
    till.house.must(Command::RaiseRulesVersion(rules_version::CHANGE_FEED));
    assert_eq!(till.house.state.horizon(SHOP), now(&till));
    till.refund(id, Some(SHOP), &[], false).unwrap();
    assert_eq!(kinds(&till, till.house.state.horizon(SHOP)), ["order.refunded", "ticket.voided", "refund.created"]);
}

#[test]
fn every_change_of_an_order_moves_its_time_even_without_a_step_in_its_history() {
    let mut till = Till::new();
    let id = till.order(&[(1, &[0])]);
    let placed = till.get(id);
    till.house.now_ms += 1_000;
    till.say(id, Fact::Created { page: None });
    assert_eq!(till.get(id).history, placed.history);
    let updated = |till: &Till, order: &Order| till.house.state.updated_at_ms(order) - placed.placed_at_ms;
    assert_eq!((updated(&till, &placed), updated(&till, &till.get(id))), (0, 1_000));
    till.house.now_ms += 1_000;
    till.say(id, Fact::Captured { amount: placed.total });
    assert_eq!(updated(&till, &till.get(id)), 2_000);
}

#[test]
fn patterns_name_a_type_a_kind_of_object_or_everything() {
    let named = |pattern| Kind::of_feed().filter(|kind| kind.matches(pattern)).count();
    assert_eq!(["order.paid", "ticket.*", "*"].map(named), [1, 3, Kind::ALL.len() - 1]);
    assert_eq!(["order", "ord*", "order.p*", "", "webhook.test"].map(named), [0; 5]);
}
