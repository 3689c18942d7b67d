//! Buyers' answers to the questions of events. An order keeps its own copy of each question, so later edits to the
//! event do not change what an answer means. The questions themselves are defined in the catalogue.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::Per;
use crate::catalogue::questions::Question;
use crate::command::GivenAnswer;
use crate::command::rejection::{AnswerFault, Rejection, Violation};
use crate::ids::{EventId, SeasonTicketId, ShowtimeId};
use crate::selling::orders::{Order, OrderPart, Ticket};
use crate::state::State;

/// A question that applies to an order, with its answers.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderQuestion {
    pub event: EventId,
    /// The question as it was when the order was placed.
    pub question: Arc<Question>,
    /// Keyed by the ticket's number in the order, from 0. The answer to a per-order question is under 0. Missing
    /// answers have no entry.
    pub answers: BTreeMap<u16, Box<str>>,
}

impl Order {
    /// The name that the buyer has given for a ticket.
    pub fn given_name(&self, ticket: &Ticket) -> Option<&str> {
        let mut names = self.questions.iter().filter(|asked| asked.question.name.is_some()).peekable();
        names.peek()?;
        let nth = self.tickets.iter().position(|one| one.id == ticket.id)? as u16;
        names.find_map(|asked| asked.answers.get(&nth).map(|name| &**name))
    }

    /// Whom a ticket is for: the person it was transferred to, or else the one who was named, or else the buyer.
    pub fn name_on<'a>(&'a self, ticket: &'a Ticket) -> &'a str {
        let holder = ticket.holder.as_ref().map(|holder| &*holder.name);
        holder.or_else(|| self.given_name(ticket)).unwrap_or(&self.buyer.name)
    }

    /// The names and addresses of everybody who has or had one of its tickets, apart from the buyer.
    pub fn other_people(&self) -> impl Iterator<Item = &str> {
        let names = self.questions.iter().filter(|asked| asked.question.name.is_some());
        let holders = self.tickets.iter().filter_map(|ticket| ticket.holder.as_deref());
        let holders = holders.flat_map(|holder| [&*holder.name, &*holder.email]);
        names.flat_map(|asked| asked.answers.values()).map(|name| &**name).chain(holders)
    }
}

impl OrderQuestion {
    /// The answer that concerns the ticket at this position: its own, or the whole order's.
    pub fn answer_for(&self, nth: usize) -> Option<&str> {
        let key = if self.question.per == Per::Ticket { nth as u16 } else { 0 };
        self.answers.get(&key).map(|answer| &**answer)
    }
}

/// The position in the order and the showtime of each ticket that is for `event`.
fn tickets_at(state: &State, parts: &[OrderPart], event: EventId) -> Vec<(u16, ShowtimeId)> {
    let showtimes = parts.iter().flat_map(|part| std::iter::repeat_n(part.showtime, part.places.count() as usize));
    let of_event = |id: &ShowtimeId| state.showtime(*id).is_some_and(|showtime| showtime.event == event);
    (0..).zip(showtimes).filter(|(_, showtime)| of_event(showtime)).collect()
}

/// For each ticket of an order, the pass that it is a date of.
fn passes<'a>(state: &'a State, parts: &'a [OrderPart]) -> impl Iterator<Item = Option<SeasonTicketId>> {
    parts.iter().flat_map(move |part| {
        part.places.units().map(move |unit| {
            let id = part.places.stored_terms(unit.line)?.share?.season_ticket;
            // A season ticket has no record until its order has been placed.
            let held = || Some(state.hold(part.hold)?.package.as_ref()?.package);
            let package = state.season_ticket(id).map(|record| record.seat.package).or_else(held)?;
            state.is_pass(package).then_some(id)
        })
    })
}

/// The tickets for `event` that share the answers of the one at `nth`: all dates of its pass, or only itself.
fn sharing(state: &State, parts: &[OrderPart], event: EventId, nth: u16) -> Vec<(u16, ShowtimeId)> {
    let passes: Vec<_> = passes(state, parts).collect();
    let pass_of = |number: u16| passes.get(usize::from(number)).copied().flatten();
    let mut tickets = tickets_at(state, parts, event);
    tickets.retain(|(number, _)| *number == nth || pass_of(nth).is_some_and(|id| pass_of(*number) == Some(id)));
    tickets
}

fn bad_answer(event: EventId, question: &str, ticket: Option<u16>, why: AnswerFault) -> Rejection {
    Rejection::BadAnswer { event, question: question.into(), ticket, why }
}

