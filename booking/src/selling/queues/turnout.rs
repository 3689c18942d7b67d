//! Learns from a running sale how soon admitted people hold seats and order, and how many never do. It goes only by
//! holds and orders, so it works alike for the pages and for programs, and a new leader knows what the last one knew.

use std::collections::BTreeMap;

use itertools::Itertools as _;

use crate::selling::queues::{AdmissionBatch, Line, Queue};
use crate::state::State;

/// Until a sale has shown how long people take, seats are kept for them for this long. People who have left must not
/// hold up the line for a whole admission window.
const CHOOSING_TIME_MS: u64 = 180_000;
/// Fewer delays than this show nothing.
const DELAYS_MIN: u32 = 30;
/// Scripts act at once, and must not make the people behind them look as if they had left.
const ENOUGH_TIME_MIN_S: u64 = 40;
/// One in this many people may be slower than the time that counts as enough.
const SLOWEST_ONE_IN: u64 = 50;
/// A share is measured on up to this many of the latest people. Fewer would make it waver.
const SAMPLE_MAX: u64 = 2_000;
/// This many people who buy are added to that sample, so that its first few do not decide.
const SAMPLE_PRIOR: u64 = 20;
/// Seats are kept for this many standard deviations more people than are expected.
const MARGIN_DEVIATIONS: u64 = 3;
/// The weight of a delay that every admitted person has had.
const EVERYBODY: u64 = 1_000_000_000;

/// What an admitted person does on the way to their tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Hold,
    Order,
}

/// An admission batch as seen at one moment.
struct Cohort {
    line: Line,
    first: u32,
    people: u64,
    age_s: u64,
    is_open: bool,
}

/// How soon people reach a stage.
struct Timing {
    /// For each delay in seconds, the weight of the people who have taken at least that long.
    at_least: BTreeMap<u64, u64>,
    total: u64,
    /// Whoever has not reached the stage after this long is very unlikely to.
    enough_s: u64,
}

/// The people whom a queue has admitted, and what they have done since.
pub(super) struct Turnout<'a> {
    state: &'a State,
    queue: &'a Queue,
    now_ms: u64,
    /// Of both lines, youngest first.
    cohorts: Vec<Cohort>,
}

impl<'a> Turnout<'a> {
    pub(super) fn new(state: &'a State, queue: &'a Queue, now_ms: u64) -> Self {
        let of_line = |line| {
            state.admission_batches(queue, line, u32::MAX).map(move |(first, batch)| Cohort {
                line,
                first,
                people: u64::from(batch.last - first + 1),
                age_s: now_ms.saturating_sub(batch.at_ms) / 1_000,
                is_open: now_ms < batch.until_ms,
            })
        };
        let cohorts = Line::ALL.into_iter().map(of_line).kmerge_by(|one, other| one.age_s < other.age_s).collect();
        Self { state, queue, now_ms, cohorts }
    }

    fn admitted(&self) -> u64 {
        u64::from(self.queue.public.admitted + self.queue.members.admitted)
    }

    /// `None` while too few have reached the stage.
    fn timing(&self, stage: Stage) -> Option<Timing> {
        let delays = || self.state.delays(self.queue, stage);
        if delays().map(|(_, count)| count).sum::<u32>() < DELAYS_MIN {
            return None;
        }
        // A delay counts only among those who were admitted that long ago, or everybody would seem to be quick.
        let mut old_enough = self.admitted();
        let mut cohorts = self.cohorts.iter().peekable();
        let weigh = |(delay_s, count): (u64, u32)| {
            let younger = cohorts.peeking_take_while(|cohort| cohort.age_s < delay_s);
            old_enough = old_enough.saturating_sub(younger.map(|cohort| cohort.people).sum());
            (delay_s, u64::from(count) * EVERYBODY / old_enough.max(count.into()))
        };
        let mut at_least: BTreeMap<u64, u64> = delays().map(weigh).collect();
        let mut total = 0;
        for weight in at_least.values_mut().rev() {
            total += *weight;
            *weight = total;
        }
        let (usual_s, _) = at_least.iter().rfind(|(_, weight)| **weight > total / SLOWEST_ONE_IN)?;
        // With this much to spare, it exceeds the age of the oldest cohort for as long as that still has takers.
        let enough_s = (usual_s + usual_s / 4 + 5).max(ENOUGH_TIME_MIN_S);
        Some(Timing { at_least, total, enough_s })
    }

    /// Of a thousand people who have had enough time, how many have reached the stage. `None` if nobody has had it.
    fn per_mille(&self, stage: Stage, timing: &Timing) -> Option<u64> {
        let has_had_time = |one: &&Cohort| one.age_s >= timing.enough_s || (stage == Stage::Hold && !one.is_open);
        let mut people = 0;
        let mut reached = 0;
        for cohort in self.cohorts.iter().filter(has_had_time) {
            people += cohort.people;
            reached += u64::from(self.state.reached_by_batch(self.queue, stage, cohort.line, cohort.first));
            if people >= SAMPLE_MAX {
                break;
            }
        }
        (people > 0).then(|| (1_000 * (reached + SAMPLE_PRIOR) / (people + SAMPLE_PRIOR)).min(1_000))
    }

    /// Of a thousand admitted people, how many order. It is all of them until the sale shows otherwise.
    pub(super) fn buyers_per_mille(&self) -> u32 {
        let shares = [Stage::Hold, Stage::Order].map(|stage| self.per_mille(stage, &self.timing(stage)?));
        shares.into_iter().flatten().min().unwrap_or(1_000) as u32
    }

    /// The places, in tenths, that those admitted `within_ms` would still take if every one of them came.
    fn places_for_all(&self, party_tenths: u64, within_ms: u64) -> u64 {
        let Self { state, queue, now_ms, .. } = *self;
        let is_choosing = |batch: &AdmissionBatch| now_ms < batch.until_ms.min(batch.at_ms.saturating_add(within_ms));
        let of_line = |line: Line| -> u64 {
            let recent = state.admission_batches(queue, line, u32::MAX).take_while(|(_, batch)| is_choosing(batch));
            let open = recent.map(|(first, batch)| {
                let taken = state.taken_by_batch(queue, line, first);
                (u64::from(batch.last - first + 1) * party_tenths).saturating_sub(10 * u64::from(taken))
            });
            open.sum()
        };
        Line::ALL.into_iter().map(of_line).sum()
    }

    /// The places, in tenths, to keep for admitted people who have not held any yet.
    pub(super) fn places_to_keep(&self, party_tenths: u64) -> u64 {
        let Some(timing) = self.timing(Stage::Hold) else { return self.places_for_all(party_tenths, CHOOSING_TIME_MS) };
        let for_all = self.places_for_all(party_tenths, u64::MAX);
        let Some(takers_per_mille) = self.per_mille(Stage::Hold, &timing) else { return for_all };
        let still_to_come = |cohort: &Cohort| {
            let slower = timing.at_least.range(cohort.age_s..).next().map_or(0, |(_, weight)| *weight);
            u128::from(cohort.people * takers_per_mille) * u128::from(slower)
        };
        let weighted: u128 = self.cohorts.iter().filter(|cohort| cohort.is_open).map(still_to_come).sum();
        let people_milli = (weighted / u128::from(timing.total)) as u64;
        let margin_milli = MARGIN_DEVIATIONS * (1_000 * people_milli).isqrt();
        for_all.min((people_milli + margin_milli) * party_tenths / 1_000)
    }
}
