//! Commands about the queue of a showtime.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::ids::{OrganizationId, ShowtimeId};
use crate::selling::queues::{Line, Number, Settings};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQueue {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub settings: Settings,
    /// The seed for the lottery. Used only if the showtime has no queue yet.
    pub seed: [u8; 32],
}

/// A person who wants to join a queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Joiner {
    /// A keyed hash of the person's browser id or e-mail address.
    pub person_hash: u64,
    /// A keyed hash of the person's IP address. 0 means unknown, and is exempt from the limit per address.
    pub address_hash: u64,
    pub line: Line,
    /// The queue number that the person gives up in exchange for a new one.
    pub replaces: Option<Number>,
    /// How many times the difficulty of the person's proof of work was doubled; `None` if no proof was required.
    pub effort: Option<u8>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinQueue {
    pub showtime: ShowtimeId,
    /// The serial number of the queue as the proposing node saw it.
    pub serial: u64,
    pub people: Vec<Joiner>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveQueue {
    pub showtime: ShowtimeId,
    /// `rate_max` as a percentage of the configured admission rate.
    pub health: u8,
    /// The people a minute that the nodes and the payment provider can serve now.
    pub rate_max: Added<u32, 12>,
    /// The seed for the lottery. Used only if the queue restarts.
    pub seed: [u8; 32],
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskQueueLink {
    pub showtime: ShowtimeId,
    pub email: Box<str>,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
}
