//! Ids: time-ordered 128-bit newtypes whose text form has a prefix for the type. The proposing node supplies the random
//! bits.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use smallvec::SmallVec;

/// Crockford's alphabet, lower case: no `i`, `l`, `o`, `u`.
const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
/// 26 characters of 5 bits hold 128 bits.
const DIGITS: usize = 26;
/// The number of bits in an id that follow the timestamp.
const RANDOM_BITS: u32 = 80;

/// The text is not an id of the expected type.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("expected an id of the form {prefix}_ and 26 characters of 0-9 a-z without i, l, o, u")]
pub struct ParseIdError {
    /// The expected prefix, such as `ord`.
    pub prefix: &'static str,
}

/// Builds an id from 48 bits of time in ms and 80 other bits, so that ids sort by creation time.
pub const fn compose(at_ms: u64, rest: u128) -> u128 {
    ((at_ms as u128) << RANDOM_BITS) | (rest & ((1 << RANDOM_BITS) - 1))
}

/// The creation time in an id, in ms since 1970.
pub const fn time_of(id: u128) -> u64 {
    (id >> RANDOM_BITS) as u64
}

/// The time in the text form of any id, in ms; `None` if the text is not an id.
pub fn time_from_text(text: &str) -> Option<u64> {
    read_digits(text.split_once('_')?.1).map(time_of)
}

/// Writes the id in one piece, so that `to_string` allocates once.
fn write_id(prefix: &str, value: u128, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let mut text = SmallVec::<u8, 32>::from(prefix.as_bytes());
    text.resize(prefix.len() + DIGITS, 0);
    for (i, slot) in text.iter_mut().skip(prefix.len()).enumerate() {
        let digit = (value >> (5 * (DIGITS - 1 - i))) & 31;
        *slot = ALPHABET.get(digit as usize).copied().unwrap_or(b'0');
    }
    f.write_str(std::str::from_utf8(&text).unwrap_or_default())
}

fn read_digits(text: &str) -> Option<u128> {
    // The first digit holds the top 3 bits only.
    if text.len() != DIGITS || text.as_bytes().first().is_none_or(|c| *c > b'7') {
        return None;
    }
    text.bytes().try_fold(0_u128, |value, c| {
        let digit = ALPHABET.binary_search(&c).ok()?;
        Some((value << 5) | digit as u128)
    })
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident = $prefix:literal;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        // Aligned to 16 bytes, an id beside a pointer, a time or a tag would be followed by 8 bytes of padding.
        #[repr(C, packed(8))]
        pub struct $name(pub u128);

        impl $name {
            /// The prefix of the text form, without the underscore.
            pub const PREFIX: &'static str = $prefix;

            /// Makes an id from the time (ms since 1970, 48 bits) and 80 random bits.
            pub const fn mint(at_ms: u64, random: u128) -> Self {
                Self(compose(at_ms, random))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write_id(concat!($prefix, "_"), self.0, f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl FromStr for $name {
            type Err = ParseIdError;
            fn from_str(text: &str) -> Result<Self, ParseIdError> {
                text.strip_prefix(concat!($prefix, "_"))
                    .and_then(read_digits)
                    .map(Self)
                    .ok_or(ParseIdError { prefix: $prefix })
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
                if s.is_human_readable() { s.collect_str(self) } else { s.serialize_u128(self.0) }
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
                if d.is_human_readable() {
                    std::borrow::Cow::<'de, str>::deserialize(d)?.parse().map_err(de::Error::custom)
                } else {
                    u128::deserialize(d).map(Self)
                }
            }
        }
    )*};
}

ids! {
    /// An organization, which is the tenant that owns venues, events and orders.
    OrganizationId = "org";
    /// An API key (not its secret).
    KeyId = "key";
    VenueId = "ven";
    /// One immutable version of a seating plan.
    PlanId = "pln";
    EventId = "evt";
    /// One dated performance of an event.
    ShowtimeId = "sht";
    /// A block of places that staff took off sale.
    BlockId = "blk";
    HoldId = "hld";
    OrderId = "ord";
    TicketId = "tkt";
    ImageId = "img";
    /// A payment through the payment provider.
    PaymentId = "pay";
    RefundId = "ref";
    ExchangeId = "exc";
    /// A task in the outbox, such as a call to the payment provider.
    TaskId = "tsk";
    /// A voucher or promo code (not the code itself).
    VoucherId = "vch";
    UserId = "usr";
    /// A session (not its token).
    SessionId = "ses";
    /// A link that verifies an e-mail address (not its token).
    LinkId = "lnk";
    /// A passkey (not the authenticator's credential id).
    PasskeyId = "psk";
    /// A message: an e-mail, text message or push notification.
    MessageId = "mal";
    /// A key that tokens are signed with.
    SigningKeyId = "sgk";
    /// An OAuth client.
    ClientId = "cli";
    /// An OAuth grant (not its code or tokens).
    GrantId = "gra";
    /// A waitlist entry.
    EntryId = "wle";
    /// A browser's push subscription.
    PushId = "psh";
    /// A mailing to the ticket holders of a showtime.
    MailingId = "msg";
    /// A till: one clerk's session at a desk, from opening to closing.
    TillId = "til";
    /// A gift voucher (not its code).
    GiftId = "gft";
    CustomerId = "cus";
    /// An incoming bank transfer.
    CreditId = "crd";
    /// An event in the change feed.
    ChangeEventId = "chg";
    /// A change that a restore has lost.
    LostChangeId = "lch";
    WebhookId = "whk";
    /// Showtimes that are sold together.
    PackageId = "pkg";
    SeasonTicketId = "stk";
    /// A party's right to its seats in the next season.
    RightId = "rgt";
    ExtraId = "xtr";
    /// What donations are for.
    FundId = "fnd";
    /// A membership scheme.
    SchemeId = "sch";
    MembershipId = "mem";
    /// A notice of withdrawal or cancellation.
    TerminationId = "trm";
}

impl OrderId {
    pub const ALL: RangeInclusive<Self> = Self(0)..=Self(u128::MAX);
}
