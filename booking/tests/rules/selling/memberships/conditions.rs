//! A member's benefit lasts only as long as its condition. A ticket costs 45.00, with a fee of 2.53.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::plans::attribute::WHEELCHAIR;
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Per, TicketType};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{ExchangeTickets, NewLines, NewMembership, PlaceHold, PlaceOrder, SeatType, SetResale};
use booking::finance::refunds::choice::ChoiceDefault;
use booking::ids::{HoldId, MembershipId, OrderId, PlanId, ShowtimeId, TicketId, VenueId};
use booking::selling::memberships::MembershipState;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::memberships::schemes::Benefits;
use booking::selling::orders::{Order, Ticket, TicketPlace};
use booking::{Actor, Added, Rejection};

use super::{ACCESS, FRIENDS, FRIENDS_TICKET, JOINING, member, person};
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, euros};
use crate::catalogue::choice::call_off;
use crate::finance::bank_transfers::{BY_TRANSFER, bank_credit};
use crate::fixture;
use crate::fixture::{RowSpec, SHOP, empty_hold, plain_order, plan};
use crate::selling::exchanges::{FRIDAY, valid};

/// One row of three seats, of which the first is a wheelchair space. An adult pays 45.00 and a fee of 2.50 there.
const STUDIO: PlanId = PlanId(2);
const STUDIO_DATES: [ShowtimeId; 2] = [ShowtimeId(3), ShowtimeId(4)];
const STUDIO_ADULT: i64 = 4_750;

fn total(order: &Order, ticket: &Ticket) -> i64 {
    ticket.line(order).unwrap().unit_total()
}

/// The free ticket, and then the others.
fn free_first(order: &Order) -> Vec<TicketId> {
    let mut tickets: Vec<_> = order.tickets.iter().filter(|ticket| ticket.is_valid()).collect();
    tickets.sort_by_key(|ticket| total(order, ticket));
    tickets.iter().map(|ticket| ticket.id).collect()
}

impl BoxOffice {
    /// Ada is a member, and has a free companion.
    fn with_access_scheme() -> Self {
        let mut office = Self::with_friends();
        office.set_scheme(ACCESS, |scheme| {
            scheme.benefits = Benefits { tickets_per_showtime: 1, has_free_companion: true, ..Benefits::default() };
        });
        office.grant("ada", ACCESS);
        office.change_event(|event| *event.resale = Some(()));
        let special = [(WHEELCHAIR, vec![1])];
        let row = RowSpec { section: "s", label: "A", seats: 3, category: "c", gap: None, special: &special };
        for date in STUDIO_DATES {
            office.fixture.open(date.0, &plan(STUDIO, SHOP, VenueId(1), &[row], &[]));
            office.reprice(date, |prices| {
                let named =
                    |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
                let companion = TicketType { companion: Added(Some(())), ..named("companion", 1_000) };
                prices.tiers[0].types = vec![named("adult", 4_500), named("infant", 0), companion];
            });
        }
        office
    }

    fn hold_in_studio(&mut self, date: ShowtimeId, seats: &[(u32, &str)], is_member: bool) -> (HoldId, i64) {
        let who = self.known("ada").filter(|_| is_member).map(|ada| member(ada).into());
        let types = seats.iter().map(|&(seat, id)| SeatType { seat, ticket_type: id.into() }).collect();
        let (seats, empty) = (seats.iter().map(|(seat, _)| *seat).collect(), empty_hold(self.next_id(), date, STUDIO));
        self.try_hold(PlaceHold { seats, types, beneficiary: Added(who), ..empty }).unwrap()
    }

    fn book_studio(&mut self) -> Arc<Order> {
        let (hold, _) = self.hold_in_studio(STUDIO_DATES[0], &[(0, "adult"), (1, "adult"), (2, "adult")], true);
        self.order_paid("ada", &[hold], None)
    }

    /// Returns the difference, which stays unpaid.
    fn exchange_for_holds(
        &mut self,
        order: OrderId,
        tickets: &[TicketId],
        holds: Vec<HoldId>,
    ) -> Result<i64, Rejection> {
        let request = fixture::exchange(self.next_id(), order, tickets.into(), holds);
        let request = ExchangeTickets { pay: self.pay_online(), ..request };
        let quote = self.fixture.state.quote_exchange(&request, Actor::Buyer, self.fixture.now_ms)?;
        self.as_buyer(request).map(|_| quote.exchange.amounts.difference())
    }

