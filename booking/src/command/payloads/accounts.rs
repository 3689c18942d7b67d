//! Payloads of the commands about users, members and sessions. They are stored in the log, so append-only.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::identity::accounts::known_devices::SignInMessage;
use crate::identity::accounts::{Proof, Role};
use crate::identity::audit::Action;
use crate::identity::given_access::AccessId;
use crate::ids::{LinkId, OrganizationId, PasskeyId, SessionId, UserId};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskLink {
    /// The id for the new link.
    pub id: LinkId,
    pub email: Box<str>,
    /// The user who wants to change to this address; `None` for a sign-up or password reset.
    pub user: Option<UserId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invite {
    /// The id for the new link.
    pub id: LinkId,
    /// The caller's organization.
    pub organization: OrganizationId,
    pub email: Box<str>,
    pub role: Role,
    /// Present if whoever accepts the invitation also becomes an operator.
    pub as_operator: Added<(), 9>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokeInvitation {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub id: LinkId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowLink {
    pub link: LinkId,
    /// The id for the new user, if the link creates one.
    pub user: UserId,
    /// The display name. Required for a new user.
    pub name: Option<Box<str>>,
    /// The hash of the password to set. Required for a new user and for a password reset.
    pub password: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginSession {
    /// The id for the new session.
    pub id: SessionId,
    /// The user, whose password or passkey the proposing node has verified.
    pub user: UserId,
    /// The user's `password_index` at the time of verification. The command is rejected if the password has changed
    /// since.
    pub password_index: u64,
    /// A description of the device, supplied by the client.
    pub device: Box<str>,
    /// A passkey assertion, or the second factor. Required if the user has a second factor.
    pub proof: Option<Proof>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndSessions {
    pub user: UserId,
    /// The session to end; all of them if `None`.
    pub id: Option<SessionId>,
    /// The session to keep when all are ended.
    pub except: Option<SessionId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPassword {
    pub user: UserId,
    /// The user's `password_index` when the old password was verified. The command is rejected if it has changed since.
    pub password_index: u64,
    /// The hash of the new password.
    pub password: Box<str>,
    /// Whether this only upgrades the hash of the same password. No e-mail is sent then, and no session ends.
    pub is_rehash: bool,
    /// The session to keep; all others end.
    pub session: Option<SessionId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateUser {
    pub user: UserId,
    /// The version that the update is based on. The command is rejected if the user has changed since.
    pub expected: u64,
    pub name: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteUser {
    pub user: UserId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetRole {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// An existing member.
    pub user: UserId,
    /// The new role; `None` removes the member.
    pub role: Option<Role>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetOperator {
    pub user: UserId,
    pub is_operator: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetSecondFactor {
    pub user: UserId,
    /// A random value from which the TOTP secret and the recovery codes are derived.
    pub seed: u128,
    /// The time step of the code that the user entered to confirm the set-up.
    pub step: u64,
    /// The session to keep; all others end.
    pub session: SessionId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveSecondFactor {
    pub user: UserId,
    /// The user's proof of the second factor; `None` if an operator removes it.
    pub proof: Option<Proof>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddPasskey {
    pub id: PasskeyId,
    pub user: UserId,
    /// The credential id that the authenticator assigned.
    pub credential: Box<[u8]>,
    /// The public key (DER, `SubjectPublicKeyInfo`).
    pub key: Box<[u8]>,
    /// The signature algorithm, as a COSE identifier.
    pub algorithm: i16,
    /// A label chosen by the user.
    pub name: Box<str>,
    /// The authenticator's signature counter.
    pub sign_count: u32,
    /// Proof of the second factor, if the user has one.
    pub proof: Option<Proof>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovePasskey {
    pub user: UserId,
    pub id: PasskeyId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferOwnership {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The current owner, who becomes staff.
    pub from: UserId,
    /// The member who becomes owner.
    pub to: UserId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportAction {
    pub action: Action,
    /// The id of the affected object.
    pub object: Box<str>,
    /// The affected account; `None` for an action on the cluster.
    pub user: Option<UserId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskSignInLink {
    pub email: Box<str>,
    /// It has the id for the new link.
    pub message: SignInMessage,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowSignInLink {
    pub link: LinkId,
    /// The id for the new session.
    pub session: SessionId,
    /// A description of the device, supplied by the client.
    pub device: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeOverAccess {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The new maker.
    pub owner: UserId,
    pub ids: Vec<AccessId>,
}
