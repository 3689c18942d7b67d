//! Withdrawing from the online purchase of a gift voucher. `BoxOffice` checks the ledger after every command.

use std::sync::Arc;

use booking::command::rejection::Conflict;
use booking::command::{PayRest, SendWithdrawalLinks, WithdrawOrder};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method;
use booking::finance::gift_vouchers::gift_changes::GiftState;
use booking::finance::gift_vouchers::withdrawal::{WithdrawalMessage, WithdrawalStatus};
use booking::finance::refunds::RefundState;
use booking::ids::{OrderId, RefundId};
use booking::limits::{DAY_MS, ORDER_LOOKUPS_MAX};
use booking::messages::MessageKind;
use booking::selling::orders::{Order, OrderState};
use booking::{Command, Rejection};

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

impl BoxOffice {
    fn with_gift_shop() -> Self {
        let mut office = Self::new();
        office.open_shop();
        office.enable_transfers(25);
        office
    }

    fn buy_gift_by_card(&mut self, code: &str, amount: i64) -> OrderId {
        let card = self.by_card();
        let order = self.order_gift(code, amount, card).unwrap().id;
        self.capture(order, amount).unwrap().id
    }

    fn withdraw(&mut self, order: OrderId) -> Result<Arc<Order>, Rejection> {
        let refund = RefundId(self.next_id());
        self.apply_for_order(Command::WithdrawOrder(WithdrawOrder { order, organization: None, refund }))
    }

    fn count_withdrawal_messages(&self, order: OrderId, kind: WithdrawalMessage) -> usize {
        self.messages(order).iter().filter(|sent| **sent == MessageKind::Withdrawal(order, kind)).count()
    }

    fn is_voided(&self, code: &str) -> bool {
        self.fixture.state.gift_by_code(SHOP, code).unwrap().state() == GiftState::Voided
    }
}

#[test]
fn withdrawal_voids_the_voucher_and_refunds_the_card_once() {
    let mut office = BoxOffice::with_gift_shop();
    let id = office.buy_gift_by_card("ONE", 5_000);
    let order = office.withdraw(id).unwrap();
    assert_eq!((order.state, order.withdrawn_at_ms()), (OrderState::Refunded, Some(office.fixture.state.now_ms())));
    assert_eq!((order.refunded_amount(), order.refunds[0].state), (5_000, RefundState::Pending));
    assert!(office.is_voided("ONE"));
    assert_eq!(office.report(GroupBy::Event).payments.unwrap().owed.gifts, 0);

    assert_eq!(office.withdraw(id), Ok(order));
    assert_eq!(office.count_withdrawal_messages(id, WithdrawalMessage::Received), 1);
}

#[test]
fn withdrawal_after_a_transfer_leaves_a_refund_for_staff_to_send() {
    let mut office = BoxOffice::with_gift_shop();
    let id = office.order_gift("ONE", 2_000, PayRest::Transfer).unwrap().id;
    office.import(vec![bank_credit(1, 2_000, &[id])]);
    let refund = office.withdraw(id).unwrap().refunds[0].clone();
    assert_eq!((refund.amount, refund.state), (2_000, RefundState::Due));
    office.pay_out(id, refund.id, all_by(Method::Transfer)).unwrap();
}

#[test]
fn withdrawal_refunds_only_what_is_left_of_the_voucher() {
    let mut office = BoxOffice::with_gift_shop();
    let [partly, wholly] =
        [("ONE", 10_000), ("TWO", TICKET_PRICE)].map(|(code, value)| office.buy_gift_by_card(code, value));
    let ticket = office.sell(1, paying(&[(Method::Gift, None, "ONE")])).unwrap();
    office.sell(1, paying(&[(Method::Gift, None, "TWO")])).unwrap();
    assert_eq!(office.withdraw(wholly), Err(Conflict::GiftInUse.into()));
    assert_eq!(office.withdraw(partly).unwrap().refunded_amount(), 10_000 - TICKET_PRICE);
    assert!(office.is_voided("ONE"));
    assert_eq!(office.order_state(ticket.id), OrderState::Paid);
}