    fn set_returned(&mut self, tickets: &[TicketId], is_returned: bool) -> Result<(), Rejection> {
        let more_tickets = Added(Some(tickets[1..].into()));
        self.as_buyer(SetResale { organization: None, ticket: tickets[0], is_returned, more_tickets }).map(drop)
    }
}

#[test]
fn a_companion_who_is_left_at_a_date_pays_whichever_ticket_stays() {
    for dates in [[SHOW, FRIDAY], [FRIDAY, SHOW]] {
        let mut office = BoxOffice::with_access_scheme();
        let order = office.book("ada", SHOW, 2);
        let holds = dates.map(|date| office.hold(date, 1)).into();
        assert_eq!(office.exchange_for_holds(order.id, &valid(&order), holds), Ok(TICKET_PRICE));
    }
}

#[test]
fn a_companion_stays_free_if_the_new_seats_are_in_two_holds() {
    let mut office = BoxOffice::with_access_scheme();
    let order = office.book("ada", SHOW, 2);
    let holds = vec![office.hold(FRIDAY, 1), office.hold(FRIDAY, 1)];
    assert_eq!(office.exchange_for_holds(order.id, &valid(&order), holds), Ok(0));
}

#[test]
fn a_choice_promises_the_price_of_a_companion_only_with_a_paid_ticket() {
    let mut office = BoxOffice::with_access_scheme();
    let order = office.book("ada", SHOW, 2);
    office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price = 9_000);
    call_off(&mut office, ShowtimeState::Cancelled, ChoiceDefault::Refund).unwrap();
    let (mut together, alone) = (office.clone(), vec![office.hold(FRIDAY, 1)]);
    assert_eq!(
        office.exchange_for_holds(order.id, &free_first(&order)[..1], alone),
        Ok(TICKET_PRICE),
        "the old date's price"
    );
    let both = vec![together.hold(FRIDAY, 2)];
    assert_eq!(together.exchange_for_holds(order.id, &valid(&order), both), Ok(0));
}

#[test]
fn a_promised_price_does_not_stretch_the_allowance() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    let holds = [SHOW, FRIDAY].map(|date| office.hold_for(ada, date, 2).unwrap().0);
    let order = office.order_paid("ada", &holds, None);
    let holds = vec![office.hold(SHOW, 4)];
    assert_eq!(office.exchange_for_holds(order.id, &valid(&order), holds), Ok(2 * (TICKET_PRICE - FRIENDS_TICKET)));
}

#[test]
fn an_abandoned_exchange_does_not_stretch_the_allowance() {
    let mut office = BoxOffice::with_friends();
    let ada = member(office.grant("ada", FRIENDS));
    let holds = [SHOW, FRIDAY].map(|date| office.hold_for(ada, date, 2).unwrap().0);
    let order = office.order_paid("ada", &holds, None);
    let (tickets, holds) = (valid(&order), vec![office.hold(SHOW, 4)]);
    office.exchange_for_holds(order.id, &tickets, holds).unwrap();
    let holds = vec![office.hold(SHOW, 2)];
    assert_eq!(office.exchange_for_holds(order.id, &tickets[2..], holds), Ok(2 * (TICKET_PRICE - FRIENDS_TICKET)));
}

#[test]
fn a_companion_needs_a_paid_ticket_that_no_other_companion_has() {
    for (seats, expected) in [
        (&[(0, "adult"), (1, "companion")][..], STUDIO_ADULT),
        (&[(0, "adult"), (1, "companion"), (2, "adult")], 2 * STUDIO_ADULT),
        (&[(1, "adult"), (2, "infant")], STUDIO_ADULT),
        (&[(0, "adult"), (1, "adult"), (2, "infant")], STUDIO_ADULT),
    ] {
        let mut office = BoxOffice::with_access_scheme();
        assert_eq!(office.hold_in_studio(STUDIO_DATES[0], seats, true).1, expected, "{seats:?}");
    }
}

#[test]
fn the_wheelchair_space_is_never_the_free_ticket() {
    let free_place = |order: &Order| order.ticket(free_first(order)[0]).unwrap().place;
    let mut office = BoxOffice::with_access_scheme();
    let (hold, _) = office.hold_in_studio(STUDIO_DATES[0], &[(1, "adult"), (2, "adult")], true);
    let order = office.order_paid("ada", &[hold], None);
    // The exchange pairs the paid seat with the same seat, which leaves the space for the free ticket.
    assert_eq!(free_place(&order), TicketPlace::Seat(1));
    let (hold, _) = office.hold_in_studio(STUDIO_DATES[1], &[(0, "adult"), (2, "adult")], false);
    assert_eq!(office.exchange_for_holds(order.id, &valid(&order), vec![hold]), Ok(0));
    assert_eq!(free_place(&office.latest(order.id)), TicketPlace::Seat(2));
    assert_eq!(free_place(&office.book_studio()), TicketPlace::Seat(1));
}

