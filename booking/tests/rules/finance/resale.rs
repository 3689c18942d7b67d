//! Returning a ticket for resale, taking it back, and being repaid.

use std::sync::Arc;

use booking::Added;
use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::TicketType;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{AreaTickets, BlockPlaces, LeaveWaitlist, Pay, PlaceHold, RefundShowtime, SetResale};
use booking::command::{ExchangeTickets, PayRest, Reseat, SeatType};
use booking::finance::books::tenders::Method;
use booking::finance::refunds::choice::ChoiceDefault;
use booking::ids::{BlockId, EntryId, HoldId, PlanId, TicketId, VenueId};
use booking::ids::{OrderId, ShowtimeId};
use booking::messages::MessageKind;
use booking::selling::orders::TicketPlace;
use booking::selling::orders::{Order, OrderState};
use booking::selling::waitlist::EntryState;
use booking::{Payload, Position, Rejection};

use crate::box_office::{BoxOffice, PLAN, SHOW, TICKET_PRICE, all_by};
use crate::fixture;
use crate::fixture::{AreaSpec, EXCHANGE_RULE, SHOP, archived_twin, empty_hold, place_hold, plan, staff_terms};
use crate::selling::exchanges::{FRIDAY, valid};
use crate::selling::waitlist;

impl BoxOffice {
    pub(crate) fn block_the_rest(&mut self) {
        let seats = (0..600).filter(|seat| self.fixture.state.inventory(SHOW).unwrap().is_free(*seat)).collect();
        let block = BlockPlaces {
            id: BlockId(1),
            organization: SHOP,
            showtime: SHOW,
            plan: PLAN,
            seats,
            areas: Vec::new(),
            reason: "Agent".into(),
            release_minutes_before: Added(None),
        };
        self.apply(block.into_command()).unwrap();
    }

    pub(crate) fn set_resale(&mut self, ticket: TicketId, is_returned: bool) -> Result<Arc<Order>, Rejection> {
        self.apply_for_order(
            SetResale { organization: None, ticket, is_returned, more_tickets: Added(None) }.into_command(),
        )
    }
}

impl BoxOffice {
    fn return_all(&mut self, tickets: &[TicketId]) -> Result<Arc<Order>, Rejection> {
        let (ticket, more_tickets) = (tickets[0], Added(Some(tickets[1..].into())));
        self.apply_for_order(
            SetResale { organization: Some(SHOP), ticket, is_returned: true, more_tickets }.into_command(),
        )
    }

    /// Exchanges tickets for these seats, as their buyer.
    fn exchange_for(&mut self, order: OrderId, tickets: &[TicketId], seats: &[u32]) -> Result<Arc<Order>, Rejection> {
        let hold = self.next_id();
        self.apply(place_hold(hold, SHOW, PLAN, seats))?;
        let request = fixture::exchange(self.next_id(), order, tickets.into(), vec![HoldId(hold)]);
        self.exchange(request)
    }

    /// Opens a showtime with one area.
    fn with_floor(capacity: u32) -> Self {
        let mut office = Self::new();
        office
            .fixture
            .open(GIG.0, &plan(FLOOR, SHOP, VenueId(1), &[], &[AreaSpec { id: "floor", category: "c", capacity }]));
        office
    }

    fn hold_floor(&mut self, ticket_type: Option<&str>) -> Result<HoldId, Rejection> {
        let (id, areas) =
            (self.next_id(), vec![AreaTickets { area: 0, quantity: 1, ticket_type: ticket_type.map(Box::from) }]);
        self.apply(PlaceHold { areas, ..empty_hold(id, GIG, FLOOR) }.into_command()).map(|_| HoldId(id))
    }

    fn sell_floor(&mut self) -> Arc<Order> {
        let hold = self.hold_floor(None).unwrap();
        self.place_order(vec![hold], Pay::Cash).unwrap()
    }

    fn require_same_price(&mut self, showtime: ShowtimeId) {
        self.change_event(|event| *event.resale_same_price = Some(()));
        self.reprice(showtime, |prices| {
            let named = |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
            prices.tiers[0].types = vec![named("adult", 4_500), named("child", 2_000)];
        });
    }
}

const GIG: ShowtimeId = ShowtimeId(3);
const FLOOR: PlanId = PlanId(2);

fn sold_out() -> (BoxOffice, Arc<Order>, [TicketId; 2]) {
    let mut office = BoxOffice::new();
    let order = office.bought_online(2);
    let tickets = [0, 1].map(|nth| order.tickets[nth].id);
    assert_eq!(office.set_resale(tickets[0], true), Err(Violation::ResaleNotOffered.into()));
    office.change_event(|event| *event.resale = Some(()));
    assert_eq!(office.set_resale(tickets[0], true), Err(Conflict::NotSoldOut.into()));
    office.block_the_rest();
    (office, order, tickets)
}

