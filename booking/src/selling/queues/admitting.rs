//! The draw, and admission from the queue. People are admitted as fast as the admission rate allows, as long as there
//! are places for them. The available places are those that are free or in holds about to lapse, minus those that
//! already admitted people are likely to take.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::MoveQueue;
use crate::command::rejection::{Rejection, Resource};
use crate::ids::ShowtimeId;
use crate::limits;
use crate::selling::holds;
use crate::selling::queues::turnout::Turnout;
use crate::selling::queues::{Line, LineProgress, Phase, Queue, purging};
use crate::state::{Context, State};

const MINUTE_MS: u64 = 60_000;
/// How long unused admission rate carries over, so that a late command can admit the people who were due meanwhile.
const CATCH_UP_MS: u64 = 2_000;
/// Admissions within this time are merged into one batch.
const BATCH_MS: u64 = 1_000;
/// A hold is expected to lapse once it has less than this time left. Counting its places as available any earlier would
/// admit more people than there are seats, and then the quickest would win, not the first in line.
const LAPSING_MS: u64 = 20_000;
/// The most holds that are examined when counting the places about to lapse. Bounds the work of one command.
const LAPSING_MAX: usize = 1_000;
/// The speed of a line is measured over a period of one to two times this interval.
const SAMPLE_INTERVAL_MS: u64 = 150_000;
/// A queue that has admitted nobody for this long has no demand.
const IDLE_MS: u64 = 10_000;

/// People who were admitted together. The record's key has their line and their first position.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AdmissionBatch {
    /// The last position in the batch.
    pub last: u32,
    pub at_ms: u64,
    /// When the batch's admission window ends.
    pub until_ms: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PositionStatus {
    Waiting {
        ahead: u32,
    },
    Admitted {
        until_ms: u64,
    },
    /// The admission window has ended.
    Lapsed,
}

/// Work that falls due as time passes, besides admitting people.
#[derive(Clone, Copy)]
enum Maintenance {
    Draw,
    /// The start of the sale has been postponed since the draw, so the queue starts afresh.
    Restart,
    /// Sales have ended, so the people in the queue can be purged.
    Purge,
}

fn due_maintenance(state: &State, id: ShowtimeId, now_ms: u64) -> Option<Maintenance> {
    let (queue, showtime) = (state.queue(id)?, state.showtime(id)?);
    let of_line = |line: Line| match line.check_open(state, showtime, now_ms) {
        Ok(()) if !queue.is_drawn(line) && queue.joined() > 0 => Some(Maintenance::Draw),
        Err(Rejection::NotOnSale { from_ms: Some(_) }) if queue.is_drawn(line) => Some(Maintenance::Restart),
        _ => None,
    };
    let is_over = || now_ms >= showtime.sales_end_ms() && purging::has_people(state, queue.serial);
    Line::ALL.into_iter().find_map(of_line).or_else(|| is_over().then_some(Maintenance::Purge))
}

pub(crate) fn advance_queue(state: &mut State, cx: &mut Context, c: &MoveQueue) -> Result<(), Rejection> {
    let id = c.showtime;
    let queue = state.queue(id).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    holds::expire_due(state, cx, id);
    match due_maintenance(state, id, cx.now_ms) {
        Some(Maintenance::Draw) => draw_if_due(state, cx, id),
        Some(Maintenance::Restart) => {
            purging::retire(state, cx, queue.serial);
            let fresh = Queue::new(state.next_serial(), queue.settings.clone(), c.seed);
            state.queues.all.insert(&mut cx.journal, id, Arc::new(fresh));
        }
        // The seed and the counts stay, so that the draw can still be checked.
        Some(Maintenance::Purge) => {
            purging::retire(state, cx, queue.serial);
            let serial = state.next_serial();
            state.queues.all.update(&mut cx.journal, id, |queue| queue.serial = serial);
        }
        None => {}
    }
    state.queues.all.update(&mut cx.journal, id, |queue| {
        (queue.health, queue.rate_max) = (c.health.clamp(1, 100), c.rate_max);
    });
    admit(state, cx, id);
    Ok(())
}

/// Fixes who takes part in the draw of each line that has opened. Once the public line has, the seed is public.
pub(super) fn draw_if_due(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let now_ms = cx.now_ms;
    let Some((queue, showtime)) = state.queue(id).zip(state.showtime(id)) else { return };
    let [public, members] =
        Line::ALL.map(|line| !queue.is_drawn(line) && line.check_open(state, showtime, now_ms).is_ok());
    if public || members {
        state.queues.all.update(&mut cx.journal, id, |queue| {
            *if public { &mut queue.drawn_at_ms } else { &mut *queue.presale_drawn_at_ms } = Some(now_ms);
            for (progress, _) in
                [(&mut queue.public, public), (&mut queue.members, members)].into_iter().filter(|(_, is_due)| *is_due)
            {
                (progress.drawn, progress.samples) = (progress.joined, [(now_ms, 0); 2]);
            }
        });
    }
}

