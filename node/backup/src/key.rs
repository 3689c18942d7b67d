//! The recovery key, and the encryption of objects under it.
//!
//! ```text
//! format u8 | salt, 32 random bytes | AES-256-GCM of the content, with its tag
//! ```
//!
//! Each object has a key of its own, derived from the recovery key and the salt with HKDF-SHA256, so the nonce can be
//! fixed. The object's name is the associated data: an object that is copied to another name does not open.

use std::fmt;
use std::str::FromStr;

use aws_lc_rs::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use aws_lc_rs::{digest, hkdf, hmac};

use crate::Error;
use crate::blocking::random;
use crate::repository::FORMAT;

const PREFIX: &str = "usher-recovery";
const KEY_BYTES: usize = 32;
const SALT_BYTES: usize = 32;
/// Tells a typing mistake from the key of another backup.
const CHECKSUM_BYTES: usize = 4;

/// Has no `Debug`, so that it cannot end up in a log.
#[derive(Clone, PartialEq, Eq)]
pub struct RecoveryKey([u8; KEY_BYTES]);

impl RecoveryKey {
    pub fn generate() -> Result<Self, Error> {
        Ok(Self(random()?))
    }

    /// A name for `subject` that reveals nothing about it without the key.
    pub(crate) fn tag(&self, purpose: &str, subject: &[u8]) -> String {
        let tag =
            hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &self.0), &[purpose.as_bytes(), b"\0", subject].concat());
        hex::encode(tag.as_ref().get(..16).unwrap_or_default())
    }

    fn cipher(&self, salt: &[u8]) -> Option<LessSafeKey> {
        let secret = hkdf::Salt::new(hkdf::HKDF_SHA256, salt).extract(&self.0);
        Some(LessSafeKey::new(UnboundKey::from(secret.expand(&[b"usher backup object"], &AES_256_GCM).ok()?)))
    }

    pub(crate) fn seal(&self, name: &str, mut content: Vec<u8>) -> Result<Vec<u8>, Error> {
        let salt = random::<SALT_BYTES>()?;
        let sealed = self.cipher(&salt).and_then(|cipher| {
            let nonce = Nonce::assume_unique_for_key([0; NONCE_LEN]);
            cipher.seal_in_place_append_tag(nonce, Aad::from(name), &mut content).ok()
        });
        sealed.ok_or_else(|| std::io::Error::other("cannot encrypt"))?;
        Ok([&[FORMAT][..], &salt, &content].concat())
    }

    pub(crate) fn open(&self, name: &str, mut sealed: Vec<u8>) -> Result<Vec<u8>, Error> {
        let opened = sealed.split_at_mut_checked(1 + SALT_BYTES).and_then(|(head, content)| {
            let nonce = Nonce::assume_unique_for_key([0; NONCE_LEN]);
            let cipher = self.cipher(head.strip_prefix(&[FORMAT])?)?;
            Some(cipher.open_in_place(nonce, Aad::from(name), content).ok()?.to_vec())
        });
        opened.ok_or_else(|| Error::Damaged(format!("{name} has been changed or cut off")))
    }

    fn with_checksum(&self) -> Vec<u8> {
        let hash = digest::digest(&digest::SHA256, &self.0);
        self.0.iter().chain(hash.as_ref().iter().take(CHECKSUM_BYTES)).copied().collect()
    }
}

/// In groups, because people print this key and type it in again.
impl fmt::Display for RecoveryKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(PREFIX)?;
        self.with_checksum().chunks(3).try_for_each(|group| write!(f, "-{}", hex::encode(group)))
    }
}

impl FromStr for RecoveryKey {
    type Err = Error;

    /// Ignores case, hyphens and white space.
    fn from_str(text: &str) -> Result<Self, Error> {
        let text = text.trim().to_ascii_lowercase();
        let digits = text.strip_prefix(PREFIX).unwrap_or(&text).replace(|c: char| c == '-' || c.is_whitespace(), "");
        let bytes = hex::decode(digits).map_err(|_| Error::MalformedKey)?;
        let key = bytes.first_chunk().map(|key| Self(*key));
        key.filter(|key| key.with_checksum() == bytes).ok_or(Error::MalformedKey)
    }
}
