//! Random orders, changes to them, and reports from the payment provider in any order.

use std::sync::Arc;

use booking::catalogue::EventDetails;
use booking::catalogue::prices::Per;
use booking::catalogue::questions::{AnswerKind, Question};
use booking::command::{
    CancelOrder, GivenAnswer, Pay, PaymentEvent, PlaceOrder, RefundEvent, RefundOrder, RefundShowtime, ReportPayment,
    ReportRefund, ReportTaskError, Reseat, ResolveTask, RetryTask, RotateTicketKey, ScanTicket, TransferHeldTicket,
    TransferTicket, UpdateOrder,
};
use booking::finance::money::Money;
use booking::ids::{EventId, OrderId, PaymentId, RefundId, ShowtimeId, TaskId, TicketId};
use booking::selling::door::{Direction, Holder};
use booking::selling::orders::{Buyer, Order, Ticket, TicketPlace};
use booking::{Added, Command, State};

use super::Generator;
use crate::fixture::{SHOP, event_details};

/// An event with a required question for each order and an optional one for each ticket.
pub(super) fn event_with_questions() -> EventDetails {
    let question = |id: &str, kind, (required, per)| {
        let text = "Well?".into();
        Arc::new(Question { id: id.into(), text, kind, required, per, name: Added(None) })
    };
    let meals = AnswerKind::Choice(vec!["soup".into(), "salad".into()]);
    let questions =
        vec![question("agrees", AnswerKind::YesNo, (true, Per::Order)), question("meal", meals, (false, Per::Ticket))];
    EventDetails { questions, ..event_details() }
}

impl Generator {
    pub(super) fn order(&mut self) -> Command {
        let n = 1 + self.rng.below(3);
        let pay = match self.rng.below(8) {
            0 => Pay::Cash,
            1 => Pay::Comp,
            2 => Pay::Free,
            _ => Pay::Online {
                id: PaymentId(self.last_id),
                return_url: None,
                token: self.rng.one_in(4).then(|| "t".into()),
            },
        };
        let email = self.rng.choose(&["", "a@b.cd", " A@B.cd", "c@d", "e@f", "g@h"]).into();
        let name = self.rng.choose(&["", "Ada", "Ben", "Cy"]).into();
        let organization = self.organization();
        Command::PlaceOrder(Box::new(PlaceOrder {
            id: OrderId(self.last_id),
            organization: self.rng.one_in(3).then_some(organization),
            holds: (0..n).map(|_| self.some_hold()).collect(),
            buyer: Buyer { email, name, ..Buyer::default() },
            pay,
            voucher: super::money::code(&mut self.rng),
            answers: self.answers(),
            beyond_limit: self.rng.one_in(5),
            waiver: Added(None),
            customer: Added(None),
            consent: Added(None),
            lines: Added(None),
            campaign: Added(None),
            replaces_offer: Added(None),
            let_in: Added(None),
        }))
    }

    /// Answers to the event's questions, which are usually valid.
    fn answers(&mut self) -> Vec<GivenAnswer> {
        let mut answers = Vec::new();
        let mut add = |question: &str, ticket, answer: &str| {
            let (event, question, answer) = (EventId(1), question.into(), answer.into());
            answers.push(GivenAnswer { event, question, ticket, answer });
        };
        if !self.rng.one_in(12) {
            add("agrees", None, self.rng.choose(&["yes", "yes", " no ", "yes", "perhaps"]));
        }
        if self.rng.one_in(3) {
            let ticket = self.rng.below(4) as u16;
            add("meal", Some(ticket), self.rng.choose(&["", "fish", "soup", "soup", "soup"]));
        }
        answers
    }