impl Queue {
    /// The current admission rate per minute: the configured one, unless the leader has set a lower one.
    pub fn admission_rate(&self) -> u32 {
        let configured = self.settings.rate_per_minute;
        self.rate_max.map_or(configured * u32::from(self.health) / 100, |max| max.min(configured)).max(1)
    }

    /// The start of the period whose admission rate is still unused. It lies at most one admission interval plus
    /// `CATCH_UP_MS` in the past.
    fn unused_since_ms(&self, now_ms: u64) -> u64 {
        self.rate_used_until_ms
            .max(now_ms.saturating_sub(MINUTE_MS / u64::from(self.admission_rate()) + CATCH_UP_MS + 1))
    }

    /// How many people a line has recently admitted per minute, rounded up.
    pub fn speed(&self, line: Line, now_ms: u64) -> u32 {
        let LineProgress { admitted, samples: [(since_ms, before), _], .. } = *self.line(line);
        let took_ms = now_ms.saturating_sub(since_ms).max(CATCH_UP_MS);
        (u64::from(admitted - before) * MINUTE_MS).div_ceil(took_ms).min(self.admission_rate().into()) as u32
    }

    /// How many of the next `count` admissions go to the members' line. A share that one line does not need goes to the
    /// other.
    fn members_among(&self, count: u32) -> u32 {
        let share = |people: u32| (people * u32::from(self.settings.members_share)).div_ceil(100);
        let so_far = self.public.admitted + self.members.admitted;
        let due = share(so_far + count) - share(so_far);
        due.max(count.saturating_sub(self.public.waiting())).min(self.members.waiting())
    }
}

/// The number of places in holds that are about to lapse.
fn lapsing_places(state: &State, id: ShowtimeId, now_ms: u64) -> u32 {
    let holds = state.active_holds(id).take(LAPSING_MAX).filter_map(|hold| state.hold(hold));
    holds.take_while(|hold| hold.expires_at_ms <= now_ms + LAPSING_MS).map(|hold| hold.places.count()).sum()
}

/// How many people can be admitted now.
fn admissible(state: &State, id: ShowtimeId, now_ms: u64) -> u32 {
    let Some(queue) = state.queue(id) else { return 0 };
    let by_rate = now_ms.saturating_sub(queue.unused_since_ms(now_ms)) * u64::from(queue.admission_rate()) / MINUTE_MS;
    by_rate.min(ready(state, id, queue, now_ms).into()) as u32
}

/// How many people are held back by nothing but the admission rate.
fn ready(state: &State, id: ShowtimeId, queue: &Queue, now_ms: u64) -> u32 {
    if queue.waiting() == 0 {
        return 0;
    }
    let moving = Line::ALL.into_iter().filter(|line| state.line_phase(id, *line, now_ms) == Phase::Moving);
    let waiting: u32 = moving.map(|line| queue.line(line).waiting()).sum();
    if waiting == 0 || state.are_sales_closed() {
        return 0;
    }
    // Places in lapsing holds are counted only up to the number of free places, so that nobody is admitted while no
    // place is free.
    let free = state.free_for_sale(id);
    let supply = 10 * u64::from(free + free.min(lapsing_places(state, id, now_ms)));
    let party = state.party_size_tenths(id, queue);
    let kept = Turnout::new(state, queue, now_ms).places_to_keep(party);
    let by_seats = supply.saturating_sub(kept).div_ceil(party);
    by_seats.min(waiting.into()) as u32
}

pub(super) fn admit(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let (count, now_ms) = (admissible(state, id, cx.now_ms), cx.now_ms);
    let Some(mut queue) = state.queue(id).filter(|_| count > 0).map(|queue| Queue::clone(queue)) else { return };
    let members = if state.queue_phase(id, now_ms) == Phase::Moving { queue.members_among(count) } else { count };
    for (line, count) in [(Line::Public, count - members), (Line::Members, members)] {
        if count > 0 {
            purge_batches(state, cx, &queue, line);
            add_batch(state, cx, &queue, line, count);
            advance(queue.line_mut(line), count, now_ms);
        }
    }
    queue.rate_used_until_ms =
        queue.unused_since_ms(now_ms) + u64::from(count) * MINUTE_MS / u64::from(queue.admission_rate());
    state.queues.all.insert(&mut cx.journal, id, Arc::new(queue));
}

fn advance(progress: &mut LineProgress, count: u32, now_ms: u64) {
    let ([_, newer], now) = (progress.samples, (now_ms, progress.admitted));
    if now_ms >= newer.0 + 4 * SAMPLE_INTERVAL_MS {
        // After a long standstill the old samples say nothing about the current speed.
        progress.samples = [now; 2];
    } else if now_ms >= newer.0 + SAMPLE_INTERVAL_MS {
        progress.samples = [newer, now];
    }
    progress.admitted += count;
}

