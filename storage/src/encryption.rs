//! Encrypts the objects of the continuous backup, and the blocks of a backup file.
//!
//! ```text
//! salt, 32 random bytes | AES-256-GCM of the content, with its tag
//! ```
//!
//! Each object has a key of its own, derived from the secret and the salt with HKDF-SHA256, so the nonce can be fixed.
//! The object's name is the associated data: an object that is copied to another name does not open.

use std::io;

use aws_lc_rs::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use aws_lc_rs::error::Unspecified;
use aws_lc_rs::{hkdf, rand};

const SALT_BYTES: usize = 32;

fn cipher(secret: &[u8], salt: &[u8]) -> Result<(LessSafeKey, Nonce), Unspecified> {
    let secret = hkdf::Salt::new(hkdf::HKDF_SHA256, salt).extract(secret);
    let key = UnboundKey::from(secret.expand(&[b"usher backup object"], &AES_256_GCM)?);
    Ok((LessSafeKey::new(key), Nonce::assume_unique_for_key([0; NONCE_LEN])))
}

pub fn encrypt(secret: &[u8], name: &str, mut content: Vec<u8>) -> io::Result<Vec<u8>> {
    let mut salt = [0; SALT_BYTES];
    let encrypted = rand::fill(&mut salt)
        .and_then(|()| cipher(secret, &salt))
        .and_then(|(key, nonce)| key.seal_in_place_append_tag(nonce, Aad::from(name), &mut content));
    encrypted.map_err(|_| io::Error::other("cannot encrypt"))?;
    Ok([&salt[..], &content].concat())
}

/// Decrypts in place. `None` if the secret or the name is another one, or the bytes have been changed.
pub fn decrypt<'a>(secret: &[u8], name: &str, encrypted: &'a mut [u8]) -> Option<&'a [u8]> {
    let (salt, content) = encrypted.split_at_mut_checked(SALT_BYTES)?;
    let (key, nonce) = cipher(secret, salt).ok()?;
    Some(key.open_in_place(nonce, Aad::from(name), content).ok()?)
}