    /// Moves tickets to random places, which may be taken, or swaps the places of two tickets.
    fn reseat(&mut self, state: &State) -> Command {
        let showtime = self.showtime();
        let here = |order: &Order, ticket: &Ticket| order.parts[usize::from(ticket.part)].showtime == showtime;
        let orders = state.orders_of_showtime(showtime);
        let tickets = orders.flat_map(|order| order.tickets.iter().filter(|ticket| here(order, ticket)));
        // Include a few refunded tickets.
        let mut tickets: Vec<&Ticket> = tickets.filter(|ticket| ticket.is_valid() || self.rng.one_in(9)).collect();
        let mut moves = Vec::new();
        for _ in 0..=self.rng.below(3) {
            if tickets.len() < 2 {
                break;
            }
            let mut any = || tickets.swap_remove(self.rng.below(tickets.len() as u64) as usize);
            let (one, other) = (any(), any());
            if self.rng.one_in(2) {
                moves.extend([(one.id, other.place), (other.id, one.place)]);
            } else {
                let area = TicketPlace::Area(self.rng.below(3) as u16);
                let seat = TicketPlace::Seat(self.rng.below(30) as u32);
                moves.push((one.id, if self.rng.one_in(4) { area } else { seat }));
            }
        }
        let (organization, plan) = (self.organization(), self.plan_of(state, showtime));
        let opens_blocks = self.rng.one_in(2);
        Command::Reseat(Box::new(Reseat { organization, showtime, plan, moves, allow_blocked: opens_blocks }))
    }

    fn some_order(&mut self, state: &State) -> Option<Arc<Order>> {
        let back = self.rng.below(8) as usize;
        state.orders_of(SHOP, OrderId::ALL).rev().nth(back).cloned()
    }

    /// A command about a recent order, from its buyer, staff or the payment provider.
    pub(super) fn paying(&mut self, state: &State) -> Command {
        let Some(order) = self.some_order(state) else { return self.order() };
        let tickets: Vec<TicketId> = order.tickets.iter().map(|t| t.id).filter(|_| self.rng.one_in(3)).collect();
        match self.rng.below(28) {
            22..=27 => self.reseat(state),
            21 => Command::RotateTicketKey(RotateTicketKey { organization: self.caller().unwrap_or(SHOP) }),
            20 => self.edit_order(&order),
            16..=18 => self.scan_ticket(state, &order),
            19 => {
                let ticket = order.tickets.first().map_or(TicketId(1), |ticket| ticket.id);
                let holder = Holder { name: self.rng.choose(&["", "Zoe"]).into(), email: "z@y".into() };
                if self.rng.one_in(3) {
                    let generation = self.rng.below(3) as u16;
                    return Command::TransferHeldTicket(Box::new(TransferHeldTicket { ticket, generation, holder }));
                }
                Command::TransferTicket(Box::new(TransferTicket {
                    organization: self.caller(),
                    ticket,
                    holder,
                    unless_transferred: Added(None),
                }))
            }
            0 => Command::CancelOrder(CancelOrder {
                order: order.id,
                organization: self.caller(),
                refund: RefundId(self.last_id),
                reason: "ill".into(),
            }),
            1 | 2 => Command::RefundOrder(Box::new(RefundOrder {
                id: RefundId(self.last_id),
                order: order.id,
                organization: self.caller(),
                tickets: if self.rng.one_in(3) { Vec::new() } else { tickets },
                keeps_fees: self.rng.one_in(3),
                reason: "ill".into(),
                gift: Added(None),
                lines: Added(None),
                donate_to: Added(None),
            })),
            3 => Command::RefundShowtime(RefundShowtime {
                organization: self.organization(),
                showtime: self.showtime(),
                keeps_fees: self.rng.one_in(3),
                reason: "it was cancelled".into(),
            }),
            4 | 5 => self.refund_report(&order),
            6 | 7 => self.task_command(state),
            _ => self.payment_report(&order),
        }
    }

