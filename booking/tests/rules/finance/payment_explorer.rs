//! An exhaustive search of all sequences of events in one payment, with the real rules and a model of the provider.
//!
//! In each state, any of these can happen next:
//!
//! - the leader, or a leader deposed long ago, calls the provider for any task that ever existed;
//! - any message that the provider ever sent is delivered, for the first time or again;
//! - the buyer pays, fails to pay or cancels the order;
//! - the payment deadline passes;
//! - a rival takes the places if they are free;
//! - the provider cancels an authorisation;
//! - if the payment is the difference of an exchange: staff refund its old or new tickets.
//!
//! A message that is never delivered is lost, and a call whose response is never delivered was cut off by a crash. So
//! the search covers crashes of the leader and the provider between any two steps.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use booking::command::{
    CancelOrder, ExchangeTickets, Pay, PaymentEvent, PlaceOrder, RefundEvent, ReportPayment, ReportRefund, RetryTask,
    StaffTerms,
};
use booking::finance::money::Money;
use booking::finance::payments::OnlineState;
use booking::finance::refunds::RefundState;
use booking::finance::tasks::Operation;
use booking::ids::{HoldId, OrderId, PaymentId, PlanId, RefundId, ShowtimeId, TaskId, VenueId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, Order, OrderState, TicketPlace};
use booking::state::invariants;
use booking::{Command, Payload};

use crate::fixture::{Fixture, RowSpec, SHOP, exchange, place_hold, plain_order, plan, staff_terms};

const ORDER: OrderId = OrderId(77);
const EXCHANGED: OrderId = OrderId(70);
const SEATS: [u32; 2] = [3, 4];

/// The status of the payment intent at the provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Intent {
    Awaiting,
    Authorised,
    Captured,
    Cancelled,
}

/// A message from the provider, which may be delivered any number of times.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum ProviderMessage {
    Created,
    Refused,
    Declined,
    Authorised,
    Captured,
    Cancelled,
    RefundSent(Attempt),
    RefundDone(Attempt),
    RefundRefused(Attempt),
    RefundFailed(Attempt),
}

/// A refund and the number of an attempt to pay it.
type Attempt = (RefundId, u16);

/// The outcome of a refund attempt at the provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum RefundOutcome {
    Refused,
    Done,
    /// The attempt was reported as `Done` and failed later.
    Failed,
}

/// The state of everything outside the booking rules: the provider, the buyer, and a rival who wants the same seats.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
struct Environment {
    intent: Option<Intent>,
    refunds: BTreeMap<Attempt, RefundOutcome>,
    messages: BTreeSet<ProviderMessage>,
    /// Every task that ever existed, because any of them may still be running on some node.
    tasks_seen: BTreeSet<(Operation, u16)>,
    lapsed: bool,
    rival: bool,
    buyer_cancelled: bool,
}

/// A transition from one state of the search to the next.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Move {
    Call(Operation, u16),
    Refuse,
    Deliver(ProviderMessage),
    Pay,
    /// The buyer pays, and the provider captures the money without being asked to.
    PayAndCapture,
    FailToPay,
    CancelAuthorisation,
    RefuseRefund(Attempt),
    FailRefund(Attempt),
    /// Staff retry a failed refund.
    Retry(RefundId),
    DeadlinePasses,
    RivalTakes,
    BuyerCancels,
    StaffRefund,
}

#[derive(Clone)]
struct SearchState {
    fixture: Fixture,
    environment: Environment,
    /// The moves that led to this state, for failure messages.
    path: Vec<Move>,
}

/// Identifies states that behave alike from now on, so that only one of them is explored.
type StateKey = (Environment, OrderState, OnlineState, Vec<(RefundId, RefundState, i64, u16)>, Vec<PlaceState>, usize);

