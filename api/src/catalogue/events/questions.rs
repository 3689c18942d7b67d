//! An event's questions for buyers, as JSON. The answers are part of orders.

use std::sync::Arc;

use booking::Added;
use booking::catalogue::prices::Per;
use booking::catalogue::questions::{AnswerKind, NameRule, Question};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::problem::{Kind, Problem};
use crate::json::prices::PerJson;

/// How a question is answered: with any `text`, one of its `choices`, or `yes` or `no`. A `name` is
/// asked for each ticket, and is printed on it and shown at the door. An event can have one such question.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = AnswerKind)]
pub(crate) enum AnswerKindJson {
    #[default]
    Text,
    Choice,
    YesNo,
    Name,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Question)]
pub(crate) struct QuestionJson {
    /// Unique in the event.
    #[schema(value_type = String, min_length = 1, max_length = 64)]
    id: Box<str>,
    #[schema(value_type = String, min_length = 1, max_length = 500)]
    text: Box<str>,
    #[serde(default)]
    kind: AnswerKindJson,
    /// The possible answers, if `kind` is `choice`; at least two.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, max_items = 50)]
    choices: Vec<Box<str>>,
    /// Whether an answer is required, except at the box office.
    #[serde(default)]
    required: bool,
    /// Whether the question is asked once per order or for each ticket.
    #[serde(default = "once")]
    per: PerJson,
    /// Only for a `name`: until when buyers can change it. By default 0, and negative for a time after the start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until_minutes_before_start: Option<i32>,
}

const fn once() -> PerJson {
    PerJson::Order
}

impl QuestionJson {
    pub(crate) fn new(question: &Question) -> Self {
        let (kind, choices) = match &question.kind {
            AnswerKind::Text if question.name.is_some() => (AnswerKindJson::Name, Vec::new()),
            AnswerKind::Text => (AnswerKindJson::Text, Vec::new()),
            AnswerKind::Choice(choices) => (AnswerKindJson::Choice, choices.clone()),
            AnswerKind::YesNo => (AnswerKindJson::YesNo, Vec::new()),
        };
        let (id, text) = (question.id.clone(), question.text.clone());
        let until_minutes_before_start = question.name.map(|name| name.until_minutes_before_start);
        Self {
            id,
            text,
            kind,
            choices,
            required: question.required,
            per: question.per.into(),
            until_minutes_before_start,
        }
    }

    pub(crate) fn into_question(self) -> Result<Arc<Question>, Problem> {
        let Self { id, text, kind, choices, required, per, until_minutes_before_start } = self;
        if kind != AnswerKindJson::Choice && !choices.is_empty() {
            let detail = format!("the question {id} has choices but is not of the kind choice");
            return Err(Kind::RuleViolated.detail(detail));
        }
        let is_name = kind == AnswerKindJson::Name;
        if !is_name && until_minutes_before_start.is_some() {
            let detail = format!("the question {id} has until_minutes_before_start but is not of the kind name");
            return Err(Kind::RuleViolated.detail(detail));
        }
        let name = is_name.then(|| NameRule { until_minutes_before_start: until_minutes_before_start.unwrap_or(0) });
        let per = if is_name { Per::Ticket } else { per.into() };
        let kind = match kind {
            AnswerKindJson::Text | AnswerKindJson::Name => AnswerKind::Text,
            AnswerKindJson::Choice => AnswerKind::Choice(choices),
            AnswerKindJson::YesNo => AnswerKind::YesNo,
        };
        Ok(Arc::new(Question { id, text, kind, required, per, name: Added(name) }))
    }
}
