//! Joining a queue. A node collects everybody who arrives within half a second and numbers them with one command, so
//! the number of log entries does not grow with the crowd. Only two keyed hashes are stored for each person.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{AskQueueLink, JoinQueue, Joiner, text};
use crate::identity::accounts::check_email;
use crate::ids::ShowtimeId;
use crate::limits;
use crate::messages::{self, MessageKind};
use crate::selling::queues::{Line, Number, Queue, admitting};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;

/// A person who has joined a queue, stored as keyed hashes with their queue number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Person {
    pub identity_hash: u64,
    /// A keyed hash of the person's network address; 0 if it is unknown.
    pub address_hash: u64,
    pub number: Number,
}

/// The people who joined through one command. The record's key has the count of people who joined before them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Arrivals(pub Box<[Person]>);

/// The result of one person's attempt to join. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum JoinOutcome {
    /// The person has this number, which may be from an earlier attempt.
    Numbered(Number),
    /// The limit of people from this network address has been reached.
    AddressFull,
    /// Many people have joined from this network address, so a harder proof of work is required.
    ProofTooWeak,
    QueueFull,
}

/// The index of the people in all queues. Every key starts with the queue's serial number.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ArrivalIndex {
    /// Keyed by the person's hash and the order of joining. Only a person's latest number counts.
    numbers: ChunkMap<(u64, u64, u32), Number>,
    by_address: ChunkMap<(u64, u64), u32>,
}

impl Index<Arrivals> for ArrivalIndex {
    type Entry = ((u64, u32), Arc<Arrivals>);

    fn entry(key: (u64, u32), arrivals: &Arc<Arrivals>) -> Self::Entry {
        (key, arrivals.clone())
    }

    fn set(&mut self, ((serial, before), arrivals): &Self::Entry, present: bool) {
        for person in &arrivals.0 {
            self.numbers.set((*serial, person.identity_hash, *before), person.number, present);
            self.by_address.adjust_count((*serial, person.address_hash), present);
        }
    }
}

/// How many times the proof of work doubles for a network address from which `seen` people have joined.
pub fn required_effort(seen: u32) -> u8 {
    (seen / 8).checked_ilog2().map_or(0, |doublings| (doublings + 1).min(4) as u8)
}

fn joinable_queue(state: &State, showtime: ShowtimeId, now_ms: u64) -> Result<&Arc<Queue>, Rejection> {
    let queue = state.queue(showtime).filter(|_| state.line_phase(showtime, Line::Members, now_ms).is_joinable());
    queue.ok_or_else(|| Conflict::QueueNotOpen.into())
}

pub(crate) fn join(state: &mut State, cx: &mut Context, c: &JoinQueue) -> Result<Box<[JoinOutcome]>, Rejection> {
    text::count("people", c.people.len(), 1, limits::JOINERS_MAX)?;
    if joinable_queue(state, c.showtime, cx.now_ms)?.serial != c.serial {
        return Err(Conflict::QueueNotOpen.into());
    }
    // People who come after the opening are too late for the draw, even if the leader has not run it yet.
    admitting::draw_if_due(state, cx, c.showtime);
    let mut queue = Queue::clone(joinable_queue(state, c.showtime, cx.now_ms)?);
    let (before, mut newcomers) = (queue.joined(), Newcomers::default());
    // During a presale the public line takes nobody until shortly before the general sale.
    let takes_public = state.queue_phase(c.showtime, cx.now_ms).is_joinable();
    let outcome = |joiner: &Joiner| {
        let is_taken = takes_public || joiner.line == Line::Members;
        if is_taken { newcomers.assign_number(state, &mut queue, joiner) } else { JoinOutcome::QueueFull }
    };
    let outcomes = c.people.iter().map(outcome).collect();
    if !newcomers.people.is_empty() {
        let arrivals = Arrivals(newcomers.people.into_values().collect());
        state.queues.arrivals.insert(&mut cx.journal, (c.serial, before), Arc::new(arrivals));
        state.queues.all.insert(&mut cx.journal, c.showtime, Arc::new(queue));
        // If nobody else is waiting, the newcomers are admitted immediately.
        admitting::admit(state, cx, c.showtime);
    }
    Ok(outcomes)
}

/// The people that the current command has numbered so far.
#[derive(Default)]
struct Newcomers {
    people: BTreeMap<u64, Person>,
    by_address: BTreeMap<u64, u32>,
}

impl Newcomers {
    fn assign_number(&mut self, state: &State, queue: &mut Queue, joiner: &Joiner) -> JoinOutcome {
        let Joiner { person_hash: identity_hash, address_hash, line, replaces, effort } = *joiner;
        let earlier = || state.number_of(queue, identity_hash).filter(|number| Some(*number) != replaces);
        if let Some(number) = self.people.get(&identity_hash).map(|person| person.number).or_else(earlier) {
            return JoinOutcome::Numbered(number);
        }
        let seen = state.joined_from(queue, address_hash) + self.by_address.get(&address_hash).copied().unwrap_or(0);
        let total_queued = state.queues.arrivals.index().numbers.len() + self.people.len();
        if queue.joined() >= limits::QUEUE_PEOPLE_MAX || total_queued >= limits::QUEUED_MAX {
            return JoinOutcome::QueueFull;
        }
        if address_hash != 0 && seen >= queue.settings.per_address {
            return JoinOutcome::AddressFull;
        }
        if address_hash != 0 && effort.is_some_and(|effort| effort < required_effort(seen)) {
            return JoinOutcome::ProofTooWeak;
        }
        let progress = queue.line_mut(line);
        progress.joined += 1;
        let number = Number { line, nth: progress.joined };
        self.people.insert(identity_hash, Person { identity_hash, address_hash, number });
        *self.by_address.entry(address_hash).or_default() += 1;
        JoinOutcome::Numbered(number)
    }
}

/// E-mails a link with which a person can join without a proof of work.
pub(crate) fn send_link(state: &mut State, cx: &mut Context, c: &AskQueueLink) -> Result<(), Rejection> {
    check_email("email", &c.email)?;
    text::at_most("language", c.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    joinable_queue(state, c.showtime, cx.now_ms)?;
    messages::enqueue(state, cx, &c.email, MessageKind::QueueLink(c.showtime, c.language.clone()));
    Ok(())
}

impl State {
    /// A person's latest queue number; `None` if they have not joined.
    pub fn number_of(&self, queue: &Queue, identity_hash: u64) -> Option<Number> {
        let key_range = (queue.serial, identity_hash, 0)..=(queue.serial, identity_hash, u32::MAX);
        self.queues.arrivals.index().numbers.range(key_range).next_back().map(|(_, number)| *number)
    }

    /// How many people have joined from a network address.
    pub fn joined_from(&self, queue: &Queue, address_hash: u64) -> u32 {
        self.queues.arrivals.index().by_address.get(&(queue.serial, address_hash)).copied().unwrap_or(0)
    }
}
