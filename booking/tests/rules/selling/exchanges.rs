//! Exchanges at the desk and by buyers, and what they mean for money, refunds, invoices and reports.

use std::sync::Arc;

use booking::catalogue::EventDetails;
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Fee, FeeAmount, Per, TicketType};
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    CreateEvent, CreateShowtime, CreateVouchers, ExchangeTickets, Pay, PlaceHold, RefundOrder, ScanTicket, StaffTerms,
    TransferTicket, UpdateEvent,
};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method::{Card, Cash, Invoice};
use booking::finance::payments::OnlineState;
use booking::finance::refunds::RefundState;
use booking::ids::{EntryId, EventId, HoldId, OrderId, PaymentId, RefundId, ShowtimeId, TicketId, VoucherId};
use booking::selling::door::{Direction, Holder};
use booking::selling::exchanges::{ExchangeRule, LowerPrice};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Order, OrderState, TicketPlace};
use booking::selling::waitlist::EntryState;
use booking::{Added, Command, Payload, Rejection};

use super::waitlist;
use crate::box_office::{BoxOffice, PLAN, SHOW, TICKET_PRICE, all_by};
use crate::fixture;
use crate::fixture::{EXCHANGE_RULE, SHOP, SHOW_START_MS, empty_hold, event_details, staff_terms};

pub(crate) const FRIDAY: ShowtimeId = ShowtimeId(2);

pub(crate) fn valid(order: &Order) -> Vec<TicketId> {
    order.tickets.iter().filter(|ticket| ticket.is_valid()).map(|ticket| ticket.id).collect()
}

impl BoxOffice {
    pub(crate) fn with_friday_at(price: i64) -> Self {
        let mut office = Self::new();
        office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price = price);
        office
    }

    pub(crate) fn change_event(&mut self, change: impl FnOnce(&mut EventDetails)) {
        let event = self.fixture.state.event(EventId(1)).unwrap();
        let (id, expected, mut details) = (event.id, event.version, event.details.clone());
        change(&mut details);
        self.apply(UpdateEvent { organization: SHOP, id, expected, details, intervals: Added(None) }.into_command())
            .unwrap();
    }

    pub(crate) fn latest(&self, order: OrderId) -> Arc<Order> {
        self.fixture.state.order(order).unwrap().clone()
    }

    pub(crate) fn pay_online(&mut self) -> Pay {
        Pay::Online { id: PaymentId(self.next_id()), return_url: None, token: None }
    }

    pub(crate) fn bought_online(&mut self, count: usize) -> Arc<Order> {
        let (hold, pay) = (self.hold(SHOW, count), self.pay_online());
        let order = self.place_order(vec![hold], pay).unwrap();
        self.capture(order.id, order.total.amount).unwrap()
    }

    /// Holds new seats for all valid tickets, and returns the buyer's request.
    pub(crate) fn request(&mut self, order: OrderId, to: ShowtimeId) -> ExchangeTickets {
        let tickets = valid(&self.latest(order));
        let (hold, pay) = (self.hold(to, tickets.len()), self.pay_online());
        ExchangeTickets { pay, ..fixture::exchange(self.next_id(), order, tickets, vec![hold]) }
    }

    pub(crate) fn exchange(&mut self, request: ExchangeTickets) -> Result<Arc<Order>, Rejection> {
        self.apply_for_order(Command::ExchangeTickets(request.into()))
    }

    pub(crate) fn change_date(&mut self, order: OrderId, to: ShowtimeId) -> Result<Arc<Order>, Rejection> {
        let request = self.request(order, to);
        self.exchange(request)
    }

    pub(crate) fn exchange_at_desk(
        &mut self,
        order: OrderId,
        to: ShowtimeId,
        terms: StaffTerms,
        pay: Pay,
    ) -> Arc<Order> {
        let request = self.request(order, to);
        self.exchange(ExchangeTickets { staff: Some(terms), pay, ..request }).unwrap()
    }

    pub(crate) fn refund_by_buyer(&mut self, order: OrderId) -> Result<Arc<Order>, Rejection> {
        let (id, (tickets, reason, gift)) = (RefundId(self.next_id()), Default::default());
        self.apply_for_order(
            RefundOrder {
                id,
                order,
                organization: None,
                tickets,
                keeps_fees: false,
                reason,
                gift,
                lines: Added(None),
                donate_to: Added(None),
            }
            .into_command(),
        )
    }

    pub(crate) fn sold(&self) -> [u32; 2] {
        [SHOW, FRIDAY].map(|id| self.fixture.state.inventory(id).unwrap().total().get(PlaceState::Sold))
    }

    fn exchange_order(&self, order: OrderId) -> Arc<Order> {
        self.fixture.state.exchange_orders_of(order).next().unwrap().clone()
    }
}

