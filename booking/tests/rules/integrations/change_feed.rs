//! The change feed: which events it reports, what they contain, and how long they are kept.

use booking::command::{EraseBuyer, PaymentEvent, ScanTicket, TransferTicket};
use booking::ids::{OrderId, OrganizationId, ShowtimeId};
use booking::integrations::change_feed::{FeedPosition, Kind, Object};
use booking::limits::{CHANGE_EVENT_KEPT_MS, DAY_MS};
use booking::selling::door::{Direction, Holder};
use booking::selling::orders::{Order, OrderState};
use booking::state::invariants;
use booking::{Added, Command, State, rules_version};

use crate::finance::refunds::Shop;
use crate::fixture::SHOP;

fn feed_end(shop: &Shop) -> FeedPosition {
    FeedPosition::end_of(shop.fixture.index)
}

fn kinds(shop: &Shop, after: FeedPosition) -> Vec<&'static str> {
    shop.fixture.state.change_events(SHOP, after).map(|(_, event)| event.kind.name()).collect()
}

fn orders(state: &State) -> Vec<Order> {
    let objects = state.change_events(SHOP, FeedPosition::default()).map(|(_, event)| &event.object);
    objects
        .filter_map(
            |object| if let Object::Order(order) = object { Some(state.personalized_order(order)) } else { None },
        )
        .collect()
}

#[test]
fn feed_lists_changes_in_sequence_with_a_snapshot_of_the_order() {
    let mut shop = Shop::new();
    assert_eq!(kinds(&shop, FeedPosition::default()), ["event.created", "showtime.created", "showtime.created"]);
    let start = feed_end(&shop);
    let id = shop.paid_order(&[(1, &[0, 1])]);
    assert_eq!(
        kinds(&shop, start),
        ["customer.created", "order.placed", "order.paid", "ticket.issued", "ticket.issued"]
    );
    let (paid, ticket) = (feed_end(&shop), shop.get(id).tickets[0].id);
    for _ in 0..3 {
        let (showtime, gate) = (ShowtimeId(1), "north".into());
        let scan = ScanTicket {
            organization: SHOP,
            showtime,
            ticket,
            generation: 0,
            direction: Direction::In,
            gate,
            at_ms: None,
        };
        shop.fixture.must(Command::ScanTicket(scan));
    }
    assert_eq!(kinds(&shop, paid), ["scan.recorded"; 3], "also one that equals the one before");
    let scanned = feed_end(&shop);
    shop.refund(id, Some(SHOP), &[1], false).unwrap();
    assert_eq!(kinds(&shop, scanned), ["order.refunded", "ticket.voided", "refund.created"]);
    let states: Vec<_> = orders(&shop.fixture.state).iter().map(|order| order.state).collect();
    assert_eq!(states, [OrderState::Pending, OrderState::Paid, OrderState::PartlyRefunded]);
    assert_eq!(shop.fixture.state.change_events(OrganizationId(9), FeedPosition::default()).count(), 0);
}

#[test]
fn erasing_a_buyer_reaches_every_earlier_change() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    let ticket = shop.get(id).tickets[0].id;
    for email in ["ben@example.org", "cy@example.org"] {
        let holder = Holder { name: "Somebody".into(), email: email.into() };
        shop.fixture.must(Command::TransferTicket(
            TransferTicket { ticket, organization: Some(SHOP), holder, unless_transferred: Added(None) }.into(),
        ));
    }
    let shown = format!("{:?}", orders(&shop.fixture.state));
    assert!(shown.contains("ada@") && shown.contains("cy@") && !shown.contains("ben@"), "{shown}");
    for email in ["ada@example.org", "cy@example.org"] {
        shop.fixture.must(Command::EraseBuyer(EraseBuyer {
            organization: SHOP,
            email: email.into(),
            after: OrderId(0),
        }));
    }
    let stored: Vec<_> = shop.fixture.state.change_events(SHOP, FeedPosition::default()).collect();
    let shown = format!("{:?} {stored:?}", orders(&shop.fixture.state));
    assert!(!shown.contains("@example.org") && !shown.contains("Ada"), "{shown}");
}

#[test]
fn changes_expire_after_a_month_and_advance_the_horizon() {
    let mut shop = Shop::new();
    shop.paid_order(&[(1, &[0])]);
    let (last, _) = shop.fixture.state.change_events(SHOP, FeedPosition::default()).last().unwrap();
    shop.fixture.now_ms += 30 * DAY_MS;
    shop.fixture.must(Command::Tick);
    assert_eq!(
        (kinds(&shop, FeedPosition::default()).len(), shop.fixture.state.horizon(SHOP)),
        (7, FeedPosition::default())
    );
    shop.fixture.now_ms = last.at_ms() + CHANGE_EVENT_KEPT_MS;
    shop.fixture.must(Command::Tick);
    assert_eq!((kinds(&shop, FeedPosition::default()).len(), shop.fixture.state.horizon(SHOP)), (0, last.position()));
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn the_feed_of_an_upgraded_cluster_starts_at_the_upgrade() {
    let mut shop = Shop::with_rules(rules_version::CHANGE_FEED - 1);
    let id = shop.paid_order(&[(1, &[0])]);
    assert!(kinds(&shop, FeedPosition::default()).is_empty(), "older nodes keep no feed");
    shop.fixture.must(Command::RaiseRulesVersion(rules_version::CHANGE_FEED));
    assert_eq!(shop.fixture.state.horizon(SHOP), feed_end(&shop));
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    assert_eq!(kinds(&shop, shop.fixture.state.horizon(SHOP)), ["order.refunded", "ticket.voided", "refund.created"]);
}

#[test]
fn every_order_change_updates_its_timestamp_even_without_a_history_step() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0])]);
    let placed = shop.get(id);
    shop.fixture.now_ms += 1_000;
    shop.report_payment(id, PaymentEvent::Created { page: None });
    assert_eq!(shop.get(id).history, placed.history);
    let updated = |shop: &Shop, order: &Order| shop.fixture.state.updated_at_ms(order) - placed.placed_at_ms;
    assert_eq!((updated(&shop, &placed), updated(&shop, &shop.get(id))), (0, 1_000));
    shop.fixture.now_ms += 1_000;
    shop.report_payment(id, PaymentEvent::Captured { amount: placed.total });
    assert_eq!(updated(&shop, &shop.get(id)), 2_000);
}

#[test]
fn patterns_match_one_type_one_kind_of_object_or_everything() {
    let match_count = |pattern| Kind::feed_kinds().filter(|kind| kind.matches(pattern)).count();
    assert_eq!(["order.paid", "ticket.*", "*"].map(match_count), [1, 3, Kind::ALL.len() - 1]);
    assert_eq!(["order", "ord*", "order.p*", "", "webhook.test"].map(match_count), [0; 5]);
}
