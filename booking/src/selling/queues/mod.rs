//! The queue of a showtime: a waiting room that admits people as long as there are seats for them.
//!
//! Each person who joins gets the next *number* in a line. When the sale opens, a draw shuffles the numbers given out
//! so far: each gets a *position* that is derived from the seed. Later numbers are their own position. People are
//! admitted by position, in batches, and each has one *admission window* (a turn) in which to hold seats.
//!
//! The queue keeps two 8-byte hashes of each person. Counts would be smaller, but could not give exactly one position
//! per account or a limit per address across all nodes.
//!
//! - `mod`: the queue, its settings and its phase
//! - `joining`: giving out numbers, and the limits per network address
//! - `admitting`: the draw, and how many people are admitted
//! - `turnout`: how many of them come and buy, and how soon
//! - `allowances`: who may hold seats, and how many
//! - `purging`: removing the records of a queue that has ended
//!
//! Everything that needs a cryptographic hash is in `api`: queue tickets, proofs of work, and deriving a position from
//! the seed.

pub(crate) mod admitting;
pub(crate) mod allowances;
mod joining;
pub(crate) mod purging;
mod turnout;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub(crate) use admitting::advance_queue;
pub use admitting::{AdmissionBatch, PositionStatus};
pub use allowances::{Claim, QueuePosition};
pub use joining::{Arrivals, JoinOutcome, Person, required_effort};
pub(crate) use joining::{join, send_link};
pub use purging::Retired;

use crate::command::rejection::{Rejection, Resource};
use crate::command::{SetQueue, text};
use crate::ids::ShowtimeId;
use crate::selling::holds::{check_earliest_sale, check_on_sale};
use crate::selling::inventory::PlaceState;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, rules_version};

#[derive(Debug, Clone, Default)]
pub(crate) struct Queues {
    all: Table<Queue>,
    arrivals: Table<Arrivals, joining::ArrivalIndex>,
    batches: Table<AdmissionBatch>,
    claims: Table<Claim, allowances::ClaimIndex>,
    retired: Table<Retired>,
}

owner!(Queues { all: Queue, arrivals: Arrivals, batches: AdmissionBatch, claims: Claim, retired: Retired });

/// One of the two lines of a queue. Each has its own numbers and its own draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Line {
    Public,
    /// For people who enter the access code in `Settings::members_code`, and for those who have a presale. It opens
    /// with the first presale.
    Members,
}

impl Line {
    pub const ALL: [Self; 2] = [Self::Public, Self::Members];

    fn check_open(self, state: &State, showtime: &crate::catalogue::Showtime, now_ms: u64) -> Result<(), Rejection> {
        match self {
            Self::Public => check_on_sale(state, showtime, now_ms),
            Self::Members => check_earliest_sale(state, showtime, now_ms),
        }
    }

    /// The draw hashes this name, so it must never change.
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

/// How much proof of work is required: for joining if the queue is on, and otherwise for each hold. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Proof {
    Off,
    Normal,
    Hard,
}

/// The queue settings that staff can change.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    pub is_on: bool,
    pub is_paused: bool,
    /// The most people admitted per minute.
    pub rate_per_minute: u32,
    /// How long an admitted person can place holds.
    pub window_ms: u64,
    /// How long before the sale opens people can join.
    pub gather_ms: u64,
    /// The most people who can join from one network address.
    pub per_address: u32,
    pub proof: Proof,
    /// The access code for the members' line; empty if there is no such line.
    pub members_code: Box<str>,
    /// The percentage of admissions that goes to members while both lines wait.
    pub members_share: u8,
    /// The percentage of all places that API clients can take without queueing.
    pub partners_share: u8,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            is_on: false,
            is_paused: false,
            rate_per_minute: 600,
            window_ms: 600_000,
            gather_ms: 1_800_000,
            per_address: 50,
            proof: Proof::Off,
            members_code: Box::default(),
            members_share: 50,
            partners_share: 10,
        }
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LineProgress {
    pub joined: u32,
    /// How many people took part in the draw.
    pub drawn: u32,
    /// The last position that was admitted.
    pub admitted: u32,
    /// Two earlier samples of `admitted`, each with its time in ms, older first. They show how fast the line moves.
    pub samples: [(u64, u32); 2],
}

impl LineProgress {
    pub const fn waiting(&self) -> u32 {
        self.joined.saturating_sub(self.admitted)
    }
}

/// The settings and counters of a queue. The people in it are stored separately, in [`Arrivals`] records.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Queue {
    /// Identifies the queue in the records of its people. It changes when those records are purged.
    pub serial: u64,
    pub settings: Settings,
    /// Secret until the draw. Staff cannot choose or change it.
    pub seed: [u8; 32],
    pub drawn_at_ms: Option<u64>,
    pub public: LineProgress,
    pub members: LineProgress,
    /// Like the next, as last reported by the leader in [`crate::command::MoveQueue`].
    pub health: u8,
    pub rate_max: crate::Added<u32, 12>,
    /// The admissions so far have used up the admission rate until this time.
    pub rate_used_until_ms: u64,
    /// When the members' line was drawn, if that was for a presale. The seed stays secret until `drawn_at_ms`.
    pub presale_drawn_at_ms: crate::Added<u64, 11>,
}

