//! Refunds: per ticket, with or without fees, by staff or by the buyer. Also carts, which succeed or fail as a whole,
//! and the `Shop` fixture that the payment tests share.

use std::sync::Arc;

use booking::catalogue::prices::{Fee, FeeAmount, Per};
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::rejection::Conflict;
use booking::command::{
    CancelOrder, DeskPaymentInput, NewGift, Pay, PayOut, PaymentEvent, PlaceOrder, RefundEvent, RefundOrder,
    RefundShowtime, ReportPayment, ReportRefund, ResolveTask, RetryTask, ReversePosting, TenderInput, UpdateEvent,
    UpdateShowtime,
};
use booking::finance::books::tenders::Method;
use booking::finance::money::Money;
use booking::finance::payments::OnlineState;
use booking::finance::refunds::RefundState;
use booking::finance::tasks::Operation;
use booking::ids::{
    EventId, GiftId, HoldId, OrderId, OrganizationId, PaymentId, PlanId, RefundId, ShowtimeId, TaskId, VenueId,
};
use booking::limits::NEW_DATE_THRESHOLD_MS;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, Order, OrderState, OrderStep};
use booking::state::invariants;
use booking::{Actor, Added, Command, RULES_VERSION, Rejection, Reply};

use crate::fixture::{Fixture, RowSpec, SHOP, SHOW_START_MS, event_details, place_hold, plain_order, plan};

/// The command for Ada's order of the holds, to be paid online.
pub(crate) fn online_order(id: OrderId, holds: Vec<HoldId>) -> PlaceOrder {
    plain_order(
        id,
        holds,
        Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() },
        Pay::Online { id: PaymentId(id.0), return_url: None, token: None },
    )
}

pub(crate) struct Shop {
    pub(crate) fixture: Fixture,
    last_id: u128,
}

impl Shop {
    pub(crate) fn new() -> Self {
        Self::with_rules(RULES_VERSION)
    }

