//! Late events: reports about refunds that were already settled, payments for cancelled showtimes, and orders that are
//! never paid.

use booking::catalogue::ShowtimeState;
use booking::catalogue::prices::calculation::Discount;
use booking::command::{
    CreateVouchers, PaymentEvent, PlaceOrder, RefundEvent, RefundShowtime, ReportRefund, ResolveTask, RetryTask,
};
use booking::finance::payments::OnlineState;
use booking::finance::refunds::{Refund, RefundState};
use booking::finance::tasks::{Operation, Task};
use booking::ids::{HoldId, OrderId, PlanId, ShowtimeId, TaskId, VoucherId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{OrderState, OrderStep};
use booking::state::invariants;
use booking::{Command, RULES_VERSION, Rejection, Reply, limits};

use super::refunds::{Shop, online_order};
use crate::fixture::{SHOP, place_hold};

/// Applies the provider's report on one attempt of the order's last refund, and returns the updated refund.
/// `provider_id` is the provider's reference for the attempt.
fn report_refund(
    shop: &mut Shop,
    order: OrderId,
    attempt: u16,
    provider_id: Option<&str>,
    fact: RefundEvent,
) -> Refund {
    let refund = shop.get(order).refunds.last().unwrap().id;
    let reference = provider_id.map(Into::into);
    let report = ReportRefund { organization: SHOP, order, refund, attempt, reference, event: fact };
    shop.fixture.must(Command::ReportRefund(report.into()));
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    shop.get(order).refunds.last().unwrap().clone()
}

fn failed() -> RefundEvent {
    RefundEvent::Failed { reason: "the account is closed".into() }
}

fn tasks(shop: &Shop) -> Vec<Task> {
    shop.fixture.state.tasks(TaskId(0)).map(|task| Task::clone(task)).collect()
}

fn resolve(shop: &mut Shop, done: bool) -> Result<Reply, Rejection> {
    let id = tasks(shop)[0].id;
    let note = "seen to".into();
    let applied = shop.fixture.apply(Command::ResolveTask(ResolveTask { organization: SHOP, id, done, note }), None);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    applied.reply
}

#[test]
fn refund_that_fails_after_succeeding_becomes_a_task_for_staff() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    let first = Some("re_a");
    assert_eq!(report_refund(&mut shop, id, 0, first, RefundEvent::Done).state, RefundState::Done);
    assert_eq!(tasks(&shop), []);
    assert_eq!(report_refund(&mut shop, id, 0, first, failed()).state, RefundState::Failed);
    let task = tasks(&shop)[0].clone();
    assert!(task.error.is_some_and(|error| error.is_permanent));
    // Late reports about the failed attempt are ignored, both before and after staff retry.
    assert_eq!(report_refund(&mut shop, id, 0, first, RefundEvent::Done).state, RefundState::Failed);
    shop.fixture.must(Command::RetryTask(RetryTask { organization: SHOP, id: task.id }));
    assert_eq!(report_refund(&mut shop, id, 0, first, RefundEvent::Done).state, RefundState::Pending);
    let done = report_refund(&mut shop, id, 1, Some("re_b"), RefundEvent::Done);
    assert_eq!((done.state, done.reference.as_deref(), tasks(&shop).len()), (RefundState::Done, Some("re_b"), 0));
}

#[test]
fn late_success_of_an_earlier_attempt_completes_the_refund() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    // The first attempt appears to have been rejected.
    assert_eq!(report_refund(&mut shop, id, 0, None, failed()).state, RefundState::Failed);
    let task = tasks(&shop)[0].id;
    shop.fixture.must(Command::RetryTask(RetryTask { organization: SHOP, id: task }));
    let done = report_refund(&mut shop, id, 0, Some("re_a"), RefundEvent::Done);
    assert_eq!(
        (done.state, done.attempt, tasks(&shop).len()),
        (RefundState::Done, 1, 0),
        "nothing is sent a second time"
    );
    // The second attempt was paid out too. Only staff can recover that money.
    let twice = report_refund(&mut shop, id, 1, Some("re_b"), RefundEvent::Done);
    assert_eq!((twice.state, twice.reference.as_deref()), (RefundState::Done, Some("re_a")));
    let error = tasks(&shop)[0].error.clone().unwrap();
    assert!(error.is_permanent && error.reason.contains("re_b"), "{error:?}");
    assert!(matches!(shop.get(id).history.last().unwrap().2, OrderStep::RefundedTwice(..)));
    report_refund(&mut shop, id, 1, Some("re_b"), RefundEvent::Done);
    assert_eq!(tasks(&shop).len(), 1, "told once");
    let again = Command::RetryTask(RetryTask { organization: SHOP, id: tasks(&shop)[0].id });
    assert!(matches!(shop.fixture.apply(again, None).reply, Err(Rejection::Conflicting(_))), "not a third time");
    resolve(&mut shop, false).unwrap();
    assert_eq!((shop.get(id).refunds[0].state, tasks(&shop).len()), (RefundState::Done, 0));
    assert_eq!(shop.get(id).history.last().unwrap().2, OrderStep::Resolved(false, "seen to".into()));
}