impl Queue {
    fn new(serial: u64, settings: Settings, seed: [u8; 32]) -> Self {
        let (public, members) = (LineProgress::default(), LineProgress::default());
        Self {
            serial,
            settings,
            seed,
            drawn_at_ms: None,
            public,
            members,
            health: 100,
            rate_max: crate::Added(None),
            rate_used_until_ms: 0,
            presale_drawn_at_ms: crate::Added(None),
        }
    }

    pub fn is_drawn(&self, line: Line) -> bool {
        self.drawn_at_ms.is_some() || (line == Line::Members && self.presale_drawn_at_ms.is_some())
    }

    pub const fn line(&self, line: Line) -> &LineProgress {
        match line {
            Line::Public => &self.public,
            Line::Members => &self.members,
        }
    }

    const fn line_mut(&mut self, line: Line) -> &mut LineProgress {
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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// Nobody has to queue.
    Off,
    /// It is too early to join.
    Early,
    /// People can join and take part in the draw.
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
    pub const fn is_joinable(self) -> bool {
        !matches!(self, Self::Off | Self::Early | Self::Closed)
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetQueue) -> Result<(), Rejection> {
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
    let settings = c.settings.clone();
    text::between("pace", settings.rate_per_minute, 1, limits::ADMISSION_RATE_MAX)?;
    text::between(
        "turn_seconds",
        settings.window_ms / 1_000,
        limits::ADMISSION_WINDOW_S_MIN,
        limits::ADMISSION_WINDOW_S_MAX,
    )?;
    text::between("gather_minutes", settings.gather_ms / 60_000, 1, limits::GATHER_MINUTES_MAX)?;
    text::between("per_address", settings.per_address, 1, limits::QUEUE_PEOPLE_MAX)?;
    text::at_most("members_code", &settings.members_code, limits::VOUCHER_CODE_CHARS_MAX)?;
    text::between("members_share", settings.members_share, 1, 100)?;
    text::between("partners_share", settings.partners_share, 0, 100)?;
    if state.queues.all.contains(&c.showtime) {
        let (measures_anew, now_ms) = (state.follows(rules_version::PACED_QUEUES), cx.now_ms);
        state.queues.all.update(&mut cx.journal, c.showtime, |queue| {
            let pace = |settings: &Settings| (settings.rate_per_minute, settings.is_paused);
            if measures_anew && pace(&queue.settings) != pace(&settings) {
                for progress in [&mut queue.public, &mut queue.members] {
                    progress.samples = [(now_ms, progress.admitted); 2];
                }
            }
            queue.settings = settings;
        });
    } else {
        let queue = Queue::new(state.next_serial(), settings, c.seed);
        state.queues.all.insert(&mut cx.journal, c.showtime, Arc::new(queue));
    }
    Ok(())
}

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

    /// The phase of the public line.
    pub fn queue_phase(&self, id: ShowtimeId, now_ms: u64) -> Phase {
        self.line_phase(id, Line::Public, now_ms)
    }

    pub fn line_phase(&self, id: ShowtimeId, line: Line, now_ms: u64) -> Phase {
        let queue = self.queue(id).filter(|queue| queue.settings.is_on);
        let (Some(queue), Some(showtime)) = (queue, self.showtime(id)) else { return Phase::Off };
        match line.check_open(self, showtime, now_ms) {
            // If the draw has already happened, the start of the sale was postponed and the queue is about to restart.
            Err(Rejection::NotOnSale { from_ms: Some(from_ms) }) => {
                let gathers = !queue.is_drawn(line) && from_ms <= now_ms + queue.settings.gather_ms;
                if gathers { Phase::Gathering } else { Phase::Early }
            }
            Err(_) => Phase::Closed,
            Ok(()) if !queue.is_drawn(line) && queue.joined() > 0 => Phase::Gathering,
            Ok(()) => match (self.free_for_sale(id), self.held_from_queue(queue)) {
                (0, 0) => Phase::SoldOut,
                _ if queue.settings.is_paused => Phase::Paused,
                (0, _) => Phase::AllHeld,
                _ => Phase::Moving,
            },
        }
    }

    /// The number of free places at a showtime that have a price.
    pub fn free_for_sale(&self, id: ShowtimeId) -> u32 {
        let (Some(showtime), Some(inventory)) = (self.showtime(id), self.inventory(id)) else { return 0 };
        let priced = showtime.tier_of_category.iter().zip(inventory.by_category()).filter(|(tier, _)| tier.is_some());
        priced.map(|(_, counts)| counts.get(PlaceState::Free)).sum()
    }
}
