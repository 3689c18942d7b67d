//! How long a hold lasts.

/// Default lifetime of a hold; a showtime can override it.
pub const HOLD_TTL_MS: u64 = 300_000;
pub const HOLD_TTL_MIN_MS: u64 = 30_000;
pub const HOLD_TTL_MAX_MS: u64 = 7_200_000;
/// The default and highest number of times that a hold can be extended. While others wait, only the first is granted.
pub const EXTENSIONS: u8 = 10;
/// Each of the others must gain this much time, or a fifth of the hold's TTL if that is less.
pub const EXTENSION_GAIN_MIN_MS: u64 = 60_000;
/// A showtime that allows at most this many extensions grants them all without these conditions.
pub const GRANTED_EXTENSIONS_MAX: u8 = 3;
/// Those extensions end this long after the hold was placed, or at its TTL if that is longer.
pub const EXTENDED_UNTIL_MS: u64 = 1_800_000;
/// Places that one network can always have in baskets and unpaid orders at a showtime. It can have more while as many
/// stay on sale.
pub const NETWORK_PLACES_MIN: u32 = 20;
/// Baskets and unpaid orders that one network can give up at a showtime, and two more for each that it has kept.
/// Beyond this, it waits for one hold's lifetime after each, if more places are in baskets than on sale.
pub const NETWORK_ABANDONED_MAX: u32 = 5;
/// How long a hold that has ended counts for its network.
pub const NETWORK_HOLD_KEPT_MS: u64 = 3_600_000;
/// The newest holds of one network at a showtime that are counted.
pub const NETWORK_HOLDS_COUNTED_MAX: usize = 1_000;