#[test]
fn a_return_leaves_no_companion_alone_after_an_unpaid_exchange() {
    let mut office = BoxOffice::with_access_scheme();
    let order = office.book_studio();
    let tickets = free_first(&order);
    let holds = vec![office.hold(FRIDAY, 1)];
    assert_eq!(office.exchange_for_holds(order.id, &tickets[1..2], holds), Ok(TICKET_PRICE - STUDIO_ADULT));
    assert_eq!(office.set_returned(&tickets[2..], true), Err(Violation::CompanionAlone.into()));
    assert_eq!(office.set_returned(&[tickets[0], tickets[2]], true), Ok(()));
    assert_eq!(office.set_returned(&tickets[..1], false), Err(Violation::CompanionAlone.into()));
}

#[test]
fn a_companion_does_not_come_back_while_somebody_else_holds_the_paid_seat() {
    let mut office = BoxOffice::with_access_scheme();
    let order = office.book_studio();
    let (companion, on_space, beside) = (order.tickets[1].id, order.tickets[0].id, order.tickets[2].id);
    office.set_returned(&valid(&order), true).unwrap();
    office.hold_in_studio(STUDIO_DATES[0], &[(2, "adult")], false);
    assert_eq!(office.set_returned(&[companion, beside], false), Err(Violation::CompanionAlone.into()));
    assert_eq!(office.set_returned(&[companion, on_space], false), Ok(()));
}

#[test]
fn a_ticket_of_the_type_for_companions_has_no_fee_while_it_has_that_type() {
    let mut office = BoxOffice::with_access_scheme();
    let (hold, total) = office.hold_in_studio(STUDIO_DATES[0], &[(0, "adult"), (1, "companion")], false);
    assert_eq!(total, STUDIO_ADULT + 1_000);
    let prices = &office.fixture.state.showtime(STUDIO_DATES[0]).unwrap().details.prices;
    assert_eq!(prices.single_ticket_cost(0, 2, office.fixture.now_ms), Some(1_000), "the price list");
    let order = office.order_paid("bea", &[hold], None);
    let ticket_types = vec![(order.tickets[1].id, "adult".into())];
    let request = ExchangeTickets { ticket_types, ..fixture::exchange(office.next_id(), order.id, vec![], vec![]) };
    let quote = office.fixture.state.quote_exchange(&request, Actor::Buyer, office.fixture.now_ms).unwrap();
    assert_eq!(quote.exchange.amounts.difference(), STUDIO_ADULT - 1_000);
}

#[test]
fn a_discount_per_order_is_neither_added_to_a_benefit_nor_lost_to_it() {
    let (two_for_sixty, ten_off) = (Discount::Fixed(euros(6_000)), Discount::Amount(euros(1_000)));
    for (scheme, discount, expected) in [
        (ACCESS, two_for_sixty, TICKET_PRICE),
        (ACCESS, ten_off, TICKET_PRICE - 1_000),
        (FRIENDS, ten_off, FRIENDS_TICKET + TICKET_PRICE - 1_000),
    ] {
        let mut office = BoxOffice::with_access_scheme();
        office.set_scheme(FRIENDS, |scheme| scheme.benefits.tickets_per_showtime = 1);
        office.add_promo_code("CODE", |code| code.discount = Some((discount, Per::Order)));
        let bea = member(office.grant("bea", scheme));
        let (hold, _) = office.hold_for(bea, SHOW, 2).unwrap();
        let at_checkout = office.fixture.state.quote(&[hold], None, Some("CODE"), None).unwrap().total.amount;
        assert_eq!([at_checkout, office.rework(hold, None, Some("CODE")).unwrap()], [expected; 2], "{discount:?}");
        let order = office.order_paid("bea", &[hold], None);
        let holds = vec![office.hold(FRIDAY, 2)];
        assert_eq!(office.exchange_for_holds(order.id, &valid(&order), holds), Ok(0), "{discount:?}");
    }
}

