//! Golden samples for orders, payments, refunds and payment tasks.

use std::sync::Arc;

use booking::catalogue::prices::Per;
use booking::catalogue::questions::{AnswerKind, Question};
use booking::command::{
    CancelOrder, GivenAnswer, Pay, PaymentEvent, PlaceOrder, RefundEvent, RefundOrder, RefundShowtime, ReportPayment,
    ReportRefund, ReportTaskError, Reseat, ResolveTask, RetryTask, RotateTicketKey, ScanTicket, TransferHeldTicket,
    TransferTicket, UpdateOrder,
};
use booking::finance::money::Money;
use booking::finance::payments::{IntentRequest, OnlinePayment, OnlineState};
use booking::finance::refunds::showtime::RefundProgress;
use booking::finance::refunds::{Refund, RefundState};
use booking::finance::tasks::{Operation, Task, TaskError};
use booking::ids::{PaymentId, RefundId, TaskId, TicketId};
use booking::selling::door::{Admission, Direction, Holder, Scan, Scanned, Verdict};
use booking::selling::holds::FromBlock;
use booking::selling::orders::{
    Order, OrderPart, OrderQuestion, OrderState, OrderStep, Payment, Ticket, TicketPlace, TicketState,
};
use booking::{Actor, Added, Command};

use super::{BLOCK, EVENT, FLOOR, HOLD, KEY, ORDER, ORG, PLAN, SHOW, USER, buyer, hold};

const REFUND: RefundId = RefundId(0x1d);
pub(super) const TASK: TaskId = TaskId(0x1e);

fn steps() -> Vec<OrderStep> {
    vec![
        OrderStep::Placed,
        OrderStep::Paid,
        OrderStep::Declined("d".into()),
        OrderStep::Authorised,
        OrderStep::Lapsed,
        OrderStep::PlacesRetaken,
        OrderStep::PlacesGone,
        OrderStep::Failed("f".into()),
        OrderStep::Cancelled,
        OrderStep::Refunding(REFUND),
        OrderStep::Refunded(REFUND),
        OrderStep::RefundFailed(Box::new((REFUND, "g".into()))),
        OrderStep::Transferred(TicketId(0x1a)),
        OrderStep::RefundedTwice(Box::new((RefundId(0x1c), "re_2".into()))),
        OrderStep::Resolved(true, "in cash".into()),
        OrderStep::BuyerChanged,
        OrderStep::BuyerErased,
        OrderStep::NoteChanged,
        OrderStep::AnswersChanged,
        OrderStep::Reseated(Box::new((TicketId(0x1a), "A-1".into(), "A-2".into()))),
    ]
}

pub(super) fn order() -> Order {
    let from_block = Some(Box::new(FromBlock { block: BLOCK, serial: 9, seats: [1].into(), areas: [FLOOR].into() }));
    let part = OrderPart { hold: HOLD, showtime: SHOW, serial: 5, places: hold().places, from_block };
    let admission = Admission { direction: Direction::Out, at_ms: 4, gate: "G".into(), entries: 2 };
    let ticket = |place, state| Ticket {
        id: TicketId(0x1a),
        part: 0,
        line: 2,
        place,
        state,
        resale: Added(None),
        generation: 1,
        holder: Some(Box::new(holder())),
        admission: Some(Box::new(admission.clone())),
        scans: verdicts().map(scan).into(),
    };
    let tickets = [ticket(TicketPlace::Seat(1), TicketState::Valid), ticket(TicketPlace::Area(1), TicketState::Void)];
    let refund = |state| Refund {
        id: REFUND,
        state,
        amount: 7,
        tickets: [TicketId(0x1a)].into(),
        keeps_fees: true,
        reason: "r".into(),
        reference: Some("re_1".into()),
        superseded_references: vec!["re_0".into()],
        cause: Added(None),
        route: Added(None),
        attempt: 2,
        task: Some(TASK),
        requested_at_ms: 9,
        returned: Added(None),
        lines: Added(None),
        payout_reason: Added(None),
    };
    Order {
        id: ORDER,
        organization: ORG,
        state: OrderState::PartlyRefunded,
        buyer: buyer(),
        parts: [part].into(),
        total: Money { amount: 4_750, currency: "EUR".parse().unwrap() },
        payment: Payment::Online(Box::new(online())),
        tickets: tickets.into(),
        refunds: [RefundState::Pending, RefundState::Sent, RefundState::Done, RefundState::Failed].map(refund).to_vec(),
        placed_at_ms: 1,
        history: steps().into_iter().zip(1..).map(|(step, at)| (at, Actor::Key(KEY), step)).collect(),
        version: 7,
        note: "n".into(),
        questions: questions().into_iter().zip(["t", "c", "yes"]).map(answered_question).collect(),
        account: Some(USER),
        payee: Added(None),
        updated_at_ms: Added(None),
        reference_attempt: Added(None),
        exchanges: Added(None),
        exchange_order: Added(None),
        waiver: Added(None),
        customer: Added(None),
        season_seats: Added(None),
        lines: Added(None),
        adds_to: Added(None),
        campaign: Added(None),
        pickup: Added(None),
    }
}

