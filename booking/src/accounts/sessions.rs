//! Sessions: begun with a password and the second factor if there is one, or with a passkey; ended by the user, by a new password, by time.

use std::sync::Arc;

use crate::accounts::{Proof, Session, factor, passkeys};
use crate::change::Change;
use crate::command::{BeginSession, EndSessions};
use crate::ids::{SessionId, UserId};
use crate::issuer::grants;
use crate::limits;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

pub(crate) fn begin(state: &mut State, cx: &mut Context, c: &BeginSession) -> Result<SessionId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if user.password_at != c.password_at {
        return Err(Conflict::PasswordChanged.into());
    }
    if state.accounts.sessions.contains(&c.id) {
        return Err(Conflict::SessionIdTaken.into());
    }
    if let Some(Proof::Passkey(signed)) = &c.proof {
        passkeys::take(state, cx, c.user, signed)?;
    } else {
        let proved = factor::check(state, c.user, c.proof)?;
        factor::take(state, cx, c.user, proved);
    }
    while state.sessions_of(c.user).count() >= limits::SESSIONS_PER_USER_MAX {
        let Some(oldest) = state.sessions_of(c.user).next().map(|session| session.id) else { break };
        take_out(state, cx, oldest);
    }
    let session = Session {
        id: c.id,
        user: c.user,
        device: c.device.chars().take(limits::NAME_CHARS_MAX).collect(),
        began_at_ms: cx.now_ms,
        ends_at_ms: cx.now_ms + limits::SESSION_MS,
    };
    state.accounts.sessions.insert(&mut cx.journal, c.id, Arc::new(session));
    cx.changes.push(Change::SessionChanged(c.id));
    Ok(c.id)
}

/// Ends one or all; one that is not there is ended already, unless it is somebody else's.
pub(crate) fn end(state: &mut State, cx: &mut Context, c: &EndSessions) -> Result<(), Rejection> {
    match c.id {
        Some(id) => {
            state.accounts.sessions.get(&id).filter(|s| s.user == c.user).ok_or(Rejection::NotFound(Thing::Session))?;
            take_out(state, cx, id);
        }
        None => end_all(state, cx, c.user, c.but),
    }
    Ok(())
}

/// Ends all sessions of a user but one.
pub(crate) fn end_all(state: &mut State, cx: &mut Context, user: UserId, but: Option<SessionId>) {
    let sessions: Vec<SessionId> = state.sessions_of(user).map(|s| s.id).filter(|id| Some(*id) != but).collect();
    for id in sessions {
        take_out(state, cx, id);
    }
}

fn take_out(state: &mut State, cx: &mut Context, id: SessionId) {
    if state.accounts.sessions.remove(&mut cx.journal, id).is_some() {
        grants::end_all(state, cx, id);
        cx.changes.push(Change::SessionChanged(id));
    }
}

/// Forgets sessions that have ended, a bounded number at a time.
pub(crate) fn forget_ended(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let ended = state
            .accounts
            .sessions
            .index()
            .ends
            .first()
            .and_then(|(&(at_ms, id), ())| (at_ms <= cx.now_ms).then_some(id));
        let Some(id) = ended else { return };
        take_out(state, cx, id);
    }
}

/// All sessions.
pub(crate) type Sessions = Table<Session, SessionIndex>;

/// What sessions are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SessionIndex {
    by_user: ChunkMap<(UserId, SessionId), ()>,
    /// By when they end, in ms.
    ends: ChunkMap<(u64, SessionId), ()>,
}

impl Index<Session> for SessionIndex {
    type Entry = (UserId, u64, SessionId);

    fn entry(id: SessionId, session: &Arc<Session>) -> Self::Entry {
        (session.user, session.ends_at_ms, id)
    }

    fn set(&mut self, &(user, ends_at_ms, id): &Self::Entry, is_there: bool) {
        self.by_user.set((user, id), (), is_there);
        self.ends.set((ends_at_ms, id), (), is_there);
    }
}

/// Reading.
impl State {
    /// A session; one that has ended may still be known: compare its end.
    pub fn session(&self, id: SessionId) -> Option<&Arc<Session>> {
        self.accounts.sessions.get(&id)
    }

    /// The sessions of a user, the oldest first.
    pub fn sessions_of(&self, user: UserId) -> impl DoubleEndedIterator<Item = &Arc<Session>> {
        let range = (user, SessionId(0))..=(user, SessionId(u128::MAX));
        self.accounts.sessions.index().by_user.range(range).filter_map(|((_, id), ())| self.accounts.sessions.get(id))
    }
}
