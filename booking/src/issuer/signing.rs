//! The keys that tokens are signed with. A key is published before it signs, so that whoever checks tokens has it by then,
//! and stays published until all that it signed has ended.

use std::sync::Arc;

use crate::change::Change;
use crate::command::AddSigningKey;
use crate::ids::SigningKeyId;
use crate::issuer::SigningKey;
use crate::limits;
use crate::rejection::{Conflict, Rejection, Violation};
use crate::state::{Context, State};

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddSigningKey) -> Result<SigningKeyId, Rejection> {
    forget_ended(state, cx);
    let bits = c.modulus.len() * 8;
    if !limits::SIGNING_KEY_BITS.contains(&bits) || c.sealed.is_empty() || c.sealed.len() > limits::SEALED_KEY_BYTES_MAX
    {
        return Err(Violation::BadSigningKey { bits, bytes: c.sealed.len() }.into());
    }
    if state.issuer.signing_keys.contains(&c.id) {
        return Err(Conflict::SigningKeyIdTaken.into());
    }
    if state.signing_keys().any(|key| key.signs_from_ms > cx.now_ms) {
        return Err(Conflict::SigningKeyPending.into());
    }
    if state.issuer.signing_keys.len() >= limits::SIGNING_KEYS_MAX {
        return Err(Conflict::TooManySigningKeys.into());
    }
    // Before the first key there was none that anybody could have: nobody must learn of it first.
    let ahead_ms = if state.issuer.signing_keys.is_empty() { 0 } else { limits::SIGNING_KEY_AHEAD_MS };
    let signs_from_ms = cx.now_ms + ahead_ms;
    let before: Vec<SigningKeyId> = state.signing_keys().filter(|k| k.ends_at_ms.is_none()).map(|k| k.id).collect();
    for id in before {
        let ends_at_ms = Some(signs_from_ms + limits::ACCESS_TOKEN_MS + limits::TOKEN_LEEWAY_MS);
        state.issuer.signing_keys.update(&mut cx.journal, id, |key| key.ends_at_ms = ends_at_ms);
    }
    let (modulus, sealed) = (c.modulus.clone(), c.sealed.clone());
    let key = SigningKey { id: c.id, modulus, sealed, made_at_ms: cx.now_ms, signs_from_ms, ends_at_ms: None };
    state.issuer.signing_keys.insert(&mut cx.journal, c.id, Arc::new(key));
    cx.changes.push(Change::SigningKeysChanged);
    Ok(c.id)
}

/// Forgets keys of which no token can be good any more.
pub(crate) fn forget_ended(state: &mut State, cx: &mut Context) {
    let ended = state.signing_keys().filter(|key| key.ends_at_ms.is_some_and(|at_ms| at_ms <= cx.now_ms));
    let ended: Vec<SigningKeyId> = ended.map(|key| key.id).collect();
    for id in ended {
        state.issuer.signing_keys.remove(&mut cx.journal, id);
        cx.changes.push(Change::SigningKeysChanged);
    }
}

/// Reading.
impl State {
    /// All keys of which a token may be good now or soon, the oldest first.
    pub fn signing_keys(&self) -> impl DoubleEndedIterator<Item = &Arc<SigningKey>> {
        self.issuer.signing_keys.iter().map(|(_, key)| key)
    }

    /// A key, by the name that tokens give it.
    pub fn signing_key(&self, id: SigningKeyId) -> Option<&Arc<SigningKey>> {
        self.issuer.signing_keys.get(&id)
    }

    /// The key that signs at a time, in ms.
    pub fn signing_key_at(&self, now_ms: u64) -> Option<&Arc<SigningKey>> {
        self.signing_keys().filter(|key| key.signs_from_ms <= now_ms).max_by_key(|key| key.signs_from_ms)
    }
}
