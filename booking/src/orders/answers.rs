//! What buyers answered to the questions of events. An order keeps each question as it was asked, so that nothing that staff
//! make of the event later changes what was said. Deliberately not here: what can be asked (see `catalogue::questions`).

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::questions::Question;
use crate::command::GivenAnswer;
use crate::ids::{EventId, ShowtimeId};
use crate::orders::{Order, OrderPart};
use crate::prices::Per;
use crate::rejection::{AnswerFault, Rejection, Violation};
use crate::state::State;

/// A question that an order was asked, with its answers.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Asked {
    /// Whose question it is.
    pub event: EventId,
    /// As it was asked.
    pub question: Arc<Question>,
    /// By the number of the ticket that they are for, the order's first is 0; the one to a question that is asked once an
    /// order is under 0. What was not answered is not there.
    pub answers: BTreeMap<u16, Box<str>>,
}

/// The numbers that an order's tickets at an event have, each with its showtime.
fn tickets_at(state: &State, parts: &[OrderPart], event: EventId) -> Vec<(u16, ShowtimeId)> {
    let showtimes = parts.iter().flat_map(|part| std::iter::repeat_n(part.showtime, part.places.count() as usize));
    let of_event = |id: &ShowtimeId| state.showtime(*id).is_some_and(|showtime| showtime.event == event);
    (0..).zip(showtimes).filter(|(_, showtime)| of_event(showtime)).collect()
}

fn refused(event: EventId, question: &str, ticket: Option<u16>, why: AnswerFault) -> Rejection {
    Rejection::BadAnswer { event, question: question.into(), ticket, why }
}

/// Puts an answer in the place of what was answered before; an empty one takes it away. Returns to what: the question, and
/// the number of the ticket.
fn put<'a>(
    state: &State,
    parts: &[OrderPart],
    asked: &'a mut [Asked],
    given: &GivenAnswer,
) -> Result<(&'a Question, u16), Rejection> {
    let wrong = |why| refused(given.event, &given.question, given.ticket, why);
    let of = asked.iter_mut().find(|of| of.event == given.event && of.question.id == given.question);
    let of = of.ok_or_else(|| wrong(AnswerFault::NotAsked))?;
    let number = match (of.question.per, given.ticket) {
        (Per::Order, None) => 0,
        (Per::Order, Some(_)) => return Err(wrong(AnswerFault::NotForATicket)),
        (Per::Ticket, None) => return Err(wrong(AnswerFault::TicketMissing)),
        (Per::Ticket, Some(ticket)) => {
            let at_event = tickets_at(state, parts, given.event);
            at_event.iter().find(|(number, _)| *number == ticket).ok_or_else(|| wrong(AnswerFault::UnknownTicket))?.0
        }
    };
    let answer = given.answer.trim();
    if answer.is_empty() {
        of.answers.remove(&number);
    } else if let Some(why) = of.question.refuses(answer) {
        return Err(wrong(why));
    } else {
        of.answers.insert(number, answer.into());
    }
    Ok((&*of.question, number))
}

/// Asks an order that is about to be made all that its events ask. Refused if an answer is impossible, or if one is missing
/// and may not be.
pub(crate) fn ask(
    state: &State,
    parts: &[OrderPart],
    given: &[GivenAnswer],
    may_be_missing: bool,
) -> Result<Box<[Asked]>, Rejection> {
    let mut asked: Vec<Asked> = Vec::new();
    for part in parts {
        let event = state.showtime(part.showtime).and_then(|showtime| state.event(showtime.event));
        let Some(event) = event.filter(|event| asked.iter().all(|of| of.event != event.id)) else { continue };
        let questions = event.details.questions.iter().cloned();
        asked.extend(questions.map(|question| Asked { event: event.id, question, answers: BTreeMap::new() }));
    }
    for one in given {
        put(state, parts, &mut asked, one)?;
    }
    for of in asked.iter().filter(|of| of.question.required && !may_be_missing) {
        let missing = |ticket| refused(of.event, &of.question.id, ticket, AnswerFault::Required);
        match of.question.per {
            Per::Order if of.answers.is_empty() => return Err(missing(None)),
            Per::Order => {}
            Per::Ticket => {
                let numbers = tickets_at(state, parts, of.event);
                let unanswered = numbers.iter().find(|(number, _)| !of.answers.contains_key(number));
                if let Some((number, _)) = unanswered {
                    return Err(missing(Some(*number)));
                }
            }
        }
    }
    Ok(asked.into())
}

/// What an order's answers are with these in place of earlier ones. A buyer corrects them until the showtime begins that
/// they are for, and takes away none that was needed.
pub(crate) fn correct(
    state: &State,
    order: &Order,
    given: &[GivenAnswer],
    (by_buyer, now_ms): (bool, u64),
) -> Result<Box<[Asked]>, Rejection> {
    let mut asked = order.asked.clone();
    for one in given {
        let (question, number) = put(state, &order.parts, &mut asked, one)?;
        if !by_buyer {
            continue;
        }
        if question.required && one.answer.trim().is_empty() {
            return Err(refused(one.event, &one.question, one.ticket, AnswerFault::Required));
        }
        let for_it = |(ticket, _): &(u16, ShowtimeId)| question.per == Per::Order || *ticket == number;
        let showtimes = tickets_at(state, &order.parts, one.event).into_iter().filter(for_it).map(|(_, id)| id);
        let begins_ms = showtimes.filter_map(|id| Some(state.showtime(id)?.details.starts_at_ms)).min();
        if begins_ms.is_some_and(|begins_ms| begins_ms <= now_ms) {
            return Err(Violation::AnswersClosed.into());
        }
    }
    Ok(asked)
}

/// Whether every answer is one that its question takes, of a ticket that there is: `invariants` asks.
pub(crate) fn agree(order: &Order) -> bool {
    let tickets: u32 = order.parts.iter().map(|part| part.places.count()).sum();
    order.asked.iter().all(|of| {
        let there = |number: u16| match of.question.per {
            Per::Order => number == 0,
            Per::Ticket => u32::from(number) < tickets,
        };
        of.answers.iter().all(|(number, answer)| there(*number) && of.question.refuses(answer).is_none())
    })
}