pub(crate) fn self_service(friday: i64, rule: ExchangeRule) -> (BoxOffice, Arc<Order>) {
    let mut office = BoxOffice::with_friday_at(friday);
    office.change_event(|event| *event.exchanges = Some(rule));
    let order = office.bought_online(2);
    (office, order)
}

#[test]
fn the_desk_takes_or_returns_one_figure_and_reports_show_an_exchange() {
    let mut office = BoxOffice::with_friday_at(5_300);
    for id in [SHOW, FRIDAY] {
        let fee = Fee { name: "Post".into(), amount: FeeAmount::Absolute(300), per: Per::Order };
        office.reprice(id, |prices| prices.fees.push(fee));
    }
    let till = office.open_till("Desk", 0, 1).unwrap().id;
    let first = office.sell(2, all_by(Cash)).unwrap();
    let order = office.exchange_at_desk(first.id, FRIDAY, StaffTerms { fee: 200, ..staff_terms() }, Pay::Cash);
    assert_eq!(
        (order.state, order.booking_reference(), office.sold()),
        (OrderState::Paid, first.booking_reference(), [0, 2])
    );
    assert_eq!(order.total.amount - first.total.amount, 1_800, "the fee for the order is not charged again");
    let report = office.report(GroupBy::Showtime);
    let [old, new] = [SHOW, FRIDAY].map(|id| report.rows[&RowKey::Showtime(id)]);
    assert_eq!((old.exchanged_out, old.takings(), new.exchanged_in, new.takings()), (2, 300, 2, 2 * 5_553 + 200));
    assert_eq!((report.total.tickets, report.total.returned, report.total.refunded), (2, 0, 0));

    let order = office.exchange_at_desk(order.id, SHOW, staff_terms(), Pay::Cash);
    assert_eq!((order.refunds[0].amount, order.refunds[0].state), (1_600, RefundState::Done));
    assert_eq!(office.fixture.state.till(till).unwrap().expected_cash(), first.total.amount + 200);
    let receipts: Vec<i64> = office.fixture.state.order_receipts(&order).iter().map(|r| r.tenders[0].amount).collect();
    assert_eq!(receipts, [first.total.amount, 1_800, -1_600]);
}

#[test]
fn a_payout_that_the_till_cannot_make_changes_nothing() {
    let mut office = BoxOffice::with_friday_at(1_000);
    office.open_till("Desk", 0, 1).unwrap();
    let order = office.sell(1, all_by(Card)).unwrap();
    let request = ExchangeTickets { staff: Some(staff_terms()), pay: Pay::Cash, ..office.request(order.id, FRIDAY) };
    assert_eq!(office.exchange(request.clone()), Err(Conflict::NotEnoughCash.into()));
    let stale = ExchangeTickets { expected_difference: Some(0), ..request };
    assert_eq!(office.exchange(stale), Err(Conflict::DifferenceChanged.into()));
    assert_eq!(office.latest(order.id), order);
}

#[test]
fn the_old_tickets_last_until_the_capture_and_a_refund_goes_to_every_payment() {
    let (mut office, order) = self_service(5_300, EXCHANGE_RULE);
    assert_eq!(office.change_date(order.id, FRIDAY), Ok(order.clone()));
    let exchange_order = office.exchange_order(order.id);
    assert_eq!((exchange_order.due().amount, office.sold()), (1_600, [2, 0]));
    office.capture(exchange_order.id, 1_600).unwrap();
    assert_eq!((office.sold(), office.fixture.state.orders_of(SHOP, OrderId::ALL).count()), ([0, 2], 1));

    office.exchange_at_desk(order.id, FRIDAY, StaffTerms { fee: 500, ..staff_terms() }, Pay::Cash);
    let refunded = office.refund_by_buyer(order.id).unwrap();
    let parts: Vec<_> = refunded.refunds.iter().map(|part| (refunded.refunded_payment(part), part.amount)).collect();
    assert_eq!(parts, [(Some(order.id), 2 * TICKET_PRICE), (Some(exchange_order.id), 1_600), (None, 500)]);
}

