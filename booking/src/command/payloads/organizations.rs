//! Commands about organizations, their keys and their sites.

use serde::{Deserialize, Serialize};

use crate::identity::api_keys::Scope;
use crate::identity::brand::Brand;
use crate::ids::{KeyId, OrganizationId};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotateTicketKey {
    /// The caller's organization.
    pub organization: OrganizationId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOrganization {
    pub id: OrganizationId,
    pub name: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateOrganization {
    /// The caller's organization.
    pub id: OrganizationId,
    /// The version that the update is based on.
    pub expected: u64,
    pub name: Box<str>,
    /// Replaces the current branding entirely.
    pub brand: Brand,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateApiKey {
    pub id: KeyId,
    pub organization: OrganizationId,
    pub name: Box<str>,
    pub scopes: Vec<Scope>,
    /// The SHA-256 of the key's secret.
    pub hash: [u8; 32],
    /// `None` if the key never expires.
    pub expires_at_ms: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokeApiKey {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub id: KeyId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetSites {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// In the form that browsers send in the `Origin` header.
    pub origins: Box<[Box<str>]>,
}
