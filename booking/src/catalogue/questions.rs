//! What an event asks those who buy. Deliberately not here: what they answer (see `orders::answers`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::limits;
use crate::prices::Per;
use crate::rejection::{AnswerFault, Rejection, Violation};
use crate::text;

/// What can be answered. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum AnswerKind {
    /// Any text.
    Text,
    /// One of these.
    Choice(Vec<Box<str>>),
    /// [`YES`] or [`NO`].
    YesNo,
}

/// An answer to a question of [`AnswerKind::YesNo`].
pub const YES: &str = "yes";
/// See [`YES`].
pub const NO: &str = "no";

/// A question of an event.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Question {
    /// Names it among those of its event.
    pub id: Box<str>,
    /// As buyers read it.
    pub text: Box<str>,
    /// What can be answered.
    pub kind: AnswerKind,
    /// Whether nobody buys without an answer, but at the box office.
    pub required: bool,
    /// Whether it is asked for each ticket, or once an order.
    pub per: Per,
}

impl Question {
    /// Why something cannot be an answer; none if it can. No answer at all is another matter.
    pub(crate) fn refuses(&self, answer: &str) -> Option<AnswerFault> {
        let most = limits::ANSWER_CHARS_MAX;
        match &self.kind {
            AnswerKind::Text if answer.chars().count() <= most => None,
            AnswerKind::Text => Some(AnswerFault::TooLong { max: most }),
            AnswerKind::Choice(choices) if choices.iter().any(|choice| **choice == *answer) => None,
            AnswerKind::Choice(choices) => Some(AnswerFault::NotAChoice { choices: choices.join(", ").into() }),
            AnswerKind::YesNo if answer == YES || answer == NO => None,
            AnswerKind::YesNo => Some(AnswerFault::NotYesOrNo),
        }
    }
}

/// Ids and choices differ, and nothing is too long or too much.
pub(crate) fn check(questions: &[Arc<Question>]) -> Result<(), Rejection> {
    text::count("questions", questions.len(), 0, limits::QUESTIONS_MAX)?;
    for (index, question) in questions.iter().enumerate() {
        let id = &question.id;
        text::name("questions.id", id)?;
        text::at_most("questions.id", id, limits::LABEL_CHARS_MAX)?;
        if questions.iter().skip(index + 1).any(|other| other.id == *id) {
            return Err(Violation::DuplicateQuestion { id: id.clone() }.into());
        }
        if question.text.trim().is_empty() {
            return Err(Violation::Empty { member: "questions.text".into() }.into());
        }
        text::at_most("questions.text", &question.text, limits::QUESTION_CHARS_MAX)?;
        let AnswerKind::Choice(choices) = &question.kind else { continue };
        text::count(&format!("choices of the question {id}"), choices.len(), 2, limits::CHOICES_MAX)?;
        for (nth, choice) in choices.iter().enumerate() {
            text::name("questions.choices", choice)?;
            if choice.trim() != &**choice || choices.iter().skip(nth + 1).any(|other| other == choice) {
                return Err(Violation::BadChoice { choice: choice.clone() }.into());
            }
        }
    }
    Ok(())
}
