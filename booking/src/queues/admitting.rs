//! The draw, and admission. As many are let in as the pace allows and the seats can satisfy: what is free or about to
//! lapse, less what those who are still choosing are likely to take.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::MoveQueue;
use crate::holds::{self, on_sale};
use crate::ids::ShowtimeId;
use crate::limits;
use crate::queues::{Line, Phase, Progress, Queue, forgetting};
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};

const MINUTE_MS: u64 = 60_000;
/// Pace that was not used can be made up for this long, in ms.
const CATCH_UP_MS: u64 = 2_000;
/// Admissions within this time are one wave, in ms.
const WAVE_MS: u64 = 1_000;
/// Seats are set aside this long for somebody who holds none yet, in ms. People who left must not hold up the line for a
/// whole turn.
const PATIENCE_MS: u64 = 180_000;
/// A hold is expected to lapse once it has less than this left, in ms. Counting it earlier would let in more people than
/// there are seats, and then the quickest would win, not the first in line.
const LAPSING_MS: u64 = 20_000;
/// Holds that are looked at for that.
const LAPSING_MAX: usize = 1_000;
/// The speed of a line is measured over one to two times this, in ms.
const MARK_MS: u64 = 150_000;

/// People who were admitted together. Its key has their line and the first of their places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Wave {
    /// The last of their places.
    pub last: u32,
    pub at_ms: u64,
    /// When their turn ends, in ms.
    pub until_ms: u64,
}

/// How a place in a line stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    Waiting {
        ahead: u32,
    },
    Admitted {
        until_ms: u64,
    },
    /// Its turn is over.
    Lapsed,
}

/// Work that falls due as time passes, besides admitting people.
#[derive(Clone, Copy)]
enum Chore {
    Draw,
    /// The opening has been moved into the future since the draw.
    StartAgain,
    /// Sales have ended.
    Forget,
}

fn chore(state: &State, id: ShowtimeId, now_ms: u64) -> Option<Chore> {
    let (queue, showtime) = (state.queue(id)?, state.showtime(id)?);
    match on_sale(state, showtime, now_ms) {
        Ok(()) if queue.drawn_at_ms.is_none() && queue.joined() > 0 => Some(Chore::Draw),
        Err(Rejection::NotOnSale { from_ms: Some(_) }) if queue.drawn_at_ms.is_some() => Some(Chore::StartAgain),
        _ if now_ms >= showtime.sales_end_ms() && forgetting::has_people(state, queue.serial) => Some(Chore::Forget),
        _ => None,
    }
}

pub(crate) fn move_on(state: &mut State, cx: &mut Context, c: &MoveQueue) -> Result<(), Rejection> {
    let id = c.showtime;
    let queue = state.queue(id).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    holds::expire_due(state, cx, id);
    match chore(state, id, cx.now_ms) {
        Some(Chore::Draw) => draw_if_due(state, cx, id),
        Some(Chore::StartAgain) => {
            forgetting::retire(state, cx, queue.serial);
            let fresh = Queue::new(state.next_serial(), queue.settings.clone(), c.seed);
            state.queues.all.insert(&mut cx.journal, id, Arc::new(fresh));
        }
        // The seed and the counts stay, so that the draw can still be checked.
        Some(Chore::Forget) => {
            forgetting::retire(state, cx, queue.serial);
            let serial = state.next_serial();
            state.queues.all.update(&mut cx.journal, id, |queue| queue.serial = serial);
        }
        None => {}
    }
    state.queues.all.update(&mut cx.journal, id, |queue| queue.health = c.health.clamp(1, 100));
    admit(state, cx, id);
    Ok(())
}

/// Fixes who takes part in the draw, once the sale is open. From then on the seed is public.
pub(super) fn draw_if_due(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let now_ms = cx.now_ms;
    let is_open = state.showtime(id).is_some_and(|showtime| on_sale(state, showtime, now_ms).is_ok());
    if is_open && state.queue(id).is_some_and(|queue| queue.drawn_at_ms.is_none()) {
        state.queues.all.update(&mut cx.journal, id, |queue| {
            queue.drawn_at_ms = Some(now_ms);
            for progress in [&mut queue.public, &mut queue.members] {
                (progress.drawn, progress.marks) = (progress.joined, [(now_ms, 0); 2]);
            }
        });
    }
}

