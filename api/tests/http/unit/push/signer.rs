//! Unit tests of `push::signer`.

use api::internals::push::signer::Signer;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;

#[test]
fn push_services_can_check_who_sends() {
    let signer = Signer::new([7; 32]).unwrap();
    let said = signer.authorization("https://push.example", "mailto:a@b.example", 1_800_000_000_000).unwrap();
    let (token, key) = said.strip_prefix("vapid t=").unwrap().split_once(", k=").unwrap();
    let (claimed, signature) = token.rsplit_once('.').unwrap();
    let bytes = |text: &str| URL_SAFE_NO_PAD.decode(text).unwrap();
    UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, bytes(key)).verify(claimed.as_bytes(), &bytes(signature)).unwrap();
    let claims: Value = serde_json::from_slice(&bytes(claimed.split_once('.').unwrap().1)).unwrap();
    assert_eq!((claims["aud"].as_str(), claims["exp"].as_u64()), (Some("https://push.example"), Some(1_800_043_200)));
    assert_eq!(Signer::new([7; 32]).unwrap().public(), key, "every node has the same");
    // Zero is no private key.
    assert!(Signer::new([0; 32]).is_some());
}
