//! Gift vouchers online: buying them, spending them in parts, and refunding to them.

use std::sync::Arc;

use booking::catalogue::changes::customers::Customers;
use booking::catalogue::changes::{Preview, PreviewRequest, ShowtimeEdit};
use booking::command::CancellationRefunds;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{
    NewGift, OrderGift, Pay, PayRest, PaymentEvent, RefundOrder, ReportPayment, SetGiftShop, SetRetention,
};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method;
use booking::finance::gift_vouchers::shop::GiftShop;
use booking::finance::money::Currency;
use booking::finance::payments::remote::GiftPurchase;
use booking::finance::refunds::RefundState;
use booking::ids::{GiftId, OrderId, PaymentId, RefundId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::selling::orders::{Buyer, Order, OrderState};
use booking::{Added, Command, Rejection, Resource};

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, euros, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    pub(crate) fn open_shop(&mut self) {
        let shop = GiftShop { is_offered: true, currency: Currency::EUR, amounts: vec![5_000], min: 500, max: 50_000 };
        self.apply(Command::SetGiftShop(SetGiftShop { organization: SHOP, shop }.into())).unwrap();
    }

    pub(crate) fn by_card(&mut self) -> PayRest {
        PayRest::Online { id: PaymentId(self.next_id()), return_url: None, token: None }
    }

    pub(crate) fn order_gift(&mut self, code: &str, amount: i64, pay: PayRest) -> Result<Arc<Order>, Rejection> {
        let ordered =
            GiftPurchase { gift: NewGift { id: GiftId(self.next_id()), code: code.into() }, message: "Enjoy".into() };
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let order = OrderGift { id: OrderId(self.next_id()), organization: SHOP, amount, ordered, buyer, pay };
        self.apply_for_order(Command::OrderGift(order.into()))
    }

    pub(crate) fn capture(&mut self, order: OrderId, amount: i64) -> Result<Arc<Order>, Rejection> {
        let (intent, fact) = (Some("pi".into()), PaymentEvent::Captured { amount: euros(amount) });
        self.apply_for_order(Command::ReportPayment(
            ReportPayment { organization: SHOP, order, intent, event: fact }.into(),
        ))
    }

    pub(crate) fn refund_to_gift(&mut self, order: &Order, code: &str) -> Result<Arc<Order>, Rejection> {
        let tickets = order.tickets.iter().filter(|ticket| ticket.is_valid()).map(|ticket| ticket.id).take(1).collect();
        let (id, organization) = (RefundId(self.next_id()), Some(SHOP));
        let refund = RefundOrder {
            id,
            order: order.id,
            organization,
            tickets,
            keeps_fees: false,
            reason: "".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        let gift = NewGift { id: GiftId(self.next_id()), code: code.into() };
        self.apply_for_order(Command::RefundOrder(RefundOrder { gift: Added(Some(gift)), ..refund }.into()))
    }

    pub(crate) fn buy_with(&mut self, count: usize, codes: &[&str], rest: PayRest) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place_order(vec![hold], Pay::Remote { gifts: codes.iter().map(|code| (*code).into()).collect(), rest })
    }

    /// A voucher's balance and the part of it that is not reserved.
    pub(crate) fn left_on(&self, code: &str) -> Option<(i64, i64)> {
        self.fixture
            .state
            .gift_by_code(SHOP, code)
            .map(|gift| (gift.balance, self.fixture.state.available_gift_balance(gift.id)))
    }
}

#[test]
fn voucher_is_issued_once_paid_and_counts_as_a_liability() {
    let mut office = BoxOffice::new();
    let card = office.by_card();
    assert_eq!(office.order_gift("ONE", 5_000, card.clone()), Err(Conflict::GiftsNotOffered.into()));
    office.open_shop();
    office.enable_transfers(25);
    assert!(office.order_gift("ONE", 499, card.clone()).is_err());
    assert_eq!(office.order_gift("ONE", 5_000, PayRest::Nothing), Err(Violation::NotFree.into()));
    let [paid, never] = ["ONE", "TWO"].map(|code| office.order_gift(code, 5_000, card.clone()).unwrap().id);
    let slow = office.order_gift("THREE", 2_000, PayRest::Transfer).unwrap().id;
    assert_eq!(office.left_on("ONE"), None);
    office.capture(paid, 5_000).unwrap();
    office.advance(DAY_MS);
    office.import(vec![bank_credit(1, 2_000, &[slow])]);
    assert_eq!(
        ["ONE", "TWO", "THREE"].map(|code| office.left_on(code)),
        [Some((5_000, 5_000)), None, Some((2_000, 2_000))]
    );
    assert_eq!((office.order_state(never), office.messages(paid)), (OrderState::Failed, vec![MessageKind::Gift(paid)]));
    let report = office.report(GroupBy::Event);
    assert_eq!((report.total.sold, report.payments.unwrap().owed.gifts), (0, 7_000));

    // Only an unused voucher can be cancelled.
    office.sell(1, paying(&[(Method::Gift, Some(1), "THREE"), (Method::Cash, None, "")])).unwrap();
    assert_eq!(office.cancel(slow), Err(Conflict::GiftInUse.into()));
    let refund = office.cancel(paid).unwrap().refunds[0].clone();
    assert_eq!((refund.amount, refund.state, office.left_on("ONE")), (5_000, RefundState::Pending, Some((0, 0))));
}

