//! API keys, with which clients and staff act for an organization. Only a hash of the secret is stored; `api` generates
//! and verifies the secret itself.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{CreateApiKey, RevokeApiKey, text};
use crate::identity::given_access::{AccessId, Maker};
use crate::ids::{KeyId, OrganizationId, UserId};
use crate::limits;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::quota::QuotaCounter;
use crate::store::table::{Index, Table, owner};

/// A permission of an API key, a role or a client. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Scope {
    /// Read the data that staff see.
    Read,
    /// Change venues, plans, events, showtimes, blocks and the organization's branding.
    Catalogue,
    /// Act on holds and orders, sell at the box office.
    Sell,
    /// Create and revoke API keys.
    Keys,
    /// See and change the cluster itself.
    Cluster,
    /// Scan tickets at a door, and see the attendance.
    Scan,
    /// Invite and remove members, and change their roles.
    Members,
    /// Read the audit log.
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

    pub fn name(self) -> &'static str {
        Self::NAMES.iter().find(|(scope, _)| *scope == self).map_or("", |(_, name)| name)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ApiKey {
    pub id: KeyId,
    pub organization: OrganizationId,
    pub name: Box<str>,
    pub scopes: Vec<Scope>,
    /// The SHA-256 of the key's secret.
    pub hash: [u8; 32],
    /// `None` if the key never expires.
    pub expires_at_ms: Option<u64>,
    pub created_at_ms: u64,
    /// When the key was last used, accurate to an hour ([`crate::limits::KEY_USAGE_INTERVAL_MS`]).
    pub used_at_ms: Option<u64>,
    pub maker: Maker,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct ApiKeys {
    all: Table<ApiKey, KeyIndex>,
}

owner!(ApiKeys { all: ApiKey });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct KeyIndex {
    pub(crate) quota: QuotaCounter,
    by_hash: ChunkMap<[u8; 32], KeyId>,
}

impl Index<ApiKey> for KeyIndex {
    type Entry = (OrganizationId, [u8; 32], KeyId);

    fn entry(id: KeyId, key: &Arc<ApiKey>) -> Self::Entry {
        (key.organization, key.hash, id)
    }

    fn set(&mut self, &(organization, hash, id): &Self::Entry, is_present: bool) {
        self.quota.adjust(organization, is_present);
        self.by_hash.set(hash, id, is_present);
    }
}

impl State {
    pub fn api_key_by_hash(&self, hash: &[u8; 32]) -> Option<&Arc<ApiKey>> {
        self.api_keys.all.index().by_hash.get(hash).and_then(|id| self.api_keys.all.get(id))
    }

    pub fn api_key(&self, id: KeyId) -> Option<&Arc<ApiKey>> {
        self.api_keys.all.get(&id)
    }

    /// The API keys of an organization, oldest first. Scans the keys of all organizations.
    pub fn api_keys(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<ApiKey>> {
        self.api_keys.all.iter().map(|(_, k)| k).filter(move |k| k.organization == organization)
    }
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateApiKey) -> Result<KeyId, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::name("name", &c.name)?;
    if c.scopes.is_empty() {
        return Err(Violation::NoScopes.into());
    }
    if state.api_keys.all.contains(&c.id) || state.api_key_by_hash(&c.hash).is_some() {
        return Err(Conflict::ApiKeyIdTaken.into());
    }
    state.api_keys.all.index().quota.check_room::<ApiKey>(c.organization, 1)?;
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
        maker: state.maker_of_new(AccessId::ApiKey(c.id), c.organization, cx.actor)?,
    };
    state.api_keys.all.insert(&mut cx.journal, c.id, Arc::new(key));
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(c.id)
}

pub(crate) fn revoke(state: &mut State, cx: &mut Context, c: &RevokeApiKey) -> Result<KeyId, Rejection> {
    let key = state.api_keys.all.get(&c.id).filter(|k| k.organization == c.organization);
    key.ok_or(Rejection::NotFound(Resource::ApiKey))?;
    state.api_keys.all.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(c.id)
}

pub(super) fn set_maker(state: &mut State, cx: &mut Context, id: KeyId, maker: UserId) {
    state.api_keys.all.update(&mut cx.journal, id, |key| *key.maker = Some(maker));
}

/// Sets `used_at_ms` of each key to now. A key that was marked within the last hour is skipped, since several nodes may
/// report the same key.
pub(crate) fn mark_used(state: &mut State, cx: &mut Context, keys: &[KeyId]) {
    for id in keys {
        if state.api_keys.all.get(id).is_some_and(|key| key.should_record_use(cx.now_ms)) {
            state.api_keys.all.update(&mut cx.journal, *id, |key| key.used_at_ms = Some(cx.now_ms));
        }
    }
}

impl ApiKey {
    /// Whether `used_at_ms` is stale enough for a use at `now_ms` to be recorded.
    pub fn should_record_use(&self, now_ms: u64) -> bool {
        // The last use lies in the future if cluster time has been set back.
        self.used_at_ms.is_none_or(|used_at_ms| used_at_ms.abs_diff(now_ms) >= limits::KEY_USAGE_INTERVAL_MS)
    }
}
