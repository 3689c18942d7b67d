//! Rounds: nobody is written to twice, and what is over is forgotten.

use std::collections::BTreeSet;

use crate::letters::Mail;
use crate::rounds::Round;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let mut told = BTreeSet::new();
    for (id, mail) in Mail::scan(state) {
        let Some(notice) = mail.letter.notice() else { continue };
        if !told.insert((notice.round, mail.to.trim_ascii().to_ascii_lowercase())) {
            broken.push(format!("{id} is the second of {} to one address", notice.round));
        }
    }
    for (id, round) in Round::scan(state).filter(|(_, round)| round.message().is_none()) {
        if !round.is_under_way() {
            broken.push(format!("{id} is over and is not forgotten"));
        }
    }
    broken
}