/// Sets an answer, or removes it if the new one is empty. Returns the question and the ticket number.
fn set_answer<'a>(
    state: &State,
    parts: &[OrderPart],
    questions_asked: &'a mut [OrderQuestion],
    given: &GivenAnswer,
) -> Result<(&'a Question, u16), Rejection> {
    let reject = |why| bad_answer(given.event, &given.question, given.ticket, why);
    let asked_question = questions_asked
        .iter_mut()
        .find(|asked_question| asked_question.event == given.event && asked_question.question.id == given.question);
    let asked_question = asked_question.ok_or_else(|| reject(AnswerFault::UnknownQuestion))?;
    let number = match (asked_question.question.per, given.ticket) {
        (Per::Order, None) => 0,
        (Per::Order, Some(_)) => return Err(reject(AnswerFault::NotForATicket)),
        (Per::Ticket, None) => return Err(reject(AnswerFault::TicketMissing)),
        (Per::Ticket, Some(ticket)) => {
            let at_event = tickets_at(state, parts, given.event);
            at_event.iter().find(|(number, _)| *number == ticket).ok_or_else(|| reject(AnswerFault::UnknownTicket))?.0
        }
    };
    let numbers = match asked_question.question.per {
        Per::Order => vec![number],
        Per::Ticket => sharing(state, parts, given.event, number).into_iter().map(|(number, _)| number).collect(),
    };
    let answer = given.answer.trim();
    if answer.is_empty() {
        asked_question.answers.retain(|number, _| !numbers.contains(number));
    } else if let Some(why) = asked_question.question.answer_fault(answer) {
        return Err(reject(why));
    } else {
        asked_question.answers.extend(numbers.into_iter().map(|number| (number, answer.into())));
    }
    Ok((&*asked_question.question, number))
}

/// Collects the questions and answers for a new order. Fails if an answer is invalid, or if a required one is missing
/// and `may_be_missing` is false.
pub(crate) fn collect(
    state: &State,
    parts: &[OrderPart],
    given: &[GivenAnswer],
    may_be_missing: bool,
) -> Result<Box<[OrderQuestion]>, Rejection> {
    let mut questions_asked: Vec<OrderQuestion> = Vec::new();
    for part in parts {
        let event = state.showtime(part.showtime).and_then(|showtime| state.event(showtime.event));
        let Some(event) =
            event.filter(|event| questions_asked.iter().all(|asked_question| asked_question.event != event.id))
        else {
            continue;
        };
        let questions = event.details.questions.iter().cloned();
        questions_asked.extend(questions.map(|question| OrderQuestion {
            event: event.id,
            question,
            answers: BTreeMap::new(),
        }));
    }
    for given_answer in given {
        set_answer(state, parts, &mut questions_asked, given_answer)?;
    }
    // Nobody can answer for every evening of a season in advance.
    let of_package = std::cell::LazyCell::new(|| {
        let of_part = |part: &OrderPart| std::iter::repeat_n(part.places.has_shares(), part.places.count() as usize);
        let all = parts.iter().flat_map(of_part).zip(passes(state, parts));
        all.map(|(has_share, pass)| has_share && pass.is_none()).collect::<Vec<_>>()
    });
    for asked_question in
        questions_asked.iter().filter(|asked_question| asked_question.question.required && !may_be_missing)
    {
        let mut numbers = tickets_at(state, parts, asked_question.event);
        numbers.retain(|(number, _)| of_package.get(usize::from(*number)) != Some(&true));
        let missing =
            |ticket| bad_answer(asked_question.event, &asked_question.question.id, ticket, AnswerFault::Required);
        match asked_question.question.per {
            Per::Order if asked_question.answers.is_empty() && !numbers.is_empty() => return Err(missing(None)),
            Per::Order => {}
            Per::Ticket => {
                let unanswered = numbers.iter().find(|(number, _)| !asked_question.answers.contains_key(number));
                if let Some((number, _)) = unanswered {
                    return Err(missing(Some(*number)));
                }
            }
        }
    }
    Ok(questions_asked.into())
}