#[test]
fn refund_paid_both_manually_and_by_the_provider_is_reported() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    report_refund(&mut shop, id, 0, None, failed());
    resolve(&mut shop, true).unwrap();
    assert_eq!((shop.get(id).refunds[0].state, tasks(&shop).len()), (RefundState::Done, 0));
    report_refund(&mut shop, id, 0, Some("re_a"), RefundEvent::Done);
    assert!(tasks(&shop)[0].error.as_ref().unwrap().reason.contains("twice"));
}

#[test]
fn refund_retries_are_limited() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    let retry = |shop: &Shop| Command::RetryTask(RetryTask { organization: SHOP, id: tasks(shop)[0].id });
    for attempt in 0..limits::REFUND_ATTEMPTS_MAX as u16 {
        report_refund(&mut shop, id, attempt, Some(&format!("re_{attempt}")), failed());
        shop.fixture.must(retry(&shop));
    }
    let last = report_refund(&mut shop, id, limits::REFUND_ATTEMPTS_MAX as u16, Some("re_last"), failed());
    assert_eq!((last.state, last.superseded_references.len()), (RefundState::Failed, limits::REFUND_ATTEMPTS_MAX));
    assert!(matches!(shop.fixture.apply(retry(&shop), None).reply, Err(Rejection::Conflicting(_))));
    resolve(&mut shop, true).unwrap();
}

/// Ada's order with a voucher lapses, she uses the voucher in a second order, and then pays for the first. Returns that
/// order's state, how many refunds it has, and the voucher's uses.
fn pay_late_with_voucher(rules: u32, max_uses: Option<u32>, per_buyer: Option<u32>) -> (OrderState, usize, u32) {
    let mut shop = Shop::with_rules(rules);
    let mut details = crate::catalogue::prices::voucher(Discount::Share(5_000));
    (details.max_uses, details.max_uses_per_buyer) = (max_uses, per_buyer);
    let create = CreateVouchers { first: VoucherId(1), organization: SHOP, codes: vec!["HALF".into()], details };
    shop.fixture.must(Command::CreateVouchers(create.into()));
    for seat in [1, 2] {
        shop.fixture.now_ms += 3_600_000;
        shop.fixture.must(Command::Tick);
        let id = u128::from(seat);
        shop.fixture.must(place_hold(id, ShowtimeId(1), PlanId(1), &[seat]));
        let order = PlaceOrder { voucher: Some("HALF".into()), ..online_order(OrderId(id), vec![HoldId(id)]) };
        shop.fixture.must(Command::PlaceOrder(order.into()));
    }
    let lapsed = shop.get(OrderId(1));
    assert_eq!(lapsed.online().unwrap().state(), OnlineState::Lapsing);
    shop.report_payment(lapsed.id, PaymentEvent::Captured { amount: lapsed.total });
    let order = shop.get(lapsed.id);
    (order.state, order.refunds.len(), shop.fixture.state.voucher(VoucherId(1)).unwrap().ordered)
}

#[test]
fn late_payment_is_refunded_if_its_voucher_was_used_up_meanwhile() {
    let (paid, refunded) = ((OrderState::Paid, 0, 2), (OrderState::Failed, 1, 1));
    assert_eq!(pay_late_with_voucher(RULES_VERSION, Some(1), None), refunded);
    assert_eq!(pay_late_with_voucher(RULES_VERSION, None, Some(1)), refunded);
    assert_eq!(pay_late_with_voucher(RULES_VERSION, Some(2), Some(2)), paid);
    assert_eq!(pay_late_with_voucher(10, Some(1), Some(1)), paid, "old log entries replay as before");
}

