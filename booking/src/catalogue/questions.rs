//! The questions that an event asks its buyers. The answers are stored with the order.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::Per;
use crate::command::rejection::{AnswerFault, Rejection, Violation};
use crate::command::text;
use crate::{Added, limits};

/// The kind of answer that a question takes. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum AnswerKind {
    Text,
    /// One of these options.
    Choice(Vec<Box<str>>),
    /// [`YES`] or [`NO`].
    YesNo,
}

/// The positive answer to an [`AnswerKind::YesNo`] question.
pub const YES: &str = "yes";
/// The negative answer to an [`AnswerKind::YesNo`] question.
pub const NO: &str = "no";

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Question {
    /// Unique among the event's questions.
    pub id: Box<str>,
    /// The text that buyers see.
    pub text: Box<str>,
    pub kind: AnswerKind,
    /// Whether an order needs an answer. Sales at the box office are exempt.
    pub required: bool,
    /// Whether the question is asked once per ticket or once per order.
    pub per: Per,
    /// Present if the answer is the name on the ticket.
    pub name: Added<NameRule, 13>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NameRule {
    /// Until when the buyer can change it. Negative after the start.
    pub until_minutes_before_start: i32,
}

impl Question {
    /// Why `answer` is invalid; `None` if it is valid. Missing answers are checked elsewhere.
    pub(crate) fn answer_fault(&self, answer: &str) -> Option<AnswerFault> {
        let max_chars = if self.name.is_some() { limits::NAME_CHARS_MAX } else { limits::ANSWER_CHARS_MAX };
        match &self.kind {
            AnswerKind::Text if answer.chars().count() <= max_chars => None,
            AnswerKind::Text => Some(AnswerFault::TooLong { max: max_chars }),
            AnswerKind::Choice(choices) if choices.iter().any(|choice| **choice == *answer) => None,
            AnswerKind::Choice(choices) => Some(AnswerFault::NotAChoice { choices: choices.join(", ").into() }),
            AnswerKind::YesNo if answer == YES || answer == NO => None,
            AnswerKind::YesNo => Some(AnswerFault::NotYesOrNo),
        }
    }
}

/// Checks that ids and choices are unique and that all limits are respected.
pub(crate) fn check(questions: &[Arc<Question>]) -> Result<(), Rejection> {
    text::count("questions", questions.len(), 0, limits::QUESTIONS_MAX)?;
    let names = questions.iter().filter(|question| question.name.is_some());
    text::count("questions of the kind name", names.count(), 0, 1)?;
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
