//! The signing keys in the form that this node can use. The leader creates them, off the async threads, and encrypts
//! each (AES-256-GCM, with its id as associated data) with a key derived from the cluster secret. The log, sled,
//! snapshots and backups contain no other form. Every node decrypts them in memory.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::rsa::{KeyPair, KeySize, PublicKeyComponents};
use aws_lc_rs::signature::{KeyPair as _, ParsedPublicKey, RSA_PKCS1_2048_8192_SHA256};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::Request;
use booking::command::{Actor, AddSigningKey};
use booking::ids::SigningKeyId;
use booking::issuer::SigningKey;
use jsonwebtoken::EncodingKey;
use tokio::sync::oneshot;

use crate::app::App;
use crate::idempotency;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};

/// How often the leader looks whether a key is due.
const LOOK_EACH: Duration = Duration::from_secs(1);
/// And how long it waits when it could not make one.
const PAUSE: Duration = Duration::from_secs(30);

/// The exponent of all signing keys: 65537.
pub(crate) const EXPONENT: [u8; 3] = [1, 0, 1];

/// A key as this node works with it, read once and not for each token.
struct Opened {
    /// None if this node cannot open it.
    signs: Option<Arc<EncodingKey>>,
    /// Whether it is sealed under the newest secret of the cluster.
    is_newest: bool,
    verifies: Option<ParsedPublicKey>,
}

/// Keys that this node has opened.
#[derive(Default)]
pub(crate) struct Ring(Mutex<BTreeMap<SigningKeyId, Arc<Opened>>>);

impl Ring {
    /// The key that signs now, opened.
    pub(crate) fn signing(&self, app: &App) -> Option<(SigningKeyId, Arc<EncodingKey>)> {
        let key = app.cluster.state().signing_key_at(app.now_ms())?.clone();
        Some((key.id, self.open(app, &key).signs.clone()?))
    }

    /// Refuses if no key signs yet.
    pub(crate) fn must_sign(&self, app: &App) -> Result<(SigningKeyId, Arc<EncodingKey>), Problem> {
        let soon =
            || Kind::NoLeader.detail("there is no signing key yet: one is created within seconds of the first client");
        self.signing(app).ok_or_else(soon)
    }

    /// Whether a key that is published made this signature (RS256).
    pub(super) fn verifies(&self, app: &App, id: SigningKeyId, message: &[u8], signature: &[u8]) -> bool {
        let Some(key) = app.cluster.state().signing_key(id).cloned() else { return false };
        let opened = self.open(app, &key);
        opened.verifies.as_ref().is_some_and(|key| key.verify_sig(message, signature).is_ok())
    }

    fn open(&self, app: &App, key: &SigningKey) -> Arc<Opened> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = all.get(&key.id) {
            return known.clone();
        }
        let opened = app.tokens.good().find_map(|from| Some((from, open(from.sealing(), key)?)));
        let is_newest = opened.as_ref().is_some_and(|(from, _)| app.tokens.is_newest(from));
        let signs = opened.map(|(_, key)| Arc::new(key));
        if signs.is_none() {
            tracing::error!(key = %key.id, "a signing key cannot be decrypted with this cluster's secret");
        }
        let public = PublicKeyComponents { n: &key.modulus[..], e: &EXPONENT[..] };
        let verifies = public.to_parsed_public_key(&RSA_PKCS1_2048_8192_SHA256).ok();
        let opened = Arc::new(Opened { signs, is_newest, verifies });
        let state = app.cluster.state();
        all.retain(|id, _| state.signing_key(*id).is_some());
        all.insert(key.id, opened.clone());
        opened
    }
}

pub fn open(sealing: &[u8; 32], key: &SigningKey) -> Option<EncodingKey> {
    let (nonce, sealed) = key.sealed.split_first_chunk::<NONCE_LEN>()?;
    let mut bytes = sealed.to_vec();
    let with = RandomizedNonceKey::new(&AES_256_GCM, sealing).ok()?;
    let id = key.id.0.to_be_bytes();
    let der = with.open_in_place(Nonce::from(nonce), Aad::from(id), &mut bytes).ok()?;
    // The one form that both libraries understand.
    let pem = format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", STANDARD.encode(der));
    EncodingKey::from_rsa_pem(pem.as_bytes()).ok()
}

/// Makes a key and seals it. Takes some tenths of a second.
pub fn make(sealing: &[u8; 32], id: SigningKeyId) -> Option<AddSigningKey> {
    let pair = KeyPair::generate(KeySize::Rsa2048).ok()?;
    let modulus = pair.public_key().modulus().big_endian_without_leading_zero().into();
    let der: Pkcs8V1Der<'_> = pair.as_der().ok()?;
    let mut sealed = der.as_ref().to_vec();
    let with = RandomizedNonceKey::new(&AES_256_GCM, sealing).ok()?;
    let nonce = with.seal_in_place_append_tag(Aad::from(id.0.to_be_bytes()), &mut sealed).ok()?;
    let sealed = nonce.as_ref().iter().copied().chain(sealed).collect();
    Some(AddSigningKey { id, modulus, sealed })
}

/// Publishes another key. Refused while one is published that does not sign yet.
pub(crate) async fn rotate(app: &App, actor: Actor) -> Result<SigningKeyId, Problem> {
    let id = app.mint(SigningKeyId::mint);
    let sealing = *app.tokens.sealing();
    let (made, wait) = oneshot::channel();
    let job = move || drop(made.send(make(&sealing, id)));
    std::thread::Builder::new().name("signing key".to_owned()).spawn(job).map_err(|_| Kind::Internal.problem())?;
    let command = wait.await.ok().flatten().ok_or_else(|| Kind::Internal.detail("cannot create a signing key"))?;

    let request = Request { actor, idempotency: Some(idempotency::minted()), command, origin: None };
    let answer = app.cluster.propose(None, request).await?;
    answer.accepted()?;
    Ok(id)
}

/// Keeps a key that signs, as long as this node leads and anybody could ask for a token; another one when it is old.
pub(crate) async fn keep(app: &App) -> Infallible {
    loop {
        app.cluster.wait_until_leads(true).await;
        let pause = if is_due(app) {
            match rotate(app, Actor::Node).await {
                Ok(id) => {
                    tracing::info!(key = %id, "published a new signing key");
                    LOOK_EACH
                }
                Err(problem) => {
                    tracing::warn!(problem = problem.says(), "cannot publish a new signing key");
                    PAUSE
                }
            }
        } else {
            LOOK_EACH
        };
        tokio::time::sleep(pause).await;
    }
}

fn is_due(app: &App) -> bool {
    let newest = {
        let state = app.cluster.state();
        if !state.has_clients() {
            return false;
        }
        state.signing_keys().max_by_key(|key| key.signs_from_ms).cloned()
    };
    // Opening a key reads the state as well.
    newest.is_none_or(|key| {
        let old = key.made_at_ms.saturating_add(app.config.signing_key_age.as_millis() as u64) <= app.now_ms();
        let opened = app.ring.open(app, &key);
        // One that is sealed under a former secret is followed by another as soon as all nodes can open that.
        old || opened.signs.is_none() || (!opened.is_newest && app.tokens.is_newest(&app.tokens))
    })
}
