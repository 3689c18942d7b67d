//! A round begins, goes through the orders of its showtime, so many with each tick, and ends.
//!
//! Whoever has had their tickets, or news of the date, for a few hours only is not reminded. A date that moves ends its
//! reminder, and is due again by its new time.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::ids::{MailId, OrderId, OrganizationId, RoundId};
use crate::letters::{self, Letter};
use crate::orders::tickets::nth;
use crate::rounds::audience::{Guest, Seating};
use crate::rounds::timetable::{Errand, Turn, set_schedule};
use crate::rounds::{Course, Notice, Occasion, Round, Schedule, Settings, takes_place};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Begins what is due, and writes the next e-mails.
pub(crate) fn go_on(state: &mut State, cx: &mut Context) {
    if !state.follows(rules_version::MESSAGES) {
        return;
    }
    begin_due(state, cx);
    let mut left = limits::TOLD_PER_TICK_MAX;
    while left > 0 {
        let Some(round) = state.rounds.under_way().cloned() else { return };
        let done = match round.course {
            Course::Writing(upto) => write(state, cx, &round, upto, left),
            Course::Stopping(key, mail) => take_back(state, cx, round.id, (key, mail), left),
            Course::Written { .. } | Course::Stopped { .. } => return,
        };
        left = left.saturating_sub(done.max(1));
    }
}

/// Gives a bounded number of showtimes their turn.
fn begin_due(state: &mut State, cx: &mut Context) {
    for made in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let due = state.rounds.next_due().filter(|(due_ms, ..)| *due_ms <= cx.now_ms);
        let Some((_, organization, errand)) = due else { return };
        let Some(schedule) = state.rounds.schedule(organization).cloned() else {
            let schedule = Schedule::new(organization, Settings::default(), cx.now_ms);
            set_schedule(state, cx, schedule);
            continue;
        };
        let Some(next) = state.next_turn(&schedule, errand) else { return };
        let mut schedule = Arc::unwrap_or_clone(schedule);
        match errand {
            Errand::Remind => schedule.reminded = next.1,
            Errand::Thank => schedule.thanked = next.1,
        }
        set_schedule(state, cx, schedule);
        if is_called_for(state, errand, next, cx.now_ms) {
            let occasion = match errand {
                Errand::Remind => Occasion::Reminder,
                Errand::Thank => Occasion::Thanks,
            };
            begin(state, cx, RoundId(nth(cx.now_ms, cx.at, made)), (organization, next.1), occasion);
        }
    }
}

/// Whether anybody is to hear of a showtime whose turn it is: perhaps long after that was due, if the cluster was away.
fn is_called_for(state: &State, errand: Errand, (due_ms, (starts_at_ms, id)): (u64, Turn), now_ms: u64) -> bool {
    let Some(showtime) = state.showtime(id) else { return false };
    let is_time = match errand {
        Errand::Remind => {
            let is_news = showtime.moved.is_some_and(|moved| moved.at_ms + limits::JUST_TOLD_MS > due_ms);
            starts_at_ms > now_ms && !is_news
        }
        Errand::Thank => starts_at_ms + limits::THANKED_UNTIL_MS > now_ms,
    };
    is_time && takes_place(showtime, starts_at_ms) && state.orders_of_showtime(id).next().is_some()
}

pub(super) fn begin(
    state: &mut State,
    cx: &mut Context,
    id: RoundId,
    (organization, (starts_at_ms, showtime)): (OrganizationId, Turn),
    occasion: Occasion,
) {
    let (course, at_ms) = (Course::Writing(OrderId(0)), cx.now_ms);
    let round = Round { id, organization, showtime, starts_at_ms, occasion, course, written: 0, at_ms };
    state.rounds.all.insert(&mut cx.journal, id, Arc::new(round));
}

/// Whether a round is for somebody with a ticket.
fn is_for(round: &Round, guest: &Guest) -> bool {
    match &round.occasion {
        Occasion::Reminder => guest.since_ms + limits::JUST_TOLD_MS <= round.at_ms,
        Occasion::Thanks => true,
        Occasion::Message(message) => message.audience.takes(guest),
    }
}

/// Writes the next e-mails of a round, each person's once; returns how many orders and e-mails that took.
fn write(state: &mut State, cx: &mut Context, round: &Round, mut upto: OrderId, most: usize) -> usize {
    let showtime = state.showtime(round.showtime);
    let goes_on = showtime.is_some_and(|of| round.message().is_some() || takes_place(of, round.starts_at_ms));
    let (mut notices, mut told, mut looked_at, mut is_done) = (Vec::new(), BTreeSet::new(), 0, true);
    if let Some(seating) = Seating::of(state, round.showtime).filter(|_| goes_on) {
        let rest = OrderId(upto.0.saturating_add(1))..=OrderId(u128::MAX);
        let mut orders = state.orders_of_showtime_within(round.showtime, rest);
        while looked_at < most && notices.len() < most {
            let Some(order) = orders.next() else { break };
            (upto, looked_at) = (order.id, looked_at + 1);
            // Whoever bought elsewhere has not heard of this house's new tickets yet: only staff write to them.
            let is_quiet = round.message().is_none() && state.is_untold(order);
            for guest in seating.guests(order).filter(|guest| !is_quiet && is_for(round, guest)) {
                if told.insert(guest.to.to_ascii_lowercase()) && !state.has_written(round.id, guest.to) {
                    let (showtime, starts_at_ms, order) = (round.showtime, round.starts_at_ms, order.id);
                    let notice = Notice { round: round.id, showtime, starts_at_ms, order, ticket: guest.ticket };
                    notices.push((guest.to.to_owned(), Box::new(notice)));
                }
            }
        }
        is_done = orders.next().is_none();
    }
    let written = notices.len();
    for (to, notice) in notices {
        let letter = match round.occasion {
            Occasion::Reminder => Letter::Reminder(notice),
            Occasion::Thanks => Letter::Thanks(notice),
            Occasion::Message(_) => Letter::Message(notice),
        };
        letters::write(state, cx, &to, letter);
    }
    if is_done && round.message().is_none() {
        state.rounds.all.remove(&mut cx.journal, round.id);
    } else {
        let at_ms = cx.now_ms;
        state.rounds.all.update(&mut cx.journal, round.id, |round| {
            round.written += written as u32;
            round.course = if is_done { Course::Written { at_ms } } else { Course::Writing(upto) };
        });
    }
    looked_at.max(written)
}

/// Takes back what of a round was not sent yet; returns how many e-mails it looked at.
fn take_back(state: &mut State, cx: &mut Context, id: RoundId, mut upto: (u128, MailId), most: usize) -> usize {
    let next: Vec<(u128, MailId)> = state.mails_of_round(id, upto).take(most).collect();
    let mut taken = 0;
    for mail in &next {
        upto = *mail;
        if state.mail(mail.1).is_some_and(|mail| mail.waits()) {
            letters::remove(state, cx, mail.1);
            taken += 1;
        }
    }
    let (is_done, at_ms) = (next.len() < most, cx.now_ms);
    state.rounds.all.update(&mut cx.journal, id, |round| {
        round.written = round.written.saturating_sub(taken);
        round.course = if is_done { Course::Stopped { at_ms } } else { Course::Stopping(upto.0, upto.1) };
    });
    next.len()
}
