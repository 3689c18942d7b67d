//! What happens to blocked places that were bought with a voucher when their tickets are refunded.

use booking::command::{AreaQuantity, AreaTickets, BlockPlaces, CreateVouchers, PlaceHold, RefundOrder, Reseat};
use booking::ids::{BlockId, OrderId, PlanId, RefundId, ShowtimeId, VenueId, VoucherId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::TicketPlace;
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::state::invariants;
use booking::{Added, Command, RULES_VERSION};

use crate::fixture::{AreaSpec, Fixture, RowSpec, SHOP, empty_hold, plan, sell};

const PLAN: PlanId = PlanId(1);
const AREA_BLOCKED: u32 = 2;

/// A fixture in which seats 0 to 2 and two standing places are blocked for the voucher FRIENDS, whose holder has bought
/// all of them except seat 2.
fn sold_to_friends(rules: u32) -> (Fixture, ShowtimeId) {
    let rows = [RowSpec { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
    let areas = [AreaSpec { id: "floor", category: "c", capacity: 5 }];
    let mut fixture = Fixture::with_rules(rules);
    let showtime = fixture.open(1, &plan(PLAN, SHOP, VenueId(1), &rows, &areas));
    let areas = vec![AreaQuantity { area: 0, quantity: AREA_BLOCKED }];
    fixture.must(Command::BlockPlaces(BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime,
        plan: PLAN,
        seats: vec![0, 1, 2],
        areas,
        reason: "friends".into(),
        release_minutes_before: Added(None),
    }));
    let details = VoucherDetails {
        note: "".into(),
        discount: None,
        scope: VoucherScope::default(),
        unlocks: false,
        block: Some(BlockId(1)),
        max_uses: Some(1),
        max_uses_per_buyer: None,
        max_tickets: None,
        from_ms: None,
        until_ms: None,
    };
    let codes = vec!["FRIENDS".into()];
    let create = CreateVouchers { first: VoucherId(1), organization: SHOP, codes, details: details.into() };
    fixture.must(Command::CreateVouchers(create.into()));
    let voucher = Some("FRIENDS".into());
    let areas = vec![AreaTickets { area: 0, quantity: AREA_BLOCKED, ticket_type: None }];
    fixture.must(Command::PlaceHold(PlaceHold { seats: vec![0, 1], areas, voucher, ..empty_hold(1, showtime, PLAN) }));
    fixture.must(sell(1, 1));
    (fixture, showtime)
}

fn refund_tickets(fixture: &mut Fixture, nth: u128, tickets: &[TicketPlace]) {
    let order = fixture.state.order(OrderId(1)).unwrap().clone();
    let ticket_at = |place: &TicketPlace| order.tickets.iter().find(|t| t.place == *place && t.is_valid()).unwrap().id;
    let refund = RefundOrder {
        id: RefundId(nth),
        order: order.id,
        organization: Some(SHOP),
        tickets: tickets.iter().map(ticket_at).collect(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    };
    fixture.must(Command::RefundOrder(refund.into()));
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

fn seats(fixture: &Fixture, showtime: ShowtimeId) -> [PlaceState; 4] {
    let inventory = fixture.state.inventory(showtime).unwrap();
    [0, 1, 2, 3].map(|seat| inventory.seat(seat).unwrap().state())
}

#[test]
fn refunded_places_return_to_the_vouchers_block() {
    use PlaceState::{Blocked, Free, Sold};
    let (mut fixture, showtime) = sold_to_friends(RULES_VERSION);
    assert_eq!(seats(&fixture, showtime), [Sold, Sold, Blocked, Free]);
    refund_tickets(&mut fixture, 1, &[TicketPlace::Seat(0), TicketPlace::Area(0)]);
    assert_eq!(seats(&fixture, showtime), [Blocked, Sold, Blocked, Free]);
    let block = fixture.state.block(BlockId(1)).unwrap();
    assert_eq!((block.seats.len(), block.areas[0].quantity), (2, 1));
    // After a full refund the code can be used again, for the same places.
    refund_tickets(&mut fixture, 2, &[]);
    assert_eq!(seats(&fixture, showtime), [Blocked, Blocked, Blocked, Free]);
    let voucher = Some("FRIENDS".into());
    fixture.must(Command::PlaceHold(PlaceHold { seats: vec![0, 1, 2], voucher, ..empty_hold(2, showtime, PLAN) }));
}

#[test]
fn seat_vacated_by_reseating_goes_on_public_sale() {
    use PlaceState::{Blocked, Free, Sold};
    let (mut fixture, showtime) = sold_to_friends(RULES_VERSION);
    let ticket =
        fixture.state.order(OrderId(1)).unwrap().tickets.iter().find(|t| t.place == TicketPlace::Seat(0)).unwrap().id;
    let moves = vec![(ticket, TicketPlace::Seat(3))];
    let reseat = Reseat { organization: SHOP, showtime, plan: PLAN, moves, allow_blocked: false };
    fixture.must(Command::Reseat(reseat.into()));
    assert_eq!(seats(&fixture, showtime), [Free, Sold, Blocked, Sold]);
    refund_tickets(&mut fixture, 1, &[]);
    assert_eq!(seats(&fixture, showtime), [Free, Blocked, Blocked, Free]);
}

#[test]
fn seats_sold_under_the_first_rules_go_on_public_sale_when_refunded() {
    use PlaceState::{Blocked, Free};
    let (mut fixture, showtime) = sold_to_friends(1);
    // Raising the rules version does not affect earlier sales.
    fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    refund_tickets(&mut fixture, 1, &[]);
    assert_eq!(seats(&fixture, showtime), [Free, Free, Blocked, Free]);
}
