//! The key that identifies us to push services (VAPID, RFC 8292). It is derived from the cluster secret, so every node
//! has the same one.

use aws_lc_rs::agreement::{ECDH_P256, PrivateKey};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::json;
use sha2::{Digest, Sha256};

/// A token is good for so long, in seconds: a day at most (RFC 8292 section 2).
const GOOD_FOR_S: u64 = 12 * 3_600;
/// Of 2^32 numbers one is no key; the next is tried then.
const TRIES: usize = 4;

/// Signs for one secret of the cluster.
pub struct Signer {
    pair: EcdsaKeyPair,
    public: String,
}

impl Signer {
    pub fn new(seed: [u8; 32]) -> Option<Self> {
        let seeds = std::iter::successors(Some(seed), |seed| Some(Sha256::digest(seed).into()));
        seeds.take(TRIES).find_map(|seed| Self::read(&seed))
    }

    fn read(seed: &[u8; 32]) -> Option<Self> {
        let public = PrivateKey::from_private_key(&ECDH_P256, seed).ok()?.compute_public_key().ok()?;
        let public = public.as_ref();
        let pair =
            EcdsaKeyPair::from_private_key_and_public_key(&ECDSA_P256_SHA256_FIXED_SIGNING, seed, public).ok()?;
        Some(Self { pair, public: URL_SAFE_NO_PAD.encode(public) })
    }

    /// The public key, as browsers subscribe with it.
    pub fn public(&self) -> &str {
        &self.public
    }

    /// What an `Authorization` header says to a push service. `contact`: whom it writes to if we do something wrong.
    pub fn authorization(&self, service: &str, contact: &str, now_ms: u64) -> Option<String> {
        let claims = json!({ "aud": service, "exp": now_ms / 1_000 + GOOD_FOR_S, "sub": contact }).to_string();
        let [head, claims] = [r#"{"typ":"JWT","alg":"ES256"}"#, &claims].map(|part| URL_SAFE_NO_PAD.encode(part));
        let signed = format!("{head}.{claims}");
        let signature = self.pair.sign(&SystemRandom::new(), signed.as_bytes()).ok()?;
        Some(format!("vapid t={signed}.{}, k={}", URL_SAFE_NO_PAD.encode(signature), self.public))
    }
}
