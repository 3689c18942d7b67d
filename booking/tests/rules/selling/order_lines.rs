//! Order lines: extras, donations and gift vouchers in one basket, and where they meet the other features.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    CancelOrder, ChangeHold, CollectExtras, DeskPaymentInput, ExchangeTickets, ExtraQuantity, LineQuantity,
    LostSaleDecision, NewDonation, NewGift, NewLines, Pay, PayRest, PlaceHold, PlaceOrder, RefundOrder, RefundShowtime,
    SetDeskSettings, SetExtra, SetFund, WithdrawOrder,
};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::items::{ItemKind, TaxSum};
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method;
use booking::finance::donations::FundDetails;
use booking::finance::lost_sales::Obstacle;
use booking::finance::merchants::disputes::DisputeState;
use booking::finance::payments::remote::GiftPurchase;
use booking::ids::{EventId, ExtraId, FundId, GiftId, HoldId, OrderId, RefundId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::extras::{ExtraDetails, Variant};
use booking::selling::orders::{Buyer, Order, OrderState, Payment};
use booking::{Added, Payload, Rejection};

use crate::box_office::{BoxOffice, PLAN, SHOW, TICKET_PRICE, all_by, euros, paying};
use crate::fixture::{EXCHANGE_RULE, SHOP, empty_hold, plain_order};

pub(crate) const WINE: ExtraId = ExtraId(1);
pub(crate) const PARKING: ExtraId = ExtraId(2);
pub(crate) const FUND: FundId = FundId(1);
/// In cents, including 19% VAT.
pub(crate) const WINE_PRICE: i64 = 595;
pub(crate) const PARKING_PRICE: i64 = 1_190;
pub(crate) const PARKING_STOCK: u32 = 2;
const FRIDAY: ShowtimeId = ShowtimeId(2);

fn extra(id: ExtraId, quantity: u32) -> ExtraQuantity {
    ExtraQuantity { id, variant: None, quantity }
}

fn giving(amount: i64) -> NewLines {
    NewLines { donations: vec![NewDonation { fund: FUND, amount }], ..NewLines::default() }
}

fn with_extras(extras: &[(ExtraId, u32)]) -> NewLines {
    NewLines { extras: extras.iter().map(|&(id, count)| (SHOW, extra(id, count))).collect(), ..NewLines::default() }
}

impl BoxOffice {
    /// Offers wine and parking with the first event, a fund, and gift vouchers.
    pub(crate) fn open_bar(&mut self) {
        for (id, name, price, stock) in
            [(WINE, "Wine", WINE_PRICE, None), (PARKING, "Parking", PARKING_PRICE, Some(PARKING_STOCK))]
        {
            let details = ExtraDetails {
                name: name.into(),
                description: "".into(),
                price: euros(price),
                vat_rate: Some(1_900),
                variants: Vec::new(),
                stock,
                events: vec![EventId(1)],
                closes_before_start_ms: 0,
                is_one_per_ticket: id == PARKING,
                is_for_event: Added(None),
                is_offered: true,
            };
            self.apply(SetExtra { id, organization: SHOP, expected: None, details }.into_command()).unwrap();
        }
        let details = FundDetails { name: "Roof".into(), description: "".into(), amounts: vec![], is_offered: true };
        self.apply(SetFund { id: FUND, organization: SHOP, expected: None, details }.into_command()).unwrap();
        self.open_shop();
    }

    pub(crate) fn change_extra(&mut self, id: ExtraId, edit: impl FnOnce(&mut ExtraDetails)) {
        let found = self.fixture.state.extra(id).unwrap();
        let (expected, mut details) = (Some(found.version), found.details.clone());
        edit(&mut details);
        self.apply(SetExtra { id, organization: SHOP, expected, details }.into_command()).unwrap();
    }

    pub(crate) fn new_gift(&mut self, value: i64) -> (GiftPurchase, i64) {
        let gift = NewGift { id: GiftId(self.next_id()), code: format!("BOUGHT{}", self.last_id).into() };
        (GiftPurchase { gift, message: "Enjoy".into() }, value)
    }

    fn with_bar() -> Self {
        let mut office = Self::new();
        office.open_bar();
        office.change_event(|event| {
            *event.exchanges = Some(booking::selling::exchanges::ExchangeRule { fee: 0, ..EXCHANGE_RULE });
        });
        office
    }

    fn hold_with(&mut self, seats: &[u32], extras: &[ExtraQuantity]) -> Result<HoldId, Rejection> {
        let id = self.next_id();
        let hold = PlaceHold { seats: seats.into(), extras: Added(Some(extras.into())), ..empty_hold(id, SHOW, PLAN) };
        self.apply(hold.into_command()).map(|_| HoldId(id))
    }

    fn order_with(&mut self, holds: Vec<HoldId>, lines: NewLines, pay: Pay) -> Result<Arc<Order>, Rejection> {
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let (id, organization, lines) =
            (OrderId(self.next_id()), pay.is_at_desk().then_some(SHOP), Added(Some(lines.into())));
        self.apply_for_order(PlaceOrder { organization, lines, ..plain_order(id, holds, buyer, pay) }.into_command())
    }

    /// Buys tickets and lines by card.
    fn buy_basket(&mut self, tickets: usize, lines: NewLines) -> Arc<Order> {
        let (holds, pay) = (Vec::from_iter((tickets > 0).then(|| self.hold(SHOW, tickets))), self.pay_online());
        let order = self.order_with(holds, lines, pay).unwrap();
        self.capture(order.id, order.total.amount).unwrap()
    }

    /// Two tickets, two glasses of wine, a donation of 5.00 and a gift voucher of 20.00.
    fn full_basket(&mut self) -> NewLines {
        NewLines { gift: Some(self.new_gift(2_000)), donations: giving(500).donations, ..with_extras(&[(WINE, 2)]) }
    }

    fn refund_request(&mut self, order: OrderId) -> RefundOrder {
        let (id, (tickets, reason, gift, lines, donate_to)) = (RefundId(self.next_id()), Default::default());
        RefundOrder { id, order, organization: Some(SHOP), tickets, keeps_fees: false, reason, gift, lines, donate_to }
    }

    fn refund_line(&mut self, order: OrderId, line: u16, quantity: Option<u32>) -> Result<Arc<Order>, Rejection> {
        let lines = Added(Some([LineQuantity { line, quantity }].into()));
        let request = RefundOrder { lines, ..self.refund_request(order) };
        self.apply_for_order(request.into_command())
    }

    fn collect(&mut self, order: &Order, nth: usize, is_undo: bool) -> Result<(), Rejection> {
        let collect = CollectExtras {
            organization: SHOP,
            ticket: order.tickets[nth].id,
            generation: Some(0),
            lines: vec![],
            is_undo,
        };
        self.apply(collect.into_command()).map(drop)
    }

    fn parked(&self) -> [u32; 2] {
        [SHOW, FRIDAY].map(|id| self.fixture.state.extra_taken(PARKING, id))
    }
}

const FULL_BASKET: i64 = 2 * TICKET_PRICE + 2 * WINE_PRICE + 500 + 2_000;

fn sold_out(left: u32) -> Rejection {
    Conflict::ExtraSoldOut { extra: "Parking".into(), left }.into()
}

#[test]
fn seats_and_stock_are_held_together_or_not_at_all() {
    let mut office = BoxOffice::with_bar();
    office.hold_with(&[0, 1], &[extra(PARKING, 1)]).unwrap();
    assert_eq!(office.hold_with(&[2, 3], &[extra(PARKING, 2)]), Err(sold_out(1)));
    assert_eq!(office.hold_with(&[1], &[extra(PARKING, 1)]), Err(Rejection::SeatsTaken(vec![1])));
    assert_eq!((office.parked(), office.fixture.state.inventory(SHOW).unwrap().is_free(2)), ([1, 0], true));
    let alone = office.hold(SHOW, 2);
    assert_eq!(office.order_with(vec![alone], with_extras(&[(PARKING, 2)]), Pay::Cash).unwrap_err(), sold_out(1));
    office.advance(3_600_000);
    assert_eq!(office.parked(), [0, 0]);
    let too_many = Violation::OneExtraPerTicket { extra: "Parking".into() }.into();
    assert_eq!(office.hold_with(&[0], &[extra(PARKING, 2)]), Err(too_many));
}

#[test]
fn a_hold_keeps_its_extras_at_their_price() {
    let mut office = BoxOffice::with_bar();
    let hold = office.hold_with(&[0, 1], &[extra(WINE, 2), extra(PARKING, 2)]).unwrap();
    office.change_extra(WINE, |wine| (wine.price, wine.is_offered) = (euros(900), false));
    let mut change = |seats: &[u32], extras: Option<&[ExtraQuantity]>| {
        let wanted =
            PlaceHold { seats: seats.into(), extras: Added(extras.map(Into::into)), ..empty_hold(hold.0, SHOW, PLAN) };
        office.apply(ChangeHold { organization: None, wanted }.into_command()).map(drop)
    };
    change(&[2, 3], None).unwrap();
    let too_many = Violation::OneExtraPerTicket { extra: "Parking".into() }.into();
    assert_eq!(change(&[2], Some(&[extra(PARKING, 2)])), Err(too_many));
    change(&[2, 3], Some(&[extra(WINE, 1), extra(PARKING, 2)])).unwrap();
    change(&[2], None).unwrap();
    let order = office.place_order(vec![hold], Pay::Cash).unwrap();
    assert_eq!((order.total.amount, office.parked()), (TICKET_PRICE + WINE_PRICE + PARKING_PRICE, [1, 0]));
}

#[test]
fn variants_have_their_own_prices_and_buyers_a_deadline() {
    let mut office = BoxOffice::with_bar();
    let variants = [("red", None), ("sparkling", Some(900))].map(|(name, price)| Variant { name: name.into(), price });
    office.change_extra(WINE, |wine| (wine.variants, wine.vat_rate) = (variants.into(), None));
    assert_eq!(
        office.hold_with(&[0], &[extra(WINE, 1)]),
        Err(Violation::UnknownVariant { extra: "Wine".into() }.into())
    );
    let sparkling = ExtraQuantity { variant: Some("sparkling".into()), ..extra(WINE, 2) };
    let (lines, hold) = (NewLines { extras: vec![(SHOW, sparkling)], ..NewLines::default() }, office.hold(SHOW, 1));
    office.change_extra(WINE, |wine| wine.closes_before_start_ms = 365 * DAY_MS);
    let online = office.pay_online();
    let late = Conflict::ExtraNotOnSale { extra: "Wine".into() }.into();
    assert_eq!(office.order_with(vec![hold], lines.clone(), online).unwrap_err(), late);
    let order = office.order_with(vec![hold], lines, Pay::Cash).unwrap();
    let line = &order.lines()[0];
    assert_eq!((&*line.name, line.total(), line.vat_rate), ("Wine, sparkling", 1_800, 700));
}

#[test]
fn each_kind_has_its_own_place_in_the_books() {
    let mut office = BoxOffice::with_bar();
    office.set_invoicing(TaxRounding::PerTicket);
    let till = office.open_till("Desk", 0, 1).unwrap().id;
    let (hold, lines) = (office.hold(SHOW, 2), office.full_basket());
    let order = office.order_with(vec![hold], lines, Pay::Desk(all_by(Method::Cash).into())).unwrap();
    let (takings, wine) = (2 * TICKET_PRICE + 2 * WINE_PRICE, TaxSum { rate: 1_900, gross: 1_190, tax: 190 });
    assert_eq!(
        (order.total.amount, office.left_on(&order.gift_purchase().unwrap().gift.code)),
        (FULL_BASKET, Some((2_000, 2_000)))
    );

    let report = office.report(GroupBy::Tax);
    assert_eq!((report.total.takings(), report.total.extras, report.total.donations), (takings, 1_190, 500));
    assert_eq!(report.rows.keys().collect::<Vec<_>>(), [&RowKey::None, &RowKey::Rate(700), &RowKey::Rate(1_900)]);
    assert_eq!(office.report(GroupBy::TicketType).rows[&RowKey::Name("Roof".into())].donations, 500);
    let month = office.month_figures(office.this_month());
    assert_eq!((month.extras(), *month.donations, month.gifts.closing()), (&[wine][..], Some(500), 2_000));
    assert_eq!((month.net_receipts(), month.deferred.added), (FULL_BASKET - 500, 2 * (4_500 - 294) + 1_000));
    let totals = office.fixture.state.till(till).unwrap().totals.clone();
    assert_eq!((totals.taxes.last(), *totals.donations, totals.gifts_sold), (Some(&wine), Some(500), 2_000));
    let receipt = &office.fixture.state.order_receipts(&order)[0];
    let others: Vec<_> = receipt.others.iter().map(|line| (line.kind, line.amount)).collect();
    assert_eq!(
        (receipt.total(), others),
        (FULL_BASKET, vec![(ItemKind::Donation, 500), (ItemKind::GiftVoucher, 2_000)])
    );

    office.invoice(order.id, "Firm").unwrap();
    for line in [1, 2, 0] {
        let refund = office.refund_line(order.id, line, None).unwrap().refunds.last().unwrap().id;
        office.pay_out(order.id, refund, all_by(Method::Cash)).unwrap();
    }
    let documents: Vec<_> = office.fixture.state.invoices_of(order.id).map(|invoice| invoice.total()).collect();
    assert_eq!(documents, [takings, -1_190], "only the wine needs a credit note");
    let till = office.fixture.state.till(till).unwrap();
    assert_eq!((till.expected_cash(), *till.totals.donations, till.totals.gifts_sold), (2 * TICKET_PRICE, Some(0), 0));
}

#[test]
fn extras_go_back_with_the_last_ticket_but_a_donation_and_a_voucher_stay() {
    let mut office = BoxOffice::with_bar();
    let lines = office.full_basket();
    let order = office.buy_basket(2, lines);
    office.refund(&order, &[0], false).unwrap();
    let cancel = |office: &mut BoxOffice| {
        let refund = RefundId(office.next_id());
        office
            .apply_for_order(
                CancelOrder { order: order.id, organization: Some(SHOP), refund, reason: "".into() }.into_command(),
            )
            .unwrap()
    };
    cancel(&mut office);
    let after = cancel(&mut office);
    let amounts: Vec<_> = after.refunds.iter().map(|refund| refund.amount).collect();
    assert_eq!((after.state, amounts), (OrderState::PartlyRefunded, vec![TICKET_PRICE, TICKET_PRICE + 2 * WINE_PRICE]));
    assert_eq!(office.refund_line(order.id, 0, Some(1)).unwrap_err(), Conflict::LineAlreadyRefunded.into());
    let by_buyer = RefundOrder {
        organization: None,
        lines: Added(Some([LineQuantity { line: 1, quantity: None }].into())),
        ..office.refund_request(order.id)
    };
    assert_eq!(office.apply(by_buyer.into_command()), Err(Violation::NotRefundable.into()));
    office.refund_line(order.id, 1, None).unwrap();
    let after = office.refund_line(order.id, 2, None).unwrap();
    assert_eq!((after.state, after.refunded_amount()), (OrderState::Refunded, FULL_BASKET));
}

#[test]
fn a_withdrawal_returns_what_is_left_of_the_voucher_and_nothing_else() {
    let mut office = BoxOffice::with_bar();
    let lines = NewLines { gift: Some(office.new_gift(6_000)), ..NewLines::default() };
    let order = office.buy_basket(1, lines);
    office.buy_with(1, &[&order.gift_purchase().unwrap().gift.code], PayRest::Nothing).unwrap();
    assert_eq!(office.refund_line(order.id, 0, None).unwrap_err(), Conflict::GiftInUse.into());
    let withdraw = WithdrawOrder { order: order.id, organization: None, refund: RefundId(office.next_id()) };
    let after = office.apply_for_order(withdraw.into_command()).unwrap();
    assert_eq!((after.refunded_amount(), after.places_at(SHOW)), (6_000 - TICKET_PRICE, 1));
}

#[test]
fn a_withdrawal_goes_back_as_money_although_the_voucher_has_paid_for_an_exchange() {
    let mut office = BoxOffice::with_bar();
    office.reprice(FRIDAY, |prices| prices.tiers[0].types[0].price += 3_000);
    let lines = NewLines { gift: Some(office.new_gift(5_000)), ..NewLines::default() };
    let order = office.buy_basket(1, lines);
    let code = order.gift_purchase().unwrap().gift.code.clone();
    let pay = Pay::Remote { gifts: vec![code.clone()], rest: PayRest::Nothing };
    let exchange = ExchangeTickets { pay, ..office.request(order.id, FRIDAY) };
    office.apply(exchange.into_command()).unwrap();
    let withdraw = WithdrawOrder { order: order.id, organization: None, refund: RefundId(office.next_id()) };
    let after = office.apply_for_order(withdraw.into_command()).unwrap();
    assert_eq!((office.fixture.state.owed_to_buyer(&after), office.left_on(&code)), (2_000, Some((0, 0))));
}

#[test]
fn some_ways_to_pay_do_not_suit_some_lines() {
    let mut office = BoxOffice::with_bar();
    office.sell_gift("PRESENT", 9_000, all_by(Method::Cash)).unwrap();
    let (hold, gift) = (office.hold(SHOW, 1), NewLines { gift: Some(office.new_gift(2_000)), ..NewLines::default() });
    let with_present = Pay::Remote { gifts: vec!["PRESENT".into()], rest: PayRest::Nothing };
    for (lines, pay, why) in [
        (gift.clone(), with_present.clone(), Violation::GiftBoughtWithGift),
        (gift, Pay::Desk(all_by(Method::Invoice).into()), Violation::LineNeedsPayment),
        (giving(500), Pay::Desk(all_by(Method::Invoice).into()), Violation::LineNeedsPayment),
        (giving(500), Pay::Comp, Violation::LineNeedsPayment),
        (giving(500), Pay::Free, Violation::NotFree),
    ] {
        assert_eq!(office.order_with(vec![hold], lines, pay).unwrap_err(), why.into());
    }
    office
        .order_with(
            vec![hold],
            NewLines { donations: giving(500).donations, ..with_extras(&[(WINE, 1)]) },
            with_present,
        )
        .unwrap();
    assert_eq!(office.left_on("PRESENT").unwrap().0, 9_000 - TICKET_PRICE - WINE_PRICE - 500);
    let hold = office.hold(SHOW, 1);
    assert_eq!(office.order_with(vec![hold], with_extras(&[(WINE, 1)]), Pay::Comp).unwrap().total.amount, 0);
}

#[test]
fn extras_follow_an_exchange_or_are_refunded() {
    let mut office = BoxOffice::with_bar();
    let first = office.buy_basket(2, with_extras(&[(PARKING, 1)]));
    let later = office.buy_basket(0, NewLines { adds_to: Some(first.id), ..with_extras(&[(PARKING, 1), (WINE, 1)]) });
    office.change_extra(PARKING, |parking| (parking.stock, parking.price) = (Some(1), euros(5_000)));
    let request = office.request(first.id, FRIDAY);
    let quote = office.fixture.state.quote_exchange(&request, booking::Actor::Buyer, office.fixture.now_ms).unwrap();
    let shown: Vec<_> = quote.following_extras(&office.fixture.state).iter().map(|extra| extra.moves_to).collect();
    assert_eq!(shown, [Some(FRIDAY), None, Some(FRIDAY)]);
    let (first, later) = (office.exchange(request).unwrap().id, later.id);
    let paid = [first, later].map(|id| office.latest(id)).map(|order| order.received() - order.refunded_amount());
    assert_eq!((office.parked(), paid), ([0, 1], [2 * TICKET_PRICE + PARKING_PRICE, WINE_PRICE]));
    office.refund(&office.latest(first), &[], false).unwrap();
    assert_eq!([first, later].map(|id| office.latest(id).state), [OrderState::Refunded; 2]);
}

#[test]
fn extras_need_a_ticket_and_are_handed_out_once() {
    let mut office = BoxOffice::with_bar();
    let order = office.buy_basket(2, with_extras(&[(WINE, 2)]));
    let on_friday = NewLines { extras: vec![(FRIDAY, extra(WINE, 1))], adds_to: Some(order.id), ..NewLines::default() };
    assert_eq!(office.order_with(vec![], on_friday, Pay::Cash).unwrap_err(), Conflict::ExtraWithoutTicket.into());
    office.collect(&order, 0, false).unwrap();
    assert_eq!(office.collect(&order, 1, false), Err(Conflict::AlreadyCollected.into()));
    office.collect(&order, 1, true).unwrap();
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.collect(&order, 0, false), Err(Conflict::TicketCannotCollect.into()));
    office.collect(&order, 1, false).unwrap();
    office.refund(&order, &[1], false).unwrap();
    assert_eq!(office.latest(order.id).refunded_amount(), 2 * TICKET_PRICE, "the wine has been drunk");
}

