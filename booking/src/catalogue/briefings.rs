//! The briefing of a showtime: what the people at the doors need to know that day. Buyers never see it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Reply;
use crate::ids::{OrganizationId, ShowtimeId};
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, text};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Briefing {
    /// Never empty.
    pub text: Box<str>,
}

/// See [`crate::Command::SetBriefing`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetBriefing {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    /// An empty text removes the briefing.
    pub text: Box<str>,
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetBriefing) -> Result<Reply, Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    showtime.ok_or(Rejection::NotFound(Thing::Showtime))?;
    text::at_most("text", &c.text, limits::NOTE_CHARS_MAX)?;
    if c.text.is_empty() {
        state.catalogue.briefings.remove(&mut cx.journal, c.showtime);
    } else {
        state.catalogue.briefings.insert(&mut cx.journal, c.showtime, Arc::new(Briefing { text: c.text.clone() }));
    }
    Ok(Reply::Done)
}

impl State {
    pub fn briefing(&self, showtime: ShowtimeId) -> Option<&Arc<Briefing>> {
        self.catalogue.briefings.get(&showtime)
    }
}
