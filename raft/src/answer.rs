//! What comes of a request. Not how it gets back to whoever asked.

use booking::{Rejection, Reply, ReplyType};
use serde::{Deserialize, Serialize};

use crate::error::Error;

/// What a request came to, once committed and applied.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Answer<R = Reply> {
    /// Index of its entry.
    pub index: u64,
    /// Term of its entry.
    pub term: u64,
    /// Cluster time of its entry, in ms.
    pub at_ms: u64,
    /// Whether it is the answer that an earlier request with the same mark got.
    pub replayed: bool,
    /// What the rules said.
    pub outcome: Result<R, Rejection>,
}

impl Answer {
    /// With the reply as the type that its command returns.
    pub fn typed<R: ReplyType>(self) -> Result<Answer<R>, Error> {
        let Self { index, term, at_ms, replayed, outcome } = self;
        let outcome = match outcome {
            Ok(reply) => Ok(R::from_reply(reply).ok_or(Error::UnexpectedReply)?),
            Err(rejection) => Err(rejection),
        };
        Ok(Answer { index, term, at_ms, replayed, outcome })
    }
}

/// How an attempt to have a request carried out ended. Travels between nodes: append-only.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Ended {
    /// It was logged, committed and applied.
    Answered(Answer),
    /// It was not logged and never will be.
    NotLogged,
    /// It may have been logged.
    Unknown,
    /// It was not logged: what came before it of its lane waits for too long, or is too much.
    Busy,
    /// It was not logged: more come than the leader takes of all.
    Full,
}
