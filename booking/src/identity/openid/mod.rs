//! The state behind the OAuth and `OpenID` Connect issuer: signing keys, clients and grants.
//!
//! A grant starts as an authorization code, which is redeemed once, and continues as a chain of single-use refresh
//! tokens. Reuse of an old token means that two parties have it, and ends the grant. A grant also ends with the session
//! in which it was given. Tokens, secrets and unsealed private keys never reach this crate; `api` creates and verifies
//! them.
//!
//! - `signing`: publishing, rotating and removing signing keys.
//! - `clients`: the clients that organizations have registered.
//! - `grants`: authorization codes and refresh tokens.

use serde::{Deserialize, Serialize};

use crate::identity::api_keys::Scope;
use crate::identity::given_access::Maker;
use crate::ids::{ClientId, GrantId, OrganizationId, SessionId, SigningKeyId, UserId};
use crate::store::table::{Table, owner};

pub mod clients;
pub(crate) mod grants;
pub(crate) mod signing;

/// A key that tokens are signed with (RSA, exponent 65537).
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SigningKey {
    /// Tokens name this id in their `kid` header.
    pub id: SigningKeyId,
    /// The public modulus, big-endian, without leading zeros.
    pub modulus: Box<[u8]>,
    /// The private key, sealed so that only nodes can open it.
    pub sealed: Box<[u8]>,
    /// The key is published from this time on.
    pub created_at_ms: u64,
    /// The key signs from this time until the next key takes over.
    pub signs_from_ms: u64,
    /// When the key is removed, which is after its last token has expired; `None` until there is a next key.
    pub ends_at_ms: Option<u64>,
}

/// The fields of a client that staff edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClientDetails {
    pub name: Box<str>,
    /// The allowed redirect URIs. They must match exactly.
    pub redirect_uris: Vec<Box<str>>,
    /// The allowed redirect URIs after sign-out. They must match exactly.
    pub logout_uris: Vec<Box<str>>,
    /// The scopes that the client may request from users or, if it has a secret, for itself.
    pub scopes: Vec<Scope>,
}

/// An OAuth client, which acts for users or for its organization.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Client {
    pub id: ClientId,
    /// The client's tokens are valid only for this organization.
    pub organization: OrganizationId,
    /// The SHA-256 of the client secret; `None` for a public client.
    pub secret: Option<[u8; 32]>,
    pub details: ClientDetails,
    pub created_at_ms: u64,
    /// The log index of the last change. Updates pass it as `expected`.
    pub version: u64,
    pub maker: Maker,
}

/// A permission that a user grants to a client. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Permission {
    /// Read the user's stable id.
    Identity,
    /// Read the user's name.
    Profile,
    /// Read the user's e-mail address.
    Email,
    /// Act for the organization with this scope, provided that the user has the scope too.
    Scope(Scope),
}

impl Permission {
    /// The OAuth scope name.
    pub fn name(self) -> &'static str {
        match self {
            Self::Identity => "openid",
            Self::Profile => "profile",
            Self::Email => "email",
            Self::Scope(scope) => scope.name(),
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        let plain = [Self::Identity, Self::Profile, Self::Email];
        let scopes = Scope::NAMES.iter().map(|(scope, _)| Self::Scope(*scope));
        plain.into_iter().chain(scopes).find(|permission| permission.name() == name)
    }
}

/// The values that an authorization code is bound to.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CodeTerms {
    /// SHA-256 of the verifier (PKCE, S256).
    pub challenge: [u8; 32],
    /// SHA-256 of the redirect URI that the code was sent to.
    pub redirect: [u8; 32],
    /// The nonce that the client expects in the ID token.
    pub nonce: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Stage {
    /// An authorization code has been issued but not redeemed yet.
    Code {
        terms: CodeTerms,
        /// When the code expires.
        until_ms: u64,
    },
    /// The client has tokens.
    Live {
        /// The generation number of the current refresh token.
        generation: u32,
        /// When the current refresh token was issued.
        at_ms: u64,
    },
}

/// A user's authorization of a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Grant {
    pub id: GrantId,
    pub client: ClientId,
    pub user: UserId,
    /// The session in which the grant was given. The grant ends when the session does.
    pub session: SessionId,
    /// Sorted, without duplicates.
    pub permissions: Vec<Permission>,
    pub stage: Stage,
    pub given_at_ms: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Issuer {
    signing_keys: Table<SigningKey>,
    clients: clients::Clients,
    grants: grants::Grants,
}

owner!(Issuer { signing_keys: SigningKey, clients: Client, grants: Grant });
