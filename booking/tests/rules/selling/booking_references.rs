//! Booking references and ticket numbers: their form, their uniqueness, and reading them as people type them.

use std::collections::BTreeSet;

use booking::command::{AreaTickets, CreateOrganization, PlaceHold, ReissueTickets};
use booking::ids::{OrderId, OrganizationId, PlanId, ShowtimeId, TicketId};
use booking::selling::orders::{BookingReference, TicketNumber};
use booking::state::invariants;
use booking::{Added, Command, Loader, RULES_VERSION, Record, State, rules_version};

use crate::added_fields::{decode, encode};
use crate::fixture::{Fixture, SHOP, arena, empty_hold, sell};

/// Two order ids whose first attempts give the same reference, found by trying all ids in turn.
const COLLIDING: [u128; 2] = [143_389, 414_398];
const SHARED: &str = "5H3Y-7QQC";

/// Sells `quantity` standing places in each of these orders.
fn with_orders(rules: u32, orders: &[u128], quantity: u32) -> Fixture {
    let mut fixture = Fixture::with_rules(rules);
    fixture.open(1, &arena(PlanId(1)));
    for &id in orders {
        let areas = vec![AreaTickets { area: 0, quantity, ticket_type: None }];
        fixture.must(Command::PlaceHold(PlaceHold { areas, ..empty_hold(id, ShowtimeId(1), PlanId(1)) }));
        fixture.must(sell(id, id));
    }
    fixture
}

/// Writes and reads all records as a snapshot does, after `change` has edited them.
fn reloaded(state: &State, change: impl Fn(&mut Record)) -> State {
    let mut loader = Loader::new();
    state.records(&mut |key, mut record| {
        change(&mut record);
        loader.put(key, decode(&encode(&record).0)).unwrap();
    });
    loader.finish().unwrap()
}

fn reference(state: &State, order: u128) -> String {
    state.booking_reference(OrderId(order)).unwrap().to_string()
}

fn found(state: &State, organization: OrganizationId, typed: &str) -> Vec<u128> {
    state.orders_by_reference(organization, typed.parse().unwrap()).map(|order| order.id.0).collect()
}

#[test]
fn the_computation_never_changes() {
    let reference = BookingReference::derive(OrderId(1), 0);
    assert_eq!(reference.to_string(), "P6JC-JWT3");
    assert_eq!([0, 1].map(|id| reference.ticket_number(TicketId(id)).to_string()), ["P6JC-JWT3-WT3", "P6JC-JWT3-JN8"]);
}

#[test]
fn a_new_order_avoids_a_used_reference_and_keeps_its_own_after_a_snapshot() {
    let fixture = with_orders(RULES_VERSION, &COLLIDING, 1);
    for state in [&fixture.state, &reloaded(&fixture.state, |_| {})] {
        assert_eq!(COLLIDING.map(|id| reference(state, id)), [SHARED, "XCJV-DQ75"]);
        assert_eq!([SHARED, "XCJV-DQ75"].map(|typed| found(state, SHOP, typed)), COLLIDING.map(|id| vec![id]));
        assert_eq!(COLLIDING.map(|id| *state.order(OrderId(id)).unwrap().reference_attempt), [None, Some(1)]);
        assert_eq!(invariants::check(state), Vec::<String>::new());
    }
}

#[test]
fn orders_that_collide_under_older_rules_get_different_references_after_the_upgrade() {
    let mut fixture = with_orders(rules_version::BOOKING_REFERENCES - 1, &COLLIDING, 1);
    assert!(COLLIDING.iter().all(|id| fixture.state.order(OrderId(*id)).unwrap().reference_attempt.is_none()));
    fixture.must(Command::Tick);
    assert_eq!(found(&fixture.state, SHOP, SHARED), COLLIDING, "older rules change nothing");
    fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    fixture.must(Command::Tick);
    for state in [&fixture.state, &reloaded(&fixture.state, |_| {})] {
        assert_eq!([SHARED, "XCJV-DQ75"].map(|typed| found(state, SHOP, typed)), COLLIDING.map(|id| vec![id]));
        assert_eq!(invariants::check(state), Vec::<String>::new());
    }
}

#[test]
fn the_invariants_notice_a_reference_that_was_given_twice() {
    let fixture = with_orders(RULES_VERSION, &COLLIDING, 1);
    let state = reloaded(&fixture.state, |record| {
        if let Record::Order(order) = record {
            std::sync::Arc::make_mut(order).reference_attempt = Added(Some(0));
        }
    });
    let broken = invariants::check(&state);
    assert!(broken.iter().any(|text| text.contains("the booking reference of another order")), "{broken:?}");
}

#[test]
fn another_organization_finds_neither_order_nor_ticket() {
    let mut fixture = with_orders(RULES_VERSION, &[1], 1);
    let other = OrganizationId(2);
    fixture.must(Command::CreateOrganization(CreateOrganization { id: other, name: "Other".into() }));
    let order = fixture.state.order(OrderId(1)).unwrap();
    assert!(found(&fixture.state, other, "P6JC-JWT3").is_empty());
    assert_eq!(fixture.state.ticket_by_number(other, order.ticket_number(order.tickets[0].id)), None);
}

#[test]
fn a_ticket_is_found_by_its_number_also_after_it_was_reissued() {
    let mut fixture = with_orders(RULES_VERSION, &[1], 10);
    let before = fixture.state.order(OrderId(1)).unwrap().clone();
    fixture.must(Command::ReissueTickets(ReissueTickets { organization: SHOP, order: before.id, tickets: Vec::new() }));
    for ticket in &before.tickets {
        let number = TicketNumber::parse(&before.ticket_number(ticket.id).to_string()).unwrap();
        assert_eq!(fixture.state.ticket_by_number(SHOP, number), Some(ticket.id));
    }
}

#[test]
fn the_tickets_of_the_largest_order_have_different_numbers() {
    let reference = BookingReference::derive(OrderId(1), 0);
    let ids = (0..10_000).map(|nth| TicketId((7 << 100) + nth));
    assert_eq!(ids.map(|id| reference.ticket_number(id)).collect::<BTreeSet<_>>().len(), 10_000);
}

#[test]
fn a_reference_is_read_however_it_is_typed() {
    let read = |typed: &str| typed.parse::<BookingReference>().ok().map(|reference| reference.to_string());
    for typed in [
        "K7TM-4QXP",
        "k7tm4qxp",
        " k7tm 4qxp\n",
        "K 7 T M – 4 Q X P",
        "K7TM\u{2011}4QXP",
        "K7TM\u{2212}4QXP",
        "#K7TM\u{200b}4QXP.",
        "Ｋ７ＴＭ－４ｑｘｐ",
        "Ｋ７ＴＭー４ＱＸＰ",
        "k7tm-4qxp-h3d",
    ] {
        assert_eq!(read(typed).as_deref(), Some("K7TM-4QXP"), "{typed}");
    }
    assert_eq!(read("bgsu-z234").as_deref(), Some("865V-2234"), "letters that were misread");
    for typed in ["", "-", "K7TM", "K7TM-4QX", "K7TM-4QXPH", "K7TM-4QXP-H3DD", "K7TM-4QX0", "K7TM-4QXÜ", "Ada Lovelace"]
    {
        assert_eq!(read(typed), None, "{typed}");
    }
    assert_eq!(TicketNumber::parse("K7TM-4QXP"), None, "a reference names no ticket");
}
