//! How many intervals an event has. The stored event cannot gain a field, so this is a record of its own, which one command
//! saves together with the event.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::events;
use crate::change::Reply;
use crate::command::{CreateEvent, UpdateEvent};
use crate::ids::EventId;
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::{limits, text};

/// Zero tells buyers that there is no interval; without a record they are told nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Intervals(pub u8);

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateEvent, count: u8) -> Result<Reply, Rejection> {
    check(count)?;
    events::create(state, cx, c).inspect(|_| set(state, cx, c.id, Some(count)))
}

pub(crate) fn update(
    state: &mut State,
    cx: &mut Context,
    c: &UpdateEvent,
    count: Option<u8>,
) -> Result<Reply, Rejection> {
    check(count.unwrap_or(0))?;
    events::update(state, cx, c).inspect(|_| set(state, cx, c.id, count))
}

fn check(count: u8) -> Result<(), Rejection> {
    text::between("intervals", count, 0, limits::INTERVALS_MAX)
}

fn set(state: &mut State, cx: &mut Context, event: EventId, count: Option<u8>) {
    if let Some(count) = count {
        state.catalogue.intervals.insert(&mut cx.journal, event, Arc::new(Intervals(count)));
    } else {
        state.catalogue.intervals.remove(&mut cx.journal, event);
    }
}

impl State {
    pub fn intervals(&self, event: EventId) -> Option<u8> {
        self.catalogue.intervals.get(&event).map(|intervals| intervals.0)
    }
}
