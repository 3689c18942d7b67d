//! The queue of a showtime: a waiting room that lets people in as long as there are seats for them.
//!
//! Whoever joins gets the next *number* of a line. At the opening, the numbers given out so far are drawn: each gets a
//! *place*, which follows from the seed. Later numbers are their own place. People are admitted by place, in waves, and
//! each has one *turn* in which to hold seats.
//!
//! | file | what |
//! |---|---|
//! | `mod` | a queue, its settings, and what phase it is in |
//! | `joining` | numbers, one for each person, and the limits of an address |
//! | `admitting` | the draw, and how many are let in |
//! | `turns` | who may hold seats, and how many |
//! | `forgetting` | removing the people of a queue that is over |
//!
//! Deliberately not here: anything that needs a hash function, so queue tickets, proofs of work and working out a place
//! from the seed (`api`).

mod admitting;
pub(crate) mod forgetting;
mod joining;
pub(crate) mod turns;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub(crate) use admitting::move_on;
pub use admitting::{Standing, Wave};
pub use forgetting::Retired;
pub use joining::{Arrivals, Joined, Person, effort_after};
pub(crate) use joining::{ask_link, join};
pub use turns::{Claim, Entrance};

use crate::command::SetQueue;
use crate::holds::on_sale;
use crate::ids::ShowtimeId;
use crate::inventory::PlaceState;
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, text};

/// The owners of all records about queues.
#[derive(Debug, Clone, Default)]
pub(crate) struct Queues {
    all: Table<Queue>,
    arrivals: Table<Arrivals, joining::People>,
    waves: Table<Wave>,
    claims: Table<Claim, turns::Sums>,
    retired: Table<Retired>,
}

owner!(Queues { all: Queue, arrivals: Arrivals, waves: Wave, claims: Claim, retired: Retired });

/// One of the two lines of a queue. Each has its own numbers and its own draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Line {
    Public,
    /// For people who know the members' code.
    Members,
}

impl Line {
    pub const ALL: [Self; 2] = [Self::Public, Self::Members];

    /// Part of what the draw hashes, so it never changes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Members => "members",
        }
    }
}

/// A number in a line, counted from 1 in the order of joining.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Number {
    pub line: Line,
    pub nth: u32,
}

/// How much proof of work is asked for: to join the queue if it is on, and otherwise for each hold. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Proof {
    Off,
    Normal,
    Hard,
}

/// What staff decide.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    pub is_on: bool,
    pub is_paused: bool,
    /// People admitted per minute, at most.
    pub pace: u32,
    /// How long somebody who is admitted can hold seats, in ms.
    pub turn_ms: u64,
    /// How long before the opening people can join, in ms.
    pub gather_ms: u64,
    /// People who can join from one network address.
    pub per_site: u32,
    pub proof: Proof,
    /// Empty if there is no members' line.
    pub members_code: Box<str>,
    /// The percentage of admissions that goes to members while both lines wait.
    pub members_share: u8,
    /// The percentage of all places that programs with an API key can take without queueing.
    pub partners_share: u8,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            is_on: false,
            is_paused: false,
            pace: 600,
            turn_ms: 600_000,
            gather_ms: 1_800_000,
            per_site: 50,
            proof: Proof::Off,
            members_code: Box::default(),
            members_share: 50,
            partners_share: 10,
        }
    }
}

/// How far a line has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Progress {
    pub joined: u32,
    /// How many of them took part in the draw.
    pub drawn: u32,
    /// The last place that was admitted.
    pub admitted: u32,
    /// `admitted` at two earlier times in ms, the older first. They show how fast the line moves.
    pub marks: [(u64, u32); 2],
}

impl Progress {
    pub const fn waiting(&self) -> u32 {
        self.joined.saturating_sub(self.admitted)
    }
}

/// A queue, without its people.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Queue {
    /// Names it in the records of its people. It gets a new one when they are forgotten.
    pub serial: u64,
    pub settings: Settings,
    /// Secret until the draw. Staff cannot choose or change it.
    pub seed: [u8; 32],
    pub drawn_at_ms: Option<u64>,
    pub public: Progress,
    pub members: Progress,
    /// The percentage of the pace that the cluster can serve well, as its leader last said.
    pub health: u8,
    /// Admissions so far have used up the pace until this time, in ms.
    pub paced_ms: u64,
}

impl Queue {
    fn new(serial: u64, settings: Settings, seed: [u8; 32]) -> Self {
        let (public, members) = (Progress::default(), Progress::default());
        Self { serial, settings, seed, drawn_at_ms: None, public, members, health: 100, paced_ms: 0 }
    }

