//! Customer records, households and consent.

mod households;
mod records;
mod wishes;