#[test]
fn late_payments_for_a_cancelled_showtime_are_voided_or_refunded() {
    let mut shop = Shop::new();
    let (waiting, capturing) = (shop.pending_order(&[(1, &[0])]), shop.pending_order(&[(1, &[1])]));
    let (both, late) = (shop.pending_order(&[(1, &[2]), (2, &[2])]), shop.pending_order(&[(1, &[3])]));
    let amount = shop.get(capturing).total;
    shop.report_payment(capturing, PaymentEvent::Authorised { amount });
    shop.update_showtime(1, |details| details.state = ShowtimeState::Cancelled);
    let refund = RefundShowtime { organization: SHOP, showtime: ShowtimeId(1), keeps_fees: false, reason: "".into() };
    shop.fixture.must(Command::RefundShowtime(refund));
    shop.fixture.must(Command::Tick);
    let refunding = |shop: &Shop| shop.fixture.state.showtime(ShowtimeId(1)).unwrap().refunding.clone().unwrap();
    assert!(refunding(&shop).done_at_ms.is_some(), "there was nothing to refund yet");

    shop.report_payment(waiting, PaymentEvent::Authorised { amount });
    let order = shop.get(waiting);
    assert_eq!((order.state, order.online().unwrap().state()), (OrderState::Cancelled, OnlineState::Voiding));
    assert_eq!(tasks(&shop).iter().filter(|task| task.operation == Operation::Void).count(), 1);
    // The captures arrive after the showtime's refund run has finished, and are still refunded.
    shop.report_payment(capturing, PaymentEvent::Captured { amount });
    shop.report_payment(late, PaymentEvent::Captured { amount });
    assert_eq!(refunding(&shop).done_at_ms, None);
    shop.fixture.must(Command::Tick);
    assert_eq!([capturing, late].map(|id| shop.get(id).state), [OrderState::Refunded; 2]);
    assert_eq!((refunding(&shop).orders, refunding(&shop).done_at_ms.is_some()), (2, true));
    // One of the order's two showtimes still takes place, so the order is paid and the cancelled part is refunded.
    let amount = shop.get(both).total;
    shop.report_payment(both, PaymentEvent::Authorised { amount });
    shop.report_payment(both, PaymentEvent::Captured { amount });
    shop.fixture.must(Command::Tick);
    assert_eq!(shop.get(both).state, OrderState::PartlyRefunded);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn unpaid_order_is_purged_after_a_day_and_paid_order_is_kept() {
    let mut shop = Shop::new();
    let (abandoned, paid) = (shop.pending_order(&[(1, &[0])]), shop.paid_order(&[(1, &[1])]));
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    shop.fixture.must(Command::Tick);
    shop.fixture.now_ms += limits::UNPAID_KEPT_MS;
    shop.fixture.must(Command::Tick);
    assert_eq!(shop.get(abandoned).online().unwrap().state(), OnlineState::Lapsing, "not before all is settled");
    shop.report_payment(abandoned, PaymentEvent::Cancelled { reason: "".into() });
    let order = shop.get(abandoned);
    let online = order.online().unwrap();
    assert_eq!((online.state(), online.request(), online.page()), (OnlineState::Voided, None, None));
    shop.fixture.must(Command::Tick);
    assert!(shop.fixture.state.order(abandoned).is_none());
    assert_eq!(shop.fixture.state.orders_of_showtime(ShowtimeId(1)).count(), 1);
    assert!(shop.fixture.state.order(paid).is_some());
    assert_eq!(shop.fixture.state.inventory(ShowtimeId(1)).unwrap().seat(0).unwrap().state(), PlaceState::Free);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn task_for_a_payable_intent_cannot_be_resolved_as_not_done() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0])]);
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    shop.fixture.must(Command::Tick);
    let task = tasks(&shop)[0].id;
    let error = booking::command::ReportTaskError { id: task, reason: "no answer".into(), is_permanent: false };
    shop.fixture.must(Command::ReportTaskError(error));
    assert!(matches!(resolve(&mut shop, false), Err(Rejection::Conflicting(_))));
    resolve(&mut shop, true).unwrap();
    assert_eq!(shop.get(id).online().unwrap().state(), OnlineState::Voided);
    let steps: Vec<OrderStep> = shop.get(id).history.iter().map(|(_, _, step)| step.clone()).collect();
    assert!(steps.contains(&OrderStep::Resolved(true, "seen to".into())), "{steps:?}");
}

fn tick_at(shop: &mut Shop, now_ms: u64) {
    shop.fixture.now_ms = now_ms;
    shop.fixture.must(Command::Tick);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn waiting_for_the_providers_page_takes_nothing_from_the_time_to_pay() {
    for waited_ms in [1_000, limits::PAYMENT_TIME_MS - 1, limits::PAYMENT_TIME_MS * 5 / 2] {
        let mut shop = Shop::new();
        let id = shop.pending_order(&[(1, &[0])]);
        let page_at_ms = shop.fixture.now_ms + waited_ms;
        tick_at(&mut shop, page_at_ms);
        shop.report_payment(id, PaymentEvent::Created { page: None });
        tick_at(&mut shop, page_at_ms + limits::PAYMENT_TIME_MS - 1);
        assert_eq!(shop.get(id).state, OrderState::Pending, "{waited_ms}");
        shop.report_payment(id, PaymentEvent::Created { page: None });
        tick_at(&mut shop, page_at_ms + limits::PAYMENT_TIME_MS);
        assert_eq!(shop.get(id).state, OrderState::Failed, "{waited_ms}");
    }
}

#[test]
fn an_order_that_never_gets_a_page_gives_up_its_seats_after_three_times_the_time_to_pay() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0])]);
    let ends_ms = shop.fixture.now_ms + 3 * limits::PAYMENT_TIME_MS;
    tick_at(&mut shop, ends_ms - 1);
    assert_eq!(shop.get(id).state, OrderState::Pending);
    tick_at(&mut shop, ends_ms);
    assert_eq!(shop.get(id).state, OrderState::Failed);
    assert!(shop.fixture.state.inventory(ShowtimeId(1)).unwrap().is_free(0));
}
