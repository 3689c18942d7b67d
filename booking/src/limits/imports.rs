//! Limits of imports from another ticket system.

/// Tickets that one command imports from another ticket system: enough for a venue's season. Applying such a command
/// briefly delays all other commands.
pub const IMPORTED_TICKETS_MAX: usize = 20_000;
pub const IMPORTED_PER_ORDER_MAX: usize = 1_000;
pub const IMPORTED_SHOWTIMES_MAX: usize = 1_000;
/// The most gift vouchers in one import.
pub const IMPORTED_GIFTS_MAX: usize = 20_000;
/// How many of a showtime's earlier start times are kept, so that an import recognises it after a move.
pub const EARLIER_STARTS_MAX: usize = 10;