#[test]
fn a_cancelled_showtime_refunds_every_extra_but_no_donation() {
    let mut office = BoxOffice::with_bar();
    let first = office.buy_basket(1, NewLines { donations: giving(500).donations, ..with_extras(&[(WINE, 1)]) });
    let later = office.buy_basket(0, NewLines { adds_to: Some(first.id), ..with_extras(&[(PARKING, 1)]) });
    office.collect(&first, 0, false).unwrap();
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    let all = RefundShowtime { organization: SHOP, showtime: SHOW, keeps_fees: false, reason: "".into() };
    office.apply(all.into_command()).unwrap();
    (0..3).for_each(|_| office.advance(1_000));
    let refunded = [first.id, later.id].map(|id| office.latest(id).refunded_amount());
    assert_eq!(refunded, [TICKET_PRICE + WINE_PRICE, PARKING_PRICE]);
}

#[test]
fn a_refund_can_be_donated_unless_it_is_not_money() {
    let mut office = BoxOffice::with_bar();
    office.set_invoicing(TaxRounding::PerTicket);
    let (order, unpaid) = (office.bought_online(1), office.sell(1, all_by(Method::Invoice)).unwrap());
    office.invoice(order.id, "Firm").unwrap();
    let mut donate = |order: OrderId| {
        let request = RefundOrder { donate_to: Added(Some(FUND)), ..office.refund_request(order) };
        office.apply_for_order(request.into_command())
    };
    assert_eq!(donate(unpaid.id).unwrap_err(), Conflict::NothingToDonate.into());
    let after = donate(order.id).unwrap();
    let (state, total) = (&office.fixture.state, office.report(GroupBy::Event).total);
    assert_eq!((after.refunded_amount(), after.places_at(SHOW), after.refunds[0].task), (0, 0, None));
    assert_eq!((total.takings(), total.donations), (TICKET_PRICE, TICKET_PRICE));
    assert_eq!(state.invoices_of(order.id).map(|invoice| invoice.total()).sum::<i64>(), 0);
    assert_eq!(state.order_receipts(&after)[1].others[0].amount, TICKET_PRICE);
    assert_eq!(office.refund_line(order.id, 0, None).unwrap().refunded_amount(), TICKET_PRICE);
}

