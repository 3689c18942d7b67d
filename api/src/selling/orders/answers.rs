//! Buyers' answers to an event's questions: in request bodies, in the order's JSON, and as text for exports.

use booking::catalogue::prices::Per;
use booking::command::GivenAnswer;
use booking::ids::EventId;
use booking::selling::orders::{Order, OrderQuestion, Ticket};
use booking::{Rejection, State};
use documents::showtime_view::ShowtimeView;
use itertools::Itertools as _;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::catalogue::events::questions::QuestionJson;
use crate::http::problem::Problem;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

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

pub(crate) fn into_domain(answers: Vec<AnswerBody>) -> Vec<GivenAnswer> {
    let convert = |AnswerBody { event, question, ticket, answer }| GivenAnswer { event, question, ticket, answer };
    answers.into_iter().map(convert).collect()
}

/// The part of a request body that is parsed again to locate a rejected answer.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct AnswersBody {
    answers: Vec<AnswerBody>,
}

/// Converts a rejection to a problem. If the rejection is about an answer, `pointer` refers to that answer in the body,
/// or to `/answers` if the body lacks it.
pub(crate) fn rejection_problem(request: &WriteRequest, rejection: &Rejection) -> Problem {
    let problem = Problem::rejected(rejection, None);
    let (Rejection::BadAnswer { event, question, ticket, .. } | Rejection::AnswerWrong { event, question, ticket, .. }) =
        rejection
    else {
        return problem;
    };
    let answers = request.json::<AnswersBody>().unwrap_or_default().answers;
    let at = answers.iter().position(|one| (one.event, &one.question, one.ticket) == (*event, question, *ticket));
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
pub(crate) struct AnsweredQuestionJson<'a> {
    #[schema(value_type = String)]
    event: EventId,
    question: QuestionJson,
    /// The answers that were given; a ticket without an answer has no item.
    answers: Vec<AnswerJson<'a>>,
    /// Only for a name: until when the buyer can change it, for each ticket in the order. Null for those of other
    /// events.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    closes_at: Vec<Option<Time>>,
}

pub(crate) fn view<'a>(state: &State, order: &Order, entry: &'a OrderQuestion) -> AnsweredQuestionJson<'a> {
    let places = order.parts.iter().filter(|_| entry.question.name.is_some()).map(|part| part.places.count() as u16);
    let closes_at = |nth| state.answer_closes_ms(order, entry.event, &entry.question, nth).map(Time);
    let is_per_ticket = entry.question.per == Per::Ticket;
    let answers =
        entry.answers.iter().map(|(number, answer)| AnswerJson { ticket: is_per_ticket.then_some(*number), answer });
    AnsweredQuestionJson {
        event: entry.event,
        question: QuestionJson::new(&entry.question),
        answers: answers.collect(),
        closes_at: (0..places.sum()).map(closes_at).collect(),
    }
}

/// The labels of an order's places, in ticket order. Also works before the tickets are issued.
pub(super) fn labels(order: &Order, showtimes: &[ShowtimeView]) -> Vec<String> {
    if !order.tickets.is_empty() {
        let label =
            |part: u16, place| showtimes.get(usize::from(part)).map_or_else(String::new, |view| view.label(place));
        return order.tickets.iter().map(|ticket| label(ticket.part, ticket.place)).collect();
    }
    let mut labels = Vec::new();
    for (part, view) in order.parts.iter().zip(showtimes) {
        labels.extend(part.places.seats.iter().map(|seat| view.plan.label(seat.seat)));
        for area in &part.places.areas {
            labels.extend(std::iter::repeat_n(view.area(area.area).1.to_owned(), area.quantity as usize));
        }
    }
    labels
}

/// The answers that concern one ticket as text, one per line.
pub(super) fn text_for(state: &State, order: &Order, ticket: &Ticket) -> String {
    let nth = order.tickets.iter().position(|one| one.id == ticket.id).unwrap_or_default();
    let event = order.part_of(ticket).and_then(|part| state.showtime(part.showtime)).map(|showtime| showtime.event);
    let own = order.questions.iter().filter(|asked| Some(asked.event) == event);
    own.filter_map(|asked| Some(format!("{} {}", asked.question.text, asked.answer_for(nth)?))).join("\n")
}

/// All answers of an order as text, one per line.
pub(crate) fn text(order: &Order, showtimes: &[ShowtimeView]) -> String {
    let labels = labels(order, showtimes);
    let mut lines = Vec::new();
    for entry in &order.questions {
        for (number, answer) in &entry.answers {
            let ticket = labels.get(usize::from(*number)).filter(|_| entry.question.per == Per::Ticket);
            let ticket = ticket.map_or_else(String::new, |label| format!(" ({label})"));
            lines.push(format!("{}{ticket} {answer}", entry.question.text));
        }
    }
    lines.join("\n")
}