#[test]
fn withdrawal_waits_for_an_order_that_has_reserved_the_voucher() {
    let mut office = BoxOffice::with_gift_shop();
    let id = office.buy_gift_by_card("ONE", 1_000);
    let card = office.by_card();
    office.buy_with(1, &["ONE"], card).unwrap();
    assert_eq!(office.withdraw(id), Err(Conflict::GiftReserved.into()));
    office.advance(crate::fixture::UNANSWERED_ORDER_MS);
    assert_eq!(office.withdraw(id).unwrap().refunded_amount(), 1_000);
}

#[test]
fn withdrawal_cancels_an_unpaid_order() {
    let mut office = BoxOffice::with_gift_shop();
    let card = office.by_card();
    for (code, pay) in [("ONE", card), ("TWO", PayRest::Transfer)] {
        let id = office.order_gift(code, 2_000, pay).unwrap().id;
        let order = office.withdraw(id).unwrap();
        assert_eq!((order.state, order.refunds.len(), office.left_on(code)), (OrderState::Cancelled, 0, None));
        assert_eq!(office.count_withdrawal_messages(id, WithdrawalMessage::Received), 1);
    }
}

#[test]
fn withdrawal_is_refused_for_tickets_and_for_ended_orders() {
    let mut office = BoxOffice::with_gift_shop();
    let tickets = office.sell(1, all_by(Method::Cash)).unwrap().id;
    assert_eq!(office.withdraw(tickets), Err(Conflict::NoRightOfWithdrawal.into()));
    let refunded = office.buy_gift_by_card("ONE", 5_000);
    office.cancel(refunded).unwrap();
    assert_eq!(office.withdraw(refunded), Err(Conflict::NothingToWithdraw.into()));
}

#[test]
fn withdrawal_period_lasts_fourteen_whole_days_and_ends_on_a_weekday() {
    let mut office = BoxOffice::with_gift_shop();
    // Noon on a Thursday, and then on each following day.
    let week_ms = 7 * DAY_MS;
    office.advance(week_ms - office.fixture.now_ms % week_ms + DAY_MS / 2);
    let mut last = OrderId(0);
    for (n, days) in [14, 14, 16, 15, 14, 14, 14].into_iter().enumerate() {
        last = office.buy_gift_by_card(&format!("GIFT{n}"), 1_000);
        let midnight_ms = (office.fixture.now_ms / DAY_MS + 1) * DAY_MS;
        let order = office.fixture.state.order(last).unwrap();
        assert_eq!(order.withdrawal_ends_at_ms(), Some(midnight_ms + days * DAY_MS), "day {n}");
        office.advance(DAY_MS);
    }
    let order = office.fixture.state.order(last).unwrap().clone();
    let end_ms = order.withdrawal_ends_at_ms().unwrap();
    assert_eq!(
        office.fixture.state.withdrawal_status(&order, end_ms - 1),
        Some(WithdrawalStatus::Open { refund: 1_000 })
    );
    office.advance(end_ms - office.fixture.now_ms);
    assert_eq!(office.withdraw(last), Err(Conflict::WithdrawalTooLate.into()));
}

#[test]
fn withdrawal_links_go_only_to_buyers_and_are_limited() {
    let mut office = BoxOffice::with_gift_shop();
    let id = office.buy_gift_by_card("ONE", 5_000);
    let ask = |email: &str| Command::SendWithdrawalLinks(SendWithdrawalLinks { email: email.into() });
    let unknown = office.apply(ask("bob@example.org"));
    assert_eq!(office.count_withdrawal_messages(id, WithdrawalMessage::Links), 0);
    for _ in 0..=ORDER_LOOKUPS_MAX {
        assert_eq!(office.apply(ask("Ada@example.org")), unknown);
    }
    assert_eq!(office.count_withdrawal_messages(id, WithdrawalMessage::Links), ORDER_LOOKUPS_MAX);
}