fn add_batch(state: &mut State, cx: &mut Context, queue: &Queue, line: Line, count: u32) {
    let (admitted, at_ms) = (queue.line(line).admitted, cx.now_ms);
    let batch = AdmissionBatch { last: admitted + count, at_ms, until_ms: at_ms + queue.settings.window_ms };
    let (first, batch) = match state.admission_batches(queue, line, u32::MAX).next() {
        Some((first, last)) if at_ms < last.at_ms + BATCH_MS => (first, AdmissionBatch { at_ms: last.at_ms, ..batch }),
        Some(_) | None => (admitted + 1, batch),
    };
    state.queues.batches.insert(&mut cx.journal, (queue.serial, line, first), Arc::new(batch));
}

/// Moves the queues along with cluster time, so that admitted people keep the time that they have left.
pub(crate) fn shift_times(state: &mut State, cx: &mut Context, by_ms: i64) {
    let shift = |at_ms: &mut u64| crate::time::shift(at_ms, by_ms);
    state.queues.batches.edit_all(&mut cx.journal, |batch| {
        shift(&mut batch.at_ms);
        shift(&mut batch.until_ms);
    });
    state.queues.all.edit_all(&mut cx.journal, |queue| {
        if queue.is_drawn(Line::Members) {
            shift(&mut queue.rate_used_until_ms);
            queue.public.samples.iter_mut().chain(&mut queue.members.samples).for_each(|(at_ms, _)| shift(at_ms));
        }
    });
}

fn purge_batches(state: &mut State, cx: &mut Context, queue: &Queue, line: Line) {
    let all = state.queues.batches.range((queue.serial, line, 0)..=(queue.serial, line, u32::MAX));
    let expired = all.take_while(|(_, batch)| batch.until_ms <= cx.now_ms).take(limits::PURGED_PER_PROPOSAL_MAX);
    for key in expired.map(|(key, _)| *key).collect::<Vec<_>>() {
        state.queues.batches.remove(&mut cx.journal, key);
    }
}

impl State {
    /// Whether [`crate::Command::MoveQueue`] would do anything.
    pub fn queue_is_due(&self, showtime: ShowtimeId, now_ms: u64) -> bool {
        due_maintenance(self, showtime, now_ms).is_some() || admissible(self, showtime, now_ms) > 0
    }

    /// How many people a queue would admit in a minute, if its admission rate were no limit.
    pub fn queue_demand(&self, showtime: ShowtimeId, queue: &Queue, now_ms: u64) -> u32 {
        let is_in_use = now_ms < queue.rate_used_until_ms + IDLE_MS;
        let admitting = if is_in_use { Line::ALL.map(|line| queue.speed(line, now_ms)).iter().sum() } else { 0 };
        ready(self, showtime, queue, now_ms).saturating_mul(60).max(admitting)
    }

    /// Of a thousand people whom a queue admits, how many order.
    pub fn buyers_per_mille(&self, queue: &Queue, now_ms: u64) -> u32 {
        Turnout::new(self, queue, now_ms).buyers_per_mille()
    }

    /// The batches that start at or before a position, newest first, each with its first position.
    pub(super) fn admission_batches(
        &self,
        queue: &Queue,
        line: Line,
        position: u32,
    ) -> impl Iterator<Item = (u32, AdmissionBatch)> {
        let batches = self.queues.batches.range((queue.serial, line, 0)..=(queue.serial, line, position));
        batches.rev().map(|((.., first), batch)| (*first, **batch))
    }

    /// The batch that contains a position, with its first position, while its admission window lasts.
    pub(super) fn active_batch(
        &self,
        queue: &Queue,
        line: Line,
        position: u32,
        now_ms: u64,
    ) -> Option<(u32, AdmissionBatch)> {
        self.admission_batches(queue, line, position)
            .next()
            .filter(|(_, batch)| position <= batch.last && now_ms < batch.until_ms)
    }

    pub fn position_status(&self, queue: &Queue, line: Line, position: u32, now_ms: u64) -> PositionStatus {
        if let Some(ahead) = position.checked_sub(queue.line(line).admitted + 1) {
            return PositionStatus::Waiting { ahead };
        }
        let batch = self.active_batch(queue, line, position, now_ms);
        batch.map_or(PositionStatus::Lapsed, |(_, batch)| PositionStatus::Admitted { until_ms: batch.until_ms })
    }

    /// How many people are within their admission window now.
    pub fn people_inside(&self, queue: &Queue, now_ms: u64) -> u32 {
        let batches = Line::ALL.into_iter().flat_map(|line| self.admission_batches(queue, line, u32::MAX));
        batches.filter(|(_, batch)| now_ms < batch.until_ms).map(|(first, batch)| batch.last - first + 1).sum()
    }

    /// How many more people the free and held places would serve, at the average party size so far.
    pub fn people_servable(&self, showtime: ShowtimeId, queue: &Queue) -> u32 {
        let places = u64::from(self.free_for_sale(showtime) + self.held_from_queue(queue));
        (10 * places).div_ceil(self.party_size_tenths(showtime, queue)) as u32
    }
}
