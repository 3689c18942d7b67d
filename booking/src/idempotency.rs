//! Recorded answers: a request that is sent again gets the first answer and happens once.
//! Deliberately not here: how keys and fingerprints are hashed (see `api`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::Idempotency;
use crate::limits;
use crate::rejection::Rejection;
use crate::reply::Reply;
use crate::store::chunks::ChunkMap;
use crate::store::record::{Record, RecordKey};
use crate::store::table::{HashedTable, Index, Journal, owner};

/// A recorded answer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Answer {
    /// What the request was.
    pub fingerprint: u128,
    /// Kept until, in ms.
    pub until_ms: u64,
    /// Whether it is of the kind that is kept for a day: bounded apart, so that a busy day's orders cannot push the
    /// answers to holds out.
    pub lasting: bool,
    /// Log index that the first answer reflected.
    pub index: u64,
    /// The answer.
    pub reply: Result<Reply, Rejection>,
}

/// All recorded answers, [`limits::IDEMPOTENCY_MAX`] of each of the two kinds at most.
#[derive(Debug, Clone, Default)]
pub(crate) struct Answers {
    all: HashedTable<Answer, AnswerIndex>,
}

owner!(Answers { all: Answer });

/// Keys of answers by when they end.
type ByEnd = ChunkMap<(u64, u128), ()>;

/// What answers are forgotten by, each kind for itself.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct AnswerIndex {
    brief: ByEnd,
    lasting: ByEnd,
}

impl Index<Answer> for AnswerIndex {
    type Entry = (bool, u64, u128);

    fn entry(key: u128, answer: &Arc<Answer>) -> Self::Entry {
        (answer.lasting, answer.until_ms, key)
    }

    fn set(&mut self, &(lasting, until_ms, key): &Self::Entry, is_there: bool) {
        let by_end = if lasting { &mut self.lasting } else { &mut self.brief };
        by_end.set((until_ms, key), (), is_there);
    }
}

impl Answers {
    /// The answer recorded for the request; a rejection if its key stands for another request.
    pub(crate) fn answer_to(&self, mark: Idempotency, now_ms: u64) -> Option<Result<&Arc<Answer>, Rejection>> {
        let answer = self.all.get(&mark.key).filter(|a| a.until_ms > now_ms)?;
        Some(if answer.fingerprint == mark.fingerprint { Ok(answer) } else { Err(Rejection::IdempotencyKeyReused) })
    }

    pub(crate) fn record(&mut self, journal: &mut Journal, key: u128, answer: Answer) {
        self.all.insert(journal, key, Arc::new(answer));
    }

    /// Keeps an answer at least so long.
    pub(crate) fn prolong(&mut self, journal: &mut Journal, key: u128, until_ms: u64) {
        if self.all.get(&key).is_some_and(|answer| answer.until_ms < until_ms) {
            self.all.update(journal, key, |answer| answer.until_ms = until_ms);
        }
    }

    /// Clears away what is past its time, and what is too much: a bounded number, those first that end first.
    pub(crate) fn clear(&mut self, journal: &mut Journal, now_ms: u64) {
        for lasting in [false, true] {
            for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
                let by_end = if lasting { &self.all.index().lasting } else { &self.all.index().brief };
                let Some((until_ms, key)) = by_end.first().map(|(key, ())| *key) else { break };
                if until_ms > now_ms && by_end.len() <= limits::IDEMPOTENCY_MAX {
                    break;
                }
                self.all.remove(journal, key);
            }
        }
    }
}

impl crate::State {
    /// Hands out the same records as [`Self::records`], but the answers last and in the order in which they end. That is
    /// roughly their order in memory, and that of their holds and orders, so it misses the cache less often than key order.
    pub fn records_by_age(&self, each: &mut dyn FnMut(RecordKey, Record)) {
        let mut without_answers = self.clone();
        without_answers.answers = Answers::default();
        without_answers.records(each);
        let AnswerIndex { brief, lasting } = self.answers.all.index();
        for (&(_, key), ()) in brief.iter().chain(lasting.iter()) {
            if let Some(answer) = self.answers.all.get(&key) {
                each(RecordKey::Answer(key), Record::Answer(answer.clone()));
            }
        }
    }

    /// Whether a request with this mark would get a recorded answer.
    pub fn has_answered(&self, mark: Idempotency) -> bool {
        self.answers.answer_to(mark, self.now_ms()).is_some()
    }

    /// How many answers are recorded.
    pub fn answers_len(&self) -> usize {
        self.answers.all.len()
    }
}
