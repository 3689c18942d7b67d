//! Joining a queue. A node collects everybody who came in half a second and has them numbered by one command, so the
//! number of log entries does not grow with the crowd. All that is kept of a person is two keyed hashes.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::accounts::check_email;
use crate::command::{AskQueueLink, JoinQueue, Joiner};
use crate::ids::ShowtimeId;
use crate::letters::{self, Letter};
use crate::queues::{Number, Queue, admitting};
use crate::rejection::{Conflict, Rejection};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;
use crate::{limits, text};

/// Somebody who was given a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Person {
    pub who: u64,
    /// Where they came from; 0 if that is not known.
    pub site: u64,
    pub number: Number,
}

/// The people whom one command numbered. Its key counts those who joined before them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Arrivals(pub Box<[Person]>);

/// What became of somebody who wanted to join. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Joined {
    /// They have this number, perhaps from before.
    As(Number),
    /// As many as are allowed have joined from their address.
    SiteFull,
    /// So many have joined from their address that it takes a harder proof of work.
    TooLittleEffort,
    QueueFull,
}

/// What people are found and counted by. Every key starts with the queue's serial number.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct People {
    /// By who they are and when they joined. Only a person's last number counts.
    numbers: ChunkMap<(u64, u64, u32), Number>,
    sites: ChunkMap<(u64, u64), u32>,
}

impl Index<Arrivals> for People {
    type Entry = ((u64, u32), Arc<Arrivals>);

    fn entry(key: (u64, u32), arrivals: &Arc<Arrivals>) -> Self::Entry {
        (key, arrivals.clone())
    }

    fn set(&mut self, ((serial, before), arrivals): &Self::Entry, is_there: bool) {
        for person in &arrivals.0 {
            self.numbers.set((*serial, person.who, *before), person.number, is_there);
            self.sites.count((*serial, person.site), is_there);
        }
    }
}

/// How many times the proof of work doubles for an address that has been seen this often.
pub fn effort_after(seen: u32) -> u8 {
    (seen / 8).checked_ilog2().map_or(0, |doublings| (doublings + 1).min(4) as u8)
}

fn must_take_people(state: &State, showtime: ShowtimeId, now_ms: u64) -> Result<&Arc<Queue>, Rejection> {
    let queue = state.queue(showtime).filter(|_| state.queue_phase(showtime, now_ms).takes_people());
    queue.ok_or_else(|| Conflict::QueueNotOpen.into())
}

pub(crate) fn join(state: &mut State, cx: &mut Context, c: &JoinQueue) -> Result<Box<[Joined]>, Rejection> {
    text::count("people", c.people.len(), 1, limits::JOINERS_MAX)?;
    if must_take_people(state, c.showtime, cx.now_ms)?.serial != c.serial {
        return Err(Conflict::QueueNotOpen.into());
    }
    // Whoever comes after the opening is too late for the draw, even if the leader has not made it yet.
    admitting::draw_if_due(state, cx, c.showtime);
    let mut queue = Queue::clone(must_take_people(state, c.showtime, cx.now_ms)?);
    let (before, mut new) = (queue.joined(), Newcomers::default());
    let outcomes = c.people.iter().map(|joiner| new.take(state, &mut queue, joiner)).collect();
    if !new.people.is_empty() {
        let arrivals = Arrivals(new.people.into_values().collect());
        state.queues.arrivals.insert(&mut cx.journal, (c.serial, before), Arc::new(arrivals));
        state.queues.all.insert(&mut cx.journal, c.showtime, Arc::new(queue));
        // If nobody else is waiting, they go straight in.
        admitting::admit(state, cx, c.showtime);
    }
    Ok(outcomes)
}

/// Those whom the command has numbered so far.
#[derive(Default)]
struct Newcomers {
    people: BTreeMap<u64, Person>,
    sites: BTreeMap<u64, u32>,
}

impl Newcomers {
    fn take(&mut self, state: &State, queue: &mut Queue, joiner: &Joiner) -> Joined {
        let Joiner { who, site, line, replaces, effort } = *joiner;
        let earlier = || state.number_of(queue, who).filter(|number| Some(*number) != replaces);
        if let Some(number) = self.people.get(&who).map(|person| person.number).or_else(earlier) {
            return Joined::As(number);
        }
        let seen = state.joined_from(queue, site) + self.sites.get(&site).copied().unwrap_or(0);
        let everywhere = state.queues.arrivals.index().numbers.len() + self.people.len();
        if queue.joined() >= limits::QUEUE_PEOPLE_MAX || everywhere >= limits::QUEUED_MAX {
            return Joined::QueueFull;
        }
        if site != 0 && seen >= queue.settings.per_site {
            return Joined::SiteFull;
        }
        if site != 0 && effort.is_some_and(|effort| effort < effort_after(seen)) {
            return Joined::TooLittleEffort;
        }
        let progress = queue.line_mut(line);
        progress.joined += 1;
        let number = Number { line, nth: progress.joined };
        self.people.insert(who, Person { who, site, number });
        *self.sites.entry(site).or_default() += 1;
        Joined::As(number)
    }
}

/// Sends a link with which somebody can join without a proof of work.
pub(crate) fn ask_link(state: &mut State, cx: &mut Context, c: &AskQueueLink) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    must_take_people(state, c.showtime, cx.now_ms)?;
    letters::write(state, cx, &c.email, Letter::QueueLink(c.showtime, c.language.clone()));
    Ok(())
}

/// Reading.
impl State {
    /// The number that a person has now.
    pub fn number_of(&self, queue: &Queue, who: u64) -> Option<Number> {
        let theirs = (queue.serial, who, 0)..=(queue.serial, who, u32::MAX);
        self.queues.arrivals.index().numbers.range(theirs).next_back().map(|(_, number)| *number)
    }

    /// How many have joined from a site.
    pub fn joined_from(&self, queue: &Queue, site: u64) -> u32 {
        self.queues.arrivals.index().sites.get(&(queue.serial, site)).copied().unwrap_or(0)
    }
}
