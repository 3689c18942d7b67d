//! Rounds: a message to everybody who has tickets for a showtime. A reminder before it, thanks after it, or what staff write to
//! some or all of them.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what a round is, what staff set; reading |
//! | `audience` | who has tickets, and whom an audience takes in |
//! | `timetable` | all rounds, and which showtimes are due next |
//! | `writing` | a round begins, writes so many e-mails with each tick, and ends |
//! | `staff` | what staff ask for: a message, stopping it, the settings |
//!
//! How far a round is lies in its record, and whom it has written to is known by the e-mails themselves, so whoever leads goes
//! on and writes to nobody twice. Deliberately not here: the words (`api`), and sending them (`effects`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::ids::{MailId, OrderId, OrganizationId, RoundId, ShowtimeId, TicketId};
use crate::letters::Letter;
use crate::state::State;
use crate::{limits, rules_version};

pub mod audience;
pub(crate) mod staff;
pub(crate) mod timetable;
pub(crate) mod writing;

pub use audience::Audience;
pub(crate) use timetable::Rounds;

/// What an organization says by itself, and when.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    /// People are reminded so many hours before a show; 0: they are not.
    pub reminder_hours: u16,
    /// The doors open so many minutes before a show; 0: nothing is said of it.
    pub doors_minutes: u16,
    /// Whether people are thanked the day after.
    pub thanks: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self { reminder_hours: limits::REMINDER_HOURS, doors_minutes: 0, thanks: false }
    }
}

impl Settings {
    /// So long before a show people are reminded, in ms.
    pub(crate) fn reminded_ahead_ms(self) -> u64 {
        u64::from(self.reminder_hours) * 3_600_000
    }
}

/// What an organization says by itself, and how far that is.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Schedule {
    /// Whose.
    pub organization: OrganizationId,
    /// What its staff set.
    pub settings: Settings,
    /// Reminders of showtimes up to this one, by when they begin (ms), have had their turn.
    pub reminded: (u64, ShowtimeId),
    /// Thanks likewise.
    pub thanked: (u64, ShowtimeId),
}

impl Schedule {
    /// One that begins now: whatever had its time before that is past.
    pub(crate) fn new(organization: OrganizationId, settings: Settings, now_ms: u64) -> Self {
        let upto = |starts_at_ms| (starts_at_ms, ShowtimeId(u128::MAX));
        let reminded = upto(now_ms + settings.reminded_ahead_ms());
        Self { organization, settings, reminded, thanked: upto(now_ms.saturating_sub(limits::THANKED_AFTER_MS)) }
    }
}

/// Names the schedule of an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ScheduleId(pub OrganizationId);

/// What staff write.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Message {
    /// The subject.
    pub subject: Box<str>,
    /// Paragraphs, with an empty line between them.
    pub text: Box<str>,
    /// To whom.
    pub audience: Audience,
    /// How many people that was when it was sent.
    pub people: u32,
}

/// What a round is for. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Occasion {
    /// The show is soon.
    Reminder,
    /// It was yesterday.
    Thanks,
    /// Staff have something to say.
    Message(Box<Message>),
}

/// Where a round is. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Course {
    /// E-mails are being written; orders up to this one have had their turn.
    Writing(OrderId),
    /// All are written.
    Written {
        /// Since, in ms.
        at_ms: u64,
    },
    /// Staff stopped it: what was not sent is taken back. E-mails up to this one, by a hash of the address, have had their turn.
    Stopping(u128, MailId),
    /// Nothing more of it is sent.
    Stopped {
        /// Since, in ms.
        at_ms: u64,
    },
}

/// A message to people with tickets for a showtime. Reminders and thanks are forgotten when all are written.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Round {
    /// Its id.
    pub id: RoundId,
    /// On whose behalf it is.
    pub organization: OrganizationId,
    /// For which showtime they have tickets.
    pub showtime: ShowtimeId,
    /// When that was to begin as the round began, in ms.
    pub starts_at_ms: u64,
    /// What it is for.
    pub occasion: Occasion,
    /// Where it is.
    pub course: Course,
    /// E-mails written, without those that were taken back.
    pub written: u32,
    /// Begun at, in ms.
    pub at_ms: u64,
}

impl Round {
    /// Whether something is to be done about it.
    pub fn is_under_way(&self) -> bool {
        matches!(self.course, Course::Writing(_) | Course::Stopping(..))
    }

    /// What staff wrote, if they did.
    pub fn message(&self) -> Option<&Message> {
        if let Occasion::Message(message) = &self.occasion { Some(message) } else { None }
    }
}

/// An e-mail of a round: to whom, about which tickets.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Notice {
    /// Of which round.
    pub round: RoundId,
    /// For which showtime they have tickets.
    pub showtime: ShowtimeId,
    /// When that was to begin as the round began, in ms.
    pub starts_at_ms: u64,
    /// The order with the tickets.
    pub order: OrderId,
    /// The ticket, if it was transferred to them; none: they bought theirs.
    pub ticket: Option<TicketId>,
}

impl Letter {
    /// What it is of a round, if it is.
    pub fn notice(&self) -> Option<&Notice> {
        if let Self::Reminder(notice) | Self::Thanks(notice) | Self::Message(notice) = self {
            Some(notice)
        } else {
            None
        }
    }
}

/// What became of a round's e-mails.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Deliveries {
    /// To be sent, or to be read where there is no mail server.
    pub waiting: u32,
    /// Given up.
    pub failed: u32,
}

/// Reading.
impl State {
    /// What an organization says by itself, and when.
    pub fn message_settings(&self, organization: OrganizationId) -> Settings {
        self.rounds.schedule(organization).map_or_else(Settings::default, |schedule| schedule.settings)
    }

    /// A round; one that reminded or thanked is known while it is written.
    pub fn round(&self, id: RoundId) -> Option<&Arc<Round>> {
        self.rounds.get(id)
    }

    /// The rounds of a showtime, the oldest first.
    pub fn rounds_of(&self, showtime: ShowtimeId) -> impl DoubleEndedIterator<Item = &Arc<Round>> {
        self.rounds.of_showtime(showtime)
    }

    /// When something is to be done about rounds, in ms.
    pub(crate) fn rounds_due_ms(&self) -> Option<u64> {
        let due_ms = if self.rounds.under_way().is_some() { Some(0) } else { self.rounds.next_due().map(|due| due.0) };
        // What is due at once has no time of its own.
        due_ms
            .filter(|_| self.follows(rules_version::MESSAGES))
            .map(|due_ms| if due_ms == 0 { self.meta.now_ms } else { due_ms })
    }
}

/// Whether a showtime takes place when it was to.
pub fn takes_place(showtime: &Showtime, starts_at_ms: u64) -> bool {
    use crate::catalogue::ShowtimeState::{Cancelled, Closed, Draft, OnSale, Postponed};
    match showtime.details.state {
        Draft | OnSale | Closed => showtime.details.starts_at_ms == starts_at_ms,
        Cancelled | Postponed => false,
    }
}