impl SearchState {
    fn start(is_exchange: bool) -> Self {
        let rows = [RowSpec { section: "s", label: "A", seats: 8, category: "c", gap: None, special: &[] }];
        let plan = plan(PlanId(1), SHOP, VenueId(1), &rows, &[]);
        let mut fixture = Fixture::new();
        let showtime = fixture.open(1, &plan);
        fixture.must(place_hold(5, showtime, plan.id, &SEATS));
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let order =
            plain_order(ORDER, vec![HoldId(5)], buyer, Pay::Online { id: PaymentId(9), return_url: None, token: None });
        if is_exchange {
            // The old tickets were given away, so the difference is the whole price.
            let other = fixture.open(2, &plan);
            fixture.must(place_hold(4, other, plan.id, &[0, 1]));
            fixture.must(
                PlaceOrder { id: EXCHANGED, holds: vec![HoldId(4)], pay: Pay::Comp, ..order.clone() }.into_command(),
            );
            let tickets = fixture.state.order(EXCHANGED).unwrap().tickets.iter().map(|ticket| ticket.id).collect();
            // The new tickets are free too, so the fee is all that is paid.
            let staff =
                Some(StaffTerms { fee: fixture.state.hold(HoldId(5)).unwrap().places.total(), ..staff_terms() });
            let request = exchange(ORDER.0, EXCHANGED, tickets, order.holds);
            fixture.must(ExchangeTickets { staff, pay: order.pay, ..request }.into_command());
        } else {
            fixture.must(order.into_command());
        }
        let mut current = Self { fixture, environment: Environment::default(), path: Vec::new() };
        current.record_tasks();
        current
    }

    fn order(&self) -> &Order {
        self.fixture.state.paid_order(ORDER).unwrap()
    }

    fn payment_state(&self) -> OnlineState {
        self.fixture.state.order(ORDER).unwrap().online().unwrap().state()
    }

    fn seats(&self) -> Vec<PlaceState> {
        let inventory = self.fixture.state.inventory(ShowtimeId(1)).unwrap();
        SEATS.map(|seat| inventory.seat(seat).unwrap().state()).to_vec()
    }

    /// The operation and attempt number of each open task.
    fn open_tasks(&self) -> Vec<(Operation, u16)> {
        let attempt = |operation| match operation {
            Operation::Refund(id) => self.order().refunds.iter().find(|r| r.id == id).map_or(0, |r| r.attempt),
            Operation::CreateIntent | Operation::Capture | Operation::Settle | Operation::Void => 0,
        };
        self.fixture.state.tasks(TaskId(0)).map(|task| (task.operation, attempt(task.operation))).collect()
    }

    /// Whether the provider has paid out the refund.
    fn is_paid_out(&self, id: RefundId) -> bool {
        self.environment
            .refunds
            .iter()
            .any(|((refund_id, _), outcome)| *refund_id == id && *outcome == RefundOutcome::Done)
    }

    fn record_tasks(&mut self) {
        let tasks = self.open_tasks();
        self.environment.tasks_seen.extend(tasks);
    }

    fn key(&self) -> StateKey {
        let order = self.order();
        let refunds = order.refunds.iter().map(|r| (r.id, r.state, r.amount, r.attempt)).collect();
        let online = self.payment_state();
        (self.environment.clone(), order.state, online, refunds, self.seats(), self.open_tasks().len())
    }

    fn moves(&self) -> Vec<Move> {
        let environment = &self.environment;
        let mut moves: Vec<Move> =
            environment.tasks_seen.iter().map(|(operation, attempt)| Move::Call(*operation, *attempt)).collect();
        moves.extend(environment.messages.iter().map(|message| Move::Deliver(*message)));
        match environment.intent {
            None => moves.push(Move::Refuse),
            Some(Intent::Awaiting) => moves.extend([Move::Pay, Move::PayAndCapture, Move::FailToPay]),
            Some(Intent::Authorised) => moves.push(Move::CancelAuthorisation),
            Some(Intent::Captured | Intent::Cancelled) => {}
        }
        let refund_attempts = environment.tasks_seen.iter().filter_map(|(operation, attempt)| match operation {
            Operation::Refund(id) => Some((*id, *attempt)),
            Operation::CreateIntent | Operation::Capture | Operation::Settle | Operation::Void => None,
        });
        moves.extend(
            refund_attempts
                .filter(|refund_attempt| !environment.refunds.contains_key(refund_attempt))
                .map(Move::RefuseRefund),
        );
        let done = environment.refunds.iter().filter(|(_, outcome)| **outcome == RefundOutcome::Done);
        moves.extend(done.map(|(refund_attempt, _)| Move::FailRefund(*refund_attempt)));
        let failed = self.order().refunds.iter().filter(|r| r.state == RefundState::Failed && r.attempt == 0);
        moves.extend(failed.map(|r| Move::Retry(r.id)));
        if !environment.lapsed {
            moves.push(Move::DeadlinePasses);
        }
        if !environment.rival && self.seats().contains(&PlaceState::Free) {
            moves.push(Move::RivalTakes);
        }
        let is_open = self.order().place_state().is_some();
        if is_open && self.fixture.state.order(EXCHANGED).is_some() {
            moves.push(Move::StaffRefund);
        }
        if !environment.buyer_cancelled {
            moves.push(Move::BuyerCancels);
        }
        moves
    }

