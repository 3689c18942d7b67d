//! User accounts: users, their roles in organizations, their sessions, and the links that verify an e-mail address.
//!
//! Sign-up and password reset are the same flow: a link is sent to the address, and following it sets a password. So
//! nobody can claim an address without access to its mailbox, and no response reveals who has an account. Plain-text
//! passwords, session tokens and link tokens never reach this crate; `api` handles them.

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Rejection, Violation};
use crate::command::text;
use crate::identity::given_access::Maker;
use crate::ids::{LinkId, OrganizationId, SessionId, UserId};
use crate::store::table::owner;
use crate::{Added, limits};

pub mod known_devices;
pub(crate) mod links;
pub(crate) mod passkeys;
pub(crate) mod rewinding;
mod roles;
pub(crate) mod second_factor;
pub(crate) mod sessions;
pub(crate) mod staff;
pub(crate) mod users;

pub use links::invited_as;
pub use passkeys::{Passkey, PasskeyAssertion};
pub use roles::{OPERATOR_SCOPES, Role};
pub use second_factor::{Proof, SecondFactor};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct User {
    pub id: UserId,
    /// The verified e-mail address, as the user typed it. Unique, ignoring case.
    pub email: Box<str>,
    pub name: Box<str>,
    /// The password hash as a PHC string, which includes the algorithm and its parameters.
    pub password: Box<str>,
    /// The log index at which the password was last changed.
    pub password_index: u64,
    /// The user's role in each organization, sorted by organization id.
    pub roles: Vec<(OrganizationId, Role)>,
    /// Operators administer the cluster: they have [`OPERATOR_SCOPES`] in addition to the scopes of their roles.
    pub is_operator: bool,
    pub second_factor: Option<Box<SecondFactor>>,
    pub passkeys: Vec<Passkey>,
    pub created_at_ms: u64,
    /// The log index of the last change. Updates pass it as `expected`.
    pub version: u64,
}

impl User {
    /// The user's role in an organization; `None` if the user is not a member.
    pub fn role(&self, organization: OrganizationId) -> Option<Role> {
        self.roles.iter().find(|(employer, _)| *employer == organization).map(|(_, role)| *role)
    }

    /// Whether this is the user's e-mail address, ignoring case.
    pub fn has_email(&self, email: &str) -> bool {
        text::is_same_address(&self.email, email)
    }
}

/// A user's sign-in on one device.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Session {
    pub id: SessionId,
    pub user: UserId,
    /// A description of the device, supplied by the client and cut to [`limits::NAME_CHARS_MAX`] characters.
    pub device: Box<str>,
    pub began_at_ms: u64,
    /// The absolute expiry time; activity does not extend it.
    pub ends_at_ms: u64,
    /// Present on a known device, which has proved this address without an account.
    pub email: Added<Box<str>, 12>,
}

/// What following a link does. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum LinkPurpose {
    /// Creates an account, or resets the password of the existing one.
    Account,
    /// Adds the user to the organization, creating an account if necessary.
    Invitation(OrganizationId, Role),
    /// Changes this user's e-mail address to the address that the link was sent to.
    Address(UserId),
    /// Makes a device known.
    SignIn,
}

/// A single-use link that was sent to an e-mail address.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Link {
    pub id: LinkId,
    /// The address that following the link verifies.
    pub email: Box<str>,
    pub purpose: LinkPurpose,
    pub sent_at_ms: u64,
    /// When the link expires.
    pub ends_at_ms: u64,
    /// Present if the link is an invitation that also makes its recipient an operator.
    pub as_operator: Added<(), 9>,
    /// Only an invitation has a maker.
    pub maker: Maker,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Accounts {
    users: users::Users,
    sessions: sessions::Sessions,
    links: links::Links,
}

owner!(Accounts { users: User, sessions: Session, links: Link });

/// Checks that an e-mail address looks plausible. The check is loose, because the address has to be verified anyway.
pub(crate) fn check_email(field: &str, email: &str) -> Result<(), Rejection> {
    text::at_most(field, email, limits::NAME_CHARS_MAX)?;
    let plain = !email.chars().any(|c| c.is_whitespace() || c.is_control() || matches!(c, '<' | '>' | ',' | ';' | '"'));
    let parts = email.rsplit_once('@').is_some_and(|(local, domain)| !local.is_empty() && domain.len() > 2);
    if plain && parts { Ok(()) } else { Err(Violation::NotAnEmailAddress { member: field.into() }.into()) }
}
