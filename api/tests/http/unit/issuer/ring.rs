//! Unit tests of `issuer::ring`.

use api::internals::issuer::ring::{make, open};
use booking::ids::SigningKeyId;
use booking::issuer::SigningKey;

#[test]
fn a_key_is_opened_by_who_sealed_it_under_its_own_name_only() {
    let id = SigningKeyId(7);
    let made = make(&[1; 32], id).unwrap();
    assert_eq!(made.modulus.len(), 256);
    let key = |id| SigningKey {
        id,
        modulus: made.modulus.clone(),
        sealed: made.sealed.clone(),
        made_at_ms: 0,
        signs_from_ms: 0,
        ends_at_ms: None,
    };
    assert!(open(&[1; 32], &key(id)).is_some());
    assert!(open(&[2; 32], &key(id)).is_none(), "another secret");
    assert!(open(&[1; 32], &key(SigningKeyId(8))).is_none(), "another key's");
    // Nothing of the private part can be read in what is stored.
    let again = make(&[1; 32], id).unwrap();
    assert_ne!(again.sealed, made.sealed);
}
