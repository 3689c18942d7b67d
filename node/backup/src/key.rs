//! The recovery key, and the encryption of objects under it. An object begins with the format of the repository.

use std::fmt;
use std::str::FromStr;

use aws_lc_rs::{digest, hmac};
use storage::encryption::{decrypt, encrypt};

use crate::Error;
use crate::blocking::random;
use crate::repository::FORMAT;

const PREFIX: &str = "usher-recovery";
const KEY_BYTES: usize = 32;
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

    pub(crate) fn seal(&self, name: &str, content: Vec<u8>) -> Result<Vec<u8>, Error> {
        Ok([&[FORMAT][..], &encrypt(&self.0, name, content)?].concat())
    }

    pub(crate) fn open(&self, name: &str, mut sealed: Vec<u8>) -> Result<Vec<u8>, Error> {
        let encrypted = sealed.split_first_mut().filter(|(format, _)| **format == FORMAT);
        let opened = encrypted.and_then(|(_, encrypted)| decrypt(&self.0, name, encrypted));
        opened.map(<[u8]>::to_vec).ok_or_else(|| Error::Damaged(format!("{name} has been changed or cut off")))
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
