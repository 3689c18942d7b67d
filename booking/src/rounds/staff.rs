//! What staff ask for: a message to an audience, stopping it, and what the organization says by itself.

use std::sync::Arc;

use crate::command::{SendMessage, SetMessages, StopMessage};
use crate::ids::{MailId, RoundId};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::rounds::timetable::set_schedule;
use crate::rounds::writing::begin;
use crate::rounds::{Audience, Course, Message, Occasion, Round, Schedule, Settings};
use crate::state::{Context, State};
use crate::{limits, rules_version, text};

/// Refuses what older rules do not know.
fn in_force(state: &State) -> Result<(), Rejection> {
    let not_yet = || Rejection::from(Conflict::MessagesNeedUpgrade);
    state.follows(rules_version::MESSAGES).then_some(()).ok_or_else(not_yet)
}

impl Message {
    /// Refuses what nobody could read.
    pub fn check(&self) -> Result<(), Rejection> {
        text::name("subject", &self.subject)?;
        if self.subject.chars().any(char::is_control) {
            return Err(Violation::SubjectOfSeveralLines.into());
        }
        if self.text.trim().is_empty() {
            return Err(Violation::Empty { member: "text".into() }.into());
        }
        text::at_most("text", &self.text, limits::MESSAGE_CHARS_MAX)
    }
}

pub(crate) fn send(state: &mut State, cx: &mut Context, c: &SendMessage) -> Result<RoundId, Rejection> {
    in_force(state)?;
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let showtime = showtime.cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    c.message.check()?;
    let plan = state.plan(showtime.details.plan).ok_or(Rejection::NotFound(Thing::Plan))?;
    match &c.message.audience {
        Audience::Section(name) if plan.sections.iter().all(|section| section.name != *name) => {
            return Err(Rejection::NotFound(Thing::Section));
        }
        Audience::Tier(id) if showtime.details.prices.tiers.iter().all(|tier| tier.id != *id) => {
            return Err(Rejection::NotFound(Thing::Tier));
        }
        Audience::Everybody | Audience::Section(_) | Audience::Tier(_) | Audience::NotScanned => {}
    }
    if state.rounds.get(c.id).is_some() {
        return Err(Conflict::MessageIdTaken.into());
    }
    let sent = state.rounds.of_showtime(c.showtime).filter(|round| round.message().is_some()).count();
    if sent >= limits::MESSAGES_PER_SHOWTIME_MAX {
        let max = limits::MESSAGES_PER_SHOWTIME_MAX;
        return Err(Conflict::TooManyMessages { max }.into());
    }
    let turn = (showtime.details.starts_at_ms, c.showtime);
    begin(state, cx, c.id, (c.organization, turn), Occasion::Message(Box::new(c.message.clone())));
    Ok(c.id)
}

pub(crate) fn stop(state: &mut State, cx: &mut Context, c: &StopMessage) -> Result<RoundId, Rejection> {
    let ours = |round: &&Arc<Round>| round.organization == c.organization && round.message().is_some();
    let course = state.rounds.get(c.id).filter(ours).map(|round| round.course);
    match course.ok_or(Rejection::NotFound(Thing::Letter))? {
        Course::Writing(_) | Course::Written { .. } => {
            let stopping = Course::Stopping(0, MailId(0));
            state.rounds.all.update(&mut cx.journal, c.id, |round| round.course = stopping);
        }
        Course::Stopping(..) | Course::Stopped { .. } => {}
    }
    Ok(c.id)
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetMessages) -> Result<(), Rejection> {
    in_force(state)?;
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    let Settings { reminder_hours, doors_minutes, .. } = c.settings;
    text::between("reminder_hours", reminder_hours, 0, limits::REMINDER_HOURS_MAX)?;
    text::between("doors_minutes", doors_minutes, 0, limits::DOORS_MINUTES_MAX)?;
    let mut schedule = Schedule::new(c.organization, c.settings, cx.now_ms);
    if let Some(before) = state.rounds.schedule(c.organization) {
        // What was on goes on where it is; what was off begins now.
        if before.settings.reminder_hours > 0 {
            schedule.reminded = before.reminded;
        }
        if before.settings.thanks {
            schedule.thanked = before.thanked;
        }
    }
    set_schedule(state, cx, schedule);
    Ok(())
}