/// One question of each kind.
pub(super) fn questions() -> [Arc<Question>; 3] {
    let question = |id: &str, kind, per| Question { id: id.into(), text: "q".into(), kind, required: true, per };
    [
        question("a", AnswerKind::Text, Per::Order),
        question("b", AnswerKind::Choice(vec!["c".into(), "d".into()]), Per::Ticket),
        question("c", AnswerKind::YesNo, Per::Order),
    ]
    .map(Arc::new)
}

fn answered_question((question, answer): (Arc<Question>, &str)) -> OrderQuestion {
    OrderQuestion { event: EVENT, question, answers: [(0, answer.into())].into() }
}

fn given_answer() -> GivenAnswer {
    GivenAnswer { event: EVENT, question: "b".into(), ticket: Some(1), answer: "c".into() }
}

/// An online payment with every field set. The rules never produce one, so it is decoded from its stored form.
pub(super) fn online() -> OnlinePayment {
    let texts = ["https://s", "t", "e", "pi_1", "https://p", "no"].map(Some);
    let stored = (PaymentId(0x1b), OnlineState::Voided, 4_u64, texts, 3_i64, Some(TASK));
    let online: OnlinePayment = bincode::deserialize(&bincode::serialize(&stored).unwrap()).unwrap();
    let request =
        IntentRequest { return_url: Some("https://s".into()), token: Some("t".into()), description: "e".into() };
    assert_eq!(online.request(), Some(request));
    assert_eq!([online.intent(), online.page(), online.declined()], ["pi_1", "https://p", "no"].map(Some));
    online
}

fn holder() -> Holder {
    Holder { name: "H".into(), email: "h@i".into() }
}

fn verdicts() -> [Verdict; 9] {
    let gate = || "G".into();
    [
        Verdict::Admitted,
        Verdict::Left,
        Verdict::AlreadyInside { at_ms: 4, gate: gate() },
        Verdict::NotInside,
        Verdict::WrongShowtime(SHOW),
        Verdict::Void,
        Verdict::Replaced,
        Verdict::Unknown,
        Verdict::LetInSince { at_ms: 4, gate: gate() },
    ]
}

fn scan(verdict: Verdict) -> Scan {
    let by = Actor::Key(KEY);
    Scan { at_ms: 2, recorded_at_ms: 3, showtime: SHOW, gate: "G".into(), direction: Direction::In, verdict, by }
}

pub(super) fn scanned() -> Scanned {
    let verdict = Verdict::AlreadyInside { at_ms: 4, gate: "G".into() };
    Scanned { verdict, ticket: TicketId(0x1a), order: Some(ORDER) }
}

pub(super) fn refunding() -> RefundProgress {
    RefundProgress {
        keeps_fees: true,
        reason: "r".into(),
        by: Actor::Key(KEY),
        last_order: ORDER,
        orders: 3,
        tickets: 4,
        since_ms: 5,
        done_at_ms: Some(6),
        credit_secret: Added(None),
    }
}

pub(super) fn task() -> Task {
    let error = TaskError { since_ms: 3, reason: "w".into(), is_permanent: true };
    Task {
        id: TASK,
        organization: ORG,
        order: ORDER,
        operation: Operation::Refund(REFUND),
        since_ms: 2,
        error: Some(error),
        awaits_balance_since_ms: Added(None),
    }
}

