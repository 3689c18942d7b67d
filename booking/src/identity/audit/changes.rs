//! What an audit entry says about the fields that a command has changed.

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::finance::money::Money;
use crate::limits::AUDIT_CHANGES_MAX;

/// Long texts and personal data have neither `before` nor `after`.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FieldChange {
    /// The name in the API.
    pub field: Box<str>,
    /// What the field belongs to, such as a price's tier and ticket type.
    pub of: Option<Box<str>>,
    pub before: Option<FieldValue>,
    pub after: Option<FieldValue>,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum FieldValue {
    Text(Box<str>),
    /// One of a few fixed words, which pages translate.
    Keyword(Box<str>),
    Number(u64),
    DurationMs(u64),
    TimeMs(u64),
    Money(Money),
}

impl FieldValue {
    /// Part of stored hashes, so these texts must never change.
    fn hashed_text(&self) -> String {
        match self {
            Self::Text(text) => format!("text {text}"),
            Self::Keyword(word) => format!("keyword {word}"),
            Self::Number(number) => format!("number {number}"),
            Self::DurationMs(duration_ms) => format!("duration {duration_ms}"),
            Self::TimeMs(at_ms) => format!("time {at_ms}"),
            Self::Money(money) => format!("money {} {}", money.amount, money.currency),
        }
    }
}

/// The SHA-256 of the four parts of each change. A part is written as its length in bytes, a colon and its text, and an
/// absent part is empty.
pub(super) fn hash(changes: &[FieldChange]) -> [u8; 32] {
    let mut hasher = Sha256::new();
    for change in changes {
        let before = change.before.as_ref().map_or_default(FieldValue::hashed_text);
        let after = change.after.as_ref().map_or_default(FieldValue::hashed_text);
        for part in [&*change.field, change.of.as_deref().unwrap_or_default(), &before, &after] {
            hasher.update(format!("{}:{part}", part.len()));
        }
    }
    hasher.finalize().into()
}

pub(crate) fn text(text: &str) -> Option<FieldValue> {
    (!text.is_empty()).then(|| FieldValue::Text(text.into()))
}

pub(super) fn keyword(word: &str) -> FieldValue {
    FieldValue::Keyword(word.into())
}

pub(super) fn on_or_off(is_on: bool) -> FieldValue {
    keyword(if is_on { "on" } else { "off" })
}

pub(super) fn number(number: impl Into<u64>) -> FieldValue {
    FieldValue::Number(number.into())
}

/// Compares two versions of something, field by field.
pub(crate) struct Comparison<'a, T> {
    old: &'a T,
    new: &'a T,
    changes: Vec<FieldChange>,
}

impl<'a, T> Comparison<'a, T> {
    pub(crate) fn new(old: &'a T, new: &'a T) -> Self {
        Self { old, new, changes: Vec::new() }
    }

    pub(crate) fn value<V: Into<Option<FieldValue>>>(self, field: &str, get: impl Fn(&'a T) -> V) -> Self {
        let (before, after) = (get(self.old).into(), get(self.new).into());
        self.pair(field, None, before, after)
    }

    pub(super) fn pair(
        mut self,
        field: &str,
        of: Option<&str>,
        before: Option<FieldValue>,
        after: Option<FieldValue>,
    ) -> Self {
        if before != after {
            self.changes.push(FieldChange { field: field.into(), of: of.map(Into::into), before, after });
        }
        self
    }

    /// Notes only that the field has changed.
    pub(crate) fn fact<V: PartialEq>(mut self, field: &str, get: impl Fn(&'a T) -> V) -> Self {
        self.changes.extend((get(self.old) != get(self.new)).then(|| changed(field)));
        self
    }

    pub(crate) fn finish(mut self) -> Vec<FieldChange> {
        if self.changes.len() > AUDIT_CHANGES_MAX {
            self.changes.truncate(AUDIT_CHANGES_MAX);
            self.changes.push(changed("other"));
        }
        self.changes
    }
}

pub(super) fn changed(field: &str) -> FieldChange {
    FieldChange { field: field.into(), of: None, before: None, after: None }
}
