//! The code that opens a seat right. People type it from a letter, so it is short: 20 digits of Crockford's base 32, in
//! groups of four. Its first 30 bits are those of the right's id, and the other 70 are an HMAC.

use std::fmt::{self, Write as _};
use std::ops::RangeInclusive;

use booking::ids::RightId;

const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const DIGITS: u32 = 20;
const ID_BITS: u32 = 30;
const TAG_BITS: u32 = DIGITS * 5 - ID_BITS;

#[derive(Debug, Clone, Copy)]
pub(crate) struct RightCode(u128);

impl RightCode {
    pub(super) fn new(id: RightId, tag: [u8; 32]) -> Self {
        let tag = u128::from_be_bytes(tag.first_chunk().copied().unwrap_or_default());
        Self(((id.0 >> (u128::BITS - ID_BITS)) << TAG_BITS) | (tag >> (u128::BITS - TAG_BITS)))
    }

    /// Ignores case, hyphens and spaces, and reads the letters that look like digits as those.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let digit = |byte: u8| {
            let meant = match byte.to_ascii_uppercase() {
                b'O' => b'0',
                b'I' | b'L' => b'1',
                other => other,
            };
            ALPHABET.iter().position(|known| *known == meant)
        };
        let mut typed = text.bytes().filter(|byte| !matches!(byte, b'-' | b' '));
        (typed.clone().count() == DIGITS as usize).then_some(())?;
        typed.try_fold(0, |bits, byte| Some((bits << 5) | digit(byte)? as u128)).map(Self)
    }

    /// The ids of the rights that it may belong to.
    pub(crate) const fn candidates(self) -> RangeInclusive<RightId> {
        let first = (self.0 >> TAG_BITS) << (u128::BITS - ID_BITS);
        RightId(first)..=RightId(first | (u128::MAX >> ID_BITS))
    }
}

impl fmt::Display for RightCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for nth in (0..DIGITS).rev() {
            f.write_char(ALPHABET.get((self.0 >> (5 * nth)) as usize % 32).map_or('?', |byte| char::from(*byte)))?;
            if nth > 0 && nth % 4 == 0 {
                f.write_char('-')?;
            }
        }
        Ok(())
    }
}
