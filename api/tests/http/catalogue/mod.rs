//! Tests of `api/src/catalogue`, through the router.

mod booked;
pub(crate) mod brand;
mod defaults;
pub(crate) mod descriptions;
mod example;
pub(crate) mod images;
pub(crate) mod plans;
pub(crate) mod prices;
pub(crate) mod programme;
pub(crate) mod public;
pub(crate) mod resources;
pub(crate) mod runs;
mod sale;
pub(crate) mod search;
pub(crate) mod showtime_changes;
pub(crate) mod showtimes;
pub(crate) mod tax_kinds;