#[test]
fn a_donation_needs_no_tickets() {
    let mut office = BoxOffice::with_bar();
    let order = office.buy_basket(0, NewLines { currency: Some(euros(0).currency), ..giving(2_500) });
    let report = office.report(GroupBy::Day).total;
    assert_eq!((order.state, report.takings(), report.tax, report.donations), (OrderState::Paid, 0, 0, 2_500));
    office.set_invoicing(TaxRounding::PerTicket);
    assert_eq!(office.invoice(order.id, "Firm"), Err(Conflict::NothingToInvoice.into()));
}

#[test]
fn a_donation_that_is_charged_back_was_not_given() {
    let mut office = BoxOffice::with_bar();
    let order = office.buy_basket(0, NewLines { currency: Some(euros(0).currency), ..giving(20_000) });
    let given = |office: &BoxOffice| {
        let month = office.month_figures(office.this_month());
        (office.fixture.state.donated(&office.latest(order.id)), month.donations.unwrap_or(0), month.net_receipts())
    };
    office.dispute(order.id, 20_000, DisputeState::Lost);
    assert_eq!(given(&office), (vec![], 0, 0));
    office.dispute(order.id, 20_000, DisputeState::Won);
    assert_eq!(given(&office), (vec![(FUND, 20_000)], 20_000, 0));
    office.dispute(order.id, 20_000, DisputeState::Lost);
    office.refund_line(order.id, 0, None).unwrap();
    assert_eq!((given(&office).0, given(&office).1), (vec![], 0));
}

