//! Events, showtimes, seating plans, prices and blocks.

mod answers;
mod blocks;
pub(crate) mod choice;
mod deletion;
mod example;
mod extra_dates;
mod house_seats;
mod images;
mod plan_migration;
pub(crate) mod prices;
mod runs;
mod showtime_changes;
mod vat;