    /// Creates showtimes 1 and 2, each with a row of eight seats, under the given rules version.
    pub(crate) fn with_rules(rules: u32) -> Self {
        let rows = [RowSpec { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
        let plan = plan(PlanId(1), SHOP, VenueId(1), &rows, &[]);
        let mut fixture = Fixture::with_rules(rules);
        fixture.open(1, &plan);
        fixture.open(2, &plan);
        Self { fixture, last_id: 100 }
    }

    /// Removes the event's refund rule, so that buyers cannot return tickets.
    fn disable_refunds(&mut self) {
        let expected = self.fixture.state.event(EventId(1)).unwrap().version;
        let details = booking::catalogue::EventDetails { refunds: None, ..event_details() };
        let update = UpdateEvent { organization: SHOP, id: EventId(1), expected, details, intervals: Added(None) };
        self.fixture.must(Command::UpdateEvent(update));
    }

    pub(crate) fn update_showtime(&mut self, showtime: u128, edit: impl FnOnce(&mut ShowtimeDetails)) {
        let id = ShowtimeId(showtime);
        let showtime = self.fixture.state.showtime(id).unwrap().clone();
        let mut details = showtime.details.clone();
        edit(&mut details);
        let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
        self.fixture.must(Command::UpdateShowtime(update.into()));
    }

    /// Holds the given seats of each showtime and places an online order for them, which is not yet paid.
    pub(crate) fn pending_order(&mut self, wanted: &[(u128, &[u32])]) -> OrderId {
        let mut holds = Vec::new();
        for (showtime, seats) in wanted {
            self.last_id += 1;
            self.fixture.must(place_hold(self.last_id, ShowtimeId(*showtime), PlanId(1), seats));
            holds.push(HoldId(self.last_id));
        }
        let id = OrderId(self.last_id);
        self.fixture.must(Command::PlaceOrder(online_order(id, holds).into()));
        id
    }

    pub(crate) fn report_payment(&mut self, order: OrderId, fact: PaymentEvent) {
        let intent = Some("pi_1".into());
        let report = ReportPayment { organization: SHOP, order, intent, event: fact };
        self.fixture.must(Command::ReportPayment(report.into()));
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
    }

    pub(crate) fn paid_order(&mut self, wanted: &[(u128, &[u32])]) -> OrderId {
        let id = self.pending_order(wanted);
        let amount = self.get(id).total;
        self.report_payment(id, PaymentEvent::Authorised { amount });
        self.report_payment(id, PaymentEvent::Captured { amount });
        assert_eq!(self.get(id).state, OrderState::Paid);
        id
    }

    pub(crate) fn get(&self, id: OrderId) -> Arc<Order> {
        self.fixture.state.order(id).unwrap().clone()
    }

    /// Refunds the tickets at the given indexes of the order, or all tickets if `tickets` is empty.
    pub(crate) fn refund(
        &mut self,
        order: OrderId,
        organization: Option<OrganizationId>,
        tickets: &[usize],
        keeps_fees: bool,
    ) -> Result<Arc<Order>, Rejection> {
        self.last_id += 1;
        let current = self.get(order);
        let tickets = tickets.iter().map(|n| current.tickets[*n].id).collect();
        let id = RefundId(self.last_id);
        let command = RefundOrder {
            id,
            order,
            organization,
            tickets,
            keeps_fees,
            reason: "ill".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        let applied = self.fixture.apply(Command::RefundOrder(command.into()), None);
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
        applied.reply.map(|reply| if let Reply::Order(order) = reply { order } else { panic!("{reply:?}") })
    }

    fn seat_state(&self, showtime: u128, seat: u32) -> PlaceState {
        self.fixture.state.inventory(ShowtimeId(showtime)).unwrap().seat(seat).unwrap().state()
    }

    fn report_refund(&mut self, order: OrderId, fact: RefundEvent) {
        let refund = self.get(order).refunds.last().unwrap().clone();
        let report = ReportRefund {
            organization: SHOP,
            order,
            refund: refund.id,
            attempt: refund.attempt,
            reference: Some(format!("re_{}", refund.attempt).into()),
            event: fact,
        };
        self.fixture.must(Command::ReportRefund(report.into()));
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
    }
}

#[test]
fn single_ticket_is_refunded_and_its_seat_resold() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0, 1, 2])]);
    let order = shop.refund(id, Some(SHOP), &[1], true).unwrap();
    // The ticket price of 45.00, without the fee of 2.50.
    assert_eq!((order.state, order.refunds[0].amount), (OrderState::PartlyRefunded, 4_500));
    assert_eq!([0, 1, 2].map(|seat| shop.seat_state(1, seat)), [PlaceState::Sold, PlaceState::Free, PlaceState::Sold]);
    let again = shop.paid_order(&[(1, &[1])]);
    assert_eq!(shop.refund(id, Some(SHOP), &[1], false), Err(Conflict::AlreadyRefunded.into()));
    let order = shop.refund(id, Some(SHOP), &[], false).unwrap();
    assert_eq!((order.state, order.refunds[1].amount), (OrderState::Refunded, 9_500));
    assert_eq!(shop.seat_state(1, 1), PlaceState::Sold, "the other's");
    assert_eq!(shop.get(again).state, OrderState::Paid);
    assert!(matches!(shop.refund(id, Some(SHOP), &[], false), Err(Rejection::Conflicting(_))), "nothing is left");
    assert_eq!(
        shop.refund(id, Some(OrganizationId(9)), &[], false),
        Err(Rejection::NotFound(booking::Resource::Order))
    );
}

#[test]
fn order_fees_are_refunded_with_the_last_ticket() {
    let mut shop = Shop::new();
    shop.update_showtime(1, |details| {
        let fee = Fee { name: "handling".into(), amount: FeeAmount::Absolute(300), per: Per::Order };
        Arc::make_mut(&mut details.prices).fees.push(fee);
    });
    let id = shop.paid_order(&[(1, &[0, 1])]);
    assert_eq!(shop.get(id).total.amount, 2 * 4_750 + 300);
    assert_eq!(shop.refund(id, Some(SHOP), &[0], false).unwrap().refunds[0].amount, 4_750);
    let order = shop.refund(id, Some(SHOP), &[1], false).unwrap();
    assert_eq!(order.refunds[1].amount, 4_750 + 300);
    assert_eq!(order.refunded_amount(), order.total.amount);
}

