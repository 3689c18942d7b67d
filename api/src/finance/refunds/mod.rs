//! Refunds: of the tickets of one order, and of all orders of a cancelled showtime.

pub(crate) mod order;
pub(crate) mod showtime;
pub(crate) mod unusual;
