//! Tests of the rules, through `State::apply` alone. Deliberately not here: the log, disks, the network.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test may stop where it stands")]

mod accounts;
mod added_fields;
mod alerts;
mod audit;
mod blocks;
mod books;
mod bounds;
mod deleting;
mod example;
mod extra;
mod factor;
mod golden;
mod house;
mod images;
mod importing;
mod issuer;
mod legacy;
mod money;
mod moving;
mod nearest;
mod paying;
mod privacy;
mod queues;
mod random;
mod rounds;
mod scenario;
mod sources;
mod templates;
mod waitlist;
