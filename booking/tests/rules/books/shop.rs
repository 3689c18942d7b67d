//! Gift vouchers from home: bought, spent in parts, and refunded to.

use std::sync::Arc;

use booking::books::report::By;
use booking::books::shop::GiftShop;
use booking::books::tenders::Method;
use booking::command::{Fact, NewGift, OrderGift, Pay, PayRest, RefundOrder, ReportPayment, SetGiftShop, SetRetention};
use booking::ids::{GiftId, OrderId, PaymentId, RefundId};
use booking::letters::Letter;
use booking::limits::{DAY_MS, PAYMENT_TIME_MS};
use booking::money::Currency;
use booking::orders::{Buyer, Order, OrderState};
use booking::payments::remote::Ordered;
use booking::refunds::RefundState;
use booking::rejection::{Conflict, Violation};
use booking::{Added, Command, Rejection, Thing};

use super::transfers::booked;
use super::{Office, SHOW, TICKET, all_by, euros, paying};
use crate::house::SHOP;

impl Office {
    pub(super) fn open_shop(&mut self) {
        let shop = GiftShop { is_offered: true, currency: Currency::EUR, amounts: vec![5_000], min: 500, max: 50_000 };
        self.ask(Command::SetGiftShop(SetGiftShop { organization: SHOP, shop }.into())).unwrap();
    }

    pub(super) fn by_card(&mut self) -> PayRest {
        PayRest::Online { id: PaymentId(self.id()), return_url: None, token: None }
    }

    pub(super) fn order_gift(&mut self, code: &str, amount: i64, pay: PayRest) -> Result<Arc<Order>, Rejection> {
        let ordered = Ordered { gift: NewGift { id: GiftId(self.id()), code: code.into() }, message: "Enjoy".into() };
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let order = OrderGift { id: OrderId(self.id()), organization: SHOP, amount, ordered, buyer, pay };
        self.order(Command::OrderGift(order.into()))
    }

    pub(super) fn capture(&mut self, order: OrderId, amount: i64) -> Result<Arc<Order>, Rejection> {
        let (intent, fact) = (Some("pi".into()), Fact::Captured { amount: euros(amount) });
        self.order(Command::ReportPayment(ReportPayment { organization: SHOP, order, intent, fact }.into()))
    }

    pub(super) fn refund_to_gift(&mut self, order: &Order, code: &str) -> Result<Arc<Order>, Rejection> {
        let tickets = order.tickets.iter().filter(|ticket| ticket.is_valid()).map(|ticket| ticket.id).take(1).collect();
        let (id, organization) = (RefundId(self.id()), Some(SHOP));
        let refund = RefundOrder {
            id,
            order: order.id,
            organization,
            tickets,
            keeps_fees: false,
            reason: "".into(),
            gift: Added(None),
        };
        let gift = NewGift { id: GiftId(self.id()), code: code.into() };
        self.order(Command::RefundOrder(RefundOrder { gift: Added(Some(gift)), ..refund }.into()))
    }

    fn buy_with(&mut self, count: usize, codes: &[&str], rest: PayRest) -> Result<Arc<Order>, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place(vec![hold], Pay::Remote { gifts: codes.iter().map(|code| (*code).into()).collect(), rest })
    }

    /// A voucher's balance, and what can be spent of it.
    fn left_on(&self, code: &str) -> Option<(i64, i64)> {
        self.house.state.gift_by_code(SHOP, code).map(|gift| (gift.balance, self.house.state.available(gift.id)))
    }
}

#[test]
fn a_voucher_exists_once_it_is_paid_and_is_a_debt_and_not_a_sale() {
    let mut office = Office::new();
    let card = office.by_card();
    assert_eq!(office.order_gift("ONE", 5_000, card.clone()), Err(Conflict::GiftsNotOffered.into()));
    office.open_shop();
    office.take_transfers(25);
    assert!(office.order_gift("ONE", 499, card.clone()).is_err());
    assert_eq!(office.order_gift("ONE", 5_000, PayRest::Nothing), Err(Violation::NotFree.into()));
    let [paid, never] = ["ONE", "TWO"].map(|code| office.order_gift(code, 5_000, card.clone()).unwrap().id);
    let slow = office.order_gift("THREE", 2_000, PayRest::Transfer).unwrap().id;
    assert_eq!(office.left_on("ONE"), None);
    office.capture(paid, 5_000).unwrap();
    office.pass(DAY_MS);
    office.import(vec![booked(1, 2_000, &[slow])]);
    assert_eq!(
        ["ONE", "TWO", "THREE"].map(|code| office.left_on(code)),
        [Some((5_000, 5_000)), None, Some((2_000, 2_000))]
    );
    assert_eq!((office.order_state(never), office.letters(paid)), (OrderState::Failed, vec![Letter::Gift(paid)]));
    let report = office.report(By::Event);
    assert_eq!((report.total.sold, report.payments.unwrap().owed.gifts), (0, 7_000));

    // Only one that is whole can be given back.
    office.sell(1, paying(&[(Method::Gift, Some(1), "THREE"), (Method::Cash, None, "")])).unwrap();
    assert_eq!(office.cancel(slow), Err(Conflict::GiftInUse.into()));
    let refund = office.cancel(paid).unwrap().refunds[0].clone();
    assert_eq!((refund.amount, refund.state, office.left_on("ONE")), (5_000, RefundState::Pending, Some((0, 0))));
}

