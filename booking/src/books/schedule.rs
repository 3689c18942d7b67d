//! Reports by e-mail, every day or every week. The e-mail names a log index, so its figures are the same whenever it is
//! sent or read. Deliberately not here: which days it covers, and its text (`api`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::accounts::check_email;
use crate::books::must_exist;
use crate::command::SetReportSchedule;
use crate::ids::OrganizationId;
use crate::letters::{self, Letter};
use crate::limits::{self, DAY_MS};
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::text;

/// Who is sent an organization's report, and when.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ReportSchedule {
    pub to: Vec<Box<str>>,
    /// One report covers so many days.
    pub days: u8,
    pub zone: Box<str>,
    pub language: Box<str>,
    /// When the next one is due, in ms. The rules know no time zones, so the hour shifts when the clocks change.
    pub next_ms: u64,
}

/// Says which report an e-mail has.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ScheduledReport {
    pub organization: OrganizationId,
    pub index: u64,
    /// It covers so many days before the day of this time, in ms.
    pub due_ms: u64,
    pub days: u8,
    pub zone: Box<str>,
    pub language: Box<str>,
}

/// Replaces the schedule; one without addresses ends it.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetReportSchedule) -> Result<(), Rejection> {
    must_exist(state, c.organization)?;
    let ReportSchedule { to, days, zone, language, next_ms } = &c.schedule;
    text::count("addresses", to.len(), 0, limits::REPORT_READERS_MAX)?;
    to.iter().try_for_each(|address| check_email("to", address))?;
    text::between("days", *days, 1, 7)?;
    text::at_most("time_zone", zone, limits::LABEL_CHARS_MAX)?;
    text::at_most("language", language, limits::LABEL_CHARS_MAX)?;
    text::between("next", *next_ms, 0, cx.now_ms + 9 * DAY_MS)?;
    if to.is_empty() {
        state.books.schedules.remove(&mut cx.journal, c.organization);
    } else {
        state.books.schedules.insert(&mut cx.journal, c.organization, Arc::new(c.schedule.clone()));
    }
    Ok(())
}

/// When the next report is due, in ms.
pub(crate) fn next_ms(state: &State) -> Option<u64> {
    state.books.schedules.iter().map(|(_, schedule)| schedule.next_ms).min()
}

/// Writes one organization's report, if one is due. After a long outage that is the latest, not all that were missed.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let due = state.books.schedules.iter().find(|(_, schedule)| schedule.next_ms <= cx.now_ms);
    let Some((organization, schedule)) = due.map(|(id, schedule)| (*id, schedule.clone())) else { return };
    let period_ms = u64::from(schedule.days) * DAY_MS;
    let due_ms = cx.now_ms - (cx.now_ms - schedule.next_ms) % period_ms;
    let (zone, language) = (schedule.zone.clone(), schedule.language.clone());
    let report = ScheduledReport { organization, index: cx.at.index, due_ms, days: schedule.days, zone, language };
    for to in &schedule.to {
        letters::write(state, cx, to, Letter::Report(Box::new(report.clone())));
    }
    state.books.schedules.update(&mut cx.journal, organization, |schedule| schedule.next_ms = due_ms + period_ms);
}

impl State {
    /// Who is sent an organization's report; none if nobody is.
    pub fn report_schedule(&self, organization: OrganizationId) -> Option<&Arc<ReportSchedule>> {
        self.books.schedules.get(&organization)
    }
}
