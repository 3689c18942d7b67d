//! Limits of what staff need to run an evening, and of campaigns.

use super::DAY_MS;

/// How long a cancelled reservation stays on the call list after its showtime would have begun.
pub const CANCELLED_RESERVATION_KEPT_MS: u64 = 30 * DAY_MS;
pub const CALLS_PURGED_PER_TICK_MAX: usize = 200;
/// How long before its showtime a block can release itself: a year.
pub const BLOCK_RELEASE_MINUTES_MAX: u32 = 365 * 24 * 60;
/// For a campaign's source, and for its name.
pub const CAMPAIGN_CHARS_MAX: usize = 200;
/// The lines of a guest list that are added together.
pub const GUESTS_AT_ONCE_MAX: usize = 500;
/// In one line of a guest list.
pub const TICKETS_PER_GUEST_MAX: u32 = 100;
