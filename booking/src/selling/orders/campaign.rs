//! The campaign whose link led to an order. It names a mailing or an advert and not a person, so it outlasts an
//! erasure, and reports never change.

use serde::{Deserialize, Serialize};

use crate::command::rejection::Rejection;
use crate::command::text;
use crate::limits;

/// One of the two may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Campaign {
    /// The link's `utm_source`.
    pub source: Box<str>,
    /// The link's `utm_campaign`.
    pub name: Box<str>,
}

impl Campaign {
    pub(super) fn check(&self) -> Result<(), Rejection> {
        text::at_most("utm_source", &self.source, limits::CAMPAIGN_CHARS_MAX)?;
        text::at_most("utm_campaign", &self.name, limits::CAMPAIGN_CHARS_MAX)
    }

    /// Such as `newsletter / spring`.
    pub fn label(&self) -> Box<str> {
        let separator = if self.source.is_empty() || self.name.is_empty() { "" } else { " / " };
        [&*self.source, separator, &*self.name].concat().into()
    }
}
