//! Passkeys (`WebAuthn`), which replace both the password and the second factor. Each signature is accepted only once
//! across all nodes. `api` issues the challenges and verifies the signatures.

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{AddPasskey, RemovePasskey, text};
use crate::identity::accounts::{second_factor, users};
use crate::ids::{PasskeyId, UserId};
use crate::limits;
use crate::messages::{self, MessageKind};
use crate::state::{Context, State};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Passkey {
    pub id: PasskeyId,
    /// The credential id that the authenticator assigned.
    pub credential: Box<[u8]>,
    /// The public key (DER, `SubjectPublicKeyInfo`).
    pub key: Box<[u8]>,
    /// The signature algorithm, as a COSE identifier (IANA).
    pub algorithm: i16,
    /// A label chosen by the user.
    pub name: Box<str>,
    pub added_at_ms: u64,
    /// The issue time of the last challenge that was accepted. That challenge and older ones are rejected.
    pub used_at_ms: Option<u64>,
    /// The authenticator's signature counter; 0 if it has none.
    pub sign_count: u32,
}

/// A passkey's signature over a challenge. The proposing node has already verified it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PasskeyAssertion {
    pub passkey: PasskeyId,
    /// Must be later than the passkey's `used_at_ms`, so that the assertion cannot be used twice.
    pub challenge_issued_at_ms: u64,
    /// The authenticator's signature counter; 0 if the authenticator has no counter.
    pub sign_count: u32,
}

impl Passkey {
    /// Whether the assertion is fresh: its challenge is newer than the last accepted one, and its counter does not
    /// point to a cloned authenticator.
    fn accepts(&self, assertion: &PasskeyAssertion) -> bool {
        let has_counter = assertion.sign_count > 0 || self.sign_count > 0;
        self.used_at_ms.is_none_or(|last| assertion.challenge_issued_at_ms > last)
            && (!has_counter || assertion.sign_count > self.sign_count)
    }
}

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddPasskey) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    text::name("name", &c.name)?;
    let sizes = [&c.credential, &c.key].map(|bytes| (1..=limits::PASSKEY_BYTES_MAX).contains(&bytes.len()));
    if sizes != [true, true] {
        return Err(Violation::PasskeyTooLarge { max: limits::PASSKEY_BYTES_MAX }.into());
    }
    if user.passkeys.len() >= limits::PASSKEYS_MAX {
        return Err(Violation::TooManyPasskeys { max: limits::PASSKEYS_MAX }.into());
    }
    if user.passkeys.iter().any(|existing| existing.id == c.id || existing.credential == c.credential) {
        return Err(Conflict::PasskeyExists.into());
    }
    let passkey = Passkey {
        id: c.id,
        credential: c.credential.clone(),
        key: c.key.clone(),
        algorithm: c.algorithm,
        name: c.name.trim().into(),
        added_at_ms: cx.now_ms,
        used_at_ms: None,
        sign_count: c.sign_count,
    };
    let email = user.email.clone();
    // One that is repeated after a restore has had its proof checked.
    if cx.original_ms.is_none() {
        let updated_factor = second_factor::check(state, c.user, c.proof)?;
        second_factor::consume(state, cx, c.user, updated_factor);
    }
    users::change(state, cx, c.user, |user| user.passkeys.push(passkey));
    messages::enqueue(state, cx, &email, MessageKind::PasskeyAdded);
    Ok(c.user)
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, c: &RemovePasskey) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    if !user.passkeys.iter().any(|passkey| passkey.id == c.id) {
        return Err(Rejection::NotFound(Resource::Passkey));
    }
    users::change(state, cx, c.user, |user| user.passkeys.retain(|passkey| passkey.id != c.id));
    Ok(c.user)
}

/// Records that an assertion was used. Rejects an assertion that is not newer than the last accepted one.
pub(crate) fn consume(
    state: &mut State,
    cx: &mut Context,
    id: UserId,
    assertion: &PasskeyAssertion,
) -> Result<(), Rejection> {
    let user = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Resource::User))?;
    let passkey = user.passkeys.iter().find(|passkey| passkey.id == assertion.passkey);
    if !passkey.ok_or(Rejection::NotFound(Resource::Passkey))?.accepts(assertion) {
        return Err(Conflict::PasskeyResponseUsed.into());
    }
    users::change(state, cx, id, |user| {
        if let Some(passkey) = user.passkeys.iter_mut().find(|passkey| passkey.id == assertion.passkey) {
            (passkey.used_at_ms, passkey.sign_count) = (Some(assertion.challenge_issued_at_ms), assertion.sign_count);
        }
    });
    Ok(())
}