impl Queue {
    /// The pace that holds now, per minute.
    pub fn pace(&self) -> u32 {
        (self.settings.pace * u32::from(self.health) / 100).max(1)
    }

    /// The time from which the pace is unused, in ms.
    fn unused_since_ms(&self, now_ms: u64) -> u64 {
        self.paced_ms.max(now_ms.saturating_sub(MINUTE_MS / u64::from(self.pace()) + CATCH_UP_MS + 1))
    }

    /// How many people a line has admitted per minute of late, rounded up.
    pub fn speed(&self, line: Line, now_ms: u64) -> u32 {
        let Progress { admitted, marks: [(since_ms, before), _], .. } = *self.line(line);
        let took_ms = now_ms.saturating_sub(since_ms).max(CATCH_UP_MS);
        (u64::from(admitted - before) * MINUTE_MS).div_ceil(took_ms).min(self.pace().into()) as u32
    }

    /// How many of the next admissions go to members. A share that one line does not need goes to the other.
    fn members_among(&self, count: u32) -> u32 {
        let share = |people: u32| (people * u32::from(self.settings.members_share)).div_ceil(100);
        let so_far = self.public.admitted + self.members.admitted;
        let due = share(so_far + count) - share(so_far);
        due.max(count.saturating_sub(self.public.waiting())).min(self.members.waiting())
    }
}

/// The places of holds that are about to lapse.
fn lapsing(state: &State, id: ShowtimeId, now_ms: u64) -> u32 {
    let holds = state.active_holds(id).take(LAPSING_MAX).filter_map(|hold| state.hold(hold));
    holds.take_while(|hold| hold.expires_at_ms <= now_ms + LAPSING_MS).map(|hold| hold.places.count()).sum()
}

/// How many can be admitted now.
fn admissible(state: &State, id: ShowtimeId, now_ms: u64) -> u32 {
    let Some(queue) = state.queue(id).filter(|queue| queue.waiting() > 0) else { return 0 };
    if state.queue_phase(id, now_ms) != Phase::Moving {
        return 0;
    }
    let by_pace = now_ms.saturating_sub(queue.unused_since_ms(now_ms)) * u64::from(queue.pace()) / MINUTE_MS;
    // Holds never count for more than what is free: nobody should spend a turn in front of a full house.
    let free = state.free_for_sale(id);
    let supply = 10 * u64::from(free + free.min(lapsing(state, id, now_ms)));
    let party = state.party_tenths(id, queue);
    let promised = |line: Line| -> u64 {
        let is_recent = |(_, wave): &(u32, Wave)| now_ms < wave.until_ms.min(wave.at_ms + PATIENCE_MS);
        let recent = state.waves(queue, line, u32::MAX).take_while(is_recent);
        let open = recent.map(|(first, wave)| {
            let taken = state.taken_by_wave(queue, line, first);
            (u64::from(wave.last - first + 1) * party).saturating_sub(10 * u64::from(taken))
        });
        open.sum()
    };
    let by_seats = supply.saturating_sub(Line::ALL.into_iter().map(promised).sum()).div_ceil(party);
    by_pace.min(by_seats).min(queue.waiting().into()) as u32
}

pub(super) fn admit(state: &mut State, cx: &mut Context, id: ShowtimeId) {
    let (count, now_ms) = (admissible(state, id, cx.now_ms), cx.now_ms);
    let Some(mut queue) = state.queue(id).filter(|_| count > 0).map(|queue| Queue::clone(queue)) else { return };
    let members = queue.members_among(count);
    for (line, count) in [(Line::Public, count - members), (Line::Members, members)] {
        if count > 0 {
            forget_waves(state, cx, &queue, line);
            add_wave(state, cx, &queue, line, count);
            advance(queue.line_mut(line), count, now_ms);
        }
    }
    queue.paced_ms = queue.unused_since_ms(now_ms) + u64::from(count) * MINUTE_MS / u64::from(queue.pace());
    state.queues.all.insert(&mut cx.journal, id, Arc::new(queue));
}

