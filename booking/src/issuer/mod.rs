//! What tokens for programs rest on: the keys that sign them, the programs that may ask for them (clients), and what
//! users let a program do (grants).
//!
//! A grant begins as a code, which is redeemed once, and lives as a row of refresh tokens, each good once: whoever shows
//! an old one shows that two have them, and the grant ends. It ends with the session in which it was given, too.
//! Deliberately not here: tokens, secrets, private keys in clear: `api` makes and checks all of them.
//!
//! | file | what |
//! |---|---|
//! | `signing` | the keys: published, signing, followed by another, forgotten |
//! | `clients` | programs that an organization registered |
//! | `grants` | codes and refreshing |

use serde::{Deserialize, Serialize};

use crate::ids::{ClientId, GrantId, OrganizationId, SessionId, SigningKeyId, UserId};
use crate::keys::Scope;
use crate::store::table::{Table, owner};

pub(crate) mod clients;
pub(crate) mod grants;
pub(crate) mod signing;

/// A key that tokens are signed with (RSA, exponent 65537).
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SigningKey {
    /// Its id, which tokens name.
    pub id: SigningKeyId,
    /// Its public part: the modulus, big-endian, without leading zeros.
    pub modulus: Box<[u8]>,
    /// Its private part, sealed so that only nodes can open it.
    pub sealed: Box<[u8]>,
    /// Made at, in ms; published from then on.
    pub made_at_ms: u64,
    /// Signs from, in ms, until the next key does.
    pub signs_from_ms: u64,
    /// Forgotten at, in ms, when all that it signed has ended; none while there is no next key.
    pub ends_at_ms: Option<u64>,
}

/// What an organization says of a program.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClientDetails {
    /// What people call it.
    pub name: Box<str>,
    /// To where users may be sent back, each exactly so.
    pub redirect_uris: Vec<Box<str>>,
    /// To where users may be sent when they have signed out, each exactly so.
    pub logout_uris: Vec<Box<str>>,
    /// What it may ask for: of users, or for itself if it has a secret.
    pub scopes: Vec<Scope>,
}

/// A program that users let act for them, or that acts for its organization.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Client {
    /// Its id.
    pub id: ClientId,
    /// Whose it is: its tokens are good there only.
    pub organization: OrganizationId,
    /// SHA-256 of its secret; none for a program that can keep none.
    pub secret: Option<[u8; 32]>,
    /// What its organization says of it.
    pub details: ClientDetails,
    /// Made at, in ms.
    pub created_at_ms: u64,
    /// Log index of the last change: the version that `expected` names.
    pub version: u64,
}

/// What a user lets a program know or do. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Granted {
    /// Who the user is: an id that stays the same.
    Identity,
    /// What the user is called.
    Profile,
    /// The user's address.
    Email,
    /// Act for the organization as the user may.
    Scope(Scope),
}

impl Granted {
    /// What it is called in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Identity => "openid",
            Self::Profile => "profile",
            Self::Email => "email",
            Self::Scope(scope) => scope.name(),
        }
    }

    /// What is called so.
    pub fn named(name: &str) -> Option<Self> {
        let plain = [Self::Identity, Self::Profile, Self::Email];
        let scopes = Scope::NAMES.iter().map(|(scope, _)| Self::Scope(*scope));
        plain.into_iter().chain(scopes).find(|granted| granted.name() == name)
    }
}

/// What whoever redeems a code must know.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CodeTerms {
    /// SHA-256 of the verifier (PKCE, S256).
    pub challenge: [u8; 32],
    /// SHA-256 of the redirect URI that the code was sent to.
    pub redirect: [u8; 32],
    /// What the program wants to find in the ID token.
    pub nonce: Option<Box<str>>,
}

/// How far a grant is.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Stage {
    /// A code is on its way to the program.
    Code {
        /// What it is redeemed by.
        terms: CodeTerms,
        /// Good until, in ms.
        until_ms: u64,
    },
    /// The program has tokens.
    Live {
        /// Number of the refresh token that is good now.
        generation: u32,
        /// Since when, in ms.
        at_ms: u64,
    },
}

/// What a user let a program do.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Grant {
    /// Its id.
    pub id: GrantId,
    /// The program.
    pub client: ClientId,
    /// Who.
    pub user: UserId,
    /// In which session: it ends with it.
    pub session: SessionId,
    /// What, in its order.
    pub granted: Vec<Granted>,
    /// How far it is.
    pub stage: Stage,
    /// Given at, in ms.
    pub given_at_ms: u64,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Issuer {
    signing_keys: Table<SigningKey>,
    clients: clients::Clients,
    grants: grants::Grants,
}

owner!(Issuer { signing_keys: SigningKey, clients: Client, grants: Grant });
