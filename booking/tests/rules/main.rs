//! Tests of the booking rules. They use only `State::apply`, without a log, disks or a network.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests may panic")]

mod accounts;
mod added_fields;
mod alerts;
mod archive;
mod archived_orders;
mod audit;
mod best_seats;
mod blocks;
mod booking_references;
mod books;
mod bounds;
mod certificates;
mod customer_wishes;
mod customers;
mod deletion;
mod example;
mod extra_dates;
mod fixture;
mod golden;
mod hold_changes;
mod households;
mod images;
mod imports;
mod issuer;
mod legacy;
mod mailings;
mod money;
mod paying;
mod plan_migration;
mod privacy;
mod queues;
mod random;
#[expect(dead_code, reason = "only the copy in the sources of a release is called")]
mod recorder;
mod released_logs;
mod runs;
mod scenario;
mod second_factor;
mod showtime_changes;
mod sources;
mod templates;
mod time;
mod unit;
mod vat;
mod waitlist;
