//! Letters: each goes somewhere, and whoever is to be told that a sale opens is not forgotten.

use crate::alerts;
use crate::letters::Mail;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, _) in Mail::scan(state).filter(|(_, mail)| mail.to.is_empty()) {
        broken.push(format!("{id} goes nowhere"));
    }
    if !state.alerts.agree(|showtime| alerts::due_ms(state, showtime)) {
        broken.push("who is told when a sale opens is not known by time".to_owned());
    }
    broken
}