    fn after(&self, next: Move) -> Self {
        let mut current = self.clone();
        current.path.push(next);
        match next {
            Move::Call(operation, attempt) => current.call(operation, attempt),
            Move::Refuse => {
                current.environment.messages.insert(ProviderMessage::Refused);
                // The provider will not create an intent later either.
                current.environment.intent = Some(Intent::Cancelled);
            }
            Move::Deliver(message) => current.deliver(message),
            Move::Pay => current.set_intent(Intent::Authorised, ProviderMessage::Authorised),
            Move::PayAndCapture => current.set_intent(Intent::Captured, ProviderMessage::Captured),
            Move::FailToPay => {
                current.environment.messages.insert(ProviderMessage::Declined);
            }
            Move::CancelAuthorisation => current.set_intent(Intent::Cancelled, ProviderMessage::Cancelled),
            Move::RefuseRefund(refund_attempt) => {
                current.environment.refunds.insert(refund_attempt, RefundOutcome::Refused);
                current.environment.messages.insert(ProviderMessage::RefundRefused(refund_attempt));
            }
            Move::FailRefund(refund_attempt) => {
                current.environment.refunds.insert(refund_attempt, RefundOutcome::Failed);
                current.environment.messages.insert(ProviderMessage::RefundFailed(refund_attempt));
            }
            Move::Retry(id) => {
                let refund = current.order().refunds.iter().find(|r| r.id == id).unwrap();
                let retry = RetryTask { organization: SHOP, id: refund.task.unwrap() };
                current.fixture.must(Command::RetryTask(retry));
            }
            Move::DeadlinePasses => {
                current.environment.lapsed = true;
                current.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
                current.fixture.must(Command::Tick);
            }
            Move::RivalTakes => {
                current.environment.rival = true;
                let free = SEATS
                    .into_iter()
                    .find(|seat| current.fixture.state.inventory(ShowtimeId(1)).unwrap().is_free(*seat));
                current.fixture.must(place_hold(6, ShowtimeId(1), PlanId(1), &[free.unwrap()]));
            }
            Move::StaffRefund => {
                let cancel =
                    CancelOrder { order: EXCHANGED, organization: Some(SHOP), refund: RefundId(89), reason: "".into() };
                current.fixture.must(Command::CancelOrder(cancel));
            }
            Move::BuyerCancels => {
                current.environment.buyer_cancelled = true;
                let (order, organization, refund) = (ORDER, None, RefundId(88));
                let cancel = CancelOrder { order, organization, refund, reason: "".into() };
                drop(current.fixture.apply(Command::CancelOrder(cancel), None));
            }
        }
        current.record_tasks();
        current
    }

    fn set_intent(&mut self, intent: Intent, message: ProviderMessage) {
        self.environment.intent = Some(intent);
        self.environment.messages.insert(message);
    }

    /// Applies a call to the provider's model. The response is only recorded; a later `Move::Deliver` delivers it.
    fn call(&mut self, operation: Operation, attempt: u16) {
        use Intent::{Authorised, Awaiting, Cancelled, Captured};
        let intent = self.environment.intent;
        match (operation, intent) {
            (Operation::CreateIntent, None) => self.set_intent(Awaiting, ProviderMessage::Created),
            (Operation::Capture, Some(Authorised)) => self.set_intent(Captured, ProviderMessage::Captured),
            // Settling and voiding first create the intent under the same idempotency key, so that a late call cannot
            // create one afterwards.
            (Operation::Settle | Operation::Void, None | Some(Awaiting)) | (Operation::Void, Some(Authorised)) => {
                self.set_intent(Cancelled, ProviderMessage::Cancelled);
            }
            // A new attempt first checks whether an earlier one succeeded after all.
            (Operation::Refund(id), Some(Captured)) => {
                let refund_attempt = (id, attempt);
                if !self.is_paid_out(id) && !self.environment.refunds.contains_key(&refund_attempt) {
                    self.environment.refunds.insert(refund_attempt, RefundOutcome::Done);
                    self.environment.messages.extend([
                        ProviderMessage::RefundSent(refund_attempt),
                        ProviderMessage::RefundDone(refund_attempt),
                    ]);
                }
            }
            // In the other cases the provider reports the intent's current status.
            (_, Some(Cancelled)) => {
                self.environment.messages.insert(ProviderMessage::Cancelled);
            }
            (_, Some(Captured)) => {
                self.environment.messages.insert(ProviderMessage::Captured);
            }
            (Operation::CreateIntent | Operation::Settle, Some(Authorised)) => {
                self.environment.messages.insert(ProviderMessage::Authorised);
            }
            (Operation::CreateIntent | Operation::Capture | Operation::Refund(_), _) => {}
        }
    }