#[test]
fn a_donation_that_is_charged_back_is_not_owed_and_is_in_no_report() {
    let mut office = BoxOffice::with_bar();
    let [order, _] = [0; 2].map(|_| office.buy_basket(1, giving(2_000)));
    office.dispute(order.id, TICKET_PRICE + 2_000, DisputeState::Lost);
    let owed = |office: &BoxOffice| {
        office.assert_one_calculation();
        assert_eq!(office.report(GroupBy::Event).total.donations, 2_000);
        let balance = office.order_balance(order.id);
        (balance.owed_by_buyer(), balance.owed_to_buyer, balance.lost_donations)
    };
    assert_eq!(owed(&office), (TICKET_PRICE, 0, 2_000));
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(owed(&office), (0, 0, 2_000));
    assert_eq!(office.pay_invoice(order.id, all_by(Method::Cash)), Err(Conflict::NothingUnpaid.into()));
}

#[test]
fn a_ticket_that_was_refunded_at_the_provider_does_not_take_the_donation_with_it() {
    use booking::finance::merchants::disputes::{DASHBOARD_REFUND, Dispute};
    let mut office = BoxOffice::with_bar();
    let order = office.buy_basket(1, giving(2_000));
    let dispute = Dispute {
        reference: "re_1".into(),
        state: DisputeState::Lost,
        amount: booking::finance::money::Money { amount: TICKET_PRICE, ..order.total },
        reason: DASHBOARD_REFUND.into(),
        opened_at_ms: 1,
        respond_by_ms: None,
        as_of_ms: 1,
    };
    office
        .apply(booking::command::ReportDispute { organization: SHOP, order: order.id, dispute }.into_command())
        .unwrap();
    office.refund(&order, &[0], false).unwrap();
    office.assert_one_calculation();
    let balance = office.order_balance(order.id);
    assert_eq!((balance.went_back(), balance.owed_to_buyer, balance.owed_by_buyer()), (TICKET_PRICE, 0, 0));
    assert_eq!(office.report(GroupBy::Event).total.donations, 2_000);
}