#[test]
fn buyer_refunds_follow_the_refund_rule_of_the_event() {
    let mut shop = Shop::new();
    let (first, second) = (shop.paid_order(&[(1, &[0])]), shop.paid_order(&[(1, &[1])]));
    // A buyer cannot choose whether fees are kept.
    assert_eq!(shop.refund(first, None, &[], true).unwrap().refunds[0].amount, 4_750);
    shop.fixture.now_ms = SHOW_START_MS - 3_600_000 + 1;
    assert!(matches!(shop.refund(second, None, &[], false), Err(Rejection::Violating(_))), "too late");
    shop.fixture.now_ms = SHOW_START_MS - 3_600_000;
    shop.disable_refunds();
    let try_refund = |shop: &mut Shop| shop.refund(second, None, &[], false);
    assert!(matches!(try_refund(&mut shop), Err(Rejection::Violating(_))), "no rule: never");
}

#[test]
fn failed_refund_becomes_a_task_for_staff() {
    let mut shop = Shop::new();
    let id = shop.paid_order(&[(1, &[0])]);
    shop.refund(id, Some(SHOP), &[], false).unwrap();
    shop.report_refund(id, RefundEvent::Sent);
    shop.report_refund(id, RefundEvent::Failed { reason: "the account is closed".into() });
    let task = shop.fixture.state.tasks(TaskId(0)).next().unwrap().clone();
    assert!(task.error.as_ref().is_some_and(|t| t.is_permanent), "{task:?}");
    shop.fixture.must(Command::RetryTask(RetryTask { organization: SHOP, id: task.id }));
    let refund = shop.get(id).refunds[0].clone();
    assert_eq!((refund.state, refund.attempt), (RefundState::Pending, 1));
    shop.report_refund(id, RefundEvent::Failed { reason: "still closed".into() });
    let resolve = ResolveTask { organization: SHOP, id: task.id, done: true, note: "paid in cash".into() };
    shop.fixture.must(Command::ResolveTask(resolve));
    assert_eq!(shop.get(id).refunds[0].state, RefundState::Done);
    assert_eq!(shop.fixture.state.tasks(TaskId(0)).count(), 0);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn failed_refund_is_paid_out_once_at_the_desk_and_that_can_be_reversed() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    let tenders = vec![TenderInput { method: Method::Transfer, amount: None, reference: "".into() }];
    let (payment, gift) = (DeskPaymentInput { tenders, cash_step: 1 }, NewGift { id: GiftId(1), code: "G".into() });
    let command =
        PayOut { organization: SHOP, order, refund: shop.get(order).refunds[0].id, payment, gift, reason: Added(None) };
    let pay_out = |shop: &mut Shop| shop.fixture.apply(Command::PayOut(command.clone().into()), None).reply.is_ok();
    let owed = |shop: &Shop| {
        assert_eq!(invariants::check(&shop.fixture.state), [""; 0]);
        shop.fixture.state.postings_of(order).map(|(_, posting)| posting.owed).sum::<i64>()
    };
    assert!(!pay_out(&mut shop), "the provider may still pay it");
    shop.report_refund(order, RefundEvent::Failed { reason: "the account is closed".into() });
    assert_eq!([pay_out(&mut shop), pay_out(&mut shop)], [true, false]);
    assert_eq!((owed(&shop), shop.fixture.state.tasks(TaskId(0)).count()), (0, 0));

    let posting = shop.fixture.state.manual_postings_of(order).next().unwrap().id;
    shop.fixture
        .must(Command::ReversePosting(ReversePosting { posting, reason: "r".into(), replacement: None }.into()));
    assert_eq!(owed(&shop), shop.get(order).total.amount);
    assert!(pay_out(&mut shop) && owed(&shop) == 0);
}

#[test]
fn buyer_of_a_rescheduled_showtime_gets_a_full_refund() {
    let mut shop = Shop::new();
    shop.disable_refunds();
    let before = shop.paid_order(&[(1, &[0])]);
    assert!(shop.refund(before, None, &[], false).is_err(), "the event has no rule");
    shop.fixture.now_ms += 1_000;
    shop.update_showtime(1, |showtime| showtime.starts_at_ms += NEW_DATE_THRESHOLD_MS - 1);
    assert!(shop.refund(before, None, &[], false).is_err(), "a little later it is the same date");
    shop.update_showtime(1, |showtime| showtime.starts_at_ms += NEW_DATE_THRESHOLD_MS);
    let after = shop.paid_order(&[(1, &[1])]);
    assert_eq!(shop.refund(before, None, &[], true).unwrap().refunded_amount(), 4_750);
    assert!(shop.refund(after, None, &[], false).is_err(), "it was bought for this date");
    shop.update_showtime(1, |showtime| showtime.state = ShowtimeState::Postponed);
    assert_eq!(shop.refund(after, None, &[], true).unwrap().refunded_amount(), 4_750, "there is none any more");
}

