//! Limits of a package's renewal.

use super::DAY_MS;

pub const IMPORTED_SUBSCRIBERS_MAX: usize = 100;
pub const PACKAGE_WAITLIST_MAX: usize = 5_000;
pub const WISHES_MAX: usize = 5;
/// The parties in one chain of the swap round.
pub const SEAT_MOVES_MAX: usize = 2_000;
pub const OFFER_DAYS_MIN: i64 = 2;
pub const OFFER_DAYS_MAX: i64 = 90;
/// How long before its deadline a right gets its reminder.
pub const RENEWAL_REMINDER_MS: u64 = 7 * DAY_MS;
/// How long a continuing subscriber has between being told and being invoiced, at least.
pub const CONTINUING_NOTICE_MS: u64 = 14 * DAY_MS;
/// How much longer a subscriber has to answer if they may have been told by letter.
pub const POST_MS: u64 = 5 * DAY_MS;
/// For how long a refund of a whole renewal at the desk makes its subscriber undecided again.
pub const RENEWAL_UNDO_MS: u64 = DAY_MS / 2;
/// How long a right stays after the last date of its package, so that the next season can still follow from it.
pub const RIGHT_KEPT_MS: u64 = 400 * DAY_MS;
/// Rights times dates that one `Tick` works on.
pub const RIGHT_DATES_PER_TICK_MAX: usize = 2_600;
