//! An evening has its saving only as a part of its season, and is repaid only for a real sale.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::TicketType;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    CancelSubscription, ChangeCustomer, CustomerChange, HoldPackage, OfferChoice, PlaceHold, RefundShowtime, SeatType,
    SetResale, TransferTicket, UndoTransfer,
};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::report::GroupBy;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::{HoldId, OrderId, RefundId, TicketId};
use booking::limits::DAY_MS;
use booking::selling::door::Holder;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::orders::{Buyer, Order, TicketPlace};
use booking::selling::packages::PackagePrice;
use booking::selling::presales::{Presale, PresaleGroup};
use booking::{Actor, Added, Payload, Rejection};

use super::{PACKAGE, SHARES, SINGLE, SPACE, date};
use crate::box_office::{BoxOffice, CLERK};
use crate::fixture::{EXCHANGE_RULE, SHOP, SHOW_START_MS, plain_order};

const PRICE: i64 = 10_000;
/// What a single ticket costs beside its price.
const FEE: i64 = 253;

impl BoxOffice {
    fn with_continuing_package() -> Self {
        let mut office = Self::with_dates(4);
        (0..4).for_each(|nth| office.add_vat(date(nth)));
        office.set_invoicing(TaxRounding::PerTicket);
        office.add_package(3, |details| details.is_continuing = true).unwrap();
        office
    }

    fn by_subscriber(&mut self, command: impl Payload) -> Result<(), Rejection> {
        self.clerk = Actor::Buyer;
        let reply = self.apply(command.into_command());
        self.clerk = CLERK;
        reply.map(drop)
    }

    /// Returns all that the order has got back.
    fn cancel_now(&mut self, order: &Order) -> Result<i64, Rejection> {
        let (season_ticket, refund) = (order.season_seats()[0].id, Some(RefundId(self.next_id())));
        let command = CancelSubscription { season_ticket, organization: None, refund };
        let state = &self.fixture.state;
        let shown = state.plan_cancellation(&command, self.fixture.now_ms)?.split(state)?.total();
        self.by_subscriber(command)?;
        assert_eq!(self.latest(order.id).refunded_amount(), shown, "the preview");
        Ok(shown)
    }

    fn pass_on(&mut self, ticket: TicketId) {
        let holder = Holder { name: "Bea".into(), email: "bea@example.org".into() };
        self.by_subscriber(TransferTicket { organization: None, ticket, holder, unless_transferred: Added(None) })
            .unwrap();
    }

    fn return_evening(&mut self, ticket: TicketId, is_returned: bool) -> Result<(), Rejection> {
        self.by_subscriber(SetResale { organization: None, ticket, is_returned, more_tickets: Added(None) })
    }

    fn order_as(&mut self, name: &str, hold: HoldId) -> Result<Arc<Order>, Rejection> {
        let buyer = Buyer { name: name.into(), email: format!("{name}@example.org").into(), ..Buyer::default() };
        let (id, pay) = (OrderId(self.next_id()), self.pay_online());
        self.by_subscriber(plain_order(id, vec![hold], buyer, pay))?;
        self.capture(id, self.latest(id).total.amount)
    }

    fn buy_single(&mut self, name: &str, nth: usize, seat: u32) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold_single(nth, seat)?;
        self.order_as(name, hold)
    }

    /// Opens the fourth date for the subscribers, and holds a seat there for Ada.
    fn hold_in_presale(&mut self) -> HoldId {
        self.update_showtime(date(3), |details| {
            details.on_sale_from_ms = Some(SHOW_START_MS);
            *details.presales = Some([Presale { group: PresaleGroup::Package(PACKAGE), from_ms: 0 }].into());
        });
        let customer = self.fixture.state.customer_by_email(SHOP, "ada@example.org").map(|customer| customer.id);
        let beneficiary = Added(Some(Beneficiary { customer, joining: None }.into()));
        let wanted = PlaceHold { beneficiary, ..self.wanted_at(3, &[5]) };
        self.by_subscriber(wanted.clone()).unwrap();
        wanted.id
    }
}

#[test]
fn cancelling_refunds_an_evening_that_waits_to_be_sold_again() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    office.return_evening(order.tickets[2].id, true).unwrap();
    assert_eq!(office.cancel_now(&order), Ok(PRICE));
    assert_eq!(office.return_evening(order.tickets[2].id, false), Err(Conflict::NotReturned.into()));
}