    fn deliver(&mut self, message: ProviderMessage) {
        self.fixture.must(report(message));
    }

    /// Checks that the reports which `is_redundant_report` accepts change nothing, so that they need not be written to
    /// the log. Returns those reports.
    fn check_stale_reports(&self) -> BTreeSet<ProviderMessage> {
        let stale = |message: &&ProviderMessage| self.fixture.state.is_redundant_report(&report(**message));
        let stale: BTreeSet<ProviderMessage> = self.environment.messages.iter().filter(stale).copied().collect();
        for message in &stale {
            let after = self.after(Move::Deliver(*message));
            assert_eq!(after.order(), self.order(), "{message:?} was news after all {:?}", self.path);
            assert_eq!(after.open_tasks(), self.open_tasks(), "{message:?} was news after all {:?}", self.path);
        }
        stale
    }

    /// Checks the invariants that hold in every state.
    fn check(&self) {
        let context = || format!("after {:?}: {:?}", self.path, self.order());
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new(), "{}", context());
        let order = self.order();
        if order.place_state() == Some(PlaceState::Sold) {
            assert_eq!(self.environment.intent, Some(Intent::Captured), "sold without money {}", context());
        }
        if let Some(exchanged) = self.fixture.state.order(EXCHANGED).filter(|_| !self.path.contains(&Move::StaffRefund))
        {
            let valid: Vec<_> = exchanged.tickets.iter().filter(|t| t.is_valid()).map(|ticket| ticket.place).collect();
            let expected = if order.id == EXCHANGED { SEATS } else { [0, 1] };
            assert_eq!(valid, expected.map(TicketPlace::Seat), "both or neither {}", context());
        }
        let refund_total: i64 = order.refunds.iter().map(|r| r.amount).sum();
        assert!(refund_total <= order.received(), "more goes back than came {}", context());
    }

    /// Finishes the payment without further faults and checks the result: carries out every open task, delivers every
    /// message, and lets the deadline pass.
    fn complete(mut self) {
        for _ in 0..12 {
            let message: Vec<ProviderMessage> = self.environment.messages.iter().copied().collect();
            for message in message {
                self = self.after(Move::Deliver(message));
            }
            let tasks = self.open_tasks();
            for (operation, attempt) in &tasks {
                self = self.after(Move::Call(*operation, *attempt));
            }
            if tasks.is_empty() && !self.environment.lapsed {
                self = self.after(Move::DeadlinePasses);
            }
        }
        self.check();
        let context = || format!("after {:?}: {:?} {:?}", self.path, self.environment, self.order());
        let order = self.order();
        let failed = order.refunds.iter().filter(|r| r.state == RefundState::Failed).count();
        assert_ne!(order.state, OrderState::Pending, "it never ends {}", context());
        assert_eq!(self.open_tasks().len(), failed, "something stays to be done {}", context());
        match self.environment.intent {
            Some(Intent::Captured) => assert_eq!(self.payment_state(), OnlineState::Captured, "{}", context()),
            Some(Intent::Cancelled) | None => assert_eq!(self.payment_state(), OnlineState::Voided, "{}", context()),
            Some(Intent::Awaiting | Intent::Authorised) => panic!("the provider was left waiting {}", context()),
        }
        // The accounts balance: the captured amount less paid and owed refunds equals the price of the sold places.
        let at_provider = if self.environment.intent == Some(Intent::Captured) { 9_500 } else { 0 };
        for refund in &order.refunds {
            let done = refund.state == RefundState::Done;
            assert_eq!(done, self.is_paid_out(refund.id), "a refund is not as the provider has it {}", context());
        }
        let sum =
            |outcome: bool| order.refunds.iter().filter(|r| self.is_paid_out(r.id) == outcome).map(|r| r.amount).sum();
        let (paid_out, owed): (i64, i64) = (sum(true), sum(false));
        let sold = if order.place_state() == Some(PlaceState::Sold) { 9_500 } else { 0 };
        assert_eq!(at_provider - paid_out - owed, sold, "money and seats do not agree {}", context());
        assert!(owed == 0 || failed > 0, "money is owed that nobody sees to {}", context());
    }
}

