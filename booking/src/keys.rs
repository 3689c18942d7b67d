//! API keys: what a program or a member of staff shows to act for an organization. Only a hash is kept.
//! Deliberately not here: the secret itself, which `api` makes and compares.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Change;
use crate::command::{CreateApiKey, RevokeApiKey};
use crate::ids::{KeyId, OrganizationId};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::census::Census;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

/// What an API key may do. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Scope {
    /// Read what staff see.
    Read,
    /// Change venues, plans, events, showtimes, blocks, and how the organization looks.
    Catalogue,
    /// Act on holds and orders, sell at the box office.
    Sell,
    /// Make and end API keys.
    Keys,
    /// See and change the cluster itself.
    Cluster,
    /// Scan tickets at a door, and see how many came.
    Scan,
    /// Invite members, change what they are, remove them.
    Members,
    /// Read who did what.
    Audit,
}

impl Scope {
    /// All scopes with their names in the API.
    pub const NAMES: [(Self, &'static str); 8] = [
        (Self::Read, "read"),
        (Self::Catalogue, "catalogue"),
        (Self::Sell, "sell"),
        (Self::Keys, "keys"),
        (Self::Cluster, "cluster"),
        (Self::Scan, "scan"),
        (Self::Members, "members"),
        (Self::Audit, "audit"),
    ];

    /// What it is called in the API.
    pub fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(scope, _)| *scope == self).map_or("", |(_, name)| name)
    }
}

/// An API key.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ApiKey {
    /// Its id.
    pub id: KeyId,
    /// Whose it is.
    pub organization: OrganizationId,
    /// What people call it.
    pub name: Box<str>,
    /// What it may do.
    pub scopes: Vec<Scope>,
    /// SHA-256 of its secret text.
    pub hash: [u8; 32],
    /// Ends at, in ms.
    pub expires_at_ms: Option<u64>,
    /// Made at, in ms.
    pub created_at_ms: u64,
    /// Used last at, in ms: to the hour ([`crate::limits::KEY_USED_EACH_MS`]).
    pub used_at_ms: Option<u64>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct ApiKeys {
    all: Table<ApiKey, KeyIndex>,
}

owner!(ApiKeys { all: ApiKey });

/// What API keys are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct KeyIndex {
    pub(crate) census: Census,
    by_hash: ChunkMap<[u8; 32], KeyId>,
}

impl Index<ApiKey> for KeyIndex {
    type Entry = (OrganizationId, [u8; 32], KeyId);

    fn entry(id: KeyId, key: &Arc<ApiKey>) -> Self::Entry {
        (key.organization, key.hash, id)
    }

    fn set(&mut self, &(organization, hash, id): &Self::Entry, is_there: bool) {
        self.census.count(organization, is_there);
        self.by_hash.set(hash, id, is_there);
    }
}

/// Reading.
impl State {
    /// The API key whose secret has this SHA-256.
    pub fn api_key_by_hash(&self, hash: &[u8; 32]) -> Option<&Arc<ApiKey>> {
        self.api_keys.all.index().by_hash.get(hash).and_then(|id| self.api_keys.all.get(id))
    }

    /// An API key.
    pub fn api_key(&self, id: KeyId) -> Option<&Arc<ApiKey>> {
        self.api_keys.all.get(&id)
    }

    /// API keys of an organization.
    pub fn api_keys(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<ApiKey>> {
        self.api_keys.all.iter().map(|(_, k)| k).filter(move |k| k.organization == organization)
    }
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateApiKey) -> Result<KeyId, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    text::name("name", &c.name)?;
    if c.scopes.is_empty() {
        return Err(Violation::NoScopes.into());
    }
    if state.api_keys.all.contains(&c.id) || state.api_key_by_hash(&c.hash).is_some() {
        return Err(Conflict::ApiKeyIdTaken.into());
    }
    state.api_keys.all.index().census.room_for::<ApiKey>(c.organization, 1)?;
    let mut scopes = c.scopes.clone();
    scopes.sort_unstable();
    scopes.dedup();
    let key = ApiKey {
        id: c.id,
        organization: c.organization,
        name: c.name.clone(),
        scopes,
        hash: c.hash,
        expires_at_ms: c.expires_at_ms,
        created_at_ms: cx.now_ms,
        used_at_ms: None,
    };
    state.api_keys.all.insert(&mut cx.journal, c.id, Arc::new(key));
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(c.id)
}

pub(crate) fn revoke(state: &mut State, cx: &mut Context, c: &RevokeApiKey) -> Result<KeyId, Rejection> {
    let key = state.api_keys.all.get(&c.id).filter(|k| k.organization == c.organization);
    key.ok_or(Rejection::NotFound(Thing::ApiKey))?;
    state.api_keys.all.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(c.id)
}

/// Keeps that keys were used, to the hour: other nodes may have told already.
pub(crate) fn mark_used(state: &mut State, cx: &mut Context, keys: &[KeyId]) {
    for id in keys {
        if state.api_keys.all.get(id).is_some_and(|key| key.is_use_news(cx.now_ms)) {
            state.api_keys.all.update(&mut cx.journal, *id, |key| key.used_at_ms = Some(cx.now_ms));
        }
    }
}

impl ApiKey {
    /// Whether a use at a time, in ms, is worth telling.
    pub fn is_use_news(&self, now_ms: u64) -> bool {
        self.used_at_ms.is_none_or(|used_at_ms| used_at_ms.saturating_add(limits::KEY_USED_EACH_MS) <= now_ms)
    }
}