#[test]
fn cart_succeeds_or_fails_as_a_whole() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0, 1]), (2, &[5])]);
    let seats = |shop: &Shop| [shop.seat_state(1, 0), shop.seat_state(1, 1), shop.seat_state(2, 5)];
    assert_eq!(seats(&shop), [PlaceState::Held; 3], "kept while it is paid");
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS - 1;
    shop.fixture.must(Command::Tick);
    assert_eq!(seats(&shop), [PlaceState::Held; 3]);
    shop.fixture.now_ms += 1;
    // A command for one of the showtimes expires the order in both.
    shop.fixture.must(place_hold(900, ShowtimeId(1), PlanId(1), &[0]));
    assert_eq!(seats(&shop), [PlaceState::Held, PlaceState::Free, PlaceState::Free]);
    assert_eq!(shop.get(id).state, OrderState::Failed);
    assert_eq!(shop.fixture.state.tasks(TaskId(0)).map(|t| t.operation).collect::<Vec<_>>(), [Operation::Settle]);

    // The authorisation arrives late and one place is taken, so the whole payment is voided.
    let amount = shop.get(id).total;
    shop.report_payment(id, PaymentEvent::Authorised { amount });
    let order = shop.get(id);
    assert_eq!(order.online().unwrap().state(), OnlineState::Voiding);
    assert_eq!(order.history.last().unwrap().2, OrderStep::PlacesGone);
    shop.report_payment(id, PaymentEvent::Cancelled { reason: "".into() });

    // This authorisation is late too, but all places are still free, so the order succeeds.
    let second = shop.pending_order(&[(1, &[2, 3]), (2, &[6])]);
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    shop.fixture.must(Command::Tick);
    assert_eq!(shop.get(second).state, OrderState::Failed);
    let amount = shop.get(second).total;
    shop.report_payment(second, PaymentEvent::Authorised { amount });
    assert_eq!(shop.get(second).state, OrderState::Pending);
    shop.report_payment(second, PaymentEvent::Captured { amount });
    assert_eq!((shop.get(second).state, shop.get(second).tickets.len()), (OrderState::Paid, 3));
}

#[test]
fn late_authorisation_for_a_cancelled_showtime_is_voided() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0])]);
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    shop.fixture.must(Command::Tick);
    shop.update_showtime(1, |showtime| showtime.state = ShowtimeState::Cancelled);
    let amount = shop.get(id).total;
    shop.report_payment(id, PaymentEvent::Authorised { amount });
    assert_eq!(shop.fixture.state.tasks(TaskId(0)).map(|t| t.operation).collect::<Vec<_>>(), [Operation::Void]);
    shop.report_payment(id, PaymentEvent::Cancelled { reason: "".into() });
    assert_eq!(shop.fixture.state.tasks(TaskId(0)).count(), 0);
}