fn advance(progress: &mut Progress, count: u32, now_ms: u64) {
    let ([_, newer], now) = (progress.marks, (now_ms, progress.admitted));
    if now_ms >= newer.0 + 4 * MARK_MS {
        // A long standstill says nothing about how fast it goes now.
        progress.marks = [now; 2];
    } else if now_ms >= newer.0 + MARK_MS {
        progress.marks = [newer, now];
    }
    progress.admitted += count;
}

fn add_wave(state: &mut State, cx: &mut Context, queue: &Queue, line: Line, count: u32) {
    let (admitted, at_ms) = (queue.line(line).admitted, cx.now_ms);
    let wave = Wave { last: admitted + count, at_ms, until_ms: at_ms + queue.settings.turn_ms };
    let (first, wave) = match state.waves(queue, line, u32::MAX).next() {
        Some((first, last)) if at_ms < last.at_ms + WAVE_MS => (first, Wave { at_ms: last.at_ms, ..wave }),
        Some(_) | None => (admitted + 1, wave),
    };
    state.queues.waves.insert(&mut cx.journal, (queue.serial, line, first), Arc::new(wave));
}

fn forget_waves(state: &mut State, cx: &mut Context, queue: &Queue, line: Line) {
    let all = state.queues.waves.range((queue.serial, line, 0)..=(queue.serial, line, u32::MAX));
    let over = all.take_while(|(_, wave)| wave.until_ms <= cx.now_ms).take(limits::CLEARED_PER_PROPOSAL_MAX);
    for key in over.map(|(key, _)| *key).collect::<Vec<_>>() {
        state.queues.waves.remove(&mut cx.journal, key);
    }
}

/// Reading.
impl State {
    /// Whether [`crate::Command::MoveQueue`] would do anything.
    pub fn queue_is_due(&self, showtime: ShowtimeId, now_ms: u64) -> bool {
        chore(self, showtime, now_ms).is_some() || admissible(self, showtime, now_ms) > 0
    }

    /// The waves that begin at a place or before it, newest first, each with its first place.
    fn waves(&self, queue: &Queue, line: Line, place: u32) -> impl Iterator<Item = (u32, Wave)> {
        let waves = self.queues.waves.range((queue.serial, line, 0)..=(queue.serial, line, place));
        waves.rev().map(|((.., first), wave)| (*first, **wave))
    }

    /// The wave of a place, with its first place, while its turn lasts.
    pub(super) fn wave_of(&self, queue: &Queue, line: Line, place: u32, now_ms: u64) -> Option<(u32, Wave)> {
        self.waves(queue, line, place).next().filter(|(_, wave)| place <= wave.last && now_ms < wave.until_ms)
    }

    pub fn standing(&self, queue: &Queue, line: Line, place: u32, now_ms: u64) -> Standing {
        if let Some(ahead) = place.checked_sub(queue.line(line).admitted + 1) {
            return Standing::Waiting { ahead };
        }
        let wave = self.wave_of(queue, line, place, now_ms);
        wave.map_or(Standing::Lapsed, |(_, wave)| Standing::Admitted { until_ms: wave.until_ms })
    }

    /// How many people have their turn now.
    pub fn people_inside(&self, queue: &Queue, now_ms: u64) -> u32 {
        let waves = Line::ALL.into_iter().flat_map(|line| self.waves(queue, line, u32::MAX));
        waves.filter(|(_, wave)| now_ms < wave.until_ms).map(|(first, wave)| wave.last - first + 1).sum()
    }

    /// How many more people the places that are free or held would satisfy, if each takes as many as people have so far.
    pub fn enough_for(&self, showtime: ShowtimeId, queue: &Queue) -> u32 {
        let places = u64::from(self.free_for_sale(showtime) + self.held_from_queue(queue));
        (10 * places).div_ceil(self.party_tenths(showtime, queue)) as u32
    }
}