#[test]
fn an_evening_that_stays_after_a_cancellation_costs_its_single_price() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    office.invoice(order.id, "Firm").unwrap();
    let ticket = order.tickets[2].id;
    office.pass_on(ticket);
    assert_eq!(office.cancel_now(&order), Ok(PRICE - SINGLE[2] - FEE));
    office.by_subscriber(UndoTransfer { organization: None, ticket }).unwrap();
    let state = &office.fixture.state;
    let season_ticket = state.season_ticket(order.season_seats()[0].id).unwrap();
    assert!(!state.counts_as_subscriber(season_ticket, office.fixture.now_ms), "it opens no presale");
    let invoiced: i64 = office.fixture.state.invoices_of(order.id).map(|invoice| invoice.total()).sum();
    assert_eq!([invoiced, office.report(GroupBy::Event).total.takings()], [SINGLE[2] + FEE; 2]);

    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    office.advance(SHOW_START_MS + DAY_MS - office.fixture.now_ms);
    assert_eq!(office.cancel_now(&order), Ok(PRICE - SINGLE[0] - FEE), "an evening that is over");
}

#[test]
fn a_cancellation_never_costs_more_than_the_season() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    order.tickets[1..].iter().for_each(|ticket| office.pass_on(ticket.id));
    assert_eq!(office.cancel_now(&order), Ok(0));
}

#[test]
fn an_evening_that_stayed_gets_its_single_price_back_if_it_is_called_off() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    order.tickets[..2].iter().for_each(|ticket| office.pass_on(ticket.id));
    office.cancel_now(&order).unwrap();
    office.update_showtime(date(1), |details| details.state = ShowtimeState::Cancelled);
    let all = RefundShowtime { organization: SHOP, showtime: date(1), keeps_fees: false, reason: "".into() };
    office.apply(all.into_command()).unwrap();
    office.advance(1_000);
    assert_eq!(office.latest(order.id).refunded_amount(), PRICE - SINGLE[0] - FEE);
    office.refund(&order, &[0], false).unwrap();
    assert_eq!((office.latest(order.id).refunded_amount(), office.report(GroupBy::Event).total.takings()), (PRICE, 0));
}

#[test]
fn a_cancellation_leaves_no_companion_alone() {
    let mut office = BoxOffice::with_dates(3);
    office.set_invoicing(TaxRounding::PerTicket);
    for (nth, single) in SINGLE.into_iter().enumerate() {
        office.reprice(date(nth), |prices| {
            let named = |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
            let companion = TicketType { companion: Added(Some(())), ..named("companion", 0) };
            prices.tiers[0].types = vec![named("adult", single), companion];
        });
    }
    let free = PackagePrice { tier: "c".into(), ticket_type: Some("companion".into()), name: "".into(), price: 0 };
    office
        .add_package(3, |details| {
            details.is_continuing = true;
            details.prices.push(free);
        })
        .unwrap();
    let types = vec![SeatType { seat: SPACE - 1, ticket_type: "companion".into() }];
    let wanted = PlaceHold { types, ..office.wanted_at(0, &[SPACE, SPACE - 1]) };
    office.by_subscriber(HoldPackage { package: PACKAGE, wanted: wanted.clone() }).unwrap();
    let order = office.order_as("ada", wanted.id).unwrap();
    office.pass_on(order.tickets.iter().find(|one| one.place == TicketPlace::Seat(SPACE - 1)).unwrap().id);
    assert_eq!(office.cancel_now(&order), Err(Violation::CompanionWithoutSpace.into()));
}

#[test]
fn a_presale_seat_needs_its_subscription() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    let hold = office.hold_in_presale();
    let mut before_ordering = office.clone();
    let early = office.order_as("other", hold).unwrap();
    assert_eq!(office.cancel_now(&order), Err(Conflict::PresaleTicketsKept.into()));
    office.refund(&early, &[], false).unwrap();
    assert_eq!(office.cancel_now(&order), Ok(PRICE));

    assert_eq!(before_ordering.cancel_now(&order), Ok(PRICE));
    assert_eq!(before_ordering.order_as("ada", hold), Err(Rejection::NotOnSale { from_ms: Some(SHOW_START_MS) }));
}

