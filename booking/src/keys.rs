//! API keys: what a program or a member of staff shows to act for an organization. Only a hash is kept.
//! Deliberately not here: the secret itself, which `api` makes and compares; making and ending one (`organizations`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::census::Census;
use crate::chunks::ChunkMap;
use crate::ids::{KeyId, OrganizationId};
use crate::state::State;
use crate::table::{Index, Table};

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

/// All API keys.
pub(crate) type ApiKeys = Table<ApiKey, KeyIndex>;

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
        self.tenants.api_keys.index().by_hash.get(hash).and_then(|id| self.tenants.api_keys.get(id))
    }

    /// An API key.
    pub fn api_key(&self, id: KeyId) -> Option<&Arc<ApiKey>> {
        self.tenants.api_keys.get(&id)
    }

    /// API keys of an organization.
    pub fn api_keys(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<ApiKey>> {
        self.tenants.api_keys.iter().map(|(_, k)| k).filter(move |k| k.organization == organization)
    }
}