#[test]
fn a_scan_transfer_or_refund_meanwhile_fails_the_exchange_and_releases_the_payment() {
    for case in 0..3 {
        let (mut office, order) = self_service(5_300, EXCHANGE_RULE);
        office.change_date(order.id, FRIDAY).unwrap();
        let (ticket, holder) = (order.tickets[0].id, Holder { name: "Zoe".into(), email: "z@example.org".into() });
        let scan = ScanTicket {
            organization: SHOP,
            showtime: SHOW,
            ticket,
            generation: 0,
            direction: Direction::In,
            gate: "".into(),
            at_ms: None,
        };
        match case {
            0 => drop(office.apply(scan.into_command()).unwrap()),
            1 => drop(
                office
                    .apply(
                        TransferTicket { organization: None, ticket, holder, unless_transferred: Added(None) }
                            .into_command(),
                    )
                    .unwrap(),
            ),
            _ => assert!(office.refund(&order, &[0], false).is_ok()),
        }
        let exchange_order = office.exchange_order(order.id);
        assert_eq!(
            (exchange_order.state, exchange_order.online().unwrap().state()),
            (OrderState::Failed, OnlineState::Voiding)
        );
        assert!(office.fixture.state.inventory(FRIDAY).unwrap().is_free(0));
        assert_eq!(office.capture(exchange_order.id, 1_600).unwrap().refunded_amount(), 1_600);
        assert!(office.latest(order.id).tickets[1].is_valid() && office.sold()[1] == 0);
    }
}

#[test]
fn buyers_are_bound_by_the_rule() {
    let (mut office, order) = self_service(4_500, EXCHANGE_RULE);
    let mut fewer = office.request(order.id, FRIDAY);
    fewer.tickets.pop();
    assert_eq!(office.exchange(fewer), Err(Violation::ExchangeCount.into()));
    office.change_date(order.id, FRIDAY).unwrap();
    office.change_date(order.id, SHOW).unwrap();
    office.capture(office.exchange_order(order.id).id, 200).unwrap();
    assert_eq!(office.change_date(order.id, FRIDAY), Err(Violation::TooManyExchanges.into()));
    office.fixture.now_ms = SHOW_START_MS - 3_599_999;
    assert_eq!(office.change_date(order.id, FRIDAY), Err(Violation::ExchangeTooLate.into()));
    office.change_event(|event| *event.exchanges = None);
    assert_eq!(office.change_date(order.id, FRIDAY), Err(Violation::NotExchangeable.into()));
}

#[test]
fn the_limit_per_buyer_counts_the_tickets_that_stay() {
    let (mut office, order) = self_service(4_500, EXCHANGE_RULE);
    let second = office.bought_online(2);
    office.update_showtime(FRIDAY, |details| details.max_places_per_buyer = Some(3));
    office.change_date(order.id, FRIDAY).unwrap();
    assert_eq!(
        office.change_date(second.id, FRIDAY),
        Err(Rejection::TooManyForBuyer { showtime: FRIDAY, max: 3, has: 2 })
    );
    office.change_date(order.id, FRIDAY).expect("other seats on the same date");
}

#[test]
fn a_lower_price_is_refunded_credited_or_kept() {
    for (lower_price, expected) in
        [(LowerPrice::Refund, [1_000, 0, 0]), (LowerPrice::Credit, [0, 1_000, 0]), (LowerPrice::Keep, [0, 0, 1_000])]
    {
        let (mut office, order) = self_service(4_000, ExchangeRule { lower_price, ..EXCHANGE_RULE });
        let (order, state) = (office.change_date(order.id, FRIDAY).unwrap(), &office.fixture.state);
        let credit = state.issued_credit(&order).into_iter().map(|id| state.gift(id).unwrap().balance).sum();
        assert_eq!([state.owed_to_buyer(&order), credit, order.exchanges()[0].amounts.kept], expected);
    }
}

#[test]
fn the_strictest_refund_rule_of_the_chain_applies() {
    let (mut office, order) = self_service(4_500, ExchangeRule { free: 2, ..EXCHANGE_RULE });
    let (event, other, details) =
        (EventId(2), ShowtimeId(3), office.fixture.state.showtime(SHOW).unwrap().details.clone());
    office
        .apply(
            CreateEvent { id: event, organization: SHOP, details: event_details(), intervals: Added(None) }
                .into_command(),
        )
        .unwrap();
    office.apply(CreateShowtime { id: other, organization: SHOP, event, details, plan: None }.into_command()).unwrap();
    assert_eq!(office.change_date(order.id, other), Err(Violation::ExchangeTarget.into()));

    let later = office.bought_online(1);
    office.update_showtime(FRIDAY, |details| details.starts_at_ms += 86_400_000);
    office.change_date(later.id, FRIDAY).unwrap();
    office.change_event(|event| event.refunds = None);
    for _ in 0..2 {
        office.exchange_at_desk(order.id, other, staff_terms(), Pay::Free);
        assert_eq!(office.refund_by_buyer(order.id), Err(Violation::NotRefundable.into()));
    }
    office.change_event(|event| event.refunds = event_details().refunds);
    office.fixture.now_ms = SHOW_START_MS;
    assert_eq!(office.refund_by_buyer(later.id), Err(Violation::RefundTooLate.into()));
}

