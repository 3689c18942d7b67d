//! Compares phone numbers however they are written. Each is packed into eight bytes, so that reading them all is quick
//! and any part of a number can be searched for.

const BITS: u32 = 4;
const QUERY_DIGITS_MIN: usize = 3;
const COUNTRY_DIGITS_MAX: u32 = 3;
/// A number of this length may begin with a country code even without a plus sign.
const INTERNATIONAL_DIGITS_MIN: u32 = 11;
/// Numbers that end with so many equal digits are taken to be the same.
const ENDING_DIGITS: u32 = 8;
const NUMBER_DIGITS_MIN: u32 = 6;

/// The last 16 digits, each stored as one more than its value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Digits(u64);

impl Digits {
    fn pack(digits: impl Iterator<Item = u8>) -> Self {
        Self(digits.fold(0, |packed, digit| packed << BITS | u64::from(digit - b'0' + 1)))
    }

    /// Leaves out leading zeros, which depend on where the number is dialled from.
    pub(super) fn new(text: &str) -> Self {
        Self::pack(text.replace("(0)", "").bytes().filter(u8::is_ascii_digit).skip_while(|digit| *digit == b'0'))
    }

    /// The numbers in a free text. A full stop ends one, so that dates are left out.
    pub(super) fn all_in(text: &str) -> impl Iterator<Item = Self> {
        let runs = text.split(|c: char| !c.is_ascii_digit() && !" ()/-".contains(c));
        runs.filter(|run| !run.is_empty()).map(Self::new).filter(|number| number.len() >= NUMBER_DIGITS_MIN)
    }

    const fn len(self) -> u32 {
        self.0.bit_width().div_ceil(BITS)
    }

    fn last(self, count: u32) -> Self {
        Self(self.0 & !u64::MAX.checked_shl(count * BITS).unwrap_or(0))
    }

    fn starts_with(self, start: Self) -> bool {
        self.len().checked_sub(start.len()).and_then(|rest| self.0.checked_shr(rest * BITS)) == Some(start.0)
    }

    fn contains(self, part: Self) -> bool {
        let (mask, mut rest) = (Self(u64::MAX).last(part.len()).0, self.0);
        while rest > part.0 && rest & mask != part.0 {
            rest >>= BITS;
        }
        rest & mask == part.0
    }

    pub(super) fn ending(self) -> Option<u32> {
        (self.len() >= NUMBER_DIGITS_MIN).then(|| self.last(ENDING_DIGITS).0 as u32)
    }
}

pub(super) struct PhoneQuery {
    part: Digits,
    /// How the number may begin if it is stored without its country code.
    starts: Vec<Digits>,
}

impl PhoneQuery {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let digits = || text.bytes().filter(u8::is_ascii_digit);
        if text.contains(|c: char| c.is_alphabetic() || c == '@') || digits().count() < QUERY_DIGITS_MIN {
            return None;
        }
        let number = Digits::new(text);
        let has_country =
            text.contains('+') || text.trim().starts_with("00") || number.len() >= INTERNATIONAL_DIGITS_MIN;
        let starts =
            (0..=if has_country { COUNTRY_DIGITS_MAX } else { 0 }).map(|n| number.last(number.len().saturating_sub(n)));
        // The zeros of a short query, such as 0017, may be from the end of a number.
        let part = if (number.len() as usize) < QUERY_DIGITS_MIN { Digits::pack(digits()) } else { number };
        Some(Self { part, starts: starts.filter(|start| start.len() > 1).collect() })
    }

    pub(super) fn matches(&self, number: Digits) -> bool {
        number.contains(self.part) || self.starts.iter().any(|start| number.starts_with(*start))
    }
}