#[test]
fn the_seller_is_repaid_once_when_the_waitlist_buys() {
    let (mut office, order, [ticket, _]) = sold_out();
    waitlist::join(&mut office.fixture, 1, SHOW, waitlist::preferences(1));
    let returned = office.set_resale(ticket, true).unwrap();
    assert!(!returned.tickets[0].is_valid() && returned.refunds.is_empty());
    let EntryState::Offered(hold) = office.fixture.state.entry(EntryId(1)).unwrap().state else { panic!() };
    let next = office.place_order(vec![hold], Pay::Cash).unwrap();
    assert_eq!((next.total.amount, office.latest(order.id).refunded_amount()), (TICKET_PRICE, 4_500));
    assert_eq!(office.set_resale(ticket, false), Err(Conflict::NotReturned.into()));
    office.refund(&next, &[], false).unwrap();
    office.bought_online(1);
    assert_eq!(office.latest(order.id).refunds.len(), 1);
}

#[test]
fn a_ticket_comes_back_at_once_or_when_the_offer_ends() {
    let (mut office, order, tickets) = sold_out();
    for ticket in tickets {
        office.set_resale(ticket, true).expect("a returned seat does not end the sell-out");
    }
    let at = Position { index: office.fixture.index + 1, offset: 0 };
    office.fixture.index = at.index;
    archived_twin::send_messages(&mut office.fixture.state, at);
    assert!(office.set_resale(tickets[1], false).unwrap().tickets[1].is_valid());
    let waiting = office.fixture.state.messages_of_order(order.id).filter(|message| message.is_waiting());
    assert_eq!(waiting.map(|message| message.kind.clone()).collect::<Vec<_>>(), [MessageKind::Tickets(order.id)]);
    office.set_resale(tickets[0], false).unwrap();
    for id in [1, 2] {
        waitlist::join(&mut office.fixture, id, SHOW, waitlist::preferences(1));
    }
    office.set_resale(tickets[0], true).unwrap();
    assert!(!office.set_resale(tickets[0], false).unwrap().tickets[0].is_valid());
    office.apply(LeaveWaitlist { id: EntryId(1), organization: None }.into_command()).unwrap();
    assert_eq!(office.latest(order.id).tickets, order.tickets);
}

#[test]
fn a_cancellation_also_refunds_unsold_returns() {
    let (mut office, order, [ticket, _]) = sold_out();
    office.set_resale(ticket, true).unwrap();
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    office
        .apply(
            RefundShowtime { organization: SHOP, showtime: SHOW, keeps_fees: false, reason: "".into() }.into_command(),
        )
        .unwrap();
    office.advance(1);
    let order = office.latest(order.id);
    assert_eq!((order.state, order.refunded_amount()), (OrderState::Refunded, 2 * TICKET_PRICE));
}

#[test]
fn in_an_area_the_earliest_return_is_repaid_first() {
    let mut office = BoxOffice::with_floor(3);
    office.change_event(|event| *event.resale = Some(()));
    let orders = [(); 3].map(|()| office.sell_floor());
    for (nth, is_returned) in [(2, true), (1, true), (0, true), (2, false)] {
        office.set_resale(orders[nth].tickets[0].id, is_returned).unwrap();
    }
    office.sell_floor();
    assert_eq!(orders.map(|order| office.latest(order.id).refunded_amount()), [0, 4_500, 0]);
}

#[test]
fn sellers_get_their_tickets_back_when_a_choice_is_offered() {
    let (mut office, order, tickets) = sold_out();
    for ticket in tickets {
        office.set_resale(ticket, true).unwrap();
    }
    crate::catalogue::choice::call_off(&mut office, ShowtimeState::Cancelled, ChoiceDefault::Credit).unwrap();
    assert_eq!(office.refund_by_buyer(order.id).unwrap().refunded_amount(), 2 * TICKET_PRICE);
}

#[test]
fn moving_onto_returned_seats_passes_the_returns_on_and_repays_nobody() {
    for by_staff in [false, true] {
        let mut office = BoxOffice::new();
        office.change_event(|event| (event.refunds, *event.exchanges) = (None, Some(EXCHANGE_RULE)));
        let order = office.bought_online(4);
        let tickets = valid(&order);
        office.return_all(&tickets[..2]).unwrap();
        if by_staff {
            let moves = vec![(tickets[2], TicketPlace::Seat(0)), (tickets[3], TicketPlace::Seat(1))];
            let reseat = Reseat { organization: SHOP, showtime: SHOW, plan: PLAN, moves, allow_blocked: false };
            office.apply(reseat.into_command()).unwrap();
        } else {
            office.exchange_for(order.id, &tickets[2..], &[0, 1]).unwrap();
        }
        let moved = office.latest(order.id);
        assert_eq!(
            (moved.refunded_amount(), [0, 1].map(|nth| moved.tickets[nth].place)),
            (0, [2, 3].map(TicketPlace::Seat))
        );
        office.bought_online(1);
        assert_eq!(office.latest(order.id).refunded_amount(), 4_500);
        assert!(office.set_resale(tickets[1], false).unwrap().tickets[1].is_valid());
    }
}

