//! All rounds and schedules with what they are found by, and of each organization what is due next, so that nobody looks through
//! all showtimes for those that are soon.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::ids::{OrganizationId, RoundId, ShowtimeId};
use crate::limits;
use crate::rounds::{Round, Schedule, ScheduleId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};

/// A showtime by when it begins, in ms.
pub(crate) type Turn = (u64, ShowtimeId);

/// What an organization does by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Errand {
    /// Reminds of a show.
    Remind,
    /// Thanks after it.
    Thank,
}

/// When something is due, in ms, of whom, and what; at 0 an organization without a schedule gets one.
pub(crate) type Due = (u64, OrganizationId, Errand);

/// See the module.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rounds {
    pub(super) schedules: Table<Schedule>,
    pub(super) all: Table<Round, RoundIndex>,
    /// What is due next of each organization: what [`follow`] found.
    dues: ChunkMap<OrganizationId, [Option<Due>; 2]>,
    due: ChunkMap<Due, ()>,
}

owner!(Rounds { schedules: Schedule, all: Round });

/// What rounds are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct RoundIndex {
    by_showtime: ChunkMap<(ShowtimeId, RoundId), ()>,
    under_way: ChunkMap<RoundId, ()>,
}

impl Index<Round> for RoundIndex {
    type Entry = (ShowtimeId, bool, RoundId);

    fn entry(id: RoundId, round: &Arc<Round>) -> Self::Entry {
        (round.showtime, round.is_under_way(), id)
    }

    fn set(&mut self, &(showtime, is_under_way, id): &Self::Entry, is_there: bool) {
        self.by_showtime.set((showtime, id), (), is_there);
        self.under_way.set(id, (), is_there && is_under_way);
    }
}

impl Rounds {
    pub(crate) fn schedule(&self, organization: OrganizationId) -> Option<&Arc<Schedule>> {
        self.schedules.get(&ScheduleId(organization))
    }

    /// What is due next anywhere.
    pub(crate) fn next_due(&self) -> Option<Due> {
        self.due.first().map(|(due, ())| *due)
    }

    pub(crate) fn get(&self, id: RoundId) -> Option<&Arc<Round>> {
        self.all.get(&id)
    }

    pub(crate) fn of_showtime(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Round>> {
        let range = (showtime, RoundId(0))..=(showtime, RoundId(u128::MAX));
        self.all.index().by_showtime.range(range).filter_map(|((_, id), ())| self.all.get(id))
    }

    /// The first round about which something is to be done.
    pub(crate) fn under_way(&self) -> Option<&Arc<Round>> {
        self.all.index().under_way.first().and_then(|(id, ())| self.all.get(id))
    }
}

/// Puts a schedule in, in place of the one that there was.
pub(crate) fn set_schedule(state: &mut State, cx: &mut Context, schedule: Schedule) {
    let organization = schedule.organization;
    state.rounds.schedules.insert(&mut cx.journal, ScheduleId(organization), Arc::new(schedule));
    follow(state, organization);
}

/// The schedule of an organization, or when its showtimes begin, has changed or is loaded.
pub(crate) fn follow(state: &mut State, organization: OrganizationId) {
    let dues = state.dues(organization);
    let rounds = &mut state.rounds;
    let before = rounds.dues.get(&organization).copied().unwrap_or_default();
    if before != dues {
        rounds.due.turn(entries(before), entries(dues));
        rounds.dues.set(organization, dues, dues != [None; 2]);
    }
}

fn entries(dues: [Option<Due>; 2]) -> impl Iterator<Item = (Due, ())> + Clone {
    dues.into_iter().flatten().map(|due| (due, ()))
}

/// All organizations that anything can be due of.
pub(crate) fn organizations(state: &State) -> BTreeSet<OrganizationId> {
    let with_schedule = state.rounds.schedules.iter().map(|(id, _)| id.0);
    state.showtimes().map(|showtime| showtime.organization).chain(with_schedule).collect()
}

/// Whether what is due next is what schedules and showtimes say.
pub(crate) fn agrees(state: &State) -> bool {
    let mut due = ChunkMap::default();
    for organization in organizations(state) {
        due.turn(std::iter::empty(), entries(state.dues(organization)));
    }
    due == state.rounds.due
}

impl State {
    fn dues(&self, organization: OrganizationId) -> [Option<Due>; 2] {
        let Some(schedule) = self.rounds.schedule(organization) else {
            let any = self.next_start(organization, (0, ShowtimeId(0)));
            return [any.map(|_| (0, organization, Errand::Remind)), None];
        };
        [Errand::Remind, Errand::Thank]
            .map(|errand| self.next_turn(schedule, errand).map(|(due_ms, _)| (due_ms, organization, errand)))
    }

    /// Whose turn is next by a schedule, and when, in ms.
    pub(crate) fn next_turn(&self, schedule: &Schedule, errand: Errand) -> Option<(u64, Turn)> {
        let settings = schedule.settings;
        let (is_on, upto) = match errand {
            Errand::Remind => (settings.reminder_hours > 0, schedule.reminded),
            Errand::Thank => (settings.thanks, schedule.thanked),
        };
        let next = self.next_start(schedule.organization, upto).filter(|_| is_on)?;
        let due_ms = match errand {
            Errand::Remind => next.0.saturating_sub(settings.reminded_ahead_ms()),
            Errand::Thank => next.0.saturating_add(limits::THANKED_AFTER_MS),
        };
        Some((due_ms.max(1), next))
    }
}

pub(crate) fn showtime_deleted(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let rounds: Vec<RoundId> = state.rounds.of_showtime(showtime).map(|round| round.id).collect();
    for id in rounds {
        state.rounds.all.remove(&mut cx.journal, id);
    }
}