    pub const fn line(&self, line: Line) -> &Progress {
        match line {
            Line::Public => &self.public,
            Line::Members => &self.members,
        }
    }

    const fn line_mut(&mut self, line: Line) -> &mut Progress {
        match line {
            Line::Public => &mut self.public,
            Line::Members => &mut self.members,
        }
    }

    pub const fn waiting(&self) -> u32 {
        self.public.waiting() + self.members.waiting()
    }

    const fn joined(&self) -> u32 {
        self.public.joined + self.members.joined
    }
}

/// What a queue is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// Nobody has to queue.
    Off,
    /// It is too early to join.
    Early,
    /// People join for the draw.
    Gathering,
    Moving,
    Paused,
    /// No seat is free, but some are in holds that may lapse.
    AllHeld,
    SoldOut,
    /// The showtime is not on sale.
    Closed,
}

impl Phase {
    pub const fn takes_people(self) -> bool {
        !matches!(self, Self::Off | Self::Early | Self::Closed)
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetQueue) -> Result<(), Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    showtime.ok_or(Rejection::NotFound(Thing::Showtime))?;
    let settings = c.settings.clone();
    text::between("pace", settings.pace, 1, limits::QUEUE_PACE_MAX)?;
    text::between("turn_seconds", settings.turn_ms / 1_000, limits::TURN_S_MIN, limits::TURN_S_MAX)?;
    text::between("gather_minutes", settings.gather_ms / 60_000, 1, limits::GATHER_MINUTES_MAX)?;
    text::between("per_address", settings.per_site, 1, limits::QUEUE_PEOPLE_MAX)?;
    text::at_most("members_code", &settings.members_code, limits::VOUCHER_CODE_CHARS_MAX)?;
    text::between("members_share", settings.members_share, 1, 100)?;
    text::between("partners_share", settings.partners_share, 0, 100)?;
    if state.queues.all.contains(&c.showtime) {
        state.queues.all.update(&mut cx.journal, c.showtime, |queue| queue.settings = settings);
    } else {
        let queue = Queue::new(state.next_serial(), settings, c.seed);
        state.queues.all.insert(&mut cx.journal, c.showtime, Arc::new(queue));
    }
    Ok(())
}

/// Reading.
impl State {
    /// The queue of a showtime, even if it is off.
    pub fn queue(&self, showtime: ShowtimeId) -> Option<&Arc<Queue>> {
        self.queues.all.get(&showtime)
    }

    pub fn queues(&self) -> impl Iterator<Item = (ShowtimeId, &Arc<Queue>)> {
        self.queues.all.iter().map(|(showtime, queue)| (*showtime, queue))
    }

    /// Whether buyers have to queue for a showtime.
    pub fn has_queue(&self, showtime: ShowtimeId) -> bool {
        self.queue(showtime).is_some_and(|queue| queue.settings.is_on)
    }

    pub fn queue_phase(&self, id: ShowtimeId, now_ms: u64) -> Phase {
        let queue = self.queue(id).filter(|queue| queue.settings.is_on);
        let (Some(queue), Some(showtime)) = (queue, self.showtime(id)) else { return Phase::Off };
        match on_sale(self, showtime, now_ms) {
            // If it has been drawn, the opening was moved, and the queue is about to start again.
            Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) => {
                let gathers = queue.drawn_at_ms.is_none() && from_ms <= now_ms + queue.settings.gather_ms;
                if gathers { Phase::Gathering } else { Phase::Early }
            }
            Err(_) => Phase::Closed,
            Ok(()) if queue.drawn_at_ms.is_none() && queue.joined() > 0 => Phase::Gathering,
            Ok(()) => match (self.free_for_sale(id), self.held_from_queue(queue)) {
                (0, 0) => Phase::SoldOut,
                _ if queue.settings.is_paused => Phase::Paused,
                (0, _) => Phase::AllHeld,
                _ => Phase::Moving,
            },
        }
    }

    /// The free places of a showtime that have a price.
    pub fn free_for_sale(&self, id: ShowtimeId) -> u32 {
        let (Some(showtime), Some(inventory)) = (self.showtime(id), self.inventory(id)) else { return 0 };
        let priced = showtime.tier_of_category.iter().zip(inventory.by_category()).filter(|(tier, _)| tier.is_some());
        priced.map(|(_, counts)| counts.of(PlaceState::Free)).sum()
    }
}