/// An order's questions after an exchange. Each pair of `positions` is an old ticket and the new one that takes over
/// its answers. The questions of a new event are added without answers.
pub(crate) fn carried_over(
    state: &State,
    order: &Order,
    parts: &[OrderPart],
    positions: &[(u16, u16)],
) -> Box<[OrderQuestion]> {
    let mut questions = order.questions.to_vec();
    for asked in questions.iter_mut().filter(|asked| asked.question.per == Per::Ticket) {
        let at_event: BTreeMap<u16, ShowtimeId> = tickets_at(state, parts, asked.event).into_iter().collect();
        for (old, new) in positions.iter().filter(|(_, new)| at_event.contains_key(new)) {
            if let Some(answer) = asked.answers.remove(old) {
                asked.answers.insert(*new, answer);
            }
        }
    }
    let current = collect(state, parts, &[], true).unwrap_or_default();
    questions.extend(current.into_iter().filter(|asked| tickets_at(state, &order.parts, asked.event).is_empty()));
    // A name also goes with its ticket to another event that asks for one.
    for asked in questions.iter_mut().filter(|asked| asked.question.name.is_some()) {
        let at_event = tickets_at(state, parts, asked.event);
        for (old, new) in positions.iter().filter(|(_, new)| at_event.iter().any(|(nth, _)| nth == new)) {
            let name = order.tickets.get(usize::from(*old)).and_then(|ticket| order.given_name(ticket));
            asked.answers.extend(name.map(|name| (*new, name.into())));
        }
    }
    questions.into()
}

/// The questions and answers that remain if an unpaid order loses its places at a showtime.
pub(crate) fn without_showtime(state: &State, order: &Order, gone: ShowtimeId) -> Box<[OrderQuestion]> {
    let showtimes =
        order.parts.iter().flat_map(|part| std::iter::repeat_n(part.showtime, part.places.count() as usize));
    let staying = (0_u16..).zip(showtimes).filter(|(_, showtime)| *showtime != gone);
    let positions: BTreeMap<u16, u16> = staying.map(|(old, _)| old).zip(0..).collect();
    let mut questions = order.questions.to_vec();
    questions.retain(|asked| tickets_at(state, &order.parts, asked.event).iter().any(|(_, id)| *id != gone));
    for asked in questions.iter_mut().filter(|asked| asked.question.per == Per::Ticket) {
        let answers = std::mem::take(&mut asked.answers).into_iter();
        asked.answers = answers.filter_map(|(old, answer)| Some((*positions.get(&old)?, answer))).collect();
    }
    questions.into()
}

/// Returns an order's answers with the given corrections applied. A buyer can correct an answer only until it closes,
/// and cannot remove a required answer.
pub(crate) fn correct(
    state: &State,
    order: &Order,
    given: &[GivenAnswer],
    by_buyer: bool,
    now_ms: u64,
) -> Result<Box<[OrderQuestion]>, Rejection> {
    let mut questions_asked = order.questions.clone();
    for given_answer in given {
        let (question, number) = set_answer(state, &order.parts, &mut questions_asked, given_answer)?;
        if !by_buyer {
            continue;
        }
        if question.required && given_answer.answer.trim().is_empty() {
            return Err(bad_answer(
                given_answer.event,
                &given_answer.question,
                given_answer.ticket,
                AnswerFault::Required,
            ));
        }
        if state.answer_closes_ms(order, given_answer.event, question, number).is_some_and(|at_ms| at_ms <= now_ms) {
            return Err(Violation::AnswersClosed.into());
        }
    }
    Ok(questions_asked)
}

impl State {
    /// Until when the buyer can change an answer: the start of the first showtime that it concerns, or the time that
    /// staff have set for names. `nth` is the ticket's position.
    pub fn answer_closes_ms(&self, order: &Order, event: EventId, question: &Question, nth: u16) -> Option<u64> {
        let tickets = match question.per {
            Per::Order => tickets_at(self, &order.parts, event),
            Per::Ticket => sharing(self, &order.parts, event, nth),
        };
        let begins_ms =
            tickets.into_iter().filter_map(|(_, id)| Some(self.showtime(id)?.details.starts_at_ms)).min()?;
        // The time that staff have set last also holds for earlier orders.
        let current = self.event(event).and_then(|event| event.details.questions.iter().find_map(|one| *one.name));
        let minutes = question.name.map_or(0, |own| current.unwrap_or(own).until_minutes_before_start);
        Some(begins_ms.saturating_add_signed(-i64::from(minutes) * 60_000))
    }
}

/// Whether every answer is valid for its question and belongs to an existing ticket. Used by the invariants.
pub(crate) fn are_valid(order: &Order) -> bool {
    let tickets: u32 = order.parts.iter().map(|part| part.places.count()).sum();
    order.questions.iter().all(|asked_question| {
        let is_valid_number = |number: u16| match asked_question.question.per {
            Per::Order => number == 0,
            Per::Ticket => u32::from(number) < tickets,
        };
        asked_question
            .answers
            .iter()
            .all(|(number, answer)| is_valid_number(*number) && asked_question.question.answer_fault(answer).is_none())
    })
}
