//! Passkeys (WebAuthn): keys that somebody's device keeps, and signs with for whoever unlocks it: instead of the password and
//! the second factor. Each signature is taken once, through whichever node. Deliberately not here: what is signed, and whether
//! it was, which `api` compares.

use serde::{Deserialize, Serialize};

use crate::accounts::{factor, users};
use crate::command::{AddPasskey, RemovePasskey};
use crate::ids::{PasskeyId, UserId};
use crate::letters::{self, Letter};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{limits, text};

/// What is kept of a passkey.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Passkey {
    /// Its id.
    pub id: PasskeyId,
    /// What the device calls it.
    pub credential: Box<[u8]>,
    /// The public key (DER, `SubjectPublicKeyInfo`).
    pub key: Box<[u8]>,
    /// How it signs, by the number in COSE (IANA).
    pub algorithm: i16,
    /// What its user calls it.
    pub name: Box<str>,
    /// Added at, in ms.
    pub added_at_ms: u64,
    /// What it signed last was asked for at, in ms: neither that nor anything older is taken again.
    pub used_at_ms: Option<u64>,
    /// How often the device has signed; 0 if it does not count.
    pub count: u32,
}

/// That a passkey signed what it was asked to; whoever proposes it compared the signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Signed {
    /// Which.
    pub passkey: PasskeyId,
    /// Asked for at, in ms.
    pub asked_at_ms: u64,
    /// How often the device has signed.
    pub count: u32,
}

impl Passkey {
    /// Whether this is news: signed after all that was taken, and by no copy of the device.
    fn takes(&self, signed: &Signed) -> bool {
        let counts = signed.count > 0 || self.count > 0;
        self.used_at_ms.is_none_or(|last| signed.asked_at_ms > last) && (!counts || signed.count > self.count)
    }
}

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddPasskey) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    text::name("name", &c.name)?;
    let sizes = [&c.credential, &c.key].map(|bytes| (1..=limits::PASSKEY_BYTES_MAX).contains(&bytes.len()));
    if sizes != [true, true] {
        return Err(Violation::PasskeyTooLarge { max: limits::PASSKEY_BYTES_MAX }.into());
    }
    if user.passkeys.len() >= limits::PASSKEYS_MAX {
        return Err(Violation::TooManyPasskeys { max: limits::PASSKEYS_MAX }.into());
    }
    if user.passkeys.iter().any(|known| known.id == c.id || known.credential == c.credential) {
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
        count: c.count,
    };
    let email = user.email.clone();
    let taken = factor::check(state, c.user, c.proof)?;
    factor::take(state, cx, c.user, taken);
    users::change(state, cx, c.user, |user| user.passkeys.push(passkey));
    letters::write(state, cx, &email, Letter::PasskeyAdded);
    Ok(c.user)
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, c: &RemovePasskey) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if !user.passkeys.iter().any(|passkey| passkey.id == c.id) {
        return Err(Rejection::NotFound(Thing::Passkey));
    }
    users::change(state, cx, c.user, |user| user.passkeys.retain(|passkey| passkey.id != c.id));
    Ok(c.user)
}

/// Keeps what a passkey of the user signed, or refuses what was taken before.
pub(crate) fn take(state: &mut State, cx: &mut Context, id: UserId, signed: &Signed) -> Result<(), Rejection> {
    let user = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Thing::User))?;
    let passkey = user.passkeys.iter().find(|passkey| passkey.id == signed.passkey);
    if !passkey.ok_or(Rejection::NotFound(Thing::Passkey))?.takes(signed) {
        return Err(Conflict::PasskeyResponseUsed.into());
    }
    users::change(state, cx, id, |user| {
        if let Some(passkey) = user.passkeys.iter_mut().find(|passkey| passkey.id == signed.passkey) {
            (passkey.used_at_ms, passkey.count) = (Some(signed.asked_at_ms), signed.count);
        }
    });
    Ok(())
}
