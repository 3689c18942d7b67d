//! Quiet hours: the part of the night in which an organization's non-urgent messages are held back. They are stored as
//! times of day, because this crate has no time zone data. The `composer` crate decides when they apply and which
//! messages can wait.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::{SetQuietHours, text};
use crate::ids::OrganizationId;
use crate::limits;
use crate::state::{Context, State};

const MINUTES_PER_DAY: u16 = 1_440;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct QuietHoursId(pub OrganizationId);

/// The start and end of the quiet hours, as minutes of the day in the showtime's time zone. Equal values mean no quiet
/// hours.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct QuietHours {
    /// The first quiet minute.
    pub from: u16,
    /// The first minute after the quiet hours.
    pub until: u16,
}

impl Default for QuietHours {
    /// 21:00 to 8:00.
    fn default() -> Self {
        Self { from: 21 * 60, until: 8 * 60 }
    }
}

impl QuietHours {
    /// The quiet minutes that remain at a minute of the day; `None` outside the quiet hours.
    pub fn minutes_left(self, minute: u16) -> Option<u16> {
        let since = (minute + MINUTES_PER_DAY - self.from) % MINUTES_PER_DAY;
        self.length().checked_sub(since).filter(|left| *left > 0)
    }

    /// The duration in minutes.
    fn length(self) -> u16 {
        (self.until + MINUTES_PER_DAY - self.from) % MINUTES_PER_DAY
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetQuietHours) -> Result<(), Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::between("from", c.hours.from, 0, MINUTES_PER_DAY - 1)?;
    text::between("until", c.hours.until, 0, MINUTES_PER_DAY - 1)?;
    if u64::from(c.hours.length()) * 60_000 > limits::QUIET_MAX_MS {
        let hours = limits::QUIET_MAX_MS / 3_600_000;
        return Err(Violation::QuietHoursTooLong { hours }.into());
    }
    state.messages.quiet_hours.insert(&mut cx.journal, QuietHoursId(c.organization), Arc::new(c.hours));
    Ok(())
}

impl State {
    /// An organization's quiet hours, or the default if it has set none.
    pub fn quiet_hours(&self, organization: OrganizationId) -> QuietHours {
        self.messages.quiet_hours.get(&QuietHoursId(organization)).map_or_default(|hours| **hours)
    }
}