#[test]
fn exchanges_within_an_area_repay_no_return() {
    let mut office = BoxOffice::with_floor(4);
    let orders = [(); 4].map(|()| office.sell_floor());
    for order in &orders[1..] {
        office.return_all(&valid(order)).unwrap();
    }
    for _ in 0..3 {
        let (tickets, hold) = (valid(&office.latest(orders[0].id)), office.hold_floor(None).unwrap());
        let request = fixture::exchange(office.next_id(), orders[0].id, tickets, vec![hold]);
        office.exchange(ExchangeTickets { staff: Some(staff_terms()), ..request }).unwrap();
    }
    assert_eq!(orders.map(|order| office.latest(order.id).refunded_amount()), [0; 4]);
}

#[test]
fn a_buyer_cannot_repay_their_own_return_from_another_date() {
    let mut office = BoxOffice::new();
    office.change_event(|event| *event.exchanges = Some(EXCHANGE_RULE));
    let (first, friday) = (office.bought_online(1), office.hold(FRIDAY, 1));
    let second = office.place_order(vec![friday], Pay::Cash).unwrap();
    office.return_all(&valid(&first)).unwrap();
    assert_eq!(office.exchange_for(second.id, &valid(&second), &[0]), Err(Conflict::OwnReturn.into()));
}

#[test]
fn tickets_returned_together_go_to_the_first_party_with_one_message() {
    let mut office = BoxOffice::new();
    let order = office.bought_online(5);
    office.block_the_rest();
    for (id, quantity) in [(1, 4), (2, 2)] {
        waitlist::join(&mut office.fixture, id, SHOW, waitlist::preferences(quantity));
    }
    let tickets = valid(&order);
    office.refund(&order, &[4], false).unwrap();
    assert_eq!(office.return_all(&tickets), Err(Conflict::TicketRefunded.into()));
    assert_eq!(valid(&office.latest(order.id)).len(), 4, "none is returned unless all can be");
    office.return_all(&tickets[..4]).unwrap();
    assert_eq!(
        (waitlist::offered(&office.fixture, 1).len(), waitlist::entry_state(&office.fixture, 2)),
        (4, EntryState::Waiting)
    );
    assert_eq!(office.messages(order.id).iter().filter(|kind| matches!(kind, MessageKind::Resale(_))).count(), 1);
}

#[test]
fn the_house_can_require_that_a_returned_seat_sells_for_as_much_or_at_the_full_price() {
    let mut office = BoxOffice::new();
    office.require_same_price(SHOW);
    let order = office.bought_online(2);
    let tickets = valid(&order);
    office.return_all(&tickets).unwrap();
    let types = vec![SeatType { seat: 0, ticket_type: "child".into() }];
    let as_child = PlaceHold { seats: vec![0], types, ..empty_hold(office.next_id(), SHOW, PLAN) };
    assert_eq!(office.apply(as_child.into_command()), Err(Conflict::ResalePrice.into()));
    let hold = office.hold(SHOW, 1);
    assert_eq!(office.place_order(vec![hold], Pay::Comp), Err(Conflict::ResalePrice.into()));
    office.place_order(vec![hold], Pay::Cash).unwrap();
    office.reprice(SHOW, |prices| prices.tiers[0].types[0].price = 4_000);
    office.bought_online(1);
    assert_eq!(office.latest(order.id).refunded_amount(), 2 * 4_500);
}

#[test]
fn a_cheap_order_from_before_a_return_does_not_repay_it() {
    let mut office = BoxOffice::with_floor(2);
    office.require_same_price(GIG);
    let (seller, hold, pay) = (office.sell_floor(), office.hold_floor(Some("child")).unwrap(), office.pay_online());
    let child = office.place_order(vec![hold], pay).unwrap();
    office.return_all(&valid(&seller)).unwrap();
    office.capture(child.id, child.total.amount).unwrap();
    assert_eq!(office.latest(seller.id).refunded_amount(), 0);
    office.sell_floor();
    assert_eq!(office.latest(seller.id).refunded_amount(), 4_500);
}

#[test]
fn a_choice_ends_the_offer_of_a_returned_seat_so_that_its_seller_can_choose() {
    let (mut office, order, [ticket, _]) = sold_out();
    waitlist::join(&mut office.fixture, 1, SHOW, waitlist::preferences(1));
    office.set_resale(ticket, true).unwrap();
    crate::catalogue::choice::call_off(&mut office, ShowtimeState::Cancelled, ChoiceDefault::Credit).unwrap();
    assert_eq!(
        (valid(&office.latest(order.id)).len(), waitlist::entry_state(&office.fixture, 1)),
        (2, EntryState::Waiting)
    );
}

#[test]
fn nobody_turns_credit_into_money_by_buying_their_own_return() {
    let mut office = BoxOffice::new();
    office.change_event(|event| *event.resale = Some(()));
    office.sell_gift("PRESENT", TICKET_PRICE, all_by(Method::Cash)).unwrap();
    let order = office.bought_online(1);
    office.block_the_rest();
    office.set_resale(order.tickets[0].id, true).unwrap();
    assert_eq!(office.buy_with(1, &["PRESENT"], PayRest::Nothing), Err(Conflict::OwnReturn.into()));
}