#[test]
fn wrong_amount_fails_the_order() {
    let mut shop = Shop::new();
    let id = shop.pending_order(&[(1, &[0])]);
    let less = Money { amount: 4_749, ..shop.get(id).total };
    shop.report_payment(id, PaymentEvent::Authorised { amount: less });
    let order = shop.get(id);
    assert_eq!((order.state, order.online().unwrap().state()), (OrderState::Failed, OnlineState::Voiding));
    let id = shop.pending_order(&[(1, &[1])]);
    shop.report_payment(id, PaymentEvent::Captured { amount: less });
    let order = shop.get(id);
    assert_eq!((order.state, order.refunds[0].amount), (OrderState::Failed, 4_749), "all that came goes back");
    assert_eq!(shop.seat_state(1, 1), PlaceState::Free);
    for non_positive in [0, -1] {
        let id = shop.pending_order(&[(1, &[1])]);
        shop.report_payment(id, PaymentEvent::Captured { amount: Money { amount: non_positive, ..less } });
        let order = shop.get(id);
        assert_eq!((order.state, order.online().unwrap().state()), (OrderState::Failed, OnlineState::Voided));
        assert_eq!(
            (order.refunds.len(), shop.seat_state(1, 1)),
            (0, PlaceState::Free),
            "nothing came, nothing goes back"
        );
    }
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn cancelling_is_free_before_payment_and_refunds_after_it() {
    let mut shop = Shop::new();
    let cancel = |order, organization| {
        Command::CancelOrder(CancelOrder { order, organization, refund: RefundId(7), reason: "ill".into() })
    };
    let pending = shop.pending_order(&[(1, &[0])]);
    shop.fixture.must(cancel(pending, None));
    assert_eq!((shop.get(pending).state, shop.seat_state(1, 0)), (OrderState::Cancelled, PlaceState::Free));
    shop.fixture.must(cancel(pending, None));

    let paying = shop.pending_order(&[(1, &[0])]);
    let amount = shop.get(paying).total;
    shop.report_payment(paying, PaymentEvent::Authorised { amount });
    assert!(matches!(shop.fixture.apply(cancel(paying, None), None).reply, Err(Rejection::Conflicting(_))), "not now");
    shop.report_payment(paying, PaymentEvent::Captured { amount });
    let staff = shop.fixture.apply_as(Actor::Buyer, cancel(paying, Some(SHOP)), None);
    assert!(staff.reply.is_ok(), "{staff:?}");
    assert_eq!((shop.get(paying).state, shop.get(paying).refunded_amount()), (OrderState::Refunded, 4_750));
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn cancelled_showtime_is_refunded_in_batches_throttled_by_the_provider() {
    let rows = [RowSpec { section: "s", label: "A", seats: 600, category: "c", gap: None, special: &[] }];
    let plan = plan(PlanId(1), SHOP, VenueId(1), &rows, &[]);
    let mut shop = Shop { fixture: Fixture::new(), last_id: 100 };
    shop.fixture.open(1, &plan);
    shop.fixture.open(2, &plan);
    let orders: Vec<OrderId> = (0..290).map(|n| shop.paid_order(&[(1, &[n])])).collect();
    let both = shop.paid_order(&[(1, &[500]), (2, &[500])]);
    let begin =
        RefundShowtime { organization: SHOP, showtime: ShowtimeId(1), keeps_fees: false, reason: "fire".into() };
    let begin = Command::RefundShowtime(begin);
    assert!(matches!(shop.fixture.apply(begin.clone(), None).reply, Err(Rejection::Conflicting(_))), "it takes place");
    shop.update_showtime(1, |details| details.state = ShowtimeState::Cancelled);
    shop.fixture.must(begin.clone());
    assert!(matches!(shop.fixture.apply(begin, None).reply, Err(Rejection::Conflicting(_))), "it is under way");
    let (mut ticks, mut max_tasks) = (0, 0);
    while shop.fixture.state.next_due_ms().is_some_and(|due| due <= shop.fixture.now_ms) {
        shop.fixture.must(Command::Tick);
        ticks += 1;
        max_tasks = max_tasks.max(shop.fixture.state.tasks(TaskId(0)).count());
        assert!(ticks < 100, "it ends, or waits for the provider");
    }
    assert_eq!((ticks, max_tasks), (12, 200), "the notices, then 20 orders a tick until the provider has enough to do");
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    for id in &orders {
        if !shop.get(*id).refunds.is_empty() {
            shop.report_refund(*id, RefundEvent::Done);
        }
    }
    while shop.fixture.state.next_due_ms().is_some_and(|due| due <= shop.fixture.now_ms) {
        shop.fixture.must(Command::Tick);
    }
    let showtime = shop.fixture.state.showtime(ShowtimeId(1)).unwrap().clone();
    let refunding = showtime.refunding.as_ref().unwrap();
    assert_eq!((refunding.orders, refunding.tickets, refunding.done_at_ms.is_some()), (291, 291, true));
    assert!(orders.iter().all(|id| shop.get(*id).state == OrderState::Refunded));
    assert_eq!(shop.get(both).state, OrderState::PartlyRefunded, "the other showtime takes place");
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}
