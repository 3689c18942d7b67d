//! Quiet hours: the part of the night in which an organization sends nothing that can wait. Given as times of day, for the rules
//! know no time zones. Deliberately not here: when it is night, and what can wait (`api`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::SetQuietHours;
use crate::ids::OrganizationId;
use crate::rejection::{Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{limits, text};

/// Minutes of a day.
const DAY: u16 = 1_440;

/// Names the quiet hours of an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct QuietHoursId(pub OrganizationId);

/// Minutes of the day at which the quiet hours begin and end, where the show is. The same twice: there are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct QuietHours {
    /// The first that is quiet.
    pub from: u16,
    /// The first that is not.
    pub until: u16,
}

impl Default for QuietHours {
    /// 21:00 to 8:00.
    fn default() -> Self {
        Self { from: 21 * 60, until: 8 * 60 }
    }
}

impl QuietHours {
    /// For how many minutes it is still quiet at a minute of the day; none if it is not.
    pub fn left(self, minute: u16) -> Option<u16> {
        let since = (minute + DAY - self.from) % DAY;
        self.length().checked_sub(since).filter(|left| *left > 0)
    }

    /// How many minutes they last.
    fn length(self) -> u16 {
        (self.until + DAY - self.from) % DAY
    }
}

/// Staff say when it is quiet.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetQuietHours) -> Result<(), Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    text::between("from", c.hours.from, 0, DAY - 1)?;
    text::between("until", c.hours.until, 0, DAY - 1)?;
    if u64::from(c.hours.length()) * 60_000 > limits::QUIET_MAX_MS {
        let hours = limits::QUIET_MAX_MS / 3_600_000;
        return Err(Violation::QuietHoursTooLong { hours }.into());
    }
    state.letters.quiet_hours.insert(&mut cx.journal, QuietHoursId(c.organization), Arc::new(c.hours));
    Ok(())
}

/// Reading.
impl State {
    /// The quiet hours of an organization.
    pub fn quiet_hours(&self, organization: OrganizationId) -> QuietHours {
        self.letters.quiet_hours.get(&QuietHoursId(organization)).map(|hours| **hours).unwrap_or_default()
    }
}