#[test]
fn a_late_payment_needs_its_extras_to_be_in_stock() {
    let mut office = BoxOffice::with_bar();
    let (hold, pay) = (office.hold_with(&[10, 11], &[extra(PARKING, 2)]).unwrap(), office.pay_online());
    let late = office.place_order(vec![hold], pay).unwrap();
    office.advance(3_600_000);
    office.buy_basket(1, with_extras(&[(PARKING, 1)]));
    let late = office.capture(late.id, late.total.amount).unwrap();
    assert_eq!((late.tickets.len(), late.refunded_amount(), office.parked()), (0, late.total.amount, [1, 0]));
}

#[test]
fn a_lost_basket_is_restored_from_its_payment_if_its_extras_are_in_stock() {
    let mut old = BoxOffice::with_bar();
    let mut new = old.successor();
    let lines = NewLines { extras: with_extras(&[(PARKING, 2)]).extras, ..old.full_basket() };
    let (hold, pay) = (old.hold_with(&[10, 11], &[]).unwrap(), old.pay_online());
    let order = old.order_with(vec![hold], lines, pay).unwrap();
    let paid = old.captured(&order);
    assert!(!format!("{:?}", paid.reference).contains("BOUGHT"), "the provider is not told the code");
    new.last_id += 1_000;
    new.buy_basket(1, with_extras(&[(PARKING, 1)]));
    new.read_provider(&paid, &[]);
    assert_eq!(new.obstacles(), [Some(Obstacle::ExtrasTaken)]);
    new.change_extra(PARKING, |parking| parking.stock = Some(3));
    new.decide_lost(order.id, LostSaleDecision::Restore).unwrap();
    let restored = new.latest(order.id);
    let voucher = new.left_on(&restored.gift_purchase().unwrap().gift.code);
    assert_eq!((restored.total, new.parked(), voucher), (order.total, [3, 0], Some((2_000, 2_000))));
}

