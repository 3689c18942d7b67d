//! Sessions. A session begins with a passkey, or with the password and the second factor if there is one. It ends on
//! sign-out, on a password change or when it expires.

use std::sync::Arc;

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{BeginSession, EndSessions};
use crate::identity::accounts::{Proof, Session, known_devices, passkeys, second_factor};
use crate::identity::openid::grants;
use crate::ids::{SessionId, UserId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{Added, limits, rules_version};

pub(crate) fn begin(state: &mut State, cx: &mut Context, c: &BeginSession) -> Result<SessionId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    if user.password_index != c.password_index {
        return Err(Conflict::PasswordChanged.into());
    }
    if state.accounts.sessions.contains(&c.id) {
        return Err(Conflict::SessionIdTaken.into());
    }
    if let Some(Proof::Passkey(assertion)) = &c.proof {
        passkeys::consume(state, cx, c.user, assertion)?;
    } else {
        let updated_factor = second_factor::check(state, c.user, c.proof)?;
        second_factor::consume(state, cx, c.user, updated_factor);
    }
    let session = Session::new(c.id, c.user, &c.device, cx.now_ms, limits::SESSION_MS);
    Ok(insert(state, cx, session))
}

impl Session {
    pub(super) fn new(id: SessionId, user: UserId, device: &str, now_ms: u64, lasts_ms: u64) -> Self {
        let device = device.chars().take(limits::NAME_CHARS_MAX).collect();
        Self { id, user, device, began_at_ms: now_ms, ends_at_ms: now_ms + lasts_ms, email: Added(None) }
    }
}

pub(super) fn insert(state: &mut State, cx: &mut Context, session: Session) -> SessionId {
    let Session { id, user, .. } = session;
    while state.sessions_of(user).count() >= limits::SESSIONS_PER_USER_MAX {
        let Some(oldest) = state.sessions_of(user).next().map(|session| session.id) else { break };
        remove(state, cx, oldest);
    }
    state.accounts.sessions.insert(&mut cx.journal, id, Arc::new(session));
    cx.changes.push(Change::SessionChanged(id));
    id
}

/// The user that the known devices with an account's address have.
fn devices_of(state: &State, user: UserId) -> Option<UserId> {
    let account = state.user(user).filter(|_| state.follows(rules_version::DEVICE_SIGN_OUTS))?;
    Some(known_devices::user_id(&account.email))
}

/// Ends one session or all of them. A session that is unknown or belongs to another user is rejected as not found.
pub(crate) fn end(state: &mut State, cx: &mut Context, c: &EndSessions) -> Result<(), Rejection> {
    match c.id {
        Some(id) => {
            state
                .accounts
                .sessions
                .get(&id)
                .filter(|s| s.user == c.user || Some(s.user) == devices_of(state, c.user))
                .ok_or(Rejection::NotFound(Resource::Session))?;
            remove(state, cx, id);
        }
        None => end_all(state, cx, c.user, c.except),
    }
    Ok(())
}

/// An account's sessions include the devices that are known by its address.
pub(crate) fn end_all(state: &mut State, cx: &mut Context, user: UserId, except: Option<SessionId>) {
    let all = [user].into_iter().chain(devices_of(state, user)).flat_map(|user| state.sessions_of(user));
    let sessions: Vec<SessionId> = all.map(|s| s.id).filter(|id| Some(*id) != except).collect();
    for id in sessions {
        remove(state, cx, id);
    }
}

fn remove(state: &mut State, cx: &mut Context, id: SessionId) {
    if state.accounts.sessions.remove(&mut cx.journal, id).is_some() {
        grants::end_all(state, cx, id);
        cx.changes.push(Change::SessionChanged(id));
    }
}

/// Removes expired sessions, a bounded number per call.
pub(crate) fn purge_expired(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let expired = state
            .accounts
            .sessions
            .index()
            .by_expiry
            .first()
            .and_then(|(&(at_ms, id), ())| (at_ms <= cx.now_ms).then_some(id));
        let Some(id) = expired else { return };
        remove(state, cx, id);
    }
}

pub(crate) type Sessions = Table<Session, SessionIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SessionIndex {
    by_user: ChunkMap<(UserId, SessionId), ()>,
    /// Keyed by expiry time, in ms.
    by_expiry: ChunkMap<(u64, SessionId), ()>,
}

impl Index<Session> for SessionIndex {
    type Entry = (UserId, u64, SessionId);

    fn entry(id: SessionId, session: &Arc<Session>) -> Self::Entry {
        (session.user, session.ends_at_ms, id)
    }

    fn set(&mut self, &(user, ends_at_ms, id): &Self::Entry, is_present: bool) {
        self.by_user.set((user, id), (), is_present);
        self.by_expiry.set((ends_at_ms, id), (), is_present);
    }
}

impl State {
    /// The session may have expired without having been purged yet, so check `ends_at_ms`.
    pub fn session(&self, id: SessionId) -> Option<&Arc<Session>> {
        self.accounts.sessions.get(&id)
    }

    /// The sessions of a user, oldest first.
    pub fn sessions_of(&self, user: UserId) -> impl DoubleEndedIterator<Item = &Arc<Session>> {
        let range = (user, SessionId(0))..=(user, SessionId(u128::MAX));
        self.accounts.sessions.index().by_user.range(range).filter_map(|((_, id), ())| self.accounts.sessions.get(id))
    }
}
