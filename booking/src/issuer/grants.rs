//! What users let programs do: given, redeemed, refreshed, ended. RFC 6749, RFC 7636, RFC 9700 section 4.14.

use std::sync::Arc;

use crate::change::Change;
use crate::command::{Authorize, EndGrant, RedeemCode, RefreshGrant};
use crate::ids::{ClientId, GrantId, SessionId};
use crate::issuer::{Grant, Granted, Stage};
use crate::limits;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::reply::GrantStatus;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

pub(crate) fn authorize(state: &mut State, cx: &mut Context, c: &Authorize) -> Result<GrantStatus, Rejection> {
    let client = state.issuer.clients.get(&c.client).ok_or(Rejection::NotFound(Thing::Client))?;
    let foreign = |granted: &&Granted| matches!(granted, Granted::Scope(s) if !client.details.scopes.contains(s));
    if let Some(granted) = c.granted.iter().find(foreign) {
        return Err(
            Violation::ScopeNotAllowed { client: client.details.name.clone(), scope: granted.name().into() }.into()
        );
    }
    let session = state.session(c.session).ok_or(Rejection::NotFound(Thing::Session))?;
    if session.ends_at_ms <= cx.now_ms {
        return Err(Rejection::NotFound(Thing::Session));
    }
    let user = session.user;
    if c.terms.nonce.as_ref().is_some_and(|nonce| nonce.len() > limits::NONCE_BYTES_MAX) {
        return Err(Violation::NonceTooLong { max: limits::NONCE_BYTES_MAX }.into());
    }
    if state.issuer.grants.contains(&c.id) {
        return Err(Conflict::GrantIdTaken.into());
    }
    while state.grants_of_session(c.session).count() >= limits::GRANTS_PER_SESSION_MAX {
        let Some(oldest) = state.grants_of_session(c.session).next().map(|grant| grant.id) else { break };
        take_out(state, cx, oldest);
    }
    let mut granted = c.granted.clone();
    granted.sort_unstable();
    granted.dedup();
    let begun = Stage::Code { terms: c.terms.clone(), until_ms: cx.now_ms + limits::CODE_MS };
    let grant =
        Grant { id: c.id, client: c.client, user, session: c.session, granted, stage: begun, given_at_ms: cx.now_ms };
    state.issuer.grants.insert(&mut cx.journal, c.id, Arc::new(grant));
    cx.changes.push(Change::GrantChanged(c.id));
    Ok(GrantStatus::Live { id: c.id, generation: 0 })
}

/// A code is good once. Shown a second time, whoever has the tokens may be a thief: the grant ends.
pub(crate) fn redeem(state: &mut State, cx: &mut Context, c: &RedeemCode) -> Result<GrantStatus, Rejection> {
    let grant = find(state, c.id, c.client)?;
    match &grant.stage {
        Stage::Code { terms, until_ms } if *until_ms > cx.now_ms => {
            if terms.challenge != c.challenge || terms.redirect != c.redirect {
                return Err(Conflict::WrongVerifier.into());
            }
            Ok(go_on(state, cx, c.id, 0))
        }
        Stage::Code { .. } | Stage::Live { .. } => Ok(end_now(state, cx, c.id)),
    }
}

/// Each refresh token is good once; the last one before, for a while, gives the same again: its answer may have been lost.
pub(crate) fn refresh(state: &mut State, cx: &mut Context, c: &RefreshGrant) -> Result<GrantStatus, Rejection> {
    let Stage::Live { generation, at_ms } = find(state, c.id, c.client)?.stage else {
        return Err(Rejection::NotFound(Thing::Grant));
    };
    if c.generation == generation {
        let next = generation.checked_add(1).ok_or(Conflict::TooManyRefreshes)?;
        return Ok(go_on(state, cx, c.id, next));
    }
    if c.generation.checked_add(1) == Some(generation) && cx.now_ms <= at_ms + limits::REFRESH_REPEAT_MS {
        return Ok(GrantStatus::Live { id: c.id, generation });
    }
    Ok(end_now(state, cx, c.id))
}

fn go_on(state: &mut State, cx: &mut Context, id: GrantId, generation: u32) -> GrantStatus {
    let live = Stage::Live { generation, at_ms: cx.now_ms };
    state.issuer.grants.update(&mut cx.journal, id, |grant| grant.stage = live);
    cx.changes.push(Change::GrantChanged(id));
    GrantStatus::Live { id, generation }
}

fn end_now(state: &mut State, cx: &mut Context, id: GrantId) -> GrantStatus {
    take_out(state, cx, id);
    GrantStatus::Ended
}

/// Ends a grant, for its program or for its user. One that is not there has ended already.
pub(crate) fn end(state: &mut State, cx: &mut Context, c: &EndGrant) -> Result<(), Rejection> {
    let grant = state.issuer.grants.get(&c.id).filter(|grant| {
        c.client.is_none_or(|client| client == grant.client) && c.user.is_none_or(|user| user == grant.user)
    });
    grant.ok_or(Rejection::NotFound(Thing::Grant))?;
    take_out(state, cx, c.id);
    Ok(())
}

fn find(state: &State, id: GrantId, client: ClientId) -> Result<&Arc<Grant>, Rejection> {
    state.issuer.grants.get(&id).filter(|grant| grant.client == client).ok_or(Rejection::NotFound(Thing::Grant))
}

pub(crate) fn take_out(state: &mut State, cx: &mut Context, id: GrantId) {
    if state.issuer.grants.remove(&mut cx.journal, id).is_some() {
        cx.changes.push(Change::GrantChanged(id));
    }
}

/// Ends all that was granted in a session.
pub(crate) fn end_all(state: &mut State, cx: &mut Context, session: SessionId) {
    let grants: Vec<GrantId> = state.grants_of_session(session).map(|grant| grant.id).collect();
    for id in grants {
        take_out(state, cx, id);
    }
}

/// All grants.
pub(crate) type Grants = Table<Grant, GrantIndex>;

/// What grants are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct GrantIndex {
    by_session: ChunkMap<(SessionId, GrantId), ()>,
    by_client: ChunkMap<(ClientId, GrantId), ()>,
}

impl Index<Grant> for GrantIndex {
    type Entry = (SessionId, ClientId, GrantId);

    fn entry(id: GrantId, grant: &Arc<Grant>) -> Self::Entry {
        (grant.session, grant.client, id)
    }

    fn set(&mut self, &(session, client, id): &Self::Entry, is_there: bool) {
        self.by_session.set((session, id), (), is_there);
        self.by_client.set((client, id), (), is_there);
    }
}

/// Reading.
impl State {
    /// A grant.
    pub fn grant(&self, id: GrantId) -> Option<&Arc<Grant>> {
        self.issuer.grants.get(&id)
    }

    /// What was granted in a session, the oldest first.
    pub fn grants_of_session(&self, session: SessionId) -> impl DoubleEndedIterator<Item = &Arc<Grant>> {
        let range = (session, GrantId(0))..=(session, GrantId(u128::MAX));
        self.issuer.grants.index().by_session.range(range).filter_map(|((_, id), ())| self.issuer.grants.get(id))
    }

    pub(crate) fn grants_of_client(&self, client: ClientId) -> impl DoubleEndedIterator<Item = &Arc<Grant>> {
        let range = (client, GrantId(0))..=(client, GrantId(u128::MAX));
        self.issuer.grants.index().by_client.range(range).filter_map(|((_, id), ())| self.issuer.grants.get(id))
    }
}