#[test]
fn retention_erases_the_buyer_but_keeps_the_voucher() {
    let mut office = BoxOffice::new();
    office.open_shop();
    office.apply(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) })).unwrap();
    let card = office.by_card();
    let order = office.order_gift("ONE", 5_000, card).unwrap().id;
    office.capture(order, 5_000).unwrap();
    office.advance(30 * DAY_MS - 1);
    assert_eq!(&*office.fixture.state.order(order).unwrap().buyer.name, "Ada");
    office.advance(1);
    let order = office.fixture.state.order(order).unwrap();
    assert_eq!((&*order.buyer.email, &*order.gift_purchase().unwrap().message), ("", ""));
    assert_eq!(office.left_on("ONE"), Some((5_000, 5_000)));
}

#[test]
fn an_unpaid_order_reserves_its_part_so_that_nothing_is_spent_twice() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 3_000, all_by(Method::Cash)).unwrap();
    office.sell_gift("TWO", 9_000, all_by(Method::Cash)).unwrap();
    let card = office.by_card();
    assert_eq!(office.buy_with(1, &["NONE"], card.clone()), Err(Rejection::NotFound(Resource::Gift)));
    assert_eq!(office.buy_with(1, &["ONE"], PayRest::Nothing), Err(Violation::NotFree.into()));
    let slow = office.buy_with(1, &["ONE"], card.clone()).unwrap();
    assert_eq!((slow.due().amount, office.left_on("ONE")), (TICKET_PRICE - 3_000, Some((3_000, 0))));
    let spent = Err(Conflict::GiftBalanceTooLow.into());
    assert_eq!(office.buy_with(1, &["ONE"], card.clone()), spent);
    assert_eq!(office.sell(1, paying(&[(Method::Gift, Some(1), "ONE"), (Method::Cash, None, "")])), spent);

    office.advance(crate::fixture::UNANSWERED_ORDER_MS);
    let quick = office.buy_with(1, &["ONE", "TWO"], card).unwrap();
    assert_eq!((quick.state, quick.online()), (OrderState::Paid, None));
    assert_eq!(
        [office.left_on("ONE"), office.left_on("TWO")],
        [Some((0, 0)), Some((12_000 - TICKET_PRICE, 12_000 - TICKET_PRICE))]
    );
    let late = office.capture(slow.id, TICKET_PRICE - 3_000).unwrap();
    assert_eq!((late.state, late.refunded_amount()), (OrderState::Failed, TICKET_PRICE - 3_000));
}

#[test]
fn refunds_go_to_the_voucher_first_and_never_cash_it_out() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 6_000, all_by(Method::Cash)).unwrap();
    let card = office.by_card();
    let order = office.buy_with(2, &["ONE"], card).unwrap();
    let order = office.capture(order.id, 2 * TICKET_PRICE - 6_000).unwrap();
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.left_on("ONE"), Some((TICKET_PRICE, TICKET_PRICE)));
    office.refund(&order, &[1], false).unwrap();
    let state = &office.fixture.state;
    let refunds = state
        .order(order.id)
        .unwrap()
        .refunds
        .iter()
        .map(|refund| (state.refund_money_amount(order.id, refund), refund.state));
    assert_eq!(refunds.collect::<Vec<_>>(), [(0, RefundState::Done), (2 * TICKET_PRICE - 6_000, RefundState::Pending)]);
    assert_eq!(office.left_on("ONE"), Some((6_000, 6_000)));
}

#[test]
fn a_refund_goes_to_a_voucher_if_the_buyer_wants_it_and_has_paid() {
    let mut office = BoxOffice::new();
    let (hold, id) = (office.hold(SHOW, 2), PaymentId(1));
    let order = office.place_order(vec![hold], Pay::Online { id, return_url: None, token: None }).unwrap();
    let order = office.capture(order.id, 2 * TICKET_PRICE).unwrap();
    let refund = office.refund_to_gift(&order, "NEW").unwrap().refunds[0].clone();
    assert_eq!(
        (refund.state, refund.task, office.left_on("NEW")),
        (RefundState::Done, None, Some((TICKET_PRICE, TICKET_PRICE)))
    );
    assert_eq!(office.messages(order.id).last(), Some(&MessageKind::RefundByGiftOrBank(order.id, refund.id)));
    let unpaid = office.sell(1, all_by(Method::Invoice)).unwrap();
    assert_eq!(office.refund_to_gift(&unpaid, "FREE"), Err(Violation::MethodNotAllowed.into()));
}

#[test]
fn a_cancellations_preview_counts_only_the_cards_part_as_going_back_to_it() {
    let mut office = BoxOffice::new();
    office.sell_gift("ONE", 3_000, all_by(Method::Cash)).unwrap();
    let card = office.by_card();
    let order = office.buy_with(1, &["ONE"], card).unwrap();
    office.capture(order.id, order.due().amount).unwrap();
    let (state, refunds) = (&office.fixture.state, CancellationRefunds::Full);
    let mut details = state.showtime(SHOW).unwrap().details.clone();
    details.state = booking::catalogue::ShowtimeState::Cancelled;
    let edits = vec![ShowtimeEdit { id: SHOW, details, include: None }];
    let request = PreviewRequest { organization: SHOP, edits, refunds, prices_of: None };
    let preview = Preview::new(state, request, office.fixture.now_ms).unwrap();
    let sums = Customers::of(state, preview.included(), refunds).refunds[&Currency::EUR];
    assert_eq!((sums.total, sums.online), (TICKET_PRICE, TICKET_PRICE - 3_000));
}
