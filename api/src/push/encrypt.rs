//! Encrypts a notification for the browser, so that the push service cannot read it (RFC 8291, as one record of RFC
//! 8188).

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, UnparsedPublicKey, agree};
use aws_lc_rs::hmac::{HMAC_SHA256, Key, sign};

use crate::app::draw;

/// The size of a record that we declare. A message is one record, and push services take no larger ones.
const RECORD_BYTES: u32 = 4_096;
/// Ends the last record.
const LAST: u8 = 2;

/// The message as it goes to the push service; none if the browser's key is none.
pub fn encrypt(text: &[u8], browser: (&[u8], &[u8; 16])) -> Option<Vec<u8>> {
    seal(text, browser, &PrivateKey::generate(&ECDH_P256).ok()?, draw().to_be_bytes())
}

fn keyed(key: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut hash = [0; 32];
    hash.copy_from_slice(sign(&Key::new(HMAC_SHA256, key), &parts.concat()).as_ref());
    hash
}

/// `own` and `salt` are drawn for each message.
pub fn seal(text: &[u8], (theirs, auth): (&[u8], &[u8; 16]), own: &PrivateKey, salt: [u8; 16]) -> Option<Vec<u8>> {
    let ours = own.compute_public_key().ok()?;
    let peer = UnparsedPublicKey::new(&ECDH_P256, theirs);
    let shared = agree(own, peer, (), |secret| Ok(keyed(auth, &[secret]))).ok()?;
    let input = keyed(&shared, &[b"WebPush: info\0", theirs, ours.as_ref(), &[1]]);
    let secret = keyed(&salt, &[&input]);
    let key = keyed(&secret, &[b"Content-Encoding: aes128gcm\0", &[1]]);
    let nonce = keyed(&secret, &[b"Content-Encoding: nonce\0", &[1]]);
    let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, key.first_chunk::<16>()?).ok()?);
    let mut sealed = [text, &[LAST]].concat();
    key.seal_in_place_append_tag(Nonce::assume_unique_for_key(*nonce.first_chunk()?), Aad::empty(), &mut sealed)
        .ok()?;
    let length = u8::try_from(ours.as_ref().len()).ok()?;
    Some([salt.as_slice(), &RECORD_BYTES.to_be_bytes(), &[length], ours.as_ref(), &sealed].concat())
}
