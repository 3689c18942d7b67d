//! Invariants of accounts: users stay within their limits, and every role and session refers to an existing record.

use crate::identity::accounts::{Session, User};
use crate::limits;
use crate::state::State;
use crate::store::table::Stored;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, user) in User::scan(state) {
        if state.user_by_address(&user.email).map(|found| found.id) != Some(id) {
            broken.push(format!("{id} is not found by the address"));
        }
        if user.roles.len() > limits::ROLES_PER_USER_MAX || !user.roles.is_sorted_by(|(a, _), (b, _)| a < b) {
            broken.push(format!("the roles of {id} are too many, not in order, or twice for an organization"));
        }
        for (organization, _) in user.roles.iter().filter(|(employer, _)| state.organization(*employer).is_none()) {
            broken.push(format!("{id} is a member of {organization}, which is missing"));
        }
        let sessions = state.sessions_of(id).count();
        if sessions > limits::SESSIONS_PER_USER_MAX {
            broken.push(format!("{id} has {sessions} sessions"));
        }
    }
    for (id, _) in
        Session::scan(state).filter(|(_, session)| state.user(session.user).is_none() && session.email.is_none())
    {
        broken.push(format!("{id} is nobody's"));
    }
    broken
}