#[test]
fn a_presale_seat_needs_the_subscription_of_a_merged_customer() {
    let mut office = BoxOffice::with_continuing_package();
    let order = office.subscribe(&[1]);
    office.buy_single("other", 2, 7).unwrap();
    let id = office.fixture.state.customer_by_email(SHOP, "other@example.org").unwrap().id;
    let change = CustomerChange::Merge(order.customer.unwrap());
    office.apply(ChangeCustomer { organization: SHOP, id, change }.into_command()).unwrap();
    let hold = office.hold_in_presale();
    office.order_as("other", hold).unwrap();
    assert_eq!(office.cancel_now(&order), Err(Conflict::PresaleTicketsKept.into()));
}

#[test]
fn a_returned_evening_is_repaid_once_no_other_seat_is_left() {
    let mut office = BoxOffice::with_package(|_| {});
    let order = office.subscribe(&[0]);
    let ticket = order.tickets[2].id;
    office.return_evening(ticket, true).unwrap();
    assert_eq!(office.clone().buy_single("ada", 2, 0), Err(Conflict::OwnReturn.into()));
    // The wheelchair spaces are no substitute.
    let seats: Vec<u32> = (0..20).filter(|seat| seat % 10 != SPACE).collect();
    for seat in &seats[..seats.len() - 1] {
        office.buy_single("other", 2, *seat).unwrap();
        assert_eq!(office.latest(order.id).refunded_amount(), 0, "seat {seat}");
    }
    let mut taken_back = office.clone();
    taken_back.return_evening(ticket, false).unwrap();
    assert_eq!(taken_back.latest(order.id).ticket(ticket).unwrap().place, TicketPlace::Seat(18));
    office.buy_single("other", 2, 18).unwrap();
    assert_eq!(office.latest(order.id).refunded_amount(), SHARES[2], "the share, and not the single price");
}

#[test]
fn an_evening_whose_share_exceeds_its_single_price_cannot_be_returned() {
    let mut office = BoxOffice::with_package(|package| package.weights = (0..3).map(date).zip([8, 1, 1]).collect());
    let order = office.subscribe(&[1]);
    assert_eq!(office.return_evening(order.tickets[0].id, true), Err(Violation::ResaleNotOffered.into()));
    assert_eq!(office.return_evening(order.tickets[1].id, true), Ok(()));
}

#[test]
fn a_cheaper_seat_for_a_cancelled_evening_gives_the_difference_back() {
    let mut office = BoxOffice::with_package(|package| package.exchanges = Some(EXCHANGE_RULE));
    let order = office.subscribe(&[1]);
    office.update_showtime(date(2), |details| details.state = ShowtimeState::Cancelled);
    let choice = BuyerChoice { until_ms: office.fixture.now_ms + DAY_MS, default: ChoiceDefault::Refund, secret: 7 };
    office.apply(OfferChoice { organization: SHOP, showtime: date(2), choice }.into_command()).unwrap();
    assert_eq!(office.exchange_evening(&order, order.tickets[2].id, 3, 5), Ok(SINGLE[0] - SHARES[2]));
    let chosen = office.latest(order.id).tickets[3].id;
    assert_eq!(office.exchange_evening(&order, chosen, 1, 5), Ok(SINGLE[1] - SINGLE[0]), "the share has gone");
}

#[test]
fn the_last_date_alone_is_no_subscription() {
    let mut office = BoxOffice::with_package(|_| {});
    office.advance(SHOW_START_MS + 8 * DAY_MS - office.fixture.now_ms);
    assert_eq!(office.hold_package(&[1]), Err(Rejection::NotOnSale { from_ms: None }));
}

#[test]
fn exchanges_never_save_more_than_the_season_has() {
    let mut office = BoxOffice::with_package(|package| package.exchanges = Some(EXCHANGE_RULE));
    let order = office.subscribe(&[1]);
    let paid: i64 = [0, 1]
        .map(|nth| office.exchange_evening(&order, order.tickets[nth].id, 2, 5 + nth as u32).unwrap())
        .iter()
        .sum();
    let saving = SINGLE.iter().sum::<i64>() - PRICE;
    assert_eq!(PRICE + paid - EXCHANGE_RULE.fee, 3 * SINGLE[2] - saving);
}