    fn edit_order(&mut self, order: &Order) -> Command {
        let mut maybe_one_of = |values: &[&str]| self.rng.one_in(2).then(|| self.rng.choose(values).into());
        let (name, email) = (maybe_one_of(&["", "Ada", "Ben"]), maybe_one_of(&["a@b", "c@d", " C@D", "?"]));
        let (phone, note) = (maybe_one_of(&["", "12"]), maybe_one_of(&["", "call back"]));
        Command::UpdateOrder(Box::new(UpdateOrder {
            order: order.id,
            organization: self.caller(),
            expected: self.rng.one_in(4).then_some(order.version),
            name,
            email,
            sms_phone: Added(phone.as_deref().map(|typed: &str| typed.replace("12", "+4915112").into())),
            phone,
            language: None,
            note,
            answers: if self.rng.one_in(3) { self.answers() } else { Vec::new() },
        }))
    }

    fn scan_ticket(&mut self, state: &State, order: &Order) -> Command {
        let nth = self.rng.below(1 + order.tickets.len() as u64) as usize;
        let ticket = order.tickets.get(nth).map_or(TicketId(1), |ticket| ticket.id);
        let here = order.parts.first().map_or(ShowtimeId(1), |part| part.showtime);
        Command::ScanTicket(ScanTicket {
            organization: self.organization(),
            showtime: if self.rng.one_in(6) { self.showtime() } else { here },
            ticket,
            generation: u16::from(self.rng.one_in(6)),
            direction: self.rng.choose(&[Direction::In, Direction::In, Direction::Out]),
            gate: self.rng.choose(&["north", "south", ""]).into(),
            at_ms: self.rng.one_in(3).then(|| state.now_ms().saturating_sub(self.rng.below(60_000))),
        })
    }

    pub(super) fn payment_report(&mut self, order: &Order) -> Command {
        let amount = Money { amount: order.total.amount + i64::from(self.rng.one_in(30)), ..order.total };
        let why = "because".into();
        let fact = match self.rng.below(12) {
            0 => PaymentEvent::Created { page: Some("https://p".into()) },
            1 if self.rng.one_in(3) => PaymentEvent::Refused { reason: why },
            1 | 2 => PaymentEvent::Declined { reason: why, page: None },
            3..=6 => PaymentEvent::Authorised { amount },
            7..=10 => PaymentEvent::Captured { amount },
            _ => PaymentEvent::Cancelled { reason: why },
        };
        let intent = Some(if self.rng.one_in(40) { "pi_other".into() } else { "pi_1".into() });
        Command::ReportPayment(Box::new(ReportPayment { organization: SHOP, order: order.id, intent, event: fact }))
    }

    fn refund_report(&mut self, order: &Order) -> Command {
        let n = self.rng.below(1 + order.refunds.len() as u64) as usize;
        let (refund, attempt) = order.refunds.get(n).map_or((RefundId(1), 0), |r| (r.id, r.attempt));
        let why = "because".into();
        let fact = match self.rng.below(4) {
            0 => RefundEvent::Sent,
            1 => RefundEvent::Failed { reason: why },
            _ => RefundEvent::Done,
        };
        // Usually report on the latest attempt.
        let attempt = if self.rng.one_in(6) { 0 } else { attempt };
        let reference = self.rng.one_in(2).then(|| format!("re_{attempt}").into());
        let report = ReportRefund { organization: SHOP, order: order.id, refund, attempt, reference, event: fact };
        Command::ReportRefund(Box::new(report))
    }

    fn task_command(&mut self, state: &State) -> Command {
        let back = self.rng.below(6) as usize;
        let id = state.tasks(TaskId(0)).nth(back).map_or(TaskId(9), |task| task.id);
        let organization = self.organization();
        match self.rng.below(4) {
            0 => Command::RetryTask(RetryTask { organization, id }),
            1 => {
                let done = self.rng.one_in(2);
                Command::ResolveTask(ResolveTask { organization, id, done, note: "seen there".into() })
            }
            _ => Command::ReportTaskError(ReportTaskError {
                id,
                reason: "no answer".into(),
                is_permanent: self.rng.one_in(3),
            }),
        }
    }
}
