//! Tests of `api/src/selling`, through the router.

mod access;
pub(crate) mod answers;
pub(crate) mod booking_references;
pub(crate) mod csv_exports;
pub(crate) mod desk;
pub(crate) mod door;
pub(crate) mod exchanges;
pub(crate) mod extra_dates;
pub(crate) mod figures;
mod front_of_house;
mod hold_changes;
pub(crate) mod holds;
pub(crate) mod imports;
mod lines;
pub(crate) mod live;
mod memberships;
pub(crate) mod packages;
pub(crate) mod promo_codes;
pub(crate) mod promoter;
pub(crate) mod queues;
mod renewal;
pub(crate) mod reseating;
pub(crate) mod sales;
pub(crate) mod tickets;
pub(crate) mod timed_entry;
pub(crate) mod waitlist;
pub(crate) mod widget;
