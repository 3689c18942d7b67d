//! The keys that sign tokens. The leader generates each key on a separate thread and encrypts it (AES-256-GCM, with its
//! id as associated data) with a key derived from the cluster secret. The log, sled, snapshots and backups contain only
//! the encrypted form. Every node decrypts the signing keys in memory.

use std::collections::BTreeMap;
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
use booking::identity::openid::SigningKey;
use booking::ids::SigningKeyId;
use jsonwebtoken::EncodingKey;
use tokio::sync::oneshot;

use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};

/// How often the leader checks whether a new key is due.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How long the leader waits after failing to publish a key.
const RETRY_DELAY: Duration = Duration::from_secs(30);

/// The exponent of all signing keys: 65537.
pub(crate) const EXPONENT: [u8; 3] = [1, 0, 1];

/// A decrypted and parsed key, cached so that this is not repeated for each token.
struct OpenedKey {
    /// `None` if this node cannot decrypt the key.
    private_key: Option<Arc<EncodingKey>>,
    /// Whether the key is sealed under the newest cluster secret.
    is_newest: bool,
    public_key: Option<ParsedPublicKey>,
}

/// The signing keys that this node has decrypted.
#[derive(Default)]
pub(crate) struct Keyring(Mutex<BTreeMap<SigningKeyId, Arc<OpenedKey>>>);

impl Keyring {
    /// The key that signs new tokens. `None` if there is none yet, or this node cannot decrypt it.
    pub(crate) fn signing_key(&self, app: &App) -> Option<(SigningKeyId, Arc<EncodingKey>)> {
        let key = app.cluster.state().signing_key_at(app.now_ms())?.clone();
        Some((key.id, self.open(app, &key).private_key.clone()?))
    }

    /// Like `signing_key`, but fails with 503 if there is none yet.
    pub(crate) fn require_signing_key(&self, app: &App) -> Result<(SigningKeyId, Arc<EncodingKey>), Problem> {
        let no_key_yet =
            || Kind::NoLeader.detail("there is no signing key yet: one is created within seconds of the first client");
        self.signing_key(app).ok_or_else(no_key_yet)
    }

    /// Whether the signature (RS256) is valid under the published key with this id.
    pub(super) fn verify(&self, app: &App, id: SigningKeyId, message: &[u8], signature: &[u8]) -> bool {
        let Some(key) = app.cluster.state().signing_key(id).cloned() else { return false };
        let opened = self.open(app, &key);
        opened.public_key.as_ref().is_some_and(|key| key.verify_sig(message, signature).is_ok())
    }

    fn open(&self, app: &App, key: &SigningKey) -> Arc<OpenedKey> {
        let mut cache = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cached) = cache.get(&key.id) {
            return cached.clone();
        }
        let opened = app.tokens.valid_keys().find_map(|keys| Some((keys, open(keys.signing_key_seal(), key)?)));
        let is_newest = opened.as_ref().is_some_and(|(keys, _)| app.tokens.is_newest(keys));
        let private_key = opened.map(|(_, key)| Arc::new(key));
        if private_key.is_none() {
            tracing::error!(key = %key.id, "a signing key cannot be decrypted with this cluster's secret");
        }
        let public = PublicKeyComponents { n: &key.modulus[..], e: &EXPONENT[..] };
        let public_key = public.to_parsed_public_key(&RSA_PKCS1_2048_8192_SHA256).ok();
        let opened = Arc::new(OpenedKey { private_key, is_newest, public_key });
        let state = app.cluster.state();
        cache.retain(|id, _| state.signing_key(*id).is_some());
        cache.insert(key.id, opened.clone());
        opened
    }
}

pub fn open(sealing: &[u8; 32], key: &SigningKey) -> Option<EncodingKey> {
    let (nonce, sealed) = key.sealed.split_first_chunk::<NONCE_LEN>()?;
    let mut bytes = sealed.to_vec();
    let cipher = RandomizedNonceKey::new(&AES_256_GCM, sealing).ok()?;
    let id = key.id.0.to_be_bytes();
    let der = cipher.open_in_place(Nonce::from(nonce), Aad::from(id), &mut bytes).ok()?;
    // The key is converted to PEM, because `jsonwebtoken` does not accept the PKCS #8 DER that `aws-lc-rs` exports.
    let pem = format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", STANDARD.encode(der));
    EncodingKey::from_rsa_pem(pem.as_bytes()).ok()
}

/// Generates a key and seals it. Takes a few tenths of a second.
pub fn generate_sealed(sealing: &[u8; 32], id: SigningKeyId) -> Option<AddSigningKey> {
    let pair = KeyPair::generate(KeySize::Rsa2048).ok()?;
    let modulus = pair.public_key().modulus().big_endian_without_leading_zero().into();
    let der: Pkcs8V1Der<'_> = pair.as_der().ok()?;
    let mut sealed = der.as_ref().to_vec();
    let cipher = RandomizedNonceKey::new(&AES_256_GCM, sealing).ok()?;
    let nonce = cipher.seal_in_place_append_tag(Aad::from(id.0.to_be_bytes()), &mut sealed).ok()?;
    let sealed = nonce.as_ref().iter().copied().chain(sealed).collect();
    Some(AddSigningKey { id, modulus, sealed })
}

/// Publishes a new key. Rejected while an earlier new key is published but not yet in use.
pub(crate) async fn rotate(app: &App, actor: Actor) -> Result<SigningKeyId, Problem> {
    let id = app.mint(SigningKeyId::mint);
    let sealing = *app.tokens.signing_key_seal();
    let (sender, receiver) = oneshot::channel();
    let job = move || drop(sender.send(generate_sealed(&sealing, id)));
    std::thread::Builder::new().name("signing key".to_owned()).spawn(job).map_err(|_| Kind::Internal.problem())?;
    let command = receiver.await.ok().flatten().ok_or_else(|| Kind::Internal.detail("cannot create a signing key"))?;

    let request = Request { actor, idempotency: Some(idempotency::minted()), command, origin: None };
    let result = app.cluster.propose(None, request).await?;
    result.accepted()?;
    Ok(id)
}

/// The background task that creates and rotates the signing key, while this node is the leader and at least one OAuth
/// client is registered.
pub(crate) async fn rotate_when_due(app: &App) -> ! {
    loop {
        app.cluster.wait_for_leadership(true).await;
        let pause = if is_due(app) {
            match rotate(app, Actor::Node).await {
                Ok(id) => {
                    tracing::info!(key = %id, "published a new signing key");
                    CHECK_INTERVAL
                }
                Err(problem) => {
                    tracing::warn!(problem = problem.message(), "cannot publish a new signing key");
                    RETRY_DELAY
                }
            }
        } else {
            CHECK_INTERVAL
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
    // The state lock is released first, because opening a key takes it again.
    newest.is_none_or(|key| {
        let old = key.created_at_ms.saturating_add(app.config.signing_key_age.as_millis() as u64) <= app.now_ms();
        let opened = app.identity.keyring.open(app, &key);
        // A key sealed under a former secret is replaced as soon as all nodes have the new secret.
        old || opened.private_key.is_none() || (!opened.is_newest && app.tokens.is_newest(&app.tokens))
    })
}
