//! Commands about the queue of a showtime.

use serde::{Deserialize, Serialize};

use crate::ids::{OrganizationId, ShowtimeId};
use crate::queues::{Line, Number, Settings};

/// See [`super::Command::SetQueue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQueue {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub settings: Settings,
    /// Used if the showtime has no queue yet.
    pub seed: [u8; 32],
}

/// Somebody who wants to join.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Joiner {
    /// A keyed hash of their browser or e-mail address.
    pub who: u64,
    /// A keyed hash of their network address; 0 if it is not known, which has no limit.
    pub site: u64,
    pub line: Line,
    /// The number that they give up for a new one.
    pub replaces: Option<Number>,
    /// How many times their proof of work was doubled; none if they needed none.
    pub effort: Option<u8>,
}

/// See [`super::Command::JoinQueue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinQueue {
    pub showtime: ShowtimeId,
    /// Of the queue that the node saw.
    pub serial: u64,
    pub people: Vec<Joiner>,
}

/// See [`super::Command::MoveQueue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveQueue {
    pub showtime: ShowtimeId,
    /// The percentage of the pace that the cluster can serve well now.
    pub health: u8,
    /// Used if the queue starts again.
    pub seed: [u8; 32],
}

/// See [`super::Command::AskQueueLink`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskQueueLink {
    pub showtime: ShowtimeId,
    pub email: Box<str>,
    /// BCP 47.
    pub language: Option<Box<str>>,
}