#[test]
fn a_code_at_the_checkout_does_not_take_a_companions_paid_ticket_away() {
    let mut office = BoxOffice::with_access_scheme();
    let free = Some((Discount::Share(10_000), Per::Ticket));
    office.add_promo_code("ONE", |code| (code.discount, code.max_tickets) = (free, Some(1)));
    office.add_promo_code("ALL", |code| code.discount = free);
    let (hold, _) = office.hold_in_studio(STUDIO_DATES[0], &[(0, "adult"), (1, "adult")], true);
    let mut order = |code: &str| {
        let (id, pay) = (OrderId(office.next_id()), office.pay_online());
        office.as_buyer(PlaceOrder { voucher: Some(code.into()), ..plain_order(id, vec![hold], person("ada"), pay) })
    };
    assert_eq!(order("ONE"), Err(Violation::CompanionAlone.into()));
    order("ALL").unwrap();
}

#[test]
fn joining_again_with_a_members_address_neither_doubles_their_allowance_nor_blocks_it_for_days() {
    let mut office = BoxOffice::with_friends();
    office.enable_transfers(25);
    let ada = member(office.grant("ada", FRIENDS));
    let by_transfer = |who, name| {
        let mut office = office.clone();
        let (hold, _) = office.hold_for(who, SHOW, 2).unwrap();
        let memberships = vec![NewMembership {
            id: MembershipId(1),
            scheme: FRIENDS,
            is_gift: false,
            message: Added(None),
            starts_on_request: Added(None),
        }];
        let lines = Added(Some(NewLines { memberships, ..NewLines::default() }.into()));
        let order = plain_order(OrderId(office.next_id()), vec![hold], person(name), BY_TRANSFER);
        office.as_buyer(PlaceOrder { lines, ..order }).map(drop)
    };
    assert_eq!(by_transfer(JOINING, "ada"), Err(Conflict::MemberJoinsByTransfer.into()));
    assert_eq!(by_transfer(JOINING, "bea"), Ok(()));
    assert_eq!(by_transfer(Beneficiary { customer: ada.customer, ..JOINING }, "ada"), Ok(()));

    let (hold, _) = office.hold_for(JOINING, SHOW, 2).unwrap();
    let unpaid = office.order_unpaid("ada", &[hold], Some(false)).unwrap();
    assert_eq!(office.clone().hold_for(ada, SHOW, 2).unwrap().1, 2 * TICKET_PRICE);
    office.advance(3 * 3_600_000);
    assert_eq!(office.book("ada", SHOW, 2).total.amount, 2 * FRIENDS_TICKET);
    assert_eq!(valid(&office.capture(unpaid.id, unpaid.total.amount).unwrap()).len(), 0);
}

#[test]
fn a_companion_who_joins_a_price_for_two_pays_their_part_of_it() {
    let mut office = BoxOffice::with_access_scheme();
    office.add_promo_code("PAIR", |code| code.discount = Some((Discount::Fixed(euros(4_000)), Per::Order)));
    let (hold, _) = office.hold_for(member(office.known("ada").unwrap()), SHOW, 2).unwrap();
    office.rework(hold, None, Some("PAIR")).unwrap();
    let order = office.order_paid("ada", &[hold], None);
    let holds = vec![office.hold(FRIDAY, 1)];
    assert_eq!(office.exchange_for_holds(order.id, &free_first(&order)[..1], holds), Ok(2_000 + 253));
}

#[test]
fn a_membership_that_is_paid_by_transfer_begins_when_the_money_arrives() {
    let mut office = BoxOffice::with_friends();
    office.enable_transfers(100);
    let (id, (message, starts_on_request)) = (MembershipId(office.next_id()), Default::default());
    let memberships = vec![NewMembership { id, scheme: FRIENDS, is_gift: false, message, starts_on_request }];
    let lines = NewLines { memberships, currency: Some(euros(0).currency), ..NewLines::default() };
    let order = OrderId(office.next_id());
    let plain = plain_order(order, Vec::new(), person("ada"), BY_TRANSFER);
    office.as_buyer(PlaceOrder { lines: Added(Some(lines.into())), ..plain }).unwrap();
    assert_eq!(office.memberships()[0].state, MembershipState::Pending);
    let credit = bank_credit(office.next_id(), office.latest(order).total.amount, &[order]);
    office.import(vec![credit]);
    office.advance(1);
    assert_eq!(office.memberships()[0].state, MembershipState::Active);
}