/// Commands about orders and payments, including every kind of provider event.
fn place(pay: Pay) -> Command {
    Command::PlaceOrder(Box::new(PlaceOrder {
        id: ORDER,
        organization: Some(ORG),
        holds: vec![HOLD],
        buyer: buyer(),
        pay,
        voucher: Some("V".into()),
        answers: vec![given_answer()],
        beyond_limit: true,
        waiver: Added(None),
        customer: Added(None),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
    }))
}

pub(super) fn order_commands() -> Vec<Command> {
    let amount = Money { amount: 4_750, currency: "EUR".parse().unwrap() };
    let payment = |event| {
        let intent = Some("pi_1".into());
        Command::ReportPayment(Box::new(ReportPayment { organization: ORG, order: ORDER, intent, event }))
    };
    let refund = |event| {
        Command::ReportRefund(Box::new(ReportRefund {
            organization: ORG,
            order: ORDER,
            refund: REFUND,
            attempt: 2,
            reference: Some("re_1".into()),
            event,
        }))
    };
    let held = TransferHeldTicket { ticket: TicketId(0x1a), generation: 1, holder: holder() };
    let transfer = TransferTicket {
        organization: None,
        ticket: TicketId(0x1a),
        holder: holder(),
        unless_transferred: Added(None),
    };
    vec![
        place(Pay::Comp),
        place(Pay::Cash),
        place(Pay::Free),
        place(Pay::Online { id: PaymentId(0x1b), return_url: Some("https://s".into()), token: Some("t".into()) }),
        Command::CancelOrder(CancelOrder { order: ORDER, organization: None, refund: REFUND, reason: "r".into() }),
        Command::RefundOrder(Box::new(RefundOrder {
            id: REFUND,
            order: ORDER,
            organization: Some(ORG),
            tickets: vec![TicketId(0x1a)],
            keeps_fees: true,
            reason: "r".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        })),
        payment(PaymentEvent::Created { page: Some("https://p".into()) }),
        payment(PaymentEvent::Refused { reason: "w".into() }),
        payment(PaymentEvent::Declined { reason: "w".into(), page: Some("https://p".into()) }),
        payment(PaymentEvent::Authorised { amount }),
        payment(PaymentEvent::Captured { amount }),
        payment(PaymentEvent::Cancelled { reason: "w".into() }),
        refund(RefundEvent::Sent),
        refund(RefundEvent::Done),
        refund(RefundEvent::Failed { reason: "w".into() }),
        Command::ReportTaskError(ReportTaskError { id: TASK, reason: "w".into(), is_permanent: true }),
        Command::RetryTask(RetryTask { organization: ORG, id: TASK }),
        Command::ScanTicket(ScanTicket {
            organization: ORG,
            showtime: SHOW,
            ticket: TicketId(0x1a),
            generation: 1,
            direction: Direction::Out,
            gate: "G".into(),
            at_ms: Some(4),
        }),
        Command::TransferTicket(Box::new(transfer)),
        Command::TransferHeldTicket(Box::new(held)),
        Command::RefundShowtime(RefundShowtime {
            organization: ORG,
            showtime: SHOW,
            keeps_fees: true,
            reason: "r".into(),
        }),
        Command::ResolveTask(ResolveTask { organization: ORG, id: TASK, done: true, note: "n".into() }),
        Command::RotateTicketKey(RotateTicketKey { organization: ORG }),
        Command::UpdateOrder(Box::new(update())),
        Command::UpdateOrder(Box::new(UpdateOrder { sms_phone: Added(Some("+1".into())), ..update() })),
        Command::Reseat(Box::new(reseat())),
    ]
}

fn reseat() -> Reseat {
    let moves = vec![(TicketId(0x1a), TicketPlace::Seat(1)), (TicketId(0x1b), TicketPlace::Area(1))];
    Reseat { organization: ORG, showtime: SHOW, plan: PLAN, moves, allow_blocked: true }
}

fn update() -> UpdateOrder {
    UpdateOrder {
        order: ORDER,
        organization: Some(ORG),
        expected: Some(7),
        name: Some("B".into()),
        email: Some("b@i".into()),
        phone: Some("1".into()),
        sms_phone: Added(None),
        language: Some("de".into()),
        note: Some("n".into()),
        answers: vec![given_answer()],
    }
}
