//! Answers to the questions of events: as buyers send them, as an order shows them, and as text for exports.

use booking::Rejection;
use booking::command::GivenAnswer;
use booking::ids::EventId;
use booking::orders::{Asked, Order};
use booking::prices::Per;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::events::questions::QuestionJson;
use crate::places::House;
use crate::problem::Problem;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GivenAnswer)]
pub(crate) struct AnswerBody {
    #[schema(value_type = String)]
    event: EventId,
    #[schema(value_type = String)]
    question: Box<str>,
    /// For questions asked per ticket: number of the ticket in the order, starting at 0. Tickets are in the order of
    /// the holds, and in each hold in the order of its places, then its areas.
    ticket: Option<u16>,
    /// `yes` or `no` for a yes/no question; empty removes an earlier answer.
    #[schema(value_type = String, max_length = 500)]
    answer: Box<str>,
}

/// As the rules take them.
pub(crate) fn given(answers: Vec<AnswerBody>) -> Vec<GivenAnswer> {
    let given = |AnswerBody { event, question, ticket, answer }| GivenAnswer { event, question, ticket, answer };
    answers.into_iter().map(given).collect()
}

/// What of a body is read once more if an answer was refused.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Given {
    answers: Vec<AnswerBody>,
}

/// A refusal; that of an answer points to where the body has it, or should have it.
pub(crate) fn refusal(action: &Action, rejection: &Rejection) -> Problem {
    let problem = Problem::rejected(rejection, None);
    let (Rejection::BadAnswer { event, question, ticket, .. } | Rejection::AnswerWrong { event, question, ticket, .. }) =
        rejection
    else {
        return problem;
    };
    let given = action.json::<Given>().unwrap_or_default().answers;
    let at = given.iter().position(|one| (one.event, &one.question, one.ticket) == (*event, question, *ticket));
    problem.with("pointer", at.map_or_else(|| "/answers".to_owned(), |at| format!("/answers/{at}/answer")))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Answer)]
struct AnswerJson<'a> {
    /// Number of the ticket it is for, starting at 0; absent for questions asked once per order.
    #[serde(skip_serializing_if = "Option::is_none")]
    ticket: Option<u16>,
    answer: &'a str,
}

/// A question as it was when the order was placed, with its answers.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Asked)]
pub(crate) struct AskedJson<'a> {
    #[schema(value_type = String)]
    event: EventId,
    question: QuestionJson,
    /// Only includes questions that were answered.
    answers: Vec<AnswerJson<'a>>,
}

pub(crate) fn view(asked: &Asked) -> AskedJson<'_> {
    let each = asked.question.per == Per::Ticket;
    let answers = asked.answers.iter().map(|(number, answer)| AnswerJson { ticket: each.then_some(*number), answer });
    AskedJson { event: asked.event, question: QuestionJson::of(&asked.question), answers: answers.collect() }
}

/// What people call the places of an order's tickets, in their order; also before there are tickets.
pub(super) fn labels(order: &Order, houses: &[House]) -> Vec<String> {
    if !order.tickets.is_empty() {
        let label =
            |part: u16, place| houses.get(usize::from(part)).map_or_else(String::new, |house| house.label(place));
        return order.tickets.iter().map(|ticket| label(ticket.part, ticket.place)).collect();
    }
    let mut labels = Vec::new();
    for (part, house) in order.parts.iter().zip(houses) {
        labels.extend(part.places.seats.iter().map(|seat| house.plan.label(seat.seat)));
        for area in &part.places.areas {
            labels.extend(std::iter::repeat_n(house.area(area.area).1.to_owned(), area.quantity as usize));
        }
    }
    labels
}

/// All answers of an order as text, a line each.
pub(crate) fn text(order: &Order, houses: &[House]) -> String {
    let labels = labels(order, houses);
    let mut lines = Vec::new();
    for of in &order.asked {
        for (number, answer) in &of.answers {
            let ticket = labels.get(usize::from(*number)).filter(|_| of.question.per == Per::Ticket);
            let ticket = ticket.map_or_else(String::new, |label| format!(" ({label})"));
            lines.push(format!("{}{ticket} {answer}", of.question.text));
        }
    }
    lines.join("\n")
}
