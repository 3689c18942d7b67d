//! Places that a voucher's bearer had out of a block, once their tickets are given back.

use booking::command::{AreaQuantity, AreaTickets, BlockPlaces, CreateVouchers, PlaceHold, RefundOrder, Reseat};
use booking::ids::{BlockId, OrderId, PlanId, RefundId, ShowtimeId, VenueId, VoucherId};
use booking::inventory::PlaceState;
use booking::orders::TicketPlace;
use booking::vouchers::{VoucherDetails, VoucherScope};
use booking::{Added, Command, RULES_VERSION, invariants};

use super::house::{AreaOf, House, RowOf, SHOP, hold_of, plan, sell};

const PLAN: PlanId = PlanId(1);
const AREA_BLOCKED: u32 = 2;

/// A house where seats 0 to 2 and two standing places are blocked for the bearer of FRIENDS, who has bought all of it but seat 2.
fn sold_to_friends(rules: u32) -> (House, ShowtimeId) {
    let rows = [RowOf { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
    let areas = [AreaOf { id: "floor", category: "c", capacity: 5 }];
    let mut house = House::new_under(rules);
    let showtime = house.open(1, &plan(PLAN, (SHOP, VenueId(1)), &rows, &areas));
    let areas = vec![AreaQuantity { area: 0, quantity: AREA_BLOCKED }];
    house.must(Command::BlockPlaces(BlockPlaces {
        id: BlockId(1),
        organization: SHOP,
        showtime,
        plan: PLAN,
        seats: vec![0, 1, 2],
        areas,
        reason: "friends".into(),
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
    house.must(Command::CreateVouchers(create.into()));
    let voucher = Some("FRIENDS".into());
    let areas = vec![AreaTickets { area: 0, quantity: AREA_BLOCKED, ticket_type: None }];
    house.must(Command::PlaceHold(PlaceHold { seats: vec![0, 1], areas, voucher, ..hold_of(1, showtime, PLAN) }));
    house.must(sell(1, 1));
    (house, showtime)
}

fn give_back(house: &mut House, nth: u128, tickets: &[TicketPlace]) {
    let order = house.state.order(OrderId(1)).unwrap().clone();
    let of = |place: &TicketPlace| order.tickets.iter().find(|t| t.place == *place && t.is_valid()).unwrap().id;
    let refund = RefundOrder {
        id: RefundId(nth),
        order: order.id,
        organization: Some(SHOP),
        tickets: tickets.iter().map(of).collect(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
    };
    house.must(Command::RefundOrder(refund.into()));
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

fn seats(house: &House, showtime: ShowtimeId) -> [PlaceState; 4] {
    let inventory = house.state.inventory(showtime).unwrap();
    [0, 1, 2, 3].map(|seat| inventory.seat(seat).unwrap().state())
}

#[test]
fn what_a_voucher_had_out_of_a_block_goes_back_there() {
    use PlaceState::{Blocked, Free, Sold};
    let (mut house, showtime) = sold_to_friends(RULES_VERSION);
    assert_eq!(seats(&house, showtime), [Sold, Sold, Blocked, Free]);
    give_back(&mut house, 1, &[TicketPlace::Seat(0), TicketPlace::Area(0)]);
    assert_eq!(seats(&house, showtime), [Blocked, Sold, Blocked, Free]);
    let block = house.state.block(BlockId(1)).unwrap();
    assert_eq!((block.seats.len(), block.areas[0].quantity), (2, 1));
    // All of it: the code can be used again, for the same places.
    give_back(&mut house, 2, &[]);
    assert_eq!(seats(&house, showtime), [Blocked, Blocked, Blocked, Free]);
    let voucher = Some("FRIENDS".into());
    house.must(Command::PlaceHold(PlaceHold { seats: vec![0, 1, 2], voucher, ..hold_of(2, showtime, PLAN) }));
}

#[test]
fn a_seat_whose_ticket_staff_moved_is_free_for_all() {
    use PlaceState::{Blocked, Free, Sold};
    let (mut house, showtime) = sold_to_friends(RULES_VERSION);
    let ticket =
        house.state.order(OrderId(1)).unwrap().tickets.iter().find(|t| t.place == TicketPlace::Seat(0)).unwrap().id;
    let moves = vec![(ticket, TicketPlace::Seat(3))];
    let reseat = Reseat { organization: SHOP, showtime, plan: PLAN, moves, opens_blocks: false };
    house.must(Command::Reseat(reseat.into()));
    assert_eq!(seats(&house, showtime), [Free, Sold, Blocked, Sold]);
    give_back(&mut house, 1, &[]);
    assert_eq!(seats(&house, showtime), [Free, Blocked, Blocked, Free]);
}

#[test]
fn under_the_first_rules_it_is_free_for_all() {
    use PlaceState::{Blocked, Free};
    let (mut house, showtime) = sold_to_friends(1);
    // What was sold by then stays as it was recorded.
    house.must(Command::RaiseRulesVersion(RULES_VERSION));
    give_back(&mut house, 1, &[]);
    assert_eq!(seats(&house, showtime), [Free, Free, Blocked, Free]);
}