#[test]
fn extras_are_earned_at_the_showtime_that_they_have_moved_to() {
    let mut office = BoxOffice::with_bar();
    let month = office.this_month();
    office.play_in(month);
    office.update_showtime(FRIDAY, |details| details.starts_at_ms += 90 * DAY_MS);
    let order = office.buy_basket(1, with_extras(&[(WINE, 1)]));
    assert_eq!(office.month_figures(month).deferred.closing(), 0);
    office.change_date(order.id, FRIDAY).unwrap();
    assert_eq!(office.month_figures(month).deferred.closing(), 4_500 - 294 + 500);
}

#[test]
fn a_voucher_that_was_sold_under_rules_10_is_a_line_too() {
    let mut office = BoxOffice::with_rules(10);
    office.open_shop();
    let card = office.by_card();
    let order = office.order_gift("PRESENT", 5_000, card).unwrap();
    let order = office.capture(order.id, 5_000).unwrap();
    assert_eq!((order.stored_lines(), order.gift_line()), (&[][..], Some((0, 5_000))));
    office.refund(&order, &[], false).unwrap();
    assert_eq!((office.latest(order.id).kept_for(ItemKind::GiftVoucher), office.left_on("PRESENT")), (0, Some((0, 0))));
}

#[test]
fn a_basket_is_paid_at_the_desk_in_parts_in_rounded_cash_or_at_another_register() {
    const TOTAL: i64 = TICKET_PRICE + 2 * WINE_PRICE + 500 + 2_000;
    let ways = [
        (paying(&[(Method::Card, Some(5_000), ""), (Method::Cash, None, "")]), vec![5_000, TOTAL - 5_000]),
        (DeskPaymentInput { cash_step: 100, ..all_by(Method::Cash) }, vec![8_400]),
        (paying(&[(Method::Register, None, "R-1")]), vec![TOTAL]),
    ];
    for (way, taken) in ways {
        let (mut office, uses_other_register) = (BoxOffice::with_bar(), taken == [TOTAL]);
        office.apply(SetDeskSettings { organization: SHOP, uses_other_register }.into_command()).unwrap();
        let (hold, lines) = (office.hold(SHOW, 1), office.full_basket());
        let order = office.order_with(vec![hold], lines, Pay::Desk(way.into())).unwrap();
        let Payment::Desk(paid) = &order.payment else { panic!("{order:?}") };
        assert_eq!((order.total.amount, paid.tenders.iter().map(|one| one.amount).collect()), (TOTAL, taken));
        office.refund_line(order.id, 0, Some(1)).unwrap();
        assert_eq!(office.order_balance(order.id).owed_to_buyer, WINE_PRICE);
    }
}
