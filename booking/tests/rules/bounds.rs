//! Bounds on time and memory: expiring many holds at once, and sharing memory between versions of a record.

use std::sync::Arc;

use booking::ids::{OrderId, PlanId};
use booking::integrations::change_feed::{FeedPosition, Object};
use booking::limits::EXPIRED_PER_TICK_MAX;
use booking::selling::inventory::PlaceState;
use booking::state::invariants;
use booking::store::shared::Shared;
use booking::{Change, Command, Idempotency, Loader, RULES_VERSION, Reply};

use crate::added_fields::{decode, encode};
use crate::fixture::{Fixture, arena, place_hold, sell};

const PLAN: PlanId = PlanId(1);

#[test]
fn a_tick_expires_a_bounded_number_and_says_that_more_is_due() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    let holds = EXPIRED_PER_TICK_MAX as u32 * 2 + 500;
    for n in 0..holds {
        fixture.must(place_hold(u128::from(n), showtime, PLAN, &[2 * n, 2 * n + 1]));
    }
    fixture.now_ms += 300_000;
    let mut expired = Vec::new();
    loop {
        let applied = fixture.must(Command::Tick);
        expired.push(applied.changes.iter().filter(|c| matches!(c, Change::HoldExpired(_))).count());
        if applied.reply == Ok(Reply::Ticked { more: false }) {
            break;
        }
    }
    assert_eq!(expired, [1_000, 1_000, 500]);
    assert_eq!(fixture.state.inventory(showtime).unwrap().total().get(PlaceState::Held), 0);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn a_command_never_sees_a_hold_that_is_due() {
    let mut fixture = Fixture::new();
    let showtime = fixture.open(10, &arena(PLAN));
    for n in 0..3_000_u32 {
        fixture.must(place_hold(u128::from(n), showtime, PLAN, &[2 * n, 2 * n + 1]));
    }
    fixture.must(sell(1, 7));
    fixture.now_ms += 300_000;
    let applied = fixture.must(place_hold(9_999, showtime, PLAN, &[0, 1]));
    assert_eq!(applied.changes.iter().filter(|c| matches!(c, Change::HoldExpired(_))).count(), 2_999);
    let total = fixture.state.inventory(showtime).unwrap().total();
    assert_eq!((total.get(PlaceState::Held), total.get(PlaceState::Sold)), (2, 2));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn versions_of_a_hold_and_an_order_share_their_memory_after_a_restart_too() {
    let mut fixture = Fixture::new();
    fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    let showtime = fixture.open(10, &arena(PLAN));
    let idempotency = |key| Some(Idempotency { key, fingerprint: 6, minted: false });
    let Command::PlaceOrder(mut order) = sell(3, 1) else { panic!("it is an order") };
    order.buyer.name = "Ada".into();
    let commands = [place_hold(1, showtime, PLAN, &[1, 2]), Command::PlaceOrder(order)];
    let check = |fixture: &mut Fixture, replayed: bool| {
        let applied = [0, 1].map(|n| fixture.apply(commands[n].clone(), idempotency(n as u128)));
        assert!(applied.iter().all(|one| one.replayed == replayed));
        let replies = applied.map(|one| one.reply);
        let [Ok(Reply::Hold(active)), Ok(Reply::Order(sold))] = replies else { panic!("{replies:?}") };
        let (hold, order) = (fixture.state.hold(active.id).unwrap(), fixture.state.order(OrderId(3)).unwrap());
        assert!(Arc::ptr_eq(&sold, order));
        assert!(
            active != *hold && is_same(&active.places, &hold.places) && is_same(&hold.places, &order.parts[0].places)
        );

        let feed = fixture.state.change_events(order.organization, FeedPosition::default());
        let in_feed: Vec<_> = feed
            .filter_map(|(_, change)| if let Object::Order(order) = &change.object { Some(order) } else { None })
            .collect();
        let [placed, paid] = in_feed[..] else { panic!("{in_feed:?}") };
        assert!(Arc::ptr_eq(placed, paid) && paid.buyer.name.is_empty());
        assert!(is_same(&paid.tickets, &order.tickets) && is_same(&paid.history, &order.history));
        assert!(is_same(&paid.parts[0].places, &hold.places));
        assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    };
    check(&mut fixture, false);
    restart(&mut fixture);
    check(&mut fixture, true);
}

#[test]
fn showtimes_share_equal_prices_after_a_restart_too() {
    let mut fixture = Fixture::new();
    let ids = [fixture.open(10, &arena(PLAN)), fixture.open(11, &arena(PLAN))];
    let are_shared = |fixture: &Fixture| {
        let [first, second] = ids.map(|id| &fixture.state.showtime(id).unwrap().details.prices);
        Arc::ptr_eq(first, second)
    };
    assert!(are_shared(&fixture));
    restart(&mut fixture);
    assert!(are_shared(&fixture));
}

/// Replaces the state with one that is loaded from its records.
pub(crate) fn restart(fixture: &mut Fixture) {
    let mut loader = Loader::new();
    fixture.state.records_by_age(&mut |key, record| {
        // Serialize each record, as when loading from disk, so that nothing is shared any more.
        loader.put(key, decode(&encode(&record).0)).unwrap();
    });
    let digest = fixture.state.digest();
    fixture.state = loader.finish().unwrap();
    assert_eq!(fixture.state.digest(), digest);
}

#[test]
fn an_idempotency_record_fits_two_cache_lines() {
    // The 16 bytes are the reference counts of the record's `Arc`. The size matters because a node keeps up to two
    // million of these records.
    assert!(size_of::<booking::command::idempotency::IdempotencyRecord>() + 16 <= 128);
}

#[test]
fn the_tickets_and_history_of_a_sale_of_two_seats_stay_small() {
    use booking::selling::orders::{OrderStep, Ticket};
    // With their reference counts they just fit these sizes of the allocator.
    assert!(2 * size_of::<Ticket>() + 16 <= 160);
    assert!(2 * size_of::<(u64, booking::Actor, OrderStep)>() + 16 <= 128);
}

fn is_same<T: ?Sized>(one: &Shared<T>, other: &Shared<T>) -> bool {
    std::ptr::eq(&raw const **one, &raw const **other)
}