#[test]
fn whoever_bought_a_voucher_is_forgotten_in_time_and_the_voucher_stays() {
    let mut office = Office::new();
    office.open_shop();
    office.ask(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) })).unwrap();
    let card = office.by_card();
    let order = office.order_gift("ONE", 5_000, card).unwrap().id;
    office.capture(order, 5_000).unwrap();
    office.pass(30 * DAY_MS - 1);
    assert_eq!(&*office.house.state.order(order).unwrap().buyer.name, "Ada");
    office.pass(1);
    let order = office.house.state.order(order).unwrap();
    assert_eq!((&*order.buyer.email, &*order.buys().unwrap().message), ("", ""));
    assert_eq!(office.left_on("ONE"), Some((5_000, 5_000)));
}

#[test]
fn an_unpaid_order_reserves_its_part_so_that_nothing_is_spent_twice() {
    let mut office = Office::new();
    office.sell_gift("ONE", 3_000, all_by(Method::Cash)).unwrap();
    office.sell_gift("TWO", 9_000, all_by(Method::Cash)).unwrap();
    let card = office.by_card();
    assert_eq!(office.buy_with(1, &["NONE"], card.clone()), Err(Rejection::NotFound(Thing::Gift)));
    assert_eq!(office.buy_with(1, &["ONE"], PayRest::Nothing), Err(Violation::NotFree.into()));
    let slow = office.buy_with(1, &["ONE"], card.clone()).unwrap();
    assert_eq!((slow.due().amount, office.left_on("ONE")), (TICKET - 3_000, Some((3_000, 0))));
    let spent = Err(Conflict::GiftBalanceTooLow.into());
    assert_eq!(office.buy_with(1, &["ONE"], card.clone()), spent);
    assert_eq!(office.sell(1, paying(&[(Method::Gift, Some(1), "ONE"), (Method::Cash, None, "")])), spent);

    office.pass(PAYMENT_TIME_MS);
    let quick = office.buy_with(1, &["ONE", "TWO"], card).unwrap();
    assert_eq!((quick.state, quick.online()), (OrderState::Paid, None));
    assert_eq!(
        [office.left_on("ONE"), office.left_on("TWO")],
        [Some((0, 0)), Some((12_000 - TICKET, 12_000 - TICKET))]
    );
    let late = office.capture(slow.id, TICKET - 3_000).unwrap();
    assert_eq!((late.state, late.given_back()), (OrderState::Failed, TICKET - 3_000));
}

#[test]
fn a_voucher_gets_its_part_back_first_and_never_becomes_money() {
    let mut office = Office::new();
    office.sell_gift("ONE", 6_000, all_by(Method::Cash)).unwrap();
    let card = office.by_card();
    let order = office.buy_with(2, &["ONE"], card).unwrap();
    let order = office.capture(order.id, 2 * TICKET - 6_000).unwrap();
    office.refund(&order, &[0], false).unwrap();
    assert_eq!(office.left_on("ONE"), Some((TICKET, TICKET)));
    office.refund(&order, &[1], false).unwrap();
    let state = &office.house.state;
    let refunds = state.order(order.id).unwrap().refunds.iter().map(|of| (state.in_money(order.id, of), of.state));
    assert_eq!(refunds.collect::<Vec<_>>(), [(0, RefundState::Done), (2 * TICKET - 6_000, RefundState::Pending)]);
    assert_eq!(office.left_on("ONE"), Some((6_000, 6_000)));
}

#[test]
fn a_refund_goes_to_a_voucher_if_the_buyer_wants_it_and_has_paid() {
    let mut office = Office::new();
    let (hold, id) = (office.hold(SHOW, 2), PaymentId(1));
    let order = office.place(vec![hold], Pay::Online { id, return_url: None, token: None }).unwrap();
    let order = office.capture(order.id, 2 * TICKET).unwrap();
    let refund = office.refund_to_gift(&order, "NEW").unwrap().refunds[0].clone();
    assert_eq!((refund.state, refund.task, office.left_on("NEW")), (RefundState::Done, None, Some((TICKET, TICKET))));
    assert_eq!(office.letters(order.id).last(), Some(&Letter::Repaid(order.id, refund.id)));
    let unpaid = office.sell(1, all_by(Method::Invoice)).unwrap();
    assert_eq!(office.refund_to_gift(&unpaid, "FREE"), Err(Violation::MethodNotAllowed.into()));
}
