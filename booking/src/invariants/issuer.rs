//! Signing keys, clients, grants: nothing outlives what it rests on.

use crate::limits;
use crate::state::State;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    let lasting = state.signing_keys().filter(|key| key.ends_at_ms.is_none()).count();
    let keys = state.issuer.signing_keys.len();
    if keys > limits::SIGNING_KEYS_MAX || (keys > 0 && lasting != 1) {
        broken.push(format!("{keys} signing keys, {lasting} of them without an end"));
    }
    for (id, _) in
        state.issuer.clients.iter().filter(|(_, client)| !state.tenants.organizations.contains(&client.organization))
    {
        broken.push(format!("{id} is nobody's"));
    }
    for (id, grant) in state.issuer.grants.iter() {
        let session = state.accounts.sessions.get(&grant.session);
        if !state.issuer.clients.contains(&grant.client) || session.map(|s| s.user) != Some(grant.user) {
            broken.push(format!("{id} outlives its session or client"));
        }
        if state.grants_of_session(grant.session).count() > limits::GRANTS_PER_SESSION_MAX {
            broken.push(format!("{} has too many grants", grant.session));
        }
    }
    broken
}