fn report(message: ProviderMessage) -> Command {
    let amount = Money { amount: 9_500, currency: "EUR".parse().unwrap() };
    let why = "because".into();
    let fact = match message {
        ProviderMessage::Created => PaymentEvent::Created { page: Some("https://pay".into()) },
        ProviderMessage::Refused => PaymentEvent::Refused { reason: why },
        ProviderMessage::Declined => PaymentEvent::Declined { reason: why, page: None },
        ProviderMessage::Authorised => PaymentEvent::Authorised { amount },
        ProviderMessage::Captured => PaymentEvent::Captured { amount },
        ProviderMessage::Cancelled => PaymentEvent::Cancelled { reason: why },
        ProviderMessage::RefundSent(refund_attempt) => return report_refund(refund_attempt, true, RefundEvent::Sent),
        ProviderMessage::RefundDone(refund_attempt) => return report_refund(refund_attempt, true, RefundEvent::Done),
        ProviderMessage::RefundRefused(refund_attempt) => {
            return report_refund(refund_attempt, false, RefundEvent::Failed { reason: why });
        }
        ProviderMessage::RefundFailed(refund_attempt) => {
            return report_refund(refund_attempt, true, RefundEvent::Failed { reason: why });
        }
    };
    let intent = (message != ProviderMessage::Refused).then(|| "pi_1".into());
    Command::ReportPayment(Box::new(ReportPayment { organization: SHOP, order: ORDER, intent, event: fact }))
}

fn report_refund((refund, attempt): Attempt, has_reference: bool, fact: RefundEvent) -> Command {
    let reference = has_reference.then(|| format!("re_{refund}_{attempt}").into());
    Command::ReportRefund(Box::new(ReportRefund {
        organization: SHOP,
        order: ORDER,
        refund,
        attempt,
        reference,
        event: fact,
    }))
}

#[test]
fn money_and_seats_agree_in_every_interleaving() {
    explore(SearchState::start(false));
}

#[test]
fn an_exchange_leaves_the_old_or_the_new_tickets_in_every_interleaving() {
    explore(SearchState::start(true));
}

fn explore(start: SearchState) {
    let mut seen = BTreeSet::new();
    let mut ends: BTreeMap<(OrderState, OnlineState), usize> = BTreeMap::new();
    let mut todo = VecDeque::from([start]);
    let mut moves = 0_usize;
    let mut stale_count = 0;
    while let Some(current) = todo.pop_front() {
        let stale = current.check_stale_reports();
        stale_count += stale.len();
        for next in current.moves() {
            let after = current.after(next);
            moves += 1;
            for message in &stale {
                assert!(
                    after.fixture.state.is_redundant_report(&report(*message)),
                    "{message:?} is news again {:?}",
                    after.path
                );
            }
            if seen.insert(after.key()) {
                after.check();
                let order = after.order();
                *ends.entry((order.state, after.payment_state())).or_default() += 1;
                after.clone().complete();
                todo.push_back(after);
            }
        }
    }
    assert!(stale_count > 1_000, "only {stale_count} reports were old, in {moves} moves");
    // Every payment state was reached, including a capture for an order that had failed or was cancelled.
    let reached: BTreeSet<OnlineState> = ends.keys().map(|(_, online)| *online).collect();
    assert_eq!(reached.len(), 7, "{ends:?}");
    for state in [OrderState::Paid, OrderState::Refunded, OrderState::Failed, OrderState::Cancelled] {
        assert!(ends.contains_key(&(state, OnlineState::Captured)), "{state:?} was not met: {ends:?}");
    }
}
