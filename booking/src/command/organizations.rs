//! Commands about organizations, their keys and their sites.

use serde::{Deserialize, Serialize};

use crate::ids::{KeyId, OrganizationId};
use crate::keys::Scope;
use crate::organizations::Brand;

/// See [`super::Command::RotateTicketKey`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotateTicketKey {
    /// The caller's organization.
    pub organization: OrganizationId,
}

/// See [`super::Command::CreateOrganization`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOrganization {
    /// Id to give it.
    pub id: OrganizationId,
    /// Its name.
    pub name: Box<str>,
}

/// See [`super::Command::UpdateOrganization`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateOrganization {
    /// Which: the caller's own.
    pub id: OrganizationId,
    /// The version that the caller changed.
    pub expected: u64,
    /// Its name.
    pub name: Box<str>,
    /// All of how it looks.
    pub brand: Brand,
}

/// See [`super::Command::CreateApiKey`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateApiKey {
    /// Id to give it.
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
}

/// See [`super::Command::RevokeApiKey`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokeApiKey {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Which.
    pub id: KeyId,
}

/// See [`super::Command::SetSites`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetSites {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// As browsers send them in `Origin`.
    pub origins: Box<[Box<str>]>,
}