#[test]
fn a_ticket_changes_its_type_without_leaving_its_seat() {
    let mut office = BoxOffice::new();
    let named = |id: &str, price| TicketType { id: id.into(), name: id.into(), ..TicketType::unnamed(price) };
    office.reprice(SHOW, |prices| prices.tiers[0].types = vec![named("adult", 4_500), named("child", 1_000)]);
    let order = office.sell(2, all_by(Cash)).unwrap();
    let mut request =
        ExchangeTickets { staff: Some(staff_terms()), ..fixture::exchange(9, order.id, Vec::new(), Vec::new()) };
    request.ticket_types.push((order.tickets[1].id, "child".into()));
    let order = office.exchange(request).unwrap();
    assert_eq!(order.replacement(order.tickets[1].id).unwrap().place, TicketPlace::Seat(1));
    assert_eq!((office.balance(order.id), office.sold()), ((0, 3_500), [2, 0]));
}

#[test]
fn a_percentage_moves_with_the_ticket_and_staff_can_waive_the_rest() {
    let mut office = BoxOffice::with_friday_at(5_300);
    let details = crate::catalogue::prices::voucher(Discount::Share(2_000));
    office
        .apply(
            CreateVouchers { first: VoucherId(1), organization: SHOP, codes: vec!["EARLY".into()], details }
                .into_command(),
        )
        .unwrap();
    office
        .apply(PlaceHold { seats: vec![0], voucher: Some("EARLY".into()), ..empty_hold(9, SHOW, PLAN) }.into_command())
        .unwrap();
    let id = office.place_order(vec![HoldId(9)], Pay::Cash).unwrap().id;
    for (to, waives_difference, expected) in [(FRIDAY, false, 640), (SHOW, false, -640), (FRIDAY, true, 0)] {
        let order = office.exchange_at_desk(id, to, StaffTerms { waives_difference, ..staff_terms() }, Pay::Cash);
        let amounts = order.exchanges().last().unwrap().amounts;
        assert_eq!((amounts.difference(), amounts.kept), (expected, 0));
    }
}

#[test]
fn an_invoice_is_corrected_and_a_lower_price_reduces_it() {
    let mut office = BoxOffice::with_friday_at(4_000);
    office.set_invoicing(TaxRounding::PerRate);
    let order = office.sell(2, all_by(Invoice)).unwrap();
    office.invoice(order.id, "School").unwrap();
    office.exchange_at_desk(
        order.id,
        FRIDAY,
        StaffTerms { lower_price: LowerPrice::Credit, ..staff_terms() },
        Pay::Free,
    );
    let documents: Vec<_> = office.fixture.state.invoices_of(order.id).map(|one| (one.total(), one.unpaid)).collect();
    assert_eq!(documents, [(9_506, 9_506), (-9_506, 0), (8_506, 8_506)]);
    let new = office.fixture.state.current_invoice(order.id).unwrap();
    assert!(new.lines.iter().all(|line| line.details.unwrap().showtime == FRIDAY) && &*new.buyer.name == "School");
}

#[test]
fn the_same_command_offers_the_old_seats_to_the_waitlist() {
    let (mut office, order) = self_service(4_500, EXCHANGE_RULE);
    office.block_the_rest();
    waitlist::join(&mut office.fixture, 1, SHOW, waitlist::preferences(2));
    office.change_date(order.id, FRIDAY).unwrap();
    assert!(matches!(office.fixture.state.entry(EntryId(1)).unwrap().state, EntryState::Offered(_)));
}

#[test]
fn other_seats_on_the_same_evening_keep_their_price() {
    let (mut office, order) = self_service(5_300, ExchangeRule { fee: 0, ..EXCHANGE_RULE });
    office.reprice(SHOW, |prices| prices.tiers[0].types[0].price += 2_000);
    assert_eq!(office.change_date(order.id, SHOW).unwrap().exchanges()[0].amounts.difference(), 0);
}

#[test]
fn a_later_refund_is_reported_under_every_method_that_paid() {
    let mut office = BoxOffice::with_friday_at(5_300);
    let first = office.sell(1, all_by(Card)).unwrap();
    let order = office.exchange_at_desk(first.id, FRIDAY, staff_terms(), Pay::Cash);
    office.refund(&order, &[1], false).unwrap();
    let rows = office.report(GroupBy::Method).rows;
    assert_eq!([Card, Cash].map(|method| rows[&RowKey::Method(method)].takings()), [0, 0]);
}
