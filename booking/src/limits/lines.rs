//! The limits of what is sold beside places: extras, donations and memberships.

use super::{DAY_MS, GROUP_PLACES_MAX};

pub const EXTRAS_MAX: usize = 1_000;
pub const EXTRA_VARIANTS_MAX: usize = 50;
pub const EXTRA_EVENTS_MAX: usize = 2_000;
pub const EXTRA_STOCK_MAX: u32 = 1_000_000;
pub const EXTRA_QUANTITY_MAX: u32 = GROUP_PLACES_MAX;
pub const EXTRA_CLOSES_MAX_MS: u64 = 365 * DAY_MS;
pub const FUNDS_MAX: usize = 100;
pub const LINES_PER_ORDER_MAX: usize = 200;
pub const ADDITIONS_PER_ORDER_MAX: usize = 200;

pub const SCHEMES_MAX: usize = 100;
pub const SCHEME_TICKET_TYPES_MAX: usize = 50;
pub const MEMBERSHIP_MONTHS_MAX: u16 = 1_200;
/// The most tickets of a visit card.
pub const VISITS_MAX: u32 = 10_000;
/// Of one showtime or package.
pub const PRESALES_MAX: usize = 20;
/// How long before its end a member is reminded, unless that is more than a quarter of the period.
pub const MEMBERSHIP_REMINDER_MS: u64 = 30 * DAY_MS;
/// How long a membership that is over keeps its customer's record.
pub const LAPSED_KEPT_MS: u64 = 365 * DAY_MS;
pub const MEMBERSHIPS_PER_TICK_MAX: usize = 200;
/// In one command.
pub const IMPORTED_MEMBERS_MAX: usize = 500;
/// How many of the newest messages are searched for the links that a member has been sent already.
pub const MEMBER_LINKS_SCANNED_MAX: usize = 2_000;

/// Open notices of withdrawal or cancellation in one organization whose senders have proved nothing. Those that match
/// a contract and those that do not are counted apart.
pub const TERMINATIONS_MAX: usize = 20_000;
/// In 24 hours: from one e-mail address without proof, and about one contract with proof.
pub const TERMINATIONS_PER_DAY_MAX: usize = 10;
/// How long a notice of withdrawal or cancellation is kept after it has been dealt with.
pub const TERMINATION_KEPT_MS: u64 = 365 * DAY_MS;
