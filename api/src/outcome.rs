//! Turns the rejection in a command's answer into a problem.

use booking::Rejection;
use raft::Answer;

use crate::problem::Problem;

pub(crate) trait Outcome<R> {
    /// What the command returned, or the problem that `refuse` makes of its rejection.
    fn reply_or(&self, refuse: impl FnOnce(&Rejection) -> Problem) -> Result<&R, Problem>;

    /// What the command returned. Its type comes from the command table.
    fn reply(&self) -> Result<&R, Problem> {
        self.reply_or(|rejection| Problem::rejected(rejection, None))
    }

    /// Fails if the command was rejected.
    fn accepted_or(&self, refuse: impl FnOnce(&Rejection) -> Problem) -> Result<(), Problem> {
        self.reply_or(refuse).map(drop)
    }

    fn accepted(&self) -> Result<(), Problem> {
        self.reply().map(drop)
    }
}

impl<R> Outcome<R> for Answer<R> {
    fn reply_or(&self, refuse: impl FnOnce(&Rejection) -> Problem) -> Result<&R, Problem> {
        self.outcome.as_ref().map_err(|rejection| refuse(rejection).answered(self))
    }
}
